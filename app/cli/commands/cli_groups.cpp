// The commands groups and txns, which relate partitions to the internal topics beside them.
// `groups` lists the committed offsets from __consumer_offsets, and `txns` the open transactions. Both first sort the
// given paths by cluster. ClusterFiles::selected has the partitions that the user named, and `logDirs` the whole log
// dirs around them, in which the internal topics are looked for. Its `now` is --now, or else the latest time in those
// partitions. session.print() writes the text for people, and document().object() the JSON.

#include <algorithm>
#include <set>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_settings.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/report/analyses/case_sheets.h"

namespace app {

namespace {

using core::ClusterFiles;

/// Sorts the given partitions and their log dirs by cluster id. Empty after a failure.
std::map<std::string, ClusterFiles> clustersOf(Session& session)
{
    std::map<std::string, ClusterFiles> clusters;
    const std::optional<core::StartOptions> given = startOptionsOf(session);
    if (!given) {
        return clusters;
    }
    const std::optional<core::TimestampMs> now = given->now;
    LazyCase subject(session, *given);
    forEachTarget(session, false, [&](const Target& target) {
        const core::PartitionDir& partition = target.partition;
        const core::Broker& broker = subject.brokerOf(partition);
        ClusterFiles& files = clusters[broker.clusterId];
        files.addLogDir(partition.directory, broker);
        files.select(partition, broker, now, session.context());
        if (!partition.name) {
            session.fail(core::makeError(core::Errc::Unsupported,
                                         TR("%1 is skipped: this command needs a directory named TOPIC-PARTITION"),
                                         {core::arg::path(partition.dir)}));
        }
        return !session.mustEnd();
    });
    return clusters;
}

void printGroups(Session& session, std::span<const core::GroupRow> rows, const core::GroupTable& table)
{
    session.print(core::groupsAnswer(rows, table));
    // In pieces, because a broker can hold more offsets than a sheet should keep in memory.
    for (std::size_t count = 0; !rows.empty(); rows = rows.subspan(count)) {
        count = std::min(rows.size(), core::SheetTable::kMaxRows);
        session.print(core::offsetsAnswer(rows.first(count)));
    }
}

void listGroups(Session& session, const ClusterFiles& files, const core::GroupQuery& query)
{
    const core::LocalReplicas replicas(files.logDirs, files.broker.cluster, files.broker.settings);
    const core::GroupTable table = core::readGroups(replicas, query, session.context());
    if (session.mustEnd()) {
        return;
    }

    // The sources are the partitions of __consumer_offsets that were read.
    const auto isBroken = [](const auto& source) { return !source.second.intact; };
    if (const auto count = std::ranges::count_if(table.sources, isBroken); count > 0) {
        constexpr core::Sentence kIncomplete{
            TR_N("offsets may be missing or outdated, because %n partitions (including %1) are corrupt "
                 "or unreadable, lack their .log files, or have too many groups"),
            "offsets may be missing or outdated, because %1 is corrupt or unreadable, lacks its .log files, or has "
            "too many groups"};
        const core::PartitionKey& example = std::ranges::find_if(table.sources, isBroken)->first;
        session.note(core::Text{kIncomplete, {core::arg::name(example.shown())}, count});
    }

    const std::vector<core::GroupRow> rows =
        core::groupRows(table, replicas, files.selected, query, query.untilTime.value_or(files.now));
    if (!session.document().isText()) {
        for (const core::GroupRow& row : rows) {
            session.document().object([&row](core::JsonWriter& json) { core::writeGroupRow(json, row); });
        }
        return;
    }
    printGroups(session, rows, table);

    if (const core::Text note = core::groupsElsewhereNote(replicas); !table.sources.empty() && !note.empty()) {
        session.print(note, core::Tone::Dim);
    }
}

void listTransactions(Session& session, const ClusterFiles& files)
{
    bool intact = true;
    // `whole` is false if the partition could not be read completely. Its bytes advance the progress display.
    const auto visited = [&](const core::PartitionKey& key, std::uint64_t bytes, bool whole) {
        if (!whole && !session.mustEnd()) {
            intact = false;
            session.note(TR("%1 is corrupt or unreadable: transactions that began earlier may be missing"),
                         {core::arg::name(key.shown())});
        }
        session.progress().pieceDone(bytes);
        return !session.mustEnd();
    };
    const std::vector<core::TransactionRow> rows = core::openTransactionsOf(files, session.context(), visited);
    if (session.mustEnd()) {
        return;
    }

    for (const core::TransactionRow& row : rows) {
        session.document().object([&row](core::JsonWriter& json) { core::writeTransactionRow(json, row); });
    }
    // After a failure, an empty list must not be presented as "no open transactions".
    if (!rows.empty() || !session.failed()) {
        session.print(core::transactionsAnswer(rows, files.broker.settings.release, intact));
    }
}

} // namespace

void runGroups(Session& session)
{
    const Arguments& arguments = session.arguments();
    core::GroupQuery query{.group = arguments.key};
    if (arguments.offset) {
        query.untilOffset = core::Offset{*arguments.offset};
    }
    if (!arguments.timestamp.empty()) {
        query.untilTime = readTimeOption(session, "--timestamp", arguments.timestamp);
        if (!query.untilTime) {
            return;
        }
    }
    session.document().beginRows("rows");
    for (const auto& [id, files] : clustersOf(session)) {
        listGroups(session, files, query);
    }
    session.document().endRows();
}

void runTxns(Session& session)
{
    session.document().beginRows("rows");
    for (const auto& [id, files] : clustersOf(session)) {
        listTransactions(session, files);
    }
    session.document().endRows();
}

} // namespace app
