// A deleted file exists while any process has it open, and the broker appends to it until it ends. So the steps
//   1. open the files in a second process, the holder, which outlives the broker and the user's shell,
//   2. copy them at once, in case the host goes down,
//   3. stop the broker, and copy them again, now with the last records,
//   4. end the holder, which frees their space, and put the copies back,
//   5. leave the indexes and the other files of the partitions to a new check.
//
// The scripts find the broker and the files when they run, because the numbers of descriptors change. $1 is a log
// directory, and $2 the rescue folder:
//   broker, fd            links to the broker's process, and to the holder's descriptors
//   open/PARTITION/FILE   a link to one of those descriptors. The holder ends when open is removed
//   copy/PARTITION/FILE   its copy
//   home/PARTITION        a link to where it belongs

#include "core/steps/rescue_steps.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/checksum.h"
#include "core/case/local_origin.h"
#include "core/case/origin_commands.h"
#include "core/health/brokers/held_segments.h"
#include "core/io/lock.h"
#include "core/steps/case_commands.h"
#include "core/steps/failing_disk_steps.h"

namespace core {

namespace {

using RescueCertainty = Rescue::Certainty;

/// The test of `find` for a deleted segment. What Kafka deletes has a suffix in its name or in its directory's.
constexpr const char* kIsDeletedSegment = R"sh(-lname "*[0-9]/0???????????????????.log (deleted)")sh";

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
std::string findDeletedScript()
{
    return fmt::format(R"sh({}{}: "${{lock:?no broker of this user runs in $1}}"; )sh"
                       R"sh(files=$(find ${{lock%/*}} {} 2>/dev/null || true); )sh",
                       kResolvePathsScript, kFindLockScript, kIsDeletedSegment);
}

constexpr const char* kListDeletedScript = R"sh(for f in $files; do readlink $f; done)sh";

/// A second run for the same broker takes over the first holder's files, some of which the broker may have closed.
std::string findEarlierHolderScript()
{
    return fmt::format(R"sh(old=; if {} && [ "$2/broker" -ef ${{lock%/fd/*}} ]; then old=$2.$$; )sh"
                       R"sh(files="$(find $(readlink "$2/fd") {}) $files"; fi; )sh",
                       kHolderLivesTest, kIsDeletedSegment);
}

constexpr const char* kHoldOpenScript =
    R"sh(: "${files:?no deleted segment is open}"; )sh"
    // The folder of an earlier rescue may have the only copy of other records.
    R"sh(if [ -e "$2" ]; then mv -T "$2" "$2.$$"; fi; mkdir -m 700 "$2"; cd "$2"; mkdir home copy; )sh"
    R"sh(ln -s ${lock%/fd/*} broker; top=$(readlink $lock); ulimit -n hard; )sh"
    R"sh(for f in $files; do exec {n}<$f; f=$(readlink /proc/$$/fd/$n); f=${f% *}; d=${f%/*}; p=${d##*/}; )sh"
    // A broker in a container knows the log directory by another path.
    R"sh(if [ "${d%/*}" = "${top%/*}" ]; then d=$1/$p; fi; )sh"
    R"sh(mkdir -p "open/$p"; ln -sf ../../fd/$n "open/$p/${f##*/}"; ln -sfn "$d" "home/$p"; done; )sh"
    R"sh(trap "" HUP; setsid sh -c "while [ -d open ]; do sleep 1; done" </dev/null >/dev/null 2>&1 & )sh"
    R"sh(ln -s /proc/$!/fd fd; if [ -n "$old" ]; then mv -T "$old/copy" copy; rm -r "$old"; fi; du -shL open)sh";

/// Retention can go by the time of a file, which -p keeps.
constexpr const char* kCopyHeldScript = R"sh(cd "$2"; cp -RLp open/. copy; find copy -exec sync {} +)sh";

/// A combined node still writes its metadata log after it has released the lock, so the process counts.
constexpr const char* kNeedsEndedBrokerScript =
    R"sh(if [ -e "$2/broker/root" ]; then echo The broker still runs >&2; exit 1; fi; )sh";

std::string needsHolderScript(std::string_view otherwise)
{
    return fmt::format(R"sh({} || {{ echo "No background process has the segments open. {}" >&2; exit 1; }}; )sh",
                       kHolderLivesTest, otherwise);
}

/// Copying takes time, so the look for segments that the holder lacks comes last.
std::string firstCopyScript()
{
    return fmt::format(
        R"sh({}{}; for f in $(find broker/fd/ {} 2>/dev/null); do t=$(readlink $f); t=${{t% *}}; )sh"
        R"sh([ $f -ef "open${{t#"${{t%/*/*}}"}}" ] || {{ echo "More segments were deleted. Do not stop the broker. )sh"
        R"sh(End what deletes them, then repeat the previous command and this one." >&2; exit 1; }}; done)sh",
        needsHolderScript("Repeat the previous command."), kCopyHeldScript, kIsDeletedSegment);
}

std::string lastCopyScript()
{
    return needsHolderScript("Go on with the copies that you have.") + kNeedsEndedBrokerScript + kCopyHeldScript +
           "; rm -r open; sleep 2";
}

/// The last copy ends the holder, so one that lives may have more. If it has died, the copies are all that is left.
std::string needsLastCopyScript()
{
    return fmt::format(R"sh(if {}; then echo "The copies may lack the last records. )sh"
                       R"sh(Repeat the previous command once the broker has ended." >&2; exit 1; fi; )sh",
                       kHolderLivesTest);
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
    return kResolvePathsScript + needsLastCopyScript() + kFindLockScript + kPutBackScript;
}

/// What follows the last copy. If a disk fails, the steps that leave it do the rest.
enum class RescueEnding : std::uint8_t { RestoreAndStart, LeaveDisk };

/// Writes the steps for one broker.
class RescueWriter {
public:
    RescueWriter(const Rescue& rescue, std::vector<Step>& steps)
        : rescue_(rescue)
        , steps_(steps)
        // Any user can write there, it outlasts a reboot, and it is seldom on the disk that someone wanted to free.
        , folder_(fmt::format("/var/tmp/seglens-rescue-{:08x}", crc32c(std::as_bytes(std::span(rescue.logDir)))))
    {
    }

    void sayWhereToWork()
    {
        if (rescue_.origin.inContainer) {
            add(CORE_TEXT("core", "If the broker's container ends with it, run the shell commands on the container's "
                                  "host, under the broker's user ID and with the host's path of the log directory."));
        }
    }

    /// Has the user look, and skip the rescue if there is nothing to rescue.
    void rescueIfListed(RescueEnding ending)
    {
        std::vector<Step> ifListed;
        RescueWriter rescue(rescue_, ifListed);
        rescue.holdAndCopy();
        rescue.stopAndEnd(ending);

        sayWhereToWork();
        add("", script(findDeletedScript() + kListDeletedScript)).text =
            sentence(CORE_TEXT("core", "As the broker's user, list the deleted segments that it has open. If it has "
                                       "none, skip the next %1 steps."),
                     {arg::count(std::ssize(ifListed))});
        std::ranges::move(ifListed, std::back_inserter(steps_));
    }

    void holdAndCopy()
    {
        add(CORE_TEXT("core", "As the broker's user, keep the deleted segments open in a background process. This "
                              "prints their size, which must fit into the folder at the end of the command."),
            script(findDeletedScript() + findEarlierHolderScript() + kHoldOpenScript));
        add(CORE_TEXT("core", "Copy them at once. Producers can go on writing."), script(firstCopyScript()));
    }

    void stopAndEnd(RescueEnding ending)
    {
        Step& stop = add(CORE_TEXT("core", "If both commands succeeded, stop the broker, but not its host, and turn "
                                           "off its automatic restart."));
        stop.kind = StepSpec::Stop;
        stop.brokers = {rescue_.broker};

        add(CORE_TEXT("core", "Copy the segments again, to get the records that were written since."),
            script(lastCopyScript()));
        if (ending == RescueEnding::RestoreAndStart) {
            restoreAndStart();
        }
    }

    /// `procedure` leaves the failing disks.
    void putBackAfterMove(std::span<const Step> procedure)
    {
        Command command = script(kMoveHomesScript + putBackScript());
        for (const Step& step : procedure) {
            const bool movesOwnLogDir = copiesOffFailingDisk(step) && step.brokers == std::vector{rescue_.broker};
            for (const CommandWord& each : commandOfStep(step).words) {
                if (movesOwnLogDir && each.kind == CommandWord::Kind::Path) {
                    command.add("%1", {word::path(each.text)});
                }
            }
        }
        add(CORE_TEXT("core", "If you have copied deleted segments, put them into their partitions. This writes "
                              "nothing to the failing disk."),
            command);
    }

private:
    void restoreAndStart()
    {
        add(CORE_TEXT("core", "Put the copies back into their partitions."), script(putBackScript()));

        if (rescue_.isForOrigin) {
            add("").text = bringProgramText(rescue_.origin);
        }
        add(CORE_TEXT(
                "core",
                "Check again. If that finds a problem, such as missing indexes, follow its steps up to the start."),
            placed(rescue_.check))
            .kind = StepSpec::Check;

        add(CORE_TEXT("core", "Preview the startup."), placed(rescue_.preview)).kind = StepSpec::Check;

        Step& start = add(CORE_TEXT(
            "core", "Start the broker if the preview says that it can be started. Where its only doubt is replicas "
                    "that were not compared, it is enough that other brokers lead those partitions."));
        start.kind = StepSpec::Start;
        start.startsBroker = true;
        start.brokers = {rescue_.broker};

        add(CORE_TEXT("core", "Once consumers can read the rescued records, delete the copies."),
            placed(Command("rm -r %1", {word::path(folder_)})))
            .needsCluster = true;
    }

    Step& add(const char* text, Command command = {})
    {
        Step step{.text = sentence(text), .host = rescue_.host};
        if (rescue_.isForOrigin) {
            step.hostOfBroker = rescue_.broker;
        }
        return steps_.emplace_back(withCommand(std::move(step), std::move(command)));
    }

    Command placed(const Command& command) const
    {
        return rescue_.isForOrigin ? atOrigin(rescue_.origin, command) : command;
    }

    Command script(const std::string& text) const
    {
        return placed(Command("bash -c %1 rescue %2 %3", {word::value(kNeedsArgumentsScript + text),
                                                          word::path(rescue_.logDir), word::path(folder_)}));
    }

    const Rescue& rescue_;
    std::vector<Step>& steps_;
    const std::string folder_;
};

/// Most such files are those of a crash, so the rescue itself is left to a check on the host.
Step lookIfBrokerRuns()
{
    const Text text = sentence(
        CORE_TEXT("core", "Do not stop the broker if it still runs. On its host, as its user, this lists the "
                          "deleted segments that it has open. To rescue those, check its log directory there."));
    return withCommand({.text = text}, Command::script(fmt::format("find /proc/[0-9]*/fd {} -ls 2>/dev/null || true",
                                                                   kIsDeletedSegment)));
}

/// All files are made safe before the first broker stops.
std::vector<Step> stepsOfCertainRescues(std::span<const Rescue> rescues, RescueEnding ending)
{
    std::vector<Step> steps;
    std::vector<Step> turns;
    for (const Rescue& rescue : rescues) {
        if (rescue.certainty == RescueCertainty::Seen) {
            RescueWriter atOnce(rescue, steps);
            atOnce.sayWhereToWork();
            atOnce.holdAndCopy();
            RescueWriter(rescue, turns).stopAndEnd(ending);
        }
    }
    std::ranges::move(turns, std::back_inserter(steps));
    return steps;
}

std::vector<Step> stepsOfRescues(std::span<const Rescue> rescues, RescueEnding ending)
{
    const auto has = [rescues](RescueCertainty certainty) {
        return std::ranges::count(rescues, certainty, &Rescue::certainty) > 0;
    };
    if (!has(RescueCertainty::Seen) && !has(RescueCertainty::BrokerRuns)) {
        return {lookIfBrokerRuns()};
    }

    const char* const warning =
        has(RescueCertainty::Seen)
            ? CORE_TEXT("core", "Do not stop the broker yet, and let nothing delete more files. It still has the "
                                "deleted segments open, and they vanish when it ends.")
            : CORE_TEXT("core", "Do not stop the broker yet, and let nothing delete more files. It may still have the "
                                "missing segments open, and they vanish when it ends.");
    std::vector<Step> steps{{.text = sentence(warning), .host = rescues.size() == 1 ? rescues.front().host : ""}};
    std::ranges::move(stepsOfCertainRescues(rescues, ending), std::back_inserter(steps));
    for (const Rescue& rescue : rescues) {
        if (rescue.certainty == RescueCertainty::BrokerRuns) {
            RescueWriter(rescue, steps).rescueIfListed(ending);
        }
    }
    if (has(RescueCertainty::BrokerMayRun)) {
        steps.push_back(lookIfBrokerRuns());
    }
    return steps;
}

/// Returns the rescues together with `move`, the steps that leave the failing disks.
std::vector<Step> rescuesAroundMove(std::span<const Rescue> rescues, std::span<const Step> move)
{
    const auto afterCopies = std::find_if(move.rbegin(), move.rend(), copiesOffFailingDisk).base();
    std::vector<Step> steps = stepsOfRescues(rescues, RescueEnding::LeaveDisk);
    steps.insert(steps.end(), move.begin(), afterCopies);
    for (const Rescue& rescue : rescues) {
        if (rescue.certainty != RescueCertainty::BrokerMayRun) {
            RescueWriter(rescue, steps).putBackAfterMove(move);
        }
    }
    steps.insert(steps.end(), afterCopies, move.end());
    return steps;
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
    if (!addFactsOfThisHost(rescue.origin, subject, rescue.logDir)) {
        rescue.origin = {.logDirs = locked};
        addFactsOfThisHost(rescue.origin, subject, rescue.logDir);
    }
}

} // namespace

void Rescue::checkPathsOfOrigin()
{
    std::vector<std::string> paths = origin.logDirs.empty() ? std::vector{logDir} : origin.logDirs;
    if (!origin.settingsPath.empty()) {
        paths.push_back(origin.settingsPath);
    }
    check = Command("seglens check %1", {word::paths(paths)});
    preview = Command("seglens preview %1", {word::paths(paths)});
}

std::vector<Rescue> rescuesOf(const Case& subject, const AssessOptions& options, const Assessment& assessment)
{
    std::map<std::size_t, const Finding*> firstOfBroker;
    for (const Finding& finding : assessment.findings) {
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
                      .broker = index,
                      .host = assessment.stepsAreForOrigin || origins.size() > 1 ? hostLabelOf(origins, index) : "",
                      .logDir = logDirOnHost(origins[index], finding->logDir),
                      .origin = origins[index],
                      .isForOrigin = assessment.stepsAreForOrigin || !broker.running};
        if (broker.running) {
            placeRescueHere(rescue, subject, broker);
        }

        // The check of a single partition says nothing about the start of its broker.
        const bool isWhole = options.partitions.empty() && !subject.logDirs()[finding->logDir].onlyDirs();
        if (isWhole && !rescue.isForOrigin) {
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

void putRescuesFirst(Assessment& assessment, std::span<const Rescue> rescues)
{
    if (rescues.empty()) {
        return;
    }
    const bool isCertain = std::ranges::count(rescues, RescueCertainty::Seen, &Rescue::certainty) > 0;
    const bool leavesDisk = std::ranges::any_of(assessment.steps, copiesOffFailingDisk);
    const bool replacesOthers = isCertain || leavesDisk;
    std::vector<Step> steps = leavesDisk ? rescuesAroundMove(rescues, assessment.steps)
                                         : stepsOfRescues(rescues, RescueEnding::RestoreAndStart);
    if (!replacesOthers && steps.size() > 1 && !assessment.steps.empty()) {
        steps.push_back({.text = sentence(CORE_TEXT("core", "Go on only if no deleted segment was listed.")),
                         .host = steps.front().host});
    }

    // The steps of any problem may stop the broker, so each problem shows these.
    std::vector<std::size_t> problems;
    for (const CaseIncident& incident : assessment.incidents) {
        if (incident.first.kind == Incident::Kind::Problem) {
            problems.push_back(incident.index);
        }
    }
    PlaceholderLegend legend;
    for (Step& step : steps) {
        step.incidents = problems;
        // The legend would send the user into a helper container, which cannot see the broker's process.
        if (commandOfStep(step).place.kind != CommandPlace::Kind::Container) {
            step.text = legend.explained(step.text, commandOfStep(step));
        }
    }

    const auto putInto = [&](std::vector<Step>& others) {
        if (replacesOthers) {
            others.clear();
        }
        others.insert(others.begin(), steps.begin(), steps.end());
    };
    putInto(assessment.steps);
    for (const std::size_t problem : problems) {
        putInto(assessment.incidents[problem].steps);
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
