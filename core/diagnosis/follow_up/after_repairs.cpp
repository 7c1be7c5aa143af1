// The journals of a log dir are read oldest first, since a later repair can restore or give up what an earlier one has
// left. What remains is held against the files (replica_now.h). An undone change is not among those of the case.

#include "core/diagnosis/follow_up/after_repairs.h"

#include <algorithm>
#include <utility>

#include "core/base/escape.h"
#include "core/change/repair_memory.h"
#include "core/diagnosis/offsets/affected_json.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

/// What one journal says about one replica.
struct JournaledReplica {
    const KnownChange* change = nullptr;
    AffectedPartition records = {};
    std::string topicId = {};
    std::optional<std::int32_t> lastEpoch = {};
    std::optional<Offset> reusedFrom = {};
    std::optional<CorrectedIndexEntry> indexEntry = {};
    std::vector<const LostRange*> gaps = {};
};

std::vector<JournaledReplica> replicasByMemory(const KnownChange& change)
{
    std::vector<JournaledReplica> replicas;
    for (const RememberedReplica& replica : change.memory->replicas) {
        AffectedRecords list = affectedFromJson(replica.records);
        if (!list.partitions.empty()) {
            list.partitions.front().name = replica.dir;
            replicas.push_back({&change, std::move(list.partitions.front()), replica.topicId, replica.lastEpoch,
                                replica.reusedFrom, replica.indexEntry});
        }
    }
    return replicas;
}

OffsetSet offsetsOfGaps(std::span<const LostRange* const> gaps)
{
    std::vector<OffsetSpan> spans(gaps.size());
    std::ranges::transform(gaps, spans.begin(), [](const LostRange* gap) { return OffsetSpan{gap->from, gap->to}; });
    return OffsetSet(std::move(spans));
}

/// A journal without the list still has the offsets that its change gave up.
std::vector<JournaledReplica> replicasByGaps(const KnownChange& change, std::size_t logDir, ReplicasNow& replicasNow)
{
    std::map<std::string, std::vector<const LostRange*>> gapsByDir;
    for (const LostRange& gap : change.gaps) {
        if (Offset{0} <= gap.from && gap.from < gap.to) {
            gapsByDir[gap.dir].push_back(&gap);
        }
    }

    std::vector<JournaledReplica> replicas;
    for (const auto& [dir, gaps] : gapsByDir) {
        const OffsetSet offsets = offsetsOfGaps(gaps);
        const std::optional<ReplicaNow> now = replicasNow.find(logDir, dir);
        const AffectedEntry entry{.state = RecordState::GivenUp,
                                  .offsets = offsets,
                                  .count = offsets.size(),
                                  .bound = now && now->account.onlyRecords ? CountBound::Exact : CountBound::UpTo,
                                  .after = StateAfter::Removed};
        replicas.push_back({.change = &change,
                            .records = {.name = dir, .entries = {entry}},
                            .reusedFrom = firstOffsetReusedAfter(change, dir, offsets),
                            .gaps = gaps});
    }
    return replicas;
}

/// The gaps are what the change has really given up, so they count even where its list lacks them.
std::vector<JournaledReplica> replicasOfChange(const KnownChange& change, std::size_t logDir, ReplicasNow& replicasNow)
{
    std::vector<JournaledReplica> byGaps = replicasByGaps(change, logDir, replicasNow);
    if (change.memory == nullptr) {
        return byGaps;
    }

    std::vector<JournaledReplica> replicas = replicasByMemory(change);
    const std::size_t remembered = replicas.size();
    const auto nameOf = [](const JournaledReplica& each) -> const std::string& { return each.records.name; };
    for (JournaledReplica& ofGaps : byGaps) {
        const std::span sorted = std::span(replicas).first(remembered);
        const auto same = std::ranges::lower_bound(sorted, nameOf(ofGaps), {}, nameOf);
        if (same == sorted.end() || nameOf(*same) != nameOf(ofGaps)) {
            replicas.push_back(std::move(ofGaps));
        } else {
            const AffectedEntry& gaps = ofGaps.records.entries.front();
            same->records.add(gaps.within(gaps.offsets - same->records.offsets()));
            same->gaps = std::move(ofGaps.gaps);
        }
    }
    return replicas;
}

/// The later journal knows better what became of the records that both name.
void supersedeEntries(JournaledReplica& earlier, JournaledReplica& later)
{
    // After an election or new writes, the offsets of a lost end stand for other records.
    const bool hadElection = earlier.lastEpoch && later.lastEpoch > earlier.lastEpoch;
    const bool haveOtherEnds = earlier.reusedFrom && (hadElection || later.reusedFrom > earlier.reusedFrom);
    for (const AffectedEntry& newer : later.records.entries) {
        const OffsetSet same = haveOtherEnds ? newer.offsets.below(*earlier.reusedFrom) : newer.offsets;
        for (AffectedEntry& entry : earlier.records.entries) {
            const bool isSameHarm =
                endsIntact(entry.after) ? newer.after == entry.after : newer.state != RecordState::Misindexed;
            if (isSameHarm) {
                entry = entry.within(entry.offsets - same);
            }
        }
    }

    const AffectedEntry* const atOpenEnd =
        earlier.records.openEnd ? later.records.at(*earlier.records.openEnd) : nullptr;
    if (!haveOtherEnds && !later.records.openEnd && atOpenEnd != nullptr && atOpenEnd->after == StateAfter::Saved) {
        earlier.records.openEnd.reset();
    }

    // Two repairs of one destroyed end, such as a lossless one and one that accepts the rest, make one follow-up.
    if (!haveOtherEnds && later.records.openEnd && earlier.records.openEnd) {
        for (AffectedEntry& entry : earlier.records.entries) {
            if (entry.isAboveWatermark) {
                later.records.add(std::exchange(entry, {}));
            }
        }
        earlier.records.openEnd.reset();
    }
}

/// `returned` are the offsets that the replica can read again.
AcceptedOnReplica acceptedOn(const JournaledReplica& replica, const OffsetSet& returned)
{
    // A restore counts the records of the diverged end that it replaces, and enters 1 if it could not.
    std::vector<const LostRange*> counted = replica.gaps;
    std::erase_if(counted, [](const LostRange* gap) { return gap->records == 0; });
    const OffsetSet replaced = offsetsOfGaps(counted) | replica.records.offsetsIn(RecordState::Diverged);

    AcceptedOnReplica accepted{.dir = replica.records.name};
    accepted.offsets = commonOffsets(offsetsOfGaps(replica.gaps), replica.records.offsets()) - (returned - replaced);
    accepted.reused = replaced;
    if (replica.reusedFrom && replica.change->verb == "repair") { // the other commands do not ask the peers
        accepted.reused = replaced | accepted.offsets.from(*replica.reusedFrom);
    }
    if (counted.size() == 1 && accepted.offsets == offsetsOfGaps(counted) && counted.front()->records > 1 &&
        std::cmp_less(counted.front()->records, accepted.offsets.size())) {
        accepted.records = static_cast<std::int64_t>(counted.front()->records);
    }
    return accepted;
}

Text correctionSentence(const std::optional<CorrectedIndexEntry>& entry)
{
    if (!entry) {
        return {};
    }
    return sentence(TR("The entry for offset %1 now points to position %2, not %3."),
                    {entry->offset, arg::byte(entry->position), arg::byte(entry->wrongPosition)});
}

Text whatChangeDid(const KnownChange& change)
{
    const std::set<std::string> dirs(change.dirs.begin(), change.dirs.end());
    const TextArg place = arg::text(dirs.empty() ? sentence(TR("the log directory")) : partitionDirsPhrase(dirs));
    if (change.files == 0) {
        return sentence(TR("Accepted the loss in %1."), {place});
    }
    if (change.files == 1 && change.firstFile.ends_with("index") && change.verb != "clean") {
        return sentence(TR("Rebuilt %1 of %2."), {arg::path(change.firstFile), place});
    }
    return {
        {TR_N("Changed %n files in %1."), "Changed %n file in %1."}, {place}, static_cast<std::int64_t>(change.files)};
}

PastRepair pastRepairOf(const KnownChange& change, std::span<const JournaledReplica> replicas)
{
    RecordCount saved;
    std::vector<Text> failing;
    for (const JournaledReplica& replica : replicas) {
        for (const AffectedEntry& entry : replica.records.entries) {
            const bool wasUnreadable =
                isLost(entry.state) || entry.state == RecordState::Lacked || entry.state == RecordState::Correctable;
            if (wasUnreadable && endsIntact(entry.after) && entry.after != StateAfter::Refetched) {
                saved += entry.records();
            }
            if (entry.state == RecordState::Misindexed && entry.after == StateAfter::Saved && !entry.offsets.empty()) {
                failing.push_back(
                    sentence(TR("%1 of %2"), {offsetsPhrase(entry.offsets), arg::path(replica.records.name)}));
            }
        }
    }
    return {.time = {change.startedMs},
            .problems = change.memory != nullptr ? change.memory->problems : std::vector<std::string>(),
            .done = whatChangeDid(change),
            .outage = failing.empty()
                          ? Text()
                          : sentence(TR("Until the repair, fetches could fail or stall at %1."), {listPhrase(failing)}),
            .savedRecords = saved.count()};
}

} // namespace

JournaledFollowUps followUpsOfRepairs(const Case& subject, std::size_t logDir, ReplicasNow& replicas)
{
    const CaseLogDir& changed = subject.logDirs()[logDir];
    const auto isInView = [&changed](const std::string& dir) { return changed.viewOf(dir) != nullptr; };

    JournaledFollowUps found;
    std::map<const KnownChange*, Text> doneBy;
    std::map<std::string, std::vector<JournaledReplica>> byDir;
    for (const KnownChange& change : changed.changes) {
        const bool isOnlyPlanned = change.journal.empty();
        if (change.state != KnownChange::State::Finished || isOnlyPlanned) {
            continue;
        }
        std::vector<JournaledReplica> journaled = replicasOfChange(change, logDir, replicas);
        PastRepair repair = pastRepairOf(change, journaled);
        doneBy[&change] = repair.done;
        if (!changed.onlyDirs() || std::ranges::any_of(change.dirs, isInView)) {
            found.repairs.push_back(std::move(repair));
        }

        for (JournaledReplica& replica : journaled) {
            std::vector<JournaledReplica>& history = byDir[replica.records.name];
            for (JournaledReplica& earlier : history) {
                supersedeEntries(earlier, replica);
            }
            history.push_back(std::move(replica));
        }
    }

    for (auto& [dir, history] : byDir) {
        const std::optional<ReplicaNow> now = replicas.find(logDir, dir);
        for (JournaledReplica& replica : history) {
            if (now && !now->isOfTopic(replica.topicId)) {
                continue;
            }
            const KnownChange& change = *replica.change;
            std::optional<LogCut> cut;
            if (now && replica.reusedFrom) {
                cut = {*replica.reusedFrom, replica.lastEpoch, hasRunSince(change, subject, logDir, *now->files.root)};
            }
            if (!replica.gaps.empty()) {
                found.givenUp.push_back(acceptedOn(replica, now ? returnedOffsets(*now, cut) : OffsetSet()));
            }
            if (now && now->narrow(replica.records, cut)) {
                std::vector<FollowUp>& list =
                    change.doneMarks.contains(escapeName(dir)) ? found.markedAsDone : found.open;
                list.push_back({.source = FollowUp::Source::Repair,
                                .time = TimestampMs{change.startedMs},
                                .logDir = logDir,
                                .records = std::move(replica.records),
                                .done = doneBy.at(&change),
                                .journal = change.isPacked ? "" : change.journal,
                                .correction = correctionSentence(replica.indexEntry)});
            }
        }
    }
    return found;
}

} // namespace core
