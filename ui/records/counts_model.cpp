#include "ui/records/counts_model.h"

#include <QLocale>

#include <algorithm>

#include "ui/document/names.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// Neither "0 %" for some records, nor "100 %" for fewer than all.
QString percentOfRecords(std::int64_t part, std::int64_t whole)
{
    const double percent = whole > 0 ? 100.0 * static_cast<double>(part) / static_cast<double>(whole) : 0;
    if (part > 0 && percent < 0.05) {
        return QStringLiteral("< %1 %").arg(QLocale().toString(0.1));
    }
    const bool needsDecimal = part > 0 && part < whole && (percent < 1 || percent > 99);
    return QStringLiteral("%1 %").arg(
        QLocale().toString(needsDecimal ? std::min(percent, 99.9) : percent, 'f', needsDecimal ? 1 : 0));
}

} // namespace

void CountsModel::setCounts(SharedCounts listed, SharedCounts all, bool isOfTopic)
{
    isOfTopic_ = isOfTopic;
    all_ = std::move(all);
    if (listed == listed_) { // the current row stays
        retranslate();
        return;
    }

    beginResetModel();
    listed_ = std::move(listed);
    rows_.clear();
    if (listed_ != nullptr) {
        const std::vector<core::ValueCount>& values = listed_->counts.byValue.values;
        for (const core::ValueCount& value : std::span(values).first(std::min(values.size(), kMostRows))) {
            rows_.push_back(&value);
        }
        if (const std::int64_t without = listed_->counts.totals.withoutValue; without > 0) {
            rows_.insert(std::ranges::find_if(rows_, [without](auto* value) { return value->records < without; }),
                         nullptr);
        }
    }
    endResetModel();
}

std::int64_t CountsModel::recordsAt(int row) const
{
    return valueAt(row) != nullptr ? valueAt(row)->records : listed_->counts.totals.withoutValue;
}

double CountsModel::shareAt(int row) const
{
    return static_cast<double>(recordsAt(row)) / static_cast<double>(listed_->counts.totals.records);
}

QString CountsModel::shareOfAll(const core::ValueCount* value) const
{
    if (all_ == nullptr) {
        return {};
    }
    const core::RecordCounts& counts = all_->counts;
    if (value == nullptr) {
        return percentOfRecords(counts.totals.withoutValue, counts.totals.records);
    }
    if (const auto row = all_->rowOfHash.find(value->hash); row != all_->rowOfHash.end()) {
        return percentOfRecords(counts.byValue.values[row->second].records, counts.totals.records);
    }
    // It is too rare to have been kept among so many values.
    const QString most = percentOfRecords(counts.byValue.mostOfLeftOut, counts.totals.records);
    return most.startsWith(u'<') || counts.byValue.mostOfLeftOut == 0 ? most : QStringLiteral("< ") + most;
}

QString CountsModel::textAt(int row, int column) const
{
    const core::ValueCount* const value = valueAt(row);
    switch (column) {
    case Value:
        if (value == nullptr || value->text.empty()) {
            return value == nullptr ? tr("(none)") : tr("(empty)");
        }
        return escapedName(value->text) + (value->isCut ? QStringLiteral("…") : QString());
    case Records:
        return (value != nullptr && value->uncounted > 0 ? QStringLiteral("≥ ") : QString()) +
               formatCount(recordsAt(row));
    case Here:
        return percentOfRecords(recordsAt(row), listed_->counts.totals.records);
    case InAll:
        return shareOfAll(value);
    default:
        return {};
    }
}

QVariant CountsModel::data(const QModelIndex& index, int role) const
{
    const int column = index.column();
    const bool isValue = column == Value && valueAt(index.row()) != nullptr;
    switch (role) {
    case Qt::DisplayRole:
        return textAt(index.row(), column);
    case Qt::TextAlignmentRole:
        return (head(column).alignment | Qt::AlignVCenter).toInt();
    case Qt::FontRole:
        if (column == Here) {
            return bold(secondaryFont());
        }
        return isValue ? fixedFont() : secondaryFont();
    case Qt::ForegroundRole:
        if (column == Value || column == InAll) {
            return Tints::current().color(isValue && !valueAt(index.row())->isCut ? Tint::Accent : Tint::Text2);
        }
        return {};
    default:
        return {};
    }
}

TableModel::Head CountsModel::head(int column) const
{
    switch (column) {
    case Value:
        return {tr("Value")};
    case Records:
        return {tr("Records"), Qt::AlignRight};
    case Here:
        //: the share of the listed records
        return {tr("Here"), Qt::AlignRight};
    case InAll:
        return {isOfTopic_ ? tr("In the topic") : tr("In the partition"), Qt::AlignRight};
    default:
        return {.title = {}, .spoken = tr("Share")};
    }
}

void ShareBarDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    QStyledItemDelegate::paint(painter, option, index);
    const QRectF room = QRectF(option.rect).adjusted(scaled(8), 0, -scaled(4), 0);
    const double share = static_cast<const CountsModel*>(index.model())->shareAt(index.row());
    const QRectF bar(room.left(), room.center().y() - scaled(9) / 2.0, std::max(2.0, share * room.width()), scaled(9));
    drawRounded(painter, bar, Qt::NoPen, Tints::current().color(Tint::MatchBar), 2);
}

} // namespace ui
