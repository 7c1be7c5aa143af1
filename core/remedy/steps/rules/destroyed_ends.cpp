#include "core/remedy/steps/rules/destroyed_ends.h"

#include <fmt/format.h>

#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/offsets/affected_records.h"
#include "core/remedy/repair/planner/case_dir.h"
#include "core/remedy/repair/planner/readable_records.h"
#include "core/remedy/steps/command_lines/unverified_export.h"

namespace core {

namespace {

/// What goes from one log dir.
struct RemovedOffsets {
    std::map<std::string, OffsetSet> byPartition = {};
    std::set<std::size_t> incidents = {};
};
using RemovedByLogDir = std::map<std::size_t, RemovedOffsets>;

/// Where several replicas have the same fault, the order of the paths must not decide which one is exported.
std::size_t logDirToExport(const CaseFacts& ofCase, const Incident& occurrence)
{
    const Finding& cause = ofCase.finding(occurrence.cause);
    std::vector<std::size_t> logDirs{cause.logDir};
    for (const std::size_t i : occurrence.related) {
        const Finding& other = ofCase.finding(i);
        if (other.id == cause.id && other.segment == cause.segment && lastName(other.dir) == lastName(cause.dir)) {
            logDirs.push_back(other.logDir);
        }
    }
    return std::ranges::min(logDirs, {},
                            [&ofCase](std::size_t each) { return exportNumberOf(ofCase.subject(), each); });
}

using LostByPartition = std::map<std::string, OffsetSet>;

LostByPartition lostByPartition(std::span<const LostRange> lost)
{
    std::map<std::string, std::vector<OffsetSpan>> spans;
    for (const LostRange& range : lost) {
        spans[range.dir].push_back({range.from, range.to});
    }
    LostByPartition offsets;
    for (auto& [dir, ofDir] : spans) {
        offsets.emplace(dir, OffsetSet(std::move(ofDir)));
    }
    return offsets;
}

/// Adds the destroyed ends of the incident's replicas, and what is `lost` of their partitions.
void addRemovedOffsets(RemovedByLogDir& removed, const IncidentFacts& incident, const LostByPartition& lost)
{
    // One replica can have thousands of occurrences, which all remove the same offsets.
    std::map<CaseDir, bool> isCorruptByReplica;
    for (const Incident* const occurrence : incident.occurrences()) {
        const Finding& cause = incident.ofCase().finding(occurrence->cause);
        const CaseDir replica{logDirToExport(incident.ofCase(), *occurrence), lastName(cause.partition())};
        isCorruptByReplica[replica] |= cause.has(Trait::CorruptLog);
    }

    for (const auto& [replica, isCorrupt] : isCorruptByReplica) {
        OffsetSet offsets = lost.contains(replica.name) ? lost.at(replica.name) : OffsetSet();
        const AffectedPartition* const own = incident.ofCase().assessment().verdict.affected().find(replica.name);
        if (own != nullptr && own->openEnd && isCorrupt) {
            offsets = offsets | own->offsetsIn(RecordState::Unverified).from(*own->openEnd);
        }

        if (!offsets.empty()) {
            RemovedOffsets& ofLogDir = removed[replica.logDir];
            ofLogDir.byPartition[replica.name] = ofLogDir.byPartition[replica.name] | offsets;
            ofLogDir.incidents.insert(incident.index());
        }
    }
}

Actions exportsOfRemoved(const CaseFacts& ofCase, const RemovedByLogDir& removed)
{
    const Case& subject = ofCase.subject();
    Actions steps;
    for (const auto& [logDir, ofLogDir] : removed) {
        std::set<std::string> readable;
        OffsetSpan span;
        std::int64_t records = 0;
        for (const auto& [dir, offsets] : ofLogDir.byPartition) {
            const ReadableRecords found = readableRecordsAmong(offsets, subject.logDirs()[logDir].directory, dir,
                                                               ofCase.context().withoutProgress());
            if (found.records > 0) {
                readable.insert(dir);
                span = found.offsets;
                records += found.records;
            }
        }
        if (readable.empty()) {
            continue;
        }

        const std::string path = ofCase.commands().pathOfLogDir(logDir);
        Command command = unverifiedExportCommand(path, readable, exportNumberOf(subject, logDir));
        if (readable.size() == 1) {
            const Command bounded = unverifiedExportCommand(path, *readable.begin(), span);
            // The export of one replica must not overwrite that of another.
            const std::string file = (subject.brokers().size() > 1 ? command : bounded).outputFile;
            command = bounded;
            command.outputFile = file;
        }
        steps.push_back(withCommand({.advice = unverifiedExportText(records),
                                     .kind = StepSpec::Export,
                                     .brokers = {subject.logDirs()[logDir].broker},
                                     .incidents = {ofLogDir.incidents.begin(), ofLogDir.incidents.end()}},
                                    command));
        if (readable.size() > 1) {
            steps.back().exportedDirs.assign(readable.begin(), readable.end());
        }
    }
    return steps;
}

} // namespace

Actions exportsOfDestroyedEnds(const IncidentFacts& incident)
{
    RemovedByLogDir removed;
    addRemovedOffsets(removed, incident, /*lost=*/{});
    return exportsOfRemoved(incident.ofCase(), removed);
}

void addExportsBeforeRepairs(const CaseFacts& ofCase, ChosenRepairs& repairs)
{
    RemovedByLogDir removed;
    for (const Action& repair : repairs.steps) {
        const LostByPartition lost = lostByPartition(repair.lost);
        for (const std::size_t incident : repair.incidents) {
            addRemovedOffsets(removed, IncidentFacts(ofCase, incident, repairs), lost);
        }
    }
    const Actions exports = exportsOfRemoved(ofCase, removed);
    repairs.steps.insert(repairs.steps.begin(), exports.begin(), exports.end());
}

} // namespace core
