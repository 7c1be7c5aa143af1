#include "core/diagnosis/offsets/listed_account.h"

#include <algorithm>

namespace core {

namespace {

OffsetState offsetStateOfLost(RecordState state)
{
    switch (state) {
    case RecordState::Unreadable:
        return OffsetState::Unreadable;
    case RecordState::Corrupt:
    case RecordState::Unverified:
        return OffsetState::Corrupt;
    case RecordState::GivenUp:
        return OffsetState::GivenUp;
    default:
        return OffsetState::Missing;
    }
}

void appendListedEnd(Account& account, const AffectedPartition& listed, std::size_t logDir)
{
    constexpr Offset kFarthest{INT64_MAX / 2}; // so that an axis can add two offsets
    std::vector<AccountRange> beyond;
    for (const AffectedEntry& entry : listed.entries) {
        const OffsetSet lost = isLost(entry.state) ? entry.offsetsOn(logDir) : OffsetSet();
        for (const OffsetSet own = lost.from(account.end()).below(kFarthest); const OffsetSpan& span : own.spans()) {
            beyond.push_back({.offsets = span,
                              .state = offsetStateOfLost(entry.state),
                              .location = AccountRange::Location::End,
                              .inferred = entry.state == RecordState::Unproven});
        }
    }
    std::ranges::sort(beyond, {}, [](const AccountRange& each) { return each.offsets.from; });

    // A replica that lags never had the offsets that were lost further on.
    for (AccountRange& range : beyond) {
        if (range.offsets.from == account.end()) {
            account.ranges.push_back(std::move(range));
        }
    }
}

/// A log can have thousands of gaps, so this looks only at the spans that overlap.
std::int64_t countOffsetsInside(const OffsetSet& offsets, OffsetSpan range)
{
    std::int64_t count = 0;
    for (auto span = std::ranges::upper_bound(offsets.spans(), range.from, {}, &OffsetSpan::to);
         span != offsets.spans().end() && span->from < range.to; ++span) {
        count += OffsetSpan{std::max(span->from, range.from), std::min(span->to, range.to)}.size();
    }
    return count;
}

/// Gives each range without records its share of the entry.
void shareOutEntry(const AffectedEntry& entry, std::vector<AccountRange>& ranges)
{
    const std::int64_t ofEntry = entry.offsets.size();
    for (AccountRange& range : ranges) {
        const bool lacksRecords = isDamage(range.state) || range.state == OffsetState::GivenUp;
        const std::int64_t inside = lacksRecords ? countOffsetsInside(entry.offsets, range.offsets) : 0;
        if (inside <= 0) {
            continue;
        }

        CountBound bound = entry.bound;
        if (entry.count < ofEntry && inside < ofEntry) { // it is unknown which of the offsets were compacted
            bound = CountBound::UpTo;
        } else if (bound == CountBound::AtLeast && &range != &ranges.back()) { // more can only have followed the end
            bound = CountBound::Exact;
        }

        // The offsets that no entry has keep counting as one record each.
        const RecordCount before = range.listed.value_or(RecordCount(range.offsets.size()));
        range.listed = RecordCount(before.count() - inside, before.bound());
        *range.listed += RecordCount(std::min(entry.count, inside), bound);
    }
}

} // namespace

Account accountAsListed(Account account, const AffectedPartition& listed, std::size_t logDir)
{
    appendListedEnd(account, listed, logDir);
    for (const AffectedEntry& entry : listed.entries) {
        shareOutEntry(entry, account.ranges);
    }
    return account;
}

} // namespace core
