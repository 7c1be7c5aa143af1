// The sheets of monitor (disk use), move (a plan, or its progress) and advise (settings that would save space).
//
// A Sheet is a report that the terminal or the window lays out: the sentences of its `answer`, then tables and notes.
// storageSheet(), moveSheet() and adviceSheet() only arrange figures that core/remedy/capacity has computed. TR()
// marks a text for translation, and arg:: gives a value the type by which it is formatted.
//
// In StorageUse, retention deletes `expiredBytes` at its next run, and `expiringBytes` within a day. segmentSize()
// takes a percentile. TopicAdvice::projected() scales a size of the sampled batches to the whole topic.

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/report/capacity/operate_report.h"

namespace core {
namespace {

SheetCell sizeCell(std::optional<std::int64_t> bytes)
{
    return bytes ? SheetCell(arg::size(*bytes)) : SheetCell();
}

SheetCell rateCell(std::optional<std::int64_t> rate)
{
    if (!rate) {
        return {};
    }
    return sentence(*rate < 0 ? TR("-%1/s") : TR("%1/s"), {arg::size(std::abs(*rate))});
}

SheetCell rollCell(const PartitionStorage& partition)
{
    if (!partition.nextRoll) {
        return {};
    }
    // A broker rolls a segment only when it appends, so an overdue roll waits for the next write.
    if (*partition.nextRoll <= partition.now) {
        return sentence(TR("at the next write"));
    }

    // The time of a roll by segment.ms is known. That of any other roll is an estimate.
    return sentence(partition.nextRollReason == RollReason::Time ? TR("in %1") : TR("in about %1"),
                    {arg::duration(*partition.nextRoll - partition.now)});
}

/// The columns that log dirs, topics and partitions have in common.
struct UseColumns {
    bool growth = false; // whether rates are known, which takes two samples

    // `name` heads the first column. `own` are the columns that only this table has, and row() takes their cells.
    SheetTable table(const char* id, const char* title, const char* name, const std::vector<const char*>& own) const
    {
        SheetTable out{
            id,
            title,
            {name, TR("On disk"), TR("Segments"), TR("Median"), TR("Largest"), TR("Expired"), TR("Freed in 24 h")}};
        if (growth) {
            out.columns.insert(out.columns.end(), {TR("Appended"), TR("Growth")});
        }
        out.columns.insert(out.columns.end(), own.begin(), own.end());
        return out;
    }

    SheetRow row(const std::string& name, const StorageUse& use, const std::vector<SheetCell>& own) const
    {
        SheetRow out{{arg::path(name), arg::size(use.diskBytes), arg::count(std::ssize(use.segmentSizes)),
                      sizeCell(use.segmentSize(50)), sizeCell(use.segmentSize(100)), arg::size(use.expiredBytes),
                      arg::size(use.expiringBytes)}};
        if (growth) {
            out.cells.insert(out.cells.end(), {rateCell(use.appendedPerSecond), rateCell(use.growthPerSecond)});
        }
        out.cells.insert(out.cells.end(), own.begin(), own.end());
        return out;
    }
};

SheetTable partitionUseTable(const Storage& storage, const UseColumns& columns)
{
    SheetTable table = columns.table("partition-use", TR("Partitions"), TR("Partition"),
                                     {TR("Active segment"), TR("Active size"), TR("Next roll"), TR("Log dir")});
    if (storage.logDirs.size() <= 1) {
        table.columns.pop_back(); // the log dir would be the same in every row
    }

    for (const PartitionStorage& partition : storage.partitions) {
        SheetCell activeSegment;
        SheetCell activeSize;
        if (!partition.segments.empty()) {
            activeSegment = arg::offset(partition.segments.back().base.value);
            activeSize = arg::size(partition.segments.back().bytes);
        }
        const std::vector<SheetCell> own = {activeSegment, activeSize, rollCell(partition),
                                            arg::path(storage.logDirs[partition.logDir].path)};
        table.rows.push_back(columns.row(partition.dir, partition.use, own));
        table.rows.back().cells.resize(table.columns.size());
        table.rows.back().cells.shrink_to_fit();
    }
    return table;
}

Text moveStateText(const ReplicaMove& move)
{
    switch (move.state) {
    case MoveState::Planned:
        return sentence(TR("Planned"));
    case MoveState::NotStarted:
        return sentence(TR("Not started"));
    case MoveState::Done:
        return sentence(TR("Moved; all checksums are valid"));
    case MoveState::Missing:
        return sentence(TR("Not in any of these log directories"));
    case MoveState::Duplicate:
        return sentence(TR("In more than one log directory"));
    case MoveState::ReplicasChanged:
        return sentence(TR("The replica list has changed; do not execute this plan"));
    case MoveState::Incomplete:
        return sentence(TR("Moved, but ends before its source or the high watermark"));
    case MoveState::Corrupt:
        return sentence(TR("Moved, but has corrupt batches"));
    case MoveState::Copying:
        break;
    }
    const TextArg copied = arg::size(move.copiedBytes.value_or(0));
    return move.offsetLag ? sentence(TR("%1 copied, offset lag %2"), {copied, arg::count(*move.offsetLag)})
                          : sentence(TR("%1 copied"), {copied});
}

/// Keeps only the first sentence of the answer, so that of several errors only the last is shown.
void addReadError(Sheet& sheet, const Error& error)
{
    sheet.tone = SheetTone::Degraded;
    sheet.answer.resize(1);
    sheet.answer.push_back(sentence(TR("This result is incomplete: %1."), {arg::error(error)}));
}

/// Adds a row for each setting that is worth changing.
void addAdviceRows(SheetTable& table, const TopicAdvice& topic)
{
    for (const SettingAdvice& each : topic.advice) {
        if (each.minor) {
            continue;
        }
        const Text scope = sentence(each.scope == std::string_view("topic") ? TR("the topic") : TR("its producers"));
        table.rows.push_back(
            {.cells = {arg::path(topic.topic), arg::name(each.setting + ("=" + each.value)), scope, each.effect},
             .details = {each.effect}});
    }
}

/// The cell of a codec stays empty if the message format or the Kafka version does not allow it.
SheetRow codecSizesRow(const TopicAdvice& topic)
{
    SheetRow row{{arg::path(topic.topic), arg::count(topic.sample.batches), arg::size(topic.logBytes)}};
    for (std::size_t i = 0; i < kSampledCodecs.size(); ++i) {
        row.cells.push_back(i < topic.codecs ? sizeCell(topic.projected(topic.sample.recompressed[i])) : SheetCell());
    }
    return row;
}

} // namespace

Sheet storageSheet(const Storage& storage)
{
    const std::vector<StorageUse> uses = storage.byLogDir();
    const UseColumns columns{
        std::ranges::any_of(uses, [](const StorageUse& use) { return use.growthPerSecond.has_value(); })};

    SheetTable dirs = columns.table("log-dir-use", TR("Log dirs"), TR("Log dir"), {TR("Partitions"), TR("Free space")});
    StorageUse total;
    for (std::size_t i = 0; i < uses.size(); ++i) {
        dirs.add(columns.row(storage.logDirs[i].path, uses[i],
                             {arg::count(uses[i].partitions), sizeCell(storage.logDirs[i].freeBytes)}));
        total.diskBytes += uses[i].diskBytes;
        total.expiredBytes += uses[i].expiredBytes;
        total.expiringBytes += uses[i].expiringBytes;
    }

    SheetTable topics = columns.table("topic-use", TR("Topics"), TR("Topic"), {TR("Partitions")});
    for (const auto& [topic, use] : storage.byTopic()) {
        topics.rows.push_back(columns.row(topic, use, {arg::count(use.partitions)}));
    }

    Sheet sheet;
    sheet.answer = {
        sentence(TR("%1 on disk. Retention frees %2 at its next run and %3 within 24 hours."),
                 {arg::size(total.diskBytes), arg::size(total.expiredBytes), arg::size(total.expiringBytes)})};
    if (Text largest = largestTopicText(storage); !largest.empty()) {
        sheet.answer.push_back(std::move(largest));
    }
    // An initializer list would copy all rows.
    sheet.tables.push_back(std::move(dirs));
    sheet.tables.push_back(std::move(topics));
    sheet.tables.push_back(partitionUseTable(storage, columns));

    sheet.notes = {{TR("Assumptions"), {storage.settingsNote()}}};
    if (!storage.partitions.empty()) {
        sheet.notes[0].paragraphs.push_back(
            sentence(TR("Times are relative to %1."),
                     {arg::time(std::ranges::max_element(storage.partitions, {}, &PartitionStorage::now)->now.value)}));
    }
    if (!storage.errors.empty()) {
        addReadError(sheet, storage.errors.front());
    }
    return sheet;
}

Sheet moveSheet(const Storage& storage, const MovePlan& plan, const std::string& file)
{
    Sheet sheet{.answer = {plan.summary}, .tone = plan.complete ? SheetTone::Info : SheetTone::Degraded};

    SheetTable moves{
        "moves", TR("Moves"), {TR("Partition"), TR("Size"), TR("State"), TR("Source log dir"), TR("Destination")}};
    for (const ReplicaMove& move : plan.moves) {
        moves.rows.push_back({{arg::name(move.key.shown()), sizeCell(move.bytes), moveStateText(move),
                               move.from ? SheetCell(arg::path(storage.logDirs[*move.from].path)) : SheetCell(),
                               arg::path(storage.logDirs[move.to].path)}});
    }

    SheetTable dirs{
        "balance", TR("Log dirs"), {TR("Log dir"), TR("Current size"), TR("After the moves"), TR("Free space")}};
    for (std::size_t i = 0; i < storage.logDirs.size(); ++i) {
        dirs.add({{arg::path(storage.logDirs[i].path), arg::size(plan.bytesBefore[i]), arg::size(plan.bytesAfter[i]),
                   sizeCell(storage.logDirs[i].freeBytes)}});
    }

    if (!moves.rows.empty()) {
        sheet.tables.push_back(std::move(moves));
    }
    sheet.tables.push_back(std::move(dirs));
    if (!plan.notes.empty()) {
        sheet.notes = {{TR("Notes"), plan.notes}};
    }

    // The command is offered only for a saved plan that still has moves to start and whose replica lists still hold.
    const auto has = [&](MoveState state) { return std::ranges::count(plan.moves, state, &ReplicaMove::state) > 0; };
    if (!file.empty() && has(MoveState::NotStarted) && !has(MoveState::ReplicasChanged)) {
        sheet.notes.push_back({TR("Start the moves"),
                               {sentence(TR("Seglens moves nothing itself. Run kafka-reassign-partitions.sh with the "
                                            "saved plan and your broker's address."))},
                               moveCommands(storage, file).front()});
    }
    return sheet;
}

Sheet adviceSheet(const Storage& storage, const std::vector<TopicAdvice>& topics)
{
    SheetTable codecs{
        "codec-sizes",
        TR("Estimated size by codec"),
        {TR("Topic"), TR("Sampled batches"), TR("Current size"), "none", "gzip", "snappy", "lz4", "zstd"}};
    SheetTable advice{
        "advice", TR("Suggested settings"), {TR("Topic"), TR("Setting"), TR("Set on"), TR("Expected effect")}};
    SheetNote notes{TR("Assumptions"), {storage.settingsNote()}};
    Sheet sheet{{sentence(topics.empty() ? TR("There are no user topics to give advice on.")
                                         : TR("No setting change is suggested."))}};

    std::int64_t smallTopics = 0;
    for (const TopicAdvice& topic : topics) {
        addAdviceRows(advice, topic);
        if (topic.error || !storage.errors.empty()) {
            addReadError(sheet, topic.error ? *topic.error : storage.errors.front());
        }

        // Small topics are only counted. The sentence below spells out the value of kWorthwhileBytes.
        if (topic.logBytes < kWorthwhileBytes) {
            ++smallTopics;
            continue;
        }
        for (const Text& note : topic.notes) {
            notes.paragraphs.push_back(sentence(TR("%1: %2"), {arg::path(topic.topic), note}));
        }
        codecs.rows.push_back(codecSizesRow(topic));
    }

    if (smallTopics > 0) {
        sheet.explanation.push_back({{TR_N("%n topics hold less than 1 MiB, too little to save space."),
                                      "%n topic holds less than 1 MiB, too little to save space."},
                                     {},
                                     smallTopics});
    }
    // The first sentence so far says that nothing is suggested. A read error after it stays.
    if (!advice.rows.empty()) {
        sheet.answer[0] = {{TR_N("%n setting changes are suggested."), "%n setting change is suggested."},
                           {},
                           std::ssize(advice.rows)};
        sheet.tables.push_back(std::move(advice));
    }

    if (!codecs.rows.empty()) {
        sheet.tables.push_back(std::move(codecs));
    }
    if (!topics.empty()) {
        sheet.notes.push_back(std::move(notes));
    }
    return sheet;
}

} // namespace core
