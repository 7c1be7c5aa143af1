#include "core/report/size/segments_sheet.h"

#include "core/remedy/capacity/advice.h"
#include "core/report/analyses/compaction_tables.h"

namespace core {

namespace {

SheetTable suggestionsTable(const std::vector<SizeMeasure>& measures)
{
    SheetTable table{"suggestions",
                     TR("Suggestions"),
                     {TR("Change"), TR("Saves"), TR("Size afterwards"), TR("Setting")},
                     sentence(TR("The savings overlap. Except for compaction, they apply only to new "
                                 "records."))};
    for (const SizeMeasure& measure : measures) {
        SheetRow row{.cells = {measure.title, arg::fileSize(measure.savedBytes()), arg::fileSize(measure.bytesAfter),
                               arg::name(measure.setting)},
                     .details = measure.explanation};
        row.details.push_back(sentence("%1", {arg::name(measure.setting)}));
        table.add(std::move(row));
    }
    return table;
}

} // namespace

Result<Sheet> segmentsSheet(const SizeOutlook& outlook, std::optional<Offset> offset, bool isTrial,
                            const RunContext& context)
{
    SheetQuery query = outlook.query.sheet;
    query.offset = offset;
    Result<Sheet> result = retentionSheet(query, context);
    if (!result || outlook.partition().segments.empty()) {
        return result;
    }
    Sheet& sheet = result.value();

    // The advice on segment settings is about the whole partition, so an answer about one offset has none.
    if (!offset) {
        std::ranges::move(partitionAdviceSentences(outlook.partition(), query.settings, "segment", context),
                          std::back_inserter(sheet.explanation));
    }
    if (outlook.isPassKnown) {
        addCompactionTables(sheet, outlook.partition(), *outlook.compaction);
    } else if (outlook.content != nullptr) {
        sheet.tables.push_back(frequentKeysTable(outlook.partition(), context));
    }
    if (outlook.content != nullptr && !outlook.content->measures.empty()) {
        sheet.tables.push_back(suggestionsTable(outlook.content->measures));
    }
    if (isTrial) {
        sheet.answer.insert(sheet.answer.begin(), sentence(TR("These tables show the trial.")));
        sheet.notes.clear(); // a command that deletes records must not rest on settings that the topic does not have
    }
    return result;
}

} // namespace core
