// Each entry is divided in this order:
//   1. Removed is what the repair announces as lost, unless a replica still has it.
//   2. A diverged end that the repair leaves stays discarded, although its offsets will have records.
//   3. What the check afterwards still finds in the same trouble is left to the caller.
//   4. The rest is saved if a replica has it afterwards, and otherwise removed too.

#include "core/diagnosis/affected/state_after.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/broker/fetch/fetch_effect.h"
#include "core/change/kind_of_loss.h"
#include "core/diagnosis/affected/finding_offsets.h"
#include "core/diagnosis/affected/start_discard.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/harm_of_finding.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/topics/harm_after_start.h"

namespace core {

namespace {

/// Also what Kafka has removed by right, and what the broker has although this copy does not.
bool hasSettledState(const AccountRange& range)
{
    return !isDamage(range.state) && range.state != OffsetState::GivenUp;
}

/// A rebuilt index does not take back what consumers got from the wrong one.
StateAfter stateAfterRebuild(const AffectedEntry& entry, const PartitionEvidence& before)
{
    const auto anyIndex = [&before](FetchEffect::Kind kind) {
        return std::ranges::any_of(before.problems, [kind](const Finding* each) {
            return isMisleadingIndex(*each) && each->consumers != nullptr && each->consumers->first(kind) != nullptr;
        });
    };
    // Without a simulation, nothing is ruled out.
    if (entry.hasUnknownOffsets() || anyIndex(FetchEffect::Kind::Skips) ||
        anyIndex(FetchEffect::Kind::HidesCommitted) || anyIndex(FetchEffect::Kind::MissedByTime)) {
        return StateAfter::MayNeedRereading;
    }
    return anyIndex(FetchEffect::Kind::ShowsAborted) ? StateAfter::MayHaveBeenRead : StateAfter::Saved;
}

bool goesUnnoticed(const FetchEffect& effect)
{
    return effect.missesRecords() || effect.kind == FetchEffect::Kind::MissedByTime ||
           effect.kind == FetchEffect::Kind::ShowsAborted;
}

OffsetSet offsetsOfEffects(const PartitionEvidence& evidence, const std::function<bool(const FetchEffect&)>& counts)
{
    std::vector<OffsetSpan> spans;
    for (const Finding* const problem : evidence.problems) {
        for (const FetchEffect& effect : simulatedEffectsOf(*problem)) {
            if (counts(effect)) {
                spans.push_back({effect.from, effect.endOfRecords()});
            }
        }
    }
    return OffsetSet(std::move(spans));
}

OffsetSet abortedOffsetsCleaned(const PartitionEvidence& evidence)
{
    std::vector<OffsetSpan> spans;
    for (const Finding* const problem : evidence.problems) {
        const std::optional<Offset> cleanedBelow = abortedRecordsCleanedBelow(*problem);
        for (const FetchEffect& effect : simulatedEffectsOf(*problem)) {
            if (effect.kind == FetchEffect::Kind::ShowsAborted && effect.from < cleanedBelow) {
                spans.push_back({effect.from, std::min(effect.to, *cleanedBelow)});
            }
        }
    }
    return OffsetSet(std::move(spans));
}

class StateAfterReader {
public:
    StateAfterReader(AffectedPartition& partition, const PartitionEvidence& before, const RepairedPartition& after)
        : partition_(partition)
        , before_(before)
        , after_(after)
        , checked_(after.checked != nullptr && !after.checked->replicas.empty() ? after.checked : nullptr)
        , held_(checked_ != nullptr ? checked_->onAnyReplica(isInLogFile) : OffsetSet())
    {
        std::vector<OffsetSpan> lost;
        std::vector<OffsetSpan> replaced;
        std::vector<OffsetSpan> removedEverywhere;
        std::map<std::pair<Offset, Offset>, std::size_t> announcements;
        for (const LostRange& range : after.announced) {
            lost.push_back({range.from, range.to});
            const std::size_t replicas = ++announcements[{range.from, range.to}];
            if (range.bytes > 0 && checked_ != nullptr && replicas == checked_->replicas.size()) {
                removedEverywhere.push_back(lost.back());
            }
            if (range.bytes > 0 && replicas == 1 && std::cmp_greater(range.records, lost.back().size())) {
                repeats_ += RecordCount(static_cast<std::int64_t>(range.records) - lost.back().size());
            }
            // A restore replaces the whole end of a diverged log, and counts its records instead of their offsets.
            if (range.records > 0 && range.bytes == 0) {
                replaced.push_back({range.from, Offset{INT64_MAX}});
            }
        }
        // An account shows no gap inside a compacted log, or between compressed messages that were not decoded.
        held_ = held_ - OffsetSet(std::move(removedEverywhere));
        announced_ = OffsetSet(std::move(lost));
        replaced_ = OffsetSet(std::move(replaced));
    }

    void run()
    {
        const OffsetSet unlisted = announced_ - held_ - partition_.offsets();
        for (AffectedEntry& entry : std::exchange(partition_.entries, {})) {
            if (isLost(entry.state)) {
                divideLost(std::move(entry));
            } else {
                divide(std::move(entry));
            }
        }
        addRemovedRecords(unlisted);
        add({.state = RecordState::Repeating, .count = repeats_.count()}, StateAfter::Removed);

        // A copy that reaches further than any file had shown has the end that the crash destroyed.
        const auto staysDestroyed = [](const AffectedEntry& each) {
            return each.isAboveWatermark && !endsIntact(each.after);
        };
        if (partition_.openEnd && !(held_ - announced_).from(*partition_.openEnd).empty() &&
            std::ranges::none_of(partition_.entries, staysDestroyed)) {
            partition_.openEnd.reset();
        }
        const auto open = std::ranges::find(after_.announced, KindOfLoss::OpenEnd, kindOfLoss);
        if (open != after_.announced.end() && before_.replicas.empty()) {
            partition_.openEnd = open->from;
        }
    }

private:
    void add(AffectedEntry entry, StateAfter after)
    {
        const bool wasSkipped =
            after == StateAfter::Saved &&
            !commonOffsets(entry.offsets, offsetsOfEffects(before_, &FetchEffect::missesRecords)).empty();
        entry.after = wasSkipped ? StateAfter::SavedAfterSkip : after;
        partition_.add(std::move(entry));
    }

    /// Only a copy from outside the case brings lost records back. A marker that is written in their place does not.
    void divideLost(AffectedEntry entry)
    {
        if (checked_ != nullptr && after_.isRepaired(entry.state)) {
            const OffsetSet readable = checked_->onAnyReplica(OffsetState::Readable);
            AffectedEntry restored = entry.take(readable - announced_ - before_.onAnyReplica(isInLogFile));
            if (restored.count == restored.offsets.size() && checked_->hasOnlyRecords()) {
                restored.bound = CountBound::Exact; // the copy shows that each of those offsets had a record
            }
            add(std::move(restored), StateAfter::Saved);
        }
        const StateAfter ifAccepted =
            entry.state == RecordState::Unverified ? StateAfter::RemovedButExportable : entry.after;
        add(entry.take(announced_), ifAccepted);
        add(entry, after_.otherwise(entry));
    }

    void divide(AffectedEntry entry)
    {
        // Records beyond the number of offsets are those of batches that repeat earlier offsets.
        if (entry.state == RecordState::Discardable && entry.hasUnknownOffsets() && repeats_.count() > 0) {
            const std::int64_t offsets = std::max<std::int64_t>(entry.offsets.size(), 0);
            add({.state = entry.state, .count = entry.count - offsets, .bound = entry.bound}, StateAfter::Removed);
            entry.count = offsets;
            repeats_ = {};
        }
        add(entry.take(entry.isOfDivergedLog ? announced_ | replaced_ : announced_ - held_), StateAfter::Removed);
        if (entry.after == StateAfter::Discarded) {
            partition_.add(std::move(entry));
            return;
        }
        if (!after_.isRepaired(entry.state) || (checked_ != nullptr && staysAsAWhole(entry))) {
            add(entry, after_.otherwise(entry));
            return;
        }

        if (checked_ != nullptr) {
            const AffectedEntry staying = entry.take(offsetsThatStay(entry));
            add(staying, after_.otherwise(staying));
            add(entry.take(entry.offsets - checked_->onAnyReplica(hasSettledState)), StateAfter::Removed);
        }
        if (entry.state == RecordState::Misindexed) {
            add(entry.take(abortedOffsetsCleaned(before_)), StateAfter::ReplacedValues);
        }
        // A fetch that fails or stalls has passed over nothing.
        if (entry.state == RecordState::Misindexed && entry.count == entry.offsets.size()) {
            add(entry.take(entry.offsets - offsetsOfEffects(before_, goesUnnoticed)), StateAfter::Saved);
        }
        add(entry, entry.state == RecordState::Misindexed ? stateAfterRebuild(entry, before_) : StateAfter::Saved);
    }

    bool staysAsAWhole(const AffectedEntry& entry) const
    {
        if (entry.state == RecordState::Discardable && after_.failsToStart) {
            return true;
        }
        return std::ranges::any_of(checked_->problems, [&entry](const Finding* each) {
            if (entry.state == RecordState::Discardable) {
                return each->cost.records > 0 || discardedByElection(*each) > 0 || disownsRecords(*each);
            }
            if (entry.state == RecordState::Diverged) {
                return each->has(Trait::Replicas);
            }
            return entry.state == RecordState::Misindexed && entry.hasUnknownOffsets() && isMisleadingIndex(*each);
        });
    }

    OffsetSet offsetsThatStay(const AffectedEntry& entry) const
    {
        if (concernsOnlyConsumers(entry.state)) {
            // A problem that remains counts with its earlier effects too, since those are not always simulated again.
            std::set<std::tuple<std::uint32_t, std::string_view, std::string_view>> remaining;
            for (const Finding* const each : checked_->problems) {
                remaining.emplace(each->logDir, each->file, each->id);
            }
            std::vector<const Finding*> problems = checked_->problems;
            std::ranges::copy_if(before_.problems, std::back_inserter(problems), [&](const Finding* each) {
                return remaining.contains({each->logDir, each->file, each->id});
            });
            return offsetsPutInto(entry.state, problems);
        }

        OffsetSet staying = checked_->onAnyReplica(isDamagedRange) - held_;
        if (entry.state == RecordState::Lacked || entry.state == RecordState::Correctable) {
            for (const ReplicaOffsets& replica : entry.replicas) {
                const Account* const own = checked_->accountIn(replica.logDir);
                staying = staying | (replica.offsets - (own ? offsetsWhere(*own, hasSettledState) : OffsetSet()));
            }
        }
        return staying;
    }

    /// The checksum of an undecodable batch is valid, so no account knows which offsets it has. Its removal shows them.
    OffsetSet undecodableAmong(const OffsetSet& removed) const
    {
        std::vector<OffsetSpan> spans;
        for (const Finding* const problem : before_.problems) {
            if (!isAmong(problem->id, kUndecodableBatches)) {
                continue;
            }
            for (const FindingPlace& place : problem->places) {
                const Offset offset = place.offset.value_or(Offset{-1});
                const auto span = std::ranges::upper_bound(removed.spans(), offset, {}, &OffsetSpan::to);
                if (span != removed.spans().end() && span->contains(offset)) {
                    spans.push_back(*span);
                }
            }
        }
        return OffsetSet(std::move(spans));
    }

    void addRemovedRecords(const OffsetSet& unlisted)
    {
        if (unlisted.empty()) {
            return;
        }
        // The lost entries count the damage that an account has too much of to list.
        const auto needsNoEntry = [](const AccountRange& range) {
            return range.state == OffsetState::Deleted || range.state == OffsetState::Compacted ||
                   range.state == OffsetState::Skipped || (range.holes > 0 && isDamage(range.holeState));
        };
        AffectedEntry rest{.state = RecordState::Unproven,
                           .offsets = unlisted - before_.onAnyReplica(needsNoEntry),
                           .bound = before_.hasOnlyRecords() ? CountBound::Exact : CountBound::UpTo};
        rest.count = std::max<std::int64_t>(rest.offsets.size(), 0);
        for (const ReplicaAccount* const replica : before_.replicas) {
            rest.replicas.push_back({replica->logDir, rest.offsets});
        }

        AffectedEntry intact = rest.take(before_.replicas.empty() ? unlisted : before_.onAnyReplica(isInLogFile));
        if (partition_.intact) {
            *partition_.intact -= intact.count;
        }
        AffectedEntry undecodable = intact.take(undecodableAmong(intact.offsets));
        undecodable.state = RecordState::Undecodable;
        intact.state = RecordState::Intact;
        rest.bound = CountBound::UpTo;
        rest.isInFigures = false; // `preview` has no steps, and must give the same figures
        add(std::move(undecodable), StateAfter::Removed);
        add(std::move(intact), StateAfter::Removed);
        add(std::move(rest), StateAfter::NeedsReplicaOrBackup);
    }

    AffectedPartition& partition_;
    const PartitionEvidence& before_;
    const RepairedPartition& after_;
    const PartitionEvidence* checked_;
    OffsetSet held_; // by some replica afterwards
    OffsetSet announced_;
    OffsetSet replaced_;
    RecordCount repeats_; // the removed records that repeat earlier offsets, until an entry has them
};

} // namespace

void includePartitionsOf(const LossesByPartition& losses, AffectedRecords& list)
{
    std::vector<AffectedPartition> added;
    for (const auto& [name, ranges] : losses) {
        if (list.find(name) == nullptr) {
            added.push_back({name});
        }
    }
    if (!added.empty()) {
        std::ranges::move(added, std::back_inserter(list.partitions));
        std::ranges::sort(list.partitions, {}, &AffectedPartition::name);
    }
}

void dropUnaffectedPartitions(AffectedRecords& list)
{
    std::erase_if(list.partitions, [](const AffectedPartition& each) { return each.entries.empty() && !each.openEnd; });
}

void setStatesAfter(AffectedPartition& partition, const PartitionEvidence& before, const RepairedPartition& after)
{
    StateAfterReader(partition, before, after).run();
}

} // namespace core
