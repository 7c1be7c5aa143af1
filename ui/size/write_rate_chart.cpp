// The chart on top of the Size page. Each bar is an interval of time, with the offsets and the stored bytes written in
// it. chooseScale() picks the unit and the peak once per answer, and columnOf() places a bar whenever it is needed.
// The chart has no horizontal scale of its own. It follows the "sight", which is what the timeline above currently
// shows, in x coordinates of the window; `shift` converts these to the widget's. The large records (`profile.large`)
// are a few that are much larger than the rest: those from the size class `fromClass` on.

#include "ui/size/write_rate_chart.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

#include "core/report/pins/pinned_charts.h"
#include "core/size/size_filters.h"
#include "ui/chart/timeline_scale.h"
#include "ui/document/selection.h"
#include "ui/look/fonts.h"
#include "ui/look/link_button.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/pins/pinning.h"
#include "ui/size/size_words.h"

namespace ui {

namespace {

constexpr int kRateEdge = 12;
constexpr int kRateTitleHeight = 22;
constexpr int kRateBottomMargin = 12;
constexpr int kPeakLineHeight = 18;
constexpr std::int64_t kSecondMs = 1000;
constexpr std::int64_t kHourMs = 3'600'000;

/// 1, 2 or 5 times a power of ten of B, KiB, MiB and so on, and at most `limit`.
double roundRateBelow(double limit)
{
    // A unit has 10 bits more than the one before it.
    const double unit = std::pow(1024.0, std::floor(std::log2(std::max(limit, 1.0)) / 10));
    const double decade = unit * std::pow(10.0, std::floor(std::log10(std::max(limit / unit, 1.0))));
    for (const double factor : {5.0, 2.0}) {
        if (factor * decade <= limit) {
            return factor * decade;
        }
    }
    return decade;
}

} // namespace

WriteRateChart::WriteRateChart(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , peakLink_(new LinkButton(this))
    , pin_(newPinButton(context, this, "rate.pin", [this] { pin(); }))
{
    setSpokenValue(this, QAccessible::Chart, [this] { return intervals().empty() ? QString() : describe(current_); });
    setObjectName(QStringLiteral("size.rate"));
    setMouseTracking(true);
    setFocusPolicy(Qt::TabFocus);
    setGround(this, Tint::Base, Qt::BottomEdge);
    peakLink_->setObjectName(QStringLiteral("size.peak"));
    peakLink_->hide();
    pinOnShortcut(context, parent, pin_);

    connect(peakLink_, &LinkButton::clicked, this, &WriteRateChart::openPeak);
    connect(&context.selection, &SelectionModel::sightChanged, this, &WriteRateChart::arrange);
    onEvent(this, {QEvent::Resize, QEvent::Show}, [this] { arrange(); });
    onToolTip(this, [this](const QPoint& point) {
        const std::optional<std::size_t> interval = intervalAt(point);
        return interval ? describe(*interval) : QString();
    });
}

void WriteRateChart::setAnswer(std::shared_ptr<const core::SizeAnswer> answer)
{
    answer_ = std::move(answer);
    setAccessibleName(tr("Write rate"));
    chooseScale();
    current_ = peak_.value_or(0);

    if (peak_) {
        peakLink_->setText(recordsText(*peak_));
        peakLink_->setFont(secondaryFont());
    }
    arrange();
}

void WriteRateChart::chooseScale()
{
    constexpr double kLeastBytesPerSecond = 10;
    constexpr double kPeakTimesAverage = 3;
    peak_.reset();
    if (intervals().empty()) {
        return;
    }

    const std::int64_t intervalMs = answer_->profile.writeRate.intervalMs();
    const auto largest = std::ranges::max_element(intervals(), {}, &core::WriteInterval::storedBytes);
    std::uint64_t total = 0;
    for (const core::WriteInterval& interval : intervals()) {
        total += interval.storedBytes;
    }
    const std::int64_t durationMs = std::max(answer_->profile.writeRate.durationMs(), intervalMs);

    unitMs_ = kSecondMs;
    if (rateOf(total, durationMs) < kLeastBytesPerSecond) {
        unitMs_ = kHourMs;
    }
    largestRate_ = rateOf(largest->storedBytes, intervalMs);
    averageRate_ = rateOf(total, durationMs);

    // Idle intervals do not count here, or every bar of a log with pauses would be a peak.
    const double usualBytes = shareOf(total, intervals().size());
    if (static_cast<double>(largest->storedBytes) >= kPeakTimesAverage * usualBytes &&
        largest->records.sum().records > 0) {
        peak_ = static_cast<std::size_t>(largest - intervals().begin());
    }
}

const std::vector<core::WriteInterval>& WriteRateChart::intervals() const
{
    static const std::vector<core::WriteInterval> kNone;
    return answer_ != nullptr ? answer_->profile.writeRate.intervals() : kNone;
}

core::RecordTally WriteRateChart::largeRecordsIn(std::size_t interval) const
{
    const std::optional<core::LargeRecords>& large = answer_->profile.large;
    return large ? intervals()[interval].records.sum(large->fromClass) : core::RecordTally();
}

double WriteRateChart::rateOf(std::uint64_t bytes, std::int64_t ms) const
{
    return static_cast<double>(bytes) * static_cast<double>(unitMs_) / static_cast<double>(ms);
}

QString WriteRateChart::rateText(double rate) const
{
    // A decimal of zero is dropped: "5.0 KiB" becomes "5 KiB".
    const QString bytes = formatBytes(static_cast<std::uint64_t>(std::llround(rate)))
                              .replace(QLocale().decimalPoint() + QStringLiteral("0 "), QStringLiteral(" "));
    return (unitMs_ == kSecondMs ? tr("%1/s") : tr("%1/h")).arg(bytes);
}

QString WriteRateChart::timeText(std::size_t interval) const
{
    // The date is left out if the whole log is of one day.
    const std::int64_t first = intervals().front().start.value;
    const bool isOneDay = formatTimeShort(first) == formatTimeShort(intervals().back().start.value);
    return formatTimeTick(intervals()[interval].start.value, answer_->profile.writeRate.intervalMs(),
                          isOneDay ? std::optional(first) : std::nullopt);
}

/// Names the large records of the interval, or else all of them.
QString WriteRateChart::recordsText(std::size_t interval) const
{
    const core::RecordTally large = largeRecordsIn(interval);
    const core::RecordTally named = large.records > 0 ? large : intervals()[interval].records.sum();
    const int count = pluralCount(named.records);
    const QString records =
        large.records > 0 ? tr("%Ln large record(s)", nullptr, count) : tr("%Ln record(s)", nullptr, count);

    const QString first = formatOffset(named.first.value);
    return count == 1 ? tr("%1 at offset %2").arg(records, first)
                      : tr("%1, offsets %2 to %3").arg(records, first, formatOffset(named.last.value));
}

QString WriteRateChart::describe(std::size_t interval) const
{
    const core::WriteInterval& shown = intervals()[interval];
    return tr("%1 at %2, offsets %3 to %4")
        .arg(rateText(rateOf(shown.storedBytes, answer_->profile.writeRate.intervalMs())), timeText(interval),
             formatOffset(shown.first.value), formatOffset(shown.last.value));
}

QRectF WriteRateChart::plot() const
{
    const TimelineSight& sight = context_.selection.sight();
    const double shift = mapTo(window(), QPoint()).x();
    return {QPointF(std::round(sight.left - shift), scaled(kRateTitleHeight)),
            QPointF(std::round(sight.right - shift), height() - scaled(kRateBottomMargin))};
}

double WriteRateChart::heightOf(double rate) const
{
    return std::round(plot().height() * rate / largestRate_);
}

QRectF WriteRateChart::columnOf(std::size_t interval) const
{
    constexpr double kLeastWidth = 3;
    const TimelineSight& sight = context_.selection.sight();
    // The timeline has no partition yet.
    if (!sight.pixelOf) {
        return {};
    }

    const core::WriteInterval& shown = intervals()[interval];
    double left = 0;
    double right = 0;
    // pixelOfTime is set only while the timeline's axis is time. On the other axes, a bar spans its offsets.
    if (sight.pixelOfTime) {
        left = sight.pixelOfTime(shown.start.value);
        right = sight.pixelOfTime((shown.start + answer_->profile.writeRate.intervalMs()).value);
    } else {
        left = sight.pixelOf(shown.first.value);
        right = sight.pixelOf((shown.last + 1).value);
    }
    if (right < sight.left || left > sight.right) {
        return {};
    }

    const QRectF area = plot();
    const double shift = mapTo(window(), QPoint()).x();
    left = std::max(area.left(), std::min(std::round(left - shift), area.right() - kLeastWidth));
    right = std::max(left + kLeastWidth, std::min(std::round(right - shift), area.right()));
    return {left, area.top(), right - left, area.height()};
}

std::optional<std::size_t> WriteRateChart::intervalAt(const QPointF& point) const
{
    for (std::size_t interval = 0; interval < intervals().size(); ++interval) {
        if (columnOf(interval).contains(point)) {
            return interval;
        }
    }
    return std::nullopt;
}

QString WriteRateChart::peakTimeText() const
{
    //: follows a write rate, as in "23 KiB/s at 06:47:00"
    return peak_ ? tr("at %1").arg(timeText(*peak_)) : QString();
}

double WriteRateChart::peakTextWidth() const
{
    return QFontMetricsF(bold(secondaryFont())).horizontalAdvance(rateText(largestRate_) + u' ') +
           QFontMetricsF(secondaryFont()).horizontalAdvance(peakTimeText());
}

QRectF WriteRateChart::peakLabel() const
{
    const QRectF bar = peak_ ? columnOf(*peak_) : QRectF();
    if (bar.isEmpty()) {
        return {};
    }
    // In a low chart, a second line would run into the other bars.
    constexpr int kHeightForTwoLines = 100;
    const int linkWidth = peakLink_->sizeHint().width();
    QRectF label(bar.right() + scaled(8), bar.top(), peakTextWidth() + scaled(10) + linkWidth, scaled(kPeakLineHeight));
    if (bar.height() >= scaled(kHeightForTwoLines)) {
        label = QRectF(label.left(), bar.top() + scaled(14), std::max<double>(linkWidth, peakTextWidth() + scaled(6)),
                       2 * scaled(kPeakLineHeight));
    }
    if (label.right() > plot().right()) {
        label.moveRight(bar.left() - scaled(8));
    }
    return label.left() >= plot().left() ? label : QRectF();
}

void WriteRateChart::arrange()
{
    const QRectF label = peakLabel();
    peakLink_->setVisible(!label.isEmpty());
    QRect link(0, 0, peakLink_->sizeHint().width(), scaled(kPeakLineHeight));
    // The link is the second line of a label with two lines, and otherwise the end of its only line.
    if (label.height() > link.height()) {
        link.moveBottomLeft(label.toRect().bottomLeft());
    } else {
        link.moveBottomRight(label.toRect().bottomRight());
    }
    peakLink_->setGeometry(link);
    pin_->move(width() - scaled(32), 0);
    pin_->setEnabled(!intervals().empty());
    update();
}

void WriteRateChart::pin()
{
    const std::int64_t intervalMs = answer_->profile.writeRate.intervalMs();
    core::PinnedSeries series{
        .title = core::sentence(CORE_TEXT("core", "Write rate")),
        .subject = core::sentence(CORE_TEXT("core", "bytes written per %1"), {core::arg::duration(intervalMs)})};
    for (std::size_t i = 0; i < intervals().size(); ++i) {
        if (!columnOf(i).isEmpty()) {
            const std::int64_t start = std::min(intervals()[i].start.value, INT64_MAX - intervalMs);
            series.steps.push_back({start, start + intervalMs, static_cast<std::int64_t>(intervals()[i].storedBytes)});
        }
    }
    if (!series.steps.empty()) {
        pinFigure(context_, this, {.kind = Pin::Kind::Chart, .page = context_.selection.page()},
                  [series](const core::RunContext&) { return core::drawSeries(series); });
    }
}

void WriteRateChart::openInterval(std::size_t interval)
{
    const core::WriteInterval& shown = intervals()[interval];
    context_.pages.filterLog(QString::fromStdString(core::filterOfOffsets(shown.first, shown.last)));
}

void WriteRateChart::openPeak()
{
    if (!peak_) {
        return;
    }
    const core::RecordTally large = largeRecordsIn(*peak_);
    if (large.records == 0) {
        openInterval(*peak_);
        return;
    }
    context_.pages.filterLog(QString::fromStdString(core::filterOfOffsets(large.first, large.last) + " and " +
                                                    core::filterOfLargeRecords(*answer_->profile.large)));
}

void WriteRateChart::paintGrid(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const QRectF area = plot();
    const double textHeight = QFontMetricsF(smallFont()).height();
    const double step = roundRateBelow(largestRate_ / 2);

    double lastLabel = area.bottom() + textHeight;
    for (int line = 0; line * step <= largestRate_; ++line) {
        const double y = area.bottom() - heightOf(line * step);
        painter.fillRect(QRectF(area.left(), y, area.width(), 1), tints.color(line == 0 ? Tint::Line : Tint::Window));
        // A line gets no label that would touch the one below it or reach into the title.
        if (lastLabel - y >= textHeight && y >= area.top() + textHeight / 3) {
            drawElided(&painter, {0, y - textHeight, area.left() - scaled(8), 2 * textHeight},
                       line == 0 ? formatCount(0) : rateText(line * step), smallFont(), tints.color(Tint::Text2),
                       Qt::AlignRight);
            lastLabel = y;
        }
    }
}

void WriteRateChart::paintBar(QPainter& painter, std::size_t interval) const
{
    const Tints tints = Tints::current();
    const core::WriteInterval& shown = intervals()[interval];
    QRectF bar = columnOf(interval);
    if (bar.isEmpty()) {
        return;
    }
    if (hasFocus() && interval == current_) {
        painter.fillRect(bar, tints.color(Tint::Selected));
    }

    bar.setWidth(bar.width() - (bar.width() > 8 ? 2 : 1));
    const double rate = rateOf(shown.storedBytes, answer_->profile.writeRate.intervalMs());
    bar.setTop(bar.bottom() - std::max(1.0, heightOf(rate)));
    painter.fillRect(bar, tints.color(Tint::SegmentOutline));

    // The darker top is the share of the large records.
    bar.setHeight(std::round(bar.height() * shareOf(largeRecordsIn(interval).bytes, shown.records.sum().bytes)));
    painter.fillRect(bar, tints.color(Tint::Accent));
}

void WriteRateChart::paintCaptions(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const QString scale = tr("Average %1 · one bar is %2")
                              .arg(rateText(averageRate_), formatDuration(answer_->profile.writeRate.intervalMs()));
    drawElided(&painter, QRectF(plot().left(), 0, pin_->x() - 4 - plot().left(), scaled(kRateTitleHeight)), scale,
               smallFont(), tints.color(Tint::Text2), Qt::AlignRight);

    const QRectF label = peakLabel();
    if (label.isEmpty()) {
        return;
    }
    painter.fillRect(label, tints.color(Tint::Base)); // over the grid lines
    QRectF line(label.left() + 3, label.top(), label.width(), scaled(kPeakLineHeight));
    const QString rate = rateText(largestRate_);
    drawElided(&painter, line, rate, bold(secondaryFont()), tints.color(Tint::Text));
    line.setLeft(line.left() + QFontMetricsF(bold(secondaryFont())).horizontalAdvance(rate + u' '));
    drawElided(&painter, line, peakTimeText(), secondaryFont(), tints.color(Tint::Text));
}

void WriteRateChart::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    drawElided(&painter, QRectF(kRateEdge, 0, width(), scaled(kRateTitleHeight)), accessibleName(), bold(smallFont()),
               Tints::current().color(Tint::Text2));
    if (intervals().empty() || !context_.selection.sight().pixelOf) {
        return;
    }
    paintGrid(painter);
    for (std::size_t interval = 0; interval < intervals().size(); ++interval) {
        paintBar(painter, interval);
    }
    paintCaptions(painter);
}

void WriteRateChart::mouseMoveEvent(QMouseEvent* event)
{
    setCursor(intervalAt(event->position()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void WriteRateChart::mouseReleaseEvent(QMouseEvent* event)
{
    if (const auto interval = intervalAt(event->position()); interval && event->button() == Qt::LeftButton) {
        current_ = *interval;
        openInterval(current_);
    }
}

void WriteRateChart::keyPressEvent(QKeyEvent* event)
{
    const int key = intervals().empty() ? 0 : event->key();
    if (key == Qt::Key_Left) {
        current_ -= std::min<std::size_t>(current_, 1);
    } else if (key == Qt::Key_Right) {
        current_ = std::min(current_ + 1, intervals().size() - 1);
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        openInterval(current_);
    } else {
        event->ignore();
    }
    update();
}

} // namespace ui
