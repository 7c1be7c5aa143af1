#include "tests/bench/workload.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <memory>
#include <numbers>
#include <stdexcept>

#include "core/base/checksum.h"
#include "core/base/hash.h"
#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/format/index.h"
#include "core/format/record.h"
#include "core/format/text_files.h"
#include "core/storage/segment/batch_finder.h"
#include "tests/support/batch_builder.h"

namespace bench {
namespace {

constexpr std::uint64_t kMostSegmentBytes = std::uint64_t{128} << 20;
constexpr std::uint64_t kIndexInterval = 4096;
constexpr std::int64_t kFirstTimestamp = 1'741'000'000'000;
constexpr std::int64_t kMsInDay = 86'400'000;
constexpr int kTemplates = 32;
constexpr int kOrderTemplates = 1024; // more than a processor's caches and branch predictor remember
// Byte positions of record batches 3.
constexpr std::size_t kBaseTimestampPos = 27;
constexpr std::size_t kMaxTimestampPos = 35;
constexpr std::size_t kCrcPos = 17;
constexpr std::size_t kCrcCoveredPos = 21;
constexpr std::ptrdiff_t kInFirstValue = 100;
constexpr std::size_t kProducerIdPos = 43;
constexpr std::size_t kBaseSequencePos = 53;
constexpr std::size_t kRecordCountPos = 57;
constexpr std::int64_t kProducerId = 4000;

struct Shape {
    const char* name;
    core::CodecId codec;
    int recordsPerBatch;
    bool producer = false;      // batches have a producer, and sequence numbers that go on
    bool manyProducers = false; // each batch has its own
    bool wholeOrders = false;   // records of about 400 bytes, with a header
    bool tiny = false;          // records of about a dozen bytes
    std::uint64_t indexInterval = kIndexInterval;
    std::int64_t firstOffset = 0;
    bool followsDay = false; // the templates grow from one record to `recordsPerBatch`
    std::uint64_t partition = 0;
    std::optional<std::uint64_t> keys = {}; // as for writeChangelog(); otherwise those of the templates
};

constexpr Shape kOrders{"orders", core::CodecId::None, 40, true, false, true};
constexpr Shape kEvents{"events", core::CodecId::None, 150, true};

class OutFile {
public:
    explicit OutFile(const std::string& path)
        : file_(std::fopen(path.c_str(), "wb"), &std::fclose)
    {
        if (!file_) {
            throw std::runtime_error("cannot write " + path);
        }
    }
    void write(core::Bytes bytes)
    {
        if (std::fwrite(bytes.data(), 1, bytes.size(), file_.get()) != bytes.size()) {
            throw std::runtime_error("cannot write: is the disk full?");
        }
    }

private:
    std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_;
};

/// Text with the redundancy of real events: few shapes, many values.
std::string eventText(std::uint32_t& state)
{
    state = state * 1664525 + 1013904223;
    return fmt::format(R"({{"order":"A-{}","customer":"c-{}","state":"{}","total":"{}.{:02}","currency":"EUR"}})",
                       100000 + state % 900000, 770000 + (state >> 7U) % 5000,
                       (state >> 11U) % 3 == 0 ? "placed" : "paid", (state >> 3U) % 400, (state >> 17U) % 100);
}

/// An order as a shop's service would send it: nested, with random IDs and now and then a name beyond ASCII.
test::BuiltRecord orderRecord(std::uint32_t& state)
{
    const auto random = [&state](std::uint32_t below) {
        state = state * 1664525 + 1013904223;
        return (state >> 8U) % below;
    };
    const auto hex = [&](int groups) {
        std::string digits;
        for (int i = 0; i < groups; ++i) {
            digits += fmt::format("{:04x}", random(0x10000));
        }
        return digits;
    };
    constexpr std::array kCities = {"Graz", "Lyon", "Leeds", "Porto", "Gent", "Torino", "Malmö", "Rotterdam"};
    constexpr std::array kStates = {"placed", "paid", "shipped", "refunded"};
    const std::string key = fmt::format("order-{}", 1'000'000 + random(9'000'000));
    std::string value = fmt::format(R"({{"orderId":"{}","eventId":"{}")", key, hex(8));
    value += fmt::format(R"(,"state":"{}")", kStates.at(random(4)));
    value += fmt::format(R"(,"amount":{}.50)", random(1000));
    value += fmt::format(R"(,"createdAt":"2025-03-04T09:{:02}:00Z")", random(60));
    value += fmt::format(R"(,"customer":{{"id":{0},"email":"customer{0}@example.com")", random(500'000));
    value += fmt::format(R"(,"city":"{}"}},"items":[)", kCities.at(random(8)));
    for (std::uint32_t items = 1 + random(4); items > 0; --items) {
        const std::uint32_t sku = random(20'000);
        value += fmt::format(R"({{"sku":"SKU-{}","quantity":{},"price":{}.99}}{})", sku, 1 + random(3), sku % 200,
                             items > 1 ? "," : R"(],"currency":"EUR"})");
    }
    return {.key = key, .value = value, .headers = {{"trace-id", hex(4)}}};
}

std::vector<test::ByteVector> templates(const Shape& shape)
{
    std::vector<test::ByteVector> out;
    std::uint32_t state = 1;
    for (int i = 0; i < (shape.wholeOrders ? kOrderTemplates : kTemplates); ++i) {
        test::BuiltBatch batch;
        batch.codec = shape.codec;
        if (shape.producer) {
            batch.producerId = kProducerId;
            batch.producerEpoch = 0;
            batch.baseSequence = 0;
        }
        const int records = shape.followsDay ? 1 + i * shape.recordsPerBatch / kOrderTemplates : shape.recordsPerBatch;
        for (int n = 0; n < records; ++n) {
            test::BuiltRecord record;
            if (shape.wholeOrders) {
                record = orderRecord(state);
            } else if (shape.tiny) {
                record.value = std::to_string(1000 + n);
            } else {
                record.value = eventText(state);
                record.key = record.value->substr(10, 8);
            }
            record.timestamp = kFirstTimestamp + n;
            batch.records.push_back(record);
        }
        out.push_back(test::encodeBatch(batch));
    }
    return out;
}

std::int32_t recordsOfTemplate(const test::ByteVector& batch)
{
    return core::loadBe<std::int32_t>(batch.data() + kRecordCountPos);
}

/// Overwrites the last eight bytes of each key.
void drawKeys(test::ByteVector& batch, std::int64_t baseOffset, std::uint64_t keys)
{
    constexpr std::size_t kDigits = 8;
    const core::BatchHeader header = core::wholeEntryAt(batch, 0).value_or(core::BatchHeader());
    core::RecordReader reader(core::Bytes(batch).subspan(core::kMinBatchBytesV2), header);
    auto offset = static_cast<std::uint64_t>(baseOffset);
    for (const core::Record* record = reader.next(); record != nullptr; record = reader.next(), ++offset) {
        const std::byte* const digits = record->key.value_or(core::Bytes()).last(kDigits).data();
        const auto number = static_cast<std::uint32_t>(keys == 0 ? offset : core::mixed(offset) % keys);
        std::memcpy(batch.data() + (digits - batch.data()), fmt::format("{:08x}", number).data(), kDigits);
    }
}

/// A template at its place in the log: offset and times of its own, and the checksum that belongs to them.
void place(test::ByteVector& batch, std::int64_t baseOffset, std::int64_t baseTimestamp, const Shape& shape)
{
    core::storeBe<std::int64_t>(batch.data(), baseOffset);
    core::storeBe<std::int64_t>(batch.data() + kBaseTimestampPos, baseTimestamp);
    core::storeBe<std::int64_t>(batch.data() + kMaxTimestampPos, baseTimestamp + recordsOfTemplate(batch) - 1);
    if (shape.keys) {
        drawKeys(batch, baseOffset, *shape.keys);
    }
    if (shape.manyProducers) {
        core::storeBe<std::int64_t>(batch.data() + kProducerIdPos, baseOffset);
    } else if (shape.producer) {
        core::storeBe<std::int32_t>(batch.data() + kBaseSequencePos, static_cast<std::int32_t>(baseOffset & INT32_MAX));
    }
    core::storeBe<std::uint32_t>(batch.data() + kCrcPos, core::crc32c(core::Bytes(batch).subspan(kCrcCoveredPos)));
}

class Writer {
public:
    Writer(const std::string& root, const Shape& shape, std::uint64_t segmentBytes = kMostSegmentBytes)
        : Writer(root, shape, segmentBytes, templates(shape))
    {
    }

    Writer(const std::string& root, const Shape& shape, std::uint64_t segmentBytes, std::vector<test::ByteVector> batches)
        : shape_(shape)
        , segmentBytes_(segmentBytes)
        , batches_(std::move(batches))
    {
        workload_.name = shape.name;
        workload_.codec = shape.codec;
        workload_.dir = fmt::format("{}/{}-{}", root, shape.name, shape.partition);
        std::filesystem::create_directories(workload_.dir);
        for (const test::ByteVector& batch : batches_) {
            workload_.largestBatch = std::max<std::uint64_t>(workload_.largestBatch, batch.size());
        }
    }

    Workload write(std::uint64_t bytes)
    {
        while (workload_.bytes < bytes) {
            writeSegment(std::min(segmentBytes_, bytes - workload_.bytes));
        }
        return workload_;
    }

    Workload writeSegments(std::uint64_t count)
    {
        for (std::uint64_t i = 0; i < count; ++i) {
            writeSegment(segmentBytes_);
        }
        return workload_;
    }

private:
    std::string path(core::Offset base, const char* suffix) const
    {
        return workload_.dir + "/" + core::segmentFileName(base, suffix);
    }

    /// Under load, a producer fills its batches, and sends them sooner.
    const test::ByteVector& awaitBatch()
    {
        if (!shape_.followsDay) {
            return batches_[workload_.batches % batches_.size()];
        }
        constexpr double kAverageLoad = 0.3;
        const double load = dailyLoad(time_);
        const double scatter = static_cast<double>(40 + workload_.batches * 37 % 60) / 100;
        const test::ByteVector& batch = batches_.at(static_cast<std::size_t>(load * load * scatter * kOrderTemplates));
        const double segments = static_cast<double>(batch.size()) / static_cast<double>(segmentBytes_);
        time_ += std::llround(segments * kMsInDay / 2 * kAverageLoad / load);
        return batch;
    }

    void writeSegment(std::uint64_t bytes)
    {
        const core::Offset base{offset_};
        OutFile log(path(base, ".log"));
        std::vector<std::byte> offsetIndex;
        std::vector<std::byte> timeIndex;
        std::uint64_t pos = 0;
        std::uint64_t sinceEntry = 0;
        std::int64_t indexedEnd = offset_;
        while (pos < bytes) {
            test::ByteVector batch = awaitBatch();
            if (workload_.batches == 0 && shape_.codec == core::CodecId::None && !shape_.tiny && !shape_.keys) {
                std::ranges::copy(std::as_bytes(std::span(kRareText)), batch.begin() + kInFirstValue);
            }
            place(batch, offset_, time_, shape_);
            time_ += recordsOfTemplate(batch);
            const std::int64_t last = offset_ + recordsOfTemplate(batch) - 1;
            if (sinceEntry > shape_.indexInterval) {
                const auto relative = static_cast<std::int32_t>(last - base.value);
                appendEntry(offsetIndex,
                            core::OffsetEntry{core::Offset{last}, relative, static_cast<std::int32_t>(pos)});
                appendEntry(timeIndex,
                            core::TimeEntry{core::TimestampMs{time_ - 1}, core::Offset{last}, relative});
                sinceEntry = 0;
                indexedEnd = last + 1;
            }
            log.write(batch);
            pos += batch.size();
            sinceEntry += batch.size();
            offset_ = last + 1;
            ++workload_.batches;
        }
        const bool endsUnindexed = shape_.followsDay ? indexedEnd < offset_ : sinceEntry > workload_.largestBatch;
        if (endsUnindexed || timeIndex.empty()) { // as on closing a segment
            appendEntry(timeIndex,
                        core::TimeEntry{core::TimestampMs{time_ - 1}, core::Offset{offset_ - 1},
                                        static_cast<std::int32_t>(offset_ - 1 - base.value)});
        }
        OutFile(path(base, ".index")).write(offsetIndex);
        OutFile(path(base, ".timeindex")).write(timeIndex);
        workload_.logs.push_back(path(base, ".log"));
        workload_.bytes += pos;
        workload_.records = static_cast<std::uint64_t>(offset_ - shape_.firstOffset);
    }

    const Shape shape_;
    const std::uint64_t segmentBytes_;
    std::vector<test::ByteVector> batches_; // templates
    Workload workload_;
    std::int64_t offset_ = shape_.firstOffset;
    std::int64_t time_ = kFirstTimestamp + offset_; // of the next record
};

} // namespace

std::vector<Workload> writeWorkloads(const std::string& root, std::uint64_t bytes)
{
    static constexpr auto kShapes = std::to_array<Shape>({{"big", core::CodecId::None, 560},
                                                          {"small", core::CodecId::None, 1},
                                                          {"producer", core::CodecId::None, 6, true},
                                                          {"gzip", core::CodecId::Gzip, 560},
                                                          {"snappy", core::CodecId::Snappy, 560},
                                                          {"lz4", core::CodecId::Lz4, 560},
                                                          {"zstd", core::CodecId::Zstd, 560}});
    std::vector<Workload> out;
    for (std::size_t i = 0; i < kShapes.size(); ++i) {
        out.push_back(Writer(root, kShapes[i])
                          .write(i == 0   ? bytes / 2
                                 : i == 1 ? bytes / 4
                                 : i == 2 ? bytes / 8
                                          : bytes / 16));
    }
    return out;
}

Workload writeBatchesOf(int records, core::CodecId codec, const std::string& root, std::uint64_t bytes)
{
    const std::string name = fmt::format("{}.{}-per-batch", core::codecName(codec), records);
    return Writer(root, Shape{name.c_str(), codec, records}, bytes).write(bytes);
}

Workload writeSmallRecords(const std::string& root, const std::string& name, std::uint64_t records)
{
    constexpr int kPerBatch = 100;
    const Shape shape{.name = name.c_str(), .codec = core::CodecId::None, .recordsPerBatch = kPerBatch, .tiny = true};
    return Writer(root, shape).write((records + kPerBatch - 1) / kPerBatch * templates(shape).front().size());
}

Workload writeSegment(const std::string& root, const std::string& name, std::uint64_t bytes)
{
    return Writer(root, Shape{name.c_str(), core::CodecId::None, 6, true}, bytes).write(bytes);
}

Workload writeOrders(const std::string& root, std::uint64_t bytes)
{
    return Writer(root, kOrders, bytes).write(bytes);
}

Workload writeOldPartition(const std::string& root, const std::string& name, std::uint64_t segments,
                           std::uint64_t bytesEach)
{
    const Shape shape{.name = name.c_str(),
                      .codec = core::CodecId::None,
                      .recordsPerBatch = 40,
                      .producer = true,
                      .wholeOrders = true,
                      .firstOffset = kOldPartitionStart.value};
    return Writer(root, shape, bytesEach).writeSegments(segments);
}

Workload writeEvents(const std::string& root, std::uint64_t bytes)
{
    return Writer(root, kEvents, bytes).write(bytes);
}

std::vector<Workload> writeTopic(const std::string& root, bool wholeOrders, std::uint64_t partitions,
                                 std::uint64_t bytes)
{
    constexpr std::uint64_t kSegments = 4;
    Shape shape = wholeOrders ? kOrders : kEvents;
    const std::vector<test::ByteVector> batches = templates(shape);
    std::vector<Workload> topic;
    for (; shape.partition < partitions; ++shape.partition) {
        topic.push_back(Writer(root, shape, bytes / partitions / kSegments, batches).writeSegments(kSegments));
    }
    return topic;
}

std::uint64_t writeLargeBatches(const std::string& root, std::uint64_t partitions, bool hasOneValue)
{
    Shape shape{"large", core::CodecId::Zstd, 10'000};
    const test::ByteVector batch =
        hasOneValue ? test::encodeBatch({.codec = shape.codec,
                                         .records = {{"k", std::string(1'000'000, 'v'), kFirstTimestamp}}})
                    : templates(shape).front();
    for (; shape.partition < partitions; ++shape.partition) {
        Writer(root, shape, batch.size(), {batch}).writeSegments(1);
    }
    return partitions * batch.size();
}

Workload writeChangelog(const std::string& root, bool wholeOrders, std::uint64_t keys, std::uint64_t bytes)
{
    Shape shape = wholeOrders ? kOrders : kEvents;
    shape.keys = keys;
    return Writer(root, shape).write(bytes);
}

Workload writeSegments(const std::string& root, const std::string& name, std::uint64_t count, std::uint64_t bytesEach)
{
    return Writer(root, Shape{name.c_str(), core::CodecId::None, 6, true}, bytesEach).writeSegments(count);
}

double dailyLoad(std::int64_t timestamp)
{
    const double hour = 24 * static_cast<double>(timestamp % kMsInDay) / kMsInDay;
    const bool isRush = timestamp / kMsInDay % 5 == 2 && hour >= 18 && hour < 19.5;
    return isRush ? 1 : 0.3 + 0.2 * std::cos((hour - 15) / 12 * std::numbers::pi);
}

Workload writeDailyTraffic(const std::string& root, std::uint64_t segments, std::uint64_t bytesEach)
{
    const Shape shape{.name = "payments",
                      .codec = core::CodecId::None,
                      .recordsPerBatch = 60,
                      .producer = true,
                      .wholeOrders = true,
                      .firstOffset = kOldPartitionStart.value,
                      .followsDay = true};
    return Writer(root, shape, bytesEach).writeSegments(segments);
}

Workload writeLargeIndexes(const std::string& root, const std::string& name, std::uint64_t count,
                           std::uint64_t bytesEach)
{
    const Shape shape{
        .name = name.c_str(), .codec = core::CodecId::None, .recordsPerBatch = 1, .tiny = true, .indexInterval = 0};
    const std::uint64_t batches = bytesEach / (core::kOffsetEntryBytes + core::kTimeEntryBytes) + 2;
    return Writer(root, shape, batches * templates(shape).front().size()).writeSegments(count);
}

void writeProducers(const std::string& root, std::uint64_t producers)
{
    const Shape shape{"orders", core::CodecId::None, 1, true, true};
    Writer(root, shape).write(producers * templates(shape).front().size());
}

core::Offset writeLogDir(const std::string& root, std::uint64_t partitions)
{
    const Workload first = Writer(root, Shape{"orders", core::CodecId::None, 6, true}).write(std::uint64_t{16} << 10);
    constexpr std::string_view kTopicId = "version: 0\ntopic_id: 3kF0bWx1T9mZr2cVd8sHqA";
    OutFile(first.dir + "/" + core::kPartitionMetadataFile).write(std::as_bytes(std::span(kTopicId)));
    OutFile(first.dir + "/" + core::kLeaderEpochFile).write(core::writeLeaderEpochCheckpoint({{0, core::Offset{0}}}));
    for (std::uint64_t i = 1; i < partitions; ++i) {
        std::filesystem::copy(first.dir, fmt::format("{}/orders-{}", root, i));
    }
    constexpr std::string_view kMeta = "version=1\nnode.id=1\ncluster.id=MkU3OEVBNTcwNTJENDM2Qg\n";
    OutFile(root + "/" + core::kMetaPropertiesFile).write(std::as_bytes(std::span(kMeta)));
    const core::Offset end{static_cast<std::int64_t>(first.records)};
    std::vector<core::PartitionOffset> ends;
    for (std::uint64_t i = 0; i < partitions; ++i) {
        ends.push_back({"orders", static_cast<std::int32_t>(i), end});
    }
    for (const char* const file : {core::kRecoveryPointFile, core::kHighWatermarkFile}) {
        OutFile(root + "/" + file).write(core::writeOffsetCheckpoint(ends));
    }
    return end;
}

void writeTopics(const std::string& root, std::uint64_t topics, std::uint64_t partitionsInTopic)
{
    const core::Offset end = writeLogDir(root, topics * partitionsInTopic);
    std::vector<core::PartitionOffset> ends;
    for (std::uint64_t i = 0; i < topics * partitionsInTopic; ++i) {
        const std::uint64_t number = i / partitionsInTopic;
        const std::string topic = fmt::format("prod.team{}.topic-{}.v1", number % 20, number);
        const auto partition = static_cast<std::int32_t>(i % partitionsInTopic);
        const std::string dir = fmt::format("{}/{}-{}", root, topic, partition);
        std::filesystem::rename(fmt::format("{}/orders-{}", root, i), dir);

        const std::string topicId = fmt::format("version: 0\ntopic_id: T{:020}A", number);
        OutFile(dir + "/" + core::kPartitionMetadataFile).write(std::as_bytes(std::span(topicId)));
        ends.push_back({topic, partition, end});
    }
    for (const char* const file : {core::kRecoveryPointFile, core::kHighWatermarkFile}) {
        OutFile(root + "/" + file).write(core::writeOffsetCheckpoint(ends));
    }
}

void writeServerLog(const std::string& path, std::uint64_t bytes, std::uint64_t pairs, int frames)
{
    std::ofstream out(path);
    for (std::uint64_t i = 0, written = 0; written < bytes; ++i) {
        const std::string time =
            fmt::format("[2025-03-04 10:{:02}:{:02},{:03}]", i / 60'000 % 60, i / 1000 % 60, i % 1000);
        std::string text = fmt::format(
            "{0} INFO [LocalLog partition=orders-{1}, dir=/var/lib/kafka/data] Rolled new log segment at offset {2} in "
            "1 ms. (kafka.log.LocalLog)\n"
            "{0} INFO [GroupCoordinator 1]: Stabilized group billing generation {2} (__consumer_offsets-{1}) with 3 "
            "members (kafka.coordinator.group.GroupCoordinator)\n",
            time, i % 50, i);
        if (i % pairs == 0) {
            text += time + " ERROR [ReplicaManager broker=1] Error processing append operation on partition orders-1 "
                           "(kafka.server.ReplicaManager)\norg.apache.kafka.common.errors.NotEnoughReplicasException: "
                           "The size of the current ISR Set(1) is insufficient to satisfy the min.isr requirement of 2 "
                           "for partition orders-1\n";
            for (int frame = 0; frame < frames; ++frame) {
                text += "\tat kafka.server.ReplicaManager.appendToLocalLog(ReplicaManager.scala:1277)\n";
            }
        }
        out << text;
        written += text.size();
    }
}

void linkBrokers(const std::string& source, const std::string& cluster)
{
    namespace fs = std::filesystem;
    fs::create_directories(cluster);
    for (const char* const node : {"1", "2", "3"}) {
        const fs::path logDir = fs::path(cluster) / node;
        fs::copy(source, logDir, fs::copy_options::recursive | fs::copy_options::create_hard_links);
        fs::remove(logDir / "meta.properties");
        std::ofstream(logDir / "meta.properties") << "version=1\ncluster.id=MkU3OEVBNTcwNTJENDM2Qg\nnode.id=" << node;
        std::ofstream(logDir / ".kafka_cleanshutdown").flush();
    }
}

void corruptCopyOf(const std::string& log)
{
    namespace fs = std::filesystem;
    fs::copy(log, log + ".new");
    fs::rename(log + ".new", log);
    std::fstream(log, std::ios::in | std::ios::out | std::ios::binary)
            .seekp(static_cast<std::streamoff>(fs::file_size(log) / 2))
        << "corrupt!";
}

} // namespace bench
