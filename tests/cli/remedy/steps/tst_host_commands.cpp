// The commands of the steps: how they are written for each place, and that they do what their step says.

#include <QTest>

#include <fmt/format.h>

#include "core/case/commands/command_fact.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/catalogue/stored_wording.h"
#include "core/remedy/steps/procedure/replay_command.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/paths.h"
#include "tests/support/tools.h"

class TestHostCommands : public QObject {
    Q_OBJECT

    using Json = test::Json;
    using Commands = std::vector<std::string>;

    std::unique_ptr<test::StepBench> bench_;

    /// The stand-in for sudo drops the words that switch the user.
    static bool succeeds(const std::string& command)
    {
        const std::string script =
            fmt::format(R"(export SEGLENS_CONTAINER=no; sudo() {{ [ $1 = -u ] || shift 2; shift 2; "$@"; }}; )"
                        R"(ssh() {{ eval "$2"; }}; )"
                        "({}) >out 2>&1 || ! cat out",
                        command);
        return std::system(script.c_str()) == 0;
    }

    static Json stepsOf(const std::string& paths)
    {
        return test::StepBench::run("check --json " + paths).json().at("steps");
    }

    static Commands commandsWith(const std::string& part, const Json& steps)
    {
        Commands found;
        for (const Json& step : steps) {
            if (step.at("command").is_string() && test::mentions(step.at("command").get<std::string>(), part)) {
                found.push_back(step.at("command"));
            }
        }
        return found;
    }

    static std::string recorded(const std::string& name) { return test::fixture("ticket/" + name) + '/' + name; }

    static void setUpHost(const std::string& host, const std::string& logDir, int node = 1)
    {
        QVERIFY(succeeds(
            fmt::format("mkdir -p {0}/seglens && ln -s '{1}/bin/seglens' {0}/seglens && printf '%s\\n' "
                        "process.roles=broker,controller node.id={2} log.dirs=$PWD/{0}/data >{0}/server.properties",
                        host, test::buildDir(), node)));
        test::copyTree(logDir, host + "/data");
    }

    /// Writes HOST.tgz.
    static bool collect(const std::string& host, const std::string& names)
    {
        return succeeds(fmt::format("sh seglens-collect -m -o {0}.tgz {0}/server.properties - {1}", host, names));
    }

    static std::string zeroing(const std::string& file, int from, int bytes)
    {
        return fmt::format("dd if=/dev/zero of={} bs=1 seek={} count={} conv=notrunc", file, from, bytes);
    }

    /// The steps for the archive from a container, after sed has run `edit` on its manifest.
    static Json stepsWithManifest(const std::string& edit)
    {
        const std::string archive = recorded("container-steps") + "/kafka.tgz";
        const bool isEdited = succeeds(
            fmt::format("mkdir -p sent && tar -xf '{}' -C sent && sed -i '{}' sent/manifest.txt", archive, edit));
        return isEdited ? stepsOf("sent --source crashed") : Json::array();
    }

private Q_SLOTS:
    void init()
    {
        bench_ = std::make_unique<test::StepBench>();
        std::filesystem::copy(test::sourceDir() + "/packaging/seglens-collect", "seglens-collect");
    }

    void cleanup() { bench_.reset(); }

    void anArgumentIsNeverInterpreted()
    {
        core::Command command("mv %1 %2", {core::word::path("-m"), core::word::value("a && HOST:PORT %1")});
        command.andThenApart(core::Command("kafka-topics.sh HOST:PORT"));
        command = core::commandOfFact(core::arg::text(core::commandFact(command)));
        command.fillIn("HOST:PORT", "b:9092").place = {.kafkaToolsFolder = "/usr/bin", .kafkaToolsSuffix = ""};

        QCOMPARE(core::render(command), "mv ./-m 'a && HOST:PORT %1' && /usr/bin/kafka-topics b:9092");
        QVERIFY(!command.has("-m") && !command.leavesOpen("HOST:PORT"));
        QCOMPARE(command.actions().size(), 2U);
    }

    /// If this fails after a rewording, add the new words to stored_wording.cpp.
    void eachExportOfAChainGetsItsOwnFile()
    {
        core::Command chain;
        for (const std::string dir : {"a-0", "b-0"}) {
            core::Command records("seglens records %1", {core::word::path(dir)});
            records.outputFile = dir + ".jsonl";
            chain.andThen(records);
        }
        chain.place = {.kind = core::CommandPlace::Kind::Host, .user = "kafka"};
        QCOMPARE(core::render(chain), "sudo -u kafka seglens records a-0 > a-0.jsonl && "
                                      "sudo -u kafka seglens records b-0 > b-0.jsonl");
    }

    void anExportIsReplayedTopicByTopic()
    {
        const auto replaysOf = [](const std::string& path, const std::vector<std::string>& dirs) {
            const core::Command records("seglens records %1 --jsonl > %2-7.jsonl",
                                        {core::word::path(path), core::word::value("a b")});
            Commands rendered;
            for (const core::Command& each :
                 core::replayCommandsOf(core::withCommand({.exportedDirs = dirs}, records))) {
                rendered.push_back(core::render(each));
            }
            return rendered;
        };
        const std::string replay = "seglens-replay 'a b'-7.jsonl --bootstrap-server HOST:PORT";
        QCOMPARE(replaysOf("data/a-0", {}), Commands{replay});
        QCOMPARE(replaysOf("data/__consumer_offsets-3", {}), Commands());
        QCOMPARE(replaysOf("data", {"__consumer_offsets-3", "a-0", "a-2", "b-1"}),
                 (Commands{replay + " --only a-0 --only a-2", replay + " --only b-1"}));
    }

    void aMergeKnowsTheCurrentWording()
    {
        for (const core::CheckInfo& check : core::allChecks()) {
            for (const core::FindingText& variant : core::checkRow(check.id).variants) {
                if (variant.title != nullptr && variant.traits.hasAny(variant.traits)) {
                    QVERIFY2(core::traitsOfStoredTitle(check.id, variant.title).hasAny(variant.traits), variant.title);
                }
            }
        }
        QVERIFY(core::isStoredFixByFetching(core::checkRow("replica-absent").text.fix.how));
    }

    void aContainerHasNoSudoAndALastingBackup()
    {
        // An earlier collector's archive shows its container only by the name of the host.
        for (const char* const edit : {"", "s/^host:.*/container: yes/"}) {
            const Json steps = stepsWithManifest(edit);
            QVERIFY(commandsWith("sudo", steps).empty() && test::mentions(steps.dump(), "helper container"));
            QVERIFY(commandsWith(" repair ", steps).at(0).ends_with(" --backup /seglens/backup"));
            QVERIFY(commandsWith(" report ", steps).at(0).ends_with(" --backup /seglens/backup > report.md"));
        }
    }

    void theUserNeedsNoAccountAndIsNotRoot()
    {
        const Json numeric = stepsWithManifest("s/^host:.*/host: kafka-1/");
        QVERIFY(commandsWith(" repair ", numeric).at(0).starts_with("sudo setpriv --reuid=1001 --regid="));
        const Json ofRoot = stepsWithManifest("s/^host:.*/host: kafka-1/; s/^user:.*/user: root/");
        QVERIFY(commandsWith(" repair ", ofRoot).at(0).starts_with("sudo -u KAFKA_USER "));
    }

    void theLargestFilesAreListedWithBusyBox()
    {
        if (!test::isInstalled("busybox")) {
            QSKIP("busybox is not installed");
        }
        const std::string command = commandsWith("du ", stepsOf(test::fixture("account/disk-full"))).at(0);

        // The stand-in for du spares reading a whole disk, and shows which one was meant.
        QVERIFY(succeeds(
            fmt::format("mkdir bin LOG_DIR && busybox --install -s bin && du() {{ echo 9 a; echo 10 $2; }} && test "
                        "\"$(PATH=$PWD/bin; {} | head -n 1)\" = \"10 $(df --output=target . | tail -n 1)\"",
                        command)));
    }

    // The log ends at offset 2,700, and the broker's high watermark is 2,900.
    void theLostEndOfALiveCopyIsAcceptedWithItsBound()
    {
        const Json steps = stepsOf(recorded("accept-is-lossless") + " --source live-copy");
        QCOMPARE(commandsWith(" repair ", steps).size(), 1U);
        QCOMPARE(commandsWith("--partition single-0 --accept-loss --only-offsets 2700-2899 ", steps).size(), 1U);
    }

    // The zeroed page hits three batches of 15 records from offset 14,235 on.
    void aLossAtHandIsBounded()
    {
        setUpHost("host", recorded("zero-page") + "/dmg");
        const std::string repair = commandsWith("--accept-loss", stepsOf("host/data")).at(0);
        QVERIFY2(repair.ends_with("--only-offsets 14235-14279"), repair.c_str());

        QVERIFY(succeeds(zeroing("host/data/payments-0/00000000000000000000.log", 70, 30)));
        QVERIFY(succeeds("host/seglens/" + repair + " --yes; test $? = 4"));
    }

    void rootFilesAndPartitionsAreRepairedInTurn()
    {
        setUpHost("host", recorded("moved-and-kept-files") + "/before");
        QVERIFY(succeeds("cd host/data && echo x >replication-offset-checkpoint && printf abc "
                         ">>tx-0/00000000000000000000.index && " +
                         zeroing("cut-0/00000000000000000000.log", 20480, 4096)));
        QVERIFY(collect("host", "cut-0 tx-0"));

        const Commands repairs = commandsWith(" repair ", stepsOf("host.tgz"));
        QCOMPARE(repairs.size(), 3U);
        for (const std::string& repair : repairs) {
            QVERIFY2(test::mentions(repair, " --finding ") || test::mentions(repair, " --partition "), repair.c_str());
            QVERIFY(succeeds(repair + " --yes"));
        }

        // Only the high watermarks stay degraded, until the broker has run.
        QCOMPARE(test::StepBench::run("check host/data --backup host/seglens/backup --fail-on wrong").exitCode, 0);
    }

    void aSegmentAloneGetsNoRepair()
    {
        const Json steps = stepsOf(recorded("one-segment") + "/seg.tgz");
        QVERIFY2(commandsWith(" repair ", steps).empty() && commandsWith(" report ", steps).size() == 1,
                 steps.dump().c_str());
    }

    void aRestoreNeedsThePartitionOfEveryReplica()
    {
        const std::string segment = "rf2-0/00000000000000000000.log";
        for (const int node : {1, 2, 3}) {
            setUpHost(fmt::format("k{}", node),
                      fmt::format("{}/kafka-{}", test::fixture("clusters/healthy-base"), node), node);
        }
        QVERIFY(succeeds("cp k2/data/" + segment + " intact && " + zeroing("k2/data/" + segment, 70, 30)));
        QVERIFY(collect("k1", "") && collect("k2", "rf2-0") && collect("k3", ""));
        QVERIFY(commandsWith(" repair ", stepsOf("k1.tgz k2.tgz k3.tgz --source crashed")).empty());

        const std::string peer = std::filesystem::exists("k1/data/rf2-0") ? "k1" : "k3";
        QVERIFY(succeeds("rm " + peer + ".tgz") && collect(peer, "rf2-0"));
        const Json steps = stepsOf("k1.tgz k2.tgz k3.tgz --source crashed");
        QVERIFY2(commandsWith(" --lossless ", steps).size() == 1, steps.dump().c_str());
        QVERIFY(succeeds(commandsWith("ssh ", steps).at(0)));
        QVERIFY(succeeds(commandsWith(" repair ", steps).at(0) + " --yes"));
        QVERIFY(succeeds("cmp intact k2/data/" + segment));
    }

    void twoCopiesOfAHostGetOneRepair()
    {
        setUpHost("host", recorded("zero-page") + "/dmg");
        QVERIFY(collect("host", "payments-0") &&
                succeeds("mkdir both && mv host.tgz both && tar -cf both/plain.tar -C host data"));
        const Json steps = stepsOf("both");
        QVERIFY2(commandsWith(" --accept-loss ", steps).size() == 1, steps.dump().c_str());
        QVERIFY(commandsWith("KAFKA_USER", steps).empty());
    }

    // Both archives are of a node 1, but of different clusters.
    void namesakesKeepTheirOwnPaths()
    {
        const Json steps = stepsOf(fmt::format("{0}/collector.tgz {0}/tar.tgz", recorded("tar-hard-links")));
        const Commands ofCollected = commandsWith(" /srv/kafka/data ", steps);
        QVERIFY(!ofCollected.empty() && !commandsWith("/srv/kafka/meta", steps).empty());
        for (const std::string& command : ofCollected) {
            QVERIFY2(!test::mentions(command, "disk 1"), command.c_str());
        }
    }

    // users-0 is compacted, so its single .log.deleted files are refused as copies.
    void segmentsThatWereAboutToBeDeletedComeBack()
    {
        test::copyTree(test::fixture("account/old-segments-deleted-spread"), "case");
        for (int round = 0; round < 2; ++round) {
            for (const std::string& command : commandsWith("", stepsOf("case"))) {
                if (command.starts_with("seglens repair ")) {
                    QVERIFY(succeeds(fmt::format("'{}'/bin/{} --yes", test::buildDir(), command)));
                } else if (command.starts_with("mv -n ")) {
                    QVERIFY(succeeds(command));
                }
            }
        }
        QVERIFY(succeeds("find case -path '*/kafka-2/users-0/00000000000000000000.log' | grep ."));
        const test::CliRun closing = test::StepBench::run("check case");
        QCOMPARE(closing.exitCode, 0);
        QVERIFY2(!test::mentions(closing.out, "Lost:"), closing.out.c_str());
    }
};

QTEST_GUILESS_MAIN(TestHostCommands)
#include "tst_host_commands.moc"
