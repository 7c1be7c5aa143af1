#include "core/diagnosis/replica_survey/surveyed_partition.h"

#include <algorithm>

#include "core/io/pages_behind.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

std::int64_t countRecordsOfRun(const ReplicaFiles& replica, const BatchRun& run, OffsetSpan offsets)
{
    const Result<FileContent> log = openFile(replica.files, replica.files.segment(run.segment)->log.name);
    if (!log) {
        return offsets.size();
    }

    std::int64_t records = 0;
    PagesBehind pages(log.value(), run.pos);
    BatchDecoder decoder;
    std::uint64_t pos = run.pos;
    while (pos < run.pos + run.bytes) {
        const std::optional<BatchHeader> header = readBatchHeader(log.value().bytes(), pos);
        if (!header || header->end() <= pos) { // the file has changed since the survey
            return offsets.size();
        }
        if (header->lastOffset >= offsets.to) {
            break;
        }

        const bool isWanted = header->lastOffset >= offsets.from;
        if (isWanted && header->count >= 0) {
            records += header->count;
        } else if (isWanted) { // a compressed message of magic 0 or 1 does not tell how many records it has
            decoder.decode(log.value().bytes(), *header, [&records](const Record&) {
                ++records;
                return true;
            });
        }
        pos = header->end();
        pages.reached(pos);
    }
    return std::min(records, offsets.size());
}

} // namespace

std::int64_t countRecordsIn(const ReplicaFiles& replica, OffsetSpan offsets)
{
    std::int64_t records = 0;
    const auto endOfRun = [](const BatchRun& run) { return run.offsets.to; };
    auto run = std::ranges::upper_bound(replica.runs, offsets.from, {}, endOfRun);
    for (; run != replica.runs.end() && run->offsets.from < offsets.to; ++run) {
        const OffsetSpan part{std::max(offsets.from, run->offsets.from), std::min(offsets.to, run->offsets.to)};
        records += part.from >= replica.gaplessFrom ? part.size() : countRecordsOfRun(replica, *run, part);
    }
    return records;
}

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
