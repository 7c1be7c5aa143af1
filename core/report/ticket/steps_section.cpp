#include "core/report/ticket/steps_section.h"

#include <algorithm>
#include <utility>

#include "core/base/phrase.h"
#include "core/base/whole_name.h"
#include "core/diagnosis/answer_types/listed_steps.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

namespace {

Text titleOnPage(const ReportAnswer& answer, const StepListing& listing)
{
    if (answer.asksForSource) {
        return listing.titled(sentence(TR("If no: what to do")));
    }
    return answer.story.done.empty() ? listing.title() : listing.titled(sentence(TR("What remains to do")));
}

std::string commandOnPage(const Step& step, const ReportAnswer& answer, const ReportLanguage& language)
{
    // Chinese is the only translation. With --lang, the command answers in the language of the report.
    const bool isVerbatim = language.code == "en" || answer.stepsAreForOrigin;
    const std::string command = isVerbatim ? step.command : withLanguageOption(step.command, "zh_CN");
    return command.empty() ? "" : language.text(sentence("%1", {arg::words(command)}));
}

/// The commands of a step with several places follow in blocks of their own.
ReportBlock blockOfStep(const ListedStep& listed, const ReportAnswer& answer, const ReportLanguage& language)
{
    const Step& step = listed.step();
    const bool hasOnePlace = listed.places.size() == 1;
    const Phrase words = phraseOf(followedBy(step.text, step.note));
    const std::string text = language.text(words.whole());
    const std::string command = hasOnePlace ? commandOnPage(step, answer, language) : "";
    const std::string lossCell = step.loses.empty() ? "" : language.text(lossSentence(step.loses));

    // A shared step (stop, repair, start or check) belongs to the whole procedure, so it is not labelled with a
    // partition.
    const bool isLabelled = answer.problems.size() > 1 && hasOnePlace && !step.isShared() && !step.partition.empty();
    const std::string partition =
        isLabelled ? language.text(sentence("%1", {arg::path(lastName(step.partition))})) : "";
    const bool isNamedAlready = hasWholeName(text, partition) || command.find(partition) != std::string::npos;

    return {.kind = ReportBlock::Kind::Step,
            .text = language.text(words.lead),
            .rows = {{command, lossCell, isNamedAlready ? "" : partition}},
            .badge = listed.number,
            .aside = step.endsOutage ? language.text(sentence(TR("Ends the outage"))) : "",
            .caption = words.rest.empty() ? "" : (language.code == "en" ? " " : "") + language.text(words.rest)};
}

bool runsSeglensHere(const Step& step)
{
    return !step.hostOfBroker && commandOfStep(step).tool == Command::Tool::Seglens;
}

std::vector<ReportBlock> blocksOfRequests(const ReportAnswer& answer, const ReportLanguage& language)
{
    std::vector<ReportBlock> blocks;
    for (const Step& request : answer.requests) {
        blocks.push_back({ReportBlock::Kind::Paragraph, language.text(sentenceOf(request))});
        blocks.push_back({ReportBlock::Kind::Code, commandOnPage(request, answer, language)});
    }
    return blocks;
}

} // namespace

std::vector<ReportBlock> stepsBlocks(const ReportAnswer& answer, const ReportLanguage& language)
{
    using Kind = ReportBlock::Kind;

    std::vector<Step> steps = answer.steps;
    if (answer.further) {
        steps.push_back(*answer.further);
    }
    if (steps.empty()) {
        return blocksOfRequests(answer, language);
    }

    const StepListing listing = listingOf(steps);
    std::vector<ReportBlock> blocks{
        {.kind = Kind::Heading, .text = language.text(titleOnPage(answer, listing)), .level = 2}};
    if (!answer.onlyCopyNote.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(answer.onlyCopyNote)});
    }

    if (!listing.setUp.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(listing.setUp)});
    }

    for (const ListedStep& listed : listing.steps) {
        if (!listed.heading.empty()) {
            blocks.push_back({.kind = Kind::Heading, .text = language.text(listed.heading), .level = 3});
        }
        blocks.push_back(blockOfStep(listed, answer, language));
        for (const Step& place : listed.places.size() > 1 ? listed.places : std::span<const Step>()) {
            const Text label = listed.labelOf(place);
            blocks.push_back({.kind = Kind::Step,
                              .text = label.empty() ? "" : language.text(label),
                              .rows = {{commandOnPage(place, answer, language), "", ""}}});
        }
        Text label = replayLabel();
        for (const std::string& replay : listed.replays()) {
            blocks.push_back({.kind = Kind::Step,
                              .text = label.empty() ? "" : language.text(std::exchange(label, {})),
                              .rows = {{language.text(sentence("%1", {arg::words(replay)})), "", ""}}});
        }
    }

    if (!answer.safeStart.empty()) {
        blocks.push_back({Kind::Paragraph, language.text(answer.safeStart)});
    }
    std::ranges::move(blocksOfRequests(answer, language), std::back_inserter(blocks));
    if (!answer.whereToRun.empty() && std::ranges::any_of(steps, runsSeglensHere)) {
        blocks.push_back({Kind::Aside, language.text(answer.whereToRun)});
    }
    return blocks;
}

} // namespace core
