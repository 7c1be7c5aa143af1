// setHealth() brings the segments with their index findings (core::IndexHealth), and a `row` is a segment's number
// there. readMore() then reads the coarse profiles in portions. drawNow() has core::indexPicture() turn the profiles
// into shapes for DensityPlot, and reads fine ones where the coarse ones do not suffice.
//
// The sight is the range of offsets that the window's timeline shows, with its mapping to pixels. A profile's `step` is
// the number of offsets in a bucket, and the axis's `pitch` is the width of a column in pixels.

#include "ui/indexes/index_chart.h"

#include <QToolButton>

#include <algorithm>
#include <cmath>

#include "ui/chart/density_plot.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/pins/pinning.h"
#include "ui/timeline/crosshair.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr std::uint64_t kQuickLogBytes = std::uint64_t{32} << 20;

} // namespace

IndexChart::IndexChart(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , plot_(new DensityPlot(this))
    , pin_(newPinButton(context, this, "density.pin", [this] { pin(); }))
{
    layColumn(this, {plot_});
    plot_->setHeading([this] {
        QWidget* const timeline = window()->findChild<View*>(QStringLiteral("timeline"));
        return ChartCanvas::Heading{.title = context_.document.title(), .axis = timeline};
    });

    connect(this, &IndexChart::drawRequested, this, &IndexChart::drawIfRequested, Qt::QueuedConnection);
    readSoon_.setSingleShot(true);
    readSoon_.callOnTimeout(this, [this] {
        if (health_ != nullptr) {
            readMore();
        }
        draw();
    });

    // The chart has no zoom of its own. It follows the timeline, and passes its gestures on to it.
    SelectionModel* const selection = &context.selection;
    connect(selection, &SelectionModel::sightChanged, this, &IndexChart::draw);
    connect(selection, &SelectionModel::changed, this, &IndexChart::draw);
    connect(plot_, &DensityPlot::panned, selection, &SelectionModel::panRequested);
    connect(plot_, &DensityPlot::zoomed, this, [this, selection](double x, double factor) {
        // The factor 0 asks for the whole partition.
        if (factor > 0) {
            emit selection->zoomRequested(x + mapTo(window(), QPoint()).x(), factor);
        } else if (health_ != nullptr) {
            emit selection->sightRequested(health_->segments.front().base.value, health_->segments.back().end.value);
        }
    });

    connect(plot_, &DensityPlot::faultChosen, this, &IndexChart::faultChosen);
    connectCrosshair();
    context.actions.handle(QStringLiteral("edit.copy"), plot_, [this] { plot_->copy(); });
    pinOnShortcut(context, this, pin_);
}

/// The timeline is the chart's axis.
void IndexChart::pin()
{
    std::vector<QWidget*> parts = {plot_};
    auto* const timeline = window()->findChild<View*>(QStringLiteral("timeline"));
    if (timeline != nullptr && timeline->isVisible()) {
        parts.insert(parts.begin(), timeline);
    }

    const TimelineSight seen = sight();
    pinView(context_,
            {.kind = Pin::Kind::Chart,
             .page = QStringLiteral("indexes"),
             .place = {.offset = core::Offset{seen.from}},
             .end = core::Offset{seen.to}},
            {.parts = parts, .title = tr("Index density"), .description = plot_->summary(), .isFreeOfContents = true});
}

void IndexChart::connectCrosshair()
{
    Crosshair* const crosshair = &Crosshair::of(context_.document);
    connect(crosshair, &Crosshair::moved, this, &IndexChart::drawCrosshair);
    connect(plot_, &DensityPlot::aimEnded, crosshair, &Crosshair::hide);
    connect(plot_, &DensityPlot::aimed, this, [this, crosshair](double x, core::IndexFile file) {
        const double reach = scaled(60);
        const auto offsetAt = [seen = sight()](double pixel) { return core::Offset{seen.offsetAt(pixel)}; };
        crosshair->moveTo(
            {.offset = offsetAt(x), .reach = {offsetAt(x - reach), offsetAt(x + reach) + 1}, .file = file});
    });
    connect(plot_, &DensityPlot::placeChosen, this, [this, crosshair](double x, core::IndexFile file) {
        emit offsetChosen(crosshair->snapped({sight().offsetAt(x)}), file);
    });
}

void IndexChart::drawCrosshair()
{
    const std::optional<core::NearestEntry>& place = Crosshair::of(context_.document).place();
    plot_->setCrosshair(place ? std::optional(sight().pixelOf(place->offset.value)) : std::nullopt);
}

const core::IndexPicture& IndexChart::picture() const
{
    return plot_->picture();
}

std::vector<ValueRange> IndexChart::shownTimes() const
{
    std::vector<ValueRange> times;
    if (!context_.document.hasGlance()) {
        return times;
    }
    for (const auto& [base, profile] : whole_) {
        for (const core::ProfiledStall& each : profile.stalls) {
            if (!picture().stalls.empty() && each.stall.end == picture().stalls.front().note.to) {
                times.push_back({each.stall.firstInside.value, each.stall.peak.maxTimestamp.value});
            }
        }
    }

    std::optional<ValueRange> all;
    const std::vector<core::SegmentGlance>& segments = context_.document.glance().segments;
    for (const core::SegmentGlance& segment : segments) {
        const core::TimestampMs first = segment.firstTimestamp.value_or(core::TimestampMs{-1});
        if (first.value < 0) {
            continue;
        }
        const ValueRange own{first.value, std::max(first, segment.lastTimestamp.value_or(first)).value};
        const bool isChosen = health_ != nullptr && chosen_ && segment.firstBatch &&
                              health_->rowOf(segment.firstBatch->lastOffset) == chosen_->first;
        if (isChosen) {
            times.push_back(own);
        }
        all = all ? ValueRange{std::min(all->from, own.from), std::max(all->to, own.to)} : own;
    }
    if (all) {
        times.push_back(*all);
    }
    return times;
}

void IndexChart::resizeEvent(QResizeEvent*)
{
    pin_->setGeometry(width() - scaled(32), 0, scaled(24), scaled(24));
    draw();
}

void IndexChart::setHealth(std::shared_ptr<const core::IndexHealth> health)
{
    constexpr std::uint64_t kLogBytesWithoutSummary = std::uint64_t{4} << 30;
    health_ = std::move(health);

    const Document& document = context_.document;
    const core::Coverage coverage = context_.checks.coverage();
    const bool isWalked = coverage.progress == core::Coverage::Progress::Done && coverage.depth != core::Depth::Glance;
    Comparison comparison{.interval = document.settings().indexIntervalBytes};
    for (const core::SegmentIndexHealth& segment : health_->segments) {
        for (const core::IndexFile file : core::kSparseIndexes) {
            comparison.findings += segment.of(file).faults.size();
        }
    }
    if (isWalked && comparison_ != comparison) {
        comparison_ = comparison;
        logBytesLeft_ = kLogBytesWithoutSummary;
        readAgainFrom({INT64_MIN});
    }

    // Reading many segments takes all cores, so the window is painted first.
    constexpr std::size_t kManySegments = 100;
    constexpr int kPaintMs = 60;
    if (!readSoon_.isActive()) {
        readSoon_.start(health_->segments.size() > kManySegments ? kPaintMs : 0);
    }
    draw();
}

void IndexChart::setChosen(std::size_t row, core::IndexFile file)
{
    if (std::exchange(chosen_, std::pair(row, file)) != std::pair(row, file)) {
        draw();
    }
}

void IndexChart::forget(core::Offset from)
{
    whole_.erase(whole_.lower_bound(from), whole_.end());
    health_.reset();
    // A log that is being followed grows all the time, and would be read again and again.
    logBytesLeft_ = std::min(logBytesLeft_, kQuickLogBytes);
    if (from.value == INT64_MIN) {
        comparison_.reset();
        verdicts_ = {};
        emit verdictsChanged(verdicts_);
    }
    readAgainFrom(from);
}

void IndexChart::readAgainFrom(core::Offset base)
{
    readUpTo_ = base <= readUpTo_ ? std::max(base, core::Offset{0}) + -1 : readUpTo_;
    detail_.clear();
    readingAll_ = readingDetail_ = false;
    ++epoch_;
}

TimelineSight IndexChart::sight() const
{
    // The timeline counts its pixels from the edge of the window.
    TimelineSight sight = context_.selection.sight();
    double shift = mapTo(window(), QPoint()).x();
    // The timeline has no partition yet, so the chart spreads the whole partition over its own width.
    if (!sight.pixelOf) {
        const std::int64_t from = health_ == nullptr ? 0 : health_->segments.front().base.value;
        const std::int64_t to = health_ == nullptr ? 1 : health_->segments.back().end.value;
        const TimelineScale scale({from, to}, scaled(100), std::max(1, width() - scaled(112)));
        sight = {from,
                 to,
                 scale.left(),
                 scale.right(),
                 [scale](std::int64_t offset) { return scale.pixelOf(offset); },
                 [scale](double x) { return scale.valueAt(x); }};
        shift = 0;
    }
    return {sight.from,
            sight.to,
            std::round(sight.left - shift),
            std::round(sight.right - shift),
            [shift, pixelOf = sight.pixelOf](std::int64_t offset) { return pixelOf(offset) - shift; },
            [shift, offsetAt = sight.offsetAt](double x) { return offsetAt(x + shift); }};
}

/// Schedules one drawNow() for any number of calls, because the end of a check makes many in a row.
void IndexChart::draw()
{
    if (!std::exchange(drawing_, true)) {
        window()->installEventFilter(this);
        emit drawRequested();
    }
}

/// If the window is painted first, the chart must not lag a frame behind the timeline.
bool IndexChart::eventFilter(QObject* /*watched*/, QEvent* event)
{
    if (event->type() == QEvent::UpdateRequest) {
        drawIfRequested();
    }
    return false;
}

void IndexChart::drawIfRequested()
{
    if (std::exchange(drawing_, false)) {
        window()->removeEventFilter(this);
        drawNow();
        emit loadedChanged();
    }
}

void IndexChart::drawNow()
{
    if (health_ == nullptr || !isVisible()) {
        return;
    }
    const TimelineSight seen = sight();
    const core::IndexAxis axis{.from = seen.from,
                               .to = seen.to,
                               .left = seen.left,
                               .right = seen.right,
                               .pixelOf = seen.pixelOf,
                               .labelWidth = static_cast<double>(scaled(84))};

    // The picture asks for the profile of each segment. It gets the best that is here, and what is too coarse is noted.
    // A read replaces all of detail_, so `requests` also has the segments whose detail is still good.
    std::vector<Request> requests;
    bool lacksDetail = false;
    const auto profileOf = [&](std::size_t row) -> const core::IndexProfile* {
        const core::SegmentIndexHealth& segment = health_->segments[row];
        const auto whole = whole_.find(segment.base);
        const core::IndexProfile* const coarse = whole == whole_.end() ? nullptr : &whole->second;
        const std::int64_t from = std::max(seen.from, segment.base.value);
        const std::int64_t to = std::min(seen.to, segment.end.value);
        // No detail is needed out of view, or for index files that are left over without their .log file.
        if (from >= to || !segment.hasLog) {
            return coarse;
        }

        // A profile suffices if it covers the view with two buckets for each column of the chart, or for each offset.
        const double columns = (seen.pixelOf(to) - seen.pixelOf(from)) / axis.pitch;
        const auto suffices = [&](const Profiles& profiles, Profiles::const_iterator found) {
            return found != profiles.end() && found->second.from <= from && found->second.to >= to &&
                   (found->second.step == 1 ||
                    static_cast<double>(found->second.step) * 2 * columns <= static_cast<double>(to - from));
        };
        // A segment of only a few columns keeps its coarse profile.
        const bool isWide = columns > 8;
        if (suffices(whole_, whole) || !isWide) {
            return coarse;
        }

        // Ask for as much again on each side and twice the detail, so that small moves need no reading.
        requests.push_back({row,
                            {.from = core::Offset{from - std::min(to - from, from - segment.base.value)},
                             .to = core::Offset{to + std::min(to - from, segment.end.value - to)},
                             .buckets = static_cast<std::size_t>(columns + 1) * 12}});
        if (const auto detail = detail_.find(segment.base); suffices(detail_, detail)) {
            if (coarse != nullptr) {
                detail->second.takeMissingComparison(*coarse);
            }
            return &detail->second;
        }
        lacksDetail = true;
        return coarse;
    };

    const std::int64_t interval = context_.document.settings().indexIntervalBytes;
    const std::optional<core::Offset> cursor = context_.selection.current().offset;
    plot_->setContent({core::indexPicture(*health_, profileOf, verdicts_.stalls, interval, axis), verdicts_.files,
                       seen.left, seen.right, interval,
                       cursor ? std::optional(seen.pixelOf(cursor->value)) : std::nullopt, chosen_});
    drawCrosshair();
    // One detail read runs at a time. Its end draws again, which asks for whatever is lacking by then.
    if (lacksDetail && !readingDetail_) {
        read(std::move(requests), /*detail=*/true);
    }
}

/// Reads the next portion of the coarse profiles. Each portion refines the picture, and starts the next one.
void IndexChart::readMore()
{
    constexpr std::size_t kBucketsInAll = 16'000;
    constexpr std::size_t kPortionEntries = 4'000'000;
    constexpr std::size_t kEntriesPerOpening = 10'000; // opening a segment's files costs as much as reading these

    std::vector<Request> requests;
    std::size_t entries = 0;
    for (std::size_t row = 0; !readingAll_ && row < health_->segments.size() && entries < kPortionEntries; ++row) {
        if (const core::SegmentIndexHealth& segment = health_->segments[row]; segment.base > readUpTo_) {
            requests.push_back(
                {row, {.buckets = std::clamp<std::size_t>(kBucketsInAll / health_->segments.size(), 2, 1024)}});
            if (const auto known = whole_.find(segment.base); known != whole_.end()) {
                requests.back().profile.earlier = known->second;
            }
            entries += segment.of(core::IndexFile::OffsetIndex).entries + kEntriesPerOpening;
        }
    }
    if (!requests.empty()) {
        read(std::move(requests), /*detail=*/false);
    } else if (!readingAll_) {
        judge();
    }
}

void IndexChart::adoptWhole(const Profiles& profiles)
{
    for (const auto& [base, profile] : profiles) {
        whole_[base] = profile;
        logBytesLeft_ -= std::min(logBytesLeft_, profile.logBytesRead);
    }
    readUpTo_ = profiles.rbegin()->first;
    readMore();
}

void IndexChart::judge()
{
    verdicts_ = core::judgeDensity(*health_, [this](std::size_t row) {
        const auto found = whole_.find(health_->segments[row].base);
        return found == whole_.end() ? nullptr : &found->second;
    });
    emit verdictsChanged(verdicts_);
}

void IndexChart::read(std::vector<Request> requests, bool detail)
{
    if (context_.document.partition() == nullptr) {
        return;
    }

    for (Request& request : requests) {
        request.profile.compares = comparison_.has_value();
    }

    (detail ? readingDetail_ : readingAll_) = true;
    context_.jobs.run<Profiles>(
        this, detail ? QStringLiteral("detail") : QStringLiteral("whole"), {},
        [partition = context_.document.sharedPartition(), health = health_, settings = context_.document.settings(),
         mostLogBytes = detail ? kQuickLogBytes : logBytesLeft_,
         requests = std::move(requests)](const core::RunContext& run) {
            return core::indexProfiles(*partition, *health, settings, requests, mostLogBytes, run);
        },
        [this, detail, epoch = epoch_](const core::Result<Profiles>& result) {
            if (epoch != epoch_) {
                return;
            }
            (detail ? readingDetail_ : readingAll_) = false;
            if (result && detail) {
                detail_ = result.value();
            } else if (result) {
                adoptWhole(result.value());
            }
            if (result) {
                draw();
            }
            emit loadedChanged();
        });
}

} // namespace ui
