// The command `explain WHAT [PATH...]`. WHAT is tried, in this order, as:
//
// 1. pasted lines of a server log,
// 2. an entry of the manual, such as a term, a finding id, a file name or a setting,
// 3. a log file, or "-" for standard input. Further log files may follow.
//
// With a PATH, the answer also says whether the files there confirm it and whether it is over, or which value the
// setting has there. Several paths are read as `check` reads them, so they can include logs and settings.

#include <filesystem>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/case/read_evidence.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/io/codec_ending.h"
#include "core/io/path_status.h"
#include "core/report/command_output/finding_rows.h"
#include "core/report/command_output/log_answer_rows.h"
#include "core/report/command_output/permission_json.h"
#include "core/report/command_output/setting_rows.h"
#include "core/report/manual/advice_in_case.h"
#include "core/report/manual/diagnosis.h"
#include "core/report/manual/manual.h"
#include "core/report/manual/setting_lookup.h"
#include "core/report/ticket/markup.h"

namespace app {

namespace {

class ExplainRun {
public:
    explicit ExplainRun(Session& session)
        : session_(session)
        , document_(session.document())
        , others_(session.arguments().paths)
        , what_(others_.empty() ? "README" : others_.front())
    {
        if (!others_.empty()) {
            others_.erase(others_.begin());
        }
    }

    void run()
    {
        given_ = startOptionsOf(session_);
        if (!given_ || !recognise()) {
            return;
        }
        const bool recognised = !entries_.empty() || std::ranges::any_of(matches_, core::isKnown);
        if (recognised && !others_.empty()) {
            checkPaths();
        }

        document_.member("recognised", [&](core::JsonWriter& json) { json.value(recognised); });
        writeEntries();
        writeSettings();
        writeMessages();
        writeDiagnoses();
        writePermission();
        if (!recognised) {
            writeNotRecognised();
        }
    }

private:
    /// "server.log", "server.log.gz", or a rotated one such as "server.log.2024-05-01-13".
    static bool isLogFileName(const std::string& text)
    {
        constexpr std::string_view kSuffix = ".log";
        const std::size_t suffix = text.rfind(kSuffix);
        if (suffix == std::string::npos) {
            return false;
        }
        const std::string rest = text.substr(suffix + kSuffix.size());
        return core::withoutCodecEnding(rest).empty() || rest.find_first_of("0123456789") == 1;
    }

    /// Also true for a path that does not exist, so that a mistyped one is not taken for an unknown message.
    bool isPath(const std::string& text) const
    {
        const std::filesystem::path path(text);
        const bool looksLikeOne = text.find_first_of(" \n") == std::string::npos &&
                                  (isLogFileName(text) || text.ends_with(".out") || path.is_absolute() ||
                                   core::isOfKind(path.parent_path(), core::PathKind::Directory));
        return looksLikeOne || core::statusOf(text);
    }

    /// Reads WHAT as a log, and also those of the other operands that are logs. False after a failure.
    bool readLogs()
    {
        const core::RunContext& context = session_.context();
        const core::Status first = what_ == "-" ? core::addPipedLogs(logs_, session_.streams().in, "stdin", context)
                                                : core::addLogs(logs_, what_, context);
        if (!first && !entries_.empty()) { // WHAT is a term after all
            logs_ = {};
            return true;
        }
        if (!first) {
            session_.fail(first.error());
            return false;
        }
        entries_.clear();

        const core::OpenChoices choices{.open = [this](const std::string& path) { return openOnce(session_, path); }};
        logs_ = core::sortPaths(others_, choices, context, std::move(logs_)).evidence;
        std::erase_if(others_, [this](const std::string& path) { return std::ranges::count(logs_.paths, path) > 0; });

        // What could be read is still explained.
        std::ranges::for_each(logs_.unread, [this](const core::Error& error) { session_.fail(error); });
        matches_ = core::matchesOf(logs_.logs);
        return true;
    }

    /// Finds out what WHAT is, and leaves the paths to check in `others_`. False after a failure.
    bool recognise()
    {
        matches_ = core::scanPastedText(what_, /*withUnknown=*/true);
        if (matches_.empty() && what_ != "-") {
            entries_ = manual_.explain(what_);
        }
        // The manual comes first, so the name of a Kafka file gets its entry even if such a file exists here.
        // But everyday words of the glossary, such as "logs" and "messages", are also common names for server logs.
        const bool isPlainTerm =
            !entries_.empty() && entries_.front().link.starts_with("glossary.") && !core::isKafkaFileName(what_);
        const bool mayBePath = entries_.empty() || isPlainTerm;
        const bool namesLog = matches_.empty() && (what_ == "-" || (mayBePath && isPath(what_)));
        if (namesLog && !readLogs()) {
            return false;
        }

        const auto isOperandPath = [this](const std::string& operand) { return isPath(operand); };
        if (others_.size() > 1 && !std::ranges::all_of(others_, isOperandPath)) {
            session_.failUsage(TR("explain takes only paths after WHAT; put quotes around a log line or a term"));
            return false;
        }
        diagnoses_ = core::diagnosesOf(matches_);
        return true;
    }

    /// Returns all data as one input, and the logs and settings. Nothing if there is no data.
    std::optional<core::SortedPaths> openPaths()
    {
        if (others_.size() == 1) {
            const std::optional<OpenedPath> path = openTarget(session_, others_.front());
            return path ? std::optional(core::SortedPaths{{{path->opened, others_}}, logs_}) : std::nullopt;
        }

        core::OpenChoices choices{.open = [this](const std::string& path) { return openOnce(session_, path); }};
        choices.asOneInput = true;
        core::CaseEvidence known = logs_;
        known.given.clear(); // these paths have been sorted before if WHAT is a log
        core::SortedPaths sorted = core::sortPaths(others_, choices, session_.context(), std::move(known));
        for (const core::GivenPath& path : sorted.evidence.given) {
            if (path.role == core::GivenPath::Role::Unread && path.why) {
                session_.fail(*path.why);
            }
        }
        return sorted.inputs.empty() ? std::nullopt : std::optional(std::move(sorted));
    }

    void checkPaths()
    {
        std::optional<core::SortedPaths> sorted = openPaths();
        if (!sorted) {
            return;
        }
        const bool isWhatPasted = logs_.logs.empty() && !matches_.empty();
        if (isWhatPasted) {
            core::addPastedText(sorted->evidence, what_);
        }
        diskPath_ = sorted->inputs.front().opened.directory->diskPath();
        const core::Case subject = openCase(session_, std::move(*sorted), *given_);

        // For a setting, the answer is its value in these files.
        if (const std::vector<std::string> names = core::settingNamesOf(entries_); !names.empty()) {
            const auto found = core::lookUpSettings(names, subject);
            if (found) {
                settings_ = found.value();
            } else {
                session_.fail(found.error());
            }
            return;
        }

        // Log messages have their diagnoses already. A finding id or a file name gets one here.
        if (const core::CheckInfo* const check = core::findCheck(what_)) {
            diagnoses_.push_back({.wanted = core::FindingSet{.ids = check->id}});
        } else if (const core::LogPlace place = core::placeOfPath(what_); matches_.empty() && !place.file.empty()) {
            diagnoses_.push_back({.place = place});
        } else if (matches_.empty()) {
            session_.note(TR("PATH is used only to explain a log message, a finding id, a file name or a setting"));
            return;
        }

        const auto checked =
            core::diagnose(diagnoses_, subject, session_.context(), matches_.empty() ? nullptr : &answers_);
        if (checked) {
            diagnoses_ = checked.value();
        } else {
            session_.fail(checked.error());
        }
        holdAdviceAgainst(subject);
    }

    void holdAdviceAgainst(const core::Case& subject)
    {
        if (!core::needsPermission(matches_, diagnoses_)) {
            return;
        }
        inCase_ = core::AdviceInCase(core::assessForStart(subject, session_.context()));
    }

    void writePermission()
    {
        if (!inCase_.permission.brokers.empty()) {
            print(inCase_.permissionMarkdown(say_));
            document_.member("startPermission",
                             [&](core::JsonWriter& json) { core::writeStartPermission(json, inCase_.permission); });
        }
    }

    void print(const std::string& markdown)
    {
        const std::string text = core::terminalText(markdown);
        for (const std::string_view line : core::piecesOf(text, "\n")) {
            if (line.starts_with('#')) {
                document_.line(line.substr(line.find(' ') + 1), core::Tone::Strong);
            } else {
                document_.line(line, core::Tone::Plain);
            }
        }
    }

    void writeEntries()
    {
        document_.beginRows("entries");
        for (const core::ManualEntry& entry : entries_) {
            print(entry.markdown);
            document_.object([&](core::JsonWriter& json) {
                json.member("link", entry.link);
                json.member("title", entry.title);
                json.member("markdown", entry.markdown);
            });
        }
        document_.endRows();
    }

    void writeSettings()
    {
        document_.beginRows("settings");
        for (const core::EffectiveSetting& each : settings_) {
            session_.print(core::sentenceOf(each));
            document_.object([&](core::JsonWriter& json) {
                json.member("topic", core::escapeName(each.topic));
                json.member("name", each.name);
                json.member("value", each.value ? std::optional(core::escapeName(*each.value)) : std::nullopt);
                json.member("source", core::settingSourceName(each.source));
            });
        }
        document_.endRows();
    }

    /// The command for a confirmed problem that can be repaired without loss.
    std::string repairHint(const core::Diagnosis& diagnosis) const
    {
        if (!diskPath_ || diagnosis.state != core::Diagnosis::State::Confirmed) {
            return {};
        }
        // The findings are sorted with the worst first, and a confirmed diagnosis has at least one.
        const core::Finding& finding = diagnosis.findings.front();
        if (!finding.repair.automatic || !finding.repair.loses.empty()) {
            return {};
        }

        core::RepairRequest request;
        request.verb = core::RepairRequest::Verb::Findings;
        request.ids = {finding.id};
        request.lossless = true; // as in the steps of check
        request.start.settings = given_->settings;
        const std::string path = (std::filesystem::path(*diskPath_) / finding.dir).string();
        return say_(core::sentence(TR("To plan the repair: %1"),
                                   {core::arg::name(core::markdownEscaped(
                                       session_.withLanguage(core::commandLineOf(request, path))))})) +
               "\n\n";
    }

    void writeMessages()
    {
        // Whoever adds a server log to an excerpt asks about the excerpt.
        std::vector<core::LogMatch> asked = matches_;
        if (std::ranges::any_of(answers_, &core::LogAnswer::pasted) &&
            std::ranges::any_of(asked, &core::LogMatch::pasted)) {
            std::erase_if(asked, [](const core::LogMatch& match) { return !match.pasted; });
        }

        const auto nextStep = [this](std::size_t index) { return repairHint(diagnoses_[index]); };
        print(core::matchesMarkdown(asked, diagnoses_, say_, nextStep, core::shownAnswers(answers_), inCase_.fixes));
        document_.beginRows("messages");
        for (const core::LogMatch& match : matches_) {
            if (!core::isKnown(match)) {
                continue;
            }
            document_.object([&](core::JsonWriter& json) {
                json.member("id", match.message->id);
                json.member("title", match.message->title);
                json.member("meaning", match.message->meaning);
                json.member("versions", match.message->versions);
                json.member("fix", core::english(inCase_.fixes.fixOf(*match.message)));
                json.member("count", match.count);
                json.member("firstLine", match.firstLine);
                json.member("morePlaces", match.morePlaces);
                json.member("endedRun", core::keptBrokerDown(match.role));
                json.member("detail", core::english(core::detailOf(match, match.last)));
            });
        }
        document_.endRows();
        document_.member("unknownErrors", [&](core::JsonWriter& json) { writeUnknownErrors(json); });

        // These indexes are of incidents that this command does not list.
        for (core::LogAnswer& answer : answers_) {
            answer.incident.reset();
        }
        if (!answers_.empty()) {
            document_.members([&](core::JsonWriter& json) { core::writeLogAnswers(json, answers_, inCase_.fixes); });
        }
    }

    void writeUnknownErrors(core::JsonWriter& json) const
    {
        json.beginArray();
        for (const core::LogMatch& match : matches_) {
            if (!core::isKnown(match)) {
                json.beginObject();
                json.member("source", core::escapeName(match.last.source));
                json.member("line", match.last.at.lineInFile());
                json.member("count", match.count);
                json.member("text", match.last.text);
                json.member("cause", match.last.cause);
                json.endObject();
            }
        }
        json.endArray();
    }

    void writeDiagnoses()
    {
        const auto nameOrNull = [](const std::string& name) {
            return name.empty() ? std::nullopt : std::optional(core::escapeName(name));
        };

        document_.beginRows("places");
        for (const core::Diagnosis& each : diagnoses_) {
            // The diagnosis of a log message has been printed with the message.
            if (each.message == nullptr) {
                print(core::diagnosisMarkdown(each, inCase_.fixes, say_) + repairHint(each));
            }
            document_.object([&](core::JsonWriter& json) {
                json.member("message", nameOrNull(each.message == nullptr ? "" : each.message->id));
                json.member("dir", nameOrNull(each.place.dir));
                json.member("file", nameOrNull(each.place.file));
                json.member("state", core::diagnosisStateName(each.state));
                json.member("otherProblems", each.otherProblems);
                if (!each.requests.empty()) {
                    core::writeSteps(json.key("requests"), each.requests);
                }
                json.key("findings").beginArray();
                for (const core::Finding& finding : each.findings) {
                    json.beginObject();
                    core::writeFinding(json, {.dir = core::escapeName(finding.dir)}, finding, inCase_.fixes);
                    json.endObject();
                }
                json.endArray();
            });
        }
        document_.endRows();
    }

    void writeNotRecognised()
    {
        constexpr std::size_t kMaxHits = 10;
        session_.setResult(kExitFindings);
        if (!logs_.logs.empty()) {
            std::int64_t lines = 0;
            std::ranges::for_each(logs_.logs, [&](const core::LogDigest& log) { lines += log.end.line; });
            session_.print(TR("This server log contains no known messages (lines read: "
                              "%1). That does not mean that the broker is healthy."),
                           {core::arg::count(lines)});
            return;
        }

        session_.print(TR("This text is not recognised as a known message, a log file or an entry of the manual."));
        const std::vector<core::ManualEntry> hits = manual_.search(what_);
        if (!hits.empty()) {
            session_.print(TR("These sections of the manual contain the same words:"));
        }
        for (std::size_t i = 0; i < std::min(hits.size(), kMaxHits); ++i) {
            document_.line("  " + session_.withLanguage("seglens explain " + hits[i].link));
        }
    }

    Session& session_;
    core::DocumentWriter& document_;
    std::vector<std::string> others_; // the operands after the first
    std::string what_;                // without operands, the manual's first page
    // Unlike session_.say(), this adds no --lang to the commands in a text.
    const Wording say_ = wordingOf(session_.speaksChinese() ? "zh_CN" : "en"); // the manual's commands are examples
    core::Manual manual_{say_, session_.speaksChinese()};
    std::optional<core::StartOptions> given_;
    std::optional<std::string> diskPath_; // of PATH; nothing for an archive, which cannot be repaired
    core::CaseEvidence logs_;
    std::vector<core::ManualEntry> entries_;
    std::vector<core::LogMatch> matches_;
    std::vector<core::Diagnosis> diagnoses_;
    std::vector<core::LogAnswer> answers_;
    core::AdviceInCase inCase_;
    std::vector<core::EffectiveSetting> settings_;
};

} // namespace

void runExplain(Session& session)
{
    ExplainRun(session).run();
}

} // namespace app
