// The fact is the phrase "%1", whose first argument is the rendered command. The other arguments are never shown. They
// are the members of each link, told apart by their keys, and each link begins with its tool.

#include "core/case/commands/command_fact.h"

namespace core {

namespace {

template <class Value>
TextArg storedNumber(std::string_view key, Value value)
{
    return {.number = static_cast<std::int64_t>(value), .key = key};
}

TextArg storedString(std::string_view key, const std::string& value)
{
    return {.kind = TextArg::Kind::Words, .text = value, .key = key};
}

void takeStoredMember(std::vector<Command>& links, const TextArg& member)
{
    if (member.key == "tool") {
        links.emplace_back().tool = static_cast<Command::Tool>(member.number);
    } else if (member.key == "verb") {
        links.back().verb = member.text;
    } else if (member.key == "user") {
        links.back().user = static_cast<Command::User>(member.number);
    } else if (member.key == "beginsAction") {
        links.back().beginsAction = member.number != 0;
    } else if (member.key == "wordKind") {
        links.back().words.push_back({static_cast<CommandWord::Kind>(member.number)});
    } else if (member.key == "word") {
        links.back().words.back().text = member.text;
    }
}

} // namespace

Text commandFact(const Command& command)
{
    std::vector<TextArg> members{arg::words(render(command))};
    for (const Command& link : command.links()) {
        members.push_back(storedNumber("tool", link.tool));
        members.push_back(storedString("verb", link.verb));
        members.push_back(storedNumber("user", link.user));
        members.push_back(storedNumber("beginsAction", link.beginsAction));
        for (const CommandWord& each : link.words) {
            members.push_back(storedNumber("wordKind", each.kind));
            members.push_back(storedString("word", each.text));
        }
    }
    return sentence("%1", members);
}

Command commandOfFact(const TextArg& fact)
{
    if (fact.nested == nullptr) {
        return fact.text.empty() ? Command() : Command::script(fact.text);
    }

    std::vector<Command> links;
    for (const TextArg& member : fact.nested->args.list()) {
        takeStoredMember(links, member);
    }
    Command chain;
    for (Command& link : links) {
        chain.andThen(std::move(link));
    }
    return chain;
}

} // namespace core
