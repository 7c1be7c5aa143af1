// Words the loss that is printed with a repair step, before the user runs it. The ranges come from the plan of the
// repair, and are first merged by partition (`LostRange::dir`). For a few partitions, each loss is named with its
// offsets. For more, only the totals are given.
//
// A restore is a repair that copies batches from another replica. A salvage rewrites a segment without its corrupt
// bytes.

#include "core/remedy/steps/rehearsal/loss_text.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/paragraph.h"
#include "core/change/kind_of_loss.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

/// The most losses that the text names, and also the most transactions. Further losses are only counted, whereas
/// further transactions are left out silently. The plan lists all of both.
constexpr std::size_t kMostNamedLosses = 20;

/// The losses of more partitions than this are added up.
constexpr std::size_t kMostPartitionsWithOffsets = 3;

/// What all replicas of one partition lose, by the kinds of LostRange.
struct LossOfRepair {
    /// Offsets that no longer have a record.
    std::vector<OffsetSpan> offsets;
    /// The number of intact records at the end of a replica that a restore replaces, by the first offset.
    std::map<Offset, std::uint64_t> replacedRecords;
    /// The number of records in valid batches that repeat earlier offsets.
    std::uint64_t misplacedRecords = 0;
    /// Bytes that hold no whole batch, and so no offset.
    std::uint64_t bytesWithoutBatch = 0;
    /// The partition has vanished, and may have had more records than any file shows.
    bool isAll = false;

    void add(const LostRange& range)
    {
        switch (kindOfLoss(range)) {
        case KindOfLoss::Offsets:
            offsets.push_back({range.from, range.to});
            break;
        case KindOfLoss::OpenEnd:
            isAll = true;
            break;
        case KindOfLoss::OnlyOnThisReplica: // several replicas can drop the same records, so they are not added up
            replacedRecords[range.from] = std::max(replacedRecords[range.from], range.records);
            break;
        case KindOfLoss::RepeatingBatches:
            misplacedRecords += range.records;
            break;
        case KindOfLoss::BytesWithoutBatch:
            bytesWithoutBatch += range.bytes;
            break;
        }
    }

    bool namesOffsets() const { return !offsets.empty() || !replacedRecords.empty(); }
    bool isEmpty() const { return !namesOffsets() && misplacedRecords == 0 && bytesWithoutBatch == 0; }
};

/// Appends one phrase for each thing that the partition loses.
void appendLossPhrases(std::vector<Text>& phrases, const std::string& partition, const LossOfRepair& loss)
{
    if (!loss.offsets.empty()) {
        phrases.push_back(
            sentence(TR("the records at %2 of %1"), {arg::path(partition), offsetsPhrase(OffsetSet(loss.offsets))}));
    }
    for (const auto& [firstOffset, records] : loss.replacedRecords) {
        phrases.push_back(
            {{TR_N("%n intact records of %1 starting at offset %2"), "%n intact record of %1 at offset %2"},
             {arg::path(partition), firstOffset},
             static_cast<std::int64_t>(records)});
    }
    if (loss.misplacedRecords > 0) {
        phrases.push_back({{TR_N("%n records of %1 in batches that repeat earlier offsets"),
                            "%n record of %1 in a batch that repeats an earlier offset"},
                           {arg::path(partition)},
                           static_cast<std::int64_t>(loss.misplacedRecords)});
    }

    // Bytes are only worth naming if no offset can be named, because offsets tell the user more. Misplaced records name
    // no offsets.
    if (!loss.namesOffsets() && loss.bytesWithoutBatch > 0) {
        phrases.push_back(sentence(TR("%2 of %1 without a complete batch"),
                                   {arg::path(partition), arg::fileSize(loss.bytesWithoutBatch)}));
    }
}

/// Offsets from corrupt files can have any value, so a total must not overflow.
void addToLossTotal(std::uint64_t& total, std::uint64_t amount)
{
    constexpr std::uint64_t kLargestTotal = INT64_MAX;
    total += std::min(amount, kLargestTotal - total);
}

/// Returns a text such as "the records at 400 offsets in 20 partitions: t0-0, t1-0, t2-0 and 17 more." It counts
/// offsets, because one can also be that of a transaction marker or of a compacted record.
Text totalLossText(const std::map<std::string, LossOfRepair>& byPartition)
{
    std::set<std::string> partitions;
    std::uint64_t records = 0;
    std::uint64_t bytes = 0;
    for (const auto& [partition, loss] : byPartition) {
        partitions.insert(partition);

        const OffsetSet offsets(loss.offsets); // counts once what several replicas lose
        for (const OffsetSpan& span : offsets.spans()) {
            addToLossTotal(records, static_cast<std::uint64_t>(span.size()));
        }
        for (const auto& [firstOffset, replaced] : loss.replacedRecords) {
            addToLossTotal(records, replaced);
        }
        addToLossTotal(records, loss.misplacedRecords);
        if (!loss.namesOffsets()) {
            addToLossTotal(bytes, loss.bytesWithoutBatch);
        }
    }

    std::vector<Text> totals;
    if (records > 0) {
        totals.push_back(
            {{TR_N("the records at %n offsets"), "the record at %n offset"}, {}, static_cast<std::int64_t>(records)});
    }
    if (bytes > 0) {
        totals.push_back(sentence(TR("%1 without a complete batch"), {arg::fileSize(bytes)}));
    }
    return sentence(TR("%1 in %2 partitions: %3."),
                    {listPhrase(totals), arg::count(static_cast<std::int64_t>(partitions.size())),
                     partitionDirsPhrase(partitions)});
}

Text lostRecordsText(std::span<const LostRange> lost)
{
    std::map<std::string, LossOfRepair> byPartition;
    std::set<std::string> uncounted;
    for (const LostRange& range : lost) {
        byPartition[range.dir].add(range);
        if (byPartition[range.dir].isAll) {
            uncounted.insert(range.dir);
        }
    }
    std::erase_if(byPartition, [](const auto& entry) { return entry.second.isEmpty() || entry.second.isAll; });

    std::vector<Text> phrases;
    if (!uncounted.empty()) {
        phrases.push_back(sentence(TR("all records of %1"), {partitionDirsPhrase(uncounted)}));
    }
    if (byPartition.size() > kMostPartitionsWithOffsets) {
        const Text total = totalLossText(byPartition);
        return phrases.empty() ? total : sentence(TR("%1, and %2"), {phrases.front(), total});
    }
    for (const auto& [partition, loss] : byPartition) {
        appendLossPhrases(phrases, partition, loss);
    }
    if (phrases.empty()) {
        return {};
    }
    return sentence(TR("%1."), {listPhrase(phrases, kMostNamedLosses)});
}

/// Each replica reports the same transaction, so equal sentences are returned once.
std::vector<Text> distinctConsequences(std::span<const ChangedTransaction> transactions)
{
    std::vector<Text> consequences;
    for (const ChangedTransaction& transaction : transactions) {
        if (consequences.size() < kMostNamedLosses && std::ranges::count(consequences, transaction.consequence) == 0) {
            consequences.push_back(transaction.consequence);
        }
    }
    return consequences;
}

} // namespace

Text lossText(std::span<const LostRange> lost, std::span<const ChangedTransaction> transactions)
{
    Text text = lostRecordsText(lost);
    for (const Text& consequence : distinctConsequences(transactions)) {
        text = followedBy(text, consequence);
    }
    return text;
}

} // namespace core
