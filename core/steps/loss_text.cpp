#include "core/steps/loss_text.h"

#include <algorithm>
#include <map>

#include "core/health/replicas/replica_findings.h"

namespace core {

namespace {

/// The most losses that the text names, and also the most transactions. Further losses are only counted, whereas
/// further transactions are left out silently. The plan lists all of both.
constexpr std::size_t kMostNamedLosses = 20;

/// What all replicas of one partition lose, by the four kinds of LostRange.
struct PartitionLoss {
    /// Offsets that no longer have a record.
    std::vector<OffsetSpan> offsets;
    /// The number of intact records at the end of a replica that a restore replaces, by the first offset.
    std::map<Offset, std::uint64_t> replacedRecords;
    /// The number of records in valid batches that repeat earlier offsets.
    std::uint64_t misplacedRecords = 0;
    /// Bytes that hold no whole batch, and so no offset.
    std::uint64_t bytesWithoutBatch = 0;

    void add(const LostRange& range)
    {
        // A range does not name its kind. It counts its records only where its offsets do not tell their number:
        //   records and bytes    a salvage removes valid batches that repeat earlier offsets
        //   records only         a restore replaces the intact end of a replica
        //   offsets only         those offsets lose their records
        //   none of these        bytes without a whole batch are removed
        const bool countsRecords = range.records > 0;
        if (countsRecords && range.bytes > 0) {
            misplacedRecords += range.records;
        } else if (countsRecords) {
            // Several replicas can drop the same records, so the numbers are not added up.
            replacedRecords[range.from] = std::max(replacedRecords[range.from], range.records);
        } else if (range.from < range.to) {
            offsets.push_back({range.from, range.to});
        } else {
            bytesWithoutBatch += range.bytes;
        }
    }
};

/// Appends one phrase for each thing that the partition loses.
void appendLossPhrases(std::vector<Text>& phrases, const std::string& partition, const PartitionLoss& loss)
{
    if (!loss.offsets.empty()) {
        phrases.push_back(sentence(CORE_TEXT("core", "the records at %2 of %1"),
                                   {arg::path(partition), arg::text(offsetsPhrase(OffsetSet(loss.offsets)))}));
    }
    for (const auto& [firstOffset, records] : loss.replacedRecords) {
        phrases.push_back(
            {{CORE_TEXT_N("core", "%n intact records of %1 from offset %2 on"), "%n intact record of %1 at offset %2"},
             {arg::path(partition), arg::offset(firstOffset.value)},
             static_cast<std::int64_t>(records)});
    }
    if (loss.misplacedRecords > 0) {
        phrases.push_back({{CORE_TEXT_N("core", "%n records of %1 in batches that repeat earlier offsets"),
                            "%n record of %1 in a batch that repeats an earlier offset"},
                           {arg::path(partition)},
                           static_cast<std::int64_t>(loss.misplacedRecords)});
    }

    // Bytes are only worth naming if no offset can be named, because offsets tell the user more. Misplaced records name
    // no offsets.
    const bool namesOffsets = !loss.offsets.empty() || !loss.replacedRecords.empty();
    if (!namesOffsets && loss.bytesWithoutBatch > 0) {
        phrases.push_back(sentence(CORE_TEXT("core", "%2 of %1 without a complete batch"),
                                   {arg::path(partition), arg::fileSize(loss.bytesWithoutBatch)}));
    }
}

Text lostRecordsText(std::span<const LostRange> lost)
{
    std::map<std::string, PartitionLoss> byPartition;
    for (const LostRange& range : lost) {
        byPartition[range.dir].add(range);
    }

    std::vector<Text> phrases;
    for (const auto& [partition, loss] : byPartition) {
        appendLossPhrases(phrases, partition, loss);
    }
    if (phrases.empty()) {
        return {};
    }
    return sentence(CORE_TEXT("core", "%1."), {arg::text(listPhrase(phrases, kMostNamedLosses))});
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
        text = text.empty() ? consequence
                            : sentence(CORE_TEXT("core", "%1 %2"), {arg::text(text), arg::text(consequence)});
    }
    return text;
}

} // namespace core
