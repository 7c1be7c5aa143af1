// Turns a RepairRequest back into the `seglens` command that makes it, for the user to copy. Nothing is run here. Each
// ...Words() function returns options with a space in front, and a new member of the request needs a line in the one
// for its verb. optionWords() returns nothing for an empty value, so an option that is not set is left out.

#include "core/diagnosis/answer_types/repair_command.h"

#include "core/base/shell_word.h"
#include "core/case/option_words.h"
#include "core/diagnosis/answer_types/step_command.h"

namespace core {

namespace {

std::string rebuildWords(const RebuildRequest& request)
{
    std::string words;
    for (const Offset base : request.segments) {
        words += optionWords("segment", std::to_string(base.value));
    }
    std::string only;
    for (const IndexKind kind : request.kinds) {
        only += (only.empty() ? "" : ",") + std::string(indexKindName(kind));
    }
    // The default kinds of indexes need no --only.
    return request.kinds == RebuildRequest{}.kinds ? words : words + " --only " + only;
}

const char* depthOptionValue(Depth depth)
{
    switch (depth) {
    case Depth::Glance:
        return "glance";
    case Depth::Walk:
        return "walk";
    case Depth::Decode:
        break;
    }
    return "decode";
}

std::string startKindWords(StartOptions::Kind kind)
{
    if (kind == StartOptions::Kind::Auto) {
        return {};
    }
    return optionWords("start", kind == StartOptions::Kind::Clean ? "clean" : "unclean");
}

std::string findingWords(const RepairRequest& request)
{
    std::string words;
    for (const std::string& id : request.ids) {
        words += optionWords("finding", id);
    }
    for (const std::string& partition : request.partitions) {
        words += optionWords("partition", partition);
    }
    for (const std::string& path : request.replicas) {
        words += " --replica " + shellPath(path);
    }
    words += request.acceptLoss ? " --accept-loss" : "";
    words += optionWords("only-offsets", lossBoundsText(request.onlyOffsets));
    words += request.lossless ? " --lossless" : "";
    words += request.restoreBits ? " --restore-bits" : "";
    words += request.downgrade ? " --downgrade" : "";
    words += optionWords("topic-id", request.topicId);
    return words + checkingWords(request.depth, request.start.kind);
}

std::string recoverWords(const RepairRequest& request)
{
    std::string words = startKindWords(request.start.kind) + optionWords("topic-ids", request.topicIdsFile);
    for (const auto& logDir : request.start.otherLogDirs) {
        words += optionWords("log-dir", logDir->diskPath().value_or(logDir->displayPath({})));
    }
    return request.start.now ? words + optionWords("now", std::to_string(request.start.now->value)) : words;
}

} // namespace

std::string lossBoundsText(const std::vector<LossBound>& bounds)
{
    std::string text;
    for (const LossBound& bound : bounds) {
        text += text.empty() ? "" : ",";
        text += bound.partition.empty() ? "" : bound.partition + ':';
        text += bound.repeats > 0 ? std::string(LossBound::kRepeats) + std::to_string(bound.repeats)
                                  : std::to_string(bound.first.value) + '-' + std::to_string(bound.last.value);
    }
    return text;
}

std::string checkingWords(std::optional<Depth> depth, StartOptions::Kind kind)
{
    return optionWords("depth", depth ? depthOptionValue(*depth) : "") + startKindWords(kind);
}

std::string commandName(RepairRequest::Verb verb)
{
    switch (verb) {
    case RepairRequest::Verb::Rebuild:
        return "rebuild";
    case RepairRequest::Verb::Findings:
        return "repair";
    case RepairRequest::Verb::Recover:
        return "recover";
    case RepairRequest::Verb::Truncate:
        return "truncate";
    case RepairRequest::Verb::Salvage:
        return "salvage";
    case RepairRequest::Verb::Clean:
        return "clean";
    case RepairRequest::Verb::Place:
        return "place";
    case RepairRequest::Verb::Refetch:
        break;
    }
    return {};
}

Command repairCommand(const RepairRequest& request, const std::vector<std::string>& paths)
{
    Command command("seglens repair");
    for (const std::string& path : paths) {
        command.add("%1", {word::path(path)});
    }
    return command.addOptions(findingWords(request) + settingWords(request.start.settings));
}

std::string commandLineOf(const RepairRequest& request, const std::vector<std::string>& paths)
{
    return render(repairCommand(request, paths));
}

std::string commandLineOf(const RepairRequest& request, const std::string& path)
{
    const std::string command = "seglens " + commandName(request.verb) + " ";

    std::string words;
    switch (request.verb) {
    case RepairRequest::Verb::Rebuild:
        words = rebuildWords(request.rebuild);
        break;
    case RepairRequest::Verb::Findings:
        words = findingWords(request);
        break;
    case RepairRequest::Verb::Recover:
        words = recoverWords(request);
        break;
    case RepairRequest::Verb::Truncate:
        words = optionWords("to-offset", std::to_string(request.to.value));
        break;
    case RepairRequest::Verb::Salvage:
        words = request.records ? " --records" : "";
        words += request.lossless ? " --keep-corrupt" : "";
        break;
    case RepairRequest::Verb::Clean:
        break;
    case RepairRequest::Verb::Place:
        return command + shellPath(request.output) + " " + shellPath(path);
    case RepairRequest::Verb::Refetch:
        return {};
    }

    return command + shellPath(path) + words + optionWords("output", request.output) +
           settingWords(request.start.settings);
}

} // namespace core
