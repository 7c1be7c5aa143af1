// The context menus of the Bytes and Fields panels.
//
// The Bytes panel is the hex view, and the Fields panel the tree of the same bytes. A Unit is what was read for the
// selection, such as a batch. The bytes of a row are in the file or, with `inStream`, in the decompressed batch. In a
// FieldRow, `field` is a field of Kafka's format, `payload` the whole key or value, `content` a field that was decoded
// from those, and `named` the name by which filters and columns know the row.

#include <QMenu>
#include <QTreeView>

#include <map>

#include "core/records/query/find_query.h"
#include "ui/bytes/bytes_panel.h"
#include "ui/bytes/field_note.h"
#include "ui/bytes/fields_panel.h"
#include "ui/document/export_file.h"
#include "ui/document/record_content.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::uint64_t kMaxSearchedBytes = 1024;

/// Empty if filters have no such field.
/// kNames leads from the name in Kafka's format to the name in the filter language.
QString filterOfField(const core::Field& field)
{
    static const std::map<std::string_view, std::string> kNames = {{"baseOffset", "offset"},
                                                                   {"partitionLeaderEpoch", "epoch"},
                                                                   {"magic", "magic"},
                                                                   {"producerId", "producer"},
                                                                   {"producerEpoch", "producer-epoch"},
                                                                   {"baseSequence", "sequence"},
                                                                   {"recordsCount", "records"},
                                                                   {"maxTimestamp", "time"},
                                                                   {"keyLength", "key-size"},
                                                                   {"valueLength", "value-size"},
                                                                   {"headerKey", "header"},
                                                                   {"headerValue", "header"}};
    const auto name = kNames.find(field.spec->name);
    const auto* const number = std::get_if<std::int64_t>(&field.value);
    const auto* const bytes = std::get_if<std::string>(&field.value);
    // A field keeps only the start of long content, and a filter for that would not match.
    const bool hasWholeValue = number != nullptr || (bytes != nullptr && bytes->size() == field.length);
    if (name == kNames.end() || !hasWholeValue) {
        return {};
    }
    return QString::fromStdString(name->second + " = " +
                                  (number != nullptr ? std::to_string(*number) : core::filterLiteral(*bytes)));
}

/// A menu shows what follows a tab at its right edge, where shortcuts stand.
QString withHint(const QString& title, const QString& hint)
{
    constexpr qsizetype kLongestHint = 40;
    const QString shortened = hint.size() > kLongestHint ? hint.left(kLongestHint) + u'…' : hint;
    return hint.isEmpty() ? title : title + u'\t' + shownName(shortened).replace(u'&', QStringLiteral("&&"));
}

ByteSource sourceOfRow(const Unit& unit, const FieldRow& row)
{
    return {unit.file, row.inStream ? unit.stream : nullptr};
}

bool canCopy(const ByteSource& source, ByteSpan span)
{
    return span.length > 0 && span.length <= kMostCopied && span.end() <= source.bytes().size();
}

void addSaveBytes(QMenu& menu, const ViewContext& context, QWidget* panel, const ByteSource& source, ByteSpan span)
{
    const FileSource bytes = [source, span](const FileWriter& write, const core::RunContext&) {
        const core::Result<core::Bytes> read = source.read(span);
        return read ? write(read.value()) : read.error();
    };
    QAction* const action = menu.addAction(BytesPanel::tr("Save These Bytes…"), panel, [=] {
        askToSaveBytes(context, panel, QStringLiteral("bytes-%1.bin").arg(span.from), bytes);
    });
    const std::uint64_t size = source.bytes().size();
    action->setEnabled(span.length > 0 && span.from <= size && span.length <= size - span.from);
}

} // namespace

void BytesPanel::showMenu(const QPoint& position)
{
    const ByteSpan span = hex_->marks().selected;
    if (span.length == 0 || span.from + span.length > source_.bytes().size()) {
        return;
    }

    QMenu* const menu = newPopupMenu(this);
    menu->addAction(tr("Copy as Hex"), this, [this] { copy(CopyForm::Hex); });
    menu->addAction(tr("Copy as Text"), this, [this] { copy(CopyForm::Text); });
    menu->addAction(tr("Copy as C Array"), this, [this] { copy(CopyForm::CArray); });
    menu->addAction(tr("Copy Position"), this, [span] { copyText(QString::number(span.from)); });
    addSaveBytes(*menu, context_, this, source_, span);

    menu->addSeparator();
    // In a search, the prefix "x:" means that hex digits follow.
    QAction* const search = menu->addAction(tr("Find These Bytes in Records"), this, [this, source = source_, span] {
        useBytes(context_, this, source, span, CopyForm::Hex,
                 [this](const QString& hex) { context_.pages.find(QStringLiteral("x:") + hex.simplified()); });
    });
    search->setEnabled(span.length <= kMaxSearchedBytes && context_.document.partition() != nullptr);

    QAction* const addresses =
        menu->addAction(tr("Hexadecimal Addresses"), this, [this](bool on) { hex_->setHexAddresses(on); });
    addresses->setCheckable(true);
    addresses->setChecked(hex_->hasHexAddresses());
    context_.actions.addTo(*menu, {"view.inspector", "edit.pin"});
    menu->popup(hex_->viewport()->mapToGlobal(position));
}

void FieldsPanel::addFilterEntries(QMenu& menu, const FieldRow& row)
{
    // A field of Kafka's format can only become a filter. A key, a value, a header or a field in them has more uses.
    if (!row.named) {
        if (const QString filter = row.field != nullptr ? filterOfField(*row.field) : QString(); !filter.isEmpty()) {
            menu.addAction(withHint(tr("Use as Filter"), filter), this,
                           [this, filter] { context_.pages.filterLog(filter); });
        }
        return;
    }

    const core::RecordField field = *row.named;
    const std::optional<std::string> whole = contentOfRow(row);
    const std::string content = whole.value_or(std::string());
    const QString condition = whole ? QString::fromStdString(core::fieldEqualsFilter(field, content)) : QString();
    menu.addAction(withHint(tr("Use as Filter"), condition), this,
                   [this, field, content] { context_.pages.useAsFilter(field, content); })
        ->setEnabled(!condition.isEmpty());
    menu.addAction(tr("Exclude"), this, [this, field, content] { context_.pages.exclude(field, content); })
        ->setEnabled(!condition.isEmpty());

    if (canCount_) {
        menu.addAction(tr("Count Its Values"), this, [this, field] { context_.pages.countBy(field); });
    }

    const bool hasOwnColumn = field.path.empty(); // the whole key or value
    if (!hasOwnColumn) {
        menu.addAction(tr("Show as Column"), this, [this, field] { context_.pages.showAsColumn(field); });
    }
}

void FieldsPanel::fillMenu(QMenu* menu, const QModelIndex& index)
{
    const FieldRow& row = *model_->rowAt(index);
    menu->clear(); // a table's entries for copying rows make no sense for a field
    addFilterEntries(*menu, row);
    menu->addSeparator();

    menu->addAction(withHint(tr("Copy"), QKeySequence(QKeySequence::Copy).toString(QKeySequence::NativeText)), this,
                    &FieldsPanel::copy);
    const auto* const number = row.field != nullptr ? std::get_if<std::int64_t>(&row.field->value) : nullptr;
    if (number != nullptr) {
        menu->addAction(tr("Copy as Number"), this, [value = *number] { copyText(QString::number(value)); });
    }
    const ByteSource source = sourceOfRow(unit_.unit(), row);
    for (const auto& [title, form] :
         {std::pair(tr("Copy as Hex"), CopyForm::Hex), std::pair(tr("Copy as Text"), CopyForm::Text)}) {
        QAction* const action = menu->addAction(
            title, this, [this, source, span = row.span, as = form] { copyBytes(context_, this, source, span, as); });
        action->setEnabled(canCopy(source, row.span));
    }
    addSaveBytes(*menu, context_, this, source, row.span);

    menu->addSeparator();
    context_.actions.addTo(*menu, {"view.inspector", "edit.pin"});
}

/// A cell shows only the start of long content, but the clipboard gets all of it.
void FieldsPanel::copy()
{
    if (note_->hasFocus() && note_->textCursor().hasSelection()) {
        note_->copy();
        return;
    }
    const QModelIndex current = tree_->currentIndex();
    const FieldRow* const row = model_->rowAt(current);
    if (row == nullptr) {
        return;
    }

    // Copy the first of these that is complete: the decoded content, the stored bytes as text, or the text of the cell.
    const bool isDecodedPayload = row->payload != nullptr && row->payload->tree.root;
    const core::ValueField* const decoded = isDecodedPayload ? &*row->payload->tree.root : row->content;
    // With converted fields, Connect's envelope would contradict its own schema.
    if (decoded != nullptr && !(isDecodedPayload && row->payload->tree.isConnectEnvelope)) {
        const std::optional<std::string> whole =
            decoded->isContainer() ? core::jsonOfValueField(*decoded) : contentOfRow(*row);
        if (whole) {
            copyText(QString::fromStdString(*whole));
            return;
        }
    }
    const ByteSource source = sourceOfRow(unit_.unit(), *row);
    if ((row->content != nullptr || row->payload != nullptr) && canCopy(source, row->span)) {
        copyBytes(context_, this, source, row->span, CopyForm::Text);
        return;
    }
    copyText(current.siblingAtColumn(FieldTreeModel::Value).data().toString());
}

} // namespace ui
