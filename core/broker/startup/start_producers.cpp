// Producer state and its snapshots while a log is loaded (start-up 6).

#include <algorithm>

#include "core/broker/startup/start_load.h"
#include "core/format/file_name.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

constexpr const char* kProducersSection = "6";

Note outOfRange()
{
    return {{{TR("Producer snapshots outside the offset range being loaded are deleted.")}}, kProducersSection};
}

/// Replays the intact batches from the position `start` on, if the log has an outline. Returns where to read on.
std::uint64_t replayFromOutline(ProducerState::Replay& replay, const FileContent& log, std::uint64_t start,
                                const RunContext& run)
{
    const auto outline = outlineOf(log, run);
    if (outline == nullptr || start >= outline->goodPrefix() || !outline->canReplayFrom(start)) {
        return start;
    }
    const std::optional<BatchHeader> first = readBatchHeader(log.bytes(), start);
    if (!first || !outline->isExactAt(first->baseOffset)) {
        return start;
    }

    orThrow(outline->replay(log.prefix(outline->goodPrefix()), start, run, [&replay](const WalkBlock& block) {
        for (const WalkedBatch& each : block.batches) {
            const BatchInBytes batch = locateBatch(block, each.header);
            replay.take(batch.bytes, batch.header);
        }
        return true;
    }));
    return outline->goodPrefix();
}

} // namespace

void SnapshotFiles::list()
{
    files_.clear();
    for (const DirEntry* const entry : model_->overlay().entriesIn(model_->dir())) {
        if (entry->kind == EntryKind::File && entry->name.ends_with(".snapshot")) {
            files_[numberOf(entry->name, "3.0")] = entry->name;
        }
    }
}

std::optional<Offset> SnapshotFiles::newest() const
{
    return files_.empty() ? std::nullopt : std::optional(files_.rbegin()->first);
}

void SnapshotFiles::unlink(Offset offset, const Note& note)
{
    const auto at = files_.find(offset);
    if (model_->exists(at->second)) {
        model_->unlink(at->second, note);
    }
    files_.erase(at);
}

void SnapshotFiles::renameToDeleted(Offset offset, const Note& note)
{
    const auto at = files_.find(offset);
    if (at == files_.end()) {
        return;
    }
    if (model_->exists(at->second)) {
        model_->rename(at->second, at->second + ".deleted", note);
    }
    files_.erase(at);
}

void SnapshotFiles::write(Offset offset, const ProducerState& state, const Note& note)
{
    const std::string file = segmentFileName(offset, ".snapshot");
    model_->write(file, writeProducerSnapshot(state.entries()), note);
    files_[offset] = file;
}

void ProducerStates::takeSnapshot(const char* section)
{
    if (mapEnd > lastSnapshot) {
        snapshots.write(mapEnd, state, {{{TR("The producer state at this offset is saved as a snapshot.")}}, section});
        lastSnapshot = mapEnd;
    }
}

void PartitionLoad::loadSnapshot(ProducerStates& states, Offset logStart)
{
    states.state.clear();
    while (const std::optional<Offset> newest = states.snapshots.newest()) {
        const FileContent content = model_.open(states.snapshots.files().at(*newest));
        const auto snapshot = readProducerSnapshot(content.bytes());
        if (!snapshot || !snapshot.value().crcValid()) {
            states.snapshots.unlink(
                *newest, {{{TR("The producer snapshot is corrupt; the next older one is used.")}}, kProducersSection});
            continue;
        }
        for (const ProducerEntry& entry : snapshot.value().entries) {
            if (!rules_.keepsProducersBelowLogStart && entry.lastOffset < logStart) {
                continue;
            }
            const bool open = entry.currentTxnFirstOffset >= Offset{0};
            const std::optional<TimestampMs> now = model_.options().now;
            if (open || !now || *now - entry.timestamp < rules_.producerExpirationMs) {
                states.state.load(entry);
            }
        }
        states.mapEnd = *newest;
        states.lastSnapshot = *newest;
        return;
    }
    states.mapEnd = logStart;
    states.lastSnapshot = logStart;
}

void PartitionLoad::rebuildProducerState(ProducerStates& states, Offset logStart, Offset lastOffset, bool clean)
{
    if (!rules_.producerStates) {
        return;
    }
    std::set<Offset> marks = {lastOffset};
    if (!segments_.empty()) {
        const auto last = std::prev(segments_.end());
        marks.insert(last->first);
        if (last != segments_.begin()) {
            marks.insert(std::prev(last)->first);
        }
    }
    if (clean && states.snapshots.files().empty()) {
        for (const Offset mark : marks) {
            states.advance(mark);
            states.takeSnapshot(kProducersSection);
        }
        return;
    }
    const bool emptyBefore = states.state.empty() && states.mapEnd >= lastOffset;
    const std::map<Offset, std::string>& files = states.snapshots.files();
    while (!files.empty() && files.begin()->first <= logStart) {
        states.snapshots.unlink(files.begin()->first, outOfRange());
    }
    while (!files.empty() && files.rbegin()->first > lastOffset) {
        states.snapshots.unlink(files.rbegin()->first, outOfRange());
    }
    if (lastOffset != states.mapEnd) {
        loadSnapshot(states, logStart);
    } else {
        states.mapEnd = std::max(states.mapEnd, logStart);
        states.lastSnapshot = states.snapshots.newest().value_or(logStart);
    }
    if (lastOffset > states.mapEnd && !emptyBefore) {
        const bool final = &states == &states_;
        for (auto at = segmentHolding(states.mapEnd); at != segments_.end() && at->first < lastOffset; ++at) {
            Offset start = std::max(at->first, states.mapEnd);
            if (rules_.snapshotsAtMarks) {
                start = std::max(start, logStart);
                states.advance(start);
                if (marks.contains(at->first)) {
                    states.takeSnapshot(kProducersSection);
                }
            } else if (final) {
                states.advance(start);
                states.takeSnapshot(kProducersSection);
            }
            replaySegment(states, at->second, start);
        }
    }
    states.advance(lastOffset);
    if (rules_.snapshotsAtMarks) {
        states.takeSnapshot(kProducersSection);
    }
}

void PartitionLoad::replaySegment(ProducerStates& states, StartSegment& segment, Offset from)
{
    const std::optional<std::uint64_t> start = segment.locate(from);
    if (!start) {
        return;
    }
    const FileContent log = segment.log();
    ProducerState::Replay replay(states.state, rules_.replayForgets && &states != &states_);
    try {
        std::uint64_t pos = replayFromOutline(replay, log, *start, model_.run());
        while (const std::optional<BatchHeader> header = segment.headerAt(log, pos)) {
            replay.take(log.bytes(), *header);
            pos += header->size;
        }
    } catch (BrokerFailure& thrown) {
        thrown.failure.file = segment.logFile();
        thrown.failure.segment = segment.base();
        throw;
    } catch (const InvalidControlRecord& invalid) {
        abortStart({{TR("The control record at position %1 of %2 (offset %3) cannot be decoded.")},
                    {invalid.batch.pos, arg::name(segment.logFile()), invalid.batch.baseOffset}},
                   "4", segment.logFile());
    }
    replay.finish();
}

// 3.9 and 3.6 of the files: those that belong to no segment, but for the newest at the log end.
void PartitionLoad::pruneStraySnapshots()
{
    const Note note{{{TR("The producer snapshot belongs to no segment and is not the newest one.")}}, "3.9"};
    states_.snapshots.list();
    std::vector<Offset> strays;
    for (const auto& [offset, file] : states_.snapshots.files()) {
        if (!segments_.contains(offset)) {
            strays.push_back(offset);
        }
    }
    if (!strays.empty() && strays.back() >= segments_.rbegin()->first) {
        strays.pop_back();
    }
    for (const Offset stray : strays) {
        states_.snapshots.unlink(stray, note);
    }
}

void PartitionLoad::rebuildFinalProducerState()
{
    if (!rules_.producerStates) {
        return;
    }
    if (rules_.straySnapshotsPruned) {
        pruneStraySnapshots();
    } else {
        states_.snapshots.list();
    }
    rebuildProducerState(states_, logStart(), nextOffset_, model_.clean());
}

} // namespace core
