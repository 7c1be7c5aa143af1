#include "core/health/producers/open_transactions.h"

#include <charconv>
#include <tuple>

#include "core/base/escape.h"
#include "core/health/frame/index_findings.h"
#include "core/payload/transaction_log.h"

namespace core {

namespace {

constexpr std::int64_t kMaxTransactionMs = 900'000; // transaction.max.timeout.ms
constexpr std::int64_t kCoordinatorMs = 300'000;
constexpr Release kDescribeProducersSince{3, 0, 0, 0}; // KIP-664: find-hanging and --start-offset need that request

/// transaction.max.timeout.ms, and five minutes for the coordinator to act.
std::int64_t longestTransaction(const CheckContext& context)
{
    std::int64_t most = kMaxTransactionMs;
    const auto given = context.settings().given.find("transaction.max.timeout.ms");
    if (given != context.settings().given.end()) {
        const std::string& text = given->second;
        std::int64_t value = 0;
        const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), value);
        if (fault == std::errc() && end == text.data() + text.size() && value > 0 && value < INT64_MAX / 2) {
            most = value;
        }
    }
    return most + kCoordinatorMs;
}

Finding describeOpen(const CheckContext& context, const ProducerReplay& replay, const Segment& segment,
                     const std::vector<std::int64_t>& producerIds, std::optional<Offset> end)
{
    const Offset stable = replay.state().openTransactions().begin()->first;
    const ProducerState::Producer& producer = *replay.state().find(producerIds.front());
    const ProducerEntry& entry = producer.entry;
    const ProducerTrace& trace = replay.trace(producer);
    const TimestampMs since = trace.openTimestamp.value >= 0 ? trace.openTimestamp : entry.timestamp;
    const TextArg first = arg::offset(entry.currentTxnFirstOffset.value);
    Finding finding = context.make("txn-open-hanging", Severity::Degraded, &segment, segment.log.name);
    PlaceList places;
    for (const std::int64_t producerId : producerIds) {
        const ProducerState::Producer& other = *replay.state().find(producerId);
        const ProducerTrace& at = replay.trace(other);
        places.add({at.openBytes == 0 ? 0 : at.openPos, at.openBytes, other.entry.currentTxnFirstOffset});
    }
    finding.sentence = {
        {CORE_TEXT_N("core", "%n producers left transactions open, the first is producer %1 (epoch %2), for %3; "
                             "read_committed consumers stop at offset %4."),
         "Producer %1 (epoch %2) left a transaction open for %3; read_committed consumers stop at offset %4."},
        {arg::number(entry.producerId), arg::number(entry.producerEpoch), arg::duration(context.now() - since),
         arg::offset(stable.value)},
        static_cast<std::int64_t>(places.count)};
    addPlaces(finding, std::move(places));
    addEvidence(finding, CORE_TEXT("core", "Producer id"), "producerId", arg::number(entry.producerId));
    addEvidence(finding, CORE_TEXT("core", "Producer epoch"), "producerEpoch", arg::number(entry.producerEpoch));
    addEvidence(finding, CORE_TEXT("core", "First offset of the transaction"), "firstOffset", first);
    addEvidence(finding, CORE_TEXT("core", "Last offset of the transaction"), "lastOffset",
                arg::offset(entry.lastOffset.value));
    addEvidence(finding, CORE_TEXT("core", "Begun at"), "begun", arg::time(since.value));
    addEvidence(finding, CORE_TEXT("core", "Last batch at"), "lastBatch", arg::time(entry.timestamp.value));
    addEvidence(finding, CORE_TEXT("core", "Reference time"), "now", arg::time(context.now().value));
    addEvidence(finding, CORE_TEXT("core", "Last stable offset"), "lastStableOffset", arg::offset(stable.value));
    if (end) {
        addEvidence(finding, CORE_TEXT("core", "Offsets that wait behind it"), "waitingOffsets",
                    arg::count(*end - stable));
    }
    return finding;
}

const char* coordinatorAction(TransactionFate fate)
{
    switch (fate) {
    case TransactionFate::TimesOut:
        return CORE_TEXT("core", "The transaction is Ongoing in __transaction_state. A running coordinator aborts it "
                                 "by itself once it has timed out, also after a restart.");
    case TransactionFate::TwoPhase:
        return CORE_TEXT("core", "This is a two-phase commit, which never times out. Its external transaction manager "
                                 "commits or aborts it; do not abort it by hand.");
    case TransactionFate::Commits:
        return CORE_TEXT("core", "The transaction is PrepareCommit in __transaction_state. The coordinator writes the "
                                 "COMMIT marker once the partition is online; do not abort it.");
    case TransactionFate::Aborts:
        return CORE_TEXT("core", "The transaction is PrepareAbort in __transaction_state. The coordinator writes the "
                                 "ABORT marker once the partition is online.");
    case TransactionFate::Untracked:
        return CORE_TEXT("core", "__transaction_state on this broker has no open transaction of this producer for this "
                                 "partition, so the coordinator will not send a marker.");
    case TransactionFate::Unknown:
        break;
    }
    return CORE_TEXT("core", "It is not known whether the coordinator will end this transaction: its current state "
                             "could not be read from __transaction_state here.");
}

std::string abortCommand(const PartitionDirName& name, const ProducerEntry& producer, const Release& release)
{
    const std::string command = "kafka-transactions.sh --bootstrap-server HOST:PORT abort --topic " +
                                escapeName(name.topic) + " --partition " + std::to_string(name.partition);
    if (release >= kDescribeProducersSince) {
        return command + " --start-offset " + std::to_string(producer.currentTxnFirstOffset.value);
    }
    // A producer that has no marker here yet has coordinator epoch -1; 0 fences no coordinator.
    return command + " --producer-id " + std::to_string(producer.producerId) + " --producer-epoch " +
           std::to_string(producer.producerEpoch) + " --coordinator-epoch " +
           std::to_string(std::max(producer.coordinatorEpoch, 0));
}

void adviseAbort(const CheckContext& context, const ProducerEntry& producer, Finding& finding)
{
    if (context.release() < kDescribeProducersSince) {
        finding.repair.how =
            sentence(CORE_TEXT("core", "Abort it only if it is also open on the running leader and __transaction_state "
                                       "no longer tracks it. Use kafka-transactions.sh from Kafka 3.0 or later. "
                                       "Aborting discards its records, even if the producer committed them."));
    }
    if (const std::optional<PartitionDirName>& name = context.partition().name) {
        addEvidence(finding, CORE_TEXT("core", "Command"), "command",
                    arg::words(abortCommand(*name, producer, context.release())));
    }
}

void adviseWaiting(TransactionFate fate, Finding& finding)
{
    finding.severity = Severity::Info;
    finding.cause =
        sentence(CORE_TEXT("core", "The transaction was in progress when the broker stopped or the files were read."));
    if (fate == TransactionFate::Unknown) {
        finding.repair = {RepairVerb::None,
                          false,
                          sentence(CORE_TEXT("core", "Do not abort it yet: nothing shows that a broker ran past its "
                                                     "timeout. Check again with the cluster running.")),
                          {}};
    } else {
        markNormal(finding, finding.broker);
    }
}

} // namespace

void reportOpenTransactions(CheckContext& context, const ProducerReplay& replay, std::optional<Offset> end)
{
    const PartitionDir& partition = context.partition();
    // Nobody reads a -delete, -stray or -future log, and an abort command would hit the live partition instead.
    if ((partition.name && partition.name->state != PartitionDirState::Live) || context.now().value < 0) {
        return;
    }
    const std::int64_t timeoutMs = longestTransaction(context);
    std::map<std::tuple<const Segment*, TransactionFate, bool>, std::vector<std::int64_t>> groups;
    for (const auto& [first, producerId] : replay.state().openTransactions()) {
        const ProducerState::Producer* const producer = replay.state().find(producerId);
        const Segment* const segment = partition.segmentOf(first);
        // The snapshot checks report a transaction whose records are gone.
        if (producer == nullptr || segment == nullptr || first < partition.logStart().value_or(Offset{0})) {
            continue;
        }
        const ProducerEntry& entry = producer->entry;
        if (entry.currentTxnFirstOffset != first || entry.timestamp.value < 0 ||
            context.now() - entry.timestamp <= timeoutMs) {
            continue;
        }
        const TransactionFate fate =
            partition.name ? context.transactionLog().fateOf(entry, *partition.name) : TransactionFate::Unknown;
        const bool overdue = context.brokerRanUntil() - entry.timestamp > timeoutMs;
        const bool hangs = fate == TransactionFate::Untracked || (fate == TransactionFate::Unknown && overdue);
        groups[{segment, fate, hangs}].push_back(producerId);
    }
    for (const auto& [key, producerIds] : groups) {
        const auto& [segment, fate, hangs] = key;
        Finding finding = describeOpen(context, replay, *segment, producerIds, end);
        finding.broker = sentence(coordinatorAction(fate));
        const ProducerEntry& first = replay.state().find(producerIds.front())->entry;
        if (hangs) {
            adviseAbort(context, first, finding);
        } else {
            finding.sentence = sentence(CORE_TEXT("core", "Producer %1 (epoch %2) has an open transaction from offset "
                                                          "%3; read_committed consumers wait until it ends."),
                                        {arg::number(first.producerId), arg::number(first.producerEpoch),
                                         arg::offset(first.currentTxnFirstOffset.value)});
            adviseWaiting(fate, finding);
        }
        context.report(std::move(finding));
    }
}

} // namespace core
