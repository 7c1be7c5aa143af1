#include "core/lab/exercise.h"
#include "ui/document/demo.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QMutex>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

namespace ui {

namespace {

constexpr qint64 kDemoClusterTime = 1'798'299'000; // 22 minutes after its last record

QString demoCopyPath(const QString& name)
{
    const QDir cache(QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation));
    return cache.filePath(QStringLiteral("seglens/") + name);
}

bool isInDemoCopy(const QString& path, const QString& name)
{
    const QString copy = demoCopyPath(name);
    return path == copy || path.startsWith(copy + QLatin1Char('/'));
}

} // namespace

QString demoSource(Demo demo)
{
    const QString suffix = demo == Demo::Cluster ? QStringLiteral("-cluster") : QString();
    const QDir program(QCoreApplication::applicationDirPath());
    for (const QString& candidate :
         {program.filePath(QStringLiteral("../share/seglens/demo")), QStringLiteral(SEGLENS_DEMO_SOURCE)}) {
        if (QFileInfo(candidate + suffix).isDir()) {
            return QDir::cleanPath(candidate + suffix);
        }
    }
    return {};
}

core::Result<QString> prepareDemo(const QString& source, const core::RunContext& context)
{
    // A stopped job may still be writing the same folder, and must not delete the copy of its successor.
    static QMutex copying;
    const QMutexLocker lock(&copying);
    const core::Error cancelled{core::Errc::Cancelled, "cancelled while copying the demo"};
    if (context.stopRequested()) {
        return cancelled;
    }

    const QString target = demoCopyPath(QFileInfo(source).fileName());
    QDir(target).removeRecursively();
    if (!QDir().mkpath(target)) {
        return core::makeError(core::Errc::Io, TR("cannot create %1"), {core::arg::path(target.toStdString())});
    }
    const bool isCluster = !QFileInfo::exists(source + QStringLiteral("/orders-0"));
    QDirIterator entries(source, QDir::Files | QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot,
                         QDirIterator::Subdirectories);
    QStringList paths;
    while (entries.hasNext()) {
        paths << entries.next();
    }
    for (std::uint64_t done = 0; const QString& from : std::as_const(paths)) {
        context.report(done++, static_cast<std::uint64_t>(paths.size()));
        if (context.stopRequested()) {
            return cancelled;
        }
        const QString to = QDir(target).filePath(QDir(source).relativeFilePath(from));
        const bool ok = QFileInfo(from).isDir()
                            ? QDir().mkpath(to)
                            : QDir().mkpath(QFileInfo(to).path()) && QFile::copy(from, to) &&
                                  QFile::setPermissions(to, QFile::ReadOwner | QFile::WriteOwner);
        if (QFile copy(to); ok && isCluster && copy.open(QIODevice::ReadOnly)) { // ages are judged by file times
            copy.setFileTime(QDateTime::fromSecsSinceEpoch(kDemoClusterTime), QFile::FileModificationTime);
        }
        if (!ok) {
            return core::makeError(core::Errc::Io, TR("cannot write %1"), {core::arg::path(to.toStdString())});
        }
    }
    return isCluster ? target : QDir(target).filePath(QStringLiteral("orders-0"));
}

bool isInDemo(const QString& path)
{
    return isInDemoCopy(path, QStringLiteral("demo")) || isInDemoCluster(path);
}

bool isInDemoCluster(const QString& path)
{
    return isInDemoCopy(path, QStringLiteral("demo-cluster"));
}

core::Result<QString> newExerciseFolder()
{
    constexpr int kKeptDays = 7;
    const QDir all(demoCopyPath(QStringLiteral("exercises")));
    for (const QFileInfo& earlier : all.entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks)) {
        if (earlier.lastModified().daysTo(QDateTime::currentDateTime()) > kKeptDays) {
            QDir(earlier.filePath()).removeRecursively();
        }
    }

    // Each attempt gets its own path, because a window and journals may still refer to the one before.
    QDir().mkpath(all.path());
    QTemporaryDir folder(all.filePath(QStringLiteral("XXXXXX")));
    folder.setAutoRemove(false);
    if (!folder.isValid()) {
        return core::makeError(core::Errc::Io, TR("cannot create %1"), {core::arg::path(all.path().toStdString())});
    }
    return folder.path();
}

bool isInExercise(const QString& path)
{
    return isInDemoCopy(path, QStringLiteral("exercises"));
}

QString exerciseAfter(const QString& path)
{
    static const QRegularExpression folder(QStringLiteral("/exercise-(\\d+)(/|$)"));
    const std::uint64_t seed = folder.match(path).captured(1).toULongLong();
    return QString::fromStdString(core::nameAfterExercise(seed));
}

} // namespace ui
