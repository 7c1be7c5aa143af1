#include "core/steps/unverified_export.h"

#include <fmt/format.h>

#include "core/health/model/step_command.h"
#include "core/offsets/affected_records.h"

namespace core {

Text unverifiedExportText(std::int64_t records)
{
    return {{CORE_TEXT_N("core", "Export the %n records that are readable, but unverified. A warning about corrupt "
                                 "data is expected."),
             "Export the %n record that is readable, but unverified. A warning about corrupt data is expected."},
            {},
            records};
}

Command unverifiedExportCommand(const std::string& logDir, const std::string& partition, OffsetSpan offsets)
{
    Command command("seglens records %1 --filter corrupt --from %2 --to %3 --payload base64 --jsonl",
                    {word::path(joinPath(logDir, partition)), word::number(offsets.from.value),
                     word::number(offsets.to.value - 1)});
    command.outputFile = fmt::format("{}-{}.jsonl", partition, offsets.from.value);
    return command;
}

std::vector<Step> exportsOfDestroyedEnds(const IncidentFacts& incident)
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

    std::vector<Step> steps;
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
            command.outputFile = fmt::format("unverified-{}.jsonl", logDir + 1);
        }
        steps.push_back(withCommand({.text = unverifiedExportText(records), .kind = StepSpec::Export}, command));
    }
    return steps;
}

} // namespace core
