// RE2 does not publish its syntax tree, so this reads the few forms that stand for one ASCII character, with their
// counts. It stops at anything else: a shorter start rules out less, but is never wrong.

#include "core/records/query/regex_start.h"

#include <algorithm>
#include <optional>
#include <re2/re2.h>

#include "core/records/query/ascii_search.h"

namespace core {

namespace {

using PossibleBytes = std::bitset<256>;

constexpr std::size_t kLongestRegexStart = 48; // bounds the time for each occurrence of the literal
constexpr std::size_t kShortestStartLiteral = 2;

/// An alternative can begin otherwise. Behind flags or an empty quotation, a * still belongs to the character before.
bool mayOverruleItsStart(std::string_view regex)
{
    const auto has = [regex](std::string_view part) { return regex.find(part) != std::string_view::npos; };
    return has("|") || has("(?") || has(R"(\Q)");
}

/// Takes a plain character, an escaped sign, \d, \w or a class such as [0-9a-f] off the front.
std::optional<std::string> takeAsciiAtom(re2::StringPiece& rest)
{
    static const re2::RE2 kAtom(R"(([\w !"#%&',/:;<=>@~-]|\\[[:punct:]dw]|\[[\w .-]+\]))");
    std::string atom;
    return re2::RE2::Consume(&rest, kAtom, &atom) ? std::optional(atom) : std::nullopt;
}

struct AtomCount {
    std::size_t least = 1;
    bool isExact = true;
};

AtomCount takeAtomCount(re2::StringPiece& rest)
{
    static const re2::RE2 kBraces(R"(\{([1-9]\d?)(,|,[1-9]\d?)?\})");
    std::size_t least = 0;
    if (std::string upTo; re2::RE2::Consume(&rest, kBraces, &least, &upTo)) {
        return {.least = least, .isExact = upTo.empty()};
    }

    const char sign = rest.empty() ? '\0' : rest[0];
    const bool mayBeAbsent = sign == '*' || sign == '?' || sign == '{';
    return {.least = mayBeAbsent ? 0U : 1U, .isExact = !mayBeAbsent && sign != '+'};
}

std::string charactersOfAtom(const std::string& atom)
{
    if (atom.size() == 1) {
        return atom;
    }
    const re2::RE2 regex(atom);
    std::string characters;
    for (char character = ' '; character <= '~'; ++character) {
        if (re2::RE2::FullMatch({&character, 1}, regex)) {
            characters += character;
        }
    }
    return characters;
}

/// The characters that a match can have at each of its first positions.
std::vector<std::string> firstPositionsOf(std::string_view regex)
{
    std::vector<std::string> positions;
    re2::StringPiece rest(regex.data(), regex.size());
    while (const std::optional<std::string> atom = takeAsciiAtom(rest)) {
        const AtomCount count = takeAtomCount(rest);
        positions.resize(std::min(positions.size() + count.least, kLongestRegexStart), charactersOfAtom(*atom));
        if (!count.isExact || positions.size() == kLongestRegexStart) {
            break;
        }
    }
    return positions;
}

} // namespace

RegexStart::RegexStart(std::string_view regex)
{
    if (mayOverruleItsStart(regex)) {
        return;
    }
    if (regex.starts_with('^')) {
        regex.remove_prefix(1);
    }

    for (const std::string& characters : firstPositionsOf(regex)) {
        if (following_.empty() && characters.size() == 1) {
            literal_ += characters;
            continue;
        }
        PossibleBytes& possible = following_.emplace_back();
        for (const char character : characters) {
            possible.set(static_cast<unsigned char>(character));
        }
    }
}

bool RegexStart::mayOccurIn(std::string_view text) const
{
    // A literal alone is left to RequiredLiterals.
    if (following_.empty() || literal_.size() < kShortestStartLiteral) {
        return true;
    }

    const auto fits = [](const PossibleBytes& possible, char byte) {
        return possible[static_cast<unsigned char>(byte)];
    };
    for (std::size_t pos = findLikely(text, literal_); pos != std::string_view::npos;
         pos = findLikely(text, literal_)) {
        const std::string_view behind = text.substr(std::min(pos + literal_.size(), text.size()), following_.size());
        if (std::ranges::equal(following_, behind, fits)) {
            return true;
        }
        text.remove_prefix(pos + 1);
    }
    return false;
}

} // namespace core
