// Prints the first part of a repair plan: the records that a startup would discard, each replica's offsets now and
// afterwards, the numbered actions, and advice. Most words come from core, and this file lays them out.
//
// An account says what became of every offset of a replica, and sumPhrase() puts it in one line. A plan has up to three
// stages: `correct` fixes the replica's own files, `copy` takes records from another replica, and `giveUp` accepts a
// loss. Only `giveUp` has `ranges`. A stage's `lines` say what it does (the first `linesOfAction`) and then what it
// could do, and `unlisted` is the "and 5 more" for a list that was shortened.

#include "app/cli/commands/cli_plan_text.h"

#include <algorithm>

#include "core/io/path.h"
#include "core/offsets/account_text.h"
#include "core/report/plan/plan_advice.h"
#include "core/report/plan/plan_stages.h"
#include "core/report/text/readable.h"

namespace app {

namespace {

using Use = core::PlanStage::Use;

constexpr const char* kDetailIndent = "     ";

core::StageOptions stageOptionsOf(const Session& session)
{
    const Arguments& arguments = session.arguments();
    core::StageOptions options{.hasCopies = !arguments.replicas.empty(), .acceptsLoss = arguments.acceptLoss};
    if (arguments.verbose) {
        options.mostRows = SIZE_MAX;
    }
    return options;
}

void printPlanLine(Session& session, const std::string& indent, const core::Text& text,
                   core::Tone tone = core::Tone::Plain)
{
    if (!text.empty()) {
        session.document().line(indent + session.wording(core::readable)(text), tone);
    }
}

/// `format` has the count as %1 and the offsets as %2.
core::Text rangeRow(const char* format, const core::RangeWords& range)
{
    core::Text row = core::sentence(format, {core::arg::text(range.count), core::arg::text(range.offsets)});
    if (range.written.empty()) {
        return row;
    }
    return core::sentence(CORE_TEXT("core", "%1, %2"), {core::arg::text(row), core::arg::text(range.written)});
}

/// Prints the details of a stage that the plan includes.
void printStageBody(Session& session, const core::PlanStage& stage, const std::string& indent)
{
    for (const core::RangeWords& range : stage.ranges) {
        printPlanLine(session, indent, rangeRow(CORE_TEXT("core", "lost: %2 (%1)"), range), core::Tone::Bad);
    }
    if (!stage.ranges.empty()) {
        printPlanLine(session, indent, stage.unlisted);
    }

    for (const core::Text& line : std::span(stage.lines).first(stage.linesOfAction)) {
        printPlanLine(session, indent, line);
    }
    // Otherwise the rows that are left out are about what the stage could do, which the advice lists.
    const bool actionFillsTheList = stage.linesOfAction == stageOptionsOf(session).mostRows;
    if (stage.ranges.empty() && actionFillsTheList) {
        printPlanLine(session, indent, stage.unlisted);
    }
}

/// Explains why a replica that gets another's batches ends up with fewer records than the figures let one expect.
/// Empty if the figures add up, or if the plan lists a loss that explains them.
core::Text whyFewerRecords(const core::PlanSummary& summary, const core::PlanSummary::Replica& replica,
                           std::span<const core::Finding> problems)
{
    const bool getsBatches = std::ranges::any_of(summary.copies, [&replica](const core::CopiedBatches& copy) {
        return copy.logDir == replica.before.logDir && copy.partition == replica.partition();
    });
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
            CORE_TEXT("core", "The present records belong to an earlier topic of this name, and go into the backup."));
    }

    if (growthOf(core::OffsetState::Compacted) <= 0) {
        return {};
    }
    return core::sentence(
        hasFewerRecords
            ? CORE_TEXT("core", "Fewer records remain because the source replica is more compacted. No data is lost.")
            : CORE_TEXT("core", "The source replica is compacted, so some of the restored offsets have no record."));
}

void printAccountChange(Session& session, const core::PlanSummary::Replica& replica)
{
    const core::Text now = core::sumPhrase(replica.before.account);
    const core::Text after = core::sumPhrase(replica.after);
    if (now == after) {
        printPlanLine(session, "  ", core::sentence(CORE_TEXT("core", "Now and after: %1"), {core::arg::text(now)}));
        return;
    }
    printPlanLine(session, "  ", core::sentence(CORE_TEXT("core", "Now:    %1"), {core::arg::text(now)}));
    printPlanLine(session, "  ", core::sentence(CORE_TEXT("core", "After:  %1"), {core::arg::text(after)}));
}

void printAccounts(Session& session, const core::PlanSummary& summary, std::span<const core::Finding> problems)
{
    constexpr std::size_t kMostReplicas = 3;
    const std::size_t all = summary.replicas.size();
    const std::size_t listed = session.arguments().verbose ? all : std::min(all, kMostReplicas);

    for (const core::PlanSummary::Replica& replica : std::span(summary.replicas).first(listed)) {
        // An offset summary has each offset once, so it would contradict the number of records that repeat offsets.
        const std::string& partition = replica.partition();
        if (summary.repeatedRecords.contains(partition) || summary.stillRepeating.contains(partition)) {
            continue;
        }
        // The same holds for the diverged records of a compacted log, which are fewer than their offsets.
        if (summary.replacedRecords > 0 && replica.after.count(core::OffsetState::GivenUp) > 0 &&
            !replica.after.onlyRecords) {
            continue;
        }

        // Replicas of the same name are told apart by their paths.
        const auto isNamesake = [&replica](const auto& each) { return each.before.name == replica.before.name; };
        const bool ambiguous = std::ranges::count_if(summary.replicas, isNamesake) > 1;
        session.print("%1", {core::arg::path(ambiguous ? replica.path : replica.before.name)}, core::Tone::Strong);
        printAccountChange(session, replica);
        printPlanLine(session, "  ", whyFewerRecords(summary, replica, problems));
    }

    if (listed < all) {
        session.print(CORE_TEXT("core", "and %1 more replicas (use --verbose to list them)"),
                      {core::arg::count(static_cast<std::int64_t>(all - listed))});
    }
    session.document().line();
}

/// Numbers the stages that the plan includes.
void printActions(Session& session, const core::PlanStages& stages)
{
    int number = 0;
    for (const core::PlanStage* const stage : {&stages.correct, &stages.copy, &stages.giveUp}) {
        if (stage->use != Use::Included) {
            continue;
        }
        const core::Text line = core::sentence("%1. %2", {core::arg::number(++number), core::arg::text(stage->action)});
        printPlanLine(session, "", line, core::Tone::Strong);
        printStageBody(session, *stage, kDetailIndent);
    }
    if (number > 0) {
        session.document().line();
    }
}

void printPlanAdvice(Session& session, const core::PlanAdvice& advice)
{
    printPlanLine(session, "", advice.text, advice.isWarning ? core::Tone::Bad : core::Tone::Plain);
    for (const core::RangeWords& range : advice.ranges.rows) {
        printPlanLine(session, kDetailIndent, rangeRow(CORE_TEXT("core", "%1: %2"), range));
    }
    printPlanLine(session, kDetailIndent, advice.ranges.unlisted);
    if (!advice.command.empty()) {
        session.document().line(kDetailIndent + advice.command);
    }
}

} // namespace

bool printStages(Session& session, const core::PlanSummary& summary, std::span<const core::Finding> problems)
{
    // What a startup would discard is the worst outcome, and the reason to accept a smaller loss.
    printPlanLine(session, "", core::startupLossSentence(summary), core::Tone::Bad);

    const core::StageOptions options = stageOptionsOf(session);
    core::PlanStages stages = core::stagesOf(summary, options);
    if (!summary.replicas.empty()) {
        printAccounts(session, summary, problems);
    } else {
        stages.correct = {}; // it recovers no record, and would only repeat the list of files
    }
    printActions(session, stages);

    const std::vector<core::PlanAdvice> advice = core::adviceAfter(summary, options);
    for (const core::PlanAdvice& paragraph : advice) {
        printPlanAdvice(session, paragraph);
    }
    if (!advice.empty()) {
        session.document().line();
    }
    return !advice.empty();
}

void printLosses(Session& session, const core::PlanSummary& summary)
{
    const core::PlanStage stage = core::stagesOf(summary, stageOptionsOf(session)).giveUp;
    if (stage.use == Use::Included) {
        printStageBody(session, stage, "");
    }
}

} // namespace app
