#pragma once
// What the settings files of a case say. properties_file.h reads a server.properties into this, and describe_output.h
// the output of kafka-configs.sh and kafka-topics.sh with --describe.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/text.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

/// A value with which Kafka does not start.
struct InvalidSetting {
    std::string value; // safe to show
    Text expected;     // what Kafka accepts, such as "true or false"
};

/// A server.properties, a deployment file that was turned into one, or the output of a tool.
struct SettingsFile {
    std::string source;            // the name by which findings refer to the file
    std::string text;              // for readConfigFile(); once the file is added, without what that must not read
    bool named = false;            // the user gave it as a path, and it did not merely lie in a folder
    bool describesCluster = false; // it is the output of a tool, which holds for every broker

    // The rest is empty for the output of a tool.
    std::optional<std::int32_t> nodeId = {};
    std::map<std::string, std::string> properties = {}; // the settings that Seglens uses
    std::set<std::string> repeated = {};                // of those, the ones that are set to several values
    std::set<std::string> mistaken = {};                // names that the broker ignores, see settingMeantBy()
    std::map<std::string, InvalidSetting> invalid = {}; // by name
    /// The log settings that differ between the brokers of a deployment file, each with its values by node ID, as far
    /// as those are known. They are not in `text`.
    std::map<std::string, std::map<std::int64_t, std::string>> valuesByNode = {};

    /// Kafka reads its settings as Latin-1, so a byte order mark becomes a part of the first name.
    enum class Encoding : std::uint8_t { Readable, Utf16, MarkHidesSetting, MarkHidesRequiredSetting };
    Encoding encoding = Encoding::Readable;
    std::string hiddenByMark = {}; // the name of that setting
};

/// All settings files of a case.
struct SettingsEvidence {
    std::vector<SettingsFile> settings = {};
    /// Replicas, leader and ISR as kafka-topics.sh printed them, by partition name ("orders-0").
    std::map<std::string, ClusterPartition> partitions = {};
    /// Topic IDs as kafka-topics.sh printed them, by topic name.
    std::map<std::string, std::string> topicIds = {};
};

} // namespace core
