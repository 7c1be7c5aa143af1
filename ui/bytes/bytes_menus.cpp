// The context menus of the Bytes and Fields panels.

#include <QMenu>

#include <map>

#include "core/query/find_query.h"
#include "ui/bytes/bytes_panel.h"
#include "ui/bytes/fields_panel.h"
#include "ui/document/export_file.h"
#include "ui/look/item_menu.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

constexpr std::uint64_t kMaxSearchedBytes = 1024;

/// Empty if filters have no such field.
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
                                                                   {"key", "key"},
                                                                   {"value", "value"},
                                                                   {"headerKey", "header"},
                                                                   {"headerValue", "header"}};
    const auto name = kNames.find(field.spec->name);
    const auto* const number = std::get_if<std::int64_t>(&field.value);
    const auto* const bytes = std::get_if<std::string>(&field.value);
    if (name == kNames.end() || (number == nullptr && (bytes == nullptr || bytes->size() != field.length))) {
        return {};
    }
    return QString::fromStdString(name->second + " = " +
                                  (number != nullptr ? std::to_string(*number) : core::filterLiteral(*bytes)));
}

void addSaveBytes(QMenu& menu, const ViewContext& context, QWidget* panel, const ByteSource& source, ByteSpan span)
{
    const FileSource bytes = [source, span](const FileWriter& write, const core::RunContext&) {
        return write(source.bytes().subspan(span.from, span.length));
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
    QAction* const search = menu->addAction(tr("Find These Bytes in Records"), this, [this, source = source_, span] {
        context_.pages.find(QStringLiteral("x:") +
                            copiedBytes(source.bytes().subspan(span.from, span.length), CopyForm::Hex).simplified());
    });
    search->setEnabled(span.length <= kMaxSearchedBytes && context_.document.partition() != nullptr);
    context_.actions.addTo(*menu, {"view.inspector", "edit.bookmark"});
    menu->popup(hex_->viewport()->mapToGlobal(position));
}

void FieldsPanel::fillMenu(QMenu* menu, const QModelIndex& index)
{
    const core::Field& field = *model_->field(index);
    if (const auto* const number = std::get_if<std::int64_t>(&field.value)) {
        menu->addAction(tr("Copy as Number"), this, [value = *number] { copyText(QString::number(value)); });
    }
    const ByteSource source{unit_.unit().file, isStreamShown() ? unit_.unit().stream : nullptr};
    for (const auto& [title, form] :
         {std::pair(tr("Copy as Hex"), CopyForm::Hex), std::pair(tr("Copy as Text"), CopyForm::Text)}) {
        QAction* const action =
            menu->addAction(title, this, [this, source, span = ByteSpan{field.pos, field.length}, as = form] {
                copyBytes(context_.document, this, source, span, as);
            });
        action->setEnabled(field.length <= kMostCopied && field.end() <= source.bytes().size());
    }
    addSaveBytes(*menu, context_, this, source, {field.pos, field.length});
    menu->addSeparator();
    if (const QString filter = filterOfField(field); !filter.isEmpty()) {
        menu->addAction(tr("Filter by This Value"), this, [this, filter] { context_.pages.filterLog(filter); });
    }
    context_.actions.addTo(*menu, {"view.inspector", "edit.bookmark"});
}

} // namespace ui
