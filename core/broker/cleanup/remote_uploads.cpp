// __remote_log_metadata has one event for each change of a remote segment: its copy starts, its copy finishes, its
// deletion starts, its deletion finishes. Only the first event has the offsets and leader epochs, so it is kept until
// the second shows that the upload succeeded.
//
// The topic is replayed in two ways. UploadEvents keeps a few offsets for every partition. EpochEvents keeps the leader
// epochs of every remote segment, but only for one partition.

#include "core/broker/cleanup/remote_uploads.h"

#include <algorithm>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/format/uuid.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

/// Follows each remote segment through its states. The two that are not named here belong to its deletion.
struct UploadEvents {
    static constexpr std::size_t kMaxEntries = 200'000; // bounds memory
    enum State : std::uint8_t { CopyStarted, CopyFinished };

    struct RemoteSegment {
        const RemoteUploads::ByPartition::key_type* partition = nullptr; // a key of `uploaded`
        Offset first = {};
        Offset last = {};
    };

    RemoteUploads::ByPartition uploaded;
    // By remote segment id, because only the first event of a segment has its offsets.
    std::map<std::string, RemoteSegment> started;
    std::map<std::string, RemoteSegment> stored;
    RemoteUploads::ByPartition deletedEnds; // after the highest offset of a deleted segment
    bool followsDeletions = true;           // false once there are too many stored segments

    /// False if the record cannot be decoded or there are too many entries. Events about no segment are skipped.
    bool apply(const Record& record)
    {
        const InternalRecord event = readInternalRecord(InternalTopic::RemoteLogMetadata, record.key, record.value);
        const PayloadValue* const segment = event.value ? event.value->root.find("RemoteLogSegmentId") : nullptr;
        // A record with neither a decoded value nor a null one could not be read.
        if (segment == nullptr) {
            return event.value || event.tombstone;
        }

        const PayloadValue& owner = segment->at("TopicIdPartition");
        auto& [partition, highest] =
            *uploaded.try_emplace({uuidText(owner.at("Id").bytes), owner.at("Partition").number}, Offset{-1}).first;
        const std::string id(segment->at("Id").text());
        const std::int64_t state = event.value->root.at("RemoteLogSegmentState").number;
        if (const PayloadValue* const end = event.value->root.find("EndOffset")) {
            started[id] = {&partition, Offset{event.value->root.at("StartOffset").number}, Offset{end->number}};
        }

        if (state == CopyFinished) {
            if (const auto upload = started.extract(id)) {
                highest = std::max(highest, upload.mapped().last);
                store(id, upload.mapped());
            }
        } else if (state != CopyStarted) { // a broker stops serving a segment as soon as its deletion starts
            started.erase(id);
            if (const auto deleted = stored.extract(id)) {
                deletedEnds[partition] = std::max(deletedEnds[partition], deleted.mapped().last + 1);
            }
        }
        return started.size() + uploaded.size() <= kMaxEntries;
    }

    void store(const std::string& id, const RemoteSegment& segment)
    {
        followsDeletions = followsDeletions && stored.size() < kMaxEntries;
        if (followsDeletions) {
            stored[id] = segment;
        } else {
            stored.clear();
            deletedEnds.clear();
        }
    }

    /// Segments of different leaders overlap, so one that is still stored can have offsets of a deleted one.
    RemoteUploads::ByPartition deletedBelow() const
    {
        RemoteUploads::ByPartition below = deletedEnds;
        for (const auto& [id, segment] : stored) {
            if (const auto found = below.find(*segment.partition); found != below.end()) {
                found->second = std::min(found->second, segment.first);
            }
        }
        return below;
    }
};

/// Collects the epochs of one partition's uploads.
struct EpochEvents {
    std::string topicId;
    std::int64_t partition = 0;
    UploadedEpochs finished = {};
    std::map<std::string, UploadedEpochs> started = {}; // by remote segment id

    bool apply(const Record& record)
    {
        const InternalRecord event = readInternalRecord(InternalTopic::RemoteLogMetadata, record.key, record.value);
        const PayloadValue* const id = event.value ? event.value->root.find("RemoteLogSegmentId") : nullptr;
        if (id == nullptr) {
            return event.value || event.tombstone;
        }
        const PayloadValue& owner = id->at("TopicIdPartition");
        if (uuidText(owner.at("Id").bytes) == topicId && owner.at("Partition").number == partition) {
            take(std::string(id->at("Id").text()), event.value->root);
        }
        return started.size() + finished.starts.size() + finished.stored.size() <= UploadEvents::kMaxEntries;
    }

    void take(const std::string& id, const PayloadValue& event)
    {
        if (const PayloadValue* const epochs = event.find("SegmentLeaderEpochs")) {
            started[id] = {{}, Offset{event.at("EndOffset").number} + 1};
            for (const PayloadValue& entry : epochs->of) {
                started[id].starts[static_cast<std::int32_t>(entry.at("LeaderEpoch").number)] = {
                    entry.at("Offset").number};
            }
        }

        // In any other state the segment is not served: its copy is unfinished, or its deletion has begun.
        if (event.at("RemoteLogSegmentState").number != UploadEvents::CopyFinished) {
            finished.stored.erase(id);
            return;
        }
        if (const auto upload = started.extract(id)) {
            finished.end = std::max(finished.end, upload.mapped().end);
            // Each epoch ends where the next one starts, so go from the last to the first.
            Offset to = upload.mapped().end;
            for (auto each = upload.mapped().starts.rbegin(); each != upload.mapped().starts.rend(); ++each) {
                const auto [epoch, start] = *each;
                finished.stored.insert({id, {.epoch = epoch, .from = start, .to = to}});
                to = start;
                Offset& lowest = finished.starts.try_emplace(epoch, start).first->second;
                lowest = std::min(lowest, start);
            }
        }
    }
};

std::vector<PartitionDir> metadataPartitionsIn(const std::shared_ptr<const Directory>& logDir)
{
    std::vector<PartitionDir> partitions;
    const Result<std::vector<DirEntry>> entries = logDir->names("");
    for (const DirEntry& entry : entries ? entries.value() : std::vector<DirEntry>()) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(entry.name);
        if (!name || name->topic != kRemoteLogMetadataTopic || name->state != PartitionDirState::Live) {
            continue;
        }
        if (auto partition = glancePartition(logDir, entry.name, std::make_shared<const RootState>())) {
            partitions.push_back(std::move(partition).value());
        }
    }
    return partitions;
}

/// Whether the partition reaches from offset 0 to its high watermark. Only then does a missing event prove that there
/// was none.
bool hasAllRecords(const PartitionDir& partition, const RootState& root)
{
    if (partition.segments.empty() || partition.segments.front().base != Offset{0}) {
        return false;
    }
    const auto committed = root.highWatermarks.find(partition.name->topic, partition.name->partition);
    return committed && glanceLogEnd(partition) >= committed;
}

/// False if any record is unreadable, because it may be the latest upload.
template <class Events>
bool readUploadEvents(const PartitionDir& partition, const RunContext& context, Events& events)
{
    const RangeRead read = readRecordRange(
        partition, {}, context, [&](const BatchHeader&, const Record& record) { return events.apply(record); });
    return read.complete && read.intact;
}

} // namespace

void RemoteUploads::read(const std::shared_ptr<const Directory>& logDir, const RunContext& context)
{
    const std::vector<PartitionDir> partitions = metadataPartitionsIn(logDir);
    const Result<std::shared_ptr<const RootState>> root = partitions.empty() ? Error{} : readRoot(*logDir);
    for (const PartitionDir& partition : partitions) {
        if (UploadEvents events; readUploadEvents(partition, context, events)) {
            // A replica that lacks records still proves the uploads that it has. Only isComplete() needs them all.
            if (root && hasAllRecords(partition, *root.value())) {
                read_.insert(partition.dir);
            }
            for (const auto& [key, offset] : events.uploaded) {
                Offset& known = uploaded_.try_emplace(key, offset).first->second;
                known = std::max(known, offset);
            }
            for (const auto& [key, offset] : events.deletedBelow()) { // a replica that lags knows of fewer
                deletedBelow_[key] = std::max(deletedBelow_[key], offset);
            }
        }
    }
}

void RemoteUploads::readAll(const RunContext& context)
{
    if (std::exchange(isRead_, true)) {
        return;
    }
    for (const auto& logDir : logDirs_) {
        read(logDir, context.withoutProgress());
    }
}

bool RemoteUploads::isComplete(const RunContext& context)
{
    const std::lock_guard lock(mutex_);
    readAll(context);
    return partitions_ > 0 && read_.size() >= partitions_;
}

std::optional<Offset> RemoteUploads::uploadedOffset(const PartitionDir& partition, const RunContext& context)
{
    if (!partition.name || !partition.metadata) {
        return std::nullopt;
    }
    const std::lock_guard lock(mutex_);
    readAll(context);
    const auto found = uploaded_.find({partition.metadata->topicId, partition.name->partition});
    return found == uploaded_.end() ? std::nullopt : std::optional(found->second);
}

Offset RemoteUploads::deletedBelow(const PartitionDir& partition, const RunContext& context)
{
    if (!partition.name || !partition.metadata) {
        return {};
    }
    const std::lock_guard lock(mutex_);
    readAll(context);
    const auto found = deletedBelow_.find({partition.metadata->topicId, partition.name->partition});
    return found == deletedBelow_.end() ? Offset{} : found->second;
}

std::vector<UploadedEpochs::Part> RemoteUploads::storedParts(const PartitionDir& partition, const RunContext& context)
{
    if (!partition.name || !partition.metadata) {
        return {};
    }
    const std::lock_guard lock(mutex_);
    const auto [parts, isNew] = stored_.try_emplace({partition.metadata->topicId, partition.name->partition});
    for (auto logDir = logDirs_.begin(); isNew && logDir != logDirs_.end(); ++logDir) {
        for (const auto& each : uploadedEpochs(*logDir, partition, context).stored) {
            parts->second.push_back(each.second);
        }
    }
    return parts->second;
}

UploadedEpochs uploadedEpochs(const std::shared_ptr<const Directory>& logDir, const PartitionDir& partition,
                              const RunContext& context)
{
    if (!partition.name || !partition.metadata) {
        return {};
    }
    for (const PartitionDir& each : metadataPartitionsIn(logDir)) {
        EpochEvents events{partition.metadata->topicId, partition.name->partition};
        // All events of one partition go to the same partition of the topic, so the first with any has them all.
        if (readUploadEvents(each, context.withoutProgress(), events) && !events.finished.starts.empty()) {
            return std::move(events.finished);
        }
    }
    return {};
}

} // namespace core
