// Partitions whose metadata is gone. The fixture has the stages of following the printed steps on three real nodes.

#include <QTest>

#include <filesystem>
#include <set>

#include "tests/cli/scratch_copy.h"

using namespace test;

namespace {

namespace fs = std::filesystem;
using Names = std::set<std::string>;

constexpr const char* kFirstLog = "/orders-0/00000000000000000000.log";
constexpr const char* kLastLog = "/orders-0/00000000000000000060.log";
const std::vector<std::string> kNodes = {"/kafka-1", "/kafka-2", "/kafka-3"};

std::string stage(const std::string& name)
{
    return fixture("adoption/stages") + "/" + name;
}

Json checked(std::vector<std::string> args)
{
    args.insert(args.begin(), {"check", "--json"});
    return runCli(args).json();
}

/// With "adopt-" as `prefix`, the traps; otherwise all problems.
Names problemsIn(const Json& result, std::string_view prefix = "adopt-")
{
    Names ids;
    for (const Json& finding : result.at("findings")) {
        if (const std::string id = finding.at("id"); id.starts_with(prefix) && finding.at("severity") != "info") {
            ids.insert(id);
        }
    }
    return ids;
}

Json evidenceOf(const Json& result, std::string_view id)
{
    for (const Json& finding : result.at("findings")) {
        if (finding.at("id") == id) {
            return finding.at("evidence");
        }
    }
    return Json::object();
}

/// The first command of the first incident that contains `part`.
std::string commandWith(const Json& result, std::string_view part)
{
    for (const Json& step : result.at("incidents").at(0).at("steps")) {
        if (step.at("command").is_string() && mentions(step.at("command"), part)) {
            return step.at("command");
        }
    }
    return {};
}

std::map<std::string, std::string> contentOf(const std::string& dir)
{
    std::map<std::string, std::string> files;
    for (const auto& entry : fs::recursive_directory_iterator(dir)) {
        const bool large = entry.path().parent_path().filename() == "__cluster_metadata-0";
        files[entry.path()] = entry.is_regular_file() && !large ? asText(readFile(entry.path())) : "";
    }
    return files;
}

void loseMetadata(const ScratchCopy& cluster, std::span<const std::string> nodes = kNodes)
{
    for (const std::string& node : nodes) {
        fs::remove(cluster.path + node + "/__cluster_metadata-0/00000000000000000000.log");
    }
}

void copyByHand(const ScratchCopy& cluster, const std::string& partition, bool keepNewId)
{
    for (const std::string& node : kNodes) {
        const std::string dir = fs::path(cluster.path + node) / partition;
        const std::vector<std::byte> id = readFile(dir + "/partition.metadata");
        fs::remove_all(dir);
        copyTree(fs::path(stage("old") + node) / partition, dir);
        if (keepNewId) {
            writeFile(dir + "/partition.metadata", id);
        }
    }
}

void corrupt(const std::string& log)
{
    std::vector<std::byte> bytes = readFile(log);
    bytes.at(100) ^= std::byte{0x5a};
    writeFile(log, bytes);
}

} // namespace

class TestAdopt : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void stepsBeginOnlyIfNoNodeHasTheMetadata()
    {
        const ScratchCopy old(stage("old"));
        loseMetadata(old, std::span(kNodes).first(2));
        QVERIFY(!mentions(checked({old.path}).dump(), "--adopt"));
        loseMetadata(old);
        const Json result = checked({old.path});
        QVERIFY(mentions(commandWith(result, "mv "), "kafka-3-old"));
        QVERIFY(mentions(commandWith(result, "--adopt"), "kafka-3-old"));
    }

    /// A mount point cannot be renamed, and renaming a link would leave its disk unused.
    void theLogDirsThemselvesStayInPlace()
    {
        const ScratchCopy old(stage("old"));
        loseMetadata(old);
        const fs::path logDir = old.path + "/kafka-1";
        writeFile(logDir / ".kafka_cleanshutdown", {});
        const auto entries = std::distance(fs::directory_iterator(logDir), {});

        QCOMPARE(std::system(commandWith(checked({old.path}), "mv ").c_str()), 0);
        QVERIFY(fs::is_directory(logDir) && fs::is_empty(logDir));
        QCOMPARE(std::distance(fs::directory_iterator(old.path + "/kafka-1-old"), {}), entries);
    }

    /// The broker whose volume is not there may have the only replica of a partition.
    void oldFilesThatCannotBeReadAreNotLeftOut()
    {
        const ScratchCopy old(stage("old"));
        fs::remove_all(old.path + "/kafka-3");
        fs::create_directory_symlink("/no/such/volume", old.path + "/kafka-3");
        const ScratchCopy cluster(stage("prepared"));
        QCOMPARE(cluster.change("place", {"--adopt", old.path}).exitCode, 4);
    }

    void eachStageGetsTheStepsThatRemain()
    {
        const Json fresh = checked({stage("fresh"), "--adopt", stage("old")});
        QCOMPARE(problemsIn(fresh, ""), (Names{"adopt-topic", "adopt-producer-id", "adopt-leader-epoch"}));
        const std::string create = commandWith(fresh, "--create");
        QVERIFY(mentions(create, "--partitions 2 --replication-factor 3 --config retention.ms=-1 "
                                 "--config retention.bytes=-1 --topic orders"));
        QVERIFY(mentions(create, "--config cleanup.policy=compact --topic profiles"));
        QVERIFY(mentions(create, "--topic __consumer_offsets && ") && mentions(create, "--topic __transaction_state"));

        const Json created = checked({stage("created"), "--adopt", stage("old")});
        QCOMPARE(problemsIn(created, ""), (Names{"adopt-producer-id", "adopt-leader-epoch"}));
        QCOMPARE(commandWith(created, "--create"), "");
        QCOMPARE(evidenceOf(created, "adopt-leader-epoch").at("epoch").get<int>(), 3); // after three elections
        QVERIFY(!commandWith(created, "--election-type preferred").empty());
        QVERIFY(mentions(created.dump(), "so run this 2 times") && !mentions(created.dump() + create, "; do "));
        QVERIFY(!commandWith(created, "python3").empty());

        const Json prepared = checked({stage("prepared"), "--adopt", stage("old")});
        QCOMPARE(problemsIn(prepared, ""), Names{"adopt-pending"});
        QVERIFY(mentions(commandWith(prepared, "seglens place"), "--adopt"));
    }

    void oldAndNewClusterGivenTogether()
    {
        const ScratchCopy old(stage("old"));
        QCOMPARE(problemsIn(checked({old.path, stage("created")})), Names{});
        loseMetadata(old);
        QCOMPARE(problemsIn(checked({old.path, stage("created")})), (Names{"adopt-producer-id", "adopt-leader-epoch"}));
    }

    void healthyClustersRaiseNothing()
    {
        for (const char* const name : {"old", "fresh", "created", "prepared", "done"}) {
            QCOMPARE(problemsIn(checked({stage(name)}), ""), Names{});
        }
        QCOMPARE(problemsIn(checked({stage("done"), "--adopt", stage("old")})), Names{});
    }

    void trapsOfFilesCopiedByHand()
    {
        const ScratchCopy cluster(stage("created"));
        copyByHand(cluster, "orders-0", false);
        copyByHand(cluster, "payments-0", true);
        copyByHand(cluster, "__consumer_offsets-1", true);
        const Json result = checked({cluster.path, "--config", "retention.ms=604800000"});
        QCOMPARE(problemsIn(result), (Names{"adopt-topic", "adopt-producer-id", "adopt-leader-epoch", "adopt-retention",
                                            "adopt-transactions", "adopt-log-start", "adopt-group-commits"}));
        QCOMPARE(evidenceOf(result, "adopt-log-start").at("logStart").get<int>(), 10);

        QCOMPARE(std::system(commandWith(result, "mkdir").c_str()), 0);
        QVERIFY(fs::exists(cluster.path + "/kafka-2-old" + kFirstLog));
        QVERIFY(!fs::exists(cluster.path + "/kafka-2/orders-0"));
    }

    void retentionAloneIsFound()
    {
        const ScratchCopy cluster(stage("prepared"));
        copyByHand(cluster, "orders-0", true);
        QCOMPARE(problemsIn(checked({cluster.path})), Names{"adopt-log-start"});
        QVERIFY(!mentions(checked({cluster.path}).at("incidents").dump(), "lepoch-mismatch-batches"));
        QVERIFY(problemsIn(checked({cluster.path, "--config", "retention.ms=604800000"})).contains("adopt-retention"));

        QCOMPARE(cluster.change("place", {"--adopt", stage("old")}).exitCode, 0);
        QCOMPARE(problemsIn(checked({cluster.path})), Names{"adopt-group-commits"});
    }

    void placeCopiesTheBestReplicaAndCanBeUndone()
    {
        const ScratchCopy old(stage("old"));
        fs::resize_file(old.path + "/kafka-1" + kLastLog, 0);
        corrupt(old.path + "/kafka-3" + kFirstLog);
        const ScratchCopy cluster(stage("prepared"));
        fs::remove_all(cluster.path + "/kafka-2/orders-0");
        const auto oldFiles = contentOf(old.path);
        const auto before = contentOf(cluster.path);

        const CliRun placed = cluster.change("place", {"--adopt", old.path, "--json"});
        QVERIFY2(placed.exitCode == 0, placed.err.c_str());
        for (const std::string& node : kNodes) {
            for (const char* const log : {kFirstLog, kLastLog}) {
                QCOMPARE(readFile(cluster.path + node + log), readFile(stage("old") + node + log));
            }
            const std::string id = node + "/orders-0/partition.metadata";
            QCOMPARE(readFile(cluster.path + id), readFile(stage("prepared") + id));
            QVERIFY(mentions(asText(readFile(cluster.path + node + "/log-start-offset-checkpoint")), "orders 0 10\n"));
            QVERIFY(!fs::exists(cluster.path + node + "/.kafka_cleanshutdown"));
        }
        QVERIFY(contentOf(old.path) == oldFiles);
        const Json result = checked({cluster.path});
        QCOMPARE(problemsIn(result, ""), Names{"adopt-group-commits"});
        QVERIFY(mentions(commandWith(result, "--to-current"), "--group billing"));

        QCOMPARE(runCli({"undo", placed.json().at("changes").at(0).at("journal"), "--yes"}).exitCode, 0);
        QVERIFY(contentOf(cluster.path) == before);
    }

    void placeRefusesWhileDataIsAtRisk()
    {
        const auto refusal = [](const ScratchCopy& cluster, const std::string& old) {
            const auto before = contentOf(cluster.path);
            const CliRun run = cluster.change("place", {"--adopt", old});
            return run.exitCode == 4 && contentOf(cluster.path) == before ? run.err : "";
        };
        QVERIFY(mentions(refusal(ScratchCopy(stage("fresh")), stage("old")), "has no partition"));
        QVERIFY(mentions(refusal(ScratchCopy(stage("created")), stage("old")), "producer IDs"));

        const ScratchCopy cluster(stage("prepared"));
        const ScratchCopy scattered(stage("old"));
        fs::remove(scattered.path + "/kafka-1" + kFirstLog);
        fs::remove(scattered.path + "/kafka-2" + kLastLog);
        fs::remove(scattered.path + "/kafka-3" + kLastLog);
        QVERIFY(mentions(refusal(cluster, scattered.path), "incomplete"));

        const ScratchCopy begun(stage("prepared"));
        writeFile(begun.path + "/kafka-1" + kLastLog, readFile(stage("old") + "/kafka-1" + kLastLog));
        QVERIFY(mentions(refusal(begun, stage("old")), "other records"));

        const ScratchCopy old(stage("old"));
        for (const std::string& node : kNodes) {
            corrupt(old.path + node + kFirstLog);
        }
        QVERIFY(mentions(refusal(cluster, old.path), "corrupt"));

        writeFile(cluster.path + "/kafka-3" + kFirstLog,
                  readFile(stage("old") + "/kafka-3/orders-1/00000000000000000000.log"));
        QVERIFY(mentions(refusal(cluster, stage("old")), "other records"));
    }

    void strayDirectoriesAreAdopted()
    {
        const ScratchCopy old(stage("old") + "/kafka-1");
        fs::rename(old.path + "/orders-0", old.path + "/orders-0.0123456789abcdef0123456789abcdef-stray");
        const ScratchCopy broker(stage("prepared") + "/kafka-2");
        const CliRun placed = broker.change("place", {"--adopt", old.path});
        QCOMPARE(readFile(broker.path + kFirstLog), readFile(stage("old") + "/kafka-1" + kFirstLog));
        QVERIFY(mentions(placed.out, "Broker 3"));
    }

    void aStrayOfAnEarlierTopicIsNamed()
    {
        const ScratchCopy old(stage("old") + "/kafka-1");
        const std::string stray = old.path + "/orders-0.0123456789abcdef0123456789abcdef-stray";
        copyTree(old.path + "/orders-0", stray);
        const auto incidents = [&] { return checked({stage("prepared"), "--adopt", old.path}).at("incidents").dump(); };
        QVERIFY(!mentions(incidents(), "-stray"));
        writeFile(stray + "/partition.metadata", ofText("version: 0\ntopic_id: ZWFybGllci10b3BpYy1pZA"));
        QVERIFY2(mentions(incidents(), "orders-0.0123456789abcdef0123456789abcdef-stray"), incidents().c_str());
    }

    void theNextCheckKeepsTheSettings()
    {
        const Json result = checked({stage("fresh"), "--adopt", stage("old"), "--config", "log.retention.hours=1"});
        QVERIFY(mentions(commandWith(result, "seglens check"), "log.retention.hours=1"));
    }
};

QTEST_APPLESS_MAIN(TestAdopt)
#include "tst_adopt.moc"
