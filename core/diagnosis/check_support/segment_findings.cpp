#include "core/diagnosis/check_support/segment_findings.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/checksum.h"
#include "core/base/hash.h"
#include "core/storage/segment/segment_summaries.h"

namespace core {

namespace {

std::optional<std::uint64_t> inputsOfSegmentChecks(const CheckContext& context, const Segment& segment)
{
    const Settings& settings = context.settings();
    std::string inputs = fmt::format(
        "{}/{}/{}/{}/{}/{}/{}/{}/{}/{}/", context.partition().dir, segment.log.name,
        segment.nextBase.value_or(Offset{-1}).value, context.isIndexReplaced(segment, FileKind::OffsetIndex),
        context.isIndexReplaced(segment, FileKind::TimeIndex), static_cast<int>(context.compacted()),
        context.timeRetentionApplies(), settings.indexIntervalBytes, settings.segmentIndexBytes, settings.retentionMs);
    for (const auto& [name, value] : settings.given) {
        inputs += fmt::format("{}={}/{}/", name, value, settings.isGiven(name));
    }

    // Indexes go by their bytes. A simulated repair has them in memory, and a broker writes them through a mapping,
    // which need not change their times.
    for (const std::optional<DirEntry>* const entry : {&segment.index, &segment.timeIndex}) {
        const Result<FileContent> file = *entry ? openFile(context.partition(), (*entry)->name) : FileContent();
        if (!file) {
            return std::nullopt;
        }
        const Bytes used = file.value().bytes(0, file.value().usedBytes());
        inputs += fmt::format("{}/{}/{}/{}/", entry->has_value(), file.value().size(), crc32c(used), crc32(used));
    }
    return hashOf(std::as_bytes(std::span(inputs)));
}

} // namespace

SegmentFindings::SegmentFindings(CheckContext& context, const Segment& segment, FileContent log,
                                 SegmentSummaries& summaries)
    : context_(context)
    , segment_(segment)
    , log_(std::move(log))
    , summaries_(summaries)
    , inputs_(inputsOfSegmentChecks(context, segment))
    , earlier_(inputs_ ? summaries.find<ByCheck>(log_, *inputs_) : nullptr)
{
}

bool SegmentFindings::cover(std::span<const std::unique_ptr<WalkCheck>> checks) const
{
    const auto holds = [this](const auto& premise) { return premise(context_); };
    const auto isCovered = [&](const std::unique_ptr<WalkCheck>& each) {
        const WalkCheck& check = *each;
        const auto recording = earlier_->find(typeid(check));
        return !check.needsEveryBatch(segment_) ||
               (recording != earlier_->end() && std::ranges::all_of(recording->second.premises, holds));
    };
    return earlier_ != nullptr && std::ranges::all_of(checks, isCovered);
}

void SegmentFindings::replay(const WalkCheck& check)
{
    const SegmentRecording& recording = earlier_->at(typeid(check));
    for (const auto& premise : recording.premises) {
        context_.relyOn(premise); // the walk of the whole partition may be recorded too
    }
    for (const FindingDraft& finding : recording.findings) {
        context_.report(finding);
    }
}

void SegmentFindings::record(WalkCheck& check, const WalkSummary& summary)
{
    context_.recordSegmentInto(&recorded_[typeid(check)]);
    check.endSegment(summary);
    context_.recordSegmentInto(nullptr);
}

void SegmentFindings::keepRecorded()
{
    // After a failed read, a check may have found nothing only because it saw nothing.
    if (!inputs_ || recorded_.empty() || context_.firstError()) {
        return;
    }
    constexpr std::uint64_t kBytesOfRecording = 256;
    constexpr std::uint64_t kBytesOfFacts = 1024;
    std::uint64_t bytes = 0;
    for (const auto& [check, recording] : recorded_) {
        bytes += kBytesOfRecording;
        for (const FindingDraft& finding : recording.findings) {
            bytes += sizeof(FindingDraft) + kBytesOfFacts + finding.places.capacity() * sizeof(FindingPlace) +
                     finding.moreEntries.capacity() * sizeof(EntryRun);
        }
    }
    summaries_.keep(log_, std::make_shared<const ByCheck>(std::move(recorded_)), bytes, *inputs_);
}

} // namespace core
