#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <numeric>
#include <tuple>
#include <utility>

#include "core/base/escape.h"
#include "core/format/java_text.h"
#include "core/format/text_files.h"

namespace core {

namespace {

TextFileFault faultAt(const TextLine& line, std::size_t at, Text what)
{
    return {line.number, line.pos + at, std::move(what)};
}

TextFileFault numberFault(const TextLine& line, const TextPart& part)
{
    TextFileFault fault = faultAt(line, part.at, sentence(TR("A field is not a number, or out of range.")));
    fault.numberFormat = true;
    return fault;
}

/// For a line that must be a number and nothing else.
TextFileFault numberLineFault(const TextLine& line, const char* otherwise)
{
    const std::vector<TextPart> parts = splitAtSpace(line.text, 3);
    const bool padded = parts.size() == (line.text.empty() || isJavaSpace(line.text.front()) ? 2U : 1U) &&
                        parts.back().text != line.text && parseJavaInteger<std::int32_t>(parts.back().text);
    return faultAt(line, 0, sentence(padded ? TR("The number has a space or tab before or after it.") : otherwise));
}

// The frame that all checkpoints share (files 4.1). `readEntry(line)` takes an entry or returns its fault.
template <class ReadEntry>
std::optional<TextFileFault> readCheckpoint(Bytes file, ReadEntry readEntry)
{
    LineReader lines(textOf(file));
    const auto isZeros = [](const TextLine& line) {
        return !line.text.empty() && line.text.find_first_not_of('\0') == std::string_view::npos;
    };
    const auto notText = [&](const TextLine& line) { return isZeros(line) || !isUtf8(line.text); };
    const auto brokenText = [&](const TextLine& line) {
        return faultAt(line, 0,
                       sentence(!isZeros(line)                    ? TR("The line is not valid UTF-8.")
                                : line.text.size() == file.size() ? TR("The file contains only zeros.")
                                                                  : TR("The line contains only zeros.")));
    };

    const std::optional<TextLine> versionLine = lines.next();
    if (!versionLine) {
        return std::nullopt;
    }
    if (std::optional<Text> encoding = encodingProblem(textOf(file))) {
        return faultAt(*versionLine, 0, std::move(*encoding));
    }
    if (notText(*versionLine)) {
        return brokenText(*versionLine);
    }
    const auto version = parseJavaInteger<std::int32_t>(versionLine->text);
    if (version != 0) {
        return numberLineFault(*versionLine, TR("The line is not the version number 0."));
    }

    const std::optional<TextLine> countLine = lines.next();
    if (!countLine) {
        return std::nullopt;
    }
    if (notText(*countLine)) {
        return brokenText(*countLine);
    }
    const auto count = parseJavaInteger<std::int32_t>(countLine->text);
    if (!count) {
        return numberLineFault(*countLine, TR("The entry count is not a number."));
    }
    if (*count < 0) {
        TextFileFault fault = faultAt(*countLine, 0, {{TR("The entry count is negative: %1")}, {arg::number(*count)}});
        fault.numberFormat = true;
        return fault;
    }

    std::int64_t entries = 0;
    while (const std::optional<TextLine> line = lines.next()) {
        if (notText(*line)) {
            return brokenText(*line);
        }
        if (std::optional<TextFileFault> fault = readEntry(*line)) {
            return fault;
        }
        ++entries;
    }
    if (entries != *count) {
        return faultAt(
            *countLine, 0,
            {{TR("The entry count is %1, but the file contains %2.")}, {arg::count(*count), arg::count(entries)}});
    }
    return std::nullopt;
}

// Splits a line that must have `wanted` fields.
std::optional<TextFileFault> splitEntry(const TextLine& line, std::size_t wanted, std::vector<TextPart>& parts)
{
    parts = splitAtSpace(line.text, wanted + 1);
    if (parts.size() == wanted && !parts[0].text.empty()) {
        return std::nullopt;
    }
    return faultAt(line, 0,
                   {{TR("The line does not consist of %1 fields.")}, {arg::count(static_cast<std::int64_t>(wanted))}});
}

std::string frameOf(std::size_t entries)
{
    return fmt::format("0\n{}\n", entries);
}

auto keyIn(const std::vector<PartitionOffset>& entries)
{
    return [&entries](std::uint32_t i) { return std::tie(entries[i].partition, entries[i].topic); };
}

std::vector<std::uint32_t> lastLinesSorted(const std::vector<PartitionOffset>& entries)
{
    std::vector<std::uint32_t> sorted(entries.size());
    std::iota(sorted.rbegin(), sorted.rend(), 0);
    std::ranges::stable_sort(sorted, {}, keyIn(entries));
    const auto isSame = [keyAt = keyIn(entries)](std::uint32_t a, std::uint32_t b) { return keyAt(a) == keyAt(b); };
    sorted.erase(std::unique(sorted.begin(), sorted.end(), isSame), sorted.end());
    return sorted;
}

} // namespace

std::optional<Offset> OffsetCheckpoint::find(const std::string& topic, std::int32_t partition) const
{
    const auto key = std::tie(std::as_const(partition), topic);
    const auto at = std::ranges::lower_bound(sorted, key, {}, keyIn(entries));
    return at != sorted.end() && keyIn(entries)(*at) == key ? std::optional(entries[*at].offset) : std::nullopt;
}

void OffsetCheckpoint::set(const std::string& topic, std::int32_t partition, std::optional<Offset> offset)
{
    const auto at = std::ranges::lower_bound(sorted, std::tie(std::as_const(partition), topic), {}, keyIn(entries));
    const bool known = find(topic, partition).has_value();
    if (known && offset) {
        entries[*at].offset = *offset;
    } else if (offset) {
        sorted.insert(at, static_cast<std::uint32_t>(entries.size()));
        entries.push_back({topic, partition, *offset});
    } else if (known) {
        const std::uint32_t removed = *at;
        entries.erase(entries.begin() + removed);
        sorted.erase(at);
        for (std::uint32_t& index : sorted) {
            index -= index > removed ? 1 : 0;
        }
    }
}

OffsetCheckpoint readOffsetCheckpoint(Bytes file)
{
    OffsetCheckpoint out;
    std::vector<TextPart> parts;
    out.fault = readCheckpoint(file, [&](const TextLine& line) -> std::optional<TextFileFault> {
        if (auto fault = splitEntry(line, 3, parts)) {
            return fault;
        }
        const auto partition = parseJavaInteger<std::int32_t>(parts[1].text);
        if (!partition) {
            return numberFault(line, parts[1]);
        }
        const auto offset = parseJavaInteger<std::int64_t>(parts[2].text);
        if (!offset) {
            return numberFault(line, parts[2]);
        }
        out.entries.push_back({std::string(parts[0].text), *partition, {*offset}, line.pos});
        return std::nullopt;
    });
    out.entries.shrink_to_fit();
    out.sorted = lastLinesSorted(out.entries);
    return out;
}

std::vector<std::byte> writeOffsetCheckpoint(const std::vector<PartitionOffset>& entries)
{
    std::string text = frameOf(entries.size());
    for (const PartitionOffset& entry : entries) {
        text += fmt::format("{} {} {}\n", entry.topic, entry.partition, entry.offset.value);
    }
    return bytesOf(text);
}

LeaderEpochCheckpoint readLeaderEpochCheckpoint(Bytes file)
{
    LeaderEpochCheckpoint out;
    std::vector<TextPart> parts;
    out.fault = readCheckpoint(file, [&](const TextLine& line) -> std::optional<TextFileFault> {
        if (auto fault = splitEntry(line, 2, parts)) {
            return fault;
        }
        const auto epoch = parseJavaInteger<std::int32_t>(parts[0].text);
        if (!epoch) {
            return numberFault(line, parts[0]);
        }
        const auto startOffset = parseJavaInteger<std::int64_t>(parts[1].text);
        if (!startOffset) {
            return numberFault(line, parts[1]);
        }
        out.entries.push_back({*epoch, {*startOffset}, line.pos});
        return std::nullopt;
    });
    return out;
}

std::vector<std::byte> writeLeaderEpochCheckpoint(const std::vector<EpochEntry>& entries)
{
    std::string text = frameOf(entries.size());
    for (const EpochEntry& entry : entries) {
        text += fmt::format("{} {}\n", entry.epoch, entry.startOffset.value);
    }
    return bytesOf(text);
}

} // namespace core
