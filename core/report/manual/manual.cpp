// The manual is a flat list of sections, one for each heading, page after page. A section is known by several names:
// its link, its heading, a citation such as "indexes 1.1", and those of a "<!-- names: ... -->" line.
//
// find() returns the first of these that gives anything:
//   1. sections with that name, or else table rows with it in their first cell, in the reader's language;
//   2. the same in the other language;
//   3. for a link with an unknown anchor, the link's page.
//
// explain() asks the glossary before that, because someone who types a word wants its meaning and not a whole page.

#include "core/report/manual/manual.h"

#include <algorithm>
#include <set>

#include "core/base/pieces.h"
#include "core/case/log_messages/log_messages.h"
#include "core/report/manual/pages.h"
#include "core/report/manual/reference.h"

namespace core {

namespace {

/// The form in which names are compared: in lower case, with blanks for hyphens, and without Markdown's marks.
std::string lookupKey(std::string_view name)
{
    std::string key;
    for (const char c : withoutBlanks(name)) {
        if (c >= 'A' && c <= 'Z') {
            key += static_cast<char>(c - 'A' + 'a');
        } else if (c != '`' && c != '\\') {
            key += c == '-' ? ' ' : c;
        }
    }
    return key;
}

/// Anything beyond ASCII counts, since the manual has only these two languages.
bool hasChinese(std::string_view text)
{
    return std::ranges::any_of(text, [](char c) { return (c & 0x80) != 0; });
}

/// The anchor of a heading as Git hosts derive it, so that links also work in the repository.
std::string anchorOf(std::string_view heading)
{
    std::string anchor = lookupKey(heading);
    std::erase_if(anchor, [](char c) { return std::string_view(".,:;'\"()/?+").find(c) != std::string_view::npos; });
    for (const std::string_view mark : {"，", "。", "：", "；", "、", "（", "）", "“", "”", "？"}) {
        for (std::size_t at = 0; (at = anchor.find(mark, at)) != std::string::npos;) {
            anchor.erase(at, mark.size());
        }
    }
    std::ranges::replace(anchor, ' ', '-');
    return anchor;
}

/// The key under which the manual explains a file name or path: its kind, or its suffix such as .swap or -delete. Empty
/// if it is not one of Kafka's.
std::string fileKey(std::string_view path)
{
    const std::string_view name = path.substr(path.rfind('/') + 1);
    if (path.find(' ') != std::string_view::npos && !path.starts_with('/')) {
        return {}; // an unknown log line can end in a path
    }
    if (const auto dir = parsePartitionDirName(name); dir && dir->state != PartitionDirState::Live) {
        return lookupKey(name.substr(name.rfind('-')));
    }
    if (!isKafkaFileName(name)) {
        return {};
    }
    const FileName parsed = parseFileName(name);
    return lookupKey(parsed.state == FileState::Live ? kindName(parsed.kind) : name.substr(name.rfind('.')));
}

bool isInGlossary(const ManualEntry& entry)
{
    return entry.link.starts_with("glossary.");
}

std::string linkToEntry(const ManualEntry& entry)
{
    return "[" + entry.title + "](" + entry.link + ")";
}

/// About a screen of a terminal.
bool fitsOneScreen(const ManualEntry& entry)
{
    constexpr std::size_t kScreenBytes = 2'000;
    return entry.markdown.size() <= kScreenBytes;
}

/// Whether `key` asks for this very place: by its link, by a citation such as "indexes 1.1", or by the page's name.
bool isAddressOf(const ManualEntry& entry, const std::string& key)
{
    const std::string page = lookupKey(entry.link.substr(0, entry.link.find('.')));
    const std::size_t digit = key.find_first_of("0123456789");
    const bool isCitation = digit != std::string::npos && digit > 0 && key[digit - 1] == ' ';
    return isCitation || key == page || key == page + ".zh_cn" || key.find(".md") != std::string::npos;
}

/// Whether the first cell of a table row is the key, or lists it among its comma-separated names. The commas of a
/// phrase such as "A wrong index, checkpoint or name" separate no names.
bool cellHasName(std::string_view cell, const std::string& key, bool inGlossary)
{
    const auto isName = [](std::string_view piece) {
        const std::string_view name = withoutBlanks(piece);
        return name.starts_with('`') || name.find(' ') == std::string_view::npos;
    };
    const auto pieces = piecesOf(cell, ",");
    const bool listsNames = inGlossary || (!pieces.empty() && isName(pieces.front()));
    return lookupKey(cell) == key || (listsNames && std::ranges::count(pieces, key, lookupKey) > 0);
}

/// A row of a table in `section` as an entry of its own.
ManualEntry entryOfRow(const ManualEntry& section, const std::vector<std::string_view>& header,
                       const std::vector<std::string_view>& cells)
{
    const std::string name(withoutBlanks(cells[0]));
    if (isInGlossary(section)) {
        return {section.link, name, "### " + name + "\n\n" + std::string(withoutBlanks(cells.at(1))) + "\n\n"};
    }

    // Away from its table, a plain word needs the title of its column: "Exit code: 3".
    std::string text = "### ";
    if (const std::string_view column = withoutBlanks(header[0]); !name.starts_with('`') && !column.empty()) {
        text.append(column).append(hasChinese(column) ? "：" : ": ");
    }
    text += name + "\n\n";

    for (std::size_t i = 1; i < std::min(cells.size(), header.size()); ++i) {
        text += labelled(withoutBlanks(header[i]), withoutBlanks(cells[i]));
    }
    return {section.link, name, text + linkToEntry(section) + "\n\n"};
}

/// Adds an entry for each table row that has the key as a name.
void addTableRows(std::vector<ManualEntry>& found, const ManualEntry& section, const std::string& key)
{
    std::vector<std::string_view> header;
    for (const std::string_view line : piecesOf(section.markdown, "\n")) {
        const auto cells = piecesOf(line.starts_with('|') ? line.substr(1) : std::string_view(), "|");
        if (cells.empty() || header.empty()) { // a table ends, or begins with its header
            header = cells;
        } else if (cellHasName(cells[0], key, isInGlossary(section))) {
            found.push_back(entryOfRow(section, header, cells));
        }
    }
}

/// The cells of a table row; at least one. An escaped '|' does not end a cell.
std::vector<std::string> tableCells(std::string_view row)
{
    std::vector<std::string> cells;
    std::size_t start = 1;
    for (std::size_t i = 1; i < row.size(); ++i) {
        if (row[i] == '|' && row[i - 1] != '\\') {
            cells.emplace_back(withoutBlanks(row.substr(start, i - start)));
            start = i + 1;
        }
    }
    cells.resize(std::max<std::size_t>(cells.size(), 1));
    return cells;
}

/// Appends the line without escapes, entities and bold marks. "[text](link)" becomes "text (link)". Code spans stay as
/// they are.
void appendPlainLine(std::string& out, std::string_view line)
{
    bool code = false;
    while (!line.empty()) {
        std::size_t used = 1;
        code = code != (line[0] == '`');
        const bool opensLink = line[0] == '[' && line.find("](") != std::string_view::npos;
        if (code) {
            out += line[0];
        } else if (line[0] == '\\' && line.size() > 1) {
            out += line[used++];
        } else if (line.starts_with("&lt;") || line.starts_with("&amp;")) {
            out += line[1] == 'l' ? '<' : '&';
            used = line.find(';') + 1;
        } else if (line.starts_with("**")) {
            used = 2;
        } else if (!opensLink) {
            out += line.starts_with("](") ? ' ' : line[0];
        }
        line.remove_prefix(used);
    }
}

} // namespace

Manual::Manual(const Translate& translate, bool chinese)
    : chinese_(chinese)
    , readMore_(translate(sentence(TR("More in the manual:"))) + "\n\n")
{
    for (const ManualPage& page : manualPages()) {
        addPage(page.name, withReference(page.markdown, translate));
    }
    pairTranslations();
}

/// Links each English section to its Chinese one, which also gets its names. A page is paired only if both versions
/// have the same sequence of heading levels.
void Manual::pairTranslations()
{
    const auto pageAt = [this](std::size_t top) {
        std::size_t end = top + 1;
        while (end < sections_.size() && sections_[end].level > 1) {
            ++end;
        }
        return std::span(sections_).subspan(top, end - top);
    };

    for (std::size_t top = 0; top < sections_.size(); ++top) {
        const std::string& link = sections_[top].entry.link;
        // The Chinese README is a quick start, which links to the English contents.
        if (sections_[top].level > 1 || !sections_[top].isChinese() || link.starts_with("README")) {
            continue;
        }
        const auto original = std::ranges::find(sections_, link.substr(0, link.find(".zh_CN")) + ".md",
                                                [](const Section& each) { return each.entry.link; });
        if (original == sections_.end()) {
            continue;
        }

        const std::span<Section> english = pageAt(static_cast<std::size_t>(original - sections_.begin()));
        const std::span<Section> chinese = pageAt(top);
        const bool inStep = std::ranges::equal(english, chinese, {}, &Section::level, &Section::level);
        for (std::size_t i = 0; inStep && i < english.size(); ++i) {
            english[i].translation = top + i;
            chinese[i].names.insert(chinese[i].names.end(), english[i].names.begin(), english[i].names.end());
        }
    }
}

void Manual::addPage(const std::string& name, std::string_view markdown)
{
    const std::size_t top = sections_.size();
    const std::string file = name + ".md";
    sections_.push_back({{file, name, {}}, 1, {lookupKey(name), lookupKey(file)}});
    // A Chinese page is also found by the name of the English one.
    if (name.ends_with(".zh_CN")) {
        sections_.back().names.push_back(lookupKey(name.substr(0, name.rfind('.'))));
    }

    bool fenced = false;
    for (const std::string_view line : piecesOf(markdown, "\n")) {
        fenced = fenced != line.starts_with("```");
        if (const auto names = directiveArgument(line, "names")) {
            for (const std::string_view each : piecesOf(*names, ",")) {
                sections_.back().names.push_back(lookupKey(each));
            }
            continue;
        }
        const std::size_t level = line.find_first_not_of('#');
        if (!fenced && level > 0 && level < line.size()) {
            addHeading(top, std::string(withoutBlanks(line.substr(level))), level);
        }
        sections_.back().entry.markdown.append(line).append("\n");
    }
}

/// `top` is the section of the page itself, which a heading of level 1 only names.
void Manual::addHeading(std::size_t top, const std::string& title, std::size_t level)
{
    if (level > 1) {
        const std::string link = sections_[top].entry.link + "#" + anchorOf(title);
        sections_.push_back({{link, {}, {}}, level, {lookupKey(link)}});
    }
    Section& section = sections_.back();
    section.entry.title = title;

    // "1.1 Entries" is found as "Entries", and as "1.1" after any name of the page.
    const bool numbered = level > 1 && title[0] >= '0' && title[0] <= '9';
    const std::size_t space = numbered ? std::min(title.find(' '), title.size()) : 0;
    section.names.push_back(lookupKey(title.substr(space)));
    for (std::size_t i = 0; numbered && i < sections_[top].names.size(); ++i) {
        section.names.push_back(sections_[top].names[i] + " " + title.substr(0, space));
    }
}

ManualEntry Manual::withSubsections(std::size_t index) const
{
    ManualEntry entry = sections_[index].entry;
    for (std::size_t i = index + 1; i < sections_.size() && sections_[i].level > sections_[index].level; ++i) {
        entry.markdown += sections_[i].entry.markdown;
    }
    return entry;
}

std::vector<ManualEntry> Manual::find(std::string_view what) const
{
    for (const bool chinese : {chinese_, !chinese_}) {
        if (std::vector<ManualEntry> found = findIn(what, chinese); !found.empty()) {
            return found;
        }
    }

    const std::size_t anchor = what.find(".md#");
    return anchor != std::string_view::npos ? find(what.substr(0, anchor + 3)) : std::vector<ManualEntry>();
}

std::vector<ManualEntry> Manual::findIn(std::string_view what, bool chinese) const
{
    const auto isInLanguage = [&](const Section& section) { return section.isChinese() == chinese; };
    std::vector<ManualEntry> found;
    // `what` is tried as a name first, and only then as a Kafka file, such as 00000000000000000000.index.
    for (const std::string& key : {lookupKey(what), fileKey(what)}) {
        if (key.empty() || !found.empty()) {
            break;
        }
        for (std::size_t i = 0; i < sections_.size(); ++i) {
            if (isInLanguage(sections_[i]) && std::ranges::count(sections_[i].names, key) > 0) {
                found.push_back(withSubsections(i));
            }
        }
        if (found.empty()) {
            for (const Section& section : sections_) {
                if (isInLanguage(section)) {
                    addTableRows(found, section.entry, key);
                }
            }
        }
    }
    return found;
}

std::vector<ManualEntry> Manual::explain(std::string_view what) const
{
    const std::string key = lookupKey(what);
    std::vector<ManualEntry> found = find(what);
    if (std::ranges::any_of(found, [&](const ManualEntry& entry) { return isAddressOf(entry, key); })) {
        return found;
    }

    std::optional<ManualEntry> definition = definitionOf(key);
    for (const std::string_view plural : {"s", "es"}) {
        if (!definition && key.ends_with(plural)) {
            definition = definitionOf(key.substr(0, key.size() - plural.size()));
        }
    }
    if (definition) {
        return withFurtherReading(std::move(*definition), found);
    }

    for (ManualEntry& entry : found) {
        if (!fitsOneScreen(entry)) {
            entry = outlineOf(entry);
        }
    }
    return found;
}

/// The end for a table row, which has the link of its section but a title of its own.
std::vector<Manual::Section>::const_iterator Manual::sectionOf(const ManualEntry& entry) const
{
    return std::ranges::find_if(sections_, [&](const Section& section) {
        return section.entry.link == entry.link && section.entry.title == entry.title;
    });
}

/// The Chinese glossary also knows every English term.
std::optional<ManualEntry> Manual::definitionOf(const std::string& key) const
{
    const bool chinese = chinese_ || hasChinese(key);
    std::vector<ManualEntry> rows;
    for (const Section& section : sections_) {
        if (isInGlossary(section.entry) && section.isChinese() == chinese) {
            addTableRows(rows, section.entry, key);
        }
    }
    return rows.empty() ? std::nullopt : std::optional(rows.front());
}

/// The definition with links to the sections of the same name. A field, command, finding or message of that name
/// follows in full.
std::vector<ManualEntry> Manual::withFurtherReading(ManualEntry definition, const std::vector<ManualEntry>& found) const
{
    std::vector<ManualEntry> entries;
    std::string links;
    for (const ManualEntry& entry : found) {
        const bool isSection = sectionOf(entry) != sections_.end();
        const bool isCodeRow = !isSection && entry.title.starts_with('`') && !isInGlossary(entry);
        const bool isInCatalogue = entry.link.starts_with("findings.md#") || entry.link.starts_with("log-messages.md#");
        const bool isNamedById = isSection && isInCatalogue && fitsOneScreen(entry);
        const bool isLinked = definition.markdown.find("(" + entry.link + ")") != std::string::npos;
        if (isCodeRow || isNamedById) {
            entries.push_back(entry);
        } else if (isSection && !isLinked) {
            links += "- " + linkToEntry(entry) + "\n";
        }
    }

    if (!links.empty()) {
        definition.markdown += readMore_ + links + "\n";
    }
    entries.insert(entries.begin(), std::move(definition));
    return entries;
}

/// The opening text of a section, with links in place of its subsections. Any other entry stays as it is.
ManualEntry Manual::outlineOf(const ManualEntry& entry) const
{
    const auto top = sectionOf(entry);
    if (top == sections_.end()) {
        return entry;
    }

    std::string links;
    for (auto below = std::next(top); below != sections_.end() && below->level > top->level; ++below) {
        if (below->level == top->level + 1) {
            links += "- " + linkToEntry(below->entry) + "\n";
        }
    }
    return links.empty() ? entry : ManualEntry{entry.link, entry.title, top->entry.markdown + readMore_ + links + "\n"};
}

std::vector<ManualEntry> Manual::search(std::string_view words) const
{
    const std::string key = lookupKey(words);
    const auto wanted = piecesOf(key, " ");
    const auto hasAll = [&](const std::string& text) {
        return std::ranges::all_of(wanted, [folded = lookupKey(text)](std::string_view word) {
            return folded.find(word) != std::string::npos;
        });
    };

    std::vector<ManualEntry> inTitle;
    std::vector<ManualEntry> inText;
    std::set<const Section*> listed;
    // An English reader gets Chinese pages only for Chinese words.
    const bool chinese = chinese_ || hasChinese(key);
    for (const Section& section : sections_) {
        const Section& shown = chinese && section.translation ? sections_[*section.translation] : section;
        const bool isSearched = !wanted.empty() && (chinese || !section.isChinese());
        if (isSearched && hasAll(section.entry.markdown) && listed.insert(&shown).second) {
            const bool matchesTitle = hasAll(section.entry.title) || hasAll(shown.entry.title);
            (matchesTitle ? inTitle : inText).push_back(shown.entry);
        }
    }
    inTitle.insert(inTitle.end(), inText.begin(), inText.end());
    return inTitle;
}

std::string withStackedTables(std::string_view markdown)
{
    std::string out;
    std::vector<std::string> header;
    for (const std::string_view line : piecesOf(markdown, "\n")) {
        if (!line.starts_with('|')) {
            header.clear();
            out.append(line).append("\n");
        } else if (header.empty()) {
            header = tableCells(line);
        } else if (line.find_first_not_of("|-: ") != std::string_view::npos) { // not the rule below the header
            const std::vector<std::string> cells = tableCells(line);
            out += "#### " + cells.front() + "\n\n";
            for (std::size_t i = 1; i < std::min(cells.size(), header.size()); ++i) {
                // With only two columns, the one paragraph needs no label.
                out += header.size() > 2 && !cells[i].empty() ? "*" + header[i] + "*: " : "";
                out += cells[i] + "\n\n";
            }
        }
    }
    return out;
}

std::string terminalText(std::string_view markdown)
{
    std::string out;
    bool fenced = false;
    for (const std::string_view line : piecesOf(markdown, "\n")) {
        if (line.starts_with("```")) {
            fenced = !fenced;
        } else if (fenced) {
            out.append("    ").append(line).append("\n");
        } else if (!line.empty() || !out.ends_with("\n\n")) {
            appendPlainLine(out, line);
            out += '\n';
        }
    }
    return out;
}

} // namespace core
