#include "app/cli/session/cli_session.h"

#include <cerrno>
#include <system_error>

#include "core/base/escape.h"
#include "core/base/terminal_text.h"
#include "core/change/failing_disk_guard.h"
#include "core/io/spool.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/report/analyses/sheet_text.h"
#include "core/storage/segment/segment_summaries.h"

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

core::Text sentenceOf(const core::Error& error)
{
    return error.filePos ? core::sentence(TR("%1 (position %2)"),
                                          {core::arg::error(error), core::arg::name(std::to_string(*error.filePos))})
                         : error.message();
}

core::PayloadForm payloadForm(const Arguments& arguments)
{
    return core::parsePayloadForm(arguments.payload).value_or(core::PayloadForm::Hidden);
}

Session::Session(const CliStreams& streams, const Arguments& arguments, WithoutReader withoutReader)
    : streams_(streams)
    , arguments_(arguments)
    , progress_(streams.errIsTerminal && !streams.dumbTerminal ? streams.err : std::function<void(std::string_view)>(),
                wordingOf(language()))
    , document_(formatOf(arguments), usesColour(streams, arguments), arguments.command,
                [this](std::string_view text) { return write(text); })
    , withoutReader_(withoutReader)
{
    core::Spool::offerFolder(arguments.outputDir.empty() ? arguments.backup : arguments.outputDir);
}

core::RowFormat Session::rowFormat(std::span<const core::Column> columns) const
{
    return {columns, document_.format(), document_.colour(), speaksChinese() ? wordingOf(language()) : Wording()};
}

std::string_view Session::language() const
{
    const bool given = !arguments_.reportLanguage.empty() && formatOf(arguments_) == core::OutputFormat::Text;
    return given ? std::string_view(arguments_.reportLanguage) : "en";
}

Wording Session::wording(Wording inEnglish) const
{
    return [this, words = wordingOf(language(), std::move(inEnglish))](const core::Text& text) {
        std::vector<core::TextArg> args = text.args.list();
        for (core::TextArg& arg : args) { // a command in a sentence is an argument of its own
            arg.text = arg.nested ? std::move(arg.text) : withLanguage(std::move(arg.text));
        }
        return words({text.sentence, args, text.count});
    };
}

std::string Session::say(const char* english, core::TextArgs args) const
{
    return say(core::sentence(english, std::move(args)));
}

std::string Session::withLanguage(std::string text) const
{
    if (!document_.isText() || language() == usualLanguage(streams_)) {
        return text;
    }
    return core::withLanguageOption(std::move(text), language());
}

void Session::print(const char* english, core::TextArgs args, core::Tone tone)
{
    print(core::sentence(english, std::move(args)), tone);
}

void Session::print(core::Sheet sheet, const char* more)
{
    if (!document_.isText()) {
        return;
    }
    for (core::SheetNote& each : sheet.notes) { // cells hold the user's data, which stays as it is
        each.command = withLanguage(std::move(each.command));
    }
    document_.rows(
        core::sheetText(sheet, document_.colour(), core::sentence(more), wordingOf(language(), core::readable),
                        streams_.columns));
}

core::RunContext Session::context()
{
    if (summaries_ == nullptr) {
        const bool showsDensity = arguments_.command == "report" || arguments_.command == "index";
        summaries_ = std::make_shared<core::SegmentSummaries>(
            core::SummaryLimits{.withExpectedIndexes = showsDensity, .withPartsForWindow = false});
    }
    core::RunContext context;
    // Someone who watches a disk wants each round to read it.
    context.summaries = arguments_.watch ? nullptr : summaries_;
    context.stop = streams_.stop;
    context.threads = arguments_.threads;
    if (progress_.isShown()) {
        context.progress = [this](std::uint64_t done, std::uint64_t total) { progress_.update(done, total); };
    }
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
    // Text for people is escaped already, but JSON leaves C1 codes and direction overrides as they are.
    const int problem = streams_.outIsTerminal ? streams_.out(core::withUnicodeEscapes(text)) : streams_.out(text);
    if (problem == 0) {
        return true;
    }
    outputProblem_ = problem;
    if (problem != EPIPE) {
        fail(kExitIo, say(TR("cannot write to standard output: %1"),
                          {core::arg::words(std::generic_category().message(problem))}));
    }
    return false;
}

void Session::note(const std::string& sentence)
{
    // One error can be reported by several steps of a command.
    if (sentence == lastNote_ || notedOnce_.contains(sentence)) {
        return;
    }
    lastNote_ = sentence;
    progress_.clear();
    streams_.err("seglens: " + sentence + "\n");
}

void Session::noteOnce(const core::Error& error)
{
    std::string sentence = say(sentenceOf(error));
    note(sentence);
    notedOnce_.insert(std::move(sentence));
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
        fail(exitCode, say(sentenceOf(error)));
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
    const std::set<std::string_view> repairs = {"repair", "rebuild", "truncate", "recover", "clean", "place"};
    if (repairs.contains(arguments_.command) &&
        std::ranges::any_of(readFailures_.all(), &core::ReadFailure::isOfDisk)) {
        fail(core::makeError(core::Errc::Io, core::kNoRepairOnFailingDisk));
    }
    const std::set<std::string_view> tellThemselves = {"batches", "records", "check", "follow"};
    for (const std::string& file : readFailures_.shrunkFiles()) {
        if (!file.ends_with("index") && !tellThemselves.contains(arguments_.command)) { // each roll trims the indexes
            note(TR("%1 changed while it was being read; the result may be incomplete"), {core::arg::path(file)});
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
