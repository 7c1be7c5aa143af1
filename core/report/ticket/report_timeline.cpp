#include "core/report/ticket/report_timeline.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <fmt/format.h>
#include <map>
#include <set>

#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

constexpr double kRowsTop = 22;
constexpr double kRowHeight = 26;
constexpr double kRowPitch = 33;
constexpr double kNarrowest = 5; // of a range, however few offsets it has

// In the order of Harm.
constexpr auto kHarmLooks = std::to_array<HarmLook>({
    {Severity::Wrong, "-", CORE_TEXT("core", "faulty index"), ""},
    {Severity::Degraded, "|", CORE_TEXT("core", "blocked"), CORE_TEXT("core", "%1 blocked")},
    {Severity::Wrong, "\\", CORE_TEXT("core", "diverged"), CORE_TEXT("core", "%1 diverged")},
    {Severity::Loss, "/", CORE_TEXT("core", "at risk"), CORE_TEXT("core", "%1 at risk")},
    {Severity::Loss, "", CORE_TEXT("core", "missing"), CORE_TEXT("core", "%1 missing")},
    {Severity::Wrong, "/\\", CORE_TEXT("core", "corrupt"), CORE_TEXT("core", "%1 corrupt")},
});

std::string harmBox(Harm harm, Extent box, double top, double height)
{
    return hatchedBox(harmLook(harm).hatch, harmLook(harm).colours, box, top, height);
}

class TimelineWriter {
public:
    TimelineWriter(std::span<const TimelineRow> rows, const ReportLanguage& language)
        : rows_(rows)
        , language_(language)
    {
        for (const TimelineRow& row : rows) {
            left_ = std::clamp(textWidth(language.text(row.name), 13) + 14, left_, kPictureWidth / 3);
            axis_.insert({{row.from, 0}, {row.to, 0}});
            for (const HarmedRange& range : row.ranges) {
                axis_.insert({{range.from, 0}, {range.endKnown ? range.to : range.from, 0}});
            }
        }
    }

    std::string write(const std::string& partition, std::span<const GroupMark> groups)
    {
        if (axis_.size() < 2) {
            return {};
        }
        layOutAxis();
        double top = kRowsTop;
        for (const TimelineRow& row : rows_) {
            writeRow(row, top);
            top += kRowPitch;
        }
        top = writeGroups(groups, top);
        writeCaption(partition, top + 10);
        const Text title = sentence(CORE_TEXT("core", "Timeline of %1"), {arg::name(partition)});
        return svgPicture(language_.text(title), top + 16, out_);
    }

private:
    /// The width of a stretch follows the logarithm of its offsets, so 20 records among millions stay visible.
    void layOutAxis()
    {
        for (auto each = std::next(axis_.begin()); each != axis_.end(); ++each) {
            const auto& [offset, at] = *std::prev(each);
            each->second = at + std::log1p(static_cast<double>(each->first - offset));
        }
        const double all = axis_.rbegin()->second;
        for (auto& [offset, at] : axis_) {
            at = left_ + at / all * (kPictureWidth - left_ - 1);
        }
        std::vector<Extent> taken;
        const auto tick = [&](std::int64_t offset) {
            const std::string label = language_.text(sentence("%1", {arg::offset(offset)}));
            const double half = textWidth(label, 11) / 2;
            const double middle = std::clamp(x(offset), left_ + half, kPictureWidth - half);
            if (reserve(taken, {middle - half, middle + half})) {
                text(middle, kRowsTop - 9, label, kQuietInk.light, R"( text-anchor="middle")");
                line(x(offset), kRowsTop - 6, 4, kQuietInk.light);
            }
        };
        tick(axis_.rbegin()->first);
        for (const auto& [offset, at] : axis_) {
            tick(offset);
        }
    }

    double x(std::int64_t offset) const
    {
        const auto next = axis_.lower_bound(std::min(offset, axis_.rbegin()->first));
        if (next == axis_.begin() || offset >= next->first) {
            return next->second;
        }
        const auto before = std::prev(next);
        return before->second + (next->second - before->second) * static_cast<double>(offset - before->first) /
                                    static_cast<double>(next->first - before->first);
    }

    Extent extentOf(const HarmedRange& range) const
    {
        const double left = std::min(x(range.from), kPictureWidth - 1 - kNarrowest);
        return {left, std::max(range.endKnown ? x(range.to) : 0, left + (range.endKnown ? 1 : 2) * kNarrowest)};
    }

    void text(double at, double baseline, const std::string& words, std::uint32_t colour, const char* attributes = "")
    {
        out_ += svgText(at, baseline, words, colour, attributes);
    }

    void line(double at, double top, double height, std::uint32_t colour)
    {
        out_ += fmt::format(R"(<path d="M{:.1f} {}v{}" stroke="#{:06X}"/>)", at, top, height, colour);
    }

    void writeRow(const TimelineRow& row, double top)
    {
        text(0, top + 17.5, language_.text(row.name), kInk.light, R"( font-size="13")");
        if (row.to > row.from) {
            out_ += svgBox({x(row.from), x(row.to)}, top, kRowHeight, kIntact.light);
        }
        double last = x(row.from);
        for (const Offset base : row.segments) {
            if (base.value < row.to && x(base.value) > last + kNarrowest) {
                last = x(base.value);
                line(last, top, kRowHeight, kPaper.light);
            }
        }
        for (const HarmedRange& range : row.ranges) {
            out_ += harmBox(range.harm, extentOf(range), top, kRowHeight);
        }
        std::vector<Extent> taken;
        for (auto range = row.ranges.rbegin(); range != row.ranges.rend(); ++range) {
            if (!range->endKnown || !writeLabel(*range, row, top, taken)) {
                unlabelled_.insert(range->harm);
            }
            taken.push_back(extentOf(*range)); // it hides what was painted before it
        }
    }

    /// In the range if there is room, or else beside it, where it cannot be taken for the label of a neighbour.
    bool writeLabel(const HarmedRange& range, const TimelineRow& row, double top, std::vector<Extent>& taken)
    {
        const HarmLook& look = harmLook(range.harm);
        const bool counted = look.counted[0] != '\0';
        const std::string label =
            language_.text(sentence(counted ? look.counted : look.name, {arg::count(range.to - range.from)}));
        const double width = textWidth(label, 11) + 8;
        const Extent box = extentOf(range);
        const bool fits = box.right - box.left > width + 4;
        for (const double left : fits ? std::array{(box.left + box.right - width) / 2, box.right - width - 4}
                                      : std::array{box.left - width - 4, box.right + 4}) {
            const auto isUnder = [&](const HarmedRange& other) {
                return (other.to <= range.from || other.from >= range.to) && left < extentOf(other).right &&
                       extentOf(other).left < left + width;
            };
            if (std::ranges::none_of(row.ranges, isUnder) && left >= left_ && left + width <= kPictureWidth &&
                reserve(taken, {left, left + width})) {
                out_ += svgBox({left, left + width}, top + 5, 16, kPaper.light);
                text(left + width / 2, top + 17, label, coloursOf(look.colours).foreground.light,
                     R"( text-anchor="middle" font-weight="bold")");
                return true;
            }
        }
        return false;
    }

    /// Each label gets a line of its own. An offset outside the log is marked at its edge. Returns the next free top.
    double writeGroups(std::span<const GroupMark> groups, double top)
    {
        constexpr double kLinePitch = 15;
        constexpr std::size_t kLongestName = 40;
        const double foot = top - (kRowPitch - kRowHeight);
        for (const GroupMark& mark : groups) {
            const double at = x(mark.offset);
            const std::size_t space =
                mark.group.size() > kLongestName ? mark.group.find_last_of("-_. ", kLongestName) : std::string::npos;
            const std::string name = space == std::string::npos ? mark.group : mark.group.substr(0, space) + "...";
            const std::string label = language_.text(sentence(
                mark.others > 0 ? CORE_TEXT("core", "Group %1 and %3 more continue at %2")
                                : CORE_TEXT("core", "Group %1 continues at %2"),
                {arg::name(name), arg::offset(mark.offset), arg::count(static_cast<std::int64_t>(mark.others))}));
            line(at, kRowsTop - 2, foot - kRowsTop + 4, kGroupInk.light);
            out_ += fmt::format(R"(<path d="M{:.1f} {}l4 7h-8z" fill="#{:06X}"/>)", std::min(at, kPictureWidth - 4),
                                top, kGroupInk.light);
            const bool fitsRight = at + 8 + textWidth(label, 11) <= kPictureWidth || at < kPictureWidth / 2;
            text(at + (fitsRight ? 8 : -10), top + 8, label, kGroupInk.light, fitsRight ? "" : R"( text-anchor="end")");
            top += kLinePitch;
        }
        return top;
    }

    void writeCaption(const std::string& partition, double baseline)
    {
        const char* const caption =
            axis_.size() > 2 ? CORE_TEXT("core", "Offsets of %1, not to scale") : CORE_TEXT("core", "Offsets of %1");
        text(left_, baseline, language_.text(sentence(caption, {arg::name(partition)})), kQuietInk.light);
        double at = kPictureWidth;
        for (const Harm harm : unlabelled_) {
            const std::string name = language_.text(sentence(harmLook(harm).name));
            at -= textWidth(name, 11) + 28;
            out_ += harmBox(harm, {at, at + 16}, baseline - 10, 12);
            text(at + 21, baseline, name, kQuietInk.light);
        }
    }

    std::span<const TimelineRow> rows_;
    const ReportLanguage& language_;
    double left_ = 72;
    std::map<std::int64_t, double> axis_; // where something begins or ends
    std::set<Harm> unlabelled_;
    std::string out_;
};

} // namespace

const HarmLook& harmLook(Harm harm)
{
    return kHarmLooks.at(static_cast<std::size_t>(harm));
}

std::vector<HarmedRange> joinedRanges(std::vector<HarmedRange> ranges)
{
    std::ranges::sort(ranges, {},
                      [](const HarmedRange& range) { return std::tuple(range.harm, range.from, range.to); });
    std::vector<HarmedRange> joined;
    for (const HarmedRange& range : ranges) {
        if (joined.empty() || joined.back().harm != range.harm || joined.back().to < range.from) {
            joined.push_back(range);
        } else if (range.to > joined.back().to) {
            joined.back().to = range.to;
            joined.back().endKnown = range.endKnown;
        }
    }
    return joined;
}

std::string timelineSvg(const std::string& partition, std::span<const TimelineRow> rows,
                        std::span<const GroupMark> groups, const ReportLanguage& language)
{
    constexpr std::size_t kMaxRows = 9;
    constexpr std::size_t kMaxRanges = 200;
    std::vector<TimelineRow> shown(rows.begin(), rows.end());
    if (shown.size() > kMaxRows) {
        std::stable_partition(shown.begin(), shown.end(), [](const TimelineRow& row) { return !row.ranges.empty(); });
        shown.resize(kMaxRows);
    }
    for (TimelineRow& row : shown) {
        row.ranges.resize(std::min(row.ranges.size(), kMaxRanges));
    }
    return TimelineWriter(shown, language).write(partition, groups);
}

std::string swatchSvg(Harm harm)
{
    return R"(<svg class="swatch" xmlns="http://www.w3.org/2000/svg" aria-hidden="true" viewBox="0 0 18 14">)" +
           harmBox(harm, {1, 17}, 1, 12) + "</svg>";
}

std::string darkPictureRules()
{
    std::vector<ThemedColour> colours = {kPaper, kInk, kQuietInk, kIntact, kGroupInk, kChartBar};
    for (const Severity severity : {Severity::Loss, Severity::Wrong, Severity::Degraded}) {
        colours.insert(colours.end(), {coloursOf(severity).foreground, coloursOf(severity).background});
    }
    std::string css;
    for (const ThemedColour& colour : colours) {
        css += fmt::format(R"([fill="#{0:06X}"]{{fill:#{1:06X}}}[stroke="#{0:06X}"]{{stroke:#{1:06X}}})", colour.light,
                           colour.dark);
    }
    return css;
}

} // namespace core
