#include "core/storage/segment/record_scan.h"

#include <algorithm>

#include "core/io/pages_behind.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

constexpr std::size_t kMostPassed = 1000;
constexpr std::uint64_t kAskBatches = 1024; // between two questions whether to stop

RecordPlace unreadablePlace(const Segment& segment, const BatchHeader& header, const RecordWanted& wanted)
{
    RecordPlace batch;
    batch.segment = segment.base;
    batch.batch = header;
    batch.offset = wanted.offset.value_or(header.baseOffset);
    if (!header.isLegacy()) { // an old wrapper has only its last offset
        batch.offset = std::max(batch.offset, header.baseOffset);
    }
    batch.timestamp = header.maxTimestamp;
    batch.isRecord = false;
    return batch;
}

} // namespace

bool RecordWanted::mayBeIn(const BatchHeader& header) const
{
    return offset ? header.lastOffset >= *offset : header.maxTimestamp >= *timestamp;
}

bool RecordWanted::is(const Record& record) const
{
    return offset ? record.offset >= *offset : record.timestamp >= *timestamp && record.offset >= logStart;
}

RecordPlace placeOf(const Segment& segment, Bytes log, const BatchHeader& header, const Record& record)
{
    RecordPlace place;
    place.segment = segment.base;
    place.batch = header;
    place.offset = record.offset;
    place.timestamp = record.timestamp;
    place.recordPos = record.pos;
    place.recordLength = record.length;
    if (header.isControl() && record.key) {
        place.control = controlType(*record.key);
    }
    if (header.codec() == CodecId::None) {
        // An incomplete batch has no payload, although some of its records can be read.
        const Bytes payload = payloadOf(log, header);
        place.recordPos += payload.data() != nullptr ? static_cast<std::uint64_t>(payload.data() - log.data())
                                                     : static_cast<std::uint64_t>(header.pos.value) + kMinBatchBytesV2;
    }
    return place;
}

std::optional<RecordPlace> RecordScan::inBatch(const Segment& segment, Bytes log, const BatchHeader& header)
{
    std::optional<RecordPlace> place;
    const bool isStreamed = wanted_.rules.streamsTimeLookup && !header.isLegacy();
    const bool needsWholeBatch = wanted_.timestamp && header.codec() != CodecId::None && !isStreamed;
    std::int64_t records = 0;
    bool needsEnd = needsWholeBatch;
    const DecodeOutcome outcome = decoder_.decode(log, header, [&](const Record& record) {
        ++records;
        if (!place && wanted_.is(record)) {
            place = placeOf(segment, log, header, record);
            // With the last record, the broker checks that no bytes are left.
            needsEnd = needsEnd || (wanted_.timestamp && records == header.count);
        }
        return !place || needsEnd;
    });
    const bool isPassable = outcome.state == DecodeOutcome::State::CountMismatch && wanted_.offset;
    if ((place && !needsEnd) || outcome.state == DecodeOutcome::State::Whole || isPassable) {
        return place;
    }
    return unreadablePlace(segment, header, wanted_);
}

ScanOutcome RecordScan::fromByte(const Segment& segment, const FileContent& log, std::uint64_t pos)
{
    return wanted_.offset ? fetchFrom(segment, log, pos) : readFrom(segment, log, pos);
}

ScanOutcome RecordScan::fetchFrom(const Segment& segment, const FileContent& log, std::uint64_t pos)
{
    std::vector<BatchHeader> read;
    std::uint64_t readCount = 0;
    FilePos lastRead;
    PagesBehind pages(log, pos);
    const auto note = [&](const BatchHeader& header) {
        if (readCount++ < kMostPassed) {
            read.push_back(header);
        }
        lastRead = header.pos;
        pages.reached(static_cast<std::uint64_t>(header.pos.value));
        return !context_.stopRequested();
    };
    const SearchedBatch found = BatchSearch(log.bytes(), pos, wanted_.rules, note).find(*wanted_.offset);

    ScanOutcome outcome{.endPos = found.position};
    if (found.end == SearchedBatch::End::Found) {
        outcome = readFrom(segment, log, found.position);
        const bool lacksRecord = !outcome.place || outcome.passedCount > 0;
        if (lacksRecord && plausibleHeader(found.batch) && validBatchAt(log.bytes(), found.position)) {
            outcome.emptied = found.batch;
        } else if (lacksRecord) {
            outcome = {ScanOutcome::End::Undecodable, unreadablePlace(segment, found.batch, wanted_), found.position};
        }
        // The search has read the batch that it found, and perhaps the next one.
        readCount -= lastRead == found.batch.pos ? 1U : 2U;
    } else if (found.end != SearchedBatch::End::EndOfData) {
        outcome.end = found.end == SearchedBatch::End::Stopped ? ScanOutcome::End::Stopped : ScanOutcome::End::BadFrame;
    }
    read.resize(std::min<std::uint64_t>(read.size(), readCount));
    outcome.passed = std::move(read);
    outcome.passedCount = readCount;
    return outcome;
}

ScanOutcome RecordScan::readFrom(const Segment& segment, const FileContent& log, std::uint64_t pos)
{
    ScanOutcome outcome;
    PagesBehind pages(log, pos);
    for (;; ++outcome.passedCount) {
        outcome.endPos = pos;
        if (outcome.passedCount % kAskBatches == 0 && context_.stopRequested()) {
            outcome.end = ScanOutcome::End::Stopped;
            return outcome;
        }
        const std::optional<BatchHeader> header = wholeEntryAt(log.bytes(), pos);
        if (!header) {
            const Frame::State state = frameAt(log.bytes(), pos).state;
            const bool bad = state == Frame::State::BadSize || state == Frame::State::Whole;
            outcome.end = bad ? ScanOutcome::End::BadFrame : ScanOutcome::End::EndOfData;
            return outcome;
        }
        if (wanted_.mayBeIn(*header)) {
            outcome.place = inBatch(segment, log.bytes(), *header);
            if (outcome.place) {
                outcome.end = outcome.place->isRecord ? ScanOutcome::End::Found : ScanOutcome::End::Undecodable;
                return outcome;
            }
        }
        if (outcome.passed.size() < kMostPassed) {
            outcome.passed.push_back(*header);
        }
        pos = header->end();
        pages.reached(pos);
    }
}

Result<std::optional<RecordPlace>> RecordScan::withoutIndexes(std::size_t first)
{
    for (std::size_t i = first; i < partition_.segments.size(); ++i) {
        const Segment& segment = partition_.segments[i];
        ASSIGN_OR_RETURN(const FileContent log, openFile(partition_, segment.log.name));
        const ScanOutcome outcome = fromByte(segment, log, 0);
        if (outcome.end == ScanOutcome::End::Stopped) {
            return kLookupStopped;
        }
        if (outcome.end != ScanOutcome::End::EndOfData) {
            return outcome.place;
        }
    }
    return std::optional<RecordPlace>();
}

Result<std::optional<RecordPlace>> RecordScan::byWalking(std::size_t first)
{
    std::optional<RecordPlace> place;
    std::optional<FileContent> log;
    const Segment* opened = nullptr;
    std::optional<Error> error;

    // An outline says which few megabytes have an offset. It does not have the times of its merged batches.
    const OutlineUse use{
        .needsBatches = [this](const BatchHeader& merged) { return !wanted_.offset || wanted_.mayBeIn(merged); }};
    const Status status = walkPartitionOnce(
        partition_, std::span(partition_.segments).subspan(std::min(first, partition_.segments.size())), context_,
        [&](const Segment& segment, const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                if (!wanted_.mayBeIn(batch.header)) {
                    continue;
                }
                if (opened != &segment) {
                    Result<FileContent> content = openFile(partition_, segment.log.name);
                    if (!content) {
                        error = content.error();
                        return false;
                    }
                    log = std::move(content).value();
                    opened = &segment;
                }
                place = inBatch(segment, log->bytes(), batch.header);
                if (place) {
                    return false;
                }
            }
            return true;
        },
        [&](const Segment&, const Result<WalkSummary>& summary) {
            if (!summary) {
                error = summary.error();
            }
            return !error;
        },
        use);
    if (error) {
        return *error;
    }
    RETURN_IF_ERROR(status);
    return place;
}

} // namespace core
