// What reading itself ran into.

#include "core/health/frame/walk_check.h"

namespace core {

namespace {

class ReadingCheck : public WalkCheck {
public:
    explicit ReadingCheck(CheckContext& context)
        : context_(context)
    {
    }
    void startSegment(const Segment& segment) override { segment_ = &segment; }
    void endSegment(const WalkSummary& summary) override;

private:
    CheckContext& context_;
    const Segment* segment_ = nullptr;
};

void ReadingCheck::endSegment(const WalkSummary& summary)
{
    if (!summary.fileChanged) {
        return;
    }
    FindingDraft finding = context_.draft("file-changed-while-reading", Severity::Info, segment_, segment_->log.name);
    finding.fact("bytes", summary.bytes);
    context_.report(std::move(finding));
}

} // namespace

std::unique_ptr<WalkCheck> makeReadingCheck(CheckContext& context)
{
    return std::make_unique<ReadingCheck>(context);
}

} // namespace core
