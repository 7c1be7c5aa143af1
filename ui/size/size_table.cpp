#include "ui/size/size_table.h"

#include <QHeaderView>
#include <QStandardItemModel>
#include <QStyledItemDelegate>

#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"

namespace ui {

namespace {

enum SizeCellRole { SizeFilterRole = Qt::UserRole, SizeShareRole, SizeStandsOutRole };

/// Without the grey ground, which on this page belongs to the titles of the columns.
class PlainSizeHeader : public QHeaderView {
public:
    using QHeaderView::QHeaderView;

protected:
    void paintSection(QPainter* painter, const QRect& rect, int column) const override
    {
        const Tints tints = Tints::current();
        const QStandardItem& head = *static_cast<QStandardItemModel*>(model())->horizontalHeaderItem(column);
        painter->fillRect(rect, tints.color(Tint::Base));
        painter->fillRect(rect.adjusted(0, rect.height() - 1, 0, 0), tints.color(Tint::Line));
        drawElided(painter, rect.adjusted(3, 0, -3, 0), head.text(), bold(secondaryFont()), tints.color(Tint::Text2),
                   head.textAlignment());
    }
};

class SizeShareDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        QStyledItemDelegate::paint(painter, option, index);
        if (const QVariant share = index.data(SizeShareRole); share.isValid()) {
            const double room = option.rect.width() - scaled(80); // the percentage stands at the right
            const QRectF bar(option.rect.left() + scaled(20), option.rect.center().y() - scaled(5),
                             std::max(2.0, room * share.toDouble()), scaled(12));
            const Tint tint = index.data(SizeStandsOutRole).toBool() ? Tint::Accent : Tint::SegmentOutline;
            painter->fillRect(bar, Tints::current().color(tint));
        }
    }
};

} // namespace

SizeTable::SizeTable(QWidget* parent)
    : RowTable(parent)
{
    setHorizontalHeader(new PlainSizeHeader(Qt::Horizontal, this));
    setModel(new QStandardItemModel(this));
    setItemDelegate(new SizeShareDelegate(this));
    setEditTriggers(NoEditTriggers);
    setAlternatingRowColors(false);

    const auto open = [this](const QModelIndex& index) {
        if (const QByteArray filter = index.data(SizeFilterRole).toByteArray(); !filter.isEmpty()) {
            emit filterChosen(filter.toStdString());
        }
    };
    connect(this, &QTableView::clicked, this, open);
    connect(this, &RowTable::rowEntered, this, open);
}

void SizeTable::setContent(const Content& content)
{
    const Tints tints = Tints::current();
    auto& cells = *static_cast<QStandardItemModel*>(model());
    cells.clear();
    for (const Column& column : content.columns) {
        const int at = cells.columnCount();
        cells.setHorizontalHeaderItem(at, new QStandardItem(column.title));
        cells.horizontalHeaderItem(at)->setTextAlignment(column.alignment);

        for (int line = 0; const Row& row : content.rows) {
            auto* const cell = new QStandardItem(row.cells.value(at));
            const Tint ink = at == 0 ? Tint::Accent : Tint::Text;
            cell->setForeground(tints.color(row.filter.empty() ? Tint::Disabled : ink));
            cell->setFont(column.fixedFont ? fixedFont() : bodyFont());
            cell->setTextAlignment(column.alignment | Qt::AlignVCenter);
            cell->setData(QByteArray::fromStdString(row.filter), SizeFilterRole);
            if (row.share && &column == &content.columns.back()) {
                cell->setData(*row.share, SizeShareRole);
                cell->setData(row.standsOut, SizeStandsOutRole);
            }
            cells.setItem(line++, at, cell);
        }

        horizontalHeader()->setSectionResizeMode(at, column.stretches ? QHeaderView::Stretch : QHeaderView::Fixed);
        setColumnWidth(at, std::max(sizeHintForColumn(at), horizontalHeader()->sectionSizeHint(at)) + scaled(18));
    }

    constexpr int kLeastRows = 3;
    horizontalHeader()->setFixedHeight(scaled(24));
    setMinimumHeight(horizontalHeader()->height() + kLeastRows * verticalHeader()->minimumSectionSize());
}

/// The rows share the room that is too low for another one, which would be cut in half.
void SizeTable::resizeEvent(QResizeEvent* event)
{
    RowTable::resizeEvent(event);
    if (const int rows = viewport()->height() / verticalHeader()->minimumSectionSize(); rows > 0) {
        verticalHeader()->setDefaultSectionSize(viewport()->height() / rows);
    }
}

} // namespace ui
