#pragma once
// Where the bookmarks of the open partition are, for the views that mark them. The list of bookmarks keeps it current.

#include <QObject>

#include <vector>

#include "ui/document/selection.h"

namespace ui {

class Document;

class ShownBookmarks : public QObject {
    Q_OBJECT
public:
    static ShownBookmarks& of(Document& document);

    const std::vector<Selection>& places() const { return places_; }
    void setPlaces(std::vector<Selection> places);

signals:
    void changed();

private:
    explicit ShownBookmarks(QObject* parent)
        : QObject(parent)
    {
    }

    std::vector<Selection> places_;
};

} // namespace ui
