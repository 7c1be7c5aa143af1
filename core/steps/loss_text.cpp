#include "core/steps/loss_text.h"

#include <algorithm>
#include <map>

#include "core/health/replicas/replica_findings.h"

namespace core {

namespace {

/// The plan lists the others.
constexpr std::size_t kMostNamedLosses = 20;

struct PartitionLoss {
    std::vector<OffsetSpan> offsets;
    std::map<Offset, std::uint64_t> records; // valid ones whose offsets others have, by the first offset
    std::uint64_t misplaced = 0;             // in valid batches that repeat earlier offsets
    std::uint64_t bytes = 0;                 // that hold no offset
};

} // namespace

Text lossText(std::span<const LostRange> lost, std::span<const ChangedTransaction> transactions)
{
    std::map<std::string, PartitionLoss> partitions;
    for (const LostRange& range : lost) {
        PartitionLoss& loss = partitions[range.dir];
        if (range.records > 0 && range.bytes > 0) {
            loss.misplaced += range.records;
        } else if (range.records > 0) {
            loss.records[range.from] = std::max(loss.records[range.from], range.records);
        } else if (range.from < range.to) {
            loss.offsets.push_back({range.from, range.to});
        } else {
            loss.bytes += range.bytes;
        }
    }
    std::vector<Text> items;
    for (const auto& [dir, loss] : partitions) {
        if (!loss.offsets.empty()) {
            items.push_back(sentence(CORE_TEXT("core", "the records at %2 of %1"),
                                     {arg::path(dir), arg::text(offsetsPhrase(OffsetSet(loss.offsets)))}));
        }
        for (const auto& [first, records] : loss.records) {
            items.push_back({{CORE_TEXT_N("core", "%n intact records of %1 from offset %2 on"),
                              "%n intact record of %1 at offset %2"},
                             {arg::path(dir), arg::offset(first.value)},
                             static_cast<std::int64_t>(records)});
        }
        if (loss.misplaced > 0) {
            items.push_back({{CORE_TEXT_N("core", "%n records of %1 in batches that repeat earlier offsets"),
                              "%n record of %1 in a batch that repeats an earlier offset"},
                             {arg::path(dir)},
                             static_cast<std::int64_t>(loss.misplaced)});
        }
        if (loss.offsets.empty() && loss.records.empty() && loss.bytes > 0) {
            items.push_back(sentence(CORE_TEXT("core", "%2 of %1 without a complete batch"),
                                     {arg::path(dir), arg::fileSize(loss.bytes)}));
        }
    }
    Text text =
        items.empty() ? Text() : sentence(CORE_TEXT("core", "%1."), {arg::text(listPhrase(items, kMostNamedLosses))});
    std::vector<Text> told;
    for (const ChangedTransaction& each : transactions) {
        if (told.size() < kMostNamedLosses && std::ranges::count(told, each.consequence) == 0) {
            told.push_back(each.consequence);
            text = text.empty() ? each.consequence
                                : sentence(CORE_TEXT("core", "%1 %2"), {arg::text(text), arg::text(each.consequence)});
        }
    }
    return text;
}

} // namespace core
