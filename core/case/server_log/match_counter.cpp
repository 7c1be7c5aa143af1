// A log can repeat one message millions of times, so no occurrence is stored as such. Each message has one LogMatch,
// with a count, the times as bursts, the partitions that it names, and two quotes: the last one, and the one that ended
// a run. Unknown errors are grouped by their first words and counted in the same way. Every list has a limit, so that
// memory does not grow with the log.
//
// Three terms are used here:
// - A burst is a series of occurrences with less than five seconds between them.
// - A place (LogPlace) is the partition, file and offset that a line names.
// - The `kind` of a match tells apart matches of one message. For a known message it is the word that its pattern reads
//   as {name}, such as a group, and is usually empty. For an unknown error it is kindOfError().
//
// In a log without timestamps every time is 0, so only a start, stop or failure separates bursts, and only a start
// separates failures.

#include "core/case/server_log/match_counter.h"

#include <algorithm>
#include <tuple>

#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/recurrence.h"

namespace core {

namespace {

constexpr std::size_t kMaxQuotedBytes = 2'048;
constexpr std::size_t kMaxErrorKinds = 20;
constexpr std::size_t kMaxBursts = 128;
constexpr std::ptrdiff_t kMaxNamesOfMessage = 32;

/// Returns the match for the message and its {name}, which is created at its first occurrence.
LogMatch& matchForMessage(const EntryMatch& found, std::vector<LogMatch>& matches)
{
    const auto existing = std::ranges::find_if(
        matches, [&](const LogMatch& each) { return each.message == found.message && each.kind == found.values.name; });
    if (existing != matches.end()) {
        return *existing;
    }

    // Make room by dropping the name of this message that has not occurred for the longest time.
    // Its count is not kept, since only one name is reported in the end.
    if (std::ranges::count(matches, found.message, &LogMatch::message) == kMaxNamesOfMessage) {
        const auto dropOrder = [&](const LogMatch& each) {
            const bool isOtherMessage = each.message != found.message;
            return std::tuple(isOtherMessage, each.last.at);
        };
        matches.erase(std::ranges::min_element(matches, {}, dropOrder));
    }
    return matches.emplace_back(LogMatch{.message = found.message, .kind = found.values.name});
}

/// Returns the name of the exception and the first words that have no digit. Offsets, partitions and IDs are thus left
/// out, so that the repeats of an error count as one kind.
std::string kindOfError(const LoggedEntry& entry)
{
    constexpr int kWords = 6;
    constexpr std::size_t kLongestKind = 200;
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };

    const std::string_view cause = entry.cause();
    std::string kind(cause.substr(0, std::min(cause.find(':'), kLongestKind)));
    std::string_view text = entry.message().substr(0, kLongestKind);
    for (int words = 0; words < kWords && !text.empty();) {
        const std::string_view word = text.substr(0, text.find(' '));
        text.remove_prefix(std::min(word.size() + 1, text.size()));
        if (!word.empty() && std::ranges::none_of(word, isDigit)) {
            kind.append(" ").append(word);
            ++words;
        }
    }
    return kind;
}

/// Returns the match for this kind of unknown error, which is created at its first occurrence.
LogMatch& matchForUnknownError(const LoggedEntry& entry, const RunTracker& runs, LogDigest& digest)
{
    std::string kind = kindOfError(entry);
    std::vector<LogMatch>& errors = digest.errors;
    if (const auto existing = std::ranges::find(errors, kind, &LogMatch::kind); existing != errors.end()) {
        return *existing;
    }

    // Make room by dropping the oldest kind. One that ended the current run goes last, since it may be the answer.
    if (errors.size() == kMaxErrorKinds) {
        const auto dropOrder = [&](const LogMatch& each) {
            const bool endedThisRun = each.ending && each.ending->at > runs.lastStart();
            return std::tuple(endedThisRun, each.last.at);
        };
        const auto dropped = std::ranges::min_element(errors, {}, dropOrder);
        digest.otherErrors += dropped->count;
        errors.erase(dropped);
    }
    return errors.emplace_back(LogMatch{.message = &kUnknownError, .kind = std::move(kind)});
}

/// A burst also ends where the broker starts, joins its cluster, becomes ready, begins to stop or fails, because a line
/// of the startup or shutdown is judged differently from one in between. phaseBegan() is the latest such event so far.
void addToBursts(std::vector<LogBurst>& bursts, const LogMoment& at, const RunTracker& runs)
{
    constexpr std::int64_t kPauseMs = 5'000;
    if (!bursts.empty()) {
        LogBurst& latest = bursts.back();
        if (latest.last >= runs.phaseBegan() && at.time - latest.last.time < kPauseMs) {
            latest.last = at;
            ++latest.count;
            return;
        }
    }
    if (bursts.size() == kMaxBursts) {
        bursts.erase(bursts.begin());
    }
    bursts.push_back({.first = at, .last = at});
}

/// Whether the entry is an INFO line that only follows from the error just before it. The error is the better quote.
bool echoesError(const LoggedEntry& entry, const LogQuote& previous)
{
    constexpr std::int64_t kEchoMs = 1'000;
    // Without timestamps, nothing shows that the two lines belong together.
    const bool hasTimestamp = entry.at.time != 0;
    const bool followsAtOnce = hasTimestamp && entry.at.time - previous.at.time < kEchoMs;
    return entry.level == LogLevel::Info && isErrorOrFatal(previous.level) && followsAtOnce;
}

/// Searching an entry for its partition is slow, and a log can consist of INFO lines about rebalances and connections.
/// So an INFO line is not searched if the answer would name no partition for it. The tables have no flag for that, but
/// such a message has two marks:
///   - It lists no finding about the files that could confirm it.
///   - Its impact is unspecific: Problem, or one that leaves the cause to another message.
/// Other impacts are searched even as INFO. "Deleting segment", for example, is useless without its partition.
bool needsPlace(const LogMessage& message, LogLevel level)
{
    const bool answerNamesNoPartition =
        message.findings.empty() && (message.impact == Impact::Problem || leavesCauseOpen(message.impact));
    return level != LogLevel::Info || !answerNamesNoPartition;
}

/// Only the ReplicaManager reads the broker's own files. A fetcher reports what its leader has sent.
bool isFromReplicaManager(const LoggedEntry& entry)
{
    return containsText(entry.text, "[ReplicaManager broker=") || containsText(entry.text, "[Replica Manager on");
}

/// A broker uses only ZooKeeper's client, whose classes are outside this package.
bool isFromZooKeeperServer(const LoggedEntry& entry)
{
    // A search stops at each occurrence of its first letter. So the first test rules out most lines much faster.
    const auto namesPackage = [](std::string_view text) {
        return containsText(text, "zookeeper.server.") && containsText(text, "org.apache.zookeeper.server.");
    };
    return namesPackage(entry.text) || (entry.hasException && namesPackage(entry.frames));
}

/// Overwrites `match.last` in place, which reuses the memory of its strings.
void quoteEntry(LogMatch& match, EntryMatch found, const LoggedEntry& entry)
{
    LogQuote& quote = match.last;
    quote.at = entry.at;
    quote.level = entry.level;
    quote.event = found.event;
    quote.text = entry.message().substr(0, kMaxQuotedBytes);
    quote.cause = entry.cause().substr(0, kMaxQuotedBytes);
    quote.values = std::move(found.values);
    // If the broker failed to read its own file, and the check finds that file intact now, the file overrules the line.
    // That does not hold for corrupt bytes that a leader has sent.
    quote.ofOwnRead = match.message->impact == Impact::Reads && isFromReplicaManager(entry);
    quote.ofZooKeeper = entry.level != LogLevel::Info && isFromZooKeeperServer(entry);
    if (needsPlace(*match.message, entry.level)) {
        completePlace(quote.values.place, *match.message, entry.text);
    }
}

/// A broker logs one failure several times on its way down. The first of those lines is kept, unless a later one adds
/// the exception.
bool replacesEnding(const LoggedEntry& entry, const LogQuote& ending, const RunTracker& runs)
{
    constexpr std::int64_t kOneFailureMs = 60'000;
    const bool isAnotherFailure = ending.at < runs.lastStart() || entry.at.time > ending.at.time + kOneFailureMs;
    const bool addsCause = ending.cause.empty() && entry.hasCause();
    return isAnotherFailure || addsCause;
}

/// Whether a group rebalances because a consumer has joined it, or has left it of its own accord.
bool isOrderlyRebalance(const LogMatch& match, const LoggedEntry& entry)
{
    static const LogMessage* const rebalance = &logMessage("group-rebalances");
    if (match.message != rebalance) {
        return false;
    }

    // Older brokers do not log why a consumer leaves, so only the rate shows one that keeps failing.
    constexpr std::int64_t kFewestOfStorm = 40;
    constexpr std::int64_t kLongestMeanPauseMs = 180'000;
    if (match.count >= kFewestOfStorm &&
        (entry.at.time - match.bursts.front().first.time) / match.count < kLongestMeanPauseMs) {
        return false;
    }
    // A consumer that exceeds max.poll.interval.ms leaves too, and says so.
    return containsText(entry.text, "Adding new member") ||
           (containsText(entry.text, "LeaveGroup") && !containsText(entry.text, "poll timeout"));
}

void countOccurrence(LogMatch& match, EntryMatch found, const LoggedEntry& entry, const RunTracker& runs)
{
    ++match.count;
    if (match.count == 1) {
        match.firstLine = entry.at.lineInFile();
    }
    // Such a line is explained if someone asks, but makes no recurring error.
    if (match.count > 1 && isOrderlyRebalance(match, entry)) {
        return;
    }
    match.over = false; // trackLeaders() may have declared the outage over, but here it is again
    addToBursts(match.bursts, entry.at, runs);
    // An echo is counted, and nothing else is taken from it. As an INFO line it cannot have ended the run.
    if (match.count > 1 && echoesError(entry, match.last)) {
        return;
    }

    quoteEntry(match, std::move(found), entry);
    const LogQuote& quote = match.last;
    if (failsRun(quote.event) && (!match.ending || replacesEnding(entry, *match.ending, runs))) {
        match.ending = quote;
    }

    // Each topic has its own retention, and each log its own end, so these keep a quote for each partition.
    const std::optional<std::size_t> index = addPlaceTo(match, quote.values.place);
    const bool truncatesCommitted = std::string_view(match.message->id) == "truncated-below-high-watermark";
    if (index && (match.message->impact == Impact::Deletion || truncatesCommitted)) {
        match.byPartition.resize(match.places.size());
        match.byPartition[*index] = quote;
    }
}

} // namespace

std::optional<std::size_t> addPlaceTo(LogMatch& match, const LogPlace& place)
{
    // A new place gets the index after the last. If that equals the limit, the list is full.
    const auto index = static_cast<std::size_t>(std::ranges::find(match.places, place) - match.places.begin());
    if (index == kMostPlacesOfMatch) {
        match.morePlaces = true;
        return std::nullopt;
    }
    if (index == match.places.size()) {
        match.places.push_back(place);
    }
    return index;
}

void MatchCounter::countKnown(EntryMatch found, const LoggedEntry& entry, const RunTracker& runs, LogDigest& digest)
{
    trackLeaders(found, digest);
    LogMatch& match = matchForMessage(found, digest.matches);
    countOccurrence(match, std::move(found), entry, runs);
}

void MatchCounter::countUnknown(EntryMatch found, const LoggedEntry& entry, const RunTracker& runs, LogDigest& digest)
{
    countOccurrence(matchForUnknownError(entry, runs, digest), std::move(found), entry, runs);
}

/// A partition that has a leader again is taken out of the message no-leader, which is over when none is left.
void MatchCounter::trackLeaders(const EntryMatch& found, LogDigest& digest)
{
    static const LogMessage* const noLeader = &logMessage("no-leader");
    static const LogMessage* const elected = &logMessage("leader-elected");
    constexpr std::size_t kMaxLeaderless = 20'000;

    const LogPlace& place = found.values.place;
    if (found.message == noLeader) {
        // An empty name stands for the partitions beyond the limit. It stays, so the outage never counts as over.
        // A line that names no partition has the same effect. The patterns of leader-elected all read a partition, so
        // they never erase the empty name.
        leaderless_.insert(leaderless_.size() < kMaxLeaderless ? place.dir : "");
    } else if (found.message == elected && leaderless_.erase(place.dir) > 0) {
        // The match exists, because only a no-leader line puts a partition into `leaderless_`.
        LogMatch& outage = *std::ranges::find(digest.matches, noLeader, &LogMatch::message);
        std::erase(outage.places, place);
        outage.over = leaderless_.empty();
    }
}

void MatchCounter::keepOneNamePerMessage(LogDigest& digest)
{
    constexpr std::int64_t kJustNowMs = 600'000;
    const auto weightOf = [&](const LogMatch& match) {
        const bool goesOn = match.last.at.time + kJustNowMs >= digest.end.time;
        const std::int64_t minutes = recurrenceOf(match.bursts, kWholeLog).minutes;
        return std::tuple(goesOn, minutes, match.count);
    };

    std::vector<LogMatch> kept;
    for (LogMatch& match : digest.matches) {
        // The story merges matches of different files only if their kinds are equal, and must get one for each message.
        match.kind.clear();
        const auto rival = std::ranges::find(kept, match.message, &LogMatch::message);
        if (rival == kept.end()) {
            kept.push_back(std::move(match));
        } else if (weightOf(match) > weightOf(*rival)) {
            *rival = std::move(match);
        }
    }
    digest.matches = std::move(kept);
}

} // namespace core
