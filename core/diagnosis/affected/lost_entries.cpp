// What is missing comes from the accounts of the replicas. Offsets count only if no replica, no upload and no
// correction brings them back, and if a finding calls the partition a problem. A stray or deleted partition has an
// account too, but its gaps are no loss. What was given up comes from the accounts and the journals.

#include "core/diagnosis/affected/lost_entries.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/copies/files_read.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/replica_states/partition_outcome.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

namespace {

AffectedEntry countedByOffsets(OffsetSet offsets)
{
    const std::int64_t count = std::max<std::int64_t>(offsets.size(), 0);
    return {.offsets = std::move(offsets), .count = count};
}

bool isDamageWithoutReservation(const AccountRange& range)
{
    return isDamage(range.state) && range.unless == AccountRange::Unless::Nothing;
}

/// The corrupt or missing offsets that an account only counts, because the log has too many such places to list.
std::int64_t unlistedDamageOf(const Account& account)
{
    std::int64_t count = 0;
    for (const AccountRange& range : account.ranges) {
        count += isDamage(range.holeState) && !range.inferred ? range.holes : 0;
    }
    return count;
}

class LostEntryFinder {
public:
    LostEntryFinder(const PartitionEvidence& evidence, const Assessment& assessment, const Case& subject)
        : evidence_(evidence)
        , assessment_(assessment)
        , case_(subject)
    {
    }

    std::vector<AffectedEntry> find() &&
    {
        if (!evidence_.problems.empty()) {
            addMissing();
        }
        addGivenUp();
        if (missing_.count == 0 && suspected_.count == 0 && givenUp_.count == 0) {
            return {};
        }

        const bool mayBeHeldOpen = evidence_.hasProblem(Trait::MayBeHeldOpen);
        const bool isFinal = missing_.count > 0 && !mayBeHeldOpen && isMissingForGood();
        const StateAfter after = isFinal ? StateAfter::NeedsBackup : StateAfter::NeedsReplicaOrBackup;
        const StateAfter ofAbsent = mayBeHeldOpen ? StateAfter::NeedsRescue : after;

        add(missing_.take(evidence_.onAnyReplica(OffsetState::Unreadable)), RecordState::Unreadable, after);
        // Damage whose place is unknown counts as corrupt if any does.
        const OffsetSet absent = missing_.offsets - evidence_.onAnyReplica(OffsetState::Corrupt);
        if (absent == missing_.offsets) {
            add(missing_, RecordState::Gone, ofAbsent);
        } else {
            add(missing_.take(absent), RecordState::Gone, ofAbsent);
            add(missing_, RecordState::Corrupt, after);
        }
        add(suspected_, RecordState::Unproven, ofAbsent);
        add(givenUp_, RecordState::GivenUp, StateAfter::NeedsBackup);
        return std::move(entries_);
    }

private:
    void add(AffectedEntry entry, RecordState state, StateAfter after)
    {
        entry.state = state;
        entry.after = after;
        entries_.push_back(std::move(entry));
    }

    bool isCompared() const { return evidence_.compared != nullptr; }

    PartitionOutcome outcome() const
    {
        return outcomeOf(evidence_.compared->partition, evidence_.compared->comparison);
    }

    /// A valid batch can repeat some offsets and go on with new ones. An account calls the new ones corrupt, because
    /// the batch is out of order, but their records are still there.
    OffsetSet newOffsetsOfRepeatingBatches() const
    {
        std::vector<OffsetSpan> spans;
        for (const Finding* const finding : evidence_.problems) {
            const std::optional<TextArg> before = finding->evidence.find("offsetBefore");
            const std::optional<TextArg> last = finding->evidence.find("repeatsUpTo");
            if (before && last) {
                spans.push_back({Offset{before->number} + 1, Offset{last->number} + 1});
            }
        }
        return OffsetSet(std::move(spans));
    }

    /// An account doubts a gap that compaction could explain. A finding can still call it a loss, as for an emptied
    /// segment, and its repair then gives up those offsets.
    OffsetSet doubtfulGapsCalledLost() const
    {
        std::vector<OffsetSpan> named;
        for (const Finding* const finding : evidence_.problems) {
            const std::optional<OffsetSpan> gap = missingOffsetsOf(*finding);
            if (gap && provesMissingRecords(*finding)) {
                named.push_back(*gap);
            }
        }
        const auto isDoubtful = [](const AccountRange& range) {
            return isDamage(range.state) && range.unless != AccountRange::Unless::Nothing;
        };
        return commonOffsets(OffsetSet(std::move(named)), evidence_.onAnyReplica(isDoubtful));
    }

    void addMissing()
    {
        // A replica that was not sent may have the records.
        OffsetSet obtainable = evidence_.onAnyReplica([](const AccountRange& range) {
            const bool canBeRestored = isDamage(range.state) && (range.hasCopy() || range.correctable);
            return canBeRestored || range.state == OffsetState::NotSent;
        });
        obtainable = obtainable | newOffsetsOfRepeatingBatches();
        if (isCompared()) {
            obtainable = obtainable | outcome().intact;
        }
        const OffsetSet damaged = evidence_.onAnyReplica(isDamageWithoutReservation) - obtainable;
        const OffsetSet inferredOnly = damaged - evidence_.onAnyReplica([](const AccountRange& range) {
            return isDamageWithoutReservation(range) && !range.inferred;
        });
        missing_ = countedByOffsets(damaged - inferredOnly);
        const OffsetSet unproven = inferredOnly | (doubtfulGapsCalledLost() - obtainable - damaged);
        suspected_ = countedByOffsets(unproven);

        if (!isCompared()) {
            addUnlistedDamage();
            addEndThatOnlyGroupsShow();
        } else if (const std::optional<std::int64_t> lost = lostOnAllReplicas()) {
            // The comparison has no limit on its ranges, and knows the markers that a repair can write again.
            missing_ = {.offsets = outcome().lost() - obtainable, .count = *lost};
            suspected_ = countedByOffsets(unproven - missing_.offsets);
        } else if (evidence_.isDecidedByReplicas()) {
            missing_ = {}; // all that no replica has are such markers
        }

        const OffsetSet truncated = offsetsTruncatedByFollowers() - missing_.offsets;
        missing_.offsets = missing_.offsets | truncated;
        missing_.count += std::min(truncated.size(), INT64_MAX - missing_.count);
    }

    /// The places are unknown, so only the replica with the fewest is sure not to overstate the loss.
    void addUnlistedDamage()
    {
        std::optional<std::int64_t> fewest;
        for (const ReplicaAccount* const replica : evidence_.replicas) {
            fewest = std::min(fewest.value_or(INT64_MAX), unlistedDamageOf(replica->account));
        }
        missing_.count += std::min(fewest.value_or(0), INT64_MAX - missing_.count);
    }

    /// A startup after the loss has left no trace of it in the partition's files.
    void addEndThatOnlyGroupsShow()
    {
        if (evidence_.hasProblem(Trait::MissingRecords | Trait::CorruptLog) || missing_.count + suspected_.count > 0) {
            return;
        }
        for (const Finding* const finding : evidence_.problems) {
            const std::optional<OffsetSpan> read = missingOffsetsOf(*finding);
            if (isAmong(finding->id, kGroupBeyondEnd) && read) {
                missing_ = countedByOffsets(missing_.offsets | OffsetSet({*read}));
                missing_.bound = CountBound::AtLeast; // the log can have been longer than any group had read
            }
        }
    }

    /// Only the server log shows them (truncated_records.h). New records can have these offsets by now, and a list
    /// has each offset once. So they are left out beside another problem of the partition, which is about the new ones.
    OffsetSet offsetsTruncatedByFollowers() const
    {
        std::vector<OffsetSpan> spans;
        for (const Finding* const finding : evidence_.problems) {
            const std::optional<TextArg> first = finding->evidence.find("firstTruncated");
            const std::optional<TextArg> last = finding->evidence.find("lastTruncated");
            if (!first || !last) {
                return {};
            }
            spans.push_back({Offset{first->number}, Offset{last->number} + 1});
        }
        return OffsetSet(std::move(spans));
    }

    std::optional<std::int64_t> lostOnAllReplicas() const
    {
        for (const Finding* const finding : evidence_.problems) {
            const std::optional<TextArg> lost = finding->evidence.find("lostOffsets");
            if (finding->has(Trait::Replicas) && lost && lost->number > 0) {
                return lost->number;
            }
        }
        return std::nullopt;
    }

    bool isMissingForGood() const
    {
        if (missing_.offsets.size() == missing_.count && missing_.offsets == offsetsTruncatedByFollowers()) {
            return true;
        }
        // The other voters have the metadata log, although no assignment lists them.
        if (evidence_.name == kClusterMetadataDir || (isCompared() && !lostOnAllReplicas())) {
            return false;
        }
        // Decompressing the files brings their records back.
        const auto isOnlyCompressed = [](const Finding* each) {
            return each->has(Trait::MissingRecords) && areRecordsInCompressedFiles(*each);
        };
        if (std::ranges::any_of(evidence_.problems, isOnlyCompressed)) {
            return false;
        }
        std::set<std::uint32_t> asked; // the answer is the same for all findings of a replica
        return std::ranges::any_of(evidence_.problems, [&](const Finding* finding) {
            const bool isOfRecords = finding->has(Trait::CorruptLog | Trait::MissingRecords | Trait::Replicas);
            return isOfRecords && !finding->inferred && asked.insert(finding->logDir).second &&
                   wereAllReplicasRead(case_, assessment_, *finding);
        });
    }

    void addGivenUp()
    {
        OffsetSet givenUp = evidence_.onAnyReplica(OffsetState::GivenUp);

        // An account ends with its log, so only the journal shows that a repair gave up the end. Once the broker has
        // run, those offsets belong to new records.
        for (const ReplicaAccount* const replica : evidence_.replicas) {
            if (!case_.logDirs()[replica->logDir].changes.empty()) {
                const GivenUp journaled = givenUpIn(case_, replica->logDir, evidence_.name);
                const OffsetSet current = journaled.offsets - journaled.outdated;
                givenUp = journaled.fresh ? givenUp | current.from(replica->account.end()) : givenUp;
            }
        }
        if (givenUp.empty()) {
            return;
        }

        const OffsetSet readable = evidence_.onAnyReplica(OffsetState::Readable);
        givenUp_ = countedByOffsets(givenUp - readable - missing_.offsets - suspected_.offsets);
        if (const std::optional<std::int64_t> counted = recordsCountedByRepairs()) {
            givenUp_.count = std::min(givenUp_.count, *counted);
        }
    }

    /// A compacted log has fewer records than offsets, so a repair that drops intact records counts them. Returns
    /// nothing unless each loss of the partition has such a count.
    std::optional<std::int64_t> recordsCountedByRepairs() const
    {
        constexpr auto kMost = static_cast<std::uint64_t>(INT64_MAX);
        std::uint64_t records = 0;
        for (const CaseLogDir& logDir : case_.logDirs()) {
            for (const KnownChange& change : logDir.changes) {
                for (const LostRange& gap : change.gaps) {
                    if (gap.dir != evidence_.name) {
                        continue;
                    }
                    if (gap.records <= 1) { // a restore also enters 1 if it could not count them
                        return std::nullopt;
                    }
                    records += std::min(gap.records, kMost - records);
                }
            }
        }
        return records > 0 ? std::optional(static_cast<std::int64_t>(records)) : std::nullopt;
    }

    const PartitionEvidence& evidence_;
    const Assessment& assessment_;
    const Case& case_;
    AffectedEntry missing_;
    AffectedEntry suspected_;
    AffectedEntry givenUp_;
    std::vector<AffectedEntry> entries_;
};

} // namespace

std::vector<AffectedEntry> lostEntriesOf(const PartitionEvidence& evidence, const Assessment& assessment,
                                         const Case& subject)
{
    return LostEntryFinder(evidence, assessment, subject).find();
}

AffectedEntry recordsOfVanishedPartition(const PartitionEvidence& evidence)
{
    // Retention may have deleted any part of them before, and the directory may be missing only in this copy. So its
    // incident says "all records", and gives no figure.
    AffectedEntry entry{.state = RecordState::Unproven,
                        .bound = CountBound::UpTo,
                        .after = StateAfter::NeedsReplicaOrBackup,
                        .isInFigures = false};
    if (!evidence.replicas.empty() || evidence.compared != nullptr) {
        return entry;
    }
    for (const Finding* const problem : evidence.problems) {
        const std::optional<Offset> end =
            isAmong(problem->id, kAbsentReplica) ? formerEndOfAbsentReplica(*problem) : std::nullopt;
        if (end > Offset{}) {
            entry.replicas.push_back({problem->logDir, OffsetSet({OffsetSpan{Offset{}, *end}})});
            entry.offsets = entry.offsets | entry.replicas.back().offsets;
        }
    }
    entry.count = entry.offsets.size();
    return entry;
}

} // namespace core
