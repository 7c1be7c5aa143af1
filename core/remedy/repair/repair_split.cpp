// A segment becomes several: as a starting broker makes them when its offsets do not fit it (start-up 8), or cut
// between batches when it is larger than a broker can open.

#include <algorithm>

#include "core/format/file_name.h"
#include "core/remedy/repair/recovered_alone.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

constexpr std::int64_t kLargestDistance = 2'147'483'647; // of offsets in a segment, and of bytes

struct LogPart {
    Offset base = {};
    std::uint64_t from = 0;
    std::uint64_t to = 0; // exclusive
};

/// Parts that begin with a good batch each and hold every byte; as large as segments are rolled.
std::vector<LogPart> partsOf(const RepairWork& work, const FileContent& log, Offset segment)
{
    const auto most = static_cast<std::uint64_t>(work.settings().segmentBytes);
    std::vector<LogPart> parts = {{segment, 0, 0}};
    orThrow(walkLog(log, {}, work.run(), [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            const auto pos = static_cast<std::uint64_t>(batch.header.pos.value);
            const bool full = batch.header.end() - parts.back().from > most && pos > parts.back().from;
            const bool far = batch.header.lastOffset - parts.back().base > kLargestDistance;
            if (batch.crcValid() && (full || far) && batch.header.baseOffset > parts.back().base) {
                parts.back().to = pos;
                parts.push_back({batch.header.baseOffset, pos, 0});
            }
        }
        return true;
    }));
    parts.back().to = log.size();
    return parts;
}

void refuseUnfitParts(const PartitionDir& partition, const Segment& segment, const std::vector<LogPart>& parts)
{
    for (const LogPart& part : parts) {
        if (part.to - part.from > static_cast<std::uint64_t>(kLargestDistance)) {
            refuse({{TR("The log cannot be split, because no suitable batch starts in the %2 after position %1.")},
                    {arg::byte(static_cast<std::int64_t>(part.from)),
                     arg::size(static_cast<std::int64_t>(part.to - part.from))}});
        }
        if (part.base != segment.base && segment.nextBase && part.base >= *segment.nextBase) {
            refuse({{TR("A new segment would have base offset %1, but the next segment has base offset %2.")},
                    {part.base, *segment.nextBase}});
        }
        if (part.base != segment.base && partition.segment(part.base) != nullptr) {
            refuse({{TR("Segment %1 already exists.")}, {part.base}});
        }
    }
}

void rebuildParts(RepairWork& work, std::set<Offset> parts, Offset from)
{
    RebuildRequest request;
    request.segments = std::move(parts);
    request.kinds = {IndexKind::OffsetIndex, IndexKind::TimeIndex, IndexKind::TxnIndex};
    request.settings = work.settings();
    rebuildStep(work, request, from);
    request.segments.clear();
    request.kinds = {IndexKind::Snapshot};
    rebuildStep(work, request, from);
    work.changedLog();
    handOverStep(work, from);
}

} // namespace

void splitBySizeStep(RepairWork& work, Offset segment)
{
    const PartitionDir partition = work.partition();
    requireNoSwap(partition);
    const Segment& source = requireSegment(partition, segment);
    const std::string path = work.in(source.log.name);
    const FileContent log = work.open(path);
    const std::vector<LogPart> parts = partsOf(work, log, segment);
    refuseUnfitParts(partition, source, parts);
    const Text why{{TR("The size of segment %1 is %2, but the broker cannot open segments larger than %3.")},
                   {segment, arg::size(static_cast<std::int64_t>(log.size())), arg::size(kLargestDistance)}};
    std::set<Offset> bases;
    for (const LogPart& part : parts) {
        bases.insert(part.base);
        if (part.base != segment) {
            work.write(work.in(segmentFileName(part.base, ".log")), partOf(log, part.from, part.to - part.from),
                       {{TR("Write the segment that starts at offset %1")}, {part.base}}, why);
        }
    }
    work.resize(path, parts.front().to,
                {{TR("Truncate the log to %1")}, {arg::size(static_cast<std::int64_t>(parts.front().to))}}, why);
    rebuildParts(work, std::move(bases), segment);
}

void splitStep(RepairWork& work, Offset segment)
{
    const PartitionDir partition = work.partition();
    requireNoSwap(partition);
    const Segment& source = requireSegment(partition, segment);
    const RecoveredAlone recovered = recoverAlone(work, segment);
    if (recovered.failure) {
        refuse({{TR("The broker would fail to load the partition: %1")}, {*recovered.failure}});
    }
    const auto& actions = recovered.start.actions;
    const auto split = std::ranges::find_if(
        actions, [&](const StartAction& action) { return action.op == StartOp::Split && action.segment == segment; });
    if (split == actions.end()) {
        refuse({{TR("Segment %1 has no offset overflow, so there is nothing to split.")}, {segment}});
    }
    std::uint64_t bytes = 0;
    std::vector<Offset> parts;
    for (const Offset part : split->segments) {
        if (part == segment || partition.segment(part) == nullptr) {
            parts.push_back(part);
            const auto entry = orThrow(recovered.after->find(recovered.in(segmentFileName(part, ".log"))));
            bytes += entry ? entry->size : 0;
        }
    }
    if (bytes != source.log.size) {
        refuse({{TR("Segment %1 is corrupt, so a split would lose %2 of it.")},
                {segment, arg::size(static_cast<std::int64_t>(source.log.size) - static_cast<std::int64_t>(bytes))}});
    }
    const Text why{{TR("Segment %1 has an offset overflow and is split.")}, {segment}};
    for (const char* suffix : {".log", ".index", ".timeindex", ".txnindex", ".snapshot"}) {
        const std::string file = segmentFileName(segment, suffix);
        if (!std::ranges::count(parts, segment)) {
            work.unlinkIfThere(work.in(file), {{TR("Remove the file")}}, why);
        }
    }
    for (const Offset part : parts) {
        const std::string log = segmentFileName(part, ".log");
        work.write(work.in(log), orThrow(recovered.after->open(recovered.in(log))),
                   {{TR("Write the segment that starts at offset %1")}, {part}}, why);
    }
    rebuildParts(work, {parts.begin(), parts.end()}, std::min(segment, parts.empty() ? segment : parts.front()));
}

} // namespace core
