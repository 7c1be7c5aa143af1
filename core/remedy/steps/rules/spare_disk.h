#pragma once
// Kafka puts only new partitions on a disk that was added to log.dirs, so one disk can fill up beside an empty one.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// Returns the step that moves partitions from the full log dir to a much emptier one of the same broker, which must be
/// stopped. Nothing if there is no such log dir, or no partition fits.
std::optional<Action> moveToSpareDisk(const CaseFacts& ofCase, std::size_t fullLogDir);

} // namespace core
