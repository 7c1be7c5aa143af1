// Whether a gap is a loss is decided by the account of the replica (make_account.h), as in the check. Most logs have no
// gap, and most gaps come from compaction, so MissingOffsets takes each of these steps only if the last left a doubt:
//   1. It compares the end of each segment with the name of the next one, or with the checkpoints.
//   2. It makes a quick account from the partition's own log dir.
//   3. It opens the case, which knows the topic's settings and earlier repairs, and makes the account again.
//   4. It reads every batch, but only after a reader has passed a gap inside a segment.

#include "core/diagnosis/listing/left_out_offsets.h"

#include <algorithm>

#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/offsets/account_text.h"
#include "core/diagnosis/offsets/log_beginning.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/offsets/tally_segments.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/records/query/record_list.h"
#include "core/storage/segment/batch_row.h"
#include "core/storage/segment/possibly_deleted.h"

namespace core {

namespace {

OffsetSpan partWithin(OffsetSpan offsets, OffsetSpan bounds)
{
    return {std::max(offsets.from, bounds.from), std::min(offsets.to, bounds.to)};
}

bool isLostWithoutBytes(const AccountRange& range)
{
    const bool hasBytes = range.state == OffsetState::Corrupt || range.state == OffsetState::Unreadable;
    return isLostOrNotSent(range.state) && !hasBytes;
}

bool mayBeWorkOfCleaner(const AccountRange& range)
{
    return range.unless == AccountRange::Unless::Compacted;
}

/// A renamed segment leaves a gap where it belongs, although its records are listed where it is.
Account unlessSegmentIsMisnamed(Account account, const PartitionDir& partition)
{
    const auto isMisnamed = [&partition](const Segment& segment) {
        const std::optional<BatchHeader> first = glanceSegment(partition, segment).firstBatch;
        return first &&
               (first->baseOffset < segment.base || (segment.nextBase && first->lastOffset >= *segment.nextBase)) &&
               checkedBatchRow(openFileOrEmpty(partition, segment.log.name).bytes(), *first).crcValid;
    };
    const bool claimsLoss = std::ranges::any_of(account.ranges, isLostWithoutBytes);
    return claimsLoss && std::ranges::any_of(partition.segments, isMisnamed) ? Account() : std::move(account);
}

} // namespace

OffsetSpan deletedOffsetsOnDisk(const PartitionDir& partition)
{
    const auto hasBytes = [](const Segment& segment) { return segment.log.size > 0; };
    const auto first = std::ranges::find_if(partition.segments, hasBytes);
    if (first == partition.segments.end() || partition.logStartCheckpoint <= first->base) {
        return {};
    }
    return {first->base, provenLogStart(partition).value_or(first->base)};
}

void DeletedOffsets::Sum::add(const std::string& name, OffsetSpan offsets)
{
    if (!offsets.empty() && partitions++ == 0) {
        firstName = name;
        firstOffsets = offsets;
    }
}

Text DeletedOffsets::Sum::withOthers(const Text& note) const
{
    if (partitions <= 1) {
        return partitions == 1 ? note : Text();
    }
    const Text others{
        {TR_N("%n more partitions have such records."), "%n more partition has such records."}, {}, partitions - 1};
    return sentencesAsOneText({note, others});
}

void DeletedOffsets::add(const std::string& name, const PartitionDir& partition, OffsetSpan asked)
{
    proven_.add(name, partWithin(deletedOffsetsOnDisk(partition), asked));
    if (const std::optional<Offset> end = possiblyDeletedBelow(partition)) {
        possible_.add(name, partWithin({partition.logStart().value_or(Offset{}), *end}, asked));
    }
}

Text DeletedOffsets::leftOutNote() const
{
    const OffsetSpan& offsets = proven_.firstOffsets;
    return proven_.withOthers(
        {{TR_N("The deleted records of %1 are left out: %n offsets (%2 to %3) lie below its log start "
               "offset."),
          "The deleted record of %1 is left out: %n offset (%2 to %3) lies below its log start offset."},
         {arg::name(proven_.firstName), offsets.from, arg::offset(offsets.to.value - 1)},
         offsets.size()});
}

Text DeletedOffsets::doubtNote() const
{
    const OffsetSpan& offsets = possible_.firstOffsets;
    return possible_.withOthers(
        sentence(TR("Offsets %2 to %3 of %1 are possibly deleted, because its first leader epoch starts "
                    "after them. Their records are not left out."),
                 {arg::name(possible_.firstName), offsets.from, arg::offset(offsets.to.value - 1)}));
}

MissingOffsets::MissingOffsets(const PartitionDir& partition, CaseSource caseSource, const RunContext& context)
    : partition_(partition)
    , caseSource_(std::move(caseSource))
    , context_(context.withoutProgress())
{
}

std::vector<MissingRange> MissingOffsets::in(OffsetSpan span)
{
    if (!account_ && !span.empty() && hasGapAtSegmentEnds(span)) {
        account_ = unlessSegmentIsMisnamed(quickAccount(), partition_);
    }
    if (!account_) {
        return {};
    }

    std::vector<MissingRange> missing;
    const auto endsBeforeSpan = [&span](const AccountRange& each) { return each.offsets.to <= span.from; };
    auto range = std::ranges::partition_point(account_->ranges, endsBeforeSpan);
    for (; range != account_->ranges.end() && range->offsets.from < span.to; ++range) {
        const OffsetSpan offsets = partWithin(range->offsets, span);
        if (isLostWithoutBytes(*range) && !offsets.empty()) {
            SumPart part = sumPartOf(*range);
            part.offsets = offsets.size();
            missing.push_back({offsets, partPhrase(*account_, part)});
        }
    }
    return missing;
}

void MissingOffsets::stopAt(Offset lastRead)
{
    if (const Segment* const segment = partition_.segmentOf(lastRead)) {
        endsAsExpected_.insert(segment->base);
    }
}

void MissingOffsets::lookInside(const std::set<Offset>& segments)
{
    // Without its log dir, nothing shows that a partition is not compacted.
    if (segments.empty() || !partition_.root->known || ownCauses().compacted() == Tri::Yes) {
        return;
    }
    if (const GapCauses& causes = allCauses(); causes.compacted() != Tri::Yes && causes.unsent.empty()) {
        account_ = unlessSegmentIsMisnamed(exactAccount(causes), partition_);
    }
}

OffsetSet MissingOffsets::intactOffsets()
{
    Account account = exactAccount(ownCauses());
    if (std::ranges::any_of(account.ranges, mayBeWorkOfCleaner)) {
        account = exactAccount(allCauses());
    }
    return offsetsWhere(account, [](const AccountRange& range) {
        const bool isElsewhere = range.state == OffsetState::Deleted || range.state == OffsetState::Tiered;
        return !isElsewhere && !isLostOrNotSent(range.state);
    });
}

bool MissingOffsets::hasGapAtSegmentEnds(OffsetSpan span)
{
    const std::vector<Segment>& segments = partition_.segments;
    if (segments.empty()) {
        return checkpointedEnd(partition_) > Offset{0};
    }
    if (span.from < segments.front().base && !beginningOf(partition_, ownCauses()).ranges.empty()) {
        return true;
    }

    const auto endsBeforeSpan = [&span](const Segment& each) { return each.nextBase && *each.nextBase <= span.from; };
    auto segment = std::ranges::partition_point(segments, endsBeforeSpan);
    for (; segment != segments.end() && segment->base < span.to && !context_.stopRequested(); ++segment) {
        if (endsAsExpected_.contains(segment->base)) {
            continue;
        }
        // A segment whose batches do not lead to its end has corrupt bytes there, which a reader meets.
        const std::optional<Offset> end =
            segment->log.size == 0 ? segment->base : glanceSegmentEnd(partition_, *segment);
        const bool isCutShort = end && (*end < expectedEndOf(partition_, *segment) ||
                                        (segment->isActive() && endOfCutLog(partition_, *end)));
        if (isCutShort) {
            return true;
        }
        endsAsExpected_.insert(segment->base);
    }
    return false;
}

const GapCauses& MissingOffsets::ownCauses()
{
    if (!ownCauses_) {
        ownCauses_ = gapCausesOf(partition_, Settings(), /*cluster=*/nullptr);
    }
    return *ownCauses_;
}

const GapCauses& MissingOffsets::allCauses()
{
    if (!allCauses_) {
        const Case* const subject = caseSource_();
        allCauses_ = subject != nullptr ? gapCausesIn(*subject, partition_, context_) : ownCauses();
    }
    return *allCauses_;
}

Account MissingOffsets::quickAccount()
{
    Account account = glanceAccount(partition_, ownCauses(), context_);
    if (std::ranges::any_of(account.ranges, isLostWithoutBytes)) {
        account = glanceAccount(partition_, allCauses(), context_);
    }

    // The batches before such a gap mostly show whether the cleaner was there.
    const auto doubtful = std::ranges::find_if(account.ranges, mayBeWorkOfCleaner);
    if (doubtful == account.ranges.end()) {
        return account;
    }
    const Offset before = doubtful->offsets.from + -1;
    const Offset wanted = partition_.segmentOf(before) != nullptr ? before : doubtful->offsets.to;
    return glanceAccount(partition_, allCauses(), context_, wanted);
}

Account MissingOffsets::exactAccount(const GapCauses& causes) const
{
    OffsetTally tally;
    for (const Segment& segment : partition_.segments) {
        tallyBatches(tally, partition_, segment, context_);
    }
    return accountOf(partition_, tally, causes, context_);
}

Text missingOffsetsNote(const std::string& name, const std::vector<MissingRange>& ranges)
{
    if (ranges.empty()) {
        return {};
    }
    const MissingRange& first = ranges.front();
    std::vector sentences{
        sentence(TR("%1 has no records at offsets %2 to %3: %4."),
                 {arg::name(name), first.offsets.from, arg::offset(first.offsets.to.value - 1), first.why})};

    std::int64_t further = 0;
    for (const MissingRange& range : std::span(ranges).subspan(1)) {
        further += range.offsets.size();
    }
    if (further > 0) {
        sentences.push_back(
            {{TR_N("%n more offsets up to %1 have none either."), "%n more offset up to %1 has none either."},
             {arg::offset(ranges.back().offsets.to.value - 1)},
             further});
    }
    return sentencesAsOneText(sentences);
}

} // namespace core
