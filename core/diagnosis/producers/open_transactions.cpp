// An open transaction holds back the last stable offset, and with it all read_committed consumers. Normally its
// coordinator ends it. It hangs if __transaction_state shows that no marker will come to this partition, or if that
// topic tells nothing and the broker has run on for longer than any transaction may last.

#include "core/diagnosis/producers/open_transactions.h"

#include <algorithm>
#include <tuple>

#include "core/case/commands/command_fact.h"
#include "core/case/commands/kafka_commands.h"
#include "core/storage/segment/walk_once.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr std::int64_t kMaxTransactionMs = 900'000; // transaction.max.timeout.ms
constexpr std::int64_t kCoordinatorMs = 300'000;

/// transaction.max.timeout.ms, and five minutes for the coordinator to act.
std::int64_t longestTransaction(const Settings& settings)
{
    const std::int64_t given = givenNumber(settings, {"transaction.max.timeout.ms"}).value_or(0);
    return (given > 0 && given < INT64_MAX / 2 ? given : kMaxTransactionMs) + kCoordinatorMs;
}

OpenTransaction transactionOf(const ProducerReplay& replay, const ProducerState::Producer& producer, TimestampMs now)
{
    const ProducerTrace& trace = replay.trace(producer);
    const TimestampMs begun = trace.openTimestamp.value >= 0 ? trace.openTimestamp : producer.entry.timestamp;
    const bool mayLackMarker = replay.mayLackMarker(producer);
    if (now < trace.dataNotBefore) { // the reference time is not on the broker's clock
        return {producer.entry, begun, producer.entry.timestamp, mayLackMarker};
    }
    return {producer.entry, std::max(begun, trace.openNotBefore),
            std::max(producer.entry.timestamp, trace.dataNotBefore), mayLackMarker};
}

/// The facts are those of the first of `producerIds`, and the others add their places.
FindingDraft describeOpen(const CheckContext& context, const ProducerReplay& replay, const Segment& segment,
                          const std::vector<std::int64_t>& producerIds, std::optional<Offset> end)
{
    // The open transactions are ordered by first offset, and the oldest one sets the last stable offset.
    const Offset stable = replay.state().openTransactions().begin()->first;
    const ProducerState::Producer& producer = *replay.state().find(producerIds.front());
    const ProducerEntry& entry = producer.entry;
    const TimestampMs since = transactionOf(replay, producer, context.now()).begun;
    FindingDraft finding = context.draft("txn-open-hanging", Severity::Degraded, segment);
    PlaceList places;
    for (const std::int64_t producerId : producerIds) {
        const ProducerState::Producer& other = *replay.state().find(producerId);
        const ProducerTrace& at = replay.trace(other);
        places.add({at.openBytes == 0 ? 0 : at.openPos, at.openBytes, other.entry.currentTxnFirstOffset});
    }
    addPlaces(finding, std::move(places));
    finding.fact("producerId", entry.producerId).fact("producerEpoch", entry.producerEpoch);
    finding.fact("firstOffset", entry.currentTxnFirstOffset).fact("lastOffset", entry.lastOffset);
    finding.fact("begun", since).fact("lastBatch", entry.timestamp).fact("now", context.now());
    finding.fact("age", context.now() - since).fact("lastStableOffset", stable);
    if (end) {
        finding.fact("waitingOffsets", *end - stable);
    }
    return finding;
}

/// The command aborts the transaction of the first of `producerIds`, but the advice is about all of them.
void adviseAbort(const CheckContext& context, const ProducerReplay& replay,
                 const std::vector<std::int64_t>& producerIds, FindingDraft& finding)
{
    const auto mayLackMarker = [&](std::int64_t id) { return replay.mayLackMarker(*replay.state().find(id)); };
    if (!context.rule(&ReleaseRules::describesProducers)) {
        finding.variant("no-find-hanging");
    } else if (std::ranges::any_of(producerIds, mayLackMarker)) {
        finding.variant("may-lack-marker");
    }
    if (const std::optional<PartitionDirName>& name = context.partition().name) {
        const ProducerEntry& first = replay.state().find(producerIds.front())->entry;
        // The command depends only on the rule that was asked for above.
        finding.phrase("command", commandFact(abortCommand(*name, first, context.settings().release)));
    }
}

void loadSnapshotOf(const PartitionDir& partition, const Segment& segment, ProducerReplay& replay)
{
    if (!segment.snapshot) {
        return;
    }
    if (const Result<FileContent> file = openFile(partition, segment.snapshot->name)) {
        const Result<ProducerSnapshot> snapshot = readProducerSnapshot(file.value().bytes());
        if (snapshot && snapshot.value().crcValid()) {
            replay.load(snapshot.value());
        }
    }
}

/// Returns false if bytes are corrupt. They may hold any marker, so what was open before them is forgotten.
bool replaySegment(const PartitionDir& partition, const Segment& segment, const RunContext& context,
                   ProducerReplay& replay, OpenTransactions& open, const MarkerSink& ended)
{
    bool intact = true;
    const auto lose = [&] {
        replay.lose();
        intact = false;
    };
    const Result<FileContent> log = openFile(partition, segment.log.name);
    std::uint64_t nextPos = 0; // where the next batch begins unless bytes are skipped
    const auto continueAt = [&](Offset next) {
        const bool beginsLog = next == partition.segments.front().base;
        if (next > open.end && !beginsLog && !replay.state().openTransactions().empty()) {
            replay.gap(next);
        }
        open.end = next;
    };
    continueAt(segment.base);

    const auto take = [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (!batch.crcValid() || static_cast<std::uint64_t>(batch.header.pos.value) != nextPos) {
                lose();
            }
            if (batch.crcValid()) {
                continueAt(batch.header.baseOffset);
                const BatchInBytes located = locateBatch(block, batch.header);
                const ReplayStep step = replay.take(located.bytes, located.header);
                if (step.closed && ended) {
                    ended(segment, batch.header, step);
                }
                if (step.kind == ReplayStep::Kind::UnreadableMarker || step.kind == ReplayStep::Kind::UnknownMarker) {
                    intact = false;
                }
                open.end = batch.header.nextOffset();
                open.newestRecord = std::max(open.newestRecord, batch.header.maxTimestamp);
            }
            nextPos = batch.header.end();
        }
        return true;
    };

    // Log recovery truncates an incomplete tail of the active segment.
    if (!log || !walkLogOnce(log.value(), context, take) || (nextPos != log.value().size() && !segment.isActive())) {
        lose();
    }
    return intact && !replay.isOverLimit();
}

} // namespace

const char* fateName(TransactionFate fate)
{
    switch (fate) {
    case TransactionFate::TimesOut:
        return "times-out";
    case TransactionFate::TwoPhase:
        return "two-phase";
    case TransactionFate::Commits:
        return "commits";
    case TransactionFate::Aborts:
        return "aborts";
    case TransactionFate::Untracked:
        return "untracked";
    case TransactionFate::Unknown:
        break;
    }
    return "unknown";
}

Command abortCommand(const PartitionDirName& name, const ProducerEntry& producer, const Release& release)
{
    if (rulesOf(release).describesProducers) {
        return abortByOffsetCommand(name.topic, name.partition, producer.currentTxnFirstOffset);
    }
    // A producer that has no marker here yet has coordinator epoch -1; 0 fences no coordinator.
    return abortByProducerCommand(name.topic, name.partition, producer.producerId, producer.producerEpoch,
                                  std::max(producer.coordinatorEpoch, 0));
}

bool mayHang(TransactionFate fate, std::int64_t idleMs, const Settings& settings)
{
    return fate == TransactionFate::Untracked ||
           (fate == TransactionFate::Unknown && idleMs > longestTransaction(settings));
}

OpenTransactions findOpenTransactions(const PartitionDir& partition, const RunContext& context, const MarkerSink& ended)
{
    OpenTransactions open;
    ProducerReplay replay;
    for (const Segment& segment : partition.segments) {
        // A snapshot supplies the state from before the first segment, or the state that corrupt bytes have lost.
        if (!replay.isExact() && (open.firstCorrupt || &segment == &partition.segments.front())) {
            loadSnapshotOf(partition, segment, replay);
        }
        if (!replaySegment(partition, segment, context, replay, open, ended)) {
            open.firstCorrupt = open.firstCorrupt.value_or(segment.base);
        }
    }
    for (const auto& [first, producerId] : replay.state().openTransactions()) {
        const ProducerState::Producer* const producer = replay.state().find(producerId);
        if (producer != nullptr && producer->entry.currentTxnFirstOffset == first) {
            open.list.push_back(transactionOf(replay, *producer, open.newestRecord));
        }
    }
    return open;
}

void reportOpenTransactions(CheckContext& context, const ProducerReplay& replay, std::optional<Offset> end)
{
    const PartitionDir& partition = context.partition();
    // Nobody reads a -delete, -stray or -future log, and an abort command would hit the live partition instead.
    if ((partition.name && partition.name->state != PartitionDirState::Live) || context.now().value < 0) {
        return;
    }

    // Transactions share a finding if they begin in the same segment, have the same fate, and agree in whether they
    // hang.
    const std::int64_t timeoutMs = longestTransaction(context.settings());
    std::map<std::tuple<const Segment*, TransactionFate, bool>, std::vector<std::int64_t>> groups;
    for (const auto& [first, producerId] : replay.state().openTransactions()) {
        const ProducerState::Producer* const producer = replay.state().find(producerId);
        const Segment* const segment = partition.segmentOf(first);
        // The snapshot checks report a transaction whose records are gone.
        if (producer == nullptr || segment == nullptr || first < partition.logStart().value_or(Offset{0})) {
            continue;
        }
        const ProducerEntry& entry = producer->entry;
        if (entry.currentTxnFirstOffset != first || entry.timestamp.value < 0) {
            continue;
        }

        const TransactionFate fate =
            partition.name ? context.transactionLog().fateOf(entry, *partition.name) : TransactionFate::Unknown;
        // The fate comes from outside the partition, so a recording of this walk holds only while it stays the same.
        context.relyOn([entry, fate](const CheckContext& other) {
            return !other.partition().name || other.transactionLog().fateOf(entry, *other.partition().name) == fate;
        });

        // A young transaction matters only for the note that the coordinator will abort it after startup. A held lock
        // means that the broker is running.
        const bool willBeAborted = fate == TransactionFate::TimesOut && partition.root->lock != LockState::Held;
        if (context.now() - entry.timestamp <= timeoutMs && !willBeAborted) {
            continue;
        }
        const bool hangs =
            mayHang(fate, context.brokerRanUntil() - transactionOf(replay, *producer, context.now()).lastWrite,
                    context.settings());
        groups[{segment, fate, hangs}].push_back(producerId);
    }

    for (const auto& [key, producerIds] : groups) {
        const auto& [segment, fate, hangs] = key;
        FindingDraft finding = describeOpen(context, replay, *segment, producerIds, end);
        if (hangs) {
            adviseAbort(context, replay, producerIds, finding);
        } else {
            finding.severity = Severity::Info;
            finding.variant("in-progress");
        }
        finding.variant(fateName(fate));
        context.report(std::move(finding));
    }
}

} // namespace core
