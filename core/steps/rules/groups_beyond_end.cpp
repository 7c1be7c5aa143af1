#include "core/steps/rules/groups_beyond_end.h"

#include <algorithm>

#include "core/commands/kafka_commands.h"
#include "core/health/affected/known_groups.h"
#include "core/health/catalogue/finding_sets.h"
#include "core/health/copies/checked_account.h"
#include "core/health/incident_text.h"
#include "core/health/topics/group_findings.h"
#include "core/steps/procedure/loss_words.h"
#include "core/steps/rehearsal/repair_bounds.h"

namespace core {

namespace {

/// The check after the start reports the groups that this limit leaves out.
constexpr std::size_t kMostResetsOfStep = 8;

/// Returns the offset of the next new record, if the incident's repairs give up the end of this replica.
std::optional<Offset> endAfterLoss(const IncidentFacts& incident, const Finding& fix)
{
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

    if (!lost.empty() && kEmptiedPartition.contains(fix.id)) {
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

bool isReportedBeyondEnd(const Assessment& assessment, const std::string& dir)
{
    return std::ranges::any_of(assessment.findings, [&dir](const Finding& each) {
        return isProblem(each) && kGroupBeyondEnd.contains(each.id) && lastName(each.partition()) == dir;
    });
}

bool standsBeyond(const Group& group, const PartitionKey& partition, Offset end)
{
    const auto committed = group.offsets.find(partition);
    return committed != group.offsets.end() && committed->second.offset > end && group.type != "share" &&
           !isDisposable(group);
}

} // namespace

Actions give::resetsBeyondEnd(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();
    const bool startsEmpty = incident.lacksPartitionsForGood();
    const auto losesNothing = [](const Action* repair) { return repair->lost.empty(); };
    if (!startsEmpty && std::ranges::all_of(incident.repairs(), losesNothing)) {
        return {};
    }

    constexpr std::size_t kMostExaminedReplicas = 100; // each takes a search through all accounts
    const Repeats& all = incident.occurrences();
    std::map<std::string, Offset> ends;
    for (const Incident* const occurrence : std::span(all).first(std::min(all.size(), kMostExaminedReplicas))) {
        const Finding& fix = ofCase.finding(occurrence->fix);
        if (const std::optional<Offset> end = startsEmpty ? Offset{0} : endAfterLoss(incident, fix)) {
            ends.emplace(lastName(fix.partition()), *end);
        }
    }
    if (ends.empty()) {
        return {};
    }

    const Case& subject = ofCase.subject();
    const GroupTable table =
        groupsKnownTo(subject, subject.brokerOf(incident.fix().logDir), ofCase.context().withoutProgress());
    act::ResetGroupsBeyondEnd reset;
    Command command;
    std::size_t resets = 0;
    for (const auto& [dir, end] : ends) {
        const PartitionDirName name = parsePartitionDirName(dir).value_or(PartitionDirName());
        for (const Group& group : table.groups) {
            if (resets < kMostResetsOfStep && standsBeyond(group, {name.topic, name.partition}, end) &&
                !isReportedBeyondEnd(ofCase.assessment(), dir)) {
                ++resets;
                reset.groups.insert(group.id);
                reset.partitions.insert(dir);
                command.andThen(resetGroupCommand(group.id, group.type == "streams", name.topic, name.partition,
                                                  "--to-offset " + std::to_string(end.value)));
            }
        }
    }
    const Action step{.what = reset, .kind = StepSpec::OnCluster, .needsCluster = true};
    return resets > 0 ? Actions{withCommand(step, command)} : Actions();
}

} // namespace core
