#pragma once
// Paths as raw bytes, the way the file system takes them.

#include <optional>
#include <string>

namespace core {

/// What stands between dir and name.
std::string joinPath(const std::string& dir, const std::string& name);
/// The directory that a path lies in: "." for a bare name.
std::string parentPath(const std::string& path);
/// The same for a path within a folder or an archive, whose top is "".
std::string folderAbove(const std::string& path);
/// What follows the last slash.
std::string lastName(const std::string& path);
/// Makes "kafka-1" and "kafka-3" alike.
std::string withoutDigits(std::string path);
/// Absolute, without links and dots; nothing (and errno says why) when it does not exist.
std::optional<std::string> realPath(const std::string& path);
/// The same for a path that is yet to be created: where its directories would be made. Links that lead nowhere are
/// followed too. Nothing if ".." follows a name that does not exist, or if links form a cycle.
std::optional<std::string> resolvedPath(const std::string& path);
std::optional<std::string> workingDir();
/// $PWD, which keeps the links through which the shell entered the working directory. It may be out of date.
std::string shellWorkingDir();

} // namespace core
