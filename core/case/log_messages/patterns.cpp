// Matches one pattern against a text in a single pass from left to right. Nothing backtracks, so the time is linear in
// the text, whatever a log contains.

#include "core/case/log_messages/patterns.h"

#include <algorithm>
#include <array>

#include "core/base/pieces.h"
#include "core/case/log_messages/log_words.h"
#include "core/case/log_messages/logged_paths.h"

namespace core {

namespace {

struct LabelledNumber {
    std::string_view placeholder;
    Quantity quantity;
    bool isList = false;
};

constexpr auto kLabelledNumbers = std::to_array<LabelledNumber>({
    {"{n:logEnd}", Quantity::LogEndOffset},
    {"{n:logStart}", Quantity::LogStartOffset},
    {"{n:highWatermark}", Quantity::HighWatermark},
    {"{n:truncatedTo}", Quantity::TruncatedTo},
    {"{n:offsetBefore}", Quantity::OffsetBeforeReset},
    {"{n:offsetAfter}", Quantity::OffsetAfterReset},
    {"{n:leaderEnd}", Quantity::LeaderEnd},
    {"{n:followerEnd}", Quantity::FollowerEnd},
    {"{n:retentionMs}", Quantity::RetentionMs},
    {"{n:retentionBytes}", Quantity::RetentionBytes},
    {"{n:minIsr}", Quantity::MinIsr},
    {"{n:modified}", Quantity::LastModified},
    {"{n:largest}", Quantity::LargestTimestamp},
    {"{n:tookMs}", Quantity::DurationMs},
    {"{n:pauseMs}", Quantity::PauseMs},
    {"{n:pauseSeconds}", Quantity::PauseSeconds},
    {"{n:controller}", Quantity::ControllerId},
    {"{n:target}", Quantity::TargetBrokerId},
    {"{n:oldLeader}", Quantity::OldLeader},
    {"{n:newLeader}", Quantity::NewLeader},
    {"{n:added...}", Quantity::AddedReplica, /*isList=*/true},
    {"{n:eligible}", Quantity::EligibleReplica},
    {"{n:eligible...}", Quantity::EligibleReplica, /*isList=*/true},
    {"{n:storedCrc}", Quantity::StoredCrc},
    {"{n:requestSize}", Quantity::RequestSize},
});

/// Returns the placeholder with its braces, with which `pattern` must begin.
std::string_view leadingPlaceholderOf(std::string_view pattern)
{
    return pattern.substr(0, pattern.find('}') + 1);
}

/// Removes and stores the numbers that follow the first one of a list. Returns false if a comma leads to no number.
bool captureRestOfList(Quantity quantity, std::string_view& text, LogValues& values)
{
    constexpr std::string_view kSeparator = ", ";
    while (text.starts_with(kSeparator)) {
        text.remove_prefix(kSeparator.size());
        const std::optional<std::int64_t> number = takeLeadingNumber(text);
        if (!number) {
            return false;
        }
        values.numbers.add(quantity, *number);
    }
    return true;
}

/// Removes the number at the start of `text` and stores it as the placeholder says. Returns false if there is none.
bool captureNumber(std::string_view placeholder, std::string_view& text, LogValues& values)
{
    const std::optional<std::int64_t> leading = takeLeadingNumber(text);
    if (!leading) {
        return false;
    }
    const std::int64_t number = *leading;

    if (placeholder == "{n}") {
        return true;
    }
    if (placeholder == "{segment}") {
        values.place.segment = Offset{number};
        return true;
    }
    if (placeholder == "{offset}") {
        values.place.offset = Offset{number};
        return true;
    }
    if (placeholder == "{count}") {
        values.numbers.add(Quantity::Count, number);
        return number > 0;
    }

    // A pattern with a misspelt label never matches, so that the mistake shows in the tests.
    const auto* const labelled = std::ranges::find(kLabelledNumbers, placeholder, &LabelledNumber::placeholder);
    if (labelled == kLabelledNumbers.end()) {
        return false;
    }
    values.numbers.add(labelled->quantity, number);
    return !labelled->isList || captureRestOfList(labelled->quantity, text, values);
}

/// Removes the value for a placeholder from the start of `text`. Returns false if the text does not fit.
bool capture(std::string_view placeholder, std::string_view& text, LogValues& values)
{
    if (placeholder == "{end}") {
        return withoutBlanks(text).empty();
    }
    if (placeholder == "{name}") {
        constexpr std::size_t kLongestName = 255;
        values.name = takeLogWord(text).substr(0, kLongestName);
        return true;
    }
    if (placeholder == "{same}") {
        return takeLogWord(text) == values.name;
    }
    if (placeholder == "{dir}") { // if the word is no partition, the message still matches, without one
        values.place.dir = takePartition(text);
        return true;
    }
    return captureNumber(placeholder, text, values);
}

} // namespace

bool matchPattern(std::string_view pattern, std::string_view text, LogValues& values)
{
    while (!pattern.empty()) {
        if (pattern.front() == '{') {
            const std::string_view placeholder = leadingPlaceholderOf(pattern);
            if (!capture(placeholder, text, values)) {
                return false;
            }
            pattern.remove_prefix(placeholder.size());
            continue;
        }

        // Literal text may stand anywhere after a "*", and must otherwise follow at once.
        const bool skips = pattern.front() == '*';
        if (skips) {
            pattern.remove_prefix(1);
        }
        const std::string_view literal = leadingLiteralOf(pattern);
        const std::string_view searched = skips ? text : text.substr(0, literal.size());
        const std::size_t start = searched.find(literal);
        if (start == std::string_view::npos) {
            return false;
        }
        text.remove_prefix(start + literal.size());
        pattern.remove_prefix(literal.size());
    }
    return true;
}

std::string_view leadingLiteralOf(std::string_view pattern)
{
    return pattern.substr(0, std::min(pattern.find('*'), pattern.find('{')));
}

std::string_view longestLiteralOf(std::string_view pattern)
{
    std::string_view longest;
    while (!pattern.empty()) {
        const std::string_view literal = leadingLiteralOf(pattern);
        if (literal.size() > longest.size()) {
            longest = literal;
        }
        pattern.remove_prefix(literal.size());

        if (pattern.starts_with('{')) {
            pattern.remove_prefix(leadingPlaceholderOf(pattern).size());
        } else if (pattern.starts_with('*')) {
            pattern.remove_prefix(1);
        }
    }
    return longest;
}

std::string withoutLabels(std::string_view pattern)
{
    std::string shown(pattern);
    for (std::size_t at = shown.find("{n:"); at != std::string::npos; at = shown.find("{n:", at)) {
        shown.replace(at, shown.find('}', at) - at, "{n");
    }
    return shown;
}

std::string_view decisiveWords(const LogMessage& message, std::string_view text)
{
    std::string_view longest;
    for (const std::string_view pattern : message.patterns) {
        // The names of placeholders, such as "offset", become parts too. They are short, so they only win if the text
        // has no longer part, and then merely steer where a quote is cut. A label can be long, so it is reduced to "n".
        for (std::string_view part : piecesOf(pattern, "*{}")) {
            if (part.starts_with("n:")) { // a label is not one of Kafka's words
                part = "n";
            }
            if (part.size() > longest.size() && containsText(text, part)) {
                longest = part;
            }
        }
    }
    return longest;
}

} // namespace core
