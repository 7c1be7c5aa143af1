// The constructor sorts the ranges that stay damaged after a repair plan by their prospect, which is what could still
// bring the records back. The other functions select from those lists, or word them.
//
// `replica.after` is an account: what will have become of each offset of a replica after the plan. An offset is
// suspected if the files suggest its loss but do not prove it. The case is all the files that the user gave, and
// `unseenBrokers` are the brokers outside it that have a partition.

#include "core/report/plan/plan_remainder.h"

#include <algorithm>

#include "core/base/shell_word.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/report/plan/damage_phrases.h"

namespace core {

PlanRemainder::PlanRemainder(const PlanSummary& summary)
    : correctable(withProspect(summary.remaining, DamagedRecords::Prospect::Correctable))
    , elsewhere(withProspect(summary.remaining, DamagedRecords::Prospect::Elsewhere))
    , withoutCopy(withProspect(summary.remaining, DamagedRecords::Prospect::NoCopy))
    , summary_(summary)
    , lines_(summary)
{
    withoutCopy.insert(withoutCopy.end(), summary.suspected.begin(), summary.suspected.end());
}

std::vector<DamagedRecords> PlanRemainder::needingAnotherReplica() const
{
    std::vector<DamagedRecords> ranges = withoutCopy;
    std::ranges::copy_if(summary_.lost, std::back_inserter(ranges),
                         [](const DamagedRecords& range) { return isDamage(range.state); });
    return ranges;
}

std::vector<DamagedRecords> PlanRemainder::acceptableAmong(std::vector<DamagedRecords> ranges) const
{
    std::set<std::string> vanished;
    for (const PlanSummary::Replica& replica : summary_.replicas) {
        if (hasVanished(replica.after)) {
            vanished.insert(replica.partition());
        }
    }
    std::erase_if(ranges, [&vanished](const DamagedRecords& range) { return vanished.contains(range.partition); });
    return ranges;
}

bool PlanRemainder::caseHasAllReplicasOf(const std::string& partition) const
{
    const auto unseen = summary_.unseenBrokers.find(partition);
    return unseen != summary_.unseenBrokers.end() && unseen->second.empty() &&
           !summary_.unprovenLosses.contains(partition);
}

Text PlanRemainder::otherBrokersOf(const std::string& partition) const
{
    const auto unseen = summary_.unseenBrokers.find(partition);
    const bool knowsBrokers = unseen != summary_.unseenBrokers.end() && !unseen->second.empty();
    return knowsBrokers ? nodesPhrase(unseen->second) : sentence(TR("another broker"));
}

std::string PlanRemainder::fetchCommand(const std::string& partition) const
{
    const auto replica = std::ranges::find(summary_.replicas, partition, &PlanSummary::Replica::partition);
    if (replica == summary_.replicas.end()) {
        return {};
    }
    // The command assumes that the other broker keeps the partition under the same path.
    return "scp -rp OTHER-BROKER:" + shellWord(replica->path) + " /var/tmp/";
}

RangeTable PlanRemainder::tableOf(std::span<const DamagedRecords> ranges, std::size_t mostRows) const
{
    const std::size_t listed = listedRowsOf(ranges.size(), mostRows);

    RangeTable table;
    for (const DamagedRecords& range : ranges.first(listed)) {
        table.rows.push_back(lines_.damageLine(range));
    }

    // The rest is counted in offsets and not in rows, so that the table adds up to the total above it.
    if (listed < ranges.size()) {
        table.unlisted = {{TR_N("%n more offsets are not listed."), "%n more offset is not listed."},
                          {},
                          countOf(ranges.subspan(listed)).count()};
    }
    return table;
}

Text PlanRemainder::stillCorruptSentence() const
{
    // Consumers pass a gap, but corrupt bytes stop or mislead them. If an intact copy exists, only this replica is
    // affected.
    const auto corrupt = std::ranges::find(summary_.remaining, OffsetState::Corrupt, &DamagedRecords::state);
    if (corrupt == summary_.remaining.end() || corrupt->prospect == DamagedRecords::Prospect::Elsewhere) {
        return {};
    }
    const char* const format = lines_.namesPartitions() ? TR("After this plan, %2 is still corrupt at offset %1.")
                                                        : TR("After this plan, the log is still corrupt at offset %1.");
    return sentence(format, {corrupt->offsets.from, arg::path(corrupt->partition)});
}

Text PlanRemainder::unprovenSentence() const
{
    const std::vector<DamagedRecords> unproven = acceptableAmong(summary_.suspected);
    if (unproven.empty()) {
        return {};
    }
    return sentence(TR("The files suggest the loss of %1, but do not prove it."), {recordsPhrase(countOf(unproven))});
}

} // namespace core
