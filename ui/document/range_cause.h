#pragma once
// Links findings and the offsets that they harm, so that every page gives the same cause and fix for a range.

#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/account.h"

namespace ui {

class Document;

/// The corrupt or absent offsets at that place; null if the finding is about something else.
const core::AccountRange* harmedRange(const core::Finding& finding, std::size_t place, const core::Account* account);

/// The offsets at the finding's first place, or those that a fetch or a lookup by time misses because of it.
/// Empty if there are none.
core::OffsetSpan harmedSpan(const core::Finding& finding, const core::Account* account);

/// An incident that explains absent offsets by something other than a loss, such as a renamed segment.
struct RangeCause {
    const core::Finding* cause = nullptr;
    const core::Finding* fix = nullptr;
};
/// `range` is one of `account`. Nothing if only a copy of the records can help.
std::optional<RangeCause> causeOtherThanLoss(const Document& document, const core::Account& account,
                                             const core::AccountRange& range);

/// Whether the cluster metadata assigns the open partition to a single broker. False if that is unknown.
bool hasSingleReplica(const Document& document);

} // namespace ui
