#include "core/diagnosis/incidents/verdict.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>

#include "core/base/stable_order.h"
#include "core/diagnosis/incidents/recommendation.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

namespace {

std::vector<Text> notCheckedOf(const Coverage& coverage)
{
    std::vector<Text> gaps = coverage.unreadable;
    const auto add = [&gaps](bool applies, const char* text) {
        if (applies) {
            gaps.push_back(sentence(text));
        }
    };
    const bool done = coverage.progress == Coverage::Progress::Done;
    add(coverage.progress == Coverage::Progress::Reading, TR("The files are still being read."));
    add(coverage.progress == Coverage::Progress::Stopped, TR("The check did not finish."));
    if (coverage.lacksPartitions()) {
        add(done && gaps.empty(), coverage.onlyEvidence ? TR("The broker's data files were not provided.")
                                                        : TR("There is no partition directory to check."));
        return gaps;
    }
    add(coverage.indexWithoutLog, TR("Without its .log file, an index cannot be verified."));
    add(coverage.filtered, TR("Only the selected checks or files were included."));
    add(coverage.depth == Depth::Glance, TR("Only the names, sizes and ends of the files were read, not the batches."));
    add(done && coverage.depth == Depth::Walk,
        TR("Only batch headers and checksums were read. Records were not decoded."));
    add(done && coverage.innerCrcsUnread, TR("The CRCs inside compressed messages of the formats v0 and v1 were not "
                                             "verified. Add --depth decode for that."));
    add(!coverage.rootFiles, TR("The log directory's top-level files are not included, so checkpoints "
                                "and the clean shutdown file were not checked."));
    add(coverage.metadataUnread, TR("The metadata log was not read: feature levels, the quorum and "
                                    "replica assignments were not checked."));
    if (coverage.otherPartitions > 0 && !coverage.filtered) {
        gaps.push_back({{TR_N("The broker's other %n partitions were not checked."),
                         "The broker's other partition was not checked."},
                        {},
                        static_cast<std::int64_t>(coverage.otherPartitions)});
    }
    return gaps;
}

std::vector<Text> scopeOf(const Coverage& coverage)
{
    std::vector<Text> scope;
    if (coverage.uncompared != Tri::No) {
        scope.push_back(sentence(coverage.uncompared == Tri::Yes ? TR("Other replicas were not compared.")
                                                                 : TR("Other replicas, if any, were not compared.")));
    }
    if (coverage.confluentTier) {
        scope.push_back(sentence(TR("Seglens cannot read Confluent's tiered storage, so it cannot tell "
                                    "whether the offsets before the local segments are there.")));
    } else if (coverage.remoteSegments) {
        scope.push_back(sentence(TR("The segments in tiered storage were not read.")));
    }
    return scope;
}

const char* titleWithoutFindings(const Coverage& coverage)
{
    if (coverage.coversItsFiles()) {
        return TR("No problems found in the selected files");
    }
    if (coverage.progress == Coverage::Progress::Reading) {
        return TR("No problems found so far");
    }
    if (coverage.progress == Coverage::Progress::Stopped || !coverage.unreadable.empty() || coverage.indexWithoutLog) {
        return TR("Not fully checked");
    }
    if (coverage.lacksPartitions()) {
        return coverage.onlyEvidence ? TR("Seglens found no current problem in the server logs and settings")
                                     : TR("No Kafka partitions here");
    }
    return coverage.isComplete() ? TR("No problems found") : TR("No problems found in a partial check");
}

bool isUnsettled(const Finding& finding)
{
    return finding.has(Trait::Unsettled) && !isProblem(finding);
}

/// Each kind of open question once, with the first partition that raises it.
void addOpenQuestions(std::span<const Finding> findings, const Coverage& coverage, std::vector<Text>& notChecked)
{
    std::map<std::pair<std::string_view, std::uint8_t>, std::vector<const Finding*>> byId; // and variant
    for (const Finding& finding : findings) {
        if (isUnsettled(finding)) {
            byId[{finding.id, finding.sentenceVariant}].push_back(&finding);
        }
    }
    std::vector<Text> questions;
    for (const auto& [id, all] : byId) {
        const Finding& first = *all.front();
        Text text = first.sentence;
        if (coverage.partitions > 1 && !first.dir.empty() && !text.args.find("dir")) {
            text = sentence(TR("%1: %2"), {arg::path(first.dir), text});
        }
        // A sentence that names its partition covers the other replicas that have the same sentence.
        const auto isFurtherPlace = [&first](const Finding* each) {
            const bool isCovered = first.sentence.args.find("dir") && each->sentence == first.sentence;
            return each != &first && !each->dir.empty() && !isCovered;
        };
        if (const auto more = std::ranges::count_if(all, isFurtherPlace); more > 0) {
            text = {{TR_N("%1 The same applies in %n more places."), "%1 The same applies in %n more place."},
                    {text},
                    more};
        }
        questions.push_back(std::move(text));
    }
    notChecked.insert(notChecked.begin(), questions.begin(), questions.end());
}

/// The first informational finding that may explain what the user saw, if nothing is worse.
const Finding* leadingNotice(std::span<const Finding> findings, const Verdict& verdict)
{
    const bool leads = !verdict.incidents.empty() && verdict.incidents.front().kind == Incident::Kind::Notice;
    return verdict.complete && leads ? &findings[verdict.incidents.front().cause] : nullptr;
}

/// The worst problem of another kind, so that repeats of the first cannot hide it.
Text nextProblemOf(std::span<const Finding> findings, std::span<const Incident> incidents)
{
    const std::vector<Repeats> kinds = repeatsOf(incidents, findings);
    if (kinds.size() > 1 && kinds[1].front()->kind == Incident::Kind::Problem) {
        return findings[kinds[1].front()->cause].sentence;
    }
    return {{TR_N("The same problem occurs in %n more places."), "The same problem occurs in %n more place."},
            {},
            std::ssize(kinds.front()) - 1};
}

Problem problemOf(std::span<const Finding> findings, const Verdict& verdict, const Coverage& coverage)
{
    const std::int64_t problems = std::ranges::count_if(findings, isProblem);
    Problem problem = problems > 0 ? problemAt(findings[verdict.incidents.front().cause], coverage) : Problem{};
    problem.informational = std::ssize(findings) - problems;
    if (problems > 0) {
        const Incident& worst = verdict.incidents.front();
        const auto counts = [&](std::size_t i) { return isProblem(findings[i]); };
        const Incident& mostSevere = *std::ranges::min_element(verdict.incidents, {}, &Incident::severity);
        problem.severity = mostSevere.severity;
        problem.worstId = findings[mostSevere.cause].id;
        problem.rating = ratingOf(*problem.severity);
        problem.more = problems - std::ranges::count_if(worst.related, counts) - 1;
        problem.provisional = coverage.progress == Coverage::Progress::Reading;
        if (!verdict.complete && !problem.provisional) {
            problem.details.push_back(verdict.notChecked.front());
        } else if (problem.more > 0) {
            problem.details.push_back(nextProblemOf(findings, verdict.incidents));
        } else if (problems > 1) {
            problem.details.push_back(findings[worst.fix != worst.cause ? worst.fix : worst.related.front()].sentence);
        }
    } else {
        problem.rating = verdict.complete ? Rating::Healthy : Rating::Unknown;
        const bool unsettled = std::ranges::any_of(findings, isUnsettled);
        problem.title = sentence(unsettled ? TR("Not fully checked") : titleWithoutFindings(coverage));
        problem.details = verdict.notChecked;
        if (verdict.complete) {
            problem.details.insert(problem.details.end(), verdict.scope.begin(), verdict.scope.end());
        }
        if (verdict.notice) {
            problem.details = {findings[*verdict.notice].sentence};
        }
        problem.details.resize(std::min<std::size_t>(problem.details.size(), 2));
    }
    return problem;
}

} // namespace

void Coverage::add(const Coverage& other)
{
    progress = std::max(progress, other.progress);
    partitions += other.partitions;
    withoutTopics = withoutTopics || other.withoutTopics;
    rootFiles = rootFiles && other.rootFiles;
    live = live || other.live;
    std::ranges::copy(other.unreadable, std::back_inserter(unreadable));
    indexWithoutLog = indexWithoutLog || other.indexWithoutLog;
    metadataUnread = metadataUnread || other.metadataUnread;
    otherPartitions += other.otherPartitions;
}

void Coverage::addUnreadable(const Error& error)
{
    if (error.code == Errc::Cancelled) {
        progress = Progress::Stopped;
    } else {
        unreadable.push_back(
            sentence(error.code == Errc::Io ? TR("Read error: %1.") : TR("Not checked: %1."), {arg::error(error)}));
    }
}

bool Coverage::isComplete() const
{
    return progress == Progress::Done && depth != Depth::Glance && !lacksPartitions() && !filtered &&
           unreadable.empty();
}

bool Coverage::coversItsFiles() const
{
    Coverage ofFiles = *this;
    ofFiles.filtered = !singleFiles || indexWithoutLog;
    return ofFiles.isComplete();
}

const AffectedRecords& Verdict::affected() const
{
    static const AffectedRecords none;
    return affectedList != nullptr ? *affectedList : none;
}

Rating ratingOf(Severity severity)
{
    constexpr std::array kRatings{Rating::Blocked, Rating::Blocked,  Rating::Loss,
                                  Rating::Wrong,   Rating::Degraded, Rating::Healthy};
    return kRatings.at(static_cast<std::size_t>(severity));
}

Problem problemAt(const Finding& cause, const Coverage& coverage)
{
    return {.title = findingTitle(cause),
            .id = cause.id,
            .dir = coverage.partitions > 1 ? cause.partition() : std::string(),
            .rootFile = cause.dir.empty() ? cause.file : std::string(),
            .segment = cause.segment,
            .details = {cause.sentence}};
}

Verdict verdictOf(std::span<const Finding> findings, const StartOutlook& outlook, const Coverage& coverage)
{
    Verdict verdict;
    verdict.incidents = incidentsOf(findings);
    blameCorruptLeaders(verdict.incidents, findings);
    const bool anyProblem = std::ranges::any_of(findings, isProblem);
    verdict.complete = coverage.isComplete() && (anyProblem || std::ranges::none_of(findings, isUnsettled));
    verdict.notChecked = notCheckedOf(coverage);
    verdict.scope = scopeOf(coverage);
    addOpenQuestions(findings, coverage, verdict.notChecked);
    for (const Finding& finding : findings) {
        if (finding.has(Trait::LimitsCoverage) && !isUnsettled(finding)) {
            verdict.notChecked.push_back(finding.sentence);
        }
    }
    if (std::ranges::any_of(findings, [](const Finding& finding) {
            return finding.has(Trait::OpenTransaction) && !finding.has(Trait::AbortedByCoordinator) &&
                   !isProblem(finding) && !finding.harmless;
        })) {
        verdict.notChecked.push_back(
            sentence(TR("These files do not show whether the open transactions are hanging.")));
    }
    const Finding* const notice = leadingNotice(findings, verdict);
    if (notice != nullptr && !anyProblem && !notice->has(Trait::LimitsCoverage)) {
        verdict.notice = verdict.incidents.front().cause;
    }
    verdict.problem = problemOf(findings, verdict, coverage);
    verdict.action = recommendationBeforeSteps(findings, coverage);

    verdict.startup = nextStartupOf(findings, outlook, coverage, notice);
    return verdict;
}

std::string inEnglish(const Text& text)
{
    return english(text);
}

Text headlineOf(const Problem& problem, const Translate& translate)
{
    Text text = problem.title;
    const auto soFar = [&] { return translate ? arg::words(translate(text)) : arg::text(text); };
    if (problem.segment && isAmong(problem.id, FindingSet{Trait::TitleNamesSegment})) {
        // Avoids "Missing segment in segment 554".
        const std::string log = segmentFileName(*problem.segment, ".log");
        text = sentence(TR("%1 (%2)"), {soFar(), arg::path(problem.dir.empty() ? log : problem.dir + '/' + log)});
    } else if (problem.segment) {
        text = sentence(problem.dir.empty() ? TR("%1 in segment %2") : TR("%1 in segment %2 of %3"),
                        {soFar(), *problem.segment, arg::path(problem.dir)});
    } else if (!problem.dir.empty() || !problem.rootFile.empty()) {
        text = sentence(TR("%1 (%2)"), {soFar(), arg::path(problem.dir.empty() ? problem.rootFile : problem.dir)});
    }
    if (problem.more > 0) {
        text = {{TR_N("%1, and %n more findings"), "%1, and %n more finding"}, {soFar()}, problem.more};
    }
    return problem.provisional ? sentence(TR("So far: %1"), {soFar()}) : text;
}

Text sentenceOf(const Problem& problem, const Translate& translate)
{
    const TextArg headline = arg::words(translate(headlineOf(problem, translate)));
    if (problem.rating == Rating::Healthy && problem.id.empty() && problem.informational > 0) {
        return {{TR_N("%1 (%n informational findings)."), "%1 (%n informational finding)."},
                {headline},
                problem.informational};
    }
    return sentence(TR("%1."), {headline});
}

Text sentenceOf(const Recommendation& action, const Translate& translate)
{
    const TextArg headline = arg::words(translate(action.headline));
    return action.explanation.empty() ? sentence(TR("%1."), {headline})
                                      : sentence(TR("%1. %2"), {headline, arg::words(translate(action.explanation))});
}

bool isListedBefore(const Finding& a, const Finding& b)
{
    const auto key = [](const Finding& finding) {
        return std::make_tuple(finding.severity, finding.harmless, finding.input, std::string_view(finding.dir),
                               finding.segment, std::string_view(finding.file),
                               finding.places.empty() ? std::uint64_t{0} : finding.places.front().filePos,
                               std::string_view(finding.id));
    };
    return key(a) < key(b);
}

void sortFindings(std::vector<Finding>& findings)
{
    rearrange(findings, stableOrder(findings, isListedBefore));
}

} // namespace core
