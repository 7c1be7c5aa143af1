#pragma once
// What a path on disk names, decided by content and name (spec: files 7), never by an option.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/run_context.h"
#include "core/base/text.h"
#include "core/io/directory.h"
#include "core/storage/input/foreign_layout.h"

namespace core {

/// Said of an archive that was opened in place of a directory.
struct OpenedArchive {
    std::string name = {};            // without its directories
    std::vector<Text> notes = {};     // what is not shown of it, and why
    std::optional<Error> damage = {}; // why not all of it could be read
    bool isCollected = false;         // by the collector, or in several rounds with file lists
};

class LogDirSet;

struct Opened {
    enum class What : std::uint8_t { LogDir, PartitionDir, File };
    What what = What::LogDir;
    std::shared_ptr<const Directory> directory;
    std::string partitionDir = {}; // PartitionDir, and File inside one: its name in the directory
    std::string file = {};         // File: its name in partitionDir, or in the root when partitionDir is empty
    std::shared_ptr<const OpenedArchive> archive = {}; // null: on disk

    /// Where the data is, relative to the given path (open_input.h). With Nothing, `directory` is empty.
    enum class Match : std::uint8_t { Exact, Renamed, Below, Nothing };
    Match match = Match::Exact;
    Text takenAs = {};                             // one line for the user; empty if the path speaks for itself
    std::shared_ptr<const LogDirSet> logDirs = {}; // of an input with several; `directory` is this or a member
    std::shared_ptr<const Directory> surroundings = {}; // the folder or archive in which the data was searched
    ForeignLayout layout = ForeignLayout::None;         // with Match::Nothing: what is there instead
};

/// Opens a log dir, a partition dir or one file of it, on disk or in an archive (open_archive.h). A directory that
/// holds segment files is a partition dir, one with root files or with such directories in it is a log dir; an empty
/// one is whatever its name says. A partition dir brings its parent along when that has root files. A file that is no
/// file of Kafka's by its name is an archive when its content is. Errors: Io when it cannot be read; for archives also
/// those of readArchive(). The context is for what has to be unpacked.
Result<Opened> openPath(const std::string& path, const RunContext& context = {});

/// Opens the archive or paste that a pipe or another descriptor gives; it is read to its end. `name` is for people.
Result<Opened> openStream(int fd, const std::string& name, const RunContext& context = {});

/// openPath() would open it as an archive.
bool isArchive(const std::string& path);

} // namespace core
