#include "core/report/ticket/past_losses.h"

#include <algorithm>

namespace core {

namespace {

/// The follow-ups know the groups, and what the records were like before a repair gave them up.
void addWhatFollowUpsKnow(LossRow& row, std::span<const FollowUp> followUps)
{
    std::set<std::string> groups;
    for (const FollowUp& followUp : followUps) {
        if (followUp.records.name != row.partition) {
            continue;
        }
        for (const AffectedEntry& entry : followUp.records.entries) {
            if (aftermathOf(entry) != Aftermath::Lost) {
                continue;
            }
            groups.insert(entry.groupsBefore.begin(), entry.groupsBefore.end());
            if (row.happened.empty()) {
                const bool wasCutByBroker = followUp.source == FollowUp::Source::ServerLog;
                row.happened = wasCutByBroker || entry.isAboveWatermark
                                   ? sentence(TR("A crash destroyed the end of the log"))
                                   : plainCauseOf(followUp.records);
            }
        }
    }
    row.unreadBy.assign(groups.begin(), groups.end());
}

} // namespace

Text plainCauseOf(const AffectedPartition& records)
{
    const auto isCorrupt = [](const AffectedEntry& each) {
        return each.state == RecordState::Corrupt || each.state == RecordState::Unverified;
    };
    const auto isGone = [](const AffectedEntry& each) { return each.state == RecordState::Gone; };
    if (std::ranges::any_of(records.entries, isCorrupt)) {
        return sentence(TR("Corrupt data"));
    }
    return sentence(std::ranges::any_of(records.entries, isGone) ? TR("Missing records") : TR("Accepted as lost"));
}

LossTable tableOfPastLosses(const ReportAnswer& answer, std::span<const FollowUp> followUps)
{
    LossTable table{.total = {.place = sentence(TR("Total"))}};
    for (const PartitionRecords& partition : answer.records) {
        LossRow row{.partition = partition.name, .place = sentence("%1", {arg::path(partition.name)})};
        std::vector<DatedSpan> written;
        for (const AffectedEntry& entry : partition.entries) {
            if (isLost(entry.state)) {
                row.lost += entry.records();
                std::ranges::copy(entry.written, std::back_inserter(written));
            }
        }
        if (!row.hasRecords()) {
            continue;
        }

        row.setWriteTimes(written);
        if (const auto cause = answer.story.causes.find(partition.name); cause != answer.story.causes.end()) {
            row.happened = cause->second;
        }
        addWhatFollowUpsKnow(row, followUps);
        if (row.happened.empty()) {
            row.happened = plainCauseOf(partition);
        }
        table.total.add(row);
        table.rows.push_back(std::move(row));
    }

    std::ranges::stable_sort(table.rows, std::greater(), [](const LossRow& row) { return row.lost.count(); });
    table.partitions = table.rows.size();
    return table;
}

} // namespace core
