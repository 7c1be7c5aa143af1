#include "core/report/command_output/account_json.h"

#include "core/diagnosis/offsets/account_text.h"

namespace core {

void writeAccountRange(JsonWriter& json, const AccountRange& range)
{
    json.beginObject();
    json.member("state", offsetStateName(range.state));
    json.member("firstOffset", range.offsets.from.value);
    json.member("lastOffset", (range.offsets.to + -1).value);

    // The other members appear only where they apply.
    if (range.holes > 0) {
        json.member("holes", range.holes);
        json.member("holeState", offsetStateName(range.holeState));
    }
    if (range.unless != AccountRange::Unless::Nothing) {
        json.member("unless", unlessName(range.unless));
    }
    if (range.inferred) {
        json.member("inferred", true);
    }

    if (isDamage(range.state)) {
        json.member("correctable", range.correctable);
        json.member("onOtherReplica", range.onOtherReplica);
        json.member("inTieredStorage", range.uploaded);
    }

    if (isLostOrNotSent(range.state)) {
        json.member("writtenAfter", valueOf(range.writtenAfter));
        json.member("writtenBefore", valueOf(range.writtenBefore));
        json.key("witnesses").beginArray();
        for (const Witness& witness : range.witnesses) {
            json.beginObject();
            json.member("kind", witnessName(witness.kind));
            json.member("offset", witness.offset.value);
            json.endObject();
        }
        json.endArray();
    }
    json.endObject();
}

void writeAccount(JsonWriter& json, const Account& account)
{
    json.key("sum").beginObject();
    for (const OffsetState state : kOffsetStates) {
        if (const std::int64_t count = account.count(state); count > 0) {
            json.member(offsetStateName(state), count);
        }
    }
    json.endObject();

    json.key("ranges").beginArray();
    for (const AccountRange& range : account.ranges) {
        writeAccountRange(json, range);
    }
    json.endArray();

    if (!account.possiblyDeleted.empty()) {
        json.key("possiblyDeleted").beginObject();
        json.member("firstOffset", account.possiblyDeleted.from.value);
        json.member("lastOffset", (account.possiblyDeleted.to + -1).value);
        json.endObject();
    }
}

} // namespace core
