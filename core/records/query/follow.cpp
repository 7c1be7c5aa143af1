// Each poll has three steps:
//   1. List the segments, and report those that are gone.
//   2. Check that the last batch that was read is still in its place. If it is not, the log was truncated or compacted,
//      and the follower seeks to where it can go on. It remembers the last few thousand batches to find that place.
//   3. Read on to the end of the log, from one segment into the next.

#include "core/records/query/follow.h"

#include <algorithm>
#include <array>

#include "core/io/pages_behind.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

constexpr std::int64_t kRememberedBatches = 4096;
constexpr int kMaxFailedPolls = 3;

FollowEvent segmentEvent(FollowEvent::Kind kind, Offset segment, const char* message)
{
    return {kind, segment, sentence(message, {segment})};
}

} // namespace

std::string_view followEventName(FollowEvent::Kind kind)
{
    constexpr std::array kNames = {"batch", "roll", "truncated", "deleted", "rewritten", "corrupt"}; // by Kind
    return kNames.at(static_cast<std::size_t>(kind));
}

LogFollower::LogFollower(const PartitionDir& partition, std::optional<Offset> from)
    : logDir_(partition.directory)
    , dir_(partition.dir)
    , reportFrom_(from)
{
    for (const Segment& segment : partition.segments) {
        logs_[segment.base] = joinPath(dir_, segment.log.name);
    }
}

Status LogFollower::poll(const RunContext& context, const Sink& sink)
{
    directory_ = frozenIfRunning(logDir_);
    Status status = advance(context, sink);
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "following was cancelled"};
    }
    // The broker may rename a file between our listing and opening it.
    failures_ = status ? 0 : failures_ + 1;
    return failures_ < kMaxFailedPolls ? Status(Done{}) : status;
}

Result<LogFollower::Logs> LogFollower::listLogs() const
{
    ASSIGN_OR_RETURN(const auto entries, directory_->list(dir_));
    Logs logs;
    for (const DirEntry& entry : entries) {
        const FileName name = parseFileName(entry.name);
        if (entry.kind == EntryKind::File && name.kind == FileKind::Log && name.state == FileState::Live && name.base) {
            logs[*name.base] = joinPath(dir_, entry.name);
        }
    }
    return logs;
}

void LogFollower::reportDeleted(const Logs& current, const Sink& sink) const
{
    for (const auto& [base, path] : logs_) {
        if (!current.contains(base)) {
            sink(segmentEvent(FollowEvent::Kind::Deleted, base, TR("Segment %1 was removed.")));
        }
    }
}

Status LogFollower::advance(const RunContext& context, const Sink& sink)
{
    ASSIGN_OR_RETURN(auto listed, listLogs());
    reportDeleted(listed, sink);
    logs_ = std::move(listed);
    // With no segment yet, all that appears later is new. So the poll that finds it must not skip to the end.
    if (logs_.empty()) {
        reportFrom_ = reportFrom_.value_or(next_);
        return Done{};
    }

    if (!segment_) {
        RETURN_IF_ERROR(seek(reportFrom_, context));
    }
    Status status = recoverIfLogChanged(context, sink);

    while (status) {
        const auto later = logs_.upper_bound(*segment_);
        const bool isActive = later == logs_.end();
        status = readSegment(isActive, context, sink);
        if (!status || isActive || context.stopRequested()) {
            break;
        }
        segment_ = next_ = later->first;
        pos_ = searchedSize_ = 0;
        if (!isSkipping()) {
            sink(segmentEvent(FollowEvent::Kind::Roll, next_, TR("Rolled new log segment at offset %1.")));
        }
    }

    // Without a start offset, the first poll only finds the end of the log.
    if (status && !reportFrom_) {
        reportFrom_ = next_;
    }
    return status;
}

/// Moves to a little before `target`, so that `recent_` fills. Returns the target, limited to the log end offset.
Result<Offset> LogFollower::seek(std::optional<Offset> target, const RunContext& context)
{
    ASSIGN_OR_RETURN(const PartitionDir partition,
                     glancePartition(directory_, dir_, std::make_shared<const RootState>()));
    if (partition.segments.empty()) {
        return Error{Errc::Io, "the partition has no log segments"};
    }

    // Without a target, the follower goes to the end of the log. If a glance does not show the end, a target is taken
    // as it is, and the start of the last segment is the nearest known place.
    const std::optional<Offset> logEnd = glanceLogEnd(partition);
    Offset wanted = logEnd.value_or(partition.segments.back().base);
    if (target) {
        wanted = logEnd ? std::min(*target, *logEnd) : *target;
    }

    const Segment* const segment = partition.segmentOf(wanted);
    segment_ = next_ = (segment != nullptr ? *segment : partition.segments.front()).base;
    pos_ = searchedSize_ = 0;
    recent_.clear();

    // Far into a segment, the index saves reading it from its start.
    if (wanted - next_ > kRememberedBatches) {
        // A batch has at least one offset, so no more batches than `recent_` holds lie in between. Offset has no
        // operator that subtracts a number.
        const Offset earlier = wanted + (-kRememberedBatches);
        const auto found = findOffset(partition, earlier, context, {.withTruth = false});
        const auto place = found ? found.value().broker : std::nullopt;
        // The index may be corrupt, so its answer counts only inside this segment and not beyond the target.
        if (place && place->segment == next_ && place->batch.baseOffset <= wanted) {
            pos_ = static_cast<std::uint64_t>(place->batch.pos.value);
        }
    }
    return wanted;
}

/// The number of batches in `recent_`, up to and including the newest one that is still in its place on disk.
Result<std::size_t> LogFollower::countIntact() const
{
    std::optional<Offset> opened;
    Result<FileContent> log = FileContent();
    std::size_t count = recent_.size();
    for (; count > 0; --count) {
        const Seen& seen = recent_[count - 1];
        if (opened != seen.segment) {
            opened = seen.segment;
            log = logs_.contains(seen.segment) ? directory_->open(logs_.at(seen.segment)) : FileContent();
        }
        RETURN_IF_ERROR(log);
        if (validBatchAt(log.value().bytes(), static_cast<std::uint64_t>(seen.batch.pos.value)) == seen.batch) {
            break;
        }
    }
    return count;
}

/// If what was last read is no longer in the log, reports that and moves to where following goes on.
Status LogFollower::recoverIfLogChanged(const RunContext& context, const Sink& sink)
{
    // seek() below changes `segment_`, so this keeps the segment that was being read.
    const Offset formerSegment = *segment_;
    const bool exists = logs_.contains(formerSegment);

    // Nothing that was read is in question if retention has deleted all of it, or if the segment was not begun yet.
    const Offset firstBase = logs_.begin()->first;
    const bool startsAfterAllThatWasRead = firstBase > formerSegment && firstBase >= next_;
    if (startsAfterAllThatWasRead || (exists && pos_ == 0)) {
        return Done{};
    }
    ASSIGN_OR_RETURN(const auto intact, countIntact());
    if (exists && intact == recent_.size()) {
        return Done{};
    }

    // Once a segment has rolled, the cleaner can have changed it too, and following goes on at the same offset.
    // Otherwise it is a truncation, and following goes back to the last batch that is left, or as far as it remembers.
    const Offset activeBase = logs_.rbegin()->first;
    const bool hasRolledSinceRead = activeBase >= next_;
    const Offset oldEnd = next_;
    Offset resume = next_;
    if (!hasRolledSinceRead && !recent_.empty()) {
        resume = intact > 0 ? recent_[intact - 1].batch.nextOffset() : recent_.front().batch.baseOffset;
    }
    ASSIGN_OR_RETURN(const auto found, seek(resume, context));

    // seek() has moved to before that offset. The batches in between are read again, but not reported again.
    reportFrom_ = found;

    // A rewrite names the segment that was being read, and a truncation the one in which the log now goes on.
    if (hasRolledSinceRead) {
        sink({.kind = FollowEvent::Kind::Rewritten,
              .segment = formerSegment,
              .message = sentence(TR("Segment %1 was rewritten by compaction or truncation."), {formerSegment}),
              .offset = reportFrom_});
    } else {
        sink({.kind = FollowEvent::Kind::Truncated,
              .segment = *segment_,
              .message = sentence(intact > 0 ? TR("The log was truncated from offset %1 to %2.")
                                             : TR("The log was truncated from offset %1 to %2 or lower."),
                                  {oldEnd, *reportFrom_}),
              .offset = reportFrom_});
    }
    return Done{};
}

Status LogFollower::readSegment(bool active, const RunContext& context, const Sink& sink)
{
    if (!logs_.contains(*segment_)) {
        return Done{};
    }
    ASSIGN_OR_RETURN(const auto log, directory_->open(logs_.at(*segment_)));

    PagesBehind pages(log, pos_);
    while (pos_ < log.size() && !context.stopRequested()) {
        if (const auto batch = validBatchAt(log.bytes(), pos_)) {
            pos_ = batch->end();
            next_ = batch->nextOffset();
            recent_.push_back({*segment_, *batch});
            if (std::ssize(recent_) > kRememberedBatches) {
                recent_.pop_front();
            }
            if (reportFrom_ && batch->lastOffset >= *reportFrom_) {
                sink({.segment = *segment_, .batch = *batch});
            }
            pages.reached(pos_);
        } else if (!skipCorrupt(log, active, context, sink)) {
            break;
        }
    }
    return Done{};
}

/// False if the bytes at the position may still become a batch, or are preallocated space.
bool LogFollower::skipCorrupt(const FileContent& log, bool active, const RunContext& context, const Sink& sink)
{
    if (active && log.size() == searchedSize_) { // an earlier poll has searched these very bytes
        return false;
    }
    const std::uint64_t next = findNextBatch(log, pos_ + 1, context);
    if (validBatchAt(log.bytes(), pos_) || context.stopRequested()) {
        return true; // the broker finished writing it meanwhile
    }

    const bool zeros =
        std::ranges::all_of(log.bytes(pos_, kLogOverhead), [](std::byte b) { return b == std::byte{0}; });
    // Bytes without a batch after them are no corruption if the broker may still be writing them, or if they are
    // preallocated zeros.
    const bool noBatchFollows = next == log.size();
    if (noBatchFollows && (active || zeros)) {
        searchedSize_ = log.size();
        return false;
    }

    // Corrupt bytes that lie wholly before the start offset are skipped silently.
    const auto after = validBatchAt(log.bytes(), next);
    const bool isBeforeStart = !reportFrom_ || (isSkipping() && after && after->baseOffset <= *reportFrom_);
    if (!isBeforeStart) {
        sink(
            {FollowEvent::Kind::Corrupt, *segment_,
             sentence(log.hasUnreadable({pos_, next}) ? TR("Skipped %1 with a read error at position %2 of segment %3.")
                                                      : TR("Skipped %1 of corrupt data at position %2 of segment %3."),
                      {arg::fileSize(next - pos_), arg::byte(static_cast<std::int64_t>(pos_)), *segment_})});
    }
    pos_ = next;
    return true;
}

} // namespace core
