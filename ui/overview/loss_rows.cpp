#include "ui/overview/loss_rows.h"

#include <QDateTime>

#include "core/base/minute_text.h"
#include "core/diagnosis/answer/loss_cells.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// In the window's time zone. The minutes include all of the time.
QString writeTimesText(const core::LossRow& row)
{
    constexpr std::int64_t kAlmostMinuteMs = 59'999;
    const auto shown = [](std::optional<core::TimestampMs> time, std::int64_t laterMs) {
        return core::dateAndMinuteOf(time, core::Rounding::Down) ? shownDateTime(time->value + laterMs) : QDateTime();
    };
    const auto dateOf = [](const QDateTime& time) {
        return core::arg::words(formatTimeShort(time.toMSecsSinceEpoch()).toStdString());
    };
    const auto minuteOf = [](const QDateTime& time) { return core::arg::words(time.toString(u"HH:mm").toStdString()); };

    const QDateTime from = shown(row.firstWritten, 0);
    const QDateTime to = shown(row.lastWritten, kAlmostMinuteMs);
    const auto wordsOf = [&](const QDateTime& time) {
        return time.isValid() ? std::optional(core::DateAndMinute{dateOf(time), minuteOf(time)}) : std::nullopt;
    };
    return localized(core::timeSpanCell(wordsOf(from), wordsOf(to)));
}

ProblemList::Row listRowOf(const core::LossRow& row, ProblemList::Row::Kind kind)
{
    const auto cell = [&row](core::LossColumn column) { return localized(core::lossCell(row, column)); };
    const ProblemSign sign = signOf(row.label);
    return {.look = sign.look,
            .mark = sign.mark,
            .label = localized(row.label.banner),
            .partition = cell(core::LossColumn::Partition),
            .title = cell(core::LossColumn::Happened),
            .lost = cell(core::LossColumn::Lost),
            .atRisk = cell(core::LossColumn::AtRisk),
            .written = writeTimesText(row),
            .unreadBy = cell(core::LossColumn::UnreadBy),
            .outcome = cell(core::LossColumn::Outcome),
            .outcomeLook = core::isGoodOutcome(row.outcome) ? Look::Ok : Look::Loss,
            .kind = kind};
}

} // namespace

std::vector<ProblemList::Row> rowsOfTable(const core::LossTable& table, bool isUnfolded)
{
    using Kind = ProblemList::Row::Kind;
    const std::span<const core::LossRow> all = table.rows;
    const bool folds = !isUnfolded && all.size() > core::kMostLossRows + 1;

    std::vector<ProblemList::Row> rows;
    for (const core::LossRow& row : folds ? all.first(core::kMostLossRows) : all) {
        rows.push_back(listRowOf(row, Kind::Problem));
    }
    if (folds) {
        rows.push_back(listRowOf(core::foldedRow(all.subspan(core::kMostLossRows)), Kind::Fold));
    }
    rows.push_back(listRowOf(table.total, Kind::Total));
    rows.back().written = localized(core::exportableSentence(table.total));
    return rows;
}

} // namespace ui
