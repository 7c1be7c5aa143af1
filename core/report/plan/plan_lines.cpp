// An account says what became of each offset of a replica. `before` and `after` are its accounts around the plan. A
// Text is a sentence that is translated later, and its form with %n is {{plural, singular}, arguments, n}.

#include "core/report/plan/plan_lines.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/paragraph.h"
#include "core/base/shell_word.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/report/plan/damage_phrases.h"

namespace core {

namespace {

bool coversSeveralPartitions(const PlanSummary& summary)
{
    const bool amongReplicas = std::ranges::any_of(summary.replicas, [&summary](const PlanSummary::Replica& replica) {
        return replica.partition() != summary.replicas.front().partition();
    });
    // A summary that was made without a check has losses, but no replicas.
    const bool amongLosses = std::ranges::any_of(summary.lost, [&summary](const DamagedRecords& range) {
        return range.partition != summary.lost.front().partition;
    });
    return amongReplicas || amongLosses;
}

/// Returns the sentence for the state of the range, with its offsets as %1 and its records as %2.
const char* damageFormatOf(const DamagedRecords& range)
{
    const bool isOne = range.offsets.size() == 1;
    if (range.prospect == DamagedRecords::Prospect::GivenUp) {
        return isOne ? TR("%1 is lost: %2.") : TR("%1 are lost: %2.");
    }
    if (range.state == OffsetState::Corrupt) {
        return isOne ? TR("%1 is corrupt: %2.") : TR("%1 are corrupt: %2.");
    }
    return isOne ? TR("%1 is missing: %2.") : TR("%1 are missing: %2.");
}

/// Returns "broker 2", or `path` if the node ID is unknown.
Text brokerInSentence(std::optional<std::int32_t> node, const Text& path)
{
    return node ? nodesPhrase({*node}) : path;
}

/// Whether the replica can read a record at each of these offsets.
bool hasRecordAtEachOffset(const Account& account, OffsetSpan offsets)
{
    const OffsetSet withoutHoles = offsetsWhere(
        account, [](const AccountRange& range) { return range.state == OffsetState::Readable && range.holes == 0; });
    return (OffsetSet({offsets}) - withoutHoles).empty();
}

/// Returns "300 records, 151.5 KiB". The records are left out if compaction has made their number unknown.
Text amountOfCopy(const CopiedBatches& copy, const PlanSummary::Replica* target)
{
    const TextArg size = arg::fileSize(copy.bytes);
    if (target == nullptr || !hasRecordAtEachOffset(target->after, copy.offsets)) {
        return sentence("%1", {size});
    }
    return sentence(TR("%1, %2"), {recordsPhrase(RecordCount(copy.offsets.size())), size});
}

Sentence damagedShareFormat(std::int64_t corrupt, std::int64_t missing)
{
    if (corrupt == 0) {
        return {TR_N("This includes the %n missing offsets."), "This includes the %n missing offset."};
    }
    if (missing == 0) {
        return {TR_N("This includes the %n corrupt offsets."), "This includes the %n corrupt offset."};
    }
    return {TR_N("This includes the %n corrupt or missing offsets."),
            "This includes the %n corrupt or missing offset."};
}

/// A compacted log is restored as a whole, so a copy can be much longer than the damage that it repairs.
Text damagedShareOfCopy(const CopiedBatches& copy, const PlanSummary::Replica* target)
{
    if (target == nullptr) {
        return {};
    }
    const std::int64_t corrupt = target->countRecovered(OffsetState::Corrupt, copy.offsets);
    const std::int64_t missing = target->countRecovered(OffsetState::Missing, copy.offsets);
    const std::int64_t damaged = corrupt + missing;
    if (damaged == 0 || damaged == copy.offsets.size()) {
        return {};
    }

    Text share{damagedShareFormat(corrupt, missing), {}, damaged};
    if (!target->hadRecordsIn(copy.offsets)) {
        return share;
    }
    return followedBy(share, sentence(TR("The readable records in this range are replaced too.")));
}

Text describeOtherLoss(const LostRange& lost)
{
    const TextArg partition = arg::path(lost.dir);
    const TextArg from = arg::offset(lost.from.value);
    const auto bytes = static_cast<std::int64_t>(lost.bytes);
    const auto records = static_cast<std::int64_t>(lost.records);

    const KindOfLoss kind = kindOfLoss(lost);
    if (kind == KindOfLoss::OpenEnd) {
        return sentence(TR("Any records that %1 had from offset %2 on are lost."), {partition, from});
    }
    if (kind == KindOfLoss::BytesWithoutBatch) {
        return {{TR_N("%n bytes of %1 are lost near offset %2. They hold no complete batch."),
                 "%n byte of %1 is lost near offset %2. It holds no complete batch."},
                {partition, from},
                bytes};
    }
    if (kind == KindOfLoss::RepeatingBatches) {
        return {{TR_N("%n records of %1 are lost, because their batches (%3 bytes) repeat offsets "
                      "before %2."),
                 "%n record of %1 is lost, because its batch (%3 bytes) repeats offsets before %2."},
                {partition, from, arg::count(bytes)},
                records};
    }
    return {{TR_N("%n records of %1 are lost, starting at offset %2. Only this replica has them."),
             "%n record of %1 is lost, at offset %2. Only this replica has it."},
            {partition, from},
            records};
}

Text howToExport(const PlanSummary::ReadableLoss& readable)
{
    const std::string command =
        fmt::format("seglens records {} --filter corrupt --from {} --to {} --payload base64 --jsonl --include-deleted",
                    shellPath(readable.path), readable.offsets.from.value, readable.offsets.to.value - 1);
    if (readable.records == 0) {
        return sentence(
            TR("Some of the corrupt records may still be readable. To keep them, first save the output of: %1"),
            {arg::words(command)});
    }
    return {{TR_N("%n of the corrupt records are still readable, but unverified. To keep them, first "
                  "save the output of: %1"),
             "%n of the corrupt records is still readable, but unverified. To keep it, first save the output of: %1"},
            {arg::words(command)},
            readable.records};
}

} // namespace

std::size_t listedRowsOf(std::size_t rows, std::size_t mostRows)
{
    const bool leavesOutSeveral = rows > mostRows && rows - mostRows > 1;
    return leavesOutSeveral ? mostRows : rows;
}

Text unlistedRangesSentence(std::size_t ranges)
{
    if (ranges == 0) {
        return {};
    }
    return {{TR_N("%n more ranges are not listed."), "%n more range is not listed."},
            {},
            static_cast<std::int64_t>(ranges)};
}

PlanLines::PlanLines(const PlanSummary& summary)
    : summary_(summary)
    , namesPartitions_(coversSeveralPartitions(summary))
{
}

Text PlanLines::offsetsOf(const std::string& partition, OffsetSpan offsets) const
{
    if (!namesPartitions_) {
        return offsetsPhrase(OffsetSet({offsets}));
    }
    return sentence(offsets.size() == 1 ? TR("offset %1 of %3") : TR("offsets %1 to %2 of %3"),
                    {offsets.from, arg::offset(offsets.to.value - 1), arg::path(partition)});
}

/// Returns "Offsets 5 to 9 of orders-0", for the beginning of a sentence.
Text PlanLines::subjectOf(const DamagedRecords& range) const
{
    // Only `scattered` of the range's offsets are meant, in too many places to list.
    if (range.scattered > 0) {
        return sentence(TR("Some of %1"), {offsetsOf(range.partition, range.offsets)});
    }

    const TextArgs args{arg::offset(range.offsets.from.value), arg::offset(range.offsets.to.value - 1),
                        arg::path(range.partition)};
    if (range.offsets.size() == 1) {
        return sentence(namesPartitions_ ? TR("Offset %1 of %3") : TR("Offset %1"), args);
    }
    return sentence(namesPartitions_ ? TR("Offsets %1 to %2 of %3") : TR("Offsets %1 to %2"), args);
}

Text PlanLines::damageLine(const DamagedRecords& range) const
{
    // "Lost" does not say which state the records are in now, so their count does.
    const bool isLost = range.prospect == DamagedRecords::Prospect::GivenUp;
    Text records = isLost ? recordsByStatePhrase({&range, 1}) : recordsPhrase(countOf({&range, 1}));
    if (const Text written = writtenPhrase(range); !written.empty()) {
        records = sentence(TR("%1, %2"), {records, written});
    }
    return sentence(damageFormatOf(range), {subjectOf(range), records});
}

Text PlanLines::correctionLine(const PlanSummary::Correction& correction) const
{
    if (!correction.how.empty()) {
        return sentence(TR("%1: %2"), {subjectOf(correction.range), correction.how});
    }
    return sentence(correction.range.offsets.size() == 1 ? TR("%1 becomes readable.") : TR("%1 become readable."),
                    {subjectOf(correction.range)});
}

Text PlanLines::copyLine(const CopiedBatches& copy, bool namesTarget) const
{
    const PlanSummary::Replica* const target = summary_.targetOf(copy);
    const Text action =
        sentence(namesTarget ? TR("Copy %1 from %3 to %4 (%2).") : TR("Copy %1 from %3 (%2)."),
                 {offsetsOf(copy.partition, copy.offsets), amountOfCopy(copy, target),
                  brokerInSentence(copy.sourceNode, copy.source), brokerInSentence(copy.targetNode, copy.target)});
    return followedBy(action, damagedShareOfCopy(copy, target));
}

std::vector<Text> PlanLines::exportLines() const
{
    std::vector<Text> lines;
    std::ranges::transform(summary_.readableLosses, std::back_inserter(lines), howToExport);
    return lines;
}

std::vector<Text> PlanLines::otherLossLines() const
{
    std::vector<Text> lines;
    for (const LostRange& lost : summary_.otherLosses) {
        lines.push_back(describeOtherLoss(lost));

        // The last repeating batch can reach beyond the earlier offsets. Later checks show that gap, and not the rest.
        if (kindOfLoss(lost) == KindOfLoss::RepeatingBatches && lost.from < lost.to) {
            lines.push_back(sentence(TR("These batches also hold %1 of %2, so the log will have a gap there."),
                                     {offsetsPhrase(OffsetSet({{lost.from, lost.to}})), arg::path(lost.dir)}));
        }
    }
    lines.insert(lines.end(), summary_.transactions.begin(), summary_.transactions.end());
    return lines;
}

Text discardedPhrase(const PlanSummary& summary)
{
    std::vector<Text> kinds;
    if (const std::vector<DamagedRecords> onDisk = exceptMissing(summary.lost); !onDisk.empty()) {
        kinds.push_back(recordsByStatePhrase(onDisk));
    }

    std::int64_t repeated = 0;
    for (const auto& [partition, records] : summary.repeatedRecords) {
        repeated += std::min(records, INT64_MAX - repeated);
    }
    if (repeated > 0) {
        kinds.push_back({{TR_N("%n records in batches that repeat earlier offsets"),
                          "%n record in a batch that repeats an earlier offset"},
                         {},
                         repeated});
    }
    if (summary.replacedRecords > 0) {
        kinds.push_back(
            {{TR_N("%n records that the other replicas do not have"), "%n record that the other replicas do not have"},
             {},
             summary.replacedRecords});
    }
    return kinds.empty() ? Text() : listPhrase(kinds);
}

} // namespace core
