// The commands agree with each other on what happened and what to do.

#include <QTest>

#include <filesystem>

#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/damage.h"
#include "tests/support/log_dirs.h"
#include "tests/support/paths.h"

using namespace test;

namespace {

constexpr const char* kNow = "2026-12-24T19:00:00Z";

std::string demo()
{
    return sourceDir() + "/resources/demo";
}

std::string situation(const std::string& name)
{
    return fixture("situations/" + name);
}

CliRun check(std::vector<std::string> args)
{
    args.insert(args.begin(), {"check", "--now", kNow});
    return runCli(args);
}

CheckAnswer checked(std::vector<std::string> args)
{
    args.emplace_back("--json");
    return CheckAnswer(check(std::move(args)));
}

Json previewed(std::vector<std::string> args)
{
    args.insert(args.begin(), {"preview", "--json"});
    return runCli(args).json();
}

} // namespace

class TestDiagnosis : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void firstScreen_data()
    {
        QTest::addColumn<QString>("words");
        QTest::newRow("01-downgrade-metadata-version") << "7 partitions of broker 1 were not found";
        QTest::newRow("03-volume-of-another-cluster") << "its log directories belong to different clusters";
        QTest::newRow("05-first-request-lost") << "1. Check the producer's log";
        QTest::newRow("06-committed-beyond-the-end") << "1. Stop group billing";
        QTest::newRow("08-tiered-leftover-on-follower") << "1. Do not delete the segment";
        QTest::newRow("26-storage-formatted-anew") << "1. Do not start";
        QTest::newRow("30-partitions-of-a-whole-cluster") << "while the brokers are stopped";
    }

    void firstScreen()
    {
        QFETCH(QString, words);
        const std::string path = situation(QTest::currentDataTag());
        const std::string out = check({path}).out;
        QVERIFY2(mentions(out, words.toStdString()), out.c_str());
        QCOMPARE(check({path, "--json"}).json()["takenAs"][0].get<std::string>(),
                 QString::fromStdString(out).split(u'\n').at(1).toStdString());
    }

    void repairKeepsTheProofOfALoss()
    {
        const ScratchCopy copy(demo());
        const std::string active = copy.path + "/orders-0/00000000000000002793.log";
        std::filesystem::resize_file(active, 20'000);
        QCOMPARE(copy.change("repair").exitCode, 0);
        QCOMPARE(std::filesystem::file_size(active), 17'225U);
        QCOMPARE(readFile(copy.path + "/replication-offset-checkpoint"),
                 readFile(demo() + "/replication-offset-checkpoint"));
        const CliRun after = check({copy.path, "--json"});
        QCOMPARE(after.json()["verdict"]["worstFinding"].get<std::string>(), "seg-active-missing");
        QVERIFY(!mentions(after.out, "xidx-"));
    }

    void reportAndRepairReadAsDeepAsCheck()
    {
        PartitionBuilder builder;
        builder.segment().batch({.records = {{"k", "v", 1'700'000'000'000}}, .lastOffsetDelta = 1, .count = 2});
        const QTemporaryDir temporary;
        const std::string dir = temporary.path().toStdString();
        writeFiles(dir + "/logs", builder.files());
        QVERIFY(mentions(runCli({"repair", dir + "/logs", "--dry-run"}).out, "batch-count-mismatch"));
        runCli({"report", dir + "/logs", "--output", dir + "/report.json"});
        QVERIFY(mentions(asText(readFile(dir + "/report.json")), "batch-count-mismatch"));
    }

    void theHeadlineOfAHealthyFileLimitsItsClaim()
    {
        const std::string file = littleLog("clean") + "/log-0/00000000000000000020.log";
        QVERIFY(mentions(check({file}).out, "No problems found in the selected files."));
        QVERIFY(mentions(check({file, "--depth", "glance"}).out, "not the batches"));
    }

    void infoReadsTheCheckpointsOfEachBroker()
    {
        const std::string path = situation("30-partitions-of-a-whole-cluster") + "/case-4711";
        QVERIFY(mentions(runCli({"info", path}).out, runCli({"info", path + "/broker-2"}).out));
    }

    void previewIncludesTheFirstMinutes()
    {
        QVERIFY(mentions(runCli({"preview", demo(), "--verbose", "--now", kNow}).out, "transactions in 1 partition"));
        const std::string path = situation("25-connect-offsets-with-delete");
        QVERIFY(mentions(runCli({"preview", path, "--now", kNow}).out, "1 segment (588 bytes)"));
    }

    void youngTransactionIsAbortedToo()
    {
        QVERIFY(
            mentions(runCli({"check", demo(), "--now", "2025-03-05T16:39:00Z"}).out, "transactions in 1 partition"));
    }

    void onePartitionNamesTheNewMetadataLog()
    {
        const CheckAnswer answer = checked({situation("26-storage-formatted-anew") + "/kafka-logs/orders-0"});
        QCOMPARE(answer.json().at("verdict").value("worstFinding", ""), "kraft-metadata-reset");
        QVERIFY(mentions(answer.steps().at(0).value("text", ""), "__cluster_metadata-0"));
        QVERIFY2(!mentions(answer.steps().dump(), "write that topic's ID"), answer.steps().dump().c_str());
    }

    void newMetadataLogIsOneStory()
    {
        const ScratchCopy copy(situation("26-storage-formatted-anew") + "/kafka-logs");
        const Json answer = checked({copy.path}).json();
        const Json& brokers = answer.at("brokers");
        QVERIFY2(brokers.size() == 1 && brokers[0].at("source") == "stopped" && brokers[0].at("release") == "4.0",
                 brokers.dump().c_str());
        const Json& incidents = answer.at("incidents");
        const auto isLoss = [](const Json& incident) { return incident.at("severity") == "loss"; };
        QCOMPARE(std::count_if(incidents.begin(), incidents.end(), isLoss), 1);

        // The note lists the stray partitions.
        QVERIFY(mentions(previewed({copy.path}).at("notes").dump(), "__consumer_offsets-9, orders-0"));
        const std::string plan = copy.change("repair").out;
        QVERIFY2(mentions(plan, "(kraft-metadata-reset)") && !mentions(plan, "pmeta-id-mismatch") &&
                     mentions(plan, "seglens check") && !mentions(plan, "--topic-id"),
                 plan.c_str());
    }

    void theFirstLineNamesTheKafkaVersion()
    {
        const std::string path = situation("01-downgrade-metadata-version");
        QVERIFY(runCli({"check", path, "--release", "4.1"})
                    .out.starts_with("1 stopped broker, Kafka 4.1 (given; the files are from Kafka 3.9), "));
        for (const char* const command : {"check", "preview"}) {
            const std::string out = runCli({command, path}).out;
            QVERIFY2(mentions(out.substr(0, out.find('\n')), "Kafka 3.9"), out.c_str());
        }
    }

    void anOlderVersionDoesNotStartWithNewerMetadata()
    {
        const std::string path = situation("01-downgrade-metadata-version");
        const CheckAnswer answer = checked({path, "--release", "3.2"});
        QCOMPARE(answer.startOutcome(), "will-not-start");
        QCOMPARE(answer.evidence("kraft-metadata-version").value("level", 0), 21);

        const Json start = previewed({path, "--release", "3.2"});
        QCOMPARE(start.value("outcome", ""), "start-aborted");
        const std::string reason = start.at("reason");
        QVERIFY2(mentions(reason, "metadata.version 21") && mentions(reason, "Kafka 3.2"), reason.c_str());
    }

    void previewNamesACheckpointThatIsReadAfterLoading()
    {
        const ScratchCopy copy(demo());
        copy.write("replication-offset-checkpoint", "0\n1\norders\n");
        QCOMPARE(checked({copy.path}).startOutcome(), "dir-offline");

        // Only the text says when the log directory goes offline.
        for (const std::string& out : {check({copy.path}).out, runCli({"preview", copy.path}).out}) {
            QVERIFY2(mentions(out, "offline") && mentions(out, "first reads"), out.c_str());
        }
    }

    void zipLeftoverIsExplained()
    {
        const ScratchCopy copy(littleLog("clean"));
        std::filesystem::create_directory(copy.path + "/__MACOSX");
        QVERIFY(mentions(check({copy.path}).out, "ZIP"));
    }

    void eventTimesDoNotMakeATransactionHang()
    {
        // Its records are dated 2023, but the markers around them are 59 ms apart.
        const std::string out = runCli({"txns", fixture("partitions/transactions") + "/data"}).out;
        QVERIFY2(mentions(out, "1378") && !mentions(out, "abort --topic"), out.c_str());
    }

    void partitionEqualsItself()
    {
        QCOMPARE(runCli({"compare", demo() + "/prices-0", demo() + "/prices-0"}).exitCode, 0);
        QVERIFY(mentions(runCli({"compare", demo(), demo()}).err, "more than one partition"));
    }

    void brokerSettingsFromAFile()
    {
        const ScratchCopy copy(situation("09-not-compacted") + "/kafka-logs");
        const std::string file = copy.write("../server.properties", "node.id=77\nlog.cleaner.enable=False\n");
        const CheckAnswer answer = checked({copy.path, "--config-file", file});
        QVERIFY(mentions(answer.finding("meta-mismatch").value("sentence", ""), " 77"));
        const Json uncompacted = answer.finding("compaction-pending");
        QVERIFY(uncompacted.at("dir") == "customer-profiles-0" && uncompacted.at("severity") == "degraded");
        QVERIFY(mentions(previewed({copy.path, "--config-file", file}).value("reason", ""), " 77"));
        QVERIFY(!mentions(check({situation("30-partitions-of-a-whole-cluster"), "--config-file", file}).out, "meta-"));

        const ScratchCopy old(littleLog("clean"));
        old.write("meta.properties", "version=0\nbroker.id=1\n");
        QCOMPARE(runCli({"preview", old.path, "--release", "2.8", "--config", "broker.id=2"}).exitCode, 1);
        QCOMPARE(runCli({"preview", old.path, "--release", "2.8", "--config", "broker.id=-1"}).exitCode, 0);
    }

    void findNamesRemoteOffsets()
    {
        const std::string path = situation("08-tiered-leftover-on-follower") + "/kafka-logs/archive-0";
        const std::string remote = runCli({"find", path, "--offset", "30"}).out;
        QVERIFY2(mentions(remote, "0 to 75 of archive-0") && mentions(remote, "tiered"), remote.c_str());
        QCOMPARE(runCli({"find", path, "--timestamp", "0", "--json"}).json()["notes"].size(), 1U);
        QVERIFY(!mentions(runCli({"find", path, "--offset", "76"}).out, "tiered"));
    }
};

QTEST_GUILESS_MAIN(TestDiagnosis)
#include "tst_diagnosis.moc"
