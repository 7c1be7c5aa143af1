// `repair --replica` takes one log dir, and fails as a whole if one of its paths is of no use. So there is a command
// for each log dir and each list of paths: one for the backup of a whole log dir, and otherwise one for each partition.

#include "core/remedy/steps/rehearsal/added_copies.h"

#include <algorithm>

#include "core/io/path_status.h"
#include "core/remedy/repair/planner/replica_copies.h"

namespace core {

namespace {

struct CopySources {
    std::size_t logDir = 0; // into which they restore
    std::vector<std::string> paths = {};
    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const CopySources&, const CopySources&) = default;
};

/// Returns the replicas that still lack records which no other broker of the case has.
std::set<CaseDir> replicasInNeedOfCopies(const RepairTrials& trials)
{
    std::set<CaseDir> replicas;
    for (const Finding& finding : trials.assessment().findings) {
        if (!mayGainFromCopy(finding, trials.options()) || !trials.problems().remains(finding)) {
            continue;
        }
        const ReplicaNeeds* const needs = needsAmongPeers(finding, trials.assessment().replicas);
        const bool doPeersSuffice = needs != nullptr && !needs->fills.empty() && needs->lost.empty();
        if (!doPeersSuffice) {
            replicas.insert(ProblemKey::of(finding).location);
        }
    }
    return replicas;
}

void offerRestoresFromCopies(RepairTrials& trials, RepairRequest request)
{
    if (!trials.isRehearsed() || trials.options().copies.empty()) {
        return;
    }

    const auto forbidsLoss = [](const RepairCandidate* each) { return !each->mayLose && !each->mustLose; };
    std::map<CopySources, std::set<std::string>> partitionsBySources;
    for (const CaseDir& replica : replicasInNeedOfCopies(trials)) {
        std::vector<std::string> paths = trials.options().copies.at(replica.name);
        std::erase_if(paths, [](const std::string& path) { return !stampOf(path).exists; });
        if (paths.empty() ||
            (request.acceptLoss && std::ranges::any_of(trials.withCopiesOf({replica.name}), forbidsLoss))) {
            continue;
        }
        std::ranges::copy(pathsOfHelpfulPeers(trials.assessment(), replica), std::back_inserter(paths));
        partitionsBySources[{replica.logDir, std::move(paths)}].insert(replica.name);
    }

    for (const auto& [sources, partitions] : partitionsBySources) {
        request.replicas = sources.paths;
        request.partitions = partitions;
        trials.offer(request, trials.withCopiesOf(partitions), sources.logDir);
    }
}

} // namespace

void attemptCompleteCopies(RepairTrials& trials)
{
    RepairRequest request = trials.commands().request();
    request.lossless = true;
    offerRestoresFromCopies(trials, std::move(request));
}

void attemptPartialCopies(RepairTrials& trials)
{
    RepairRequest request = trials.commands().request();
    request.acceptLoss = true;
    offerRestoresFromCopies(trials, std::move(request));
}

} // namespace core
