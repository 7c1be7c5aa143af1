#include "core/remedy/repair/planner/corrected_copies.h"

#include <algorithm>

#include "core/remedy/repair/planner/assess_for_repair.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/repair_findings.h"

namespace core {

namespace {

bool hidesIntactBatches(const Finding& finding)
{
    const RepairVerb verb = finding.repair.verb;
    const bool isOfLog = verb == RepairVerb::PatchHeader || verb == RepairVerb::Names ||
                         verb == RepairVerb::FinishSwap || verb == RepairVerb::PartitionMetadata;
    return isProblem(finding) && ((isOfLog && isCorrection(finding)) || mayHaveFlippedBits(finding));
}

/// Returns the log dirs in view that corrections change, by their indexes.
std::map<std::size_t, std::shared_ptr<const Directory>> correctedLogDirsOf(const Case& copies,
                                                                           const RunContext& context)
{
    RepairRequest request{
        .verb = RepairRequest::Verb::Findings, .lossless = true, .restoreBits = true, .start = copies.given()};
    const RepairEvents noEvents;
    Result<Assessment> assessment = assessForRepair(copies, request, context, noEvents);
    if (!assessment) {
        return {};
    }
    for (const Finding& finding : assessment.value().findings) {
        if (hidesIntactBatches(finding)) {
            request.ids.insert(finding.id);
        }
    }

    CaseRepair repair(copies, std::move(assessment).value(), CaseRepair::Scope::Rehearsal, context, noEvents);
    std::map<std::size_t, std::shared_ptr<const Directory>> corrected;
    if (!request.ids.empty() && repair.apply(request)) {
        for (const auto& [logDir, work] : repair.work()) {
            corrected[logDir] = repair.current().logDirs()[logDir].directory;
        }
    }
    return corrected;
}

} // namespace

Case openCaseWithCorrectedCopies(SortedPaths sorted, const StartOptions& given, const std::string& backupRoot,
                                 const RunContext& context)
{
    if (std::ranges::none_of(sorted.inputs, &CaseInput::isPeerCopy)) {
        return openCase(std::move(sorted), given, backupRoot, context);
    }
    const Case subject = openCase(sorted, given, backupRoot, context);

    // Only a broker in view gets its settings and metadata, so the copies are opened once more, as brokers.
    for (CaseInput& input : sorted.inputs) {
        input.isPeerCopy = false;
    }
    const RunContext quiet = context.withoutProgress();
    const Case asBrokers = openCase(std::move(sorted), given, backupRoot, quiet).asCrashed();

    std::map<std::size_t, std::optional<std::vector<std::string>>> fetched;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        const Result<LogDirListing> listing = logDir.isPeerCopy ? listLogDir(*logDir.directory) : Error{};
        if (listing) {
            fetched[asBrokers.indexOf(logDir.directory.get())] = listing.value().partitionDirs;
        }
    }

    std::map<std::size_t, std::shared_ptr<const Directory>> corrected;
    for (const auto& [logDir, directory] : correctedLogDirsOf(asBrokers.viewing(fetched), quiet)) {
        if (fetched.contains(logDir)) {
            corrected[subject.indexOf(asBrokers.logDirs()[logDir].directory.get())] = directory;
        }
    }
    return subject.afterChanges(corrected, /*metadataChanged=*/!corrected.empty(), quiet);
}

} // namespace core
