#include "core/report/command_output/compare_rows.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/report/listings/find_rows.h"

namespace core {

namespace {

constexpr std::array<const char*, 2> kKeys = {"a", "b"};
constexpr std::size_t kEpochsBefore = 2; // of the difference, and as many after it
constexpr std::array<RangeState, kRangeStates> kStates = {
    RangeState::Equal,       RangeState::SameRecords, RangeState::Epoch,      RangeState::Records,
    RangeState::OnlyInA,     RangeState::OnlyInB,     RangeState::FewerInA,   RangeState::FewerInB,
    RangeState::FewerInBoth, RangeState::DamagedInA,  RangeState::DamagedInB, RangeState::DamagedInBoth,
};

std::string_view placeName(RangePlace place)
{
    switch (place) {
    case RangePlace::BeforeStart:
        return "before-start";
    case RangePlace::AfterEnd:
        return "after-end";
    case RangePlace::Inside:
        break;
    }
    return "inside";
}

std::optional<std::string> keepOf(const Comparison& comparison)
{
    if (comparison.keep) {
        return kKeys[static_cast<std::size_t>(*comparison.keep)];
    }
    return comparison.eitherWillDo ? std::optional<std::string>("either") : std::nullopt;
}

void writeEpochs(JsonWriter& json, const char* name, const std::vector<EpochEntry>& entries)
{
    json.key(name).beginArray();
    for (const EpochEntry& each : entries) {
        json.beginObject();
        json.member("epoch", each.epoch);
        json.member("startOffset", each.startOffset.value);
        json.endObject();
    }
    json.endArray();
}

void writeCopy(JsonWriter& json, const Comparison& comparison, const ComparedCopy& copy, const std::string& name)
{
    json.beginObject();
    json.member("path", name);
    json.member("segments", copy.segments);
    json.member("logBytes", copy.logBytes);
    json.member("batches", copy.batches);
    json.member("unsound", copy.unsound);
    json.member("damagedBytes", copy.damagedBytes);
    if (copy.unreadableBytes > 0) {
        json.member("unreadableBytes", copy.unreadableBytes);
    }
    json.member("outOfOrder", copy.outOfOrder);
    json.member("logStart", valueOf(copy.logStart));
    json.member("logEnd", valueOf(copy.logEnd));
    json.member("highWatermark", valueOf(copy.highWatermark));
    json.member("newestEpoch", copy.newestEpoch);
    writeEpochs(json, "epochsInBatches", epochsAround(copy.epochs, comparison));
    writeEpochs(json, "epochsInCheckpoint", epochsAround(copy.fileEpochs, comparison));
    json.endObject();
}

void writeSpot(JsonWriter& json, const std::optional<LogSpot>& spot)
{
    if (!spot) {
        json.null();
        return;
    }
    json.beginObject();
    json.member("segment", spot->segment.value);
    json.member("file", escapeName(spot->file));
    json.member("pos", spot->pos);
    json.key("batch");
    if (spot->batch) {
        json.raw(batchObject(*spot->batch));
        json.member("sound", spot->sound);
    } else {
        json.null();
    }
    json.endObject();
}

void writeDifference(JsonWriter& json, const std::optional<CompareDifference>& difference)
{
    if (!difference) {
        json.null();
        return;
    }
    json.beginObject();
    json.member("state", rangeStateName(difference->state));
    json.member("place", placeName(difference->place));
    json.member("offset", difference->offset.value);
    json.member("byte", difference->byte);
    json.member("field", difference->field.empty() ? std::nullopt : std::optional(difference->field));
    for (const std::size_t side : {0U, 1U}) {
        json.key(kKeys[side]);
        writeSpot(json, difference->at[side]);
    }
    json.endObject();
}

void writeMissing(JsonWriter& json, const MissingRecords& missing)
{
    json.beginObject();
    json.member("records", missing.records);
    json.member("looked", missing.looked);
    json.member("unexplained", missing.unexplained);
    json.member("firstUnexplained", valueOf(missing.firstUnexplained));
    json.endObject();
}

} // namespace

std::vector<EpochEntry> epochsAround(const std::vector<EpochEntry>& entries, const Comparison& comparison)
{
    const std::optional<CompareDifference>& difference =
        comparison.divergence ? comparison.divergence : comparison.first;
    const Offset around = difference ? difference->offset : Offset{INT64_MAX};
    const auto after = std::ranges::find_if(entries, [&](const EpochEntry& each) { return each.startOffset > around; });
    const std::size_t middle = static_cast<std::size_t>(after - entries.begin());
    const std::size_t from = middle - std::min(middle, kEpochsBefore + 1);
    const std::size_t to = std::min(entries.size(), middle + kEpochsBefore);
    return {entries.begin() + static_cast<std::ptrdiff_t>(from), entries.begin() + static_cast<std::ptrdiff_t>(to)};
}

const char* differenceWords(RangeState state)
{
    switch (state) {
    case RangeState::Epoch:
        return TR("only the leader epoch differs");
    case RangeState::Records:
        return TR("different records at the same offsets");
    case RangeState::OnlyInA:
        return TR("only A has a batch there");
    case RangeState::OnlyInB:
        return TR("only B has a batch there");
    case RangeState::FewerInA:
        return TR("A is missing records from the batch");
    case RangeState::FewerInB:
        return TR("B is missing records from the batch");
    case RangeState::FewerInBoth:
        return TR("each is missing records that the other has");
    case RangeState::DamagedInA:
        return TR("A is corrupt there");
    case RangeState::DamagedInB:
        return TR("B is corrupt there");
    case RangeState::DamagedInBoth:
        return TR("both are corrupt there");
    case RangeState::Equal:
    case RangeState::SameRecords:
        break;
    }
    return TR("no difference");
}

std::string_view outcomeName(Comparison::Outcome outcome)
{
    switch (outcome) {
    case Comparison::Outcome::Behind:
        return "behind";
    case Comparison::Outcome::Compacted:
        return "compacted";
    case Comparison::Outcome::Lost:
        return "lost";
    case Comparison::Outcome::Damaged:
        return "damaged";
    case Comparison::Outcome::Diverged:
        return "diverged";
    case Comparison::Outcome::Altered:
        return "altered";
    case Comparison::Outcome::Same:
        break;
    }
    return "same";
}

std::string_view rangeStateName(RangeState state)
{
    switch (state) {
    case RangeState::SameRecords:
        return "same-records";
    case RangeState::Epoch:
        return "epoch-differs";
    case RangeState::Records:
        return "records-differ";
    case RangeState::OnlyInA:
        return "only-in-a";
    case RangeState::OnlyInB:
        return "only-in-b";
    case RangeState::FewerInA:
        return "fewer-in-a";
    case RangeState::FewerInB:
        return "fewer-in-b";
    case RangeState::FewerInBoth:
        return "fewer-in-both";
    case RangeState::DamagedInA:
        return "damaged-in-a";
    case RangeState::DamagedInB:
        return "damaged-in-b";
    case RangeState::DamagedInBoth:
        return "damaged-in-both";
    case RangeState::Equal:
        break;
    }
    return "equal";
}

void writeComparison(JsonWriter& json, const Comparison& comparison, const std::array<std::string, 2>& names)
{
    json.member("outcome", outcomeName(comparison.outcome));
    json.member("keep", keepOf(comparison));
    json.member("sentence", english(comparison.sentence));
    writeSentences(json, "reasons", comparison.reasons);
    for (const std::size_t side : {0U, 1U}) {
        json.key(kKeys[side]);
        writeCopy(json, comparison, comparison.copies[side], names[side]);
    }
    json.key("first");
    writeDifference(json, comparison.first);
    json.key("divergence");
    writeDifference(json, comparison.divergence);
    json.member("equalAgain", valueOf(comparison.equalAgain));
    json.key("missingInA");
    writeMissing(json, comparison.missing[0]);
    json.key("missingInB");
    writeMissing(json, comparison.missing[1]);
    json.key("batches").beginArray();
    for (const RangeState state : kStates) {
        const auto& counts = comparison.batches[static_cast<std::size_t>(state)];
        if (counts[0] + counts[1] > 0) {
            json.beginObject();
            json.member("state", rangeStateName(state));
            json.member("a", counts[0]);
            json.member("b", counts[1]);
            json.endObject();
        }
    }
    json.endArray();
    json.member("ranges", comparison.rangeCount);
}

void writeRange(JsonWriter& json, const ComparedRange& range)
{
    json.member("state", rangeStateName(range.state));
    json.member("place", placeName(range.place));
    json.member("from", range.from.value);
    json.member("to", range.to.value);
    json.member("batchesA", range.batches[0]);
    json.member("batchesB", range.batches[1]);
    json.member("bytesA", range.bytes[0]);
    json.member("bytesB", range.bytes[1]);
}

Result<EntryComparison> compareEntries(const EntryTable& a, const EntryTable& b, std::uint64_t limit,
                                       const RunContext& context)
{
    EntryComparison result{{a.rows(), b.rows()}};
    for (std::size_t i = 0; i < std::max(a.rows(), b.rows()); ++i) {
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "comparison stopped"};
        }
        EntryComparison::Difference entry{i, entryText(a, i), entryText(b, i)};
        if (entry.a == entry.b) {
            ++result.equal;
            continue;
        }
        result.first = result.first.value_or(i);
        if (result.listed.size() < limit) {
            result.listed.push_back(std::move(entry));
        }
    }
    return result;
}

} // namespace core
