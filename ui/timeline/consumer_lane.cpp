#include "ui/timeline/consumer_lane.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

#include "core/broker/fetch/effect_text.h"
#include "core/diagnosis/incidents/incident.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kPennantWidth = 10;
constexpr int kFlagTextGap = 5;
constexpr int kGapBetweenFlags = 8;
constexpr int kWidestGroupName = 240;
constexpr std::size_t kMostDescribedGroups = 15;

void paintFlag(QPainter& painter, const ConsumerLane::Flag& flag)
{
    const Tints tints = Tints::current();
    const QColor ink = tints.color(Tint::Text2);
    const double tip = flag.pole + (flag.pointsLeft ? -1 : 1) * scaled(kPennantWidth);
    const double middle = flag.box.center().y();
    painter.fillRect(QRectF(flag.pole - 0.5, 0, 1, flag.box.bottom()), ink);
    painter.setPen(Qt::NoPen);
    painter.setBrush(ink);
    painter.drawPolygon(QPolygonF({{flag.pole, middle - scaled(6)}, {tip, middle}, {flag.pole, middle + scaled(6)}}));

    const QFont nameFont = bold(smallFont());
    QRectF text = flag.box.adjusted(flag.pointsLeft ? 0 : scaled(kPennantWidth + kFlagTextGap), 0, 0, 0);
    drawElided(&painter, text, flag.name, nameFont, tints.color(Tint::Text));
    text.setLeft(text.left() + QFontMetricsF(nameFont).horizontalAdvance(flag.name) + scaled(kFlagTextGap));
    drawElided(&painter, text, flag.lag, smallFont(), ink);
}

/// A dashed arrow from the last group before the selected stop, unless another sign lies on its way.
void paintWayToStop(QPainter& painter, std::span<const ConsumerLane::Flag> flags, std::span<const FetchSign> signs)
{
    const auto stop = std::ranges::find_if(signs, [](const FetchSign& each) {
        return each.effect.kind == core::FetchEffect::Kind::Stops && !each.labels.empty();
    });
    if (stop == signs.end()) {
        return;
    }
    const auto behind = std::ranges::upper_bound(flags, stop->box.left(), {}, &ConsumerLane::Flag::pole);
    if (behind == flags.begin()) {
        return;
    }
    const QRectF& flag = std::prev(behind)->box;
    const double reach = scaled(4);
    const QPointF tip(std::min(stop->box.left(), stop->labels.front().box.left()) - 2, flag.center().y());
    const QPointF start(flag.right() + scaled(kFlagTextGap), tip.y());
    const auto isOnWay = [&](const FetchSign& each) {
        return each.box.right() > flag.left() && each.starts.right() < tip.x();
    };
    if (tip.x() - start.x() < 4 * reach || std::ranges::any_of(signs, isOnWay)) {
        return;
    }

    const QColor ink = Tints::current().color(Tint::Text2);
    painter.setPen(QPen(ink, 1, Qt::DashLine));
    painter.drawLine(start, tip);
    painter.setPen(Qt::NoPen);
    painter.setBrush(ink);
    painter.drawPolygon(QPolygonF({tip, tip + QPointF(-2 * reach, -reach), tip + QPointF(-2 * reach, reach)}));
}

QString sentenceOfSign(const FetchSign& sign)
{
    return sign.isCrowd ? sign.labels.front().words : localized(core::effectSentence(sign.effect));
}

bool touchesSign(const QRectF& box, const FetchSign& sign)
{
    return box.intersects(sign.box) ||
           std::ranges::any_of(sign.labels, [&box](const FetchSign::Label& each) { return box.intersects(each.box); });
}

} // namespace

ConsumerLane::ConsumerLane(const TimelineCanvas& canvas, QWidget* parent)
    : QWidget(parent)
    , canvas_(canvas)
{
    setSpokenValue(this, QAccessible::Chart, [this] {
        const std::vector<Flag> shown = flags();
        QStringList lines;
        if (focused_ < shown.size()) {
            lines << describe(shown[focused_]);
        }
        for (const FetchSign& sign : signs()) {
            if (!sign.labels.empty()) {
                lines << sentenceOfSign(sign);
            }
        }
        return lines.join(u'\n');
    });
    setObjectName(QStringLiteral("timeline.consumers"));
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    connect(&canvas, &TimelineCanvas::rangeChanged, this, qOverload<>(&QWidget::update));
    onToolTip(this, [this](const QPoint& place) {
        if (const std::optional<Flag> flag = flagAt(place)) {
            return describe(*flag);
        }
        const std::optional<FetchSign> sign = signAt(place);
        return sign ? sentenceOfSign(*sign) : QString();
    });
}

void ConsumerLane::setFindings(std::span<const core::Finding> findings)
{
    faults_ = fetchFaultsOf(findings);
    startupFails_ = std::ranges::any_of(findings, [](const core::Finding& each) {
        return each.effect == core::BrokerEffect::WillNotStart && core::isProblem(each);
    });
    update();
}

std::vector<FetchSign> ConsumerLane::signs() const
{
    return placeFetchSigns(faults_, {canvas_, height(), startupFails_});
}

std::optional<FetchSign> ConsumerLane::signAt(const QPointF& place) const
{
    const std::vector<FetchSign> shown = signs();
    const QRectF around(place - QPointF(3, 3), QSizeF(6, 6));
    const auto found = std::ranges::find_if(shown, [&around](const FetchSign& each) {
        return touchesSign(around, each) || around.intersects(each.starts);
    });
    return found != shown.end() ? std::optional(*found) : std::nullopt;
}

/// A problem has a mark for each of its places.
void ConsumerLane::chooseSign(const FetchSign& sign)
{
    const std::vector<TimelineMark>& marks = canvas_.data().marks;
    const auto nearest = std::ranges::min_element(marks, {}, [&sign](const TimelineMark& each) {
        return std::pair(each.finding != sign.finding,
                         std::abs(static_cast<double>(core::Offset{each.offset} - sign.effect.from)));
    });
    if (nearest != marks.end()) {
        emit markChosen(static_cast<std::size_t>(nearest - marks.begin()));
    }
}

void ConsumerLane::setGroups(std::vector<core::GroupMark> groups)
{
    groups_ = std::move(groups);
    focused_ = 0;
    update();
}

void ConsumerLane::setComplete(bool isComplete)
{
    isComplete_ = isComplete;
    update();
}

void ConsumerLane::setLogEnd(std::optional<std::int64_t> logEnd)
{
    logEnd_ = logEnd;
    update();
}

std::optional<double> ConsumerLane::poleOf(const core::GroupMark& group) const
{
    // An offset outside the log stands at the nearer end.
    const TimelineScale scale = canvas_.scale();
    const std::int64_t offset = std::clamp(group.offset, canvas_.data().from, canvas_.data().to);
    const double pixel = canvas_.axis().pixelOf(scale, offset);
    if (pixel < scale.left() - 1 || pixel > scale.right() + 1) {
        return std::nullopt;
    }
    return std::floor(std::min(pixel, scale.right() - 1)) + 0.5;
}

QString ConsumerLane::lagText(std::int64_t offset, bool isLargest) const
{
    const QString at = formatOffset(offset);
    if (!logEnd_) {
        return tr("at %1").arg(at);
    }
    if (offset >= *logEnd_) {
        return offset == *logEnd_ ? tr("no lag") : tr("at %1 · beyond the log end").arg(at);
    }
    return (isLargest ? tr("at %1 · lag up to %2") : tr("at %1 · lag %2")).arg(at, formatCount(*logEnd_ - offset));
}

ConsumerLane::Flag ConsumerLane::flagOf(std::size_t first, std::size_t count, double pole) const
{
    const QFontMetricsF nameMetrics(bold(smallFont()));
    const core::GroupMark& group = groups_[first];
    const QString name =
        nameMetrics.elidedText(QString::fromStdString(group.group), Qt::ElideMiddle, scaled(kWidestGroupName));
    const bool hasSeveralOffsets = groups_[first + count - 1].offset != group.offset;
    Flag flag{.first = first,
              .count = count,
              .pole = pole,
              //: consumer groups, at least two
              .name = count == 1 ? name : tr("%1 groups").arg(formatCount(count)),
              .lag = lagText(group.offset, hasSeveralOffsets)};

    const double flagWidth = scaled(kPennantWidth + 2 * kFlagTextGap) + nameMetrics.horizontalAdvance(flag.name) +
                             QFontMetricsF(smallFont()).horizontalAdvance(flag.lag) + 2;
    flag.pointsLeft = pole + flagWidth > width();
    flag.box = QRectF(flag.pointsLeft ? pole - flagWidth : pole, 1, flagWidth, height() - scaled(5));
    return flag;
}

std::vector<ConsumerLane::Flag> ConsumerLane::flags() const
{
    return flagsBeside(signs());
}

/// A label that would touch a sign goes to the left of its pole. Without room there, only the pennant stays.
std::vector<ConsumerLane::Flag> ConsumerLane::flagsBeside(std::span<const FetchSign> signs) const
{
    const auto isFree = [signs](const QRectF& box) {
        return std::ranges::none_of(signs, std::bind_front(touchesSign, box.adjusted(2, 0, -2, 0)));
    };
    std::vector<Flag> shown = mergedFlags();
    double takenTo = TimelinePainter::gutter();
    for (Flag& flag : shown) {
        if (!isFree(flag.box)) {
            flag.box.moveRight(flag.pole);
            flag.pointsLeft = true;
            if (!isFree(flag.box) || flag.box.left() < takenTo) {
                flag.box.setLeft(flag.pole - scaled(kPennantWidth));
                flag.name.clear();
                flag.lag.clear();
            }
        }
        takenTo = flag.box.right() + scaled(kGapBetweenFlags);
    }
    return shown;
}

std::vector<ConsumerLane::Flag> ConsumerLane::mergedFlags() const
{
    std::vector<Flag> shown;
    const auto touchesLast = [&shown](double pixel) {
        return !shown.empty() && pixel < shown.back().box.right() + scaled(kGapBetweenFlags);
    };

    for (std::size_t next = 0; next < groups_.size();) {
        const std::optional<double> pole = poleOf(groups_[next]);
        const std::size_t first = next++;
        if (!pole) {
            continue;
        }
        // Measuring a label is slow, so all groups that certainly join the last flag do so in one step.
        const auto joins = [&](const std::optional<double>& other) {
            return other && (*other == *pole || touchesLast(*other));
        };
        while (next < groups_.size() && joins(poleOf(groups_[next]))) {
            ++next;
        }

        // A merged flag has a longer label, which may then point to the left and touch the flag before it.
        Flag flag = flagOf(first, next - first, *pole);
        while (touchesLast(flag.box.left())) {
            flag = flagOf(shown.back().first, next - shown.back().first, shown.back().pole);
            shown.pop_back();
        }
        shown.push_back(std::move(flag));
    }
    return shown;
}

std::optional<ConsumerLane::Flag> ConsumerLane::flagAt(const QPointF& place) const
{
    for (const Flag& flag : flags()) {
        if (flag.box.adjusted(-3, -3, 3, 3).contains(place)) {
            return flag;
        }
    }
    return std::nullopt;
}

QString ConsumerLane::describe(const Flag& flag) const
{
    QStringList lines;
    for (const core::GroupMark& group :
         std::span(groups_).subspan(flag.first, std::min(flag.count, kMostDescribedGroups))) {
        //: a consumer group and its lag
        lines << tr("%1: %2").arg(QString::fromStdString(group.group), lagText(group.offset, false));
    }
    if (flag.count > kMostDescribedGroups) {
        lines << QStringLiteral("…");
    }
    return lines.join(u'\n');
}

void ConsumerLane::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    TimelinePainter::paintLaneName(painter, tr("Consumers"), height() - scaled(3));
    if (isEmpty() && isComplete_) {
        drawElided(&painter, rect().adjusted(TimelinePainter::gutter(), 0, 0, -scaled(3)),
                   tr("no committed offsets found"), smallFont(), Tints::current().color(Tint::Disabled));
    }
    painter.setRenderHint(QPainter::Antialiasing);
    const std::vector<FetchSign> placed = signs();
    const std::vector<Flag> shown = flagsBeside(placed);
    paintWayToStop(painter, shown, placed);
    painter.setClipRect(rect().adjusted(TimelinePainter::gutter() - 2, 0, 0, 0));
    paintFetchSigns(painter, placed);
    painter.setClipping(false);
    for (const Flag& flag : shown) {
        paintFlag(painter, flag);
    }
    if (hasFocus()) {
        drawFocus(&painter, focused_ < shown.size() ? shown[focused_].box.toRect().adjusted(-4, 0, 4, 1) : rect(),
                  false);
    }
}

void ConsumerLane::mousePressEvent(QMouseEvent* event)
{
    if (const std::optional<Flag> flag = flagAt(event->position()); flag && event->button() == Qt::LeftButton) {
        emit offsetChosen(groups_[flag->first].offset);
    } else if (const std::optional<FetchSign> sign = signAt(event->position());
               sign && event->button() == Qt::LeftButton) {
        chooseSign(*sign);
    }
}

void ConsumerLane::mouseMoveEvent(QMouseEvent* event)
{
    setCursor(flagAt(event->position()) || signAt(event->position()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void ConsumerLane::keyPressEvent(QKeyEvent* event)
{
    const std::vector<Flag> shown = flags();
    const int key = event->key();
    if (!shown.empty() && (key == Qt::Key_Left || key == Qt::Key_Right)) {
        focused_ = (focused_ + (key == Qt::Key_Right ? 1 : shown.size() - 1)) % shown.size();
        update();
        QAccessibleValueChangeEvent changed(this, describe(shown[focused_]));
        QAccessible::updateAccessibility(&changed);
    } else if (focused_ < shown.size() && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space)) {
        emit offsetChosen(groups_[shown[focused_].first].offset);
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace ui
