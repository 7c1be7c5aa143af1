#pragma once
// The consumer groups of a case.

#include "core/case/case.h"
#include "core/records/statistics/group_table.h"

namespace core {

/// Reads the groups from the newest records of __consumer_offsets that this broker and its peers have.
GroupTable groupsKnownTo(const Case& subject, const Broker& broker, const RunContext& context,
                         const std::function<void(const GroupOffset&)>& onCommit = {});

} // namespace core
