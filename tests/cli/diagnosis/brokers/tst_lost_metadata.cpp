// Log dirs whose next start would forget their topics, or that Kafka shares with another program.

#include <QTest>

#include "tests/cli/case_steps.h"
#include "tests/support/paths.h"

using namespace test;
namespace fs = std::filesystem;

class TestLostMetadata : public QObject, StepBench {
    Q_OBJECT

    static void take(const std::string& name, const std::string& to)
    {
        copyTree(fixture("adoption/lost-metadata") + "/" + name, to);
    }

    /// The incident about the replaced metadata log. It is null unless that is the only problem.
    static Json metadataReset(const std::string& paths)
    {
        const std::vector<Json> incidents = problems(paths);
        const Json findings = run("check --json " + paths).json().at("findings");
        if (incidents.size() != 1) {
            return {};
        }
        const Json& cause = findings.at(incidents[0].at("findings").at(0).get<std::size_t>());
        return cause.at("id") == "kraft-metadata-reset" ? incidents[0] : Json();
    }

private Q_SLOTS:
    void anotherProgramsFolderStays()
    {
        copyTree(sourceDir() + "/resources/demo", "shared");
        fs::create_directories("shared/analytics/visits");
        writeFile("shared/analytics/000003.log", ofText("a write-ahead log"));
        writeFile("shared/db-1.sqlite", ofText("named like a partition"));
        QCOMPARE(run("repair shared --finding dir-foreign-name --yes").exitCode, 4);
        run("repair shared --yes");
        QVERIFY(fs::exists("shared/analytics/visits"));

        QCOMPARE(follow(problems("shared").at(0)), "");
        QCOMPARE(std::distance(fs::directory_iterator("shared"), {}), 3);
        QVERIFY(fs::exists("shared/analytics/000003.log") && fs::exists("shared/db-1.sqlite"));
        QVERIFY(fs::exists("shared/kafka-logs/orders-0") && fs::exists("shared/kafka-logs/meta.properties"));
    }

    void aRestoredVolumeIsAdopted()
    {
        for (const std::string path : {"case", "alone/data"}) {
            const std::string top = path.substr(0, path.find('/'));
            take("volume-snapshot", top);
            const std::vector<Json> incidents = problems(path);
            QCOMPARE(incidents.size(), 1U);
            QVERIFY(mentions(incidents[0].dump(), top == "case" ? "--adopt case/snapshot" : "--adopt alone/data"));
            QCOMPARE(follow(incidents[0]), "");
            for (const char* const log : {"/orders-0/00000000000000000000.log", "/orders-1/00000000000000000000.log"}) {
                QVERIFY(readFile(fs::path(top) += std::string("/data") + log) ==
                        readFile(fs::path(top) += std::string("/snapshot") + log));
            }
            QCOMPARE(run("check " + path).exitCode, 0);
        }
    }

    void swappedArgumentsAreNamed()
    {
        take("volume-snapshot", "swapped");
        const CliRun refused = run("place swapped/snapshot --adopt swapped/data --yes");
        QCOMPARE(refused.exitCode, 4);
        QVERIFY2(mentions(refused.err, "seglens place swapped/data --adopt swapped/snapshot"), refused.err.c_str());

        copyTree(fixture("adoption/stages"), "stages");
        QVERIFY(mentions(run("place stages/old --adopt stages/prepared --yes").err, "swapped"));
        QVERIFY(!mentions(run("place stages/done --adopt stages/old --yes").err, "swapped"));
    }

    void zooKeeperDirWithKraftSettings()
    {
        take("zookeeper", "before");
        for (const char* const stage : {"before/switched", "before/refused"}) {
            QVERIFY2(mentions(metadataReset(stage).at("why").dump(), "process.roles"), stage);

            // The usual advice for a wrong node ID would let the broker start, and lose its topics.
            const std::string answer = run(std::string("check ") + stage).out;
            QVERIFY2(!mentions(answer, "mount") && !mentions(answer, "Set broker.id"), answer.c_str());
        }
        QCOMPARE(run("check before/switched/data").exitCode, 0);
        // The sample file for the other mode says nothing.
        writeFile("before/switched/zookeeper-mode.properties",
                  ofText("broker.id=0\nlog.dirs=/var/lib/kafka/data\nzookeeper.connect=zk:2181\n"));
        QCOMPARE(run("check before/switched").exitCode, 0);
    }

    void zooKeeperDirAfterTheStart()
    {
        take("zookeeper", "after");
        const std::string title = metadataReset("after/started").at("title");
        QVERIFY2(mentions(title, "KRaft") && mentions(title, "-stray"), title.c_str());
        writeFile("after/started/data/.kafka_cleanshutdown", {});
        // A client has created the topic again.
        fs::create_directory("after/started/data/events-1");
        writeFile("after/started/data/events-1/00000000000000000000.log", {});
        QCOMPARE(follow(problems("after/started/data").at(0)), "");
        for (const auto& entry : fs::recursive_directory_iterator("after/switched/data")) {
            if (entry.path().extension() == ".log") {
                QVERIFY(readFile(entry.path()) ==
                        readFile("after/started/data" / entry.path().lexically_relative("after/switched/data")));
            }
        }
        QVERIFY(!fs::exists("after/started/data/__cluster_metadata-0"));
        QVERIFY(!fs::exists("after/started/data/.kafka_cleanshutdown"));
    }

    // On a host, sudo passes the whole line to a shell as one argument, which Linux limits to 128 KiB.
    void theRenamesOfALargeBrokerFitIntoOneArgument()
    {
        take("zookeeper", "large");
        const fs::path logDir = "large/started/it's $data";
        fs::rename("large/started/data", logDir);
        const std::string topic = "dotted." + std::string(190, 't');
        constexpr int kPartitions = 300;
        for (int i = 0; i < kPartitions; ++i) {
            const fs::path stray = logDir / (topic + '-' + std::to_string(i) + '.' + std::string(32, 'a') + "-stray");
            fs::create_directory(stray);
            fs::copy("large/switched/data/events-1/00000000000000000000.log", stray);
        }

        const Json steps = problems("large/started").at(0).at("steps");
        const auto move = std::ranges::find_if(steps, [](const Json& step) { return step.at("command").is_string(); });
        QCOMPARE(std::system(move->at("command").get<std::string>().c_str()), 0);
        QVERIFY(fs::exists(logDir / (topic + "-299/00000000000000000000.log")) && fs::exists(logDir / "events-1"));
    }

    void aNewPartitionMakesWayForAStrayWithAWarning()
    {
        take("zookeeper", "written");
        QVERIFY(!mentions(problems("written/started/data").at(0).dump(), "only copy"));
        copyTree(fixture("ticket/log-dirs-changed") + "/log-dirs-changed/kafka-logs/orders-0",
                 "written/started/data/events-1");
        QVERIFY(
            mentions(problems("written/started/data").at(0).dump(), "only copy of records of events-1, and consumers"));
    }

    /// The expected values are those of the real cluster, from before its ZooKeeper was emptied.
    void anEmptiedZooKeeperIsRebuiltFromTheFiles()
    {
        copyTree(fixture("ticket/zk-data-lost") + "/zk-data-lost", "emptied");
        const Json steps = problems("emptied/kafka-1 emptied/kafka-2 emptied/kafka-3").at(0).at("steps");
        const auto write = std::ranges::find_if(steps, [](const Json& step) { return step.at("command").is_string(); });
        QCOMPARE(follow({{"steps", Json::array({*write})}}), "");

        std::string znodes(asText(readFile("zookeeper-commands.txt")));
        std::ranges::replace(znodes, '"', '\''); // moc cannot read raw strings with unmatched braces
        for (const char* const line :
             {"set /cluster/id {'version':'1','id':'Q8xuZMD3RzG4FGfXlA03vA'}",
              "set /latest_producer_id_block {'version':1,'broker':0,'block_start':'10",
              "create /config/topics/prices {'version':1,'config':{'cleanup.policy':'compact',",
              "create /config/topics/orders {'version':1,'config':{'cleanup.policy':'delete','retention.ms':'-1',",
              ("create /brokers/topics/orders/partitions/2/state "
               "{'version':1,'controller_epoch':0,'leader':-1,'leader_epoch':3,"),
              "'partitions':{'0':[2]}}", "create /controller_epoch 1"}) {
            QVERIFY2(mentions(znodes, line), line);
        }

        // A partition that is not here shows that a broker is missing, whose replicas would be forgotten.
        for (const char* const host : {"kafka-1", "kafka-2", "kafka-3"}) {
            fs::remove_all(fs::path("emptied") / host / "data/orders-1");
        }
        QVERIFY(!mentions(run("check --json emptied").out, "zookeeper-commands.txt"));
    }

    void controllersThatCameBackEmpty()
    {
        take("controllers", "nodes");
        QCOMPARE(run("check nodes/healthy").exitCode, 0);
        const Json restorable = metadataReset("nodes/started");
        QCOMPARE(restorable.at("severity"), "loss");
        QCOMPARE(follow(restorable), "");
        const std::string log = "/__cluster_metadata-0/00000000000000000000.log";
        QVERIFY(readFile("nodes/started/controller" + log) == readFile("nodes/healthy/controller" + log));

        // The broker's copy already has records of the new log, so only an adoption is left.
        const Json overwritten = metadataReset("nodes/joined");
        QVERIFY(mentions(overwritten.at("why").dump(), "broker/__cluster_metadata-0"));
        QVERIFY(mentions(overwritten.at("steps").dump(), "seglens explain adoption"));
        QVERIFY(!mentions(run("check nodes/joined").out, "cp -a"));
    }
};

QTEST_APPLESS_MAIN(TestLostMetadata)
#include "tst_lost_metadata.moc"
