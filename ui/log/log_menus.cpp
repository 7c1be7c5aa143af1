// The menus of the Records page.

#include <QMenu>

#include <algorithm>
#include <set>

#include "ui/log/log_view.h"
#include "ui/log/record_actions.h"
#include "ui/log/record_saving.h"
#include "ui/log/record_table.h"
#include "ui/look/item_menu.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

/// Empty for the columns that have an entry of their own.
QString filterOfCell(const ListRow& row, int column)
{
    const core::BatchHeader& batch = row.batch.header;
    if (!row.isBatch()) {
        return row.isCorrupt() ? QStringLiteral("corrupt") : QString();
    }
    switch (column) {
    case RecordListModel::LogOffset:
        return QStringLiteral("offset >= %1").arg(row.selection.offset.value_or(batch.baseOffset).value);
    case RecordListModel::Time:
        return QStringLiteral("time >= %1").arg(row.selection.time.value_or(batch.maxTimestamp).value);
    case RecordListModel::Transaction:
        return batch.isControl() ? QStringLiteral("control")
               : !batch.isTransactional()
                   ? QStringLiteral("not txn")
                   : QString::fromStdString(std::string(core::outcomeName(row.batch.transaction)))
                         .prepend(u"transaction = ");
    case RecordListModel::Batch:
        return QStringLiteral("size >= %1").arg(batch.size);
    case RecordListModel::ValueSize:
        return QStringLiteral("value-size >= %1").arg(row.valueBytes);
    case RecordListModel::Codec:
        return QString::fromStdString("codec = " + std::string(core::codecName(batch.codec())));
    case RecordListModel::Epoch:
        return QStringLiteral("epoch = %1").arg(batch.partitionLeaderEpoch);
    case RecordListModel::Magic:
        return QStringLiteral("magic = %1").arg(int{batch.magic});
    default:
        return row.isCorrupt() ? QStringLiteral("corrupt") : QString();
    }
}

RecordAddress addressOfRow(const ListRow& row)
{
    return {row.place.segment, row.batch.header, std::max<std::int64_t>(row.place.index, 0), row.selection.dir};
}

void popUpBelow(QMenu* menu, const QWidget* button)
{
    menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
}

} // namespace

void LogView::fillRowMenu(QMenu* menu, const QModelIndex& index)
{
    const ListRow& row = model_->at(index.row());
    if (row.kind == ListRow::Kind::Record) {
        menu->clear(); // the cells are only previews
        recordActions_->fillMenu(*menu, addressOfRow(row));
    } else if (row.kind == ListRow::Kind::Batch) {
        addSaveEntries(*menu, context_, this, addressOfRow(row), false);
    }
    if (const QString filter = filterOfCell(row, index.column()); !filter.isEmpty()) {
        menu->addAction(tr("Filter by “%1”").arg(filter), this, [this, filter] { context_.pages.filterLog(filter); });
    }
    if (context_.document.isLogDir() && !row.selection.file.isEmpty()) {
        menu->addAction(tr("Open This Partition"), this, [this, place = row.selection] {
            context_.selection.visit(place.dir, {.offset = place.offset}, objectName());
        });
    }
    addSelectionExport(*menu);
}

void LogView::showColumnMenu()
{
    QMenu* const menu = newPopupMenu(this);
    for (const auto& [form, title] :
         {std::pair(PayloadForm::Json, tr("Decoded Values")), std::pair(PayloadForm::Text, tr("Values as Text")),
          std::pair(PayloadForm::Hex, tr("Values as Hex"))}) {
        QAction* const action = menu->addAction(title, this, [this, chosen = form] {
            form_ = chosen;
            applyListing(true);
        });
        action->setCheckable(true);
        action->setChecked(form == form_);
    }
    context_.actions.addTo(*menu, {"file.loadSchemas"});
    menu->addSeparator();
    table_->fillColumnMenu(*menu);
    popUpBelow(menu, columnsButton_);
}

void LogView::addSelectionExport(QMenu& menu)
{
    const auto selected = std::make_shared<std::set<core::ListPlace>>();
    for (const QModelIndex& index : table_->selectionModel()->selectedRows()) {
        if (const ListRow& row = model_->at(index.row()); !row.absent) {
            selected->insert(row.place);
        }
    }
    if (!selected->empty()) {
        recordActions_->addExport(menu, tr("Export Selected Records…"),
                                  {.filter = model_->listing().query.filter, .places = selected});
    }
}

void LogView::showExportMenu()
{
    if (typing_.isActive()) {
        applyListing(false);
    }
    QMenu* const menu = newPopupMenu(this);
    const core::ListQuery& query = model_->listing().query;
    const bool committed = query.rows == core::ListQuery::Rows::ReadCommitted;
    menu->setActiveAction(recordActions_->addExport(
        *menu, query.filter.empty() && !committed ? tr("Export All Records…") : tr("Export All Listed Records…"),
        {.filter = query.filter, .readCommitted = committed}));
    addSelectionExport(*menu);
    if (const QModelIndex current = table_->currentIndex(); current.isValid() && model_->at(current.row()).isBatch()) {
        core::ListPlace batch = model_->at(current.row()).place;
        batch.index = core::ListPlace::kWholeBatch;
        recordActions_->addExport(*menu, tr("Export This Batch…"),
                                  {.places = std::make_shared<std::set<core::ListPlace>>(std::set{batch})});
        if (!context_.document.isLogDir()) {
            recordActions_->addExport(*menu, tr("Export This Segment…"), {.segment = batch.segment});
        }
    }
    popUpBelow(menu, exportButton_);
}

/// One record is copied whole; several rows are copied as they are shown.
void LogView::copyRows()
{
    QModelIndexList rows = table_->selectionModel()->selectedRows();
    if (rows.size() == 1 && model_->at(rows.front().row()).kind == ListRow::Kind::Record) {
        recordActions_->copyAsJson(addressOfRow(model_->at(rows.front().row())));
        return;
    }
    std::ranges::sort(rows, {}, &QModelIndex::row);
    QStringList lines;
    for (const QModelIndex& row : rows) {
        lines << ItemMenu::rowText(row, ItemMenu::Format::Tabs).section(u'\n', lines.isEmpty() ? 0 : 1);
    }
    copyText(lines.join(u'\n'));
}

} // namespace ui
