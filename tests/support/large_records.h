#pragma once
// A partition whose sizes are known by arithmetic: many small JSON records, and one burst of large ones.

#include <fmt/format.h>

#include "tests/support/partition_builder.h"

namespace test {

/// 100 batches of 10 records, a second apart. Each record has a key of 5 bytes, a header of 4 and a value of 100. The
/// values of batch 50, at offsets 500 to 509, have 5,010 bytes more in the field "dump".
inline PartitionBuilder partitionWithLargeRecords(core::CodecId codec = core::CodecId::None)
{
    PartitionBuilder builder;
    SegmentBuilder& segment = builder.segment();
    for (int number = 0; number < 100; ++number) {
        BuiltBatch batch{.codec = codec};
        const std::string dump = number == 50 ? fmt::format(R"(,"dump":"{}")", std::string(5000, 'd')) : "";
        for (int record = 0; record < 10; ++record) {
            batch.records.push_back({.key = fmt::format("k\"{:03}", (number * 10 + record) % 200),
                                     .value = fmt::format(R"({{"note":"{}"{}}})", std::string(89, 'n'), dump),
                                     .timestamp = 1'700'000'000'000 + std::int64_t{number} * 1000,
                                     .headers = {{"id", "42"}}});
        }
        segment.batch(batch);
    }
    return builder;
}

} // namespace test
