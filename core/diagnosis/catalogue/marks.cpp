// A finding (one result of a check) has places, which are byte ranges such as a whole batch or index entry. markOf()
// narrows a place down for display, by the first of these that applies: the header field that the repair patches, a
// flipped bit, the point at which index entries are lacking, or the field that kMarkRules gives for the finding's ID.
// Otherwise the mark is the whole place.
//
// A fact is a named value of the finding. Facts describe only its first place, so the other places get no right value.

#include "core/diagnosis/catalogue/marks.h"

#include <algorithm>
#include <bit>

#include "core/format/batch_layout.h"
#include "core/format/index_layout.h"

namespace core {

namespace {

struct PlacedField {
    const FieldSpec* spec = nullptr;
    std::size_t at = 0;
};

template <std::size_t N>
consteval PlacedField placedField(const std::array<FieldSpec, N>& table, std::string_view name)
{
    return {&specOf(table, name), at(table, name)};
}

/// Where the places of these findings are batches or entries, and one field of them is at fault.
struct MarkRule {
    std::string_view ids;
    PlacedField field;
    std::string_view right = {}; // the fact with the value that the first place should have
    std::string_view needs = {}; // a fact without which the rule does not apply
};

/// The first rule that applies is used. A finding that old message formats can have too names no field after the magic
/// byte, because its position depends on the format.
constexpr auto kMarkRules = std::to_array<MarkRule>({
    {"batch-length-invalid batch-length-huge", placedField(kBatchV2, "batchLength"), "", "invalidLengthAt"},
    {"batch-offset-backwards batch-offset-below-base batch-offset-overflow", placedField(kBatchV2, "baseOffset")},
    {"epoch-backwards", placedField(kBatchV2, "partitionLeaderEpoch")},
    {"batch-attributes-unknown-bits", placedField(kBatchV2, "attributes")},
    {"batch-last-delta-invalid", placedField(kBatchV2, "lastOffsetDelta")},
    {"txn-flag-without-pid", placedField(kBatchV2, "producerId")},
    {"pid-epoch-backwards", placedField(kBatchV2, "producerEpoch")},
    {"pid-sequence-gap pid-first-records-missing pid-duplicate pid-without-sequence",
     placedField(kBatchV2, "baseSequence")},
    {"batch-count-mismatch txn-control-batch-shape", placedField(kBatchV2, "recordsCount")},

    {"idx-position-not-batch-start idx-position-beyond-log idx-positions-not-increasing idx-entry-skips-data",
     placedField(kOffsetIndexEntry, "position")},
    {"idx-offsets-not-increasing idx-offset-beyond-segment idx-offset-mismatch idx-last-offset-below-base "
     "idx-last-offset-not-above-base",
     placedField(kOffsetIndexEntry, "relativeOffset")},

    {"tidx-timestamp-mismatch", placedField(kTimeIndexEntry, "relativeOffset"), "", "rightOffset"},
    {"tidx-timestamp-mismatch", placedField(kTimeIndexEntry, "timestamp"), "logTimestamp"},
    {"tidx-last-too-low tidx-last-too-high tidx-last-ts-below-first", placedField(kTimeIndexEntry, "timestamp"),
     "maxTimestamp"},
    {"tidx-ts-not-increasing", placedField(kTimeIndexEntry, "timestamp")},
    {"tidx-offset-decreasing tidx-offset-below-base tidx-offset-not-in-log",
     placedField(kTimeIndexEntry, "relativeOffset")},

    {"xidx-bad-version", placedField(kTxnIndexEntry, "version")},
    {"xidx-no-marker", placedField(kTxnIndexEntry, "firstOffset"), "expectedFirstOffset", "expectedFirstOffset"},
    {"xidx-missing-entry", placedField(kTxnIndexEntry, "firstOffset"), "firstOffset", "indexedOffset"},
    {"xidx-last-below-base xidx-last-not-increasing xidx-beyond-log", placedField(kTxnIndexEntry, "lastOffset")},
    {"xidx-lso-wrong", placedField(kTxnIndexEntry, "lastStableOffset"), "expectedLastStableOffset"},

    {"psnap-open-txn-stale", placedField(kSnapshotEntry, "currentTxnFirstOffset")},
    {"psnap-content-mismatch", placedField(kSnapshotEntry, "producerEpoch"), "logEpoch", "logEpoch"},
    {"psnap-content-mismatch", placedField(kSnapshotEntry, "lastSequence"), "logSequence", "logSequence"},
    {"psnap-content-mismatch", placedField(kSnapshotEntry, "lastOffset"), "logLastOffset", "logLastOffset"},
    {"psnap-content-mismatch", placedField(kSnapshotEntry, "currentTxnFirstOffset"), "logOpenOffset", "logOpenOffset"},
});

std::optional<std::int64_t> numberFact(const Finding& finding, std::string_view key)
{
    for (const TextArgs* const facts : {&finding.evidence, &finding.sentence.args}) {
        if (const std::optional<TextArg> fact = key.empty() ? std::nullopt : facts->find(key)) {
            return fact->number;
        }
    }
    return std::nullopt;
}

bool holdsPosition(const FindingPlace& place, std::uint64_t pos)
{
    return pos >= place.filePos && pos - place.filePos < std::max<std::uint64_t>(place.length, 1);
}

/// The fields that no checksum covers differ in size, except for two. The place of a wrong length is its whole batch.
const FieldSpec* patchedField(const HeaderPatch& patch, const FindingPlace& place)
{
    return patch.bytes == fixedSize(FieldType::Int64)  ? &specOf(kBatchV2, "baseOffset")
           : patch.bytes == fixedSize(FieldType::Int8) ? &specOf(kBatchV2, "magic")
           : patch.filePos > place.filePos             ? &specOf(kBatchV2, "batchLength")
                                                       : &specOf(kBatchV2, "partitionLeaderEpoch");
}

/// The places of a sparse index are correct entries that border on a gap: the entry after it, or the last entry of a
/// file that is cut off.
std::optional<std::uint64_t> positionOfLackingEntries(const Finding& finding, std::size_t place)
{
    if (!numberFact(finding, "stretchBytes")) {
        return std::nullopt;
    }
    const FindingPlace& entry = finding.places.at(place);
    const std::optional<std::int64_t> lastEntry = numberFact(finding, "entryBeforeGap");
    const bool gapFollows = place + 1 == finding.places.size() && lastEntry &&
                            entry.filePos == static_cast<std::uint64_t>(*lastEntry) * entry.length;
    return entry.filePos + (gapFollows ? entry.length : 0);
}

std::uint64_t wrongBits(const Mark& mark)
{
    const std::uint64_t all = mark.length >= sizeof(all) ? UINT64_MAX : (std::uint64_t{1} << (8 * mark.length)) - 1;
    return mark.stored && mark.right ? static_cast<std::uint64_t>(*mark.stored ^ *mark.right) & all : 0;
}

} // namespace

bool Mark::isExact() const
{
    return length > 0 && length <= fixedBytes(kSnapshotEntry);
}

bool Mark::isOneBit() const
{
    return flippedBit || std::has_single_bit(wrongBits(*this));
}

Mark Mark::wrongBytes() const
{
    const std::uint64_t bits = wrongBits(*this);
    if (bits == 0) {
        return *this;
    }
    // Fields are big-endian, so the bytes count back from the end of the mark.
    const auto highest = static_cast<std::uint64_t>(63 - std::countl_zero(bits)) / 8;
    const auto lowest = static_cast<std::uint64_t>(std::countr_zero(bits)) / 8;
    return {end() - 1 - highest, highest - lowest + 1};
}

Mark markOf(const Finding& finding, std::size_t place)
{
    const FindingPlace& where = finding.places.at(place);
    const auto factOfFirst = [&](std::string_view key) { return place == 0 ? numberFact(finding, key) : std::nullopt; };
    for (const HeaderPatch& patch : finding.repair.patches) {
        if (holdsPosition(where, patch.filePos)) {
            return {patch.filePos, patch.bytes, patchedField(patch, where), patch.to, patch.from};
        }
    }
    if (const auto byte = factOfFirst("flippedByte"), bit = factOfFirst("flippedBit"); byte && bit) {
        return {.pos = static_cast<std::uint64_t>(*byte), .length = 1, .flippedBit = static_cast<int>(*bit)};
    }
    if (const std::optional<std::uint64_t> gap = positionOfLackingEntries(finding, place)) {
        return {*gap, 0};
    }
    if (finding.repair.verb == RepairVerb::DropRepeats) { // no field of a copy is wrong
        return {where.filePos, where.length};
    }
    for (const MarkRule& rule : kMarkRules) {
        const std::size_t size = fixedSize(rule.field.spec->type);
        if (isAmong(finding.id, FindingSet{.ids = rule.ids}) && rule.field.at + size <= where.length &&
            (rule.needs.empty() || factOfFirst(rule.needs))) {
            return {where.filePos + rule.field.at, size, rule.field.spec, factOfFirst(rule.right)};
        }
    }
    return {where.filePos, where.length};
}

bool blamesRecord(const Finding& finding)
{
    return isAmong(finding.id, FindingSet{.ids = "record-poison"});
}

std::optional<std::size_t> placeAt(const Finding& finding, std::uint64_t pos)
{
    const auto found =
        std::ranges::find_if(finding.places, [pos](const FindingPlace& each) { return holdsPosition(each, pos); });
    return found == finding.places.end() ? std::nullopt
                                         : std::optional(static_cast<std::size_t>(found - finding.places.begin()));
}

} // namespace core
