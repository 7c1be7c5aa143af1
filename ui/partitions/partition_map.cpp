// The table of partitions on the Overview: a row for each partition and a column for each broker. The model decides
// what a cell says, and this file paints it and sets the widths. The name column takes the room that the tiles leave.
//
// A Look is the colour and icon of a replica's worst finding, and the looks before Ok are those of problems. An absent
// replica is one that the broker should have but does not. A line separates the rows of different topics.

#include "ui/partitions/partition_map.h"

#include <QEvent>
#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

#include <numbers>

#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

constexpr int kMapNameWidth = 190;
constexpr int kMapRowHeight = 27;

/// The sign of the leader. It is drawn, because not every font has a star.
void drawStar(QPainter& painter, const QPointF& centre, const QColor& colour)
{
    QPolygonF points;
    for (int i = 0; i < 10; ++i) {
        const double angle = i * std::numbers::pi / 5;
        points << centre + QPointF(std::sin(angle), -std::cos(angle)) * scaled(6) * (i % 2 == 0 ? 1 : 0.42);
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawPolygon(points);
}

/// A replica with a finding has that finding's colours. One that is absent is only a dashed outline.
void drawTileGround(QPainter& painter, const QRect& tile, Look look, bool isAbsent, Tint plain)
{
    const Tints tints = Tints::current();
    if (isAbsent) {
        painter.setBrush(QBrush());
    } else {
        painter.setBrush(look == Look::Ok ? tints.color(plain) : tints.background(look));
    }
    if (look == Look::Ok) {
        painter.setPen(QPen(Qt::NoPen));
    } else {
        painter.setPen(QPen(tints.foreground(look), 1.3, isAbsent ? Qt::DashLine : Qt::SolidLine));
    }
    painter.drawRoundedRect(QRectF(tile).adjusted(0.5, 0.5, -0.5, -0.5), kCornerRadius, kCornerRadius);
}

/// The first column has the name of the partition, and each other one a tile for a replica.
class TileDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const Tints tints = Tints::current();
        // A replica has no look until it has been checked. Its tile is then plain, in another tint than a healthy one.
        const QVariant known = index.data(PartitionsModel::kLookRole);
        const Look look = known.isValid() ? static_cast<Look>(known.toInt()) : Look::Ok;
        const QVariant absent = index.data(PartitionsModel::kAbsentRole); // only a tile has this role

        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        if (option.state.testFlag(QStyle::State_Selected)) {
            painter->fillRect(option.rect, tints.color(Tint::Selected));
        }
        if (index.data(PartitionsModel::kNewTopicRole).toBool()) {
            painter->fillRect(QRect(option.rect.topLeft(), QSize(option.rect.width(), 1)), tints.color(Tint::Line));
        }

        const QRect tile = option.rect.adjusted(2, 3, -3, -2);
        QRect text = tile.adjusted(scaled(index.column() == 0 ? 12 : 6), 0, -scaled(6), 0);
        if (absent.isValid()) {
            drawTileGround(*painter, tile, look, absent.toBool(), known.isValid() ? Tint::Hover : Tint::Alternate);
            const int side = scaled(15);
            if (look != Look::Ok) {
                painter->drawPixmap(text.left(), tile.top() + (tile.height() - side) / 2,
                                    glyph(look, side, painter->device()->devicePixelRatioF()));
            }
            if (index.data(PartitionsModel::kLeaderRole).toBool()) {
                drawStar(*painter, QPointF(text.right() - scaled(4), QRectF(tile).center().y()),
                         tints.color(Tint::Text2));
            }
            // Followers leave room for the star too, so that the offsets line up. The role is unset if there is only
            // one broker, or if the row sums up several partitions.
            text.setRight(text.right() - (index.data(PartitionsModel::kLeaderRole).isValid() ? scaled(14) : 0));
        }

        const bool hasProblem = look < Look::Ok;
        painter->setFont(hasProblem ? bold(secondaryFont()) : secondaryFont());
        painter->setPen(tints.color(hasProblem ? Tint::Text : Tint::Text2));
        painter->drawText(text, index.data(Qt::TextAlignmentRole).toInt() | Qt::TextDontClip,
                          painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideMiddle, text.width()));
        painter->restore();
        if (option.state.testFlag(QStyle::State_HasFocus)) {
            drawFocus(painter, option.rect, false);
        }
    }
};

} // namespace

PartitionMap::PartitionMap(PartitionsModel& model, QWidget* parent)
    : QTableView(parent)
{
    setModel(&model);
    setItemDelegate(new TileDelegate(this));
    setFrameShape(QFrame::NoFrame);
    setShowGrid(false);
    setSelectionBehavior(SelectRows);
    setSelectionMode(ExtendedSelection); // several are repaired or reported in one go
    setTabKeyNavigation(false);
    setHorizontalScrollMode(ScrollPerPixel);
    verticalHeader()->hide();
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setSectionsClickable(false);
    connect(&model, &QAbstractItemModel::modelReset, this, &PartitionMap::fit);
    connect(&model, &QAbstractItemModel::dataChanged, this, &PartitionMap::fit);
    fit();
    onEvent(this, {QEvent::FontChange, QEvent::LanguageChange}, [this] { fit(); });
}

int PartitionMap::tileWidth(int column) const
{
    const QFontMetrics metrics(bold(secondaryFont()));
    const auto* const partitions = static_cast<const PartitionsModel*>(model());
    const int header = metrics.horizontalAdvance(model()->headerData(column, Qt::Horizontal).toString());
    const int number = metrics.horizontalAdvance(QLocale().toString(partitions->highestEnd()));
    // A tile has room for the title of its column, and for the highest log end offset beside the icon and the star.
    return std::max({scaled(window()->width() < scaled(1200) ? 98 : 116), header + scaled(24), number + scaled(52)});
}

int PartitionMap::naturalWidth() const
{
    int width = scaled(kMapNameWidth + 16);
    for (int column = 1; column < model()->columnCount(); ++column) {
        width += tileWidth(column);
    }
    return width;
}

void PartitionMap::fit()
{
    verticalHeader()->setMinimumSectionSize(scaled(kMapRowHeight));
    verticalHeader()->setDefaultSectionSize(scaled(kMapRowHeight));
    int rest = viewport()->width();
    for (int column = 1; column < model()->columnCount(); ++column) {
        setColumnWidth(column, tileWidth(column));
        rest -= columnWidth(column);
    }
    setColumnWidth(0, std::max(rest, scaled(120)));
}

void PartitionMap::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    fit();
}

} // namespace ui
