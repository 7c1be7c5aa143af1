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
        out_ += svgText(kPictureWidth, 12, fmt::format("- - index.interval.bytes {}", indexes_.interval), intervalInk(),
                        R"( text-anchor="end")");
        writeAxes();
        for (const IndexPicture::Bar& bar : picture_.bars) {
            writeBar(bar, yOf(bar.bytes), kChartBottom, kChartBar.light);
        }
        for (const IndexPicture::Bar& tick : picture_.times) {
            writeBar(tick, kChartBottom + 6, kChartBottom + 15, kChartBar.light);
        }
        for (const IndexPicture::Box& box : picture_.boxes) {
            writeBox(box);
        }
        out_ += fmt::format(R"(<path d="M{} {:.1f}H{}" stroke="#{:06X}" stroke-dasharray="4 3"/>)", kChartLeft,
                            yOf(indexes_.interval), kPictureWidth, intervalInk());
        for (const IndexPicture::Pin& pin : picture_.pins) {
            writePin(pin);
        }
        return svgPicture(title, kChartBottom + kChartLane * (taken_.back().empty() ? 1 : 2) + 4, out_);
    }

private:
    static std::uint32_t intervalInk() { return coloursOf(Severity::Loss).foreground.light; }
    double yOf(std::int64_t bytes) const
    {
        return std::round(kChartBottom - picture_.heightOf(bytes) * (kChartBottom - kChartTop));
    }
    std::string translated(const TextArg& value) const { return language_.text(cell::asText(value)); }

    void writeAxes()
    {
        const std::int64_t step = picture_.ceiling / picture_.floor > 4096 ? 16 : 4;
        for (std::int64_t bytes = picture_.ceiling; bytes > picture_.floor; bytes /= step) {
            out_ += svgText(kChartLeft - 6, yOf(bytes) + 4, powerText(bytes), kQuietInk.light, R"( text-anchor="end")");
        }
        out_ +=
            svgText(0, kChartBottom + 15, language_.text(sentence(CORE_TEXT("core", "Time index"))), kQuietInk.light);
        out_ += svgText(0, kChartTop - 14, language_.text(sentence(CORE_TEXT("core", "Segment"))), kQuietInk.light);
        const double from = static_cast<double>(indexes_.health.segments.front().base.value);
        const double span = static_cast<double>(indexes_.health.segments.back().end.value) - from;
        double free = 0;
        for (const SegmentIndexHealth& segment : indexes_.health.segments) {
            const double x =
                kChartLeft + (static_cast<double>(segment.base.value) - from) / span * (kPictureWidth - kChartLeft);
            const std::string base = translated(arg::offset(segment.base.value));
            if (x >= free && x + textWidth(base, 11) + 3 <= kPictureWidth) {
                out_ += fmt::format(R"(<path d="M{:.1f} {}V{}" stroke="#{:06X}"/>)", x, kChartTop - 24, kChartBottom,
                                    kIntact.light);
                out_ += svgText(x + 3, kChartTop - 14, base, kQuietInk.light);
                free = x + textWidth(base, 11) + 16;
            }
        }
    }

    void writeBar(const IndexPicture::Bar& bar, double top, double bottom, std::uint32_t colour)
    {
        using Kind = IndexPicture::Bar::Kind;
        out_ += fmt::format(R"(<path d="M{:.0f} {}V{:.0f}H{:.0f}V{}z" fill="#{:06X}"/>)", bar.left, bottom, top,
                            bar.right, bottom,
                            bar.kind == Kind::Wrong       ? coloursOf(Severity::Wrong).foreground.light
                            : bar.kind == Kind::Estimated ? kIntact.light
                                                          : colour);
    }

    void writeBox(const IndexPicture::Box& box)
    {
        out_ += hatchedBox("/", box.severity, {box.left, box.right}, yOf(box.bytes), kChartBottom - yOf(box.bytes));
        if (!box.label.empty()) {
            const std::string words = language_.text(box.label);
            writeLabel(words, (box.left + box.right - textWidth(words, 11) - 8) / 2, (kChartTop + kChartBottom) / 2,
                       box.severity, taken_.front());
        }
    }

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
        const double middle =
            lane == 0 ? (kChartTop + kChartBottom) / 2 : kChartBottom + kChartLane * (static_cast<double>(lane) - 0.5);
        std::vector<Extent>& taken = taken_.at(lane);
        const std::string words = (pin.file == IndexFile::TxnIndex ? ".txnindex: " : "") + language_.text(pin.label);
        // Where its own row is taken, a label of the offset index goes one row up.
        if (!writeLabel(words, pin.x + 7, middle, pin.severity, taken) &&
            !writeLabel(words, pin.x - textWidth(words, 11) - 15, middle, pin.severity, taken) && lane == 0) {
            writeLabel(words, pin.x - textWidth(words, 11) / 2 - 4, middle - 18, pin.severity, above_);
        }
        reserve(taken, {pin.x - 6, pin.x + 6});
        out_ += lane == 0 ? "" : svgBox({pin.x - 8, pin.x + 8}, middle - 8, 16, kPaper.light);
        out_ += fmt::format(R"(<path d="M{:.1f} {}l6 6l-6 6l-6 -6z" fill="#{:06X}"/>)", pin.x, middle - 6,
                            coloursOf(pin.severity).foreground.light);
    }

    const ReportIndexes& indexes_;
    const IndexPicture& picture_;
    const ReportLanguage& language_;
    std::array<std::vector<Extent>, kIndexFiles.size()> taken_;
    std::vector<Extent> above_;
    std::string out_;
};

} // namespace

void readIndexPicture(ReportIndexes& indexes, const PartitionDir& partition, std::uint64_t limitBytes,
                      const RunContext& context)
{
    constexpr std::size_t kMostPins = 100;
    const std::vector<SegmentIndexHealth>& segments = indexes.health.segments;
    std::vector<std::optional<IndexProfile>> profiles(segments.size());
    std::uint64_t bytes = 0;
    for (std::size_t row = 0; row < segments.size(); ++row) {
        const SegmentIndexHealth& each = segments[row];
        const Segment* const segment = partition.segment(each.base);
        bytes += each.files.front().entries * kOffsetEntryBytes;
        if (segment != nullptr && (bytes <= limitBytes || each.files.front().hasProblem())) {
            Result<IndexProfile> profile =
                indexProfile(partition, *segment, each.end, each.base, each.end, 2000 / segments.size() + 2, context);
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
    if (segments.empty() || segments.back().end <= segments.front().base ||
        (report.partitions.size() > 1 && indexes.health.faulty == 0)) {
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
                table.rows.push_back({{cell::offset(segment.base), arg::name(suffixOf(kind)), file.headline,
                                       file.detail.empty() ? SheetCell() : SheetCell(file.detail)}});
            }
        }
    }
    return table;
}

} // namespace core
