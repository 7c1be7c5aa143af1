#include "ui/files/files_panel.h"

#include <QDesktopServices>
#include <QEvent>
#include <QFileInfo>
#include <QHeaderView>
#include <QMenu>
#include <QTreeView>
#include <QUrl>

#include "core/io/path.h"
#include "ui/document/names.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// A tree with more segments starts folded: nobody scrolls through hundreds of open ones.
constexpr int kMostOpenSegments = 3;

} // namespace

FilesPanel::FilesPanel(const Document& document, SelectionModel& selection, QWidget* parent)
    : QStackedWidget(parent)
    , document_(document)
    , selection_(selection)
    , model_(new FilesModel(document, this))
    , tree_(new QTreeView(this))
    , strip_(new QWidget(this))
    , unfold_(newIconButton(strip_, "folder", "", [this] { emit unfoldRequested(); }))
{
    setObjectName(QStringLiteral("files"));
    tree_->setModel(model_);
    tree_->setFrameShape(QFrame::NoFrame);
    tree_->setUniformRowHeights(true);
    tree_->setExpandsOnDoubleClick(false);
    tree_->setHeaderHidden(true);
    tree_->setTextElideMode(Qt::ElideMiddle); // the end of a name has the partition's number or the file's kind
    tree_->header()->setStretchLastSection(false);
    tree_->header()->setSectionResizeMode(FilesModel::kName, QHeaderView::Stretch);
    tree_->header()->setSectionResizeMode(FilesModel::kSize, QHeaderView::Fixed);
    tree_->header()->setMinimumSectionSize(scaled(40));
    addWidget(tree_);

    unfold_->setFixedSize(32, 32);
    layColumn(strip_, {unfold_, boxStretch()}, {4, 6, 4, 6});
    addWidget(strip_);

    connect(model_, &QAbstractItemModel::modelReset, this, &FilesPanel::openUp);
    connect(tree_->selectionModel(), &QItemSelectionModel::currentChanged, this, &FilesPanel::choose);
    connect(tree_, &QTreeView::activated, this, &FilesPanel::activated);
    tree_->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(tree_, &QWidget::customContextMenuRequested, this, &FilesPanel::showMenu);
    connect(&selection_, &SelectionModel::changed, this, &FilesPanel::follow);
    openUp();
    const auto restyle = [this] {
        tree_->setAccessibleName(tr("Files"));
        setName(unfold_, tr("Show files"));
        tree_->setIndentation(scaled(14));
        tree_->setIconSize(QSize(scaled(14), scaled(14)));
        // No size is wider, and one that does not fit would lose its unit.
        const int widest = QFontMetrics(bodyFont()).horizontalAdvance(formatBytes(std::uint64_t{99} << 20));
        tree_->header()->resizeSection(FilesModel::kSize, widest + scaled(16));
    };
    restyle();
    onRestyle(this, restyle);
    onEvent(this, {QEvent::LanguageChange}, [this] { model_->rebuild(); });
}

void FilesPanel::openUp()
{
    for (int row = 0; row < model_->rowCount(); ++row) {
        tree_->expand(model_->index(row, 0));
    }
    const QModelIndex partition = model_->index(0, 0);
    const int rows = model_->rowCount(partition);
    for (int row = 0; row < rows; ++row) {
        const QModelIndex child = model_->index(row, 0, partition);
        if (!child.data(FilesModel::kSegmentRole).isValid() || row >= rows - kMostOpenSegments) {
            tree_->expand(child);
        }
    }
    follow(selection_.current());
}

void FilesPanel::follow(const Selection& selection)
{
    const QModelIndex place = model_->find(selection);
    if (!place.isValid() || place == tree_->currentIndex()) {
        return;
    }
    following_ = true;
    tree_->expand(place.parent());
    tree_->setCurrentIndex(place);
    tree_->scrollTo(place);
    following_ = false;
}

void FilesPanel::choose(const QModelIndex& index)
{
    if (following_) {
        return;
    }
    if (const auto selection = model_->selectionAt(index.siblingAtColumn(0))) {
        selection_.select(*selection, this);
    }
}

void FilesPanel::showMenu(const QPoint& at)
{
    const std::optional<Selection> file = model_->selectionAt(tree_->currentIndex().siblingAtColumn(0));
    if (!file) {
        return;
    }
    const core::Directory& directory = *document_.glance().opened.directory;
    const std::string inside = core::joinPath(encodedName(file->dir), encodedName(file->file));
    const QString path = decodedName(directory.displayPath(inside));
    QMenu* const menu = newPopupMenu(this);
    menu->addAction(tr("Show Bytes"), this, &FilesPanel::activated)->setEnabled(!file->file.isEmpty());
    menu->addAction(tr("Show in Folder"), this,
                    [path] { QDesktopServices::openUrl(QUrl::fromLocalFile(QFileInfo(path).path())); })
        ->setEnabled(directory.diskPath().has_value());
    menu->addSeparator();
    menu->addAction(tr("Copy Name"), this, [path] { copyText(QFileInfo(path).fileName()); });
    menu->addAction(tr("Copy Path"), this, [path] { copyText(path); });
    menu->popup(tree_->viewport()->mapToGlobal(at));
}

void FilesPanel::setFolded(bool folded)
{
    folded_ = folded;
    setCurrentWidget(folded ? strip_ : static_cast<QWidget*>(tree_));
    setMinimumWidth(folded ? kStripWidth : scaled(200));
    setMaximumWidth(folded ? kStripWidth : QWIDGETSIZE_MAX);
}

} // namespace ui
