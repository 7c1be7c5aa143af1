#pragma once
// What an all-clear for one replica rests on, and what it does not cover.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

struct VerifiedItem {
    Text subject = {}; // "Offset indexes"
    std::int64_t count = 0;
    Text result = {};     // continues the count: "entries match the log."
    bool hasNote = false; // which limits the result
};

struct UncheckedItem {
    Text subject = {};
    bool isRestOfBroker = false; // a check of the whole broker covers it
};

struct VerifiedList {
    std::vector<VerifiedItem> verified = {};
    std::vector<UncheckedItem> unchecked = {};
};

/// `checked` is the assessment of this replica alone, and `glances` has one element for each segment. Nothing if the
/// replica has a problem, or if not all of its batches were read. Reads no file.
std::optional<VerifiedList> verifiedListOf(const Assessment& checked, const Case& subject, const PartitionDir& files,
                                           std::span<const SegmentGlance> glances);

} // namespace core
