// The balance is read from the summary of the plans, in four steps:
//
//   1. Lost are the offsets that the plans announce, and the end that a crash has destroyed in a log that they change.
//      The list of affected records counts them, so that the figure is that of the check.
//   2. Restored is what a correction or a copy makes readable.
//   3. Kept is what the accounts call readable afterwards.
//   4. What remains corrupt or missing decides whether a copy, or accepting the loss, is worth offering.

#include "core/report/plan/plan_balance.h"

#include <algorithm>

#include "core/base/paragraph.h"
#include "core/broker/fetch/fetch_effect.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/affected/finding_offsets.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/report/plan/damage_phrases.h"
#include "core/report/plan/listed_in_plan.h"
#include "core/report/plan/plan_remainder.h"

namespace core {

namespace {

constexpr std::size_t kMostBalanceDetails = 20;

std::map<std::string, OffsetSet> offsetsByPartition(std::span<const DamagedRecords> ranges)
{
    std::map<std::string, std::vector<OffsetSpan>> spans;
    for (const DamagedRecords& range : ranges) {
        spans[range.partition].push_back(range.offsets);
    }
    std::map<std::string, OffsetSet> offsets;
    for (auto& [partition, own] : spans) {
        offsets[partition] = OffsetSet(std::move(own));
    }
    return offsets;
}

bool staysDestroyedByCrash(const AffectedEntry& entry)
{
    return entry.isAboveWatermark && isLost(entry.state) && entry.state != RecordState::GivenUp &&
           !endsIntact(entry.after);
}

class BalanceWriter {
public:
    BalanceWriter(const PlanSummary& summary, std::span<const RepairPlan> plans, const PlanNotes& notes, bool hasCopies)
        : summary_(summary)
        , notes_(notes)
        , hasCopies_(hasCopies)
        , remainder_(summary)
        , lines_(summary)
    {
        for (const RepairPlan& plan : plans) {
            changedLogs_.merge(dirsWithChangedRecords(plan));
            for (const PlanStep& step : plan.steps) {
                changedDirs_.insert(step.dir);
            }
        }
        changedDirs_.insert(changedLogs_.begin(), changedLogs_.end());
        changedDirs_.erase("");
    }

    PlanBalance write() &&
    {
        const std::vector<DamagedRecords> lost = lostRanges();
        balance_.lostOffsets = offsetsByPartition(lost);
        countLost(lost);
        wordLost(lost);
        addOtherLosses();
        addReadableLosses(lost);
        addIntactLoss(lost);

        addRestored();
        addKept();

        addRemaining();
        addCopyAdvice(lost);
        addConsumerStops();
        return std::move(balance_);
    }

private:
    // Step 1.

    std::vector<DamagedRecords> lostRanges() const
    {
        std::vector<DamagedRecords> ranges = summary_.lost;
        std::map<std::string, OffsetSet> announced = offsetsByPartition(summary_.lost);
        for (const AffectedPartition& listed : summary_.affected.partitions) {
            for (const AffectedEntry& entry : listed.entries) {
                if (!changedLogs_.contains(listed.name) || !staysDestroyedByCrash(entry)) {
                    continue;
                }
                const OffsetState state =
                    entry.state == RecordState::Unverified ? OffsetState::Corrupt : OffsetState::Missing;
                for (const OffsetSet rest = entry.offsets - announced[listed.name];
                     const OffsetSpan& span : rest.spans()) {
                    ranges.push_back({.partition = listed.name,
                                      .offsets = span,
                                      .state = state,
                                      .prospect = DamagedRecords::Prospect::GivenUp,
                                      .onlyRecords = entry.bound != CountBound::UpTo});
                    completeFromList(ranges.back(), summary_.affected);
                }
            }
        }
        std::ranges::sort(ranges, {},
                          [](const DamagedRecords& each) { return std::tie(each.partition, each.offsets.from); });
        return ranges;
    }

    void countLost(std::span<const DamagedRecords> lost)
    {
        std::map<std::string, OffsetSet> counted;
        for (const auto& [partition, offsets] : balance_.lostOffsets) {
            if (const AffectedPartition* const listed = summary_.affected.find(partition)) {
                counted[partition] = countListed(*listed, offsets);
            }
        }

        // The list lacks the damage of a segment with very many corrupt places, and what another replica still has.
        for (const DamagedRecords& range : lost) {
            const std::int64_t unlisted = (OffsetSet({range.offsets}) - counted[range.partition]).size();
            if (unlisted > 0) {
                balance_.lost.records += RecordCount::ofOffsets(unlisted, range.onlyRecords);
            }
        }
        balance_.discardsRecords = !exceptMissing(lost).empty();
    }

    /// Returns the offsets that it has counted.
    OffsetSet countListed(const AffectedPartition& listed, const OffsetSet& offsets)
    {
        OffsetSet counted;
        for (const AffectedEntry& entry : listed.entries) {
            if (const AffectedEntry part = entry.within(offsets); part.count > 0 && !entry.hasUnknownOffsets()) {
                balance_.lost.records += part.records();
                counted = counted | part.offsets;
            }
        }
        return counted;
    }

    Text lostSpanPhrase(const std::string& partition, OffsetSpan span) const
    {
        const Offset last = span.to + -1;
        const AffectedPartition* const listed = summary_.affected.find(partition);
        const AffectedEntry* const entry = listed != nullptr ? listed->at(last) : nullptr;
        const TextArgs args{arg::offset(span.from.value), arg::offset(last.value), arg::path(partition)};
        if (entry != nullptr && entry->bound == CountBound::AtLeast && entry->offsets.spans().back().to == span.to) {
            return sentence(TR("offsets %1 to at least %2 of %3"), args);
        }
        return sentence(span.size() == 1 ? TR("offset %1 of %3") : TR("offsets %1 to %2 of %3"), args);
    }

    void wordLost(std::span<const DamagedRecords> lost)
    {
        std::vector<Text> phrases;
        for (const auto& [partition, offsets] : balance_.lostOffsets) {
            for (const OffsetSpan& span : offsets.spans()) {
                phrases.push_back(lostSpanPhrase(partition, span));
            }
        }
        if (!phrases.empty()) {
            balance_.lost.text = listPhrase(phrases);
        }
        balance_.lost.details = damageLines(lost);
    }

    std::vector<Text> damageLines(std::span<const DamagedRecords> ranges) const
    {
        const RangeTable table = remainder_.tableOf(ranges, kMostBalanceDetails);
        std::vector<Text> lines = table.rows;
        if (!table.unlisted.empty()) {
            lines.push_back(table.unlisted);
        }
        return lines;
    }

    void addOtherLosses()
    {
        PlanSummary others{.replicas = summary_.replicas, .transactions = summary_.transactions};
        for (const LostRange& lost : summary_.otherLosses) {
            // Bytes without a batch are what is left of the records that a crash has destroyed there.
            const OffsetSet& counted = balance_.lostOffsets[lost.dir];
            const bool isAtLostOffset = !commonOffsets(counted, OffsetSet({{lost.from, lost.from + 1}})).empty();
            if (kindOfLoss(lost) != KindOfLoss::BytesWithoutBatch || !isAtLostOffset) {
                others.otherLosses.push_back(lost);
            }
            if (lost.records > 0) {
                balance_.lost.records += RecordCount(static_cast<std::int64_t>(lost.records));
                balance_.discardsRecords = true;
            }
        }
        std::erase_if(balance_.lostOffsets, [](const auto& each) { return each.second.empty(); });
        balance_.otherLosses = PlanLines(others).otherLossLines();
    }

    void addReadableLosses(const std::vector<DamagedRecords>& lost)
    {
        // An account itself lacks the end that a crash has destroyed.
        PlanSummary withEnds{.replicas = summary_.replicas, .affected = summary_.affected, .lost = lost};
        for (PlanSummary::Replica& replica : withEnds.replicas) {
            replica.before.account = offsetsBeforePlan(replica, summary_.affected);
        }
        // The list of one replica out of a case does not say which replica can decode the records.
        for (AffectedPartition& listed : withEnds.affected.partitions) {
            if (listed.decodable.empty() && summary_.replicas.size() == 1) {
                listed.decodable = {
                    {summary_.replicas.front().before.logDir, listed.offsetsIn(RecordState::Unverified)}};
            }
        }
        balance_.readableLosses = readableLossesOf(withEnds);

        // Replicas of one partition can have the same records.
        std::map<std::string, std::int64_t> mostByPartition;
        for (const PlanSummary::ReadableLoss& readable : balance_.readableLosses) {
            std::int64_t& most = mostByPartition[lastName(readable.path)];
            most = std::max(most, readable.records);
        }
        for (const auto& [partition, records] : mostByPartition) {
            balance_.readableRecords += records;
        }
    }

    void addIntactLoss(std::span<const DamagedRecords> lost)
    {
        const bool losesIntact = std::ranges::count(lost, OffsetState::Readable, &DamagedRecords::state) > 0;
        if (losesIntact && summary_.replicas.size() == 1 && balance_.lostOffsets.size() == 1) {
            const OffsetSet& offsets = balance_.lostOffsets.begin()->second;
            balance_.intactLoss = {summary_.replicas.front().path, {offsets.first(), offsets.spans().back().to}};
        }
    }

    // Step 2.

    void addRestored()
    {
        balance_.restored.records = countOf(summary_.recovered());

        std::vector<Text> lines;
        for (const PlanSummary::Correction& correction : summary_.corrections) {
            lines.push_back(lines_.correctionLine(correction));
        }
        std::vector<Text>& proven = balance_.restored.details = lines;
        for (const CopiedBatches& copy : summary_.copies) {
            lines.push_back(lines_.copyLine(copy, /*namesTarget=*/!hasCopies_));
            proven.push_back(sentencesAsOneText({lines.back(), sentence(TR("Every CRC is valid.")), copy.proof}));
        }

        constexpr std::size_t kMostInText = 2;
        const std::size_t inText = listedRowsOf(lines.size(), kMostInText);
        const Text unlisted = unlistedRangesSentence(lines.size() - inText);
        lines.resize(inText);
        balance_.restored.text = followedBy(sentencesAsOneText(lines), unlisted);
        proven.resize(std::min(proven.size(), kMostBalanceDetails));
    }

    // Step 3.

    /// The fullest replica speaks for its partition.
    std::map<std::string, const Account*> accountsAfter() const
    {
        std::map<std::pair<std::string, std::size_t>, const Account*> replicas;
        for (const ReplicaAccount& replica : notes_.accounts) {
            replicas[{lastName(replica.name), replica.logDir}] = &replica.account;
        }
        for (const PlanSummary::Replica& replica : summary_.replicas) {
            replicas[{replica.partition(), replica.before.logDir}] = &replica.after;
        }

        std::map<std::string, const Account*> fullest;
        for (const auto& [replica, account] : replicas) {
            const Account*& best = fullest[replica.first];
            if (best == nullptr || account->count(OffsetState::Readable) > best->count(OffsetState::Readable)) {
                best = account;
            }
        }
        return fullest;
    }

    void addKept()
    {
        const std::map<std::string, const Account*> accounts = accountsAfter();
        RecordCount total;
        std::vector<Text> phrases;
        for (const std::string& partition : changedDirs_) {
            const auto found = accounts.find(partition);
            if (found == accounts.end() || found->second->count(OffsetState::Present) > 0) {
                return;
            }
            const std::int64_t records = found->second->count(OffsetState::Readable);
            const bool isWhole = !balance_.lostOffsets.contains(partition) &&
                                 std::ranges::none_of(found->second->ranges, &AccountRange::isUnexplained) &&
                                 balance_.otherLosses.empty();
            total += RecordCount(records);
            phrases.push_back(sentence(isWhole ? TR("all %2 in %1") : TR("%2 in %1"),
                                       {arg::path(partition), recordsPhrase(RecordCount(records))}));
        }
        balance_.kept.records = total;
        if (phrases.size() > 1) {
            balance_.kept.text = listPhrase(phrases);
        }
    }

    // Step 4.

    Text lackSentence() const
    {
        if (Text corrupt = remainder_.stillCorruptSentence(); !corrupt.empty()) {
            return corrupt;
        }
        const bool isProven = !summary_.remaining.empty();
        const std::vector<DamagedRecords>& ranges = isProven ? summary_.remaining : summary_.suspected;
        if (ranges.empty()) {
            return {};
        }
        return sentence(isProven ? TR("After this plan, a replica still lacks %1.")
                                 : TR("After this plan, a replica still seems to lack %1."),
                        {recordsPhrase(countOf(ranges))});
    }

    /// An index is not rebuilt while its segment has corrupt bytes, for instance.
    Text stillMisindexedSentence() const
    {
        RecordCount total;
        for (const PlanSummary::Replica& replica : summary_.replicas) {
            for (const AffectedEntry& entry : unchangedByPlan(replica, summary_.affected).entries) {
                if (entry.state == RecordState::Misindexed) {
                    total += entry.records();
                }
            }
        }
        if (total.count() == 0) {
            return {};
        }
        return sentence(TR("A wrong index still puts %1 at risk."), {recordsPhrase(total)});
    }

    void addRemaining()
    {
        std::vector<DamagedRecords> ranges = summary_.remaining;
        ranges.insert(ranges.end(), summary_.suspected.begin(), summary_.suspected.end());
        balance_.remainingOffsets = offsetsByPartition(ranges);
        balance_.remaining.details = damageLines(ranges);

        const Text elsewhere = remainder_.elsewhere.empty()
                                   ? Text()
                                   : sentence(TR("Another replica or tiered storage has %1, but this "
                                                 "plan does not copy them."),
                                              {recordsPhrase(countOf(remainder_.elsewhere))});
        balance_.doubt = remainder_.unprovenSentence();
        balance_.remaining.text =
            sentencesAsOneText({lackSentence(), balance_.doubt, elsewhere, stillMisindexedSentence()});
        balance_.canAcceptLoss =
            !remainder_.acceptableAmong(remainder_.withoutCopy).empty() || !summary_.stillRepeating.empty();
    }

    void addCopyAdvice(std::span<const DamagedRecords> lost)
    {
        std::vector<DamagedRecords> wanted = remainder_.withoutCopy;
        std::ranges::copy_if(lost, std::back_inserter(wanted),
                             [](const DamagedRecords& range) { return isDamage(range.state); });
        if (wanted.empty()) {
            return;
        }

        const std::string& first = wanted.front().partition;
        if (!remainder_.caseHasAllReplicasOf(first)) {
            balance_.fetchCommand = remainder_.fetchCommand(first);
        }
        if (hasCopies_) {
            balance_.copyAdvice = sentence(TR("The given replicas do not have all of the records."));
        } else if (summary_.unprovenLosses.contains(first)) {
            balance_.copyAdvice = summary_.unprovenLosses.at(first);
        } else if (offsetsByPartition(wanted).size() > 1) {
            balance_.copyAdvice = sentence(TR("A copy of these partitions may have the lost records."));
        } else {
            balance_.copyAdvice =
                sentence(TR("Another replica or a backup of %1 may have these records."), {arg::path(first)});
        }
    }

    void addConsumerStops()
    {
        for (const Finding& problem : notes_.problems) {
            for (const FetchEffect& effect : simulatedEffectsOf(problem)) {
                if (effect.kind == FetchEffect::Kind::Stops) {
                    OffsetSet& stops = balance_.consumerStops[lastName(problem.partition())];
                    stops = stops | OffsetSet({{effect.from, effect.from + 1}});
                }
            }
        }
    }

    const PlanSummary& summary_;
    const PlanNotes& notes_;
    const bool hasCopies_;
    const PlanRemainder remainder_;
    const PlanLines lines_;
    std::set<std::string> changedLogs_; // the partitions whose records change
    std::set<std::string> changedDirs_; // those, and the partitions of which only other files change
    PlanBalance balance_;
};

} // namespace

PlanBalance balanceOf(const PlanSummary& summary, std::span<const RepairPlan> plans, const PlanNotes& notes,
                      bool hasCopies)
{
    return BalanceWriter(summary, plans, notes, hasCopies).write();
}

Text partitionsWithoutExport(const PlanBalance& balance)
{
    std::set<std::string> partitions;
    for (const auto& [partition, offsets] : balance.lostOffsets) {
        partitions.insert(partition);
    }
    for (const PlanSummary::ReadableLoss& readable : balance.readableLosses) {
        partitions.erase(lastName(readable.path));
    }

    if (partitions.size() > 1) {
        return sentence(TR("%1 of the partitions have none."), {arg::count(std::ssize(partitions))});
    }
    return partitions.empty() ? Text() : sentence(TR("%1 has none."), {arg::path(*partitions.begin())});
}

} // namespace core
