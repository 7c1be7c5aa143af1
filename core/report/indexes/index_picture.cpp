// PictureMaker goes through the segments in sight, and turns each into shapes:
//   - a bar for each gap between two entries of the offset index, as high as the bytes that a fetch must scan there.
//     A segment whose profile has not been read yet gets one bar of its average gap;
//   - a box instead of the bar where a faulty index is the cause of the gap;
//   - a tick for each entry of the time index;
//   - a pin for each index file with a finding, unless a box already has that label.
// Bars and ticks are reduced to columns of a few pixels. At the end, the holes of the log are cut out of the bars, and
// the scale is chosen.

#include "core/report/indexes/index_picture.h"

#include <algorithm>
#include <cmath>

namespace core {

namespace {

using PictureBar = IndexPicture::Bar;

constexpr double kNarrowestBox = 5; // pixels
/// In a segment of fewer pixels, offsets are placed linearly: asking the axis for each gap would cost too much.
constexpr double kLinearBelow = 100;

/// Columns of equal width that keep the largest gap and the worst kind, so that neither vanishes at any zoom.
class BarColumns {
public:
    explicit BarColumns(const IndexAxis& axis)
        : left_(axis.left)
        , pitch_(axis.pitch)
        , columns_(static_cast<std::size_t>(std::max(1.0, std::ceil((axis.right - axis.left) / axis.pitch))))
    {
    }

    void add(const PictureBar& bar)
    {
        ++added_;
        const std::size_t first = std::min(columnAt(bar.left), columns_.size() - 1);
        for (std::size_t at = first, end = std::max(columnAt(bar.right), first + 1); at < end; ++at) {
            Column& column = columns_[at];
            const bool isMoreImportant =
                column.source == 0 || std::pair(bar.kind == PictureBar::Kind::Wrong, bar.bytes) >
                                          std::pair(column.bar.kind == PictureBar::Kind::Wrong, column.bar.bytes);
            const std::int64_t bytes = std::max(column.bar.bytes, bar.bytes);
            if (isMoreImportant) {
                column = {bar, added_};
            }
            column.bar.bytes = bytes;
        }
    }

    /// A gap that spans several columns is one bar.
    std::vector<PictureBar> bars() const
    {
        std::vector<PictureBar> all;
        for (std::size_t at = 0; at < columns_.size(); ++at) {
            const Column& column = columns_[at];
            if (column.source == 0) {
                continue;
            }
            const bool continuesLastBar =
                at > 0 && columns_[at - 1].source == column.source && all.back().bytes == column.bar.bytes;
            if (!continuesLastBar) {
                all.push_back(column.bar);
                all.back().left = left_ + static_cast<double>(at) * pitch_;
            }
            // The last third of a column stays free, to set the bar off from the next one.
            all.back().right = left_ + static_cast<double>(at + 1) * pitch_ - pitch_ / 3;
        }
        return all;
    }

private:
    struct Column {
        PictureBar bar = {};
        std::size_t source = 0; // which call of add() supplied the bar, counted from 1; 0: the column is empty
    };

    std::size_t columnAt(double x) const
    {
        return static_cast<std::size_t>(
            std::clamp((x - left_) / pitch_ + 0.5, 0.0, static_cast<double>(columns_.size())));
    }

    double left_;
    double pitch_;
    std::vector<Column> columns_;
    std::size_t added_ = 0;
};

/// The parts of the bars that lie outside the hole.
std::vector<PictureBar> barsAround(const IndexPicture::Hole& hole, const std::vector<PictureBar>& bars)
{
    std::vector<PictureBar> outside;
    for (const PictureBar& bar : bars) {
        if (bar.left < hole.left) {
            outside.push_back(bar);
            outside.back().right = std::min(bar.right, hole.left);
        }
        if (bar.right > hole.right) {
            outside.push_back(bar);
            outside.back().left = std::max(bar.left, hole.right);
        }
    }
    return outside;
}

class PictureMaker {
public:
    PictureMaker(const IndexAxis& axis, std::int64_t interval)
        : axis_(axis)
        , interval_(interval)
        , bars_(axis)
        , times_(axis)
    {
    }

    void add(const SegmentIndexHealth& segment, std::size_t row, const IndexProfile* profile)
    {
        segment_ = &segment;
        row_ = row;
        from_ = std::max(segment.base.value, axis_.from);
        to_ = std::max(from_, std::min(segment.end.value, axis_.to));
        left_ = std::clamp(axis_.pixelOf(from_), axis_.left, axis_.right);
        right_ = std::clamp(axis_.pixelOf(to_), left_, axis_.right);

        // A border is drawn only where the segment's start is in sight, and not for very narrow segments.
        if (from_ == segment.base.value && right_ - left_ > axis_.labelWidth / 4) {
            picture_.borders.push_back(left_);
        }
        spots_ = {};
        hasLabelledBox_ = false;

        const IndexFileHealth& offsets = segment.of(IndexFile::OffsetIndex);
        const auto average = static_cast<std::int64_t>(segment.logBytes / (offsets.entries + 1));
        if (profile != nullptr) {
            addSpans(*profile);
        } else if (segment.logBytes > 0 && offsets.entries == 0) {
            // Without entries, the whole segment is one gap. That is no estimate, and can become a box.
            addGap({from_, to_, average});
        } else if (segment.logBytes > 0) {
            bars_.add({left_, right_, average, PictureBar::Kind::Estimated, from_});
        }

        for (const IndexFile file : kIndexFiles) {
            addPin(file);
        }
    }

    /// A gap between two entries reaches up to the next segment, so its bar would cover the offsets that are absent.
    void addHole(const IndexHole& hole)
    {
        if (hole.to.value <= axis_.from || hole.from.value >= axis_.to) {
            return;
        }
        const double left = std::clamp(axis_.pixelOf(std::max(hole.from.value, axis_.from)), axis_.left, axis_.right);
        const double right = std::clamp(axis_.pixelOf(std::min(hole.to.value, axis_.to)), left, axis_.right);
        // On an axis of bytes a hole has no width. A loss must still be seen there.
        if (hole.isLoss || right - left >= axis_.pitch) {
            const double widened = std::min(std::max(right, left + axis_.pitch), axis_.right);
            picture_.holes.push_back({left, widened, hole.label, hole.isLoss});
        }
    }

    IndexPicture finish(std::int64_t largest)
    {
        picture_.bars = bars_.bars();
        for (const IndexPicture::Hole& hole : picture_.holes) {
            picture_.bars = barsAround(hole, picture_.bars);
        }
        picture_.times = times_.bars();
        std::ranges::stable_sort(picture_.pins, {}, &IndexPicture::Pin::severity);

        // The floor of the scale is a power of four well below index.interval.bytes, so that a normal gap has a
        // visible bar. The ceiling holds the largest gap.
        constexpr std::int64_t kLeastRange = 1024;
        while (picture_.floor * 16 <= std::max<std::int64_t>(interval_, 64)) {
            picture_.floor *= 4;
        }
        picture_.ceiling = picture_.floor * kLeastRange;
        while (picture_.ceiling < largest && picture_.ceiling < INT64_MAX / 4) {
            picture_.ceiling *= 4;
        }
        return std::move(picture_);
    }

private:
    double xOf(std::int64_t offset) const
    {
        if (offset <= from_ || offset >= to_) {
            return offset <= from_ ? left_ : right_;
        }
        const double part = static_cast<double>(offset - from_) / static_cast<double>(to_ - from_);
        return right_ - left_ < kLinearBelow ? left_ + part * (right_ - left_) : axis_.pixelOf(offset);
    }

    /// Also notes the place of a bar with a wrong entry, for the pin of its file.
    PictureBar barOf(const IndexSpan& span, IndexFile file)
    {
        PictureBar bar{xOf(span.from), xOf(span.to), span.bytes, PictureBar::Kind::Read, std::max(span.from, from_)};
        if (segment_->of(file).anyWrong(span.firstSlot, span.endSlot)) {
            bar.kind = PictureBar::Kind::Wrong;
            spots_.at(static_cast<std::size_t>(file)).push_back((bar.left + bar.right) / 2);
        }
        return bar;
    }

    /// Spans that share half a column are joined first, so that a frame costs by its width.
    void addSpans(const IndexProfile& profile)
    {
        const double halfColumns = std::max(1.0, 2 * (right_ - left_) / axis_.pitch);
        const auto joined = static_cast<std::int64_t>(std::min(static_cast<double>(to_ - from_) / halfColumns, 1e18));
        addGaps(profile, joined);
        addTimeTicks(profile, joined);
    }

    /// Adds the gaps in sight. Neighbours within `joined` offsets become one bar.
    void addGaps(const IndexProfile& profile, std::int64_t joined)
    {
        // The gaps of a faulty index stay apart, since any one of them may become a box.
        const bool mayHaveBoxes = segment_->of(IndexFile::OffsetIndex).hasProblem();
        const IndexSpan* const end = profile.gaps.data() + profile.gaps.size();
        for (const IndexSpan* next = std::ranges::upper_bound(profile.gaps.data(), end, from_, {}, &IndexSpan::to);
             next != end && next->from < to_;) {
            IndexSpan gap = *next++;
            for (; !mayHaveBoxes && next != end && next->to - gap.from <= joined; ++next) {
                gap = {gap.from, next->to, std::max(gap.bytes, next->bytes), gap.firstSlot, next->endSlot};
            }
            addGap(gap);
        }
    }

    /// Adds the entries of the time index in sight. Neighbours within `joined` offsets become one tick.
    void addTimeTicks(const IndexProfile& profile, std::int64_t joined)
    {
        const IndexSpan* const last = profile.times.data() + profile.times.size();
        for (const IndexSpan* next = profile.times.data(); next != last;) {
            IndexSpan time = *next++;
            if (time.from < from_ || time.from >= to_) {
                continue;
            }
            for (; next != last && next->from >= time.from && next->from - time.from < joined; ++next) {
                time.endSlot = next->endSlot;
            }
            PictureBar tick = barOf(time, IndexFile::TimeIndex);
            tick.right = tick.left;
            times_.add(tick);
        }
    }

    /// The problem that leaves this span without entries; null if the gap is legal.
    const IndexFault* causeOf(const IndexSpan& span) const
    {
        constexpr std::int64_t kFarAbove = 16; // times index.interval.bytes
        const IndexFileHealth& file = segment_->of(IndexFile::OffsetIndex);
        // A problem causes the gap if the index has no entries at all, or if it reports a gap at this span's entries.
        // Those entries can also border on a normal gap, so the span must be far above the interval too.
        for (const IndexFault& fault : file.faults) {
            const std::size_t lastSlot = std::min(span.endSlot, file.entries - 1);
            const bool isThisGap = fault.kind == IndexFault::Kind::Gap && span.bytes > kFarAbove * interval_ &&
                                   fault.firstFrom(span.firstSlot).value_or(SIZE_MAX) <= lastSlot;
            if (fault.isProblem() && (file.entries == 0 || isThisGap)) {
                return &fault;
            }
        }
        return nullptr;
    }

    /// Adds a bar, or a box if a fault has caused the gap.
    void addGap(const IndexSpan& span)
    {
        const IndexFault* const cause = causeOf(span);
        if (cause == nullptr) {
            bars_.add(barOf(span, IndexFile::OffsetIndex));
            return;
        }

        const IndexFileHealth& file = segment_->of(IndexFile::OffsetIndex);
        const double left = std::min(xOf(span.from), axis_.right - kNarrowestBox);
        const double right = std::max(xOf(span.to), left + kNarrowestBox);
        Text label;
        if (cause == file.worst() && right - left >= axis_.labelWidth) {
            label = file.exists ? file.headline : sentence(CORE_TEXT("core", "No index"));
            hasLabelledBox_ = true;
        }
        picture_.boxes.push_back({left, right, span.bytes, cause->finding.severity, label, row_});
        // `spots_` is in the order of IndexFile, so the first element is that of the offset index.
        spots_.front().push_back((left + right) / 2);
    }

    void addPin(IndexFile which)
    {
        const IndexFileHealth& file = segment_->of(which);
        const IndexFault* const fault = file.worst();
        if (fault == nullptr || fault->finding.harmless || (which == IndexFile::OffsetIndex && hasLabelledBox_)) {
            return;
        }

        // The pin stands at the only wrong entry, or else among the wrong bars, or else among the finding's places.
        std::vector<double> spots = spots_.at(static_cast<std::size_t>(which));
        const Finding& finding = fault->finding;
        const std::optional<Offset> first = finding.places.empty() ? std::nullopt : finding.places.front().offset;
        const auto inSight = [this](std::optional<Offset> at) { return at && at->value >= from_ && at->value < to_; };
        const bool exact = fault->isWrong() && file.wrong == 1 && inSight(first);
        if (exact) {
            spots = {xOf(first->value)};
        } else if (spots.empty()) {
            for (const FindingPlace& place : finding.places) {
                if (inSight(place.offset)) {
                    spots.push_back(xOf(place.offset->value));
                }
            }
        }

        // No pin if the finding lists all its places, and they lie in a part of the segment that is out of sight.
        const Offset at = first.value_or(Offset{-1});
        const bool elsewhere = finding.count <= finding.places.size() && at >= segment_->base && at < segment_->end;
        if (spots.empty() && elsewhere) {
            return;
        }

        // The pin stands in the middle of the segment if no place is known, if all entries are wrong, or if the finding
        // has more places than it lists.
        const bool isAboutWholeFile = spots.empty() || (file.wrong > 1 && file.wrong == file.entries) ||
                                      (!fault->isWrong() && finding.count > finding.places.size());
        const double x = isAboutWholeFile ? (left_ + right_) / 2 : spots[spots.size() / 2];
        const double room = isAboutWholeFile ? right_ - left_ : 0;
        picture_.pins.push_back({x, which, finding.severity, file.headline, row_, exact, room});
    }

    const IndexAxis& axis_;
    std::int64_t interval_; // index.interval.bytes
    BarColumns bars_;
    BarColumns times_;
    IndexPicture picture_;
    // Of the segment at hand, as far as it is in sight:
    const SegmentIndexHealth* segment_ = nullptr;
    std::size_t row_ = 0;
    std::int64_t from_ = 0;
    std::int64_t to_ = 0;
    double left_ = 0;
    double right_ = 0;
    std::array<std::vector<double>, kIndexFiles.size()> spots_; // where each file is at fault
    bool hasLabelledBox_ = false;
};

/// A segment without offsets is a point, which also counts at either end of the axis.
bool isSegmentInSight(const SegmentIndexHealth& segment, const IndexAxis& axis)
{
    if (segment.end == segment.base) {
        return segment.base.value >= axis.from && segment.base.value <= axis.to;
    }
    return segment.end.value > axis.from && segment.base.value < axis.to;
}

} // namespace

double IndexPicture::heightOf(std::int64_t bytes) const
{
    const auto above = [this](std::int64_t value) {
        return std::log2(static_cast<double>(std::max(value, floor)) / static_cast<double>(floor));
    };
    return std::clamp(above(bytes) / above(ceiling), 0.04, 1.0);
}

IndexPicture indexPicture(const IndexHealth& health, const std::function<const IndexProfile*(std::size_t)>& profileOf,
                          std::int64_t interval, const IndexAxis& axis)
{
    PictureMaker maker(axis, interval);
    std::int64_t largest = 0; // of the whole partition, so that the scale stays while zooming
    for (std::size_t row = 0; row < health.segments.size() && axis.right > axis.left; ++row) {
        const SegmentIndexHealth& segment = health.segments[row];
        const IndexProfile* const profile = profileOf(row);
        const auto average = static_cast<std::int64_t>(segment.logBytes / (segment.files.front().entries + 1));
        largest = std::max({largest, average, profile == nullptr ? 0 : profile->largest});
        if (isSegmentInSight(segment, axis)) {
            maker.add(segment, row, profile);
        }
    }

    if (axis.right > axis.left) {
        for (const IndexHole& hole : health.holes) {
            maker.addHole(hole);
        }
    }
    return maker.finish(largest);
}

} // namespace core
