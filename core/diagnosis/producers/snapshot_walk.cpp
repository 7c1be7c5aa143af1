#include "core/diagnosis/producers/snapshot_walk.h"

#include <algorithm>
#include <unordered_set>

#include "core/diagnosis/producers/marker_findings.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr Offset kNoTransaction{-1};
constexpr std::uint64_t kMostMismatches = 100;             // each may cost a look at every producer
constexpr std::int64_t kShortestExpirationMs = 86'400'000; // of all releases' defaults; who wrote the file is not known

std::int64_t expiration(const CheckContext& context)
{
    const std::int64_t value =
        givenNumber(context.settings(), {"producer.id.expiration.ms"}).value_or(kShortestExpirationMs);
    return std::clamp<std::int64_t>(value, 0, kShortestExpirationMs);
}

constexpr std::int64_t kDefaultTransactionTimeoutMs = 900'000; // transaction.max.timeout.ms

bool sameBatch(const ProducerEntry& a, const ProducerEntry& b)
{
    return a.lastSequence == b.lastSequence && a.lastOffset == b.lastOffset && a.offsetDelta == b.offsetDelta;
}

} // namespace

SnapshotWalk::SnapshotWalk(CheckContext& context, ProducerReplay& replay)
    : context_(context)
    , replay_(replay)
    , files_(snapshotsOf(context.partition()))
    , expirationMs_(expiration(context))
{
    const std::vector<Segment>& segments = context.partition().segments;
    firstBase_ = segments.empty() ? Offset{0} : segments.front().base;
    while (next_ < files_.size() && files_[next_].offset < firstBase_) {
        ++next_;
    }
}

void SnapshotWalk::reach(Offset next, std::optional<Offset> expected)
{
    while (next_ < files_.size() && files_[next_].offset <= next) {
        const SnapshotFile& file = files_[next_++];
        if (expected && file.offset < *expected) {
            continue; // inside of a batch
        }
        if (expected && file.offset > *expected) {
            replay_.gap(file.offset);
        }
        visit(file);
        expected = file.offset;
    }
    if (expected && next > *expected) {
        replay_.gap(next);
    }
}

void SnapshotWalk::visit(const SnapshotFile& file)
{
    if (replay_.isExact() && mismatches_ >= kMostMismatches) {
        return;
    }
    const std::optional<ProducerSnapshot> snapshot = readSnapshot(context_, file);
    if (!snapshot) {
        return;
    }
    if (replay_.isExact()) {
        if (snapshot->entries.empty() && wasResetByBroker(file)) {
            replay_.keepOnly({});
        } else if (file.offset > context_.partition().logStart().value_or(firstBase_)) { // else no start reads it
            compare(file, *snapshot);
        }
    } else {
        replay_.load(*snapshot);
    }
}

/// A broker that finds no snapshot after a clean shutdown writes empty ones, and forgets its producers. It can have
/// deleted them itself just before, when it recovered a single segment or finished the cleaner's swap. So the oldest
/// snapshots may be empty, if no later one remembers more. Only a transaction that is forgotten so does lasting harm.
bool SnapshotWalk::wasResetByBroker(const SnapshotFile& empty)
{
    if (replay_.state().size() == 0 || !replay_.state().openTransactions().empty()) {
        return false;
    }

    // It writes at most three: for the last two segments and the log end.
    constexpr std::size_t kWrittenAtOnce = 3;
    const auto number = static_cast<std::size_t>(&empty - files_.data());
    if (number >= kWrittenAtOnce) {
        return false;
    }
    const auto isFromBefore = [&empty](const ProducerEntry& entry) {
        return entry.lastOffset >= Offset{0} && entry.lastOffset < empty.offset;
    };
    for (std::size_t i = 0; i < std::min(files_.size(), kWrittenAtOnce + 1); ++i) {
        const std::optional<ProducerSnapshot> other = readSnapshot(context_, files_[i]);
        if (other && std::ranges::any_of(other->entries, isFromBefore)) {
            return false;
        }
    }
    return true;
}

/// Releases differ in what an end marker does to an entry (indexes 3), and forget what was idle for long.
bool SnapshotWalk::agrees(const ProducerEntry& stored, const ProducerState::Producer& producer) const
{
    const ProducerEntry& log = producer.entry;
    const ProducerTrace& trace = replay_.trace(producer);
    const Offset logStart = context_.partition().logStart().value_or(firstBase_);
    const bool bothBelowStart = stored.currentTxnFirstOffset > kNoTransaction &&
                                stored.currentTxnFirstOffset <= logStart &&
                                log.currentTxnFirstOffset > kNoTransaction && log.currentTxnFirstOffset <= logStart;
    if (stored.producerEpoch != log.producerEpoch ||
        (stored.currentTxnFirstOffset != log.currentTxnFirstOffset && !bothBelowStart) ||
        (stored.coordinatorEpoch != log.coordinatorEpoch && stored.coordinatorEpoch != -1)) {
        return false;
    }
    const bool noBatch = log.lastOffset == kNoTransaction;
    if (sameBatch(stored, log)) {
        // The cleaner may have removed the batch's newest record since.
        return log.lastOffset < context_.partition().cleanerPoint || stored.timestamp == log.timestamp ||
               stored.timestamp == trace.dataTimestamp || (noBatch && stored.timestamp.value == -1);
    }
    // 0.11: the marker is the last batch.
    return trace.markerOffset > log.lastOffset && stored.lastOffset == trace.markerOffset && stored.offsetDelta == 0 &&
           stored.lastSequence == log.lastSequence && stored.timestamp == log.timestamp;
}

void SnapshotWalk::compare(const SnapshotFile& file, const ProducerSnapshot& snapshot)
{
    PlaceList different;
    std::optional<Difference> first;
    PlaceList stale;
    std::size_t firstStale = 0;
    Offset marker;
    std::size_t known = 0;
    for (std::size_t i = 0; i < snapshot.entries.size(); ++i) {
        const ProducerEntry& stored = snapshot.entries[i];
        const ProducerState::Producer* const producer = replay_.state().find(stored.producerId);
        if (producer == nullptr) {
            if (stored.lastOffset >= firstBase_ || (firstBase_ == Offset{0} && stored.lastOffset == kNoTransaction)) {
                if (!first) {
                    first = Difference{i, stored, {}, false, true};
                }
                different.add(snapshotPlace(i, stored.lastOffset));
            }
            continue;
        }
        ++known;
        if (agrees(stored, *producer)) {
            continue;
        }
        const Offset end = replay_.trace(*producer).markerOffset;
        const bool ended = stored.currentTxnFirstOffset > kNoTransaction && end > stored.currentTxnFirstOffset &&
                           producer->entry.currentTxnFirstOffset != stored.currentTxnFirstOffset;
        if (ended) {
            if (stale.empty()) {
                firstStale = i;
                marker = end;
            }
            stale.add(snapshotPlace(i, stored.currentTxnFirstOffset));
            continue;
        }
        if (!first) {
            first = Difference{i, stored, producer->entry, false, false};
        }
        different.add(snapshotPlace(i, stored.lastOffset));
    }
    if (known < replay_.state().size()) {
        lookForMissing(file, snapshot, different, first);
    }
    if (!stale.empty()) {
        ++mismatches_;
        reportStale(file, firstStale, snapshot.entries[firstStale], std::move(stale), marker);
    }
    if (first) {
        ++mismatches_;
        reportMismatch(file, *first, std::move(different));
    }
}

/// Producers of the log that the file does not know. Those that were idle for long are forgotten here too.
void SnapshotWalk::lookForMissing(const SnapshotFile& file, const ProducerSnapshot& snapshot, PlaceList& places,
                                  std::optional<Difference>& first)
{
    std::unordered_set<std::int64_t> kept;
    for (const ProducerEntry& entry : snapshot.entries) {
        kept.insert(entry.producerId);
    }
    const Offset logStart = context_.partition().logStart().value_or(Offset{0});
    bool forgotten = false;
    for (const std::int64_t producerId : replay_.state().producerIds()) {
        if (kept.contains(producerId)) {
            continue;
        }
        const ProducerState::Producer& producer = *replay_.state().find(producerId);
        const ProducerEntry& entry = producer.entry;
        // To 1.1 up to 2.1 an end marker is no sign of life.
        const TimestampMs last = std::min(entry.timestamp, replay_.trace(producer).dataTimestamp);
        const bool open = entry.currentTxnFirstOffset > kNoTransaction;
        const bool dataGone = entry.lastOffset < logStart;
        // A file time long before the records was reset by a copy, and the broker may have run at any time since.
        const TimestampMs modified{file.mtimeMs};
        const TimestampMs written = last - modified > kShortestExpirationMs ? context_.latestPossibleTime() : modified;
        const bool idle = written - last >= expirationMs_;
        if (!open && (dataGone || idle)) {
            forgotten = true;
            continue;
        }
        kept.insert(producerId);
        if (!first) {
            first = Difference{0, {}, entry, true, false};
        }
        places.add({0, 0, entry.lastOffset});
    }
    if (forgotten) {
        replay_.keepOnly(kept);
    }
}

void SnapshotWalk::reportMismatch(const SnapshotFile& file, const Difference& first, PlaceList places)
{
    if (context_.isMarkedDelete()) { // a broker that loads such a directory skips its producers
        return;
    }
    FindingDraft finding = snapshotFinding(context_, "psnap-content-mismatch", Severity::Wrong, file);
    finding.fact("producerId", first.missing ? first.replayed.producerId : first.stored.producerId);
    const auto addIfDifferent = [&](auto field, const char* storedKey, const char* logKey) {
        if (first.stored.*field == first.replayed.*field) {
            return;
        }
        if (!first.missing) {
            finding.fact(storedKey, first.stored.*field);
        }
        if (!first.unknown) {
            finding.fact(logKey, first.replayed.*field);
        }
    };
    addIfDifferent(&ProducerEntry::producerEpoch, "storedEpoch", "logEpoch");
    addIfDifferent(&ProducerEntry::lastSequence, "storedSequence", "logSequence");
    addIfDifferent(&ProducerEntry::lastOffset, "storedLastOffset", "logLastOffset");
    addIfDifferent(&ProducerEntry::currentTxnFirstOffset, "storedOpenOffset", "logOpenOffset");
    addIfDifferent(&ProducerEntry::coordinatorEpoch, "storedCoordinatorEpoch", "logCoordinatorEpoch");
    addIfDifferent(&ProducerEntry::timestamp, "storedTimestamp", "logTimestamp");
    if (first.missing) {
        finding.variant("not-in-snapshot").fact("lastOffset", first.replayed.lastOffset);
    } else if (first.unknown) {
        finding.variant("not-in-log");
    }
    addPlaces(finding, std::move(places));
    context_.report(std::move(finding));
}

void SnapshotWalk::reportStale(const SnapshotFile& file, std::size_t entry, const ProducerEntry& stored,
                               PlaceList places, std::optional<Offset> marker)
{
    FindingDraft finding = snapshotFinding(context_, "psnap-open-txn-stale", Severity::Degraded, file);
    if (marker) {
        finding.variant("ended").fact("markerOffset", *marker);
    } else {
        finding.fact("logStart", context_.partition().logStart().value_or(Offset{0}));
    }
    finding.fact("producerId", stored.producerId).fact("producerEpoch", stored.producerEpoch);
    finding.fact("firstOffset", stored.currentTxnFirstOffset).fact("entry", entry);
    addPlaces(finding, std::move(places));
    context_.report(std::move(finding));
}

void SnapshotWalk::endPartition(std::optional<Offset> end)
{
    if (end) {
        reach(*end, end);
        reportAhead(*end);
    }
    reportNone(end);
    checkDataGone();
}

void SnapshotWalk::reportAhead(Offset end)
{
    for (const SnapshotFile& file : files_) {
        if (file.offset <= end) {
            continue;
        }
        FindingDraft finding = snapshotFinding(context_, "psnap-ahead-of-leo", Severity::Info, file);
        finding.fact("logEnd", end);
        context_.report(std::move(finding));
    }
}

void SnapshotWalk::reportNone(std::optional<Offset> end)
{
    const std::vector<Segment>& segments = context_.partition().segments;
    if (!sawProducer_ || !context_.wasClosed() || segments.empty()) {
        return;
    }
    // After DeleteRecords up to the log end offset, a broker writes no snapshot, and would delete one at startup.
    if (end && context_.partition().logStart() == end) {
        return;
    }
    // From 2.8 on snapshots that belong to no segment go first, but for the newest one at the end of the log.
    const bool any = std::ranges::any_of(files_, [&](const SnapshotFile& file) {
        return context_.partition().segment(file.offset) != nullptr ||
               (&file == &files_.back() && file.offset >= segments.back().base) ||
               !context_.rule(&ReleaseRules::straySnapshotsPruned);
    });
    const bool idle = context_.now() - newestProducer_ >= std::max(expirationMs_, kShortestExpirationMs);
    if (any || (idle && replay_.state().openTransactions().empty())) {
        return;
    }
    const std::string file = segmentFileName(end.value_or(segments.back().base), ".snapshot");
    FindingDraft finding = context_.draft("psnap-none-clean", Severity::Wrong, &segments.back(), file);
    finding.fact("producers", replay_.state().size());
    finding.fact("openTransactions", replay_.state().openTransactions().size());
    // A follower fetches the markers that it lacks, and needs the snapshot to apply them.
    const bool endIsGone = end && isKnownBeyond(context_.partition(), *end) && context_.isReplicated() != true;
    if (endIsGone && !replay_.state().openTransactions().empty()) {
        finding.variant("markers-may-be-lost");
    }
    context_.report(std::move(finding));
}

/// Open at the log end by a snapshot, begun below the log start.
void SnapshotWalk::checkDataGone()
{
    const PartitionDir& partition = context_.partition();
    const bool tiered = context_.gapCauses().tiered == Tri::Yes; // then the log starts before its local segments
    context_.relyOn([tiered](const CheckContext& other) { return (other.gapCauses().tiered == Tri::Yes) == tiered; });
    const Offset logStart = (tiered ? partition.logStartCheckpoint : partition.logStart()).value_or(Offset{0});
    const SnapshotFile* usable = nullptr; // the newest one that can be read
    std::optional<ProducerSnapshot> snapshot;
    for (auto file = files_.rbegin(); file != files_.rend() && !snapshot; ++file) {
        snapshot = readSnapshot(context_, *file);
        usable = &*file;
    }
    if (!snapshot || context_.isMarkedDelete()) {
        return;
    }
    PlaceList places;
    std::size_t first = 0;
    for (std::size_t i = 0; i < snapshot->entries.size(); ++i) {
        const ProducerEntry& stored = snapshot->entries[i];
        if (stored.currentTxnFirstOffset <= kNoTransaction || stored.currentTxnFirstOffset >= logStart) {
            continue;
        }
        const ProducerState::Producer* const producer = replay_.state().find(stored.producerId);
        const bool ended = producer == nullptr ? !replay_.isExact() // may have been
                                               : producer->entry.currentTxnFirstOffset != stored.currentTxnFirstOffset;
        // While it has records in the log or its producer is active, it is an open transaction like any other.
        const ProducerEntry& newest = producer == nullptr ? stored : producer->entry;
        if (ended || newest.lastOffset >= logStart ||
            context_.now() - newest.timestamp < kDefaultTransactionTimeoutMs) {
            continue;
        }
        first = places.empty() ? i : first;
        places.add(snapshotPlace(i, stored.currentTxnFirstOffset));
    }
    if (!places.empty()) {
        reportStale(*usable, first, snapshot->entries[first], std::move(places), std::nullopt);
    }
}

} // namespace core
