#include "core/report/tables/change_rows.h"

#include <fmt/format.h>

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

TextArg fileState(const std::optional<std::uint64_t>& bytes, const std::optional<std::size_t>& entries)
{
    return arg::text(sentence(!bytes    ? CORE_TEXT("core", "no file")
                              : entries ? CORE_TEXT("core", "bytes %1, entries %2")
                                        : CORE_TEXT("core", "bytes %1"),
                              {arg::count(static_cast<std::int64_t>(bytes.value_or(0))),
                               arg::count(static_cast<std::int64_t>(entries.value_or(0)))}));
}

/// As a person would name it: from the partition dir where the plan is about one.
std::string nameIn(const RepairPlan& plan, const PlanStep& step)
{
    const bool inside = !step.file.empty() && joinPath(plan.rootPath, step.dir) == plan.partitionPath;
    return escapeName(inside ? step.file : step.path());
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

void writePlanLines(const RepairPlan& plan, const std::function<void(const Text&)>& line)
{
    const auto indented = [&](const char* indent, const char* english, TextArgs args) {
        line(sentence(indent, {arg::text(sentence(english, std::move(args)))}));
    };
    for (const PlanStep& step : plan.steps) {
        indented("  %1", CORE_TEXT("core", "%1: %2. %3"),
                 {arg::name(nameIn(plan, step)), arg::text(step.what), arg::text(step.why)});
        if (!step.file.empty() && step.kind != StepKind::Rename) {
            indented(
                "    %1", CORE_TEXT("core", "before: %1; after: %2"),
                {fileState(bytesBefore(step), step.entriesBefore), fileState(bytesAfter(step), step.entriesAfter)});
        }
    }
    for (const LostRange& lost : plan.lost) {
        const TextArg from = arg::offset(lost.from.value);
        const TextArg bytes = arg::count(static_cast<std::int64_t>(lost.bytes));
        const TextArg last = arg::offset(lost.to.value - 1);
        Text text =
            lost.records > 0 && lost.bytes > 0
                ? Text{{CORE_TEXT_N("core", "lost: %n records of batches that repeat offsets before %1, bytes %2"),
                        "lost: %n record of batches that repeat offsets before %1, bytes %2"},
                       {from, bytes},
                       static_cast<std::int64_t>(lost.records)}
            : lost.records > 0
                ? Text{{CORE_TEXT_N("core", "lost: %n records from offset %1 on that only this replica has"),
                        "lost: %n record at offset %1 that only this replica has"},
                       {from},
                       static_cast<std::int64_t>(lost.records)}
            : lost.to > lost.from
                ? sentence(CORE_TEXT("core", "lost: offsets %1 to %2, bytes %3"), {from, last, bytes})
                : sentence(CORE_TEXT("core", "lost: bytes %2 from offset %1 on, containing no complete batch"),
                           {from, bytes});
        if (!lost.dir.empty() && joinPath(plan.rootPath, lost.dir) != plan.partitionPath) {
            text = sentence(CORE_TEXT("core", "%1 (in %2)"), {arg::text(text), arg::path(lost.dir)});
        }
        line(sentence("  %1", {arg::text(text)}));
    }
    for (const ChangedTransaction& transaction : plan.transactions) {
        indented("  %1", CORE_TEXT("core", "transaction: %1"), {arg::text(transaction.consequence)});
    }
    for (const PlanOmission& omission : plan.omissions) {
        const Text what = !omission.file.empty() ? sentence("%1", {arg::path(omission.file)})
                          : omission.segment
                              ? sentence(CORE_TEXT("core", "segment %1"), {arg::offset(omission.segment->value)})
                              : sentence(CORE_TEXT("core", "the partition"));
        indented("  %1", CORE_TEXT("core", "skipped: %1. %2"), {arg::text(what), arg::text(omission.why)});
    }
}

std::string changeLine(const ChangeRecord& change)
{
    if (change.state == ChangeRecord::State::Unreadable) {
        return fmt::format("{}  unreadable journal  {}", englishTime(change.startedMs), escapeName(change.journal));
    }
    return fmt::format("{}  {}  {}  files {}  backup {} bytes  {}", englishTime(change.startedMs), change.verb,
                       changeStateName(change.state), change.files.size(), change.backupBytes,
                       escapeName(change.journal));
}

void writeLostRanges(JsonWriter& json, std::span<const LostRange> ranges)
{
    json.key("lost").beginArray();
    for (const LostRange& lost : ranges) {
        json.beginObject();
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
