#pragma once
// Compares index entries with the log by the rules of kafka-dump-log 4.4, including its false alarms (indexes 8):
//   - An offset entry must have the last offset of the batch at its position.
//   - A time entry must have the last offset of a batch, which is searched through the offset index, and the largest
//     timestamp of that batch's records. It must be later than the entry before it.
// The tool checks no CRC. It lists an entry that differs as a mismatch, but throws where it cannot read the log.

#include "core/format/index.h"
#include "core/io/pages_behind.h"
#include "core/report/dump/dump_files.h"
#include "core/storage/segment/decode.h"

namespace core {

class IndexVerifier {
public:
    IndexVerifier(const DumpInput& index, const FileContent& log, const RunContext& context, const DumpSink& sink);

    /// Each verifies the first `slots` entries. Of those over which the tool throws, only the first is told.
    Status verifyOffsets(const OffsetIndexView& index, std::size_t slots, std::int64_t maxMessageSize) &&;
    Status verifyTimes(const TimeIndexView& index, std::size_t slots, const OffsetIndexView& offsets) &&;

private:
    struct Search {
        std::uint64_t start = 0;
        std::uint64_t end = 0;
        Offset highestPassed = {INT64_MIN}; // of the batches between them
    };

    void verify(std::size_t slot, const OffsetEntry& entry, std::int64_t maxMessageSize);
    void verify(std::size_t slot, const TimeEntry& entry, const OffsetIndexView& offsets);
    Status finish() const;
    void mismatch(DumpMismatch::Kind kind, std::int64_t indexed, std::int64_t other) const;
    void failAt(std::size_t slot, const std::string& reason);
    bool isInLog(std::int32_t position) const;
    std::optional<std::uint64_t> invalidLengthFrom(std::uint64_t start);
    std::uint64_t positionReaching(Offset target, std::uint64_t start);
    std::optional<TimestampMs> largestRecordTimestamp(std::uint64_t pos);

    const DumpInput& index_;
    FileContent log_;
    const RunContext& context_;
    const DumpSink& sink_;
    PagesBehind pages_;
    BatchDecoder decoder_;

    TimestampMs previousTimestamp_ = {-1};
    Search latest_;
    Search longest_;
    std::uint64_t framedFrom_ = 0; // the batch lengths lead from here to `framedTo_`, where the data ends
    std::uint64_t framedTo_ = 0;
    std::string failure_;
};

} // namespace core
