#pragma once
// Recognises what a user opened. openPath() takes a path on disk literally, as writing requires; openInput() also
// finds the log dirs below it and identifies single files by content.

#include "core/storage/input/log_dir_set.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/nested_data.h"

namespace core {

/// Errors as for openPath(). Finding no Kafka data is not an error: see Opened::Match.
Result<Opened> openInput(const std::string& path, const RunContext& context = {});
/// Several inputs with data, each with its path, as one set of log dirs.
Opened joinInputs(const std::vector<std::pair<std::string, Opened>>& inputs);

/// Opens log dirs as one LogDirSet, and fills in their partitions.
Opened openLogDirs(std::shared_ptr<const Directory> top, std::vector<LogDirSet::Member> members,
                   std::vector<Error> unsearched = {}, LogDirOrigin origin = LogDirOrigin::Found);

/// The same input, narrowed to one of its partitions, or widened to all of it if `dir` is empty.
Opened selectPartition(Opened opened, const std::string& dir);
/// The inverse: the name of the open partition within the whole input.
std::string selectedPartition(const Opened& opened);

} // namespace core
