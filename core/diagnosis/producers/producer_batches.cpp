#include "core/diagnosis/producers/producer_batches.h"

#include <algorithm>

#include "core/base/kafka_names.h"

namespace core {

ProducerBatches::ProducerBatches(CheckContext& context, const ProducerReplay& replay)
    : context_(context)
    , replay_(replay)
    , isMetadata_(context.isMetadataLog())
    , isOffsets_(context.partition().name && context.partition().name->topic == kOffsetsTopic)
{
}

void ProducerBatches::start(const Segment& segment)
{
    segment_ = &segment;
}

void ProducerBatches::add(Kind kind, const BatchHeader& header, std::int64_t was, bool graver)
{
    Fault& fault = faults_[kind];
    if (fault.places.empty() || (graver && !fault.graver)) {
        fault.first = header;
        fault.was = was;
    }
    fault.graver = fault.graver || graver;
    fault.milder = fault.milder || !graver;
    fault.places.add({static_cast<std::uint64_t>(header.pos.value), header.size, header.baseOffset});
}

void ProducerBatches::before(const BatchHeader& header)
{
    const ProducerState::Producer* const known = replay_.state().find(header.producerId);
    if (known != nullptr && header.producerEpoch < known->entry.producerEpoch) {
        add(EpochBackwards, header, known->entry.producerEpoch, header.isControl());
    }
    if (header.isControl()) {
        return;
    }
    if (header.baseSequence < 0) {
        if (!isOffsets_) {
            add(WithoutSequence, header);
        }
        return;
    }
    // No failed first requests hold a billion records: such a producer chose its start, or is about to wrap.
    if (known == nullptr && header.baseSequence > 0 && header.baseSequence < INT32_MAX / 2 &&
        replay_.knowsAllProducers()) {
        add(FirstSequence, header);
    }
    if (known == nullptr || header.producerEpoch != known->entry.producerEpoch) {
        return;
    }
    const auto& recent = replay_.trace(*known).recent;
    const SequenceRange range{header.baseSequence, header.lastSequence()};
    if (recent.front().first < 0 || header.baseSequence == addToSequence(recent.front().last, 1)) {
        return;
    }
    if (std::ranges::find(recent, range) != recent.end()) {
        add(Duplicate, header);
    } else if (!replay_.hasGapBehind(known->entry.lastOffset)) {
        add(SequenceGap, header, recent.front().last);
    } else if (context_.compacted() == Tri::No) {
        add(SequenceGap, header, recent.front().last, true);
    } else if (context_.compacted() == Tri::Unknown && header.baseSequence > recent.front().last) {
        add(GapOfUnknownPolicy, header, recent.front().last, true);
    }
}

/// The CRC covers the records and their timestamps but not the base offset, so a resent batch has the same one.
void ProducerBatches::noteIdentical(const BatchHeader& header)
{
    if (header.isLegacy() || header.isControl() || header.count <= 0 || header.maxTimestamp <= TimestampMs{0} ||
        isMetadata_ || isOffsets_) {
        return;
    }
    if (header.maxTimestamp > newestFingerprint_) { // the usual case: nothing can match
        newestFingerprint_ = header.maxTimestamp;
    } else {
        for (const Fingerprint& seen : fingerprints_) {
            if (seen.crc == header.crc && seen.timestamp == header.maxTimestamp && seen.offset < header.baseOffset) {
                add(Identical, header, seen.offset.value);
                break;
            }
        }
    }
    fingerprints_[fingerprinted_] = {header.crc, header.maxTimestamp, header.baseOffset};
    fingerprinted_ = fingerprinted_ + 1 == fingerprints_.size() ? 0 : fingerprinted_ + 1;
}

void ProducerBatches::noteIdentical(std::span<const SequencedBatch> batches, bool timestampsRise)
{
    const bool noneMatches = timestampsRise && batches.front().batch->header.maxTimestamp > newestFingerprint_;
    for (const SequencedBatch& each :
         batches.last(noneMatches ? std::min(batches.size(), fingerprints_.size()) : batches.size())) {
        noteIdentical(each.batch->header);
    }
}

void ProducerBatches::after(const BatchHeader& header, const ReplayStep& step, bool wasExact)
{
    if (header.isControl() && !isMetadata_ && header.count > 1) {
        add(ManyRecords, header);
    }
    switch (step.kind) {
    case ReplayStep::Kind::NoProducer:
        noteOverLimit(header);
        break;
    case ReplayStep::Kind::Data:
        break;
    case ReplayStep::Kind::Marker:
        if (wasExact && !step.closed) {
            add(MarkerWithoutData, header);
        }
        break;
    case ReplayStep::Kind::EmptyMarker:
        add(NoRecord, header);
        break;
    case ReplayStep::Kind::UnreadableMarker:
    case ReplayStep::Kind::UnknownMarker:
        if (!isMetadata_) {
            add(Undecodable, header);
        }
        break;
    case ReplayStep::Kind::NotTransactional:
        if (wasExact) {
            add(NotTransactional, header, replay_.state().find(header.producerId)->entry.currentTxnFirstOffset.value);
        }
        break;
    }
}

FindingDraft ProducerBatches::draft(const char* id, Severity severity, Fault& fault)
{
    FindingDraft finding = context_.draft(id, severity, *segment_);
    finding.fact("offset", fault.first.baseOffset);
    finding.fact("producerId", fault.first.producerId).fact("producerEpoch", fault.first.producerEpoch);
    addPlaces(finding, std::move(fault.places));
    return finding;
}

void ProducerBatches::failIfRecovered(FindingDraft& finding) const
{
    if (context_.recovers(*segment_) == Tri::Yes) {
        finding.severity = Severity::Fatal;
        finding.variant("recovered");
    }
}

FindingDraft ProducerBatches::draftGap(Fault& fault)
{
    FindingDraft finding = draft("pid-sequence-gap", fault.graver ? Severity::Wrong : Severity::Info, fault);
    finding.fact("sequenceBefore", fault.was).fact("baseSequence", fault.first.baseSequence);
    if (fault.first.baseSequence > fault.was) {
        finding.fact("missingRecords", fault.first.baseSequence - fault.was - 1);
    }
    if (fault.graver) {
        finding.variant("lost-batch");
    }
    return finding;
}

void ProducerBatches::endPartition()
{
    // Compaction also removes sequence numbers, but it leaves many gaps, thinned batches or a cleaner checkpoint.
    const std::uint64_t mostGaps = context_.partition().root->known ? 3 : 1;
    if (heldGaps_.empty() || context_.compacted() == Tri::Yes || replay_.gaps() > mostGaps) {
        return;
    }
    context_.ruleOutCompaction();
    for (FindingDraft& finding : heldGaps_) {
        context_.report(finding.variant("policy-inferred"));
    }
}

void ProducerBatches::reportProducers()
{
    if (Fault& fault = faults_[SequenceGap]; !fault.places.empty()) {
        context_.report(draftGap(fault));
    }
    if (Fault& fault = faults_[GapOfUnknownPolicy]; !fault.places.empty()) {
        heldGaps_.push_back(draftGap(fault));
    }
    if (Fault& fault = faults_[FirstSequence]; !fault.places.empty()) {
        FindingDraft finding = draft("pid-first-records-missing", Severity::Wrong, fault);
        context_.report(finding.fact("baseSequence", fault.first.baseSequence).plural(fault.first.baseSequence));
    }
    if (Fault& fault = faults_[Identical]; !fault.places.empty()) {
        context_.report(draft("batch-likely-retried", Severity::Info, fault).fact("originalOffset", fault.was));
    }
    if (Fault& fault = faults_[Duplicate]; !fault.places.empty()) {
        FindingDraft finding = draft("pid-duplicate", Severity::Wrong, fault);
        finding.fact("baseSequence", fault.first.baseSequence).fact("lastSequence", fault.first.lastSequence());
        context_.report(std::move(finding));
    }
    if (Fault& fault = faults_[EpochBackwards]; !fault.places.empty()) {
        FindingDraft finding = draft("pid-epoch-backwards", Severity::Wrong, fault);
        finding.fact("producerEpochBefore", fault.was);
        if (context_.rule(&ReleaseRules::oldMarkerEpochThrows) && fault.graver) {
            failIfRecovered(finding);
        } else if (!fault.milder) { // only markers, which carry no records and which this version loads
            finding.severity = Severity::Info;
        }
        if (finding.severity == Severity::Fatal) {
            finding.variant("needs-upgrade").fact("fixedIn", "2.4.1"); // KAFKA-9144
        }
        context_.report(std::move(finding));
    }
    if (Fault& fault = faults_[WithoutSequence]; !fault.places.empty()) {
        context_.report(draft("pid-without-sequence", Severity::Info, fault));
    }
}

void ProducerBatches::reportTransactions()
{
    if (Fault& fault = faults_[FlagWithoutPid]; !fault.places.empty()) {
        context_.report(draft("txn-flag-without-pid", Severity::Wrong, fault));
    }
    if (Fault& fault = faults_[NotTransactional]; !fault.places.empty()) {
        FindingDraft finding = draft("txn-nontransactional-inside", Severity::Wrong, fault);
        finding.fact("firstOffset", fault.was);
        failIfRecovered(finding);
        context_.report(std::move(finding));
    }
    if (Fault& fault = faults_[Undecodable]; !fault.places.empty()) {
        FindingDraft finding = draft("txn-marker-undecodable", Severity::Loss, fault);
        failIfRecovered(finding);
        context_.report(std::move(finding));
    }
    if (Fault& fault = faults_[MarkerWithoutData]; !fault.places.empty()) {
        context_.report(draft("txn-marker-without-data", Severity::Info, fault));
    }
    const Kind shape = faults_[ManyRecords].places.empty() ? NoRecord : ManyRecords;
    if (Fault& fault = faults_[shape]; !fault.places.empty()) {
        FindingDraft finding = draft("txn-control-batch-shape", Severity::Info, fault);
        finding.fact("recordsCount", fault.first.count);
        if (shape == NoRecord) {
            finding.variant("empty");
        }
        context_.report(std::move(finding));
    }
}

void ProducerBatches::reportOverLimit()
{
    if (!overLimitFrom_ || context_.isReported("producers-over-read-limit", segment_->log.name)) {
        return;
    }
    FindingDraft finding = context_.draft("producers-over-read-limit", Severity::Info, *segment_);
    finding.fact("limit", kMostFollowed).fact("from", *overLimitFrom_);
    context_.report(std::move(finding));
    overLimitFrom_.reset();
}

void ProducerBatches::end()
{
    reportProducers();
    reportTransactions();
    reportOverLimit();
    faults_ = {};
}

} // namespace core
