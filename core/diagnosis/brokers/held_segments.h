#pragma once
// A broker keeps every segment open. If someone deletes a .log file, the broker goes on serving and writing it, and
// the records are lost only when it stops. core/remedy/steps/disks/rescue_steps.h gets them back.

#include <set>
#include <span>

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/catalogue/finding_sets.h"

namespace core {

struct HeldSegments {
    std::vector<Finding> findings = {};       // one for each partition
    std::set<std::size_t> unseenLogDirs = {}; // their brokers may be running, and their open files cannot be seen
};

HeldSegments checkHeldSegments(const Case& subject);

/// A partition that a running broker lacks is only a question, and gets no steps. So its fix has the user look.
void warnOfAbsenceWhileRunning(Finding& finding, const Case& subject);

/// Whether a deleted .log file is among the causes of such a finding.
bool canShowDeletedSegment(const Finding& finding);
/// Returns the indexes of those of one check's findings for which it is the likely cause.
std::vector<std::size_t> signsOfDeletedSegments(std::span<const Finding> findings);
/// Returns the partitions whose replicas together have all records, by a comparison of them.
std::set<std::string> partitionsWholeOnPeers(std::span<const Finding> findings);

/// Gives Trait::MayBeHeldOpen to the findings about records that only the brokers of `unseenLogDirs` may still have.
void markWhatMayBeHeld(std::span<Finding> findings, const std::set<std::size_t>& unseenLogDirs);

} // namespace core
