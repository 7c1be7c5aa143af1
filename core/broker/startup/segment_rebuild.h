#pragma once
// Recovery of one segment, entry by entry: what it accepts, and the two index files as they grow (spec: indexes 7.2).

#include "core/broker/startup/rebuild.h"
#include "core/format/valid_batch.h"
#include "core/storage/segment/decode.h"

namespace core {

inline constexpr std::int64_t kMostRelative = 0x7fffffff;

/// The two index files with the broker's rules for appending (indexes 4.2 and 4.5).
class IndexWriter {
public:
    using Stop = RebuiltIndexes::Stop;

    IndexWriter(Offset base, std::int32_t segmentIndexBytes)
        : base_(base)
        , most_(segmentIndexBytes > 0 ? static_cast<std::size_t>(segmentIndexBytes) : 0)
    {
    }

    Stop appendOffset(Offset offset, std::uint64_t pos);
    enum class Check : std::uint8_t { Full, SkipFull };
    Stop offerTime(TimestampMs timestamp, Offset offset, Check check);

    std::vector<std::byte> takeOffsets() { return std::move(offsets_); }
    std::vector<std::byte> takeTimes() { return std::move(times_); }

private:
    std::int32_t relative(Offset offset) const
    {
        return static_cast<std::int32_t>(static_cast<std::uint32_t>(static_cast<std::uint64_t>(offset - base_)));
    }

    Offset base_;
    std::size_t most_;
    std::vector<std::byte> offsets_;
    std::vector<std::byte> times_;
    Offset lastOffset_;
    TimestampMs lastTimestamp_ = {-1};
    Offset lastTimeOffset_;
};

/// Walks the entries of a .log that lives as long as this.
class SegmentRebuild {
public:
    using Stop = RebuiltIndexes::Stop;

    SegmentRebuild(const FileContent& log, Offset base, const Settings& settings);

    /// Takes the entry at pos(). False where recovery ends; stop() then tells why.
    [[gnu::always_inline]] bool step()
    {
        return (readValidBatch(log_, pos_, header_) || readOtherEntry()) && take(header_);
    }
    /// The same for the entry at pos() that the caller has read and verified.
    [[gnu::always_inline]] bool take(const BatchHeader& header)
    {
        // The difference may wrap; then offset and base lie too far apart for any segment.
        if (lastOffsets_ &&
            (header.lastOffset < base_ || static_cast<std::uint64_t>(header.lastOffset - base_) > kMostRelative)) {
            stop_ = Stop::Overflow;
            return false;
        }
        if (header.maxTimestamp > maxTimestamp_) {
            maxTimestamp_ = header.maxTimestamp;
            maxOffset_ = header.lastOffset;
        }
        if (pos_ - lastIndexed_ > interval_ && !addIndexEntries(header)) {
            return false;
        }
        pos_ += header.size;
        end_ = header.nextOffset();
        return true;
    }
    /// End also for an incomplete entry, which ends recovery silently.
    Stop stop() const { return stop_; }
    std::uint64_t pos() const { return pos_; }
    /// The entry that the last step took.
    const BatchHeader& header() const { return header_; }
    /// After the last record of what was taken; the base when that is nothing.
    Offset end() const { return end_; }
    /// `stop`: why the walk ended.
    RebuiltIndexes finish(Stop stop);

private:
    bool readOtherEntry();
    bool addIndexEntries(const BatchHeader& header);
    std::optional<Offset> indexedOffset(const BatchHeader& header);

    Bytes log_;
    Offset base_;
    bool lastOffsets_;
    std::uint64_t interval_;
    IndexWriter writer_;
    Stop stop_ = Stop::End;
    std::uint64_t pos_ = 0;
    Offset end_;
    std::uint64_t lastIndexed_ = 0;
    TimestampMs maxTimestamp_ = {-1};
    Offset maxOffset_;
    BatchHeader header_;
    BatchDecoder decoder_;
};

} // namespace core
