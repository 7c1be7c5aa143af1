#include "app/cli/commands/cli_plan_text.h"

#include "core/offsets/account_text.h"
#include "core/report/plan/plan_stages.h"
#include "core/report/text/readable.h"

namespace app {

namespace {

using Use = core::PlanStage::Use;

core::PlanStages stagesFor(const Session& session, const core::PlanSummary& summary)
{
    core::StageOptions options{.hasCopies = !session.arguments().replicas.empty()};
    options.mostRows = session.arguments().verbose ? SIZE_MAX : options.mostRows;
    return core::stagesOf(summary, options);
}

void printStageBody(Session& session, const core::PlanStage& stage, const std::string& indent)
{
    const Wording say = session.wording(core::readable);
    const bool lost = stage.use == Use::Included;
    for (const core::RangeWords& range : stage.ranges) {
        core::Text row = core::sentence(lost ? CORE_TEXT("core", "lost: %2 (%1)") : CORE_TEXT("core", "%1: %2"),
                                        {core::arg::text(range.count), core::arg::text(range.offsets)});
        if (!range.written.empty()) {
            row = core::sentence(CORE_TEXT("core", "%1, %2"), {core::arg::text(row), core::arg::text(range.written)});
        }
        session.document().line(indent + say(row), lost ? core::Tone::Bad : core::Tone::Plain);
    }
    for (const core::Text& line : stage.lines) {
        session.document().line(indent + say(line));
    }
    if (!stage.command.empty()) {
        session.document().line(indent + "  " + stage.command);
    }
    if (!stage.unlisted.empty()) {
        session.document().line(indent + say(stage.unlisted));
    }
}

void printAccounts(Session& session, const core::PlanSummary& summary)
{
    constexpr std::size_t kMostReplicas = 3;
    const Wording say = session.wording(core::readable);
    const std::size_t all = summary.replicas.size();
    const std::size_t listed = session.arguments().verbose ? all : std::min(all, kMostReplicas);
    for (const core::PlanSummary::Replica& replica : std::span(summary.replicas).first(listed)) {
        const auto isNamesake = [&replica](const auto& each) { return each.before.name == replica.before.name; };
        const bool ambiguous = std::ranges::count_if(summary.replicas, isNamesake) > 1;
        session.print("%1", {core::arg::path(ambiguous ? replica.path : replica.before.name)}, core::Tone::Strong);
        for (const auto& [words, account] : {std::pair(CORE_TEXT("core", "Now:    %1"), &replica.before.account),
                                             std::pair(CORE_TEXT("core", "After:  %1"), &replica.after)}) {
            session.document().line("  " + say(core::sentence(words, {core::arg::text(core::sumPhrase(*account))})));
        }
    }
    if (listed < all) {
        session.print(CORE_TEXT("core", "and %1 more replicas, which --verbose lists"),
                      {core::arg::count(static_cast<std::int64_t>(all - listed))});
    }
}

} // namespace

void printStages(Session& session, const core::PlanSummary& summary)
{
    if (summary.replicas.empty()) {
        printLosses(session, summary);
        return;
    }
    const Wording say = session.wording(core::readable);
    core::PlanStages stages = stagesFor(session, summary);
    if (stages.giveUp.use == Use::Included) { // on one line, the count would stand twice
        stages.giveUp.result = core::sentence(CORE_TEXT("core", "In this plan"));
    }
    printAccounts(session, summary);
    session.document().line();
    int number = 0;
    const auto print = [&](const core::PlanStage& stage, const char* howToAdd) {
        const std::string indent = "     ";
        session.document().line(say(core::sentence(CORE_TEXT("core", "%1. %2. %3."),
                                                   {core::arg::number(++number), core::arg::text(stage.title),
                                                    core::arg::text(stage.result)})),
                                stage.use == Use::Included ? core::Tone::Strong : core::Tone::Plain);
        if (!stage.remark.empty()) {
            session.document().line(indent + say(stage.remark));
        }
        printStageBody(session, stage, indent);
        if (howToAdd != nullptr) {
            session.document().line(indent + session.say(howToAdd));
        }
    };
    print(stages.correct, nullptr);
    const char* const howToCopy =
        summary.hasSeveralBrokers
            ? CORE_TEXT("core", "Then repair one replica's directory with --replica and its path.")
            : CORE_TEXT("core", "Then add --replica and its path.");
    print(stages.copy, stages.copy.command.empty() ? nullptr : howToCopy);
    print(stages.giveUp, stages.giveUp.use == Use::Possible && !session.arguments().acceptLoss
                             ? CORE_TEXT("core", "--accept-loss gives them up.")
                             : nullptr);
    session.document().line();
    if (!stages.outlook.empty()) {
        session.document().line(say(stages.remedy.empty()
                                        ? stages.outlook
                                        : core::sentence(CORE_TEXT("core", "%1 %2"), {core::arg::text(stages.outlook),
                                                                                      core::arg::text(stages.remedy)})),
                                core::Tone::Bad);
    }
}

void printLosses(Session& session, const core::PlanSummary& summary)
{
    if (const core::PlanStage stage = stagesFor(session, summary).giveUp; stage.use == Use::Included) {
        printStageBody(session, stage, "");
    }
}

} // namespace app
