#pragma once
// Tells each problem what it rests on (core/diagnosis/catalogue/assumptions.h), and whether its loss lies further ahead
// than the next start. The assumption of a crash is marked as the files are read (core/diagnosis/copies/copy_judge.h).

#include <set>

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

void markAssumptions(std::span<Finding> findings, const Case& subject, const RunContext& context);

/// Sets Finding::isOfRunningBroker and Finding::isLossDeferred.
void markDeferredLoss(Finding& finding, const Case& subject);

/// The log dirs that look like a copy that broke off. A clean shutdown leaves every file whole, so files that are cut
/// off and missing beside its marker are more likely that than damage.
std::set<std::size_t> possiblyIncompleteCopies(std::span<const Finding> findings, const Case& subject);

/// Names the broker's log dirs, if it has several and only their node ID suggests that they belong together. Otherwise
/// the text is empty.
Text logDirsTakenForOneBroker(const Case& subject, const Broker& broker);

} // namespace core
