#pragma once
// The manual: the pages of resources/docs, split at their headings, with the generated reference filled in.
// PAGE.zh_CN.md translates PAGE.md heading by heading, so every link to the English page has a Chinese target.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/diagnosis/incidents/verdict.h"

namespace core {

struct ManualEntry {
    std::string link; // "indexes.md#5-lookups"; a whole page has no anchor
    std::string title;
    std::string markdown;
};

class Manual {
public:
    /// The generated reference is translated. With `chinese`, find() and search() prefer the Chinese pages.
    explicit Manual(const Translate& translate = inEnglish, bool chinese = false);

    /// The entries for a link, a citation such as "indexes 1.1", a heading, or a finding id, file name, field, setting
    /// or term. Names must match in full, apart from case and hyphens.
    std::vector<ManualEntry> find(std::string_view what) const;
    /// The answer to what a person has typed. A term of the glossary gets its definition first. Long entries of find()
    /// give way to links, unless `what` is a link, a citation or the name of a page.
    std::vector<ManualEntry> explain(std::string_view what) const;
    /// The sections that contain all the words, best first, without their subsections.
    std::vector<ManualEntry> search(std::string_view words) const;

private:
    struct Section {
        ManualEntry entry;
        std::size_t level = 1;                       // of its heading; 1 is a whole page
        std::vector<std::string> names;              // lookup keys by which find() knows it
        std::optional<std::size_t> translation = {}; // the same section of the Chinese page

        bool isChinese() const { return entry.link.find(".zh_CN.md") != std::string::npos; }
    };
    void addPage(const std::string& name, std::string_view markdown);
    void addHeading(std::size_t top, const std::string& title, std::size_t level);
    void pairTranslations();
    ManualEntry withSubsections(std::size_t index) const;

    std::vector<ManualEntry> findIn(std::string_view what, bool chinese) const;
    std::vector<Section>::const_iterator sectionOf(const ManualEntry& entry) const;
    std::optional<ManualEntry> definitionOf(const std::string& key) const;
    std::vector<ManualEntry> withFurtherReading(ManualEntry definition, const std::vector<ManualEntry>& found) const;
    ManualEntry outlineOf(const ManualEntry& entry) const;

    std::vector<Section> sections_;
    bool chinese_;
    std::string readMore_; // the translated line above a list of links
};

/// Markdown for a narrow page: each table row becomes a heading with a paragraph.
std::string withStackedTables(std::string_view markdown);
/// Markdown for a terminal: no emphasis or escapes, and links as names that `seglens explain` accepts.
std::string terminalText(std::string_view markdown);

} // namespace core
