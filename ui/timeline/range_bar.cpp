// The buttons that appear when the user selects offsets in a picture, which is the timeline or the rows of the Replicas
// page. All but Pin go through addButton(): if another replica has the records, that one is opened first, and the
// action waits for glanceReady(), with which the document announces the newly opened files.

#include "ui/timeline/range_bar.h"

#include <QFile>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

#include "ui/document/document.h"
#include "ui/pins/pinning.h"
#include "ui/records/record_actions.h"
#include "ui/timeline/range_rows.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

QString filterOf(const ValueRange& range)
{
    return QStringLiteral("offset = %1..%2").arg(range.from).arg(range.to - 1);
}

} // namespace

RangeBar::RangeBar(const ViewContext& context, QWidget* picture, bool zooms)
    : QWidget(picture)
    , context_(context)
    , records_(new RecordActions(context, picture))
    , label_(new QLabel(this))
    , figures_(new ElidedLabel(this))
{
    setObjectName(QStringLiteral("range"));
    figures_->setObjectName(QStringLiteral("range.figures"));
    label_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    layRow(this, {label_, boxGap(6), {figures_, 1}, show_, export_, pin_, zoom_}, {10, 3, 4, 3}, 6);
    zoom_->setVisible(zooms);
    hide();
}

QPushButton* RangeBar::addButton(const char* name, Use use)
{
    QPushButton* const button = newButton(this, name, [this, use] {
        const ValueRange range = range_;
        const QString replica = source_ ? source_(range) : QString();
        if (replica.isEmpty()) {
            (this->*use)(range);
            return;
        }

        // Another replica has the records, so open it and act when it is there.
        connect(
            &context_.document, &Document::glanceReady, this, [this, use, range] { (this->*use)(range); },
            static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
        context_.document.openPartition(replica);
    });
    button->setAutoDefault(true);
    return button;
}

void RangeBar::present(const std::optional<ValueRange>& range)
{
    // When the bar hides, its focus goes back to the picture, and not to the next widget of the window.
    if (!range && isAncestorOf(focusWidget()) && isVisible()) {
        parentWidget()->setFocus();
    }
    setVisible(range.has_value());
    if (!range) {
        return;
    }

    range_ = *range;
    label_->setText(rangeText(range->from, range->to));
    label_->setFont(bold(secondaryFont()));
    for (const auto& [button, text] : {std::pair(show_, tr("Show records")), std::pair(export_, tr("Export…")),
                                       std::pair(pin_, tr("Pin")), std::pair(zoom_, tr("Zoom in"))}) {
        button->setText(text);
        button->setFont(secondaryFont());
        button->setFixedHeight(scaled(22));
    }
}

void RangeBar::setRange(const std::optional<ValueRange>& range, const QString& figures, const QRect& place)
{
    present(range);
    figures_->setText(figures);
    figures_->setFont(secondaryFont());
    constexpr int kWidthForOffsets = 800; // with less, the figures need their room
    label_->setVisible(place.width() >= scaled(kWidthForOffsets));
    setGeometry(place);
}

void RangeBar::setRange(const std::optional<ValueRange>& range, double pixel)
{
    present(range);
    figures_->hide();
    layout()->activate();
    adjustSize();
    move(std::max(0, std::min(static_cast<int>(pixel) - width() / 2, parentWidget()->width() - width() - 8)),
         parentWidget()->height() - height() - (parentWidget()->height() > scaled(100) ? 4 : 0));
}

void RangeBar::showRecords(const ValueRange& range)
{
    // Otherwise Fields would go on showing a record that the list no longer has.
    if (const core::PartitionDir* const partition = context_.document.partition()) {
        context_.selection.select(
            {.dir = QFile::decodeName(partition->dir.c_str()), .offset = core::Offset{range.from}});
    }
    context_.pages.filterLog(filterOf(range));
}

void RangeBar::exportRecords(const ValueRange& range)
{
    QMenu menu;
    // RecordActions offers the export as a menu entry, so this triggers it in a menu that is never shown.
    records_
        ->addExport(menu, {},
                    {.filter = core::parseBatchFilter(filterOf(range).toStdString()).filter,
                     .deleted = DeletedRecords::LeaveOut,
                     .tellsLeftOut = true})
        ->trigger();
}

QPushButton* RangeBar::addPinButton()
{
    QPushButton* const button = newButton(this, "range.pin", [this] { pin(); });
    button->setIcon(icon(QStringLiteral("pin")));
    button->setAutoDefault(true);
    button->setVisible(canPin(context_.document));
    pinOnShortcut(context_, parentWidget(), button);
    return button;
}

void RangeBar::pin()
{
    const core::PartitionDir* const partition = context_.document.partition();
    if (partition == nullptr) {
        return;
    }

    const core::OffsetSpan offsets{{range_.from}, {range_.to}};
    Pin pinned{.kind = Pin::Kind::Range,
               .place = {.dir = QFile::decodeName(partition->dir.c_str()), .offset = offsets.from},
               .end = offsets.to};
    if (qobject_cast<RangeRows*>(parentWidget()) != nullptr) {
        pinned.page = QStringLiteral("replicas");
    }
    pinView(context_, pinned,
            {.parts = {parentWidget()},
             .title = tr("Timeline"),
             .subject = tr("offsets %1").arg(label_->text()),
             .description = figures_->text(),
             .isFreeOfContents = true});
}

void RangeBar::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    drawRounded(&painter, rect().adjusted(1, 1, -1, -1), QPen(tints.color(Tint::Accent), 1.5),
                tints.color(Tint::Raised), 4);
}

} // namespace ui
