// Choosing a row selects the bookmarked place in the whole window. SelectedUnit then reads the batch or other data
// there (a Unit) in the background, and signals changed(). Adding a bookmark and verifying one both wait for that.
//
// In a Selection, `batch` is the position of the batch in the file. `pos` is in the file too, unless `decompressed`
// makes it count within that batch. Document::glanceReady means that the document shows another place, or has reloaded.

#include "ui/details/bookmark_list.h"

#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QShortcut>

#include <algorithm>

#include "ui/document/selected_unit.h"
#include "ui/document/shown_bookmarks.h"
#include "ui/look/elided_label.h"
#include "ui/look/item_menu.h"
#include "ui/look/row_table.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

BookmarkList::BookmarkList(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , selected_(SelectedUnit::of(context.document, context.selection))
    , table_(new RowTable(this))
    , model_(new QStandardItemModel(0, 2, this))
    , hint_(new QLabel(this))
{
    table_->setObjectName(QStringLiteral("bookmarkTable"));
    table_->setModel(model_);
    table_->setWidths({17, 0});
    table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table_->setWordWrap(true);
    table_->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    hint_->setWordWrap(true);
    hint_->setMargin(10);
    layColumn(this, {{table_, 1}, hint_}, {}, kUsualSpacing);
    setFocusProxy(table_);

    connect(table_, &RowTable::rowChosen, this, &BookmarkList::goTo);
    connect(table_, &RowTable::clicked, this, &BookmarkList::goTo);
    connect(table_, &RowTable::rowEntered, this, &BookmarkList::editNote);
    new QShortcut(Qt::Key_Delete, table_, this, &BookmarkList::removeCurrent, Qt::WidgetShortcut);
    connect(ItemMenu::of(table_), &ItemMenu::aboutToShow, this, [this](QMenu* menu) {
        menu->addAction(tr("Edit Note"), this, &BookmarkList::editNote);
        menu->addAction(tr("Remove Bookmark"), this, &BookmarkList::removeCurrent);
    });

    connect(model_, &QStandardItemModel::itemChanged, this, [this](const QStandardItem* item) {
        Bookmark& bookmark = bookmarks_[static_cast<std::size_t>(item->row())];
        bookmark.note = item->text();
        saveBookmark(context_.document, bookmark);
    });
    connect(&context.document, &Document::glanceReady, this, &BookmarkList::reload);
    connect(&selected_, &SelectedUnit::changed, this, [this] {
        if (addPending_) {
            addAndEdit();
        } else {
            verifyArrival();
        }
    });
}

void BookmarkList::reload()
{
    model_->setRowCount(0);
    model_->setHorizontalHeaderLabels({tr("Location"), tr("Note", "of a bookmark")});
    bookmarks_ = loadBookmarks(context_.document);
    std::vector<Selection> places;
    std::ranges::transform(bookmarks_, std::back_inserter(places), &Bookmark::place);
    ShownBookmarks::of(context_.document).setPlaces(std::move(places));

    for (const auto& [place, note] : bookmarks_) {
        const QString position =
            tr("Position %1 in %2")
                .arg(formatCount(place.decompressed ? place.batch.value_or(0) : place.pos), place.file);
        auto* const where = new QStandardItem(
            place.offset && place.batch ? tr("Offset %1").arg(formatOffset(place.offset->value)) : position);
        where->setToolTip(literalToolTip(position));
        model_->appendRow({where, new QStandardItem(note)});
    }

    table_->setAccessibleName(tr("Bookmarks"));
    hint_->setText(tr("Ctrl+B bookmarks the selection. Enter edits a note, and Delete removes a bookmark. Reports "
                      "include bookmarks and notes."));
}

void BookmarkList::addAndEdit()
{
    addPending_ = selected_.isLoading();
    const Selection place = selected_.unit().place;
    if (addPending_ || place.file.isEmpty()) {
        return;
    }
    const auto isHere = [id = bookmarkId(place)](const Bookmark& one) { return bookmarkId(one.place) == id; };
    if (std::ranges::none_of(loadBookmarks(context_.document), isHere)) {
        saveBookmark(context_.document, {place});
    }
    reload();
    table_->showRow(static_cast<int>(std::ranges::find_if(bookmarks_, isHere) - bookmarks_.begin()));
    editNote();
}

void BookmarkList::editNote()
{
    if (table_->currentIndex().isValid()) {
        table_->setFocus();
        table_->setCurrentIndex(table_->currentIndex().siblingAtColumn(Note));
        table_->edit(table_->currentIndex());
    }
}

void BookmarkList::removeCurrent()
{
    if (const int row = table_->currentIndex().row(); row >= 0) {
        removeBookmark(context_.document, bookmarks_[static_cast<std::size_t>(row)].place);
        reload();
        table_->showRow(std::min(row, model_->rowCount() - 1));
    }
}

void BookmarkList::goTo(const QModelIndex& index)
{
    target_ = bookmarks_[static_cast<std::size_t>(index.row())].place;
    context_.selection.select(target_, this);
}

/// Compaction and repairs move records, so the stored position may hold something else by now.
void BookmarkList::verifyArrival()
{
    const Selection target = std::exchange(target_, {});
    const Unit& unit = selected_.unit();
    // Nothing is verified if the user has moved on, or if the bookmark is not at a record in a batch.
    if (target != context_.selection.current() || !target.offset || !target.batch) {
        return;
    }

    // A compressed wrapper of magic 0 or 1 has no count, and its header does not tell its base offset.
    const bool inBatch = unit.batch && unit.batch->lastOffset >= target.offset &&
                         (unit.batch->count < 0 || unit.batch->baseOffset <= target.offset);
    if (!inBatch || unit.place.batch != target.batch || unit.place.offset != target.offset) {
        // A selection with only an offset is looked up anew.
        context_.selection.replace({.dir = target.dir, .offset = target.offset}, this);
        emit context_.pages.notified(
            tr("Offset %1 was moved or removed after it was bookmarked.").arg(formatOffset(target.offset->value)));
    }
}

} // namespace ui
