#pragma once
// Counts the messages and the unknown errors of a log while it is read.

#include <set>

#include "core/case/server_log/run_tracker.h"

namespace core {

/// A LogMatch keeps at most so many places.
inline constexpr std::size_t kMostPlacesOfMatch = 50;

/// Returns the index of `place` in the places of the match, to which it is added if it is new. If they are full, it
/// sets `morePlaces` and returns nothing.
std::optional<std::size_t> addPlaceTo(LogMatch& match, const LogPlace& place);

/// Fills `matches`, `errors` and `otherErrors` of a digest.
class MatchCounter {
public:
    /// Counts an entry that is the message `found.message`.
    void countKnown(EntryMatch found, const LoggedEntry& entry, const RunTracker& runs, LogDigest& digest);
    /// Counts an error that is no known message.
    static void countUnknown(EntryMatch found, const LoggedEntry& entry, const RunTracker& runs, LogDigest& digest);

    /// Leaves one match for each message, once the log is read. A message with {name}, such as the rebalance of a
    /// group, has had one for each name. A name that was logged in the last ten minutes wins, then the one that was
    /// logged in more different minutes, and then the one with more lines. The counts of the other names are dropped on
    /// purpose: the answer is about one group that keeps rebalancing, and not about many that each did so once.
    static void keepOneNamePerMessage(LogDigest& digest);

private:
    void trackLeaders(const EntryMatch& found, LogDigest& digest);

    std::set<std::string> leaderless_; // the partitions that have had no leader, and have not got one since
};

} // namespace core
