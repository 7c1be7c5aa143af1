// What reading itself ran into.

#include "core/diagnosis/log/log_checks.h"
#include "core/diagnosis/log/read_errors.h"
#include "core/diagnosis/offsets/unreadable_offsets.h"

namespace core {

namespace {

class ReadingCheck : public WalkCheck {
public:
    explicit ReadingCheck(CheckContext& context)
        : context_(context)
    {
    }
    void startSegment(const Segment& segment) override
    {
        segment_ = &segment;
        unreadable_.clear();
    }
    void damage(const DamagedRange& range) override
    {
        if (range.kind == DamageKind::Unreadable) {
            unreadable_.push_back(range);
        }
    }
    void endSegment(const WalkSummary& summary) override;

private:
    void reportReadErrors();

    CheckContext& context_;
    const Segment* segment_ = nullptr;
    std::vector<DamagedRange> unreadable_; // UnreadablePages limits their number
};

void ReadingCheck::reportReadErrors()
{
    PlaceList places;
    std::vector<ByteSpan> batches;
    std::int64_t offsets = 0;
    for (const DamagedRange& range : unreadable_) {
        const OffsetSpan span = offsetsOfUnreadable(range, context_.partition(), *segment_);
        batches.push_back({static_cast<std::uint64_t>(range.from.value), range.end()});
        places.add({batches.back().from, range.bytes, span.from});
        offsets += span.size();
    }

    FindingDraft finding = context_.draft(kReadErrorFinding, Severity::Loss, *segment_);
    // If a running broker has written to the file since, only the batches around the pages are known.
    const FileContent log = context_.open(segment_->log.name).value_or(FileContent());
    addUnreadableRuns(finding, log.hasUnreadable() ? log.unreadableIn({0, log.size()}) : batches);
    const OffsetSpan first = offsetsOfUnreadable(unreadable_.front(), context_.partition(), *segment_);
    if (first.size() > 0) {
        finding.variant("offsets").fact("firstOffset", first.from).fact("lastOffset", first.to + -1);
        finding.fact("lostOffsets", offsets);
    } else if (unreadable_.front().atEnd) {
        finding.variant("open-end").fact("firstOffset", first.from);
    }
    addPlaces(finding, std::move(places));
    context_.report(std::move(finding));
}

void ReadingCheck::endSegment(const WalkSummary& summary)
{
    if (!unreadable_.empty()) {
        reportReadErrors();
    }
    if (!summary.fileChanged) {
        return;
    }
    FindingDraft finding = context_.draft("file-changed-while-reading", Severity::Info, *segment_);
    finding.fact("bytes", summary.bytes);
    context_.report(std::move(finding));
}

} // namespace

std::unique_ptr<WalkCheck> makeReadingCheck(CheckContext& context)
{
    return std::make_unique<ReadingCheck>(context);
}

} // namespace core
