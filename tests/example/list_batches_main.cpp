// Lists the batches of a partition with the engine alone: list_batches resources/demo/prices-0

#include <exception>
#include <iostream>

#include "core/engine.h"

namespace {

bool printBlock(const core::Segment& segment, const core::WalkBlock& block)
{
    for (const core::WalkedBatch& batch : block.batches) {
        const core::BatchHeader& header = batch.header;
        std::cout << "baseOffset: " << header.baseOffset.value << " lastOffset: " << header.lastOffset.value
                  << " position: " << header.pos.value << " size: " << header.size << " crc: " << header.crc
                  << " isvalid: " << std::boolalpha << batch.crcValid() << '\n';
    }
    for (const core::DamagedRange& range : block.damage) {
        std::cerr << segment.log.name << ": " << range.bytes << " corrupt bytes at " << range.from.value << '\n';
    }
    return true; // go on
}

core::Status listBatches(const std::string& path)
{
    const core::Result<core::Opened> opened = core::openPath(path);
    if (!opened) {
        return opened.error();
    }
    const core::Opened& input = opened.value();
    if (input.what != core::Opened::What::PartitionDir) {
        return core::Error{.detail = path + " is not a partition directory"};
    }

    const auto root = core::readRoot(*input.directory);
    if (!root) {
        return root.error();
    }
    const auto partition = core::glancePartition(input.directory, input.partitionDir, root.value());
    if (!partition) {
        return partition.error();
    }

    core::Status allRead = core::Done{};
    const auto endSegment = [&allRead](const core::Segment&, const core::Result<core::WalkSummary>& summary) {
        if (!summary) {
            allRead = summary.error();
        }
        return true; // the other segments may be readable
    };
    const core::Status walked =
        core::walkPartition(partition.value(), partition.value().segments, core::RunContext(), printBlock, endSegment);
    return walked ? allRead : walked;
}

} // namespace

int main(int argc, char** argv)
try {
    if (argc != 2) {
        std::cerr << "usage: list_batches PARTITION_DIR\n";
        return 2;
    }
    if (const core::Status status = listBatches(argv[1]); !status) {
        std::cerr << status.error().detail << '\n';
        return 1;
    }
    return 0;
} catch (const std::exception& error) { // such as std::bad_alloc
    std::cerr << error.what() << '\n';
    return 1;
}
