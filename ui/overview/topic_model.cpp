// The topics are kept in three lists: topics_ owns them, ordered_ has them in the chosen order, and matches_ has those
// that match the search, which are the rows. Every change resets the model. A rank is a column's value as a number to
// sort by. The index of a topic has no internal pointer. That of a partition points to its ListedTopic.
//
// The inventory describes each replica, and arrives in up to three depths: Names, then Sizes with the settings, then
// Ends with ages and codecs. A topic's `retention` is null if it is unknown or none applies, and `setOn` tells where it
// comes from, such as the topic or the broker. The cells of the replicas are worded in topic_cells.cpp.

#include "ui/overview/topic_model.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

#include "core/diagnosis/inventory/inventory_text.h"
#include "core/io/path.h"
#include "ui/document/names.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::int64_t kSortsLast = std::numeric_limits<std::int64_t>::max();

/// Uncompressed topics come first, then those that are uncompressed in part.
std::int64_t rankOfCodecs(const core::CodecSet& codecs)
{
    if (codecs.size() == 0) {
        return kSortsLast;
    }
    return 2 * static_cast<std::int64_t>(codecs.list().front()) + (codecs.size() > 1 ? 1 : 0);
}

std::int64_t rankOfRetention(const core::Retention* retention, int column)
{
    if (retention == nullptr) {
        return -2; // below the topics that are only compacted
    }
    if (column == TopicModel::SetOn) {
        return static_cast<std::int64_t>(retention->setOn);
    }
    if (column == TopicModel::Cleanup) {
        const int rankOfCompaction = retention->compacts ? 0 : 2; // compacted topics come first
        return rankOfCompaction + (retention->deletes ? 1 : 0);
    }
    // The retention limits do not apply to a topic that is only compacted.
    if (!retention->deletes) {
        return -1;
    }
    // Kafka's -1 means no limit. A topic that is limited only by size sorts just before the unlimited ones.
    const std::int64_t withoutTimeLimit = retention->bytes >= 0 ? kSortsLast - 1 : kSortsLast;
    return retention->ms >= 0 ? retention->ms : withoutTimeLimit;
}

/// For all columns but the name.
std::int64_t rankInColumn(const ListedTopic& topic, int column)
{
    const core::LogFigures& figures = topic.total.figures;
    switch (column) {
    case TopicModel::Size:
        return static_cast<std::int64_t>(figures.bytes);
    case TopicModel::Partitions:
        return std::ssize(topic.partitions);
    case TopicModel::Oldest:
        return figures.ageMs.value_or(-1);
    case TopicModel::Codec:
        return rankOfCodecs(figures.codecs);
    default:
        return rankOfRetention(topic.total.retention, column);
    }
}

const core::LogFigures& figuresOfRow(const ListedTopic& topic, const ListedPartition* partition)
{
    static const core::LogFigures kNone;
    if (partition == nullptr) {
        return topic.total.figures;
    }
    return partition->total != nullptr ? partition->total->figures : kNone;
}

QString orDash(const core::Text& text)
{
    return text.empty() ? QStringLiteral("–") : localized(text);
}

QString retentionCell(const core::Retention* retention, int column)
{
    if (retention == nullptr) {
        return orDash({});
    }
    if (column == TopicModel::SetOn) {
        return localized(core::setOnText(retention->setOn));
    }
    // A narrow list hides the column Cleanup, so a topic without limits says why it has none.
    const bool showsPolicy = column == TopicModel::Cleanup || !retention->deletes;
    return orDash(showsPolicy ? core::cleanupText(*retention) : core::retentionLimitText(*retention));
}

/// "Partition 3", or the name of a directory that is no ordinary partition.
QString partitionTitle(const ListedTopic& topic, const ListedPartition& partition)
{
    const std::string name = partition.name();
    const bool isOrdinary = name == std::string(topic.total.name) + '-' + std::to_string(partition.number());
    return isOrdinary ? TopicModel::tr("Partition %1").arg(partition.number()) : escapedName(name);
}

bool hasAssumedLimit(const ListedTopic& topic)
{
    const core::Retention* const retention = topic.total.retention;
    return retention != nullptr && retention->deletes && retention->setOn == core::SetOn::Assumed;
}

Qt::Alignment alignmentOfColumn(int column)
{
    const bool isNumber = column == TopicModel::Size || column == TopicModel::Partitions ||
                          column == TopicModel::Oldest || column >= TopicModel::FirstCell;
    return (isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter;
}

} // namespace

std::string ListedPartition::name() const
{
    return total != nullptr ? core::lastName(total->largest->place) : unlisted->name;
}

std::int32_t ListedPartition::number() const
{
    if (total != nullptr) {
        return total->largest->partition;
    }
    const std::optional<core::PartitionDirName> parsed = core::parsePartitionDirName(unlisted->name);
    return parsed ? parsed->partition : -1;
}

QModelIndex TopicModel::index(int row, int column, const QModelIndex& above) const
{
    if (row < 0 || row >= rowCount(above) || column < 0 || column >= columnCount()) {
        return {};
    }
    return createIndex(row, column, topicAt(above));
}

QModelIndex TopicModel::parent(const QModelIndex& child) const
{
    const auto* const topic = static_cast<const ListedTopic*>(child.constInternalPointer());
    return topic != nullptr ? createIndex(topic->row, 0) : QModelIndex();
}

int TopicModel::rowCount(const QModelIndex& above) const
{
    if (!above.isValid()) {
        return static_cast<int>(matches_.size());
    }
    const bool isTopic = above.constInternalPointer() == nullptr && above.column() == 0;
    if (!isTopic) {
        return 0;
    }
    const ListedTopic& topic = *topicAt(above);
    return static_cast<int>(topic.searched.empty() ? topic.partitions.size() : topic.searched.size());
}

int TopicModel::columnCount(const QModelIndex& /*above*/) const
{
    return FirstCell + cellColumns_;
}

const ListedTopic* TopicModel::topicAt(const QModelIndex& at) const
{
    if (!at.isValid()) {
        return nullptr;
    }
    const auto* const above = static_cast<const ListedTopic*>(at.constInternalPointer());
    return above != nullptr ? above : matches_.at(static_cast<std::size_t>(at.row()));
}

const ListedPartition* TopicModel::partitionAt(const QModelIndex& at) const
{
    const auto* const above = static_cast<const ListedTopic*>(at.constInternalPointer());
    if (above == nullptr) {
        return nullptr;
    }
    const int position = above->searched.empty() ? at.row() : above->searched.at(static_cast<std::size_t>(at.row()));
    return &above->partitions.at(static_cast<std::size_t>(position));
}

const RowProblem* TopicModel::problemAt(const QModelIndex& at) const
{
    if (!at.isValid()) {
        return nullptr;
    }
    const ListedPartition* const partition = partitionAt(at);
    return partition != nullptr ? partition->problem.get() : topicAt(at)->problem.get();
}

QModelIndex TopicModel::indexOf(std::string_view topic) const
{
    const auto found = std::ranges::find(matches_, topic, [](const ListedTopic* each) { return each->total.name; });
    return found != matches_.end() ? createIndex((*found)->row, 0) : QModelIndex();
}

QModelIndex TopicModel::indexOf(std::string_view topic, const std::string& partition) const
{
    const QModelIndex above = indexOf(topic);
    for (int row = 0; above.isValid() && row < rowCount(above); ++row) {
        if (const QModelIndex at = index(row, 0, above); partitionAt(at)->name() == partition) {
            return at;
        }
    }
    return {};
}

const std::vector<QString>& TopicModel::sortedNames() const
{
    if (sortedNames_.size() != topics_.size()) {
        sortedNames_.resize(topics_.size());
        std::ranges::transform(topics_, sortedNames_.begin(), &ListedTopic::name);
        std::sort(sortedNames_.begin(), sortedNames_.end());
    }
    return sortedNames_;
}

/// A cell is empty until it has been read, and has a dash if there is nothing to say.
QString TopicModel::textOf(const ListedTopic& topic, const ListedPartition* partition, int column) const
{
    const core::LogFigures& figures = figuresOfRow(topic, partition);
    const bool hasEnds = inventory_->depth == core::InventoryDepth::Ends;
    switch (column) {
    case Name:
        if (partition == nullptr) {
            return topic.name;
        }
        // Beside the problems, a partition has the name that they use. The breadcrumb has its number.
        return states_ != nullptr ? escapedName(partition->name()) : partitionTitle(topic, *partition);
    case Size:
        if (partition != nullptr ? partition->total == nullptr : topic.total.partitions.empty()) {
            return orDash({});
        }
        if (figures.unreadable > 0 && figures.bytes == 0) {
            return tr("unreadable");
        }
        return hasSizes() ? formatBytes(figures.bytes) : QString();
    case Partitions:
        return partition != nullptr ? QString() : formatCount(topic.partitions.size());
    case Oldest:
        return hasEnds ? orDash(core::ageText(figures)) : QString();
    case Codec: {
        const bool repeatsTopic = partition != nullptr && topic.total.figures.codecs.size() <= 1;
        return hasEnds && !repeatsTopic ? orDash(core::codecText(figures)) : QString();
    }
    default:
        return partition == nullptr && hasSizes() ? retentionCell(topic.total.retention, column) : QString();
    }
}

QString TopicModel::textAt(const QModelIndex& at) const
{
    if (at.column() >= FirstCell) {
        return replicaAt(at).value_or(ShownReplica()).text;
    }
    return textOf(*topicAt(at), partitionAt(at), at.column());
}

QString TopicModel::extentOf(const ListedPartition& partition) const
{
    // The cells say all that there is to say.
    if (!hasSizes() || cellColumns_ > 0) {
        return {};
    }
    if (partition.total == nullptr) {
        return partition.place().empty() ? tr("absent") : QString();
    }
    if (partition.total->replicas > 1) {
        return tr("%Ln replica(s)", nullptr, pluralCount(partition.total->replicas));
    }

    const auto offsets = states_ != nullptr ? states_->offsetsOf(partition.place()) : std::nullopt;
    if (!offsets) {
        return tr("%Ln segment(s)", nullptr, pluralCount(partition.total->figures.segments));
    }
    if (offsets->to <= offsets->from) {
        return tr("no records");
    }
    return tr("offsets %1 to %2").arg(formatOffset(offsets->from.value), formatOffset(offsets->to.value - 1));
}

QStringList TopicModel::valuesIn(int column) const
{
    // Wording thousands of cells would take several frames. Topics of one rank read alike, and ages do within a unit.
    constexpr qsizetype kMostValues = 100;
    std::set<std::tuple<std::int64_t, std::int64_t, bool>> seen;
    QStringList values;
    for (const ListedTopic& topic : topics_) {
        const std::int64_t rank = rankInColumn(topic, column);
        const std::int64_t kind =
            column == Oldest ? std::llround(std::log2(std::max(1.0, static_cast<double>(rank)))) : rank;
        // The rank of a retention does not tell limits in bytes apart, but its text does.
        const std::int64_t byteLimit = topic.total.retention != nullptr ? topic.total.retention->bytes : -1;
        const bool isAssumed = column == Retention && hasAssumedLimit(topic);
        if (values.size() < kMostValues && seen.emplace(kind, byteLimit, isAssumed).second) {
            const QString aside = isAssumed ? u' ' + localized(core::setOnText(core::SetOn::Assumed)) : QString();
            values << textOf(topic, nullptr, column) + aside;
        }
    }
    return values;
}

QString TopicModel::toolTipAt(const QModelIndex& at) const
{
    if (at.column() >= FirstCell && partitionAt(at) != nullptr) {
        return replicaAt(at).value_or(ShownReplica()).description;
    }
    if (at.column() == Name) {
        QStringList lines{textAt(at), partitionAt(at) != nullptr ? extentOf(*partitionAt(at)) : QString()};
        if (const RowProblem* const problem = problemAt(at)) {
            lines << localized(problem->title) << localized(problem->sentence);
        }
        lines.removeAll(QString());
        lines.removeDuplicates();
        return lines.join(u'\n');
    }

    const core::LogFigures& figures = figuresOfRow(*topicAt(at), partitionAt(at));
    if (at.column() == Oldest && figures.oldest) {
        return formatTime(figures.oldest->value);
    }
    if (at.column() == Codec && figures.codecs.size() > 0) {
        return localized(core::codecHistoryText(figures));
    }
    return textAt(at);
}

QVariant TopicModel::data(const QModelIndex& at, int role) const
{
    if (!at.isValid()) {
        return {};
    }

    switch (role) {
    case Qt::DisplayRole:
        return textAt(at);
    case Qt::ToolTipRole: {
        const QString tip = toolTipAt(at);
        return tip.isEmpty() ? QVariant() : literalToolTip(tip);
    }
    case Qt::AccessibleTextRole:
        if (at.column() != Name && at.column() < FirstCell) {
            return {};
        }
        return toolTipAt(at).replace(u'\n', QStringLiteral(", "));
    case Qt::TextAlignmentRole:
        return alignmentOfColumn(at.column()).toInt();
    case kShareRole: {
        // topics_ stays ordered by size, whatever order is shown.
        const std::uint64_t largest = std::max<std::uint64_t>(topics_.front().total.figures.bytes, 1);
        return static_cast<double>(figuresOfRow(*topicAt(at), partitionAt(at)).bytes) / static_cast<double>(largest);
    }
    case kAsideRole: {
        const bool isAssumed = at.column() == Retention && partitionAt(at) == nullptr && hasAssumedLimit(*topicAt(at));
        return isAssumed ? localized(core::setOnText(core::SetOn::Assumed)) : QString();
    }
    default:
        return {};
    }
}

QVariant TopicModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount()) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return alignmentOfColumn(section).toInt();
    }
    if (role != Qt::DisplayRole) {
        return {};
    }

    if (section >= FirstCell) {
        const auto cell = static_cast<std::size_t>(section - FirstCell);
        const bool namesBroker = hasCellForEachBroker() && cell < states_->brokers().size();
        return namesBroker ? states_->brokers()[cell].name : tr("Replica %1").arg(cell + 1);
    }
    const QStringList titles{tr("Topic"),     tr("Size"),   tr("Partitions"), tr("Oldest"),
                             tr("Retention"), tr("Set on"), tr("Cleanup"),    tr("Codec")};
    return titles.at(section);
}

void TopicModel::setTopics(SharedInventory inventory, const core::ReplicaFilter& wanted, const ReplicaStates* states)
{
    beginResetModel();
    matches_.clear();
    topics_.clear();
    sortedNames_.clear();
    inventory_ = std::move(inventory);
    states_ = states;

    for (core::TopicTotal& total : core::topicTotals(*inventory_, wanted)) {
        const QString name = escapedName(std::string(total.name));
        topics_.push_back({std::move(total), name});
        ListedTopic& topic = topics_.back();
        topic.partitions.reserve(topic.total.partitions.size());
        for (const core::PartitionTotal& partition : topic.total.partitions) {
            topic.partitions.push_back({.total = &partition});
        }
    }
    addUnlisted();
    addProblems();
    cellColumns_ = neededCells();

    putInOrder();
    findMatches();
    endResetModel();
    emit topicsChanged();
}

/// Topics that exist only in this way come last, which keeps topics_ in the order of their sizes.
void TopicModel::addUnlisted()
{
    unlisted_ = states_ != nullptr ? states_->unlistedPartitions() : std::vector<UnlistedPartition>();
    if (unlisted_.empty()) {
        return;
    }
    std::unordered_map<std::string_view, std::size_t> topicByName;
    std::unordered_set<std::string> listed;
    for (std::size_t i = 0; i < topics_.size(); ++i) {
        topicByName.emplace(topics_[i].total.name, i);
        for (const ListedPartition& partition : topics_[i].partitions) {
            listed.insert(partition.name());
        }
    }

    for (const UnlistedPartition& partition : unlisted_) {
        if (!listed.insert(partition.name).second) {
            continue;
        }
        const auto [position, isNew] = topicByName.emplace(partition.topic, topics_.size());
        if (isNew) {
            topics_.push_back({{.name = partition.topic}, escapedName(partition.topic)});
        }
        topics_[position->second].partitions.push_back({.unlisted = &partition});
    }
}

void TopicModel::addProblems()
{
    if (states_ == nullptr) {
        return;
    }
    for (ListedTopic& topic : topics_) {
        topic.problem = states_->problemOfTopic(topic.total.name);
        for (ListedPartition& partition : topic.partitions) {
            partition.problem = topic.problem != nullptr ? states_->problemOfPartition(partition.name()) : nullptr;
        }

        // Among hundreds of partitions, those with a problem would otherwise be out of sight.
        std::ranges::stable_sort(topic.partitions, std::greater(), [&topic](const ListedPartition& each) {
            const bool hasProblem = each.problem != nullptr && each.problem->look != Look::Info;
            return std::pair(hasProblem, figuresOfRow(topic, &each).bytes);
        });
    }
}

void TopicModel::sort(int column, Qt::SortOrder order)
{
    beginResetModel();
    sortColumn_ = column;
    sortOrder_ = order;
    putInOrder();
    findMatches();
    endResetModel();
}

void TopicModel::setSearch(const QString& text)
{
    beginResetModel();
    search_ = TopicSearch(text);
    findMatches();
    endResetModel();
}

void TopicModel::putInOrder()
{
    struct Ranked {
        ListedTopic* topic = nullptr;
        std::int64_t rank = 0;
    };
    const int column = sortColumn();
    std::vector<Ranked> ranked;
    ranked.reserve(topics_.size());
    for (ListedTopic& topic : topics_) {
        ranked.push_back({&topic, column == Name ? 0 : rankInColumn(topic, column)});
    }

    // The sort is stable, so topics of one rank stay in the order of their sizes.
    const auto isBelow = [column](const Ranked& a, const Ranked& b) {
        return column == Name ? a.topic->name.compare(b.topic->name, Qt::CaseInsensitive) < 0 : a.rank < b.rank;
    };
    std::ranges::stable_sort(ranked, [&](const Ranked& a, const Ranked& b) {
        return sortOrder_ == Qt::AscendingOrder ? isBelow(a, b) : isBelow(b, a);
    });
    ordered_.resize(ranked.size());
    std::ranges::transform(ranked, ordered_.begin(), &Ranked::topic);
}

void TopicModel::findMatches()
{
    using Match = TopicSearch::Match;
    matches_.clear();
    for (ListedTopic* const topic : ordered_) {
        const Match match = search_.matchOf(topic->name, topic->total.figures.codecs);
        topic->searched.clear();
        for (std::size_t i = 0; match == Match::Partitions && i < topic->partitions.size(); ++i) {
            if (search_.matchesPartition(topic->name, topic->partitions[i].number())) {
                topic->searched.push_back(static_cast<int>(i));
            }
        }

        const bool fits = match == Match::Topic || !topic->searched.empty();
        topic->row = fits ? static_cast<int>(matches_.size()) : -1;
        if (fits) {
            matches_.push_back(topic);
        }
    }
}

} // namespace ui
