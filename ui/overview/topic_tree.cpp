// The tree of topics and their partitions. TopicDelegate paints the cells, TopicHeader the column titles, and TopicTree
// does two things besides:
//   - Every search, sort or new reading of the sizes resets the model, so restoreRows() finds the rows again by name.
//   - measureColumns() finds the width that each column wants, and fitColumns() shares out the width that there is.
//
// A Look is the colour and icon of a row's worst problem. `largest->place` is the directory of a partition's largest
// replica, and the last part of that path names the partition.

#include "ui/overview/topic_tree.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStyledItemDelegate>

#include <algorithm>
#include <numeric>

#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/overview/inventory_colours.h"

namespace ui {

namespace {

constexpr int kTopicRowHeight = 25;
constexpr int kTopicIndent = 24;
constexpr int kCellPadding = 7;
constexpr int kSizeTextWidth = 78;
constexpr int kSizeBarWidth = 84;
constexpr int kProblemGlyphWidth = 21;

class TopicDelegate : public QStyledItemDelegate {
public:
    TopicDelegate(const TopicModel& topics, QObject* parent)
        : QStyledItemDelegate(parent)
        , topics_(topics)
    {
    }

    QSize sizeHint(const QStyleOptionViewItem& /*option*/, const QModelIndex& /*at*/) const override
    {
        return {0, scaled(kTopicRowHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& at) const override
    {
        const Tints tints = Tints::current();
        const bool selected = option.state.testFlag(QStyle::State_Selected);
        if (selected) {
            painter->fillRect(option.rect, tints.color(Tint::Selected));
        }
        painter->setFont(option.font);
        painter->setPen(tints.color(at.data(TopicModel::kQuietRole).toBool() ? Tint::Text2 : Tint::Text));

        const QRect area = option.rect.adjusted(scaled(kCellPadding), 0, -scaled(kCellPadding), 0);
        if (at.column() == TopicModel::Name) {
            paintName(*painter, area, at);
        } else if (at.column() == TopicModel::Size) {
            paintSize(*painter, area, at, selected);
        } else {
            painter->drawText(area, at.data(Qt::TextAlignmentRole).toInt() | Qt::TextDontClip,
                              option.fontMetrics.elidedText(at.data().toString(), Qt::ElideRight, area.width()));
        }
    }

private:
    void paintName(QPainter& painter, QRect area, const QModelIndex& at) const
    {
        const QFontMetrics metrics = painter.fontMetrics();
        const QString name = at.data().toString();
        // The looks before Ok are those of problems.
        if (const auto look = static_cast<Look>(at.data(TopicModel::kLookRole).toInt()); look < Look::Ok) {
            const int side = scaled(15);
            painter.drawPixmap(area.left(), area.top() + (area.height() - side) / 2,
                               glyph(look, side, painter.device()->devicePixelRatioF()));
            area.setLeft(area.left() + scaled(kProblemGlyphWidth));
        }

        const QString& search = topics_.search();
        const qsizetype found = search.isEmpty() ? -1 : name.indexOf(search, 0, Qt::CaseInsensitive);
        if (found >= 0 && topics_.partitionAt(at) == nullptr) {
            const int from = metrics.horizontalAdvance(name.first(found));
            const int to = metrics.horizontalAdvance(name.first(found + search.size()));
            const QRectF mark(area.left() + from - 1, area.top() + (area.height() - metrics.height()) / 2.0 - 1,
                              to - from + 2, metrics.height() + 2);
            drawRounded(&painter, mark, Qt::NoPen, Tints::current().color(Tint::Match), 2);
        }
        painter.drawText(area, Qt::AlignVCenter | Qt::TextDontClip, name);

        if (const QString aside = at.data(TopicModel::kAsideRole).toString(); !aside.isEmpty()) {
            area.setLeft(area.left() + metrics.horizontalAdvance(name) + scaled(12));
            painter.setFont(secondaryFont());
            painter.setPen(Tints::current().color(Tint::Text2));
            if (painter.fontMetrics().horizontalAdvance(aside) <= area.width()) {
                painter.drawText(area, Qt::AlignVCenter, aside);
            }
        }
    }

    void paintSize(QPainter& painter, const QRect& area, const QModelIndex& at, bool selected) const
    {
        const QRect number(area.left(), area.top(), scaled(kSizeTextWidth - kCellPadding), area.height());
        painter.drawText(number, Qt::AlignRight | Qt::AlignVCenter | Qt::TextDontClip, at.data().toString());

        const double share = at.data(TopicModel::kShareRole).toDouble();
        const int room = area.width() - scaled(kSizeTextWidth);
        if (share <= 0 || room <= 0) {
            return;
        }
        const Tints tints = Tints::current();
        QColor colour = tints.color(topics_.partitionAt(at) != nullptr ? Tint::SegmentOutline : Tint::Accent);
        if (!selected && topics_.partitionAt(at) == nullptr) {
            colour = blendedWithBase(Tint::Accent, 0.62);
        }
        const QRectF bar(area.left() + scaled(kSizeTextWidth), area.top() + (area.height() - scaled(9)) / 2.0,
                         std::max(1.0, share * room), scaled(9));
        drawRounded(&painter, bar, Qt::NoPen, colour, 1.5);
    }

    const TopicModel& topics_;
};

/// Only the sorted column has room for an arrow. The usual header keeps it free in all, which the names need.
class TopicHeader : public QHeaderView {
public:
    explicit TopicHeader(QWidget* parent)
        : QHeaderView(Qt::Horizontal, parent)
    {
    }

    /// Unlike sectionSizeHint(), it also answers for a hidden column.
    int leastWidth(int column) const { return titleWidth(column) + arrowWidth(column) + scaled(2 * kCellPadding); }

protected:
    QSize sectionSizeFromContents(int column) const override
    {
        return {leastWidth(column), scaled(kTopicRowHeight + 2)};
    }

    void paintSection(QPainter* painter, const QRect& area, int column) const override
    {
        const Tints tints = Tints::current();
        painter->fillRect(area, tints.color(Tint::Line));
        painter->fillRect(area.adjusted(area.left() > 0 ? 1 : 0, 0, 0, -1), tints.color(Tint::Window));

        QRect room = area.adjusted(scaled(kCellPadding), 0, -scaled(kCellPadding), -1);
        if (column == TopicModel::Name) {
            room.setLeft(room.left() + scaled(kTopicIndent));
        } else if (column == TopicModel::Size) { // above the numbers, not the bars
            room.setWidth(scaled(kSizeTextWidth - kCellPadding));
        }
        const int alignment = model()->headerData(column, Qt::Horizontal, Qt::TextAlignmentRole).toInt();
        if ((alignment & Qt::AlignRight) != 0) {
            room.setLeft(room.right() + 1 - titleWidth(column) - arrowWidth(column));
        }

        const QColor ink = tints.color(Tint::Text2);
        if (column == sortIndicatorSection()) {
            drawChevron(painter, QPointF(room.left() + scaled(4), QRectF(room).center().y()),
                        sortIndicatorOrder() == Qt::DescendingOrder ? Qt::DownArrow : Qt::UpArrow, ink, scaled(3));
        }
        painter->setFont(bold(secondaryFont()));
        painter->setPen(ink);
        painter->drawText(room.adjusted(arrowWidth(column), 0, 1, 0), Qt::AlignVCenter | Qt::TextDontClip,
                          titleOf(column));
    }

private:
    QString titleOf(int column) const { return model()->headerData(column, Qt::Horizontal).toString(); }
    int titleWidth(int column) const { return QFontMetrics(bold(secondaryFont())).horizontalAdvance(titleOf(column)); }
    int arrowWidth(int column) const { return column == sortIndicatorSection() ? scaled(13) : 0; }
};

/// Numbers and times begin with the largest.
Qt::SortOrder firstOrderOf(int column)
{
    const bool isQuantity = column == TopicModel::Size || column == TopicModel::Partitions ||
                            column == TopicModel::Oldest || column == TopicModel::Retention;
    return isQuantity ? Qt::DescendingOrder : Qt::AscendingOrder;
}

} // namespace

TopicTree::TopicTree(TopicModel& topics, QWidget* parent)
    : QTreeView(parent)
    , topics_(topics)
{
    setHeader(new TopicHeader(this));
    setModel(&topics);
    setItemDelegate(new TopicDelegate(topics, this));
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setExpandsOnDoubleClick(false);
    setHorizontalScrollMode(ScrollPerPixel);
    header()->setStretchLastSection(false);
    header()->setSectionsMovable(false);
    header()->setSectionResizeMode(QHeaderView::Fixed);
    header()->setSectionsClickable(true);
    header()->setSortIndicatorShown(true);
    header()->setSortIndicator(TopicModel::Size, Qt::DescendingOrder);

    connect(header(), &QHeaderView::sectionClicked, this, [this, sorted = int{TopicModel::Size}](int column) mutable {
        // A second click on the sorted column keeps the order that Qt has just reversed.
        if (std::exchange(sorted, column) != column) {
            header()->setSortIndicator(column, firstOrderOf(column));
        }
        chosenTopic_.clear(); // the user wants to see what comes first now
        chosenPartition_.clear();
        topics_.sort(column, header()->sortIndicatorOrder());
        measureColumns();
    });
    connect(this, &QTreeView::doubleClicked, this, &TopicTree::entered);
    connect(this, &QTreeView::expanded, this,
            [this](const QModelIndex& at) { expanded_.emplace(topics_.topicAt(at)->total.name); });
    connect(this, &QTreeView::collapsed, this,
            [this](const QModelIndex& at) { expanded_.erase(std::string(topics_.topicAt(at)->total.name)); });
    connect(&topics, &QAbstractItemModel::modelReset, this, &TopicTree::restoreRows);
    connect(&topics, &TopicModel::topicsChanged, this, &TopicTree::measureColumns);
    afterRestyle(this, [this] { measureColumns(); });
    measureColumns();
}

void TopicTree::choose(const std::string& topic, const std::string& partition)
{
    chosenTopic_ = topic;
    chosenPartition_ = partition;
    if (!partition.empty()) {
        expanded_.insert(topic);
    }
    restoreRows();
}

void TopicTree::expandTopic(const std::string& topic)
{
    expanded_.insert(topic);
    expand(topics_.indexOf(topic));
}

void TopicTree::restoreRows()
{
    const QScopedValueRollback restoring(restoring_, true);
    for (const std::string& topic : expanded_) {
        expand(topics_.indexOf(topic));
    }

    QModelIndex current = topics_.indexOf(chosenTopic_);
    if (!current.isValid()) {
        current = topics_.index(0, 0);
    } else if (!chosenPartition_.empty()) {
        const std::vector<core::PartitionTotal>& partitions = topics_.topicAt(current)->total.partitions;
        const auto found = std::ranges::find(partitions, chosenPartition_, [](const core::PartitionTotal& each) {
            return core::lastName(each.largest->place);
        });
        if (found != partitions.end()) {
            current = topics_.index(static_cast<int>(found - partitions.begin()), 0, current);
        }
    }
    // If no topic matches, there is no current row and Qt does not call currentChanged().
    setCurrentIndex(current);
    if (!current.isValid()) {
        emit currentRowChanged();
    }
}

void TopicTree::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTreeView::currentChanged(current, previous);
    // The first row that stands in for a topic hidden by the search must not replace the user's choice.
    if (!restoring_ && current.isValid()) {
        const core::PartitionTotal* const partition = topics_.partitionAt(current);
        chosenTopic_ = topics_.topicAt(current)->total.name;
        chosenPartition_ = partition != nullptr ? core::lastName(partition->largest->place) : std::string();
    }
    emit currentRowChanged();
}

void TopicTree::keyPressEvent(QKeyEvent* event)
{
    const bool enters = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (enters && currentIndex().isValid()) {
        emit entered(currentIndex());
    } else {
        QTreeView::keyPressEvent(event);
    }
}

void TopicTree::drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& at) const
{
    painter->save();
    QTreeView::drawRow(painter, option, at);
    painter->restore();

    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    if (topics_.partitionAt(at) == nullptr && at.row() > 0) {
        painter->fillRect(QRect(row.topLeft(), QSize(row.width(), 1)), blendedWithBase(Tint::Line, 0.5));
    }
    if (at.siblingAtColumn(0) == currentIndex().siblingAtColumn(0)) {
        const QColor edge = Tints::current().color(hasFocus() ? Tint::Accent : Tint::LineStrong);
        painter->fillRect(QRect(row.topLeft(), QSize(scaled(3), row.height())), edge);
    }
}

/// Measuring thousands of names would take several frames, and the widest is among the longest.
int TopicTree::widestName() const
{
    constexpr std::ptrdiff_t kMeasured = 40;
    std::vector<const QString*> names;
    for (const ListedTopic& topic : topics_.topics()) {
        names.push_back(&topic.name);
    }
    const auto measuredEnd = names.begin() + std::min(kMeasured, std::ssize(names));
    std::nth_element(names.begin(), measuredEnd, names.end(),
                     [](const QString* a, const QString* b) { return a->size() > b->size(); });

    int widest = scaled(170); // for a partition and its segments
    for (auto name = names.begin(); name != measuredEnd; ++name) {
        widest = std::max(widest, fontMetrics().horizontalAdvance(**name));
    }
    return widest;
}

void TopicTree::measureColumns()
{
    setIndentation(scaled(kTopicIndent));
    header()->setFixedHeight(scaled(kTopicRowHeight + 2));
    widths_[TopicModel::Name] = widestName() + scaled(kTopicIndent + 2 * kCellPadding + kProblemGlyphWidth);
    widths_[TopicModel::Size] = scaled(kSizeTextWidth + kSizeBarWidth + 2 * kCellPadding);

    // The least widths fit the usual values, so that the columns stay in place while they are filled in.
    const int usualNumber = fontMetrics().horizontalAdvance(QStringLiteral("000 d"));
    const int usualWord = fontMetrics().horizontalAdvance(QStringLiteral("snappy"));
    const auto alignsRight = [this](int column) {
        return (topics_.headerData(column, Qt::Horizontal, Qt::TextAlignmentRole).toInt() & Qt::AlignRight) != 0;
    };
    for (int column = TopicModel::Partitions; column < TopicModel::kColumns; ++column) {
        int text = alignsRight(column) ? usualNumber : usualWord;
        for (const QString& value : topics_.valuesIn(column)) {
            text = std::max(text, fontMetrics().horizontalAdvance(value));
        }
        widths_.at(static_cast<std::size_t>(column)) = std::max(
            text + scaled(2 * kCellPadding) + 1, static_cast<const TopicHeader*>(header())->leastWidth(column));
    }
    fitColumns();
}

int TopicTree::naturalWidth() const
{
    return std::accumulate(widths_.begin(), widths_.end(), verticalScrollBar()->sizeHint().width());
}

int TopicTree::heightOfRows(int rows) const
{
    return header()->height() + rows * scaled(kTopicRowHeight);
}

void TopicTree::fitColumns()
{
    std::array<int, TopicModel::kColumns> shown = widths_;
    const auto lacking = [&] { return std::accumulate(shown.begin(), shown.end(), 0) - viewport()->width(); };

    // The size bars shrink first, then columns are hidden in this order. The names get whatever room is left.
    shown[TopicModel::Size] -= std::clamp(lacking(), 0, scaled(kSizeBarWidth));
    for (const TopicModel::Column column : {TopicModel::Cleanup, TopicModel::Partitions, TopicModel::SetOn,
                                            TopicModel::Oldest, TopicModel::Retention, TopicModel::Codec}) {
        if (lacking() > 0) {
            shown.at(column) = 0;
        }
    }
    shown[TopicModel::Name] -= std::min(lacking(), 0);

    for (int column = 0; column < TopicModel::kColumns; ++column) {
        const int pixels = shown.at(static_cast<std::size_t>(column));
        setColumnHidden(column, pixels == 0);
        if (pixels > 0) {
            setColumnWidth(column, pixels);
        }
    }
}

void TopicTree::resizeEvent(QResizeEvent* event)
{
    QTreeView::resizeEvent(event);
    fitColumns();
}

} // namespace ui
