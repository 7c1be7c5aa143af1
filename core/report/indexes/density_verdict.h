#pragma once
// Says in words whether indexes are as dense as a rebuild would make them. Only the check finds problems: an index that
// merely differs is valid, and gets the reason for the difference.

#include <map>

#include "core/report/indexes/density_reason.h"
#include "core/report/indexes/index_profile.h"

namespace core {

struct DensityRemark {
    Text headline = {};
    Text detail = {};
};

struct DensityVerdict {
    Text headline = {};             // "As expected in 4 of 5 segments."; empty until a segment was compared
    std::vector<Text> details = {}; // sentences, the most important first
    bool isHealthy = false;

    Text paragraph() const;
};

struct StallNote {
    Offset from = {};
    Offset to = {};
    std::uint64_t bytes = 0;
    Text length = {}; // "55 min"
    Text cause = {};  // "Record 108 is dated 55 min ahead."
    Text effect = {};

    Text paragraph() const;
};

struct DensityVerdicts {
    std::array<DensityVerdict, kSparseIndexes.size()> files = {};
    std::vector<StallNote> stalls = {}; // the longest first
    /// By base offset: what a table of index health says instead of the words for the segment's worst file.
    std::map<Offset, DensityRemark> remarks = {};
    /// By base offset: how many entries the segment's worst file should have, if it is missing or cut off.
    std::map<Offset, std::size_t> dueEntries = {};

    const DensityVerdict& of(IndexFile file) const { return files.at(static_cast<std::size_t>(file)); }
    /// The headline and the details, and for the time index its longest stall.
    Text paragraphOf(IndexFile file) const;
};

/// `earlierTime` is the largest timestamp of any segments before those of `health`.
DensityVerdicts judgeDensity(const IndexHealth& health, const ProfileOfRow& profileOf, TimestampMs earlierTime = {-1});

/// Why a valid index has more or fewer entries than a rebuilt one. Nothing if it has about as many, or is faulty.
std::optional<DensityReason> reasonOfDifference(const SegmentIndexHealth& segment, const IndexProfile& profile,
                                                IndexFile file);

double entriesPerMib(double entries, double bytes);
/// With decimals only where a whole number would say too little.
TextArg densityArg(double entriesPerMib);
Text nameOfIndex(IndexFile file); // "Offset index"
Text expectedDensityLegend(std::int64_t interval);

} // namespace core
