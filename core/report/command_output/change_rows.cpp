#include "core/report/command_output/change_rows.h"

#include <array>

#include "core/base/escape.h"

namespace core {

namespace {

bool isGone(const PlanStep& step)
{
    return step.kind == StepKind::Unlink || step.kind == StepKind::MoveOut;
}

std::optional<std::uint64_t> bytesBefore(const PlanStep& step)
{
    return step.before.exists ? std::optional(step.before.size) : std::nullopt;
}

std::optional<std::uint64_t> bytesAfter(const PlanStep& step)
{
    return isGone(step) || step.file.empty() ? std::nullopt : std::optional(step.sizeAfter);
}

template <class T>
std::optional<std::uint64_t> wide(const std::optional<T>& value)
{
    return value ? std::optional<std::uint64_t>(*value) : std::nullopt;
}

void writeStep(JsonWriter& json, const PlanStep& step)
{
    json.beginObject();
    json.member("op", stepKindName(step.kind));
    json.member("dir", step.dir.empty() ? std::nullopt : std::optional(escapeName(step.dir)));
    json.member("file", step.file.empty() ? std::nullopt : std::optional(escapeName(step.file)));
    if (!step.to.empty()) {
        json.member("to", escapeName(step.to));
    }
    json.member("segment", valueOf(step.segment));
    json.member("what", english(step.what));
    json.member("why", english(step.why));
    json.member("bytesBefore", bytesBefore(step));
    json.member("bytesAfter", bytesAfter(step));
    json.member("bytesChanged", step.bytesChanged());
    json.member("entriesBefore", wide(step.entriesBefore));
    json.member("entriesAfter", wide(step.entriesAfter));
    json.endObject();
}

} // namespace

void writePlan(JsonWriter& json, const RepairPlan& plan)
{
    json.member("verb", plan.verb);
    json.member("partitionPath", escapeName(plan.partitionPath));
    json.key("steps").beginArray();
    for (const PlanStep& step : plan.steps) {
        writeStep(json, step);
    }
    json.endArray();
    json.key("omissions").beginArray();
    for (const PlanOmission& omission : plan.omissions) {
        json.beginObject();
        json.member("segment", valueOf(omission.segment));
        json.member("file", omission.file.empty() ? std::nullopt : std::optional(escapeName(omission.file)));
        json.member("why", english(omission.why));
        json.endObject();
    }
    json.endArray();
    writeLostRanges(json, plan.lost);
    json.key("transactions").beginArray();
    for (const ChangedTransaction& transaction : plan.transactions) {
        json.beginObject();
        json.member("dir", escapeName(transaction.dir));
        json.member("producerId", transaction.producerId);
        json.member("firstOffset", transaction.firstOffset.value);
        json.member("lastOffset", transaction.lastOffset.value);
        json.member("records", transaction.records);
        json.member("consequence", english(transaction.consequence));
        json.endObject();
    }
    json.endArray();
    json.member("backupBytes", plan.backupBytes());
    json.member("estimatedMs", plan.estimateMs());
    json.member("commandLine", plan.command); // escaped for a shell already
}

void writePreflight(JsonWriter& json, const std::vector<PreflightLine>& lines)
{
    json.beginArray();
    for (const PreflightLine& line : lines) {
        json.beginObject();
        json.member("ok", line.ok);
        json.member("sentence", english(line.text));
        json.endObject();
    }
    json.endArray();
}

void writeChange(JsonWriter& json, const ChangeRecord& change)
{
    json.member("verb", change.verb);
    json.member("state", changeStateName(change.state));
    json.member("journal", escapeName(change.journal));
    json.member("partitionPath", escapeName(change.partitionPath));
    json.member("resumable", change.resumable);
    json.member("startedMs", change.startedMs);
    json.key("files").beginArray();
    for (const std::string& file : change.files) {
        json.value(escapeName(file));
    }
    json.endArray();
    json.member("backupBytes", change.backupBytes);
}

Text changeLine(const ChangeRecord& change)
{
    if (change.state == ChangeRecord::State::Unreadable) {
        return sentence(TR("%1  unreadable journal  %2"), {arg::time(change.startedMs), arg::path(change.journal)});
    }
    constexpr std::array kStates{TR("started"), TR("done"), TR("undoing"), TR("undone")};
    return {{TR_N("%1  %2  %3  %n files  backup %4  %5"), "%1  %2  %3  %n file  backup %4  %5"},
            {arg::time(change.startedMs), arg::path(change.verb),
             sentence(kStates.at(static_cast<std::size_t>(change.state))), arg::fileSize(change.backupBytes),
             arg::path(change.journal)},
            std::ssize(change.files)};
}

void writeLostRanges(JsonWriter& json, std::span<const LostRange> ranges)
{
    json.key("lost").beginArray();
    for (const LostRange& lost : ranges) {
        json.beginObject();
        if (!lost.dir.empty()) {
            json.member("dir", escapeName(lost.dir));
        }
        json.member("from", lost.from.value);
        json.member("to", lost.to.value);
        json.member("bytes", lost.bytes);
        if (lost.records > 0) {
            json.member("records", lost.records);
        }
        json.endObject();
    }
    json.endArray();
}

} // namespace core
