#pragma once
// Results of Seglens 0.7 and older can quote the error about one checkpoint file as the proof for another.

#include <span>

#include "core/merge/host_result.h"

namespace core {

/// Moves each such quote to the incident about its file, or drops it if the host has none.
void moveMisplacedQuotes(std::span<HostIncident> ofHost);

} // namespace core
