// A loss that `check` shows before a `repair` or `clean` is afterwards restored, still shown, or accepted by the user.
// The logs are those of real brokers. The expected offsets follow from the names of their segments and from the batches
// that were cut off.

#include <QTest>
#include <QtEndian>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/partition_builder.h"

using test::CheckAnswer;
using test::CliRun;
using test::Json;

namespace {

namespace fs = std::filesystem;

/// The working directory has a copy of a case of tests/data/ticket.
class LossCase : public test::StepBench {
public:
    explicit LossCase(const std::string& name) { test::copyTree(test::fixture("ticket/" + name) + '/' + name, "case"); }

    static CheckAnswer checked(const std::string& paths) { return CheckAnswer(run("check --json " + paths)); }

    /// One figure of the verdict's loss: "missing", "suspected", "givenUp" or "discarded".
    static std::int64_t lossOf(const std::string& paths, const char* figure)
    {
        return checked(paths).loss().at(figure).get<std::int64_t>();
    }

    /// The number of offsets in each state, for one replica.
    static Json sumOf(const std::string& replica) { return checked(replica).json().at("accounts").at(0).at("sum"); }

    /// Runs a command that changes files, and tells whether it has succeeded without accepting any loss.
    static bool acceptsNothing(const std::string& command)
    {
        const CliRun done = run(command + " --yes --json");
        return done.exitCode == 0 && !test::mentions(done.json().dump(), "\"lost\":[{");
    }

    static bool offersCopy(const std::string& paths)
    {
        const Json steps = checked(paths).steps();
        return std::any_of(steps.begin(), steps.end(),
                           [](const Json& step) { return test::mentions(step.at("command").dump(), "--replica"); });
    }
};

/// A batch has its length at position 8, and that counts the bytes from position 12 on.
std::uintmax_t sizeOfFirstBatch(const std::string& log)
{
    const std::vector<std::byte> bytes = test::readFile(log);
    return 12 + qFromBigEndian<quint32>(&bytes.at(8));
}

// In lossless-erases-evidence, the first segment of the compacted comp-0 ends at offset 160 instead of 440.
constexpr std::int64_t kCutOffsets = 440 - 160;
constexpr const char* kCutLog = "case/kafka-2/comp-0/00000000000000000000.log";
constexpr const char* kWholeLog = "case/copy/comp-0/00000000000000000000.log";

/// The working directory has a broker whose cleaner has passed prefs-0, and has found no key to remove. Each closed
/// segment has 18 batches of 10 records, and an offset index entry for every fourth.
class CleanedCase : public test::StepBench {
public:
    CleanedCase() { test::copyTree(test::fixture("account/cleaned-and-purged") + "/cleaned-and-purged/data", "data"); }

    static std::string fileOf(int base, const char* suffix)
    {
        return "data/prefs-0/" + test::segmentName(base, suffix);
    }

    static void keepBatches(int base, int batches)
    {
        const std::vector<std::byte> log = test::readFile(fileOf(base, ".log"));
        std::uintmax_t size = 0;
        for (int i = 0; i < batches; ++i) {
            size += 12 + qFromBigEndian<quint32>(&log.at(size + 8));
        }
        fs::resize_file(fileOf(base, ".log"), size);
    }
};

} // namespace

class TestVisibleLosses : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRebuiltIndexLeavesItsLossOpen_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::newRow("lossless") << QByteArray("repair case/kafka-2 --lossless");
        QTest::newRow("plain") << QByteArray("repair case/kafka-2");
        QTest::newRow("partition dir") << QByteArray("repair case/kafka-2/comp-0 --lossless");
        QTest::newRow("--partition") << QByteArray("repair case/kafka-2 --lossless --partition comp-0");
        QTest::newRow("--finding") << QByteArray("repair case/kafka-2 --finding idx-position-beyond-log");
    }

    void aRebuiltIndexLeavesItsLossOpen()
    {
        QFETCH(QByteArray, command);
        const LossCase bench("lossless-erases-evidence");
        QCOMPARE(LossCase::lossOf("case/kafka-2", "missing"), kCutOffsets);

        QVERIFY(LossCase::acceptsNothing(command.toStdString()));
        QCOMPARE(LossCase::lossOf("case/kafka-2", "missing"), kCutOffsets);
        QCOMPARE(LossCase::lossOf("case/kafka-2", "givenUp"), 0);
        QVERIFY(LossCase::offersCopy("case/kafka-2"));

        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2/comp-0 --replica case/copy/comp-0"));
        QVERIFY(test::sameBytes(test::readFile(kCutLog), test::readFile(kWholeLog)));
        QVERIFY(LossCase::checked("case/kafka-2/comp-0").isAllClear());
    }

    void aCutCompactedSegmentIsALoss_data()
    {
        QTest::addColumn<int>("base");
        QTest::addColumn<int>("batches");
        QTest::newRow("before the first index entry") << 180 << 3;
        QTest::newRow("between two entries") << 180 << 10;
        QTest::newRow("after the last entry") << 180 << 17;
        QTest::newRow("all batches have one timestamp") << 0 << 2;
    }

    void aCutCompactedSegmentIsALoss()
    {
        QFETCH(int, base);
        QFETCH(int, batches);
        const CleanedCase bench;
        CleanedCase::keepBatches(base, batches);
        const std::int64_t lost = 180 - std::int64_t{batches} * 10;
        fs::create_directory("alone");
        test::copyTree("data/prefs-0", "alone/prefs-0");

        for (const std::string path : {"data", "alone/prefs-0"}) {
            QCOMPARE(CleanedCase::problems(path).size(), std::size_t{1});
            QCOMPARE(LossCase::lossOf(path, "missing"), lost);
            QVERIFY(LossCase::acceptsNothing("repair " + path + " --lossless"));
            QCOMPARE(LossCase::lossOf(path, "missing"), lost);
        }
    }

    /// The cleaner has removed the last batch, and then one bit of the time index has flipped: 189 has become 253.
    void aCorruptTimeIndexEntryInAGapIsNoLoss()
    {
        const CleanedCase bench;
        CleanedCase::keepBatches(180, 3);
        fs::resize_file(CleanedCase::fileOf(180, ".index"), 0);
        fs::resize_file(CleanedCase::fileOf(180, ".timeindex"), 12);
        QVERIFY(LossCase::checked("data").isAllClear());

        std::vector<std::byte> index = test::readFile(CleanedCase::fileOf(180, ".timeindex"));
        index.at(11) ^= std::byte{64};
        test::writeFile(CleanedCase::fileOf(180, ".timeindex"), index);
        QCOMPARE(LossCase::lossOf("data", "missing"), 0);
    }

    /// The cleaner has removed the first and the last batch, and the indexes are those from before.
    void indexesFromBeforeACompactionShowNoLoss()
    {
        const CleanedCase bench;
        CleanedCase::keepBatches(180, 17);
        std::vector<std::byte> log = test::readFile(CleanedCase::fileOf(180, ".log"));
        log.erase(log.begin(), log.begin() + 1101);
        test::writeFile(CleanedCase::fileOf(180, ".log"), log);
        QCOMPARE(LossCase::lossOf("data", "missing"), 0);
    }

    void logRecoveryLeavesALossOpen()
    {
        const CleanedCase bench;
        CleanedCase::keepBatches(180, 10);
        fs::remove("data/.kafka_cleanshutdown");
        test::writeFile("data/recovery-point-offset-checkpoint", test::ofText("0\n0\n"));

        QCOMPARE(CleanedCase::run("recover data --yes").exitCode, 0);
        QCOMPARE(fs::file_size(CleanedCase::fileOf(180, ".index")), std::uintmax_t{16});
        QCOMPARE(LossCase::sumOf("data/prefs-0").value("missing", 0), 80);
    }

    void anOpenLossCanBeAccepted()
    {
        const LossCase bench("lossless-erases-evidence");
        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2 --lossless"));
        QCOMPARE(LossCase::run("repair case/kafka-2 --accept-loss --yes").exitCode, 0);
        QVERIFY(LossCase::checked("case/kafka-2").isAllClear());
        QCOMPARE(LossCase::lossOf("case/kafka-2", "givenUp"), kCutOffsets);

        QCOMPARE(LossCase::run("undo case/kafka-2 --yes").exitCode, 0);
        QCOMPARE(LossCase::lossOf("case/kafka-2", "missing"), kCutOffsets);
    }

    /// The restored segment has a gap of the cleaner's among the offsets whose loss was accepted.
    void aRestoreEndsAnAcceptedLoss()
    {
        const LossCase bench("lossless-erases-evidence");
        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2 --lossless"));
        QCOMPARE(LossCase::run("repair case/kafka-2 --accept-loss --yes").exitCode, 0);
        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2/comp-0 --replica case/copy/comp-0"));

        QVERIFY(test::sameBytes(test::readFile(kCutLog), test::readFile(kWholeLog)));
        QCOMPARE(LossCase::lossOf("case/kafka-2", "givenUp"), 0);
        QCOMPARE(LossCase::sumOf("case/kafka-2/comp-0"), LossCase::sumOf("case/copy/comp-0"));
    }

    /// The loss splits the segment into two readable ranges, and the cleaner has removed records from both.
    void anAcceptedLossInACompactedSegmentAddsNoReadableRecords()
    {
        const LossCase bench("lossless-erases-evidence");
        std::vector<std::byte> log = test::readFile(kWholeLog);
        log.at(log.size() * 3 / 4) ^= std::byte{0xff};
        test::writeFile(kCutLog, log);
        QCOMPARE(LossCase::run("repair case/kafka-2/comp-0 --accept-loss --yes").exitCode, 0);

        const std::size_t lines = LossCase::run("records case/kafka-2/comp-0 --jsonl").jsonLines().size();
        const std::size_t records = lines - 1; // without the header line
        QVERIFY(LossCase::lossOf("case/kafka-2/comp-0", "givenUp") > 0);
        QCOMPARE(LossCase::sumOf("case/kafka-2/comp-0").at("readable").get<std::size_t>(), records);
    }

    void aLossThatOnlyAJournalShowsNamesTheBackupOption()
    {
        const LossCase bench("lossless-erases-evidence");
        const CliRun plan = LossCase::run("repair case/kafka-2/comp-0 --lossless --backup elsewhere --yes");
        QVERIFY2(test::mentions(plan.out, "same --backup"), plan.out.c_str());

        const std::string restore = "repair case/kafka-2/comp-0 --replica case/copy/comp-0";
        const CliRun refused = LossCase::run(restore + " --yes");
        QVERIFY2(test::mentions(refused.err, "same --backup"), refused.err.c_str());
        QVERIFY(LossCase::acceptsNothing(restore + " --backup elsewhere"));
        QVERIFY(test::sameBytes(test::readFile(kCutLog), test::readFile(kWholeLog)));
    }

    void aLogThatIsReplacedByHandHasNoOpenLoss()
    {
        const LossCase bench("lossless-erases-evidence");
        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2 --lossless"));
        fs::remove_all("case/kafka-2/comp-0");
        test::copyTree("case/copy/comp-0", "case/kafka-2/comp-0");
        QCOMPARE(LossCase::lossOf("case/kafka-2", "missing"), 0);
    }

    /// With these indexes, a real broker started with none of the 150 records. So they must not stay as evidence.
    void anIndexBeyondTheLogEndIsRebuilt()
    {
        const LossCase bench("moved-and-kept-files");
        fs::remove("case/after/cut-0/00000000000000000200.snapshot");
        fs::remove("case/after/recovery-point-offset-checkpoint");
        fs::remove("case/after/replication-offset-checkpoint");
        const std::int64_t suspected = LossCase::lossOf("case/after/cut-0", "suspected");
        QVERIFY(suspected > 0);

        const std::uintmax_t indexBytes = fs::file_size("case/after/cut-0/00000000000000000000.index");
        QVERIFY(LossCase::acceptsNothing("repair case/after/cut-0 --lossless"));
        QVERIFY(fs::file_size("case/after/cut-0/00000000000000000000.index") < indexBytes);
        QCOMPARE(LossCase::lossOf("case/after/cut-0", "suspected"), suspected);

        QVERIFY(LossCase::acceptsNothing("repair case/after/cut-0 --replica case/before/cut-0"));
        QCOMPARE(fs::file_size("case/after/cut-0/00000000000000000000.log"), std::uintmax_t{63020});
        QCOMPARE(LossCase::lossOf("case/after/cut-0", "suspected"), 0);
    }

    void theIndexesOfAMissingSegmentStay_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::newRow("repair") << QByteArray("repair case/kafka-2 --yes");
        QTest::newRow("--finding") << QByteArray("repair case/kafka-2 --finding idx-orphan --yes");
        QTest::newRow("clean") << QByteArray("clean case/kafka-2/comp-0 --yes");
    }

    void theIndexesOfAMissingSegmentStay()
    {
        QFETCH(QByteArray, command);
        const LossCase bench("orphan-index-erased");
        LossCase::run(command.toStdString());
        QVERIFY(fs::exists("case/kafka-2/comp-0/00000000000000000720.timeindex"));
        QCOMPARE(LossCase::lossOf("case/kafka-2", "missing"), 860 - 720);
    }

    void aSegmentWithOneBatchLeftIsRestoredAfterARebuild()
    {
        const LossCase bench("lossless-erases-evidence");
        const std::string log = "case/kafka-2/comp-1/00000000000000000440.log";
        test::copyTree("case/kafka-2/comp-1", "comp-1");
        fs::resize_file(log, sizeOfFirstBatch(log));

        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2/comp-1 --lossless"));
        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2/comp-1 --replica comp-1"));
        QVERIFY(test::sameBytes(test::readFile(log), test::readFile("comp-1/00000000000000000440.log")));
    }

    void aDoubtThatOnlyAnOffsetIndexRaisesIsKept()
    {
        const LossCase bench("lossless-erases-evidence");
        fs::resize_file("case/kafka-2/comp-0/00000000000000000000.timeindex", 0);
        // Its first entry has a wrong position, so nothing proves that the index is of this version of the .log file.
        const std::string index = "case/kafka-2/comp-0/00000000000000000000.index";
        const std::string entries(test::asText(test::readFile(index)));
        const std::string wrongEntry("\0\0\0\1\0\0\0\1", 8);
        test::writeFile(index, test::ofText(wrongEntry + entries.substr(entries.size() - 8)));
        const CliRun plan = LossCase::run("repair case/kafka-2/comp-0 --lossless --yes");
        QVERIFY2(test::mentions(plan.out, "gap at offsets 160 to 439"), plan.out.c_str());

        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2/comp-0 --replica case/copy/comp-0"));
        QVERIFY(test::sameBytes(test::readFile(kCutLog), test::readFile(kWholeLog)));
    }

    void aCutThatOnlyAnOffsetIndexShowsIsALoss()
    {
        const LossCase bench("lossless-erases-evidence");
        fs::resize_file("case/kafka-2/comp-0/00000000000000000000.timeindex", 0);
        QCOMPARE(LossCase::sumOf("case/kafka-2/comp-0").at("missing"), 440 - 160);

        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2/comp-0 --replica case/copy/comp-0"));
        QVERIFY(test::sameBytes(test::readFile(kCutLog), test::readFile(kWholeLog)));
    }

    void aRefusalNamesTheKeysThatOnlyTheCopyHas()
    {
        const LossCase bench("lossless-erases-evidence");
        QVERIFY(LossCase::acceptsNothing("repair case/kafka-2/comp-0 --lossless --backup elsewhere"));
        const CliRun refused = LossCase::run("repair case/kafka-2/comp-0 --replica case/copy/comp-0 --yes");
        QVERIFY2(test::mentions(refused.err, "has keys that this replica lacks"), refused.err.c_str());
    }

    void anEndThatOnlyASnapshotShowsCanBeAccepted()
    {
        const LossCase bench("moved-and-kept-files");
        fs::remove("case/after/recovery-point-offset-checkpoint");
        fs::remove("case/after/replication-offset-checkpoint");
        QVERIFY(LossCase::acceptsNothing("repair case/after/cut-0 --lossless"));
        QCOMPARE(LossCase::lossOf("case/after/cut-0", "missing"), 200 - 150);

        QCOMPARE(LossCase::run("repair case/after/cut-0 --accept-loss --yes").exitCode, 0);
        QCOMPARE(LossCase::lossOf("case/after/cut-0", "missing"), 0);
        QCOMPARE(LossCase::lossOf("case/after/cut-0", "givenUp"), 200 - 150);
    }

    /// Broker 3 has offsets 0 to 419, and the others have deleted everything below 700.
    void anOutdatedReplicaBeginsAnewWithoutALoss()
    {
        const LossCase bench("outdated-replica-kraft");
        const std::string brokers = "case/kafka-1 case/kafka-2 case/kafka-3";

        // The records are four days old, and the default retention is seven.
        const std::string steps = LossCase::checked(brokers).steps().dump();
        QVERIFY2(test::mentions(steps, "offsets 0 to 419") && !test::mentions(steps, "Nothing is lost"), steps.c_str());
        const Json restore = Json::parse(steps).at(2);
        QVERIFY2(test::mentions(restore.at("text").dump(), "removes outdated records"), steps.c_str());
        QVERIFY2(test::mentions(restore.at("loses").dump(), "offsets 0 to 419"), steps.c_str());
        QVERIFY2(steps.find("seglens records case/kafka-3/plain-0 ") < steps.find("seglens repair"), steps.c_str());
        const std::string plan = LossCase::run("repair " + brokers + " --lossless --yes").out;
        QVERIFY2(test::mentions(plan.substr(0, plan.find('\n')), "offsets 0 to 419"), plan.c_str());

        const Json expected{{"deleted", 700}, {"readable", 200}};
        QCOMPARE(LossCase::checked("case/kafka-3/plain-0").json().at("accounts").at(0).at("sum"), expected);
        QCOMPARE(LossCase::lossOf(brokers, "discarded"), 0);
        QCOMPARE(LossCase::lossOf(brokers, "missing"), 0);
    }

    void expiredRecordsOfAnOutdatedReplicaGoQuietly()
    {
        const LossCase bench("outdated-replica-kraft");
        const std::string arguments = "case/kafka-1 case/kafka-2 case/kafka-3 --config retention.ms=1";
        const std::string steps = LossCase::checked(arguments).steps().dump();
        QVERIFY2(test::mentions(steps, "--lossless") && !test::mentions(steps, "offsets 0 to 419"), steps.c_str());
        const std::string plan = LossCase::run("repair " + arguments + " --lossless --dry-run").out;
        QVERIFY2(test::mentions(plan, "700 to 899") && !test::mentions(plan, "offsets 0 to 419"), plan.c_str());
    }

    /// Brokers 1 and 2 have lost the same segment, and one has a cleaner checkpoint beyond the log end.
    void aWrongCleanerPointDoesNotOutvoteTheLastCopy()
    {
        const LossCase bench("cleaner-point-outvotes");
        LossCase::run("repair case/kafka-1 case/kafka-2 case/kafka-3 --lossless --yes");
        QVERIFY(fs::exists("case/kafka-3/comp-0/00000000000000000720.log"));

        const std::string steps = LossCase::checked("case/kafka-1 case/kafka-2 case/kafka-3").steps().dump();
        QVERIFY2(test::mentions(steps, "owner") && !test::mentions(steps, "third replica"), steps.c_str());
    }

    void aShortSwapFileReplacesNoSegment_data()
    {
        QTest::addColumn<QByteArray>("base");
        QTest::newRow("active segment") << QByteArray("00000000000000008706");
        QTest::newRow("closed segment") << QByteArray("00000000000000000000");
    }

    void aShortSwapFileReplacesNoSegment()
    {
        QFETCH(QByteArray, base);
        const LossCase bench("short-swap-lossless");
        const std::string log = "case/data/latest-0/" + base.toStdString() + ".log";
        fs::remove("case/data/latest-0/00000000000000008706.log.swap");
        fs::copy_file(log, log + ".swap");
        fs::resize_file(log + ".swap", sizeOfFirstBatch(log));
        const std::uintmax_t bytes = fs::file_size(log);

        QCOMPARE(LossCase::checked("case/data").finding("tmp-swap").at("severity"), "loss");
        LossCase::run("repair case/data --lossless --yes");
        QCOMPARE(fs::file_size(log), bytes);
    }

    /// The first segment of the compacted eager-0 ends at offset 4455, and the next one is named 7283.
    void anAcceptedGapIsNotCountedAsCompacted()
    {
        const LossCase bench("negative-readable");
        QVERIFY(test::mentions(LossCase::run("repair case/data --accept-loss --yes").out, "After:  251 readable"));
        QCOMPARE(LossCase::lossOf("case/data", "givenUp"), 7283 - 4455);
    }

    /// Retention had deleted everything below 6821 when the .log files were lost.
    void deletedOffsetsAreNotListedAsLost()
    {
        const LossCase bench("deleted-listed-as-lost");
        const Json lost =
            LossCase::run("repair case/data --accept-loss --yes --json").json().at("plans").at(0).at("lost");
        QCOMPARE(lost.size(), std::size_t{1});
        QCOMPARE(lost.at(0).at("from"), 6821);
        QCOMPARE(lost.at(0).at("to"), 7500);
    }
};

QTEST_GUILESS_MAIN(TestVisibleLosses)
#include "tst_visible_losses.moc"
