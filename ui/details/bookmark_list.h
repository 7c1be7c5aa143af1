#pragma once
// The bookmarks of the open partition, with editable notes.

#include <QStandardItemModel>

#include <vector>

#include "ui/details/bookmarks.h"
#include "ui/document/view.h"

class QLabel;

namespace ui {

class RowTable;
class SelectedUnit;

class BookmarkList : public QWidget {
    Q_OBJECT
public:
    BookmarkList(const ViewContext& context, QWidget* parent);

    void reload();
    /// Bookmarks the selection if it has none, and starts editing the note.
    void addAndEdit();

private:
    enum Column { Place, Note };
    void goTo(const QModelIndex& index);
    void verifyArrival();
    void editNote();
    void removeCurrent();

    ViewContext context_;
    SelectedUnit& selected_;
    RowTable* table_;
    QStandardItemModel* model_;
    QLabel* hint_;
    std::vector<Bookmark> bookmarks_;
    Selection target_;        // where goTo() went, until verifyArrival() has checked it
    bool addPending_ = false; // addAndEdit() waits for the selection to be read
};

} // namespace ui
