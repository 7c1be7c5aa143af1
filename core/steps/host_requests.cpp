#include "core/steps/host_requests.h"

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
#include "core/steps/host_frame.h"
#include "core/steps/partial_repairs.h"
#include "core/steps/start_steps.h"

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

Text withSentence(const Text& text, const char* next)
{
    return sentence(CORE_TEXT("core", "%1 %2"), {arg::text(text), arg::text(sentence(next))});
}

bool lacksFilesForSimulation(const CaseFacts& ofCase, const std::vector<Step>& procedure)
{
    // These come before any repair, and need no records.
    const Assessment& assessment = ofCase.assessment();
    if (ofCase.hasProblemThatComesFirst() || !ofCase.manualChanges().empty() ||
        IncidentFacts(ofCase, 0, ChosenRepairs()).isFullDisk()) {
        return false;
    }

    // Only the other replicas and the metadata show whether a loss is final.
    const auto acceptsLoss = [](const Step& step) {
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
    return std::ranges::any_of(procedure, acceptsLoss) || std::ranges::any_of(procedure, &Step::takesCopy) ||
           std::ranges::any_of(assessment.findings, needsUnsentFiles) ||
           std::ranges::any_of(assessment.answers, leavesFirstProblemOpen);
}

/// Nothing is known about a broker that has sent no files, but the hosts of a cluster are usually set up alike.
std::vector<Step> requestsToUnseenBrokers(const CaseFacts& ofCase, const std::vector<Step>& procedure)
{
    std::set<std::int32_t> nodes;
    std::set<std::string> partitions;
    std::size_t model = 0;
    for (const Step& step : procedure) {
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

    Step request{.text = sentence(CORE_TEXT("core", "Run the collector, and send us its archive. These replicas may "
                                                    "have the missing records. Adapt the paths if they differ there, "
                                                    "and leave out a partition that the broker does not have.")),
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

bool runsRepair(const Step& step)
{
    return commandOfStep(step).isSeglens("repair") || commandOfStep(step).isSeglens("rebuild");
}

CollectorCall callAfter(const CaseFacts& ofCase, std::size_t index, const std::vector<Step>& done)
{
    const Broker& broker = ofCase.subject().brokers()[index];
    CollectorCall call;
    std::set<std::string> repaired;
    for (const Step& step : done) {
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

Text collectAgainText(const Broker& broker, const CollectorCall& call)
{
    if (broker.manifest == nullptr) {
        return sentence(CORE_TEXT("core", "Run the collector, and send us its archive."));
    }
    const Text text = sentence(CORE_TEXT("core", "Run the collector again, and send us its archive."));
    const bool lacksJournalOption = call.journals && broker.manifest->logDirs.empty();
    return lacksJournalOption
               ? withSentence(text, CORE_TEXT("core", "Use the seglens-collect of this Seglens version."))
               : text;
}

std::vector<Step> collectAgain(const CaseFacts& ofCase, const std::vector<Step>& done, bool asksForRecords)
{
    const std::vector<Origin>& origins = ofCase.commands().origins();
    std::vector<Step> steps;
    for (std::size_t i = 0; i < origins.size(); ++i) {
        const Broker& broker = ofCase.subject().brokers()[i];
        if (!broker.inView || broker.successor || origins[i].sameHostAs) {
            continue;
        }

        CollectorCall call = callAfter(ofCase, i, done);
        if (!asksForRecords) {
            call.names.clear();
        }
        const Step step{.text = collectAgainText(broker, call),
                        .kind = StepSpec::Check,
                        .host = hostLabelOf(origins, i),
                        .hostOfBroker = i};
        addForHost(steps, withCommand(step, collectorCommand(origins[i], broker.manifest.get(), call)));
    }
    return steps;
}

/// Assessment::requests are worded for the engineer.
std::vector<Step> requestsToCustomer(std::vector<Step> requests)
{
    for (Step& request : requests) {
        const std::optional<TextArg> size = request.text.args.find(kRequestedSize);
        request.text =
            size ? sentence(CORE_TEXT("core", "Run the collector, and send us its archive. It has {size} of records."),
                            {*size})
                 : sentence(CORE_TEXT("core", "Run the collector, and send us its archive."));
        if (commandOfStep(request).has("-m")) {
            request.text = withSentence(request.text, CORE_TEXT("core", "With -m, it can contain credentials."));
        }
    }
    return requests;
}

/// Seglens sees all files on the host, so its result settles everything in one mail. `collectorCalls` are for the
/// customers who may not run it.
std::vector<Step> resultsOfHosts(const CaseFacts& ofCase, std::vector<Step> collectorCalls,
                                 std::span<const StepBroker> brokers)
{
    const bool isOfCluster =
        std::ranges::any_of(brokers, &StepBroker::hasPeers) || ofCase.assessment().coverage.uncompared == Tri::Yes;
    std::vector<Step> steps;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        if (brokers[i].proof.isWanted) {
            steps.push_back(resultStep(hostOfCase(ofCase.commands(), i), isOfCluster));
        }
    }
    if (isOfCluster && steps.size() == 1) {
        steps.front().text = withSentence(steps.front().text, CORE_TEXT("core", "Do the same on every other node."));
    }

    for (Step& call : collectorCalls) {
        call.text = sentence(CORE_TEXT("core", "If you may not run Seglens: %1"), {arg::text(call.text)});
        steps.push_back(std::move(call));
    }
    return steps;
}

/// The same, for a procedure that waits for our answer.
std::vector<Step> resultsAndWait(const CaseFacts& ofCase, std::vector<Step> collectorCalls,
                                 std::span<const StepBroker> brokers)
{
    std::vector<Step> steps = resultsOfHosts(ofCase, std::move(collectorCalls), brokers);
    const Text wait = sentence(
        CORE_TEXT("core", "Change no other file, and start or restart no broker, until our answer allows it."));
    steps.push_back(
        {.text = sentence(CORE_TEXT("core", "%1 %2"), {arg::text(wait), arg::text(startWithoutProof(brokers))})});

    for (Step& step : steps) {
        step.incidents = indexesOfProblems(ofCase.assessment());
    }
    return steps;
}

/// Returns the step for a customer who may not run the preview that the start waits for.
Step alternativeToPreview(const CaseFacts& ofCase, std::span<const StepBroker> brokers)
{
    // A startup is only simulated on whole partitions. One request must do, or the same answer would come again.
    const Case& subject = ofCase.subject();
    std::vector<UnsentPlace> unsent;
    for (std::size_t logDir = 0; logDir < subject.logDirs().size(); ++logDir) {
        const Result<LogDirListing> listing = listLogDir(*subject.logDirs()[logDir].directory);
        for (const std::string& dir : listing ? listing.value().partitionDirs : std::vector<std::string>()) {
            if (unsent.size() <= kMostPartitionsCollectedAgain && lacksSegments(subject, logDir, dir)) {
                unsent.push_back({.logDir = logDir, .dir = dir});
            }
        }
    }
    const auto isSmall = [&subject](const UnsentPlace& each) {
        return mayAskForWholePartition(subject, each.logDir, each.dir);
    };
    const bool canBeSent = unsent.size() <= kMostPartitionsCollectedAgain && std::ranges::all_of(unsent, isSmall);
    const std::vector<Step> requests =
        canBeSent ? requestsToCustomer(requestsFor(subject, unsent)) : std::vector<Step>();

    if (requests.size() != 1) {
        return {.text = sentence(CORE_TEXT("core", "Only Seglens on the host can show that the start is safe. %1"),
                                 {arg::text(startWithoutProof(brokers))})};
    }
    Step request = requests.front();
    request.text = sentence(CORE_TEXT("core", "If you may not run Seglens: %1 Then wait for our answer. %2"),
                            {arg::text(request.text), arg::text(startWithoutProof(brokers))});
    return request;
}

} // namespace

std::vector<Step> requestsInsteadOf(const CaseFacts& ofCase, const std::vector<Step>& procedure,
                                    std::span<const StepBroker> brokers)
{
    const Assessment& assessment = ofCase.assessment();
    const bool lacksFiles = lacksFilesForSimulation(ofCase, procedure);
    std::vector<Step> requests = lacksFiles ? requestsToCustomer(assessment.requests) : std::vector<Step>();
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
    requests = resultsAndWait(ofCase, std::move(requests), brokers);

    // What keeps the damage from spreading cannot wait for the answer.
    const auto spreads = [](const Finding& finding) {
        return finding.has(Trait::SpreadsIfLeader | Trait::StopsAllReplicas);
    };
    std::vector<Step> steps;
    std::ranges::copy_if(procedure, std::back_inserter(steps), &Step::leads);
    const auto stop = std::ranges::find(procedure, StepSpec::Stop, &Step::kind);
    const auto lacksRecordsWhileRunning = [&ofCase](std::size_t incident) {
        return IncidentFacts(ofCase, incident, ChosenRepairs()).lacksRecordsOnRunningBroker();
    };
    if (stop != procedure.end() && (std::ranges::any_of(assessment.findings, spreads) ||
                                    std::ranges::any_of(stop->incidents, lacksRecordsWhileRunning))) {
        steps.push_back(*stop);
    }
    steps.insert(steps.end(), requests.begin(), requests.end());
    return steps;
}

std::vector<Step> requestsBeforeStart(const CaseFacts& ofCase, const std::vector<Step>& done,
                                      std::span<const StepBroker> brokers)
{
    // If nothing was done, the same call of the collector would bring the same answer.
    return resultsAndWait(ofCase,
                          done.empty() ? requestsToCustomer(ofCase.assessment().requests)
                                       : collectAgain(ofCase, done, /*asksForRecords=*/true),
                          brokers);
}

std::vector<Step> closingRequests(const CaseFacts& ofCase, const std::vector<Step>& done,
                                  std::span<const StepBroker> brokers)
{
    // The result closes the ticket, or else has the next steps, as when the preview has refused the start.
    const auto runsProgram = [](const Step& step) {
        return step.hostOfBroker && commandOfStep(step).tool == Command::Tool::Seglens;
    };
    std::vector<Step> steps = collectAgain(ofCase, done, /*asksForRecords=*/false);
    if (!done.empty() && done.front().role == StepRole::Preview) {
        // Only the start is left, so the same small files would bring the same answer.
        steps = resultsOfHosts(ofCase, {}, brokers);
        steps.push_back(alternativeToPreview(ofCase, brokers));
    } else if (std::ranges::any_of(done, runsProgram)) {
        const bool hasProgram = std::ranges::any_of(done, runsRepair);
        steps = resultsOfHosts(ofCase, hasProgram ? std::vector<Step>() : std::move(steps), brokers);
    }

    for (Step& step : steps) {
        step.needsCluster = std::ranges::any_of(done, &Step::startsBroker);
        step.incidents = indexesOfProblems(ofCase.assessment());
    }
    return steps;
}

} // namespace core
