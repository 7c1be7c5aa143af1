// 1. The problems, replicas and accounts are sorted by partition.
// 2. Each partition's records get their fates (record_fates.h). Only its corrupt bytes are read again.
// 3. The simulated steps decide the outcome of each fate.
// 4. The few partitions that are drawn also get their times and consumer groups.

#include "core/report/ticket/report_records.h"

#include <map>

#include "core/bytes/corrupt_parts.h"
#include "core/case/origin.h"
#include "core/fetch/fetch_effect.h"
#include "core/insight/record_range.h"
#include "core/io/path.h"
#include "core/report/ticket/group_marks.h"
#include "core/report/ticket/report_damage.h"
#include "core/segment/lookup.h"
#include "core/segment/unverified_records.h"

namespace core {

namespace {

/// All that the report knows about one partition.
struct KnownPartition {
    std::vector<const Finding*> problems = {};
    std::multimap<std::size_t, const Finding*> byIncident = {}; // the same problems
    std::vector<ReportPartition*> replicas = {};
    std::map<std::size_t, const Account*> accounts = {}; // by log dir of the case
};

std::map<std::string, KnownPartition> factsByPartition(Report& report)
{
    const Assessment& assessment = *report.assessment;
    std::map<std::string, KnownPartition> all;
    for (const CaseIncident& incident : assessment.incidents) {
        for (const std::size_t i : incident.findings) {
            if (const Finding& finding = assessment.findings[i]; isProblem(finding) && !finding.partition().empty()) {
                KnownPartition& own = all[lastName(finding.partition())];
                own.problems.push_back(&finding);
                own.byIncident.emplace(incident.index, &finding);
            }
        }
    }
    // An empty broker endangers partitions that have no finding of their own.
    for (const PartitionLoss& loss : assessment.verdict.loss.partitions) {
        all.try_emplace(loss.partition);
    }
    if (report.partitions.size() == 1) {
        all.try_emplace(report.partitions.front().localDir);
    }

    for (ReportPartition& replica : report.partitions) {
        if (const auto own = all.find(replica.localDir); own != all.end()) {
            own->second.replicas.push_back(&replica);
        }
    }
    for (const ReplicaAccount& replica : assessment.accounts) {
        if (const auto own = all.find(lastName(replica.name)); own != all.end()) {
            own->second.accounts[replica.logDir] = &replica.account;
        }
    }
    return all;
}

/// Whether the finding must be repaired before records with this fate are safe.
bool bearsOnFate(const Finding& finding, RecordFate fate)
{
    const bool isOfIndex = finding.has(Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex);
    if (fate == RecordFate::Misindexed) {
        return isOfIndex;
    }
    if (fate == RecordFate::Blocked) {
        return finding.has(Trait::OpenTransaction);
    }
    return isAtLeast(finding.severity, Severity::Loss) || finding.cost.avoidable ||
           finding.has(Trait::Replicas | Trait::CorruptLog | Trait::CorruptHeader | Trait::WrongCrc |
                       Trait::MissingRecords);
}

OffsetSet offsetsLostBySteps(std::span<const Step> steps, const std::string& partition)
{
    std::vector<OffsetSpan> spans;
    for (const Step& step : steps) {
        for (const LostRange& range : step.lost) {
            if (lastName(range.dir) == partition) {
                spans.push_back({range.from, range.to});
            }
        }
    }
    return OffsetSet(std::move(spans));
}

/// Whether a simulated repair serves the incident, and no step leaves a loss open.
bool isRepairedInSimulation(std::span<const Step> steps, std::size_t incident)
{
    bool isRepaired = false;
    for (const Step& step : steps) {
        // What follows the start, such as the reset of a group, removes no records from the files.
        if (step.needsCluster || std::ranges::count(step.incidents, incident) == 0) {
            continue;
        }
        const bool startStillLoses = step.kind == StepSpec::Hold && step.rehearsed;
        if (startStillLoses || (!step.loses.empty() && step.lost.empty())) {
            return false;
        }
        isRepaired = isRepaired || (step.kind == StepSpec::Repair && step.rehearsed);
    }
    return isRepaired;
}

bool mayBeSkipped(const OffsetSet& offsets, const KnownPartition& facts)
{
    const auto skipsSome = [&offsets](const FetchEffect& each) {
        return each.kind == FetchEffect::Kind::Skips && !offsets.from(each.from).below(each.endOfRecords()).empty();
    };
    return std::ranges::any_of(facts.problems, [&](const Finding* each) {
        return each->consumers != nullptr && std::ranges::any_of(each->consumers->ranges, skipsSome);
    });
}

/// A rebuilt index does not take back what consumers got from the wrong one.
StepsOutcome outcomeOfRebuild(const KnownPartition& facts)
{
    const auto anyIndex = [&facts](FetchEffect::Kind kind) {
        return std::ranges::any_of(facts.problems, [kind](const Finding* each) {
            // Without a simulation, nothing is ruled out.
            return bearsOnFate(*each, RecordFate::Misindexed) && each->severity == Severity::Wrong &&
                   (each->consumers == nullptr || each->consumers->isPartial ||
                    each->consumers->first(kind) != nullptr);
        });
    };
    if (anyIndex(FetchEffect::Kind::Skips) || anyIndex(FetchEffect::Kind::HidesCommitted) ||
        anyIndex(FetchEffect::Kind::MissedByTime)) {
        return StepsOutcome::MayNeedRereading;
    }
    return anyIndex(FetchEffect::Kind::ShowsAborted) ? StepsOutcome::MayHaveBeenRead : StepsOutcome::Saved;
}

/// An index that was not simulated in full has its whole segment counted. That is only an upper bound, and no offset
/// is named without a simulated effect.
void keepSimulatedOffsets(FatedRecords& misindexed, const KnownPartition& facts)
{
    std::vector<OffsetSpan> simulated;
    for (const Finding* const finding : facts.problems) {
        if (finding->consumers == nullptr || !bearsOnFate(*finding, RecordFate::Misindexed)) {
            continue;
        }
        for (const FetchEffect& effect : finding->consumers->ranges) {
            if (effect.kind != FetchEffect::Kind::Slow) {
                simulated.push_back({effect.from, effect.endOfRecords()});
            }
        }
    }

    misindexed.offsets = commonOffsets(misindexed.offsets, OffsetSet(std::move(simulated)));
    misindexed.isExact = misindexed.isExact && misindexed.count == misindexed.offsets.size();
}

StepsOutcome outcomeOfSteps(const FatedRecords& records, const OffsetSet& lostBySteps, const KnownPartition& facts,
                            std::span<const Step> steps)
{
    const OffsetSet removed = commonOffsets(records.offsets, lostBySteps);
    if (records.fate == RecordFate::Unverified && !removed.empty()) {
        return StepsOutcome::RemovedButExportable;
    }
    if (!isLost(records.fate) && !removed.empty()) {
        return removed == records.offsets ? StepsOutcome::Removed : StepsOutcome::PartlyLost;
    }

    std::set<std::size_t> incidents;
    std::set<std::size_t> refetched;
    for (const auto& [incident, finding] : facts.byIncident) {
        if (bearsOnFate(*finding, records.fate)) {
            incidents.insert(incident);
            if (finding->has(Trait::Refetched)) {
                refetched.insert(incident);
            }
        }
    }
    if (incidents.empty() || isLost(records.fate)) {
        return records.outcome;
    }
    if (std::ranges::all_of(incidents, [steps](std::size_t each) { return isRepairedInSimulation(steps, each); })) {
        if (records.fate == RecordFate::Misindexed) {
            return outcomeOfRebuild(facts);
        }
        return mayBeSkipped(records.offsets, facts) ? StepsOutcome::SavedAfterSkip : StepsOutcome::Saved;
    }
    return refetched == incidents && records.fate == RecordFate::Lacked ? StepsOutcome::Refetched
                                                                        : StepsOutcome::Unknown;
}

/// The report counts what a crash has destroyed above the checkpoints among the lost records.
void addDestroyedEnds(PartitionLoss& loss, const KnownPartition& facts, const Loss& all)
{
    for (const DestroyedEnd& end : all.destroyedEnds) {
        if (end.partition == loss.partition && facts.accounts.contains(end.logDir)) {
            const OffsetSet added = OffsetSet({end.offsets}) - loss.missing.offsets;
            loss.missing.offsets = loss.missing.offsets | added;
            loss.missing.count += std::clamp<std::int64_t>(added.size(), 0, INT64_MAX - loss.missing.count);
            loss.onlyRecords = facts.accounts.at(end.logDir)->onlyRecords;
        }
    }
}

void addDestroyedEnd(Account& account, std::size_t logDir, const std::string& partition, const Loss& all)
{
    for (const DestroyedEnd& end : all.destroyedEnds) {
        if (end.logDir == logDir && end.partition == partition && end.offsets.from < end.offsets.to) {
            for (AccountRange* const range : account.cutOut(end.offsets)) {
                range->state = end.hasCorruptBytes ? OffsetState::Corrupt : OffsetState::Missing;
            }
        }
    }
}

/// A startup counts the batch at which it truncates a corrupt end. A repair of that end removes the batch too.
OffsetSet offsetsInTruncatedEnd(const PartitionLoss& loss, const KnownPartition& facts)
{
    const auto truncates = [](const Finding* each) { return each->repair.verb == RepairVerb::Truncate; };
    if (loss.cause == PartitionLoss::Cause::Election || std::ranges::none_of(facts.problems, truncates)) {
        return {};
    }
    OffsetSet beyond = loss.discarded.offsets;
    for (const auto& [logDir, account] : facts.accounts) {
        beyond = beyond.from(account->end());
    }
    return beyond;
}

DamagedRange rangeOfPlace(const FindingPlace& place)
{
    DamagedRange range;
    range.from = FilePos{static_cast<std::int64_t>(place.filePos)};
    range.bytes = place.length;
    range.expected = place.offset;
    return range;
}

/// The offsets of the records that can be read in one corrupt place, as `records` lists them.
OffsetSet readableInPlace(const UnverifiedRecords& reader, const FileContent& log, const Finding& finding,
                          const FindingPlace& place)
{
    std::vector<OffsetSpan> spans;
    const auto note = [&spans](const UnverifiedRecord& found) {
        const Offset offset = found.record.offset;
        if (found.batch.isControl()) {
            return true;
        }
        if (!spans.empty() && spans.back().to == offset) {
            spans.back().to = offset + 1;
        } else {
            spans.push_back({offset, offset + 1});
        }
        return true;
    };

    const std::optional<BatchHeader> batch =
        finding.has(Trait::WrongCrc) ? batchAt(log.bytes(), place.filePos) : std::nullopt;
    if (batch && batch->size == place.length) {
        BatchDecoder decoder;
        reader.read(*batch, decoder, note);
    } else {
        reader.read(rangeOfPlace(place), note);
    }
    return OffsetSet(std::move(spans));
}

class SummaryReader {
public:
    SummaryReader(Report& report, const ReportInput& input)
        : report_(report)
        , input_(input)
        , facts_(factsByPartition(report))
    {
    }

    std::vector<PartitionRecords> read()
    {
        std::vector<PartitionRecords> partitions;
        for (const auto& [name, facts] : facts_) {
            if (input_.context.stopRequested()) {
                return {};
            }
            PartitionRecords records = recordsOf(name, facts);
            if (!records.fates.empty() || (report_.partitions.size() == 1 && !facts.replicas.empty())) {
                partitions.push_back(std::move(records));
            }
        }

        chooseDrawnPartitions(partitions);
        for (PartitionRecords& records : partitions) {
            if (!records.lanes.empty() && !records.fates.empty() && report_.depth != Depth::Glance) {
                const KnownPartition& facts = facts_.at(records.name);
                addZeros(records, facts);
                addTimes(records, facts);
                addGroups(records, facts);
            }
        }
        return partitions;
    }

private:
    std::size_t logDirOf(const ReportPartition& replica) const { return report_.logDirs.at(replica.logDir).index; }

    PartitionRecords recordsOf(const std::string& name, const KnownPartition& facts)
    {
        const PartitionLoss* const known = report_.verdict.loss.find(name);
        PartitionLoss loss = known != nullptr ? *known : PartitionLoss{.partition = name};
        addDestroyedEnds(loss, facts, report_.verdict.loss);
        CorruptContent content;
        for (const ReportPartition* const replica : facts.replicas) {
            if (loss.missing.count > 0) {
                examineCorruptBytes(content, *replica, facts);
            }
        }

        PartitionRecords records = sortRecordsByFate(lanesOf(name, facts), loss, content);
        const std::vector<Step>& steps = report_.assessment->steps;
        const OffsetSet lostBySteps = offsetsLostBySteps(steps, name) | offsetsInTruncatedEnd(loss, facts);
        for (FatedRecords& each : records.fates) {
            each.outcome = outcomeOfSteps(each, lostBySteps, facts, steps);
            if (each.fate == RecordFate::Misindexed) {
                keepSimulatedOffsets(each, facts);
            }
        }
        return records;
    }

    std::vector<ReplicaLane> lanesOf(const std::string& name, const KnownPartition& facts)
    {
        std::vector<std::size_t> logDirs;
        std::vector<TimelineRow> rows = paintedRows(report_, name, facts.problems, logDirs);
        std::vector<ReplicaLane> lanes(rows.size());
        for (std::size_t i = 0; i < rows.size(); ++i) {
            lanes[i].row = std::move(rows[i]);
            if (const auto account = facts.accounts.find(logDirs[i]); account != facts.accounts.end()) {
                lanes[i].account = *account->second;
                addDestroyedEnd(lanes[i].account, logDirs[i], name, report_.verdict.loss);
            }
            for (const Finding* const finding : facts.problems) {
                const bool lacksIndex = finding->has(Trait::MissingIndex) && finding->has(Trait::OffsetIndex);
                if (lacksIndex && finding->logDir == logDirs[i] && finding->segment) {
                    lanes[i].unindexed.push_back(*finding->segment);
                }
            }
        }

        // A replica whose directory is gone has only an account.
        for (const auto& [logDir, account] : facts.accounts) {
            if (std::ranges::count(logDirs, logDir) == 0) {
                const std::optional<std::int32_t> node = input_.subject.brokerOf(logDir).nodeId;
                lanes.push_back(
                    {{.name = node ? sentence(CORE_TEXT("core", "Broker %1"), {arg::number(*node)}) : Text()},
                     *account});
            }
        }
        return lanes;
    }

    /// A segment counts as examined only if all of its corrupt places were.
    void examineCorruptBytes(CorruptContent& content, const ReportPartition& replica, const KnownPartition& facts)
    {
        std::map<Offset, std::vector<const Finding*>> bySegment;
        for (const Finding* const finding : facts.problems) {
            if (finding->dir == replica.dir && finding->segment && finding->has(Trait::CorruptLog | Trait::WrongCrc)) {
                bySegment[*finding->segment].push_back(finding);
            }
        }
        if (bySegment.empty()) {
            return;
        }

        const Result<PartitionDir> files = glancePartition(report_, replica);
        for (const auto& [base, findings] : bySegment) {
            const Segment* const segment = files ? files.value().segment(base) : nullptr;
            const auto examine = [&](const Finding* each) {
                return examinePlaces(content, files.value(), *segment, *each);
            };
            if (segment != nullptr && std::ranges::count_if(findings, examine) == std::ssize(findings)) {
                content.examined =
                    content.examined | OffsetSet({{base, segment->nextBase.value_or(Offset{INT64_MAX})}});
            }
        }
    }

    /// Returns whether the records that it could not read are known to be gone.
    bool examinePlaces(CorruptContent& content, const PartitionDir& files, const Segment& segment,
                       const Finding& finding)
    {
        const Result<FileContent> log = openFile(files, segment.log.name);
        if (!log || finding.count > finding.places.size()) {
            return false;
        }

        const UnverifiedRecords reader(files, segment, log.value(), context_);
        bool areOthersGone = true;
        for (const FindingPlace& place : finding.places) {
            // A running broker may have truncated the file since the check.
            if (place.length > bytesLeft_ || place.filePos + place.length > log.value().size()) {
                return false;
            }
            bytesLeft_ -= place.length;
            content.readable = content.readable | readableInPlace(reader, log.value(), finding, place);

            const CorruptParts parts =
                divideCorruptRange(log.value(), reader.corruptRangeOf(rangeOfPlace(place)), {}, context_);
            areOthersGone = areOthersGone && !parts.mayHideRecords && parts.withOffset == parts.readable;
        }
        return areOthersGone;
    }

    static void addZeros(PartitionRecords& records, const KnownPartition& facts)
    {
        for (const Finding* const finding : facts.problems) {
            if (finding->evidence.find("zeroBytes") && !finding->places.empty() && finding->segment) {
                records.zeroedAt.push_back(finding->places.front().offset.value_or(*finding->segment));
            }
        }
    }

    /// The timestamp at the first of these offsets that some replica can read.
    std::optional<TimestampMs> timeAtFirstOf(std::initializer_list<Offset> offsets, const KnownPartition& facts) const
    {
        for (const Offset offset : offsets) {
            for (const ReportPartition* const replica : facts.replicas) {
                const auto account = facts.accounts.find(logDirOf(*replica));
                const AccountRange* const range =
                    account != facts.accounts.end() && offset >= Offset{} ? account->second->at(offset) : nullptr;
                if (range == nullptr || range->state != OffsetState::Readable) {
                    continue;
                }
                const Result<PartitionDir> files = glancePartition(report_, *replica);
                if (const auto time = files ? timestampAt(files.value(), offset, context_) : std::nullopt) {
                    return time;
                }
            }
        }
        return std::nullopt;
    }

    /// An account has the times around its own damage. Otherwise the neighbours tell, or the ends of an intact copy.
    void addTimes(PartitionRecords& records, const KnownPartition& facts) const
    {
        std::vector<OffsetSpan> spans = records.worstOffsets().spans();
        if (spans.size() > kMostListedRanges) {
            spans = {OffsetSpan{spans.front().from, spans.back().to}};
        }

        for (const OffsetSpan& span : spans) {
            DamagedRecords dated{.offsets = span};
            for (const ReplicaLane& lane : records.lanes) {
                const DamagedRecords own = rangeIn(lane.account, records.name, span);
                dated.writtenAfter = std::max(dated.writtenAfter, own.writtenAfter);
                dated.writtenBefore = dated.writtenBefore ? dated.writtenBefore : own.writtenBefore;
            }
            if (!dated.writtenAfter) {
                dated.writtenAfter = timeAtFirstOf({span.from + -1, span.from}, facts);
            }
            if (!dated.writtenBefore) {
                dated.writtenBefore = timeAtFirstOf({span.to, span.to + -1}, facts);
            }

            // Producers can set any timestamp. Times that are out of order bound nothing.
            const bool isInOrder = !dated.writtenBefore || dated.writtenAfter <= dated.writtenBefore;
            records.dated.push_back(isInOrder ? dated : DamagedRecords{.offsets = span});
        }
    }

    void addGroups(PartitionRecords& records, const KnownPartition& facts)
    {
        const OffsetSet worst = records.worstOffsets();
        if (facts.replicas.empty() || worst.empty()) {
            return;
        }

        const Broker& broker = input_.subject.brokerOf(logDirOf(*facts.replicas.front()));
        const auto [table, isNew] = groupsByCluster_.try_emplace(broker.clusterId);
        if (isNew) {
            table->second = groupsKnownTo(input_.subject, broker, context_);
        }
        for (const GroupMark& mark : committedOffsetsOf(positionsOf(table->second), records.name)) {
            if (mark.offset < worst.spans().back().to.value) {
                records.groups.push_back(mark.group);
            }
        }
    }

    const Report& report_;
    const ReportInput& input_;
    RunContext context_ = input_.context.withoutProgress();
    std::map<std::string, KnownPartition> facts_;
    std::map<std::string, GroupTable> groupsByCluster_;
    std::uint64_t bytesLeft_ = std::uint64_t{16}
                               << 20U; // of corrupt places, so that a ruined disk costs no second pass
};

} // namespace

std::shared_ptr<const ReportSummary> readSummary(Report& report, const ReportInput& input)
{
    std::set<std::string> hosts;
    for (const ReportLogDir& logDir : report.logDirs) {
        hosts.insert(originOf(input.subject, input.subject.brokerOf(logDir.index)).host);
    }
    hosts.erase("");
    return std::make_shared<const ReportSummary>(
        ReportSummary{SummaryReader(report, input).read(), {hosts.begin(), hosts.end()}});
}

} // namespace core
