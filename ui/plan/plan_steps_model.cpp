#include "ui/plan/plan_steps_model.h"

#include <algorithm>
#include <numeric>

#include "core/report/plan/file_change_words.h"
#include "ui/document/names.h"
#include "ui/plan/plan_words.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

bool isStepOfLog(const core::PlanStep& step)
{
    return step.file.ends_with(".log");
}

QString fileSizeText(bool exists, std::uint64_t bytes, std::optional<std::size_t> entries)
{
    if (!exists) {
        return PlanStepsModel::tr("no file");
    }
    if (entries) {
        return PlanStepsModel::tr("%Ln entries", nullptr, pluralCount(*entries));
    }
    return bytes == 1 ? PlanStepsModel::tr("1 byte") : PlanStepsModel::tr("%1 bytes").arg(formatCount(bytes));
}

QString sizeBeforeOrAfter(const core::PlanStep& step, int column, bool countsEntries)
{
    if (column == PlanStepsModel::kBefore) {
        return fileSizeText(step.before.exists, step.before.size, countsEntries ? step.entriesBefore : std::nullopt);
    }
    const bool existsAfter = step.kind != core::StepKind::Unlink && step.kind != core::StepKind::MoveOut;
    return fileSizeText(existsAfter, step.sizeAfter, countsEntries ? step.entriesAfter : std::nullopt);
}

} // namespace

void PlanStepsModel::setPlan(std::shared_ptr<const core::RepairPlan> plan, bool isChoosable,
                             CheckpointChanges checkpoints)
{
    beginResetModel();
    plan_ = plan != nullptr ? std::move(plan) : std::make_shared<const core::RepairPlan>();
    choosable_ = isChoosable;
    checkpoints_ = std::move(checkpoints);
    on_.assign(plan_->steps.size(), true);

    // Each partition begins with its logs, and the files of a log dir itself come last.
    order_.resize(plan_->steps.size());
    std::iota(order_.begin(), order_.end(), 0);
    std::ranges::stable_sort(order_, {}, [this](std::size_t index) {
        const core::PlanStep& step = plan_->steps[index];
        return std::tuple<bool, std::string_view, bool>(step.dir.empty(), step.dir, !isStepOfLog(step));
    });

    dirsWithNewLog_.clear();
    for (const core::PlanStep& step : plan_->steps) {
        if (isStepOfLog(step)) {
            dirsWithNewLog_.insert(step.dir);
        }
    }
    skipped_.clear();
    for (const core::PlanOmission& omission : plan_->omissions) {
        if (!isWarning(omission)) {
            skipped_.push_back(&omission);
        }
    }
    endResetModel();
}

int PlanStepsModel::onCount() const
{
    return static_cast<int>(std::ranges::count(on_, true));
}

std::optional<std::size_t> PlanStepsModel::stepAt(int row) const
{
    return row >= 0 && row < std::ssize(order_) ? std::optional(order_[static_cast<std::size_t>(row)]) : std::nullopt;
}

void PlanStepsModel::toggle(int row)
{
    if (const std::optional<std::size_t> step = stepAt(row); step && choosable_) {
        on_[*step] = !on_[*step];
        retranslate(); // the header counts the steps
        emit choiceChanged();
    }
}

Qt::ItemFlags PlanStepsModel::flags(const QModelIndex& index) const
{
    const bool hasBox = choosable_ && index.column() == kFile && stepAt(index.row());
    return QAbstractTableModel::flags(index).setFlag(Qt::ItemIsUserCheckable, hasBox);
}

bool PlanStepsModel::setData(const QModelIndex& index, const QVariant& value, int role)
{
    if (role != Qt::CheckStateRole || !flags(index).testFlag(Qt::ItemIsUserCheckable)) {
        return false;
    }
    if (value.toInt() != index.data(role).toInt()) {
        toggle(index.row());
    }
    return true;
}

/// A loss has no file of its own, so this goes by the log that shrinks in the partition with the loss.
bool PlanStepsModel::losesRecords(const core::PlanStep& step) const
{
    const bool shrinks = step.kind == core::StepKind::Unlink || step.sizeAfter < step.before.size;
    return isStepOfLog(step) && shrinks && std::ranges::any_of(plan_->lost, [&step](const core::LostRange& lost) {
               return lost.dir.empty() || lost.dir == core::lastName(step.dir);
           });
}

QString PlanStepsModel::stepText(const core::PlanStep& step, int column) const
{
    switch (column) {
    case kDir:
        return escapedName(step.dir.empty() ? core::lastName(plan_->rootPath) : step.dir);
    case kFile:
        return shortensNames_ ? shortenedName(escapedName(step.file)) : escapedName(step.file);
    case kChange: {
        const bool followsItsLog = !isStepOfLog(step) && step.segment && dirsWithNewLog_.contains(step.dir);
        return inWindowTerms(localized(core::stepSentences(step, /*givesReason=*/!followsItsLog)));
    }
    case kArrow:
        return step.file.empty() ? QString() : QStringLiteral("→");
    case kBefore:
    case kAfter: {
        if (const auto entry = checkpoints_.find(step.path()); entry != checkpoints_.end()) {
            const core::Offset offset = column == kBefore ? entry->second.before : entry->second.after;
            return tr("offset %1").arg(formatOffset(offset.value));
        }
        // An index that only loses the zeros at its end has as many entries as before.
        const bool onlySizeDiffers = step.entriesBefore == step.entriesAfter && step.before.size != step.sizeAfter;
        return step.file.empty() ? QString() : sizeBeforeOrAfter(step, column, !onlySizeDiffers);
    }
    default:
        return {};
    }
}

QString PlanStepsModel::textAt(int row, int column) const
{
    if (const std::optional<std::size_t> step = stepAt(row)) {
        const std::optional<std::size_t> above = stepAt(row - 1);
        const bool repeatsDir = column == kDir && above && plan_->steps[*above].dir == plan_->steps[*step].dir;
        return repeatsDir ? QString() : stepText(plan_->steps[*step], column);
    }

    const core::PlanOmission& omission = *skipped_[static_cast<std::size_t>(row) - order_.size()];
    switch (column) {
    case kDir:
        //: in the place of a directory: the files below are not changed
        return row == std::ssize(order_) ? tr("Skipped") : QString();
    case kFile:
        return omission.file.empty() ? tr("segment %1").arg(formatSegment(omission.segment->value))
                                     : escapedName(omission.file);
    case kChange:
        return inWindowTerms(localized(omission.why));
    default:
        return {};
    }
}

QString PlanStepsModel::toolTipAt(int row, int column) const
{
    const std::optional<std::size_t> index = stepAt(row);
    if (!index) {
        return textAt(row, column);
    }
    const core::PlanStep& step = plan_->steps[*index];
    switch (column) {
    case kSign:
        return losesRecords(step) ? tr("This change loses data.") : QString();
    case kChange:
        return localized(core::stepSentences(step, /*givesReason=*/true));
    case kBefore:
    case kAfter:
        return step.file.empty() ? QString() : sizeBeforeOrAfter(step, column, /*countsEntries=*/false);
    default:
        return escapedName(step.path());
    }
}

QVariant PlanStepsModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const int column = index.column();
    const std::optional<std::size_t> step = stepAt(index.row());
    const bool isTaken = step && on_[*step];
    switch (role) {
    case Qt::DisplayRole:
        return textAt(index.row(), column);
    case Qt::AccessibleTextRole:
        return column == kDir || column == kSign ? toolTipAt(index.row(), column) : textAt(index.row(), column);
    case Qt::ToolTipRole:
        return literalToolTip(toolTipAt(index.row(), column));
    case Qt::DecorationRole:
        return column == kSign && step && losesRecords(plan_->steps[*step]) ? glyphIcon(Look::Loss) : QVariant();
    case Qt::TextAlignmentRole:
        return (Qt::AlignVCenter | head(column).alignment).toInt();
    case Qt::CheckStateRole:
        if (!flags(index).testFlag(Qt::ItemIsUserCheckable)) {
            return {};
        }
        return isTaken ? Qt::Checked : Qt::Unchecked;
    case Qt::FontRole:
        if (column == kDir) {
            return bold(bodyFont());
        }
        return column == kFile ? fixedFont() : bodyFont();
    case Qt::ForegroundRole:
        return Tints::current().color(isTaken && column != kBefore && column != kArrow ? Tint::Text : Tint::Text2);
    default:
        return {};
    }
}

TableModel::Head PlanStepsModel::head(int column) const
{
    switch (column) {
    case kDir:
        return {.title = onCount() == 0 ? tr("No file changes") : tr("%Ln file(s) change", nullptr, onCount()),
                .spoken = tr("Directory")};
    case kFile:
        return {tr("File")};
    case kSign:
        return {tr("Loss")};
    case kChange:
        return {tr("Change")};
    case kBefore:
        return {tr("Before"), Qt::AlignRight};
    case kAfter:
        return {tr("After"), Qt::AlignRight};
    default:
        return {QStringLiteral("→"), Qt::AlignHCenter};
    }
}

} // namespace ui
