#include "core/cluster/finding_advice.h"

#include <algorithm>

#include "core/case/log_messages/log_messages.h"
#include "core/cluster/stored_commands.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/io/path.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/command_lines/fix_advice.h"
#include "core/remedy/steps/procedure/cluster_words.h"

namespace core {

namespace {

/// The row's own text has the empty name. Null if there is no such variant.
const FindingText* variantNamedIn(const CheckRow& row, const JsonNode& name)
{
    const std::string wanted = untrusted::textOf(name);
    if (wanted.empty()) {
        return name.is_string() ? &row.text : nullptr;
    }
    const auto* const found = std::ranges::find(row.variants, wanted, &FindingText::variant);
    return found != row.variants.end() ? found : nullptr;
}

const LogMessage* messageQuotedBy(const Finding& finding)
{
    return findLogMessage(factOf(finding, "message").value_or(TextArg()).text);
}

/// A name that could pass for a sentence is left out.
TextArgs factsInEvidence(const CheckRow& row, const JsonNode& evidence)
{
    std::vector<TextArg> facts;
    for (const FactSpec& spec : row.facts) {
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

/// Only the host knows whether a change of its files is still right, where they are, and what it costs.
bool leavesFilesAlone(const Action& step)
{
    const Command& command = commandOfStep(step);
    const bool namesPath = std::ranges::count(command.words, CommandWord::Kind::Path, &CommandWord::kind) > 0;
    const bool asksCluster = command.tool == Command::Tool::Kafka && !command.formatsStorage();
    return step.movesOut == MovedOut::Nothing && (command.empty() || (asksCluster && !namesPath));
}

/// Empty if one of the steps cannot be made here, since they build on each other.
Actions stepsFromCatalogue(const Finding& fix)
{
    std::vector<StepSpec> specs{kRepairStep};
    if (fix.stepsFrom != nullptr) {
        specs.assign(fix.stepsFrom->steps.begin(), fix.stepsFrom->steps.end());
    }
    if (fix.confirmFrom != nullptr) {
        specs.insert(specs.begin(), fix.confirmFrom->confirm);
    }

    Actions steps;
    for (const StepSpec& spec : specs) {
        // The merge has its own checks and its own start.
        if (spec.kind == StepSpec::Check || spec.kind == StepSpec::Recheck || spec.kind == StepSpec::Start) {
            continue;
        }
        if (spec.kind == StepSpec::Stop || spec.kind == StepSpec::Repair) {
            steps.push_back(spec.kind == StepSpec::Stop ? Action{.kind = StepSpec::Stop} : adviceOfFix(fix));
            continue;
        }

        // In "{move}", the whole command is a fact, which a result has only as text.
        const bool hasOwnCommand = !std::string_view(spec.command).starts_with('{');
        const std::optional<Action> step = hasOwnCommand ? stepOfRow(spec, fix, RowPaths{}) : std::nullopt;
        if (!step || !leavesFilesAlone(*step)) {
            return {};
        }
        steps.push_back(*step);
    }
    return steps;
}

/// Whether the host has given a kind of step that these general ones lack.
bool hasHostMoreSteps(const WorkOfHost& work, const Actions& steps)
{
    const auto hasCommand = [](const Action& each) { return !each.command.empty(); };
    // After work on the files, commands after the start reset groups, which the merge does by itself.
    const WorkOfHost::Advice& advice = work.beforeStart.exists ? work.beforeStart : work.afterStart;

    const bool lacksHold = work.holds && std::ranges::count(steps, StepSpec::Hold, &Action::kind) == 0;
    const bool lacksStart = work.starts && std::ranges::none_of(steps, &Action::startsBroker);
    const bool lacksCommand = advice.hasCommand && std::ranges::none_of(steps, hasCommand);
    return lacksHold || lacksStart || lacksCommand || work.hasWarnings;
}

/// Whether only the host's files tell what the general fix costs, or why it does not apply.
bool dependsOnFilesOfHost(const WorkOfHost& work, const Finding& fix)
{
    // The merge has its own way to give up an absent replica. For other records, only the host has one.
    const bool mayCostRecords = isAtLeast(fix.severity, Severity::Loss) && work.need != HostIncident::Need::Nothing &&
                                !fix.has(Trait::Logged) && !isAmong(fix.id, kAbsentReplica);
    const FixSpec& spec = textWithFixOf(fix)->fix;
    const bool withholdsRepair = spec.automatic && work.beforeStart.exists;
    return mayCostRecords || withholdsRepair || spec.removesRecords;
}

Actions checksInPlaceOfAdvice(const Finding& cause, const WorkOfHost& work)
{
    Action check = checkForAdviceOn(cause);

    // One action cannot both forbid a start and make one.
    Actions steps;
    if (work.holds) {
        steps.emplace_back(check).kind = StepSpec::Hold;
    }
    if (work.stops) {
        steps.push_back({.kind = StepSpec::Stop});
    }
    if (!work.holds || work.starts) {
        check.startsBroker = work.starts;
        steps.push_back(std::move(check));
    }
    return steps;
}

} // namespace

void writeSourceOfAdvice(JsonWriter& json, const Finding& finding, const CaseFixes& fixes)
{
    const bool isOverruledBySteps = fixes.fixOf(finding).how != finding.repair.how;
    if (finding.harmless || isOverruledBySteps || !hasFixOfCatalogue(finding)) {
        return;
    }

    // The fix of a logged finding is that of its message, unless the files have shown a better one.
    const LogMessage* const message = messageQuotedBy(finding);
    const std::optional<TextArg> loggedFix = finding.repair.how.args.find("fix");
    if (loggedFix && (message == nullptr || english(*loggedFix) != message->fix)) {
        return;
    }

    const CheckRow& row = checkRow(finding.id);
    const auto isOfRow = [&row](const FindingText* text) {
        const auto isIt = [text](const FindingText& each) { return &each == text; };
        return text == nullptr || isIt(row.text) || std::ranges::any_of(row.variants, isIt);
    };
    if (!isOfRow(finding.stepsFrom) || !isOfRow(finding.confirmFrom)) {
        return;
    }

    json.key("advice").beginObject();
    for (const auto& [key, text] : {std::pair("fix", textWithFixOf(finding)), std::pair("steps", finding.stepsFrom),
                                    std::pair("confirm", finding.confirmFrom)}) {
        if (text != nullptr) {
            json.member(key, std::string_view(text->variant));
        }
    }
    json.endObject();
}

std::optional<Finding> withOwnAdvice(Finding finding, const JsonNode& json)
{
    const auto isPlain = [](const std::string& name) { return name.empty() || isPlainStoredName(name); };
    const CheckRow* const row = findRow(finding.id);
    const JsonNode source = json["advice"];
    const FindingText* const fix = row != nullptr ? variantNamedIn(*row, source["fix"]) : nullptr;
    if (fix == nullptr || fix->fix.how == nullptr || !isPlain(finding.file) ||
        !isPlain(lastName(finding.partition()))) {
        return std::nullopt;
    }

    finding.evidence = {};
    finding.facts = factsInEvidence(*row, json["evidence"]);
    if (finding.has(Trait::Logged)) {
        const LogMessage* const message = messageQuotedBy(finding);
        if (message == nullptr) {
            return std::nullopt;
        }
        TextArg loggedFix = arg::text(sentence(message->fix));
        loggedFix.key = "fix";
        finding.facts = {loggedFix, TextArg{.kind = FactKind::Name, .text = message->id, .key = "message"}};
    }

    finding.fixVariant = fix == &row->text ? 0 : static_cast<std::uint8_t>(fix - row->variants.begin() + 1);
    finding.stepsFrom = variantNamedIn(*row, source["steps"]);
    finding.confirmFrom = variantNamedIn(*row, source["confirm"]);
    const bool lacksVariant = (finding.stepsFrom == nullptr && untrusted::isPresent(source["steps"])) ||
                              (finding.confirmFrom == nullptr && untrusted::isPresent(source["confirm"]));
    const std::optional<Text> how = boundText({fix->fix.how}, finding);
    const std::optional<Text> loses = boundText({fix->fix.loses}, finding);
    if (lacksVariant || !how || !loses) {
        return std::nullopt;
    }
    finding.repair.how = *how;
    finding.repair.loses = *loses;
    return finding;
}

std::optional<WorkOfHost> workOfHost(const JsonNode& steps)
{
    if (!untrusted::isPresent(steps.at(0)["kind"])) {
        return std::nullopt;
    }

    WorkOfHost work;
    for (const JsonNode& step : untrusted::elementsOf(steps)) {
        const std::string kind = untrusted::textOf(step["kind"]);
        const bool isAfterStart = untrusted::isTrue(step["needsCluster"]);

        // A repair that serves several incidents is listed once. The others have a reference, which serves none.
        const bool refersToRepair = step["incidents"].is_array() && !untrusted::isPresent(step["incidents"].at(0));
        if (kind == "repair" || kind == "fetch" || refersToRepair) {
            work.need = HostIncident::Need::Repair;
        } else if (kind != "advice" && !isAfterStart && work.need == HostIncident::Need::Nothing) {
            work.need = HostIncident::Need::ByHand;
        }
        work.stops |= kind == "stop";
        work.boundsLoss |=
            kind == "repair" && untrusted::textOf(step["command"]).find(" --only-offsets ") != std::string::npos;
        if (kind == "stop" || kind == "check" || kind == "start" || untrusted::isTrue(step["rehearsed"])) {
            continue;
        }

        work.holds |= kind == "hold";
        work.starts |= untrusted::isTrue(step["startsBroker"]);
        work.hasWarnings |= !untrusted::textOf(step["note"]).empty();
        WorkOfHost::Advice& advice = isAfterStart ? work.afterStart : work.beforeStart;
        advice.exists = true;
        advice.hasCommand |= step["command"].is_string();
    }
    return work;
}

Action checkForAdviceOn(const Finding& cause)
{
    const CheckInfo* const check = findCheck(cause.id);
    return {.what = act::CheckForAdvice{.findingId = check != nullptr ? check->id : ""}};
}

Actions adviceOfResult(const Finding& cause, const std::optional<Finding>& fix, const WorkOfHost& work)
{
    // The merge chooses its own repair, beside which only the advice for a server log stays.
    if (work.need == HostIncident::Need::Repair) {
        return cause.has(Trait::Logged) ? adviceOfResult(cause, fix, {}) : Actions();
    }

    Actions steps = fix ? stepsFromCatalogue(*fix) : Actions();
    if (steps.empty() || hasHostMoreSteps(work, steps) || dependsOnFilesOfHost(work, *fix)) {
        steps = checksInPlaceOfAdvice(cause, work);
    } else if (work.stops && std::ranges::count(steps, StepSpec::Stop, &Action::kind) == 0) {
        steps.insert(steps.begin(), {.kind = StepSpec::Stop});
    }

    const bool isAllAfterStart = work.afterStart.exists && !work.beforeStart.exists && !work.stops;
    for (Action& step : steps) {
        step.needsCluster = step.needsCluster || isAllAfterStart;
    }
    return steps;
}

} // namespace core
