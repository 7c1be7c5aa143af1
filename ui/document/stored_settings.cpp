#include "ui/document/stored_settings.h"

#include <QFileInfo>
#include <QSettings>
#include <QThreadPool>

#include <mutex>
#include <utility>
#include <vector>

namespace ui {

namespace {

/// Keeps a copy of all settings. A change goes into that copy at once, and into a queue that one writer at a time
/// empties. While that writer runs, the copy is newer than the file, so the file is not read.
class SettingsStore {
public:
    static SettingsStore& instance()
    {
        static SettingsStore store;
        return store;
    }

    QVariantMap read()
    {
        const std::scoped_lock lock(mutex_);
        refresh();
        return values_;
    }

    QString folder()
    {
        const std::scoped_lock lock(mutex_);
        refresh();
        return folder_;
    }

    void change(const QVariantMap& values, const QStringList& removed)
    {
        const std::scoped_lock lock(mutex_);
        refresh();
        QVariantMap changed = values_;
        for (const QString& group : removed) {
            changed.removeIf([&group, below = QString(group + u'/')](QVariantMap::iterator each) {
                return each.key() == group || each.key().startsWith(below);
            });
        }
        changed.insert(values);
        values_ = changed;

        waiting_.push_back({values, removed});
        if (!std::exchange(writing_, true)) {
            QThreadPool::globalInstance()->start([this] { writeAll(); });
        }
    }

private:
    struct Change {
        QVariantMap values;
        QStringList removed;
    };

    /// Another process may have changed the file.
    void refresh()
    {
        if (writing_) {
            return;
        }
        const QSettings settings;
        folder_ = QFileInfo(settings.fileName()).path();
        QVariantMap stored;
        for (const QString& key : settings.allKeys()) {
            stored.insert(key, settings.value(key));
        }
        values_ = stored;
    }

    std::vector<Change> takeWaiting()
    {
        const std::scoped_lock lock(mutex_);
        writing_ = !waiting_.empty();
        return std::exchange(waiting_, {});
    }

    void writeAll()
    {
        QThreadPool::globalInstance()->releaseThread(); // Qt paints with this pool too
        for (std::vector<Change> changes = takeWaiting(); !changes.empty(); changes = takeWaiting()) {
            QSettings settings;
            for (const Change& each : changes) {
                for (const QString& group : each.removed) {
                    settings.remove(group);
                }
                for (auto value = each.values.begin(); value != each.values.end(); ++value) {
                    settings.setValue(value.key(), value.value());
                }
            }
        }
        QThreadPool::globalInstance()->reserveThread();
    }

    std::mutex mutex_;
    QString folder_;
    /// Only ever replaced as a whole. Other threads read copies that share its data, and Qt's test of whether they
    /// still do orders no memory.
    QVariantMap values_;
    std::vector<Change> waiting_;
    bool writing_ = false;
};

} // namespace

QVariantMap storedSettings()
{
    return SettingsStore::instance().read();
}

QString folderOfSettings()
{
    return SettingsStore::instance().folder();
}

void storeSettings(const QVariantMap& values, const QStringList& removed)
{
    SettingsStore::instance().change(values, removed);
}

} // namespace ui
