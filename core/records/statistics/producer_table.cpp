#include "core/records/statistics/producer_table.h"

#include <algorithm>

#include "core/base/clock.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/segment_summaries.h"

namespace core {

namespace {

constexpr std::size_t kMaxListedProducers = 100'000;
constexpr std::size_t kMostStyles = 4;
constexpr std::size_t kMostDays = 4'000;
constexpr std::size_t kMostProducersInSummary = 1'000;

/// The part of a segment's summary, in the order of the producers' first batches.
struct SegmentProducers {
    struct Producer {
        BatchHeader firstBatch;
        ProducerUse use;
    };
    std::vector<Producer> all;
};

BatchStyle styleOfBatch(const BatchHeader& header)
{
    return {header.magic, header.codec(), header.timestampType()};
}

void addStyleTo(ProducerUse& use, const BatchStyle& style)
{
    if (use.styles.size() < kMostStyles && std::ranges::find(use.styles, style) == use.styles.end()) {
        use.styles.push_back(style);
    }
}

void addBatchTo(ProducerUse& use, const BatchHeader& header)
{
    use.lastEpoch = header.producerEpoch;
    use.lastOffset = header.lastOffset;
    if (header.maxTimestamp.value >= 0) {
        use.firstTime = use.firstTime.value_or(header.maxTimestamp);
        use.lastTime = std::max(use.lastTime.value_or(header.maxTimestamp), header.maxTimestamp);
    }
    if (header.isControl()) {
        ++use.markers;
        return;
    }

    const auto records = static_cast<std::uint64_t>(std::max(header.count, 0));
    ++use.batches;
    use.recordsKnown = use.recordsKnown && header.count >= 0;
    use.records += records;
    use.bytes += header.size;
    use.mostRecords = std::max(use.mostRecords, records);
    use.transactional = use.transactional || header.isTransactional();
    use.idempotent = use.idempotent || header.baseSequence >= 0;
    addStyleTo(use, styleOfBatch(header));
}

void addLaterUseTo(ProducerUse& use, const ProducerUse& later)
{
    use.lastEpoch = later.lastEpoch;
    use.lastOffset = later.lastOffset;
    use.firstTime = use.firstTime ? use.firstTime : later.firstTime;
    use.lastTime = std::max(use.lastTime, later.lastTime);

    use.markers += later.markers;
    use.batches += later.batches;
    use.recordsKnown = use.recordsKnown && later.recordsKnown;
    use.records += later.records;
    use.bytes += later.bytes;
    use.mostRecords = std::max(use.mostRecords, later.mostRecords);
    use.transactional = use.transactional || later.transactional;
    use.idempotent = use.idempotent || later.idempotent;
    for (const BatchStyle& style : later.styles) {
        addStyleTo(use, style);
    }
}

} // namespace

class ProducerCollector {
public:
    void add(Bytes log, std::span<const WalkedBatch> batches)
    {
        for (const WalkedBatch& batch : batches) {
            if (ProducerUse* const use = batch.crcValid() ? useOf(batch.header) : nullptr) {
                use->headers = isNew(*use) ? beginsWithHeaders(log, batch.header) : use->headers;
                addBatchTo(*use, batch.header);
            }
        }
    }

    void add(const SegmentProducers& segment)
    {
        for (const SegmentProducers::Producer& producer : segment.all) {
            if (ProducerUse* const use = useOf(producer.firstBatch)) {
                use->headers = isNew(*use) ? producer.use.headers : use->headers;
                addLaterUseTo(*use, producer.use);
            }
        }
    }

    bool fitsSummary() const { return firstBatches_.size() == uses_.size(); }

    SegmentProducers summary() const
    {
        SegmentProducers segment;
        segment.all.reserve(firstBatches_.size());
        for (const BatchHeader& first : firstBatches_) {
            segment.all.push_back({first, uses_.at(keyOf(first))});
        }
        return segment;
    }

    ProducerTable take()
    {
        ProducerTable table;
        for (auto& [key, use] : uses_) {
            table.producers.push_back(std::move(use));
        }
        std::ranges::sort(table.producers, {},
                          [](const ProducerUse& use) { return std::pair(use.firstOffset, use.producerId); });
        table.ids = ids_;
        table.full = full_;
        table.newByDay = std::move(newByDay_);
        return table;
    }

private:
    using Key = std::pair<std::int64_t, BatchStyle>; // the style of producers without an id only

    static Key keyOf(const BatchHeader& header)
    {
        return {header.producerId, header.producerId < 0 ? styleOfBatch(header) : BatchStyle{}};
    }

    static bool isNew(const ProducerUse& use) { return use.batches + use.markers == 0; }

    /// Null if the table is full.
    ProducerUse* useOf(const BatchHeader& header)
    {
        const Key key = keyOf(header);
        if (const auto known = uses_.find(key); known != uses_.end()) {
            return &known->second;
        }
        if (header.producerId >= 0 && ids_ == kMaxListedProducers) {
            full_ = true;
            return nullptr;
        }
        ids_ += header.producerId >= 0 ? 1U : 0U;

        ProducerUse& use = uses_[key];
        use.producerId = header.producerId;
        use.firstEpoch = header.producerEpoch;
        use.firstOffset = header.baseOffset;
        if (header.producerId >= 0 && header.maxTimestamp.value >= 0 && newByDay_.size() < kMostDays) {
            ++newByDay_[header.maxTimestamp.value / kMsPerDay];
        }
        if (firstBatches_.size() < kMostProducersInSummary) {
            firstBatches_.push_back(header);
        }
        return &use;
    }

    bool beginsWithHeaders(Bytes log, const BatchHeader& header)
    {
        bool hasHeaders = false;
        if (!header.isControl()) {
            decoder_.decode(log, header, [&](const Record& record) {
                hasHeaders = record.headersCount > 0;
                return false;
            });
        }
        return hasHeaders;
    }

    std::map<Key, ProducerUse> uses_;
    std::vector<BatchHeader> firstBatches_;
    std::map<std::int64_t, std::uint64_t> newByDay_;
    std::uint64_t ids_ = 0;
    bool full_ = false;
    BatchDecoder decoder_;
};

SegmentProducersBuilder::SegmentProducersBuilder()
    : collector_(std::make_unique<ProducerCollector>())
{
}

SegmentProducersBuilder::~SegmentProducersBuilder() = default;

void SegmentProducersBuilder::take(const WalkBlock& block)
{
    if (collector_ == nullptr) {
        return;
    }
    collector_->add(block.log->bytes(), block.batches);
    if (!collector_->fitsSummary()) {
        collector_.reset();
    }
}

void SegmentProducersBuilder::finishInto(SegmentSummaries& summaries, const FileContent& log)
{
    if (collector_ != nullptr) {
        const auto part = std::make_shared<const SegmentProducers>(collector_->summary());
        summaries.keepBulky(log, part, part->all.size() * sizeof(SegmentProducers::Producer), /*inputs=*/0);
    }
}

Result<ProducerTable> producerTable(const PartitionDir& partition, std::span<const Segment> segments,
                                    const RunContext& context, const std::function<void(const Error&)>& failed)
{
    ProducerCollector collector;
    std::uint64_t total = 0;
    std::uint64_t done = 0;
    for (const Segment& segment : segments) {
        total += segment.log.size;
    }
    for (const Segment& segment : segments) {
        const Result<FileContent> log = openFile(partition, segment.log.name);
        if (!log) {
            failed(log.error());
            continue;
        }
        if (const auto known = context.summaries ? context.summaries->find<SegmentProducers>(log.value()) : nullptr) {
            collector.add(*known);
            done += segment.log.size;
            continue;
        }

        RunContext inSegment = context;
        inSegment.progress = [&](std::uint64_t bytes, std::uint64_t) { context.report(done + bytes, total); };
        const Result<WalkSummary> walked = walkLog(log.value(), {}, inSegment, [&](const WalkBlock& block) {
            collector.add(log.value().bytes(), block.batches);
            return true;
        });
        RETURN_IF_ERROR(walked);
        done += segment.log.size;
    }
    return collector.take();
}

} // namespace core
