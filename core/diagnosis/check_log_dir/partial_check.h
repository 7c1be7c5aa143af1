#pragma once
// The check of a partition whose segments were not all sent. Each one that is there is checked on its own, since every
// check across segments and the prediction would take the others for lost.

#include "core/diagnosis/check_partition/check.h"
#include "core/diagnosis/offsets/gap_causes.h"

namespace core {

struct LogStory;

/// Asks for those of `known.unsent` about which the small files or the server log raise a question. `story` may be
/// null.
void reportNeededSegments(const PartitionDir& partition, const GapCauses& known, const LogStory* story,
                          const FindingSink& sink);

/// Also reports what the broker's file list proves missing, and the segments that are needed next. `story` may be null.
Result<CheckScanned> checkPartialCopy(const PartitionDir& partition, const GapCauses& known, const LogStory* story,
                                      const CheckOptions& options, const RunContext& context, const FindingSink& sink,
                                      Account& account);

} // namespace core
