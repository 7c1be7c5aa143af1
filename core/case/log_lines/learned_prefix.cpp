// The first line of an entry shows where its prefix ends, because the broker's own time and level follow. The lines of
// a stack trace have no such mark, but they have the same prefix, apart from its numbers. So each new prefix is kept as
// an example, and the lines after it are compared with the examples:
//
//   kafka-0 kafka [2025-03-04 10:00:00,123] ERROR ...       602:[2025-03-04 10:00:00,123] ERROR ...
//   kafka-0 kafka java.nio.file.NoSuchFileException         603-java.nio.file.NoSuchFileException

#include "core/case/log_lines/learned_prefix.h"

#include <algorithm>

#include "core/base/pieces.h"

namespace core {

namespace {

constexpr std::string_view kPrefixDigits = "0123456789";
constexpr std::string_view kPrefixBlanks = " \t";

/// Removes the leading characters that are in `set`, and tells whether there were any.
bool skipRunOf(std::string_view set, std::string_view& text)
{
    const std::size_t size = std::min(text.find_first_not_of(set), text.size());
    text.remove_prefix(size);
    return size > 0;
}

/// Returns the size of the line's prefix if that has the form of `example`, or else 0. Numbers and padding may differ.
std::size_t sizeOfPrefixLike(std::string_view example, std::string_view line)
{
    // grep puts a colon behind the number of a matching line, and a dash behind that of a line around it.
    const auto isGrepMark = [](char c) { return c == ':' || c == '-'; };

    std::string_view rest = line;
    while (!example.empty()) {
        if (skipRunOf(kPrefixDigits, example)) {
            if (!skipRunOf(kPrefixDigits, rest)) {
                return 0;
            }
        } else if (skipRunOf(kPrefixBlanks, example)) {
            if (!skipRunOf(kPrefixBlanks, rest) && !rest.empty()) {
                return 0;
            }
        } else if (!rest.empty() &&
                   (rest.front() == example.front() || (isGrepMark(rest.front()) && isGrepMark(example.front())))) {
            example.remove_prefix(1);
            rest.remove_prefix(1);
        } else {
            return 0;
        }
    }
    return line.size() - rest.size();
}

/// Returns the pod that a prefix names, or nothing. Its lines are a log of their own.
std::string_view podInPrefix(std::string_view prefix)
{
    // Loki's labels: {app="kafka", pod="kafka-0"}
    constexpr std::string_view kLabel = "pod=\"";
    if (const std::size_t label = prefix.find(kLabel); label != std::string_view::npos) {
        const std::string_view value = prefix.substr(label + kLabel.size());
        return value.substr(0, value.find('"'));
    }

    // stern: "kafka-0 kafka ", perhaps with the namespace in front.
    const std::string_view names = withoutBlanks(prefix);
    const auto blanks = std::ranges::count(names, ' ');
    const bool hasOnlyNames = names.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-. ") == std::string::npos;
    const bool isOfStern = hasOnlyNames && (blanks == 1 || blanks == 2) && names.front() >= 'a' &&
                           names.find('-') != std::string_view::npos;
    return isOfStern ? names : std::string_view();
}

BareLine splitAtPrefix(std::string_view line, std::size_t prefixSize)
{
    const std::string_view prefix = line.substr(0, prefixSize);
    std::string_view text = line.substr(prefixSize);
    if (prefix.ends_with('"') && text.ends_with('"')) { // a column of a CSV export
        text.remove_suffix(1);
    }
    return {.text = text, .container = podInPrefix(prefix)};
}

} // namespace

BareLine LearnedPrefixes::strip(std::string_view line)
{
    constexpr std::size_t kMostExamples = 8;

    // Kafka's usual layout, a stack frame and a JSON record begin so. Most lines end here.
    if (line.size() < 2 || (line[0] == '[' && line[1] == '2') || line[0] == '\t' ||
        (line[0] == '{' && line[1] == '"')) {
        return {.text = line};
    }

    // A line that begins with the broker's own time has no prefix, even if that time looks like the number of a line.
    const std::optional<std::size_t> entryStart = startOfEntryIn(line);
    if (entryStart == 0U) {
        return {.text = line};
    }

    std::size_t known = 0;
    for (const std::string& example : examples_) {
        known = std::max(known, sizeOfPrefixLike(example, line));
    }
    if (known > 0) {
        hasRecurred_ = true;
        return splitAtPrefix(line, known);
    }

    if (!entryStart) {
        return {.text = line};
    }
    if (examples_.size() == kMostExamples) {
        examples_.erase(examples_.begin());
    }
    examples_.emplace_back(line.substr(0, *entryStart));
    return splitAtPrefix(line, *entryStart);
}

} // namespace core
