// A plan lists the changes that a repair would make, and its summary says what they mean for the records. PlanRemainder
// sorts the ranges that stay unreadable into `correctable` (from the replica's own files), `elsewhere` (a known replica
// or tiered storage has them) and `withoutCopy`. AdviceWriter::write() adds the paragraphs for them in order.
//
// The case is all the files that the user gave. An unproven loss is one that the files only suggest. `stillRepeating`
// has the partitions that keep batches whose offsets occur twice. A salvage rewrites a segment without its bad parts.

#include "core/report/plan/plan_advice.h"

#include <algorithm>

#include "core/base/paragraph.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/report/plan/damage_phrases.h"

namespace core {

namespace {

/// Partitions whose records must come from outside the given files, and from the same kind of source.
struct WantedPartitions {
    std::set<std::string> names = {};
    bool planAcceptsLoss = false; // of some of the records, so the source should be tried before the plan

    void add(const DamagedRecords& range)
    {
        names.insert(range.partition);
        planAcceptsLoss = planAcceptsLoss || range.prospect == DamagedRecords::Prospect::GivenUp;
    }

    /// Returns "orders-0 and orders-1", or "60 partitions". The ranges above the advice name them.
    Text phrase() const
    {
        constexpr std::size_t kMostNames = 2;
        if (names.size() <= kMostNames) {
            return partitionDirsPhrase(names);
        }
        return {{TR_N("%n partitions"), "%n partition"}, {}, std::ssize(names)};
    }
};

class AdviceWriter {
public:
    AdviceWriter(const PlanSummary& summary, const StageOptions& options)
        : summary_(summary)
        , options_(options)
        , remainder_(summary)
    {
        // If the case has every broker of a partition, there is no replica left to fetch. `hasCopies` means that the
        // user has already passed some with --replica.
        for (const DamagedRecords& range : remainder_.needingAnotherReplica()) {
            if (isLossUnproven(range)) {
                continue;
            }
            const bool needsBackup = remainder_.caseHasAllReplicasOf(range.partition) && !options_.hasCopies;
            (needsBackup ? fromBackup_ : fromReplica_).add(range);
        }
    }

    std::vector<PlanAdvice> write() &&
    {
        if (const Text stop = remainder_.stillCorruptSentence(); !stop.empty()) {
            advice_.push_back({.text = stop, .isWarning = true});
        }

        std::vector<DamagedRecords> heldBack;
        std::vector<DamagedRecords> notCopied;
        for (const DamagedRecords& range : remainder_.elsewhere) {
            (isHeldBackByCorruption(range) ? heldBack : notCopied).push_back(range);
        }

        addWhatCanBeCorrected();
        addWhatIsNotCopied(notCopied);
        addWhatHasNoCopy();
        addWhatToCompareFirst();
        addHowToUseAnotherReplica();
        addHowToUseABackup();
        addHowToAcceptTheLoss();
        addWhatIsHeldBack(heldBack);
        addRepeatingBatches();
        return std::move(advice_);
    }

private:
    /// With --replica, the user may have named what was not compared, and the planner then lets a loss be accepted.
    bool isLossUnproven(const DamagedRecords& range) const
    {
        return !options_.hasCopies && summary_.unprovenLosses.contains(range.partition);
    }

    /// `format` has the number of records as %1.
    void addRanges(const char* format, const std::vector<DamagedRecords>& ranges, bool isWarning = false)
    {
        if (!ranges.empty()) {
            advice_.push_back({.text = sentence(format, {recordsOrOffsetsPhrase(countOf(ranges))}),
                               .isWarning = isWarning,
                               .ranges = remainder_.tableOf(ranges, options_.mostRows)});
        }
    }

    /// A restore writes a replica without any corrupt bytes. So it cannot copy some records without a loss, as long as
    /// the same replica has other corrupt records of which there is no copy.
    bool isHeldBackByCorruption(const DamagedRecords& range) const
    {
        if (options_.acceptsLoss) {
            return false;
        }

        const auto isCorruptWithoutCopy = [](const AccountRange& each) {
            return each.state == OffsetState::Corrupt && !each.hasCopy() && !each.correctable;
        };
        const auto holdsItBack = [&](const PlanSummary::Replica& replica) {
            if (replica.partition() != range.partition) {
                return false;
            }
            const AccountRange* const damage = replica.after.at(range.offsets.from);
            const bool lacksRange = damage != nullptr && isDamage(damage->state) && damage->onOtherReplica;
            return lacksRange && std::ranges::any_of(replica.after.ranges, isCorruptWithoutCopy);
        };
        const bool isListedWithoutCopy =
            std::ranges::count(remainder_.withoutCopy, range.partition, &DamagedRecords::partition) > 0;
        return isListedWithoutCopy && std::ranges::any_of(summary_.replicas, holdsItBack);
    }

    void addWhatCanBeCorrected()
    {
        addRanges(summary_.hasFlippedBit ? TR("Add --restore-bits to restore %1 without any loss:")
                                         : TR("Run seglens repair --lossless to restore %1:"),
                  remainder_.correctable);
    }

    void addWhatIsNotCopied(const std::vector<DamagedRecords>& ranges)
    {
        addRanges(TR("This plan does not restore %1 that another replica or tiered storage has. Run "
                     "seglens check afterwards for the next steps."),
                  ranges);
    }

    void addWhatIsHeldBack(const std::vector<DamagedRecords>& ranges)
    {
        addRanges(TR("The plan also skips %1 that another replica has. Copying is only possible once "
                     "the corrupt records above are restored or discarded."),
                  ranges);
    }

    void addWhatHasNoCopy()
    {
        // The accounts do not cover the replicas of --replica. One of those can have some of these records and still
        // stay unused, because a restore is refused as a whole.
        addRanges(options_.hasCopies ? TR("This plan does not restore %1:")
                                     : TR("This plan cannot restore %1, because no intact copy was found:"),
                  remainder_.withoutCopy, /*isWarning=*/true);
        if (const Text unproven = remainder_.unprovenSentence(); !unproven.empty()) {
            advice_.push_back({.text = unproven});
        }
    }

    void addWhatToCompareFirst()
    {
        std::set<std::string> advised;
        for (const DamagedRecords& range : remainder_.withoutCopy) {
            if (isLossUnproven(range) && advised.size() < options_.mostRows && advised.insert(range.partition).second) {
                advice_.push_back({.text = summary_.unprovenLosses.at(range.partition)});
            }
        }
    }

    void addHowToUseAnotherReplica()
    {
        if (fromReplica_.names.empty()) {
            return;
        }
        const Text situation =
            sentence(options_.hasCopies ? TR("The plan does not restore these records of %1 from the "
                                             "replicas that you passed. Another replica may have them.")
                                        : TR("Another replica may have these records of %1."),
                     {fromReplica_.phrase()});

        const std::string& first = *fromReplica_.names.begin();
        const bool isOne = fromReplica_.names.size() == 1;
        const Text what = sentence(isOne ? TR("the partition") : TR("each partition"));
        const Text source = isOne ? remainder_.otherBrokersOf(first) : sentence(TR("another broker"));
        const Text action =
            sentence(fromReplica_.planAcceptsLoss
                         ? TR("Before you run this plan, copy %1 from %2, and try the copy with --replica.")
                         : TR("Copy %1 from %2, and pass the copy with --replica."),
                     {what, source});

        std::vector<std::string> commands;
        if (std::string fetch = remainder_.fetchCommand(first); !fetch.empty()) {
            commands.push_back(std::move(fetch));
        }
        addHowToUseASource(followedBy(situation, action), std::move(commands), "COPY");
    }

    void addHowToUseABackup()
    {
        if (fromBackup_.names.empty()) {
            return;
        }
        const Text situation =
            sentence(TR("No broker has these records of %1, but a backup may."), {fromBackup_.phrase()});
        const Text action = sentence(fromBackup_.planAcceptsLoss
                                         ? TR("Before you run this plan, look for one, and try it with --replica.")
                                         : TR("If you have one, pass it with --replica."));
        addHowToUseASource(followedBy(situation, action), /*commands=*/{}, "BACKUP");
    }

    /// `placeholder` stands for the path of the source in a command.
    void addHowToUseASource(const Text& text, std::vector<std::string> commands, const std::string& placeholder)
    {
        Text introduction;
        if (summary_.hasSeveralBrokers) { // --replica takes only one broker as its target
            introduction = sentence(TR("Repair one broker at a time:"));
            commands.push_back("seglens repair LOG-DIR --replica " + placeholder);
        } else if (!commands.empty()) {
            introduction = sentence(TR("For example:"));
        }
        advice_.push_back({.text = followedBy(text, introduction), .commands = std::move(commands)});
    }

    /// This is the alternative to the replica or backup that the last paragraph has asked for.
    void addHowToAcceptTheLoss()
    {
        // A partition that has vanished from all brokers has no files, so --accept-loss is not offered for it.
        std::vector<DamagedRecords> ranges = remainder_.acceptableAmong(remainder_.withoutCopy);
        std::erase_if(ranges, [this](const DamagedRecords& range) { return isLossUnproven(range); });
        if (options_.acceptsLoss || ranges.empty()) {
            return;
        }

        const bool allAreCorrupt = std::ranges::all_of(
            ranges, [](const DamagedRecords& range) { return range.state == OffsetState::Corrupt; });
        const Text action = sentence(allAreCorrupt ? TR("discard the records with --accept-loss")
                                                   : TR("accept the loss with --accept-loss"));
        const Text alternative = sentence(fromReplica_.names.empty() ? TR("If there is no backup, %1.")
                                                                     : TR("If no replica or backup helps, %1."),
                                          {action});

        PlanAdvice& last = advice_.back();
        if (last.commands.empty()) {
            last.text = followedBy(last.text, alternative);
        } else {
            advice_.push_back({.text = alternative});
        }
    }

    void addRepeatingBatches()
    {
        if (summary_.stillRepeating.empty()) {
            return;
        }
        for (const std::string& partition : summary_.stillRepeating) {
            advice_.push_back(
                {.text = sentence(TR("After this plan, %1 still has batches that repeat earlier offsets."),
                                  {arg::path(partition)}),
                 .isWarning = true});
        }

        // The offset summary cannot count records whose offsets occur twice. Only the salvage does.
        if (!options_.acceptsLoss) {
            advice_.push_back(
                {.text = sentence(TR("--accept-loss discards the batches with repeated offsets and keeps the batches "
                                     "after them. Add --dry-run to see how many records would be discarded."))});
        }
    }

    const PlanSummary& summary_;
    const StageOptions& options_;
    PlanRemainder remainder_;
    WantedPartitions fromReplica_;
    WantedPartitions fromBackup_;
    std::vector<PlanAdvice> advice_;
};

} // namespace

std::vector<PlanAdvice> adviceAfter(const PlanSummary& summary, const StageOptions& options)
{
    return AdviceWriter(summary, options).write();
}

} // namespace core
