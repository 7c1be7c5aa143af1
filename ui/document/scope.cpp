// mapOf() lists the brokers and replicas of a case, which is everything that the user opened. The other functions look
// up in that map what the check has found, and ScopeReader chooses the replica of each partition whose records are
// shown.
//
// The assessment is the result of the check, and an incident in it is the findings that have one cause. A survey is the
// comparison of a partition's replicas. A glance reads only names, sizes and the ends of files.

#include "ui/document/scope.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>
#include <tuple>

#include "core/base/escape.h"
#include "core/diagnosis/listing/replica_choice.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/io/path.h"
#include "core/storage/open/open_input.h"
#include "ui/document/names.h"

namespace ui {

namespace {

std::vector<CaseBroker> brokersOf(const std::vector<core::LogDirSet::Member>& members, core::LogDirOrigin origin)
{
    std::vector<std::shared_ptr<const core::Directory>> directories;
    std::ranges::transform(members, std::back_inserter(directories), &core::LogDirSet::Member::directory);
    const std::vector<core::BrokerDirs> groups = core::groupByBroker(directories, origin);
    std::vector<CaseBroker> brokers;
    for (const core::BrokerDirs& group : groups) {
        // A broker is shown by its node ID, or by its path if that ID is unknown or another has it too.
        const bool named =
            !group.nodeId.empty() && std::ranges::count(groups, group.nodeId, &core::BrokerDirs::nodeId) == 1;
        brokers.push_back(
            {group.nodeId, named ? "" : members[group.logDirs.front()].path, group.logDirs, group.clusterId});
    }

    // The IDs are text. With the shorter ones first, they are in numerical order.
    std::ranges::stable_sort(brokers, {},
                             [](const CaseBroker& each) { return std::pair(each.nodeId.size(), each.nodeId); });
    return brokers;
}

/// The comparison of the replica's partition, and its number there. Null unless the replicas differ.
std::pair<const core::SurveyedPartition*, std::size_t> surveyOf(const core::Assessment& assessment, const CaseMap& map,
                                                                const CaseReplica& replica)
{
    for (const core::SurveyedPartition& survey : assessment.replicas) {
        // `needs` has an entry for each compared replica, in the order of `partition.replicas`.
        for (std::size_t i = 0; survey.partition.name == replica.name && i < survey.comparison.needs.size(); ++i) {
            if (std::ranges::count(map.brokers[replica.broker].logDirs, survey.partition.replicas[i].logDir) > 0) {
                return {&survey, i};
            }
        }
    }
    return {};
}

/// Opens the replicas of one partition, and keeps the one whose records are shown.
class ReplicaOpener {
public:
    explicit ReplicaOpener(const ScopeReader& reader)
        : reader_(reader)
    {
    }

    /// Nothing if none of them can be listed.
    std::optional<ScopedPartition> choose(const std::vector<const CaseReplica*>& replicas,
                                          const core::RunContext& context)
    {
        std::vector<ScopedPartition> readable;
        std::vector<core::OfferedReplica> offered;
        for (const CaseReplica* const replica : replicas) {
            if (const std::shared_ptr<const core::PartitionDir> files = filesOf(*replica)) {
                readable.push_back({replica->dir, replica->listedAs, files});
                offered.push_back({core::escapeName(replica->dir), files.get(), surveyedStateOf(*replica)});
            }
        }
        if (readable.empty()) {
            return std::nullopt;
        }

        core::ReplicaChoice choice =
            core::chooseReplica(offered, core::ChoiceDepth::SegmentEnds, reader_.caseSource(), context);
        readable[choice.chosen].notes = std::move(choice.notes);
        return std::move(readable[choice.chosen]);
    }

private:
    std::shared_ptr<const core::PartitionDir> filesOf(const CaseReplica& replica)
    {
        const core::Opened one = core::selectPartition(reader_.opened, replica.dir);
        std::shared_ptr<const core::RootState>& root = roots_[one.directory.get()];
        if (root == nullptr) {
            const auto read = core::readRoot(*one.directory);
            root = read ? read.value() : std::make_shared<const core::RootState>();
        }
        auto files = core::glancePartition(one.directory, one.partitionDir, root);
        return files ? std::make_shared<const core::PartitionDir>(std::move(files).value()) : nullptr;
    }

    const core::ReplicaState* surveyedStateOf(const CaseReplica& replica) const
    {
        if (reader_.assessment == nullptr) {
            return nullptr;
        }
        const auto [survey, i] = surveyOf(*reader_.assessment, *reader_.map, replica);
        return survey != nullptr && !survey->partition.replicas[i].absent ? &survey->partition.replicas[i] : nullptr;
    }

    const ScopeReader& reader_;
    std::map<const core::Directory*, std::shared_ptr<const core::RootState>> roots_; // each is read only once
};

CaseReplica replicaInDir(const std::string& dir, std::size_t broker, bool foreign)
{
    const std::string name = dir.substr(dir.rfind('/') + 1);
    CaseReplica replica{.dir = dir, .name = name, .topic = name, .broker = broker, .foreign = foreign};
    if (const std::optional<core::PartitionDirName> parsed = core::parsePartitionDirName(name)) {
        replica.topic = parsed->topic;
        replica.partition = parsed->partition;
    }
    return replica;
}

/// Sets CaseReplica::listedAs.
void namePartitions(CaseMap& map)
{
    std::vector<core::ReplicaIdentity> dirs;
    dirs.reserve(map.replicas.size());
    for (CaseReplica& replica : map.replicas) {
        replica.listedAs = replica.name;
        dirs.push_back({replica.name, map.brokers[replica.broker].clusterId});
    }

    const std::vector<std::vector<std::size_t>> partitions = core::groupByPartition(dirs);
    std::unordered_map<std::string_view, int> namesakes;
    for (const std::vector<std::size_t>& replicas : partitions) {
        ++namesakes[dirs[replicas.front()].dirName];
    }
    for (const std::vector<std::size_t>& replicas : partitions) {
        // An unknown cluster ID is empty, and so the least.
        const core::ReplicaIdentity& partition =
            dirs[std::ranges::max(replicas, {}, [&dirs](std::size_t each) { return dirs[each].clusterId; })];
        if (namesakes[partition.dirName] == 1) {
            continue;
        }
        for (const std::size_t replica : replicas) {
            map.replicas[replica].listedAs = partition.dirName + " (" + partition.clusterId + ')';
        }
    }
}

} // namespace

QString placeOfScope(const Scope& scope)
{
    // No partition dir begins with a slash.
    return QStringLiteral("/%1/%2").arg(scope.broker ? QString::number(*scope.broker) : QString(),
                                        decodedName(scope.topic));
}

CaseMap mapOf(const std::shared_ptr<const core::Directory>& directory, const core::LogDirListing& listing)
{
    const std::vector<core::LogDirSet::Member> members = core::logDirsIn(directory);
    // The origin says whether the user listed the log dirs or they were found in a folder. It affects which of them
    // count as one broker.
    const auto* const set = dynamic_cast<const core::LogDirSet*>(directory.get());
    CaseMap map;
    map.brokers = brokersOf(members, set != nullptr ? set->origin() : core::LogDirOrigin::Listed);
    std::map<std::string, std::size_t> brokerByPath;
    for (std::size_t broker = 0; broker < map.brokers.size(); ++broker) {
        for (const std::size_t logDir : map.brokers[broker].logDirs) {
            brokerByPath[members[logDir].path] = broker;
        }
    }

    // Until the replicas are sorted, byDir only serves to skip a directory that is listed twice.
    const auto addReplicas = [&](const std::vector<std::string>& dirs, bool foreign) {
        for (const std::string& dir : dirs) {
            if (!map.byDir.emplace(dir, 0).second) {
                continue;
            }
            const std::size_t slash = dir.rfind('/');
            const std::string logDirPath = slash == std::string::npos ? "" : dir.substr(0, slash);
            map.replicas.push_back(replicaInDir(dir, brokerByPath[logDirPath], foreign));
        }
    };
    map.replicas.reserve(listing.partitionDirs.size() + listing.foreignDirs.size());
    map.byDir.reserve(map.replicas.capacity());
    addReplicas(listing.partitionDirs, /*foreign=*/false);
    addReplicas(listing.foreignDirs, /*foreign=*/true);
    namePartitions(map);

    std::ranges::sort(map.replicas, {}, [](const CaseReplica& each) {
        return std::tuple(each.topic.starts_with("__"), std::string_view(each.topic), each.partition,
                          std::string_view(each.listedAs), each.broker, std::string_view(each.dir));
    });
    for (std::size_t i = 0; i < map.replicas.size(); ++i) {
        map.byDir[map.replicas[i].dir] = i;
    }
    return map;
}

const CaseReplica* CaseMap::find(const std::string& dir) const
{
    const auto found = byDir.find(dir);
    return found == byDir.end() ? nullptr : &replicas[found->second];
}

const CaseReplica* CaseMap::replicaOf(const core::Finding& finding) const
{
    // A finding about a directory with an invalid name has no partition, and gives that directory as its file.
    return find(finding.partition().empty() ? finding.file : finding.partition());
}

QString CaseMap::brokerName(std::size_t broker) const
{
    const CaseBroker& each = brokers.at(broker);
    if (!each.path.empty()) {
        return escapedName(each.path);
    }
    return each.nodeId.empty() ? QCoreApplication::translate("ui::CaseMap", "Log directory")
                               : QCoreApplication::translate("ui::CaseMap", "Broker %1").arg(escapedName(each.nodeId));
}

QString CaseMap::nameOf(const std::string& dir) const
{
    const CaseReplica* const replica = find(dir);
    const QString name = replica != nullptr ? escapedName(replica->name) : QString();
    return replica != nullptr && brokers.size() > 1 ? QStringLiteral("%1 (%2)").arg(name, brokerName(replica->broker))
                                                    : name;
}

std::int64_t CaseMap::lackOf(const core::Assessment& assessment, const CaseReplica& replica) const
{
    const auto [survey, i] = surveyOf(assessment, *this, replica);
    return survey != nullptr ? core::offsetsLackedBy(survey->comparison.needs[i]) : 0;
}

const CaseReplica* CaseMap::intactCopy(const core::Assessment& assessment, const std::string& dir,
                                       core::Offset offset) const
{
    const CaseReplica* const own = find(dir);
    if (own == nullptr) {
        return nullptr;
    }
    const auto [survey, i] = surveyOf(assessment, *this, *own);
    const auto source = survey != nullptr ? core::intactSourceOf(survey->comparison.needs[i], offset) : std::nullopt;
    if (!source) {
        return nullptr;
    }

    const std::size_t logDir = survey->partition.replicas[*source].logDir;
    const auto donor = std::ranges::find_if(replicas, [&](const CaseReplica& each) {
        return each.name == own->name && std::ranges::count(brokers[each.broker].logDirs, logDir) > 0;
    });
    return donor != replicas.end() ? &*donor : nullptr;
}

std::function<bool(std::size_t)> CaseMap::findingsIn(const core::Assessment& assessment, const Scope& scope) const
{
    if (scope == Scope{}) {
        return {};
    }
    return [this, &assessment, scope](std::size_t index) {
        const core::Finding& finding = assessment.findings[index];
        if (const CaseReplica* const replica = replicaOf(finding); replica != nullptr && !replica->foreign) {
            return replica->isIn(scope);
        }

        // The finding is about a broker or an absent replica. A broker's problem concerns all its topics.
        if (scope.broker && std::ranges::count(brokers.at(*scope.broker).logDirs, finding.logDir) == 0) {
            return false;
        }
        if (scope.topic.empty()) {
            return true;
        }
        const auto name = core::parsePartitionDirName(core::lastName(finding.partition()));
        return name ? name->topic == scope.topic : core::isProblem(finding);
    };
}

std::vector<const core::CaseIncident*> CaseMap::incidentsIn(const core::Assessment& assessment,
                                                            const Scope& scope) const
{
    const std::function<bool(std::size_t)> isInScope = findingsIn(assessment, scope);
    std::vector<const core::CaseIncident*> shown;
    for (const core::CaseIncident& incident : assessment.incidents) {
        if (!isInScope || std::ranges::any_of(incident.findings, isInScope)) {
            shown.push_back(&incident);
        }
    }
    return shown;
}

core::CaseSource ScopeReader::caseSource() const
{
    return [known = subject] { return known.get(); };
}

core::Result<ScopedPartitions> ScopeReader::read(const core::RunContext& context) const
{
    if (open) {
        return ScopedPartitions{{*open}};
    }

    // The replicas of a partition are neighbours in the map.
    std::vector<std::vector<const CaseReplica*>> partitions;
    for (const CaseReplica& replica : map->replicas) {
        if (replica.foreign || !replica.isIn(scope)) {
            continue;
        }
        if (partitions.empty() || partitions.back().front()->listedAs != replica.listedAs) {
            partitions.emplace_back();
        }
        partitions.back().push_back(&replica);
    }

    ScopedPartitions all;
    ReplicaOpener opener(*this);
    for (const std::vector<const CaseReplica*>& replicas : partitions) {
        std::optional<ScopedPartition> chosen = opener.choose(replicas, context);
        if (context.stopRequested()) {
            return core::Error{core::Errc::Cancelled, {}};
        }
        if (chosen) {
            all.list.push_back(std::move(*chosen));
        } else {
            ++all.unreadable;
        }
    }
    return all;
}

} // namespace ui
