#pragma once
// Tells for every offset of a segment what a fetch from there gets, where the log or its offset index is corrupt.

#include <set>

#include "core/broker/fetch/fetch_effect.h"
#include "core/broker/fetch/served_log.h"

namespace core {

/// What a check has found in a segment. Only the part of the log around these places is read.
struct SegmentFaults {
    std::set<std::size_t> indexSlots = {};
    std::set<std::uint64_t> logPositions = {}; // the first and the last byte of each corrupt place
    std::set<std::uint64_t> misnumbered = {};  // the positions of valid batches with a wrong base offset
    bool areAllListed = true;
    /// The base offset of the next segment, if that one is on the broker but not among the files.
    std::optional<Offset> absentNext = {};
};

struct SegmentEffects {
    ConsumerEffects ofIndex = {};
    std::map<std::uint64_t, ConsumerEffects> ofLog = {}; // by the position of the corrupt bytes
};

/// Reads the segment at most once, and the first batch behind it. Nothing if the effects cannot be told.
std::optional<SegmentEffects> effectsInSegment(ServedLog& log, const Segment& segment, const SegmentFaults& faults);

/// The offsets for which the index makes the broker scan furthest. Reads only the index.
std::optional<FetchEffect> slowestFetches(ServedLog& log, const Segment& segment);

} // namespace core
