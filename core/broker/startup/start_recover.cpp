// Recovery of one segment (start-up 4), and what it leaves behind when it ends by an exception.

#include <algorithm>

#include "core/broker/startup/recovery_summary.h"
#include "core/broker/startup/start_load.h"
#include "core/format/file_name.h"

namespace core {

namespace {

using Stop = RebuiltIndexes::Stop;

constexpr const char* kRecoverSection = "4";

/// An index that was reset and not cleared: new entries over what the file held, at its full size.
std::vector<std::byte> overOldBytes(const std::vector<std::byte>& entries, Bytes old, std::uint64_t maxBytes)
{
    const std::size_t most = static_cast<std::size_t>(maxBytes);
    std::vector<std::byte> out(entries.begin(),
                               entries.begin() + static_cast<std::ptrdiff_t>(std::min(entries.size(), most)));
    if (old.size() > out.size()) {
        const Bytes rest = old.subspan(out.size(), std::min(old.size(), most) - out.size());
        out.insert(out.end(), rest.begin(), rest.end());
    }
    return out;
}

Note whyCut(const std::string& file, std::uint64_t pos, Frame::State state)
{
    if (state == Frame::State::Torn || state == Frame::State::ShortTail) {
        return {{{kTornReason}, {arg::name(file), arg::byte(static_cast<std::int64_t>(pos))}},
                kRecoverSection,
                StartCause::IncompleteBatch};
    }
    if (state == Frame::State::BadSize) {
        return {{{TR("The batch at position %2 of %1 has a size below the minimum.")},
                 {arg::name(file), arg::byte(static_cast<std::int64_t>(pos))}},
                kRecoverSection};
    }
    return {{{TR("The batch at position %2 of %1 is corrupt.")},
             {arg::name(file), arg::byte(static_cast<std::int64_t>(pos))}},
            kRecoverSection};
}

} // namespace

void PartitionLoad::learnEpochs(const std::vector<EpochEntry>& found, Epochs epochs)
{
    bool learnt = false;
    for (const EpochEntry& entry : found) {
        if (epochs == Epochs::Learn && entry.epoch >= (rules_.learnsEpochZero ? 0 : 1) &&
            entry.epoch > epochs_.latest().value_or(-1)) {
            epochs_.assign(entry.epoch, entry.startOffset);
            learnt = true;
        }
    }
    if (learnt) { // the broker writes each new epoch at once; the last write is the one that stays
        writeEpochs({{{TR("The batch at offset %1 starts the new leader epoch %2.")},
                      {found.back().startOffset, arg::number(found.back().epoch)}},
                     kRecoverSection});
    }
}

RecoveredBatches PartitionLoad::readBatches(StartSegment& segment, RecoverySummary& summary, ProducerState& producers,
                                            Epochs epochs)
{
    const FileContent& log = summary.log();
    const bool isSummarized = summary.isWanted();
    ProducerState::Saved before = isSummarized ? producers.save() : ProducerState::Saved();
    SegmentRebuild rebuild(log, segment.base(), model_.settings());
    RecoveredBatches found;
    std::optional<Offset> endBefore; // the last batch
    try {
        while (rebuild.step()) {
            const BatchHeader& header = rebuild.header();
            if (isSummarized) {
                summary.outline(header);
            }
            model_.walked(log, rebuild.pos() - header.size, header.size);
            if (header.isLegacy() || !rules_.producerStates) {
                continue;
            }
            endBefore = found.producersEnd;
            found.note(header);
            if (const std::optional<TxnEntry> aborted = producers.take(log.bytes(), header)) {
                appendEntry(found.txnEntries, *aborted);
            }
        }
    } catch (const InvalidControlRecord&) {
        found.lastFrame = Frame::State::Whole;
        found.producersEnd = endBefore;
        found.end = rebuild.end();
        found.indexes = rebuild.finish(Stop::Damage); // behind the batch, which stays
        return found;
    } catch (BrokerFailure& thrown) {
        thrown.failure.file = segment.logFile();
        thrown.failure.segment = segment.base();
        learnEpochs(found.epochs, epochs);
        leaveRecoveryByException(segment, rebuild.finish(Stop::InvalidOffset), found.txnEntries);
        throw;
    }
    found.finish(rebuild, log);
    if (isSummarized) {
        summary.keep(
            found, RecoverySummary::Need::Likely,
            RecoveredProducers{std::move(before), producers.save(), producers.markerRules(), found.txnEntries});
    }
    return found;
}

RecoveredBatches PartitionLoad::readOrRecallBatches(StartSegment& segment, ProducerState& producers, Epochs epochs)
{
    // The simulated broker may have deleted or resized the index by now, so it is taken from before the startup.
    const auto openIndex = [&](const char* suffix) {
        const auto index =
            model_.overlay().base().open(joinPath(model_.dir(), segmentFileName(segment.base(), suffix)));
        return index ? index.value() : FileContent();
    };
    RecoverySummary summary(segment.log(), segment.base(), model_.settings(), model_.run(), openIndex);
    std::optional<RecoveredBatches> known = summary.find(producers);
    return known ? std::move(*known) : readBatches(segment, summary, producers, epochs);
}

std::uint64_t PartitionLoad::recoverSegment(StartSegment& segment, const std::optional<Note>& why, Epochs epochs)
{
    const Offset base = segment.base();
    if (why) {
        model_.noteRebuild(base, *why);
    }
    ProducerStates states(model_);
    if (rules_.producerStates) {
        if (recoverySnapshots_) {
            states.snapshots = std::move(*recoverySnapshots_);
        } else {
            states.snapshots.list();
        }
        forgetRecoverySnapshots();
        rebuildProducerState(states, logStartCheckpoint_, base, false);
        if (rules_.snapshotBeforeRecovery) {
            states.takeSnapshot(kRecoverSection);
        }
    }

    const std::uint64_t size = segment.log().size();
    const RecoveredBatches batches = readOrRecallBatches(segment, states.state, epochs);
    learnEpochs(batches.epochs, epochs);
    states.advance(batches.producersEnd.value_or(states.mapEnd));
    const RebuiltIndexes& built = batches.indexes;
    const std::vector<std::byte>& txnEntries = batches.txnEntries;
    const std::uint64_t validBytes = built.validBytes;
    switch (built.stop) {
    case Stop::Overflow:
        leaveRecoveryByException(segment, built, txnEntries);
        throw SegmentOverflow{base};
    case Stop::InvalidOffset:
        leaveRecoveryByException(segment, built, txnEntries);
        throw InvalidOffset{};
    case Stop::IndexFull:
        leaveRecoveryByException(segment, built, txnEntries);
        abortStart({{TR("An index of segment %1 is full: segment.index.bytes is too small for it.")}, {base}},
                   kRecoverSection, base);
    default:
        break;
    }
    if (validBytes < size) {
        model_.resize(segment.logFile(), validBytes, whyCut(segment.logFile(), validBytes, batches.lastFrame));
        model_.noteLost(base, batches.end, size - validBytes);
    }
    const Note note{{{TR("Log recovery rebuilds the indexes of segment %1.")}, {base}}, kRecoverSection};
    segment.holdOffsetEntries(built.offsetIndex.size() / kOffsetEntryBytes);
    model_.noteRebuilt(base, built.offsetIndex.size() / kOffsetEntryBytes);
    model_.write(segment.indexFile(), built.offsetIndex, note);
    if (rules_.timeIndexes) {
        model_.write(segment.timeIndexFile(), built.timeIndex, note);
    }
    writeTxnIndex(segment, txnEntries, note);
    if (rules_.producerStates) {
        states.takeSnapshot(kRecoverSection);
        recoverySnapshots_ = std::move(states.snapshots);
    }
    return size - validBytes;
}

void PartitionLoad::writeTxnIndex(const StartSegment& segment, const std::vector<std::byte>& entries, const Note& note)
{
    if (rules_.producerStates && (!entries.empty() || model_.exists(segment.txnIndexFile()))) {
        model_.write(segment.txnIndexFile(), entries, note);
    }
}

void PartitionLoad::leaveRecoveryByException(StartSegment& segment, const RebuiltIndexes& built,
                                             const std::vector<std::byte>& txnEntries)
{
    const Note note{{{TR("Recovery of segment %1 fails and leaves its indexes partly rebuilt.")}, {segment.base()}},
                    kRecoverSection};
    const auto leave = [&](const std::string& file, const std::vector<std::byte>& entries, std::uint64_t maxBytes) {
        const FileContent old = model_.exists(file) ? model_.open(file) : FileContent();
        model_.write(file, overOldBytes(entries, old.bytes(), maxBytes), note);
        model_.resize(file, maxBytes, note);
    };
    leave(segment.indexFile(), built.offsetIndex, StartSegment::maxOffsetIndexBytes(model_.settings()));
    if (rules_.timeIndexes) {
        leave(segment.timeIndexFile(), built.timeIndex, StartSegment::maxTimeIndexBytes(model_.settings()));
    }
    segment.holdOffsetEntries(built.offsetIndex.size() / kOffsetEntryBytes);
    writeTxnIndex(segment, txnEntries, note);
}

// 3.4: a segment with an impossible index entry, or one that an I/O problem stopped, is cut to its base offset. Its
// indexes lose their entries, not their bytes.
std::uint64_t PartitionLoad::emptySegment(StartSegment& segment, Text why)
{
    const Note note{std::move(why), "3.4", StartCause::Other, StartPhase::UnflushedSegments};
    const std::optional<std::uint64_t> start = segment.locate(segment.base());
    const auto grow = [&](const std::string& file, std::uint64_t maxBytes) {
        if (model_.exists(file)) {
            model_.resize(file, maxBytes, note);
        }
    };
    grow(segment.indexFile(), StartSegment::maxOffsetIndexBytes(model_.settings()));
    if (rules_.timeIndexes) {
        grow(segment.timeIndexFile(), StartSegment::maxTimeIndexBytes(model_.settings()));
    }
    segment.holdOffsetEntries(0);
    if (model_.exists(segment.txnIndexFile())) {
        model_.resize(segment.txnIndexFile(), 0, note);
    }
    const std::uint64_t size = model_.size(segment.logFile());
    if (!start || *start >= size) {
        return 0;
    }
    model_.resize(segment.logFile(), *start, note);
    model_.noteLost(segment.base(), segment.base(), size - *start);
    return size - *start;
}

} // namespace core
