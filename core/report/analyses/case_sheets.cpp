// Reads the groups and the open transactions from all log dirs of a cluster, and has group_sheet.cpp tabulate them. The
// caller first fills ClusterFiles with every log dir, and selects the partitions that the user has asked about.
// LocalReplicas then opens a partition in whichever log dir has it.
//
// A Sheet is an answer for people that is not yet formatted: `answer` has its headline sentences, tables and facts
// follow, and `tone` is its severity. The `place` of a row is the record to which it leads.

#include "core/report/analyses/case_sheets.h"

#include <algorithm>

#include "core/base/kafka_names.h"

namespace core {

namespace {

SheetPlace recordAt(const PartitionKey& key, Offset offset)
{
    return {.offset = offset, .partition = key.topic + '-' + std::to_string(key.partition)};
}

/// Adds the offsets of either the consumer groups or the share groups as a detail table, if there are any.
void addOffsetDetails(Sheet& sheet, const std::vector<GroupRow>& rows, bool shares)
{
    SheetTable offsets = offsetList(shares);
    if (shares) {
        offsets.id = "shares";
        offsets.title = TR("Share groups");
    }
    for (const GroupRow& item : rows) {
        // `at` is the group's offset in one partition. It is null in the row of a group that has no offsets.
        if (item.at != nullptr && shares == (item.group->type == "share")) {
            SheetRow row = offsetRow(item, shares);
            // The offset is -1 if the group has only a pending or an expired one. The row then leads to offset 0.
            row.place = recordAt(*item.partition, std::max(item.at->offset, Offset{}));
            offsets.add(std::move(row));
        }
    }
    if (!offsets.rows.empty()) {
        sheet.detailTables.push_back(std::move(offsets));
    }
}

} // namespace

void ClusterFiles::addLogDir(const std::shared_ptr<const Directory>& logDir, const Broker& owner)
{
    if (std::ranges::count(logDirs, logDir) == 0) {
        logDirs.push_back(logDir);
        broker = broker.cluster != nullptr ? broker : owner;
    }
}

void ClusterFiles::select(const PartitionDir& partition, const Broker& owner, std::optional<TimestampMs> given,
                          const RunContext& context)
{
    // A -delete, -stray or -future directory has no key, because no client reads it.
    if (const std::optional<PartitionKey> key = liveKeyOf(partition.name)) {
        selected.insert(*key);
    }

    // Archives and version control lose file times, so the time of the last record counts too, unless it is in the
    // future.
    if (const std::optional<Offset> end = glanceLogEnd(partition); end && !given) {
        const TimestampMs last = timestampAt(partition, *end + -1, context).value_or(now);
        now = last <= context.clock() ? std::max(now, last) : now;
    }
    now = given.value_or(std::max(now, owner.timeOf(partition)));
}

std::vector<TransactionRow>
openTransactionsOf(const ClusterFiles& files, const RunContext& context,
                   const std::function<bool(const PartitionKey&, std::uint64_t, bool)>& visited)
{
    const Settings& settings = files.broker.settings;
    const LocalReplicas replicas(files.logDirs, files.broker.cluster, settings);
    // The coordinator's view, from __transaction_state, tells what will become of an open transaction.
    TransactionLog coordinator(files.logDirs, files.broker.cluster.get(), context);
    std::optional<GroupTable> groups; // read only once a transaction is found open
    std::vector<TransactionRow> rows;
    for (const PartitionKey& key : files.selected) {
        const std::optional<PartitionDir> partition = replicas.open(key);
        const OpenTransactions open = partition ? findOpenTransactions(*partition, context) : OpenTransactions{};
        const bool isIntact = partition && !open.firstCorrupt;
        if (!visited(key, partition ? partition->logBytes() : 0, isIntact)) {
            break;
        }
        if (partition && !open.list.empty()) {
            if (!groups) {
                groups = readGroups(replicas, {}, context);
            }
            std::ranges::move(transactionRows(*partition, open, coordinator, *groups, settings, files.now),
                              std::back_inserter(rows));
        }
    }
    return rows;
}

Text groupsElsewhereNote(const LocalReplicas& replicas)
{
    // Each group is stored in one partition of __consumer_offsets, and a broker usually has only some of these.
    // Without a metadata log (`topic` is null), the number of partitions is unknown.
    const ClusterTopic* const topic = replicas.metadataOf(kOffsetsTopic);
    const std::size_t here = replicas.partitionsOf(kOffsetsTopic).size();
    if (here == 0 || (topic != nullptr && here >= topic->partitions.size())) {
        return {};
    }
    return cell::counted(
        {TR_N("These files have %n partitions of __consumer_offsets. Other brokers may hold more groups."),
         "These files have %n partition of __consumer_offsets. Other brokers may hold more groups."},
        here);
}

Sheet groupsSheet(const ClusterFiles& files, const RunContext& context)
{
    const LocalReplicas replicas(files.logDirs, files.broker.cluster, files.broker.settings);
    const GroupTable table = readGroups(replicas, {}, context);
    const std::vector<GroupRow> rows = groupRows(table, replicas, files.selected, {}, files.now);
    Sheet sheet = groupsAnswer(rows, table);
    sheet.tables.front().keepFirst(SheetTable::kMaxRows);
    for (const bool shares : {false, true}) {
        addOffsetDetails(sheet, rows, shares);
    }

    if (const Text note = groupsElsewhereNote(replicas); !note.empty()) {
        sheet.explanation.push_back(note);
    }
    if (!std::ranges::all_of(table.sources, [](const auto& source) { return source.second.intact; })) {
        sheet.markIncomplete();
    }
    return sheet;
}

Sheet openTransactionsSheet(const ClusterFiles& files, const RunContext& context)
{
    bool intact = true;
    const std::vector<TransactionRow> rows =
        openTransactionsOf(files, context, [&](const PartitionKey&, std::uint64_t, bool whole) {
            intact = intact && whole;
            return !context.stopRequested();
        });
    Sheet sheet = transactionsAnswer(rows, files.broker.settings.release, intact);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        sheet.tables.front().rows[i].place = recordAt(rows[i].partition, rows[i].open.producer.currentTxnFirstOffset);
    }
    // Without rows, the headline already says that only the readable data was searched.
    if (!intact && !rows.empty()) {
        sheet.markIncomplete();
    }
    return sheet;
}

} // namespace core
