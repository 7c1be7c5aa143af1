#include <algorithm>
#include <dirent.h>
#include <fcntl.h>
#include <memory>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

#include "core/base/escape.h"
#include "core/io/directory.h"
#include "core/io/disk_file.h"
#include "core/io/read_failures.h"
#include "core/io/shared_listings.h"
#include "core/io/stat_times.h"
#include "core/io/syscalls.h"

namespace core {

namespace {

struct CloseDir {
    void operator()(DIR* dir) const { ::closedir(dir); }
};

EntryKind kindOf(mode_t mode)
{
    return S_ISREG(mode) ? EntryKind::File : S_ISDIR(mode) ? EntryKind::Directory : EntryKind::Other;
}

bool mayRead(int dir, const char* name, const DirEntry& entry)
{
    switch (entry.kind) {
    case EntryKind::File:
        // Segment files are too many to ask for each; if an ACL denies one, opening it reports that.
        return (name[0] == '0' && (entry.mode & 0444U) == 0444U) || ::faccessat(dir, name, R_OK, AT_EACCESS) == 0;
    case EntryKind::Directory:
        return ::faccessat(dir, name, R_OK | X_OK, AT_EACCESS) == 0;
    default:
        return false;
    }
}

void fill(DirEntry& entry, const struct stat& status)
{
    entry.size = static_cast<std::uint64_t>(status.st_size);
    entry.allocated = static_cast<std::uint64_t>(status.st_blocks) * 512; // st_blocks counts so whatever the block size
    const timespec modified = timesOf(status).modified;
    entry.mtimeMs = std::int64_t{modified.tv_sec} * 1000 + modified.tv_nsec / 1'000'000;
    entry.mode = status.st_mode & 07777U;
    entry.uid = status.st_uid;
    entry.gid = status.st_gid;
    entry.identity = stampFrom(status).identity();
}

/// Nothing when the entry went away meanwhile. Any other failure is told: an entry that is left out would count as one
/// that is not there.
Result<std::optional<DirEntry>> describe(int dir, const char* name, unsigned char type, const std::string& path)
{
    DirEntry entry{name};
    struct stat status = {};
    if (::fstatat(dir, name, &status, 0) == 0) {
        entry.kind = kindOf(status.st_mode);
        fill(entry, status);
        entry.readable = mayRead(dir, name, entry);
        return std::optional(std::move(entry));
    }
    const int failure = errno;
    const bool forbidden = failure == EACCES;
    entry.readable = false;
    if (::fstatat(dir, name, &status, AT_SYMLINK_NOFOLLOW) == 0) {
        // A link leads nowhere, round in a circle, or to where we may not look; anything else has come back meanwhile.
        entry.kind = S_ISLNK(status.st_mode) ? EntryKind::DanglingLink : kindOf(status.st_mode);
        fill(entry, status);
        entry.readable = mayRead(dir, name, entry);
        return std::optional(std::move(entry));
    }
    if (errno == ENOENT) {
        return std::optional<DirEntry>();
    }
    if (!forbidden) {
        return ReadFailures::record("read the attributes of", joinPath(path, name), failure);
    }
    // A directory that may be listed but not searched tells names and kinds.
    entry.uid = 0; // with no permission bits, so that the entry counts as inaccessible
    entry.kind = type == DT_REG   ? EntryKind::File
                 : type == DT_DIR ? EntryKind::Directory
                 : type == DT_LNK ? EntryKind::DanglingLink
                                  : EntryKind::Other;
    return std::optional(std::move(entry));
}

class DiskDirectory : public Directory {
public:
    DiskDirectory(std::string path, bool hasRootFiles, std::optional<std::string> onlyDir)
        : path_(std::move(path))
        , hasRootFiles_(hasRootFiles)
        , onlyDir_(std::move(onlyDir))
    {
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override { return read(dir, true); }

    Result<std::vector<DirEntry>> names(const std::string& dir) const override
    {
        if (onlyDir_ && dir != *onlyDir_) { // it shows less than the disk has
            return read(dir, false);
        }
        const std::string path = displayPath(dir);
        if (const std::vector<DirEntry>* const known = SharedListings::find(path)) {
            return *known;
        }
        Result<std::vector<DirEntry>> entries = read(dir, false);
        if (entries) {
            SharedListings::offer(path, entries.value());
        }
        return entries;
    }

    Result<std::optional<DirEntry>> find(const std::string& path) const override
    {
        if (!shows(path)) {
            return std::optional<DirEntry>();
        }
        Result<std::optional<DirEntry>> entry = describe(AT_FDCWD, displayPath(path).c_str(), DT_UNKNOWN, {});
        if (entry && entry.value()) {
            entry.value()->name = path.substr(path.rfind('/') + 1);
        }
        return entry;
    }

    Result<FileContent> open(const std::string& path) const override
    {
        if (!shows(path)) {
            return ioError("open", displayPath(path), ENOENT);
        }
        return openDiskFile(displayPath(path));
    }

    Result<FileContent> readPart(const std::string& path, std::uint64_t pos, std::size_t length) const override
    {
        return shows(path) ? openDiskFile(displayPath(path), FileRange{pos, length}) : open(path);
    }

    std::string displayPath(const std::string& path) const override { return joinPath(path_, path); }
    std::optional<std::string> diskPath() const override { return path_; }
    bool hasRootFiles() const override { return hasRootFiles_; }

private:
    Result<std::vector<DirEntry>> read(const std::string& dir, bool withAttributes) const
    {
        const std::string path = displayPath(dir);
        if (!shows(dir)) {
            return ioError("list", path, ENOENT);
        }
        const std::unique_ptr<DIR, CloseDir> stream(::opendir(path.c_str()));
        if (stream == nullptr) {
            return ReadFailures::record("list", path, errno);
        }
        std::vector<DirEntry> entries;
        const auto add = [&](const char* name, unsigned char type) -> Status {
            Result<std::optional<DirEntry>> entry = describe(::dirfd(stream.get()), name, type, path);
            if (entry && entry.value()) {
                entries.push_back(*std::move(entry.value()));
            }
            return entry ? Status(Done{}) : entry.error();
        };
        if (dir.empty() && onlyDir_) {
            const Status done = add(onlyDir_->c_str(), DT_DIR);
            return done ? Result<std::vector<DirEntry>>(std::move(entries)) : done.error();
        }
        for (errno = 0; const dirent* found = ::readdir(stream.get()); errno = 0) {
            const std::string_view name = found->d_name;
            if (name == "." || name == "..") {
                continue;
            }
            if (!withAttributes && (found->d_type == DT_REG || found->d_type == DT_DIR)) {
                entries.push_back({found->d_name, found->d_type == DT_REG ? EntryKind::File : EntryKind::Directory});
            } else if (const Status done = add(found->d_name, found->d_type); !done) {
                return done.error();
            }
        }
        if (errno != 0) {
            return ReadFailures::record("list", path, errno);
        }
        std::ranges::sort(entries, {}, &DirEntry::name);
        return entries;
    }

    bool shows(const std::string& path) const
    {
        return !onlyDir_ || path.empty() || path == *onlyDir_ || path.starts_with(*onlyDir_ + "/");
    }

    std::string path_;
    bool hasRootFiles_;
    std::optional<std::string> onlyDir_;
};

} // namespace

std::shared_ptr<const Directory> diskDirectory(std::string path, bool hasRootFiles, std::optional<std::string> onlyDir)
{
    return std::make_shared<const DiskDirectory>(std::move(path), hasRootFiles, std::move(onlyDir));
}

} // namespace core
