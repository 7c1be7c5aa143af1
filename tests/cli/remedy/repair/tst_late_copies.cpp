// A copy that turns up after a loss was accepted restores the records, unless the partition has moved on. Each test
// damages a replica of a recorded cluster, and keeps its former files as the copy.

#include <QTest>

#include <filesystem>
#include <fmt/format.h>

#include "tests/cli/case_steps.h"
#include "tests/cli/log_bytes.h"
#include "tests/support/batch_builder.h"

namespace fs = std::filesystem;

class TestLateCopies : public QObject {
    Q_OBJECT

    std::unique_ptr<test::StepBench> bench_;
    std::string replica_;
    std::string copy_;

    static test::CliRun run(const std::string& line) { return test::StepBench::run(line); }
    std::string fileOf(int base, const char* suffix) const
    {
        return fmt::format("{}/{:020}{}", replica_, base, suffix);
    }

    void takeReplica(const std::string& partition)
    {
        test::copyNodes(test::fixture("clusters/healthy-base"), "case", {partition});
        replica_ = "case/kafka-1/" + partition;
        copy_ = "copy/" + partition;
        fs::create_directory("copy");
        test::copyTree(replica_, copy_);
    }

    int acceptLoss() const { return run("repair " + replica_ + " --accept-loss --yes").exitCode; }
    test::CliRun restore(const std::string& options = "") const
    {
        return run("repair " + replica_ + " --replica " + copy_ + " --yes " + options);
    }

    /// A broker that runs writes the checkpoints of its log dir.
    static void letBrokerRun()
    {
        fs::last_write_time("case/kafka-1/replication-offset-checkpoint",
                            fs::file_time_type::clock::now() + std::chrono::hours(1));
    }

    /// Tries the restore with and without --accept-loss. Returns the number of records that the offered command
    /// exports, or -1 if the log has changed or there is no offer.
    std::int64_t exportedInsteadOfRestored() const
    {
        const std::string before = test::logBytesOf(replica_);
        const test::CliRun refused = restore();
        const bool isAlwaysRefused = refused.exitCode != 0 && restore("--accept-loss").exitCode != 0;
        const std::size_t command = refused.err.find("records " + copy_);
        if (!isAlwaysRefused || test::logBytesOf(replica_) != before || command == std::string::npos) {
            qWarning("%s", (refused.out + refused.err).c_str());
            return -1;
        }
        const std::vector<test::Json> lines =
            run(refused.err.substr(command, refused.err.find(" >", command) - command)).jsonLines();
        return std::ranges::count_if(lines, [](const test::Json& line) { return line.contains("offset"); });
    }

private Q_SLOTS:
    void init() { bench_ = std::make_unique<test::StepBench>(); }
    void cleanup() { bench_.reset(); }

    void restoresAfterTheLossWasAccepted_data()
    {
        constexpr int kRemoved = -1;
        QTest::addColumn<QString>("partition");
        QTest::addColumn<int>("segment");
        QTest::addColumn<int>("bytesLeft");
        const auto row = [](const char* name, const char* partition, int segment, int bytesLeft) {
            QTest::newRow(name) << QString::fromLatin1(partition) << segment << bytesLeft;
        };
        row("beginning", "plain-0", 0, kRemoved);
        row("middle", "plain-0", 280, kRemoved);
        row("end", "plain-0", 840, 5000);
        row("compacted", "comp-3", 440, 0);
        row("compacted, first segment", "comp-3", 0, 0);
        row("compacted, cut", "comp-3", 1000, 5000);
        row("ABORT marker written again", "tx-1", 141, kRemoved);
        row("COMMIT marker written again", "tx-0", 565, 13041);
        row("marker written again at the end", "tx-1", 848, 5000);
    }

    void restoresAfterTheLossWasAccepted()
    {
        QFETCH(QString, partition);
        QFETCH(int, segment);
        QFETCH(int, bytesLeft);
        takeReplica(partition.toStdString());
        if (bytesLeft < 0) {
            fs::remove(fileOf(segment, ".log"));
        } else {
            fs::resize_file(fileOf(segment, ".log"), static_cast<std::uintmax_t>(bytesLeft));
        }
        QCOMPARE(acceptLoss(), 0);

        const test::CliRun restored = restore("--lossless");
        QVERIFY2(restored.exitCode == 0, restored.err.c_str());
        QVERIFY(test::logBytesOf(replica_) == test::logBytesOf(copy_));
        QVERIFY2(test::StepBench::problems(replica_).empty(), run("check " + replica_).out.c_str());
    }

    void reusedOffsetsAreExported_data()
    {
        QTest::addColumn<int>("epoch");
        QTest::newRow("by the same leader") << 0;
        QTest::newRow("by a new leader") << 9;
    }

    void reusedOffsetsAreExported()
    {
        QFETCH(int, epoch);
        takeReplica("plain-0");
        fs::resize_file(fileOf(840, ".log"), 5000); // offsets 860 to 899 are lost
        QCOMPARE(acceptLoss(), 0);

        const test::ByteVector batch =
            test::encodeBatch({.baseOffset = 860, .leaderEpoch = epoch, .records = {{.key = "new"}}});
        test::writeFile(fileOf(840, ".log"),
                        test::ofText(test::asText(test::readFile(fileOf(840, ".log"))) + test::asText(batch)));
        test::writeFile(replica_ + "/leader-epoch-checkpoint",
                        test::ofText(epoch == 0 ? "0\n1\n0 0\n" : "0\n2\n0 0\n9 860\n"));
        letBrokerRun();
        QCOMPARE(exportedInsteadOfRestored(), 40);
    }

    void deletedOffsetsAreExported()
    {
        takeReplica("plain-0");
        fs::remove(fileOf(140, ".log"));
        QCOMPARE(acceptLoss(), 0);

        // Retention deletes the first segment, and trims the leader epochs.
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            fs::remove(fileOf(0, suffix));
        }
        test::writeFile(replica_ + "/leader-epoch-checkpoint", test::ofText("0\n1\n0 280\n"));
        letBrokerRun();
        QCOMPARE(exportedInsteadOfRestored(), 140);
    }

    void offsetsThatWereCompactedSinceAreExported()
    {
        takeReplica("comp-3");
        fs::resize_file(fileOf(440, ".log"), 0);
        QCOMPARE(acceptLoss(), 0);

        // The copy is older than what the cleaner has reached, so it may have keys whose tombstones are gone.
        for (const auto& file : fs::directory_iterator(copy_)) {
            const std::string name = file.path().filename();
            if (name.starts_with('0') && name >= fmt::format("{:020}", 860)) {
                fs::remove(file.path());
            }
        }
        letBrokerRun();
        QVERIFY(exportedInsteadOfRestored() > 0);
    }

    void aTransactionThatEndedDifferentlyIsExported()
    {
        // The transaction from offset 101 was aborted at 201. Without that marker, the COMMIT at 302 ends it.
        takeReplica("tx-1");
        for (const char* const suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
            fs::remove(fileOf(141, suffix));
        }
        QCOMPARE(acceptLoss(), 0);
        QCOMPARE(run("repair " + replica_ + " --replica " + copy_ + " --dry-run").exitCode,
                 0); // nobody has read it yet

        letBrokerRun();
        QVERIFY(exportedInsteadOfRestored() >= 140);
    }
};

QTEST_GUILESS_MAIN(TestLateCopies)
#include "tst_late_copies.moc"
