#include "ui/indexes/indexes_table.h"

#include <QApplication>

#include <algorithm>

#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/step_changes.h"
#include "ui/indexes/short_offset.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kPageRows = 64;
constexpr int kPageJobs = 4;
constexpr std::size_t kMostEntryRows = 10'000'000;

QString withShortOffsets(core::Text text, core::Offset known)
{
    std::vector<core::TextArg> args = text.args.list();
    for (core::TextArg& arg : args) {
        if (arg.nested != nullptr) {
            arg = core::arg::name(withShortOffsets(*arg.nested, known).toStdString());
        } else if (arg.kind == core::TextArg::Kind::LogOffset) {
            arg = core::arg::name(shortOffset({arg.number}, known).toStdString());
        }
    }
    text.args = args;
    return localized(text);
}

} // namespace

void RemarkDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    const QVariant shortened = index.data(kShortRole);
    const QString text = shortened.isValid() ? shortened.toString() : item.text;
    item.text.clear();
    QApplication::style()->drawControl(QStyle::CE_ItemViewItem, &item, painter, item.widget);
    QRect area = item.rect.adjusted(6, 0, -6, 0);
    if (const QVariant look = index.data(kGlyphRole); look.isValid()) {
        const int size = scaled(16);
        const Qt::Alignment side = text.isEmpty() ? Qt::AlignHCenter : Qt::AlignRight;
        painter->drawPixmap(QStyle::alignedRect(item.direction, side | Qt::AlignVCenter, {size, size}, area),
                            glyph(static_cast<Look>(look.toInt()), size, painter->device()->devicePixelRatioF()));
        area.adjust(0, 0, -size - 6, 0);
    }
    const Tints tints = Tints::current();
    const QVariant look = index.data(kLookRole);
    const QFont font = look.isValid() ? bold(item.font) : item.font;
    painter->save();
    drawElided(painter, area, text, font,
               look.isValid() ? tints.foreground(static_cast<Look>(look.toInt())) : item.palette.color(QPalette::Text),
               item.displayAlignment & Qt::AlignHorizontal_Mask);
    if (const QString remark = index.data(kRemarkRole).toString(); !remark.isEmpty()) {
        area.adjust(QFontMetrics(font).horizontalAdvance(text) + 8, 0, 4, 0);
        if (QFontMetrics(smallFont()).horizontalAdvance(remark) < area.width()) { // otherwise the tool tip has it
            drawElided(painter, area, remark, smallFont(), tints.color(Tint::Text2));
        }
    }
    painter->restore();
}

IndexEntriesModel::IndexEntriesModel(Document& document, QObject* parent)
    : TableModel(parent)
    , document_(document)
{
}

void IndexEntriesModel::setFile(std::shared_ptr<const core::SegmentIndexHealth> segment, core::IndexFile file)
{
    if (segment != segment_ || file != file_) {
        beginResetModel();
        segment_ = std::move(segment);
        file_ = file;
        titles_ = core::indexColumns(file);
        pages_.clear();
        reading_.clear();
        endResetModel();
    }
}

std::size_t IndexEntriesModel::rows() const
{
    return segment_ == nullptr ? 0 : std::min(segment_->of(file_).entries, kMostEntryRows);
}

const core::IndexRow* IndexEntriesModel::rowAt(int row) const
{
    const Page* const page = pages_.object(row / kPageRows);
    if (page == nullptr) {
        const_cast<IndexEntriesModel*>(this)->read(row / kPageRows);
    }
    return page != nullptr && row % kPageRows < std::ssize(*page) ? &(*page)[static_cast<std::size_t>(row % kPageRows)]
                                                                  : nullptr;
}

void IndexEntriesModel::read(int page)
{
    if (reading_.value(page % kPageJobs, -1) == page || document_.partition() == nullptr) {
        return;
    }
    reading_[page % kPageJobs] = page;
    Jobs::of(document_).run<Page>(
        this, QString::number(page % kPageJobs), {},
        [partition = document_.sharedPartition(), segment = segment_, file = file_, page](const core::RunContext& run) {
            return core::readIndexRows(*partition, *segment, file, static_cast<std::size_t>(page) * kPageRows,
                                       kPageRows, run);
        },
        [this, page, segment = segment_, file = file_](const core::Result<Page>& result) {
            if (segment == segment_ && file == file_) {
                reading_.remove(page % kPageJobs);
                pages_.insert(page, result ? new Page(result.value()) : new Page); // the page's line tells of a failure
                emit dataChanged(index(page * kPageRows, 0),
                                 index(std::min(rowCount(), (page + 1) * kPageRows) - 1, columns() - 1));
                emit loadedChanged();
            }
        });
}

QVariant IndexEntriesModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const auto slot = static_cast<std::size_t>(index.row());
    const int column = index.column();
    const bool isLast = column == columns() - 1;
    const core::IndexFault* const fault = segment_->of(file_).faultOf(slot);
    const QVariant look =
        fault == nullptr || fault->finding.harmless ? QVariant() : static_cast<int>(lookOf(fault->finding.severity));
    const bool isText = role == Qt::DisplayRole || role == Qt::AccessibleTextRole || role == Qt::ToolTipRole ||
                        role == RemarkDelegate::kRemarkRole || role == RemarkDelegate::kShortRole;
    const core::IndexRow* const row = isText ? rowAt(index.row()) : nullptr;
    if (row != nullptr && isLast && role == Qt::ToolTipRole) {
        return literalToolTip((localized(row->has) + u'\n' + localized(row->should)).trimmed());
    }
    switch (role) {
    case Qt::DisplayRole:
        return column == 1                     ? formatCount(slot)
               : column == 0 || row == nullptr ? QString()
               : isLast                        ? localized(row->has)
                                               : localized(row->values.at(static_cast<std::size_t>(column - 2)));
    case Qt::AccessibleTextRole:
    case Qt::ToolTipRole:
        return row != nullptr && column == 0 ? localized(row->effect) : QVariant();
    case RemarkDelegate::kRemarkRole:
        return row != nullptr && isLast ? localized(row->should) : QString();
    case RemarkDelegate::kShortRole:
        return row != nullptr && isLast ? withShortOffsets(row->has, row->offset) : QVariant();
    case RemarkDelegate::kLookRole:
        return isLast && fault != nullptr && fault->isWrong() ? look : QVariant();
    case RemarkDelegate::kGlyphRole:
        return column == 0 ? look : QVariant();
    case Qt::TextAlignmentRole:
        return (head(column).alignment | Qt::AlignVCenter).toInt();
    case Qt::ForegroundRole:
        return Tints::current().color(isLast ? Tint::Text2 : Tint::Text);
    case Qt::BackgroundRole:
        return changedBackground(this, core::segmentFileName(segment_->base, core::suffixOf(file_)),
                                 slot * core::entryBytesOf(file_), (slot + 1) * core::entryBytesOf(file_));
    case Qt::FontRole:
        return isLast ? secondaryFont() : fixedFont();
    default:
        return {};
    }
}

TableModel::Head IndexEntriesModel::head(int column) const
{
    if (column < 2) {
        return {column == 0 ? QString() : QStringLiteral("#"), Qt::AlignRight, column == 0 ? tr("State") : tr("Entry")};
    }
    return column == columns() - 1
               ? Head{tr("Found in the log")}
               : Head{localizedSource(titles_.at(static_cast<std::size_t>(column - 2))), Qt::AlignRight};
}

} // namespace ui
