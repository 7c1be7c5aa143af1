// A failed page of a mapping is found in a signal handler, which may neither allocate nor wait for a mutex. So the runs
// of all files are in one table of a fixed size, which is only appended to.
//
// A run is measured when its first page fails, in both directions: page by page at first, then in steps that double
// until a page can be read, and then by bisection. That finds the exact ends of a gigabyte in a few dozen tries. The
// pages between two failed samples count as unreadable without a try.

#include "core/io/unreadable_pages.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <fcntl.h>
#include <unistd.h>

#include "core/base/hash.h"
#include "core/io/syscalls.h"

namespace core {

namespace {

constexpr std::uint64_t kNeighboursTriedSingly = 8;
/// After so many runs the rest of a file is given up. Each run also splits a mapping, of which a process has 65,530.
constexpr std::int64_t kMostRunsInFile = 1024;
constexpr std::size_t kMostRunsInProcess = 8192;

struct FailedRun {
    std::atomic<std::uint64_t> file = 0; // set last; 0 until `bytes` can be read
    ByteSpan bytes = {};
};

std::array<FailedRun, kMostRunsInProcess> failedRunTable;
std::atomic<std::size_t> failedRunCount = 0;
std::atomic<std::uint64_t> timesForgotten = 0;
std::atomic<DiskObserver*> currentDiskObserver = nullptr;

std::span<const FailedRun> failedRuns()
{
    return std::span(failedRunTable).first(std::min(failedRunCount.load(), kMostRunsInProcess));
}

/// How many of the `pages` on one side of a failed page fail too. `failsAt` takes the distance from that page.
template <class FailsAt>
std::uint64_t failingNeighbours(std::uint64_t pages, const FailsAt& failsAt)
{
    std::uint64_t failing = 0;
    std::uint64_t readable = pages + 1;
    while (failing + 1 < readable) {
        const bool hasFoundEnd = readable <= pages;
        const std::uint64_t further = failing < kNeighboursTriedSingly ? failing + 1 : std::min(2 * failing, pages);
        const std::uint64_t distance = hasFoundEnd ? (failing + readable) / 2 : further;
        (failsAt(distance) ? failing : readable) = distance;
    }
    return failing;
}

} // namespace

UnreadablePages::UnreadablePages(const FileStamp& file)
    : key_(hashOf(file.identity(), timesForgotten.load()))
    , size_(file.size)
{
}

std::vector<ByteSpan> UnreadablePages::in(ByteSpan span) const
{
    std::vector<ByteSpan> runs;
    for (const FailedRun& run : failedRuns()) {
        if (run.file.load() == key_ && run.bytes.overlaps(span)) {
            runs.push_back({std::max(run.bytes.from, span.from), std::min(run.bytes.to, span.to)});
        }
    }
    std::ranges::sort(runs, {}, &ByteSpan::from);

    std::vector<ByteSpan> joined;
    for (const ByteSpan& run : runs) {
        if (!joined.empty() && run.from <= joined.back().to) {
            joined.back().to = std::max(joined.back().to, run.to);
        } else {
            joined.push_back(run);
        }
    }
    return joined;
}

std::optional<ByteSpan> UnreadablePages::runAt(std::uint64_t pos) const
{
    for (const FailedRun& run : failedRuns()) {
        if (run.file.load() == key_ && run.bytes.overlaps({pos, pos + 1})) {
            return run.bytes;
        }
    }
    return std::nullopt;
}

std::optional<ByteSpan> UnreadablePages::addRunAround(std::uint64_t pos, int fd) const
{
    const std::size_t slot = failedRunCount++;
    if (slot >= kMostRunsInProcess) {
        return std::nullopt;
    }

    // The search stays between the known runs, so that none of their pages is tried again.
    ByteSpan untried{0, size_};
    std::int64_t knownRuns = 0;
    for (const FailedRun& run : failedRuns()) {
        if (run.file.load() == key_) {
            ++knownRuns;
            untried.from = run.bytes.to <= pos ? std::max(untried.from, run.bytes.to) : untried.from;
            untried.to = run.bytes.from > pos ? std::min(untried.to, run.bytes.from) : untried.to;
        }
    }

    const std::uint64_t page = systemPageBytes();
    const std::uint64_t start = pos / page * page;
    const auto failsBefore = [&](std::uint64_t distance) { return diskFailsAt(fd, start - distance * page); };
    const auto failsAfter = [&](std::uint64_t distance) { return diskFailsAt(fd, start + distance * page); };
    ByteSpan run{start - failingNeighbours((start - untried.from) / page, failsBefore) * page, untried.to};
    if (knownRuns < kMostRunsInFile) {
        const std::uint64_t after = failingNeighbours((untried.to - 1 - start) / page, failsAfter);
        run.to = std::min(start + (after + 1) * page, size_);
    }

    failedRunTable[slot].bytes = run;
    failedRunTable[slot].file.store(key_);
    return run;
}

void forgetUnreadablePages()
{
    if (!failedRuns().empty()) {
        ++timesForgotten;
    }
}

bool failsToRead(const FileContent& file, ByteSpan span)
{
    const std::uint64_t lastInPage = systemPageBytes() - 1;
    const volatile std::byte* const bytes = file.bytes().data();
    for (std::uint64_t pos = span.from; pos < std::min(span.to, file.size()); pos = (pos | lastInPage) + 1) {
        [[maybe_unused]] const std::byte touched = bytes[pos];
    }
    return file.hasUnreadable(span);
}

Status requireReadable(const FileContent& file, const std::string& path)
{
    const bool fails = failsToRead(file, {0, file.usedBytes()}) || file.hasUnreadable();
    return fails ? Status(ioError("read", path, EIO)) : Done{};
}

std::uint64_t systemPageBytes()
{
    static const auto bytes = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
    return bytes;
}

std::int64_t readFromDisk(int fd, std::span<std::byte> into, std::uint64_t pos)
{
    if (DiskObserver* const observer = diskObserver()) {
        into = into.first(observer->beforeRead(fd, {pos, pos + into.size()}));
        if (into.empty()) {
            errno = EIO;
            return -1;
        }
    }
    ssize_t got = 0;
    do {
        got = ::pread(fd, into.data(), into.size(), static_cast<off_t>(pos));
    } while (got < 0 && errno == EINTR);
    return got;
}

bool diskFailsAt(int fd, std::uint64_t pos)
{
    std::byte byte{};
    return readFromDisk(fd, {&byte, 1}, pos) < 0 && errno == EIO;
}

void dropCachedPages([[maybe_unused]] int fd, [[maybe_unused]] ByteSpan span)
{
#ifdef __linux__
    ::posix_fadvise(fd, static_cast<off_t>(span.from), static_cast<off_t>(span.size()), POSIX_FADV_DONTNEED);
#endif
}

void stopReadingAhead([[maybe_unused]] int fd)
{
#ifdef __linux__
    ::posix_fadvise(fd, 0, 0, POSIX_FADV_RANDOM);
#endif
}

DiskObserver* setDiskObserver(DiskObserver* observer)
{
    return currentDiskObserver.exchange(observer);
}

DiskObserver* diskObserver()
{
    return currentDiskObserver.load();
}

} // namespace core
