// `salvage --records` gives records a valid checksum, so it must leave out each one that is known to be corrupt.

#include <QTest>

#include <map>

#include "tests/cli/case_steps.h"
#include "tests/support/damage.h"

using test::CliRun;
using test::Json;
using test::StepBench;

namespace {

using Records = std::map<std::int64_t, Json>;

constexpr const char* kFirstSegment = "payments-0/00000000000000000000.log";

Records recordsIn(const std::string& path)
{
    Records records;
    const Json listed = StepBench::run("records --json --payload base64 " + path).json();
    for (const Json& row : listed.at("rows")) {
        if (row.contains("value")) {
            records[row.at("offset")] = {row.at("key"), row.at("value"), row.at("timestamp"), row.at("sequence")};
        }
    }
    return records;
}

/// A partition with the first batches of a real segment. Each has 15 records.
test::ByteVector writeIntactPartition()
{
    test::ByteVector log = test::readFile(test::fixture("ticket/zero-page") + "/zero-page/dmg/" + kFirstSegment);
    std::uint64_t end = 0;
    for (int batches = 0; batches < 10; ++batches) {
        end += core::frameAt(log, end).size;
    }
    log.resize(end);
    std::filesystem::create_directory("payments-0");
    test::writeFile(kFirstSegment, log);
    return log;
}

CliRun salvage(const std::string& partition)
{
    return StepBench::run("salvage " + partition + " --records --yes -o out");
}

} // namespace

class TestSalvagedRecords : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRecordThatEndsInZerosIsLeftOut()
    {
        const StepBench bench;
        test::copyTree(test::fixture("ticket/salvage-zeros") + "/salvage-zeros/orders-0", "orders-0");
        const CliRun salvaged = salvage("orders-0");
        QVERIFY2(salvaged.exitCode == 0, salvaged.err.c_str());
        QVERIFY2(salvaged.out.find("unverified") != std::string::npos, salvaged.out.c_str());

        const Records records = recordsIn("out");
        QVERIFY(records.contains(96));
        QVERIFY(!records.contains(97));
        const std::string answer = StepBench::run("check -v out").out;
        QVERIFY2(answer.find("removed by compaction") == std::string::npos, answer.c_str());
    }

    void recordsWithoutTheirBatchHeaderAreNotWritten()
    {
        const StepBench bench;
        test::copyTree(test::fixture("ticket/zero-page") + "/zero-page/dmg/payments-0", "payments-0");
        const Json plan = StepBench::run("salvage payments-0 --records --yes --json -o out").json().at("plans").at(0);
        QCOMPARE(plan.at("lost").size(), std::size_t{1});

        const Records records = recordsIn("out --from 14230 --to 14284");
        QCOMPARE(records.size(), std::size_t{5 + 14 + 5});
        QVERIFY(records.contains(14248) && !records.contains(14249) && !records.contains(14279));
    }

    void everyWrittenRecordIsTheOriginal_data()
    {
        QTest::addColumn<bool>("flipsBit");
        QTest::newRow("zeros") << false;
        QTest::newRow("flipped bit") << true;
    }

    void everyWrittenRecordIsTheOriginal()
    {
        QFETCH(bool, flipsBit);
        const StepBench bench;
        test::ByteVector log = writeIntactPartition();
        const Records originals = recordsIn("payments-0");

        // Inside the text of one value, in the middle of the third batch.
        const std::size_t third = core::frameAt(log, 0).size + core::frameAt(log, core::frameAt(log, 0).size).size;
        const std::size_t inValue = test::asText(log).find("\"user\"", third + 1000);
        if (flipsBit) {
            test::flipBit(log, inValue);
        } else {
            test::zeroRange(log, inValue, 20);
        }
        test::writeFile(kFirstSegment, log);
        QCOMPARE(salvage("payments-0").exitCode, 0);

        const Records written = recordsIn("out");
        QCOMPARE(written.size(), originals.size() - 1);
        for (const auto& [offset, record] : written) {
            QVERIFY2(record == originals.at(offset), std::to_string(offset).c_str());
        }
    }
};

QTEST_APPLESS_MAIN(TestSalvagedRecords)
#include "tst_salvaged_records.moc"
