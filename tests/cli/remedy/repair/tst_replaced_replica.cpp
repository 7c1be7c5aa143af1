// Replicas that are replaced as a whole, and repairs that the steps must not overlook. The clusters are recordings of
// real nodes, so a replaced replica must have the very bytes that an intact broker wrote.

#include <QTest>

#include <filesystem>
#include <map>

#include "tests/cli/case_steps.h"
#include "tests/cli/check_answer.h"

using test::Json;
using test::mentions;
using test::StepBench;
using test::stepKinds;

namespace {

namespace fs = std::filesystem;

/// The .log files of a replica by name.
std::map<std::string, std::string> logsOfReplica(const std::string& dir)
{
    std::map<std::string, std::string> logs;
    for (const auto& entry : fs::directory_iterator(dir)) {
        if (entry.path().extension() == ".log") {
            logs[entry.path().filename()] = test::asText(test::readFile(entry.path()));
        }
    }
    return logs;
}

void copyRecording(const std::string& name)
{
    test::copyTree(test::fixture("clusters/" + name), "case");
}

} // namespace

class TestReplacedReplica : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLogThatWasCompactedPastItsDivergenceIsReplaced()
    {
        const StepBench bench;
        copyRecording("compacted-divergence");
        const auto before = logsOfReplica("case/kafka-1/cd-0");

        // The batches from offset 300 to 479 have 7, 13, 13, 17 and five times 20 records.
        const std::vector<Json> problems = StepBench::problems("case");
        QCOMPARE(problems.size(), std::size_t{1});
        QVERIFY2(mentions(problems.front().value("title", ""), " 150 "), problems.front().dump().c_str());
        QVERIFY(stepKinds(problems.front().at("steps")).starts_with("stop export repair start"));
        const Json& repair = problems.front().at("steps").at(2);
        QVERIFY(repair.at("rehearsed") == true);
        const std::string loses = repair.at("loses");
        QVERIFY2(mentions(loses, "150 ") && mentions(loses, "cd-0") && mentions(loses, "offset 300"), loses.c_str());

        QVERIFY(StepBench::run("repair case --yes").exitCode != 0);
        QCOMPARE(StepBench::followRepairs(problems.front().at("steps")), std::string());
        QVERIFY(logsOfReplica("case/kafka-1/cd-0") == logsOfReplica("case/kafka-2/cd-0"));
        QVERIFY(StepBench::problems("case").empty());
        const std::string report = StepBench::run("report case --length short --output -").out;
        const std::string beforeTimes = report.substr(0, report.find("### ")); // whose milliseconds can be 180
        QVERIFY2(mentions(report, " 150 records") && !mentions(beforeTimes, "180 "), report.c_str());

        QCOMPARE(StepBench::run("undo case --yes").exitCode, 0);
        QVERIFY(logsOfReplica("case/kafka-1/cd-0") == before);
    }

    /// Broker 2 has missed the tombstone at offset 5, and is the only one that has the records at offsets 6 and 7.
    void aMissedTombstoneDoesNotCostTheOnlyCopy()
    {
        const StepBench bench;
        test::copyTree(test::fixture("account/missed-tombstone") + "/missed-tombstone/case", "case");
        const auto before = logsOfReplica("case/kafka-2/orders-0");

        const std::string answer = StepBench::run("check case").out;
        QVERIFY2(mentions(answer, "intact on broker 2") && !mentions(answer, "--accept-loss"), answer.c_str());
        QVERIFY(StepBench::run("repair case --accept-loss --yes").exitCode != 0);
        QVERIFY(logsOfReplica("case/kafka-2/orders-0") == before);
    }

    void overlappingSegmentsAreReplacedWithoutLoss()
    {
        const StepBench bench;
        copyRecording("rsync-twice");

        const std::vector<Json> problems = StepBench::problems("case");
        QCOMPARE(problems.size(), std::size_t{1});
        QCOMPARE(stepKinds(problems.front().at("steps")), "stop repair start");
        QVERIFY(mentions(problems.front().at("steps").at(1).value("command", ""), "--lossless"));

        QCOMPARE(StepBench::followRepairs(problems.front().at("steps")), std::string());
        for (const std::string& dir : std::vector<std::string>{"/c1-0", "/c3-0"}) {
            QVERIFY(logsOfReplica("case/kafka-2" + dir) == logsOfReplica("case/kafka-1" + dir));
        }
        QVERIFY(StepBench::problems("case").empty());
    }

    void oneBrokerWithOverlappingSegmentsAsksForACopy()
    {
        const StepBench bench;
        copyRecording("rsync-twice");
        QVERIFY(mentions(StepBench::run("check case/kafka-2/c1-0").out, "--replica COPY"));
        QCOMPARE(StepBench::run("repair case/kafka-2/c1-0 --replica case/kafka-1/c1-0 --yes").exitCode, 0);
        QVERIFY(logsOfReplica("case/kafka-2/c1-0") == logsOfReplica("case/kafka-1/c1-0"));
    }

    void recordsThatOnlyAnOverlappingSegmentHasAreExportedFirst()
    {
        const StepBench bench;
        copyRecording("rsync-twice");
        const std::string segment = "/00000000000000000400.log";
        fs::copy("case/kafka-2/c3-0" + segment, "case/kafka-2/c1-0" + segment, fs::copy_options::overwrite_existing);
        const auto before = logsOfReplica("case/kafka-2/c1-0");

        StepBench::run("repair case --partition c1-0 --lossless --yes");
        QVERIFY(logsOfReplica("case/kafka-2/c1-0") == before);
        const std::string answer = StepBench::run("check case").out;
        QVERIFY2(answer.find("seglens records case/kafka-2/c1-0") < answer.find("--accept-loss"), answer.c_str());
    }

    void aSegmentWithTooFewDigitsIsRenamedAndNotGivenUp()
    {
        const StepBench bench;
        test::copyTree(test::littleLog("35"), "logs");
        const auto before = logsOfReplica("logs/log-0");
        fs::rename("logs/log-0/00000000000000000010.log", "logs/log-0/10.log");

        const std::vector<Json> problems = StepBench::problems("logs");
        QCOMPARE(problems.size(), std::size_t{1});
        QVERIFY2(!mentions(problems.front().dump(), "from a backup"), problems.front().dump().c_str());
        QCOMPARE(StepBench::followRepairs(problems.front().at("steps")), std::string());
        QVERIFY(logsOfReplica("logs/log-0") == before);
    }

    void acceptingALossRepairsNoLessThanAPlainRepair()
    {
        for (const std::string& option : std::vector<std::string>{"", " --accept-loss"}) {
            const StepBench bench;
            test::copyTree(test::littleLog("clean"), "logs");
            const auto before = logsOfReplica("logs/log-0");
            const auto& [name, bytes] = *before.begin();
            test::writeFile("logs/log-0/" + name, test::ofText(bytes + std::string(200, '\xab')));

            QCOMPARE(StepBench::run("repair logs --yes" + option).exitCode, 0);
            QVERIFY(logsOfReplica("logs/log-0") == before);
        }
    }
};

QTEST_GUILESS_MAIN(TestReplacedReplica)
#include "tst_replaced_replica.moc"
