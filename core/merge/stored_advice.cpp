#include "core/merge/stored_advice.h"

#include <algorithm>

#include "core/health/catalogue/stored_wording.h"
#include "core/health/incident_text.h"
#include "core/health/model/step_command.h"
#include "core/io/path.h"
#include "core/merge/stored_commands.h"
#include "core/server_log/messages/log_messages.h"
#include "core/steps/command_lines/case_commands.h"
#include "core/steps/command_lines/fix_advice.h"
#include "core/steps/procedure/cluster_words.h"

namespace core {

namespace {

/// The row's own text, and then its variants, so that an index is a Finding::fixVariant.
std::vector<const FindingText*> catalogueTextsOf(const Finding& finding)
{
    const CheckRow* const row = findRow(finding.id);
    if (row == nullptr) {
        return {};
    }
    std::vector texts{&row->text};
    for (const FindingText& variant : row->variants) {
        texts.push_back(&variant);
    }
    return texts;
}

/// Without its place, a finding binds no sentence that would quote it.
Finding withOnlyPlainPlace(Finding finding)
{
    const auto isPlain = [](const std::string& name) { return name.empty() || isPlainStoredName(name); };
    if (!isPlain(finding.file) || !isPlain(lastName(finding.partition()))) {
        finding.file = finding.dir = finding.lineOf = {};
    }
    return finding;
}

std::optional<Text> boundIfItReads(const char* pattern, const std::string& words, const Finding& finding)
{
    // Most patterns differ in their first words, which is cheaper to see.
    const std::string_view whole = pattern != nullptr ? pattern : "";
    if (whole.empty() || !words.starts_with(whole.substr(0, whole.find('{')))) {
        return std::nullopt;
    }
    const std::optional<Text> text = boundText({pattern}, finding);
    return text && english(*text) == words ? text : std::nullopt;
}

std::optional<Action> loggedFixLike(const std::string& words, const Finding& finding)
{
    const std::string id = factOf(finding, "message").value_or(TextArg()).text;
    for (const LogMessage* const message : logMessages()) {
        if (id == message->id && words == message->fix) {
            return adviceOfFix(*message);
        }
    }
    return std::nullopt;
}

std::optional<Action> fixOfRowLike(const std::string& words, const Finding& finding)
{
    const std::vector<const FindingText*> texts = catalogueTextsOf(finding);
    for (std::size_t i = 0; i < texts.size(); ++i) {
        for (const char* const pattern : {texts[i]->fix.how, texts[i]->fix.ifAlone}) {
            if (const std::optional<Text> how = boundIfItReads(pattern, words, finding)) {
                Finding fixed = finding;
                fixed.repair.how = *how;
                fixed.fixVariant = static_cast<std::uint8_t>(i);
                return adviceOfFix(fixed);
            }
        }
    }
    return std::nullopt;
}

/// Only the host knows whether a command on its files is still right, and where they are.
bool leavesFilesAlone(const Command& command)
{
    const bool namesPath = std::ranges::count(command.words, CommandWord::Kind::Path, &CommandWord::kind) > 0;
    const bool asksCluster = command.tool == Command::Tool::Kafka && !command.formatsStorage();
    return command.empty() || (asksCluster && !namesPath);
}

std::optional<Action> stepOfRowLike(const std::string& words, const Finding& finding)
{
    std::vector<StepSpec> specs;
    for (const FindingText* const text : catalogueTextsOf(finding)) {
        specs.push_back(text->confirm);
        specs.insert(specs.end(), text->steps.begin(), text->steps.end());
    }
    if (const CheckRow* const row = findRow(finding.id)) {
        specs.push_back(row->verify);
    }

    for (const StepSpec& spec : specs) {
        // In "{move}", the whole command is a fact, which a result has only as text.
        const bool hasOwnCommand = !std::string_view(spec.command).starts_with('{');
        if (!hasOwnCommand || !boundIfItReads(spec.text, words, finding)) {
            continue;
        }
        const std::optional<Action> step = stepOfRow(spec, finding, RowPaths{});
        if (step && leavesFilesAlone(commandOfStep(*step))) {
            Action advice{.advice = step->advice, .loses = step->loses, .startsBroker = step->startsBroker};
            setCommand(advice, commandOfStep(*step));
            return advice;
        }
    }
    return std::nullopt;
}

} // namespace

TextArgs storedFactsOf(const std::string& id, const JsonNode& evidence)
{
    const CheckRow* const row = findRow(id);
    if (row == nullptr) {
        return {};
    }

    std::vector<TextArg> facts;
    for (const FactSpec& spec : row->facts) {
        const JsonNode value = evidence[spec.key];
        if (spec.kind == FactKind::Name || spec.kind == FactKind::Words) {
            if (std::string name = untrusted::textOf(value); isPlainStoredName(name)) {
                facts.push_back({.kind = spec.kind, .text = std::move(name), .key = spec.key});
            }
        } else if (const std::optional<std::int64_t> number = untrusted::naturalOf(value)) {
            facts.push_back({.kind = spec.kind, .number = *number, .key = spec.key});
        }
    }
    return facts;
}

std::optional<Action> ownAdviceLike(const std::string& words, const Finding& finding)
{
    if (std::optional<Action> logged = finding.has(Trait::Logged) ? loggedFixLike(words, finding) : std::nullopt) {
        return logged;
    }
    const Finding trusted = withOnlyPlainPlace(finding);
    std::optional<Action> step = stepOfRowLike(words, trusted);
    return step ? step : fixOfRowLike(words, trusted);
}

std::optional<Text> ownLossLike(const std::string& words, const Finding& finding)
{
    const Finding trusted = withOnlyPlainPlace(finding);
    for (const FindingText* const text : catalogueTextsOf(trusted)) {
        if (std::optional<Text> loses = boundIfItReads(text->fix.loses, words, trusted)) {
            return loses;
        }
    }
    return std::nullopt;
}

Actions rebuiltSteps(const JsonNode& step, std::span<const Finding> findings)
{
    const std::string words = untrusted::textOf(step["text"]);
    const std::string command = untrusted::textOf(step["command"], untrusted::kMaxCommandBytes);
    if (isStoredResetBeyondEnd(words) && !command.empty()) {
        return untrusted::isOverlongCommand(step["command"]) ? Actions() : resetSteps(readStoredResets(command));
    }

    // A note is a warning, without which the step must not be given.
    if (!untrusted::textOf(step["note"]).empty()) {
        return {};
    }
    for (const Finding& finding : findings) {
        std::optional<Action> advice = ownAdviceLike(words, finding);
        if (advice && advice->command.empty() == command.empty()) {
            return {std::move(*advice)};
        }
    }
    return {};
}

Action checkForAdviceOn(const Finding& cause)
{
    const CheckInfo* const check = findCheck(cause.id);
    return {.what = act::CheckForAdvice{.findingId = check != nullptr ? check->id : ""}};
}

} // namespace core
