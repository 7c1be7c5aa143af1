#pragma once
// Asks for the files that settle whether a log in an archive of the collector has lost its end
// (core/diagnosis/offsets/copy_order.h), or can lose records to log recovery.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Returns a note that asks for the active segment if that was not sent and is listed too short, or for a second
/// archive if the log was sent and its end is doubtful.
std::optional<Finding> requestForLogEnd(const PartitionChecked& checked, const Case& subject);

/// Returns a note that asks for the partition if a stopped broker has no .index file for a segment that was not sent.
std::optional<Finding> requestForUnindexedSegment(const PartitionChecked& checked, const Case& subject);

} // namespace core
