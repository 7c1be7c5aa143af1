#pragma once
// One progress for a check and for the simulation of its repairs, which consist of many walks.
//
// The total is known from the start: it is the size of the logs in view. It grows only when damage is found, by the
// passes that a simulation makes over the damaged segments.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

class CaseProgress {
public:
    /// Reports to `context.progress` while this object lives. Without that function, it does nothing.
    CaseProgress(std::uint64_t logBytes, const RunContext& context);
    CaseProgress(const Case& subject, const RunContext& context);
    ~CaseProgress();
    CaseProgress(const CaseProgress&) = delete;
    CaseProgress& operator=(const CaseProgress&) = delete;

    /// The context for the work.
    const RunContext& context() const { return context_; }
    /// Returns `events`, with calls that tell this object about finished partitions and damage in `subject`.
    AssessEvents following(const Case& subject, AssessEvents events);
    /// Adds the simulation of this finding's repair to the total.
    void expectRepairOf(const Finding& finding, const Case& subject);

private:
    class Tally;
    std::shared_ptr<Tally> tally_; // a cache can keep a copy of the context for longer
    RunContext context_;
    std::set<std::tuple<std::size_t, std::string, Offset>> damagedSegments_;
};

} // namespace core
