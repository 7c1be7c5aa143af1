#include "tests/bench/damaged_brokers.h"

#include <algorithm>
#include <fstream>
#include <functional>

#include "core/io/disk_file.h"
#include "tests/bench/reading.h"
#include "tests/support/partition_builder.h"

namespace bench {
namespace {

constexpr std::int64_t kRecordsInDamagedBatch = 10;
constexpr std::size_t kInValueOfRecord = 300; // from the beginning of a batch

test::BuiltBatch batchWithOneKey()
{
    test::BuiltBatch batch;
    batch.records.assign(kRecordsInDamagedBatch, {"k", std::string(40, 'v'), 1'700'000'000'000});
    return batch;
}

/// `damage` gets the position of every fourth batch, and the size of a batch.
void writeDamagedSegment(const std::string& logDir, std::uint64_t count,
                         const std::function<void(test::ByteVector&, std::size_t, std::size_t)>& damage)
{
    test::PartitionBuilder builder("orders");
    test::SegmentBuilder& segment = builder.segment();
    for (std::uint64_t i = 0; i < 4 * count; ++i) {
        segment.batch(batchWithOneKey());
    }
    builder.segment().batch(batchWithOneKey());

    test::FileMap files = builder.files();
    test::ByteVector& log = files.at(builder.path(0, ".log"));
    const std::size_t batchBytes = log.size() / std::max<std::uint64_t>(4 * count, 1);
    for (std::size_t pos = batchBytes; pos < log.size(); pos += 4 * batchBytes) {
        damage(log, pos, batchBytes);
    }
    test::writeFiles(logDir, files);
}

/// `count` segments of two batches, with `gap` offsets after each, and an active one.
test::FileMap filesOfSmallSegments(std::uint64_t count, std::int64_t gap)
{
    test::PartitionBuilder builder("orders");
    for (std::uint64_t i = 0; i <= count; ++i) {
        builder.segment(static_cast<std::int64_t>(i) * (2 * kRecordsInDamagedBatch + gap))
            .batch(batchWithOneKey())
            .batch(batchWithOneKey());
    }
    return builder.files();
}

} // namespace

void writeZeroedPlaces(const std::string& logDir, std::uint64_t count)
{
    writeDamagedSegment(logDir, count, [](test::ByteVector& log, std::size_t pos, std::size_t batchBytes) {
        std::fill_n(&log.at(pos + batchBytes - 100), 200, std::byte{0});
    });
}

void writeFlippedBatches(const std::string& logDir, std::uint64_t count)
{
    writeDamagedSegment(logDir, count, [](test::ByteVector& log, std::size_t pos, std::size_t /*batchBytes*/) {
        log.at(pos + kInValueOfRecord) ^= std::byte{4};
    });
}

void writeGaps(const std::string& logDir, std::uint64_t count)
{
    test::writeFiles(logDir, filesOfSmallSegments(count, /*gap=*/2 * kRecordsInDamagedBatch));
}

void writeCorruptSegments(const std::string& logDir, std::uint64_t count)
{
    test::FileMap files = filesOfSmallSegments(count, /*gap=*/0);
    for (auto& [path, bytes] : files) {
        if (path.ends_with(".log")) {
            std::fill_n(&bytes.at(kInValueOfRecord), 8, std::byte{'#'});
        }
    }
    test::writeFiles(logDir, files);
}

void writeCorrectableSegment(const std::string& logDir, std::uint64_t bytes, std::uint64_t count)
{
    constexpr std::uint64_t kInBaseOffset = 4;
    const std::string path = writeSegment(logDir, "orders", bytes).logs.front();
    const core::FileContent log = value(core::openDiskFile(path));
    std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
    for (std::uint64_t i = 1; i <= count; ++i) {
        const std::uint64_t batch = core::findNextBatch(log, log.size() / (count + 1) * i, {});
        const std::uint64_t pos = batch + (i % 2 == 0 ? kInBaseOffset : kInValueOfRecord);
        file.seekp(static_cast<std::streamoff>(pos)).put(static_cast<char>(log.bytes()[pos] ^ std::byte{1}));
    }
}

} // namespace bench
