#include "core/diagnosis/log_answers/logged_cause.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/case/case_evidence.h"
#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

std::optional<Offset> numberNamed(const Finding& finding, const char* key)
{
    const std::optional<TextArg> fact = finding.evidence.find(key);
    return fact ? std::optional(Offset{fact->number}) : std::nullopt;
}

/// A truncation is at a segment or an offset. It explains what is missing there, and a log that ends there.
bool isAtFinding(const LogPlace& place, const LogQuote& quote, const Finding& finding)
{
    if (!place.segment) {
        const std::optional<std::int64_t> truncatedTo = quote.values.numbers.find(Quantity::TruncatedTo);
        return truncatedTo && numberNamed(finding, "logEnd") == Offset{*truncatedTo};
    }
    if (const std::optional<Offset> previous = numberNamed(finding, "previous")) {
        return previous == place.segment;
    }
    if (const std::optional<Offset> end = numberNamed(finding, "logEnd")) {
        return end >= place.segment;
    }
    return finding.segment == place.segment;
}

/// An act names the messages with which the broker logs it, and the findings that it leaves behind.
const LogQuote* quoteOfAct(const BrokerAct& act, const LogMatch& match, const Finding& finding)
{
    if (!isAmong(finding.id, act.leaves) || std::ranges::count(piecesOf(act.messages, " "), match.message->id) == 0) {
        return nullptr;
    }
    for (std::size_t i = 0; i < match.places.size(); ++i) {
        const LogQuote& quote = i < match.byPartition.size() ? match.byPartition[i] : match.last;
        if (match.places[i].dir == lastName(finding.partition()) && isAtFinding(match.places[i], quote, finding)) {
            return &quote;
        }
    }
    return nullptr;
}

} // namespace

void takeCauseFromLog(Finding& finding, const Case& subject)
{
    if (finding.harmless || subject.evidence().stories.empty()) {
        return;
    }
    const LogStory* const story =
        subject.evidence().storyOf(subject.brokerOf(finding.logDir).nodeId, subject.brokers().size() == 1);
    if (story == nullptr) {
        return;
    }

    for (const BrokerAct& act : brokerActs()) {
        for (const LogMatch& match : story->matches) {
            if (const LogQuote* const quote = quoteOfAct(act, match, finding)) {
                finding.cause = sentence(act.cause, {arg::path(quote->source)});
                return;
            }
        }
    }
}

bool isLeftByLoggedAct(const Finding& finding, const LogMatch& match)
{
    return std::ranges::any_of(brokerActs(),
                               [&](const BrokerAct& act) { return quoteOfAct(act, match, finding) != nullptr; });
}

} // namespace core
