#include "core/diagnosis/offsets/journaled_gaps.h"

#include <algorithm>

#include "core/case/case.h"
#include "core/change/repair_memory.h"
#include "core/diagnosis/offsets/witnesses.h"

namespace core {

namespace {

bool isReportedWithoutPeers(const OpenGap& gap)
{
    return gap.certainty != OpenGap::Certainty::UnlessCompacted;
}

/// A journal is a file like any other, and can be corrupt.
bool isImplausibleGap(const OpenGap& gap)
{
    return gap.from < Offset{0} || gap.to <= gap.from || gap.to - gap.from >= kMostMissingOffsets;
}

bool liesWithin(const OpenGap& gap, OffsetSpan span)
{
    return span.from <= gap.from && gap.to <= span.to;
}

AccountRange missingRangeOf(const OpenGap& gap, AccountRange::Location location)
{
    return {.offsets = {gap.from, gap.to},
            .state = OffsetState::Missing,
            .location = location,
            .inferred = gap.certainty == OpenGap::Certainty::Inferred,
            .witnesses = {{Witness::Kind::OpenGap, gap.from}}};
}

/// A topic that was deleted and created again has a directory of the same name.
bool isOfOtherTopic(const OpenGapsOfReplica& journaled, const PartitionDir& partition)
{
    const bool bothHaveId = !journaled.topicId.empty() && partition.metadata && isTopicId(partition.metadata->topicId);
    return bothHaveId && journaled.topicId != partition.metadata->topicId;
}

} // namespace

OffsetSet offsetsAcceptedBy(const KnownChange& change, const std::string& dir)
{
    std::vector<OffsetSpan> spans;
    for (const LostRange& gap : change.gaps) {
        if (gap.dir == dir && change.state == KnownChange::State::Finished) {
            spans.push_back({gap.from, gap.to});
        }
    }
    return OffsetSet(std::move(spans));
}

std::optional<Offset> firstOffsetReusedAfter(const KnownChange& change, const std::string& dir,
                                             const OffsetSet& accepted)
{
    if (change.memory != nullptr) {
        const RememberedReplica* const remembered = change.memory->find(dir);
        return remembered != nullptr ? remembered->reusedFrom : std::nullopt;
    }

    // A journal without the list mostly has where the log ended before.
    const auto former = std::ranges::find(change.formerLogs, dir, &FormerLog::dir);
    if (former == change.formerLogs.end() || former->ranges.empty() || accepted.empty()) {
        return std::nullopt;
    }
    const OffsetSpan last = accepted.spans().back();
    return last.to >= former->ranges.back().to ? std::optional(last.from) : std::nullopt;
}

std::vector<OpenGap> openGapsIn(const Case& openedCase, std::size_t logDir, const PartitionDir& partition)
{
    // The order of the changes matters: offsets whose loss was accepted at the log end can be written and lost again.
    std::vector<OpenGap> open;
    for (const KnownChange& change : openedCase.logDirs()[logDir].changes) {
        const auto journaled = std::ranges::find(change.openGaps, partition.dir, &OpenGapsOfReplica::dir);
        if (journaled != change.openGaps.end() && !isOfOtherTopic(*journaled, partition)) {
            open = journaled->gaps;
        }
        if (!open.empty()) {
            open = openGapsWithout(open, offsetsAcceptedBy(change, partition.dir));
        }
    }

    std::erase_if(open, isImplausibleGap);
    return open;
}

std::vector<OpenGap> openGapsWithout(std::span<const OpenGap> gaps, const OffsetSet& offsets)
{
    std::vector<OpenGap> rest;
    for (const OpenGap& gap : gaps) {
        const OffsetSet parts = OffsetSet({{gap.from, gap.to}}) - offsets;
        for (const OffsetSpan& part : parts.spans()) {
            rest.push_back({.from = part.from, .to = part.to, .certainty = gap.certainty});
        }
    }
    return rest;
}

OffsetSet reportedOffsetsOf(std::span<const OpenGap> gaps)
{
    std::vector<OffsetSpan> spans;
    for (const OpenGap& gap : gaps) {
        if (isReportedWithoutPeers(gap)) {
            spans.push_back({gap.from, gap.to});
        }
    }
    return OffsetSet(std::move(spans));
}

bool hasOpenGapWithin(std::span<const OpenGap> gaps, OffsetSpan absent)
{
    return std::ranges::any_of(gaps, [absent](const OpenGap& gap) { return liesWithin(gap, absent); });
}

std::vector<AccountRange> openGapsBetweenSegments(std::span<const OpenGap> gaps, OffsetSpan absent)
{
    std::vector<AccountRange> ranges;
    for (const OpenGap& gap : gaps) {
        if (isReportedWithoutPeers(gap) && liesWithin(gap, absent)) {
            ranges.push_back(missingRangeOf(gap, AccountRange::Location::BetweenSegments));
        }
    }
    return ranges;
}

std::optional<AccountRange> openGapBefore(std::span<const OpenGap> gaps, Offset firstBase)
{
    for (const OpenGap& gap : gaps) {
        if (isReportedWithoutPeers(gap) && gap.to == firstBase) {
            return missingRangeOf(gap, AccountRange::Location::Beginning);
        }
    }
    return std::nullopt;
}

std::optional<AccountRange> openGapAfter(std::span<const OpenGap> gaps, Offset logEnd)
{
    for (const OpenGap& gap : gaps) {
        if (isReportedWithoutPeers(gap) && gap.from == logEnd) {
            return missingRangeOf(gap, AccountRange::Location::End);
        }
    }
    return std::nullopt;
}

OpenGapsOfReplica journalEntryOf(const PartitionDir& partition, std::vector<OpenGap> kept,
                                 std::span<const OpenGap> added)
{
    std::ranges::copy(added, std::back_inserter(kept));
    std::ranges::sort(kept, {}, &OpenGap::from);
    const bool hasTopicId = partition.metadata && isTopicId(partition.metadata->topicId);
    return {.dir = partition.dir, .topicId = hasTopicId ? partition.metadata->topicId : "", .gaps = std::move(kept)};
}

} // namespace core
