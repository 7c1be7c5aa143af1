#include "ui/document/recent.h"

#include <QTimeZone>

#include <algorithm>

#include "ui/document/stored_settings.h"

namespace ui {

namespace {

constexpr qsizetype kMostEntries = 20; // without the pinned ones

/// `stored`: finding id, rating, segment and number of other findings. No text, because the language can change.
std::optional<core::Problem> storedProblem(const QStringList& stored)
{
    if (stored.size() != 4 || stored[1].toUInt() > static_cast<uint>(core::Rating::Healthy)) {
        return std::nullopt;
    }
    const auto rating = static_cast<core::Rating>(stored[1].toUInt());
    if (rating == core::Rating::Healthy) {
        return core::verdictOf({}).problem;
    }
    const core::CheckInfo* const info = core::findCheck(stored[0].toStdString());
    if (info == nullptr) {
        return std::nullopt;
    }
    core::Problem problem{
        .rating = rating, .title = core::sentence(info->title), .id = info->id, .more = stored[3].toLongLong()};
    if (!stored[2].isEmpty()) {
        problem.segment = core::Offset{stored[2].toLongLong()};
    }
    return problem;
}

/// `stored`: the certain and the possible records, and whether there can be more.
core::RecordCount storedCount(const QVariantList& stored)
{
    core::RecordCount count(stored.value(0).toLongLong(),
                            stored.value(2).toBool() ? core::CountBound::AtLeast : core::CountBound::Exact);
    return count += core::RecordCount(stored.value(1).toLongLong(), core::CountBound::UpTo);
}

/// As in an array of QSettings.
QString recentKey(qsizetype index, const char* member)
{
    return QStringLiteral("recent/%1/%2").arg(index + 1).arg(QLatin1String(member));
}

QList<RecentEntry> load()
{
    const QVariantMap settings = storedSettings();
    QList<RecentEntry> entries;
    const int count = settings.value(QStringLiteral("recent/size")).toInt();
    for (int i = 0; i < count; ++i) {
        RecentEntry entry;
        entry.path = settings.value(recentKey(i, "path")).toString();
        entry.opened =
            QDateTime::fromMSecsSinceEpoch(settings.value(recentKey(i, "opened")).toLongLong(), QTimeZone::utc());
        entry.pinned = settings.value(recentKey(i, "pinned")).toBool();
        entry.problem = storedProblem(settings.value(recentKey(i, "problem")).toStringList());
        entry.lost = storedCount(settings.value(recentKey(i, "lost")).toList());
        entry.whereabouts = settings.value(recentKey(i, "whereabouts")).toMap();
        entry.work = settings.value(recentKey(i, "work")).toString();
        if (!entry.path.isEmpty()) {
            entries.push_back(entry);
        }
    }
    return entries;
}

RecentEntry* find(QList<RecentEntry>& entries, const QString& path)
{
    const auto place =
        std::find_if(entries.begin(), entries.end(), [&](const RecentEntry& entry) { return entry.path == path; });
    return place == entries.end() ? nullptr : &*place;
}

} // namespace

QList<RecentEntry> Recent::entries() const
{
    QList<RecentEntry> entries = load();
    std::stable_sort(entries.begin(), entries.end(), [](const RecentEntry& a, const RecentEntry& b) {
        return a.pinned != b.pinned ? a.pinned : a.opened > b.opened;
    });
    return entries;
}

QString Recent::last() const
{
    const QList<RecentEntry> entries = load();
    const auto newest = std::max_element(
        entries.begin(), entries.end(), [](const RecentEntry& a, const RecentEntry& b) { return a.opened < b.opened; });
    return newest == entries.end() ? QString() : newest->path;
}

void Recent::keep(QList<RecentEntry> entries)
{
    std::stable_sort(entries.begin(), entries.end(),
                     [](const RecentEntry& a, const RecentEntry& b) { return a.opened > b.opened; });
    qsizetype loose = 0;
    entries.removeIf([&](const RecentEntry& entry) { return !entry.pinned && entry.work.isEmpty() && ++loose > kMostEntries; });
    QVariantMap settings{{QStringLiteral("recent/size"), static_cast<int>(entries.size())}};
    for (int i = 0; i < entries.size(); ++i) {
        const RecentEntry& entry = entries[i];
        settings.insert(recentKey(i, "path"), entry.path);
        settings.insert(recentKey(i, "opened"), entry.opened.toMSecsSinceEpoch());
        settings.insert(recentKey(i, "pinned"), entry.pinned);
        settings.insert(recentKey(i, "whereabouts"), entry.whereabouts);
        settings.insert(recentKey(i, "work"), entry.work);
        if (const core::RecordCount& lost = entry.lost; lost.count() > 0) {
            settings.insert(recentKey(i, "lost"),
                            QVariantList{qint64{lost.certain()}, qint64{lost.possible()}, lost.isOpen()});
        }
        if (const auto& problem = entry.problem) {
            settings.insert(recentKey(i, "problem"),
                            QStringList{QString::fromStdString(problem->id),
                                        QString::number(static_cast<int>(problem->rating)),
                                        problem->segment ? QString::number(problem->segment->value) : QString(),
                                        QString::number(problem->more)});
        }
    }
    storeSettings(settings, {QStringLiteral("recent")});
    emit changed();
}

void Recent::opened(const QString& path)
{
    QList<RecentEntry> entries = load();
    RecentEntry* entry = find(entries, path);
    if (entry == nullptr) {
        entries.emplace_back();
        entry = &entries.back();
        entry->path = path;
    }
    // Always the newest, also when the clock was set back.
    entry->opened = QDateTime::currentDateTimeUtc();
    for (const RecentEntry& other : std::as_const(entries)) {
        if (&other != entry && other.opened >= entry->opened) {
            entry->opened = other.opened.addMSecs(1);
        }
    }
    keep(std::move(entries));
}

void Recent::judged(const QString& path, const core::Problem& problem, const core::RecordCount& lost)
{
    QList<RecentEntry> entries = load();
    RecentEntry* entry = find(entries, path);
    if (entry == nullptr) {
        return; // taken off the list meanwhile
    }
    entry->problem = problem;
    entry->lost = lost;
    keep(std::move(entries));
}

void Recent::left(const QString& path, const QVariantMap& whereabouts)
{
    QList<RecentEntry> entries = load();
    if (RecentEntry* entry = find(entries, path); entry != nullptr && !whereabouts.isEmpty()) {
        entry->whereabouts = whereabouts;
        keep(std::move(entries));
    }
}

QVariantMap Recent::whereabouts(const QString& path) const
{
    QList<RecentEntry> entries = load();
    const RecentEntry* entry = find(entries, path);
    return entry != nullptr ? entry->whereabouts : QVariantMap();
}

void Recent::setPinned(const QString& path, bool pinned)
{
    QList<RecentEntry> entries = load();
    if (RecentEntry* entry = find(entries, path)) {
        entry->pinned = pinned;
        keep(std::move(entries));
    }
}

bool Recent::isPinned(const QString& path) const
{
    QList<RecentEntry> entries = load();
    const RecentEntry* entry = find(entries, path);
    return entry != nullptr && entry->pinned;
}

void Recent::setWork(const QString& path, const QString& key)
{
    QList<RecentEntry> entries = load();
    if (RecentEntry* entry = find(entries, path); entry != nullptr && std::exchange(entry->work, key) != key) {
        keep(std::move(entries));
    }
}

QString Recent::work(const QString& path) const
{
    QList<RecentEntry> entries = load();
    const RecentEntry* entry = find(entries, path);
    return entry != nullptr ? entry->work : QString();
}

void Recent::removeWork(const QString& key)
{
    QList<RecentEntry> entries = load();
    entries.removeIf([&](const RecentEntry& entry) { return entry.work == key; });
    keep(std::move(entries));
}

void Recent::remove(const QString& path)
{
    QList<RecentEntry> entries = load();
    entries.removeIf([&](const RecentEntry& entry) { return entry.path == path; });
    keep(std::move(entries));
}

void Recent::clear()
{
    QList<RecentEntry> entries = load();
    entries.removeIf([](const RecentEntry& entry) { return !entry.pinned && entry.work.isEmpty(); });
    keep(std::move(entries));
}

} // namespace ui
