// The gaps are not kept, since an index can have millions. They are read again for each step: the median, the largest
// gap that is not far above it, and the bins up to that gap.

#include "core/report/indexes/gap_histogram.h"

#include <algorithm>
#include <bit>

namespace core {

namespace {

using SizedGapSink = std::function<void(const IndexGap&, std::int64_t size)>;

/// By nearest rank. The first pass finds its upper 16 bits, and the second the lower ones.
std::int64_t medianGap(const std::function<void(const SizedGapSink&)>& forEachGap)
{
    constexpr std::int64_t kDigits = 1 << 16;
    std::int64_t median = 0;
    for (const std::int64_t digitValue : {kDigits, std::int64_t{1}}) {
        std::vector<std::uint64_t> counts(kDigits);
        std::uint64_t all = 0;
        std::uint64_t below = 0;
        forEachGap([&](const IndexGap& gap, std::int64_t size) {
            if (gap.isLast) {
                return;
            }
            ++all;
            if (size < median) {
                ++below;
            } else {
                ++counts[static_cast<std::size_t>(std::min((size - median) / digitValue, kDigits - 1))];
            }
        });

        for (auto count = counts.begin(); 2 * (below + *count) < all; below += *count++) {
            median += digitValue;
        }
    }
    return median;
}

std::int64_t roundBinWidth(std::int64_t largest, GapUnit unit)
{
    constexpr std::int64_t kMostBins = 32;
    const std::int64_t least = largest / kMostBins + 1;
    if (unit == GapUnit::LogBytes) {
        return static_cast<std::int64_t>(std::bit_ceil(static_cast<std::uint64_t>(least)));
    }
    for (std::int64_t power = 1;; power *= 10) {
        for (const std::int64_t factor : {1, 2, 5}) {
            if (power * factor >= least) {
                return power * factor;
            }
        }
    }
}

} // namespace

Result<GapHistogram> readGapHistogram(const PartitionDir& partition, const SegmentIndexHealth& health, IndexFile file,
                                      GapUnit unit, std::int64_t interval, const RunContext& context)
{
    constexpr std::int64_t kMostMedians = 8;
    GapHistogram histogram{.unit = unit};
    const Segment* const segment = partition.segment(health.base);
    if (segment == nullptr) {
        return histogram;
    }

    const IndexGaps gaps(partition, *segment, health.end, health.logBytes);
    const auto forEachGap = [&](const SizedGapSink& take) {
        gaps.forEach(file, context, [&](const IndexGap& gap) {
            const std::int64_t size = unit == GapUnit::LogBytes ? gap.span.bytes : gap.span.to - gap.span.from;
            take(gap, std::max<std::int64_t>(size, 0));
        });
    };
    histogram.median = medianGap(forEachGap);

    // The last gap is still growing, or was ended by a roll. It counts only if it stands out.
    std::int64_t largestUsual = -1;
    forEachGap([&](const IndexGap& gap, std::int64_t size) {
        const IndexFault* const cause = causeOfGap(health.of(file), gap.span, interval);
        if (cause != nullptr) {
            histogram.problem = cause->finding.severity;
        }
        if (cause != nullptr || (histogram.median > 0 && size > kMostMedians * histogram.median)) {
            ++histogram.outliers;
            histogram.largestOutlier = std::max(histogram.largestOutlier, size);
        } else if (!gap.isLast) {
            largestUsual = std::max(largestUsual, size);
        }
    });

    if (largestUsual >= 0) {
        histogram.binWidth = roundBinWidth(largestUsual, unit);
        histogram.bins.resize(static_cast<std::size_t>(largestUsual / histogram.binWidth) + 1);
        forEachGap([&](const IndexGap& gap, std::int64_t size) {
            if (!gap.isLast && size <= largestUsual && causeOfGap(health.of(file), gap.span, interval) == nullptr) {
                ++histogram.bins[static_cast<std::size_t>(size / histogram.binWidth)];
            }
        });
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "reading the index was cancelled"};
    }
    return histogram;
}

} // namespace core
