#include "core/steps/host_requests.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/case/origin_commands.h"
#include "core/health/adoption/old_replicas.h"
#include "core/health/catalogue/origin_findings.h"
#include "core/health/log_answer.h"
#include "core/offsets/partial_copy.h"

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

Text withCredentialsWarning(const Text& text)
{
    return withSentence(text, CORE_TEXT("core", "With -m, it can contain credentials."));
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
        return asksForPlan || (step.repair != nullptr && step.repair->acceptLoss);
    };
    const auto needsUnsentFiles = [&ofCase](const Finding& finding) {
        if (!isProblem(finding) || finding.has(Trait::Logged) || finding.partition().empty()) {
            return false;
        }
        return lacksSegments(ofCase.subject(), finding.logDir, lastName(finding.partition())) ||
               (finding.has(Trait::MissingRecords) && !hasRepair(finding));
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
        if (isProblem(finding) || kLacksSegmentsToDecide.contains(finding.id)) {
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
    std::erase_if(names, [](const std::string& dir) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        return !name || name->state != PartitionDirState::Live || dir == kClusterMetadataDir;
    });

    std::vector<std::string> listed(names.begin(), names.end());
    std::stable_partition(listed.begin(), listed.end(), [&](const std::string& dir) { return repaired.contains(dir); });
    listed.resize(std::min(listed.size(), kMostPartitionsCollectedAgain));
    return listed;
}

CollectorCall callAfter(const CaseFacts& ofCase, std::size_t index, const std::vector<Step>& done)
{
    const Broker& broker = ofCase.subject().brokers()[index];
    CollectorCall call;
    std::set<std::string> repaired;
    for (const Step& step : done) {
        if (step.hostOfBroker == index && commandOfStep(step).isSeglens("repair")) {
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

Text collectAgainText(const Broker& broker, const CollectorCall& call, NextArchive purpose)
{
    Text text = sentence(CORE_TEXT("core", "Run the collector again, and send us its archive."));
    if (broker.manifest == nullptr) {
        text = sentence(CORE_TEXT("core", "Run the collector, and send us its archive."));
    } else if (call.journals && broker.manifest->logDirs.empty()) { // that version had no -j
        text = withSentence(text, CORE_TEXT("core", "Use the seglens-collect of this Seglens version."));
    }
    if (purpose == NextArchive::BeforeStart) {
        text = withSentence(text, CORE_TEXT("core", "Start no broker until our answer says that it can be started."));
    }
    return text;
}

} // namespace

std::vector<Step> requestsInsteadOf(const CaseFacts& ofCase, const std::vector<Step>& procedure)
{
    const Assessment& assessment = ofCase.assessment();
    std::vector<Step> requests;
    if (lacksFilesForSimulation(ofCase, procedure)) {
        requests = assessment.requests;
    }
    for (Step& request : requests) {
        request.text = sentence(CORE_TEXT("core", "Run the collector, and send us its archive."));
        if (commandOfStep(request).has("-m")) {
            request.text = withCredentialsWarning(request.text);
        }
    }
    std::ranges::move(requestsToUnseenBrokers(ofCase, procedure), std::back_inserter(requests));
    if (requests.empty()) {
        return {};
    }

    requests.front().text =
        withSentence(requests.front().text, CORE_TEXT("core", "We need these files to simulate a repair. Until then, "
                                                              "change no file, and start or restart no broker."));
    for (Step& request : requests) {
        request.incidents = indexesOfProblems(assessment);
    }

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

std::vector<Step> collectAgain(const CaseFacts& ofCase, const std::vector<Step>& done, NextArchive purpose)
{
    const std::vector<Origin>& origins = ofCase.commands().origins();
    std::vector<Step> steps;
    for (std::size_t i = 0; i < origins.size(); ++i) {
        const Broker& broker = ofCase.subject().brokers()[i];
        if (!broker.inView || broker.successor) {
            continue;
        }

        const CollectorCall call = callAfter(ofCase, i, done);
        const Command command = collectorCommand(origins[i], broker.manifest.get(), call);
        if (const auto same = std::ranges::find(steps, render(command), &Step::command); same != steps.end()) {
            same->host += ", " + hostLabelOf(origins, i);
            continue;
        }
        steps.push_back({.text = collectAgainText(broker, call, purpose),
                         .kind = StepSpec::Check,
                         .needsCluster = std::ranges::any_of(done, &Step::startsBroker),
                         .incidents = indexesOfProblems(ofCase.assessment()),
                         .host = hostLabelOf(origins, i),
                         .hostOfBroker = i});
        setCommand(steps.back(), command);
    }
    return steps;
}

} // namespace core
