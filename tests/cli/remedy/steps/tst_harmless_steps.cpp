// Steps and repairs after which a real broker lost records. The expected files are those that the brokers wrote.

#include <QTest>

#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"

using test::CheckAnswer;
using test::CliRun;
using test::Json;
using test::mentions;
using test::RecordedCase;

namespace {

namespace fs = std::filesystem;

constexpr const char* kTieredEpochFile = "case/data/tier-0/leader-epoch-checkpoint";
constexpr const char* kTieredEpochs = "0\n2\n0 0\n2 6500\n"; // the local log starts at 8210
constexpr const char* kUploadedLog = "case/data/tier-0/00000000000000009236.log";

void zeroUploadedPage()
{
    test::writeFile(kUploadedLog, test::ofText(RecordedCase::text(kUploadedLog).replace(40960, 4096, 4096, '\0')));
}

/// Whether a run of `repair --json` has succeeded without giving up any records.
bool succeededWithoutLoss(const CliRun& run)
{
    if (run.exitCode != 0) {
        return false;
    }
    const Json plans = run.json().at("plans");
    return std::all_of(plans.begin(), plans.end(), [](const Json& plan) { return plan.at("lost").empty(); });
}

} // namespace

class TestHarmlessSteps : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anAllClearSaysThatRemoteSegmentsWereNotRead()
    {
        const RecordedCase bench("tiered-healthy");
        const Json scope = RecordedCase::run("check case --json").json().at("verdict").at("scope");
        QCOMPARE(scope.size(), std::size_t{1});
        const std::string caveat = scope.at(0);
        QVERIFY2(mentions(caveat, "tiered storage"), caveat.c_str());
        QVERIFY(mentions(RecordedCase::run("check case").out, caveat));
        QVERIFY(!mentions(RecordedCase::run("check case/data/p1-0").out, caveat));
    }

    void aTruncationKeepsUploadedOffsets()
    {
        const RecordedCase bench("tiered-healthy");
        fs::rename("case/data1/__remote_log_metadata-0", "case/data/__remote_log_metadata-0");
        const CliRun uploaded = RecordedCase::run("truncate case/data/tier-0 --to-offset 9500 --dry-run");
        QVERIFY2(uploaded.exitCode == 4 && mentions(uploaded.err, "Tiered storage has"), uploaded.err.c_str());
        QCOMPARE(RecordedCase::run("truncate case/data/tier-0 --to-offset 11400 --dry-run").exitCode, 0);
    }

    void logRecoveryNeedsTheSnapshotAfterTieredStorage()
    {
        const RecordedCase bench("tiered-healthy");
        fs::remove("case/data/tier-0/00000000000000008210.snapshot");
        fs::remove("case/data/.kafka_cleanshutdown");
        fs::remove("case/data/recovery-point-offset-checkpoint");
        const auto warns = [] {
            return mentions(RecordedCase::run("check case --json").out, "first after tiered storage");
        };
        QVERIFY(!warns()); // nothing was aborted

        fs::copy("case/data/tx0-0/00000000000000000000.txnindex", "case/data/tier-0/00000000000000008210.txnindex");
        QVERIFY(warns());
    }

    void deletedRemoteSegmentsAreNotInTieredStorage()
    {
        const RecordedCase bench("tiered-off-on");
        const CliRun run = RecordedCase::run("check --json case/data/onagain-0");
        QCOMPARE(run.exitCode, 0);
        const Json expected{{"deleted", 500}, {"tiered", 200}, {"readable", 200}};
        QVERIFY2(run.json().at("accounts").at(0).at("sum") == expected, run.out.c_str());
    }

    void tieredEpochsComeFromTheUploads_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("missing") << QByteArray();
        QTest::newRow("empty") << QByteArray("0\n0\n");
        QTest::newRow("malformed") << QByteArray(15, '\0');
        QTest::newRow("wrong") << QByteArray("0\n2\n0 0\n3 6500\n");
    }

    void tieredEpochsComeFromTheUploads()
    {
        QFETCH(QByteArray, content);
        const RecordedCase bench("tiered-healthy");
        fs::remove(kTieredEpochFile);
        if (!content.isNull()) {
            test::writeFile(kTieredEpochFile, test::ofText(content.toStdString()));
        }
        QCOMPARE(RecordedCase::follow({{"steps", RecordedCase::steps()}}), "");
        QCOMPARE(RecordedCase::text(kTieredEpochFile), kTieredEpochs);
    }

    void emptyEpochsOfATieredLogWithoutBatchesAreAProblem()
    {
        const RecordedCase bench("tiered-healthy");
        fs::rename("case/data/tier-0", "former");
        fs::create_directory("case/data/tier-0");
        fs::copy("former/partition.metadata", "case/data/tier-0");
        test::writeFile("case/data/tier-0/00000000000000011288.log", {});
        test::writeFile(kTieredEpochFile, test::ofText("0\n0\n"));
        QVERIFY(mentions(RecordedCase::run("check case --json").out, "lepoch-missing-or-empty"));
    }

    void unknownTieredEpochsHoldTheBroker()
    {
        const RecordedCase bench("tiered-healthy");
        fs::remove(kTieredEpochFile);
        fs::remove_all("case/data1/__remote_log_metadata-0");
        const Json steps = RecordedCase::steps();
        QVERIFY2(RecordedCase::has(steps, "hold") && mentions(steps.dump(), "deletes the remote segments"),
                 steps.dump().c_str());
        QCOMPARE(RecordedCase::run("repair case/data/tier-0 --yes").exitCode, 4);
        QVERIFY(!fs::exists(kTieredEpochFile));
    }

    void anEmptiedTieredSegmentKeepsTheEpochs()
    {
        const RecordedCase bench("tiered-emptied-segment");
        const CliRun run = RecordedCase::run("repair case --accept-loss --yes --json");
        QVERIFY2(succeededWithoutLoss(run), (run.out + run.err).c_str());
        QCOMPARE(RecordedCase::text(kTieredEpochFile), kTieredEpochs);
        QVERIFY(!fs::exists("case/data/tier-0/00000000000000008210.log"));
        QVERIFY(RecordedCase::problems("case").empty());
    }

    void corruptRecordsInTieredStorageAreNotGivenUp_data()
    {
        QTest::addColumn<QByteArray>("option");
        QTest::newRow("steps") << QByteArray();
        QTest::newRow("lossless") << QByteArray("--lossless");
        QTest::newRow("accepted") << QByteArray("--accept-loss");
    }

    void corruptRecordsInTieredStorageAreNotGivenUp()
    {
        QFETCH(QByteArray, option);
        const RecordedCase bench("tiered-healthy"); // the broker has uploaded all segments but the active one
        zeroUploadedPage();
        if (option.isEmpty()) {
            const Json steps = RecordedCase::steps();
            QVERIFY2(!mentions(steps.dump(), "--accept-loss"), steps.dump().c_str());
            QCOMPARE(RecordedCase::follow({{"steps", steps}}), "");
        } else {
            const CliRun run = RecordedCase::run("repair case --yes --json " + option.toStdString());
            QVERIFY2(succeededWithoutLoss(run), (run.out + run.err).c_str());
        }
        QVERIFY(!fs::exists(kUploadedLog) && !fs::exists("case/data/tier-0/00000000000000008210.log"));
        QVERIFY(fs::exists("case/data/tier-0/00000000000000010262.log"));
        QCOMPARE(RecordedCase::text(kTieredEpochFile), kTieredEpochs);
        QVERIFY(RecordedCase::problems("case").empty());
    }

    void aReplicaComesBeforeTieredStorage()
    {
        const RecordedCase bench("tiered-healthy");
        fs::rename("case/data1/__remote_log_metadata-0", "case/data/__remote_log_metadata-0");
        fs::copy("case/data/tier-0", "tier-0");
        const std::string intact = RecordedCase::text(kUploadedLog);
        zeroUploadedPage();
        // A copy has no tiered storage behind it.
        QCOMPARE(RecordedCase::run("repair case/data/tier-0 --accept-loss --output out --yes").exitCode, 0);
        QVERIFY(fs::exists("out/00000000000000008210.log") && fs::exists("out/00000000000000009236.log"));
        QCOMPARE(RecordedCase::run("repair case/data/tier-0 --replica tier-0 --yes").exitCode, 0);
        QVERIFY(RecordedCase::text(kUploadedLog) == intact);
    }

    /// The broker has uploaded everything below 11288, and its log ended at 11500.
    void theUploadedPartOfALostEndIsNotLost()
    {
        const RecordedCase bench("tiered-healthy");
        QCOMPARE(std::system("mkdir remote && cd case/data/tier-0 && cp *8210.log *9236.log *10262.log ../../../remote "
                             "&& rm *9236.* *10262.* *11288.* *11500.*"),
                 0);
        const Json answer = RecordedCase::run("check case --json").json();
        const Json worst = answer.at("verdict").at("affected").at(0).at("entries").at(0);
        QCOMPARE(worst.at("count"), 11500 - 11288);
        QVERIFY(mentions(answer.at("steps").dump(), "Tiered storage has offsets 9236 to 11287"));

        QCOMPARE(RecordedCase::run("repair case --accept-loss --yes").exitCode, 4);
        RecordedCase::run("repair case/data/tier-0 --replica remote --yes");
        QCOMPARE(RecordedCase::run("repair case --accept-loss --only-offsets 11288-11499 --yes").exitCode, 0);
    }

    /// Leader epoch 2 began at offset 6500, after this copy of the replica was made.
    void anOldCopyDoesNotGiveUpLaterUploads()
    {
        const RecordedCase bench("tiered-healthy");
        QCOMPARE(std::system("cd case/data/tier-0 && rm 0* && touch 00000000000000006500.log"), 0);
        test::writeFile(kTieredEpochFile, test::ofText("0\n1\n0 0\n"));
        const CliRun refused = RecordedCase::run("repair case --accept-loss --yes");
        QVERIFY2(refused.exitCode == 4 && mentions(refused.err, "6500 to 11287"), (refused.out + refused.err).c_str());
    }

    void uploadsOfAnotherLeaderEpochReplaceNoSegment()
    {
        const RecordedCase bench("tiered-healthy");
        zeroUploadedPage();
        test::writeFile(kTieredEpochFile, test::ofText("0\n2\n0 0\n2 8500\n"));
        RecordedCase::run("repair case --finding batch-crc-mismatch --lossless --yes");
        QVERIFY(fs::exists(kUploadedLog) && fs::exists("case/data/tier-0/00000000000000008210.log"));
    }

    void wrongEpochsAreNoReasonToGiveUpUploadedRecords()
    {
        const RecordedCase bench("tiered-healthy");
        zeroUploadedPage();
        test::writeFile(kTieredEpochFile, test::ofText("0\n2\n0 0\n2 8500\n"));
        const CliRun refused = RecordedCase::run("repair case --accept-loss --yes");
        QVERIFY2(refused.exitCode == 4 && mentions(refused.err, "9274 to 9292"), (refused.out + refused.err).c_str());

        const Json steps = RecordedCase::steps();
        QVERIFY2(!mentions(steps.dump(), "--accept-loss"), steps.dump().c_str());
        QCOMPARE(RecordedCase::follow({{"steps", steps}}), "");
        QVERIFY(!fs::exists(kUploadedLog) && RecordedCase::problems("case").empty());
    }

    void rebuiltEpochsFindTheUploads()
    {
        const RecordedCase bench("tiered-healthy");
        zeroUploadedPage();
        fs::remove(kTieredEpochFile);
        const Json steps = RecordedCase::steps();
        QVERIFY2(!mentions(steps.dump(), "--accept-loss") && mentions(steps.dump(), "Seglens cannot check"),
                 steps.dump().c_str());
        QCOMPARE(RecordedCase::follow({{"steps", steps}}), "");
        QVERIFY(!fs::exists(kUploadedLog) && RecordedCase::problems("case").empty());
        QCOMPARE(RecordedCase::text(kTieredEpochFile), kTieredEpochs);
    }

    void aGapIsGivenUpWithoutChangingAFile()
    {
        const RecordedCase bench("deleted-segment");
        QCOMPARE(RecordedCase::run("repair case/data --yes").exitCode, 0);
        QCOMPARE(RecordedCase::run("check case/data").exitCode, 1);

        const CliRun run = RecordedCase::run("repair case/data --accept-loss --yes --json");
        QVERIFY2(run.exitCode == 0, (run.out + run.err).c_str());
        const Json plans = run.json().at("plans");
        QVERIFY2(plans.size() == 1 && plans.at(0).at("steps").empty(), run.out.c_str());

        const CliRun after = RecordedCase::run("check --json case/data/codec-snappy-0");
        QCOMPARE(after.exitCode, 0);
        QCOMPARE(CheckAnswer(after).loss().value("givenUp", 0), 2155); // offsets 550 to 2704
        QCOMPARE(RecordedCase::run("undo case/data --yes").exitCode, 0);
        QCOMPARE(RecordedCase::run("check case/data").exitCode, 1);
    }

    void theLastInSyncBrokerIsRepairedBeforeItStarts()
    {
        const RecordedCase bench("last-isr-disk-replaced-3.9");
        QCOMPARE(RecordedCase::problems("case").at(0).value("severity", ""), "loss");
        const std::string steps = RecordedCase::steps().dump();
        QVERIFY2(RecordedCase::has(RecordedCase::steps(), "hold"), steps.c_str());
        QVERIFY2(mentions(steps, "--ignore-formatted"), steps.c_str());
        QVERIFY2(!RecordedCase::has(RecordedCase::steps(), "start"), steps.c_str());

        test::writeFile("case/kafka-3/meta.properties",
                        test::ofText("version=1\nnode.id=3\ncluster.id=c2VnbGVucy1kcmlsbHMtMQ\n"
                                     "directory.id=Zm9ybWF0dGVkLWFuZXctMw\n"));
        QVERIFY(mentions(RecordedCase::steps().dump(), "seglens repair case --lossless"));
        QCOMPARE(RecordedCase::run("repair case --lossless --yes").exitCode, 0);
        const std::string log = "/orders-0/00000000000000000000.log";
        QVERIFY(RecordedCase::text("case/kafka-3" + log) == RecordedCase::text("case/kafka-1" + log));
    }

    void aSpreadLogStartIsLoweredEverywhere()
    {
        const RecordedCase bench("old-segments-deleted-spread");
        QCOMPARE(RecordedCase::run("repair case --partition orders-1 --lossless --yes").exitCode, 0);
        for (const std::string node : {"case/kafka-1", "case/kafka-2", "case/kafka-3"}) {
            QVERIFY(!mentions(RecordedCase::text(node + "/log-start-offset-checkpoint"), "orders 1"));
            QVERIFY(mentions(RecordedCase::text(node + "/orders-1/leader-epoch-checkpoint"), "\n0 0\n4 3500\n"));
            QVERIFY(fs::exists(node + "/orders-1/00000000000000000000.log"));
        }
    }

    void aCopyDoesNotPassOnASpreadLogStart()
    {
        const RecordedCase bench("old-segments-deleted-spread");
        const CliRun run = RecordedCase::run("repair case/kafka-2/orders-1 --replica case/kafka-1/orders-1 --yes");
        QVERIFY2(mentions(run.out, R"("orders 1 2040" in this file to "orders 1 0")"), (run.out + run.err).c_str());
        QVERIFY(!mentions(RecordedCase::text("case/kafka-2/log-start-offset-checkpoint"), "orders 1"));
    }

    void recordsOfACorruptBatchAreMarked_data()
    {
        QTest::addColumn<QByteArray>("command");
        QTest::addColumn<int>("marks");
        // The producer sent batches of 10 records.
        QTest::newRow("text") << QByteArray("records") << 10;
        QTest::newRow("lines") << QByteArray("records --jsonl") << 10;
        QTest::newRow("document") << QByteArray("records --json") << 10;
        QTest::newRow("one") << QByteArray("records --offset 123") << 1;
        QTest::newRow("search") << QByteArray("records --bytes 6b61666b61393233") << 1;
        QTest::newRow("before") << QByteArray("records --limit 5") << 0;
        QTest::newRow("lookup") << QByteArray("find --json --offset 123") << 1;
        QTest::newRow("found") << QByteArray("find --bytes 6b61666b61393233") << 1;
    }

    void recordsOfACorruptBatchAreMarked()
    {
        QFETCH(QByteArray, command);
        QFETCH(int, marks);
        const RecordedCase bench("corrupt-record-unmarked");
        const CliRun run = RecordedCase::run(command.toStdString() + " case/data/test-0");
        const QByteArray out = QByteArray::fromStdString(run.out).replace(" ", "");
        QCOMPARE(out.count(command.contains("json") ? R"("crcValid":false)" : "unverified"), marks);
        QCOMPARE(QByteArray::fromStdString(run.err).count("marked as unverified"), marks > 0 ? 1 : 0);
        QCOMPARE(run.exitCode, 0);
    }
};

QTEST_GUILESS_MAIN(TestHarmlessSteps)
#include "tst_harmless_steps.moc"
