#include "core/io/atomic_file.h"

#include <algorithm>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/byte_cursor.h"
#include "core/io/copy_data.h"
#include "core/io/new_owner.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr std::size_t kHoleBlock = 4096;
constexpr std::size_t kGiveBackBytes = std::size_t{16} << 20;

// A preallocated index is zeros for the most part: blocks of zeros are left out, so that it stays sparse.
Status writeContent(int fd, const FileContent& whole, const std::string& path)
{
    const Bytes content = whole.bytes();
    std::size_t givenBack = 0;
    if (!sys::resize(fd, content.size(), path)) {
        return ioError("write", path, errno);
    }
    for (std::size_t at = 0; at < content.size();) {
        std::size_t end = at;
        while (end < content.size() && end - at < 256 * kHoleBlock &&
               !isZero(content.subspan(end, std::min(kHoleBlock, content.size() - end)))) {
            end += std::min(kHoleBlock, content.size() - end);
        }
        if (at - givenBack >= kGiveBackBytes) {
            whole.giveBack(givenBack, at);
            givenBack = at;
        }
        if (end == at) {
            at += std::min(kHoleBlock, content.size() - at);
            continue;
        }
        const std::int64_t written = sys::writeAt(fd, content.subspan(at, end - at), at, path);
        if (written < 0) {
            Error error = ioError("write", path, errno);
            error.filePos = at;
            return error;
        }
        at += static_cast<std::size_t>(written);
    }
    return Done{};
}

Status applyTo(int fd, const FileAttributes& attributes, bool keepTime, const std::string& path)
{
    struct stat status = {};
    if (::fstat(fd, &status) != 0) {
        return ioError("read the attributes of", path, errno);
    }
    if ((status.st_uid != attributes.uid || status.st_gid != attributes.gid) &&
        makeStep("chown", path, [&] { return ::fchown(fd, attributes.uid, attributes.gid); }) != 0) {
        return ioError("set the owner of", path, errno);
    }
    if (attributes.extended) {
        RETURN_IF_ERROR(applyExtendedAttributes(fd, *attributes.extended, path));
    }
    if (makeStep("chmod", path, [&] { return ::fchmod(fd, static_cast<mode_t>(attributes.mode & 07777U)); }) != 0) {
        return ioError("set the permissions of", path, errno);
    }
    if (keepTime && !sys::setModified(fd, attributes.mtimeSeconds, attributes.mtimeNanoseconds, path)) {
        return ioError("set the modification time of", path, errno);
    }
    return Done{};
}

// A new file; what a killed process left under the name goes, as nobody else writes such names.
OpenFile createFile(const std::string& path)
{
    OpenFile file = sys::create(path, sys::Create::New, 0600);
    if (!file && errno == EEXIST && sys::unlink(path)) {
        file = sys::create(path, sys::Create::New, 0600);
    }
    return file;
}

Status finish(const OpenFile& file, Status done, const FileAttributes& attributes, bool keepTime,
              const std::string& path)
{
    if (done) {
        done = applyTo(file.fd(), withPossibleOwner(attributes).value_or(attributes), keepTime, path);
    }
    if (done && !sys::sync(file.fd(), sys::Sync::File, path)) {
        done = ioError("write", path, errno);
    }
    if (!done) {
        ::unlink(path.c_str());
    }
    return done;
}

// A link is followed: its target is replaced, the link stays.
Result<std::string> finalTarget(const std::string& file)
{
    if (!isOfKind(file, PathKind::Link)) {
        return file;
    }
    if (std::optional<std::string> target = realPath(file)) {
        return *target;
    }
    return ioError("write", file, errno);
}

Status replaceWith(const std::string& file, const std::function<Status(const std::string& temporary)>& write)
{
    ASSIGN_OR_RETURN(const std::string target, finalTarget(file));
    const std::string temporary = target + kTemporarySuffix;
    RETURN_IF_ERROR(write(temporary));
    Status done = renameFile(temporary, target);
    if (!done) {
        ::unlink(temporary.c_str()); // not there any more when only the directory could not be synced
    }
    return done;
}

} // namespace

Result<FileAttributes> readAttributes(const std::string& file)
{
    const std::optional<PathStatus> status = statusOf(file);
    if (!status) {
        return ioError("read the attributes of", file, errno);
    }
    return FileAttributes{status->mode,         status->uid,              status->gid,
                          status->mtimeSeconds, status->mtimeNanoseconds, readExtendedAttributes(file)};
}

Status applyAttributes(const std::string& path, const FileAttributes& attributes, bool keepTime)
{
    const OpenFile file = sys::open(path, sys::Open::ReadNoLink);
    if (!file) {
        return ioError("open", path, errno);
    }
    return applyTo(file.fd(), attributes, keepTime, path);
}

Status writeTemporary(const std::string& temporary, const FileContent& content, const FileAttributes& attributes,
                      bool keepTime)
{
    const OpenFile file = createFile(temporary);
    if (!file) {
        return ioError("create", temporary, errno);
    }
    return finish(file, writeContent(file.fd(), content, temporary), attributes, keepTime, temporary);
}

Status copyPart(const std::string& from, std::uint64_t pos, std::uint64_t length, const std::string& to,
                const FileAttributes& attributes, const RunContext& context)
{
    const OpenFile source = sys::open(from, sys::Open::Read);
    if (!source) {
        return ioError("read", from, errno);
    }
    const OpenFile file = createFile(to);
    if (!file) {
        return ioError("create", to, errno);
    }
    const CopyEnds ends{source.fd(), file.fd(), from, to};
    return finish(file, copyData(ends, {pos, 0, length}, context, {}), attributes, true, to);
}

Status renameFile(const std::string& from, const std::string& to)
{
    if (!sys::rename(from, to)) {
        return ioError("rename", from, errno);
    }
    const std::string target = parentPath(to);
    const std::string source = parentPath(from);
    if (Status done = syncDirectory(target); !done || source == target) {
        return done;
    }
    return syncDirectory(source);
}

Status replaceFile(const std::string& file, Bytes content, const FileAttributes& attributes, bool keepTime)
{
    return replaceWith(file, [&](const std::string& temporary) {
        // The bytes are borrowed for the call.
        return writeTemporary(temporary, FileContent(content, nullptr), attributes, keepTime);
    });
}

Status replaceFile(const std::string& file, const StreamedContent& source, const FileAttributes& attributes)
{
    return replaceWith(file, [&](const std::string& temporary) -> Status {
        const OpenFile out = createFile(temporary);
        if (!out) {
            return ioError("create", temporary, errno);
        }
        const Status written = source([&](Bytes bytes) { return writeAll(out.fd(), bytes, temporary); });
        return finish(out, written, attributes, false, temporary);
    });
}

Status removeFile(const std::string& file)
{
    if (!sys::unlink(file) && errno != ENOENT) {
        return ioError("remove", file, errno);
    }
    return syncDirectory(parentPath(file));
}

Status syncDirectory(const std::string& dir)
{
    const OpenFile handle = sys::open(dir, sys::Open::Directory);
    if (!handle) {
        return ioError("open", dir, errno);
    }
    // Some network file systems cannot sync a directory and say so; there is nothing more to be done there.
    if (!sys::sync(handle.fd(), sys::Sync::Directory, dir) && errno != EINVAL) {
        return ioError("write", dir, errno);
    }
    return Done{};
}

} // namespace core
