#pragma once
// Whole partitions that the broker does not serve, although their records are not lost: they are in a -stray directory,
// or behind a link to a volume that is not mounted.

#include <span>

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// Finds the partition dirs that are links to nowhere. It records them as unread, so it comes before all other checks.
std::vector<Finding> checkLinkedPartitions(const Case& subject);

/// A broker with another problem that comes first, such as lost metadata, is left to the steps of that one. `found` are
/// the findings so far.
std::vector<Finding> checkStrayRecords(const Case& subject, std::span<const Finding> found);

} // namespace core
