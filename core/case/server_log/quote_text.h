#pragma once
// How the lines of a log are quoted to the user.

#include "core/case/server_log/log_digest.h"

namespace core {

/// Shortens a quote, masks its secrets, and gives it the name of its file. `message` is null if the line is none.
void makeQuoteSafe(LogQuote& quote, const LogMessage* message, const std::string& source);
/// The same for all quotes of a match.
void makeQuotesSafe(LogMatch& match, const std::string& source);

/// Marks the words of a log as an argument of a text, so that quotesIn() finds them.
TextArg loggedWords(std::string words);

/// Returns a time of a log, such as "2025-03-04 10:00". It has no time zone, because the log has none.
TextArg loggedTime(std::int64_t time);

/// Joins those of the sentences that are not empty.
Text sentencesAsOneText(const std::vector<Text>& sentences);

/// Returns a sentence such as: server.log, line 412 (2025-03-04 10:00:00): "TEXT", caused by "CAUSE".
Text sentenceOf(const LogQuote& quote);

/// Returns the words of a log that sentenceOf() has put into this text or into one within it.
std::vector<std::string> quotesIn(const Text& text);

/// Returns what is said after the meaning of a message: what follows from the values of one occurrence, and the match's
/// `conclusion`, such as "The last 3 runs all failed." The text may be empty.
Text detailOf(const LogMatch& match, const LogQuote& quote);

} // namespace core
