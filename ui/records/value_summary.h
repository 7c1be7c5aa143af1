#pragma once
// A key or value as one line of the record list, with what the filter found in it marked.

#include "core/records/query/match_finder.h"
#include "ui/widgets/marked_text.h"
#include "ui/widgets/payload_text.h"

namespace ui {

/// An object as `id: 5  customer: {tier: gold}`; anything else as it is. `json` is compact, and may end anywhere.
/// Members of a value that meet a condition of the filter are marked.
MarkedText summaryOfJson(const QString& json, const core::MatchFinder& finder = {});

/// Marks the searched text.
void markSearchedText(MarkedText& shown, const core::MatchFinder& finder, core::RecordField::Part part);

/// The start of a value, or the part around its first match if that lies further back.
MarkedText previewOfValue(core::Bytes value, PayloadForm form, const core::MatchFinder& finder);

} // namespace ui
