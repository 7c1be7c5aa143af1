// A broker may start if two conditions are shown:
//
//   1. Its own startup. All that the startup reads was read (BrokerAtStart::startup), and no finding speaks against it.
//   2. Its peers. Each of its replicas has one of the proofs in kProofsOfReplica, and no finding speaks against it.
//
// Both default to unknown: a replica without a proof, and a grave finding that kFindingRules does not know. So a case
// that nobody has foreseen costs a question, and no records.
//
// The findings already agree with the simulated startup (broker_agreement.h). Damage that a follower fetches again from
// an intact leader is mild, and a loss that a repair's journal has accepted is no problem.

#include "core/diagnosis/permission/judge_start.h"

#include <algorithm>
#include <set>

#include "core/base/paragraph.h"
#include "core/diagnosis/brokers/replaced_voters.h"
#include "core/diagnosis/catalogue/adoption_rows.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/own_tail_advice.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/permission/lasting_problems.h"
#include "core/diagnosis/permission/permission_reasons.h"
#include "core/io/path.h"

namespace core {

namespace {

/// What a finding means for a start.
enum class Bearing : std::uint8_t {
    None,
    FailedBefore,  // the same as the next, but no change of a file ends that doubt
    DoubtsStartup, // condition 1 is unknown
    HoldsStartup,  // condition 1 fails
    HoldsElection, // condition 2 fails
    HoldsCluster   // condition 2 fails on every node
};

struct FindingRule {
    const char* name; // only for the reader
    bool (*applies)(const Finding&);
    Bearing bearing;
};

bool isGrave(const Finding& finding)
{
    return isAtLeast(finding.severity, Severity::Loss);
}

bool hasHoldInCatalogue(const Finding& finding)
{
    return finding.stepsFrom != nullptr &&
           std::ranges::count(finding.stepsFrom->steps, StepSpec::Hold, &StepSpec::kind) > 0;
}

/// The first rule that applies decides.
const FindingRule kFindingRules[] = {
    // The cause can be outside the files, such as a port in use, and may be gone by now.
    {"a server log shows a failed run",
     [](const Finding& f) { return f.has(Trait::Logged) && f.severity == Severity::Fatal; }, Bearing::FailedBefore},

    {"it is about the past, or about clients",
     [](const Finding& f) { return f.has(Trait::Logged | Trait::Topic) || isAmong(f.id, kWaitsForBrokers); },
     Bearing::None},

    {"it is about old files that lie apart, and wait for a new cluster",
     [](const Finding& f) { return f.stepsFrom == &kPrepareForAdoption; }, Bearing::None},

    {"the log directories may not belong together", [](const Finding& f) { return f.assumes.oneBroker; },
     Bearing::DoubtsStartup},

    // One such finding covers several brokers. ReplicaAtStart::isAbsent has it for each.
    {"partition directories are not here", [](const Finding& f) { return isAmong(f.id, kJudgedByFacts); },
     Bearing::None},

    // ReplicaAtStart::recordsOfOwnTail has it.
    {"a former leader's tail must be exported", needsOnlyExport, Bearing::None},

    {"a majority of a dynamic quorum has new directory IDs", saysQuorumIsLost, Bearing::HoldsCluster},

    // A quorum that forms without the newest metadata makes every broker set its partitions aside as strays.
    {"the quorum would lose metadata",
     [](const Finding& f) {
         const bool isOfVoters = f.has(Trait::Replicas) && lastName(f.dir) == kClusterMetadataDir;
         return (isOfVoters || isAmong(f.id, kWrongClusterMetadata)) && (isGrave(f) || hasHoldInCatalogue(f));
     },
     Bearing::HoldsCluster},

    // This includes the checkpoints that the broker reads only after it has loaded the logs.
    {"the startup fails, or takes a log directory offline",
     [](const Finding& f) { return isProblem(f) && stopsStartup(f.effect); }, Bearing::HoldsStartup},

    // A startup writes to that disk, and since Kafka 4.0 log recovery empties a segment that it fails to read.
    {"the disk has read errors", [](const Finding& f) { return f.has(Trait::ReadError); }, Bearing::HoldsStartup},

    // An incomplete last batch above the high watermark has neither of these costs.
    {"log recovery discards records", [](const Finding& f) { return f.cost.records > 0 || f.cost.acknowledged; },
     Bearing::HoldsStartup},

    // Such as a stray partition, or a corrupt time index by which retention deletes too early.
    {"the broker destroys records unasked",
     [](const Finding& f) { return isGrave(f) && f.effect == BrokerEffect::MakesWorse; }, Bearing::HoldsStartup},

    {"as a follower, it truncates the only copy of records",
     [](const Finding& f) { return isGrave(f) && f.has(Trait::DiscardsOwnRecords); }, Bearing::HoldsStartup},

    // Unlike a missing end or beginning, a hole does not spread to the followers. But no start is advised beside a
    // loss.
    {"it has a hole that no election widens",
     [](const Finding& f) {
         return isGrave(f) && isAmong(f.id, kIncompleteReplica) &&
                !f.has(Trait::DiscardsIfElected | Trait::SpreadsIfLeader | Trait::StopsAllReplicas);
     },
     Bearing::DoubtsStartup},

    {"it lacks records and can be elected, or lacks a partition that no peer has",
     [](const Finding& f) { return f.has(Trait::Replicas) && (isGrave(f) || hasHoldInCatalogue(f)); },
     Bearing::HoldsElection},

    {"a partition would start empty", [](const Finding& f) { return isGrave(f) && isAmong(f.id, kEmptiedPartition); },
     Bearing::HoldsStartup},

    // Such as an interrupted repair.
    {"the catalogue forbids the start",
     [](const Finding& f) { return hasHoldInCatalogue(f) || (isProblem(f) && f.has(Trait::ComesFirst)); },
     Bearing::HoldsStartup},

    // In ZooKeeper mode the broker refuses such a replica.
    {"a replica has the ID of another topic",
     [](const Finding& f) {
         return isProblem(f) && f.has(Trait::ForeignTopicId) && f.effect == BrokerEffect::LeavesIt;
     },
     Bearing::DoubtsStartup},

    {"records are lost unless the broker was running during the copy",
     [](const Finding& f) { return isGrave(f) && f.assumes.crash; }, Bearing::DoubtsStartup},

    // Consumers may suffer from it, but a repair after the start still finds all records that are there now.
    {"the startup leaves the damage as it is",
     [](const Finding& f) { return f.severity == Severity::Loss && f.effect == BrokerEffect::DoesNotNotice; },
     Bearing::None},

    // If the topic is tiered, a leader deletes the remote segments whose epochs it does not know.
    {"the leader epochs are gone",
     [](const Finding& f) { return f.severity == Severity::Wrong && isAmong(f.id, kLostLeaderEpochs); },
     Bearing::DoubtsStartup},

    {"the broker may make it worse",
     [](const Finding& f) { return f.severity == Severity::Wrong && f.effect == BrokerEffect::MakesWorse; },
     Bearing::DoubtsStartup},

    {"any other loss or failure, or an open question",
     [](const Finding& f) { return isGrave(f) || f.has(Trait::Unsettled); }, Bearing::DoubtsStartup},
};

Bearing bearingOf(const Finding& finding)
{
    for (const FindingRule& rule : kFindingRules) {
        if (!finding.harmless && rule.applies(finding)) {
            return rule.bearing;
        }
    }
    return Bearing::None;
}

struct ReplicaProof {
    const char* name; // only for the reader
    bool (*holds)(const ReplicaAtStart&);
};

/// No election looks at the logs, and followers truncate to their leader's. One of these shows that this costs nothing.
const ReplicaProof kProofsOfReplica[] = {
    {"there is no other replica", [](const ReplicaAtStart& r) { return r.isOnlyReplica; }},

    // Unless it is empty, only a comparison shows what it truncates itself when it follows.
    {"it cannot be elected",
     [](const ReplicaAtStart& r) { return r.electable == Tri::No && (r.wasCompared || r.isAbsent); }},

    // Output of --describe from just before the last leader stopped reads the same as output from after its restart.
    {"it lacks nothing that a peer has",
     [](const ReplicaAtStart& r) {
         return r.wasCompared && !r.lacksAcknowledged && !r.reliesOnLaterLeader && !r.hasRestorableHoles;
     }},

    // The metadata never shows this, because a killed broker stays the leader there. The leader has this
    // replica's records if every peer was in sync with it. Otherwise only a comparison rules out a forced election.
    {"another in-sync replica leads",
     [](const ReplicaAtStart& r) {
         return r.hasOtherLeader && (!r.mayHaveLaggingPeer || r.wasCompared || r.isAbsent);
     }},
};

/// Keeps the reason of the first objection among those that are worst.
void objectTo(StartCondition& condition, StartState state, const std::function<Text()>& reason)
{
    if (worseOf(condition.state, state) != condition.state) {
        condition = {.state = state, .reason = reason()};
    }
}

void judgeReplica(BrokerPermission& permission, const ReplicaAtStart& replica)
{
    if (replica.hasDiverged) {
        objectTo(permission.ownStartup, StartState::Unsafe, [&] { return reasonOfDivergence(replica); });
    }
    if (replica.hasPutBackSegments) {
        objectTo(permission.ownStartup, StartState::Unsafe, [&] { return reasonOfPutBackSegments(replica); });
    }
    if (replica.mayBePutBackBelow) {
        objectTo(permission.ownStartup, StartState::Unknown, [&] { return reasonOfPutBackSigns(replica); });
    }
    if (replica.mayLoseTombstones) {
        objectTo(permission.ownStartup, StartState::Unknown, [&] { return reasonOfLostTombstones(replica); });
    }
    if (replica.isUnaccountedFor) {
        objectTo(permission.ownStartup, StartState::Unknown, [&] { return reasonOfAbsence(replica); });
    }
    if (std::ranges::any_of(kProofsOfReplica, [&](const ReplicaProof& proof) { return proof.holds(replica); })) {
        return;
    }

    // Where the ISR is unknown, a shorter log is usually that of a broker which was stopped first and has left the ISR.
    const bool mayWin = replica.electable == Tri::Yes || (replica.isAbsent && replica.electable == Tri::Unknown);
    const StartState state = replica.lacksAcknowledged && mayWin ? StartState::Unsafe : StartState::Unknown;
    objectTo(permission.peers, state, [&] { return reasonOfUnprovenReplica(replica, state); });
}

/// No file shows whether a tail was exported, so only the start ends this doubt. It is named beside any other.
void judgeOwnTails(BrokerPermission& permission, const BrokerAtStart& broker)
{
    const Text reason = reasonOfOwnTails(broker);
    StartCondition& startup = permission.ownStartup;
    permission.hasTailToExport = !reason.empty();
    if (!permission.hasTailToExport || startup.state == StartState::Unsafe) {
        return;
    }
    permission.awaitsOnlyExport = startup.state == StartState::Safe;
    startup = {.state = StartState::Unknown,
               .reason = permission.awaitsOnlyExport ? reason : followedBy(startup.reason, reason)};
}

/// Replication never fetches the beginning of a log again. Once this replica leads, the others delete theirs too.
bool spreadsMissingBeginning(const Finding& finding, const BrokerAtStart& broker)
{
    if (!isProblem(finding) || !isAmong(finding.id, kMissingBeginning)) {
        return false;
    }
    const auto replica = std::ranges::find(broker.replicas, lastName(finding.dir), &ReplicaAtStart::partition);
    return replica != broker.replicas.end() && !replica->isOnlyReplica && !replica->wasCompared;
}

/// An empty folder is no log dir of the case, so its finding is filed under another node and names its own.
bool isFindingOf(const Finding& finding, const BrokerAtStart& broker)
{
    if (const std::optional<std::int32_t> node = emptyNodeOf(finding)) {
        return broker.identity.node == node;
    }
    return std::ranges::count(broker.logDirs, finding.logDir) > 0;
}

void judgeFinding(BrokerPermission& permission, const BrokerAtStart& broker, const Finding& finding, Bearing bearing)
{
    const auto reason = [&finding] { return reasonOfFinding(finding); };
    if (bearing == Bearing::FailedBefore || (bearing != Bearing::HoldsCluster && !isFindingOf(finding, broker))) {
        return;
    }

    if (bearing == Bearing::HoldsStartup) {
        objectTo(permission.ownStartup, StartState::Unsafe, reason);
    } else if (bearing == Bearing::DoubtsStartup) {
        objectTo(permission.ownStartup, StartState::Unknown, [&finding] { return reasonOfDoubt(finding); });
    } else if (bearing != Bearing::None ||
               (permission.peers.state != StartState::Unsafe && spreadsMissingBeginning(finding, broker))) {
        objectTo(permission.peers, StartState::Unsafe, reason);
    }
}

} // namespace

FindingRefs refsTo(std::span<const Finding> findings)
{
    return {findings.begin(), findings.end()};
}

StartPermission judgeStart(const StartFacts& facts, const FindingRefs& findings, LoggedFailures logged)
{
    std::set<std::string> partitionsWithLoss;
    for (const Finding& finding : findings) {
        if (isGrave(finding) && finding.has(Trait::MissingRecords | Trait::Replicas)) {
            partitionsWithLoss.insert(lastName(finding.dir));
        }
    }

    std::vector<Bearing> bearings;
    for (const Finding& finding : findings) {
        const bool isIgnored = logged == LoggedFailures::Ignore && finding.has(Trait::Logged);
        bearings.push_back(isIgnored ? Bearing::None : bearingOf(finding));

        // Startup removes the .deleted files, which may have the last copy of what some replica lacks.
        if (isAmong(finding.id, kDeletedAtStartup) && partitionsWithLoss.contains(lastName(finding.dir))) {
            bearings.back() = Bearing::DoubtsStartup;
        }
    }

    const std::set<std::size_t> withLastingProblem = logDirsWithLastingProblem(findings);
    const auto hasLastingProblem = [&](std::size_t logDir) { return withLastingProblem.contains(logDir); };

    const Text notGiven = evidenceNotGiven(facts);
    StartPermission all;
    for (const BrokerAtStart& broker : facts.brokers) {
        if (broker.isRunning) {
            continue;
        }
        BrokerPermission& permission = all.brokers.emplace_back(broker.identity);
        permission.keepsProblem |= std::ranges::any_of(broker.logDirs, hasLastingProblem);
        permission.ownStartup = broker.startup;
        permission.peers = {.state = StartState::Safe, .reason = followedBy(assumptionOfSafeStart(broker), notGiven)};

        // The findings come first, because their reasons have the figures.
        for (std::size_t i = 0; i < findings.size(); ++i) {
            judgeFinding(permission, broker, findings[i], bearings[i]);
        }
        if (!broker.knowsAllReplicas) {
            objectTo(permission.peers, StartState::Unknown, reasonOfUnknownAssignments);
        }
        for (const ReplicaAtStart& replica : broker.replicas) {
            judgeReplica(permission, replica);
        }
        judgeOwnTails(permission, broker);

        // Only a start ends this doubt, so it comes last, and hides none that must be settled before.
        for (std::size_t i = 0; i < findings.size() && permission.ownStartup.state == StartState::Safe; ++i) {
            if (bearings[i] == Bearing::FailedBefore && isFindingOf(findings[i], broker)) {
                permission.ownStartup = {.state = StartState::Unknown, .reason = reasonOfDoubt(findings[i])};
                permission.hasOnlyLoggedFailure = true;
            }
        }
    }
    return all;
}

} // namespace core
