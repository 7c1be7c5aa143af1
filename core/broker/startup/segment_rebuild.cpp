#include "core/broker/startup/segment_rebuild.h"

#include "core/base/release_rules.h"
#include "core/format/index.h"

namespace core {

IndexWriter::Stop IndexWriter::appendOffset(Offset offset, std::uint64_t pos)
{
    if (offsets_.size() / kOffsetEntryBytes >= most_ / kOffsetEntryBytes) {
        return Stop::IndexFull;
    }
    if (!offsets_.empty() && offset <= lastOffset_) {
        return Stop::InvalidOffset;
    }
    appendEntry(offsets_, OffsetEntry{offset, relative(offset), static_cast<std::int32_t>(pos)});
    lastOffset_ = offset;
    return Stop::End;
}

IndexWriter::Stop IndexWriter::offerTime(TimestampMs timestamp, Offset offset, Check check)
{
    // One slot is kept for the entry at the end.
    if (check == Check::Full && times_.size() / kTimeEntryBytes + 1 >= most_ / kTimeEntryBytes) {
        return Stop::IndexFull;
    }
    if (!times_.empty() && offset < lastTimeOffset_) {
        return Stop::InvalidOffset;
    }
    if (timestamp > lastTimestamp_) {
        appendEntry(times_, TimeEntry{timestamp, offset, relative(offset)});
        lastTimestamp_ = timestamp;
        lastTimeOffset_ = offset;
    }
    return Stop::End;
}

SegmentRebuild::SegmentRebuild(const FileContent& log, Offset base, const Settings& settings)
    : log_(log.bytes())
    , base_(base)
    , lastOffsets_(rulesOf(settings.release).entriesHoldLastOffsets)
    , interval_(settings.indexIntervalBytes > 0 ? static_cast<std::uint64_t>(settings.indexIntervalBytes) : 0)
    , writer_(base, settings.segmentIndexBytes)
    , end_(base)
    , maxOffset_(base)
{
    log.expectScan();
}

bool SegmentRebuild::readOtherEntry()
{
    if (const std::optional<BatchHeader> header = validBatchAt(log_, pos_)) {
        header_ = *header;
        return true;
    }
    const Frame::State frame = frameAt(log_, pos_).state;
    stop_ = frame == Frame::State::Whole || frame == Frame::State::BadSize ? Stop::Damage : Stop::End;
    return false;
}

bool SegmentRebuild::addIndexEntries(const BatchHeader& header)
{
    const std::optional<Offset> offset = indexedOffset(header);
    stop_ = offset ? writer_.appendOffset(*offset, pos_) : Stop::Damage;
    if (stop_ == Stop::End) {
        stop_ = writer_.offerTime(maxTimestamp_, maxOffset_, IndexWriter::Check::Full);
    }
    lastIndexed_ = pos_;
    return stop_ == Stop::End;
}

RebuiltIndexes SegmentRebuild::finish(Stop stop)
{
    // Only an ordinary end writes the last time entry; the other stops leave recovery by an exception.
    if (stop == Stop::End || stop == Stop::Damage) {
        const Stop last = writer_.offerTime(maxTimestamp_, maxOffset_, IndexWriter::Check::SkipFull);
        stop = last != Stop::End ? last : stop;
    }
    return {stop, pos_, writer_.takeOffsets(), writer_.takeTimes()};
}

// Before 2.0 the first offset, which a compressed wrapper of magic 0 and 1 tells only when decompressed.
std::optional<Offset> SegmentRebuild::indexedOffset(const BatchHeader& header)
{
    if (lastOffsets_) {
        return header.lastOffset;
    }
    if (!header.isLegacy() || header.codec() == CodecId::None) {
        return header.baseOffset;
    }
    const DecodeOutcome decoded = decoder_.decode(log_, header, [](const Record&) { return true; });
    return decoded.state == DecodeOutcome::State::Whole ? std::optional(decoded.baseOffset) : std::nullopt;
}

} // namespace core
