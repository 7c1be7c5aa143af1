#pragma once
// What disks, power failures and people do to the files of the brokers that are down.

#include "tests/simulator/cluster.h"

namespace sim {

void applyFault(Halted& cluster, const Event& fault);

/// The script of a seed, in which each fault changes a file.
Script scriptWithFaults(std::uint64_t seed);

} // namespace sim
