#pragma once
// What would make a partition smaller, and by how much.

#include <cstdint>
#include <string>
#include <vector>

#include "core/remedy/capacity/advice.h"
#include "core/remedy/size/size_profile.h"

namespace core {

struct CompactionForecast;

struct SizeMeasure {
    enum class Kind : std::uint8_t { Compression, Batching, Compaction, Field, ConnectSchema };

    Kind kind = Kind::Compression;
    Text title = {};
    std::uint64_t bytesBefore = 0;
    std::uint64_t bytesAfter = 0;
    std::vector<Text> explanation = {};
    std::string setting = {}; // "compression.type=zstd"; empty if no setting does it
    std::string codec = {};   // that the setting turns on

    std::uint64_t savedBytes() const { return bytesBefore - bytesAfter; }
};

/// At most three, the largest saving first. Each saves at least 5 %. `compaction` is null unless the topic is
/// compacted.
std::vector<SizeMeasure> sizeMeasures(const SizeProfile& profile, const TopicAdvice& advice,
                                      const CompactionForecast* compaction);

} // namespace core
