#include "tests/bench/production_broker.h"

#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <set>

#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/format/producer_snapshot.h"
#include "core/format/text_files.h"
#include "tests/bench/reading.h"

namespace bench {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kPageBytes = 4096;

void writeBytes(const fs::path& path, const std::vector<std::byte>& bytes, std::ios::openmode mode = std::ios::trunc)
{
    std::ofstream file(path, std::ios::binary | mode);
    for (const std::byte each : bytes) {
        file.put(static_cast<char>(each));
    }
}

/// A broker writes one when it rolls a segment and when it stops. Without them, a startup would read the whole log.
void writeSnapshots(const std::string& partitionDir)
{
    Workload workload;
    workload.dir = partitionDir;
    const core::PartitionDir partition = opened(workload);
    for (const core::Segment& segment : partition.segments) {
        const core::BatchHeader last = headersOf(value(core::openFile(partition, segment.log.name))).back();
        const core::ProducerEntry producer{.producerId = last.producerId,
                                           .producerEpoch = last.producerEpoch,
                                           .lastSequence = last.baseSequence + last.lastOffsetDelta,
                                           .lastOffset = last.lastOffset,
                                           .offsetDelta = last.lastOffsetDelta,
                                           .timestamp = last.maxTimestamp};
        writeBytes(fs::path(partitionDir) / core::segmentFileName(last.lastOffset + 1, ".snapshot"),
                   core::writeProducerSnapshot({producer}));
    }
}

std::set<fs::path> logsIn(const fs::path& partitionDir)
{
    std::set<fs::path> logs;
    for (const fs::directory_entry& file : fs::directory_iterator(partitionDir)) {
        if (file.path().extension() == ".log") {
            logs.insert(file.path());
        }
    }
    return logs;
}

std::fstream openedAtMiddlePage(const fs::path& path)
{
    std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(static_cast<std::streamoff>(fs::file_size(path) / 2 / kPageBytes * kPageBytes));
    return file;
}

/// The power failed while the next batch was being written.
void appendIncompleteBatch(const fs::path& log)
{
    Workload workload;
    workload.dir = log.parent_path();
    const core::FileContent content = value(core::openFile(opened(workload), log.filename()));
    const core::Bytes model = content.bytes(0, kPageBytes);

    std::vector<std::byte> beginning(model.begin(), model.end());
    core::storeBe<std::int64_t>(beginning.data(), headersOf(content).back().lastOffset.value + 1);
    writeBytes(log, beginning, std::ios::app);
}

} // namespace

std::uint64_t writeProductionBroker(const std::string& logDir, const ProductionShape& shape)
{
    const fs::path root = logDir;
    std::vector<core::PartitionOffset> ends;
    const core::Offset smallEnd = writeLogDir(logDir, shape.smallPartitions);
    for (std::uint64_t i = 0; i < shape.smallPartitions; ++i) {
        ends.push_back({"orders", static_cast<std::int32_t>(i), smallEnd});
        writeSnapshots(fmt::format("{}/orders-{}", logDir, i));
    }

    std::uint64_t bytes = 0;
    for (std::uint64_t i = 0; i <= shape.largePartitions; ++i) {
        const bool isFaulty = i == shape.largePartitions;
        const std::string topic = isFaulty ? "visits" : fmt::format("payments{}", i);
        const Workload log = writeOldPartition(logDir, topic, isFaulty ? 2 : 6, shape.segmentBytes);
        const fs::path dir = log.dir;
        std::ofstream(dir / core::kPartitionMetadataFile) << fmt::format("version: 0\ntopic_id: T{:020}A", i);
        writeBytes(dir / core::kLeaderEpochFile, core::writeLeaderEpochCheckpoint({{0, kOldPartitionStart}}));
        writeSnapshots(log.dir);
        ends.push_back({topic, 0, kOldPartitionStart + static_cast<std::int64_t>(log.records)});
        bytes += log.bytes;
    }

    // In ZooKeeper mode, a broker is whole without a metadata log.
    std::ofstream(root / core::kMetaPropertiesFile) << "version=0\nbroker.id=1\ncluster.id=MkU3OEVBNTcwNTJENDM2Qg\n";
    for (const char* const file : {core::kRecoveryPointFile, core::kHighWatermarkFile}) {
        writeBytes(root / file, core::writeOffsetCheckpoint(ends));
    }
    writeBytes(root / core::kCleanShutdownFile, {});
    return bytes;
}

void copyWithFault(const std::string& logDir, const std::string& copy, Fault fault)
{
    fs::create_directories(copy);
    for (const fs::directory_entry& entry : fs::directory_iterator(logDir)) {
        const bool mayChange = !entry.is_directory() || entry.path().filename() == kFaultyPartition;
        const fs::copy_options how = mayChange ? fs::copy_options::none : fs::copy_options::create_hard_links;
        fs::copy(entry.path(), copy / entry.path().filename(), how | fs::copy_options::recursive);
    }

    const std::set<fs::path> logs = logsIn(fs::path(copy) / kFaultyPartition);
    const fs::path& closed = *logs.begin();
    const fs::path& active = *logs.rbegin();
    switch (fault) {
    case Fault::None:
        break;
    case Fault::CorruptIndex: {
        const fs::path index = fs::path(closed).replace_extension(".index");
        const std::string noise(fs::file_size(index), '\x5a');
        std::ofstream(index, std::ios::binary) << noise;
        break;
    }
    case Fault::ZeroedPage:
        openedAtMiddlePage(closed) << std::string(kPageBytes, '\0');
        break;
    case Fault::FlippedBit: {
        std::fstream log = openedAtMiddlePage(closed);
        const auto flipped = static_cast<char>(static_cast<unsigned>(log.get()) ^ 1U);
        log.seekp(-1, std::ios::cur).put(flipped);
        break;
    }
    case Fault::TornTail:
        appendIncompleteBatch(active);
        fs::remove(fs::path(copy) / core::kCleanShutdownFile);
        break;
    }
}

} // namespace bench
