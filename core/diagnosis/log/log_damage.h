#pragma once
// Shared by the checks for corrupt bytes in a segment.

#include "core/diagnosis/check_support/check_context.h"

namespace core {

/// The variant that says whether log recovery reaches corrupt bytes, and whether it truncates valid data with them.
const char* recoveryVariant(const CheckContext& context, const Segment& segment, bool validBatchesFollow);

/// Bytes that the walk could not read, seen as a batch of which the length field alone is wrong.
struct WholeButLength {
    std::int32_t rightLength = 0;
    Offset baseOffset = {};
};
std::optional<WholeButLength> wholeButLength(Bytes log, const DamagedRange& range);

/// The start of a batch whose write failed, after which the writer went on at the same offset.
bool isCutOff(Bytes log, const DamagedRange& range);

/// Whether the length at the start of the range cannot be right, whatever else is wrong there.
bool hasImpossibleLength(Bytes log, const DamagedRange& range);

/// The entry is a batch of magic 2 with a right checksum, whatever its magic byte says.
bool isV2ButMagic(Bytes log, const BatchHeader& header);

/// The only number from `low` to `high` that differs from `stored` in one bit; nothing when there are none or several.
std::optional<std::int64_t> onlyFlipBetween(std::int32_t stored, std::int64_t low, std::int64_t high);

/// The repair is to put these numbers right; without any, a person has to.
void setPatches(Finding& finding, std::vector<HeaderPatch> patches);

} // namespace core
