#include "core/io/read_counter.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <mutex>
#include <sys/mman.h>
#include <tuple>
#include <unistd.h>
#include <utility>
#include <vector>

#include "core/io/unreadable_pages.h"

namespace core {

namespace {

#ifdef __APPLE__
constexpr int kProtectionSignal = SIGBUS;
#else
constexpr int kProtectionSignal = SIGSEGV;
#endif

class WatchedMapping;

struct ReadCounts {
    /// The fault handler takes this too. That is safe, since no thread touches a watched mapping while it holds it.
    std::mutex mutex;
    std::map<std::string, std::uint64_t> byPath; // never erased from, because the mappings refer to the values
    std::map<int, std::string> pathsOfDescriptors;
    std::map<const std::byte*, WatchedMapping*> mappingsByEnd;
    struct sigaction earlierHandler = {};
};

std::atomic<bool> countsReads = false;

// Never destroyed, as a mapping may outlive any static object.
ReadCounts& readCounts()
{
    static auto* const counts = new ReadCounts;
    return *counts;
}

class WatchedMapping : public CountedMapping {
public:
    WatchedMapping(void* address, std::uint64_t size, const std::string& path)
        : begin_(static_cast<std::byte*>(address))
        , size_(size)
        , pieceBytes_(systemPageBytes() * (1 + size / systemPageBytes() / kMostPieces))
        , isTouched_(size / pieceBytes_ + 1)
    {
        const std::scoped_lock lock(readCounts().mutex);
        count_ = &readCounts().byPath[path];
        readCounts().mappingsByEnd[begin_ + size_] = this;
        ::mprotect(begin_, size_, PROT_NONE);
    }
    WatchedMapping(const WatchedMapping&) = delete;
    WatchedMapping& operator=(const WatchedMapping&) = delete;
    ~WatchedMapping() override
    {
        const std::scoped_lock lock(readCounts().mutex);
        readCounts().mappingsByEnd.erase(begin_ + size_);
    }

    /// The piece that contains `to` stays, since the reader is about to go on there.
    void giveBack(std::uint64_t from, std::uint64_t to) override
    {
        const std::scoped_lock lock(readCounts().mutex);
        const std::uint64_t first = from / pieceBytes_;
        const std::uint64_t end = to / pieceBytes_;
        for (std::uint64_t piece = first; piece < end; ++piece) {
            isTouched_[piece] = false;
        }
        ::mprotect(begin_ + first * pieceBytes_, (end - first) * pieceBytes_, PROT_NONE);
    }

    /// Returns false if the fault at `address`, which is below the end of this mapping, cannot be resolved here.
    bool touch(const std::byte* address)
    {
        if (address < begin_) {
            return false;
        }
        const std::uint64_t piece = static_cast<std::uint64_t>(address - begin_) / pieceBytes_;
        const std::uint64_t pos = piece * pieceBytes_;
        const std::uint64_t bytes = std::min(pieceBytes_, size_ - pos);
        if (!isTouched_[piece]) { // two threads can fault on one piece
            isTouched_[piece] = true;
            *count_ += bytes;
        }
        return ::mprotect(begin_ + pos, bytes, PROT_READ) == 0;
    }

private:
    /// Each piece costs a signal, and can become one of the 65,530 memory areas that a process may have.
    static constexpr std::uint64_t kMostPieces = 4096;

    std::byte* begin_;
    std::uint64_t size_;
    std::uint64_t pieceBytes_;
    std::vector<bool> isTouched_;
    std::uint64_t* count_ = nullptr;
};

void onProtectionFault(int signal, siginfo_t* info, void* /*context*/)
{
    const int savedErrno = errno;
    ReadCounts& counts = readCounts();
    const std::scoped_lock lock(counts.mutex);
    const auto* const address = static_cast<const std::byte*>(info->si_addr);
    const auto mapping = counts.mappingsByEnd.upper_bound(address);
    if (mapping == counts.mappingsByEnd.end() || !mapping->second->touch(address)) {
        // Returning repeats the access, which then ends as it would have without a counter.
        ::sigaction(signal, &counts.earlierHandler, nullptr);
    }
    errno = savedErrno;
}

} // namespace

ReadCounter::ReadCounter()
{
    std::ignore = take();

    // The handler stays afterwards, for the mappings that outlive this counter.
    struct sigaction handler = {};
    handler.sa_sigaction = onProtectionFault;
    handler.sa_flags = SA_SIGINFO;
    sigemptyset(&handler.sa_mask);
    struct sigaction earlier = {};
    ::sigaction(kProtectionSignal, &handler, &earlier);
    if (earlier.sa_sigaction != onProtectionFault) {
        readCounts().earlierHandler = earlier;
    }
    countsReads = true;
}

ReadCounter::~ReadCounter()
{
    countsReads = false;
}

// NOLINTNEXTLINE(readability-convert-member-functions-to-static): the counts mean nothing without a counter
std::map<std::string, std::uint64_t> ReadCounter::take()
{
    const std::scoped_lock lock(readCounts().mutex);
    std::map<std::string, std::uint64_t> taken;
    for (auto& [path, bytes] : readCounts().byPath) {
        if (bytes > 0) {
            taken[path] = std::exchange(bytes, 0);
        }
    }
    return taken;
}

bool ReadCounter::isCounting()
{
    return countsReads;
}

void ReadCounter::noteOpened(int fd, const std::string& path)
{
    if (countsReads && fd >= 0) {
        const std::scoped_lock lock(readCounts().mutex);
        readCounts().pathsOfDescriptors[fd] = path;
    }
}

void ReadCounter::noteRead(int fd, std::int64_t bytes)
{
    if (countsReads && bytes > 0) {
        ReadCounts& counts = readCounts();
        const std::scoped_lock lock(counts.mutex);
        counts.byPath[counts.pathsOfDescriptors[fd]] += static_cast<std::uint64_t>(bytes);
    }
}

void ReadCounter::aboutToPassToSystem(Bytes bytes)
{
    if (!countsReads || bytes.empty()) {
        return;
    }
    const volatile std::byte* const data = bytes.data();
    const std::uint64_t page = systemPageBytes();
    for (std::uint64_t pos = 0; pos < bytes.size() + page; pos += page) {
        [[maybe_unused]] const std::byte touched = data[std::min<std::uint64_t>(pos, bytes.size() - 1)];
    }
}

std::unique_ptr<CountedMapping> CountedMapping::of(void* address, std::uint64_t size, const std::string& path)
{
    return countsReads ? std::make_unique<WatchedMapping>(address, size, path) : nullptr;
}

} // namespace core
