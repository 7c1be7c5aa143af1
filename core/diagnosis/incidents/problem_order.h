#pragma once
// The one order of problems, and the label of each. The terminal, the window, the report and the merge lead with the
// first.

#include "core/diagnosis/incidents/incident.h"

namespace core {

/// Whether `one` is listed before `other`. Their indexes refer to `findings`.
bool comesBefore(const Incident& one, const Incident& other, std::span<const Finding> findings);
/// A stable sort by that order, which ranks each incident only once.
void sortIncidents(std::vector<Incident>& incidents, std::span<const Finding> findings);

/// Adds the records of another occurrence of the same problem.
void addHarmOfRepeat(Incident& first, const WeighedHarm& ofRepeat);

struct ProblemLabel {
    Text banner; // "DATA LOSS"
    Text badge;  // "Data loss"
};
ProblemLabel labelOf(const Incident& incident);

} // namespace core
