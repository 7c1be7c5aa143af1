#include "ui/document/demo.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QMutex>
#include <QStandardPaths>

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
        return core::makeError(core::Errc::Io, CORE_TEXT("core", "cannot create %1"),
                               {core::arg::path(target.toStdString())});
    }
    const bool isCluster = !QFileInfo::exists(source + QStringLiteral("/orders-0"));
    QDirIterator entries(source, QDir::Files | QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot,
                         QDirIterator::Subdirectories);
    while (entries.hasNext()) {
        const QString from = entries.next();
        if (context.stopRequested()) {
            return cancelled;
        }
        const QString to = QDir(target).filePath(QDir(source).relativeFilePath(from));
        const bool ok = entries.fileInfo().isDir()
                            ? QDir().mkpath(to)
                            : QDir().mkpath(QFileInfo(to).path()) && QFile::copy(from, to) &&
                                  QFile::setPermissions(to, QFile::ReadOwner | QFile::WriteOwner);
        if (QFile copy(to); ok && isCluster && copy.open(QIODevice::ReadOnly)) { // ages are judged by file times
            copy.setFileTime(QDateTime::fromSecsSinceEpoch(kDemoClusterTime), QFile::FileModificationTime);
        }
        if (!ok) {
            return core::makeError(core::Errc::Io, CORE_TEXT("core", "cannot write %1"),
                                   {core::arg::path(to.toStdString())});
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

} // namespace ui
