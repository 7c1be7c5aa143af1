#include "core/report/dump/index_verifier.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

#include "core/base/escape.h"
#include "core/format/batch_layout.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/batch_search.h"

namespace core {

namespace {

/// The tool reads a header even beyond the batch's length, and of an old message only the offset.
std::optional<Offset> claimedLastOffset(Bytes log, std::uint64_t pos)
{
    if (frameAt(log, pos).state != Frame::State::Whole) {
        return std::nullopt;
    }
    constexpr auto kMagicField = place<std::int8_t>(kBatchV2, "magic");
    if (load(log.data() + pos, kMagicField) < 2) {
        return Offset{loadBe<std::int64_t>(log.data() + pos)};
    }
    const std::optional<BatchHeader> header = readTornHeader(log.subspan(pos));
    return header ? std::optional(header->lastOffset) : std::nullopt;
}

} // namespace

IndexVerifier::IndexVerifier(const DumpInput& index, const FileContent& log, const RunContext& context,
                             const DumpSink& sink)
    : index_(index)
    , log_(log)
    , context_(context)
    , sink_(sink)
    , pages_(log)
{
}

Status IndexVerifier::verifyOffsets(const OffsetIndexView& index, std::size_t slots, std::int64_t maxMessageSize) &&
{
    for (std::size_t slot = 0; slot < slots && !context_.stopRequested(); ++slot) {
        verify(slot, index.at(slot), maxMessageSize);
    }
    return finish();
}

Status IndexVerifier::verifyTimes(const TimeIndexView& index, std::size_t slots, const OffsetIndexView& offsets) &&
{
    for (std::size_t slot = 0; slot < slots && !context_.stopRequested(); ++slot) {
        verify(slot, index.at(slot), offsets);
    }
    return finish();
}

void IndexVerifier::verify(std::size_t slot, const OffsetEntry& entry, std::int64_t maxMessageSize)
{
    if (log_.size() == 0 && entry.relative == 0 && entry.position == 0) {
        failAt(slot, "is zeros and the log is empty, which is normal for a preallocated index");
        return;
    }
    if (!isInLog(entry.position)) {
        failAt(slot, fmt::format("has position {}, but the log has {} bytes", entry.position, log_.size()));
        return;
    }

    const auto pos = static_cast<std::uint64_t>(entry.position);
    const std::optional<Offset> lastOffset = claimedLastOffset(log_.bytes(), pos);
    const std::uint64_t size = frameAt(log_.bytes(), pos).size;
    if (!lastOffset) {
        failAt(slot, fmt::format("has position {}, where no complete batch starts", pos));
    } else if (std::cmp_greater(size, maxMessageSize)) {
        failAt(slot, fmt::format("has position {}, where the batch size {} exceeds --max-message-size", pos, size));
    } else if (*lastOffset != entry.offset) {
        mismatch(DumpMismatch::Kind::LastOffset, entry.offset.value, lastOffset->value);
    } else {
        pages_.reached(pos);
    }
}

void IndexVerifier::verify(std::size_t slot, const TimeEntry& entry, const OffsetIndexView& offsets)
{
    const TimestampMs previous = std::exchange(previousTimestamp_, entry.timestamp);
    const std::optional<std::size_t> floor = floorSlot(offsets.slots(), kOffsetEntryBytes, entry.offset.value,
                                                       [&](std::size_t each) { return offsets.at(each).offset.value; });
    const std::int32_t position = floor ? offsets.at(*floor).position : 0;
    if (!isInLog(position)) {
        failAt(slot, fmt::format("leads through the offset index to position {}, but the log has {} bytes", position,
                                 log_.size()));
        return;
    }

    // The tool lists all batches up to the end of the log before it searches them.
    const auto start = static_cast<std::uint64_t>(position);
    if (const std::optional<std::uint64_t> invalid = failure_.empty() ? invalidLengthFrom(start) : std::nullopt) {
        failAt(slot,
               fmt::format("has the log read from position {}, but no batch starts at position {}", start, *invalid));
    }

    const std::uint64_t pos = positionReaching(entry.offset, start);
    const std::optional<Offset> lastOffset = claimedLastOffset(log_.bytes(), pos);
    if (lastOffset != entry.offset) {
        mismatch(DumpMismatch::Kind::OffsetNotFound, entry.offset.value, lastOffset.value_or(Offset{-1}).value);
        return;
    }
    pages_.reached(pos);

    const std::optional<TimestampMs> largest = largestRecordTimestamp(pos);
    if (!largest) {
        failAt(slot, fmt::format("names the batch at position {}, whose records cannot be read", pos));
        return;
    }
    if (*largest != entry.timestamp) {
        mismatch(DumpMismatch::Kind::Timestamp, entry.timestamp.value, largest->value);
    }
    if (previous >= entry.timestamp) {
        mismatch(DumpMismatch::Kind::TimestampOrder, entry.timestamp.value, previous.value);
    }
}

Status IndexVerifier::finish() const
{
    if (context_.stopRequested()) {
        return Error{Errc::Cancelled, "dump stopped"};
    }
    if (log_.changedWhileReading()) {
        sink_.fail(escapeName(index_.shownName) + " was not verified, because its log could not be read to the end");
    } else if (!failure_.empty()) {
        sink_.fail(failure_);
    }
    return Done{};
}

void IndexVerifier::mismatch(DumpMismatch::Kind kind, std::int64_t indexed, std::int64_t other) const
{
    if (!context_.stopRequested()) { // a search that was stopped has not found its batch
        sink_.mismatch({kind, indexed, other});
    }
}

void IndexVerifier::failAt(std::size_t slot, const std::string& reason)
{
    if (failure_.empty()) {
        failure_ = fmt::format("{}: entry {} {}", escapeName(index_.shownName), slot, reason);
    }
}

bool IndexVerifier::isInLog(std::int32_t position) const
{
    return position >= 0 && std::cmp_less_equal(position, log_.size());
}

/// Follows the batch lengths, but not again through batches that an earlier call has passed.
std::optional<std::uint64_t> IndexVerifier::invalidLengthFrom(std::uint64_t start)
{
    const auto isBatch = [this](std::uint64_t pos) {
        const std::optional<BatchHeader> header = wholeEntryAt(log_.bytes(), pos);
        return header && plausibleHeader(*header) && (!header->isLegacy() || validBatchAt(log_.bytes(), pos));
    };

    PagesBehind pages(log_, start);
    std::uint64_t pos = start;
    while (!context_.stopRequested()) {
        if (pos >= framedFrom_ && pos < framedTo_ && isBatch(pos)) {
            pos = framedTo_;
        }
        const Frame frame = frameAt(log_.bytes(), pos);
        if (frame.state == Frame::State::BadSize) {
            return pos;
        }
        if (frame.state != Frame::State::Whole) {
            break;
        }
        pos += frame.size;
        pages.reached(pos);
    }

    if ((start < framedFrom_ || pos != framedTo_) && isBatch(start)) {
        framedFrom_ = start;
        framedTo_ = pos;
    }
    return std::nullopt;
}

/// With an empty or preallocated offset index every search has the same start, so it goes on from an earlier one: the
/// latest for sorted entries, and the longest for garbage, whose offsets mostly lie beyond the log.
std::uint64_t IndexVerifier::positionReaching(Offset target, std::uint64_t start)
{
    Search search{.start = start, .end = start};
    for (const Search& earlier : {latest_, longest_}) {
        if (earlier.start == start && earlier.highestPassed < target && earlier.end > search.end) {
            search = earlier;
        }
    }

    PagesBehind pages(log_, search.end);
    while (!context_.stopRequested()) {
        const Frame frame = frameAt(log_.bytes(), search.end);
        const std::optional<Offset> lastOffset = claimedLastOffset(log_.bytes(), search.end);
        if (frame.state != Frame::State::Whole || !lastOffset || *lastOffset >= target) {
            break;
        }
        search.highestPassed = std::max(search.highestPassed, *lastOffset);
        search.end += frame.size;
        pages.reached(search.end);
    }

    latest_ = search;
    if (search.end - search.start > longest_.end - longest_.start) {
        longest_ = search;
    }
    return search.end;
}

std::optional<TimestampMs> IndexVerifier::largestRecordTimestamp(std::uint64_t pos)
{
    const std::optional<BatchHeader> header = wholeEntryAt(log_.bytes(), pos);
    if (!header) {
        return std::nullopt;
    }
    TimestampMs largest{-1};
    const DecodeOutcome outcome = decoder_.decode(log_.bytes(), *header, [&](const Record& record) {
        largest = std::max(largest, record.timestamp);
        return true;
    });
    return outcome.state == DecodeOutcome::State::Whole ? std::optional(largest) : std::nullopt;
}

} // namespace core
