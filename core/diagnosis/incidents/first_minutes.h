#pragma once
// What retention and the transaction coordinator do soon after a startup.

#include "core/base/tri.h"
#include "core/case/case.h"
#include "core/diagnosis/incidents/broker_agreement.h"

namespace core {

/// Adds what the first retention check deletes, and returns whether that is the whole log. That is unknown if a file
/// cannot be read. `uploads` may be null.
Tri addRetention(StartOutlook& outlook, PartitionDir partition, const Settings& settings, TimestampMs now,
                 RemoteUploads* uploads, const RunContext& context);

std::vector<Text> firstMinutesNotes(const StartOutlook& outlook);

struct FirstMinutes {
    std::vector<Text> notes = {};
    std::vector<Text> routine = {}; // those of `notes` that tell of no failure and delete nothing
};
/// firstMinutesNotes() for a prediction alone, without the full read that a check needs. `logDir` is the one that it
/// was made for, with the number `index` in the case. A stopped broker is taken to start `today`, unless the user has
/// given a time.
FirstMinutes predictFirstMinutes(const Case& subject, std::size_t index, const std::shared_ptr<const Directory>& logDir,
                                 const StartPrediction& prediction, TimestampMs today, const RunContext& context);

} // namespace core
