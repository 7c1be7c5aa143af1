#include "core/diagnosis/offsets/affected_names.h"

#include <array>

namespace core {

namespace {

constexpr auto kRecordStateRows = std::to_array<RecordStateRow>({
    {"gone", TR("Gone"), Severity::Loss},
    {"unreadable", TR("Unreadable on this disk"), Severity::Loss},
    {"corrupt", TR("Corrupt"), Severity::Wrong},
    {"unverified", TR("Readable, but unverified"), Severity::Wrong},
    {"unproven", TR("Probably missing"), Severity::Loss},
    {"given-up", TR("Accepted as lost"), Severity::Loss},
    {"discardable", TR("At risk at the next startup"), Severity::Loss},
    {"lacked", TR("Missing or corrupt on a replica"), Severity::Loss},
    {"correctable", TR("Unreadable, but correctable"), Severity::Wrong},
    {"diverged", TR("Different between replicas"), Severity::Wrong},
    {"blocked", TR("Blocked by an open transaction"), Severity::Degraded},
    {"skipped", TR("Intact, but consumers can skip them"), Severity::Wrong},
    {"misindexed", TR("At risk from a wrong index"), Severity::Wrong},
    {"undecodable", TR("Undecodable records"), Severity::Wrong},
    {"repeating", TR("In batches that repeat earlier offsets"), Severity::Wrong},
    {"intact", TR("Still intact"), Severity::Info},
});
static_assert(kRecordStateRows.size() == static_cast<std::size_t>(RecordState::Intact) + 1);

constexpr auto kStateAfterRows = std::to_array<StateAfterRow>({
    {"unknown", TR("Not simulated")},
    {"unchanged", TR("Not changed by the repair")},
    {"saved", TR("Saved by the repair")},
    {"refetched", TR("Fetched again after startup")},
    {"removed", TR("Removed by the repair")},
    {"exportable", TR("Can only be exported")},
    {"removed-but-exportable", TR("Removed, but can be exported")},
    {"discarded", TR("Discarded at startup, so export them first")},
    {"needs-backup", TR("Lost, unless you have a backup")},
    {"needs-replica-or-backup", TR("Lost, unless another replica or a backup has them")},
    {"needs-rescue", TR("Rescued if the broker still has their files open")},
    {"saved-after-skip", TR("Saved by the repair, but groups may have skipped some")},
    {"may-need-rereading", TR("Intact, but groups may have to read them again")},
    {"may-have-been-read", TR("Hidden again, but groups may have read them")},
    {"replaced-values", TR("Hidden again, but their keys may have no value left")},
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

Text recordsPhrase(const RecordCount& records)
{
    if (records.isOpen() && records.possible() > 0) { // there can be fewer, and also more
        return {{TR_N("about %n records"), "about %n record"}, {}, records.count()};
    }
    constexpr std::array kPatterns{Sentence{TR_N("%n records"), "%n record"},
                                   Sentence{TR_N("up to %n records"), "up to %n record"},
                                   Sentence{TR_N("at least %n records"), "at least %n record"}};
    return {kPatterns.at(static_cast<std::size_t>(records.bound())), {}, records.count()};
}

Text openEndSentence(const std::string& partition, Offset from)
{
    return sentence(TR("Possibly lost: any records that %1 had from offset %2 on."), {arg::path(partition), from});
}

} // namespace core
