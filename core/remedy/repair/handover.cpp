#include "core/remedy/repair/handover.h"

#include "core/base/kafka_names.h"

namespace core {

namespace {

constexpr Sentence kDropMarker{TR("Delete the clean shutdown file")};
constexpr Sentence kDropMarkerWhy{
    TR("The next startup then runs log recovery on every partition in this log directory. If the cluster uses "
       "eligible leader replicas, the broker also leaves all its ISRs until it has caught up.")};
constexpr Sentence kLower{TR("Lower the recovery point")};
constexpr Sentence kLowerWhy{TR("The next startup must run log recovery on %2, beginning with segment %1.")};
constexpr Sentence kNoRoot{
    TR("The log directory's top-level files are missing. Before starting a broker on the modified log, "
       "delete %1 and remove the partition's line from %2.")};

void lower(const RepairStage& stage, const std::string& dir, Offset base, std::vector<RepairNote>& notes)
{
    const OffsetCheckpoint& checkpoint = stage.checkpoint(kRecoveryPointFile);
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    if (checkpoint.fault || !name || name->state != PartitionDirState::Live) {
        return; // of a file with a fault the broker takes all points for 0, or refuses the log dir
    }
    if (checkpoint.find(name->topic, name->partition) > base) {
        stage.setCheckpointLine(kRecoveryPointFile, *name, base);
        notes.push_back({kRecoveryPointFile, base, {kLower}, {kLowerWhy, {arg::offset(base.value), arg::path(dir)}}});
    }
}

} // namespace

Status handOver(const RepairStage& stage, const std::map<std::string, Offset>& changed, std::vector<RepairNote>& notes,
                std::vector<PlanOmission>& omissions)
{
    Overlay& after = *stage.overlay();
    if (changed.empty()) {
        return Done{};
    }
    if (!after.hasRootFiles()) {
        omissions.push_back({std::nullopt,
                             kCleanShutdownFile,
                             {kNoRoot, {arg::name(kCleanShutdownFile), arg::name(kRecoveryPointFile)}}});
        return Done{};
    }
    const auto marker = after.find(kCleanShutdownFile);
    const auto points = after.find(kRecoveryPointFile);
    if (!marker || !points) {
        return marker ? points.error() : marker.error();
    }
    if (marker.value()) {
        RETURN_IF_ERROR(after.unlink(kCleanShutdownFile));
        notes.push_back({kCleanShutdownFile, std::nullopt, {kDropMarker}, {kDropMarkerWhy}});
    }
    if (!points.value()) {
        return Done{}; // no line means 0
    }
    try {
        for (const auto& [dir, base] : changed) {
            lower(stage, dir, base, notes);
        }
    } catch (const Error& error) {
        return error;
    }
    return Done{};
}

} // namespace core
