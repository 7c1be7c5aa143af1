// Each partition gets its entries from the worst state to the mildest, and an entry leaves out the offsets of those
// before it:
//   1. what no replica has (lost_entries.h), also above the high watermark (crashed_end.h),
//   2. what a start can discard (start_discard.h),
//   3. what a diverged replica truncates, and what only some replicas lack or have differently,
//   4. what is intact, but kept from consumers (finding_offsets.h),
//   5. the rest of a replica that startup sets aside as stray, and what a leader would delete from tiered storage.

#include "core/diagnosis/affected/list_affected.h"

#include <algorithm>

#include "core/diagnosis/affected/corrupt_content.h"
#include "core/diagnosis/affected/crashed_end.h"
#include "core/diagnosis/affected/finding_offsets.h"
#include "core/diagnosis/affected/lost_entries.h"
#include "core/diagnosis/affected/start_discard.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/replica_states/put_back_records.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/io/path.h"

namespace core {

namespace {

bool isDamageBeyondDoubt(const AccountRange& range)
{
    return isDamage(range.state) && !range.inferred && range.unless == AccountRange::Unless::Nothing;
}

class AffectedLister {
public:
    AffectedLister(const PartitionEvidence& evidence, const Case& subject)
        : evidence_(evidence)
        , case_(subject)
        , bound_(evidence.hasOnlyRecords() ? CountBound::Exact : CountBound::UpTo)
        , listed_{.name = evidence.name}
    {
    }

    void addLost(std::vector<AffectedEntry> entries)
    {
        for (AffectedEntry& entry : entries) {
            if (entry.state == RecordState::Unproven || bound_ == CountBound::UpTo) {
                entry.bound = CountBound::UpTo;
            }
            const bool isProven = entry.state < RecordState::Unproven;
            listed_.isLossFinal = listed_.isLossFinal || (isProven && entry.after == StateAfter::NeedsBackup);
            add(std::move(entry));
        }
    }

    void addCrashedEnd(CrashedEnd end)
    {
        listed_.openEnd = end.openFrom;
        listed_.assumesCrash = end.mayBeLiveCopy;

        const bool isCertain = !end.mayBeLiveCopy && !evidence_.hasProblem(Trait::Refetched);
        end.destroyed.isInFigures = isCertain || end.destroyed.state == RecordState::Unreadable;
        add(end.destroyed.within(end.destroyed.offsets - taken_));
    }

    /// Log recovery also discards the corrupt batch at which it truncates, and that has an entry already.
    void addDiscardable(const DiscardAtStart& discard)
    {
        listed_.discard = discard;
        if (discard.isDiverged && arePutBackAndLacked(discard.offsets)) {
            return;
        }

        const OffsetSet& all = discard.offsets;
        const auto lost = std::clamp<std::int64_t>(commonOffsets(all, taken_).size(), 0, discard.count);
        const OffsetSet offsets = all - taken_;
        const std::int64_t rest = offsets.empty() && lost > 0 ? 0 : discard.count - lost;
        add({.state = RecordState::Discardable,
             .offsets = offsets,
             .count = std::max(discard.intact, rest),
             .bound = discard.isUpperBound ? CountBound::UpTo : CountBound::Exact,
             .after = discard.isDiverged ? StateAfter::Discarded : StateAfter::Unknown,
             .isOfDivergedLog = discard.isDiverged});
    }

    /// A stray or deleted partition has an account too, but its gaps are no problem.
    void addWhatProblemsCause()
    {
        if (evidence_.problems.empty()) {
            return;
        }

        // Another replica can get other records back at the offsets of a diverged end. That does not save the end, so
        // it takes these offsets first.
        const OffsetSet correctable = entryFor(RecordState::Correctable).offsets;
        AffectedEntry truncated = entryFor(RecordState::Diverged, /*except=*/correctable).within(endsLeftToTruncate());
        truncated.after = StateAfter::Discarded;
        add(std::move(truncated));

        add(entryFor(RecordState::Lacked));
        add(entryFor(RecordState::Diverged, /*except=*/correctable));
        const OffsetSet unsimulated = segmentsWithUnsimulatedIndex();
        for (const RecordState state : {RecordState::Correctable, RecordState::Blocked, RecordState::Skipped}) {
            add(entryFor(state));
        }

        // An index that was not simulated in full has its whole segment counted, but only simulated offsets are named.
        AffectedEntry misindexed = entryFor(RecordState::Misindexed);
        const std::int64_t unnamed = (unsimulated - taken_ - misindexed.offsets).size();
        misindexed.count = misindexedRecordsAmong(misindexed.offsets, evidence_.problems) + unnamed;
        misindexed.bound = unnamed > 0 ? CountBound::UpTo : bound_;
        add(std::move(misindexed));
    }

    /// They come last, because they would take all offsets from the entries that the headline counts.
    void addDisownedRecords()
    {
        const AffectedEntry all = disownedRecordsOf(evidence_);
        add(all.within(all.offsets - taken_));
    }

    AffectedPartition finish() &&
    {
        if (!listed_.entries.empty() && canCountIntact()) {
            listed_.intact = (evidence_.onAnyReplica(OffsetState::Readable) - taken_).size();
        }
        return std::move(listed_);
    }

private:
    /// The offsets of the replica that can belong to such an entry.
    OffsetSet candidatesOn(const ReplicaAccount& replica, const AffectedEntry& entry) const
    {
        const Account& account = replica.account;
        if (isLost(entry.state)) {
            return entry.offsets - offsetsWhere(account, [](const AccountRange& range) {
                       return !isDamage(range.state) && range.state != OffsetState::GivenUp;
                   });
        }
        if (entry.state == RecordState::Lacked || entry.state == RecordState::Correctable) {
            return offsetsWhere(account, [&entry](const AccountRange& range) {
                return isDamageBeyondDoubt(range) && range.correctable == (entry.state == RecordState::Correctable);
            });
        }

        OffsetSet onDisk = offsetsWhere(account, isInLogFile);
        if (entry.isOfDivergedLog) {
            const OffsetSet different = evidence_.divergedIn(replica.logDir) | disputedOn(replica);
            return evidence_.hasProblem(Trait::Replicas) ? commonOffsets(onDisk, different) : OffsetSet();
        }
        if (concernsOnlyConsumers(entry.state)) {
            return commonOffsets(onDisk, offsetsPutInto(entry.state, problemsOn(replica)));
        }
        return evidence_.replicas.size() == 1 && evidence_.compared == nullptr ? entry.offsets : onDisk;
    }

    /// Segments that were put back by hand are not of another history. If a peer lacks their records, a restore saves
    /// them, so they are listed as lacked and not as discarded.
    bool arePutBackAndLacked(const OffsetSet& offsets) const
    {
        const SurveyedPartition* const compared = evidence_.compared;
        OffsetSet putBack;
        for (std::size_t i = 0; compared != nullptr && i < compared->partition.replicas.size(); ++i) {
            putBack = putBack | OffsetSet({putBackOffsetsOf(compared->partition, i)});
        }
        const bool areAllPutBack = !offsets.empty() && (offsets - putBack).empty();
        return areAllPutBack && (offsets - entryFor(RecordState::Lacked).offsets).empty();
    }

    /// The diverged ends that no restore replaces. Their brokers truncate them when they follow.
    OffsetSet endsLeftToTruncate() const
    {
        OffsetSet ends;
        const SurveyedPartition* const compared = evidence_.compared;
        for (std::size_t i = 0; compared != nullptr && i < compared->comparison.needs.size(); ++i) {
            const ReplicaNeeds& needs = compared->comparison.needs[i];
            if (needs.divergedAt && !needs.otherTopic && !needs.mustReplaceDivergedEnd) {
                ends = ends | evidence_.divergedIn(compared->partition.replicas[i].logDir);
            }
        }
        return ends;
    }

    /// After a misdirected write, replicas differ within one leader epoch, and nothing may show which is right.
    OffsetSet disputedOn(const ReplicaAccount& replica) const
    {
        const SurveyedPartition* const compared = evidence_.compared;
        for (std::size_t i = 0; compared != nullptr && i < compared->files.size(); ++i) {
            if (compared->partition.replicas[i].logDir == replica.logDir) {
                return compared->files[i].disputed;
            }
        }
        return {};
    }

    std::vector<const Finding*> problemsOn(const ReplicaAccount& replica) const
    {
        std::vector<const Finding*> own = evidence_.problems;
        std::erase_if(own, [&replica](const Finding* each) { return each->logDir != replica.logDir; });
        return own;
    }

    AffectedEntry entryFor(RecordState state, const OffsetSet& except = {}) const
    {
        AffectedEntry entry{.state = state, .bound = bound_, .isOfDivergedLog = state == RecordState::Diverged};
        for (const ReplicaAccount* const replica : evidence_.replicas) {
            entry.offsets = entry.offsets | candidatesOn(*replica, entry);
        }
        entry.offsets = entry.offsets - taken_ - except;
        entry.count = entry.offsets.size();
        return entry;
    }

    void add(AffectedEntry entry)
    {
        if (entry.count <= 0) {
            return;
        }
        // No account has the offsets of a crashed end, so that entry brings its replicas along.
        const std::size_t toAsk = entry.replicas.empty() ? evidence_.replicas.size() : 0;
        for (const ReplicaAccount* const replica : std::span(evidence_.replicas).first(toAsk)) {
            OffsetSet own = commonOffsets(entry.offsets, candidatesOn(*replica, entry));
            if (!own.empty() || (entry.offsets.empty() && !problemsOn(*replica).empty())) {
                entry.replicas.push_back({replica->logDir, std::move(own)});
            }
        }
        taken_ = taken_ | entry.offsets;
        listed_.add(std::move(entry));
    }

    /// Where records of the segment are harmed, its wrong index is only a consequence, and the segment is left out. A
    /// partial simulation proves that the index does harm of its own.
    OffsetSet segmentsWithUnsimulatedIndex() const
    {
        std::map<std::size_t, std::set<Offset>> basesByLogDir;
        std::set<Offset> proven;
        for (const Finding* const problem : evidence_.problems) {
            if (hasUnsimulatedEffects(*problem)) {
                basesByLogDir[problem->logDir].insert(*problem->segment);
                if (problem->consumers != nullptr) {
                    proven.insert(*problem->segment);
                }
            }
        }
        if (basesByLogDir.empty() || evidence_.isDecidedByReplicas()) {
            return {};
        }
        for (const Finding* const problem : evidence_.problems) {
            if (problem->segment && !proven.contains(*problem->segment) &&
                (problem->has(Trait::CorruptLog | Trait::WrongCrc) || endBeforeRepeatedOffsets(*problem))) {
                basesByLogDir[problem->logDir].erase(*problem->segment);
            }
        }

        std::vector<OffsetSpan> spans;
        for (const auto& [logDir, bases] : basesByLogDir) {
            const Result<PartitionDir> files = bases.empty() ? Error{} : evidence_.filesIn(case_, logDir);
            for (const Segment& segment : files ? files.value().segments : std::span<const Segment>()) {
                const OffsetSpan span{segment.base, segment.nextBase.value_or(Offset{INT64_MAX})};
                if (bases.contains(segment.base) &&
                    (proven.contains(segment.base) || commonOffsets(OffsetSet({span}), taken_).empty())) {
                    spans.push_back(span);
                }
            }
        }
        return commonOffsets(OffsetSet(std::move(spans)), evidence_.onAnyReplica(isInLogFile));
    }

    bool canCountIntact() const
    {
        const auto isUncounted = [](const AccountRange& range) {
            return range.state == OffsetState::Present || range.state == OffsetState::NotSent ||
                   range.state == OffsetState::Tiered || range.holes > 0;
        };
        const auto isAmongReadable = [](const AffectedEntry& entry) {
            return entry.state == RecordState::Misindexed && entry.hasUnknownOffsets();
        };
        // After a truncation, new records have the offsets of the lost ones.
        const auto hasReusedOffsets = [this](const AffectedEntry& entry) {
            return entry.state == RecordState::Gone &&
                   !commonOffsets(entry.offsets, evidence_.onAnyReplica(OffsetState::Readable)).empty();
        };
        const bool areAllReplicasInView =
            !evidence_.isDecidedByReplicas() || evidence_.compared->files.size() <= evidence_.replicas.size();
        return bound_ == CountBound::Exact && areAllReplicasInView && evidence_.onAnyReplica(isUncounted).empty() &&
               std::ranges::none_of(listed_.entries, isAmongReadable) &&
               std::ranges::none_of(listed_.entries, hasReusedOffsets);
    }

    const PartitionEvidence& evidence_;
    const Case& case_;
    CountBound bound_; // of a count of offsets
    AffectedPartition listed_;
    OffsetSet taken_; // the offsets of the entries so far
};

EvidenceByPartition evidenceOfAssessment(const Assessment& assessment)
{
    EvidenceByPartition all = evidenceByPartition(assessment.findings, assessment.accounts);
    for (const StartupDiscard& discard : assessment.outlook.discards) {
        all[lastName(discard.dir)].name = lastName(discard.dir);
    }
    for (const SurveyedPartition& surveyed : assessment.replicas) {
        if (all.contains(surveyed.partition.name) && !surveyed.comparison.needs.empty()) {
            all[surveyed.partition.name].compared = &surveyed;
        }
    }
    return all;
}

} // namespace

void listAffected(Assessment& assessment, const Case& subject, const RunContext& context)
{
    const DiscardFinder discards(assessment, subject, context);
    CrashedEndFinder ends(assessment, subject, context);
    CorruptContentReader content(subject, context);

    AffectedRecords list;
    for (const auto& [name, evidence] : evidenceOfAssessment(assessment)) {
        const DiscardAtStart discard = discards.discardIn(evidence);
        std::vector<AffectedEntry> lost = lostEntriesOf(evidence, assessment, subject);
        if (evidence.problems.empty() && lost.empty() && discard.count == 0) {
            continue;
        }

        AffectedLister lister(evidence, subject);
        CrashedEnd end = ends.endOf(evidence, lost);
        const bool hasCorruptEnd = end.destroyed.state == RecordState::Corrupt;
        lister.addLost(std::move(lost));
        lister.addCrashedEnd(std::move(end));
        lister.addDiscardable(discard);
        lister.addWhatProblemsCause();
        lister.addDisownedRecords();
        AffectedPartition listed = std::move(lister).finish();

        listed.add(recordsOfVanishedPartition(evidence));
        if (hasCorruptEnd) { // its incident says how much of it can be exported
            content.divideCorruptEntries(listed, evidence);
        }
        if (!listed.entries.empty() || listed.openEnd) {
            list.partitions.push_back(std::move(listed));
        }
    }
    assessment.verdict.affectedList = std::make_shared<const AffectedRecords>(std::move(list));
}

} // namespace core
