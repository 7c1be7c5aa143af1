#include "core/format/unfinished_line.h"

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/base/shell_word.h"
#include "core/format/java_text.h"

namespace core {

namespace {

constexpr std::string_view kUnfinishedKey = "version";
constexpr std::string_view kUnfinishedStart = "version=Seglens repair unfinished";
constexpr std::string_view kBeforeCommand = ". Run seglens ";
constexpr std::string_view kResumeWord = "resume";
constexpr std::string_view kUndoWord = "undo";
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

/// The reverse of shellWord(), except that \xNN and \\ stay. Seglens up to 0.9.0 did not quote the path.
std::string withoutShellQuotes(std::string_view word)
{
    const bool hasEscapes = word.starts_with("$'");
    const std::size_t opening = hasEscapes ? 2 : 1;
    if (word.size() <= opening || word[opening - 1] != '\'' || !word.ends_with('\'')) {
        return std::string(word);
    }

    const std::string_view innerQuote = hasEscapes ? "\\'" : "'\\''";
    std::string path(word.substr(opening, word.size() - opening - 1));
    for (std::size_t at = path.find(innerQuote); at != std::string::npos; at = path.find(innerQuote, at + 1)) {
        path.replace(at, innerQuote.size(), "'");
    }
    return path;
}

} // namespace

std::string unfinishedLineAfter(std::string_view file, const std::string& journalPath, UnfinishedWork work)
{
    // A backslash at the end of a line continues the property in the next one, and an empty line ends it.
    const bool isContinued = file.ends_with("\\\n") || file.ends_with("\\\r\n");
    const bool endsProperty = file.empty() || (file.ends_with('\n') && !isContinued);
    std::string text = endsProperty ? "" : "\n\n";

    // The quoted path has no line break, and no backslash that Java could take for the start of a Unicode escape.
    text.append(kUnfinishedStart).append(kBeforeCommand).append(work == UnfinishedWork::Undo ? kUndoWord : kResumeWord);
    text.append(" ").append(shellPath(journalPath)).append(kAfterJournal);
    return text + '\n';
}

std::optional<std::uint64_t> positionOfResumeIn(std::string_view file)
{
    const std::optional<TextLine> line = findUnfinishedLine(file);
    const std::string before = std::string(kUnfinishedStart).append(kBeforeCommand);
    const bool saysResume = line && line->text.starts_with(before + std::string(kResumeWord));
    return saysResume ? std::optional<std::uint64_t>(line->pos + before.size()) : std::nullopt;
}

std::optional<std::string> journalInUnfinishedLine(std::string_view file)
{
    const std::optional<TextLine> line = findUnfinishedLine(file);
    if (!line) {
        return std::nullopt;
    }

    std::string_view journal = line->text.substr(kUnfinishedStart.size());
    for (const std::string_view part : {kBeforeCommand, kResumeWord, kUndoWord}) {
        journal.remove_prefix(journal.starts_with(part) ? part.size() : 0);
    }
    constexpr std::size_t kLongestJournal = 4096;
    const std::string path =
        withoutShellQuotes(withoutBlanks(journal.substr(0, journal.rfind(kAfterJournal)).substr(0, kLongestJournal)));
    journal = path;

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
