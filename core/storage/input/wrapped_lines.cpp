// A terminal breaks a line anywhere, and a mail program between words. Neither the width nor the blanks at a break
// survive a paste, so a piece is recognised by whether it fits what the tool prints:
//
//   Topic: orders  TopicId: b59P...  PartitionCount: 1  ReplicationFactor: 1  Configs: min.insync.repl
//   icas=1,retention.ms=-1
//
// No value has a blank, so the pieces are joined without one, except before a label.

#include "core/storage/input/wrapped_lines.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/format/java_text.h"

namespace core {

namespace {

// Each piece is compared with the whole line so far.
constexpr std::size_t kMostWrappedPieces = 64;
constexpr std::size_t kLongestWrappedPiece = 4'096;

bool toolLineHas(std::string_view line, std::string_view part)
{
    return line.find(part) != std::string_view::npos;
}

/// Tells a piece from a prompt or a sentence: each of its words but the first is a label, or follows one.
bool hasOnlyLabelsAndValues(std::string_view piece)
{
    if (piece.find_first_of("$#>[(/@`") != std::string_view::npos) {
        return false;
    }
    bool mayBeValue = true;
    for (const std::string_view word : piecesOf(piece, " \t")) {
        if (word.empty()) {
            continue;
        }
        const bool mayBeLabel = word.front() >= 'A' && word.front() <= 'Z';
        if (!mayBeValue && !mayBeLabel) {
            return false;
        }
        mayBeValue = word.ends_with(':');
    }
    return true;
}

bool isRestOfNumbers(std::string_view piece)
{
    return piece == "-1" || piece.find_first_not_of("0123456789,.:") == std::string_view::npos;
}

/// `line` ends in a list such as "cleanup.policy=compact,delete,retention.ms=5", or in a part of one.
bool continuesSettings(std::string_view line, std::string_view piece)
{
    const std::string_view last = line.substr(line.find_last_of(", \t") + 1);
    const bool endsInValue =
        toolLineHas(last, "=") || ((last == "delete" || last == "compact") && piece.front() != '.');
    const std::string_view first = piece.substr(0, piece.find(','));
    if (toolLineHas(first, "=")) {
        return !endsInValue; // or else it is a setting on a line of its own
    }
    if (toolLineHas(piece, "=") || isRestOfNumbers(piece)) {
        return true;
    }

    constexpr std::string_view kWords[] = {"compact",  "delete",       "true", "false",  "CreateTime", "LogAppendTime",
                                           "producer", "uncompressed", "gzip", "snappy", "lz4",        "zstd"};
    const std::string value = std::string(last.substr(last.find('=') + 1)).append(first);
    return std::ranges::count(kWords, value) > 0;
}

bool continuesToolLine(std::string_view line, std::string_view piece)
{
    if (piece.empty() || piece.size() > kLongestWrappedPiece || piece.starts_with("Topic:")) {
        return false;
    }
    if (toolLineHas(line, " sensitive=")) { // "NAME=VALUE sensitive=false synonyms={SOURCE:NAME=VALUE, ...}"
        const bool isOfSynonyms = toolLineHas(piece, "_CONFIG:") || piece.ends_with('}');
        return !line.ends_with('}') && isOfSynonyms && !toolLineHas(piece, " sensitive=");
    }

    const bool isOfOldConfigsTool = line.starts_with("Configs for ") && !line.ends_with(':');
    if ((!line.starts_with("Topic:") && !isOfOldConfigsTool) || !hasOnlyLabelsAndValues(piece)) {
        return false;
    }
    if (isOfOldConfigsTool || toolLineHas(line, "Configs:")) {
        return continuesSettings(line, piece);
    }
    const bool isSettingOfItsOwn = piece.find('=') < piece.find(':');
    const bool mayBeComplete = toolLineHas(line, "Isr:");
    return !isSettingOfItsOwn && (!mayBeComplete || toolLineHas(piece, ":") || isRestOfNumbers(piece));
}

bool needsBlankAtBreak(std::string_view line, std::string_view piece)
{
    constexpr std::string_view kLabels[] = {
        "TopicId:", "Partition",     "Replica", "Configs:", "Leader:",  "Isr:",
        "Elr:",     "LastKnownElr:", "Adding",  "Removing", "Offline:", "Observers:"};
    const auto beginsPiece = [piece](std::string_view label) { return piece.starts_with(label); };
    return line.ends_with(" are") || (std::ranges::any_of(kLabels, beginsPiece) && !line.ends_with("LastKnown"));
}

} // namespace

std::string withToolLinesJoined(std::string_view text)
{
    if (!toolLineHas(text, "Topic:") && !toolLineHas(text, "onfigs for ")) {
        return std::string(text);
    }

    std::string joined;
    std::string line;
    std::size_t pieces = 0;
    LineReader lines(text);
    while (const std::optional<TextLine> next = lines.next()) {
        const std::string_view piece = withoutBlanks(next->text);
        if (pieces < kMostWrappedPieces && continuesToolLine(line, piece)) {
            line.append(needsBlankAtBreak(line, piece) ? " " : "").append(piece);
            ++pieces;
        } else {
            joined.append(line).append(pieces, '\n');
            line = piece;
            pieces = 1;
        }
    }
    return joined.append(line);
}

} // namespace core
