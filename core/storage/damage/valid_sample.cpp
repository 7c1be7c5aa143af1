#include "core/storage/damage/valid_sample.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/io/pages_behind.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

constexpr std::uint64_t kSmallestSample = std::uint64_t{16} << 10;
constexpr std::uint64_t kLargestSample = std::uint64_t{1} << 20;
/// Gaps only show between batches, so a sample of large ones may exceed its size by kMostSampleExcess to have so many.
constexpr std::size_t kFewestSampledBatches = 4;
constexpr std::uint64_t kMostSampleExcess = 8;
/// The bytes beside the padding of a value can be zeros by chance.
constexpr std::uint64_t kZerosBesidePadding = 8;

void addZerosToSample(ValidSample& sample, const FileContent& log, ByteSpan batch)
{
    const RunContext context;
    for (std::uint64_t pos = batch.from; pos < batch.to;) {
        const ByteSpan longer = nextZeroRun(log, pos, batch, sample.longestZeros + 1, context);
        sample.longestZeros = std::max(sample.longestZeros, longer.size());
        pos = longer.to;
    }
}

/// The valid batches that follow one another from the start of `span`, about `bytes` of them.
std::vector<BatchHeader> validBatchesFrom(const FileContent& log, ByteSpan span, std::uint64_t bytes)
{
    std::vector<BatchHeader> batches;
    std::uint64_t pos = span.from;
    while (pos < span.to && (pos < span.from + bytes || batches.size() < kFewestSampledBatches)) {
        const std::optional<BatchHeader> header = wholeEntryAt(log.bytes(), pos);
        if (!header || header->end() - span.from > kMostSampleExcess * bytes ||
            computeBatchCrc(log.bytes(pos, header->size), header->magic) != header->crc) {
            break;
        }
        batches.push_back(*header);
        pos = header->end();
    }
    return batches;
}

void addBatchesToSample(ValidSample& sample, const FileContent& log, ByteSpan span, std::uint64_t bytes)
{
    std::optional<Offset> expected;
    for (const BatchHeader& header : validBatchesFrom(log, span, bytes)) {
        const bool isWrapper = header.isLegacy() && header.codec() != CodecId::None;
        const bool followsGap = expected && !isWrapper && header.baseOffset > *expected;
        const bool lacksRecords = !header.isLegacy() && header.count <= header.lastOffsetDelta;
        sample.showsCompaction = sample.showsCompaction || followsGap || lacksRecords || header.hasDeleteHorizon();
        sample.hasTransactions = sample.hasTransactions || header.isTransactional();
        sample.hasWrappers = sample.hasWrappers || isWrapper;
        addZerosToSample(sample, log, {static_cast<std::uint64_t>(header.pos.value), header.end()});
        expected = header.nextOffset();
    }
}

/// The last valid batch that begins at `pos` or before it. Nothing points backwards in a log, so it tries each byte
/// that could be a magic byte.
std::optional<BatchHeader> validBatchBefore(const FileContent& log, std::uint64_t pos)
{
    constexpr std::uint64_t kLongestWayBack = std::uint64_t{8} << 20;
    constexpr std::uint64_t kMostSummedInVain = std::uint64_t{64} << 20;
    std::uint64_t summedInVain = 0;
    for (std::uint64_t back = 0; back <= std::min(pos, kLongestWayBack) && summedInVain < kMostSummedInVain; ++back) {
        const std::uint64_t start = pos - back;
        const bool mayBeHeader = start + kMagicAt < log.size() && log.bytes()[start] == std::byte{0} &&
                                 log.bytes()[start + kMagicAt] <= std::byte{2};
        const std::optional<BatchHeader> header = mayBeHeader ? wholeEntryAt(log.bytes(), start) : std::nullopt;
        if (!header || !plausibleHeader(*header) || header->size > kLongestWayBack) {
            continue;
        }

        // Many bytes inside a batch pass for the header of a large old message, but few lead to another header.
        const Frame next = frameAt(log.bytes(), header->end());
        if (header->isLegacy() && header->size > kSmallestSample && next.state != Frame::State::End &&
            (next.state != Frame::State::Whole || log.bytes()[header->end()] != std::byte{0})) {
            continue;
        }
        if (validBatchAt(log.bytes(), start)) {
            return header;
        }
        summedInVain += header->size;
    }
    return std::nullopt;
}

} // namespace

ValidSample sampleAround(const FileContent& log, ByteSpan corrupt)
{
    const std::uint64_t bytes = std::clamp(corrupt.size(), kSmallestSample, kLargestSample);
    ValidSample sample;
    addBatchesToSample(sample, log, {0, corrupt.from}, bytes);
    addBatchesToSample(sample, log, {corrupt.to, log.size()}, bytes);
    if (sample.longestZeros > kZerosInHeader) {
        sample.longestZeros += kZerosBesidePadding;
    }
    return sample;
}

std::array<ByteSpan, 2> validBatchesAround(const FileContent& log, ByteSpan corrupt, std::uint64_t bytes)
{
    const std::optional<BatchHeader> first =
        corrupt.from > bytes ? validBatchBefore(log, corrupt.from - bytes) : std::nullopt;
    const std::uint64_t from = first ? static_cast<std::uint64_t>(first->pos.value) : 0;
    std::array<ByteSpan, 2> sides = {ByteSpan{from, corrupt.from}, ByteSpan{corrupt.to, log.size()}};
    for (ByteSpan& side : sides) {
        const std::vector<BatchHeader> batches = validBatchesFrom(log, side, bytes);
        side.to = batches.empty() ? side.from : batches.back().end();
    }
    return sides;
}

bool liesInValidBatches(const FileContent& log, ByteSpan span)
{
    std::optional<BatchHeader> batch = span.to <= log.size() ? validBatchBefore(log, span.from) : std::nullopt;
    if (batch && batch->end() <= span.from) {
        return false;
    }
    while (batch && batch->end() < span.to) {
        batch = validBatchAt(log.bytes(), batch->end());
    }
    return batch.has_value();
}

ByteSpan nextZeroRun(const FileContent& log, std::uint64_t from, ByteSpan window, std::uint64_t shortest,
                     const RunContext& context)
{
    // A run of this length contains one of the probed bytes.
    const Bytes bytes = log.bytes();
    PagesBehind pages(log, from);
    for (std::uint64_t at = from; at < window.to && !context.stopRequested(); at += shortest) {
        pages.reached(at);
        if (bytes[at] != std::byte{0}) {
            continue;
        }
        const ByteSpan run = zeroRunAround(log, at, window.from, window.to, context);
        if (run.size() >= shortest) {
            return run;
        }
    }
    return {window.to, window.to};
}

} // namespace core
