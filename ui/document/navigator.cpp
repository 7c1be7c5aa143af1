#include "ui/document/navigator.h"

#include <algorithm>

#include "core/diagnosis/catalogue/marks.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/offsets/account_text.h"
#include "core/records/query/search.h"
#include "core/records/statistics/segment_times.h"
#include "core/storage/damage/unverified_records.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/document/shown_account.h"
#include "ui/document/shown_topic.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

Selection startOf(const core::PartitionDir& partition, const core::Segment& segment)
{
    return {.dir = decodedName(partition.dir),
            .file = decodedName(segment.log.name),
            .segment = segment.base,
            .batch = 0,
            .offset = segment.base};
}

/// The record with this offset among those that can still be read in corrupt bytes. Empty if it is not one of them.
Selection unverifiedRecordAt(const core::PartitionDir& partition, core::Offset offset, const core::RunContext& context)
{
    const core::Segment* const segment = partition.segmentOf(offset);
    if (segment == nullptr) {
        return {};
    }

    Selection found;
    const auto take = [&](const core::SearchHit& hit) {
        if (hit.record == nullptr || hit.record->offset != offset) {
            return true;
        }
        found = selectionOf(hit.place, partition, partition.dir);
        found.batch = hit.listedAt;
        found.record = hit.index;
        return false;
    };
    const core::BatchFilter filter = core::parseBatchFilter("offset = " + std::to_string(offset.value)).filter;
    std::ignore = core::searchRecords(partition, filter, context, take, {.segment = segment->base});
    return found;
}

/// Offsets and positions belong to one partition, but a whole topic has a place for each time.
bool canReach(const GoTarget& target, const Document& document)
{
    const bool isTime = target.kind == GoTarget::Kind::Time || target.kind == GoTarget::Kind::TimeBack;
    return document.partition() != nullptr || (isTime && isWholeTopicInView(document));
}

} // namespace

Selection selectionOf(const core::Finding& finding, std::size_t place, std::span<const core::Finding> all)
{
    Selection selection{.dir = decodedName(finding.dir),
                        .file = decodedName(finding.file),
                        .segment = finding.segment,
                        .finding = QString::fromStdString(finding.id)};
    const auto placed = std::ranges::find_if(all, [&finding](const core::Finding& each) {
        return !each.places.empty() && each.file == finding.file && each.dir == finding.dir && core::isProblem(each);
    });
    const core::Finding& marked = finding.places.empty() && placed != all.end() ? *placed : finding;
    const auto& places = marked.places;
    if (place < places.size() && core::blamesRecord(marked)) {
        selection.offset = places[place].offset; // an offset without bytes selects its record
    } else if (place < places.size()) {
        // An entry is small enough to be seen whole, and a batch is not.
        const core::Mark whole{places[place].filePos, places[place].length};
        const core::Mark mark = core::markOf(marked, place);
        const core::Mark shown = mark.flippedBit || mark.stored ? mark.wrongBytes() : whole;
        selection.pos = shown.pos;
        selection.length = shown.length;
        const auto missing = place == 0 && whole.length == 0 ? core::factOf(marked, "firstMissing") : std::nullopt;
        selection.offset = missing ? core::Offset{missing->number} : places[place].offset;
    } else if (const auto missing = core::factOf(finding, "firstMissing")) {
        selection.offset = core::Offset{missing->number};
    } else if (const auto offset = core::factOf(finding, "offset"); offset && finding.has(core::Trait::Replicas)) {
        selection.offset = core::Offset{offset->number};
    }
    return selection;
}

Selection selectionOf(const core::RecordPlace& place, const core::PartitionDir& partition, const std::string& dir)
{
    const core::Segment* const segment = partition.segment(place.segment);
    if (segment == nullptr) {
        return {};
    }
    const auto batch = static_cast<std::uint64_t>(place.batch.pos.value);
    return {.dir = decodedName(dir),
            .file = decodedName(segment->log.name),
            .segment = place.segment,
            .pos = place.isRecord ? place.recordPos : batch,
            .length = place.isRecord ? place.recordLength : place.batch.size,
            .decompressed = place.isRecord && place.batch.codec() != core::CodecId::None,
            .batch = batch,
            .offset = core::lacksOffset(place.batch) ? std::nullopt : std::optional(place.offset),
            .time = place.timestamp.value >= 0 ? std::optional(place.timestamp) : std::nullopt};
}

const core::Finding* leadingFinding(const Document& document)
{
    const std::vector<core::Incident>& incidents = Checks::of(document).verdict().incidents;
    return incidents.empty() ? nullptr : &Checks::of(document).findings().at(incidents.front().cause);
}

Navigator::Navigator(Document& document, SelectionModel& selection, QObject* parent)
    : QObject(parent)
    , document_(document)
    , selection_(selection)
{
}

QString Navigator::currentFile() const
{
    if (!selection_.current().file.isEmpty()) {
        return selection_.current().file;
    }
    const core::PartitionDir* partition = document_.partition();
    return partition == nullptr || partition->segments.empty() ? QString()
                                                               : decodedName(partition->segments.back().log.name);
}

std::uint64_t Navigator::fileSize(const QString& file) const
{
    if (const core::PartitionDir* partition = document_.partition()) {
        for (const core::NamedFile& known : partition->files) {
            if (decodedName(known.entry.name) == file) {
                return known.entry.size;
            }
        }
    }
    return 0;
}

std::optional<std::int64_t> Navigator::newestTime() const
{
    if (const std::optional<core::TimeSpan> ofTopic = ShownTopic::of(document_).log()->times) {
        return ofTopic->last;
    }

    std::optional<std::int64_t> newest;
    for (const core::SegmentGlance& segment : document_.glance().segments) {
        for (const auto& time : {segment.firstTimestamp, segment.lastTimestamp}) {
            if (time && time->value >= 0) {
                newest = std::max(newest.value_or(0), time->value);
            }
        }
    }
    return newest;
}

std::optional<core::TimestampMs> Navigator::timeInView() const
{
    if (selection_.current().time || !document_.hasGlance()) {
        return selection_.current().time;
    }
    const std::optional<std::int64_t> newest = newestTime();
    return newest ? std::optional(core::TimestampMs{*newest}) : std::nullopt;
}

std::optional<std::uint64_t> Navigator::byteOf(const GoTarget& target) const
{
    const std::uint64_t size = fileSize(currentFile());
    const std::uint64_t here =
        selection_.current().decompressed ? selection_.current().batch.value_or(0) : selection_.current().pos;
    const auto number = static_cast<std::uint64_t>(target.number); // never negative: typed as digits
    std::uint64_t byte = number;
    if (target.kind == GoTarget::Kind::ByteForward) {
        byte = here + number;
    } else if (target.kind == GoTarget::Kind::ByteBackward) {
        if (number > here) {
            return std::nullopt;
        }
        byte = here - number;
    }
    return byte < size ? std::optional(byte) : std::nullopt;
}

/// A number of 13 digits that lies beyond the log is a time in milliseconds, as Kafka's tools print it.
GoTarget Navigator::meant(const GoTarget& typed) const
{
    constexpr std::int64_t kYear2001 = 1'000'000'000'000;
    const bool isTime = typed.kind == GoTarget::Kind::Offset && typed.number >= kYear2001 &&
                        typed.number < 10 * kYear2001 && core::Offset{typed.number} > marker(Marker::End);
    return isTime ? GoTarget{GoTarget::Kind::Time, typed.number} : typed;
}

QString Navigator::describe(const GoTarget& typed) const
{
    const GoTarget target = meant(typed);
    if (!canReach(target, document_)) {
        return {};
    }
    switch (target.kind) {
    case GoTarget::Kind::Offset:
        return tr("Offset %1").arg(formatOffset(target.number));
    case GoTarget::Kind::Range:
        return tr("List the records with %1").arg(target.text);
    case GoTarget::Kind::Byte:
    case GoTarget::Kind::ByteForward:
    case GoTarget::Kind::ByteBackward:
        if (const auto byte = byteOf(target)) {
            return tr("Position %1 in %2").arg(formatCount(*byte), currentFile());
        }
        return {};
    case GoTarget::Kind::Time:
        //: the first record that is not older than a time, in a zone
        return tr("First record at or after %1 %2").arg(formatTime(target.number), zoneName());
    case GoTarget::Kind::TimeBack:
        if (const auto newest = newestTime()) {
            return tr("%1 before the newest record: from %2 %3")
                .arg(formatDuration(target.number), formatTime(*newest - target.number), zoneName());
        }
        return {};
    case GoTarget::Kind::Command:
    case GoTarget::Kind::Nothing:
        break;
    }
    return {};
}

void Navigator::goAndShow(const GoTarget& typed)
{
    go(typed);
    showsRecord_ = true;
}

void Navigator::go(const GoTarget& typed)
{
    const GoTarget target = meant(typed);
    if (!canReach(target, document_) && target.kind != GoTarget::Kind::Range) {
        return;
    }
    switch (target.kind) {
    case GoTarget::Kind::Offset:
        goToOffset({target.number});
        return;
    case GoTarget::Kind::Range:
        emit rangeRequested(target.text);
        return;
    case GoTarget::Kind::Time:
        goToTime({target.number});
        return;
    case GoTarget::Kind::TimeBack:
        if (const auto newest = newestTime()) {
            goToTime({*newest - target.number});
        }
        return;
    case GoTarget::Kind::Byte:
    case GoTarget::Kind::ByteForward:
    case GoTarget::Kind::ByteBackward:
        if (const auto byte = byteOf(target)) {
            selection_.select(
                {decodedName(document_.partition()->dir), currentFile(), selection_.current().segment, *byte}, this);
            emit arrived();
        } else {
            emit failed(tr("%1 is %2 bytes long.").arg(currentFile(), formatCount(fileSize(currentFile()))));
        }
        return;
    case GoTarget::Kind::Command:
    case GoTarget::Kind::Nothing:
        return;
    }
}

/// Empty unless the account knows why no record has this offset.
QString Navigator::fateOf(core::Offset offset) const
{
    const std::shared_ptr<const core::Account> account = ShownAccount::of(document_).account();
    const core::AccountRange* const range = account != nullptr ? account->at(offset) : nullptr;
    const bool known = range != nullptr && range->state != core::OffsetState::Present &&
                       (range->state != core::OffsetState::Readable || range->holes > 0);
    return known ? localized(core::fateSentence(*account, offset)) : QString();
}

void Navigator::lookUp(std::function<core::Result<core::LookupResult>(const core::RunContext&)> work,
                       const QString& nothing, std::optional<core::Offset> wanted)
{
    showsRecord_ = false;
    const std::shared_ptr<const core::Account> account = ShownAccount::of(document_).account();
    const core::AccountRange* const range = wanted && account != nullptr ? account->at(*wanted) : nullptr;
    const bool isCorrupt = range != nullptr && range->state == core::OffsetState::Corrupt;

    Jobs::of(document_).run<Selection>(
        this, QStringLiteral("look-up"), tr("Looking up"),
        [work = std::move(work), partition = document_.sharedPartition(), wanted,
         isCorrupt](const core::RunContext& context) -> core::Result<Selection> {
            ASSIGN_OR_RETURN(const core::LookupResult result, work(context));
            // What reading finds counts; a broken index may have led the broker elsewhere.
            const auto& place = result.truth ? result.truth : result.broker;
            const Selection found = place ? selectionOf(*place, *partition, partition->dir) : Selection();
            const bool mayBeUnverified = wanted && isCorrupt && found.offset != wanted;
            const Selection unverified = mayBeUnverified ? unverifiedRecordAt(*partition, *wanted, context) : Selection();
            return unverified.file.isEmpty() ? found : unverified;
        },
        [this, nothing, wanted](const core::Result<Selection>& result) {
            if (!result) {
                if (result.error().code != core::Errc::Cancelled) {
                    emit failed(tr("Lookup failed: %1.").arg(localized(result.error().message())));
                }
                return;
            }
            const core::PartitionDir* partition = document_.partition();
            Selection next = result.value();
            const bool skipped = wanted && (!next.offset || next.offset > wanted);
            const QString fate = skipped ? fateOf(*wanted) : QString();
            const bool hasRow = skipped && absentAt(ShownAccount::of(document_).absent(), wanted->value) != nullptr;
            if (hasRow && partition != nullptr) {
                next = {.dir = decodedName(partition->dir), .offset = wanted};
            } else if (next.file.isEmpty()) {
                emit failed(fate.isEmpty() ? nothing : fate);
                return;
            }
            if (showsRecord_ && next == selection_.current()) { // it may have been scrolled or filtered away
                emit selection_.changed(next, this);
            }
            selection_.select(next, this);
            emit arrived();
            if (showsRecord_) {
                emit recordReached();
            }
            if (skipped && !hasRow) { // the row says it itself
                emit explained(fate.isEmpty() ? tr("No record has offset %1.").arg(formatOffset(wanted->value)) : fate);
            }
        });
}

void Navigator::goToOffset(core::Offset offset)
{
    lookUp([partition = document_.sharedPartition(),
            offset](const core::RunContext& context) { return core::findOffset(*partition, offset, context); },
           tr("There is no record at offset %1 or later.").arg(formatOffset(offset.value)), offset);
}

void Navigator::goToTime(core::TimestampMs time)
{
    if (isWholeTopicInView(document_)) {
        emit recordReached(); // the page must exist to hear the request
        emit ShownTopic::of(document_).timeRequested(time.value, std::nullopt);
        emit arrived();
        return;
    }
    lookUp([partition = document_.sharedPartition(),
            time](const core::RunContext& context) { return core::findTimestamp(*partition, time, context); },
           tr("There is no record at %1 %2 or later.").arg(formatTime(time.value), zoneName()));
}

bool Navigator::hasSegment(int step) const
{
    const core::PartitionDir* partition = document_.partition();
    if (partition == nullptr || partition->segments.empty()) {
        return false;
    }
    const auto& current = selection_.current().segment;
    if (!current) {
        return true;
    }
    return step > 0 ? partition->segments.back().base > *current : partition->segments.front().base < *current;
}

void Navigator::goToSegment(int step)
{
    const core::PartitionDir* partition = document_.partition();
    if (partition == nullptr || !hasSegment(step)) {
        return;
    }
    const auto& segments = partition->segments;
    const auto current = selection_.current().segment;
    const core::Segment* next = step > 0 ? &segments.front() : &segments.back();
    if (current) {
        next = step > 0 ? &*std::ranges::upper_bound(segments, *current, {}, &core::Segment::base)
                        : &*std::prev(std::ranges::lower_bound(segments, *current, {}, &core::Segment::base));
    }
    selection_.select(startOf(*partition, *next), this);
}

std::optional<core::Offset> Navigator::marker(Marker marker) const
{
    const core::PartitionDir* partition = document_.partition();
    if (partition == nullptr) {
        return std::nullopt;
    }
    return std::array{partition->logStart(), partition->recoveryPoint, partition->cleanerPoint,
                      partition->highWatermark, document_.glance().logEnd}
        .at(static_cast<std::size_t>(marker));
}

void Navigator::goToMarker(Marker wanted)
{
    if (const auto offset = marker(wanted)) {
        // Nothing stands at the end: the last record is meant.
        const auto end = marker(Marker::End);
        const bool past = end && *offset >= *end && end->value > 0;
        goToOffset(past ? core::Offset{end->value - 1} : *offset);
    }
}

void Navigator::goToFinding(const core::Finding& finding, std::size_t place)
{
    selection_.select(selectionOf(finding, place, Checks::of(document_).findings()), this);
}

void Navigator::goToStart()
{
    const Checks& checks = Checks::of(document_);
    const core::Finding* cause = leadingFinding(document_);
    for (const core::Incident& incident : checks.verdict().incidents) { // its own comes before its broker's
        if (const core::Finding& own = checks.findings().at(incident.cause);
            core::isProblem(own) && !own.partition().empty()) {
            cause = &own;
            break;
        }
    }
    if (cause != nullptr && core::isProblem(*cause)) {
        selection_.replace(selectionOf(*cause, 0, checks.findings()), this);
        return;
    }
    const core::PartitionDir* partition = document_.partition();
    if (partition == nullptr) {
        return;
    }
    const core::Opened& opened = document_.glance().opened;
    Selection place;
    place.dir = decodedName(partition->dir);
    if (!opened.file.empty()) { // a file was asked for by name
        place.file = decodedName(opened.file);
        place.segment = core::parseFileName(opened.file).base;
    } else if (!partition->segments.empty()) {
        place = startOf(*partition, partition->segments.back());
        // The list leaves out the deleted records at the start of that segment.
        const std::optional<core::Offset>& logStart = partition->logStartCheckpoint;
        if (logStart > place.offset && logStart < document_.glance().logEnd) {
            place = {.dir = place.dir, .offset = logStart};
        }
    }
    selection_.replace(place, this);
}

} // namespace ui
