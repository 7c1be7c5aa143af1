#include "core/diagnosis/incidents/consumer_effects.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/broker/fetch/effect_text.h"
#include "core/broker/fetch/misnumbered_wrappers.h"
#include "core/broker/fetch/segment_effects.h"
#include "core/broker/fetch/time_effects.h"
#include "core/broker/fetch/transaction_effects.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/topics/harm_after_start.h"

namespace core {

namespace {

constexpr std::size_t kMostGroupsNamed = 3;

/// The problems of one segment, by file.
struct SegmentProblems {
    std::vector<Finding*> log = {};
    std::vector<Finding*> offsetIndex = {};
    std::vector<Finding*> timeIndex = {};
    std::vector<Finding*> txnIndex = {};
    std::vector<Finding*> outOfOrder = {}; // they join `log` if a wrapper explains them
    std::set<std::uint64_t> misnumberedWrappers = {};
};

bool isMisnumberedBatch(const Finding& finding)
{
    return finding.has(Trait::CorruptHeader) && finding.evidence.find("expectedBaseOffset");
}

std::map<Offset, SegmentProblems> problemsBySegment(std::vector<Finding>& findings, const PartitionDir& files)
{
    std::map<Offset, SegmentProblems> all;
    for (Finding& finding : findings) {
        const Segment* const segment = finding.segment ? files.segment(*finding.segment) : nullptr;
        if (segment == nullptr || finding.dir != files.dir || finding.harmless || finding.severity == Severity::Info) {
            continue;
        }
        const bool isOfLog = finding.file == segment->log.name && !finding.places.empty();
        if (isOfLog && (finding.has(Trait::CorruptLog) || isMisnumberedBatch(finding))) {
            all[segment->base].log.push_back(&finding);
        } else if (isOfLog && isAmong(finding.id, kOffsetsOutOfOrder)) {
            all[segment->base].outOfOrder.push_back(&finding);
        } else if (finding.has(Trait::OffsetIndex) && segment->index && finding.file == segment->index->name) {
            all[segment->base].offsetIndex.push_back(&finding);
        } else if (finding.has(Trait::TimeIndex) && segment->timeIndex &&
                   isAtLeast(finding.severity, Severity::Wrong)) {
            all[segment->base].timeIndex.push_back(&finding);
        } else if (finding.has(Trait::TxnIndex) && isAtLeast(finding.severity, Severity::Wrong)) {
            all[segment->base].txnIndex.push_back(&finding);
        }
    }
    return all;
}

SegmentFaults faultsOf(const SegmentProblems& problems)
{
    SegmentFaults faults{.logPositions = problems.misnumberedWrappers, .misnumbered = problems.misnumberedWrappers};
    const auto placesOf = [&faults](const Finding* finding) -> const std::vector<FindingPlace>& {
        faults.areAllListed = faults.areAllListed && finding->count <= finding->places.size();
        return finding->places;
    };
    const auto lastByteOf = [](const FindingPlace& place) {
        return place.filePos + std::max<std::uint64_t>(place.length, 1) - 1;
    };

    for (const Finding* const finding : problems.log) {
        for (const FindingPlace& place : placesOf(finding)) {
            faults.logPositions.insert({place.filePos, lastByteOf(place)});
            if (isMisnumberedBatch(*finding)) {
                faults.misnumbered.insert(place.filePos);
            }
        }
    }
    for (const Finding* const finding : problems.offsetIndex) {
        for (const FindingPlace& place : placesOf(finding)) {
            faults.indexSlots.insert({place.filePos / kOffsetEntryBytes, lastByteOf(place) / kOffsetEntryBytes});
        }
    }
    return faults;
}

/// Empty unless the findings list all of them.
std::set<std::size_t> wrongTimeSlots(const std::vector<Finding*>& findings)
{
    std::set<std::size_t> slots;
    for (const Finding* const finding : findings) {
        if (finding->count > finding->places.size()) {
            return {};
        }
        for (const FindingPlace& place : finding->places) {
            slots.insert({place.filePos / kTimeEntryBytes, (place.filePos + place.length) / kTimeEntryBytes});
        }
    }
    return slots;
}

std::uint64_t distanceFromPlaces(const Finding& finding, std::uint64_t position)
{
    std::uint64_t least = UINT64_MAX;
    for (const FindingPlace& place : finding.places) {
        least = std::min(least, std::max(place.filePos, position) - std::min(place.filePos, position));
    }
    return least;
}

/// The segments whose files the startup rebuilds, truncates or replaces.
std::set<Offset> segmentsRewrittenBy(const PartitionStart* start)
{
    std::set<Offset> bases;
    if (start == nullptr) {
        return bases;
    }
    for (const StartAction& action : start->actions) {
        const bool rewrites = action.op == StartOp::RebuildIndexes || action.op == StartOp::Truncate ||
                              action.op == StartOp::Split || action.phase == StartPhase::InterruptedSwap;
        if (rewrites && action.segment) {
            bases.insert(*action.segment);
        }
    }
    return bases;
}

/// Leaves out the rebuilt offset indexes. They are right, so a search ends at the same batch without them.
ServedLog logAsServed(const ServedReplica& replica, const std::set<Offset>& rewritten, const RunContext& context)
{
    PartitionDir files = replica.files;
    LogBounds bounds{.start = files.logStart().value_or(Offset{}), .end = replica.account.end()};
    if (replica.start != nullptr) {
        const PartitionStart::Result& loaded = *replica.start->result;
        bounds = {.start = loaded.logStart, .end = loaded.logEnd};
        files.segments.clear();
        for (const auto& [base, bytes] : loaded.segments) {
            if (const Segment* const before = replica.files.segment(base)) {
                Segment& kept = files.segments.emplace_back(*before);
                kept.log.size = std::min(kept.log.size, bytes);
                kept.index = rewritten.contains(base) ? std::nullopt : kept.index;
            }
        }
    }
    return {std::move(files), bounds, fetchRulesOf(replica.release), context};
}

/// The lowest offset of the transactions that the segment's index has or should have.
Offset firstTransactionOffset(const PartitionDir& files, const Segment& segment, const std::vector<Finding*>& problems)
{
    Offset first = segment.base;
    const auto note = [&first](Offset offset) { first = offset >= Offset{} ? std::min(first, offset) : first; };

    for (const Finding* const finding : problems) {
        for (const char* const key : {"firstOffset", "expectedFirstOffset"}) {
            note({finding->evidence.find(key).value_or(arg::offset(-1)).number});
        }
    }
    const TxnIndexView index(openFileOrEmpty(files, segment.txnIndex), segment.base);
    for (std::size_t slot = 0; slot < index.slots(); ++slot) {
        note(index.at(slot).firstOffset);
    }
    if (const Result<ProducerSnapshot> snapshot =
            readProducerSnapshot(openFileOrEmpty(files, segment.snapshot).bytes())) {
        std::ranges::for_each(snapshot.value().entries, note, &ProducerEntry::currentTxnFirstOffset);
    }
    return first;
}

bool hasAbortedTransactions(const Segment& segment)
{
    return segment.txnIndex && segment.txnIndex->size > 0;
}

class EffectFinder {
public:
    EffectFinder(std::map<Offset, SegmentProblems> problems, const ServedReplica& replica, const RunContext& context)
        : problems_(std::move(problems))
        , replica_(replica)
        , rewritten_(segmentsRewrittenBy(replica.start))
        , missing_(offsetsIn(replica.account, OffsetState::Missing))
        , log_(logAsServed(replica, rewritten_, context))
        , hasAborts_(std::ranges::any_of(replica.files.segments, hasAbortedTransactions))
    {
    }

    void run()
    {
        for (auto& [base, problems] : problems_) {
            const Segment* const segment = log_.partition().segment(base);
            if (segment == nullptr || rewritten_.contains(base) || !log_.isReliable()) {
                continue;
            }

            findMisnumberedWrappers(*segment, problems);
            const auto isWrong = [](const Finding* each) { return isAtLeast(each->severity, Severity::Wrong); };
            if (!problems.log.empty() || std::ranges::any_of(problems.offsetIndex, isWrong)) {
                sweep(*segment, problems);
            } else {
                giveToOffsetIndex(*segment, problems, {});
            }

            // The other indexes are compared with markers and timestamps, which must all be at hand.
            if (!problems.txnIndex.empty() && replica_.unsent.empty()) {
                compareTransactions(*segment, problems);
            }
            if (!problems.timeIndex.empty() && replica_.unsent.empty()) {
                compareTimes(*segment, problems);
            }
            rateHarmlessIndexes(*segment, problems);
        }
    }

private:
    void findMisnumberedWrappers(const Segment& segment, SegmentProblems& problems)
    {
        std::set<std::uint64_t> suspects;
        for (const Finding* const finding : problems.outOfOrder) {
            std::ranges::transform(finding->places, std::inserter(suspects, suspects.end()), &FindingPlace::filePos);
        }
        if (!suspects.empty() && problems.log.empty()) {
            problems.misnumberedWrappers = misnumberedWrappers(log_, segment, suspects);
        }
        if (!problems.misnumberedWrappers.empty()) {
            problems.log = problems.outOfOrder;
        }
    }

    /// An index that misleads nobody gives no wrong results. That is not certain while its segment can still grow, or
    /// if there are aborted transactions, which the broker selects with the help of the offset index.
    void rateHarmlessIndexes(const Segment& segment, const SegmentProblems& problems) const
    {
        const auto rate = [&segment](Finding* finding) {
            const bool isHarmless = finding->consumers != nullptr && !finding->consumers->isHarmful();
            const bool canWorsen = segment.isActive() || finding->effect == BrokerEffect::MakesWorse;
            if (isHarmless && !canWorsen && finding->severity == Severity::Wrong) {
                finding->severity = Severity::Degraded;
            }
        };
        std::ranges::for_each(problems.timeIndex, rate);
        if (!hasAborts_) {
            std::ranges::for_each(problems.offsetIndex, rate);
        }
    }

    void compareTimes(const Segment& segment, const SegmentProblems& problems)
    {
        // A lookup also uses the offset index. Entries that only point into the damage do not mislead it elsewhere.
        const std::set<std::size_t> slots = wrongTimeSlots(problems.timeIndex);
        const auto misleads = [](const Finding* each) { return misleadsFetches(*each); };
        std::optional<ConsumerEffects> effects;
        if (hasWholeLog(segment, problems)) {
            effects = problems.offsetIndex.empty() ? effectsOfTimeIndex(log_, segment, slots) : std::nullopt;
        } else if (std::ranges::none_of(problems.offsetIndex, misleads)) {
            effects = partialEffectsOfTimeIndex(log_, segment, slots, faultsOf(problems).misnumbered);
        }
        if (effects) {
            give(problems.timeIndex, std::move(*effects));
        }
    }

    bool hasWholeLog(const Segment& segment, const SegmentProblems& problems) const
    {
        return problems.log.empty() &&
               missing_.from(segment.base).below(segment.nextBase.value_or(Offset{INT64_MAX})).empty();
    }

    void give(const std::vector<Finding*>& findings, ConsumerEffects effects) const
    {
        if (effects.isPartial && !effects.isHarmful()) { // the harm may lie in what was left out
            return;
        }
        for (const FetchEffect::Kind kind : kEffectsWorstFirst) {
            const FetchEffect* const missed = effects.first(kind);
            if (missed != nullptr && missed->missesRecords() && replica_.groupsFrom) {
                effects.groups = replica_.groupsFrom(missed->endOfRecords());
                break;
            }
        }
        const auto shared = std::make_shared<const ConsumerEffects>(std::move(effects));
        for (Finding* const finding : findings) {
            finding->consumers = shared;
        }
    }

    void giveToOffsetIndex(const Segment& segment, const SegmentProblems& problems, ConsumerEffects effects)
    {
        if (!problems.offsetIndex.empty() && !effects.isHarmful()) {
            // What its entries do to fetches may have been blamed on the corrupt log.
            const auto slowest = hasWholeLog(segment, problems) ? slowestFetches(log_, segment) : std::nullopt;
            if (!slowest) {
                return;
            }
            effects.add(*slowest);
        }
        give(problems.offsetIndex, std::move(effects));
    }

    void sweep(const Segment& segment, const SegmentProblems& problems)
    {
        SegmentFaults faults = faultsOf(problems);
        const auto unsent = std::ranges::upper_bound(replica_.unsent, segment.base, {}, &Segment::base);
        if (unsent != replica_.unsent.end() && (segment.isActive() || unsent->base <= *segment.nextBase)) {
            faults.absentNext = unsent->base;
        }
        std::optional<SegmentEffects> effects = effectsInSegment(log_, segment, faults);
        if (!effects) {
            return;
        }
        giveToOffsetIndex(segment, problems, std::move(effects->ofIndex));
        if (problems.log.empty()) {
            return;
        }

        std::map<Finding*, ConsumerEffects> byFinding;
        for (const auto& [position, ofPlace] : effects->ofLog) {
            const auto distance = [at = position](const Finding* each) { return distanceFromPlaces(*each, at); };
            ConsumerEffects& all = byFinding[*std::ranges::min_element(problems.log, {}, distance)];
            all.stopsAtCrc = all.stopsAtCrc || ofPlace.stopsAtCrc;
            all.failsWholePoll = all.failsWholePoll || ofPlace.failsWholePoll;
            for (const FetchEffect& each : ofPlace.ranges) {
                all.add(each);
            }
        }
        for (auto& [finding, all] : byFinding) {
            // One wrapper can be out of order in several ways.
            const bool isOfAll = byFinding.size() == 1 && !problems.misnumberedWrappers.empty();
            give(isOfAll ? problems.log : std::vector{finding}, std::move(all));
        }
    }

    std::uint64_t bytesBetween(Offset from, const Segment& segment)
    {
        const Segment* const first = log_.partition().segmentOf(from);
        std::uint64_t bytes = 0;
        for (const Segment& each : std::span(first, std::max(first, &segment))) {
            bytes += each.log.size;
        }
        return bytes - std::min(bytes, searchStartOf(log_.open(*first).index, from, log_.rules()).position);
    }

    void compareTransactions(const Segment& segment, const SegmentProblems& problems)
    {
        const std::vector<Finding*>& findings = problems.txnIndex;
        const PartitionDir& files = log_.partition();
        const Offset from = std::max(
            {firstTransactionOffset(files, segment, findings), log_.bounds().start, files.segments.front().base});
        if (bytesBetween(from, segment) > kMostBytesAroundRange) {
            return;
        }

        // A wrong entry can also hide the entries of later segments. One with a wrong index counts its own.
        const auto counts = [&](const Segment& ofMarker) {
            const auto other = problems_.find(ofMarker.base);
            return ofMarker.base == segment.base || other == problems_.end() || other->second.txnIndex.empty();
        };
        const CommittedRange range{from, segment.nextBase.value_or(log_.bounds().end), counts};
        std::optional<ConsumerEffects> effects;
        if (!hasWholeLog(segment, problems)) {
            effects = readIntactPartsAsCommitted(log_, intactPartsOf(range, problems));
        } else if (std::optional<CommittedRead> read = readAsCommitted(log_, range);
                   read && (read->isComplete || read->effects.first(FetchEffect::Kind::Stalls) != nullptr)) {
            effects = std::move(read->effects);
            if (!effects->isHarmful()) {
                effects = readWithSmallFetches(log_, segment, range).value_or(*effects);
            }
        }
        if (effects) {
            noteOpenTransaction(*effects);
            give(findings, std::move(*effects));
        }
    }

    std::vector<CommittedRange> intactPartsOf(const CommittedRange& range, const SegmentProblems& problems) const
    {
        // Other damage ends a response, but a consumer reads through a wrong base offset and remembers its aborts.
        const std::size_t most = faultsOf(problems).misnumbered.empty() ? ConsumerEffects::kMostRanges : 1;
        const OffsetSet intact =
            OffsetSet({{range.from, range.to}}) - missing_ - offsetsIn(replica_.account, OffsetState::Corrupt);
        std::vector<CommittedRange> parts;
        for (const OffsetSpan& span : intact.spans()) {
            if (parts.size() < most) {
                parts.push_back({span.from, span.to, range.counts});
            }
        }
        return parts;
    }

    /// An open transaction only delays the effects, usually until its timeout.
    void noteOpenTransaction(ConsumerEffects& effects) const
    {
        if (replica_.start == nullptr || effects.ranges.empty()) {
            return;
        }
        for (const ProducerEntry& open : replica_.start->result->openTransactions) {
            if (open.currentTxnFirstOffset < effects.delayedFrom.value_or(effects.ranges.back().to)) {
                effects.delayedFrom = open.currentTxnFirstOffset;
            }
        }
    }

    std::map<Offset, SegmentProblems> problems_;
    const ServedReplica& replica_;
    std::set<Offset> rewritten_;
    OffsetSet missing_;
    ServedLog log_;
    bool hasAborts_;
};

/// Relative offsets that overflow wrap around in both indexes. The harm of those entries is the overflow's, which could
/// not otherwise lead the findings that it explains.
void giveIndexHarmToOverflow(const SegmentProblems& problems)
{
    const auto isOverflow = [](const Finding* each) { return each->evidence.find("distance").has_value(); };
    const auto overflow = std::ranges::find_if(problems.outOfOrder, isOverflow);
    if (overflow == problems.outOfOrder.end()) {
        return;
    }
    Finding& cause = **overflow;
    std::optional<FetchEffect> skips;
    for (const std::vector<Finding*>& ofIndex : {problems.offsetIndex, problems.timeIndex}) {
        for (const Finding* const each : ofIndex) {
            if (each->severity == Severity::Wrong && isWorseThan(each->severity, cause.severity)) {
                cause.severity = each->severity;
            }
            if (!skips && misleadsFetches(*each)) {
                skips = each->consumers->total(FetchEffect::Kind::Skips);
            }
        }
    }

    if (skips) {
        FindingDraft misleading(std::move(cause));
        misleading.variant("skips").fact("skipped", skips->records);
        cause = std::move(misleading).finish();
    }
}

/// The wrapper is valid, so every search of the broker ends where it should. Only the consumer rejects the record.
void addStopsAtInnerMessages(Finding& finding, const ServedReplica& replica)
{
    const bool isLoaded = replica.start != nullptr;
    const OffsetSpan served = isLoaded ? OffsetSpan{replica.start->result->logStart, replica.start->result->logEnd}
                                       : OffsetSpan{replica.files.logStart().value_or(Offset{}), replica.account.end()};
    ConsumerEffects effects{.stopsAtCrc = true};
    for (const FindingPlace& place : finding.places) {
        if (place.offset && served.contains(*place.offset)) {
            effects.add({.kind = FetchEffect::Kind::Stops, .from = *place.offset, .to = *place.offset + 1});
            effects.add({.kind = FetchEffect::Kind::Fails, .from = *place.offset, .to = *place.offset + 1});
        }
    }
    if (!effects.ranges.empty()) {
        finding.consumers = std::make_shared<const ConsumerEffects>(std::move(effects));
    }
}

/// A group whose next fetch jumps over the corrupt bytes is not stuck on them.
void dropGroupsThatSkip(std::vector<Finding>& findings)
{
    std::vector<OffsetSpan> skipping;
    for (const Finding& finding : findings) {
        const FetchEffect* const met = finding.consumers ? effectOnArrival(*finding.consumers) : nullptr;
        if (met != nullptr && met->kind == FetchEffect::Kind::Skips && finding.has(Trait::CorruptLog)) {
            skipping.push_back({met->from, met->to});
        }
    }
    std::erase_if(findings, [&skipping](const Finding& finding) {
        const auto committed =
            isAmong(finding.id, kStuckGroup) ? finding.evidence.find("committedOffset") : std::nullopt;
        return committed &&
               std::ranges::any_of(skipping, [&](OffsetSpan each) { return each.contains({committed->number}); });
    });
}

/// A group before corrupt bytes is not stuck if no consumer stops at them, as when the startup removes them.
void dropGroupsThatMeetNoStop(std::vector<Finding>& findings)
{
    std::set<std::optional<Offset>> stopping; // segments
    for (const Finding& finding : findings) {
        if (finding.consumers != nullptr && finding.consumers->first(FetchEffect::Kind::Stops) != nullptr) {
            stopping.insert(finding.segment);
        }
    }
    std::erase_if(findings, [&stopping](const Finding& finding) {
        return isAmong(finding.id, kPossiblyStuckGroup) && !stopping.contains(finding.segment);
    });
}

Text groupsToReadAgain(const std::vector<std::string>& groups)
{
    if (groups.empty()) {
        return {};
    }
    std::vector<Text> names(groups.size());
    std::ranges::transform(groups, names.begin(),
                           [](const std::string& id) { return sentence("%1", {arg::name(id)}); });
    return sentence(names.size() == 1 ? TR("Group %1 may have to read these records again.")
                                      : TR("Groups %1 may have to read these records again."),
                    {listPhrase(names, kMostGroupsNamed)});
}

} // namespace

void addConsumerEffects(std::vector<Finding>& findings, const ServedReplica& replica, const RunContext& context)
{
    std::map<Offset, SegmentProblems> problems = problemsBySegment(findings, replica.files);
    if (!problems.empty() && replica.files.dir != kClusterMetadataDir) {
        EffectFinder(problems, replica, context).run();
        for (const auto& [base, ofSegment] : problems) {
            giveIndexHarmToOverflow(ofSegment);
        }
        dropGroupsThatSkip(findings);
    }
    for (Finding& finding : findings) {
        const bool hasConsumers = finding.dir == replica.files.dir && !finding.dir.starts_with(kOffsetsTopic);
        if (hasConsumers && isAmong(finding.id, kCorruptInnerMessages)) {
            addStopsAtInnerMessages(finding, replica);
        }
    }
    dropGroupsThatMeetNoStop(findings);
}

Text consumersText(const Finding& finding)
{
    if (finding.consumers == nullptr) {
        return {};
    }
    if (finding.has(Trait::TxnIndex) && !finding.consumers->isHarmful()) {
        return sentence(TR("A consumer that reads through the segment with the default fetch size gets "
                           "the right records. Not all other fetches were simulated."));
    }

    // rateHarmlessIndexes() has the reasons for which an index that misleads nobody now still counts as wrong.
    const bool mayMisleadLater = finding.severity == Severity::Wrong;
    if (finding.has(Trait::TimeIndex) && !finding.consumers->isHarmful()) {
        return sentence(mayMisleadLater ? TR("It can mislead lookups by time once the segment grows.")
                                        : TR("Lookups by time still find the right records."));
    }
    if (finding.has(Trait::OffsetIndex) && !finding.consumers->isHarmful() && mayMisleadLater) {
        return sentence(TR("It can mislead fetches only if the segment grows, or with read_committed."));
    }

    // The first sentence is about the records that the groups may have missed.
    std::vector<Text> sentences = effectSentences(*finding.consumers);
    if (!sentences.empty()) {
        sentences.insert(sentences.begin() + 1, groupsToReadAgain(finding.consumers->groups));
    }
    if (abortedRecordsCleanedBelow(finding)) {
        sentences.push_back(sentence(TR("The log cleaner has taken them for committed, and removed the "
                                        "older values of their keys.")));
    }
    return sentencesAsOneText(sentences);
}

std::shared_ptr<const ConsumerEffects> effectsOnReplica(const FindingAt& at, const Incident& incident,
                                                        const Finding& ofReplica)
{
    std::shared_ptr<const ConsumerEffects> earliest = ofReplica.consumers;
    const auto consider = [&](std::size_t i) {
        const Finding& each = at(i);
        const bool isCorruption = each.has(Trait::CorruptLog) || isAmong(each.id, kCorruptInnerMessages);
        const bool isOfItsLog = each.logDir == ofReplica.logDir && isCorruption;
        const FetchEffect* const met = isOfItsLog && each.consumers ? effectOnArrival(*each.consumers) : nullptr;
        const FetchEffect* const known = earliest ? effectOnArrival(*earliest) : nullptr;
        if (met != nullptr && (known == nullptr || met->from < known->from)) {
            earliest = each.consumers;
        }
    };
    consider(incident.cause);
    std::ranges::for_each(incident.related, consider);
    return earliest;
}

bool misleadsFetches(const Finding& finding)
{
    return finding.has(Trait::OffsetIndex) && finding.consumers != nullptr && finding.consumers->isHarmful();
}

} // namespace core
