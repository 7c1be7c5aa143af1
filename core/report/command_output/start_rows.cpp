#include "core/report/command_output/start_rows.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/format/file_name.h"
#include "core/report/command_output/change_rows.h"
#include "core/report/command_output/setting_rows.h"

namespace core {

namespace {

const char* startOutcomeName(StartPrediction::Outcome outcome)
{
    switch (outcome) {
    case StartPrediction::Outcome::StartAborted:
        return "start-aborted";
    case StartPrediction::Outcome::DirOffline:
        return "dir-offline";
    case StartPrediction::Outcome::Started:
        break;
    }
    return "started";
}

const char* startKind(const StartPrediction& prediction)
{
    return prediction.clean ? "clean" : "unclean";
}

void writeEpochs(JsonWriter& json, const std::vector<EpochEntry>& epochs)
{
    json.beginArray();
    for (const EpochEntry& entry : epochs) {
        json.beginArray();
        json.value(entry.epoch);
        json.value(entry.startOffset.value);
        json.endArray();
    }
    json.endArray();
}

bool isSizeOfNewContent(StartOp op)
{
    return op == StartOp::Create || op == StartOp::Rewrite;
}

void writeAction(JsonWriter& json, const StartAction& action)
{
    json.beginObject();
    json.member("op", startOpName(action.op));
    if (action.segment) {
        json.member("segment", action.segment->value);
    }
    if (!action.file.empty()) {
        json.member("file", escapeName(action.file));
    }
    if (action.fromBytes) {
        json.member("from", *action.fromBytes);
    }
    if (!action.to.empty()) {
        json.member("to", escapeName(action.to));
    } else if (!action.segments.empty()) {
        json.key("to").beginArray();
        for (const Offset segment : action.segments) {
            json.value(segment.value);
        }
        json.endArray();
    } else if (action.toBytes) {
        json.member(isSizeOfNewContent(action.op) ? "bytes" : "to", *action.toBytes);
    }
    if (action.offset) {
        json.member("offset", action.offset->value);
    }
    if (!action.epochs.empty()) {
        json.key("entries");
        writeEpochs(json, action.epochs);
    } else if (action.entries) {
        json.member("entries", *action.entries);
    }
    json.member("reason", english(action.reason));
    json.member("section", action.section);
    json.endObject();
}

void writeActions(JsonWriter& json, const std::vector<StartAction>& actions)
{
    json.key("actions").beginArray();
    for (const StartAction& action : actions) {
        writeAction(json, action);
    }
    json.endArray();
}

void writeResult(JsonWriter& json, const std::optional<PartitionStart::Result>& result)
{
    json.key("result");
    if (!result) {
        json.null();
        return;
    }
    json.beginObject();
    json.member("logStartOffset", result->logStart.value);
    json.member("logEndOffset", result->logEnd.value);
    json.member("recoveryPoint", result->recoveryPoint.value);
    json.key("segments").beginArray();
    for (const PartitionStart::Result::Size& segment : result->segments) {
        json.beginObject();
        json.member("base", segment.base.value);
        json.member("size", segment.bytes);
        json.endObject();
    }
    json.endArray();
    json.key("leaderEpochs");
    writeEpochs(json, result->leaderEpochs);
    json.key("snapshots").beginArray();
    for (const Offset snapshot : result->snapshots) {
        json.value(snapshot.value);
    }
    json.endArray();
    json.endObject();
}

void writeBody(JsonWriter& json, const PartitionStart& partition)
{
    writeActions(json, partition.actions);
    json.member("failure", partition.failure ? std::optional(english(partition.failure->reason)) : std::nullopt);
    writeResult(json, partition.result);
    json.member("recoveredBytes", recoveredBy(partition).bytes);
    writeLostRanges(json, partition.lost);
}

void writeOutcome(JsonWriter& json, const StartPrediction& prediction)
{
    json.member("start", startKind(prediction));
    json.member("outcome", startOutcomeName(prediction.outcome));
    json.member("reason", prediction.failure ? std::optional(english(prediction.failure->reason)) : std::nullopt);
}

} // namespace

Recovered recoveredBy(const PartitionStart& partition)
{
    if (!partition.result) {
        return {};
    }
    std::map<Offset, std::uint64_t> sizes;
    for (const auto& segment : partition.result->segments) {
        sizes[segment.base] = segment.bytes;
    }
    for (const StartAction& action : partition.actions) {
        if (action.op == StartOp::Truncate && action.segment && action.fromBytes && sizes.contains(*action.segment)) {
            sizes[*action.segment] = *action.fromBytes; // it is read before it is truncated
        }
    }
    Recovered recovered;
    for (const StartAction& action : partition.actions) {
        if (action.op == StartOp::RebuildIndexes && action.segment && sizes.contains(*action.segment)) {
            ++recovered.segments;
            recovered.bytes += sizes[*action.segment];
        }
    }
    return recovered;
}

const PartitionStart* nextOf(const StartPrediction& prediction, const PartitionStart& partition)
{
    if (prediction.next == nullptr || prediction.next->partitions.empty()) {
        return nullptr;
    }
    const std::span<const PartitionStart> all = prediction.next->partitions;
    if (all.front().dir == partition.dirAfter) {
        return &all.front();
    }
    const auto next = std::ranges::lower_bound(all.subspan(1), partition.dirAfter, {}, &PartitionStart::dir);
    return next != all.end() && next->dir == partition.dirAfter ? &*next : nullptr;
}

void writeStart(JsonWriter& json, const StartPrediction& prediction)
{
    json.member("release", releaseText(prediction.release));
    writeOutcome(json, prediction);
    writeActions(json, prediction.rootActions);
    json.key("next");
    if (prediction.next == nullptr) {
        json.null();
        return;
    }
    json.beginObject();
    writeOutcome(json, *prediction.next);
    writeActions(json, prediction.next->rootActions);
    json.endObject();
}

void writePartitionStart(JsonWriter& json, const StartPrediction& prediction, const PartitionStart& partition)
{
    json.member("dir", escapeName(partition.dir));
    json.key("settings");
    writeSettings(json, toldSettings(partition.settings));
    writeBody(json, partition);
    json.key("next");
    if (const PartitionStart* const next = nextOf(prediction, partition)) {
        json.beginObject();
        writeOutcome(json, *prediction.next);
        writeBody(json, *next);
        json.endObject();
    } else {
        json.null();
    }
}

} // namespace core
