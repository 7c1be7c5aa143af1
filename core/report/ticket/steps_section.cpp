#include "core/report/ticket/steps_section.h"

#include <algorithm>

#include "core/base/whole_name.h"
#include "core/health/model/listed_steps.h"
#include "core/health/model/step_command.h"
#include "core/steps/command_lines/case_commands.h"

namespace core {

namespace {

std::vector<ReportBlock> headingsOfSteps(const FrontPage& page, std::span<const Step> steps,
                                         const ReportLanguage& language)
{
    const auto heading = [&language](const Text& text, int level) {
        return ReportBlock{.kind = ReportBlock::Kind::Heading, .text = language.text(text), .level = level};
    };
    if (!page.asksForSource && page.done.empty()) {
        return {heading(titleOfSteps(steps), 2)};
    }

    // These titles leave the host to a heading of its own.
    const char* const title = page.asksForSource ? CORE_TEXT("core", "If no") : CORE_TEXT("core", "What remains to do");
    std::vector<ReportBlock> headings{heading(sentence(title), 2)};
    if (areOnOneHost(steps) && !steps.front().host.empty()) {
        headings.push_back(heading(sentence(CORE_TEXT("core", "On %1"), {arg::path(steps.front().host)}), 3));
    }
    return headings;
}

ReportBlock blockOfStep(const Step& step, const FrontPage& page, const ReportLanguage& language)
{
    const std::string text = language.text(followedBy(step.text, step.note));

    // Chinese is the only translation. With --lang, the command answers in the language of the report.
    const bool isVerbatim = language.code == "en" || page.stepsAreForOrigin;
    const std::string command = isVerbatim ? step.command : withLanguageOption(step.command, "zh_CN");
    const std::string commandCell = command.empty() ? "" : language.text(sentence("%1", {arg::words(command)}));
    const std::string lossCell = step.loses.empty() ? "" : language.text(lossSentence(step.loses));

    // A shared step (stop, repair, start or check) belongs to the whole procedure, so it is not labelled with a
    // partition.
    const bool isLabelled = page.incidents.size() > 1 && !step.isShared() && !step.partition.empty();
    const std::string partition =
        isLabelled ? language.text(sentence("%1", {arg::path(lastName(step.partition))})) : "";
    const bool isNamedAlready = hasWholeName(text, partition) || command.find(partition) != std::string::npos;

    return {.kind = ReportBlock::Kind::Step,
            .text = text,
            .rows = {{commandCell, lossCell, isNamedAlready ? "" : partition}},
            .aside = step.endsOutage ? language.text(sentence(CORE_TEXT("core", "Ends the outage"))) : ""};
}

bool runsSeglensHere(const Step& step)
{
    return !step.hostOfBroker && commandOfStep(step).tool == Command::Tool::Seglens;
}

} // namespace

std::vector<ReportBlock> stepsBlocks(const FrontPage& page, const ReportLanguage& language)
{
    using Kind = ReportBlock::Kind;

    std::vector<Step> steps = page.steps;
    if (page.further) {
        steps.push_back(*page.further);
    }
    if (steps.empty()) {
        return {};
    }

    std::vector<ReportBlock> blocks = headingsOfSteps(page, steps, language);
    if (!page.onlyCopyNote.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(page.onlyCopyNote)});
    }

    if (const Text setUp = setUpOf(steps); !setUp.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(setUp)});
    }

    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (const Text place = hostHeadingAt(steps, i); !place.empty()) {
            blocks.push_back({.kind = Kind::Heading, .text = language.text(place), .level = 3});
        }
        blocks.push_back(blockOfStep(steps[i], page, language));
        blocks.back().badge = std::to_string(i + 1);
    }

    if (!page.whereToRun.empty() && std::ranges::any_of(steps, runsSeglensHere)) {
        blocks.push_back({Kind::Aside, language.text(page.whereToRun)});
    }
    return blocks;
}

} // namespace core
