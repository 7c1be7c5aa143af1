#include <QObject>
#include <QProcess>
#include <QString>
#include <QStringLiteral>
#include <QTemporaryDir>
#include <QtTest>

#include <cmath>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "core/remedy/capacity/move.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"
#include "tests/support/segment_builder.h"
#include "tests/support/tools.h"

namespace {

namespace fs = std::filesystem;
using test::Json;
using test::runCli;

constexpr std::int64_t kStart = 1'700'000'000'000;

/// A broker with id 2 and the log dirs a and b.
struct Broker {
    QTemporaryDir temporary;
    std::string home = temporary.path().toStdString();
    std::string a = home + "/a";
    std::string b = home + "/b";
    std::string described = home + "/described.txt";

    Broker()
    {
        for (const std::string& dir : {a, b}) {
            fs::create_directory(dir);
            std::ofstream(dir + "/meta.properties") << "version=0\nbroker.id=2\n";
        }
    }

    /// Batches of 1000 bytes with one record each; offset N has the time kStart + N * stepMs.
    static void segment(const std::string& dir, std::int64_t base, int batches, std::int64_t stepMs = 1000,
                        std::size_t indexBytes = 0)
    {
        test::SegmentBuilder built(base);
        for (int i = 0; i < batches; ++i) {
            built.batch({.records = {{"k", std::string(929, 'v'), kStart + (base + i) * stepMs}}});
        }
        fs::create_directories(dir);
        const std::string stem = dir + "/" + core::segmentFileName({base}, "");
        test::writeFile(stem + ".log", built.log());
        test::writeFile(stem + ".index", built.offsetIndex({.offsetIndexBytes = indexBytes}));
        test::writeFile(stem + ".timeindex",
                        built.timeIndex({.finalTimeEntry = indexBytes == 0, .timeIndexBytes = indexBytes}));
    }

    void addPartitions() const
    {
        std::ofstream out(described);
        for (int i = 0; i < 4; ++i) {
            segment(a + "/t-" + std::to_string(i), 0, 10 * (i + 1));
            out << "\tTopic: t\tPartition: " << i << "\tLeader: 3\tReplicas: 3,2,1\tIsr: 3,2\n";
        }
    }

    test::CliRun move(std::vector<std::string> args) const
    {
        args.insert(args.begin(), {"move", a, b, "--json", "--assignment", described});
        return runCli(args);
    }

    core::Storage survey() const
    {
        return core::surveyStorage(core::Case({{core::openPath(a).value()}, {core::openPath(b).value()}}, {}, {}), {})
            .value();
    }
};

std::string pick(const Json& object, std::initializer_list<const char*> keys)
{
    std::string values;
    for (const char* key : keys) {
        values += (values.empty() ? "" : " ") +
                  (object.at(key).is_string() ? object[key].get<std::string>() : object[key].dump());
    }
    return values;
}

std::string adviceOn(const std::string& path, const std::string& setting,
                     const std::string& config = "retention.ms=604800000")
{
    const Json result = runCli({"advise", path, "--json", "--config", config}).json();
    for (const Json& advice : result["rows"][0]["advice"]) {
        if (advice["setting"] == setting) {
            return pick(advice, {"value", "before", "after"});
        }
    }
    return {};
}

} // namespace

class TestOperate : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void monitorForecastsRollAndRetention()
    {
        const Broker broker;
        Broker::segment(broker.a + "/t-0", 0, 10);
        Broker::segment(broker.a + "/t-0", 10, 30);
        Broker::segment(broker.a + "/t-0", 40, 100, 1000, 240'000);
        const auto row = [&](const std::string& config) {
            return runCli({"monitor", broker.a, broker.a + "/t-0", "--json", "--now", std::to_string(kStart + 140'000),
                           "--config", config})
                .json()["rows"];
        };
        QCOMPARE(row("retention.ms=1").size(), 1U);
        QCOMPARE(pick(row("retention.ms=120000")[0], {"segments", "logBytes", "activeSegment", "activeBytes",
                                                      "logEndOffset", "expiredBytes", "expiringBytes"}),
                 "3 140000 40 100000 140 10000 140000");
        QCOMPARE(pick(row("retention.ms=1000")[0], {"expiredBytes"}), "40000");
        QCOMPARE(pick(row("retention.ms=1")[0]["segmentBytes"], {"min", "median", "max"}), "10000 30000 100000");
        QCOMPARE(pick(row("segment.bytes=400000")[0], {"nextRollReason", "nextRoll"}), "size 1700000440000");
        QCOMPARE(pick(row("segment.ms=200000")[0], {"nextRollReason", "nextRoll"}), "time 1700000240000");
    }

    void growthSeparatesAppendsFromDeletions()
    {
        const Broker broker;
        Broker::segment(broker.a + "/t-0", 0, 10);
        Broker::segment(broker.a + "/t-0", 10, 1);
        const core::Storage earlier = broker.survey();
        fs::remove(broker.a + "/t-0/00000000000000000000.log");
        Broker::segment(broker.a + "/t-0", 10, 2);
        Broker::segment(broker.a + "/t-0", 12, 3);
        core::Storage later = broker.survey();
        core::addGrowth(later, earlier, 2000);
        QCOMPARE(later.byTopic()["t"].appendedPerSecond.value(), 2000);
        QCOMPARE(later.byTopic()["t"].growthPerSecond.value(), -3000);
        QVERIFY(runCli({"monitor", broker.a, "--watch", "--interval", "1", "--json"})
                    .json()["rows"][0]["growthBytesPerSecond"] == 0);
    }

    void metricsPassPromtool()
    {
        const Broker broker;
        Broker::segment(broker.a + "/a\"\\\n\xff-0", 0, 1);
        const std::string file = broker.home + "/kafka.prom";
        QCOMPARE(runCli({"monitor", broker.a, test::fixture("partitions/odd-dirs"), broker.home + "/lost", "--format",
                         "prometheus", "--watch", "--interval", "1", "--limit", "2", "-o", file})
                     .exitCode,
                 3);
        QVERIFY(test::mentions(test::asText(test::readFile(file)), "\nseglens_read_errors 1\n"));
        fs::remove_all(broker.a); // Qt cannot remove that name
        QCOMPARE(runCli({"monitor", broker.a, "--format", "prometheus", "-o", broker.a + "/meta.properties"}).exitCode,
                 2);

        const std::string fetched = test::sourceDir() + "/build/tools/usr/bin/promtool"; // by packaging/dev
        if (!fs::exists(fetched) && !test::isInstalled("promtool")) {
            QSKIP("promtool is not installed");
        }
        QProcess promtool;
        promtool.setStandardInputFile(QString::fromStdString(file));
        promtool.start(QString::fromStdString(fs::exists(fetched) ? fetched : "promtool"),
                       {QStringLiteral("check"), QStringLiteral("metrics")});
        QVERIFY(promtool.waitForFinished(-1));
        QVERIFY2(promtool.exitCode() == 0, promtool.readAllStandardError().constData());
    }

    void moveKeepsEveryReplica()
    {
        const Broker broker;
        broker.addPartitions();
        const Json plan = broker.move({}).json();
        QCOMPARE(pick(plan["logDirs"][0], {"bytes", "bytesAfter"}), "100000 50000");
        QCOMPARE(pick(plan["reassignment"]["partitions"][0], {"replicas", "log_dirs"}),
                 "[3,2,1] [\"any\",\"" + broker.b + "\",\"any\"]");
        QCOMPARE(broker.move({"--drain", broker.a}).json()["rows"].size(), 4U);
        QVERIFY(runCli({"move", broker.a, broker.b, "--json"}).json().at("reassignment").is_null());
        for (const auto& [replicas, exitCode] :
             {std::pair("3,2", 2), {"2, 3 Isr: 2", 2}, {"3,1 Isr: 3", 1}, {"2,3 Isr: 2 Adding Replicas: 3", 1}}) {
            std::ofstream(broker.described) << "Topic: t Partition: 0 Leader: 3 Replicas: " << replicas;
            QCOMPARE(broker.move({"--partition", "t-0"}).exitCode, exitCode);
        }
        std::ofstream(broker.b + "/meta.properties") << "version=0\nbroker.id=3\n";
        QCOMPARE(broker.move({}).exitCode, 4);
    }

    void moveRespectsFreeSpace()
    {
        const Broker broker;
        broker.addPartitions();
        core::Storage storage = broker.survey();
        storage.logDirs[0].freeBytes = 0;
        storage.logDirs[1].freeBytes = 25'000;
        ++storage.logDirs[1].device;
        core::MoveRequest request{.current =
                                      core::readReassignment(test::asText(test::readFile(broker.described))).value()};
        QCOMPARE(core::planMoves(storage, request).value().bytesAfter[1], 20'000); // both are 80% full
        request.drain = 0;
        QCOMPARE(core::planMoves(storage, request).value().bytesAfter[1], 20'000);
        QVERIFY(!core::planMoves(storage, request).value().complete);
    }

    void verifyFollowsAMove()
    {
        const Broker broker;
        broker.addPartitions();
        const std::string file = broker.home + "/plan.json";
        QCOMPARE(broker.move({"--partition", "t-0", "-o", file}).exitCode, 0);
        QCOMPARE(broker.move({"--partition", "t-1", "-o", file}).exitCode, 4);
        QCOMPARE(broker.move({"--partition", "t-0", "-o", broker.b + "/plan.json"}).exitCode, 2);
        QCOMPARE(runCli({"monitor", broker.a, "--format", "prometheus", "-o", broker.a + "/a.prom"}).exitCode, 2);
        QVERIFY(!fs::exists(broker.b + "/plan.json") && !fs::exists(broker.a + "/a.prom"));
        const std::string resaved = broker.home + "/resaved.json";
        std::ofstream(resaved) << "\xEF\xBB\xBF" << test::asText(test::readFile(file));
        QCOMPARE(broker.move({"--verify", resaved}).exitCode, 1);
        std::ofstream(resaved) << "\xFF\xFE{";
        QVERIFY(test::mentions(runCli({"move", broker.a, "--verify", resaved}).err, "UTF-16"));
        const auto state = [&] {
            const test::CliRun run = broker.move({"--verify", file});
            return pick(run.json()["rows"][0], {"state", "offsetLag"}) + " " + std::to_string(run.exitCode);
        };
        QCOMPARE(state(), "not-started null 1");
        Broker::segment(broker.b + "/t-0.ab-future", 0, 4);
        QCOMPARE(state(), "copying 6 1");
        fs::rename(broker.b + "/t-0.ab-future", broker.b + "/t-0");
        QCOMPARE(state(), "duplicate null 1");
        fs::rename(broker.a + "/t-0", broker.a + "/t-0.ab-delete");
        QCOMPARE(state(), "incomplete null 1");
        Broker::segment(broker.b + "/t-0", 0, 10);
        QCOMPARE(state(), "done null 0");
        std::fstream(broker.b + "/t-0/00000000000000000000.log").seekp(500) << '!';
        QCOMPARE(state(), "corrupt null 1");
        std::ofstream(broker.described) << "Topic: t Partition: 0 Replicas: 3,2,1,4 Isr: 3";
        QCOMPARE(state(), "replicas-changed null 1");
    }

    /// Kafka's producer wrote the same records with each codec.
    void codecEstimatesMatchRealTopics()
    {
        const std::string stem = test::fixture("partitions/codecs") + "/data/codec-";
        const Json estimates = runCli({"advise", stem + "none-0", "--json"}).json()["rows"][0]["codecs"];
        for (const std::string codec : {"gzip", "snappy", "lz4", "zstd"}) {
            const double real = runCli({"monitor", stem + codec + "-0", "--json"}).json()["rows"][0]["logBytes"];
            QVERIFY2(std::abs(estimates[codec].get<double>() / real - 1) < 0.05, codec.c_str());
        }
        QVERIFY(adviceOn(stem + "lz4-0", "compression.type").starts_with("zstd"));
        QCOMPARE(adviceOn(stem + "zstd-0", "compression.type"), "");
    }

    void adviceGivesNumbers()
    {
        const Broker broker;
        Broker::segment(broker.a + "/t-0", 0, 101, 864'000); // 101,000 bytes in one day
        Broker::segment(broker.a + "/t-1", 0, 1);
        QCOMPARE(adviceOn(broker.a, "segment.ms"), "86400000 1414000 808000");
        QCOMPARE(adviceOn(broker.a, "segment.ms", "segment.ms=86400000"), "");
        QCOMPARE(adviceOn(broker.a, "segment.ms", "segment.ms=1800000"), "21600000 337 29");
        // Without a limit to retention there is no number of segments to predict.
        const std::string forever = runCli({"advise", broker.a, "--json", "--config",
                                            "retention.ms=9223372036854775807", "--config", "segment.ms=1"})
                                        .json()
                                        .at("rows")
                                        .dump();
        QVERIFY2(forever != "[]" && !test::mentions(forever, R"("measure":"segments")"), forever.c_str());
        QCOMPARE(adviceOn(broker.a, "segment.bytes", "retention.bytes=100000000"), "10000000 1173741824 110000000");
        QCOMPARE(adviceOn(broker.a, "index.interval.bytes", "index.interval.bytes=1"), "4096 2040 400");
        QCOMPARE(adviceOn(broker.a, "partitioner.ignore.keys"), "true 101000 51000");
        QCOMPARE(adviceOn(broker.a, "partitioner.ignore.keys", "cleanup.policy=compact"), "");
        QCOMPARE(adviceOn(broker.a, "linger.ms"), "");

        test::SegmentBuilder single;
        test::BuiltBatch merged;
        for (int i = 0; i < 100; ++i) {
            merged.records.push_back({"k", "v", kStart + i});
            single.batch({.records = {merged.records.back()}});
        }
        fs::create_directory(broker.b + "/u-0");
        test::writeFile(broker.b + "/u-0/00000000000000000000.log", single.log());
        QCOMPARE(adviceOn(broker.b, "linger.ms"), "100 7000 " + std::to_string(test::encodeBatch(merged).size()));
    }
};

QTEST_APPLESS_MAIN(TestOperate)
#include "tst_operate.moc"
