#include "core/repair/handover.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/repair/checkpoint_line.h"

namespace core {

namespace {

constexpr Sentence kDropMarker{CORE_TEXT("core", "Delete the clean shutdown file")};
constexpr Sentence kDropMarkerWhy{
    CORE_TEXT("core", "With this file, the next startup would skip log recovery. Without it, the broker recovers each "
                      "partition in this log directory from its recovery point.")};
constexpr Sentence kLower{CORE_TEXT("core", "Lower the recovery point")};
constexpr Sentence kLowerWhy{
    CORE_TEXT("core", "Log recovery at the next startup begins at the recovery point and must include segment %1.")};
constexpr Sentence kNoRoot{
    CORE_TEXT("core", "The log directory's top-level files are missing. Before starting a broker on the modified log, "
                      "delete %1 and remove the partition's line from %2.")};

Status lower(Overlay& after, const std::string& dir, Offset base, std::vector<RepairNote>& notes)
{
    const auto content = after.open(kRecoveryPointFile);
    if (!content) {
        return content.error();
    }
    const Bytes text = content.value().bytes();
    const OffsetCheckpoint checkpoint = readOffsetCheckpoint(text);
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    if (checkpoint.fault || !name || name->state != PartitionDirState::Live) {
        return Done{}; // of a file with a fault the broker takes all points for 0, or refuses the log dir
    }
    const bool above = std::ranges::any_of(checkpoint.entries, [&](const PartitionOffset& entry) {
        return entry.topic == name->topic && entry.partition == name->partition && entry.offset > base;
    });
    if (!above) {
        return Done{};
    }
    notes.push_back({kRecoveryPointFile, base, {kLower}, {kLowerWhy, {arg::offset(base.value)}}});
    return after.write(kRecoveryPointFile, checkpointWithLine(text, checkpoint, *name, base));
}

} // namespace

Status handOver(Overlay& after, const std::map<std::string, Offset>& changed, std::vector<RepairNote>& notes,
                std::vector<PlanOmission>& omissions)
{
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
        if (Status done = after.unlink(kCleanShutdownFile); !done) {
            return done;
        }
        notes.push_back({kCleanShutdownFile, std::nullopt, {kDropMarker}, {kDropMarkerWhy}});
    }
    if (!points.value()) {
        return Done{}; // no line means 0
    }
    for (const auto& [dir, base] : changed) {
        if (Status done = lower(after, dir, base, notes); !done) {
            return done;
        }
    }
    return Done{};
}

} // namespace core
