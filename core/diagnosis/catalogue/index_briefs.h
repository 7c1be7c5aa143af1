#pragma once
// Findings about index files in two or three words, for the narrow places of charts and tables.

#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// Of a finding about entries, what they do: "points inside a batch". Of one about the file, its state: "Ends in
/// zeros". The finding's title if it has no brief.
Text indexBrief(const Finding& finding);

} // namespace core
