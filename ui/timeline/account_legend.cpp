#include "ui/timeline/account_legend.h"

#include <QAbstractButton>
#include <QPainter>

#include "core/offsets/account_text.h"
#include "ui/look/fonts.h"
#include "ui/look/harm_paint.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/timeline/timeline_painter.h"

namespace ui {

namespace {

constexpr int kFateSwatch = 20;
constexpr int kFateInset = 4;
constexpr int kFateText = kFateInset + kFateSwatch + 6;

std::optional<core::Harm> harmOfFate(const Fate& fate)
{
    return fate.isLoss()                              ? core::Harm::Missing
           : fate.state == core::OffsetState::Corrupt ? std::optional(core::Harm::Corrupt)
                                                      : std::nullopt;
}

} // namespace

void paintFate(QPainter& painter, const QRectF& box, const Fate& fate)
{
    using State = core::OffsetState;
    if (const std::optional<core::Harm> harm = harmOfFate(fate)) {
        paintHarm(painter, box, *harm);
        return;
    }
    const Tints tints = Tints::current();
    if (fate.state == State::GivenUp) {
        drawPanel(&painter, box.toRect(), tints.background(Look::Loss), tints.foreground(Look::Loss), 2);
        return;
    }
    const bool here = fate.state == State::Readable || fate.state == State::Present;
    const bool kept = here || fate.state == State::Tiered;
    const bool routine = kept || fate.state == State::Deleted || fate.state == State::Compacted;
    const Tint fill = here ? Tint::Segment : kept ? Tint::SegmentActive : routine ? Tint::Window : Tint::Base;
    const QPen outline(tints.color(kept ? Tint::SegmentOutline : Tint::LineStrong), 1,
                       routine && fate.state != State::Tiered ? Qt::SolidLine : Qt::DashLine);
    drawRounded(&painter, QRectF(box.toRect()).adjusted(0.5, 0.5, -0.5, -0.5), outline, tints.color(fill), 2);
}

QColor inkOf(const Fate& fate)
{
    const auto harm = fate.state == core::OffsetState::GivenUp ? core::Harm::Missing : harmOfFate(fate);
    const bool here = fate.state == core::OffsetState::Readable || fate.state == core::OffsetState::Present;
    return harm ? Tints::current().foreground(lookOf(*harm)) : Tints::current().color(here ? Tint::Text : Tint::Text2);
}

class AccountLegend::Part : public QAbstractButton {
public:
    using QAbstractButton::QAbstractButton;

    QSize sizeHint() const override
    {
        return {scaled(kFateText + kFateInset) + QFontMetrics(secondaryFont()).horizontalAdvance(text()) + 2,
                scaled(20)};
    }
    QSize minimumSizeHint() const override { return {scaled(kFateText), scaled(20)}; }

    Fate fate;

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        if (underMouse()) {
            drawRounded(&painter, rect(), Qt::NoPen, Tints::current().color(Tint::Hover), kCornerRadius);
        }
        paintFate(painter, QRect(scaled(kFateInset), (height() - scaled(13)) / 2, scaled(kFateSwatch), scaled(13)),
                  fate);
        drawElided(&painter, rect().adjusted(scaled(kFateText), 0, 0, 0), text(), secondaryFont(), inkOf(fate));
        if (hasFocus()) {
            drawFocus(&painter, rect(), false);
        }
    }
};

AccountLegend::AccountLegend(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("timeline.sum"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    layRow(this, {boxStretch()}, {}, 10)->setSizeConstraint(QLayout::SetNoConstraint);
}

void AccountLegend::setAccount(const core::Account* account)
{
    auto* const row = static_cast<QBoxLayout*>(layout());
    row->setContentsMargins(TimelinePainter::gutter() - scaled(kFateInset), 0, 8, 2);
    const auto sum = account != nullptr ? core::sumParts(*account) : std::vector<core::SumPart>();
    while (parts_.size() < sum.size()) {
        auto* const part = new Part(this);
        part->setAttribute(Qt::WA_Hover);
        part->setCursor(Qt::PointingHandCursor);
        part->setFocusPolicy(Qt::TabFocus);
        part->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
        clickOnEnter(part);
        connect(part, &Part::clicked, this, [this, part] { emit chosen(Fate(part->fate)); });
        // A new widget would come last in the window.
        setTabOrder(parts_.empty() ? parentWidget() : parts_.back(), part);
        row->insertWidget(row->count() - 1, part);
        parts_.push_back(part);
    }
    for (std::size_t i = 0; i < parts_.size(); ++i) {
        parts_[i]->setVisible(i < sum.size());
        if (i < sum.size()) {
            parts_[i]->fate = {sum[i].state, sum[i].unless};
            parts_[i]->setText(localized(core::partPhrase(*account, sum[i])));
            parts_[i]->setAccessibleName(parts_[i]->text());
            parts_[i]->setToolTip(tr("%1: go to the next range").arg(parts_[i]->text()));
            parts_[i]->updateGeometry();
        }
    }
}

} // namespace ui
