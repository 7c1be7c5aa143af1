// Turns groups and open transactions that have been read already into tables, and adds the sentences above them.
//
// A GroupRow is one group in one partition. Its `at` is the group's offset there, and is null if the group has no
// offsets. `GroupTable::sources` are the internal partitions that the groups were read from. The `fate` of a
// TransactionRow is the outcome that is expected for it.
// A Sheet is an answer for people that is not yet formatted: `answer` has its headline sentences, tables and facts
// follow, and `tone` is its severity.

#include "core/report/analyses/group_sheet.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace core {

namespace {

const char* fateTitle(const TransactionRow& row)
{
    switch (row.fate) {
    case TransactionFate::TimesOut:
        return TR("ends or times out");
    case TransactionFate::TwoPhase:
        return TR("two-phase commit");
    case TransactionFate::Commits:
        return TR("will commit");
    case TransactionFate::Aborts:
        return TR("will abort");
    case TransactionFate::Untracked:
    case TransactionFate::Unknown:
        break;
    }

    // transactionRows() sets an abort command only for a transaction that may be hanging.
    return row.abortCommand.empty() ? TR("unknown") : TR("may be hanging");
}

void prepend(SheetRow& row, SheetCell name)
{
    row.cells.insert(row.cells.begin(), std::move(name));
}

/// The answer in case no group is found.
const char* noGroupsSentence(const GroupTable& table)
{
    if (table.sources.empty()) {
        return TR("The groups are unknown, because these files include no partition of __consumer_offsets.");
    }
    const bool intact = std::ranges::all_of(table.sources, [](const auto& source) { return source.second.intact; });
    return intact ? TR("No groups found.") : TR("The groups are unknown: their records could not be read.");
}

struct GroupWithTotals {
    const Group* group = nullptr;
    GroupTotals totals = {};
};

Text openTransactionsHeadline(std::size_t count, bool intact)
{
    if (count == 0) {
        return sentence(intact ? TR("No open transactions.")
                               : TR("No open transactions were found in the readable data."));
    }
    return cell::counted({TR_N("%n transactions are open. read_committed consumers stop at the first "
                               "open transaction in each partition."),
                          "%n transaction is open. read_committed consumers stop at its first offset."},
                         count);
}

/// An orphaned group is stored in a partition in which its coordinator no longer looks for it.
SheetCell groupCellOfOffset(const Group& group)
{
    if (group.movedTo) {
        return sentence(TR("%1 (Orphaned)"), {cell::text(group.id)});
    }
    return cell::text(group.id);
}

} // namespace

void GroupTotals::add(const GroupRow& item)
{
    if (item.at == nullptr) {
        return;
    }
    ++partitions;
    lastCommit = std::max(lastCommit, std::optional(item.at->time));
    if (const std::optional<std::int64_t> own = item.lag()) {
        // An offset beyond the log end adds nothing, and the sum stops at the largest number.
        lag = lag.value_or(0) + std::clamp<std::int64_t>(*own, 0, INT64_MAX - lag.value_or(0));
    }
}

SheetTable groupList()
{
    return {"groups",
            TR("Groups"),
            {TR("Group"), TR("Type"), TR("State"), TR("Members"), TR("Partitions"), TR("Lag"), TR("Last commit")}};
}

std::vector<SheetCell> groupCells(const Group& group, const GroupTotals& totals)
{
    const SheetCell members = group.members ? SheetCell(cell::count(*group.members)) : SheetCell();
    const SheetCell lag = totals.lag ? SheetCell(arg::count(*totals.lag)) : SheetCell();
    return {cell::text(group.id),
            arg::name(group.type),
            arg::name(group.state()),
            members,
            cell::count(totals.partitions),
            lag,
            cell::knownTime(totals.lastCommit)};
}

SheetTable offsetList(bool shares)
{
    return {"offsets", TR("Offsets"),
            shares ? std::vector{TR("Partition"), TR("Start offset"), TR("Archived"), TR("Rejected"), TR("Time"),
                                 TR("Age"), TR("Log end")}
                   : std::vector{TR("Partition"), TR("Committed"), TR("Change"), TR("Lag"), TR("Pending"), TR("Time"),
                                 TR("Age"), TR("Log end"), TR("Expired")}};
}

SheetRow offsetRow(const GroupRow& item, bool shares)
{
    // `at.pending` is a commit in a transaction that is still open, and `at.expiry` an offset that was removed by
    // offset retention. A negative offset means that there is none.
    const GroupOffset& at = *item.at;
    SheetRow row{.cells = {arg::name(item.partition->shown()), cell::knownOffset(at.offset)}, .group = item.group->id};
    if (shares) {
        // The offsets that the share group has archived: after several deliveries, and at the first one.
        row.cells.insert(row.cells.end(), {arg::words(at.exhausted.text()), arg::words(at.rejected.text())});
    } else {
        const bool hasPrevious = at.offset.value >= 0 && at.previous.value >= 0;
        const SheetCell change = hasPrevious ? arg::count(at.offset - at.previous) : SheetCell();
        const SheetCell lag = item.lag() ? arg::count(*item.lag()) : SheetCell();
        row.cells.insert(row.cells.end(), {change, lag, cell::knownOffset(at.pending)});
        const bool movedBack = hasPrevious && at.offset < at.previous;
        row.tone = movedBack ? SheetTone::Info : SheetTone::Plain;
    }
    row.cells.insert(row.cells.end(),
                     {cell::knownTime(at.time), cell::age(at.time, item.now), cell::knownOffset(item.logEnd)});
    if (!shares) {
        row.cells.push_back(at.expiry ? cell::offset(at.expiry->offset) : SheetCell());
    }

    // outOfRange() can have no answer, as for a partition whose log is not among the files.
    if (item.outOfRange() == true) {
        row.tone = SheetTone::Info;
        row.details = {sentence(TR("The committed offset is outside the local replica's range, %1 to %2."),
                                {item.logStart.value_or(Offset{}), *item.logEnd})};
    }
    if (item.skipped) {
        row.tone = SheetTone::Info;
        row.details.push_back(
            sentence(TR("The group probably skipped from offset %1 to %2 at %3, because its offset had been "
                        "deleted. %4 of those records can still be read, from offset %5 on."),
                     {item.skipped->from, item.skipped->to, item.skipped->time,
                      arg::count(item.skipped->to - *item.logStart), *item.logStart}));
    }
    if (at.expiry && !shares) {
        row.details.push_back(
            sentence(TR("Offset %1, committed at %2, was removed at %3, probably because of offsets.retention.minutes. "
                        "Without a committed offset, auto.offset.reset decides where the consumers start."),
                     {at.expiry->offset, at.expiry->committed, at.expiry->removed}));
    }
    return row;
}

Sheet groupsAnswer(std::span<const GroupRow> rows, const GroupTable& table)
{
    // The offsets of a share group are spread over several internal partitions, and so over several Groups.
    using IdAndState = std::pair<std::string_view, std::string_view>;
    std::map<IdAndState, GroupWithTotals> groups;
    for (const GroupRow& item : rows) {
        const IdAndState key(item.group->id, item.group->state());
        GroupWithTotals& known = groups.try_emplace(key, GroupWithTotals{item.group}).first->second;
        known.totals.add(item);
    }

    Sheet sheet{.answer = {sentence(noGroupsSentence(table))}, .tables = {groupList()}};
    std::set<std::string_view> ids;
    for (const auto& [key, known] : groups) {
        ids.insert(known.group->id);
        sheet.tables.front().rows.push_back(
            {.cells = groupCells(*known.group, known.totals), .group = known.group->id});
    }
    if (rows.empty()) {
        return sheet;
    }

    sheet.answer = {cell::counted({TR_N("%n groups found."), "%n group found."}, ids.size())};
    if (const GroupRow& slowest = *std::ranges::max_element(rows, {}, &GroupRow::lag); slowest.lag() > 0) {
        sheet.answer.push_back(sentence(
            TR("Group %2 has the largest lag: %1 on %3."),
            {arg::count(*slowest.lag()), cell::text(slowest.group->id), arg::name(slowest.partition->shown())}));
    }
    if (const auto outside = std::ranges::count(rows, true, &GroupRow::outOfRange); outside > 0) {
        sheet.answer.push_back(
            {{TR_N("%n committed offsets are out of range."), "%n committed offset is out of range."}, {}, outside});
        sheet.tone = SheetTone::Info; // the check rates it, since it can be as harmless as a reset by hand
    }
    return sheet;
}

Sheet offsetsAnswer(std::span<const GroupRow> rows)
{
    Sheet sheet;
    for (const bool shares : {false, true}) {
        SheetTable table = offsetList(shares);
        table.columns.insert(table.columns.begin(), "Group");
        table.needsDetails = true;
        for (const GroupRow& item : rows) {
            if (item.at != nullptr && shares == (item.group->type == "share")) {
                prepend(table.rows.emplace_back(offsetRow(item, shares)), groupCellOfOffset(*item.group));
            }
        }
        sheet.tables.push_back(std::move(table));
    }
    return sheet;
}

void addOpenTransactions(Sheet& sheet, std::span<const TransactionRow> rows, const Release& release)
{
    SheetTable table{.id = "open",
                     .title = TR("Open transactions"),
                     .columns = {TR("First offset"), TR("Producer"), TR("Epoch"), TR("Transactional ID"), TR("Age"),
                                 TR("Outlook"), TR("Waiting groups"), TR("Blocked offsets")},
                     .needsDetails = true};
    for (const TransactionRow& item : rows) {
        const ProducerEntry& producer = item.open.producer;
        const bool hangs = !item.abortCommand.empty();
        const SheetCell transactionalId = item.transactionalId ? cell::text(*item.transactionalId) : SheetCell();
        table.rows.push_back(
            {.cells = {cell::offset(producer.currentTxnFirstOffset), arg::number(producer.producerId),
                       arg::number(producer.producerEpoch), transactionalId, cell::age(item.open.begun, item.now),
                       sentence(fateTitle(item)), arg::words(fmt::format("{}", fmt::join(item.blockedGroups, ", "))),
                       arg::count(item.blockedOffsets)},
             .tone = hangs ? SheetTone::Degraded : SheetTone::Info,
             .details = {fateExplanation(item.fate)}});
        if (hangs) {
            sheet.tone = std::max(sheet.tone, SheetTone::Degraded);
            sheet.notes.push_back(
                {TR("Fix"),
                 {sentence(TR("The transaction of producer %1 may be hanging."), {arg::number(producer.producerId)})},
                 item.abortCommand});
        }
    }

    // The caution applies to all abort commands, and is given once.
    if (!sheet.notes.empty()) {
        const auto mayHaveEndedElsewhere = [](const TransactionRow& row) {
            return !row.abortCommand.empty() && row.open.mayLackMarker;
        };
        sheet.notes.front().paragraphs.push_back(
            abortCaution(release, std::ranges::any_of(rows, mayHaveEndedElsewhere)));
    }
    sheet.tables.push_back(std::move(table));
}

Sheet transactionsAnswer(std::span<const TransactionRow> rows, const Release& release, bool intact)
{
    Sheet sheet{.answer = {openTransactionsHeadline(rows.size(), intact)}};
    addOpenTransactions(sheet, rows, release);
    SheetTable& table = sheet.tables.front();
    table.columns.insert(table.columns.begin(), "Partition");
    for (std::size_t i = 0; i < rows.size(); ++i) {
        prepend(table.rows[i], arg::name(rows[i].partition.shown()));
    }
    return sheet;
}

} // namespace core
