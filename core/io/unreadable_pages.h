#pragma once
// The pages that a disk has failed to read. Each try can take many seconds and wear the disk further, so the process
// remembers them for all who open the same unchanged file.

#include <optional>
#include <span>
#include <vector>

#include "core/base/file_content.h"
#include "core/base/result.h"
#include "core/io/path_status.h"

namespace core {

/// Those of one file. Thread-safe, and a signal handler may call runAt() and addRunAround().
class UnreadablePages {
public:
    UnreadablePages() = default;
    explicit UnreadablePages(const FileStamp& file);

    /// As FileContent::unreadableIn().
    std::vector<ByteSpan> in(ByteSpan span) const;
    /// Known unreadable bytes that include `pos`.
    std::optional<ByteSpan> runAt(std::uint64_t pos) const;
    /// Records that the page at `pos` has failed, and tries its neighbours through `fd` to find how far that goes.
    /// Returns nothing if the process has no room for another run.
    std::optional<ByteSpan> addRunAround(std::uint64_t pos, int fd) const;

    friend bool operator==(const UnreadablePages&, const UnreadablePages&) = default;

private:
    std::uint64_t key_ = 0;
    std::uint64_t size_ = 0;
};

/// Files that are opened from now on have all their pages tried again.
void forgetUnreadablePages();

/// Touches each page of `span`, and returns whether one is unreadable.
bool failsToRead(const FileContent& file, ByteSpan span);
/// For a file without batches, in which nothing tells entries from the zeros of an unreadable page.
Status requireReadable(const FileContent& file, const std::string& path);

std::uint64_t systemPageBytes();
/// pread(), repeated if it is interrupted.
std::int64_t readFromDisk(int fd, std::span<std::byte> into, std::uint64_t pos);
bool diskFailsAt(int fd, std::uint64_t pos);
/// The kernel can cache many pages as one unit, which one bad sector fails as a whole. This drops such units in `span`.
void dropCachedPages(int fd, ByteSpan span);
/// Keeps a read of one page from touching its neighbours.
void stopReadingAhead(int fd);

/// Lets a test play a failing disk. The programs have none.
class DiskObserver {
public:
    virtual ~DiskObserver() = default;
    /// Returns how many of the bytes may be read, or 0 for EIO. It can be called from a signal handler.
    virtual std::uint64_t beforeRead(int fd, ByteSpan wanted) = 0;
    virtual void afterMapping(int fd, std::span<std::byte> mapping) = 0;
};
/// Returns the one before, or null.
DiskObserver* setDiskObserver(DiskObserver* observer);
DiskObserver* diskObserver();

} // namespace core
