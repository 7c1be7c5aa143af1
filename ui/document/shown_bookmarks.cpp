#include "ui/document/shown_bookmarks.h"

#include "ui/document/document.h"

namespace ui {

ShownBookmarks& ShownBookmarks::of(Document& document)
{
    auto* const known = document.findChild<ShownBookmarks*>(QString(), Qt::FindDirectChildrenOnly);
    return known != nullptr ? *known : *new ShownBookmarks(&document);
}

void ShownBookmarks::setPlaces(std::vector<Selection> places)
{
    if (places != places_) {
        places_ = std::move(places);
        emit changed();
    }
}

} // namespace ui
