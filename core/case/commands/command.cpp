#include "core/case/commands/command.h"

#include <algorithm>
#include <utility>

namespace core {

namespace {

CommandWords listOfWords(CommandWord::Kind kind, const std::vector<std::string>& texts)
{
    CommandWords words;
    for (const std::string& text : texts) {
        if (!words.empty()) {
            words.push_back({CommandWord::Kind::Literal, " "});
        }
        words.push_back({kind, text});
    }
    return words;
}

CommandWord wordOfPattern(std::string_view text)
{
    constexpr std::string_view kScriptSuffix = ".sh";
    if ((text.starts_with("kafka-") || text.starts_with("zookeeper-")) && text.ends_with(kScriptSuffix)) {
        text.remove_suffix(kScriptSuffix.size());
        return {CommandWord::Kind::KafkaTool, std::string(text)};
    }
    const bool isInCapitals = text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_:") == std::string_view::npos;
    return {isInCapitals ? CommandWord::Kind::Placeholder : CommandWord::Kind::Literal, std::string(text)};
}

void appendPattern(CommandWords& words, std::string_view pattern, const std::vector<CommandWords>& arguments)
{
    while (!pattern.empty()) {
        const bool isArgument = pattern.size() > 1 && pattern[0] == '%' && pattern[1] >= '1' && pattern[1] <= '9';
        if (isArgument) {
            std::ranges::copy(arguments.at(static_cast<std::size_t>(pattern[1] - '1')), std::back_inserter(words));
            pattern.remove_prefix(2);
            continue;
        }

        // Each separator is a word of its own.
        const std::string_view next = pattern.substr(0, std::max<std::size_t>(1, pattern.find_first_of(" (=;%")));
        words.push_back(wordOfPattern(next));
        pattern.remove_prefix(next.size());
    }
}

bool takeFromPattern(std::string_view& pattern, std::string_view prefix)
{
    const bool isThere = pattern.starts_with(prefix);
    pattern.remove_prefix(isThere ? prefix.size() : 0);
    return isThere;
}

} // namespace

CommandWords word::value(std::string text)
{
    return {CommandWord{CommandWord::Kind::Value, std::move(text)}};
}

CommandWords word::number(std::int64_t value)
{
    return word::value(std::to_string(value));
}

CommandWords word::path(std::string path)
{
    return {CommandWord{CommandWord::Kind::Path, std::move(path)}};
}

CommandWords word::quoted(std::string text)
{
    return {CommandWord{CommandWord::Kind::Quoted, std::move(text)}};
}

CommandWords word::values(const std::vector<std::string>& texts)
{
    return listOfWords(CommandWord::Kind::Value, texts);
}

CommandWords word::paths(const std::vector<std::string>& paths)
{
    return listOfWords(CommandWord::Kind::Path, paths);
}

Command::Command(std::string_view pattern, const std::vector<CommandWords>& arguments)
{
    if (takeFromPattern(pattern, "sudo ")) {
        user = User::Root;
    }

    if (takeFromPattern(pattern, "seglens-collect")) {
        tool = Tool::Collector;
    } else if (takeFromPattern(pattern, "seglens ")) {
        tool = Tool::Seglens;
        verb = pattern.substr(0, pattern.find(' '));
        pattern.remove_prefix(verb.size());
    } else if (!pattern.empty()) {
        const CommandWord program = wordOfPattern(pattern.substr(0, pattern.find(' ')));
        tool = program.kind == CommandWord::Kind::KafkaTool ? Tool::Kafka : Tool::Shell;
        verb = program.text;
    }
    appendPattern(words, pattern, arguments);

    if (std::ranges::count(words, CommandWord::Kind::KafkaTool, &CommandWord::kind) > 0 && !formatsStorage()) {
        user = User::Anyone;
    }
}

Command& Command::add(std::string_view pattern, const std::vector<CommandWords>& arguments)
{
    words.push_back({CommandWord::Kind::Literal, " "});
    appendPattern(words, pattern, arguments);
    return *this;
}

Command& Command::addOptions(std::string options)
{
    words.push_back({CommandWord::Kind::Quoted, std::move(options)});
    return *this;
}

Command& Command::andThen(Command next)
{
    if (empty()) {
        return *this = std::move(next);
    }
    std::ranges::copy(next.links(), std::back_inserter(then));
    return *this;
}

Command& Command::andThenApart(Command next)
{
    next.beginsAction = true;
    return andThen(std::move(next));
}

Command& Command::fillIn(std::string_view placeholder, const std::string& value)
{
    for (CommandWord& each : words) {
        if (each.kind == CommandWord::Kind::Placeholder && each.text == placeholder && !value.empty()) {
            each.filledWith = value;
        }
    }
    for (Command& next : then) {
        next.fillIn(placeholder, value);
    }
    return *this;
}

bool Command::has(std::string_view name) const
{
    const auto isIt = [name](const CommandWord& each) {
        const bool isOfPattern = each.kind == CommandWord::Kind::Literal || each.kind == CommandWord::Kind::Placeholder;
        return isOfPattern && each.text == name;
    };
    return std::ranges::any_of(words, isIt) ||
           std::ranges::any_of(then, [name](const Command& next) { return next.has(name); });
}

bool Command::leavesOpen(std::string_view placeholder) const
{
    const auto isIt = [placeholder](const CommandWord& each) {
        const std::string_view shown = each.filledWith.empty() ? each.text : each.filledWith;
        return shown.substr(0, shown.find('/')) == placeholder;
    };
    const bool namesUser = place.kind == CommandPlace::Kind::Host && user == User::Broker;
    return (namesUser && place.user == placeholder) || std::ranges::any_of(words, isIt) ||
           (input != nullptr && input->leavesOpen(placeholder)) ||
           std::ranges::any_of(then, [placeholder](const Command& next) { return next.leavesOpen(placeholder); });
}

std::vector<Command> Command::links() const
{
    if (empty()) {
        return {};
    }
    std::vector<Command> all{*this};
    all.front().then.clear();
    all.insert(all.end(), then.begin(), then.end());
    return all;
}

std::vector<Command> Command::actions() const
{
    std::vector<Command> all;
    for (Command& link : links()) {
        if (all.empty() || link.beginsAction) {
            all.emplace_back();
        }
        all.back().andThen(std::move(link));
    }
    return all;
}

} // namespace core
