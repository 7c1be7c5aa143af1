#pragma once
// One run of a command: its output, its messages, how far it is, and the exit code that all of it adds up to.

#include <map>
#include <set>
#include <string>

#include "app/cli/session/cli_arguments.h"
#include "app/cli/session/cli_language.h"
#include "app/cli/session/cli_progress.h"
#include "app/cli/session/cli_streams.h"
#include "core/base/result.h"
#include "core/base/run_context.h"
#include "core/io/read_failures.h"
#include "core/report/text/document.h"
#include "core/report/text/payload_text.h"
#include "core/storage/open/open.h"

namespace core {
struct CaseEvidence;
struct Sheet;
} // namespace core

namespace app {

/// What a command does when the reader of its output has gone, as `head` does.
enum class WithoutReader : std::uint8_t {
    Finish, // its exit code or its files are the result, and must not depend on the reader
    Stop    // it only lists
};

class Session {
public:
    Session(const CliStreams& streams, const Arguments& arguments, WithoutReader withoutReader);
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;

    const Arguments& arguments() const { return arguments_; }
    const CliStreams& streams() const { return streams_; }
    core::DocumentWriter& document() { return document_; }
    core::OutputFormat format() const { return document_.format(); }
    /// A row format for a table of this run.
    core::RowFormat rowFormat(std::span<const core::Column> columns) const;

    using Wording = app::Wording;
    /// How texts are worded for people: in Chinese, or else and in JSON by `inEnglish`. Commands in them get --lang if
    /// they need it to answer in the same language.
    Wording wording(Wording inEnglish = {}) const;
    std::string say(const core::Text& text) const { return wording()(text); }
    std::string say(const char* english, core::TextArgs args = {}) const;
    /// Only adds --lang to the commands.
    std::string withLanguage(std::string text) const;
    bool speaksChinese() const { return language() == "zh_CN"; }

    /// A line for people; nothing in JSON.
    void print(const core::Text& text, core::Tone tone = core::Tone::Plain) { document_.line(say(text), tone); }
    void print(const char* english, core::TextArgs args = {}, core::Tone tone = core::Tone::Plain);
    /// `more` tells how to see the rows that a table omits.
    void print(core::Sheet sheet, const char* more = "");

    ProgressLine& progress() { return progress_; }
    /// What was opened, by path as given: unpacking takes time, and a pipe can be read only once.
    std::map<std::string, core::Opened>& openedPaths() { return openedPaths_; }
    /// The logs and settings that were taken out of the paths (cli_evidence.h); null if there are none.
    std::shared_ptr<const core::CaseEvidence>& namedEvidence() { return namedEvidence_; }
    /// For work that reads bytes; how far it is goes to the progress line.
    core::RunContext context();
    /// Somebody pressed Ctrl-C, the output cannot be written, or nobody reads a listing any more.
    bool mustEnd() const;

    /// Writes to standard output past the document. False: nobody reads, or it cannot be written.
    bool write(std::string_view text);
    /// A sentence on standard error.
    void note(const std::string& sentence);
    void note(const core::Text& text) { note(say(text)); }
    void note(const char* english, core::TextArgs args = {}) { note(say(english, std::move(args))); }
    /// A note about an error that may come up again, even as the failure of the run. It is printed only once.
    void noteOnce(const core::Error& error);
    /// A sentence on standard error, and the run has failed.
    void fail(const core::Error& error);
    void failUsage(const std::string& sentence);
    void failUsage(const char* english, core::TextArgs args = {}) { failUsage(say(english, std::move(args))); }
    /// Files are being changed from now on, or no more: an interrupt then waits for a safe moment.
    void setChanging(bool now);
    /// Something has failed, so that what was not found may be there all the same.
    bool failed() const { return failed_ != kExitDone; }
    const core::ReadFailures& readFailures() const { return readFailures_; }
    /// The command's own result, where nothing has failed.
    void setResult(int exitCode) { result_ = exitCode; }

    /// Ends the document (a failure is a member of it) and returns the exit code.
    int finish();

private:
    std::string_view language() const;
    void fail(int exitCode, const std::string& sentence);
    void tellReadFailures();

    const CliStreams& streams_;
    const Arguments& arguments_;
    ProgressLine progress_;
    std::shared_ptr<core::SegmentSummaries> summaries_;
    core::DocumentWriter document_;
    std::map<std::string, core::Opened> openedPaths_;
    std::shared_ptr<const core::CaseEvidence> namedEvidence_;
    core::ReadFailures readFailures_;
    std::set<std::string> toldErrors_;
    std::set<std::string> notedOnce_;
    std::string lastNote_;
    std::string failure_; // the first
    int result_ = kExitDone;
    int failed_ = kExitDone;
    WithoutReader withoutReader_;
    int outputProblem_ = 0; // errno of the write that failed
    bool changing_ = false;
};

/// How payloads are shown; hidden unless asked for.
core::PayloadForm payloadForm(const Arguments& arguments);

/// A failure in one sentence, with the byte where there is one.
core::Text sentenceOf(const core::Error& error);

} // namespace app
