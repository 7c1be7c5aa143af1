// The steps for a replaced disk come from merged results, and archives only ask for those.
//
// All clusters are real. In no-steps-means-start and zk-empty-last-isr, starting the empty broker 2 erased every
// replicated partition. tests/living/ticket follows the same steps on running brokers.

#include <QRegularExpression>
#include <QTest>

#include "core/io/text_blocks.h"
#include "tests/cli/ticket_cluster.h"

using namespace test;
namespace fs = std::filesystem;

namespace {

/// A cluster whose settings name its copy, so that a check takes itself to be on each broker's host.
class ClusterInPlace : public TicketCluster {
public:
    static inline const std::vector<std::string> kHosts{"kafka-1", "kafka-2", "kafka-3"};

    static void takeDrill(const std::string& name)
    {
        for (const std::string& host : kHosts) {
            fs::create_directories("case/" + host);
            copyTree(fs::path(fixture("drills/" + name)) / host, "case/" + host + "/data");
        }
        writeSettings("process.roles=broker,controller\nnode.id=");
    }

    static void writeSettings(const std::string& beforeId)
    {
        for (const std::string& host : kHosts) {
            const fs::path folder = fs::absolute("case/" + host);
            writeFile(folder / "server.properties",
                      ofText(fmt::format("{}{}\nlog.dirs={}/data\n", beforeId, host.back(), folder.string())));
            fs::create_directories(folder / "seglens");
        }
    }

    static void checkHosts(const std::string& further = "")
    {
        qputenv("SEGLENS_CONTAINER", "no");
        for (const std::string& host : kHosts) {
            const std::string folder = fs::absolute("case/" + host);
            writeFile(
                host + ".jsonl",
                ofText(run(fmt::format("check --jsonl {0}/data {0}/server.properties --backup {0}/seglens/backup {1}",
                                       folder, further))
                           .out));
        }
    }

    static Json merged(const std::string& results = "kafka-1.jsonl kafka-2.jsonl kafka-3.jsonl")
    {
        return run("report --json --from " + results).json();
    }

    /// Runs the commands that change files, as this user and without Kafka's tools. Returns those that fail.
    static std::string restoreAsPrinted(const Json& steps)
    {
        std::string failures;
        for (const Json& step : steps) {
            QString command = QString::fromStdString(step.at("command").is_string() ? step.at("command") : "");
            command.remove(QRegularExpression(QStringLiteral(R"(sudo (-u \S+|setpriv( --\S+)+) )")));
            command.replace(QRegularExpression(QStringLiteral(R"(^ssh \S+)")), QStringLiteral("sh -c"));
            const std::string line = command.toStdString();
            if (step.at("kind") == "repair") {
                const CliRun repair = run(line.substr(line.find(' ') + 1) + " --yes");
                failures += repair.exitCode <= 1 ? "" : repair.out + repair.err;
            } else if (step.at("kind") != "check" && line.starts_with("sh -c") && std::system(line.c_str()) != 0) {
                failures += line;
            }
        }
        return failures;
    }
};

/// Returns "1:safe 2:unsafe".
std::string statesByNode(const Json& answer, const char* member = "state")
{
    std::string states;
    for (const Json& broker : answer.at("startPermission").at("brokers")) {
        states += fmt::format("{}{}:{}", states.empty() ? "" : " ", broker.at("nodeId").dump(),
                              broker.at(member).get<std::string>());
    }
    return states;
}

bool hasStartStep(const Json& steps)
{
    return std::ranges::any_of(steps, [](const Json& step) { return step.value("startsBroker", false); });
}

bool dumpHas(const Json& json, const std::string& part)
{
    return json.dump().find(part) != std::string::npos;
}

} // namespace

class TestReplacedDisks : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void fileListsProveThatFormattedBrokerErases()
    {
        const TicketCluster bench;
        TicketCluster::take("no-steps-means-start");
        const CheckAnswer answer = TicketCluster::check("case/b1.tgz case/b2.tgz case/b3.tgz case/b7.tgz");
        QCOMPARE(answer.findings("replica-absent").size(), 8U);
        QVERIFY(dumpHas(statesByNode(answer.json()), "2:unsafe"));
        QCOMPARE(stepKinds(answer.steps()), "hold check check check check check advice");
        QVERIFY(dumpHas(answer.steps(), "report --from *.jsonl") && !dumpHas(answer.steps(), "seglens-collect"));
    }

    void emptyHostGetsPathsOfItsManifest()
    {
        const TicketCluster bench;
        TicketCluster::take("empty-host-loop");
        const Json steps = TicketCluster::check("case/a2.tgz case/c1.tgz case/c3.tgz case/topics.txt").steps();
        QVERIFY(!dumpHas(steps, "LOG_DIR") && !dumpHas(steps, "KAFKA_USER") && !hasStartStep(steps));
        QVERIFY(dumpHas(steps.at(0), "Do not start broker 2") && !dumpHas(steps, "meta.properties"));
        const auto writesResultOfNewDisk = [](const Json& step) {
            return dumpHas(step.at("host"), "kafka-2") && dumpHas(step.at("command"), "kafka-2.jsonl");
        };
        QVERIFY2(std::ranges::count_if(steps, writesResultOfNewDisk) == 1, steps.dump(1).c_str());
        QVERIFY(
            dumpHas(TicketCluster::check("case/a2.tgz case/topics.txt").steps(), "> /srv/kafka/data/meta.properties"));
    }

    void emptyFollowerOnlyStarts()
    {
        const ClusterInPlace bench;
        ClusterInPlace::take("zk-empty-last-isr");
        ClusterInPlace::writeSettings("zookeeper.connect=zk:2181\nbroker.id=");
        writeFile("led.txt", ofText("Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: \n\tTopic: "
                                    "orders\tPartition: 0\tLeader: 1\tReplicas: 2,3,1\tIsr: 3,1\n"));
        QCOMPARE(std::system("rm -f case/kafka-[13]/data/.kafka_cleanshutdown"), 0);
        ClusterInPlace::checkHosts("led.txt --source live-copy");
        const Json steps = ClusterInPlace::merged().at("steps");
        QVERIFY2(stepKinds(steps).starts_with("hold advice advice start"), steps.dump(1).c_str());
        QVERIFY(dumpHas(steps.at(2).at("command"), "--describe"));
    }

    void restoresEachNamedPartition()
    {
        const TicketCluster bench;
        TicketCluster::take("restore-refused");
        QCOMPARE(StepBench::run("repair case/data --partition __consumer_offsets-0 --partition prices-0 --replica "
                                "case/broker-1-for-2.tgz --lossless --release 2.8.2 --yes")
                     .exitCode,
                 0);
        QCOMPARE(TicketCluster::logBytes("data", "__consumer_offsets-0"), 223U);
        QVERIFY(fs::exists("case/data/prices-0/00000000000000004040.log"));
    }

    void newerArchiveOfHostCounts()
    {
        const TicketCluster bench;
        TicketCluster::take("two-archives-two-disks");
        const std::string newer = "case/b1.tgz case/b2.tgz case/b3.tgz case/b7.tgz";
        for (const std::string& paths : {"case/a2.tgz " + newer, newer + " case/a2.tgz", std::string("case")}) {
            const CheckAnswer answer = TicketCluster::check(paths);
            QVERIFY(!answer.has("meta-mismatch"));
            QCOMPARE(answer.steps(), TicketCluster::check(newer).steps());
        }
    }

    void olderArchiveShowsWhatWasLost()
    {
        const TicketCluster bench;
        TicketCluster::take("two-archives-two-disks");
        QCOMPARE(std::system("mkdir new && cd new && tar -xzf ../case/b1.tgz && rm -r srv/kafka/logs "
                             "srv/kafka/data/*-* srv/kafka/data/.[a-z]* && "
                             "sed -i '/data.*-/d' files.txt && touch -r manifest.txt -d '+1 hour' files.txt && tar "
                             "-czf ../formatted.tgz * && rm srv/kafka/data/* && tar -czf ../empty.tgz *"),
                 0);

        const CheckAnswer formatted = TicketCluster::check("case/b1.tgz formatted.tgz");
        QCOMPARE(formatted.findings("replica-absent").size(), 8U);
        QCOMPARE(statesByNode(formatted.json()), "1:unsafe");
        QVERIFY(TicketCluster::check("case/b1.tgz empty.tgz").has("replica-log-dir-empty"));
    }

    void mergedStepsRestoreZooKeeperBroker()
    {
        const ClusterInPlace bench;
        ClusterInPlace::take("zk-empty-last-isr");
        ClusterInPlace::writeSettings("zookeeper.connect=zk:2181\nbroker.id=");
        ClusterInPlace::checkHosts("case/topics.txt");
        const Json first = ClusterInPlace::merged();
        QVERIFY(dumpHas(statesByNode(first), "2:unsafe") && !hasStartStep(first.at("steps")));
        QCOMPARE(ClusterInPlace::restoreAsPrinted(first.at("steps")), "");
        for (const char* const partition : {"orders-0", "pay-0", "prices-0"}) {
            QCOMPARE(ClusterInPlace::logBytes("kafka-2/data", partition),
                     ClusterInPlace::logBytes("kafka-1", partition));
        }

        // single-0 had no other replica, so the hold stays, and the start is the user's decision.
        ClusterInPlace::checkHosts("case/topics.txt");
        const Json second = ClusterInPlace::merged();
        QVERIFY(dumpHas(statesByNode(second), "2:unsafe"));
        const Json& steps = second.at("steps");
        QVERIFY2(steps.at(0).at("kind") == "hold" && dumpHas(steps.at(0), "Look for a copy") && hasStartStep(steps),
                 steps.dump(1).c_str());
        for (const Json& step : steps) {
            QCOMPARE(step.at("startsBroker") == true, dumpHas(step, "If you decide to give up the lost partitions"));
        }
    }

    void stoppedZooKeeperClusterGetsItsAssignments()
    {
        const ClusterInPlace bench;
        ClusterInPlace::take("zk-empty-last-isr");
        ClusterInPlace::writeSettings("zookeeper.connect=zk:2181\nbroker.id=");
        ClusterInPlace::checkHosts("--depth glance");
        const Json merged = ClusterInPlace::merged();
        QVERIFY(!dumpHas(statesByNode(merged), ":safe"));
        QVERIFY(dumpHas(merged.at("steps"), "Start brokers 1 and 3 to learn") &&
                dumpHas(merged.at("steps"), "--describe | "));
    }

    void mergedStepsRestoreVoter()
    {
        const ClusterInPlace bench;
        ClusterInPlace::takeDrill("healthy");
        fs::rename("case/kafka-1/data", "old");
        fs::create_directory("case/kafka-1/data");
        ClusterInPlace::checkHosts("--depth glance");
        const Json steps = ClusterInPlace::merged().at("steps");
        QVERIFY(dumpHas(steps, "format --cluster-id=") && dumpHas(steps, "--partition __cluster_metadata-0"));

        fs::copy("old/meta.properties", "case/kafka-1/data");
        QCOMPARE(ClusterInPlace::restoreAsPrinted(steps), "");
        ClusterInPlace::checkHosts();
        const Json after = ClusterInPlace::merged();
        QVERIFY2(statesByNode(after) == "1:safe 2:safe 3:safe", after.dump().c_str());
    }

    void mergeAgreesWithFilesOnPermission()
    {
        for (const char* const drill :
             {"b-follower-flip", "d-torn-tails", "f2-metadata-two", "h-unclean-election", "i-wiped-disk"}) {
            const ClusterInPlace bench;
            ClusterInPlace::takeDrill(drill);
            ClusterInPlace::checkHosts();
            QCOMPARE(drill + statesByNode(ClusterInPlace::merged()),
                     drill + statesByNode(ClusterInPlace::check().json()));
        }
    }

    void mergeCorrectsEditedClusterId()
    {
        const ClusterInPlace bench;
        ClusterInPlace::takeDrill("healthy");
        QCOMPARE(std::system(
                     "sed -i 's/^cluster.id=.*/cluster.id=AAAAAAAAAAAAAAAAAAAABA/' case/kafka-1/data/meta.properties"),
                 0);
        ClusterInPlace::checkHosts("--depth glance");
        const Json merged = ClusterInPlace::merged();
        QVERIFY(merged.at("causes").at(0).at("id") == "cluster-id-wrong" && !hasStartStep(merged.at("steps")));
        QVERIFY(dumpHas(merged.at("steps"), "kafka-1/data/meta.properties") &&
                !dumpHas(merged.at("steps"), "kafka-storage"));
    }

    void resultAddsOnlyOptionsToCommands()
    {
        const ClusterInPlace bench;
        ClusterInPlace::takeDrill("b-follower-flip");
        ClusterInPlace::checkHosts();

        // A result that does not describe its host has its options as text.
        QCOMPARE(std::system(R"(sed -i 's/"origin"/"other"/; s/"checkedWith":"/& added/' kafka-?.jsonl)"), 0);
        QVERIFY(dumpHas(ClusterInPlace::merged().at("steps"), " added"));

        QCOMPARE(std::system(R"(sed -i 's/"checkedWith":"/& ; echo/' kafka-?.jsonl)"), 0);
        QVERIFY(!dumpHas(ClusterInPlace::merged().at("steps"), " added"));
    }

    void shellTextInAResultStaysOutOfTheAdministratorsShell()
    {
        const ClusterInPlace bench;
        ClusterInPlace::takeDrill("healthy");
        writeFile("case/kafka-1/data/orders-0/00000000000000000000.timeindex", ofText("not an index at all"));
        ClusterInPlace::checkHosts();
        const std::string result(asText(readFile("kafka-1.jsonl")));
        const auto stepsWith = [&result](const char* pointer, const Json& value) {
            const Json::json_pointer place(pointer);
            std::string altered;
            for (const QByteArray& text : QByteArray::fromStdString(result).trimmed().split('\n')) {
                Json line = Json::parse(text.toStdString());
                if (line.contains(place)) {
                    line[place] = value;
                }
                altered += line.dump() + '\n';
            }
            writeFile("kafka-1.jsonl", ofText(altered));
            return Json(ClusterInPlace::merged().at("steps"));
        };

        QVERIFY(dumpHas(stepsWith("/logDirs/0/checkedWith", " --config 'a=; added'"), " --config 'a=; added'"));
        for (const std::string text : {"; added", "$(added)", "`added`", " > added", "'added", " --yes added"}) {
            QVERIFY2(!dumpHas(stepsWith("/logDirs/0/checkedWith", " --config a=" + text), "added"), text.c_str());
        }

        // Whatever command a step has stored, the merge prints a new check on that host.
        std::set<std::string> printed;
        for (const char* const stored : {"seglens --version; added", R"(sudo $'\x72m' 'a b')", "sudo true; added",
                                         "df $(added)", "df\nadded", "df 'open", "df -i > free.txt"}) {
            const Json step{{"kind", "advice"}, {"text", "Look."}, {"command", stored}};
            const Json all = stepsWith("/incidents/0/steps", Json::array({step}));
            QVERIFY2(dumpHas(all, "seglens check") && !dumpHas(all, "added") && !dumpHas(all, "Look."),
                     all.dump(1).c_str());
            printed.insert(all.dump());
        }
        QCOMPARE(printed.size(), 1U);
    }

    void pipedDescribeMayComeInPieces()
    {
        FILE* const tool = ::popen("printf 'Topic: orders'; sleep 0.2; echo", "r");
        const bool isText = core::continuesWithText(::fileno(tool), {});
        ::pclose(tool);
        QVERIFY(isText);
    }

    void mergeNeedsEveryProof()
    {
        const ClusterInPlace bench;
        ClusterInPlace::takeDrill("healthy");
        ClusterInPlace::checkHosts("--depth glance");
        QCOMPARE(statesByNode(ClusterInPlace::merged(), "peers"), "1:safe 2:safe 3:safe");
        QCOMPARE(statesByNode(ClusterInPlace::merged()), "1:safe 2:safe 3:safe"); // each result settles its own startup

        ClusterInPlace::checkHosts();
        QVERIFY(dumpHas(StepBench::run("report --from kafka-1.jsonl kafka-2.jsonl kafka-3.jsonl").out,
                        "No problems found. Brokers 1, 2 and 3 can be started."));
        QCOMPARE(statesByNode(ClusterInPlace::merged("kafka-1.jsonl kafka-2.jsonl")), "1:unknown 2:unknown");

        // As a result of Seglens 0.6.
        QCOMPARE(std::system("sed -i s/startPermission/other/ kafka-3.jsonl"), 0);
        QCOMPARE(statesByNode(ClusterInPlace::merged()), "1:safe 2:safe 3:unknown");
    }
};

QTEST_GUILESS_MAIN(TestReplacedDisks)
#include "tst_replaced_disks.moc"
