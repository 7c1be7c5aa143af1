#include "ui/document/selected_unit.h"

#include <algorithm>

#include "core/storage/segment/lookup.h"
#include "ui/document/batch_indexes.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/record_content.h"
#include "ui/document/scope_records.h"
#include "ui/document/unverified_selection.h"

namespace ui {

namespace {

struct Request {
    Selection place;
    std::shared_ptr<const core::Directory> directory;
    std::shared_ptr<const core::PartitionDir> partition;
    std::shared_ptr<const OpenedFile> file; // the one that is open already
    std::shared_ptr<const core::RecordStream> stream;
    std::shared_ptr<const core::Field> stored; // trees that are at hand
    std::shared_ptr<const core::Field> records;
    std::shared_ptr<const RecordContent> content;
    std::shared_ptr<const BatchIndex> index;
    std::shared_ptr<const core::RecordList> list;
    std::optional<std::size_t> listed = {};      // the number of the partition in `list`
    std::uint64_t limit = 0;                     // of decompressed bytes
    std::optional<std::uint64_t> unlimited = {}; // the batch that has a larger one

    std::uint64_t limitOf(const core::BatchHeader& header) const
    {
        constexpr std::uint64_t kMost = std::uint64_t{4} << 30;
        return unlimited == static_cast<std::uint64_t>(header.pos.value) ? kMost : limit;
    }
};

/// Null unless the tree has this byte.
const core::Field* innermostFieldAt(const core::Field* tree, std::uint64_t pos)
{
    if (tree == nullptr || pos < tree->pos || pos >= tree->end()) {
        return nullptr;
    }
    const core::Field* field = tree;
    for (const std::size_t child : core::pathTo(*tree, pos)) {
        field = &field->children[child];
    }
    return field;
}

/// The tree takes the byte apart: it need not be made anew.
bool takesApart(const std::shared_ptr<const core::Field>& tree, std::uint64_t pos)
{
    const core::Field* const field = innermostFieldAt(tree.get(), pos);
    return field != nullptr && (field->spec->kind != core::FieldKind::Unparsed || field->length == tree->length);
}

std::shared_ptr<const RecordContent> contentOfRecord(const Unit& unit, const Request& request,
                                                     const core::RunContext& context)
{
    if (!unit.place.record) {
        return nullptr;
    }
    if (unit.stream == request.stream && request.content != nullptr && request.content->number == *unit.place.record) {
        return request.content;
    }
    if (request.listed) {
        if (const auto partition = request.list->open(*request.listed, context)) {
            return readRecordContent(*unit.stream, *unit.place.record, partition.value()->decoder);
        }
    }
    return readRecordContent(*unit.stream, *unit.place.record, core::InternalDecoder(std::nullopt));
}

bool hasGrown(const Request& request)
{
    const core::Segment* const segment = request.partition != nullptr && request.file->segment
                                             ? request.partition->segment(*request.file->segment)
                                             : nullptr;
    return segment != nullptr && segment->log.size > request.file->bytes();
}

core::Result<std::shared_ptr<const OpenedFile>> openFile(const Request& request)
{
    const Selection& place = request.place;
    if (request.file != nullptr && request.file->dir == place.dir && request.file->file == place.file &&
        !hasGrown(request)) {
        return request.file;
    }
    ASSIGN_OR_RETURN(auto content,
                     request.directory->open(core::joinPath(encodedName(place.dir), encodedName(place.file))));
    auto opened = std::make_shared<OpenedFile>();
    opened->dir = place.dir;
    opened->file = place.file;
    opened->content = std::move(content);
    opened->name = core::parseFileName(encodedName(place.file));
    if (opened->name.kind == core::FileKind::Log && opened->name.base && request.partition != nullptr) {
        const core::Segment* const segment = request.partition->segment(*opened->name.base);
        const bool live = segment != nullptr && segment->log.name == encodedName(place.file); // and not a .log.deleted
        if (live) {
            opened->segment = opened->name.base;
        }
        if (live && segment->index) {
            if (auto index = core::openFile(*request.partition, segment->index->name)) {
                opened->offsetIndex = std::move(index).value();
            }
        }
    }
    return std::shared_ptr<const OpenedFile>(std::move(opened));
}

/// A selection that says no more than an offset: the batch that holds it, and the record with it or after it.
void findOffset(Request& request, const core::RunContext& context)
{
    Selection& place = request.place;
    if (request.partition == nullptr || !place.offset || place.batch || place.record || place.length > 0 ||
        place.pos > 0) {
        return;
    }
    const auto found = core::findOffset(*request.partition, *place.offset, context);
    if (!found) {
        return;
    }
    const auto& answer = found.value().truth ? found.value().truth : found.value().broker;
    if (!answer || (place.segment && answer->segment != *place.segment)) {
        return;
    }
    if (place.file.endsWith(u".log") && core::parseFileName(encodedName(place.file)).base != answer->segment) {
        // The offset lies in a gap, and the next record is in a later segment.
        place.file = decodedName(request.partition->segment(answer->segment)->log.name);
        request.index = nullptr;
    }
    place.batch = static_cast<std::uint64_t>(answer->batch.pos.value);
    auto file = openFile(request);
    if (!file) {
        return;
    }
    const auto stream =
        core::RecordStream::read(file.value()->content, answer->batch, request.limitOf(answer->batch), context);
    if (!stream) {
        return;
    }
    request.stored.reset(); // the trees belong to the previous file and batch
    request.records.reset();
    request.content.reset();
    request.file = std::move(file).value();
    request.stream = stream.value();
    stream.value()->forEach(0, [&place](std::uint64_t number, const core::Record& record) {
        if (record.offset >= *place.offset) {
            place.record = static_cast<std::int64_t>(number);
        }
        return record.offset < *place.offset;
    });
}

/// Fills in the record of the place, and the place of the record.
void completeRecord(Unit& unit)
{
    Selection& place = unit.place;
    if (unit.stream == nullptr) {
        return;
    }
    const core::RecordStream& stream = *unit.stream;
    if (!place.record && place.decompressed && (place.length > 0 || place.pos > 0)) {
        if (const auto number = stream.recordAt(place.pos)) {
            place.record = static_cast<std::int64_t>(*number);
        }
    }
    const bool inFile = !unit.isCompressed() && !place.decompressed;
    if (!place.record && inFile && place.pos >= stream.filePos() && place.pos < unit.batch->end()) {
        if (const auto number = stream.recordAt(place.pos - stream.fieldsPos())) {
            place.record = static_cast<std::int64_t>(*number);
        }
    }
    if (!place.record || *place.record < 0) {
        return;
    }
    stream.forEach(static_cast<std::uint64_t>(*place.record), [&](std::uint64_t, const core::Record& record) {
        place.offset = record.offset;
        if (record.timestamp.value >= 0) {
            place.time = record.timestamp;
        }
        if (place.length == 0) {
            place.decompressed = unit.isCompressed();
            place.pos = record.pos + stream.fieldsPos();
            place.length = record.length;
        }
        return false;
    });
}

void findFlip(Unit& unit)
{
    constexpr std::uint64_t kMaxBatchBytes = std::uint64_t{4} << 20; // findBitFlip() searches no larger one
    const core::BatchHeader& header = *unit.batch;
    const core::FileContent& log = unit.file->content;
    if (header.size > kMaxBatchBytes) {
        return;
    }
    const core::WalkedBatch batch{
        header,
        core::computeBatchCrc(log.bytes(static_cast<std::uint64_t>(header.pos.value), header.size), header.magic)};
    unit.flip = batch.crcValid() ? std::nullopt : core::findBitFlip(batch);
    unit.flippedValue = unit.flip ? std::to_integer<unsigned>(log.bytes()[unit.flip->byte]) : 0;
}

core::Status completeBatch(Unit& unit, const Request& request, const core::FieldsOf& of,
                           const core::RunContext& context)
{
    Selection& place = unit.place;
    if (!unit.batch && !unit.damage) { // of a .log
        const std::uint64_t at = place.decompressed || place.length == 0 ? place.batch.value_or(place.pos) : place.pos;
        ASSIGN_OR_RETURN(const auto piece, core::logPieceAt(of, std::min(at, unit.file->bytes() - 1), context));
        unit.batch = piece.batch;
        unit.damage = piece.damage;
        if (unit.damage) {
            place.batch.reset();
            place.decompressed = false;
            if (place.length == 0 && place.pos == 0) {
                place.pos = piece.from;
            }
        }
    }
    if (!unit.batch) {
        return core::Done{};
    }
    const core::BatchHeader& header = *unit.batch;
    place.batch = static_cast<std::uint64_t>(header.pos.value);
    const bool sameBatch = request.stream != nullptr && unit.file == request.file && request.stream->header() == header;
    const bool enough = sameBatch && (request.stream->state() != core::Decompressed::State::OverLimit ||
                                      request.stream->bytes().size() >= request.limitOf(header));
    if (enough) {
        unit.stream = request.stream;
    } else {
        ASSIGN_OR_RETURN(unit.stream, core::RecordStream::read(of.file, header, request.limitOf(header), context));
    }
    completeRecord(unit);
    unit.content = contentOfRecord(unit, request, context);
    findFlip(unit);
    if (!place.offset) {
        place.offset = header.baseOffset;
    }
    if (!place.time && header.maxTimestamp.value >= 0) {
        place.time = header.maxTimestamp;
    }
    if (place.length == 0 && !place.record && !place.decompressed && (place.pos == 0 || place.pos == *place.batch)) {
        place.pos = *place.batch;
        place.length = header.size;
    }
    if (unit.isCompressed()) {
        const std::uint64_t at = place.decompressed ? place.pos : 0;
        const bool known = unit.stream == request.stream && takesApart(request.records, at);
        unit.records = known ? request.records
                             : std::make_shared<const core::Field>(
                                   core::recordsAround(*unit.stream, at, core::FieldLimits{}.records));
    }
    return core::Done{};
}

/// The decoders of indexes and other files without batches take unreadable bytes for zeros.
void dropUnreadableValues(core::Field& field, const core::FileContent& file)
{
    if (!file.hasUnreadable({field.pos, field.end()})) {
        return;
    }
    field.value = {};
    field.damaged = false;
    field.note = core::sentence(TR("read error"));
    for (core::Field& child : field.children) {
        dropUnreadableValues(child, file);
    }
}

core::Result<Unit> loadUnit(Request request, const core::RunContext& context)
{
    Unit unit;
    findOffset(request, context);
    unit.place = request.place;
    auto file = openFile(request);
    if (!file) {
        unit.error = file.error();
        const auto entry =
            request.directory->find(core::joinPath(encodedName(unit.place.dir), encodedName(unit.place.file)));
        unit.isDirectory = entry && entry.value() && entry.value()->kind == core::EntryKind::Directory;
        return unit;
    }
    unit.file = std::move(file).value();
    unit.place.segment = unit.file->segment ? unit.file->segment : unit.file->name.base;
    const core::FieldsOf of = fieldsOf(*unit.file, request.index.get());
    if (unit.file->isLog() && unit.file->bytes() > 0) {
        const auto status = completeBatch(unit, request, of, context);
        RETURN_IF_ERROR(status);
        if (const auto listed = request.listed ? request.list->open(*request.listed, context) : core::Error()) {
            selectUnverifiedRecord(unit, request.place, *listed.value(), context);
        }
    }
    const std::uint64_t at = unit.place.decompressed ? unit.place.batch.value_or(0) : unit.place.pos;
    if (unit.file == request.file && takesApart(request.stored, at)) {
        unit.stored = request.stored;
        return unit;
    }
    ASSIGN_OR_RETURN(auto tree, core::fieldsAt(of, at, {}, context));
    if (!unit.file->isLog()) {
        dropUnreadableValues(tree, unit.file->content);
    }
    unit.stored = std::make_shared<const core::Field>(std::move(tree));
    return unit;
}

} // namespace

core::FieldsOf fieldsOf(const OpenedFile& file, const BatchIndex* index)
{
    core::FieldsOf of{file.content, file.name, {}, file.offsetIndex};
    if (index != nullptr && !index->positions.empty()) {
        of.map = {index->positions, index->damage, index->complete ? file.bytes() : index->positions.back()};
    }
    return of;
}

QString fileOf(const Selection& selection, const Document& document)
{
    if (!selection.file.isEmpty() || !document.hasGlance()) {
        return selection.file;
    }
    const core::PartitionDir* const partition = document.partition();
    const core::Opened& opened = document.glance().opened;
    if (partition == nullptr) {
        return decodedName(opened.file);
    }
    const core::Segment* segment = nullptr;
    if (selection.segment) {
        segment = partition->segment(*selection.segment);
    } else if (selection.offset) {
        segment = partition->segmentOf(*selection.offset);
    }
    if (segment == nullptr && !opened.file.empty()) {
        return decodedName(opened.file);
    }
    if (segment == nullptr && !partition->segments.empty()) {
        segment = &partition->segments.front();
    }
    return segment == nullptr ? QString() : decodedName(segment->log.name);
}

SelectedUnit& SelectedUnit::of(Document& document, SelectionModel& selection)
{
    for (auto* known : document.findChildren<SelectedUnit*>(QString(), Qt::FindDirectChildrenOnly)) {
        if (&known->selection_ == &selection) {
            return *known;
        }
    }
    return *new SelectedUnit(document, selection, &document);
}

SelectedUnit::SelectedUnit(Document& document, SelectionModel& selection, QObject* parent)
    : QObject(parent)
    , document_(document)
    , selection_(selection)
{
    connect(&selection_, &SelectionModel::changed, this, &SelectedUnit::load);
    connect(&ScopeRecords::of(document), &ScopeRecords::decodingChanged, this, &SelectedUnit::load);
    connect(&Following::of(document_), &Following::topicLogsChanged, this, [this] { isFileOutdated_ = true; });
    connect(&document_, &Document::glanceReady, this, [this] {
        unit_ = {};
        emit changed();
        load();
    });
    load();
}

void SelectedUnit::setMostDecompressed(std::uint64_t bytes)
{
    mostDecompressed_ = bytes;
    load();
}

void SelectedUnit::decompressAll()
{
    if (unit_.batch) {
        raised_ = Raised{unit_.place.file, static_cast<std::uint64_t>(unit_.batch->pos.value)};
        load();
    }
}

void SelectedUnit::load()
{
    if (!document_.hasGlance()) {
        return;
    }
    Request request;
    request.place = selection_.current();
    const bool named = !request.place.file.isEmpty();
    request.place.file = fileOf(request.place, document_);
    if (!named) {
        request.place.dir = decodedName(document_.glance().opened.partitionDir);
    }
    if (request.place.file.isEmpty()) {
        adopt({});
        return;
    }
    request.directory = document_.glance().opened.directory;
    request.partition = document_.sharedPartition();
    request.file = isFileOutdated_ ? nullptr : unit_.file;
    request.stream = unit_.stream;
    ScopeRecords& records = ScopeRecords::of(document_);
    request.list = records.list();
    request.listed = records.partitionOf(request.place.dir);
    request.stored = unit_.stored;
    request.records = unit_.records;
    if (schemas_ == records.schemas()) {
        request.content = unit_.content;
    }
    const core::FileName name = core::parseFileName(encodedName(request.place.file));
    if (name.kind == core::FileKind::Log && name.state == core::FileState::Live && name.base) {
        request.index = BatchIndexes::of(document_).find(*name.base);
    }
    request.limit = mostDecompressed_;
    if (raised_ && raised_->file == request.place.file) {
        request.unlimited = raised_->batch;
    }
    if (!loading_) {
        loading_ = true;
        emit loadingChanged();
    }
    Jobs::of(document_).run<Unit>(
        this, QStringLiteral("unit"), QString(),
        [request](const core::RunContext& context) { return loadUnit(request, context); },
        [this, schemas = records.schemas(), glance = document_.sharedGlance()](const core::Result<Unit>& result) {
            isFileOutdated_ = isFileOutdated_ && glance != document_.sharedGlance();
            schemas_ = schemas;
            if (result) {
                adopt(result.value());
                return;
            }
            Unit failed;
            failed.error = result.error();
            adopt(std::move(failed));
        });
}

void SelectedUnit::adopt(Unit unit)
{
    unit_ = std::move(unit);
    if (loading_) {
        loading_ = false;
        emit loadingChanged();
    }
    emit changed();
}

const core::Field* SelectedUnit::fieldAt(std::uint64_t pos, bool decompressed) const
{
    return innermostFieldAt(decompressed ? unit_.records.get() : unit_.stored.get(), pos);
}

Selection SelectedUnit::placeAt(std::uint64_t pos, std::uint64_t length, bool decompressed) const
{
    Selection place;
    place.dir = unit_.place.dir;
    place.file = unit_.place.file;
    place.segment = unit_.place.segment;
    place.pos = pos;
    place.length = length;
    place.decompressed = decompressed;
    if (decompressed) {
        place.batch = unit_.place.batch;
        // Such a position says nothing about the file, so views that place the selection need its offset.
        place.offset = unit_.place.offset;
        if (const auto number =
                unit_.stream != nullptr && unit_.isCompressed() ? unit_.stream->recordAt(pos) : std::nullopt) {
            unit_.stream->forEach(*number, [&place](std::uint64_t, const core::Record& record) {
                place.offset = record.offset;
                return false;
            });
        }
    } else if (unit_.batch && pos >= static_cast<std::uint64_t>(unit_.batch->pos.value) && pos < unit_.batch->end()) {
        place.batch = unit_.place.batch;
    }
    return place;
}

} // namespace ui
