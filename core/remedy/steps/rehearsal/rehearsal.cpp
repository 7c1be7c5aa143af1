// Decides whether the repairs of a case are rehearsed, and does without a rehearsal if it is impossible, needless or
// fails. The work itself is divided as follows:
//   repair_attempts.cpp    which commands are tried, and in which order
//   repair_trials.cpp      what one command achieves and loses
//   open_problems.cpp      which problems the commands so far have left
//   repair_effect.cpp      what the step of a command says

#include "core/remedy/steps/rehearsal/rehearsal.h"

#include <algorithm>
#include <new>

#include "core/broker/startup/start_loss.h"
#include "core/remedy/steps/rehearsal/repair_attempts.h"
#include "core/remedy/steps/rehearsal/segment_rebuilds.h"

namespace core {

namespace {

/// What the repairs of the candidates would touch.
struct RepairExtent {
    std::set<std::string> partitions = {}; // an empty name stands for the root files of a log directory
    bool hasRunningBroker = false;
    bool hasRunningAdopter = false; // another broker has taken over a wrong log start offset, and must stop too
    bool onlyRebuildsIndexes = true;
};

RepairExtent extentOfRepairs(const Case& subject, const Assessment& assessment, const AssessOptions& options,
                             std::span<const RepairCandidate> candidates)
{
    const OpenProblems problems(assessment.findings);
    RepairExtent extent;
    std::set<std::string> repairedOnAllReplicas;
    for (const RepairCandidate& candidate : candidates) {
        if (const Finding& fix = problems.fixOf(candidate); mayGainFromCopy(fix, options)) {
            extent.onlyRebuildsIndexes = false;
            extent.hasRunningBroker = extent.hasRunningBroker || subject.brokerOf(fix.logDir).running;
        }

        // Such a candidate is only there because the repair of another problem may end it.
        if (candidate.hasNoOwnRepair) {
            continue;
        }
        for (const Finding* const problem : problems.of(candidate)) {
            extent.partitions.insert(lastName(problem->partition()));
            if (subject.brokerOf(problem->logDir).running) {
                extent.hasRunningBroker = true;
            }
            if (problem->has(Trait::StopsAllReplicas)) {
                repairedOnAllReplicas.insert(lastName(problem->partition()));
            }
            if (problem->repair.verb != RepairVerb::RebuildIndexes || !hasAutomaticRepair(*problem)) {
                extent.onlyRebuildsIndexes = false;
            }
        }
    }

    for (const SurveyedPartition& surveyed : assessment.replicas) {
        if (repairedOnAllReplicas.contains(surveyed.partition.name) &&
            std::ranges::any_of(surveyed.partition.replicas, &ReplicaState::running)) {
            extent.hasRunningAdopter = true;
        }
    }
    return extent;
}

/// Returns how much a rehearsal reads when it assesses these partitions again.
std::uint64_t bytesToReassess(const Case& subject, const Assessment& assessment,
                              const std::set<std::string>& partitions)
{
    // After a change to a root file or to the cluster metadata, every partition is assessed again.
    if (partitions.contains("") || partitions.contains(kClusterMetadataDir)) {
        return assessment.scanned.bytes;
    }

    std::uint64_t bytes = 0;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        for (const std::string& partition : partitions) {
            bytes += logBytesFrom(*logDir.directory, partition, Offset{0});
        }
    }
    return bytes;
}

struct RehearsalDecision {
    bool rehearses = false;
    Text whyNot = {}; // for the steps; empty if only indexes are rebuilt, which cannot lose records
};

RehearsalDecision decideOnRehearsal(const Case& subject, const Assessment& assessment, const AssessOptions& options,
                                    std::span<const RepairCandidate> candidates)
{
    const RepairExtent extent = extentOfRepairs(subject, assessment, options, candidates);
    if (extent.onlyRebuildsIndexes) {
        const bool isPossible = !extent.hasRunningBroker && assessment.verdict.complete;
        return {.rehearses = isPossible &&
                             bytesToReassess(subject, assessment, extent.partitions) <= kMostRehearsedRebuildBytes};
    }

    // A rehearsal promises what a command will do. The files of a running broker change before the command runs, and
    // after an incomplete check the command may find more than the rehearsal knows. One command covers all partitions,
    // so any such reason rules out the whole rehearsal.
    if (extent.hasRunningBroker) {
        return {.whyNot = sentence(TR("the broker is running"))};
    }
    if (extent.hasRunningAdopter) {
        return {.whyNot = sentence(TR("another broker is still running"))};
    }
    if (!assessment.verdict.complete) {
        return {.whyNot = sentence(TR("the check is incomplete"))};
    }
    return {.rehearses = true};
}

} // namespace

ChosenRepairs rehearseRepairs(const Case& subject, const Assessment& assessment, const AssessOptions& options,
                              std::vector<RepairCandidate> candidates, const RunContext& context)
{
    const auto hasSomethingToTry = [&](const RepairCandidate& each) {
        return !each.hasNoOwnRepair || mayGainFromCopy(assessment.findings[each.occurrence->fix], options);
    };
    if (std::ranges::none_of(candidates, hasSomethingToTry)) {
        return {.candidates = std::move(candidates)};
    }

    RehearsalDecision decision = decideOnRehearsal(subject, assessment, options, candidates);
    if (decision.rehearses) {
        const RunContext withoutProgress = context.withoutProgress();
        const RepairEvents noEvents;
        try {
            // The trials get a copy of the candidates, so that a failed rehearsal leaves no results behind.
            RepairTrials trials(subject, assessment, options, candidates);
            trials.beginRehearsal(withoutProgress, noEvents);
            attemptRepairs(trials);
            return std::move(trials).finish();
        } catch (const Error& error) { // such as no room for a temporary file
            decision.whyNot = sentence(TR("the simulation failed (%1)"), {arg::error(error)});
        } catch (const std::bad_alloc&) {
            decision.whyNot = sentence(TR("there was not enough memory"));
        }
    }

    // Without a rehearsal, the same attempts choose the commands by what the catalogue says about each repair.
    RepairTrials trials(subject, assessment, options, std::move(candidates));
    trials.skipRehearsal(std::move(decision.whyNot));
    attemptRepairs(trials);
    return std::move(trials).finish();
}

} // namespace core
