// Exports one table of a sheet, which is the unformatted result of an analysis. The suffix of the chosen file decides
// between CSV and JSON lines. A cell is a plain value (TextArg), a translatable sentence (Text), a fraction
// (SheetShare) or empty. Numbers are written raw and column titles in English, while `Wording` puts sentences into the
// window's language.

#include "ui/analysis/sheet_export.h"

#include <QCoreApplication>

#include "core/report/text/csv.h"
#include "core/report/text/json_writer.h"
#include "ui/document/document.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// Only a context for translations.
class SheetExport {
    Q_DECLARE_TR_FUNCTIONS(ui::SheetExport)
};

struct ExportedCell {
    std::string text = {};
    bool number = false;
};

ExportedCell exportedCell(const core::SheetCell& cell, const Wording& wording)
{
    using Kind = core::TextArg::Kind;
    if (const auto* value = std::get_if<core::TextArg>(&cell)) {
        if (value->kind == Kind::Time) {
            return {core::englishTime(value->number)};
        }
        const bool number = value->kind < Kind::Hex32; // a CRC, a name and words are exported as text
        return {number ? std::to_string(value->number) : wording.text(*value).toStdString(), number};
    }
    if (const auto* share = std::get_if<core::SheetShare>(&cell)) {
        return {QString::number(share->fraction).toStdString(), true};
    }
    const auto* text = std::get_if<core::Text>(&cell);
    return {text != nullptr ? wording.text(*text).toStdString() : std::string()};
}

std::string tableAsCsv(const core::SheetTable& table, const Wording& wording)
{
    std::string out = "\xEF\xBB\xBF"; // or Excel does not read it as UTF-8
    for (const char* title : table.columns) {
        out.append(core::csvText(title)).push_back(',');
    }
    out.back() = '\n';
    for (const core::SheetRow& row : table.rows) {
        for (const core::SheetCell& cell : row.cells) {
            const ExportedCell value = exportedCell(cell, wording);
            out.append(value.number ? value.text : core::csvText(value.text)).push_back(',');
        }
        out.back() = '\n';
    }
    return out;
}

std::string tableAsJsonLines(const core::SheetTable& table, const Wording& wording)
{
    std::string out;
    for (const core::SheetRow& row : table.rows) {
        std::string line;
        core::JsonWriter json(line);
        json.beginObject();
        for (std::size_t column = 0; column < table.columns.size(); ++column) {
            const ExportedCell value = exportedCell(row.cells[column], wording);
            json.key(table.columns[column]);
            if (value.number) {
                json.raw(value.text);
            } else {
                json.value(value.text);
            }
        }
        json.endObject();
        out.append(line).push_back('\n');
    }
    return out;
}

} // namespace

void exportSheetTable(const ViewContext& context, core::SheetTable table, QWidget* parent)
{
    // A table keeps a limited number of rows, and only counts the rest in `omitted`.
    const auto shared = std::make_shared<const core::SheetTable>(std::move(table));
    askForExportFile(
        parent, SheetExport::tr("Export table"), context.document.title() + u'-' + QLatin1String(shared->id),
        [context, shared](const QString& file) {
            const auto text = file.endsWith(u".csv", Qt::CaseInsensitive) ? tableAsCsv : tableAsJsonLines;
            exportText(
                context, file, SheetExport::tr("Export table"),
                [text, shared, wording = Wording::ofWindow()] { return text(*shared, wording); },
                shared->omitted > 0
                    ? SheetExport::tr("The table is too long to list in full. Only the listed rows were exported.")
                    : QString());
        });
}

} // namespace ui
