// 1. The questions are chosen. If the user has pasted lines, those are the questions, with any logged loss that is
//    no problem of its own. Otherwise they are the known errors and warnings that are a problem, or a note about a
//    broker's latest run.
// 2. Each gets its answer from the finding that explains it, or else from its outcome (line_outcome.h). A failure logs
//    many lines, and one that only follows from another has that one's answer.
// 3. The answers are put in the order of the incidents, and those that would say the same again are dropped.

#include "core/diagnosis/log_answers/answer_lines.h"

#include <algorithm>
#include <functional>
#include <tuple>

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/case/case_evidence.h"
#include "core/case/log_messages/message_rows.h"
#include "core/case/log_messages/patterns.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/brokers/node_roles.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/copies/file_requests.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/log_answers/deleted_offsets.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

using AnswerKind = LogAnswer::Kind;

constexpr std::int64_t kLongSilenceMs = 600'000;

bool isWarningOrWorse(const LogMatch& match)
{
    return match.last.level == LogLevel::Warn || mayBeErrorLevel(match.last.level);
}

/// Whether a line that is only a note is recent enough to be what the user asks about.
bool isOfLatestRun(const LoggedLine& line)
{
    constexpr std::int64_t kWeekMs = 604'800'000;
    const LogMoment last = lastMomentOf(line.match);
    // After a failure, users restart the broker and then ask what had happened.
    const bool isRecentFailure = line.match.ending && line.story->end.time - last.time <= kWeekMs;
    return last >= line.story->lastStart || isRecentFailure;
}

/// Whether the two messages were logged within seconds of each other, as far as the last line of `match` goes.
bool wasLoggedBeside(const LogMatch& match, const LogMatch& other)
{
    constexpr std::int64_t kNearMs = 10'000;
    const std::int64_t time = lastMomentOf(match).time;
    return std::ranges::any_of(other.bursts, [time](const LogBurst& burst) {
        return burst.first.time - kNearMs <= time && time <= burst.last.time + kNearMs;
    });
}

/// Whether the line lies in a shutdown that someone asked for, which is one in a run that did not fail.
bool isInOrderlyShutdown(const LogMoment& line, const LogDigest& log)
{
    bool isStopping = false;
    bool hasFailed = false;
    for (const LogDigest::Event& event : log.events) {
        if (beginsRun(event.kind)) {
            if (event.at > line) {
                break;
            }
            isStopping = false;
            hasFailed = false;
        }
        const bool beginsShutdown = event.kind == RunEvent::Signal || event.kind == RunEvent::Stopping;
        isStopping = isStopping || (beginsShutdown && event.at < line);
        hasFailed = hasFailed || failsRun(event.kind);
    }
    return isStopping && !hasFailed;
}

/// A node that shuts down loses its peers, and logs errors about that. An error about its files or its disk matters
/// whenever it is logged, and so may an unknown one.
bool isOnlyOfShutdown(const JudgedLine& line, const Case& subject)
{
    const LogMatch& match = line.logged.match;
    const LogMessage& message = *match.message;
    const bool isAboutPeers =
        message.runEffect == RunEffect::Transient || delaysStart(message.impact) || &message == &kCauseMissing;
    if (!isAboutPeers || !match.inServerLog || match.ending || match.bursts.empty()) {
        return false;
    }
    return std::ranges::any_of(subject.evidence().logs, [&match](const LogDigest& log) {
        const auto isInShutdown = [&log](const LogBurst& burst) { return isInOrderlyShutdown(burst.first, log); };
        return log.source == match.last.source && log.others.empty() && std::ranges::all_of(match.bursts, isInShutdown);
    });
}

/// For how long the server log goes on after the message; 0 if that is unknown.
std::int64_t silenceAfter(const LoggedLine& line)
{
    const std::int64_t time = lastMomentOf(line.match).time;
    return time == 0 ? 0 : line.story->end.time - time;
}

Text silenceSentence(std::int64_t silenceMs)
{
    const std::int64_t unitMs = silenceMs >= kLongSilenceMs ? 60'000 : 1'000;
    return sentence(TR("The server log goes on for %1 without this message."),
                    {arg::duration(silenceMs / unitMs * unitMs)});
}

/// Whether the message is one that healthy clusters log for a moment, and the node ran on without it. That is less than
/// the evidence for "over", since its cause can return.
bool hasPassed(const JudgedLine& line)
{
    constexpr std::int64_t kSeveralRetriesMs = 20'000;
    const LogMatch& match = line.logged.match;
    const bool isBrief = match.message->runEffect == RunEffect::Transient && !match.persists && !match.ending;
    const bool hasFailed = std::ranges::any_of(line.logged.story->matches, failedLastRun, &LogMatch::role);
    return isBrief && match.inServerLog && !hasFailed && silenceAfter(line.logged) >= kSeveralRetriesMs;
}

/// An outage is logged when it begins, so the silence after it does not show that it has ended.
bool isEarlierOutage(const LogMatch& match)
{
    return match.role == MessageRole::Past && match.message->impact == Impact::Unavailable && !match.places.empty();
}

/// An old broker can become the controller before it registers in ZooKeeper, and then finds its own replicas offline.
/// Its registration repeats the elections, and one that failed again would have been logged again.
bool isElectionBeforeRegistration(const LoggedLine& line, const Case& subject)
{
    const LogMatch& match = line.match;
    const LogMoment last = lastMomentOf(match);
    const bool isOfLastStartup = line.story->lastStart <= last && last < line.story->lastReady;
    if (match.message != &logMessage("no-leader") || !isEarlierOutage(match) || !isOfLastStartup) {
        return false;
    }
    const auto isLaterRegistration = [&last](const LogDigest::Event& event) {
        return event.kind == RunEvent::Joined && event.at > last;
    };
    return std::ranges::any_of(subject.evidence().logs, [&](const LogDigest& log) {
        return log.source == match.last.source && std::ranges::any_of(log.events, isLaterRegistration);
    });
}

bool nameSamePartition(const LogMatch& match, const LogMatch& other)
{
    return std::ranges::any_of(match.places, [&other](const LogPlace& place) {
        return !place.dir.empty() && std::ranges::count(other.places, place.dir, &LogPlace::dir) > 0;
    });
}

/// Log recovery writes several lines about one partition, and only one of them says that records were lost.
bool isPartOfLoggedLoss(const JudgedLine& line, const LoggedLine& loss)
{
    const LogMatch& match = line.logged.match;
    const bool isSameRecovery =
        line.logged.story == loss.story && wasLoggedBeside(match, loss.match) && nameSamePartition(match, loss.match);
    const LogMessage& message = *loss.match.message;
    const bool discards = message.impact == Impact::Loss || endOfMessage(message) == EndedBy::Truncation;
    return line.outcome.state == LineOutcome::State::OverWithLoss && discards && isSameRecovery;
}

/// Whether a message that is harmless by itself is a symptom of the problem that `other` reports.
bool isSymptomOf(const LoggedLine& line, const LoggedLine& other)
{
    const LogMatch& match = line.match;
    const LogMessage* const problem = other.match.message;
    if (!match.inServerLog || !isOfLatestRun(line)) {
        return false;
    }
    if (match.message == &logMessage("no-meta-properties")) {
        const bool hasLostLogs = problem == &kRestartedEmpty || problem == &kCreatedAnew || problem == &kCreatedAtStart;
        return hasLostLogs && line.story == other.story;
    }

    // The controller logs that a partition has no leader, and the other brokers that they cannot follow or serve it.
    return match.message->runEffect == RunEffect::Transient && problem->impact == Impact::Unavailable &&
           nameSamePartition(match, other.match);
}

/// Customers may not want to send records, so they are not asked for them because of an old line or a mere note.
bool isWorthRequest(const LogMatch& match)
{
    return match.pasted || (match.role != MessageRole::Past && match.message->impact != Impact::Note);
}

bool quotesMatch(const Finding& finding, const LogMatch& match)
{
    const auto fact = [&finding](const char* key) { return finding.evidence.find(key).value_or(TextArg()); };
    return finding.has(Trait::Logged) && fact("message").text == match.message->id &&
           fact("line").number == match.last.at.lineInFile() && fact("occurrences").number == match.count &&
           fact("source").text == escapeName(match.last.source);
}

/// A long line is mostly paths and numbers. The words by which it was recognised are enough to find it again.
std::string wordsForHeading(const LogAnswer& answer)
{
    constexpr std::size_t kLongestWholeLine = 70;
    constexpr std::size_t kFewestChars = 15;
    const std::string_view known = withoutBlanks(decisiveWords(logMessage(answer.message), answer.line));
    if (answer.line.size() <= kLongestWholeLine || known.size() < kFewestChars) {
        return answer.line;
    }
    // Words from between two values, such as ", largestRecordTimestamp=", remind nobody of the line. Its start does.
    if (known.front() == ',' || known.front() == ')') {
        const std::size_t end = std::min(answer.line.rfind(' ', kLongestWholeLine), answer.line.find(" ..."));
        return answer.line.substr(0, end) + " ...";
    }
    // The words can stop in front of a value, as in "stored crc =".
    const bool endsWithWord = known.back() >= 'a' && known.back() <= 'z';
    return std::string(known) + (endsWithWord ? "" : " ...");
}

/// "pasted; in server.log 6 times, last at 2025-12-31 05:28; orders-0 and 5 more"
Text originOfAnswer(const LogAnswer& answer, const Text& author)
{
    std::vector<Text> parts;
    if (answer.pasted) {
        parts.push_back(sentence(TR("pasted")));
    }
    if (!author.empty()) {
        parts.push_back(author);
    }
    if (!answer.source.empty()) {
        const TextArgs args = {arg::path(lastName(answer.source)), arg::count(answer.count), loggedTime(answer.time)};
        if (answer.time == 0) {
            parts.push_back(sentence(answer.count > 1 ? TR("in %1 %2 times") : TR("in %1"), args));
        } else {
            parts.push_back(sentence(answer.count > 1 ? TR("in %1 %2 times, last at %3") : TR("in %1 at %3"), args));
        }
    }
    const auto isInHeading = [&answer](const std::string& dir) {
        return wordsForHeading(answer).find(dir) != std::string::npos;
    };
    if (!std::ranges::all_of(answer.partitions, isInHeading)) {
        parts.push_back(ownTopicsFirstPhrase(answer.partitions, /*most=*/1));
    }

    Text origin;
    for (const Text& part : parts) {
        origin = origin.empty() ? part : sentence(TR("%1; %2"), {origin, part});
    }
    return origin;
}

/// The case does not show which host has these partitions, so the call names none.
std::optional<Step> requestToAnyBroker(const std::vector<std::string>& partitions)
{
    if (partitions.empty()) {
        return std::nullopt;
    }
    const Text text =
        sentence(TR("On each broker that has a replica, run seglens report with the static program, or else "
                    "this. SETTINGS is its server.properties and LOGS is the folder with its server.log."));
    return Step(withCommand({.advice = text, .kind = StepSpec::Fetch},
                            Command("seglens-collect SETTINGS LOGS %1", {word::values(partitions)})));
}

/// The pasted lines come first, but leave the last place on the screen to a loss that was not asked about.
void showLossBesidePastedLines(std::vector<LogAnswer>& answers)
{
    const auto unasked = std::stable_partition(answers.begin(), answers.end(), std::mem_fn(&LogAnswer::pasted));
    const auto shownEnd = answers.begin() + std::ssize(shownAnswers(answers));
    if (unasked != answers.end() && unasked >= shownEnd) {
        std::rotate(shownEnd - 1, unasked, unasked + 1);
    }
}

class LineAnswers {
public:
    LineAnswers(std::span<const JudgedLine> lines, const Assessment& assessment, const Case& subject)
        : lines_(lines)
        , assessment_(assessment)
        , case_(subject)
    {
    }

    std::vector<LogAnswer> all() const
    {
        const std::vector<const JudgedLine*> asked = questions();
        std::vector<LogAnswer> answers;
        for (const JudgedLine* const line : asked) {
            const JudgedLine* const cause = causeOf(*line);
            if (cause == nullptr || std::ranges::count(asked, cause) == 0) {
                answers.push_back(answerTo(*line, cause));
            }
        }

        std::ranges::stable_sort(answers, {}, [](const LogAnswer& answer) {
            return std::tuple(answer.incident.value_or(SIZE_MAX), answer.kind, -answer.time);
        });
        std::vector<LogAnswer> distinct;
        for (LogAnswer& answer : answers) {
            const auto saysTheSame = [&answer](const LogAnswer& earlier) {
                const bool isOfSameIncident = !answer.pasted && answer.incident && answer.incident == earlier.incident;
                const bool isSameMessage = answer.message == earlier.message && answer.message != kUnknownError.id;
                return isOfSameIncident ||
                       (isSameMessage && answer.kind == earlier.kind && answer.incident == earlier.incident);
            };
            if (std::ranges::none_of(distinct, saysTheSame)) {
                distinct.push_back(std::move(answer));
            }
        }
        showLossBesidePastedLines(distinct);
        return distinct;
    }

private:
    std::optional<std::size_t> findingOf(const JudgedLine& line) const
    {
        const std::vector<Finding>& findings = assessment_.findings;
        const auto found = std::ranges::find_if(
            findings, [&line](const Finding& each) { return quotesMatch(each, line.logged.match); });
        return found == findings.end() ? std::nullopt
                                       : std::optional(static_cast<std::size_t>(found - findings.begin()));
    }

    /// Returns the incident that has the line or the finding that explains it, if that is a problem.
    std::optional<std::size_t> problemOf(const JudgedLine& line) const
    {
        const auto isOfLine = [&](std::size_t index) {
            const Finding& finding = assessment_.findings[index];
            if (line.explainedBy) {
                return finding.id == line.explainedBy->id && finding.logDir == line.explainedBy->logDir &&
                       finding.sentence == line.explainedBy->sentence;
            }
            return isProblem(finding) && quotesMatch(finding, line.logged.match);
        };
        for (const CaseIncident& incident : assessment_.incidents) {
            if (incident.first.kind == Incident::Kind::Problem && std::ranges::any_of(incident.findings, isOfLine)) {
                return incident.index;
            }
        }
        return std::nullopt;
    }

    bool isWorthAnsweringUnasked(const JudgedLine& line) const
    {
        const LogMatch& match = line.logged.match;
        const std::optional<std::size_t> finding = findingOf(line);
        if (!finding || match.message == &kUnknownError) {
            return false;
        }
        if (problemOf(line) || match.message->impact == Impact::Loss) {
            return true;
        }

        // Partitions lose their leaders for a moment whenever a healthy cluster restarts.
        if (match.over) {
            return false;
        }
        // If the case shows nothing about a note, the note itself says all there is.
        const bool hasAnswer =
            line.outcome.isOver() || line.outcome.isUnendedRead || line.outcome.state == LineOutcome::State::NotSent;
        const bool isLine = !match.last.text.empty(); // otherwise it is concluded from other lines
        return hasAnswer && isLine && isWarningOrWorse(match) && isOfLatestRun(line.logged) &&
               !assessment_.findings[*finding].has(Trait::Routine);
    }

    std::vector<const JudgedLine*> questions() const
    {
        std::vector<const JudgedLine*> asked;
        for (const JudgedLine& line : lines_) {
            if (line.logged.match.pasted) {
                asked.push_back(&line);
            }
        }

        // An excerpt also has the lines around the one that worries the user.
        const auto isAlarming = [this](const JudgedLine* line) {
            const LogMatch& match = line->logged.match;
            return (isWarningOrWorse(match) && !isUnknownWarning(match)) || problemOf(*line);
        };
        if (std::ranges::any_of(asked, isAlarming)) {
            std::erase_if(asked, [&isAlarming](const JudgedLine* line) { return !isAlarming(line); });
        }

        // A loss that has become a note is on the screen only as an answer, so a pasted line must not displace it.
        const bool hasPasted = !asked.empty();
        for (const JudgedLine& line : lines_) {
            const bool isPastLoss = line.logged.match.message->impact == Impact::Loss && !problemOf(line);
            const bool isWanted = !hasPasted || (isPastLoss && std::ranges::count(asked, &line) == 0);
            if (isWanted && isWorthAnsweringUnasked(line)) {
                asked.push_back(&line);
            }
        }
        return asked;
    }

    /// Returns the line that names the cause of this one, or null.
    const JudgedLine* causeOf(const JudgedLine& line) const
    {
        const LogMatch& match = line.logged.match;
        if (line.explainedBy || !isWarningOrWorse(match)) {
            return nullptr;
        }
        if (!problemOf(line)) {
            for (const JudgedLine& other : lines_) {
                const bool belongsToOther = line.outcome.isOver() ? isPartOfLoggedLoss(line, other.logged)
                                                                  : isSymptomOf(line.logged, other.logged);
                if (belongsToOther && problemOf(other)) {
                    return &other;
                }
            }
        }

        // A story makes a line past also when another of its lines names the cause.
        if (line.outcome.isOver() || match.role != MessageRole::Past) {
            return nullptr;
        }
        const bool awaitsStart = line.outcome.state == LineOutcome::State::AwaitsStart;
        const auto isCause = [&](const JudgedLine& other) {
            if (other.logged.story != line.logged.story || &other == &line) {
                return false;
            }
            const LogMatch& cause = other.logged.match;
            if (failedLastRun(cause.role)) {
                return awaitsStart || wasLoggedBeside(match, cause);
            }
            return cause.role == MessageRole::Current && wasLoggedBeside(match, cause) && problemOf(other);
        };
        const auto found = std::ranges::find_if(lines_, isCause);
        return found == lines_.end() ? nullptr : &*found;
    }

    LogAnswer questionOf(const JudgedLine& line) const
    {
        const LogMatch& match = line.logged.match;
        LogAnswer answer{.message = match.message->id,
                         .line = match.last.cause.empty() ? match.last.text : match.last.cause,
                         .source = match.inServerLog ? match.last.source : "",
                         .lineNumber = match.last.at.lineInFile(),
                         .pasted = match.pasted,
                         .count = match.count,
                         .node = match.last.ofZooKeeper ? std::nullopt : line.logged.story->nodeId,
                         .time = lastMomentOf(match).time,
                         .morePartitions = match.morePlaces,
                         .finding = findingOf(line)};
        for (const LogPlace& place : match.places) {
            if (!place.dir.empty() && std::ranges::count(answer.partitions, place.dir) == 0) {
                answer.partitions.push_back(place.dir);
            }
        }
        std::ranges::sort(answer.partitions);

        answer.origin = originOfAnswer(answer, authorPhrase(answer.node, line.logged.broker));
        return answer;
    }

    /// Empty if the author is unknown, or is the only node of the case.
    Text authorPhrase(std::optional<std::int32_t> nodeId, const Broker* author) const
    {
        if (!nodeId || (author != nullptr && case_.brokers().size() == 1)) {
            return {};
        }
        if (author != nullptr && isDedicatedController(case_, *author)) {
            return sentence(TR("controller %1"), {arg::number(*nodeId)});
        }
        return nodesPhrase({*nodeId});
    }

    LogAnswer answerTo(const JudgedLine& line, const JudgedLine* cause) const
    {
        LogAnswer answer = questionOf(line);
        const JudgedLine& deciding = cause != nullptr ? *cause : line;
        answer.incident = problemOf(deciding);

        std::vector<Text> reasons;
        if (deciding.explainedBy) {
            answer.kind = AnswerKind::StillAProblem;
            answer.verdict = sentence(TR("This is still a problem."));
            reasons = {deciding.explainedBy->sentence};
        } else if (deciding.outcome.state == LineOutcome::State::NotSent) {
            answer.kind = AnswerKind::NotSent;
            answer.verdict = sentence(
                answer.incident ? TR("Treat this as a current problem. The files that would tell were not sent.")
                                : TR("The files that would tell were not sent."));
            answer.request = requestFor(deciding, answer.partitions);
            reasons = deciding.outcome.reasons;
        } else if (deciding.outcome.isOver() && !answer.incident) {
            answer.kind = AnswerKind::Over;
            answer.verdict = sentence(verdictWhenOver(deciding.outcome.state));
            reasons = deciding.outcome.reasons;
        } else {
            answer.kind = AnswerKind::NotInFiles;
            answer.verdict = answer.incident ? verdictOfProblem(deciding) : verdictOfNote(deciding);
            // What keeps it from being over is part of the verdict, which is shown even without the explanation.
            const std::vector<Text>& doubts = deciding.outcome.reasons;
            if (!deciding.outcome.isOver() && !doubts.empty() && !doubts.front().empty()) {
                answer.verdict = sentencesAsOneText({answer.verdict, doubts.front()});
            }
            reasons = answer.incident ? reasonsOfProblem(deciding) : reasonsOfNote(deciding, answer.advice);
        }

        if (cause != nullptr) {
            const TextArg title = arg::text(sentence(cause->logged.match.message->title));
            reasons.insert(reasons.begin(), sentence(TR("The error that matters is another one: %1."), {title}));
        }
        answer.explanation = sentencesAsOneText(reasons);
        return answer;
    }

    static Text meaningOf(const LogMatch& match)
    {
        return sentence(match.message == &kUnknownError ? "" : match.message->meaning);
    }

    /// A problem has its steps, so only the one that cannot wait is repeated here.
    std::vector<Text> reasonsOfProblem(const JudgedLine& line) const
    {
        const LogMatch& match = line.logged.match;
        return {meaningOf(match), detailOf(match, match.last), rescueOfEarlyDeletion(line.logged, case_)};
    }

    /// No steps follow a note, so wherever a doubt remains, this says how to settle it. If that is the
    /// general fix of the message, it goes to `advice`.
    std::vector<Text> reasonsOfNote(const JudgedLine& line, Text& advice) const
    {
        const LogMatch& match = line.logged.match;
        const bool isHarmless = match.message->impact == Impact::Note;
        if (isOnlyOfShutdown(line, case_)) {
            return {};
        }
        if (hasPassed(line) && !isHarmless) {
            return {pastErrorSentence(*match.message),
                    sentence(TR("If it keeps being logged, check again with a newer server log."))};
        }
        if (isElectionBeforeRegistration(line.logged, case_)) {
            return {sentence(TR(
                "It tried to elect leaders before it had registered in ZooKeeper, and logged no failed election after "
                "that. If clients still get errors, run kafka-topics --describe --unavailable-partitions."))};
        }
        if (isEarlierOutage(match)) {
            return {pastErrorSentence(*match.message),
                    sentence(TR("To find out, run kafka-topics --describe --unavailable-partitions. It "
                                "is over if that lists no partition."))};
        }

        std::vector<Text> reasons = {meaningOf(match), detailOf(match, match.last)};
        if (isHarmless && std::ranges::any_of(assessment_.findings, isProblem)) {
            // The line's general advice could contradict the steps, which may keep the brokers stopped.
            reasons.push_back(sentence(
                TR("It needs no step of its own. If it is still logged after the problems are fixed, check again.")));
        } else if (match.role != MessageRole::Past) {
            advice = adviceFor(line);
        } else if (!isHarmless) {
            reasons.push_back(sentence(TR("To find out whether it has ended, check again with a newer server log.")));
        }
        return reasons;
    }

    std::optional<Step> requestFor(const JudgedLine& line, const std::vector<std::string>& partitions) const
    {
        if (line.outcome.unsent.empty()) {
            return requestToAnyBroker(partitions);
        }
        // The call for the whole case also brings what its other problems need.
        const std::vector<Step> own = requestsFor(case_, line.outcome.unsent);
        if (assessment_.requests.size() == 1 && !own.empty() && isWorthRequest(line.logged.match)) {
            return assessment_.requests.front();
        }
        return own.empty() ? std::nullopt : std::optional(own.front());
    }

    const char* verdictWhenOver(LineOutcome::State state) const
    {
        if (state == LineOutcome::State::Intended) {
            return TR("This is not an error.");
        }
        if (state == LineOutcome::State::OverWithLoss) {
            return TR("This is over, but it may have cost records.");
        }
        const auto hasSteps = [](const Finding& each) { return isProblem(each) || isAmong(each.id, kPreventsRepeat); };
        const bool needsNothing = std::ranges::none_of(assessment_.findings, hasSteps);
        return needsNothing ? TR("This is over. There is nothing to do.") : TR("This is over.");
    }

    static Text verdictOfProblem(const JudgedLine& line)
    {
        const LogMatch& match = line.logged.match;
        if (match.message->impact == Impact::Loss) {
            return sentence(TR("This is still a problem: the data files do not show that these records are back."));
        }
        return sentence(match.inServerLog
                            ? TR("This is still a problem, as far as the server log shows.")
                            : TR("Treat this as a current problem: the data files do not show whether it is over."));
    }

    /// The first sentence says whether the line matters now, and the second what that rests on.
    Text verdictOfNote(const JudgedLine& line) const
    {
        if (isOnlyOfShutdown(line, case_)) {
            return sentence(TR("This line needs no action. The node logged it only while it was shutting down."));
        }

        const LogMatch& match = line.logged.match;
        const char* matters = TR("This may still be a problem.");
        if (hasPassed(line) || isElectionBeforeRegistration(line.logged, case_)) {
            matters = TR("This line needs no action. Healthy clusters also log it briefly.");
        } else if (match.message->impact == Impact::Note) {
            matters = TR("This is not a problem by itself.");
        } else if (match.message->runEffect == RunEffect::Transient && !match.persists) {
            matters = TR("This is a problem only if it keeps being logged.");
        }
        return sentencesAsOneText({sentence(matters), whatFollowedNote(line)});
    }

    static Text whatFollowedNote(const JudgedLine& line)
    {
        const LogMatch& match = line.logged.match;
        const LogStory& story = *line.logged.story;
        // Lines about waiting for another node are part of every startup and shutdown.
        const bool hasStopped =
            line.outcome.state == LineOutcome::State::AwaitsStart && !delaysStart(match.message->impact);
        if (line.predatesFix) {
            return sentence(hasStopped ? TR("The files have changed since, but the server log shows no "
                                            "successful startup yet.")
                                       : TR("This was logged before the last repair."));
        }
        if (hasStopped && match.ending) {
            return sentence(TR("The server log shows no successful startup since."));
        }

        const LogMoment last = lastMomentOf(match);
        const std::int64_t silenceMs = silenceAfter(line.logged);
        if (silenceMs >= kLongSilenceMs) {
            return silenceSentence(silenceMs);
        }
        if (story.lastStart <= last && last < story.lastReady && match.role == MessageRole::Past) {
            return sentence(TR("The broker logged this only while it was starting, and then became ready."));
        }
        if (story.lastGoodStart > last) {
            return sentence(TR("The broker has not logged this since its last startup."));
        }
        if (hasPassed(line)) {
            return silenceSentence(silenceMs);
        }
        return sentence(TR("No problem in the data files matches this line."));
    }

    /// The fix of the line's finding has been held against the files.
    Text adviceFor(const JudgedLine& line) const
    {
        if (const std::optional<std::size_t> finding = findingOf(line)) {
            return assessment_.findings[*finding].repair.how;
        }
        return sentence(line.logged.match.message->fix);
    }

    std::span<const JudgedLine> lines_;
    const Assessment& assessment_;
    const Case& case_;
};

} // namespace

bool isUnknownWarning(const LogMatch& match)
{
    return match.message == &kUnknownError && match.last.level == LogLevel::Warn;
}

std::vector<UnsentPlace> unsentFilesOf(std::span<const JudgedLine> lines)
{
    std::vector<UnsentPlace> places;
    for (const JudgedLine& line : lines) {
        if (isWorthRequest(line.logged.match)) {
            places.insert(places.end(), line.outcome.unsent.begin(), line.outcome.unsent.end());
        }
    }
    return places;
}

std::vector<LogAnswer> answersTo(std::span<const JudgedLine> lines, const Assessment& assessment, const Case& subject)
{
    return subject.hasData() ? LineAnswers(lines, assessment, subject).all() : std::vector<LogAnswer>();
}

Text headingOf(const LogAnswer& answer)
{
    if (answer.line.empty()) {
        const TextArg title = arg::text(sentence(logMessage(answer.message).title));
        return sentence(TR("In your log: %1 (%2)"), {title, answer.origin});
    }
    return sentence(TR("In your log: \"%1\" (%2)"), {loggedWords(wordsForHeading(answer)), answer.origin});
}

} // namespace core
