#pragma once
// The rows of groups and of open transactions, and their JSON members.

#include <set>

#include "core/diagnosis/producers/open_transactions.h"
#include "core/records/statistics/group_table.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Borrows from a GroupTable.
struct GroupRow {
    const Group* group = nullptr;
    TimestampMs now = {};
    const PartitionKey* partition = nullptr; // null: the group has no offsets
    const GroupOffset* at = nullptr;
    std::optional<Offset> logStart = {}; // unknown for a partition that is not here, and for the past
    std::optional<Offset> logEnd = {};
    std::optional<GroupOffset::Jump> skipped = {}; // see resetToLogEnd()

    /// Nothing for a share group, whose records above the start offset may be done already.
    std::optional<std::int64_t> lag() const;
    std::optional<bool> outOfRange() const;
};

/// The offsets that are stored in one of the `selected` partitions or refer to one.
std::vector<GroupRow> groupRows(const GroupTable& table, const LocalReplicas& replicas,
                                const std::set<PartitionKey>& selected, const GroupQuery& query, TimestampMs now);
void writeGroupRow(JsonWriter& json, const GroupRow& item);

struct TransactionRow {
    PartitionKey partition;
    OpenTransaction open;
    std::optional<std::string> transactionalId;
    TransactionFate fate;
    TimestampMs now;
    std::int64_t blockedOffsets;
    std::vector<std::string> blockedGroups = {};
    std::string abortCommand = {}; // only if the transaction may hang
};

std::vector<TransactionRow> transactionRows(const PartitionDir& partition, const OpenTransactions& open,
                                            TransactionLog& coordinator, const GroupTable& groups,
                                            const Settings& settings, TimestampMs now);
void writeTransactionRow(JsonWriter& json, const TransactionRow& item);
Text fateExplanation(TransactionFate fate);
/// What to check before running an abort command.
Text abortCaution(const Release& release, bool mayLackMarker);

} // namespace core
