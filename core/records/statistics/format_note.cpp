#include "core/records/statistics/format_note.h"

#include <algorithm>
#include <map>

#include "core/records/statistics/outliers.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

constexpr std::uint64_t kFormatSampleBytes = std::uint64_t{8} << 20;

/// The format that most records have in one part, or "mixed" if none prevails.
Text prevailingFormat(const ShapeCounter& counter, Shape BatchShape::*part)
{
    // JSON objects with different fields are one format here.
    std::map<Shape, std::uint64_t> records;
    for (const auto& [batch, count] : counter.counts()) {
        const Shape& shape = batch.*part;
        records[shape.kind == ShapeKind::Json ? Shape{ShapeKind::Json} : shape] += count.records;
    }
    const auto most = std::ranges::max_element(records, {}, [](const auto& entry) { return entry.second; });
    // A format prevails if at least 90 % of the records have it.
    const bool prevails = most != records.end() && most->second * 10 >= counter.records() * 9;
    return shapeText(prevails ? most->first : Shape{ShapeKind::Mixed});
}

} // namespace

FormatNote readFormatNote(const PartitionDir& partition, const RunContext& context)
{
    // The records arrive one by one, so a batch ends when a record of another one comes.
    ShapeCounter counter;
    std::optional<BatchHeader> currentBatch;
    Offset firstOfCurrent;
    const auto addRecord = [&](const BatchHeader& batch, const Record& record) {
        if (batch.isControl()) {
            return true;
        }
        if (currentBatch != batch) {
            if (currentBatch) {
                counter.endBatch(*currentBatch, firstOfCurrent);
            }
            currentBatch = batch;
            firstOfCurrent = record.offset;
            counter.beginBatch();
        }
        counter.add(record);
        return true;
    };
    const RangeRead read =
        readRecordRange(partition, {.maxBytes = kFormatSampleBytes, .tail = true}, context, addRecord);
    if (!currentBatch) {
        return {};
    }
    counter.endBatch(*currentBatch, firstOfCurrent);

    const TextArg keys = arg::text(prevailingFormat(counter, &BatchShape::key));
    const TextArg values = arg::text(prevailingFormat(counter, &BatchShape::value));
    FormatNote note;
    note.sentences.push_back(
        read.complete ? sentence(TR("Key format: %1. Value format: %2."), {keys, values})
                      : sentence(TR("In the newest %3 of the log, the key format is %1 and the value format is %2."),
                                 {keys, values, arg::fileSize(kFormatSampleBytes)}));

    const std::vector<Outlier> outliers = outliersOf(counter);
    if (!outliers.empty()) {
        std::uint64_t records = 0;
        for (const Outlier& outlier : outliers) {
            records += outlier.records;
        }
        note.sentences.push_back(
            {{TR_N("%n records differ in format from the rest."), "%n record differs in format from the rest."},
             {},
             static_cast<std::int64_t>(records)});
        note.firstOutlier = outliers.front().examples.front().first;
    }
    return note;
}

} // namespace core
