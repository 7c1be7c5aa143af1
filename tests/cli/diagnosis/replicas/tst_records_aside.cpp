// Records that the broker does not serve, and that are still there: in rotated copies, in a -stray directory, or behind
// a link. No step or repair calls them lost, and the steps bring them back.

#include <QTest>
#include <QtEndian>

#include <chrono>
#include <filesystem>
#include <fmt/format.h>

#include "core/format/codec/codec.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/log_bytes.h"
#include "tests/support/paths.h"

namespace fs = std::filesystem;

class TestRecordsAside : public QObject {
    Q_OBJECT

    static constexpr const char* kClosedLog = "data/orders-0/00000000000000001178.log"; // offsets 1178 to 1699
    static constexpr const char* kActiveLog = "data/orders-0/00000000000000002793.log"; // offsets 2793 to 3368
    static constexpr const char* kFirstLog = "data/orders-0/00000000000000000000.log";  // in epoch 0 of 10
    static constexpr const char* kLogOfPrices = "data/prices-0/00000000000000000000.log";
    static constexpr const char* kStrayName = "orders-0.f1683430b6df47f288554073d0180fa8-stray";

    // Where the batches with the offsets 2843 and 2891 begin in the active segment.
    static constexpr std::size_t kPositionOf2843 = 3247;
    static constexpr std::size_t kPositionOf2891 = 6836;

    std::unique_ptr<test::StepBench> bench_;
    std::string batches_; // of orders-0, before any damage

    static test::CliRun run(const std::string& line) { return test::StepBench::run(line); }
    static test::CheckAnswer check(const std::string& paths) { return test::CheckAnswer(run("check --json " + paths)); }
    static std::string read(const std::string& path) { return test::asText(test::readFile(path)); }

    static void write(const std::string& path, const std::string& bytes)
    {
        const std::vector<std::byte> plain = test::ofText(bytes);
        if (path.ends_with(".gz") || path.ends_with(".GZ")) {
            test::writeFile(path, core::compress(core::CodecId::Gzip, 2, plain));
        } else if (path.ends_with(".zst")) {
            test::writeFile(path, core::compress(core::CodecId::Zstd, 2, plain));
        } else {
            test::writeFile(path, plain);
        }
    }

    /// What a broker has in its file after it was emptied at `from`, and written on up to `to`.
    static std::string writtenBetween(const std::string& log, std::size_t from, std::size_t to)
    {
        return std::string(from, '\0') + log.substr(from, to - from);
    }

    /// The checksum of a batch does not cover its leader epoch.
    static std::string inLeaderEpoch(std::string log, char epoch)
    {
        constexpr std::size_t kLengthAt = 8;
        constexpr std::size_t kEpochAt = 12;
        for (std::size_t pos = 0; pos < log.size(); pos += kEpochAt + qFromBigEndian<quint32>(&log[pos + kLengthAt])) {
            log[pos + kEpochAt + 3] = epoch;
        }
        return log;
    }

    static void appendLeaderEpochs(const std::string& lines)
    {
        const std::string entries = "0 0\n2 554\n4 1178\n6 1700\n8 2295\n10 2793\n" + lines + '\n';
        write("data/orders-0/leader-epoch-checkpoint",
              fmt::format("0\n{}\n{}", std::ranges::count(entries, '\n'), entries));
    }

    /// The lines of a run on that day of January, which has loaded orders-0 with that log end offset.
    static std::string loggedRun(const std::string& day, int logEnd)
    {
        return fmt::format(
            "[2026-01-{0} 08:40:10,951] INFO Registered `kafka:type=kafka.Log4jController` MBean "
            "(org.apache.kafka.server.logger.Log4jControllerRegistration)\n"
            "[2026-01-{0} 08:40:11,583] INFO Completed load of Log(dir=/data/orders-0, topic=orders, partition=0, "
            "highWatermark=0, lastStableOffset=0, logStartOffset=0, logEndOffset={1}) with 6 segments in 48ms "
            "(org.apache.kafka.storage.internals.log.LogManager)\n"
            "[2026-01-{0} 08:40:11,976] INFO [KafkaRaftServer nodeId=1] Kafka Server started "
            "(kafka.server.KafkaRaftServer)\n"
            "[2026-01-{0} 08:40:19,530] INFO [BrokerServer id=1] shut down completed (kafka.server.BrokerServer)\n",
            day, logEnd);
    }

    static bool givesUpOrResets(const test::CheckAnswer& answer)
    {
        const std::string steps = answer.steps().dump();
        return test::mentions(steps, "--accept-loss") || test::mentions(steps, "--reset-offsets");
    }

    /// Runs the commands that change files, round by round, and returns what is wrong with them or with their result.
    static std::string recoverWithoutLoss(const std::string& paths = "data")
    {
        constexpr int kMostRounds = 3;
        for (int round = 0; round < kMostRounds && !test::StepBench::problems(paths).empty(); ++round) {
            const test::CheckAnswer answer = check(paths);
            if (givesUpOrResets(answer)) {
                return answer.steps().dump();
            }
            test::Json changes = answer.steps();
            std::erase_if(changes.get_ref<test::Json::array_t&>(), [](const test::Json& step) {
                return step.at("kind") == "check" || test::mentions(step.at("command").dump(), "kafka-");
            });
            if (std::string failure = test::StepBench::follow({{"steps", changes}}); !failure.empty()) {
                return failure;
            }
        }
        return test::StepBench::problems(paths).empty() ? "" : run("check " + paths).out;
    }

    /// Leaves orders-0 as a broker does that finds it without partition.metadata. The new directory is in `data`.
    static void markOrdersAsStray(const std::string& logDir)
    {
        const std::string stray = logDir + '/' + kStrayName;
        fs::rename("data/orders-0", stray);
        fs::create_directory("data/orders-0");
        fs::rename(stray + "/partition.metadata", "data/orders-0/partition.metadata");
        for (const char* const suffix : {".log", ".index", ".timeindex"}) {
            write(std::string("data/orders-0/00000000000000000000") + suffix, "");
        }
        for (const char* const file : {"data/replication-offset-checkpoint", "data/recovery-point-offset-checkpoint"}) {
            std::string lines = read(file);
            const std::string old = "orders 0 3369";
            write(file, lines.replace(lines.find(old), old.size(), "orders 0 0"));
        }
    }

private Q_SLOTS:
    void init()
    {
        bench_ = std::make_unique<test::StepBench>();
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        QCOMPARE(run("rebuild data/orders-0 --yes --backup earlier").exitCode, 0); // the demo has a corrupt index
        batches_ = test::logBytesOf("data/orders-0");
    }
    void cleanup() { bench_.reset(); }

    void anEmptiedSegmentIsRestoredFromItsCopy_data()
    {
        QTest::addColumn<QString>("segment");
        QTest::addColumn<QString>("suffix");
        for (const char* const suffix : {".1", ".1.gz", ".1.GZ", "-20270101", "-2027-01-01.zst", ".gz"}) {
            QTest::newRow(suffix) << QString::fromLatin1(kClosedLog) << QString::fromLatin1(suffix);
        }
        QTest::newRow("active") << QString::fromLatin1(kActiveLog) << QStringLiteral(".1.gz");
    }

    void anEmptiedSegmentIsRestoredFromItsCopy()
    {
        QFETCH(QString, segment);
        QFETCH(QString, suffix);
        const std::string log = segment.toStdString();
        write(log + suffix.toStdString(), read(log));
        write(log, "");

        QCOMPARE(test::causeOf(check("data").json().at("incidents").at(0), check("data").json()).at("id"),
                 "seg-rotated");
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf("data/orders-0") == batches_);
    }

    void theRotationsOfASegmentThatWasWrittenOnAreJoined()
    {
        const std::string log = read(kActiveLog);
        write(kActiveLog + std::string(".3.gz"), writtenBetween(log, 0, kPositionOf2843));
        write(kActiveLog + std::string(".2.gz"), "");
        write(kActiveLog + std::string(".1"), writtenBetween(log, kPositionOf2843, kPositionOf2891));
        write(kActiveLog, writtenBetween(log, kPositionOf2891, log.size()));
        fs::remove("data/.kafka_cleanshutdown");

        QCOMPARE(check("data").evidence("seg-rotated").at("lastMissing"), 2890);
        QCOMPARE(run("truncate data/orders-0 --to-offset 2793 --yes").exitCode, 4);
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf("data/orders-0") == batches_);
    }

    void onlyWhatNoCopyHasIsGivenUp()
    {
        const std::string log = read(kActiveLog);
        write(kActiveLog + std::string(".2.gz"), writtenBetween(log, 0, kPositionOf2843));
        write(kActiveLog, writtenBetween(log, kPositionOf2891, log.size()));

        QCOMPARE(run("repair data --accept-loss --yes").exitCode, 0);
        const std::string repaired = read(kActiveLog);
        QVERIFY(repaired.starts_with(log.substr(0, kPositionOf2843)) &&
                repaired.ends_with(log.substr(kPositionOf2891)));
    }

    void whatWasRotatedOnAllReplicasIsNotLost()
    {
        test::copyTree(test::fixture("ticket/swap-hides-intact-replica") + "/swap-hides-intact-replica", "case");
        const std::string batches = test::logBytesOf("case/kafka-1/d2/pair-0");
        std::vector<std::string> logs;
        for (const auto& entry : fs::recursive_directory_iterator("case")) {
            if (entry.path().extension() == ".log" && entry.path().parent_path().filename() == "pair-0") {
                logs.push_back(entry.path());
            }
        }
        for (const std::string& log : logs) {
            write(log + ".1.gz", read(log));
            write(log, "");
        }

        const std::string answer = run("check case --partition pair-0").out;
        QVERIFY2(test::mentions(answer, "seg-rotated") && !test::mentions(answer, "lost on all"), answer.c_str());
        QCOMPARE(run("repair case --partition pair-0 --lossless --yes").exitCode, 0);
        QVERIFY(test::logBytesOf("case/kafka-1/d2/pair-0") == batches);
        const std::string after = run("check case --partition pair-0").out;
        QVERIFY2(!test::mentions(after, "Lost:"), after.c_str());
    }

    void aBackupBesideAnEmptiedSegmentIsUsed()
    {
        write(kClosedLog + std::string(".bak"), read(kClosedLog));
        write(kClosedLog, "");
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf("data/orders-0") == batches_);
    }

    void aCopyBesideAWholeSegmentIsNoProblem()
    {
        write(kClosedLog + std::string(".1.gz"), read(kClosedLog));
        QVERIFY(check("data").isAllClear());
    }

    void aCopyOfAnotherLogIsNotJoined()
    {
        write(kLogOfPrices + std::string(".1"), read(kFirstLog));
        write(kLogOfPrices, "");
        QVERIFY(!check("data").has("seg-rotated"));
    }

    void eachWitnessRulesOutACopy_data()
    {
        QTest::addColumn<QString>("witness");
        for (const char* const witness : {"00000000000000000000.index", "00000000000000000000.timeindex"}) {
            QTest::newRow(witness) << QString::fromLatin1(witness);
        }
    }

    void eachWitnessRulesOutACopy()
    {
        QFETCH(QString, witness);
        const std::string path = "data/orders-0/" + witness.toStdString();
        const std::string entries = read(path);
        write("data/orders-0/00000000000000000000.index", "");
        write("data/orders-0/00000000000000000000.timeindex", "");
        write(kFirstLog + std::string(".1"), read("data/__transaction_state-0/00000000000000000000.log"));
        write(kFirstLog, "");
        fs::remove("data/orders-0/leader-epoch-checkpoint");
        QVERIFY(check("data").has("seg-rotated"));

        write(path, entries);
        QVERIFY(!check("data").has("seg-rotated"));
    }

    void aCopyOfAnotherLeaderEpochIsNotJoined()
    {
        write(kClosedLog + std::string(".1"), inLeaderEpoch(read(kClosedLog), 3));
        write(kClosedLog, "");
        QVERIFY(!check("data").has("seg-rotated"));
        QCOMPARE(run("repair data --accept-loss --yes").exitCode, 4);
    }

    void theEpochOfARestartDoesNotRuleOutACopy()
    {
        write(kActiveLog + std::string(".1"), read(kActiveLog));
        write(kActiveLog, "");
        write("data/orders-0/leader-epoch-checkpoint", "0\n6\n0 0\n2 554\n4 1178\n6 1700\n8 2295\n12 2793\n");
        QVERIFY(check("data").has("seg-rotated"));
    }

    void aCopyWithCompressedLegacyBatchesIsJoined()
    {
        test::copyTree(test::fixture("partitions/magic1-0.10.2.2") + "/data", "old");
        const std::string log = "old/m1-gzip-0/00000000000000000000.log";
        write(log + ".1", read(log));
        write(log, "");
        QVERIFY(check("old").has("seg-rotated"));
    }

    void copiesAreJoinedOnlyIfTheyAgree()
    {
        const std::string log = read(kActiveLog);
        write(kActiveLog + std::string(".1"), log);
        write(kActiveLog + std::string(".2"), log.substr(0, kPositionOf2843));
        write(kActiveLog, "");
        QVERIFY(check("data").has("seg-rotated"));

        write(kActiveLog + std::string(".2"), inLeaderEpoch(log.substr(0, kPositionOf2843), 11));
        QVERIFY(!check("data").has("seg-rotated"));
        QVERIFY(!givesUpOrResets(check("data")));
    }

    void copiesThatContradictEachOtherAreReported()
    {
        const std::string log = read(kActiveLog);
        write(kActiveLog + std::string(".1"), inLeaderEpoch(log, 11));
        write(kActiveLog + std::string(".2"), log);
        write(kActiveLog, "");

        const test::CheckAnswer answer = check("data");
        QCOMPARE(answer.evidence("seg-rotated-differs").at("firstOffset"), 2793);
        const std::string steps = answer.steps().dump();
        QVERIFY2(test::mentions(steps, "seglens records " + std::string(kActiveLog) + ".1 "), steps.c_str());

        fs::rename(kActiveLog + std::string(".1"), "kept");
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf("data/orders-0") == batches_);
    }

    void aCopyThatIsTooLargeToUnpackIsNoAllClear()
    {
        const std::string zeros(std::size_t{24} << 20, '\0');
        write(kLogOfPrices + std::string(".1.zst"), zeros + read(kLogOfPrices));
        QVERIFY(check("data").has("seg-rotated-unread"));
    }

    void aCopyWhoseStreamBreaksIsKept()
    {
        // The first member of the gzip file has a wrong checksum, so the second is not reached.
        const std::string log = read(kActiveLog);
        const std::string copy = kActiveLog + std::string(".1.gz");
        write("first.gz", log.substr(0, kPositionOf2843) + std::string(std::size_t{4} << 20, '\0'));
        write("second.gz", log.substr(kPositionOf2843));
        std::string first = read("first.gz");
        constexpr std::size_t kTrailerBytes = 8;
        first[first.size() - kTrailerBytes] ^= 1;
        test::writeFile(copy, test::ofText(first + read("second.gz")));
        write(kActiveLog, "");
        const std::string steps = check("data").steps().dump();
        QVERIFY2(test::mentions(steps, "first run any repair that restores records"), steps.c_str());

        run("repair data --finding seg-rotated --lossless --yes");
        QCOMPARE(read(kActiveLog), log.substr(0, kPositionOf2843));
        QVERIFY(fs::exists(copy));
        const test::CheckAnswer answer = check("data");
        QVERIFY(answer.has("seg-rotated-unread") && !givesUpOrResets(answer));
    }

    void whatCompactionMayHaveRemovedIsNotBroughtBack()
    {
        constexpr std::size_t kFirstBatchBytes = 294;
        fs::create_directory("alone");
        test::copyTree("data/prices-0", "alone/prices-0");
        const std::string log = "alone/prices-0/00000000000000000055.log";
        write(log + ".20260101", read(log));
        write(log, read(log).substr(kFirstBatchBytes));
        const test::CheckAnswer answer = check("alone/prices-0");
        QVERIFY(!answer.has("seg-rotated") && !answer.has("seg-rotated-differs"));
    }

    void copiesBeyondTheBudgetAreNotReadAndBlockALoss()
    {
        const std::string zeros(std::size_t{12} << 20, '\0');
        write(kClosedLog + std::string(".1.zst"), zeros);
        fs::copy(kClosedLog + std::string(".1.zst"), kClosedLog + std::string(".2.zst"));
        write(kClosedLog, "");
        const test::CliRun repair = run("repair data --accept-loss --yes");
        QCOMPARE(repair.exitCode, 4);
        QVERIFY2(test::mentions(repair.out + repair.err, ".log.2.zst"), repair.err.c_str());
    }

    void recordsWhoseOffsetsWereReusedAreExported()
    {
        write(kLogOfPrices + std::string(".1.gz"), read(kFirstLog));
        const test::CheckAnswer answer = check("data");
        QCOMPARE(answer.evidence("seg-rotated-differs").at("firstOffset"), 0);
        const std::string steps = answer.steps().dump();
        QVERIFY2(test::mentions(steps, "seglens records " + std::string(kLogOfPrices) + ".1.gz "), steps.c_str());
    }

    void noLossIsAcceptedBesideAFileThatMayHaveTheRecords_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("isReadable");
        QTest::newRow("packed") << QStringLiteral("saved.gz") << true;
        QTest::newRow("nfs") << QStringLiteral(".nfs000000000012abcd00000001") << true;
        QTest::newRow("broken archive") << QStringLiteral("00000000000000001178.log.1.xz") << false;
    }

    void noLossIsAcceptedBesideAFileThatMayHaveTheRecords()
    {
        QFETCH(QString, name);
        QFETCH(bool, isReadable);
        const std::string copy = "data/orders-0/" + name.toStdString();
        write(copy, isReadable ? read(kClosedLog)
                               : std::string("\xfd"
                                             "7zXZ\0 and no stream",
                                             20));
        write(kClosedLog, "");

        QVERIFY(!givesUpOrResets(check("data")));
        QCOMPARE(run("repair data --accept-loss --yes").exitCode, 4);
        QVERIFY(fs::exists(copy) && fs::exists(kClosedLog));
    }

    void aStrayDirectoryIsPutBack_data()
    {
        QTest::addColumn<bool>("hasTopicId");
        QTest::addColumn<bool>("isOnOtherDisk");
        QTest::newRow("without a topic ID") << false << false;
        QTest::newRow("with its topic ID") << true << false;
        QTest::newRow("on the other disk") << false << true;
    }

    void aStrayDirectoryIsPutBack()
    {
        QFETCH(bool, hasTopicId);
        QFETCH(bool, isOnOtherDisk);
        const std::string logDir = isOnOtherDisk ? "disk2" : "data";
        if (isOnOtherDisk) {
            fs::create_directory(logDir);
            QString identity = QString::fromStdString(read("data/meta.properties"));
            identity.replace(QRegularExpression(QStringLiteral("directory.id=.*")),
                             QStringLiteral("directory.id=b3RoZXItZGlzay1vZi1pdA"));
            write(logDir + "/meta.properties", identity.toStdString());
            fs::copy("data/.kafka_cleanshutdown", logDir);
        }
        markOrdersAsStray(logDir);
        if (hasTopicId) {
            fs::copy("data/orders-0/partition.metadata", logDir + '/' + kStrayName);
        }

        const std::string paths = isOnOtherDisk ? "data disk2" : "data";
        QCOMPARE(check(paths).evidence("dir-stray-has-records").at("lastOffset"), 3368);
        const std::string text = run("check " + paths).out;
        QVERIFY2(test::mentions(text, "Do not start") && !test::mentions(text, "Reset the group"), text.c_str());
        QCOMPARE(recoverWithoutLoss(paths), "");
        QVERIFY(test::logBytesOf(logDir + "/orders-0") == batches_);
        QCOMPARE(read(logDir + "/orders-0/partition.metadata"),
                 read(test::sourceDir() + "/resources/demo/orders-0/partition.metadata"));
    }

    void newRecordsAreExportedBeforeAStrayTakesTheirPlace()
    {
        markOrdersAsStray("data");
        write(kFirstLog, inLeaderEpoch(read(kLogOfPrices), 11));
        const std::string steps = check("data").steps().dump();
        const std::size_t exportAt = steps.find("seglens records data/orders-0 ");
        QVERIFY2(exportAt < steps.find("mv ") && test::mentions(steps, "mv -T data/" + std::string(kStrayName)),
                 steps.c_str());
    }

    void aStrayWhoseEpochsBeganAgainIsOfAnEarlierTopic()
    {
        markOrdersAsStray("data");
        write(kFirstLog, read(kLogOfPrices));
        QVERIFY(!check("data").has("dir-stray-has-records"));
    }

    void aCorruptEpochCheckpointDoesNotDismissAStray()
    {
        markOrdersAsStray("data");
        write("data/" + std::string(kStrayName) + "/leader-epoch-checkpoint", "0\n1\n74 0\n");
        QVERIFY(check("data").has("dir-stray-has-records"));
    }

    void aStrayWithRecordsFromBeforeADeletionIsNotPutBack()
    {
        test::copyTree(test::fixture("known/stray-of-recreated-topic"), "again");
        const auto writtenIn = [](int year) {
            const std::chrono::sys_seconds day = std::chrono::sys_days(std::chrono::year(year) / 1 / 1);
            for (const auto& entry : fs::recursive_directory_iterator("again")) {
                if (entry.path().parent_path().string().ends_with("-stray")) {
                    fs::last_write_time(entry, std::chrono::file_clock::from_sys(day));
                }
            }
            return check("again");
        };
        QVERIFY(!writtenIn(2020).has("dir-stray-has-records"));

        // A replay keeps the timestamps of its records, so they may be of the new topic.
        const std::string steps = writtenIn(2040).steps().dump();
        QVERIFY2(test::mentions(steps, "seglens records again/orders-0.") && !test::mentions(steps, "mv -T"),
                 steps.c_str());
    }

    void aStrayOfUnknownTopicDoesNotReplaceRecords()
    {
        markOrdersAsStray("data");
        write(kFirstLog, inLeaderEpoch(read(kLogOfPrices), 10));
        const std::string steps = check("data").steps().dump();
        QVERIFY2(test::mentions(steps, "seglens records data/" + std::string(kStrayName)) &&
                     !test::mentions(steps, "mv -T"),
                 steps.c_str());
    }

    void aStrayOfTheSameLogOrAnotherTopicIsANote()
    {
        const std::string stray = std::string("data/") + kStrayName;
        test::copyTree("data/orders-0", stray);
        QVERIFY(check("data").isAllClear());

        fs::remove_all(stray);
        markOrdersAsStray("data");
        fs::copy("data/prices-0/partition.metadata", stray);
        QVERIFY(!check("data").has("dir-stray-has-records"));
    }

    void aStrayDirectoryFillsAGap()
    {
        test::copyTree("data/orders-0", std::string("data/") + kStrayName);
        write(kClosedLog, "");
        QCOMPARE(run("repair data --accept-loss --yes").exitCode, 4);
        QCOMPARE(recoverWithoutLoss(), "");
        QVERIFY(test::logBytesOf("data/orders-0") == batches_);
    }

    void lateLeaderEpochsDoNotMakeALinkExpired()
    {
        fs::remove(kFirstLog);
        fs::create_symlink(fs::current_path() / "volume/target", kFirstLog);
        write("data/orders-0/leader-epoch-checkpoint", "0\n1\n10 2793\n");
        const std::string text = run("check data").out;
        QVERIFY2(test::mentions(text, "volume/target") && test::mentions(text, "Do not start"), text.c_str());
    }

    void whatALinkLeadsToIsNotLost_data()
    {
        QTest::addColumn<QString>("path");
        QTest::newRow("closed segment") << QString::fromLatin1(kClosedLog);
        QTest::newRow("active segment") << QString::fromLatin1(kActiveLog);
        QTest::newRow("partition") << QStringLiteral("data/orders-0");
    }

    void whatALinkLeadsToIsNotLost()
    {
        QFETCH(QString, path);
        const std::string link = path.toStdString();
        fs::create_directory("unmounted");
        fs::rename(link, "unmounted/target");
        fs::create_symlink(fs::current_path() / "volume/target", link);

        const test::CheckAnswer answer = check("data");
        const std::string text = run("check data").out;
        QVERIFY2(test::mentions(text, "volume/target") && test::mentions(text, "Do not start"), text.c_str());
        QVERIFY2(!test::mentions(text, "DATA LOSS") && !givesUpOrResets(answer), text.c_str());
        QCOMPARE(answer.loss().at("missing"), 0);
        for (const char* const command : {"repair data --accept-loss", "truncate data/orders-0 --to-offset 554"}) {
            QVERIFY2(run(command + std::string(" --yes")).exitCode != 0, command);
        }

        fs::rename("unmounted", "volume");
        QVERIFY(check("data").isAllClear());
    }

    /// Until it is restarted, it serves none of those records, and gives the offsets of the last segment to new ones.
    void aBrokerThatRunsWithoutTheVolumeIsStopped()
    {
        fs::remove(kActiveLog);
        fs::create_symlink(fs::current_path() / "volume/target", kActiveLog);
        fs::remove("data/.kafka_cleanshutdown");

        const std::string text = run("check data --source live-copy").out;
        QVERIFY2(test::mentions(text, "Stop the broker"), text.c_str());
    }

    void anEndThatIsBackIsNotLost_data()
    {
        QTest::addColumn<QString>("lastEpochs");
        QTest::addColumn<int>("epochFrom2891");
        QTest::addColumn<bool>("isLost");
        QTest::newRow("the volume is back") << "12 2891" << 10 << false;
        QTest::newRow("and the broker has run again") << "12 2891\n14 3369" << 10 << false;
        QTest::newRow("new records have the offsets") << "12 2891" << 12 << true;
    }

    /// The broker ran once with a log that ended at 2891, and became its leader in epoch 12.
    void anEndThatIsBackIsNotLost()
    {
        QFETCH(QString, lastEpochs);
        QFETCH(int, epochFrom2891);
        QFETCH(bool, isLost);
        const std::string log = read(kActiveLog);
        write(kActiveLog, log.substr(0, kPositionOf2891) +
                              inLeaderEpoch(log.substr(kPositionOf2891), static_cast<char>(epochFrom2891)));
        appendLeaderEpochs(lastEpochs.toStdString());
        write("server.log", loggedRun("05", 3369) + loggedRun("06", 2891));

        const std::string text = run("check data server.log").out;
        QVERIFY2(test::mentions(text, "Lost: ") == isLost, text.c_str());
    }

    /// On 4.4.0, the start removed only the epoch at the log end offset.
    void aStartDoesNotCorrectAnEpochInsideTheLog()
    {
        appendLeaderEpochs("12 2891\n14 3369");

        const std::string text = run("check data").out;
        QVERIFY2(test::mentions(text, "--finding lepoch-mismatch-batches"), text.c_str());
    }
};

QTEST_GUILESS_MAIN(TestRecordsAside)
#include "tst_records_aside.moc"
