#include "core/merge/stored_commands.h"

#include <algorithm>
#include <charconv>

#include "core/base/shell_word.h"
#include "core/io/path.h"
#include "core/steps/command_lines/case_commands.h"

namespace core {

namespace {

/// The inverse of shellWord(). Returns no words if the text has any other syntax.
std::vector<std::string> wordsOfStoredText(std::string_view text)
{
    enum class Quotes : std::uint8_t { None, Plain, WithEscapes };

    std::vector<std::string> words;
    Quotes quotes = Quotes::None;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string_view rest = text.substr(i);
        const bool isOutside = quotes == Quotes::None;
        if (isOutside && rest[0] == ' ') {
            continue;
        }
        if (isOutside && (i == 0 || text[i - 1] == ' ')) {
            words.emplace_back();
        }

        if (quotes != Quotes::Plain && rest.starts_with("\\'")) {
            words.back() += text[++i];
        } else if (quotes == Quotes::WithEscapes && rest[0] == '\\') {
            const std::string_view escape = rest.substr(0, rest.starts_with("\\x") ? 4 : 2);
            words.back() += rawName(escape);
            i += escape.size() - 1;
        } else if (isOutside && rest.starts_with("$'")) {
            quotes = Quotes::WithEscapes;
            ++i;
        } else if (rest[0] == '\'') {
            quotes = isOutside ? Quotes::Plain : Quotes::None;
        } else if (const std::string character(1, rest[0]); !isOutside || shellWord(character) == character) {
            words.back() += character;
        } else {
            return {};
        }
    }
    return quotes == Quotes::None ? words : std::vector<std::string>();
}

/// Takes only the values. The command is then written anew, whatever else these words had.
std::optional<GroupReset> resetOfStoredWords(const std::vector<std::string>& words)
{
    const auto valueOfOption = [&words](std::string_view option) {
        const auto found = std::ranges::find(words, option);
        return words.end() - found > 1 ? *std::next(found) : std::string();
    };
    const auto isShareTool = [](const std::string& word) { return lastName(word).starts_with("kafka-share-groups"); };

    GroupReset reset{.group = valueOfOption("--group"), .type = "streams"};
    std::string partition = valueOfOption("--input-topic");
    if (partition.empty()) {
        partition = valueOfOption("--topic");
        reset.type = !words.empty() && isShareTool(words.front()) ? "share" : "classic";
    }
    std::ranges::replace(partition, ':', '-');
    const std::optional<PartitionDirName> name = parsePartitionDirName(partition);

    const std::string offset = valueOfOption("--to-offset");
    const auto [end, error] = std::from_chars(offset.data(), offset.data() + offset.size(), reset.offset.value);
    const bool hasOffset = error == std::errc() && end == offset.data() + offset.size() && reset.offset >= Offset{0};
    if (!name || !hasOffset || !isPlainStoredName(reset.group) || !isPlainStoredName(partition)) {
        return std::nullopt;
    }
    reset.topic = name->topic;
    reset.partition = name->partition;
    return reset;
}

} // namespace

CheckedWith readCheckedWith(std::string_view text)
{
    CheckedWith checked;
    const std::vector<std::string> words = wordsOfStoredText(text);
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string& name = words[i];
        const bool isKnown = name == "--release" || name == "--config" || name == "--config-file" || name == "--backup";
        if (!name.starts_with('-')) {
            checked.files += ' ' + shellWord(name);
        } else if (isKnown && i + 1 < words.size()) {
            (name == "--backup" ? checked.backup : checked.settings) += ' ' + name + ' ' + shellPath(words[++i]);
        } else {
            return {};
        }
    }
    return checked;
}

bool isPlainStoredName(std::string_view name)
{
    constexpr std::size_t kLongestFileName = 255;
    const auto isVisibleAscii = [](char c) { return c > ' ' && c <= '~'; };
    return !name.empty() && name.size() <= kLongestFileName && std::ranges::all_of(name, isVisibleAscii);
}

std::vector<GroupReset> readStoredResets(std::string_view line)
{
    constexpr std::string_view kAnd = " && ";
    constexpr std::size_t kMostResets = 20;

    std::vector<GroupReset> resets;
    while (resets.size() < kMostResets) {
        const std::size_t end = line.find(kAnd);
        const std::optional<GroupReset> reset = resetOfStoredWords(wordsOfStoredText(line.substr(0, end)));
        if (!reset) {
            return {};
        }
        resets.push_back(*reset);
        if (end == std::string_view::npos) {
            return resets;
        }
        line.remove_prefix(end + kAnd.size());
    }
    return {};
}

} // namespace core
