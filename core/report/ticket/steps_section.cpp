#include "core/report/ticket/steps_section.h"

#include <algorithm>
#include <utility>

#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

namespace {

std::string commandOnPage(const std::string& given, const ReportAnswer& answer, const ReportLanguage& language)
{
    // Chinese is the only translation. With --lang, the command answers in the language of the report.
    const bool isVerbatim = language.code == "en" || answer.stepsAreForOrigin;
    const std::string command = isVerbatim ? given : withLanguageOption(given, "zh_CN");
    return command.empty() ? "" : language.text(sentence("%1", {arg::words(command)}));
}

/// Commands with a label follow in blocks of their own.
std::vector<ReportBlock> blocksOfStep(const AnswerStep& step, const ReportAnswer& answer,
                                      const ReportLanguage& language)
{
    using Kind = ReportBlock::Kind;
    const auto said = [&language](const Text& text) { return text.empty() ? std::string() : language.text(text); };
    const bool hasOwnCommand = step.runs.front().label.empty();
    const std::string command = hasOwnCommand ? commandOnPage(step.runs.front().command, answer, language) : "";
    const std::string rest = said(followedBy(step.text.rest, step.note));

    std::vector<ReportBlock> blocks;
    if (!step.heading.empty()) {
        blocks.push_back({.kind = Kind::Heading, .text = said(step.heading), .level = 3});
    }
    blocks.push_back({.kind = Kind::Step,
                      .text = said(step.text.lead),
                      .rows = {{command, said(step.loses), said(step.partition)}},
                      .badge = step.number,
                      .aside = said(step.outcome),
                      .caption = rest.empty() || language.code != "en" ? rest : " " + rest});

    for (const StepRun& run : std::span(step.runs).subspan(hasOwnCommand ? 1 : 0)) {
        blocks.push_back({.kind = Kind::Step,
                          .text = said(run.label),
                          .rows = {{commandOnPage(run.command, answer, language), "", ""}}});
    }
    if (!step.setUp.empty()) {
        blocks.push_back({.kind = Kind::Step, .rows = {{"", "", ""}}, .caption = said(step.setUp)});
    }
    Text label = replayLabel();
    for (const std::string& replay : step.replays) {
        blocks.push_back({.kind = Kind::Step,
                          .text = said(std::exchange(label, {})),
                          .rows = {{said(sentence("%1", {arg::words(replay)})), "", ""}}});
    }
    return blocks;
}

std::vector<ReportBlock> blocksOfRequests(const ReportAnswer& answer, const ReportLanguage& language)
{
    std::vector<ReportBlock> blocks;
    for (const Step& request : answer.requests) {
        blocks.push_back({ReportBlock::Kind::Paragraph, language.text(sentenceOf(request))});
        blocks.push_back({ReportBlock::Kind::Code, commandOnPage(request.command, answer, language)});
    }
    return blocks;
}

} // namespace

std::vector<ReportBlock> stepsBlocks(const ReportAnswer& answer, const ReportLanguage& language)
{
    using Kind = ReportBlock::Kind;

    const AnswerSteps& steps = answer.listed;
    if (steps.list.empty()) {
        return blocksOfRequests(answer, language);
    }

    std::vector<ReportBlock> blocks{{.kind = Kind::Heading, .text = language.text(steps.title), .level = 2}};
    if (!steps.onlyCopyNote.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(steps.onlyCopyNote)});
    }
    for (const AnswerStep& step : steps.list) {
        std::ranges::move(blocksOfStep(step, answer, language), std::back_inserter(blocks));
    }

    if (!answer.safeStart.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(answer.safeStart)});
    }
    std::ranges::move(blocksOfRequests(answer, language), std::back_inserter(blocks));
    if (!answer.whereToRun.empty()) {
        blocks.push_back({Kind::Aside, language.text(answer.whereToRun)});
    }
    return blocks;
}

} // namespace core
