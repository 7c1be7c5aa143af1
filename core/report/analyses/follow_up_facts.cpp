#include "core/report/analyses/follow_up_facts.h"

#include <algorithm>
#include <set>

#include "core/base/paragraph.h"
#include "core/diagnosis/follow_up/follow_up_words.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/records/query/search.h"

namespace core {

namespace {

constexpr std::size_t kMostNamedGroups = 8;
constexpr std::uint64_t kMostBytesForKinds = std::uint64_t{256} << 20;

void countKindOf(const RecordPlace& record, RecordKinds& kinds)
{
    if (record.batch.isControl()) {
        ++kinds.markers;
    } else if (record.transaction == TxnOutcome::Aborted) {
        ++kinds.aborted;
    } else if (record.transaction == TxnOutcome::Open || record.transaction == TxnOutcome::Unknown) {
        ++kinds.undecided;
    } else {
        ++kinds.delivered;
    }
}

Text recordKindsSentence(const RecordKinds& kinds)
{
    std::vector<Text> parts;
    const auto add = [&parts](std::int64_t count, Sentence words) {
        if (count > 0) {
            parts.push_back({words, {}, count});
        }
    };
    add(kinds.delivered, {TR_N("%n ordinary or committed"), "%n ordinary or committed"});
    add(kinds.aborted, {TR_N("%n aborted"), "%n aborted"});
    add(kinds.undecided, {TR_N("%n in undecided transactions"), "%n in an undecided transaction"});
    add(kinds.markers, {TR_N("%n transaction markers"), "%n transaction marker"});
    return parts.empty() ? Text() : sentence(TR("Intact in the log: %1."), {listPhrase(parts)});
}

/// Those of a follow-up's entries that are still in the log, or those that are not.
struct FollowUpPart {
    OffsetSet offsets = {};
    std::vector<DatedSpan> written = {};

    FollowUpPart(const FollowUp& followUp, bool isKept)
    {
        for (const AffectedEntry& entry : followUp.records.entries) {
            if (endsIntact(entry.after) == isKept) {
                offsets = offsets | entry.offsets;
                // An entry without times leaves those of the whole part unknown.
                std::ranges::copy(entry.written.empty() ? std::vector<DatedSpan>(1) : entry.written,
                                  std::back_inserter(written));
            }
        }
    }

    /// Its offsets, and when they were written.
    FollowUpFact fact(const char* name, const Text& remark) const
    {
        FollowUpFact fact{.name = sentence(name), .value = offsetsPhrase(offsets), .remark = remark};
        fact.firstWritten = std::ranges::min(written, {}, &DatedSpan::first).first;
        if (std::ranges::all_of(written, [](const DatedSpan& each) { return each.last.has_value(); })) {
            fact.lastWritten = std::ranges::max(written, {}, &DatedSpan::last).last;
        }
        if (fact.firstWritten && !std::ranges::all_of(written, &DatedSpan::isOwn)) {
            fact.remark = followedBy(remark, sentence(TR("These are the times of the neighbouring records.")));
        }
        return fact;
    }
};

std::vector<Text> groupsOfFollowUp(const FollowUp& followUp, bool isKept,
                                   std::vector<std::string> AffectedEntry::*which)
{
    std::set<std::string> groups;
    for (const AffectedEntry& entry : followUp.records.entries) {
        if (endsIntact(entry.after) == isKept) {
            groups.insert((entry.*which).begin(), (entry.*which).end());
        }
    }
    std::vector<Text> names;
    std::ranges::transform(groups, std::back_inserter(names),
                           [](const std::string& each) { return sentence("%1", {arg::name(each)}); });
    return names;
}

/// "They had committed offset 3301." Empty if the entries do not have it.
Text positionOfGroups(const FollowUp& followUp, bool isKept, std::vector<std::string> AffectedEntry::*which)
{
    OffsetSet committed;
    for (const AffectedEntry& entry : followUp.records.entries) {
        if (endsIntact(entry.after) == isKept && !entry.offsets.empty()) {
            const std::span<const OffsetSpan> spans = entry.offsets.spans();
            committed = committed | (which == &AffectedEntry::groupsPast ? entry.committed.from(spans.front().to)
                                                                         : entry.committed.below(spans.back().to));
        }
    }
    return committed.empty() ? Text() : sentence(TR("They had committed %1."), {offsetsPhrase(committed)});
}

} // namespace

OffsetSet keptOffsetsOf(const FollowUp& followUp)
{
    return FollowUpPart(followUp, /*isKept=*/true).offsets;
}

std::optional<RecordKinds> countRecordKinds(const PartitionDir& partition, const OffsetSet& offsets,
                                            const RunContext& context)
{
    std::vector<Offset> segments;
    std::uint64_t bytes = 0;
    for (const Segment& segment : partition.segments) {
        if (!offsets.from(segment.base).below(segment.nextBase.value_or(Offset{INT64_MAX})).empty()) {
            segments.push_back(segment.base);
            bytes += segment.log.size;
        }
    }
    if (bytes > kMostBytesForKinds) {
        return std::nullopt;
    }

    RecordKinds kinds;
    const auto count = [&](const SearchHit& hit) {
        const auto span = std::ranges::upper_bound(offsets.spans(), hit.place.offset, {}, &OffsetSpan::to);
        if (hit.record != nullptr && hit.crcValid && span != offsets.spans().end() &&
            span->contains(hit.place.offset)) {
            countKindOf(hit.place, kinds);
        }
        return true;
    };
    for (const Offset segment : segments) {
        const Result<SearchGaps> gaps = searchRecords(partition, BatchFilter(), context, count, {.segment = segment});
        if (!gaps || gaps.value().unreadable) {
            return std::nullopt;
        }
    }
    return kinds;
}

std::vector<FollowUpFact> followUpFacts(const FollowUp& followUp, const std::optional<RecordKinds>& kept)
{
    std::vector<FollowUpFact> facts;
    const auto addGroups = [&](bool isKept, std::vector<std::string> AffectedEntry::*which, const char* remark) {
        if (const std::vector<Text> groups = groupsOfFollowUp(followUp, isKept, which); !groups.empty()) {
            facts.push_back({.name = sentence(TR("Groups")),
                             .value = listPhrase(groups, kMostNamedGroups),
                             .remark = followedBy(positionOfGroups(followUp, isKept, which), sentence(remark)),
                             .groups = groups});
        }
    };

    if (const FollowUpPart lost(followUp, /*isKept=*/false); !lost.offsets.empty()) {
        facts.push_back(lost.fact(TR("Records"), sentence(TR("They are not in the log."))));
        addGroups(/*isKept=*/false, &AffectedEntry::groupsBefore, TR("They had not read past these offsets."));
        addGroups(/*isKept=*/false, &AffectedEntry::groupsPast,
                  TR("They were past these offsets, and may have received the records."));
    }
    if (const std::optional<Offset> end = followUp.records.openEnd; end && !followUp.records.entries.empty()) {
        facts.push_back({sentence(TR("Possibly lost")), sentence(TR("any records from offset %1 on"), {*end}),
                         sentence(TR("No file shows how far the log had reached."))});
    }
    if (const FollowUpPart intact(followUp, /*isKept=*/true); !intact.offsets.empty()) {
        // The headline is about the worst records, so those that follow lost ones need their own reason.
        const bool mayBeSkipped =
            std::ranges::count(followUp.records.entries, Aftermath::MaybeSkipped, aftermathOf) > 0;
        const char* const reason = mayBeSkipped ? TR("Possibly skipped") : TR("Possibly read");
        const bool isFirst = facts.empty();
        const Text kinds = kept ? recordKindsSentence(*kept) : sentence(TR("They are in the log."));
        const FollowUpFact records = intact.fact(isFirst ? TR("Records") : reason, kinds);

        // The groups continue the headline if that is about these records.
        const auto place = std::ssize(facts);
        addGroups(/*isKept=*/true, &AffectedEntry::groupsPast,
                  TR("They will not read these records again by themselves."));
        facts.insert(isFirst ? facts.end() : facts.begin() + place, records);
    }

    const FollowUpAdvice advice = followUpAdvice(followUp);
    facts.push_back({sentence(TR("To do")), advice.first, advice.then});
    return facts;
}

} // namespace core
