#pragma once
// The figures that the author of a report has pinned in the window, and their section.

#include <map>
#include <optional>

#include "core/base/id.h"
#include "core/report/ticket/report_blocks.h"

namespace core {

struct Report;

/// A finished figure in one language.
struct PinFigure {
    std::string kind = {};    // "Timeline"
    std::string subject = {}; // "offsets 1600 to 2400"
    std::string svg = {};
    std::vector<std::vector<std::string>> table = {}; // for Markdown; the first row is the header
};

/// A picture of the window has one language. The drawings of Seglens 0.8 have all.
struct PinDrawing {
    std::map<std::string, PinFigure> figures = {}; // by ReportLanguage::code
    bool showsContents = false;                    // of keys, values or headers, or bytes that may be such

    /// Empty if nothing is drawn.
    PinFigure in(const ReportLanguage& language) const;
};

/// Names and caption are raw: the writers escape them.
struct ReportPin {
    std::string dir = {};  // the partition directory
    std::string file = {}; // may be empty
    std::optional<Offset> offset = {};
    std::optional<FilePos> pos = {};
    std::string caption = {};
    PinDrawing drawing = {};
    std::optional<std::int64_t> pinnedMs = {}; // nothing for a bookmark
    std::string zone = {};                     // of the times in its picture; empty: it has none
    bool mayShowContents = false;              // even in a report that otherwise hides keys, values and headers
};

/// A caption can quote what its figure shows, so the two are left out together.
std::vector<ReportPin> allowedPins(const Report& report);
/// Whether one of them shows keys, values or headers.
bool figuresShowContents(const Report& report);
/// Empty without pins.
std::vector<ReportBlock> figureBlocks(const Report& report, const ReportLanguage& language);

} // namespace core
