#include "core/storage/damage/valid_sample.h"

#include <algorithm>

#include "core/io/pages_behind.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

constexpr std::uint64_t kSmallestSample = std::uint64_t{16} << 10;
constexpr std::uint64_t kLargestSample = std::uint64_t{1} << 20;
/// Gaps only show between batches, so a sample of large ones may exceed its size by kMostSampleExcess to have so many.
constexpr int kFewestSampledBatches = 4;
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

/// Adds the valid batches that follow one another from the start of `span`, about `bytes` of them.
void addBatchesToSample(ValidSample& sample, const FileContent& log, ByteSpan span, std::uint64_t bytes)
{
    std::optional<Offset> expected;
    std::uint64_t pos = span.from;
    for (int taken = 0; pos < span.to && (pos < span.from + bytes || taken < kFewestSampledBatches); ++taken) {
        const std::optional<BatchHeader> header = wholeEntryAt(log.bytes(), pos);
        if (!header || header->end() - span.from > kMostSampleExcess * bytes ||
            computeBatchCrc(log.bytes(pos, header->size), header->magic) != header->crc) {
            return;
        }

        const bool isWrapper = header->isLegacy() && header->codec() != CodecId::None;
        const bool followsGap = expected && !isWrapper && header->baseOffset > *expected;
        const bool lacksRecords = !header->isLegacy() && header->count <= header->lastOffsetDelta;
        sample.showsCompaction = sample.showsCompaction || followsGap || lacksRecords || header->hasDeleteHorizon();
        sample.hasTransactions = sample.hasTransactions || header->isTransactional();
        sample.hasWrappers = sample.hasWrappers || isWrapper;
        addZerosToSample(sample, log, {pos, header->end()});

        expected = header->nextOffset();
        pos = header->end();
    }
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
