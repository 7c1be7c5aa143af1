#pragma once
// One repair out of findings: each finding's own verb (health checks 0), all on one overlay, in an order in which a
// step finds what it needs: leftovers, logs, splits, indexes, producers, leader epochs, checkpoints, topic id, the
// hand-over. What only a person can decide is never done, but told.

#include <set>
#include <span>
#include <string>

#include "core/diagnosis/catalogue/finding.h"
#include "core/remedy/repair/repair.h"

namespace core {

struct FindingRepairRequest {
    Settings settings = {};
    std::set<std::string> ids = {};          // findings by id; empty: all
    bool lossless = false;                   // only what loses nothing, and is automatic or named
    std::optional<std::string> topicId = {}; // for partition.metadata, given by a person
    bool restoreBits = false;                // restore single flipped bits that explain a CRC mismatch
    bool downgrade = false;                  // remove directory.id from meta.properties
};

/// A finding that asks for a repair at all.
bool asksForRepair(const Finding& finding);

/// The partition's own files, or the cluster metadata, prove how it must be repaired, and that loses nothing.
bool isCorrection(const Finding& finding);
/// Removing it would lose a batch that restoring one bit can save.
bool hasOneFlippedBit(const Finding& finding);
/// That, or several CRC mismatches, of which the check has only searched the first.
bool mayHaveFlippedBits(const Finding& finding);
/// An offset of the last local segment that must go, so that tiered storage serves what is missing or corrupt here.
std::optional<Offset> lastUploadedOffset(const Finding& finding);
/// Its segment was uploaded, perhaps with the same damage. So tiered storage only comes after another replica.
bool isCorruptButUploaded(const Finding& finding);
/// For a plan that leaves this finding as it is.
Text whyLeft(const Finding& finding);
/// Names a problem that a plan leaves, followed by the reason or by what to do instead.
Text problemWithReason(const Finding& finding, const Text& reason);
/// What a plan says about a log whose corrupt data it leaves.
Text corruptDataStaysSentence();

/// Why this finding is nothing that a repair mends in place; nothing: it has a verb for it.
std::optional<Text> whyNotRepaired(const Finding& finding, const FindingRepairRequest& request);

/// Findings of other partition dirs are left alone; those of the root count. With an empty `dir` they alone do. Errors:
/// Io, Cancelled. A step that is refused is an omission; the others are done.
Result<RepairOutcome> repairFindings(const RepairStage& logDir, const std::string& dir,
                                     std::span<const Finding> findings, const FindingRepairRequest& request,
                                     const RunContext& context);

} // namespace core
