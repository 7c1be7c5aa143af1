#pragma once
// A finding while a check builds it. The check supplies facts and selects variants; all text comes from the row.

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

class FindingDraft : public Finding {
public:
    FindingDraft(std::string_view checkId, Severity level);
    /// Reopens a finding, to add what a later stage knows.
    explicit FindingDraft(Finding finished);

    /// The row must declare `key`. Evidence is listed in the order of these calls.
    template <std::integral Number>
    FindingDraft& fact(std::string_view key, Number value)
    {
        return add(key, {.number = static_cast<std::int64_t>(value)});
    }
    template <class Tag>
    FindingDraft& fact(std::string_view key, Id<Tag> value)
    {
        return fact(key, value.value);
    }
    /// `value` is shown as it is: escape what comes from disk.
    FindingDraft& fact(std::string_view key, std::string value) { return add(key, {.text = std::move(value)}); }
    FindingDraft& phrase(std::string_view key, Text value) { return add(key, arg::text(std::move(value))); }

    /// Applies a variant of the row. Several can be applied; the last one wins where they overlap.
    FindingDraft& variant(std::string_view name);
    /// Applies a text that belongs to no row. It must not replace the message.
    FindingDraft& advise(const FindingText& text);
    /// The %n of the message, where that is not the finding's count.
    FindingDraft& plural(std::int64_t number);

    /// Binds the facts to the placeholders. {segment}, {file} and {dir} default to the finding's own.
    Finding finish() &&;

private:
    FindingDraft& add(std::string_view key, TextArg value);
    void apply(const FindingText& text, std::uint8_t number);
    void bind(Text& text) const;
    void keepIncidentFacts();

    const CheckRow* row_;
    std::vector<TextArg> facts_;
    std::optional<std::int64_t> plural_;
};

/// What a finding says about the broker until the startup prediction has the details, and where nothing is predicted.
const char* expectedAtStartup(BrokerEffect effect);

/// In Finding::facts, the %n of the consequence.
inline constexpr const char* kPluralFact = "%n";

/// The keys of the {placeholders} in a sentence.
std::vector<std::string_view> placeholdersOf(std::string_view pattern);

} // namespace core
