#include "core/remedy/steps/rules/groups_beyond_end.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/affected/known_groups.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/copies/checked_account.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/topics/group_findings.h"
#include "core/remedy/steps/rehearsal/repair_bounds.h"

namespace core {

namespace {

/// The check after the start reports the groups that this limit leaves out.
constexpr std::size_t kMostResetsOfStep = 8;

/// Returns the offset of the next new record, if the incident's repairs give up the end of this replica.
std::optional<Offset> endAfterLoss(const IncidentFacts& incident, const Finding& fix)
{
    if (incident.acceptsMissingRecords() && isAmong(fix.id, kAbsentReplica)) {
        return Offset{0};
    }
    const CaseDir replica{fix.logDir, lastName(fix.partition())};
    const Account* const account = checkedAccountOf(incident.ofCase().assessment(), replica.key());
    if (account == nullptr || account->ranges.empty()) {
        return std::nullopt;
    }

    std::vector<OffsetSpan> spans;
    for (const Action* const repair : incident.repairs()) {
        for (const LostRange& range : repair->lost) {
            if (lastName(range.dir) == replica.name) {
                spans.push_back({range.from, range.to});
            }
        }
    }
    const OffsetSet lost(std::move(spans));

    if (!lost.empty() && isAmong(fix.id, kEmptiedPartition)) {
        return Offset{factOf(fix, "logStart").value_or(TextArg()).number};
    }

    // An empty segment behind the loss keeps the log end where it was.
    const bool hasLaterSegment =
        account->ranges.back().location != AccountRange::Location::End && !fix.has(Trait::CorruptTail);
    if (lost.empty() || lost.spans().back().to < account->end() || hasLaterSegment) {
        return std::nullopt;
    }
    return lost.spans().back().from;
}

/// Such a group gets its advice from its own finding.
bool isReportedBeyondEnd(const Assessment& assessment, const Group& group, const std::string& dir)
{
    const std::string name = escapeName(group.id);
    return std::ranges::any_of(assessment.findings, [&](const Finding& each) {
        return isProblem(each) && isAmong(each.id, kGroupBeyondEnd) && lastName(each.partition()) == dir &&
               factOf(each, "group").value_or(TextArg()).text == name;
    });
}

/// Returns nothing if the group gets the records that are written from `end` on.
std::optional<Offset> targetOfReset(const Group& group, const PartitionKey& partition, Offset end)
{
    const auto found = group.offsets.find(partition);
    if (found == group.offsets.end() || found->second.reached() <= end || isDisposable(group)) {
        return std::nullopt;
    }
    // A share group can have settled later records while earlier ones still wait for their delivery.
    const Offset start = found->second.offset;
    return start >= Offset{0} ? std::min(start, end) : end;
}

} // namespace

Actions give::resetsBeyondEnd(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();
    const auto losesNothing = [](const Action* repair) { return repair->lost.empty(); };
    if (std::ranges::all_of(incident.repairs(), losesNothing)) {
        return {};
    }

    constexpr std::size_t kMostExaminedReplicas = 100; // each takes a search through all accounts
    const Repeats& all = incident.occurrences();
    std::map<std::string, Offset> ends;
    for (const Incident* const occurrence : std::span(all).first(std::min(all.size(), kMostExaminedReplicas))) {
        const Finding& fix = ofCase.finding(occurrence->fix);
        if (const std::optional<Offset> end = endAfterLoss(incident, fix)) {
            ends.emplace(lastName(fix.partition()), *end);
        }
    }
    if (ends.empty()) {
        return {};
    }

    const Case& subject = ofCase.subject();
    const GroupTable table =
        groupsKnownTo(subject, subject.brokerOf(incident.fix().logDir), ofCase.context().withoutProgress());
    std::vector<GroupReset> resets;
    for (const auto& [dir, end] : ends) {
        const PartitionDirName name = parsePartitionDirName(dir).value_or(PartitionDirName());
        for (const Group& group : table.groups) {
            const std::optional<Offset> target = targetOfReset(group, {name.topic, name.partition}, end);
            if (target && resets.size() < kMostResetsOfStep && !isReportedBeyondEnd(ofCase.assessment(), group, dir)) {
                resets.push_back({group.id, group.type, name.topic, name.partition, *target});
            }
        }
    }
    return resetSteps(resets);
}

Actions resetSteps(std::span<const GroupReset> resets)
{
    // A share group needs another tool, whose failure must not keep the other groups from their reset.
    Actions steps;
    for (const bool ofShareGroups : {false, true}) {
        std::set<std::string> groups;
        std::set<std::string> partitions;
        Command command;
        for (const GroupReset& reset : resets) {
            if ((reset.type == "share") == ofShareGroups) {
                groups.insert(reset.group);
                partitions.insert(reset.topic + '-' + std::to_string(reset.partition));
                command.andThen(resetGroupCommand(reset.group, reset.type, reset.topic, reset.partition,
                                                  "--to-offset " + std::to_string(reset.offset.value)));
            }
        }
        if (command.empty()) {
            continue;
        }

        const Saying words = groups.size() == 1 ? act::kResetGroup : act::kResetGroups;
        const TextArg names = arg::text(namesPhrase({groups.begin(), groups.end()}));
        Action step{.what = words.with({names, arg::text(partitionDirsPhrase(partitions))}),
                    .kind = StepSpec::OnCluster,
                    .needsCluster = true};
        if (ofShareGroups) {
            step.caveats.emplace_back(caveat::kShareToolMayLackOffset);
        }
        steps.push_back(withCommand(step, command));
    }
    return steps;
}

} // namespace core
