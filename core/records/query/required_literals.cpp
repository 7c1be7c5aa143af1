// RE2's FilteredRE2 splits a regular expression into atoms, which are lower-case texts, and tells for any set of atoms
// whether a text that has just those could match. Asking it allocates, so that is done only here, in advance: it is
// given as many atoms as it takes without saying yes. A match then needs one of the atoms that are left.

#include "core/records/query/required_literals.h"

#include <algorithm>
#include <re2/filtered_re2.h>
#include <utility>

#include "core/base/escape.h"
#include "core/records/query/ascii_search.h"

namespace core {

namespace {

constexpr int kShortestLiteral = 2;
constexpr std::size_t kMostAtoms = 200;      // the time to choose among them grows with the square
constexpr std::size_t kMostAlternatives = 8; // each takes a pass over the data
constexpr std::size_t kMostRequirements = 3;
constexpr std::size_t kShortestSharedStart = 5;

/// Whether mayContain() finds each character that can match this one. It knows only the case of ASCII letters, while
/// Unicode also folds the Kelvin sign to k and the long s to s.
bool isFoundByItsBytes(std::string_view character)
{
    const auto lead = static_cast<unsigned char>(character.front());
    if (lead < 0x80) {
        return character.find_first_of("kKsS") == std::string_view::npos;
    }
    // U+3000 to U+9FFF and U+B000 to U+DFFF are Chinese, Japanese and Korean, which have no case.
    return character.size() == 3 && lead >= 0xe3 && lead <= 0xed && lead != 0xea;
}

std::string_view longestPartFoundByBytes(std::string_view text)
{
    std::string_view longest;
    std::size_t start = 0;
    for (std::size_t pos = 0; pos < text.size();) {
        const std::string_view character =
            text.substr(pos, std::max<std::size_t>(utf8SequenceLength(text.substr(pos)), 1));
        pos += character.size();
        if (!isFoundByItsBytes(character)) {
            start = pos;
        } else if (pos - start > longest.size()) {
            longest = text.substr(start, pos - start);
        }
    }
    return longest;
}

/// RE2 makes four atoms of `order-1[0-3]`, for which one search of their common start is enough.
std::vector<std::string> mergedBySharedStart(std::vector<std::string> literals)
{
    std::ranges::sort(literals);
    std::vector<std::string> merged;
    for (const std::string& literal : literals) {
        const std::string_view previous = merged.empty() ? std::string_view() : merged.back();
        const auto shared = static_cast<std::size_t>(std::ranges::mismatch(previous, literal).in1 - previous.begin());
        if (shared >= kShortestSharedStart || (!previous.empty() && shared == previous.size())) {
            merged.back().resize(shared);
        } else {
            merged.push_back(literal);
        }
    }
    return merged;
}

/// Finds sets of atoms of which a match needs one. No atom is in two sets.
class AtomChooser {
public:
    AtomChooser(const re2::FilteredRE2& filter, const std::vector<std::string>& atoms)
        : filter_(filter)
    {
        for (const std::string& atom : atoms) {
            const int number = static_cast<int>(literals_.size());
            literals_.emplace_back(longestPartFoundByBytes(atom));
            const bool isWorthSearching = std::ssize(literals_.back()) >= kShortestLiteral;
            (isWorthSearching ? unused_ : assumed_).push_back(number);
        }
        // Short atoms are given away first, which leaves those that rule out more.
        std::ranges::stable_sort(unused_, {}, [this](int atom) { return literalOf(atom).size(); });
    }

    /// Empty if there is no further set.
    std::vector<std::string> takeNeededSet()
    {
        if (couldMatchWith(assumed_)) {
            return {};
        }

        std::vector<int> given = assumed_;
        std::vector<std::string> needed;
        for (const int atom : std::exchange(unused_, {})) {
            given.push_back(atom);
            if (couldMatchWith(given)) {
                given.pop_back();
                assumed_.push_back(atom);
                needed.push_back(literalOf(atom));
            } else {
                unused_.push_back(atom);
            }
        }
        return needed;
    }

private:
    const std::string& literalOf(int atom) const { return literals_[static_cast<std::size_t>(atom)]; }

    bool couldMatchWith(const std::vector<int>& atoms) const
    {
        std::vector<int> regexes;
        filter_.AllPotentials(atoms, &regexes);
        return !regexes.empty();
    }

    const re2::FilteredRE2& filter_;
    std::vector<std::string> literals_; // of each atom, the part that can be searched for
    std::vector<int> assumed_;          // count as present, because they are not searched for or are in an earlier set
    std::vector<int> unused_;
};

} // namespace

RequiredLiterals RequiredLiterals::ofText(std::string_view text)
{
    RequiredLiterals literals;
    if (const std::string_view part = longestPartFoundByBytes(text); !part.empty()) {
        literals.required_ = {{std::string(part)}};
    }
    return literals;
}

RequiredLiterals RequiredLiterals::ofRegex(const std::string& regex)
{
    re2::RE2::Options options;
    options.set_log_errors(false);
    re2::FilteredRE2 filter(kShortestLiteral);
    if (int id = 0; filter.Add(regex, options, &id) != re2::RE2::NoError) {
        return {};
    }
    std::vector<std::string> atoms;
    filter.Compile(&atoms);
    if (atoms.empty() || atoms.size() > kMostAtoms) {
        return {};
    }

    RequiredLiterals literals;
    AtomChooser chooser(filter, atoms);
    for (std::size_t round = 0; round < kMostRequirements; ++round) {
        Alternatives needed = mergedBySharedStart(chooser.takeNeededSet());
        if (!needed.empty() && needed.size() <= kMostAlternatives) {
            literals.required_.push_back(std::move(needed));
        }
    }
    return literals;
}

bool RequiredLiterals::mayOccurIn(std::string_view text) const
{
    const auto occurs = [text](const std::string& literal) { return mayContain(text, literal); };
    return std::ranges::all_of(required_, [&](const Alternatives& some) { return std::ranges::any_of(some, occurs); });
}

bool RequiredLiterals::canBeSpelledWith(std::string_view characters) const
{
    const auto fits = [characters](const std::string& literal) {
        return literal.find_first_not_of(characters) == std::string::npos;
    };
    return std::ranges::all_of(required_, [&](const Alternatives& some) { return std::ranges::any_of(some, fits); });
}

} // namespace core
