#pragma once
// What is given beside Kafka's files: logs, server.properties, file lists, and the output of kafka-configs.sh and
// kafka-topics.sh with --describe. Each file is recognised by its content and read once.

#include <set>

#include "core/case/file_list.h"
#include "core/io/directory.h"
#include "core/payload/cluster_state.h"
#include "core/segment/settings.h"
#include "core/server_log/log_story.h"

namespace core {

struct InvalidSetting {
    std::string value; // safe to show
    Text expected;
};

struct SettingsFile {
    std::string source;
    std::string text;
    bool describesCluster = false;                      // the output of a tool, which holds for every broker
    std::map<std::string, std::string> properties = {}; // otherwise: those that Seglens uses
    std::set<std::string> repeated = {};                // of those, the ones with several values
    std::set<std::string> mistaken = {};                // names that the broker ignores
    std::optional<std::int32_t> nodeId = {};
    std::map<std::string, InvalidSetting> invalid = {}; // by name: Kafka does not start with these
    bool named = false;                                 // it was among the paths
};

/// A path that the user gave, and what it turned out to be.
struct GivenPath {
    enum class Role : std::uint8_t { Data, Evidence, EmptyFolder, Unread };
    std::string path;
    Role role = Role::Data;
    std::optional<Error> why = {}; // of the last two
};

struct CaseEvidence {
    std::vector<GivenPath> given = {};   // all paths of the case in their order; see core/case/open_case.h
    std::vector<std::string> paths = {}; // those that hold nothing else, as given
    std::vector<LogDigest> logs = {};
    std::vector<LogStory> stories = {}; // of the logs; set by the case
    std::vector<SettingsFile> settings = {};
    /// Replicas, leader and ISR as kafka-topics.sh printed them, by partition name ("orders-0").
    std::map<std::string, ClusterPartition> partitions = {};
    std::map<std::string, std::string> topicIds = {}; // likewise, by topic
    std::vector<FileList> fileLists = {};
    std::vector<Error> unread = {};
    std::map<std::string, std::int64_t> modifiedMs = {}; // of the logs that are plain files, by source
    std::uint64_t bytes = 0;

    bool empty() const { return logs.empty() && settings.empty() && unread.empty(); }
    /// Null if there is none. `alone`: the case has no other broker.
    const LogStory* storyOf(std::optional<std::int32_t> nodeId, bool alone) const;
    const SettingsFile* propertiesOf(std::optional<std::int32_t> nodeId, bool alone) const;
    /// Adds what is known about this broker to what the user has stated, which stays.
    void addSettings(Settings& stated, std::optional<std::int32_t> nodeId, bool alone) const;
};

/// False, without a change, unless the file or pipe is a log or has settings. It may be compressed.
bool addEvidenceFile(CaseEvidence& evidence, const std::string& path, const RunContext& context);
/// The same for plain text on standard input, which it then has consumed.
Status addPipedEvidence(CaseEvidence& evidence, int fd, const RunContext& context);
/// Adds the logs of brokers and the settings in a folder or an archive, outside its log dirs.
void addEvidenceIn(CaseEvidence& evidence, const Directory& top, const RunContext& context);

/// Takes any text for a log, and searches a folder or an archive. A log that is only partly readable is in `unread`
/// too.
Status addLogs(CaseEvidence& evidence, const std::string& path, const RunContext& context);
Status addPipedLogs(CaseEvidence& evidence, int fd, const std::string& name, const RunContext& context);

} // namespace core
