// A request is for records that a customer may not want to send, so it asks for as little as settles the answer:
//   - the segments that a `segments-needed` finding names, or its whole partition if it names none,
//   - the segments or partitions that a logged error is about,
//   - the whole partition if it is small, and has a problem whose repair the files at hand do not give,
//   - the other replicas too if records are at stake, because only they can show whether those are lost,
//   - the metadata log if a logged error is about it, or if the answer depends on a partition's replicas or settings.
//     It can hold credentials, so in the second case only one node of a cluster is asked.
// An archive without a file list gets a call without arguments, because a list tells what the broker has.

#include "core/diagnosis/copies/file_requests.h"

#include <algorithm>
#include <map>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/case/listed_files.h"
#include "core/case/origin_commands.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

/// More would not fit on a screen. The check of the next archive asks for the others.
constexpr std::size_t kMostRequestedPartitions = 20;

constexpr FindingSet kCorruptRecords{.traits = Trait::CorruptLog};

constexpr std::uint64_t kMostBytesOfRequestedPartition = std::uint64_t{256} << 20;

/// The size on the broker of one segment, or else of all. It is 0 for those that no file list has.
std::uint64_t listedLogBytes(const Case& subject, const UnsentPlace& place)
{
    std::uint64_t bytes = 0;
    if (const PartitionOnBroker* const listed = listedPartition(subject, place.logDir, place.dir)) {
        for (const auto& [base, size] : listed->logs) {
            bytes += !place.segment || place.segment == base ? std::min(size.value_or(0), kUnknownLogSize) : 0;
        }
    }
    return bytes;
}

/// What is wanted of one broker.
struct WantedFiles {
    std::set<std::string> partitions = {};
    std::map<std::string, std::set<Offset>> segments = {}; // by partition dir
    bool metadataLog = false;

    /// The arguments of the collector that name them, not quoted.
    std::vector<std::string> names() const
    {
        std::vector<std::string> all(partitions.begin(), partitions.end());
        all.resize(std::min(all.size(), kMostRequestedPartitions));

        std::size_t named = all.size();
        for (const auto& [dir, bases] : segments) {
            if (partitions.contains(dir) || ++named > kMostRequestedPartitions) {
                continue;
            }
            for (const Offset base : bases) {
                all.push_back(joinPath(dir, segmentFileName(base, ".log")));
            }
        }
        return all;
    }
};

bool isAboutMetadataLog(const LogMatch& match)
{
    const auto isOfKraft = [&match](const CheckInfo& check) {
        return std::string_view(check.id).starts_with("kraft-") && isAmong(check.id, match.message->findings);
    };
    return std::ranges::count(match.places, kClusterMetadataDir, &LogPlace::dir) > 0 ||
           std::ranges::any_of(allChecks(), isOfKraft);
}

/// The known message of a logged problem that damaged files can cause. Null for any other finding.
const LogMessage* messageOfLoggedDamage(const Finding& finding)
{
    if (!finding.has(Trait::Logged) || !isProblem(finding)) {
        return nullptr;
    }
    const std::optional<TextArg> id = finding.evidence.find("message");
    const LogMessage* const message = id ? findLogMessage(id->text) : nullptr;
    return message != nullptr && !message->findings.empty() ? message : nullptr;
}

/// "broker 2 (kafka-2.example.com)", as far as that is known.
Text hostPhrase(const Broker& broker)
{
    if (!broker.nodeId) {
        return sentence(TR("the broker"));
    }
    if (broker.manifest == nullptr || broker.manifest->host.empty()) {
        return sentence(TR("broker %1"), {arg::number(*broker.nodeId)});
    }
    return sentence(TR("broker %1 (%2)"), {arg::number(*broker.nodeId), arg::path(broker.manifest->host)});
}

Text requestSentence(const std::vector<Text>& hosts, const WantedFiles& wanted)
{
    const std::vector<std::string> names = wanted.names();
    const TextArg host = arg::text(listPhrase(hosts, hosts.size()));
    if (names.empty()) {
        return sentence(wanted.metadataLog ? TR("Ask for the metadata log of %1. It can contain credentials.")
                                           : TR("Ask for a file listing from %1 to see which files exist there."),
                        {host});
    }

    if (wanted.metadataLog && names.size() > 1) {
        return sentence(TR("Ask for the metadata log, %2 and other files from %1. The metadata log can "
                           "contain credentials."),
                        {host, arg::path(names.front())});
    }

    const Text files = names.size() == 1 ? sentence("%1", {arg::path(names.front())})
                                         : sentence(TR("%1 and others"), {arg::path(names.front())});
    return sentence(wanted.metadataLog
                        ? TR("Ask for %2 and the metadata log from %1. The metadata log can contain credentials.")
                        : TR("Ask for %2 from %1."),
                    {host, files});
}

class FileRequests {
public:
    explicit FileRequests(const Case& subject)
        : case_(subject)
    {
    }

    void add(const UnsentPlace& place)
    {
        // The same call would only make the same archive again.
        if (case_.logDirs()[place.logDir].isCutOff) {
            return;
        }
        const bool isWholePartition = !place.segment && place.dir != kClusterMetadataDir;
        if (isWholePartition && !mayAskForWholePartition(case_, place.logDir, place.dir)) {
            return;
        }
        WantedFiles& wanted = wantedOf(place.logDir);
        if (place.dir == kClusterMetadataDir) {
            wanted.metadataLog = true;
        } else if (place.segment) {
            wanted.segments[place.dir].insert(*place.segment);
        } else {
            wanted.partitions.insert(place.dir);
        }
    }

    void add(const Finding& finding)
    {
        // No record is needed to correct an owner.
        if (isAmong(finding.id, kDeniedAccess)) {
            return;
        }
        const std::string dir = lastName(finding.partition());
        if (saysNotSent(finding)) {
            addFileList(finding.logDir);
        } else if (isAmong(finding.id, kLacksSegmentsToDecide)) {
            addSegments(finding, dir);
        } else if (finding.has(Trait::Logged)) {
            addForLoggedError(finding);
        } else if (!dir.empty() && isProblem(finding) && !finding.assumes.crash) {
            addForProblem(finding, dir);
        } else if (finding.has(Trait::Unsettled) && finding.has(Trait::OffsetGap)) {
            addMetadataOfCluster(finding.logDir, dir); // it says whether the topic is compacted
        }
    }

    /// The segment alone would only confirm the error, and its repair would take another mail.
    void addForRepairOf(const LogMessage& message, std::span<const UnsentPlace> ofLines)
    {
        const bool areRecordsAtStake = std::ranges::any_of(allChecks(), [&message](const CheckInfo& check) {
            return isAmong(check.id, message.findings) && isAmong(check.id, kCorruptRecords);
        });
        for (const UnsentPlace& place : ofLines) {
            if (!place.segment) {
                continue;
            }
            addIfNotSent(place.logDir, place.dir);
            if (areRecordsAtStake) {
                addOtherReplicas(place.logDir, place.dir);
            }
        }
    }

    std::vector<Step> steps() const
    {
        std::vector<Step> all;
        std::vector<Text> explained;
        for (const SharedRequest& request : sharedRequests()) {
            Text text = requestSentence(request.hosts, *request.wanted);
            for (const Text& note : notesOnCommand(request.command)) {
                if (std::ranges::count(explained, note) == 0) {
                    text = followedBy(text, explained.emplace_back(note));
                }
            }
            all.emplace_back(withCommand({.advice = withSize(text, request),
                                          .kind = StepSpec::Fetch,
                                          .host = request.hostLabels,
                                          .hostOfBroker = request.firstBroker},
                                         request.command));
        }
        return all;
    }

private:
    /// The brokers that are asked for the same files.
    struct SharedRequest {
        Command command;
        const WantedFiles* wanted = nullptr;
        std::vector<Text> hosts = {};
        std::string hostLabels = {};
        std::size_t firstBroker = 0;
    };

    Text withSize(const Text& text, const SharedRequest& request) const
    {
        std::uint64_t bytes = 0;
        for (const std::string& name : request.wanted->names()) {
            const std::string dir = name.substr(0, name.find('/'));
            const std::optional<Offset> segment = name == dir ? std::nullopt : parseFileName(lastName(name)).base;
            for (const std::size_t logDir : case_.brokers()[request.firstBroker].logDirs) {
                bytes += listedLogBytes(case_, {.logDir = logDir, .dir = dir, .segment = segment});
            }
        }

        TextArg size = arg::fileSize(bytes);
        size.key = kRequestedSize;
        return bytes == 0 ? text : sentence(TR("%1 The segments have {size}."), {text, size});
    }

    std::vector<SharedRequest> sharedRequests() const
    {
        if (byBroker_.empty()) {
            return {};
        }

        const std::vector<Origin> origins = originsOf(case_);
        std::vector<SharedRequest> requests;
        for (const auto& [index, wanted] : byBroker_) {
            const Broker& broker = case_.brokers()[index];
            Command command = collectorCommand(origins[index], broker.manifest.get(),
                                               {.names = wanted.names(), .metadataLog = wanted.metadataLog});
            // Brokers without an ID have no names that one sentence could list.
            const auto same = std::ranges::find(requests, render(command),
                                                [](const SharedRequest& each) { return render(each.command); });
            if (same != requests.end() && broker.nodeId) {
                same->hosts.push_back(hostPhrase(broker));
                same->hostLabels += ", " + hostLabelOf(origins, index);
            } else {
                requests.push_back({.command = std::move(command),
                                    .wanted = &wanted,
                                    .hosts = {hostPhrase(broker)},
                                    .hostLabels = hostLabelOf(origins, index),
                                    .firstBroker = index});
            }
        }
        return requests;
    }

    WantedFiles& wantedOf(std::size_t logDir) { return byBroker_[case_.logDirs()[logDir].broker]; }

    /// A folder may be the broker's own, and then nobody needs to be asked.
    void addFileList(std::size_t logDir)
    {
        if (!case_.logDirs()[logDir].kindsNotInArchive.empty() && !hasFileList(case_, logDir)) {
            wantedOf(logDir);
        }
    }

    void addSegments(const Finding& finding, const std::string& dir)
    {
        for (const FindingPlace& place : finding.places) {
            add(UnsentPlace{.logDir = finding.logDir, .dir = dir, .segment = place.offset});
        }
        if (finding.places.empty()) {
            const bool isSmall = mayAskForWholePartition(case_, finding.logDir, dir);
            add(UnsentPlace{.logDir = finding.logDir, .dir = dir, .segment = isSmall ? std::nullopt : finding.segment});
        }
        // Which of the replicas that differ can be elected, and so what a start discards, is in the metadata.
        if (finding.evidence.find("smaller")) {
            addMetadataOfCluster(finding.logDir, dir);
        }
    }

    void addForLoggedError(const Finding& finding)
    {
        const Broker& broker = case_.brokerOf(finding.logDir);
        const LogStory* const story = case_.evidence().storyOf(broker.nodeId, case_.brokers().size() == 1);
        const std::optional<TextArg> message = finding.evidence.find("message");
        if (story == nullptr || !message || !isProblem(finding)) {
            return;
        }
        const bool needsMetadataLog = std::ranges::any_of(story->matches, [&message](const LogMatch& match) {
            return match.message->id == message->text && isAboutMetadataLog(match);
        });
        if (needsMetadataLog && isMetadataLogNotSent(case_, broker)) {
            add(UnsentPlace{.logDir = finding.logDir, .dir = kClusterMetadataDir});
        }
    }

    void addForProblem(const Finding& finding, const std::string& dir)
    {
        if (finding.repair.verb == RepairVerb::None) {
            addIfNotSent(finding.logDir, dir);
        }

        const bool areRecordsAtStake = isAtLeast(finding.severity, Severity::Loss);
        if (areRecordsAtStake) {
            addOtherReplicas(finding.logDir, dir);
        }
    }

    void addOtherReplicas(std::size_t logDir, const std::string& dir)
    {
        for (const std::size_t peer : case_.brokerOf(logDir).peerLogDirs) {
            addIfNotSent(peer, dir);
        }
        addMetadataOfCluster(logDir, dir); // it says which brokers have a replica
    }

    void addIfNotSent(std::size_t logDir, const std::string& dir)
    {
        // A partition can have many findings, and the test lists its directory.
        if (tested_.emplace(logDir, dir).second && lacksSegments(case_, logDir, dir)) {
            add(UnsentPlace{.logDir = logDir, .dir = dir});
        }
    }

    /// Two archives of the collector are read as one, so `dir` is only asked for again if it may have grown since.
    void addMetadataOfCluster(std::size_t logDir, const std::string& dir)
    {
        const Broker& broker = case_.brokerOf(logDir);
        if (broker.cluster != nullptr || !isMetadataLogNotSent(case_, broker)) {
            return;
        }
        const std::size_t asked = askedForMetadata_.try_emplace(broker.clusterId, logDir).first->second;
        if (&case_.brokerOf(asked) == &broker) {
            add(UnsentPlace{.logDir = logDir, .dir = kClusterMetadataDir});
            const bool isAtRest =
                broker.manifest != nullptr && broker.manifest->broker == CollectorManifest::BrokerState::Stopped;
            if (!isAtRest || lacksSegments(case_, logDir, dir)) {
                add(UnsentPlace{.logDir = logDir, .dir = dir});
            }
        }
    }

    const Case& case_;
    std::map<std::size_t, WantedFiles> byBroker_;
    std::map<std::string, std::size_t> askedForMetadata_; // a log dir of the node that is asked, by cluster ID
    std::set<std::pair<std::size_t, std::string>> tested_;
};

} // namespace

std::vector<Step> requestsFor(const Case& subject, std::span<const Finding> findings,
                              std::span<const UnsentPlace> ofLines)
{
    FileRequests requests(subject);
    for (const UnsentPlace& place : ofLines) {
        requests.add(place);
    }
    for (const Finding& finding : findings) {
        if (finding.logDir < subject.logDirs().size()) {
            requests.add(finding);
        }
        if (const LogMessage* const message = ofLines.empty() ? nullptr : messageOfLoggedDamage(finding)) {
            requests.addForRepairOf(*message, ofLines);
        }
    }
    return requests.steps();
}

std::vector<Step> requestsFor(const Case& subject, std::span<const UnsentPlace> places)
{
    FileRequests requests(subject);
    for (const UnsentPlace& place : places) {
        // Placeholders and altered files are on the broker as they should be, and their own error says what to do.
        if (lacksSegments(subject, place.logDir, place.dir)) {
            requests.add(place);
        }
    }
    return requests.steps();
}

std::vector<Step> requestsForStartup(const Case& subject)
{
    FileRequests requests(subject);
    std::size_t partitions = 0;
    for (std::size_t logDir = 0; logDir < subject.logDirs().size(); ++logDir) {
        const Broker& broker = subject.brokerOf(logDir);
        const Result<LogDirListing> listing = listLogDir(*subject.logDirs()[logDir].directory);
        for (const std::string& dir : listing ? listing.value().partitionDirs : std::vector<std::string>()) {
            if (!lacksSegments(subject, logDir, dir)) {
                continue;
            }
            if (++partitions > kMostRequestedPartitions || !mayAskForWholePartition(subject, logDir, dir)) {
                return {};
            }
            requests.add(UnsentPlace{.logDir = logDir, .dir = dir});
        }

        // Even if it was sent before, so that the new archive is a proof by itself.
        if (isMetadataLogNotSent(subject, broker) || (broker.kraft && partitions > 0)) {
            requests.add(UnsentPlace{.logDir = logDir, .dir = kClusterMetadataDir});
        }
    }
    return requests.steps();
}

bool mayAskForWholePartition(const Case& subject, std::size_t logDir, const std::string& dir)
{
    return listedLogBytes(subject, {.logDir = logDir, .dir = dir}) < kMostBytesOfRequestedPartition;
}

} // namespace core
