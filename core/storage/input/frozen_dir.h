#pragma once
// A consistent view of a directory that a running broker changes. A partition is listed between two of the broker's
// operations, and its files are later read as they were then: without what was appended since, and under their
// .deleted name once retention or compaction has replaced them. No file is kept open, so the broker can free the space.
//
// An inode number does not identify a file: a compacted segment can get the numbers of its predecessor, and a follower
// truncates and appends in place. So a log is recognised by its size and time, or by its last batch if it was active,
// and an index counts only while the log that it was listed with is still there.

#include <map>

#include "core/base/clock.h"
#include "core/base/id.h"
#include "core/io/directory.h"

namespace core {

/// The clock that file times come from, whatever reference time a check uses, and the pause between two readings.
struct FileClock {
    Clock now;
    std::function<void(int ms)> pause;
};
/// The real one, unless a test that plays the broker has replaced it. Not to be changed while a thread reads.
FileClock& fileClock();

class FrozenDir {
public:
    /// `dir` is a partition directory, or empty for the root files. Waits up to 15 seconds for an operation that is
    /// in progress; what is still incomplete then is shown as it is. Cancelled if the thread's StopScope ends the wait.
    static Result<std::shared_ptr<const FrozenDir>> take(const std::string& logDir, const std::string& dir);

    const std::vector<DirEntry>& entries() const { return entries_; }
    /// Io if the broker has since removed or truncated the file.
    Result<FileContent> open(const std::string& file) const;
    /// Io if the broker has since removed or rewritten the log of this segment.
    Status confirm(Offset base) const;
    /// When a file was last created, renamed or deleted.
    TimestampMs changed() const { return changed_; }
    /// The broker wrote or renamed this .cleaned or .deleted file so recently that it is no leftover.
    bool isInUse(const std::string& file) const;

    /// The header of a batch, which includes its checksum. A truncation of the log removes or replaces it.
    struct Landmark {
        std::uint64_t pos = 0;
        std::vector<std::byte> bytes = {};
        bool isIn(const FileContent& log) const;
    };

private:
    enum class Reading : std::uint8_t {
        Settled,
        Incomplete, // the files look as if the broker were in the middle of an operation
        Changed     // a file was created, renamed or deleted meanwhile
    };

    Result<Reading> read();
    void rememberFiles();
    bool hasIncompleteSegments() const;
    bool isBetweenSteps() const;
    bool lacks(Offset base, const char* suffix) const;
    bool readLogEnd();
    bool readTxnIndexEnd();
    const DirEntry* find(const std::string& file) const;
    void resize(const std::string& file, std::uint64_t size);
    std::optional<Result<FileContent>> openListed(const DirEntry& entry) const;
    Result<FileContent> listedPart(const DirEntry& entry, const FileContent& content) const;
    bool logHasGrown() const;
    template <class Entry>
    FileContent withoutLaterEntries(const FileContent& index, std::size_t entryBytes, std::uint64_t size) const;

    std::string path_;
    bool isRoot_ = false;
    std::vector<DirEntry> entries_;
    std::map<std::string, std::uint64_t> inodes_;  // of files named after an offset
    std::map<std::string, FileContent> textFiles_; // the broker replaces these as a whole
    TimestampMs listed_ = {};
    TimestampMs changed_ = {};

    // The active segment, as it was listed.
    TimestampMs appended_ = {};    // when its log last changed
    std::optional<Offset> active_; // its base offset
    std::optional<Offset> end_;    // the log end offset; unknown if the end of the segment is corrupt
    std::uint64_t endPos_ = 0;     // after its last whole batch
    Landmark lastBatch_;
    bool hasOneBatch_ = false;
    bool endsInAbort_ = false;
};

/// The log dir is on disk, and a broker holds its lock.
bool hasRunningBroker(const Directory& logDir);

/// With a running broker, a view that freezes each directory when it is first listed. Otherwise `logDir` itself.
std::shared_ptr<const Directory> frozenIfRunning(std::shared_ptr<const Directory> logDir);

/// A running broker has renamed or deleted this partition directory, or is deleting its files right now.
bool isRemovedByBroker(const Directory& logDir, const std::string& dir);

} // namespace core
