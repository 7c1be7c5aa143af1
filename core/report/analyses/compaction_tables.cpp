#include "core/report/analyses/compaction_tables.h"

#include <algorithm>

namespace core {

namespace {

Text cleaningState(const SegmentCleaning& segment, const CleanableRange& range)
{
    if (segment.segment >= range.firstUncleanable) {
        return sentence(TR("uncleanable"));
    }
    return segment.dirty ? sentence(TR("dirty")) : sentence(TR("cleaned"));
}

SheetTable cleaningTable(const PartitionDir& partition, const CompactionForecast& forecast)
{
    SheetTable table{
        "cleaning",
        TR("Compaction"),
        {TR("Segment"), TR("State"), TR("Size"), TR("After the pass"), TR("Records"), TR("Removed"), TR("Share")}};
    for (const SegmentCleaning& segment : forecast.segments) {
        // `into` is the segment that replaces this one. It is absent if the pass leaves this segment alone.
        SheetRow row{{arg::number(segment.segment.value), cleaningState(segment, forecast.range),
                      arg::fileSize(segment.bytes), arg::fileSize(segment.into ? segment.bytesAfter : segment.bytes),
                      cell::count(segment.records), cell::count(segment.removedRecords()),
                      cell::share(segment.removedRecords(), segment.records)},
                     cell::placeOf(*partition.segment(segment.segment))};
        if (segment.into) {
            row.details = {
                sentence(TR("Rewritten into segment %1. Removed: superseded %2, expired tombstones %3, aborted "
                            "%4, without a key %5, transaction markers %6."),
                         {arg::number(segment.into->value), cell::count(segment.superseded),
                          cell::count(segment.expiredTombstones), cell::count(segment.aborted),
                          cell::count(segment.keyless), cell::count(segment.markers)})};
        } else if (segment.segment >= forecast.range.firstUncleanable) {
            row.details = {uncleanableText(forecast)};
        }
        table.add(std::move(row));
    }
    return table;
}

/// Compaction removes a tombstone in two passes: the first sets its delete horizon, and one after that time removes it.
Text nextPassOnTombstone(const Tombstone& tombstone)
{
    if (tombstone.removed) {
        return sentence(TR("removes it"));
    }
    return tombstone.horizonIsNew ? sentence(TR("sets the horizon")) : sentence(TR("keeps it"));
}

SheetTable tombstoneTable(const CompactionForecast& forecast)
{
    SheetTable table{
        "tombstones", TR("Tombstones"), {TR("Offset"), TR("Age"), TR("Delete horizon"), TR("Next pass"), TR("Key")}};
    for (const Tombstone& tombstone : forecast.tombstones) {
        table.add(
            {{cell::offset(tombstone.offset), cell::age(tombstone.timestamp, forecast.now),
              cell::knownTime(tombstone.deleteHorizon), nextPassOnTombstone(tombstone), cell::text(tombstone.key)},
             SheetPlace{tombstone.offset}});
    }
    table.omitted = forecast.total.tombstones - std::min<std::uint64_t>(forecast.total.tombstones, table.rows.size());
    return table;
}

SheetTable supersededTable(const CompactionForecast& forecast)
{
    SheetTable table{"keys", TR("Most superseded keys"), {TR("Key"), TR("Removed"), TR("Last offset"), TR("Share")}};
    for (const SupersededKey& key : forecast.topKeys) {
        table.add({{cell::text(key.key), cell::count(key.records), cell::offset(key.latest),
                    cell::share(key.records, forecast.total.superseded)},
                   SheetPlace{key.latest}});
    }
    return table;
}

} // namespace

void addCompactionTables(Sheet& sheet, const PartitionDir& partition, const CompactionForecast& forecast)
{
    sheet.tables.insert(sheet.tables.end(),
                        {cleaningTable(partition, forecast), tombstoneTable(forecast), supersededTable(forecast)});

    const CleanableRange& range = forecast.range;
    const Text source = range.firstDirty == partition.cleanerPoint ? sentence(TR("From the cleaner checkpoint"))
                                                                   : sentence(TR("No valid cleaner checkpoint"));
    sheet.facts.push_back(cell::fact(TR("First dirty offset"), sentence(TR("%1 (%2)"), {range.firstDirty, source})));
    sheet.facts.push_back(cell::fact(TR("First uncleanable offset"), uncleanableText(forecast)));
    if (const Text pass = cleanerPassText(forecast); !pass.empty()) {
        sheet.facts.push_back(cell::fact(TR("Next pass"), pass));
    }

    if (range.reason == UncleanableReason::OpenTransaction && forecast.oldestOpen && !sheet.place) {
        sheet.answer.push_back(uncleanableText(forecast));
        sheet.place = SheetPlace{forecast.oldestOpen->currentTxnFirstOffset};
    }
    if (forecast.firstCorrupt) {
        sheet.markIncomplete();
    }
}

} // namespace core
