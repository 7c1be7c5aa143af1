#include "ui/startup/startup_matrix.h"

#include <QEvent>
#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kMatrixRowHeight = 33;
constexpr int kReleaseWidth = 86;

bool sameResult(const StartHandle& a, const StartHandle& b)
{
    if (a == b) {
        return true;
    }
    if (a == nullptr || b == nullptr || a->outcome() != b->outcome() || a->loss.parts != b->loss.parts) {
        return false;
    }
    const core::PartitionStart* const one = a->partition();
    const core::PartitionStart* const other = b->partition();
    return (one == nullptr) == (other == nullptr) && (one == nullptr || one->actions == other->actions) &&
           a->prediction->rootActions == b->prediction->rootActions;
}

class CellDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const Tints tints = Tints::current();
        painter->save();
        painter->fillRect(option.rect, tints.color(Tint::Base));
        const QString words = index.data().toString();
        if (index.column() == StartMatrixModel::kRelease) {
            drawElided(painter, option.rect, words, bold(bodyFont()), tints.color(Tint::Text));
            painter->restore();
            return;
        }
        const Look look = static_cast<Look>(index.data(StartMatrixModel::kLookRole).toInt());
        const bool chosen = index.data(StartMatrixModel::kChosenRole).toBool();
        const QRectF box = QRectF(option.rect).adjusted(3.5, 3.5, -3.5, -3.5);
        drawRounded(painter, box, QPen(chosen ? tints.color(Tint::Accent) : tints.foreground(look), chosen ? 2.4 : 1),
                    tints.background(look), 4);
        if (chosen && option.state.testFlag(QStyle::State_HasFocus)) {
            drawRounded(painter, box.adjusted(3, 3, -3, -3), tints.color(Tint::Accent), Qt::NoBrush, 2);
        }
        const int side = scaled(14);
        QRect inside = box.toRect().adjusted(scaled(8), 0, -scaled(4), 0);
        const int spare = inside.width() - QFontMetrics(bold(secondaryFont())).horizontalAdvance(words);
        if (look != Look::Info && spare > side + scaled(6)) { // the words come first
            glyphIcon(look).paint(painter, QRect(inside.left(), inside.center().y() - side / 2 + 1, side, side));
            inside.adjust(side + scaled(6), 0, 0, 0);
        }
        drawElided(painter, inside, words, bold(secondaryFont()), tints.foreground(look));
        painter->restore();
    }
};

} // namespace

bool StartMatrixModel::Row::alwaysFails() const
{
    return std::ranges::all_of(cells, [](const auto& cell) { return cell && cell->rating == core::Rating::Blocked; });
}

void StartMatrixModel::refresh(const Document& document)
{
    const Starts& starts = document.starts();
    const core::Coverage coverage = Checks::of(document).coverage();
    std::vector<Row> rows;
    for (std::size_t line = 0; line < core::releaseLines().size(); ++line) {
        const bool same = line > 0 && sameResult(starts.at(line, false), starts.at(line - 1, false)) &&
                          sameResult(starts.at(line, true), starts.at(line - 1, true));
        if (same) {
            rows.back().last = line;
            continue;
        }
        Row row{line, line, {}};
        for (const bool clean : {false, true}) {
            if (const StartHandle start = starts.at(line, clean)) {
                row.cells[clean ? 1 : 0] =
                    core::whatIfStartup(Checks::of(document).findings(), *start, document.partition()->highWatermark, coverage);
            }
        }
        rows.push_back(std::move(row));
    }

    // The versions that are too old for the files each fail in their own way, which says nothing about the files.
    const auto isOlderAndFails = [&starts](const Row& row) { return row.first > starts.line() && row.alwaysFails(); };
    while (rows.size() > 1 && isOlderAndFails(rows.back()) && isOlderAndFails(rows[rows.size() - 2])) {
        rows[rows.size() - 2].last = rows.back().last;
        rows.pop_back();
    }
    rows.back().isOnlyHypothetical = isOlderAndFails(rows.back());

    const bool sameRows = rows.size() == rows_.size();
    if (!sameRows) {
        beginResetModel();
    }
    rows_ = std::move(rows);
    line_ = starts.line();
    clean_ = starts.isClean();
    foundClean_ = starts.foundClean();
    if (!sameRows) {
        endResetModel();
    } else if (!rows_.empty()) {
        emit dataChanged(index(0, 0), index(rowCount() - 1, kColumns - 1));
    }
    emit headerDataChanged(Qt::Horizontal, 0, kColumns - 1);
}

std::optional<int> StartMatrixModel::rowOfLine(std::size_t line) const
{
    for (std::size_t row = 0; row < rows_.size(); ++row) {
        if (line >= rows_[row].first && line <= rows_[row].last) {
            return static_cast<int>(row);
        }
    }
    return std::nullopt;
}

QModelIndex StartMatrixModel::chosen() const
{
    const std::optional<int> row = rowOfLine(line_);
    return row ? index(*row, clean_ ? kClean : kUnclean) : QModelIndex();
}

QString StartMatrixModel::releasesOf(const Row& row) const
{
    const QString newest = QString::fromStdString(core::releaseLines()[row.first]);
    const QString oldest = QString::fromStdString(core::releaseLines()[row.last]);
    //: a range of releases, the older one first
    return row.first == row.last ? newest : tr("%1 – %2").arg(oldest, newest);
}

QVariant StartMatrixModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const Row& row = rows_[static_cast<std::size_t>(index.row())];
    if (index.column() == kRelease) {
        return role == Qt::DisplayRole ? QVariant(releasesOf(row)) : QVariant();
    }
    const std::optional<core::NextStartup>& cell = row.cells[index.column() == kClean ? 1 : 0];
    const bool chosen = index == this->chosen();
    switch (role) {
    case Qt::DisplayRole:
        if (row.isOnlyHypothetical) {
            return tr("would fail");
        }
        return cell ? localized(cell->brief) : QStringLiteral("…");
    case Qt::ToolTipRole:
    case Qt::AccessibleTextRole: {
        const QString kind = index.column() == kClean ? tr("clean shutdown") : tr("unclean shutdown");
        //: a cell of the matrix as it is spoken: releases, kind of start, what happens
        const QString spoken =
            tr("Kafka %1, %2: %3").arg(releasesOf(row), kind, cell ? localized(cell->brief) : tr("not known yet"));
        return chosen && role == Qt::AccessibleTextRole ? tr("%1, selected").arg(spoken) : spoken;
    }
    case kLookRole:
        return static_cast<int>(cell && !row.isOnlyHypothetical ? lookOf(cell->rating) : Look::Info);
    case kChosenRole:
        return chosen;
    default:
        return {};
    }
}

TableModel::Head StartMatrixModel::head(int column) const
{
    //: "now": the files say that the next start is of this kind
    const QString unclean = foundClean_ ? tr("Unclean") : tr("Unclean (now)");
    const QString clean = foundClean_ ? tr("Clean (now)") : tr("Clean");
    return column == kRelease ? Head{tr("Version")} : Head{column == kClean ? clean : unclean, Qt::AlignHCenter};
}

Qt::ItemFlags StartMatrixModel::flags(const QModelIndex& index) const
{
    return index.column() == kRelease ? Qt::ItemIsEnabled : Qt::ItemIsEnabled | Qt::ItemIsSelectable;
}

StartMatrix::StartMatrix(QWidget* parent)
    : QTableView(parent)
    , model_(new StartMatrixModel(this))
{
    setObjectName(QStringLiteral("startup.matrix"));
    setModel(model_);
    setItemDelegate(new CellDelegate(this));
    setFrameShape(QFrame::NoFrame);
    setShowGrid(false);
    setSelectionMode(QAbstractItemView::SingleSelection);
    setTabKeyNavigation(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    setCornerButtonEnabled(false);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    horizontalHeader()->setSectionResizeMode(StartMatrixModel::kRelease, QHeaderView::Fixed);
    applyFonts();
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed); // the page scrolls, not the matrix
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(model_, &QAbstractItemModel::modelReset, this, [this] {
        updateGeometry();
        showChosen();
    });
    onEvent(this, {QEvent::FontChange}, [this] { applyFonts(); });
}

void StartMatrix::applyFonts()
{
    verticalHeader()->setMinimumSectionSize(scaled(kMatrixRowHeight));
    verticalHeader()->setDefaultSectionSize(scaled(kMatrixRowHeight));
    horizontalHeader()->resizeSection(StartMatrixModel::kRelease, scaled(kReleaseWidth));
    updateGeometry();
}

QSize StartMatrix::sizeHint() const
{
    const int rows = std::max(2, model_->rowCount()) * verticalHeader()->defaultSectionSize();
    return {scaled(kReleaseWidth) * 4, horizontalHeader()->sizeHint().height() + rows + 2};
}

void StartMatrix::showChosen()
{
    following_ = true;
    const QModelIndex chosen = model_->chosen();
    setCurrentIndex(chosen);
    if (chosen.isValid()) {
        scrollTo(chosen);
    }
    following_ = false;
}

void StartMatrix::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    if (!following_ && current.isValid() && current.column() != StartMatrixModel::kRelease) {
        emit chose(current.row(), current.column() == StartMatrixModel::kClean);
    }
}

} // namespace ui
