#include "ui/window/absence_cover.h"

#include <QAction>
#include <QEvent>
#include <QPushButton>

#include "ui/details/absence_panel.h"
#include "ui/document/selection.h"
#include "ui/document/shown_account.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

AbsenceCover::AbsenceCover(const ViewContext& context, QWidget* covered)
    : QWidget(covered->parentWidget())
    , context_(context)
    , covered_(covered)
    , header_(new SectionHeader(this))
    , copy_(newButton(header_, "where.copy",
                      [this] { context_.actions.action(QStringLiteral("edit.copyPicture"))->trigger(); }))
    , panel_(new AbsencePanel(context, this, Qt::Vertical))
{
    setObjectName(QStringLiteral("where"));
    header_->add(copy_);
    layColumn(this, {header_, {panel_, 1}});
    setGround(this, Tint::Base);
    hide();

    onEvent(covered_, {QEvent::Move, QEvent::Resize}, [this] { setGeometry(covered_->geometry()); });
    connect(&context.selection, &SelectionModel::changed, this, &AbsenceCover::refresh);
    connect(&ShownAccount::of(context.document), &ShownAccount::absentChanged, this, &AbsenceCover::refresh);
    afterRestyle(this, [this] { refresh(); });
}

void AbsenceCover::setAllowed(bool allowed)
{
    if (std::exchange(allowed_, allowed) != allowed) {
        refresh();
    }
}

void AbsenceCover::refresh()
{
    const Selection& place = context_.selection.current();
    const bool absent = allowed_ && place.offset && place.length == 0 &&
                        absentAt(ShownAccount::of(context_.document).absent(), place.offset->value) != nullptr;
    covered_->setEnabled(!absent); // or the Tab key would lead under the cover
    setVisible(absent);
    if (absent) {
        header_->setTexts(tr("Where is offset %1?").arg(formatOffset(place.offset->value)));
        copy_->setText(tr("Copy picture"));
        copy_->setIcon(icon(QStringLiteral("copy")));
        copy_->setMaximumHeight(scaled(24));
        panel_->setOffset(*place.offset);
        setGeometry(covered_->geometry());
        raise();
    }
}

} // namespace ui
