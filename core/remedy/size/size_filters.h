#pragma once
// The filters that find the records behind a figure about size.

#include <string>

#include "core/remedy/size/size_answer.h"

namespace core {

std::string filterOfSizes(const SizeRange& range);
std::string filterOfLargeRecords(const LargeRecords& large);
std::string filterOfOffsets(Offset first, Offset last);
/// For a key that is too long to be kept whole, it finds the latest record.
std::string filterOfKey(const KeyBytes& key);

} // namespace core
