#pragma once
// Bookmarks are kept in the user's settings, never beside the data.

#include <QString>

#include <vector>

#include "core/report/ticket/report.h"
#include "ui/document/selection.h"

namespace ui {

class Document;

struct Bookmark {
    Selection place = {};
    QString note = {};
};

/// The bookmarks of the open partition, in offset order.
std::vector<Bookmark> loadBookmarks(const Document& document);
/// Replaces a bookmark at the same place.
void saveBookmark(const Document& document, const Bookmark& bookmark);
void removeBookmark(const Document& document, const Selection& place);
/// Equal for places that share a bookmark.
QString bookmarkId(const Selection& place);

/// The bookmarks of the partitions in `dirs`. If that is empty, those of the open partition or log directory.
std::vector<core::ReportBookmark> reportBookmarks(const Document& document, std::vector<std::string> dirs);

} // namespace ui
