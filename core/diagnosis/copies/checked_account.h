#pragma once
// Finds the account of one replica in an assessment.

#include <algorithm>

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"
#include "core/io/path.h"

namespace core {

/// Null if the replica is not in view. This is asked for each finding, and a crash can hit every partition.
inline const Account* checkedAccountOf(const Assessment& assessment, const ReplicaKey& replica)
{
    const auto dirOf = [&assessment](std::uint32_t i) { return lastName(assessment.accounts.at(i).name); };
    const std::vector<std::uint32_t>& sorted = assessment.accountsByDir;
    for (auto i = std::ranges::lower_bound(sorted, replica.partitionDir, {}, dirOf);
         i != sorted.end() && dirOf(*i) == replica.partitionDir; ++i) {
        if (assessment.accounts[*i].logDir == replica.logDir) {
            return &assessment.accounts[*i].account;
        }
    }
    return nullptr;
}

} // namespace core
