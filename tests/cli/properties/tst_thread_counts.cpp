// On seeded random logs, each reading command prints the same with one thread as with eight.

#include <QtTest>

#include "core/storage/segment/ranged_walk.h"
#include "tests/cli/cli_run.h"
#include "tests/support/partition_builder.h"
#include "tests/support/random_log.h"

namespace {

/// The first segment is large enough to be split among threads. Returns how many values contain "refund".
std::size_t fill(test::PartitionBuilder& partition, test::RandomLog& random)
{
    std::size_t matches = 0;
    for (int number = 0; number < 6; ++number) {
        test::SegmentBuilder& segment = partition.segment();
        do {
            const test::BuiltBatch batch = random.batch();
            for (const test::BuiltRecord& record : batch.records) {
                matches += std::size_t{record.value && record.value->find("refund") != std::string::npos};
            }
            segment.batch(batch);
            if (batch.transactional) {
                segment.marker(random.number<std::int16_t>(1), batch.producerId, batch.producerEpoch);
            }
        } while (number == 0 ? core::RangedWalk::rangesIn(segment.log().size()) < 3 : !random.oneIn(10));
    }
    return matches;
}

void damage(test::FileMap& files, test::RandomLog& random)
{
    constexpr std::size_t kSeam = 1 << 20;
    for (auto& [path, bytes] : files) {
        for (std::size_t seam = kSeam; seam < bytes.size(); seam += kSeam) {
            random.damage(bytes, seam - random.number<std::size_t>(12));
        }
        while (path.find("/0") != std::string::npos && !bytes.empty() && random.oneIn(3)) {
            random.damage(bytes, random.below(bytes.size()));
        }
    }
}

test::CliRun runUntimed(const std::vector<std::string>& command)
{
    test::CliRun run = test::runCli(command);
    if (const std::size_t at = run.out.rfind(",\"seconds\":"); at != std::string::npos) {
        run.out.erase(at, run.out.find_first_of(",}", at + 1) - at);
    }
    return run;
}

} // namespace

class TestThreadCounts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void oneEqualsEight_data()
    {
        QTest::addColumn<int>("round");
        for (int round = 0; round < (test::isFullRun() ? 12 : 2); ++round) {
            QTest::addRow(round == 0 ? "intact %d" : "damaged %d", round) << round;
        }
    }

    void oneEqualsEight()
    {
        QFETCH(int, round);
        test::RandomLog random(round);
        test::PartitionBuilder partition;
        const std::size_t matches = fill(partition.cleanMarker(false).recoveryPoint(0), random);
        test::FileMap files = partition.files();
        if (round > 0) {
            damage(files, random);
        }
        const QTemporaryDir scratch;
        const std::string root = scratch.path().toStdString() + '/';
        test::writeFiles(root, files);
        const std::string dir = root + partition.dir();
        const std::string log = root + partition.path(0, ".log");
        const std::vector<std::vector<std::string>> commands = {
            {"check", root, "--json", "--verbose", "--depth=walk", "--now=2040-01-01T00:00:00Z"},
            {"check", dir, "--json", "--verbose", "--depth=decode", "--now=2040-01-01T00:00:00Z"},
            {"preview", root, "--json", "--now=2040-01-01T00:00:00Z"},
            {"dump", log},
            {"dump", log, "--deep-iteration"},
            {"dump", log, "--print-data-log"},
            {"batches", dir},
            {"records", dir, "--jsonl"},
            {"stats", dir, "--json"},
            {"find", dir, "--bytes=e8aea20a", "--limit=700"},
            {"find", dir, "--filter=value contains refund", "--limit=100000", "--json"},
        };
        test::CliRun one;
        for (std::vector<std::string> command : commands) {
            command.emplace_back("--threads=1");
            one = runUntimed(command);
            command.back() = "--threads=8";
            const test::CliRun eight = runUntimed(command);
            QVERIFY2(one.exitCode <= 1 && !one.out.empty(), one.err.c_str());
            const auto at = static_cast<std::size_t>(std::ranges::mismatch(one.out, eight.out).in1 - one.out.begin());
            QVERIFY2(one.out == eight.out, one.out.substr(at - std::min<std::size_t>(at, 100), 200).c_str());
            QCOMPARE(eight.err, one.err);
            QCOMPARE(eight.exitCode, one.exitCode);
        }
        if (round == 0) {
            QCOMPARE(one.json().at("rows").size(), matches);
        }
    }
};

QTEST_GUILESS_MAIN(TestThreadCounts)
#include "tst_thread_counts.moc"
