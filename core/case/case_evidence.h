#pragma once
// Evidence is what is given beside Kafka's data: server logs, server.properties, file lists, and the output of
// kafka-configs.sh and kafka-topics.sh with --describe. Each file is recognised by its content and read once
// (read_evidence.h). This header has the result, and finds the log and the settings of one broker in it.

#include "core/case/hosts.h"
#include "core/case/sent_files/collector_manifest.h"
#include "core/case/sent_files/file_list.h"
#include "core/case/server_log/log_story.h"
#include "core/case/settings/settings_files.h"
#include "core/change/known_change.h"
#include "core/io/directory.h"
#include "core/io/read_failures.h"
#include "core/storage/settings/settings.h"

namespace core {

/// A path that the user gave, and what it turned out to be.
struct GivenPath {
    enum class Role : std::uint8_t { Data, Evidence, EmptyFolder, Unread };
    std::string path;
    Role role = Role::Data;
    std::optional<Error> why = {}; // for EmptyFolder and Unread: why the path could not be used
};

/// A log dir that came in an archive of the collector, packed or unpacked (find_manifest.h).
struct CollectedLogDir {
    std::weak_ptr<const Directory> directory;
    std::shared_ptr<const CollectorManifest> manifest;
    std::string pathOnHost;
    FileContent fileList = {}; // of the whole archive
    /// What the collector could not read of this log dir. ReadFailures reports it for as long as this exists.
    std::shared_ptr<const std::vector<ReadFailure>> unread = {};
    std::vector<KnownChange> packedChanges = {}; // that Seglens made to it on its host, oldest first
};

/// All evidence of a case. The settings files, and the partitions that they describe, are in the base.
struct CaseEvidence : SettingsEvidence {
    std::vector<GivenPath> given = {};   // all paths of the case in their order; see core/case/open_case.h
    std::vector<std::string> paths = {}; // the given paths that hold evidence and no data
    std::vector<LogDigest> logs = {};
    std::vector<LogStory> stories = {}; // the logs joined by node; set by the case
    std::vector<Host> hosts = {};
    std::vector<FileList> fileLists = {};
    std::vector<CollectedLogDir> collected = {};
    std::vector<Error> unread = {};                      // what may be evidence, but was not read or only in part
    std::map<std::string, std::int64_t> modifiedMs = {}; // of the logs that are plain files, by source
    std::map<std::string, std::string> filesOnDisk = {}; // the source of each plain file, by its path
    std::uint64_t bytes = 0;                             // of all texts that were taken as evidence
    std::vector<ReadFailure> readFailures = {};          // that were met while the given paths were sorted

    /// Tells whether there is nothing to report on without data. A file list only describes data, so it does not count.
    bool empty() const { return logs.empty() && settings.empty() && unread.empty(); }

    // `alone` says that the case has no other broker. A single log or file is then this broker's, even without its ID.

    /// Returns what the logs of this broker tell, or null if no log is clearly its own.
    const LogStory* storyOf(std::optional<std::int32_t> nodeId, bool alone) const;
    /// Returns the server.properties of this broker, or null if no file is clearly its own.
    const SettingsFile* propertiesOf(std::optional<std::int32_t> nodeId, bool alone) const;
    /// Adds what is known about this broker to what the user has stated, which stays.
    void addSettings(Settings& stated, std::optional<std::int32_t> nodeId, bool alone) const;
};

} // namespace core
