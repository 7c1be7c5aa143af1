// The commands groups and txns, which relate partitions to the internal topics beside them.

#include <algorithm>
#include <set>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/frame/cli_settings.h"
#include "app/cli/frame/cli_targets.h"
#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/report/tables/group_rows.h"

namespace app {

namespace {

/// What the paths hold of one cluster.
struct ClusterFiles {
    std::vector<std::shared_ptr<const core::Directory>> logDirs;
    std::shared_ptr<const core::ClusterState> metadata;
    std::set<core::PartitionKey> selected;
    core::TimestampMs now;
};

/// By cluster id. Empty after a failure.
std::map<std::string, ClusterFiles> clustersOf(Session& session)
{
    std::map<std::string, ClusterFiles> clusters;
    std::optional<core::TimestampMs> now;
    if (!readNow(session, now)) {
        return clusters;
    }
    ClusterStates states(session);
    forEachTarget(session, false, [&](const Target& target) {
        const core::PartitionDir& partition = target.partition;
        const std::string* const id = partition.root->meta ? partition.root->meta->find("cluster.id") : nullptr;
        ClusterFiles& files = clusters[id != nullptr ? *id : std::string()];
        if (std::ranges::count(files.logDirs, partition.directory) == 0) {
            files.logDirs.push_back(partition.directory);
            files.metadata = files.metadata != nullptr ? files.metadata : states.of(partition.directory);
        }
        if (const std::optional<core::PartitionKey> key = core::liveKeyOf(partition.name)) {
            files.selected.insert(*key);
        } else if (!partition.name) {
            session.fail(
                {core::Errc::Unsupported, core::escapeName(partition.dir) +
                                              " is skipped: this command needs a directory named TOPIC-PARTITION"});
        }
        // Archives and version control lose file times.
        if (const std::optional<core::Offset> end = core::glanceLogEnd(partition); end && !now) {
            const core::RunContext context = session.context();
            const core::TimestampMs last = core::timestampAt(partition, *end + -1, context).value_or(files.now);
            files.now = last <= context.clock() ? std::max(files.now, last) : files.now;
        }
        for (const core::NamedFile& file : partition.files) {
            files.now = now.value_or(std::max(files.now, {file.entry.mtimeMs}));
        }
        return !session.mustEnd();
    });
    return clusters;
}

/// Fills each row twice for text, so that the columns fit without keeping the cells.
template <class Item, class Fill>
void writeTable(Session& session, std::span<const core::Column> columns, const std::vector<Item>& items, Fill fill)
{
    core::RowFormat format = session.rowFormat(columns);
    core::Row row(columns.size(), session.format());
    std::string text;
    if (session.document().isText() && !items.empty()) {
        for (const Item& item : items) {
            fill(row, item);
            format.fit(row);
        }
        format.appendHeading(text);
    }
    for (const Item& item : items) {
        fill(row, item);
        format.append(text, row);
        session.document().rows(text);
        text.clear();
    }
}

void listGroups(Session& session, const ClusterFiles& files, const core::GroupQuery& query)
{
    const core::LocalReplicas replicas(files.logDirs, files.metadata);
    const core::GroupTable table = core::readGroups(replicas, query, session.context());
    if (session.mustEnd()) {
        return;
    }
    for (const auto& [key, read] : table.sources) {
        if (!read.intact) {
            session.note(key.shown() +
                         " is corrupt, unreadable or has too many groups: offsets may be missing or outdated");
        }
    }
    const std::vector<core::GroupRow> rows =
        core::groupRows(table, replicas, files.selected, query, query.untilTime.value_or(files.now));
    writeTable(session, core::groupColumns(), rows, core::fillGroupRow);
    if (rows.empty()) {
        session.document().line("No groups found.");
    }
    const core::ClusterTopic* const topic = replicas.metadataOf(core::kOffsetsTopic);
    const std::size_t here = replicas.partitionsOf(core::kOffsetsTopic).size();
    if (topic == nullptr || here < topic->partitions.size()) {
        session.document().line("Partitions of __consumer_offsets here: " + std::to_string(here) +
                                    ". Other brokers may hold more groups.",
                                core::Tone::Dim);
    }
}

void listTransactions(Session& session, const ClusterFiles& files, const core::Settings& settings)
{
    const core::LocalReplicas replicas(files.logDirs, files.metadata);
    const core::RunContext context = session.context();
    core::TransactionLog coordinator(files.logDirs, files.metadata.get(), context);
    std::optional<core::GroupTable> groups;
    std::vector<core::TransactionRow> rows;
    bool intact = true;
    for (const core::PartitionKey& key : files.selected) {
        const std::optional<core::PartitionDir> partition = replicas.open(key);
        const core::OpenTransactions open =
            partition ? core::findOpenTransactions(*partition, context) : core::OpenTransactions{};
        if (session.mustEnd()) {
            return;
        }
        if (!partition || open.firstCorrupt) {
            intact = false;
            session.note(key.shown() + " is corrupt or unreadable: transactions that began earlier may be missing");
        }
        if (!open.list.empty()) {
            if (!groups) {
                groups = core::readGroups(replicas, {}, context);
            }
            std::ranges::move(core::transactionRows(*partition, open, coordinator, *groups, settings, files.now),
                              std::back_inserter(rows));
        }
        session.progress().pieceDone(partition ? partition->logBytes() : 0);
    }
    writeTable(session, core::transactionColumns(), rows, core::fillTransactionRow);
    if (rows.empty() && !session.failed()) {
        session.document().line(intact ? "No open transactions." : "No open transactions in what could be read.");
    }
    for (const std::string& line : core::transactionAdvice(rows, settings.release)) {
        session.document().line(line);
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
    if (const std::optional<core::Settings> settings = settingsOf(session)) {
        session.document().beginRows("rows");
        for (const auto& [id, files] : clustersOf(session)) {
            listTransactions(session, files, *settings);
        }
        session.document().endRows();
    }
}

} // namespace app
