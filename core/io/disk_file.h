#pragma once
// Opening one regular file for reading: small ones are read, others mapped. A process has 65,530 mappings, so a
// partition with ten thousand little index files must not take one for each.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/file_content.h"
#include "core/base/result.h"

namespace core {

inline constexpr std::uint64_t kSmallestMapped = std::uint64_t{64} * 1024; // bytes

struct FileRange {
    std::uint64_t pos = 0;
    std::size_t length = 0;
};

/// Never blocks: what is no regular file is refused without being opened. A file that is open already and has not
/// changed is not mapped a second time. A `part` is always read. A read error fails a part, and a small file that is no
/// segment. Otherwise it shows in FileContent::unreadableIn().
Result<FileContent> openDiskFile(const std::string& path, std::optional<FileRange> part = {});

/// Returns a descriptor, or -1. Leaves the access time alone if it may. A signal handler can call it.
int openForReading(const char* path);

struct FilePatch {
    std::uint64_t pos = 0;
    std::vector<std::byte> bytes = {};
};
/// The file as if the patches stood in it; on disk it stays as it is. Only the patched pages take memory. Refused when
/// it has not `size` bytes any more, or a patch lies outside of it.
Result<FileContent> openPatchedFile(const std::string& path, std::uint64_t size, const std::vector<FilePatch>& patches);
/// The same for a content that came from there, or from here: the file with its earlier patches and then these. Nothing
/// for any other content.
std::optional<Result<FileContent>> reopenPatchedFile(const FileContent& patched, const std::vector<FilePatch>& patches);

/// The whole of a regular file that is open; it may be closed afterwards. `path` is for messages.
Result<FileContent> mapOpenFile(int fd, const std::string& path);

} // namespace core
