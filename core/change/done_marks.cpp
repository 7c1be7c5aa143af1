#include "core/change/done_marks.h"

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/io/atomic_file.h"
#include "core/io/disk_file.h"
#include "core/io/path_status.h"

namespace core {

namespace {

std::string pathOfDoneMarks(const std::string& journalPath)
{
    return journalPath + ".done";
}

} // namespace

std::set<std::string> parseDoneMarks(const FileContent& file)
{
    constexpr std::size_t kMostBytes = std::size_t{4} << 20;
    std::set<std::string> dirs;
    for (const std::string_view line : piecesOf(textOf(file.bytes(0, kMostBytes)), "\r\n")) {
        dirs.emplace(line);
    }
    return dirs;
}

std::set<std::string> doneMarksBeside(const std::string& journalPath)
{
    const std::string path = pathOfDoneMarks(journalPath);
    const Result<FileContent> file = stampOf(path).exists ? openDiskFile(path) : Error{};
    return file ? parseDoneMarks(file.value()) : std::set<std::string>();
}

Status addDoneMark(const std::string& journalPath, const std::string& dir)
{
    // Whoever can read the journal must be able to read its marks.
    ASSIGN_OR_RETURN(const FileAttributes attributes, readAttributes(journalPath));

    std::set<std::string> dirs = doneMarksBeside(journalPath);
    dirs.insert(escapeName(dir));
    std::string text;
    for (const std::string& each : dirs) {
        text += each + '\n';
    }
    return replaceFile(pathOfDoneMarks(journalPath), std::as_bytes(std::span(text)), attributes,
                       /*keepTime=*/false);
}

} // namespace core
