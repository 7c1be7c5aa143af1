#pragma once
// Gathers the facts for the permission to start (start_facts.h) from a checked case.

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/permission/judge_start.h"

namespace core {

/// What the check of one broker has read.
struct StartupReading {
    Coverage coverage = {};
    bool hasSkippedPartition = false; // the startup of some partition was not simulated
    bool hasReadError = false;        // on any file of the case, also a peer's, the settings or a server log
};

/// `readings` is by broker, and `assessment` needs only its findings, its coverage and its replicas.
StartFacts startFactsOf(const Case& subject, const Assessment& assessment,
                        const std::map<std::size_t, StartupReading>& readings, const RunContext& context);

/// A case with the changes of a repair, and what the repair knows about it.
struct RepairedCase {
    const Case& files;
    FindingRefs findings;
    std::span<const SurveyedPartition> replicas;
    Text unproven = {}; // set if these files prove no broker's startup: why
};

/// Returns the permission after a repair. `before` is the assessment from which it was planned. No segment is read.
StartPermission permissionAfter(const Assessment& before, const RepairedCase& after, const RunContext& context);

/// Judges the start with the one fact that assess() cannot know: the procedure holds a broker for this finding, as when
/// the planner refuses its repair. Null if it holds none.
StartPermission judgeStartWithHold(const Assessment& assessment, const Finding* heldFor);

/// Returns a loss whose records are in a -delete directory of the same broker, which a startup removes. Null if none.
const Finding* lossThatStartMakesFinal(const Case& subject, const Assessment& assessment);

/// Returns the permission of the brokers whose start this incident forbids by itself.
StartPermission holdsOfIncident(const Assessment& assessment, const Incident& incident);

} // namespace core
