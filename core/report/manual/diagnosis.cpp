// A diagnosis starts as a question: a known message of a server log with the place that it names, or a finding id, or a
// file. diagnose() answers all questions with one check:
//   1. locate() finds the partition directories that each place can mean.
//   2. Those are checked, as deeply as the wanted findings need.
//   3. Each finding goes to the diagnoses whose directories it is in, as a related finding or as another problem.
//   4. The state follows from the related findings, and from whether the files were there and could be read.
// The second half of the file writes the messages and their diagnoses as Markdown.

#include "core/report/manual/diagnosis.h"

#include <array>
#include <fmt/format.h>
#include <set>

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/case/log_messages/message_rows.h"
#include "core/case/read_evidence.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/copies/file_requests.h"
#include "core/diagnosis/log_answers/answer_lines.h"
#include "core/report/manual/reference.h"
#include "core/report/ticket/markup.h"

namespace core {

namespace {

using DiagnosisState = Diagnosis::State;
using DirSet = std::set<std::string>;

constexpr std::size_t kMaxRelatedFindings = 10;

bool isCheckable(const Diagnosis& diagnosis)
{
    return !diagnosis.wanted || !diagnosis.wanted->empty();
}

bool asksForId(const Diagnosis& diagnosis, std::string_view id)
{
    return !diagnosis.wanted || isAmong(id, *diagnosis.wanted);
}

bool isRelated(const Diagnosis& diagnosis, const Finding& finding)
{
    const LogPlace& place = diagnosis.place;
    if (!diagnosis.wanted) {
        // The question is about a file, so any finding in that file is related.
        return finding.file == place.file;
    }
    // The message may name another file of the segment than the finding does, such as the .log for its index.
    const bool samePlace = place.file.empty() || finding.file.empty() || finding.file == place.file ||
                           (place.segment && finding.segment == place.segment);
    return samePlace && asksForId(diagnosis, finding.id);
}

bool containsFile(const std::vector<NamedFile>& files, const std::string& name)
{
    return std::ranges::any_of(files, [&](const NamedFile& file) { return file.entry.name == name; });
}

/// Completes the place and returns the directories whose findings count; "" is the root.
DirSet locate(Diagnosis& diagnosis, const Opened& opened, const std::vector<std::string>& partitions,
              const std::shared_ptr<const RootState>& root)
{
    LogPlace& place = diagnosis.place;
    const bool hasSeveralLogDirs = !partitions.empty() && partitions[0].find('/') != std::string::npos;
    if (diagnosis.message != nullptr && hasSeveralLogDirs && isRootFile(parseFileName(place.file).kind)) {
        place = {}; // in a folder of several log directories, any of them may be meant
    }
    // Nothing names a place, so all partitions and the root count.
    if (place == LogPlace{}) {
        DirSet all(partitions.begin(), partitions.end());
        all.emplace();
        return all;
    }
    if (containsFile(root->files, place.file)) {
        diagnosis.located = true;
        return {std::string()};
    }

    DirSet dirs;
    for (const std::string& dir : partitions) {
        // A partition that was copied out of its log directory can have any name.
        const bool renamed = !opened.partitionDir.empty() && !parsePartitionDirName(dir);
        const bool mayBeMeant = place.dir.empty() || dir == place.dir || dir.ends_with("/" + place.dir) || renamed;
        if (!mayBeMeant) {
            continue;
        }
        const Result<PartitionDir> partition = glancePartition(opened.directory, dir, root);
        if (!partition) {
            dirs.insert(dir); // the check reports it as unreadable
            continue;
        }
        const PartitionDir& files = partition.value();

        // A message that names only a partition and an offset is about the segment with that offset.
        if (place.offset && place.file.empty() && !place.dir.empty()) {
            const Segment* segment = files.segmentOf(*place.offset);
            if (segment == nullptr) {
                continue;
            }
            place.segment = segment->base;
            place.file = segment->log.name;
        }

        // Even without the file, the directory counts if the message names it, or if it has the rest of the segment.
        const bool exists = place.file.empty() || containsFile(files.files, place.file);
        diagnosis.located = diagnosis.located || exists;
        if (exists || !place.dir.empty() || (place.segment && files.segment(*place.segment) != nullptr)) {
            dirs.insert(dir);
        }
    }

    if (dirs.size() == 1) {
        place.dir = *dirs.begin();
    }
    return dirs;
}

void addFinding(Diagnosis& diagnosis, const Finding& finding)
{
    if (!isRelated(diagnosis, finding)) {
        // A finding that only repeats the server log is not a further problem in the files.
        diagnosis.otherProblems += isProblem(finding) && !finding.has(Trait::Logged) ? 1 : 0;
        return;
    }
    diagnosis.findings.push_back(finding);
    sortFindings(diagnosis.findings);
    if (diagnosis.findings.size() > kMaxRelatedFindings) {
        diagnosis.otherProblems += isProblem(diagnosis.findings.back()) ? 1 : 0;
        diagnosis.findings.pop_back();
    }
}

DiagnosisState stateOf(const Diagnosis& diagnosis, bool unreadable)
{
    if (std::ranges::any_of(diagnosis.findings, isProblem)) {
        return DiagnosisState::Confirmed;
    }
    if (unreadable) {
        return DiagnosisState::Unreadable;
    }
    if (!diagnosis.findings.empty()) {
        return DiagnosisState::Informational;
    }
    return diagnosis.located || diagnosis.place == LogPlace{} ? DiagnosisState::NotFound : DiagnosisState::Absent;
}

/// meta.properties alone cannot show that the configured node ID differs from its own.
bool lacksSettingsFor(const Diagnosis& diagnosis, const Case& subject)
{
    return diagnosis.message == &logMessage("broker-id-changed") && subject.evidence().settings.empty();
}

/// A copy that someone sent for support can lack files that the broker has. Their absence then neither refutes the
/// message nor shows that they were deleted, so the diagnosis asks for them.
void askForUnsentFiles(Diagnosis& diagnosis, const Case& subject)
{
    if (diagnosis.state == DiagnosisState::NotChecked || diagnosis.state == DiagnosisState::Confirmed) {
        return;
    }
    const std::vector<UnsentPlace> unsent = unsentAt(subject, diagnosis.place);
    if (unsent.empty()) {
        return;
    }
    diagnosis.state = DiagnosisState::NotSent;
    if (!diagnosis.place.dir.empty()) { // otherwise any partition may be meant
        diagnosis.requests = requestsFor(subject, unsent);
    }
}

/// The check that answers a list of diagnoses.
struct DiagnosisCheck {
    bool answersLines = false;       // the answers of its assessment are wanted too
    std::vector<DirSet> scopes = {}; // for each diagnosis, the result of locate()
    DirSet dirs = {};                // those of the diagnoses that the files can confirm
    bool wholeLogDir = false;
    AssessOptions options = AssessOptions::atDepth(Depth::Glance);

    void add(const Diagnosis& diagnosis, DirSet scope, const Opened& opened)
    {
        if (isCheckable(diagnosis)) {
            dirs.insert(scope.begin(), scope.end());
            wholeLogDir = wholeLogDir || (diagnosis.place == LogPlace{} && opened.partitionDir.empty());
            if (diagnosis.message != nullptr && answersLines) {
                widenForAnswer(*diagnosis.message, opened);
            }
            for (const CheckInfo& check : allChecks()) {
                if (asksForId(diagnosis, check.id)) {
                    options.depth = std::max(options.depth, check.depth);
                }
            }
        }
        scopes.push_back(std::move(scope));
    }

    /// The answer must be that of `check`. For a rebuilt index it also tells of the records, and a line that names a
    /// partition can be about its whole disk.
    void widenForAnswer(const LogMessage& message, const Opened& opened)
    {
        const EndedBy end = endOfMessage(message);
        if (end == EndedBy::Rebuild) {
            options.depth = std::max(options.depth, Depth::Walk);
        }
        const auto readsRecords = [&message](const CheckInfo& check) {
            return check.depth != Depth::Glance && isAmong(check.id, message.findings);
        };
        const bool isOfDisk = end == EndedBy::Startup && std::ranges::none_of(allChecks(), readsRecords);
        wholeLogDir = wholeLogDir || (isOfDisk && opened.partitionDir.empty());
    }
};

/// Gives the finding to each diagnosis in whose scope it is. A line of a checkpoint also counts for its partition.
void distributeFinding(const Finding& finding, std::vector<Diagnosis>& diagnoses, const std::vector<DirSet>& scopes)
{
    for (std::size_t i = 0; i < diagnoses.size(); ++i) {
        const bool inScope = diagnoses[i].place == LogPlace{} || scopes[i].contains(finding.dir) ||
                             (!finding.lineOf.empty() && scopes[i].contains(finding.lineOf));
        if (inScope && isCheckable(diagnoses[i])) {
            addFinding(diagnoses[i], finding);
        }
    }
}

struct StateText {
    std::string_view name;
    const char* sentence;
};

/// Indexed by State.
constexpr auto kStateTexts = std::to_array<StateText>({
    {"not-checked", TR("Not checked.")},
    {"confirmed", TR("The check confirms a problem.")},
    {"informational", TR("The files have related findings, but no problem.")},
    {"not-found", TR("No such problem was found in the files as they are now.")},
    {"absent", TR("Not found in the opened directory. The file or partition was deleted, or is in another directory.")},
    {"unreadable", TR("Unknown, because some files could not be read.")},
    {"not-sent", TR("Unknown, because files that would show it were not sent.")},
});

std::string pathMarkdown(const std::string& dir, const std::string& file)
{
    return markdownEscaped(escapeName(dir + (dir.empty() || file.empty() ? "" : "/") + file));
}

/// Null for a message that did not decide how a run ended.
const char* failureSentence(MessageRole role)
{
    switch (role) {
    case MessageRole::EndedStart:
        return TR("This is why the last startup failed.");
    case MessageRole::DelaysStart:
        return TR("This is why the broker does not become ready.");
    case MessageRole::EndedRun:
        return TR("This is why the broker stopped.");
    case MessageRole::TookDirOffline:
        return TR("This error took a log directory offline.");
    case MessageRole::EndedEarlierRun:
        return TR("This error stopped the broker in an earlier run.");
    default:
        return nullptr;
    }
}

Text timesLogged(const LogMatch& match)
{
    return {{TR_N("Logged %n times, first on line %1."), "Logged %n time, on line %1."},
            {arg::count(match.firstLine)},
            match.count};
}

/// A list item for each partition that the message is about.
std::string partitionItemsMarkdown(const LogMatch& match, bool pasted, const Translate& translate)
{
    std::string out;
    for (LogQuote quote : match.byPartition) {
        // Without its text, sentenceOf() only says where the line is, and does not repeat it for each partition.
        quote.text.clear();
        const std::string& dir = quote.values.place.dir;
        std::string item = dir.empty() ? "" : escapeName(dir) + ": ";
        item += translate(detailOf(match, quote)) + ' ';
        if (!pasted) {
            item += translate(sentenceOf(quote));
        }
        if (const std::string_view trimmed = withoutBlanks(item); !trimmed.empty()) {
            out += "- " + markdownEscaped(std::string(trimmed)) + '\n';
        }
    }
    return out;
}

/// What the log itself says about a message. `alone`: the log has no other match.
std::string occurrenceMarkdown(const LogMatch& match, bool alone, const Translate& translate)
{
    std::string out;
    const auto add = [&](const Text& text) {
        if (!text.empty()) {
            out += out.empty() ? "" : " ";
            out += markdownEscaped(translate(text));
        }
    };

    const bool pasted = match.last.source.empty();
    if (const char* const failure = failureSentence(match.role)) {
        add(sentence(failure));
    }
    // A message from a log file has its place in the quote below. For pasted text the line is named here, unless it is
    // the first line and the only match.
    if (match.count > 1 || (pasted && (match.firstLine > 1 || !alone))) {
        add(timesLogged(match));
    }
    // Only a message about deleted or lost logs has `byPartition`, with a quote for each partition.
    if (match.byPartition.empty()) {
        add(detailOf(match, match.last));
        // Pasted text is quoted back only for an unknown error, which has no title to tell it by.
        if (!pasted) {
            add(sentenceOf(match.last));
        } else if (!isKnown(match)) {
            add(sentence(TR("%1"), {arg::words(match.last.text)}));
        }
    }
    out += out.empty() ? "" : "\n\n";

    if (!match.byPartition.empty()) {
        out += partitionItemsMarkdown(match, pasted, translate) + '\n';
    }
    return out;
}

/// Whether a message gets only a line under "Also in the log". `logHasFailure`: some message decided how a run ended.
bool isSideNote(const LogMatch& match, bool logHasFailure, bool alone)
{
    if (failureSentence(match.role) != nullptr) {
        return false;
    }
    // Past: the message no longer applies, or a more exact one names its cause. Transient: healthy clusters log it for
    // a moment too.
    const bool isOver = match.role == MessageRole::Past;
    if (isOver && match.message->runEffect == RunEffect::Transient && !alone) {
        return true;
    }
    return logHasFailure && (isOver || match.last.level == LogLevel::Info);
}

std::string requestMarkdown(const Step& request, const Translate& translate)
{
    return fmt::format("{}\n\n```text\n{}\n```\n", markdownEscaped(translate(request.text)), request.command);
}

std::string answersMarkdown(std::span<const LogAnswer> answers, std::span<const Diagnosis> diagnoses,
                            const CaseFixes& fixes, const Translate& translate)
{
    const bool diagnosesAsk =
        std::ranges::any_of(diagnoses, [](const Diagnosis& each) { return !each.requests.empty(); });
    std::string out;
    for (const LogAnswer& answer : answers) {
        const std::string text = translate(sentencesAsOneText({answer.verdict, fixes.explanationOf(answer)}));
        out += fmt::format("{}\n\n{}\n\n", markdownEscaped(translate(headingOf(answer))), markdownEscaped(text));
        if (answer.request && !diagnosesAsk) {
            out += requestMarkdown(*answer.request, translate) + '\n';
        }
    }
    return out;
}

/// Whether the case shows that the line is no problem now. The general fix of its message would contradict that.
bool replacesGeneralAdvice(const LogAnswer& answer)
{
    const bool isHeldAgainstItsLog = answer.pasted && !answer.source.empty();
    const bool isOnlyNote = answer.kind == LogAnswer::Kind::NotInFiles && !answer.incident;
    return answer.kind == LogAnswer::Kind::Over || (isHeldAgainstItsLog && isOnlyNote);
}

std::string withoutFirstParagraph(const std::string& markdown)
{
    constexpr std::string_view kBreak = "\n\n";
    const std::size_t end = markdown.find(kBreak);
    return end == std::string::npos ? std::string() : markdown.substr(end + kBreak.size());
}

std::string listMarkdown(const char* heading, const std::string& items, const Translate& translate)
{
    return items.empty() ? "" : fmt::format("## {}\n\n{}\n", markdownEscaped(translate(sentence(heading))), items);
}

} // namespace

std::vector<LogMatch> matchesOf(const std::vector<LogDigest>& logs)
{
    std::vector<LogMatch> matches;
    for (LogStory& story : storiesOf(logs)) {
        std::ranges::move(story.matches, std::back_inserter(matches));
    }
    return matches;
}

Result<std::vector<LogMatch>> scanLogFile(const std::string& path, const RunContext& context)
{
    CaseEvidence evidence;
    if (const Status read = addLogs(evidence, path, context); !read || !evidence.unread.empty()) {
        return read ? evidence.unread.front() : read.error();
    }
    return matchesOf(evidence.logs);
}

bool isKnown(const LogMatch& match)
{
    return match.message != &kUnknownError;
}

std::string_view diagnosisStateName(Diagnosis::State state)
{
    return kStateTexts.at(static_cast<std::size_t>(state)).name;
}

std::vector<Diagnosis> diagnosesOf(std::span<const LogMatch> matches)
{
    std::vector<Diagnosis> diagnoses;
    for (const LogMatch& match : matches) {
        for (const LogPlace& place : match.places) {
            const auto isSame = [&](const Diagnosis& each) {
                return each.message == match.message && each.place == place;
            };
            if (isKnown(match) && std::ranges::none_of(diagnoses, isSame)) {
                diagnoses.push_back({match.message, match.message->findings, place});
            }
        }
    }
    return diagnoses;
}

Result<std::vector<Diagnosis>> diagnose(std::vector<Diagnosis> diagnoses, const Case& subject,
                                        const RunContext& context, std::vector<LogAnswer>* answers)
{
    const Opened& opened = subject.inputs().front().opened;
    const auto root = readRoot(*opened.directory);
    const Result<LogDirListing> listing = opened.partitionDir.empty()
                                              ? listLogDir(*opened.directory)
                                              : Result<LogDirListing>(LogDirListing{{opened.partitionDir}, {}});
    if (!root || !listing) {
        return root ? listing.error() : root.error();
    }

    DiagnosisCheck check{.answersLines = answers != nullptr};
    // A line that is held against other logs can have its answer in any partition, so all is read as by `check`.
    if (check.answersLines && subject.evidence().logs.size() > 1) {
        check.wholeLogDir = opened.partitionDir.empty();
        check.options = AssessOptions();
    }
    for (Diagnosis& each : diagnoses) {
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "the check was stopped"};
        }
        check.add(each, locate(each, opened, listing.value().partitionDirs, root.value()), opened);
    }

    DirSet unreadable;
    AssessEvents events;
    events.failed = [&](const std::string& dir, const Error&) { unreadable.insert(dir); };
    events.finding = [&](const Finding& finding) {
        if (finding.has(Trait::Unreadable)) {
            unreadable.insert(finding.dir);
        }
        distributeFinding(finding, diagnoses, check.scopes);
    };
    if (!check.dirs.empty() || answers != nullptr) {
        check.dirs.erase(std::string()); // the root is no partition directory
        const Assessment checked =
            assess(check.wholeLogDir ? subject : subject.narrowedTo({check.dirs.begin(), check.dirs.end()}),
                   check.options, context, events);
        if (checked.isCancelled()) {
            return *checked.error;
        }
        if (answers != nullptr) {
            *answers = checked.answers;
        }
    }

    for (std::size_t i = 0; i < diagnoses.size(); ++i) {
        const bool failed =
            std::ranges::any_of(unreadable, [&](const std::string& dir) { return check.scopes[i].contains(dir); });
        diagnoses[i].state = isCheckable(diagnoses[i]) ? stateOf(diagnoses[i], failed) : DiagnosisState::NotChecked;
        if (diagnoses[i].state == DiagnosisState::NotFound && lacksSettingsFor(diagnoses[i], subject)) {
            diagnoses[i].state = DiagnosisState::NotChecked;
        }
        askForUnsentFiles(diagnoses[i], subject);
    }
    return diagnoses;
}

std::string diagnosisMarkdown(const Diagnosis& diagnosis, const CaseFixes& fixes, const Translate& translate)
{
    const std::string path = pathMarkdown(diagnosis.place.dir, diagnosis.place.file);
    std::string state = translate(sentence(kStateTexts.at(static_cast<std::size_t>(diagnosis.state)).sentence));
    if (diagnosis.state == DiagnosisState::Informational &&
        std::ranges::all_of(diagnosis.findings, &Finding::harmless)) {
        state = translate(sentence(TR("The files explain this log message. It does not indicate corruption.")));
    }
    if (diagnosis.state == DiagnosisState::NotChecked && path.empty()) {
        return {};
    }
    if (diagnosis.otherProblems > 0) {
        state += " " +
                 translate({{TR_N("The check also found %n other problems."), "The check also found %n other problem."},
                            {},
                            diagnosis.otherProblems});
    }

    std::string out = labelled(path.empty() ? translate(sentence(TR("Opened directory"))) : path, state);
    for (const Finding& finding : diagnosis.findings) {
        const std::string where = pathMarkdown(finding.dir, finding.file);
        out += fmt::format("- {}{} {} (`{}`)\n", where == path || where.empty() ? "" : where + ": ",
                           markdownEscaped(translate(finding.sentence)),
                           markdownEscaped(translate(fixes.fixOf(finding).how)), finding.id);
    }
    for (const Step& request : diagnosis.requests) {
        out += requestMarkdown(request, translate);
    }
    return out + "\n";
}

std::string matchesMarkdown(std::span<const LogMatch> matches, std::span<const Diagnosis> diagnoses,
                            const Translate& translate, const std::function<std::string(std::size_t)>& nextStep,
                            std::span<const LogAnswer> answers, const CaseFixes& fixes)
{
    const bool failed = std::ranges::any_of(matches, [](const LogMatch& each) { return failureSentence(each.role); });
    const bool alone = matches.size() == 1;

    // A message that matters gets a section. The others are only listed at the end.
    std::string out = answersMarkdown(answers, diagnoses, fixes, translate);
    std::string unknown;
    std::string sideNotes;
    for (const LogMatch& match : matches) {
        const std::string title = markdownEscaped(translate(sentence(match.message->title)));
        if (!isKnown(match) && failureSentence(match.role) == nullptr) {
            unknown += "- " + std::string(withoutBlanks(occurrenceMarkdown(match, /*alone=*/false, translate))) + '\n';
            continue;
        }
        if (isSideNote(match, failed, alone)) {
            sideNotes += fmt::format("- {} (`{}`). {}\n", title, match.message->id, translate(timesLogged(match)));
            continue;
        }

        const auto answer = std::ranges::find(answers, match.message->id, &LogAnswer::message);
        if (answer != answers.end() && replacesGeneralAdvice(*answer)) {
            continue;
        }

        out += fmt::format("## {}\n\n", title) + occurrenceMarkdown(match, alone, translate);
        const bool answerHasMeaning = answer != answers.end() && answer->kind == LogAnswer::Kind::NotInFiles;
        const std::string entry = messageMarkdown(*match.message, fixes.fixOf(*match.message), translate);
        out += answerHasMeaning ? withoutFirstParagraph(entry) : entry;
        for (std::size_t i = 0; i < diagnoses.size() && match.byPartition.empty(); ++i) {
            if (diagnoses[i].message == match.message) {
                out += diagnosisMarkdown(diagnoses[i], fixes, translate) + nextStep(i);
            }
        }
        if (match.morePlaces) {
            out += translate(sentence(TR("The server log mentions more locations than are listed here."))) + "\n\n";
        }
    }
    return out + listMarkdown(TR("Errors that Seglens does not recognise"), unknown, translate) +
           listMarkdown(TR("Also in the server log"), sideNotes, translate);
}

} // namespace core
