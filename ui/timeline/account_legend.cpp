// An account says what became of every offset of one replica, and core::sumParts() counts its offsets by fate. A Fate
// is a state together with `unless`, which names what might still explain missing offsets. This file chooses the
// colours of each fate, and makes a button for each count. A harm is a kind of damage with its own colour and pattern.
// The less obvious states: Present offsets are in a file that was not read, Tiered ones are only in tiered storage, and
// GivenUp ones are those whose loss a repair has announced.

#include "ui/timeline/account_legend.h"

#include <QAbstractButton>
#include <QPainter>

#include <algorithm>

#include "core/diagnosis/offsets/account_text.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kFateSwatch = 20;
constexpr int kFateInset = 4;
constexpr int kFateText = kFateInset + kFateSwatch + 6;

/// isLoss() holds only for offsets that are missing with no possible explanation. Those that compaction or a partial
/// copy might explain are not painted as damage.
std::optional<core::Harm> harmOfFate(const Fate& fate)
{
    if (fate.isLoss()) {
        return core::Harm::Missing;
    }
    return core::harmOfBytes(fate.state);
}

bool isInLocalSegments(core::OffsetState state)
{
    return state == core::OffsetState::Readable || state == core::OffsetState::Present;
}

struct FateStyle {
    Tint fill;
    Tint outline;
    Qt::PenStyle line;
};

/// For offsets that are not damaged. A dashed outline says that the records may exist elsewhere.
FateStyle undamagedStyle(core::OffsetState state)
{
    switch (state) {
    case core::OffsetState::Readable:
    case core::OffsetState::Present:
        return {Tint::Segment, Tint::SegmentOutline, Qt::SolidLine};
    case core::OffsetState::Tiered:
        return {Tint::SegmentActive, Tint::SegmentOutline, Qt::DashLine};
    case core::OffsetState::Deleted:
    case core::OffsetState::Compacted:
    case core::OffsetState::Skipped:
        return {Tint::Window, Tint::LineStrong, Qt::SolidLine};
    // Left are offsets in a file that was not sent, and missing ones that may yet be explained.
    default:
        return {Tint::Base, Tint::LineStrong, Qt::DashLine};
    }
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

    const FateStyle style = undamagedStyle(fate.state);
    const QPen outline(tints.color(style.outline), 1, style.line);
    drawRounded(&painter, QRectF(box.toRect()).adjusted(0.5, 0.5, -0.5, -0.5), outline, tints.color(style.fill), 2);
}

QColor inkOf(const Fate& fate)
{
    const auto harm = fate.state == core::OffsetState::GivenUp ? core::Harm::Missing : harmOfFate(fate);
    if (harm) {
        return Tints::current().foreground(lookOf(*harm));
    }
    return Tints::current().color(isInLocalSegments(fate.state) ? Tint::Text : Tint::Text2);
}

class AccountLegend::Part : public QAbstractButton {
public:
    using QAbstractButton::QAbstractButton;

    QSize sizeHint() const override
    {
        return {textLeft() + scaled(kFateInset) + QFontMetrics(secondaryFont()).horizontalAdvance(text()) + 2,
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
        if (hasSwatch()) {
            paintFate(painter, QRect(scaled(kFateInset), (height() - scaled(13)) / 2, scaled(kFateSwatch), scaled(13)),
                      fate);
        }
        drawElided(&painter, rect().adjusted(textLeft(), 0, 0, 0), text(), secondaryFont(), inkOf(fate));
        if (hasFocus()) {
            drawFocus(&painter, rect(), false);
        }
    }

private:
    /// The gaps that compaction leaves are too many for the timeline to draw, so they have no colour.
    bool hasSwatch() const { return fate.state != core::OffsetState::Compacted; }
    int textLeft() const { return scaled(hasSwatch() ? kFateText : kFateInset); }
};

AccountLegend::AccountLegend(QWidget* parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("timeline.sum"));
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    layRow(this, {boxStretch()}, {}, 4)->setSizeConstraint(QLayout::SetNoConstraint);
}

bool AccountLegend::isNeededFor(const core::Account& account)
{
    const std::vector<core::SumPart> sum = core::sumParts(account);
    const auto isInSegments = [](const core::SumPart& part) { return isInLocalSegments(part.state); };
    return !std::ranges::all_of(sum, isInSegments);
}

void AccountLegend::setAccount(const core::Account* account)
{
    auto* const row = static_cast<QBoxLayout*>(layout());
    const auto sum = account != nullptr ? core::sumParts(*account) : std::vector<core::SumPart>();

    // Buttons are reused, and hidden when there are too many.
    while (parts_.size() < sum.size()) {
        auto* const part = new Part(this);
        part->setAttribute(Qt::WA_Hover);
        part->setCursor(Qt::PointingHandCursor);
        part->setFocusPolicy(Qt::TabFocus);
        part->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
        clickOnEnter(part);
        connect(part, &Part::clicked, this, [this, part] { emit chosen(Fate(part->fate)); });
        row->insertWidget(row->count() - 1, part);
        parts_.push_back(part);
    }

    for (std::size_t i = 0; i < parts_.size(); ++i) {
        parts_[i]->setVisible(i < sum.size());
        if (account != nullptr && i < sum.size()) {
            parts_[i]->fate = {sum[i].state, sum[i].unless};
            parts_[i]->setText(localized(core::partPhrase(*account, sum[i])));
            parts_[i]->setAccessibleName(parts_[i]->text());
            parts_[i]->setToolTip(tr("%1: go to the next range").arg(parts_[i]->text()));
            parts_[i]->updateGeometry();
        }
    }
}

} // namespace ui
