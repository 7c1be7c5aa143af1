#include "core/format/unfinished_line.h"

#include "core/base/escape.h"
#include "core/format/java_text.h"

namespace core {

namespace {

constexpr std::string_view kUnfinishedKey = "version";
constexpr std::string_view kUnfinishedStart = "version=Seglens repair unfinished";
constexpr std::string_view kBeforeJournal = ". Run seglens resume ";
constexpr std::string_view kAfterJournal = ". Do not delete this file";

std::optional<TextLine> findUnfinishedLine(std::string_view file)
{
    constexpr std::size_t kMostSearchedBytes = std::size_t{1} << 20;
    LineReader lines(file.substr(0, kMostSearchedBytes));
    while (const std::optional<TextLine> line = lines.next()) {
        if (line->text.starts_with(kUnfinishedStart)) {
            return line;
        }
    }
    return std::nullopt;
}

} // namespace

std::string unfinishedLineAfter(std::string_view file, const std::string& journalPath)
{
    // A backslash at the end of a line continues the property in the next one, and an empty line ends it.
    const bool isContinued = file.ends_with("\\\n") || file.ends_with("\\\r\n");
    const bool endsProperty = file.empty() || (file.ends_with('\n') && !isContinued);
    std::string text = endsProperty ? "" : "\n\n";

    // The escaped path has no line break, and no backslash that Java could take for the start of a Unicode escape.
    text.append(kUnfinishedStart).append(kBeforeJournal).append(escapeName(journalPath)).append(kAfterJournal);
    return text + '\n';
}

std::optional<std::string> journalInUnfinishedLine(std::string_view file)
{
    const std::optional<TextLine> line = findUnfinishedLine(file);
    if (!line) {
        return std::nullopt;
    }

    std::string_view journal = line->text.substr(kUnfinishedStart.size());
    if (journal.starts_with(kBeforeJournal)) {
        journal.remove_prefix(kBeforeJournal.size());
    }
    constexpr std::size_t kLongestJournal = 4096;
    journal = journal.substr(0, journal.rfind(kAfterJournal)).substr(0, kLongestJournal);

    // Seglens has escaped the path already, but anybody can have written the line.
    std::string shown;
    for (std::size_t backslash = journal.find('\\'); backslash != std::string_view::npos;
         backslash = journal.find('\\')) {
        shown += escapeName(journal.substr(0, backslash)) + '\\';
        journal.remove_prefix(backslash + 1);
    }
    return shown + escapeName(journal);
}

std::string withoutUnfinishedLine(std::string_view file)
{
    std::string rest(file);
    if (const std::optional<TextLine> line = findUnfinishedLine(file)) {
        rest.erase(line->pos, line->end() - line->pos);
    }
    return rest;
}

bool isOnlyUnfinishedLine(std::string_view text)
{
    constexpr std::string_view kAround("\n\0", 2);
    const std::size_t first = text.find_first_not_of(kAround);
    if (first == std::string_view::npos) {
        return true;
    }
    const std::string_view line = text.substr(first, text.find_last_not_of(kAround) + 1 - first);
    const bool beginsAlike = line.starts_with(kUnfinishedStart) || kUnfinishedStart.starts_with(line);
    return beginsAlike && line.find_first_of("\r\n") == std::string_view::npos;
}

bool isUnfinishedProperty(std::string_view key, std::string_view value)
{
    return key == kUnfinishedKey && value.starts_with(kUnfinishedStart.substr(kUnfinishedKey.size() + 1));
}

} // namespace core
