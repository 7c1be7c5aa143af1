#include "ui/partitions/partitions_model.h"

#include <algorithm>
#include <set>

#include "core/health/replicas/replica_findings.h"
#include "core/io/path.h"
#include "core/payload/cluster_state.h"
#include "ui/document/names.h"
#include "ui/look/elided_label.h"
#include "ui/look/words.h"

namespace ui {

namespace {

/// What could not be read comes after the problems and before what is healthy.
int rankOf(Look look)
{
    return look == Look::Ok ? static_cast<int>(Look::Info) + 1 : static_cast<int>(look);
}

int rankOfRow(const PartitionsModel::Row& row)
{
    return rankOf(row.look);
}

void foldHealthy(std::vector<PartitionsModel::Row>& rows)
{
    const auto first = std::ranges::find(rows, Look::Ok, &PartitionsModel::Row::look);
    if (rows.end() - first < 2) {
        return;
    }
    for (auto next = first + 1; next != rows.end(); ++next) {
        first->replicas.insert(first->replicas.end(), next->replicas.begin(), next->replicas.end());
        ++first->partitions;
    }
    rows.erase(first + 1, rows.end());
}

} // namespace

void PartitionsModel::setCase(std::shared_ptr<const CaseMap> map)
{
    beginResetModel();
    map_ = std::move(map);
    status_.assign(map_->replicas.size(), {});
    absent_.clear();
    empty_.clear();
    brokers_.clear();
    rows_.clear();
    endResetModel();
}

void PartitionsModel::setContext(std::shared_ptr<const core::ClusterState> cluster, const core::Assessment* assessment)
{
    cluster_ = std::move(cluster);
    absent_.clear();
    empty_.clear();
    for (std::size_t i = 0; assessment != nullptr && i < assessment->findings.size(); ++i) {
        const core::Finding& finding = assessment->findings[i];
        if (!core::isProblem(finding)) {
            continue;
        }
        noteEmptyBroker(finding);
        if (finding.partition().empty() || map_->replicaOf(finding) != nullptr) {
            continue;
        }
        for (std::size_t broker = 0; broker < map_->brokers.size(); ++broker) {
            if (std::ranges::count(map_->brokers[broker].logDirs, finding.logDir) > 0) {
                absent_.try_emplace({core::lastName(finding.partition()), broker},
                                    ReplicaStatus{lookOf(finding.severity), finding.sentence});
            }
        }
    }
}

void PartitionsModel::noteEmptyBroker(const core::Finding& finding)
{
    const auto named = finding.evidence.find("folder") ? finding.sentence.args.find("broker") : std::nullopt;
    if (!named || named->nested == nullptr || cluster_ == nullptr) {
        return;
    }
    for (const auto& [node, registration] : cluster_->quorum.brokers) {
        if (*named->nested == core::nodesPhrase({node}) && !std::ranges::count(empty_, node, &EmptyBroker::node)) {
            empty_.push_back({node, {lookOf(finding.severity), finding.sentence}});
        }
    }
}

const PartitionsModel::EmptyBroker* PartitionsModel::emptyBrokerOf(int column) const
{
    return column >= firstEmptyColumn() ? &empty_.at(static_cast<std::size_t>(column - firstEmptyColumn())) : nullptr;
}

const std::string& PartitionsModel::nameOf(const Row& row) const
{
    return row.replicas.empty() ? row.lost : map_->replicas[row.replicas.front()].name;
}

const ReplicaStatus* PartitionsModel::absenceAt(const Row& row, int column) const
{
    if (const EmptyBroker* const empty = emptyBrokerOf(column)) {
        const core::ClusterPartition* const state =
            row.replicas.empty() || row.partitions > 1 ? nullptr : stateOf(map_->replicas[row.replicas.front()]);
        return state != nullptr && state->hasReplica(empty->node) ? &empty->status : nullptr;
    }
    const std::optional<std::size_t> broker = brokerOf(column);
    const auto found = broker ? absent_.find({nameOf(row), *broker}) : absent_.end();
    return found == absent_.end() ? nullptr : &found->second;
}

PartitionsModel::Row PartitionsModel::withAbsences(Row row) const
{
    for (int column = 1; column < columns() && !(absent_.empty() && empty_.empty()); ++column) {
        if (const ReplicaStatus* const absent = absenceAt(row, column)) {
            row.look = std::min(row.look, absent->look.value_or(Look::Ok));
        }
    }
    return row;
}

bool PartitionsModel::update(ReplicaNews changed)
{
    bool moved = false;
    for (auto& [number, status] : changed) {
        moved = moved || status.look.value_or(Look::Ok) != status_.at(number).look.value_or(Look::Ok);
        highestEnd_ = std::max(highestEnd_, status.end.value_or(core::Offset{}).value);
        status_.at(number) = std::move(status);
    }
    if (!changed.empty() && !rows_.empty()) {
        emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    }
    return moved;
}

std::vector<PartitionsModel::Row> PartitionsModel::partitionsOf(std::span<const std::size_t> topic) const
{
    std::vector<Row> rows;
    const CaseReplica* previous = nullptr;
    for (const std::size_t i : topic) {
        const CaseReplica& replica = map_->replicas[i];
        // A partition that is on two disks of a broker takes two rows.
        if (previous == nullptr || previous->name != replica.name || previous->broker == replica.broker) {
            rows.push_back(withAbsences({{i}}));
        } else {
            rows.back().replicas.push_back(i);
        }
        rows.back().look = std::ranges::min(rows.back().look, status_[i].look.value_or(Look::Ok), {}, rankOf);
        previous = &replica;
    }
    std::ranges::stable_sort(rows, {}, rankOfRow);
    return rows;
}

void PartitionsModel::arrange(const Scope& scope, const QString& filter)
{
    beginResetModel();
    withEmpty_ = !scope.broker;
    brokers_.clear();
    for (std::size_t broker = 0; broker < map_->brokers.size(); ++broker) {
        if (scope.broker.value_or(broker) == broker) {
            brokers_.push_back(broker);
        }
    }
    std::vector<std::vector<std::size_t>> replicas; // by topic
    for (std::size_t i = 0; i < map_->replicas.size(); ++i) {
        const CaseReplica& replica = map_->replicas[i];
        if (replica.isIn(scope) &&
            (filter.isEmpty() || escapedName(replica.name).contains(filter, Qt::CaseInsensitive))) {
            if (replicas.empty() || map_->replicas[replicas.back().front()].topic != replica.topic) {
                replicas.emplace_back();
            }
            replicas.back().push_back(i);
        }
    }
    std::vector<std::vector<Row>> topics;
    std::size_t partitions = 0;
    for (const std::vector<std::size_t>& topic : replicas) {
        partitions += topics.emplace_back(partitionsOf(topic)).size();
    }
    std::set<std::string> listed;
    for (const CaseReplica& replica : absent_.empty() ? std::span<const CaseReplica>() : map_->replicas) {
        listed.insert(replica.name);
    }
    for (const auto& [key, status] : absent_) {
        const auto& [name, broker] = key;
        const CaseReplica lost{.dir = {}, .name = name, .topic = name.substr(0, name.rfind('-')), .broker = broker};
        if (lost.isIn(scope) && escapedName(name).contains(filter, Qt::CaseInsensitive) && listed.insert(name).second) {
            topics.push_back({withAbsences({.lost = name})});
        }
    }
    std::ranges::stable_sort(topics, {}, [](const std::vector<Row>& rows) { return rankOfRow(rows.front()); });
    rows_.clear();
    for (std::vector<Row>& topic : topics) {
        if (partitions > kMostUnfolded && scope.topic.empty() && filter.isEmpty()) {
            foldHealthy(topic);
        }
        std::ranges::move(topic, std::back_inserter(rows_));
    }
    endResetModel();
}

std::optional<std::size_t> PartitionsModel::brokerOf(int column) const
{
    return column > 0 && column <= std::ssize(brokers_) ? std::optional(brokers_[static_cast<std::size_t>(column - 1)])
                                                        : std::nullopt;
}

std::vector<std::size_t> PartitionsModel::replicasAt(const QModelIndex& index) const
{
    std::vector<std::size_t> found =
        emptyBrokerOf(index.column()) == nullptr ? row(index.row()).replicas : std::vector<std::size_t>();
    if (const std::optional<std::size_t> broker = brokerOf(index.column())) {
        std::erase_if(found, [&](std::size_t i) { return map_->replicas[i].broker != *broker; });
    }
    return found;
}

const CaseReplica* PartitionsModel::replicaAt(const QModelIndex& index) const
{
    if (!index.isValid() || row(index.row()).partitions > 1) {
        return nullptr;
    }
    const std::vector<std::size_t> found = replicasAt(index);
    const auto order = [this](std::size_t i) {
        return std::pair(rankOf(status_[i].look.value_or(Look::Ok)), !isLeader(map_->replicas[i]));
    };
    return found.empty() ? nullptr : &map_->replicas[std::ranges::min(found, {}, order)];
}

QModelIndex PartitionsModel::indexOf(const std::string& dir) const
{
    const auto place = map_->byDir.find(dir);
    for (int number = 0; place != map_->byDir.end() && number < rowCount(); ++number) {
        if (std::ranges::count(row(number).replicas, place->second) > 0) {
            const auto column = std::ranges::find(brokers_, map_->replicas[place->second].broker) - brokers_.begin();
            return index(number, 1 + static_cast<int>(column));
        }
    }
    return {};
}

const core::ClusterPartition* PartitionsModel::stateOf(const CaseReplica& replica) const
{
    if (cluster_ == nullptr || !cluster_->topicIdByName.contains(replica.topic)) {
        return nullptr;
    }
    const core::ClusterTopic* const topic = cluster_->topicOfId(cluster_->topicIdByName.at(replica.topic));
    return topic != nullptr && topic->partitions.contains(replica.partition) ? &topic->partitions.at(replica.partition)
                                                                             : nullptr;
}

bool PartitionsModel::isLeader(const CaseReplica& replica) const
{
    const core::ClusterPartition* const state = map_->brokers.size() < 2 ? nullptr : stateOf(replica);
    return state != nullptr && std::to_string(core::lastLeaderOf(*state)) == map_->brokers[replica.broker].nodeId;
}

QVariant PartitionsModel::nameData(const Row& row, int role) const
{
    const QString name = escapedName(row.partitions > 1 ? map_->replicas[row.replicas.front()].topic : nameOf(row));
    switch (role) {
    case Qt::DisplayRole:
        return name;
    case Qt::ToolTipRole:
        return literalToolTip(name);
    case kLookRole:
        return static_cast<int>(row.look);
    default:
        return {};
    }
}

QVariant PartitionsModel::tileData(const QModelIndex& index, int role) const
{
    const std::vector<std::size_t> found = replicasAt(index);
    const ReplicaStatus* const absent = absenceAt(row(index.row()), index.column());
    if (found.empty() && absent == nullptr) {
        return {};
    }
    const bool folded = row(index.row()).partitions > 1;
    const ReplicaStatus& status = found.empty() ? *absent : status_[found.back()];
    const bool leads = !folded && !found.empty() && isLeader(map_->replicas[found.back()]);
    const QString text = found.empty() ? tr("absent")
                         : folded      ? tr("%Ln partition(s)", nullptr, static_cast<int>(found.size()))
                         : status.end  ? formatOffset(status.end->value)
                                       : QString();
    switch (role) {
    case Qt::DisplayRole:
        return text;
    case kLookRole:
        return status.look ? QVariant(static_cast<int>(*status.look)) : QVariant();
    case kLeaderRole:
        return folded || map_->brokers.size() == 1 ? QVariant() : leads;
    case kAbsentRole:
        return found.empty();
    case Qt::ToolTipRole:
    case Qt::AccessibleTextRole: {
        QStringList lines{folded || found.empty() ? index.siblingAtColumn(0).data().toString()
                                                  : escapedName(map_->replicas[found.back()].dir),
                          folded || !status.end ? text : tr("Log end offset %1").arg(text),
                          leads ? tr("last leader") : QString(),
                          status.look == Look::Ok ? tr("No problems found") : localized(status.note)};
        lines.removeAll(QString());
        return role == Qt::ToolTipRole ? literalToolTip(lines.join(u'\n')) : lines.join(QStringLiteral(", "));
    }
    default:
        return {};
    }
}

QVariant PartitionsModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const Row& here = row(index.row());
    if (role == kNewTopicRole) {
        const auto topicOf = [this](const Row& each) {
            return each.replicas.empty() ? each.lost.substr(0, each.lost.rfind('-'))
                                         : map_->replicas[each.replicas.front()].topic;
        };
        return index.row() > 0 && topicOf(row(index.row() - 1)) != topicOf(here);
    }
    if (role == Qt::TextAlignmentRole) {
        return headerData(index.column(), Qt::Horizontal, role);
    }
    if (index.column() == 0) {
        return nameData(here, role);
    }
    if (brokerOf(index.column()) || emptyBrokerOf(index.column()) != nullptr) {
        return tileData(index, role);
    }
    std::uint64_t bytes = 0;
    for (std::size_t i = 0; role == Qt::DisplayRole && i < here.replicas.size(); ++i) {
        bytes += status_[here.replicas[i]].bytes;
    }
    return bytes > 0 ? QVariant(formatBytes(bytes)) : QVariant();
}

TableModel::Head PartitionsModel::head(int column) const
{
    if (const EmptyBroker* const empty = emptyBrokerOf(column)) {
        return {tr("Broker %1").arg(empty->node), Qt::AlignRight};
    }
    const std::optional<std::size_t> broker = brokerOf(column);
    const QString title = column == 0                 ? tr("Partition")
                          : !broker                   ? tr("Size")
                          : map_->brokers.size() == 1 ? tr("Log end offset")
                                                      : map_->brokerName(*broker);
    return {title, column == 0 ? Qt::AlignLeft : Qt::AlignRight};
}

} // namespace ui
