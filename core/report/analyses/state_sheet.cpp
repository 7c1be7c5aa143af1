// stateSheet() shows what an internal topic describes at a point in its log:
//   1. replayLimit() turns the query's time or offset into an offset, and seekReplay() finds the last record up to it.
//   2. The topic is replayed from its start up to that record: __transaction_state here, groups in group_state.cpp,
//      and the cluster metadata in cluster_tables.cpp.
//   3. The sheet gets what all replays share: the last record, a warning about compaction, and the events.

#include "core/report/analyses/state_sheet.h"

#include <algorithm>
#include <map>

#include "core/base/hash.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

/// "orders-0, orders-1": the partitions that take part in a transaction, as many as fit in a cell.
std::string transactionPartitions(const PayloadValue& value)
{
    constexpr std::size_t kMaxBytes = 512;
    std::string names;
    for (const PayloadValue& topic : value.at("TransactionPartitions").of) {
        const PayloadValue& numbers = topic.at("PartitionIds");
        for (std::size_t i = 0; i < numbers.count && names.size() < kMaxBytes; ++i) {
            names.append(names.empty() ? "" : ", ")
                .append(topic.at("Topic").text())
                .append("-")
                .append(std::to_string(numbers.numberAt(i)));
        }
    }
    return names;
}

/// "Ongoing", or the number of a state that has no name.
std::string coordinatorStateName(const PayloadValue& value)
{
    const PayloadValue& status = value.at("TransactionStatus");
    const auto number = static_cast<std::size_t>(status.number);
    return number < status.field->names.size() ? status.field->names[number] : std::to_string(status.number);
}

/// Replays __transaction_state. The last record of each transactional ID is its row, and a tombstone removes it.
/// Removals and aborts are the events.
void addCoordinatorState(StateReplay& replay)
{
    std::map<std::pair<std::string, std::uint64_t>, SheetRow> rows; // the hash tells shortened ids apart
    bool complete = true;
    const bool intact = replay.read([&](const Record& record) {
        const InternalRecord decoded = readInternalRecord(InternalTopic::Transactions, record.key, record.value);
        if (!decoded.key || (!decoded.value && !decoded.tombstone)) {
            complete = false;
            return;
        }

        const TextArg id = cell::text(decoded.key->root.at("TransactionalId").text());
        const std::pair key(id.text, hashOf(*record.key));
        rows.erase(key);
        if (decoded.tombstone) {
            replay.addEvent(record.offset, record.timestamp, cell::record(decoded));
            return;
        }

        const PayloadValue& value = decoded.value->root;
        const std::string state = coordinatorStateName(value);
        if (state == "PrepareAbort") {
            replay.addEvent(record.offset, record.timestamp, cell::record(decoded));
        }

        // The limit bounds the memory. An ID that has a row was erased above, so only new IDs are turned away.
        if (rows.size() == 2 * SheetTable::kMaxRows) {
            complete = false;
            return;
        }
        SheetRow& row = rows[key] = replay.row(
            {id, arg::name(state), arg::number(value.at("ProducerId").number),
             arg::number(value.at("ProducerEpoch").number), arg::duration(value.at("TransactionTimeoutMs").number),
             cell::knownTime(TimestampMs{value.at("TransactionLastUpdateTimestampMs").number}),
             cell::text(transactionPartitions(value))},
            record.offset);
        const bool isUnfinished = state == "Ongoing" || state.starts_with("Prepare");
        row.tone = isUnfinished ? SheetTone::Info : SheetTone::Plain;
    });

    SheetTable table{"transactions",
                     TR("Transactional IDs"),
                     {TR("Transactional ID"), TR("State"), TR("Producer"), TR("Epoch"), TR("Timeout"),
                      TR("Last update"), TR("Partitions")}};
    std::uint64_t unfinished = 0;
    for (auto& [key, row] : rows) {
        unfinished += row.tone == SheetTone::Info ? 1U : 0U;
        table.add(std::move(row));
    }
    replay.sheet.tables.push_back(std::move(table));

    replay.sheet.answer = {
        cell::counted({TR_N("As of offset %1, the coordinator tracks %n transactional IDs, %2 of them "
                            "with an unfinished transaction."),
                       "As of offset %1, the coordinator tracks %n transactional ID. Unfinished transactions: %2."},
                      rows.size(), {cell::offset(replay.until), cell::count(unfinished)})};
    if (!intact || !complete) {
        replay.sheet.markIncomplete();
    }
}

/// Moves `at` to the last record at or below `limit`, and returns what that record says. Log compaction leaves gaps of
/// any width, so each attempt starts about eight times as far back as the one before.
Text seekReplay(const SheetQuery& query, Offset limit, const RunContext& context, SheetReplay& at)
{
    const PartitionDir& partition = *query.partition;
    const InternalDecoder decoder(partition.name->topic, query.cluster);
    const std::int64_t available = limit - partition.segments.front().base;
    Text last;
    at.offset = limit;
    for (std::int64_t back = 0;; back = back < available / 8 ? back * 8 + 1 : available) {
        readRecordRange(
            partition, {.from = limit + -back}, context, [&](const BatchHeader& batch, const Record& record) {
                if (record.offset > limit) {
                    at.next = record.offset;
                    return false;
                }
                at.offset = record.offset;
                at.time = record.timestamp;
                last = batch.isControl() ? sentence("%1", {cell::text(controlTypeName(
                                                              controlType(record.key.value_or(Bytes())).value_or(-1)))})
                                         : cell::record(*decoder.read(record.key, record.value));
                return true;
            });
        if (!last.empty() || back >= available) {
            return last;
        }
    }
}

/// The last offset to replay. For a time, that is the offset before the first record that is later.
Result<Offset> replayLimit(const SheetQuery& query, const RunContext& context)
{
    const Offset last = glanceLogEnd(*query.partition).value_or(Offset{}) + -1;
    if (!query.time) {
        return std::min(query.offset.value_or(last), last);
    }
    ASSIGN_OR_RETURN(const LookupResult later, findTimestamp(*query.partition, *query.time + 1, context));
    return later.truth ? later.truth->offset + -1 : last;
}

} // namespace

SheetRow StateReplay::row(std::vector<SheetCell> cells, std::optional<Offset> writtenAt, std::string group) const
{
    return {.cells = std::move(cells),
            .place = writtenAt ? std::optional(SheetPlace{writtenAt}) : std::nullopt,
            .marked = writtenAt == until,
            .group = std::move(group)};
}

void StateReplay::addEvent(Offset offset, TimestampMs time, const Text& what, const std::string& group)
{
    SheetRow event = row({cell::offset(offset), cell::knownTime(time), what}, offset, group);
    event.details = {what};
    events.add(std::move(event));
}

void StateReplay::reportProgress(Offset offset) const
{
    constexpr std::int64_t kInterval = 1024;
    if (const Offset first = query.partition->segments.front().base; offset.value % kInterval == 0) {
        context.report(static_cast<std::uint64_t>(offset - first), static_cast<std::uint64_t>(until - first));
    }
}

bool StateReplay::read(const std::function<void(const Record&)>& sink) const
{
    const RangeRead done =
        readRecordRange(*query.partition, {}, context, [&](const BatchHeader& batch, const Record& record) {
            if (record.offset <= until && !batch.isControl()) {
                reportProgress(record.offset);
                sink(record);
            }
            return record.offset <= until;
        });
    return done.intact;
}

std::optional<InternalTopic> replayedTopicOf(const PartitionDir& partition)
{
    const auto topic =
        partition.name && !partition.segments.empty() ? internalTopicOf(partition.name->topic) : std::nullopt;
    // readClusterState() finds the metadata log only under its usual name.
    const bool renamed = topic == InternalTopic::ClusterMetadata && partition.dir != kClusterMetadataDir;
    return renamed || topic == InternalTopic::RemoteLogMetadata ? std::nullopt : topic;
}

Result<Sheet> stateSheet(const SheetQuery& query, const RunContext& context)
{
    ASSIGN_OR_RETURN(const Offset limit, replayLimit(query, context));

    Sheet sheet{.replay = SheetReplay{query.partition->segments.front().base}};
    const Text last = seekReplay(query, limit, context, *sheet.replay);
    StateReplay replay{
        query, context, sheet, sheet.replay->offset, {"events", TR("Events"), {TR("Offset"), TR("Time"), TR("Event")}}};

    const std::optional<InternalTopic> topic = replayedTopicOf(*query.partition);
    if (topic == InternalTopic::Transactions) {
        addCoordinatorState(replay);
    } else if (topic != InternalTopic::ClusterMetadata) {
        addGroupState(replay);
    } else if (const Status added = addClusterState(replay); !added) {
        return added.error();
    }

    if (!last.empty()) {
        sheet.explanation = {sheet.replay->time.value < 0
                                 ? last
                                 : sentence(TR("Last record, written %1: %2"), {sheet.replay->time, last})};
        sheet.place = SheetPlace{replay.until};
    } else if (topic != InternalTopic::ClusterMetadata) {
        // The metadata log keeps its answer, because a snapshot can supply its state without any record.
        sheet.answer.front() = sentence(TR("The log has no records up to this point."));
    }

    // The cleaner checkpoint is the offset up to which the log is compacted. A replay to the end misses nothing.
    if (sheet.replay->next && replay.until + 1 < query.partition->cleanerPoint) {
        sheet.answer.push_back(
            sentence(TR("This part of the log is compacted, so values that were overwritten later are missing.")));
    }

    for (const SheetRow& event : replay.events.rows) {
        sheet.replay->events.push_back(*event.place->offset);
    }
    // Beside detail tables, the events are one more of those, so that they follow the selected group.
    std::vector<SheetTable>& tables = sheet.detailTables.empty() ? sheet.tables : sheet.detailTables;
    tables.push_back(std::move(replay.events));
    return sheet;
}

} // namespace core
