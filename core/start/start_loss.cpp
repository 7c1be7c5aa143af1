#include "core/start/start_loss.h"

#include <algorithm>
#include <numeric>

#include "core/format/file_name.h"
#include "core/segment/walk.h"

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
    std::uint64_t previousEnd = part.from;
    bool previousValid = true;
    bool corruptTail = false;
    WalkOptions options;
    options.from = part.from;
    const auto walked = walkLog(log, options, context, [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (snapshotEnd && batch.header.nextOffset() <= *snapshotEnd) {
                part.from = batch.header.end();
                part.firstOffset = batch.header.nextOffset();
                continue;
            }
            std::uint64_t records = recordsOf(batch.header);
            // Offsets before a batch belong to it if it is a legacy wrapper, whose header has only the last one,
            // or to the previous batch if that one's header cannot be trusted.
            if (batch.header.end() - batch.header.size == previousEnd && batch.header.baseOffset < lostEnd) {
                const std::uint64_t skipped = offsetsBetween(part.endOffset, batch.header.baseOffset);
                if (batch.header.isLegacy() && batch.header.count < 0) {
                    records += skipped;
                } else if (!previousValid) {
                    part.records += skipped;
                }
            }
            previousEnd = batch.header.end();
            previousValid = batch.crcValid();
            part.records += records;
            part.intact += batch.crcValid() ? records : 0;
            part.endOffset = std::max(part.endOffset, batch.header.nextOffset());
        }
        for (const DamagedRange& range : block.damage) {
            if (snapshotEnd && range.nextGood <= snapshotEnd) {
                continue;
            }
            if (range.expected && range.nextGood && *range.nextGood > *range.expected) {
                part.records += static_cast<std::uint64_t>(range.nextGood->value) -
                                static_cast<std::uint64_t>(range.expected->value);
            } else if (!range.expected && range.nextGood && *range.nextGood > part.firstOffset) {
                part.records += static_cast<std::uint64_t>(range.nextGood->value) -
                                static_cast<std::uint64_t>(part.firstOffset.value);
            } else if (!range.nextGood) {
                corruptTail = true;
            }
        }
        return true;
    });
    if (!walked && walked.error().code == Errc::Cancelled) {
        return walked.error();
    }
    // A corrupt tail held the offsets up to the next segment.
    part.records += corruptTail ? offsetsBetween(part.endOffset, lostEnd) : 0;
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
            const Status measured = measure(log.value(), part, snapshotEnd, start.lost, context);
            if (!measured) {
                return measured.error();
            }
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
            if (const Status measured = measure(log.value(), part, start.result->logEnd, start.lost, context);
                !measured) {
                return measured.error();
            }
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
