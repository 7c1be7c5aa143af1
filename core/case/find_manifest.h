#pragma once
// Finds the collector's manifest for the log dirs of an input.

#include "core/case/case_evidence.h"
#include "core/storage/open/open.h"

namespace core {

/// Adds an entry to `evidence.collected` for each log dir of the input that came in an archive of the collector.
void addManifestsOf(CaseEvidence& evidence, const Opened& input);

/// Returns the manifest in this folder of `top`, or null.
std::shared_ptr<const CollectorManifest> readManifestIn(const Directory& top, const std::string& folder);

} // namespace core
