// A deleted file exists while any process has it open, and the broker appends to it until it ends. So the steps
//   1. open the files in a second process, the holder, which outlives the broker and the user's shell, and copy them
//      at once, in case the host goes down,
//   2. stop the broker,
//   3. copy them again, now with the last records, end the holder, which frees their space, and put the copies back,
//   4. leave the indexes and the other files of the partitions to a new check.
//
// The scripts find the broker and the files when they run, because the numbers of descriptors change. $1 is a log
// directory, and $2 the rescue folder:
//   broker, fd            links to the broker's process, and to the holder's descriptors
//   open/PARTITION/FILE   a link to one of those descriptors. The holder ends when open is removed
//   copy/PARTITION/FILE   its copy
//   home/PARTITION        a link to where it belongs

#include "core/steps/disks/rescue_steps.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/checksum.h"
#include "core/case/local_origin.h"
#include "core/case/origin_commands.h"
#include "core/health/brokers/held_segments.h"
#include "core/io/lock.h"
#include "core/steps/command_lines/case_commands.h"
#include "core/steps/procedure/failing_disk_words.h"
#include "core/steps/procedure/frame_words.h"
#include "core/steps/procedure/rescue_words.h"

namespace core {

namespace {

using act::InRescue;
using RescueCertainty = Rescue::Certainty;

/// How the scripts recognise a deleted segment among the descriptors of a process.
struct DeletedNames {
    const char* findTest;
    const char* markOfDeletion; // the pattern of what follows the path in the link
};
/// What Kafka deletes has a suffix in its name or in its directory's.
constexpr DeletedNames kNamesOfSegments{.findTest = R"sh(-lname "*[0-9]/0???????????????????.log (deleted)")sh",
                                        .markOfDeletion = " *"};
/// These files are put back under the names that they had last, and the check after that has their repair.
constexpr DeletedNames kAlsoOtherNames{
    .findTest = R"sh("(" -lname "*[0-9]/0???????????????????.log (deleted)" -o )sh"
                R"sh(-lname "*[0-9]/0???????????????????.log[.-][0-9]* (deleted)" -o -lname "*[0-9]/.nfs*" ")")sh",
    .markOfDeletion = R"sh(" (deleted)")sh"};

/// Passed to ssh, a command loses its quotes, and its script runs without arguments and without the first `set -e`.
constexpr const char* kNeedsArgumentsScript = R"sh(set -e; : "${2:?run this command in a shell on the host}"; )sh";

/// A report has relative paths. `find` fails in a working directory that the broker's user may not read.
constexpr const char* kResolvePathsScript =
    R"sh(d=$(realpath -e -- "$1"); set -- "$d" "$(realpath -ms -- "$2")"; cd /; )sh";

/// Sets $lock to the broker's descriptor of .lock, which may be deleted too.
constexpr const char* kFindLockScript =
    R"sh(lock=; for f in $(find /proc/[0-9]*/fd -lname "*/.lock" -o -lname "*/.lock (deleted)" 2>/dev/null); do )sh"
    R"sh(if d=$(readlink $f) && [ "${f%/fd/*}/root${d%/*}" -ef "$1" ]; then lock=$f; break; fi; done; )sh";

/// After a reboot another process can have the holder's ID, but not its working directory.
constexpr const char* kHolderLivesTest = R"sh([ "$2/fd/../cwd/open" -ef "$2/open" ])sh";

/// Another user's process must not pass for one without deleted files. `find` fails if a connection closes meanwhile.
std::string findDeletedScript(const DeletedNames& names)
{
    return fmt::format(R"sh({}{}: "${{lock:?no broker of this user runs in $1}}"; )sh"
                       R"sh(files=$(find ${{lock%/*}} {} 2>/dev/null || true); )sh",
                       kResolvePathsScript, kFindLockScript, names.findTest);
}

constexpr const char* kListDeletedScript = R"sh(for f in $files; do readlink $f; done)sh";

/// A second run for the same broker takes over the first holder's files, some of which the broker may have closed.
std::string findEarlierHolderScript(const DeletedNames& names)
{
    return fmt::format(R"sh(old=; if {} && [ "$2/broker" -ef ${{lock%/fd/*}} ]; then old=$2.$$; )sh"
                       R"sh(files="$(find $(readlink "$2/fd") {}) $files"; fi; )sh",
                       kHolderLivesTest, names.findTest);
}

constexpr const char* kHoldOpenScriptUpToMark =
    R"sh(: "${files:?no deleted segment is open}"; )sh"
    // The folder of an earlier rescue may have the only copy of other records.
    R"sh(if [ -e "$2" ]; then mv -T "$2" "$2.$$"; fi; mkdir -m 700 "$2"; cd "$2"; mkdir home copy; )sh"
    R"sh(ln -s ${lock%/fd/*} broker; top=$(readlink $lock); ulimit -n hard; )sh"
    R"sh(for f in $files; do exec {n}<$f; f=$(readlink /proc/$$/fd/$n); f=${f%)sh";
constexpr const char* kHoldOpenScriptAfterMark =
    R"sh(}; d=${f%/*}; p=${d##*/}; )sh"
    // A broker in a container knows the log directory by another path.
    R"sh(if [ "${d%/*}" = "${top%/*}" ]; then d=$1/$p; fi; )sh"
    R"sh(mkdir -p "open/$p"; ln -sf ../../fd/$n "open/$p/${f##*/}"; ln -sfn "$d" "home/$p"; done; )sh"
    R"sh(trap "" HUP; setsid sh -c "while [ -d open ]; do sleep 1; done" </dev/null >/dev/null 2>&1 & )sh"
    R"sh(ln -s /proc/$!/fd fd; if [ -n "$old" ]; then mv -T "$old/copy" copy; rm -r "$old"; fi; )sh";

constexpr const char* kNeedsRoomScript =
    R"sh(k=$(($(du -skL open | cut -f1) - $(du -sk copy | cut -f1))); )sh"
    R"sh([ $k -lt $(($(stat -fc "%a*%S" .) / 1024)) ] || { echo "$2 needs room for $k KiB. Do not stop the broker. )sh"
    R"sh(Make room, or keep that folder and name another in each command." >&2; exit 1; }; )sh";

/// Retention can go by the time of a file, which -p keeps.
constexpr const char* kCopyHeldScript = R"sh(cd "$2"; cp -RLp open/. copy; find copy -exec sync {} +)sh";

/// Copying takes time, so the look for segments that the holder lacks comes last.
std::string firstCopyScript(const DeletedNames& names)
{
    const std::string needsAllHeld = fmt::format(
        R"sh(; for f in $(find broker/fd/ {} 2>/dev/null); do t=$(readlink $f); t=${{t%{}}}; )sh"
        R"sh([ $f -ef "open${{t#"${{t%/*/*}}"}}" ] || {{ echo "More segments were deleted. Do not stop the broker. )sh"
        R"sh(End what deletes them, then repeat this command." >&2; exit 1; }}; done; du -sh "$2/copy")sh",
        names.findTest, names.markOfDeletion);
    const std::string holdOpen = std::string(kHoldOpenScriptUpToMark) + names.markOfDeletion + kHoldOpenScriptAfterMark;
    return findDeletedScript(names) + findEarlierHolderScript(names) + holdOpen + kNeedsRoomScript + kCopyHeldScript +
           needsAllHeld;
}

/// A combined node still writes its metadata log after it has released the lock, so the broker's process counts.
/// If the holder has died, the first copies are all that is left.
std::string lastCopyScript()
{
    return fmt::format(
        R"sh(ls "$2/copy" >/dev/null; if {}; then )sh"
        R"sh(if [ -e "$2/broker/root" ]; then echo The broker still runs >&2; exit 1; fi; {}; rm -r open; sleep 2; )sh"
        R"sh(elif [ -d "$2/open" ]; then )sh"
        R"sh(echo "The background process has ended, so the copies may lack the last records." >&2; fi; )sh",
        kHolderLivesTest, kCopyHeldScript);
}

/// A file of the same name is replaced only if it is the beginning of the copy. A broker that was restarted in between
/// has put new records there.
constexpr const char* kPutBackScript =
    R"sh(if [ -n "$lock" ]; then echo The broker still runs >&2; exit 1; fi; cd "$2/copy"; rc=0; )sh"
    R"sh(files=$(find . -type f); : "${files:?no segment was copied}"; )sh"
    R"sh(for f in $files; do d=$(readlink "../home/${f%/*}"); to=$d/${f##*/}; [ -d "$d" ] || mkdir "$d"; )sh"
    R"sh(if [ ! -e "$to" ] || cmp -sn $(stat -c %s "$to") $f "$to"; then cp -p $f "$to"; sync "$to" "$d"; )sh"
    R"sh(else echo "Not replaced, because it has other data: $to" >&2; rc=1; fi; done; exit $rc)sh";

/// The further arguments are pairs of a log dir on a failing disk and its copy, which gets the segments instead.
constexpr const char* kMoveHomesScript =
    R"sh((r=$2; shift 2; while [ $# -gt 0 ]; do n=$(realpath -e -- "${2:?}"); for l in "$r"/home/*; do )sh"
    R"sh(d=$(readlink "$l"); if [ "${d%/*}" -ef "$1" ]; then ln -sfn "$n/${l##*/}" "$l"; fi; done; shift 2; done); )sh";

std::string putBackScript()
{
    return kResolvePathsScript + lastCopyScript() + kFindLockScript + kPutBackScript;
}

/// Makes the actions for one broker.
class RescueActions {
public:
    explicit RescueActions(const Rescue& rescue)
        : rescue_(rescue)
        // Any user can write there, it outlasts a reboot, and it is seldom on the disk that someone wanted to free.
        , folder_(fmt::format("/var/tmp/seglens-rescue-{:08x}", crc32c(std::as_bytes(std::span(rescue.logDir)))))
    {
    }

    /// `later` is the turn from the stop on, which the user skips too if there is nothing to rescue.
    Turn beforeStop(const Turn& later) const
    {
        const DeletedNames& names = rescue_.takesOtherNames ? kAlsoOtherNames : kNamesOfSegments;
        Turn turn{.exports = {action(InRescue::Copy, script(firstCopyScript(names)))}};
        if (rescue_.host.origin.inContainer) {
            turn.preparations.push_back(action(InRescue::ChoosePlace));
        }
        if (rescue_.certainty != RescueCertainty::Seen) {
            const act::ListDeletedSegments list{std::ssize(turn.exports) + std::ssize(actionsOf({.turns = {later}}))};
            turn.preparations.push_back(action(list, script(findDeletedScript(names) + kListDeletedScript)));
        }
        return turn;
    }

    /// The holder must end before a failing disk can be unmounted.
    Turn stopAndCopy() const
    {
        return {.stop = stop(), .exports = {action(InRescue::CopyAgain, script(lastCopyScript()))}};
    }

    Turn stopAndRestore() const
    {
        Action start = action({});
        start.caveats = {caveat::OtherLeadersSuffice{}};

        Turn turn{.stop = stop()};
        turn.repairs = {action(InRescue::PutBack, script(putBackScript()))};
        turn.gate = {action(InRescue::Check, rescue_.check, StepSpec::Check)};
        turn.start.emplace(start, AwaitedPermission{{action(act::Preview{}, rescue_.preview, StepSpec::Check)}});
        turn.afterStart = {action(InRescue::DeleteCopies, Command("rm -r %1", {word::path(folder_)}))};
        turn.afterStart.back().needsCluster = true;
        return turn;
    }

    /// `moves` are the turns that leave the failing disks. This broker's own disks may be sound.
    void putBackDuring(std::vector<Turn>& moves) const
    {
        Turn* own = &moves.back();
        Command command = script(kMoveHomesScript + putBackScript());
        for (Turn& turn : moves) {
            for (const Action& each : turn.preparations) {
                const auto* const move = each.what.as<act::OffFailingDisk>();
                if (move != nullptr && move->task == act::OffFailingDisk::Copy &&
                    each.brokers.front() == rescue_.host.broker) {
                    command.add("%1 %2", {word::path(move->from), word::path(move->to)});
                    own = &turn;
                }
            }
        }
        own->repairs.push_back(action(InRescue::PutIntoCopyOfDisk, command));
    }

private:
    Action action(Meaning what, const Command& command = {}, StepSpec::Kind kind = StepSpec::Own) const
    {
        Action made = rescue_.host.action(kind, std::move(what), command);
        if (!rescue_.host.hasOrigin) {
            made.hostOfBroker.reset();
        }
        return made;
    }

    Action stop() const { return action(InRescue::Stop, {}, StepSpec::Stop); }

    Command script(const std::string& text) const
    {
        return Command("bash -c %1 rescue %2 %3",
                       {word::value(kNeedsArgumentsScript + text), word::path(rescue_.logDir), word::path(folder_)});
    }

    const Rescue& rescue_;
    const std::string folder_;
};

/// Adds the turns of the brokers that are known to run. The files that were seen are made safe before any stop.
void addTurnsOfRescues(Procedure& procedure, std::span<const Rescue> rescues, bool leavesDisk)
{
    std::vector<Turn> stops;
    std::vector<Turn> ifListed;
    for (const Rescue& rescue : rescues) {
        if (rescue.certainty == RescueCertainty::BrokerMayRun) {
            continue;
        }
        const RescueActions actions(rescue);
        const Turn fromStop = leavesDisk ? actions.stopAndCopy() : actions.stopAndRestore();
        const bool isSeen = rescue.certainty == RescueCertainty::Seen;
        (isSeen ? procedure.rescues : ifListed).push_back(actions.beforeStop(fromStop));
        (isSeen ? stops : ifListed).push_back(fromStop);
        if (leavesDisk) {
            actions.putBackDuring(procedure.turns);
        }
    }
    std::ranges::move(stops, std::back_inserter(procedure.rescues));
    std::ranges::move(ifListed, std::back_inserter(procedure.rescues));
}

RescueCertainty certaintyOfRescue(const Finding& finding, const Broker& broker)
{
    if (kHeldSegments.contains(finding.id)) {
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
                      .logDir = logDirOnHost(origins[index], finding->logDir)};
        rescue.takesOtherNames = std::ranges::any_of(findings, showsSegmentDeletedUnderOtherName);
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
        std::ranges::any_of(others, [](const Action& each) { return each.what.is<act::OffFailingDisk>(); });
    const bool isCertain = has(RescueCertainty::Seen);
    if (isCertain && !leavesDisk) {
        procedure = {.places = procedure.places, .isForOrigin = procedure.isForOrigin};
    }

    const std::string host = rescues.size() == 1 ? rescues.front().host.label : "";
    const auto add = [&procedure](const Action& action) { procedure.rescues.push_back({.preparations = {action}}); };
    if (isCertain || has(RescueCertainty::BrokerRuns)) {
        add({.what = isCertain ? InRescue::KeepRunning : InRescue::KeepRunningInDoubt, .host = host});
        addTurnsOfRescues(procedure, rescues, leavesDisk);
    }
    // Most such files are those of a crash, so the rescue itself is left to a check on the host.
    if (has(RescueCertainty::BrokerMayRun)) {
        const bool takesOtherNames = std::ranges::any_of(rescues, &Rescue::takesOtherNames);
        const DeletedNames& names = takesOtherNames ? kAlsoOtherNames : kNamesOfSegments;
        add(withCommand(
            {.what = InRescue::LookIfBrokerRuns},
            Command::script(fmt::format("find /proc/[0-9]*/fd {} -ls 2>/dev/null || true", names.findTest))));
    }
    if (has(RescueCertainty::BrokerRuns) && !isCertain && !leavesDisk && !others.empty()) {
        add({.what = InRescue::GoOnIfNoneListed, .host = host});
    }
}

bool looksForDeletedSegments(const std::string& command)
{
    return command.starts_with("find /proc/");
}

Text fixByRescue()
{
    return sentence(CORE_TEXT("core", "Do not stop the broker if it still runs, because it keeps deleted segments "
                                      "open. Follow the steps of the check."));
}

} // namespace core
