#pragma once
// Findings as text, as `check --verbose` lists them.

#include "core/report/command_output/finding_rows.h"

namespace core {

/// The finding's file or directory as the user named it; empty for a log dir as a whole.
std::string findingPath(const FindingOrigin& origin, const Finding& finding);

/// One finding in full.
std::vector<TonedLine> findingLines(const FindingOrigin& origin, const Finding& finding, const CaseFixes& fixes,
                                    const Translate& say);

} // namespace core
