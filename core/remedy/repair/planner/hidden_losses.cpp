// An example: a compacted log has lost the end of a segment, with the offsets 80 to 99. The gap looks like the
// cleaner's work, and only the time index, which still names offset 99, shows the loss. A plan that rebuilds this index
// would make the next check say "No problems found". The plan hides the loss, unless its journal lists 80 to 99 as an
// open gap.
//
// So each replica's account, which says what became of every offset (core/diagnosis/offsets/account.h), is compared
// before and after the plan. A loss is hidden if all of this holds (LossComparison::hiddenBetween):
//
//   1. The account shows it before the plan, by a witness such as an index, a checkpoint or another replica.
//   2. The plan neither restores the offsets nor lists them as lost, and no other replica shows that they are no loss.
//   3. The account no longer shows it afterwards.
//   4. The log has not got those batches back, as it does when a corrupt header is corrected.
//
// The comparison runs twice. gapsToKeepOpen() finds what the journal must list. checkLossesStayVisible() then sees the
// files with that journal, and refuses the plan if anything is still hidden.
//
// The journal also keeps doubts. A doubt is a gap in a compacted log that an index speaks against without proving a
// loss. It becomes a loss when another replica has the records, and that replica may only be checked later.

#include "core/remedy/repair/planner/hidden_losses.h"

#include <algorithm>

#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/offsets/compacted_gaps.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/offsets/tally_segments.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/diagnosis/replica_states/find_fills.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/remedy/repair/planner/case_dir.h"

namespace core {

namespace {

/// Whether the offsets are corrupt or missing, without a reservation such as "unless compaction removed them".
bool isShownAsLoss(const AccountRange& range)
{
    return isDamage(range.state) && range.unless == AccountRange::Unless::Nothing;
}

/// Whether a check of this replica alone shows the loss too.
bool isShownByOwnFiles(const AccountRange& range)
{
    const auto isOtherReplica = [](const Witness& witness) { return witness.kind == Witness::Kind::OtherReplica; };
    const bool isOnlyShownByPeers = range.onOtherReplica && std::ranges::all_of(range.witnesses, isOtherReplica);
    return isShownAsLoss(range) && !isOnlyShownByPeers;
}

/// Whether something other than the log itself shows that these offsets were written. A gap that rests only on the base
/// offset of a batch or the name of a segment rightly vanishes when that is corrected.
bool hasWitnessBesideLog(const AccountRange& range)
{
    using enum Witness::Kind;
    constexpr std::array kBesideLog{OffsetIndex,    TimeIndex,    TxnIndex,      Snapshot,
                                    EmptiedSegment, CutSegment,   HighWatermark, RecoveryPoint,
                                    LeaderEpochs,   OtherReplica, NotCleaned,    Witness::Kind::OpenGap};
    const auto hasWitness = [&range](Witness::Kind kind) { return range.witness(kind) != nullptr; };
    return std::ranges::any_of(kBesideLog, hasWitness);
}

/// Whether a check says openly why it has no valid batch for the offsets: their loss was accepted, they are uploaded,
/// or their file was not read. A loss can only hide behind the states deleted, compacted and readable.
bool isAccountedFor(const AccountRange& range)
{
    return range.state == OffsetState::GivenUp || range.state == OffsetState::Tiered ||
           range.state == OffsetState::Present || range.state == OffsetState::NotSent;
}

/// The plan's log dir before or after it. Its root files are read once, since it can have thousands of partitions.
class ComparedLogDir {
public:
    ComparedLogDir(const GuardedFiles& guarded, std::size_t logDir)
        : guarded_(guarded)
        , directory_(guarded.files.logDirs()[logDir].directory)
    {
    }

    const GuardedFiles& guarded() const { return guarded_; }

    /// Lists the files of a replica. Nothing if its directory is gone, or serves no consumer, as a stray partition or
    /// the metadata log.
    std::optional<PartitionDir> liveReplica(const std::string& dir)
    {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (!name || name->state != PartitionDirState::Live || dir == kClusterMetadataDir) {
            return std::nullopt;
        }

        if (root_ == nullptr) {
            const auto root = readRoot(*directory_);
            if (!root) {
                return std::nullopt;
            }
            root_ = root.value();
        }
        Result<PartitionDir> partition = glancePartition(directory_, dir, root_);
        return partition ? std::optional(std::move(partition).value()) : std::nullopt;
    }

private:
    const GuardedFiles& guarded_;
    std::shared_ptr<const Directory> directory_;
    std::shared_ptr<const RootState> root_;
};

/// The account that the caller's check has made. Null if there is none.
const Account* checkedAccountOf(const GuardedFiles& files, const CaseDir& replica)
{
    if (files.accounts == nullptr) {
        return nullptr;
    }
    const auto found = files.accounts->find(replica.key());
    return found != files.accounts->end() ? &found->second : nullptr;
}

/// Makes an account without comparing the replicas. A glance at the ends of the segments comes first, and the whole log
/// is read only if that suggests a loss.
Account accountFromOwnFiles(const Case& files, const PartitionDir& partition, const RunContext& context)
{
    const GapCauses causes = gapCausesIn(files, partition, context);
    Account glanced = glanceAccount(partition, causes, context);
    if (std::ranges::none_of(glanced.ranges, isShownAsLoss)) {
        // The glance calls all that it has not read Present, which must not excuse a gap after the plan.
        for (AccountRange& range : glanced.ranges) {
            range.state = range.state == OffsetState::Present ? OffsetState::Readable : range.state;
        }
        return glanced;
    }

    OffsetTally tally;
    for (const Segment& segment : partition.segments) {
        tallyBatches(tally, partition, segment, context);
    }
    return accountOf(partition, tally, causes, context);
}

/// Whether any of these offsets lies between the first and the last batch of a segment.
bool reachesIntoSegment(const PartitionDir& partition, OffsetSpan offsets, const RunContext& context)
{
    OffsetTally tally;
    for (const Segment& segment : partition.segments) {
        if (segment.base < offsets.to && segment.nextBase.value_or(Offset{INT64_MAX}) > offsets.from) {
            tallyBatches(tally, partition, segment, context);
        }
    }
    return std::ranges::any_of(tally.parts(), [offsets](const SegmentPart& part) {
        return !part.offsets.empty() && part.offsets.from < offsets.to && offsets.from < part.offsets.to;
    });
}

/// Returns all offsets that the same corrupt bytes stand for as `part`. The account splits them by what other replicas
/// have. In a compacted log they include the cleaner's gaps beside the batch, which are no loss once it is corrected.
OffsetSpan corruptSpanAround(const Account& account, OffsetSpan part)
{
    const OffsetSet corrupt = offsetsIn(account, OffsetState::Corrupt);
    const auto holdsPart = [part](const OffsetSpan& span) { return span.from <= part.from && part.to <= span.to; };
    const auto found = std::ranges::find_if(corrupt.spans(), holdsPart);
    return found != corrupt.spans().end() ? *found : part;
}

/// The gaps between the segments of a compacted log for which an index has entries.
OffsetSet doubtfulGapsOf(const PartitionDir& partition)
{
    constexpr Offset kAllIsCleaned{INT64_MAX}; // so that only the indexes count, and not the place of a gap

    std::vector<OffsetSpan> doubtful;
    for (const Segment& segment : partition.segments) {
        const std::optional<Offset> end = segment.log.size > 0 ? glanceSegmentEnd(partition, segment) : segment.base;
        const OffsetSpan gap = end && segment.nextBase ? OffsetSpan{*end, *segment.nextBase} : OffsetSpan();
        if (gap.empty()) {
            continue;
        }
        if (isGapDoubtful(partition, gap, segment.base, gap.to, kAllIsCleaned)) {
            doubtful.push_back(gap);
        }
    }
    return OffsetSet(std::move(doubtful));
}

/// What it takes for a proven loss to count as still shown. A plan can weaken the evidence without erasing it: after a
/// restore of the segments behind a gap, a checkpoint no longer proves that gap, and the loss is only inferred.
enum class StillShown : std::uint8_t {
    EvenIfInferred, // for the refusal: the user still learns of the loss, so the plan may run
    OnlyIfProven    // for the journal, which keeps the proof
};

/// Whether this is an inferred loss that a journal can turn into a proven one. It can do so only between two segments.
bool isInferredGapBetweenSegments(const AccountRange& range)
{
    return range.inferred && isDamage(range.state) && range.location == AccountRange::Location::BetweenSegments;
}

/// The losses that a check of a replica shows after the plan.
class LossesShownAfter {
public:
    LossesShownAfter(const Account& after, StillShown rule)
        : all_(offsetsWhere(after, isShownAsLoss))
        , byOwnFiles_(offsetsWhere(after, isShownByOwnFiles))
    {
        if (rule == StillShown::OnlyIfProven) {
            lackingProof_ = offsetsWhere(after, isInferredGapBetweenSegments);
        }
    }

    bool showsAnyOf(OffsetSpan span) const { return !commonOffsets(OffsetSet({span}), all_).empty(); }

    /// Whether all of `span`, which is a part of `lossBefore`, is shown as well as before the plan.
    bool stillShows(OffsetSpan span, const AccountRange& lossBefore) const
    {
        const OffsetSet offsets({span});

        // The next check may be of this broker alone, so other replicas do not make up for its own files.
        const OffsetSet& shown = isShownByOwnFiles(lossBefore) ? byOwnFiles_ : all_;
        const bool losesProof = !lossBefore.inferred && !commonOffsets(offsets, lackingProof_).empty();
        return (offsets - shown).empty() && !losesProof;
    }

private:
    OffsetSet all_;
    OffsetSet byOwnFiles_;
    OffsetSet lackingProof_; // empty if the rule asks for no proof
};

/// Compares one replica before and after a plan.
class LossComparison {
public:
    LossComparison(ComparedLogDir& before, ComparedLogDir& after, const GuardedPlan& plan, const std::string& dir,
                   const RunContext& context)
        : logDirBefore_(before)
        , logDirAfter_(after)
        , before_(before.guarded())
        , after_(after.guarded())
        , plan_(plan)
        , replica_{plan.logDir, dir}
        , context_(context)
    {
    }

    /// The losses that a check shows before the plan and not after it.
    std::vector<OpenGap> hiddenLosses(StillShown rule) const
    {
        // The accounts of the caller's checks are best: they cost no reading, and include what other replicas show.
        const Account* const checkedBefore = checkedAccountOf(before_, replica_);
        const Account* const checkedAfter = checkedAccountOf(after_, replica_);
        const bool wasReadWhole = checkedBefore != nullptr && checkedBefore->count(OffsetState::Present) == 0;
        if (wasReadWhole && checkedAfter != nullptr) {
            if (!hasReportedLoss(*checkedBefore)) {
                return {};
            }
            return hiddenBetween(*checkedBefore, *checkedAfter, rule);
        }

        // The caller has made no check, as for `clean`, or has left segments unread.
        const std::optional<PartitionDir> filesBefore = logDirBefore_.liveReplica(replica_.name);
        const std::optional<PartitionDir> filesAfter = logDirAfter_.liveReplica(replica_.name);
        if (!filesBefore || !filesAfter) {
            return {};
        }
        const Account accountBefore = accountFromOwnFiles(before_.files, *filesBefore, context_);
        if (std::ranges::none_of(accountBefore.ranges, isShownAsLoss)) {
            return {};
        }
        return hiddenBetween(accountBefore, accountFromOwnFiles(after_.files, *filesAfter, context_), rule);
    }

    /// The losses that a check shows before the plan, and that the plan lists as accepted.
    OffsetSet acceptedLosses() const
    {
        const OffsetSet announced = offsetsAnnouncedAsLost(plan_.announced, replica_.name);
        const Account* const account = checkedAccountOf(before_, replica_);
        if (announced.empty() || account == nullptr) {
            return {};
        }
        return commonOffsets(announced, offsetsWhere(*account, isShownAsLoss));
    }

    /// The journal's entry for this replica. Nothing if the earlier journals still say all there is to say.
    std::optional<OpenGapsOfReplica> journalEntry() const
    {
        // A doubt adds nothing where the loss itself is listed.
        std::vector<OpenGap> added = hiddenLosses(StillShown::OnlyIfProven);
        const std::vector<OpenGap> doubts = openGapsWithout(erasedDoubts(), reportedOffsetsOf(added));
        added.insert(added.end(), doubts.begin(), doubts.end());

        const OffsetSet restored = restoredOffsets();
        if (added.empty() && restored.empty()) {
            return std::nullopt;
        }
        const std::optional<PartitionDir> files = logDirAfter_.liveReplica(replica_.name);
        if (!files) {
            return std::nullopt;
        }

        // An entry replaces those of earlier journals, so it repeats their gaps that stay open. A restore closes the
        // gaps that it fills, even if compaction has left no batch in them on its source.
        const std::vector<OpenGap> earlier = openGapsIn(after_.files, replica_.logDir, *files);
        std::vector<OpenGap> kept = openGapsWithout(earlier, restored | reportedOffsetsOf(added));
        OpenGapsOfReplica entry = journalEntryOf(*files, std::move(kept), added);
        return entry.gaps != earlier ? std::optional(std::move(entry)) : std::nullopt;
    }

private:
    /// Whether the check before the plan has told the user of a loss. The account alone does not say so: it also has
    /// ranges that no finding calls a loss, such as an unflushed end after a crash.
    bool hasReportedLoss(const Account& account) const
    {
        const auto reportsLoss = [this](const Finding& finding) {
            const bool isLoss =
                finding.severity == Severity::Loss || finding.has(Trait::MissingRecords | Trait::Replicas);
            return isLoss && isProblem(finding) && CaseDir::of(finding) == replica_;
        };
        return std::ranges::any_of(account.ranges, isShownAsLoss) && std::ranges::any_of(before_.findings, reportsLoss);
    }

    /// Applies the four conditions at the top of this file.
    std::vector<OpenGap> hiddenBetween(const Account& before, const Account& after, StillShown rule) const
    {
        const OffsetSet settled = offsetsAnnouncedAsLost(plan_.announced, replica_.name) | restoredOffsets() |
                                  offsetsWhere(after, isAccountedFor);
        const LossesShownAfter shownAfter(after, rule);

        std::vector<OpenGap> unshown;
        for (const AccountRange& range : before.ranges) {
            if (!isShownAsLoss(range) || !hasWitnessBesideLog(range)) {
                continue;
            }
            const auto certainty = range.inferred ? OpenGap::Certainty::Inferred : OpenGap::Certainty::Proven;
            const OffsetSet unsettled = confirmedByPeers(OffsetSet({range.offsets}) - settled);
            for (const OffsetSpan& span : unsettled.spans()) {
                if (!shownAfter.stillShows(span, range)) {
                    unshown.push_back({.from = span.from, .to = span.to, .certainty = certainty});
                }
            }
        }
        return stillWithoutBatches(std::move(unshown), before, shownAfter);
    }

    /// Leaves out the gaps in which the log has batches again. The segments must tell that, because a readable range of
    /// an account only counts the offsets that compaction has removed from it, and does not say where they were.
    std::vector<OpenGap> stillWithoutBatches(std::vector<OpenGap> gaps, const Account& before,
                                             const LossesShownAfter& shownAfter) const
    {
        if (gaps.empty()) {
            return {}; // the usual case, which must not list the directory
        }
        const std::optional<PartitionDir> filesAfter = logDirAfter_.liveReplica(replica_.name);
        if (!filesAfter) {
            return {};
        }

        std::erase_if(gaps, [&](const OpenGap& gap) {
            // Damage that has wholly vanished without a restore may have been corrected in place.
            const OffsetSpan span{gap.from, gap.to};
            const bool mayBeCorrected = !plan_.restoresBatches && !shownAfter.showsAnyOf(span);
            const OffsetSpan damaged = mayBeCorrected ? corruptSpanAround(before, span) : span;
            return reachesIntoSegment(*filesAfter, damaged, context_);
        });
        return gaps;
    }

    /// The gaps of a compacted log that an index casts doubt on before the plan, and none after it.
    std::vector<OpenGap> erasedDoubts() const
    {
        // A doubt waits for another replica, and a restore has had one.
        const Account* const account = checkedAccountOf(before_, replica_);
        const bool hasNoCompactedGap = account != nullptr && account->count(OffsetState::Compacted) == 0 &&
                                       account->count(OffsetState::Present) == 0;
        if (hasNoCompactedGap || plan_.restoresBatches) {
            return {};
        }

        const std::optional<PartitionDir> filesBefore = logDirBefore_.liveReplica(replica_.name);
        const OffsetSet doubted = filesBefore ? doubtfulGapsOf(*filesBefore) : OffsetSet();
        if (doubted.empty()) {
            return {};
        }
        const std::optional<PartitionDir> filesAfter = logDirAfter_.liveReplica(replica_.name);
        if (!filesAfter) {
            return {};
        }

        const OffsetSet unshown =
            doubted - doubtfulGapsOf(*filesAfter) - offsetsAnnouncedAsLost(plan_.announced, replica_.name);

        std::vector<OpenGap> erased;
        for (const OffsetSpan& span : unshown.spans()) {
            if (!reachesIntoSegment(*filesAfter, span, context_)) {
                erased.push_back({.from = span.from, .to = span.to, .certainty = OpenGap::Certainty::UnlessCompacted});
            }
        }
        return erased;
    }

    /// What the replica lacked before the plan: `fills` are the ranges that another replica has, and `lost` those that
    /// none has. Null unless it was compared with another replica or a copy.
    const ReplicaNeeds* needsBefore() const
    {
        const SurveyedPartition* const surveyed =
            before_.surveys != nullptr ? before_.surveys->find(replica_.key()) : nullptr;
        if (surveyed == nullptr || surveyed->files.size() == 1) {
            return nullptr;
        }
        return &surveyed->comparison.needs[replicaIndexIn(*surveyed, replica_.logDir)];
    }

    OffsetSet offsetsThatPeersHave() const
    {
        const ReplicaNeeds* const needs = needsBefore();
        return needs != nullptr ? filledOffsets(*needs) : OffsetSet();
    }

    OffsetSet restoredOffsets() const { return plan_.restoresBatches ? offsetsThatPeersHave() : OffsetSet(); }

    /// Leaves out the offsets that the other replicas show to be no loss, as when retention has deleted them there.
    OffsetSet confirmedByPeers(const OffsetSet& offsets) const
    {
        const ReplicaNeeds* const needs = needsBefore();
        return needs != nullptr ? commonOffsets(offsets, OffsetSet(needs->lost) | offsetsThatPeersHave()) : offsets;
    }

    ComparedLogDir& logDirBefore_;
    ComparedLogDir& logDirAfter_;
    const GuardedFiles& before_;
    const GuardedFiles& after_;
    const GuardedPlan& plan_;
    CaseDir replica_;
    const RunContext& context_;
};

} // namespace

std::vector<OpenGapsOfReplica> gapsToKeepOpen(const GuardedFiles& before, const GuardedFiles& after,
                                              const GuardedPlan& plan, const RunContext& context)
{
    const RunContext quiet = context.withoutProgress();
    ComparedLogDir logDirBefore(before, plan.logDir);
    ComparedLogDir logDirAfter(after, plan.logDir);

    std::vector<OpenGapsOfReplica> entries;
    for (const std::string& dir : plan.comparedByLosses) {
        const LossComparison comparison(logDirBefore, logDirAfter, plan, dir, quiet);
        if (std::optional<OpenGapsOfReplica> entry = comparison.journalEntry()) {
            entries.push_back(std::move(*entry));
        }
    }
    return entries;
}

Status checkLossesStayVisible(const GuardedFiles& before, const GuardedFiles& after, const GuardedPlan& plan,
                              const RunContext& context)
{
    const RunContext quiet = context.withoutProgress();
    ComparedLogDir logDirBefore(before, plan.logDir);
    ComparedLogDir logDirAfter(after, plan.logDir);

    for (const std::string& dir : plan.comparedByLosses) {
        const LossComparison comparison(logDirBefore, logDirAfter, plan, dir, quiet);

        // An accepted loss is no longer a problem either, so a plan needs the user's consent to list one.
        const OffsetSet forbidden = plan.mayAcceptLosses ? OffsetSet() : comparison.acceptedLosses();
        if (!forbidden.empty()) {
            return makeError(Errc::Refused,
                             TR("this plan would accept the loss of the records at %2 of %1, which "
                                "--lossless does not allow"),
                             {arg::path(dir), offsetsPhrase(forbidden)});
        }

        const OffsetSet hidden = reportedOffsetsOf(comparison.hiddenLosses(StillShown::EvenIfInferred));
        if (!hidden.empty()) {
            return makeError(Errc::Refused,
                             TR("after this plan, no check could show that the records at %2 of %1 are "
                                "missing. Restore them with repair --replica, or accept their loss with "
                                "repair --accept-loss"),
                             {arg::path(dir), offsetsPhrase(hidden)});
        }
    }
    return Done{};
}

} // namespace core
