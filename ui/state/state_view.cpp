// The page that replays an internal topic, such as __consumer_offsets, up to a chosen record. The core does the replay
// and returns a sheet, that is, an answer with tables, which the base class SheetView loads and draws. Every control
// here only calls setQuery() with an offset, and updateControls() follows when the new sheet has arrived.
// The sheet's `replay` says where it stands: `first` is the start, `offset` the record reached and `next` the one after
// it. Its `events` are the offsets of the rows in the sheet's table of events, as far as the replay has come.

#include "ui/state/state_view.h"

#include <QKeyEvent>
#include <QPainter>
#include <QShortcut>
#include <QSignalBlocker>
#include <QSplitter>
#include <QStyle>

#include <algorithm>

#include "ui/analysis/sheet_parts.h"
#include "ui/analysis/sheet_table.h"
#include "ui/chart/history_chart.h"
#include "ui/document/document.h"
#include "ui/document/navigator.h"
#include "ui/document/selection.h"
#include "ui/pins/pinning.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/words.h"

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
    // The handle is not moved while the user drags it, or if it already stands for this offset.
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

    // One tick for each column of pixels that has events.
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

StateView::StateView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
{
    usesSettings_ = false;
    addQueryField(/*acceptsTime=*/true);
    static_cast<QSplitter*>(mainColumn_->parentWidget())->setSizes({6000, 4000}); // up to a group's last commit

    controlRow_->addWidget(slider_ = new OffsetSlider(controls_), 1);
    controlRow_->addWidget(records_ = new Stepper(controls_));
    controlRow_->addWidget(events_ = new Stepper(controls_));
    play_ = addButton("play", [this] { togglePlaying(); });

    connect(slider_, &QSlider::valueChanged, this, [this] {
        setQuery({GoTarget::Kind::Offset, slider_->offset().value});
    });
    // Going to a record, for example by its offset, shows the state as of that record. `replay` says how far the
    // internal topic was replayed for the sheet; its `next` is empty at the end of the log.
    connect(&context_.selection, &SelectionModel::changed, this, [this](const Selection& place, QObject* origin) {
        if (qobject_cast<Navigator*>(origin) != nullptr && place.offset && place.length > 0 && sheet().replay) {
            setQuery({GoTarget::Kind::Offset, place.offset->value});
        }
    });
    connect(slider_, &OffsetSlider::stepped, this, &StateView::step);
    connect(records_, &Stepper::stepped, this, &StateView::step);
    connect(events_, &Stepper::stepped, this, &StateView::stepToEvent);

    const auto addKey = [this](Qt::Key key, const std::function<void()>& pressed) {
        new QShortcut(key, this, this, pressed, Qt::WidgetWithChildrenShortcut);
    };
    addKey(Qt::Key_Comma, [this] { step(-1); });
    addKey(Qt::Key_Period, [this] { step(1); });
    addKey(Qt::Key_Less, [this] { stepToEvent(-1); });
    addKey(Qt::Key_Greater, [this] { stepToEvent(1); });

    // Playing stops at the end and when the page is left. It takes no step while the last one is still loading.
    connect(&player_, &QTimer::timeout, this, [this] {
        if (!isVisible() || (isLoaded() && (!sheet().replay || !sheet().replay->next))) {
            togglePlaying();
        } else if (isLoaded()) {
            step(1);
        }
    });
    connect(detailPane_, &SheetPane::currentRowChanged, this, &StateView::showHistory);
}

SheetView::Work StateView::work(const core::SheetQuery& query)
{
    return std::bind_front(core::stateSheet, query);
}

void StateView::step(int direction)
{
    const auto& at = sheet().replay;
    if (!at) {
        return;
    }
    if (direction < 0 && at->offset > at->first) {
        setQuery({GoTarget::Kind::Offset, at->offset.value - 1});
    } else if (direction >= 0 && at->next) {
        setQuery({GoTarget::Kind::Offset, at->next->value});
    }
}

void StateView::stepToEvent(int direction)
{
    const auto& at = sheet().replay;
    if (!at) {
        return;
    }
    const std::vector<core::Offset>& events = slider_->events;
    if (direction < 0) {
        if (const auto notBefore = std::ranges::lower_bound(events, at->offset); notBefore != events.begin()) {
            setQuery({GoTarget::Kind::Offset, std::prev(notBefore)->value});
        }
    } else if (const auto after = std::ranges::lower_bound(events, at->offset + 1); after != events.end()) {
        setQuery({GoTarget::Kind::Offset, after->value});
    }
}

void StateView::togglePlaying()
{
    constexpr int kStepMs = 600;
    if (player_.isActive()) {
        player_.stop();
    } else if (const auto& at = sheet().replay) {
        if (!at->next) { // at the end, start from the beginning
            setQuery({GoTarget::Kind::Offset, at->first.value});
        }
        player_.start(kStepMs);
    }
    updateControls();
}

void StateView::updateControls()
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

/// Charts the commits of the current detail row, if they span some time and the page is high enough.
void StateView::showHistory()
{
    const core::SheetRow* const row = detailPane_->table()->currentRow();
    const bool shown = row != nullptr && row->history.size() > 1 && row->history.back().x > row->history.front().x &&
                       height() > scaled(420);
    if (history_ == nullptr && shown) {
        history_ = new HistoryChart(mainColumn_);
        QToolButton* const pin = newPinButton(context_, history_, "history.pin",
                                              [this] { pinChart(context_, history_, tr("Committed offset")); });
        history_->addButton(pin);
        pinOnShortcut(context_, history_, pin);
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
