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

    static std::string onlyTitle(const std::string& paths)
    {
        const std::vector<Json> incidents = problems(paths);
        return incidents.size() == 1 ? incidents[0].at("title").get<std::string>() : Json(incidents).dump();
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
            QVERIFY2(mentions(onlyTitle(stage), "loses all topics"), onlyTitle(stage).c_str());
            const std::string answer = run(std::string("check ") + stage).out;
            QVERIFY(!mentions(answer, "or mount the volume of broker") && !mentions(answer, "Set broker.id"));
            QVERIFY(!mentions(answer, "or mount this broker's own volume"));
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
        QVERIFY(mentions(onlyTitle("after/started"), "All topics disappeared"));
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

    void controllersThatCameBackEmpty()
    {
        take("controllers", "nodes");
        QCOMPARE(run("check nodes/healthy").exitCode, 0);
        QVERIFY(mentions(onlyTitle("nodes/started"), "All topics will be lost"));
        QCOMPARE(follow(problems("nodes/started").at(0)), "");
        const std::string log = "/__cluster_metadata-0/00000000000000000000.log";
        QVERIFY(readFile("nodes/started/controller" + log) == readFile("nodes/healthy/controller" + log));

        QVERIFY(mentions(onlyTitle("nodes/joined"), "All topics are gone"));
        QVERIFY(!mentions(run("check nodes/joined").out, "cp -a"));
    }
};

QTEST_APPLESS_MAIN(TestLostMetadata)
#include "tst_lost_metadata.moc"
