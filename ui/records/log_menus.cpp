// The menus of the Records page (LogView): its part of More, the context menu of a row, that of the column titles, and
// that of the Export button. Also copies the selected rows. RecordActions does the reading and exporting.
//
// A ListRow is a record, a whole batch, or a stand-in for corrupt bytes or for offsets that have no bytes (`absent`).
// Its `place` identifies it by partition, segment, position and index in the batch. A filter is text in the language of
// the page's filter field. The page lists either one open partition or, if Document::isLogDir(), all partitions in
// scope.

#include <QMenu>

#include <algorithm>
#include <set>

#include "core/storage/damage/unverified_records.h"
#include "ui/records/latest_per_key.h"
#include "ui/records/log_view.h"
#include "ui/records/record_actions.h"
#include "ui/records/record_saving.h"
#include "ui/records/record_table.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

QString filterOfTransaction(const core::BatchRow& batch)
{
    if (batch.header.isControl()) {
        return QStringLiteral("control");
    }
    if (!batch.header.isTransactional()) {
        return QStringLiteral("not txn");
    }
    return QString::fromStdString(std::string(core::outcomeName(batch.transaction))).prepend(u"transaction = ");
}

/// The filter that the menu offers for a cell. Empty for the columns that have an entry of their own, such as Key.
QString filterOfCell(const ListRow& row, int column)
{
    const core::BatchHeader& batch = row.batch.header;
    if (!row.isBatch() || core::isStandIn(batch)) {
        return row.isCorrupt() && !row.hasReadError ? QStringLiteral("corrupt") : QString();
    }

    switch (column) {
    case RecordListModel::LogOffset:
        return QStringLiteral("offset >= %1").arg(row.selection.offset.value_or(batch.baseOffset).value);
    case RecordListModel::Time:
        return QStringLiteral("time >= %1").arg(row.selection.time.value_or(batch.maxTimestamp).value);
    case RecordListModel::Transaction:
        return filterOfTransaction(row.batch);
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
    return {row.place.segment, row.batch.header, row.place, row.selection.dir};
}

/// Among the rows that the model holds, which are those around the view.
bool hasUnverifiedRecords(const RecordListModel& model)
{
    for (int number = 0; number < model.rowCount(); ++number) {
        if (model.at(number).kind == ListRow::Kind::Record && model.at(number).isCorrupt()) {
            return true;
        }
    }
    return false;
}

DeletedRecords deletedAsListed(const RecordListModel& model)
{
    return model.listing().query.hidesDeleted ? DeletedRecords::LeaveOut : DeletedRecords::KeepInColumn;
}

void popUpBelow(QMenu* menu, const QWidget* button)
{
    menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
}

} // namespace

void LogView::addRareActions(QMenu& more)
{
    if (!showsBytes_) {
        addValueForms(more);
        table_->fillColumnMenu(*more.addMenu(tr("Columns")));
        addFieldRemovals(more);
        more.addAction(tr("Count Values"), this, [this] { context_.pages.countBy(std::nullopt); });
    }
    more.addAction(tr("Filter Fields and Examples"), this, [this] { showHelp(this, helpTopicOf(filter_)); });
}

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
    if (row.selection.time && latestButton_->isEnabled()) {
        menu->addAction(tr("Latest per Key at This Time"), this, [this, time = row.selection.time] {
            latest_->setUntil(time);
            showLatestPerKey();
        });
    }
    if (context_.document.isLogDir() && !row.selection.file.isEmpty()) {
        menu->addAction(tr("Open This Partition"), this, [this, place = row.selection] {
            context_.selection.visit(place.dir, {.offset = place.offset}, objectName());
        });
    }
    addSelectionExport(*menu);

    // The column titles take no keyboard focus, so what their menu has is here too. The table adds its columns.
    menu->addSeparator();
    addValueForms(*menu->addMenu(tr("Values")));
    addFieldRemovals(*menu);
}

void LogView::showColumnMenu(const QPoint& globalPos)
{
    QMenu* const menu = newPopupMenu(this);
    addValueForms(*menu);
    menu->addSeparator();
    table_->fillColumnMenu(*menu);
    menu->addSeparator();
    addFieldRemovals(*menu);
    menu->popup(globalPos);
}

void LogView::addValueForms(QMenu& menu)
{
    for (const auto& [form, title] :
         {std::pair(PayloadForm::Json, tr("Decoded Values")), std::pair(PayloadForm::Text, tr("Values as Text")),
          std::pair(PayloadForm::Hex, tr("Values as Hex"))}) {
        QAction* const action = menu.addAction(title, this, [this, chosen = form] {
            form_ = chosen;
            applyListing(true);
        });
        action->setCheckable(true);
        action->setChecked(form == form_);
    }
    context_.actions.addTo(menu, {"file.loadSchemas"});
}

void LogView::addFieldRemovals(QMenu& menu)
{
    for (std::size_t field = 0; field < fields_.size(); ++field) {
        // A field is a part of the records that the user has added as a column. Qt takes a single & for a mnemonic.
        QString title = shownName(QString::fromStdString(core::titleOfField(fields_[field])));
        menu.addAction(tr("Remove the Column “%1”").arg(title.replace(u'&', QStringLiteral("&&"))), this,
                       [this, field] { removeField(field); });
    }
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
        recordActions_->addExport(
            menu, tr("Export Selected Records…"),
            {.filter = model_->listing().query.filter, .places = selected, .deleted = deletedAsListed(*model_)});
    }
}

void LogView::showExportMenu()
{
    if (typing_.isActive()) { // the export must use the filter that was just typed
        applyListing(false);
    }

    QMenu* const menu = newPopupMenu(this);
    const core::ListQuery& query = model_->listing().query;
    const bool committed = query.rows == core::ListQuery::Rows::ReadCommitted;
    QAction* const listed =
        recordActions_->addExport(*menu, hidesRecords() ? tr("Export All Listed Records…") : tr("Export All Records…"),
                                  {.filter = query.filter,
                                   .readCommitted = committed,
                                   .isMerged = model_->isMerged(),
                                   .latest = query.latest,
                                   .deleted = deletedAsListed(*model_),
                                   .tellsLeftOut = true});
    listed->setEnabled(!listsNothing());
    menu->setActiveAction(listed);
    addSelectionExport(*menu);
    if (hasUnverifiedRecords(*model_)) {
        recordActions_->addExport(*menu, tr("Export All Unverified Records…"),
                                  {.filter = core::parseBatchFilter("corrupt").filter});
    }

    if (const QModelIndex current = table_->currentIndex(); current.isValid() && model_->at(current.row()).isBatch()) {
        core::ListPlace batch = model_->at(current.row()).place;
        batch.index = core::ListPlace::kWholeBatch;
        recordActions_->addExport(*menu, tr("Export This Batch…"),
                                  {.places = std::make_shared<std::set<core::ListPlace>>(std::set{batch}),
                                   .deleted = deletedAsListed(*model_)});
        // A segment is named by its base offset, which is unique only within one partition.
        if (!context_.document.isLogDir()) {
            recordActions_->addExport(*menu, tr("Export This Segment…"),
                                      {.segment = batch.segment, .deleted = deletedAsListed(*model_)});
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

    // The text of each row begins with a line of column titles, which only the first row keeps.
    std::ranges::sort(rows, {}, &QModelIndex::row);
    QStringList lines;
    for (const QModelIndex& row : rows) {
        lines << ItemMenu::rowText(row, ItemMenu::Format::Tabs).section(u'\n', lines.isEmpty() ? 0 : 1);
    }
    copyText(lines.join(u'\n'));
}

} // namespace ui
