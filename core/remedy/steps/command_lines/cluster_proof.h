#pragma once
// Proves a start in a cluster from the repaired files, because a fetched copy can be incomplete, and a broker may have
// run since its files were read. The user gets that proof on the hosts, so the outage does not wait for a mail.

#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/slots/fill_slots.h"

namespace core {

/// It keeps the results from before the repair, and exported records, out of the merge that decides the start.
inline constexpr const char* kExtensionOfStartResult = ".start.jsonl";

/// ".end.jsonl", and ".end2.jsonl" if a ticket has to be closed a second time.
std::string extensionOfClosingResult(int number);

/// Adds the sorted actions. Each start after a stop gets its gate, which replaces the check before it.
void fillForCluster(Procedure& procedure, const SlottedActions& sorted, ClusterHosts hosts);

/// The controller can hold its elections before it learns a new directory ID, and the other voters can still take the
/// node for their leader.
Action withAdviceOnNewDisks(Action start, const ClusterHosts& hosts);

/// Returns the start of Action::brokers behind its gate. ClusterHost::isRunning must be as it is before that start.
Start startByRepairedFiles(Action start, const ClusterHosts& hosts, const std::set<std::string>& repaired);

/// Returns what makes each host write a result that settles its own startup. Besides, it reads only the `repaired`
/// partitions, in whose older segments a refused repair leaves damage that no startup meets.
Actions resultsForStart(const ClusterHosts& hosts, const std::set<std::string>& repaired = {});

/// Returns the check of all files on each host once the brokers run, which also deletes what `procedure` has fetched.
Actions closingResults(const ClusterHosts& hosts, const Procedure& procedure);

} // namespace core
