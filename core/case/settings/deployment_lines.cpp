// A line is taken for one key and one value. Between the brackets of JSON, or of YAML's flow style, it is first divided
// at each bracket and comma, so that
//
//   config: {retention.ms: 7200000, cleanup.policy: delete}
//
// gives the same three entries as it does on three lines.

#include "core/case/settings/deployment_lines.h"

#include <algorithm>
#include <optional>
#include <string>

#include "core/format/java_text.h"

namespace core {

namespace {

constexpr std::string_view kSpaceInDeployment = " \t\r\n";

/// Removes blanks, quotes and the backslash of a continued line from both ends.
std::string_view withoutQuotes(std::string_view text)
{
    constexpr std::string_view kAround = " \t\r\"'\\";
    text.remove_prefix(std::min(text.find_first_not_of(kAround), text.size()));
    return text.substr(0, text.find_last_not_of(kAround) + 1);
}

/// A command line goes on with other variables, and those can be secrets. So a value ends at the first blank, quote or
/// semicolon, except that a list may have blanks after its commas.
std::string_view firstValueIn(std::string_view text)
{
    constexpr std::string_view kEnds = " \t\"';";
    const auto isBlankAfterComma = [text](std::size_t at) { return at > 0 && text.substr(at - 1, 2) == ", "; };

    std::size_t end = text.find_first_of(kEnds);
    while (end != std::string_view::npos && isBlankAfterComma(end)) {
        end = text.find_first_of(kEnds, end + 1);
    }
    return text.substr(0, end);
}

DeploymentLine splitDeploymentLine(std::string_view line)
{
    const std::size_t comment = line.find(" #");
    line = withoutQuotes(line.substr(0, comment));
    for (const std::string_view lead : {"- ", "export ", "-e "}) {
        if (line.starts_with(lead)) {
            line = withoutQuotes(line.substr(lead.size()));
        }
    }

    const std::size_t separator = line.find_first_of("=:");
    if (separator == std::string_view::npos) {
        return {.key = line, .value = {}};
    }
    std::string_view value = withoutQuotes(line.substr(separator + 1));
    if (value.starts_with('&') || value.starts_with("!!")) { // an anchor or a tag of YAML
        value = withoutQuotes(value.substr(firstValueIn(value).size()));
    }
    return {.key = withoutQuotes(line.substr(0, separator)), .value = firstValueIn(value)};
}

std::string_view afterSpace(std::string_view text)
{
    return text.substr(std::min(text.find_first_not_of(kSpaceInDeployment), text.size()));
}

/// Two braces begin the placeholder of a template instead.
bool beginsFlowMap(std::string_view text)
{
    return text.starts_with('{') && !text.starts_with("{{");
}

bool beginsJsonDocument(std::string_view text)
{
    text = afterSpace(text);
    return beginsFlowMap(text.starts_with('[') ? afterSpace(text.substr(1)) : text);
}

/// Whether the value of the line, or its item of a list, is in brackets. A line of YAML that only begins with one is a
/// part of some text, such as the outdated copy of the resource that kubectl keeps in an annotation.
bool hasFlowValue(std::string_view line)
{
    line = afterSpace(line);
    if (line.starts_with("- ") && beginsFlowMap(afterSpace(line.substr(1)))) {
        return true;
    }
    const std::size_t colon = line.find_first_of(":={[#");
    if (colon == std::string_view::npos || line[colon] != ':') {
        return false;
    }
    const std::string_view value = afterSpace(line.substr(colon + 1));
    const bool mayBeSetting = line.substr(0, colon).find_first_of("._") != std::string_view::npos;
    return beginsFlowMap(value) || (value.starts_with('[') && !mayBeSetting);
}

/// The length of the quoted string or the placeholder with which `text` begins, or else 0.
std::size_t lengthOfLiteral(std::string_view text)
{
    if (text.starts_with("{{") || text.starts_with("${")) {
        const std::string_view closing = text[0] == '$' ? "}" : "}}";
        return std::min(text.find(closing), text.size()) + closing.size();
    }
    if (!text.starts_with('"') && !text.starts_with('\'')) {
        return 0;
    }
    std::size_t end = 1;
    while (end < text.size() && text[end] != text[0]) {
        end += text[end] == '\\' ? 2U : 1U;
    }
    return end + 1;
}

class DeployedResourceReader {
public:
    explicit DeployedResourceReader(bool isJson)
        : isJson_(isJson)
    {
    }

    void add(std::string_view line, std::size_t number)
    {
        number_ = number;
        if (line.starts_with("---")) {
            beginResource();
            brackets_.clear();
            indentOfItems_.reset();
            isInList_ = false;
        } else if (isJson_ || !brackets_.empty()) {
            addFlow(line);
        } else if (hasFlowValue(line)) {
            indentOfFlow_ = line.find_first_not_of(" \t-");
            addFlow(line);
        } else {
            addPlainLine(line);
        }
    }

    std::vector<DeployedResource> take() && { return std::move(resources_); }

private:
    void beginResource()
    {
        if (!resources_.back().empty()) {
            resources_.emplace_back();
        }
    }

    void addEntry(DeploymentLine entry, std::size_t indent)
    {
        if (!entry.key.empty()) {
            entry.indent = indent;
            entry.number = number_;
            resources_.back().push_back(entry);
            isInList_ = isInList_ || entry.key == "items";
        }
    }

    void addPlainLine(std::string_view line)
    {
        const DeploymentLine entry = splitDeploymentLine(line);
        const std::size_t indent = line.find(entry.key);
        // An owner of a resource has an apiVersion and a kind too, further in.
        const bool beginsItem =
            entry.key == "apiVersion" && line.find('-') < indent && (!indentOfItems_ || indent <= *indentOfItems_);
        if (isInList_ && beginsItem) {
            beginResource();
            indentOfItems_ = indent;
        }
        addEntry(entry, indent);
    }

    void addFlow(std::string_view line)
    {
        std::size_t start = 0;
        const auto addItemUpTo = [&](std::size_t end) {
            addEntry(splitDeploymentLine(line.substr(start, end - start)), indentOfFlow_ + 2 * brackets_.size());
            start = end + 1;
        };

        std::size_t at = 0;
        while (at < line.size() && line.substr(at, 2) != " #") {
            const std::size_t literal = lengthOfLiteral(line.substr(at));
            if (literal == 0 && std::string_view("{}[],").find(line[at]) != std::string_view::npos) {
                addItemUpTo(at);
                notePunctuation(line[at]);
            }
            at += std::max<std::size_t>(literal, 1);
        }
        addItemUpTo(std::min(at, line.size()));
    }

    void notePunctuation(char sign)
    {
        const bool isPlaceOfResource = brackets_.empty() || brackets_ == "[" || (brackets_ == "{[" && isInList_);
        if (sign == '{' && isJson_ && isPlaceOfResource) {
            beginResource();
        }
        if (sign == '{' || sign == '[') {
            brackets_ += sign;
        } else if (sign != ',' && !brackets_.empty()) {
            brackets_.pop_back();
        }
    }

    bool isJson_;
    std::vector<DeployedResource> resources_ = std::vector<DeployedResource>(1);
    std::size_t number_ = 0;
    std::string brackets_;         // that are open, the innermost last
    std::size_t indentOfFlow_ = 0; // of the line that has opened them
    bool isInList_ = false;        // the key "items" was seen
    std::optional<std::size_t> indentOfItems_;
};

} // namespace

std::vector<DeployedResource> deployedResourcesIn(std::string_view text)
{
    constexpr std::size_t kMostBytes = std::size_t{1} << 20;

    DeployedResourceReader reader(beginsJsonDocument(text));
    LineReader lines(text.substr(0, kMostBytes));
    while (const std::optional<TextLine> line = lines.next()) {
        reader.add(line->text, static_cast<std::size_t>(line->number));
    }
    return std::move(reader).take();
}

} // namespace core
