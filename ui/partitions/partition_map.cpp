#include "ui/partitions/partition_map.h"

#include <QAccessibleWidget>
#include <QHash>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>
#include <utility>

#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kMapMargin = 12;
constexpr int kTileWidth = 24; // with its gap
constexpr int kTileHeight = 30;
constexpr int kLabelHeight = 20;
constexpr int kGroupGap = 16;

class AccessibleMap : public QAccessibleWidget {
public:
    explicit AccessibleMap(PartitionMap* map)
        : QAccessibleWidget(map, QAccessible::Chart)
    {
    }

    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Value ? static_cast<const PartitionMap*>(widget())->describeCurrent()
                                          : QAccessibleWidget::text(kind);
    }

    static QAccessibleInterface* create(const QString&, QObject* object)
    {
        auto* map = qobject_cast<PartitionMap*>(object);
        return map != nullptr ? new AccessibleMap(map) : nullptr;
    }
};

} // namespace

PartitionMap::PartitionMap(const PartitionsModel& model, QWidget* parent)
    : QAbstractScrollArea(parent)
    , model_(model)
{
    QAccessible::installFactory(AccessibleMap::create); // Qt ignores repeats
    setObjectName(QStringLiteral("overview.map"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    connect(&model, &QAbstractItemModel::modelReset, this, &PartitionMap::refresh);
}

void PartitionMap::setGrouping(Grouping grouping)
{
    grouping_ = grouping;
    refresh();
}

void PartitionMap::setRoom(int height)
{
    room_ = height;
    refresh();
}

QString PartitionMap::groupName(const PartitionRow& row) const
{
    if (grouping_ == Grouping::Broker) {
        return row.broker.isEmpty() ? tr("Unknown broker") : tr("Broker %1").arg(row.broker);
    }
    return grouping_ == Grouping::Topic ? row.topic : row.logDir;
}

void PartitionMap::regroup()
{
    std::vector<int> order;
    for (int rank = 0; order.size() < model_.rows().size(); ++rank) { // there are only a few ranks
        for (int row = 0; row < std::ssize(model_.rows()); ++row) {
            if (partition(row).rank() == rank) {
                order.push_back(row);
            }
        }
    }
    groups_.clear();
    largestBytes_ = 1;
    QHash<QString, std::size_t> numbers;
    for (const int row : order) {
        const QString name = groupName(partition(row));
        std::size_t& number = numbers[name]; // from 1
        if (number == 0) {
            groups_.push_back({name});
            number = groups_.size();
        }
        groups_[number - 1].rows.push_back(row);
        largestBytes_ = std::max(largestBytes_, partition(row).bytes);
    }
}

void PartitionMap::refresh()
{
    regroup();
    tiles_.clear();
    if (std::exchange(labelFont_, bold(smallFont())) != bold(smallFont())) {
        labelWidths_.clear();
    }
    const QFontMetrics metrics(labelFont_);
    const QSize tile(scaled(kTileWidth), scaled(kTileHeight));
    const int columns = std::max(1, (width() - 2 * kMapMargin) / tile.width());
    const int lineWidth = columns * tile.width();
    QPoint at(kMapMargin, 2);
    int bottom = 0;
    for (Group& group : groups_) {
        const int count = static_cast<int>(group.rows.size());
        int& labelWidth = labelWidths_[group.name];
        labelWidth = labelWidth > 0 ? labelWidth : metrics.horizontalAdvance(group.name) + 4;
        const int needed = std::min(lineWidth, std::max(count * tile.width(), labelWidth));
        if (at.x() + needed > kMapMargin + lineWidth) {
            at = {kMapMargin, bottom};
        }
        group.label = QRect(at, QSize(needed, scaled(kLabelHeight)));
        for (int i = 0; i < count; ++i) {
            const QPoint offset(i % columns * tile.width(), i / columns * tile.height());
            tiles_.push_back({group.rows[static_cast<std::size_t>(i)], QRect(group.label.bottomLeft() + offset, tile)});
        }
        bottom = tiles_.back().rect.bottom();
        at.rx() += needed + scaled(kGroupGap);
    }
    bottom += kMapMargin / 2;
    setFixedHeight(std::min(bottom, room_));
    verticalScrollBar()->setRange(0, bottom - height());
    verticalScrollBar()->setPageStep(height());
    verticalScrollBar()->setSingleStep(tile.height());
    viewport()->update();
}

const PartitionMap::Tile* PartitionMap::tileOf(int row) const
{
    const auto found = std::ranges::find(tiles_, row, &Tile::row);
    return found == tiles_.end() ? nullptr : &*found;
}

const PartitionMap::Tile* PartitionMap::tileAt(const QPoint& point) const
{
    const QPoint at = point + QPoint(0, verticalScrollBar()->value());
    const auto found = std::ranges::find_if(tiles_, [at](const Tile& tile) { return tile.rect.contains(at); });
    return found == tiles_.end() ? nullptr : &*found;
}

const PartitionMap::Tile* PartitionMap::tileInNextLine(const Tile& from, int direction) const
{
    const auto distance = [&](const Tile& tile) {
        return std::pair((tile.rect.y() - from.rect.y()) * direction, std::abs(tile.rect.x() - from.rect.x()));
    };
    const Tile* nearest = nullptr;
    for (const Tile& tile : tiles_) {
        if (distance(tile).first > 0 && (nearest == nullptr || distance(tile) < distance(*nearest))) {
            nearest = &tile;
        }
    }
    return nearest;
}

QRect PartitionMap::tileRect(int row) const
{
    const Tile* tile = tileOf(row);
    return tile == nullptr ? QRect() : tile->rect.translated(0, -verticalScrollBar()->value());
}

QString PartitionMap::describe(const Tile* tile) const
{
    if (tile == nullptr) {
        return {};
    }
    const PartitionRow& row = partition(tile->row);
    //: a tile: partition, its group, size, number of the tile, all tiles, worst finding
    return tr("%1 (%2), %3, %4 of %5: %6")
        .arg(row.shown, groupName(row), formatBytes(row.bytes), formatCount(tile - tiles_.data() + 1),
             formatCount(std::ssize(tiles_)), model_.index(tile->row, PartitionsModel::kWorst).data().toString());
}

void PartitionMap::setCurrentRow(int row)
{
    if (row == current_) {
        return;
    }
    current_ = row;
    if (const Tile* tile = tileOf(row)) {
        const int top = std::min(verticalScrollBar()->value(), tile->rect.top() - scaled(kLabelHeight));
        verticalScrollBar()->setValue(std::max(top, tile->rect.bottom() - height()));
    }
    viewport()->update();
    if (hasFocus()) {
        QAccessibleValueChangeEvent moved(this, describeCurrent());
        QAccessible::updateAccessibility(&moved);
    }
}

void PartitionMap::choose(const Tile* tile)
{
    if (tile != nullptr) {
        setCurrentRow(tile->row);
        emit chosen(current_);
    }
}

void PartitionMap::paintTile(QPainter& painter, const Tile& tile) const
{
    const Tints tints = Tints::current();
    const PartitionRow& row = partition(tile.row);
    const Look look = row.look().value_or(Look::Info);
    const QRect box = tile.rect.adjusted(2, 2, -2, -2);
    // Hundreds are in sight, and rounded corners would take most of a frame.
    painter.fillRect(box, row.hasProblem() ? tints.foreground(look) : tints.color(Tint::Line));
    painter.fillRect(box.adjusted(1, 1, -1, -1),
                     row.hasProblem() ? tints.background(look) : tints.color(Tint::Alternate));
    if (row.look()) { // an unchecked partition stays empty
        QRect bar = box.adjusted(1, 1, -1, -1);
        const double share = static_cast<double>(row.bytes) / static_cast<double>(largestBytes_);
        bar.setTop(bar.bottom() - static_cast<int>(share * (bar.height() - 1)));
        QColor fill = row.hasProblem() ? tints.foreground(look) : tints.color(Tint::SegmentOutline);
        fill.setAlphaF(row.hasProblem() ? 0.25F : 1.0F);
        painter.fillRect(bar, fill);
    }
    if (row.look() && look != Look::Ok) {
        const int side = scaled(16);
        painter.drawPixmap(box.center() - QPoint(side / 2 - 1, side / 2 - 1), glyph(look, side, devicePixelRatioF()));
    }
    if (tile.row == current_) {
        drawFocus(&painter, tile.rect, false);
    }
}

void PartitionMap::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), Tints::current().color(Tint::Base));
    if (hasFocus()) {
        drawFocus(&painter, viewport()->rect(), false);
    }
    const QRect visible = viewport()->rect().translated(0, verticalScrollBar()->value());
    painter.translate(-visible.topLeft());
    painter.setFont(bold(smallFont()));
    painter.setPen(Tints::current().color(Tint::Text));
    for (const Group& group : groups_) {
        if (group.label.intersects(visible)) {
            painter.drawText(group.label.translated(2, 0), Qt::AlignVCenter,
                             painter.fontMetrics().elidedText(group.name, Qt::ElideMiddle, group.label.width()));
        }
    }
    for (const Tile& tile : tiles_) {
        if (tile.rect.intersects(visible)) {
            paintTile(painter, tile);
        }
    }
}

void PartitionMap::resizeEvent(QResizeEvent* event)
{
    if (event->size().width() != event->oldSize().width()) {
        refresh();
    }
}

void PartitionMap::keyPressEvent(QKeyEvent* event)
{
    if (tiles_.empty()) {
        event->ignore();
        return;
    }
    const Tile* first = &tiles_.front();
    const Tile* last = &tiles_.back();
    const Tile* current = tileOf(current_);
    const Tile* here = current != nullptr ? current : first;
    switch (event->key()) {
    case Qt::Key_Left:
        return choose(here == first ? here : here - 1);
    case Qt::Key_Right:
        return choose(here == last ? here : here + 1);
    case Qt::Key_Up:
        return choose(tileInNextLine(*here, -1));
    case Qt::Key_Down:
        return choose(tileInNextLine(*here, 1));
    case Qt::Key_Home:
        return choose(first);
    case Qt::Key_End:
        return choose(last);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        emit activated(here->row);
        return;
    default:
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void PartitionMap::mousePressEvent(QMouseEvent* event)
{
    choose(tileAt(event->pos()));
}

void PartitionMap::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (const Tile* tile = tileAt(event->pos())) {
        emit activated(tile->row);
    }
}

bool PartitionMap::viewportEvent(QEvent* event)
{
    if (event->type() != QEvent::ToolTip) {
        return QAbstractScrollArea::viewportEvent(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), literalToolTip(describe(tileAt(help->pos()))), this);
    return true;
}

} // namespace ui
