#include "core/diagnosis/offsets/affected_names.h"

#include <array>

namespace core {

namespace {

constexpr auto kRecordStateRows = std::to_array<RecordStateRow>({
    {"gone", CORE_TEXT("core", "Gone"), Severity::Loss},
    {"unreadable", CORE_TEXT("core", "Unreadable on this disk"), Severity::Loss},
    {"corrupt", CORE_TEXT("core", "Corrupt"), Severity::Wrong},
    {"unverified", CORE_TEXT("core", "Readable, but unverified"), Severity::Wrong},
    {"unproven", CORE_TEXT("core", "Probably missing"), Severity::Loss},
    {"given-up", CORE_TEXT("core", "Accepted as lost"), Severity::Loss},
    {"discardable", CORE_TEXT("core", "At risk at the next startup"), Severity::Loss},
    {"lacked", CORE_TEXT("core", "Missing or corrupt on a replica"), Severity::Loss},
    {"correctable", CORE_TEXT("core", "Unreadable, but correctable"), Severity::Wrong},
    {"diverged", CORE_TEXT("core", "Different between replicas"), Severity::Wrong},
    {"blocked", CORE_TEXT("core", "Blocked by an open transaction"), Severity::Degraded},
    {"skipped", CORE_TEXT("core", "Intact, but consumers can skip them"), Severity::Wrong},
    {"misindexed", CORE_TEXT("core", "At risk from a wrong index"), Severity::Wrong},
    {"undecodable", CORE_TEXT("core", "Undecodable records"), Severity::Wrong},
    {"repeating", CORE_TEXT("core", "In batches that repeat earlier offsets"), Severity::Wrong},
    {"intact", CORE_TEXT("core", "Still intact"), Severity::Info},
});
static_assert(kRecordStateRows.size() == static_cast<std::size_t>(RecordState::Intact) + 1);

constexpr auto kStateAfterRows = std::to_array<StateAfterRow>({
    {"unknown", CORE_TEXT("core", "Not simulated")},
    {"unchanged", CORE_TEXT("core", "Not changed by the repair")},
    {"saved", CORE_TEXT("core", "Saved by the repair")},
    {"refetched", CORE_TEXT("core", "Fetched again after startup")},
    {"removed", CORE_TEXT("core", "Removed by the repair")},
    {"exportable", CORE_TEXT("core", "Can only be exported")},
    {"removed-but-exportable", CORE_TEXT("core", "Removed, but can be exported")},
    {"discarded", CORE_TEXT("core", "Discarded at startup, so export them first")},
    {"needs-backup", CORE_TEXT("core", "Lost, unless you have a backup")},
    {"needs-replica-or-backup", CORE_TEXT("core", "Lost, unless another replica or a backup has them")},
    {"needs-rescue", CORE_TEXT("core", "Rescued if the broker still has their files open")},
    {"saved-after-skip", CORE_TEXT("core", "Saved by the repair, but groups may have skipped some")},
    {"may-need-rereading", CORE_TEXT("core", "Intact, but groups may have to read them again")},
    {"may-have-been-read", CORE_TEXT("core", "Hidden again, but groups may have read them")},
    {"replaced-values", CORE_TEXT("core", "Hidden again, but their keys may have no value left")},
});
static_assert(kStateAfterRows.size() == static_cast<std::size_t>(StateAfter::ReplacedValues) + 1);

} // namespace

std::span<const RecordStateRow> recordStateRows()
{
    return kRecordStateRows;
}

std::span<const StateAfterRow> stateAfterRows()
{
    return kStateAfterRows;
}

const RecordStateRow& namesOf(RecordState state)
{
    return kRecordStateRows.at(static_cast<std::size_t>(state));
}

const StateAfterRow& namesOf(StateAfter after)
{
    return kStateAfterRows.at(static_cast<std::size_t>(after));
}

Text boundedRecordsPhrase(std::int64_t count, CountBound bound)
{
    constexpr std::array kPatterns{Sentence{CORE_TEXT_N("core", "%n records"), "%n record"},
                                   Sentence{CORE_TEXT_N("core", "up to %n records"), "up to %n record"},
                                   Sentence{CORE_TEXT_N("core", "at least %n records"), "at least %n record"}};
    return {kPatterns.at(static_cast<std::size_t>(bound)), {}, count};
}

Text openEndSentence(const std::string& partition, Offset from)
{
    return sentence(CORE_TEXT("core", "Possibly lost: any records that %1 had from offset %2 on."),
                    {arg::path(partition), arg::offset(from.value)});
}

} // namespace core
