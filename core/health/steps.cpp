#include "core/health/steps.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <sys/stat.h>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/case/option_words.h"
#include "core/evidence/case_evidence.h"
#include "core/health/incident_text.h"
#include "core/health/repair_command.h"
#include "core/health/replicas/replica_check.h"
#include "core/health/replicas/replica_findings.h"
#include "core/payload/cluster_state.h"

namespace core {

namespace {

/// Beyond this, the next check lists the remaining partitions.
constexpr std::size_t kMostRepairedPlaces = 5;
constexpr std::size_t kMostSalvagedPlaces = 3; // each takes two commands
constexpr const char* kOtherPlaces = CORE_TEXT("core", "Do the same in the other places, which the next check lists.");
constexpr const char* kCheckAgain = CORE_TEXT("core", "Check again.");
constexpr const char* kKeepBrokersStopped = CORE_TEXT("core", "Keep the brokers stopped.");
constexpr const char* kRestoreTheBit = CORE_TEXT("core", "Restore the flipped bit that explains the CRC mismatch.");
constexpr const char* kPlaceTheCopy = CORE_TEXT("core", "Put the copy in place. This can be undone.");

/// Nothing if the path does not exist.
std::optional<dev_t> deviceOf(const std::string& path)
{
    struct stat status = {};
    return ::stat(path.c_str(), &status) == 0 ? std::optional(status.st_dev) : std::nullopt;
}

bool isOnDisk(const Case& subject, const Finding& finding)
{
    return subject.logDirs()[finding.logDir].directory->diskPath().has_value();
}

Step stopStep(const Broker& broker)
{
    const char* const text = broker.running               ? CORE_TEXT("core", "Stop the broker.")
                             : broker.peerLogDirs.empty() ? CORE_TEXT("core", "Keep the broker stopped.")
                                                          : kKeepBrokersStopped;
    return {.text = sentence(text), .common = true};
}

std::string evidenceText(const Finding& finding, std::string_view key)
{
    return finding.evidence.find(key).value_or(TextArg()).text;
}

/// Reverses escapeName().
std::string rawName(std::string_view escaped)
{
    std::string raw;
    for (std::size_t i = 0; i < escaped.size(); ++i) {
        const std::string_view next = escaped.substr(i, 4);
        unsigned char byte = 0;
        if (next.starts_with("\\x") &&
            std::from_chars(next.data() + 2, next.data() + next.size(), byte, 16).ptr == next.data() + 4) {
            raw += static_cast<char>(byte);
            i += 3;
        } else {
            raw += escaped[i];
            i += next.starts_with("\\\\") ? 1U : 0U;
        }
    }
    return raw;
}

/// Salvage would drop a batch that restoring one bit can save.
bool hasOneFlippedBit(const Finding& finding)
{
    return finding.count == 1 && finding.evidence.find("flippedBit") && finding.repair.verb == RepairVerb::Salvage;
}

/// `seglens repair --finding ID` does it without further input.
bool isRepairedInPlace(const Finding& finding)
{
    switch (finding.repair.verb) {
    case RepairVerb::None:
    case RepairVerb::Propose:
        return false;
    case RepairVerb::Salvage:
        return hasOneFlippedBit(finding);
    case RepairVerb::PartitionMetadata:
        return finding.evidence.find("proposedTopicId").has_value();
    case RepairVerb::Permissions:
        return !finding.dir.empty() || !finding.file.empty(); // repairs never change the log dir itself
    default:
        return !finding.has(Trait::SkippedByRecovery);
    }
}

} // namespace

Text sentenceOf(const Step& step)
{
    return step.command.empty() || step.loses.empty()
               ? step.text
               : sentence(CORE_TEXT("core", "%1 What is lost: %2"), {arg::text(step.text), arg::text(step.loses)});
}

StepPlanner::StepPlanner(const Case& subject, std::span<const Finding> findings, const Verdict& verdict,
                         std::string workingDir)
    : case_(subject)
    , findings_(findings)
    , verdict_(verdict)
    , workingDir_(std::move(workingDir))
{
}

std::string StepPlanner::shown(const std::string& path) const
{
    const std::string prefix = workingDir_.ends_with('/') ? workingDir_ : workingDir_ + '/';
    if (workingDir_.empty() || !(path + '/').starts_with(prefix)) {
        return path;
    }
    return path == workingDir_ ? "." : path.substr(prefix.size());
}

std::string StepPlanner::pathOf(const Finding& finding, bool wholeLogDir) const
{
    const std::string logDir = case_.logDirs()[finding.logDir].directory->diskPath().value_or("");
    return shown(wholeLogDir || finding.partition().empty() ? logDir : joinPath(logDir, lastName(finding.partition())));
}

Step StepPlanner::repairStep(Text text, const RepairRequest& request, const Finding& fix, bool wholeLogDir) const
{
    const bool loses = !request.restoreBits && request.verb != RepairRequest::Verb::Place;
    return {.text = std::move(text),
            .command = commandLineOf(request, pathOf(fix, wholeLogDir)),
            .loses = loses ? fix.repair.loses : Text(),
            .repair = std::make_shared<const RepairRequest>(request),
            .partition = wholeLogDir ? "" : fix.partition()};
}

RepairRequest StepPlanner::requestFor(const Incident& incident) const
{
    const Finding& fix = findings_[incident.fix];
    RepairRequest request{.verb = RepairRequest::Verb::Findings,
                          .restoreBits = hasOneFlippedBit(fix),
                          .topicId = evidenceText(fix, "proposedTopicId"),
                          .start = {.kind = case_.given().kind, .settings = case_.given().settings}};
    const auto losesNothing = [](const Finding& each) { return each.repair.automatic && each.repair.loses.empty(); };
    request.ids = {fix.id};
    request.lossless = losesNothing(fix); // so it is refused if it would make startup discard more
    for (const std::size_t i : incident.related) {
        if (!request.restoreBits && isProblem(findings_[i]) && isRepairedInPlace(findings_[i])) {
            request.ids.insert(findings_[i].id);
            request.lossless = request.lossless && losesNothing(findings_[i]);
        }
    }
    return request;
}

std::string StepPlanner::copyPathOf(const Finding& finding, const char* prefix) const
{
    // A copy inside a log dir would stop its broker, and place moves it only within one file system.
    const std::string logDir = case_.logDirs()[finding.logDir].directory->displayPath("");
    const bool here = !workingDir_.empty() && deviceOf(workingDir_) == deviceOf(logDir) &&
                      std::ranges::none_of(case_.logDirs(), [this](const CaseLogDir& each) {
                          return (workingDir_ + '/').starts_with(each.directory->displayPath("") + '/');
                      });
    std::string name = prefix + finding.partition();
    std::ranges::replace(name, '/', '-');
    name += case_.inputs().size() > 1 ? '-' + std::to_string(finding.input + 1) : "";
    std::string path = joinPath(here ? workingDir_ : parentPath(logDir), name);
    while (deviceOf(path)) { // cp would mix the copy with what an earlier attempt left
        path += "-new";
    }
    return shown(path);
}

/// One command restores all partitions of the case. It comes after the flipped bits that no replica can replace.
void StepPlanner::addRestore(std::vector<Step>& steps, const Repeats& repeats) const
{
    std::vector<std::int32_t> running;
    std::vector<Step> bits;
    const Finding* worst = &findings_[repeats.front()->fix];
    for (const Incident* const incident : repeats) {
        std::vector<std::size_t> all = incident->related;
        all.push_back(incident->cause);
        for (const std::size_t i : all) {
            const Finding& finding = findings_[i];
            const Broker& broker = case_.brokerOf(finding.logDir);
            if (finding.repair.verb == RepairVerb::Restore && broker.running && broker.nodeId) {
                running.push_back(*broker.nodeId);
            }
            worst = finding.repair.verb == RepairVerb::Restore && worst->repair.loses.empty() ? &finding : worst;
            if (hasOneFlippedBit(finding) && !findings_[incident->cause].repair.loses.empty()) {
                Step bit = repairStep(sentence(kRestoreTheBit), requestFor({.cause = i, .fix = i}), finding);
                if (std::ranges::count(bits, bit.command, &Step::command) == 0) { // it serves the whole partition
                    bits.push_back(std::move(bit));
                }
            }
        }
    }
    steps.push_back(running.empty() ? Step{.text = sentence(kKeepBrokersStopped), .common = true}
                                    : Step{sentence(CORE_TEXT("core", "Stop %1."), {arg::text(nodesPhrase(running))})});
    steps.insert(steps.end(), bits.begin(), bits.begin() + std::min<std::ptrdiff_t>(std::ssize(bits), 2));
    steps.push_back({worst->repair.how,
                     "seglens repair " + inputWords() + (worst->repair.loses.empty() ? " --lossless" : "") +
                         settingWords(case_.given().settings),
                     worst->repair.loses});
    steps.back().repair = std::make_shared<const RepairRequest>(RepairRequest{.verb = RepairRequest::Verb::Findings});
}

/// Before a repair that loses records. True if that repair must wait for the answer.
bool StepPlanner::askForReplicas(std::vector<Step>& steps, const Finding& fix) const
{
    const std::optional<std::vector<std::int32_t>> unseen = unseenReplicasOf(case_, fix);
    const std::string command = "seglens repair " + shellPath(pathOf(fix, false)) + " --replica COPY";
    if (!unseen) {
        steps.push_back({sentence(CORE_TEXT("core", "If the partition has a replica on another broker, copy that here "
                                                    "and run %1 instead, which loses nothing."),
                                  {arg::name(escapeName(command))})});
    } else if (!unseen->empty()) {
        steps.push_back(
            {sentence(CORE_TEXT("core", "Copy %1 from another replica (%2) into a folder outside the log "
                                        "dir, and restore from that COPY. This loses nothing, and says what "
                                        "to do if that replica cannot help."),
                      {arg::path(lastName(fix.partition())), arg::text(nodesPhrase(*unseen))}),
             command});
    }
    return unseen && !unseen->empty();
}

/// The rows advise for any deployment. False, without a step, unless the case shows where the other replicas are.
bool StepPlanner::addStepsForMissingRecords(std::vector<Step>& steps, const Finding& fix) const
{
    if (!isProblem(fix) || !fix.has(Trait::MissingRecords) || fix.repair.verb == RepairVerb::Salvage ||
        isRepairedInPlace(fix) || fix.has(Trait::Replicas | Trait::HealedByQuorum)) {
        return false;
    }
    if (fix.evidence.find("files")) { // the records are still here, in files that the broker does not read
        return false;
    }
    const std::optional<std::vector<std::int32_t>> unseen = unseenReplicasOf(case_, fix);
    if (unseen && unseen->empty() && verdict_.complete) {
        steps.push_back({sentence(kNoOtherReplica)});
        return true;
    }
    if (!unseen || unseen->empty() || !isOnDisk(case_, fix)) {
        return false;
    }
    steps.push_back(stopStep(case_.brokerOf(fix.logDir)));
    askForReplicas(steps, fix);
    steps.push_back({.text = sentence(kCheckAgain), .command = checkCommand(), .common = true});
    return true;
}

void StepPlanner::addSalvage(std::vector<Step>& steps, const Finding& fix, RepairRequest request) const
{
    request.output = copyPathOf(fix, "salvaged-");
    request.verb = RepairRequest::Verb::Salvage;
    steps.push_back(repairStep(sentence(CORE_TEXT("core", "Write a copy without the corrupt bytes.")), request, fix));
    request.verb = RepairRequest::Verb::Place;
    steps.push_back(repairStep(sentence(kPlaceTheCopy), request, fix));
}

void StepPlanner::addRepairs(std::vector<Step>& steps, const Repeats& repeats) const
{
    std::map<std::pair<std::size_t, std::string>, RepairRequest> requests; // by log dir and path
    std::vector<const Finding*> fixes;
    const Finding& first = findings_[repeats.front()->fix];
    // One command can serve a whole log dir if this repair is harmless wherever its finding occurs.
    const bool together =
        first.repair.automatic && first.repair.loses.empty() && std::ranges::any_of(repeats, [&](const Incident* each) {
            const auto isElsewhere = [&](std::size_t i) {
                return isProblem(findings_[i]) && findings_[i].repair.verb == first.repair.verb &&
                       findings_[i].partition() != first.partition();
            };
            return isElsewhere(each->fix) || std::ranges::any_of(each->related, isElsewhere);
        });
    const auto isWhole = [&](const Finding& fix) { return together && !case_.logDirs()[fix.logDir].onlyDirs(); };
    const auto pathFor = [&](const Finding& fix) { return pathOf(fix, isWhole(fix)); };
    for (const Incident* const incident : repeats) {
        const Finding& fix = findings_[incident->fix];
        const RepairRequest request = requestFor(*incident);
        const auto [known, isNew] = requests.try_emplace({fix.logDir, pathFor(fix)}, request);
        known->second.ids.insert(request.ids.begin(), request.ids.end());
        known->second.lossless = known->second.lossless && request.lossless;
        known->second.restoreBits = known->second.restoreBits && request.restoreBits;
        if (isNew) {
            fixes.push_back(&fix);
        }
        if (fixes.size() > kMostRepairedPlaces) {
            break;
        }
    }
    const std::size_t most = first.repair.verb == RepairVerb::Salvage ? kMostSalvagedPlaces : kMostRepairedPlaces;
    for (const Finding* const fix : std::span(fixes).first(std::min(fixes.size(), most))) {
        const RepairRequest& request = requests.at({fix->logDir, pathFor(*fix)});
        if (request.restoreBits) {
            steps.push_back(repairStep(sentence(kRestoreTheBit), request, *fix, isWhole(*fix)));
        } else if (fix->repair.verb == RepairVerb::Salvage) {
            addSalvage(steps, *fix, request);
        } else {
            steps.push_back(repairStep(fix->repair.how, request, *fix, isWhole(*fix)));
        }
    }
    // So that each kind of step is worded once, and nothing is replaced before all copies are written.
    std::stable_partition(steps.begin(), steps.end(),
                          [](const Step& step) { return step.text != sentence(kPlaceTheCopy); });
    if (fixes.size() > most) {
        steps.push_back({sentence(kOtherPlaces)});
    }
}

std::string StepPlanner::inputWords() const
{
    std::string words;
    for (const CaseInput& input : case_.inputs()) {
        const Opened& opened = input.opened;
        const std::string own = opened.directory->displayPath(joinPath(opened.partitionDir, opened.file));
        for (const std::string& path : input.paths.empty() ? std::vector{shown(own)} : input.paths) {
            words += (words.empty() ? "" : " ") + shellPath(path);
        }
    }
    for (const std::string& path : case_.evidence().paths) {
        words += ' ' + shellPath(path);
    }
    return words;
}

std::string StepPlanner::checkCommand() const
{
    return "seglens check " + inputWords() + settingWords(case_.given().settings);
}

/// Nothing if the finding lacks a fact that the command names.
std::optional<std::string> StepPlanner::commandOf(std::string_view pattern, const Finding& finding) const
{
    const auto wordOf = [&](std::string_view key) -> std::optional<std::string> {
        if (key == "inputs") {
            return inputWords();
        }
        if (key == "logDir" || key == "dirPath" || key == "filePath") {
            // Only the user knows where the files of an archive belong.
            const bool onDisk = finding.logDir < case_.logDirs().size() && isOnDisk(case_, finding);
            const std::string logDir = onDisk ? pathOf(finding, true) : "LOG_DIR";
            const std::string dir = finding.dir.empty() ? logDir : joinPath(logDir, lastName(finding.dir));
            return shellPath(key == "logDir"    ? logDir
                             : key == "dirPath" ? joinPath(logDir, lastName(finding.partition()))
                                                : joinPath(dir, lastName(finding.file)));
        }
        const std::optional<TextArg> fact = factOf(finding, key);
        if (!fact) {
            return std::nullopt;
        }
        if (pattern.size() == key.size() + 2) {
            return fact->text;
        }
        return fact->kind >= FactKind::Name ? shellWord(rawName(fact->text)) : std::to_string(fact->number);
    };
    std::string command;
    std::string_view rest = pattern;
    for (std::size_t open = rest.find('{'); open != std::string_view::npos; open = rest.find('{')) {
        const std::size_t close = rest.find('}', open);
        const std::optional<std::string> word = wordOf(rest.substr(open + 1, close - open - 1));
        if (!word) {
            return std::nullopt;
        }
        command.append(rest.substr(0, open)).append(*word);
        rest.remove_prefix(close + 1);
    }
    return command.append(rest);
}

void StepPlanner::addStep(std::vector<Step>& steps, const StepSpec& spec, const Finding& finding,
                          const Repeats& repeats) const
{
    if (spec.kind == StepSpec::Stop) {
        steps.push_back(stopStep(case_.brokerOf(finding.logDir)));
    } else if (spec.kind == StepSpec::Check) {
        steps.push_back({.text = sentence(kCheckAgain), .command = checkCommand(), .common = true});
    } else if (spec.kind == StepSpec::Repair) {
        std::ranges::copy_if(stepsOfFix(repeats), std::back_inserter(steps),
                             [](const Step& step) { return !step.common; });
    } else if (spec.text != nullptr) {
        const std::optional<Text> text = boundText({spec.text}, finding);
        const std::optional<std::string> command = commandOf(spec.command, finding);
        const std::optional<Text> loses = boundText({spec.loses}, finding);
        if (text && command && loses) {
            steps.push_back({*text, *command, *loses});
        }
    }
}

std::vector<Step> StepPlanner::stepsFor(const Repeats& repeats) const
{
    const Finding& cause = findings_[repeats.front()->cause];
    const Finding& fix = findings_[repeats.front()->fix];
    std::vector<Step> steps;
    if (cause.confirmFrom != nullptr) {
        addStep(steps, cause.confirmFrom->confirm, cause, repeats);
    }
    const std::size_t confirming = steps.size();
    if (!addStepsForMissingRecords(steps, fix) && fix.stepsFrom != nullptr) {
        for (const StepSpec& spec : fix.stepsFrom->steps) {
            addStep(steps, spec, fix, repeats);
        }
    }
    if (steps.size() == confirming) {
        std::ranges::copy(stepsOfFix(repeats), std::back_inserter(steps));
    }
    const std::vector<std::size_t>& related = repeats.front()->related;
    if (const auto affected = std::ranges::find_if(
            related,
            [this](std::size_t i) { return namesWhoIsAffected(findings_[i]) && findings_[i].stepsFrom != nullptr; });
        affected != related.end()) {
        std::vector<Step> further;
        for (const StepSpec& spec : findings_[*affected].stepsFrom->steps) {
            addStep(further, spec, findings_[*affected], repeats);
        }
        steps.insert(steps.end() - (steps.size() > 1 ? 1 : 0), further.begin(), further.end());
    }
    if (isProblem(fix) && !steps.back().common) {
        addStep(steps, checkRow(fix.id).verify, fix, repeats);
    }
    const Broker& broker = case_.brokerOf(fix.logDir);
    if (steps.back().text == sentence(kCheckAgain) &&
        (fix.repair.verb == RepairVerb::Restore || std::ranges::count(steps, stopStep(broker).text, &Step::text) > 0)) {
        steps.back().text = sentence(broker.running || broker.peerLogDirs.empty()
                                         ? CORE_TEXT("core", "Check again, then start the broker.")
                                         : CORE_TEXT("core", "Check again, then start the brokers."));
    }
    return steps;
}

std::vector<Step> StepPlanner::stepsOfFix(const Repeats& repeats) const
{
    const Incident& incident = *repeats.front();
    const Finding& fix = findings_[incident.fix];
    const Step advice{fix.repair.how, evidenceText(fix, "command"), fix.repair.loses};
    if (incident.kind != Incident::Kind::Problem) {
        return {advice};
    }
    const bool salvage = fix.repair.verb == RepairVerb::Salvage;
    const bool repairs = salvage || isRepairedInPlace(fix);
    const Step check{.text = sentence(kCheckAgain), .command = checkCommand(), .common = true};
    std::vector<Step> steps;
    const bool losesRecords = (salvage && !hasOneFlippedBit(fix)) || fix.cost.acknowledged;
    if (!repairs) { // without a fix in the files, a check would find the same again
        return fix.repair.verb == RepairVerb::None ? std::vector{advice} : std::vector{advice, check};
    }
    if (!std::ranges::all_of(repeats, [this](const Incident* each) { return isOnDisk(case_, findings_[each->fix]); })) {
        const char* const text = CORE_TEXT(
            "core", "For the commands, extract or copy the whole partition into a directory, and check that.");
        return {advice, {.text = sentence(text), .common = true}};
    }
    if (verdict_.action.advice == Advice::LetTheBroker && fix.effect == BrokerEffect::Repairs) {
        return {{sentence(CORE_TEXT("core", "Start the broker, which repairs this.")), {}, fix.repair.loses}, check};
    }
    if (fix.repair.verb == RepairVerb::Restore) {
        addRestore(steps, repeats);
    } else {
        steps.push_back(stopStep(case_.brokerOf(fix.logDir)));
        if (losesRecords && !case_.brokerOf(fix.logDir).peerLogDirs.empty() && !verdict_.complete) {
            const char* const text = CORE_TEXT(
                "core", "Check everything before a repair that loses records, because another replica may be intact.");
            steps.push_back({.text = sentence(text), .command = check.command, .common = true});
            return steps;
        }
        if (!losesRecords || !askForReplicas(steps, fix)) {
            addRepairs(steps, repeats);
        }
    }
    steps.push_back(check);
    return steps;
}

} // namespace core
