#include "ui/timeline/fetch_signs.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <map>
#include <set>

#include "core/broker/fetch/effect_text.h"
#include "core/diagnosis/incidents/incident.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using EffectKind = core::FetchEffect::Kind;

constexpr int kStopBarWidth = 4;
constexpr int kStartsHeight = 6;
constexpr int kLeastArrowWidth = 12;
constexpr int kArrowHeadReach = 5;
constexpr int kSignLabelGap = 7;
constexpr std::size_t kMostSignedPlaces = 12;

class SignWords {
    Q_DECLARE_TR_FUNCTIONS(ui::ConsumerLane)
};

bool hasSign(const core::FetchEffect& effect)
{
    return effect.kind == EffectKind::Skips || effect.kind == EffectKind::Stops || effect.kind == EffectKind::Fails ||
           effect.kind == EffectKind::Stalls;
}

/// What a consumer meets first at the selected place of a problem. Nothing if another problem is selected.
std::optional<core::FetchEffect> selectedEffectOf(const FetchFault& fault, const TimelineCanvas& canvas)
{
    const std::vector<TimelineMark>& marks = canvas.data().marks;
    const std::size_t row = canvas.choice().mark.value_or(marks.size());
    if (row >= marks.size() || std::ranges::count(fault.findings, marks[row].finding) == 0) {
        return std::nullopt;
    }

    core::ConsumerEffects ahead = *fault.effects;
    std::erase_if(ahead.ranges, std::not_fn(hasSign));
    const auto endsBefore = [&](const core::FetchEffect& each) { return each.to.value <= marks[row].offset; };
    if (!std::ranges::all_of(ahead.ranges, endsBefore)) {
        std::erase_if(ahead.ranges, endsBefore);
    }
    return *core::effectOnArrival(ahead);
}

/// The pixels of the segment in which a fetch stops. After corrupt bytes at its end, the offset is the next one's base.
QLineF segmentOfStop(const core::FetchEffect& effect, const FetchFault& fault, const TimelineScene& timeline)
{
    std::optional<std::size_t> row = fault.segment ? timeline.data.segmentOf(fault.segment->value) : std::nullopt;
    const auto hasStop = [&] {
        return row && offsetsOf(timeline.data, {TimelineLane::Segments, *row}).contains(effect.from.value);
    };
    if (!hasStop()) {
        row = timeline.data.segmentAt(effect.from.value);
    }
    const ValueRange places = hasStop() ? timeline.axis.segmentRange(*row) : timeline.axis.range();
    return {timeline.scale.pixelOf(places.from), 0, timeline.scale.pixelOf(places.to), 0};
}

/// Nothing if it is out of view.
std::optional<FetchSign> signOfEffect(const core::FetchEffect& effect, const FetchFault& fault,
                                      const TimelineScene& timeline, int height)
{
    const auto pixelOf = [&timeline](core::Offset offset) {
        return timeline.pixelOf(std::clamp(offset.value, timeline.data.from, timeline.data.to));
    };
    FetchSign sign{.effect = effect};
    double left = pixelOf(effect.from);
    if (!sign.isSkip()) {
        const QLineF segment = segmentOfStop(effect, fault, timeline);
        left = std::min(left, std::max(segment.x1(), segment.x2() - scaled(kStopBarWidth) - 1));
    }
    const double end = pixelOf(sign.isSkip() ? effect.resumesAt : effect.to);
    if (end < timeline.scale.left() || left > timeline.scale.right() + 1) {
        return std::nullopt;
    }

    sign.starts = {left, 0, std::max<double>(pixelOf(effect.to) - left, scaled(kStopBarWidth)),
                   1.0 * scaled(kStartsHeight)};
    const double right = sign.isSkip() ? std::max(end, left + scaled(kLeastArrowWidth)) + scaled(kArrowHeadReach)
                                       : left + scaled(kStopBarWidth);
    sign.box = {left, 0, right - left, 1.0 * (height - scaled(3))};
    return sign;
}

QString fetchStartsText(const core::FetchEffect& effect)
{
    const QString first = formatOffset(effect.from.value);
    const QString last = formatOffset((effect.to + -1).value);
    return first == last ? SignWords::tr("A fetch that starts at %1").arg(first)
                         : SignWords::tr("A fetch that starts at %1 to %2").arg(first, last);
}

/// A label that stands after the sign.
FetchSign::Label measuredLabel(const FetchSign& sign, const QString& words, const QString& remark = {})
{
    const double width = QFontMetricsF(bold(smallFont())).horizontalAdvance(words + u' ') +
                         QFontMetricsF(smallFont()).horizontalAdvance(remark) + 2;
    return {{sign.box.right() + scaled(kSignLabelGap), 1, width, sign.box.height() - 2}, words, remark};
}

/// Where the labels of one sign can stand among all signs of the lane.
struct SignLabelRoom {
    const FetchSign& sign;
    std::span<const FetchSign> all;
    double left = 0;
    double right = 0;
    std::optional<QLineF> segment = {}; // under which the label should stay

    bool coversOtherProblem(const FetchSign::Label& label) const
    {
        return std::ranges::any_of(all, [&](const FetchSign& each) {
            return each.finding != sign.finding && label.box.intersects(each.box | each.starts);
        });
    }

    bool fits(const FetchSign::Label& label) const
    {
        const auto isCovered = [&label](const FetchSign& each) { return each.box.intersects(label.box); };
        const bool isInLane = label.box.left() >= left && label.box.right() <= right;
        return isInLane && !coversOtherProblem(label) && std::ranges::none_of(all, isCovered);
    }

    FetchSign::Label movedBeforeSign(FetchSign::Label label) const
    {
        label.box.moveRight(sign.box.left() - scaled(kSignLabelGap));
        return label;
    }

    bool belongsBefore(const FetchSign::Label& after) const
    {
        return segment && after.box.right() > segment->x2() &&
               sign.box.left() - segment->x1() > segment->x2() - sign.box.right();
    }

    /// The first wording that fits after the sign or before it. If none does, `fallback` is pushed into the lane.
    FetchSign::Label place(const std::vector<FetchSign::Label>& wordings, FetchSign::Label fallback) const
    {
        for (const FetchSign::Label& after : wordings) {
            if (fits(after) && !belongsBefore(after)) {
                return after;
            }
            if (FetchSign::Label before = movedBeforeSign(after); fits(before)) {
                return before;
            }
        }

        // A label may cover the signs of its own problem. Over those of another, it would seem to describe them.
        if (belongsBefore(fallback) && movedBeforeSign(fallback).box.left() >= left) {
            fallback = movedBeforeSign(fallback);
        }
        fallback.box.moveLeft(std::max(std::min(fallback.box.left(), right - fallback.box.width()), left));
        if (coversOtherProblem(fallback)) {
            fallback.box = {sign.box.topLeft(), QSizeF(0, 0)}; // the tooltip and screen readers still have the sentence
        }
        return fallback;
    }
};

std::vector<FetchSign::Label> labelsOfExactSkip(const SignLabelRoom& room, const QString& remark)
{
    const FetchSign& sign = room.sign;
    const QString target = formatOffset(sign.effect.resumesAt.value);

    // The sentence is read along the arrow, if both of its ends have room.
    const FetchSign::Label start = room.movedBeforeSign(measuredLabel(sign, fetchStartsText(sign.effect)));
    const FetchSign::Label end = measuredLabel(sign, SignWords::tr("jumps to %1").arg(target), remark);
    if (room.fits(start) && room.fits(end)) {
        return {start, end};
    }

    const FetchSign::Label sentence = measuredLabel(sign, start.words + u' ' + end.words);
    const std::vector longestFirst{measuredLabel(sign, sentence.words, remark), sentence,
                                   measuredLabel(sign, SignWords::tr("A fetch jumps to %1").arg(target)),
                                   measuredLabel(sign, end.words)};
    return {room.place(longestFirst, sentence)};
}

FetchSign::Label labelOfCorruptLog(const SignLabelRoom& room, const FetchFault& fault, QString remark)
{
    const core::Offset stop = room.sign.effect.from;
    if (const core::FetchEffect* const skip = fault.effects->at(stop, EffectKind::Skips)) {
        remark = SignWords::tr("and jump to %1 after a restart").arg(formatOffset(skip->resumesAt.value));
    }

    const QString words = SignWords::tr("Consumers stop at %1").arg(formatOffset(stop.value));
    const FetchSign::Label sentence = measuredLabel(room.sign, words);
    return room.place({measuredLabel(room.sign, words, remark), sentence}, sentence);
}

std::vector<FetchSign::Label> labelsOfSign(const FetchSign& sign, std::span<const FetchSign> all,
                                           const FetchFault& fault, const FetchSignScene& scene)
{
    const double left = TimelinePainter::gutter();
    const double right = scene.canvas.width();
    SignLabelRoom room{.sign = sign, .all = all, .left = left, .right = right};
    const QString remark = scene.startupFails ? SignWords::tr("once the broker runs") : QString();

    if (sign.isSkip() && sign.effect.isExact) {
        return labelsOfExactSkip(room, remark);
    }
    if (!sign.isSkip() && !fault.isOfIndex) {
        room.segment = segmentOfStop(sign.effect, fault, scene.canvas.scene());
        return {labelOfCorruptLog(room, fault, remark)};
    }

    const FetchSign::Label sentence = measuredLabel(sign, localized(core::effectSentence(sign.effect)));
    return {room.place({sentence}, sentence)};
}

/// So that labels stand beside a tangle of signs, and not in it. That of a stop stays at its bar, because an arrow
/// from there leads into the next segment.
FetchSign widenedOverNeighbours(FetchSign sign, std::span<const FetchSign> all)
{
    const double gap = scaled(kSignLabelGap);
    for (const FetchSign& other : all) {
        const bool leadsAway = !sign.isSkip() && other.isSkip() && other.finding == sign.finding;
        if (!leadsAway && other.box.intersects(sign.box.adjusted(-gap, 0, gap, 0))) {
            sign.box |= other.box;
        }
    }
    return sign;
}

/// All signs in view as one.
class SignCrowd {
public:
    void add(const FetchSign& sign, const FetchFault& fault)
    {
        // Where consumers stop, the fault's other signs only tell what follows from that.
        if (sign.effect.kind != EffectKind::Stops && fault.effects->first(EffectKind::Stops) != nullptr) {
            return;
        }
        if (places_.empty() || sign.effect.from < *places_.begin()) {
            first_ = sign;
        }
        places_.insert(sign.effect.from);
        box_ |= sign.effect.isExact ? sign.box : sign.box | sign.starts;
        isExact_ = isExact_ && sign.effect.isExact;
        (sign.isSkip() ? skips_ : stops_) = true;
    }

    bool isTooMany() const { return places_.size() > kMostSignedPlaces; }

    FetchSign sign(double laneRight) const
    {
        const QRectF lane(QPointF(TimelinePainter::gutter(), 0), QPointF(laneRight, box_.bottom()));
        FetchSign sign{.effect = first_.effect, .finding = first_.finding, .box = box_ & lane, .isCrowd = true};
        sign.starts = sign.box;

        FetchSign::Label label = measuredLabel(sign, words());
        if (label.box.width() + 2 * scaled(kSignLabelGap) < sign.box.width()) {
            label.box.moveLeft(sign.box.center().x() - label.box.width() / 2);
        } else if (label.box.right() > laneRight) {
            label.box.moveRight(sign.box.left() - scaled(kSignLabelGap));
        }
        sign.labels = {label};
        return sign;
    }

private:
    QString words() const
    {
        const QString count = formatCount(places_.size()) + QLatin1String(isExact_ ? "" : "+");
        if (skips_ && stops_) {
            return SignWords::tr("Consumers stop or jump at %1 places").arg(count);
        }
        return (skips_ ? SignWords::tr("Fetches jump at %1 places") : SignWords::tr("Consumers stop at %1 places"))
            .arg(count);
    }

    std::set<core::Offset> places_;
    FetchSign first_;
    QRectF box_;
    bool isExact_ = true;
    bool skips_ = false;
    bool stops_ = false;
};

Look lookOfSign(const FetchSign& sign)
{
    return sign.isSkip() ? Look::Wrong : Look::Loss;
}

QColor inkOfSign(const FetchSign& sign)
{
    return Tints::current().foreground(lookOfSign(sign));
}

void paintSkipArrow(QPainter& painter, const FetchSign& sign, const QColor& ink)
{
    const double reach = scaled(kArrowHeadReach);
    const double from = sign.starts.center().x();
    const double to = sign.box.right() - reach;
    const double bottom = sign.box.bottom() - scaled(2);
    const double bend = std::min<double>((to - from) / 2, scaled(16));
    QPainterPath path({from, sign.starts.bottom()});
    path.quadTo(from, bottom, from + bend, bottom);
    path.lineTo(to - bend, bottom);
    path.quadTo(to, bottom, to, sign.starts.bottom());
    painter.strokePath(path, QPen(ink, 1.6));

    painter.setPen(Qt::NoPen);
    painter.setBrush(ink);
    painter.drawPolygon(QPolygonF({{to, 0}, {to + reach, 1.6 * reach}, {to - reach, 1.6 * reach}}));
}

} // namespace

std::vector<FetchFault> fetchFaultsOf(std::span<const core::Finding> findings)
{
    std::vector<FetchFault> faults;
    std::map<const core::ConsumerEffects*, std::size_t> rows;
    for (std::size_t i = 0; i < findings.size(); ++i) {
        const core::Finding& finding = findings[i];
        // What a copy can have caused may not be on the broker at all.
        if (finding.consumers == nullptr || finding.assumes.crash || !core::isProblem(finding) ||
            std::ranges::none_of(finding.consumers->ranges, hasSign)) {
            continue;
        }
        const auto [row, isNew] = rows.try_emplace(finding.consumers.get(), faults.size());
        if (isNew) {
            faults.push_back({.effects = finding.consumers,
                              .isOfIndex = finding.has(core::Trait::OffsetIndex | core::Trait::TxnIndex),
                              .segment = finding.segment});
        }
        faults[row->second].findings.push_back(i);
    }
    return faults;
}

std::vector<FetchSign> placeFetchSigns(std::span<const FetchFault> faults, const FetchSignScene& scene)
{
    const TimelineScene timeline = scene.canvas.scene();
    std::vector<FetchSign> signs;
    SignCrowd crowd;
    std::size_t labelled = 0;
    const FetchFault* labelledFault = nullptr;
    std::set<std::tuple<int, int, int>> taken;
    const auto columnOf = [](double pixel) { return static_cast<int>(pixel / kMergePixels); };

    for (const FetchFault& fault : faults) {
        const std::optional<core::FetchEffect> selected = selectedEffectOf(fault, scene.canvas);
        for (const core::FetchEffect& effect : fault.effects->ranges) {
            std::optional<FetchSign> sign =
                hasSign(effect) ? signOfEffect(effect, fault, timeline, scene.height) : std::nullopt;
            if (!sign) {
                continue;
            }
            sign->finding = fault.findings.front();
            crowd.add(*sign, fault);
            const bool isSelected = selected && selected->kind == effect.kind && selected->from == effect.from;
            if (isSelected) {
                labelled = signs.size();
                labelledFault = &fault;
            }
            const std::tuple columns(columnOf(sign->box.left()), columnOf(sign->starts.right()),
                                     columnOf(sign->box.right()));
            if (taken.insert(columns).second || isSelected) {
                signs.push_back(std::move(*sign));
            }
        }
    }

    if (crowd.isTooMany()) {
        return {crowd.sign(timeline.scale.right())};
    }
    if (labelledFault != nullptr) {
        signs[labelled].labels =
            labelsOfSign(widenedOverNeighbours(signs[labelled], signs), signs, *labelledFault, scene);
    }
    return signs;
}

void paintFetchSigns(QPainter& painter, std::span<const FetchSign> signs)
{
    for (const FetchSign& sign : signs) {
        const QColor ink = inkOfSign(sign);
        if (sign.isCrowd) {
            const QRectF range = sign.box.adjusted(0.5, 1.5, -0.5, -0.5);
            drawRounded(&painter, range, ink, Tints::current().background(lookOfSign(sign)), 3);
        } else if (sign.isSkip()) {
            painter.fillRect(sign.starts, ink);
            paintSkipArrow(painter, sign, ink);
        } else {
            painter.fillRect(sign.box, ink);
            painter.fillRect(sign.starts.adjusted(0, 0, 0, -sign.starts.height() / 2), ink);
        }
    }

    // A label hides the middle of the signs under it, and leaves their tops in sight.
    const Tints tints = Tints::current();
    const QFont font = bold(smallFont());
    for (const FetchSign& sign : signs) {
        for (const FetchSign::Label& label : sign.labels) {
            if (label.box.isEmpty()) {
                continue;
            }
            if (!sign.isCrowd) {
                painter.fillRect(label.box.adjusted(-2, scaled(3), 0, -scaled(3)), tints.color(Tint::Base));
            }
            drawElided(&painter, label.box, label.words, font, inkOfSign(sign));
            drawElided(&painter, label.box.adjusted(QFontMetricsF(font).horizontalAdvance(label.words + u' '), 0, 0, 0),
                       label.remark, smallFont(), tints.color(Tint::Text2));
        }
    }
}

} // namespace ui
