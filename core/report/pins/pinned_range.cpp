// The figure has a line of offsets, a bar for each row, and a line for each effect on consumers. A mark that reaches
// beyond the range is cut off, but keeps the figures of its whole extent. Labels without room are left out, and the
// table has them all.

#include "core/report/pins/pinned_range.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/fetch/effect_text.h"
#include "core/report/pins/pin_drawing.h"
#include "core/report/sheets/sheet.h"
#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

struct PinnedMark {
    OffsetSpan offsets = {};
    Text words = {};
    Severity colours = Severity::Info;
    const char* hatch = nullptr; // as in HarmLook; null for a plain tint
};

bool reachesInto(OffsetSpan span, const PinnedRange& range)
{
    return span.from < range.offsets.to && range.offsets.from < span.to;
}

/// In the order of painting.
std::vector<PinnedMark> pinnedMarksOf(const PinnedRange& range, const TimelineRow& row)
{
    constexpr std::size_t kMostMarks = 200;
    std::vector<PinnedMark> marks;
    for (const PinnedRange::Note& note : range.notes) {
        if (&row == &range.rows.front() && reachesInto(note.offsets, range)) {
            marks.push_back({note.offsets, note.words, note.colours});
        }
    }
    for (const HarmedRange& harmed : row.ranges) {
        const OffsetSpan offsets{{harmed.from}, {harmed.to}};
        const auto explains = [offsets](const PinnedRange::Note& note) { return note.offsets.contains(offsets.from); };
        if (!reachesInto(offsets, range) ||
            (harmed.harm == Harm::BadIndex && std::ranges::any_of(range.notes, explains))) {
            continue;
        }
        const HarmLook& look = harmLook(harmed.harm);
        const bool isCounted = harmed.endKnown && look.counted[0] != '\0';
        marks.push_back({offsets, sentence(isCounted ? look.counted : look.name, {arg::count(offsets.size())}),
                         look.colours, look.hatch});
    }

    // The worst come last, and are kept.
    marks.erase(marks.begin(), marks.end() - static_cast<std::ptrdiff_t>(std::min(marks.size(), kMostMarks)));
    return marks;
}

std::vector<FetchEffect> pinnedEffectsOf(const PinnedRange& range)
{
    constexpr std::size_t kMostEffects = 4;
    std::vector<FetchEffect> effects;
    for (const FetchEffect::Kind kind : kEffectsWorstFirst) {
        for (const FetchEffect& effect : range.effects) {
            if (effect.kind == kind && kind != FetchEffect::Kind::Slow && effects.size() < kMostEffects &&
                reachesInto({effect.from, effect.to}, range)) {
                effects.push_back(effect);
            }
        }
    }
    return effects;
}

class PinnedRangePainter {
public:
    PinnedRangePainter(const PinnedRange& range, const ReportLanguage& language)
        : range_(range)
        , language_(language)
    {
        for (const TimelineRow& row : range.rows) {
            left_ = std::clamp(widthOf(nameOf(row)) + 8, left_, kPictureWidth / 3);
        }
    }

    std::string paint()
    {
        paintOffsets();
        for (const TimelineRow& row : range_.rows) {
            paintRow(row);
        }

        const std::vector<FetchEffect> effects = pinnedEffectsOf(range_);
        if (!effects.empty()) {
            out_ += svgText(0, top_ + 22, said(CORE_TEXT("core", "Consumers")), kQuietInk.light);
        }
        for (const FetchEffect& effect : effects) {
            paintEffect(effect);
        }
        return svgPicture(said(CORE_TEXT("core", "Timeline")), top_,
                          fmt::format(R"(<g font-size="{}">{}</g>)", kFontSize, out_));
    }

private:
    static constexpr double kFontSize = 15;
    static constexpr double kRight = kPictureWidth - 1;

    static double widthOf(const std::string& words) { return textWidth(words, kFontSize); }
    std::string said(const char* pattern, TextArgs args = {}) const
    {
        return language_.text(sentence(pattern, std::move(args)));
    }
    std::string nameOf(const TimelineRow& row) const
    {
        return range_.rows.size() > 1 ? language_.text(row.name) : said(CORE_TEXT("core", "Segments"));
    }

    double x(Offset offset) const
    {
        const OffsetSpan all = range_.offsets;
        const auto before = static_cast<double>(std::clamp(offset, all.from, all.to) - all.from);
        return left_ + before / std::max(1.0, static_cast<double>(all.size())) * (kRight - left_);
    }

    Extent extentOf(OffsetSpan span) const
    {
        constexpr double kLeastWidth = 5;
        const double left = std::min(x(span.from), kRight - kLeastWidth);
        return {left, std::max(x(span.to), left + kLeastWidth)};
    }

    void paintOffsets()
    {
        out_ += svgText(0, 16, said(CORE_TEXT("core", "Offset")), kQuietInk.light);
        std::vector<Extent> taken;
        const auto tick = [&](Offset offset) {
            const std::string label = said("%1", {arg::offset(offset.value)});
            const double half = widthOf(label) / 2;
            const double middle = std::clamp(x(offset), left_ + half, kRight - half);
            const bool isInside = offset >= range_.offsets.from && offset <= range_.offsets.to;
            if (isInside && reserve(taken, {middle - half - 4, middle + half + 4})) {
                out_ += svgText(middle, 16, label, kQuietInk.light, R"( text-anchor="middle")");
                out_ += fmt::format(R"(<path d="M{:.1f} 22v7" stroke="#{:06X}"/>)", x(offset), kQuietInk.light);
            }
        };

        for (const TimelineRow& row : range_.rows) {
            for (const PinnedMark& mark : pinnedMarksOf(range_, row)) {
                tick(mark.offsets.from);
                tick(mark.offsets.to);
            }
        }
        if (range_.rows.size() == 1) { // replicas roll at different offsets
            std::ranges::for_each(range_.rows.front().segments, tick);
        }
        if (taken.size() < 2) { // it takes two to give a scale
            tick(range_.offsets.from);
            tick(range_.offsets.to);
        }
    }

    void paintRow(const TimelineRow& row)
    {
        out_ += svgText(0, baseline(), nameOf(row), kQuietInk.light);
        out_ += svgBox({x({row.from}), x({std::max(row.from, row.to)})}, top_, barHeight_, kIntact.light);
        double lastDivider = left_;
        for (const Offset base : row.segments) {
            if (range_.offsets.contains(base) && x(base) > lastDivider + 6) {
                lastDivider = x(base);
                out_ += svgBox({lastDivider - 1, lastDivider + 1}, top_, barHeight_, kPaper.light);
            }
        }

        const std::vector<PinnedMark> marks = pinnedMarksOf(range_, row);
        for (const PinnedMark& mark : marks) {
            const SeverityColours colours = coloursOf(mark.colours);
            out_ += mark.hatch != nullptr
                        ? hatchedBox(mark.hatch, mark.colours, extentOf(mark.offsets), top_, barHeight_)
                        : svgBox(extentOf(mark.offsets), top_, barHeight_, colours.background.light,
                                 fmt::format(R"( stroke="#{:06X}")", colours.foreground.light));
        }
        std::vector<Extent> taken;
        for (auto mark = marks.rbegin(); mark != marks.rend(); ++mark) {
            labelMark(*mark, marks, taken);
        }
        labelSegments(row, taken);
        top_ += barHeight_ + 6;
    }

    double baseline() const { return top_ + barHeight_ / 2 + 5; }

    /// Inside the mark if a smaller type allows it. Otherwise beside it, but never on a neighbour, which it would
    /// misname.
    void labelMark(const PinnedMark& mark, std::span<const PinnedMark> all, std::vector<Extent>& taken)
    {
        constexpr double kSmallestType = 9;
        const std::string words = language_.text(mark.words);
        const Extent box = extentOf(mark.offsets);
        const double sizeInside = std::min(kFontSize, (box.right - box.left - 8) / textWidth(words, 1));
        const bool fits = sizeInside >= kSmallestType;
        const double size = fits ? sizeInside : kFontSize;
        const double width = textWidth(words, size);

        const std::vector<double> lefts = fits ? std::vector{(box.left + box.right - width) / 2, box.right - width - 4}
                                               : std::vector{box.right + 4, box.left - 4 - width};
        for (const double left : lefts) {
            const bool isOnNeighbour = std::ranges::any_of(all, [&](const PinnedMark& other) {
                const Extent its = extentOf(other.offsets);
                return !other.offsets.contains(mark.offsets.from) && its.left < left + width && left < its.right;
            });
            const bool hasRoom = fits || (!isOnNeighbour && left >= left_ && left + width <= kRight);
            if (hasRoom && reserve(taken, {left, left + width})) {
                const SeverityColours colours = coloursOf(mark.colours);
                const std::string type =
                    fmt::format(R"( text-anchor="middle" font-weight="bold" font-size="{:.1f}")", size);
                out_ += svgBox({left, left + width}, baseline() - 15, 20, colours.background.light);
                out_ += svgText(left + width / 2, baseline(), words, colours.foreground.light, type.c_str());
                break;
            }
        }
        taken.push_back(box);
    }

    void labelSegments(const TimelineRow& row, std::vector<Extent>& taken)
    {
        for (std::size_t i = 0; i < row.segments.size(); ++i) {
            const double left = x(std::max(row.segments[i], Offset{row.from})) + 10;
            const double right = x(i + 1 < row.segments.size() ? row.segments[i + 1] : Offset{row.to});
            const std::string name = said(CORE_TEXT("core", "Segment %1"), {arg::number(row.segments[i].value)});
            if (left + widthOf(name) < right && reserve(taken, {left, left + widthOf(name)})) {
                out_ += svgText(left, baseline(), name, kInk.light, R"( font-weight="bold")");
            }
        }
    }

    /// A bar under the offsets. A skip has an arrow to where the consumer goes on, if that is in the picture.
    void paintEffect(const FetchEffect& effect)
    {
        const std::uint32_t ink = coloursOf(Severity::Wrong).foreground.light;
        const Extent bar = extentOf({effect.from, effect.to});
        out_ += svgBox(bar, top_ + 2, 8, ink);

        if (effect.kind == FetchEffect::Kind::Skips && effect.resumesAt <= range_.offsets.to) {
            const double start = (bar.left + bar.right) / 2;
            const double end = std::min(x(effect.resumesAt), kRight - 6);
            out_ += fmt::format(
                R"(<path d="M{0:.1f} {1}q0 19 {2:.1f} 19H{3:.1f}q{2:.1f} 0 {2:.1f} -19" fill="none" stroke="#{5:06X}")"
                R"( stroke-width="1.6"/><path d="M{4:.1f} {1}h6l-6 -10l-6 10z" fill="#{5:06X}"/>)",
                start, top_ + 10, std::min(20.0, (end - start) / 2), std::max(end - 20, (start + end) / 2), end, ink);
            const std::string words = said(CORE_TEXT("core", "A fetch that starts at %1 to %2"),
                                           {arg::offset(effect.from.value), arg::offset(effect.to.value - 1)});
            if (effect.isExact && widthOf(words) < bar.left - left_) {
                out_ += svgText(bar.left - 10, top_ + 22, words, ink, R"( text-anchor="end" font-weight="bold")");
                top_ += 36;
                return;
            }
            top_ += 20;
        }

        const std::string words = language_.text(effectSentence(effect));
        const double size = std::min(kFontSize, (kRight - left_) / textWidth(words, 1));
        out_ += svgText(std::min(bar.left, kRight - textWidth(words, size)), top_ + 27, words, ink,
                        fmt::format(R"( font-size="{:.1f}")", size).c_str());
        top_ += 36;
    }

    const PinnedRange& range_;
    const ReportLanguage& language_;
    double barHeight_ = range_.rows.size() > 1 ? 34 : 50;
    double left_ = 94;
    double top_ = 29;
    std::string out_;
};

std::vector<std::vector<Text>> tableOfPinnedRange(const PinnedRange& range)
{
    std::vector<std::vector<Text>> table;
    for (const TimelineRow& row : range.rows) {
        for (const PinnedMark& mark : pinnedMarksOf(range, row)) {
            const Text offsets = pinnedOffsetsText(mark.offsets.from.value, mark.offsets.to.value);
            table.push_back({cell::list({range.rows.size() > 1 ? row.name : Text(), offsets}), mark.words});
        }
    }
    for (const FetchEffect& effect : pinnedEffectsOf(range)) {
        table.push_back({sentence(CORE_TEXT("core", "Consumers")), effectSentence(effect)});
    }

    if (!table.empty()) {
        const std::vector<Text> header{sentence(CORE_TEXT("core", "Where")), sentence(CORE_TEXT("core", "State"))};
        table.insert(table.begin(), header);
    }
    return table;
}

} // namespace

PinDrawing drawRange(const PinnedRange& range)
{
    return drawPin(
        {.kind = sentence(range.rows.size() > 1 ? CORE_TEXT("core", "Replicas") : CORE_TEXT("core", "Timeline")),
         .subject = pinnedOffsetsText(range.offsets.from.value, range.offsets.to.value),
         .svg = [&range](const ReportLanguage& language) { return PinnedRangePainter(range, language).paint(); },
         .table = tableOfPinnedRange(range)});
}

} // namespace core
