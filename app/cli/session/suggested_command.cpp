// The first word says which command is meant. Each option is then kept, or replaced by its row of optionHabits(). If
// that command cannot take one of them, its neighbours are tried: `dump --key` belongs to `records`, and `tail -f` to
// `follow`. An unknown option is never dropped, because the suggestion would then answer another question.

#include "app/cli/session/suggested_command.h"

#include <algorithm>
#include <fmt/format.h>

#include "app/cli/session/cli_options.h"
#include "core/base/pieces.h"
#include "core/base/shell_word.h"
#include "core/base/typed_value.h"
#include "core/io/directory.h"
#include "core/io/path_status.h"
#include "core/records/query/time_condition.h"
#include "core/storage/settings/settings.h"

namespace app {

namespace {

constexpr const char* kLogDirPlaceholder = "LOG_DIR";
constexpr std::string_view kAnyPartitionGlob = "[0-9]*";
/// The second word of "topic list" or "kafka-transactions.sh find-hanging".
constexpr std::string_view kFillerWords = "list describe show info topic topics partitions segments find-hanging";

bool listHasWord(std::string_view list, std::string_view word)
{
    return std::ranges::count(core::piecesOf(list, " "), word) > 0;
}

bool isOnlyDigits(std::string_view text)
{
    return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

std::string_view neighboursOf(std::string_view command)
{
    if (listHasWord("records dump batches find follow info stats index", command)) {
        return "records follow stats info dump check";
    }
    if (command == "fields") { // it takes a position, which `find` gives for an offset
        return "find";
    }
    return command == "check" ? "repair report" : "";
}

bool fitsPlaceholder(std::string_view placeholder, std::string_view text)
{
    if (placeholder == "<n>") {
        return isOnlyDigits(text);
    }
    if (placeholder == "<range>") {
        const std::size_t sign = text.find_first_of("-.");
        return sign != std::string_view::npos && isOnlyDigits(text.substr(0, sign)) &&
               isOnlyDigits(text.substr(text.find_last_of("-.") + 1));
    }
    if (placeholder == "<clock>" || placeholder == "<date>") {
        const std::optional<core::TimeCondition> time = core::parseShownTime(text, core::ShownZone());
        return time && (placeholder == "<clock>" ? time->everyDay : text.find(':') == std::string_view::npos);
    }
    if (placeholder == "<format>") {
        return text.find('%') != std::string_view::npos;
    }
    if (placeholder == "<file>") { // never one of Kafka's, which a redirection would empty
        return text.find('.') != std::string_view::npos &&
               listHasWord(".csv .json .jsonl .txt", text.substr(text.rfind('.')));
    }
    if (placeholder == "<time>") {
        const std::string_view age = text.substr(text.starts_with('-') ? 1 : 0);
        const bool isAge =
            isOnlyDigits(age.substr(0, age.size() - 1)) && listHasWord("s m h d w", age.substr(age.size() - 1));
        return isAge || (!core::parseTypedNumber(text) && core::parseTypedTime(text).time);
    }
    return placeholder.empty() ? text.empty() : !text.empty() && !text.starts_with("--");
}

/// The part of `value` that stands for {}, if the row takes this value.
std::optional<std::string> matchHabitValue(const OptionHabit& habit, std::string_view value)
{
    for (const std::string_view form : core::piecesOf(habit.values, " ")) {
        const std::string_view fixed = form.substr(0, form.find('<'));
        if (value.starts_with(fixed) && fitsPlaceholder(form.substr(fixed.size()), value.substr(fixed.size()))) {
            std::string matched(value.substr(fixed.size()));
            const std::size_t dash = form == "<range>" ? matched.find('-') : std::string::npos;
            return dash == std::string::npos ? matched : matched.replace(dash, 1, "..");
        }
    }
    return std::nullopt;
}

/// retention.ms for --retention-ms, and log.retention.hours for --retention-hours. Empty if it names no setting.
std::string settingNamedByOption(std::string_view option)
{
    std::string name(option.substr(std::min(option.find_first_not_of('-'), option.size())));
    std::ranges::replace_if(
        name, [](char c) { return c == '-' || c == '_'; }, '.');
    if (core::isSettingName(name)) {
        return name;
    }
    return core::isSettingName("log." + name) ? "log." + name : std::string();
}

/// The newest file in `dir` whose name ends so. Without one, `dir` itself.
std::string newestFileIn(const std::string& dir, std::string_view ending)
{
    std::string newest;
    if (const auto entries = core::diskDirectory(dir, false)->names("")) {
        for (const core::DirEntry& entry : entries.value()) {
            newest = entry.name.ends_with(ending) ? std::max(newest, entry.name) : newest;
        }
    }
    return newest.empty() ? dir : core::joinPath(dir, newest);
}

/// An option as it was typed. It is not yet known whether `value` belongs to it.
struct TypedOption {
    std::string name = {};
    std::optional<std::string> value = {};
    bool isAttached = false; // as in --topic=orders, -c5 and -lh
};

TypedOption typedOptionAt(std::span<const std::string> words)
{
    const std::string& word = words.front();
    if (isOnlyDigits(word.substr(1))) {
        return {"-n", word.substr(1), true};
    }
    if (!word.starts_with("--") && word.size() > 2) {
        return {word.substr(0, 2), word.substr(2), true};
    }
    if (const std::size_t sign = word.find('='); sign != std::string::npos) {
        return {word.substr(0, sign), word.substr(sign + 1), true};
    }
    return {word, words.size() > 1 ? std::optional(words[1]) : std::nullopt};
}

/// The typed words as arguments of one command.
class HabitTranslation {
public:
    HabitTranslation(const CommandSpec& command, const CommandHabit& tool)
        : command_(command)
        , tool_(tool)
    {
    }

    /// False if the command cannot take all of them.
    bool read(std::vector<std::string> words)
    {
        for (std::size_t i = 0; i < words.size();) {
            if (words[i].size() < 2 || !words[i].starts_with('-')) {
                addOperand(words[i++]);
                continue;
            }

            const TypedOption typed = typedOptionAt(std::span(words).subspan(i));
            const Taken taken = take(typed);
            const bool hasRest = taken == Taken::Name && typed.isAttached;
            if (taken == Taken::Nothing || (hasRest && typed.name.starts_with("--"))) {
                return false;
            }
            if (hasRest) {
                words[i].erase(1, 1); // the next letter of -lh
            } else {
                i += taken == Taken::NameAndValue && !typed.isAttached ? 2U : 1U;
            }
        }
        addImpliedOptions();
        return true;
    }

    /// The first option that the command does not take as it was typed.
    const std::string& foreignOption() const { return foreignOption_; }
    const char* remark() const { return remark_; }
    bool needsCluster() const { return needsCluster_; }
    bool lacksPath() const { return paths_.empty() && command_.positionalNeeded; }
    bool namesTopic() const { return has("--topic"); }

    SuggestedCommand suggestion() const
    {
        SuggestedCommand result{.words = {command_.name}, .line = std::string("seglens ") + command_.name};
        const auto append = [&result](const std::string& word) {
            result.words.push_back(word);
            result.line += ' ' + core::shellWord(word);
        };

        // Only `records` selects by topic. The others take the directories of its partitions.
        const bool selectsByPath = !accepts("--topic") && (has("--topic") || !accepts("--partition"));
        for (const std::string& path : lacksPath() ? std::vector<std::string>{kLogDirPlaceholder} : paths_) {
            const std::string dir = path.ends_with('/') ? path : path + '/';
            if (selectsByPath && has("--topic") && (lacksPath() || core::statusOf(dir + "meta.properties"))) {
                append(dir + valueOf("--topic") + '-' + valueOf("--partition"));
                result.line += has("--partition") ? std::string_view() : kAnyPartitionGlob;
            } else {
                append(tool_.file.empty() ? path : newestFileIn(path, tool_.file));
            }
        }

        for (const TypedOption& option : options_) {
            if (selectsByPath && listHasWord("--topic --partition", option.name)) {
                continue;
            }
            append(option.name);
            if (option.value) {
                append(*option.value);
            }
        }
        result.line += redirection_;
        return result;
    }

private:
    enum class Taken : std::uint8_t { Nothing, Name, NameAndValue };

    bool accepts(const std::string& name) const { return optionNamed(command_, name) != nullptr; }
    bool has(std::string_view name) const { return std::ranges::count(options_, name, &TypedOption::name) > 0; }

    std::string valueOf(std::string_view name) const
    {
        const auto option = std::ranges::find(options_, name, &TypedOption::name);
        return option == options_.end() ? std::string() : option->value.value_or("");
    }

    void addOperand(const std::string& word)
    {
        const bool isPattern = tool_.nameOption == "--filter";
        const bool isPath = word == "-" || core::statusOf(word) || (!isPattern && word.find('/') != std::string::npos);
        if (isPath || tool_.nameOption.empty() || has(tool_.nameOption)) {
            if (isPath || !listHasWord(kFillerWords, word)) {
                paths_.push_back(word);
            }
        } else if (isPattern || !listHasWord(kFillerWords, word)) {
            options_.push_back({std::string(tool_.nameOption), word});
        }
    }

    bool applies(const OptionHabit& habit, const std::string& name) const
    {
        if (!listHasWord(habit.names, name)) {
            return false;
        }
        if (habit.scope.empty()) {
            return !accepts(name) && !accepts("--dry-run");
        }
        return listHasWord(habit.scope, command_.name) ||
               listHasWord(habit.scope, tool_.words.substr(0, tool_.words.find(' ')));
    }

    Taken take(const TypedOption& typed)
    {
        const OptionSpec* const own = optionNamed(command_, typed.name);
        if (own == nullptr && foreignOption_.empty()) {
            foreignOption_ = typed.name;
        }

        for (const OptionHabit& habit : optionHabits()) {
            if (!applies(habit, typed.name)) {
                continue;
            }
            if (habit.values.empty() && add(habit.ours)) {
                noteReplaced(typed.name);
                remark_ = habit.remark != nullptr ? habit.remark : remark_;
                return Taken::Name;
            }
            const std::optional<std::string> matched = matchHabitValue(habit, typed.value.value_or(""));
            if (matched && add(habit.ours, *matched)) {
                if (habit.ours != typed.name + " {}") {
                    noteReplaced(typed.name + ' ' + typed.value.value_or(""));
                }
                remark_ = habit.remark != nullptr ? habit.remark : remark_;
                return Taken::NameAndValue;
            }
        }

        if (const std::string setting = settingNamedByOption(typed.name); own == nullptr && !setting.empty()) {
            const bool hasValue = typed.value && !typed.value->starts_with("--") && !core::statusOf(*typed.value);
            if (add("--config {}", setting + '=' + (hasValue ? *typed.value : "VALUE"))) {
                return hasValue ? Taken::NameAndValue : Taken::Name;
            }
        }
        if (own == nullptr || (!own->isFlag() && !typed.value)) {
            return Taken::Nothing;
        }
        options_.push_back({std::string("--") + own->name, own->isFlag() ? std::nullopt : typed.value});
        return own->isFlag() ? Taken::Name : Taken::NameAndValue;
    }

    void noteReplaced(const std::string& typed)
    {
        if (foreignOption_.empty()) {
            foreignOption_ = typed;
        }
    }

    /// Adds OptionHabit::ours. False if the command lacks that option.
    bool add(std::string_view ours, const std::string& matched = {})
    {
        const std::string name(ours.substr(0, ours.find(' ')));
        if (ours == kNeedsCluster) {
            needsCluster_ = true;
        } else if (name == ">") {
            redirection_ = " > " + core::shellPath(matched);
            fileFormat_ = "--" + matched.substr(matched.rfind('.') + 1);
        } else if (ours == "{}") {
            for (const std::string_view path : core::piecesOf(matched, ",")) {
                paths_.emplace_back(path);
            }
        } else if (name == "--topic") { // also orders:0, and kcat's orders:0:1700000000000
            constexpr const char* kParts[] = {"--topic", "--partition", "--timestamp"};
            const auto parts =
                core::piecesOf(matched.empty() ? ours.substr(name.size() + 1) : std::string_view(matched), ":");
            for (std::size_t i = 0; i < std::min(parts.size(), std::size(kParts)); ++i) {
                options_.push_back({kParts[i], std::string(parts[i])});
            }
        } else if (accepts(name) || name == "--partition") {
            options_.push_back({name});
            if (name != ours) {
                options_.back().value = fmt::format(fmt::runtime(ours.substr(name.size() + 1)), matched);
            }
        } else {
            return ours.empty();
        }
        return true;
    }

    void addImpliedOptions()
    {
        if (!has("--csv") && !has("--json") && !has("--jsonl")) {
            add(fileFormat_);
        }
        if (std::string_view(command_.name) == "follow" && has("--topic") && !has("--partition")) {
            add("--partition 0"); // it takes only one
        }

        if (std::string_view(command_.name) == "report" && !has("--output") && !has("--from")) {
            add("--output report.html");
        }

        const std::string_view implied = tool_.implied.substr(0, tool_.implied.find(' '));
        const bool hasStart = has("--from") || has("--offset") || has("--timestamp");
        const bool isOverruled = has(implied) || (implied == "--last" && hasStart) ||
                                 (implied == "--csv" && (has("--json") || has("--jsonl")));
        if (!isOverruled) {
            add(tool_.implied);
        }
        if (std::string_view(command_.name) != "records") {
            return;
        }

        if (valueOf("--timestamp") == "-1") { // Kafka's word for the end of the log
            std::erase_if(options_, [](const TypedOption& each) { return each.name == "--timestamp"; });
            add("--last 1");
        }

        // To a consumer, an offset is where to start. Every consumer also prints the records' contents.
        if (const auto offset = std::ranges::find(options_, "--offset", &TypedOption::name);
            offset != options_.end() && has("--limit")) {
            offset->name = "--from";
        }
        if (tool_.command == "info" && has("--timestamp") && !has("--limit")) {
            add("--limit 1"); // kafka-get-offsets --time
        }
        if (tool_.command == "follow" && !hasStart) {
            add("--last 10");
        }
        if (!has("--payload") && !has("--count") && !has("--csv")) {
            add("--payload decoded");
        }
    }

    const CommandSpec& command_;
    const CommandHabit& tool_;
    std::vector<std::string> paths_;
    std::vector<TypedOption> options_;
    std::string redirection_;
    std::string fileFormat_; // the option that the name of that file suggests
    std::string foreignOption_;
    const char* remark_ = nullptr;
    bool needsCluster_ = false;
};

SuggestedCommand referralToKafka()
{
    return {core::sentence(
        TR("Seglens works on a broker's files, and does not connect to a cluster. Use Kafka's own tools for that."))};
}

/// What is wrong with the line as it was typed. Empty if it has no habit.
core::Text habitProblem(const std::string& typedCommand, std::string_view suggested, const HabitTranslation& asMeant)
{
    using core::arg::name;
    if (!typedCommand.empty() && commandNamed(typedCommand) == nullptr) {
        return core::sentence(TR("unknown command %1; did you mean %2?"),
                              {name(typedCommand), name(std::string(suggested))});
    }
    const bool isOfDumpLog = typedCommand.empty() && suggested == "dump";
    if (asMeant.foreignOption().empty() && !isOfDumpLog && !(asMeant.lacksPath() && asMeant.namesTopic())) {
        return {};
    }
    if (typedCommand.empty()) {
        return core::sentence(TR("a command is required."));
    }
    return asMeant.foreignOption().empty()
               ? core::sentence(TR("PATH is required."))
               : core::sentence(TR("%1 does not take %2."), {name(typedCommand), name(asMeant.foreignOption())});
}

/// The tool whose syntax the line has. For one of our commands, it only names that.
std::optional<CommandHabit> toolOfLine(const std::vector<std::string>& args)
{
    if (args.front().starts_with('-')) { // only the program's name was replaced, unless a command follows
        const bool hasCommand =
            std::ranges::any_of(args, [](const std::string& word) { return commandNamed(word) != nullptr; });
        const bool isOfDumpLog = std::ranges::count(args, "--files") > 0;
        return hasCommand ? std::nullopt : std::optional(CommandHabit{"", isOfDumpLog ? "dump" : "records"});
    }
    if (const CommandSpec* const own = commandNamed(args.front())) {
        return CommandHabit{"", own->name};
    }
    const CommandHabit* const habit = commandHabitOf(args.front());
    return habit == nullptr ? std::nullopt : std::optional(*habit);
}

} // namespace

const CommandHabit* commandHabitOf(std::string_view word)
{
    if (word.ends_with(".sh")) {
        word = word.substr(0, word.rfind('.')).substr(word.rfind('/') + 1);
    }
    for (const std::string_view prefix : {"kafka-", "kafka.tools.", "list-"}) {
        word.remove_prefix(word.starts_with(prefix) ? prefix.size() : 0);
    }
    for (const std::string& form : {std::string(word), std::string(word) + 's'}) {
        const auto namesIt = [&form](const CommandHabit& each) { return listHasWord(each.words, form); };
        if (const auto habit = std::ranges::find_if(commandHabits(), namesIt); habit != commandHabits().end()) {
            return &*habit;
        }
    }
    return nullptr;
}

std::optional<SuggestedCommand> suggestedCommand(std::vector<std::string> args)
{
    // In "topic consume" and "list groups", the second word says more.
    if (args.size() > 1 && listHasWord(kFillerWords, args[0]) && listHasWord("consume produce groups group", args[1])) {
        args.erase(args.begin());
        args[0] = args[0] == "groups" ? "group" : args[0];
    }
    const std::optional<CommandHabit> tool = toolOfLine(args);
    if (!tool) {
        return std::nullopt;
    }
    if (tool->command == kNeedsCluster) {
        return referralToKafka();
    }
    const std::string typedCommand = args.front().starts_with('-') ? "" : args.front();
    args.erase(args.begin(), args.begin() + (typedCommand.empty() ? 0 : 1));

    HabitTranslation asMeant(*commandNamed(tool->command), *tool);
    const bool isUnderstood = asMeant.read(args);
    if (asMeant.needsCluster()) {
        return referralToKafka();
    }

    for (const std::string_view command :
         core::piecesOf(isUnderstood ? tool->command : neighboursOf(tool->command), " ")) {
        HabitTranslation translation(*commandNamed(command), *tool);
        const core::Text problem = habitProblem(typedCommand, command, asMeant);
        if (problem.empty() || !translation.read(args)) {
            continue;
        }
        SuggestedCommand result = translation.suggestion();
        // Whoever typed a command that only reads gets none that writes.
        if (!isUnderstood && command == "repair" && std::ranges::count(result.words, "--dry-run") == 0) {
            continue;
        }
        result.problem =
            translation.lacksPath()
                ? core::sentence(TR("%1 Seglens reads files: LOG_DIR is one of the broker's log.dirs."), {problem})
                : problem;
        if (translation.remark() != nullptr) {
            result.problem = core::sentence(translation.remark(), {result.problem});
        }
        return result;
    }
    return std::nullopt;
}

} // namespace app
