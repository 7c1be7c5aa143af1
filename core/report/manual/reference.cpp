// Each directive is expanded in two ways. withReference() makes the text that the program shows: translated, and with a
// section for each finding and message, so that each can be looked up. withStoredReference() makes the compact English
// tables that are kept in the Markdown files, between kGeneratedStart and kGeneratedEnd.

#include "core/report/manual/reference.h"

#include <fmt/format.h>
#include <map>
#include <set>

#include "core/base/pieces.h"
#include "core/case/log_messages/patterns.h"
#include "core/format/batch_layout.h"
#include "core/format/control_layout.h"
#include "core/format/index_layout.h"
#include "core/format/text_layout.h"
#include "core/report/listings/field_rows.h"
#include "core/report/ticket/markup.h"

namespace core {

namespace {

/// Adds the fields and those nested in them, each name only once.
void addControlFields(std::vector<FieldSpec>& out, std::span<const FlexField> fields)
{
    for (const FlexField& field : fields) {
        if (std::ranges::count(out, std::string_view(field.spec.name), &FieldSpec::name) == 0) {
            out.push_back(field.spec);
        }
        addControlFields(out, field.items);
    }
}

/// The fields for "<!-- fields: NAME -->"; empty for an unknown name.
std::span<const FieldSpec> fieldTable(std::string_view name)
{
    static const std::vector<FieldSpec> control = [] {
        std::vector<FieldSpec> fields;
        for (const ControlRecordSpec& record : kControlRecords) {
            addControlFields(fields, record.message);
        }
        return fields;
    }();

    static const std::map<std::string_view, std::span<const FieldSpec>> tables = {
        {"batch", kBatchV2},
        {"record", kRecord},
        {"header", kRecordHeader},
        {"message", kMessageV1},
        {"control key", kControlKey},
        {"transaction marker", kTransactionMarker},
        {"KRaft control records", control},
        {"offset index", kOffsetIndexEntry},
        {"time index", kTimeIndexEntry},
        {"transaction index", kTxnIndexEntry},
        {"snapshot header", kSnapshotHeader},
        {"snapshot entry", kSnapshotEntry},
        {"checkpoint", kCheckpointFrame},
        {"offset checkpoint", kOffsetCheckpointLine},
        {"leader epochs", kLeaderEpochLine},
        {"partition.metadata", kPartitionMetadataLines},
        {"meta.properties", kMetaPropertiesLines},
        {"JSON files", kJsonMembers},
    };

    const auto found = tables.find(name);
    return found == tables.end() ? std::span<const FieldSpec>() : found->second;
}

/// "requiredSettings" becomes "REQUIRED_SETTINGS".
std::string placeholderName(std::string_view key)
{
    std::string name;
    for (const char letter : key) {
        name += letter >= 'A' && letter <= 'Z' ? "_" : "";
        name += letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
    }
    return name;
}

/// A text of the catalogue, with a name in capitals for each placeholder, since there is no finding to fill it in.
/// Empty if the text is only a placeholder.
std::string catalogueText(const char* source, const Translate& translate)
{
    const std::string_view words = source == nullptr ? "" : source;
    if (words.empty() || (words.starts_with('{') && words.find('}') == words.size() - 1)) {
        return {};
    }
    Text text = sentence(source);
    for (std::size_t open = words.find('{'); open != std::string_view::npos; open = words.find('{', open + 1)) {
        const std::string_view key = words.substr(open + 1, words.find('}', open) - open - 1);
        text.args.append({TextArg{TextArg::Kind::Words, 0, placeholderName(key), key}});
    }
    return markdownEscaped(translate(text));
}

std::string catalogueParagraph(const char* label, const char* source, const Translate& translate)
{
    return labelled(catalogueText(label, translate), catalogueText(source, translate));
}

std::string fieldsMarkdown(std::span<const FieldSpec> fields, const Translate& translate)
{
    std::string out =
        fmt::format("| {} | {} | {} |\n|---|---|---|\n", catalogueText(TR("Field"), translate),
                    catalogueText(TR("Type @ position"), translate), catalogueText(TR("Meaning"), translate));
    for (const FieldSpec& field : fields) {
        out += fmt::format("| `{}` | {}{} | {} |\n", field.name, fieldTypeName(field.type),
                           field.at == kAfterPrevious ? "" : fmt::format(" @{}", field.at),
                           catalogueText(field.doc, translate));
    }
    return out;
}

std::string findingMarkdown(const CheckRow& row, const Translate& translate)
{
    std::string out = fmt::format("### {}\n\n", row.info.id);
    out += catalogueParagraph(row.info.title, row.info.meaning, translate);
    out += catalogueParagraph(TR("Likely cause"), row.text.cause, translate);
    out += catalogueParagraph(TR("What the broker does"), row.text.inService, translate);
    out += catalogueParagraph(TR("Usual fix"), row.text.fix.how, translate);
    out += catalogueParagraph(TR("Cost of the fix"), row.text.fix.loses, translate);
    return out;
}

std::string messagesMarkdown(const Translate& translate)
{
    std::string out;
    for (const LogMessage* message : logMessages()) {
        out += fmt::format("### {}\n<!-- names: {} -->\n\n", catalogueText(message->title, translate), message->id);
        for (const std::string_view pattern : message->patterns) {
            out += fmt::format("- {}\n", markdownEscaped(withoutLabels(pattern)));
        }
        out += "\n" + messageMarkdown(*message, sentence(message->fix), translate);
    }
    return out;
}

/// Boxes in the order of the bytes, with their positions as far as those are fixed.
std::string byteLayout(std::span<const FieldSpec> fields)
{
    constexpr std::size_t kColumns = 90;
    std::string out;

    // The lines of one row of boxes.
    struct BoxRow {
        std::string positions = {};
        std::string border = {};
        std::string names = {};
        std::string sizes = {};
    };
    BoxRow row;
    const auto endRow = [&] {
        row.positions.erase(row.positions.find_last_not_of(' ') + 1);
        if (!row.positions.empty()) {
            out += row.positions + "\n";
        }
        out += fmt::format("{0}+\n{1}|\n{2}|\n{0}+\n", row.border, row.names, row.sizes);
        row = {};
    };

    std::int64_t next = 0; // -1 after a field of variable size
    for (const FieldSpec& field : fields) {
        const auto bytes = static_cast<std::int64_t>(fixedSize(field.type));
        const std::int64_t at = field.at == kAfterPrevious ? next : field.at;
        const std::string size = bytes > 0 ? fmt::format("{} B", bytes) : "varies";
        const std::size_t width = std::max(std::string_view(field.name).size(), size.size()) + 2;
        if (row.border.size() + width + 2 > kColumns) {
            endRow();
        }
        row.positions += fmt::format("{:{}}", at < 0 ? "" : std::to_string(at), width + 1);
        row.border += "+" + std::string(width, '-');
        row.names += fmt::format("| {:{}}", field.name, width - 1);
        row.sizes += fmt::format("| {:{}}", size, width - 1);
        next = at < 0 || bytes == 0 ? -1 : at + bytes;
    }
    endRow();
    return "```text\n" + out + "```\n\n";
}

/// The findings for "<!-- findings: SECTION -->", each only once in a page. The section "remaining" gets those whose
/// own section has no directive in the page.
std::vector<const CheckRow*> findingsUnder(std::string_view section, std::string_view page,
                                           std::set<std::string_view>& listed)
{
    std::vector<const CheckRow*> rows;
    for (const CheckInfo& check : allChecks()) {
        const bool remains =
            section == "remaining" && page.find(fmt::format("findings: {} ", check.section)) == std::string_view::npos;
        if ((section == check.section || remains) && listed.insert(check.id).second) {
            rows.push_back(&checkRow(check.id));
        }
    }
    return rows;
}

std::string findingsTable(const std::vector<const CheckRow*>& rows)
{
    std::string out = rows.empty() ? "" : "| Finding | Meaning | Usual fix |\n|---|---|---|\n";
    for (const CheckRow* const row : rows) {
        const std::string fix = catalogueText(row->text.fix.how, inEnglish);
        const char* const noFix =
            row->text.effect == BrokerEffect::Normal ? "Normal; nothing to do." : "Depends on the case.";
        out += fmt::format("| `{}` | **{}.** {} | {} |\n", row->info.id, catalogueText(row->info.title, inEnglish),
                           catalogueText(row->info.meaning, inEnglish), fix.empty() ? noFix : fix);
    }
    return out;
}

std::string messagesTable()
{
    std::string out = "| Message | Kafka versions | Meaning | Fix |\n|---|---|---|---|\n";
    for (const LogMessage* message : logMessages()) {
        const std::string_view pattern = message->patterns.size() == 0 ? "" : *message->patterns.begin();
        out += fmt::format("| {} | {} | **{}.** {} | {} |\n", markdownEscaped(withoutLabels(pattern)),
                           message->versions, catalogueText(message->title, inEnglish),
                           catalogueText(message->meaning, inEnglish), catalogueText(message->fix, inEnglish));
    }
    return out;
}

bool asksForTable(std::string_view line)
{
    return directiveArgument(line, "fields") || directiveArgument(line, "findings") ||
           directiveArgument(line, "messages");
}

/// The lines of a page without the stored tables of its directives. Other generated parts, such as the output of a
/// command, cannot be made again here, so they stay.
std::vector<std::string_view> writtenLines(std::string_view markdown)
{
    std::vector<std::string_view> lines;
    bool generated = false;
    for (const std::string_view line : piecesOf(markdown, "\n")) {
        generated = generated || (line == kGeneratedStart && !lines.empty() && asksForTable(lines.back()));
        if (!generated) {
            lines.push_back(line);
        }
        generated = generated && line != kGeneratedEnd;
    }
    return lines;
}

} // namespace

std::optional<std::string_view> directiveArgument(std::string_view line, std::string_view name)
{
    if (!line.starts_with("<!-- ") || !line.ends_with("-->")) {
        return std::nullopt;
    }
    // Drop the five characters of "<!-- " and the three of "-->".
    const auto pieces = piecesOf(line.substr(5, line.size() - 8), ":");
    return pieces.size() == 2 && pieces[0] == name ? std::optional(withoutBlanks(pieces[1])) : std::nullopt;
}

std::string labelled(std::string_view label, std::string_view markdown)
{
    const auto endsInChinese = [](std::string_view text) { return !text.empty() && (text.back() & 0x80) != 0; };
    // No blank follows the Chinese colon, and Markdown does not end bold text between a punctuation mark and a letter.
    // So that colon stays outside the bold label.
    const bool chinese = endsInChinese(label) || markdown.ends_with("。");
    if (markdown.empty()) {
        return {};
    }
    return chinese ? fmt::format("**{}**：{}\n\n", label, markdown) : fmt::format("**{}:** {}\n\n", label, markdown);
}

std::string messageMarkdown(const LogMessage& message, const Text& fix, const Translate& translate)
{
    return catalogueText(message.meaning, translate) + "\n\n" +
           labelled(catalogueText(TR("Kafka versions"), translate), message.versions) +
           labelled(catalogueText(TR("Fix"), translate), markdownEscaped(translate(fix)));
}

std::string withReference(std::string_view markdown, const Translate& translate)
{
    std::string out;
    std::set<std::string_view> listed;
    for (const std::string_view line : writtenLines(markdown)) {
        if (const auto table = directiveArgument(line, "fields"); table && !fieldTable(*table).empty()) {
            out += fieldsMarkdown(fieldTable(*table), translate);
        } else if (const auto section = directiveArgument(line, "findings")) {
            for (const CheckRow* const row : findingsUnder(*section, markdown, listed)) {
                out += findingMarkdown(*row, translate);
            }
        } else if (directiveArgument(line, "messages")) {
            out += messagesMarkdown(translate);
        } else if (line != kGeneratedStart && line != kGeneratedEnd &&
                   !line.starts_with("![")) { // no built-in pictures
            out.append(line).append("\n");
        }
    }
    return out;
}

std::string withStoredReference(std::string_view markdown)
{
    const std::set<std::string_view> notBinary = {
        "KRaft control records", "checkpoint",      "offset checkpoint", "leader epochs",
        "partition.metadata",    "meta.properties", "JSON files"};
    std::string out;
    std::set<std::string_view> listed;
    for (const std::string_view line : writtenLines(markdown)) {
        std::string table;
        if (const auto name = directiveArgument(line, "fields"); name && !fieldTable(*name).empty()) {
            table = (notBinary.contains(*name) ? "" : byteLayout(fieldTable(*name))) +
                    fieldsMarkdown(fieldTable(*name), inEnglish);
        } else if (const auto section = directiveArgument(line, "findings")) {
            table = findingsTable(findingsUnder(*section, markdown, listed));
        } else if (directiveArgument(line, "messages")) {
            table = messagesTable();
        }
        out.append(line).append("\n");
        out += table.empty() ? "" : fmt::format("{}\n\n{}\n{}\n", kGeneratedStart, table, kGeneratedEnd);
    }
    return out;
}

} // namespace core
