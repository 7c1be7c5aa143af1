#include "ui/plan/plan_files.h"

#include <QHeaderView>
#include <QStyledItemDelegate>

#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kFileRowHeight = 29;
constexpr int kFileHeaderHeight = 32;
constexpr int kFileCellInset = 4;
constexpr int kFileTableMargin = 12;

/// One bar without lines between the columns, of which only the first and the sizes have a title.
class PlanFilesHeader : public QHeaderView {
public:
    explicit PlanFilesHeader(QWidget* parent)
        : QHeaderView(Qt::Horizontal, parent)
    {
    }

    QSize sizeHint() const override { return {0, scaled(kFileHeaderHeight)}; }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        const Tints tints = Tints::current();
        QPainter painter(viewport());
        painter.fillRect(rect(), tints.color(Tint::Line));
        painter.fillRect(rect().adjusted(0, 1, 0, -1), tints.color(Tint::Window));

        const auto titleOf = [this](int column) { return model()->headerData(column, Qt::Horizontal).toString(); };
        drawElided(&painter, rect().adjusted(kFileTableMargin + kFileCellInset, 0, 0, 0), titleOf(PlanStepsModel::kDir),
                   bold(bodyFont()), tints.color(Tint::Text));
        for (const int column : {PlanStepsModel::kBefore, PlanStepsModel::kAfter}) {
            const int margin = column == PlanStepsModel::kAfter ? kFileTableMargin : 0;
            const QRect cell(sectionViewportPosition(column), 0, sectionSize(column) - kFileCellInset - margin,
                             height());
            drawElided(&painter, cell, titleOf(column), bold(secondaryFont()), tints.color(Tint::Text2),
                       Qt::AlignRight);
        }
    }
};

/// Keeps the margins of the page, and draws a line between two directories.
class PlanFilesDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const QSize padded = QStyledItemDelegate::sizeHint(option, index) + QSize(0, scaled(4));
        return padded.expandedTo({0, scaled(kFileRowHeight) - scaled(4)});
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        QStyleOptionViewItem inset = option;
        inset.rect.adjust(index.column() == PlanStepsModel::kDir ? kFileTableMargin : 0, 0,
                          index.column() == PlanStepsModel::kAfter ? -kFileTableMargin : 0, 0);
        QStyledItemDelegate::paint(painter, inset, index);

        if (index.row() > 0 && !index.siblingAtColumn(PlanStepsModel::kDir).data().toString().isEmpty()) {
            painter->fillRect(QRect(option.rect.topLeft(), QSize(option.rect.width(), 1)),
                              Tints::current().color(Tint::Hover));
        }
    }

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override
    {
        QStyledItemDelegate::initStyleOption(option, index);
        // The end of a name tells partitions and files apart.
        if (index.column() == PlanStepsModel::kDir || index.column() == PlanStepsModel::kFile) {
            option->textElideMode = Qt::ElideMiddle;
            option->features.setFlag(QStyleOptionViewItem::WrapText, false);
        }
    }
};

} // namespace

PlanFiles::PlanFiles(QWidget* parent)
    : RowTable(parent)
    , steps_(new PlanStepsModel(this))
{
    setObjectName(QStringLiteral("plan.steps"));
    setHorizontalHeader(new PlanFilesHeader(this));
    setItemDelegate(new PlanFilesDelegate(this));
    setModel(steps_);
    setAlternatingRowColors(false);
    wrapRows(this);
    setVerticalScrollBarPolicy(Qt::ScrollBarAsNeeded);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    horizontalHeader()->setSectionResizeMode(PlanStepsModel::kChange, QHeaderView::Stretch);
    horizontalHeader()->setMinimumSectionSize(1);

    const auto refresh = [this] {
        setAccessibleName(tr("Files that change"));
        verticalHeader()->setDefaultSectionSize(scaled(kFileRowHeight));
        setIconSize({scaled(15), scaled(15)});
        setVisible(steps_->rowCount() > 0);
        fitColumns();
        updateGeometry();
    };
    connect(steps_, &PlanStepsModel::modelReset, this, refresh);
    afterRestyle(this, refresh);
    refresh();
}

QSize PlanFiles::minimumSizeHint() const
{
    constexpr int kLeastRows = 5;
    return {0, scaled(kFileHeaderHeight) + std::min(steps_->rowCount(), kLeastRows) * scaled(kFileRowHeight)};
}

void PlanFiles::fitColumns()
{
    constexpr int kMostMeasuredRows = 200;
    const auto fit = [&](int column, const QFont& font, int padding, int least, int most) {
        const QFontMetrics metrics(font);
        int widest = 0;
        for (int row = 0; row < std::min(steps_->rowCount(), kMostMeasuredRows); ++row) {
            widest = std::max(widest, metrics.horizontalAdvance(steps_->index(row, column).data().toString()));
        }
        setColumnWidth(column, std::min(std::max(widest + padding, least), most));
    };

    // In a narrow table, names lose their zeros and sizes wrap, so that the change keeps room.
    const bool isNarrow = width() < scaled(1100);
    steps_->setShortensNames(isNarrow);
    const int mostForName = width() / (isNarrow ? 5 : 4);
    const int mostForSize = width() / 8;
    const int checkBox = steps_->isChoosable() ? scaled(24) : 0;

    const QString title = steps_->headerData(PlanStepsModel::kDir, Qt::Horizontal, Qt::DisplayRole).toString();
    const int dirPadding = kFileTableMargin + scaled(14);
    fit(PlanStepsModel::kDir, bold(bodyFont()), dirPadding,
        QFontMetrics(bold(bodyFont())).horizontalAdvance(title) + dirPadding, mostForName);
    fit(PlanStepsModel::kFile, fixedFont(), scaled(24) + checkBox, 0, mostForName);
    setColumnWidth(PlanStepsModel::kSign, scaled(24));
    fit(PlanStepsModel::kBefore, bodyFont(), scaled(16), scaled(70), mostForSize);
    setColumnWidth(PlanStepsModel::kArrow, std::min(scaled(52), width() / 26));
    fit(PlanStepsModel::kAfter, bodyFont(), kFileTableMargin + scaled(12), scaled(70), mostForSize + kFileTableMargin);
}

void PlanFiles::resizeEvent(QResizeEvent* event)
{
    RowTable::resizeEvent(event);
    fitColumns();
}

void PlanFiles::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Space && steps_->isChoosable()) {
        steps_->toggle(currentIndex().row());
    } else {
        RowTable::keyPressEvent(event);
    }
}

} // namespace ui
