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
        const std::uint64_t page = systemPageBytes();
        const std::uint64_t start = from & ~(page - 1);
        ::madvise(address_ + start, to - start, MADV_DONTNEED);
        if (counted_ != nullptr) {
            counted_->giveBack(from, to);
        }
    }

    std::uint64_t source() const override { return key_.source; }
    std::vector<ByteSpan> unreadableIn(ByteSpan span) const override { return guard_->unreadableIn(span); }
    bool isOutdated() const { return guard_->isOutdated(); }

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
        // Unreadable bytes are zeros too, and no scan needs to look at a gigabyte of them.
        if (const std::vector<ByteSpan> runs = unreadableIn({pos, size()}); !runs.empty() && runs.front().from == pos) {
            return runs.front().to;
        }
        if (!sparse_) {
            return pos;
        }
        const OpenFile file(openForReading(path_.c_str()));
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

    // Huge pages make the kernel read ahead in pieces of megabytes, which a hole or a small file does not repay, and
    // which would try unreadable pages again.
    void expectScan() const override
    {
        if (!sparse_ && !guard_->pagesLost() && size() >= std::uint64_t{4} << 20) {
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

/// What a PatchedFile was made of.
struct PatchedOrigin {
    std::string path;
    std::uint64_t size = 0;
    std::vector<FilePatch> patches;
};

struct PatchedOrigins {
    std::mutex mutex;
    std::map<const std::byte*, PatchedOrigin> byAddress;
};

// Never destroyed, as a content may outlive any static object.
PatchedOrigins& patchedOrigins()
{
    static auto* const origins = new PatchedOrigins;
    return *origins;
}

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

        const std::lock_guard guard(patchedOrigins().mutex);
        patchedOrigins().byAddress[address_] = {path_, size_, patches};
    }
    PatchedFile(const PatchedFile&) = delete;
    PatchedFile& operator=(const PatchedFile&) = delete;
    ~PatchedFile() override
    {
        {
            const std::lock_guard guard(patchedOrigins().mutex);
            patchedOrigins().byAddress.erase(address_);
        }
        counted_.reset();
        guard_.reset();
        ::munmap(address_, size_);
    }

    Bytes bytes() const { return {address_, size_}; }

    /// All pages that the range touches, except those with a patch, which would come back without it.
    void giveBack(std::uint64_t from, std::uint64_t to) const override
    {
        const std::uint64_t page = systemPageBytes();
        const auto pageAfter = [page](std::uint64_t pos) { return (pos + page - 1) & ~(page - 1); };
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
    std::vector<ByteSpan> unreadableIn(ByteSpan span) const override { return guard_->unreadableIn(span); }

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
    std::mutex mutex; // never held during a system call, which can hang on a failing disk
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

std::shared_ptr<const MappedFile> liveMappingOf(const FileKey& key)
{
    LiveMappings& live = liveMappings();
    const std::lock_guard guard(live.mutex);
    const auto at = live.files.find(key);
    return at == live.files.end() ? nullptr : at->second.lock();
}

void* mapForReading(int fd, std::size_t size)
{
    void* address = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, fd, 0);
    if (address == MAP_FAILED && errno == ENODEV) { // FUSE with direct I/O allows only private mappings
        address = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, fd, 0);
    }
    if (DiskObserver* const observer = diskObserver(); observer != nullptr && address != MAP_FAILED) {
        observer->afterMapping(fd, {static_cast<std::byte*>(address), size});
    }
    return address;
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
    // A shared mapping would hide the reads of its second user from the count.
    if (const auto known = liveMappingOf(key); known != nullptr && !known->isOutdated() && !ReadCounter::isCounting()) {
        return FileContent(known->bytes(), known);
    }
    void* const address = mapForReading(fd, static_cast<std::size_t>(status.st_size));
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
    const bool sparse = status.st_blocks * S_BLKSIZE < status.st_size;
    const std::shared_ptr<const MappedFile> mapped(new MappedFile(address, key, sparse, path),
                                                   [key](const MappedFile* file) {
                                                       delete file;
                                                       forget(key);
                                                   });
    const std::lock_guard guard(liveMappings().mutex);
    liveMappings().files[key] = mapped;
    return FileContent(mapped->bytes(), mapped);
}

class ReadFile : public FileContent::Backing {
public:
    ReadFile(std::vector<std::byte> bytes, bool cutShort, std::uint64_t source, std::optional<UnreadablePages> failed)
        : bytes_(std::move(bytes))
        , cutShort_(cutShort)
        , source_(source)
        , failed_(failed)
    {
    }
    Bytes bytes() const { return bytes_; }
    bool changed() const override { return cutShort_ || failed_; }
    std::vector<ByteSpan> unreadableIn(ByteSpan span) const override
    {
        return failed_ ? failed_->in(span) : std::vector<ByteSpan>();
    }
    std::uint64_t source() const override { return source_; }

private:
    std::vector<std::byte> bytes_;
    bool cutShort_;
    std::uint64_t source_;
    std::optional<UnreadablePages> failed_;
};

Error readErrorAt(std::uint64_t pos, const std::string& path, int reason)
{
    Error error = ReadFailures::record("read", path, reason);
    error.filePos = pos;
    return error;
}

/// Fills `into` from `pos`, except where `pages` has or gets a run. Returns the bytes up to the end of the file.
Result<std::size_t> readAroundFailures(int fd, std::span<std::byte> into, std::uint64_t pos,
                                       const UnreadablePages& pages, const std::string& path)
{
    const std::uint64_t end = pos + into.size();
    std::uint64_t at = pos;
    if (at < end && pages.in({0, UINT64_MAX}).empty()) {
        at += static_cast<std::uint64_t>(std::max<std::int64_t>(readFromDisk(fd, into, pos), 0));
        if (at < end) {
            dropCachedPages(fd, {at, end});
        }
    }
    if (at < end) {
        stopReadingAhead(fd);
    }

    // A read of several pages does not tell which of them has failed.
    while (at < end) {
        if (const std::optional<ByteSpan> run = pages.runAt(at)) {
            at = std::min(run->to, end);
            continue;
        }
        const std::uint64_t length = std::min(end - at, systemPageBytes() - at % systemPageBytes());
        const std::int64_t got = readFromDisk(fd, into.subspan(at - pos, length), at);
        if (got == 0) {
            break;
        }
        if (got > 0) {
            at += static_cast<std::uint64_t>(got);
        } else if (const int reason = errno; reason != EIO || !pages.addRunAround(at, fd)) {
            return readErrorAt(at, path, reason);
        }
    }
    return static_cast<std::size_t>(at - pos);
}

/// Only batches have checksums, by which a reader finds its way again behind unreadable bytes.
bool isNamedLikeSegment(std::string_view path)
{
    const std::string_view name = path.substr(path.rfind('/') + 1);
    return name.find_first_of("0123456789") == 0 && name.find(".log") != std::string_view::npos;
}

Result<FileContent> readFile(int fd, const FileKey& file, std::optional<FileRange> part, const std::string& path)
{
    const std::uint64_t pos = part ? std::min(part->pos, file.stamp.size) : 0;
    const std::size_t size = std::min<std::uint64_t>(part ? part->length : SIZE_MAX, file.stamp.size - pos);
    const UnreadablePages pages(file.stamp);
    std::vector<std::byte> bytes(size);
    ASSIGN_OR_RETURN(const std::size_t filled, readAroundFailures(fd, bytes, pos, pages, path));

    const std::vector<ByteSpan> failed = pages.in({pos, pos + size});
    if (!failed.empty()) {
        Error error = readErrorAt(failed.front().from, path, EIO);
        if (part || !isNamedLikeSegment(path)) {
            return error;
        }
    }

    bytes.resize(filled);
    ReadCounter::noteOpened(fd, path);
    ReadCounter::noteRead(fd, std::ssize(bytes));
    const auto backing = std::make_shared<const ReadFile>(std::move(bytes), filled < size, part ? 0 : file.source,
                                                          failed.empty() ? std::nullopt : std::optional(pages));
    return FileContent(backing->bytes(), backing);
}

} // namespace

// Updating the access time is a write to the disk for each file. Only the owner and root may prevent it.
int openForReading(const char* path)
{
    constexpr int kFlags = O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY;
#ifdef __linux__
    if (const int fd = ::open(path, kFlags | O_NOATIME); fd >= 0 || errno != EPERM) {
        return fd;
    }
#endif
    return ::open(path, kFlags);
}

Result<FileContent> openPatchedFile(const std::string& path, std::uint64_t size, const std::vector<FilePatch>& patches)
{
    const OpenFile file(openForReading(path.c_str()));
    struct stat status = {};
    if (!file || ::fstat(file.fd(), &status) != 0) {
        return ReadFailures::record("open", path, errno);
    }
    const bool inside = std::ranges::all_of(
        patches, [&](const FilePatch& patch) { return patch.pos <= size && patch.bytes.size() <= size - patch.pos; });
    if (!S_ISREG(status.st_mode) || static_cast<std::uint64_t>(status.st_size) != size || size == 0 || !inside) {
        return makeError(Errc::Refused, TR("%1 changed while it was being read"), {arg::path(path)});
    }
    void* const address = ::mmap(nullptr, static_cast<std::size_t>(size), PROT_READ | PROT_WRITE,
                                 MAP_PRIVATE | MAP_NORESERVE, file.fd(), 0);
    if (address == MAP_FAILED) {
        return ReadFailures::record("map", path, errno);
    }
    const auto backing = std::make_shared<const PatchedFile>(address, keyOf(status), path, patches);
    return FileContent(backing->bytes(), backing);
}

std::optional<Result<FileContent>> reopenPatchedFile(const FileContent& patched, const std::vector<FilePatch>& patches)
{
    std::unique_lock lock(patchedOrigins().mutex);
    const auto known = patchedOrigins().byAddress.find(patched.bytes().data());
    if (known == patchedOrigins().byAddress.end()) {
        return std::nullopt;
    }
    PatchedOrigin origin = known->second;
    lock.unlock();

    origin.patches.insert(origin.patches.end(), patches.begin(), patches.end());
    const Result<FileContent> whole = openPatchedFile(origin.path, origin.size, origin.patches);
    return whole ? whole.value().prefix(patched.size()) : whole; // a repair may have truncated it since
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
    const OpenFile file(openForReading(path.c_str()));
    if (!file || ::fstat(file.fd(), &status) != 0) {
        return ReadFailures::record("open", path, errno);
    }
    if (!S_ISREG(status.st_mode)) {
        return notRegularFile("open", path);
    }
    if (part || static_cast<std::uint64_t>(status.st_size) < kSmallestMapped) {
        return readFile(file.fd(), keyOf(status), part, path);
    }
    return unlessOversizedText(mapFile(file.fd(), status, path), path, path);
}

} // namespace core
