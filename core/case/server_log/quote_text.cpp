// A quote has to fit into an answer of a few lines, and may be forwarded to others. So when a log has been read, each
// quote loses what says nothing (the logger, the context and the package of the exception), and safeQuote() masks and
// shortens the rest. sentenceOf() marks the quoted words in its text, so that a report can later hide the host names in
// them without touching Seglens's own words.

#include "core/case/server_log/quote_text.h"

#include <algorithm>
#include <utility>

#include "core/base/pieces.h"
#include "core/case/log_lines/safe_quote.h"
#include "core/case/log_messages/log_words.h"
#include "core/case/log_messages/patterns.h"

namespace core {

namespace {

/// Marks the arguments of a text that are words of a log.
constexpr std::string_view kLoggedKey = "logged";

/// Kafka's default layout ends a line with its logger, as in " (kafka.log.LogManager)".
std::string_view withoutLogger(std::string_view text)
{
    const std::size_t start = text.rfind(" (");
    if (start == std::string_view::npos) {
        return text;
    }
    const std::string_view tail = text.substr(start);
    const bool namesLogger = containsText(tail, "kafka.") || containsText(tail, "zookeeper.") ||
                             text.ends_with(".logger)"); // state.change.logger
    // A logger is one word, unlike a remark such as " (see kafka.log for details)". So the next blank must come after
    // the closing bracket, or not at all, which gives npos. Any text after the bracket is dropped with the logger.
    const bool isOneWord = text.find(' ', start + 1) > text.find(')', start);
    return namesLogger && isOneWord ? text.substr(0, start) : text;
}

/// Removes what a layout puts after the level, and a context such as "[BrokerServer id=1] ". A context that names the
/// partition stays.
std::string_view withoutContext(std::string_view text)
{
    // Layouts write the level as "[ERROR] ", "ERROR: " or "ERROR | ".
    text.remove_prefix(std::min(text.find_first_not_of("]:| "), text.size()));
    const std::size_t end = text.find("] ");
    const bool hasContext = text.starts_with('[') && end != std::string_view::npos;
    if (hasContext && !containsText(text.substr(0, end), "partition=")) {
        text.remove_prefix(end + 2);
    }
    return text;
}

/// Turns "java.io.IOException: ..." into "IOException: ...".
std::string_view withoutPackage(std::string_view exception)
{
    const std::string_view className = exception.substr(0, exception.find_first_of(": "));
    const std::size_t lastDot = className.rfind('.');
    return lastDot == std::string_view::npos ? exception : exception.substr(lastDot + 1);
}

Text positionOfQuote(const LogQuote& quote)
{
    constexpr std::size_t kUpToSeconds = 19; // of "2025-03-04 10:00:00"
    const bool hasTimestamp = quote.at.time != 0;
    return sentence(hasTimestamp ? TR("%1, line %2 (%3)") : TR("%1, line %2"),
                    {arg::path(quote.source), arg::number(quote.at.lineInFile()),
                     arg::name(englishTime(quote.at.time).substr(0, kUpToSeconds))});
}

/// Our sentence has its own punctuation after the quote, which would double a full stop inside it. An ellipsis stays.
std::string withoutFullStop(std::string words)
{
    if (words.ends_with('.') && !words.ends_with("..")) {
        words.pop_back();
    }
    return words;
}

/// If the line and its cause are too long together, a long cause says enough by itself.
bool quotesOnlyCause(const LogQuote& quote)
{
    constexpr std::size_t kMostQuotedBytes = 170; // about two rows of a terminal
    return quote.text.size() + quote.cause.size() > kMostQuotedBytes && quote.cause.size() > kMostQuotedBytes / 3;
}

} // namespace

TextArg loggedWords(std::string words)
{
    return {.kind = TextArg::Kind::Words, .text = std::move(words), .key = kLoggedKey};
}

TextArg loggedTime(std::int64_t time)
{
    constexpr std::size_t kUpToMinutes = 16; // of "2025-03-04 10:00"
    return arg::name(englishTime(time).substr(0, kUpToMinutes));
}

Text sentencesAsOneText(const std::vector<Text>& sentences)
{
    Text all;
    for (const Text& each : sentences) {
        if (!each.empty()) {
            all = all.empty() ? each : sentence(TR("%1 %2"), {all, each});
        }
    }
    return all;
}

void makeQuoteSafe(LogQuote& quote, const LogMessage* message, const std::string& source)
{
    std::string_view text = withoutContext(withoutLogger(withoutBlanks(quote.text)));
    std::string_view cause = withoutPackage(quote.cause);

    // Kafka logs some exceptions without any words of its own, as in "ERROR  (kafka.Kafka$)". The exception is then
    // quoted as the text. withoutLogger() looks for a blank before the bracket, and that blank was trimmed, so the
    // logger can still be there.
    const bool isOnlyLogger = text.starts_with("(kafka.") && text.ends_with(')');
    if (!cause.empty() && (text.empty() || isOnlyLogger)) {
        text = std::exchange(cause, {});
    }

    // decisiveWords() are the words by which the message was recognised, and a shortened quote must keep them.
    const auto madeSafe = [message](std::string_view words) {
        return message != nullptr ? safeQuote(words, decisiveWords(*message, words)) : safeQuote(words);
    };
    quote.text = madeSafe(text);
    quote.cause = madeSafe(cause);
    quote.source = source;
}

void makeQuotesSafe(LogMatch& match, const std::string& source)
{
    makeQuoteSafe(match.last, match.message, source);
    for (LogQuote& quote : match.byPartition) {
        makeQuoteSafe(quote, match.message, source);
    }
    if (match.ending) {
        makeQuoteSafe(*match.ending, match.message, source);
    }
}

Text sentenceOf(const LogQuote& quote)
{
    const TextArg position = arg::text(positionOfQuote(quote));
    if (quote.text.empty()) { // Seglens inferred the message, such as a kill, so there are no words to quote
        return sentence(TR("See %1."), {position});
    }
    if (quote.cause.empty() || quotesOnlyCause(quote)) {
        const std::string& words = quote.cause.empty() ? quote.text : quote.cause;
        return sentence(TR("%1: \"%2\"."), {position, loggedWords(withoutFullStop(words))});
    }
    return sentence(TR("%1: \"%2\", caused by \"%3\"."),
                    {position, loggedWords(withoutFullStop(quote.text)), loggedWords(withoutFullStop(quote.cause))});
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
    return sentencesAsOneText({detail, match.conclusion});
}

} // namespace core
