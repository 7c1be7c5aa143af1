#include "ui/startup/startup_actions.h"

#include <algorithm>

#include "core/format/file_name.h"
#include "core/report/analyses/startup_sheet.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

bool endsTheStart(const core::StartAction& action)
{
    return action.op == core::StartOp::AbortStart || action.op == core::StartOp::DirOffline;
}

} // namespace

void StartActionsModel::setStart(const StartHandle& start)
{
    beginResetModel(); // another start, nothing of the old one stays
    start_ = start;
    rows_.clear();
    if (start_ != nullptr) {
        add(*start_->prediction, start_->partition(), false);
        if (start_->prediction->next != nullptr) {
            rows_.push_back({nullptr, true, false, 0});
            add(*start_->prediction->next, start_->nextPartition(), true);
        }
    }
    endResetModel();
}

void StartActionsModel::add(const core::StartPrediction& prediction, const core::PartitionStart* partition, bool next)
{
    int number = 0;
    const auto push = [&](const core::StartAction& action, bool inPartition) {
        rows_.push_back({&action, next, inPartition, ++number});
    };
    for (const core::StartAction& action : prediction.rootActions) {
        if (!endsTheStart(action)) {
            push(action, false);
        }
    }
    if (partition != nullptr) {
        for (const core::StartAction& action : partition->actions) {
            push(action, true);
        }
    }
    for (const core::StartAction& action : prediction.rootActions) {
        if (endsTheStart(action)) {
            push(action, false);
        }
    }
}

ActionWords StartActionsModel::wordsOf(const Row& row) const
{
    return wordAction(*row.action, row.next ? start_->nextLoss : start_->loss);
}

QString StartActionsModel::heading() const
{
    const bool clean = start_->prediction->next->clean;
    return clean ? tr("Subsequent startup (clean shutdown):") : tr("Subsequent startup (unclean shutdown):");
}

QVariant StartActionsModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const Row& row = rows_[static_cast<std::size_t>(index.row())];
    if (row.action == nullptr) {
        if (role == Qt::FontRole) {
            return bold(bodyFont());
        }
        return role == Qt::DisplayRole && index.column() == kNumber ? QVariant(heading()) : QVariant();
    }
    const auto text = [&]() -> QString {
        const core::ActionText action = core::actionText(*row.action);
        switch (index.column()) {
        case kNumber:
            return formatCount(row.number);
        case kDoes:
            return localized(action.name);
        case kFile:
            return (localized(action.subject) + u'\n' + localized(action.change)).trimmed();
        case kWhy:
            return localized(row.action->reason);
        case kResult:
            return wordsOf(row).result;
        default:
            return {};
        }
    };
    switch (role) {
    case Qt::DisplayRole:
        return index.column() == kFile ? shortenedName(text()) : text();
    case Qt::ToolTipRole:
        return literalToolTip(text());
    case Qt::DecorationRole:
        return index.column() == kResult && wordsOf(row).look != Look::Info ? QVariant(glyphIcon(wordsOf(row).look))
                                                                            : QVariant();
    case Qt::FontRole:
        return index.column() == kDoes ? QVariant(bold(bodyFont())) : QVariant();
    case Qt::ForegroundRole:
        return index.column() == kNumber ? QVariant(Tints::current().color(Tint::Text2)) : QVariant();
    default:
        return {};
    }
}

TableModel::Head StartActionsModel::head(int column) const
{
    //: number of an action
    return {QStringList{tr("#"), tr("Broker action"), tr("File"), tr("Reason"), tr("Result")}.at(column)};
}

Selection selectionOf(const core::StartAction& action, bool inPartition, const Glance& glance)
{
    Selection made;
    if (glance.partition == nullptr) {
        return made;
    }
    std::string name = action.file;
    if (name.empty() && action.segment) {
        // Rebuilt indexes show the log that they are made from, a deleted segment its log.
        name = core::segmentFileName(*action.segment, ".log");
    }
    const std::vector<core::NamedFile>& files = inPartition ? glance.partition->files : glance.root->files;
    const auto file = std::ranges::find_if(files, [&](const core::NamedFile& one) { return one.entry.name == name; });
    if (name.empty() || file == files.end()) {
        return made; // it is not there yet
    }
    if (inPartition) {
        made.dir = decodedName(glance.partition->dir);
    }
    made.file = decodedName(name);
    const core::FileName parsed = core::parseFileName(name);
    if (parsed.base && inPartition && glance.partition->segment(*parsed.base) != nullptr) {
        made.segment = parsed.base;
    }
    made.length = file->entry.size;
    if (action.op == core::StartOp::Truncate || action.op == core::StartOp::Resize) {
        const std::uint64_t to = std::min(action.toBytes.value_or(0), file->entry.size);
        made.pos = to < file->entry.size ? to : 0;
        made.length = file->entry.size - made.pos;
    }
    if (action.op == core::StartOp::Truncate) {
        made.offset = action.offset;
    } else if (parsed.kind == core::FileKind::Log) {
        made.offset = parsed.base;
    }
    return made;
}

} // namespace ui
