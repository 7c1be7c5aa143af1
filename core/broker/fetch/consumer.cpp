#include "core/broker/fetch/consumer.h"

#include <algorithm>
#include <set>

#include "core/format/inner_message.h"

namespace core {

namespace {

constexpr std::int64_t kRecordsPerPoll = 500; // max.poll.records

/// The consumer judges the length and the magic byte as soon as it has them, even of an incomplete batch.
Reception framingAt(Bytes log, std::uint64_t position)
{
    ByteCursor cursor(log.subspan(std::min<std::uint64_t>(position, log.size())));
    const std::optional<std::int32_t> length =
        cursor.readBe<std::int64_t>() ? cursor.readBe<std::int32_t>() : std::nullopt;
    if (!length) {
        return Reception::Incomplete;
    }
    const std::int8_t magic = cursor.readBe<std::int32_t>() ? cursor.readBe<std::int8_t>().value_or(0) : std::int8_t{0};
    if (*length < kMinSizeField || magic < 0 || magic > 2) {
        return Reception::BadFrame;
    }
    if (frameAt(log, position).state != Frame::State::Whole) {
        return Reception::Incomplete;
    }
    return readBatchHeader(log, position) ? Reception::Accepted : Reception::BadFrame;
}

std::optional<BatchHeader> framedBatchAt(Bytes log, std::uint64_t position)
{
    return framingAt(log, position) == Reception::Accepted ? readBatchHeader(log, position) : std::nullopt;
}

/// Of a compressed message of the old formats, only the inner messages have their CRCs checked.
Reception contentOfBatch(Bytes log, const BatchHeader& header, BatchDecoder& decoder)
{
    if (!isWrapper(header)) {
        return validBatchAt(log, static_cast<std::uint64_t>(header.pos.value)) ? Reception::Accepted
                                                                               : Reception::BadCrc;
    }
    bool areValid = true;
    const DecodeOutcome outcome = decoder.decode(log, header, [&](const Record& record) {
        areValid = areValid && validBatchAt(decoder.stream(), record.pos);
        return true;
    });
    if (outcome.state != DecodeOutcome::State::Whole) {
        return Reception::Undecodable;
    }
    return areValid ? Reception::Accepted : Reception::BadCrc;
}

bool failsWholePoll(Bytes log, const BatchHeader& header)
{
    return isWrapper(header) && !isRefusedWrapper(log, header) &&
           (header.codec() == CodecId::Unknown || payloadOf(log, header).data() == nullptr);
}

/// The aborted transactions of one response.
class AbortFilter {
public:
    explicit AbortFilter(std::vector<TxnEntry> aborted)
        : pending_(std::move(aborted))
    {
        std::ranges::sort(pending_, std::greater(), &TxnEntry::firstOffset);
    }

    /// The consumer is told only where a transaction begins. It ends at the producer's next ABORT marker.
    bool drops(const BatchHeader& header, std::optional<ControlType> marker)
    {
        if (header.producerId < 0) {
            return false;
        }
        for (; !pending_.empty() && pending_.back().firstOffset <= header.lastOffset; pending_.pop_back()) {
            producers_.insert(pending_.back().producerId);
        }
        if (marker == ControlType::Abort) {
            producers_.erase(header.producerId);
        }
        return header.isTransactional() && producers_.contains(header.producerId);
    }

private:
    std::vector<TxnEntry> pending_; // the earliest last
    std::set<std::int64_t> producers_;
};

class ConsumerLoop {
public:
    ConsumerLoop(ServedLog& log, const FetchRequest& first, const ConsumerSinks& sinks)
        : log_(log)
        , request_(first)
        , sinks_(sinks)
        , position_(first.offset)
    {
    }

    ConsumerEnd run()
    {
        const LogBounds& bounds = log_.bounds();
        const Offset end = request_.readCommitted ? bounds.lastStable.value_or(bounds.end) : bounds.end;
        std::set<Offset> fellBackTo;
        while (position_ != end) {
            request_.offset = position_;
            if (const std::optional<ConsumerEnd> ended = take(log_.fetch(request_))) {
                return *ended;
            }
            if (position_ == request_.offset && received_ == 0) {
                return endWith(ConsumerEnd::Reason::Stall);
            }
            if (position_ <= request_.offset && !fellBackTo.insert(position_).second) {
                return endWith(ConsumerEnd::Reason::Loop);
            }
        }
        return endWith(ConsumerEnd::Reason::LogEnd);
    }

private:
    ConsumerEnd endWith(ConsumerEnd::Reason reason) const
    {
        // The position moves only when poll() returns, and without records it throws at once.
        const bool throwsAtOnce = reason == ConsumerEnd::Reason::Exception && received_ % kRecordsPerPoll == 0;
        return {reason, throwsAtOnce ? pollStart_ : position_};
    }

    /// Nothing if the consumer fetches again.
    std::optional<ConsumerEnd> take(FetchResponse response)
    {
        received_ = 0;
        pollStart_ = position_;
        if (!log_.isReliable()) {
            return endWith(ConsumerEnd::Reason::Stopped);
        }
        // An unknown error is only logged.
        if (response.error != FetchError::None && response.error != FetchError::UnknownServerError) {
            return endWith(ConsumerEnd::Reason::Exception);
        }

        const Bytes bytes = response.log.bytes();
        AbortFilter filter(std::move(response.aborted));
        Offset behindLastBatch = position_;
        std::uint64_t at = response.position;
        while (const std::optional<BatchHeader> header = framedBatchAt(bytes, at)) {
            if (const std::optional<ConsumerEnd> ended = takeBatch(response, *header, filter)) {
                return ended;
            }
            behindLastBatch = header->nextOffset();
            at = header->end();
        }
        if (framingAt(bytes, at) == Reception::BadFrame) {
            return endWith(ConsumerEnd::Reason::Exception);
        }

        // This passes over the records that compaction took from the end of a batch. After a wrong base offset, it can
        // also lead backwards.
        position_ = behindLastBatch;
        response.log.giveBack(0, at);
        return std::nullopt;
    }

    std::optional<ConsumerEnd> takeBatch(const FetchResponse& response, const BatchHeader& header, AbortFilter& filter)
    {
        const Bytes bytes = response.log.bytes();
        if (failsWholePoll(bytes, header)) {
            return ConsumerEnd{ConsumerEnd::Reason::Exception, pollStart_, received_ % kRecordsPerPoll};
        }
        if (sinks_.record) {
            // The messages inside a wrapper are delivered up to the first with a wrong CRC.
            const Reception content = contentOfBatch(bytes, header, decoder_);
            if (content == Reception::Undecodable || (content == Reception::BadCrc && !isWrapper(header))) {
                return endWith(ConsumerEnd::Reason::Exception);
            }
        }

        const std::optional<ControlType> marker = markerIn(bytes, header);
        const ConsumedBatch batch{*response.segment, header, marker, filter.drops(header, marker)};
        if (sinks_.batch && !sinks_.batch(batch)) {
            return endWith(ConsumerEnd::Reason::Stopped);
        }
        if (batch.isDropped || !sinks_.record) {
            position_ = header.nextOffset();
        } else if (!deliver(bytes, header)) {
            return endWith(ConsumerEnd::Reason::Exception);
        }
        return std::nullopt;
    }

    std::optional<ControlType> markerIn(Bytes log, const BatchHeader& header)
    {
        std::optional<std::int16_t> type;
        if (header.isControl()) {
            decoder_.decode(log, header, [&type](const Record& record) {
                type = record.key ? controlType(*record.key) : std::nullopt;
                return false;
            });
        }
        return type ? std::optional(static_cast<ControlType>(*type)) : std::nullopt;
    }

    /// False at a record that cannot be read.
    bool deliver(Bytes log, const BatchHeader& header)
    {
        bool isValid = true;
        const DecodeOutcome outcome = decoder_.decode(log, header, [&](const Record& record) {
            if (record.offset < position_) {
                return true;
            }
            isValid = !isWrapper(header) || validBatchAt(decoder_.stream(), record.pos);
            if (isValid) {
                position_ = record.offset + 1;
            }
            if (isValid && !header.isControl()) {
                sinks_.record(record);
                pollStart_ = ++received_ % kRecordsPerPoll == 0 ? position_ : pollStart_;
            }
            return isValid;
        });
        return isValid && outcome.state == DecodeOutcome::State::Whole;
    }

    ServedLog& log_;
    FetchRequest request_;
    const ConsumerSinks& sinks_;
    BatchDecoder decoder_;
    Offset position_;
    Offset pollStart_;          // the position after the last poll() that returned
    std::int64_t received_ = 0; // records of this response
};

} // namespace

Reception receptionAt(Bytes log, std::uint64_t position)
{
    const std::optional<BatchHeader> header = framedBatchAt(log, position);
    BatchDecoder decoder;
    return header ? contentOfBatch(log, *header, decoder) : framingAt(log, position);
}

bool failsWholePollAt(Bytes log, std::uint64_t position)
{
    const std::optional<BatchHeader> header = framedBatchAt(log, position);
    return header && failsWholePoll(log, *header);
}

ConsumerEnd consume(ServedLog& log, const FetchRequest& first, const ConsumerSinks& sinks)
{
    return ConsumerLoop(log, first, sinks).run();
}

} // namespace core
