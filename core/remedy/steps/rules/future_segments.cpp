#include "core/remedy/steps/rules/future_segments.h"

#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/remedy/steps/command_lines/fix_advice.h"

namespace core {

Actions give::deleteFutureSegments(const IncidentFacts& incident)
{
    // The request is one argument, which Linux limits to 128 KiB. The next check lists the other partitions.
    constexpr std::size_t kMostPartitions = 400;
    std::set<std::string> dirs;
    std::vector<NewLogStart> starts;
    std::int64_t bytes = 0;
    std::int64_t records = 0;
    for (const Finding* const fix : incident.fixes()) {
        const std::string dir = lastName(fix->partition());
        const std::optional<TextArg> start = fix->evidence.find("newLogStart");
        if (start && dirs.size() < kMostPartitions && dirs.insert(dir).second) {
            const PartitionDirName name = parsePartitionDirName(dir).value_or(PartitionDirName());
            starts.push_back({name.topic, name.partition, Offset{start->number}});
            bytes += fix->evidence.find("freedBytes")->number;
            records += fix->evidence.find("unexpiredRecords")->number;
        }
    }

    Actions steps{adviceOfFix(incident.fix())};
    if (starts.empty()) {
        return steps;
    }
    const Action deletion{
        .advice = sentence(TR("To free about %1 on each replica, delete the records of %2 up to the future timestamps "
                              "while the broker runs."),
                           {arg::fileSize(static_cast<std::uint64_t>(bytes)), partitionDirsPhrase(dirs)}),
        .loses = sentence(TR("Up to %1 records that may not have expired, on all replicas."), {arg::count(records)}),
        .kind = StepSpec::OnCluster,
        .needsCluster = true};
    steps.push_back(withCommand(deletion, deleteRecordsCommand(starts)));
    return steps;
}

} // namespace core
