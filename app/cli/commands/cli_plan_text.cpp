// Prints the first part of a repair plan: the records that a startup would discard, each replica's offsets now and
// afterwards, the numbered actions, and advice. Most words come from core, and this file lays them out.
//
// An account says what became of every offset of a replica. Its sum has a part for each state, such as "17 corrupt".

#include "app/cli/commands/cli_plan_text.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/paragraph.h"
#include "core/diagnosis/answer/loss_cells.h"
#include "core/diagnosis/offsets/account_text.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "core/report/analyses/sheet.h"
#include "core/report/command_output/loss_lines.h"
#include "core/report/plan/listed_in_plan.h"
#include "core/report/plan/plan_actions.h"
#include "core/report/plan/plan_advice.h"
#include "core/report/plan/startup_loss.h"
#include "core/report/text/readable.h"

namespace app {

namespace {

constexpr const char* kDetailIndent = "     ";

core::StageOptions stageOptionsOf(const Session& session)
{
    constexpr std::size_t kMostRows = 5;
    const Arguments& arguments = session.arguments();
    // With --as-peers, the copies are a part of the case, so the summary knows what they have.
    return {.hasCopies = !arguments.replicas.empty() && !arguments.asPeers,
            .mostRows = arguments.verbose ? SIZE_MAX : kMostRows,
            .acceptsLoss = arguments.acceptLoss};
}

void printPlanLine(Session& session, const std::string& indent, const core::Text& text,
                   core::Tone tone = core::Tone::Plain)
{
    if (!text.empty()) {
        session.document().line(indent + session.wording(core::readable)(text), tone);
    }
}

/// `unlisted` says what a list has left out, and is empty if the list is complete.
void printUnlisted(Session& session, const std::string& indent, const core::Text& unlisted)
{
    if (!unlisted.empty()) {
        const core::Text hint = core::sentence(TR("Add --verbose for the full list."));
        printPlanLine(session, indent, core::followedBy(unlisted, hint));
    }
}

void printRanges(Session& session, const core::RangeTable& ranges, const std::string& indent, core::Tone tone)
{
    for (const core::Text& row : ranges.rows) {
        printPlanLine(session, indent, row, tone);
    }
    printUnlisted(session, indent, ranges.unlisted);
}

void printActionDetails(Session& session, const core::PlanAction& action, const std::string& indent)
{
    printRanges(session, action.lost, indent, core::Tone::Bad);
    for (const core::Text& line : action.lines) {
        printPlanLine(session, indent, line);
    }
    printUnlisted(session, indent, action.unlisted);
}

/// Explains why a replica that gets another's batches ends up with fewer records than the figures let one expect.
/// Empty if the figures add up, or if the plan lists a loss that explains them.
core::Text whyFewerRecords(const core::PlanSummary& summary, const core::PlanSummary::Replica& replica,
                           std::span<const core::Finding> problems)
{
    const auto goesToReplica = [&replica](const core::CopiedBatches& copy) {
        return copy.logDir == replica.before.logDir && copy.partition == replica.partition();
    };
    const bool getsBatches = std::ranges::any_of(summary.copies, goesToReplica);
    if (!getsBatches || !summary.lost.empty() || !summary.otherLosses.empty()) {
        return {};
    }

    const auto growthOf = [&replica](core::OffsetState state) {
        return replica.after.count(state) - replica.before.account.count(state);
    };
    const bool hasFewerRecords = growthOf(core::OffsetState::Readable) < 0;
    const bool hasOtherTopicId = std::ranges::any_of(problems, [&replica](const core::Finding& finding) {
        return finding.logDir == replica.before.logDir && core::lastName(finding.partition()) == replica.partition() &&
               finding.evidence.find("expectedTopicId");
    });
    if (hasFewerRecords && hasOtherTopicId) {
        return core::sentence(
            TR("The present records belong to an earlier topic of this name, and go into the backup."));
    }

    if (growthOf(core::OffsetState::Compacted) <= 0) {
        return {};
    }
    if (hasFewerRecords) {
        return core::sentence(
            TR("Fewer records remain because the source replica is more compacted. No data is lost."));
    }

    const bool replacesRecords = std::ranges::any_of(summary.copies, [&](const core::CopiedBatches& copy) {
        return goesToReplica(copy) && replica.hadRecordsIn(copy.offsets);
    });
    if (replacesRecords) {
        return core::sentence(TR("The source's compacted log replaces this one, so records that "
                                 "compaction has removed there are removed here too."));
    }
    return core::sentence(TR("The source replica is compacted, so some of the restored offsets have no record."));
}

/// Returns "2,894 readable, 123 lost".
core::Text sumInPlanPhrase(const core::Account& account, const core::AffectedPartition& listed)
{
    core::Text sum;
    for (const core::SumPart& part : core::sumParts(account)) {
        sum = core::cell::list({sum, core::partInPlanPhrase(account, part)});
    }

    // The sum calls these records readable, so without them the log would look sound.
    for (const core::RecordState state : {core::RecordState::Misindexed, core::RecordState::Undecodable}) {
        core::RecordCount total;
        for (const core::AffectedEntry& entry : listed.entries) {
            if (entry.state == state) {
                total += entry.records();
            }
        }
        if (total.count() > 0) {
            const char* const figure = total.bound() == core::CountBound::UpTo ? TR("up to %1") : "%1";
            sum = core::sentence(TR("%1. %2: %3"), {sum, core::sentence(core::namesOf(state).title),
                                                    core::sentence(figure, {core::arg::count(total.count())})});
        }
    }
    return sum.empty() ? core::sentence(TR("no offsets")) : sum;
}

void printAccountChange(Session& session, const core::PlanSummary::Replica& replica, const core::AffectedRecords& list)
{
    const core::AffectedPartition listed = list.ofReplica(replica.partition(), replica.before.logDir);
    const core::Text now = sumInPlanPhrase(core::offsetsBeforePlan(replica, list), listed);
    core::Text after = sumInPlanPhrase(core::offsetsAfterPlan(replica, list), core::unchangedByPlan(replica, list));
    if (after == now) {
        after = core::sentence(TR("the same"));
    }
    if (replica.partitionAfter != replica.partition()) {
        after = core::sentence(TR("%1 (as %2)"), {after, core::arg::path(replica.partitionAfter)});
    }
    printPlanLine(session, "  ", core::sentence(TR("Now:    %1"), {now}));
    printPlanLine(session, "  ", core::sentence(TR("After:  %1"), {after}));
}

/// Whether the account would contradict the number of records that the plan discards.
bool contradictsTheLoss(const core::PlanSummary& summary, const core::PlanSummary::Replica& replica)
{
    // An account has each offset once, so it cannot count records that repeat offsets.
    const std::string& partition = replica.partition();
    if (summary.repeatedRecords.contains(partition) || summary.stillRepeating.contains(partition)) {
        return true;
    }
    // The diverged records of a compacted log are fewer than their offsets.
    return summary.replacedRecords > 0 && replica.after.count(core::OffsetState::GivenUp) > 0 &&
           !replica.after.onlyRecords;
}

/// Returns false if the plan concerns the records of only one partition, whose accounts say more.
bool printLossTable(Session& session, const core::PlanSummary& summary, std::span<const core::Finding> problems)
{
    const core::LossTable table = core::lossTableOfPlan(summary.affected, problems);
    if (!table.isShown()) {
        return false;
    }
    const std::size_t mostRows = session.arguments().verbose ? table.rows.size() : core::kMostLossRows;
    for (const std::string& line :
         core::lossLines(table, mostRows, session.streams().columns, session.wording(core::readable))) {
        session.document().line(line);
    }
    session.document().line();
    return true;
}

void printAccounts(Session& session, const core::PlanSummary& summary, std::span<const core::Finding> problems)
{
    // Below the table, an account is only news if the repair leaves fewer records than the table suggests.
    const bool onlySurprising = printLossTable(session, summary, problems) && !session.arguments().verbose;

    constexpr std::size_t kMostReplicas = 3;
    std::vector<const core::PlanSummary::Replica*> replicas;
    for (const core::PlanSummary::Replica& replica : summary.replicas) {
        const bool isWanted = !onlySurprising || !whyFewerRecords(summary, replica, problems).empty();
        if (isWanted && !contradictsTheLoss(summary, replica)) {
            replicas.push_back(&replica);
        }
    }
    if (replicas.empty()) {
        return;
    }
    const std::size_t listed = session.arguments().verbose ? replicas.size() : std::min(replicas.size(), kMostReplicas);

    for (const core::PlanSummary::Replica* const replica : std::span(replicas).first(listed)) {
        // Replicas of the same name are told apart by their paths.
        const auto isNamesake = [replica](const auto& each) { return each.before.name == replica->before.name; };
        const bool ambiguous = std::ranges::count_if(summary.replicas, isNamesake) > 1;
        session.print(TR("Offsets of %1"), {core::arg::path(ambiguous ? replica->path : replica->before.name)},
                      core::Tone::Strong);
        printAccountChange(session, *replica, summary.affected);
        printPlanLine(session, "  ", whyFewerRecords(summary, *replica, problems));
    }

    if (listed < replicas.size()) {
        printUnlisted(session, "",
                      {{TR_N("%n more replicas are affected."), "%n more replica is affected."},
                       {},
                       static_cast<std::int64_t>(replicas.size() - listed)});
    }
    session.document().line();
}

void printForcedRecoveryWarnings(Session& session, const core::PlanSummary& summary)
{
    for (const core::Text& warning : summary.forcedRecoveryWarnings) {
        printPlanLine(session, "", core::sentence(TR("Warning: %1"), {warning}), core::Tone::Bad);
    }
    if (!summary.forcedRecoveryWarnings.empty()) {
        session.document().line();
    }
}

void printStartupLoss(Session& session, const core::PlanSummary& summary)
{
    for (const core::Text& destroyed : core::destroyedEndSentences(summary)) {
        printPlanLine(session, "", destroyed, core::Tone::Bad);
    }

    const core::Text danger = core::startupLossSentence(summary);
    if (danger.empty()) {
        return;
    }

    // With --output, the plan repairs a copy, and the broker's own files stay in danger.
    const bool repairsInPlace = session.arguments().outputDir.empty();
    const core::Text outcome = repairsInPlace ? core::startupLossOutcomeSentence(summary) : core::Text();
    printPlanLine(session, "", core::followedBy(danger, outcome), core::Tone::Bad);
    session.document().line();
}

void printActions(Session& session, const std::vector<core::PlanAction>& actions)
{
    int number = 0;
    for (const core::PlanAction& action : actions) {
        printPlanLine(session, fmt::format("{}. ", ++number), action.text, core::Tone::Strong);
        printActionDetails(session, action, kDetailIndent);
    }
    if (!actions.empty()) {
        session.document().line();
    }
}

void printPlanAdvice(Session& session, const core::PlanAdvice& advice)
{
    printPlanLine(session, "", advice.text, advice.isWarning ? core::Tone::Bad : core::Tone::Plain);
    printRanges(session, advice.ranges, kDetailIndent, core::Tone::Plain);
    for (const std::string& command : advice.commands) {
        session.document().line(kDetailIndent + command);
    }
}

} // namespace

bool printStages(Session& session, const core::PlanSummary& summary, std::span<const core::Finding> problems)
{
    const core::StageOptions options = stageOptionsOf(session);
    printForcedRecoveryWarnings(session, summary);
    printStartupLoss(session, summary);
    printAccounts(session, summary, problems);
    printActions(session, core::planActionsOf(summary, options));

    const std::vector<core::PlanAdvice> advice = core::adviceAfter(summary, options);
    for (const core::PlanAdvice& paragraph : advice) {
        printPlanAdvice(session, paragraph);
    }
    const core::Text risk = core::remainingRiskSentence(summary);
    if (!risk.empty()) {
        printPlanLine(session, "", risk, core::Tone::Bad);
    }
    if (!advice.empty() || !risk.empty()) {
        session.document().line();
    }
    return !advice.empty();
}

void printLosses(Session& session, const core::PlanSummary& summary)
{
    printForcedRecoveryWarnings(session, summary);
    printActionDetails(session, core::lossDetailsOf(summary, stageOptionsOf(session)), "");
}

} // namespace app
