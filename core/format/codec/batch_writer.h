#pragma once
// Encodes a record batch of magic 2 like Kafka's MemoryRecordsBuilder.

#include <vector>

#include "core/format/record.h"

namespace core {

inline constexpr std::int16_t kCodecAttribute = 0x07;
inline constexpr std::int16_t kAppendTimeAttribute = 0x08;
inline constexpr std::int16_t kTransactionalAttribute = 0x10;
inline constexpr std::int16_t kControlAttribute = 0x20;
inline constexpr std::int16_t kDeleteHorizonAttribute = 0x40;

class BatchWriter {
public:
    /// Offsets, attributes, leader epoch and producer fields come from `header`. So do baseTimestamp with a delete
    /// horizon, and maxTimestamp with LogAppendTime or without records.
    explicit BatchWriter(const BatchHeader& header)
        : header_(header)
    {
    }

    void add(const Record& record);
    /// Without records, this is the bare header that compaction leaves.
    std::vector<std::byte> finish() const;

private:
    BatchHeader header_;
    std::int32_t count_ = 0;
    std::vector<std::byte> records_;
    std::vector<std::byte> body_;
};

} // namespace core
