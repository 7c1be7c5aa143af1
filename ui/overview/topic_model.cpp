// The topics are kept in three lists: topics_ owns them, ordered_ has them in the chosen order, and matches_ has those
// that match the search, which are the rows. Every change resets the model. A rank is a column's value as a number to
// sort by. The index of a topic has no internal pointer. That of a partition points to its ListedTopic.
//
// The inventory describes each replica, and arrives in up to three depths: Names, then Sizes with the settings, then
// Ends with ages and codecs. A partition's `largest` is its largest replica, whose `place` is its directory. A topic's
// `retention` is null if it is unknown or none applies, and `setOn` tells where it comes from, such as the topic or the
// broker. A Look is the colour and icon of a severity.

#include "ui/overview/topic_model.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

#include "core/inventory/inventory_text.h"
#include "ui/document/names.h"
#include "ui/look/elided_label.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr std::int64_t kSortsLast = std::numeric_limits<std::int64_t>::max();

Look lookAmong(const std::unordered_map<std::string, Look>& looks, const std::string& name)
{
    const auto found = looks.find(name);
    return found != looks.end() ? found->second : Look::Ok;
}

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
        return -1;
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
std::int64_t rankInColumn(const core::TopicTotal& topic, int column)
{
    switch (column) {
    case TopicModel::Size:
        return static_cast<std::int64_t>(topic.figures.bytes);
    case TopicModel::Partitions:
        return std::ssize(topic.partitions);
    case TopicModel::Oldest:
        return topic.figures.ageMs.value_or(-1);
    case TopicModel::Codec:
        return rankOfCodecs(topic.figures.codecs);
    default:
        return rankOfRetention(topic.retention, column);
    }
}

/// For a search such as "orders-1", which ends within the number of a partition.
bool hasPartitionNamed(const ListedTopic& topic, const QString& search)
{
    const qsizetype dash = search.lastIndexOf(u'-');
    if (dash < 0 || !topic.name.endsWith(QStringView(search).first(dash), Qt::CaseInsensitive)) {
        return false;
    }
    const std::string digits = search.mid(dash + 1).toStdString();
    return std::ranges::any_of(topic.total.partitions, [&digits](const core::PartitionTotal& each) {
        return std::to_string(each.largest->partition).starts_with(digits);
    });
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
    return orDash(column == TopicModel::Cleanup ? core::cleanupText(*retention) : core::retentionLimitText(*retention));
}

Qt::Alignment alignmentOfColumn(int column)
{
    const bool isNumber =
        column == TopicModel::Size || column == TopicModel::Partitions || column == TopicModel::Oldest;
    return (isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter;
}

} // namespace

QModelIndex TopicModel::index(int row, int column, const QModelIndex& above) const
{
    if (row < 0 || row >= rowCount(above) || column < 0 || column >= kColumns) {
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
    return isTopic ? static_cast<int>(topicAt(above)->total.partitions.size()) : 0;
}

int TopicModel::columnCount(const QModelIndex& /*above*/) const
{
    return kColumns;
}

const ListedTopic* TopicModel::topicAt(const QModelIndex& at) const
{
    if (!at.isValid()) {
        return nullptr;
    }
    const auto* const above = static_cast<const ListedTopic*>(at.constInternalPointer());
    return above != nullptr ? above : matches_.at(static_cast<std::size_t>(at.row()));
}

const core::PartitionTotal* TopicModel::partitionAt(const QModelIndex& at) const
{
    const auto* const above = static_cast<const ListedTopic*>(at.constInternalPointer());
    return above != nullptr ? &above->total.partitions.at(static_cast<std::size_t>(at.row())) : nullptr;
}

QModelIndex TopicModel::indexOf(std::string_view topic) const
{
    const auto found = std::ranges::find(matches_, topic, [](const ListedTopic* each) { return each->total.name; });
    return found != matches_.end() ? createIndex((*found)->row, 0) : QModelIndex();
}

const core::LogFigures& TopicModel::figuresAt(const QModelIndex& at) const
{
    const core::PartitionTotal* const partition = partitionAt(at);
    return partition != nullptr ? partition->figures : topicAt(at)->total.figures;
}

Look TopicModel::lookAt(const QModelIndex& at) const
{
    const core::PartitionTotal* const partition = partitionAt(at);
    return partition != nullptr ? lookAmong(problems_.partitions, core::lastName(partition->largest->place))
                                : topicAt(at)->look;
}

QString TopicModel::partitionTitle(const core::ReplicaInventory& replica)
{
    const std::string name = core::lastName(replica.place);
    return name == replica.topic + '-' + std::to_string(replica.partition) ? tr("Partition %1").arg(replica.partition)
                                                                           : escapedName(name);
}

/// A cell is empty until it has been read, and has a dash if there is nothing to say.
QString TopicModel::textOf(const ListedTopic& topic, const core::PartitionTotal* partition, int column) const
{
    const core::LogFigures& figures = partition != nullptr ? partition->figures : topic.total.figures;
    const bool hasEnds = inventory_->depth == core::InventoryDepth::Ends;
    switch (column) {
    case Name:
        return partition != nullptr ? partitionTitle(*partition->largest) : topic.name;
    case Size:
        if (figures.unreadable > 0 && figures.bytes == 0) {
            return tr("unreadable");
        }
        return hasSizes() ? formatBytes(figures.bytes) : QString();
    case Partitions:
        return partition != nullptr ? QString() : formatCount(topic.total.partitions.size());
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

QStringList TopicModel::valuesIn(int column) const
{
    // Wording thousands of cells would take several frames. Topics of one rank read alike, and ages do within a unit.
    constexpr qsizetype kMostValues = 100;
    std::set<std::pair<std::int64_t, std::int64_t>> seen;
    QStringList values;
    for (const ListedTopic& topic : topics_) {
        const std::int64_t rank = rankInColumn(topic.total, column);
        const std::int64_t kind =
            column == Oldest ? std::llround(std::log2(std::max(1.0, static_cast<double>(rank)))) : rank;
        // The rank of a retention does not tell limits in bytes apart, but its text does.
        const std::int64_t byteLimit = topic.total.retention != nullptr ? topic.total.retention->bytes : -1;
        if (values.size() < kMostValues && seen.emplace(kind, byteLimit).second) {
            values << textOf(topic, nullptr, column);
        }
    }
    return values;
}

QString TopicModel::toolTipAt(const QModelIndex& at) const
{
    const core::LogFigures& figures = figuresAt(at);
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
    case Qt::TextAlignmentRole:
        return alignmentOfColumn(at.column()).toInt();
    case kLookRole:
        return static_cast<int>(lookAt(at));
    case kShareRole: {
        // topics_ stays ordered by size, whatever order is shown.
        const std::uint64_t largest = std::max<std::uint64_t>(topics_.front().total.figures.bytes, 1);
        return static_cast<double>(figuresAt(at).bytes) / static_cast<double>(largest);
    }
    case kQuietRole: {
        const core::Retention* const retention = topicAt(at)->total.retention;
        return at.column() == SetOn && (retention == nullptr || retention->setOn != core::SetOn::Topic);
    }
    case kAsideRole: {
        const core::PartitionTotal* const partition = partitionAt(at);
        if (partition == nullptr || !hasSizes()) {
            return {};
        }
        return partition->replicas > 1 ? tr("%Ln replica(s)", nullptr, pluralCount(partition->replicas))
                                       : tr("%Ln segment(s)", nullptr, pluralCount(partition->figures.segments));
    }
    default:
        return {};
    }
}

QVariant TopicModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= kColumns) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        return alignmentOfColumn(section).toInt();
    }
    if (role != Qt::DisplayRole) {
        return {};
    }
    const QStringList titles{tr("Topic"),     tr("Size"),   tr("Partitions"), tr("Oldest"),
                             tr("Retention"), tr("Set on"), tr("Cleanup"),    tr("Codec")};
    return titles.at(section);
}

void TopicModel::setTopics(SharedInventory inventory, const core::ReplicaFilter& wanted)
{
    beginResetModel();
    matches_.clear();
    topics_.clear();
    inventory_ = std::move(inventory);
    for (core::TopicTotal& total : core::topicTotals(*inventory_, wanted)) {
        const QString name = escapedName(std::string(total.name));
        topics_.push_back({std::move(total), name});
    }
    putInOrder();
    findMatches();
    endResetModel();
    emit topicsChanged();
}

void TopicModel::setProblems(ProblemLooks problems)
{
    if (problems != problems_) {
        problems_ = std::move(problems);
        sort(sortColumn_, sortOrder_);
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
    search_ = text;
    findMatches();
    endResetModel();
}

void TopicModel::putInOrder()
{
    struct Ranked {
        ListedTopic* topic = nullptr;
        std::int64_t rank = 0;
    };
    std::vector<Ranked> ranked;
    ranked.reserve(topics_.size());
    for (ListedTopic& topic : topics_) {
        topic.look = problems_.topics.empty() ? Look::Ok : lookAmong(problems_.topics, std::string(topic.total.name));
        ranked.push_back({&topic, sortColumn_ == Name ? 0 : rankInColumn(topic.total, sortColumn_)});
    }

    // The sort is stable, so topics of one rank stay in the order of their sizes.
    const auto isBelow = [this](const Ranked& a, const Ranked& b) {
        return sortColumn_ == Name ? a.topic->name.compare(b.topic->name, Qt::CaseInsensitive) < 0 : a.rank < b.rank;
    };
    std::ranges::stable_sort(ranked, [&](const Ranked& a, const Ranked& b) {
        // Look lists the worst problem first.
        if (a.topic->look != b.topic->look) {
            return a.topic->look < b.topic->look;
        }
        return sortOrder_ == Qt::AscendingOrder ? isBelow(a, b) : isBelow(b, a);
    });
    ordered_.resize(ranked.size());
    std::ranges::transform(ranked, ordered_.begin(), &Ranked::topic);
}

void TopicModel::findMatches()
{
    matches_.clear();
    for (ListedTopic* const topic : ordered_) {
        const bool fits = topic->name.contains(search_, Qt::CaseInsensitive) || hasPartitionNamed(*topic, search_);
        topic->row = fits ? static_cast<int>(matches_.size()) : -1;
        if (fits) {
            matches_.push_back(topic);
        }
    }
}

} // namespace ui
