#pragma once
// An entry of a log is one line with the stack trace that follows it:
//
//   [2025-03-04 10:00:00,123] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)     the first line
//   org.apache.kafka.common.KafkaException: ...                                             an exception
//       at kafka.Kafka$.main(Kafka.scala:109)                                               a frame
//   Caused by: java.io.IOException: No space left on device                                 the innermost exception

#include "core/case/log_messages/log_words.h"
#include "core/case/server_log/log_digest.h"

namespace core {

struct LoggedEntry {
    std::string text = {};   // the first line and the exceptions, joined by spaces; patterns are matched against it
    std::string frames = {}; // the first frames of the latest exception
    LogMoment at = {};
    LogLevel level = LogLevel::None; // an entry without a level of its own keeps that of the entry before
    bool hasException = false;
    bool inBrokerMain = false; // its stack trace ends in the broker's main()

    // Positions in `text`.
    std::size_t messageStart = 0; // after the time and level; 0 if the first line has no level
    std::size_t messageEnd = 0;   // the end of the first line
    std::size_t causeStart = 0;   // of the innermost exception; 0 if none follows the first line

    bool hasOwnLevel() const { return messageStart > 0; }
    bool hasCause() const { return causeStart > 0; }
    std::string_view message() const { return std::string_view(text).substr(messageStart, messageEnd - messageStart); }
    std::string_view cause() const
    {
        return hasCause() ? std::string_view(text).substr(causeStart) : std::string_view();
    }
};

/// Whether the line begins with the full name of an exception, such as "java.io.IOException: ...".
inline bool startsWithException(std::string_view line)
{
    if (line.empty() || line.front() < 'a' || line.front() > 'z') {
        return false;
    }
    const std::string_view word = line.substr(0, line.find(' '));
    const std::string_view name = word.substr(0, word.find(':'));
    return name.find('.') != std::string_view::npos && (containsText(name, "Exception") || name.ends_with("Error"));
}

/// Whether the line, without its indent, is a frame of a stack trace or stands for frames that were left out.
inline bool isStackFrame(std::string_view line)
{
    if (hasLiteralStart(line, "at ")) {
        // A wrapped line can begin with "at offset 5" too. Only a method has a dot within its name.
        const std::string_view method = line.substr(0, line.find(' ', 3));
        return method.find('.') < method.size() - 1;
    }
    return hasLiteralStart(line, "... ") && (line.ends_with(" more") || line.ends_with(" omitted"));
}

} // namespace core
