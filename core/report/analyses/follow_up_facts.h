#pragma once
// A follow-up as a small table: which records, when they were written, who may lack them, and what to do.

#include "core/diagnosis/follow_up/follow_up.h"
#include "core/storage/segment/partition.h"

namespace core {

/// The offsets whose records are still in the log. Those of lost records can belong to newer ones by now.
OffsetSet keptOffsetsOf(const FollowUp& followUp);

/// Records in valid batches, by what they are to a consumer.
struct RecordKinds {
    std::int64_t delivered = 0; // outside a transaction, or committed
    std::int64_t aborted = 0;
    std::int64_t undecided = 0;
    std::int64_t markers = 0;
};

/// Reads the segments that have these offsets. Nothing if they are too large for a remark, or cannot be read.
std::optional<RecordKinds> countRecordKinds(const PartitionDir& partition, const OffsetSet& offsets,
                                            const RunContext& context);

struct FollowUpFact {
    Text name = {};
    Text value = {};
    Text remark = {};
    std::vector<Text> groups = {}; // those that `value` names
    // Of the records that `value` names. The last is unknown if they have an open end.
    std::optional<TimestampMs> firstWritten = {};
    std::optional<TimestampMs> lastWritten = {};
};

/// `kept` is about keptOffsetsOf().
std::vector<FollowUpFact> followUpFacts(const FollowUp& followUp, const std::optional<RecordKinds>& kept);

} // namespace core
