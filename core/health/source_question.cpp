// Files without a clean shutdown file come either from a crash or from copying a running broker, and an incomplete last
// batch is a problem only in the first case. This file counts the brokers by that source for the answer's first line,
// guesses the likelier source, and merges the problems that depend on it into one "question".
//
// The case (`subject`) is everything that the user gave, and a broker is in view if the user asked about it. An
// incident is the findings of one cause, and `copyExplains` marks a finding that copying can cause. A step is one thing
// for the user to do. A story is what a broker's server logs say, and a run in it is one life of the process.

#include "core/health/source_question.h"

#include <algorithm>
#include <array>

#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/health/catalogue/finding_draft.h"
#include "core/payload/cluster_state.h"

namespace core {

namespace {

struct SourceWords {
    BrokerSource source;
    Sentence all;     // if every broker has this source
    const char* some; // in the list behind their number
};

constexpr auto kSourceWords = std::to_array<SourceWords>({
    {BrokerSource::Stopped, {CORE_TEXT_N("core", "%n stopped brokers"), "%n stopped broker"}, nullptr},
    {BrokerSource::RunningHere,
     {CORE_TEXT_N("core", "%n running brokers"), "%n running broker"},
     CORE_TEXT("core", "%1 running")},
    {BrokerSource::LiveCopy,
     {CORE_TEXT_N("core", "%n brokers copied while running"), "%n broker copied while running"},
     CORE_TEXT("core", "%1 copied while running")},
    {BrokerSource::Crashed,
     {CORE_TEXT_N("core", "%n crashed brokers"), "%n crashed broker"},
     CORE_TEXT("core", "%1 crashed")},
    {BrokerSource::CrashedOrCopied,
     {CORE_TEXT_N("core", "%n brokers (crashed or copied while running)"),
      "%n broker (crashed or copied while running)"},
     CORE_TEXT("core", "%1 crashed or copied while running")},
});

/// Only the log manager writes the checkpoints and the clean shutdown file. So a controller, or a broker that has never
/// started, lacks that file although it has stopped.
bool hasLoadedLogs(const Case& subject, const Broker& broker)
{
    const auto hasTraces = [](const std::shared_ptr<const Directory>& logDir) {
        const Result<std::optional<DirEntry>> checkpoint = logDir->find(kRecoveryPointFile);
        if (checkpoint && checkpoint.value()) {
            return true;
        }
        const Result<LogDirListing> listing = listLogDir(*logDir);
        const auto isOfTopic = [](const std::string& dir) { return dir != kClusterMetadataDir; };
        return listing && std::ranges::any_of(listing.value().partitionDirs, isOfTopic);
    };
    return std::ranges::any_of(subject.directoriesOf(broker.logDirs), hasTraces);
}

/// Whether the metadata or the server log shows that the broker's last run has ended.
bool seemsToBeDown(const Case& subject, const Broker& broker)
{
    if (broker.cluster != nullptr && broker.nodeId) {
        const auto registration = broker.cluster->quorum.brokers.find(*broker.nodeId);
        if (registration != broker.cluster->quorum.brokers.end() && registration->second.isDown()) {
            return true;
        }
    }
    const LogStory* const story = subject.evidence().storyOf(broker.nodeId, subject.brokers().size() == 1);
    return story != nullptr && !story->runs.empty() && story->runs.back().end != LoggedRun::End::Unknown;
}

/// A running cluster appends to its metadata log twice a second, so copies of its nodes end at different offsets.
bool haveStoppedTogether(const Case& subject)
{
    std::vector<std::optional<Offset>> ends;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        const Result<PartitionDir> metadataLog =
            glancePartition(logDir.directory, kClusterMetadataDir, std::make_shared<const RootState>());
        if (metadataLog && !metadataLog.value().segments.empty()) {
            ends.push_back(glanceLogEnd(metadataLog.value()));
        }
    }
    return ends.size() > 1 && ends.front() && std::ranges::count(ends, ends.front()) == std::ssize(ends);
}

bool isExplainedByCopy(const CaseIncident& incident, std::span<const Finding> findings)
{
    const auto isOwnProblem = [findings](std::size_t i) { return isProblem(findings[i]) && !findings[i].copyExplains; };
    return incident.first.kind == Incident::Kind::Problem && std::ranges::none_of(incident.findings, isOwnProblem);
}

Text questionTitle(const Text& ifCrashed, LikelierSource likelier, bool isOnlyProblem)
{
    const Text copied = sentence(
        isOnlyProblem ? CORE_TEXT("core", "If these files were copied from a running broker, nothing is wrong.")
                      : CORE_TEXT("core", "If these files were copied from a running broker, this is not a problem."));
    const Text crashed = assumingCrash(ifCrashed);
    // Among several problems, this one must be stated before a sentence can dismiss it.
    const bool isCopyFirst = isOnlyProblem && likelier == LikelierSource::Copy;
    const Text& first = isCopyFirst ? copied : crashed;
    const Text& second = isCopyFirst ? crashed : copied;
    return sentence(CORE_TEXT("core", "%1 %2"), {arg::text(first), arg::text(second)});
}

void absorbIncident(CaseIncident& question, const CaseIncident& other)
{
    question.repeats.push_back(other.first.cause);
    std::ranges::copy(other.repeats, std::back_inserter(question.repeats));
    std::ranges::copy(other.findings, std::back_inserter(question.findings));
    // Severity is ordered worst first.
    question.first.severity = std::min(question.first.severity, other.first.severity);
}

/// Makes the steps refer to the incidents by their new indexes, and gives each problem those that serve it.
void renumberSteps(Assessment& assessment, std::span<const std::size_t> newIndexes)
{
    for (CaseIncident& incident : assessment.incidents) {
        if (incident.first.kind == Incident::Kind::Problem) {
            incident.steps.clear();
        }
    }
    for (Step& step : assessment.steps) {
        std::set<std::size_t> served;
        for (const std::size_t old : step.incidents) {
            served.insert(newIndexes[old]);
        }
        step.incidents.assign(served.begin(), served.end());
        for (const std::size_t index : served) {
            if (CaseIncident& incident = assessment.incidents[index]; incident.first.kind == Incident::Kind::Problem) {
                incident.steps.push_back(step);
            }
        }
    }
}

} // namespace

Text brokersPhrase(const Case& subject, std::span<const BrokerSource> sources)
{
    std::int64_t brokers = 0;
    std::map<BrokerSource, std::int64_t> bySource;
    for (std::size_t i = 0; i < sources.size(); ++i) {
        const Broker& broker = subject.brokers()[i];
        // Without the files at the top of a log dir, nothing is known about the shutdown.
        if (!broker.inView || !broker.rootFiles) {
            continue;
        }
        ++brokers;
        const bool restsOnAbsentFile =
            sources[i] == BrokerSource::Crashed || sources[i] == BrokerSource::CrashedOrCopied;
        if (!restsOnAbsentFile || hasLoadedLogs(subject, broker)) {
            ++bySource[sources[i]];
        }
    }
    if (brokers == 0) {
        return sentence(CORE_TEXT("core", "Files without their log directory"));
    }

    // A node whose files cannot show how it ended counts with the others, unless those run.
    const bool hasOneSource =
        bySource.size() == 1 && (bySource.begin()->second == brokers || !bySource.contains(BrokerSource::RunningHere));
    if (bySource.empty() || hasOneSource) {
        const BrokerSource source = bySource.empty() ? BrokerSource::Stopped : bySource.begin()->first;
        return {std::ranges::find(kSourceWords, source, &SourceWords::source)->all, {}, brokers};
    }

    Text list;
    for (const SourceWords& words : kSourceWords) {
        if (words.some != nullptr && bySource.contains(words.source)) {
            const Text some = sentence(words.some, {arg::count(bySource.at(words.source))});
            list = list.empty() ? some : sentence(CORE_TEXT("core", "%1, %2"), {arg::text(list), arg::text(some)});
        }
    }
    return sentence(CORE_TEXT("core", "%1 brokers (%2)"), {arg::count(brokers), arg::text(list)});
}

LikelierSource likelierSourceOf(const Case& subject)
{
    const auto hasCrashed = [&subject](const Broker& broker) {
        return broker.inView && broker.source == BrokerSource::CrashedOrCopied && seemsToBeDown(subject, broker);
    };
    const bool isDown = std::ranges::any_of(subject.brokers(), hasCrashed) || haveStoppedTogether(subject);
    return isDown ? LikelierSource::Crash : LikelierSource::Copy;
}

void askForSource(Assessment& assessment, LikelierSource likelier)
{
    const auto isExplained = [&](const CaseIncident& each) { return isExplainedByCopy(each, assessment.findings); };
    if (std::ranges::none_of(assessment.incidents, isExplained)) {
        return;
    }

    // The question takes the place of the first of its problems, which is the worst.
    std::vector<CaseIncident> kept;
    std::vector<std::size_t> newIndexes;
    std::optional<std::size_t> question;
    for (CaseIncident& incident : assessment.incidents) {
        const bool belongsToQuestion = isExplained(incident);
        if (belongsToQuestion && question) {
            absorbIncident(kept[*question], incident);
            newIndexes.push_back(*question);
            continue;
        }
        if (belongsToQuestion) {
            question = kept.size();
        }
        incident.index = kept.size();
        newIndexes.push_back(kept.size());
        kept.push_back(std::move(incident));
    }
    assessment.incidents = std::move(kept);
    renumberSteps(assessment, newIndexes);

    const auto isOfProblem = [](const CaseIncident& each) { return each.first.kind == Incident::Kind::Problem; };
    const bool isOnlyProblem = std::ranges::count_if(assessment.incidents, isOfProblem) == 1;
    CaseIncident& asked = assessment.incidents[*question];
    asked.ifCrashed = asked.title;
    asked.title = questionTitle(asked.ifCrashed, likelier, isOnlyProblem);
    if (!asked.titleInList.empty()) {
        asked.titleInList = questionTitle(asked.titleInList, likelier, isOnlyProblem);
    }
}

Text assumingCrash(const Text& statement)
{
    return sentence(CORE_TEXT("core", "If the broker crashed, %1"), {arg::afterComma(statement)});
}

Text howToSettleSource()
{
    return sentence(CORE_TEXT("core", "The files cannot tell a copy from a crash. Add --source live-copy or --source "
                                      "crashed. The steps assume a crash."));
}

} // namespace core
