#include "core/report/pins/pinned_charts.h"

#include <algorithm>
#include <cmath>
#include <span>

#include "core/report/pins/pin_drawing.h"
#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

/// From 0 to 1. The values come from files, so their difference may not fit an integer.
double shareBetween(std::int64_t value, std::int64_t least, std::int64_t most)
{
    const auto origin = static_cast<double>(least);
    return (static_cast<double>(value) - origin) / std::max(1.0, static_cast<double>(most) - origin);
}

std::string pinnedSeriesSvg(const PinnedSeries& series, const ReportLanguage& language)
{
    using Point = PinnedSeries::Step;
    constexpr double kLeft = 112;
    constexpr double kTop = 30;
    constexpr double kBottom = 140;
    const std::int64_t firstMs = std::ranges::min(series.steps, {}, &Point::fromMs).fromMs;
    const std::int64_t lastMs = std::ranges::max(series.steps, {}, &Point::toMs).toMs;
    const std::int64_t most = std::ranges::max(series.steps, {}, &Point::value).value;
    const std::int64_t least =
        series.unit == TextArg::Kind::Size ? 0 : std::ranges::min(series.steps, {}, &Point::value).value;

    const std::string title =
        language.text(sentence(CORE_TEXT("core", "%1: %2"), {arg::text(series.title), arg::text(series.subject)}));
    std::string shapes = svgText(kLeft, 15, title, kInk.light, R"( font-size="14" font-weight="bold")");
    const auto x = [=](std::int64_t ms) {
        return kLeft + shareBetween(ms, firstMs, lastMs) * (kPictureWidth - kLeft - 2);
    };
    for (const Point& step : series.steps) {
        const double height = std::max(2.0, std::round(shareBetween(step.value, least, most) * (kBottom - kTop)));
        const Extent bar{x(step.fromMs), std::max(x(step.toMs), x(step.fromMs) + 2)};
        shapes += svgBox(bar, kBottom - height, height, kChartBar.light);
    }
    shapes += svgBox({kLeft, kPictureWidth}, kBottom, 1, kQuietInk.light);

    const auto label = [&](double at, double baseline, const TextArg& value, const char* attributes) {
        shapes += svgText(at, baseline, language.text(cell::asText(value)), kQuietInk.light, attributes);
    };
    constexpr const char* kEndsThere = R"( font-size="13" text-anchor="end")";
    label(kLeft - 8, kTop + 8, {series.unit, most}, kEndsThere);
    label(kLeft - 8, kBottom, {series.unit, least}, kEndsThere);
    label(kLeft, kBottom + 18, arg::time(firstMs), R"( font-size="13")");
    label(kPictureWidth, kBottom + 18, arg::time(lastMs), kEndsThere);
    return svgPicture(title, kBottom + 24, shapes);
}

std::uint64_t bytesOfShares(std::span<const PinnedShares::Part> parts)
{
    std::uint64_t bytes = 0;
    for (const PinnedShares::Part& part : parts) {
        bytes += part.bytes;
    }
    return bytes;
}

Text pinnedSizeText(std::uint64_t bytes)
{
    return cell::asText(arg::size(static_cast<std::int64_t>(bytes)));
}

/// Each bar stands below its label, since the name of a topic can take the whole width.
std::string pinnedSharesSvg(const PinnedShares& shares, const ReportLanguage& language)
{
    constexpr double kRowHeight = 30;
    constexpr double kNameLeft = 90;
    const double total = std::max(1.0, static_cast<double>(bytesOfShares(shares.parts)));
    const std::string title = language.text(shares.title);
    std::string shapes = svgText(kNameLeft, 15, title, kInk.light, R"( font-size="14" font-weight="bold")");

    double top = 24;
    for (const PinnedShares::Part& part : shares.parts) {
        const double width = std::ceil(static_cast<double>(part.bytes) / total * (kPictureWidth - kNameLeft));
        shapes += svgText(kNameLeft - 8, top + 13, language.text(pinnedSizeText(part.bytes)), kQuietInk.light,
                          R"( font-size="13" text-anchor="end")");
        shapes += svgText(kNameLeft, top + 13, language.text(part.name), kInk.light, R"( font-size="13")");
        shapes += svgBox({kNameLeft, kNameLeft + width}, top + 17, 8, kChartBar.light);
        top += kRowHeight;
    }
    return svgPicture(title, top, shapes);
}

} // namespace

PinDrawing drawDensity(const ReportIndexes& indexes)
{
    std::vector<std::vector<Text>> table;
    table.push_back({sentence(CORE_TEXT("core", "File")), sentence(CORE_TEXT("core", "State"))});
    for (const IndexFile file : kSparseIndexes) {
        if (indexes.only.value_or(file) == file) {
            table.push_back({nameOfIndex(file), indexes.verdicts.paragraphOf(file)});
        }
    }
    return drawPin({.kind = sentence(CORE_TEXT("core", "Index density")),
                    .subject = pinnedOffsetsText(indexes.shown.from.value, indexes.shown.to.value),
                    .svg = [&indexes](const ReportLanguage& language) { return indexChartSvg(indexes, language); },
                    .table = std::move(table)});
}

PinDrawing drawGaps(const GapHistogram& histogram, Offset segment, IndexFile file)
{
    ReportGaps gaps{.segment = segment};
    gaps.files.at(static_cast<std::size_t>(file)) = histogram;

    std::vector<std::vector<Text>> table;
    table.push_back({sentence(CORE_TEXT("core", "Gaps of up to")), sentence(CORE_TEXT("core", "Count"))});
    const auto addRow = [&](std::int64_t largest, std::uint64_t count) {
        if (count > 0) {
            table.push_back({cell::asText(gapSizeArg(histogram, largest)), cell::asText(cell::count(count))});
        }
    };
    for (std::int64_t binsDone = 0; const std::uint64_t count : histogram.bins) {
        addRow(++binsDone * histogram.binWidth, count);
    }
    addRow(histogram.largestOutlier, histogram.outliers);

    return drawPin({.kind = sentence(CORE_TEXT("core", "Gaps between index entries")),
                    .subject = cell::asText(arg::name(segmentFileName(segment, suffixOf(file)))),
                    .svg = [&gaps](const ReportLanguage& language) { return gapChartSvg(gaps, language); },
                    .table = std::move(table)});
}

PinDrawing drawSeries(const PinnedSeries& series)
{
    const auto row = [&series](const char* name, const PinnedSeries::Step& step) {
        return std::vector{sentence(name), cell::asText(arg::time(step.fromMs)),
                           cell::asText(TextArg{series.unit, step.value})};
    };
    return drawPin({.kind = series.title,
                    .subject = series.subject,
                    .svg = [&series](const ReportLanguage& language) { return pinnedSeriesSvg(series, language); },
                    .table = {{Text(), sentence(CORE_TEXT("core", "Time")), series.title},
                              row(CORE_TEXT("core", "At the start"), series.steps.front()),
                              row(CORE_TEXT("core", "At the peak"),
                                  std::ranges::max(series.steps, {}, &PinnedSeries::Step::value)),
                              row(CORE_TEXT("core", "At the end"), series.steps.back())}});
}

PinDrawing drawShares(PinnedShares shares)
{
    constexpr std::size_t kMostNamed = 10;
    if (shares.parts.size() > kMostNamed + 1) {
        const std::uint64_t rest = bytesOfShares(std::span(shares.parts).subspan(kMostNamed));
        shares.parts.resize(kMostNamed);
        shares.parts.push_back({sentence(CORE_TEXT("core", "All others")), rest});
    }

    std::vector<std::vector<Text>> table;
    table.push_back({sentence(CORE_TEXT("core", "Name")), sentence(CORE_TEXT("core", "Size"))});
    for (const PinnedShares::Part& part : shares.parts) {
        table.push_back({part.name, pinnedSizeText(part.bytes)});
    }
    return drawPin({.kind = shares.title,
                    .subject = pinnedSizeText(bytesOfShares(shares.parts)),
                    .svg = [&shares](const ReportLanguage& language) { return pinnedSharesSvg(shares, language); },
                    .table = std::move(table)});
}

} // namespace core
