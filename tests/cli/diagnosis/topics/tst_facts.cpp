// What the files alone show about versions, applications and clients, and the healthy states that look alike.

#include <QtTest>

#include <filesystem>

#include "tests/cli/scratch_copy.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/log_dirs.h"

using namespace test;

namespace {

std::string incidentDir(const std::string& name)
{
    return fixture("incidents/" + name) + '/' + name + "/dir";
}

/// The result of check as JSON.
struct Facts {
    explicit Facts(const std::string& path, std::vector<std::string> args = {})
    {
        args.insert(args.begin(), {"check", path, "--json"});
        json = runCli(args).json();
    }

    /// The IDs of all findings that are more than information.
    std::string problems() const
    {
        std::string ids;
        for (const Json& finding : json.at("findings")) {
            if (finding.at("severity") != "info") {
                ids += (ids.empty() ? "" : " ") + finding.at("id").get<std::string>();
            }
        }
        return ids;
    }

    /// The first finding with this ID as JSON text; empty if there is none.
    std::string finding(const std::string& id) const
    {
        for (const Json& each : json.at("findings")) {
            if (each.at("id") == id) {
                return each.dump();
            }
        }
        return {};
    }

    /// The evidence of the first finding with this ID.
    Json evidence(const std::string& id) const { return Json::parse(finding(id)).at("evidence"); }

    /// The finding that is the cause of the first incident.
    Json firstCause() const
    {
        return json.at("findings").at(json.at("incidents").at(0).at("findings").at(0).get<std::size_t>());
    }

    std::string firstTitle() const { return json.at("incidents").at(0).at("title"); }
    std::string firstIncident() const { return json.at("incidents").at(0).dump(); }

    Json json;
};

/// The first line of `text` that contains `part`, or an empty string.
std::string lineWith(const std::string& text, const char* part)
{
    return QString::fromStdString(text).split(u'\n').filter(QString::fromLatin1(part)).value(0).toStdString();
}

} // namespace

class TestFacts : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void healthy_data()
    {
        QTest::addColumn<QString>("absent");
        QTest::newRow("topic-recreated") << "group-offsets-expired";
        QTest::newRow("old-dir-beside-cluster") << "dir-duplicate-partition";
        QTest::newRow("control-center") << "topic-owner-settings";
        QTest::newRow("streams-and-share") << "record-poison";
        QTest::newRow("zk-platform-topics") << "ts-far-past";
        QTest::newRow("epoch-file-not-yet-written") << "lepoch-malformed";
        QTest::newRow("kraft-3.2") << "kraft-metadata-version";
        QTest::newRow("feature-rolled-back") << "kraft-metadata-version";
    }

    void healthy()
    {
        QFETCH(QString, absent);
        const Facts facts(incidentDir(QTest::currentDataTag()));
        QCOMPARE(facts.problems(), "");
        QCOMPARE(facts.finding(absent.toStdString()), "");
    }

    void aBrokersDefaultsDoNotHideAnOwnersSettings()
    {
        const ScratchCopy copy(incidentDir("zk-platform-topics"));
        const std::string settings =
            copy.write("../server.properties", "log.cleanup.policy=delete\nlog.retention.hours=1\n");
        const Facts facts(copy.path, {"--config-file", settings});
        QCOMPARE(facts.problems(), "");
        for (const Json& finding : facts.json.at("findings")) {
            QVERIFY(finding.at("id") != "ts-far-past" || finding.at("dir") == "orders-0");
        }
    }

    void metadataLogsThatAVersionCannotReplay()
    {
        const auto fault = [](const char* name, const char* release) {
            return Facts(incidentDir(name), {"--release", release}).finding("kraft-metadata-version");
        };
        const Json withoutLevel = Json::parse(fault("kraft-3.2", "4.4"));
        QVERIFY(mentions(withoutLevel.at("sentence"), "metadata.version") &&
                !withoutLevel.at("evidence").contains("level"));
        QCOMPARE(fault("kraft-3.2", "3.9"), "");

        // The level is no longer in force, but no snapshot has replaced its record.
        const Json replayed = Json::parse(fault("feature-rolled-back", "3.9.2"));
        QVERIFY(mentions(replayed.at("sentence"), "group.version") && mentions(replayed.at("cause"), "snapshot"));
        QCOMPARE(fault("feature-rolled-back", "4.0"), "");
    }

    void missingLogFiles()
    {
        for (const char* const name : {"metadata-log-gone", "metadata-log-gone-alone"}) {
            const Facts facts(incidentDir(name));
            QCOMPARE(facts.json.at("incidents").size(), 1U);
            QCOMPARE(facts.firstCause().at("id"), "kraft-log-missing");
            QVERIFY(mentions(facts.firstTitle(), "metadata log")); // all of it, and not the logs of other partitions
        }

        const Facts withoutLogs(incidentDir("no-log-files"));
        QCOMPARE(withoutLogs.firstCause().at("id"), "segments-not-sent");
        QCOMPARE(withoutLogs.json.at("unsettled"), true);
        for (const char* const name : {"no-log-files", "single-replica-loss"}) {
            const std::string groups = runCli({"groups", incidentDir(name)}).out;
            QVERIFY2(mentions(groups.substr(0, groups.find('\n')), "unknown"), groups.c_str());
        }
    }

    void emptyMetaProperties()
    {
        const auto with = [](const char* release) {
            return Facts(incidentDir("empty-meta-properties"), {"--release", release});
        };
        QCOMPARE(with("3.9.2").problems(), "");
        QCOMPARE(with("4.4").problems(), "meta-invalid");
        for (const char* const release : {"3.9.2", "4.4"}) {
            QVERIFY(mentions(Json::parse(with(release).finding("meta-invalid")).at("sentence"), "empty"));
        }
    }

    void logDirsOfEarlierSetups()
    {
        QCOMPARE(Facts(incidentDir("old-dir-beside-cluster")).evidence("dir-left-behind").at("current"), "kafka1");
        for (const char* const newId : {"1001", "1002"}) {
            const QTemporaryDir volume;
            const std::string root = volume.path().toStdString();
            const std::string old = root + "/kafka-logs-f1e2d3c4b5a6";
            FileMap files = threeSegments().files();
            files["meta.properties"] = ofText("version=0\nbroker.id=1001\ncluster.id=a\n");
            writeFiles(old, files);
            for (const char* const file : {"/meta.properties", "/recovery-point-offset-checkpoint"}) {
                std::filesystem::last_write_time(old + file,
                                                 std::filesystem::last_write_time(old + file) - std::chrono::hours(1));
            }
            files = threeSegments().files();
            files["meta.properties"] = ofText(std::string("version=0\ncluster.id=a\nbroker.id=") + newId);
            addPartition(files, threeSegments(1));
            writeFiles(root + "/kafka-logs-0123456789ab", files);
            const Facts facts(root);
            QCOMPARE(facts.problems(), "dir-left-behind");
            QCOMPARE(facts.firstCause().at("file"), "kafka-logs-f1e2d3c4b5a6");
            QCOMPARE(facts.evidence("dir-left-behind").at("partitions"), 1);
            QVERIFY(mentions(facts.firstTitle(), "container"));
        }
    }

    void shareGroupsAndCordonedDirs()
    {
        const std::string dir = incidentDir("streams-and-share");
        QVERIFY(!QString::fromStdString(runCli({"groups", dir}).out).contains(u"Rejected", Qt::CaseInsensitive));
        const Json plan = runCli({"move", dir + "/data", dir + "/data1", dir + "/data2", "--json"}).json();
        QVERIFY(mentions(plan.dump(), "cordoned.log.dirs") && !plan.at("rows").empty());
        QVERIFY(!mentions(plan.at("rows").dump(), "/data2"));
    }

    void aSchemaIdInAHeader()
    {
        const Facts facts(fixture("incidents/binary-values") + "/binary-values/header-id-0");
        QCOMPARE(facts.problems() + facts.finding("record-poison"), "");
    }

    void aCleanerThatStopped()
    {
        const Facts facts(incidentDir("cleaner-died-offsets-topic-huge"));
        QCOMPARE(facts.problems(), "compaction-pending");
        QCOMPARE(facts.evidence("compaction-pending").at("records"), 18012);
        QCOMPARE(facts.evidence("compaction-pending").at("keys"), 120);
        QCOMPARE(facts.json.at("incidents").at(0).at("certainty"), "inferred");
    }

    /// The journal has the offsets 0 to 1719, in the segments 0 and 1180. The file names the last processed message.
    void graylogsPositionCountsAsACommit()
    {
        const ScratchCopy copy(fixture("account/journal-offset-ahead") + "/journal-offset-ahead/journal");
        const Facts ahead(copy.path);
        QCOMPARE(ahead.problems(), "group-offset-beyond-end");
        QCOMPARE(ahead.evidence("group-offset-beyond-end").at("committedOffset"), 2000);
        QVERIFY(mentions(ahead.json.at("steps").dump(), "write 1719 into graylog2-committed-read-offset"));

        copy.write("graylog2-committed-read-offset", "1719");
        QCOMPARE(Facts(copy.path).problems(), "");

        std::filesystem::remove(copy.path + "/messagejournal-0/" + segmentName(0, ".log"));
        std::filesystem::remove(copy.path + "/messagejournal-0/" + segmentName(0, ".index"));
        copy.write("graylog2-committed-read-offset", "1179\n");
        QCOMPARE(Facts(copy.path).problems(), "");
        copy.write("graylog2-committed-read-offset", "1000");
        QCOMPARE(Facts(copy.path).problems(), "group-offset-below-start");
    }

    void aGraylogJournalIsSalvagedWhole()
    {
        const ScratchCopy copy(incidentDir("graylog-journal-after-full-disk"));
        const Facts facts(copy.path);
        QCOMPARE(facts.problems(), "batch-length-invalid");
        const Json cutBatch = facts.firstCause();
        QCOMPARE(cutBatch.at("segment"), 5000);
        QCOMPARE(cutBatch.at("filePos"), 55500);
        QCOMPARE(cutBatch.at("evidence").at("bytes"), 70);
        QVERIFY(mentions(cutBatch.at("sentence"), "185 bytes")); // the size of the whole batch
        QVERIFY(mentions(facts.json.at("steps").at(0).at("text"), "Graylog") &&
                !mentions(facts.firstIncident(), "replica"));

        const std::string journal = copy.path + "/messagejournal-0";
        const std::string salvaged = copy.temporary.path().toStdString() + "/salvaged";
        runCli({"salvage", journal, "--output", salvaged, "--yes"});
        QCOMPARE(runCli({"place", salvaged, journal, "--yes", "--backup", salvaged + "-backup"}).exitCode, 0);
        QCOMPARE(Facts(copy.path).problems(), "");
        QCOMPARE(std::filesystem::file_size(journal + '/' + segmentName(5000, ".log")), 500U * 185);
    }

    void fewerReplicasThanMinIsr()
    {
        const auto with = [](const char* replicas, const char* release) {
            return Facts(incidentDir("min-isr-above-replicas"),
                         {"--release", release, "--config", "min.insync.replicas=2", "--config",
                          std::string("offsets.topic.replication.factor=") + replicas});
        };
        const auto isProblem = [](const Json& incident) { return incident.at("severity") != "info"; };
        QCOMPARE(std::ranges::count_if(with("1", "2.8").json.at("incidents"), isProblem), 1);
        QVERIFY(mentions(with("1", "2.8").firstIncident(),
                         "--entity-name __consumer_offsets --add-config min.insync.replicas=1"));
        QCOMPARE(with("2", "2.8").problems() + with("1", "3.9").problems(), "");
    }

    void theLogJoinsWhatTheFilesShow()
    {
        for (const auto& [name, fact] : {std::pair("min-isr-above-replicas", "replication factor of 1"),
                                         std::pair("cleaner-died-offsets-topic-huge", "18012 records")}) {
            const Facts facts(incidentDir(name) + "/..");
            const auto isProblem = [](const Json& incident) { return incident.at("severity") != "info"; };
            QCOMPARE(std::ranges::count_if(facts.json.at("incidents"), isProblem), 1);
            QVERIFY2(mentions(facts.firstIncident(), fact) && mentions(facts.firstIncident(), "server.log"), name);
        }
    }

    void theLargestTopicAndItsLimit()
    {
        const ScratchCopy copy(incidentDir("min-isr-above-replicas"));
        const std::string log =
            copy.write("../server.log", "[2026-12-26 05:53:00,000] ERROR Error while appending records to orders-0 in "
                                        "dir /data (kafka.server.LogDirFailureChannel)\n"
                                        "java.io.IOException: No space left on device\n"
                                        "[2026-12-26 05:53:00,100] ERROR Shutdown broker because all log dirs in /data "
                                        "have failed (kafka.log.LogManager)\n");
        QVERIFY(mentions(Facts(copy.path, {log}).firstIncident(), "The largest topic is orders"));
        const auto with = [](const char* setting) {
            return lineWith(runCli({"monitor", incidentDir("min-isr-above-replicas"), "--config", setting}).out,
                            "largest topic");
        };
        QVERIFY(mentions(with("retention.ms=-1"), "orders"));
        QVERIFY(mentions(with("retention.ms=-1"), "unlimited"));
        QVERIFY(mentions(with("retention.bytes=1048576"), "1.0 MiB"));
        QVERIFY(mentions(with("cleanup.policy=compact"), "cleanup.policy"));
    }

    void aDeletionBetweenTwoRenames()
    {
        FileMap files = threeSegments().logStart(20).files();
        const auto rename = [&files](const char* suffix) {
            auto file = files.extract("orders-0/" + segmentName(0, suffix));
            file.key() += ".deleted";
            files.insert(std::move(file));
        };
        rename(".log");
        rename(".index");
        QCOMPARE(checkedBroker(files).only("seg-deletion-interrupted").file, segmentName(0, ".timeindex"));
        rename(".timeindex");
        QVERIFY(!checkedBroker(files).has("seg-deletion-interrupted"));
    }

    void partitionMetadataInUtf16()
    {
        FileMap files = threeSegments().files();
        ByteVector wide = fromHex("fffe");
        for (const std::byte byte : files.at("orders-0/partition.metadata")) {
            wide.insert(wide.end(), {byte, std::byte{0}});
        }
        files["orders-0/partition.metadata"] = wide;
        QVERIFY(mentions(english(checkedBroker(files).only("pmeta-malformed").sentence), "UTF-16"));
    }

    void aFirstSequenceJustBelowTheWrap()
    {
        for (const std::int32_t first : {17, INT32_MAX - 10}) {
            PartitionBuilder builder;
            builder.segment().batch({.producerId = 7,
                                     .producerEpoch = 0,
                                     .baseSequence = first,
                                     .records = {{"k", "v", 1'700'000'000'000}}});
            QCOMPARE(checkedBroker(builder.files()).has("pid-first-records-missing"), first == 17);
        }
    }

    void clocksDifferALittle()
    {
        PartitionBuilder builder;
        builder.segment().batch({.records = {{"k", "v", 1'700'000'000'000}}});
        const QTemporaryDir dir;
        writeFiles(dir.path().toStdString(), builder.files());
        const auto at = [&dir](const char* now) {
            return runCli({"retention", dir.path().toStdString(), "--json", "--now", now}).out;
        };
        QVERIFY(!mentions(at("1699999999996"), "future"));
        QVERIFY(mentions(at("1699990000000"), "future"));
    }
};

QTEST_GUILESS_MAIN(TestFacts)
#include "tst_facts.moc"
