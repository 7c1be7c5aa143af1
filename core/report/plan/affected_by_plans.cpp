#include "core/report/plan/affected_by_plans.h"

#include <algorithm>

#include "core/diagnosis/affected/affected_details.h"
#include "core/diagnosis/affected/state_after.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"
#include "core/format/file_name.h"
#include "core/report/plan/changed_partitions.h"
#include "core/report/plan/plan_summary.h"

namespace core {

namespace {

bool isOfLookupIndex(const PlanStep& step)
{
    return step.segment && (step.file.ends_with(".index") || step.file.ends_with(".timeindex"));
}

class PlanAffectedReader {
public:
    PlanAffectedReader(std::span<const RepairPlan> plans, const Case& subject, const RunContext& context)
        : plans_(plans)
        , case_(subject)
        , context_(context.withoutProgress())
    {
        for (const RepairPlan& plan : plans) {
            changed_.merge(dirsWithChangedRecords(plan));
            for (const PlanStep& step : plan.steps) {
                changed_.insert(step.dir);
                if (step.kind == StepKind::RenameDir) {
                    newNames_[step.dir] = step.to;
                }
            }
            for (const std::vector<LostRange>* const ranges : {&plan.lost, &plan.givenUp}) {
                for (const LostRange& range : *ranges) {
                    losses_[lastName(range.dir.empty() ? plan.partitionPath : range.dir)].push_back(range);
                }
            }
        }
        changesRootFiles_ = changed_.erase("") > 0;
    }

    /// Commands such as `rebuild` plan without a check.
    PlanNotes checkBefore() const
    {
        // An index that did not exist has misled nobody.
        const auto onlyAddsIndexes = [](const RepairPlan& plan) {
            return plan.lost.empty() && std::ranges::all_of(plan.steps, [](const PlanStep& step) {
                       return isOfLookupIndex(step) && step.basePath.empty();
                   });
        };
        PlanNotes notes;
        if (changed_.empty() || std::ranges::all_of(plans_, onlyAddsIndexes)) {
            return notes;
        }

        const EarlierReading limits = limitsOfCheck({}, RebuiltSegments::Read);
        Assessment before = assess(viewingChangedPartitions(case_, plans_, changed_), optionsWith(limits), context_);
        if (!before.error) {
            notes.take(before, /*partitions=*/{});
            notes.accounts = std::move(before.accounts);
        }
        return notes;
    }

    AffectedRecords read(const PlanNotes& notes, const PlanOutcome* given)
    {
        AffectedRecords list = notes.affected;
        includePartitionsOf(losses_, list);
        const EvidenceByPartition before = evidenceOfList(list, notes.problems, notes.accounts);
        examineCorruptRecords(list, before, case_, context_);

        const std::optional<PlanOutcome> own = checkAfter(list, notes, given);
        const PlanOutcome* const outcome = own ? &*own : given;
        const EvidenceByPartition after = outcome != nullptr ? evidenceAfter(list, *outcome) : EvidenceByPartition();

        for (AffectedPartition& partition : list.partitions) {
            const bool isChecked =
                outcome != nullptr && changed_.contains(partition.name) && !after.at(partition.name).replicas.empty();
            const auto otherwise = [&](const AffectedEntry& entry) {
                if (entry.isAboveWatermark) { // no repair is needed to make their loss final
                    return entry.after;
                }
                const bool dependsOnRoot = changesRootFiles_ && entry.state == RecordState::Discardable;
                const bool mayHaveChanged = !isChecked && (changed_.contains(partition.name) || dependsOnRoot);
                return mayHaveChanged ? StateAfter::Unknown : StateAfter::Unchanged;
            };
            // What the list said about the steps of the check does not hold for these plans.
            std::erase_if(partition.entries,
                          [](const AffectedEntry& each) { return each.state >= RecordState::Undecodable; });
            setStatesAfter(partition, before.at(partition.name),
                           {.announced = losses_[partition.name],
                            .checked = isChecked ? &after.at(partition.name) : nullptr,
                            .failsToStart = isChecked && outcome->verdict.startup.rating == Rating::Blocked,
                            .isRepaired = [isChecked](RecordState) { return isChecked; },
                            .otherwise = otherwise});
        }
        dropUnaffectedPartitions(list);
        addTimesAndGroups(list, before, case_, context_);
        return list;
    }

private:
    /// After the plan, a rebuilt index needs no check, since it was just made from its log.
    enum class RebuiltSegments : std::uint8_t { Read, Skip };

    /// The list knows a renamed directory by its old name, and the check afterwards by the new one.
    EvidenceByPartition evidenceAfter(const AffectedRecords& list, const PlanOutcome& outcome) const
    {
        EvidenceByPartition evidence = evidenceOfList(list, outcome.remaining, outcome.accounts);
        if (!newNames_.empty()) {
            EvidenceByPartition all = evidenceByPartition(outcome.remaining, outcome.accounts);
            for (const auto& [oldName, newName] : newNames_) {
                if (evidence[oldName].replicas.empty() && parsePartitionDirName(newName)) {
                    evidence[oldName] = all[newName];
                }
            }
        }
        return evidence;
    }

    static AssessOptions optionsWith(const EarlierReading& limits)
    {
        AssessOptions options = AssessOptions::atDepth(Depth::Walk);
        options.earlier = limits.checked.empty() ? nullptr : &limits;
        return options;
    }

    /// Of a replica whose plan only writes offset and time indexes, it is enough to read their segments and those with
    /// problems. So the rebuild of one index does not take a pass over the whole log.
    EarlierReading limitsOfCheck(std::span<const Finding> problems, RebuiltSegments rebuilt) const
    {
        EarlierReading limits{.checksActiveSegment = false};
        std::set<ReplicaKey> unlimited;
        std::map<ReplicaKey, std::set<std::string>> skippedIndexes;
        const auto include = [&](const ReplicaKey& replica, std::optional<Offset> onlySegment) {
            if (onlySegment) {
                limits.checked[replica].insert(*onlySegment);
            } else {
                unlimited.insert(replica);
            }
        };
        for (const RepairPlan& plan : plans_) {
            const std::size_t logDir = case_.indexOf(diskDirectory(plan.rootPath, /*hasRootFiles=*/false).get());
            for (const PlanStep& step : plan.steps) {
                const ReplicaKey replica{logDir, step.dir};
                if (isOfLookupIndex(step) && rebuilt == RebuiltSegments::Skip) {
                    limits.checked.try_emplace(replica);
                    skippedIndexes[replica].insert(step.file);
                } else {
                    include(replica, isOfLookupIndex(step) ? step.segment : std::nullopt);
                }
            }
        }
        for (const Finding& problem : problems) {
            const bool isOfOneSegment = problem.has(Trait::OffsetIndex | Trait::TimeIndex);
            const ReplicaKey replica{problem.logDir, lastName(problem.partition())};
            if (!skippedIndexes[replica].contains(problem.file)) {
                include(replica, isOfOneSegment ? problem.segment : std::nullopt);
            }
        }
        std::erase_if(limits.checked, [&unlimited](const auto& each) { return unlimited.contains(each.first); });
        return limits;
    }

    /// Nothing if the check fails, or if `given` has all changed partitions of the list.
    std::optional<PlanOutcome> checkAfter(const AffectedRecords& list, const PlanNotes& notes,
                                          const PlanOutcome* given) const
    {
        std::set<std::string> needed = changed_;
        std::erase_if(needed, [&list](const std::string& name) { return list.find(name) == nullptr; });
        std::set<std::string> unchecked = needed;
        for (const ReplicaAccount& replica : given != nullptr ? given->accounts : std::span<const ReplicaAccount>()) {
            unchecked.erase(lastName(replica.name));
        }
        if (unchecked.empty()) {
            return std::nullopt;
        }

        const EarlierReading limits = limitsOfCheck(notes.problems, RebuiltSegments::Skip);
        Result<PlanOutcome> outcome =
            planOutcome(plans_, viewingChangedPartitions(case_, plans_, needed), optionsWith(limits), context_);
        return outcome ? std::optional(std::move(outcome).value()) : std::nullopt;
    }

    std::span<const RepairPlan> plans_;
    const Case& case_;
    RunContext context_;
    std::set<std::string> changed_; // the partitions of which any file changes
    std::map<std::string, std::string> newNames_;
    bool changesRootFiles_ = false;
    LossesByPartition losses_;
};

} // namespace

AffectedRecords affectedByPlans(std::span<const RepairPlan> plans, const Case& subject, const PlanNotes& notes,
                                const PlanOutcome* after, const RunContext& context)
{
    PlanAffectedReader reader(plans, subject, context);
    return notes.checked ? reader.read(notes, after) : reader.read(reader.checkBefore(), after);
}

PlanNotes checkBeforePlans(std::span<const RepairPlan> plans, const Case& subject, const RunContext& context)
{
    return PlanAffectedReader(plans, subject, context).checkBefore();
}

} // namespace core
