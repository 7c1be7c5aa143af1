#include "ui/widgets/problem_list.h"

#include <QHeaderView>
#include <QStyledItemDelegate>

#include <algorithm>
#include <span>

#include "core/diagnosis/answer/loss_cells.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/table_model.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kProblemLineHeight = 34;
constexpr int kLossLineHeight = 29;
constexpr int kProblemSign = 16;
constexpr int kProblemLabelLeft = 43;
constexpr int kCurrentProblemEdge = 3;
constexpr int kMostPercentOfColumn = 30; // so that the title keeps room
constexpr int kLeastProblemTitle = 170;
constexpr int kWidestTableTitle = 560;
constexpr std::size_t kMeasuredProblems = 200;

const QString& problemCellText(const ProblemList::Row& row, int column)
{
    switch (column) {
    case ProblemList::Label:
        return row.label;
    case ProblemList::Partition:
        return row.partition;
    case ProblemList::Title:
        return row.title;
    case ProblemList::Lost:
        return row.lost;
    case ProblemList::AtRisk:
        return row.atRisk;
    case ProblemList::Written:
        return row.written;
    case ProblemList::UnreadBy:
        return row.unreadBy;
    case ProblemList::Outcome:
        return row.outcome;
    default:
        return row.offsets;
    }
}

Qt::Alignment problemCellAlignment(int column)
{
    const bool isNumber =
        column == ProblemList::Offsets || column == ProblemList::Lost || column == ProblemList::AtRisk;
    return isNumber ? Qt::AlignRight : Qt::AlignLeft;
}

QColor problemCellInk(const ProblemList::Row& row, int column, const Tints& tints)
{
    if (row.kind == ProblemList::Row::Kind::Fold && column == ProblemList::Partition) {
        return tints.color(Tint::Accent);
    }
    if (row.kind == ProblemList::Row::Kind::Total && column == ProblemList::Written) {
        return tints.color(Tint::Text2);
    }
    if (column == ProblemList::Label || column == ProblemList::Outcome) {
        return tints.foreground(column == ProblemList::Label ? row.look : row.outcomeLook);
    }
    return tints.color(Tint::Text);
}

QFont problemCellFont(int column)
{
    if (column == ProblemList::Label) {
        return bold(smallFont());
    }
    return column == ProblemList::Partition || column == ProblemList::Lost ? bold(bodyFont()) : bodyFont();
}

QMargins problemCellMargins(int column)
{
    return {column == ProblemList::Label ? scaled(kProblemLabelLeft) : 0, 0, scaled(kSectionMargin), 1};
}

class ProblemLineDelegate : public QStyledItemDelegate {
public:
    explicit ProblemLineDelegate(ProblemList* list)
        : QStyledItemDelegate(list)
        , list_(*list)
    {
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const Tints tints = Tints::current();
        const ProblemList::Row& row = list_.rows().at(static_cast<std::size_t>(index.row()));
        const QRect cell = option.rect;
        const bool isTotalOfLost = row.kind == ProblemList::Row::Kind::Total && index.column() == ProblemList::Title;
        const int column = isTotalOfLost ? ProblemList::Lost : index.column();
        const bool isCurrent = option.state.testFlag(QStyle::State_Selected);
        painter->save();
        painter->fillRect(cell, tints.color(Tint::Line));
        painter->fillRect(cell.adjusted(0, 0, 0, -1), tints.color(isCurrent ? Tint::Selected : Tint::Base));

        if (column == ProblemList::Label && row.kind == ProblemList::Row::Kind::Problem) {
            const int side = scaled(kProblemSign);
            painter->drawPixmap(cell.left() + scaled(kSectionMargin), cell.top() + (cell.height() - side) / 2,
                                problemGlyph(row.look, row.mark, side, painter->device()->devicePixelRatioF()));
            if (isCurrent) {
                painter->fillRect(cell.left(), cell.top(), scaled(kCurrentProblemEdge), cell.height() - 1,
                                  tints.color(Tint::Accent));
            }
        }

        const QColor ink = problemCellInk(row, column, tints);
        const QRect room = cell - problemCellMargins(column);
        const QFont font = problemCellFont(column);
        const Qt::TextElideMode cut =
            column == ProblemList::Partition ? Qt::ElideMiddle : Qt::ElideRight; // keeps the number
        drawElided(painter, room, QFontMetrics(font).elidedText(problemCellText(row, column), cut, room.width()), font,
                   ink, problemCellAlignment(column));

        // Each cell draws its part of a ring around the whole row.
        const QWidget* const view = option.widget;
        if (isCurrent && view->hasFocus() && view->window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
            painter->setClipRect(cell);
            drawFocus(painter, QRect(0, cell.top(), list_.table().viewport()->width(), cell.height()), false);
        }
        painter->restore();
    }

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override
    {
        const int text = QFontMetrics(problemCellFont(index.column())).horizontalAdvance(index.data().toString());
        return QSize(text + 1, scaled(kProblemLineHeight) - 1).grownBy(problemCellMargins(index.column()));
    }

private:
    const ProblemList& list_;
};

} // namespace

namespace {

/// Its titles stand exactly above the words of the cells.
class ProblemColumnTitles : public QHeaderView {
public:
    explicit ProblemColumnTitles(QWidget* parent)
        : QHeaderView(Qt::Horizontal, parent)
    {
    }

    QSize sizeHint() const override { return {0, scaled(kLossLineHeight)}; }

protected:
    void paintSection(QPainter* painter, const QRect& area, int column) const override
    {
        const Tints tints = Tints::current();
        painter->fillRect(area, tints.color(Tint::Line));
        painter->fillRect(area.adjusted(0, 0, 0, -1), palette().color(QPalette::Window));
        QRect room = area - problemCellMargins(column);
        if (column == ProblemList::Label) {
            room.setLeft(area.left() + scaled(kSectionMargin));
        }
        drawElided(painter, room, model()->headerData(column, Qt::Horizontal).toString(), bold(smallFont()),
                   tints.color(Tint::Text2), problemCellAlignment(column));
    }
};

} // namespace

class ProblemList::Model : public TableModel {
public:
    using TableModel::TableModel;

    const std::vector<Row>& all() const { return rows_; }

    void replace(std::vector<Row> rows)
    {
        beginResetModel();
        rows_ = std::move(rows);
        endResetModel();
    }

    QVariant data(const QModelIndex& index, int role) const override
    {
        if (role != Qt::DisplayRole) {
            return {};
        }
        return problemCellText(rows_.at(static_cast<std::size_t>(index.row())), index.column());
    }

    Qt::ItemFlags flags(const QModelIndex& index) const override
    {
        const bool isTotal =
            index.isValid() && rows_.at(static_cast<std::size_t>(index.row())).kind == Row::Kind::Total;
        return isTotal ? Qt::NoItemFlags : TableModel::flags(index);
    }

protected:
    std::size_t rows() const override { return rows_.size(); }
    int columns() const override { return ColumnCount; }

    Head head(int column) const override
    {
        const auto titleOf = [](core::LossColumn each) { return localized(core::titleOfColumn(each)); };
        const Row titles{.label = ProblemList::tr("Problem"),
                         .partition = titleOf(core::LossColumn::Partition),
                         .title = titleOf(core::LossColumn::Happened),
                         .offsets = ProblemList::tr("Offsets"),
                         .lost = titleOf(core::LossColumn::Lost),
                         .atRisk = titleOf(core::LossColumn::AtRisk),
                         .written = ProblemList::tr("Written"), // in the window's time zone
                         .unreadBy = titleOf(core::LossColumn::UnreadBy),
                         .outcome = titleOf(core::LossColumn::Outcome)};
        return {problemCellText(titles, column)};
    }

private:
    std::vector<Row> rows_;
};

ProblemList::ProblemList(QWidget* parent)
    : QWidget(parent)
    , model_(new Model(this))
    , header_(new SectionHeader(this))
    , caption_(new QLabel(header_))
    , table_(new RowTable(this))
{
    header_->addAtEnd(caption_);
    layColumn(this, {header_, table_});
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setFocusProxy(table_);

    table_->setHorizontalHeader(new ProblemColumnTitles(table_));
    table_->setModel(model_);
    table_->setItemDelegate(new ProblemLineDelegate(this));
    table_->setAlternatingRowColors(false);
    table_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    table_->horizontalHeader()->setSectionResizeMode(Title, QHeaderView::Stretch);
    connect(table_, &RowTable::rowChosen, this, [this](const QModelIndex& index) { emit rowChosen(index.row()); });
    connect(table_, &RowTable::rowEntered, this, [this](const QModelIndex& index) { emit rowEntered(index.row()); });

    const auto restyle = [this] {
        showHeader();
        fitRows();
        fitColumns();
    };
    restyle();
    afterRestyle(this, restyle);
}

void ProblemList::setRows(std::vector<Row> rows)
{
    if (rows == model_->all()) {
        return;
    }
    model_->replace(std::move(rows));
    showHeader();
    fitRows();
    fitColumns();
}

const std::vector<ProblemList::Row>& ProblemList::rows() const
{
    return model_->all();
}

bool ProblemList::isTable() const
{
    return !rows().empty() && rows().back().kind == Row::Kind::Total;
}

int ProblemList::rowHeight() const
{
    return scaled(isTable() ? kLossLineHeight : kProblemLineHeight);
}

void ProblemList::setRemark(const QString& remark)
{
    remark_ = remark;
    showHeader();
}

void ProblemList::hideHeader()
{
    hasHeader_ = false;
    showHeader();
}

void ProblemList::setMostRows(int count)
{
    mostRows_ = count;
    fitRows();
}

int ProblemList::currentRow() const
{
    return table_->currentIndex().row();
}

void ProblemList::setCurrentRow(int row)
{
    table_->showRow(row);
}

void ProblemList::showHeader()
{
    const QString title = tr("%Ln problem(s)", nullptr, pluralCount(rows().size() - (isTable() ? 1 : 0)));
    const bool namesOrder = remark_.isEmpty() && rows().size() > 1;
    header_->setTexts(title, namesOrder ? tr("worst first") : remark_);
    header_->setVisible(hasHeader_ && !isTable());
    table_->horizontalHeader()->setVisible(isTable());
    table_->setAccessibleName(hasHeader_ ? title : tr("Notes"));
    caption_->setText(tr("Offsets"));
    setQuiet(caption_, bodyFont());
}

void ProblemList::fitRows()
{
    const int height = rowHeight();
    table_->verticalHeader()->setDefaultSectionSize(height);
    table_->setFixedHeight(height * (std::min(model_->rowCount(), mostRows_) + (isTable() ? 1 : 0)));
    table_->clearSpans();
    if (isTable()) {
        // The total of the lost records can be a whole phrase, and its row has no title.
        table_->setSpan(model_->rowCount() - 1, Title, 1, Lost - Title + 1);
        table_->setSpan(model_->rowCount() - 1, Written, 1, ColumnCount - Written);
    }
}

void ProblemList::fitColumns()
{
    const std::span<const Row> measured = std::span(rows()).first(std::min(rows().size(), kMeasuredProblems));
    for (const Column column : {Label, Partition, Offsets, Lost, AtRisk, Written, UnreadBy, Outcome}) {
        const QFontMetrics metrics(problemCellFont(column));
        int widest = 0;
        for (const Row& row : measured) {
            if (row.kind != Row::Kind::Total) {
                widest = std::max(widest, metrics.horizontalAdvance(problemCellText(row, column)));
            }
        }
        if (isTable() && (widest > 0 || column == Lost)) {
            const QString title = model_->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
            const bool totalSpansColumns = column == Lost || column == Written;
            const QString total = totalSpansColumns ? QString() : problemCellText(rows().back(), column);
            widest = std::max(
                {widest, metrics.horizontalAdvance(total), QFontMetrics(bold(smallFont())).horizontalAdvance(title)});
        }

        // The first column has the glyph, also without a label.
        const QMargins margins = problemCellMargins(column);
        const int text = std::min(widest + 1, width() * kMostPercentOfColumn / 100);
        table_->setColumnHidden(column, widest == 0 && column != Label);
        table_->setColumnWidth(column, margins.left() + (widest > 0 ? text + margins.right() : 0));
    }

    // In a narrow list the title matters more than these.
    for (const Column spare : {Offsets, UnreadBy, Written, Outcome}) {
        int others = 0;
        for (int column = 0; column < ColumnCount; ++column) {
            others += column != Title ? table_->columnWidth(column) : 0;
        }
        if (width() - others < scaled(kLeastProblemTitle)) {
            table_->hideColumn(spare);
        }
    }
    if (isTable()) {
        widenLastColumn();
    }
    caption_->setVisible(!table_->isColumnHidden(Offsets));
}

/// The note of the total spans the last columns. They take the room for it from the titles, where those have any. On a
/// wide screen they take more, so that the counts stay near the words that they belong to.
void ProblemList::widenLastColumn()
{
    int others = 0;
    int ofNote = 0;
    for (int column = 0; column < ColumnCount; ++column) {
        others += column != Title ? table_->columnWidth(column) : 0;
        ofNote += column >= Written ? table_->columnWidth(column) : 0;
    }
    const int wanted = QFontMetrics(bodyFont()).horizontalAdvance(rows().back().written) + scaled(kSectionMargin) + 1;
    const int forNote = std::min(wanted - ofNote, width() - others - 2 * scaled(kLeastProblemTitle));
    const int more = std::max(forNote, width() - others - scaled(kWidestTableTitle));
    if (more > 0 && !table_->isColumnHidden(Outcome)) {
        table_->setColumnWidth(Outcome, table_->columnWidth(Outcome) + more);
    }
}

void ProblemList::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fitColumns();
}

} // namespace ui
