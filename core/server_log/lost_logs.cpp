// A broker whose volume is missing logs no error. It creates its partitions again, empty, and runs on. The loss shows
// only across runs, so this file follows each partition through the lines that the reader kept for it (LogMark):
//
// 1. The partition is lost where it is created although an earlier run had it and logged no deletion.
// 2. It has come back if a later start loads it with its old log end offset, or if it fetches from a leader while it is
//    empty and then reaches that offset.
// 3. The partitions that are still lost at the end become one message.

#include "core/server_log/lost_logs.h"

#include <algorithm>
#include <tuple>

#include "core/server_log/match_counter.h"
#include "core/server_log/messages/message_rows.h"

namespace core {

namespace {

/// A mark with the name of the file that it is from.
struct SourcedMark {
    LogMark mark;
    const std::string* source;
};

struct PartitionLoss {
    SourcedMark creation;       // where the partition was created anew
    std::int64_t endBefore = 0; // its log end offset before that; 0 if the log does not show it
    bool wholeLogDir = false;   // that run had loaded no partition at all
    bool refetching = false;    // it began to fetch from a leader while it was empty
};

const BrokerRun& runAt(const LogMoment& at, const std::vector<BrokerRun>& runs)
{
    const auto nextRun = std::ranges::upper_bound(runs, at, {}, &BrokerRun::start);
    return *std::prev(nextRun); // the first run starts before every line
}

/// Follows one partition through the runs. It must get the marks in the order of time.
class PartitionLife {
public:
    void take(const SourcedMark& each, const BrokerRun& run)
    {
        switch (each.mark.kind) {
        case RunEvent::RemovesLog: // it was deleted or reassigned, so its records are no longer expected here
            loss_.reset();
            end_ = 0;
            lastRun_ = nullptr;
            return;
        case RunEvent::CreatesLog:
            takeCreation(each, run);
            break;
        case RunEvent::FetchesFromStart:
            if (loss_ && end_ == 0) {
                loss_->refetching = true;
            }
            break;
        default: // LoadsLog and ShowsLogEnd
            takeLogEnd(each.mark);
            break;
        }
        lastRun_ = &run;
    }

    /// Returns nothing unless the partition is lost now.
    const std::optional<PartitionLoss>& loss() const { return loss_; }
    /// Returns the last log end offset that was logged since the partition was last created.
    std::int64_t end() const { return end_; }
    bool cameBack() const { return cameBack_; }

private:
    void takeCreation(const SourcedMark& creation, const BrokerRun& run)
    {
        const bool existedInEarlierRun = lastRun_ != nullptr && lastRun_ != &run;
        // A partition that was never seen with records counts only if all others vanished too.
        const bool counts = end_ > 0 || run.loadedNone;
        // A broker without a volume loses the partition at every start. The largest loss is reported.
        const bool isLargest = !loss_ || end_ > loss_->endBefore;
        if (existedInEarlierRun && counts && isLargest) {
            loss_ = PartitionLoss{.creation = creation, .endBefore = end_, .wholeLogDir = run.loadedNone};
        }
        end_ = 0;
    }

    void takeLogEnd(const LogMark& mark)
    {
        if (loss_) {
            // The old files are back if a start finds the old end, and the partition had not just grown to that end.
            const bool restored = mark.kind == RunEvent::LoadsLog && mark.end == loss_->endBefore && end_ != mark.end;
            const bool caughtUp = loss_->refetching && mark.end >= loss_->endBefore;
            if (restored || caughtUp) {
                loss_.reset();
                cameBack_ = true;
            }
        }
        end_ = mark.end;
    }

    std::optional<PartitionLoss> loss_;
    std::int64_t end_ = 0;
    bool cameBack_ = false;
    const BrokerRun* lastRun_ = nullptr; // the last one in which the partition existed
};

/// Whether a broker that loaded nothing has created a partition so early that the cluster must have had it before.
bool isCreatedAtStart(const LogMark& mark, const BrokerRun& run)
{
    const bool startedEmptyInOldCluster = run.loadedNone && !run.newMetadata;
    if (mark.kind != RunEvent::CreatesLog || !run.contains(mark.at) || !startedEmptyInOldCluster || !run.ready) {
        return false;
    }
    // A KRaft broker creates what it was assigned before it is ready, and one in ZooKeeper mode right after that.
    constexpr std::int64_t kAtOnceMs = 10'000;
    return mark.at.time < run.ready->time + (run.oldCluster ? kAtOnceMs : 0);
}

/// Returns the marks of each partition from all logs, in the order of time.
std::map<std::string_view, std::vector<SourcedMark>> marksByPartition(const std::vector<const LogDigest*>& logs)
{
    std::map<std::string_view, std::vector<SourcedMark>> partitions;
    for (const LogDigest* log : logs) {
        for (const auto& [dir, marks] : log->marks) {
            for (const LogMark& mark : marks) {
                partitions[dir].push_back({.mark = mark, .source = &log->source});
            }
        }
    }
    for (auto& [dir, marks] : partitions) {
        std::ranges::sort(marks, {}, [](const SourcedMark& each) { return each.mark.at; });
    }
    return partitions;
}

LogQuote quoteOfLoss(std::string_view dir, const PartitionLife& life, const BrokerRun& lastRun)
{
    // A clean shutdown logs where each partition ends. If that is below the old end, producers have not written up to
    // that end, and files that reach it must be the old ones.
    const PartitionLoss& loss = *life.loss();
    const bool stoppedBelowOldEnd = lastRun.shutDown && life.end() < loss.endBefore;
    const LostLog lost{.endOffset = Offset{loss.endBefore}, .canOnlyComeBack = loss.refetching || stoppedBelowOldEnd};
    return {.source = *loss.creation.source,
            .at = loss.creation.mark.at,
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
        return std::tuple(lost.canOnlyComeBack, showedNoRecords, isInternalTopic);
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
    for (const auto& [dir, marks] : marksByPartition(logs)) {
        PartitionLife life;
        for (const SourcedMark& each : marks) {
            life.take(each, runAt(each.mark.at, runs));
            if (isCreatedAtStart(each.mark, runs.back())) {
                found.createdAtStart = std::min(found.createdAtStart.value_or(kEndOfTime), each.mark.at);
            }
        }

        found.cameBack = found.cameBack || life.cameBack();
        if (life.loss()) {
            quotes.push_back(quoteOfLoss(dir, life, runs.back()));
            wholeLogDir = wholeLogDir || life.loss()->wholeLogDir;
        }
    }

    if (!quotes.empty()) {
        found.match = matchOfLosses(std::move(quotes), wholeLogDir ? kRestartedEmpty : kCreatedAnew);
    }
    return found;
}

} // namespace core
