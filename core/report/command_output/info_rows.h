#pragma once
// A glance at a partition, a log dir or a file, as JSON members (cli.md 2).

#include <vector>

#include "core/report/text/json_writer.h"
#include "core/storage/segment/partition.h"

namespace core {

/// A partition with the cheap facts of each of its segments.
struct PartitionInfo {
    const PartitionDir* partition = nullptr;
    std::vector<SegmentGlance> glances; // one a segment
    std::optional<Offset> logEnd = {};
    std::optional<Offset> logStart = {}; // as Kafka means it, so with tiered storage below the first segment
};
PartitionInfo lookAt(const PartitionDir& partition);
/// Escaped.
std::optional<std::string> shownTopicIdOf(const PartitionDir& partition);
std::uint64_t indexBytes(const PartitionDir& partition, std::uint64_t DirEntry::*measure = &DirEntry::size);

/// Members of an object: topic, partition, topic id, log start and end, checkpoints, segments, other files.
void writePartitionInfo(JsonWriter& json, const PartitionInfo& info);
/// Members about the root files of a log dir.
void writeRootInfo(JsonWriter& json, const RootState& root);
void writeFileInfo(JsonWriter& json, const DirEntry& entry, const FileName& name);

/// What a single file is by its content, beside what it is called.
struct ContentVerdict {
    std::optional<FileKind> kind = {}; // nothing: the content does not tell
    bool fits = true;                  // the name is one of that kind
    std::string rightName = {};
};
ContentVerdict judgeContent(const FileName& name, Bytes file);
/// Members: "content", "contentFits", "rightName".
void writeContentVerdict(JsonWriter& json, const ContentVerdict& verdict);

std::string_view fileStateName(FileState state);                 // "live" ...
std::string_view partitionDirStateName(PartitionDirState state); // "live" ...
std::string_view lockStateName(LockState state);                 // "absent" ...

} // namespace core
