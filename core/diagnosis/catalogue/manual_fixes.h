#pragma once
// What a fix asks of the user, where `seglens repair` does not carry it out.

#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// Whether the problem ends by itself once the brokers run, so that there is nothing to do about it.
bool needsNoAction(const Finding& finding);

/// Whether the user must move, format, edit or delete files. No rehearsal covers that, so all repairs wait for the
/// check after it. Ask only about a finding for which Seglens has no repair.
bool requiresChangeByHand(const Finding& finding);

/// Whether the user is advised to change files, but may be unable or unwilling to, as when there is no backup. The
/// repairs of other problems cannot wait for such a change. Ask only about a finding for which Seglens has no repair.
bool suggestsChangeByHand(const Finding& finding);

} // namespace core
