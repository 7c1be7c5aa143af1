#include "core/steps/cluster_hosts.h"

#include <algorithm>

#include "core/case/origin_commands.h"
#include "core/health/model/step_command.h"

namespace core {

namespace {

Step resultStepOfHost(const ClusterHosts& hosts, ClusterHost host, ResultsFor purpose)
{
    // The server log still ends with the failure that the steps have just dealt with.
    if (purpose == ResultsFor::Start) {
        host.origin.logsPath.clear();
    }
    Step step = resultStep(host, /*isOfCluster=*/true);
    step.needsCluster = purpose == ResultsFor::Closing;

    // A broker reads all of a restored disk at startup, so only a full check settles that.
    Command check = commandOfStep(step);
    if (purpose == ResultsFor::Start && !host.hasNewDisk) {
        check.add("--depth glance");
        step.text = sentence(CORE_TEXT("core", "Send us the file that this command writes. It has no records."));
    }

    // In ZooKeeper mode, no file of a broker has the assignments.
    if (!hosts.isKraft && (hosts.isAnyRunning() || hosts.hasSavedDescribe) && purpose == ResultsFor::Start) {
        setCommand(step, check.add("-"));
        step.command =
            (hosts.isAnyRunning() ? render(describeTopicsCommand(hosts)) : "cat topics.txt") + " | " + step.command;
        return step;
    }
    return withCommand(std::move(step), std::move(check));
}

} // namespace

const ClusterHost* ClusterHosts::ofNode(std::int32_t node) const
{
    const auto found =
        std::ranges::find_if(all, [node](const ClusterHost& host) { return host.origin.nodeId == node; });
    return found == all.end() ? nullptr : &*found;
}

bool ClusterHosts::isAnyRunning() const
{
    return std::ranges::any_of(all, &ClusterHost::isRunning);
}

Command ClusterHosts::connected(Command tool) const
{
    constexpr std::size_t kMostAddresses = 3;
    const bool prefersRunning = isAnyRunning();
    std::string addresses;
    std::size_t count = 0;
    for (const ClusterHost& host : all) {
        if (!host.origin.address.empty() && host.isRunning == prefersRunning && ++count <= kMostAddresses) {
            addresses += (addresses.empty() ? "" : ",") + host.origin.address;
        }
    }
    return atOrigin(all.front().origin, tool.fillIn(kBootstrapServerPlaceholder, addresses));
}

Command describeTopicsCommand(const ClusterHosts& hosts)
{
    return hosts.connected(Command("kafka-topics.sh --bootstrap-server HOST:PORT --describe"));
}

void addProgramSteps(std::vector<Step>& steps, const ClusterHosts& hosts)
{
    for (const ClusterHost& host : hosts.all) {
        addForHost(steps, programStep(host));
    }
}

void addResultSteps(std::vector<Step>& steps, const ClusterHosts& hosts, ResultsFor purpose)
{
    if (hosts.hasSavedDescribe && !hosts.isAnyRunning() && purpose == ResultsFor::Start) {
        steps.push_back(
            {.text = sentence(
                 CORE_TEXT("core", "Copy the saved output of kafka-topics --describe to each host, as topics.txt."))});
    }
    for (const ClusterHost& host : hosts.all) {
        steps.push_back(resultStepOfHost(hosts, host, purpose));
    }
}

void replaceProcedure(Assessment& assessment, std::vector<Step> steps)
{
    std::vector<std::size_t> problems;
    for (CaseIncident& incident : assessment.incidents) {
        incident.steps.clear();
        if (incident.first.kind == Incident::Kind::Problem) {
            problems.push_back(incident.index);
        }
    }

    PlaceholderLegend legend;
    for (Step& step : steps) {
        step.text = legend.explained(step.text, commandOfStep(step));
        step.incidents = problems;
    }
    for (const std::size_t problem : problems) {
        assessment.incidents[problem].steps = steps;
    }
    assessment.steps = std::move(steps);
    assessment.stepsAreForOrigin = true;
    assessment.requests.clear(); // the procedure asks for all that it needs
}

} // namespace core
