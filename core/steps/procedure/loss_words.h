#pragma once
// The actions about records that no repair of the case brings back.

#include <set>

#include "core/steps/procedure/wording.h"

namespace core {

struct GroupReset {
    std::string group = {}; // not escaped
    std::string type = {};  // as Group::type
    std::string topic = {};
    std::int32_t partition = 0;
    Offset offset = {};
    bool operator==(const GroupReset&) const = default;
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

/// These groups have committed offsets that an accepted loss leaves beyond the log end.
struct ResetGroupsBeyondEnd {
    std::vector<GroupReset> resets = {};
    bool operator==(const ResetGroupsBeyondEnd&) const = default;
};
Text wordsOf(const ResetGroupsBeyondEnd& reset, const Wording& wording);

} // namespace core::act

namespace core::caveat {

/// On the advice for the first of several partitions that lack records. One start can discard them all.
struct SameForOthers {
    std::set<std::string> partitions;
    bool operator==(const SameForOthers&) const = default;
};
Text wordsOf(const SameForOthers& others, const Wording& wording);

/// The controller knows a replica by the ID of its disk, and learns of the new disk only after the first startup.
struct LeaderMayNeedRestart {};
Text wordsOf(const LeaderMayNeedRestart& caveat, const Wording& wording);

/// On the reset of a share group.
struct ShareToolMayLackOffset {};
Text wordsOf(const ShareToolMayLackOffset& caveat, const Wording& wording);

} // namespace core::caveat
