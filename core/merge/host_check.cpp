// The procedure for one host has these steps, whose commands must run as they are printed:
//
//   1. For each log dir of another broker that has one of the partitions:
//        mkdir FOLDER && scp -pr -- kafka-2:/data/orders-0 kafka-2:/data/meta.properties ... FOLDER
//   2. Stop the broker, or keep it stopped.
//   3. seglens check /data/orders-0 --replica FOLDER ..., which prints the repair. It only reads the copies.
//   4. Merge again.
//
// The check names only the partition directories with a problem. If a problem is elsewhere (a directory is absent, or a
// root file is wrong), it names the host's whole log dirs instead.

#include "core/merge/host_check.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/hash.h"
#include "core/base/shell_word.h"
#include "core/case/origin_commands.h"
#include "core/health/replicas/replica_findings.h"
#include "core/io/path.h"
#include "core/steps/case_commands.h"

namespace core {

namespace {

template <class Names>
Text namesPhrase(const Names& names)
{
    std::vector<Text> items;
    items.reserve(names.size());
    for (const std::string& name : names) {
        items.push_back(sentence("%1", {arg::name(name)}));
    }
    return listPhrase(items);
}

/// Those of some wanted partitions that a log dir lists, by whether there is a directory to copy or check.
struct ListedDirs {
    std::vector<std::string> present = {};
    std::vector<std::string> absent = {};
};

class HostCheck {
public:
    HostCheck(std::size_t host, const HostTrouble& trouble, std::span<const HostSummary> hosts,
              std::span<const HostedLogDir> logDirs)
        : host_(host)
        , trouble_(trouble)
        , hosts_(hosts)
        , logDirs_(logDirs)
    {
        for (const HostedLogDir& logDir : logDirs) {
            if (logDir.host == host) {
                ownLogDirs_.push_back(&logDir);
            }
        }
    }

    HostProcedure steps() &&
    {
        addOwnPaths();
        HostProcedure steps = fetchSteps();
        const bool hasCopies = !steps.empty();

        // Whole log dirs include the host's metadata log anyway. A check with copies gets a metadata log only if one
        // lies beside its own partitions, or if a peer's is newer and so was fetched too. If the host's metadata log is
        // on another disk and up to date, such a check runs without it, like a check of partitions that were sent
        // alone.
        if (!hasCopies && !checksWholeLogDirs_) {
            addOwnMetadataLog();
        }

        // A stopped broker must stay so from the beginning. A running one is down for a shorter time if the copies are
        // there first. It keeps running if its result only asks for another check, and no repair is expected there.
        // In a merge, Step::brokers holds hosts.
        const Step stop{.kind = StepSpec::Stop, .brokers = {host_}};
        if (!isRunning()) {
            steps.insert(steps.begin(), stop);
        } else if (trouble_.needsStop) {
            steps.push_back(stop);
        }

        // orderSteps() sorts the steps of all hosts by their kinds, so here a kind only gives a step's place.
        //
        // This mark prints nothing. It puts the check behind the fetches of all hosts. All copies are then taken before
        // any repair, so that each host's check sees the same files and decides alike.
        const Step afterAllFetches{.kind = StepSpec::Repair};
        // As a Hold, the check lets no step start a broker before the repairs that it prints are done.
        const Step checkOnThisHost{.text = onHost(hosts_[host_].name, checkText(hasCopies)),
                                   .command = checkCommand(),
                                   .kind = StepSpec::Hold};
        // The final check of a merge is another merge. orderedSteps() in host_steps.cpp gives this mark its words.
        const Step mergeAgain{.kind = StepSpec::Check};

        steps.push_back(afterAllFetches);
        steps.push_back(checkOnThisHost);
        steps.push_back(mergeAgain);
        return steps;
    }

private:
    bool isRunning() const
    {
        return std::ranges::any_of(ownLogDirs_, [](const HostedLogDir* own) { return own->info.broker.running; });
    }

    /// Whether the log dir is of another broker in the same cluster, so that replicas can be fetched from it.
    ///
    /// Each result counts as a host, and two can have one node ID, as when a broker was checked twice. Say that hosts 0
    /// and 2 are both node 1. The log dirs of both then have `firstHostOfSameNode` 0, which stands for that node. Other
    /// hosts fetch from host 0 only, or they would get one replica twice. Hosts 0 and 2 never fetch from each other.
    bool isOfPeer(const HostedLogDir& other) const
    {
        const bool isFirstOfItsNode = other.host == other.firstHostOfSameNode;
        const auto isOtherNodeOfSameCluster = [&other](const HostedLogDir* own) {
            const bool isOtherNode = own->firstHostOfSameNode != other.host;
            return isOtherNode && own->info.clusterId == other.info.clusterId;
        };
        return isFirstOfItsNode && std::ranges::any_of(ownLogDirs_, isOtherNodeOfSameCluster);
    }

    /// Looks up partitions in a log dir, and mixes each replica that it finds into stateHash_.
    ///
    /// The hash only serves folderFor(). It takes the corrupt tail, the number of holes and the log end, because a
    /// repair or new records change those. Its value has no meaning, and nothing reads a folder's name back, so
    /// reordering the lookups only changes the names that are printed.
    ListedDirs lookUp(const HostedLogDir& logDir, const PartitionNames& wanted)
    {
        ListedDirs listed;
        if (wanted.empty()) {
            return listed;
        }
        for (std::size_t i = 0; i < logDir.replicas.size(); ++i) {
            const std::string_view dir = logDir.replicas.partition(i);
            if (!wanted.contains(dir)) {
                continue;
            }
            const ReplicaState state = logDir.replicas.unpack(i).state;
            stateHash_ = hashOf(stateHash_ + state.tail.bytes.size + state.holes.size(),
                                static_cast<std::uint64_t>(state.end.value));

            // A directory that is left from a deleted topic of the same name is no replica of this partition. A repair
            // moves it away, so no command may name it.
            if (state.absent || logDir.dirsOfDeletedTopics.contains(dir)) {
                listed.absent.emplace_back(dir);
            } else {
                listed.present.emplace_back(dir);
            }
        }
        return listed;
    }

    bool hasMetadataLog(const HostedLogDir& logDir) { return !lookUp(logDir, {kClusterMetadataDir}).present.empty(); }

    /// Names the host's partition directories if each problem is in one of them, and otherwise its log dirs.
    void addOwnPaths()
    {
        std::set<std::string> found;
        for (const HostedLogDir* const own : ownLogDirs_) {
            const ListedDirs listed = lookUp(*own, trouble_.partitions);
            for (const std::string& dir : listed.present) {
                found.insert(dir);
                checkedPaths_.push_back(joinPath(own->commandPath(), rawName(dir)));
            }
        }

        // A name is not found if its directory is absent, or if it is "", which stands for the root files.
        checksWholeLogDirs_ = found.size() < trouble_.partitions.size();
        if (checksWholeLogDirs_) {
            checkedPaths_.clear();
            for (const HostedLogDir* const own : ownLogDirs_) {
                checkedPaths_.push_back(own->commandPath());
            }
        }
    }

    /// A check needs the metadata log for the topic IDs. It finds that log beside one of the partitions that it is
    /// given, but not on another disk.
    void addOwnMetadataLog()
    {
        for (const HostedLogDir* const own : ownLogDirs_) {
            const std::string prefix = own->commandPath() + '/';
            const auto isInThisLogDir = [&prefix](const std::string& path) { return path.starts_with(prefix); };
            if (std::ranges::none_of(checkedPaths_, isInThisLogDir) && hasMetadataLog(*own)) {
                checkedPaths_.push_back(joinPath(own->commandPath(), kClusterMetadataDir));
            }
        }
    }

    HostProcedure fetchSteps()
    {
        // Normally only the partitions are fetched whose repair depends on other replicas. But a check of a whole log
        // dir would report a partition that was not fetched as absent from the other brokers. So it gets the copies of
        // all partitions that have a problem on this host, and of those that the host lacks. Healthy partitions can
        // stay unfetched: the host has them, and absence_findings.cpp reports a loss only if no broker in the check has
        // the partition.
        PartitionNames wanted = trouble_.needingOtherReplicas;
        if (checksWholeLogDirs_) {
            wanted.insert(trouble_.partitions.begin(), trouble_.partitions.end());
            wanted.insert(trouble_.absentWithoutRepair.begin(), trouble_.absentWithoutRepair.end());
        }

        HostProcedure steps;
        for (std::size_t source = 0; source < logDirs_.size(); ++source) {
            if (!isOfPeer(logDirs_[source])) {
                continue;
            }
            const ListedDirs listed = lookUp(logDirs_[source], wanted);
            // A broker that lacks the replicas still gets a folder, or the check would ask the user for that broker's
            // log dir. Only meta.properties tells the check whose folder it is, and a broker without a node ID has
            // none.
            const bool showsAbsence = !listed.absent.empty() && logDirs_[source].info.broker.node;
            if (!listed.present.empty() || showsAbsence) {
                steps.push_back(fetchStep(source, listed));
            }
        }
        return steps;
    }

    /// Returns a folder name that is new for each state of the replicas. The segments of an earlier copy must not mix
    /// with these.
    std::string folderFor(std::size_t source) const
    {
        constexpr std::uint64_t kSixHexDigits = 0xffffff;
        std::string folder = fmt::format("from-{}-{:06x}", rawName(logDirs_[source].hostName),
                                         hashOf(stateHash_ + source, host_) & kSixHexDigits);
        std::ranges::replace(folder, '/', '-'); // a host with an ambiguous name is named by the path of its result
        return folder;
    }

    /// Returns the step that copies from one log dir of another broker, and gives the copy to the check.
    Step fetchStep(std::size_t sourceIndex, const ListedDirs& listed)
    {
        const HostedLogDir& source = logDirs_[sourceIndex];
        const std::string folder = folderFor(sourceIndex);

        // If there is no partition directory to copy, an empty one is made, such as the broker would create at startup.
        const bool lacksAll = listed.present.empty();
        const std::vector<std::string> dirs = lacksAll ? std::vector{listed.absent.front()} : listed.present;
        copies_.push_back(folder);

        std::string command = "mkdir " + shellPath(folder);
        if (lacksAll) {
            command += ' ' + shellPath(joinPath(folder, rawName(dirs.front())));
        }
        command += " && scp -pr --";
        for (const std::vector<std::string>& names : {listed.present, companionsOf(source, dirs)}) {
            for (const std::string& name : names) {
                command +=
                    ' ' + shellWord(rawName(source.hostName) + ':' + joinPath(source.commandPath(), rawName(name)));
            }
        }
        command += ' ' + shellPath(folder);

        const char* const wording =
            lacksAll
                ? CORE_TEXT("core", "%2 does not have %1. Fetch that broker's top-level files into a new folder "
                                    "outside the log directory, and add an empty directory named after the partition.")
                : CORE_TEXT("core", "Fetch %1 from %2 into a new folder outside the log directory.");
        const Text text = sentence(wording, {arg::text(namesPhrase(dirs)), arg::name(source.hostName)});
        return {.text = onHost(hosts_[host_].name, text), .command = command, .kind = StepSpec::Fetch};
    }

    /// Returns what must be copied besides the partition directories `dirs`, so that a check can tell whose replicas
    /// they are, who can be elected, and what is in tiered storage. scp fails on a missing file, so only what the
    /// result proves to exist is named.
    std::vector<std::string> companionsOf(const HostedLogDir& source, const std::vector<std::string>& dirs)
    {
        const auto isCopiedAnyway = [&dirs](const std::string& dir) { return std::ranges::count(dirs, dir) > 0; };

        std::vector<std::string> names;
        if (source.info.broker.node) {
            names.emplace_back(kMetaPropertiesFile);
        }
        if (source.info.broker.cleanShutdown) {
            names.emplace_back(kCleanShutdownFile);
        }
        if (source.hasCheckpoints) {
            names.emplace_back("*-offset-checkpoint");
        }

        // `progress` is the epoch and offset that a copy of the metadata log has reached. The source's copy is only
        // worth fetching if it is ahead of the host's own, whose ISR and leaders may then be out of date.
        // ownLogDirs_ is not empty here, because a host without log dirs has no peer.
        const bool hasNewerMetadata = source.info.metadata.progress > ownLogDirs_.front()->info.metadata.progress;
        if (!isCopiedAnyway(kClusterMetadataDir) && hasNewerMetadata && hasMetadataLog(source)) {
            names.emplace_back(kClusterMetadataDir);
        }

        // The host's own replicas of __remote_log_metadata can lag. Its check would then give up offsets that tiered
        // storage has.
        const std::string uploadsPrefix = std::string(kRemoteLogMetadataTopic) + '-';
        for (std::size_t i = 0; i < source.replicas.size(); ++i) {
            const std::string dir(source.replicas.partition(i));
            if (dir.starts_with(uploadsPrefix) && !isCopiedAnyway(dir) && !source.replicas.unpack(i).state.absent) {
                names.push_back(dir);
            }
        }
        return names;
    }

    std::string checkCommand() const
    {
        std::string command = "seglens check";
        for (const std::string& path : checkedPaths_) {
            command += ' ' + shellPath(path);
        }
        for (const std::string& folder : copies_) {
            command += " --replica " + shellPath(folder);
        }
        // A truncated result has findings but no log dirs, so the user must fill in the path.
        if (ownLogDirs_.empty()) {
            return command + " LOG_DIR";
        }
        // The server logs and settings of the host's first check are passed again. Each begins with a space.
        const std::string& furtherArguments = ownLogDirs_.front()->info.checkedWith;
        return command + furtherArguments;
    }

    Text checkText(bool hasCopies) const
    {
        const Text checked =
            checksWholeLogDirs_ ? sentence(CORE_TEXT("core", "the log directory")) : namesPhrase(trouble_.partitions);
        Text text = sentence(
            hasCopies
                ? CORE_TEXT("core", "Check %1 together with the fetched copies and follow the steps shown, but start "
                                    "no broker from here until the next merge.")
                : CORE_TEXT("core",
                            "Check %1 and follow the steps shown, but start no broker from here until the next merge."),
            {arg::text(checked)});

        if (!ownLogDirs_.empty() && ownLogDirs_.front()->info.origin) {
            text = sentence(CORE_TEXT("core", "%1 Do that as user %2, with the program's folder on the PATH."),
                            {arg::text(text), arg::name(userOnHost(*ownLogDirs_.front()->info.origin))});
        }

        // Nothing was fetched from a host without a usable result, so the check may call records lost that it has.
        std::vector<std::string> uncheckedHosts;
        for (std::size_t other = 0; other < hosts_.size(); ++other) {
            if (other != host_ && hosts_[other].status == HostSummary::Status::NotChecked) {
                uncheckedHosts.push_back(hosts_[other].name);
            }
        }
        if (uncheckedHosts.empty() || trouble_.needingOtherReplicas.empty()) {
            return text;
        }
        return sentence(
            CORE_TEXT("core", "%1 Do not accept any loss until you have a result from %2, which may have the records."),
            {arg::text(text), arg::text(namesPhrase(uncheckedHosts))});
    }

    std::size_t host_;
    const HostTrouble& trouble_;
    std::span<const HostSummary> hosts_;
    std::span<const HostedLogDir> logDirs_;
    std::vector<const HostedLogDir*> ownLogDirs_;

    std::vector<std::string> checkedPaths_; // the arguments of `seglens check`, unescaped
    std::vector<std::string> copies_;       // the fetched folders, likewise
    bool checksWholeLogDirs_ = false;
    std::uint64_t stateHash_ = 0; // of the replicas that were looked up so far
};

} // namespace

HostProcedure checkOnHost(std::size_t host, const HostTrouble& trouble, std::span<const HostSummary> hosts,
                          std::span<const HostedLogDir> logDirs)
{
    return HostCheck(host, trouble, hosts, logDirs).steps();
}

} // namespace core
