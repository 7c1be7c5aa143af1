#pragma once
// What the checks of this folder know about one partition.

#include "core/case/commands/command.h"
#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/topics/topic_checks.h"
#include "core/format/values/schema_decoder.h"
#include "core/records/statistics/group_table.h"

namespace core {

struct TopicContext {
    CheckContext& check;
    const RunContext& run;
    const LocalReplicas& replicas;
    const GroupTable& groups;
    const PartitionDir& partition;
    PartitionKey key;
    std::span<const GroupPosition> positions; // of the groups that have an offset in this partition
    CleanupPolicy policy;
    Offset start;                                      // the first offset that a consumer can fetch
    std::optional<Offset> end;                         // the log end offset, if it can be read
    std::uint64_t sampleBytes;                         // what one check may decode
    const GroupOffset* furthestBehind = nullptr;       // see the function of that name
    std::map<std::string, TopicSize>* sizes = nullptr; // by topic, once they were needed
    std::optional<Offset> loggedCut = {};              // see LoggedCuts

    FindingDraft draft(std::string_view id, Severity severity) const { return check.draft(id, severity, nullptr, {}); }
    std::optional<TimestampMs> lastRecordTime() const;
    /// The topic's number of partitions by the cluster metadata, or else the least that the local replicas show.
    std::size_t partitionCount() const;
    /// The number of replicas of this partition; nothing if the cluster metadata does not tell.
    std::optional<std::int64_t> replicaCount() const;
    /// Reads the first data records, within `sampleBytes`.
    RangeRead sample(const RangeSink& sink) const;
    /// `target`: "--to-earliest".
    Command resetCommand(const Group& group, const std::string& target) const;
};

/// Whether the log has reached `offset` by now. The files of a running broker are `frozen` as they were listed, and its
/// groups can have been read later than that.
bool hasGrownTo(const TopicContext& topic, Offset offset);

void checkGroupOffsets(const TopicContext& topic);
/// The same for the position of Graylog, if the partition is its journal.
void checkGraylogCommit(const TopicContext& topic);
/// For a partition of __consumer_offsets or __share_group_state.
void checkStoredGroups(const TopicContext& topic);
/// Returns whether the topic has a known owner.
bool checkTopicOwner(const TopicContext& topic);
void checkValueFormats(const TopicContext& topic, const SchemaDecoder& schemas);
/// `owned`: ordinary waiting for the cleaner is not reported, because the owner expects it.
void checkCompaction(const TopicContext& topic, bool owned);
/// Reads all of `found` before it reports.
void checkBlockedGroups(const TopicContext& topic, const std::vector<Finding>& found);
void checkMinIsr(const TopicContext& topic);
void checkSeemsEmpty(const TopicContext& topic);
/// Where the records of a healthy topic have gone.
void checkRemovedRecords(const TopicContext& topic, const Account& account);
void checkSkew(const TopicContext& topic);
/// The position with the largest lag in one log dir; null if none is worth a word.
const GroupOffset* furthestBehind(const GroupPositions& positions, const OffsetCheckpoint& highWatermarks);
/// Reads all of `found` before it reports.
void checkGroupProgress(const TopicContext& topic, const std::vector<Finding>& found);
/// Why data stays although the settings seem to remove it.
void checkKeptData(const TopicContext& topic);
void checkMovedKeys(const TopicContext& topic);

} // namespace core
