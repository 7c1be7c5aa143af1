#include "core/case/file_list.h"

#include <algorithm>
#include <charconv>

#include "core/base/pieces.h"
#include "core/io/path.h"

namespace core {

namespace {

constexpr std::size_t kLongestListLine = 8'192;
constexpr std::size_t kLongestListedPath = 512;

bool isFileMode(std::string_view word)
{
    return word.size() >= 10 && word.size() <= 11 && std::string_view("-dl").find(word[0]) != std::string_view::npos &&
           word.substr(1, 9).find_first_not_of("rwxsStT-") == std::string_view::npos;
}

/// `find` puts a backslash before a space in a name.
std::vector<std::string> wordsOfListLine(std::string_view line)
{
    std::vector<std::string> words(1);
    for (std::size_t i = 0; i < line.size(); ++i) {
        if (line[i] != ' ' && line[i] != '\t') {
            words.back() += line[i] == '\\' && i + 1 < line.size() ? line[++i] : line[i];
        } else if (!words.back().empty()) {
            words.emplace_back();
        }
    }
    return words;
}

std::optional<std::uint64_t> exactSize(const std::string& word)
{
    std::uint64_t size = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), size);
    return error == std::errc{} && end == word.data() + word.size() ? std::optional(size) : std::nullopt;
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

PartitionOnBroker* FileListReader::partitionAt(const std::string& path)
{
    const std::string name = lastName(path);
    if (entries_ > kMostEntries || path.size() > kLongestListedPath || !parsePartitionDirName(name)) {
        return nullptr;
    }
    const std::size_t slash = path.rfind('/');
    const auto [partition, isNew] =
        list_.logDirs[slash == std::string::npos ? "" : path.substr(0, slash)].try_emplace(name);
    entries_ += isNew ? 1 : 0;
    return &partition->second;
}

void FileListReader::takeLine(std::string_view line)
{
    if (line.empty() || line.starts_with("total ")) {
        return;
    }
    const std::vector<std::string> words = wordsOfListLine(line);
    const auto mode = std::ranges::find_if(words, isFileMode);
    if (mode == words.end() && line.ends_with(':')) {
        heading_ = line.substr(0, line.size() - 1);
        return;
    }
    ++lines_;
    // The mode is followed by links, owner, group, size, a date in any format, the name, and the target of a link.
    constexpr std::ptrdiff_t kSizeColumn = 4;
    const auto end = std::find(mode, words.end(), "->");
    if (mode - words.begin() > 2 || end - mode < kSizeColumn + 3) {
        return;
    }
    ++fileLines_;
    const std::string& shown = *std::prev(end);
    const std::string path = shown.find('/') == std::string::npos ? joinPath(heading_, shown) : shown;
    if (mode->front() == 'd') {
        // Only `find` begins a line with the inode.
        if (PartitionOnBroker* const partition = mode - words.begin() == 2 ? partitionAt(path) : nullptr) {
            partition->inode = exactSize(words.front());
        }
        return;
    }
    if (PartitionOnBroker* const partition = partitionAt(path.substr(0, std::min(path.rfind('/'), path.size())))) {
        const FileName name = parseFileName(lastName(path));
        if (name.kind == FileKind::Log && name.state == FileState::Live && name.base && name.canonical) {
            partition->logs[*name.base] = mode->front() == '-' ? exactSize(mode[kSizeColumn]) : std::nullopt;
            ++entries_;
        } else {
            ++partition->otherFiles;
            partition->hasOddLogs |=
                lastName(path).find(".log") != std::string::npos && name.state != FileState::Deleted;
        }
    }
}

std::optional<FileList> FileListReader::finish() &&
{
    feed("\n");
    return entries_ > kMostEntries ? std::nullopt : std::optional(std::move(list_));
}

bool FileListReader::recognises(std::string_view sample)
{
    FileListReader reader;
    reader.feed(sample);
    return !reader.list_.logDirs.empty() && reader.fileLines_ * 2 > reader.lines_;
}

} // namespace core
