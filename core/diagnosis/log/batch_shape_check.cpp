// What a batch header says of the batch alone (health checks 5): numbers that cannot be, and states that look odd and
// are normal.

#include <algorithm>

#include "core/diagnosis/check_support/batch_places.h"
#include "core/diagnosis/log/log_checks.h"
#include "core/format/batch_layout.h"

namespace core {

namespace {

constexpr std::uint16_t kKnownBits = 0x7f;

class BatchShapeCheck : public BatchCheck<BatchShapeCheck> {
public:
    explicit BatchShapeCheck(CheckContext& context)
        : context_(context)
    {
    }

    void startSegment(const Segment& segment) override
    {
        segment_ = &segment;
        badDelta_ = {};
        empty_ = {};
        unknownBits_ = {};
        horizons_ = {};
    }

    void plainRun(const PlainRun& /*plain*/) override {}

    void batch(const WalkedBatch& batch, bool /*inSequence*/)
    {
        const BatchHeader& header = batch.header;
        if (header.magic != 2 || !batch.crcValid()) {
            return;
        }
        if (header.count == 0 && header.size == kMinBatchBytesV2) {
            empty_.add(header);
        }
        if (header.lastOffsetDelta < 0 || header.lastOffsetDelta < std::int64_t{header.count} - 1) {
            badDelta_.add(header);
        }
        if ((static_cast<std::uint16_t>(header.attributesWithoutMark()) & ~kKnownBits) != 0) {
            unknownBits_.add(header, static_cast<std::uint64_t>(header.pos.value) + at(kBatchV2, "attributes"),
                             fixedSize(FieldType::Int16));
        }
        if (header.hasDeleteHorizon()) {
            first_ = horizons_.empty() ? header.baseTimestamp : std::min(first_, header.baseTimestamp);
            last_ = horizons_.empty() ? header.baseTimestamp : std::max(last_, header.baseTimestamp);
            horizons_.add(header);
        }
    }

    void endSegment(const WalkSummary& /*summary*/) override
    {
        reportBadDelta();
        reportEmpty();
        reportUnknownBits();
        reportHorizons();
    }

private:
    FindingDraft draft(const char* id, Severity severity, const BatchPlaces& places)
    {
        FindingDraft finding = context_.draft(id, severity, *segment_);
        addPlaces(finding, places.list);
        return finding;
    }

    void reportBadDelta()
    {
        if (badDelta_.empty()) {
            return;
        }
        const BatchHeader& header = badDelta_.first;
        FindingDraft finding = draft("batch-last-delta-invalid", Severity::Wrong, badDelta_);
        finding.fact("baseOffset", header.baseOffset)
            .fact("lastOffsetDelta", header.lastOffsetDelta)
            .fact("recordsCount", header.count)
            .fact("position", badDelta_.first.pos);
        context_.report(std::move(finding));
    }

    void reportEmpty()
    {
        if (empty_.empty()) {
            return;
        }
        FindingDraft finding = draft("batch-empty", Severity::Info, empty_);
        finding.fact("baseOffset", empty_.first.baseOffset)
            .fact("lastOffset", empty_.first.lastOffset)
            .fact("position", empty_.first.pos);
        context_.report(std::move(finding));
    }

    void reportUnknownBits()
    {
        if (unknownBits_.empty()) {
            return;
        }
        FindingDraft finding = draft("batch-attributes-unknown-bits", Severity::Info, unknownBits_);
        finding.fact("attributes", unknownBits_.first.attributes).fact("position", unknownBits_.first.pos);
        context_.report(std::move(finding));
    }

    void reportHorizons()
    {
        if (horizons_.empty()) {
            return;
        }
        FindingDraft finding = draft("ts-delete-horizon", Severity::Info, horizons_);
        finding.fact("firstDeleteHorizon", first_).fact("lastDeleteHorizon", last_);
        context_.report(std::move(finding));
    }

    CheckContext& context_;
    const Segment* segment_ = nullptr;
    BatchPlaces badDelta_;
    BatchPlaces empty_;
    BatchPlaces unknownBits_;
    BatchPlaces horizons_;
    TimestampMs first_ = {-1};
    TimestampMs last_ = {-1};
};

} // namespace

std::unique_ptr<WalkCheck> makeBatchShapeCheck(CheckContext& context)
{
    return std::make_unique<BatchShapeCheck>(context);
}

} // namespace core
