#pragma once
// The actions about records that no repair of the case brings back.

#include <set>

#include "core/steps/procedure/wording.h"

namespace core::act {

/// Comes before a loss is accepted. Its command, if it has one, restores from what the user has found.
struct LookForCopy {
    enum class Replicas : std::uint8_t { OnlyThisOne, AllLackThem, Unknown };
    std::set<std::string> partitions;
    Replicas replicas = Replicas::Unknown;
    bool operator==(const LookForCopy&) const = default;
};
Text wordsOf(const LookForCopy& look, const Wording& wording);

struct AcceptMissingRecords {};
Text wordsOf(const AcceptMissingRecords& accept, const Wording& wording);

/// These groups have committed offsets that an accepted loss leaves beyond the log end.
struct ResetGroupsBeyondEnd {
    std::set<std::string> partitions = {};
    std::set<std::string> groups = {};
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

/// On the reset of a share group.
struct ShareToolMayLackOffset {};
Text wordsOf(const ShareToolMayLackOffset& caveat, const Wording& wording);

} // namespace core::caveat
