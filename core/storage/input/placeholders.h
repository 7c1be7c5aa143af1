#pragma once
// Small text files that stand in for Kafka's files. A clone or a download of a Git repository has them in place of the
// files that Git LFS or git-annex keeps elsewhere.

#include "core/io/directory.h"
#include "core/io/read_failures.h"

namespace core {

/// Returns a failure for each placeholder among the root files and in the partition dirs, or only in `onlyDir` if that
/// is not empty. All have the same error, so that it is listed once. A large log dir is only searched to its end if
/// there is a placeholder among its first files.
std::vector<ReadFailure> placeholdersIn(const Directory& logDir, const std::string& onlyDir);

/// Returns the error for one file, if it is a placeholder.
std::optional<Error> placeholderErrorOf(const Directory& logDir, const std::string& file);

} // namespace core
