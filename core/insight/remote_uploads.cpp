#include "core/insight/remote_uploads.h"

#include <algorithm>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/format/uuid.h"
#include "core/insight/record_range.h"
#include "core/payload/internal_record.h"

namespace core {

namespace {

struct UploadEvents {
    static constexpr std::size_t kMaxEntries = 200'000; // bounds memory
    enum State : std::uint8_t { CopyStarted, CopyFinished };

    RemoteUploads::ByPartition uploaded;
    std::map<std::string, Offset> started; // end offsets by remote segment id; later events do not repeat them

    bool apply(const Record& record)
    {
        const InternalRecord event = readInternalRecord(InternalTopic::RemoteLogMetadata, record.key, record.value);
        const PayloadValue* const segment = event.value ? event.value->root.find("RemoteLogSegmentId") : nullptr;
        if (segment == nullptr) {
            return event.value || event.tombstone;
        }
        const PayloadValue& owner = segment->at("TopicIdPartition");
        Offset& highest =
            uploaded.try_emplace({uuidText(owner.at("Id").bytes), owner.at("Partition").number}, Offset{-1})
                .first->second;
        const std::string id(segment->at("Id").text());
        const std::int64_t state = event.value->root.at("RemoteLogSegmentState").number;
        if (const PayloadValue* const end = event.value->root.find("EndOffset")) {
            started[id] = Offset{end->number};
        }
        if (state != CopyStarted) {
            if (const auto upload = started.extract(id); upload && state == CopyFinished) {
                highest = std::max(highest, upload.mapped());
            }
        }
        return started.size() + uploaded.size() <= kMaxEntries;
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
        if (event.at("RemoteLogSegmentState").number != UploadEvents::CopyFinished) {
            finished.stored.erase(id);
            return;
        }
        if (const auto upload = started.extract(id)) {
            finished.end = std::max(finished.end, upload.mapped().end);
            Offset to = upload.mapped().end;
            for (auto each = upload.mapped().starts.rbegin(); each != upload.mapped().starts.rend(); ++each) {
                const auto [epoch, start] = *each;
                finished.stored.insert({id, {epoch, start, std::exchange(to, start)}});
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

/// From offset 0 up to its high watermark. Only then does a missing event prove that there was none.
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
            if (root && hasAllRecords(partition, *root.value())) {
                read_.insert(partition.dir);
            }
            for (const auto& [key, offset] : events.uploaded) {
                Offset& known = uploaded_.try_emplace(key, offset).first->second;
                known = std::max(known, offset);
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
        if (readUploadEvents(each, context.withoutProgress(), events) && !events.finished.starts.empty()) {
            return std::move(events.finished);
        }
    }
    return {};
}

} // namespace core
