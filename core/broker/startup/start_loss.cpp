#include "core/broker/startup/start_loss.h"

#include <algorithm>
#include <numeric>

#include "core/format/file_name.h"
#include "core/storage/damage/corrupt_count.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

std::uint64_t recordsOf(const BatchHeader& header)
{
    if (header.count >= 0) {
        return static_cast<std::uint64_t>(header.count);
    }
    return header.lastOffset < header.baseOffset ? 0
                                                 : static_cast<std::uint64_t>(header.lastOffset.value) -
                                                       static_cast<std::uint64_t>(header.baseOffset.value) + 1;
}

std::uint64_t offsetsBetween(Offset from, Offset to)
{
    return to > from ? static_cast<std::uint64_t>(to.value) - static_cast<std::uint64_t>(from.value) : 0;
}

/// The file and where it is cut; nothing for an action that leaves the log as it is.
std::optional<StartLoss::Part> cutBy(const StartAction& action)
{
    StartLoss::Part part;
    if (action.op == StartOp::Truncate && action.segment) {
        part.file = action.file;
        part.segment = *action.segment;
        part.from = action.toBytes.value_or(0);
        part.firstOffset = action.offset.value_or(part.segment);
    } else if (action.op == StartOp::RenameToDeleted && action.segment) {
        part.file = segmentFileName(*action.segment, ".log");
        part.segment = *action.segment;
        part.firstOffset = part.segment;
        part.deleted = true;
    } else if (action.op == StartOp::Unlink) {
        const FileName name = parseFileName(action.file);
        if (name.kind != FileKind::Log || name.state != FileState::Live || !name.base) {
            return std::nullopt;
        }
        part.file = action.file;
        part.segment = *name.base;
        part.firstOffset = part.segment;
        part.deleted = true;
    } else {
        return std::nullopt;
    }
    part.endOffset = part.firstOffset;
    return part;
}

/// Records below `snapshotEnd` survive, in a KRaft snapshot or in the log.
Status measure(const FileContent& log, StartLoss::Part& part, std::optional<Offset> snapshotEnd,
               const std::vector<LostRange>& lost, const RunContext& context)
{
    part.to = std::max(part.from, log.size());
    // The tail of a segment and the segment after it can start at the same offset.
    const auto first = std::ranges::lower_bound(lost, part.firstOffset, {}, &LostRange::from);
    const auto last = std::ranges::upper_bound(lost, part.firstOffset, {}, &LostRange::from);
    const Offset lostEnd = first == last ? part.firstOffset : part.from > 0 ? first->to : std::prev(last)->to;
    // Corrupt bytes are counted as a whole, once the next valid batch shows which offsets are left for them.
    std::uint64_t validEnd = part.from;
    CorruptCount claimed;      // by the headers of the batches since then, which fail their CRC
    bool isEndClaimed = false; // `lostEnd` can come from one of those headers
    const auto claimedEnd = [&] { return part.endOffset + static_cast<std::int64_t>(claimed.records); };
    const auto countCorruptUpTo = [&](std::uint64_t pos, Offset next) {
        const CorruptCount count = countCorruptRecords(log, {validEnd, pos}, offsetsBetween(part.endOffset, next));
        part.records += count.records;
        part.isUpperBound = part.isUpperBound || count.isUpperBound;
    };

    const auto countBlock = [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            const BatchHeader& header = batch.header;
            const auto pos = static_cast<std::uint64_t>(header.pos.value);
            if (snapshotEnd && header.nextOffset() <= *snapshotEnd) {
                part.from = header.end();
                part.firstOffset = header.nextOffset();
                part.endOffset = std::max(part.endOffset, part.firstOffset);
                validEnd = header.end();
                continue;
            }
            if (!batch.crcValid()) {
                const CorruptCount own = countByOwnHeader(header, claimedEnd());
                claimed = {claimed.records + own.records, claimed.isUpperBound || own.isUpperBound};
                isEndClaimed = isEndClaimed || header.nextOffset() == lostEnd;
                continue;
            }

            std::uint64_t records = recordsOf(header);
            if (pos > validEnd) {
                const Offset resumesAt = firstOffsetInBatch(log.bytes(), header);
                countCorruptUpTo(pos, resumesAt);
                records += offsetsBetween(resumesAt, header.baseOffset);
            } else if (header.isLegacy() && header.count < 0 && header.baseOffset < lostEnd) {
                // The header of a legacy wrapper has only its last offset, so those before it belong to it.
                records += offsetsBetween(part.endOffset, header.baseOffset);
            }
            part.records += records;
            part.intact += records;
            part.endOffset = std::max(part.endOffset, header.nextOffset());
            claimed = {};
            isEndClaimed = false;
            validEnd = header.end();
        }
        return true;
    };
    const auto crossesSnapshotEnd = [snapshotEnd](const BatchHeader& merged) {
        return merged.baseOffset < snapshotEnd && snapshotEnd <= merged.lastOffset;
    };
    const auto walked = walkLogOnce(log, context, countBlock, part.from, crossesSnapshotEnd);
    if (!walked && walked.error().code == Errc::Cancelled) {
        return walked.error();
    }
    // A corrupt tail held the offsets up to the next segment. At the end of the log, only its headers tell.
    if (validEnd < log.size() && lostEnd > part.endOffset && !isEndClaimed) {
        countCorruptUpTo(log.size(), lostEnd);
        part.endOffset = std::min(lostEnd, claimedEnd());
    } else {
        part.records += claimed.records;
        part.isUpperBound = part.isUpperBound || claimed.isUpperBound;
        part.endOffset = claimedEnd();
    }
    return Done{};
}

bool isLost(const std::vector<LostRange>& lost, Offset segment)
{
    return std::ranges::binary_search(lost, segment, {}, &LostRange::from) ||
           std::ranges::any_of(lost,
                               [&](const LostRange& range) { return range.from < segment && segment < range.to; });
}

std::vector<StartLoss::Part> removedParts(const PartitionStart& start)
{
    std::vector<StartLoss::Part> parts;
    for (const StartAction& action : start.actions) {
        if (std::optional<StartLoss::Part> part = cutBy(action)) {
            part->to = std::max(part->from, action.fromBytes.value_or(part->from));
            parts.push_back(std::move(*part));
        }
    }
    // A segment that a .swap file replaces is deleted too, but its records are not lost.
    std::erase_if(parts, [&](const StartLoss::Part& part) {
        return part.deleted && !(start.result && start.result->fromSnapshot) && !isLost(start.lost, part.segment);
    });
    const StartAction* const stray = strayAction(start);
    if (stray != nullptr && stray->op == StartOp::Rename && start.result) {
        std::erase_if(parts, [](const StartLoss::Part& part) { return !part.deleted; });
        for (const auto& segment : start.result->segments) {
            parts.push_back(*cutBy({.op = StartOp::RenameToDeleted, .segment = segment.base}));
        }
    }
    return parts;
}

template <class Value>
std::uint64_t sumOf(const std::vector<StartLoss::Part>& parts, Value value)
{
    return std::transform_reduce(parts.begin(), parts.end(), std::uint64_t{0}, std::plus<>(), value);
}

} // namespace

std::uint64_t StartLoss::records() const
{
    return sumOf(parts, [](const Part& part) { return part.records; });
}

std::uint64_t StartLoss::intact() const
{
    return sumOf(parts, [](const Part& part) { return part.intact; });
}

bool StartLoss::isUpperBound() const
{
    return std::ranges::any_of(parts, &Part::isUpperBound);
}

std::uint64_t StartLoss::bytes() const
{
    return sumOf(parts, [](const Part& part) { return part.to - part.from; });
}

const StartAction* strayAction(const PartitionStart& start)
{
    const auto found = std::ranges::find_if(start.actions, [](const StartAction& action) {
        return action.op == StartOp::MarkStray || (action.op == StartOp::Rename && action.to.ends_with("-delete") &&
                                                   action.phase != StartPhase::MovedReplica);
    });
    return found == start.actions.end() ? nullptr : &*found;
}

Result<StartLoss> startLoss(const Directory& before, const PartitionStart& start, const RunContext& context)
{
    StartLoss loss;
    std::optional<Offset> snapshotEnd;
    if (start.result && start.result->fromSnapshot) {
        snapshotEnd = start.result->logStart;
    }
    for (StartLoss::Part& part : removedParts(start)) {
        if (const auto log = before.open(joinPath(start.dir, part.file))) {
            RETURN_IF_ERROR(measure(log.value(), part, snapshotEnd, start.lost, context));
        }
        if (!snapshotEnd || part.records > 0) {
            loss.parts.push_back(std::move(part));
        }
    }
    if (loss.parts.empty() && !snapshotEnd && start.result && !start.result->segments.empty() && !start.lost.empty() &&
        start.lost.front().to > start.result->logEnd) {
        // The log end offset falls back although no byte is removed: the records above it become unreachable.
        const Offset active = start.result->segments.back().base;
        StartLoss::Part part{.segment = active,
                             .file = segmentFileName(active, ".log"),
                             .firstOffset = active,
                             .endOffset = start.result->logEnd};
        if (const auto log = before.open(joinPath(start.dir, part.file))) {
            RETURN_IF_ERROR(measure(log.value(), part, start.result->logEnd, start.lost, context));
            part.to = part.from;
            loss.parts.push_back(std::move(part));
        }
    }
    std::ranges::stable_sort(loss.parts, {}, &StartLoss::Part::segment);
    return loss;
}

std::uint64_t logBytesFrom(const Directory& logDir, const std::string& dir, Offset from)
{
    std::uint64_t bytes = 0;
    std::uint64_t below = 0; // of the segment that holds `from`
    const auto entries = logDir.list(dir);
    if (!entries) {
        return 0;
    }
    for (const DirEntry& entry : entries.value()) {
        const FileName file = parseFileName(entry.name);
        if (file.kind != FileKind::Log || file.state != FileState::Live) {
            continue;
        }
        if (file.base <= from) {
            below = entry.size;
        } else {
            bytes += entry.size;
        }
    }
    return bytes + below;
}

} // namespace core
