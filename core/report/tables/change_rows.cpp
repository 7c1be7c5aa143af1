#include "core/report/tables/change_rows.h"

#include <array>
#include <map>
#include <set>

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

/// "56 → 48 bytes, 7 → 6 entries"
Text sizeChange(const PlanStep& step)
{
    const auto count = [](std::uint64_t value) { return arg::count(static_cast<std::int64_t>(value)); };
    const std::optional<std::uint64_t> before = bytesBefore(step);
    const std::optional<std::uint64_t> after = bytesAfter(step);
    Text size = !before           ? sentence(CORE_TEXT("core", "new file of %1"), {arg::fileSize(after.value_or(0))})
                : !after          ? sentence(CORE_TEXT("core", "was %1"), {arg::fileSize(*before)})
                : before == after ? sentence(CORE_TEXT("core", "still %1"), {arg::fileSize(*before)})
                                  : sentence(CORE_TEXT("core", "%1 → %2 bytes"), {count(*before), count(*after)});
    const std::optional<std::size_t> entries = step.entriesAfter ? step.entriesAfter : step.entriesBefore;
    if (!entries) {
        return size;
    }
    const std::size_t entriesBefore = step.entriesBefore.value_or(*entries);
    const Text held =
        entriesBefore == *entries
            ? Text{{CORE_TEXT_N("core", "%n entries"), "%n entry"}, {}, static_cast<std::int64_t>(*entries)}
            : sentence(CORE_TEXT("core", "%1 → %2 entries"), {count(entriesBefore), count(*entries)});
    return sentence(CORE_TEXT("core", "%1, %2"), {arg::text(size), arg::text(held)});
}

/// As a person would name it: from the partition dir where the plan is about one.
std::string nameIn(const RepairPlan& plan, const PlanStep& step)
{
    const bool inside = !step.file.empty() && joinPath(plan.rootPath, step.dir) == plan.partitionPath;
    return escapeName(inside ? step.file : step.path());
}

void writeFileChanges(const RepairPlan& plan, bool verbose, const std::function<void(const Text&)>& line)
{
    constexpr std::int64_t kMostOfOneKind = 5;
    constexpr std::int64_t kMostLogs = 20;
    // Logs say which offsets they concern, so they are listed one by one, and first.
    const auto isLog = [](const PlanStep& step) { return step.file.empty() || step.file.ends_with(".log"); };
    std::map<std::string, std::int64_t> alike;
    for (const PlanStep& step : plan.steps) {
        alike[english(step.what)] += verbose || isLog(step) ? 0 : 1;
    }
    const std::int64_t allLogs = std::ranges::count_if(plan.steps, isLog);
    std::int64_t listedLogs = 0;
    for (const bool logs : {true, false}) {
        for (const PlanStep& step : plan.steps) {
            std::int64_t& count = alike[english(step.what)];
            if (isLog(step) != logs || (!logs && count < 0)) {
                continue;
            }
            if (logs && !verbose && ++listedLogs > kMostLogs) {
                line(sentence("  %1",
                              {arg::text(sentence(CORE_TEXT("core", "and %1 more segments, which --verbose lists"),
                                                  {arg::count(allLogs - kMostLogs)}))}));
                break;
            }
            const bool summed = !logs && count > kMostOfOneKind;
            const Text name = summed ? sentence(CORE_TEXT("core", "%1 and %2 more"),
                                                {arg::name(nameIn(plan, step)), arg::count(count - 1)})
                                     : sentence("%1", {arg::name(nameIn(plan, step))});
            line(sentence("  %1", {arg::text(sentence(CORE_TEXT("core", "%1: %2. %3"),
                                                      {arg::text(name), arg::text(step.what), arg::text(step.why)}))}));
            if (summed) {
                count = -1;
            } else if (!step.file.empty() && step.kind != StepKind::Rename) {
                line(sentence("    %1", {arg::text(sizeChange(step))}));
            }
        }
    }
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

void writePlanLines(const RepairPlan& plan, bool verbose, const std::function<void(const Text&)>& line)
{
    const auto indented = [&](const char* indent, const char* english, TextArgs args) {
        line(sentence(indent, {arg::text(sentence(english, std::move(args)))}));
    };
    writeFileChanges(plan, verbose, line);

    std::set<std::string> changedFiles;
    for (const PlanStep& step : plan.steps) {
        changedFiles.insert(step.path());
    }
    for (const PlanOmission& omission : plan.omissions) {
        if (omission.file.empty() && !omission.segment) {
            indented("  %1", CORE_TEXT("core", "note: %1"), {arg::text(omission.why)});
            continue;
        }
        const Text what = omission.file.empty()
                              ? sentence(CORE_TEXT("core", "segment %1"), {arg::offset(omission.segment->value)})
                              : sentence("%1", {arg::path(omission.file)});
        // A plan for one partition names its files without the directory.
        const bool alsoChanges = changedFiles.contains(omission.file) ||
                                 changedFiles.contains(joinPath(lastName(plan.partitionPath), omission.file));
        indented("  %1",
                 alsoChanges ? CORE_TEXT("core", "note on %1: %2") : CORE_TEXT("core", "skipped %1: %2"),
                 {arg::text(what), arg::text(omission.why)});
    }
}

Text changeLine(const ChangeRecord& change)
{
    if (change.state == ChangeRecord::State::Unreadable) {
        return sentence(CORE_TEXT("core", "%1  unreadable journal  %2"),
                        {arg::time(change.startedMs), arg::path(change.journal)});
    }
    constexpr std::array kStates{CORE_TEXT("core", "started"), CORE_TEXT("core", "done"), CORE_TEXT("core", "undoing"),
                                 CORE_TEXT("core", "undone")};
    return {{CORE_TEXT_N("core", "%1  %2  %3  %n files  backup %4  %5"), "%1  %2  %3  %n file  backup %4  %5"},
            {arg::time(change.startedMs), arg::path(change.verb),
             arg::text(sentence(kStates.at(static_cast<std::size_t>(change.state)))), arg::fileSize(change.backupBytes),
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
