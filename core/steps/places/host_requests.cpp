#include "core/steps/places/host_requests.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/case/origin_commands.h"
#include "core/health/adoption/old_replicas.h"
#include "core/health/catalogue/finding_sets.h"
#include "core/health/catalogue/origin_findings.h"
#include "core/health/copies/file_requests.h"
#include "core/health/model/log_answer.h"
#include "core/offsets/partial_copy.h"
#include "core/steps/command_lines/cluster_hosts.h"
#include "core/steps/procedure/request_words.h"
#include "core/steps/procedure/start_words.h"
#include "core/steps/rules/partial_repairs.h"

namespace core {

namespace {

/// More would not fit on the page.
constexpr std::size_t kMostPartitionsCollectedAgain = 20;

std::vector<std::size_t> indexesOfProblems(const Assessment& assessment)
{
    std::vector<std::size_t> indexes;
    for (const CaseIncident& incident : assessment.incidents) {
        if (incident.first.kind == Incident::Kind::Problem) {
            indexes.push_back(incident.index);
        }
    }
    return indexes;
}

bool lacksFilesForSimulation(const CaseFacts& ofCase, const Actions& procedure)
{
    // These come before any repair, and need no records.
    const Assessment& assessment = ofCase.assessment();
    const bool hasFullDisk = std::ranges::any_of(indexesOfProblems(assessment), [&ofCase](std::size_t problem) {
        return IncidentFacts(ofCase, problem, ChosenRepairs()).isFullDisk();
    });
    if (ofCase.hasProblemThatComesFirst() || !ofCase.manualChanges().empty() || hasFullDisk) {
        return false;
    }

    // Only the other replicas and the metadata show whether a loss is final.
    const auto acceptsLoss = [](const Action& step) {
        const bool asksForPlan = step.kind == StepSpec::Hold && step.hostOfBroker;
        return asksForPlan ||
               (step.repair != nullptr && step.repair->acceptLoss && step.role != StepRole::RepairOfPartialCopy);
    };
    const auto needsUnsentFiles = [&](const Finding& finding) {
        if (!isProblem(finding) || finding.has(Trait::Logged) || finding.partition().empty() ||
            hasRepairOfPartialCopy(ofCase, procedure, finding)) {
            return false;
        }
        return !hasRepair(finding) && (finding.has(Trait::MissingRecords) ||
                                       lacksSegments(ofCase.subject(), finding.logDir, lastName(finding.partition())));
    };
    const auto leavesFirstProblemOpen = [](const LogAnswer& answer) {
        return answer.kind == LogAnswer::Kind::NotSent && answer.incident == std::size_t{0};
    };
    return std::ranges::any_of(procedure, acceptsLoss) || std::ranges::any_of(procedure, &Action::takesCopy) ||
           std::ranges::any_of(assessment.findings, needsUnsentFiles) ||
           std::ranges::any_of(assessment.answers, leavesFirstProblemOpen);
}

/// Nothing is known about a broker that has sent no files, but the hosts of a cluster are usually set up alike.
Actions requestsToUnseenBrokers(const CaseFacts& ofCase, const Actions& procedure)
{
    std::set<std::int32_t> nodes;
    std::set<std::string> partitions;
    std::size_t model = 0;
    for (const Action& step : procedure) {
        if (!step.takesCopy || step.kind != StepSpec::Fetch) {
            continue;
        }
        for (const Incident* const occurrence : ofCase.incidents().at(step.incidents.front())) {
            const Finding& fix = ofCase.finding(occurrence->fix);
            for (const std::int32_t node : ofCase.factsOf(fix).unseenReplicas()) {
                nodes.insert(node);
                partitions.insert(lastName(fix.partition()));
                model = ofCase.subject().logDirs()[fix.logDir].broker;
            }
        }
    }
    if (nodes.empty()) {
        return {};
    }

    Action request{.what = act::RunCollector{},
                   .caveats = {caveat::AboutRequest::IsForUnseenReplicas},
                   .kind = StepSpec::Fetch,
                   .hostOfBroker = model};
    setCommand(request, collectorCommand(ofCase.commands().origins()[model], /*manifest=*/nullptr,
                                         {.names = {partitions.begin(), partitions.end()}}));
    for (const std::int32_t node : nodes) {
        request.host += fmt::format("{}broker {}", request.host.empty() ? "" : ", ", node);
    }
    return {request};
}

/// Returns the partitions that are in question on any broker or were sent before, as far as this broker has them. The
/// collector refuses others.
std::vector<std::string> partitionsToCollect(const CaseFacts& ofCase, const Broker& broker,
                                             const std::set<std::string>& repaired)
{
    std::set<std::string> wanted;
    for (const Finding& finding : ofCase.assessment().findings) {
        if ((isProblem(finding) && !kDeniedAccess.contains(finding.id)) ||
            kLacksSegmentsToDecide.contains(finding.id)) {
            wanted.insert(lastName(finding.partition()));
        }
    }
    if (broker.manifest != nullptr) {
        wanted.insert(broker.manifest->added.begin(), broker.manifest->added.end());
    }

    std::set<std::string> names = repaired;
    for (const std::string& dir : wanted) {
        const auto hasIt = [&dir](const auto& logDir) { return logDirContains(*logDir, dir); };
        if (dir == lastName(dir) && std::ranges::any_of(ofCase.subject().directoriesOf(broker.logDirs), hasIt)) {
            names.insert(dir);
        }
    }
    std::erase_if(names, [&](const std::string& dir) {
        const auto isTooLarge = [&](std::size_t logDir) {
            return !mayAskForWholePartition(ofCase.subject(), logDir, dir);
        };
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        return !name || name->state != PartitionDirState::Live || dir == kClusterMetadataDir ||
               std::ranges::any_of(broker.logDirs, isTooLarge);
    });

    std::vector<std::string> listed(names.begin(), names.end());
    std::stable_partition(listed.begin(), listed.end(), [&](const std::string& dir) { return repaired.contains(dir); });
    listed.resize(std::min(listed.size(), kMostPartitionsCollectedAgain));
    return listed;
}

bool runsRepair(const Action& step)
{
    return commandOfStep(step).isSeglens("repair") || commandOfStep(step).isSeglens("rebuild");
}

CollectorCall callAfter(const CaseFacts& ofCase, std::size_t index, const Actions& done)
{
    const Broker& broker = ofCase.subject().brokers()[index];
    CollectorCall call;
    std::set<std::string> repaired;
    for (const Action& step : done) {
        if (step.hostOfBroker == index && runsRepair(step)) {
            call.journals = true;
        }
        if (step.hostOfBroker == index && step.repair != nullptr) {
            repaired.insert(step.repair->partitions.begin(), step.repair->partitions.end());
        }
    }
    call.names = partitionsToCollect(ofCase, broker, repaired);

    // The metadata log can contain credentials, so only those who have sent it once are asked for it.
    call.metadataLog = std::ranges::any_of(ofCase.subject().directoriesOf(broker.logDirs), [](const auto& logDir) {
        return logDirContains(*logDir, kClusterMetadataDir);
    });
    return call;
}

Actions collectAgain(const CaseFacts& ofCase, const Actions& done, bool asksForRecords)
{
    const std::vector<Origin>& origins = ofCase.commands().origins();
    Actions steps;
    for (std::size_t i = 0; i < origins.size(); ++i) {
        const Broker& broker = ofCase.subject().brokers()[i];
        if (!broker.inView || broker.successor || origins[i].sameHostAs) {
            continue;
        }

        CollectorCall call = callAfter(ofCase, i, done);
        if (!asksForRecords) {
            call.names.clear();
        }
        Action step{.what = act::RunCollector{.isAgain = broker.manifest != nullptr},
                    .kind = StepSpec::Check,
                    .host = hostLabelOf(origins, i),
                    .hostOfBroker = i};
        if (call.journals && broker.manifest != nullptr && broker.manifest->logDirs.empty()) { // an old one has no -j
            step.caveats.emplace_back(caveat::AboutRequest::NeedsNewCollector);
        }
        addForHost(steps, withCommand(step, collectorCommand(origins[i], broker.manifest.get(), call)));
    }
    return steps;
}

/// The words of these requests are for an engineer who asks a customer, so only their commands are taken.
Actions collectorCallsOf(const std::vector<Step>& requests)
{
    Actions calls;
    for (const Step& request : requests) {
        Action call{.what = act::RunCollector{},
                    .kind = request.kind,
                    .host = request.host,
                    .hostOfBroker = request.hostOfBroker};
        if (const std::optional<TextArg> size = request.text.args.find(kRequestedSize)) {
            call.caveats.emplace_back(caveat::SizeOfRecords{*size});
        }
        if (commandOfStep(request).has("-m")) {
            call.caveats.emplace_back(caveat::AboutRequest::HasCredentials);
        }
        calls.push_back(withCommand(std::move(call), commandOfStep(request)));
    }
    return calls;
}

/// Seglens sees all files on the host, so its result settles everything in one mail. `collectorCalls` are for the
/// customers who may not run it.
Actions resultsOfHosts(const CaseFacts& ofCase, Actions collectorCalls, std::span<const StepBroker> brokers)
{
    const bool isOfCluster =
        std::ranges::any_of(brokers, &StepBroker::hasPeers) || ofCase.assessment().coverage.uncompared == Tri::Yes;
    Actions steps;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        if (brokers[i].proof.isWanted) {
            steps.push_back(resultAction(hostOfCase(ofCase.commands(), i), isOfCluster));
        }
    }
    if (isOfCluster && steps.size() == 1) {
        steps.front().caveats.emplace_back(caveat::AboutRequest::IsForEveryNode);
    }

    for (Action& call : collectorCalls) {
        call.what =
            act::RunCollector{.isAgain = call.what.as<act::RunCollector>()->isAgain, .isInsteadOfProgram = true};
        steps.push_back(std::move(call));
    }
    return steps;
}

/// The same, for a procedure that waits for our answer.
Actions resultsAndWait(const CaseFacts& ofCase, Actions collectorCalls, std::span<const StepBroker> brokers)
{
    Actions steps = resultsOfHosts(ofCase, std::move(collectorCalls), brokers);
    steps.push_back({.what = act::AwaitAnswer{}, .caveats = {caveat::StartWithoutProof{}}});

    return steps;
}

/// Only the start is left, so the same small files would bring the same answer. Someone who may not run the preview is
/// asked for all that it would read.
Actions resultsOrFilesOfStartup(const CaseFacts& ofCase, std::span<const StepBroker> brokers)
{
    const Actions calls = collectorCallsOf(requestsForStartup(ofCase.subject()));
    Actions steps = resultsOfHosts(ofCase, calls, brokers);
    if (!steps.empty() && needsProgramBrought(commandOfStep(steps.front()))) {
        if (calls.empty()) {
            steps.back().caveats.emplace_back(caveat::AboutRequest::HasNoAlternative);
        }
        steps.back().caveats.emplace_back(caveat::StartWithoutProof{});
    }
    return steps;
}

} // namespace

SlottedActions requestsInsteadOf(const CaseFacts& ofCase, const Actions& procedure, std::span<const StepBroker> brokers)
{
    const Assessment& assessment = ofCase.assessment();
    const bool lacksFiles = lacksFilesForSimulation(ofCase, procedure);
    Actions requests = lacksFiles ? collectorCallsOf(assessment.requests) : Actions();
    std::ranges::move(requestsToUnseenBrokers(ofCase, procedure), std::back_inserter(requests));

    // A partition that is too large to be asked for has no request.
    const auto isOfUnsentPartition = [&ofCase](const Finding& each) {
        return isProblem(each) && !each.has(Trait::Logged) && !kDeniedAccess.contains(each.id) &&
               each.repair.verb == RepairVerb::None && !each.dir.empty() &&
               lacksSegments(ofCase.subject(), each.logDir, lastName(each.dir));
    };
    if (requests.empty() && !(lacksFiles && std::ranges::any_of(assessment.findings, isOfUnsentPartition))) {
        return {};
    }

    // What keeps the damage from spreading cannot wait for the answer.
    const auto spreads = [](const Finding& finding) {
        return finding.has(Trait::SpreadsIfLeader | Trait::StopsAllReplicas);
    };
    SlottedActions steps;
    for (const Action& action : procedure) {
        if (action.leads) {
            steps.push_back({Slot::Hold, action});
        }
    }
    const auto stop = std::ranges::find(procedure, StepSpec::Stop, &Action::kind);
    const auto lacksRecordsWhileRunning = [&ofCase](std::size_t incident) {
        return IncidentFacts(ofCase, incident, ChosenRepairs()).lacksRecordsOnRunningBroker();
    };
    if (stop != procedure.end() && (std::ranges::any_of(assessment.findings, spreads) ||
                                    std::ranges::any_of(stop->incidents, lacksRecordsWhileRunning))) {
        steps.push_back({Slot::Stop, *stop});
    }
    for (const Action& request : resultsAndWait(ofCase, std::move(requests), brokers)) {
        steps.push_back({Slot::Closing, request});
    }
    return steps;
}

Actions requestsBeforeStart(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> brokers)
{
    // If nothing was done, the same call of the collector would bring the same answer.
    return resultsAndWait(ofCase,
                          done.empty() ? collectorCallsOf(ofCase.assessment().requests)
                                       : collectAgain(ofCase, done, /*asksForRecords=*/true),
                          brokers);
}

Actions closingRequests(const CaseFacts& ofCase, const Actions& done, std::span<const StepBroker> brokers)
{
    // The result closes the ticket, or else has the next steps, as when the preview has refused the start.
    const auto runsProgram = [](const Action& step) {
        return step.hostOfBroker && commandOfStep(step).tool == Command::Tool::Seglens;
    };
    const auto changesSomething = [](const Action& step) {
        return !step.command.empty() || step.startsBroker || step.changesLogDir;
    };
    // After mere advice, the same call of the collector would bring the same answer.
    Actions steps = std::ranges::any_of(done, changesSomething) ? collectAgain(ofCase, done, /*asksForRecords=*/false)
                                                                : collectorCallsOf(ofCase.assessment().requests);
    if (!done.empty() && (done.front().role == StepRole::Preview || indexesOfProblems(ofCase.assessment()).empty())) {
        steps = resultsOrFilesOfStartup(ofCase, brokers);
    } else if (std::ranges::any_of(done, runsProgram)) {
        const bool hasProgram = std::ranges::any_of(done, runsRepair);
        steps = resultsOfHosts(ofCase, hasProgram ? Actions() : std::move(steps), brokers);
    }

    for (Action& step : steps) {
        step.needsCluster = std::ranges::any_of(done, &Action::startsBroker);
        step.incidents = indexesOfProblems(ofCase.assessment());
    }
    return steps;
}

} // namespace core
