#include "core/report/command_output/log_answer_rows.h"

#include "core/base/escape.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/report/command_output/finding_rows.h"

namespace core {

namespace {

/// "2025-03-04T10:00:00", without a zone because a log has none.
std::optional<std::string> localTimeOfLog(std::int64_t time)
{
    constexpr std::size_t kUpToSeconds = 19;
    if (time == 0) {
        return std::nullopt;
    }
    std::string text = englishTime(time).substr(0, kUpToSeconds);
    std::ranges::replace(text, ' ', 'T');
    return text;
}

void writeLogAnswer(JsonWriter& json, const LogAnswer& answer, const CaseFixes& fixes)
{
    json.member("answer", answerKindName(answer.kind));
    json.member("message", answer.message);
    json.member("text", answer.line);
    json.member("pasted", answer.pasted);
    json.member("source", answer.source.empty() ? std::nullopt : std::optional(escapeName(answer.source)));
    json.member("line", answer.lineNumber);
    json.member("count", answer.count);
    json.member("nodeId", answer.node ? std::optional<std::int64_t>(*answer.node) : std::nullopt);
    json.member("loggedAt", localTimeOfLog(answer.time));
    json.key("partitions").beginArray();
    for (const std::string& dir : answer.partitions) {
        json.value(escapeName(dir));
    }
    json.endArray();
    json.member("morePartitions", answer.morePartitions);

    json.member("verdict", english(answer.verdict));
    json.member("explanation", english(fixes.explanationOf(answer)));
    json.member("incident",
                answer.incident ? std::optional(static_cast<std::int64_t>(*answer.incident)) : std::nullopt);
    if (answer.request) {
        writeSteps(json.key("requests"), std::span(&*answer.request, 1));
    }
}

} // namespace

std::vector<LogAnswer> printedAnswers(const Assessment& assessment)
{
    std::vector<LogAnswer> wanted = assessment.answers;
    std::erase_if(wanted, [](const LogAnswer& answer) {
        return !answer.pasted && answer.incident && answer.kind != LogAnswer::Kind::NotSent;
    });

    const bool isBelowProblem = assessment.question == nullptr && std::ranges::any_of(assessment.findings, isProblem);
    std::vector<LogAnswer> printed;
    for (const LogAnswer& answer : shownAnswers(wanted)) {
        printed.push_back(answer);
        printed.back().explanation = fixesOf(&assessment).explanationOf(answer);
        if (assessment.stepsAreForOrigin && !assessment.steps.empty()) { // the collector is named once, below them
            printed.back().request.reset();
        }
        const bool isOfHeadline = answer.incident == std::size_t{0} && assessment.question == nullptr;
        if (isOfHeadline && answer.kind != LogAnswer::Kind::NotSent) {
            printed.back().explanation = sentence(TR("It belongs to the problem above."));
        } else if (isBelowProblem && answer.kind == LogAnswer::Kind::Over) {
            // Otherwise "This is over" would seem to be about the headline.
            printed.back().explanation =
                sentencesAsOneText({answer.explanation, sentence(TR("The problem above remains."))});
        }
    }
    return printed;
}

Text textBelowHeadline(const LogAnswer& answer)
{
    return sentencesAsOneText({answer.verdict, answer.explanation});
}

void writeLogAnswers(JsonWriter& json, std::span<const LogAnswer> answers, const CaseFixes& fixes)
{
    if (answers.empty()) {
        return;
    }
    json.key("answers").beginArray();
    for (const LogAnswer& answer : answers) {
        json.beginObject();
        writeLogAnswer(json, answer, fixes);
        json.endObject();
    }
    json.endArray();
}

} // namespace core
