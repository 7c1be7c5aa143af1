// Turns findings into the rows of the timeline picture.
//
// 1. Each replica gets a row: from the comparison of replicas if a finding rests on it (comparedRows), and otherwise
//    from its own offsets (intactRow).
// 2. The replica's findings add ranges of harmed offsets to the row (harmOf).
// 3. The replica's account, where one is wanted, replaces the corrupt and missing ranges (paintAccount).
//
// Offsets come from damaged files and can have any value, so saneOffset() clamps them.

#include "core/report/ticket/report_damage.h"

#include <algorithm>

#include "core/broker/fetch/fetch_effect.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_states/put_back_records.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/io/path.h"
#include "core/report/analyses/sheet.h"
#include "core/report/plan/damaged_records.h"

namespace core {

namespace {

constexpr std::int64_t kFarthestOffset = INT64_MAX / 2 - 1; // so that the sum of two cannot overflow

std::int64_t saneOffset(std::int64_t value)
{
    return std::clamp<std::int64_t>(value, 0, kFarthestOffset);
}

std::optional<std::int64_t> offsetFact(const Finding& finding, std::string_view key, std::int64_t plus = 0)
{
    const std::optional<TextArg> fact = finding.evidence.find(key);
    return fact ? std::optional(saneOffset(fact->number) + plus) : std::nullopt;
}

Text brokerName(std::int32_t node)
{
    return sentence(TR("Broker %1"), {arg::number(node)});
}

bool isMissingOrCorrupt(Harm harm)
{
    return harm == Harm::Missing || harm == Harm::Corrupt;
}

/// Whether the harm is to the records themselves, rather than to the way in which consumers get them.
bool harmsRecords(Harm harm)
{
    return harm != Harm::BadIndex && harm != Harm::Blocked;
}

/// The offset after the first corrupt place of the finding, or 0 if it is unknown.
std::int64_t endOfFirstCorruptPlace(const Finding& finding)
{
    if (finding.has(Trait::WrongCrc)) {
        return offsetFact(finding, "lastOffset", 1).value_or(0);
    }
    return offsetFact(finding, "nextGoodOffset").value_or(0);
}

/// The first offset of a corrupt place, or -1 if it is unknown.
std::int64_t startOfCorruptPlace(const Finding& finding, const FindingPlace& place, bool isFirst)
{
    if (place.offset) {
        return place.offset->value;
    }
    return isFirst ? offsetFact(finding, "expectedOffset").value_or(-1) : -1;
}

/// Adds a range for each corrupt place. The facts of a finding describe only its first place, so the end of the others
/// is unknown.
void addCorruptRanges(std::vector<HarmedRange>& ranges, const Finding& finding, const TimelineRow& row,
                      std::int64_t segmentEnd)
{
    const std::int64_t segmentStart = std::max(row.from, finding.segment.value_or(Offset{}).value);
    const std::int64_t to = endOfFirstCorruptPlace(finding);
    for (const FindingPlace& place : finding.places) {
        const bool isFirst = &place == &finding.places.front();
        const std::int64_t from = startOfCorruptPlace(finding, place, isFirst);

        // An offset outside the segment is corrupt itself, or belongs to another log. The end may still mark the place.
        if (from < segmentStart || from > segmentEnd) {
            if (isFirst && from >= 0 && to > segmentStart && to <= segmentEnd) {
                ranges.push_back({.harm = Harm::Corrupt, .from = to - 1, .to = to, .endKnown = false});
            }
            continue;
        }

        const bool endKnown = isFirst && to > from && to <= row.to;
        ranges.push_back({Harm::Corrupt, from, endKnown ? to : from + 1, endKnown});
    }
}

/// The records that a wrong index keeps from consumers or wrongly gives them. Without a simulation, any of its segment.
std::vector<OffsetSpan> misindexedOffsets(const Finding& finding, OffsetSpan segment)
{
    if (finding.consumers == nullptr || finding.consumers->isPartial) {
        return {segment};
    }
    std::vector<OffsetSpan> spans;
    for (const FetchEffect& effect : finding.consumers->ranges) {
        if (effect.kind != FetchEffect::Kind::Slow) {
            spans.push_back({effect.from, effect.endOfRecords()});
        }
    }
    return spans;
}

/// The offsets of the replica that one finding concerns. `row` supplies the log start and end offsets.
std::vector<HarmedRange> harmOf(const Finding& finding, const ReportPartition& replica, const TimelineRow& row)
{
    std::vector<HarmedRange> ranges;
    const auto add = [&](Harm harm, std::optional<std::int64_t> from, std::optional<std::int64_t> to) {
        if (from && to && *from < *to) {
            ranges.push_back({harm, saneOffset(*from), saneOffset(*to)});
        }
    };
    if (!isProblem(finding)) {
        return ranges;
    }

    // Records can be missing inside the log, and between its end and the high watermark.
    add(Harm::Missing, offsetFact(finding, "firstMissing"), offsetFact(finding, "lastMissing", 1));
    // Without a known log end, `row.to` is only a lower bound.
    if (isAtLeast(finding.severity, Severity::Loss) && replica.logEnd) {
        add(Harm::Missing, row.to, offsetFact(finding, "highWatermark"));
    }

    const auto next = finding.segment ? std::ranges::upper_bound(replica.bases, *finding.segment) : replica.bases.end();
    const std::int64_t segmentEnd = next == replica.bases.end() ? row.to : next->value;
    if (finding.has(Trait::CorruptLog | Trait::WrongCrc)) {
        addCorruptRanges(ranges, finding, row, segmentEnd);
    } else if (finding.has(Trait::OpenTransaction)) {
        add(Harm::Blocked, offsetFact(finding, "lastStableOffset"), row.to);
    } else if (finding.has(Trait::Replicas)) {
        add(Harm::Diverged, offsetFact(finding, "offset"), row.to);
    } else if (finding.has(Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex) && finding.segment &&
               finding.severity == Severity::Wrong) {
        for (const OffsetSpan& span : misindexedOffsets(finding, {*finding.segment, {segmentEnd}})) {
            add(Harm::BadIndex, std::max(span.from.value, row.from), span.to.value);
        }
    }
    return ranges;
}

/// Whether records are harmed in the segment that has this offset.
bool isInHarmedSegment(const TimelineRow& row, std::int64_t offset)
{
    const auto next = std::ranges::upper_bound(row.segments, Offset{offset});
    const std::int64_t from = next == row.segments.begin() ? 0 : std::prev(next)->value;
    const std::int64_t to = next == row.segments.end() ? INT64_MAX : next->value;
    return std::ranges::any_of(row.ranges, [from, to](const HarmedRange& range) {
        return harmsRecords(range.harm) && range.from < to && from < range.to;
    });
}

/// Null unless the replicas of the partition were compared.
const SurveyedPartition* surveyOf(const Report& report, const std::string& name)
{
    const auto& all = report.assessment->replicas;
    const auto found =
        std::ranges::find_if(all, [&](const SurveyedPartition& each) { return each.partition.name == name; });
    return found == all.end() || found->comparison.needs.empty() ? nullptr : &*found;
}

const Account* accountAt(std::span<const ReplicaAccount> all, std::size_t logDir, const std::string& localDir)
{
    const auto own = std::ranges::find_if(
        all, [&](const ReplicaAccount& each) { return each.logDir == logDir && lastName(each.name) == localDir; });
    return own != all.end() ? &own->account : nullptr;
}

/// The index of the compared replica that lies in this log directory, if there is one.
std::optional<std::size_t> comparedReplicaIn(const SurveyedPartition* survey, std::size_t logDir)
{
    if (survey == nullptr) {
        return std::nullopt;
    }
    const auto& replicas = survey->partition.replicas;
    const auto found = std::ranges::find(replicas, logDir, &ReplicaState::logDir);
    if (found == replicas.end()) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(found - replicas.begin());
}

} // namespace

std::vector<TimelineRow> paintedRows(const Report& report, const std::string& name,
                                     const std::vector<const Finding*>& findings, std::vector<std::size_t>& logDirs)
{
    // If a finding rests on the comparison of replicas, start from that. It knows more about corrupt and missing
    // batches.
    const auto compares = [](const Finding* finding) { return finding->has(Trait::Replicas) && isProblem(*finding); };
    const SurveyedPartition* const survey = std::ranges::any_of(findings, compares) ? surveyOf(report, name) : nullptr;
    std::vector<TimelineRow> rows =
        survey != nullptr ? comparedRows(survey->partition, survey->comparison) : std::vector<TimelineRow>();
    for (std::size_t i = 0; survey != nullptr && i < rows.size(); ++i) {
        logDirs.push_back(survey->partition.replicas[i].logDir);
        const std::string& shown = survey->files.at(i).shown;
        if (rows[i].name.empty()) {
            rows[i].name = cell::asText(arg::path(shown));
        }
    }

    // Every replica in the report is painted with its findings. One that was not compared gets a new row first.
    for (const ReportPartition& replica : report.partitions) {
        if (replica.localDir != name) {
            continue;
        }
        const ReportLogDir& logDir = report.logDirs.at(replica.logDir);
        const std::optional<std::size_t> comparedRow = comparedReplicaIn(survey, logDir.index);
        TimelineRow& row = comparedRow ? rows[*comparedRow] : rows.emplace_back(intactRow(replica));
        if (!comparedRow && logDir.broker.nodeId) {
            row.name = brokerName(*logDir.broker.nodeId);
        }
        logDirs.resize(rows.size(), logDir.index);
        paintFindings(row, replica, findings, comparedRow.has_value());
    }
    return rows;
}

TimelineRow intactRow(const ReportPartition& replica)
{
    const Offset lastBase = replica.bases.empty() ? Offset{} : replica.bases.back();
    const std::int64_t from = saneOffset(replica.logStart.value_or(Offset{}).value);
    std::int64_t to = std::max(from, saneOffset(replica.logEnd.value_or(lastBase).value));
    if (replica.start != nullptr && !replica.logEnd) { // only a full read finds the end of a corrupt segment
        to = std::max(to, saneOffset(replica.start->result ? replica.start->result->logEnd.value : 0));
    }
    return {cell::asText(arg::path(replica.dir)), from, to, replica.bases};
}

void paintFindings(TimelineRow& row, const ReportPartition& replica, std::span<const Finding* const> findings,
                   bool compared)
{
    bool risksRecords = false;
    std::vector<HarmedRange> misled;
    for (const Finding* const finding : findings) {
        if (finding->partition() == replica.dir && (!compared || finding->has(Trait::OpenTransaction))) {
            std::ranges::copy(harmOf(*finding, replica, row),
                              std::back_inserter(misleadsFetches(*finding) ? misled : row.ranges));
            // `avoidable` means that the startup discards intact records or can fail, and that a repair prevents it.
            risksRecords = risksRecords || isAtLeast(finding->severity, Severity::Loss) ||
                           (isProblem(*finding) && finding->cost.avoidable);
        }
    }

    // What the next startup would discard is at risk. It is added once, since both lists can have thousands of items.
    if (risksRecords && replica.start != nullptr) {
        for (const LostRange& lost : replica.start->lost) {
            if (lost.from < lost.to) {
                row.ranges.push_back({Harm::AtRisk, saneOffset(lost.from.value), saneOffset(lost.to.value)});
            }
        }
    }
    row.ranges = joinedRanges(std::move(row.ranges));

    // Where the segment itself is harmed, its wrong index is only a consequence, unless it misleads fetches by itself.
    std::vector<HarmedRange> kept = std::move(misled);
    std::ranges::copy_if(row.ranges, std::back_inserter(kept), [&row](const HarmedRange& range) {
        return range.harm != Harm::BadIndex || !isInHarmedSegment(row, range.from);
    });
    row.ranges = joinedRanges(std::move(kept));
}

std::vector<TimelineRow> comparedRows(const PartitionReplicas& partition, const ReplicaComparison& comparison)
{
    const OffsetSet discardable = outcomeOf(partition, comparison).discardable();
    const std::optional<Offset> firstDiscardable =
        discardable.empty() ? std::nullopt : std::optional(discardable.first());

    std::vector<TimelineRow> rows;
    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        // An absent replica is drawn as an empty log at the start of the reference replica.
        const ReplicaState& replica = partition.replicas[i];
        const ReplicaNeeds& needs = comparison.needs[i];
        const Offset start = partition.replicas[replica.absent ? comparison.reference : i].start;
        const Offset end = replica.absent ? start : std::max(start, replica.end);
        TimelineRow row{replica.node ? brokerName(*replica.node) : Text{}, saneOffset(start.value),
                        saneOffset(end.value), replica.segments};
        const auto add = [&row](Harm harm, Offset from, Offset to) {
            if (saneOffset(from.value) < saneOffset(to.value)) {
                row.ranges.push_back({harm, saneOffset(from.value), saneOffset(to.value)});
            }
        };

        // Records are at risk in two ways: a shorter replica can be elected, so that this one truncates to follow it
        // (`discardable`), or its own log recovery truncates it (`recoveryCut`).
        const Offset truncatedAt = std::min(firstDiscardable.value_or(end), replica.recoveryCut.value_or(end));
        add(Harm::AtRisk, std::max(start, truncatedAt), end);
        const OffsetSpan putBack = putBackOffsetsOf(partition, i);
        add(Harm::AtRisk, putBack.from, putBack.to);
        // A replica with another topic ID, as after the topic was created again, differs from its start.
        add(Harm::Diverged, needs.otherTopic ? start : needs.divergedAt.value_or(end), end);
        for (const SurveyedHole& hole : replica.holes) {
            add(hole.isCorrupt() ? Harm::Corrupt : Harm::Missing, hole.offsets.from, hole.offsets.to);
        }

        // A replica that needs no restore may just be behind, so its shorter log is not drawn as missing records.
        // `needs.lost` has the offsets that no replica has intact.
        // Running replicas were read at different times, so one that ends earlier may only have been read first.
        if (replica.absent || needsRestoring(partition, comparison, i)) {
            const Offset knownEnd = replica.running && !replica.absent ? end : comparison.end;
            add(Harm::Missing, end, std::max(knownEnd, needs.lost.empty() ? end : needs.lost.back().to));
        }

        // Corrupt bytes after the last valid batch have no offsets, so they are marked at the log end.
        if (replica.tail.isCorrupt()) {
            row.ranges.push_back({.harm = Harm::Corrupt, .from = row.to, .to = row.to + 1, .endKnown = false});
        }

        row.ranges = joinedRanges(std::move(row.ranges));
        rows.push_back(std::move(row));
    }
    return rows;
}

std::vector<TimelineRow> comparedRows(const SurveyedPartition& survey, std::span<const ReplicaAccount> accounts)
{
    std::vector<TimelineRow> rows = comparedRows(survey.partition, survey.comparison);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (const Account* const own =
                accountAt(accounts, survey.partition.replicas[i].logDir, survey.partition.name)) {
            paintAccount(rows[i], *own);
        }
    }
    return rows;
}

void paintAccount(TimelineRow& row, const Account& account)
{
    const OffsetSet damaged = damagedOffsets(account);
    if (damaged.empty()) {
        return;
    }

    std::erase_if(row.ranges,
                  [](const HarmedRange& range) { return isMissingOrCorrupt(range.harm) && range.endKnown; });
    for (const auto& [harm, state] :
         {std::pair(Harm::Missing, OffsetState::Missing), std::pair(Harm::Corrupt, OffsetState::Corrupt)}) {
        for (const OffsetSet own = commonOffsets(damaged, offsetsIn(account, state)); const auto& span : own.spans()) {
            row.ranges.push_back({harm, saneOffset(span.from.value), saneOffset(span.to.value)});
        }
    }
    row.ranges = joinedRanges(std::move(row.ranges));
}

std::vector<TimelineRow> timelineRows(const Report& report, const std::string& localDir,
                                      std::vector<RowAccount>& accounts)
{
    std::vector<const Finding*> findings;
    for (const Finding& finding : report.assessment->findings) {
        if (isProblem(finding) && lastName(finding.partition()) == localDir) {
            findings.push_back(&finding);
        }
    }

    std::vector<std::size_t> logDirs;
    std::vector<TimelineRow> rows = paintedRows(report, localDir, findings, logDirs);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const Account* const own = accountAt(report.assessment->accounts, logDirs[i], localDir);
        accounts.push_back({own != nullptr ? *own : Account()});
        paintAccount(rows[i], accounts.back().account);
    }
    return rows;
}

} // namespace core
