// The permission to start, on recorded cases. What a start does to each of them was seen on real brokers.

#include <QTest>

#include <fmt/format.h>

#include "core/case/open_case.h"
#include "core/diagnosis/check_case/assess.h"
#include "tests/cli/case_steps.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

/// The working directory has a copy of the fixture, named `case`.
struct CopiedCase : StepBench {
    explicit CopiedCase(const std::string& name)
    {
        const fs::path inner = fixture(name) / fs::path(name).filename();
        copyTree(fs::exists(inner) ? inner.string() : fixture(name), "case");
    }
};

Json permissionOf(const std::string& command)
{
    return StepBench::run(command + " --json").json().at("startPermission");
}

std::set<int> nodesIn(const Json& permission, const std::string& state)
{
    std::set<int> nodes;
    for (const Json& broker : permission.at("brokers")) {
        if (broker.at("state") == state) {
            nodes.insert(broker.at("nodeId").get<int>());
        }
    }
    return nodes;
}

/// Leaves of each host what the collector packs without being asked for a partition.
void keepSmallFiles()
{
    QCOMPARE(
        std::system("for host in case/kafka-?; do find \"$PWD/$host\" -ls | sed 's/^ *[0-9]*/1/' >list && "
                    "mv list $host/files.txt; done && find case -name '0*.log' ! -path '*cluster_metadata*' -delete"),
        0);
}

/// Judges broker 1 alone, with output of kafka-topics in which broker 2 leads everything.
Json peersBesideOtherLeader(const std::string& name, bool isZooKeeper = false)
{
    const CopiedCase copied(name);
    if (isZooKeeper) {
        fs::remove_all("case/kafka-1/__cluster_metadata-0");
        fs::remove("case/kafka-1/bootstrap.checkpoint");
        writeFile("case/kafka-1/meta.properties", ofText("version=0\nbroker.id=1\n"));
    }

    std::string described;
    for (const fs::directory_entry& entry : fs::directory_iterator("case/kafka-1")) {
        const auto dir = core::parsePartitionDirName(entry.path().filename().string());
        if (dir && dir->topic != "__cluster_metadata") {
            described += "\tTopic: " + dir->topic + "\tPartition: " + std::to_string(dir->partition) +
                         "\tLeader: 2\tReplicas: 1,2,3\tIsr: 2\n";
        }
    }
    writeFile("topics.txt", ofText(described));
    return permissionOf("preview case/kafka-1 topics.txt").at("brokers").at(0).at("peers");
}

} // namespace

class TestStartPermission : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aHealthyClusterIsSafe_data()
    {
        QTest::addColumn<int>("unused");
        for (const char* const name : {"drills/healthy", "drills/k-ordinary-failover", "drills/m-compaction-timing"}) {
            QTest::newRow(name) << 0;
        }
    }

    void aHealthyClusterIsSafe()
    {
        const CopiedCase copied(QTest::currentDataTag());
        QVERIFY(nodesIn(permissionOf("check case"), "safe") == std::set({1, 2, 3}));
        QVERIFY(StepBench::run("check case").out.find("started") == std::string::npos);

        const CliRun preview = StepBench::run("preview case --backup backups");
        QCOMPARE(preview.exitCode, 0);
        QVERIFY2(preview.out.ends_with("shutdown). Broker 3 can be started.\n"), preview.out.c_str());
        QCOMPARE(std::ranges::count(preview.out, '\n'), 3);
    }

    void aPartOfAHealthyClusterIsUnknown()
    {
        const CopiedCase copied("drills/healthy");
        const Json alone = permissionOf("preview case/kafka-1").at("brokers").at(0);
        QVERIFY(alone.at("ownStartup") == "safe" && alone.at("peers") == "unknown");
        QCOMPARE(StepBench::run("preview case/kafka-1").exitCode, 0);

        QVERIFY(permissionOf("check case --only idx-missing").at("state") == "unknown");
        QVERIFY(permissionOf("check case --depth glance").at("state") == "unknown");
        QVERIFY(permissionOf("check case/kafka-1/orders-0").at("brokers").empty());
    }

    /// After the forced election, broker 1 has the only copy of 300 records.
    void anotherLeaderProvesNothingIfAPeerLagged()
    {
        QVERIFY(peersBesideOtherLeader("drills/k-ordinary-failover") == "safe");
        QVERIFY(peersBesideOtherLeader("drills/h-unclean-election") == "unknown");
        QVERIFY(peersBesideOtherLeader("drills/h-unclean-election", /*isZooKeeper=*/true) == "unknown");
    }

    void hidingFilesMakesNoStartSafe_data()
    {
        QTest::addColumn<int>("unused");
        for (const char* const name :
             {"clusters/power-loss", "clusters/elected-idle", "clusters/old-topic-dir-electable",
              "drills/b2-moved-aside-cold", "drills/f2-metadata-two"}) {
            QTest::newRow(name) << 0;
        }
    }

    void hidingFilesMakesNoStartSafe()
    {
        const CopiedCase copied(QTest::currentDataTag());
        const std::set<int> held = nodesIn(permissionOf("check case"), "unsafe");
        QVERIFY(!held.empty());
        QCOMPARE(StepBench::run("preview case").exitCode, 1);
        QCOMPARE(StepBench::run("preview case --fail-on fatal").exitCode, 0);

        // This is all that `preview` reads of a cluster of terabytes.
        const core::Assessment ofLargeCluster = core::assessForStart(core::openCase({"case"}, {}, {}), {});
        QCOMPARE(ofLargeCluster.startPermission.brokers.size(), 3U);
        for (const core::BrokerPermission& broker : ofLargeCluster.startPermission.brokers) {
            QVERIFY(broker.state() != core::StartState::Safe || !held.contains(broker.node.value_or(0)));
        }

        const std::string host = "case/kafka-" + std::to_string(*held.begin());
        const std::string other = "case/kafka-" + std::to_string(*held.begin() % 3 + 1);
        QVERIFY(permissionOf("preview " + host).at("state") != "safe");
        QVERIFY(!nodesIn(permissionOf("check " + host + ' ' + other), "safe").contains(*held.begin()));

        keepSmallFiles();
        for (const int node : nodesIn(permissionOf("check case"), "safe")) {
            QVERIFY(!held.contains(node));
        }
    }

    /// The broker reads its high watermarks only after it has loaded the logs, and then takes the directory offline.
    void previewIsTheGateOfALargeBroker()
    {
        const StepBench bench;
        constexpr int kMorePartitionsThanAreChecked = 1001;
        for (int i = 0; i < kMorePartitionsThanAreChecked; ++i) {
            fs::create_directories("data/t-" + std::to_string(i));
            for (const char* const suffix : {".log", ".index", ".timeindex"}) {
                writeFile("data/t-" + std::to_string(i) + "/00000000000000000000" + suffix, ofText(""));
            }
        }
        writeFile("data/meta.properties", ofText("version=0\nbroker.id=1\n"));
        writeFile("data/.kafka_cleanshutdown", ofText(""));

        const Json sound = StepBench::run("preview data --json").json();
        QVERIFY(sound.at("loss").at("logsRead") == false);
        QVERIFY(sound.at("startPermission").at("brokers").at(0).at("ownStartup") == "safe");

        writeFile("data/replication-offset-checkpoint", ofText("garbage\n"));
        QCOMPARE(StepBench::run("preview data --release 3.9.2").exitCode, 1);
    }

    void previewTakesAnEmptyLogDirectory()
    {
        const StepBench bench;
        fs::create_directory("data");
        QCOMPARE(StepBench::run("preview data").exitCode, 0);
        QVERIFY(permissionOf("preview data").at("state") == "unknown");

        writeFile("server.properties", ofText("process.roles=broker\nnode.id=2\nlog.dirs=/srv/data\n"));
        QVERIFY(nodesIn(permissionOf("preview data server.properties"), "unsafe") == std::set{2});
    }

    /// Brokers 1 and 3 have renamed the first segments of users-0 to .deleted, and broker 2 has lost them.
    void theLastCopyInDeletedFilesIsNotGivenUp()
    {
        const CopiedCase copied("account/old-segments-deleted-spread");
        QCOMPARE(StepBench::run("repair case --lossless --yes").exitCode, 0);
        const std::set<int> safe = nodesIn(permissionOf("preview case"), "safe");
        QVERIFY(!safe.contains(1) && !safe.contains(3));
    }

    /// Zeros between two batches remove no offset, but log recovery truncates there. Only broker 1 has the next batch.
    void aFollowerKeepsTheOnlyIntactCopy()
    {
        const StepBench bench;
        const std::string source = fixture("ticket/zk-empty-last-isr") + "/zk-empty-last-isr/kafka-1/data/orders-0";
        const std::string segment = "/orders-0/00000000000000004040.log";
        const auto positionOf = [&source](int offset) {
            const Json found = StepBench::run(fmt::format("find {} --offset {} --json", source, offset)).json();
            return found.at("pos").get<std::ptrdiff_t>();
        };
        constexpr int kZeros = 512;

        for (const int node : {1, 2, 3}) {
            const std::string dir = fmt::format("case/kafka-{}", node);
            fs::create_directories(dir);
            copyTree(source, dir + "/orders-0");
            writeFile(dir + "/meta.properties",
                      ofText(fmt::format("version=0\nbroker.id={}\ncluster.id=Q8xuZMD3RzG4FGfXlA03vA\n", node)));
            writeFile(dir + "/replication-offset-checkpoint", ofText("0\n1\norders 0 5400\n"));
            writeFile(dir + "/recovery-point-offset-checkpoint", ofText("0\n1\norders 0 4040\n"));

            auto log = readFile(dir + segment);
            if (node == 1) {
                log.resize(static_cast<std::size_t>(positionOf(5300)));
                log.insert(log.begin() + positionOf(4100), kZeros, std::byte{0});
            } else {
                std::fill_n(log.begin() + positionOf(5000) + kZeros, kZeros, std::byte{0});
                writeFile(dir + "/.kafka_cleanshutdown", {});
            }
            writeFile(dir + segment, log);
        }
        writeFile("case/topics.txt",
                  ofText("Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=1\n"
                         "\tTopic: orders\tPartition: 0\tLeader: 2\tReplicas: 1,2,3\tIsr: 2\n"));
        QVERIFY(nodesIn(permissionOf("check case --source crashed"), "unsafe").contains(1));
    }

    /// Broker 2 was the last in sync, and has a new disk. Its start erased 20,601 records.
    void fileListsHoldAFormattedBroker()
    {
        const CopiedCase copied("ticket/no-steps-means-start");
        const Json answer = StepBench::run("check --json case/b1.tgz case/b2.tgz case/b3.tgz case/b7.tgz").json();
        QVERIFY(nodesIn(answer.at("startPermission"), "unsafe") == std::set{2});
        QVERIFY(answer.at("steps").at(0).at("kind") == "hold");
    }

    /// A segment that was not sent has a corrupt batch, at which log recovery discarded 900 records.
    void aRepairedCheckpointLeadsToNoStartOnUnreadFiles()
    {
        const CopiedCase copied("ticket/move-then-blind-start");
        const std::vector<Json> steps = StepBench::run("check --json case/a1.tgz").json().at("steps");
        QVERIFY(std::ranges::none_of(steps, [](const Json& step) { return step.at("startsBroker") == true; }));
        QCOMPARE(steps.at(1).at("kind"), "repair");

        const std::string request = steps.at(2).at("command");
        QVERIFY2(request.find("seglens report /srv/kafka/data /srv/kafka/config/server.properties") !=
                     std::string::npos,
                 request.c_str());
    }

    /// A start discarded 1,720 records of a segment that was not sent.
    void unsentSegmentsLeaveTheStartUnknown()
    {
        const CopiedCase copied("ticket/request-without-hold");
        QVERIFY(permissionOf("check case/a1.tgz").at("state") == "unknown");

        const CliRun check = StepBench::run("check case/a1.tgz");
        QCOMPARE(check.exitCode, 0);
        QVERIFY2(check.out.find("The start of broker 1 is not proven safe.") != std::string::npos, check.out.c_str());
    }
};

QTEST_GUILESS_MAIN(TestStartPermission)
#include "tst_start_permission.moc"
