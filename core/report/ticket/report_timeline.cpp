#include "core/report/ticket/report_timeline.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <set>

#include "core/diagnosis/offsets/account_text.h"
#include "core/report/plan/damaged_records.h"
#include "core/report/ticket/figure_svg.h"
#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

constexpr double kRowsTop = 22;
constexpr double kRowHeight = 32;
constexpr double kRowGap = 8;
constexpr double kSumPitch = 19;
constexpr double kNarrowest = 7; // of a range, however few offsets it has
constexpr double kDeletedWidth = 58;
constexpr double kFarthestLabel = 140; // from its range
constexpr double kLabelSize = 12;
constexpr const char* kLabelStyle = R"( text-anchor="middle" font-size="12" font-weight="bold")";
constexpr std::size_t kMostRanges = 200; // of a row
constexpr ThemedColour kDeletedFill = {0xE7EAEF, 0x252B35};

// In the order of Harm.
constexpr auto kHarmLooks = std::to_array<HarmLook>({
    {Severity::Wrong, "-", TR("faulty index"), ""},
    {Severity::Degraded, "|", TR("blocked"), TR("%1 blocked")},
    {Severity::Wrong, "\\", TR("diverged"), TR("diverged offsets: %1")},
    {Severity::Loss, "/", TR("at risk"), TR("%1 at risk")},
    {Severity::Loss, "", TR("missing"), TR("%1 missing")},
    {Severity::Wrong, "/\\", TR("corrupt"), TR("%1 corrupt")},
    {Severity::Loss, "-|", TR("unreadable"), TR("%1 unreadable")},
});

std::string harmBox(Harm harm, Extent box, double top, double height)
{
    return hatchedBox(harmLook(harm).hatch, harmLook(harm).colours, box, top, height);
}

std::uint32_t inkOf(OffsetState state)
{
    switch (state) {
    case OffsetState::Corrupt:
        return coloursOf(Severity::Wrong).foreground.light;
    case OffsetState::Unreadable:
    case OffsetState::Missing:
    case OffsetState::GivenUp:
        return coloursOf(Severity::Loss).foreground.light;
    default:
        return state == OffsetState::Readable ? kInk.light : kQuietInk.light;
    }
}

std::string stateBox(OffsetState state, Extent box, double top, double height)
{
    switch (state) {
    case OffsetState::Corrupt:
        return harmBox(Harm::Corrupt, box, top, height);
    case OffsetState::Unreadable:
        return harmBox(Harm::Unreadable, box, top, height);
    case OffsetState::Missing:
        return harmBox(Harm::Missing, box, top, height);
    case OffsetState::GivenUp:
        return svgBox(box, top, height, inkOf(state));
    case OffsetState::Readable:
    case OffsetState::Present:
        return svgBox(box, top, height, kIntact.light);
    default:
        return svgBox(box, top, height, kDeletedFill.light);
    }
}

/// A circle of 14 by 14.
std::string tickMark(double left, double top)
{
    return fmt::format(
        R"(<circle cx="{0:.1f}" cy="{1:.1f}" r="6.3" fill="#{2:06X}" stroke="#{3:06X}" stroke-width="1.3"/>)"
        R"(<path d="M{0:.1f} {1:.1f}m-3 0l2.2 2.4l3.8-4.6" fill="none" stroke="#{3:06X}" stroke-width="1.4"/>)",
        left + 7, top + 7, kPaper.light, kGroupInk.light);
}

/// Offsets are to scale, except for the deleted beginning and for ranges that would be too narrow to be seen.
class TimelineWriter {
public:
    TimelineWriter(std::span<const TimelineRow> rows, std::span<const RowAccount> accounts,
                   const ReportLanguage& language)
        : rows_(rows)
        , accounts_(accounts)
        , language_(language)
    {
        for (const TimelineRow& row : rows) {
            gutter_ = std::clamp(textWidth(language.text(row.name), 13) + 14, gutter_, kPictureWidth / 3);
            ends_.insert({row.from, row.to});
            for (const HarmedRange& range : row.ranges) {
                starts_.insert(range.from);
                ends_.insert({range.from, range.endKnown ? range.to : range.from});
            }
        }
        for (const RowAccount& each : accounts) {
            hasDeleted_ = hasDeleted_ || each.account.logStart() > Offset{};
            for (const OffsetSet lost = offsetsIn(each.account, OffsetState::GivenUp);
                 const auto& span : lost.spans()) {
                starts_.insert(span.from.value);
                ends_.insert({span.from.value, span.to.value});
            }
        }
        left_ = gutter_ + (hasDeleted_ ? kDeletedWidth : 0);
    }

    std::string write(const std::string& partition, std::span<const GroupMark> groups)
    {
        if (ends_.size() < 2) {
            return {};
        }
        writeAxis();
        double top = kRowsTop;
        for (std::size_t i = 0; i < rows_.size(); ++i) {
            top = writeRow(rows_[i], i < accounts_.size() ? accounts_[i] : RowAccount(), groups, top);
        }
        top = writeGroups(groups, top);
        writeCaption(partition, top + 10);
        const Text title = sentence(TR("Timeline of %1"), {arg::name(partition)});
        return svgPicture(language_.text(title), top + 16, out_);
    }

private:
    void writeAxis()
    {
        std::vector<Extent> taken;
        std::set<std::int64_t> written;
        const auto tick = [&](std::int64_t offset) {
            const std::string label = language_.text(sentence("%1", {arg::offset(offset)}));
            const double half = textWidth(label, 11) / 2;
            const double middle = std::clamp(x(offset), left_ + half, kPictureWidth - half);
            if (written.insert(offset).second && reserve(taken, {middle - half, middle + half})) {
                text(middle, kRowsTop - 9, label, kQuietInk.light, R"( text-anchor="middle")");
                line(x(offset), kRowsTop - 6, 4, kQuietInk.light);
            }
        };
        if (hasDeleted_) {
            text(gutter_, kRowsTop - 9, language_.text(sentence("%1", {arg::offset(0)})), kQuietInk.light);
        }
        tick(*ends_.rbegin());
        tick(*ends_.begin());
        std::ranges::for_each(starts_, tick);
        std::ranges::for_each(ends_, tick);
    }

    double x(std::int64_t offset) const
    {
        const auto first = static_cast<double>(*ends_.begin());
        const double share =
            (static_cast<double>(offset) - first) / std::max(1.0, static_cast<double>(*ends_.rbegin()) - first);
        return left_ + std::clamp(share, 0.0, 1.0) * (kPictureWidth - left_ - 1);
    }

    Extent extentOf(std::int64_t from, std::int64_t to) const
    {
        const double left = std::min(x(from), kPictureWidth - 1 - kNarrowest);
        return {left, std::max(x(to), left + kNarrowest)};
    }

    Extent extentOf(const HarmedRange& range) const
    {
        return extentOf(range.from, range.endKnown ? range.to : range.from);
    }

    void text(double at, double baseline, const std::string& words, std::uint32_t colour, const char* attributes = "")
    {
        out_ += svgText(at, baseline, words, colour, attributes);
    }

    void line(double at, double top, double height, std::uint32_t colour)
    {
        out_ += fmt::format(R"(<path d="M{:.1f} {}v{}" stroke="#{:06X}"/>)", at, top, height, colour);
    }

    /// Returns the top of the next one.
    double writeRow(const TimelineRow& row, const RowAccount& known, std::span<const GroupMark> groups, double top)
    {
        text(0, top + 20.5, language_.text(row.name), kInk.light, R"( font-size="13" font-weight="bold")");
        if (known.account.logStart() > Offset{}) { // a torn edge says that it is not to scale
            out_ +=
                fmt::format(R"(<path d="M{:.1f} {}h{}l-6 4l6 4l-6 4l6 4l-6 4l6 4l-6 4l6 4H{:.1f}z" fill="#{:06X}"/>)",
                            gutter_, top, kDeletedWidth - 3, gutter_, kDeletedFill.light);
        }
        if (row.to > row.from) {
            out_ += svgBox({x(row.from), x(row.to)}, top, kRowHeight, kIntact.light);
        }
        std::vector<Marked> marked;
        for (const HarmedRange& range : row.ranges) {
            const HarmLook& look = harmLook(range.harm);
            out_ += harmBox(range.harm, extentOf(range), top, kRowHeight);
            const Text words =
                sentence(look.counted[0] != '\0' ? look.counted : look.name, {arg::count(range.to - range.from)});
            marked.push_back({extentOf(range), range.endKnown ? words : Text(),
                              coloursOf(look.colours).foreground.light, kPaper.light, range.harm});
        }
        for (const AccountRange& range : known.account.ranges) {
            const bool lost = range.state == OffsetState::GivenUp;
            const bool elsewhere = range.state == OffsetState::Tiered || range.state == OffsetState::NotSent;
            if ((lost || elsewhere) && range.offsets.to.value > *ends_.begin() && marked.size() < 2 * kMostRanges) {
                const Extent box = extentOf(range.offsets.from.value, range.offsets.to.value);
                out_ += stateBox(range.state, box, top, kRowHeight);
                if (lost) {
                    marked.push_back({box, sentence(TR("%1 lost"), {arg::count(range.offsets.size())}),
                                      inkOf(range.state), inkOf(range.state)});
                }
            }
        }
        for (const GroupMark& mark : groups) {
            line(x(mark.offset), top - 2, kRowHeight + 4, kGroupInk.light);
        }
        writeLabels(marked, known.recovered, top);
        return writeSum(known.account, top + kRowHeight) + kRowGap;
    }

    struct Marked {
        Extent box;
        Text words;
        std::uint32_t ink = 0;
        std::uint32_t ground = 0; // of a label inside
        std::optional<Harm> harm = {};
    };

    /// Only in a range without a pattern.
    bool writeInTwoLines(const std::string& label, const Marked& range, double top)
    {
        const std::size_t space = label.find(' ');
        if (range.harm != Harm::Missing || space == std::string::npos) {
            return false;
        }
        const std::array lines{label.substr(0, space), label.substr(space + 1)};
        const auto fits = [&range](const std::string& each) {
            return textWidth(each, kLabelSize) + 8 < range.box.right - range.box.left;
        };
        if (!std::ranges::all_of(lines, fits)) {
            return false;
        }
        for (const std::string& each : lines) {
            text((range.box.left + range.box.right) / 2, top += 13.5, each, range.ink, kLabelStyle);
        }
        return true;
    }

    /// In the range if there is room, or else at the nearest place that hides no other range.
    void writeLabels(const std::vector<Marked>& marked, const OffsetSet& recovered, double top)
    {
        std::vector<Extent> taken;
        const auto isFree = [&](Extent wanted, const Extent& own) {
            const auto isUnder = [&](const Marked& other) {
                const bool around = other.box.left <= own.left && other.box.right >= own.right;
                const bool inside = wanted.left >= other.box.left && wanted.right <= other.box.right;
                return !(around && inside) && wanted.left < other.box.right && other.box.left < wanted.right;
            };
            return std::ranges::none_of(marked, isUnder) && wanted.left >= left_ && wanted.right <= kPictureWidth &&
                   reserve(taken, wanted);
        };
        const auto write = [&](double left, const std::string& label, std::uint32_t ink, std::uint32_t ground) {
            const double width = textWidth(label, kLabelSize) + 6;
            out_ += svgBox({left, left + width}, top + 7, kRowHeight - 14, ground);
            text(left + width / 2, top + 20.5, label, ink, kLabelStyle);
        };
        for (auto each = marked.rbegin(); each != marked.rend(); ++each) {
            const std::string label = each->words.empty() ? "" : language_.text(each->words);
            const double width = textWidth(label, kLabelSize) + 6;
            const Extent box = each->box;
            const bool fits = box.right - box.left > width + 2;
            if (!fits && writeInTwoLines(label, *each, top)) {
                continue;
            }
            std::vector<double> places = {(box.left + box.right - width) / 2, box.right - width - 4};
            places.resize(fits ? places.size() : 0);
            for (double away = 4; !fits && away < kFarthestLabel; away += 8) {
                places.insert(places.end(), {box.right + away, box.left - width - away});
            }
            const auto place = std::ranges::find_if(places, [&](double left) {
                return !label.empty() && isFree({left, left + width}, box);
            });
            if (place != places.end()) {
                const bool onSolid = fits && each->ink == each->ground;
                write(*place, label, onSolid ? kPaper.light : each->ink, fits ? each->ground : kIntact.light);
            } else if (each->harm) {
                unlabelled_.insert(*each->harm);
            }
        }
        const std::span<const OffsetSpan> spans = recovered.spans();
        for (const OffsetSpan& span : spans.first(std::min(spans.size(), kMostRanges))) {
            const std::string label = language_.text(sentence(TR("%1 restored"), {arg::count(span.size())}));
            const double width = textWidth(label, kLabelSize) + 22;
            const Extent box = extentOf(span.from.value, span.to.value);
            const double left =
                std::min(box.left + std::max(-4.0, (box.right - box.left - width) / 2), kPictureWidth - width);
            if (isFree({left, left + width}, box)) {
                out_ += tickMark(left, top + 9);
                write(left + 16, label, kGroupInk.light, kIntact.light);
            }
        }
    }

    /// Returns its bottom.
    double writeSum(const Account& account, double top)
    {
        double at = kPictureWidth;
        for (const SumPart& part : sumParts(account)) {
            const std::string words = language_.text(partPhrase(account, part));
            const double width = 24 + textWidth(words, kLabelSize) * 0.95;
            if (at + width > kPictureWidth) {
                at = gutter_;
                top += kSumPitch;
            }
            out_ += stateBox(part.state, {at, at + 18}, top - 10, 12);
            text(at + 24, top, words, inkOf(part.state), R"( font-size="12")");
            at += width + 14;
        }
        return top + (account.ranges.empty() ? 0 : kRowGap);
    }

    /// Each label gets a line of its own. An offset outside the log is marked at its edge. Returns the next free top.
    double writeGroups(std::span<const GroupMark> groups, double top)
    {
        constexpr double kLinePitch = 15;
        constexpr std::size_t kLongestName = 40;
        for (const GroupMark& mark : groups) {
            const double at = x(mark.offset);
            const std::size_t space =
                mark.group.size() > kLongestName ? mark.group.find_last_of("-_. ", kLongestName) : std::string::npos;
            const std::string name = space == std::string::npos ? mark.group : mark.group.substr(0, space) + "...";
            const std::string label = language_.text(sentence(
                mark.others > 0 ? TR("Group %1 and %3 more continue at %2") : TR("Group %1 continues at %2"),
                {arg::name(name), arg::offset(mark.offset), arg::count(static_cast<std::int64_t>(mark.others))}));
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
        text(gutter_, baseline, language_.text(sentence(TR("Offsets of %1"), {arg::name(partition)})), kQuietInk.light);
        double at = kPictureWidth;
        for (const Harm harm : unlabelled_) {
            const std::string name = language_.text(sentence(harmLook(harm).name));
            at -= textWidth(name, 11) + 28;
            out_ += harmBox(harm, {at, at + 16}, baseline - 10, 12);
            text(at + 21, baseline, name, kQuietInk.light);
        }
    }

    std::span<const TimelineRow> rows_;
    std::span<const RowAccount> accounts_;
    const ReportLanguage& language_;
    double gutter_ = 62;
    double left_ = 0;
    bool hasDeleted_ = false;
    std::set<std::int64_t> starts_; // of the marked ranges
    std::set<std::int64_t> ends_;   // where anything begins or ends
    std::set<Harm> unlabelled_;
    std::string out_;
};

} // namespace

std::optional<Harm> harmOfBytes(OffsetState state)
{
    switch (state) {
    case OffsetState::Corrupt:
        return Harm::Corrupt;
    case OffsetState::Unreadable:
        return Harm::Unreadable;
    default:
        return std::nullopt;
    }
}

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
                        std::span<const GroupMark> groups, const ReportLanguage& language,
                        std::span<const RowAccount> accounts)
{
    constexpr std::size_t kMaxRows = 9;
    constexpr std::size_t kMaxSums = 4;
    std::vector<TimelineRow> shown(rows.begin(), rows.end());
    if (shown.size() > kMaxRows) {
        std::stable_partition(shown.begin(), shown.end(), [](const TimelineRow& row) { return !row.ranges.empty(); });
        shown.resize(kMaxRows);
    }
    for (TimelineRow& row : shown) {
        row.ranges.resize(std::min(row.ranges.size(), kMostRanges));
    }
    return TimelineWriter(shown, accounts.first(rows.size() > kMaxSums ? 0 : accounts.size()), language)
        .write(partition, groups);
}

std::string swatchSvg(OffsetState state)
{
    return svgSwatch(state == OffsetState::Readable ? tickMark(2, 0) : stateBox(state, {1, 17}, 1, 12));
}

std::string darkPictureRules()
{
    std::vector<ThemedColour> colours = {kPaper,
                                         kInk,
                                         kQuietInk,
                                         kIntact,
                                         kGroupInk,
                                         kChartBar,
                                         kDeletedFill,
                                         kHealthyColours.foreground,
                                         kHealthyColours.background};
    for (const Severity severity :
         {Severity::Fatal, Severity::Loss, Severity::Wrong, Severity::Degraded, Severity::Info}) {
        colours.insert(colours.end(), {coloursOf(severity).foreground, coloursOf(severity).background});
    }
    std::ranges::copy(figureColours(), std::back_inserter(colours));
    std::string css;
    for (const ThemedColour& colour : colours) {
        css += fmt::format(R"([fill="#{0:06X}"]{{fill:#{1:06X}}}[stroke="#{0:06X}"]{{stroke:#{1:06X}}})", colour.light,
                           colour.dark);
    }
    return css;
}

} // namespace core
