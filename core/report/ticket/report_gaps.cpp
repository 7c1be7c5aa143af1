// The histograms of the offset index and the time index stand side by side. A gap's size runs from left to right, and a
// bar is as high as the number of such gaps. Outliers would squeeze the bars, so a line of text below counts them.

#include "core/report/ticket/report_gaps.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <tuple>

#include "core/report/analyses/sheet.h"
#include "core/report/indexes/density_verdict.h"
#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

constexpr double kGapBarsTop = 42;
constexpr double kGapBarsHeight = 56;
constexpr double kGapBarsBottom = kGapBarsTop + kGapBarsHeight;
constexpr double kGapTextRow = 15;
constexpr double kGapCountWidth = 60;

std::string gapBarsSvg(const GapHistogram& histogram, Extent plot, const ReportLanguage& language)
{
    constexpr double kLowestBar = 2; // a single gap must be seen
    constexpr std::size_t kMostTicks = 4;
    const auto label = [&language](double right, double baseline, const TextArg& value) {
        return svgText(right, baseline, language.text(cell::asText(value)), kQuietInk.light, R"( text-anchor="end")");
    };

    const std::vector<std::uint64_t>& bins = histogram.bins;
    const std::uint64_t mostGaps = std::ranges::max(bins);
    std::string shapes = svgBox(plot, kGapBarsBottom, 1, kQuietInk.light);
    shapes += label(plot.left - 6, kGapBarsTop + 8, cell::count(mostGaps));
    shapes += label(plot.left - 6, kGapBarsBottom, cell::count(0));

    const double barWidth = (plot.right - plot.left) / static_cast<double>(bins.size());
    const std::size_t binsPerTick = std::bit_ceil((bins.size() + kMostTicks - 1) / kMostTicks);
    for (std::size_t binsDone = 0; const std::uint64_t gaps : bins) {
        const double right = plot.left + barWidth * static_cast<double>(++binsDone);
        if (gaps > 0) {
            const double share = static_cast<double>(gaps) / static_cast<double>(mostGaps);
            const double height = std::max(kLowestBar, std::round(share * kGapBarsHeight));
            shapes += svgBox({right - barWidth, right - 1}, kGapBarsBottom - height, height, kChartBar.light);
        }
        if (binsDone % binsPerTick == 0) {
            const std::int64_t size = static_cast<std::int64_t>(binsDone) * histogram.binWidth;
            shapes += svgBox({right - 1, right}, kGapBarsBottom, kGapTextRow, kQuietInk.light);
            shapes += label(right - 4, kGapBarsBottom + kGapTextRow - 1, arg::size(size));
        }
    }
    return shapes;
}

std::string gapHistogramSvg(const GapHistogram& histogram, IndexFile file, Extent plot, const ReportLanguage& language)
{
    const Text heading = sentence(TR("%1: median %2"), {nameOfIndex(file), arg::size(histogram.median)});
    std::string shapes = svgText(plot.left, kGapBarsTop - 8, language.text(heading), kInk.light);
    shapes += gapBarsSvg(histogram, plot, language);

    if (histogram.outliers > 0) {
        const Text outliers = cell::counted({TR_N("Not drawn: %n gaps of up to %1"), "Not drawn: %n gap of %1"},
                                            histogram.outliers, {arg::size(histogram.largestOutlier)});
        const ThemedColour ink = histogram.problem ? coloursOf(*histogram.problem).foreground : kQuietInk;
        shapes += svgText(plot.left, kGapBarsBottom + 2 * kGapTextRow, language.text(outliers), ink.light);
    }
    return shapes;
}

} // namespace

ReportGaps readReportGaps(const PartitionDir& partition, const IndexHealth& health, std::int64_t interval,
                          const RunContext& context)
{
    const auto chosen = std::ranges::max_element(health.segments, {}, [](const SegmentIndexHealth& segment) {
        const IndexFileHealth& offsets = segment.of(IndexFile::OffsetIndex);
        const bool hasGaps = segment.hasLog && offsets.entries > 0;
        const bool isFaulty = offsets.hasProblem() || segment.of(IndexFile::TimeIndex).hasProblem();
        return std::tuple(hasGaps, isFaulty, segment.logBytes);
    });
    if (chosen == health.segments.end()) {
        return {};
    }

    ReportGaps gaps{.segment = chosen->base};
    for (const IndexFile file : kSparseIndexes) {
        if (auto histogram = readGapHistogram(partition, *chosen, file, GapUnit::LogBytes, interval, context)) {
            gaps.files.at(static_cast<std::size_t>(file)) = std::move(histogram).value();
        }
    }
    return gaps;
}

std::string gapChartSvg(const ReportGaps& gaps, const ReportLanguage& language)
{
    constexpr double kColumnWidth = kPictureWidth / 2.0;
    std::string shapes;
    double left = 0;
    for (const IndexFile file : kSparseIndexes) {
        if (const GapHistogram& histogram = gaps.files.at(static_cast<std::size_t>(file)); !histogram.bins.empty()) {
            shapes += gapHistogramSvg(histogram, file, {left + kGapCountWidth, left + kColumnWidth}, language);
            left += kColumnWidth;
        }
    }
    if (shapes.empty()) {
        return {};
    }

    const std::string title =
        language.text(sentence(TR("Gaps between the index entries of segment %1"), {arg::number(gaps.segment.value)}));
    shapes += svgText(0, 12, title, kInk.light, R"( font-size="13" font-weight="bold")");
    return svgPicture(title, kGapBarsBottom + 2 * kGapTextRow + 6, shapes);
}

} // namespace core
