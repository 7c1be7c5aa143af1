#pragma once
// The inputs of the check of one partition, and where its findings go.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/storage/settings/settings.h"

namespace core {

class CheckCache;
struct ClusterState;
class RemoteUploads;
struct Segment;
class TransactionLog;

/// The first byte and offset of a partition that its check has not read yet.
struct UnreadPlace {
    Offset segment = {};
    std::uint64_t position = 0;
    Offset offset = {};
};
/// Gets nothing as the place once the whole log of `dir` is read. Called by any thread.
using ReachSink = std::function<void(const std::string& dir, const std::optional<UnreadPlace>& next)>;

struct CheckOptions {
    Depth depth = Depth::Walk;
    Settings settings = {};
    /// What the cluster's metadata says (storage/internal_topics/cluster_state.h), for what is checked and predicted
    /// across partitions; null: not known. The settings above are those of the partition already, where one alone is
    /// checked.
    std::shared_ptr<const ClusterState> cluster = {};
    /// By topic, as kafka-topics.sh has printed them; null: not known. It outlives the check.
    const std::map<std::string, std::string>* describedTopicIds = nullptr;
    /// Shared by the partitions of one run; null: read from the log dir of the partition.
    std::shared_ptr<TransactionLog> transactionLog = {};
    std::shared_ptr<RemoteUploads> uploads = {};
    std::set<std::string> only = {};     // ids; empty: all
    std::optional<bool> cleanStart = {}; // overrides what the marker says
    /// Who runs the broker, for permissions; nothing: the owner of the log dir, where it is on disk.
    std::optional<std::uint32_t> brokerUid = {};
    std::optional<TimestampMs> now = {}; // reference time; nothing: the newest time that the files tell of
    /// Null: every segment is read.
    std::shared_ptr<CheckCache> cache = {};
    GivenUp givenUp = {};
    std::vector<OpenGap> openGaps = {};
    std::vector<std::shared_ptr<const Directory>> peerLogDirs = {}; // as in GapCauses
    /// The batches of other closed segments are not read; null: all are. It outlives the check.
    const std::set<Offset>* segments = nullptr;
    bool alwaysReadsActiveSegment = true; // false: only if `segments` has it
    /// At Depth::Walk, the segments whose records are decoded all the same. If it is set, so are all compressed
    /// messages of magic 0 and 1, because only their records tell which offsets they have.
    std::function<bool(const Segment&)> alsoDecodes = {};
    ReachSink reached = {};
};

/// Findings stream as they are known: glance ones first, then segment by segment, and last what takes the whole
/// partition. Called by one thread at a time, not always the same.
using FindingSink = std::function<void(Finding)>;

} // namespace core
