// The rules and the order are those for any place, and the repairs already have their final commands (host_repairs.h,
// file_moves.h). What remains is this:
//   1. If the files are too few to simulate the steps, the procedure only asks for the rest (host_requests.h).
//   2. The other commands get the host's paths (host_paths.h), settings and user.
//   3. A check becomes a call of the collector. That takes a mail and an answer, so the start does not wait for it if
//      every change was simulated. Otherwise the list ends there, and the next one goes on.
//   4. Each host gets the program before its first use, and each placeholder is explained once.

#include "core/steps/host_procedure.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/origin_commands.h"
#include "core/health/catalogue/origin_findings.h"
#include "core/steps/host_paths.h"
#include "core/steps/host_requests.h"
#include "core/steps/start_gate.h"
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
    void addWordsOfCheck(Step check)
    {
        setCommand(check, {});
        if (check.kind == StepSpec::Check) {
            if (check.startsBroker) {
                addStart(check);
            }
            return;
        }
        check.kind = StepSpec::Own;
        check.role = StepRole::AsksForCheck;
        steps_.push_back(std::move(check));
    }

    void addCollectorCalls(NextArchive purpose)
    {
        std::ranges::move(collectAgain(ofCase_, steps_, purpose), std::back_inserter(steps_));
    }

    std::vector<Step> finish() &&
    {
        for (Step& step : steps_) {
            nameHost(step);
        }
        for (std::size_t broker = 0; broker < origins_.size(); ++broker) {
            if (recoversUnsentSegments(broker)) {
                addPreviewBeforeStart(broker);
            }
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

    void addStart(const Step& check)
    {
        Step start{.kind = StepSpec::Start, .startsBroker = true, .incidents = check.incidents};
        const auto stop =
            std::find_if(steps_.rbegin(), steps_.rend(), [](const Step& step) { return step.kind == StepSpec::Stop; });
        if (stop != steps_.rend()) {
            start.brokers = stop->brokers;
        }
        const bool isOne = origins_.size() == 1 || (start.brokers.size() == 1 && !isClusterDown());
        start.text = sentence(isOne ? CORE_TEXT("core", "Start the broker.") : CORE_TEXT("core", "Start the brokers."));
        steps_.push_back(std::move(start));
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
            return step.hostOfBroker == broker && command.tool == Command::Tool::Seglens &&
                   command.place.kind != CommandPlace::Kind::ThisMachine;
        });
    }

    /// Whether the broker's next startup may run log recovery on segments that no simulation here has seen.
    bool recoversUnsentSegments(std::size_t broker) const
    {
        const BrokerSource source = case_.brokers()[broker].source;
        const bool mayHaveCrashed = source == BrokerSource::Crashed || source == BrokerSource::CrashedOrCopied;
        const auto showsUnsentSegments = [&](const Finding& finding) {
            return kLeftOutSegments.contains(finding.id) && case_.logDirs()[finding.logDir].broker == broker;
        };
        return mayHaveCrashed && std::ranges::any_of(ofCase_.assessment().findings, showsUnsentSegments);
    }

    void addPreviewBeforeStart(std::size_t broker)
    {
        const auto start = std::ranges::find_if(steps_, &Step::startsBroker);
        if (start == steps_.end()) {
            return;
        }

        const Origin& origin = origins_[broker];
        Command command("seglens preview");
        for (const std::size_t logDir : case_.brokers()[broker].logDirs) {
            command.add("%1", {word::path(logDirOnHost(origin, logDir))});
        }
        command.add("%1", {word::path(settingsOnHost(origin))});

        const Text text = sentence(
            CORE_TEXT("core", "Preview the startup, because log recovery also reads segments that we have not seen. If "
                              "it would fail or discard records, start nothing, and add the partitions that it names "
                              "to the collector's command, before the < sign."));
        const Step preview{
            .text = text, .incidents = start->incidents, .host = hostLabelOf(origins_, broker), .hostOfBroker = broker};
        steps_.insert(start, withCommand(preview, atOrigin(origin, command)));
    }

    void bringProgramTo(std::size_t broker)
    {
        const Origin& origin = origins_[broker];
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

        const Text text = sentence(
            CORE_TEXT(
                "core",
                "Copy the static program seglens into a new folder, %1, that user %2 owns, and make it executable. "
                "If that place is noexec, use another outside the log directories. If a command refuses, start "
                "nothing, and send us its output with the archive of the last step."),
            {arg::path(workFolderOnHost(origin)), arg::path(userOnHost(origin))});
        Step* const previous = place == steps_.begin() ? nullptr : &*std::prev(place);
        if (previous != nullptr && previous->kind == StepSpec::Stop && previous->hostOfBroker == broker) {
            previous->text = sentence(CORE_TEXT("core", "%1 %2"), {arg::text(previous->text), arg::text(text)});
            return;
        }
        steps_.insert(
            place,
            Step{.text = text, .incidents = incidents, .host = hostLabelOf(origins_, broker), .hostOfBroker = broker});
    }

    const CaseFacts& ofCase_;
    const Case& case_;
    const std::vector<Origin>& origins_;
    HostPaths paths_;
    std::vector<Step> steps_;
    std::vector<std::size_t> lastStopped_;
};

/// Whether the files must be checked again before a broker starts on them.
bool needsCheckBeforeStart(const CaseFacts& ofCase, const Step& step)
{
    // No single host can see whether the repairs on several hosts have left the replicas in agreement.
    const auto stopsAllReplicas = [](const Finding& finding) { return finding.has(Trait::StopsAllReplicas); };
    const bool isJointRepair =
        step.repair != nullptr && std::ranges::any_of(ofCase.assessment().findings, stopsAllReplicas);
    const bool isUnsimulatedRepair = !step.rehearsed && (step.repair != nullptr || step.kind == StepSpec::Fetch) &&
                                     ofCase.assessment().outlook.lostRecords > 0;
    return forbidsStart(step) || isJointRepair || isUnsimulatedRepair;
}

} // namespace

std::optional<std::vector<Step>> procedureOnHosts(const CaseFacts& ofCase, const std::vector<Step>& procedure)
{
    HostProcedure onHosts(ofCase);
    if (const std::vector<Step> requests = requestsInsteadOf(ofCase, procedure); !requests.empty()) {
        for (const Step& request : requests) {
            onHosts.add(request);
        }
        return std::move(onHosts).finish();
    }

    // A loss that no check can lift ends with a start on the user's own decision (step_order.cpp).
    const bool endsWithOwnStart =
        std::ranges::any_of(procedure,
                            [](const Step& step) { return step.startsBroker && step.kind == StepSpec::Own; }) &&
        std::ranges::none_of(procedure, &Step::changesLogDir);
    if (std::ranges::any_of(procedure, runsOnlyHere)) {
        return std::nullopt;
    }

    bool isHeld = false;
    for (const Step& step : procedure) {
        isHeld = isHeld || needsCheckBeforeStart(ofCase, step);
        const bool startsTurn = step.kind == StepSpec::Start;
        if (isHeld && !endsWithOwnStart && (runsCheck(step) || startsTurn)) {
            // Such advice names further files for the check.
            if (step.kind == StepSpec::Own) {
                onHosts.addWordsOfCheck(step);
            }
            break;
        }

        if (!runsCheck(step)) {
            if (!onHosts.add(step)) {
                return std::nullopt;
            }
        } else if (!isHeld || step.kind != StepSpec::Check) {
            onHosts.addWordsOfCheck(step);
        } else {
            onHosts.addCollectorCalls(NextArchive::BeforeStart);
        }
    }
    onHosts.addCollectorCalls(isHeld && !endsWithOwnStart ? NextArchive::BeforeStart : NextArchive::AfterSteps);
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
