#include "core/storage/internal_topics/topic_names.h"

#include <algorithm>

#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/internal_topics/metadata_record.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

// The first row waits for the names. By default, Kafka keeps 100 MiB of the metadata log and its snapshots.
constexpr std::uint64_t kMostBytesReadForNames = std::uint64_t{512} << 20;
constexpr std::size_t kMostTopicNames = 500'000;

void addNameOfTopicRecord(ClusterState& names, const Record& record)
{
    const Bytes value = record.value.value_or(Bytes());
    if (readFrameStart(value).type != static_cast<std::int16_t>(MetadataKey::Topic)) {
        return;
    }
    const MetadataRecord topic = readMetadataRecord(value);
    if (topic.state == MetadataRecord::State::Read && names.topics.size() < kMostTopicNames) {
        const std::string id = topic.text("TopicId");
        names.topics.try_emplace(id, ClusterTopic{.name = topic.text("Name"), .id = id});
    }
}

void addNamesInFile(ClusterState& names, const FileContent& file, const RunContext& context)
{
    BatchDecoder decoder;
    const auto addName = [&names](const Record& record) {
        addNameOfTopicRecord(names, record);
        return true;
    };
    std::ignore = walkLog(file, {}, context, [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (batch.crcValid() && !batch.header.isControl()) {
                decoder.decode(file.bytes(), batch.header, addName);
            }
        }
        return true;
    });
}

} // namespace

std::shared_ptr<const ClusterState>
topicNamesFor(const PartitionDir& partition, std::shared_ptr<const ClusterState> cluster, const RunContext& context)
{
    if (!partition.name || partition.name->topic != kMetadataTopic) {
        return cluster;
    }

    // Files are named by their offsets, so this reads the newest first.
    const auto names = std::make_shared<ClusterState>();
    std::uint64_t bytesRead = 0;
    for (auto file = partition.files.rbegin(); file != partition.files.rend() && bytesRead < kMostBytesReadForNames;
         ++file) {
        if (file->name.kind != FileKind::Log && file->name.kind != FileKind::KraftSnapshot) {
            continue;
        }
        if (const Result<FileContent> content = openFile(partition, file->entry.name)) {
            addNamesInFile(*names, content.value(), context.withoutProgress());
            bytesRead += content.value().size();
        }
    }

    if (cluster != nullptr) {
        for (const auto& [id, topic] : cluster->topics) {
            names->topics.try_emplace(id, ClusterTopic{.name = topic.name, .id = id});
        }
    }
    return names;
}

} // namespace core
