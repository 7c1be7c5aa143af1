#include "core/manual/diagnosis.h"

#include <array>
#include <fmt/format.h>
#include <set>

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/case/read_evidence.h"
#include "core/manual/reference.h"
#include "core/report/ticket/markup.h"
#include "core/server_log/messages/message_rows.h"
#include "core/server_log/quote_text.h"

namespace core {

namespace {

using State = Diagnosis::State;
using DirSet = std::set<std::string>;

constexpr std::size_t kMaxRelatedFindings = 10;

bool isCheckable(const Diagnosis& diagnosis)
{
    return !diagnosis.wanted || !diagnosis.wanted->empty();
}

bool asksForId(const Diagnosis& diagnosis, std::string_view id)
{
    return !diagnosis.wanted || diagnosis.wanted->contains(id);
}

bool isRelated(const Diagnosis& diagnosis, const Finding& finding)
{
    const LogPlace& place = diagnosis.place;
    if (!diagnosis.wanted) {
        return finding.file == place.file;
    }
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
    if (diagnosis.message != nullptr && !partitions.empty() && partitions[0].find('/') != std::string::npos &&
        isRootFile(parseFileName(place.file).kind)) {
        place = {}; // in a folder of several log directories, any of them may be meant
    }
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
        if (!place.dir.empty() && dir != place.dir && !dir.ends_with("/" + place.dir) && !renamed) {
            continue;
        }
        const Result<PartitionDir> partition = glancePartition(opened.directory, dir, root);
        if (!partition) {
            dirs.insert(dir); // the check reports it as unreadable
            continue;
        }
        const PartitionDir& files = partition.value();
        if (place.offset && place.file.empty() && !place.dir.empty()) {
            const Segment* segment = files.segmentOf(*place.offset);
            if (segment == nullptr) {
                continue;
            }
            place.segment = segment->base;
            place.file = segment->log.name;
        }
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

State stateOf(const Diagnosis& diagnosis, bool unreadable)
{
    if (std::ranges::any_of(diagnosis.findings, isProblem)) {
        return State::Confirmed;
    }
    if (unreadable) {
        return State::Unreadable;
    }
    if (!diagnosis.findings.empty()) {
        return State::Informational;
    }
    return diagnosis.located || diagnosis.place == LogPlace{} ? State::NotFound : State::Absent;
}

struct StateText {
    std::string_view name;
    const char* sentence;
};

/// Indexed by State.
constexpr auto kStateTexts = std::to_array<StateText>({
    {"not-checked", CORE_TEXT("core", "Not checked.")},
    {"confirmed", CORE_TEXT("core", "The check confirms a problem.")},
    {"informational", CORE_TEXT("core", "The files have related findings, but no problem.")},
    {"not-found", CORE_TEXT("core", "No such problem was found in the files as they are now.")},
    {"absent", CORE_TEXT("core", "Not in the opened directory. It was deleted, or it is in another directory.")},
    {"unreadable", CORE_TEXT("core", "Unknown, because some files could not be read.")},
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
        return CORE_TEXT("core", "This is why the last start failed.");
    case MessageRole::DelaysStart:
        return CORE_TEXT("core", "This is why the broker does not become ready.");
    case MessageRole::EndedRun:
        return CORE_TEXT("core", "This is why the broker stopped.");
    case MessageRole::TookDirOffline:
        return CORE_TEXT("core", "This took a log dir offline.");
    case MessageRole::EndedEarlierRun:
        return CORE_TEXT("core", "This ended an earlier run.");
    default:
        return nullptr;
    }
}

Text timesLogged(const LogMatch& match)
{
    return {{CORE_TEXT_N("core", "Logged %n times, first on line %1."), "Logged %n time, on line %1."},
            {arg::count(match.firstLine)},
            match.count};
}

/// What the log itself says about a message. Pasted text is not quoted back.
std::string occurrenceMarkdown(const LogMatch& match, bool alone, const Translate& translate)
{
    std::string out;
    const auto add = [&](const Text& text) {
        out += text.empty() ? "" : (out.empty() ? "" : " ") + markdownEscaped(translate(text));
    };
    const bool pasted = match.last.source.empty();
    if (const char* const failure = failureSentence(match.role)) {
        add(sentence(failure));
    }
    if (match.count > 1 || (pasted && (match.firstLine > 1 || !alone))) {
        add(timesLogged(match));
    }
    if (match.byPartition.empty()) {
        add(detailOf(match, match.last));
        add(!pasted          ? sentenceOf(match.last)
            : isKnown(match) ? Text()
                             : sentence(CORE_TEXT("core", "%1"), {arg::words(match.last.text)}));
    }
    out += out.empty() ? "" : "\n\n";
    for (LogQuote quote : match.byPartition) {
        quote.text.clear();
        const std::string& dir = quote.values.place.dir;
        const std::string item = (dir.empty() ? "" : escapeName(dir) + ": ") + translate(detailOf(match, quote)) + ' ' +
                                 (pasted ? "" : translate(sentenceOf(quote)));
        out += withoutBlanks(item).empty() ? "" : "- " + markdownEscaped(std::string(withoutBlanks(item))) + '\n';
    }
    return match.byPartition.empty() ? out : out + '\n';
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
                                        const RunContext& context)
{
    const Opened& opened = subject.inputs().front().opened;
    const auto root = readRoot(*opened.directory);
    const Result<LogDirListing> listing = opened.partitionDir.empty()
                                              ? listLogDir(*opened.directory)
                                              : Result<LogDirListing>(LogDirListing{{opened.partitionDir}, {}});
    if (!root || !listing) {
        return root ? listing.error() : root.error();
    }
    std::vector<DirSet> scopes;
    DirSet toCheck;
    bool wholeLogDir = false;
    AssessOptions options = AssessOptions::atDepth(Depth::Glance);
    for (Diagnosis& each : diagnoses) {
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "the check was stopped"};
        }
        scopes.push_back(locate(each, opened, listing.value().partitionDirs, root.value()));
        if (isCheckable(each)) {
            toCheck.insert(scopes.back().begin(), scopes.back().end());
            wholeLogDir = wholeLogDir || (each.place == LogPlace{} && opened.partitionDir.empty());
            for (const CheckInfo& check : allChecks()) {
                options.depth = asksForId(each, check.id) ? std::max(options.depth, check.depth) : options.depth;
            }
        }
    }
    DirSet unreadable;
    AssessEvents events;
    events.failed = [&](const std::string& dir, const Error&) { unreadable.insert(dir); };
    events.finding = [&](const Finding& finding) {
        if (finding.has(Trait::Unreadable)) {
            unreadable.insert(finding.dir);
        }
        for (std::size_t i = 0; i < diagnoses.size(); ++i) {
            const bool inScope = diagnoses[i].place == LogPlace{} || scopes[i].contains(finding.dir) ||
                                 (!finding.lineOf.empty() && scopes[i].contains(finding.lineOf));
            if (inScope && isCheckable(diagnoses[i])) {
                addFinding(diagnoses[i], finding);
            }
        }
    };
    if (!toCheck.empty()) {
        toCheck.erase(std::string());
        const Assessment checked = assess(wholeLogDir ? subject : subject.narrowedTo({toCheck.begin(), toCheck.end()}),
                                          options, context, events);
        if (checked.isCancelled()) {
            return *checked.error;
        }
    }
    for (std::size_t i = 0; i < diagnoses.size(); ++i) {
        const bool failed =
            std::ranges::any_of(unreadable, [&](const std::string& dir) { return scopes[i].contains(dir); });
        diagnoses[i].state = isCheckable(diagnoses[i]) ? stateOf(diagnoses[i], failed) : State::NotChecked;
    }
    return diagnoses;
}

std::string diagnosisMarkdown(const Diagnosis& diagnosis, const Translate& translate)
{
    const std::string path = pathMarkdown(diagnosis.place.dir, diagnosis.place.file);
    std::string state = translate(sentence(kStateTexts.at(static_cast<std::size_t>(diagnosis.state)).sentence));
    if (diagnosis.state == State::Informational && std::ranges::all_of(diagnosis.findings, &Finding::harmless)) {
        state =
            translate(sentence(CORE_TEXT("core", "The files explain this message, and it does not mean corruption.")));
    }
    if (diagnosis.state == State::NotChecked && path.empty()) {
        return {};
    }
    if (diagnosis.otherProblems > 0) {
        state += " " + translate({{CORE_TEXT_N("core", "The check also found %n other problems."),
                                   "The check also found %n other problem."},
                                  {},
                                  diagnosis.otherProblems});
    }
    std::string out = labelled(path.empty() ? translate(sentence(CORE_TEXT("core", "Opened directory"))) : path, state);
    for (const Finding& finding : diagnosis.findings) {
        const std::string where = pathMarkdown(finding.dir, finding.file);
        out += fmt::format("- {}{} {} (`{}`)\n", where == path || where.empty() ? "" : where + ": ",
                           markdownEscaped(translate(finding.sentence)), markdownEscaped(translate(finding.repair.how)),
                           finding.id);
    }
    return out + "\n";
}

std::string matchesMarkdown(std::span<const LogMatch> matches, std::span<const Diagnosis> diagnoses,
                            const Translate& translate, const std::function<std::string(std::size_t)>& nextStep)
{
    const bool failed = std::ranges::any_of(matches, [](const LogMatch& each) { return failureSentence(each.role); });
    std::string out;
    std::string unknown;
    std::string earlier;
    for (const LogMatch& match : matches) {
        const std::string title = markdownEscaped(translate(sentence(match.message->title)));
        if (!isKnown(match) && failureSentence(match.role) == nullptr) {
            unknown += "- " + std::string(withoutBlanks(occurrenceMarkdown(match, false, translate))) + '\n';
            continue;
        }
        const bool over = match.role == MessageRole::Past;
        const bool passing = over && match.message->runEffect == RunEffect::Transient && matches.size() > 1;
        if ((passing || (failed && (over || match.last.level == LogLevel::Info))) &&
            failureSentence(match.role) == nullptr) {
            earlier += fmt::format("- {} (`{}`). {}\n", title, match.message->id, translate(timesLogged(match)));
            continue;
        }
        out += fmt::format("## {}\n\n", title) + occurrenceMarkdown(match, matches.size() == 1, translate);
        out += messageMarkdown(*match.message, translate);
        for (std::size_t i = 0; i < diagnoses.size() && match.byPartition.empty(); ++i) {
            if (diagnoses[i].message == match.message) {
                out += diagnosisMarkdown(diagnoses[i], translate) + nextStep(i);
            }
        }
        if (match.morePlaces) {
            out +=
                translate(sentence(CORE_TEXT("core", "The log names more locations than are listed here."))) + "\n\n";
        }
    }
    return out + listMarkdown(CORE_TEXT("core", "Errors that Seglens does not know"), unknown, translate) +
           listMarkdown(CORE_TEXT("core", "Also in the log"), earlier, translate);
}

} // namespace core
