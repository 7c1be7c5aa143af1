// PictureMaker goes through the segments in sight, and turns each into shapes:
//   - bars for the gaps of the offset index and the time index, as high as their entries per MiB of log, and the same
//     for a rebuilt index. A segment whose profile has not been read yet gets one bar of its average;
//   - a stretch with its reason where a valid index is unusually dense or sparse;
//   - a box where a faulty index is the cause of a gap;
//   - a pin for each index file with a finding, unless a box already has that label.
// Narrow bars are joined into columns. At the end, the scale is fitted to them.

#include "core/report/indexes/index_picture.h"

#include <algorithm>
#include <cmath>

namespace core {

namespace {

double decadeBelow(double density)
{
    return std::pow(10.0, std::floor(std::log10(density)));
}

using PictureBar = IndexPicture::Bar;

constexpr double kNarrowestFinding = 5; // pixels
/// In a segment of fewer pixels, offsets are placed linearly: asking the axis for each gap would cost too much.
constexpr double kLinearBelow = 24;

bool touches(const PictureBar& before, const PictureBar& bar)
{
    return bar.left <= before.right + 1;
}

void joinBars(PictureBar& bar, const PictureBar& next)
{
    bar.right = std::max(bar.right, next.right);
    bar.entries += next.entries;
    bar.bytes += next.bytes;
    bar.largestGap = std::max(bar.largestGap, next.largestGap);
}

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
        , legalDensity_(entriesPerMib(1, static_cast<double>(std::max<std::int64_t>(interval, 1))))
        , densityLimit_(legalDensity_)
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
        hasLabelledBox_ = {};

        const IndexFileHealth& offsets = segment.of(IndexFile::OffsetIndex);
        const double average =
            entriesPerMib(static_cast<double>(offsets.entries), static_cast<double>(segment.logBytes));
        if (!offsets.hasProblem() && average > legalDensity_) { // it was written with a smaller interval
            densityLimit_ = std::max(densityLimit_, 2 * average);
        }

        for (const IndexFile file : kSparseIndexes) {
            if (profile != nullptr) {
                addProfile(profile->of(file), file);
                addReasons(*profile, file);
            } else if (segment.logBytes > 0) {
                addAverage(file);
            }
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

    void addStall(const StallNote& note)
    {
        constexpr std::size_t kMostStalls = 32;
        if (note.to.value > axis_.from && note.from.value < axis_.to && picture_.stalls.size() < kMostStalls) {
            const double left =
                std::clamp(axis_.pixelOf(std::max(note.from.value, axis_.from)), axis_.left, axis_.right);
            const double right = std::clamp(axis_.pixelOf(std::min(note.to.value, axis_.to)), left, axis_.right);
            picture_.stalls.push_back({left, right, note});
        }
    }

    IndexPicture finish()
    {
        for (const IndexPicture::Hole& hole : picture_.holes) {
            for (IndexPicture::Lane& lane : picture_.lanes) {
                lane.actual = barsAround(hole, lane.actual);
            }
        }
        std::ranges::stable_sort(picture_.pins, {}, &IndexPicture::Pin::severity);
        fitScale();
        return std::move(picture_);
    }

private:
    /// A wrong entry or a restart can leave a tiny gap, and a faulty index a huge one. The scale follows neither.
    std::vector<double> densitiesToFit() const
    {
        constexpr double kLowestDensity = 0.1;
        constexpr double kEntriesOfAverage = 3;
        std::vector<double> densities;
        const IndexPicture::Lane& lane = picture_.of(IndexFile::OffsetIndex);
        for (const std::vector<PictureBar>* const bars : {&lane.actual, &lane.expected}) {
            for (const PictureBar& bar : *bars) {
                const auto coversBar = [&bar](const IndexPicture::Box& box) {
                    return box.left < bar.right && bar.left < box.right;
                };
                const bool isSliver = bar.right - bar.left < axis_.pitch / 3 && bar.entries < kEntriesOfAverage;
                const bool isFaulty = bars == &lane.actual && std::ranges::any_of(picture_.boxes, coversBar);
                if (!isSliver && !isFaulty && bar.entries >= 1 && bar.bytes > 0) {
                    densities.push_back(std::max(kLowestDensity, std::min(bar.density(), densityLimit_)));
                }
            }
        }
        return densities.empty() ? std::vector{legalDensity_} : densities;
    }

    /// The scale is linear from zero, so that half the entries are half the height, unless that would flatten the
    /// sparsest part. Its ends are round numbers, which keeps it still while the view moves.
    void fitScale()
    {
        constexpr double kWidestLinearRatio = 20;
        constexpr double kHeadroom = 1.15;
        constexpr double kLogMargin = 1.6;
        const auto [lowest, highest] = std::ranges::minmax(densitiesToFit());
        const double unit = decadeBelow(highest) / 2;
        picture_.ceiling = std::ceil(highest * kHeadroom / unit) * unit;
        if (highest > lowest * kWidestLinearRatio) {
            picture_.floor = decadeBelow(lowest) / kLogMargin;
            picture_.ceiling *= kLogMargin;
        }
    }

    double xOf(std::int64_t offset) const
    {
        if (offset <= from_ || offset >= to_) {
            return offset <= from_ ? left_ : right_;
        }
        const double part = static_cast<double>(offset - from_) / static_cast<double>(to_ - from_);
        return right_ - left_ < kLinearBelow ? left_ + part * (right_ - left_) : axis_.pixelOf(offset);
    }

    IndexPicture::Lane& laneOf(IndexFile file) { return picture_.lanes.at(static_cast<std::size_t>(file)); }

    PictureBar barOf(const IndexSpan& span) const
    {
        return {.left = xOf(span.from),
                .right = xOf(span.to),
                .entries = span.entries,
                .bytes = static_cast<double>(span.bytes),
                .largestGap = span.largestGap,
                .offset = std::max(span.from, from_)};
    }

    /// A bar joins the column in which its middle lies, unless one of them is wider than a column.
    void addToColumns(std::vector<PictureBar>& columns, const PictureBar& bar) const
    {
        if (!columns.empty() && touches(columns.back(), bar) && bar.right - bar.left < axis_.pitch) {
            const double lastColumn = std::round((columns.back().left - axis_.left) / axis_.pitch);
            if ((bar.left + bar.right) / 2 < axis_.left + (lastColumn + 1) * axis_.pitch) {
                joinBars(columns.back(), bar);
                return;
            }
        }
        columns.push_back(bar);
    }

    std::span<const IndexSpan> spansInSight(const std::vector<IndexSpan>& spans) const
    {
        const auto first = std::ranges::upper_bound(spans, from_, {}, &IndexSpan::to);
        return {first, std::ranges::lower_bound(first, spans.end(), to_, {}, &IndexSpan::from)};
    }

    /// Spans that share a pixel are joined first, so that a frame costs by its width.
    void addSpans(std::vector<PictureBar>& columns, std::span<const IndexSpan> spans) const
    {
        const double offsetsInPixel = static_cast<double>(to_ - from_) / std::max(1.0, right_ - left_);
        for (auto next = spans.begin(); next != spans.end();) {
            IndexSpan joined = *next++;
            for (; next != spans.end() && static_cast<double>(next->to - joined.from) <= offsetsInPixel; ++next) {
                joined.join(*next);
            }
            addToColumns(columns, barOf(joined));
        }
    }

    void addProfile(const DensityProfile& density, IndexFile file)
    {
        const std::span<const IndexSpan> actual = spansInSight(density.actual);
        addSpans(laneOf(file).actual, actual);
        addSpans(laneOf(file).expected, density.isAsRebuilt ? actual : spansInSight(density.expected));
        if (segment_->of(file).hasProblem()) {
            for (const IndexSpan& span : actual) {
                markWrongEntries(span, file);
                markFaultyGap(span, file);
            }
        }
    }

    void addStretch(IndexFile file, const IndexPicture::Stretch& stretch)
    {
        std::vector<IndexPicture::Stretch>& all = laneOf(file).stretches;
        if (!all.empty() && all.back().reason == stretch.reason &&
            stretch.left <= all.back().right + 1.5 * axis_.pitch) {
            all.back().right = stretch.right;
        } else {
            all.push_back(stretch);
        }
    }

    /// Batches below the interval leave gaps of at most two intervals, so a longer one proves a large batch.
    bool provesLargeBatches(double bytesPerEntry) const
    {
        constexpr std::int64_t kDefaultInterval = 4096; // a smaller interval does not make a batch large
        return bytesPerEntry > 2.5 * static_cast<double>(std::max(interval_, kDefaultInterval));
    }

    std::optional<DensityReason> reasonOfColumn(const PictureBar& expected, IndexFile file) const
    {
        if (file == IndexFile::OffsetIndex) {
            const bool isSparse = provesLargeBatches(expected.bytes / std::max(expected.entries, 1.0));
            return isSparse ? std::optional(DensityReason::LargeBatches) : std::nullopt;
        }
        const PictureBar* const offsets =
            barAt(picture_.of(IndexFile::OffsetIndex).expected, (expected.left + expected.right) / 2);
        const bool isSparser = offsets != nullptr && expected.density() < offsets->density() / 2;
        return isSparser ? std::optional(DensityReason::RepeatedTimestamps) : std::nullopt;
    }

    /// Only the comparison with an intact log tells a reason. Missing entries and stalls have labels of their own.
    void addReasons(const IndexProfile& profile, IndexFile file)
    {
        const DensityProfile& density = profile.of(file);
        const bool hasStall = file == IndexFile::TimeIndex && !profile.stalls.empty();
        if (!density.expectedEntries || density.hasFaultyGap || hasStall || segment_->logBytes == 0) {
            return;
        }
        if (const std::optional<DensityReason> reason = reasonOfDifference(*segment_, profile, file)) {
            addStretch(file, {left_, right_, *reason});
            return;
        }
        const DensityProfile& offsets = profile.of(IndexFile::OffsetIndex);
        if (offsets.expectedEntries == 0U && offsets.entries == 0) {
            const bool isLarge = provesLargeBatches(static_cast<double>(offsets.longestScan));
            addStretch(file, {left_, right_, isLarge ? DensityReason::LargeBatches : DensityReason::BelowInterval});
            return;
        }

        const std::vector<PictureBar>& columns = laneOf(file).expected;
        for (auto bar = std::ranges::upper_bound(columns, left_, {}, &PictureBar::right); bar != columns.end(); ++bar) {
            if (const std::optional<DensityReason> reason = reasonOfColumn(*bar, file)) {
                addStretch(file, {std::max(bar->left, left_), bar->right, *reason});
            }
        }
    }

    void addAverage(IndexFile file)
    {
        const std::size_t entries = segment_->of(file).entries;
        const IndexSpan whole{.from = from_,
                              .to = to_,
                              .bytes = static_cast<std::int64_t>(segment_->logBytes),
                              .entries = static_cast<double>(entries)};
        addToColumns(laneOf(file).actual, barOf(whole));
        picture_.isEstimated = true;
    }

    PictureBar widenedBarOf(const IndexSpan& span) const
    {
        PictureBar bar = barOf(span);
        const double centred = std::max(axis_.left, (bar.left + bar.right - kNarrowestFinding) / 2);
        bar.left = std::min({bar.left, centred, axis_.right - kNarrowestFinding});
        bar.right = std::max(bar.right, bar.left + kNarrowestFinding);
        return bar;
    }

    void markWrongEntries(IndexSpan span, IndexFile which)
    {
        const IndexFileHealth& file = segment_->of(which);
        if (!file.anyWrong(span.firstSlot, span.endSlot)) {
            return;
        }

        // An entry that is out of order lies inside a span, and misleads only the lookups from its offset on.
        if (const auto& places = file.worst()->finding.places; file.wrong == 1 && !places.empty()) {
            const std::int64_t offset = places.front().offset.value_or(Offset{span.from}).value;
            span.from = offset < std::min(span.to, to_) ? std::max(span.from, offset) : span.from;
        }

        const PictureBar bar = widenedBarOf(span);
        std::vector<PictureBar>& wrong = laneOf(which).wrong;
        if (!wrong.empty() && bar.left < wrong.back().left + kNarrowestFinding) {
            joinBars(wrong.back(), bar);
        } else {
            wrong.push_back(bar);
        }
        spots_.at(static_cast<std::size_t>(which)).push_back((bar.left + bar.right) / 2);
    }

    void markFaultyGap(const IndexSpan& span, IndexFile which)
    {
        const IndexFileHealth& file = segment_->of(which);
        const IndexFault* const cause = causeOfGap(file, span, interval_);
        if (cause == nullptr) {
            return;
        }

        const PictureBar bar = widenedBarOf(span);
        Text label;
        if (cause == file.worst() && bar.right - bar.left >= axis_.labelWidth) {
            label = file.exists ? file.headline : sentence(TR("No index"));
            hasLabelledBox_.at(static_cast<std::size_t>(which)) = true;
        }
        picture_.boxes.push_back({bar.left, bar.right, span.largestGap, cause->finding.severity, label, row_, which});
        spots_.at(static_cast<std::size_t>(which)).push_back((bar.left + bar.right) / 2);
    }

    void addPin(IndexFile which)
    {
        const IndexFileHealth& file = segment_->of(which);
        const IndexFault* const fault = file.worst();
        if (fault == nullptr || fault->finding.harmless || hasLabelledBox_.at(static_cast<std::size_t>(which))) {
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
        picture_.pins.push_back({x, which, finding.severity, file.headline, row_, room});
    }

    const IndexAxis& axis_;
    std::int64_t interval_; // index.interval.bytes
    double legalDensity_;   // the highest that this interval gives
    double densityLimit_;   // of the scale
    IndexPicture picture_;
    // Of the segment at hand, as far as it is in sight:
    const SegmentIndexHealth* segment_ = nullptr;
    std::size_t row_ = 0;
    std::int64_t from_ = 0;
    std::int64_t to_ = 0;
    double left_ = 0;
    double right_ = 0;
    std::array<std::vector<double>, kIndexFiles.size()> spots_; // where each file is at fault
    std::array<bool, kIndexFiles.size()> hasLabelledBox_ = {};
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

double IndexPicture::heightOf(double density) const
{
    constexpr double kLeastHeight = 0.03; // a sparse index must not look absent
    if (density <= 0) {
        return 0;
    }
    const double height = floor > 0 ? std::log(density / floor) / std::log(ceiling / floor) : density / ceiling;
    return std::clamp(height, kLeastHeight, 1.0);
}

std::vector<double> IndexPicture::gridDensities(double leastHeight) const
{
    std::vector<double> densities;
    if (floor <= 0) {
        constexpr double kLeastShare = 0.24; // more lines would be clutter
        const double least = ceiling * std::max(leastHeight, kLeastShare);
        const double decade = decadeBelow(least);
        constexpr std::array kRoundFactors{1, 2, 5, 10};
        const auto isEnough = [&](int factor) { return factor * decade >= least; };
        const double step = decade * *std::find_if(kRoundFactors.begin(), kRoundFactors.end() - 1, isEnough);
        for (int line = 0; line * step < ceiling; ++line) {
            densities.push_back(line * step);
        }
        return densities;
    }

    for (auto power = static_cast<int>(std::ceil(std::log10(floor))); power <= std::log10(ceiling); ++power) {
        const double density = std::pow(10.0, power);
        if (densities.empty() || heightOf(density) - heightOf(densities.back()) >= leastHeight) {
            densities.push_back(density);
        }
    }
    return densities;
}

std::vector<std::vector<IndexPicture::Point>> IndexPicture::outlinesOf(const std::vector<Bar>& bars) const
{
    // Pixels on each side of a step. Single gaps are steps, whereas averages of many form a curve.
    constexpr double kSlopeOfGap = 1.5;
    constexpr double kSlopeOfAverage = 4;
    constexpr double kCliff = 0.3; // a higher step has no slope, as where an index ends
    constexpr double kInvisibleStep = 0.004;
    std::vector<double> heights(bars.size()); // each can take logarithms
    std::ranges::transform(bars, heights.begin(), [this](const Bar& bar) { return heightOf(bar); });

    std::vector<std::vector<Point>> outlines;
    for (std::size_t at = 0; at < bars.size(); ++at) {
        const Bar& bar = bars[at];
        const bool isFirst = at == 0 || !touches(bars[at - 1], bar);
        const bool isLast = at + 1 == bars.size() || !touches(bar, bars[at + 1]);
        const double slope = std::min(bar.entries > 2 ? kSlopeOfAverage : kSlopeOfGap, (bar.right - bar.left) / 2);
        if (isFirst) {
            outlines.emplace_back();
        }

        std::vector<Point>& outline = outlines.back();
        const auto isCliffTo = [&](std::size_t other) { return std::abs(heights[other] - heights[at]) > kCliff; };
        const double left = isFirst || isCliffTo(at - 1) ? bar.left : bar.left + slope;
        const double right = isLast || isCliffTo(at + 1) ? bar.right : bar.right - slope;
        if (!isFirst && std::abs(outline.back().height - heights[at]) < kInvisibleStep) {
            outline.back().x = right;
        } else {
            outline.push_back({left, heights[at]});
            outline.push_back({right, heights[at]});
        }
    }
    return outlines;
}

const IndexPicture::Bar* barAt(const std::vector<IndexPicture::Bar>& bars, double x)
{
    const auto bar = std::ranges::lower_bound(bars, x, {}, &PictureBar::right);
    return bar != bars.end() && bar->left <= x ? &*bar : nullptr;
}

IndexPicture indexPicture(const IndexHealth& health, const ProfileOfRow& profileOf, std::span<const StallNote> stalls,
                          std::int64_t interval, const IndexAxis& axis)
{
    if (axis.right <= axis.left) {
        return {};
    }

    PictureMaker maker(axis, interval);
    for (std::size_t row = 0; row < health.segments.size(); ++row) {
        if (isSegmentInSight(health.segments[row], axis)) {
            maker.add(health.segments[row], row, profileOf(row));
        }
    }
    for (const IndexHole& hole : health.holes) {
        maker.addHole(hole);
    }
    for (const StallNote& stall : stalls) {
        maker.addStall(stall);
    }
    return maker.finish();
}

} // namespace core
