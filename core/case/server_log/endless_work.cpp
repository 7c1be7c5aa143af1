#include "core/case/server_log/endless_work.h"

#include <algorithm>

#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/match_counter.h"

namespace core {

namespace {

constexpr std::size_t kMostPartitionsAtWork = 5'000;

void noteCoordinatorLoad(const std::string& dir, const CoordinatorLoad& load, LogDigest& digest)
{
    auto& loads = digest.coordinatorLoads;
    if (dir.empty()) {
        loads.clear(); // any of them may have ended
    } else if (loads.size() < kMostPartitionsAtWork || loads.contains(dir)) {
        loads[dir] = load;
    }
}

void noteCleanerPass(const LogValues& values, const LogMoment& at, LogDigest& digest)
{
    const std::string& dir = values.place.dir;
    if (dir.empty() || (digest.cleanerPasses.size() == kMostPartitionsAtWork && !digest.cleanerPasses.contains(dir))) {
        return;
    }
    const Offset from = values.place.offset.value_or(Offset{});
    CleanerPasses& latest = digest.cleanerPasses[dir];

    // A pass without dirty offsets only removes tombstones, so the next one rightly begins at the same offset.
    const bool repeatsPass = latest.from == from && latest.to > latest.from;
    if (repeatsPass) {
        latest.passes.last = at;
        ++latest.passes.count;
    } else {
        latest = {.from = from, .passes = {.first = at, .last = at}};
    }
    latest.to = Offset{values.numbers.at(Quantity::LogEndOffset)};
}

/// One partition whose work has not ended.
struct EndlessWork {
    LogQuote line;
    Text conclusion;
};

/// The earliest is quoted, since it can keep the others waiting for its thread.
void concludeEndlessWork(StoryDraft& draft, const LogMessage& message, std::vector<EndlessWork> all)
{
    if (all.empty()) {
        return;
    }
    std::ranges::stable_sort(all, {}, [](const EndlessWork& each) { return each.line.at; });

    const EndlessWork& first = all.front();
    LogMatch match{.message = &message,
                   .count = 1,
                   .firstLine = first.line.at.lineInFile(),
                   .last = first.line,
                   .persists = true,
                   .conclusion = first.conclusion};
    for (const EndlessWork& each : all) {
        addPlaceTo(match, each.line.values.place);
    }
    draft.story.matches.push_back(std::move(match));
}

/// Whether another file of the broker has a later line about this partition's loading.
bool hasLaterLoad(const StoryDraft& draft, const std::string& dir, const LogMoment& at)
{
    return std::ranges::any_of(draft.logs, [&](const LogDigest* log) {
        return log->coordinatorLoads.contains(dir) && log->coordinatorLoads.at(dir).at > at;
    });
}

bool hasLaterPass(const StoryDraft& draft, const std::string& dir, const LogMoment& at)
{
    return std::ranges::any_of(draft.logs, [&](const LogDigest* log) {
        return log->cleanerPasses.contains(dir) && log->cleanerPasses.at(dir).passes.last > at;
    });
}

std::vector<EndlessWork> unfinishedLoadsOf(const StoryDraft& draft, const BrokerRun& run)
{
    constexpr std::int64_t kLongestUsualLoadMs = 30'000;
    std::vector<EndlessWork> found;
    for (const LogDigest* const log : draft.logs) {
        // Only its own file counts, because the end of a load can be in a rotated one that was not sent.
        const LogMoment until = std::min(log->end, run.orderlyStop().value_or(kEndOfTime));
        for (const auto& [dir, load] : log->coordinatorLoads) {
            const std::int64_t lastedMs = until.time - load.at.time;
            const bool isOpen = !load.hasEnded && run.contains(load.at) && !hasLaterLoad(draft, dir, load.at);
            if (isOpen && load.at.time != 0 && lastedMs >= kLongestUsualLoadMs) {
                found.push_back({.line = {.source = log->source, .at = load.at, .values = {.place = {.dir = dir}}},
                                 .conclusion = sentence(TR("The loading of %1 had not finished after %2."),
                                                        {arg::path(dir), durationInSeconds(lastedMs)})});
            }
        }
    }
    return found;
}

std::vector<EndlessWork> repeatedCleaningsOf(const StoryDraft& draft, const BrokerRun& run)
{
    constexpr std::int64_t kFewestPasses = 10; // a truncation or a restart aborts a pass, which is then repeated
    constexpr std::int64_t kStillMs = 3'600'000;
    std::vector<EndlessWork> found;
    for (const LogDigest* const log : draft.logs) {
        for (const auto& [dir, range] : log->cleanerPasses) {
            const LogMoment& last = range.passes.last;
            const bool goesOn = run.contains(last) && last.time + kStillMs >= draft.end.time;
            if (range.passes.count >= kFewestPasses && goesOn && !hasLaterPass(draft, dir, last)) {
                found.push_back({.line = {.source = log->source,
                                          .at = last,
                                          .values = {.place = {.dir = dir, .offset = range.from}}},
                                 .conclusion = sentence(TR("The last %1 passes over %2 all began at offset %3."),
                                                        {arg::count(range.passes.count), arg::path(dir), range.from})});
            }
        }
    }
    return found;
}

} // namespace

void noteBackgroundWork(const EntryMatch& found, const LogMoment& at, LogDigest& digest)
{
    if (found.event == RunEvent::BeginsCleaning) {
        noteCleanerPass(found.eventValues, at, digest);
    } else {
        noteCoordinatorLoad(found.eventValues.place.dir,
                            {.at = at, .hasEnded = found.event == RunEvent::EndsCoordinatorLoad}, digest);
    }
}

void explainEndlessWork(StoryDraft& draft)
{
    // A failure interrupts all work, and each replica of a partition compacts the same offsets.
    const BrokerRun& run = draft.runs.back();
    if (run.firstFailure() || std::ranges::any_of(draft.logs, &LogDigest::mixesBrokers)) {
        return;
    }
    concludeEndlessWork(draft, kCleanerRepeats, repeatedCleaningsOf(draft, run));

    // Whoever chose the lines of an excerpt may have left out the end of a load.
    if (!draft.story.excerpt) {
        concludeEndlessWork(draft, kCoordinatorStuck, unfinishedLoadsOf(draft, run));
    }
}

std::map<std::string, Offset> repeatedCleanerOffsets(const LogStory& story)
{
    std::map<std::string, Offset> offsets;
    const auto match = std::ranges::find(story.matches, &kCleanerRepeats, &LogMatch::message);
    if (match != story.matches.end()) {
        for (const LogPlace& place : match->places) {
            offsets[place.dir] = place.offset.value_or(Offset{});
        }
    }
    return offsets;
}

} // namespace core
