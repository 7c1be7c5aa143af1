// Reads the two forms of a file list line by line:
//
//   find -ls:  1234 8 -rw-r--r-- 1 kafka kafka 5120 Mar 4 10:00 /data/orders-0/00000000000000000000.log
//
//   ls -lR:    /data/orders-0:
//              total 8
//              -rw-r--r-- 1 kafka kafka 5120 Mar 4 10:00 00000000000000000000.log
//
// The form of the date depends on the locale and the options. So the size is found by counting from the file mode, and
// the name is the last word. Only what lies in a directory with the name of a partition dir is kept.
//
// `ls` does not escape a space, so of such a name only the last word is seen. Kafka's own names have none.

#include "core/case/sent_files/file_list.h"

#include <algorithm>
#include <charconv>

#include "core/base/pieces.h"
#include "core/io/path.h"

namespace core {

namespace {

// These limits bound the memory for a text that is no real list. A longer line is cut, and a directory with a longer
// path is ignored, so that its partition is checked as if there were no list.
constexpr std::size_t kLongestListLine = 8'192;
constexpr std::size_t kLongestListedPath = 512;

/// Recognises "-rw-r--r--" for a file, a directory or a link. An eleventh character can mark an ACL or the like.
bool isFileMode(std::string_view word)
{
    if (word.size() != 10 && word.size() != 11) {
        return false;
    }
    const bool hasType = word.front() == '-' || word.front() == 'd' || word.front() == 'l';
    return hasType && word.substr(1, 9).find_first_not_of("rwxsStT-") == std::string_view::npos;
}

std::vector<std::string> wordsOfListLine(std::string_view line)
{
    std::vector<std::string> words(1);
    for (std::size_t i = 0; i < line.size(); ++i) {
        if (line[i] == ' ' || line[i] == '\t') {
            if (!words.back().empty()) {
                words.emplace_back();
            }
            continue;
        }
        if (line[i] == '\\' && i + 1 < line.size()) { // `find` puts a backslash before a space in a name
            ++i;
        }
        words.back() += line[i];
    }
    return words;
}

/// Returns nothing for a rounded size such as "5.0K".
std::optional<std::uint64_t> exactNumber(const std::string& word)
{
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
    return error == std::errc{} && end == word.data() + word.size() ? std::optional(number) : std::nullopt;
}

/// What one line says about a file or a directory.
struct ListedEntry {
    std::string name = {}; // `find` shows the whole path
    bool isDirectory = false;
    bool isFromFind = false;
    std::optional<std::uint64_t> inode = {}; // only from `find`
    std::optional<std::uint64_t> size = {};  // only of a plain file, since that of a link is the length of its target
};

/// Returns nothing if the words are not those of a line in either form.
std::optional<ListedEntry> listedEntryOf(const std::vector<std::string>& words)
{
    // `find` puts the inode and the number of blocks before the mode.
    constexpr std::size_t kModeColumnOfFind = 2;
    // The mode is followed by links, owner, group, size, a date of at least one word, and the name.
    constexpr std::size_t kSizeAfterMode = 4;
    constexpr std::size_t kFewestWordsFromMode = 7;

    const auto mode = std::ranges::find_if(words, isFileMode);
    const auto linkArrow = std::find(mode, words.end(), "->");
    const auto modeColumn = static_cast<std::size_t>(mode - words.begin());
    const auto endColumn = static_cast<std::size_t>(linkArrow - words.begin());
    // One word before the mode, as from `ls -ls`, is read like the form of `ls`.
    // A line without a mode has no words from the mode on, and so fails the second test.
    if (modeColumn > kModeColumnOfFind || endColumn - modeColumn < kFewestWordsFromMode) {
        return std::nullopt;
    }

    ListedEntry entry{.name = words[endColumn - 1],
                      .isDirectory = mode->starts_with('d'),
                      .isFromFind = modeColumn == kModeColumnOfFind};
    if (entry.isFromFind) {
        entry.inode = exactNumber(words.front());
    }
    if (mode->starts_with('-')) {
        entry.size = exactNumber(words[modeColumn + kSizeAfterMode]);
    }
    return entry;
}

} // namespace

void FileListReader::feed(std::string_view block)
{
    for (const char c : block) {
        if (c == '\n') {
            takeLine(withoutBlanks(line_));
            line_.clear();
        } else if (c != '\0' && line_.size() < kLongestListLine) { // UTF-16 has a zero in each character
            line_ += c;
        }
    }
}

void FileListReader::takeLine(std::string_view line)
{
    if (line.empty() || line.starts_with("total ")) {
        return;
    }
    const std::vector<std::string> words = wordsOfListLine(line);
    const bool isHeading = line.ends_with(':') && std::ranges::none_of(words, isFileMode);
    if (isHeading) {
        heading_ = line.substr(0, line.size() - 1);
        return;
    }

    ++lines_;
    const std::optional<ListedEntry> entry = listedEntryOf(words);
    if (!entry) {
        return;
    }
    ++fileLines_;

    // `ls -R` prints names below a heading. `find` and `ls -l DIR/*.log` print whole paths.
    const bool isBareName = entry->name.find('/') == std::string::npos;
    const std::string path = isBareName ? joinPath(heading_, entry->name) : entry->name;
    // A directory's line from `ls` has no inode, and adds nothing. So only `find` shows a partition dir without files.
    if (!entry->isDirectory) {
        takeFile(path, entry->size);
    } else if (entry->isFromFind) {
        // The inode later tells the listed directory itself from a copy of it (listed_files.cpp).
        if (PartitionOnBroker* const partition = partitionAt(path)) {
            partition->inode = entry->inode;
        }
    }
}

void FileListReader::takeFile(const std::string& path, std::optional<std::uint64_t> size)
{
    PartitionOnBroker* const partition = partitionAt(path.substr(0, path.rfind('/')));
    if (partition == nullptr) {
        return;
    }

    const std::string file = lastName(path);
    const FileName name = parseFileName(file);
    if (name.state == FileState::Live) {
        partition->kinds |= PartitionOnBroker::bitOf(name.kind);
    }

    const bool isLiveLog = name.kind == FileKind::Log && name.state == FileState::Live;
    // A canonical name is exactly the one that a broker writes: 20 digits and ".log".
    if (isLiveLog && name.base && name.canonical) {
        partition->logs[*name.base] = size;
        ++entries_;
        return;
    }

    ++partition->otherFiles;
    if (file.find(".log") != std::string::npos && name.state != FileState::Deleted) {
        partition->hasOddLogs = true;
    }
}

/// Returns the entry for this directory, which is added if it is new. Returns null if the directory is no partition
/// dir, or a limit is exceeded.
PartitionOnBroker* FileListReader::partitionAt(const std::string& path)
{
    const std::string name = lastName(path);
    if (entries_ > kMostEntries || path.size() > kLongestListedPath || !parsePartitionDirName(name)) {
        return nullptr;
    }

    std::map<std::string, PartitionOnBroker>& partitions = list_.logDirs[folderAbove(path)];
    if (!partitions.contains(name)) {
        ++entries_;
    }
    return &partitions[name];
}

std::optional<FileList> FileListReader::finish() &&
{
    feed("\n"); // the last line may lack its own
    return entries_ > kMostEntries ? std::nullopt : std::optional(std::move(list_));
}

bool FileListReader::recognises(std::string_view sample)
{
    FileListReader reader;
    reader.feed(sample);
    return !reader.list_.logDirs.empty() && reader.fileLines_ * 2 > reader.lines_;
}

} // namespace core
