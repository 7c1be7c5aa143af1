#include "core/report/ticket/steps_section.h"

#include <algorithm>
#include <utility>

#include "core/base/whole_name.h"
#include "core/diagnosis/answer_types/listed_steps.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

namespace {

Text titleOnPage(const FrontPage& page, const StepListing& listing)
{
    if (page.asksForSource) {
        return listing.titled(sentence(TR("If no: what to do")));
    }
    return page.done.empty() ? listing.title() : listing.titled(sentence(TR("What remains to do")));
}

std::string commandOnPage(const Step& step, const FrontPage& page, const ReportLanguage& language)
{
    // Chinese is the only translation. With --lang, the command answers in the language of the report.
    const bool isVerbatim = language.code == "en" || page.stepsAreForOrigin;
    const std::string command = isVerbatim ? step.command : withLanguageOption(step.command, "zh_CN");
    return command.empty() ? "" : language.text(sentence("%1", {arg::words(command)}));
}

/// The commands of a step with several places follow in blocks of their own.
ReportBlock blockOfStep(const ListedStep& listed, const FrontPage& page, const ReportLanguage& language)
{
    const Step& step = listed.step();
    const bool hasOnePlace = listed.places.size() == 1;
    const std::string text = language.text(followedBy(step.text, step.note));
    const std::string command = hasOnePlace ? commandOnPage(step, page, language) : "";
    const std::string lossCell = step.loses.empty() ? "" : language.text(lossSentence(step.loses));

    // A shared step (stop, repair, start or check) belongs to the whole procedure, so it is not labelled with a
    // partition.
    const bool isLabelled = page.incidents.size() > 1 && hasOnePlace && !step.isShared() && !step.partition.empty();
    const std::string partition =
        isLabelled ? language.text(sentence("%1", {arg::path(lastName(step.partition))})) : "";
    const bool isNamedAlready = hasWholeName(text, partition) || command.find(partition) != std::string::npos;

    return {.kind = ReportBlock::Kind::Step,
            .text = text,
            .rows = {{command, lossCell, isNamedAlready ? "" : partition}},
            .badge = listed.number,
            .aside = step.endsOutage ? language.text(sentence(TR("Ends the outage"))) : ""};
}

bool runsSeglensHere(const Step& step)
{
    return !step.hostOfBroker && commandOfStep(step).tool == Command::Tool::Seglens;
}

std::vector<ReportBlock> blocksOfRequests(const FrontPage& page, const ReportLanguage& language)
{
    std::vector<ReportBlock> blocks;
    for (const Step& request : page.requests) {
        blocks.push_back({ReportBlock::Kind::Paragraph, language.text(sentenceOf(request))});
        blocks.push_back({ReportBlock::Kind::Code, commandOnPage(request, page, language)});
    }
    return blocks;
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
        return blocksOfRequests(page, language);
    }

    const StepListing listing = listingOf(steps);
    std::vector<ReportBlock> blocks{
        {.kind = Kind::Heading, .text = language.text(titleOnPage(page, listing)), .level = 2}};
    if (!page.onlyCopyNote.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(page.onlyCopyNote)});
    }

    if (!listing.setUp.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(listing.setUp)});
    }

    for (const ListedStep& listed : listing.steps) {
        if (!listed.heading.empty()) {
            blocks.push_back({.kind = Kind::Heading, .text = language.text(listed.heading), .level = 3});
        }
        blocks.push_back(blockOfStep(listed, page, language));
        for (const Step& place : listed.places.size() > 1 ? listed.places : std::span<const Step>()) {
            const Text label = listed.labelOf(place);
            blocks.push_back({.kind = Kind::Step,
                              .text = label.empty() ? "" : language.text(label),
                              .rows = {{commandOnPage(place, page, language), "", ""}}});
        }
        Text label = replayLabel();
        for (const std::string& replay : listed.replays()) {
            blocks.push_back({.kind = Kind::Step,
                              .text = label.empty() ? "" : language.text(std::exchange(label, {})),
                              .rows = {{language.text(sentence("%1", {arg::words(replay)})), "", ""}}});
        }
    }

    if (!page.safeStart.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(page.safeStart)});
    }
    std::ranges::move(blocksOfRequests(page, language), std::back_inserter(blocks));
    if (!page.whereToRun.empty() && std::ranges::any_of(steps, runsSeglensHere)) {
        blocks.push_back({Kind::Aside, language.text(page.whereToRun)});
    }
    return blocks;
}

} // namespace core
