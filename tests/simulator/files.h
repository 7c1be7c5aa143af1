#pragma once
// A tree of files in memory, and its way to and from a disk.

#include <filesystem>
#include <map>
#include <string>

#include "tests/support/batch_builder.h"

namespace sim {

struct File {
    test::ByteVector bytes = {};
    std::int64_t modifiedMs = 0;
    friend bool operator==(const File& a, const File& b) { return a.bytes == b.bytes; }
};

/// By path below the root. A path that ends in "/" is a directory.
using Files = std::map<std::string, File>;

test::ByteVector bytesOf(std::string_view text);
/// Empty if there is no such file.
std::string textAt(const Files& files, const std::string& path);
/// The paths that begin and end so, in order.
std::vector<std::string> pathsOf(const Files& files, const std::string& prefix, std::string_view suffix = {});
/// Replaces everything that begins with `prefix` by what `source` has there.
void replaceBelow(Files& files, const std::string& prefix, const Files& source);

void writeTree(const std::filesystem::path& root, const Files& files);
/// Leaves out `.lock`, because closing that file would release its lock.
Files readTree(const std::filesystem::path& root);

/// "kafka-2/", and "kafka-2b/" for its second disk.
std::string logDirOf(int broker, int disk);
/// Those of its disks that are in the tree.
std::vector<std::string> logDirsOf(const Files& files, int broker);
/// 20 digits and the suffix.
std::string numberedName(std::int64_t offset, std::string_view suffix);
std::int64_t numberOf(const std::string& path);

} // namespace sim
