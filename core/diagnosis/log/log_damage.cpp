#include "core/diagnosis/log/log_damage.h"

#include <limits>

#include "core/format/batch_layout.h"
#include "core/format/valid_batch.h"

namespace core {

namespace {

constexpr auto kLegacyCrc = place<std::uint32_t>(kMessageV1, "crc");

} // namespace

const char* recoveryVariant(const CheckContext& context, const Segment& segment, bool validBatchesFollow)
{
    const bool tail = segment.isActive() && !validBatchesFollow;
    const bool forMissingIndex =
        !segment.index && context.startRecoversMissingIndex() && context.start() != StartKind::Unclean;
    switch (context.recovers(segment)) {
    case Tri::Yes:
        return tail && !forMissingIndex ? "tail-recovered" : "recovered";
    case Tri::No:
        return "not-recovered";
    case Tri::Unknown:
        break;
    }
    return tail ? "tail-maybe-recovered" : "maybe-recovered";
}

std::optional<WholeButLength> wholeButLength(Bytes log, const DamagedRange& range)
{
    constexpr auto kMost = static_cast<std::uint64_t>(std::numeric_limits<std::int32_t>::max());
    const auto from = static_cast<std::uint64_t>(range.from.value);
    if (range.end() > log.size() || range.bytes < kLogOverhead + static_cast<std::uint64_t>(kMinSizeField) ||
        range.bytes > kMost) {
        return std::nullopt;
    }
    const Bytes entry = log.subspan(from, range.bytes);
    const auto magic = load(entry.data(), v2::kMagic);
    const std::optional<std::uint32_t> stored =
        magic == 2 && range.bytes >= kMinBatchBytesV2 ? std::optional(load(entry.data(), v2::kCrc))
        : magic == 0 || magic == 1                    ? std::optional(load(entry.data(), kLegacyCrc))
                                                      : std::nullopt;
    if (!stored || computeBatchCrc(entry, magic) != *stored) {
        return std::nullopt;
    }
    return WholeButLength{.rightLength = static_cast<std::int32_t>(range.bytes - kLogOverhead),
                          .baseOffset = {load(entry.data(), v2::kBaseOffset)}};
}

bool isCutOff(Bytes log, const DamagedRange& range)
{
    if (range.end() > log.size() || range.bytes < kLogOverhead || !range.expected || !range.nextGood ||
        static_cast<std::int64_t>(range.bytes - kLogOverhead) >= range.sizeField) {
        return false;
    }
    // A compressed message of format 0 or 1 has its last offset here.
    const Offset base{load(log.data() + range.from.value, v2::kBaseOffset)};
    return *range.nextGood == *range.expected && base >= *range.expected;
}

bool hasImpossibleLength(Bytes log, const DamagedRange& range)
{
    constexpr std::int32_t kLargestUsualLength = 16 << 20;
    const auto from = static_cast<std::uint64_t>(range.from.value);

    // A usual length also reaches past the end of the file if bytes were cut out after it.
    if (range.kind == DamageKind::LengthHuge) {
        return range.sizeField > kLargestUsualLength;
    }
    const bool isV2 = from + kMagicAt < log.size() && load(log.data() + from, v2::kMagic) == 2;
    return range.sizeField < (isV2 ? static_cast<std::int32_t>(kMinBatchBytesV2 - kLogOverhead) : kMinSizeField);
}

bool isV2ButMagic(Bytes log, const BatchHeader& header)
{
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    if (header.end() > log.size() || header.size < kMinBatchBytesV2) {
        return false;
    }
    const Bytes entry = log.subspan(pos, header.size);
    return computeBatchCrc(entry, 2) == load(entry.data(), v2::kCrc);
}

std::optional<std::int64_t> onlyFlipBetween(std::int32_t stored, std::int64_t low, std::int64_t high)
{
    std::optional<std::int64_t> only;
    for (int bit = 0; bit < 32; ++bit) {
        const auto value = static_cast<std::int32_t>(static_cast<std::uint32_t>(stored) ^ (std::uint32_t{1} << bit));
        if (value < low || value > high) {
            continue;
        }
        if (only) {
            return std::nullopt;
        }
        only = value;
    }
    return only;
}

void setPatches(Finding& finding, std::vector<HeaderPatch> patches)
{
    finding.repair.verb = patches.empty() ? RepairVerb::Propose : RepairVerb::PatchHeader;
    finding.repair.patches = std::move(patches);
}

} // namespace core
