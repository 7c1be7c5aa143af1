#include "ui/window/absence_cover.h"

#include <QAction>
#include <QDockWidget>
#include <QEvent>
#include <QPushButton>

#include "ui/details/absence_panel.h"
#include "ui/document/selection.h"
#include "ui/document/shown_account.h"
#include "ui/look/icons.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

AbsenceCover::AbsenceCover(const ViewContext& context, std::array<QDockWidget*, 2> docks, QWidget* window)
    : QWidget(window)
    , context_(context)
    , docks_(docks)
    , header_(new PanelHeader(this))
    , copy_(newButton(header_, "where.copy",
                      [this] { context_.actions.action(QStringLiteral("edit.copyPicture"))->trigger(); }))
    , panel_(new AbsencePanel(context, this))
{
    afterLayout_.setSingleShot(true);
    connect(&afterLayout_, &QTimer::timeout, this, &AbsenceCover::refresh);
    setObjectName(QStringLiteral("where"));
    header_->addStretch();
    header_->add(copy_);
    layColumn(this, {header_, {panel_, 1}});
    setGround(this, Tint::Base);
    hide();
    for (QDockWidget* const dock : docks_) {
        dock->installEventFilter(this);
    }
    connect(&context.selection, &SelectionModel::changed, this, &AbsenceCover::refresh);
    connect(&ShownAccount::of(context.document), &ShownAccount::absentChanged, this, &AbsenceCover::refresh);
    afterRestyle(this, [this] { refresh(); });
}

AbsenceCover::~AbsenceCover()
{
    for (QDockWidget* const dock : docks_) {
        dock->setEnabled(true);
    }
}

bool AbsenceCover::eventFilter(QObject*, QEvent* event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::Move || type == QEvent::Resize || type == QEvent::Show || type == QEvent::Hide) {
        afterLayout_.start(0);
    }
    return false;
}

void AbsenceCover::refresh()
{
    const Selection& place = context_.selection.current();
    const bool absent = context_.selection.page() == u"log" && place.offset && place.length == 0 &&
                        absentAt(ShownAccount::of(context_.document).absent(), place.offset->value) != nullptr;
    QRect area;
    for (QDockWidget* const dock : docks_) {
        // A dock behind another tab is visible to Qt, but lies outside the window.
        const bool covered = absent && dock->isVisible() && !dock->isFloating() && dock->x() >= 0 &&
                             (area.isNull() || dock->y() == area.y());
        area |= covered ? dock->geometry() : QRect();
        dock->setEnabled(!covered); // or the Tab key would lead under the cover
    }
    setVisible(!area.isNull());
    if (!area.isNull()) {
        header_->setTitle(tr("Where is offset %1?").arg(formatOffset(place.offset->value)));
        copy_->setText(tr("Copy picture"));
        copy_->setIcon(icon(QStringLiteral("copy")));
        panel_->setOffset(*place.offset);
        setGeometry(area);
        raise();
    }
}

} // namespace ui
