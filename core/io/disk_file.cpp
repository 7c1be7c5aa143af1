#include "core/io/disk_file.h"

#include <algorithm>
#include <fcntl.h>
#include <map>
#include <mutex>
#include <sys/mman.h>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>
#include <utility>
#ifdef __linux__
#include <sys/vfs.h>
#endif

#include "core/base/escape.h"
#include "core/base/hash.h"
#include "core/io/bus_guard.h"
#include "core/io/directory.h"
#include "core/io/read_counter.h"
#include "core/io/read_failures.h"
#include "core/io/stat_times.h"
#include "core/io/syscalls.h"

namespace core {

namespace {

struct FileKey {
    FileStamp stamp = {};
    std::uint64_t source = 0;       // FileContent::source()
    blkcnt_t blocksAroundHoles = 0; // set if the holes are mapped as zeros, since filling one need not change the time
    friend bool operator<(const FileKey& a, const FileKey& b)
    {
        return std::tie(a.stamp.inode, a.source, a.blocksAroundHoles) <
               std::tie(b.stamp.inode, b.source, b.blocksAroundHoles);
    }
};

FileKey keyOf(const struct stat& status)
{
    // The inode of a scratch file can be used again within one tick of the clock.
    const bool isScratch = status.st_nlink == 0;
    const FileStamp stamp = stampFrom(status);
    return {stamp, isScratch ? newIdentity() : stamp.identity()};
}

/// Updating the access time is a write to the disk for each file. Only the owner and root may prevent it.
int openForReading(const std::string& path)
{
    constexpr int kFlags = O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY;
#ifdef __linux__
    if (const int fd = ::open(path.c_str(), kFlags | O_NOATIME); fd >= 0 || errno != EPERM) {
        return fd;
    }
#endif
    return ::open(path.c_str(), kFlags);
}

class MappedFile : public FileContent::Backing {
public:
    MappedFile(void* address, const FileKey& key, bool sparse, std::string path)
        : address_(static_cast<std::byte*>(address))
        , key_(key)
        , sparse_(sparse)
        , path_(std::move(path))
        , guard_(std::make_unique<BusGuard>(address, size(), GuardedFile{path_.c_str(), key.stamp}))
        , counted_(CountedMapping::of(address, size(), path_))
    {
    }
    MappedFile(const MappedFile&) = delete;
    MappedFile& operator=(const MappedFile&) = delete;
    ~MappedFile() override
    {
        counted_.reset();
        guard_.reset();
        ::munmap(address_, size());
    }

    Bytes bytes() const { return {address_, size()}; }

    // Both ends are widened to whole pages: giving back a page that is wanted after all costs one fault, keeping the
    // page in which two neighbouring ranges meet would cost memory.
    void giveBack(std::uint64_t from, std::uint64_t to) const override
    {
        static const auto page = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
        const std::uint64_t start = from & ~(page - 1);
        ::madvise(address_ + start, to - start, MADV_DONTNEED);
        if (counted_ != nullptr) {
            counted_->giveBack(from, to);
        }
    }

    std::uint64_t source() const override { return key_.source; }

    // A file that was cut inside its last page raises no signal, so its size is asked for as well.
    bool changed() const override
    {
        struct stat now = {};
        return guard_->pagesLost() || (::stat(path_.c_str(), &now) == 0 && hasInodeOf(now, key_.stamp) &&
                                       std::cmp_less(now.st_size, size()));
    }

    // The file is opened again because a descriptor per mapping would exhaust the limit on open files.
    std::uint64_t skipHole(std::uint64_t pos) const override
    {
        if (!sparse_) {
            return pos;
        }
        const OpenFile file(openForReading(path_));
        struct stat now = {};
        if (!file || ::fstat(file.fd(), &now) != 0 || !hasInodeOf(now, key_.stamp)) {
            return pos;
        }
        const off_t data = ::lseek(file.fd(), static_cast<off_t>(pos), SEEK_DATA);
        if (data < 0) {
            return errno == ENXIO ? size() : pos;
        }
        return static_cast<std::uint64_t>(data);
    }

    // Huge pages make the kernel read ahead in pieces of megabytes, which a hole or a small file does not repay.
    void expectScan() const override
    {
        if (!sparse_ && size() >= std::uint64_t{4} << 20) {
            ::madvise(address_, size(), MADV_SEQUENTIAL);
#ifdef __linux__
            ::madvise(address_, size(), MADV_HUGEPAGE);
#endif
        }
    }

private:
    std::uint64_t size() const
    {
        return key_.stamp.size;
    }

    std::byte* address_;
    FileKey key_;
    bool sparse_;
    std::string path_;
    std::unique_ptr<BusGuard> guard_;
    std::unique_ptr<CountedMapping> counted_;
};

/// A private mapping, so that what is written to it is seen by nobody else.
class PatchedFile : public FileContent::Backing {
public:
    PatchedFile(void* address, const FileKey& key, std::string path, const std::vector<FilePatch>& patches)
        : address_(static_cast<std::byte*>(address))
        , size_(key.stamp.size)
        , source_(key.source)
        , path_(std::move(path))
        , guard_(std::make_unique<BusGuard>(address, size_, GuardedFile{path_.c_str(), key.stamp}))
    {
        for (const FilePatch& patch : patches) {
            std::ranges::copy(patch.bytes, address_ + patch.pos);
            kept_.emplace_back(patch.pos, patch.pos + patch.bytes.size());
            source_ = hashOf(hashOf(source_, patch.pos), hashOf(patch.bytes));
        }
        std::ranges::sort(kept_);
        counted_ = CountedMapping::of(address, size_, path_);
    }
    PatchedFile(const PatchedFile&) = delete;
    PatchedFile& operator=(const PatchedFile&) = delete;
    ~PatchedFile() override
    {
        counted_.reset();
        guard_.reset();
        ::munmap(address_, size_);
    }

    Bytes bytes() const { return {address_, size_}; }

    /// All pages that the range touches, except those with a patch, which would come back without it.
    void giveBack(std::uint64_t from, std::uint64_t to) const override
    {
        static const auto page = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
        const auto pageAfter = [](std::uint64_t pos) { return (pos + page - 1) & ~(page - 1); };
        std::uint64_t start = from & ~(page - 1);
        const std::uint64_t end = pageAfter(std::min(to, size_));
        const auto giveBackUntil = [&](std::uint64_t pos) {
            if (pos > start) {
                ::madvise(address_ + start, pos - start, MADV_DONTNEED);
            }
        };
        for (const auto& [first, last] : kept_) {
            giveBackUntil(std::min(first & ~(page - 1), end));
            start = std::max(start, pageAfter(last));
        }
        giveBackUntil(end);
        if (counted_ != nullptr) {
            counted_->giveBack(from, to);
        }
    }
    std::uint64_t source() const override { return source_; }
    bool changed() const override { return guard_->pagesLost(); }

private:
    std::byte* address_;
    std::uint64_t size_;
    std::uint64_t source_;
    std::string path_;
    std::vector<std::pair<std::uint64_t, std::uint64_t>> kept_;
    std::unique_ptr<BusGuard> guard_;
    std::unique_ptr<CountedMapping> counted_;
};

struct LiveMappings {
    std::recursive_mutex mutex; // without memory, mapFile() destroys its new mapping under the lock
    std::map<FileKey, std::weak_ptr<const MappedFile>> files;
};

// Never destroyed, as a content may outlive any static object.
LiveMappings& liveMappings()
{
    static auto* const mappings = new LiveMappings;
    return *mappings;
}

void forget(const FileKey& key)
{
    LiveMappings& live = liveMappings();
    const std::lock_guard guard(live.mutex);
    const auto at = live.files.find(key);
    if (at != live.files.end() && at->second.expired()) {
        live.files.erase(at);
    }
}

/// On tmpfs, reading a hole through a mapping allocates its page. That uses up the disk, and faults on a full one.
bool allocatesHolesWhenRead([[maybe_unused]] int fd, [[maybe_unused]] const struct stat& status)
{
#ifdef __linux__
    constexpr std::uint32_t kTmpfsMagic = 0x01021994;
    struct statfs system = {};
    return status.st_blocks * S_BLKSIZE < status.st_size && ::fstatfs(fd, &system) == 0 &&
           static_cast<std::uint32_t>(system.f_type) == kTmpfsMagic;
#else
    return false;
#endif
}

/// Lays anonymous pages over the holes of a mapped file. Each hole splits the mapping, so their number is limited.
bool mapHolesAsZeros(int fd, void* address, off_t size)
{
    constexpr int kMostHoles = 64;
    off_t pos = 0;
    for (int holes = 0; holes < kMostHoles && pos < size; ++holes) {
        const off_t from = ::lseek(fd, pos, SEEK_HOLE);
        if (from < 0 || from >= size) {
            break;
        }
        const off_t data = ::lseek(fd, from, SEEK_DATA);
        if (data < 0 && errno != ENXIO) {
            break;
        }
        pos = data < 0 ? size : std::min(data, size);
        const auto length = static_cast<std::size_t>(pos - from);
        if (length > 0 && ::mmap(static_cast<std::byte*>(address) + from, length, PROT_READ,
                                 MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0) == MAP_FAILED) {
            return false;
        }
    }
    return true;
}

Result<FileContent> mapFile(int fd, const struct stat& status, const std::string& path)
{
    FileKey key = keyOf(status);
    const bool masksHoles = allocatesHolesWhenRead(fd, status);
    key.blocksAroundHoles = masksHoles ? status.st_blocks : 0;
    LiveMappings& live = liveMappings();
    std::shared_ptr<const MappedFile> known; // both let go after the lock: the end of a mapping takes it too
    std::shared_ptr<const MappedFile> mapped;
    const std::lock_guard guard(live.mutex);
    // A shared mapping would hide the reads of its second user from the count.
    if (const auto at = live.files.find(key); at != live.files.end() && !ReadCounter::isCounting()) {
        known = at->second.lock();
        if (known != nullptr && !known->changed()) {
            return FileContent(known->bytes(), known);
        }
    }
    void* const address = ::mmap(nullptr, static_cast<std::size_t>(status.st_size), PROT_READ, MAP_SHARED, fd, 0);
    if (address == MAP_FAILED) {
        return ReadFailures::record("map", path, errno);
    }
    if (masksHoles && !mapHolesAsZeros(fd, address, status.st_size)) {
        const int reason = errno;
        ::munmap(address, static_cast<std::size_t>(status.st_size));
        return ReadFailures::record("map", path, reason);
    }
    if (status.st_blocks * S_BLKSIZE < std::min<off_t>(status.st_size / 2, 64 << 10)) {
        // A preallocated index with few entries: reading ahead would only fill the cache with its zeros.
        ::madvise(address, static_cast<std::size_t>(status.st_size), MADV_RANDOM);
    }
    mapped = {new MappedFile(address, key, status.st_blocks * S_BLKSIZE < status.st_size, path),
              [key](const MappedFile* file) {
                  delete file;
                  forget(key);
              }};
    live.files[key] = mapped;
    return FileContent(mapped->bytes(), mapped);
}

class ReadFile : public FileContent::Backing {
public:
    ReadFile(std::vector<std::byte> bytes, bool cutShort, std::uint64_t source)
        : bytes_(std::move(bytes))
        , cutShort_(cutShort)
        , source_(source)
    {
    }
    Bytes bytes() const { return bytes_; }
    void giveBack(std::uint64_t, std::uint64_t) const override {}
    bool changed() const override { return cutShort_; }
    std::uint64_t source() const override { return source_; }

private:
    std::vector<std::byte> bytes_;
    bool cutShort_;
    std::uint64_t source_;
};

Result<FileContent> readFile(int fd, std::uint64_t pos, std::size_t size, const std::string& path,
                             std::uint64_t source = 0)
{
    std::vector<std::byte> bytes(size);
    std::size_t filled = 0;
    while (filled < size) {
        const ssize_t got = ::pread(fd, bytes.data() + filled, size - filled, static_cast<off_t>(pos + filled));
        if (got < 0 && errno == EINTR) {
            continue;
        }
        if (got < 0) {
            Error error = ReadFailures::record("read", path, errno);
            error.filePos = pos + filled;
            return error;
        }
        if (got == 0) {
            break;
        }
        filled += static_cast<std::size_t>(got);
    }
    bytes.resize(filled);
    ReadCounter::noteOpened(fd, path);
    ReadCounter::noteRead(fd, std::ssize(bytes));
    const auto backing = std::make_shared<const ReadFile>(std::move(bytes), filled < size, source);
    return FileContent(backing->bytes(), backing);
}

} // namespace

Result<FileContent> openPatchedFile(const std::string& path, std::uint64_t size, const std::vector<FilePatch>& patches)
{
    const OpenFile file(openForReading(path));
    struct stat status = {};
    if (!file || ::fstat(file.fd(), &status) != 0) {
        return ReadFailures::record("open", path, errno);
    }
    const bool inside = std::ranges::all_of(
        patches, [&](const FilePatch& patch) { return patch.pos <= size && patch.bytes.size() <= size - patch.pos; });
    if (!S_ISREG(status.st_mode) || static_cast<std::uint64_t>(status.st_size) != size || size == 0 || !inside) {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 changed while it was being read"), {arg::path(path)});
    }
    void* const address = ::mmap(nullptr, static_cast<std::size_t>(size), PROT_READ | PROT_WRITE,
                                 MAP_PRIVATE | MAP_NORESERVE, file.fd(), 0);
    if (address == MAP_FAILED) {
        return ReadFailures::record("map", path, errno);
    }
    const auto backing = std::make_shared<const PatchedFile>(address, keyOf(status), path, patches);
    return FileContent(backing->bytes(), backing);
}

Result<FileContent> mapOpenFile(int fd, const std::string& path)
{
    struct stat status = {};
    if (::fstat(fd, &status) != 0) {
        return ReadFailures::record("map", path, errno);
    }
    return status.st_size == 0 ? Result<FileContent>(FileContent()) : mapFile(fd, status, path);
}

Result<FileContent> openDiskFile(const std::string& path, std::optional<FileRange> part)
{
    struct stat status = {};
    if (::stat(path.c_str(), &status) != 0) {
        return ReadFailures::record("open", path, errno);
    }
    // Opening a FIFO or a device can block or do something, so it is not tried. O_NONBLOCK is for what takes the
    // file's place between the two calls.
    if (!S_ISREG(status.st_mode)) {
        return notRegularFile("open", path);
    }
    const OpenFile file(openForReading(path));
    if (!file || ::fstat(file.fd(), &status) != 0) {
        return ReadFailures::record("open", path, errno);
    }
    if (!S_ISREG(status.st_mode)) {
        return notRegularFile("open", path);
    }
    const auto size = static_cast<std::uint64_t>(status.st_size);
    if (part) {
        const std::uint64_t pos = std::min(part->pos, size);
        return readFile(file.fd(), pos, std::min<std::uint64_t>(part->length, size - pos), path);
    }
    if (size < kSmallestMapped) {
        return readFile(file.fd(), 0, size, path, keyOf(status).source);
    }
    return unlessOversizedText(mapFile(file.fd(), status, path), path, path);
}

} // namespace core
