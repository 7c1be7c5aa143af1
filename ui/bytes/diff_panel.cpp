#include "ui/bytes/diff_panel.h"

#include <QShortcut>

#include "core/report/bytes/diff_words.h"
#include "ui/document/start_words.h"
#include "ui/pins/pinning.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

DiffPanel::DiffPanel(Document& document, QWidget* parent)
    : QWidget(parent)
    , headline_(new ElidedLabel(this))
    , remarks_(new ElidedLabel(this))
    , counter_(new QLabel(this))
    , previous_(newButton(this, "diff.previous", [this] { view_->step(-1); }))
    , next_(newButton(this, "diff.next", [this] { view_->step(1); }))
    , view_(new DiffView(document, this))
{
    auto* const bar = new QWidget(this);
    setGround(bar, Tint::Window, Qt::TopEdge | Qt::BottomEdge);
    toolbar_ =
        layRow(bar, {headline_, {remarks_, 1, Qt::AlignVCenter}, counter_, previous_, next_}, {12, 6, 12, 6}, 10);
    layColumn(this, {bar, {view_, 1}});
    remarks_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    remarks_->setWrapping(2);
    setFocusProxy(view_);

    const auto addKey = [this](QPushButton* button, const QKeySequence& key) {
        button->setToolTip(key.toString(QKeySequence::NativeText));
        button->setFocusPolicy(Qt::TabFocus);
        new QShortcut(key, this, button, &QPushButton::click, Qt::WidgetWithChildrenShortcut);
    };
    addKey(next_, Qt::Key_N);
    addKey(previous_, Qt::SHIFT | Qt::Key_N);

    connect(view_, &DiffView::changed, this, &DiffPanel::refresh);
    onRestyle(this, [this] { refresh(); });
    refresh();
}

void DiffPanel::offerPin(const ViewContext& context, const std::function<QString()>& other)
{
    QToolButton* const button = newPinButton(context, this, "diff.pin", [this, context, other] {
        const core::DiffItem* const current = view_->currentItem();
        const Pin pin{.kind = Pin::Kind::Difference,
                      .page = other ? QStringLiteral("compare") : QString(),
                      .place = {.offset = current != nullptr ? current->offset : std::nullopt},
                      .comparedWith = other ? other() : QString()};
        pinView(context, pin, {.parts = {this}, .title = tr("Difference")});
    });
    toolbar_->addWidget(button);
    pinOnShortcut(context, this, button);
    button->setEnabled(false);
    connect(view_, &DiffView::changed, button, [this, button] { button->setEnabled(view_->currentItem() != nullptr); });
}

QString DiffPanel::headline() const
{
    return headline_->text();
}

QString DiffPanel::remarks() const
{
    return remarks_->text();
}

void DiffPanel::refresh()
{
    const core::Difference* const difference = view_->difference().get();
    headline_->setFont(bold(bodyFont()));
    headline_->setText(difference != nullptr ? localized(core::diffHeadline(*difference)) : QString());
    setQuiet(remarks_, secondaryFont());
    remarks_->setText(difference != nullptr ? paragraphOf(localizedAll(core::diffRemarks(*difference))) : QString());

    const core::DiffItem* const item = view_->currentItem();
    setQuiet(counter_, secondaryFont());
    counter_->setText(
        difference != nullptr && item != nullptr && core::isDifference(item->state)
            ? tr("%1 of %2")
                  .arg(formatCount(item->differencesBefore + 1), formatCount(difference->totals().differences))
            : QString());

    previous_->setText(tr("Previous difference"));
    previous_->setEnabled(view_->neighbour(-1).has_value());
    next_->setText(tr("Next difference"));
    next_->setEnabled(view_->neighbour(1).has_value());
}

} // namespace ui
