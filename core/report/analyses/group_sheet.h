#pragma once
// Groups and open transactions for people: the same tables for a whole cluster and for the page of one partition.

#include "core/report/analyses/sheet.h"
#include "core/report/command_output/group_rows.h"

namespace core {

/// The offsets of one group, added up.
struct GroupTotals {
    std::uint64_t partitions = 0;
    std::optional<std::int64_t> lag = {}; // of the partitions that are here
    std::optional<TimestampMs> lastCommit = {};

    void add(const GroupRow& item);
};

SheetTable groupList();
std::vector<SheetCell> groupCells(const Group& group, const GroupTotals& totals);
/// The committed offsets of consumer groups, or the start offsets of share groups.
SheetTable offsetList(bool shares);
/// Precondition: `item` has an offset.
SheetRow offsetRow(const GroupRow& item, bool shares);

/// The groups that occur in `rows`.
Sheet groupsAnswer(std::span<const GroupRow> rows, const GroupTable& table);
/// The offsets in `rows`, each beside the name of its group.
Sheet offsetsAnswer(std::span<const GroupRow> rows);

/// Adds their table, and a note with the abort command for each one that may be hanging.
void addOpenTransactions(Sheet& sheet, std::span<const TransactionRow> rows, const Release& release);
/// Of several partitions. `intact`: all of them could be read.
Sheet transactionsAnswer(std::span<const TransactionRow> rows, const Release& release, bool intact);

} // namespace core
