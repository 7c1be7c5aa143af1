#include "ui/replicas/restore_bar.h"

#include "core/report/bytes/diff_words.h"
#include "ui/document/start_words.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

RestoreBar::RestoreBar(QWidget* parent)
    : QWidget(parent)
    , glyph_(new QLabel(this))
    , headline_(new ElidedLabel(this))
    , reasons_(new ElidedLabel(this))
    , changes_(new ElidedLabel(this))
    , restore_(newButton(this, "replicas.restore", [this] { emit planRequested(); }))
{
    restore_->setProperty("primary", true);
    reasons_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    setGround(this, Tint::Window, Qt::TopEdge);
    QBoxLayout* const words =
        layColumn(nullptr, {layRow(nullptr, {headline_, {reasons_, 1}}, {}, 10), changes_}, {}, 6);
    layRow(this, {{glyph_, 0, Qt::AlignTop}, {words, 1}, restore_}, {16, 10, 12, 10}, 8);
    hide();
}

void RestoreBar::offer(const core::Difference* difference, bool isRightSideInCase)
{
    const std::optional<std::size_t> donor = difference != nullptr ? core::diffDonorSide(*difference) : std::nullopt;
    const bool isTargetInCase = isRightSideInCase || donor == core::kRightSide;
    if (!donor || !isTargetInCase) {
        hide();
        return;
    }

    const core::DonorWords words = core::diffDonorWords(*difference, *donor);
    const Look look = words.isIntact ? Look::Ok : Look::Info;
    glyph_->setPixmap(glyph(look, scaled(16), devicePixelRatioF()));
    headline_->setFont(bold(bodyFont()));
    setInk(headline_, Tints::current().foreground(look));
    headline_->setText(localized(words.headline));
    setQuiet(reasons_, bodyFont());
    reasons_->setText(paragraphOf(localizedAll(words.reasons)));
    setQuiet(changes_, bodyFont());
    changes_->setText(tr("You see the plan before any file changes."));

    const core::Text& source = difference->input().sides[*donor].name;
    restore_->setIcon(icon(QStringLiteral("wrench"), Tint::OnAccent));
    restore_->setText(localized(core::Text{{TR_N("Restore %n records from %1…"), "Restore %n record from %1…"},
                                           {core::arg::afterComma(source)},
                                           difference->totals().sides[core::oppositeOf(*donor)].restorable}));
    show();
}

} // namespace ui
