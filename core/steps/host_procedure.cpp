// The rules and the order are those for any place, and the repairs already have their final commands (host_repairs.h,
// file_moves.h). What remains is this:
//   1. If the files are too few to simulate the steps, the procedure only asks for more (host_requests.h).
//   2. The other commands get the host's paths (host_paths.h), settings and user.
//   3. A check here takes a mail and an answer. So the host decides on the start itself, by `seglens preview`, and
//      the full check follows the start. The list ends before the start only if no single host can decide.
//   4. Each host gets the program before its first use, and each placeholder is explained once.

#include "core/steps/host_procedure.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/origin_commands.h"
#include "core/steps/host_frame.h"
#include "core/steps/host_paths.h"
#include "core/steps/host_requests.h"
#include "core/steps/start_gate.h"
#include "core/steps/start_steps.h"
#include "core/steps/step_order.h"

namespace core {

namespace {

/// These use a journal on this machine, or the files of two clusters.
bool runsOnlyHere(const Step& step)
{
    const Command& command = commandOfStep(step);
    return command.isSeglens("resume") || command.isSeglens("undo") || command.has("--adopt");
}

/// Nobody on the host can make a check.
bool asksForCheck(const Step& step)
{
    return step.role == StepRole::AsksForCheck || step.role == StepRole::WithheldAdvice;
}

class HostProcedure {
public:
    explicit HostProcedure(const CaseFacts& ofCase)
        : ofCase_(ofCase)
        , case_(ofCase.subject())
        , origins_(ofCase.commands().origins())
        , paths_(ofCase.commands())
    {
    }

    /// Adds a step that is no check. Returns false if it cannot be done on the hosts.
    bool add(Step step)
    {
        step.text = paths_.textOnHost(step.text);
        Command command = commandOfStep(step);
        if (step.hostOfBroker || command.empty() || command.isSeglens("explain")) {
            steps_.push_back(std::move(step));
            return true;
        }
        if (command.formatsStorage()) {
            addFormat(step);
            return true;
        }

        command.fillIn(kBootstrapServerPlaceholder, bootstrapServers());
        const std::optional<std::vector<HostCommand>> parts = paths_.commandsOnHosts(command);
        if (!parts || runsOnlyHere(step)) {
            return false;
        }
        for (const HostCommand& part : *parts) {
            addCommand(step, part);
        }
        return true;
    }

    /// Adds what a check says besides checking.
    void addWordsOfCheck(Step check, std::span<const StepBroker> brokers)
    {
        if (check.startsBroker && (check.kind == StepSpec::Check || check.kind == StepSpec::Recheck)) {
            addStart(check.incidents, brokers);
        } else if (check.kind != StepSpec::Check) {
            setCommand(check, {});
            check.kind = StepSpec::Own;
            check.role = StepRole::AsksForCheck;
            steps_.push_back(std::move(check));
        }
    }

    void addStart(const std::vector<std::size_t>& incidents, std::span<const StepBroker> brokers)
    {
        steps_.push_back(startAfter(steps_, brokers));
        steps_.back().incidents = incidents;
    }

    /// Ends the list before the start.
    void addRequests(std::span<const StepBroker> brokers)
    {
        std::ranges::move(requestsBeforeStart(ofCase_, steps_, brokers), std::back_inserter(steps_));
    }

    void addProofsAndClosing(std::span<const StepBroker> brokers)
    {
        proveStarts(steps_, brokers);
        std::ranges::move(closingRequests(ofCase_, steps_, brokers), std::back_inserter(steps_));
    }

    std::vector<Step> finish() &&
    {
        for (Step& step : steps_) {
            nameHost(step);
        }
        for (std::size_t broker = 0; broker < origins_.size(); ++broker) {
            bringProgramTo(broker);
        }
        if (const auto first = std::ranges::find_if(steps_, asksForCheck); first != steps_.end()) {
            first->text = sentence(CORE_TEXT("core", "%1 For a check, send us the collector's archive of each broker."),
                                   {arg::text(first->text)});
        }

        PlaceholderLegend legend;
        for (Step& step : steps_) {
            step.text = legend.explained(step.text, commandOfStep(step));
        }
        return std::move(steps_);
    }

private:
    /// Any one broker may be stopped when the command runs.
    std::string bootstrapServers() const
    {
        constexpr std::size_t kMostAddresses = 3;
        std::string addresses;
        std::size_t count = 0;
        for (const Origin& origin : origins_) {
            if (!origin.address.empty() && ++count <= kMostAddresses) {
                addresses += (addresses.empty() ? "" : ",") + origin.address;
            }
        }
        return addresses;
    }

    std::vector<const Finding*> causesOf(const Step& step) const
    {
        std::vector<const Finding*> causes;
        for (const std::size_t incident : step.incidents) {
            for (const Incident* const occurrence : ofCase_.incidents().at(incident)) {
                causes.push_back(&ofCase_.finding(occurrence->cause));
            }
        }
        return causes;
    }

    /// A node with an empty disk is no broker of the case, and its finding is filed under another node. Only a finding
    /// about meta.properties therefore tells whose settings to format with.
    void addFormat(const Step& step)
    {
        std::set<std::size_t> brokers;
        for (const Finding* const cause : causesOf(step)) {
            if (lastName(cause->file) == kMetaPropertiesFile && !cause->has(Trait::Logged)) {
                brokers.insert(case_.logDirs()[cause->logDir].broker);
            }
        }

        if (brokers.empty()) {
            steps_.push_back(withCommand(step, atOrigin(Origin(), commandOfStep(step))));
        }
        for (const std::size_t broker : brokers) {
            Command format = atOrigin(origins_[broker], commandOfStep(step));
            format.fillIn(kServerPropertiesPlaceholder, settingsOnHost(origins_[broker]));
            steps_.push_back(withCommand(step, format));
            steps_.back().hostOfBroker = broker;
        }
    }

    void addCommand(Step step, const HostCommand& part)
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
        }
        setCommand(step, atOrigin(step.hostOfBroker ? origins_[*step.hostOfBroker] : Origin(), command));
        steps_.push_back(std::move(step));
    }

    bool isClusterDown() const { return std::ranges::none_of(case_.brokers(), &Broker::wasRunning); }

    void nameHost(Step& step)
    {
        // The start between two turns does not list its brokers, which are those of the stop before it.
        if (step.kind == StepSpec::Stop) {
            lastStopped_ = step.brokers;
        }
        const std::vector<std::size_t>& brokers = step.kind == StepSpec::Start ? lastStopped_ : step.brokers;
        const bool concernsCluster = step.isShared() && isClusterDown();
        if (!step.hostOfBroker && origins_.size() == 1) {
            step.hostOfBroker = 0;
        } else if (!step.hostOfBroker && brokers.size() == 1 && !concernsCluster) {
            step.hostOfBroker = brokers.front();
        }

        if (step.host.empty() && step.hostOfBroker) {
            step.host = hostLabelOf(origins_, *step.hostOfBroker);
        }
    }

    std::vector<Step>::iterator firstUseOfProgram(std::size_t broker)
    {
        return std::ranges::find_if(steps_, [broker](const Step& step) {
            const Command& command = commandOfStep(step);
            const bool isSharedPreview = step.role == StepRole::Preview && std::ranges::count(step.brokers, broker) > 0;
            return (step.hostOfBroker == broker || isSharedPreview) && command.tool == Command::Tool::Seglens &&
                   command.place.kind != CommandPlace::Kind::ThisMachine;
        });
    }

    void bringProgramTo(std::size_t broker)
    {
        auto place = firstUseOfProgram(broker);
        if (place == steps_.end()) {
            return;
        }

        // The archives of other replicas go into the same folder, so it is made before all of this broker's turn.
        const std::vector<std::size_t> incidents = place->incidents;
        const auto preparesRepair = [broker](const Step& step) {
            return step.kind == StepSpec::Own && step.brokers == std::vector{broker};
        };
        while (place != steps_.begin() && preparesRepair(*std::prev(place))) {
            --place;
        }

        Step program = programStep(hostOfCase(ofCase_.commands(), broker));
        program.incidents = incidents;
        Step* const previous = place == steps_.begin() ? nullptr : &*std::prev(place);
        const auto alike = std::ranges::find(steps_.begin(), place, program.text, &Step::text);
        if (previous != nullptr && previous->kind == StepSpec::Stop && previous->hostOfBroker == broker) {
            previous->text = sentence(CORE_TEXT("core", "%1 %2"), {arg::text(previous->text), arg::text(program.text)});
        } else if (alike != place) {
            alike->host += ", " + program.host;
        } else {
            steps_.insert(place, std::move(program));
        }
    }

    const CaseFacts& ofCase_;
    const Case& case_;
    const std::vector<Origin>& origins_;
    HostPaths paths_;
    std::vector<Step> steps_;
    std::vector<std::size_t> lastStopped_;
};

/// Whether we must see the files again before a start, because `seglens preview` on each host cannot decide it.
bool needsAnswerBeforeStart(const CaseFacts& ofCase, const std::vector<Step>& procedure,
                            std::span<const StepBroker> brokers)
{
    // A loss that no check can lift ends with the user's own decision (step_order.cpp), and some holds have their own
    // way to start.
    const auto startsInOwnWay = [](const Step& step) { return step.startsBroker && step.kind == StepSpec::Own; };
    const bool changesByHand = std::ranges::any_of(procedure, &Step::changesLogDir);
    if (std::ranges::any_of(procedure, startsInOwnWay) && !changesByHand) {
        return false;
    }
    if (std::ranges::count(procedure, StepSpec::Hold, &Step::kind) > 0) {
        return true;
    }

    // All else is about the peers, which no single host can see. If all brokers are down, none of them leads either.
    const bool isClusterDown = std::ranges::none_of(brokers, &StepBroker::running);
    const bool starts = procedure.empty() || std::ranges::any_of(procedure, &Step::startsBroker);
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

} // namespace

std::optional<std::vector<Step>> procedureOnHosts(const CaseFacts& ofCase, const std::vector<Step>& procedure,
                                                  std::span<const StepBroker> brokers)
{
    // Problems that end by themselves have no steps.
    const Assessment& assessment = ofCase.assessment();
    const bool hasProblem = std::ranges::any_of(assessment.findings, isProblem);
    const bool isOnlyStartLeft = procedure.empty() && !assessment.startPermission.brokers.empty();
    if (procedure.empty() && !isOnlyStartLeft) {
        return std::nullopt;
    }

    HostProcedure onHosts(ofCase);
    if (const std::vector<Step> requests =
            hasProblem ? requestsInsteadOf(ofCase, procedure, brokers) : std::vector<Step>();
        !requests.empty()) {
        for (const Step& request : requests) {
            onHosts.add(request);
        }
        return std::move(onHosts).finish();
    }
    if (std::ranges::any_of(procedure, runsOnlyHere)) {
        return std::nullopt;
    }

    const bool waitsForAnswer =
        needsAnswerBeforeStart(ofCase, procedure, brokers) || (!hasProblem && !assessment.requests.empty());
    for (const Step& step : procedure) {
        const bool endsWorkOnFiles = runsCheck(step) || step.startsBroker;
        if (waitsForAnswer && endsWorkOnFiles) {
            // Such advice names further files for the check.
            if (step.kind == StepSpec::Own && !step.startsBroker) {
                onHosts.addWordsOfCheck(step, brokers);
            }
            break;
        }
        if (runsCheck(step)) {
            onHosts.addWordsOfCheck(step, brokers);
        } else if (!onHosts.add(step)) {
            return std::nullopt;
        }
    }

    if (waitsForAnswer) {
        onHosts.addRequests(brokers);
        return std::move(onHosts).finish();
    }

    // A fix by hand has no start of its own, and its broker would stay down for another two mails.
    const bool isOutage =
        std::ranges::any_of(assessment.findings, causesOutage) && !assessment.startPermission.brokers.empty();
    if (isOnlyStartLeft || (isOutage && std::ranges::none_of(procedure, &Step::startsBroker))) {
        onHosts.addStart(hasProblem ? std::vector<std::size_t>{0} : std::vector<std::size_t>(), brokers);
    }
    onHosts.addProofsAndClosing(brokers);
    return std::move(onHosts).finish();
}

std::vector<Step> noteOnHosts(const CaseFacts& ofCase, const CaseIncident& note)
{
    HostProcedure onHosts(ofCase);
    for (Step step : note.steps) {
        step.incidents = {note.index};
        if (runsCheck(step) || !onHosts.add(step)) {
            step.role = runsCheck(step) ? StepRole::AsksForCheck : step.role;
            setCommand(step, {});
            onHosts.add(step);
        }
    }
    return std::move(onHosts).finish();
}

} // namespace core
