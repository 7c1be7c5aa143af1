// The commands agree with each other on what happened and what to do.

#include <QTest>

#include <filesystem>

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
        QTest::newRow("30-partitions-of-a-whole-cluster") << "Keep the brokers stopped";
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
        std::filesystem::resize_file(copy.path + "/orders-0/00000000000000002793.log", 20'000);
        QVERIFY(mentions(copy.change("repair").out, "Truncate the log to 17225 bytes"));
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

    void healthySingleFile()
    {
        const std::string file = littleLog("clean") + "/log-0/00000000000000000020.log";
        QVERIFY(mentions(check({file}).out, "No problems found in the selected files."));
        QVERIFY(mentions(check({file, "--depth", "glance"}).out, "were read, not the batches"));
    }

    void infoReadsTheCheckpointsOfEachBroker()
    {
        const std::string path = situation("30-partitions-of-a-whole-cluster") + "/case-4711";
        QVERIFY(mentions(runCli({"info", path}).out, runCli({"info", path + "/broker-2"}).out));
    }

    void previewIncludesTheFirstMinutes()
    {
        QVERIFY(mentions(runCli({"preview", demo(), "--now", kNow}).out, "aborts open transactions in 1 partition"));
        const std::string path = situation("25-connect-offsets-with-delete");
        QVERIFY(mentions(runCli({"preview", path, "--now", kNow}).out, "deletes at least 1 segment (588 bytes)"));
    }

    void youngTransactionIsAbortedToo()
    {
        QVERIFY(mentions(runCli({"check", demo(), "--now", "2025-03-05T16:39:00Z"}).out, "aborts open transactions"));
    }

    void onePartitionNamesTheNewMetadataLog()
    {
        const std::string out = check({situation("26-storage-formatted-anew") + "/kafka-logs/orders-0"}).out;
        QVERIFY2(mentions(out, "Restore the old __cluster_metadata-0") && !mentions(out, "write that topic's ID"),
                 out.c_str());
    }

    void newMetadataLogIsOneStory()
    {
        const ScratchCopy copy(situation("26-storage-formatted-anew") + "/kafka-logs");
        const std::string out = check({copy.path}).out;
        QVERIFY(out.starts_with("1 stopped broker, Kafka 4.0, "));
        QCOMPARE(QString::fromStdString(out).count(u"DATA LOSS"), 1);
        QVERIFY(mentions(runCli({"preview", copy.path}).out, "no longer serves: __consumer_offsets-9, orders-0"));
        const std::string plan = copy.change("repair").out;
        QVERIFY2(mentions(plan, "(kraft-metadata-reset)\nRun `seglens check`") && !mentions(plan, "--topic-id"),
                 plan.c_str());
    }

    void olderVersions()
    {
        const std::string path = situation("01-downgrade-metadata-version");
        QVERIFY(runCli({"check", path, "--release", "4.1"})
                    .out.starts_with("1 stopped broker, Kafka 4.1 (given; the files are from Kafka 3.9), "));
        for (const char* const command : {"check", "preview"}) {
            const std::string out = runCli({command, path}).out;
            QVERIFY2(mentions(out.substr(0, out.find('\n')), "Kafka 3.9"), out.c_str());
            QVERIFY(mentions(runCli({command, path, "--release", "3.2"}).out, "21, which Kafka 3.2 does not support"));
        }
    }

    void previewNamesACheckpointThatIsReadAfterLoading()
    {
        const ScratchCopy copy(demo());
        copy.write("replication-offset-checkpoint", "0\n1\norders\n");
        const char* const offline = "The log directory goes offline when the broker first reads the file";
        QVERIFY(mentions(check({copy.path}).out, offline));
        QVERIFY(mentions(runCli({"preview", copy.path}).out, offline));
    }

    void zipLeftoverIsExplained()
    {
        const ScratchCopy copy(littleLog("clean"));
        std::filesystem::create_directory(copy.path + "/__MACOSX");
        QVERIFY(mentions(check({copy.path}).out, "ZIP file from macOS"));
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
        const std::string out = check({copy.path, "--config-file", file}).out;
        QVERIFY2(mentions(out, "configured with 77") && mentions(out, "DEGRADED  customer-profiles-0 "), out.c_str());
        QVERIFY(mentions(runCli({"preview", copy.path, "--config-file", file}).out, ", not 77"));
        QVERIFY(!mentions(check({situation("30-partitions-of-a-whole-cluster"), "--config-file", file}).out, "meta-"));

        const ScratchCopy old(littleLog("clean"));
        old.write("meta.properties", "version=0\nbroker.id=1\n");
        QCOMPARE(runCli({"preview", old.path, "--release", "2.8", "--config", "broker.id=2"}).exitCode, 1);
        QCOMPARE(runCli({"preview", old.path, "--release", "2.8", "--config", "broker.id=-1"}).exitCode, 0);
    }

    void findNamesRemoteOffsets()
    {
        const std::string path = situation("08-tiered-leftover-on-follower") + "/kafka-logs/archive-0";
        QVERIFY(mentions(runCli({"find", path, "--offset", "30"}).out,
                         "Offsets 0 to 75 of archive-0 exist only in tiered"));
        QCOMPARE(runCli({"find", path, "--timestamp", "0", "--json"}).json()["notes"].size(), 1U);
        QVERIFY(!mentions(runCli({"find", path, "--offset", "76"}).out, "tiered"));
    }
};

QTEST_GUILESS_MAIN(TestDiagnosis)
#include "tst_diagnosis.moc"
