#pragma once
// What batches tell of their producers and transactions (health checks 5), one finding a kind and segment.

#include <array>

#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/check_support/sequence.h"
#include "core/diagnosis/producers/producer_replay.h"

namespace core {

class ProducerBatches {
public:
    ProducerBatches(CheckContext& context, const ProducerReplay& replay);

    void start(const Segment& segment);
    void withoutProducer(const BatchHeader& header)
    {
        if (header.isTransactional() && !header.isControl()) {
            add(FlagWithoutPid, header);
        }
        noteIdentical(header);
        noteOverLimit(header);
    }
    /// Batches of magic 2 without a producer ID.
    void noteIdentical(std::span<const SequencedBatch> batches, bool timestampsRise);
    /// Batches without a producer ID were passed over, so the remembered ones are no longer the last.
    void forgetFingerprints() { fingerprints_.fill({}); }
    /// Before the replay takes the batch, which has a producer.
    void before(const BatchHeader& header);
    /// What it was.
    void after(const BatchHeader& header, const ReplayStep& step, bool wasExact);
    void end();
    void endPartition();

private:
    enum Kind : std::uint8_t { // of fault
        SequenceGap,
        GapOfUnknownPolicy,
        FirstSequence,
        Identical,
        Duplicate,
        EpochBackwards,
        WithoutSequence,
        FlagWithoutPid,
        NotTransactional,
        MarkerWithoutData,
        Undecodable,
        ManyRecords,
        NoRecord,
        kKinds
    };
    struct Fault {
        PlaceList places;
        BatchHeader first;
        std::int64_t was = -1; // of the first: what stood there before
        bool graver = false;   // of any
        bool milder = false;   // some place is not graver
    };

    struct Fingerprint {
        std::uint32_t crc = 0;
        TimestampMs timestamp = {-1};
        Offset offset = {};
    };

    void noteIdentical(const BatchHeader& header);
    void noteOverLimit(const BatchHeader& header)
    {
        if (replay_.isOverLimit() && !overLimitFrom_) {
            overLimitFrom_ = header.baseOffset;
        }
    }
    void add(Kind kind, const BatchHeader& header, std::int64_t was = -1, bool graver = false);
    FindingDraft draft(const char* id, Severity severity, Fault& fault);
    void failIfRecovered(FindingDraft& finding) const;
    FindingDraft draftGap(Fault& fault);
    void reportProducers();
    void reportTransactions();
    void reportOverLimit();

    CheckContext& context_;
    const ProducerReplay& replay_;
    bool isMetadata_ = false; // control batches of KRaft are no end markers
    bool isOffsets_ = false;
    const Segment* segment_ = nullptr;
    std::array<Fault, kKinds> faults_;
    std::optional<Offset> overLimitFrom_;
    /// Of the last batches without a producer ID. A copy beyond the five requests in flight is more likely a replay.
    std::array<Fingerprint, 5> fingerprints_ = {};
    std::size_t fingerprinted_ = 0;
    TimestampMs newestFingerprint_ = {};
    std::vector<FindingDraft> heldGaps_; // until the whole log has shown no sign of compaction
};

} // namespace core
