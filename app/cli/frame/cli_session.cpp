#include "app/cli/frame/cli_session.h"

#include <cerrno>
#include <system_error>

#include "core/base/escape.h"
#include "core/report/ticket/report_language.h"

namespace app {

namespace {

core::OutputFormat formatOf(const Arguments& arguments)
{
    if (arguments.jsonl) {
        return core::OutputFormat::Jsonl;
    }
    return arguments.json ? core::OutputFormat::Json : core::OutputFormat::Text;
}

bool usesColour(const CliStreams& streams, const Arguments& arguments)
{
    if (arguments.color == "auto") {
        return streams.outIsTerminal && !streams.noColour && !streams.dumbTerminal;
    }
    return arguments.color == "always";
}

int exitCodeOf(core::Errc code)
{
    switch (code) {
    case core::Errc::Cancelled:
        return kExitInterrupted;
    case core::Errc::Refused:
        return kExitRefused;
    case core::Errc::Io:
    case core::Errc::Unsupported:
    case core::Errc::Malformed:
        break;
    }
    return kExitIo;
}

} // namespace

std::string sentenceOf(const core::Error& error)
{
    return error.filePos ? error.detail + " (position " + std::to_string(*error.filePos) + ")" : error.detail;
}

core::PayloadForm payloadForm(const Arguments& arguments)
{
    return core::parsePayloadForm(arguments.payload).value_or(core::PayloadForm::Hidden);
}

Session::Session(const CliStreams& streams, const Arguments& arguments, WithoutReader withoutReader)
    : streams_(streams)
    , arguments_(arguments)
    , progress_(streams.errIsTerminal && !streams.dumbTerminal ? streams.err : std::function<void(std::string_view)>())
    , document_(formatOf(arguments), usesColour(streams, arguments), arguments.command,
                [this](std::string_view text) { return write(text); })
    , withoutReader_(withoutReader)
{
}

core::RowFormat Session::rowFormat(std::span<const core::Column> columns) const
{
    return {columns, document_.format(), document_.colour()};
}

Session::Wording Session::wording(Wording inEnglish) const
{
    if (speaksChinese()) {
        return core::reportLanguage(arguments_.reportLanguage).text;
    }
    return inEnglish ? std::move(inEnglish) : [](const core::Text& text) { return core::english(text); };
}

core::RunContext Session::context()
{
    core::RunContext context;
    context.stop = streams_.stop;
    context.threads = arguments_.threads;
    context.progress = [this](std::uint64_t done, std::uint64_t total) { progress_.update(done, total); };
    return context;
}

bool Session::mustEnd() const
{
    const bool goesOn = outputProblem_ == 0 || (outputProblem_ == EPIPE && withoutReader_ == WithoutReader::Finish);
    return !goesOn || streams_.stop.stop_requested();
}

bool Session::write(std::string_view text)
{
    if (outputProblem_ != 0) {
        return false;
    }
    if (streams_.outIsTerminal) {
        progress_.clear();
    }
    const int problem = streams_.out(text);
    if (problem == 0) {
        return true;
    }
    outputProblem_ = problem;
    if (problem != EPIPE) {
        fail(kExitIo, "cannot write to standard output: " + std::generic_category().message(problem));
    }
    return false;
}

void Session::note(const std::string& sentence)
{
    if (sentence == lastNote_) { // one error can be reported by several steps of a command
        return;
    }
    lastNote_ = sentence;
    progress_.clear();
    streams_.err("seglens: " + sentence + "\n");
}

void Session::fail(const core::Error& error)
{
    const int exitCode = exitCodeOf(error.code);
    if (exitCode == kExitInterrupted) {
        if (changing_) {
            note(sentenceOf(error)); // which files are changed, and what to do about it
        }
        failed_ = kExitInterrupted;
        return;
    }
    // An unreadable root file or archive fails once for each partition, and a path when it is opened and assessed.
    const auto told = toldErrors_.lower_bound(error.detail);
    if (told == toldErrors_.end() ||
        !(error.code == core::Errc::Io ? told->starts_with(error.detail) : *told == error.detail)) {
        toldErrors_.insert(error.detail);
        fail(exitCode, speaksChinese() ? say(error.message()) : sentenceOf(error));
    }
}

void Session::failUsage(const std::string& sentence)
{
    fail(kExitUsage, sentence);
}

void Session::fail(int exitCode, const std::string& sentence)
{
    note(sentence);
    if (failed_ == kExitDone) {
        failed_ = exitCode;
        failure_ = sentence;
    }
}

void Session::setChanging(bool now)
{
    changing_ = now;
    streams_.changing(now);
}

void Session::tellReadFailures()
{
    for (const core::ReadFailure& failure : readFailures_.all()) {
        fail(failure.error);
    }
    const std::set<std::string_view> tellThemselves = {"batches", "records", "check", "follow"};
    for (const std::string& file : readFailures_.shrunkFiles()) {
        if (!file.ends_with("index") && !tellThemselves.contains(arguments_.command)) { // each roll trims the indexes
            note(core::escapeName(file) + " changed while it was being read; the result may be incomplete");
        }
    }
}

int Session::finish()
{
    tellReadFailures();
    if (streams_.stop.stop_requested()) {
        failed_ = kExitInterrupted;
    }
    if (failed_ != kExitDone) {
        const std::string sentence = failed_ == kExitInterrupted ? std::string("interrupted") : failure_;
        document_.member("error", [&](core::JsonWriter& json) { json.value(sentence); });
    }
    document_.end();
    progress_.clear();
    return failed_ != kExitDone ? failed_ : result_;
}

} // namespace app
