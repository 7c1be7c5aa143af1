// A batch that stands twice in its segment.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"

namespace {

constexpr const char* kLog = "orders-0/00000000000000000000.log";

/// Writes eight batches of ten records into "data", with the second and third again after the third. Returns the files
/// as they were without those.
test::FileMap writeLogWithCopies(bool corruptsSixthBatch)
{
    test::PartitionBuilder partition;
    test::SegmentBuilder& segment = partition.segment();
    for (int i = 0; i < 8; ++i) {
        segment.records(10, 300);
    }
    const std::size_t size = segment.batches().front().size;

    test::FileMap files = partition.files();
    if (corruptsSixthBatch) {
        test::zeroRange(files[kLog], 5 * size + 100, 1000);
    }
    test::insertBytes(files[kLog], 3 * size, core::Bytes(segment.log()).subspan(size, 2 * size));
    test::writeFiles("data", files);
    return partition.files();
}

} // namespace

class TestRepeatedBatches : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLosslessRepairRestoresTheOriginal()
    {
        const test::StepBench bench;
        const test::FileMap original = writeLogWithCopies(/*corruptsSixthBatch=*/false);
        QCOMPARE(test::StepBench::run("records data/orders-0 --json").json().at("notes").size(), 1U);

        QCOMPARE(test::StepBench::run("repair data --lossless --yes").exitCode, 0);
        for (const auto& [path, bytes] : original) {
            QVERIFY2(test::readFile("data/" + path) == bytes, path.c_str());
        }
    }

    void besideCorruptionOnlyThatIsLost()
    {
        const test::StepBench bench;
        writeLogWithCopies(/*corruptsSixthBatch=*/true);
        QCOMPARE(test::StepBench::run("repair data --accept-loss --only-offsets orders-0:50-59 --yes").exitCode, 0);
        QVERIFY(test::StepBench::problems("data").empty());
    }
};

QTEST_GUILESS_MAIN(TestRepeatedBatches)
#include "tst_repeated_batches.moc"
