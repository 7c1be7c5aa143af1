#include "core/diagnosis/follow_up/follow_up.h"

#include <algorithm>
#include <map>

#include "core/change/done_marks.h"

namespace core {

namespace {

/// Offsets at the end of a log can be lost, written again and lost again. So two follow-ups from one source about one
/// replica are two events, and others only tell the same event if they are about the same kind of harm.
void dropWhatIsTold(FollowUp& followUp, const FollowUp& told)
{
    if (followUp.source == told.source && followUp.logDir == told.logDir) {
        return;
    }

    AffectedPartition& records = followUp.records;
    for (const AffectedEntry& known : told.records.entries) {
        for (AffectedEntry& entry : records.entries) {
            if (endsIntact(entry.after) == endsIntact(known.after) && !entry.offsets.empty()) {
                entry = entry.within(entry.offsets - known.offsets);
            }
        }
    }
    std::erase_if(records.entries, [](const AffectedEntry& each) { return each.count == 0; });

    const std::optional<Offset> toldEnd = told.records.openEnd;
    if (records.openEnd && toldEnd && (records.openEnd == toldEnd || told.records.at(*records.openEnd) != nullptr)) {
        records.openEnd.reset();
    }
}

} // namespace

std::vector<FollowUp> FollowUps::of(std::size_t logDir, const std::string& partition) const
{
    std::vector<FollowUp> own;
    std::ranges::copy_if(open, std::back_inserter(own),
                         [&](const FollowUp& each) { return each.logDir == logDir && each.records.name == partition; });
    own = countedOnce(std::move(own));
    std::ranges::stable_sort(own, std::greater(), &FollowUp::time);
    return own;
}

Aftermath aftermathOf(const AffectedEntry& entry)
{
    const Aftermath loss = entry.state == RecordState::Unproven ? Aftermath::ProbablyLost : Aftermath::Lost;
    switch (entry.after) {
    case StateAfter::Saved:
    case StateAfter::Refetched:
        return Aftermath::None;
    case StateAfter::SavedAfterSkip:
    case StateAfter::MayNeedRereading:
        return Aftermath::MaybeSkipped;
    case StateAfter::MayHaveBeenRead:
        return Aftermath::MaybeReadThoughAborted;
    case StateAfter::ReplacedValues:
        return Aftermath::MaybeKeysWithoutValue;
    case StateAfter::Removed:
    case StateAfter::RemovedButExportable:
        return Aftermath::Lost;
    case StateAfter::NeedsReplicaOrBackup:
        return loss == Aftermath::Lost ? Aftermath::LostOnThisReplica : loss;
    default:
        return isLost(entry.state) ? loss : Aftermath::None;
    }
}

std::vector<FollowUp> countedOnce(std::vector<FollowUp> followUps)
{
    // Stored results can claim any number of follow-ups for one partition.
    constexpr std::size_t kMostCompared = 32;

    std::ranges::stable_sort(followUps, {}, &FollowUp::source);
    std::map<std::string, std::vector<const FollowUp*>> toldByPartition;
    for (FollowUp& followUp : followUps) {
        std::vector<const FollowUp*>& told = toldByPartition[followUp.records.name];
        for (const FollowUp* const each : told) {
            dropWhatIsTold(followUp, *each);
        }
        if (told.size() < kMostCompared) {
            told.push_back(&followUp);
        }
    }
    std::erase_if(followUps,
                  [](const FollowUp& each) { return each.records.entries.empty() && !each.records.openEnd; });
    return followUps;
}

Status markAsDone(const FollowUp& followUp)
{
    return addDoneMark(followUp.journal, followUp.records.name);
}

} // namespace core
