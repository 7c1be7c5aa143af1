#include "ui/timeline/group_lane.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/timeline/timeline_canvas.h"

namespace ui {

namespace {

constexpr int kPennantWidth = 10;
constexpr int kFlagTextGap = 5;
constexpr int kGapBetweenFlags = 8;
constexpr int kWidestGroupName = 240;
constexpr std::size_t kMostDescribedGroups = 15;

void paintFlag(QPainter& painter, const GroupLane::Flag& flag)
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

} // namespace

GroupLane::GroupLane(const TimelineCanvas& canvas, QWidget* parent)
    : QWidget(parent)
    , canvas_(canvas)
{
    setSpokenValue(this, QAccessible::Chart, [this] {
        const std::vector<Flag> shown = flags();
        return focused_ < shown.size() ? describe(shown[focused_]) : QString();
    });
    setObjectName(QStringLiteral("timeline.groups"));
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    connect(&canvas, &TimelineCanvas::rangeChanged, this, qOverload<>(&QWidget::update));
    onToolTip(this, [this](const QPoint& place) {
        const std::optional<Flag> flag = flagAt(place);
        return flag ? describe(*flag) : QString();
    });
}

void GroupLane::setGroups(std::vector<core::GroupMark> groups)
{
    groups_ = std::move(groups);
    focused_ = 0;
    update();
}

void GroupLane::setLogEnd(std::optional<std::int64_t> logEnd)
{
    logEnd_ = logEnd;
    update();
}

std::optional<double> GroupLane::poleOf(const core::GroupMark& group) const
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

QString GroupLane::lagText(std::int64_t offset, bool isLargest) const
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

GroupLane::Flag GroupLane::flagOf(std::size_t first, std::size_t count, double pole) const
{
    const QFontMetricsF nameMetrics(bold(smallFont()));
    const core::GroupMark& group = groups_[first];
    const QString name =
        nameMetrics.elidedText(QString::fromStdString(group.group), Qt::ElideMiddle, scaled(kWidestGroupName));
    const bool hasSeveralOffsets = groups_[first + count - 1].offset != group.offset;
    Flag flag{.first = first,
              .count = count,
              .pole = pole,
              //: consumer groups: "billing and 2 more"
              .name = count == 1 ? name : tr("%1 and %2 more").arg(name, formatCount(count - 1)),
              .lag = lagText(group.offset, hasSeveralOffsets)};

    const double flagWidth = scaled(kPennantWidth + 2 * kFlagTextGap) + nameMetrics.horizontalAdvance(flag.name) +
                             QFontMetricsF(smallFont()).horizontalAdvance(flag.lag) + 2;
    flag.pointsLeft = pole + flagWidth > width();
    flag.box = QRectF(flag.pointsLeft ? pole - flagWidth : pole, 1, flagWidth, height() - scaled(5));
    return flag;
}

std::vector<GroupLane::Flag> GroupLane::flags() const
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

std::optional<GroupLane::Flag> GroupLane::flagAt(const QPointF& place) const
{
    for (const Flag& flag : flags()) {
        if (flag.box.adjusted(-3, -3, 3, 3).contains(place)) {
            return flag;
        }
    }
    return std::nullopt;
}

QString GroupLane::describe(const Flag& flag) const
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

void GroupLane::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    TimelinePainter::paintLaneName(painter, tr("Groups"), height() - scaled(3));
    painter.setRenderHint(QPainter::Antialiasing);
    const std::vector<Flag> shown = flags();
    for (const Flag& flag : shown) {
        paintFlag(painter, flag);
    }
    if (hasFocus()) {
        drawFocus(&painter, focused_ < shown.size() ? shown[focused_].box.toRect().adjusted(-4, 0, 4, 1) : rect(),
                  false);
    }
}

void GroupLane::mousePressEvent(QMouseEvent* event)
{
    if (const std::optional<Flag> flag = flagAt(event->position()); flag && event->button() == Qt::LeftButton) {
        emit offsetChosen(groups_[flag->first].offset);
    }
}

void GroupLane::mouseMoveEvent(QMouseEvent* event)
{
    setCursor(flagAt(event->position()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void GroupLane::keyPressEvent(QKeyEvent* event)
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
