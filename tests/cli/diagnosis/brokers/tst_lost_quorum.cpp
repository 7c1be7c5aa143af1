// quorum-lost is a real dynamic quorum of Kafka 4.4.0 whose nodes 2 and 3 got new disks. With their new directory IDs
// it elects no leader, even after a restore. With the old ones it serves every record.

#include <QTest>

#include "tests/cli/check_answer.h"
#include "tests/cli/recorded_case.h"

using namespace test;

namespace {

class LostQuorum : public StepBench {
public:
    explicit LostQuorum(const std::string& stage)
    {
        copyTree(fixture("outages/quorum-lost") + "/quorum-lost/" + stage, "case");
    }

    static Json answer(bool isMerged)
    {
        if (!isMerged) {
            return run("check --json case").json();
        }
        for (const std::string node : {"1", "2", "3"}) {
            writeFile("host" + node + ".jsonl", ofText(run("check --jsonl case/kafka-" + node).out));
        }
        return run("report --json --from host1.jsonl host2.jsonl host3.jsonl").json();
    }

    static bool holdsAllNodes(const Json& answer)
    {
        const Json& brokers = answer.at("startPermission").at("brokers");
        const auto isHeld = [](const Json& each) { return each.at("state") == "unsafe"; };
        return std::ranges::count_if(brokers, isHeld) == 3 &&
               !mentions(answer.at("steps").dump(), "--bootstrap-server");
    }

    static std::vector<std::string> editsIn(const Json& answer)
    {
        std::vector<std::string> commands;
        for (const Json& step : answer.at("steps")) {
            const std::string command = step.at("command").is_null() ? "" : step.at("command");
            if (mentions(command, "sed -i")) {
                commands.push_back(command);
            }
        }
        return commands;
    }
};

} // namespace

class TestLostQuorum : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("isMerged");
        QTest::newRow("files") << false;
        QTest::newRow("results") << true;
    }

    void emptyLogsGetNoVote()
    {
        QFETCH_GLOBAL(bool, isMerged);
        for (const char* const stage : {"empty", "formatted"}) {
            const LostQuorum bench(stage);
            const Json answer = LostQuorum::answer(isMerged);
            QVERIFY2(LostQuorum::holdsAllNodes(answer), stage);
            QVERIFY2(LostQuorum::editsIn(answer).empty(), stage);
        }
    }

    void oneResultCanHaveTwoNodes()
    {
        QFETCH_GLOBAL(bool, isMerged);
        if (!isMerged) {
            QSKIP("Only results are merged.");
        }
        const auto merged = [] {
            writeFile("two.jsonl", ofText(StepBench::run("check --jsonl case/kafka-1 case/kafka-2").out));
            writeFile("one.jsonl", ofText(StepBench::run("check --jsonl case/kafka-3").out));
            return StepBench::run("report --json --from two.jsonl one.jsonl").json();
        };
        const LostQuorum bench("formatted");
        QVERIFY(LostQuorum::holdsAllNodes(merged()));
        StepBench::run("repair case --lossless --yes");
        QVERIFY(LostQuorum::holdsAllNodes(merged()));
    }

    void oldIdsEndTheHold()
    {
        QFETCH_GLOBAL(bool, isMerged);
        const LostQuorum bench("formatted");
        QVERIFY(!mentions(StepBench::run("repair case --lossless --yes").out, "can be started"));
        QVERIFY(!mentions(StepBench::run("preview case").out, "can be started"));
        const Json restored = LostQuorum::answer(isMerged);
        QVERIFY(LostQuorum::holdsAllNodes(restored));

        const std::vector<std::string> edits = LostQuorum::editsIn(restored);
        QCOMPARE(edits.size(), std::size_t{2});
        QCOMPARE(std::system(edits.front().c_str()), 0);
        // Two of three voters elect a leader, which can add the third.
        QVERIFY(mentions(LostQuorum::answer(isMerged).at("steps").dump(), "remove-controller"));

        QCOMPARE(std::system(edits.back().c_str()), 0);
        QVERIFY(mentions(RecordedCase::text("case/kafka-2/data/meta.properties"), "=ZGlyZWN0b3J5LWlkLTAwMg\n"));
        QVERIFY(mentions(RecordedCase::text("case/kafka-3/data/meta.properties"), "=ZGlyZWN0b3J5LWlkLTAwMw\n"));
        QCOMPARE(LostQuorum::answer(isMerged).at("startPermission").at("state"), Json("safe"));
    }
};

QTEST_GUILESS_MAIN(TestLostQuorum)
#include "tst_lost_quorum.moc"
