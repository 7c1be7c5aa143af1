// Where the log starts and ends against what checkpoints and snapshots say (health checks 6).

#include <algorithm>

#include "core/diagnosis/log/log_checks.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/format/producer_snapshot.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

class SegmentSetCheck : public BatchCheck<SegmentSetCheck> {
public:
    explicit SegmentSetCheck(CheckContext& context)
        : context_(context)
        , logStart_(context.partition().logStartCheckpoint)
    {
    }

    void startSegment(const Segment& segment) override
    {
        segment_ = &segment;
        last_.reset();
        endsInDamage_ = false;
    }

    void plainRun(const PlainRun& plain) override
    {
        const bool holdsStart =
            logStart_ > plain.first().header.baseOffset && logStart_ <= plain.last().header.lastOffset;
        run(holdsStart ? plain.batches : plain.batches.last(1));
    }

    void batch(const WalkedBatch& batch, bool inSequence)
    {
        endsInDamage_ = !batch.crcValid() || !inSequence;
        if (endsInDamage_) {
            return;
        }
        const BatchHeader& header = batch.header;
        last_ = header.lastOffset;
        first_ = header.isLegacy() ? context_.firstOffset(header).value_or(header.baseOffset) : header.baseOffset;
        if (logStart_ && header.baseOffset < *logStart_ && header.lastOffset >= *logStart_) {
            reportInside(header);
        }
    }

    void damage(const DamagedRange& /*range*/) override { endsInDamage_ = true; }

    void endSegment(const WalkSummary& /*summary*/) override
    {
        lastSegment_ = segment_;
        endKnown_ = true;
        if (last_) {
            end_ = *last_ + 1;
            lastBatchOffsets_ = std::max<std::int64_t>(1, end_ - first_);
        } else {
            end_ = segment_->base;
        }
        if (last_ || segment_->log.size > 0) {
            tornEnd_ = endsInDamage_;
        }
    }

    void unreadable(const Segment& /*segment*/) override { endKnown_ = false; }
    void endPartition() override;

private:
    struct LaterEnd {
        Offset offset = {};
        const char* variant = nullptr; // none for the high watermark
        bool isInferredByJournal = false;
    };

    void reportInside(const BatchHeader& header);
    void reportBeyond();
    void reportMissingEnd();
    std::optional<LaterEnd> laterEnd();
    bool isValidSnapshot(const NamedFile& file);

    CheckContext& context_;
    std::optional<Offset> logStart_;
    const Segment* segment_ = nullptr;
    const Segment* lastSegment_ = nullptr;
    std::optional<Offset> last_; // of the last batch of the segment
    Offset first_ = {};
    Offset end_ = {};
    std::int64_t lastBatchOffsets_ = 1;
    bool endsInDamage_ = false;
    bool tornEnd_ = false;
    bool endKnown_ = false;
};

void SegmentSetCheck::reportInside(const BatchHeader& header)
{
    FindingDraft finding = context_.draft("log-start-inside-batch", Severity::Info, *segment_);
    finding.places = {{static_cast<std::uint64_t>(header.pos.value), header.size, header.baseOffset}};
    finding.fact("logStart", *logStart_).fact("first", header.baseOffset).fact("last", header.lastOffset);
    context_.report(std::move(finding));
}

void SegmentSetCheck::reportBeyond()
{
    FindingDraft finding = context_.draft("log-start-beyond-leo", Severity::Loss, *lastSegment_);
    finding.fact("logEnd", end_).fact("logStart", *logStart_);
    context_.report(std::move(finding));
}

bool SegmentSetCheck::isValidSnapshot(const NamedFile& file)
{
    const std::optional<FileContent> content = context_.open(file.entry.name);
    if (!content) {
        return false;
    }
    const Result<ProducerSnapshot> snapshot = readProducerSnapshot(content->bytes());
    return snapshot && snapshot.value().crcValid();
}

/// What tells of offsets behind the end, and is more than a torn last batch explains.
std::optional<SegmentSetCheck::LaterEnd> SegmentSetCheck::laterEnd()
{
    const PartitionDir& partition = context_.partition();
    const auto far = [&](const std::optional<Offset>& offset) {
        return offset && *offset > end_ && *offset - end_ > lastBatchOffsets_;
    };
    if (far(partition.highWatermark)) {
        return LaterEnd{*partition.highWatermark};
    }
    if (far(partition.recoveryPoint)) {
        return LaterEnd{*partition.recoveryPoint, "recovery-point"};
    }
    for (auto file = partition.files.rbegin(); file != partition.files.rend(); ++file) {
        if (liveBase(file->name, FileKind::ProducerSnapshot) > end_ && isValidSnapshot(*file)) {
            return LaterEnd{*file->name.base, "snapshot"};
        }
    }
    if (const std::optional<Offset> indexed = endOfCutLog(partition, end_)) {
        return LaterEnd{*indexed, "indexes"};
    }
    if (const std::optional<AccountRange> open = openGapAfter(context_.gapCauses().openGaps, end_)) {
        return LaterEnd{open->offsets.to, "journal", open->inferred};
    }
    return std::nullopt;
}

void SegmentSetCheck::reportMissingEnd()
{
    const std::optional<LaterEnd> later = laterEnd();
    if (!later) {
        return;
    }
    FindingDraft finding = context_.draft("seg-active-missing", Severity::Loss, *lastSegment_);
    if (later->variant != nullptr) {
        finding.variant(later->variant);
    }
    if (later->isInferredByJournal) {
        finding.variant("journal-inferred");
    }
    finding.places = {{lastSegment_->log.size, 0, end_}};
    finding.fact("logEnd", end_)
        .fact("missingOffsets", later->offset - end_)
        .fact("expected", later->offset)
        .plural(later->offset - end_);
    context_.report(std::move(finding));
}

void SegmentSetCheck::endPartition()
{
    const PartitionDir& partition = context_.partition();
    const bool lives = !partition.name || partition.name->state == PartitionDirState::Live;
    if (!endKnown_ || !lives) {
        return; // checkpoints speak of the live directory
    }
    if (logStart_ && *logStart_ > end_) {
        reportBeyond();
    } else if (!tornEnd_) { // damage at the end has its own rows, which tell what is missing
        reportMissingEnd();
    }
}

} // namespace

std::unique_ptr<WalkCheck> makeSegmentSetCheck(CheckContext& context)
{
    return std::make_unique<SegmentSetCheck>(context);
}

} // namespace core
