#pragma once
// How much of a disk a topic takes, and which setting lets it grow that far.

#include "core/base/text.h"
#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

/// `partition` is any one of the topic, and `settings` are the topic's.
Text topicSizeText(const PartitionDir& partition, const Settings& settings, std::uint64_t topicBytes,
                   std::uint64_t allBytes);

} // namespace core
