#pragma once
// The parts of sentences that name offsets, brokers and partitions, for findings and for the steps that follow them.

#include <set>
#include <string>
#include <vector>

#include "core/base/text.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

/// Joins at least one item as "a, b and c". Of a long list it names the first `most`, and says how many more there are.
/// If only one more would be left, that is named too.
Text listPhrase(const std::vector<Text>& items, std::size_t most = 4);

/// The same for names that are not escaped yet.
Text namesPhrase(const std::vector<std::string>& names, std::size_t most = 4);

/// Names the ranges as in "offset 7 and offsets 20 to 39".
/// An empty set gives "bytes that hold no offsets", so pass one only for corrupt bytes that have displaced nothing.
Text offsetsPhrase(const OffsetSet& offsets);

/// Names at least one node as in "broker 2" or "brokers 2 and 3". The IDs are sorted, and each is named once.
Text nodesPhrase(const std::vector<std::int32_t>& nodes);

/// Lists at least one topic or partition dir; the names are not escaped yet. The internal topics come last, because a
/// long list is shortened and people look for their own. Otherwise the order is kept.
Text ownTopicsFirstPhrase(std::vector<std::string> names, std::size_t most);

/// Does the same for partition dirs, and names only a few.
Text partitionDirsPhrase(const std::set<std::string>& dirs);

} // namespace core
