#pragma once
// The usual procedure of a case, which the rule tables fill (step_rules.h).

#include <map>
#include <set>

#include "core/remedy/steps/procedure/procedure.h"
#include "core/remedy/steps/rules/step_facts.h"

namespace core {

struct CaseProcedures {
    Procedure ofProblems;
    std::map<std::size_t, Procedure> ofNotes = {};     // by incident; a note needs no action, so it stays apart
    std::vector<std::size_t> endByThemselves = {};     // the problems without an action
    std::shared_ptr<const SimulatedFiles> result = {}; // what the repairs leave; null if they were not simulated
};

/// The records of the `unrecoverable` occurrences are lost for good. Returns nothing if the commands are for the
/// brokers' hosts, and the work cannot be done there.
std::optional<CaseProcedures> proceduresByRules(const CaseFacts& facts, const AssessOptions& options,
                                                const std::set<const Incident*>& unrecoverable);

} // namespace core
