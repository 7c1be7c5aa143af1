#include "core/health/replicas/absence_findings.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/broker_disks.h"
#include "core/health/replicas/empty_log_dir.h"
#include "core/health/replicas/replica_findings.h"
#include "core/offsets/partial_copy.h"

namespace core {

namespace {

/// The user's own topics come first.
Text partitionsPhrase(const std::set<std::string>& dirs)
{
    constexpr std::size_t kNamed = 3;
    std::vector<std::string> ordered(dirs.begin(), dirs.end());
    std::ranges::stable_sort(ordered, {}, [](const std::string& dir) { return dir.starts_with("__"); });
    std::vector<Text> names;
    names.reserve(ordered.size());
    for (const std::string& dir : ordered) {
        names.push_back(sentence("%1", {arg::path(dir)}));
    }
    return listPhrase(names, kNamed);
}

std::string nameWithoutDigits(const std::string& path)
{
    std::string name = folderNameOf(path);
    std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
    return name;
}

class AbsenceReport {
public:
    AbsenceReport(const Case& subject, const ListedCluster& cluster,
                  const std::set<std::pair<std::size_t, std::string>>& reported, const RootSink& sink)
        : case_(subject)
        , cluster_(cluster)
        , reported_(reported)
        , sink_(sink)
    {
    }

    void run()
    {
        reportUnseenBrokers();
        for (const Broker* const broker : cluster_.brokers) {
            takeBroker(*broker);
        }
        for (const auto& [variant, open] : open_) {
            FindingDraft draft = draftOfLogDir("replica-not-here", Severity::Info, {}, {});
            if (!variant.empty()) {
                draft.variant(variant);
            }
            draft.phrase("partitions", partitionsPhrase(open.dirs)).plural(std::ssize(open.dirs));
            draft.phrase("broker",
                         open.nodes.empty() ? sentence(CORE_TEXT("core", "the broker")) : nodesPhrase(open.nodes));
            sink_(open.logDir, std::move(draft.fact("absentPartitions", open.dirs.size())).finish());
        }
    }

private:
    using Kind = Absence::Kind;

    /// Absent replicas that one unknown fact would explain.
    struct OpenQuestion {
        std::size_t logDir = 0;
        std::set<std::string> dirs = {};
        std::vector<std::int32_t> nodes = {};
    };

    /// The only replicas that went with a disk, as far as the broker's log shows where they ended.
    struct LoggedLoss {
        std::map<std::string, std::int64_t> ends = {};
        std::int64_t total = 0;
        Text partitions = {};
    };

    LoggedLoss loggedLossOf(const Broker& broker) const
    {
        LoggedLoss loss;
        std::set<std::string> dirs;
        for (const auto& [dir, absence] : cluster_.absent.at(&broker).all) {
            const bool isLost = absence.kind == Kind::WithItsDisk && absence.others.empty() && !isAnywhere(dir);
            if (const std::optional<Offset> end = isLost ? loggedEndOf(case_, broker, dir) : std::nullopt) {
                loss.ends[dir] = end->value;
                loss.total += std::min(end->value, INT64_MAX - loss.total);
                dirs.insert(dir);
            }
        }
        loss.partitions = dirs.empty() ? Text() : partitionsPhrase(dirs);
        return loss;
    }

    bool isAnywhere(const std::string& dir) const
    {
        return std::ranges::any_of(cluster_.listings, [&dir](const auto& each) { return each.second.has(dir); });
    }

    /// Nothing if only some partitions of the broker were asked about.
    std::optional<std::size_t> wholeLogDirOf(const Broker& broker) const
    {
        const auto whole = std::ranges::find_if(broker.logDirs, [this](std::size_t i) {
            const CaseLogDir& logDir = case_.logDirs()[i];
            return !logDir.onlyDirs() && logDir.directory->hasRootFiles();
        });
        return whole == broker.logDirs.end() ? std::nullopt : std::optional(*whole);
    }

    /// People often collect only some partitions, so a few absent ones are suspect and many are not.
    bool lacksFew(const Broker& broker) const
    {
        std::ptrdiff_t present = 0;
        for (const std::size_t i : broker.logDirs) {
            const ListedLogDir& listed = cluster_.listings.at(i);
            present += std::ssize(listed.dirs) - (listed.has(kClusterMetadataDir) ? 1 : 0);
        }
        return present > 2 * std::ranges::count_if(cluster_.absent.at(&broker).logDirs,
                                                   [this](const auto& each) { return !isAnywhere(each.first); });
    }

    /// A running broker may be about to create a replica, and so may one that a reassignment has only just chosen.
    static bool mayNotExistYet(const Broker& broker, const Absence& absence)
    {
        const bool hadRecords = absence.highWatermark > Offset{0};
        return !hadRecords && (absence.isBeingAdded || (broker.running && absence.kind != Kind::Elsewhere));
    }

    /// The variant of the finding that asks for the unknown fact. Nothing if there is nothing to ask.
    std::optional<std::string_view> questionAbout(const Broker& broker, const std::string& dir,
                                                  const Absence& absence) const
    {
        switch (absence.kind) {
        case Kind::Elsewhere: // an empty disk has its own finding
            return broker.emptyDisks.empty() ? std::optional<std::string_view>("other-disk") : std::nullopt;
        case Kind::Checkpointed:
            return "checkpointed";
        case Kind::Lingering:
            return std::nullopt;
        case Kind::Assigned:
        case Kind::WithItsDisk:
            break;
        }
        const bool isUnsent = std::ranges::any_of(
            cluster_.listings, [&](const auto& each) { return lacksSegments(case_, each.first, dir); });
        return isUnsent ? "others-not-sent" : isAnywhere(dir) ? "no-records" : "";
    }

    void takeBroker(const Broker& broker)
    {
        const std::optional<std::size_t> inView = wholeLogDirOf(broker);
        const bool isSuspect = !broker.running && lacksFew(broker);
        const LoggedLoss logged = loggedLossOf(broker);
        for (const auto& [dir, absence] : cluster_.absent.at(&broker).all) {
            if (reported_.contains({absence.logDir, dir}) || mayNotExistYet(broker, absence)) {
                continue;
            }
            const bool wasRemoved = isSuspect && absence.kind == Kind::Assigned && absence.highWatermark > Offset{0};
            if ((wasRemoved || absence.kind == Kind::WithItsDisk) && broker.nodeId && !isAnywhere(dir)) {
                reportLoss(broker, dir, absence, logged);
            } else if (const auto variant = inView ? questionAbout(broker, dir, absence) : std::nullopt) {
                OpenQuestion& open = open_.try_emplace(*variant, OpenQuestion{*inView}).first->second;
                open.dirs.insert(dir);
                if (broker.nodeId) {
                    open.nodes.push_back(*broker.nodeId);
                }
            }
        }
    }

    /// The case has no other replica of the partition.
    void reportLoss(const Broker& broker, const std::string& dir, const Absence& absence,
                    const LoggedLoss& logged) const
    {
        FindingDraft draft = draftOfLogDir("replica-absent", Severity::Loss, dir, {});
        draft.phrase("broker", nodesPhrase({*broker.nodeId}));
        const auto isKnownToLackIt = [&](std::int32_t node) {
            return std::ranges::any_of(cluster_.absent, [&](const auto& each) {
                return each.first->nodeId == node && each.second.logDirs.contains(dir);
            });
        };
        const bool hasDisk = absence.kind != Kind::WithItsDisk;
        if (!std::ranges::all_of(absence.others, isKnownToLackIt)) {
            draft.variant("alone").phrase("others", nodesPhrase(absence.others));
            if (!hasDisk) {
                draft.variant("alone-new-disk");
            }
        } else if (!absence.others.empty()) {
            draft.variant("everywhere");
        } else {
            draft.variant(hasDisk ? "only-replica" : "only-replica-new-disk");
        }
        if (const auto end = logged.ends.find(dir); end != logged.ends.end()) {
            draft.variant("logged-end").fact("lostOffsets", end->second).plural(end->second);
            draft.fact("total", logged.total).phrase("partitions", logged.partitions);
        }
        if (absence.highWatermark) {
            draft.fact("highWatermark", *absence.highWatermark);
        }
        sink_(absence.logDir, std::move(draft).finish());
    }

    /// The empty folders that are named like the log dirs.
    std::vector<std::string> possibleLogDirs() const
    {
        std::vector<std::string> empty;
        std::ranges::copy_if(case_.emptyDirs(), std::back_inserter(empty), [this](const std::string& folder) {
            const auto isAlike = [&](const auto& each) {
                return nameWithoutDigits(case_.logDirs()[each.first].directory->displayPath("")) ==
                       nameWithoutDigits(folder);
            };
            return std::ranges::any_of(cluster_.listings, isAlike);
        });
        return empty;
    }

    bool wasGiven(const std::string& folder) const
    {
        return std::ranges::any_of(case_.unread(), [&folder](const Unread& each) {
            return each.kind == Unread::Kind::EmptyFolder && folderNameOf(each.path) == folderNameOf(folder);
        });
    }

    /// Brokers with replicas whose files are nowhere. The empty folders may be theirs, if there is one for each, or as
    /// many for each as another broker has log dirs.
    void reportUnseenBrokers() const
    {
        const ClusterState* const metadata = cluster_.metadata.get();
        const std::map<std::int32_t, std::int64_t> counts = replicaCounts(case_, metadata);
        std::vector<std::int32_t> unseen;
        for (const auto& [node, count] : counts) {
            if (!cluster_.hasNode(node) && (metadata == nullptr || metadata->quorum.brokers.contains(node))) {
                unseen.push_back(node);
            }
        }
        const Broker& first = *cluster_.brokers.front();
        const std::size_t logDir = first.logDirs.front();
        const std::vector<std::string> empty = possibleLogDirs();
        const std::size_t disks = empty.size() == unseen.size() ? 1 : first.logDirs.size();
        if (unseen.size() * disks == empty.size()) {
            for (std::size_t i = 0; i < unseen.size(); ++i) {
                Finding finding =
                    emptyLogDirFinding(unseen[i], escapeName(empty[i * disks]),
                                       first.kraft ? escapeName(first.clusterId) : "", counts.at(unseen[i]));
                sink_(logDir, withEmptyStart(std::move(finding), unseen[i], metadata));
            }
            return;
        }
        if (!unseen.empty() && cluster_.brokers.size() > 1) { // for one broker, the verdict names its scope
            FindingDraft draft = draftOfLogDir("replica-not-checked", Severity::Info, {}, {});
            sink_(logDir, std::move(draft.phrase("others", nodesPhrase(unseen))).finish());
        }
        // One that was given is listed as unread.
        const auto found = std::ranges::find_if(empty, [this](const std::string& each) { return !wasGiven(each); });
        if (found != empty.end() && (metadata == nullptr || !unseen.empty()) && wholeLogDirOf(first)) {
            FindingDraft draft = draftOfLogDir("replica-not-here", Severity::Info, {}, {});
            sink_(logDir, std::move(draft.variant("empty-folder").fact("emptyFolder", escapeName(*found))).finish());
        }
    }

    const Case& case_;
    const ListedCluster& cluster_;
    const std::set<std::pair<std::size_t, std::string>>& reported_;
    const RootSink& sink_;
    std::map<std::string_view, OpenQuestion> open_; // by variant
};

} // namespace

bool ListedCluster::hasNode(std::int32_t node) const
{
    return std::ranges::count(brokers, std::optional(node), &Broker::nodeId) > 0;
}

ListedCluster listCluster(const Case& subject, std::vector<const Broker*> brokers, const RunContext& context)
{
    std::shared_ptr<const ClusterState> metadata = subject.newestMetadata(*brokers.front(), context);
    ListedCluster cluster{std::move(brokers), std::move(metadata)};
    for (const Broker* const broker : cluster.brokers) {
        cluster.listings.merge(listingsOf(subject, broker->logDirs));
        cluster.absent[broker] = absentReplicas(subject, *broker, cluster.metadata.get(), cluster.listings);
    }
    return cluster;
}

void reportAbsences(const Case& subject, const ListedCluster& cluster,
                    const std::set<std::pair<std::size_t, std::string>>& reported, const RootSink& sink)
{
    AbsenceReport(subject, cluster, reported, sink).run();
}

std::vector<Finding> emptyDiskFindings(const Case& subject, const Broker& broker)
{
    if (broker.emptyDisks.empty() || !broker.nodeId) {
        return {};
    }
    std::set<std::string> held;
    const AbsentReplicas absent = absentReplicas(subject, broker, broker.cluster.get());
    for (const auto& [dir, absence] : absent.all) {
        if (absence.kind == Absence::Kind::Elsewhere) {
            held.insert(dir);
        }
    }
    std::vector<Finding> findings;
    for (const std::string& folder : broker.emptyDisks) {
        const Finding empty =
            emptyLogDirFinding(*broker.nodeId, escapeName(folder), broker.kraft ? escapeName(broker.clusterId) : "", 0);
        FindingDraft draft(withEmptyStart(empty, *broker.nodeId, broker.cluster.get()));
        draft.severity = broker.kraft ? Severity::Fatal : Severity::Loss;
        draft.variant(broker.kraft ? "one-disk" : "one-disk-zookeeper");
        draft.phrase("broker", nodesPhrase({*broker.nodeId})).fact("folder", escapeName(folder));
        if (broker.kraft && !held.empty()) {
            draft.variant("one-disk-with-replicas").phrase("partitions", partitionsPhrase(held));
        }
        findings.push_back(std::move(draft).finish());
    }
    return findings;
}

} // namespace core
