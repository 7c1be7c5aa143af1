#pragma once
// The analyses of one partition. A sheet that is returned after a stop request is incomplete: discard it.

#include "core/report/analyses/sheet.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/internal_topics/internal_topic.h"
#include "core/storage/settings/settings.h"

namespace core {

struct SheetQuery {
    std::shared_ptr<const PartitionDir> partition = {};
    Settings settings = {};
    std::shared_ptr<const ClusterState> cluster = {}; // may be null
    std::optional<TimestampMs> now = {};              // nothing: the latest file time
    std::optional<Offset> offset = {};
    std::optional<TimestampMs> time = {};
};

/// With an `offset`, the answer is about that record.
Result<Sheet> retentionSheet(const SheetQuery& query, const RunContext& context);
/// With an `offset`, lists what a consumer meets from there on.
Result<Sheet> transactionsSheet(const SheetQuery& query, const RunContext& context);

/// Nothing unless stateSheet() can replay this partition.
std::optional<InternalTopic> replayedTopicOf(const PartitionDir& partition);
/// The state that an internal topic describes as of `time`, `offset` or its end.
Result<Sheet> stateSheet(const SheetQuery& query, const RunContext& context);

/// The most frequent keys among the newest records.
SheetTable frequentKeysTable(const PartitionDir& partition, const RunContext& context);

} // namespace core
