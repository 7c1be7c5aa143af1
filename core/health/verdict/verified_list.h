#pragma once
// What an all-clear for one replica rests on, and what it does not cover.

#include "core/health/assessment.h"

namespace core {

struct VerifiedItem {
    Text subject = {}; // "Offset indexes"
    std::int64_t count = 0;
    Text result = {};     // continues the count: "entries in 6 files match the log."
    bool hasNote = false; // which limits the result
};

struct UncheckedItem {
    /// What would have it checked.
    enum class Needs : std::uint8_t { NothingHelps, WholeBroker, ServerLog, OtherBrokers };

    Text subject = {};
    Needs needs = Needs::NothingHelps;
};

struct VerifiedList {
    Text extent = {}; // "all 238 KiB of orders-0 were read"
    std::vector<VerifiedItem> verified = {};
    std::vector<UncheckedItem> unchecked = {};
};

/// `checked` is the assessment of this replica alone, and `glances` has one element for each segment. Nothing if the
/// replica has a problem, or if not all of its batches were read. Reads no file.
std::optional<VerifiedList> verifiedListOf(const Assessment& checked, const Case& subject, const PartitionDir& files,
                                           std::span<const SegmentGlance> glances);

} // namespace core
