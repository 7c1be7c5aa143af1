#include "core/health/replicas/surveyed_partition.h"

#include <algorithm>

#include "core/io/pages_behind.h"

namespace core {

bool hasBatchIn(const ReplicaFiles& replica, OffsetSpan offsets)
{
    const auto endOfRun = [](const BatchRun& run) { return run.offsets.to; };
    auto run = std::ranges::upper_bound(replica.runs, offsets.from, {}, endOfRun);
    for (; run != replica.runs.end() && run->offsets.from < offsets.to; ++run) {
        const Result<FileContent> log = openFile(replica.files, replica.files.segment(run->segment)->log.name);
        if (!log) {
            return true;
        }

        // The run ends above `offsets.from`, so one of its batches reaches that offset, unless the file has changed.
        PagesBehind pages(log.value(), run->pos); // releases the mapped pages that were read, to bound the memory
        std::optional<BatchHeader> header = readBatchHeader(log.value().bytes(), run->pos);
        while (header && header->lastOffset < offsets.from) {
            pages.reached(header->end());
            header = readBatchHeader(log.value().bytes(), header->end());
        }
        if (!header || header->baseOffset < offsets.to) {
            return true;
        }
    }
    return false;
}

MarkerWitnesses witnessesOf(const SurveyedPartition& surveyed)
{
    MarkerWitnesses witnesses;
    for (const ReplicaFiles& replica : surveyed.files) {
        if (!replica.files.segments.empty()) {
            witnesses.replicas.push_back(replica.files);
        }
    }
    return witnesses;
}

} // namespace core
