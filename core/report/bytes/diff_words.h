#pragma once
// What is said about a difference: as a whole, and beside its items.

#include "core/report/bytes/diff_layout.h"

namespace core {

/// "1 byte and 1 range differ."
Text diffHeadline(const Difference& difference);
/// Sentences about what the rows do not show, such as the high watermark. The most important comes first.
std::vector<Text> diffRemarks(const Difference& difference);

/// The side that can give records to the other. If both can, it is the right one, because the left one is open.
std::optional<std::size_t> diffDonorSide(const Difference& difference);
struct DonorWords {
    Text headline = {}; // "Broker 2 is intact."
    std::vector<Text> reasons = {};
    bool isIntact = false;
};
DonorWords diffDonorWords(const Difference& difference, std::size_t donor);

/// Fills in the texts of the Fold or Range that stands for a stretch.
void wordStretch(DiffItem& item, const DiffInput& input, const DiffStretch& stretch);

/// Consecutive records of a pair that are equal, or that only one side has.
struct DiffRecordRun {
    std::optional<std::size_t> onlyOn = {};
    DiffOffsets offsets = {};
    std::int64_t records = 0;
    std::uint64_t bytes = 0;
};
void wordRecordRun(DiffItem& item, const DiffInput& input, const DiffRecordRun& run);

/// "Record 3,010, value: one bit differs in byte 3."
Text fieldDifferenceText(const Text& title, const FieldDifference& difference);
/// What a difference in this pair means, if there is anything to say.
Text pairConsequenceText(const DiffInput& input, const DiffPair& pair, const FieldDifference& difference);

} // namespace core
