// A local incident that the comparison has left standing is reported as its host described it. Its steps can be:
//
//   - a part of that host's repair (replica_repairs.h);
//   - the catalogue's advice, or a new check on the host that prints its own (finding_advice.h);
//   - a hold and a request for the assignments, if the host has only empty folders (empty_host_steps.h).

#include "core/cluster/local_incidents.h"

#include <algorithm>

#include "core/base/equal_span.h"
#include "core/base/stable_order.h"
#include "core/base/whole_name.h"
#include "core/cluster/empty_host_steps.h"
#include "core/cluster/replica_collector.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/manual_fixes.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/io/path.h"

namespace core {

namespace {

/// The advice for one cause is printed for this many hosts. Once those are fixed, the next merge has it for the others.
constexpr std::size_t kMostAdvisedHosts = 5;

/// Stands for the host in AdvisedHosts if the advice is to be given only once. It cannot be confused with the real host
/// 0, because isSameOnAllHosts() is the same for all incidents of one cause.
constexpr std::size_t kAllHosts = 0;

/// By cause, the hosts for which its advice was already given.
using AdvisedHosts = std::map<const MergedCause*, std::set<std::size_t>>;

/// A result need not have the texts of an incident (see HostIncident), so they are made from its cause.
void fillInMissingTexts(HostIncident& incident)
{
    const Finding& cause = incident.cause();
    if (incident.title.empty()) {
        const CheckInfo* const check = findCheck(cause.id); // null if another version of Seglens wrote the ID
        incident.title = check == nullptr ? cause.id : check->title;
    }
    if (incident.consequence.empty()) {
        const Text title = sentence(TR("%1."), {storedSentence(incident.title)});
        const std::string dir = lastName(cause.partition());
        incident.consequence = dir.empty() ? title : sentence(TR("%1: %2"), {arg::name(dir), title});
    }
    if (incident.why.empty()) {
        incident.why = {cause.sentence};
    }
}

Actions takeAdvice(LocalIncident& incident, bool getsRepair)
{
    const Finding& cause = incident.cause();
    if (isProblem(cause) && needsNoAction(cause)) {
        return {};
    }

    Actions advice = std::move(incident.advice);
    // A repair replaces all that precedes the start, except the advice for a server log.
    if (getsRepair && !cause.has(Trait::Logged)) {
        std::erase_if(advice, [](const Action& each) { return !each.needsCluster; });
        return advice;
    }

    if (isProblem(cause) && incident.need == HostIncident::Need::ByHand) {
        advice.insert(std::ranges::find_if(advice, &Action::needsCluster), {.kind = StepSpec::Check});
    }
    return advice;
}

void addToRepairOfHost(const LocalIncident& incident, MergedCauses& causes)
{
    const std::string dir = lastName(incident.cause().partition());
    ReplicaRepair& repair = causes.repairOn(incident.host(), parsePartitionDirName(dir) ? dir : "");
    repair.own.add(incident.repairs);

    const bool needsComparison = !dir.empty() && std::ranges::any_of(incident.findings, concernsOtherReplicas);
    const bool hasRepair = !incident.repairs.ids.empty() || repair.changesLog() || repair.restoresBits ||
                           (incident.isPlanned && incident.repairs.salvages);
    const bool mayDoHarm = incident.need == HostIncident::Need::Unknown && incident.repairs.mustBeNamed;
    const bool wouldChangeNothing = repair.repeatsFailedTry() && incident.repairs.salvages && repair.restoresBits;
    if (mayDoHarm || !hasRepair || wouldChangeNothing || (needsComparison && !incident.isPlanned)) {
        repair.isUndecided = true;
    }
}

/// Whether the advice of one host is enough. Advice about a topic or an open transaction is carried out once for the
/// whole cluster. A note needs no action, so one host serves as an example, even if its advice names a local path.
bool isSameOnAllHosts(const Finding& cause)
{
    return !isProblem(cause) || cause.has(Trait::Topic | Trait::OpenTransaction);
}

void reportLocalIncident(LocalIncident incident, MergedCauses& causes, AdvisedHosts& advised)
{
    const std::size_t host = incident.host();
    const bool getsRepair = isProblem(incident.cause()) && (incident.need == HostIncident::Need::Repair ||
                                                            incident.need == HostIncident::Need::Unknown);
    // The findings in the files bring the repair that a server log's incident shares.
    if (getsRepair && !incident.cause().has(Trait::Logged)) {
        addToRepairOfHost(incident, causes);
    }

    // Only the cause, which is the first finding, is reported.
    incident.findings.resize(1);
    fillInMissingTexts(incident);
    Actions advice = takeAdvice(incident, getsRepair);
    // Advice that is the same everywhere is given once, under the name of the first host that has it.
    const std::size_t advisedAs = isSameOnAllHosts(incident.cause()) ? kAllHosts : host;
    std::set<std::size_t> hostsToRepair = std::move(incident.hostsToRepair);

    MergedCause& cause = causes.add(std::move(incident), /*fromComparison=*/false);
    if (getsRepair) {
        cause.hostsToRepair.insert(host);
        cause.hostsToRepair.merge(hostsToRepair);
    }

    if (advice.empty() || advised[&cause].contains(advisedAs)) {
        return;
    }
    advised[&cause].insert(advisedAs);
    // Beyond the limit, reserveAdvice() gives a problem one step that says to merge again for the rest.
    if (causes.reserveAdvice(cause, kMostAdvisedHosts)) {
        for (Action& action : advice) {
            placeAdvice(action, host);
        }
        causes.addProcedure(cause, std::move(advice));
    }
}

void reportEmptyHost(LocalIncident incident, const HostedLogDir& folder, const HostedLogDirs& logDirs,
                     MergedCauses& causes)
{
    incident.findings.resize(1);
    fillInMissingTexts(incident);
    const Finding ofHost = incident.cause();

    MergedCause& cause = causes.add(std::move(incident), /*fromComparison=*/false);
    if (causes.reserveAdvice(cause, kMostAdvisedHosts)) {
        causes.addProcedure(cause, stepsForEmptyHost(ofHost, folder, logDirs));
    }
}

/// Returns the path before the partition's name, between slashes and without the leading dots of a relative path.
std::string pathBeforePartition(const HostIncident& incident, const std::string& partition)
{
    std::string path = '/' + incident.path;
    path.resize(std::min(path.size(), path.rfind('/' + partition)));
    path += '/';
    while (path.starts_with("//") || path.starts_with("/./") || path.starts_with("/../")) {
        path.erase(0, path.find('/', 1));
    }
    return path;
}

/// One result can cover several brokers. Returns the one that the incident is about, or nothing if its path does not
/// tell. That path is as the user typed it, and so only a part of the full path of a log dir.
std::optional<std::int32_t> nodeOfLocalIncident(const LocalIncident& incident, const std::string& partition,
                                                const HostedLogDirs& logDirs)
{
    constexpr std::size_t kMostSearchedLogDirs = 100; // bounds the time that a hostile result can take
    const auto ofHost = equalSpan(logDirs.all, incident.host(), &HostedLogDir::host);
    if (ofHost.size() < 2 || ofHost.size() > kMostSearchedLogDirs) {
        return std::nullopt;
    }

    const std::string typedPath = pathBeforePartition(incident, partition);
    std::set<std::int32_t> nodes;
    for (const HostedLogDir& logDir : ofHost) {
        if (logDir.info.broker.node && (logDir.info.path + '/').find(typedPath) != std::string::npos) {
            nodes.insert(*logDir.info.broker.node);
        }
    }
    return nodes.size() == 1 ? std::optional(*nodes.begin()) : std::nullopt;
}

} // namespace

void LocalIncidents::add(HostIncident incident, std::size_t host)
{
    for (Finding& finding : incident.findings) {
        finding.input = static_cast<std::uint32_t>(host);
    }
    byPartition_.emplace(lastName(incident.cause().partition()), incidents_.size());
    incidents_.push_back({std::move(incident)});
}

std::vector<IncidentOnReplica> LocalIncidents::on(const std::string& partition, std::span<const ReplicaState> replicas)
{
    std::vector<IncidentOnReplica> found;
    for (auto [entry, end] = byPartition_.equal_range(partition); entry != end; ++entry) {
        const auto& [name, index] = *entry;
        LocalIncident& incident = incidents_[index];
        // The broker counts and not the log dir, because an absent replica can be placed on any disk of its broker.
        const std::optional<std::int32_t> node = nodeOfLocalIncident(incident, partition, logDirs_);
        const auto replica = std::ranges::find_if(replicas, [&](const ReplicaState& each) {
            const HostedLogDir& logDir = logDirs_.of(each);
            return logDir.host == incident.host() && (!node || logDir.info.broker.node == node);
        });
        if (replica != replicas.end() && !incident.superseded) {
            found.push_back({.incident = &incident, .replica = &*replica});
        }
    }
    return found;
}

const Finding* LocalIncidents::causeOnHost(std::size_t host, std::optional<std::int32_t> node,
                                           const FindingSet& causes) const
{
    const auto found = std::ranges::find_if(incidents_, [&](const LocalIncident& incident) {
        const std::optional<TextArg> named = incident.cause().evidence.find("node");
        const bool isOfNode = !node || (named && named->number == *node);
        return incident.host() == host && isAmong(incident.cause().id, causes) && isOfNode;
    });
    return found != incidents_.end() ? &found->cause() : nullptr;
}

void LocalIncidents::supersede(const std::string& partition, std::span<const ReplicaState> replicas,
                               const FindingSet& causes)
{
    for (const auto& [incident, replica] : on(partition, replicas)) {
        if (isAmong(incident->cause().id, causes)) {
            incident->superseded = true;
        }
    }
}

void LocalIncidents::supersedeOnHost(std::size_t host, std::string_view causeId)
{
    for (LocalIncident& incident : incidents_) {
        if (incident.host() == host && incident.cause().id == causeId) {
            incident.superseded = true;
        }
    }
}

void LocalIncidents::supersedeLogged(std::string_view messageId, std::string_view partition)
{
    for (LocalIncident& incident : incidents_) {
        const Finding& cause = incident.cause();
        const bool isOfMessage =
            cause.has(Trait::Logged) && factOf(cause, "message").value_or(TextArg()).text == messageId;
        // A result has the partition of a logged line only in its quotation.
        if (isOfMessage && (partition.empty() || hasWholeName(english(cause.sentence), partition))) {
            incident.superseded = true;
        }
    }
}

void LocalIncidents::reportRemaining(MergedCauses& causes, std::span<HostSummary> hosts) &&
{
    // A host reports what its metadata says about brokers that are down, such as unavailable partitions
    // (kWaitsForBrokers). It cannot see that the whole cluster is stopped, in which case there is nothing to do about
    // them.
    const bool clusterIsStopped = areAllBrokersSeenStopped();

    // Some advice goes only to the first hosts that need it. Those must not depend on the order of the results.
    const auto byHostName = [&hosts](const LocalIncident& a, const LocalIncident& b) {
        return hosts[a.host()].name < hosts[b.host()].name;
    };

    AdvisedHosts advised;
    for (const std::size_t index : stableOrder(incidents_, byHostName)) {
        LocalIncident& incident = incidents_[index];
        HostSummary& host = hosts[incident.host()];
        const bool waitsForStoppedCluster = clusterIsStopped && isAmong(incident.cause().id, kWaitsForBrokers);
        if (incident.superseded || waitsForStoppedCluster) {
            host.action.clear(); // the host chose it without seeing the others
            continue;
        }

        const HostedLogDir* const emptyFolder = folderOfEmptyHost(incident.host(), logDirs_);
        if (emptyFolder != nullptr) {
            incident.need = HostIncident::Need::Nothing; // a check of that folder would fail
        }
        if (emptyFolder != nullptr && isAmong(incident.cause().id, kEmptyLogDir)) {
            reportEmptyHost(std::move(incident), *emptyFolder, logDirs_, causes);
        } else {
            reportLocalIncident(std::move(incident), causes, advised);
        }
    }
}

/// Whether no broker runs, and the metadata shows that every broker with replicas has a result.
bool LocalIncidents::areAllBrokersSeenStopped() const
{
    for (const auto& [id, cluster] : logDirs_.clusters) {
        // A broker that shares no partition with the others shows only in the metadata.
        const auto hasResult = [&seen = cluster.logDirOfNode](const auto& ofNode) {
            return ofNode.second <= 0 || seen.contains(ofNode.first);
        };
        const bool lacksResults =
            !cluster.replicasOfUnseenNodes.empty() || !std::ranges::all_of(cluster.unlistedReplicas, hasResult);
        if (!cluster.newestMetadata.exists() || lacksResults) {
            return false;
        }
    }
    return std::ranges::none_of(logDirs_.all, [](const HostedLogDir& logDir) { return logDir.info.broker.running; });
}

} // namespace core
