// The mark is set in two steps, and removed in the opposite order:
//
//   1. A record beside the journal notes the size, checksum and time of meta.properties.
//   2. The line gets into meta.properties, in the first of these ways that applies:
//      - A missing file is created with nothing but the line. ZooKeeper brokers start without the file.
//      - The file's owner appends the line. That needs no new block or inode, so it works on a full disk.
//      - Anybody else could not write to the file, or not restore its time. And a link leads to a file that others may
//        use. So a marked copy takes the file's name, and the file itself waits untouched under another one.
//      - If that fails, whoever may write to the file appends the line. Only then is its time lost.

#include "core/change/unfinished_mark.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

#include "core/base/checksum.h"
#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/io/copy_data.h"
#include "core/io/disk_file.h"
#include "core/io/exchange_files.h"
#include "core/io/new_owner.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr std::uint32_t kModeOfMarkRecord = 0600;
constexpr std::uint32_t kModeOfMarkedCopy = 0644; // the broker must be able to quote the line

/// meta.properties before it was marked.
struct MarkRecord {
    static constexpr std::int64_t kNoFile = -1;
    std::int64_t size = kNoFile;
    std::int64_t checksum = 0;
    std::int64_t mtimeSeconds = 0;
    std::int64_t mtimeNanoseconds = 0;
};

/// A copy, since the file is about to change.
Result<std::string> readMarkText(const std::string& path)
{
    ASSIGN_OR_RETURN(const FileContent content, openDiskFile(path));
    constexpr std::size_t kMostBytes = std::size_t{1} << 20;
    if (content.size() > kMostBytes) {
        return ioError("read", path, EFBIG);
    }
    return std::string(textOf(content.bytes()));
}

Status writeMarkRecord(const std::string& path, const MarkRecord& record)
{
    const std::string text =
        fmt::format("{} {} {} {}\n", record.size, record.checksum, record.mtimeSeconds, record.mtimeNanoseconds);
    const Status written = writeTemporary(path, FileContent(textAsBytes(text), nullptr),
                                          {kModeOfMarkRecord, sys::userId(), sys::groupId()}, /*keepTime=*/false);
    return written ? syncDirectory(parentPath(path)) : written;
}

/// Nothing if a kill has cut it short, in which case meta.properties was not touched yet.
std::optional<MarkRecord> parseMarkRecord(std::string_view text)
{
    MarkRecord record;
    for (std::int64_t* const number :
         {&record.size, &record.checksum, &record.mtimeSeconds, &record.mtimeNanoseconds}) {
        const std::size_t end = text.find_first_of(" \n");
        if (end == std::string_view::npos ||
            std::from_chars(text.data(), text.data() + end, *number).ec != std::errc{}) {
            return std::nullopt;
        }
        text.remove_prefix(end + 1);
    }
    return record;
}

/// Whether `content` is the recorded one, followed by no more than the line.
bool isRecordedContent(std::string_view content, const MarkRecord& record)
{
    const auto size = static_cast<std::size_t>(std::max<std::int64_t>(record.size, 0));
    return size <= content.size() && crc32c(textAsBytes(content.substr(0, size))) == record.checksum &&
           isOnlyUnfinishedLine(content.substr(size));
}

/// Restores the time, as far as this user may, and syncs.
Status settleMarkedFile(const OpenFile& file, const std::string& path, const MarkRecord& record)
{
    const std::optional<PathStatus> status = statusOfOpen(file.fd());
    const bool maySetTime = status && actsAsOwner(status->uid);
    if (maySetTime && !sys::setModified(file.fd(), record.mtimeSeconds, record.mtimeNanoseconds, path)) {
        return ioError("set the modification time of", path, errno);
    }
    return sys::sync(file.fd(), sys::Sync::File, path) ? Status(Done{}) : ioError("write", path, errno);
}

Status cutBackToRecord(const std::string& path, const MarkRecord& record)
{
    const FileStamp now = stampOf(path);
    const auto size = static_cast<std::uint64_t>(record.size);
    const bool isLonger = now.size != size;
    if (!isLonger && now.mtimeSeconds == record.mtimeSeconds && now.mtimeNanoseconds == record.mtimeNanoseconds) {
        return Done{};
    }

    const OpenFile file = sys::open(realPath(path).value_or(path), isLonger ? sys::Open::WriteNoLink : sys::Open::Read);
    if (!file) {
        return ioError("open", path, errno);
    }
    if (isLonger && !sys::resize(file.fd(), size, path)) {
        return ioError("resize", path, errno);
    }
    return settleMarkedFile(file, path, record);
}

/// A name that comes and goes with the mark is no change to the log dir.
template <class Work>
Status keepingTimeOfLogDir(const std::string& logDir, Work work)
{
    const std::optional<PathStatus> before = statusOf(logDir);
    Status done = work();
    const bool maySetTime = before && actsAsOwner(before->uid);
    if (maySetTime && !sys::setModified(logDir, before->mtimeSeconds, before->mtimeNanoseconds) && done) {
        return ioError("set the modification time of", logDir, errno);
    }
    return done;
}

bool movesDirectory(StepKind kind)
{
    return kind == StepKind::RenameDir || kind == StepKind::MoveOut || kind == StepKind::MoveIn;
}

bool isStepOnLog(StepKind kind, const std::string& path, const std::string& to)
{
    const auto isLog = [](const std::string& file) { return parseFileName(lastName(file)).kind == FileKind::Log; };
    return movesDirectory(kind) || (kind != StepKind::Attributes && (isLog(path) || isLog(to)));
}

bool hasLogDirToMark(const Journal& journal)
{
    // `place` can exchange a whole log dir, and would take the mark away with it.
    const bool movesLogDir = std::ranges::any_of(journal.steps, [&journal](const JournalStep& step) {
        return movesDirectory(step.kind) && joinPath(journal.rootPath, step.path) == journal.logDirPath;
    });
    return !journal.logDirPath.empty() && !movesLogDir;
}

} // namespace

bool needsUnfinishedMark(const Journal& journal)
{
    const auto changesLog = [](const JournalStep& step) { return isStepOnLog(step.kind, step.path, step.to); };
    return hasLogDirToMark(journal) && journal.steps.size() > 1 && std::ranges::any_of(journal.steps, changesLog);
}

bool needsUnfinishedMark(const RepairPlan& plan)
{
    Journal outline;
    outline.rootPath = plan.rootPath;
    outline.logDirPath = plan.logDirPath;
    for (const PlanStep& step : plan.steps) {
        outline.steps.push_back({step.kind, step.path(), step.to});
    }
    return needsUnfinishedMark(outline);
}

bool hasUnfinishedMark(const std::string& logDir)
{
    const std::string file = joinPath(logDir, kMetaPropertiesFile);
    if (logDir.empty() || !isOfKind(file, PathKind::File)) {
        return false;
    }
    const Result<std::string> content = readMarkText(file);
    return content && journalInUnfinishedLine(content.value());
}

std::string markRecordBeside(const std::string& journalPath)
{
    return joinPath(parentPath(journalPath), "mark");
}

UnfinishedMark::UnfinishedMark(Journal& journal, std::string journalPath, UnfinishedWork work)
    : journal_(journal)
    , journalPath_(std::move(journalPath))
    , work_(work)
    , file_(joinPath(journal.logDirPath, kMetaPropertiesFile))
    , setAside_(file_ + ".seglens-kept")
    , isNeeded_(journal.isMarked || needsUnfinishedMark(journal))
{
}

void UnfinishedMark::requireForGroup()
{
    isNeeded_ = hasLogDirToMark(journal_);
}

bool UnfinishedMark::isInTheWayOf(const JournalStep& step) const
{
    return isNeeded_ && joinPath(journal_.rootPath, step.path) == file_;
}

Status UnfinishedMark::set()
{
    if (!isNeeded_ || isSet_) {
        return Done{};
    }

    if (hasUnfinishedMark(journal_.logDirPath)) {
        if (work_ == UnfinishedWork::Undo) {
            nameUndoInLine();
        }
        // A killed process may not have got to sync the line. It can also be that of another journal of the change.
        const OpenFile file = sys::open(file_, sys::Open::Read);
        if (!file || !sys::sync(file.fd(), sys::Sync::File, file_)) {
            return ioError("write", file_, errno);
        }
    } else if (Status done = setAnew(); !done) {
        return done;
    }
    isSet_ = true;
    return Done{};
}

Status UnfinishedMark::setAnew()
{
    RETURN_IF_ERROR(remove()); // what a killed attempt has left

    const bool exists = linkStatusOf(file_).has_value();
    ASSIGN_OR_RETURN(const std::string content, exists ? readMarkText(file_) : std::string());
    const PathStatus original = statusOf(file_).value_or(PathStatus());
    const MarkRecord record{.size = exists ? std::ssize(content) : MarkRecord::kNoFile,
                            .checksum = crc32c(textAsBytes(content)),
                            .mtimeSeconds = original.mtimeSeconds,
                            .mtimeNanoseconds = original.mtimeNanoseconds};
    journal_.isMarked = true;
    RETURN_IF_ERROR(writeMarkRecord(markRecordBeside(journalPath_), record));

    if (!exists) {
        return keepingTimeOfLogDir(journal_.logDirPath, [this] { return createFile(); });
    }
    const bool mayWrite = mayAccess(file_, Access::Write);
    const bool isLink = isOfKind(file_, PathKind::Link); // it may lead anywhere, so its target is never written
    const bool isShared = original.links > 1 || isLink;
    if (!mayWrite || isShared || !actsAsOwner(original.uid)) {
        Status replaced = putMarkedCopyInPlace(content, original);
        if (replaced || !mayWrite || isLink) {
            return replaced;
        }
        RETURN_IF_ERROR(putOriginalBack());
    }
    return appendLine(content);
}

/// The line must not be absent for a moment, so the word is overwritten in place. If that fails, the line still stops
/// the broker, and `resume` refuses and names `undo`.
void UnfinishedMark::nameUndoInLine() const
{
    const Result<std::string> content = readMarkText(file_);
    const std::optional<std::uint64_t> position = content ? positionOfResumeIn(content.value()) : std::nullopt;
    const FileStamp before = stampOf(file_);
    const OpenFile file = position ? sys::open(file_, sys::Open::WriteNoLink) : OpenFile();
    if (file && sys::seek(file.fd(), *position) && writeAll(file.fd(), textAsBytes(kUndoForResume), file_)) {
        [[maybe_unused]] const Status elseRestoredWithTheFile = settleMarkedFile(
            file, file_, {.mtimeSeconds = before.mtimeSeconds, .mtimeNanoseconds = before.mtimeNanoseconds});
    }
}

Status UnfinishedMark::createFile() const
{
    const std::string line = unfinishedLineAfter({}, journalPath_, work_);
    const Status written = writeTemporary(file_, FileContent(textAsBytes(line), nullptr),
                                          {kModeOfMarkedCopy, sys::userId(), sys::groupId()}, /*keepTime=*/false);
    return written ? syncDirectory(journal_.logDirPath) : written;
}

Status UnfinishedMark::appendLine(const std::string& content) const
{
    const FileStamp before = stampOf(file_);
    const OpenFile file = sys::open(file_, sys::Open::WriteNoLink);
    if (!file || !sys::seek(file.fd(), content.size())) {
        return ioError("open", file_, errno);
    }
    const std::string line = unfinishedLineAfter(content, journalPath_, work_);
    RETURN_IF_ERROR(writeAll(file.fd(), textAsBytes(line), file_));
    // A check takes the times of the root files for the broker's last writes.
    return settleMarkedFile(file, file_,
                            {.mtimeSeconds = before.mtimeSeconds, .mtimeNanoseconds = before.mtimeNanoseconds});
}

Status UnfinishedMark::putMarkedCopyInPlace(const std::string& content, const PathStatus& original) const
{
    const std::string marked = content + unfinishedLineAfter(content, journalPath_, work_);
    FileAttributes attributes{original.mode, original.uid, original.gid, original.mtimeSeconds,
                              original.mtimeNanoseconds};
    if (!mayKeepOwner(original.uid, original.gid)) {
        attributes.mode = kModeOfMarkedCopy;
        attributes.uid = sys::userId();
        attributes.gid = sys::groupId();
    }
    return keepingTimeOfLogDir(journal_.logDirPath, [&] {
        const Status written =
            writeTemporary(setAside_, FileContent(textAsBytes(marked), nullptr), attributes, /*keepTime=*/true);
        return written ? exchangeFiles(file_, setAside_) : written;
    });
}

Status UnfinishedMark::remove()
{
    isSet_ = false;
    if (!journal_.isMarked) {
        return Done{};
    }

    Status done = putOriginalBack();
    done = done ? takeLineOut() : done;
    done = done ? removeFile(markRecordBeside(journalPath_)) : done;
    journal_.isMarked = !done;
    return done;
}

Status UnfinishedMark::putOriginalBack() const
{
    if (!linkStatusOf(setAside_)) {
        return Done{};
    }
    ASSIGN_OR_RETURN(const std::string content, linkStatusOf(file_) ? readMarkText(file_) : std::string());

    // Before the exchange it is the copy that has the other name. A user may also have deleted the copy.
    const bool isOriginalAside = !linkStatusOf(file_) || journalInUnfinishedLine(content);
    return keepingTimeOfLogDir(journal_.logDirPath,
                               [&] { return isOriginalAside ? renameFile(setAside_, file_) : removeFile(setAside_); });
}

Status UnfinishedMark::takeLineOut() const
{
    const std::string recordPath = markRecordBeside(journalPath_);
    if (!linkStatusOf(recordPath) || !linkStatusOf(file_)) {
        return Done{};
    }
    const Result<std::string> recorded = readMarkText(recordPath);
    ASSIGN_OR_RETURN(const std::string content, recorded ? readMarkText(file_) : recorded);

    if (const auto record = parseMarkRecord(recorded.value()); record && isRecordedContent(content, *record)) {
        if (record->size == MarkRecord::kNoFile) {
            return keepingTimeOfLogDir(journal_.logDirPath, [this] { return removeFile(file_); });
        }
        return cutBackToRecord(file_, *record);
    }

    // Somebody has edited the file meanwhile, and that stays.
    if (!journalInUnfinishedLine(content)) {
        return Done{};
    }
    ASSIGN_OR_RETURN(const FileAttributes attributes, readAttributes(file_));
    const std::string rest = withoutUnfinishedLine(content);
    return replaceFile(file_, textAsBytes(rest), attributes, /*keepTime=*/true);
}

} // namespace core
