// The prediction of a startup ends when the logs are loaded. This file adds notes on what follows within minutes:
// retention deletes expired segments, the coordinator aborts transactions that have timed out, and a malformed
// checkpoint takes the log dir offline. The figures are added up in a StartOutlook, which firstMinutesNotes() puts into
// words.
//
// The case (`subject`) is everything that the user gave, and a peer is another broker of the same cluster in it. A
// PartitionStart is the prediction for one partition, and `dirAfter` its directory's name after startup.

#include "core/diagnosis/incidents/first_minutes.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/base/paragraph.h"
#include "core/base/release_rules.h"
#include "core/broker/cleanup/remote_uploads.h"
#include "core/broker/cleanup/retention.h"
#include "core/diagnosis/check_support/forecast_time.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/storage/internal_topics/transaction_log.h"

namespace core {

namespace {

/// The retention forecast reads the active segment again. If that is larger than this, its time index stands for it.
constexpr std::uint64_t kMostForecastBytes = std::uint64_t{4} << 20;

bool hasTransactionToAbort(const PartitionStart& start, const PartitionDirName& name, TransactionLog& coordinator)
{
    return std::ranges::any_of(start.result->openTransactions, [&](const ProducerEntry& entry) {
        return entry.currentTxnFirstOffset.value >= 0 && coordinator.fateOf(entry, name) == TransactionFate::TimesOut;
    });
}

} // namespace

Tri addRetention(StartOutlook& outlook, PartitionDir partition, const Settings& settings, TimestampMs now,
                 RemoteUploads* uploads, const RunContext& context)
{
    const std::uint64_t logBytes = partition.logBytes();
    if (logBytes == 0) {
        return Tri::No;
    }

    std::optional<ActiveSegmentEnd> active;
    if (partition.segments.back().log.size > kMostForecastBytes) {
        if (const std::optional<TimestampMs> last = glanceSegment(partition, partition.segments.back()).lastTimestamp) {
            active = ActiveSegmentEnd{.maxTimestamp = *last, .nextOffset = glanceLogEnd(partition)};
        } else {
            partition.segments.pop_back();
        }
    }

    RunContext onThisThread = context.withoutProgress();
    onThisThread.threads = 1;
    const auto forecast =
        retentionForecast(partition, settings, now, onThisThread, uploads, active ? &*active : nullptr);
    if (!forecast) {
        return Tri::Unknown;
    }
    outlook.expiredSegments += forecast.value().going;
    outlook.expiredBytes += forecast.value().goingBytes;
    return forecast.value().goingBytes == logBytes && !forecast.value().tiered ? Tri::Yes : Tri::No;
}

std::vector<Text> firstMinutesNotes(const StartOutlook& outlook)
{
    std::vector<Text> notes;
    if (outlook.expiredSegments > 0) {
        notes.push_back({{TR_N("Soon after startup, retention deletes at least %n segments (%1), unless the "
                               "broker has other retention settings."),
                          "Soon after startup, retention deletes at least %n segment (%1), unless the broker has other "
                          "retention settings."},
                         {arg::fileSize(outlook.expiredBytes)},
                         static_cast<std::int64_t>(outlook.expiredSegments)});
    }
    if (outlook.timedOutTransactions > 0) {
        constexpr Sentence kInPartitions{
            TR_N("After startup, the coordinator aborts open transactions in %n partitions once "
                 "they have timed out."),
            "After startup, the coordinator aborts open transactions in %n partition once they have timed out."};
        constexpr Sentence kInReplicas{TR("After startup, the coordinator aborts the open transactions "
                                          "of %1 replicas once they have timed out.")};
        const auto count = static_cast<std::int64_t>(outlook.timedOutTransactions);
        // The count is added up over the brokers, so one partition can be in it several times.
        const bool mayRepeat = outlook.brokers > 1 && count > 1;
        notes.push_back(mayRepeat ? Text{kInReplicas, {arg::count(count)}} : Text{kInPartitions, {}, count});
    }
    return notes;
}

FirstMinutes predictFirstMinutes(const Case& subject, std::size_t index, const std::shared_ptr<const Directory>& logDir,
                                 const StartPrediction& prediction, TimestampMs today, const RunContext& context)
{
    const auto root = readRoot(*logDir);
    if (!root || prediction.failure) {
        return {};
    }

    const Broker& broker = subject.brokerOf(index);
    std::vector<std::shared_ptr<const Directory>> logDirs = subject.contextOf(index).otherLogDirs;
    logDirs.push_back(logDir);
    // A coordinator can be on any broker.
    std::ranges::copy(subject.directoriesOf(broker.peerLogDirs), std::back_inserter(logDirs));
    TransactionLog coordinator(logDirs, broker.cluster.get(), context);
    RemoteUploads uploads(logDirs);

    // A broker that was copied while it ran has gone on applying retention by itself.
    const bool startsToday = !broker.timeGiven && !broker.wasRunning();
    StartOutlook outlook;
    std::set<std::string> emptied;
    std::set<std::string> unknown;
    for (const PartitionStart& start : prediction.partitions) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(start.dirAfter);
        if (!start.result || !name || name->state != PartitionDirState::Live || context.stopRequested()) {
            continue;
        }
        outlook.timedOutTransactions += hasTransactionToAbort(start, *name, coordinator) ? 1U : 0U;
        // The forecast reads the files as they are now, which does not hold for a log that startup truncates.
        const bool loses = std::ranges::any_of(start.lost, [](const LostRange& lost) { return lost.to > lost.from; });
        if (loses) {
            continue;
        }
        Tri isEmptied = Tri::Unknown;
        if (const auto partition = glancePartition(logDir, start.dir, root.value())) {
            const TimestampMs ownTime = forecastTimeOf(broker, partition.value(), context);
            const TimestampMs now = startsToday ? std::max(ownTime, today) : ownTime;
            isEmptied = addRetention(outlook, partition.value(), start.settings, now, &uploads, context);
        }
        if (isEmptied != Tri::No) {
            (isEmptied == Tri::Yes ? emptied : unknown).insert(start.dirAfter);
        }
    }

    std::vector<Text> notes = firstMinutesNotes(outlook);
    if (!emptied.empty()) {
        const Text whole =
            sentence(TR("That includes all records of %1. If you still need them, export them before the start."),
                     {partitionDirsPhrase(emptied)});
        notes.front() = followedBy(notes.front(), whole);
    }
    if (!unknown.empty()) {
        notes.push_back(sentence(TR("Retention may delete records of %1 soon after startup. That could "
                                    "not be predicted, because a file cannot be read."),
                                 {partitionDirsPhrase(unknown)}));
    }

    // The broker reads these two checkpoints only after it has loaded the logs, so the prediction does not meet them.
    for (const auto& [file, checkpoint] : {std::pair(kHighWatermarkFile, &root.value()->highWatermarks),
                                           std::pair(kCleanerPointFile, &root.value()->cleanerPoints)}) {
        if (checkpoint->fault && rulesOf(prediction.release).ioTakesDirOffline) {
            notes.push_back(
                sentence(TR("%2 is malformed at line %1."), {arg::number(checkpoint->fault->line), arg::name(file)}));
            notes.push_back(sentence(TR(
                "The log directory goes offline when the broker first reads the file, after it has loaded the logs.")));
        }
    }

    StartOutlook routine;
    routine.timedOutTransactions = outlook.timedOutTransactions;
    return {.notes = std::move(notes), .routine = firstMinutesNotes(routine)};
}

} // namespace core
