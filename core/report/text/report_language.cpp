// Translates reports into Chinese without Qt. The sentences are those of chinese_catalogue.h.
//
// A Text normally has its pattern and its arguments apart, so it is translated by one lookup (inChinese). A sentence
// from a result file is finished English instead. StoredTranslator has to find its pattern and arguments again.

#include "core/report/text/report_language.h"

#include <algorithm>
#include <array>
#include <map>
#include <re2/re2.h>
#include <utility>

#include "core/diagnosis/catalogue/check_row.h"
#include "core/report/text/chinese_catalogue.h"

namespace core {

namespace {

void replaceEach(std::string& text, std::string_view from, std::string_view to)
{
    for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
        text.replace(at, from.size(), to);
    }
}

/// The Chinese pattern for each English one.
const auto& chinesePatterns()
{
    static const auto patterns = [] {
        std::map<std::string, std::string, std::less<>> all;
        for (const CatalogueEntry& entry : chineseCatalogue()) {
            all[entry.english] = entry.chinese;
        }

        // The singular of a finding can have other words than its plural, which is the key of the translation.
        const auto addSingulars = [&all](const FindingText& text) {
            for (const Sentence& forms : {text.message, text.consequence}) {
                if (const auto many = all.find(std::string_view(forms.many)); *forms.one != '\0' && many != all.end()) {
                    std::string chinese = many->second;
                    replaceEach(chinese, "%n", "1");
                    all.emplace(forms.one, std::move(chinese));
                }
            }
        };
        for (const CheckInfo& check : allChecks()) {
            addSingulars(checkRow(check.id).text);
            std::ranges::for_each(checkRow(check.id).variants, addSingulars);
        }
        return all;
    }();
    return patterns;
}

/// Empty if there is no translation. Chinese has one form for all counts.
std::string_view chinesePattern(std::string_view source)
{
    const auto found = chinesePatterns().find(source);
    return found == chinesePatterns().end() ? std::string_view() : found->second;
}

constexpr std::string_view kStoredKey = "storedEnglish";

/// Finds the pattern that a sentence was made from. What fills a placeholder must be a value or a known phrase itself,
/// so a sentence is never half translated.
///
/// The search backtracks over all patterns. `depth` is 0 for the stored text, and one more for each placeholder that
/// a phrase is nested in. Results are cached, and a budget of steps bounds the work.
class StoredTranslator {
public:
    /// Nothing if some words of the text are not accounted for.
    std::optional<std::string> translated(std::string_view text, int depth = 0)
    {
        if (text.find(' ') == std::string_view::npos) {
            return isValue(text) ? std::optional(std::string(text)) : std::nullopt;
        }

        // The entry exists before the search begins, so a search that comes back to the same text ends there.
        const auto [entry, isNew] = known_.try_emplace(std::string(text));
        std::optional<std::string>& result = entry->second;
        if (!isNew) {
            return result;
        }

        result = byPattern(text, depth);
        if (!result) {
            if (const std::string plural = withPlurals(text); plural != text) {
                result = byPattern(plural, depth);
            }
        }
        if (!result) {
            const bool staysEnglish = isValue(text) || (depth > 0 && isProductName(text));
            result = staysEnglish ? std::string(text) : bySentence(text, depth);
        }
        return result;
    }

private:
    using Values = std::map<std::string_view, std::string>; // the translated text of each placeholder

    /// Translates by the matching pattern that has the most fixed text.
    std::optional<std::string> byPattern(std::string_view text, int depth)
    {
        constexpr int kStepsOfAPass = 200;
        if (const std::string_view exact = chinesePattern(text); !exact.empty()) {
            return std::string(exact);
        }

        stepsLeft_ -= kStepsOfAPass;
        std::optional<std::string> best;
        // A pattern needs at least this many characters besides its placeholders. Each match raises the bar.
        std::size_t leastFixed = depth == 0 ? 3 : 2;
        for (const auto& [source, chinese] : chinesePatterns()) {
            // A nested phrase takes its first match. The patterns that begin with a placeholder sort first, and they
            // are the ones that join other phrases.
            if (stepsLeft_ < 0 || (best && depth > 0)) {
                break;
            }

            Values values;
            const std::size_t fixed = chinese.empty() ? 0 : fixedLength(source, text);
            if (fixed >= leastFixed && (canEndSentence(source) || !text.ends_with('.')) &&
                match(source, text, depth, values)) {
                leastFixed = fixed + 1;
                best = filledIn(chinese, values);
                if (best->find('{') != std::string::npos && text.find('{') == std::string_view::npos) {
                    best.reset(); // the singular lacks a value of the plural
                }
            }
        }
        return best;
    }

    /// Whether the pattern ends with a full stop, or with a placeholder that can hold a whole sentence.
    static bool canEndSentence(std::string_view pattern)
    {
        return pattern.ends_with('.') || pattern.ends_with(": %1") || pattern.ends_with(": %2") ||
               pattern.ends_with('}') || pattern.find(". %") != std::string_view::npos || pattern == "%1 %2";
    }

    /// A placeholder without a value stays as it is.
    static std::string filledIn(std::string_view pattern, const Values& values)
    {
        std::string text;
        while (!pattern.empty()) {
            const std::string_view piece = firstPiece(pattern);
            const auto value = values.find(piece);
            text += value != values.end() ? std::string_view(value->second) : piece;
            pattern.remove_prefix(piece.size());
        }
        return text;
    }

    /// For a text that has no pattern of its own, because sentences were joined or a title was given a full stop.
    std::optional<std::string> bySentence(std::string_view text, int depth)
    {
        std::size_t stop = text.find(". ");
        if (stepsLeft_ < 0 || (stop == std::string_view::npos && (depth > 0 || !text.ends_with('.')))) {
            return std::nullopt;
        }

        if (stop == std::string_view::npos) {
            const std::optional<std::string> title = translated(text.substr(0, text.size() - 1), depth);
            return title ? std::optional(*title + "\u3002") : std::nullopt;
        }

        // Not every ". " is a border between two patterns, so each is tried.
        for (; stop != std::string_view::npos && stepsLeft_ > 0; stop = text.find(". ", stop + 1)) {
            const std::optional<std::string> first = translated(text.substr(0, stop + 1), depth);
            if (const auto rest = first ? translated(text.substr(stop + 2), depth) : std::nullopt) {
                return *first + *rest;
            }
        }
        return std::nullopt;
    }

    /// The catalogue has only the plural of "1 more partition is affected".
    static std::string withPlurals(std::string_view text)
    {
        static const RE2 noun(R"(((?:^| )1 (?:more |later |acknowledged )?[a-z]+))");
        static const RE2 verb(R"(((?:^| )1 (?:more )?[a-z]+) is )");
        std::string plural(text);
        RE2::GlobalReplace(&plural, verb, R"(\1 are )");
        RE2::GlobalReplace(&plural, noun, R"(\1s)");
        return plural;
    }

    /// A name such as "Debezium (schema history)", which is not translated.
    static bool isProductName(std::string_view text)
    {
        static const RE2 name(R"([A-Z]\w+(?: [A-Z]\w+)*(?: \([a-z. ]+\))?)");
        return RE2::FullMatch(std::string(text), name);
    }

    /// A name, a list of names, or numbers with their units.
    static bool isValue(std::string_view text)
    {
        constexpr std::string_view kUnits = " bytes byte KiB MiB GiB TiB d h min s ms UTC broker ";
        const bool isWord = text.find(' ') == std::string_view::npos;
        for (std::size_t at = 0; !isWord && at < text.size(); at = std::min(text.find(' ', at), text.size()) + 1) {
            const std::string word(text.substr(at, text.find(' ', at) - at));
            if (word.find_first_of("0123456789") == std::string::npos &&
                kUnits.find(' ' + word + ' ') == std::string_view::npos) {
                return false;
            }
        }
        return !text.ends_with('.');
    }

    static bool isPlaceholder(std::string_view piece)
    {
        return piece.size() > 1 && (piece[0] == '%' || piece[0] == '{');
    }

    /// The placeholder that the pattern begins with ("{topic}", "%1"), or else the text before the next one.
    static std::string_view firstPiece(std::string_view pattern)
    {
        if (pattern[0] == '%') {
            return pattern.substr(0, 2);
        }
        const std::size_t close = pattern[0] == '{' ? pattern.find('}') : std::string_view::npos;
        return pattern.substr(0, close != std::string_view::npos ? close + 1 : pattern.find_first_of("%{", 1));
    }

    /// The length of the pattern without its placeholders; 0 if the text lacks any of those words.
    static std::size_t fixedLength(std::string_view pattern, std::string_view text)
    {
        std::size_t fixed = 0;
        for (std::string_view rest = pattern; !rest.empty(); rest.remove_prefix(firstPiece(rest).size())) {
            const std::string_view piece = firstPiece(rest);
            if (!isPlaceholder(piece) && text.find(piece) == std::string_view::npos) {
                return 0;
            }
            fixed += isPlaceholder(piece) ? 0 : piece.size();
        }
        return fixed;
    }

    /// Whether the whole text fits the pattern. If so, `values` has the translation of what fills each placeholder.
    bool match(std::string_view pattern, std::string_view text, int depth, Values& values)
    {
        if (pattern.empty() || --stepsLeft_ < 0) {
            return pattern.empty() && text.empty();
        }
        const std::string_view piece = firstPiece(pattern);
        pattern.remove_prefix(piece.size());
        if (!isPlaceholder(piece)) {
            return text.starts_with(piece) && match(pattern, text.substr(piece.size()), depth, values);
        }

        // The placeholder can end wherever the fixed text after it occurs. The shortest value is tried first.
        const std::string_view next = pattern.empty() || isPlaceholder(firstPiece(pattern)) ? "" : firstPiece(pattern);
        for (std::size_t length = pattern.empty() ? text.size() : text.find(next, 1);
             length > 0 && length <= text.size() && stepsLeft_ > 0; length = text.find(next, length + 1)) {
            if (!match(pattern, text.substr(length), depth, values)) {
                continue;
            }

            // A quotation from a server log stays in English.
            const std::string_view words = text.substr(0, length);
            const bool isQuote = next.starts_with('"') && words.find("\", ") == std::string_view::npos;
            const std::optional<std::string> value = isQuote ? std::string(words) : translated(words, depth + 1);
            if (value) {
                values[piece] = *value;
                return true;
            }
        }
        return false;
    }

    std::map<std::string, std::optional<std::string>> known_;
    int stepsLeft_ = 100'000; // the text comes from a file, and must not cause an endless search
};

// The units of sizes and durations, as readable() writes them. A unit comes before those that are its prefix.
constexpr std::array kValueUnits = {TR(" bytes"), TR(" byte"), TR(" d"), TR(" h"), TR(" min"), TR(" ms"), TR(" s")};

std::string inChinese(const Text& text)
{
    // storedSentence() marks finished English with this key. What cannot be translated in full stays in English.
    if (text.args.find(kStoredKey)) {
        const std::string stored = readable(text);
        return StoredTranslator().translated(stored).value_or(stored);
    }

    const std::string_view pattern = chinesePattern(text.sentence.many);
    return fillIn(pattern.empty() ? text.sentence.many : pattern, text, [](const TextArg& value) {
        std::string shown = value.nested != nullptr ? inChinese(*value.nested) : readable(sentence("%1", {value}));
        if (value.kind == TextArg::Kind::Size || value.kind == TextArg::Kind::Duration) {
            for (const char* const unit : kValueUnits) {
                replaceEach(shown, unit, chinesePattern(unit));
            }
        }
        return shown;
    });
}

} // namespace

Text storedSentence(std::string english)
{
    return sentence("{storedEnglish}", {{.kind = TextArg::Kind::Name, .text = std::move(english), .key = kStoredKey}});
}

ReportLanguage reportLanguage(std::string_view name, const ShownZone& zone)
{
    const bool isChinese = name == "zh_CN";
    const auto say = isChinese ? inChinese : readable;
    return {.code = isChinese ? "zh-CN" : "en",
            .text = [say, zone](const Text& text) { return say(inZone(text, zone)); },
            .zone = zone.name};
}

} // namespace core
