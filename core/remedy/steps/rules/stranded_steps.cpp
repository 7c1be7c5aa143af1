#include "core/remedy/steps/rules/stranded_steps.h"

#include <algorithm>

#include "core/case/log_dir_use.h"
#include "core/case/option_words.h"
#include "core/case/origin_commands.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/stranded_records.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/remedy/steps/command_lines/new_log_dirs.h"
#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/procedure/wording.h"
#include "core/remedy/steps/rules/step_parts.h"

namespace core {

namespace {

class StrandedSteps {
public:
    StrandedSteps(const CaseFacts& ofCase, std::size_t logDir)
        : commands_(ofCase.commands())
        , case_(ofCase.subject())
        , logDir_(logDir)
        , stranding_(commands_.strandings().at(logDir))
    {
    }

    /// `start` is the step that starts the broker.
    Actions all(const Action& start) const
    {
        switch (stranding_.remedy) {
        case Stranding::Remedy::PointAtIt:
            return {stop(), changeSetting(TR("Point log.dirs at %1. Do not move, delete or format anything.")), start};
        case Stranding::Remedy::ListAgain:
            return {stop(), changeSetting(TR("Add %1 to log.dirs again. No other log directory has its partitions.")),
                    start};
        case Stranding::Remedy::GoBack:
            return goBack(start);
        case Stranding::Remedy::Export:
            return {keepUnlisted(), exportOfStranded(), produceAgain()};
        case Stranding::Remedy::CompareBoth:
            return {keepUnlisted(),
                    {.advice = sentence(TR("Check it together with the directories in log.dirs. That check shows which "
                                           "side has fewer records to export, and gives the steps.")),
                     .role = StepRole::AsksForCheck}};
        case Stranding::Remedy::None:
            break;
        }
        return {keepUnlisted()};
    }

private:
    TextArg nameOf(std::size_t logDir) const
    {
        const std::string& onHost = case_.logDirs()[logDir].use.path;
        return arg::path(onHost.empty() ? shownNameOfLogDir(case_, logDir) : onHost);
    }

    Action stop() const
    {
        const std::size_t inUse = currentLogDirFor(case_, logDir_);
        return {.kind = StepSpec::Stop, .brokers = {case_.logDirs()[inUse].broker}};
    }

    Action changeSetting(const char* words) const
    {
        return {.advice = sentence(words, {nameOf(logDir_)}), .changesLogDir = true};
    }

    Action keepUnlisted() const
    {
        const Text keep = sentence(TR("Keep %1, but do not add it to log.dirs: a broker does not start "
                                      "with two directories for one partition."),
                                   {nameOf(logDir_)});
        if (stranding_.uncompared.empty()) {
            return {.advice = keep};
        }
        const Text doubt = sentence(TR("The files do not show whether it also has the only copy of records of %1."),
                                    {partitionDirsPhrase(stranding_.uncompared)});
        return {.advice = keep, .caveats = {caveat::Quoted{doubt}}};
    }

    /// Each partition is exported from the first offset that no other log dir is shown to have.
    Action exportOf(std::size_t logDir, const std::set<std::string>& partitions) const
    {
        constexpr std::size_t kMostCommands = 3;
        const std::string path = commands_.pathOfLogDir(logDir);
        const TextArgs names = {arg::text(partitionDirsPhrase(partitions)), nameOf(logDir)};
        if (partitions.size() > kMostCommands || commands_.isForOrigin()) {
            Command whole("seglens records %1 --jsonl --payload base64 --include-deleted", {word::path(path)});
            whole.outputFile = "log-dir-" + std::to_string(logDir + 1) + ".jsonl";
            const Text text = sentence(TR("Export all of %2. Of that file, you need the records of %1."), names);
            return withCommand(
                {.advice = text, .kind = StepSpec::Export, .exportedDirs = {partitions.begin(), partitions.end()}},
                whole);
        }

        UniqueRecordsFinder finder(case_);
        Command each;
        for (const std::string& dir : partitions) {
            each.andThen(
                Command("seglens records %1 --from %2 --jsonl --payload base64 --include-deleted > %3",
                        {word::path(joinPath(path, dir)), word::number(finder.in(logDir, dir).offsets.from.value),
                         word::value(dir + "-of-log-dir-" + std::to_string(logDir + 1) + ".jsonl")}));
        }
        const Text text = sentence(TR("Export the records of %1 that only %2 has."), names);
        return withCommand({.advice = text, .kind = StepSpec::Export}, each);
    }

    Action exportOfStranded() const
    {
        std::set<std::string> partitions = stranding_.partitions;
        partitions.insert(stranding_.uncompared.begin(), stranding_.uncompared.end());
        Action step = exportOf(logDir_, partitions);
        if (!stranding_.uncompared.empty()) {
            const Text onlyLacking = sentence(TR("Of %1, produce only those again that consumers lack."),
                                              {partitionDirsPhrase(stranding_.uncompared)});
            step.caveats = {caveat::Quoted{onlyLacking}};
        }
        return step;
    }

    static Action produceAgain()
    {
        const Text later = sentence(TR("Then leave the unused directory out of later checks."));
        return {.what = act::kProduceAgain, .caveats = {caveat::Quoted{later}}, .needsCluster = true};
    }

    bool mayHavePeers(std::size_t logDir) const
    {
        return std::ranges::any_of(userPartitionsIn(*case_.logDirs()[logDir].directory), [&](const std::string& dir) {
            return hasOtherReplica(case_, logDir, dir) != Tri::No;
        });
    }

    Actions goBack(const Action& start) const
    {
        const std::size_t current = stranding_.current.front();
        Actions steps;
        if (mayHavePeers(logDir_) || mayHavePeers(current)) {
            steps.push_back(
                {.advice = sentence(TR("Confirm that no other broker has a replica of these partitions. Otherwise "
                                       "change nothing, and check the files of all brokers together."))});
        }
        steps.push_back(stop());

        Action change = changeSetting(TR("Set log.dirs to %1 alone: with both directories, the broker "
                                         "does not start. It then no longer serves the other one."));
        UniqueRecordsFinder finder(case_);
        std::set<std::string> written;
        for (const std::string& dir : userPartitionsIn(*case_.logDirs()[current].directory)) {
            // A running broker can get records until it stops.
            if (case_.brokerOf(current).wasRunning() || finder.in(current, dir).exist != Tri::No) {
                written.insert(dir);
                change.removes.push_back({.logDir = current, .dir = dir});
            }
        }

        if (written.empty()) {
            steps.insert(steps.end(), {change, start});
        } else {
            Action save = exportOf(current, written);
            save.caveats = {
                caveat::Quoted{sentence(TR("After the start, produce them again with seglens-replay, which leaves out "
                                           "aborted records and transaction markers."))}};
            steps.insert(steps.end(), {save, change, start});
        }
        return steps;
    }

    const CaseCommands& commands_;
    const Case& case_;
    std::size_t logDir_;
    const Stranding& stranding_;
};

} // namespace

Actions give::serveStrandedRecords(const IncidentFacts& incident)
{
    Actions steps;
    for (const Incident* const occurrence : incident.occurrences()) {
        const StrandedSteps ofLogDir(incident.ofCase(), incident.ofCase().finding(occurrence->fix).logDir);
        for (Action& step : ofLogDir.all(give::startAfterChange(incident).front())) {
            // Several log dirs share one stop, and their work comes before the one start.
            const auto stop = std::ranges::find(steps, StepSpec::Stop, &Action::kind);
            const auto start = std::ranges::find(steps, StepSpec::Start, &Action::kind);
            if (step.kind == StepSpec::Stop && stop != steps.end()) {
                stop->brokers.push_back(step.brokers.front());
            } else if (step.kind != StepSpec::Start || start == steps.end()) {
                steps.insert(start, std::move(step));
            }
        }
    }
    return steps;
}

std::optional<Command> previewWithNewLogDirs(const CaseFacts& ofCase)
{
    const Case& subject = ofCase.subject();
    const Strandings& strandings = ofCase.commands().strandings();
    const auto [added, dropped] = changeOfLogDirsIn(subject, strandings);

    // On the broker's own host, the same paths have the edited settings file, and the preview then checks that too.
    const auto showsEdit = [&](std::size_t i) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        const std::optional<std::string> path = realPath(logDir.use.path);
        // The failure of a KRaft node does not name its path, so its server log would still count against a start.
        const bool staysFailed = subject.brokerOf(i).kraft && strandings.at(i).remedy == Stranding::Remedy::PointAtIt;
        return !staysFailed && !logDir.use.settingsFile.empty() && path &&
               path == realPath(logDir.directory->displayPath(""));
    };
    if (std::ranges::all_of(added, showsEdit)) {
        return std::nullopt;
    }

    std::vector<std::string> paths;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        if (added.contains(i) || !(dropped.contains(i) || subject.brokerOf(i).successor)) {
            paths.push_back(ofCase.commands().pathOfLogDir(i));
        }
    }
    Command preview("seglens preview %1", {word::paths(paths)});
    if (const Settings& settings = subject.brokerOf(*added.begin()).settings;
        settings.releaseSource == SettingSource::BrokerFile) {
        preview.add("--release %1", {word::value(releaseText(settings.release))});
    }
    return preview.addOptions(settingWords(subject.given().settings) + ofCase.commands().backupWords());
}

} // namespace core
