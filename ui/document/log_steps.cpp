#include "ui/document/log_steps.h"

#include <algorithm>

#include "ui/document/batch_indexes.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"

namespace ui {

std::optional<std::uint64_t> startBeside(const BatchIndex& index, std::uint64_t pos, int direction)
{
    const auto nearest = [&](const auto& all, const auto& startOf) {
        const auto at = std::ranges::lower_bound(all, direction < 0 ? pos : pos + 1, {}, startOf);
        return at == (direction < 0 ? all.begin() : all.end()) ? std::nullopt
                                                               : std::optional(startOf(at[direction < 0 ? -1 : 0]));
    };
    const auto batch = nearest(index.positions, [](std::uint64_t start) { return start; });
    const auto corrupt = nearest(
        index.damage, [](const core::DamagedRange& range) { return static_cast<std::uint64_t>(range.from.value); });
    return !batch || (corrupt && (*corrupt < *batch) == (direction > 0)) ? corrupt : batch;
}

LogSteps::LogSteps(Document& document, SelectionModel& selection, QObject* parent)
    : QObject(parent)
    , document_(document)
    , selection_(selection)
    , unit_(SelectedUnit::of(document, selection))
{
    connect(&BatchIndexes::of(document_), &BatchIndexes::ready, this, [this](core::Offset segment) {
        if (waiting_ && waiting_->segment == segment) {
            enterSegment(segment, waiting_->end);
        }
    });
    connect(&unit_, &SelectedUnit::changed, this, [this] {
        if (!recordAfterStep_ || unit_.isLoading()) {
            return;
        }
        const int direction = *std::exchange(recordAfterStep_, std::nullopt);
        const auto& stream = unit_.unit().stream;
        if (stream != nullptr && stream->records() > 0) {
            selectRecord(direction > 0 ? 0 : stream->records() - 1);
        }
    });
}

std::optional<core::Offset> LogSteps::currentSegment() const
{
    const Unit& unit = unit_.unit();
    if (unit.file == nullptr || document_.partition() == nullptr || !unit.file->name.base) {
        return std::nullopt;
    }
    return document_.partition()->segment(*unit.file->name.base) != nullptr ? unit.file->name.base : std::nullopt;
}

std::optional<core::Offset> LogSteps::neighbour(int direction) const
{
    const auto segment = currentSegment();
    if (!segment) {
        return std::nullopt;
    }
    const auto& segments = document_.partition()->segments;
    const auto here = std::ranges::find(segments, *segment, &core::Segment::base);
    if (here == segments.end() || (direction < 0 && here == segments.begin())) {
        return std::nullopt;
    }
    const auto next = direction < 0 ? here - 1 : here + 1;
    return next == segments.end() ? std::nullopt : std::optional(next->base);
}

void LogSteps::selectRow(core::Offset segment, const BatchIndex& index, std::uint64_t from)
{
    const core::PartitionDir* const partition = document_.partition();
    const core::Segment* const found = partition == nullptr ? nullptr : partition->segment(segment);
    if (found == nullptr) {
        return;
    }
    const std::uint64_t end = startBeside(index, from, 1).value_or(found->log.size);
    using Head = std::optional<core::BatchHeader>;
    Jobs::of(document_).run<Head>(
        this, QStringLiteral("row"), QString(),
        [shared = document_.sharedPartition(), name = found->log.name, from,
         open = unit_.unit().file](const core::RunContext&) -> core::Result<Head> {
            if (open != nullptr && encodedName(open->file) == name) {
                return core::readBatchHeader(open->content.bytes(), from);
            }
            ASSIGN_OR_RETURN(const auto log, core::openFile(*shared, name));
            return core::readBatchHeader(log.bytes(), from);
        },
        [this, segment, from, end, dir = partition->dir, name = found->log.name](const core::Result<Head>& head) {
            Selection next{decodedName(dir), decodedName(name), segment, from, end - from};
            if (head && head.value() && head.value()->end() <= end) {
                const core::BatchHeader& batch = *head.value();
                next.batch = from;
                next.length = batch.size;
                next.offset = batch.baseOffset;
                if (batch.maxTimestamp.value >= 0) {
                    next.time = batch.maxTimestamp;
                }
            }
            selection_.select(next, this);
        });
}

bool LogSteps::canStepBatch(int direction) const
{
    const auto segment = currentSegment();
    if (!segment) {
        return false;
    }
    const Unit& unit = unit_.unit();
    const std::uint64_t logBytes = document_.partition()->segment(*segment)->log.size;
    const bool inside =
        unit.stored != nullptr && (direction < 0 ? unit.stored->pos > 0 : unit.stored->end() < logBytes);
    return inside || neighbour(direction).has_value();
}

void LogSteps::stepBatch(int direction)
{
    const auto segment = currentSegment();
    if (!segment) {
        return;
    }
    waiting_.reset();
    const std::shared_ptr<const BatchIndex> index = BatchIndexes::of(document_).find(*segment);
    const Unit& unit = unit_.unit();
    if (!unit.file->isLog()) { // an index file: into the log that it belongs to
        enterSegment(*segment, End::First);
        return;
    }
    // The selection is ahead of the unit while that is being read.
    const Selection& place = selection_.current().file == unit.file->file ? selection_.current() : unit.place;
    const std::uint64_t pos =
        place.decompressed || (place.length == 0 && place.batch) ? place.batch.value_or(0) : place.pos;
    const auto here = index != nullptr ? startBeside(*index, pos + 1, -1) : std::nullopt;
    if (const auto next = here ? startBeside(*index, *here, direction) : std::nullopt) {
        selectRow(*segment, *index, *next);
        return;
    }
    if (here && !index->complete && direction > 0) {
        return; // the rest is still being listed
    }
    if (const auto next = neighbour(direction)) {
        enterSegment(*next, direction < 0 ? End::Last : End::First);
    }
}

void LogSteps::enterSegment(core::Offset segment, End end)
{
    const std::shared_ptr<const BatchIndex> index = BatchIndexes::of(document_).find(segment);
    const auto last = index != nullptr ? startBeside(*index, UINT64_MAX, -1) : std::nullopt;
    const bool known = index != nullptr && (index->complete || (last && end == End::First));
    waiting_ = known ? std::nullopt : std::optional(Waiting{segment, end});
    if (known && last) {
        selectRow(segment, *index, end == End::First ? 0 : *last);
    }
}

bool LogSteps::canStepRecord(int direction) const
{
    const Unit& unit = unit_.unit();
    if (unit.stream == nullptr) {
        return canStepBatch(direction);
    }
    const std::int64_t here = unit.place.record.value_or(direction > 0 ? -1 : 0);
    const bool inside = direction > 0 ? here + 1 < static_cast<std::int64_t>(unit.stream->records()) : here > 0;
    return inside || canStepBatch(direction);
}

void LogSteps::stepRecord(int direction)
{
    const Unit& unit = unit_.unit();
    const std::int64_t records = unit.stream == nullptr ? 0 : static_cast<std::int64_t>(unit.stream->records());
    const std::int64_t here = unit.place.record.value_or(direction > 0 ? -1 : 0);
    const std::int64_t next = here + direction;
    if (next >= 0 && next < records) {
        selectRecord(static_cast<std::uint64_t>(next));
        return;
    }
    recordAfterStep_ = direction;
    stepBatch(direction);
}

void LogSteps::selectRecord(std::uint64_t number)
{
    const Unit& unit = unit_.unit();
    if (unit.stream == nullptr) {
        return;
    }
    using Found = std::optional<std::pair<core::Offset, core::TimestampMs>>;
    struct Place {
        std::uint64_t pos = 0;
        std::uint64_t length = 0;
        Found what;
    };
    Jobs::of(document_).run<Place>(
        this, QStringLiteral("record"), QString(),
        [stream = unit.stream, number](const core::RunContext&) -> core::Result<Place> {
            Place place;
            stream->forEach(number, [&](std::uint64_t, const core::Record& record) {
                place = {record.pos + stream->fieldsPos(), record.length, Found({record.offset, record.timestamp})};
                return false;
            });
            return place;
        },
        [this, number, stream = unit.stream](const core::Result<Place>& place) {
            if (!place || !place.value().what || unit_.unit().stream != stream) {
                return;
            }
            Selection next = unit_.placeAt(place.value().pos, place.value().length, stream->isCompressed());
            next.batch = static_cast<std::uint64_t>(stream->header().pos.value);
            next.record = static_cast<std::int64_t>(number);
            next.offset = place.value().what->first;
            if (place.value().what->second.value >= 0) {
                next.time = place.value().what->second;
            }
            selection_.select(next, this);
        });
}

} // namespace ui
