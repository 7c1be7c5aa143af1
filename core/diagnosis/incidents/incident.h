#pragma once
// Groups the findings that have one cause into an incident. Each row of the catalogue says which findings it explains,
// and how near they must be. The worst cause gets the first choice, and a cause never hides a worse effect.

#include <span>
#include <vector>

#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

/// Refers to findings by their index in the list that it was built from.
struct Incident {
    enum class Kind : std::uint8_t {
        Problem, // worse than info
        Notice,  // informational, but may explain what the user saw
        Routine, // informational and common in healthy log dirs
    };
    Kind kind = Kind::Problem;
    Severity severity = Severity::Info; // the worst of its findings
    std::size_t cause = 0;
    std::size_t fix = 0;                   // the finding whose fix comes first
    std::vector<std::size_t> related = {}; // the other findings, worst first
    WeighedHarm harm = {};                 // the worst of its findings; in the first of its repeats, with their records
    bool isQuestion = false;               // it rests on an assumption
};

/// In the order of problem_order.h. Every finding that is not harmless belongs to exactly one incident.
std::vector<Incident> incidentsOf(std::span<const Finding> findings);

/// Makes the leader's corrupt batch the cause of the incident of a follower that stands before it.
void blameCorruptLeaders(std::vector<Incident>& incidents, std::span<const Finding> findings);

/// Incidents that differ only in their location and numbers.
using Repeats = std::vector<const Incident*>;
/// Keeps the order of `incidents`, and points into it.
std::vector<Repeats> repeatsOf(std::span<const Incident> incidents, std::span<const Finding> findings);

/// Worse than information.
bool isProblem(const Finding& finding);
/// The finding shows that records are missing which only another replica or a backup can supply.
bool provesMissingRecords(const Finding& finding);
/// The gap that the finding is about, if it names both ends.
std::optional<OffsetSpan> missingOffsetsOf(const Finding& finding);
/// For corrupt bytes that end a log, how many of their offsets lie below the high watermark. Nothing for other
/// findings, or if no high watermark is known.
std::optional<std::int64_t> acknowledgedInCorruptEnd(const Finding& finding);

} // namespace core
