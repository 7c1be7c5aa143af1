#pragma once
// Tells which records a lookup by time misses because the time index of their segment, or of an earlier one, is wrong.

#include <set>

#include "core/broker/fetch/fetch_effect.h"
#include "core/broker/fetch/served_log.h"

namespace core {

/// For a segment whose log and offset index are intact. Only the part of the log around `wrongSlots` is read, or all of
/// it if they are not known. Nothing if the effects cannot be told.
std::optional<ConsumerEffects> effectsOfTimeIndex(ServedLog& log, const Segment& segment,
                                                  const std::set<std::size_t>& wrongSlots);
/// The same for the intact batches of a log that has corrupt or missing ones. `misnumbered` has the positions of valid
/// batches with a wrong offset.
std::optional<ConsumerEffects> partialEffectsOfTimeIndex(ServedLog& log, const Segment& segment,
                                                         const std::set<std::size_t>& wrongSlots,
                                                         const std::set<std::uint64_t>& misnumbered);

} // namespace core
