#pragma once
// "My records are gone" often has a cause that is no damage. This lists what the metadata log and the server logs show
// of it for the last seven days. The list states facts: it does not guess whether a deletion was intended, and it has
// no advice.

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/id.h"
#include "core/base/text.h"

namespace core {

class Case;

/// One line of the list: deletions of one kind that belong together.
struct RecentDeletion {
    enum class Kind : std::uint8_t {
        Topics,   // topics were deleted, and perhaps created again
        Settings, // retention or the cleanup policy was changed so that it keeps less
        Request   // DeleteRecords
    };
    Kind kind = Kind::Topics;
    TimestampMs time = {};                // of the latest of them
    bool isServerLogTime = false;         // `time` is as a server log prints it, in an unknown time zone
    std::vector<std::string> topics = {}; // all of them, sorted; `text` names only the first few
    Text text = {};                       // whole sentences, without `time`

    /// "2026-12-31 05:33:30 UTC". The time of a server log has no zone.
    TextArg shownTime() const;
};

/// The word for a kind in JSON, and back.
std::string_view deletionKindName(RecentDeletion::Kind kind);
std::optional<RecentDeletion::Kind> parseDeletionKind(std::string_view name);

struct RecentDeletions {
    static constexpr std::size_t kMostLines = 3;
    std::vector<RecentDeletion> lines = {}; // the latest first

    /// "from the metadata log", to follow the heading.
    Text sources() const;
};

/// Reads no file. If only some partitions are in view, it lists only what concerns their topics.
/// Returns null if there are none.
std::shared_ptr<const RecentDeletions> recentDeletionsOf(const Case& subject);
/// Makes one list of the lines of several hosts.
std::shared_ptr<const RecentDeletions> mergedDeletions(std::vector<RecentDeletion> ofHosts);

} // namespace core
