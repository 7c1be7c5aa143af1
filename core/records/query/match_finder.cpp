#include "core/records/query/match_finder.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::size_t kMostRangesPerPattern = 16;

void addRangesOfPattern(std::vector<MatchedRange>& ranges, const Pattern& pattern, std::string_view text)
{
    if (pattern.kind() == Pattern::Kind::Equals) {
        if (text == pattern.text()) {
            ranges.push_back({.from = 0, .to = text.size()});
        }
        return;
    }

    // In the rest of the text, an anchor would match where it does not in the whole.
    const bool isAnchored = pattern.kind() == Pattern::Kind::Regex && pattern.text().starts_with('^');
    std::size_t from = 0;
    for (std::size_t count = 0; count < (isAnchored ? 1 : kMostRangesPerPattern); ++count) {
        const std::optional<MatchedRange> found = pattern.find(std::as_bytes(std::span(text.substr(from))));
        if (!found || found->from == found->to) {
            return;
        }
        ranges.push_back({.from = from + found->from, .to = from + found->to});
        from += found->to;
    }
}

} // namespace

MatchFinder::MatchFinder(const BatchFilter& filter)
    : tests_(filter.soughtContent())
{
}

bool MatchFinder::looksIn(RecordField::Part part) const
{
    return std::ranges::any_of(
        tests_, [part](const BatchFilter::ContentTest& test) { return test.part.value_or(part) == part; });
}

bool MatchFinder::matchesField(const RecordField& field, std::string_view content) const
{
    return std::ranges::any_of(tests_, [&](const BatchFilter::ContentTest& test) {
        return test.field != nullptr && test.field->holdsFor(field, content);
    });
}

std::vector<MatchedRange> MatchFinder::findText(RecordField::Part part, std::string_view text) const
{
    std::vector<MatchedRange> ranges;
    for (const BatchFilter::ContentTest& test : tests_) {
        if (test.pattern != nullptr && test.part.value_or(part) == part) {
            addRangesOfPattern(ranges, *test.pattern, text);
        }
    }
    std::ranges::sort(ranges, {}, &MatchedRange::from);
    return ranges;
}

} // namespace core
