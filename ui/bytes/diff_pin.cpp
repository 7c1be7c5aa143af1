#include "ui/bytes/diff_pin.h"

#include "ui/bytes/diff_panel.h"
#include "ui/look/widgets.h"
#include "ui/pins/pinning.h"

namespace ui {

void offerDifferencePin(const ViewContext& context, DiffPanel& panel, const std::function<QString()>& other)
{
    DiffView* const view = &panel.view();
    QToolButton* const button = newPinButton(context, &panel, "diff.pin", [context, view, other, &panel] {
        const core::DiffItem* const current = view->currentItem();
        const Pin pin{.kind = Pin::Kind::Difference,
                      .page = other ? QStringLiteral("compare") : QString(),
                      .place = {.offset = current != nullptr ? current->offset : std::nullopt},
                      .comparedWith = other ? other() : QString()};
        pinView(context, pin, {.parts = {&panel}, .title = DiffPanel::tr("Difference")});
    });
    panel.toolbar().addWidget(button);
    pinOnShortcut(context, &panel, button);
    button->setEnabled(false);
    QObject::connect(view, &DiffView::changed, button,
                     [view, button] { button->setEnabled(view->currentItem() != nullptr); });
}

} // namespace ui
