#include "core/merge/host_steps.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/hash.h"
#include "core/base/shell_word.h"
#include "core/health/replicas/replica_findings.h"
#include "core/steps/case_commands.h"

namespace core {

namespace {

std::string logDirOf(const HostedLogDir& place)
{
    return place.shared.path.empty() ? "LOG_DIR" : rawName(place.shared.path);
}

void addFromRow(HostProcedure& steps, const StepSpec& spec, const Finding& finding, const HostedLogDir& place)
{
    if (spec.kind == StepSpec::Stop || spec.kind == StepSpec::Check) {
        steps.push_back({.kind = spec.kind, .brokers = {place.host}});
    } else if (std::optional<Step> step = stepOfRow(spec, finding, {logDirOf(place)})) {
        step->text = step->command.empty() ? step->text : onHost(place.name, step->text);
        step->partition = finding.partition();
        steps.push_back(std::move(*step));
    }
}

template <class Names>
Text namesPhrase(const Names& names)
{
    std::vector<Text> items;
    std::ranges::transform(names, std::back_inserter(items),
                           [](const std::string& name) { return sentence("%1", {arg::name(name)}); });
    return listPhrase(items);
}

/// Some of the partitions that a log dir should have.
struct Held {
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
        std::set<std::string> found;
        for (const HostedLogDir& logDir : logDirs) {
            if (logDir.host != host) {
                continue;
            }
            own_.push_back(&logDir);
            for (const std::string& dir : heldIn(logDir, trouble.partitions).present) {
                found.insert(dir);
                paths_.push_back(joinPath(logDirOf(logDir), rawName(dir)));
            }
        }
        whole_ = found.size() < trouble.partitions.size();
        if (whole_) {
            paths_.clear();
            std::ranges::transform(own_, std::back_inserter(paths_), [](const auto* each) { return logDirOf(*each); });
        }
    }

    HostProcedure steps() &&
    {
        HostProcedure steps;
        for (const HostedLogDir& source : logDirs_) {
            // Beside a whole log dir, a partition that was not fetched would seem to be absent from its broker.
            const Held held =
                isPeer(source) ? heldIn(source, whole_ ? trouble_.partitions : trouble_.compared) : Held();
            if (!held.present.empty() || (!held.absent.empty() && source.shared.broker.node)) {
                steps.push_back(fetchStep(source, held));
            }
        }
        if (steps.empty() && !whole_) {
            addMetadataLog();
        }
        const Step check = checkStep(!steps.empty());
        // A running broker is down for a shorter time if the copies are there first.
        const bool running = std::ranges::any_of(own_, [](const auto* each) { return each->shared.broker.running; });
        if (!running || trouble_.needsStop) {
            steps.insert(running ? steps.end() : steps.begin(), {.kind = StepSpec::Stop, .brokers = {host_}});
        }
        // All copies are taken before any repair, so that each host's check sees the same case and decides alike.
        steps.insert(steps.end(), {{.kind = StepSpec::Repair}, check, {.kind = StepSpec::Check}});
        return steps;
    }

private:
    bool isPeer(const HostedLogDir& other) const
    {
        return other.host == other.firstHost && std::ranges::any_of(own_, [&other](const HostedLogDir* each) {
                   return each->firstHost != other.host && each->shared.clusterId == other.shared.clusterId;
               });
    }

    Held heldIn(const HostedLogDir& logDir, const std::set<std::string, std::less<>>& wanted)
    {
        Held held;
        for (std::size_t i = 0; !wanted.empty() && i < logDir.replicas.size(); ++i) {
            const std::string_view dir = logDir.replicas.partition(i);
            if (!wanted.contains(dir)) {
                continue;
            }
            const ReplicaState state = logDir.replicas.unpack(i, {}).state;
            hash_ =
                hashOf(hash_ + state.tail.bytes.size + state.holes.size(), static_cast<std::uint64_t>(state.end.value));
            const bool absent = state.absent || logDir.ofEarlierTopics.contains(dir);
            (absent ? held.absent : held.present).emplace_back(dir);
        }
        return held;
    }

    /// A check finds the metadata log only beside one of its partitions, not on another disk.
    void addMetadataLog()
    {
        for (const HostedLogDir* const logDir : own_) {
            const auto isBeside = [dir = logDirOf(*logDir) + '/'](const std::string& path) {
                return path.starts_with(dir);
            };
            if (std::ranges::none_of(paths_, isBeside) && !heldIn(*logDir, {kClusterMetadataDir}).present.empty()) {
                paths_.push_back(joinPath(logDirOf(*logDir), kClusterMetadataDir));
            }
        }
    }

    /// What tells a check whose replicas these are, who can be elected, and what is in tiered storage.
    std::vector<std::string> rootFilesOf(const HostedLogDir& source, const std::vector<std::string>& dirs)
    {
        const LogDirReplicas& shared = source.shared;
        const bool addsMetadata = std::ranges::count(dirs, kClusterMetadataDir) == 0 &&
                                  shared.metadata.progress > own_.front()->shared.metadata.progress &&
                                  !heldIn(source, {kClusterMetadataDir}).present.empty();
        std::vector<std::string> names;
        for (const auto& [name, exists] :
             {std::pair<const char*, bool>(kMetaPropertiesFile, shared.broker.node.has_value()),
              {kCleanShutdownFile, shared.broker.cleanShutdown.has_value()},
              {"*-offset-checkpoint", source.hasCheckpoints},
              {kClusterMetadataDir, addsMetadata}}) {
            if (exists) {
                names.emplace_back(name);
            }
        }
        // The host's own replicas of this topic can lag, and would then deny uploads.
        const std::string uploads = std::string(kRemoteLogMetadataTopic) + '-';
        for (std::size_t i = 0; i < source.replicas.size(); ++i) {
            const std::string dir(source.replicas.partition(i));
            if (dir.starts_with(uploads) && std::ranges::count(dirs, dir) == 0 &&
                !source.replicas.unpack(i, {}).state.absent) {
                names.push_back(dir);
            }
        }
        return names;
    }

    /// Into a folder that is new for each state of the replicas: the segments of an earlier copy must not mix with
    /// these, and the undo of an earlier repair must not take this copy for the one that it changed.
    Step fetchStep(const HostedLogDir& source, const Held& held)
    {
        const auto place = static_cast<std::uint64_t>(&source - logDirs_.data());
        std::string folder =
            fmt::format("from-{}-{:06x}", rawName(source.name), hashOf(hash_ + place, host_) & 0xffffff);
        std::ranges::replace(folder, '/', '-');
        // The check must see this broker, or it asks for its log dir. The broker would create an empty directory too.
        const std::vector<std::string> dirs = held.present.empty() ? std::vector{held.absent.front()} : held.present;
        const std::string standIn = held.present.empty() ? ' ' + shellPath(joinPath(folder, rawName(dirs[0]))) : "";
        std::string command = fmt::format("mkdir {}{} && scp -pr --", shellPath(folder), standIn);
        for (const std::vector<std::string>& names : {held.present, rootFilesOf(source, dirs)}) {
            for (const std::string& name : names) {
                command += ' ' + shellWord(rawName(source.name) + ':' + joinPath(logDirOf(source), rawName(name)));
            }
        }
        std::ranges::transform(dirs, std::back_inserter(paths_),
                               [&folder](const std::string& dir) { return joinPath(folder, rawName(dir)); });
        const Text text =
            sentence(standIn.empty() ? CORE_TEXT("core", "Fetch %1 from %2 into a new folder outside the log dir.")
                                     : CORE_TEXT("core", "%2 lacks %1. Fetch its root files into a new folder outside "
                                                         "the log dir, beside an empty directory of that name."),
                     {arg::text(namesPhrase(dirs)), arg::name(source.name)});
        return {onHost(hosts_[host_].name, text), command + ' ' + shellPath(folder), {}, StepSpec::Fetch};
    }

    Step checkStep(bool withCopies) const
    {
        std::string command = "seglens check";
        for (const std::string& path : paths_) {
            command += ' ' + shellPath(path);
        }
        command += own_.empty() ? " LOG_DIR" : own_.front()->shared.checkedWith;
        Text text = sentence(
            withCopies ? CORE_TEXT("core", "Check %1 together with the fetched copies, and follow the steps that you "
                                           "get, but start no broker yet.")
                       : CORE_TEXT("core", "Check %1, and follow the steps that you get, but start no broker yet."),
            {arg::text(whole_ ? sentence(CORE_TEXT("core", "the log dir")) : namesPhrase(trouble_.partitions))});
        std::vector<std::string> unchecked;
        for (const HostSummary& each : hosts_) {
            if (each.status == HostSummary::Status::NotChecked && &each != &hosts_[host_]) {
                unchecked.push_back(each.name);
            }
        }
        if (!unchecked.empty() && !trouble_.compared.empty()) {
            text = sentence(CORE_TEXT("core", "%1 Accept no loss before you have a result of %2, which may have the "
                                              "records."),
                            {arg::text(text), arg::text(namesPhrase(unchecked))});
        }
        return {onHost(hosts_[host_].name, text), command, {}, StepSpec::Hold};
    }

    std::size_t host_;
    const HostTrouble& trouble_;
    std::span<const HostSummary> hosts_;
    std::span<const HostedLogDir> logDirs_;
    std::vector<const HostedLogDir*> own_;
    std::vector<std::string> paths_; // of the check
    bool whole_ = false;             // something is wrong outside the partition directories that the host has
    std::uint64_t hash_ = 0;         // of the replicas that were looked at
};

/// `served` gives the incident of each procedure.
std::vector<Step> orderedSteps(std::span<const HostProcedure> procedures, std::span<const std::size_t> served,
                               std::span<const StepBroker> hosts)
{
    std::vector<Step> steps = orderSteps(procedures, {}, hosts, {});
    const auto decidesStart = [](const Step& step) {
        return step.kind == StepSpec::Start || (step.kind == StepSpec::Hold && step.command.empty());
    };
    const bool starts =
        std::ranges::count(steps, StepSpec::Stop, &Step::kind) > 0 &&
        std::ranges::none_of(procedures, [&](const auto& each) { return std::ranges::any_of(each, decidesStart); });
    for (Step& step : steps) {
        std::ranges::transform(step.incidents, step.incidents.begin(), [served](std::size_t i) { return served[i]; });
        step.incidents.erase(std::unique(step.incidents.begin(), step.incidents.end()), step.incidents.end());
        if (step.kind == StepSpec::Check) {
            step.text =
                sentence(CORE_TEXT("core", "Delete any fetched copies, then collect and merge the results again."));
        }
        if (step.kind == StepSpec::Check && starts && !step.needsCluster) {
            step.text = sentence(CORE_TEXT("core", "%1 Start the stopped brokers if that shows no new problem, and the "
                                                   "last check on each host allowed it."),
                                 {arg::text(step.text)});
        }
    }
    return steps;
}

} // namespace

Text onHost(const std::string& name, const Text& text)
{
    return sentence(CORE_TEXT("core", "On %1: %2"), {arg::name(name), arg::text(text)});
}

HostProcedure adviceFor(const Finding& finding, const HostedLogDir& place)
{
    HostProcedure steps;
    if (finding.confirmFrom != nullptr) {
        addFromRow(steps, finding.confirmFrom->confirm, finding, place);
    }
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

HostProcedure checkOnHost(std::size_t host, const HostTrouble& trouble, std::span<const HostSummary> hosts,
                          std::span<const HostedLogDir> logDirs)
{
    return HostCheck(host, trouble, hosts, logDirs).steps();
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
    assessment.steps = orderedSteps(ofProblems, served, hosts);
    for (const Step& step : assessment.steps) {
        for (const std::size_t i : step.incidents) {
            assessment.incidents[i].steps.push_back(step);
        }
    }
}

} // namespace core
