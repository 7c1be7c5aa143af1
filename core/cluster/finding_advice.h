#pragma once
// A result may be forged, so none of its sentences or commands becomes a step. Instead, each finding names the variants
// of its row that have its advice, and the merge binds its own catalogue to the finding's facts. Where that is not
// enough, the step is a new check on that host, which prints the advice itself.

#include "core/cluster/host_result.h"
#include "core/cluster/untrusted_json.h"
#include "core/diagnosis/answer_types/step.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/text/json_writer.h"

namespace core {

/// On the host: adds the member "advice" to a finding, unless its fix was worded for the case.
void writeSourceOfAdvice(JsonWriter& json, const Finding& finding, const CaseFixes& fixes);

/// Returns `finding` with the facts of `json`, and with this version's advice. Nothing if those facts do not give it,
/// as in every result before Seglens 0.9.
std::optional<Finding> withOwnAdvice(Finding finding, const JsonNode& json);

/// Which kinds of steps a host has given for an incident. It has seen the files, which can rule out general advice.
struct WorkOfHost {
    /// Its advice, apart from the stop, the checks, the start and the simulated repairs.
    struct Advice {
        bool exists = false;
        bool hasCommand = false;
    };
    Advice beforeStart = {};
    Advice afterStart = {};
    bool holds = false;
    bool starts = false;
    bool hasWarnings = false;

    HostIncident::Need need = HostIncident::Need::Nothing;
    bool stops = false;
    bool boundsLoss = false; // a repair has --only-offsets
};

/// Nothing without steps, and for those of Seglens 0.2, which have no kinds.
std::optional<WorkOfHost> workOfHost(const JsonNode& steps);

/// Returns the advice for an incident with this cause. `fix` is from withOwnAdvice().
Actions adviceOfResult(const Finding& cause, const std::optional<Finding>& fix, const WorkOfHost& work);

/// The step in the place of advice whose facts a result lacks. adviceOnHost() gives it its command.
Action checkForAdviceOn(const Finding& cause);

} // namespace core
