#include "core/server_log/lost_logs.h"

#include <algorithm>
#include <tuple>

#include "core/server_log/messages/message_rows.h"

namespace core {

namespace {

struct SourcedMark {
    LogMark mark;
    const std::string* source;
};

struct LostLog {
    SourcedMark creation;
    std::int64_t end = 0;
    bool wholeLogDir = false;
    bool follows = false; // it began to fetch from a leader while it was empty
};

/// Follows one partition through the runs.
class PartitionLife {
public:
    explicit PartitionLife(const std::vector<BrokerRun>& runs)
        : runs_(runs)
    {
    }

    void take(const SourcedMark& each)
    {
        const LogMark& mark = each.mark;
        const BrokerRun& run = *(std::ranges::upper_bound(runs_, mark.at, {}, &BrokerRun::start) - 1);
        if (mark.kind == RunEvent::RemovesLog) {
            isLost = false;
            lastRun_ = nullptr;
            end = 0;
            return;
        }
        if (mark.kind == RunEvent::CreatesLog) {
            // A partition that was never seen with records counts only if all others vanished too.
            if (lastRun_ != nullptr && lastRun_ != &run && (end > 0 || run.loadedNone) && (!isLost || end > lost.end)) {
                lost = LostLog{each, end, run.loadedNone};
                isLost = true;
            }
            end = 0;
        } else if (mark.kind == RunEvent::FetchesFromStart) {
            if (isLost && end == 0) {
                lost.follows = true;
            }
        } else {
            const bool restored = isLost && mark.kind == RunEvent::LoadsLog && mark.end == lost.end && end != mark.end;
            if (restored || (isLost && lost.follows && mark.end >= lost.end)) {
                isLost = false;
                cameBack = true;
            }
            end = mark.end;
        }
        lastRun_ = &run;
    }

    bool isLost = false;
    LostLog lost = {};
    std::int64_t end = 0;
    bool cameBack = false;

private:
    const std::vector<BrokerRun>& runs_;
    const BrokerRun* lastRun_ = nullptr; // in which it existed
};

/// A KRaft broker creates what it was assigned before it is ready, and one in ZooKeeper mode right after that.
bool isCreatedAtStart(const LogMark& mark, const BrokerRun& run)
{
    constexpr std::int64_t kAtOnceMs = 10'000;
    return mark.kind == RunEvent::CreatesLog && run.loadedNone && run.ready && !run.newMetadata &&
           run.contains(mark.at) && mark.at.time < run.ready->time + (run.oldCluster ? kAtOnceMs : 0);
}

/// Those that cannot come back lead, and among them the user's topics that had records.
LogMatch matchOfLost(std::vector<LogQuote> quotes, bool wholeLogDir)
{
    constexpr std::size_t kMostLostLogs = 50;
    std::ranges::stable_sort(quotes, {}, [](const LogQuote& quote) {
        return std::tuple(canOnlyComeBack(quote), lostEndOf(quote) == Offset{0},
                          quote.values.place.dir.starts_with("__"));
    });
    LogMatch match{.message = wholeLogDir ? &kRestartedEmpty : &kCreatedAnew,
                   .count = 1,
                   .firstLine = quotes.front().at.lineInFile(),
                   .morePlaces = quotes.size() > kMostLostLogs,
                   .last = quotes.front()};
    quotes.resize(std::min(quotes.size(), kMostLostLogs));
    for (const LogQuote& quote : quotes) {
        match.places.push_back(quote.values.place);
    }
    match.byPartition = std::move(quotes);
    return match;
}

} // namespace

LostLogs lostLogsOf(const std::vector<const LogDigest*>& logs, const std::vector<BrokerRun>& runs)
{
    std::map<std::string_view, std::vector<SourcedMark>> partitions;
    for (const LogDigest* log : logs) {
        for (const auto& [dir, marks] : log->marks) {
            for (const LogMark& mark : marks) {
                partitions[dir].push_back({mark, &log->source});
            }
        }
    }
    LostLogs found;
    std::vector<LogQuote> quotes;
    bool wholeLogDir = false;
    for (auto& [dir, marks] : partitions) {
        std::ranges::sort(marks, {}, [](const SourcedMark& each) { return each.mark.at; });
        PartitionLife life(runs);
        for (const SourcedMark& each : marks) {
            life.take(each);
            if (isCreatedAtStart(each.mark, runs.back())) {
                found.createdAtStart = std::min(found.createdAtStart.value_or(kEndOfTime), each.mark.at);
            }
        }
        found.cameBack = found.cameBack || life.cameBack;
        if (const LostLog& lost = life.lost; life.isLost) {
            // A clean shutdown logs where each partition ends.
            const bool comesBack = lost.follows || (runs.back().shutDown && life.end < lost.end);
            quotes.push_back(
                {.source = *lost.creation.source,
                 .at = lost.creation.mark.at,
                 .values = {.place = {.dir = std::string(dir)}, .numbers = {lost.end, comesBack ? 1 : 0}}});
            wholeLogDir = wholeLogDir || lost.wholeLogDir;
        }
    }
    if (!quotes.empty()) {
        found.match = matchOfLost(std::move(quotes), wholeLogDir);
    }
    return found;
}

} // namespace core
