// A digest does not keep the lines of its log, so a pasted line is recognised by what is kept:
//   - With a timestamp, it must lie in a burst of a match with the same message or the same first line. The second test
//     is for a stack trace that was cut short, which can change the message.
//   - Without one, the message and the partition must agree, or the words must.
//   - A line that has lost its exception or its neighbours gets a vaguer message than in the whole log. It is then
//     recognised by its time or its partition.
//
// The lines that are found leave the excerpt. What is left, such as a client's error, is read as a log of its own.

#include "core/case/server_log/excerpts.h"

#include <algorithm>
#include <array>

#include "core/base/clock.h"
#include "core/case/log_messages/log_words.h"
#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

using Original = Excerpts::Original;

/// The times in a digest never decrease, so a line that was logged out of order has a later one in the whole log.
constexpr std::int64_t kOutOfOrderMs = 1'000;

std::string_view fileNameOfLog(const LogDigest& log)
{
    return std::string_view(log.source).substr(log.source.rfind('/') + 1);
}

/// Whether Kafka or the JVM has named the file. Such a file is a whole log, however short it is.
bool hasNameOfWholeLog(const LogDigest& log)
{
    static constexpr auto kStems =
        std::to_array<std::string_view>({"server.log", "controller.log", "state-change.log", "log-cleaner.log",
                                         "kafkaServer", "kafka-authorizer.log", "kafka-request.log", "hs_err_pid"});
    const std::string_view name = fileNameOfLog(log);
    const bool isLogInFolder = !log.searched.empty() && (containsText(name, ".log") || name.ends_with(".out"));
    return isLogInFolder ||
           std::ranges::any_of(kStems, [name](std::string_view stem) { return name.starts_with(stem); });
}

bool isShortLog(const LogDigest& log)
{
    return log.end.line <= kLongestExcerpt;
}

/// Whether a person has probably chosen these lines, although no longer log shows where they are from.
bool looksPasted(const LogDigest& log)
{
    const bool becomesReady = std::ranges::count(log.events, RunEvent::Ready, &LogDigest::Event::kind) > 0;
    return isShortLog(log) && !hasNameOfWholeLog(log) && !becomesReady;
}

bool spansTime(const LogDigest& log, std::int64_t time)
{
    return log.firstTime != 0 && log.firstTime <= time + kOutOfOrderMs && time <= log.end.time;
}

/// Whether the file shows a start at a time when `longer` has none. It is then the log of another process.
bool hasStartOfItsOwn(const LogDigest& file, const LogDigest& longer)
{
    return std::ranges::any_of(file.events, [&longer](const LogDigest::Event& start) {
        const auto isSameStart = [&start](const LogDigest::Event& each) {
            return each.kind == start.kind && each.at.time == start.at.time;
        };
        // The events of a log with several brokers in it have no starts.
        const bool startsAreKept = !longer.mixesBrokers && spansTime(longer, start.at.time);
        return beginsRun(start.kind) && startsAreKept && std::ranges::none_of(longer.events, isSameStart);
    });
}

bool mayBeExcerptOf(const LogDigest& file, const LogDigest& longer)
{
    const bool isOfOtherNode = file.nodeId && longer.nodeId && file.nodeId != longer.nodeId;
    if (longer.end.line <= file.end.line || isOfOtherNode || hasStartOfItsOwn(file, longer)) {
        return false;
    }
    // An excerpt can be saved under the name of its log. But the short logs of several hosts have one name too.
    const bool keptItsName =
        file.searched.empty() && file.end.time != 0 && fileNameOfLog(file) == fileNameOfLog(longer);
    return !hasNameOfWholeLog(file) || keptItsName;
}

/// Only the last line of a match is kept, so the offsets and partitions in it need not be those of the pasted one.
std::string wordsWithoutNumbers(std::string text)
{
    std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
    return text;
}

bool haveSameFirstLine(const LogQuote& a, const LogQuote& b)
{
    return !a.text.empty() && wordsWithoutNumbers(a.text) == wordsWithoutNumbers(b.text);
}

/// Whether the pasted text is the exception of the logged line, without that line.
bool isStackTraceOf(const LogQuote& pasted, const LogQuote& logged)
{
    // Long quotes are shortened in different places, so only their beginnings can be compared.
    constexpr std::size_t kComparedChars = 80;
    const std::string exception = logged.cause.substr(0, std::min(logged.cause.find("..."), kComparedChars));
    const bool hasOwnWords = containsText(exception, ": ");
    const bool isBareTrace = pasted.level == LogLevel::None;
    if (!isBareTrace || exception.empty()) {
        return false;
    }
    if (hasOwnWords) {
        return containsText(pasted.text, exception) || pasted.cause.starts_with(exception);
    }

    // The name of a class says little, so the pasted exception must have no words either. Log4j 2 prints them as null.
    const std::string& innermost = pasted.cause.empty() ? pasted.text : pasted.cause;
    return innermost.ends_with(exception) || innermost.ends_with(exception + ": null");
}

/// Whether the pasted text is the first line or the stack trace of the logged entry.
bool isPartOfEntry(const LogQuote& pasted, const LogQuote& logged, bool hasTimes)
{
    // A line such as "Exiting Kafka due to fatal exception" has many causes. Without a time, only its cause tells.
    const bool mayHaveSameCause = hasTimes || pasted.cause.empty();
    return (haveSameFirstLine(pasted, logged) && mayHaveSameCause) || isStackTraceOf(pasted, logged);
}

bool wasLoggedAt(const Original& original, std::int64_t time)
{
    const std::vector<LogBurst>& bursts = original.match->bursts;
    std::int64_t linesInBursts = 0;
    for (const LogBurst& burst : bursts) {
        if (burst.first.time <= time + kOutOfOrderMs && time <= burst.last.time) {
            return true;
        }
        linesInBursts += burst.count;
    }

    // Only the latest bursts are kept.
    const bool lacksOldBursts = !bursts.empty() && linesInBursts < original.match->count;
    return lacksOldBursts && time < bursts.front().first.time && spansTime(*original.log, time);
}

/// A log viewer shows the line in the reader's time zone, which differs by whole quarters of an hour.
bool isSameLineInOtherZone(const LogQuote& pasted, const LogQuote& logged)
{
    constexpr std::int64_t kQuarterHourMs = 900'000;
    const std::int64_t shiftMs = std::abs(pasted.at.time - logged.at.time);
    return pasted.text == logged.text && shiftMs < kMsPerDay && shiftMs % kQuarterHourMs == 0;
}

bool namesKnownPartition(const LogQuote& pasted, const LogMatch& match)
{
    const LogPlace& named = pasted.values.place;
    const auto fits = [&named](const LogPlace& place) {
        const bool isOtherOffset = named.offset && place.offset && named.offset != place.offset;
        const bool isOtherSegment = named.segment && place.segment && named.segment != place.segment;
        return (named.dir.empty() || named.dir == place.dir) && !isOtherOffset && !isOtherSegment;
    };
    return match.morePlaces || std::ranges::any_of(match.places, fits);
}

/// A partition that has got a leader again is no longer among the places of no-leader (match_counter.h).
bool namesPartitionElectedSince(const LogMatch& pasted, const LogDigest& log)
{
    const auto elected = std::ranges::find(log.matches, &logMessage("leader-elected"), &LogMatch::message);
    return pasted.message == &logMessage("no-leader") && elected != log.matches.end() &&
           namesKnownPartition(pasted.last, *elected);
}

/// Whether a vague line without a time reports what the match explains, in the same partition.
bool isVagueFormOf(const LogMatch& pasted, const LogMatch& match)
{
    const LogQuote& line = pasted.last;
    if (!line.cause.empty() || line.values.place.dir.empty() || !namesKnownPartition(line, match)) {
        return false;
    }
    // Only the line before it shows that a partition "marked as failed" awaits its leader (message_in_context.h).
    if (line.text.ends_with(" marked as failed")) {
        return match.message == &logMessage("leader-changed");
    }
    // "Error while appending records to orders-0" leaves it to its exception to say why the log directory failed.
    return pasted.message == &logMessage("log-directory-offline") && match.ending;
}

/// How sure it is that a match of a longer log has the pasted line, from the least to the most.
enum class Likeness : std::uint8_t { None, SameCircumstances, SameMoment, SameWords, SameMessage, SameLine };

Likeness likenessOf(const LogMatch& pasted, const LogDigest& excerpt, const Original& original)
{
    const LogMatch& match = *original.match;
    const LogQuote& line = pasted.last;
    const bool hasTimes = line.at.time != 0 && original.log->end.time != 0;
    if (hasTimes && !wasLoggedAt(original, line.at.time) && !isSameLineInOtherZone(line, match.last)) {
        return Likeness::None;
    }

    if (pasted.message == match.message && pasted.kind == match.kind) {
        if (line.text == match.last.text && line.cause == match.last.cause) {
            return Likeness::SameLine;
        }
        const bool hasSamePlace = namesKnownPartition(line, match) || namesPartitionElectedSince(pasted, *original.log);
        return hasTimes || hasSamePlace ? Likeness::SameMessage : Likeness::None;
    }

    if (isPartOfEntry(line, match.last, hasTimes) || (match.ending && isPartOfEntry(line, *match.ending, hasTimes))) {
        return Likeness::SameWords;
    }

    // What is left is a vague line, to which the lines around it have given another message in the whole log.
    if (!isCatchAll(pasted.message->impact)) {
        return Likeness::None;
    }
    if (!hasTimes) {
        return isVagueFormOf(pasted, match) ? Likeness::SameCircumstances : Likeness::None;
    }
    const auto isAtBorder = [&line](const LogBurst& burst) {
        return burst.first.time == line.at.time || burst.last.time == line.at.time;
    };
    const bool isAtSameMoment = line.level == match.last.level && std::ranges::any_of(match.bursts, isAtBorder);
    const bool isPassingWarning = line.level == LogLevel::Warn && match.message->runEffect == RunEffect::Transient;
    if (isAtSameMoment || isPassingWarning) {
        return Likeness::SameMoment;
    }

    // One exception, such as that of a full disk, follows many different first lines within a burst.
    const bool comesWithException = !match.last.cause.empty() || match.ending;
    const bool hasLostItsException = excerpt.ofBroker && line.cause.empty() && comesWithException;
    return hasLostItsException ? Likeness::SameCircumstances : Likeness::None;
}

/// Of several brokers that have logged the line, the one that did so last is taken.
std::optional<Original> originalOf(const LogMatch& pasted, const LogDigest& excerpt,
                                   const std::vector<const LogDigest*>& longerLogs)
{
    std::optional<Original> best;
    Likeness bestLikeness = Likeness::None;
    for (const LogDigest* const log : longerLogs) {
        for (const std::vector<LogMatch>* const matches : {&log->matches, &log->errors}) {
            for (const LogMatch& match : *matches) {
                const Original candidate{.log = log, .match = &match};
                const Likeness likeness = likenessOf(pasted, excerpt, candidate);
                const bool isLater = best && likeness == bestLikeness && match.last.at > best->match->last.at;
                if (likeness > bestLikeness || isLater) {
                    best = candidate;
                    bestLikeness = likeness;
                }
            }
        }
    }
    return best;
}

/// Whether the longer log has probably had the line too, and not kept it. That happens to unknown warnings, to all but
/// the latest kinds of unknown errors, and to all but one of the groups or topics that a message is logged for.
bool wasLeftOutOf(const LogMatch& pasted, const LogDigest& longer)
{
    if (!spansTime(longer, pasted.last.at.time)) {
        return false;
    }
    if (pasted.message == &kUnknownError) {
        return pasted.last.level == LogLevel::Warn || longer.otherErrors > 0;
    }
    return !pasted.last.values.name.empty() &&
           std::ranges::count(longer.matches, pasted.message, &LogMatch::message) > 0;
}

/// Whether a file without any message lies within the longer log, and so adds nothing to it.
bool liesWithin(const LogDigest& file, const LogDigest& longer)
{
    const bool addsSettings = !file.printed.empty() && longer.printed.empty();
    return file.ofBroker && spansTime(longer, file.firstTime) && spansTime(longer, file.end.time) && !addsSettings;
}

/// The starts and failures of the lines that have left an excerpt would make it look like a run of its own.
void keepOnlyEventsOfMatches(LogDigest& log)
{
    std::erase_if(log.events, [&log](const LogDigest::Event& event) {
        const auto endedThere = [&event](const LogMatch& match) {
            return match.ending && match.ending->at == event.at;
        };
        return std::ranges::none_of(log.matches, endedThere) && std::ranges::none_of(log.errors, endedThere);
    });
}

std::vector<const LogDigest*> logsThatMayContain(const LogDigest& file, const std::vector<LogDigest>& files)
{
    std::vector<const LogDigest*> logs;
    for (const LogDigest& each : files) {
        logs.push_back(&each);
        for (const LogDigest& other : each.others) {
            logs.push_back(&other);
        }
    }
    std::erase_if(logs, [&file](const LogDigest* log) { return !mayBeExcerptOf(file, *log); });
    return logs;
}

} // namespace

Excerpts::Excerpts(const std::vector<LogDigest>& files)
{
    for (const LogDigest& file : files) {
        // A file with several logs in it is the output of a tool, and a log that a search has found is whole.
        const bool isWholeLog = !file.others.empty() || (!file.searched.empty() && hasNameOfWholeLog(file));
        if (!isWholeLog) {
            compareWithLongerLogs(file, logsThatMayContain(file, files));
        }
    }
}

void Excerpts::compareWithLongerLogs(const LogDigest& file, const std::vector<const LogDigest*>& longerLogs)
{
    if (longerLogs.empty() && !looksPasted(file)) {
        return;
    }

    std::vector<Original> originals;
    const auto isInLongerLog = [&](const LogMatch& match) {
        if (const std::optional<Original> original = originalOf(match, file, longerLogs)) {
            originals.push_back(*original);
            return true;
        }
        return std::ranges::any_of(longerLogs, [&match](const LogDigest* log) { return wasLeftOutOf(match, *log); });
    };
    LogDigest rest = file;
    const std::size_t found = std::erase_if(rest.matches, isInLongerLog) + std::erase_if(rest.errors, isInLongerLog);

    const auto containsFile = [&file](const LogDigest* log) { return liesWithin(file, *log); };
    const bool hasNothingLeft = rest.matches.empty() && rest.errors.empty();
    if (hasNothingLeft && (found > 0 || std::ranges::any_of(longerLogs, containsFile))) {
        remainders_.emplace(&file, std::nullopt);
    } else if (looksPasted(file)) {
        if (found > 0) {
            keepOnlyEventsOfMatches(rest);
        }
        for (std::vector<LogMatch>* const matches : {&rest.matches, &rest.errors}) {
            for (LogMatch& match : *matches) {
                match.pasted = true;
                match.inServerLog = false;
            }
        }
        const auto hasItsTime = [&rest](const LogDigest* log) {
            return log->ofBroker && spansTime(*log, rest.end.time);
        };
        if (found == 0 && std::ranges::any_of(longerLogs, hasItsTime)) {
            ofOtherProcesses_.insert(&file);
        }
        remainders_.emplace(&file, std::move(rest));
    } else {
        return; // a log in its own right, which only has some messages in common with another
    }

    if (isShortLog(file)) {
        pasted_.insert(pasted_.end(), originals.begin(), originals.end());
    }
}

const LogDigest* Excerpts::remainderOf(const LogDigest& file) const
{
    const auto found = remainders_.find(&file);
    if (found == remainders_.end()) {
        return &file;
    }
    return found->second ? &*found->second : nullptr;
}

void Excerpts::markPastedLines(StoryDraft& draft) const
{
    for (const Original& original : pasted_) {
        if (std::ranges::count(draft.logs, original.log) == 0) {
            continue;
        }
        for (LogMatch& match : draft.story.matches) {
            if (match.message == original.match->message && match.kind == original.match->kind) {
                match.pasted = true;
            }
        }
    }
}

} // namespace core
