// Whether the records of every batch can be read and go with its header (health checks 5): what a consumer would meet,
// and neither a checksum nor a broker's start tells.

#include "core/diagnosis/check_support/batch_places.h"
#include "core/diagnosis/log/log_checks.h"
#include "core/diagnosis/log/record_audit.h"
#include "core/io/pages_behind.h"
#include "core/storage/segment/control_records.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

/// Nearly all batches. Their records need no check beyond the audit.
bool hasOrdinaryRecords(const BatchHeader& header)
{
    return !isWrapper(header) && (!header.isControl() || header.producerId >= 0);
}

DecodeOutcome decodeInto(RecordAudit& audit, BatchDecoder& decoder, Bytes log, const BatchHeader& header)
{
    return decoder.decodeInline(log, header, [&audit](const Record& record) {
        audit.see(record);
        return true;
    });
}

bool isUnordered(const BatchHeader& header, const RecordAudit& audit)
{
    const bool shapeIsWrong = header.lastOffsetDelta < 0 || header.lastOffsetDelta < header.count - 1;
    return !header.isLegacy() && !audit.rising() && !shapeIsWrong;
}

bool hasWrongMaxTimestamp(const BatchHeader& header, const RecordAudit& audit)
{
    const bool thinned = header.count != std::int64_t{header.lastOffsetDelta} + 1 || header.hasDeleteHorizon();
    return !header.isLegacy() && header.count > 0 && !thinned && header.timestampType() == TimestampType::CreateTime &&
           audit.largest() != header.maxTimestamp;
}

class RecordsCheck : public WalkCheck {
public:
    RecordsCheck(CheckContext& context, const RunContext& run)
        : context_(context)
        , run_(run)
    {
    }

    bool needsEveryBatch(const Segment& segment) const override { return context_.decodes(segment); }
    void startSegment(const Segment& segment) override
    {
        segment_ = &segment;
        decodesOnlyWrappers_ = !context_.decodes(segment);
        log_ = *context_.walkedSegment().log;
        pages_.emplace(*log_);
        undecodable_ = {};
        mismatched_ = {};
        overLimit_ = {};
        unordered_ = {};
        inner_ = {};
        corruptMessages_ = {};
        wrongLargest_ = {};
        tombstones_ = {};
    }

    void run(std::span<const SequencedBatch> batches) override
    {
        for (const SequencedBatch& each : batches) {
            const WalkedBatch& batch = *each.batch;
            if (decodesOnlyWrappers_ && !isWrapper(batch.header)) {
                continue;
            }
            if (batch.preview > 0) {
                addTombstones(batch.header, batch.preview);
            } else if (batch.preview == WalkedBatch::kNoPreview && isDecodable(batch) && !run_.stopRequested()) {
                decodeAndJudge(batch.header);
            }
        }
    }

    void endSegment(const WalkSummary& /*summary*/) override
    {
        reportUndecodable();
        reportMismatched();
        reportOverLimit();
        reportUnordered();
        reportInner();
        reportCorruptMessages();
        reportWrongLargest();
        reportTombstones();
        log_.reset();
        pages_.reset();
    }

private:
    /// Batches that share a finding, and what decoding has shown of the first.
    template <class Detail>
    struct Decoded {
        BatchPlaces places;
        Detail detail = {};

        void add(const BatchHeader& header, const Detail& shown)
        {
            if (places.empty()) {
                detail = shown;
            }
            places.add(header);
        }
    };
    using Incomplete = Decoded<DecodeOutcome>;
    struct CorruptMessages {
        PlaceList list; // for each, the bytes of its wrapper and its own offset
        InnerCrc crc;   // of the first
    };
    struct Tombstones {
        BatchPlaces places;
        std::int64_t records = 0;
        std::int64_t withHorizon = 0;
        TimestampMs firstHorizon = {-1};
        TimestampMs lastHorizon = {-1};
    };

    bool isDecodable(const WalkedBatch& batch) const
    {
        return log_ && batch.crcValid() && batch.header.magic <= 2 && batch.header.end() <= log_->size();
    }

    /// Also verifies what only some records have: a CRC of their own, or the content of a control record.
    DecodeOutcome decodeAndVerify(RecordAudit& audit, const BatchHeader& header)
    {
        bool hasInvalidControlRecord = false;
        DecodeOutcome decoded = decoder_.decode(log_->bytes(), header, [&](const Record& record) {
            audit.see(record);
            if (failsInnerCrc(header, decoder_.stream(), record)) {
                addCorruptMessage(header, record);
            }
            hasInvalidControlRecord = hasInvalidControlRecord || isInvalidControlRecord(header, record);
            return true;
        });
        if (hasInvalidControlRecord) {
            decoded.state = DecodeOutcome::State::Undecodable;
        }
        return decoded;
    }

    void addCorruptMessage(const BatchHeader& wrapper, const Record& record)
    {
        if (corruptMessages_.list.empty()) {
            corruptMessages_.crc = innerCrcOf(decoder_.stream(), record);
        }
        corruptMessages_.list.add({static_cast<std::uint64_t>(wrapper.pos.value), wrapper.size, record.offset});
    }

    void decodeAndJudge(const BatchHeader& header)
    {
        RecordAudit audit(header);
        const DecodeOutcome decoded = hasOrdinaryRecords(header) ? decodeInto(audit, decoder_, log_->bytes(), header)
                                                                 : decodeAndVerify(audit, header);
        // Readers do not look for records where the header counts none.
        const bool hidesRecords = !header.isLegacy() && header.count == 0 && header.size > kMinBatchBytesV2;
        Incomplete* places = hidesRecords ? &mismatched_ : listFor(decoded.state);
        if (isWrapper(header)) {
            if (judgeWrapper(header, decoded, audit)) {
                places = nullptr; // what is wrong with it is told
            }
        } else if (decoded.state == DecodeOutcome::State::Whole) {
            judge(header, audit);
        }
        if (places != nullptr) {
            places->add(header, decoded);
        }
        pages_->reached(header.end());
    }

    void judge(const BatchHeader& header, const RecordAudit& audit)
    {
        if (isUnordered(header, audit)) {
            unordered_.add(header);
        }
        if (hasWrongMaxTimestamp(header, audit)) {
            wrongLargest_.add(header, audit.largest());
        }
        if (audit.tombstones() > 0 && !header.isControl()) {
            addTombstones(header, audit.tombstones());
        }
    }

    void addTombstones(const BatchHeader& header, std::int64_t records)
    {
        tombstones_.places.add(header);
        tombstones_.records += records;
        if (header.hasDeleteHorizon()) {
            const TimestampMs horizon = header.baseTimestamp;
            const bool first = tombstones_.withHorizon == 0;
            tombstones_.firstHorizon = first ? horizon : std::min(tombstones_.firstHorizon, horizon);
            tombstones_.lastHorizon = first ? horizon : std::max(tombstones_.lastHorizon, horizon);
            tombstones_.withHorizon += records;
        }
    }

    /// True: its inner offsets are wrong.
    bool judgeWrapper(const BatchHeader& header, const DecodeOutcome& decoded, const RecordAudit& audit)
    {
        const bool whole = decoded.state == DecodeOutcome::State::Whole;
        const bool onlyOffsets = decoded.fault == RecordFault::InnerEntry && decoded.records == 0;
        if (!whole && !onlyOffsets) {
            return false;
        }
        const InnerOffsets inner = innerOffsets(decoder_.stream());
        if (inner.count > 0 && !innerOffsetsFit(inner, header, context_.compacted() == Tri::No)) {
            if (!context_.isHeaderDamaged(header.pos)) { // then the producer is not to blame
                inner_.add(header, inner);
            }
            return true;
        }
        if (!whole) {
            return false;
        }
        context_.sawFirstOffset(header.pos, decoded.baseOffset);
        if (header.magic == 1 && inner.contiguous() && header.timestampType() == TimestampType::CreateTime &&
            audit.largest() != header.maxTimestamp) {
            wrongLargest_.add(header, audit.largest());
        }
        if (audit.tombstones() > 0) {
            addTombstones(header, audit.tombstones());
        }
        return false;
    }

    Incomplete* listFor(DecodeOutcome::State state)
    {
        switch (state) {
        case DecodeOutcome::State::Whole:
            return nullptr;
        case DecodeOutcome::State::Undecodable:
            return &undecodable_;
        case DecodeOutcome::State::CountMismatch:
            return &mismatched_;
        case DecodeOutcome::State::OverLimit:
            return &overLimit_;
        }
        return nullptr;
    }

    FindingDraft draft(std::string_view id, Severity severity, const Incomplete& batches)
    {
        FindingDraft finding = context_.draft(id, severity, *segment_);
        finding.fact("recordsRead", batches.detail.records)
            .fact("recordsCount", batches.places.first.count)
            .fact("position", batches.places.first.pos);
        addPlaces(finding, batches.places.list);
        return finding;
    }

    void reportUndecodable()
    {
        if (undecodable_.places.empty()) {
            return;
        }
        FindingDraft finding = draft("batch-undecodable", Severity::Wrong, undecodable_);
        finding.fact("codec", std::string(codecName(undecodable_.places.first.codec())));
        context_.report(std::move(finding));
    }

    void reportMismatched()
    {
        if (!mismatched_.places.empty()) {
            context_.report(draft("batch-count-mismatch", Severity::Wrong, mismatched_));
        }
    }

    void reportOverLimit()
    {
        if (overLimit_.places.empty()) {
            return;
        }
        FindingDraft finding = draft("batch-over-read-limit", Severity::Info, overLimit_);
        finding.fact("limit", kDefaultMaxDecompressed);
        context_.report(std::move(finding));
    }

    FindingDraft findingAt(std::string_view id, Severity severity, const BatchPlaces& places)
    {
        FindingDraft finding = context_.draft(id, severity, *segment_);
        addPlaces(finding, places.list);
        finding.fact("baseOffset", places.first.baseOffset).fact("position", places.first.pos);
        return finding;
    }

    void reportUnordered()
    {
        if (!unordered_.empty()) {
            context_.report(findingAt("batch-record-deltas-bad", Severity::Wrong, unordered_));
        }
    }

    void reportInner()
    {
        if (inner_.places.empty()) {
            return;
        }
        const BatchHeader& header = inner_.places.first;
        FindingDraft finding = findingAt("legacy-inner-offsets", Severity::Wrong, inner_.places);
        finding.fact("magic", header.magic)
            .fact("innerMessages", inner_.detail.count)
            .fact("first", inner_.detail.first)
            .fact("last", inner_.detail.last)
            .fact("wrapper", header.lastOffset);
        context_.report(std::move(finding));
    }

    void reportCorruptMessages()
    {
        if (corruptMessages_.list.empty()) {
            return;
        }
        const FindingPlace first = corruptMessages_.list.first.front();
        FindingDraft finding = context_.draft("legacy-inner-crc", Severity::Wrong, *segment_);
        addPlaces(finding, corruptMessages_.list);
        finding.fact("position", first.filePos)
            .fact("offset", *first.offset)
            .fact("storedCrc", corruptMessages_.crc.stored)
            .fact("computedCrc", corruptMessages_.crc.computed);
        context_.report(std::move(finding));
    }

    void reportWrongLargest()
    {
        if (wrongLargest_.places.empty()) {
            return;
        }
        const BatchHeader& header = wrongLargest_.places.first;
        FindingDraft finding = findingAt("ts-max-mismatch", Severity::Wrong, wrongLargest_.places);
        finding.fact("maxTimestamp", header.maxTimestamp).fact("recordsMaxTimestamp", wrongLargest_.detail);
        context_.report(std::move(finding));
    }

    void reportTombstones()
    {
        if (tombstones_.records == 0 || context_.compacted() != Tri::Yes) {
            return;
        }
        FindingDraft finding = findingAt("compacted-leftover-tombstones", Severity::Info, tombstones_.places);
        finding.count = static_cast<std::uint64_t>(tombstones_.records);
        if (tombstones_.withHorizon > 0) {
            finding.fact("firstDeleteHorizon", tombstones_.firstHorizon)
                .fact("lastDeleteHorizon", tombstones_.lastHorizon);
        }
        finding.fact("withHorizon", tombstones_.withHorizon);
        context_.report(std::move(finding));
    }

    CheckContext& context_;
    const RunContext& run_;
    const Segment* segment_ = nullptr;
    bool decodesOnlyWrappers_ = false; // see CheckOptions::alsoDecodes
    std::optional<FileContent> log_;
    std::optional<PagesBehind> pages_;
    BatchDecoder decoder_;
    Incomplete undecodable_;
    Incomplete mismatched_;
    Incomplete overLimit_;
    BatchPlaces unordered_;
    Decoded<InnerOffsets> inner_;
    CorruptMessages corruptMessages_;
    Decoded<TimestampMs> wrongLargest_; // with the largest timestamp of the records
    Tombstones tombstones_;
};

} // namespace

WalkPreview recordsPreview(const RunContext& run)
{
    return [&run](Bytes log, std::span<WalkedBatch> batches) {
        // Larger batches are left to the check, which decodes one at a time: that bounds memory.
        BatchDecoder decoder(std::uint64_t{4} << 20);
        for (WalkedBatch& batch : batches) {
            const BatchHeader& header = batch.header;
            RecordAudit audit(header);
            if (batch.crcValid() && header.magic == 2 && header.count > 0 && hasOrdinaryRecords(header) && !run.stopRequested() &&
                decodeInto(audit, decoder, log, header).state == DecodeOutcome::State::Whole &&
                !isUnordered(header, audit) && !hasWrongMaxTimestamp(header, audit)) {
                batch.preview = header.isControl() ? 0 : static_cast<std::int32_t>(audit.tombstones());
            }
        }
    };
}

std::unique_ptr<WalkCheck> makeRecordsCheck(CheckContext& context, const RunContext& run)
{
    return std::make_unique<RecordsCheck>(context, run);
}

} // namespace core
