#include "ui/timeline/rate_feed.h"

#include <algorithm>

#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/timeline/timeline_canvas.h"

namespace ui {

namespace {

/// The offset after the last range in which the cleaner has removed records.
core::Offset endOfCompactedOffsets(const core::Account* account)
{
    core::Offset end;
    for (const core::AccountRange& range :
         account != nullptr ? std::span(account->ranges) : std::span<const core::AccountRange>()) {
        if ((range.holes > 0 ? range.holeState : range.state) == core::OffsetState::Compacted) {
            end = range.offsets.to;
        }
    }
    return end;
}

/// In steps, so that not every turn of the wheel reads again.
std::size_t trafficPointsAmong(std::size_t segmentsShown)
{
    constexpr std::size_t kPointsInView = 400;
    constexpr std::size_t kFinest = 256;
    std::size_t points = 4;
    while (points < kFinest && points * segmentsShown < kPointsInView) {
        points *= 4;
    }
    return points;
}

} // namespace

RateFeed::RateFeed(Document& document, TimelineCanvas& canvas)
    : QObject(&canvas)
    , document_(document)
    , canvas_(canvas)
{
    soon_.setSingleShot(true);
    soon_.callOnTimeout(this, [this] {
        read();
        emit loadedChanged();
    });
    connect(&canvas, &TimelineCanvas::rangeChanged, &soon_, qOverload<>(&QTimer::start));
    connect(&document, &Document::stageChanged, &soon_, qOverload<>(&QTimer::start));
}

void RateFeed::restart()
{
    asked_.clear();
    isReading_ = false;
    soon_.start();
}

std::vector<core::TrafficRequest> RateFeed::newRequests()
{
    const TimelineData& data = canvas_.data();
    const core::Coverage coverage = Checks::of(document_).coverage();
    const bool isChecked = coverage.progress == core::Coverage::Progress::Done && coverage.depth != core::Depth::Glance;
    const core::Offset compactedEnd = endOfCompactedOffsets(data.account.get());
    const SegmentRows shown = shownSegments(data, canvas_.axis(), canvas_.scale());

    std::vector<core::TrafficRequest> requests;
    for (std::size_t row = 0; row < data.segments.size(); ++row) {
        const TimelineSegment& segment = data.segments[row];
        const core::Offset base{segment.base};
        const bool isShown = row >= shown.first && row < shown.last;
        const std::size_t points = trafficPointsAmong(isShown ? shown.last - shown.first : data.segments.size());
        core::TrafficRequest& asked = asked_[base];
        const core::TrafficRequest wanted{.segment = base,
                                          .end = {segment.end},
                                          .points = std::max(asked.points, points),
                                          .hasFaultyTimeIndex = segment.hasFaultyTimeIndex,
                                          .mayBeCompacted = base < compactedEnd && !segment.active,
                                          .isChecked = isChecked || asked.isChecked};
        // The entries of a misnamed segment count from a wrong base offset.
        if (std::exchange(asked, wanted) != wanted && !segment.wrongName) {
            requests.push_back(wanted);
        }
    }
    return requests;
}

void RateFeed::read()
{
    using Traffic = std::vector<core::SegmentTraffic>;
    if (isReading_ || document_.partition() == nullptr) {
        return;
    }
    const std::vector<core::TrafficRequest> requests = newRequests();
    if (requests.empty()) {
        return;
    }

    isReading_ = true;
    Jobs::of(document_).run<Traffic>(
        this, QStringLiteral("traffic"), {},
        [partition = document_.sharedPartition(), settings = document_.settings(),
         requests](const core::RunContext& run) { return core::readTraffic(*partition, settings, requests, run); },
        [this, requests](const core::Result<Traffic>& traffic) {
            if (std::exchange(isReading_, false) && traffic) {
                TrafficBySegment bySegment;
                for (std::size_t i = 0; i < requests.size(); ++i) {
                    bySegment[requests[i].segment.value] =
                        std::make_shared<const core::SegmentTraffic>(traffic.value()[i]);
                }
                canvas_.setTraffic(bySegment);
            }
            emit loadedChanged();
        });
}

} // namespace ui
