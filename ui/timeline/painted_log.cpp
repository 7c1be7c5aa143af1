#include "ui/timeline/painted_log.h"

#include <algorithm>

#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/report/ticket/group_marks.h"
#include "core/report/ticket/report_damage.h"
#include "ui/document/checks.h"

namespace ui {

namespace {

core::GroupTable groupsReading(const core::Case& subject, const core::PartitionDir& partition,
                               const core::RunContext& context)
{
    if (!partition.name || partition.name->topic.starts_with("__")) { // no group reads the internal topics
        return {};
    }
    return core::groupsKnownTo(subject, subject.brokerOf(partition), context);
}

/// Nothing for damage, and for the records that are only tinted.
std::optional<core::Harm> harmOfIntact(core::RecordState state)
{
    switch (state) {
    case core::RecordState::Discardable:
        return core::Harm::AtRisk;
    case core::RecordState::Diverged:
        return core::Harm::Diverged;
    case core::RecordState::Blocked:
        return core::Harm::Blocked;
    default:
        return std::nullopt;
    }
}

/// The findings paint a log while it is checked, and afterwards the list does. The account tells which of the listed
/// records have left bytes on this replica.
void paintListed(core::TimelineRow& row, const ShownAffected& affected, const core::Account& account, bool showsRisk)
{
    const core::Offset end = account.end();
    // A hole at the end of the summary has a box of its own, which a joined range would cover.
    const bool endsInHole = !account.ranges.empty() && (account.ranges.back().state == core::OffsetState::Missing ||
                                                        account.ranges.back().state == core::OffsetState::GivenUp);
    const bool wasRead = account.count(core::OffsetState::Present) == 0;
    const core::OffsetSet corrupt =
        core::commonOffsets(affected.offsetsOfPartition(), core::offsetsIn(account, core::OffsetState::Corrupt));
    const core::OffsetSet unreadable =
        core::commonOffsets(affected.offsetsOfPartition(), core::offsetsIn(account, core::OffsetState::Unreadable));
    const core::OffsetSet badBytes = corrupt | unreadable;

    std::erase_if(row.ranges, [&](const core::HarmedRange& range) {
        if (range.harm == core::Harm::Corrupt) { // bytes that take no offset stay as the findings have them
            const core::Offset from{range.from};
            const auto span = std::ranges::upper_bound(badBytes.spans(), from, {}, &core::OffsetSpan::to);
            return wasRead && span != badBytes.spans().end() && span->contains(from);
        }
        return range.harm == core::Harm::AtRisk || range.harm == core::Harm::Blocked ||
               (range.harm == core::Harm::Missing && (endsInHole || range.to > end.value));
    });
    const auto add = [&row](core::Harm harm, const core::OffsetSet& offsets) {
        constexpr core::Offset kFarthest{INT64_MAX / 2}; // so that the sum of two cannot overflow
        for (const core::OffsetSet sane = offsets.from({}).below(kFarthest);
             const core::OffsetSpan& span : sane.spans()) {
            row.ranges.push_back({harm, span.from.value, span.to.value});
        }
    };

    add(core::Harm::Corrupt, corrupt);
    add(core::Harm::Unreadable, unreadable);
    for (const core::AffectedEntry& entry : affected.ofReplica()->entries) {
        const std::optional<core::Harm> harm = harmOfIntact(entry.state);
        if (harm && (showsRisk || harm != core::Harm::AtRisk)) {
            add(*harm, entry.offsets);
        }
    }
    for (const core::FollowUp& followUp : affected.followUps()) {
        for (const core::AffectedEntry& entry : followUp.records.entries) {
            add(core::Harm::Missing, core::endsIntact(entry.after) ? core::OffsetSet() : entry.offsets.from(end));
        }
    }
    row.ranges = core::joinedRanges(std::move(row.ranges));
}

} // namespace

core::TimelineRow paintedLog(const core::PartitionDir& partition, std::optional<core::Offset> logEnd,
                             std::span<const core::Finding> findings, const core::PartitionStart* start,
                             const core::TimelineRow* compared)
{
    core::ReportPartition replica{
        .dir = partition.dir, .logStart = partition.logStart(), .logEnd = logEnd, .start = start};
    std::ranges::transform(partition.segments, std::back_inserter(replica.bases), &core::Segment::base);
    std::vector<const core::Finding*> all;
    std::ranges::transform(findings, std::back_inserter(all), [](const core::Finding& each) { return &each; });
    core::TimelineRow row = compared != nullptr ? *compared : core::intactRow(replica);
    core::paintFindings(row, replica, all, compared != nullptr);
    return row;
}

StartHandle knownStart(const Document& document)
{
    // A lone file has a note about how it was understood (`takenAs`), and no root files of a log dir (`root->known`).
    const bool alone = document.hasGlance() && !document.glance().opened.file.empty() &&
                       !document.glance().opened.takenAs.empty() && !document.glance().root->known;
    return alone ? nullptr : document.starts().current();
}

core::TimelineRow paintedLog(Document& document)
{
    const core::PartitionDir* const partition = document.partition();
    if (partition == nullptr) {
        return {};
    }

    // If the replicas differ, start from this replica's row in their comparison.
    std::optional<core::TimelineRow> compared;
    const bool differs = std::ranges::any_of(Checks::of(document).findings(), [](const core::Finding& finding) {
        return finding.has(core::Trait::Replicas) && core::isProblem(finding);
    });
    // The assessment is that of the open replica, so it has at most one comparison.
    if (const auto checked = Checks::of(document).assessment();
        differs && checked != nullptr && !checked->replicas.empty()) {
        const core::SurveyedPartition& survey = checked->replicas.front();
        const std::vector<core::TimelineRow> rows = core::comparedRows(survey.partition, survey.comparison);
        for (std::size_t i = 0; i < rows.size(); ++i) {
            if (survey.files[i].files.directory == partition->directory) {
                compared = rows[i];
            }
        }
    }

    const StartHandle start = knownStart(document);
    const core::PartitionStart* const startup = start != nullptr ? start->partition() : nullptr;
    core::TimelineRow row = paintedLog(*partition, document.glance().logEnd, Checks::of(document).findings(), startup,
                                       compared ? &*compared : nullptr);
    const ShownAffected& affected = ShownAffected::of(document);
    const std::shared_ptr<const core::Account> account = ShownAccount::of(document).account();
    if (affected.ofReplica() != nullptr && account != nullptr) {
        paintListed(row, affected, *account, start != nullptr || compared);
    }
    return row;
}

std::vector<core::GroupMark> committedOffsets(const core::Case& subject, const core::PartitionDir& partition,
                                              const core::RunContext& context)
{
    return core::committedOffsetsOf(core::positionsOf(groupsReading(subject, partition, context)), partition.dir);
}

std::vector<TimelineMarker> groupPositions(const core::Case& subject, const core::PartitionDir& partition,
                                           const core::RunContext& context)
{
    const core::GroupTable table = groupsReading(subject, partition, context);
    std::vector<TimelineMarker> markers;
    for (const core::GroupMark& mark : core::groupMarksOf(core::positionsOf(table), partition.dir)) {
        markers.push_back({TimelineMarkerKind::Group, mark.offset, mark.group, mark.others});
    }
    return markers;
}

} // namespace ui
