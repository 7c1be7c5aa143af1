// Gathers the content of page 1 from the report on a case. report_front.cpp lays it out.
//
// A case is everything that the user gave. Its assessment is the whole answer of the check, and the verdict is the
// rating with the headline. An incident is a group of findings with one cause: CaseIncident::first is its first
// occurrence, and `repeats` are those in other places. A risk is a set of records that it endangers. Coverage is how
// much was checked: Depth::Glance reads only names, sizes and small files, Walk checks every CRC, and Decode reads the
// records too. `Assessment::outlook` is the predicted next startup, and a discard is what that startup removes. The
// story tells of a repair that has been made.

#include <algorithm>

#include "core/health/first_minutes.h"
#include "core/health/loss_headline.h"
#include "core/health/loss_words.h"
#include "core/io/path.h"
#include "core/report/tables/log_answer_rows.h"
#include "core/report/ticket/report_damage.h"
#include "core/report/ticket/report_opening.h"
#include "core/report/ticket/report_page.h"
#include "core/report/ticket/report_question.h"
#include "core/report/ticket/report_story.h"
#include "core/report/ticket/report_words.h"

namespace core {

namespace {

/// The CSS class of the verdict: the severity of the worst finding, or else one that suits the rating.
std::string verdictStyle(const Problem& problem)
{
    if (problem.severity) {
        return std::string(severityName(*problem.severity));
    }
    switch (problem.rating) {
    case Rating::Healthy:
        return "none";
    case Rating::Unknown:
        return "info";
    case Rating::Loss:
        return "loss";
    default:
        return "fatal";
    }
}

Text checkedBatchesText(const Report& report)
{
    const Coverage& coverage = report.assessment->coverage;
    const TextArgs amounts = {arg::fileSize(report.scanned.bytes), cell::count(report.scanned.batches)};
    if (!report.verdict.complete) {
        return sentence(CORE_TEXT("core", "Part of the partition data: %1 (batches: %2)"), amounts);
    }
    if (coverage.depth == Depth::Decode && coverage.undecodedPartitions == 0) {
        return sentence(CORE_TEXT("core", "Every record in the partitions (%1)"), amounts);
    }
    return sentence(CORE_TEXT("core", "The checksum of every batch (%1)"), amounts);
}

void addCoverage(FrontPage& page, const Report& report)
{
    const Coverage& coverage = report.assessment->coverage;
    if (report.scanned.batches > 0) {
        page.checked.push_back(checkedBatchesText(report));
    }
    if (!report.partitions.empty()) {
        page.checked.push_back(sentence(coverage.depth == Depth::Glance
                                            ? CORE_TEXT("core", "File names, sizes and small files")
                                            : CORE_TEXT("core", "Indexes, leader epochs and producer state")));
    }
    const auto any = [&](const auto& holds) { return std::ranges::any_of(report.logDirs, holds); };
    if (any([](const ReportLogDir& each) { return each.broker.cluster != nullptr; })) {
        page.checked.push_back(sentence(CORE_TEXT("core", "The cluster metadata")));
    }
    if (report.assessment->outlook.known) {
        page.checked.push_back(sentence(CORE_TEXT("core", "The next startup (simulated)")));
    }

    // An open question that decides the next startup already stands below the headline.
    page.notChecked = report.verdict.notChecked;
    std::erase_if(page.notChecked, [&page](const Text& each) { return std::ranges::count(page.outlook, each) > 0; });

    // The server log and the other replicas go into one list or the other, by what was given.
    std::vector<Text>& serverLogList = report.hasLogs ? page.checked : page.notChecked;
    serverLogList.push_back(sentence(CORE_TEXT("core", "The broker's application log (server.log)")));
    // With several brokers and Depth::Glance, neither list names the replicas.
    if (!report.partitions.empty() && (report.brokers == 1 || coverage.depth != Depth::Glance)) {
        if (report.brokers > 1) {
            page.checked.push_back(sentence(CORE_TEXT("core", "Whether the replicas of the given brokers agree")));
        } else {
            page.notChecked.push_back(sentence(CORE_TEXT("core", "Replicas on other brokers")));
        }
    }

    page.notChecked.push_back(sentence(CORE_TEXT("core", "The disks, the network and the clients")));
    page.notChecked.push_back(sentence(CORE_TEXT("core", "Changes since these files were copied or read")));
}

void addIncident(FrontPage& page, const Report& report, const ReportIncident& incident)
{
    const CaseIncident& assessed = incident.told; // with the title, reasons and steps that `check` prints
    const Finding& leadFinding = report.assessment->findings[assessed.first.cause];
    const bool isFirst = page.incidents.empty();
    page.incidents.push_back({.severity = incident.severity,
                              .title = assessed.title,
                              .why = whatHappened(assessed, leadFinding, isFirst),
                              .inferred = assessed.inferred});

    // All incidents are listed, but page 1 tells only the first few, and shows only the risks of those.
    if (page.incidents.size() > FrontPage::kMaxIncidents) {
        return;
    }

    for (const FrontPage::Risk& risk : risksOf(report, assessed)) {
        const auto same = [&](const FrontPage::Risk& each) {
            return each.harm == risk.harm && each.records == risk.records;
        };
        if (page.risks.size() < FrontPage::kMaxRisks && std::ranges::none_of(page.risks, same)) {
            page.risks.push_back(risk);
        }
    }
}

/// Adds the sentences below the headline, which say what it leaves open.
void addOutlook(FrontPage& page, const NextStartup& startup, const Assessment& assessment)
{
    const StartOutlook& outlook = assessment.outlook;
    const Severity worst = page.incidents.empty() ? Severity::Info : page.incidents.front().severity;
    if (const Text discard = discardSentence(assessment.verdict.loss);
        !discard.empty() && !headlineNamesDiscard(assessment)) {
        page.outlook.push_back(discard);
    }
    // `possibleFailure` is for a log dir without its top-level files, whose last shutdown is unknown.
    if (!outlook.failure && !outlook.possibleFailure.empty()) {
        page.outlook.push_back(sentence(CORE_TEXT("core", "Startup can fail after an unclean shutdown. %1"),
                                        {arg::text(outlook.possibleFailure)}));
    }

    // That a broker starts is no comfort if it then loses records.
    const bool isMilderThanLoss = !isAtLeast(worst, Severity::Loss);
    if (startup.outcome != NextStartup::Outcome::Unknown && isMilderThanLoss) {
        page.outlook.push_back(startup.sentence);
    }

    // The promise stands below the headline, and "these records" are those that the headline calls lost or at risk.
    // With another severity the headline is about something else, such as a broker that does not start. With several
    // incidents, the risks are no longer those of the headline alone.
    const bool isOnlyAboutOneLoss = page.incidents.size() == 1 && worst == Severity::Loss;
    // A full list of risks may have been cut off, and then nothing can be promised for all records.
    const bool listsAllRisks = !page.risks.empty() && page.risks.size() < FrontPage::kMaxRisks;
    if (isOnlyAboutOneLoss && listsAllRisks && std::ranges::all_of(page.risks, &FrontPage::Risk::saved)) {
        page.outlook.push_back(sentence(CORE_TEXT("core", "The steps below save all of these records.")));
        page.promisesAllRecords = true;
    }

    // `startup.notes` are the firstMinutesNotes() of the whole outlook. They are made again without the routine one.
    if (!startup.notes.empty()) {
        StartOutlook unusual = outlook;
        unusual.timedOutTransactions = 0; // the coordinator aborts those after every restart
        std::ranges::copy(firstMinutesNotes(unusual), std::back_inserter(page.outlook));
    }
}

/// The title of the first incident may end with what is lost for good. The page says that in its second headline
/// (`page.loss`), so the title is made again as if nothing were missing. For example,
///   "Starting the cluster now can discard 80 acknowledged records of orders-0. 12 other records of payments-0 are
///   already lost unless you have a backup."
/// keeps only its first sentence, because "12 records of payments-0 cannot be restored from these files." follows.
void dropLossFromHeadline(FrontPage& page, const Report& report)
{
    if (page.incidents.empty() || page.loss.empty()) {
        return;
    }
    const CaseIncident& first = report.assessment->incidents.front();
    if (page.headline == first.title) {
        Loss discardOnly = report.verdict.loss;
        for (PartitionLoss& partition : discardOnly.partitions) {
            // `missing` are the records that nothing in the case brings back.
            partition.missing = {};
        }
        page.headline = page.incidents.front().title = headlineWithLoss(*report.assessment, discardOnly);
    }
}

/// The partition of the first risk, or else the only partition. Empty if there is neither.
std::string partitionToPicture(const FrontPage& page, const Report& report)
{
    if (!page.risks.empty()) {
        return page.risks.front().partition;
    }
    return report.partitions.size() == 1 ? report.partitions.front().localDir : "";
}

void addReplicaPicture(FrontPage& page, const Report& report, const std::string& partition)
{
    page.pictured = pictureName(partition);
    page.replicas = timelineRows(report, partition, &page.accounts);
    for (const ReportPartition& replica : report.partitions) {
        // `localDir` is "orders-0" for every replica. The first one that has consumer groups supplies them.
        if (replica.localDir == partition && page.groups.empty()) {
            page.groups = replica.groups;
        }
    }
}

} // namespace

// The headline is the first of these that applies:
//   - the question whether the files were copied from a running broker, if it stands for the first incident;
//   - "The files are repaired." or the like, from addStory(), if a repair has left the files healthy;
//   - the title of the first incident, from which dropLossFromHeadline() may take the last sentence;
//   - the sentence of the verdict, if no incident is a problem.
// They are set in the reverse order, each over the one before.
FrontPage frontPageOf(const Report& report, const Translate& translate)
{
    const Verdict& verdict = report.verdict;
    FrontPage page{.subject = report.title,
                   .scope = report.assessment->summary,
                   .madeMs = report.madeMs,
                   .ticket = report.ticket,
                   .note = report.note,
                   .hasPayloads = report.payload != PayloadForm::Hidden,
                   .headline = sentenceOf(verdict.problem, translate),
                   .style = verdictStyle(verdict.problem)};

    // Requests for further files come first, because the other steps may change once those files are here.
    page.steps = report.assessment->requests;
    std::ranges::copy(report.assessment->steps, std::back_inserter(page.steps));
    for (const ReportIncident& incident : report.incidents) {
        if (incident.isProblem()) {
            addIncident(page, report, incident);
        }
    }
    if (!page.incidents.empty()) {
        page.headline = page.incidents.front().title;
    }
    page.deletions = report.assessment->deletions;
    page.answers = printedAnswers(*report.assessment);
    page.hasEvidence = report.length != ReportLength::Short;

    // addOutlook() reads the incidents and all their risks, and addStory() reads its `promisesAllRecords`.
    addOutlook(page, verdict.startup, *report.assessment);

    // The partition is chosen before addStory(), which can remove risks and can draw a picture of its own.
    std::string pictured = partitionToPicture(page, report);

    // addStory() sets the second headline (`page.loss`), which the two calls after it need, and the table of lost or
    // damaged records (`page.records`). After a repair it also sets `page.done`, and may fill `page.replicas`.
    addStory(page, report, translate);
    dropLossFromHeadline(page, report);
    addSourceQuestion(page, *report.assessment);

    if (pictured.empty() && !page.records.empty()) {
        pictured = page.records.front().partition;
    }
    if (!pictured.empty() && page.replicas.empty()) {
        addReplicaPicture(page, report, pictured);
    }

    // `page.done` lists what a repair did. A report on a repair does not suggest further checks.
    page.further = page.done.empty() ? report.assessment->further : std::nullopt;

    // The page shortens local paths, also in commands, so it has to say where those work. The paths of the data come
    // first in `localPaths`, and all count from one folder.
    if (!report.showsPaths && !report.localPaths.empty() && report.localPaths.front().isData) {
        page.whereToRun =
            sentence(CORE_TEXT("core", "Paths in the commands are relative to the folder that contains %1."),
                     {arg::path(report.localPaths.front().shown)});
    }

    // This needs the finished `page.outlook`, whose sentences it does not repeat.
    addCoverage(page, report);
    return page;
}

} // namespace core
