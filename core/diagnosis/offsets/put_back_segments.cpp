#include "core/diagnosis/offsets/put_back_segments.h"

#include <algorithm>
#include <set>

#include "core/case/case.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/io/path.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

/// A log as it was before the repairs that no broker has run on yet.
struct UnrepairedLog {
    std::vector<Offset> segments = {};
    std::set<Offset> indexes = {};
    std::set<Offset> snapshots = {};
};

UnrepairedLog unrepairedLogOf(const PartitionDir& partition, const Case& subject, std::size_t logDir)
{
    const auto isRebuilt = [&](const std::string& name) {
        const auto hasRebuiltIt = [&](const KnownChange& change) {
            return change.derivedFiles.contains(joinPath(partition.dir, name)) &&
                   !hasRunSince(change, subject, logDir, *partition.root);
        };
        const bool isCopy = logDir >= subject.logDirs().size(); // named with --replica
        return !isCopy && std::ranges::any_of(subject.logDirs()[logDir].changes, hasRebuiltIt);
    };

    UnrepairedLog log;
    for (const Segment& segment : partition.segments) {
        if (!isRebuilt(segment.log.name)) {
            log.segments.push_back(segment.base);
        }
        if (segment.index && !isRebuilt(segment.index->name)) {
            log.indexes.insert(segment.base);
        }
    }
    for (const NamedFile& file : partition.files) {
        const std::optional<Offset> base = liveBase(file.name, FileKind::ProducerSnapshot);
        if (base && !isRebuilt(file.entry.name)) {
            log.snapshots.insert(*base);
        }
    }
    return log;
}

} // namespace

PutBackSigns putBackSignsOf(const PartitionDir& partition, const Case& subject, std::size_t logDir)
{
    const UnrepairedLog log = unrepairedLogOf(partition, subject, logDir);

    // Since Kafka 2.8, which also brought topic IDs, each segment keeps the producer snapshot from when it was rolled.
    // But a startup deletes the one at the log start offset.
    const auto lacksSnapshot = [&](Offset base) {
        const bool keepsSnapshots = partition.metadata && !log.snapshots.empty();
        return keepsSnapshots && base > log.segments.front() && !log.snapshots.contains(base);
    };
    const auto lastWithoutSnapshot = std::find_if(log.segments.rbegin(), log.segments.rend(), lacksSnapshot);

    // People often move only the .log files, and a startup deletes the indexes that are left without one.
    const bool beginsUnindexed =
        !log.segments.empty() && !log.indexes.empty() && *log.indexes.begin() > log.segments.front();

    PutBackSigns signs;
    if (beginsUnindexed) {
        signs = {.end = *log.indexes.begin(), .areUnexplained = lacksSnapshot(*log.indexes.begin())};
    } else if (lastWithoutSnapshot != log.segments.rend()) {
        const auto earlier = std::find_if_not(lastWithoutSnapshot, log.segments.rend(), lacksSnapshot);
        signs = {.end = *lastWithoutSnapshot, .areUnexplained = *earlier != log.segments.front()};
    }

    // Segments below the checkpointed log start offset only wait for the next retention check.
    return partition.logStart() < signs.end ? signs : PutBackSigns();
}

} // namespace core
