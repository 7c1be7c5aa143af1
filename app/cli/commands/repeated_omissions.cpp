#include "app/cli/commands/repeated_omissions.h"

#include <algorithm>

#include "app/cli/session/cli_session.h"
#include "core/io/path.h"
#include "core/remedy/repair/repair_findings.h"
#include "core/report/plan/plan_summary.h"

namespace app {

namespace {

/// The omission that only names a problem and gives the general hint for it.
core::Text plainReasonFor(const core::Finding& finding)
{
    return core::problemWithReason(finding, core::whyLeft(finding));
}

} // namespace

RepeatedOmissions::RepeatedOmissions(const Arguments& arguments)
    : verbose_(arguments.verbose)
    , restoresBits_(arguments.restoreBits)
{
}

void RepeatedOmissions::addSummary(const core::PlanSummary& summary)
{
    // Whoever asked to restore bits must learn why that failed.
    if (!verbose_ && !restoresBits_) {
        files_ = summary.explainedFiles;
    }
}

void RepeatedOmissions::addAdvice(const core::PlanSummary& summary, std::span<const core::Finding> problems)
{
    reasons_.insert(core::english(core::corruptDataStaysSentence()));
    if (verbose_) {
        return;
    }

    std::set<std::string> advisedPartitions;
    for (const core::DamagedRecords& range : summary.remaining) {
        advisedPartitions.insert(range.partition);
    }
    for (const core::Finding& finding : problems) {
        const std::string partition = core::lastName(finding.partition());
        const bool showsMissingEnd = finding.has(core::Trait::MissingRecords | core::Trait::BeyondLogEnd);
        // The omission for a flipped bit suggests --restore-bits, which is more than a pointer to `check`.
        const bool isExplained = summary.explainedFiles.contains(core::joinPath(partition, finding.file)) &&
                                 !core::mayHaveFlippedBits(finding);
        if (showsMissingEnd && advisedPartitions.contains(partition)) {
            addProblem(finding);
        } else if (isExplained) {
            advisedProblems_.push_back(
                {.partition = partition, .segment = finding.segment, .reason = plainReasonFor(finding)});
        }
    }
}

void RepeatedOmissions::addProblem(const core::Finding& finding)
{
    if (!verbose_) {
        reasons_.insert(core::english(plainReasonFor(finding)));
    }
}

bool RepeatedOmissions::contains(const core::PlanOmission& omission) const
{
    if (omission.warnsOfLoss) {
        return true; // every plan opens with these warnings
    }

    const auto isSame = [&omission](const PartitionProblem& each) {
        return each.partition == omission.file && each.segment == omission.segment && each.reason == omission.why;
    };
    return files_.contains(omission.file) || reasons_.contains(core::english(omission.why)) ||
           std::ranges::any_of(advisedProblems_, isSame);
}

} // namespace app
