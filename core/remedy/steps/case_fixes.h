#pragma once
// The steps are the only adviser. A finding and a logged message have the catalogue's general fix, which knows nothing
// of the rest of a case: "Start a broker listed under Isr" erases all replicas if that broker's disk is empty. The
// steps are made from that fix, but nobody prints it. Whatever shows a fix gets its words here.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

struct LogMessage;

/// What becomes of general advice that starts a broker.
enum class AdviceGate : std::uint8_t {
    Open,        // every stopped broker can be started, or the case has none
    Conditional, // a start is not proven safe, or would only fail. The advice may be the very fix, so it gets a
                 // condition.
    Closed       // a start can cost records, so the advice is withheld
};

/// Goes by the permission to start, and by the steps if the assessment has them.
AdviceGate gateOf(const Assessment& assessment);

/// What a case says to general fixes. Without a case, it leaves them as they are.
struct CaseFixes {
    AdviceGate gate = AdviceGate::Open;
    std::set<std::string> withOnlyReplica = {}; // the partitions whose missing records only a backup can have
    std::set<std::string> toRescue = {};        // the partitions whose deleted files a broker may still have open

    Repair fixOf(const Finding& finding) const;
    Text fixOf(const LogMessage& message) const;
    /// It ends with the answer's advice, if that has any.
    Text explanationOf(const LogAnswer& answer) const;
};

/// The assessment must have its steps.
CaseFixes fixesBySteps(const Assessment& assessment);

/// Returns Assessment::fixes. Until there is an assessment with steps, the general fixes stand.
const CaseFixes& fixesOf(const Assessment* assessment);

/// Whether the fix must not be shown before the steps are known.
bool mayStepsChangeFix(const Finding& finding);

} // namespace core
