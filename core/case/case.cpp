#include "core/case/case.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

#include "core/case/broker_disks.h"
#include "core/case/listed_files.h"
#include "core/case/open_case.h"
#include "core/case/work_counts.h"
#include "core/input/frozen_dir.h"
#include "core/input/log_dir_set.h"
#include "core/input/lone_file.h"
#include "core/insight/retention.h"
#include "core/payload/cluster_settings.h"

namespace core {

namespace {

/// Equal for two ways to the same log dir. A partition without root files hides its siblings, so it is one of its own.
std::string identityOfLogDir(const Directory& directory, const std::string& partitionDir)
{
    if (const auto* const lone = dynamic_cast<const LoneFile*>(&directory)) {
        return lone->identity();
    }
    const std::optional<std::string> path = directory.diskPath();
    if (!path) {
        return fmt::format("{}", static_cast<const void*>(&directory));
    }
    return realPath(*path).value_or(*path) + '\0' + (directory.hasRootFiles() ? "" : partitionDir);
}

std::optional<TimestampMs> newestRootFileTime(const Directory& logDir)
{
    std::optional<TimestampMs> newest;
    const Result<std::vector<DirEntry>> entries = logDir.hasRootFiles() ? logDir.names("") : std::vector<DirEntry>();
    if (!entries) {
        return newest;
    }
    for (const DirEntry& entry : entries.value()) {
        if (entry.kind == EntryKind::File && isRootFile(parseFileName(entry.name).kind)) {
            if (const auto found = logDir.find(entry.name); found && found.value()) {
                newest = std::max(newest, std::optional(TimestampMs{found.value()->mtimeMs}));
            }
        }
    }
    return newest;
}

std::optional<std::int32_t> parsedNodeId(const std::string& text)
{
    std::int32_t id = 0;
    const bool parsed = std::from_chars(text.data(), text.data() + text.size(), id).ec == std::errc{};
    return parsed ? std::optional(id) : std::nullopt;
}

bool isSound(const ClusterState& state)
{
    return !state.lacksRecords() && !state.quorum.gap && state.asOf > Offset{0};
}

/// An empty metadata log is no witness: the node fetches everything from a voter before it looks at its partitions.
/// Its own files can still stop it.
ClusterState asFetchedInto(const ClusterState& empty, ClusterState fetched)
{
    fetched.quorum.bootstrapLevel = empty.quorum.bootstrapLevel;
    fetched.quorum.corruptSnapshot = empty.quorum.corruptSnapshot;
    fetched.quorum.corruptQuorumState = empty.quorum.corruptQuorumState;
    fetched.quorum.topicId = empty.quorum.topicId;
    fetched.liveAsOf = empty.liveAsOf;
    return fetched;
}

/// The copy of a node that does not vote may be all that is left, and a voter never fetches from that.
bool canBeFetched(const ClusterState& copy, std::optional<std::int32_t> from, std::optional<std::int32_t> by)
{
    const auto& voters = copy.quorum.voters;
    return isSound(copy) && (voters.contains(from.value_or(-1)) || !voters.contains(by.value_or(-1)));
}

/// The folders beside the only log dir that was found below a path.
std::vector<std::string> emptyDirsBeside(const Opened& opened)
{
    std::vector<std::string> empty;
    const std::optional<std::string> path = opened.directory->diskPath();
    if (opened.match != Opened::Match::Below || !path || !opened.directory->hasRootFiles()) {
        return empty;
    }
    const std::shared_ptr<const Directory> parent = diskDirectory(parentPath(*path), false);
    const LogDirSet set(parent, {{folderNameOf(*path), opened.directory}});
    std::ranges::transform(set.emptyDirs(), std::back_inserter(empty),
                           [&parent](const std::string& dir) { return parent->displayPath(dir); });
    return empty;
}

/// Log dirs of different clusters are one broker's if its server.properties lists them together.
void joinByLogDirsSetting(std::vector<BrokerDirs>& groups, const std::vector<CaseLogDir>& logDirs,
                          const SettingsFile& file)
{
    std::multiset<std::string> listed = logDirNamesIn(file.properties);
    const auto isListed = [&](const BrokerDirs& group) {
        return file.nodeId && group.nodeId == std::to_string(*file.nodeId) && !group.successor &&
               std::ranges::all_of(group.logDirs, [&](std::size_t i) {
                   return listed.count(folderNameOf(logDirs[i].directory->displayPath(""))) == 1;
               });
    };
    const auto first = std::ranges::find_if(groups, isListed);
    if (first == groups.end()) {
        return;
    }
    for (const std::size_t i : first->logDirs) { // the same name in another cluster's copy is no second disk
        listed.erase(folderNameOf(logDirs[i].directory->displayPath("")));
    }
    for (auto other = std::next(first); other != groups.end();) {
        if (other->clusterId == first->clusterId || !isListed(*other)) {
            ++other;
            continue;
        }
        first->mixedClusters = true;
        std::ranges::copy(other->logDirs, std::back_inserter(first->logDirs));
        other = groups.erase(other);
    }
}

/// A broker catches up with the quorum before it looks for strays. So a replica that it got after its own copy of the
/// metadata ends is no stray: that copy lost its end, or was collected before the partitions.
std::shared_ptr<const ClusterState> withLaterReplicas(const std::shared_ptr<const ClusterState>& own,
                                                      const ClusterState& newest, std::int32_t node)
{
    std::shared_ptr<ClusterState> merged;
    if (newest.asOf <= own->asOf || own->asOf == Offset{0}) { // no voter can fill an emptied copy
        return own;
    }
    for (const auto& [id, topic] : newest.topics) {
        for (const auto& [number, partition] : topic.partitions) {
            const ClusterPartition* const known = own->partitionOf(id, number);
            if (partition.hasReplica(node) && (known == nullptr || !known->hasReplica(node))) {
                merged = merged ? merged : std::make_shared<ClusterState>(*own);
                merged->topics.try_emplace(id, topic).first->second.partitions[number] = partition;
                merged->topicIdByName[topic.name] = id;
                if (const auto configs = newest.topicConfigs.find(topic.name); configs != newest.topicConfigs.end()) {
                    merged->topicConfigs[topic.name] = configs->second;
                }
            }
        }
    }
    return merged ? merged : own;
}

} // namespace

std::optional<std::vector<std::string>> CaseLogDir::onlyDirs() const
{
    std::vector<std::string> dirs;
    std::set<std::string_view> seen;
    for (const CaseView& view : views) {
        if (!view.dirs) {
            return std::nullopt;
        }
        std::ranges::copy_if(*view.dirs, std::back_inserter(dirs),
                             [&seen](const std::string& dir) { return seen.insert(dir).second; });
    }
    return dirs;
}

const CaseView* CaseLogDir::viewOf(const std::string& dir) const
{
    const auto found = std::ranges::find_if(
        views, [&dir](const CaseView& view) { return !view.dirs || std::ranges::count(*view.dirs, dir) > 0; });
    return found == views.end() ? nullptr : &*found;
}

Settings Broker::settingsOf(const std::string& topic) const
{
    return settingsOfTopic(settings, cluster.get(), topic, nodeId);
}

Settings Broker::settingsOf(const PartitionDir& partition) const
{
    return partition.name ? settingsOf(partition.name->topic) : settings;
}

TimestampMs Broker::timeOf(const PartitionDir& partition) const
{
    return timeGiven ? *time : std::max(time.value_or(TimestampMs{0}), latestFileTime(partition));
}

Case::Case(std::vector<CaseInput> inputs, StartOptions given, const RunContext& context, const CaseEvidence* evidence)
    : inputs_(std::move(inputs))
    , given_(std::move(given))
{
    ++casesOpened;
    gatherEvidence(evidence, context);
    std::map<std::string, std::size_t> known;
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
        addInput(i, known);
    }
    takeInventory();
    groupBrokers();
    for (const std::shared_ptr<const Directory>& other : given_.otherLogDirs) {
        if (!brokers_.empty() && known.emplace(identityOfLogDir(*other, {}), logDirs_.size()).second) {
            brokers_.front().logDirs.push_back(logDirs_.size());
            logDirs_.push_back({other, other->displayPath({})});
        }
    }
    for (Broker& broker : brokers_) {
        std::optional<TimestampMs>& time = fileTimes_.emplace_back();
        if (!broker.inView) {
            continue;
        }
        for (const std::size_t i : broker.logDirs) {
            broker.running = broker.running || hasRunningBroker(*logDirs_[i].directory);
            time = std::max(time, newestRootFileTime(*logDirs_[i].directory));
        }
        time = broker.running ? context.clock() : time;
        readBroker(broker, context);
    }
    catchUpWithPeers(context);
    applyGiven();
    assignEmptyDirs();
}

void Case::catchUpWithPeers(const RunContext& context)
{
    std::map<std::string, std::shared_ptr<const ClusterState>> newestByCluster;
    for (Broker& broker : brokers_) {
        if (broker.cluster != nullptr && broker.nodeId && !broker.peerLogDirs.empty() && given_.cluster == nullptr) {
            std::shared_ptr<const ClusterState>& newest = newestByCluster[broker.clusterId];
            newest = newest ? newest : newestMetadata(broker, context);
            broker.cluster = withLaterReplicas(broker.cluster, *newest, *broker.nodeId);
        }
    }
}

void Case::gatherEvidence(const CaseEvidence* named, const RunContext& context)
{
    CaseEvidence all = named != nullptr ? *named : CaseEvidence();
    addEvidenceAround(all, inputs_, context);
    all.stories = storiesOf(all.logs);
    if (inputs_.empty() && !all.empty()) {
        hasData_ = false;
        inputs_.push_back({Opened{.directory = memoryDirectory({})}, std::exchange(all.paths, {})});
    }
    evidence_ = std::make_shared<const CaseEvidence>(std::move(all));
}

void Case::addInput(std::size_t input, std::map<std::string, std::size_t>& known)
{
    const Opened& opened = inputs_[input].opened;
    const std::shared_ptr<const Directory> top = opened.logDirs != nullptr ? opened.logDirs : opened.directory;
    if (const auto* const set = dynamic_cast<const LogDirSet*>(top.get())) {
        origin_ = std::max(origin_, set->origin());
    }
    for (const LogDirSet::Member& member : logDirsIn(top)) {
        const std::string own = member.partial && !member.partitions.empty() ? member.partitions.front() : "";
        const auto [at, isNew] = known.emplace(
            identityOfLogDir(*member.directory, member.directory == top ? opened.partitionDir : own), logDirs_.size());
        if (isNew) {
            logDirs_.push_back({member.directory, member.path});
        }
        CaseView view{input};
        if (member.directory == opened.directory) {
            view.file = opened.file;
            if (!opened.partitionDir.empty()) {
                view.dirs = {opened.partitionDir};
            } else if (opened.what == Opened::What::File) {
                view.dirs.emplace();
            }
        } else if (top == opened.directory) {
            view.prefix = member.path;
            view.dirs = member.partial ? std::optional(member.partitions) : std::nullopt;
        } else {
            continue;
        }
        logDirs_[at->second].views.push_back(std::move(view));
    }
}

void Case::takeInventory()
{
    std::set<std::string> emptyOnDisk;
    for (const CaseInput& input : inputs_) {
        if (const LogDirSet* const set = input.opened.logDirs != nullptr
                                             ? input.opened.logDirs.get()
                                             : dynamic_cast<const LogDirSet*>(input.opened.directory.get())) {
            for (const std::string& dir : set->emptyDirs()) {
                emptyDirs_.push_back(dir);
                emptyOnDisk.insert(realPath(set->displayPath(dir)).value_or(dir));
            }
            for (const Error& error : set->unsearched()) {
                unread_.push_back({Unread::Kind::Data, error});
            }
        } else {
            for (const std::string& dir : emptyDirsBeside(input.opened)) {
                emptyDirs_.push_back(dir);
                emptyOnDisk.insert(realPath(dir).value_or(dir));
            }
        }
        if (input.opened.archive != nullptr && input.opened.archive->damage) {
            unread_.push_back({Unread::Kind::Data, *input.opened.archive->damage});
        }
    }
    for (const GivenPath& given : evidence_->given) {
        const bool empty = given.role == GivenPath::Role::EmptyFolder;
        if (given.why) {
            unread_.push_back({empty ? Unread::Kind::EmptyFolder : Unread::Kind::Data, *given.why, given.path});
        }
        if (empty && emptyOnDisk.insert(realPath(given.path).value_or(given.path)).second) {
            emptyDirs_.push_back(realPath(given.path).value_or(given.path));
        }
    }
    for (const Error& error : evidence_->unread) {
        unread_.push_back({Unread::Kind::Evidence, error});
    }
    std::set<std::string> told; // the searches for data and for evidence meet the same closed folder
    std::erase_if(unread_, [&told](const Unread& each) { return !told.insert(each.why.detail).second; });
}

std::vector<std::string> Case::paths() const
{
    std::vector<std::string> paths;
    if (!evidence_->given.empty() &&
        std::ranges::none_of(inputs_, [](const CaseInput& input) { return input.paths.empty(); })) {
        std::ranges::transform(evidence_->given, std::back_inserter(paths), &GivenPath::path);
        return paths;
    }
    for (const CaseInput& input : inputs_) {
        const Opened& opened = input.opened;
        if (input.paths.empty()) {
            paths.push_back(opened.directory->displayPath(joinPath(opened.partitionDir, opened.file)));
        }
        std::ranges::copy(input.paths, std::back_inserter(paths));
    }
    std::ranges::copy(evidence_->paths, std::back_inserter(paths));
    return paths;
}

void Case::groupBrokers()
{
    std::vector<std::shared_ptr<const Directory>> directories;
    std::ranges::transform(logDirs_, std::back_inserter(directories), &CaseLogDir::directory);
    std::vector<BrokerDirs> groups = groupByBroker(directories, origin_);
    const std::size_t byIds = groups.size();
    for (const SettingsFile& file : evidence_->settings) {
        joinByLogDirsSetting(groups, logDirs_, file);
    }
    if (groups.size() < byIds && inputs_.size() == 1) {
        inputs_.front().opened.takenAs = describeBrokers(groups);
    }
    for (const BrokerDirs& group : groups) {
        Broker broker{.logDirs = group.logDirs,
                      .peerLogDirs = peerLogDirs(groups, group),
                      .clusterId = group.successor ? "" : group.clusterId,
                      .nodeId = parsedNodeId(group.nodeId),
                      .kraft = group.kraft,
                      .successor = group.successor,
                      .inContainer = !group.container.empty()};
        for (const std::size_t i : group.logDirs) {
            logDirs_[i].broker = brokers_.size();
            broker.rootFiles = broker.rootFiles || logDirs_[i].directory->hasRootFiles();
            broker.inView = broker.inView || !logDirs_[i].views.empty();
        }
        brokers_.push_back(std::move(broker));
    }
    if (inputs_.size() > 1 && logDirs_.size() > 1 && std::ranges::any_of(brokers_, &Broker::rootFiles)) {
        takenAs_ = describeBrokers(groups);
    }
}

void Case::readBroker(Broker& broker, const RunContext& context) const
{
    std::vector<std::size_t> candidates = broker.logDirs;
    if (broker.kraft) {
        std::ranges::copy(broker.peerLogDirs, std::back_inserter(candidates));
    }
    const RunContext quiet = context.withoutProgress();
    broker.cluster = given_.cluster;
    // Its own copy counts even if it is broken. Without one, or with an empty one, the first sound copy of a peer does.
    bool borrowed = false;
    for (auto i = candidates.begin();
         i != candidates.end() && (broker.cluster == nullptr || (borrowed && !isSound(*broker.cluster))); ++i) {
        Result<std::optional<ClusterState>> state = readClusterState(*logDirs_[*i].directory, quiet);
        if (!state) {
            broker.clusterError = broker.clusterError.value_or(state.error());
        } else if (state.value()) {
            borrowed = i - candidates.begin() >= std::ssize(broker.logDirs);
            broker.cluster = std::make_shared<const ClusterState>(*std::move(state).value());
        }
    }
    for (const std::size_t i : broker.peerLogDirs) {
        if (borrowed || broker.cluster == nullptr || broker.cluster->asOf > Offset{0}) {
            break;
        }
        Result<std::optional<ClusterState>> state = readClusterState(*logDirs_[i].directory, quiet);
        if (state && state.value() && canBeFetched(*state.value(), brokerOf(i).nodeId, broker.nodeId)) {
            broker.cluster =
                std::make_shared<const ClusterState>(asFetchedInto(*broker.cluster, *std::move(state).value()));
        }
    }
    broker.writer = writerVersionOf(directoriesOf(broker.logDirs), broker.cluster.get());
}

void Case::applyGiven()
{
    for (std::size_t i = 0; i < brokers_.size(); ++i) {
        Broker& broker = brokers_[i];
        broker.timeGiven = given_.now.has_value();
        broker.time = given_.now ? given_.now : fileTimes_[i];
        Settings& settings = broker.settings = given_.settings;
        if (broker.inView) {
            evidence_->addSettings(settings, broker.nodeId, brokers_.size() == 1);
        }
        if (!settings.isReleaseGiven() && settings.releaseSource != SettingSource::BrokerFile) {
            settings.release = broker.writer ? broker.writer->release : kNewestRelease;
            settings.releaseSource = broker.writer ? SettingSource::ClusterMetadata : SettingSource::Default;
        }
        if (brokers_.size() > 1) { // one server.properties stands for all of them
            settings.given.erase("node.id");
            settings.given.erase("broker.id");
        }
    }
}

std::size_t Case::indexOf(const Directory* directory) const
{
    auto found = std::ranges::find(logDirs_, directory, [](const CaseLogDir& each) { return each.directory.get(); });
    if (found == logDirs_.end() && directory != nullptr && directory->diskPath()) { // it was given twice
        const std::optional<std::string> path = realPath(*directory->diskPath());
        found = std::ranges::find_if(logDirs_, [&path](const CaseLogDir& each) {
            return path && realPath(each.directory->diskPath().value_or("")) == path;
        });
    }
    if (found == logDirs_.end()) {
        found = std::ranges::find_if(logDirs_, [](const CaseLogDir& each) { return !each.views.empty(); });
    }
    return found == logDirs_.end() ? 0 : static_cast<std::size_t>(found - logDirs_.begin());
}

std::vector<std::shared_ptr<const Directory>> Case::directoriesOf(const std::vector<std::size_t>& logDirs) const
{
    std::vector<std::shared_ptr<const Directory>> directories;
    std::ranges::transform(logDirs, std::back_inserter(directories),
                           [this](std::size_t i) { return logDirs_[i].directory; });
    return directories;
}

std::shared_ptr<const ClusterState> Case::newestMetadata(const Broker& broker, const RunContext& context) const
{
    std::shared_ptr<const ClusterState> newest;
    const auto rank = [](const ClusterState& state) { return std::tuple(isSound(state), state.lastEpoch, state.asOf); };
    for (const Broker& node : brokers_) {
        if (node.clusterId != broker.clusterId || node.successor) {
            continue;
        }
        std::shared_ptr<const ClusterState> state = node.cluster;
        for (auto i = node.logDirs.begin(); !node.inView && state == nullptr && i != node.logDirs.end(); ++i) {
            if (auto read = readClusterState(*logDirs_[*i].directory, context); read && read.value()) {
                state = std::make_shared<const ClusterState>(*std::move(read).value());
            }
        }
        if (state != nullptr && (newest == nullptr || rank(*state) > rank(*newest))) {
            newest = state;
        }
    }
    return newest;
}

StartOptions Case::contextOf(std::size_t logDir) const
{
    StartOptions options = given_;
    if (logDirs_.empty()) {
        return options;
    }
    const Broker& broker = brokerOf(logDir);
    options.settings = broker.settings;
    options.cluster = broker.cluster;
    options.otherLogDirs.clear();
    for (const std::size_t other : broker.logDirs) {
        const std::shared_ptr<const Directory>& directory = logDirs_[other].directory;
        if (other != logDir && (directory->hasRootFiles() || std::ranges::count(given_.otherLogDirs, directory) > 0)) {
            options.otherLogDirs.push_back(directory);
        }
    }
    return options;
}

StartOptions Case::startOptions(std::size_t logDir) const
{
    StartOptions options = contextOf(logDir);
    if (!logDirs_.empty()) {
        options.now = brokerOf(logDir).time;
        options.place = placeOf(*logDirs_[logDir].directory);
        options.checksIdentity = !logDirs_[logDir].onlyDirs();
        if (!brokerOf(logDir).emptyDisks.empty()) {
            options.otherLogDirs.push_back(memoryDirectory({}));
        }
    }
    return options;
}

Case Case::assuming(StartOptions given) const
{
    Case other = *this;
    given.otherLogDirs = given_.otherLogDirs;
    given.cluster = given_.cluster;
    other.given_ = std::move(given);
    other.applyGiven();
    return other;
}

Case Case::narrowedTo(const std::vector<std::string>& dirs) const
{
    Case other = *this;
    for (CaseLogDir& logDir : other.logDirs_) {
        for (CaseView& view : logDir.views) {
            std::vector<std::string> kept;
            for (const std::string& dir : dirs) {
                const std::string name = dir.substr(dir.rfind('/') + 1);
                if (joinPath(view.prefix, name) == dir && (!view.dirs || std::ranges::count(*view.dirs, name) > 0)) {
                    kept.push_back(name);
                }
            }
            view.dirs = std::move(kept);
            view.file.clear();
        }
    }
    return other;
}

Case Case::viewing(const std::map<std::size_t, std::optional<std::vector<std::string>>>& logDirs) const
{
    Case other = *this;
    for (Broker& broker : other.brokers_) {
        broker.inView = false;
    }
    for (std::size_t i = 0; i < logDirs_.size(); ++i) {
        CaseLogDir& logDir = other.logDirs_[i];
        if (const auto wanted = logDirs.find(i); wanted == logDirs.end()) {
            logDir.views.clear();
        } else if (wanted->second) {
            logDir.views.resize(1);
            logDir.views.front().dirs = wanted->second;
            logDir.views.front().file.clear();
        }
        other.brokers_[logDir.broker].inView |= !logDir.views.empty();
    }
    return other;
}

Case Case::showing(CaseInput part) const
{
    const std::size_t logDir = indexOf(part.opened.directory.get());
    Case other = viewing({{logDir, std::nullopt}});
    CaseView view;
    if (!part.opened.partitionDir.empty()) {
        view.dirs = {part.opened.partitionDir};
    }
    other.logDirs_[logDir].directory = part.opened.directory;
    other.logDirs_[logDir].views = {std::move(view)};
    other.inputs_ = {std::move(part)};
    return other;
}

Case Case::withCopies(std::size_t logDir, ReplicaCopies copies) const
{
    Case other = *this;
    other.logDirs_.at(logDir).copies = std::make_shared<const ReplicaCopies>(std::move(copies));
    return other;
}

Case Case::afterChanges(const std::map<std::size_t, std::shared_ptr<const Directory>>& changed, bool metadataChanged,
                        const RunContext& context) const
{
    Case other = *this;
    for (const auto& [logDir, directory] : changed) {
        other.logDirs_.at(logDir).directory = directory;
    }
    if (metadataChanged) {
        for (Broker& broker : other.brokers_) {
            if (broker.inView) {
                other.readBroker(broker, context);
            }
        }
        other.catchUpWithPeers(context);
        other.applyGiven();
    }
    return other;
}

Case Case::afterChange(std::shared_ptr<const Directory> changed, const std::vector<std::string>& dirs,
                       const RunContext& context) const
{
    Case other = afterChanges({{indexOf(), std::move(changed)}}, true, context);
    other.logDirs_.at(indexOf()).views = {{.dirs = dirs.empty() ? std::nullopt : std::optional(dirs)}};
    return other;
}

void addEvidenceAround(CaseEvidence& evidence, const std::vector<CaseInput>& inputs, const RunContext& context)
{
    std::set<std::string> searched; // several partitions of one log dir may be given
    for (const CaseInput& input : inputs) {
        const std::shared_ptr<const Directory>& folder = input.opened.surroundings;
        if (folder != nullptr && input.opened.match != Opened::Match::Nothing &&
            searched.insert(identityOfLogDir(*folder, {})).second) {
            addEvidenceIn(evidence, *folder, context);
        }
        addFileListAbove(evidence, *input.opened.directory, context);
    }
}

Case caseOf(std::shared_ptr<const Directory> logDir, StartOptions given, const RunContext& context)
{
    return {{{Opened{.directory = std::move(logDir)}}}, std::move(given), context};
}

} // namespace core
