// A program that converts line ends takes any byte 0A or 0D for one, and so spoils the batches that happen to have
// them. From the first invalid batch on, any of these signs proves that:
//   1. Undoing a conversion makes the checksum of that batch right. That needs few such bytes in the batch.
//   2. Several batches are shorter than they say, or several are longer, and the next batch follows each at once. A
//      disk changes bytes, but never moves them.
//   3. CR or LF is absent, although most other bytes are common, as in compressed batches.
//   4. Every LF has a CR before it, and the only batch is longer than it says, by no more than their number.

#include "core/storage/input/changed_line_ends.h"

#include <algorithm>
#include <array>

#include "core/format/batch.h"

namespace core {

namespace {

struct LineEndChange {
    std::string_view before;
    std::string_view after;
    TextConversion kind = TextConversion::OtherLineEnds;
};

constexpr auto kLineEndChanges = std::to_array<LineEndChange>({
    {.before = "\n", .after = "\r\n", .kind = TextConversion::AddedCarriageReturns},
    {.before = "\r\n", .after = "\n"}, // dos2unix, or FTP from Windows
    {.before = "\r", .after = "\n"},   // a script that reads with universal newlines
    {.before = "\n", .after = "\r"},
    {.before = "\r", .after = ""}, // tr -d
});

/// Undoes the change wherever it can have been made, except at the position `spared`.
std::string undoneEverywhere(std::string_view text, const LineEndChange& change, std::size_t spared)
{
    std::string undone;
    std::size_t done = 0;
    for (std::size_t at = text.find(change.after); at != std::string_view::npos;
         at = text.find(change.after, at + change.after.size())) {
        if (at != spared) {
            undone.append(text.substr(done, at - done)).append(change.before);
            done = at + change.after.size();
        }
    }
    return undone.append(text.substr(done));
}

bool isValidOnceUndone(std::string_view text, const LineEndChange& change)
{
    // A conversion leaves nothing of what it replaces. Without this test, one corrupt byte could pass for it.
    const bool keepsOldBytes = change.after.find(change.before) != std::string_view::npos;
    if (!keepsOldBytes && text.find(change.before) != std::string_view::npos) {
        return false;
    }

    // A size that makes no sense can only be explained by a change in the size field or before it.
    constexpr std::size_t kMostMissingBytes = 16;
    const Frame frame = frameAt(textAsBytes(text), 0);
    const bool hasSize = frame.size > 0 && frame.size <= text.size() + kMostMissingBytes;
    const std::size_t batchEnd = hasSize ? frame.size : kLogOverhead;
    const std::string_view batch = hasSize ? text.substr(0, 2 * frame.size) : text;

    const auto isValid = [](const std::string& undone) { return validBatchAt(textAsBytes(undone), 0).has_value(); };
    const bool leavesTraces = !change.after.empty();
    if (leavesTraces && isValid(undoneEverywhere(batch, change, std::string_view::npos))) {
        return true;
    }

    // The batch can also have had the new bytes before. Only one change, or all but one, are tried.
    constexpr std::size_t kMostTriedBytes = std::size_t{4} << 20;
    const std::size_t end = std::min(batchEnd, batch.size());
    std::size_t triedBytes = 0;

    // No checksum covers the first fields. Any byte that is added there completes a batch which has lost its first
    // one, as at the edge of a misdirected page.
    constexpr std::size_t kUncoveredBytes = 16;
    for (std::size_t at = batch.find(change.after, leavesTraces ? 0 : kUncoveredBytes);
         at < end && triedBytes < kMostTriedBytes; at = batch.find(change.after, at + 1)) {
        if (isValid(std::string(batch).replace(at, change.after.size(), change.before)) ||
            (leavesTraces && isValid(undoneEverywhere(batch, change, at)))) {
            return true;
        }
        triedBytes += batch.size();
    }
    return false;
}

/// Goes by the header alone, since the batch may be invalid and of another size than it says.
std::optional<BatchHeader> likelyHeaderAt(Bytes batches, std::size_t pos)
{
    constexpr Offset kBeyondAnyLog{std::int64_t{1} << 48};
    std::optional<BatchHeader> header = readTornHeader(batches.subspan(pos));
    if (!header || header->magic != 2 || header->baseOffset < Offset{0} || header->baseOffset >= kBeyondAnyLog ||
        header->count < 0 || header->lastOffsetDelta < header->count - 1) {
        return std::nullopt;
    }
    header->pos = FilePos{static_cast<std::int64_t>(pos)};
    return header;
}

std::optional<BatchHeader> nextLikelyHeader(Bytes batches, std::size_t from)
{
    constexpr std::size_t kMagicAt = 16;
    const std::string_view text = textOf(batches);
    for (std::size_t magic = text.find('\2', from + kMagicAt); magic != std::string_view::npos;
         magic = text.find('\2', magic + 1)) {
        if (std::optional<BatchHeader> header = likelyHeaderAt(batches, magic - kMagicAt)) {
            return header;
        }
    }
    return std::nullopt;
}

bool haveBatchesChangedSize(Bytes batches)
{
    constexpr int kBeyondAccident = 2;
    int shorter = 0;
    int longer = 0;
    std::optional<BatchHeader> batch = nextLikelyHeader(batches, 0);
    while (batch && std::max(shorter, longer) < kBeyondAccident) {
        const auto start = static_cast<std::size_t>(batch->pos.value);
        std::optional<BatchHeader> next;
        if (batch->end() < batches.size()) {
            next = likelyHeaderAt(batches, batch->end());
        }
        if (!next) {
            next = nextLikelyHeader(batches, start + 1);
        }

        if (next && next->baseOffset == batch->nextOffset()) {
            const Bytes actual = batches.subspan(start, static_cast<std::size_t>(next->pos.value) - start);
            // Either only its size field is corrupt, or something was written behind it.
            const bool isIntact = actual.size() == batch->size || computeBatchCrc(actual, 2) == batch->crc ||
                                  validBatchAt(actual, 0).has_value();
            if (!isIntact) {
                ++(actual.size() < batch->size ? shorter : longer);
            }
        }
        batch = next;
    }
    return std::max(shorter, longer) >= kBeyondAccident;
}

bool lacksLineEndAmongAllBytes(std::string_view text)
{
    constexpr std::size_t kCommon = 10;
    constexpr std::ptrdiff_t kMostValues = 200;
    // A console producer sends no line ends either, and its batch must not pass for this if it is merely cut off.
    // Compression brings them back.
    const std::optional<BatchHeader> header = likelyHeaderAt(textAsBytes(text), 0);
    const bool isCompressed = header && header->codec() != CodecId::None;
    if (frameAt(textAsBytes(text), 0).state != Frame::State::Whole && !isCompressed) {
        return false;
    }
    if (text.find('\r') != std::string_view::npos && text.find('\n') != std::string_view::npos) {
        return false;
    }
    std::array<std::size_t, 256> counts = {};
    for (const char byte : text) {
        ++counts.at(static_cast<unsigned char>(byte));
    }
    return std::ranges::count_if(counts, [](std::size_t count) { return count >= kCommon; }) >= kMostValues;
}

bool hasOnlyBatchGainedReturns(Bytes batches)
{
    constexpr std::size_t kBeyondChance = 4;
    const std::size_t lineEnds = lineEndsIfAllCrLf(textOf(batches));
    const Frame frame = frameAt(batches, 0);
    if (lineEnds < kBeyondChance || frame.state != Frame::State::Whole) {
        return false;
    }
    const std::size_t excess = batches.size() - frame.size;
    return excess > 0 && excess <= lineEnds;
}

} // namespace

std::size_t lineEndsIfAllCrLf(std::string_view text)
{
    std::size_t count = 0;
    for (std::size_t at = text.find('\n'); at != std::string_view::npos; at = text.find('\n', at + 1), ++count) {
        if (at == 0 || text[at - 1] != '\r') {
            return 0;
        }
    }
    return count;
}

std::optional<TextConversion> changedLineEndsOf(Bytes batches)
{
    batches = batches.first(std::min(batches.size(), kLineEndWindowBytes));
    while (const std::optional<BatchHeader> valid = validBatchAt(batches, 0)) {
        batches = batches.subspan(valid->size);
    }

    for (const LineEndChange& change : kLineEndChanges) {
        if (isValidOnceUndone(textOf(batches), change)) {
            return change.kind;
        }
    }
    if (haveBatchesChangedSize(batches) || lacksLineEndAmongAllBytes(textOf(batches)) ||
        hasOnlyBatchGainedReturns(batches)) {
        return TextConversion::OtherLineEnds;
    }
    return std::nullopt;
}

} // namespace core
