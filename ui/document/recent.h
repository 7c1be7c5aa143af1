#pragma once
// What was opened before: at most 20 entries, newest first, with the verdict of the last time. Pinned entries do not
// count, and neither do those with stored work, which could otherwise never be forgotten.

#include <QDateTime>
#include <QList>
#include <QObject>
#include <QString>
#include <QVariantMap>

#include <optional>

#include "core/diagnosis/incidents/verdict.h"
#include "core/diagnosis/offsets/record_count.h"

namespace ui {

struct RecentEntry {
    QString path;
    QDateTime opened; // UTC
    bool pinned = false;
    std::optional<core::Problem> problem = {}; // headline of the last check, if it had a result
    core::RecordCount lost = {};               // set if that headline was the total of several problems
    bool missing = false;                      // not kept: looked up when shown
    QVariantMap whereabouts = {};              // where the user left it
    QString work = {};                         // its key in work_store.h; empty: none is stored
    friend bool operator==(const RecentEntry&, const RecentEntry&) = default;
};

/// Kept in QSettings, shared by all windows.
class Recent : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

    QList<RecentEntry> entries() const; // pinned ones first
    QString last() const;               // opened last; empty: nothing
    void opened(const QString& path);
    void judged(const QString& path, const core::Problem& problem, const core::RecordCount& lost = {});
    void left(const QString& path, const QVariantMap& whereabouts);
    QVariantMap whereabouts(const QString& path) const;
    void setPinned(const QString& path, bool pinned);
    bool isPinned(const QString& path) const;
    void setWork(const QString& path, const QString& key);
    QString work(const QString& path) const;
    void remove(const QString& path);
    /// Removes all entries that share this work.
    void removeWork(const QString& key);
    void clear(); // pinned ones and those with work stay

signals:
    void changed();

private:
    void keep(QList<RecentEntry> entries);
};

} // namespace ui
