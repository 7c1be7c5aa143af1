#include "app/cli/listings/cli_count_by.h"

#include "app/cli/listings/record_selection.h"
#include "core/report/listings/count_rows.h"

namespace app {

namespace {

std::vector<core::Text> notesOnCounts(const Arguments& arguments, const core::RecordCounts& counts,
                                      const core::CountedBy& by)
{
    const core::CountTotals& totals = counts.totals;
    const core::CountedField* const field = std::get_if<core::CountedField>(&by);
    std::vector<core::Text> notes = {core::approximateCountsNote(counts.byValue)};

    if (totals.undecoded > 0) {
        notes.push_back(core::undecodedValuesNote(totals.undecoded));
    } else if (field != nullptr && totals.records > 0 && totals.withoutValue == totals.records) {
        notes.push_back(core::sentence(TR("None of the records has a value for %1."),
                                       {core::arg::path(arguments.countBy.value_or(""))}));
    }
    if (field == nullptr && totals.withoutValue > 0) {
        notes.push_back({{TR_N("%n records have no valid timestamp, and are left out."),
                          "%n record has no valid timestamp, and is left out."},
                         {},
                         totals.withoutValue});
    }
    std::erase_if(notes, [](const core::Text& note) { return note.empty(); });
    return notes;
}

} // namespace

std::optional<core::CountedBy> countedByOf(Session& session)
{
    const Arguments& arguments = session.arguments();
    const std::string name = arguments.countBy.value_or("");
    if (arguments.count || arguments.payload == "raw") {
        session.failUsage(TR("--count-by cannot be combined with --count or --payload raw"));
        return std::nullopt;
    }
    if (name.empty()) {
        session.failUsage(TR("--count-by needs a name, such as status, header.source, key or time:5m"));
        return std::nullopt;
    }
    if (name != "time" && !name.starts_with("time:")) {
        return core::countedFieldNamed(name);
    }

    const std::string interval = name == "time" ? "" : name.substr(name.find(':') + 1);
    const std::optional<std::int64_t> ms = parseAgeMs(interval);
    if (ms.value_or(0) <= 0 || interval.starts_with('-')) {
        session.failUsage(TR("--count-by time needs an interval, as in time:30s, time:5m or time:1h; for a field of "
                             "that name, use value.time"));
        return std::nullopt;
    }
    return core::TimeGrid{.widthMs = *ms};
}

std::vector<core::Text> printCounts(Session& session, const core::RecordCounts& counts, const core::CountedBy& by,
                                    core::PayloadForm payload)
{
    // The counts of a part would pass for the whole.
    if (counts.totals.unreadable) {
        session.fail(*counts.totals.unreadable);
        return {};
    }
    if (counts.hasTooManyIntervals) {
        session.failUsage(TR("more than %1 intervals have records; choose a longer interval, or a shorter time with "
                             "--since and --until"),
                          {core::arg::count(core::kMostCountedIntervals)});
        return {};
    }

    const Arguments& arguments = session.arguments();
    const core::CountLook look{
        .payload = payload, .isCsv = arguments.csv, .mostRows = arguments.limit.value_or(UINT64_MAX)};
    const auto write = [&session](std::string_view rows) {
        session.document().rows(rows);
        return !session.mustEnd();
    };
    const core::Text leftOut = core::writeCountRows(counts, by, session.rowFormat(core::countColumns(by)), look, write);
    session.document().flush();
    if (!leftOut.empty()) {
        session.note(leftOut);
    }

    const core::CountedField* const field = std::get_if<core::CountedField>(&by);
    const bool hidesNames = field != nullptr && field->isContent() && arguments.payload.empty();
    if (hidesNames && !counts.byValue.values.empty() && session.document().isText()) {
        session.note(TR("Add --payload text to see the values instead of their hashes."));
    }
    return notesOnCounts(arguments, counts, by);
}

} // namespace app
