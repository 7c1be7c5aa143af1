// "Evidence" is all that a case has besides Kafka's data files: server logs, settings and the output of tools. The
// settings, the hosts and the cluster's state are checked first. Then each known message (a LogMatch) in each broker's
// log (a LogStory) goes through these steps:
//   1. Routine lines are dropped, and lines about deleted records become notes.
//   2. Its counterpart is looked up: a finding that can produce this message, in the place that the line names.
//   3. Unless that confirms it, the rest of the case may show that the line is harmless or over, or that the files
//      which would tell were not sent (line_outcome.h).
//   4. It becomes a finding, whose severity follows from its role in the broker's last run or else from its impact.
//      If the counterpart says it better, the line is only a note in that one's incident.
// The results of steps 2 and 3 are returned too, and become the answers to the lines (answer_lines.h).

#include "core/diagnosis/log_answers/evidence_check.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/pieces.h"
#include "core/broker/startup/start_loss.h"
#include "core/case/case_evidence.h"
#include "core/case/log_dir_use.h"
#include "core/case/log_messages/message_rows.h"
#include "core/case/read_evidence.h"
#include "core/case/server_log/quote_text.h"
#include "core/case/settings/broker_settings.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/brokers/cluster_check.h"
#include "core/diagnosis/brokers/freed_disk.h"
#include "core/diagnosis/brokers/full_disk.h"
#include "core/diagnosis/brokers/history_check.h"
#include "core/diagnosis/brokers/host_check.h"
#include "core/diagnosis/brokers/settings_check.h"
#include "core/diagnosis/brokers/stored_identity.h"
#include "core/diagnosis/brokers/unlimited_topics.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/copies/files_read.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/log_answers/deleted_offsets.h"
#include "core/diagnosis/log_answers/files_on_log.h"
#include "core/diagnosis/log_answers/line_in_case.h"
#include "core/diagnosis/log_answers/logged_directories.h"
#include "core/diagnosis/log_answers/removed_cause.h"
#include "core/diagnosis/log_answers/same_event.h"
#include "core/diagnosis/log_answers/truncated_records.h"
#include "core/diagnosis/log_answers/unread_crcs.h"
#include "core/diagnosis/replicas/empty_log_dir.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// "orders-0, orders-1 and others"; empty if the lines name no partition.
Text partitionsPhrase(std::vector<std::string> names, bool more)
{
    constexpr std::size_t kMostNamed = 3;
    std::erase(names, "");
    std::ranges::sort(names, {}, [](const std::string& name) {
        const bool isInternal = name.starts_with("__"); // the user's own topics come first
        return std::pair(isInternal, std::string_view(name));
    });
    names.erase(std::unique(names.begin(), names.end()), names.end());
    more = more || names.size() > kMostNamed;
    names.resize(std::min(names.size(), kMostNamed));
    if (names.empty()) {
        return {};
    }
    return sentence(more ? TR("%1 and others") : TR("%1"), {arg::path(fmt::format("{}", fmt::join(names, ", ")))});
}

/// The severity of a finding about a log message, and its variant in the catalogue.
struct LoggedKind {
    Severity severity;
    const char* variant = nullptr;
};

LoggedKind kindOfFailure(MessageRole role)
{
    switch (role) {
    case MessageRole::DelaysStart:
        return {Severity::Fatal, "not-ready"};
    case MessageRole::EndedRun:
        return {Severity::Fatal, "stopped"};
    case MessageRole::TookDirOffline:
        return {Severity::Offline, "dir-offline"};
    case MessageRole::EndedEarlierRun:
        return {Severity::Degraded, "restarted"};
    default:
        return {Severity::Fatal};
    }
}

LoggedKind kindOfLoggedError(const LogMatch& match)
{
    const Impact impact = match.last.event == RunEvent::CleanerFailed ? Impact::Compaction : match.message->impact;
    const bool quiet = !match.persists && impact != Impact::Loss &&
                       (match.message->runEffect == RunEffect::Transient ||
                        (match.last.level == LogLevel::Info && !match.last.text.empty()));
    if (match.role == MessageRole::Past || impact == Impact::Note || quiet || isUnknownWarning(match)) {
        return {Severity::Info, "note"};
    }
    switch (impact) {
    case Impact::Loss:
        return {Severity::Loss, "loss"};
    case Impact::Unavailable:
        return {Severity::Degraded, "unavailable"};
    case Impact::Writes:
        return {Severity::Degraded, match.last.values.place.dir.starts_with(kOffsetsTopic) ? "group-writes" : "writes"};
    case Impact::Reads:
        return {Severity::Wrong, "reads"};
    case Impact::Replication:
        return {Severity::Degraded, "replication"};
    case Impact::Compaction:
        return {Severity::Degraded, "compaction"};
    default:
        return {Severity::Degraded};
    }
}

/// The variant that ranks a note. An answer about data files has room for only a few of them.
const char* kindOfNote(const LogMatch& match)
{
    const LogMessage& message = *match.message;
    if (message.impact == Impact::Note) {
        if (message.findings.empty()) {
            return "routine";
        }
        return match.role == MessageRole::Past ? "past" : "note";
    }
    if (match.role == MessageRole::Past) {
        return message.impact == Impact::Startup || leavesCauseOpen(message.impact) ? "routine" : "past";
    }
    const bool ofClients = message.impact == Impact::Problem || message.impact == Impact::Wrapper;
    return message.runEffect == RunEffect::Transient && !ofClients ? "note" : "symptom";
}

/// Damage that a repair of the files removes can produce this message.
bool isRepairable(const LogMessage& message)
{
    // Its finding names no repair, but seglens resume and undo remove the cause like one.
    if (&message == &logMessage("unfinished-repair")) {
        return true;
    }
    return std::ranges::any_of(allChecks(), [&](const CheckInfo& check) {
        const RepairVerb verb = checkRow(check.id).text.fix.verb;
        return verb != RepairVerb::None && verb != RepairVerb::Propose && isAmong(check.id, message.findings);
    });
}

/// A repair of the files does not end a failure that has its cause elsewhere, such as a port in use.
bool mayBeEndedByRepair(const LogMatch& match)
{
    const bool namesPartition = std::ranges::count(match.places, "", &LogPlace::dir) < std::ssize(match.places);
    return !failedLastRun(match.role) || namesPartition || isCatchAll(match.message->impact) ||
           isRepairable(*match.message);
}

/// The number in a line about a deletion: its limit, its offset or how much it removed. No such line has two.
std::optional<std::int64_t> valueOfDeletion(const LogNumbers& numbers)
{
    for (const Quantity quantity : {Quantity::RetentionMs, Quantity::RetentionBytes, Quantity::LogStartOffset,
                                    Quantity::TruncatedTo, Quantity::Count}) {
        if (const std::optional<std::int64_t> value = numbers.find(quantity)) {
            return value;
        }
    }
    return std::nullopt;
}

/// Whether the line names the place of the finding, as far as both have one.
bool namesPlaceOf(const LogMatch& match, const Finding& finding)
{
    // The log cleaner serves all topics.
    if (match.places.empty() || (match.last.event == RunEvent::CleanerFailed && finding.has(Trait::Topic))) {
        return true;
    }

    // A setting holds for a whole topic.
    const auto scope = [&](std::string_view name) {
        return finding.has(Trait::Topic) ? name.substr(0, name.rfind('-')) : name;
    };
    const std::string& path = finding.partition();
    const std::string_view dir = std::string_view(path).substr(path.rfind('/') + 1);
    return std::ranges::any_of(match.places, [&](const LogPlace& place) {
        return (place.dir.empty() || dir.empty() || scope(place.dir) == scope(dir)) &&
               (!place.segment || !finding.segment || place.segment == finding.segment);
    });
}

/// Whether healthy brokers log this too. `failed`: the broker's log ends with a failure.
bool isRoutineLine(const LogMatch& match, bool failed)
{
    if (match.message->runEffect == RunEffect::Transient) {
        return match.role == MessageRole::Past || (failed && !match.persists);
    }
    const Impact impact = match.message->impact;
    return match.last.level == LogLevel::Info &&
           (impact == Impact::Note || (impact == Impact::Startup && !match.persists));
}

/// The advice for corrupt bytes is a guess until they have been read, so the request for them takes its place.
bool waitsForFiles(const JudgedLine& line)
{
    return !line.outcome.unsent.empty() && endOfMessage(*line.logged.match.message) == EndedBy::SoundBytes;
}

/// Endless work has no line that is wrong by itself, so its conclusion takes the place of a quote.
Text briefProofOf(const LogMatch& match)
{
    const Text line = sentenceOf(match.last);
    if (match.last.event == RunEvent::CleanerFailed || match.message == &logMessage("uncleanable-partition")) {
        return sentencesAsOneText({sentence(TR("The log cleaner has failed.")), line});
    }
    return match.message == &kCleanerRepeats ? sentencesAsOneText({match.conclusion, line}) : line;
}

/// `names` is not empty.
Text evidenceFilesPhrase(const std::vector<std::string>& names)
{
    if (names.size() > 2) {
        return sentence(TR("%1 server log and settings files"), {arg::count(std::ssize(names))});
    }
    const auto named = [](const std::string& name) {
        return name == kPastedSource ? arg::text(sentence(TR("the pasted text"))) : arg::path(name);
    };
    if (names.size() == 2) {
        return sentence(TR("%1 and %2"), {named(names[0]), named(names[1])});
    }
    return sentence(TR("%1"), {named(names[0])});
}

/// Throughout, a null `broker` stands for one whose data files are not in the case.
class EvidenceCheck {
public:
    EvidenceCheck(const Case& subject, std::span<const Finding> ofFiles, const Coverage& coverage)
        : case_(subject)
        , evidence_(subject.evidence())
        , ofFiles_(ofFiles)
        , coverage_(coverage)
        , judge_(subject, ofFiles, coverage)
        , complete_(coverage.isComplete() && coverage.otherPartitions == 0)
        , isOnlyBroker_(subject.brokers().size() == 1)
    {
    }

    EvidenceChecked run() &&
    {
        for (const Broker& broker : case_.brokers()) {
            if (broker.inView) {
                checkVoters(broker);
                checkSettings(broker);
                checkOffsetsReplicas(broker);
            }
        }
        checkSettingsFiles();
        std::ranges::move(checkHosts(case_, ofFiles_), std::back_inserter(found_));
        std::ranges::move(checkCluster(case_), std::back_inserter(found_));

        for (const LogStory& story : evidence_.stories) {
            const auto owner = std::ranges::find_if(case_.brokers(), [&](const Broker& broker) {
                return evidence_.storyOf(broker.nodeId, isOnlyBroker_) == &story && !isUnusedLogDir(case_, broker);
            });
            const Broker* const broker = owner == case_.brokers().end() ? nullptr : &*owner;
            if (broker == nullptr || broker->inView) {
                reportStory(story, broker);
            }
        }
        explainIndexZeros();
        return {.findings = std::move(found_), .lines = std::move(lines_)};
    }

private:
    /// The broker's first log dir in view, or else the first of the case.
    std::size_t logDirOf(const Broker* broker) const
    {
        if (broker != nullptr) {
            for (const std::size_t i : broker->logDirs) {
                if (!case_.logDirs()[i].views.empty()) {
                    return i;
                }
            }
        }
        return case_.indexOf();
    }

    /// The likeliest to be full, if the line names none.
    std::size_t largestLogDirOf(const Broker& broker) const
    {
        const auto bytesOf = [this](std::size_t i) {
            const CaseLogDir& logDir = case_.logDirs()[i];
            std::uint64_t bytes = 0;
            for (const std::string& dir : userPartitionsIn(*logDir.directory)) {
                bytes += logBytesFrom(*logDir.directory, dir, Offset{0});
            }
            return std::pair(logDir.isInView(), bytes);
        };
        return broker.inView && broker.logDirs.size() > 1 ? std::ranges::max(broker.logDirs, {}, bytesOf)
                                                          : logDirOf(&broker);
    }

    void report(FindingDraft finding, std::size_t logDir)
    {
        finding.logDir = static_cast<std::uint32_t>(logDir);
        found_.push_back(std::move(finding).finish());
    }

    /// A static quorum, whose voters have no directory IDs, elects no leader without controller.quorum.voters.
    void checkVoters(const Broker& broker)
    {
        if (broker.running || broker.cluster == nullptr || !broker.nodeId ||
            !broker.cluster->quorum.voters.contains(*broker.nodeId) || hasDynamicQuorum(*broker.cluster)) {
            return;
        }

        // The server log decides. Only without one does the settings file.
        const LogStory* const story = evidence_.storyOf(broker.nodeId, isOnlyBroker_);
        const SettingsFile* const file = evidence_.propertiesOf(broker.nodeId, isOnlyBroker_);
        const auto isSet = [&](const char* name) {
            return file != nullptr && file->properties.contains(name) && !file->properties.at(name).empty();
        };
        const bool configured = isSet("controller.quorum.bootstrap.servers") && !isSet("controller.quorum.voters");
        const bool logged = story != nullptr && !story->matches.empty() && story->matches[0].message == &kVotersMissing;
        if (story != nullptr ? !logged : !configured) {
            return;
        }

        std::vector<std::string> voters;
        for (const auto& [node, directoryId] : broker.cluster->quorum.voters) {
            voters.push_back(fmt::format("{}@HOST:PORT", node));
        }
        FindingDraft finding("quorum-voters-missing", Severity::Fatal);
        finding.fact("source", escapeName(configured ? file->source : story->matches[0].last.source))
            .fact("voters", fmt::format("{}", fmt::join(voters, ",")));
        if (!logged) {
            finding.variant("no-log");
        }
        report(std::move(finding), logDirOf(&broker));
    }

    /// Brokers with the same settings share their findings.
    void takeSettings(std::vector<Finding> findings, const Broker* broker)
    {
        for (Finding& finding : findings) {
            if (std::ranges::count(found_, finding.sentence, &Finding::sentence) == 0) {
                finding.logDir = static_cast<std::uint32_t>(logDirOf(broker));
                found_.push_back(std::move(finding));
            }
        }
    }

    void checkSettings(const Broker& broker)
    {
        const LogStory* const story = evidence_.storyOf(broker.nodeId, isOnlyBroker_);
        const SettingsFile* const file = evidence_.propertiesOf(broker.nodeId, isOnlyBroker_);
        if (!evidence_.empty()) { // first, since the setting of a topic wins
            takeSettings(checkTopicSettings(broker, story), &broker);
        }
        takeSettings(checkBrokerSettings(story, file, case_.hasData()), &broker);
        if (case_.hasData() || story != nullptr || file != nullptr) {
            return;
        }

        // The case is a bundle with the logs of several brokers, and no data.
        for (const LogStory& each : evidence_.stories) {
            const SettingsFile* const ownFile = evidence_.propertiesOf(each.nodeId, /*alone=*/false);
            takeSettings(checkBrokerSettings(&each, ownFile, /*hasData=*/false), nullptr);
        }
    }

    /// A file that belongs to no broker or log here is still reviewed if it was given, or is one broker's of a bundle.
    void checkSettingsFiles()
    {
        for (const SettingsFile& file : evidence_.settings) {
            const auto owner = std::ranges::find(case_.brokers(), &file, [this](const Broker& broker) {
                return evidence_.propertiesOf(broker.nodeId, isOnlyBroker_);
            });
            const Broker* const broker = owner == case_.brokers().end() ? nullptr : &*owner;
            if (file.describesCluster || (broker != nullptr && !broker->inView)) {
                continue;
            }
            takeSettings(checkInvalidSettings(file), broker);

            const bool ofBundle = !case_.hasData() && evidence_.propertiesOf(file.nodeId, /*alone=*/false) == &file;
            const bool hasStory = !case_.hasData() && evidence_.storyOf(file.nodeId, /*alone=*/false) != nullptr;
            if (broker == nullptr && !hasStory && (file.named || (ofBundle && evidence_.stories.empty()))) {
                takeSettings(checkBrokerSettings(nullptr, &file, case_.hasData()), nullptr);
            }
        }
    }

    /// __consumer_offsets cannot be created with more replicas than there are brokers. This is reported once, and is a
    /// problem only if a log shows that a group has tried.
    void checkOffsetsReplicas(const Broker& broker)
    {
        constexpr const char* kId = "setting-offsets-replicas";
        constexpr const char* kFactor = "offsets.topic.replication.factor";
        const LogStory* const story = evidence_.storyOf(broker.nodeId, isOnlyBroker_);
        if (broker.cluster == nullptr || broker.cluster->topicNamed(std::string(kOffsetsTopic)) != nullptr ||
            std::ranges::count(found_, kId, &Finding::id) > 0) {
            return;
        }

        const bool printed = story != nullptr && story->printed.contains(kFactor);
        const std::int64_t replicas = printed ? settingNumber(story->printed.at(kFactor)).value_or(0)
                                              : givenNumber(broker.settings, {kFactor}).value_or(0);
        const std::int64_t brokers = std::ssize(broker.cluster->quorum.brokers);
        if (brokers == 0 || replicas <= brokers) {
            return;
        }

        const bool tried = story != nullptr && std::ranges::any_of(story->matches, [](const LogMatch& match) {
                               return isAmong(kId, match.message->findings);
                           });
        FindingDraft finding(kId, tried ? Severity::Degraded : Severity::Info);
        finding.fact("replicas", replicas).fact("brokers", brokers);
        report(std::move(finding), logDirOf(&broker));
    }

    /// The worst finding of a kind that produces this message, in a place that it names, or that is about the same
    /// event. Null if there is none.
    const Finding* counterpartOf(const LoggedLine& line) const
    {
        const LogMatch& match = line.match;
        const Broker* const broker = line.broker;
        const LogMessage& message = *match.message;

        // Followers and consumers report the damage of their leader. A finding with the fact "needed" is about the
        // state of the whole cluster (cluster_check.cpp).
        const bool ofPeer = !match.last.values.place.dir.empty() &&
                            (message.impact == Impact::Reads || message.impact == Impact::Replication);
        // A pasted line that names no node can be from any broker.
        const bool ofAnyBroker = match.pasted && broker == nullptr && !line.story->nodeId && case_.hasData();
        const auto concernsAuthor = [&](const Finding& finding) {
            // The files of another broker go by the ID of that one.
            const bool isOnItsHost = line.story->nodeId && configuredNodeOf(finding) == line.story->nodeId;
            return ofPeer || ofAnyBroker || isOnItsHost || finding.evidence.find("needed") ||
                   &case_.brokerOf(finding.logDir) == broker;
        };

        // Each log dir has a largest topic, and only that of the full one explains the line.
        const auto isOfOtherDisk = [&](const Finding& finding) {
            return isAmong(finding.id, kLargestTopic) &&
                   logDirOfLine(line, case_).value_or(finding.logDir) != finding.logDir;
        };

        const LogPlace& quoted = match.last.values.place;
        const auto producesLine = [&](const Finding& finding) {
            return !message.findings.empty() && isAmong(finding.id, message.findings) && concernsAuthor(finding) &&
                   namesPlaceOf(match, finding) && !isOfOtherDisk(finding) && !namesOtherCheckpoint(quoted, finding);
        };

        const Finding* worst = nullptr;
        for (const std::span<const Finding> list : {ofFiles_, std::span<const Finding>(found_)}) {
            for (const Finding& finding : list) {
                const bool isWorse = worst == nullptr || isWorseThan(finding.severity, worst->severity);
                const bool isNearer = !isWorse && finding.severity == worst->severity && namesFileOf(quoted, finding) &&
                                      !namesFileOf(quoted, *worst);
                if ((isWorse || isNearer) &&
                    (producesLine(finding) || (isProblem(finding) && areOfSameEvent(line, finding, case_)))) {
                    worst = &finding;
                }
            }
        }
        return worst;
    }

    /// A case can have a broker twice, as the collector's small files and as a whole copy. The line belongs to the one
    /// that shows its problem, or else both would report the event.
    LoggedLine withCopyThatConfirms(const LoggedLine& line) const
    {
        const auto isConfirmed = [this](const LoggedLine& each) {
            const Finding* const counterpart = counterpartOf(each);
            return counterpart != nullptr && isProblem(*counterpart);
        };
        for (const Broker& other : case_.brokers()) {
            if (line.broker == nullptr || !other.inView || !areCopiesOfOneNode(*line.broker, other)) {
                continue;
            }
            LoggedLine ofCopy = line;
            ofCopy.broker = &other;
            if (isConfirmed(ofCopy) && !isConfirmed(line)) {
                return ofCopy;
            }
        }
        return line;
    }

    bool isIntact(const Broker* broker) const
    {
        return broker != nullptr && complete_ && !case_.logDirs()[broker->logDirs.front()].isUnused() &&
               showBrokerIntact(ofFiles_, case_, *broker);
    }

    bool isIntactFor(const LogMessage& message, const Broker* broker) const
    {
        return isIntact(broker) && !mayBeOfUnreadCrc(message, coverage_);
    }

    /// The log ends with a failure that these files would show and no longer do, so it was repaired since.
    bool isRepaired(const LoggedLine& line) const
    {
        const LogMatch& match = line.match;
        const Broker* const broker = line.broker;
        const LogMessage& message = *match.message;
        // A copy has other owners and another disk than the files that the broker failed on.
        const auto isNamed = [&](std::size_t logDir) {
            const std::optional<std::string> path = case_.logDirs()[logDir].directory->diskPath();
            return path && (match.last.text + match.last.cause).find(*path) != std::string::npos;
        };
        const bool isAboutFiles =
            (message.impact == Impact::Problem || message.impact == Impact::Note) && isRepairable(message);
        const bool areAllFilesSound = isIntact(broker) && std::ranges::any_of(broker->logDirs, isNamed);
        return isAboutFiles && (areAllFilesSound || wouldCauseShow(line, case_, coverage_)) &&
               absentPartitionSentence(line, case_).empty();
    }

    Text whatTheFilesAdd(const LoggedLine& line, const Finding* counterpart) const
    {
        const LogMatch& match = line.match;
        if (counterpart != nullptr) {
            const bool isNoProof = counterpart->inferred || counterpart->harmless ||
                                   (!isProblem(*counterpart) && counterpart->has(Trait::Topic));
            return isNoProof ? counterpart->sentence : sentence(TR("The data files confirm this."));
        }
        if (!isIntactFor(*match.message, line.broker) || match.message->impact == Impact::Writes ||
            match.message->impact == Impact::Loss || match.message->runEffect == RunEffect::Transient) {
            return {};
        }
        if (Text absent = absentPartitionSentence(line, case_); !absent.empty()) {
            return absent;
        }
        if (isRepairable(*match.message)) {
            return sentence(TR("The log directories show no damage that could cause this."));
        }
        return failedLastRun(match.role) ? sentence(TR("The files are not corrupt.")) : Text();
    }

    /// Whether "the broker" would be ambiguous for the author of this log.
    bool isOneOfSeveral(const LogStory& story) const
    {
        return story.nodeId && (!isOnlyBroker_ || evidence_.stories.size() > 1 ||
                                evidence_.storyOf(case_.brokers().front().nodeId, /*alone=*/true) != &story);
    }

    Text authorOf(const LogStory& story, const LogQuote& quote) const
    {
        if (quote.ofZooKeeper && case_.hasData()) {
            return sentence(TR("ZooKeeper"));
        }
        if (isOneOfSeveral(story)) {
            return sentence(TR("Broker %1"), {arg::number(*story.nodeId)});
        }
        if (!story.container.empty()) {
            return sentence(TR("Container %1"), {arg::path(story.container)});
        }
        return sentence(TR("The broker"));
    }

    /// How far the partitions had come that were recreated empty. 0 if the match does not have them all.
    static std::int64_t offsetsOfLostLogs(const LogMatch& match)
    {
        std::int64_t total = 0;
        for (const LogQuote& quote : match.byPartition) {
            total += std::min(quote.values.lostLog ? quote.values.lostLog->endOffset.value : 0, INT64_MAX - total);
        }
        return match.morePlaces ? 0 : total;
    }

    FindingDraft draftOf(const char* id, LoggedKind kind, const LogStory& story, const LogMatch& match,
                         const LogQuote& quote, const Text& otherFix = {}) const
    {
        const LogMessage& message = *match.message;
        std::vector<std::string> dirs;
        std::ranges::transform(match.places, std::back_inserter(dirs), &LogPlace::dir);
        const Text named = partitionsPhrase(std::move(dirs), /*more=*/false);
        const Text where = named.empty() ? sentence(TR("some partitions")) : named;

        FindingDraft finding(id, kind.severity);
        if (kind.variant != nullptr) {
            finding.variant(kind.variant);
        } else if (kind.severity == Severity::Degraded && (isOneOfSeveral(story) || !story.container.empty())) {
            finding.variant("of-broker");
        }
        finding.fact("message", std::string(message.id))
            .fact("source", escapeName(quote.source))
            .fact("line", quote.at.lineInFile())
            .fact("occurrences", match.count)
            .phrase("broker", authorOf(story, quote))
            .phrase("where", where)
            .phrase("problem", sentence(message.title))
            .phrase("meaning", sentence(message.meaning))
            .phrase("fix", otherFix.empty() ? sentence(message.fix) : otherFix);

        const bool isLoss = kind.variant != nullptr && kind.variant == std::string_view("loss");
        if (const std::int64_t lost = isLoss ? offsetsOfLostLogs(match) : 0; lost > 0) {
            finding.variant("loss-of-logs").fact("lostOffsets", lost);
        }
        return finding;
    }

    /// Makes one note for each limit or offset by which records were deleted, since topics have their own.
    void reportDeletions(const LogStory& story, const LogMatch& match, const Broker* broker)
    {
        std::map<std::optional<std::int64_t>, std::vector<const LogQuote*>> byValue;
        for (const LogQuote& quote : match.byPartition) {
            if (quote.values.place.dir != kClusterMetadataDir) { // it drops what is uncommitted or in a snapshot
                byValue[valueOfDeletion(quote.values.numbers)].push_back(&quote);
            }
        }

        for (const auto& [value, quotes] : byValue) {
            std::vector<std::string> dirs;
            std::ranges::transform(quotes, std::back_inserter(dirs),
                                   [](const LogQuote* quote) { return quote->values.place.dir; });
            LogQuote last = **std::ranges::max_element(quotes, {}, [](const LogQuote* quote) { return quote->at; });
            last.text.clear();
            const Text where = partitionsPhrase(std::move(dirs), match.morePlaces);
            FindingDraft finding = draftOf("logged-deletion", {Severity::Info}, story, match, last);
            finding.phrase("proof",
                           sentencesAsOneText({where.empty() ? where : sentence(TR("It affected %1."), {where}),
                                               detailOf(match, last), sentenceOf(last)}));
            report(std::move(finding), logDirOf(broker));
        }
    }

    /// Null if the fix of the message still holds. `history`: it is only a note, and the files do not confirm it.
    const char* fixInsteadOf(const JudgedLine& line, bool history) const
    {
        const LogMatch& match = line.logged.match;
        const Broker* const broker = line.logged.broker;
        if (const char* const withoutRescue = judge_.fixWithoutExpiredStep(line.logged)) {
            return withoutRescue;
        }
        if (waitsForFiles(line)) {
            return TR("Get the files that this error is about, and check again with them. Do not delete "
                      "or change any file before that.");
        }
        if (history && isAboutFormerLogDirs(line.logged, case_)) {
            return TR("log.dirs has been changed since.");
        }
        if (history && wasDirectoryMovedOut(line.logged, case_)) {
            return TR("The directory that stopped the startup is no longer in the log directory.");
        }
        if (history && hasRoomAgain(match, broker, case_)) {
            return TR("The disk has free space and free inodes again.");
        }
        const bool needsNoRepair =
            line.outcome.state == LineOutcome::State::Over || isIntact(broker) || isRepaired(line.logged);
        const bool isRepairOutdated = history && needsNoRepair && isRepairable(*match.message) &&
                                      match.message->fix != std::string_view(kFixRescue);
        if (isRepairOutdated || (history && match.message == &kCoordinatorLoops) ||
            (history && (isTopicIdSettled(line.logged, case_) || isCuredByUpgrade(line.logged)))) {
            return TR("No repair is needed. If the broker logs this again, rerun the check with the new server log.");
        }
        return nullptr;
    }

    /// Whether the cause of the message has gone since it was logged.
    bool isOutdated(const LoggedLine& line, const Finding* counterpart, bool confirmed) const
    {
        const LogMatch& match = line.match;
        const Broker* const broker = line.broker;
        if (keptBrokerDown(match.role) && counterpart == nullptr && broker != nullptr &&
            (isRepaired(line) || wasDirectoryMovedOut(line, case_))) {
            return true;
        }
        const bool hadRepair = mayBeEndedByRepair(match) && precedesRepair(match, broker, case_) &&
                               fixForDottedDeleteDir(line, case_).empty();
        return !confirmed && (hadRepair || hasRoomAgain(match, broker, case_) || isAboutFormerLogDirs(line, case_) ||
                              isTopicIdSettled(line, case_) || isCuredByUpgrade(line));
    }

    /// A finding about the files has the exact steps, so it leads. The log line does if it shows something worse, or if
    /// it proves what that finding only infers and has no command for.
    static bool leadsOverLogLine(const Finding& counterpart, Severity ofLine)
    {
        if (ofLine == Severity::Info) {
            return true;
        }
        const bool hasCommand = counterpart.evidence.find("command") || counterpart.has(Trait::ForeignTopicId);
        return (!counterpart.inferred || hasCommand) &&
               isAtLeast(counterpart.severity, milderOf(ofLine, Severity::Loss));
    }

    Text proofOfError(const LoggedLine& line, const Finding* counterpart, bool failure) const
    {
        const LogMatch& match = line.match;
        const Text repeats = match.count > 1 && !failure
                                 ? sentence(TR("This message was logged %1 times."), {arg::count(match.count)})
                                 : Text();
        return sentencesAsOneText(
            {detailOf(match, match.last), sentenceOf(match.last), repeats, whatTheFilesAdd(line, counterpart)});
    }

    /// A reader's error does not say that bytes are corrupt, so sound files alone do not end it. They do once a repair
    /// has removed corrupt bytes from its partition.
    LineOutcome outcomeAfterRemoval(const LoggedLine& line, const Text& removed) const
    {
        LogMessage ofCorruptBytes = *line.match.message;
        ofCorruptBytes.endedBy = EndedBy::SoundBytes;
        LoggedLine asCorruption = line;
        asCorruption.match.message = &ofCorruptBytes;

        LineOutcome outcome = judge_.outcomeOf(asCorruption);
        if (!outcome.isOver()) {
            return judge_.outcomeOf(line);
        }
        outcome.state = LineOutcome::State::OverWithLoss;
        outcome.reasons.push_back(removed);
        return outcome;
    }

    LineOutcome outcomeInCase(const LoggedLine& line) const
    {
        if (std::optional<LineOutcome> purged = outcomeOfPurgedOffset(line, case_)) {
            return std::move(*purged);
        }

        const LogMessage& message = *line.match.message;
        const EndedBy end = endOfMessage(message);
        const bool mayBeOfRemovedBytes = message.findings.traits.hasAny(Trait::CorruptLog) &&
                                         (end == EndedBy::SoundBytes || end == EndedBy::Nothing);
        const Text removed = mayBeOfRemovedBytes ? removedByRepairSentence(line, case_) : Text();
        if (!removed.empty() && precedesRepair(line.match, line.broker, case_)) {
            return outcomeAfterRemoval(line, removed);
        }
        return judge_.outcomeOf(line);
    }

    /// Returns the fix with what the files add to it. The text is empty if they add nothing.
    Text fixFromFiles(const LoggedLine& line) const
    {
        if (Text rescue = rescueOfEarlyDeletion(line, case_); !rescue.empty()) {
            return rescue;
        }
        if (Text moveOut = fixForDottedDeleteDir(line, case_); !moveOut.empty()) {
            return moveOut;
        }
        return fixWithStoredId(line.match, line.broker);
    }

    /// Works out what the line means in this case.
    JudgedLine judged(const LoggedLine& logged, const Finding* counterpart) const
    {
        JudgedLine line{.logged = logged};
        LogMatch& match = line.logged.match;
        const bool confirmed = counterpart != nullptr && isProblem(*counterpart);
        if (confirmed) {
            line.explainedBy = *counterpart;
        } else {
            match = heldAgainstFiles(heldAgainstCase(logged.match, *logged.story, case_), case_, logged.broker);
            line.outcome = outcomeInCase(line.logged);
        }
        line.predatesFix = isOutdated(line.logged, counterpart, confirmed);
        return line;
    }

    /// Reports the records that each partition has lost. Returns false if that is in doubt.
    bool reportTruncatedRecords(const LoggedLine& line)
    {
        const std::vector<TruncatedRecords> all =
            complete_ ? recordsLostByTruncation(line, case_) : std::vector<TruncatedRecords>();
        for (const TruncatedRecords& lost : all) {
            const LogMatch ofPartition{.message = line.match.message, .count = 1, .places = {lost.quote->values.place}};
            FindingDraft finding =
                draftOf("logged-error", {Severity::Loss, "truncated"}, *line.story, ofPartition, *lost.quote);
            finding.fact("firstTruncated", lost.offsets.from)
                .fact("lastTruncated", lost.offsets.to + -1)
                .phrase("proof", sentencesAsOneText(
                                     {sentenceOf(*lost.quote), sentence(TR("No replica has the truncated records."))}));
            finding.dir = lost.quote->values.place.dir;
            report(std::move(finding), lost.logDir);
        }
        return !all.empty();
    }

    void reportError(const JudgedLine& line, const Finding* counterpart)
    {
        const LogStory& story = *line.logged.story;
        const LogMatch& match = line.logged.match;
        const Broker* const broker = line.logged.broker;
        const bool confirmed = line.explainedBy.has_value();
        const bool outdated = line.predatesFix || line.outcome.endsAlarm;
        const bool failure = explainsFailure(match.role) && !outdated;
        LoggedKind kind{Severity::Info, "note"};
        if (!outdated) {
            kind = failure ? kindOfFailure(match.role) : kindOfLoggedError(match);
        }

        if (kind.severity == Severity::Loss && !confirmed && reportTruncatedRecords(line.logged)) {
            return;
        }

        const bool isHistory = !confirmed && (outdated || match.role == MessageRole::Past);
        const char* const otherFix = fixInsteadOf(line, isHistory);
        const Text fix = otherFix != nullptr ? sentence(otherFix) : fixFromFiles(line.logged);

        // A line that joins the incident of its counterpart is only a note with the quote.
        const bool joins = confirmed && leadsOverLogLine(*counterpart, kind.severity);
        const char* const id = failure && !joins ? "logged-failure" : "logged-error";
        FindingDraft finding = draftOf(id, joins ? LoggedKind{Severity::Info} : kind, story, match, match.last, fix);
        finding.phrase("proof", joins ? briefProofOf(match) : proofOfError(line.logged, counterpart, failure));
        if (confirmed) {
            finding.fact("confirmedBy", counterpart->id);
        }
        if (confirmed && namesFileOf(match.last.values.place, *counterpart)) {
            finding.fact("confirmedIn", escapeName(joinPath(lastName(counterpart->dir), lastName(counterpart->file))));
        }

        if (counterpart == nullptr && isIntactFor(*match.message, broker) && kind.severity != Severity::Info &&
            match.message->impact != Impact::Writes && isRepairable(*match.message) &&
            absentPartitionSentence(line.logged, case_).empty()) {
            finding.inferred = true;
            if (failure && !broker->wasRunning()) {
                finding.variant("not-in-files");
            }
        }
        if (failure && waitsForFiles(line)) {
            finding.variant("not-sent");
        }
        if (finding.severity == Severity::Info && !joins && (case_.hasData() || outdated)) {
            finding.variant(outdated ? "past" : kindOfNote(match));
        }
        if (finding.severity == Severity::Info && line.outcome.isUnendedRead && !line.predatesFix) {
            finding.variant("unended-read");
        }
        if (match.message == &kUnknownError) {
            finding.cause = {};
        }

        const bool isFullDisk = broker != nullptr && std::string_view(match.message->id) == "disk-full";
        const std::size_t ownLogDir =
            logDirOfLine(line.logged, case_).value_or(isFullDisk ? largestLogDirOf(*broker) : logDirOf(broker));
        report(std::move(finding), confirmed ? counterpart->logDir : ownLogDir);
        if (isFullDisk) {
            reportUnlimitedTopics(ownLogDir);
        }
    }

    /// A limit by the present size would delete the records that a repair is yet to bring back.
    void reportUnlimitedTopics(std::size_t logDir)
    {
        const auto lacksRecords = [](const Finding& each) {
            return isProblem(each) && each.has(Trait::MissingRecords | Trait::Replicas);
        };
        const auto isReported = [](const Finding& each) { return isAmong(each.id, kPreventsRepeat); };
        if (std::ranges::any_of(ofFiles_, lacksRecords) || std::ranges::any_of(found_, isReported) || !complete_) {
            return;
        }
        if (std::optional<Finding> finding = checkUnlimitedTopics(case_, logDir)) {
            found_.push_back(std::move(*finding));
        }
    }

    /// Reports the line as the cause of each repeat of offsets that it has left. Returns whether there is any.
    bool reportFailedIndexWrites(const LoggedLine& line)
    {
        const LogMatch& match = line.match;
        const std::size_t before = found_.size();
        for (const Finding& repeat : ofFiles_) {
            if (!isLeftByFailedIndexWrite(repeat, line, case_)) {
                continue;
            }
            FindingDraft finding =
                draftOf("logged-index-write-failed", {Severity::Info}, *line.story, match, match.last);
            finding.phrase("proof", sentenceOf(match.last)).phrase("damage", repeat.sentence);
            finding.severity = repeat.severity;
            finding.inferred = false; // only the state of the disk is left to confirm
            finding.dir = lastName(repeat.dir);
            finding.segment = repeat.segment;
            if (isAtLeast(repeat.severity, Severity::Offline)) {
                finding.variant("stops-startup");
            } else if (match.last.at < line.story->lastGoodStart) {
                finding.variant("restarted");
            }
            report(std::move(finding), repeat.logDir);
        }
        return found_.size() > before;
    }

    void reportStory(const LogStory& story, const Broker* broker)
    {
        const bool failed = !story.matches.empty() && explainsFailure(story.matches.front().role);
        for (const LogMatch& match : story.matches) {
            const Impact impact = match.message->impact;
            const bool routine = isRoutineLine(match, failed);

            // Without data or a failure, the user asks about the lines of an excerpt, or about a signal to the broker.
            const bool asked =
                !case_.hasData() && !failed &&
                (story.excerpt || (match.role == MessageRole::Current && match.last.event == RunEvent::Signal));

            // A line such as "Error while loading log dir" only repeats a failure whose cause has its own finding.
            const bool onlyEcho = failed && leavesCauseOpen(impact) &&
                                  (match.role == MessageRole::Past || match.message == &kKilledInStartup);
            const bool isWorthNote = asked || !(routine || onlyEcho || isUnknownWarning(match));
            const bool isError = impact != Impact::Deletion && (explainsFailure(match.role) || isWorthNote);
            if (impact == Impact::Deletion) {
                reportDeletions(story, match, broker);
            }
            if (!isError && !match.pasted) {
                continue;
            }

            // A pasted line gets an answer in any case, but no finding that the whole log would not have.
            const LoggedLine logged = withCopyThatConfirms({.story = &story, .broker = broker, .match = match});
            const Finding* const counterpart = counterpartOf(logged);
            lines_.push_back(judged(logged, counterpart));
            if (isError && !reportFailedIndexWrites(logged)) {
                reportError(lines_.back(), counterpart);
            }
        }
    }

    /// Kafka up to 2.2 logs "Corrupt index found" for the preallocated zeros of an index, which is harmless. The note
    /// comes once for each broker that may be that old.
    void explainIndexZeros()
    {
        std::set<const Broker*> told;
        for (const Finding& each : ofFiles_) {
            if (!each.harmless || !each.has(Trait::Preallocated) || !each.has(Trait::OffsetIndex)) {
                continue;
            }
            const Broker& broker = case_.brokerOf(each.logDir);
            const bool exact = broker.settings.releaseSource != SettingSource::ClusterMetadata;
            if (!broker.running && broker.settings.release < Release{2, exact ? 3 : 4, 0, 0} &&
                told.insert(&broker).second) {
                FindingDraft finding("logged-index-zeros", Severity::Info);
                if (const LogStory* const story = evidence_.storyOf(broker.nodeId, isOnlyBroker_);
                    story != nullptr && std::ranges::none_of(story->matches, [&](const LogMatch& match) {
                        return isAmong(each.id, match.message->findings);
                    })) {
                    finding.variant("not-logged");
                }
                finding.dir = each.dir.substr(each.dir.rfind('/') + 1);
                finding.file = each.file;
                finding.segment = each.segment;
                report(std::move(finding), each.logDir);
            }
        }
    }

    const Case& case_;
    const CaseEvidence& evidence_;
    std::span<const Finding> ofFiles_;
    const Coverage& coverage_;
    LineJudge judge_;
    bool complete_;
    bool isOnlyBroker_;
    std::vector<Finding> found_;
    std::vector<JudgedLine> lines_;
};

} // namespace

EvidenceChecked checkEvidence(const Case& subject, std::span<const Finding> ofFiles, const Coverage& coverage)
{
    return subject.logDirs().empty() ? EvidenceChecked() : EvidenceCheck(subject, ofFiles, coverage).run();
}

Text evidenceSummary(const Case& subject)
{
    const CaseEvidence& evidence = subject.evidence();
    std::vector<std::string> names;
    std::ranges::transform(evidence.logs, std::back_inserter(names), &LogDigest::source);
    std::ranges::transform(evidence.settings, std::back_inserter(names), &SettingsFile::source);
    if (names.empty()) {
        return {};
    }
    const TextArg size = arg::fileSize(evidence.bytes);
    const Text files = evidenceFilesPhrase(names);
    if (subject.hasData()) {
        return sentence(TR("Also read %1 (%2)."), {files, size});
    }
    const Settings& settings = subject.brokers().front().settings;
    return sentence(settings.releaseSource == SettingSource::BrokerFile ? TR("Read %1 (%2) from Kafka %3.")
                                                                        : TR("Read %1 (%2)."),
                    {files, size, arg::name(releaseText(settings.release))});
}

Step collectionStep(const Case& subject)
{
    const CaseEvidence& evidence = subject.evidence();
    std::vector<const std::map<std::string, std::string>*> sources;
    std::ranges::transform(evidence.stories, std::back_inserter(sources),
                           [](const LogStory& each) { return &each.printed; });
    std::ranges::transform(evidence.settings, std::back_inserter(sources),
                           [](const SettingsFile& each) { return &each.properties; });
    std::vector<std::string> logDirs;
    for (const auto* const settings : sources) {
        if (logDirs.empty()) {
            logDirs = configuredDirsIn(*settings);
        }
    }
    const Text text = sentence(
        TR("To check the data files too, run seglens-collect on each broker, or this and then seglens report --from:"));
    return Step(
        withCommand({.advice = text}, Command("seglens check %1 --jsonl > \"$(hostname).jsonl\"",
                                              {logDirs.empty() ? word::path("LOG_DIR") : word::paths(logDirs)})));
}

} // namespace core
