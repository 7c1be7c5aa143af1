// A broker whose volume is missing logs no error. It creates its partitions again, empty, and runs on. The loss shows
// only across runs, so this file follows each partition through the lines that the reader kept for it (PartitionEvent):
//
// 1. The partition is lost where it is created although an earlier run had it and logged no deletion.
// 2. It has come back if a later start loads it with its old log end offset, or if it fetches from a leader while it is
//    empty and then reaches that offset.
// 3. The partitions that are still lost at the end become one message.
//
// An offset of 0 means that the partition was empty or that no line shows its end. The two cannot be told apart. Such a
// partition has come back as soon as it fetches from a leader and shows any end.

#include "core/case/server_log/lost_logs.h"

#include <algorithm>
#include <tuple>

#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/match_counter.h"

namespace core {

namespace {

/// An event with the name of the file that it is from.
struct SourcedEvent {
    PartitionEvent event;
    const std::string* source = nullptr;
};

struct RecreatedPartition {
    SourcedEvent creation;      // where the partition was created anew
    std::int64_t endBefore = 0; // its log end offset before that; 0 if the log does not show it
    bool wholeLogDir = false;   // that run had loaded no partition at all
    bool refetching = false;    // it began to fetch from a leader while it was empty
};

const BrokerRun& runAt(const LogMoment& at, const std::vector<BrokerRun>& runs)
{
    const auto nextRun = std::ranges::upper_bound(runs, at, {}, &BrokerRun::start);
    return *std::prev(nextRun); // the first run starts before every line
}

/// Follows one partition through the runs. It must get the events in the order of time.
class PartitionLife {
public:
    void take(const SourcedEvent& each, const BrokerRun& run)
    {
        if (lastRun_ != nullptr && lastRun_ != &run) {
            endAtShutdown_ = lastRun_->shutDown ? std::optional(end_) : std::nullopt;
        }

        switch (each.event.kind) {
        case RunEvent::RemovesLog: // it was deleted or reassigned, so its records are no longer expected here
            isLost_ = false;
            end_ = 0;
            lastRun_ = nullptr;
            return;
        case RunEvent::CreatesLog:
            takeCreation(each, run);
            break;
        case RunEvent::FetchesFromStart:
            if (isLost_ && end_ == 0) {
                loss_.refetching = true;
            }
            break;
        default: // LoadsLog, TruncatesLog and ShowsLogEnd
            takeLogEnd(each.event);
            break;
        }
        lastRun_ = &run;
    }

    bool isLost() const { return isLost_; }
    /// Only meaningful while the partition is lost.
    const RecreatedPartition& loss() const { return loss_; }
    /// Returns the last log end offset that was logged since the partition was last created.
    std::int64_t end() const { return end_; }
    bool cameBack() const { return cameBack_; }

private:
    void takeCreation(const SourcedEvent& creation, const BrokerRun& run)
    {
        const bool existedInEarlierRun = lastRun_ != nullptr && lastRun_ != &run;
        // A partition that was never seen with records counts only if all others vanished too.
        const bool counts = end_ > 0 || run.startedWithoutPartitions;
        // A broker without a volume loses the partition at every start. The largest loss is reported.
        const bool isLargest = !isLost_ || end_ > loss_.endBefore;
        if (existedInEarlierRun && counts && isLargest) {
            loss_ = RecreatedPartition{
                .creation = creation, .endBefore = end_, .wholeLogDir = run.startedWithoutPartitions};
            isLost_ = true;
        }
        end_ = 0;
    }

    void takeLogEnd(const PartitionEvent& event)
    {
        if (isLost_) {
            // Say the partition ended at offset 100 when it was lost. If a later start loads it with exactly 100,
            // someone has put the old files back, unless the run before had already shown 100: then producers wrote 100
            // new records. Any other end may be new records too. A follower, however, copies the leader's records, and
            // the leader may have got more meanwhile, so any end from 100 on counts.
            // After a crash, only log recovery shows how far the run before had come.
            const std::int64_t endOfRunBefore = endAtShutdown_.value_or(end_);
            const bool restored =
                event.kind == RunEvent::LoadsLog && event.end == loss_.endBefore && endOfRunBefore != event.end;
            const bool caughtUp = loss_.refetching && event.end >= loss_.endBefore;
            if (restored || caughtUp) {
                isLost_ = false;
                cameBack_ = true;
            }
        }
        end_ = event.end;
    }

    // With a std::optional here, GCC 12 warns of uninitialized values that are never read.
    bool isLost_ = false;
    RecreatedPartition loss_ = {};
    std::int64_t end_ = 0;
    std::optional<std::int64_t> endAtShutdown_ = {}; // of the run before, unless that has crashed
    bool cameBack_ = false;
    const BrokerRun* lastRun_ = nullptr; // the last one in which the partition existed
};

/// Whether a broker that loaded nothing has created a partition so early that the cluster must have had it before.
bool isCreatedAtStart(const PartitionEvent& event, const BrokerRun& run)
{
    // `newMetadata` is set if the run found empty metadata or another cluster ID. Having no partitions is normal then.
    const bool startedEmptyInExistingCluster = run.startedWithoutPartitions && !run.newMetadata;
    if (event.kind != RunEvent::CreatesLog || !run.contains(event.at) || !startedEmptyInExistingCluster || !run.ready) {
        return false;
    }
    // A KRaft broker creates what it was assigned before it is ready. One in ZooKeeper mode does so just after that,
    // when a new cluster may be creating its first topics too. So those seconds count only if the broker has logged a
    // controller epoch above 1, which only ZooKeeper mode does, and which shows that the cluster is not new.
    constexpr std::int64_t kAtOnceMs = 10'000;
    return event.at.time < run.ready->time + (run.hasLaterControllerEpoch ? kAtOnceMs : 0);
}

/// Returns the events of each partition from all logs, in the order of time.
std::map<std::string_view, std::vector<SourcedEvent>> eventsByPartition(const std::vector<const LogDigest*>& logs)
{
    std::map<std::string_view, std::vector<SourcedEvent>> partitions;
    for (const LogDigest* log : logs) {
        for (const auto& [dir, events] : log->partitionEvents) {
            for (const PartitionEvent& event : events) {
                partitions[dir].push_back({.event = event, .source = &log->source});
            }
        }
    }
    for (auto& [dir, events] : partitions) {
        std::ranges::sort(events, {}, [](const SourcedEvent& each) { return each.event.at; });
    }
    return partitions;
}

LogQuote quoteOfLoss(std::string_view dir, const PartitionLife& life, const BrokerRun& lastRun)
{
    // The log may end before the partition has come back. The check of the data files (files_on_log.cpp) then withdraws
    // the loss if the files reach the old end, say offset 100. That is only sound if offsets 0 to 99 cannot be new
    // records from producers, which is so in two cases:
    // - The partition was fetching from a leader, so its records are the leader's.
    // - The broker shut down cleanly, which logs each partition's end, at offset 20. So files that reach 100 were put
    //   back afterwards.
    const RecreatedPartition& loss = life.loss();
    const bool stoppedBelowOldEnd = lastRun.shutDown && life.end() < loss.endBefore;
    const LostLog lost{.endOffset = Offset{loss.endBefore},
                       .oldEndProvesReturn = loss.refetching || stoppedBelowOldEnd};
    return {.source = *loss.creation.source,
            .at = loss.creation.event.at,
            .values = {.place = {.dir = std::string(dir)}, .lostLog = lost}};
}

/// The worst losses lead: partitions that may have new records in the place of the old, then those known to have had
/// records, then the user's topics before Kafka's own.
void sortWorstLossFirst(std::vector<LogQuote>& quotes)
{
    std::ranges::stable_sort(quotes, {}, [](const LogQuote& quote) {
        const LostLog& lost = *quote.values.lostLog;
        const bool showedNoRecords = lost.endOffset == Offset{0};
        const bool isInternalTopic = quote.values.place.dir.starts_with("__");
        // Each flag marks the milder case, and false sorts first.
        return std::tuple(lost.oldEndProvesReturn, showedNoRecords, isInternalTopic);
    });
}

LogMatch matchOfLosses(std::vector<LogQuote> quotes, const LogMessage& message)
{
    sortWorstLossFirst(quotes);
    LogMatch match{.message = &message,
                   .count = 1,
                   .firstLine = quotes.front().at.lineInFile(),
                   .morePlaces = quotes.size() > kMostPlacesOfMatch,
                   .last = quotes.front()};
    quotes.resize(std::min(quotes.size(), kMostPlacesOfMatch));
    for (const LogQuote& quote : quotes) {
        match.places.push_back(quote.values.place);
    }
    match.byPartition = std::move(quotes);
    return match;
}

} // namespace

LostLogs lostLogsOf(const std::vector<const LogDigest*>& logs, const std::vector<BrokerRun>& runs)
{
    LostLogs found;
    std::vector<LogQuote> quotes;
    bool wholeLogDir = false;
    for (const auto& [dir, events] : eventsByPartition(logs)) {
        PartitionLife life;
        for (const SourcedEvent& each : events) {
            if (const BrokerRun& run = runAt(each.event.at, runs); !run.ofOtherCluster) {
                life.take(each, run);
            }
            if (isCreatedAtStart(each.event, runs.back())) {
                found.createdAtStart = std::min(found.createdAtStart.value_or(kEndOfTime), each.event.at);
            }
        }

        found.cameBack = found.cameBack || life.cameBack();
        if (life.isLost()) {
            quotes.push_back(quoteOfLoss(dir, life, runs.back()));
            wholeLogDir = wholeLogDir || life.loss().wholeLogDir;
        }
    }

    if (!quotes.empty()) {
        found.match = matchOfLosses(std::move(quotes), wholeLogDir ? kRestartedEmpty : kCreatedAnew);
    }
    return found;
}

} // namespace core
