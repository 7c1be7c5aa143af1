// A loss that `check` shows before a `repair` or `clean` is afterwards restored, still shown, or accepted by the user.
// The logs are those of real brokers. The expected offsets follow from the names of their segments and from the batches
// that were cut off.

#include <QTest>
#include <QtEndian>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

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

    /// So little is left of the segment that its own files prove no loss. The other replicas do, if its index stays.
    void aDoubtOfOneBrokerIsKeptForTheComparison()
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
        // With only its last entry, nothing proves that the index is of this version of the .log file.
        const std::string index = "case/kafka-2/comp-0/00000000000000000000.index";
        const std::string entries(test::asText(test::readFile(index)));
        test::writeFile(index, test::ofText(entries.substr(entries.size() - 8)));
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
