#pragma once
// Collects the history of the topics while the metadata log is read for the cluster state (cluster_reader.cpp).

#include <deque>
#include <functional>

#include "core/base/file_content.h"
#include "core/format/index.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/internal_topics/topic_history.h"

namespace core {

/// The names and settings of the topics at one offset of the log.
struct KnownTopics {
    std::map<std::string, std::string> namesById = {};
    std::map<ConfigScope, RetentionConfig> configs = {};

    /// Takes a record of a snapshot.
    void add(Bytes value);
};

class MetadataHistory {
public:
    /// Returns the newest snapshot that ends at or before an offset, or nothing if there is none.
    using SnapshotReader = std::function<std::optional<KnownTopics>(Offset)>;

    /// Takes each data record of the log, in order. Most are passed over by their type alone.
    void add(Offset offset, TimestampMs time, Bytes value);
    /// `current` is the state after the last record.
    TopicHistory finish(const ClusterState& current, const SnapshotReader& snapshotBefore) const;

    /// What a record says by itself. A deletion has no name, and a change only the new value of one setting.
    struct Entry {
        TopicEvent::Kind kind = TopicEvent::Kind::Changed;
        Offset offset = {};
        TimestampMs time = {};
        ConfigScope scope = {};
        std::string topicId = {};
        std::string setting = {};
        std::string value = {};
    };

private:
    std::deque<Entry> entries_;
    bool inTransaction_ = false;
};

/// Bytes of a segment that begin with a batch.
struct BusyBytes {
    std::uint64_t from = 0;
    std::uint64_t to = 0;
};

/// Returns the parts of a segment that hold more than NoOpRecords, going by its offset index. They are the newest that
/// fit into `budgetBytes`, oldest first, and the budget is reduced by them.
std::vector<BusyBytes> busyBytesOf(const OffsetIndexView& index, std::uint64_t logBytes, std::uint64_t& budgetBytes);

} // namespace core
