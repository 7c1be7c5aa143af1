#include "core/io/bus_guard.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <ctime>
#include <mutex>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>
#include <vector>
#ifdef __linux__
#include <sys/syscall.h>
#endif

#include "core/io/disk_file.h"
#include "core/io/read_failures.h"
#include "core/io/stat_times.h"
#include "core/io/syscalls.h"

namespace core {

// Ranges form a list that only grows (a freed one is used again), so the signal handler may walk it at any moment
// without a lock. `end` is 0 while a range changes.
struct BusGuard::Range {
    std::atomic<std::uintptr_t> begin = 0;
    std::atomic<std::uintptr_t> end = 0;
    std::atomic<bool> shrunk = false;
    std::atomic<bool> unreadable = false;
    std::atomic<bool> givenUp = false;  // all of it counts as unreadable, because `pages` had no room for a run
    std::atomic<bool> handling = false; // a thread is in the handler for this range
    UnreadablePages pages;              // changes only while `end` is 0
    GuardedFile file;      // changes only while `end` is 0
    Range* next = nullptr; // never changes once the range is in the list
};

namespace {

static_assert(std::atomic<std::uintptr_t>::is_always_lock_free && std::atomic<bool>::is_always_lock_free &&
              std::atomic<BusGuard::Range*>::is_always_lock_free);

std::atomic<BusGuard::Range*> allRanges = nullptr;
std::atomic<int> unreadableRanges = 0;
std::uintptr_t pageBytes = 4096;
struct sigaction previousAction = {};

BusGuard::Range* rangeOf(std::uintptr_t address)
{
    for (BusGuard::Range* range = allRanges.load(); range != nullptr; range = range->next) {
        const std::uintptr_t begin = range->begin.load();
        const std::uintptr_t end = range->end.load();
        if (begin <= address && address < end && range->begin.load() == begin) {
            return range;
        }
    }
    return nullptr;
}

void passOn(int signal, siginfo_t* info, void* context)
{
    if ((previousAction.sa_flags & SA_SIGINFO) != 0 && previousAction.sa_sigaction != nullptr) {
        previousAction.sa_sigaction(signal, info, context);
    } else if (previousAction.sa_handler != SIG_DFL && previousAction.sa_handler != SIG_IGN) {
        previousAction.sa_handler(signal);
    } else {
        // Returning repeats the access, and the process ends as it would have without us.
        struct sigaction byDefault = {};
        byDefault.sa_handler = SIG_DFL;
        ::sigaction(signal, &byDefault, nullptr);
    }
}

// How much is gone from `page` on: all the rest where the file ends before it now (a page at a time, a gigabyte would
// take seconds), else that page alone.
std::uintptr_t lostBytes(const BusGuard::Range& range, std::uintptr_t page)
{
    struct stat now = {};
    const bool same = ::stat(range.file.path, &now) == 0 && hasInodeOf(now, range.file.stamp);
    const bool pastEnd = same && static_cast<std::uintptr_t>(now.st_size) <= page - range.begin.load();
    return pastEnd ? range.end.load() - page : pageBytes;
}

bool isUnchanged(const GuardedFile& file)
{
    struct stat now = {};
    if (::stat(file.path, &now) != 0) {
        return errno == EIO;
    }
    return stampFrom(now) == file.stamp;
}

// Writable, as a private mapping may be written to.
bool mapZeros(std::uintptr_t page, std::uintptr_t length)
{
    constexpr int kProtection = PROT_READ | PROT_WRITE;
    constexpr int kFlags = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED;
#ifdef __linux__
    // The bare call: the library's is not promised to a signal handler, and the thread sanitizer takes it for a write.
    return ::syscall(SYS_mmap, page, length, kProtection, kFlags, -1, 0) == static_cast<long>(page);
#else
    return ::mmap(reinterpret_cast<void*>(page), length, kProtection, kFlags, -1, 0) != MAP_FAILED;
#endif
}

void readInSinglePages(const BusGuard::Range& range, ByteSpan span)
{
    void* const address = reinterpret_cast<void*>(range.begin.load() + span.from);
    const std::uint64_t length = std::min(span.to, range.file.stamp.size) - span.from;
    ::madvise(address, length, MADV_RANDOM);
#ifdef __linux__
    ::madvise(address, length, MADV_NOHUGEPAGE);
#endif
}

bool replaceUnreadable(BusGuard::Range& range, ByteSpan run)
{
    if (!range.unreadable.exchange(true)) {
        ++unreadableRanges;
    }
    // Reading ahead from a neighbour would try the run again.
    constexpr std::uint64_t kMargin = std::uint64_t{1} << 20;
    readInSinglePages(range, {run.from - std::min(run.from, kMargin), run.to + kMargin});
    return mapZeros(range.begin.load() + run.from, run.size());
}

/// The kernel caches a file in aligned units of up to a huge page, and one bad sector makes its whole unit fault. So a
/// page gets a second try, with a plain read. Some file systems fail that for the whole unit too, which shows in the
/// other page of an aligned pair.
bool isReadableOnItsOwn(const BusGuard::Range& range, std::uint64_t pos, int fd)
{
    const bool pairFails = diskFailsAt(fd, pos ^ pageBytes);
    if (!pairFails && diskFailsAt(fd, pos)) {
        return false;
    }

    const std::uint64_t hugePage = pageBytes / sizeof(void*) * pageBytes;
    const std::uint64_t from = pos / hugePage * hugePage;
    const ByteSpan units{from, from + 2 * hugePage}; // the second was read ahead
    readInSinglePages(range, units);
    dropCachedPages(fd, units);
    return !diskFailsAt(fd, pos);
}

/// A page that can be read, but never mapped, must not keep its thread in a loop.
bool mayRetry(std::uintptr_t page)
{
    constexpr int kMostRetries = 8;
    thread_local std::uintptr_t lastPage = 0;
    thread_local int retries = 0;
    retries = std::exchange(lastPage, page) == page ? retries + 1 : 0;
    return retries < kMostRetries;
}

/// Closed if the path leads to another file by now.
OpenFile reopen(const GuardedFile& guarded)
{
    OpenFile file(openForReading(guarded.path));
    struct stat now = {};
    if (!file || ::fstat(file.fd(), &now) != 0 || !hasInodeOf(now, guarded.stamp)) {
        return {};
    }
    stopReadingAhead(file.fd());
    return file;
}

/// Returns whether the access to `page` can be repeated. Flags are set before zeros appear, so that no thread takes
/// those for data.
bool replaceLostPage(BusGuard::Range& range, std::uintptr_t page)
{
    const std::uint64_t pos = page - range.begin.load();
    std::optional<ByteSpan> run = range.pages.runAt(pos);
    if (!run) {
        // A running broker changes its active segment all the time, so only a read tells why that has lost a page.
        const OpenFile file = reopen(range.file);
        if (!isUnchanged(range.file) && !diskFailsAt(file.fd(), pos)) {
            range.shrunk.store(true);
            return mapZeros(page, lostBytes(range, page));
        }
        if (mayRetry(page) && isReadableOnItsOwn(range, pos, file.fd())) {
            return true;
        }
        run = range.pages.addRunAround(pos, file.fd());
    }

    if (!run) {
        range.givenUp.store(true);
        run = ByteSpan{0, range.file.stamp.size};
    }
    return replaceUnreadable(range, *run);
}

/// Threads that run into the same bad stretch take turns, so that only the first one measures it.
bool replaceLostPageInTurn(BusGuard::Range& range, std::uintptr_t page)
{
    constexpr timespec kPause{.tv_sec = 0, .tv_nsec = 100'000};
    while (range.handling.exchange(true)) {
        ::nanosleep(&kPause, nullptr);
    }
    const bool isReplaced = replaceLostPage(range, page);
    range.handling.store(false);
    return isReplaced;
}

void onBusError(int signal, siginfo_t* info, void* context)
{
    const int savedErrno = errno;
    const auto address = reinterpret_cast<std::uintptr_t>(info->si_addr);
    BusGuard::Range* const range = info->si_code > 0 ? rangeOf(address) : nullptr; // > 0: from the kernel, not kill()
    const std::uintptr_t page = address & ~(pageBytes - 1);
    if (range == nullptr || !replaceLostPageInTurn(*range, page)) {
        passOn(signal, info, context);
    }
    errno = savedErrno;
}

void installHandler()
{
    pageBytes = systemPageBytes();
    struct sigaction action = {};
    action.sa_sigaction = onBusError;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK;
    sigemptyset(&action.sa_mask);
    ::sigaction(SIGBUS, &action, &previousAction);
}

struct FreeRanges {
    std::mutex mutex;
    std::vector<BusGuard::Range*> ranges;
};

// Never destroyed: a mapping may live in a static object and go after this would.
FreeRanges& freeRanges()
{
    static auto* const ranges = new FreeRanges;
    return *ranges;
}

BusGuard::Range* takeRange()
{
    FreeRanges& spare = freeRanges();
    const std::lock_guard guard(spare.mutex);
    if (!spare.ranges.empty()) {
        BusGuard::Range* const range = spare.ranges.back();
        spare.ranges.pop_back();
        return range;
    }
    auto* const range = new BusGuard::Range;
    range->next = allRanges.load();
    allRanges.store(range);
    return range;
}

} // namespace

BusGuard::BusGuard(void* begin, std::uint64_t length, const GuardedFile& file)
{
    static std::once_flag once;
    std::call_once(once, installHandler);
    const UnreadablePages pages(file.stamp);
    const std::vector<ByteSpan> known = pages.in({0, length});
    range_ = takeRange();
    const auto from = reinterpret_cast<std::uintptr_t>(begin);
    range_->shrunk.store(false);
    range_->givenUp.store(false);
    range_->pages = pages;
    range_->file = file;
    range_->begin.store(from);
    range_->end.store(from + ((length + pageBytes - 1) & ~(pageBytes - 1)));
    for (const ByteSpan& run : known) {
        replaceUnreadable(*range_, run);
    }
}

BusGuard::~BusGuard()
{
    range_->end.store(0);
    FreeRanges& spare = freeRanges();
    const std::lock_guard guard(spare.mutex);
    try {
        if (range_->unreadable.exchange(false)) {
            ReadFailures::record("read", range_->file.path, EIO);
            --unreadableRanges;
        } else if (pagesLost()) {
            ReadFailures::recordShrunk(range_->file.path);
        }
        spare.ranges.push_back(range_);
    } catch (const std::bad_alloc&) {
        // A destructor must not throw; the range is not reused.
    }
}

void BusGuard::recordUnreadable()
{
    if (unreadableRanges.load() == 0) {
        return;
    }
    const std::lock_guard guard(freeRanges().mutex); // keeps the paths alive
    for (const Range* range = allRanges.load(); range != nullptr; range = range->next) {
        if (range->unreadable.load()) {
            ReadFailures::record("read", range->file.path, EIO);
        }
    }
}

bool BusGuard::pagesLost() const
{
    return range_->shrunk.load() || range_->unreadable.load();
}

bool BusGuard::isOutdated() const
{
    return range_->shrunk.load() || range_->pages != UnreadablePages(range_->file.stamp);
}

std::vector<ByteSpan> BusGuard::unreadableIn(ByteSpan span) const
{
    if (!range_->unreadable.load()) {
        return {};
    }
    return range_->givenUp.load() ? std::vector{span} : range_->pages.in(span);
}

} // namespace core
