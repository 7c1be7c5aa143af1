// What shows only across the partitions and log dirs of a broker (health checks 9 and 10).

#include <algorithm>
#include <array>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/base/stray_text.h"
#include "core/broker/startup/start_identity.h"
#include "core/diagnosis/catalogue/node_id_settings.h"
#include "core/diagnosis/dirs/dir_glance.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

struct Where {
    std::size_t logDir = 0;
    const PartitionFacts* partition = nullptr;
};

class AcrossCheck {
public:
    AcrossCheck(const std::vector<LogDirFacts>& logDirs, const CheckOptions& options, const RootSink& sink)
        : logDirs_(logDirs)
        , options_(options)
        , sink_(sink)
    {
    }

    void run()
    {
        missingMeta();
        blankMeta();
        mismatchedMeta();
        misconfiguredNodeId();
        duplicateIds();
        duplicatePartitions();
        forEachLive([this](const Where& here) { cleanerPointsLeftBehind(here); });
        if (rulesOf(options_.settings.release).topicIds) {
            copiedPartitions();
            topicIds();
        }
    }

private:
    const std::string* metaOf(std::size_t i, const char* key) const
    {
        const std::optional<MetaProperties>& meta = logDirs_[i].root->meta;
        return meta && !meta->fault ? meta->find(key) : nullptr;
    }

    bool isChecked(const Where& where) const
    {
        const std::vector<std::string>& dirs = logDirs_[where.logDir].dirs;
        return std::ranges::find(dirs, where.partition->dir) != dirs.end();
    }

    bool hasMoved(const Where& where) const
    {
        return isRemovedByBroker(*logDirs_[where.logDir].directory, where.partition->dir);
    }

    template <class Action>
    void forEachLive(const Action& action) const
    {
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            for (const PartitionFacts& partition : logDirs_[i].partitions) {
                if (partition.name && partition.name->state == PartitionDirState::Live) {
                    action(Where{i, &partition});
                }
            }
        }
    }

    void missingMeta()
    {
        const bool others =
            std::ranges::any_of(logDirs_, [](const LogDirFacts& each) { return each.root->meta.has_value(); });
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            if (!logDirs_[i].root->known || logDirs_[i].root->meta ||
                (!others && !rulesOf(options_.settings.release).kraftOnly)) {
                continue;
            }
            if (liveRootFile(*logDirs_[i].root, FileKind::MetaProperties) != nullptr) {
                continue; // it could not be read
            }
            FindingDraft finding = draftOfLogDir("meta-missing", Severity::Fatal, {}, kMetaPropertiesFile);
            if (!others && identityOf(*logDirs_[i].directory, options_.settings.release).isPartialCopy()) {
                finding.severity = Severity::Info;
                finding.variant("partial-copy");
            }
            sink_(i, std::move(finding).finish());
        }
    }

    void blankMeta()
    {
        const Release& release = options_.settings.release;
        std::vector<StartIdentity> all;
        all.reserve(logDirs_.size());
        for (const LogDirFacts& logDir : logDirs_) {
            all.push_back(identityOf(*logDir.directory, release));
        }
        const bool rewritten =
            rulesOf(release).blankMetaIsRewritten && std::ranges::all_of(all, &StartIdentity::zookeeper);
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (all[i].blank) {
                FindingDraft finding = draftOfLogDir("meta-invalid", rewritten ? Severity::Info : Severity::Fatal, {},
                                                     kMetaPropertiesFile);
                finding.variant("empty");
                if (rewritten) {
                    finding.variant("rewritten");
                }
                sink_(i, std::move(finding).finish());
            }
        }
    }

    void mismatchedMeta()
    {
        for (const char* const key : {"cluster.id", "node.id", "broker.id"}) {
            std::optional<std::size_t> first;
            for (std::size_t i = 0; i < logDirs_.size(); ++i) {
                const std::string* const value = metaOf(i, key);
                if (value == nullptr) {
                    continue;
                }
                if (!first) {
                    first = i;
                    continue;
                }
                const std::string& expected = *metaOf(*first, key);
                if (*value == expected) {
                    continue;
                }
                FindingDraft finding = draftOfLogDir("meta-mismatch", Severity::Fatal, {}, kMetaPropertiesFile);
                finding.fact("key", key).fact("here", shownIdentifier(*value)).fact("there", shownIdentifier(expected));
                finding.fact("other", logDirs_[*first].shownPath());
                if (std::string_view(key) == "cluster.id") {
                    finding.variant("cluster");
                }
                sink_(i, std::move(finding).finish());
            }
        }
    }

    void misconfiguredNodeId()
    {
        const std::optional<std::int32_t> configured = configuredNodeId(options_.settings);
        for (std::size_t i = 0; configured && i < logDirs_.size(); ++i) {
            const auto stored = identityOf(*logDirs_[i].directory, options_.settings.release).nodeId;
            if (stored && stored != configured) {
                FindingDraft finding = draftOfLogDir("meta-mismatch", Severity::Fatal, {}, kMetaPropertiesFile);
                finding.variant("configured").fact("here", std::to_string(*stored)).fact("configured", *configured);
                const bool zookeeper = identityOf(*logDirs_[i].directory, options_.settings.release).zookeeper;
                finding.phrase("settings", nodeIdSettings(*stored, !zookeeper));
                sink_(i, std::move(finding).finish());
            }
        }
    }

    void duplicateIds()
    {
        std::map<std::string, std::size_t> seen;
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            const std::string* const id = metaOf(i, "directory.id");
            if (id == nullptr) {
                continue;
            }
            const auto [at, isNew] = seen.emplace(*id, i);
            if (isNew) {
                continue;
            }
            FindingDraft finding = draftOfLogDir("meta-dup-dirid", Severity::Fatal, {}, kMetaPropertiesFile);
            finding.fact("directoryId", escapeName(*id)).fact("other", logDirs_[at->second].shownPath());
            sink_(i, std::move(finding).finish());
        }
    }

    void duplicatePartitions()
    {
        std::map<std::tuple<std::string, std::int32_t, PartitionDirState>, Where> seen;
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            for (const PartitionFacts& partition : logDirs_[i].partitions) {
                const bool counts = partition.name && (partition.name->state == PartitionDirState::Live ||
                                                       partition.name->state == PartitionDirState::Future);
                if (!counts) {
                    continue;
                }
                const Where here{i, &partition};
                const auto [at, isNew] = seen.emplace(
                    std::make_tuple(partition.name->topic, partition.name->partition, partition.name->state), here);
                if (!isNew && (isChecked(here) || isChecked(at->second)) && !hasMoved(at->second) && !hasMoved(here)) {
                    reportDuplicate(at->second, here);
                }
            }
        }
    }

    void cleanerPointsLeftBehind(const Where& here)
    {
        const std::string& dir = here.partition->dir;
        const PartitionDirName& name = *here.partition->name;
        const LogDirFacts& own = logDirs_[here.logDir];
        const std::optional<Offset> cleanedTo = own.root->cleanerPoints.find(name.topic, name.partition);
        for (std::size_t i = 0; i < logDirs_.size(); ++i) {
            const std::optional<Offset> listed = logDirs_[i].root->cleanerPoints.find(name.topic, name.partition);
            const bool isOutdated = listed && cleanedTo && *listed < *cleanedTo;
            if (!isOutdated || !isChecked(here) ||
                std::ranges::count(logDirs_[i].partitions, dir, &PartitionFacts::dir) > 0) {
                continue;
            }

            FindingDraft finding = draftOfLogDir("ck-cleaner-on-other-disk", Severity::Info, {}, kCleanerPointFile);
            finding.fact("topicPartition", escapeName(dir)).fact("other", own.shownPath());
            finding.fact("cleanerOffset", *listed).fact("cleanedTo", *cleanedTo);
            // The cleaner begins at the log start offset once that has passed the entry.
            if (own.cleanerRepeatsFrom.contains(dir) && own.cleanerRepeatsFrom.at(dir) >= *listed) {
                finding.variant("repeats").severity = Severity::Degraded;
            }
            sink_(i, std::move(finding).finish());
        }
    }

    std::string shown(const Where& where) const
    {
        const std::string root = logDirs_[where.logDir].shownPath();
        return (root.empty() ? root : root + "/") + escapeName(where.partition->dir);
    }

    void reportDuplicate(const Where& first, const Where& second)
    {
        const PartitionDirName& name = *second.partition->name;
        FindingDraft finding = draftOfLogDir("dir-duplicate-partition", Severity::Fatal, second.partition->dir, {});
        finding.fact("topicPartition", shownTopicPartition(name.topic, name.partition)).fact("other", shown(first));
        addEnd(finding, "logEndHere", second);
        addEnd(finding, "logEndThere", first);
        addId(finding, "topicIdHere", second);
        addId(finding, "topicIdThere", first);
        sink_(second.logDir, std::move(finding).finish());
    }

    static void addEnd(FindingDraft& finding, const char* key, const Where& where)
    {
        if (where.partition->logEnd) {
            finding.fact(key, *where.partition->logEnd);
        }
    }

    static void addId(FindingDraft& finding, const char* key, const Where& where)
    {
        if (!where.partition->topicId.empty()) {
            finding.fact(key, where.partition->topicId);
        }
    }

    void copiedPartitions()
    {
        std::map<std::pair<std::string, std::int32_t>, Where> seen;
        forEachLive([&](const Where& here) {
            const PartitionFacts& partition = *here.partition;
            if (partition.topicId.empty()) {
                return;
            }
            const auto [at, isNew] = seen.emplace(std::pair(partition.topicId, partition.name->partition), here);
            if (isNew || at->second.partition->name->topic == partition.name->topic) {
                return;
            }
            // A copy gets a longer name: backup-orders-0.
            Where copy = here;
            Where original = at->second;
            if (original.partition->dir.size() > copy.partition->dir.size()) {
                std::swap(copy, original);
            }
            if (isChecked(copy) || isChecked(original)) {
                reportCopy(original, copy);
            }
        });
    }

    void reportCopy(const Where& original, const Where& copy)
    {
        FindingDraft finding = draftOfLogDir("dir-copied-partition", Severity::Wrong, copy.partition->dir, {});
        finding.fact("other", shown(original)).fact("topic", escapeName(copy.partition->name->topic));
        addId(finding, "topicId", copy);
        sink_(copy.logDir, std::move(finding).finish());
    }

    void topicIds()
    {
        std::map<std::string, std::map<std::string, std::vector<Where>>> topics;
        forEachLive([&](const Where& here) {
            if (isDecidedByCluster(*here.partition)) {
                againstCluster(here);
            } else if (!here.partition->topicId.empty() && !againstDescription(here)) {
                topics[here.partition->name->topic][here.partition->topicId].push_back(here);
            }
        });
        for (const auto& [topic, ids] : topics) {
            if (ids.size() < 2) {
                continue;
            }
            const auto usual = std::ranges::max_element(
                ids, [](const auto& a, const auto& b) { return a.second.size() < b.second.size(); });
            for (const auto& [id, dirs] : ids) {
                for (const Where& odd : dirs) {
                    if (id != usual->first && isChecked(odd)) {
                        reportOddId(odd, usual->first, usual->second.front());
                    }
                }
            }
        }
    }

    /// A topic that corrupt metadata lacks may be in the corrupt part.
    bool isDecidedByCluster(const PartitionFacts& partition) const
    {
        return options_.cluster != nullptr &&
               (!options_.cluster->lacksRecords() || options_.cluster->topicNamed(partition.name->topic) != nullptr);
    }

    void againstCluster(const Where& here)
    {
        const PartitionFacts& partition = *here.partition;
        const std::string& id = partition.topicId;
        if (id.empty() || partition.name->topic == kMetadataTopic || !isChecked(here) ||
            options_.cluster->topicOfId(id) != nullptr || options_.cluster->isReplicaChanging(id, partition.created)) {
            return;
        }
        const Release& release = options_.settings.release;
        const bool stray = rulesOf(release).strays >= ReleaseRules::Strays::RenamedAfterLoading;
        const bool stays = rulesOf(release).strays == ReleaseRules::Strays::Stay;
        FindingDraft finding = draftOfLogDir("pmeta-id-mismatch", stays ? Severity::Wrong : Severity::Loss,
                                             partition.dir, kPartitionMetadataFile);
        finding.fact("topicId", id).fact("topic", escapeName(partition.name->topic));
        if (const ClusterTopic* const named = options_.cluster->topicNamed(partition.name->topic)) {
            finding.fact("expectedTopicId", named->id);
        } else {
            finding.variant("unknown-topic");
        }
        if (stray) {
            finding.variant("stray");
        }
        if (options_.cluster->isDeletedForGood(id, partition.name->topic)) {
            finding.variant("deleted-topic").severity = Severity::Info;
        }
        sink_(here.logDir, std::move(finding).finish());
    }

    /// False if the case has no description of the topic.
    bool againstDescription(const Where& here)
    {
        const PartitionFacts& partition = *here.partition;
        if (options_.describedTopicIds == nullptr || !options_.describedTopicIds->contains(partition.name->topic)) {
            return false;
        }
        const std::string& described = options_.describedTopicIds->at(partition.name->topic);
        if (partition.topicId != described && isChecked(here)) {
            FindingDraft finding =
                draftOfLogDir("pmeta-id-mismatch", Severity::Wrong, partition.dir, kPartitionMetadataFile);
            finding.variant("sibling").variant("described").fact("topic", escapeName(partition.name->topic));
            finding.fact("topicId", partition.topicId).fact("expectedTopicId", described);
            sink_(here.logDir, std::move(finding).finish());
        }
        return true;
    }

    void reportOddId(const Where& odd, const std::string& usual, const Where& sibling)
    {
        FindingDraft finding =
            draftOfLogDir("pmeta-id-mismatch", Severity::Wrong, odd.partition->dir, kPartitionMetadataFile);
        finding.variant("sibling").fact("other", shown(sibling));
        finding.fact("topicId", odd.partition->topicId).fact("expectedTopicId", usual);
        sink_(odd.logDir, std::move(finding).finish());
    }

    const std::vector<LogDirFacts>& logDirs_;
    const CheckOptions& options_;
    const RootSink& sink_;
};

} // namespace

void checkAcrossDirs(const std::vector<LogDirFacts>& logDirs, const CheckOptions& options, const RootSink& sink)
{
    AcrossCheck(logDirs, options, sink).run();
}

std::optional<std::string> siblingTopicId(const std::vector<LogDirFacts>& logDirs, const std::string& topic)
{
    std::optional<std::string> id;
    for (const LogDirFacts& logDir : logDirs) {
        for (const PartitionFacts& partition : logDir.partitions) {
            if (!partition.name || partition.name->topic != topic || partition.topicId.empty()) {
                continue;
            }
            if (id && *id != partition.topicId) {
                return std::nullopt;
            }
            id = partition.topicId;
        }
    }
    return id;
}

} // namespace core
