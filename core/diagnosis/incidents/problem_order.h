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

    // For its colour and its mark.
    Severity severity = Severity::Info;
    ProblemHarm harm = ProblemHarm::Other;
    bool isQuestion = false;
};
ProblemLabel labelOf(const Incident& incident);
/// For records that are lost although no finding is that severe, as above the high watermark.
ProblemLabel labelOfLostRecords();

} // namespace core
