// The steps of a check, each moved to its host. Nobody there can check the whole case, so they end in one of three
// ways:
//   1. Files were not sent (unread_files.h), or no single host can decide on the start. The procedure has the work
//      that cannot wait, and then asks for the check on each host (host_requests.h).
//   2. The hosts of a cluster repair their records from each other, and prove the start among themselves.
//   3. Otherwise each host decides by `seglens preview`, and the full check follows the start.
// The repairs have their final commands already (host_repairs.h).

#include "core/remedy/steps/places/host_procedure.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/case/origin_commands.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/permission/start_facts.h"
#include "core/io/path.h"
#include "core/remedy/steps/command_lines/cluster_proof.h"
#include "core/remedy/steps/command_lines/host_paths.h"
#include "core/remedy/steps/places/cluster_of_case.h"
#include "core/remedy/steps/places/host_requests.h"
#include "core/remedy/steps/places/unread_files.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/slots/start_gate.h"

namespace core {

namespace {

/// These use a journal on this machine, or the files of two clusters.
bool runsOnlyHere(const Action& step)
{
    const Command& command = commandOfStep(step);
    return command.isSeglens("resume") || command.isSeglens("undo") || command.has("--adopt");
}

/// Fills a procedure with actions for the files at hand, each moved to its host.
class ProcedureForHosts {
public:
    ProcedureForHosts(const CaseFacts& ofCase, const std::vector<StepBroker>& places)
        : ofCase_(ofCase)
        , case_(ofCase.subject())
        , origins_(ofCase.commands().origins())
        , paths_(ofCase.commands())
        , procedure_{.places = places, .isForOrigin = true}
    {
    }

    /// Returns false if the action cannot be done on the hosts.
    bool add(Slot slot, Action action)
    {
        action.advice = paths_.textOnHost(action.advice);
        for (Meaning& each : action.caveats) {
            if (const auto* const quoted = each.as<caveat::Quoted>()) {
                each = caveat::Quoted{paths_.textOnHost(quoted->text)};
            }
        }
        const bool asksForCheck = action.role == StepRole::AsksForCheck || action.role == StepRole::WithheldAdvice ||
                                  std::ranges::count(action.caveats, Meaning(caveat::kCheckIfChanged)) > 0;
        if (asksForCheck && !std::exchange(hasExplainedCheck_, true)) {
            action.caveats.emplace_back(caveat::kCheckOnHosts);
        }

        const Actions moved = movedToHosts(action);
        for (const Action& each : moved) {
            addToSlot(procedure_, slot, withHost(each));
        }
        return !moved.empty();
    }

    /// Likewise. Nobody on a host can check the case, so of a check this adds only what it says besides.
    bool addAllButChecks(const SlottedActions& actions)
    {
        for (auto [slot, action] : actions) {
            if (!runsCheck(action) || runsOnlyHere(action)) {
                if (!add(slot, action)) {
                    return false;
                }
            } else if (action.startsBroker && action.kind == StepSpec::Recheck) {
                addPlainStart(action.incidents);
            } else if (action.kind != StepSpec::Check) {
                action.kind = StepSpec::Own;
                action.role = StepRole::AsksForCheck;
                add(slot, withCommand(action, {}));
            }
        }
        return true;
    }

    void addPlainStart(const std::vector<std::size_t>& incidents)
    {
        if (procedure_.starts.empty()) {
            add(Slot::Start, {.kind = StepSpec::Start, .startsBroker = true, .incidents = incidents});
        }
    }

    /// Nothing if an action cannot be done on the hosts.
    std::optional<Procedure> forCluster(const SlottedActions& actions, const ClusterHosts& hosts) &&
    {
        SlottedActions onHosts;
        for (auto [slot, action] : actions) {
            action.advice = paths_.textOnHost(action.advice);
            const Actions moved = runsCheck(action) ? Actions{withCommand(action, {})} : movedToHosts(action);
            if (moved.empty()) {
                return std::nullopt;
            }
            for (const Action& each : moved) {
                onHosts.push_back({slot, withHost(each)});
            }
        }
        fillForCluster(procedure_, onHosts, hosts);
        return std::move(procedure_);
    }

    /// A lone host keeps its old files beside the new ones, so its own check gives the further steps of an adoption.
    std::optional<Procedure> forAdoption(const SlottedActions& actions) &&
    {
        isAdopting_ = true;
        return addAllButChecks(actions) ? std::optional(std::move(procedure_)) : std::nullopt;
    }

    Actions done() const { return actionsOf(procedure_); }

    Procedure closedWith(const Actions& requests) &&
    {
        for (const Action& request : requests) {
            procedure_.closing.push_back(withHost(request));
        }
        return std::move(procedure_);
    }

private:
    /// A chain of commands is divided by its hosts. Empty if the action cannot be done there.
    Actions movedToHosts(const Action& action) const
    {
        Command command = commandOfStep(action);
        if (action.hostOfBroker || command.empty() || command.isSeglens("explain")) {
            return {action};
        }
        if (command.formatsStorage()) {
            return formatsOnHosts(action);
        }

        command.fillIn(kBootstrapServerPlaceholder, bootstrapServersOf(origins_));
        Actions moved;
        if (const auto parts = paths_.commandsOnHosts(command); parts && (isAdopting_ || !runsOnlyHere(action))) {
            for (const HostCommand& part : *parts) {
                moved.push_back(withCommandOnHost(action, part));
            }
        }
        return moved;
    }

    std::vector<const Finding*> causesOf(const Action& step) const
    {
        std::vector<const Finding*> causes;
        for (const std::size_t incident : step.incidents) {
            std::ranges::copy(ofCase_.findingsOf(incident, &Incident::cause), std::back_inserter(causes));
        }
        return causes;
    }

    /// The finding of a node with an empty disk can be filed under another node, so it tells its broker by the node ID.
    Actions formatsOnHosts(const Action& format) const
    {
        std::set<std::size_t> brokers;
        for (const Finding* const cause : causesOf(format)) {
            const std::optional<std::int32_t> node = emptyNodeOf(*cause);
            const auto ofNode = std::ranges::find(origins_, node, &Origin::nodeId);
            if (isAdopting_ || (lastName(cause->file) == kMetaPropertiesFile && !cause->has(Trait::Logged))) {
                brokers.insert(case_.logDirs()[cause->logDir].broker);
            } else if (node && ofNode != origins_.end()) {
                brokers.insert(static_cast<std::size_t>(ofNode - origins_.begin()));
            }
        }
        if (brokers.empty()) {
            return {withCommand(format, atOrigin(Origin(), commandOfStep(format)))};
        }

        Actions formats;
        for (const std::size_t broker : brokers) {
            Command command = atOrigin(origins_[broker], commandOfStep(format));
            command.fillIn(kServerPropertiesPlaceholder, settingsOnHost(origins_[broker]));
            formats.emplace_back(withCommand(format, command)).hostOfBroker = broker;
        }
        return formats;
    }

    Action withCommandOnHost(Action step, const HostCommand& part) const
    {
        step.hostOfBroker = part.broker;
        const bool needsRoot = part.command.user == Command::User::Root;
        if (const std::vector<const Finding*> causes = causesOf(step); needsRoot && !part.broker && !causes.empty()) {
            step.hostOfBroker = case_.logDirs()[causes.front()->logDir].broker;
        }

        // A command that touches no file of a broker runs anywhere, as anyone.
        Command command = part.command;
        if (!needsRoot && !part.namesFiles && command.tool != Command::Tool::Seglens) {
            command.user = Command::User::Anyone;
        } else if (step.movesOut == MovedOut::ForAdoption && !origins_.front().inContainer) {
            command.user = Command::User::Root; // the broker's user can rarely create a folder beside its log dir
        }
        setCommand(step, atOrigin(step.hostOfBroker ? origins_[*step.hostOfBroker] : Origin(), command));
        return step;
    }

    /// The stop and the start of a cluster that is down concern all its hosts.
    Action withHost(Action action) const
    {
        const bool concernsCluster = action.isShared() && std::ranges::none_of(case_.brokers(), &Broker::wasRunning);
        if (!action.hostOfBroker && origins_.size() == 1) {
            action.hostOfBroker = 0;
        } else if (!action.hostOfBroker && action.brokers.size() == 1 && !concernsCluster) {
            action.hostOfBroker = action.brokers.front();
        }
        if (action.host.empty() && action.hostOfBroker) {
            action.host = hostLabelOf(origins_, *action.hostOfBroker);
        }
        return action;
    }

    const CaseFacts& ofCase_;
    const Case& case_;
    const std::vector<Origin>& origins_;
    HostPaths paths_;
    Procedure procedure_;
    bool hasExplainedCheck_ = false;
    bool isAdopting_ = false;
};

/// Whether we must see the files again before a start, because `seglens preview` on each host cannot decide it.
bool needsAnswerBeforeStart(const CaseFacts& ofCase, const Actions& procedure, std::span<const StepBroker> brokers)
{
    // Some holds have their own way to start.
    const auto startsInOwnWay = [](const Action& step) { return step.startsBroker && step.kind == StepSpec::Own; };
    const bool changesByHand = std::ranges::any_of(procedure, &Action::changesLogDir);
    if (std::ranges::any_of(procedure, startsInOwnWay) && !changesByHand) {
        return false;
    }
    if (std::ranges::count(procedure, StepSpec::Hold, &Action::kind) > 0) {
        return true;
    }

    // All else is about the peers, which no single host can see. If all brokers are down, none of them leads either.
    const bool isClusterDown = std::ranges::none_of(brokers, &StepBroker::running);
    const bool starts = procedure.empty() || std::ranges::any_of(procedure, &Action::startsBroker);
    const auto lacksProof = [&](const StepBroker& broker) {
        const StartState peers = broker.proof.afterSteps.peers.state;
        const bool isOpen =
            peers == StartState::Unsafe || (peers == StartState::Unknown && isClusterDown && broker.hasPeers);
        return broker.proof.isWanted && !broker.proof.hasNoPeers &&
               ((starts && isOpen) || std::ranges::any_of(procedure, forbidsStart));
    };
    const auto stopsAllReplicas = [](const Finding& finding) { return finding.has(Trait::StopsAllReplicas); };
    return std::ranges::any_of(brokers, lacksProof) ||
           std::ranges::any_of(ofCase.assessment().findings, stopsAllReplicas);
}

/// Returns the actions up to the first check or start.
SlottedActions workBeforeAnswer(const SlottedActions& actions)
{
    SlottedActions work;
    for (auto [slot, action] : actions) {
        action.endsOutage = false; // the start waits for our answer
        const bool isWork = !runsCheck(action) && !action.startsBroker;
        const bool namesFilesForCheck = action.kind == StepSpec::Own && !action.startsBroker;
        if (isWork || namesFilesForCheck) {
            work.push_back({slot, action});
        }
        if (!isWork) {
            break;
        }
    }
    return work;
}

/// Nothing if some of the `work` cannot be done on the hosts. `all` are the actions of the whole case.
std::optional<Procedure> endingWithRequest(const CaseFacts& ofCase, const SlottedActions& work, const Actions& all,
                                           const std::vector<StepBroker>& places)
{
    ProcedureForHosts onHosts(ofCase, places);
    if (!onHosts.addAllButChecks(withHoldKeptUp(ofCase, workBeforeAnswer(work), all))) {
        return std::nullopt;
    }
    const Actions request = requestBeforeStart(ofCase, onHosts.done(), places);
    return std::move(onHosts).closedWith(request);
}

std::optional<Procedure> endingWithStart(const CaseFacts& ofCase, const SlottedActions& actions,
                                         const std::vector<StepBroker>& places)
{
    ProcedureForHosts onHosts(ofCase, places);
    if (!onHosts.addAllButChecks(actions)) {
        return std::nullopt;
    }

    // A fix by hand has no start of its own, and its broker would stay down for another two mails.
    const Assessment& assessment = ofCase.assessment();
    const bool hasProblem = std::ranges::any_of(assessment.findings, isProblem);
    const bool awaitsStart = actions.empty() || std::ranges::any_of(assessment.findings, causesOutage);
    if (awaitsStart && !assessment.startPermission.brokers.empty() &&
        std::ranges::none_of(actions, &Action::startsBroker, &SlottedAction::action)) {
        onHosts.addPlainStart(hasProblem ? std::vector<std::size_t>{0} : std::vector<std::size_t>());
    }

    const Actions request = closingRequest(ofCase, onHosts.done(), places);
    return std::move(onHosts).closedWith(request);
}

} // namespace

std::optional<Procedure> procedureOnHosts(const CaseFacts& ofCase, const SlottedActions& actions,
                                          const std::vector<StepBroker>& places)
{
    // Problems that end by themselves have no actions.
    const Assessment& assessment = ofCase.assessment();
    const bool hasStoppedBroker = !assessment.startPermission.brokers.empty();
    if (actions.empty() && !hasStoppedBroker && assessment.requests.empty()) {
        return std::nullopt;
    }

    Actions work;
    std::ranges::transform(actions, std::back_inserter(work), &SlottedAction::action);

    const std::set<std::size_t> waiting = problemsAwaitingFiles(ofCase, work);
    const bool isStartInDoubt = work.empty() && hasStoppedBroker && !assessment.requests.empty();
    if (!waiting.empty() || isStartInDoubt || startsOnUnreadFiles(ofCase, places)) {
        if (auto procedure = endingWithRequest(ofCase, withoutWaitingWork(ofCase, actions, waiting), work, places)) {
            return procedure;
        }
        // Half of a problem's steps could do harm, as by moving files away without fetching their replacement.
        std::set<std::size_t> all;
        std::ranges::transform(assessment.incidents, std::inserter(all, all.end()), &CaseIncident::index);
        return endingWithRequest(ofCase, withoutWaitingWork(ofCase, actions, all), work, places);
    }

    // The command that accepts the loss ends this hold on the host, so it needs no answer of ours.
    std::erase_if(work, [](const Action& each) { return each.what.is<act::LookForCopy>(); });
    if (const std::optional<ClusterHosts> hosts = clusterRepairedBy(work, ofCase, places)) {
        return ProcedureForHosts(ofCase, places).forCluster(actions, *hosts);
    }
    if (places.size() == 1 && std::ranges::count(work, MovedOut::ForAdoption, &Action::movesOut) > 0) {
        return ProcedureForHosts(ofCase, places).forAdoption(actions);
    }
    if (std::ranges::any_of(work, runsOnlyHere)) {
        return std::nullopt;
    }
    return needsAnswerBeforeStart(ofCase, work, places) ? endingWithRequest(ofCase, actions, work, places)
                                                        : endingWithStart(ofCase, actions, places);
}

Procedure noteOnHosts(const CaseFacts& ofCase, const SlottedActions& actions, const std::vector<StepBroker>& places)
{
    ProcedureForHosts onHosts(ofCase, places);
    for (const auto& [slot, action] : actions) {
        if (runsCheck(action) || !onHosts.add(slot, action)) {
            Action inWords = withCommand(action, {});
            inWords.role = runsCheck(action) ? StepRole::AsksForCheck : action.role;
            onHosts.add(slot, inWords);
        }
    }
    return std::move(onHosts).closedWith({});
}

} // namespace core
