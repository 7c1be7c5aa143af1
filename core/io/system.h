#pragma once
// The seam to the operating system: outside core/io, the product makes no system call of its own. This header opens and
// changes files; path_status.h asks about them, and process.h has the standard streams and signals.
//
// A call that fails returns false, -1 or a closed file, and errno says why. An interrupted one is repeated. Each call
// that changes the disk is a step that a test can fail (syscalls.h); its `path` only names the file for that test.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/byte_cursor.h"
#include "core/io/syscalls.h"

namespace core::sys {

/// Only on Linux. Elsewhere, locks, syncs and the attributes that a repair must keep have never been tested.
bool repairsInPlace();

std::uint32_t userId();
std::uint32_t groupId();
bool isInGroup(std::uint32_t gid);
/// From the user database.
std::optional<std::string> homeOfUser();
/// Nothing if that user has no account.
std::optional<std::uint32_t> primaryGroupOf(std::uint32_t uid);
void pause(int ms);

/// None of them waits for the other end of a pipe.
enum class Open : std::uint8_t { Read, ReadNoLink, WriteNoLink, Directory };
OpenFile open(const std::string& path, Open how);
/// New fails if the name exists. Only Truncate follows a link.
enum class Create : std::uint8_t { New, Append, Truncate };
OpenFile create(const std::string& path, Create how, std::uint32_t mode);
/// Without waiting, until the file is closed. Also for a directory, unlike the locks of lock.h.
bool lock(int fd);

/// These return a number of bytes, which may be less than was asked for.
std::int64_t read(int fd, std::span<std::byte> into);
std::int64_t readAt(int fd, std::span<std::byte> into, std::uint64_t pos);
std::int64_t write(int fd, Bytes bytes, const std::string& path);
std::int64_t writeAt(int fd, Bytes bytes, std::uint64_t pos, const std::string& path);
bool seek(int fd, std::uint64_t pos);
bool resize(int fd, std::uint64_t size, const std::string& path);
enum class Sync : std::uint8_t { File, Data, Directory };
bool sync(int fd, Sync what, const std::string& path);

bool setMode(const std::string& path, std::uint32_t mode);
bool setModified(const std::string& path, std::int64_t seconds, std::int64_t nanoseconds);
bool setModified(int fd, std::int64_t seconds, std::int64_t nanoseconds, const std::string& path);

/// Unsorted, without "." and "..".
std::optional<std::vector<std::string>> namesIn(const std::string& dir);
/// Those of them that are symbolic links, as far as they can be read.
std::vector<std::string> linksIn(const std::string& dir);
bool makeDirectory(const std::string& path, std::uint32_t mode);
/// With those above it. It may exist.
bool makeDirectories(const std::string& path);
bool rename(const std::string& from, const std::string& to);
bool unlink(const std::string& path);
bool removeDirectory(const std::string& path);
/// With all that is in it; links are not followed. It may be absent.
bool removeTree(const std::string& path);

} // namespace core::sys
