#pragma once
// The actions about records that no repair of the case brings back.

#include <set>

#include "core/remedy/steps/procedure/wording.h"

namespace core {

struct GroupReset {
    std::string group = {}; // not escaped
    std::string type = {};  // as Group::type
    std::string topic = {};
    std::int32_t partition = 0;
    Offset offset = {};
};

} // namespace core

namespace core::act {

/// Comes before a loss is accepted. Its command, if it has one, restores from what the user has found.
struct LookForCopy {
    enum class Replicas : std::uint8_t { OnlyThisOne, AllLackThem, Unknown };
    std::set<std::string> partitions;
    Replicas replicas = Replicas::Unknown;
    std::string logDir = {}; // set if whole partition directories are missing, which are simply put back there
    bool operator==(const LookForCopy&) const = default;
};
Text wordsOf(const LookForCopy& look, const Wording& wording);

struct AcceptMissingRecords {
    bool isOfWholePartitions = false;
    bool operator==(const AcceptMissingRecords&) const = default;
};
Text wordsOf(const AcceptMissingRecords& accept, const Wording& wording);

inline constexpr Saying kProduceAgain{
    TR("Unless that was done already, produce the exported records again with seglens-replay, which "
       "leaves out aborted records and transaction markers. They get new offsets, and so replace any "
       "newer values of the same keys.")};

// These groups have committed offsets that an accepted loss leaves beyond the log end.
inline constexpr Saying kResetGroup{TR("If the records stay lost, stop and reset group %1. It stands "
                                       "beyond the new end of %2, and can skip new records.")};
inline constexpr Saying kResetGroups{TR("If the records stay lost, stop and reset groups %1. They stand "
                                        "beyond the new end of %2, and can skip new records.")};

} // namespace core::act

namespace core::caveat {

/// On the advice for the first of several partitions that lack records. One start can discard them all.
inline constexpr Saying kSameForOthers{TR("Do the same for %1.")};
inline constexpr Saying kMovedFilesAreCopy{
    TR("If the .log files were moved away, their folder is that copy. Do not move them back by hand.")};
inline constexpr Saying kRecordsAreSetAside{TR("%1 has records of %2. To put it back, rename it to %3.")};
/// The controller knows a replica by the ID of its disk, and learns of the new disk only after the first startup.
inline constexpr Saying kLeaderMayNeedRestart{TR("If they have no leader after the startup, restart the broker once.")};
inline constexpr Saying kShareToolMayLackOffset{
    TR("If your version of the tool lacks --to-offset, use --to-earliest, which delivers the older records again.")};

} // namespace core::caveat
