#include "ui/document/shown_affected.h"

#include <algorithm>

#include "core/broker/fetch/fetch_effect.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr const char* kNeedFollowUp = TR("need a follow-up");

bool overlapsOffsets(const core::OffsetSet& set, core::OffsetSpan offsets)
{
    const auto next = std::ranges::upper_bound(set.spans(), offsets.from, {}, &core::OffsetSpan::to);
    return next != set.spans().end() && next->from < offsets.to;
}

void addRangesOfEntry(std::vector<AffectedRange>& ranges, const core::AffectedEntry& entry, Look look,
                      const char* state)
{
    // After compaction, it is not known how an entry's count is divided among its ranges.
    const bool isDivisible = entry.offsets.spans().size() == 1 || entry.count >= entry.offsets.size();
    const bool isUpperBound = entry.bound == core::CountBound::UpTo || !isDivisible;
    for (const core::OffsetSpan& span : entry.offsets.spans()) {
        const std::int64_t count = std::min(entry.count, span.size());
        ranges.push_back({.offsets = span,
                          .look = look,
                          .count = isUpperBound
                                       ? core::sentence(TR("up to %1"), {core::arg::count(count)})
                                       : core::recordsPhrase(core::RecordCount(count, core::CountBound::Exact)),
                          .state = core::sentence(state)});
    }
}

void sortAffectedRanges(std::vector<AffectedRange>& ranges)
{
    std::ranges::stable_sort(ranges, {}, [](const AffectedRange& each) { return each.offsets.from; });
}

bool canBeMissed(core::RecordState state)
{
    return state == core::RecordState::Skipped || state == core::RecordState::Misindexed;
}

/// A wrong index can also stall consumers or show them aborted records, so the state alone does not tell of a skip.
void nameSkippedRanges(std::vector<AffectedRange>& ranges, std::span<const core::Finding> findings)
{
    std::vector<core::OffsetSpan> spans;
    for (const core::Finding& finding : findings) {
        if (const auto skips = finding.consumers != nullptr ? finding.consumers->total(core::FetchEffect::Kind::Skips)
                                                            : std::nullopt) {
            spans.push_back({skips->from, skips->resumesAt});
        }
    }
    const core::OffsetSet skipped(std::move(spans));
    for (AffectedRange& range : ranges) {
        if (overlapsOffsets(skipped, range.offsets)) {
            range.effect = core::sentence(TR("can be skipped"));
        }
    }
}

std::vector<core::FollowUp> followUpsInScope(const core::FollowUps& all, const Document& document)
{
    const Scope scope = document.scope();
    std::vector<core::FollowUp> shown;
    std::ranges::copy_if(all.open, std::back_inserter(shown), [&](const core::FollowUp& each) {
        const auto name = core::parsePartitionDirName(each.records.name);
        const bool isOfTopic = scope.topic.empty() || (name && name->topic == scope.topic);
        return isOfTopic && (!scope.broker ||
                             std::ranges::count(document.caseMap().brokers.at(*scope.broker).logDirs, each.logDir) > 0);
    });
    return shown;
}

} // namespace

Look lookOf(core::RecordState state)
{
    return lookOf(core::namesOf(state).colours);
}

Look lookOf(const core::FollowUp& followUp)
{
    const bool areAllKept =
        std::ranges::all_of(followUp.records.entries, core::endsIntact, &core::AffectedEntry::after);
    return lookOf(areAllKept && !followUp.records.openEnd ? core::RecordState::Skipped : core::RecordState::Gone);
}

bool isIntactButAffected(core::RecordState state)
{
    using enum core::RecordState;
    return canBeMissed(state) || state == Discardable || state == Diverged || state == Blocked;
}

std::vector<AffectedRange> affectedRanges(const core::AffectedPartition& records, bool (*isWanted)(core::RecordState))
{
    std::vector<AffectedRange> ranges;
    for (const core::AffectedEntry& entry : records.entries) {
        if (isWanted(entry.state)) {
            addRangesOfEntry(ranges, entry, lookOf(entry.state), core::namesOf(entry.state).title);
        }
    }
    sortAffectedRanges(ranges);
    return ranges;
}

QString affectedText(const AffectedRange& range)
{
    return ShownAffected::tr("Offsets %1: %2")
        .arg(rangeText(range.offsets.from.value, range.offsets.to.value), localized(range.state));
}

const ShownAffected& ShownAffected::of(Document& document)
{
    auto* const known = document.findChild<ShownAffected*>({}, Qt::FindDirectChildrenOnly);
    ShownAffected& shown = known != nullptr ? *known : *new ShownAffected(document);
    shown.catchUp(document);
    return shown;
}

ShownAffected::ShownAffected(Document& document)
    : QObject(&document)
{
}

void ShownAffected::catchUp(const Document& document)
{
    const SharedAssessment checked = Checks::of(document).assessment();
    if (checked != nullptr && checked == assessment_.lock() && place_ == document.place()) {
        return;
    }
    assessment_ = checked;
    records_.reset();
    ofReplica_.reset();
    offsetsOfPartition_ = {};
    followUps_.clear();
    missable_.clear();
    if (checked == nullptr) {
        return;
    }

    place_ = document.place();
    const core::FollowUps none;
    const core::FollowUps& all = checked->followUps != nullptr ? *checked->followUps : none;
    if (document.partition() == nullptr) {
        records_ = checked->verdict.affectedList;
        followUps_ = followUpsInScope(all, document);
        return;
    }

    const std::string& name = document.partition()->dir;
    const std::size_t logDir = checked->accounts.empty() ? 0 : checked->accounts.front().logDir;
    records_ = std::make_shared<const core::AffectedRecords>(checked->verdict.affected().onReplica(name, logDir));
    ofReplica_ = std::make_shared<const core::AffectedPartition>(checked->verdict.affected().ofReplica(name, logDir));
    followUps_ = all.of(logDir, name);
    if (const core::AffectedPartition* const whole = checked->verdict.affected().find(name)) {
        offsetsOfPartition_ = whole->offsets();
    }

    const core::AffectedPartition* const own = records_->find(name);
    if (own != nullptr) {
        missable_ = affectedRanges(*own, canBeMissed);
        nameSkippedRanges(missable_, checked->findings);
    }

    // What is wrong now hides a follow-up of the same offsets. Lost records are holes in the offset summary,
    // unless newer ones have taken their offsets.
    const core::OffsetSet readable =
        checked->accounts.empty()
            ? core::OffsetSet()
            : core::offsetsWhere(checked->accounts.front().account, [](const core::AccountRange& range) {
                  return range.state == core::OffsetState::Readable && range.holes == 0;
              });
    core::OffsetSet taken = own != nullptr ? own->offsets() : core::OffsetSet();
    for (const core::FollowUp& followUp : followUps_) {
        for (const core::AffectedEntry& entry : followUp.records.entries) {
            if (core::endsIntact(entry.after)) {
                core::AffectedEntry rest = entry.within(entry.offsets - taken);
                rest.bound = core::CountBound::Exact; // all need the follow-up, however many were missed
                addRangesOfEntry(missable_, rest, lookOf(core::RecordState::Skipped), kNeedFollowUp);
            } else {
                addRangesOfEntry(missable_, entry.within(core::commonOffsets(entry.offsets, readable) - taken),
                                 lookOf(core::RecordState::Gone), TR("were lost here"));
            }
            taken = taken | entry.offsets;
        }
    }
    sortAffectedRanges(missable_);
}

std::optional<ShownAffected::Mark> ShownAffected::markOf(const std::string& partition, core::OffsetSpan offsets) const
{
    if (const core::AffectedPartition* const own = records_ != nullptr ? records_->find(partition) : nullptr) {
        for (const core::AffectedEntry& entry : own->entries) {
            const bool hasRows = isIntactButAffected(entry.state) || entry.state == core::RecordState::Correctable;
            if (hasRows && overlapsOffsets(entry.offsets, offsets)) {
                return Mark{lookOf(entry.state), core::sentence(core::namesOf(entry.state).title)};
            }
        }
    }

    // The offsets of lost records can belong to newer ones by now.
    const auto hasThem = [offsets](const core::AffectedEntry& entry) {
        return core::endsIntact(entry.after) && overlapsOffsets(entry.offsets, offsets);
    };
    for (const core::FollowUp& followUp : followUps_) {
        if (followUp.records.name == partition && std::ranges::any_of(followUp.records.entries, hasThem)) {
            return Mark{lookOf(core::RecordState::Skipped), core::sentence(kNeedFollowUp)};
        }
    }
    return std::nullopt;
}

} // namespace ui
