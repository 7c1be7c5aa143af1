#include "core/io/spool.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fcntl.h>
#include <fmt/format.h>
#include <mutex>
#include <optional>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <utility>

#include "core/base/escape.h"
#include "core/io/disk_file.h"
#include "core/io/existing_part.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr std::uint64_t kSpoolPageBytes = 4096;
constexpr std::uint64_t kLookEvery = std::uint64_t{64} << 20;
constexpr std::uint64_t kRoomForOthers = std::uint64_t{256} << 20;

struct OfferedFolder {
    std::mutex mutex;
    std::string dir;
};

OfferedFolder& offeredFolder()
{
    static OfferedFolder folder;
    return folder;
}

std::optional<std::uint64_t> roomBeside(const OpenFile& file)
{
    struct statvfs status = {};
    return ::fstatvfs(file.fd(), &status) == 0 ? std::optional(std::uint64_t{status.f_bavail} * status.f_frsize)
                                               : std::nullopt;
}

/// Leaves no trace in the directory, not even a new modification time.
OpenFile openNeverNamed([[maybe_unused]] const std::string& dir)
{
#ifdef __linux__
    return OpenFile(::open(dir.c_str(), O_TMPFILE | O_RDWR | O_EXCL | O_CLOEXEC, 0600));
#else
    return OpenFile(-1);
#endif
}

OpenFile openNameless(const std::string& dir)
{
    if (OpenFile nameless = openNeverNamed(dir)) {
        return nameless;
    }
    // Some file systems have only files with names: this one has it for a moment.
    std::string path = dir + "/seglens-XXXXXX";
    OpenFile file(::mkostemp(path.data(), O_CLOEXEC));
    if (file) {
        ::unlink(path.c_str());
    }
    return file;
}

} // namespace

Result<Spool> Spool::make()
{
    const char* const chosen = std::getenv("TMPDIR");
    if (chosen != nullptr && chosen[0] != '\0') {
        OpenFile file = openNameless(chosen);
        return file ? Result<Spool>(Spool(std::move(file), chosen))
                    : Result<Spool>(ioError("create a temporary file in", chosen, errno));
    }
    for (const char* const dir : {"/var/tmp", "/tmp"}) {
        if (OpenFile file = openNameless(dir)) {
            return Spool(std::move(file), dir);
        }
    }
    return ioError("create a temporary file in", "/tmp", errno);
}

void Spool::offerFolder(std::string dir)
{
    const std::lock_guard lock(offeredFolder().mutex);
    offeredFolder().dir = std::move(dir);
}

Result<Spool> Spool::makeForRepair()
{
    Result<Spool> usual = make();
    std::unique_lock lock(offeredFolder().mutex);
    const std::string offered = offeredFolder().dir;
    lock.unlock();
    if (offered.empty()) {
        return usual;
    }

    // A plan creates no folder. A folder above the offered one is not ours, so no name may appear in it.
    const std::string dir = existingPart(offered);
    OpenFile file = dir == realPath(offered) ? openNameless(dir) : openNeverNamed(dir);

    // That disk must also take the backup, which is as large again.
    const bool isBetter = file && (!usual || roomBeside(file).value_or(0) / 2 > roomBeside(usual.value().file_));
    return isBetter ? Result<Spool>(Spool(std::move(file), dir)) : std::move(usual);
}

std::uint64_t Spool::begin()
{
    start_ = (size_ + kSpoolPageBytes - 1) / kSpoolPageBytes * kSpoolPageBytes;
    return start_;
}

Status Spool::write(std::uint64_t pos, Bytes bytes)
{
    // Pieces that end at page boundaries of the file; neighbours with something in them are written together.
    std::uint64_t at = start_ + pos;
    std::size_t run = 0;
    std::size_t seen = 0;
    while (seen < bytes.size()) {
        const std::size_t piece = std::min<std::size_t>(
            bytes.size() - seen, static_cast<std::size_t>(kSpoolPageBytes - (at + seen) % kSpoolPageBytes));
        if (isZero(bytes.subspan(seen, piece))) {
            RETURN_IF_ERROR(writeRun(at + run, bytes.subspan(run, seen - run)));
            run = seen + piece;
        }
        seen += piece;
    }
    return writeRun(at + run, bytes.subspan(run));
}

Status Spool::writeRun(std::uint64_t pos, Bytes bytes)
{
    if (bytes.empty()) {
        return Done{};
    }
    if (written_ >= nextLook_) {
        RETURN_IF_ERROR(lookForRoom());
        nextLook_ = written_ + kLookEvery;
    }
    for (std::size_t done = 0; done < bytes.size();) {
        const std::int64_t wrote = sys::writeAt(file_.fd(), bytes.subspan(done), pos + done, dir_);
        if (wrote < 0) {
            return ioError("extract into", dir_, errno);
        }
        done += static_cast<std::size_t>(wrote);
    }
    written_ += bytes.size();
    return Done{};
}

Status Spool::lookForRoom()
{
    const std::uint64_t room = roomBeside(file_).value_or(UINT64_MAX);
    if (room < kRoomForOthers) {
        return makeError(Errc::Io,
                         TR("cannot extract into %1: %2 bytes are free, and %3 must stay free; set "
                            "TMPDIR to use another directory"),
                         {arg::path(dir_), arg::count(static_cast<std::int64_t>(room)),
                          arg::count(static_cast<std::int64_t>(kRoomForOthers))});
    }
    return Done{};
}

void Spool::end(std::uint64_t size)
{
    size_ = start_ + size;
}

Result<FileContent> Spool::finish()
{
    if (size_ == 0) {
        return FileContent();
    }
    if (::ftruncate(file_.fd(), static_cast<off_t>(size_)) != 0) {
        return ioError("extract into", dir_, errno);
    }
    return mapOpenFile(file_.fd(), dir_);
}

} // namespace core
