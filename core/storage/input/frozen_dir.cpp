// take() reads the directory again and again, until a reading falls between two operations of the broker. One reading:
//   1. lists the files, notes the inodes of those that are named after an offset, and keeps the small text files;
//   2. finds the last whole batch of the active segment, and lists its log and transaction index as ending there;
//   3. is void if the directory has changed meanwhile, and incomplete if the files look like a half-done append, roll
//      or deletion. Damage can look the same, so this only counts shortly after the last change.
//
// open() later finds the listed file, also under its .deleted name, and hides what the broker has added since.

#include "core/storage/input/frozen_dir.h"

#include <algorithm>
#include <cstdlib>
#include <mutex>
#include <set>

#include "core/base/kafka_names.h"
#include "core/base/stop_scope.h"
#include "core/format/file_name.h"
#include "core/format/index.h"
#include "core/format/java_text.h"
#include "core/format/last_indexed.h"
#include "core/format/record.h"
#include "core/io/disk_file.h"
#include "core/io/lock.h"
#include "core/io/overlay.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr std::int64_t kOperationMs = 2000;     // the wait for an append, a roll or a deletion
constexpr std::int64_t kPauseMs = 15'000;       // of a garbage collection or a slow fsync
constexpr std::int64_t kFileClockMs = 12;       // file times advance with the kernel's tick, at least every 10 ms
constexpr std::int64_t kInUseMs = 120'000;      // twice the default of file.delete.delay.ms
constexpr std::uint64_t kWriteStepBytes = 4096; // a write becomes visible page by page
constexpr std::uint64_t kLastFieldBytes = 4;    // of an offset or time index entry
constexpr int kRetryPauseMs = 5;
constexpr std::size_t kMostAppendsOfOperation = 3;                  // with more, the broker is evidently not paused
constexpr std::uint64_t kMostFrozenBytes = std::uint64_t{64} << 20; // of a text file, or after the last index entry

bool isWithin(std::int64_t ms, std::int64_t fileTimeMs, TimestampMs now = fileClock().now())
{
    return std::abs(now.value - fileTimeMs) < ms;
}

Error changedByBroker(const std::string& path)
{
    return makeError(Errc::Io, TR("the running broker changed or removed %1 before it was read; try again"),
                     {arg::path(path)});
}

bool isUnwrittenAt(const FileContent& log, std::uint64_t pos, std::uint64_t length = kLogOverhead)
{
    return isZero(log.bytes(pos, length));
}

/// With preallocate=true the broker appends into a hole. Data after zeros that it does not fill is corruption.
bool isPreallocatedFrom(const FileContent& log, std::uint64_t pos)
{
    constexpr std::uint64_t kLargestBlock = std::uint64_t{128} << 10;
    const auto isEmpty = [&] {
        return isUnwrittenAt(log, pos, kLargestBlock) &&
               (pos + kLargestBlock >= log.size() || log.skipHole(pos + kLargestBlock) >= log.size());
    };
    // The place is tested again at the end: if the broker has written there meanwhile, the data behind it is new too.
    return log.size() - pos >= kLogOverhead && isUnwrittenAt(log, pos) && (isEmpty() || !isUnwrittenAt(log, pos));
}

bool isAbortMarker(Bytes log, const BatchHeader& batch)
{
    if (!batch.isControl()) {
        return false;
    }
    RecordReader reader(log.first(batch.end()).last(batch.size - kMinBatchBytesV2), batch);
    const Record* const record = reader.next();
    return record != nullptr && record->key &&
           controlType(*record->key) == static_cast<std::int16_t>(ControlType::Abort);
}

/// The part of a file that was there when it was listed.
class ListedPrefix : public FileContent::Backing {
public:
    ListedPrefix(FileContent whole, std::string path, std::uint64_t size, FrozenDir::Landmark landmark)
        : whole_(std::move(whole))
        , path_(std::move(path))
        , size_(size)
        , landmark_(std::move(landmark))
    {
    }
    void giveBack(std::uint64_t from, std::uint64_t to) const override { whole_.giveBack(from, to); }
    std::uint64_t skipHole(std::uint64_t pos) const override { return std::min(whole_.skipHole(pos), size_); }
    void expectScan() const override { whole_.expectScan(); }
    std::uint64_t source() const override { return whole_.source(); }
    std::vector<ByteSpan> unreadableIn(ByteSpan span) const override { return whole_.unreadableIn(span); }
    bool changed() const override
    {
        if (!landmark_.isIn(whole_)) {
            return true;
        }
        if (!whole_.changedWhileReading()) {
            return false;
        }
        // The file has shrunk or could not be read. A roll trims a preallocated log, which is harmless as long as the
        // listed part remains. A file that is no shorter now had a read error, or was truncated and has grown again.
        const std::optional<PathStatus> now = statusOf(path_);
        const bool isOnlyTrimmed = now && now->size >= size_ && now->size < whole_.size();
        return !isOnlyTrimmed;
    }

private:
    FileContent whole_;
    std::string path_;
    std::uint64_t size_;
    FrozenDir::Landmark landmark_;
};

/// Freezes each directory when it is first listed, and opens files through that listing.
class FrozenLogDir : public Directory {
public:
    explicit FrozenLogDir(std::shared_ptr<const Directory> disk)
        : disk_(std::move(disk))
    {
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override
    {
        if (const auto known = frozen(dir)) {
            return known->entries();
        }
        ASSIGN_OR_RETURN(const auto taken, FrozenDir::take(*diskPath(), dir));
        const std::scoped_lock lock(mutex_);
        return dirs_.emplace(dir, taken).first->second->entries();
    }

    Result<FileContent> open(const std::string& path) const override
    {
        const auto dir = frozen(folderAbove(path));
        return dir != nullptr ? dir->open(lastName(path)) : disk_->open(path);
    }

    std::string displayPath(const std::string& path) const override { return disk_->displayPath(path); }
    std::optional<std::string> diskPath() const override { return disk_->diskPath(); }
    bool hasRootFiles() const override { return true; }

private:
    std::shared_ptr<const FrozenDir> frozen(const std::string& dir) const
    {
        const std::scoped_lock lock(mutex_);
        const auto found = dirs_.find(dir);
        return found == dirs_.end() ? nullptr : found->second;
    }

    std::shared_ptr<const Directory> disk_;
    mutable std::mutex mutex_;
    mutable std::map<std::string, std::shared_ptr<const FrozenDir>> dirs_;
};

} // namespace

FileClock& fileClock()
{
    static FileClock clock{systemTime, sys::pause};
    return clock;
}

bool FrozenDir::Landmark::isIn(const FileContent& log) const
{
    return std::ranges::equal(log.bytes(pos, bytes.size()), bytes);
}

/// Besides a settled reading, an error and a stop request, three time limits end the loop:
///   - Incomplete, and the broker appends little or nothing: it may be paused. The reading is taken after kPauseMs.
///   - Incomplete, although the broker keeps appending: the reading is taken after only kOperationMs.
///   - Changed during every reading for twice kOperationMs: there is no consistent listing, which is an error.
Result<std::shared_ptr<const FrozenDir>> FrozenDir::take(const std::string& logDir, const std::string& dir)
{
    const TimestampMs start = fileClock().now();
    TimestampMs lastSteady = start; // the last reading during which the directory did not change
    std::set<TimestampMs> appends;  // that the incomplete readings have seen
    for (;; fileClock().pause(kRetryPauseMs)) {
        const TimestampMs now = fileClock().now();
        const auto frozen = std::make_shared<FrozenDir>();
        frozen->path_ = joinPath(logDir, dir);
        frozen->isRoot_ = dir.empty();
        ASSIGN_OR_RETURN(const Reading reading, frozen->read());
        if (reading == Reading::Incomplete) {
            lastSteady = now;
            appends.insert(frozen->appended_);
        }

        // An operation holds the partition's lock, so what stays incomplete over several appends is damage.
        const bool mayWait =
            isWithin(appends.size() > kMostAppendsOfOperation ? kOperationMs : kPauseMs, start.value, now);
        if (reading == Reading::Settled || (reading == Reading::Incomplete && !mayWait)) {
            return std::shared_ptr<const FrozenDir>(frozen);
        }

        if (StopScope::stopRequested()) {
            return Error{Errc::Cancelled, "stopped"};
        }
        if (!isWithin(2 * kOperationMs, lastSteady.value, now)) {
            return changedByBroker(frozen->path_);
        }
    }
}

Result<FrozenDir::Reading> FrozenDir::read()
{
    const auto lastChange = [this](const std::string& file = {}) {
        return statusOf(joinPath(path_, file)).value_or(PathStatus{}).changedMs;
    };
    const TimestampMs now = fileClock().now();
    listed_ = now;
    changed_ = {lastChange()};
    if (!isRoot_ && isWithin(kFileClockMs, changed_.value)) {
        return Reading::Changed; // another change could get the same time
    }

    ASSIGN_OR_RETURN(entries_, diskDirectory(path_, /*hasRootFiles=*/false)->list(""));
    rememberFiles();
    if (isRoot_) { // the broker replaces each root file as a whole, so there is no operation to wait for
        return Reading::Settled;
    }

    // The broker writes the log first. The index entry of an ABORT marker follows, as may a new segment's indexes.
    const bool endsInBatch = !active_ || readLogEnd();
    const bool awaitsIndex =
        active_ && endsInBatch &&
        (!readTxnIndexEnd() || (hasOneBatch_ && (lacks(*active_, ".index") || lacks(*active_, ".timeindex"))));
    appended_ = {active_ ? lastChange(segmentFileName(*active_, ".log")) : 0};
    if (lastChange() != changed_.value) {
        return Reading::Changed;
    }

    // This process can be paused too, so a change counts as recent from the start of the reading to its end.
    const auto isRecent = [&](TimestampMs change, std::int64_t ms) {
        return change.value > now.value - ms && change.value < fileClock().now().value + ms;
    };
    // States that are usually damage get the short wait. Those that are typical of a paused broker get the long one.
    const bool incomplete = (!endsInBatch && isRecent(appended_, kOperationMs)) ||
                            (awaitsIndex && isRecent(appended_, kPauseMs)) ||
                            (isRecent(changed_, kOperationMs) && hasIncompleteSegments()) ||
                            (isRecent(changed_, kPauseMs) && isBetweenSteps());
    return incomplete ? Reading::Incomplete : Reading::Settled;
}

/// Also finds the active segment, which is the last log because the entries are sorted by name.
void FrozenDir::rememberFiles()
{
    for (DirEntry& entry : entries_) {
        const FileName name = parseFileName(entry.name);
        if (entry.kind != EntryKind::File || name.state != FileState::Live || name.kind == FileKind::Foreign) {
            continue;
        }

        const std::string path = joinPath(path_, entry.name);
        if (name.base) {
            // The inode is 0 if the file has no status. open() then takes it from the disk as it is.
            inodes_[entry.name] = statusOf(path).value_or(PathStatus{}).inode;
            if (name.kind == FileKind::Log && name.canonical) {
                active_ = name.base;
            }
        } else if (const auto text = openDiskFile(path); text && entry.size <= kMostFrozenBytes) {
            entry.size = text.value().size();
            textFiles_[entry.name] = text.value();
        }
    }
}

bool FrozenDir::lacks(Offset base, const char* suffix) const
{
    return find(segmentFileName(base, suffix)) == nullptr;
}

/// Creating, rolling, replacing and deleting segments each take several file operations. Damage rarely looks like the
/// states between them, so these are worth a long wait.
bool FrozenDir::isBetweenSteps() const
{
    const auto isStep = [&](const DirEntry& entry) {
        const FileName name = parseFileName(entry.name);
        if (name.state == FileState::Swap || name.state == FileState::Temporary) {
            return true;
        }
        if (name.state != FileState::Live || !name.base) {
            return false;
        }

        // A roll writes a producer snapshot at the log end offset before the next append. It is only expected in a
        // directory that has a snapshot already, as this entry shows.
        if (name.kind == FileKind::ProducerSnapshot) {
            const bool isActiveSegmentEmpty = end_ == active_;
            const bool isCreatedButUnwritten = name.base == end_ && entry.size == 0;
            return (isActiveSegmentEmpty && lacks(*active_, ".snapshot")) || isCreatedButUnwritten;
        }

        // A segment is deleted by renaming its files one by one. This file still has its name, and another has not.
        const auto isDeleted = [&](const std::string& suffix) {
            return lacks(*name.base, suffix.c_str()) && !lacks(*name.base, (suffix + ".deleted").c_str());
        };
        return name.kind != FileKind::KraftSnapshot && (isDeleted(".log") || isDeleted(".index"));
    };

    // A new partition gets its directory first, then an empty segment, and then partition.metadata.
    const bool isBeingCreated = !active_ || (end_ == Offset{0} && !find(kPartitionMetadataFile));
    return isBeingCreated || std::ranges::any_of(entries_, isStep);
}

/// Usually damage, but the order of the broker's file operations differs between Kafka versions.
bool FrozenDir::hasIncompleteSegments() const
{
    const auto isIncomplete = [&](const DirEntry& entry) {
        const FileName name = parseFileName(entry.name);
        if (name.state != FileState::Live || !name.base) {
            return false;
        }
        switch (name.kind) {
        case FileKind::Log:
            return entry.size > 0 && (lacks(*name.base, ".index") || lacks(*name.base, ".timeindex"));
        case FileKind::OffsetIndex:
        case FileKind::TimeIndex:
        case FileKind::TxnIndex:
            return lacks(*name.base, ".log");
        default: // a snapshot that ends at a page boundary may be written only in part
            return name.kind == FileKind::ProducerSnapshot && entry.size % kWriteStepBytes == 0;
        }
    };
    return std::ranges::any_of(entries_, isIncomplete);
}

/// False if the active segment does not end in a valid batch.
bool FrozenDir::readLogEnd()
{
    const std::string name = segmentFileName(*active_, ".log");
    const Result<FileContent> opened = openDiskFile(joinPath(path_, name));
    const Result<FileContent> index = openDiskFile(joinPath(path_, segmentFileName(*active_, ".index")));
    if (!opened) {
        return true; // reported when it is opened again
    }

    // Only the batches after the last index entry are walked, and only the very last one has its CRC checked.
    const FileContent& log = opened.value();
    const std::uint64_t from = index ? lastIndexedPosition({index.value(), *active_}, log.bytes()) : 0;
    std::optional<BatchHeader> last;
    for (endPos_ = from; endPos_ < log.size() && endPos_ - from < kMostFrozenBytes; endPos_ = last->end()) {
        const std::optional<BatchHeader> batch = readBatchHeader(log.bytes(), endPos_);
        if (!batch) {
            break;
        }
        last = batch;
    }
    if (last) {
        const Bytes header = log.bytes(endPos_ - last->size, std::min<std::uint64_t>(last->size, kMinBatchBytesV2));
        lastBatch_ = {endPos_ - last->size, {header.begin(), header.end()}};
    }

    // Without a whole batch, the log is valid only if it is empty. An index entry (`from` > 0) promises a batch.
    const bool valid =
        last ? computeBatchCrc(log.bytes(endPos_ - last->size, last->size), last->magic) == last->crc : from == 0;
    // The end is a write in progress, or corrupt. The whole file stays listed, so that the checks see it.
    if (!valid || (endPos_ < log.size() && !isPreallocatedFrom(log, endPos_))) {
        resize(name, log.size());
        return false;
    }
    resize(name, endPos_);
    end_ = last ? last->nextOffset() : *active_;
    hasOneBatch_ = last && last->size == endPos_;
    endsInAbort_ = last && isAbortMarker(log.bytes(), *last);
    return true;
}

/// False if the log ends in an ABORT marker that is not in the transaction index.
bool FrozenDir::readTxnIndexEnd()
{
    const std::string name = segmentFileName(*active_, ".txnindex");
    const Result<FileContent> file = openDiskFile(joinPath(path_, name));
    if (!file || !find(name)) {
        return !endsInAbort_;
    }

    // Entries for markers that were appended after readLogEnd() are left out.
    const TxnIndexView index(file.value().bytes(), *active_);
    const bool grown = logHasGrown();
    std::size_t kept = index.slots();
    while (grown && kept > 0 && index.at(kept - 1).lastOffset >= end_) {
        --kept;
    }
    resize(name, kept * kTxnEntryBytes + index.surplusBytes());
    return index.surplusBytes() == 0 && (!endsInAbort_ || (kept > 0 && index.at(kept - 1).lastOffset + 1 == end_));
}

const DirEntry* FrozenDir::find(const std::string& file) const
{
    return entryNamed(entries_, file);
}

/// Changes the size in the listing, not the file.
void FrozenDir::resize(const std::string& file, std::uint64_t size)
{
    std::ranges::lower_bound(entries_, file, {}, &DirEntry::name)->size = size;
}

/// The listed file with its present content, or why it cannot be opened. Nothing if the broker has replaced it.
std::optional<Result<FileContent>> FrozenDir::openListed(const DirEntry& entry) const
{
    const FileName name = parseFileName(entry.name);
    // A closed segment never changes. The active log may grow but must keep its last batch, and its indexes are
    // vouched for by that log, in open().
    const auto isAsListed = [&](const FileContent& content, const PathStatus& status) {
        if (name.base != active_) {
            return content.size() == entry.size && status.modifiedMs == entry.mtimeMs;
        }
        return name.kind != FileKind::Log || (content.size() >= entry.size && lastBatch_.isIn(content));
    };

    for (const char* const suffix : {"", ".deleted"}) {
        const std::string path = joinPath(path_, entry.name + suffix);
        Result<FileContent> content = openDiskFile(path);
        const std::optional<PathStatus> status = statusOf(path);
        if (status && status->inode == inodes_.at(entry.name) && (!content || isAsListed(content.value(), *status))) {
            return content;
        }
    }
    return std::nullopt;
}

Status FrozenDir::confirm(Offset base) const
{
    const std::string log = segmentFileName(base, ".log");
    if (inodes_.contains(log) && inodes_.at(log) != 0 && !openListed(*find(log))) {
        return changedByBroker(joinPath(path_, log));
    }
    return Done{};
}

/// Whether the broker has written after the listed end of the active log. A log that is gone counts as grown.
bool FrozenDir::logHasGrown() const
{
    const auto log = openListed(*find(segmentFileName(*active_, ".log")));
    return end_ && (!log || !*log || !isUnwrittenAt(log->value(), endPos_));
}

/// The broker writes the log before its indexes, so entries beyond a log that has not grown are corrupt, and stay.
template <class Entry>
FileContent FrozenDir::withoutLaterEntries(const FileContent& index, std::size_t entryBytes, std::uint64_t size) const
{
    const IndexView<Entry> view(index.prefix(size), *active_);
    std::size_t kept = view.entries();

    // The broker stores an entry field by field in mapped memory. Until the last one is there, a time index entry pairs
    // the newest timestamp with the base offset. An index is valid without its last entry.
    const bool mayBeIncomplete = kept > 0 && isZero(index.bytes(kept * entryBytes - kLastFieldBytes, kLastFieldBytes));
    const bool grown = kept > 0 && logHasGrown();
    if (mayBeIncomplete && (grown || isWithin(kPauseMs, appended_.value, listed_))) {
        --kept;
    }
    while (grown && kept > 0 && view.at(kept - 1).offset >= end_) {
        --kept;
    }
    return withZeroTail(index.bytes(0, kept * entryBytes), size);
}

Result<FileContent> FrozenDir::listedPart(const DirEntry& entry, const FileContent& content) const
{
    const FileName name = parseFileName(entry.name);
    const bool active = name.base == active_;
    if (active && name.kind == FileKind::OffsetIndex) {
        return withoutLaterEntries<OffsetEntry>(content, kOffsetEntryBytes, entry.size);
    }
    if (active && name.kind == FileKind::TimeIndex) {
        return withoutLaterEntries<TimeEntry>(content, kTimeEntryBytes, entry.size);
    }

    const std::string path = joinPath(path_, entry.name);
    if (content.size() < entry.size) {
        return changedByBroker(path);
    }
    const Landmark landmark = active && name.kind == FileKind::Log ? lastBatch_ : Landmark();
    return FileContent(content.bytes(0, entry.size),
                       std::make_shared<ListedPrefix>(content, path, entry.size, landmark));
}

Result<FileContent> FrozenDir::open(const std::string& file) const
{
    if (const auto text = textFiles_.find(file); text != textFiles_.end()) {
        return text->second;
    }
    if (!inodes_.contains(file) || inodes_.at(file) == 0) { // not a file that was frozen
        return openDiskFile(joinPath(path_, file));
    }

    const DirEntry& entry = *find(file);
    const auto content = openListed(entry);
    if (!content) {
        return changedByBroker(joinPath(path_, file));
    }
    Result<FileContent> part = *content ? listedPart(entry, content->value()) : *content;

    // The log is asked last: the broker deletes it first, so until then no other index can have this inode.
    const FileName name = parseFileName(file);
    if (name.kind == FileKind::OffsetIndex || name.kind == FileKind::TimeIndex || name.kind == FileKind::TxnIndex) {
        RETURN_IF_ERROR(confirm(*name.base));
    }
    return part;
}

bool FrozenDir::isInUse(const std::string& file) const
{
    const std::optional<PathStatus> status = statusOf(joinPath(path_, file));
    // A file that is gone by now was in use too: the broker has just renamed or deleted it.
    return !status || isWithin(kInUseMs, status->changedMs);
}

bool hasRunningBroker(const Directory& logDir)
{
    const std::optional<std::string> path = logDir.diskPath();
    return path && logDir.hasRootFiles() && probeLock(*path) == LockState::Held;
}

std::shared_ptr<const Directory> frozenIfRunning(std::shared_ptr<const Directory> logDir)
{
    return hasRunningBroker(*logDir) ? std::make_shared<FrozenLogDir>(std::move(logDir)) : std::move(logDir);
}

bool isRemovedByBroker(const Directory& logDir, const std::string& dir)
{
    if (!hasRunningBroker(logDir)) {
        return false;
    }
    const std::string path = joinPath(*logDir.diskPath(), dir);
    if (const std::optional<PathStatus> status = statusOf(path)) {
        return dir.ends_with("-delete") && isWithin(kPauseMs, status->changedMs);
    }
    return errno == ENOENT || errno == ENOTDIR;
}

} // namespace core
