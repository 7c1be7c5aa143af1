#include "ui/bytes/fault_banner.h"

#include <QPainter>
#include <QPushButton>

#include "ui/bytes/byte_rows_painter.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kFaultBannerHeight = 38;
constexpr int kFaultBannerMargin = 16;

} // namespace

FaultBanner::FaultBanner(QWidget* parent)
    : QWidget(parent)
    , export_(newButton(this, "bytes.exportReadable", [this] { emit exportWanted(); }))
{
    setSpokenValue(this, QAccessible::StaticText, [this] { return text(); });
    setObjectName(QStringLiteral("bytes.fault"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    layRow(this, {boxStretch(), export_}, {0, 0, kFaultBannerMargin, 0});
    onToolTip(this, [this](const QPoint&) { return text(); }); // a narrow window cuts it
    onRestyle(this, [this] { retranslate(); });
    retranslate();
}

void FaultBanner::setFault(std::shared_ptr<const core::FaultSummary> fault)
{
    fault_ = std::move(fault);
    retranslate();
}

QString FaultBanner::text() const
{
    return fault_ != nullptr ? paragraphOf({localized(fault_->headline), note()}) : QString();
}

QString FaultBanner::note() const
{
    QString words = localized(fault_->note);
    return words.replace(0, 1, words.left(1).toUpper());
}

void FaultBanner::retranslate()
{
    setAccessibleName(tr("What is wrong with these bytes"));
    setFixedHeight(scaled(kFaultBannerHeight));
    export_->setFixedHeight(scaled(26));
    export_->setIcon(icon(QStringLiteral("export")));
    offerButton(export_, fault_ != nullptr && fault_->readable > 0 ? localized(fault_->exportText()) : QString());
    setVisible(fault_ != nullptr);
    update();
}

void FaultBanner::paintEvent(QPaintEvent* /*event*/)
{
    if (fault_ == nullptr) {
        return;
    }
    QPainter painter(this);
    const Tints tints = Tints::current();
    painter.fillRect(rect(), tints.background(lookOfFault(*fault_)));

    const QString headline = localized(fault_->headline);
    const int margin = scaled(kFaultBannerMargin);
    const QRect room(margin, 0, (export_->isHidden() ? width() : export_->x()) - 2 * margin, height());
    const int wanted = QFontMetrics(bold(bodyFont())).horizontalAdvance(headline) + margin +
                       QFontMetrics(bodyFont()).horizontalAdvance(note());
    if (wanted <= room.width() || note().isEmpty()) {
        const QRect rest = drawWords(painter, room, headline, bold(bodyFont()), tints.color(Tint::Text));
        drawWords(painter, rest, note(), bodyFont(), tints.color(Tint::Text2));
        return;
    }

    const int shift = scaled(8);
    drawWords(painter, room.translated(0, -shift), headline, bold(secondaryFont()), tints.color(Tint::Text));
    drawWords(painter, room.translated(0, shift), note(), secondaryFont(), tints.color(Tint::Text2));
}

} // namespace ui
