#pragma once
// Reads one log file or pasted text of any length in constant memory, and returns its digest.

#include "core/case/log_lines/learned_prefix.h"
#include "core/case/server_log/entry_reader.h"
#include "core/case/server_log/line_order.h"
#include "core/case/server_log/wrapped_text.h"

namespace core {

/// Call feed() with the bytes of the file, in blocks of any size, and then finish() once.
/// The scanner deals with bytes and lines. It has one LogEntryReader for each log in the file, which interprets the
/// lines.
class MessageScanner {
public:
    /// `source` is the name of the file. Pasted text has none, and is always read as one log.
    explicit MessageScanner(std::string source = {});

    void feed(std::string_view text);
    LogDigest finish();

private:
    std::string withPlainLineEnds(std::string_view text);
    void splitIntoLines(std::string_view text);
    void endPartialLine();
    void takeLine(std::string_view line);
    std::string_view takePrefix(std::string_view line, std::string& storage);
    void takeJsonRecord(std::string lines);
    void selectContainer(std::string_view name);
    void passToReader(std::string_view line);
    bool canAddLog() const;
    LogEntryReader& readerOf(std::size_t log);

    bool isShortText() const;
    LogDigest readReversed() const;
    LogDigest readUnwrapped(Wrapping wrapping) const;
    void preferUnwrappedReading();
    LogDigest finishAllLogs();

    std::string source_;

    // The start of the text. If the newest line comes first, it grows to the whole text, up to kMostReversedBytes.
    std::string head_;
    bool newestFirst_ = false;   // the lines are then only collected, and read at the end
    bool oldestLeftOut_ = false; // such a file was longer than that limit
    bool afterCr_ = false;       // the last block ended with a carriage return

    // The lines.
    std::string partialLine_; // the start of a line whose end is in a later block
    std::int64_t lineNumber_ = 0;
    std::int64_t reversedLine_ = 0; // for a text with the newest line first: the number that the user is shown
    bool machineWritten_ = false;   // some lines had a prefix or were JSON, so none was wrapped
    LearnedPrefixes prefixes_;

    // The logs in the file.
    std::vector<LogEntryReader> logs_; // never empty
    std::size_t currentLog_ = 0;
    std::string container_; // the last one that a prefix has named
};

} // namespace core
