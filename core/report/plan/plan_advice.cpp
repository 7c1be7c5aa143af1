// A plan lists the changes that a repair would make, and its summary says what they mean for the records. PlanRemainder
// sorts the ranges that stay unreadable into `correctable` (from the replica's own files), `elsewhere` (a known replica
// or tiered storage has them) and `withoutCopy`. AdviceWriter::write() adds the paragraphs for them in order.
//
// The case is all the files that the user gave. An unproven loss is one that the files only suggest. `stillRepeating`
// has the partitions that keep batches whose offsets occur twice. A salvage rewrites a segment without its bad parts.

#include "core/report/plan/plan_advice.h"

#include <algorithm>

#include "core/health/loss_words.h"
#include "core/report/plan/damage_phrases.h"

namespace core {

namespace {

class AdviceWriter {
public:
    AdviceWriter(const PlanSummary& summary, const StageOptions& options)
        : summary_(summary)
        , options_(options)
        , remainder_(summary)
    {
    }

    std::vector<PlanAdvice> write() &&
    {
        if (const Text stop = remainder_.consumersStopSentence(); !stop.empty()) {
            advice_.push_back({.text = stop, .isWarning = true});
        }
        addWaysWithoutLoss();
        addWhatHasNoCopy();
        addHowToGetACopy();
        addHowToAcceptTheLoss();
        return std::move(advice_);
    }

private:
    RangeTable tableOf(const std::vector<DamagedRecords>& ranges) const
    {
        return remainder_.tableOf(ranges, options_.mostRows);
    }

    void addWaysWithoutLoss()
    {
        if (!remainder_.correctable.empty()) {
            const char* const format = summary_.hasFlippedBit
                                           ? CORE_TEXT("core", "Add --restore-bits to recover %1 without any loss:")
                                           : CORE_TEXT("core", "Run seglens repair --lossless to recover %1:");
            advice_.push_back({.text = sentence(format, {arg::text(recordsPhrase(countOf(remainder_.correctable)))}),
                               .ranges = tableOf(remainder_.correctable)});
        }
        if (!remainder_.elsewhere.empty()) {
            advice_.push_back(
                {.text = sentence(CORE_TEXT("core", "Another replica or tiered storage has %1 that this plan does "
                                                    "not copy:"),
                                  {arg::text(recordsPhrase(countOf(remainder_.elsewhere)))}),
                 .ranges = tableOf(remainder_.elsewhere)});
        }
    }

    void addWhatHasNoCopy()
    {
        if (!remainder_.withoutCopy.empty()) {
            advice_.push_back({.text = sentence(CORE_TEXT("core", "This plan leaves %1 unrecovered:"),
                                                {arg::text(recordsByStatePhrase(remainder_.withoutCopy))}),
                               .isWarning = true,
                               .ranges = tableOf(remainder_.withoutCopy)});
        }
        if (const Text unproven = remainder_.unprovenSentence(); !unproven.empty()) {
            advice_.push_back({.text = unproven});
        }
        for (const std::string& partition : summary_.stillRepeating) {
            advice_.push_back(
                {.text =
                     sentence(CORE_TEXT("core", "After this plan, %1 still has batches that repeat earlier offsets."),
                              {arg::path(partition)}),
                 .isWarning = true});
        }
    }

    /// There is room for one command, so the first partition is the example.
    void addHowToGetACopy()
    {
        const std::vector<DamagedRecords> wanted = remainder_.needingAnotherReplica();
        if (wanted.empty()) {
            return;
        }
        const std::string& partition = wanted.front().partition;

        // If the case has every broker of the partition, there is no replica left to fetch. `hasCopies` means that the
        // user has already passed some with --replica.
        if (remainder_.caseHasAllReplicas() && !options_.hasCopies) {
            advice_.push_back({.text = sentence(CORE_TEXT("core", "No broker has these records of %1. If a backup has "
                                                                  "them, pass it with --replica."),
                                                {arg::path(partition)})});
        } else {
            const char* const format =
                options_.hasCopies
                    ? CORE_TEXT("core", "The replicas provided are also missing these records. Copy %1 from %2, and "
                                        "pass that copy with --replica as well:")
                    : CORE_TEXT("core", "Another replica may have these records. Copy %1 from %2, and pass the copy "
                                        "with --replica:");
            advice_.push_back(
                {.text = sentence(format, {arg::path(partition), arg::text(remainder_.otherBrokersPhrase())}),
                 .command = remainder_.fetchCommand(partition)});
        }

        if (summary_.hasSeveralBrokers) {
            advice_.push_back(
                {.text = sentence(CORE_TEXT("core", "With --replica, repair one broker at a time: seglens "
                                                    "repair LOG-DIR --replica COPY"))});
        }
    }

    void addHowToAcceptTheLoss()
    {
        if (options_.acceptsLoss) {
            return;
        }

        // A partition that has vanished from all brokers has no files, so --accept-loss is not offered for it.
        const std::vector<DamagedRecords> ranges = remainder_.acceptableAmong(remainder_.withoutCopy);
        if (!ranges.empty()) {
            const bool allAreCorrupt = std::ranges::all_of(
                ranges, [](const DamagedRecords& range) { return range.state == OffsetState::Corrupt; });
            advice_.push_back(
                {.text = sentence(allAreCorrupt ? CORE_TEXT("core", "If no replica or backup has these records, "
                                                                    "discard them with --accept-loss.")
                                                : CORE_TEXT("core", "If no replica or backup has these records, "
                                                                    "accept their loss with --accept-loss."))});
        }

        // The offset summary cannot count records whose offsets occur twice. Only the salvage does.
        if (!summary_.stillRepeating.empty()) {
            advice_.push_back(
                {.text = sentence(
                     CORE_TEXT("core", "--accept-loss discards the batches with repeated offsets and keeps the batches "
                                       "after them. Add --dry-run to see how many records would be discarded."))});
        }
    }

    const PlanSummary& summary_;
    const StageOptions& options_;
    PlanRemainder remainder_;
    std::vector<PlanAdvice> advice_;
};

} // namespace

std::vector<PlanAdvice> adviceAfter(const PlanSummary& summary, const StageOptions& options)
{
    return AdviceWriter(summary, options).write();
}

Text startupLossSentence(const PlanSummary& summary)
{
    // A LossKind selects one figure of each partition. `discarded` are the records in the logs now and not after a
    // start.
    constexpr LossKind kDiscarded = &PartitionLoss::discarded;
    const Loss& loss = summary.lossWithoutRepair;
    const RecordCount count{.offsets = loss.total(kDiscarded)};
    if (count.offsets == 0) {
        return {};
    }

    // The other causes depend on the kind of the last shutdown, or on which replica is elected.
    const bool isCertain = std::ranges::all_of(loss.partitions, [](const PartitionLoss& each) {
        return each.discarded.count == 0 || each.cause == PartitionLoss::Cause::Recovery;
    });
    return sentence(isCertain ? CORE_TEXT("core", "As the files are now, the next startup discards %1 of %2.")
                              : CORE_TEXT("core", "As the files are now, the next startup can discard %1 of %2."),
                    {arg::text(recordsPhrase(count)), arg::text(lossPlacePhrase(loss, kDiscarded))});
}

} // namespace core
