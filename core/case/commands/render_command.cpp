// Writes a command for its place:
//   1. Each link of the chain gets its program and its quoted words.
//   2. On a host, sudo goes in front. A script gets a shell of its own, so that sudo covers all of it.
//   3. Files in the working directory are opened by the typist's shell, because the broker's user may have no access
//      to that directory.

#include <algorithm>

#include "core/base/shell_word.h"
#include "core/case/commands/command.h"
#include "core/io/path.h"

namespace core {

namespace {

std::string renderWord(const CommandWord& each, const CommandPlace& place)
{
    switch (each.kind) {
    case CommandWord::Kind::Value:
        return shellWord(each.text);
    case CommandWord::Kind::Path:
        return shellPath(each.text);
    case CommandWord::Kind::Placeholder:
        return each.filledWith.empty() ? each.text : shellWord(each.filledWith);
    case CommandWord::Kind::KafkaTool:
        return shellWord(joinPath(place.kafkaToolsFolder, each.text + place.kafkaToolsSuffix));
    case CommandWord::Kind::Literal:
    case CommandWord::Kind::Quoted:
        break;
    }
    return each.text;
}

bool readsCollectorFromInput(const Command& link, const CommandPlace& place)
{
    return link.tool == Command::Tool::Collector && place.kind != CommandPlace::Kind::ThisMachine;
}

std::string renderLink(const Command& link, const CommandPlace& place)
{
    std::string line;
    if (link.tool == Command::Tool::Seglens) {
        line = shellWord(place.program) + ' ' + link.verb;
    } else if (link.tool == Command::Tool::Collector) {
        line = readsCollectorFromInput(link, place) ? "sh -s --" : "sh seglens-collect";
    }

    for (const CommandWord& each : link.words) {
        line += renderWord(each, place);
    }

    // The journals in that folder tell the other commands which losses were accepted.
    const bool usesJournals = link.isSeglens("repair") || link.isSeglens("rebuild") || link.isSeglens("preview") ||
                              link.isSeglens("check") || link.isSeglens("report") || link.isSeglens("truncate") ||
                              link.has("--put-back") || link.has("--moved-from");
    if (usesJournals && !place.backupFolder.empty()) {
        line += " --backup " + shellWord(place.backupFolder);
    }
    return line;
}

bool isScript(const Command& command)
{
    const auto isSyntax = [](const CommandWord& each) {
        return each.kind == CommandWord::Kind::Literal && each.text.find_first_of("&|;<>(*") != std::string::npos;
    };
    const bool hasSyntax = command.user == Command::User::Root || std::ranges::any_of(command.words, isSyntax);
    return !command.then.empty() || (command.tool == Command::Tool::Shell && hasSyntax);
}

std::string inOwnShell(const std::string& script)
{
    // Double quotes are easier to read around a script that has single ones, if they change nothing in it.
    const bool suitsDoubleQuotes = script.find_first_of("$`\"!") == std::string::npos &&
                                   script.find("\\\\") == std::string::npos && !script.ends_with('\\');
    if (suitsDoubleQuotes && script.find('\'') != std::string::npos) {
        return "sh -c \"" + script + '"';
    }

    // shellWord() writes a name with control characters as $'...', whose quoting not every sh knows.
    std::string command = script.find("$'") == std::string::npos ? "sh -c '" : "bash -c '";
    for (const char c : script) {
        command += c == '\'' ? std::string("'\\''") : std::string(1, c);
    }
    return command + '\'';
}

/// Returns what makes the command run as its user on a host.
std::string switchOfUser(const Command& command)
{
    if (command.user == Command::User::Root) {
        return "sudo ";
    }

    // sudo refuses a user without an account, such as that of a container whose volume is mounted on the host.
    const CommandPlace& place = command.place;
    const bool isNumeric = place.user.find_first_not_of("0123456789") == std::string::npos;
    const std::string group = shellWord(place.group.empty() ? place.user : place.group);
    const std::string sudo = isNumeric ? "sudo setpriv --reuid=" + place.user + " --regid=" + group + " --clear-groups "
                                       : "sudo -u " + shellWord(place.user) + ' ';

    // sudo has a search path of its own, without Kafka's scripts or their Java.
    return command.tool == Command::Tool::Kafka ? sudo + "env PATH=\"$PATH\" " : sudo;
}

} // namespace

std::string render(const Command& command)
{
    // One redirection at the end would put only the last output into the first file.
    if (std::ranges::any_of(command.then, [](const Command& next) { return !next.outputFile.empty(); })) {
        std::string chain;
        for (Command& link : command.links()) {
            link.user = command.user;
            link.place = command.place;
            chain += (chain.empty() ? "" : " && ") + render(link);
        }
        return chain;
    }

    std::string line = renderLink(command, command.place);
    for (const Command& next : command.then) {
        line += " && " + renderLink(next, command.place);
    }

    if (!command.empty() && command.place.kind == CommandPlace::Kind::Host && command.user != Command::User::Anyone) {
        line = switchOfUser(command) + (isScript(command) ? inOwnShell(line) : line);
    } else if (command.place.kind == CommandPlace::Kind::Container && isScript(command)) {
        line = inOwnShell(line); // so that it can follow `docker run`, and leaves the working directory alone
    }

    if (readsCollectorFromInput(command, command.place)) {
        line += " < seglens-collect";
    }
    if (command.input != nullptr) {
        line = render(*command.input) + " | " + line;
    }
    const char* const redirection = command.namesOutputAfterHost ? " > \"$(uname -n)\"" : " > ";
    return command.outputFile.empty() ? line : line + redirection + shellPath(command.outputFile);
}

} // namespace core
