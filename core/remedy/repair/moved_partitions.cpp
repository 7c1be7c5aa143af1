#include "core/remedy/repair/moved_partitions.h"

#include "core/base/kafka_names.h"
#include "core/base/shell_word.h"
#include "core/remedy/repair/plan_changes.h"
#include "core/remedy/repair/repair_steps.h"

namespace core {

namespace {

/// A broker lists all partitions of a log dir among its recovery points, so those without one have come since.
/// That includes a partition that it created shortly before a crash, whose other entries must stay.
void takeOverEntries(RepairWork& work, const RepairStage& source)
{
    const Text why = sentence(TR("The partition was moved here from another log directory."));
    bool hasMoved = false;
    for (const std::string& dir : orThrow(listLogDir(*work.overlay())).partitionDirs) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (!name || name->state != PartitionDirState::Live || name->topic == kMetadataTopic ||
            work.stage().checkpoint(kRecoveryPointFile).find(name->topic, name->partition)) {
            continue;
        }
        if (orThrow(source.overlay()->find(dir))) {
            refuse(sentence(TR("%1 is in both log directories, so its move is incomplete."), {arg::path(dir)}));
        }

        hasMoved = true;
        work.enter(dir);
        for (const char* const file : {kHighWatermarkFile, kLogStartFile, kCleanerPointFile, kRecoveryPointFile}) {
            if (const std::optional<Offset> entry = source.checkpoint(file).find(name->topic, name->partition)) {
                setCheckpointLine(work, file, entry, why);
            }
        }
    }

    // A broker shuts down cleanly on its good disk alone, and would skip the log recovery that these partitions need.
    if (hasMoved && !source.root()->cleanMarker) {
        work.unlinkIfThere(kCleanShutdownFile, sentence(TR("Delete the clean shutdown file")), why);
    }
}

} // namespace

Result<RepairPlan> planMovedPartitions(const std::string& from, const std::string& to, const RunContext& context)
{
    for (const std::string& path : {from, to}) {
        // A newly formatted disk has no checkpoints yet.
        const bool isNewDisk = path == to && statusOf(joinPath(path, kMetaPropertiesFile));
        if (!isNewDisk && !statusOf(joinPath(path, kRecoveryPointFile))) {
            return makeError(Errc::Refused, TR("%1 is not a log directory with checkpoints"), {arg::path(path)});
        }
    }

    const RepairStage source(diskDirectory(from, /*hasRootFiles=*/true));
    const Result<RepairOutcome> outcome =
        makeRepair(diskDirectory(to, /*hasRootFiles=*/true), /*dir=*/"", Settings(), context,
                   [&source](RepairWork& work) { takeOverEntries(work, source); });
    const std::string command = "seglens place " + shellPath(to) + " --moved-from " + shellPath(from);
    return outcome ? planChanges(outcome.value(), "place", command, context) : outcome.error();
}

} // namespace core
