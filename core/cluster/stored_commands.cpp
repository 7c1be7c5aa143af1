#include "core/cluster/stored_commands.h"

#include <algorithm>

#include "core/base/shell_word.h"
#include "core/remedy/steps/command_lines/case_commands.h"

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

bool isPlainStoredName(std::string_view name)
{
    constexpr std::size_t kLongestFileName = 255;
    const auto isVisibleAscii = [](char c) { return c > ' ' && c <= '~'; };
    return !name.empty() && name.size() <= kLongestFileName && std::ranges::all_of(name, isVisibleAscii);
}

} // namespace core
