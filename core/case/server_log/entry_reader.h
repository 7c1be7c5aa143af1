#pragma once
// Reads the lines of one log into its digest. The lines are bare: MessageScanner has removed what Docker, Kubernetes or
// a JSON layout had put around them, and gives each container a reader of its own.

#include "core/case/server_log/logged_history.h"
#include "core/case/server_log/match_counter.h"
#include "core/case/server_log/milestones.h"

namespace core {

class LogEntryReader {
public:
    explicit LogEntryReader(std::string source) { digest_.source = std::move(source); }

    /// Tells the reader the number of the next line, counted in the order of time. If the file has its newest line
    /// first, `reversedLine` is the number in the file, which the user is shown. Otherwise it is 0.
    void moveTo(std::int64_t line, std::int64_t reversedLine)
    {
        line_ = line;
        reversedLine_ = reversedLine;
    }
    /// Tells the reader which container the next lines come from, for the case that it gets those of several.
    void setContainerOfLines(std::string_view name) { container_ = name; }

    /// Takes any line. This is for a caller that cannot or need not begin another log, as for pasted text.
    void takeLine(std::string_view line);
    /// Takes the line and returns true, unless it begins another log that was appended to this one with cat. The caller
    /// must then give that line, and those after it, to a new reader.
    bool takeLineOfSameLog(std::string_view line);
    /// Evaluates the entry that is being read. Otherwise that happens when the next one begins.
    void endEntry();

    /// Whether the lines of several brokers are mixed here, and cannot be told apart.
    bool mixesBrokers() const { return mixesBrokers_; }
    void assumeMixedBrokers() { mixesBrokers_ = true; }
    /// Whether the last line was within the details of a JVM's crash file (hs_err_pid*.log).
    bool isInCrashDetails() const { return inCrashDetails_; }

    /// Returns the digest so far, whose quotes are not yet safe to show.
    LogDigest& digest() { return digest_; }
    /// Returns the finished digest. The reader cannot be used afterwards.
    LogDigest finish();

private:
    enum class AppendedLog : std::uint8_t { Accept, Refuse };

    bool readLine(std::string_view line, AppendedLog appended);
    bool skipsCrashDetails(std::string_view line);
    void takeStackFrame(std::string_view line);
    bool takeSetting(std::string_view line);
    bool takeAuthor(std::string_view line, const LineHead& head, AppendedLog appended);
    void beginEntry(std::string_view line, const LineHead& head);
    void beginCause(std::string_view line);
    bool isErrorEntry(RunEvent event) const;
    void takeEvent(RunEvent event);
    void takeReadiness();
    void takeRelease(const std::optional<Release>& release);
    void takeTopicSettings();

    LogDigest digest_;
    LoggedEntry entry_; // the one that is being read; its text is empty if there is none
    RunTracker runs_;
    MatchCounter counter_;
    LoggedHistoryReader history_;
    MilestoneReader milestones_;

    std::int64_t line_ = 0;
    std::int64_t reversedLine_ = 0;
    bool inSettings_ = false; // within the list that follows "KafkaConfig values:"
    bool inCrashDetails_ = false;

    // These tell whether all lines have one author.
    bool mixesBrokers_ = false;
    std::string container_;
    std::string containerOfLastStart_;
    std::int64_t lastLineWithNodeId_ = 0;
    std::int64_t lastLoggedTime_ = 0; // unlike the times in the digest, it can go back
};

} // namespace core
