#include "ui/plan/plan_strips.h"

#include <QScrollBar>

#include <algorithm>

#include "core/report/plan/listed_in_plan.h"
#include "ui/document/names.h"
#include "ui/plan/plan_work.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kLeastPlaceWidth = 420; // three fit a laptop

core::OffsetSet offsetsOfPartition(const std::map<std::string, core::OffsetSet>& all, const std::string& partition)
{
    const auto found = all.find(partition);
    return found != all.end() ? found->second : core::OffsetSet();
}

core::OffsetSet offsetsInStrip(const core::OffsetSet& offsets, ValueRange shown)
{
    return offsets.from({shown.from}).below({shown.to});
}

/// Ranges that would be seen in one strip share it.
std::vector<ValueRange> rangesAround(const core::OffsetSet& offsets, const core::Account& account)
{
    std::vector<core::OffsetSpan> focuses;
    for (const core::OffsetSpan& span : offsets.spans()) {
        const bool isInSight = !focuses.empty() && span.from.value < offsetsAround(focuses.back(), account).to;
        if (isInSight) {
            focuses.back().to = span.to;
        } else if (focuses.size() < kMostPlanPlaces) {
            focuses.push_back(span);
        } else {
            break;
        }
    }
    std::vector<ValueRange> ranges;
    for (const core::OffsetSpan& focus : focuses) {
        ranges.push_back(offsetsAround(focus, account));
    }
    return ranges;
}

QString noteAfterLoss(const core::OffsetSet& lost, std::optional<core::Offset> logEnd)
{
    if (lost.empty() || !logEnd) {
        return {};
    }
    return *logEnd < lost.spans().back().to
               ? PlanStrips::tr("New records start at offset %1.").arg(formatOffset(logEnd->value))
               : PlanStrips::tr("Consumers skip the gap.");
}

void addRestoredParts(const core::OffsetSet& restored, StripRow& row)
{
    constexpr std::size_t kMostDrawnApart = 40;
    const auto add = [&row](core::OffsetSpan span, std::int64_t count) {
        row.parts.push_back(
            {.offsets = span, .look = Look::Ok, .label = PlanStrips::tr("%1 restored").arg(formatCount(count))});
    };
    if (restored.spans().size() > kMostDrawnApart) {
        add({restored.first(), restored.spans().back().to}, restored.size());
        std::rotate(row.parts.begin(), row.parts.end() - 1, row.parts.end()); // below the losses between them
        return;
    }
    for (const core::OffsetSpan& span : restored.spans()) {
        add(span, span.size());
    }
}

void addPlacesOf(const PlannedRepair& planned, std::size_t number, std::vector<PlanPlace>& losses,
                 std::vector<PlanPlace>& others)
{
    const core::PlanSummary::Replica& replica = planned.summary->replicas[number];
    const ReplicaSegments& segments = planned.segments[number];
    const core::PlanBalance& balance = *planned.balance;
    const core::Account before = core::offsetsBeforePlan(replica, planned.summary->affected);
    const core::Account after = core::offsetsAfterPlan(replica, planned.summary->affected);

    const core::OffsetSet lacking = core::offsetsWhere(after, [](const core::AccountRange& range) {
        return core::isLostOrNotSent(range.state) || range.isUnexplained();
    });
    const core::OffsetSet lost = commonOffsets(offsetsOfPartition(balance.lostOffsets, replica.partition()), lacking);
    const core::OffsetSet remaining =
        commonOffsets(offsetsOfPartition(balance.remainingOffsets, replica.partition()), lacking);

    for (const ValueRange& range : rangesAround(lost | remaining | replica.recovered, before)) {
        StripRow was = stripRowOf(PlanStrips::tr("Before"), range, segments.before, before);
        const core::OffsetSet stops =
            offsetsInStrip(offsetsOfPartition(balance.consumerStops, replica.partition()), range);
        if (!stops.empty() && !was.parts.empty()) {
            was.note = PlanStrips::tr("Consumers stop at %1.").arg(formatOffset(stops.first().value));
        }

        StripRow willBe = stripRowOf(PlanStrips::tr("After"), range, segments.after, after);
        addRestoredParts(offsetsInStrip(replica.recovered, range), willBe);
        const core::OffsetSet lostHere = offsetsInStrip(lost, range);
        willBe.note = noteAfterLoss(lostHere, segments.logEndAfter);

        PlanPlace place{.replica = escapedName(replica.before.name), .strip = {range, {was, willBe}}};
        if (!lostHere.empty()) {
            place.subject = PlanStrips::tr("around the loss");
            losses.push_back(std::move(place));
        } else {
            place.subject = PlanStrips::tr("around the damage");
            others.push_back(std::move(place));
        }
    }
}

QWidget* newPlaceBox(const PlanPlace& place, QWidget* parent)
{
    auto* const box = new QWidget(parent);
    setGround(box, Tint::Base);
    box->setMinimumWidth(scaled(kLeastPlaceWidth));
    box->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    auto* const header = new QWidget(box);
    setGround(header, Tint::Window, Qt::TopEdge | Qt::BottomEdge);
    header->setFixedHeight(scaled(32));
    auto* const name = new ElidedLabel(header);
    name->setElideMode(Qt::ElideMiddle);
    name->setFont(bold(bodyFont()));
    name->setText(place.replica);
    name->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    auto* const subject = new QLabel(place.subject, header);
    setQuiet(subject, bodyFont());
    layRow(header, {name, subject, boxStretch()}, {16, 0, 16, 0}, 9);

    auto* const strip = new SegmentStrip(box);
    strip->setContent(place.strip);
    layColumn(box, {header, strip});
    return box;
}

} // namespace

std::vector<PlanPlace> placesOf(const PlannedRepair& planned)
{
    std::vector<PlanPlace> places;
    std::vector<PlanPlace> others;
    for (std::size_t number = 0; number < planned.segments.size() && places.size() < kMostPlanPlaces; ++number) {
        addPlacesOf(planned, number, places, others);
    }
    std::ranges::move(others, std::back_inserter(places));
    places.resize(std::min(places.size(), kMostPlanPlaces));
    return places;
}

PlanStrips::PlanStrips(QWidget* parent)
    : QScrollArea(parent)
{
    setObjectName(QStringLiteral("plan.strips"));
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setPlaces({});
}

void PlanStrips::setPlaces(std::vector<PlanPlace> places)
{
    places_ = std::move(places);
    auto* const row = new QWidget(this);
    setGround(row, Tint::Line);
    QBoxLayout* const boxes = layRow(row, {}, {}, 1);
    for (const PlanPlace& place : places_) {
        boxes->addWidget(newPlaceBox(place, row), 1);
    }
    setWidget(row);

    setAccessibleName(tr("Segments before and after the repair"));
    setVisible(!places_.empty());
    fitHeight();
}

void PlanStrips::fitHeight()
{
    const bool scrolls = widget()->minimumSizeHint().width() > width();
    setFocusPolicy(scrolls ? Qt::StrongFocus : Qt::NoFocus);
    setFixedHeight(widget()->sizeHint().height() + (scrolls ? horizontalScrollBar()->sizeHint().height() : 0));
}

void PlanStrips::resizeEvent(QResizeEvent* event)
{
    QScrollArea::resizeEvent(event);
    fitHeight();
}

} // namespace ui
