#pragma once
// The notation in which the tables give Kafka's words. A pattern is literal text with these placeholders:
//
//   *          skips text, up to the first occurrence of the literal text that follows it
//   {dir}      reads a partition
//   {segment}  reads a base offset
//   {offset}   reads an offset
//   {n}        skips one number, whatever its value
//   {n:label}  reads a number as the Quantity with that label, as in {n:retentionMs}
//   {n:label...}  reads one or more such numbers, separated by ", "
//   {count}    reads a number above zero as Quantity::Count
//   {name}     reads a word. Occurrences with different words are counted apart, and only one word is reported.
//   {same}     requires the word of {name} again
//   {end}      requires the end of the text
//
// A pattern must start with literal text, and have eight literal bytes in a row, by which matchEntry() finds it.
//
// Patterns are trusted, and their syntax is not checked. Every "{" needs its "}", and a literal "{" or "*" cannot be
// written. A "*" must be followed by literal text: directly before a placeholder it skips nothing. {name} keeps 255
// bytes, so {same} fails for a longer word.

#include <string>
#include <string_view>

#include "core/case/log_messages/log_messages.h"

namespace core {

/// Whether the pattern matches at the start of `text`. It adds what it reads to `values`, even if it then fails.
bool matchPattern(std::string_view pattern, std::string_view text, LogValues& values);

/// Returns the literal text up to the first placeholder.
std::string_view leadingLiteralOf(std::string_view pattern);

/// Returns the longest literal text between placeholders, as a view into the pattern.
std::string_view longestLiteralOf(std::string_view pattern);

/// Returns the pattern as the manual shows it, with {n} for {n:label}.
std::string withoutLabels(std::string_view pattern);

/// Returns the longest part of a pattern of the message that is in `text`, which a shortened quote must keep. It may be
/// empty.
std::string_view decisiveWords(const LogMessage& message, std::string_view text);

} // namespace core
