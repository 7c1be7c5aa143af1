// `info` of a log dir: what fills the disk, and the size, retention and codec of each topic.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fmt/format.h>

#include "tests/cli/recorded_case.h"
#include "tests/support/partition_builder.h"

namespace fs = std::filesystem;

using test::Json;
using test::runCli;

class TestDiskInventory : public QObject {
    Q_OBJECT

    static constexpr std::int64_t kFirstTime = 1'741'000'000'000;

    static std::string manyCodecs() { return test::fixture("account/which-compression") + "/which-compression"; }

    static Json logDirRow(std::vector<std::string> paths)
    {
        paths.insert(paths.begin(), {"info", "--json"});
        return runCli(paths).json().at("rows").at(0);
    }

    static Json topicIn(const Json& row, const std::string& name)
    {
        const Json& topics = row.at("topics");
        const auto found = std::ranges::find_if(topics, [&name](const Json& each) { return each.at("topic") == name; });
        return found != topics.end() ? *found : Json();
    }

    static test::BuiltBatch batchWith(core::CodecId codec)
    {
        return {.codec = codec, .records = {{.timestamp = kFirstTime}}};
    }

private Q_SLOTS:
    void codecsAreThoseThatTheProducersUsed()
    {
        const Json truth = Json::parse(test::asText(test::readFile(manyCodecs() + "/truth.json")));
        const Json row = logDirRow({manyCodecs() + "/data"});
        QCOMPARE(row.at("topics").size(), truth.size());
        for (const Json& topic : row.at("topics")) {
            const std::string name = topic.at("topic");
            QCOMPARE(topic.at("codecs"), Json::array({truth.at(name).back()}));
            QCOMPARE(topic.at("firstCodecs"), Json::array({truth.at(name).front()}));
            QCOMPARE(topic.at("bytes"),
                     Json(fs::file_size(fmt::format("{}/data/{}-0/{:020}.log", manyCodecs(), name, 0))));
        }
    }

    void manyPartitionsAreListedOnRequest()
    {
        const std::string data = manyCodecs() + "/data";
        const std::string text = runCli({"info", data}).out;
        QVERIFY2(text.starts_with("Broker 0: 60 topics, 60 partitions.\nDisk: "), text.c_str());
        QVERIFY(!test::mentions(text, "ia.plant.m07-0"));
        QVERIFY(test::mentions(runCli({"info", "--verbose", data}).out, "ia.plant.m07-0"));
    }

    void aHealthyCheckPointsToIt()
    {
        const std::string data = manyCodecs() + "/data";
        QVERIFY(test::mentions(runCli({"check", data}).out, "seglens info " + data));
        QVERIFY(!test::mentions(runCli({"check", data + "/ia.plant.m07-0"}).out, "seglens info"));
    }

    void markersDoNotMakeATopicUncompressed()
    {
        // The last segment has only a marker, and the one before ends with more of them than an index entry spans.
        test::PartitionBuilder partition;
        test::SegmentBuilder& first = partition.segment().batch(batchWith(core::CodecId::Gzip));
        first.batch(batchWith(core::CodecId::Zstd));
        for (int i = 0; i < 300; ++i) {
            first.batch(test::markerBatch(0, 1, 7, 0, 0, kFirstTime));
        }
        partition.segment().batch(test::markerBatch(0, 1, 7, 0, 0, kFirstTime));
        const QTemporaryDir logDir;
        test::writeFiles(logDir.path().toStdString(), partition.files());

        const Json topic = topicIn(logDirRow({logDir.path().toStdString()}), "orders");
        QCOMPARE(topic.at("codecs"), Json::array({"zstd"}));
        QCOMPARE(topic.at("oldestTimestamp"), Json(kFirstTime));
        QCOMPARE(topic.at("segments"), Json(2));
    }

    void retentionSaysWhereItIsSet()
    {
        const QTemporaryDir folder;
        const std::string top = folder.path().toStdString();
        for (const char* const name : {"own", "plain", "unknown"}) {
            test::PartitionBuilder partition(name);
            partition.segment().batch(batchWith(core::CodecId::None));
            test::writeFiles(top + "/data", partition.files());
        }
        test::writeFile(top + "/server.properties", test::ofText("broker.id=1\nlog.retention.hours=48\n"));
        test::writeFile(
            top + "/topics.txt",
            test::ofText("Topic: own\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=60000\n"
                         "Topic: plain\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n"
                         "\tTopic: plain\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"));

        const Json row = logDirRow({top + "/data", top + "/server.properties", top + "/topics.txt"});
        const auto retentionOf = [&row](const std::string& name) {
            const Json retention = topicIn(row, name).at("retention");
            return retention.at("ms").dump() + ' ' + retention.at("setOn").get<std::string>();
        };
        QCOMPARE(retentionOf("own"), "60000 topic");
        QCOMPARE(retentionOf("plain"), "172800000 broker");
        QCOMPARE(retentionOf("unknown"), "172800000 assumed");
    }

    void onlyTheBrokersOwnDiskIsShown()
    {
        const QTemporaryDir folder;
        const std::string top = folder.path().toStdString();
        const std::string data = top + "/var/kafka";
        fs::create_directory(top + "/var");
        test::copyTree(manyCodecs() + "/data", data);
        QVERIFY(logDirRow({data}).at("disk").at("freeBytes").is_null());

        const std::string logLine = "[2026-01-05 15:06:29,524] INFO Kafka version: 3.2.3 (kafka.Kafka$)\n";
        test::writeFile(top + "/server.log", test::ofText(logLine));
        test::writeFile(top + "/server.properties", test::ofText("broker.id=0\nlog.dirs=" + data + "\n"));
        const Json own = logDirRow({data, top + "/server.properties", top + "/server.log"}).at("disk");
        QCOMPARE(own.at("capacityBytes"), Json(fs::space(data).capacity));
        QCOMPARE(own.at("serverLogBytes"), Json(logLine.size()));

        test::writeFile(top + "/manifest.txt",
                        test::ofText("seglens-collect: 1\nbroker: stopped\ndisk: /dev/sdb 1000 600 400 60% /var\n"));
        test::writeFile(top + "/files.txt",
                        test::ofText("7 4 -rw-r--r-- 1 kafka kafka 88 Jan  5 15:06 /var/kafka/meta.properties\n"));
        const Json recorded = logDirRow({top}).at("disk");
        QCOMPARE(recorded.at("freeBytes"), Json(400 * 1024));
        QCOMPARE(recorded.at("otherBytes").get<int>() + recorded.at("topicBytes").get<int>(), 600 * 1024);
    }
};

QTEST_GUILESS_MAIN(TestDiskInventory)
#include "tst_disk_inventory.moc"
