// A missing partition dir is either lost, or was only left out when the files were copied, and the files rarely prove
// which. So each absent replica gets one of three answers:
//   - nothing, if its broker may not have created it yet,
//   - a loss (replica-absent), if no broker in the case has the partition, and either its disk was replaced or it is
//     missing from a stopped broker although it had records. In a copy, it must be one of a few.
//     It is also one if its broker has failed on a missing file in it.
//     And it is one if the replica can be elected, and the file list of another broker shows records,
//   - otherwise a question (replica-not-here), which asks for the fact that would decide. Many partitions can be left
//     out of a copy, so all that raise the same question share one finding.
// The question is left out if the user asked only about some partitions, if a -stray directory has the records, or if
// questionAbout() has nothing to ask.
//
// Absence::Kind says how sure it is that the replica should be in the given files:
//   WithItsDisk    its log dir was replaced by a newly formatted one
//   Assigned       the partition is assigned to this broker, and the replica belongs in a given log dir
//   Elsewhere      it may be in a log dir of this broker that was not given
//   Checkpointed   only the checkpoints name it, so it may have been deleted or moved on purpose
//   Lingering      likewise, and there are signs that the broker has removed it itself
// Without such a failure, only the first two can be a loss. Of a broker's AbsentReplicas, `all` has every kind and
// `logDirs` all but Elsewhere. Absence::others are the other brokers to which the partition is assigned.
//
// The texts of the variants are in core/diagnosis/catalogue/replica_rows.cpp. Variants add up: each replaces only the
// texts that it has, and the last one wins where they overlap.

#include "core/diagnosis/replicas/absence_findings.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/case/configured_path.h"
#include "core/case/listed_files.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replica_states/elections.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/stray_records.h"

namespace core {

namespace {

class AbsenceReport {
public:
    AbsenceReport(const Case& openedCase, const ListedCluster& cluster, const std::set<ReplicaKey>& alreadyReported,
                  const RootSink& sink)
        : case_(openedCase)
        , cluster_(cluster)
        , alreadyReported_(alreadyReported)
        , sink_(sink)
    {
    }

    void run()
    {
        for (const Broker* const broker : cluster_.brokers) {
            judgeAbsencesOf(*broker);
        }
        for (const auto& [variant, question] : questionsByVariant_) {
            reportQuestion(variant, question);
        }
    }

private:
    using Kind = Absence::Kind;

    /// Stands for the text of replica-not-here without a variant: the records are lost, unless they were left out.
    static constexpr std::string_view kNoVariant = "";

    /// Absent replicas that one unknown fact would explain.
    struct OpenQuestion {
        std::size_t logDir = 0; // which gets the finding
        std::set<std::string> dirs = {};
        std::vector<std::int32_t> nodes = {};
    };

    /// The partitions whose only replica went with a disk, as far as the server log shows where they ended.
    struct LoggedLoss {
        std::map<std::string, std::int64_t> endByDir = {};
        std::int64_t total = 0;
        Text partitions = {};
        bool isFinal = false; // the offsets are then upper bounds of the numbers of records
    };

    void judgeAbsencesOf(const Broker& broker)
    {
        const std::optional<std::size_t> logDirInView = wholeLogDirInView(case_, broker);
        // To be cautious, a directory that a running broker lacks is not taken for removed: its files are changing.
        const auto isOriginal = [this](std::size_t logDir) { return isAtConfiguredPath(case_, logDir); };
        const bool looksCopiedWhole =
            !broker.running && (lacksOnlyAFew(broker) || std::ranges::all_of(broker.logDirs, isOriginal));
        const LoggedLoss logged = loggedLossOf(broker);
        const std::vector<StrayRecords> strays =
            cluster_.absent.at(&broker).all.empty() ? std::vector<StrayRecords>() : strayRecordsOf(case_, broker);

        for (const auto& [dir, absence] : cluster_.absent.at(&broker).all) {
            if (alreadyReported_.contains({absence.logDir, dir}) || mayNotExistYet(broker, absence)) {
                continue;
            }

            const bool isGoneByFiles = looksCopiedWhole && absence.kind == Kind::Assigned;
            const bool isGoneByLog = hasVanishedUnderBroker(broker, dir, absence);
            const bool wasRemoved = hadRecords(absence) && (isGoneByFiles || isGoneByLog);
            const bool mayBeUnfetched = !case_.peerCopies().empty() && !absence.others.empty();
            const bool isGoneFromBroker = (wasRemoved || absence.kind == Kind::WithItsDisk) && !mayBeUnfetched;
            // A loss has evidence of its own, and is reported whatever is in view. Its message names the broker, so it
            // needs a node ID. A mere question is only asked about a whole log dir: if the user chose some partitions,
            // the absence of the others means nothing.
            if (isGoneFromBroker && broker.nodeId && !cluster_.hasPartitionDir(dir)) {
                reportLoss(broker, dir, absence, logged);
            } else if (const auto holders =
                           logDirInView ? nodesErasedBy(broker, dir, absence) : std::vector<std::int32_t>();
                       !holders.empty()) {
                reportErasure(*broker.nodeId, dir, absence, holders);
            } else if (logDirInView && std::ranges::count(strays, dir, &StrayRecords::partition) == 0) {
                addToQuestion(broker, *logDirInView, dir, absence);
            }
        }
    }

    /// Tells whether the broker's last run has failed on a missing file of the partition, which it had not removed
    /// itself. The directory was then not just left out of the copy.
    bool hasVanishedUnderBroker(const Broker& broker, const std::string& dir, const Absence& absence) const
    {
        const LogStory* const story = case_.evidence().storyOf(broker.nodeId, case_.brokers().size() == 1);
        if (story == nullptr || broker.running || absence.kind == Kind::Elsewhere) {
            return false;
        }

        const auto missesFileOfPartition = [&](const LogMatch& match) {
            return isAmong("replica-absent", match.message->findings) && match.last.at > story->lastGoodStart &&
                   std::ranges::count(match.places, dir, &LogPlace::dir) > 0;
        };
        const auto showsRemoval = [&](const LogDigest& log) {
            const auto events = log.partitionEvents.find(dir);
            return log.nodeId == story->nodeId && events != log.partitionEvents.end() && !events->second.empty() &&
                   events->second.back().kind == RunEvent::RemovesLog;
        };
        const auto isRenamed = [&dir](const std::string& other) { return other.starts_with(dir + '.'); };
        return std::ranges::any_of(story->matches, missesFileOfPartition) &&
               std::ranges::none_of(case_.evidence().logs, showsRemoval) &&
               std::ranges::none_of(cluster_.listings.at(absence.logDir).dirs, isRenamed);
    }

    /// Without an entry in the checkpoint, the answer is no.
    static bool hadRecords(const Absence& absence) { return absence.highWatermark > Offset{0}; }

    /// A running broker may be about to create a replica, and so may one that a reassignment has only just chosen.
    /// A replica that may be in a log dir which was not given (Elsewhere) is no such case. Its checkpoint would be in
    /// that log dir too, so the lack of an entry does not show that it is new.
    static bool mayNotExistYet(const Broker& broker, const Absence& absence)
    {
        const bool mayBeCreatedNow = broker.wasRunning() && absence.kind != Kind::Elsewhere;
        return !hadRecords(absence) && (absence.isBeingAdded || mayBeCreatedNow);
    }

    /// Tells whether less than a third of the broker's partitions are nowhere in the case. People often collect only
    /// some partitions, so a few absent ones are suspect and many are not.
    /// The metadata log is not counted as present, because it is no partition of a topic.
    bool lacksOnlyAFew(const Broker& broker) const
    {
        std::ptrdiff_t present = 0;
        for (const std::size_t logDir : broker.logDirs) {
            const ListedLogDir& listed = cluster_.listings.at(logDir);
            present += std::ssize(listed.dirs) - (listed.has(kClusterMetadataDir) ? 1 : 0);
        }

        std::ptrdiff_t nowhere = 0;
        const auto& logDirByAbsentPartition = cluster_.absent.at(&broker).logDirs; // only those of given log dirs
        for (const auto& [dir, logDir] : logDirByAbsentPartition) {
            nowhere += cluster_.hasPartitionDir(dir) ? 0 : 1;
        }
        return present > 2 * nowhere;
    }

    LoggedLoss loggedLossOf(const Broker& broker) const
    {
        LoggedLoss loss;
        std::set<std::string> dirs;
        for (const auto& [dir, absence] : cluster_.absent.at(&broker).all) {
            const bool wasOnlyReplica = !absence.isOnlyInEarlierArchive && !absence.isOnlyInServerLog &&
                                        absence.others.empty() && !cluster_.hasPartitionDir(dir);
            if (absence.kind != Kind::WithItsDisk || !wasOnlyReplica) {
                continue;
            }
            if (const std::optional<Offset> end = loggedEndOf(case_, broker, dir)) {
                loss.endByDir[dir] = end->value;
                loss.total += std::min(end->value, INT64_MAX - loss.total); // a log line can have any number
                dirs.insert(dir);
            }
        }

        if (!dirs.empty()) {
            loss.partitions = partitionDirsPhrase(dirs);
            loss.isFinal = areLoggedEndsFinal(case_, broker);
        }
        return loss;
    }

    /// Tells whether the node is in the case, and lacks the directory in the log dir where that belongs.
    bool isKnownToLack(std::int32_t node, const std::string& dir) const
    {
        return std::ranges::any_of(cluster_.absent, [&](const auto& entry) {
            const auto& [broker, absent] = entry;
            const auto& logDirByAbsentPartition = absent.logDirs;
            return broker->nodeId == node && logDirByAbsentPartition.contains(dir);
        });
    }

    /// Reports a replica that is gone from its broker, of a partition that no log dir in the case has.
    void reportLoss(const Broker& broker, const std::string& dir, const Absence& absence,
                    const LoggedLoss& logged) const
    {
        FindingDraft draft = draftOfLogDir("replica-absent", Severity::Loss, dir, /*file=*/{});
        draft.phrase("broker", nodesPhrase({*broker.nodeId}));

        const bool hasNewDisk = absence.kind == Kind::WithItsDisk;
        const auto lacksItToo = [&](std::int32_t other) { return isKnownToLack(other, dir); };
        if (absence.isOnlyInEarlierArchive) {
            draft.variant("earlier-archive");
        } else if (absence.isOnlyInServerLog) {
            draft.variant("server-log").fact("lostOffsets", loggedEndOf(case_, broker, dir).value_or(Offset{}).value);
        } else if (absence.kind == Kind::Checkpointed || absence.kind == Kind::Lingering) {
            draft.variant("peers-unknown");
        } else if (absence.others.empty()) {
            draft.variant(hasNewDisk ? "only-replica-new-disk" : "only-replica");
        } else if (std::ranges::all_of(absence.others, lacksItToo)) {
            draft.variant("everywhere");
        } else {
            // This replica is "alone" in the case. A broker outside it may still have the records, and would discard
            // them if this one were elected.
            draft.variant("alone").phrase("others", nodesPhrase(absence.others));
            if (hasNewDisk) {
                draft.variant("alone-new-disk");
            }
        }

        if (!hasNewDisk && hasVanishedUnderBroker(broker, dir, absence)) {
            draft.variant("vanished");
        }

        // The checkpoints went with a replaced disk, so only the server log can tell how much was lost.
        if (logged.endByDir.contains(dir)) {
            const std::int64_t end = logged.endByDir.at(dir);
            draft.fact("lostOffsets", end);
            if (logged.isFinal) {
                draft.variant("logged-at-most").plural(end);
                draft.fact("total", logged.total).phrase("partitions", logged.partitions);
            }
        }
        if (absence.highWatermark) {
            draft.fact("highWatermark", *absence.highWatermark);
        }
        sink_(absence.logDir, std::move(draft).finish());
    }

    /// Tells whether a list of some broker's files shows segments of the partition that are not in the case.
    bool hasUnsentSegmentsAnywhere(const std::string& dir) const
    {
        return std::ranges::any_of(cluster_.listings, [&](const auto& entry) {
            const auto& [logDir, listed] = entry;
            return lacksSegments(case_, logDir, dir);
        });
    }

    bool showsUnsentRecords(std::size_t logDir, const std::string& dir) const
    {
        const PartitionOnBroker* const listed = listedPartition(case_, logDir, dir);
        const auto hasBytes = [](const auto& log) {
            const auto& [base, size] = log;
            return size != std::uint64_t{0};
        };
        return listed != nullptr && lacksSegments(case_, logDir, dir) && std::ranges::any_of(listed->logs, hasBytes);
    }

    /// Returns the brokers whose unsent records an election of the absent replica would erase. There are none if it
    /// cannot be elected, or if that is unknown.
    std::vector<std::int32_t> nodesErasedBy(const Broker& broker, const std::string& dir, const Absence& absence) const
    {
        const bool belongsHere = absence.kind == Kind::Assigned || absence.kind == Kind::WithItsDisk;
        if (!belongsHere || broker.wasRunning()) {
            return {};
        }

        const auto stateOf = [this](std::size_t logDir) {
            return brokerStateOf(case_, logDir, *cluster_.listings.at(logDir).root);
        };
        PartitionReplicas partition{.name = dir, .rules = cluster_.electionRules};
        std::vector<std::int32_t> holders;
        for (const auto& [logDir, listed] : cluster_.listings) {
            if (!listed.has(dir)) {
                continue;
            }
            ReplicaState& peer = partition.replicas.emplace_back(stateOf(logDir));
            peer.running = case_.brokerOf(logDir).wasRunning();
            if (peer.node && showsUnsentRecords(logDir, dir)) {
                holders.push_back(*peer.node);
            }
        }
        if (holders.empty()) {
            return {};
        }

        const std::string topic = parsePartitionDirName(dir).value_or(PartitionDirName()).topic;
        partition.assignment = assignmentIn(case_, cluster_.metadata.get(), dir, broker.settingsOf(topic));
        partition.replicas.emplace_back(stateOf(absence.logDir)).absent = true;
        return isElectable(partition, partition.replicas.back()).value_or(false) ? holders
                                                                                 : std::vector<std::int32_t>();
    }

    void reportErasure(std::int32_t node, const std::string& dir, const Absence& absence,
                       const std::vector<std::int32_t>& holders) const
    {
        FindingDraft draft = draftOfLogDir("replica-absent", Severity::Loss, dir, /*file=*/{});
        draft.variant("others-not-sent").phrase("broker", nodesPhrase({node})).phrase("others", nodesPhrase(holders));
        sink_(absence.logDir, std::move(draft).finish());
    }

    /// Returns the variant of replica-not-here that asks for the unknown fact, or nothing if there is nothing to ask.
    std::optional<std::string_view> questionAbout(const Broker& broker, const std::string& dir,
                                                  const Absence& absence) const
    {
        switch (absence.kind) {
        case Kind::Elsewhere:
            // An empty, unformatted folder is taken for the disk that was not given, as when a volume is not mounted.
            // emptyDiskFindings() names the replicas that were on it. (WithItsDisk is a disk that was formatted anew.)
            if (!broker.emptyDisks.empty()) {
                return std::nullopt;
            }
            return "other-disk";
        case Kind::Checkpointed: // asks for --describe, which shows whether the partition still belongs here
            return "checkpointed";
        case Kind::Lingering: // an entry in the high watermark checkpoint alone can outlast a deleted partition
            return std::nullopt;
        case Kind::Assigned:
        case Kind::WithItsDisk:
            break;
        }

        // Another broker has segments that were not sent, and would delete them if this empty replica were elected. So
        // the user is asked for them. This comes first, because the directory that was sent may look empty.
        if (hasUnsentSegmentsAnywhere(dir)) {
            return "others-not-sent";
        }
        // If another replica had records for this one, the comparison would have reported it.
        if (cluster_.hasPartitionDir(dir)) {
            return "no-records";
        }
        return kNoVariant;
    }

    void addToQuestion(const Broker& broker, std::size_t logDir, const std::string& dir, const Absence& absence)
    {
        const std::optional<std::string_view> variant = questionAbout(broker, dir, absence);
        if (!variant) {
            return;
        }

        // The finding goes to the first broker that raises the question.
        questionsByVariant_.try_emplace(*variant, OpenQuestion{.logDir = logDir});
        OpenQuestion& question = questionsByVariant_.at(*variant);
        question.dirs.insert(dir);
        if (broker.nodeId) {
            question.nodes.push_back(*broker.nodeId);
        }
    }

    void reportQuestion(std::string_view variant, const OpenQuestion& question) const
    {
        FindingDraft draft = draftOfLogDir("replica-not-here", Severity::Info, /*dir=*/{}, /*file=*/{});
        if (variant != kNoVariant) {
            draft.variant(variant);
        }

        const bool knowsNodes = !question.nodes.empty();
        draft.phrase("partitions", partitionDirsPhrase(question.dirs)).plural(std::ssize(question.dirs));
        draft.phrase("broker", knowsNodes ? nodesPhrase(question.nodes) : sentence(TR("the broker")));
        draft.fact("absentPartitions", question.dirs.size());
        sink_(question.logDir, std::move(draft).finish());
    }

    const Case& case_;
    const ListedCluster& cluster_;
    const std::set<ReplicaKey>& alreadyReported_;
    const RootSink& sink_;
    std::map<std::string_view, OpenQuestion> questionsByVariant_;
};

} // namespace

void reportAbsences(const Case& openedCase, const ListedCluster& cluster, const std::set<ReplicaKey>& alreadyReported,
                    const RootSink& sink)
{
    AbsenceReport(openedCase, cluster, alreadyReported, sink).run();
}

} // namespace core
