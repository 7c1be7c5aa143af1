#pragma once
// Who a broker is by meta.properties of its log dirs, and what of it stops a start (start-up 2.2, step 1).

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/release_rules.h"
#include "core/broker/startup/start.h"

namespace core {

struct StartIdentity {
    enum class File : std::uint8_t { Absent, Unreadable, Read };
    File file = File::Absent;
    std::optional<Error> openError = {}; // for this user; the broker may be able to read it
    bool zookeeper = false;              // by the file's version, and where there is no file by the release
    bool kraft = false;                  // the file says so
    std::optional<std::int32_t> nodeId = {};
    std::string clusterId = {};        // empty: none
    std::string directoryId = {};      // empty: none
    bool metadataLog = false;          // __cluster_metadata-0 is in the log dir
    bool hasClusterId = false;         // an empty value counts
    bool blank = false;                // the file has no property at all
    bool recoveryPoints = false;       // the checkpoint file exists
    std::optional<Text> encoding = {}; // why the broker may not find what an editor shows
    /// The voters in quorum-state, ascending. Read only for a Kafka version that compares them with its settings.
    std::vector<std::int32_t> storedVoters = {};
    /// Set if the file has the mark of an unfinished change (core/format/unfinished_line.h), and escaped. The other
    /// members tell of the file without that line.
    std::optional<std::string> unfinishedJournal = {};

    /// Root files were copied selectively: a broker writes both of these before any other.
    bool isPartialCopy() const { return file == File::Absent && !recoveryPoints && !metadataLog; }
};

inline constexpr const char* kBlankMeta = TR("meta.properties is empty.");

StartIdentity identityOf(const Directory& logDir, const Release& release);

/// Nothing: the start goes on. `others`: the broker's further log dirs.
std::optional<StartFailure> identityFailure(const StartIdentity& own, const std::vector<StartIdentity>& others,
                                            const StartOptions& options, const ReleaseRules& rules);

/// What the mark of an unfinished change, in this log dir or in another, does to this one. It comes before all else.
std::optional<StartFailure> unfinishedChangeFailure(const StartIdentity& own, const std::vector<StartIdentity>& others,
                                                    const ReleaseRules& rules);
bool isOfUnfinishedChange(const StartFailure& failure);

/// In ZooKeeper mode: the stored broker.id is not the configured one, or an old version finds an empty file.
std::optional<StartFailure> brokerIdFailure(const StartIdentity& own, const Settings& settings);

} // namespace core
