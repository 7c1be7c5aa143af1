#include "core/cluster/host_steps.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/advice/case_commands.h"
#include "core/advice/loss_text.h"
#include "core/base/hash.h"
#include "core/base/shell_word.h"
#include "core/health/replicas/replica_findings.h"

namespace core {

namespace {

constexpr std::size_t kMostFetchedSegments = 8; // beyond that, the whole directory is simpler

std::string logDirOf(const HostLogDir& place)
{
    return place.path.empty() ? "LOG_DIR" : rawName(place.path);
}

Text onHost(const std::string& name, const Text& text)
{
    return sentence(CORE_TEXT("core", "On %1: %2"), {arg::name(name), arg::text(text)});
}

void addFromRow(HostProcedure& steps, const StepSpec& spec, const Finding& finding, const HostLogDir& place)
{
    if (spec.kind == StepSpec::Stop || spec.kind == StepSpec::Check) {
        steps.push_back({.kind = spec.kind, .brokers = {place.host}});
    } else if (std::optional<Step> step = stepOfRow(spec, finding, {logDirOf(place)})) {
        step->text = step->command.empty() ? step->text : onHost(place.name, step->text);
        step->partition = finding.partition();
        steps.push_back(std::move(*step));
    }
}

HostProcedure confirmationOf(const Finding& cause, const HostLogDir& place)
{
    HostProcedure steps;
    if (cause.confirmFrom != nullptr) {
        addFromRow(steps, cause.confirmFrom->confirm, cause, place);
    }
    return steps;
}

bool isDamaged(const ReplicaState& replica)
{
    return !replica.holes.empty() || replica.lostItsEnd();
}

bool awaitsRepairOfDonor(const HostedPartition& partition)
{
    for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
        if (isDamaged(partition.replicas[i]) && !partition.comparison.needs[i].otherTopic &&
            needsRestoring(partition, partition.comparison, i)) {
            return true;
        }
    }
    return false;
}

/// What one replica fetches, and the repair that its host then runs.
class HostRestore {
public:
    HostRestore(const HostedPartition& partition, std::size_t target, std::span<const HostLogDir> places)
        : partition_(partition)
        , places_(places)
        , target_(target)
        , state_(partition.replicas[target])
        , needs_(partition.comparison.needs[target])
        , place_(places[state_.place])
        , lost_(needs_.lost)
    {
        for (const Offset marker : partition.markers) {
            lost_ = lost_ - OffsetSet({{marker, marker + 1}});
        }
    }

    bool givesUpOffsets() const { return !lost_.empty(); }

    /// The fetches, then the repair.
    std::vector<Step> steps(std::size_t number) const
    {
        std::vector<Step> steps;
        const std::string dir = rawName(partition_.name);
        std::string command = "seglens repair ";
        command += shellPath(state_.absent ? logDirOf(place_) : joinPath(logDirOf(place_), dir));
        const std::vector<std::size_t> sources = sourcesToFetch();
        for (const std::size_t source : sources) {
            const std::string folder = folderFor(source, number);
            steps.push_back(fetchForRestore(source, folder));
            command.append(" --replica ").append(shellPath(joinPath(folder, dir)));
        }
        // The host's own metadata may be older than the topic.
        if ((needs_.otherTopic || state_.absent) && partition_.assignment && !partition_.assignment->topicId.empty()) {
            command.append(" --topic-id=").append(shellWord(rawName(partition_.assignment->topicId)));
        }
        const Text loses = lossOfRepair();
        // Their copies look like parts of a partition. A result lists only the last epochs.
        const bool startLate = (state_.absent || state_.end == state_.start) && !sources.empty() &&
                               std::ranges::all_of(sources, [this](std::size_t i) {
                                   const ReplicaState& source = partition_.replicas[i];
                                   return lacksItsStart(source) || source.epochs.size() >= kMaxListedEpochs;
                               });
        command += loses.empty() ? " --lossless" : "";
        command += !loses.empty() || startLate ? " --accept-loss" : ""; // the host cannot see that no replica has more
        const char* const what = !needs_.fills.empty() ? CORE_TEXT("core", "Restore %1 from these copies.")
                                 : loses.empty() ? CORE_TEXT("core", "Write the lost transaction markers of %1 again.")
                                                 : CORE_TEXT("core", "Remove what is left of the lost records of %1.");
        const Text text = sentence(
            loses.empty()
                ? CORE_TEXT("core", "%1 The command tests the repair first, and --lossless refuses any loss.")
                : CORE_TEXT("core", "%1 Read the plan that the command shows before you confirm. This can be undone."),
            {arg::text(sentence(what, {arg::name(partition_.name)}))});
        steps.push_back({onHost(place_.name, text), command, loses, StepSpec::Repair});
        return onItsHost(std::move(steps));
    }

    /// The fetches of all other replicas with their root files, then a check that compares them and rehearses.
    std::vector<Step> stepsOfJointCheck(std::size_t number) const
    {
        std::vector<Step> steps;
        const std::string dir = rawName(partition_.name);
        std::string command = "seglens check " + shellPath(joinPath(logDirOf(place_), dir));
        for (std::size_t i = 0; i < partition_.replicas.size(); ++i) {
            const ReplicaState& source = partition_.replicas[i];
            if (i == target_ || source.absent) {
                continue;
            }
            // An earlier step may delete the clean shutdown file. Without it, the copy only seems less electable.
            std::vector<std::string> paths{dir};
            for (const auto& [file, exists] :
                 {std::pair(kMetaPropertiesFile, source.node.has_value()),
                  std::pair("*-offset-checkpoint",
                            source.highWatermark || partition_.checkpoints.contains(source.place))}) {
                if (exists) {
                    paths.emplace_back(file);
                }
            }
            // The repair changes the copies too, and its undo must not take a later copy for this one.
            const std::string folder = fmt::format("{}-{:04x}", folderFor(i, number), stateHash() & 0xffff);
            steps.push_back(fetchStep(i, paths, folder, true));
            command.append(" ").append(shellPath(joinPath(folder, dir)));
        }
        const Text text = sentence(CORE_TEXT("core", "The results do not show which repair of %1 is safe. Check it "
                                                     "together with these copies, and follow the steps that you get."),
                                   {arg::name(partition_.name)});
        steps.push_back({onHost(place_.name, text), command, {}, StepSpec::Hold});
        return onItsHost(std::move(steps));
    }

    /// Whether the restore depends on more than the offsets and epochs in the results.
    bool needsJointCheck() const
    {
        return !partition_.isMetadataLog() &&
               (dependsOnKeys() || dependsOnMarkers() || dependsOnVote() || dependsOnTopicIds());
    }

private:
    /// The other replicas that have the whole log.
    std::vector<const ReplicaState*> wholeOthers() const
    {
        std::vector<const ReplicaState*> whole;
        for (std::size_t i = 0; i < partition_.replicas.size(); ++i) {
            const ReplicaState& other = partition_.replicas[i];
            if (i != target_ && other.holes.empty() && other.tail.bytes == 0 &&
                intactUntil(other, other.start) >= partition_.comparison.end &&
                !partition_.comparison.needs[i].otherTopic) {
                whole.push_back(&other);
            }
        }
        return whole;
    }

    template <class Test>
    bool anySource(const Test& test) const
    {
        return std::ranges::any_of(sourcesToFetch(), [&](std::size_t i) { return test(partition_.replicas[i]); });
    }

    /// A replica that stopped before the others were compacted may have keys that they have deleted.
    bool dependsOnKeys() const
    {
        const auto mayKeepKeys = [this](const ReplicaState& each) { return each.end < state_.cleanedTo; };
        return state_.cleanedTo > Offset{} &&
               (wholeOthers().size() < (state_.end > state_.start ? 2U : 1U) || anySource(mayKeepKeys));
    }

    /// After a crash of all brokers, even the longest log can lack a marker that the files of another one prove.
    bool dependsOnMarkers() const
    {
        const auto keptItsEnd = [](const ReplicaState* each) { return each->running || each->cleanShutdown; };
        if (!partition_.markers.empty() && state_.lostItsEnd()) {
            return true;
        }
        // The joint check would take an absent replica for one that was not read, and ask for a copy of it.
        return std::ranges::none_of(partition_.replicas, &ReplicaState::absent) &&
               std::ranges::any_of(partition_.replicas, &ReplicaState::transactional) &&
               std::ranges::any_of(partition_.replicas, &ReplicaState::lostItsEnd) &&
               std::ranges::none_of(wholeOthers(), keptItsEnd);
    }

    /// Two intact replicas must outvote valid batches that may be foreign.
    bool dependsOnVote() const
    {
        const auto holdsBatches = [](const ReplicaState& each) {
            return each.tail.survivesRecovery() || std::ranges::any_of(each.holes, &ReplicaHole::survivesRecovery);
        };
        const std::size_t whole = wholeOthers().size();
        return std::ranges::any_of(partition_.replicas, holdsBatches) && whole < 2 &&
               (whole == 0 || anySource(isDamaged) || sourcesToFetch().size() < 2);
    }

    bool dependsOnTopicIds() const
    {
        const auto lacksId = [](const ReplicaState& each) { return !each.absent && each.topicId.empty(); };
        return (anySource(lacksId) || lacksId(state_)) && !std::ranges::all_of(partition_.replicas, lacksId);
    }

    std::vector<Step> onItsHost(std::vector<Step> steps) const
    {
        for (Step& step : steps) {
            step.partition = partition_.name;
            step.brokers = {place_.host};
        }
        return steps;
    }

    std::string folderFor(std::size_t source, std::size_t number) const
    {
        std::string folder =
            fmt::format("from-{}-{}", rawName(places_[partition_.replicas[source].place].name), number);
        std::ranges::replace(folder, '/', '-');
        return folder;
    }

    std::uint64_t stateHash() const
    {
        std::uint64_t hash = 0;
        for (const ReplicaState& each : partition_.replicas) {
            hash = hashOf(hash + each.tail.bytes, static_cast<std::uint64_t>(each.end.value));
            for (const ReplicaHole& hole : each.holes) {
                hash = hashOf(hash + hole.bytes, static_cast<std::uint64_t>(hole.offsets.to.value));
            }
        }
        return hash;
    }

    bool mayLackMarkers() const
    {
        return !needs_.lost.empty() && std::ranges::any_of(partition_.replicas, &ReplicaState::transactional);
    }

    /// It may be replaced whole, its valid batches may be foreign, or side files must prove its markers.
    bool needsWholeWitnesses() const
    {
        return state_.cleanedTo > Offset{} || mayLackMarkers() || state_.tail.holdsBatches ||
               std::ranges::any_of(state_.holes, &ReplicaHole::holdsBatches);
    }

    /// The donors. Where contents decide, two replicas must agree to outvote this one, and a misdirected page shows
    /// only as corrupt bytes beside its valid batches.
    std::vector<std::size_t> sourcesToFetch() const
    {
        std::vector<std::size_t> sources;
        const auto add = [&sources](std::size_t i) {
            if (std::ranges::count(sources, i) == 0) {
                sources.push_back(i);
            }
        };
        for (const ReplicaFill& fill : needs_.fills) {
            add(fill.donor);
        }
        const auto isCorrupt = [this](std::size_t i) {
            return std::ranges::any_of(partition_.replicas[i].holes, &ReplicaHole::bytes);
        };
        const bool votes = needsWholeWitnesses() || std::ranges::any_of(sources, isCorrupt) ||
                           (!sources.empty() && isCorrupt(target_));
        for (const bool intact : {true, false}) {
            for (std::size_t i = 0; votes && i < partition_.replicas.size() && sources.size() < 2; ++i) {
                const ReplicaState& other = partition_.replicas[i];
                const ReplicaNeeds& its = partition_.comparison.needs[i];
                if (i != target_ && !its.divergedAt && !intactOffsetsOf(other, its).empty() &&
                    other.holes.empty() == intact) {
                    add(i);
                }
            }
        }
        return sources;
    }

    /// Those that hold the lacking offsets, and the batch before them, which proves that it is the same log. Empty:
    /// all.
    std::set<Offset> segmentsOf(const ReplicaState& source) const
    {
        if (needsWholeWitnesses() || state_.absent || needs_.otherTopic || needs_.outdated || needs_.dropsTail ||
            needs_.fills.front().offsets.from <= state_.start || partition_.withBadEpochFile.contains(source.place)) {
            return {};
        }
        std::set<Offset> bases;
        for (const ReplicaFill& fill : needs_.fills) {
            auto base = std::ranges::upper_bound(source.segments, fill.offsets.from + -1);
            for (base -= base == source.segments.begin() ? 0 : 1;
                 base != source.segments.end() && *base < fill.offsets.to; ++base) {
                bases.insert(*base);
            }
        }
        return bases.size() > kMostFetchedSegments ? std::set<Offset>() : bases;
    }

    Step fetchForRestore(std::size_t replica, const std::string& folder) const
    {
        const ReplicaState& source = partition_.replicas[replica];
        const std::string dir = rawName(partition_.name);
        std::vector<std::string> paths;
        for (const Offset base : segmentsOf(source)) {
            paths.push_back(joinPath(dir, segmentFileName(base, ".log")));
        }
        const bool whole = paths.empty();
        for (const auto& [file, exists] : {std::pair(kLeaderEpochFile, !source.epochs.empty()),
                                           std::pair(kPartitionMetadataFile, !source.topicId.empty())}) {
            if (exists && !whole) {
                paths.push_back(joinPath(dir, file));
            }
        }
        if (whole) {
            paths.push_back(dir);
            for (auto [each, end] = partition_.checkpoints.equal_range(source.place); each != end; ++each) {
                paths.emplace_back(each->second);
            }
        }
        return fetchStep(replica, paths, folder, whole);
    }

    /// Into a new folder, because the segments of an earlier copy could mix with these. Unless `whole`, the paths are
    /// files of the partition.
    Step fetchStep(std::size_t replica, std::span<const std::string> paths, const std::string& folder, bool whole) const
    {
        const HostLogDir& from = places_[partition_.replicas[replica].place];
        std::string words;
        for (const std::string& path : paths) {
            words += shellWord(fmt::format("{}:{}", rawName(from.name), joinPath(logDirOf(from), path))) + ' ';
        }
        const Text text = sentence(CORE_TEXT("core", "Fetch %1 from %2 into a new folder outside the log dir."),
                                   {arg::name(partition_.name), arg::name(from.name)});
        return {
            onHost(place_.name, text),
            fmt::format(fmt::runtime(whole ? "mkdir {0} && scp -pr -- {1}{0}" : "mkdir {0} {2} && scp -p -- {1}{2}"),
                        shellPath(folder), words, shellPath(joinPath(folder, rawName(partition_.name)))),
            {},
            StepSpec::Fetch};
    }

    Text lossOfRepair() const
    {
        std::vector<LostRange> ranges;
        for (const OffsetSpan& span : lost_.spans()) {
            ranges.push_back({span.from, span.to, 0, 0, partition_.name});
        }
        if (needs_.dropsTail) {
            const OffsetSpan tail{*needs_.divergedAt, state_.end};
            ranges.push_back({tail.from, tail.to, 0, static_cast<std::uint64_t>(tail.size()), partition_.name});
        }
        const Text text = lossText(ranges, {});
        return !givesUpOffsets() || !mayLackMarkers()
                   ? text
                   : sentence(
                         CORE_TEXT("core", "%1 The plan will say whether this changes the outcome of a transaction."),
                         {arg::text(text)});
    }

    const HostedPartition& partition_;
    std::span<const HostLogDir> places_;
    std::size_t target_;
    const ReplicaState& state_;
    const ReplicaNeeds& needs_;
    const HostLogDir& place_;
    OffsetSet lost_; // without the markers that can be written again
};

/// `served` gives the incident of each procedure.
std::vector<Step> orderedSteps(std::vector<HostProcedure> procedures, std::span<const std::size_t> served,
                               std::span<const StepBroker> hosts)
{
    std::vector<Step> repairs;
    for (std::size_t i = 0; i < procedures.size(); ++i) {
        HostProcedure marked;
        for (const Step& step : procedures[i]) {
            if (step.kind == StepSpec::Repair) {
                const auto same = std::ranges::find_if(repairs, [&step](const Step& each) {
                    return each.command == step.command && each.brokers == step.brokers;
                });
                (same == repairs.end() ? repairs.emplace_back(step) : *same).incidents.push_back(i);
            }
            if (step.kind != StepSpec::Repair || std::ranges::count(marked, step.kind, &Step::kind) == 0) {
                marked.push_back(step);
            }
        }
        procedures[i] = std::move(marked);
    }
    // A repair that gives up data would also remove what a lossless one can save.
    // Each host has rehearsed its repairs of single findings after its general one.
    std::ranges::stable_sort(repairs, {}, [](const Step& step) {
        return std::pair(!step.loses.empty(), step.command.find(" --finding ") != std::string::npos);
    });
    std::vector<Step> steps = orderSteps(procedures, std::move(repairs), hosts, {});
    for (Step& step : steps) {
        std::ranges::transform(step.incidents, step.incidents.begin(), [served](std::size_t i) { return served[i]; });
        step.incidents.erase(std::unique(step.incidents.begin(), step.incidents.end()), step.incidents.end());
        if (step.kind == StepSpec::Check) {
            step.text = sentence(
                CORE_TEXT("core",
                          "%1 Afterwards, delete any fetched copies, then collect and merge the results again."),
                {arg::text(step.text)});
        }
    }
    return steps;
}

} // namespace

HostProcedure stepsOnHost(std::vector<Step> steps, std::size_t host, const std::string& name)
{
    for (Step& step : steps) {
        step.text = onHost(name, step.text);
        if (step.isShared()) {
            step.brokers = {host};
        }
    }
    return steps;
}

HostProcedure adviceFor(const Finding& finding, const HostLogDir& place)
{
    HostProcedure steps = confirmationOf(finding, place);
    if (finding.stepsFrom != nullptr) {
        for (const StepSpec& spec : finding.stepsFrom->steps) {
            addFromRow(steps, spec, finding, place);
        }
        return steps;
    }
    const bool mayLose = finding.repair.verb != RepairVerb::None && finding.severity <= Severity::Loss;
    steps.push_back(
        {.text = finding.repair.how, .kind = mayLose ? StepSpec::Hold : StepSpec::Own, .partition = finding.dir});
    return steps;
}

std::vector<HostProcedure> restoresOf(const HostedPartition& partition, const Finding& cause,
                                      std::span<const Finding> findings, std::span<const HostLogDir> places,
                                      std::size_t& restores)
{
    std::vector<HostProcedure> all;
    for (std::size_t i = 0; i < partition.comparison.needs.size(); ++i) {
        if (!needsRestoring(partition, partition.comparison, i)) {
            continue;
        }
        const HostRestore restore(partition, i, places);
        if (restore.givesUpOffsets() && !partition.allRead) {
            return {{{.text = sentence(CORE_TEXT("core", "The results do not show whether another replica has the "
                                                         "missing records. Start no broker yet, and merge complete "
                                                         "results of all hosts.")),
                      .kind = StepSpec::Hold,
                      .partition = partition.name}}};
        }
        const ReplicaState& replica = partition.replicas[i];
        const bool hasRemains = !replica.holes.empty() || replica.tail.bytes > 0 || replica.highWatermark > replica.end;
        if (((replica.segments.empty() && replica.end == Offset{}) || !hasRemains) &&
            !partition.comparison.needs[i].dropsTail && partition.comparison.needs[i].fills.empty()) {
            all.push_back({{.text = sentence(kNoOtherReplica), .partition = partition.name}});
            continue;
        }
        const HostLogDir& place = places[replica.place];
        const auto own = std::ranges::find_if(findings, [&replica](const Finding& each) {
            return each.logDir == replica.place && each.repair.verb == RepairVerb::Restore && each.stepsFrom != nullptr;
        });
        const bool joint = restore.needsJointCheck();
        // A check on its host has no replica to start from, or may take the earlier topic for the current one.
        const bool startsEmpty = replica.absent || partition.comparison.needs[i].otherTopic;
        if (joint && startsEmpty && awaitsRepairOfDonor(partition)) {
            continue; // the next merge finds a repaired donor
        }
        HostProcedure& steps = all.emplace_back(confirmationOf(cause, places[cause.logDir]));
        constexpr StepList kRestore{kStopStep, kRepairStep, kCheckStep};
        for (const StepSpec& spec : own == findings.end() ? kRestore : own->stepsFrom->steps) {
            if (spec.kind == StepSpec::Repair) {
                ++restores;
                std::ranges::move(joint && !startsEmpty ? restore.stepsOfJointCheck(restores) : restore.steps(restores),
                                  std::back_inserter(steps));
            } else {
                addFromRow(steps, spec, own == findings.end() ? cause : *own, place);
            }
        }
        if (replica.running) { // it is then down for a shorter time, and no donor has been repaired in the meantime
            std::ranges::stable_sort(steps, {}, [](const Step& step) { return step.kind != StepSpec::Fetch; });
        }
    }
    return all;
}

void orderOnHosts(Assessment& assessment, std::span<const std::vector<HostProcedure>> procedures,
                  std::span<const StepBroker> hosts)
{
    std::vector<HostProcedure> ofProblems;
    std::vector<std::size_t> served;
    for (CaseIncident& incident : assessment.incidents) {
        const std::vector<HostProcedure>& own = procedures[incident.index];
        if (incident.first.kind == Incident::Kind::Problem) {
            ofProblems.insert(ofProblems.end(), own.begin(), own.end());
            served.resize(ofProblems.size(), incident.index);
        } else { // each note stands alone
            incident.steps = orderedSteps(own, std::vector(own.size(), incident.index), hosts);
        }
    }
    assessment.steps = orderedSteps(std::move(ofProblems), served, hosts);
    for (const Step& step : assessment.steps) {
        for (const std::size_t i : step.incidents) {
            assessment.incidents[i].steps.push_back(step);
        }
    }
}

} // namespace core
