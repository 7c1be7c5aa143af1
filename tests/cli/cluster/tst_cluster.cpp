// report --from, on results of real brokers' log dirs.

#include <QTemporaryDir>
#include <QTest>

#include <fmt/format.h>

#include "core/io/lock.h"
#include "core/report/text/report_language.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/paths.h"

using namespace Qt::StringLiterals;

namespace {

/// The working directory has the log dirs of three nodes twice: "hosts" for the merge, and "files" for a check of all.
class HostBench : public test::StepBench {
public:
    HostBench(const std::string& cluster, const std::set<std::string>& partitions)
    {
        test::copyNodes(test::fixture(cluster), "hosts", partitions);
        test::copyNodes(test::fixture(cluster), "files", partitions);
    }

    static test::Json merged(const std::string& options = {})
    {
        for (int node = 1; node <= 3; ++node) {
            test::writeFile(fmt::format("host{}.jsonl", node),
                            test::ofText(run(fmt::format("check --jsonl hosts/kafka-{} {}", node, options)).out));
        }
        return run("report --json --from host1.jsonl host2.jsonl host3.jsonl").json();
    }

    /// The batches of each replica in order, whatever its segment boundaries are.
    static std::map<std::string, std::string> logsIn(const std::string& folder)
    {
        std::map<std::string, std::string> logs;
        const std::set<std::filesystem::path> files(std::filesystem::recursive_directory_iterator(folder), {});
        for (const std::filesystem::path& file : files) {
            if (file.extension() == ".log") {
                logs[file.parent_path().lexically_relative(folder)] += test::asText(test::readFile(file));
            }
        }
        return logs;
    }

    /// In lossless-step-loses, broker 1 cannot be elected, so a merge leaves its last batch to replication.
    static bool haveSameLogs(bool exceptForFollower)
    {
        constexpr std::size_t kBytesOfOffsets880To899 = 4321;
        auto ofFiles = logsIn("files");
        if (exceptForFollower) {
            std::string& log = ofFiles.at("kafka-1/plain-0");
            log.resize(log.size() - kBytesOfOffsets880To899);
        }
        return logsIn("hosts") == ofFiles;
    }

    /// Returns the step that stops the broker on this host, or an empty string.
    static std::string stopOf(const test::Json& steps, const std::string& host)
    {
        for (const test::Json& step : steps) {
            if (step.at("kind") == "stop" && test::mentions(step.value("text", ""), host)) {
                return step.dump();
            }
        }
        return {};
    }
};

} // namespace

class TestCluster : public QObject {
    Q_OBJECT

    QTemporaryDir results_;

    static std::string healthy(int broker)
    {
        return test::fixture("partitions/replicas") + "/broker" + std::to_string(broker);
    }
    static std::string diverged(int broker)
    {
        return test::fixture("partitions/replicas-diverged") + "/broker" + std::to_string(broker);
    }
    static std::string demo() { return test::sourceDir() + std::string("/resources/demo"); }

    static std::string checked(std::vector<std::string> args)
    {
        args.insert(args.begin(), {"check", "--jsonl"});
        return test::runCli(args).out;
    }

    /// The result of a healthy broker with other facts about its replica, which has offsets 0 to 599 in epoch 0.
    static std::string altered(int broker, const char* replica, const char* logDir = "{}")
    {
        std::string out;
        for (test::Json& line : test::runCli({"check", "--jsonl", healthy(broker)}).jsonLines()) {
            if (line.contains("logDirs")) {
                line["logDirs"][0].update(test::Json::parse(logDir));
                line["logDirs"][0]["replicas"][0].update(test::Json::parse(replica));
            }
            out += line.dump() + "\n";
        }
        return out;
    }

    std::string at(const std::string& name) const { return results_.path().toStdString() + "/" + name; }

    /// The hosts are named a, b, c...
    test::CliRun merged(const std::vector<std::string>& contents, std::vector<std::string> args = {"--json"}) const
    {
        args.insert(args.begin(), {"report", "--from"});
        char name = 'a';
        for (const std::string& content : contents) {
            args.push_back(at(name++ + std::string(".jsonl")));
            test::writeFile(args.back(), test::ofText(content));
        }
        return test::runCli(args);
    }

    /// "id host host;" for each cause above info.
    static QString problems(const test::CliRun& run)
    {
        const test::Json report = run.json();
        std::string all;
        for (const test::Json& cause : report["causes"]) {
            if (cause["severity"] != "info") {
                all += cause.value("id", "");
                for (const test::Json& host : cause["hosts"]) {
                    all += " " + host.value("host", "");
                }
                all += ";";
            }
        }
        return QString::fromStdString(all);
    }

private Q_SLOTS:
    void theFirstScreenOfAHealthyCluster()
    {
        const test::CliRun run = merged({checked({healthy(1)}), checked({healthy(2)}), checked({healthy(3)})}, {});
        QCOMPARE(run.exitCode, 0);
        QVERIFY2(run.out.starts_with("Hosts fully checked: 3 of 3. Partitions: 1, replicas: 3.\n") &&
                     test::mentions(run.out, "\nNo problems found."),
                 run.out.c_str());
    }

    void theStepsGiveWhatARepairOfAllFilesGives_data()
    {
        QTest::addColumn<QStringList>("partitions");
        const auto add = [](const char* cluster, const char* partitions) {
            QTest::newRow(cluster) << QString::fromLatin1(partitions).split(u' ');
        };
        add("clusters/compacted-from-snapshot", "comp-0");
        add("clusters/elected-idle", "idle-0 lower-0 upper-0 back-0");
        add("clusters/foreign-page-same-offsets", "zs-0");
        add("clusters/lossless-step-loses", "plain-0 rf2-2");
        add("clusters/marker-lost", "tx-1 tx-2");
        add("clusters/old-topic-dir-electable", "again-0");
        add("clusters/partition-from-old-backup", "orders-0");
        add("clusters/power-loss", "short1-0 short2-0 short3-0");
        add("clusters/tombstone-batch-corrupt", "comp-2");
        add("drills/a-leader-flip", "orders-0");
        add("drills/b-follower-flip", "orders-0");
        add("drills/b2-moved-aside-cold", "orders-0");
        add("drills/c-all-three-flipped", "orders-0");
        add("drills/d-torn-tails", "orders-0");
        add("drills/e-offsets-flip", "__consumer_offsets-1");
        add("drills/f1-metadata-one", "");
        add("drills/f2-metadata-two", "");
        add("drills/f3-metadata-salvaged", "");
        add("drills/j-segment-deleted", "orders-0");
        add("drills/l-followers-stuck", "events-0");
    }
    void theStepsGiveWhatARepairOfAllFilesGives()
    {
        QFETCH(QStringList, partitions);
        std::set<std::string> names;
        for (const QString& name : partitions) {
            names.insert(name.toStdString());
        }
        const HostBench bench(QTest::currentDataTag(), names);
        const test::Json report = HostBench::merged();
        const test::Json checked = HostBench::run("check --json files").json();
        const std::string said = report.dump(1);
        QVERIFY2(report["cluster"]["severity"] == checked["verdict"]["severity"], said.c_str());
        QVERIFY2(!test::mentions(said, "Nothing is lost"), said.c_str());
        QVERIFY2(!test::mentions(test::stepKinds(report["steps"]), "hold"), said.c_str());

        QCOMPARE(HostBench::followRepairs(report["steps"]), std::string());
        QCOMPARE(HostBench::followRepairs(checked["steps"]), std::string());
        const bool hasShortFollower = QTest::currentDataTag() == std::string("clusters/lossless-step-loses");
        QVERIFY(HostBench::haveSameLogs(hasShortFollower));
        QVERIFY(!test::mentions(test::stepKinds(HostBench::merged()["steps"]), "fetch"));
    }

    void onlyTheRepairedFilesAllowTheStart()
    {
        const test::StepBench bench;
        std::filesystem::copy(test::fixture("drills/b2-moved-aside-cold"), "hosts",
                              std::filesystem::copy_options::recursive);
        const auto gate = [] { return HostBench::merged("--depth glance")["startPermission"].dump(); };
        QVERIFY2(test::mentions(gate(), "\"unsafe\""), gate().c_str());
        QCOMPARE(HostBench::followRepairs(HostBench::merged()["steps"]), std::string());
        QVERIFY2(test::Json::parse(gate()).at("state") == "safe", gate().c_str());
    }

    void theGateSeesWhatASkippedRepairHasLeft()
    {
        const test::StepBench bench;
        std::filesystem::copy(test::fixture("drills/j-segment-deleted"), "hosts",
                              std::filesystem::copy_options::recursive);
        const test::Json steps = HostBench::merged().at("steps");
        const std::string gate = "--depth glance --also-read orders-0";
        QVERIFY2(test::mentions(steps.dump(), "--jsonl " + gate + " > "), steps.dump().c_str());

        QVERIFY(HostBench::merged(gate).at("startPermission").at("state") != "safe");
        QCOMPARE(HostBench::followRepairs(steps), std::string());
        QVERIFY(HostBench::merged(gate).at("startPermission").at("state") == "safe");
    }

    void unreadBatchesAreNotCalledIntact()
    {
        const HostBench bench("clusters/healthy-base", {"plain-0"});
        std::filesystem::remove("hosts/kafka-1/plain-0/00000000000000000140.log");
        const auto mergedWith = [](const char* depthOfThird) {
            test::writeFile("1.jsonl", test::ofText(checked({"hosts/kafka-1"})));
            test::writeFile("2.jsonl", test::ofText(checked({"hosts/kafka-2", "--depth", "glance"})));
            test::writeFile("3.jsonl", test::ofText(checked({"hosts/kafka-3", "--depth", depthOfThird})));
            return HostBench::run("report --json --from 1.jsonl 2.jsonl 3.jsonl").out;
        };

        const std::string unread = mergedWith("glance");
        QVERIFY2(test::mentions(unread, "They should be on brokers 2 and 3, whose files were not fully checked."),
                 unread.c_str());
        QVERIFY(test::mentions(mergedWith("walk"), "They are intact on broker 3."));
    }

    void aLossIsAcceptedOnlyWithAllResults()
    {
        const HostBench bench("clusters/healthy-base", {"plain-0"});
        for (int node = 1; node <= 3; ++node) {
            std::filesystem::remove(fmt::format("hosts/kafka-{}/plain-0/00000000000000000140.log", node));
        }
        const std::string ofAll = HostBench::merged()["steps"].dump();
        QVERIFY2(test::mentions(ofAll, "--accept-loss --only-offsets 140-279"), ofAll.c_str());

        const std::string ofTwo = HostBench::run("report --json --from host1.jsonl host2.jsonl").json()["steps"].dump();
        QVERIFY2(test::mentions(ofTwo, "plain-0") && !test::mentions(ofTwo, "--accept-loss"), ofTwo.c_str());
        QVERIFY2(test::mentions(ofTwo, "result from broker 3") && !test::mentions(ofTwo, "--replica"), ofTwo.c_str());
        QVERIFY2(test::stepKinds(test::Json::parse(ofTwo)).ends_with("stop hold hold"), ofTwo.c_str());
    }

    void thePreviewSeesWhatARefusedRepairHasLeft()
    {
        const test::StepBench bench;
        std::filesystem::copy(test::fixture("drills/a-leader-flip"), "hosts", std::filesystem::copy_options::recursive);
        const test::Json steps = HostBench::merged().at("steps");
        const auto ownStartup = [](const std::string& options) {
            const test::Json answer = HostBench::run("preview --json hosts/kafka-1 " + options).json();
            return answer.at("startPermission").at("brokers").at(0).value("ownStartup", "");
        };
        QCOMPARE(ownStartup(""), "safe");
        QCOMPARE(ownStartup("--repaired orders-0"), "unsafe");
        QCOMPARE(HostBench::followRepairs(steps), std::string());
        QCOMPARE(ownStartup("--repaired orders-0"), "safe");
    }

    void noRunningBrokerIsStoppedBesideAnUndecidedRepair()
    {
        const HostBench bench("clusters/healthy-base", {"plain-0", "rf2-2"});
        std::filesystem::remove("hosts/kafka-1/plain-0/00000000000000000140.log");
        test::writeFile("hosts/kafka-1/rf2-2/00000000000000000000.timeindex", test::ofText("not an index at all"));
        const auto lock = core::HeldLock::take("hosts/kafka-1/.lock", true);
        HostBench::merged();
        const std::string steps = HostBench::run("report --json --from host1.jsonl").json().at("steps").dump();
        QVERIFY2(test::mentions(steps, "seglens-collect -m SETTINGS LOGS plain-0"), steps.c_str());
        QVERIFY2(!test::mentions(steps, "seglens repair"), steps.c_str());
    }

    void anIndexNeedsNoCopy()
    {
        const HostBench bench("clusters/healthy-base", {"plain-0"});
        test::writeFile("hosts/kafka-1/plain-0/00000000000000000700.timeindex", test::ofText("not an index at all"));
        const test::Json steps = HostBench::merged()["steps"];
        QCOMPARE(test::stepKinds(steps), "stop repair check check check check start check check check check");
        QCOMPARE(HostBench::followRepairs(steps), std::string());
        QVERIFY(HostBench::problems("hosts").empty());
    }

    void foreignBatchesWithHigherOffsetsAreNotCopied()
    {
        const HostBench bench("clusters/healthy-base", {"plain-0"});
        const std::string log = "hosts/kafka-1/plain-0/00000000000000000700.log";
        std::vector<std::byte> bytes = test::readFile(log);
        const auto foreign =
            test::readFile(test::fixture("clusters/healthy-base") + "/kafka-1/zs-1/00000000000000000000.log");
        std::copy_n(foreign.begin() + 8192, 4096, bytes.begin() + 8192);
        test::writeFile(log, bytes);
        const test::Json report = HostBench::merged();
        QCOMPARE(HostBench::followRepairs(report["steps"]), std::string());
        QVERIFY(HostBench::logsIn("hosts") == HostBench::logsIn("files"));
    }

    void wholeCopiesShowALostCompactedSegment()
    {
        const HostBench bench("clusters/healthy-base", {"comp-2"});
        std::filesystem::remove("hosts/kafka-1/comp-2/00000000000000001000.log");
        const std::string log = "hosts/kafka-1/comp-2/00000000000000000000.log";
        std::vector<std::byte> bytes = test::readFile(log);
        bytes.at(649) ^= std::byte{0x5a};
        test::writeFile(log, bytes);
        QCOMPARE(HostBench::followRepairs(HostBench::merged()["steps"]), std::string());
        QVERIFY(HostBench::problems("hosts").empty());
    }

    void runningBrokersAreStoppedOneAtATime()
    {
        const HostBench bench("drills/c-all-three-flipped", {"orders-0"});
        const auto lockOf = [](int node) {
            return core::HeldLock::take(fmt::format("hosts/kafka-{}/.lock", node), true);
        };
        const std::array locks{lockOf(1), lockOf(2), lockOf(3)};
        const test::Json steps = HostBench::merged()["steps"];
        QCOMPARE(QString::fromStdString(test::stepKinds(steps)).remove(u"fetch "_s),
                 u"stop repair check check check check start "_s.repeated(3) + u"check check check check"_s);
        QVERIFY2(!HostBench::stopOf(steps, "host2").empty(), steps.dump().c_str());

        const test::Json reversed = HostBench::run("report --json --from host3.jsonl host2.jsonl host1.jsonl").json();
        const std::string all = reversed.at("steps").dump();
        QVERIFY2(all.find("Stop the broker on host1") < all.find("Stop the broker on host3"), all.c_str());
    }

    void aStopThatEndsTheQuorumSaysSo()
    {
        const HostBench bench("drills/a-leader-flip", {"orders-0"});
        const auto first = core::HeldLock::take("hosts/kafka-1/.lock", true);
        const auto second = core::HeldLock::take("hosts/kafka-2/.lock", true);
        const std::string stop = HostBench::stopOf(HostBench::merged()["steps"], "host1");
        QVERIFY2(test::mentions(stop, "quorum") && test::mentions(stop, "majority"), stop.c_str());
    }

    void withoutMetadataAnUncheckedHostMayHaveTheRecords()
    {
        const std::vector results{altered(1, R"({"damage":{"holes":[100,120,500,0]}})"),
                                  altered(2, R"({"damage":{"holes":[100,140,900,0]}})")};
        // The warning has no id, and the user must not miss it.
        const std::string warning = "Do not accept any loss";
        QVERIFY(!test::mentions(merged(results).out, warning));
        const std::string withUnchecked = merged({results[0], results[1], ""}).out;
        QVERIFY(test::mentions(withUnchecked, warning) && test::mentions(withUnchecked, "result from c"));
    }

    void resultsOfTheLastVersionStillGiveSteps()
    {
        const std::string stored = test::fixture("stored/results-0.2.0");
        const test::Json own = merged({}, {"--json", stored + "/demo.jsonl"}).json()["causes"][0]["steps"];
        QCOMPARE(test::stepKinds(own), "stop repair check start check check");
        QVERIFY(!test::mentions(own.dump(), "Nothing is lost"));

        const HostBench bench("clusters/lossless-step-loses", {"plain-0", "rf2-2"});
        for (const std::string name : {"host1.jsonl", "host2.jsonl", "host3.jsonl"}) {
            std::filesystem::copy(std::filesystem::path(stored) / name, name);
        }
        QString report =
            QString::fromStdString(HostBench::run("report --json --from host1.jsonl host2.jsonl host3.jsonl").out);
        report.replace(u"/tmp/seglens-0.2"_s, u"hosts"_s);
        QCOMPARE(HostBench::followRepairs(test::Json::parse(report.toStdString())["steps"]), std::string());
        QCOMPARE(HostBench::followRepairs(HostBench::run("check --json files").json()["steps"]), std::string());
        QVERIFY(HostBench::haveSameLogs(/*exceptForFollower=*/true));
    }

    void theCheckOnAHostGetsWhatItsResultWasMadeWith()
    {
        const HostBench bench("drills/a-leader-flip", {"orders-0"});
        HostBench::merged();
        test::writeFile("server.properties", test::ofText("node.id=1\nlog.index.interval.bytes=4096\n"));
        test::writeFile(
            "host1.jsonl",
            test::ofText(HostBench::run("check --jsonl hosts/kafka-1 server.properties --release 4.1").out));
        const std::string steps =
            HostBench::run("report --json --from host1.jsonl host2.jsonl host3.jsonl").json()["steps"].dump();
        QVERIFY2(test::mentions(steps, "/server.properties --release 4.1"), steps.c_str());
    }

    void oldLeaderDivergesWhereTheNewEpochStarts()
    {
        // The real one had not committed these records, so only producers with acks=1 can lose them.
        const test::ScratchCopy brief(diverged(3));
        test::runCli({"truncate", brief.path + "/orders-0", "--to-offset", "732", "--backup", at("unseen"), "--yes"});
        QCOMPARE(merged({checked({brief.path}), checked({diverged(1)}), checked({diverged(2)})}).exitCode, 1);
        const test::ScratchCopy committed(diverged(3));
        committed.write("replication-offset-checkpoint", "0\n1\norders 0 730\n");
        const test::CliRun run = merged({checked({committed.path}), checked({diverged(1)}), checked({diverged(2)})});
        QCOMPARE(run.exitCode, 1);
        QCOMPARE(problems(run), u"replica-diverged a;"_s);
        QVERIFY(test::mentions(run.out, "b:orders-0 at offset 726"));
    }

    void oneCauseIsShownOnceAndWorstFirst()
    {
        const std::string corruptIndex = checked({demo()});
        const test::CliRun run = merged({checked({healthy(1)}), checked({diverged(2)}), corruptIndex, corruptIndex});
        QCOMPARE(problems(run), u"idx-positions-not-increasing c d;replica-behind a;"_s);
        QVERIFY(test::mentions(run.out, "600 instead of 816"));
        QVERIFY(test::mentions(run.out, "same node ID as"));
    }

    void runningBrokersAreNotBlamedForTiming()
    {
        // The first lags, and the second differs only above its high watermark of 721.
        for (const std::string& logDir : {healthy(1), diverged(3)}) {
            const test::ScratchCopy copy(logDir);
            const auto lock = core::HeldLock::take(copy.path + "/.lock", true);
            const test::CliRun run = merged({checked({copy.path}), checked({diverged(2)})});
            QVERIFY(!problems(run).contains(u"replica-"));
            const std::string notes = run.json()["cluster"]["notes"].dump();
            QCOMPARE(test::mentions(notes, "orders-0 on a") && test::mentions(notes, "216 offsets"),
                     logDir == healthy(1));
        }
    }

    void comparesOnlyWhatIsComparable()
    {
        const auto against = [this](const char* replica, const char* logDir = "{}") {
            return merged({checked({healthy(1)}), altered(2, replica, logDir)});
        };
        const char* const newEpoch = "{\"epochs\":[0,0,1,500]}";
        QCOMPARE(problems(against(newEpoch, "{\"running\":true}")), u"replica-diverged a;"_s);
        QCOMPARE(problems(against(newEpoch, "{\"clusterId\":\"other\"}")), QString());
        QCOMPARE(problems(against("{\"epochs\":[0,0,1,600]}")), QString());
        QCOMPARE(problems(against("{\"epochs\":[0,300],\"logStart\":300}")), QString());
        // Compaction keeps the last batch, so a log that has reached the same end would know epoch 1.
        QCOMPARE(problems(against("{\"epochs\":[0,0,1,500],\"cleanedTo\":600}")), u"replica-diverged a;"_s);
        QCOMPARE(problems(against("{\"logEnd\":700}")), QString()); // above the high watermark
        QVERIFY(test::mentions(against("{\"topicId\":\"other\"}").out, "different topic IDs"));
        const auto warnsOfDivergence = [&](const char* replica) {
            return test::mentions(against(replica).json()["cluster"]["notes"].dump(), "divergence");
        };
        QVERIFY(warnsOfDivergence("{\"epochs\":[]}") && !warnsOfDivergence("{}"));
    }

    void corruptReplicaDoesNotAccuseTheOthers()
    {
        const test::ScratchCopy copy(healthy(2));
        copy.write("orders-0/leader-epoch-checkpoint", "0\n2\n0 0\n9 300\n");
        const test::CliRun run = merged({checked({healthy(1)}), checked({copy.path})});
        QCOMPARE(problems(run), u"lepoch-mismatch-batches b;"_s);
    }

    void truncatedResultIsNotChecked()
    {
        const std::string whole = checked({healthy(1)});
        for (std::size_t size = 0; size + 1 < whole.size(); ++size) {
            if (size % 97 == 0 || whole[size] == '}' || whole[size] == '\n' || whole[size - 1] == '\n') {
                const test::CliRun run = merged({whole, whole.substr(0, size)});
                QCOMPARE(run.exitCode, 1);
                QVERIFY(run.json()["hosts"][1]["status"] == "not-checked");
            }
        }
        const std::string corrupt = checked({demo()});
        QCOMPARE(problems(merged({corrupt.substr(0, corrupt.find("{\"verdict"))})),
                 u"idx-positions-not-increasing a;"_s);
    }

    void unusableResultGivesItsReason()
    {
        const std::string whole = checked({healthy(1)});
        const std::pair<std::string, const char*> cases[] = {
            {"", "empty"},
            {"ssh: no route to host\n", "not the output"},
            {"{\"error\":\"unreachable\"}", "unreachable"},
            {test::runCli({"info", "--jsonl", healthy(1)}).out, "not the output"},
            {checked({at("absent")}), "absent"},
            {whole + whole, "more than one"},
            {std::string(1'000'000, '['), "too large"},
        };
        for (const auto& [content, reason] : cases) {
            const test::Json host = merged({content}).json()["hosts"][0];
            QVERIFY2(host["status"] == "not-checked" && test::mentions(host.value("reason", ""), reason),
                     host.dump().c_str());
            QVERIFY2(test::mentions(merged({content}, {}).out, reason), reason);
        }
        QVERIFY(test::mentions(merged({"{\"error\":\"unreachable\"}"}, {}).out, "unreachable."));
        QVERIFY(merged({whole}, {"--json", at("absent.jsonl")}).json()["hosts"][0]["status"] == "not-checked");
    }

    void theHeadlineSaysThatNoHostWasChecked()
    {
        QVERIFY(test::mentions(merged({""}, {}).out, "\nNo host was checked."));
    }

    void restrictedCheckIsNotHealthy()
    {
        QVERIFY(merged({checked({healthy(1), "--depth", "glance"})}).json()["hosts"][0]["status"] == "partial");
        QVERIFY(merged({checked({demo(), "--limit", "0"})}).json()["cluster"]["severity"] == "wrong");
    }

    void hostileTextStaysText()
    {
        const std::string hostile = "{\"error\":\"<script>\\u001b[2J[a](b)\\nNo problems\"}";
        QVERIFY(test::mentions(merged({hostile}, {"-o", at("r.html")}).out, "\\x1b[2J[a](b)\\x0aNo"));
        QVERIFY(test::mentions(test::asText(test::readFile(at("r.html"))), "&lt;script&gt;"));
        merged({hostile}, {"-o", at("r.md")});
        QVERIFY(!test::mentions(test::asText(test::readFile(at("r.md"))), "[a](b)"));
    }

    void aDashPrintsOnlyTheMarkdown()
    {
        const std::string page = merged({checked({demo()})}, {"-o", "-", "--ticket", "K-1"}).out;
        QVERIFY2(page.starts_with("# ") && test::mentions(page, "K-1"), page.c_str());
    }

    void theReportToForwardIsInBothLanguages()
    {
        merged({checked({demo()})}, {"-o", at("r.md"), "--lang", "zh_CN", "--ticket", "K-1", at("absent.jsonl")});
        const std::string page = test::asText(test::readFile(at("r.md")));
        for (const char* const words : {"K-1", "## 原因", "日志段 1700", "处理步骤", "absent.jsonl"}) {
            QVERIFY2(test::mentions(page, words), (words + page).c_str());
        }
        QVERIFY2(!test::mentions(page, at("")) && !test::mentions(page, "Consumers of orders-0"), page.c_str());
        const auto inChinese = [](const std::string& text) {
            return core::reportLanguage("zh_CN").text(core::storedSentence(text));
        };
        for (const char* const stored :
             {"CRC mismatch in the batch at position 0 of segment 0: stored DD6C8D7F, computed B93ABDCD.",
              "Offset gap between segments (orders-0/0.log), and 1 more finding.",
              "server.log, line 2: \"Halting. Now\". The data files confirm this."}) {
            const QString words = QString::fromStdString(inChinese(stored));
            QVERIFY2(!words.contains(u"segment") && !words.contains(u"line") && !words.contains(u"confirm"),
                     qPrintable(words));
        }
        for (const std::string& unknown :
             {std::string("Timeline of something else entirely"), std::string(2000, '.') + " of a of b"}) {
            QCOMPARE(inChinese(unknown), unknown);
        }
    }

    void wrongUsage()
    {
        test::writeFile(at("in.json"), test::ofText("kept"));
        QCOMPARE(merged({}, {at("in.json"), "-o", at("./in.json")}).exitCode, 2);
        QCOMPARE(merged({""}, {"-o", at("r.txt")}).exitCode, 2);
        QCOMPARE(merged({""}, {"--release", "3.9"}).exitCode, 2);
        QCOMPARE(test::runCli({"report", demo()}).exitCode, 2);
    }
};

QTEST_APPLESS_MAIN(TestCluster)
#include "tst_cluster.moc"
