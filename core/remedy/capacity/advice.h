#pragma once
// Settings that would suit a topic better, each with its expected effect.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/remedy/capacity/batch_sample.h"
#include "core/remedy/capacity/storage.h"

namespace core {

/// A smaller saving is not worth a change.
inline constexpr std::int64_t kWorthwhileBytes = 1 << 20;

struct SettingAdvice {
    const char* kind = ""; // segment, index, batching, compression or skew
    const char* setting = "";
    std::string value = {};
    const char* scope = "topic"; // or producer
    const char* measure = "";    // what `before` and `after` are
    std::int64_t before = 0;
    std::int64_t after = 0;
    Text effect = {};
    bool minor = false; // it is not worth a change, so only JSON lists it
};

struct TopicAdvice {
    std::string topic = {};
    std::int64_t logBytes = 0;
    std::optional<std::int64_t> bytesPerDay = {}; // the write rate of the largest partition, by record timestamps
    BatchSample sample = {};
    std::size_t codecs = 0; // how many of kSampledCodecs the message format and the Kafka version allow
    std::vector<SettingAdvice> advice = {};
    std::vector<Text> notes = {}; // what could not be judged
    std::optional<Error> error = {};

    /// Scales a size of the sample to the whole topic.
    std::int64_t projected(std::int64_t sampleBytes) const;
};

/// Advises on every topic except Kafka's internal ones.
Result<std::vector<TopicAdvice>> adviseTopics(const Storage& storage, const RunContext& context);

/// Advises as if the partition were its whole topic. About `sampleBytes` of it are read. An internal topic gets no
/// advice.
TopicAdvice advisePartition(const PartitionDir& partition, const Settings& settings, std::uint64_t sampleBytes,
                            const RunContext& context);

/// The worthwhile advice of one kind ("segment" or "index") for a partition, as sentences. Reads a few batches.
std::vector<Text> partitionAdviceSentences(const PartitionDir& partition, const Settings& settings,
                                           std::string_view kind, const RunContext& context);

} // namespace core
