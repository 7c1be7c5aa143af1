// Follows the printed steps on the log dirs of real clusters. What each replica must hold afterwards are the bytes that
// the brokers wrote, and the offsets are those of tests/data/README.md.

#include <QTest>
#include <QtEndian>

#include <filesystem>
#include <fmt/format.h>

#include "core/case/open_case.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/io/lock.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/steps/advise.h"
#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"
#include "tests/support/change_bench.h"
#include "tests/support/paths.h"
#include "tests/support/repair_bench.h"

using test::CheckAnswer;
using test::CliRun;
using test::Json;
using test::mentions;

namespace {

namespace fs = std::filesystem;

constexpr const char* kPaths = "kafka-1 kafka-2 kafka-3";

std::string replicaOf(int node, const std::string& partition, const std::string& cluster = {})
{
    return fmt::format("{}/kafka-{}/{}", cluster.empty() ? "." : test::fixture("clusters/" + cluster), node, partition);
}

std::string logOf(const std::string& replica, int base)
{
    return fmt::format("{}/{:020}.log", replica, base);
}

/// All batches of a replica in order, whatever its segment boundaries are.
std::string logBytes(const std::string& replica)
{
    std::set<fs::path> logs;
    for (const auto& entry : fs::directory_iterator(replica)) {
        if (entry.path().extension() == ".log") {
            logs.insert(entry.path());
        }
    }
    std::string all;
    for (const fs::path& log : logs) {
        all += test::asText(test::readFile(log));
    }
    return all;
}

std::string healthyBytes(int node, const std::string& partition)
{
    return logBytes(replicaOf(node, partition, "healthy-base"));
}

void overwrite(const std::string& file, std::size_t pos, std::string_view bytes)
{
    std::string content(test::asText(test::readFile(file)));
    test::writeFile(file, test::ofText(content.replace(pos, bytes.size(), bytes)));
}

/// The batches that do not reach into the page.
std::string withoutPage(const std::string& log, std::size_t page, std::size_t pageBytes = 4096)
{
    std::string kept;
    for (std::size_t pos = 0; pos < log.size();) {
        const std::size_t size = 12 + qFromBigEndian<quint32>(log.data() + pos + 8);
        kept += pos + size <= page || pos >= page + pageBytes ? log.substr(pos, size) : "";
        pos += size;
    }
    return kept;
}

void replaceInFile(const std::string& file, const std::string& from, const std::string& to)
{
    std::string content(test::asText(test::readFile(file)));
    test::writeFile(file, test::ofText(content.replace(content.find(from), from.size(), to)));
}

void removeSegments(const std::string& replica, int first, int last)
{
    std::vector<fs::path> files;
    for (const auto& entry : fs::directory_iterator(replica)) {
        const std::string base = entry.path().stem();
        if (base >= fmt::format("{:020}", first) && base <= fmt::format("{:020}", last)) {
            files.push_back(entry.path());
        }
    }
    for (const fs::path& file : files) {
        fs::remove(file);
    }
}

/// The working directory holds these partitions of a cluster's nodes, with their root files and metadata logs.
class ClusterBench : public test::StepBench {
public:
    ClusterBench(const std::string& cluster, const std::set<std::string>& partitions)
    {
        test::copyNodes(test::fixture("clusters/" + cluster), {}, partitions);
    }

    static std::string screen(const std::string& paths = kPaths)
    {
        return QString::fromStdString(run("check " + paths).out).simplified().toStdString();
    }

    static CheckAnswer answer(const std::string& paths = kPaths) { return CheckAnswer(run("check --json " + paths)); }
    static Json steps(const std::string& paths = kPaths) { return answer(paths).steps(); }

    /// Returns "id replica" for the cause of the worst incident, followed by the offsets that this replica lacks, or by
    /// the number of records that a startup can discard because of it.
    static std::string worstProblem(const std::string& paths = kPaths)
    {
        const CheckAnswer checked = answer(paths);
        const Json& incident = checked.json().at("incidents").at(0);
        const Json& cause = test::causeOf(incident, checked.json());
        const fs::path replica = fs::path(cause.value("path", "")).filename() / cause.value("dir", "");
        std::string problem = cause.value("id", "") + ' ' + replica.string();

        const Json& evidence = cause.at("evidence");
        if (const int discarded = checked.loss().at("discarded"); discarded > 0) {
            problem += fmt::format(" discards {} ({})", discarded, incident.value("certainty", ""));
        } else if (evidence.contains("firstMissing")) {
            const int first = evidence.at("firstMissing");
            problem += fmt::format(" lacks {}-{}", first, first + evidence.value("missingOffsets", 0) - 1);
        }
        return problem;
    }

    /// Returns the only repair step, or an empty object if there is none or more than one.
    static Json onlyRepair(const std::string& paths = kPaths)
    {
        std::vector<Json> repairs = steps(paths);
        std::erase_if(repairs, [](const Json& step) { return step.at("kind") != "repair"; });
        return repairs.size() == 1 ? repairs.front() : Json::object();
    }

    /// Runs the repairs as printed, and then the check. Returns the first that fails, with its output.
    static std::string followAll(const std::string& paths = kPaths)
    {
        Json own = Json::array();
        for (const Json& step : steps(paths)) {
            if (step.at("kind") == "repair" || step.at("kind") == "check") {
                own.push_back(step);
            }
        }
        return own.empty() ? "no steps" : follow({{"steps", own}});
    }
};

/// The snapshot's first 400 offsets, followed by what a follower fetches from the cleaned leader.
void catchUpFromSnapshot()
{
    const std::string replica = replicaOf(3, "comp-0");
    const std::string cleaned = logBytes(replicaOf(2, "comp-0"));
    test::writeFile(logOf(replica, 400), test::ofText(cleaned.substr(25305))); // the batch at offset 420
    test::StepBench::run("rebuild " + replica + " --only index,timeindex,snapshot --yes");
}

} // namespace

#define VERIFY_SAYS(text, part) QVERIFY2(mentions(text, part), std::string(text).c_str())

class TestRehearsedSteps : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theStepsRestoreWhatTheBrokersWrote_data()
    {
        QTest::addColumn<QString>("partition");
        QTest::addColumn<int>("node");
        QTest::addColumn<QString>("problem");
        QTest::addColumn<QString>("said"); // what only the text says
        const auto add = [](const char* cluster, const char* partition, int node, const char* problem,
                            const char* said) {
            QTest::newRow(cluster) << QString::fromLatin1(partition) << node << QString::fromLatin1(problem)
                                   << QString::fromLatin1(said);
        };
        add("compacted-from-snapshot", "comp-0", 3, "replica-incomplete kafka-3/comp-0",
            "20 keys (the first is \"u0\" at offset 0)");
        add("tombstone-batch-corrupt", "comp-2", 3, "replica-incomplete kafka-3/comp-2", "whole replica");
        add("foreign-page-same-offsets", "zs-0", 1, "replica-incomplete kafka-1/zs-0 lacks 3300-3639",
            "brokers 2 and 3");
        add("old-topic-dir-electable", "again-0", 3, "replica-absent kafka-3/again-0 discards 300 (proven)", "");
        add("partition-from-old-backup", "orders-0", 1, "replica-incomplete kafka-1/orders-0 lacks 2020-8199",
            "brokers 2 and 3");
        add("power-loss", "short1-0", 1, "replica-behind kafka-1/short1-0 discards 20 (inferred)",
            "running throughout the copy?");
        add("elected-idle", "idle-0", 2, "replica-behind kafka-2/idle-0 discards 100 (proven)", "");
    }
    void theStepsRestoreWhatTheBrokersWrote()
    {
        QFETCH(QString, partition);
        QFETCH(int, node);
        QFETCH(QString, problem);
        QFETCH(QString, said);
        const std::string dir = partition.toStdString();
        const ClusterBench bench(QTest::currentDataTag(), {dir});
        const std::string donor = replicaOf(node == 2 ? 1 : 2, dir);
        const std::string intact = logBytes(donor);
        const test::Tree before = test::deepTreeOf(fmt::format("kafka-{}", node));
        VERIFY_SAYS(bench.worstProblem(), problem.toStdString());
        VERIFY_SAYS(bench.screen(), said.toStdString());
        const Json repair = bench.onlyRepair();
        QCOMPARE(repair.value("command", ""), "seglens repair kafka-1 kafka-2 kafka-3 --lossless");
        QVERIFY(repair.at("loses").is_null() && repair.at("rehearsed") == true);

        QCOMPARE(bench.followAll(), "");
        QVERIFY(logBytes(replicaOf(node, dir)) == intact && logBytes(donor) == intact);
        QCOMPARE(bench.run(fmt::format("undo kafka-{} --yes", node)).exitCode, 0);
        QCOMPARE(test::differences(before, test::deepTreeOf(fmt::format("kafka-{}", node))), "");
    }

    void theScreenSaysWhetherARepairLosesRecords()
    {
        const ClusterBench bench("lossless-step-loses", {"plain-0", "rf2-2"});
        const std::string screen = bench.screen(std::string(kPaths) + " --source crashed");
        VERIFY_SAYS(screen,
                    "Nothing is lost by this step, and it can be undone: seglens repair kafka-1 kafka-2 kafka-3 ");
        VERIFY_SAYS(screen, "You lose the records at offsets 300 to 319 of rf2-2. seglens repair ");
    }

    void lostMarkersAreWrittenAgain()
    {
        const ClusterBench bench("marker-lost", {"tx-1", "tx-2"});
        const Json repair = bench.onlyRepair();
        VERIFY_SAYS(repair.value("text", ""), "transaction marker");
        QVERIFY(repair.at("loses").is_null() && repair.at("rehearsed") == true);
        QCOMPARE(bench.followAll(), "");
        for (const char* const dir : {"tx-1", "tx-2"}) {
            const auto committed = [](const std::string& replica) {
                std::vector<Json> offsets;
                for (const Json& row : test::runCli({"records", replica, "--read-committed", "--json"})
                                           .json()
                                           .at("rows")
                                           .get<std::vector<Json>>()) {
                    offsets.push_back(row.at("offset"));
                }
                return offsets;
            };
            for (int node = 1; node <= 3; ++node) {
                QVERIFY(committed(replicaOf(node, dir)) == committed(replicaOf(node, dir, "healthy-base")));
                QCOMPARE(logBytes(replicaOf(node, dir)).size(), healthyBytes(node, dir).size());
            }
        }
    }

    void eachLossIsNamedWithItsPartition()
    {
        const ClusterBench bench("lossless-step-loses", {"plain-0", "rf2-2"});
        Json steps = bench.steps();
        QCOMPARE(steps.at(1).at("kind"), "export");
        steps.erase(1);
        QCOMPARE(test::stepKinds(steps), "stop repair repair start");
        QVERIFY(steps[1].at("loses").is_null() && steps[1].at("rehearsed") == true);
        VERIFY_SAYS(steps[2].value("loses", ""), "300 to 319 of rf2-2");
        QVERIFY(!mentions(steps[2].value("loses", ""), "plain-0"));
        const std::string corrupt = logBytes(replicaOf(1, "rf2-2"));
        QCOMPARE(bench.follow({{"steps", {steps[1]}}}), "");
        QVERIFY(logBytes(replicaOf(1, "rf2-2")) == corrupt);
        QVERIFY(logBytes(replicaOf(3, "plain-0")) == healthyBytes(3, "plain-0"));
        QCOMPARE(bench.follow({{"steps", {steps[2]}}}), "");
        QVERIFY(logBytes(replicaOf(1, "rf2-2")) == logBytes(replicaOf(3, "rf2-2")));
    }

    void agreeingReplicasOutvoteForeignBatches_data()
    {
        QTest::addColumn<int>("segment");
        QTest::addColumn<QString>("source");
        QTest::addColumn<int>("sourceSegment");
        QTest::addColumn<int>("page"); // -1: the whole file
        const auto add = [](const char* name, int segment, const char* source, int sourceSegment, int page) {
            QTest::newRow(name) << segment << QString::fromLatin1(source) << sourceSegment << page;
        };
        add("same offsets and epoch", 2640, "zs-1", 2640, 2);
        add("lower offsets", 2640, "zs-1", 0, 2);
        add("higher offsets", 0, "zs-1", 2640, 2);
        add("the whole segment", 2640, "zs-1", 2640, -1);
        add("a segment with other offsets", 0, "zs-2", 2640, -1);
        add("the active segment", 5280, "zs-2", 5280, -1);
        add("another topic", 0, "plain-0", 140, 1);
    }
    void agreeingReplicasOutvoteForeignBatches()
    {
        QFETCH(int, segment);
        QFETCH(QString, source);
        QFETCH(int, sourceSegment);
        QFETCH(int, page);
        const ClusterBench bench("healthy-base", {"zs-0"});
        const std::string foreign(
            test::asText(test::readFile(logOf(replicaOf(3, source.toStdString(), "healthy-base"), sourceSegment))));
        const std::string log = logOf(replicaOf(3, "zs-0"), segment);
        const auto pos = static_cast<std::size_t>(page) * 4096;
        page < 0 ? test::writeFile(log, test::ofText(foreign)) : overwrite(log, pos, foreign.substr(pos, 4096));
        const Json steps = bench.steps();
        for (const Json& step : steps) {
            QVERIFY2(step.at("loses").is_null(), step.dump().c_str());
        }
        QCOMPARE(bench.followAll(), "");
        for (int node = 1; node <= 3; ++node) {
            QVERIFY(logBytes(replicaOf(node, "zs-0")) == healthyBytes(node, "zs-0"));
        }
    }

    void foreignBatchesBeyondTheEndAreNotSpread()
    {
        const ClusterBench bench("healthy-base", {"plain-0"});
        const std::string foreign(test::asText(test::readFile(logOf(replicaOf(3, "zs-0", "healthy-base"), 2640))));
        const std::string log = logOf(replicaOf(3, "plain-0"), 840);
        overwrite(log, 8192, foreign.substr(8192, fs::file_size(log) - 8192));
        QCOMPARE(bench.followAll(), "");
        for (int node = 1; node <= 3; ++node) {
            QVERIFY(logBytes(replicaOf(node, "plain-0")) == healthyBytes(node, "plain-0"));
        }
    }

    void aReplicaThatCaughtUpWithDeletedKeysIsReplaced()
    {
        const ClusterBench bench("compacted-from-snapshot", {"comp-0"});
        catchUpFromSnapshot();
        QCOMPARE(bench.worstProblem(), "replica-diverged kafka-3/comp-0");
        VERIFY_SAYS(bench.screen(), "Deleted keys"); // the same finding also reports keys that are disputed
        QCOMPARE(bench.followAll(), "");
        for (int node = 1; node <= 3; ++node) {
            QVERIFY(logBytes(replicaOf(node, "comp-0")) == healthyBytes(2, "comp-0"));
        }
    }

    void oneReplicaAgainstAnotherDecidesNoKey()
    {
        const ClusterBench bench("compacted-from-snapshot", {"comp-0"});
        catchUpFromSnapshot();
        const std::string screen = bench.screen("kafka-2 kafka-3");
        QVERIFY2(mentions(screen, "20 keys") && mentions(screen, "\"u0\""), screen.c_str());
        QVERIFY2(!mentions(screen, "seglens repair"), screen.c_str());
        bench.run("repair kafka-2 kafka-3 --yes");
        QVERIFY(logBytes(replicaOf(2, "comp-0")) == healthyBytes(2, "comp-0"));
        QVERIFY(!mentions(bench.run("report kafka-2 kafka-3 --output -").out, "\"u0\""));
    }

    void aWholeBrokerFromASnapshotIsReplaced()
    {
        const ClusterBench bench("compacted-from-snapshot", {"comp-0"});
        for (const char* const file :
             {"kafka-3/recovery-point-offset-checkpoint", "kafka-3/replication-offset-checkpoint"}) {
            replaceInFile(file, "comp 0 1220", "comp 0 400");
        }
        QCOMPARE(bench.followAll(), "");
        QVERIFY(logBytes(replicaOf(3, "comp-0")) == healthyBytes(2, "comp-0"));
    }

    void anOldTopicOutsideTheIsrIsANote()
    {
        const ClusterBench bench("old-topic-dir-electable", {"again-0"});
        fs::remove_all(replicaOf(2, "again-0"));
        fs::rename(replicaOf(3, "again-0"), replicaOf(2, "again-0"));
        test::copyTree(replicaOf(3, "again-0", "healthy-base"), replicaOf(3, "again-0"));
        replaceInFile("kafka-3/recovery-point-offset-checkpoint", "again 0 400", "again 0 300");
        replaceInFile("kafka-2/recovery-point-offset-checkpoint", "again 0 300", "again 0 400");
        const CliRun run = bench.run(std::string("check --verbose ") + kPaths);
        QVERIFY2(run.exitCode == 0 && mentions(run.out, "earlier topic"), run.out.c_str());
    }

    /// Broker 1 was elected again after broker 2 had written offsets 100 to 149.
    void theReplicaElectedLastWins()
    {
        const ClusterBench bench("elected-idle", {"back-0"});
        test::writeFile(replicaOf(1, "back-0") + "/leader-epoch-checkpoint", test::ofText("0\n2\n0 0\n4 200\n"));
        for (const int node : {1, 2, 3}) { // it does not know that election
            fs::remove_all(replicaOf(node, "__cluster_metadata-0"));
        }
        const std::string screen = bench.screen();
        VERIFY_SAYS(screen, "seglens records kafka-2/back-0 --from 100");
        QVERIFY2(!mentions(screen, "records kafka-1"), screen.c_str());
    }

    void allLogDirsOfABrokerMustBeClean()
    {
        const ClusterBench bench("old-topic-dir-electable", {"again-0"});
        fs::create_directory("disk-b");
        fs::copy("kafka-3/meta.properties", "disk-b");
        replaceInFile("disk-b/meta.properties", "directory.id=", "directory.id=AAAAAAAAAAAAAAAAAAAAZA\n#");
        test::writeFile("disk-b/recovery-point-offset-checkpoint", test::ofText("0\n1\nother 0 0\n"));
        const std::string paths = std::string(kPaths) + " disk-b";
        fs::copy("kafka-3/.kafka_cleanshutdown", "disk-b");
        VERIFY_SAYS(bench.worstProblem(paths), "again-0 discards 300 (proven)");
        const auto cleanShutdown = [&] {
            const std::vector<Json> lines = bench.run("check --jsonl kafka-3 disk-b").jsonLines();
            const auto summary = std::ranges::find_if(lines, [](const Json& line) { return line.contains("logDirs"); });
            return summary == lines.end() ? 0 : summary->at("logDirs").at(0).value("cleanShutdown", 0);
        };
        QCOMPARE(cleanShutdown(), 336);
        fs::remove("disk-b/.kafka_cleanshutdown");
        QCOMPARE(cleanShutdown(), -1);
    }

    /// Two replicas that agree would otherwise overrule the only one that has these keys.
    void anEmptiedCompactedSegmentIsAHole()
    {
        const ClusterBench bench("healthy-base", {"comp-0"});
        fs::resize_file(logOf(replicaOf(3, "comp-0"), 860), 0);
        fs::remove(logOf(replicaOf(1, "comp-0"), 860));
        QCOMPARE(bench.followAll(), "");
        for (const int node : {1, 2, 3}) {
            QVERIFY(test::readFile(logOf(replicaOf(node, "comp-0"), 860)) ==
                    test::readFile(logOf(replicaOf(2, "comp-0", "healthy-base"), 860)));
        }
    }

    void aCopyDoesNotCastTheDecidingVoteOnKeys()
    {
        const ClusterBench bench("healthy-base", {"comp-0"});
        removeSegments(replicaOf(2, "comp-0"), 440, 440);
        removeSegments(replicaOf(3, "comp-0"), 440, 9999);
        overwrite(logOf(replicaOf(1, "comp-0"), 1140), 4315, "\x10"); // in a base offset
        VERIFY_SAYS(bench.screen(), "keys were deleted or lost");
        QCOMPARE(bench.run("repair kafka-1 kafka-2 kafka-3 --lossless --yes").exitCode, 0);
        QVERIFY(logBytes(replicaOf(1, "comp-0")) == healthyBytes(1, "comp-0"));
        QVERIFY(!fs::exists(logOf(replicaOf(3, "comp-0"), 440)) && !fs::exists(logOf(replicaOf(3, "comp-0"), 720)));
    }

    void aCopyDoesNotCastTheDecidingVoteOnBatches()
    {
        const ClusterBench bench("healthy-base", {"tx-0"});
        overwrite(logOf(replicaOf(3, "tx-0"), 0), 4096, healthyBytes(3, "tx-3").substr(4096, 4096));
        fs::remove(logOf(replicaOf(1, "tx-0"), 0));
        VERIFY_SAYS(bench.screen(), "at offset 20,");
        VERIFY_SAYS(bench.screen(), "third replica");
        QCOMPARE(bench.run(std::string("repair --yes ") + kPaths).exitCode, 4);
        QVERIFY(logBytes(replicaOf(2, "tx-0")) == healthyBytes(2, "tx-0"));
    }

    void donorsAreComparedBeyondTheShortestLog()
    {
        const ClusterBench bench("healthy-base", {"tx-0"});
        const std::string page(test::asText(test::readFile(logOf(replicaOf(2, "tx-3", "healthy-base"), 565))));
        overwrite(logOf(replicaOf(1, "tx-0"), 565), 4096, page.substr(4096, 4096));
        removeSegments(replicaOf(3, "tx-0"), 141, 9999);
        bench.run(std::string("repair --yes ") + kPaths);
        QVERIFY(logBytes(replicaOf(2, "tx-0")) == healthyBytes(2, "tx-0"));
    }

    /// The page has offsets of the next segment, and no other replica has this one.
    void aMisplacedPageDoesNotDisplaceIntactRecords()
    {
        const ClusterBench bench("healthy-base", {"zs-0"});
        const std::string next(test::asText(test::readFile(logOf(replicaOf(2, "zs-0"), 2640))));
        overwrite(logOf(replicaOf(2, "zs-0"), 0), 8192, next.substr(8192, 4096));
        fs::remove_all(replicaOf(1, "zs-0"));
        removeSegments(replicaOf(3, "zs-0"), 0, 0);
        QCOMPARE(bench.run(std::string("repair --yes --accept-loss ") + kPaths).exitCode, 0);
        QVERIFY(logBytes(replicaOf(2, "zs-0")) == withoutPage(healthyBytes(2, "zs-0"), 8192));
    }

    /// Both logs begin at offset 0, so the foreign batches fit.
    void aPageOfAnotherPartitionLeavesTheOnlyCopy()
    {
        const ClusterBench bench("healthy-base", {"plain-0", "zs-0"});
        overwrite(logOf(replicaOf(2, "plain-0"), 0), 0, healthyBytes(2, "zs-0").substr(0, 8192));
        QCOMPARE(bench.worstProblem("kafka-2"), "batch-misdirected plain-0");
        QVERIFY(bench.answer("kafka-2").evidence("batch-misdirected").value("original", "").starts_with("zs-0/"));
        QCOMPARE(bench.run("repair --yes --accept-loss kafka-2 --partition plain-0").exitCode, 0);
        QVERIFY(logBytes(replicaOf(2, "plain-0")) == withoutPage(healthyBytes(2, "plain-0"), 0, 8192));
    }

    void aPartitionThatWasCopiedIsNoOriginal()
    {
        const ClusterBench bench("healthy-base", {"tx-0", "tx-3"});
        fs::remove_all(replicaOf(2, "tx-3"));
        fs::copy(replicaOf(2, "tx-0"), replicaOf(2, "tx-3"));
        const std::string log = logOf(replicaOf(2, "tx-0"), 0);
        overwrite(log, 4096, std::string(4096, '\0'));
        fs::resize_file(log, fs::file_size(log) - 1);
        const std::string findings = bench.run("check --json kafka-2").out;
        QVERIFY(mentions(findings, "log-zero-hole") && !mentions(findings, "batch-misdirected"));
    }

    void aWrongHeaderIsCorrectedBeforeAnythingIsGivenUp()
    {
        const ClusterBench bench("healthy-base", {"rf2-2"});
        overwrite(logOf(replicaOf(1, "rf2-2"), 840), 4096, std::string(4096, '\0'));
        overwrite(logOf(replicaOf(3, "rf2-2"), 840), 3, "\x01"); // in the first base offset
        QVERIFY2(!mentions(bench.screen(), "--accept-loss"), bench.screen().c_str());
        QCOMPARE(bench.followAll(), "");
        QVERIFY(logBytes(replicaOf(1, "rf2-2")) == healthyBytes(1, "rf2-2"));
        QVERIFY(logBytes(replicaOf(3, "rf2-2")) == healthyBytes(3, "rf2-2"));
    }

    /// The marker at offset 504 aborted its transaction.
    void deletedTransactionIndexesProveNoCommit()
    {
        const ClusterBench bench("healthy-base", {"tx-1"});
        for (const int node : {1, 2, 3}) {
            overwrite(logOf(replicaOf(node, "tx-1"), 424), 17284, std::string(78, '\0'));
            for (const auto& entry : fs::directory_iterator(replicaOf(node, "tx-1", "healthy-base"))) {
                if (entry.path().extension() == ".txnindex") {
                    fs::remove(replicaOf(node, "tx-1") / entry.path().filename());
                }
            }
        }
        const std::string before = logBytes(replicaOf(1, "tx-1"));
        bench.run(std::string("repair --yes --lossless ") + kPaths);
        QVERIFY(logBytes(replicaOf(1, "tx-1")) == before);
    }

    /// Retention cuts the leader epochs at once, and the log start offset is checkpointed up to a minute later.
    void aKillDuringRetentionIsNoDamage()
    {
        const ClusterBench bench("healthy-base", {"plain-0"});
        replaceInFile(replicaOf(3, "plain-0") + "/leader-epoch-checkpoint", "\n0 0\n", "\n0 140\n");
        fs::remove("kafka-3/.kafka_cleanshutdown");
        QVERIFY2(!mentions(bench.screen(), "lepoch-mismatch-batches"), bench.screen().c_str());
    }

    void runningBrokersAreTakenOneAtATime()
    {
        const ClusterBench bench("healthy-base", {"plain-0", "plain-2"});
        overwrite(logOf(replicaOf(2, "plain-0"), 140), 1000, "corrupt");
        overwrite(logOf(replicaOf(3, "plain-2"), 280), 1000, "corrupt");
        const auto one = core::HeldLock::take("kafka-1/.lock", true);
        const auto three = core::HeldLock::take("kafka-3/.lock", true);
        Json steps;
        {
            const auto two = core::HeldLock::take("kafka-2/.lock", true);
            steps = bench.steps();
        }
        std::string kinds;
        for (const Json& step : steps) {
            kinds += step.at("needsCluster") == true ? "" : step.at("kind").get<std::string>() + ' ';
        }
        QVERIFY2(mentions(kinds, "stop repair check advice start stop repair ") && kinds.ends_with("repair start "),
                 steps.dump(1).c_str());
        const auto stop =
            std::ranges::find(steps, "stop", [](const Json& each) { return each.at("kind").get<std::string>(); });
        QCOMPARE(stop[0].value("text", ""), "Stop broker 2.");
        VERIFY_SAYS(stop[0].value("note", ""), "While this"); // the warning about availability
        QVERIFY(stop[1].at("rehearsed") == false);
        VERIFY_SAYS(stop[1].value("text", ""), "running");
        VERIFY_SAYS(stop[2].value("command", ""), "seglens preview");
        VERIFY_SAYS(stop[3].value("text", ""), "only if it shows another broker leading");
        VERIFY_SAYS(stop[4].value("command", ""), "--under-replicated-partitions");
        QCOMPARE(bench.follow({{"steps", {stop[1]}}}), "");
        QVERIFY(logBytes(replicaOf(2, "plain-0")) == healthyBytes(2, "plain-0"));
        QVERIFY(logBytes(replicaOf(3, "plain-2")) != healthyBytes(3, "plain-2"));
    }

    /// The log has transactions, and nothing is rehearsed while its broker runs.
    void aLossThatWasNotRehearsedIsBounded()
    {
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        const std::string log = logOf("data/orders-0", 1178);
        overwrite(log, 12'288, std::string(512, '\0')); // in the batch of offsets 1347 to 1406
        std::string repair;
        {
            const auto running = core::HeldLock::take("data/.lock", true);
            const Json steps = ClusterBench::steps("data");
            for (const Json& step : steps) {
                repair = step.at("kind") == "repair" ? step.value("command", "") : repair;
            }
        }
        QVERIFY2(mentions(repair, "--accept-loss --only-offsets 1347-1406"), repair.c_str());

        overwrite(log, 24'576, std::string(512, '\0'));
        QCOMPARE(bench.run(repair.substr(repair.find(' ')) + " --yes").exitCode, 4);
    }

    void manyPartitionsGetOneIncidentAndOneCommand()
    {
        const std::set<std::string> partitions{"plain-0", "plain-1", "plain-2", "plain-3", "plain-4", "plain-5"};
        const ClusterBench bench("healthy-base", partitions);
        for (const std::string& dir : partitions) {
            overwrite(logOf(replicaOf(2, dir), 140), 1000, "corrupt");
        }
        const QString screen = QString::fromStdString(bench.screen());
        QCOMPARE(screen.count(u"seglens repair"), 1);
        for (const std::string& dir : partitions) {
            QVERIFY2(screen.contains(QString::fromStdString(dir)), qPrintable(screen));
        }
        QCOMPARE(bench.followAll(), "");
    }

    void theCommandsKeepEvidenceAndOptions_data()
    {
        QTest::addColumn<QString>("evidence");
        for (const char* const evidence : {"logs", "logs/broker-1/server.log", "logs.tar.gz"}) {
            QTest::newRow(evidence) << QString::fromLatin1(evidence);
        }
    }
    void theCommandsKeepEvidenceAndOptions()
    {
        QFETCH(QString, evidence);
        const test::StepBench bench;
        for (const auto& entry : fs::directory_iterator(test::sourceDir() + "/resources/demo-cluster")) {
            if (entry.is_directory()) {
                test::copyTree(entry.path(), entry.path().filename());
            }
        }
        QCOMPARE(std::system("tar -czf logs.tar.gz logs"), 0);
        const std::string paths = fmt::format("{} {}", kPaths, evidence.toStdString());
        const Json steps = ClusterBench::steps(paths + " --depth walk --now 1798300000000");
        QCOMPARE(steps[1].value("command", ""), "seglens repair " + paths + " --lossless --depth walk");
        VERIFY_SAYS(steps[2].value("text", ""), "can be started");
        QVERIFY(steps[3].at("needsCluster") == true);
        QCOMPARE(bench.follow({{"steps", {steps[1]}}}), "");
        QVERIFY(logBytes(replicaOf(1, "orders-0")) == logBytes(replicaOf(3, "orders-0")));
    }

    void theOnlyReplicaLosesABatchOnlyWhenAsked()
    {
        const test::StepBench bench;
        test::copyTree(test::littleLog("clean"), "data");
        const std::string whole = logBytes("data/log-0");
        overwrite(logOf("data/log-0", 20), 380, "corrupt"); // offset 23, one of ten batches of 100 bytes
        const test::Tree before = test::deepTreeOf("data");
        QCOMPARE(bench.run("repair data --yes").exitCode, 0);
        QCOMPARE(bench.run("repair data --yes --lossless").exitCode, 0);
        const CliRun declined = test::runCli({"repair", "data"}, {"n"}, true);
        VERIFY_SAYS(declined.err, "Accept the loss");
        QCOMPARE(test::differences(before, test::deepTreeOf("data")), "");

        const Json repair = ClusterBench::onlyRepair("data");
        QCOMPARE(repair.value("command", ""),
                 "seglens repair data --partition log-0 --accept-loss --only-offsets 23-23");
        VERIFY_SAYS(repair.value("loses", ""), "offset 23 of log-0");
        QCOMPARE(ClusterBench::followAll("data"), "");
        QVERIFY(logBytes("data/log-0") == std::string(whole).erase(whole.find(whole.substr(300, 100)), 100));
        QCOMPARE(bench.run("undo data --yes").exitCode, 0);
        QCOMPARE(test::differences(before, test::deepTreeOf("data")), "");
    }

    void aLossThatOnlyTheRehearsalShowsIsStoppedByThePreview()
    {
        const ClusterBench bench("healthy-base", {"plain-0"});
        fs::remove("kafka-2/.kafka_cleanshutdown");
        overwrite(logOf(replicaOf(2, "plain-0"), 840), 2048, std::string(512, '\0'));
        overwrite("kafka-2/plain-0/00000000000000000140.timeindex", 0, std::string(8, '\x7f'));
        const core::Case subject = core::caseOf(core::diskDirectory("kafka-2", true));
        core::Assessment found = core::assess(subject, {}, {});
        for (core::Finding& finding : found.findings) { // as if the predicted startup had failed before this partition
            finding.cost = {};
        }
        core::concludeAssessment(subject, {}, found, {});

        const auto preview = std::ranges::find(found.steps, core::StepRole::Preview, &core::Step::role);
        QVERIFY(preview != found.steps.end());
        QVERIFY(std::ranges::none_of(found.steps.begin(), preview, &core::Step::startsBroker));
        QCOMPARE(bench.run("preview kafka-2").exitCode, 1);
    }

    void aGapThatTheCopyHasTooIsGivenUp()
    {
        const ClusterBench bench("healthy-base", {"plain-0"});
        for (const int node : {1, 2}) {
            removeSegments(replicaOf(node, "plain-0"), 280, 280);
        }
        const CliRun run = bench.run("repair kafka-1 --replica kafka-2/plain-0 --accept-loss --yes --json");
        QVERIFY2(run.exitCode == 0, (run.out + run.err).c_str());
        const Json lost = run.json().at("plans").at(0).at("lost").at(0);
        QVERIFY2(lost.at("from") == 280 && lost.at("to") == 420, run.out.c_str());
    }

    void aWrongMagicByteChangesNoOtherFile()
    {
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        const auto sizes = [] {
            std::map<fs::path, std::uintmax_t> all;
            for (const auto& entry : fs::directory_iterator("data/prices-0")) {
                all[entry.path()] = entry.file_size();
            }
            return all;
        };
        const auto before = sizes();
        const std::string intact = logBytes("data/prices-0");
        overwrite(logOf("data/prices-0", 110), 1602 + 16, "\x22"); // the batch at offset 140
        QCOMPARE(bench.run("repair data/prices-0 --lossless --yes").exitCode, 0);
        QVERIFY(logBytes("data/prices-0") == intact && sizes() == before);
    }

    /// The real commands find the shorter file on disk. In a rehearsal, the file on disk still has its old size.
    void aLogThatAnEarlierStepHasTruncatedCanBePatched()
    {
        constexpr std::size_t kMagicAt = 1602 + 16; // of the batch at offset 140
        constexpr std::size_t kLastBatchAt = 2796;
        const test::StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "data");
        const std::string intact(test::asText(test::readFile(logOf("data/prices-0", 110))));
        overwrite(logOf("data/prices-0", 110), kMagicAt, "\x22");

        std::string patched;
        const auto truncateAndPatch = [&patched](core::RepairWork& work) {
            const std::string log = logOf("prices-0", 110);
            const core::HeaderPatch patch{.filePos = kMagicAt, .bytes = 1, .from = 0x22, .to = 2};
            work.resize(log, kLastBatchAt, {}, {});
            core::patchStep(work, work.partition(), core::Offset{110}, {&patch, 1});
            patched = test::asText(work.open(log).bytes());
        };
        const core::RepairStage stage(core::diskDirectory("data", true));
        QVERIFY(core::makeRepair(stage, "prices-0", {}, {}, truncateAndPatch));
        QVERIFY(patched == intact.substr(0, kLastBatchAt));
    }

    /// The repair of gone-0 forces log recovery, which truncates inside-first-0. Its plan warns, and a step would not.
    void noStepForcesARecoveryThatDiscardsRecords()
    {
        const std::string logDir = test::fixture("account/twin-topics") + "/twin-topics";
        const core::Case subject = core::caseOf(core::diskDirectory(logDir, true));
        const core::Assessment found = core::assess(subject, {}, {});
        core::RepairRequest request;
        for (const core::Finding& finding : found.findings) {
            if (finding.partition() == "gone-0") {
                request.ids.insert(finding.id);
            }
        }
        request.partitions = {"gone-0"};

        const core::RunContext context;
        const core::RepairEvents events;
        QVERIFY(core::CaseRepair(subject, found, core::CaseRepair::Scope::Case, context, events).apply(request));
        QVERIFY(!core::CaseRepair(subject, found, core::CaseRepair::Scope::Rehearsal, context, events).apply(request));
    }

    void aMissingBrokerIsNamed()
    {
        const ClusterBench bench("foreign-page-same-offsets", {"zs-0"});
        VERIFY_SAYS(bench.run("repair kafka-1 --dry-run").out, "intact on brokers 2 and 3");
    }
};

QTEST_GUILESS_MAIN(TestRehearsedSteps)
#include "tst_rehearsed_steps.moc"
