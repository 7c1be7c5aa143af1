#include "core/report/command_output/group_rows.h"

#include <algorithm>

#include "core/base/escape.h"

namespace core {

namespace {

void writeTimeAndAge(JsonWriter& json, const char* name, TimestampMs time, TimestampMs now)
{
    json.memberIf(time.value >= 0, name, time.value);
    json.memberIf(time.value >= 0 && time <= now, "ageMs", now - time);
}

/// Whether the group is held up by the producer's open transaction in the partition `key`.
/// The isolation level is not stored, so a group counts if it stands where read_committed has to stop, or if its own
/// commit is part of the transaction.
bool waitsFor(const Group& group, const PartitionKey& key, const ProducerEntry& producer, Offset lastStable)
{
    // `key` is the partition of __consumer_offsets that stores the group, so the transaction may hold its commit.
    if (group.source == key) {
        return std::ranges::any_of(group.offsets, [&producer](const auto& each) {
            return each.second.pending && each.second.pendingProducerId == producer.producerId;
        });
    }

    // With `movedTo`, the coordinator reads the group from another partition, so these offsets are not in use.
    const auto at = group.offsets.find(key);
    // The offset before `lastStable` can be the marker of the previous transaction, which a consumer need not commit.
    return !group.movedTo && at != group.offsets.end() && at->second.offset.value >= 0 &&
           at->second.offset >= lastStable + -1 && at->second.offset <= producer.currentTxnFirstOffset;
}

/// The catalogue's texts about an open transaction, so that these rows and the check say the same.
/// An empty or unknown `variant` gives the main texts of the finding.
const FindingText& openTransactionText(std::string_view variant)
{
    const CheckRow& row = checkRow("txn-open-hanging");
    const FindingText* const text =
        std::ranges::find_if(row.variants, [variant](const FindingText& each) { return variant == each.variant; });
    return text != row.variants.end() ? *text : row.text;
}

/// The offsets between which a consumer can fetch from the local replica.
struct FetchableBounds {
    std::optional<Offset> start = {};
    std::optional<Offset> end = {};
};

} // namespace

std::vector<GroupRow> groupRows(const GroupTable& table, const LocalReplicas& replicas,
                                const std::set<PartitionKey>& selected, const GroupQuery& query, TimestampMs now)
{
    std::vector<GroupRow> rows;
    std::map<PartitionKey, FetchableBounds> boundsByPartition;
    const bool isAboutPresent = !query.untilOffset && !query.untilTime; // the bounds of the past are unknown
    for (const Group& group : table.groups) {
        const bool isStoredInSelected = selected.contains(group.source);
        for (const auto& [key, at] : group.offsets) {
            const bool isWanted = isStoredInSelected || selected.contains(key);
            const bool hasAnyOffset = at.offset.value >= 0 || at.pending || at.expiry;
            if (!isWanted || !hasAnyOffset) {
                continue;
            }

            const auto [known, added] = boundsByPartition.try_emplace(key);
            FetchableBounds& bounds = known->second;
            if (added && isAboutPresent) {
                if (const std::optional<PartitionDir> partition = replicas.open(key)) {
                    bounds = {replicas.fetchableFrom(*partition), glanceLogEnd(*partition)};
                }
            }

            // A share group has its members and its offsets in different topics, so it is in the table more than once.
            // The table is sorted by ID, so a row that was added for the members alone is the last one, and gives way.
            if (!rows.empty() && rows.back().group->id == group.id && rows.back().at == nullptr) {
                rows.pop_back();
            }
            rows.push_back({&group, now, &key, &at, bounds.start, bounds.end});

            const bool hasJumpFromDeleted = at.jump && !group.movedTo && at.jump->from < bounds.start;
            if (const std::optional<PartitionDir> log = hasJumpFromDeleted ? replicas.open(key) : std::nullopt) {
                rows.back().skipped = resetToLogEnd(group, at, *log, *bounds.start, {});
            }
        }

        // A group that has no offsets still gets a row.
        const bool hasRow = !rows.empty() && rows.back().group->id == group.id;
        if (isStoredInSelected && !group.removed && group.members && !hasRow) {
            rows.push_back({&group, now});
        }
    }

    std::ranges::stable_sort(rows, {}, [](const GroupRow& row) {
        static const PartitionKey kNoPartition;
        return std::tie(row.group->id, row.partition != nullptr ? *row.partition : kNoPartition);
    });
    return rows;
}

std::optional<std::int64_t> GroupRow::lag() const
{
    return outOfRange().has_value() && group->type != "share" ? std::optional(*logEnd - at->offset) : std::nullopt;
}

std::optional<bool> GroupRow::outOfRange() const
{
    if (at == nullptr || at->offset.value < 0 || !logEnd) {
        return std::nullopt;
    }
    return at->offset < logStart || at->offset > logEnd;
}

void writeGroupRow(JsonWriter& json, const GroupRow& item)
{
    static const GroupOffset kNoOffset;
    const Group& group = *item.group;
    const GroupOffset& at = item.at != nullptr ? *item.at : kNoOffset;
    const PartitionKey key = item.partition != nullptr ? *item.partition : PartitionKey{};
    json.member("group", escapeName(group.id));
    json.member("type", group.type);
    json.member("state", group.state());
    json.member("members", group.members);
    json.member("generation", group.generation);
    json.member("storedIn", group.source.shown());

    json.memberIf(item.partition != nullptr, "topic", escapeName(key.topic));
    json.memberIf(item.partition != nullptr, "partition", key.partition);
    json.memberIf(at.offset.value >= 0, "offset", at.offset.value);
    json.member("logStart", valueOf(item.logStart));
    json.member("logEnd", valueOf(item.logEnd));
    json.member("lag", item.lag());
    writeTimeAndAge(json, "commitTime", at.time, item.now);
    json.member("pendingOffset", valueOf(at.pending));
    json.member("expiredOffset", at.expiry ? std::optional(at.expiry->offset.value) : std::nullopt);
    json.member("outOfRange", item.outOfRange());
    json.member("skippedFrom", item.skipped ? std::optional(item.skipped->from.value) : std::nullopt);
    json.member("skippedTo", item.skipped ? std::optional(item.skipped->to.value) : std::nullopt);

    // The records that a share group has archived: after several deliveries, and at the first one.
    json.memberIf(!at.exhausted.text().empty(), "archived", at.exhausted.text());
    json.memberIf(!at.rejected.text().empty(), "rejected", at.rejected.text());
}

std::vector<TransactionRow> transactionRows(const PartitionDir& partition, const OpenTransactions& open,
                                            TransactionLog& coordinator, const GroupTable& groups,
                                            const Settings& settings, TimestampMs now)
{
    std::vector<TransactionRow> rows;
    // Only the live directory gets an abort command. For a -future, -delete or -stray copy, it would hit the live
    // partition instead.
    const std::optional<PartitionKey> live = liveKeyOf(partition.name);
    for (const OpenTransaction& each : open.list) {
        const ProducerEntry& producer = each.producer;
        TransactionRow row{live.value_or(PartitionKey{}),
                           each,
                           coordinator.transactionalIdOf(producer.producerId),
                           live ? coordinator.fateOf(producer, *partition.name) : TransactionFate::Unknown,
                           now,
                           open.end - producer.currentTxnFirstOffset};

        // The list is sorted by first offset, so its first transaction sets the last stable offset.
        const Offset lastStable = open.list.front().producer.currentTxnFirstOffset;
        for (const Group& group : groups.groups) {
            if (waitsFor(group, row.partition, producer, lastStable)) {
                row.blockedGroups.push_back(escapeName(group.id));
            }
        }

        // The files may be an old copy, so only the newest record proves how long the broker ran without ending the
        // transaction. A client can stamp a record with a future time, hence the limit of `now`.
        const TimestampMs brokerRanUntil = std::min(now, open.newestRecord);
        if (live && mayHang(row.fate, brokerRanUntil - each.lastWrite, settings)) {
            row.abortCommand = render(abortCommand(*partition.name, producer, settings.release));
        }
        rows.push_back(std::move(row));
    }
    return rows;
}

void writeTransactionRow(JsonWriter& json, const TransactionRow& item)
{
    const ProducerEntry& producer = item.open.producer;
    json.member("topic", escapeName(item.partition.topic));
    json.member("partition", item.partition.partition);
    json.memberIf(item.transactionalId.has_value(), "transactionalId", escapeName(item.transactionalId.value_or("")));
    json.member("producerId", producer.producerId);
    json.member("producerEpoch", producer.producerEpoch);
    json.member("firstOffset", producer.currentTxnFirstOffset.value);
    json.member("lastOffset", producer.lastOffset.value);
    writeTimeAndAge(json, "startTime", item.open.begun, item.now);
    json.member("blockedOffsets", item.blockedOffsets);
    json.member("outcome", fateName(item.fate));
    json.memberIf(!item.abortCommand.empty(), "abortCommand", item.abortCommand);
    json.key("blockedGroups").beginArray();
    for (const std::string& group : item.blockedGroups) {
        json.value(group);
    }
    json.endArray();
}

Text fateExplanation(TransactionFate fate)
{
    return sentence(openTransactionText(fateName(fate)).inService);
}

Text abortCaution(const Release& release, bool mayLackMarker)
{
    // The main text relies on find-hanging of kafka-transactions.sh, which brokers before KIP-664 cannot answer.
    if (!rulesOf(release).describesProducers) {
        return sentence(openTransactionText("no-find-hanging").fix.how);
    }
    return sentence(openTransactionText(mayLackMarker ? "may-lack-marker" : "").fix.how);
}

} // namespace core
