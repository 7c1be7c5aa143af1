// Lookups, rolls and retention, on files of real brokers.

#include <QTest>

#include <filesystem>

#include "tests/cli/scratch_copy.h"

using namespace test;

namespace {

/// Uploads end at offset 87; the local segments are 76 and 100.
std::string tieredFollower()
{
    return fixture("situations/08-tiered-leftover-on-follower") + "/kafka-logs";
}

std::string column(const std::string& dir, const char* key, const std::vector<std::string>& settings = {})
{
    std::vector<std::string> args = {"retention", dir, "--json", "--now", "2026-12-25T00:00Z"};
    for (const std::string& setting : settings) {
        args.insert(args.end(), {"--config", setting});
    }
    const Json segments = runCli(args).json().at("rows").at(0).at("segments");
    std::string values;
    for (const Json& segment : segments) {
        values += (values.empty() ? "" : " ") + (segment.at(key).is_null() ? "-" : segment.at(key).get<std::string>());
    }
    return values;
}

} // namespace

class TestLogLifecycle : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void preallocatedIndexes();
    void rolls();
    void highWatermarkHoldsBackSizeRetention();
    void emptyPolicyDeletesNothing();
    void tieredSegmentsWaitForTheirUpload();
    void uploadedSegmentsAreDeletedLocally();
    void reportUsesThePartitionsSettings();
};

void TestLogLifecycle::preallocatedIndexes()
{
    const auto find = [](const char* option, const char* value) {
        return runCli({"find", littleLog("35/log-0"), option, value, "--json", "--explain"}).json();
    };
    QCOMPARE(find("--offset", "34").at("steps").at(1).at("pos"), 300);
    QCOMPARE(find("--offset", "25").at("indexWrong"), false);
    for (const auto& [time, offset] : {std::pair{"2026-12-24T19:20Z", 31}, {"2026-12-24T19:23Z", 34}}) {
        QCOMPARE(find("--timestamp", time).at("offset"), offset);
        QCOMPARE(find("--timestamp", time).at("indexWrong"), false);
    }
}

void TestLogLifecycle::rolls()
{
    QCOMPARE(column(littleLog("full-0"), "rolled", {"segment.index.bytes=40"}), "index-full index-full -");
    QCOMPARE(column(littleLog("full-0"), "rolled", {"segment.index.bytes=48"}), "unknown unknown -");
    const std::string compacted = column(littleLog("keys-after/keys-0"), "rollSentence");
    QVERIFY(mentions(compacted, "compaction") && !mentions(compacted, "segment.bytes"));
}

void TestLogLifecycle::highWatermarkHoldsBackSizeRetention()
{
    const ScratchCopy copy(littleLog("35"));
    copy.write("replication-offset-checkpoint", "0\n1\nlog 0 15\n");
    QCOMPARE(column(copy.path, "rule", {"retention.bytes=500"}), "size not-committed held-back young");
}

void TestLogLifecycle::emptyPolicyDeletesNothing()
{
    QCOMPARE(column(littleLog("clean/log-0"), "rule", {"retention.ms=1"}), "time time");
    QCOMPARE(column(littleLog("clean/log-0"), "rule", {"retention.ms=1", "cleanup.policy="}), "policy policy");
}

void TestLogLifecycle::tieredSegmentsWaitForTheirUpload()
{
    const std::string partition = tieredFollower() + "/archive-0";
    QCOMPARE(column(partition, "rule"), "not-uploaded held-back");
    QCOMPARE(column(partition, "rule", {"remote.log.copy.disable=true"}), "time time");
    QCOMPARE(runCli({"preview", partition, "--json"}).json()["partitions"][0]["result"]["logStartOffset"], 0);
    const std::string out = runCli({"check", tieredFollower(), "--now", "2026-12-24T00:00Z"}).out;
    QVERIFY2(mentions(out, "local.retention.bytes=1") && mentions(out, "88 to 99"), out.c_str());
    QVERIFY(!mentions(out, "ts-far-past"));
    QVERIFY(std::ranges::count(out, '\n') <= 40);
}

void TestLogLifecycle::uploadedSegmentsAreDeletedLocally()
{
    const ScratchCopy copy(tieredFollower());
    const std::string partition = copy.path + "/archive-0";
    const std::string log = asText(readFile(partition + "/00000000000000000076.log"));
    copy.write("archive-0/00000000000000000076.log", log.substr(0, 377));
    copy.write("archive-0/00000000000000000088.log", log.substr(377));
    QCOMPARE(column(partition, "rule"), "size not-uploaded held-back");
    std::filesystem::remove_all(copy.path + "/__remote_log_metadata-0");
    QCOMPARE(column(partition, "rule"), "not-uploaded held-back held-back");
    QVERIFY(mentions(column(partition, "sentence"), "no readable record"));
}

void TestLogLifecycle::reportUsesThePartitionsSettings()
{
    const QTemporaryDir temporary;
    const std::string file = temporary.path().toStdString() + "/report.json";
    runCli({"report", tieredFollower() + "/__remote_log_metadata-0", "-o", file});
    const Json settings = Json::parse(asText(readFile(file))).at("report").at("settings");
    const Json expected = {{"name", "retention.ms"}, {"value", "-1"}, {"source", "cluster-metadata"}};
    QCOMPARE(std::count(settings.begin(), settings.end(), expected), 1);
}

QTEST_APPLESS_MAIN(TestLogLifecycle)
#include "tst_log_lifecycle.moc"
