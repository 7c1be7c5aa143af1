#include "ui/document/work_store.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>
#include <QSaveFile>
#include <QThreadPool>

#include <future>
#include <map>
#include <mutex>
#include <vector>

#include "core/io/system.h"
#include "ui/document/stored_settings.h"
#include "ui/document/work_json.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kMostStoredWorkBytes = qint64{512} << 20;

struct WaitingEdit {
    WorkEdit edit;
    std::function<void(const core::Status&)> done;
};

/// Typing a note makes edits faster than a busy disk takes them. So one write takes all that are waiting.
struct WorkWriter {
    WorkWriter() { thread.setMaxThreadCount(1); }

    static WorkWriter& instance()
    {
        static WorkWriter writer;
        return writer;
    }

    std::mutex mutex;
    std::map<QString, std::vector<WaitingEdit>> waiting; // by key
    QThreadPool thread;
};

QString folderOfAllWork()
{
    return folderOfSettings() + u"/cases"_s;
}

/// Each case has a folder, so that forgetting it also removes what a killed write has left.
QDir folderOfWork(const QString& key)
{
    return {folderOfAllWork() + u'/' + key};
}

core::Result<std::optional<CaseWork>> readWorkIn(const QDir& folder)
{
    const QString path = folder.filePath(u"work.json"_s);
    if (!QFileInfo::exists(path)) {
        return std::optional<CaseWork>();
    }
    ASSIGN_OR_RETURN(WorkFile file, readWorkFile(path, {kMostStoredWorkBytes}));
    return std::optional(std::move(file.work));
}

/// The system ends this lock with its process. One of QLockFile can outlast a kill by half a minute.
bool takeWorkLock(QFile& file)
{
    constexpr int kPauseMs = 20;
    constexpr int kMostWaitMs = 10'000;
    if (!file.open(QIODevice::WriteOnly)) {
        return false;
    }
    for (int waitedMs = 0; waitedMs < kMostWaitMs; waitedMs += kPauseMs) {
        if (core::sys::lock(file.handle())) {
            return true;
        }
        core::sys::pause(kPauseMs);
    }
    return false;
}

core::Status writeEditsIn(const QDir& folder, const std::vector<WaitingEdit>& edits)
{
    constexpr QFile::Permissions kOwnerOnly = QFile::ReadOwner | QFile::WriteOwner;
    const auto failure = [&folder] {
        return core::makeError(core::Errc::Io, TR("%1 cannot be written"),
                               {core::arg::path(folder.path().toStdString())});
    };

    const bool isPrivate =
        folder.mkpath(folder.path()) && QFile::setPermissions(folderOfAllWork(), kOwnerOnly | QFile::ExeOwner);

    QFile lock(folder.filePath(u"lock"_s));
    if (!isPrivate || !takeWorkLock(lock)) {
        return failure();
    }

    ASSIGN_OR_RETURN(std::optional<CaseWork> stored, readWorkIn(folder));
    WorkFile changed{std::move(stored).value_or(CaseWork())};
    for (const WaitingEdit& each : edits) {
        each.edit(changed.work);
    }

    QSaveFile file(folder.filePath(u"work.json"_s));
    const bool isWritten = file.open(QIODevice::WriteOnly) && file.setPermissions(kOwnerOnly) &&
                           file.write(jsonOfWork(changed)) > 0 && file.commit();
    return isWritten ? core::Status(core::Done{}) : failure();
}

void writeWaitingEdits(const QString& key)
{
    WorkWriter& writer = WorkWriter::instance();
    std::unique_lock lock(writer.mutex);
    const std::vector<WaitingEdit> edits = std::move(writer.waiting.extract(key).mapped());
    lock.unlock();

    const core::Status written = writeEditsIn(folderOfWork(key), edits);
    for (const WaitingEdit& each : edits) {
        each.done(written);
    }
}

} // namespace

QString workKeyOf(const QString& path, const QString& identity)
{
    const auto hashOf = [](const QString& text) {
        return QString::fromLatin1(QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha1).toHex());
    };
    return hashOf(QDir::cleanPath(path)) + u'/' + hashOf(identity);
}

QString pathPartOfKey(const QString& key)
{
    return key.section(u'/', 0, 0);
}

core::Result<std::optional<CaseWork>> readStoredWork(const QString& key)
{
    const auto turn = std::make_shared<std::promise<void>>();
    std::future<void> earlierWrites = turn->get_future();
    WorkWriter::instance().thread.start([turn] { turn->set_value(); });
    earlierWrites.wait();

    return readWorkIn(folderOfWork(key));
}

void editStoredWork(const QString& key, WorkEdit edit, std::function<void(const core::Status&)> done)
{
    WorkWriter& writer = WorkWriter::instance();
    const std::scoped_lock lock(writer.mutex);
    std::vector<WaitingEdit>& waiting = writer.waiting[key];
    waiting.push_back({std::move(edit), std::move(done)});
    if (waiting.size() == 1) {
        writer.thread.start([key] { writeWaitingEdits(key); });
    }
}

void forgetStoredWork(const QString& pathPart, std::function<void(bool)> done)
{
    WorkWriter::instance().thread.start([pathPart, done = std::move(done)] {
        QDir folder = folderOfWork(pathPart);
        for (const QString& each : folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
            // The pins of earlier versions would otherwise move into the case again.
            if (const auto work = readWorkIn(folder.filePath(each)); work && work.value()) {
                storeSettings({}, work.value()->movedPinSettings);
            }
        }
        done(folder.removeRecursively());
    });
}

void waitForStoredWork()
{
    WorkWriter::instance().thread.waitForDone();
}

} // namespace ui
