#include "ui/document/recalled_work.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QFileInfo>

#include "core/io/path_status.h"
#include "core/storage/open/open_input.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/stored_settings.h"
#include "ui/document/work_store.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// For files that name no cluster, such as a server.log or a lone partition. The next customer's are often put at the
/// same path, and must get neither the ticket nor the consent. A folder stays the same while files in it are repaired.
QString identityOfPath(const QString& path)
{
    const QFileInfo found(path);
    const core::FileStamp stamp = core::stampOf(encodedName(path));
    return found.isDir() ? u"%1 %2"_s.arg(stamp.inode).arg(found.birthTime().toMSecsSinceEpoch())
                         : u"%1 %2 %3"_s.arg(stamp.size).arg(stamp.mtimeSeconds).arg(stamp.mtimeNanoseconds);
}

/// The keys under which work on these files may be stored. New work gets the first.
QStringList keysOfCase(const QString& first, const Glance* glance)
{
    const QString path = glance != nullptr ? pathOfCase(first, *glance) : first;
    QStringList identities = glance != nullptr ? clusterIdsOf(*glance) : QStringList();
    identities.push_back(identityOfPath(path)); // the work may have begun with a server log alone

    QStringList keys;
    for (const QString& identity : identities) {
        keys.push_back(workKeyOf(path, identity));
    }
    return keys;
}

/// A path on a disk that is not mounted today stays in the store, for the next time.
void leaveOutMissingPaths(const QString& first, CaseWork& work, RecallNotes& notes)
{
    const auto isMissing = [&notes](const QString& path) {
        const bool exists = QFileInfo::exists(path);
        if (!exists && !notes.missingPaths.contains(path)) {
            notes.missingPaths.push_back(path);
        }
        return !exists;
    };

    if (QDir::cleanPath(work.paths.value(0)) == QDir::cleanPath(first)) {
        notes.addedPaths = work.paths.mid(1);
        notes.addedPaths.removeIf(isMissing);
    }
    for (QStringList& copies : work.copies) {
        copies.removeIf(isMissing);
    }
}

/// The name of the setting is a hash of the partition's path. So its pins are found only when that is opened.
void findOldPins(const QStringList& paths, const Glance& glance, RecalledWork& recalled)
{
    const QVariantMap settings = storedSettings();
    const QString prefix = u"bookmarks/"_s;
    if (const auto first = settings.lowerBound(prefix); first == settings.end() || !first.key().startsWith(prefix)) {
        return;
    }

    const core::Opened whole = core::selectPartition(glance.opened, {});
    const auto lookFor = [&](const core::Directory& directory, const std::string& dir) {
        const QString archive = whole.archive != nullptr ? paths.front() : QString();
        const QString path = archive + QDir::cleanPath(QString::fromStdString(directory.displayPath(dir)));
        const QString name =
            prefix + QString::fromLatin1(QCryptographicHash::hash(path.toUtf8(), QCryptographicHash::Sha1).toHex());

        const QVariantMap entries = settings.value(name).toMap();
        for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
            Pin pin = pinOfSetting(entry.value().toMap());
            pin.id = name.sliced(prefix.size()) + u'-' + entry.key(); // its own is unique only within the setting
            pin.location = locationOfPins(paths, directory, dir);
            recalled.oldPins[name].insert(pin.id, pin);
        }
    };

    lookFor(*whole.directory, {});
    lookFor(*glance.opened.directory, glance.opened.partitionDir);
    for (const CaseReplica& replica : glance.map->replicas) {
        lookFor(*whole.directory, replica.dir);
    }
}

} // namespace

QString pathOfCase(const QString& first, const Glance& glance)
{
    for (const core::LogDirSet::Member& member : core::logDirsIn(glance.opened.directory)) {
        QString logDir = decodedName(member.directory->diskPath().value_or(""));
        if (!logDir.isEmpty() && member.directory->hasRootFiles() && first.startsWith(logDir + u'/')) {
            return logDir;
        }
    }
    return first;
}

QStringList clusterIdsOf(const Glance& glance)
{
    QStringList ids;
    for (const CaseBroker& broker : glance.map->brokers) {
        ids.push_back(QString::fromStdString(broker.clusterId));
    }
    ids.removeAll(QString());
    ids.removeDuplicates();
    return ids;
}

RecalledWork recallWork(const RecallRequest& request, const Glance* glance)
{
    const QStringList keys = keysOfCase(request.paths.value(0), glance);
    RecalledWork recalled{.key = keys.front(),
                          .isOfFiles = glance != nullptr,
                          .clusterIds = glance != nullptr ? clusterIdsOf(*glance) : QStringList()};

    for (const QString& key : request.readsStore ? keys : QStringList()) {
        core::Result<std::optional<CaseWork>> stored = readStoredWork(key);
        if (!stored) {
            recalled.key = key;
            recalled.notes.failure = stored.error();
            break;
        }
        if (stored.value()) {
            recalled.key = key;
            recalled.work = std::move(stored).value();
            leaveOutMissingPaths(request.paths.value(0), *recalled.work, recalled.notes);
            break;
        }
    }

    if (glance != nullptr) {
        findOldPins(request.paths, *glance, recalled);
    }
    return recalled;
}

} // namespace ui
