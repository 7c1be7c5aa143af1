// There are two gates:
//   - One broker is down, and the others run. It cannot be elected while they lead, so `preview` needs only its own
//     files and the current output of kafka-topics --describe.
//   - Otherwise any stopped replica may be elected. Each host writes a result, and their merge compares the replicas.

#include "core/remedy/steps/command_lines/cluster_proof.h"

#include <algorithm>

#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "core/remedy/steps/command_lines/fetch_copies.h"
#include "core/remedy/steps/procedure/cluster_words.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/procedure/start_words.h"

namespace core {

namespace {

/// Pipes the current leaders of all partitions into a command of Seglens.
Command withLeaders(Command reader, const ClusterHosts& hosts)
{
    reader.input = std::make_shared<const Command>(describeTopicsCommand(hosts));
    return reader.add("-");
}

/// `actions` has one for each host. Hosts that are set up alike share one, whose result is named by the shell. A merge
/// names each host after its file.
Actions writingResultFiles(Actions actions, const ClusterHosts& hosts, const std::string& extension)
{
    std::set<std::string> names;
    std::map<std::string, int> hostsByCommand;
    for (std::size_t i = 0; i < actions.size(); ++i) {
        names.insert(hosts.all[i].origin.host);
        ++hostsByCommand[actions[i].command];
    }

    Actions shared;
    for (std::size_t i = 0; i < actions.size(); ++i) {
        const Origin& origin = hosts.all[i].origin;
        const bool hasOwnName = !origin.host.empty() && names.size() == actions.size();
        Action& action = actions[i];
        Command command = commandOfStep(action);
        if (hasOwnName && !origin.inContainer && hostsByCommand.at(action.command) > 1) {
            command.outputFile = extension;
            command.namesOutputAfterHost = true;
        } else {
            const bool isPlainName = hasOwnName && origin.host == lastName(origin.host);
            command.outputFile = isPlainName
                                     ? origin.host
                                     : "node-" + std::to_string(origin.nodeId.value_or(static_cast<std::int32_t>(i)));
            command.outputFile += extension;
        }
        addForHost(shared, withCommand(std::move(action), std::move(command)));
    }
    return shared;
}

Action previewBesideLeaders(const ClusterHost& host, const ClusterHosts& hosts, const std::set<std::string>& repaired)
{
    Action preview = previewAction(host);
    if (host.peers == ClusterHost::Peers::None) {
        return preview;
    }
    Command command = withLeaders(commandOfStep(preview), hosts);
    for (const std::string& partition : repaired) {
        command.add("--repaired %1", {word::value(partition)});
    }
    return withCommand(std::move(preview), std::move(command));
}

/// `otherwise` follows the condition. A plain start has that itself, and any other leaves it to the last gate.
Start startBehindGates(Action start, Actions gates, Meaning otherwise)
{
    Action& conditional = start.what.empty() && start.advice.empty() ? start : gates.back();
    conditional.caveats.insert(conditional.caveats.begin(), std::move(otherwise));
    return {std::move(start), AwaitedPermission{std::move(gates)}};
}

/// A repair that is given a partition by its path does not name it, but its fetch does.
std::set<std::string> partitionsRepairedOn(const BrokerIndexes& brokers, const Procedure& procedure)
{
    std::set<std::string> partitions;
    for (const Action& action : actionsOf(procedure)) {
        if (action.hostOfBroker && std::ranges::count(brokers, *action.hostOfBroker) == 0) {
            continue;
        }
        if (const auto* const fetch = action.what.as<act::FetchFromDonor>()) {
            partitions.insert(fetch->partitions.begin(), fetch->partitions.end());
        } else if (action.repair != nullptr) {
            partitions.insert(action.repair->partitions.begin(), action.repair->partitions.end());
        }
    }
    return partitions;
}

/// Starts all brokers that are down in the procedure's last turn. They then count as running.
Start startAfterLastTurn(Action start, const Procedure& procedure, ClusterHosts& hosts)
{
    start.brokers.clear();
    for (ClusterHost& host : hosts.all) {
        host.isRunning = host.isRunning && std::ranges::count(procedure.turns.back().stop->brokers, host.broker) == 0;
        if (!host.isRunning) {
            start.brokers.push_back(*host.broker);
            start.host = start.brokers.size() == 1 ? host.label : "";
        }
    }
    if (start.what == act::kStartAndAwaitIsr) {
        setCommand(start, hosts.connected(commandOfStep(start)));
    }

    const std::set<std::string> repaired = partitionsRepairedOn(start.brokers, procedure);
    Start proven = startByRepairedFiles(withAdviceOnNewDisks(std::move(start), hosts), hosts, repaired);
    for (ClusterHost& host : hosts.all) {
        host.isRunning = true;
    }
    return proven;
}

} // namespace

std::string extensionOfClosingResult(int number)
{
    return ".end" + (number > 1 ? std::to_string(number) : "") + ".jsonl";
}

void fillForCluster(Procedure& procedure, const SlottedActions& sorted, ClusterHosts hosts)
{
    bool hasGate = false;
    for (const auto& [slot, action] : sorted) {
        const Action* const stop =
            procedure.turns.empty() || !procedure.turns.back().stop ? nullptr : &*procedure.turns.back().stop;
        const bool isFirstStart = slot == Slot::Start && procedure.starts.empty();
        const bool stopsRunningBroker =
            stop != nullptr && stop->what.is<act::Stop>() && procedure.places[stop->brokers.front()].running;

        if (stopsRunningBroker && action.what.is<act::FetchFromDonor>()) {
            // The broker is down for a shorter time, and no donor has changed yet.
            procedure.confirmations.push_back(action);
        } else if (slot == Slot::Stop && isWholeClusterDown(procedure.places)) {
            addToSlot(procedure, slot, action);
            procedure.turns.back().stop->caveats.emplace_back(caveat::kNoAutomaticRestart);
        } else if (slot == Slot::StartOfTurn) {
            procedure.turns.back().start = startAfterLastTurn(action, procedure, hosts);
        } else if (stop != nullptr && isFirstStart && (!procedure.gate.empty() || action.kind == StepSpec::Start)) {
            procedure.gate.clear();
            procedure.starts.push_back(startAfterLastTurn(action, procedure, hosts));
            hasGate = true;
        } else {
            addToSlot(procedure, slot, action);
        }
    }
    if (hasGate) {
        procedure.closing = closingResults(hosts, procedure);
    }
}

Action withAdviceOnNewDisks(Action start, const ClusterHosts& hosts)
{
    std::vector<std::int32_t> nodes;
    for (const ClusterHost& host : hosts.all) {
        if (hosts.isKraft && host.hasNewDisk && !host.isRunning && host.origin.nodeId) {
            nodes.push_back(*host.origin.nodeId);
        }
    }
    if (!nodes.empty()) {
        start.caveats.emplace_back(caveat::kNewDisksStartLast.with({arg::text(nodesPhrase(nodes))}));
    }
    return start;
}

Actions resultsForStart(const ClusterHosts& hosts, const std::set<std::string>& repaired)
{
    // In ZooKeeper mode, no file of a broker has the assignments.
    const bool asksForLeaders = !hosts.isKraft && hosts.isAnyRunning();
    const bool usesSavedLeaders = !hosts.isKraft && !hosts.isAnyRunning() && hosts.hasSavedDescribe;

    Actions all;
    if (usesSavedLeaders) {
        all.push_back({.what = act::kCopyLeadersToHosts});
    }
    Actions results;
    for (const ClusterHost& host : hosts.all) {
        Command check = host.onAllFiles(Command("seglens check"));
        if (asksForLeaders) {
            check = withLeaders(check, hosts);
        } else if (usesSavedLeaders) {
            check.add("- < topics.txt");
        }
        check = limitedToStartup(check.add("--jsonl"), repaired);
        results.push_back(host.action(StepSpec::Check, act::kWriteResultForStart, std::move(check)));
    }
    std::ranges::move(writingResultFiles(std::move(results), hosts, kExtensionOfStartResult), std::back_inserter(all));
    return all;
}

Start startByRepairedFiles(Action start, const ClusterHosts& hosts, const std::set<std::string>& repaired)
{
    const auto stopped = std::ranges::find(hosts.all, false, &ClusterHost::isRunning);
    const bool isOneStopped = std::ranges::count(hosts.all, false, &ClusterHost::isRunning) == 1;
    if (isOneStopped && stopped->peers != ClusterHost::Peers::MustBeCompared) {
        return startBehindGates(std::move(start), {previewBesideLeaders(*stopped, hosts, repaired)},
                                caveat::kIfPreviewObjects);
    }

    Actions gates = resultsForStart(hosts, repaired);
    gates.push_back(mergeAction(hosts.all, kExtensionOfStartResult));
    return startBehindGates(std::move(start), std::move(gates), caveat::kIfMergeObjects);
}

Actions closingResults(const ClusterHosts& hosts, const Procedure& procedure)
{
    const auto fetches = [](const Action& each) { return each.what.is<act::FetchFromDonor>(); };
    const bool deletesCopies = std::ranges::any_of(actionsOf(procedure), fetches);

    Actions results;
    for (const ClusterHost& host : hosts.all) {
        Command check = onFilesAndLogs(host, Command("seglens check"));
        Command command = deletesCopies ? Command("rm -rf %1", {word::path(folderOfCopies(host))}) : Command();
        command.andThen(check.add("--jsonl"));
        const Saying what = deletesCopies ? act::kCleanUpAndCheckHost : act::kCheckHostAtEnd;
        Action& result = results.emplace_back(host.action(StepSpec::Check, what, std::move(command)));
        result.needsCluster = true;
        if (!hosts.endsWithMerge) {
            result.caveats = {caveat::kResultIsNeeded};
        }
    }

    Actions closing = writingResultFiles(std::move(results), hosts, extensionOfClosingResult(hosts.closingNumber));
    if (hosts.endsWithMerge) {
        closing.push_back(withCommand(
            {.what = act::kMergeAllResults, .kind = StepSpec::Check, .needsCluster = true, .mergesResults = true},
            Command("seglens report --from *.jsonl")));
    }
    return closing;
}

} // namespace core
