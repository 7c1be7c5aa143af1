// `records` and `find` list the records that are still readable in corrupt data. The expected records are those of the
// same real segment before it was damaged.

#include <QTest>

#include <map>

#include "core/format/codec/batch_writer.h"
#include "core/storage/segment/lookup.h"
#include "tests/cli/case_steps.h"
#include "tests/support/damage.h"

using test::CliRun;
using test::Json;
using test::StepBench;

namespace {

using RowsByOffset = std::map<std::int64_t, Json>;

constexpr const char* kSegment = "dmg/payments-0/00000000000000000000.log";

void copyZeroPageCase()
{
    test::copyTree(test::fixture("ticket/zero-page") + "/zero-page/dmg", "dmg");
}

RowsByOffset listed(const std::string& options)
{
    RowsByOffset rows;
    const Json answer = StepBench::run("records dmg/payments-0 --json --payload base64 " + options).json();
    for (const Json& row : answer.at("rows")) {
        if (row.contains("value")) {
            rows[row.at("offset")] = row;
        }
    }
    return rows;
}

} // namespace

class TestUnverifiedRecords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// The page has a whole batch, from its position 506 on.
    void aPageOfAnotherPartitionIsPlacedWhole()
    {
        const StepBench bench;
        test::copyTree(test::fixture("known/record-shapes") + "/data", "data");
        const std::string own = "data/short-binary-0/00000000000000000000.log";
        const test::ByteVector other = test::readFile("data/short-lines-0/00000000000000000000.log");
        test::ByteVector log = test::readFile(own);
        std::copy_n(other.begin() + 20'480, 4096, log.begin() + 69'632);
        test::writeFile(own, log);
        test::writeFile("data/replication-offset-checkpoint",
                        test::ofText("0\n2\nshort-binary 0 1196\nshort-lines 0 904\n"));

        const std::string answer = StepBench::run("check data --verbose").out;
        QVERIFY2(answer.find("4,096 bytes of misplaced data at position 69632, a copy of position 20480 of "
                             "short-lines-0") != std::string::npos,
                 answer.c_str());
    }

    /// The page at 409,600 hits three batches of 15 records, from offset 14,235 on.
    void theRecordsAroundAZeroedPageAreListed()
    {
        const StepBench bench;
        copyZeroPageCase();
        const RowsByOffset rows = listed("--from 14235 --to 14279");
        QCOMPARE(rows.size(), std::size_t{14 + 8});
        for (const auto& [offset, row] : rows) {
            QCOMPARE(row.at("crcValid"), Json(false));
            const bool hasHeader = offset <= 14248;
            QCOMPARE(row.at("timestamp").is_null(), !hasHeader);
            QCOMPARE(row.at("transaction"), hasHeader ? Json() : Json("unknown"));
        }
        QVERIFY(listed("--filter corrupt") == rows);
        QCOMPARE(listed("--from 14235 --limit 4").size(), std::size_t{3}); // the row of the corrupt range counts too
        QVERIFY(listed("--from 14235 --read-committed").empty());

        const Json found = StepBench::run("find dmg/payments-0 --key p-16270 --json").json();
        QCOMPARE(found.at("found"), Json(true));
        QCOMPARE(found.at("rows").at(0).at("crcValid"), Json(false));
    }

    void noFilterKnowsAHeaderThatIsGone()
    {
        const StepBench bench;
        copyZeroPageCase();
        for (const std::string filter : {"magic=0", "crc=0", "size=0", "time=0..1000", "producer=-1"}) {
            QVERIFY2(listed("--from 14272 --to 14279 --filter " + filter).empty(), filter.c_str());
        }
        QCOMPARE(listed("--filter offset=14272..14279").size(), std::size_t{8});
    }

    void lookupsReachUnverifiedRecords()
    {
        const StepBench bench;
        copyZeroPageCase();
        const std::string time = listed("--offset 14242").at(14242).at("timestamp").dump();
        QCOMPARE(listed("--to 14280 --timestamp " + time).begin()->first, 14242);
        QVERIFY(StepBench::run("find dmg/payments-0 --offset 14240").out.find("--offset 14240") != std::string::npos);
    }

    void zerosInAValueDoNotHideABatchWithAFlippedBit()
    {
        const StepBench bench;
        copyZeroPageCase();
        test::ByteVector log = test::readFile(kSegment);
        core::BatchHeader header = core::batchAt(log, 0).value();
        header.count = 0;
        core::BatchWriter writer(header);
        const test::ByteVector zeros(1000);
        writer.add({.offset = {0}, .timestamp = header.baseTimestamp, .value = zeros});
        test::ByteVector batch = writer.finish();
        test::flipBit(batch, 100);
        test::writeFile(kSegment, batch);

        QCOMPARE(listed("--offset 0").at(0).at("crcValid"), Json(false));
    }

    void aHitHasThePositionOfItsRecord()
    {
        const StepBench bench;
        copyZeroPageCase();
        const Json hits = StepBench::run("find dmg/payments-0 --filter corrupt --limit 99 --json").json().at("rows");
        QCOMPARE(hits.size(), std::size_t{22});
        QCOMPARE(hits.front().at("recordPos"), Json(407135 + 61)); // right after the batch header
        const int end = hits.back().at("recordPos").get<int>() + hits.back().at("recordLength").get<int>();
        QCOMPARE(end, 415177); // where the next intact batch begins
        QVERIFY(hits.back().at("batch").is_null());
    }

    void noListedRecordDiffersFromItsOriginal_data()
    {
        QTest::addColumn<int>("from");
        QTest::addColumn<int>("bytes");
        QTest::newRow("within a batch") << 400 << 512;
        QTest::newRow("over batches") << 4096 << 4096;
    }

    void noListedRecordDiffersFromItsOriginal()
    {
        QFETCH(int, from);
        QFETCH(int, bytes);
        const StepBench bench;
        copyZeroPageCase();
        const RowsByOffset original = listed("--to 99");

        test::ByteVector log = test::readFile(kSegment);
        std::fill_n(log.begin() + from, bytes, std::byte{0});
        test::writeFile(kSegment, log);

        const RowsByOffset rows = listed("--to 99");
        for (const auto& [offset, row] : rows) {
            QCOMPARE(row.at("key"), original.at(offset).at("key"));
            QCOMPARE(row.at("value"), original.at(offset).at("value"));
        }
        // A record has about 170 bytes, and the zeros can touch one more at each end.
        const auto leftOut = static_cast<int>(original.size() - rows.size());
        QVERIFY2(leftOut >= bytes / 200 && leftOut <= bytes / 150 + 2, QByteArray::number(leftOut));
        QVERIFY(listed("--to 99 --filter offset=0..99") == rows);
    }

    void aPlanSaysHowToExportWhatItDiscards()
    {
        const StepBench bench;
        copyZeroPageCase();
        const std::string plan = StepBench::run("repair dmg --accept-loss --dry-run").out;
        QVERIFY2(plan.find("22 of the corrupt records") != std::string::npos, plan.c_str());

        const std::size_t start = plan.find("seglens records ") + std::string_view("seglens ").size();
        const CliRun exported = StepBench::run(plan.substr(start, plan.find('\n', start) - start));
        QCOMPARE(QByteArray::fromStdString(exported.out).count(R"("crcValid":false)"), 22);
    }
};

QTEST_APPLESS_MAIN(TestUnverifiedRecords)
#include "tst_unverified_records.moc"
