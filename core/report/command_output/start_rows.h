#pragma once
// A predicted start in JSON (cli.md 3).

#include "core/broker/startup/start.h"
#include "core/report/text/json_writer.h"

namespace core {

/// Members of the document: release, start, outcome, reason, what happens to root files, and the next start.
void writeStart(JsonWriter& json, const StartPrediction& prediction);
/// One object: the actions, the result, what is lost, and the same of the start after an aborted one.
void writePartitionStart(JsonWriter& json, const StartPrediction& prediction, const PartitionStart& partition);

/// What a start reads to rebuild indexes.
struct Recovered {
    std::size_t segments = 0;
    std::uint64_t bytes = 0;
};
Recovered recoveredBy(const PartitionStart& partition);
/// The same partition in the start after an aborted one; null if there is none.
const PartitionStart* nextOf(const StartPrediction& prediction, const PartitionStart& partition);

} // namespace core
