#include "core/report/sheets/group_sheet.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace core {

namespace {

const char* fateTitle(const TransactionRow& row)
{
    switch (row.fate) {
    case TransactionFate::TimesOut:
        return CORE_TEXT("core", "ends or times out");
    case TransactionFate::TwoPhase:
        return CORE_TEXT("core", "two-phase commit");
    case TransactionFate::Commits:
        return CORE_TEXT("core", "will commit");
    case TransactionFate::Aborts:
        return CORE_TEXT("core", "will abort");
    case TransactionFate::Untracked:
    case TransactionFate::Unknown:
        break;
    }
    return row.abortCommand.empty() ? CORE_TEXT("core", "unknown") : CORE_TEXT("core", "may be hanging");
}

void prepend(SheetRow& row, TextArg name)
{
    row.cells.insert(row.cells.begin(), std::move(name));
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
        lag = lag.value_or(0) + std::clamp<std::int64_t>(*own, 0, INT64_MAX - lag.value_or(0));
    }
}

SheetTable groupList()
{
    return {"groups",
            CORE_TEXT("core", "Groups"),
            {CORE_TEXT("core", "Group"), CORE_TEXT("core", "Type"), CORE_TEXT("core", "State"),
             CORE_TEXT("core", "Members"), CORE_TEXT("core", "Partitions"), CORE_TEXT("core", "Lag"),
             CORE_TEXT("core", "Last commit")}};
}

std::vector<SheetCell> groupCells(const Group& group, const GroupTotals& totals)
{
    return {cell::text(group.id),
            arg::name(group.type),
            arg::name(group.state()),
            group.members ? SheetCell(cell::count(*group.members)) : SheetCell(),
            cell::count(totals.partitions),
            totals.lag ? SheetCell(arg::count(*totals.lag)) : SheetCell(),
            cell::knownTime(totals.lastCommit)};
}

SheetTable offsetList(bool shares)
{
    return {"offsets", CORE_TEXT("core", "Offsets"),
            shares ? std::vector{CORE_TEXT("core", "Partition"), CORE_TEXT("core", "Start offset"),
                                 CORE_TEXT("core", "Archived"), CORE_TEXT("core", "Rejected"),
                                 CORE_TEXT("core", "Time"), CORE_TEXT("core", "Age"), CORE_TEXT("core", "Log end")}
                   : std::vector{CORE_TEXT("core", "Partition"), CORE_TEXT("core", "Committed"),
                                 CORE_TEXT("core", "Change"), CORE_TEXT("core", "Lag"), CORE_TEXT("core", "Pending"),
                                 CORE_TEXT("core", "Time"), CORE_TEXT("core", "Age"), CORE_TEXT("core", "Log end"),
                                 CORE_TEXT("core", "Expired")}};
}

SheetRow offsetRow(const GroupRow& item, bool shares)
{
    const GroupOffset& at = *item.at;
    const bool changed = at.offset.value >= 0 && at.previous.value >= 0;
    SheetRow row{.cells = {arg::name(item.partition->shown()), cell::knownOffset(at.offset)}, .group = item.group->id};
    if (shares) {
        row.cells.insert(row.cells.end(), {arg::words(at.exhausted.text()), arg::words(at.rejected.text())});
    } else {
        row.cells.insert(row.cells.end(),
                         {changed ? arg::count(at.offset - at.previous) : SheetCell(),
                          item.lag() ? arg::count(*item.lag()) : SheetCell(), cell::knownOffset(at.pending)});
        row.tone = changed && at.offset < at.previous ? SheetTone::Info : SheetTone::Plain;
    }
    row.cells.insert(row.cells.end(),
                     {cell::knownTime(at.time), cell::age(at.time, item.now), cell::knownOffset(item.logEnd)});
    if (!shares) {
        row.cells.push_back(at.expiry ? cell::offset(at.expiry->offset) : SheetCell());
    }
    if (item.outOfRange() == true) {
        row.tone = SheetTone::Degraded;
        row.details = {
            sentence(CORE_TEXT("core", "The committed offset is outside the local replica's range, %1 to %2."),
                     {cell::offset(item.logStart.value_or(Offset{})), cell::offset(*item.logEnd)})};
    }
    if (at.expiry && !shares) {
        row.details.push_back(sentence(
            CORE_TEXT("core", "Offset %1, committed at %2, was removed at %3, probably by offsets.retention.minutes. "
                              "Without it, the consumers start where auto.offset.reset says."),
            {cell::offset(at.expiry->offset), arg::time(at.expiry->committed.value),
             arg::time(at.expiry->removed.value)}));
    }
    return row;
}

Sheet groupsAnswer(std::span<const GroupRow> rows, const GroupTable& table)
{
    // The offsets of a share group are spread over several internal partitions, and so over several Groups.
    std::map<std::pair<std::string_view, std::string_view>, std::pair<const Group*, GroupTotals>> groups;
    for (const GroupRow& item : rows) {
        auto& known =
            groups.try_emplace({item.group->id, item.group->state()}, item.group, GroupTotals{}).first->second;
        known.second.add(item);
    }
    const bool intact = std::ranges::all_of(table.sources, [](const auto& source) { return source.second.intact; });
    const char* const none =
        table.sources.empty() ? CORE_TEXT("core", "The groups are unknown: no partition of __consumer_offsets is here.")
        : intact              ? CORE_TEXT("core", "No groups found.")
                              : CORE_TEXT("core", "The groups are unknown: their records could not be read.");
    Sheet sheet{.answer = {sentence(none)}, .tables = {groupList()}};
    std::set<std::string_view> ids;
    for (const auto& [name, known] : groups) {
        ids.insert(name.first);
        sheet.tables.front().rows.push_back(
            {.cells = groupCells(*known.first, known.second), .group = known.first->id});
    }
    if (rows.empty()) {
        return sheet;
    }
    sheet.answer = {cell::counted({CORE_TEXT_N("core", "%n groups found."), "%n group found."}, ids.size())};
    if (const GroupRow& last = *std::ranges::max_element(rows, {}, &GroupRow::lag); last.lag() > 0) {
        sheet.answer.push_back(
            sentence(CORE_TEXT("core", "Group %2 has the largest lag: %1 on %3."),
                     {arg::count(*last.lag()), cell::text(last.group->id), arg::name(last.partition->shown())}));
    }
    if (const auto outside = std::ranges::count(rows, true, &GroupRow::outOfRange); outside > 0) {
        sheet.answer.push_back(
            {{CORE_TEXT_N("core", "%n committed offsets are out of range."), "%n committed offset is out of range."},
             {},
             outside});
        sheet.tone = SheetTone::Degraded;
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
                prepend(table.rows.emplace_back(offsetRow(item, shares)),
                        cell::text(item.group->id + (item.group->movedTo ? " (Orphaned)" : "")));
            }
        }
        sheet.tables.push_back(std::move(table));
    }
    return sheet;
}

void addOpenTransactions(Sheet& sheet, std::span<const TransactionRow> rows, const Release& release)
{
    SheetTable table{.id = "open",
                     .title = CORE_TEXT("core", "Open transactions"),
                     .columns = {CORE_TEXT("core", "First offset"), CORE_TEXT("core", "Producer"),
                                 CORE_TEXT("core", "Epoch"), CORE_TEXT("core", "Transactional ID"),
                                 CORE_TEXT("core", "Age"), CORE_TEXT("core", "Outlook"),
                                 CORE_TEXT("core", "Waiting groups"), CORE_TEXT("core", "Blocked offsets")},
                     .needsDetails = true};
    for (const TransactionRow& item : rows) {
        const ProducerEntry& producer = item.open.producer;
        const bool hangs = !item.abortCommand.empty();
        table.rows.push_back({.cells = {cell::offset(producer.currentTxnFirstOffset), arg::number(producer.producerId),
                                        arg::number(producer.producerEpoch),
                                        item.transactionalId ? cell::text(*item.transactionalId) : SheetCell(),
                                        cell::age(item.open.begun, item.now), sentence(fateTitle(item)),
                                        arg::words(fmt::format("{}", fmt::join(item.blockedGroups, ", "))),
                                        arg::count(item.blockedOffsets)},
                              .tone = hangs ? SheetTone::Degraded : SheetTone::Info,
                              .details = {fateExplanation(item.fate)}});
        if (hangs) {
            sheet.tone = std::max(sheet.tone, SheetTone::Degraded);
            sheet.notes.push_back({CORE_TEXT("core", "Fix"),
                                   {sentence(CORE_TEXT("core", "The transaction of producer %1 may be hanging."),
                                             {arg::number(producer.producerId)})},
                                   item.abortCommand});
        }
    }
    if (!sheet.notes.empty()) {
        sheet.notes.front().paragraphs.push_back(abortCaution(release));
    }
    sheet.tables.push_back(std::move(table));
}

Sheet transactionsAnswer(std::span<const TransactionRow> rows, const Release& release, bool intact)
{
    Sheet sheet{
        .answer = {rows.empty()
                       ? sentence(intact ? CORE_TEXT("core", "No open transactions.")
                                         : CORE_TEXT("core", "No open transactions in what could be read."))
                       : cell::counted({CORE_TEXT_N("core", "%n transactions are open. read_committed consumers stop "
                                                            "at the first one of each partition."),
                                        "%n transaction is open. read_committed consumers stop at its first offset."},
                                       rows.size())}};
    addOpenTransactions(sheet, rows, release);
    SheetTable& table = sheet.tables.front();
    table.columns.insert(table.columns.begin(), "Partition");
    for (std::size_t i = 0; i < rows.size(); ++i) {
        prepend(table.rows[i], arg::name(rows[i].partition.shown()));
    }
    return sheet;
}

} // namespace core
