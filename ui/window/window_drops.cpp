#include "ui/window/window_drops.h"

#include <QApplication>
#include <QDropEvent>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

#include "ui/saved_case/saved_case_file.h"
#include "ui/widgets/dragged_paths.h"
#include "ui/widgets/words.h"
#include "ui/window/main_window.h"
#include "ui/window/start_page.h"

namespace ui {

namespace {

/// One name a line.
QString listOfDropped(const QStringList& paths)
{
    constexpr qsizetype kMostDroppedNames = 6;
    QStringList lines;
    for (const QString& path : paths.mid(0, kMostDroppedNames)) {
        lines.push_back(shownName(QFileInfo(path).fileName()));
    }
    if (paths.size() > kMostDroppedNames) {
        lines.push_back(QStringLiteral("…"));
    }
    return lines.join(u'\n');
}

} // namespace

WindowDrops::WindowDrops(MainWindow& window)
    : QObject(&window)
    , window_(window)
{
    window.setAcceptDrops(true);
    qApp->installEventFilter(this); // pages and their parts come and go
}

bool WindowDrops::eventFilter(QObject* watched, QEvent* event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::DragLeave && watched == &window_) {
        window_.startPage()->setDragging(false);
    }
    if (type != QEvent::DragEnter && type != QEvent::Drop) {
        return false;
    }
    auto& drag = static_cast<QDropEvent&>(*event);
    if (watched != &window_) {
        return type == QEvent::DragEnter && keepFromPart(*watched, drag);
    }

    const QStringList paths = draggedPaths(drag);
    drag.setDropAction(Qt::LinkAction); // whatever is dropped stays where it is
    drag.setAccepted(!paths.isEmpty());
    window_.startPage()->setDragging(drag.isAccepted() && type == QEvent::DragEnter);
    if (drag.isAccepted() && type == QEvent::Drop) {
        take(paths);
    }
    return true;
}

/// Qt's own widgets claim a drag: a chart then refuses the drop, and a text field inserts the URL. Qt offers an ignored
/// drag to the parent, and in the end to the window. Only a page may take files itself, as the plan does with copies.
bool WindowDrops::keepFromPart(const QObject& part, QDropEvent& drag) const
{
    const auto* const widget = qobject_cast<const QWidget*>(&part);
    if (widget == nullptr || widget->window() != &window_) {
        return false;
    }
    const QStringList paths = draggedPaths(drag);
    const bool mayTakeThem = qobject_cast<const View*>(widget) != nullptr && std::ranges::none_of(paths, isSavedCase);
    if (paths.isEmpty() || mayTakeThem) {
        return false;
    }
    drag.ignore();
    return true;
}

void WindowDrops::take(const QStringList& paths)
{
    // Nothing joins a demo, whose faults would then stand in the report about the user's files.
    const Document* const open = window_.workspace() != nullptr ? &window_.workspace()->document() : nullptr;
    const bool takesMore = open != nullptr && !open->isPrediction() && !isInDemo(open->path());
    if (takesMore && std::ranges::none_of(paths, isSavedCase)) {
        askAbout(paths);
    } else {
        window_.openAll(paths);
    }
}

void WindowDrops::askAbout(const QStringList& paths)
{
    const QString names = listOfDropped(paths);
    const QString question = paths.size() == 1 ? tr("Add %1 to this case, or open it instead?").arg(names)
                                               : tr("Add these to this case, or open them instead?\n\n%1").arg(names);
    auto* const box =
        new QMessageBox(QMessageBox::NoIcon, QStringLiteral("Seglens"), question, QMessageBox::Cancel, &window_);
    box->setObjectName(QStringLiteral("drop.question"));
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);

    QPushButton* const add = box->addButton(tr("&Add to This Case"), QMessageBox::AcceptRole);
    const QPushButton* const instead = box->addButton(tr("&Open Instead"), QMessageBox::AcceptRole);
    add->setProperty("primary", true);
    box->setDefaultButton(add);
    connect(box, &QDialog::finished, this, [this, box, add, instead, paths] {
        if (box->clickedButton() == add) {
            window_.addPaths(paths);
        } else if (box->clickedButton() == instead) {
            window_.openAll(paths);
        }
    });
    box->open();
}

} // namespace ui
