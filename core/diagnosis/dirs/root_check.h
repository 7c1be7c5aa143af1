#pragma once
// What a glance at the log dirs of a broker tells before any partition is checked (health checks 9 to 11).

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/diagnosis/check_support/check_context.h"

namespace core {

/// What is kept of a partition dir.
struct PartitionFacts {
    std::string dir;
    std::optional<PartitionDirName> name = {};
    std::string topicId = {}; // empty: none that could be read
    TimestampMs created = {}; // when the topic id was written
    std::optional<Offset> logEnd = {};
    bool zeroTailed = false; // the active segment's index ends in zeros
    bool aheadOfLog = false; // its recovery point, high watermark or a producer snapshot lies beyond its log end
    bool activeHasData = false;
    bool compressedLogs = false; // such as .log.gz
    std::uint64_t logs = 0;
    std::uint64_t logBytes = 0;
    std::uint64_t logsWithoutIndex = 0;
    std::uint64_t indexRoom = 0; // bytes that a start allocates for the active segment's indexes
};

/// The free space of a log dir's disk.
struct FreeSpaceFacts {
    std::uint64_t freeBytes = 0;
    std::uint64_t neededBytes = 0; // for a startup
    Text use = {};                 // what fills the disk; only if it is full
};

struct LogDirFacts {
    std::shared_ptr<const Directory> directory;
    std::shared_ptr<const RootState> root;
    std::vector<std::string> dirs; // to check
    std::vector<std::string> foreignDirs = {};
    std::map<std::string, std::string> nestedLogDirs = {}; // directory -> the log dir at or below it, as shown
    std::vector<PartitionFacts> partitions = {};           // all of the log dir
    bool whole = true;                                     // all of it is checked
    bool loggedFull = false;                               // the broker's log says that a disk was full
    std::map<std::string, Offset> cleanerRepeatsFrom = {}; // by partition, according to the broker's log
    std::optional<FreeSpaceFacts> space = {};              // nothing: unknown, as in an archive
    std::optional<std::uint32_t> brokerUid = {};
    std::optional<PartitionDir> onlyPartition = {}; // if `dirs` is just that, which saves listing it again
    std::string shownPath() const;                  // escaped; empty in memory
};

using RootSink = std::function<void(std::size_t logDir, Finding)>;

/// The facts of a log dir. Error: Io when it cannot be listed, Cancelled.
Result<LogDirFacts> factsOf(const std::shared_ptr<const Directory>& directory,
                            const std::optional<std::vector<std::string>>& onlyDirs, const CheckOptions& options,
                            const RunContext& context);

/// Starts a finding about a log dir, or about `dir` or `file` in it.
FindingDraft draftOfLogDir(const char* id, Severity severity, const std::string& dir, const std::string& file);

/// The file of this kind at the top of the log dir; null if there is none, or only a leftover.
const NamedFile* liveRootFile(const RootState& root, FileKind kind);

/// What gzip or logrotate has left of .log files that are gone.
std::vector<std::string> compressedLogsOf(const PartitionDir& partition);

/// TOPIC-PARTITION as in the broker's log, escaped.
std::string shownTopicPartition(const std::string& topic, std::int32_t partition);

void checkRootFiles(const std::vector<LogDirFacts>& logDirs, const CheckOptions& options, const RootSink& sink);
void checkAcrossDirs(const std::vector<LogDirFacts>& logDirs, const CheckOptions& options, const RootSink& sink);

/// The KRaft files, and the directory names that the Kafka version does not know.
void checkNode(const std::vector<LogDirFacts>& logDirs, const CheckOptions& options, TimestampMs now,
               const RootSink& sink);

/// The topic id that other partitions of the topic have, when they agree.
std::optional<std::string> siblingTopicId(const std::vector<LogDirFacts>& logDirs, const std::string& topic);

} // namespace core
