#pragma once
// Checks a partition: runs every registered check over one walk and tells what it finds. A check declares how deep it
// has to read; new checks are added to the registry (check_registry.cpp), nothing else changes.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/run_context.h"
#include "core/diagnosis/check_support/check_options.h"
#include "core/storage/segment/partition.h"

namespace core {

struct CheckScanned {
    std::uint64_t bytes = 0;
    std::uint64_t batches = 0;
    std::uint64_t records = 0;
    std::uint64_t wrappers = 0; // compressed messages of magic 0 and 1: only their records tell where they begin
};

/// Error: Cancelled, or Io when a file could not be read; everything else was checked all the same then.
Result<CheckScanned> checkPartition(const PartitionDir& partition, const CheckOptions& options,
                                    const RunContext& context, const FindingSink& sink, Account* account = nullptr);

/// Worst first, then by segment, file and place: the order in which people read them.
void sortFindings(std::vector<Finding>& findings);
bool isListedBefore(const Finding& a, const Finding& b);

} // namespace core
