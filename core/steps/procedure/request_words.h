#pragma once
// The actions that ask for what the next answer needs.

#include "core/steps/procedure/wording.h"

namespace core::act {

struct RunCollector {
    bool isAgain = false;
    bool isInsteadOfProgram = false; // for those who may not run Seglens on the host
    bool operator==(const RunCollector&) const = default;
};
Text wordsOf(const RunCollector& run, const Wording& wording);

/// Ends a procedure before the start.
struct AwaitAnswer {};
Text wordsOf(const AwaitAnswer& await, const Wording& wording);

} // namespace core::act

namespace core::caveat {

struct SizeOfRecords {
    TextArg size;
};
Text wordsOf(const SizeOfRecords& records, const Wording& wording);

enum class AboutRequest : std::uint8_t {
    HasCredentials,
    NeedsNewCollector,
    IsForUnseenReplicas,
    IsForEveryNode,
    HasNoAlternative, // the files are too many or too large to be sent
};
Text wordsOf(AboutRequest about, const Wording& wording);

} // namespace core::caveat
