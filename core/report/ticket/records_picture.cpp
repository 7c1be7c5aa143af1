// Each bar is painted from its replica's account, in layers: the offsets that are on disk, those that are absent for a
// reason, the replica's own damage, and on top the states of the table. So an offset looks readable only if the account
// says so. Offsets are to scale, except that every range stays wide enough to be seen.

#include "core/report/ticket/records_picture.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/offsets/loss_figures.h"
#include "core/report/ticket/svg_parts.h"

namespace core {

namespace {

struct RecordsLook {
    enum class Fill : std::uint8_t { Solid, Outlined, Dashed, Hatched };

    Fill fill;
    const char* label; // takes the number of offsets
};

// In the order of RecordState.
constexpr auto kRecordsLooks = std::to_array<RecordsLook>({
    {RecordsLook::Fill::Solid, TR("%1 gone")},
    {RecordsLook::Fill::Solid, TR("%1 unreadable")},
    {RecordsLook::Fill::Solid, TR("%1 corrupt")},
    {RecordsLook::Fill::Outlined, TR("%1 unverified")},
    {RecordsLook::Fill::Outlined, TR("%1 missing")},
    {RecordsLook::Fill::Solid, TR("%1 lost")},
    {RecordsLook::Fill::Hatched, TR("%1 at risk")},
    {RecordsLook::Fill::Dashed, TR("%1 missing")},
    {RecordsLook::Fill::Dashed, TR("%1 correctable")},
    {RecordsLook::Fill::Dashed, TR("diverged offsets: %1")},
    {RecordsLook::Fill::Outlined, TR("%1 blocked")},
    {RecordsLook::Fill::Hatched, TR("%1 at risk")},
    {RecordsLook::Fill::Hatched, TR("%1 at risk")},
    {RecordsLook::Fill::Solid, TR("%1 corrupt")},
    {RecordsLook::Fill::Outlined, TR("%1 at risk")},
    {RecordsLook::Fill::Outlined, TR("%1 at risk")},
});
static_assert(kRecordsLooks.size() == static_cast<std::size_t>(RecordState::Intact) + 1);

const RecordsLook& lookOfRecords(RecordState state)
{
    return kRecordsLooks.at(static_cast<std::size_t>(state));
}

std::string recordsBox(RecordState state, Extent box, double top, double height)
{
    const RecordsLook& look = lookOfRecords(state);
    const SeverityColours colours = coloursOf(namesOf(state).colours);
    const std::string stroke = fmt::format(R"( stroke="#{:06X}")", colours.foreground.light);
    switch (look.fill) {
    case RecordsLook::Fill::Solid:
        return svgBox(box, top, height, colours.foreground.light);
    case RecordsLook::Fill::Outlined:
        return svgBox(box, top, height, colours.background.light, stroke);
    case RecordsLook::Fill::Dashed:
        return svgBox(box, top, height, kPaper.light, stroke + R"( stroke-dasharray="3 2")");
    case RecordsLook::Fill::Hatched:
        break;
    }
    return hatchedBox("/", namesOf(state).colours, box, top, height);
}

struct PaintedRange {
    RecordState state = RecordState::Gone;
    OffsetSpan offsets = {};
    const char* label = "";
    bool isExact = true; // each offset is a record with this state
    bool isPart = false; // the table counts more, whose offsets are unknown

    TextArg count() const
    {
        const char* const exactly = isPart ? "≥%1" : "%1";
        return arg::text(sentence(isExact ? exactly : "≤%1", {arg::count(offsets.size())}));
    }
};

/// The ranges of one replica, worst first. Beside the table of several partitions, what that counts together is one.
std::vector<PaintedRange> paintedRangesOf(const PartitionRecords& records, const ReplicaLane& lane, bool joinsLost)
{
    std::vector<PaintedRange> ranges;
    OffsetSet painted;
    const auto add = [&](RecordState state, const OffsetSet& offsets, const char* label, bool isExact,
                         bool isPart = false) {
        for (const OffsetSet fresh = offsets - painted; const OffsetSpan& span : fresh.spans()) {
            ranges.push_back({state, span, label, isExact, isPart});
        }
        painted = painted | offsets;
    };
    const auto isCounted = [](const AffectedEntry& each) {
        return each.bound != CountBound::UpTo && each.count >= each.offsets.size();
    };

    const auto addAsOne = [&](bool areRestored, const char* label) {
        OffsetSet joined;
        bool isExact = true;
        for (const AffectedEntry& each : records.entries) {
            if (isInFigure(each, LossFigure::GoneOrCorrupt) && endsIntact(each.after) == areRestored) {
                joined = joined | offsetsOnLane(each, lane);
                isExact = isExact && isCounted(each);
            }
        }
        add(RecordState::Gone, joined, label, isExact);
    };

    if (joinsLost) {
        addAsOne(/*areRestored=*/false, TR("%1 lost"));
        addAsOne(/*areRestored=*/true, TR("%1 to restore"));
    }
    for (const AffectedEntry& each : records.entries) {
        // The only replica can have given the offsets of a lost end to new records.
        const bool isLostEnd =
            records.lanes.size() == 1 && each.state == RecordState::Gone && each.bound == CountBound::AtLeast;
        if (each.state != RecordState::Lacked) {
            add(each.state, isLostEnd ? each.offsets.below(lane.account.end()) : offsetsOnLane(each, lane),
                lookOfRecords(each.state).label, isCounted(each), joinsLost && each.hasUnknownOffsets());
        }
    }

    // What this replica lacks is painted even if the table has those offsets under a worse state on another one.
    const bool isExact = std::ranges::all_of(records.lanes, [](const ReplicaLane& each) {
        return each.account.onlyRecords ||
               (each.account.count(OffsetState::Readable) == 0 && each.account.count(OffsetState::Present) == 0);
    });
    const OffsetSet damaged = damagedOffsets(lane.account);
    add(RecordState::Lacked, commonOffsets(damaged, offsetsIn(lane.account, OffsetState::Corrupt)),
        lookOfRecords(RecordState::Corrupt).label, isExact);
    add(RecordState::Lacked, offsetsIn(lane.account, OffsetState::Unreadable),
        lookOfRecords(RecordState::Unreadable).label, isExact);
    add(RecordState::Lacked, damaged, lookOfRecords(RecordState::Lacked).label, isExact);
    return ranges;
}

/// Maps offsets to pixels.
struct OffsetScale {
    OffsetSpan offsets = {};
    Extent pixels = {};

    double x(Offset offset) const
    {
        const auto first = static_cast<double>(offsets.from.value);
        const double share =
            (static_cast<double>(offset.value) - first) / std::max(1.0, static_cast<double>(offsets.to.value) - first);
        return pixels.left + std::clamp(share, 0.0, 1.0) * (pixels.right - pixels.left);
    }

    Extent extentOf(OffsetSpan span) const
    {
        constexpr double kLeastWidth = 5;
        const double left = std::min(x(span.from), pixels.right - kLeastWidth);
        return {left, std::max(x(span.to), left + kLeastWidth)};
    }
};

class RecordsPainter {
public:
    RecordsPainter(const PartitionRecords& records, bool isOneOfSeveral, const ReportLanguage& language)
        : records_(records)
        , language_(language)
        , isOneOfSeveral_(isOneOfSeveral)
    {
        constexpr std::size_t kMostLanes = 9;
        for (const ReplicaLane& lane : records.lanes) {
            lanes_.push_back(&lane);
        }
        std::ranges::stable_sort(lanes_, {}, [](const ReplicaLane* each) {
            const std::string name = english(each->row.name);
            return std::pair(name.size(), name); // broker 2 comes before broker 10
        });
        if (lanes_.size() > kMostLanes) {
            std::stable_partition(lanes_.begin(), lanes_.end(),
                                  [](const ReplicaLane* each) { return !damagedOffsets(each->account).empty(); });
            lanes_.resize(kMostLanes);
        }

        for (const ReplicaLane* const lane : lanes_) {
            if (lane->account.logStart() < lane->account.end()) {
                scale_.offsets = {std::min(scale_.offsets.from, lane->account.logStart()),
                                  std::max(scale_.offsets.to, lane->account.end())};
            }
            if (lanes_.size() > 1) {
                scale_.pixels.left =
                    std::clamp(widthOf(language.text(lane->row.name)) + 10, scale_.pixels.left, kPictureWidth / 3);
            }
        }
    }

    std::string paint()
    {
        if (scale_.offsets.empty()) {
            return {};
        }
        if (isOneOfSeveral_) {
            out_ += svgText(0, 10, said("%1", arg::path(records_.name)), kInk.light, R"( font-weight="bold")");
            top_ = 10;
        }

        paintAxis();
        for (const ReplicaLane* const lane : lanes_) {
            paintLane(*lane, /*mayZoom=*/!isOneOfSeveral_ && lane == lanes_.back());
        }
        return svgPicture(said(TR("Offsets of %1"), arg::path(records_.name)), top_,
                          fmt::format(R"(<g font-size="{}">{}</g>)", fontSize_, out_));
    }

private:
    static constexpr std::size_t kMostPainted = 400; // ranges of one layer, which is more than the bar has room for
    static constexpr std::uint32_t kAbsentFill = coloursOf(Severity::Info).background.light;

    double widthOf(const std::string& words) const { return textWidth(words, fontSize_); }
    std::string said(const char* pattern, const TextArg& value = {}) const
    {
        return language_.text(sentence(pattern, {value}));
    }
    double baseline() const { return top_ + barHeight_ / 2 + fontSize_ * 0.375; }

    void addRange(const char* id, OffsetSpan offsets, const std::string& shapes)
    {
        out_ +=
            fmt::format(R"(<g data-offsets="{} {} {}">{}</g>)", id, offsets.from.value, offsets.to.value - 1, shapes);
    }

    /// Replicas roll their segments at different offsets, so only a single one has its segments named.
    void paintAxis()
    {
        const std::string end = said(TR("end %1"), arg::offset(scale_.offsets.to.value));
        out_ += svgText(scale_.pixels.right, top_ + 13, end, kQuietInk.light, R"( text-anchor="end")");
        std::vector<Extent> taken{{scale_.pixels.right - widthOf(end) * 0.9, 2 * kPictureWidth}};
        const auto tick = [&](const char* pattern, Offset offset) {
            const std::string label = said(pattern, arg::offset(offset.value));
            if (const double left = scale_.x(offset); reserve(taken, {left, left + widthOf(label)})) {
                out_ += svgText(left, top_ + 13, label, kQuietInk.light);
            }
        };

        const std::vector<Offset>& segments = lanes_.front()->row.segments;
        if (lanes_.size() == 1 && !segments.empty() && segments.front() == scale_.offsets.from) {
            tick(TR("Segment %1"), segments.front());
            const std::size_t stride = (segments.size() + 7) / 8;
            for (std::size_t i = stride; i < segments.size(); i += stride) {
                tick("%1", segments[i]);
            }
        } else {
            tick(TR("offset %1"), scale_.offsets.from);
            for (const OffsetSet worst = records_.worstOffsets(); const OffsetSpan& span : worst.spans()) {
                tick("%1", span.from);
                tick("%1", span.to);
            }
        }
        top_ += fontSize_ + 6;
    }

    void paintLane(const ReplicaLane& lane, bool mayZoom)
    {
        if (lanes_.size() > 1) {
            out_ += svgText(0, baseline(), language_.text(lane.row.name), kInk.light);
        }
        taken_.clear();
        paintLog(lane);

        std::vector<PaintedRange> ranges = paintedRangesOf(records_, lane, /*joinsLost=*/isOneOfSeveral_);
        ranges.resize(std::min(ranges.size(), kMostPainted));
        const OffsetSpan zoomed = mayZoom ? spanToZoom(ranges) : OffsetSpan();
        paintRanges(ranges, scale_);
        if (!zoomed.empty()) {
            const bool hasZeros =
                std::ranges::any_of(records_.zeroedAt, [zoomed](Offset each) { return zoomed.contains(each); });
            labelBeside(scale_.extentOf(zoomed), said(hasZeros ? TR("zeros") : TR("corrupt")));
        }
        for (const PaintedRange& range : ranges) {
            if (!zoomed.contains(range.offsets.from) && !labelInside(range, scale_)) {
                labelBeside(scale_.extentOf(range.offsets), said(range.label, range.count()));
            }
        }
        labelUnindexed(lane);
        top_ += barHeight_;

        if (!zoomed.empty()) {
            std::erase_if(ranges, [zoomed](const PaintedRange& each) { return !zoomed.contains(each.offsets.from); });
            paintCloseUp(ranges, zoomed);
        }
        top_ += 3;
    }

    /// Null for a state that needs no word, or gets one from its state.
    static const char* labelOfAbsent(OffsetState state)
    {
        switch (state) {
        case OffsetState::Tiered:
            return TR("in tiered storage");
        case OffsetState::Compacted:
            return TR("compacted");
        case OffsetState::NotSent:
            return TR("not sent");
        default:
            return nullptr;
        }
    }

    void paintLog(const ReplicaLane& lane)
    {
        const Account& account = lane.account;
        const auto exactly = [this](OffsetSpan span) { return Extent{scale_.x(span.from), scale_.x(span.to)}; };
        out_ += svgBox(exactly({account.logStart(), account.end()}), top_, barHeight_, kAbsentFill);

        const OffsetSet onDisk = offsetsIn(account, OffsetState::Readable) | offsetsIn(account, OffsetState::Present);
        for (const OffsetSpan& span : onDisk.spans()) {
            addRange("on-disk", span, svgBox(exactly(span), top_, barHeight_, kIntact.light));
        }
        for (const AccountRange& range : account.ranges) {
            if (const char* const label = labelOfAbsent(range.state)) {
                labelIfFree(exactly(range.offsets), said(label), kQuietInk.light);
            }
        }

        constexpr std::size_t kMostDividers = 60;
        for (const Offset base : lane.row.segments) {
            if (base > account.logStart() && lane.row.segments.size() <= kMostDividers) {
                out_ += fmt::format(R"(<path d="M{:.1f} {}v{}" stroke="#{:06X}"/>)", scale_.x(base), top_, barHeight_,
                                    kPaper.light);
            }
        }
    }

    /// The worst comes last, so that it stays visible where narrow ranges overlap.
    void paintRanges(const std::vector<PaintedRange>& ranges, const OffsetScale& scale)
    {
        for (auto range = ranges.rbegin(); range != ranges.rend(); ++range) {
            taken_.push_back(scale.extentOf(range->offsets));
            addRange(namesOf(range->state).id, range->offsets,
                     recordsBox(range->state, taken_.back(), top_, barHeight_));
        }
    }

    void labelAt(double middle, const std::string& words, std::uint32_t ink)
    {
        out_ += svgText(middle, baseline(), words, ink, R"( text-anchor="middle" font-weight="bold")");
    }

    bool labelInside(const PaintedRange& range, const OffsetScale& scale)
    {
        const RecordsLook& look = lookOfRecords(range.state);
        const SeverityColours colours = coloursOf(namesOf(range.state).colours);
        const std::string words = said(range.label, range.count());
        const Extent box = scale.extentOf(range.offsets);
        const double middle = (box.left + box.right) / 2;
        const double half = widthOf(words) / 2;
        if (middle - half < box.left) {
            return false;
        }
        if (look.fill == RecordsLook::Fill::Hatched) {
            out_ +=
                svgBox({middle - half, middle + half}, baseline() - fontSize_, fontSize_ + 3, colours.background.light);
        }
        labelAt(middle, words, look.fill == RecordsLook::Fill::Solid ? kPaper.light : colours.foreground.light);
        return true;
    }

    /// A label without room is left out, since the table has its figure.
    void labelBeside(Extent box, const std::string& words)
    {
        const Extent after{box.right + 6, box.right + 6 + widthOf(words)};
        const Extent before{box.left - 6 - widthOf(words), box.left - 6};
        if (after.right <= scale_.pixels.right && reserve(taken_, after)) {
            out_ += svgText(after.left, baseline(), words, kInk.light, R"( font-weight="bold")");
        } else if (before.left >= scale_.pixels.left && reserve(taken_, before)) {
            out_ += svgText(before.right, baseline(), words, kInk.light, R"( text-anchor="end" font-weight="bold")");
        }
    }

    void labelIfFree(Extent box, const std::string& words, std::uint32_t ink)
    {
        const double middle = (box.left + box.right) / 2;
        const double half = widthOf(words) / 2;
        if (middle - half >= box.left && reserve(taken_, {middle - half, middle + half})) {
            labelAt(middle, words, ink);
        }
    }

    void labelUnindexed(const ReplicaLane& lane)
    {
        for (const Offset base : lane.unindexed) {
            const auto next = std::ranges::upper_bound(lane.row.segments, base);
            const Offset end = next != lane.row.segments.end() ? *next : lane.account.end();
            labelIfFree(scale_.extentOf({base, end}), said(TR("no index")),
                        coloursOf(Severity::Degraded).foreground.light);
        }
    }

    /// The largest run of lost offsets that has readable and other parts, and is too narrow to show them. May be empty.
    OffsetSpan spanToZoom(const std::vector<PaintedRange>& ranges) const
    {
        OffsetSpan best;
        const OffsetSet lost = records_.worstOffsets();
        for (const PaintedRange& range : ranges) {
            const auto around = std::ranges::upper_bound(lost.spans(), range.offsets.from, {}, &OffsetSpan::to);
            if (range.state != RecordState::Unverified || around == lost.spans().end()) {
                continue;
            }
            const OffsetSpan span = *around;
            const bool hasParts = span.contains(range.offsets.from) && range.offsets != span;
            const bool isNarrow = scale_.x(span.to) - scale_.x(span.from) < kPictureWidth / 3;
            if (hasParts && isNarrow && span.size() > best.size()) {
                best = span;
            }
        }
        return best;
    }

    void paintCloseUp(const std::vector<PaintedRange>& ranges, OffsetSpan span)
    {
        constexpr double kFunnelHeight = 24;
        const std::string first = said(TR("offset %1"), arg::offset(span.from.value));
        const std::string last = said("%1", arg::offset(span.to.value - 1));
        const OffsetScale near{span, {widthOf(first) + 4, kPictureWidth - widthOf(last) - 50}};
        const Extent far = scale_.extentOf(span);
        out_ += fmt::format(R"(<path d="M{:.1f} {}H{:.1f}L{:.1f} {}H{:.1f}z" fill="#{:06X}"/>)", far.left, top_,
                            far.right, near.pixels.right, top_ + kFunnelHeight, near.pixels.left, kAbsentFill);
        top_ += kFunnelHeight;

        out_ += svgText(near.pixels.left - 7, baseline(), first, kQuietInk.light, R"( text-anchor="end")");
        out_ += svgText(near.pixels.right + 7, baseline(), last, kQuietInk.light);
        paintRanges(ranges, near);
        for (const PaintedRange& range : ranges) {
            if (!labelInside(range, near)) {
                labelInside({range.state, range.offsets, "%1", range.isExact}, near);
            }
        }
        top_ += barHeight_;
    }

    const PartitionRecords& records_;
    const ReportLanguage& language_;
    std::vector<const ReplicaLane*> lanes_;
    OffsetScale scale_{{Offset{INT64_MAX}, Offset{}}, {1, kPictureWidth - 1}};
    bool isOneOfSeveral_;
    double fontSize_ = isOneOfSeveral_ ? 11 : 14;
    double barHeight_ = isOneOfSeveral_ ? 16 : 28;
    double top_ = 0;
    std::vector<Extent> taken_; // by the ranges and labels of the current bar
    std::string out_;
};

} // namespace

std::string recordsSvg(const PartitionRecords& records, bool isOneOfSeveral, const ReportLanguage& language)
{
    return RecordsPainter(records, isOneOfSeveral, language).paint();
}

std::string swatchSvg(RecordState state)
{
    return svgSwatch(recordsBox(state, {0.5, 17.5}, 1, 12));
}

} // namespace core
