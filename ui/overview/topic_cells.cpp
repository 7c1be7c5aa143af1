// The part of TopicModel that gives the replicas of a partition their cells. With a few brokers, each has a column.
// With many, most of those cells would be empty, so the replicas stand side by side and name their brokers.

#include <algorithm>

#include "core/base/kafka_names.h"
#include "ui/document/names.h"
#include "ui/overview/topic_model.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

bool hasWorseLook(const ReplicaCell& a, const ReplicaCell& b)
{
    const auto rankOf = [](const ReplicaCell& cell) {
        const Look look = cell.status->look.value_or(Look::Ok);
        return std::pair(look == Look::Ok, look); // what was not fully read comes before what is healthy
    };
    return rankOf(a) < rankOf(b);
}

QString textOfReplica(const ReplicaCell& cell)
{
    if (cell.replica == nullptr) {
        return TopicModel::tr("absent");
    }
    return cell.status->end ? formatOffset(cell.status->end->value) : QString();
}

QString describeReplica(const ReplicaCell& cell, const ReplicaStates& states)
{
    const ReplicaStatus& status = *cell.status;
    QStringList lines{states.brokers().at(cell.broker).name};
    lines << (cell.replica != nullptr ? escapedName(cell.replica->dir) : textOfReplica(cell));
    if (status.end) {
        lines << TopicModel::tr("Log end offset %1").arg(textOfReplica(cell));
    }
    if (cell.isLeader) {
        lines << TopicModel::tr("last leader");
    }
    lines << (status.look == Look::Ok ? TopicModel::tr("No problems found") : localized(status.note));
    lines.removeAll(QString());
    return lines.join(u'\n');
}

/// Describes all that share a cell, and shows the worst.
ShownReplica worstOfCells(std::span<const ReplicaCell> cells, const ReplicaStates& states)
{
    constexpr std::size_t kMostDescribed = 6;
    QStringList descriptions;
    for (const ReplicaCell& cell : cells.first(std::min(cells.size(), kMostDescribed))) {
        descriptions << describeReplica(cell, states);
    }
    const ReplicaCell& worst = *std::ranges::min_element(cells, hasWorseLook);
    return {.cell = worst, .text = textOfReplica(worst), .description = descriptions.join(u'\n')};
}

} // namespace

int TopicModel::neededCells() const
{
    if (states_ == nullptr || states_->brokers().size() < 2) {
        return 0;
    }
    if (hasCellForEachBroker()) {
        return static_cast<int>(states_->brokers().size());
    }

    // Every node has the metadata log, which must not widen the list for all other topics.
    std::size_t most = 2;
    for (const ListedTopic& topic : topics_) {
        for (const ListedPartition& partition : topic.partitions) {
            const std::size_t present = partition.total != nullptr ? partition.total->replicas : 0;
            const std::size_t replicas = partition.problem != nullptr ? cellsOf(partition).size() : present;
            most = topic.total.name == core::kMetadataTopic ? most : std::max(most, replicas);
        }
    }
    return std::min(static_cast<int>(most), kMostCells);
}

std::vector<ReplicaCell> TopicModel::cellsOf(const ListedPartition& partition) const
{
    return states_ != nullptr ? states_->cellsOf(partition.name(), partition.place()) : std::vector<ReplicaCell>();
}

std::optional<ShownReplica> TopicModel::replicaAt(const QModelIndex& at) const
{
    const ListedPartition* const partition = partitionAt(at);
    if (partition == nullptr || at.column() < FirstCell) {
        return std::nullopt;
    }
    std::vector<ReplicaCell> cells = cellsOf(*partition);
    const auto column = static_cast<std::size_t>(at.column() - FirstCell);

    if (hasCellForEachBroker()) {
        // A broker can have the partition on two disks.
        std::erase_if(cells, [column](const ReplicaCell& each) { return each.broker != column; });
        return cells.empty() ? std::nullopt : std::optional(worstOfCells(cells, *states_));
    }
    if (column >= cells.size()) {
        return std::nullopt;
    }

    // If there are more replicas than cells, the worst come first and the last cell counts the rest.
    const bool overflows = std::ssize(cells) > cellColumns_;
    if (overflows) {
        std::ranges::stable_sort(cells, hasWorseLook);
    }
    if (overflows && at.column() == columnCount() - 1) {
        ShownReplica rest = worstOfCells(std::span(cells).subspan(column), *states_);
        rest.text = tr("%1 more").arg(cells.size() - column);
        rest.cell.isLeader = false;
        return rest;
    }
    ShownReplica shown = worstOfCells(std::span(cells).subspan(column, 1), *states_);
    shown.label = states_->brokers().at(shown.cell.broker).label;
    return shown;
}

} // namespace ui
