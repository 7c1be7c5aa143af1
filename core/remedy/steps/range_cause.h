#pragma once
// Why a range of offsets is absent, so that every page gives the same cause and fix for it.

#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/offsets/account.h"
#include "core/remedy/steps/case_fixes.h"

namespace core {

/// An incident that explains absent offsets by something other than a loss, such as a renamed segment.
struct RangeCause {
    const Finding* cause = nullptr;
    const Finding* fix = nullptr;
};
/// `incidents` refer to `findings`, and `range` is one of `account`. Nothing if only a copy of the records can help.
std::optional<RangeCause> causeOtherThanLoss(std::span<const Finding> findings, std::span<const Incident> incidents,
                                             const CaseFixes& fixes, const Account& account, const AccountRange& range);

} // namespace core
