#pragma once
// The partitions that the paths of a command line name, one after the other.

#include <functional>
#include <string>
#include <vector>

#include "app/cli/session/cli_session.h"
#include "core/report/listings/batch_rows.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/partition.h"

namespace app {

/// A path that was opened. `shown` is the path as it was given, escaped.
struct OpenedPath {
    std::string shown;
    core::Opened opened;
};

enum class PathUse : std::uint8_t {
    Read,     // the Kafka data in or below the path; fails if there is none
    Describe, // the same, but a file keeps its name, and a folder may be empty
    Write,    // exactly this path; refused if the data is further down
    Exact
};

/// Opens a path once, "-" being an archive on standard input, and tells what it was taken for. An archive that can only
/// be read in part is told as a failure, and opened. An error is left to the caller.
core::Result<core::Opened> openOnce(Session& session, const std::string& path, PathUse use = PathUse::Read);
/// The same for a path that must hold data; a failure is told and gives nothing.
std::optional<OpenedPath> openTarget(Session& session, const std::string& path, PathUse use = PathUse::Read);

/// Returns the partition that an option names. A shell completes it to a path, such as "kafka-1/orders-0/".
std::string partitionNameIn(std::string value);

/// The paths of the log dirs that were found, for a message.
std::string logDirPaths(const core::Opened& opened);

/// For commands that take files: anything else is refused, which is told.
bool refuseManyFiles(Session& session, const OpenedPath& path);

/// For commands that write: an archive is refused, which is told.
bool refuseArchive(Session& session, const OpenedPath& path);

/// The path of the file in its directory.
std::string filePathOf(const core::Opened& opened);

struct Target {
    core::PartitionDir partition;
    std::vector<core::Segment> segments; // those that the path names: all of the partition, or one file of it
    std::string file = {};               // when the path is a file
    std::string path = {};               // with several paths: as it was given, escaped
    std::string dir = {};                // under a log dir: the partition dir's name, escaped

    /// The beginning of a row.
    core::RowOrigin origin(core::Offset segment) const;
    /// The JSON members `path` and `dir`, where they apply.
    void writeOrigin(core::JsonWriter& json) const;
    /// For people: what stands above the rows of this target; empty where there is only one.
    std::string heading() const;
    std::uint64_t logBytes() const;
    /// False for a file that a broker would not read as a segment, such as a .log.deleted.
    bool isPartOfLog() const;
    /// Answers for people only count these, because __consumer_offsets alone can have 50 of them.
    bool isEmptyPartOfLogDir() const { return !dir.empty() && segments.size() <= 1 && logBytes() == 0; }
    /// The row that it belongs to in a table of topics. A -delete, -stray or -future directory has its own.
    std::string topicOrDir() const;
};

/// Calls `action` for each partition of each path until it returns false. Failures are told, the rest goes on.
/// A file that holds no batches is a failure when `batchesWanted`.
void forEachTarget(Session& session, bool batchesWanted, const std::function<bool(const Target&)>& action);

} // namespace app
