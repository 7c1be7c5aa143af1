#pragma once
// A check that does not decode leaves out the CRCs inside compressed messages of magic 0 and 1.

#include "core/case/log_messages/log_messages.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/verdict.h"

namespace core {

/// Whether such a CRC can be the cause of the message. Files without a finding then do not refute it.
inline bool mayBeOfUnreadCrc(const LogMessage& message, const Coverage& coverage)
{
    return coverage.innerCrcsUnread && isAmong(kCorruptInnerMessages.ids, message.findings);
}

} // namespace core
