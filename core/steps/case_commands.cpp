#include "core/steps/case_commands.h"

#include <algorithm>
#include <charconv>

#include "core/base/shell_word.h"
#include "core/case/case_evidence.h"
#include "core/case/option_words.h"
#include "core/change/executor.h"
#include "core/health/incident_text.h"

namespace core {

namespace {

std::string wordsOfPaths(const std::vector<std::string>& paths)
{
    std::string words;
    for (const std::string& path : paths) {
        words += words.empty() ? "" : " ";
        words += shellPath(path);
    }
    return words;
}

std::optional<std::string> commandOfRow(std::string_view pattern, const Finding& finding, const RowPaths& paths)
{
    const auto wordOf = [&](std::string_view key) -> std::optional<std::string> {
        if (key == "inputs") {
            return paths.inputs;
        }
        if (key == "logDir" || key == "dirPath" || key == "filePath") {
            const std::string& logDir = paths.logDir;
            const std::string dir = finding.dir.empty() ? logDir : joinPath(logDir, lastName(finding.dir));
            return shellPath(key == "logDir"    ? logDir
                             : key == "dirPath" ? joinPath(logDir, lastName(finding.partition()))
                                                : joinPath(dir, lastName(finding.file)));
        }
        const std::optional<TextArg> fact = factOf(finding, key);
        if (!fact) {
            return std::nullopt;
        }
        if (pattern.size() == key.size() + 2) {
            return fact->text;
        }
        return fact->kind >= FactKind::Name ? shellWord(rawName(fact->text)) : std::to_string(fact->number);
    };
    std::string command;
    std::string_view rest = pattern;
    for (std::size_t open = rest.find('{'); open != std::string_view::npos; open = rest.find('{')) {
        const std::size_t close = rest.find('}', open);
        const std::optional<std::string> word = wordOf(rest.substr(open + 1, close - open - 1));
        if (!word) {
            return std::nullopt;
        }
        command.append(rest.substr(0, open)).append(*word);
        rest.remove_prefix(close + 1);
    }
    return command.append(rest);
}

} // namespace

std::string withLanguageOption(std::string command, std::string_view language)
{
    constexpr std::string_view kProgram = "seglens ";
    const std::size_t afterVerb =
        command.starts_with(kProgram) ? command.find(' ', kProgram.size()) : std::string::npos;
    const std::string option = " --lang " + std::string(language);
    if (afterVerb != std::string::npos && command.compare(afterVerb, option.size(), option) != 0) {
        command.insert(afterVerb, option);
    }
    return command;
}

std::string rawName(std::string_view escaped)
{
    std::string raw;
    for (std::size_t i = 0; i < escaped.size(); ++i) {
        const std::string_view next = escaped.substr(i, 4);
        unsigned char byte = 0;
        if (next.starts_with("\\x") &&
            std::from_chars(next.data() + 2, next.data() + next.size(), byte, 16).ptr == next.data() + 4) {
            raw += static_cast<char>(byte);
            i += 3;
        } else {
            raw += escaped[i];
            i += next.starts_with("\\\\") ? 1U : 0U;
        }
    }
    return raw;
}

std::optional<Step> stepOfRow(const StepSpec& spec, const Finding& finding, const RowPaths& paths)
{
    const std::optional<Text> text = spec.text != nullptr ? boundText({spec.text}, finding) : std::nullopt;
    const std::optional<std::string> command =
        spec.kind == StepSpec::Recheck ? paths.check : commandOfRow(spec.command, finding, paths);
    const std::optional<Text> loses = boundText({spec.loses}, finding);
    if (!text || !command || !loses) {
        return std::nullopt;
    }
    return Step{*text, *command, *loses, spec.kind, spec.kind == StepSpec::OnCluster};
}

std::string CaseCommands::shown(const std::string& path) const
{
    const std::string& workingDir = options_.workingDir;
    const std::string prefix = workingDir.ends_with('/') ? workingDir : workingDir + '/';
    if (workingDir.empty() || !(path + '/').starts_with(prefix)) {
        return path;
    }
    return path == workingDir ? "." : path.substr(prefix.size());
}

std::vector<std::string> CaseCommands::paths() const
{
    std::vector<std::string> all = case_.paths();
    if (!case_.inputs().empty() && case_.inputs().front().paths.empty()) {
        std::ranges::transform(all, all.begin(), [this](const std::string& path) { return shown(path); });
    }
    return all;
}

std::string CaseCommands::pathOf(const Finding& finding, bool wholeLogDir) const
{
    const std::string logDir = case_.logDirs()[finding.logDir].directory->diskPath().value_or("");
    return shown(wholeLogDir || finding.partition().empty() ? logDir : joinPath(logDir, lastName(finding.partition())));
}

std::string CaseCommands::backupWords() const
{
    return optionWords("backup", case_.backupRoot() == defaultBackupRoot() ? "" : case_.backupRoot());
}

std::string CaseCommands::check() const
{
    const StartOptions& given = case_.given();
    return "seglens check " + wordsOfPaths(paths()) + checkingWords(request().depth, given.kind) +
           optionWords("now", given.now ? std::to_string(given.now->value) : "") + settingWords(given.settings) +
           backupWords();
}

RepairRequest CaseCommands::request() const
{
    return {.verb = RepairRequest::Verb::Findings,
            .depth = options_.decodeLimitBytes ? std::nullopt : std::optional(options_.depth),
            .start = {.kind = case_.given().kind, .settings = case_.given().settings}};
}

std::string CaseCommands::repair(const RepairRequest& request) const
{
    std::vector<std::string> all = paths();
    std::erase(all, "-");
    for (const CaseInput& input : case_.inputs()) { // a repair takes the directory of a file
        if (const Opened& opened = input.opened; opened.what == Opened::What::File) {
            const std::string file = opened.directory->displayPath(joinPath(opened.partitionDir, opened.file));
            std::ranges::replace(all, input.paths.empty() ? shown(file) : input.paths.front(),
                                 shown(opened.directory->displayPath(opened.partitionDir)));
        }
    }
    return commandLineOf(request, all) + backupWords();
}

std::string CaseCommands::restoreFromCopy(const Finding& finding) const
{
    std::vector<std::string> all = case_.evidence().paths;
    std::erase(all, "-");
    all.insert(all.begin(), pathOf(finding, false));
    return "seglens repair " + wordsOfPaths(all) + settingWords(case_.given().settings) + backupWords() +
           " --replica COPY";
}

std::optional<Step> CaseCommands::fromRow(const StepSpec& spec, const Finding& finding) const
{
    // Only the user knows where the files of an archive belong.
    const bool onDisk =
        finding.logDir < case_.logDirs().size() && case_.logDirs()[finding.logDir].directory->diskPath();
    return stepOfRow(spec, finding, {onDisk ? pathOf(finding, true) : "LOG_DIR", wordsOfPaths(paths()), check()});
}

} // namespace core
