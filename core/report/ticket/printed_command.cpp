#include "core/report/ticket/printed_command.h"

#include <algorithm>
#include <cstdint>

namespace core {

namespace {

/// How a shell reads one character. A quotation mark has the state before it.
enum class ShellQuoting : std::uint8_t { None, Escaped, Single, DollarSingle, Double };

std::vector<ShellQuoting> quotingOfEach(std::string_view text)
{
    std::vector<ShellQuoting> states(text.size(), ShellQuoting::Escaped);
    ShellQuoting open = ShellQuoting::None;
    for (std::size_t i = 0; i < text.size(); ++i) {
        states[i] = open;
        if (text[i] == '\\' && open != ShellQuoting::Single) {
            ++i;
        } else if (open != ShellQuoting::None) {
            const char closing = open == ShellQuoting::Double ? '"' : '\'';
            open = text[i] == closing ? ShellQuoting::None : open;
        } else if (text[i] == '"') {
            open = ShellQuoting::Double;
        } else if (text[i] == '\'') {
            open = text.substr(0, i).ends_with('$') ? ShellQuoting::DollarSingle : ShellQuoting::Single;
        }
    }
    return states;
}

/// Splits at the blanks where a shell does. Each word keeps its quotes, and a comment stays with the word before it.
std::vector<std::string_view> wordsAsTyped(std::string_view command)
{
    const std::vector<ShellQuoting> quoting = quotingOfEach(command);
    std::vector<std::string_view> words;
    std::size_t start = 0;
    for (std::size_t i = 0; i < command.size(); ++i) {
        if (command[i] != ' ' || quoting[i] != ShellQuoting::None) {
            continue;
        }
        if (command.substr(i).starts_with(" #")) {
            break;
        }
        words.push_back(command.substr(start, i - start));
        start = i + 1;
    }
    words.push_back(command.substr(start));
    return words;
}

/// Divides a word that is longer than a line, such as the script of `sh -c`, at blanks between single quotes. The quote
/// is closed before the backslash and opened again without an indent, so that the shell still reads one word.
std::string dividedWord(std::string_view word, std::size_t width)
{
    const std::vector<ShellQuoting> quoting = quotingOfEach(word);
    std::string out;
    std::size_t start = 0;
    std::size_t afterBlank = 0;
    for (std::size_t i = 0; i < word.size(); ++i) {
        if (word[i] == ' ' && quoting[i] == ShellQuoting::None) {
            break; // a comment
        }
        if (i - start >= width && afterBlank > start) {
            out += word.substr(start, afterBlank - start);
            out += quoting[afterBlank - 1] == ShellQuoting::Single ? "'\\\n'" : "'\\\n$'";
            start = afterBlank;
        }
        if (word[i] == ' ' && (quoting[i] == ShellQuoting::Single || quoting[i] == ShellQuoting::DollarSingle)) {
            afterBlank = i + 1;
        }
    }
    return out.append(word.substr(start));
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
        out += dividedWord(words[i], columns - std::min(columns, 2 * kMargin));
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
