#include "core/report/ticket/past_losses.h"

#include <algorithm>

#include "core/diagnosis/answer/cause_title.h"

namespace core {

namespace {

/// The follow-ups know the groups, and the losses that no repair has caused.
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
            if (row.happened.empty() && entry.isAboveWatermark) {
                row.happened = titleOfDestroyedEnd();
            } else if (row.happened.empty() && followUp.source == FollowUp::Source::ServerLog) {
                row.happened = sentence(TR("A startup truncated the log"));
            }
        }
    }
    row.unreadBy.assign(groups.begin(), groups.end());
}

} // namespace

Text plainCauseOfLoss()
{
    return sentence(TR("Corrupt or missing records"));
}

LossTable tableOfPastLosses(const ReportAnswer& answer, std::span<const FollowUp> followUps)
{
    std::vector<LossRow> rows;
    for (const PartitionRecords& partition : answer.records) {
        LossRow row{.partition = partition.name};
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
            row.happened = plainCauseOfLoss();
        }
        rows.push_back(std::move(row));
    }
    return lossTableOfRows(std::move(rows));
}

} // namespace core
