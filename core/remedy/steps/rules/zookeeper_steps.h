#pragma once
// The steps for brokers whose ZooKeeper has lost its data.

#include "core/remedy/steps/rules/step_facts.h"

namespace core::give {

/// Restore ZooKeeper from a backup, or else rebuild its data from the brokers' files. If the files do not allow that,
/// gives the catalogue's advice.
Actions rebuildZooKeeperData(const IncidentFacts& incident);

} // namespace core::give
