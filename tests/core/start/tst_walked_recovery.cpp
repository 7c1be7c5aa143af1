// A prediction that takes its batches from the walk of a check is the one that reads them itself.

#include <QTest>

#include <random>

#include "core/health/check.h"
#include "core/start/start.h"
#include "core/start/walked_recovery.h"
#include "tests/support/cases/recovery_cases.h"
#include "tests/support/damage.h"

using namespace test;

namespace {

FileMap killedWhileWriting(std::mt19937& random)
{
    PartitionBuilder builder;
    SegmentBuilder* segment = &builder.segment();
    std::int32_t epoch = 0;
    for (int step = 0; step < 600; ++step) {
        const auto producer = static_cast<std::int64_t>(random() % 6);
        const auto producerEpoch = static_cast<std::int16_t>(step / 200);
        segment->leaderEpoch(epoch += random() % 100 == 0 ? 1 : 0);
        if (producer == 5) {
            segment->noProducer().records(2, 300);
        } else if (producer < 3 && random() % 5 == 0) {
            segment->marker(static_cast<std::int16_t>(random() % 2), producer, producerEpoch);
        } else {
            segment->producer(producer, producerEpoch, producer < 3).records(2, 300);
        }
        if (step == 300) {
            segment = &builder.segment().sequencesAfter(*segment);
        }
    }
    return builder.cleanMarker(false).recoveryPoint(0).files();
}

} // namespace

class TestWalkedRecovery : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void givesTheSameFiles()
    {
        for (unsigned seed = 0; seed < 24; ++seed) {
            std::mt19937 random(seed);
            FileMap files = killedWhileWriting(random);
            ByteVector& log = files.at("orders-0/" + segmentName(0, ".log"));
            const std::size_t at = log.size() - 1 - random() % 40'000;
            if (seed % 4 == 1) {
                flipBit(log, at);
            } else if (seed % 4 == 2) {
                cutTo(log, at);
            } else if (seed % 4 == 3) {
                zeroRange(log, at - 4096, 4096);
            }
            const auto directory = core::memoryDirectory(files);
            const core::PartitionDir partition =
                core::glancePartition(directory, "orders-0", core::readRoot(*directory).value()).value();
            core::CheckOptions options{.recoveries = std::make_shared<core::WalkedRecoveries>()};
            options.settings.release = core::parseRelease(seed % 3 == 0 ? "1.1" : "4.4").value();
            QVERIFY(core::checkPartition(partition, options, {}, [](const core::Finding&) {}));
            QVERIFY(options.recoveries->find(partition.segments.front().log, options.settings) != nullptr);

            core::StartOptions start{.settings = options.settings, .brokerUid = 0};
            const core::StartPrediction read = core::predictStart(directory, start, {}).value();
            start.walked = options.recoveries;
            const core::StartPrediction walked = core::predictStart(directory, start, {}).value();
            QVERIFY(filesOf(*walked.after) == filesOf(*read.after));
            QVERIFY(walked.partitions.at(0).actions == read.partitions.at(0).actions);
        }
    }
};

QTEST_APPLESS_MAIN(TestWalkedRecovery)
#include "tst_walked_recovery.moc"
