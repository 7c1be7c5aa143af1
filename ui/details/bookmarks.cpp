// A bookmark is a Selection with a note. In a Selection, `batch` is the position of the batch in the file, and `pos`
// and `length` are a range in the file or, with `decompressed`, in that batch's decompressed records.
//
// The document's glance is the first, quick reading of what was opened, and `opened` in it tells where the files are.

#include "ui/details/bookmarks.h"

#include <QCryptographicHash>
#include <QDir>

#include <algorithm>
#include <tuple>

#include "ui/document/document.h"
#include "ui/document/stored_settings.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// Each partition has one setting, named by a hash of its path. Its value maps bookmarkId() to the bookmark's fields.
QString settingsKey(const Document& document, const std::string& dir)
{
    const core::Opened& opened = document.glance().opened;
    // Files in an archive or in a prediction (what a startup would leave) have no path on disk, so the document's path
    // is put in front.
    const bool onDisk = opened.archive == nullptr && !document.isPrediction();
    const QString path = (onDisk ? QString() : document.path()) +
                         QDir::cleanPath(QString::fromStdString(opened.directory->displayPath(dir)));
    return u"bookmarks/"_s +
           QString::fromLatin1(QCryptographicHash::hash(path.toUtf8(), QCryptographicHash::Sha1).toHex());
}

std::vector<Bookmark> bookmarksOf(const Document& document, const std::string& dir, const QVariantMap& settings)
{
    std::vector<Bookmark> all;
    for (const QVariant& stored : settings.value(settingsKey(document, dir)).toMap()) {
        const QVariantMap map = stored.toMap();
        Selection place{.dir = map[u"dir"_s].toString(),
                        .file = map[u"file"_s].toString(),
                        .pos = map[u"pos"_s].toULongLong(),
                        .length = map[u"length"_s].toULongLong(),
                        .decompressed = map[u"decompressed"_s].toBool()};
        place.segment = core::parseFileName(place.file.toStdString()).base;
        if (map.contains(u"batch"_s)) {
            place.batch = map[u"batch"_s].toULongLong();
        }
        if (map.contains(u"offset"_s)) {
            place.offset = core::Offset{map[u"offset"_s].toLongLong()};
        }
        all.push_back({place, map[u"note"_s].toString()});
    }
    // Places without an offset come first.
    std::ranges::stable_sort(all, {}, [](const Bookmark& one) {
        return std::tuple(core::valueOf(one.place.offset).value_or(-1), one.place.pos);
    });
    return all;
}

/// Changes one entry, so that two windows do not overwrite each other's bookmarks. An empty `entry` removes it.
void storeBookmark(const Document& document, const Selection& place, const QVariantMap& entry)
{
    const QString key = settingsKey(document, document.glance().opened.partitionDir);
    QVariantMap all = storedSettings().value(key).toMap();
    all.remove(bookmarkId(place));
    if (!entry.isEmpty()) {
        all.insert(bookmarkId(place), entry);
    }
    if (all.isEmpty()) {
        storeSettings({}, {key}); // removes the key
    } else {
        storeSettings({{key, all}});
    }
}

} // namespace

QString bookmarkId(const Selection& place)
{
    return u"%1 %2 %3 %4"_s.arg(place.batch.value_or(0)).arg(place.pos).arg(place.length).arg(place.file);
}

std::vector<Bookmark> loadBookmarks(const Document& document)
{
    return document.hasGlance() ? bookmarksOf(document, document.glance().opened.partitionDir, storedSettings())
                                : std::vector<Bookmark>();
}

void saveBookmark(const Document& document, const Bookmark& bookmark)
{
    const Selection& place = bookmark.place;
    QVariantMap entry = {{u"dir"_s, place.dir},
                         {u"file"_s, place.file},
                         {u"pos"_s, quint64{place.pos}},
                         {u"length"_s, quint64{place.length}},
                         {u"decompressed"_s, place.decompressed},
                         {u"note"_s, bookmark.note}};
    if (place.batch) {
        entry[u"batch"_s] = quint64{*place.batch};
    }
    if (place.offset) {
        entry[u"offset"_s] = qint64{place.offset->value};
    }
    storeBookmark(document, place, entry);
}

void removeBookmark(const Document& document, const Selection& place)
{
    storeBookmark(document, place, {});
}

std::vector<core::ReportBookmark> reportBookmarks(const Document& document, std::vector<std::string> dirs)
{
    if (dirs.empty()) {
        dirs =
            document.isLogDir() ? document.glance().partitionDirs : std::vector{document.glance().opened.partitionDir};
    }

    const QVariantMap settings = storedSettings();
    std::vector<core::ReportBookmark> all;
    for (const std::string& dir : dirs) {
        for (const auto& [place, note] : bookmarksOf(document, dir, settings)) {
            // Decompressed bytes have no position in the file, so the report names that of their batch.
            const std::uint64_t filePos = place.decompressed ? place.batch.value_or(0) : place.pos;
            // A place without a dir is in a file of the log dir's root.
            all.push_back({place.dir.isEmpty() ? std::string() : dir, place.file.toStdString(), place.offset,
                           core::FilePos{static_cast<std::int64_t>(filePos)}, note.toStdString()});
        }
    }
    return all;
}

} // namespace ui
