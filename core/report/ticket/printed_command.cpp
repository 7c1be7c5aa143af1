#include "core/report/ticket/printed_command.h"

namespace core {

namespace {

/// Splits at the blanks where a shell does. Each word keeps its quotes, and a comment stays with the word before it.
std::vector<std::string_view> wordsAsTyped(std::string_view command)
{
    std::vector<std::string_view> words;
    std::size_t start = 0;
    char quote = 0;         // the one that is open
    bool hasEscapes = true; // a backslash is plain only between single quotes without a $ in front
    for (std::size_t i = 0; i < command.size(); ++i) {
        const char c = command[i];
        if (c == '\\' && hasEscapes) {
            ++i;
        } else if (quote != 0) {
            if (c == quote) {
                quote = 0;
                hasEscapes = true;
            }
        } else if (c == '\'' || c == '"') {
            quote = c;
            hasEscapes = c == '"' || command.substr(0, i).ends_with('$');
        } else if (command.substr(i).starts_with(" #")) {
            break;
        } else if (c == ' ') {
            words.push_back(command.substr(start, i - start));
            start = i + 1;
        }
    }
    words.push_back(command.substr(start));
    return words;
}

} // namespace

std::string continuedCommand(std::string_view command, std::size_t columns)
{
    if (command.size() <= columns || command.find('\n') != std::string_view::npos) {
        return std::string(command);
    }

    constexpr std::size_t kMargin = 2; // the " \" at the end of a line, and likewise the indent of the next
    const std::vector<std::string_view> words = wordsAsTyped(command);
    std::string out(words.front());
    std::size_t used = out.size();
    for (std::size_t i = 1; i < words.size(); ++i) {
        // An option or a redirection moves to the next line together with its value.
        const bool takesValue = words[i].find_first_of("-<>") == 0;
        const bool hasValue = takesValue && i + 1 < words.size() && !words[i + 1].starts_with('-');
        const std::size_t needed = 1 + words[i].size() + (hasValue ? 1 + words[i + 1].size() : 0);
        if (used + needed + kMargin > columns) {
            out += " \\\n  ";
            used = kMargin;
        } else {
            out += ' ';
            ++used;
        }
        out += words[i];
        used += words[i].size();
    }
    return out;
}

std::vector<CommandPiece> piecesOfCommand(std::string_view command)
{
    std::vector<CommandPiece> pieces;
    std::size_t done = 0;
    bool isBound = false;
    for (const std::string_view word : wordsAsTyped(command)) {
        if (isBound || word == "--lossless" || word == "--accept-loss" || word == "--only-offsets") {
            const auto at = static_cast<std::size_t>(word.data() - command.data());
            pieces.push_back({command.substr(done, at - done)});
            pieces.push_back({word, /*isStressed=*/true});
            done = at + word.size();
        }
        isBound = word == "--only-offsets";
    }
    pieces.push_back({command.substr(done)});
    return pieces;
}

} // namespace core
