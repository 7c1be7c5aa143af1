// Shows how far apart the offset index entries of a partition are, which is how many bytes a fetch must scan.
//   1. readIndexes() sorts the findings of the check by segment and index file (IndexHealth).
//   2. readIndexPicture() reads the offset indexes, condenses each into buckets of offsets (IndexProfile), and has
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

constexpr double kChartLeft = 72;
constexpr double kChartTop = 44;
constexpr double kChartBottom = 144;
constexpr double kChartLane = 20;

/// A power of two, without decimals.
std::string powerText(std::int64_t bytes)
{
    constexpr std::array kUnits = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};
    std::size_t unit = 0;
    for (; bytes >= 1024; bytes /= 1024) {
        ++unit;
    }
    return fmt::format("{} {}", bytes, kUnits.at(unit));
}

/// Draws an IndexPicture as SVG. Offsets run from left to right, and there is a lane for each kind of index file:
///
///   offset index       the chart itself: bars of the bytes between two entries, on a logarithmic scale
///   time index         a row of ticks below the chart
///   transaction index  a further row, only if it has a pin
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
        const std::string title = language_.text(sentence(CORE_TEXT("core", "Bytes a fetch must scan")));
        out_ += svgText(0, 12, title, kInk.light, R"( font-size="13" font-weight="bold")");
        out_ += svgText(kPictureWidth, 12,
                        translated(arg::name(fmt::format("- - index.interval.bytes {}", indexes_.interval))),
                        intervalInk(), R"( text-anchor="end")");
        writeAxes();

        for (const IndexPicture::Bar& bar : picture_.bars) {
            writeBar(bar, yOf(bar.bytes), kChartBottom, kChartBar.light);
        }
        for (const IndexPicture::Bar& tick : picture_.times) {
            writeBar(tick, kChartBottom + 6, kChartBottom + 15, kChartBar.light);
        }
        for (const IndexPicture::Hole& hole : picture_.holes) {
            out_ += fmt::format(
                R"(<path d="M{:.0f} {}V{}H{:.0f}V{}z" fill="none" stroke="#{:06X}" stroke-dasharray="3 2"/>)",
                hole.left, kChartBottom, kChartTop, hole.right, kChartBottom,
                hole.isLoss ? coloursOf(Severity::Loss).foreground.light : kQuietInk.light);
        }
        for (const IndexPicture::Box& box : picture_.boxes) {
            writeBox(box);
        }

        // The line of index.interval.bytes and the pins are drawn over the bars.
        out_ += fmt::format(R"(<path d="M{} {:.1f}H{}" stroke="#{:06X}" stroke-dasharray="4 3"/>)", kChartLeft,
                            yOf(indexes_.interval), kPictureWidth, intervalInk());
        for (const IndexPicture::Pin& pin : picture_.pins) {
            writePin(pin);
        }

        const int lanesBelow = takenIn(IndexFile::TxnIndex).empty() ? 1 : 2;
        return svgPicture(title, kChartBottom + kChartLane * lanesBelow + 4, out_);
    }

private:
    static std::uint32_t intervalInk() { return coloursOf(Severity::Loss).foreground.light; }
    double yOf(std::int64_t bytes) const
    {
        return std::round(kChartBottom - picture_.heightOf(bytes) * (kChartBottom - kChartTop));
    }
    std::string translated(const TextArg& value) const { return language_.text(cell::asText(value)); }
    std::vector<Extent>& takenIn(IndexFile lane) { return taken_.at(static_cast<std::size_t>(lane)); }

    void writeAxes()
    {
        // Floor and ceiling are powers of four. A scale with more than six of them labels only every second one.
        const std::int64_t step = picture_.ceiling / picture_.floor > 4096 ? 16 : 4;
        for (std::int64_t bytes = picture_.ceiling; bytes > picture_.floor; bytes /= step) {
            out_ += svgText(kChartLeft - 6, yOf(bytes) + 4, translated(arg::name(powerText(bytes))), kQuietInk.light,
                            R"( text-anchor="end")");
        }
        out_ +=
            svgText(0, kChartBottom + 15, language_.text(sentence(CORE_TEXT("core", "Time index"))), kQuietInk.light);
        out_ += svgText(0, kChartTop - 14, language_.text(sentence(CORE_TEXT("core", "Segment"))), kQuietInk.light);

        // A segment gets a line and its base offset if the label has room.
        const double from = static_cast<double>(indexes_.health.segments.front().base.value);
        const double span = static_cast<double>(indexes_.health.segments.back().end.value) - from;
        double freeFrom = 0;
        for (const SegmentIndexHealth& segment : indexes_.health.segments) {
            const double x =
                kChartLeft + (static_cast<double>(segment.base.value) - from) / span * (kPictureWidth - kChartLeft);
            const std::string base = translated(arg::number(segment.base.value));
            if (x >= freeFrom && x + textWidth(base, 11) + 3 <= kPictureWidth) {
                out_ += fmt::format(R"(<path d="M{:.1f} {}V{}" stroke="#{:06X}"/>)", x, kChartTop - 24, kChartBottom,
                                    kIntact.light);
                out_ += svgText(x + 3, kChartTop - 14, base, kQuietInk.light);
                freeFrom = x + textWidth(base, 11) + 16;
            }
        }
    }

    void writeBar(const IndexPicture::Bar& bar, double top, double bottom, std::uint32_t colour)
    {
        using Kind = IndexPicture::Bar::Kind;
        // An estimated bar is the average that follows from the file sizes.
        if (bar.kind == Kind::Wrong) {
            colour = coloursOf(Severity::Wrong).foreground.light;
        } else if (bar.kind == Kind::Estimated) {
            colour = kIntact.light;
        }
        out_ += fmt::format(R"(<path d="M{:.0f} {}V{:.0f}H{:.0f}V{}z" fill="#{:06X}"/>)", bar.left, bottom, top,
                            bar.right, bottom, colour);
    }

    void writeBox(const IndexPicture::Box& box)
    {
        out_ += hatchedBox("/", box.severity, {box.left, box.right}, yOf(box.bytes), kChartBottom - yOf(box.bytes));
        if (!box.label.empty()) {
            const std::string words = language_.text(box.label);
            writeLabel(words, (box.left + box.right - textWidth(words, 11) - 8) / 2, (kChartTop + kChartBottom) / 2,
                       box.severity, takenIn(IndexFile::OffsetIndex));
        }
    }

    /// Returns false, and writes nothing, if the label would leave the chart or touch something in `taken`.
    bool writeLabel(const std::string& words, double left, double middle, Severity severity, std::vector<Extent>& taken)
    {
        const Extent box{left, left + textWidth(words, 11) + 8};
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
        const auto lane = static_cast<std::size_t>(pin.file);
        const bool inChart = pin.file == IndexFile::OffsetIndex;
        const double middle =
            inChart ? (kChartTop + kChartBottom) / 2 : kChartBottom + kChartLane * (static_cast<double>(lane) - 0.5);
        std::vector<Extent>& taken = takenIn(pin.file);

        // The label goes to the right of the pin, or else to its left. In the chart it can also go one row up.
        const std::string words = (pin.file == IndexFile::TxnIndex ? ".txnindex: " : "") + language_.text(pin.label);
        const bool isBeside = writeLabel(words, pin.x + 7, middle, pin.severity, taken) ||
                              writeLabel(words, pin.x - textWidth(words, 11) - 15, middle, pin.severity, taken);
        if (!isBeside && inChart) {
            writeLabel(words, pin.x - textWidth(words, 11) / 2 - 4, middle - 18, pin.severity, above_);
        }

        // The pin is a diamond. Below the chart, it gets a blank background first.
        reserve(taken, {pin.x - 6, pin.x + 6});
        if (!inChart) {
            out_ += svgBox({pin.x - 8, pin.x + 8}, middle - 8, 16, kPaper.light);
        }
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

void readIndexPicture(ReportIndexes& indexes, const PartitionDir& partition, std::uint64_t limitBytes,
                      const RunContext& context)
{
    constexpr std::size_t kMostPins = 100;
    constexpr std::size_t kBuckets = 2000; // shared among the segments

    const std::vector<SegmentIndexHealth>& segments = indexes.health.segments;
    std::vector<std::optional<IndexProfile>> profiles(segments.size());
    std::uint64_t bytes = 0;
    for (std::size_t row = 0; row < segments.size(); ++row) {
        const SegmentIndexHealth& each = segments[row];
        const Segment* const segment = partition.segment(each.base);
        const IndexFileHealth& offsetIndex = each.of(IndexFile::OffsetIndex);
        bytes += offsetIndex.entries * kOffsetEntryBytes;
        if (segment != nullptr && (bytes <= limitBytes || offsetIndex.hasProblem())) {
            Result<IndexProfile> profile = indexProfile(partition, *segment, each.end, each.base, each.end,
                                                        kBuckets / segments.size() + 2, context);
            profiles[row] = profile ? std::optional(std::move(profile).value()) : std::nullopt;
        }
    }

    const std::int64_t from = segments.front().base.value;
    const std::int64_t to = segments.back().end.value;
    const auto pixelOf = [from, to](std::int64_t offset) {
        return kChartLeft +
               static_cast<double>(offset - from) / static_cast<double>(to - from) * (kPictureWidth - kChartLeft);
    };
    indexes.picture = indexPicture(
        indexes.health, [&profiles](std::size_t row) { return profiles[row] ? &*profiles[row] : nullptr; },
        indexes.interval,
        {.from = from, .to = to, .left = kChartLeft, .right = kPictureWidth, .pixelOf = pixelOf, .labelWidth = 56});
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
    indexes.interval = settingsOf(report, partition).indexIntervalBytes;
    readIndexPicture(indexes, files.partition, input.limitBytes(), input.context);
    return std::make_shared<const ReportIndexes>(std::move(indexes));
}

std::string indexChartSvg(const ReportIndexes& indexes, const ReportLanguage& language)
{
    return IndexChartWriter(indexes, language).write();
}

SheetTable indexTable(const ReportIndexes& indexes)
{
    SheetTable table{"indexes",
                     CORE_TEXT("core", "Index files with a problem"),
                     {CORE_TEXT("core", "Segment"), CORE_TEXT("core", "File"), CORE_TEXT("core", "State"),
                      CORE_TEXT("core", "Detail")}};
    for (const SegmentIndexHealth& segment : indexes.health.segments) {
        for (const IndexFile kind : kIndexFiles) {
            if (const IndexFileHealth& file = segment.of(kind); file.hasProblem()) {
                table.rows.push_back({{arg::number(segment.base.value), arg::name(suffixOf(kind)), file.headline,
                                       file.detail.empty() ? SheetCell() : SheetCell(file.detail)}});
            }
        }
    }
    return table;
}

} // namespace core
