#include "core/remedy/steps/places/host_requests.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/answer_types/log_answer.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/places/unread_files.h"
#include "core/remedy/steps/procedure/cluster_words.h"
#include "core/remedy/steps/procedure/request_words.h"
#include "core/remedy/steps/procedure/start_words.h"
#include "core/remedy/steps/rehearsal/segment_rebuilds.h"

namespace core {

namespace {

/// The full check of more than this would keep a stopped broker down for too long.
constexpr std::uint64_t kMostBytesCheckedBeforeStart = std::uint64_t{100} << 30;

bool leavesLargeBrokerStopped(const Case& subject, const Actions& done)
{
    for (std::size_t i = 0; i < subject.brokers().size(); ++i) {
        const auto stopsIt = [i](const Action& each) {
            return each.kind == StepSpec::Stop && std::ranges::count(each.brokers, i) > 0;
        };
        const Broker& broker = subject.brokers()[i];
        const bool isStopped = !broker.wasRunning() || std::ranges::any_of(done, stopsIt);
        if (isStopped && logBytesOfBroker(subject, broker) > kMostBytesCheckedBeforeStart) {
            return true;
        }
    }
    return false;
}

std::set<std::string> partitionsUnderSuspicion(const Assessment& assessment)
{
    std::set<std::string> names;
    for (const Finding& finding : assessment.findings) {
        if (isProblem(finding) || isAmong(finding.id, kLacksSegmentsToDecide)) {
            names.insert(rawName(lastName(finding.partition())));
        }
    }
    for (const LogAnswer& answer : assessment.answers) {
        if (answer.kind == LogAnswer::Kind::NotSent) {
            names.insert(answer.partitions.begin(), answer.partitions.end());
        }
    }
    std::erase_if(names, [](const std::string& name) { return !parsePartitionDirName(name); });

    // Nobody pastes more. The full check after the start reads the others.
    constexpr std::ptrdiff_t kMostNamed = 100;
    return {names.begin(), std::next(names.begin(), std::min(std::ssize(names), kMostNamed))};
}

bool mayHaveOtherNodes(const CaseFacts& ofCase, std::span<const StepBroker> places)
{
    const auto isOfOtherNode = [&ofCase](const Finding& each) {
        return nodeWithoutFiles(ofCase.subject(), each).has_value();
    };
    return std::ranges::any_of(places, &StepBroker::hasPeers) || ofCase.assessment().coverage.uncompared == Tri::Yes ||
           std::ranges::any_of(ofCase.assessment().findings, isOfOtherNode);
}

std::vector<ClusterHost> hostsToAsk(const CaseFacts& ofCase)
{
    std::vector<Origin> origins = ofCase.commands().origins();
    std::vector<ClusterHost> hosts;
    for (std::size_t i = 0; i < origins.size(); ++i) {
        if (isAddressed(ofCase, i)) {
            hosts.push_back(hostOfCase(ofCase.commands(), i));
        }
    }

    for (const Finding& finding : ofCase.assessment().findings) {
        const std::optional<std::int32_t> node = nodeWithoutFiles(ofCase.subject(), finding);
        if (node && !hosts.empty() && std::ranges::count(origins, node, &Origin::nodeId) == 0) {
            origins.push_back(originOfNode(ofCase.subject(), node));
            hosts.push_back({.origin = origins.back(),
                             .label = hostLabelOf(origins, origins.size() - 1),
                             .options = hosts.front().options});
        }
    }
    return hosts;
}

/// Returns one action for each host, which writes a result to merge or else a report.
Actions checksOfHosts(const CaseFacts& ofCase, std::span<const StepBroker> places, bool areMerged)
{
    std::vector<std::size_t> problems;
    for (const CaseIncident& incident : ofCase.assessment().incidents) {
        if (incident.first.kind == Incident::Kind::Problem) {
            problems.push_back(incident.index);
        }
    }

    Actions checks;
    for (const ClusterHost& host : hostsToAsk(ofCase)) {
        checks.emplace_back(resultAction(host, areMerged)).incidents = problems;
    }
    if (!checks.empty() && mayHaveOtherNodes(ofCase, places)) {
        checks.back().caveats.emplace_back(caveat::kIsForEveryNode);
    }
    return checks;
}

} // namespace

std::uint64_t logBytesOfBroker(const Case& subject, const Broker& broker)
{
    std::uint64_t bytes = 0;
    for (const std::size_t logDir : broker.logDirs) {
        std::set<std::string> dirs = unsentPartitionDirs(subject, broker);
        if (const Result<LogDirListing> listing = listLogDir(*subject.logDirs()[logDir].directory)) {
            dirs.insert(listing.value().partitionDirs.begin(), listing.value().partitionDirs.end());
        }
        for (const std::string& dir : dirs) {
            bytes += logBytesOnBroker({logDir, dir}, subject);
        }
    }
    return bytes;
}

SlottedActions withHoldKeptUp(const CaseFacts& ofCase, SlottedActions work, const Actions& all)
{
    const auto withheld = std::ranges::find(all, StepSpec::Hold, &Action::kind);
    const auto isHold = [](const SlottedAction& each) { return each.action.kind == StepSpec::Hold; };
    if (withheld != all.end() && std::ranges::none_of(work, isHold)) {
        work.insert(
            work.begin(),
            {Slot::Hold, {.what = act::kHoldUntilReport, .kind = StepSpec::Hold, .incidents = withheld->incidents}});
    }

    // The answer can take hours, and a supervisor does not wait for it.
    const auto first = std::ranges::find_if(work, isHold);
    if (first != work.end() && !ofCase.assessment().startPermission.brokers.empty()) {
        first->action.caveats.emplace_back(caveat::kNoAutomaticRestart);
    }
    return work;
}

Actions requestBeforeStart(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> places)
{
    // The answer needs all hosts, so one large broker limits the check on each. A report has no --also-read.
    const bool isLimited = leavesLargeBrokerStopped(ofCase.subject(), done);
    const bool areMerged = isLimited || mayHaveOtherNodes(ofCase, places);

    Actions request = checksOfHosts(ofCase, places, areMerged);
    if (isLimited) {
        const std::set<std::string> suspects = partitionsUnderSuspicion(ofCase.assessment());
        for (Action& check : request) {
            check.what = act::kCheckStartupOfHost;
            setCommand(check, limitedToStartup(commandOfStep(check), suspects));
        }
    }
    if (areMerged && !request.empty()) {
        Action merge = mergeAction(hostsToAsk(ofCase), ".jsonl");
        merge.incidents = request.front().incidents;
        Command report = commandOfStep(merge);
        report.add("-o -").outputFile = "report.md";
        request.push_back(withCommand(std::move(merge), std::move(report)));
    }

    request.push_back({.what = act::kFollowNewReport, .caveats = {caveat::kStartWithoutProof}});

    for (Action& action : request) {
        action.role = StepRole::Request;
    }
    return request;
}

Actions closingRequest(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> places)
{
    // After mere advice, a new check would only give the same answer. Kafka's tools say themselves what they have done.
    const auto changesSomething = [](const Action& step) {
        const bool worksOnHost = !step.command.empty() && commandOfStep(step).tool != Command::Tool::Kafka;
        return worksOnHost || step.startsBroker || step.changesLogDir;
    };
    if (std::ranges::none_of(done, changesSomething) && ofCase.assessment().requests.empty()) {
        return {};
    }

    Actions checks = checksOfHosts(ofCase, places, mayHaveOtherNodes(ofCase, places));
    for (Action& check : checks) {
        check.needsCluster = std::ranges::any_of(done, &Action::startsBroker);
    }
    return checks;
}

} // namespace core
