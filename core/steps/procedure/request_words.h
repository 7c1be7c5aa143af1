#pragma once
// The actions that ask for what the next answer needs.

#include "core/steps/procedure/wording.h"

namespace core::act {

/// On Action::host. It is said below the steps.
struct RunCollector {
    bool isInsteadOfProgram = false; // for those who may not run Seglens on the host
    bool isFirst = true;             // of the calls for several hosts
    bool operator==(const RunCollector&) const = default;
};
Text wordsOf(const RunCollector& run, const Wording& wording);

enum InRequest : std::uint8_t {
    /// Ends a procedure before the start.
    AwaitAnswer,
    HoldUntilReport,
    /// In the place of the full check, which would keep a large broker down.
    CheckStartupOfHost,
    /// Ends a procedure before the start. The step before it has written a report that has seen all files.
    FollowNewReport,
};
Text wordsOf(InRequest action, const Wording& wording);

} // namespace core::act

namespace core::caveat {

struct SizeOfRecords {
    TextArg size;
};
Text wordsOf(const SizeOfRecords& records, const Wording& wording);

enum class AboutRequest : std::uint8_t {
    HasCredentials,
    NeedsNewCollector,
    IsForEveryNode,
};
Text wordsOf(AboutRequest about, const Wording& wording);

} // namespace core::caveat
