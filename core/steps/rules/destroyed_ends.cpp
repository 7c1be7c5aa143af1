#include "core/steps/rules/destroyed_ends.h"

#include <fmt/format.h>

#include "core/health/model/step_command.h"
#include "core/offsets/affected_records.h"
#include "core/steps/command_lines/unverified_export.h"

namespace core {

Actions exportsOfDestroyedEnds(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();
    std::map<std::size_t, std::map<std::string, OffsetSet>> readable; // by log dir and partition
    for (const Incident* const occurrence : incident.occurrences()) {
        const Finding& cause = ofCase.finding(occurrence->cause);
        const AffectedPartition* const own = ofCase.assessment().verdict.affected().find(lastName(cause.partition()));
        if (own == nullptr || !own->openEnd || !cause.has(Trait::CorruptLog)) {
            continue;
        }
        if (OffsetSet offsets = own->offsetsIn(RecordState::Unverified).from(*own->openEnd); !offsets.empty()) {
            readable[cause.logDir][own->name] = std::move(offsets);
        }
    }

    Actions steps;
    for (const auto& [logDir, partitions] : readable) {
        std::int64_t records = 0;
        for (const auto& [name, offsets] : partitions) {
            records += offsets.size();
        }
        const std::string path = ofCase.commands().pathOfLogDir(logDir);
        const auto& [name, offsets] = *partitions.begin();
        Command command = unverifiedExportCommand(path, name, {offsets.first(), offsets.spans().back().to});
        if (partitions.size() > 1) {
            command = Command("seglens records %1 --filter corrupt --payload base64 --jsonl", {word::path(path)});
        }
        // The export of one replica must not overwrite that of another.
        if (partitions.size() > 1 || ofCase.subject().brokers().size() > 1) {
            command.outputFile = fmt::format("unverified-{}-{}.jsonl", exportNumberOf(ofCase.subject(), logDir), name);
        }
        steps.push_back(withCommand({.advice = unverifiedExportText(records), .kind = StepSpec::Export}, command));
    }
    return steps;
}

Actions give::exportEnds(const IncidentFacts& incident)
{
    // An export would stand in for the hold that an unrepaired loss needs (safeguards.h).
    const bool isRepaired = !incident.repairs().empty() && !incident.startLosesWithoutRepair();
    return isRepaired && !incident.ofCase().commands().isForOrigin() ? exportsOfDestroyedEnds(incident) : Actions();
}

} // namespace core
