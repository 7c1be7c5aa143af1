#include "core/server_log/log_story.h"

#include <algorithm>
#include <array>
#include <set>
#include <tuple>

#include "core/server_log/lost_logs.h"
#include "core/server_log/messages/message_rows.h"
#include "core/server_log/standing.h"

namespace core {

namespace {

/// Of two messages about one fault, the first names it better.
constexpr auto kExactAndGeneral = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"certificate-expired", "follower-not-authenticated"},
    {"certificate-expired", "tls-handshake-failed"},
    {"follower-not-authenticated", "tls-handshake-failed"},
    {"follower-not-authenticated", "authentication-failed"},
    {"scram-between-controllers", "authentication-failed"},
    {"group-too-large", "group-not-stored"},
    {"disk-full", "mapped-file-fault"},
    {"request-exhausts-memory", "out-of-memory"},
});

void mergeInto(LogMatch& all, const LogMatch& more)
{
    constexpr std::size_t kMostPlacesOfStory = 50;
    const bool sameLines = all.last.at.time == more.last.at.time && all.last.at.time != 0;
    all.count = sameLines ? std::max(all.count, more.count) : all.count + more.count;
    if (more.last.at > all.last.at) {
        all.last = more.last;
        all.over = more.over;
    }
    mergeBursts(all.bursts, more.bursts);
    if (more.ending && (!all.ending || more.ending->at > all.ending->at)) {
        all.ending = more.ending;
    }
    for (std::size_t i = 0; i < more.places.size(); ++i) {
        const auto at = static_cast<std::size_t>(std::ranges::find(all.places, more.places[i]) - all.places.begin());
        if (at == kMostPlacesOfStory) {
            all.morePlaces = true;
            continue;
        }
        if (at == all.places.size()) {
            all.places.push_back(more.places[i]);
        }
        if (!more.byPartition.empty()) {
            all.byPartition.resize(all.places.size());
            all.byPartition[at] = more.byPartition[i];
        }
    }
    all.morePlaces = all.morePlaces || more.morePlaces;
}

class StoryTeller {
public:
    explicit StoryTeller(std::vector<const LogDigest*> logs)
        : logs_(std::move(logs))
    {
        std::ranges::stable_sort(logs_, {}, [](const LogDigest* log) { return log->end.time; });
        std::vector<LogDigest::Event> events;
        LogMoment printedAt;
        LogMoment releaseAt;
        for (const LogDigest* log : logs_) {
            add(*log);
            events.insert(events.end(), log->events.begin(), log->events.end());
            if (!log->printed.empty() && log->printedAt >= printedAt) {
                story_.printed = log->printed;
                printedAt = log->printedAt;
            }
            if (log->release && log->ofBroker && log->releaseAt >= releaseAt) {
                story_.release = log->release;
                releaseAt = log->releaseAt;
            }
        }
        runs_ = runsOf(std::move(events));
        if (runs_.back().start > releaseAt && runs_.back().failedInStartup) { // as after an upgrade
            story_.release.reset();
        }
    }

    void describeTo(ClusterCourse& cluster) const { cluster.add(runs_, story_.matches); }

    LogStory tell(const ClusterCourse& cluster) &&
    {
        judge(cluster);
        listRuns();
        const auto unknown = std::ranges::find_if(story_.matches, [](const LogMatch& match) {
            return match.message == &kUnknownError && match.course.empty();
        });
        if (otherErrors_ > 0 && unknown != story_.matches.end()) {
            unknown->course = sentence(CORE_TEXT("core", "Earlier ERROR lines of other kinds that are not listed: %1."),
                                       {arg::count(otherErrors_)});
        }
        // A signal is worth a word only if nothing else ended the last run.
        const bool failed = std::ranges::any_of(
            story_.matches, [](const LogMatch& match) { return match.standing < Standing::Current; });
        std::erase_if(story_.matches, [&, stop = &logMessage("stopped-by-signal")](const LogMatch& match) {
            return match.message == stop && (failed || match.standing == Standing::Past);
        });
        std::ranges::stable_sort(story_.matches, {},
                                 [](const LogMatch& match) { return std::min(match.standing, Standing::Current); });
        return std::move(story_);
    }

private:
    void listRuns()
    {
        using End = LoggedRun::End;
        std::int64_t first = end_.time;
        for (const LogMatch& match : story_.matches) {
            first = match.last.at.time > 0 ? std::min(first, match.last.at.time) : first;
        }
        for (const BrokerRun& run : runs_) {
            const bool isLast = &run == &runs_.back();
            const std::int64_t to = run.failed.value_or(run.signal.value_or(std::min(run.next, end_))).time;
            const std::int64_t from = run.booted ? run.start.time : std::min(first, to);
            const End end = run.failed              ? End::Failed
                            : run.shutDown          ? End::ShutDown
                            : !isLast && run.booted ? End::Killed
                                                    : End::Unknown;
            if (from > 0 && from <= to && !run.isOnlyTool() && (run.booted || isLast || from < to || run.signal)) {
                story_.runs.push_back({from, to, run.booted, end});
            }
        }
    }

    void add(const LogDigest& log)
    {
        constexpr std::size_t kMostMatchesOfStory = 200;
        story_.nodeId = log.nodeId ? log.nodeId : story_.nodeId;
        story_.ofBroker = story_.ofBroker || log.ofBroker;
        for (const auto& [topic, settings] : log.topics) {
            story_.topics[topic] = settings;
        }
        for (const LogDigest::Event& event : log.events) { // a migration ends with KRaft
            story_.usesZooKeeper = event.kind == RunEvent::StartingServer ||
                                   (story_.usesZooKeeper && event.kind != RunEvent::StartingBroker);
        }
        otherErrors_ += log.otherErrors;
        end_ = std::max(end_, log.end);
        std::vector<LogMatch>& all = story_.matches;
        for (const std::vector<LogMatch>* const list : {&log.matches, &log.errors}) {
            for (const LogMatch& match : *list) {
                const auto known = std::ranges::find_if(all, [&](const LogMatch& each) {
                    return each.message == match.message && each.kind == match.kind;
                });
                if (known != all.end()) {
                    mergeInto(*known, match);
                    continue;
                }
                const auto oldest = std::ranges::find(all, &kUnknownError, &LogMatch::message);
                if (all.size() >= kMostMatchesOfStory && oldest != all.end()) {
                    otherErrors_ += oldest->count;
                    all.erase(oldest);
                }
                all.push_back(match);
            }
        }
    }

    /// The message with which the run failed at `failure`; null if the log has none.
    LogMatch* causeOf(const BrokerRun& run, const LogMoment& failure)
    {
        constexpr std::int64_t kNearMs = 120'000;
        enum Rank { Known, Unknown, Nearby, Wrapped, Bare, Unrelated };
        LogMatch* best = nullptr;
        std::pair<Rank, LogMoment> bestKey{Unrelated, {}};
        for (LogMatch& match : story_.matches) {
            const Impact impact = match.message->impact;
            const LogQuote& last = match.last;
            std::pair<Rank, LogMoment> key{Unrelated, {}};
            if (match.ending && run.contains(match.ending->at)) {
                const bool bare = match.ending->cause.empty();
                // Startup reports a cancelled wait as an exception of its own, so the earliest failure counts.
                const bool follows = match.ending->at > failure && hasKnownEnding(run, match.ending->at);
                const Rank ofUnknown = bare || follows ? Bare : Unknown;
                const Rank ofKnown = impact < Impact::Wrapper ? Known : Wrapped;
                key = {match.message == &kUnknownError ? ofUnknown : ofKnown, match.ending->at};
            } else if (run.contains(last.at) && match.message->course != Course::Transient &&
                       (last.at.time == 0 || last.at.time + kNearMs >= failure.time) &&
                       ((impact == Impact::Problem && last.level >= LogLevel::None) ||
                        (impact == Impact::Startup && !run.ready))) {
                key = {Nearby, last.at};
            }
            if (key < bestKey) {
                best = &match;
                bestKey = key;
            }
        }
        if (best != nullptr && bestKey.first != Nearby) {
            best->last = *best->ending;
        }
        return best;
    }

    bool hasKnownEnding(const BrokerRun& run, const LogMoment& before) const
    {
        return std::ranges::any_of(story_.matches, [&](const LogMatch& match) {
            return match.message != &kUnknownError && match.ending && run.contains(match.ending->at) &&
                   match.ending->at < before;
        });
    }

    void conclude(const LogMessage& message, const LogMoment& at, Standing standing, Text course)
    {
        const auto log = std::ranges::find_if(logs_, [&](const LogDigest* each) {
            return std::ranges::count(each->events, at, &LogDigest::Event::at) > 0;
        });
        story_.matches.push_back(
            LogMatch{.message = &message,
                     .count = 1,
                     .firstLine = at.lineInFile(),
                     .last = {.source = (log == logs_.end() ? logs_.back() : *log)->source, .at = at},
                     .standing = standing,
                     .course = std::move(course)});
    }

    /// How many of the runs up to and including `last` are alike, without one in between that is not.
    template <class Predicate>
    std::int64_t streakUpTo(std::size_t last, Predicate isAlike) const
    {
        const auto from = runs_.rend() - static_cast<std::ptrdiff_t>(last) - 1;
        return std::find_if_not(from, runs_.rend(), isAlike) - from;
    }

    /// What the last start was still waiting for when its log ended.
    LogMatch* obstacleOf(const BrokerRun& run)
    {
        constexpr std::int64_t kStillMs = 30'000;
        constexpr std::int64_t kRepeats = 5;
        constexpr std::int64_t kUsualStartMs = 10'000; // in which the nodes of a cluster find each other
        const std::int64_t end = run.signal ? run.signal->time : std::min(run.next, end_).time;
        const auto rank = [](const LogMatch& match) { return std::ranges::find(logMessages(), match.message); };
        LogMatch* best = nullptr;
        for (LogMatch& match : story_.matches) {
            const std::int64_t last = match.last.at.time;
            const bool lasts =
                match.message->course == Course::Transient
                    ? recurrenceOf(match.bursts, {.from = run.start}).lastedMs() >= kStillMs
                    : match.message->impact != Impact::Waiting || last == 0 || last >= run.start.time + kUsualStartMs;
            if (delaysStart(*match.message) && match.count >= kRepeats && match.last.at >= run.start && lasts &&
                last + kStillMs >= end && (best == nullptr || rank(match) < rank(*best))) {
                best = &match;
            }
        }
        return run.stage == RunEvent::LoadingLogs ? nullptr : best;
    }

    LogMatch* mostExactOf(LogMatch* general)
    {
        constexpr std::int64_t kSameFaultMs = 3'600'000;
        for (LogMatch& match : story_.matches) {
            const std::pair<std::string_view, std::string_view> rule(match.message->id, general->message->id);
            if (std::ranges::count(kExactAndGeneral, rule) > 0 &&
                match.last.at.time + kSameFaultMs >= general->last.at.time) {
                general->standing = Standing::Past;
                return &match;
            }
        }
        return general;
    }

    void preferExactMessages()
    {
        for (const auto& rule : kExactAndGeneral) {
            if (std::ranges::any_of(story_.matches, [&](const LogMatch& match) {
                    return match.message->id == rule.first && match.standing == Standing::Current;
                })) {
                demote({&logMessage(rule.second)});
            }
        }
    }

    /// Beside their cause, these are only notes.
    void demote(std::initializer_list<const LogMessage*> messages)
    {
        for (LogMatch& match : story_.matches) {
            if (match.standing == Standing::Current && std::ranges::count(messages, match.message) > 0) {
                match.standing = Standing::Past;
            }
        }
    }

    bool lacksVoters(const BrokerRun& run, const LogMatch& obstacle, Standing standing)
    {
        if (!run.noVoters || !run.controller || run.ready || obstacle.message->impact != Impact::Waiting) {
            return false;
        }
        conclude(kVotersMissing, *run.noVoters, standing,
                 sentence(CORE_TEXT("core", "The controller started with an empty set of voters.")));
        return true;
    }

    void judgeFailure(std::size_t index)
    {
        const BrokerRun& run = runs_[index];
        LogMatch* cause = causeOf(run, run.dirFailed ? *run.dirFailed : *run.failed);
        if (cause == nullptr) {
            return;
        }
        cause = mostExactOf(cause);
        if (lacksVoters(run, *cause, Standing::EndedStart)) {
            return;
        }
        const LogQuote& quote = cause->last;
        if (cause->message == &kUnknownError && quote.event == RunEvent::StartFailed && quote.cause.empty() &&
            quote.text.find(':') == std::string::npos && quote.text.find("Exception") == std::string::npos) {
            cause->message = &kCauseMissing;
        } else if (cause->message != &kUnknownError && cause->message->impact < Impact::Wrapper) {
            demote({&kUnknownError});
        }
        cause->standing = !run.failed           ? Standing::TookDirOffline
                          : run.failedInStartup ? Standing::EndedStart
                                                : Standing::EndedRun;
        if (const std::int64_t failures =
                streakUpTo(index, [](const BrokerRun& each) { return each.failed.has_value(); });
            failures > 1) {
            cause->course = sentence(CORE_TEXT("core", "The last %1 runs all failed."), {arg::count(failures)});
        }
    }

    void judgeUnfinishedStart(std::size_t index)
    {
        const BrokerRun& run = runs_[index];
        const std::int64_t starts = streakUpTo(index, [](const BrokerRun& each) { return each.isStarting(); });
        const bool loading = run.stage == RunEvent::LoadingLogs;
        if (LogMatch* const obstacle = obstacleOf(run)) {
            obstacle->standing = Standing::Past;
            if (!lacksVoters(run, *obstacle, Standing::DelaysStart)) {
                obstacle->standing = Standing::DelaysStart;
            }
        } else if (run.signal && (starts > 1 || loading)) {
            conclude(
                loading ? kKilledInRecovery : kKilledInStartup, *run.signal, Standing::EndedStart,
                sentence(
                    starts > 1
                        ? CORE_TEXT("core", "The broker was stopped from outside during %1 startups in a row. The last "
                                            "one got SIGTERM or SIGINT after %2, without an error.")
                        : CORE_TEXT("core", "The broker got SIGTERM or SIGINT %2 into its startup, without an error."),
                    {arg::count(starts), arg::duration((run.signal->time - run.start.time) / 1000 * 1000)}));
        } else if (!run.signal) {
            conclude(
                loading ? kKilledInRecovery : kKilledInStartup, run.next, Standing::EndedStart,
                sentence(CORE_TEXT("core", "The broker starts again here, but logged no error or signal before that. "
                                           "It was probably killed with SIGKILL, for example by a memory limit.")));
        }
    }

    /// The last run became ready.
    void judgeEarlierRuns()
    {
        const auto isKilled = [](const BrokerRun& run) { return run.ready && !run.failed && !run.shutDown; };
        const auto earlier = std::find_if(runs_.rbegin() + 1, runs_.rend(), [](const BrokerRun& run) {
            return run.ready || (run.failed && !run.failedInStartup);
        });
        if (earlier == runs_.rend()) {
            return;
        }
        if (earlier->failed) {
            if (LogMatch* const cause = causeOf(*earlier, earlier->dirFailed.value_or(*earlier->failed))) {
                const std::size_t index = static_cast<std::size_t>(runs_.rend() - earlier) - 1;
                const auto hasFailed = [](const BrokerRun& run) { return run.ready && run.failed; };
                if (streakUpTo(index, hasFailed) > 1) {
                    cause->standing = Standing::EndedEarlierRun;
                } else {
                    cause->course = sentence(CORE_TEXT("core", "This ended an earlier run."));
                }
            }
        } else if (isKilled(*earlier)) {
            const std::int64_t kills = std::count_if(runs_.begin(), runs_.end() - 1, isKilled);
            const Standing standing = kills > 1 ? Standing::Current : Standing::Past;
            if (earlier->stopsWithoutZooKeeper) {
                return conclude(kShutdownWithoutZooKeeper, *earlier->stopsWithoutZooKeeper, standing,
                                sentence(CORE_TEXT("core", "The previous run never finished its shutdown.")));
            }
            conclude(kKilledWhileRunning, earlier->next, standing,
                     sentence(earlier->signal ? CORE_TEXT("core", "The previous run got a signal, but did not finish "
                                                                  "its shutdown. Runs without a clean end: %1.")
                              : earlier->stopping
                                  ? CORE_TEXT("core", "The previous run began to shut down, but did "
                                                      "not finish. Runs without a clean end: %1.")
                                  : CORE_TEXT("core", "The previous run ends without an error or a signal. "
                                                      "Runs without a clean end: %1."),
                              {arg::count(kills)}));
        }
    }

    void judgeHangingShutdown(const BrokerRun& run)
    {
        constexpr std::int64_t kLongMs = 60'000;
        if (const std::optional<LogMoment>& since = run.stopsWithoutZooKeeper; since && run.ready && !run.shutDown) {
            conclude(kShutdownWithoutZooKeeper, *since,
                     end_.time - since->time >= kLongMs ? Standing::Current : Standing::Past,
                     sentence(CORE_TEXT("core", "The log ends during the shutdown.")));
        }
    }

    void judgeRunningRecovery(const BrokerRun& run)
    {
        constexpr std::int64_t kLongMs = 60'000;
        if (run.isStarting() && run.stage == RunEvent::LoadingLogs && end_.time - run.start.time >= kLongMs) {
            conclude(kStillRecovering, run.start, Standing::Past,
                     sentence(CORE_TEXT("core", "The log ends %1 after the start."),
                              {arg::duration((end_.time - run.start.time) / 1000 * 1000)}));
        }
    }

    /// A person restarts a broker a few times too, but not after the same time in each run.
    void judgeRepeatedStops()
    {
        constexpr std::int64_t kShortestMs = 30'000;
        constexpr std::int64_t kLongestMs = 3'600'000;
        constexpr std::int64_t kFewestStops = 3;
        const std::size_t last = runs_.size() - (runs_.back().signal || runs_.size() == 1 ? 1 : 2);
        std::int64_t shortest = kLongestMs;
        std::int64_t longest = 0;
        const std::int64_t stops = streakUpTo(last, [&](const BrokerRun& run) {
            if (!run.booted || !run.ready || !run.signal) {
                return false;
            }
            const std::int64_t lasted = run.signal->time - run.start.time;
            if (lasted < kShortestMs || std::min(run.next, end_).time - run.start.time > kLongestMs) {
                return false;
            }
            shortest = std::min(shortest, lasted);
            longest = std::max(longest, lasted);
            return true;
        });
        if (stops >= kFewestStops) {
            const LogMoment at = *runs_[last].signal;
            const bool goesOn =
                stops > kFewestStops && 2 * longest <= 3 * shortest && end_.time - at.time <= 2 * longest;
            conclude(kStoppedRepeatedly, at, goesOn ? Standing::Current : Standing::Past,
                     sentence(CORE_TEXT("core",
                                        "The broker got SIGTERM or SIGINT within %2 of starting, %1 times in a row."),
                              {arg::count(stops), arg::duration(longest / 1000 * 1000)}));
        }
    }

    void judgeEmptyStart()
    {
        const BrokerRun& last = runs_.back();
        const std::optional<LogMoment>& empty = last.loadedNothing;
        story_.startedEmpty = empty.has_value();
        const bool deleted = std::ranges::any_of(story_.matches, [](const LogMatch& match) {
            return match.message->impact == Impact::Deletion && match.message->detail == nullptr &&
                   !match.last.values.place.dir.empty();
        });
        const auto leaderless = std::ranges::find_if(story_.matches, [](const LogMatch& match) {
            return match.message->impact == Impact::Unavailable && match.standing == Standing::Current &&
                   !match.last.values.place.dir.empty();
        });
        constexpr std::int32_t kFirstGeneratedId = 1001;
        const auto configured = story_.printed.find("broker.id");
        const bool loadedNone = empty || (last.booted && last.ready && !last.loadedLogs);
        LostLogs lost = lostLogsOf(logs_, runs_);
        if (loadedNone && leaderless != story_.matches.end() && story_.nodeId > kFirstGeneratedId &&
            configured != story_.printed.end() && configured->second == "-1") {
            leaderless->message = &kNewBrokerId;
            leaderless->course =
                sentence(CORE_TEXT("core", "It loaded no partition and got the ID %1."), {arg::number(*story_.nodeId)});
        } else if (lost.match) {
            story_.matches.push_back(*std::move(lost.match));
        } else if (empty && !deleted && !lost.cameBack &&
                   std::any_of(runs_.begin(), runs_.end() - 1, [](const BrokerRun& run) { return run.hasLogs; })) {
            conclude(kRestartedEmpty, *empty, Standing::Current, {});
        } else if (lost.createdAtStart && !lost.cameBack) {
            conclude(kCreatedAtStart, *lost.createdAtStart, Standing::Current, {});
        } else if (last.newLogDir && last.ready && !last.hasLogs) {
            conclude(kStartedEmpty, *last.newLogDir, Standing::Current, {});
        }
    }

    void judgeNewMetadata()
    {
        const BrokerRun& run = runs_.back();
        if (run.newMetadata && run.loadedLogs) {
            demote({&logMessage("stray-partition"), &logMessage("topic-id-mismatch")});
            conclude(kMetadataLost, *run.newMetadata, Standing::Current, {});
        }
    }

    void judge(const ClusterCourse& cluster)
    {
        // A start that has only just begun says nothing yet.
        std::size_t index = runs_.size() - 1;
        if (const BrokerRun& last = runs_.back();
            index > 0 && last.isStarting() && !last.signal && !last.dirFailed && obstacleOf(last) == nullptr) {
            const BrokerRun& before = runs_[index - 1];
            index -= before.failed || before.isStarting() ? 1U : 0U;
        }
        const BrokerRun& run = runs_[index];
        story_.excerpt =
            std::ranges::none_of(runs_, [](const BrokerRun& each) { return each.ready.has_value(); }) &&
            std::ranges::all_of(logs_, [](const LogDigest* log) { return log->end.line <= kLongestExcerpt; });
        const StandingJudge standings(run, end_, story_, cluster);
        for (LogMatch& match : story_.matches) {
            standings.judge(match);
        }
        preferExactMessages();
        if (run.failed || run.dirFailed) {
            judgeFailure(index);
        } else if (run.isStarting() && (run.signal || index + 1 < runs_.size() || obstacleOf(run) != nullptr)) {
            judgeUnfinishedStart(index);
        } else {
            judgeEarlierRuns();
            judgeRepeatedStops();
            judgeRunningRecovery(run);
            judgeHangingShutdown(run);
        }
        judgeEmptyStart();
        judgeNewMetadata();
    }

    std::vector<const LogDigest*> logs_;
    std::vector<BrokerRun> runs_;
    LogMoment end_;
    std::int64_t otherErrors_ = 0; // unknown ERROR lines that are not among the matches
    LogStory story_;
};

constexpr std::string_view kLoggedKey = "logged";

TextArg loggedWords(std::string words)
{
    return {.kind = TextArg::Kind::Words, .text = std::move(words), .key = kLoggedKey};
}

std::string_view folderOfSource(std::string_view source)
{
    return source.substr(0, source.rfind('/') + 1);
}

} // namespace

std::vector<LogStory> storiesOf(const std::vector<LogDigest>& logs)
{
    struct Part {
        const LogDigest* log;
        std::string_view container; // empty unless its file has several
    };
    std::vector<Part> parts;
    for (const LogDigest& log : logs) {
        parts.push_back({&log, log.others.empty() ? std::string_view() : log.container});
        for (const LogDigest& other : log.others) {
            parts.push_back({&other, other.container});
        }
    }
    std::map<std::string_view, std::set<std::int32_t>> nodesOfFolders;
    for (const auto& [log, container] : parts) {
        if (log->nodeId) {
            nodesOfFolders[folderOfSource(log->source)].insert(*log->nodeId);
        }
    }
    using Key = std::tuple<std::int32_t, std::string_view, std::string_view>; // node, place, container
    std::map<Key, std::vector<const LogDigest*>> groups;
    for (const auto& [log, container] : parts) {
        const std::set<std::int32_t>& nodes = nodesOfFolders[folderOfSource(log->source)];
        if (log->nodeId || (nodes.size() == 1 && log->ofBroker && container.empty())) {
            groups[{log->nodeId ? *log->nodeId : *nodes.begin(), {}, {}}].push_back(log);
        } else {
            groups[{INT32_MAX, log->ofBroker ? folderOfSource(log->source) : log->source, container}].push_back(log);
        }
    }
    const bool hasBroker = std::ranges::any_of(parts, [](const Part& each) { return each.log->ofBroker; });
    std::map<Key, StoryTeller> tellers;
    ClusterCourse cluster;
    for (auto& [key, group] : groups) {
        tellers.emplace(key, std::move(group)).first->second.describeTo(cluster);
    }
    std::vector<LogStory> stories;
    for (auto& [key, teller] : tellers) {
        LogStory story = std::move(teller).tell(cluster);
        story.container = std::get<2>(key);
        if (hasBroker && !story.ofBroker && !story.container.empty()) { // a database or a web server beside Kafka
            std::erase_if(story.matches, [](const LogMatch& match) {
                return match.message->impact == Impact::Fallback || match.standing == Standing::Past;
            });
            if (story.matches.empty()) {
                continue;
            }
        }
        stories.push_back(std::move(story));
    }
    return stories;
}

std::vector<LogMatch> scanPastedText(std::string_view text, bool withUnknown)
{
    MessageScanner scanner;
    scanner.feed(text);
    const LogDigest log = scanner.finish();
    std::vector<LogMatch> matches = StoryTeller({&log}).tell({}).matches;
    const auto isUnknown = [](const LogMatch& match) { return match.message == &kUnknownError; };
    if (!withUnknown || std::ranges::all_of(matches, isUnknown)) {
        std::erase_if(matches, isUnknown);
    }
    return matches;
}

Text sentenceOf(const LogQuote& quote)
{
    constexpr std::size_t kUpToSeconds = 19;
    Text where = sentence(quote.at.time == 0 ? CORE_TEXT("core", "%1, line %2") : CORE_TEXT("core", "%1, line %2 (%3)"),
                          {arg::path(quote.source), arg::number(quote.at.lineInFile()),
                           arg::name(englishTime(quote.at.time).substr(0, kUpToSeconds))});
    if (quote.text.empty()) {
        return sentence(CORE_TEXT("core", "See %1."), {arg::text(std::move(where))});
    }
    // A long cause says enough by itself.
    constexpr std::size_t kMostQuotedChars = 170;
    if (quote.cause.empty() ||
        (quote.text.size() + quote.cause.size() > kMostQuotedChars && quote.cause.size() > kMostQuotedChars / 3)) {
        return sentence(CORE_TEXT("core", "%1: \"%2\"."),
                        {arg::text(std::move(where)), loggedWords(quote.cause.empty() ? quote.text : quote.cause)});
    }
    return sentence(CORE_TEXT("core", "%1: \"%2\", caused by \"%3\"."),
                    {arg::text(std::move(where)), loggedWords(quote.text), loggedWords(quote.cause)});
}

std::vector<std::string> quotesIn(const Text& text)
{
    std::vector<std::string> quotes;
    for (TextArg& each : text.args.list()) {
        if (each.key == kLoggedKey) {
            quotes.push_back(std::move(each.text));
        } else if (each.nested != nullptr) {
            std::ranges::move(quotesIn(*each.nested), std::back_inserter(quotes));
        }
    }
    return quotes;
}

Text detailOf(const LogMatch& match, const LogQuote& quote)
{
    const Text detail = match.message->detail != nullptr ? match.message->detail(quote.values) : Text();
    if (detail.empty() || match.course.empty()) {
        return detail.empty() ? match.course : detail;
    }
    return sentence(CORE_TEXT("core", "%1 %2"), {arg::text(detail), arg::text(match.course)});
}

} // namespace core
