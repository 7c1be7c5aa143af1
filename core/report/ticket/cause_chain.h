#pragma once
// Why the worst problem happens, as links of which each leads to the next. The chain goes only as far as the simulated
// startup or the incident proves it, so it can be one sentence.

#include "core/report/ticket/report.h"

namespace core {

struct CauseChain {
    std::vector<Text> links = {};
    std::vector<Text> remarks = {};           // further proof, and the likely cause
    std::optional<std::size_t> includes = {}; // another incident, which is the first link
};

/// From the incident's own reasons. Its quotes of a server log are left out if the page `hasLogLine` already.
CauseChain causeChainOf(const Assessment& assessment, const CaseIncident& incident, bool hasLogLine = false);
/// Also says why the simulated startup reads the corrupt bytes at all.
CauseChain causeChainOf(const Report& report, const CaseIncident& incident, bool hasLogLine);

} // namespace core
