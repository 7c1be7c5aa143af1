// A deleted file exists while any process has it open, and the broker appends to it until it ends. So the steps
//   1. run `seglens rescue` (core/remedy/rescue/rescue.h), which copies the files and keeps them open,
//   2. stop the broker,
//   3. put the copies back,
//   4. leave the start, and whatever else is wrong, to a new check.

#include "core/remedy/steps/disks/rescue_steps.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/checksum.h"
#include "core/case/local_origin.h"
#include "core/case/origin_commands.h"
#include "core/diagnosis/brokers/held_segments.h"
#include "core/io/lock.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/procedure/failing_disk_words.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/procedure/rescue_words.h"

namespace core {

namespace {

using RescueCertainty = Rescue::Certainty;

/// Makes the actions for one broker.
class RescueActions {
public:
    RescueActions(const Rescue& rescue, std::span<const StepBroker> places, bool leavesDisk)
        : rescue_(rescue)
        , host_(rescue.host)
        , places_(places)
        , leavesDisk_(leavesDisk)
    {
        if (leavesDisk) { // otherwise the program and its backups would go beside a log dir
            host_.origin.logDirs.clear();
        }
    }

    Turn beforeStop() const
    {
        Action copy = rescueAction(act::kRescue, Command("seglens rescue %1", {word::path(rescue_.logDir)}));
        if (rescue_.certainty != RescueCertainty::Seen) {
            copy.what = act::kRescueInDoubt;
            copy.caveats.emplace_back(
                caveat::Quoted{{caveat::kSkipRescue, {}, std::ssize(actionsOf({.turns = {fromStop()}}))}});
        }
        if (host_.origin.inContainer) {
            copy.caveats.emplace_back(caveat::kRescueOutsideContainer);
        }
        return {.exports = {copy}};
    }

    Turn fromStop() const
    {
        Turn turn{.stop = action(act::kStopAfterRescue, {}, StepSpec::Stop)};
        if (leavesDisk_) {
            return turn;
        }

        Action start = action({});
        const std::size_t place = host_.broker.value_or(places_.size());
        if (place >= places_.size() || !places_[place].proof.hasNoPeers) {
            start.caveats = {caveat::kOtherLeadersSuffice};
        }
        turn.repairs = {putBack(act::kPutBack, {rescue_.logDir})};
        turn.gate = {action(act::kCheckAfterRescue, rescue_.check, StepSpec::Check)};
        turn.start.emplace(start, AwaitedPermission{{action(act::Preview{}, rescue_.preview, StepSpec::Check)}});
        return turn;
    }

    /// `moves` are the turns that leave the failing disks. This broker's own disks may be sound.
    void putBackDuring(std::vector<Turn>& moves) const
    {
        Turn* own = &moves.back();
        std::vector<std::string> copies;
        for (Turn& turn : moves) {
            for (const Action& each : turn.preparations) {
                const auto* const move = each.what.as<act::CopyOffDisk>();
                if (move != nullptr && each.brokers.front() == host_.broker) {
                    copies.push_back(move->to);
                    own = &turn;
                }
            }
        }
        own->repairs.push_back(putBack(act::kPutIntoCopyOfDisk, copies.empty() ? std::vector{rescue_.logDir} : copies));
    }

private:
    Action action(Meaning what, const Command& command = {}, StepSpec::Kind kind = StepSpec::Own) const
    {
        Action made = host_.action(kind, std::move(what), command);
        if (!host_.hasOrigin) {
            made.hostOfBroker.reset();
        }
        return made;
    }

    /// Completes a call of `seglens rescue`.
    Action rescueAction(Saying what, Command command, bool putsBack = false) const
    {
        // Any user can write there, it outlasts a reboot, and it is seldom on the disk that someone wanted to free.
        const std::uint32_t number = crc32c(std::as_bytes(std::span(rescue_.logDir)));
        command.add(putsBack ? "-o %1 --put-back" : "-o %1",
                    {word::path(fmt::format("/var/tmp/seglens-rescue-{:08x}", number))});

        // A helper container, in which the other commands run, cannot see the broker's process.
        const Action placed = action(what, command);
        return host_.origin.inContainer ? withCommand(placed, command) : placed;
    }

    Action putBack(Saying what, const std::vector<std::string>& logDirs) const
    {
        return rescueAction(what, Command("seglens rescue %1", {word::paths(logDirs)}), /*putsBack=*/true);
    }

    const Rescue& rescue_;
    ClusterHost host_;
    std::span<const StepBroker> places_;
    bool leavesDisk_;
};

/// Adds the turns of the brokers that are known to run. The files that were seen are made safe before any stop.
void addTurnsOfRescues(Procedure& procedure, std::span<const Rescue> rescues, bool leavesDisk)
{
    std::vector<Turn> stops;
    std::vector<Turn> inDoubt;
    for (const Rescue& rescue : rescues) {
        if (rescue.certainty == RescueCertainty::BrokerMayRun) {
            continue;
        }
        const RescueActions actions(rescue, procedure.places, leavesDisk);
        const bool isSeen = rescue.certainty == RescueCertainty::Seen;
        (isSeen ? procedure.rescues : inDoubt).push_back(actions.beforeStop());
        (isSeen ? stops : inDoubt).push_back(actions.fromStop());
        if (leavesDisk) {
            actions.putBackDuring(procedure.turns);
        }
    }
    std::ranges::move(stops, std::back_inserter(procedure.rescues));
    std::ranges::move(inDoubt, std::back_inserter(procedure.rescues));
}

RescueCertainty certaintyOfRescue(const Finding& finding, const Broker& broker)
{
    if (isAmong(finding.id, kHeldSegments)) {
        return RescueCertainty::Seen;
    }
    return broker.wasRunning() ? RescueCertainty::BrokerRuns : RescueCertainty::BrokerMayRun;
}

/// The files at hand are the broker's own, so they show its paths and its user even without its settings.
void placeRescueHere(Rescue& rescue, const Case& subject, const Broker& broker)
{
    std::vector<std::string> locked;
    for (const auto& logDir : subject.directoriesOf(broker.logDirs)) {
        const std::optional<std::string> path = realPath(logDir->diskPath().value_or(""));
        if (path && probeLock(*path) == LockState::Held) {
            locked.push_back(*path);
        }
    }
    if (locked.empty()) {
        return;
    }
    rescue.logDir = locked.front();
    if (!addFactsOfThisHost(rescue.host.origin, subject, rescue.logDir)) {
        rescue.host.origin = {.logDirs = locked};
        addFactsOfThisHost(rescue.host.origin, subject, rescue.logDir);
    }
}

} // namespace

void Rescue::checkPathsOfOrigin()
{
    const Origin& origin = host.origin;
    std::vector<std::string> paths = origin.logDirs.empty() ? std::vector{logDir} : origin.logDirs;
    if (!origin.settingsPath.empty()) {
        paths.push_back(origin.settingsPath);
    }
    check = Command("seglens check %1", {word::paths(paths)});
    preview = Command("seglens preview %1", {word::paths(paths)});
}

std::vector<Rescue> rescuesOf(const Case& subject, const AssessOptions& options, std::span<const Finding> findings,
                              bool isForOrigin)
{
    std::map<std::size_t, const Finding*> firstOfBroker;
    for (const Finding& finding : findings) {
        if (finding.has(Trait::MayBeHeldOpen)) {
            firstOfBroker.try_emplace(subject.logDirs()[finding.logDir].broker, &finding);
        }
    }
    if (firstOfBroker.empty()) {
        return {};
    }

    const std::vector<Origin> origins = originsOf(subject);
    std::vector<Rescue> rescues;
    for (const auto& [index, finding] : firstOfBroker) {
        const Broker& broker = subject.brokers()[index];
        Rescue rescue{.certainty = certaintyOfRescue(*finding, broker),
                      .host = {.origin = origins[index],
                               .label = isForOrigin || origins.size() > 1 ? hostLabelOf(origins, index) : "",
                               .broker = index,
                               .hasOrigin = isForOrigin || !broker.running},
                      .logDir = logDirOnHost(origins[index], finding->logDir),
                      .isForOrigin = isForOrigin};
        if (broker.running) {
            placeRescueHere(rescue, subject, broker);
        }

        // The check of a single partition says nothing about the start of its broker.
        const bool isWhole = options.partitions.empty() && !subject.logDirs()[finding->logDir].onlyDirs();
        if (isWhole && !rescue.host.hasOrigin) {
            const CaseCommands commands(subject, options);
            rescue.check = commands.check();
            rescue.preview = commands.preview();
        } else {
            rescue.checkPathsOfOrigin();
        }
        rescues.push_back(std::move(rescue));
    }
    return rescues;
}

void addRescues(Procedure& procedure, std::span<const Rescue> rescues)
{
    if (rescues.empty()) {
        return;
    }
    const auto has = [rescues](RescueCertainty certainty) {
        return std::ranges::count(rescues, certainty, &Rescue::certainty) > 0;
    };
    const Actions others = actionsOf(procedure);
    const bool leavesDisk =
        std::ranges::any_of(others, [](const Action& each) { return each.what.is<act::CopyOffDisk>(); });
    const bool isCertain = has(RescueCertainty::Seen);
    if (isCertain && !leavesDisk) {
        procedure = {.places = procedure.places, .isForOrigin = procedure.isForOrigin};
        for (const Rescue& rescue : rescues) {
            if (rescue.isForOrigin) {
                procedure.closing.emplace_back(resultAction(rescue.host, /*isOfCluster=*/false)).needsCluster = true;
            }
        }
    }

    addTurnsOfRescues(procedure, rescues, leavesDisk);
    if (has(RescueCertainty::BrokerRuns) && !isCertain && !leavesDisk && !others.empty()) {
        std::optional<Start>& last = procedure.rescues.back().start;
        Action start = last->action();
        start.caveats.emplace_back(caveat::kRestIsWithoutRescue);
        last = Start(std::move(start), last->basis());
    }
    // Most such files are those of a crash, so the rescue itself is left to a check on the host.
    if (has(RescueCertainty::BrokerMayRun)) {
        const Command look = Command::script(
            "find /proc/[0-9]*/fd -lname '*/0*.log* (deleted)' -ls -o -lname '*/.nfs*' -ls 2>/dev/null || true");
        procedure.rescues.push_back({.preparations = {withCommand({.what = act::kLookIfBrokerRuns}, look)}});
    }
}

Text fixByRescue()
{
    return sentence(TR("Do not stop the broker if it still runs, because it keeps deleted segments "
                       "open. Follow the steps of the check."));
}

} // namespace core
