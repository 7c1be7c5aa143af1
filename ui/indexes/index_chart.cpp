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
#include "ui/chart/timeline_scale.h"
#include "ui/document/document.h"
#include "ui/look/fonts.h"
#include "ui/look/widgets.h"

namespace ui {

IndexChart::IndexChart(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , plot_(new DensityPlot(this))
    , save_(newIconButton(this, "export", "chart.save", [this] { plot_->askToSave(); }))
{
    layColumn(this, {plot_});
    plot_->setHeading([this] {
        QWidget* const timeline = window()->findChild<View*>(QStringLiteral("timeline"));
        return ChartCanvas::Heading{.title = context_.document.title(), .axis = timeline};
    });

    const auto drawOnce = [this] {
        drawing_ = false;
        drawNow();
        emit loadedChanged();
    };
    connect(this, &IndexChart::drawRequested, this, drawOnce, Qt::QueuedConnection);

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
    connect(plot_, &DensityPlot::placeChosen, this,
            [this](double x, core::IndexFile file) { emit offsetChosen(core::Offset{sight().offsetAt(x)}, file); });
    connect(plot_, &DensityPlot::failed, &context.pages, &Pages::notified);
    context.actions.handle(QStringLiteral("edit.copy"), plot_, [this] { plot_->copy(); });
    onEvent(this, {QEvent::LanguageChange, QEvent::Polish}, [this] { setName(save_, tr("Save as PNG or SVG…")); });
}

const core::IndexPicture& IndexChart::picture() const
{
    return plot_->picture();
}

void IndexChart::resizeEvent(QResizeEvent*)
{
    save_->setGeometry(width() - scaled(32), 0, scaled(24), scaled(24));
    draw();
}

void IndexChart::setHealth(std::shared_ptr<const core::IndexHealth> health)
{
    health_ = std::move(health);
    readMore();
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
    detail_.clear();
    health_.reset();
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
        const TimelineScale scale({from, to}, scaled(90), std::max(1, width() - scaled(102)));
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
        emit drawRequested();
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
                               .pitch = 3,
                               .labelWidth = static_cast<double>(scaled(76))};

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

        // A profile suffices if it covers the view with a bucket for each column of the chart, or for each offset.
        const double columns = (seen.pixelOf(to) - seen.pixelOf(from)) / axis.pitch;
        const auto suffices = [&](const Profiles& profiles, Profiles::const_iterator found) {
            return found != profiles.end() && found->second.from <= from && found->second.to >= to &&
                   (found->second.step == 1 ||
                    static_cast<double>(found->second.step) * columns <= static_cast<double>(to - from));
        };
        // A segment of only a few columns keeps its coarse profile.
        const bool isWide = columns > 8;
        if (suffices(whole_, whole) || !isWide) {
            return coarse;
        }

        // Ask for as much again on each side and twice the detail, so that small moves need no reading.
        requests.push_back({.base = segment.base,
                            .end = segment.end,
                            .from = core::Offset{from - std::min(to - from, from - segment.base.value)},
                            .to = core::Offset{to + std::min(to - from, segment.end.value - to)},
                            .buckets = static_cast<std::size_t>(columns) * 6 + 6});
        if (const auto detail = detail_.find(segment.base); suffices(detail_, detail)) {
            core::IndexProfile& fine = detail->second;
            // The largest gap sets the vertical scale. That of the whole segment keeps it steady while zooming.
            fine.largest = std::max(fine.largest, coarse == nullptr ? 0 : coarse->largest);
            return &fine;
        }
        lacksDetail = true;
        return coarse;
    };

    const std::int64_t interval = context_.document.settings().indexIntervalBytes;
    const std::optional<core::Offset> cursor = context_.selection.current().offset;
    plot_->setContent({core::indexPicture(*health_, profileOf, interval, axis), seen.left, seen.right, interval,
                       cursor ? std::optional(seen.pixelOf(cursor->value)) : std::nullopt, chosen_});
    // One detail read runs at a time. Its end draws again, which asks for whatever is lacking by then.
    if (lacksDetail && !readingDetail_) {
        read(std::move(requests), /*detail=*/true);
    }
}

/// Reads the next portion of the coarse profiles. Each portion refines the picture, and starts the next one.
void IndexChart::readMore()
{
    constexpr std::size_t kBucketsInAll = 32'000;
    constexpr std::size_t kPortionEntries = 4'000'000;
    constexpr std::size_t kEntriesPerOpening = 10'000; // opening a segment's files costs as much as reading these

    std::vector<Request> requests;
    std::size_t entries = 0;
    for (std::size_t row = 0; !readingAll_ && row < health_->segments.size() && entries < kPortionEntries; ++row) {
        if (const core::SegmentIndexHealth& segment = health_->segments[row]; !whole_.contains(segment.base)) {
            requests.push_back({segment.base, segment.end, segment.base, segment.end,
                                std::clamp<std::size_t>(kBucketsInAll / health_->segments.size(), 8, 1024)});
            entries += segment.of(core::IndexFile::OffsetIndex).entries + kEntriesPerOpening;
        }
    }
    if (!requests.empty()) {
        read(std::move(requests), /*detail=*/false);
    }
}

void IndexChart::read(std::vector<Request> requests, bool detail)
{
    if (context_.document.partition() == nullptr) {
        return;
    }

    (detail ? readingDetail_ : readingAll_) = true;
    context_.document.run<Profiles>(
        this, detail ? QStringLiteral("detail") : QStringLiteral("whole"), {},
        [partition = context_.document.sharedPartition(),
         requests = std::move(requests)](const core::RunContext& run) -> core::Result<Profiles> {
            Profiles profiles;
            for (const Request& each : requests) {
                const core::Segment* const segment = partition->segment(each.base);
                auto profile = segment == nullptr ? core::IndexProfile{}
                                                  : core::indexProfile(*partition, *segment, each.end, each.from,
                                                                       each.to, each.buckets, run);
                if (!profile) {
                    return profile.error();
                }
                profiles[each.base] = std::move(profile).value();
            }
            return profiles;
        },
        [this, detail, epoch = epoch_](const core::Result<Profiles>& result) {
            if (epoch != epoch_) {
                return;
            }
            (detail ? readingDetail_ : readingAll_) = false;
            if (result && detail) {
                detail_ = result.value();
            } else if (result) {
                whole_.insert(result.value().begin(), result.value().end());
                readMore();
            }
            if (result) {
                draw();
            }
            emit loadedChanged();
        });
}

} // namespace ui
