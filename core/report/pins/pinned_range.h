#pragma once
// The figure of a range of offsets: its segments or replicas, their damage, and what consumers meet there.

#include "core/fetch/fetch_effect.h"
#include "core/report/ticket/report_pins.h"
#include "core/report/ticket/report_timeline.h"

namespace core {

struct PinnedRange {
    /// Offsets with a state that is no Harm, such as records that can be skipped or were deleted.
    struct Note {
        OffsetSpan offsets = {};
        Text words = {};
        Severity colours = Severity::Info;
    };

    OffsetSpan offsets = {};
    std::vector<TimelineRow> rows = {};
    std::vector<Note> notes = {}; // on the first row
    std::vector<FetchEffect> effects = {};
};

PinDrawing drawRange(const PinnedRange& range);

} // namespace core
