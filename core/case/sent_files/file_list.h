#pragma once
// A list of a broker's files, as `find DIR -ls` or `ls -lR DIR` prints it. It shows what the broker has, and so tells
// a segment that was not sent from one that is gone.

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/format/file_name.h"

namespace core {

/// What a file list shows of one partition dir.
struct PartitionOnBroker {
    /// The size of each .log file by its base offset; nothing if the list rounds it.
    std::map<Offset, std::optional<std::uint64_t>> logs = {};
    std::size_t otherFiles = 0;              // indexes, snapshots and all else
    bool hasOddLogs = false;                 // such as 5-old.log, .log.swap or .log.gz, which may hold a segment
    std::optional<std::uint64_t> inode = {}; // of its directory
    std::uint32_t kinds = 0;                 // a bit for each FileKind among its files

    bool has(FileKind kind) const { return (kinds & bitOf(kind)) != 0; }
    static std::uint32_t bitOf(FileKind kind) { return 1U << static_cast<unsigned>(kind); }
    friend bool operator==(const PartitionOnBroker&, const PartitionOnBroker&) = default;
};

/// The partition dirs of one file list.
struct FileList {
    std::string folder = {}; // where a search found it, which tells whose it is; empty: the user named the list
    /// By the path of the log dir on the broker, then by the partition dir.
    std::map<std::string, std::map<std::string, PartitionOnBroker>> logDirs = {};
};

/// Takes any text in blocks. It holds one line at a time, and keeps only a few bytes of a line that it has parsed.
class FileListReader {
public:
    static constexpr std::size_t kMostEntries = 2'000'000;

    void feed(std::string_view block);
    /// Returns the list, or nothing if it has more than kMostEntries partitions and segments.
    std::optional<FileList> finish() &&;

    /// Tells whether most lines of the sample are those of a list, and one is about a partition.
    static bool recognises(std::string_view sample);

private:
    void takeLine(std::string_view line);
    void takeFile(const std::string& path, std::optional<std::uint64_t> size);
    PartitionOnBroker* partitionAt(const std::string& path);

    FileList list_;
    std::string line_;          // as far as it has been fed
    std::string heading_;       // the directory that `ls -R` is in
    std::size_t entries_ = 0;   // partitions and segments
    std::size_t lines_ = 0;     // without blank ones, totals and headings
    std::size_t fileLines_ = 0; // of those, the ones that show a file or a directory
};

} // namespace core
