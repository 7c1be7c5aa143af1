#include "core/report/command_output/info_rows.h"

#include "core/base/escape.h"
#include "core/diagnosis/offsets/log_beginning.h"
#include "core/format/content_kind.h"
#include "core/records/statistics/first_record.h"

namespace core {

namespace {

std::optional<std::uint64_t> sizeOf(const std::optional<DirEntry>& entry)
{
    return entry ? std::optional(entry->size) : std::nullopt;
}

void writeSegment(JsonWriter& json, const PartitionDir& partition, const Segment& segment, const SegmentGlance& glance)
{
    json.beginObject();
    json.member("base", segment.base.value);
    json.member("nextBase", valueOf(segment.nextBase));
    json.member("size", segment.log.size);
    json.member("allocated", segment.log.allocated);
    json.member("indexSize", sizeOf(segment.index));
    json.member("timeIndexSize", sizeOf(segment.timeIndex));
    json.member("txnIndexSize", sizeOf(segment.txnIndex));
    json.member("snapshotSize", sizeOf(segment.snapshot));
    json.member("offsetEntries", glance.offsetEntries);
    json.member("offsetZeroTail", glance.offsetZeroTail);
    json.member("timeEntries", glance.timeEntries);
    json.member("timeZeroTail", glance.timeZeroTail);
    json.member("txnEntries", glance.txnEntries);
    json.member("firstTimestamp", valueOf(firstRecordTime(partition, segment, glance)));
    json.member("lastTimestamp", valueOf(glance.lastTimestamp));
    json.member("modifiedMs", segment.log.mtimeMs);
    json.endObject();
}

bool belongsToSegment(const PartitionDir& partition, const NamedFile& file)
{
    switch (file.name.kind) {
    case FileKind::Log:
    case FileKind::OffsetIndex:
    case FileKind::TimeIndex:
    case FileKind::TxnIndex:
    case FileKind::ProducerSnapshot:
        break;
    default:
        return false;
    }
    return file.name.state == FileState::Live && file.name.canonical && file.name.base &&
           partition.segment(*file.name.base) != nullptr;
}

void writeFiles(JsonWriter& json, const PartitionDir& partition)
{
    json.key("otherFiles").beginArray();
    for (const NamedFile& file : partition.files) {
        if (!belongsToSegment(partition, file)) {
            json.beginObject();
            writeFileInfo(json, file.entry, file.name);
            json.endObject();
        }
    }
    json.endArray();
    json.key("otherEntries").beginArray();
    for (const DirEntry& entry : partition.oddEntries) {
        json.value(escapeName(entry.name));
    }
    json.endArray();
}

void writeEpochs(JsonWriter& json, const PartitionDir& partition)
{
    json.key("leaderEpochs");
    if (!partition.leaderEpochs) {
        json.null();
        return;
    }
    json.beginArray();
    for (const EpochEntry& entry : partition.leaderEpochs->entries) {
        json.beginObject();
        json.member("epoch", entry.epoch);
        json.member("startOffset", entry.startOffset.value);
        json.endObject();
    }
    json.endArray();
}

const std::string* propertyOf(const RootState& root, const char* name)
{
    return root.meta ? root.meta->find(name) : nullptr;
}

void writeProperty(JsonWriter& json, const char* member, const std::string* value)
{
    json.member(member, value != nullptr ? std::optional(escapeName(*value)) : std::nullopt);
}

} // namespace

std::optional<std::string> shownTopicIdOf(const PartitionDir& partition)
{
    if (!partition.metadata || partition.metadata->topicId.empty()) {
        return std::nullopt;
    }
    return escapeName(partition.metadata->topicId);
}

std::uint64_t indexBytes(const PartitionDir& partition, std::uint64_t DirEntry::*measure)
{
    std::uint64_t bytes = 0;
    for (const Segment& segment : partition.segments) {
        for (const std::optional<DirEntry>* entry : {&segment.index, &segment.timeIndex, &segment.txnIndex}) {
            bytes += *entry ? (**entry).*measure : 0;
        }
    }
    return bytes;
}

PartitionInfo lookAt(const PartitionDir& partition)
{
    PartitionInfo info;
    info.partition = &partition;
    for (const Segment& segment : partition.segments) {
        info.glances.push_back(glanceSegment(partition, segment));
    }
    info.logEnd = glanceLogEnd(partition);
    const Beginning beginning = beginningOf(partition, gapCausesOf(partition, {}, nullptr));
    const bool tiered = !beginning.ranges.empty() && beginning.ranges.front().state == OffsetState::Tiered;
    info.logStart = tiered ? beginning.logStart : partition.logStart();
    return info;
}

void writePartitionInfo(JsonWriter& json, const PartitionInfo& info)
{
    const PartitionDir& partition = *info.partition;
    const std::optional<PartitionDirName>& name = partition.name;
    json.member("topic", name ? std::optional(escapeName(name->topic)) : std::nullopt);
    json.member("partition", name ? std::optional(name->partition) : std::nullopt);
    json.member("state", name ? std::optional(partitionDirStateName(name->state)) : std::nullopt);
    json.member("topicId", shownTopicIdOf(partition));
    json.member("logStartOffset", valueOf(info.logStart));
    json.member("logEndOffset", valueOf(info.logEnd));
    json.member("recoveryPoint", valueOf(partition.recoveryPoint));
    json.member("highWatermark", valueOf(partition.highWatermark));
    json.member("logStartCheckpoint", valueOf(partition.logStartCheckpoint));
    json.member("cleanerOffset", valueOf(partition.cleanerPoint));
    writeEpochs(json, partition);
    json.member("logBytes", partition.logBytes());
    json.member("indexBytes", indexBytes(partition));
    json.member("indexAllocated", indexBytes(partition, &DirEntry::allocated));
    json.key("segments").beginArray();
    for (std::size_t i = 0; i < partition.segments.size(); ++i) {
        writeSegment(json, partition, partition.segments[i], info.glances[i]);
    }
    json.endArray();
    writeFiles(json, partition);
}

void writeRootInfo(JsonWriter& json, const RootState& root)
{
    json.member("rootFiles", root.known);
    writeProperty(json, "clusterId", propertyOf(root, "cluster.id"));
    const std::string* node = propertyOf(root, "node.id");
    writeProperty(json, "nodeId", node != nullptr ? node : propertyOf(root, "broker.id"));
    writeProperty(json, "directoryId", propertyOf(root, "directory.id"));
    json.member("cleanShutdown", root.known ? std::optional(root.cleanMarker) : std::nullopt);
    json.member("brokerEpoch", root.marker ? root.marker->brokerEpoch : std::nullopt);
    json.member("lock", root.known ? std::optional(lockStateName(root.lock)) : std::nullopt);
}

void writeFileInfo(JsonWriter& json, const DirEntry& entry, const FileName& name)
{
    json.member("file", escapeName(entry.name));
    json.member("kind", kindName(name.kind));
    json.member("state", fileStateName(name.state));
    json.member("base", valueOf(name.base));
    json.member("size", entry.size);
    json.member("allocated", entry.allocated);
    json.member("modifiedMs", entry.mtimeMs);
}

ContentVerdict judgeContent(const FileName& name, Bytes file)
{
    ContentVerdict verdict;
    verdict.kind = kindOfContent(file);
    if (verdict.kind) {
        verdict.fits = fitsContent(name.kind, *verdict.kind);
        verdict.rightName = nameForContent(*verdict.kind, file);
    }
    return verdict;
}

void writeContentVerdict(JsonWriter& json, const ContentVerdict& verdict)
{
    json.member("content", verdict.kind ? std::optional(kindName(*verdict.kind)) : std::nullopt);
    json.member("contentFits", verdict.kind ? std::optional(verdict.fits) : std::nullopt);
    json.member("rightName", verdict.kind ? std::optional(verdict.rightName) : std::nullopt);
}

std::string_view fileStateName(FileState state)
{
    switch (state) {
    case FileState::Live:
        break;
    case FileState::Deleted:
        return "deleted";
    case FileState::Cleaned:
        return "cleaned";
    case FileState::Swap:
        return "swap";
    case FileState::Temporary:
        return "temporary";
    case FileState::Partial:
        return "partial";
    }
    return "live";
}

std::string_view partitionDirStateName(PartitionDirState state)
{
    switch (state) {
    case PartitionDirState::Live:
        break;
    case PartitionDirState::Delete:
        return "delete";
    case PartitionDirState::Future:
        return "future";
    case PartitionDirState::Stray:
        return "stray";
    }
    return "live";
}

std::string_view lockStateName(LockState state)
{
    switch (state) {
    case LockState::Absent:
        return "absent";
    case LockState::Free:
        return "free";
    case LockState::Held:
        return "held";
    case LockState::Unknown:
        break;
    }
    return "unknown";
}

} // namespace core
