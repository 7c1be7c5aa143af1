// Shows how dense the offset and time indexes of a partition are, beside what a rebuild would write.
//   1. readIndexes() sorts the findings of the check by segment and index file (IndexHealth).
//   2. readIndexPicture() reads the indexes, condenses each into buckets of offsets (IndexProfile), and has
//      indexPicture() turn those into shapes with positions in pixels.
//   3. IndexChartWriter draws the shapes.
// A box covers offsets that a faulty index leaves without entries. A hole is a range of offsets that the log lacks.

#include "core/report/ticket/report_indexes.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

constexpr double kChartLeft = 112;
constexpr double kChartTop = 44;
constexpr double kChartLane = 72;
constexpr double kChartLaneGap = 16;
constexpr double kChartBottom = kChartTop + 2 * kChartLane + kChartLaneGap;
constexpr double kChartPinRow = 20;
constexpr double kChartFontSize = 11;

double chartPixelOf(const IndexHealth& health, std::int64_t offset)
{
    const std::int64_t from = health.segments.front().base.value;
    const std::int64_t to = health.segments.back().end.value;
    return kChartLeft +
           static_cast<double>(offset - from) / static_cast<double>(to - from) * (kPictureWidth - kChartLeft);
}

/// Draws an IndexPicture as SVG. Offsets run from left to right. The offset index and the time index have a lane each,
/// and the transaction index has a row below them if it has a pin.
///
/// A pin marks a file with a finding. Labels are placed in the order of drawing, and left out where there is no room.
class IndexChartWriter {
public:
    IndexChartWriter(const ReportIndexes& indexes, const ReportLanguage& language)
        : indexes_(indexes)
        , picture_(indexes.picture)
        , language_(language)
    {
    }

    std::string write()
    {
        const std::string title = language_.text(sentence(TR("Index density")));
        writeTitle(title);
        writeSegmentNames();
        for (const IndexFile file : kSparseIndexes) {
            writeLane(file);
        }
        for (const IndexPicture::Hole& hole : picture_.holes) {
            out_ += fmt::format(
                R"(<path d="M{:.0f} {}V{}H{:.0f}V{}z" fill="#{:06X}" stroke="#{:06X}" stroke-dasharray="3 2"/>)",
                hole.left, kChartBottom, kChartTop, hole.right, kChartBottom, kPaper.light,
                hole.isLoss ? coloursOf(Severity::Loss).foreground.light : kQuietInk.light);
        }
        for (const IndexPicture::Pin& pin : picture_.pins) {
            writePin(pin);
        }
        for (const IndexPicture::Stall& stall : picture_.stalls) {
            writeCentred(sentence(TR("Stalled")), {stall.left, stall.right}, IndexFile::TimeIndex, Severity::Info);
        }

        const double below = takenIn(IndexFile::TxnIndex).empty() ? 0 : kChartPinRow;
        return svgPicture(title, kChartBottom + below + 6, out_);
    }

private:
    /// `height` is a share of the lane.
    double yOf(IndexFile lane, double height) const
    {
        return (lane == IndexFile::OffsetIndex ? kChartTop + kChartLane : kChartBottom) - height * kChartLane;
    }
    std::string translated(const TextArg& value) const { return language_.text(cell::asText(value)); }
    std::vector<Extent>& takenIn(IndexFile lane) { return taken_.at(static_cast<std::size_t>(lane)); }

    void writeTitle(const std::string& title)
    {
        out_ += svgText(0, 12, title, kInk.light, R"( font-size="13" font-weight="bold")");
        out_ += svgText(kChartLeft, 12, language_.text(sentence(TR("entries per MiB of log"))), kQuietInk.light);
        if (!picture_.of(IndexFile::OffsetIndex).expected.empty()) {
            out_ += svgText(kPictureWidth, 12, "— " + language_.text(expectedDensityLegend(indexes_.interval)),
                            kInk.light, R"( text-anchor="end")");
        }
    }

    void writeSegmentNames()
    {
        const double baseline = kChartTop - 14;
        out_ += svgText(0, baseline, language_.text(sentence(TR("Segment"))), kQuietInk.light);

        // A segment gets a line and its base offset if the label has room.
        double freeFrom = 0;
        for (const SegmentIndexHealth& segment : indexes_.health.segments) {
            const double x = chartPixelOf(indexes_.health, segment.base.value);
            const std::string base = translated(arg::number(segment.base.value));
            if (x >= freeFrom && x + textWidth(base, kChartFontSize) + 3 <= kPictureWidth) {
                out_ += fmt::format(R"(<path d="M{:.1f} {}V{}" stroke="#{:06X}"/>)", x, kChartTop - 24, kChartBottom,
                                    kIntact.light);
                out_ += svgText(x + 3, baseline, base, kQuietInk.light);
                freeFrom = x + textWidth(base, kChartFontSize) + 16;
            }
        }
    }

    std::string pointsOf(const std::vector<IndexPicture::Point>& outline, IndexFile lane) const
    {
        std::string points;
        for (const IndexPicture::Point& point : outline) {
            points += fmt::format(" {:.0f} {:.0f}", point.x, yOf(lane, point.height));
        }
        return points;
    }

    void writeLane(IndexFile file)
    {
        const IndexPicture::Lane& lane = picture_.of(file);
        const double bottom = yOf(file, 0);
        out_ += svgText(0, yOf(file, 0.75) + 4, language_.text(nameOfIndex(file)), kQuietInk.light);
        for (const double density : picture_.gridDensities((kChartFontSize + 1) / kChartLane)) {
            out_ += svgText(kChartLeft - 6, yOf(file, picture_.heightOf(density)) + 4, translated(densityArg(density)),
                            kQuietInk.light, R"( text-anchor="end")");
        }

        for (const auto& outline : picture_.outlinesOf(lane.actual)) {
            out_ += fmt::format(R"(<path d="M{:.0f} {}{}V{}z" fill="#{:06X}"/>)", outline.front().x, bottom,
                                pointsOf(outline, file), bottom, kChartBar.light);
        }
        for (const IndexPicture::Bar& bar : lane.wrong) {
            const double top = std::round(yOf(file, 1));
            out_ += svgBox({bar.left, bar.right}, top, bottom - top, coloursOf(Severity::Wrong).foreground.light);
        }
        for (const IndexPicture::Box& box : picture_.boxes) {
            if (box.file == file) {
                out_ += hatchedBox("/", box.severity, {box.left, box.right}, yOf(file, 1), kChartLane);
                writeCentred(box.label, {box.left, box.right}, file, box.severity);
            }
        }
        for (const auto& outline : picture_.outlinesOf(lane.expected)) {
            out_ += fmt::format(R"(<path d="M{}" fill="none" stroke="#{:06X}"/>)", pointsOf(outline, file), kInk.light);
        }
    }

    void writeCentred(const Text& label, Extent extent, IndexFile lane, Severity severity)
    {
        if (!label.empty()) {
            const std::string words = language_.text(label);
            writeLabel(words, (extent.left + extent.right - textWidth(words, kChartFontSize) - 8) / 2, yOf(lane, 0.4),
                       severity, takenIn(lane));
        }
    }

    /// Returns false, and writes nothing, if the label would leave the chart or touch something in `taken`.
    bool writeLabel(const std::string& words, double left, double middle, Severity severity, std::vector<Extent>& taken)
    {
        const Extent box{left, left + textWidth(words, kChartFontSize) + 8};
        if (box.left < kChartLeft || box.right > kPictureWidth || !reserve(taken, box)) {
            return false;
        }
        out_ += svgBox(box, middle - 8, 16, kPaper.light);
        out_ += svgText((box.left + box.right) / 2, middle + 4, words, coloursOf(severity).foreground.light,
                        R"( text-anchor="middle" font-weight="bold")");
        return true;
    }

    void writePin(const IndexPicture::Pin& pin)
    {
        const bool inChart = pin.file != IndexFile::TxnIndex;
        const double middle = inChart ? std::round(yOf(pin.file, 0.4)) : kChartBottom + kChartPinRow / 2;
        std::vector<Extent>& taken = takenIn(pin.file);

        // The label goes to the right of the pin, or else to its left. In the chart it can also go one row up.
        const std::string words = (pin.file == IndexFile::TxnIndex ? ".txnindex: " : "") + language_.text(pin.label);
        const bool isBeside =
            writeLabel(words, pin.x + 7, middle, pin.severity, taken) ||
            writeLabel(words, pin.x - textWidth(words, kChartFontSize) - 15, middle, pin.severity, taken);
        if (!isBeside && inChart) {
            writeLabel(words, pin.x - textWidth(words, kChartFontSize) / 2 - 4, middle - 18, pin.severity, above_);
        }

        // The pin is a diamond on a blank background.
        reserve(taken, {pin.x - 6, pin.x + 6});
        out_ += svgBox({pin.x - 8, pin.x + 8}, middle - 8, 16, kPaper.light);
        out_ += fmt::format(R"(<path d="M{:.1f} {}l6 6l-6 6l-6 -6z" fill="#{:06X}"/>)", pin.x, middle - 6,
                            coloursOf(pin.severity).foreground.light);
    }

    const ReportIndexes& indexes_;
    const IndexPicture& picture_;
    const ReportLanguage& language_;
    std::array<std::vector<Extent>, kIndexFiles.size()> taken_; // by labels and pins, in each lane
    std::vector<Extent> above_;                                 // by labels in the upper row of the chart
    std::string out_;
};

} // namespace

void readIndexPicture(ReportIndexes& indexes, const PartitionDir& partition, const Settings& settings, bool isChecked,
                      std::uint64_t limitBytes, const RunContext& context)
{
    constexpr std::size_t kMostPins = 100;
    constexpr std::size_t kBuckets = 2000; // shared among the segments
    constexpr std::uint64_t kLogBytesWithoutSummary = std::uint64_t{256} << 20;

    const std::vector<SegmentIndexHealth>& segments = indexes.health.segments;
    std::vector<std::optional<IndexProfile>> profiles(segments.size());
    ProfileRequest request{
        .buckets = kBuckets / segments.size() + 2, .compares = isChecked, .mostLogBytes = kLogBytesWithoutSummary};
    std::uint64_t bytes = 0;
    for (std::size_t row = 0; row < segments.size(); ++row) {
        const SegmentIndexHealth& each = segments[row];
        bytes += each.of(IndexFile::OffsetIndex).entries * (kOffsetEntryBytes + kTimeEntryBytes);
        if (bytes > limitBytes && !each.of(each.worstFile()).hasProblem()) {
            continue;
        }
        if (Result<IndexProfile> profile = indexProfile(partition, each, settings, request, context)) {
            request.mostLogBytes -= profile.value().logBytesRead;
            profiles[row] = std::move(profile).value();
        }
    }
    const auto profileOf = [&profiles](std::size_t row) { return profiles[row] ? &*profiles[row] : nullptr; };
    indexes.interval = settings.indexIntervalBytes;
    indexes.verdicts = judgeDensity(indexes.health, profileOf);

    const IndexAxis axis{.from = segments.front().base.value,
                         .to = segments.back().end.value,
                         .left = kChartLeft,
                         .right = kPictureWidth,
                         .pixelOf = [&indexes](std::int64_t offset) { return chartPixelOf(indexes.health, offset); },
                         .labelWidth = 56};
    indexes.picture = indexPicture(indexes.health, profileOf, indexes.verdicts.stalls, indexes.interval, axis);
    // The pins are sorted worst first.
    indexes.picture.pins.resize(std::min(indexes.picture.pins.size(), kMostPins));
}

std::shared_ptr<const ReportIndexes> readIndexes(const Report& report, const ReportPartition& partition,
                                                 const ReportInput& input)
{
    const ReportFiles& files = *partition.files;
    std::vector<Finding> findings;
    findings.reserve(partition.findings.size());
    for (const ReportFinding& each : partition.findings) {
        findings.push_back(each.finding);
    }
    ReportIndexes indexes{indexHealth(files.partition, files.glances, files.logEnd, findings)};
    const std::vector<SegmentIndexHealth>& segments = indexes.health.segments;
    const bool hasNoRecords = segments.empty() || segments.back().end <= segments.front().base;
    const bool isHealthyAmongSeveral = report.partitions.size() > 1 && indexes.health.faulty == 0;
    if (hasNoRecords || isHealthyAmongSeveral) {
        return nullptr;
    }

    nameCopiedIndexes(indexes.health, files.partition);
    readIndexPicture(indexes, files.partition, settingsOf(report, partition), report.depth != Depth::Glance,
                     input.limitBytes(), input.context);
    indexes.gaps = readReportGaps(files.partition, indexes.health, indexes.interval, input.context);
    return std::make_shared<const ReportIndexes>(std::move(indexes));
}

std::string indexChartSvg(const ReportIndexes& indexes, const ReportLanguage& language)
{
    return IndexChartWriter(indexes, language).write();
}

SheetTable indexTable(const ReportIndexes& indexes)
{
    SheetTable table{
        "indexes", TR("Index files with a problem"), {TR("Segment"), TR("File"), TR("State"), TR("Detail")}};
    for (const SegmentIndexHealth& segment : indexes.health.segments) {
        for (const IndexFile kind : kIndexFiles) {
            if (const IndexFileHealth& file = segment.of(kind); file.hasProblem()) {
                const auto remark = indexes.verdicts.remarks.find(segment.base);
                const bool hasRemark = remark != indexes.verdicts.remarks.end() && kind == segment.worstFile();
                const Text& detail = hasRemark ? remark->second.detail : file.detail;
                table.rows.push_back({{arg::number(segment.base.value), arg::name(suffixOf(kind)), file.headline,
                                       detail.empty() ? SheetCell() : SheetCell(detail)}});
            }
        }
    }
    return table;
}

} // namespace core
