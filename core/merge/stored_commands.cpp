#include "core/merge/stored_commands.h"

#include <algorithm>

#include "core/base/shell_word.h"
#include "core/steps/command_lines/case_commands.h"

namespace core {

namespace {

/// The inverse of shellWord(). Returns no words if the text has any other syntax.
std::vector<std::string> wordsOfStoredText(std::string_view text)
{
    enum class Quotes : std::uint8_t { None, Plain, WithEscapes };

    std::vector<std::string> words;
    Quotes quotes = Quotes::None;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string_view rest = text.substr(i);
        const bool isOutside = quotes == Quotes::None;
        if (isOutside && rest[0] == ' ') {
            continue;
        }
        if (isOutside && (i == 0 || text[i - 1] == ' ')) {
            words.emplace_back();
        }

        if (quotes != Quotes::Plain && rest.starts_with("\\'")) {
            words.back() += text[++i];
        } else if (quotes == Quotes::WithEscapes && rest[0] == '\\') {
            const std::string_view escape = rest.substr(0, rest.starts_with("\\x") ? 4 : 2);
            words.back() += rawName(escape);
            i += escape.size() - 1;
        } else if (isOutside && rest.starts_with("$'")) {
            quotes = Quotes::WithEscapes;
            ++i;
        } else if (rest[0] == '\'') {
            quotes = isOutside ? Quotes::Plain : Quotes::None;
        } else if (const std::string character(1, rest[0]); !isOutside || shellWord(character) == character) {
            words.back() += character;
        } else {
            return {};
        }
    }
    return quotes == Quotes::None ? words : std::vector<std::string>();
}

} // namespace

CheckedWith readCheckedWith(std::string_view text)
{
    CheckedWith checked;
    const std::vector<std::string> words = wordsOfStoredText(text);
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string& name = words[i];
        const bool isKnown = name == "--release" || name == "--config" || name == "--config-file" || name == "--backup";
        if (!name.starts_with('-')) {
            checked.files += ' ' + shellWord(name);
        } else if (isKnown && i + 1 < words.size()) {
            (name == "--backup" ? checked.backup : checked.settings) += ' ' + name + ' ' + shellPath(words[++i]);
        } else {
            return {};
        }
    }
    return checked;
}

Command commandOfStoredLine(const std::string& line, const ClusterHost& host)
{
    // An export goes into the typist's folder, where the broker's user may not write.
    const std::size_t arrow = line.rfind(" > ");
    const auto file = wordsOfStoredText(arrow == std::string::npos ? "" : line.substr(arrow + 3));
    const bool isExport = file.size() == 1 && !file[0].starts_with('.') && file[0].find('/') == std::string::npos;
    std::vector<std::string> words = wordsOfStoredText(isExport ? line.substr(0, arrow) : line);

    constexpr std::string_view kProgram = "seglens ";
    const bool isOfSeglens = line.starts_with(kProgram);
    Command command = host.placed(Command("seglens check"));
    if (words.size() < 2) {
        const std::string script =
            isOfSeglens ? shellWord(command.place.program) + ' ' + line.substr(kProgram.size()) : line;
        command = host.placed(Command("sh -c %1", {word::quoted(singleQuoted(script))}));
    } else if (isOfSeglens) {
        command.verb = shellWord(words[1]);
        command.add("%1", {word::values({words.begin() + 2, words.end()})});
        command.place.backupFolder.clear(); // the line has its own
    } else {
        command = host.placed(Command("%1", {word::values(words)}));
    }
    command.outputFile = isExport && words.size() >= 2 ? file[0] : "";

    const auto isNamed = [&line](const std::string& logDir) { return line.find(logDir) != std::string::npos; };
    const bool touchesLogDirs = isOfSeglens || std::ranges::any_of(host.origin.logDirs, isNamed);
    command.user = touchesLogDirs && !line.starts_with("sudo ") ? Command::User::Broker : Command::User::Anyone;
    return command;
}

} // namespace core
