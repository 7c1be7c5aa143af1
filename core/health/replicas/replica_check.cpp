#include "core/health/replicas/replica_check.h"

#include <algorithm>
#include <numeric>

#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/health/frame/check_context.h"
#include "core/health/replicas/absence_findings.h"
#include "core/health/replicas/metadata_findings.h"
#include "core/health/replicas/replica_accounts.h"
#include "core/health/replicas/replica_contents.h"
#include "core/health/replicas/replica_findings.h"
#include "core/insight/group_table.h"
#include "core/offsets/gap_causes.h"
#include "core/offsets/partial_copy.h"
#include "core/payload/cluster_settings.h"
#include "core/segment/scrubbed.h"

namespace core {

namespace {

constexpr std::uint64_t kMostGroupBytes = std::uint64_t{64} << 20;

/// Its replicas differ only in which batches they have.
bool agreesInContent(const SurveyedPartition& surveyed)
{
    const auto isCleaned = [](const ReplicaState& each) { return each.facts.wasCleaned(); };
    const auto isContradicted = [](const ReplicaFiles& each) {
        return !each.foreign.empty() || !each.disputed.empty();
    };
    return std::ranges::none_of(surveyed.partition.replicas, isCleaned) &&
           std::ranges::none_of(surveyed.files, isContradicted);
}

/// The earlier survey of a stopped replica, if its runs and digests still hold for the segments that have not changed.
std::optional<EarlierSurvey> earlierSurveyOf(const ReplicaKey& replica, const SurveyOptions& options,
                                             const EarlierReading* earlier)
{
    const SurveyedPartition* const surveyed = earlier != nullptr ? earlier->surveys.find(replica) : nullptr;
    if (surveyed == nullptr || options.facts.compacted || !agreesInContent(*surveyed)) {
        return std::nullopt;
    }
    const std::vector<ReplicaState>& states = surveyed->partition.replicas;
    const auto state = std::ranges::find(states, replica.first, &ReplicaState::logDir);
    if (state->running || (surveyed->digested != options.digested && states.size() > 1)) {
        return std::nullopt;
    }
    const auto changed = earlier->changed.find(replica);
    return EarlierSurvey{surveyed->files[static_cast<std::size_t>(state - states.begin())], *state,
                         changed != earlier->changed.end() ? changed->second : std::set<Offset>()};
}

/// Of the offsets that no replica has intact.
OffsetSet correctableOffsets(const SurveyedPartition& surveyed)
{
    OffsetSet correctable;
    for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
        const ReplicaNeeds& needs = surveyed.comparison.needs[i];
        if (!needs.lost.empty() && !needs.otherTopic) {
            correctable = correctable | commonOffsets(OffsetSet(needs.lost), correctableOffsetsOf(surveyed.files[i]));
        }
    }
    return correctable;
}

/// Retention has deleted nothing since. Copying can only make the files of a stopped broker look newer, and a running
/// one writes its high watermarks every few seconds.
TimestampMs lastRunAmong(const std::vector<ReplicaFiles>& replicas)
{
    TimestampMs last{0};
    for (const ReplicaFiles& replica : replicas) {
        for (const NamedFile& file : replica.files.root->files) {
            if (file.name.kind != FileKind::Lock) { // other programs take it too
                last = std::max(last, TimestampMs{file.entry.mtimeMs});
            }
        }
    }
    return last;
}

struct ReplicaPlace {
    std::size_t logDir = 0;
    bool absent = false;
};

/// The brokers of the case that have one cluster ID.
class ClusterCheck {
public:
    ClusterCheck(const Case& subject, std::vector<const Broker*> brokers, const RunContext& context,
                 const RootSink& sink)
        : case_(subject)
        , context_(context)
        , sink_(sink)
        , all_(listCluster(subject, std::move(brokers), context))
        , rules_(cluster_ != nullptr ? std::make_shared<const ElectionRules>(electionRulesOf(*cluster_)) : nullptr)
    {
    }

    void run(const ReplicaCheckOptions& options, std::vector<SurveyedPartition>& troubled) const
    {
        const SurveyedPartition* metadataLog = nullptr;
        const std::size_t before = troubled.size();
        compare(options, troubled);
        for (const SurveyedPartition& each : std::span(troubled).subspan(before)) {
            metadataLog = each.partition.isMetadataLog() ? &each : metadataLog;
        }
        if (!context_.stopRequested()) {
            reportAbsences(case_, all_, reported_, sink_);
            reportLostTopics(case_, all_, metadataLog, context_, sink_);
        }
    }

    /// `alone`: the log dir of the replica that is read if there are no others.
    SurveyedPartition surveyOf(const std::string& dir, std::optional<std::size_t> alone,
                               const EarlierReading* earlier) const
    {
        const auto places = replicaPlaces();
        if (places.contains(dir)) {
            return survey(dir, places.at(dir), earlier);
        }
        return alone && listed_.at(*alone).has(dir) ? survey(dir, {{*alone}}, earlier) : SurveyedPartition();
    }

private:
    void compare(const ReplicaCheckOptions& options, std::vector<SurveyedPartition>& troubled) const
    {
        for (const auto& [dir, places] : replicaPlaces()) {
            if (context_.stopRequested()) {
                return;
            }
            SurveyedPartition surveyed = survey(dir, places, options.earlier);
            report(surveyed, options);
            const auto differs = [](const ReplicaNeeds& needs) {
                return needs.lacksAny() || needs.divergedAt || needs.otherTopic;
            };
            if (std::ranges::any_of(surveyed.comparison.needs, differs) || options.kept.contains(dir) ||
                std::ranges::any_of(surveyed.partition.replicas, &ReplicaState::hasDeletedKeys)) {
                troubled.push_back(std::move(surveyed));
            }
        }
    }

    /// The metadata log counts too if the nodes keep it in a log dir, so that none needs a metadata.log.dir.
    std::map<std::string, std::size_t> absentOf(const Broker& broker) const
    {
        std::map<std::string, std::size_t> absent = all_.absent.at(&broker).logDirs;
        const bool votes = cluster_ != nullptr && broker.nodeId && cluster_->quorum.voters.contains(*broker.nodeId);
        const auto mixesThem = [](const auto& each) {
            return each.second.dirs.size() > 1 && each.second.has(kClusterMetadataDir);
        };
        if (votes && !hasPartition(broker, listed_, kClusterMetadataDir) && std::ranges::any_of(listed_, mixesThem)) {
            absent.emplace(kClusterMetadataDir, broker.logDirs.front());
        }
        return absent;
    }

    /// For each partition with a replica in view, the place of its replica on each node.
    std::map<std::string, std::vector<ReplicaPlace>> replicaPlaces() const
    {
        std::map<std::string, std::vector<ReplicaPlace>> places;
        if (brokers_.size() == 1) {
            return places;
        }
        const auto add = [&](const std::string& dir, const Broker& broker, ReplicaPlace place) {
            std::vector<ReplicaPlace>& known = places[dir];
            if (std::ranges::none_of(known, [&](const ReplicaPlace& each) {
                    const Broker& other = case_.brokerOf(each.logDir);
                    return &other == &broker || (broker.nodeId && other.nodeId == broker.nodeId);
                })) {
                known.push_back(place);
            }
        };
        for (const Broker* const broker : brokers_) {
            for (const std::size_t i : broker->logDirs) {
                for (const std::string& dir : listed_.at(i).dirs) {
                    if (!lacksSegments(case_, i, dir)) {
                        add(dir, *broker, {i});
                    }
                }
            }
            for (const auto& [dir, i] : absentOf(*broker)) {
                add(dir, *broker, {i, true});
            }
        }
        std::erase_if(places, [this](const auto& each) {
            const std::optional<PartitionDirName> name = parsePartitionDirName(each.first);
            const bool live = name && name->state == PartitionDirState::Live;
            const auto isInView = [&](const ReplicaPlace& place) {
                return case_.logDirs()[place.logDir].viewOf(each.first) != nullptr;
            };
            return each.second.size() < 2 || !live || std::ranges::none_of(each.second, isInView);
        });
        return places;
    }

    std::string shown(std::size_t logDir, const std::string& dir) const
    {
        const CaseLogDir& at = case_.logDirs()[logDir];
        return case_.inputs().size() > 1 ? at.directory->displayPath(dir) : joinPath(at.path, dir);
    }

    /// Beside real data, a scrubbed copy is no replica. It is named once for each log dir.
    void leaveOutScrubbed(std::vector<ReplicaFiles>& all, std::vector<ReplicaPlace>& places) const
    {
        std::vector<const PartitionDir*> copies;
        std::ranges::transform(all, std::back_inserter(copies), [](const ReplicaFiles& each) { return &each.files; });
        const std::vector<bool> filler = fillerAmong(copies);
        for (std::ptrdiff_t i = std::ssize(all) - 1; i >= 0; --i) {
            const auto at = static_cast<std::size_t>(i);
            if (!filler[at]) {
                continue;
            }
            if (scrubbed_.insert(places[at].logDir).second) {
                FindingDraft draft = draftOfLogDir("replica-not-checked", Severity::Info, {}, {});
                draft.variant("scrubbed").fact("copy", escapeName(all[at].shown));
                sink_(places[at].logDir, std::move(draft).finish());
            }
            all.erase(all.begin() + i);
            places.erase(places.begin() + i);
        }
    }

    SurveyedPartition survey(const std::string& dir, const std::vector<ReplicaPlace>& places,
                             const EarlierReading* earlier) const
    {
        const Settings settings = settingsOfTopic(brokers_.front()->settings, cluster_.get(),
                                                  parsePartitionDirName(dir).value_or(PartitionDirName()).topic);
        SurveyedPartition surveyed{{dir, {}, assignmentIn(case_, cluster_.get(), dir, settings), rules_}};
        std::vector<ReplicaFiles> all;
        std::vector<ReplicaPlace> read;
        for (const ReplicaPlace& place : places) {
            const std::shared_ptr<const Directory>& directory = case_.logDirs()[place.logDir].directory;
            const std::shared_ptr<const RootState>& root = listed_.at(place.logDir).root;
            Result<PartitionDir> files = absentPartition(directory, dir, root);
            if (root != nullptr && (place.absent || (files = glancePartition(directory, dir, root)))) {
                all.push_back({std::move(files).value(), shown(place.logDir, dir)});
                read.push_back(place);
            }
        }
        leaveOutScrubbed(all, read);
        const bool topicKnown = surveyed.partition.assignment.has_value();
        SurveyOptions options = surveyOptionsFor(all, settings, tieringOf(settings, topicKnown));
        const bool anyStartInDoubt = std::ranges::any_of(all, [](const ReplicaFiles& each) {
            return each.files.root->lock == LockState::Held || hasLostItsEpochs(each.files);
        });
        const TimestampMs retainedUntil = anyStartInDoubt ? lastRunAmong(all) : TimestampMs{};
        if (earlier != nullptr && earlier->onlyCopied && !options.facts.compacted) { // copies need no comparison
            const SurveyedPartition* const before = earlier->surveys.find({places.front().logDir, dir});
            options.digested = before != nullptr && agreesInContent(*before) ? before->digested : options.digested;
        }
        surveyed.digested = options.digested;
        // Of equal donors the first is taken. In a compacted log a missing segment leaves no hole, so size must decide.
        std::vector<std::size_t> order(all.size());
        std::iota(order.begin(), order.end(), std::size_t{0});
        std::ranges::stable_sort(order, std::greater(),
                                 [&](std::size_t i) { return options.facts.compacted ? all[i].files.logBytes() : 0; });
        for (const std::size_t i : order) {
            const std::optional<EarlierSurvey> known = earlierSurveyOf({read[i].logDir, dir}, options, earlier);
            std::optional<ReplicaState> state =
                read[i].absent ? absentReplica(all[i].files, surveyed.partition.assignment)
                               : surveyReplica(all[i], options, context_, known ? &*known : nullptr);
            if (state) {
                state->logDir = read[i].logDir;
                state->cleanShutdown = cleanShutdownOf(read[i].logDir);
                if (anyStartInDoubt) {
                    addBeginning(*state, all[i].files, settings, topicKnown, retainedUntil);
                }
                surveyed.partition.replicas.push_back(std::move(*state));
                surveyed.files.push_back(std::move(all[i]));
            }
        }
        confirmBeginnings(surveyed.partition.replicas);
        addMissingUploads(surveyed, *uploads_, settings, context_);
        for (const ContentConflict& conflict : compareContents(surveyed, options, context_)) {
            FindingDraft draft = draftOfLogDir("replica-diverged", Severity::Wrong, dir, {});
            draft.fact("other", escapeName(surveyed.files[conflict.other].shown)).fact("offset", conflict.offset);
            sink_(surveyed.partition.replicas[conflict.replica].logDir, std::move(draft).finish());
        }
        explainHoles(surveyed, case_, *uploads_, settings, context_);
        return surveyed;
    }

    std::optional<std::int64_t> cleanShutdownOf(std::size_t logDir) const
    {
        const auto [known, isNew] = cleanShutdowns_.try_emplace(logDir);
        if (isNew) {
            known->second = brokerStateOf(case_, logDir, *listed_.at(logDir).root).cleanShutdown;
        }
        return known->second;
    }

    /// Those in the offsets that no replica has, as the first replica that lacks any sees them. The others may have
    /// further transactions, and count where they know the offset of the marker.
    std::vector<LostMarker> lostMarkersOf(const SurveyedPartition& surveyed) const
    {
        std::vector<LostMarker> all;
        bool isFirst = true;
        for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
            const std::vector<OffsetSpan>& lost = surveyed.comparison.needs[i].lost;
            if (lost.empty() || !surveyed.partition.replicas[i].transactional) {
                continue;
            }
            MarkerSearch search{.witnesses = witnessesOf(surveyed)};
            for (const OffsetSpan& span : lost) {
                search.givenUp.push_back({span.from, span.to});
            }
            if (const auto markers = findLostMarkers(surveyed.files[i].files, search, context_)) {
                std::ranges::copy_if(markers.value(), std::back_inserter(all),
                                     [isFirst](const LostMarker& each) { return isFirst || each.exactOffset; });
            }
            isFirst = false;
        }
        return all;
    }

    std::vector<std::string> groupsIn(const SurveyedPartition& surveyed) const
    {
        std::vector<std::string> groups;
        const PartitionDir& files = surveyed.files[surveyed.comparison.reference].files;
        const LocalReplicas replicas({files.directory}, cluster_);
        for (const Group& group : readGroups(files, replicas, {.maxBytes = kMostGroupBytes}, context_).groups) {
            if (!group.removed) {
                groups.push_back(escapeName(group.id));
            }
        }
        return groups;
    }

    void report(const SurveyedPartition& surveyed, const ReplicaCheckOptions& options) const
    {
        const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
        ReplicaWords words{[&](std::size_t i) { return escapeName(surveyed.files[i].shown); }};
        words.markers = lostMarkersOf(surveyed);
        words.correctable = correctableOffsets(surveyed);
        words.showsKeys = options.showsKeys;
        if (surveyed.partition.name.starts_with(kOffsetsTopic) && !surveyed.comparison.needs.empty() &&
            std::ranges::any_of(replicas, [](const ReplicaState& each) { return !each.holes.empty(); })) {
            words.groups = groupsIn(surveyed);
        }
        reportReplicas(surveyed.partition, surveyed.comparison, words, [&](std::size_t i, Finding finding) {
            reported_.emplace(replicas[i].logDir, surveyed.partition.name);
            sink_(replicas[i].logDir, std::move(finding));
        });
    }

    const Case& case_;
    const RunContext& context_;
    const RootSink& sink_;
    const ListedCluster all_;
    const std::vector<const Broker*>& brokers_ = all_.brokers;
    const std::shared_ptr<const ClusterState>& cluster_ = all_.metadata;
    const Listings& listed_ = all_.listings;
    std::shared_ptr<const ElectionRules> rules_;
    std::shared_ptr<RemoteUploads> uploads_ = uploadsIn(case_, *brokers_.front());
    mutable std::set<std::pair<std::size_t, std::string>> reported_;            // the replicas that have a finding
    mutable std::map<std::size_t, std::optional<std::int64_t>> cleanShutdowns_; // by log dir
    mutable std::set<std::size_t> scrubbed_;                                    // the log dirs that were named as such
};

bool hasOnlyPartitionsInView(const Case& subject, const Broker& broker)
{
    return std::ranges::all_of(broker.logDirs,
                               [&](std::size_t i) { return subject.logDirs()[i].onlyDirs().has_value(); });
}

SurveyedPartition surveyInCluster(const Case& subject, std::size_t logDir, const std::string& dir, bool evenAlone,
                                  const RunContext& context, const EarlierReading* earlier = nullptr)
{
    const Broker& own = subject.brokerOf(logDir);
    std::vector<const Broker*> brokers;
    for (const Broker& broker : subject.brokers()) {
        const bool isPeer = !broker.successor && !own.successor && broker.clusterId == own.clusterId;
        if (&broker == &own || isPeer) {
            brokers.push_back(&broker);
        }
    }
    const RootSink ignore = [](std::size_t, const Finding&) {};
    return ClusterCheck(subject, std::move(brokers), context, ignore)
        .surveyOf(dir, evenAlone ? std::optional(logDir) : std::nullopt, earlier);
}

} // namespace

std::vector<SurveyedPartition> checkReplicas(const Case& subject, const ReplicaCheckOptions& options,
                                             const RunContext& context, const RootSink& sink)
{
    std::map<std::string, std::vector<const Broker*>> clusters;
    for (const Broker& broker : subject.brokers()) {
        if (!broker.successor) {
            clusters[broker.clusterId].push_back(&broker);
        }
    }
    const RunContext quiet = context.withoutProgress();
    std::vector<SurveyedPartition> troubled;
    for (auto& [id, brokers] : clusters) {
        const bool alone = brokers.size() == 1;
        const auto inView = std::ranges::find_if(brokers, &Broker::inView);
        if (inView != brokers.end() && !(alone && hasOnlyPartitionsInView(subject, **inView))) {
            ClusterCheck(subject, std::move(brokers), quiet, sink).run(options, troubled);
        }
    }
    return troubled;
}

SurveyedPartition surveyPartition(const Case& subject, const std::string& dir, const RunContext& context)
{
    return surveyInCluster(subject, subject.indexOf(), dir, false, context);
}

SurveyedPartition surveyWithPeers(const Case& subject, std::size_t logDir, const std::string& dir,
                                  const RunContext& context, const EarlierReading* earlier)
{
    return surveyInCluster(subject, logDir, dir, true, context, earlier);
}

ReplicaState brokerStateOf(const Case& subject, std::size_t logDir, const RootState& root)
{
    ReplicaState state = stateOfBroker(root);
    for (const std::size_t other : subject.brokerOf(logDir).logDirs) {
        const Directory& directory = *subject.logDirs()[other].directory;
        if (other == logDir || !state.cleanShutdown || !directory.hasRootFiles()) {
            continue;
        }
        // A metadata.log.dir has no checkpoints, and gets no clean shutdown file.
        const auto its = readRoot(directory);
        const bool holdsData = its && (its.value()->cleanMarker || !its.value()->recoveryPoints.entries.empty());
        if (holdsData && stateOfBroker(*its.value()).cleanShutdown != state.cleanShutdown) {
            state.cleanShutdown = -1;
        }
    }
    return state;
}

std::optional<Assignment> assignmentIn(const Case& subject, const ClusterState* cluster, const std::string& dir,
                                       const Settings& settings)
{
    if (cluster != nullptr) {
        return assignmentOf(*cluster, dir, settings);
    }
    const auto described = subject.evidence().partitions.find(dir);
    return described == subject.evidence().partitions.end() ? std::nullopt
                                                            : std::optional(assignmentOf(described->second, settings));
}

std::optional<std::vector<std::int32_t>> unseenReplicasOf(const Case& subject, const Finding& finding)
{
    const Broker& broker = subject.brokerOf(finding.logDir);
    const std::optional<Assignment> assignment =
        assignmentIn(subject, broker.cluster.get(), lastName(finding.partition()), broker.settings);
    if (!assignment) {
        return lastName(finding.partition()) == kGraylogJournal ? std::optional(std::vector<std::int32_t>())
                                                                : std::nullopt;
    }
    std::vector<std::int32_t> nodes = assignment->state.replicas;
    const auto isScrubbed = [&subject](const Broker& each) {
        return isScrubbedLogDir(*subject.logDirs()[each.logDirs.front()].directory);
    };
    const bool alone = nodes.size() == 1; // even if the copy lacks meta.properties
    const auto isPartial = [&](std::size_t i) { return lacksSegments(subject, i, lastName(finding.partition())); };
    const auto isComparable = [&](const Broker& each) {
        if (&each == &broker) {
            return true;
        }
        return (isScrubbed(broker) || !isScrubbed(each)) && std::ranges::none_of(each.logDirs, isPartial);
    };
    std::erase_if(nodes, [&](std::int32_t node) {
        return alone || std::ranges::any_of(subject.brokers(), [&](const Broker& each) {
                   return each.clusterId == broker.clusterId && each.nodeId == node && isComparable(each);
               });
    });
    return nodes;
}

void proposeTopicIdOfReplicas(Finding& finding, const Case& subject)
{
    const bool outdated = finding.has(Trait::ForeignTopicId) && finding.repair.verb == RepairVerb::None;
    if (!finding.has(Trait::PartitionMetadata) || finding.harmless || finding.severity == Severity::Info ||
        !offersVariant(finding, outdated ? "replicated" : "id-from-replicas") ||
        finding.evidence.find("proposedTopicId")) {
        return;
    }
    const Broker& own = subject.brokerOf(finding.logDir);
    std::set<std::string> ids;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const std::shared_ptr<const Directory>& directory = subject.logDirs()[i].directory;
        const auto root =
            !own.clusterId.empty() && subject.brokerOf(i).clusterId == own.clusterId ? readRoot(*directory) : Error{};
        const auto files = root ? glancePartition(directory, lastName(finding.partition()), root.value()) : Error{};
        if (files && files.value().metadata && isTopicId(files.value().metadata->topicId)) {
            ids.insert(files.value().metadata->topicId);
        }
    }
    const auto described = subject.evidence().topicIds.find(
        parsePartitionDirName(lastName(finding.partition())).value_or(PartitionDirName()).topic);
    // Unless another replica has the described ID, the description may be what is outdated.
    const bool replicated = outdated && described != subject.evidence().topicIds.end() &&
                            (ids.contains(described->second) ||
                             !unseenReplicasOf(subject, finding).value_or(std::vector<std::int32_t>()).empty());
    FindingDraft draft(std::move(finding));
    if (outdated) {
        if (replicated) {
            draft.variant("replicated").file.clear();
        }
    } else if (ids.size() == 1) {
        draft.variant("id-from-replicas").fact("proposedTopicId", *ids.begin());
    } else if (described != subject.evidence().topicIds.end()) {
        draft.variant("id-from-description").fact("proposedTopicId", described->second);
    }
    finding = std::move(draft).finish();
}

} // namespace core
