#pragma once
// What was opened before: at most 20 entries besides the pinned ones, newest first, with the verdict of the last time.

#include <QDateTime>
#include <QList>
#include <QObject>
#include <QString>
#include <QVariantMap>

#include <optional>

#include "core/diagnosis/incidents/verdict.h"

namespace ui {

struct RecentEntry {
    QString path;
    QDateTime opened; // UTC
    bool pinned = false;
    std::optional<core::Problem> problem = {}; // headline of the last check, if it had a result
    bool missing = false;                      // not kept: looked up when shown
    QVariantMap whereabouts = {};              // where the user left it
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
    void judged(const QString& path, const core::Problem& problem);
    void left(const QString& path, const QVariantMap& whereabouts);
    QVariantMap whereabouts(const QString& path) const;
    void setPinned(const QString& path, bool pinned);
    bool isPinned(const QString& path) const;
    void remove(const QString& path);
    void clear(); // pinned ones stay

signals:
    void changed();

private:
    void keep(QList<RecentEntry> entries);
};

} // namespace ui
