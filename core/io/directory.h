#pragma once
// A log dir as everything above io sees it: root files and partition dirs, wherever they are (on disk or in memory;
// an overlay and an archive are further implementations). Reading only.
//
// A partition dir that is opened alone brings its parent's root files along when the parent has any (.lock,
// meta.properties, the marker or a checkpoint); otherwise it is a log dir with one partition dir and no root files.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/file_content.h"
#include "core/base/result.h"
#include "core/io/path.h"

namespace core {

enum class EntryKind : std::uint8_t { File, Directory, DanglingLink, Other }; // Other: FIFO, socket, device

/// The owner of an entry that is on no disk: a file that a plan or a simulated startup creates, or a directory that an
/// archive only implies. Such an entry denies nobody access. No real user has this ID.
inline constexpr std::uint32_t kNoOwner = UINT32_MAX;

struct DirEntry {
    std::string name; // raw bytes of the file system; escapeName() before showing
    EntryKind kind = EntryKind::File;
    std::uint64_t size = 0;      // bytes
    std::uint64_t allocated = 0; // bytes on disk (less than size when sparse)
    std::int64_t mtimeMs = 0;    // ms since 1970
    std::uint32_t mode = 0;      // permission bits
    std::uint32_t uid = kNoOwner;
    std::uint32_t gid = 0;
    bool readable = true; // by this process
    /// Changes whenever the file does. It is FileStamp::identity() on disk, and a newIdentity() elsewhere.
    std::uint64_t identity = 0;
    friend bool operator==(const DirEntry&, const DirEntry&) = default;
};

/// For a file that is on no disk. No two calls give the same.
std::uint64_t newIdentity();
/// Adds a file to the identity of a list of files, which is 0 for an empty list.
std::uint64_t identityWith(std::uint64_t earlierFiles, const DirEntry& file);

/// Searches entries that are sorted by name; null if there is none.
const DirEntry* entryNamed(std::span<const DirEntry> entries, std::string_view name);

class Directory {
public:
    virtual ~Directory() = default;
    /// Entries sorted by name (bytes). `dir` is "" for the root or the path of a directory in it. Links are followed.
    virtual Result<std::vector<DirEntry>> list(const std::string& dir) const = 0;
    /// As list(), but only name and kind need be set, which saves a system call per entry on disk.
    virtual Result<std::vector<DirEntry>> names(const std::string& dir) const { return list(dir); }
    /// The entry at `path`; nothing when there is none.
    virtual Result<std::optional<DirEntry>> find(const std::string& path) const;
    /// `path` is "file" or "dir/file". Only regular files (links are followed) can be opened.
    virtual Result<FileContent> open(const std::string& path) const = 0;
    /// At most `length` bytes from `pos`. On disk this is several times as fast as mapping a large file.
    virtual Result<FileContent> readPart(const std::string& path, std::uint64_t pos, std::size_t length) const;
    /// Where `path` is, as a person would name it; empty for memory.
    virtual std::string displayPath(const std::string& path) const = 0;
    /// The file system path of the log dir; nothing where there is none (memory, archive).
    virtual std::optional<std::string> diskPath() const = 0;
    /// The root files of the log dir are here. False: what hangs on them is unknown.
    virtual bool hasRootFiles() const = 0;
};

/// Directory::list(), names() and find() for a caller to whom what cannot be read is the same as nothing.
std::vector<DirEntry> entriesOrNone(const Directory& directory, const std::string& dir);
std::vector<DirEntry> namesOrNone(const Directory& directory, const std::string& dir);
std::optional<DirEntry> entryOrNone(const Directory& directory, const std::string& path);

/// The log dir at `path` on disk. `hasRootFiles`: its caller found files of a log dir's root in it. With `onlyDir`
/// nothing is there but that one entry: a partition dir that was opened alone.
std::shared_ptr<const Directory> diskDirectory(std::string path, bool hasRootFiles,
                                               std::optional<std::string> onlyDir = {});

/// A log dir wholly in memory: path ("file" or "dir/file") -> bytes. A path that ends in "/" makes an empty dir. It
/// has root files when any path names a file outside of a dir.
std::shared_ptr<const Directory> memoryDirectory(std::map<std::string, std::vector<std::byte>> files);

} // namespace core
