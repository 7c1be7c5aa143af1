// The arithmetic of outcomes, and that a plan which loses more than it announces is refused.

#include <QTemporaryDir>
#include <QTest>

#include "core/change/plan_after.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_states/partition_outcome.h"
#include "core/remedy/repair/planner/plan_guard.h"
#include "core/remedy/repair/planner/plan_repair.h"
#include "tests/support/fixtures.h"

namespace {

core::OffsetSet setOf(std::initializer_list<std::pair<std::int64_t, std::int64_t>> spans)
{
    std::vector<core::OffsetSpan> all;
    for (const auto& [from, to] : spans) {
        all.push_back({{from}, {to}});
    }
    return core::OffsetSet(std::move(all));
}

core::ReplicaState replicaTo(std::int32_t node, std::int64_t end)
{
    return {.node = node,
            .end = {end},
            .epochs = {{0, {0}}},
            .highWatermark = core::Offset{std::min<std::int64_t>(end, 80)}};
}

} // namespace

class TestPlanGuard : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void setsAreRanges()
    {
        const core::OffsetSet set = setOf({{20, 30}, {0, 5}, {5, 10}, {7, 7}});
        QVERIFY(set == setOf({{0, 10}, {20, 30}}));
        QCOMPARE(set.size(), 20);
        QVERIFY(set - setOf({{2, 3}, {8, 25}}) == setOf({{0, 2}, {3, 8}, {25, 30}}));
        QVERIFY((set | setOf({{10, 20}})) == setOf({{0, 30}}));
        QVERIFY(set.from({9}).below({21}) == setOf({{9, 10}, {20, 21}}));
    }

    void onlyAReplicaThatCanLeadDiscards()
    {
        core::PartitionReplicas partition{"orders-0", {replicaTo(1, 100), replicaTo(2, 60), replicaTo(3, 30)}};
        partition.assignment = {.state = {.replicas = {1, 2, 3}, .isr = {1, 2}, .directories = {}}};
        for (core::ReplicaState& replica : partition.replicas) {
            replica.holes = {{.offsets = {{10}, {20}}, .bytes = {.size = 100}}};
        }
        const core::PartitionOutcome outcome = outcomeOf(partition, compareReplicas(partition));
        QVERIFY(outcome.lost() == setOf({{10, 20}}));
        QVERIFY(outcome.discardable() == setOf({{60, 100}}));
        QCOMPARE(outcome.acknowledged.value, 80);

        partition.assignment->uncleanElection = true;
        QVERIFY(lossBetween(outcome, outcomeOf(partition, compareReplicas(partition))) == setOf({{30, 60}}));
    }

    void anIdleLeaderTruncatesALongerLogWhateverItsNodeId()
    {
        for (const std::size_t leader : {1U, 2U}) {
            core::PartitionReplicas partition{"orders-0", {replicaTo(1, 80), replicaTo(2, 60), replicaTo(3, 60)}};
            partition.replicas[1].running = true;
            partition.replicas[2].running = true;
            partition.replicas[leader].epochs.push_back({4, {60}});
            QVERIFY(compareReplicas(partition).needs.front().divergedAt == core::Offset{60});
        }
    }

    void aPlanMustAnnounceWhatItLoses()
    {
        const QTemporaryDir temporary;
        const std::string path = temporary.path().toStdString() + "/logs";
        test::copyTree(test::fixture("little-log/steps") + "/clean", path);
        const core::Case subject = core::caseOf(core::diskDirectory(path, true));
        core::RepairPlan plan = core::planRepair(subject, {subject.logDirs().front().directory, {"log-0"}},
                                                 {.verb = core::RepairRequest::Verb::Truncate, .to = {25}}, {})
                                    .value()
                                    .plan;
        const core::Case after = subject.afterChanges(
            {{0, core::directoryAfter(plan, subject.logDirs().front().directory).value()}}, false, {});
        const core::GuardedPlan truncation{0, core::dirsWithChangedLogs(plan), plan.lost};
        QVERIFY(core::guardPlan({subject}, {after}, truncation, {}));
        plan.lost.front().from = {27};
        const auto guarded = core::guardPlan({subject}, {after}, truncation, {});
        QVERIFY(!guarded && guarded.error().code == core::Errc::Refused);
        QVERIFY2(guarded.error().detail.find("offsets 25 to 26 of log-0") != std::string::npos,
                 guarded.error().detail.c_str());
    }

    void aCorrectionMayMoveRecordsButNotLoseThem()
    {
        using enum core::OffsetState;
        const core::Case files = core::caseOf(core::diskDirectory(test::fixture("little-log/steps") + "/clean", true));
        const auto accepts = [&files](std::vector<core::AccountRange> ranges, std::vector<core::LostRange> announced) {
            const core::AccountIndex before{{{0, "log-0"}, {{{{{0}, {40}}, Tiered}, {{{40}, {100}}, Readable}}}}};
            const core::AccountIndex after{{{0, "log-0"}, {std::move(ranges)}}};
            return bool(core::guardPlan({.files = files, .accounts = &before}, {.files = files, .accounts = &after},
                                        {.announced = announced, .comparedByCount = {"log-0"}}, {}));
        };
        QVERIFY(accepts({{{{0}, {70}}, Tiered}, {{{70}, {100}}, Readable}}, {}));
        QVERIFY(!accepts({{{{0}, {40}}, Deleted}, {{{40}, {100}}, Readable}}, {}));
        QVERIFY(!accepts({{{{0}, {40}}, Tiered}, {{{40}, {90}}, Readable}}, {{{91}, {100}, 0, 0, "log-0"}}));
        QVERIFY(!accepts({{{{0}, {40}}, Tiered}, {{{40}, {90}}, Readable}}, {{{100}, {110}, 0, 0, "log-0"}}));
        QVERIFY(accepts({{{{0}, {40}}, Tiered}, {{{40}, {90}}, Readable}}, {{{90}, {100}, 0, 0, "log-0"}}));
    }

    void aResultThatCannotBeSurveyedIsRefused()
    {
        core::SurveyedPartition before{{"orders-0", {replicaTo(1, 100)}}, {core::ReplicaFiles()}};
        before.comparison = compareReplicas(before.partition);
        const core::Case files = core::caseOf(core::diskDirectory(test::fixture("little-log/steps") + "/clean", true));
        const core::SurveyIndex read({&before, 1});
        const core::SurveyIndex unread;
        QVERIFY(core::guardPlan({files, &read}, {files, &read}, {0, {"orders-0"}}, {}));
        const auto guarded = core::guardPlan({files, &read}, {files, &unread}, {0, {"orders-0"}}, {});
        QVERIFY(!guarded && guarded.error().code == core::Errc::Refused);
    }
};

QTEST_APPLESS_MAIN(TestPlanGuard)
#include "tst_plan_guard.moc"
