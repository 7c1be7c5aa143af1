// The first half fills in templates. The catalogue has a row for each kind of finding, whose steps (StepSpec) contain
// {placeholders} for paths and for the finding's facts, which are its named values. The second half, CaseCommands,
// writes `check` and `repair`. Each ...Words() function returns options with a space in front, or nothing.

#include "core/remedy/steps/command_lines/case_commands.h"

#include <algorithm>
#include <charconv>

#include "core/case/case_evidence.h"
#include "core/case/commands/command_fact.h"
#include "core/case/option_words.h"
#include "core/case/origin_commands.h"
#include "core/change/executor.h"
#include "core/diagnosis/adoption/log_dir_names.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/remedy/repair/planner/replica_copies.h"
#include "core/remedy/steps/command_lines/fix_advice.h"
#include "core/remedy/steps/command_lines/new_log_dirs.h"

namespace core {

namespace {

/// The path that stands for standard input. A later command cannot read the same input again, so repairs leave it out.
/// A repeated check keeps it, and the user must pipe that input in again.
constexpr std::string_view kStandardInputPath = "-";

/// Returns the value of a placeholder that stands for a path, or nothing for any other placeholder.
std::optional<CommandWords> pathPlaceholder(std::string_view key, const Finding& finding, const RowPaths& paths)
{
    if (key == "inputs") {
        return word::paths(paths.inputs);
    }
    if (key == "logDir") {
        return word::path(paths.logDir);
    }
    if (key == "dirPath") {
        return word::path(joinPath(paths.logDir, lastName(finding.partition())));
    }
    if (key == "filePath") {
        const bool isRootFile = finding.dir.empty();
        const std::string dir = isRootFile ? paths.logDir : joinPath(paths.logDir, lastName(finding.dir));
        return word::path(joinPath(dir, lastName(finding.file)));
    }
    return std::nullopt;
}

/// Returns what replaces {key} in a command, or nothing if the finding lacks that fact.
std::optional<CommandWords> placeholderValue(std::string_view key, const Finding& finding, const RowPaths& paths)
{
    if (std::optional<CommandWords> path = pathPlaceholder(key, finding, paths)) {
        return path;
    }
    const std::optional<TextArg> fact = factOf(finding, key);
    if (!fact) {
        return std::nullopt;
    }

    const bool isText = fact->kind == FactKind::Name || fact->kind == FactKind::Words;
    return isText ? word::value(rawName(fact->text)) : word::number(fact->number);
}

/// Replaces each {placeholder} of a command from the catalogue. Returns nothing if one has no value.
std::optional<Command> commandOfRow(std::string_view pattern, const Finding& finding, const RowPaths& paths)
{
    // In "{move}", the fact is the whole command.
    if (pattern.starts_with('{')) {
        const std::optional<TextArg> fact = factOf(finding, pattern.substr(1, pattern.size() - 2));
        return fact ? std::optional(commandOfFact(*fact)) : std::nullopt;
    }

    std::string numbered;
    std::vector<CommandWords> arguments;
    for (std::size_t open = pattern.find('{'); open != std::string_view::npos; open = pattern.find('{')) {
        const std::size_t close = pattern.find('}', open);
        std::optional<CommandWords> value =
            placeholderValue(pattern.substr(open + 1, close - open - 1), finding, paths);
        if (!value) {
            return std::nullopt;
        }
        arguments.push_back(std::move(*value));
        numbered.append(pattern.substr(0, open)).append('%' + std::to_string(arguments.size()));
        pattern.remove_prefix(close + 1);
    }
    return Command(numbered.append(pattern), arguments);
}

/// The length of an escape such as \x1b.
constexpr std::size_t kHexEscapeLength = 4;

/// Returns the byte of the \xNN with which the text starts, or nothing if it starts with anything else.
std::optional<char> leadingHexEscape(std::string_view text)
{
    if (!text.starts_with("\\x") || text.size() < kHexEscapeLength) {
        return std::nullopt;
    }

    const std::string_view digits = text.substr(2, 2);
    const char* const end = digits.data() + digits.size();
    unsigned char byte = 0;
    if (std::from_chars(digits.data(), end, byte, 16).ptr != end) {
        return std::nullopt;
    }
    return static_cast<char>(byte);
}

} // namespace

std::string withLanguageOption(std::string command, std::string_view language)
{
    constexpr std::string_view kProgram = "seglens ";
    if (!command.starts_with(kProgram)) {
        return command;
    }

    const std::size_t afterVerb = command.find(' ', kProgram.size());
    if (afterVerb == std::string::npos) {
        return command;
    }
    const std::string option = " --lang " + std::string(language);
    const bool hasOption = std::string_view(command).substr(afterVerb).starts_with(option);
    if (!hasOption) {
        command.insert(afterVerb, option);
    }
    return command;
}

Command withPartitionOptions(Command command, const std::set<std::string>& partitions)
{
    for (const std::string& partition : partitions) {
        command.add("--partition %1", {word::value(partition)});
    }
    return command;
}

std::string rawName(std::string_view escaped)
{
    std::string raw;
    while (!escaped.empty()) {
        if (const std::optional<char> byte = leadingHexEscape(escaped)) {
            raw += *byte;
            escaped.remove_prefix(kHexEscapeLength);
        } else if (escaped.starts_with("\\\\")) {
            raw += '\\';
            escaped.remove_prefix(2);
        } else {
            raw += escaped.front();
            escaped.remove_prefix(1);
        }
    }
    return raw;
}

std::optional<Action> stepOfRow(const StepSpec& spec, const Finding& finding, const RowPaths& paths)
{
    const std::optional<Text> text = spec.text != nullptr ? boundText({spec.text}, finding) : std::nullopt;
    // A Recheck must repeat the options of this check too, which the catalogue's command does not know.
    const std::optional<Command> command =
        spec.kind == StepSpec::Recheck ? paths.check : commandOfRow(spec.command, finding, paths);
    // A step that loses nothing has an empty `loses`, which binds to an empty text and does not drop the step.
    const std::optional<Text> loses = boundText({spec.loses}, finding);
    if (!text || !command || !loses) {
        return std::nullopt;
    }

    // A row can list its fix as one of its steps, as that of a logged failure does.
    const bool isFixItself = *text == finding.repair.how;
    Action step = isFixItself ? adviceOfFix(finding) : Action{};
    step.advice = *text;
    setCommand(step, *command);
    step.loses = *loses;
    step.kind = spec.kind;
    step.needsCluster = spec.kind == StepSpec::OnCluster;
    step.startsBroker = step.startsBroker || spec.startsBroker;
    step.changesLogDir = step.changesLogDir || spec.replacesLogDir;
    step.movesOut = spec.movesOut;
    step.leads = spec.kind == StepSpec::Hold && command->empty();
    return step;
}

bool areStepsForOrigin(const Case& subject, const AssessOptions& options)
{
    if (options.stepsFor == StepsFor::FilesAtHand || !options.adopt.empty() || !subject.peerCopies().empty()) {
        return false;
    }

    return std::ranges::any_of(subject.logDirs(), [&](const CaseLogDir& logDir) {
        const Broker& broker = subject.brokers()[logDir.broker];
        const bool wasSent = broker.manifest != nullptr || broker.source == BrokerSource::LiveCopy;
        const bool isAskedFor = options.stepsFor == StepsFor::Origin || !logDir.directory->diskPath() ||
                                (options.stepsFor == StepsFor::OriginOfSentFiles && wasSent);

        // Whoever has sent an archive cannot be told to extract it, so placeholders stand for an unknown origin.
        const bool mayBeUnknown = options.stepsFor == StepsFor::Origin && !logDir.directory->diskPath() &&
                                  (broker.rootFiles || !logDir.kindsNotInArchive.empty());
        return logDir.isInView() && isAskedFor && (mayBeUnknown || originOf(subject, broker).isKnown());
    });
}

CaseCommands::CaseCommands(const Case& subject, const AssessOptions& options, std::span<const Finding> findings)
    : case_(subject)
    , options_(options)
{
    for (const Finding& finding : findings) {
        if (const auto fixedIn = isProblem(finding) ? finding.evidence.find("fixedIn") : std::nullopt) {
            upgrade_ = parseRelease(fixedIn->text);
        }
    }
    if (areStepsForOrigin(subject, options)) {
        origins_ = originsOf(subject);
        assumeNewLogDirs(origins_, subject, strandings());
    }
}

void CaseCommands::assumeMoved(std::size_t logDir, const std::string& path)
{
    movedTo_[logDir] = path;
    if (isForOrigin()) {
        Origin& origin = origins_[case_.logDirs()[logDir].broker];
        const std::string before = logDirOnHost(origin, logDir);
        std::ranges::replace(origin.logDirs, before, joinPath(before, lastName(path)));
    }
}

Settings CaseCommands::afterUpgrade(Settings settings) const
{
    if (upgrade_) {
        settings.release = *upgrade_;
        settings.releaseSource = SettingSource::Given;
    }
    return settings;
}

const Strandings& CaseCommands::strandings() const
{
    for (std::size_t i = 0; i < case_.logDirs().size(); ++i) {
        if (case_.logDirs()[i].isUnused() && !strandings_.contains(i)) {
            strandings_.emplace(i, strandingOf(case_, i));
        }
    }
    return strandings_;
}

/// A path outside the working directory is returned as it is.
std::string CaseCommands::relativeToWorkingDir(const std::string& path) const
{
    const std::string& workingDir = options_.workingDir;
    const std::string prefix = workingDir.ends_with('/') ? workingDir : workingDir + '/';
    if (workingDir.empty() || !(path + '/').starts_with(prefix)) {
        return path;
    }
    return path == workingDir ? "." : path.substr(prefix.size());
}

/// Returns the paths of the case as the user typed them. When the window shows one log dir or partition of a case, that
/// part is the only input, and nobody has typed its path. Case::paths() then has its full location on disk, which is
/// shortened here.
std::vector<std::string> CaseCommands::paths() const
{
    std::vector<std::string> all = case_.paths();
    const bool areLocationsOnDisk = !case_.inputs().empty() && case_.inputs().front().paths.empty();
    if (areLocationsOnDisk) {
        for (std::string& path : all) {
            path = relativeToWorkingDir(path);
        }
    }
    return all;
}

/// Returns the paths of the log dirs as they are after the steps, and those of the server logs and settings.
std::vector<std::string> CaseCommands::pathsOfWholeLogDirs() const
{
    std::vector<std::string> all;
    for (std::size_t i = 0; i < case_.logDirs().size(); ++i) {
        const std::string present = case_.brokerOf(i).rootFiles ? pathOfLogDir(i) : "LOG_DIR";
        const std::string path = movedTo_.contains(i) ? movedTo_.at(i) : present;
        if (!case_.logDirs()[i].isPeerCopy && std::ranges::count(all, path) == 0) {
            all.push_back(path);
        }
    }
    std::ranges::copy(case_.evidence().paths, std::back_inserter(all));
    return all;
}

/// Returns the option --backup, unless the case uses the default directory.
std::string CaseCommands::backupWords() const
{
    return optionWords("backup", case_.backupRoot() == defaultBackupRoot() ? "" : case_.backupRoot());
}

Command CaseCommands::checkOf(const std::set<std::string>& partitions) const
{
    const Command check("seglens check %1", {word::paths(movedTo_.empty() ? paths() : pathsOfWholeLogDirs())});
    Command command = withPartitionOptions(check, partitions).addOptions(peerCopyWordsOfCheck(case_));

    const StartOptions& given = case_.given();
    const std::string now = given.now ? std::to_string(given.now->value) : "";
    // A walk is not repeated. The steps ask for one where a broker waits for it (render.h), and the check after the
    // start must then decode what that walk has left out.
    const std::optional<Depth> depth = options_.depth == Depth::Glance ? std::optional(Depth::Glance) : std::nullopt;
    // `given.kind` is the kind of startup that the user has asked to assume.
    return command.addOptions(checkingWords(depth, given.kind) + sourceWords(given.source) + optionWords("now", now) +
                              settingWords(afterUpgrade(given.settings)) + backupWords());
}

Command CaseCommands::fullCheck() const
{
    AssessOptions decoding = options_;
    decoding.depth = Depth::Decode;
    return CaseCommands(case_, decoding).check();
}

Command CaseCommands::preview() const
{
    if (!case_.hasData()) {
        return {};
    }

    const auto isWholeOnDisk = [](const CaseLogDir& each) {
        return !each.isInView() || (!each.onlyDirs() && each.directory->diskPath());
    };
    const bool doGivenPathsServe = movedTo_.empty() && std::ranges::all_of(case_.logDirs(), isWholeOnDisk) &&
                                   std::ranges::any_of(case_.brokers(), &Broker::rootFiles);
    std::vector<std::string> all = doGivenPathsServe ? paths() : pathsOfWholeLogDirs();
    std::erase(all, kStandardInputPath);

    const StartOptions& given = case_.given();
    return Command("seglens preview %1", {word::paths(all)})
        .addOptions(optionWords("now", given.now ? std::to_string(given.now->value) : "") +
                    settingWords(afterUpgrade(given.settings)) + backupWords());
}

RepairRequest CaseCommands::request() const
{
    const bool isDefaultDepth = options_.depth == Depth::Decode;
    return {.verb = RepairRequest::Verb::Findings,
            .depth = isDefaultDepth ? std::nullopt : std::optional(options_.depth),
            .start = {.kind = case_.given().kind, .settings = case_.given().settings}};
}

Command CaseCommands::repair(const RepairRequest& request) const
{
    std::vector<std::string> all = paths();
    std::erase(all, kStandardInputPath);

    // `check` takes a single file, but `repair` takes its directory. So "orders-0/00000000000000000000.log" is replaced
    // by "orders-0". To be found in `all`, the file must be spelled as paths() does it: as typed, or else shortened.
    for (const CaseInput& input : case_.inputs()) {
        const Opened& opened = input.opened;
        if (opened.what != Opened::What::File) {
            continue;
        }
        const std::string file = opened.directory->displayPath(joinPath(opened.partitionDir, opened.file));
        const std::string asListed = input.paths.empty() ? relativeToWorkingDir(file) : input.paths.front();
        std::ranges::replace(all, asListed, relativeToWorkingDir(opened.directory->displayPath(opened.partitionDir)));
    }

    std::set<std::string> named;
    std::erase_if(all, [&named](const std::string& path) { return !named.insert(path).second; });
    return repairCommand(request, all).addOptions(peerCopyWordsOfRepair(case_) + backupWords());
}

Command restoreCommand(RepairRequest request, const CaseLogDir& logDir, std::vector<std::string> paths)
{
    if (const RepairTarget target = targetOfRestore(logDir.directory, request.partitions); !target.dirs.empty()) {
        paths.front() = joinPath(paths.front(), target.dirs.front());
        request.partitions.clear();
    }
    return repairCommand(request, paths);
}

Command CaseCommands::restore(const RepairRequest& request, std::size_t logDir) const
{
    std::vector<std::string> all{pathOfLogDir(logDir)};
    std::ranges::remove_copy(case_.evidence().paths, std::back_inserter(all), kStandardInputPath);
    return restoreCommand(request, case_.logDirs()[logDir], std::move(all)).addOptions(backupWords());
}

Command CaseCommands::restoreFromCopy(const Finding& finding, const std::string& path) const
{
    // No simulation has bounded a loss, and the evidence of the case is not on the host.
    if (isForOrigin()) {
        return Command("seglens repair %1 --lossless --replica %2",
                       {word::path(joinPath(pathOfLogDir(finding.logDir), lastName(finding.partition()))),
                        word::path(path.empty() ? "COPY" : path)});
    }

    const std::string logDir = case_.logDirs()[finding.logDir].directory->diskPath().value_or("");
    const std::string target = finding.partition().empty() ? logDir : joinPath(logDir, lastName(finding.partition()));

    // The copy is for this one partition, so the command has no other data, but keeps the server logs and settings.
    std::vector<std::string> all = case_.evidence().paths;
    std::erase(all, kStandardInputPath);
    all.insert(all.begin(), relativeToWorkingDir(target));
    return Command("seglens repair %1", {word::paths(all)})
        .addOptions(settingWords(case_.given().settings) + backupWords())
        .add("--replica %1", {word::path(path.empty() ? "COPY" : relativeToWorkingDir(path))});
}

std::string CaseCommands::pathOfLogDir(std::size_t logDir) const
{
    if (isForOrigin()) { // HostPaths must be able to tell the log dirs apart
        return distinctPathInCommand(case_, *case_.logDirs().at(logDir).directory, /*workingDir=*/{});
    }

    std::optional<std::string> onDisk;
    if (logDir < case_.logDirs().size()) {
        onDisk = case_.logDirs()[logDir].directory->diskPath();
    }

    // Only the user knows where the files of an archive belong.
    return onDisk ? relativeToWorkingDir(*onDisk) : "LOG_DIR";
}

std::optional<Action> CaseCommands::fromRow(const StepSpec& spec, const Finding& finding) const
{
    const bool explainsPlaceholders =
        spec.text != nullptr && std::string_view(spec.text).find("{placeholders}") != std::string_view::npos;
    if (explainsPlaceholders && isForOrigin()) { // the host's paths take their place
        return std::nullopt;
    }

    const std::string logDir = pathOfLogDir(finding.logDir);
    return stepOfRow(spec, finding, {.logDir = logDir, .inputs = paths(), .check = check()});
}

} // namespace core
