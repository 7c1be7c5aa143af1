#pragma once
// Copies a directory: by reference where the file system can (reflink), else data without holes. Times, modes, extended
// attributes and, for root, owners are kept; links are followed; what is no file or directory is left out. A copy that
// an ordinary user makes is writable by that user.

#include <optional>
#include <set>
#include <string>

#include "core/base/result.h"
#include "core/base/run_context.h"

namespace core {

/// `to` must pass mayCopyTree(), and is marked as a copy of `from`. What was copied before a failure stays.
/// The `replaced` files, which are named below `from`, are not read and stay empty in the copy.
Status copyTree(const std::string& from, const std::string& to, const RunContext& context,
                const std::set<std::string>& replaced = {});

/// Refused unless `to` may be a new directory and lies outside of `from`.
Status mayCopyTree(const std::string& from, const std::string& to);

/// Refused unless `dir` is absent or an empty directory, and lies outside of every log dir.
Status mayWriteDirectory(const std::string& dir);
/// The log dir that has `path` in it at any depth, as it is spelled or where its links lead.
std::optional<std::string> logDirAround(const std::string& path);
/// For everything that is written for the user. A broker does not start with a directory that is no partition, and
/// deletes what is in a partition along with it.
Status requireOutsideLogDir(const std::string& path);

} // namespace core
