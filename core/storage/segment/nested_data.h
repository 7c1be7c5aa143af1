#pragma once
// Directories that contain partitions instead of being one: a volume, a log dir called kafka-logs-1, a backup.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/base/run_context.h"
#include "core/format/file_name.h"
#include "core/io/directory.h"
#include "core/storage/input/foreign_layout.h"

namespace core {

/// The Kafka data in a folder or an archive. Paths are relative to its top, which is "".
struct FoundData {
    std::set<std::string> partitions;
    std::map<std::string, bool> logDirs; // path -> has root files; includes the parent of every partition
    ForeignLayout layout = ForeignLayout::None;
    std::string layoutExample;
    std::vector<Error> unsearched;        // why there may be more
    std::set<std::string> withSavedFiles; // folders with renamed files of Kafka's, or with nothing but indexes
};

/// Lists a directory. If links lead to the same directory again, it must return no entries, so that cycles end.
using ListOnce = std::function<Result<std::vector<DirEntry>>(const std::string& dir)>;

/// Searches a whole tree, beginning with list("").
FoundData findKafkaData(const ListOnce& list, const RunContext& context);

bool isSegmentFile(const FileName& name);
/// Of the other files that only a partition dir has.
bool isPartitionKind(FileKind kind);

/// What entries of one directory say of it, wherever it is.
struct DirEvidence {
    bool segmentFiles = false;   // of a partition dir: .log, index files, snapshots, in any state
    bool partitionFiles = false; // other files that only a partition dir has
    bool rootFiles = false;      // .lock, meta.properties, the marker, a checkpoint
};
DirEvidence evidenceOf(const std::vector<DirEntry>& entries);

/// Whether a directory with these files is a partition directory, whatever its name.
bool isPartitionEvidence(const DirEvidence& evidence);

/// The first directory at or below `dir` that has a log dir's root files or contains a partition. An error means
/// that none was found, but not everything could be searched.
Result<std::optional<std::string>> findNestedLogDir(const Directory& directory, const std::string& dir);

/// Whether `dir` is or contains a log dir and is not a partition itself, whatever its name.
bool isLogDirContainer(const Directory& directory, const std::string& dir);

/// Refused unless `dir` is known to contain no partitions. Required before a directory is moved or renamed.
Status requireNoNestedData(const Directory& directory, const std::string& dir);

} // namespace core
