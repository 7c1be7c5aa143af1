#pragma once
// Moving replicas between the log dirs of one broker. The broker does the moving; this plans and verifies it.

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/remedy/capacity/reassignment.h"
#include "core/remedy/capacity/storage.h"

namespace core {

struct MoveRequest {
    std::set<PartitionKey> partitions = {}; // with neither these nor `drain`, the log dirs are balanced
    std::optional<std::size_t> drain = {};  // the index of the log dir to empty
    std::optional<std::size_t> target = {}; // the index of the only log dir to move into
    Reassignment current = {};              // the replica lists, for clusters without a metadata log
};

enum class MoveState : std::uint8_t {
    Planned,
    NotStarted, // the replica is still in another log dir
    Copying,    // the broker is filling a future replica
    Done,
    Missing,         // none of the log dirs has the replica
    Duplicate,       // several log dirs have it
    ReplicasChanged, // the replica list is no longer that of the plan
    Incomplete,      // the moved log ends below the high watermark, or before its source
    Corrupt
};

struct ReplicaMove {
    PartitionKey key = {};
    std::optional<std::size_t> from = {};
    std::size_t to = 0;
    std::optional<std::int64_t> bytes = {};
    MoveState state = MoveState::Planned;
    std::optional<std::int64_t> copiedBytes = {};
    std::optional<std::int64_t> offsetLag = {};
};

struct MovePlan {
    Text summary = {};
    std::vector<ReplicaMove> moves = {};
    Reassignment reassignment = {};             // of the planned moves
    std::vector<std::int64_t> bytesBefore = {}; // per log dir
    std::vector<std::int64_t> bytesAfter = {};
    std::vector<Text> notes = {};
    bool complete = true; // all that was asked for is planned, or verified
};

/// Also lists the moves in progress. A partition whose replicas are not known is never planned.
Result<MovePlan> planMoves(const Storage& storage, const MoveRequest& request);

/// Reads the checksums of the replicas that have arrived.
Result<MovePlan> verifyMoves(const Storage& storage, const Reassignment& planned, const Reassignment& current,
                             const RunContext& context);

std::optional<std::size_t> findLogDir(const Storage& storage, const std::string& path);

/// Refuses to replace an existing file, which may be the plan of a move in progress.
Status saveReassignment(const MovePlan& plan, const std::string& file);

inline constexpr const char* kDefaultBootstrapServer = "localhost:9092";

/// The three commands that start the moves, follow them, and remove the throttle.
std::vector<std::string> moveCommands(const Storage& storage, const std::string& file,
                                      const std::string& bootstrapServer = kDefaultBootstrapServer,
                                      std::optional<std::uint64_t> throttle = {});

} // namespace core
