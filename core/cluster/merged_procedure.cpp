// The first of these that applies is the procedure:
//   1. A host has only empty disks (core/remedy/steps/disks/replaced_disks.h).
//   2. Nothing is left to repair, and stopped brokers wait for their start. If partitions are lost with a disk, no
//      later merge could lift their hold, so that start is the user's decision.
//   3. The advice and the repairs of all hosts, and then the proof from the repaired files (cluster_proof.h). If a
//      repair is undecided, a request takes the place of the proof and the start (merged_request.h).
//
// Whoever merges the results that prove a start is in the middle of such a procedure. If the start is safe, they get no
// second one. Otherwise they get only the work on the brokers that are down: the closing check brings up the rest.

#include "core/cluster/merged_procedure.h"

#include <algorithm>

#include "core/cluster/empty_host_steps.h"
#include "core/cluster/merged_hosts.h"
#include "core/cluster/merged_request.h"
#include "core/cluster/repair_actions.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/remedy/steps/command_lines/cluster_proof.h"
#include "core/remedy/steps/command_lines/fetch_copies.h"
#include "core/remedy/steps/procedure/cluster_words.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/slots/fill_slots.h"
#include "core/remedy/steps/slots/prove_start.h"
#include "core/remedy/steps/slots/start_gate.h"

namespace core {

namespace {

/// Lists of advice, with the incident of each.
struct AdviceLists {
    std::vector<Actions> lists = {};
    std::vector<std::size_t> incidents = {};
};

Ending endingOfMerge(Ending::Kind kind, std::vector<std::size_t> incidentOfList)
{
    return {.check = {.what = act::kMergeAgain}, .kind = kind, .incidentOfList = std::move(incidentOfList)};
}

/// A joint stop stays, because without it the running replicas delete what the restore needs.
/// Returns whether there was any such work.
bool dropWorkOnRunningHosts(MergedWork& work, const ClusterHosts& hosts)
{
    const auto runs = [&hosts](std::size_t host) { return hosts.all[host].isRunning; };
    const auto stopsRunning = [&](const Action& each) {
        return each.kind == StepSpec::Stop && std::ranges::any_of(each.brokers, runs);
    };
    const auto stopsJointly = [](const Action& each) { return each.what.is<act::StopTogether>(); };
    const auto has = [](const auto& isWanted) {
        return [&isWanted](const MergedWork::Advice& advice) { return std::ranges::any_of(advice.actions, isWanted); };
    };
    if (std::ranges::any_of(work.advice, has(stopsJointly))) {
        return false;
    }

    std::erase_if(work.byHost, [&](const auto& entry) { return runs(entry.first); });
    return std::erase_if(work.advice, has(stopsRunning)) > 0;
}

/// For a start that only work on a running broker can allow. The merge of full results may stop that broker.
void askForFullResults(Procedure& procedure, const ClusterHosts& hosts)
{
    procedure.gate.clear();
    procedure.starts.clear();
    procedure.afterStart.clear();
    procedure.closing = closingResults(hosts, procedure);
    for (Action& check : procedure.closing) {
        check.needsCluster = false;
    }
}

Procedure withResetsAfterStart(Procedure procedure, const Actions& resets)
{
    const auto hasStart = [](const Turn& turn) { return turn.start.has_value(); };
    if (!procedure.starts.empty() || std::ranges::any_of(procedure.turns, hasStart)) {
        procedure.afterStart.insert(procedure.afterStart.begin(), resets.begin(), resets.end());
    }
    return procedure;
}

/// New records get the offsets of those that such a partition lacks, so a copy is of use only before the start.
std::set<std::string> partitionsWithOlderFiles(const Assessment& assessment)
{
    std::set<std::string> partitions;
    for (const FollowUp& each : assessment.followUps ? assessment.followUps->open : std::span<const FollowUp>()) {
        if (each.source == FollowUp::Source::OlderFiles) {
            partitions.insert(each.records.name);
        }
    }
    return partitions;
}

class MergedProcedure {
public:
    MergedProcedure(ClusterReport& report, const MergedWork& work, const HostedLogDirs& logDirs, ClusterHosts hosts)
        : assessment_(report.assessment)
        , work_(work)
        , logDirs_(logDirs)
        , hosts_(std::move(hosts))
    {
        std::set<std::size_t> stopped;
        for (const auto& [incident, actions] : work.advice) {
            const bool isProblem = assessment_.incidents[incident].first.kind == Incident::Kind::Problem;
            AdviceLists& group = isProblem ? ofProblems_ : ofNotes_;
            group.incidents.push_back(incident);
            Actions& list = group.lists.emplace_back();
            for (const Action& action : actions) {
                list.push_back(adviceOnHost(action, hosts_));
                if (action.kind == StepSpec::Stop) {
                    stopped.insert(action.brokers.begin(), action.brokers.end());
                }
            }
        }
        for (const std::size_t host : stopped) {
            hosts_.all[host].peers = peersOfHost(host, hosts_, logDirs);
        }
        places_ = placesOfHosts(hosts_, logDirs, stopped, assessment_.startPermission);

        // The holds of notes that this appends are shown with the last problem.
        reconcileWithNotes(ofProblems_.lists, ofNotes_.lists);
        while (ofProblems_.incidents.size() < ofProblems_.lists.size()) {
            ofProblems_.incidents.push_back(ofProblems_.incidents.back());
        }
    }

    void setStepsOfNotes(Addressee addressee)
    {
        std::map<std::size_t, std::vector<Actions>> byNote;
        for (std::size_t i = 0; i < ofNotes_.lists.size(); ++i) {
            byNote[ofNotes_.incidents[i]].push_back(ofNotes_.lists[i]);
        }
        for (const auto& [note, lists] : byNote) {
            const Ending ending = endingOfMerge(Ending::Kind::CheckOnly, std::vector(lists.size(), note));
            assessment_.incidents[note].steps = renderSteps(procedureOf(lists, {}, places_, ending), addressee);
        }
    }

    std::optional<Procedure> forEmptyHosts() const
    {
        return hasOrigins() ? procedureForEmptyHosts(hosts_, logDirs_, assessment_.findings) : std::nullopt;
    }

    std::optional<Procedure> forStartAlone(const MergedPermission& judged) const
    {
        const auto isLostForGood = [&](const CaseIncident& incident) {
            return std::ranges::all_of(incident.findings,
                                       [&](std::size_t i) { return judged.isOnNoHost(assessment_.findings[i]); });
        };
        const auto allowsStart = [&](const CaseIncident& each) { return isLostForGood(each) || canWaitForStart(each); };
        const bool hasFinalLoss = std::ranges::any_of(assessment_.incidents, isLostForGood);
        const StartPermission permission =
            hasFinalLoss ? judged.judge(MergedPermission::LostPartitions::Accept) : assessment_.startPermission;

        // For a healthy cluster that was read whole, the permission says it all.
        const Verdict& verdict = assessment_.verdict;
        const bool isAllClear = verdict.complete && !verdict.problem.severity &&
                                permission.state() == StartState::Safe && work_.resets.empty();
        const bool needsSteps = hasFinalLoss || (hasOrigins() && !isAllClear);
        if (!needsSteps || !std::ranges::all_of(assessment_.incidents, allowsStart) || permission.brokers.empty() ||
            permission.state() == StartState::Unsafe) {
            return std::nullopt;
        }

        Procedure procedure{.places = placesOfHosts(hosts_, logDirs_, /*stopped=*/{}, permission), .isForOrigin = true};
        Action start{.kind = StepSpec::Start, .startsBroker = true};
        if (hasFinalLoss) {
            procedure.holds = {{.what = act::kLookForLostPartitions,
                                .kind = StepSpec::Hold,
                                .leads = true,
                                .role = StepRole::OwnDecision}};
            start.what = act::kStartWithoutLostPartitions;
        }
        if (const std::set<std::string> older = partitionsWithOlderFiles(assessment_); !older.empty()) {
            procedure.confirmations.push_back({.what = act::kLookForNewerCopy.with({act::logsOfCluster(older)})});
        }
        addProvenStart(procedure, withAdviceOnNewDisks(std::move(start), hosts_));
        if (hasOrigins()) {
            procedure.closing = closingResults(hosts_, procedure);
        }
        return procedure;
    }

    Procedure forRepairs() const
    {
        std::multimap<std::string, std::size_t> byName;
        for (const auto& [host, ofHost] : work_.byHost) {
            byName.emplace(hosts_.all[host].label, host);
        }
        const PartitionNames undecided = undecidedPartitionsOf(work_);
        Actions repairs;
        for (const auto& [name, host] : byName) {
            RepairsOfHost decided = work_.byHost.at(host).repairs;
            std::erase_if(decided, [&undecided](const auto& entry) { return undecided.contains(entry.first); });
            for (Action& action : repairActionsOn(host, decided, hosts_, logDirs_)) {
                action.incidents = work_.byHost.at(host).incidents;
                repairs.push_back(std::move(action));
            }
        }

        const SlottedActions sorted = sortIntoSlots(ofProblems_.lists, withCopiesBeforeChanges(repairs), places_,
                                                    endingOfMerge(Ending::Kind::CheckAndStart, ofProblems_.incidents));
        Procedure procedure{.places = places_, .isForOrigin = hasOrigins() || !undecided.empty()};
        if (undecided.empty()) {
            fillForCluster(procedure, sorted, hosts_);
            return procedure;
        }

        fillForCluster(procedure, workBeforeRequest(sorted, hosts_, assessment_), hosts_);
        procedure.closing = requestForUndecided(work_, hosts_, logDirs_);
        for (Action& request : procedure.closing) {
            std::unique_copy(ofProblems_.incidents.begin(), ofProblems_.incidents.end(),
                             std::back_inserter(request.incidents));
        }
        return procedure;
    }

private:
    bool hasOrigins() const
    {
        return logDirs_.clusters.size() == 1 && std::ranges::all_of(hosts_.all, [](const ClusterHost& host) {
                   return host.hasOrigin || host.origin.logDirs.empty();
               });
    }

    bool canWaitForStart(const CaseIncident& incident) const
    {
        const Finding& cause = assessment_.findings[incident.first.cause];
        const bool waitsForBrokers = isAmong(cause.id, kWaitsForBrokers) ||
                                     (cause.has(Trait::Logged) && !isAtLeast(cause.severity, Severity::Loss));
        const auto precedesStart = [&incident](const MergedWork::Advice& advice) {
            return advice.incident == incident.index && !std::ranges::all_of(advice.actions, &Action::needsCluster);
        };
        return incident.first.kind != Incident::Kind::Problem || waitsForBrokers ||
               std::ranges::none_of(work_.advice, precedesStart);
    }

    Assessment& assessment_;
    const MergedWork& work_;
    const HostedLogDirs& logDirs_;
    ClusterHosts hosts_;
    std::vector<StepBroker> places_;
    AdviceLists ofProblems_;
    AdviceLists ofNotes_;
};

} // namespace

Procedure procedureOfMerge(ClusterReport& report, MergedWork work, const HostedLogDirs& logDirs,
                           const MergedPermission& permission, const MergeOccasion& occasion)
{
    const StartPermission& startPermission = report.assessment.startPermission;
    const bool isForUser = occasion.addressee == Addressee::User;
    const bool isAwaited = occasion.provesStart && !startPermission.brokers.empty();

    // A customer who has sent these results has come to the end of their steps, and needs the start as a new one.
    if (isAwaited && isForUser && startPermission.state() == StartState::Safe) {
        return {};
    }

    ClusterHosts hosts = hostsOfResults(report.hosts, logDirs);
    hosts.closingNumber = occasion.closingNumber;
    hosts.endsWithMerge = isForUser;
    const bool hasPutOffWork = isAwaited && dropWorkOnRunningHosts(work, hosts);

    for (Action& reset : work.resets) {
        reset = hosts.all.front().hasOrigin ? withCommand(reset, hosts.connected(commandOfStep(reset))) : reset;
    }

    MergedProcedure merged(report, work, logDirs, hosts);
    if (std::optional<Procedure> procedure = merged.forEmptyHosts()) {
        return withResetsAfterStart(std::move(*procedure), work.resets);
    }
    if (std::optional<Procedure> procedure = merged.forStartAlone(permission)) {
        return withResetsAfterStart(std::move(*procedure), work.resets);
    }

    merged.setStepsOfNotes(occasion.addressee);
    Procedure procedure = merged.forRepairs();
    if (hasPutOffWork && procedure.turns.empty()) {
        askForFullResults(procedure, hosts);
    }
    return withResetsAfterStart(std::move(procedure), work.resets);
}

} // namespace core
