#include "ui/sheets/content_view.h"

#include <QKeyEvent>
#include <QPainter>
#include <QSignalBlocker>
#include <QSplitter>
#include <QStyle>

#include <algorithm>

#include "ui/chart/history_chart.h"
#include "ui/document/document.h"
#include "ui/document/navigator.h"
#include "ui/document/selection.h"
#include "ui/look/fonts.h"
#include "ui/look/panel_header.h"
#include "ui/look/words.h"
#include "ui/sheets/sheet_parts.h"
#include "ui/sheets/sheet_table.h"

namespace ui {

OffsetSlider::OffsetSlider(QWidget* parent)
    : QSlider(Qt::Horizontal, parent)
{
    constexpr int kPositions = 100'000;
    setRange(0, kPositions);
    setPageStep(kPositions / 10);
    setSingleStep(kPositions / 300);
    setMinimumHeight(scaled(46));
}

void OffsetSlider::setOffsets(const ValueRange& range, core::Offset current)
{
    scale_ = TimelineScale(range, 0, maximum());
    if (!isSliderDown() && current != offset()) {
        const QSignalBlocker blocker(this);
        setValue(qRound(scale_.pixelOf(current.value)));
    }
    update();
}

core::Offset OffsetSlider::offset() const
{
    return {scale_.valueAt(value())};
}

void OffsetSlider::paintEvent(QPaintEvent* event)
{
    QSlider::paintEvent(event);
    QPainter painter(this);
    const int handle = style()->pixelMetric(QStyle::PM_SliderLength, nullptr, this);
    painter.setFont(smallFont());
    painter.setPen(Tints::current().color(Tint::Text2));
    if (isEnabled()) {
        painter.drawText(rect(), Qt::AlignLeft | Qt::AlignTop, formatOffset(scale_.range().from));
        painter.drawText(rect(), Qt::AlignRight | Qt::AlignTop, formatOffset(scale_.range().to));
        painter.drawText(rect(), Qt::AlignHCenter | Qt::AlignTop, caption);
    }
    const TimelineScale pixels(scale_.range(), handle / 2.0, width() - handle);
    const QColor colour = Tints::current().color(Tint::LineStrong);
    int drawn = -1;
    for (const core::Offset at : events) {
        if (const int x = qRound(pixels.pixelOf(at.value)); x != std::exchange(drawn, x)) {
            painter.fillRect(x, height() - 7, 1, 6, colour);
        }
    }
}

void OffsetSlider::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Left || event->key() == Qt::Key_Right) {
        emit stepped(event->key() == Qt::Key_Left ? -1 : 1);
    } else {
        QSlider::keyPressEvent(event);
    }
}

ContentView::ContentView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
{
    usesSettings_ = false;
    addQueryField(true);
    static_cast<QSplitter*>(mainColumn_->parentWidget())->setSizes({6000, 4000}); // up to a group's last commit

    controlRow_->addWidget(slider_ = new OffsetSlider(controls_), 1);
    controlRow_->addWidget(records_ = new Stepper(controls_));
    controlRow_->addWidget(events_ = new Stepper(controls_));
    play_ = addButton("play", [this] { play(); });
    connect(slider_, &QSlider::valueChanged, this, [this] {
        setQuery({GoTarget::Kind::Offset, slider_->offset().value});
    });
    connect(&context_.selection, &SelectionModel::changed, this, [this](const Selection& place, QObject* origin) {
        if (qobject_cast<Navigator*>(origin) != nullptr && place.offset && place.length > 0 && sheet().replay) {
            setQuery({GoTarget::Kind::Offset, place.offset->value});
        }
    });
    connect(slider_, &OffsetSlider::stepped, this, &ContentView::step);
    connect(records_, &Stepper::stepped, this, &ContentView::step);
    connect(events_, &Stepper::stepped, this, &ContentView::stepToEvent);
    addKey(Qt::Key_Comma, [this] { step(-1); });
    addKey(Qt::Key_Period, [this] { step(1); });
    addKey(Qt::Key_Less, [this] { stepToEvent(-1); });
    addKey(Qt::Key_Greater, [this] { stepToEvent(1); });
    connect(&player_, &QTimer::timeout, this, [this] {
        if (!isVisible() || (isLoaded() && (!sheet().replay || !sheet().replay->next))) {
            play();
        } else if (isLoaded()) {
            step(1);
        }
    });
    connect(detailPane_, &SheetPane::currentRowChanged, this, &ContentView::showHistory);
}

SheetView::Work ContentView::work(const core::SheetQuery& query)
{
    return std::bind_front(core::replayedTopicOf(*query.partition) ? core::stateSheet : core::statisticsSheet, query);
}

void ContentView::step(int direction)
{
    if (const auto& at = sheet().replay; at && (direction < 0 ? at->offset > at->first : at->next.has_value())) {
        setQuery({GoTarget::Kind::Offset, direction < 0 ? at->offset.value - 1 : at->next->value});
    }
}

void ContentView::stepToEvent(int direction)
{
    if (const auto& at = sheet().replay) {
        const std::vector<core::Offset>& events = slider_->events;
        const auto next = std::ranges::lower_bound(events, at->offset + (direction < 0 ? 0 : 1));
        if (next != (direction < 0 ? events.begin() : events.end())) {
            setQuery({GoTarget::Kind::Offset, next[direction < 0 ? -1 : 0].value});
        }
    }
}

void ContentView::play()
{
    constexpr int kStepMs = 600;
    if (player_.isActive()) {
        player_.stop();
    } else if (const auto& at = sheet().replay) {
        if (!at->next) {
            setQuery({GoTarget::Kind::Offset, at->first.value});
        }
        player_.start(kStepMs);
    }
    updateControls();
}

void ContentView::updateControls()
{
    const core::PartitionDir* const partition = context_.document.partition();
    controls_->setVisible(partition != nullptr && core::replayedTopicOf(*partition));
    setQueryLabel(tr("As of"));
    slider_->setAccessibleName(tr("As of"));
    records_->setTexts(tr("Record"), tr("Previous record (,)"), tr("Next record (.)"));
    events_->setTexts(tr("Event"), tr("Previous event (<)"), tr("Next event (>)"));
    play_->setText(player_.isActive() ? tr("Pause") : tr("Play"));
    if (const auto& at = sheet().replay; at && partition != nullptr) {
        std::vector<core::Offset>& events = slider_->events;
        if (!at->next) { // only a replay to the end has seen them all
            events = at->events;
        }
        const core::Offset last = context_.document.glance().logEnd.value_or(at->first) + -1;
        slider_->setOffsets(last > at->first ? ValueRange{at->first.value, last.value} : ValueRange{}, at->offset);
        slider_->caption =
            at->time.value >= 0 && slider_->width() > scaled(300) ? formatTime(at->time.value) : QString();
        slider_->setEnabled(last > at->first);
        records_->setAvailable(at->offset > at->first, at->next.has_value());
        events_->setAvailable(!events.empty() && events.front() < at->offset,
                              !events.empty() && events.back() > at->offset);
    }
}

void ContentView::showHistory()
{
    const core::SheetRow* const row = detailPane_->table()->currentRow();
    const bool shown = row != nullptr && row->history.size() > 1 && row->history.back().x > row->history.front().x &&
                       height() > scaled(420);
    if (history_ == nullptr && shown) {
        history_ = new HistoryChart(mainColumn_);
        mainColumn_->setSizes({1000, 1000});
    }
    if (history_ != nullptr) {
        history_->setVisible(shown);
    }
    if (shown) {
        history_->setHistory(tr("Committed offset"), cellText(row->cells.front()), row->history);
    }
}

} // namespace ui
