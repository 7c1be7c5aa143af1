#include "ui/plan/replica_drop.h"

#include <QDropEvent>
#include <QMenu>
#include <QMimeData>

#include <algorithm>

#include "core/io/path.h"
#include "ui/document/names.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/item_menu.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

QStringList droppedFiles(const QDropEvent& drop)
{
    QStringList files;
    for (const QUrl& url : drop.mimeData()->urls()) {
        if (url.isLocalFile()) {
            files.push_back(QDir::cleanPath(url.toLocalFile()));
        }
    }
    return files;
}

} // namespace

ReplicaDrop::ReplicaDrop(QWidget* parent)
    : QWidget(parent)
    , add_(newButton(this, "plan.addReplica",
                     [this] {
                         // A file dialog selects either a folder or a file.
                         QMenu* const menu = newPopupMenu(this);
                         menu->addAction(tr("Folder…"), this, [this] { browse(true); });
                         menu->addAction(tr("Archive or segment…"), this, [this] { browse(false); });
                         menu->popup(add_->mapToGlobal(add_->rect().bottomLeft()));
                     }))
    , hint_(new QLabel(this))
    , column_(layColumn(this, {{add_, 0, Qt::AlignHCenter}, {hint_, 0, Qt::AlignHCenter}}, {12, 14, 12, 12}, 8))
{
    setObjectName(QStringLiteral("plan.drop"));
    clickOnEnter(add_);
    refresh();
    afterRestyle(this, [this] { refresh(); });
}

void ReplicaDrop::setPaths(const std::vector<std::string>& paths, const std::vector<std::string>& offered)
{
    if (paths != paths_ || offered != offered_) {
        paths_ = paths;
        offered_ = offered;
        refresh();
    }
}

void ReplicaDrop::takeDropsOn(QWidget* page)
{
    page->setAcceptDrops(true);
    page->installEventFilter(this);
}

void ReplicaDrop::browse(bool forFolder)
{
    QFileDialog* const dialog = newFileDialog(this, tr("Add a copy of another replica"),
                                              forFolder ? QFileDialog::Directory : QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, this, &ReplicaDrop::add);
    dialog->open();
}

void ReplicaDrop::add(const QStringList& files)
{
    std::vector<std::string> paths = paths_;
    for (const QString& file : files) {
        if (const std::string path = encodedName(file); std::ranges::count(paths, path) == 0) {
            paths.push_back(path);
        }
    }
    emit changed(paths);
}

void ReplicaDrop::refresh()
{
    add_->setText(paths_.empty() && offered_.empty() ? tr("Add a replica…") : tr("Add another…"));
    add_->setIcon(icon(QStringLiteral("plus")));
    hint_->setText(tr("or drop its folder or archive here"));
    hint_->setVisible(paths_.empty() && offered_.empty());
    setQuiet(hint_, secondaryFont());
    setMaximumWidth(scaled(430));

    if (list_ != nullptr) {
        list_->hide();
        list_->deleteLater(); // one of its buttons may be the caller
    }
    list_ = new QWidget(this);
    QBoxLayout* const rows = layColumn(list_, {});

    for (const std::string& path : paths_) {
        auto* const name = new ElidedLabel(list_);
        name->setElideMode(Qt::ElideMiddle);
        name->setText(escapedName(path));
        QToolButton* const remove = newIconButton(list_, "close", "plan.removeReplica", [this, path] {
            std::vector<std::string> rest = paths_;
            std::erase(rest, path);
            emit changed(rest);
        });
        setName(remove, tr("Remove %1 from the plan").arg(name->text()));
        rows->addLayout(layRow(nullptr, {{name, 1}, remove}));
    }

    for (const std::string& path : offered_) {
        QPushButton* const use = newButton(list_, "plan.useReplica", [this, path] { add({decodedName(path)}); });
        // All replicas of a partition have the same name, so the button also names the directory above.
        const QString name = escapedName(core::joinPath(core::lastName(core::parentPath(path)), core::lastName(path)));
        use->setText(tr("Use %1")
                         .arg(fontMetrics().elidedText(name, Qt::ElideMiddle, scaled(260)))
                         .replace(u'&', QStringLiteral("&&")));
        use->setToolTip(literalToolTip(escapedName(path)));
        use->setProperty("primary", true);
        clickOnEnter(use);
        rows->addWidget(use, 0, Qt::AlignHCenter);
    }

    column_->insertWidget(0, list_);
    list_->setVisible(rows->count() > 0);
}

bool ReplicaDrop::eventFilter(QObject* /*watched*/, QEvent* event)
{
    const QEvent::Type type = event->type();
    if (type != QEvent::DragEnter && type != QEvent::Drop && type != QEvent::DragLeave) {
        return false;
    }

    auto* const drop = type == QEvent::DragLeave ? nullptr : static_cast<QDropEvent*>(event);
    const QStringList files = drop != nullptr && isVisible() && isEnabled() ? droppedFiles(*drop) : QStringList();
    dragging_ = type == QEvent::DragEnter && !files.isEmpty();
    update();
    if (files.isEmpty()) {
        return false;
    }

    drop->setDropAction(Qt::LinkAction); // whatever is dropped stays where it is
    drop->accept();
    if (type == QEvent::Drop) {
        add(files);
    }
    return true;
}

void ReplicaDrop::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QColor fill = tints.color(Tint::AccentBackground);
    fill.setAlphaF(dragging_ ? 1.0F : 0.4F);
    QPainter painter(this);
    drawRounded(&painter, QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5),
                QPen(tints.color(Tint::Accent), 1, dragging_ ? Qt::SolidLine : Qt::DashLine), fill, 6);
}

} // namespace ui
