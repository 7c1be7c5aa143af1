#pragma once
// A page of a mapped file that is no longer there raises SIGBUS when it is touched. While an address range is guarded,
// the signal puts a page of zeros there and sets a flag, and the reader goes on. The same holds for a page that the disk
// fails to read, which is also recorded in UnreadablePages.

#include <atomic>
#include <cstdint>

#include "core/io/unreadable_pages.h"

namespace core {

struct GuardedFile {
    const char* path = ""; // lives as long as the guard
    FileStamp stamp = {};
};

class BusGuard {
public:
    /// Guards [begin, begin + length), a mapping of a file from its start. Pages that are known to be unreadable
    /// become zeros at once.
    BusGuard(void* begin, std::uint64_t length, const GuardedFile& file);
    BusGuard(const BusGuard&) = delete;
    BusGuard& operator=(const BusGuard&) = delete;
    /// The range must be unguarded before it is unmapped.
    ~BusGuard();

    bool pagesLost() const;
    /// Whether a new mapping of the same file could show bytes that this one has lost.
    bool isOutdated() const;
    /// As FileContent::unreadableIn().
    std::vector<ByteSpan> unreadableIn(ByteSpan span) const;
    /// Records in ReadFailures each guarded file of which the disk has failed to read a page.
    static void recordUnreadable();

    struct Range;

private:
    Range* range_;
};

} // namespace core
