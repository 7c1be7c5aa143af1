// The salvage verb: every good batch, in segments without damage. Offsets stay; what is lost leaves a gap, which
// readers step over.

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/escape.h"
#include "core/base/release_rules.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/format/file_name.h"
#include "core/format/inner_message.h"
#include "core/io/growing_content.h"
#include "core/remedy/repair/record_rebatch.h"
#include "core/remedy/repair/repair_markers.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/repair/repair_unreadable.h"
#include "core/storage/damage/bit_flip.h"
#include "core/storage/damage/emptied_log.h"
#include "core/storage/damage/log_copies.h"
#include "core/storage/damage/misdirected.h"
#include "core/storage/damage/repeated_batches.h"
#include "core/storage/segment/control_records.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

/// A start would stop at a control batch of a producer that holds no end marker.
bool stopsReplay(BatchDecoder& decoder, Bytes log, const BatchHeader& header)
{
    return header.isControl() && header.producerId >= 0 && header.count != 0 && !readTxnMarker(decoder, log, header);
}

/// The positions of valid batches whose base offset, which no CRC covers, is too high: such a batch leaves a gap that
/// it would fit into, and what follows it lies below its end. Keeping it would cost all batches up to its offset.
std::set<std::int64_t> batchesAhead(const FileContent& log, const Segment& segment, MisdirectedFinder& misdirected,
                                    const RunContext& context)
{
    std::set<std::int64_t> ahead;
    Offset next = segment.base;
    std::optional<BatchHeader> held;
    const auto judge = [&](Offset following) {
        if (!held) {
            return;
        }
        const Offset wouldEnd = next + (held->lastOffset - held->baseOffset) + 1;
        // In a compacted log, a following offset that is too low looks the same, unless one of these proves it.
        const bool proven = wouldEnd == following || (segment.nextBase && held->lastOffset >= *segment.nextBase);
        if (held->baseOffset > next && held->lastOffset >= following && wouldEnd <= following && proven) {
            ahead.insert(held->pos.value);
        } else {
            next = std::max(next, held->nextOffset());
        }
    };
    orThrow(walkLog(log, {}, context.withoutProgress(), [&](const WalkBlock& block) {
        misdirected.take(block);
        for (const WalkedBatch& batch : block.batches) {
            if (batch.crcValid() && batch.header.baseOffset >= next) {
                judge(batch.header.baseOffset);
                held = batch.header;
            }
        }
        return true;
    }));
    if (segment.nextBase) {
        judge(*segment.nextBase);
    }
    return ahead;
}

class Salvage {
public:
    Salvage(RepairWork& work, const SalvageRequest& request)
        : work_(work)
        , request_(request)
        , firstChanged_(leaveOutUnreadableStep(work, request.unreadable))
        , partition_(work.partition())
    {
    }

    void run()
    {
        requireNoSwap(partition_);
        dropOtherFiles();
        for (const Segment& segment : partition_.segments) {
            work_.stopIfAsked();
            salvage(segment);
        }
        // Without any batch, the name of an empty active segment still tells the broker where the log goes on.
        const bool keepsOnlyLogEnd =
            !anyBatch_ && firstChanged_ && partition_.segments.size() > 1 && partition_.segments.back().log.size == 0;
        if (keepsOnlyLogEnd) {
            lostTo_ = partition_.segments.back().base;
        }
        endLoss(partition_.segments.empty() ? Offset{0} : std::max(kept_, lostTo_));
        if (!anyBatch_ && firstChanged_ && !keepsOnlyLogEnd) {
            refuse({{TR("There are no batches to salvage.")}});
        }
        if (anyBatch_ || keepsOnlyLogEnd) {
            if (const std::set<Offset> written = restoreMarkersStep(work_, request_.witnesses, true);
                !written.empty()) {
                firstChanged_ = std::min(firstChanged_.value_or(*written.begin()), *written.begin());
            }
            rebuildTheRest();
        }
    }

private:
    /// What the log of a segment becomes.
    struct Parts {
        GrowingContent made;                                        // only once a batch is made
        std::vector<std::pair<std::uint64_t, std::uint64_t>> whole; // behind it, from and to: of the log as it is
        bool changed = false;
    };

    // Of what stands beside segments, a salvaged copy has no use, unless it may have records that the log lacks.
    void dropOtherFiles()
    {
        for (const NamedFile& file : partition_.files) {
            const FileKind kind = file.name.kind;
            const bool ofSegment = isSegmentKind(kind);
            const bool stays = kind != FileKind::Foreign && file.name.state == FileState::Live && file.name.canonical &&
                               (!ofSegment || (file.name.base && partition_.segment(*file.name.base) != nullptr));
            if (!stays && !mayBeCopyOfSegment(partition_, file)) {
                work_.unlink(work_.in(file.entry.name), {{TR("Remove the file")}},
                             {{TR("The file does not belong to any segment.")}});
            }
        }
    }

    void salvage(const Segment& segment)
    {
        if (isEmptied(partition_, segment)) {
            loseOffsets(*segment.nextBase);
            dropSegment(segment);
            return;
        }
        const Result<FileContent> content = openFile(partition_, segment.log.name);
        if (!content) {
            work_.omit(segment.base, segment.log.name,
                       {{TR("The file cannot be read: %1.")}, {arg::error(content.error())}});
            lose(segment.log.size, segment.nextBase.value_or(segment.base));
            dropSegment(segment);
            return;
        }
        log_ = &content.value();
        segment_ = &segment;
        parts_ = {};
        repeats_ = RepeatFinder(*log_);
        anyBackwards_ = false;
        ahead_ = batchesAhead(*log_, segment, finder_, work_.run());
        misdirected_ = finder_.endSegment(segment);
        const Result<WalkSummary> walked = walkLog(*log_, {}, work_.run(), [this](const WalkBlock& block) {
            take(block);
            return true;
        });
        orThrow(Result<WalkSummary>(walked));
        if (!parts_.changed) {
            return;
        }
        firstChanged_ = std::min(firstChanged_.value_or(segment.base), segment.base);
        if (parts_.made.empty() && parts_.whole.empty()) {
            dropSegment(segment);
            return;
        }
        writeLog(segment);
    }

    void take(const WalkBlock& block)
    {
        auto damage = block.damage.begin();
        for (const WalkedBatch& batch : block.batches) {
            for (; damage != block.damage.end() && damage->from < batch.header.pos; ++damage) {
                leaveOut(*damage);
            }
            take(batch);
        }
        for (; damage != block.damage.end(); ++damage) {
            leaveOut(*damage);
        }
    }

    void take(const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        const auto pos = static_cast<std::uint64_t>(header.pos.value);
        if (!batch.crcValid()) {
            std::uint64_t keptTo = pos;
            if (request_.records) {
                keptTo = keepReadableRecords({pos, header.end()}, locateFlippedBit(batch));
            }
            if (keptTo == pos) {
                // Either field may be the corrupt one, and a wrong one is almost always too large.
                const Offset byCount = header.count > 0 ? header.baseOffset + header.count : header.nextOffset();
                leaveOut(header.size, std::min(header.nextOffset(), byCount));
            } else {
                leaveOut(header.end() - keptTo, Offset{0});
            }
            return;
        }
        const auto covers = [pos](const MisdirectedBatches& each) { return each.pos <= pos && pos < each.end; };
        if (std::ranges::any_of(misdirected_, covers) || isRuledOut(header)) {
            leaveOut(header.size, Offset{0});
            return;
        }
        zeroedBaseAt_ = hasZeroedBaseOffset(header) ? std::optional(header.pos) : std::nullopt;
        if (zeroedBaseAt_ && checkpointedEnd_ > header.nextOffset()) {
            zeroedBaseAt_.reset();
            leaveOut(header.size, checkpointedEnd_);
            keepWhole(0, 0); // the segment stays, since it is the only one
            anyBatch_ = true;
            return;
        }
        const bool backwards = header.baseOffset < (anyBatch_ ? kept_ : segment_->base);
        if (backwards && repeats_.isCopyOfKept(header)) {
            parts_.changed = true;
            followsCopy_ = true;
            return;
        }
        const bool inverted = header.lastOffset < header.baseOffset;
        const bool ahead = ahead_.contains(header.pos.value);
        if (ahead) {
            work_.omit(segment_->base, segment_->log.name,
                       {{TR("The batch at position %1 has offset %2, but lower offsets follow it.")},
                        {header.pos, header.baseOffset}});
        }
        if (backwards || ahead || inverted || stopsReplay(decoder_, log_->bytes(), header)) {
            if (backwards && !std::exchange(anyBackwards_, true)) {
                work_.omit(segment_->base, segment_->log.name,
                           {{TR("The batch at position %1 has offset %2, but an offset of at least %3 is expected.")},
                            {header.pos, header.baseOffset, arg::offset((anyBatch_ ? kept_ : segment_->base).value)}});
            }
            leaveOut(header.size, Offset{0});
            if (backwards && !header.isControl()) {
                countRepeated(header);
            }
            return;
        }
        const bool decodesSegment = !request_.decodedSegments || request_.decodedSegments->contains(segment_->base);
        if (decodesSegment || isWrapper(header)) {
            takeIfDecodable(header);
        } else {
            keepBatch(header, header.baseOffset);
        }
    }

    void takeIfDecodable(const BatchHeader& header)
    {
        // The header of a compressed message of magic 0 or 1 has only its last offset.
        Offset first = header.baseOffset;
        bool hasInvalidControlRecord = false;
        bool hasCorruptMessage = false;
        const DecodeOutcome decoded = decoder_.decode(log_->bytes(), header, [&](const Record& record) {
            first = std::min(first, record.offset);
            hasInvalidControlRecord = hasInvalidControlRecord || isInvalidControlRecord(header, record);
            hasCorruptMessage = hasCorruptMessage || failsInnerCrc(header, decoder_.stream(), record);
            return true;
        });
        if (decoded.state == DecodeOutcome::State::Undecodable || hasInvalidControlRecord) {
            leaveOut(header.size, header.nextOffset());
            return;
        }
        if (hasCorruptMessage && decoded.state == DecodeOutcome::State::Whole) {
            keepIntactMessages(header);
            return;
        }
        keepBatch(header, header.magic < 2 ? first : header.baseOffset);
    }

    void keepBatch(const BatchHeader& header, Offset firstOffset)
    {
        endLoss(firstOffset);
        keepWhole(static_cast<std::uint64_t>(header.pos.value), header.size);
        repeats_.keep(header);
        kept_ = header.nextOffset();
        anyBatch_ = true;
    }

    /// The messages that match their own CRC take the place of their wrapper, uncompressed.
    void keepIntactMessages(const BatchHeader& wrapper)
    {
        copyWhole();
        decoder_.decode(log_->bytes(), wrapper, [&](const Record& record) {
            // No inner CRC covers the offset.
            const bool isInOrder = std::max(kept_, segment_->base) <= record.offset && record.offset <= wrapper.lastOffset;
            if (!isInOrder || failsInnerCrc(wrapper, decoder_.stream(), record)) {
                leaveOut(record.length, std::min(record.offset, wrapper.lastOffset) + 1);
                return true;
            }
            endLoss(record.offset);
            orThrow(parts_.made.append(unwrappedMessage(wrapper, decoder_.stream(), record)));
            kept_ = record.offset + 1;
            anyBatch_ = true;
            return true;
        });
    }

    /// After corrupt bytes, and further on than a segment can reach or any other file shows.
    bool isRuledOut(const BatchHeader& header) const
    {
        const Offset reached = std::max({kept_, partition_.segments.back().base, checkpointedEnd_});
        return lostBytes_ > 0 && header.baseOffset > reached && header.baseOffset - reached > INT32_MAX;
    }

    /// A page of zeros can end inside the base offset of a batch, which no checksum covers. No later batch shows the
    /// right one of the log's last batch, whose records would pass for the first of the log.
    bool hasZeroedBaseOffset(const BatchHeader& header) const
    {
        if (anyBatch_ || lostBytes_ == 0 || header.baseOffset != Offset{0} || segment_->base != Offset{0} ||
            header.isLegacy() || !segment_->isActive()) {
            return false;
        }
        return header.end() == log_->size();
    }

    void countRepeated(const BatchHeader& header)
    {
        decoder_.decode(log_->bytes(), header, [this](const Record& record) {
            ++(record.offset < std::max(kept_, segment_->base) ? repeated_ : aboveRepeated_);
            return true;
        });
    }

    /// The one flipped bit that explains the checksum of `batch`, if there is one.
    std::optional<ByteSpan> locateFlippedBit(const WalkedBatch& batch)
    {
        const std::optional<BitFlip> flip = findBitFlip(batch);
        if (!flip) {
            return std::nullopt;
        }
        if (flip->inChecksum) {
            return ByteSpan{};
        }
        work_.omit(segment_->base, segment_->log.name,
                   sentence(TR("One bit has flipped at position %1, and what it affects is left out. "
                               "seglens repair --restore-bits restores the whole batch."),
                            {arg::byte(static_cast<std::int64_t>(flip->byte))}));
        return ByteSpan{flip->byte, flip->byte + 1};
    }

    /// Writes the readable records of corrupt bytes into new batches. Returns the position after the last of them.
    std::uint64_t keepReadableRecords(ByteSpan bytes, std::optional<ByteSpan> located)
    {
        const CorruptRange range{.bytes = bytes,
                                 .firstOffset = std::max(kept_, segment_->base),
                                 .endOffset = segment_->nextBase,
                                 .located = located};
        std::uint64_t keptTo = bytes.from;
        rebatch(*log_, range, work_.run(), [&](const Rebatched& made) {
            lose(made.source.from - keptTo, Offset{0});
            keptTo = made.source.to;
            endLoss(made.first);

            parts_.changed = true;
            copyWhole();
            orThrow(parts_.made.append(made.batch));
            unverified_ += made.records;
            kept_ = made.next;
            anyBatch_ = true;

            if (made.next < made.sourceNext) {
                loseOffsets(made.sourceNext);
            }
        });
        work_.stopIfAsked();
        return keptTo;
    }

    void keepWhole(std::uint64_t pos, std::uint64_t size)
    {
        if (!parts_.whole.empty() && parts_.whole.back().second == pos) {
            parts_.whole.back().second = pos + size;
        } else {
            parts_.whole.emplace_back(pos, pos + size);
        }
    }

    void copyWhole()
    {
        for (const auto& [from, to] : parts_.whole) {
            work_.stopIfAsked();
            orThrow(parts_.made.append(*log_, from, to - from));
        }
        parts_.whole.clear();
    }

    void leaveOut(const DamagedRange& damage)
    {
        const auto from = static_cast<std::uint64_t>(damage.from.value);
        const std::uint64_t keptTo = request_.records ? keepReadableRecords({from, damage.end()}, {}) : from;
        if (damage.kind == DamageKind::ZeroTail) {
            parts_.changed = true;
            // Preallocated space, unless later offsets show that batches were there.
            const Offset next = segment_->nextBase.value_or(partition_.highWatermark.value_or(Offset{0}));
            if (next > std::max(kept_, segment_->base)) {
                loseOffsets(next);
            }
        } else {
            leaveOut(damage.end() - keptTo, Offset{0});
        }
    }

    void leaveOut(std::uint64_t bytes, Offset next)
    {
        parts_.changed = parts_.changed || bytes > 0;
        lose(bytes, next);
    }

    void lose(std::uint64_t bytes, Offset next)
    {
        lostBytes_ += bytes;
        lostTo_ = std::max(lostTo_, next);
    }

    void loseOffsets(Offset next)
    {
        lose(0, next);
        lostOffsets_ = true;
    }

    /// A good batch at `next`, or the end, ends what is lost.
    void endLoss(Offset next)
    {
        // An exact copy of an earlier batch is no loss, unless it stands in the place of other offsets.
        const bool wereOverwritten = std::exchange(followsCopy_, false) && next > kept_;
        if (std::exchange(lostOffsets_, false) || lostBytes_ > 0 || wereOverwritten) {
            const Offset from = anyBatch_ ? kept_ : std::min(next, partition_.segments.front().base);
            LostRange range{from, std::max(from, next), lostBytes_};
            const auto offsets = static_cast<std::uint64_t>(range.to - range.from);
            range.records = repeated_ == 0 ? 0 : repeated_ + std::max(aboveRepeated_, offsets);
            work_.lose(range);
        }
        repeated_ = 0;
        aboveRepeated_ = 0;
        lostBytes_ = 0;
        lostTo_ = {};
    }

    void dropSegment(const Segment& segment)
    {
        firstChanged_ = std::min(firstChanged_.value_or(segment.base), segment.base);
        for (const char* suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
            work_.unlinkIfThere(work_.in(segmentFileName(segment.base, suffix)), {{TR("Remove the file")}},
                                {{TR("No batches remain in segment %1.")}, {segment.base}});
        }
    }

    void writeLog(const Segment& segment)
    {
        const std::string path = work_.in(segment.log.name);
        Text what = removeCorruptDataAction();
        Text why{{TR("Valid batches before and after the corrupt data keep their offsets.")}};
        if (zeroedBaseAt_) {
            why = sentence(TR("The corrupt data has probably overwritten the base offset of the batch at "
                              "position %1 too, and no file shows the right one. Its records get offsets "
                              "from 0 on, and an unknown number of earlier records are lost."),
                           {*zeroedBaseAt_});
        }
        if (anyBackwards_) {
            why = sentence(TR("Where offsets are repeated, the first batch is kept and the later ones are left out."));
        }
        if (unverified_ > 0) {
            what = sentence(TR("Rewrite the segment with the records that can be decoded"));
            why = {{TR_N("In corrupt batches, %n records can be decoded. They are unverified: they get a "
                         "new, valid checksum, which does not prove that their content is right."),
                    TR("In a corrupt batch, %n record can be decoded. It is unverified: it gets a new, "
                       "valid checksum, which does not prove that its content is right.")},
                   {},
                   std::exchange(unverified_, 0)};
        }
        if (parts_.made.empty() && parts_.whole.size() == 1 && parts_.whole.front().first == 0) {
            work_.resize(path, parts_.whole.front().second, what, why);
            return;
        }
        copyWhole();
        work_.write(path, orThrow(parts_.made.finish()), what, why);
    }

    void rebuildTheRest()
    {
        RebuildRequest request;
        request.settings = request_.settings;
        for (const IndexKind kind : {IndexKind::TxnIndex, IndexKind::Snapshot}) {
            if (rulesOf(request.settings.release).producerStates) {
                request.kinds.insert(kind);
            }
        }
        rebuildStep(work_, request);
        if (rulesOf(request.settings.release).producerStates) {
            leaderEpochsStep(work_, EpochSource::Batches);
        }
        if (!firstChanged_) {
            return;
        }
        nameLostEndStep(work_);
        const PartitionDir now = work_.partition();
        if (const std::optional<Offset> end = glanceLogEnd(now)) {
            clampCheckpointsStep(work_, *end);
        }
        work_.changedLog();
        handOverStep(work_, *firstChanged_);
    }

    RepairWork& work_;
    const SalvageRequest& request_;
    std::optional<Offset> firstChanged_;
    const PartitionDir partition_; // without what is unreadable
    const Offset checkpointedEnd_ = checkpointedEnd(partition_);
    MisdirectedFinder finder_{partition_, checkpointedEnd_, work_.run()};
    std::vector<MisdirectedBatches> misdirected_; // in this segment
    BatchDecoder decoder_;
    const FileContent* log_ = nullptr;
    const Segment* segment_ = nullptr;
    Parts parts_;
    RepeatFinder repeats_{FileContent()}; // in this segment
    bool followsCopy_ = false;
    std::set<std::int64_t> ahead_;
    std::optional<FilePos> zeroedBaseAt_; // of such a batch, if it is kept
    std::int64_t unverified_ = 0; // records of corrupt batches that are kept, in this segment
    Offset kept_ = {0}; // after the last batch that is kept
    bool anyBatch_ = false;
    bool anyBackwards_ = false; // in this segment
    std::uint64_t lostBytes_ = 0;
    bool lostOffsets_ = false; // even without any bytes
    // Records of batches that go back: those with offsets that are taken, and the rest.
    std::uint64_t repeated_ = 0;
    std::uint64_t aboveRepeated_ = 0;
    Offset lostTo_;
};

} // namespace

Result<RepairOutcome> salvageLog(const RepairStage& logDir, const std::string& dir, const SalvageRequest& request,
                                 const RunContext& context)
{
    const auto salvage = [&request](RepairWork& work) { Salvage(work, request).run(); };
    return makeRepair(logDir, dir, request.settings, context, salvage, request.unreadable);
}

} // namespace core
