#include "core/diagnosis/affected/harmed_offsets.h"

#include "core/broker/fetch/fetch_effect.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/incidents/incident_text.h"

namespace core {

const AccountRange* harmedRange(const Finding& finding, std::size_t place, const Account* account)
{
    std::optional<Offset> offset;
    // The fact belongs to the finding as a whole. Its later places have only their own offsets.
    if (const auto first = factOf(finding, "firstMissing"); first && place == 0) {
        offset = Offset{first->number};
    } else if (place < finding.places.size() && finding.file.ends_with(".log")) {
        offset = finding.places[place].offset;
        // The place of a gap is the batch after it.
        offset = offset && finding.has(Trait::OffsetGap) ? *offset + -1 : offset;
    }
    const AccountRange* const range = account != nullptr && offset ? account->at(*offset) : nullptr;
    return range != nullptr && isLostOrNotSent(range->state) ? range : nullptr;
}

OffsetSpan harmedSpan(const Finding& finding, const Account* account)
{
    if (const AccountRange* const range = harmedRange(finding, 0, account)) {
        // A lost end has several ranges if its first records can be decoded, or were uploaded.
        const bool isEnd = range->location == AccountRange::Location::End && account->ranges.back().isUnexplained();
        return {range->offsets.from, isEnd ? account->end() : range->offsets.to};
    }
    if (misleadsFetches(finding)) {
        if (const auto skips = finding.consumers->total(FetchEffect::Kind::Skips)) {
            return {skips->from, skips->resumesAt};
        }
    }
    if (finding.consumers != nullptr) {
        if (const auto missed = finding.consumers->total(FetchEffect::Kind::MissedByTime)) {
            return {missed->from, missed->to};
        }
    }
    return {};
}

} // namespace core
