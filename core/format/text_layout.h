#pragma once
// What stands in the text files, field by field. Their positions come from line ends and white space.

#include <array>

#include "core/format/layout.h"

namespace core {

inline constexpr auto kCheckpointFrame = std::to_array<FieldSpec>({
    {"version", FieldType::Utf8, kAfterPrevious, FieldKind::MagicAttributes, "",
     TR("First line: version of the file, 0."), "files 4.1"},
    {"entryCount", FieldType::Utf8, kAfterPrevious, FieldKind::Count, unit::kEntries,
     TR("Second line: the number of entries that follow. A file that ends before this line is valid and "
        "empty. If the count is wrong, the broker treats the file as malformed."),
     "files 4.1"},
});

inline constexpr auto kOffsetCheckpointLine = std::to_array<FieldSpec>({
    {"topic", FieldType::Utf8, kAfterPrevious, FieldKind::Frame, "", TR("Name of the topic."), "files 4.3"},
    {"partition", FieldType::Utf8, kAfterPrevious, FieldKind::Frame, "", TR("Partition number."), "files 4.3"},
    {"offset", FieldType::Utf8, kAfterPrevious, FieldKind::IndexEntry, unit::kOffset,
     TR("The checkpointed offset: recovery point, log start offset, high watermark or first dirty "
        "offset, depending on the file."),
     "files 4.4"},
});

inline constexpr auto kLeaderEpochLine = std::to_array<FieldSpec>({
    {"epoch", FieldType::Utf8, kAfterPrevious, FieldKind::Epoch, "", TR("A leader epoch; increases from line to line."),
     "files 4.2"},
    {"startOffset", FieldType::Utf8, kAfterPrevious, FieldKind::IndexEntry, unit::kOffset,
     TR("First offset that was written in the epoch; increases from line to line."), "files 4.2"},
});

inline constexpr auto kPartitionMetadataLines = std::to_array<FieldSpec>({
    {"version", FieldType::Utf8, kAfterPrevious, FieldKind::MagicAttributes, "",
     TR("Version of the file, currently 0. Higher versions are also accepted."), "files 4.5"},
    {"topic_id", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "",
     TR("Id of the topic, 22 characters of base64. The broker rejects the replica if the topic has a "
        "different id in the cluster."),
     "files 4.5"},
});

inline constexpr auto kMetaPropertiesLines = std::to_array<FieldSpec>({
    {"version", FieldType::Utf8, kAfterPrevious, FieldKind::MagicAttributes, "",
     TR("Version of the file: 0 with ZooKeeper, 1 with KRaft."), "files 4.7"},
    {"broker.id", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "",
     TR("Id of the broker that the directory belongs to, in version 0."), "files 4.7"},
    {"node.id", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "",
     TR("Id of the node that the directory belongs to. A node with a different id refuses to start."), "files 4.7"},
    {"cluster.id", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "",
     TR("Id of the cluster. A node from a different cluster refuses to start with this directory."), "files 4.7"},
    {"directory.id", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "",
     TR("Id of this directory, since Kafka 3.7. The controller tracks the directory of each replica."), "files 4.7"},
});

inline constexpr auto kJsonMembers = std::to_array<FieldSpec>({
    {"clusterId", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "", TR("Id of the cluster; empty in practice."),
     "files 5.1"},
    {"leaderId", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "",
     TR("Node id of the metadata log leader known to this node; -1 for none."), "files 5.1"},
    {"leaderEpoch", FieldType::Utf8, kAfterPrevious, FieldKind::Epoch, "",
     TR("Newest leader epoch that this node has seen."), "files 5.1"},
    {"votedId", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "",
     TR("Node id of the candidate that this node voted for in the epoch; -1 for none. Stored so that "
        "the node cannot vote twice."),
     "files 5.1"},
    {"votedDirectoryId", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "",
     TR("Directory id of that candidate, in version 1."), "files 5.1"},
    {"appliedOffset", FieldType::Utf8, kAfterPrevious, FieldKind::IndexEntry, unit::kOffset, TR("0 in practice."),
     "files 5.1"},
    {"currentVoters", FieldType::Utf8, kAfterPrevious, FieldKind::Producer, "",
     TR("Node ids of the controllers that may vote, in version 0."), "files 5.1"},
    {"data_version", FieldType::Utf8, kAfterPrevious, FieldKind::MagicAttributes, "",
     TR("Version of the data: 0, or 1 with a dynamic quorum."), "files 5.1"},
    {"version", FieldType::Utf8, kAfterPrevious, FieldKind::MagicAttributes, "",
     TR("Version of the clean shutdown file; 0."), "files 4.6"},
    {"brokerEpoch", FieldType::Utf8, kAfterPrevious, FieldKind::Epoch, "",
     TR("Broker epoch at the time of the clean shutdown. For log recovery, only the existence of the file matters."),
     "files 4.6"},
});

} // namespace core
