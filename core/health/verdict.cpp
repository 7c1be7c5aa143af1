#include "core/health/verdict.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>

#include "core/base/stable_order.h"

namespace core {

namespace {

/// Problems that only the running cluster or its clients can fix.
constexpr Traits kOfRunningCluster = Trait::Topic | Trait::OpenTransaction;

struct AdviceRow {
    Advice advice;
    const char* name;
    Sentence headline;
    const char* explanation = "";
};

constexpr auto kAdviceRows = std::to_array<AdviceRow>({
    {Advice::FetchFirst,
     "fetch-from-replica",
     {CORE_TEXT("core", "Copy from another replica first")},
     CORE_TEXT("core", "Acknowledged records are missing or corrupt here. Before this broker starts, restore them with "
                       "seglens repair. Pass the log directories of all brokers, or use --replica.")},
    {Advice::LookOnly, "do-not-modify", {CORE_TEXT("core", "Broker is running: do not modify files")}},
    {Advice::RepairFirst, "repair", {CORE_TEXT("core", "Repair before the broker starts")}},
    {Advice::Rebuild,
     "rebuild",
     {CORE_TEXT_N("core", "Rebuild %n index files, no loss"), "Rebuild %n index file, no loss"}},
    {Advice::LetTheBroker, "start-broker", {CORE_TEXT("core", "Let startup repair it")}},
    {Advice::Review, "review", {CORE_TEXT("core", "No file repair applies")}},
    {Advice::NothingUrgent, "not-urgent", {CORE_TEXT("core", "Nothing urgent")}},
    {Advice::NothingToDo, "none", {CORE_TEXT("core", "Nothing to do")}},
    {Advice::CheckAgain, "check-again", {CORE_TEXT("core", "Run a complete check")}},
    {Advice::OpenAnother, "open-another", {CORE_TEXT("core", "Open a log directory or a partition")}},
    {Advice::Wait, "wait", {CORE_TEXT("core", "Wait for the check to finish")}},
});

std::vector<Text> notCheckedOf(const Coverage& coverage)
{
    std::vector<Text> gaps = coverage.unreadable;
    const auto add = [&gaps](bool applies, const char* text) {
        if (applies) {
            gaps.push_back(sentence(text));
        }
    };
    const bool done = coverage.progress == Coverage::Progress::Done;
    add(coverage.progress == Coverage::Progress::Reading, CORE_TEXT("core", "The files are still being read."));
    add(coverage.progress == Coverage::Progress::Stopped, CORE_TEXT("core", "The check did not finish."));
    if (coverage.lacksPartitions()) {
        add(done && gaps.empty(), coverage.onlyEvidence
                                      ? CORE_TEXT("core", "The broker's data files were not provided.")
                                      : CORE_TEXT("core", "There is no partition directory to check."));
        return gaps;
    }
    add(coverage.indexWithoutLog, CORE_TEXT("core", "Without its .log file, an index cannot be verified."));
    add(coverage.filtered, CORE_TEXT("core", "Only the selected checks or files were included."));
    add(coverage.depth == Depth::Glance,
        CORE_TEXT("core", "Only the names, sizes and ends of the files were read, not the batches."));
    add(done && coverage.depth == Depth::Walk,
        CORE_TEXT("core", "Only batch headers and checksums were read. Records were not decoded."));
    if (coverage.undecodedPartitions > 0) {
        gaps.push_back(
            {{CORE_TEXT_N("core", "Records in %n partitions (%1) were not decoded, because the decoding limit is %2."),
              "Records in %n partition (%1) were not decoded, because the decoding limit is %2."},
             {arg::fileSize(coverage.undecodedBytes), arg::fileSize(coverage.decodeLimitBytes)},
             static_cast<std::int64_t>(coverage.undecodedPartitions)});
    }
    add(!coverage.rootFiles, CORE_TEXT("core", "The log directory's top-level files are not included, so checkpoints "
                                               "and the clean shutdown file were not checked."));
    add(coverage.metadataUnread, CORE_TEXT("core", "The metadata log was not read: feature levels, the quorum and "
                                                   "replica assignments were not checked."));
    if (coverage.otherPartitions > 0 && !coverage.filtered) {
        gaps.push_back({{CORE_TEXT_N("core", "The broker's other %n partitions were not checked."),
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
        scope.push_back(sentence(coverage.uncompared == Tri::Yes
                                     ? CORE_TEXT("core", "Other replicas were not compared.")
                                     : CORE_TEXT("core", "Other replicas, if any, were not compared.")));
    }
    if (coverage.remoteSegments) {
        scope.push_back(sentence(CORE_TEXT("core", "The segments in tiered storage were not read.")));
    }
    return scope;
}

/// Only single files were given, and they were read completely.
bool coversItsFiles(Coverage coverage)
{
    coverage.filtered = !coverage.singleFiles || coverage.indexWithoutLog;
    return coverage.isComplete();
}

const char* titleWithoutFindings(const Coverage& coverage)
{
    if (coversItsFiles(coverage)) {
        return CORE_TEXT("core", "No problems found in the selected files");
    }
    if (coverage.progress == Coverage::Progress::Reading) {
        return CORE_TEXT("core", "No problems found so far");
    }
    if (coverage.progress == Coverage::Progress::Stopped || !coverage.unreadable.empty() || coverage.indexWithoutLog) {
        return CORE_TEXT("core", "Not fully checked");
    }
    if (coverage.lacksPartitions()) {
        return coverage.onlyEvidence
                   ? CORE_TEXT("core", "Seglens found no current problem in the server logs and settings")
                   : CORE_TEXT("core", "No Kafka partitions here");
    }
    return coverage.isComplete() ? CORE_TEXT("core", "No problems found")
                                 : CORE_TEXT("core", "No problems found in a partial check");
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
            text = sentence(CORE_TEXT("core", "%1: %2"), {arg::path(first.dir), arg::text(text)});
        }
        // A sentence that names its partition covers the other replicas that have the same sentence.
        const auto isFurtherPlace = [&first](const Finding* each) {
            const bool isCovered = first.sentence.args.find("dir") && each->sentence == first.sentence;
            return each != &first && !each->dir.empty() && !isCovered;
        };
        if (const auto more = std::ranges::count_if(all, isFurtherPlace); more > 0) {
            text = {{CORE_TEXT_N("core", "%1 The same applies in %n more places."),
                     "%1 The same applies in %n more place."},
                    {arg::text(text)},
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
    return {{CORE_TEXT_N("core", "The same problem occurs in %n more places."),
             "The same problem occurs in %n more place."},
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
        problem.severity = std::ranges::min_element(verdict.incidents, {}, &Incident::severity)->severity;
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
        problem.title = sentence(unsettled ? CORE_TEXT("core", "Not fully checked") : titleWithoutFindings(coverage));
        problem.details = verdict.notChecked;
        if (verdict.complete) {
            problem.details.insert(problem.details.end(), verdict.scope.begin(), verdict.scope.end());
        }
        if (const Finding* const notice = leadingNotice(findings, verdict);
            notice != nullptr && !notice->has(Trait::LimitsCoverage)) {
            problem.details = {notice->sentence, notice->repair.how};
        }
        problem.details.resize(std::min<std::size_t>(problem.details.size(), 2));
    }
    return problem;
}

bool isOnlyAdvice(const Finding& finding)
{
    return finding.repair.verb == RepairVerb::None || finding.repair.verb == RepairVerb::Propose;
}

/// What the fixes of all findings add up to. Serious: wrong results or worse.
struct NeededFixes {
    std::set<std::string> indexFiles;
    bool any = false;
    bool plannable = false;
    bool beyondIndexes = false;  // a serious problem needs another repair than a rebuild
    bool urgent = false;         // data is lost or the broker fails unless it is fixed before startup
    bool seriousRemains = false; // and has a fix other than a rebuild
    bool unfixable = false;
    bool indexRemains = false;
    bool startupRepairs = false; // a serious problem
    bool startupCosts = false;   // it removes bytes, or can
    bool recordsMissing = false;
    bool restorable = false; // from the replicas of the case

    void add(const Finding& finding)
    {
        recordsMissing |= provesMissingRecords(finding);
        restorable |= isProblem(finding) && finding.repair.verb == RepairVerb::Restore;
        if (finding.has(Trait::HealedByQuorum) && finding.effect > BrokerEffect::DirOffline) {
            any = unfixable = true; // what startup truncates comes back from the other voters
            return;
        }
        startupCosts |= finding.cost.truncates || finding.cost.avoidable;
        startupRepairs |= finding.cost.truncates;
        urgent |= finding.cost.avoidable || (!finding.harmless && finding.effect <= BrokerEffect::DirOffline);
        if (isProblem(finding)) {
            addProblem(finding);
        }
    }

    void addProblem(const Finding& finding)
    {
        const RepairVerb verb = finding.repair.verb;
        const bool rebuild = verb == RepairVerb::RebuildIndexes && finding.repair.automatic;
        const bool hasFix = verb != RepairVerb::None;
        const bool hasPlan = !isOnlyAdvice(finding);
        const bool serious = finding.severity <= Severity::Wrong;
        any = true;
        plannable |= hasPlan;
        beyondIndexes |= serious && hasPlan && !rebuild;
        if (rebuild) {
            indexFiles.insert(finding.dir + '/' + finding.file);
        }
        if (finding.effect == BrokerEffect::Repairs) {
            startupRepairs |= serious && (!rebuild || finding.severity == Severity::Loss);
            return;
        }
        urgent |= hasFix && finding.severity <= Severity::Loss;
        seriousRemains |= serious && hasFix && !rebuild;
        unfixable |= (serious && !hasFix) || finding.has(kOfRunningCluster);
        indexRemains |= rebuild;
    }
};

/// The first rule that applies wins.
Advice localAdvice(const NeededFixes& fixes, const Coverage& coverage)
{
    using Progress = Coverage::Progress;
    const std::initializer_list<std::pair<bool, Advice>> rules = {
        // Changing the files of a running broker corrupts them.
        {coverage.live, Advice::LookOnly},
        // Reading more cannot undo this, and a startup in the meantime would do the harm.
        {fixes.urgent, Advice::RepairFirst},
        // Whatever follows could be overturned by the files that are not read yet.
        {coverage.progress == Progress::Reading, Advice::Wait},
        {coverage.progress == Progress::Stopped || !coverage.unreadable.empty(), Advice::CheckAgain},
        {coverage.lacksPartitions(), Advice::OpenAnother},
        // Consumers get wrong results until someone repairs it.
        {fixes.seriousRemains, Advice::RepairFirst},
        // A rebuild loses nothing. It is only needless if log recovery rewrites the segment anyway.
        {fixes.indexRemains || (!fixes.indexFiles.empty() && !fixes.startupRepairs), Advice::Rebuild},
        // The fix is outside the files.
        {fixes.unfixable, Advice::Review},
        // No all-clear for what was not read.
        {coversItsFiles(coverage), Advice::OpenAnother},
        {!coverage.isComplete(), Advice::CheckAgain},
        // Only an unclean shutdown makes the broker repair it, so its kind must be known.
        {fixes.startupRepairs, coverage.startKnown ? Advice::LetTheBroker : Advice::RepairFirst},
        {fixes.any, Advice::NothingUrgent},
    };
    const auto* const rule = std::ranges::find(rules, true, &std::pair<bool, Advice>::first);
    return rule == rules.end() ? Advice::NothingToDo : rule->second;
}

/// The fix that the recommendation must quote, because no plan will show it; null if there is none.
const Finding* manualFixOf(std::span<const Finding> findings, std::span<const Incident> incidents, Advice advice)
{
    const auto manual = std::ranges::find_if(incidents, [&](const Incident& incident) {
        return incident.kind == Incident::Kind::Problem && isOnlyAdvice(findings[incident.fix]);
    });
    if (manual == incidents.end()) {
        return nullptr;
    }
    const Finding& fix = findings[manual->fix];
    const bool leads = manual == incidents.begin() && fix.repair.verb == RepairVerb::Propose;
    const bool wanted =
        advice == Advice::Review || (leads && (advice == Advice::NothingUrgent || advice == Advice::RepairFirst));
    return wanted ? &fix : nullptr;
}

/// Null where the headline of the advice's row fits.
const char* specialHeadline(const Recommendation& action, const NeededFixes& fixes, const Finding* manual,
                            const Coverage& coverage)
{
    if (action.advice == Advice::OpenAnother && coversItsFiles(coverage)) {
        return fixes.any ? CORE_TEXT("core", "Nothing urgent") : CORE_TEXT("core", "Nothing to do for these files");
    }
    if (action.advice == Advice::Review && manual != nullptr) {
        return manual->has(kOfRunningCluster) ? CORE_TEXT("core", "Act on the running cluster or its clients")
               : action.repairable            ? CORE_TEXT("core", "A repair fixes only some of the problems")
                                              : nullptr;
    }
    const bool byHand =
        action.advice == Advice::RepairFirst && !action.repairable && coverage.progress != Coverage::Progress::Reading;
    return byHand ? CORE_TEXT("core", "Fix it manually before the broker starts") : nullptr;
}

Recommendation recommend(std::span<const Finding> findings, const Verdict& verdict, const Coverage& coverage)
{
    NeededFixes fixes;
    std::ranges::for_each(findings, [&fixes](const Finding& finding) { fixes.add(finding); });

    Recommendation action;
    const Advice local = action.withoutReplica = localAdvice(fixes, coverage);
    // No local repair brings acknowledged records back, and some would make their loss final.
    action.advice = (fixes.recordsMissing && coverage.otherReplicas) || fixes.restorable ? Advice::FetchFirst : local;
    const Finding* manual = manualFixOf(findings, verdict.incidents, action.advice);
    if (const auto open = std::ranges::find_if(findings, isUnsettled); open != findings.end() && !fixes.any) {
        action.advice = action.withoutReplica = coverage.live ? Advice::LookOnly : Advice::CheckAgain;
        manual = &*open;
    }
    // A plan for the lesser problems would look like the fix of the worst, unless it also saves bytes from startup.
    const bool manualFirst = manual != nullptr && action.advice != Advice::Review;
    action.repairable = !coverage.live && coverage.progress != Coverage::Progress::Reading &&
                        (fixes.startupCosts || (fixes.plannable && !manualFirst));
    if (action.repairable && (local == Advice::Rebuild || (local == Advice::RepairFirst && !fixes.beyondIndexes))) {
        action.filesToRebuild = std::ssize(fixes.indexFiles);
    }

    const AdviceRow& row = *std::ranges::find(kAdviceRows, action.advice, &AdviceRow::advice);
    const char* const special = specialHeadline(action, fixes, manual, coverage);
    action.name = row.name;
    action.headline = special != nullptr ? sentence(special) : Text{row.headline};
    if (action.advice == Advice::Rebuild) {
        action.headline.count = action.filesToRebuild;
    }
    action.explanation =
        manual != nullptr ? manual->repair.how
        : action.advice == Advice::OpenAnother && coversItsFiles(coverage)
            ? sentence(CORE_TEXT("core", "To predict the next startup, check the whole log directory."))
            : sentence(row.explanation);
    return action;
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
    undecodedPartitions += other.undecodedPartitions;
    undecodedBytes += other.undecodedBytes;
    decodeLimitBytes = std::max(decodeLimitBytes, other.decodeLimitBytes);
    indexWithoutLog = indexWithoutLog || other.indexWithoutLog;
    metadataUnread = metadataUnread || other.metadataUnread;
    otherPartitions += other.otherPartitions;
}

void Coverage::addUnreadable(const Error& error)
{
    if (error.code == Errc::Cancelled) {
        progress = Progress::Stopped;
    } else {
        unreadable.push_back(sentence(error.code == Errc::Io ? CORE_TEXT("core", "Read error: %1.")
                                                             : CORE_TEXT("core", "Not checked: %1."),
                                      {arg::error(error)}));
    }
}

bool Coverage::isComplete() const
{
    return progress == Progress::Done && depth != Depth::Glance && !lacksPartitions() && !filtered &&
           unreadable.empty();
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
            sentence(CORE_TEXT("core", "These files do not show whether the open transactions are hanging.")));
    }
    verdict.problem = problemOf(findings, verdict, coverage);
    verdict.action = recommend(findings, verdict, coverage);

    const Finding* const notice = leadingNotice(findings, verdict);
    const Finding* const lead = verdict.problem.id.empty() ? notice : &findings[verdict.incidents.front().cause];
    verdict.startup = nextStartupOf(findings, outlook, coverage, notice);
    verdict.dependsOnSettings = outlook.expiredSegments > 0 || (lead != nullptr && lead->has(Trait::DependsOnSettings));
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
    if (problem.segment && FindingSet{Trait::TitleNamesSegment}.contains(problem.id)) {
        // Avoids "Missing segment in segment 554".
        const std::string log = segmentFileName(*problem.segment, ".log");
        text = sentence(CORE_TEXT("core", "%1 (%2)"),
                        {soFar(), arg::path(problem.dir.empty() ? log : problem.dir + '/' + log)});
    } else if (problem.segment) {
        text = sentence(problem.dir.empty() ? CORE_TEXT("core", "%1 in segment %2")
                                            : CORE_TEXT("core", "%1 in segment %2 of %3"),
                        {soFar(), arg::offset(problem.segment->value), arg::path(problem.dir)});
    } else if (!problem.dir.empty() || !problem.rootFile.empty()) {
        text = sentence(CORE_TEXT("core", "%1 (%2)"),
                        {soFar(), arg::path(problem.dir.empty() ? problem.rootFile : problem.dir)});
    }
    if (problem.more > 0) {
        text = {{CORE_TEXT_N("core", "%1, and %n more findings"), "%1, and %n more finding"}, {soFar()}, problem.more};
    }
    return problem.provisional ? sentence(CORE_TEXT("core", "So far: %1"), {soFar()}) : text;
}

Text sentenceOf(const Problem& problem, const Translate& translate)
{
    const TextArg headline = arg::words(translate(headlineOf(problem, translate)));
    if (problem.rating == Rating::Healthy && problem.id.empty() && problem.informational > 0) {
        return {{CORE_TEXT_N("core", "%1 (%n informational findings)."), "%1 (%n informational finding)."},
                {headline},
                problem.informational};
    }
    return sentence(CORE_TEXT("core", "%1."), {headline});
}

Text sentenceOf(const Recommendation& action, const Translate& translate)
{
    const TextArg headline = arg::words(translate(action.headline));
    return action.explanation.empty()
               ? sentence(CORE_TEXT("core", "%1."), {headline})
               : sentence(CORE_TEXT("core", "%1. %2"), {headline, arg::words(translate(action.explanation))});
}

std::vector<Text> verdictSentences(const Verdict& verdict, const Translate& translate)
{
    const NextStartup& startup = verdict.startup;
    std::vector<Text> sentences{startup.sentence};
    if (startup.rating == Rating::Blocked) {
        if (startup.reason.empty()) {
            sentences = {sentence(CORE_TEXT("core", "%1."), {arg::words(translate(startup.headline))})};
        }
        sentences.insert(sentences.end(), startup.details.begin(), startup.details.end());
    }
    sentences.insert(sentences.end(), startup.notes.begin(), startup.notes.end());
    sentences.push_back(startup.lossSentence);
    // In the other cases it would only repeat a finding or the outcome.
    if (startup.misleading > 0 || verdict.problem.rating == Rating::Healthy) {
        sentences.push_back(startup.consumersSentence);
    }
    sentences.push_back(sentenceOf(verdict.action, translate));
    return sentences;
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
