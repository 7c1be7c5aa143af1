#include "core/broker/startup/start_shutdown.h"

#include "core/base/kafka_names.h"
#include "core/format/file_name.h"

namespace core {

void shutDownAfterFailure(Overlay& logDir, const std::vector<PartitionStart>& partitions, const ReleaseRules& rules,
                          bool marker)
{
    if (rules.failedStart == ReleaseRules::FailedStart::LeavesAsIs || !logDir.hasRootFiles()) {
        return;
    }

    // The checkpoints get a line only for the logs that were loaded before the failure.
    std::vector<PartitionOffset> recoveryPoints;
    std::vector<PartitionOffset> logStarts;
    for (const PartitionStart& partition : partitions) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(partition.dir);
        if (!partition.result || name->state != PartitionDirState::Live) {
            continue;
        }
        recoveryPoints.push_back({name->topic, name->partition, partition.result->logEnd});
        if (partition.result->logStart > partition.result->segments.front().base) {
            logStarts.push_back({name->topic, name->partition, partition.result->logStart});
        }
    }
    orThrow(logDir.write(kRecoveryPointFile, writeOffsetCheckpoint(recoveryPoints)));
    orThrow(logDir.write(kLogStartFile, writeOffsetCheckpoint(logStarts)));

    // A clean shutdown file from before the startup is put back. Some versions write one even if there was none.
    if (marker || rules.failedStart == ReleaseRules::FailedStart::WritesMarker) {
        orThrow(
            logDir.write(kCleanShutdownFile, marker ? orThrow(logDir.base().open(kCleanShutdownFile)) : FileContent()));
    }
}

} // namespace core
