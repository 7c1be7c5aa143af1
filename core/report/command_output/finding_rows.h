#pragma once
// Findings and the verdict in output (cli.md 3).

#include <string>
#include <vector>

#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/text/json_writer.h"
#include "core/report/text/row.h"

namespace core {

/// Where a finding's partition stands in this output; empty parts are left out.
struct FindingOrigin {
    std::string path = {}; // escaped
    std::string dir = {};  // escaped
};

void writeFinding(JsonWriter& json, const FindingOrigin& origin, const Finding& finding, const CaseFixes& fixes);
void writeVerdict(JsonWriter& json, const Assessment& assessment);
/// The members `missing`, `suspected`, `givenUp`, `discarded` and `partitions`.
void writeLoss(JsonWriter& json, const AffectedRecords& affected);
/// The members `title`, `certainty` and `steps`.
void writeIncidentSteps(JsonWriter& json, const CaseIncident& incident);
/// An array. Only the first `listed` findings are in the output, so the others are not referred to.
void writeSteps(JsonWriter& json, std::span<const Step> steps);
void writeIncidents(JsonWriter& json, const Assessment& assessment, std::uint64_t listed);
/// An array.
void writeRecentDeletions(JsonWriter& json, const RecentDeletions& deletions);
/// An array: the Kafka version that each broker in view is judged by, and how it is known.
void writeBrokers(JsonWriter& json, const Case& subject, std::span<const BrokerSource> sources = {});
void writeScanned(JsonWriter& json, const CheckScanned& scanned, double seconds);

Tone toneOf(Severity severity);

/// A line for people, in the tone it should have.
struct TonedLine {
    std::string text;
    Tone tone = Tone::Plain;
};

} // namespace core
