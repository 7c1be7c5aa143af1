#pragma once
// The advice for what a leader has written after its followers' last fetch. Another replica has been elected since, so
// keeping its broker stopped saves nothing once that tail is exported.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

/// The file is named after both ends, so that the export of a shorter tail does not overwrite it.
inline constexpr StepSpec kExportBeforeTruncation{
    .text = TR("Export the records that only {broker} has, starting at offset {offset}."),
    .command = "seglens records {dirPath} --from {offset} --jsonl --payload base64 --include-deleted > "
               "{dir}-{offset}-{logEnd}.jsonl",
    .kind = StepSpec::Export};
inline constexpr StepSpec kProduceExported{
    .text = TR("Produce the exported records again with seglens-replay if you still need them. They get new offsets."),
    .kind = StepSpec::OnCluster};

/// For replica-diverged. The start names no broker, because one serves all incidents.
inline constexpr FindingText kOwnTailAdvice{
    .cause = TR("The leader stopped or was cut off before its followers had fetched these records."),
    .fix = {RepairVerb::Propose, false, TR("Export the records from offset {offset} on before {broker} runs again.")},
    .steps = {
        kStopStep,
        kExportBeforeTruncation,
        {.text = TR("Start the stopped brokers. Until they have run, a check still reports the exported records."),
         .kind = StepSpec::Start},
        {.text = TR("If producers use acks=1, produce the exported records again with seglens-replay. "
                    "Producers with acks=all have sent theirs again, so a replay can duplicate those."),
         .kind = StepSpec::OnCluster}}};

inline bool needsOnlyExport(const Finding& finding)
{
    return finding.stepsFrom == &kOwnTailAdvice;
}

} // namespace core
