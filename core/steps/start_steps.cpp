#include "core/steps/start_steps.h"

#include <algorithm>
#include <set>

#include "core/base/paragraph.h"
#include "core/health/model/repair_command.h"

namespace core {

namespace {

using BrokerIndexes = std::vector<std::size_t>;

/// Empty for the restart of a broker that runs and whose files no step has touched.
BrokerIndexes brokersToStart(std::span<const StepBroker> brokers, const BrokerIndexes& lastStopped)
{
    if (std::ranges::any_of(brokers, &StepBroker::running) && !lastStopped.empty()) {
        return lastStopped;
    }
    BrokerIndexes stopped;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        if (!brokers[i].running && brokers[i].proof.isWanted) {
            stopped.push_back(i);
        }
    }
    return stopped;
}

/// Whether the files can differ after this step from those on which the permission was judged.
bool isUnsimulatedChange(const Step& step)
{
    const bool changesFiles = step.kind == StepSpec::Repair || step.kind == StepSpec::Fetch || step.changesLogDir;
    const bool awaitsFixByHand = step.kind == StepSpec::Hold && !step.leads;
    return awaitsFixByHand || (changesFiles && !step.rehearsed);
}

/// Advice may end a hold in a way that no simulation knows, as by putting a directory back.
bool mayLiftHold(const Step& step)
{
    const bool onlyBacksUp = commandOfStep(step).verb == "tar";
    const bool servesRepair = step.takesCopy || step.repair != nullptr;
    return isUnsimulatedChange(step) || (step.kind == StepSpec::Own && !onlyBacksUp && !servesRepair);
}

/// After an adoption, only the new cluster starts. Its paths are those of `seglens place` before the old files.
Command previewAfterAdoption(Command place)
{
    place.verb = "preview";
    place.words.erase(std::ranges::find(place.words, "--adopt", &CommandWord::text), place.words.end());
    while (!place.words.empty() && place.words.back().kind == CommandWord::Kind::Literal) {
        place.words.pop_back();
    }
    return place;
}

/// The brokers of one start, by what they still need.
struct StartNeeds {
    BrokerIndexes held = {};        // unsafe, and no step can have changed that
    BrokerIndexes previewed = {};   // case 2
    BrokerIndexes conditional = {}; // case 3
    BrokerIndexes free = {};        // neither held nor conditional
};

class StartProver {
public:
    explicit StartProver(std::span<const StepBroker> brokers)
        : brokers_(brokers)
    {
    }

    void add(Step step)
    {
        if (step.kind == StepSpec::Stop) {
            lastStopped_ = step.brokers;
            hasProvenStart_ = isLeftToUser_ = false;
        }

        if (step.startsBroker && isLeftToUser_) {
            return;
        }

        // Further advice to start is about brokers that the first start has covered.
        if (!step.startsBroker || step.role == StepRole::OwnDecision || std::exchange(hasProvenStart_, true)) {
            steps_.push_back(std::move(step));
            return;
        }

        const StartNeeds needs = needsOf(withoutSpared(brokersToStart(brokers_, lastStopped_), step));
        if (needs.held.empty() && needs.previewed.empty() && needs.conditional.empty()) {
            steps_.push_back(std::move(step));
        } else if (!needs.held.empty()) {
            addHeldStart(std::move(step), needs);
            isLeftToUser_ = true;
        } else if (step.kind == StepSpec::Check) {
            addCheckAndStart(std::move(step), needs);
        } else {
            addPreviewsAndStart(std::move(step), needs);
        }
    }

    std::vector<Step> take() && { return std::move(steps_); }

private:
    bool isClusterDown() const { return std::ranges::none_of(brokers_, &StepBroker::running); }

    /// A list that opens with a hold and changes no file was written with that hold in mind, as in "keep broker 2
    /// stopped, and start the others".
    BrokerIndexes withoutSpared(BrokerIndexes started, const Step& start) const
    {
        const auto isUnsafe = [this](std::size_t i) {
            return brokers_[i].proof.afterSteps.state() == StartState::Unsafe;
        };
        const bool sparesHeld = start.kind == StepSpec::Own && std::ranges::any_of(steps_, &Step::leads) &&
                                std::ranges::none_of(steps_, isUnsimulatedChange);
        if (sparesHeld && !std::ranges::all_of(started, isUnsafe)) {
            std::erase_if(started, isUnsafe);
        }
        return started;
    }

    StartNeeds needsOf(const BrokerIndexes& started) const
    {
        const bool isSimulated = std::ranges::none_of(steps_, isUnsimulatedChange);
        const bool isFinal = std::ranges::none_of(steps_, mayLiftHold);

        StartNeeds needs;
        for (const std::size_t i : started) {
            const StartProof& proof = brokers_[i].proof;
            const BrokerPermission& permission = proof.afterSteps;
            if (permission.state() == StartState::Unsafe && isFinal) {
                needs.held.push_back(i);
                continue;
            }

            // A host plans its repair again, so the simulation here does not show the result.
            const auto repairsIt = [i](const Step& step) { return step.hostOfBroker == i && step.repair != nullptr; };
            const bool isRepairedOnHost = proof.previewsAfterRepair && std::ranges::any_of(steps_, repairsIt);
            const bool isUnchecked = isRepairedOnHost || proof.previewsInPlaceOfCheck;
            const bool isCurrent = isSimulated && permission.state() != StartState::Unsafe;
            const bool isPreviewed = !isCurrent || permission.ownStartup.state != StartState::Safe || isUnchecked;
            const bool arePeersShown = (isCurrent && permission.peers.state == StartState::Safe) || proof.hasNoPeers ||
                                       (isPreviewed && proof.previewSeesPeers);
            if (isPreviewed) {
                needs.previewed.push_back(i);
            }
            (arePeersShown ? needs.free : needs.conditional).push_back(i);
        }

        // Brokers without names cannot be told apart in words.
        const auto hasName = [this](std::size_t i) {
            return !brokers_[i].host.empty() || (brokers_[i].node && brokers_[i].hasPeers);
        };
        if (!needs.conditional.empty() && !std::ranges::all_of(started, hasName)) {
            needs.free.clear();
        }
        return needs;
    }

    TextArg namesOf(const BrokerIndexes& some) const { return arg::text(namesOfBrokers(some, brokers_)); }

    static Text orCompareHosts(const Text& conditionalStart)
    {
        return followedBy(conditionalStart,
                          sentence(CORE_TEXT("core", "Otherwise, or after an unclean election, first give each host's "
                                                     "check --depth glance --jsonl to seglens report --from.")));
    }

    /// The condition on peers names other commands, and the step's own must not be taken for one of those.
    static void introduceOwnCommand(Step& step)
    {
        if (commandOfStep(step).isSeglens("preview")) {
            step.text = followedBy(step.text, sentence(CORE_TEXT("core", "Preview now.")));
        } else if (commandOfStep(step).isSeglens("check")) {
            step.text = followedBy(step.text, sentence(CORE_TEXT("core", "This checks again.")));
        }
    }

    /// Empty if no broker needs it.
    Text conditionOnPeers(const StartNeeds& needs) const
    {
        if (needs.conditional.empty()) {
            return {};
        }
        const StepBroker& first = brokers_[needs.conditional.front()];
        const Text ifOthersLead = sentence(
            CORE_TEXT(
                "core",
                "Start %1 only if kafka-topics --describe now shows another broker leading each replicated partition."),
            {namesOf(needs.conditional)});
        if (const bool isMerged = !first.host.empty(); isMerged && first.hasPeers) {
            return followedBy(ifOthersLead, startWithoutProof(brokers_));
        }
        if (!first.hasPeers) {
            return orCompareHosts(
                sentence(CORE_TEXT("core", "Start the broker if it is the only one, or if kafka-topics --describe now "
                                           "shows another broker leading each of its replicated partitions.")));
        }
        const Text condition = orCompareHosts(ifOthersLead);
        return isClusterDown() && needs.free.empty() ? followedBy(condition, startWithoutProof(brokers_)) : condition;
    }

    Text commonStartText(const StartNeeds& needs) const
    {
        return followedBy(needs.free.empty() ? Text() : plainStart(needs.free, brokers_).text, conditionOnPeers(needs));
    }

    /// The peers were judged on the repaired files. A preview on one host passes a log that is still too short.
    Text whenToLeaveOutStart(const StepBroker& broker) const
    {
        const auto repairs = [](const Step& step) { return step.repair != nullptr; };
        if (broker.hasPeers && !broker.proof.hasNoPeers && std::ranges::any_of(steps_, repairs)) {
            return sentence(CORE_TEXT(
                "core",
                "If not, or if a repair failed or was declined, leave out the start, but not the steps after that."));
        }
        return sentence(CORE_TEXT(
            "core", "If it says no, or you cannot run it, leave out the start, but not the steps after that."));
    }

    /// Hosts that are set up alike share one step.
    void addPreviews(const Step& start, const BrokerIndexes& previewed)
    {
        const auto first = std::ssize(steps_);
        for (const std::size_t i : previewed) {
            const StartProof& proof = brokers_[i].proof;
            const auto same =
                std::ranges::find(steps_.begin() + first, steps_.end(), proof.preview.command, &Step::command);
            if (same != steps_.end()) {
                same->host += proof.preview.host.empty() ? "" : ", " + proof.preview.host;
                same->brokers.push_back(i);
                continue;
            }

            Step& preview = steps_.emplace_back(proof.preview);
            preview.text = sentence(
                proof.previewSeesPeers || proof.hasNoPeers
                    ? CORE_TEXT("core", "Preview the startup, and start no broker unless the preview allows it.")
                    : kPreviewOwnStartup);
            preview.kind = StepSpec::Check;
            preview.role = StepRole::Preview;
            preview.brokers = {i};
            preview.incidents = start.incidents;
            if (preview.hostOfBroker) {
                preview.text = followedBy(preview.text, whenToLeaveOutStart(brokers_[i]));
            }
        }

        const auto adopts = [](const Step& each) {
            return commandOfStep(each).isSeglens("place") && commandOfStep(each).has("--adopt");
        };
        if (const auto place = std::ranges::find_if(steps_, adopts); place != steps_.end() && !previewed.empty()) {
            setCommand(steps_.back(), previewAfterAdoption(commandOfStep(*place)));
        }
    }

    void addCheckWithoutStart(Step check)
    {
        check.text = sentence(CORE_TEXT("core", "Check again."));
        check.startsBroker = false;
        steps_.push_back(std::move(check));
    }

    /// `step` is "Check again, then start the broker."
    void addCheckAndStart(Step step, const StartNeeds& needs)
    {
        if (needs.previewed.empty()) {
            step.text = followedBy(sentence(CORE_TEXT("core", "Check again.")), commonStartText(needs));
            if (!needs.conditional.empty()) {
                introduceOwnCommand(step);
            }
            steps_.push_back(std::move(step));
            return;
        }

        addCheckWithoutStart(step);
        addPreviews(step, needs.previewed);

        // One preview of the files at hand has the last word, so the start needs no step of its own.
        Step& preview = steps_.back();
        if (preview.hostOfBroker || !preview.host.empty()) {
            steps_.push_back({.text = commonStartText(needs),
                              .kind = StepSpec::Start,
                              .startsBroker = true,
                              .incidents = step.incidents});
        } else if (!needs.conditional.empty() && std::ranges::count(steps_, StepSpec::Hold, &Step::kind) == 0) {
            preview.text = followedBy(sentence(kPreviewOwnStartup), commonStartText(needs));
            preview.startsBroker = true;
            introduceOwnCommand(preview);
        }
    }

    void addPreviewsAndStart(Step start, const StartNeeds& needs)
    {
        // A server log alone names no files to preview.
        const auto hasNoFiles = [this](std::size_t i) { return brokers_[i].proof.preview.command.empty(); };
        if (std::ranges::any_of(needs.previewed, hasNoFiles)) {
            start.text = sentence(CORE_TEXT("core", "If seglens preview allows a start: %1"), {arg::text(start.text)});
            steps_.push_back(std::move(start));
            return;
        }

        addPreviews(start, needs.previewed);
        if (start.role == StepRole::PlainStart) {
            start.text = commonStartText(needs);
        } else if (!needs.conditional.empty() && isClusterDown() && brokers_[needs.conditional.front()].hasPeers) {
            start.text = followedBy(start.text, conditionOnPeers(needs));
        } else if (!needs.conditional.empty()) {
            start.text = sentence(
                CORE_TEXT(
                    "core",
                    "If there is no other broker, or kafka-topics --describe now shows others leading each replicated "
                    "partition: %1"),
                {arg::text(start.text)});
            start.text = orCompareHosts(start.text);
        }
        if (!needs.conditional.empty()) {
            introduceOwnCommand(start);
        }
        steps_.push_back(std::move(start));
    }

    void addHeldStart(Step step, const StartNeeds& needs)
    {
        const std::vector<std::size_t> incidents = step.incidents;
        if (step.kind == StepSpec::Check) {
            addCheckWithoutStart(std::move(step));
        }
        const Text text = sentence(
            CORE_TEXT("core", "These steps do not make it safe to start %1. %2 If nothing more can be saved, the start "
                              "is your decision. Copy the affected partitions out of the log directories first."),
            {namesOf(needs.held), arg::text(brokers_[needs.held.front()].proof.afterSteps.reason())});
        steps_.push_back({.text = text,
                          .kind = StepSpec::Hold,
                          .rehearsed = true,
                          .incidents = incidents,
                          .role = StepRole::OwnDecision});
    }

    std::span<const StepBroker> brokers_;
    std::vector<Step> steps_;
    BrokerIndexes lastStopped_;
    bool hasProvenStart_ = false; // since the last stop
    bool isLeftToUser_ = false;   // likewise
};

} // namespace

void proveStarts(std::vector<Step>& procedure, std::span<const StepBroker> brokers)
{
    StartProver prover(brokers);
    for (Step& step : procedure) {
        prover.add(std::move(step));
    }
    procedure = std::move(prover).take();
}

void leaveStartsToMerge(std::vector<Step>& procedure)
{
    const auto needsStart = [](const Step& step) { return step.startsBroker || step.needsCluster; };
    const auto first = std::ranges::find_if(procedure, needsStart);
    if (first == procedure.end()) {
        return;
    }

    std::set<std::size_t> incidents;
    for (const Step& step : std::span(first, procedure.end())) {
        incidents.insert(step.incidents.begin(), step.incidents.end());
    }
    Step last{.text = sentence(CORE_TEXT("core", "Leave every start to the merge of new results."))};
    if (first->kind == StepSpec::Check && !first->needsCluster) {
        last.text = followedBy(sentence(CORE_TEXT("core", "Check again.")), last.text);
        last.kind = StepSpec::Check;
        setCommand(last, commandOfStep(*first));
    }
    last.incidents.assign(incidents.begin(), incidents.end());

    procedure.erase(first, procedure.end());
    procedure.push_back(std::move(last));
}

Step plainStart(const std::vector<std::size_t>& started, std::span<const StepBroker> brokers)
{
    const bool isWholeCluster = started.size() > 1 && started.size() == brokers.size();
    const Text names = isWholeCluster ? sentence(CORE_TEXT("core", "the brokers")) : namesOfBrokers(started, brokers);
    return {.text = sentence(CORE_TEXT("core", "Start %1."), {arg::text(names)}),
            .kind = StepSpec::Start,
            .startsBroker = true,
            .brokers = started,
            .role = StepRole::PlainStart};
}

Step startAfter(std::span<const Step> steps, std::span<const StepBroker> brokers)
{
    const auto stop = std::ranges::find(steps.rbegin(), steps.rend(), StepSpec::Stop, &Step::kind);
    const BrokerIndexes started = brokersToStart(brokers, stop != steps.rend() ? stop->brokers : BrokerIndexes());
    return started.empty() ? Step{.text = sentence(CORE_TEXT("core", "Restart the broker.")), .startsBroker = true}
                           : plainStart(started, brokers);
}

Text startWithoutProof(std::span<const StepBroker> brokers)
{
    Text risk = sentence(CORE_TEXT("core", "If that cannot be done, a start is your decision. It can truncate logs, so "
                                           "copy the log directories aside first."));
    const auto best = std::ranges::find_if(brokers, [](const StepBroker& each) { return each.proof.isBestToStart; });
    if (best == brokers.end() || !best->hasPeers) {
        return risk;
    }
    const Text name = namesOfBrokers({static_cast<std::size_t>(best - brokers.begin())}, brokers);
    return followedBy(risk, sentence(CORE_TEXT("core", "The best one to begin with is %1."), {arg::text(name)}));
}

} // namespace core
