#include <QTest>

#include "core/broker/cleanup/segment_roll.h"
#include "core/records/query/close_up.h"
#include "core/records/query/find_query.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"

namespace {

class LaidOut {
public:
    explicit LaidOut(const test::FileMap& files)
    {
        const auto directory = core::memoryDirectory(files);
        partition = core::glancePartition(directory, "orders-0", core::readRoot(*directory).value()).value();
    }
    core::CloseUp read(std::int64_t from, std::int64_t to) const
    {
        return core::readCloseUp(partition, from, to, {}).value();
    }

    core::PartitionDir partition;
};

} // namespace

class TestCloseUp : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsOnlyTheStretchWhateverTheIndexSays()
    {
        test::PartitionBuilder builder;
        test::SegmentBuilder& segment = builder.segment().timestamps(1'700'000'000'000, 250);
        for (int i = 0; i < 4000; ++i) {
            segment.records(2);
        }
        test::FileMap files = builder.files();
        const core::CloseUp whole = LaidOut(files).read(0, 8000);
        QVERIFY(!whole.hasBricks && whole.bricks.empty());
        for (int round = 0; round < 3; ++round) {
            const core::CloseUp near = LaidOut(files).read(5001, 5199);
            QCOMPARE(near.bricks.size(), 100U);
            QVERIFY(near.bricks.front().from == 5000 && near.bricks.front().pos() == segment.batches()[2500].pos);
            QCOMPARE(std::ranges::any_of(near.bricks, &core::Brick::indexed), round == 0);
            test::ByteVector& index = files[builder.path(0, ".index")];
            for (std::size_t last = 7; last < index.size(); last += 8) {
                index[last] ^= std::byte{1};
            }
            index.resize(round == 0 ? index.size() : 0);
        }
    }

    void bricksStayInOrderWhicheverBitIsFlipped()
    {
        test::PartitionBuilder builder;
        const std::size_t bytes = builder.segment().records(2, 1).records(3, 1).records(1, 1).log().size();
        builder.segment().records(1);
        for (std::size_t pos = 0; pos < bytes; ++pos) {
            test::FileMap files = builder.files();
            test::flipBit(files[builder.path(0, ".log")], pos);
            const LaidOut log(files);
            std::int64_t reached = 0;
            for (const core::Brick& brick : log.read(0, 7).bricks) {
                QVERIFY2(brick.from >= reached && brick.to >= brick.from && brick.to <= 7,
                         qPrintable(QString::number(pos)));
                reached = brick.to;
                std::uint64_t next = brick.pos();
                for (const core::BatchPart& part : core::readInside(log.partition, brick, 0, bytes, {}).parts) {
                    QCOMPARE(part.pos, std::exchange(next, part.end()));
                }
                QVERIFY(brick.damage || next == brick.batch.header.end());
            }
            QCOMPARE(reached, 7);
        }
    }

    void markersDecideTheOutcomes()
    {
        using core::TxnOutcome;
        test::PartitionBuilder builder;
        builder.segment().producer(5, 0, true).records(2).marker(1, 5, 0).records(2).noProducer().records(9).records(9);
        builder.segment().marker(0, 5, 0);
        const LaidOut log(builder.files());
        core::CloseUp near = log.read(0, 6);
        QCOMPARE(near.bricks.at(0).batch.transaction, TxnOutcome::Committed);
        QCOMPARE(near.bricks.at(2).batch.transaction, TxnOutcome::Unknown);
        core::completeOutcomes(near, core::TxnOutcomes(log.partition), {});
        QCOMPARE(near.bricks.at(2).batch.transaction, TxnOutcome::Aborted);
    }

    void rollsAreInferredOnlyIfSeveralAgree()
    {
        using core::RollReason;
        constexpr std::int64_t kHour = 3'600'000;
        for (const int pairs : {2, 3}) {
            test::PartitionBuilder builder;
            std::int64_t time = 1'700'000'000'000;
            for (int i = 0; i < pairs; ++i, time += 5 * kHour) {
                builder.segment().timestamps(time, 1).records(1, 500).records(1, 500);
                builder.segment().timestamps(time + 10, 2 * kHour - 5000).records(1).records(1);
            }
            builder.segment().timestamps(time, 1).records(1);
            const std::vector<core::SegmentRoll> rolls = core::segmentRolls(LaidOut(builder.files()).partition, {});
            QCOMPARE(rolls.at(0).reason, RollReason::Unknown);
            QCOMPARE(rolls.at(0).likely, pairs == 3 ? RollReason::Size : RollReason::Unknown);
            QCOMPARE(rolls.at(1).likely, pairs == 3 ? RollReason::Time : RollReason::Unknown);
            QCOMPARE(rolls.at(1).limitMs, 2 * kHour);
        }
    }

    void onlyPlainWordsFallBackToText()
    {
        QVERIFY(core::parseSearch("out of stock").filter.needsRecords());
        QVERIFY(!core::parseSearch("aborted").filter.needsRecords());
        QVERIFY(core::parseSearch("size = red").fault && core::parseSearch("value contains").fault);
    }
};

QTEST_MAIN(TestCloseUp)
#include "tst_close_up.moc"
