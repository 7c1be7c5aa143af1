#include "core/diagnosis/follow_up/find_follow_ups.h"

#include <algorithm>

#include "core/diagnosis/follow_up/after_repairs.h"
#include "core/diagnosis/follow_up/earlier_archives.h"
#include "core/diagnosis/follow_up/ends_on_peers.h"
#include "core/diagnosis/follow_up/logged_truncations.h"
#include "core/diagnosis/follow_up/older_files.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

namespace {

void holdAgainstComparedReplicas(std::vector<FollowUp>& followUps, std::span<const SurveyedPartition> compared)
{
    std::map<std::string_view, std::span<const ReplicaState>> byPartition;
    for (const SurveyedPartition& each : compared) {
        byPartition[each.partition.name] = each.partition.replicas;
    }
    for (FollowUp& followUp : followUps) {
        const std::span<const ReplicaState> replicas = byPartition[followUp.records.name];
        if (const auto own = std::ranges::find(replicas, followUp.logDir, &ReplicaState::logDir);
            own != replicas.end()) {
            dropEndThatPeersHave(followUp.records, *own, replicas);
        }
    }
    std::erase_if(followUps,
                  [](const FollowUp& each) { return each.records.entries.empty() && !each.records.openEnd; });
}

} // namespace

std::shared_ptr<const FollowUps> findFollowUps(const Case& subject, const Assessment& assessment,
                                               const RunContext& context)
{
    FollowUps all;
    std::vector<AcceptedOnReplica> givenUp;
    ReplicasNow replicas(subject, assessment);
    for (std::size_t logDir = 0; logDir < subject.logDirs().size() && !context.stopRequested(); ++logDir) {
        if (!subject.logDirs()[logDir].isInView()) {
            continue;
        }
        JournaledFollowUps journaled = followUpsOfRepairs(subject, logDir, replicas);
        std::ranges::move(journaled.repairs, std::back_inserter(all.repairs));
        std::ranges::move(journaled.givenUp, std::back_inserter(givenUp));
        std::ranges::copy(journaled.open, std::back_inserter(all.open));

        // The other sources add what no journal tells. They must not bring back a follow-up that is done.
        std::vector<FollowUp> known = std::move(journaled.open);
        const auto out = std::back_inserter(known);
        std::ranges::move(journaled.markedAsDone, out);
        std::ranges::move(followUpsOfEarlierArchives(subject, logDir, replicas), out);
        std::ranges::move(followUpsOfServerLog(subject, logDir, replicas), out);
        std::ranges::move(followUpsOfOlderFiles(subject, assessment, logDir, replicas, context), out);
        std::ranges::copy_if(countedOnce(std::move(known)), std::back_inserter(all.open),
                             [](const FollowUp& each) { return each.source != FollowUp::Source::Repair; });
    }
    holdAgainstComparedReplicas(all.open, assessment.replicas);
    all.accepted = acceptedRecordsOf(givenUp, assessment);
    const bool isEmpty = all.open.empty() && all.repairs.empty() && all.accepted.partitions.empty();
    return isEmpty ? nullptr : std::make_shared<const FollowUps>(std::move(all));
}

} // namespace core
