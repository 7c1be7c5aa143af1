#include "ui/partitions/partitions_model.h"

#include <algorithm>

#include "ui/jobs/free_later.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/words.h"

namespace ui {

void PartitionRow::setVerdict(core::Verdict judged)
{
    verdict = std::make_shared<const core::Verdict>(std::move(judged));
    // A root file that fails the startup of every partition is listed once, for the log dir.
    const bool blockedByRoot = !verdict->problem.severity && verdict->problem.rating == core::Rating::Blocked;
    verdictLook = blockedByRoot ? Look::Info : lookOf(verdict->problem.rating);
}

int PartitionRow::rank() const
{
    return look() == Look::Ok ? static_cast<int>(Look::Info) + 1 : static_cast<int>(look().value_or(Look::Info));
}

PartitionsModel::~PartitionsModel()
{
    const std::size_t count = rows_.size();
    freeLater(std::move(rows_), count);
}

int PartitionsModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(rows_.size());
}

int PartitionsModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : kColumns;
}

void PartitionsModel::setRows(std::vector<PartitionRow> rows)
{
    beginResetModel();
    rows_ = std::move(rows);
    endResetModel();
}

void PartitionsModel::updateRows(std::vector<std::pair<std::size_t, PartitionRow>> changed)
{
    int first = rowCount();
    int last = -1;
    for (auto& [number, row] : changed) {
        if (number >= rows_.size()) {
            continue;
        }
        rows_[number] = std::move(row);
        first = std::min(first, static_cast<int>(number));
        last = std::max(last, static_cast<int>(number));
    }
    if (first <= last) {
        emit dataChanged(index(first, 0), index(last, kColumns - 1));
    }
}

qint64 PartitionsModel::sortKey(int number, int column) const
{
    const PartitionRow& row = rows_[static_cast<std::size_t>(number)];
    switch (column) {
    case kGlyph:
    case kWorst:
        return row.rank();
    case kAction:
        return static_cast<int>(row.verdict ? row.verdict->action.advice : core::Advice::Wait);
    case kSize:
        return static_cast<qint64>(row.bytes);
    case kSegments:
        return static_cast<qint64>(row.segments);
    case kOffsets:
        return static_cast<qlonglong>(row.end.value_or(core::Offset{}).value);
    case kNextStart:
        return row.verdict ? static_cast<int>(startCell(row.verdict->startup).look) : static_cast<int>(Look::Info);
    default:
        return number;
    }
}

void PartitionsModel::setOverallAction(const core::Recommendation& action)
{
    overall_ = action;
    retranslate();
}

core::Recommendation PartitionsModel::actionOf(const PartitionRow& row) const
{
    if (row.verdict == nullptr || row.verdict->problem.id.empty()) {
        return {};
    }
    const bool overrides = !overall_.repairable &&
                           (overall_.advice == core::Advice::LookOnly || overall_.advice == core::Advice::RepairFirst);
    return overrides && row.verdict->action.repairable ? overall_ : row.verdict->action;
}

QString PartitionsModel::worstOf(const PartitionRow& row) const
{
    if (row.foreign) {
        return tr("Invalid partition directory name: the broker will not start");
    }
    if (!row.failure.empty()) {
        return localized(row.failure);
    }
    if (row.verdict == nullptr) {
        return QStringLiteral("…");
    }
    const core::Problem& problem = row.verdict->problem;
    return problem.rating == core::Rating::Healthy || problem.details.empty() ? wordProblem(problem)
                                                                              : localized(problem.details.front());
}

QString PartitionsModel::nextStartOf(const PartitionRow& row) const
{
    if (row.verdict) {
        return startCell(row.verdict->startup).text;
    }
    return row.foreign || !row.failure.empty() ? QString() : QStringLiteral("…");
}

QVariant PartitionsModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const PartitionRow& row = rows_[static_cast<std::size_t>(index.row())];
    switch (role) {
    case Qt::DisplayRole:
        switch (index.column()) {
        case kPartition:
            return row.shown;
        case kWorst:
            return worstOf(row);
        case kSize:
            return row.foreign ? QVariant() : row.read ? QVariant(formatBytes(row.bytes)) : QStringLiteral("…");
        case kSegments:
            return row.foreign ? QVariant()
                   : row.read  ? QVariant(formatCount(static_cast<qint64>(row.segments)))
                               : QStringLiteral("…");
        case kOffsets:
            if (row.start && row.end && *row.end <= *row.start) {
                return tr("empty at %1").arg(formatOffset(row.start->value));
            }
            //: first and last offset of a partition
            return row.start && row.end
                       ? tr("%1 – %2").arg(formatOffset(row.start->value), formatOffset(row.end->value - 1))
                       : QVariant();
        case kNextStart:
            return nextStartOf(row);
        case kAction:
            return localized(actionOf(row).headline);
        default:
            return {};
        }
    case Qt::DecorationRole:
        if (index.column() == kNextStart && row.verdict) {
            return glyphIcon(startCell(row.verdict->startup).look);
        }
        if (index.column() == kGlyph) {
            const std::optional<Look> look = row.look();
            return look ? QVariant(glyphIcon(*look)) : QVariant();
        }
        return {};
    case Qt::FontRole:
        return index.column() == kPartition ? QVariant(bold(bodyFont())) : QVariant();
    case Qt::ForegroundRole:
        return index.column() == kWorst && row.look() == Look::Ok ? QVariant(Tints::current().color(Tint::Text2))
                                                                  : QVariant();
    case Qt::TextAlignmentRole:
        return index.column() == kSize || index.column() == kSegments
                   ? QVariant(static_cast<int>(Qt::AlignTrailing | Qt::AlignVCenter))
                   : QVariant();
    case Qt::ToolTipRole:
        return literalToolTip(index.column() == kAction && row.verdict ? localized(actionOf(row).explanation)
                                                                       : index.data().toString());
    case kDirRole:
        return row.dir;
    case kForeignRole:
        return row.foreign;
    case kSortRole:
        return sortKey(index.row(), index.column());
    default:
        return {};
    }
}

QVariant PartitionsModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal) {
        return {};
    }
    if (role == Qt::TextAlignmentRole) {
        const bool number = section == kSize || section == kSegments;
        return static_cast<int>((number ? Qt::AlignTrailing : Qt::AlignLeading) | Qt::AlignVCenter);
    }
    if (role != Qt::DisplayRole) {
        return {};
    }
    switch (section) {
    case kPartition:
        return tr("Partition");
    case kWorst:
        return tr("Worst finding");
    case kSize:
        return tr("Size");
    case kSegments:
        return tr("Segments");
    case kOffsets:
        return tr("Offsets");
    case kNextStart:
        return tr("Next startup");
    case kAction:
        return tr("What to do");
    default:
        return {};
    }
}

void PartitionsModel::retranslate()
{
    emit headerDataChanged(Qt::Horizontal, 0, kColumns - 1);
    if (!rows_.empty()) {
        emit dataChanged(index(0, 0), index(rowCount() - 1, kColumns - 1));
    }
}

PartitionsFilter::PartitionsFilter(PartitionsModel& model, QObject* parent)
    : QSortFilterProxyModel(parent)
    , model_(model)
{
    setSourceModel(&model);
    setDynamicSortFilter(false); // rows don't jump under the pointer while they are read
}

void PartitionsFilter::setFilter(const QString& text, State state)
{
    text_ = text;
    state_ = state;
    invalidateFilter();
    sort(sortColumn(), sortOrder());
}

bool PartitionsFilter::filterAcceptsRow(int row, const QModelIndex&) const
{
    const PartitionRow& partition = model_.rows()[static_cast<std::size_t>(row)];
    return partition.shown.contains(text_, Qt::CaseInsensitive) &&
           (state_ == State::All ||
            (state_ == State::Problems ? partition.hasProblem() : partition.look() == Look::Ok));
}

bool PartitionsFilter::lessThan(const QModelIndex& left, const QModelIndex& right) const
{
    const auto key = [this](const QModelIndex& index) {
        return std::pair(model_.sortKey(index.row(), index.column()), index.row());
    };
    return key(left) < key(right);
}

} // namespace ui
