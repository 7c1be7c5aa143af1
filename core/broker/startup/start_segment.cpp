#include "core/broker/startup/start_segment.h"

#include <algorithm>

#include "core/format/file_name.h"
#include "core/format/index.h"
#include "core/storage/segment/batch_search.h"

namespace core {

namespace {

std::uint64_t roundedDown(std::int32_t bytes, std::uint64_t entryBytes)
{
    const auto most = static_cast<std::uint64_t>(std::max(bytes, 0));
    return most - most % entryBytes;
}

} // namespace

StartSegment::StartSegment(StartModel& model, Offset base, std::string suffix)
    : model_(&model)
    , base_(base)
    , suffix_(std::move(suffix))
{
}

std::uint64_t StartSegment::maxOffsetIndexBytes(const Settings& settings)
{
    return roundedDown(settings.segmentIndexBytes, kOffsetEntryBytes);
}

std::uint64_t StartSegment::maxTimeIndexBytes(const Settings& settings)
{
    return roundedDown(settings.segmentIndexBytes, kTimeEntryBytes);
}

std::string StartSegment::file(const char* kind) const
{
    return segmentFileName(base_, kind) + suffix_;
}

FileContent StartSegment::log() const
{
    return model_->open(logFile());
}

void StartSegment::openIndexes(const Note& note)
{
    if (!model_->exists(indexFile())) {
        model_->create(indexFile(), maxOffsetIndexBytes(model_->settings()), note);
        heldEntries_ = 0;
    }
    if (model_->rules().timeIndexes && !model_->exists(timeIndexFile())) {
        model_->create(timeIndexFile(), maxTimeIndexBytes(model_->settings()), note);
    }
}

void StartSegment::openOffsetIndex()
{
    if (!model_->exists(indexFile())) {
        model_->create(indexFile(), maxOffsetIndexBytes(model_->settings()),
                       {{{TR("The missing offset index is created and preallocated on first use.")}},
                        "3.2",
                        StartCause::Other,
                        StartPhase::InterruptedSwap});
        heldEntries_ = 0;
    }
}

std::size_t StartSegment::offsetEntries() const
{
    const std::size_t there = static_cast<std::size_t>(model_->size(indexFile())) / kOffsetEntryBytes;
    return heldEntries_ ? std::min(*heldEntries_, there) : there;
}

std::optional<BatchHeader> StartSegment::headerAt(const FileContent& log, std::uint64_t pos) const
{
    const Frame frame = frameAt(log.bytes(), pos);
    if (frame.state == Frame::State::BadSize) {
        abortStart({{TR("The batch at position %1 of %2 has size %3, less than the minimum of 14.")},
                    {arg::byte(static_cast<std::int64_t>(pos)), arg::name(logFile()), arg::number(frame.sizeField)}},
                   "5", logFile());
    }
    if (frame.state != Frame::State::Whole) {
        return std::nullopt;
    }
    // The header is read whatever the size field says, as long as the file has its bytes.
    std::optional<BatchHeader> header = readTornHeader(log.bytes().subspan(static_cast<std::size_t>(pos)));
    if (!header) {
        abortStart({{TR("The batch at position %1 of %2 is shorter than its header.")},
                    {arg::byte(static_cast<std::int64_t>(pos)), arg::name(logFile())}},
                   "5", logFile());
    }
    header->pos = {static_cast<std::int64_t>(pos)};
    model_->walked(log, pos, header->size);
    return header;
}

std::optional<std::uint64_t> StartSegment::locate(Offset target)
{
    openOffsetIndex();
    const FileContent indexContent = model_->open(indexFile());
    const OffsetIndexView index(indexContent.bytes(0, offsetEntries() * kOffsetEntryBytes), base_);
    const FetchRules rules{.warmIndexSearch = model_->rules().warmIndexSearch,
                           .searchByBaseOffset = model_->rules().searchByBaseOffset};
    const std::uint64_t position = searchStartOf(index, target, rules).position;
    const FileContent content = log();
    const auto count = [&](const BatchHeader& header) {
        model_->walked(content, static_cast<std::uint64_t>(header.pos.value), header.size);
        return true;
    };
    const SearchedBatch found = BatchSearch(content.bytes(), position, rules, count).find(target);
    if (found.end == SearchedBatch::End::Found) {
        return found.position;
    }
    headerAt(content, found.position); // aborts the start, unless the data has only ended
    return std::nullopt;
}

Offset StartSegment::nextOffset()
{
    openOffsetIndex();
    const std::size_t entries = offsetEntries();
    Offset last = base_;
    if (entries > 0) {
        const FileContent index = model_->open(indexFile());
        last = OffsetIndexView(index.bytes(), base_).at(entries - 1).offset;
    }
    const std::optional<std::uint64_t> start = locate(last);
    Offset next = base_;
    if (start) {
        const FileContent content = log();
        std::uint64_t pos = *start;
        while (const std::optional<BatchHeader> header = headerAt(content, pos)) {
            next = header->nextOffset();
            pos += header->size;
        }
    }
    return next;
}

} // namespace core
