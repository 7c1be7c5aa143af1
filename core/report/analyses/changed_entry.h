#pragma once
// The close-up of a repair that has corrected a single field of an offset or time index.

#include "core/report/analyses/marked_place.h"

namespace core {

struct ChangedEntry {
    Text sentence = {}; // "One byte changed, in the entry for offset 1981."
    /// The entry as it is now. The mark's `stored` is the value in the backup, and `right` the new one.
    MarkedPlace place = {};
};

/// Compares the file with its backup. Nothing if the change did more than that, or if the file has changed since.
std::optional<ChangedEntry> readChangedEntry(const std::string& journalPath, const RunContext& context);

} // namespace core
