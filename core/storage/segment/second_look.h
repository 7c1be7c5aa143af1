#pragma once
// Retention and the log cleaner change the segments first, and write down what they did afterwards. In between, their
// work looks like a loss. So before the files of a running broker are judged as those of a stopped one, the broker gets
// a moment to finish, and what it would have written is read again.
//
// Each function can wait for two seconds, so ask only about a suspected loss. It returns false if it cannot tell.

#include "core/storage/segment/partition.h"

namespace core {

/// The leader epochs still begin where they did when the partition was listed. Retention would have trimmed them.
bool rulesOutRunningRetention(const PartitionDir& partition);

/// The log cleaner is not at work on the partition, and has not moved its checkpoint.
bool rulesOutRunningCleaner(const PartitionDir& partition);

} // namespace core
