// Finds keys that a default partitioner placed here when the topic had fewer partitions.
//
// Such a partitioner puts a key into partition hash(key) % count. A key that does not belong here by today's count has
// "moved". That is reported if one smaller count explains all keys up to the last moved one, and so many keys fit that
// chance is unlikely. The Java client and librdkafka use different hashes, so both are tried.

#include <algorithm>
#include <cmath>
#include <set>

#include "core/base/checksum.h"
#include "core/broker/cleanup/partitioner.h"
#include "core/diagnosis/topics/topic_context.h"

namespace core {

namespace {

constexpr std::size_t kMaxComparedKeys = 10'000;
constexpr std::size_t kMaxPartitions = 4096;
constexpr std::uint64_t kRecordsWithoutMove = 256; // the sample ends here if all keys are in place
constexpr double kMinEvidenceBits = 10;            // keys fit by chance once in about a thousand partitions

/// Follows one partitioner through the records of a partition.
struct KeyPlacement {
    std::uint32_t (*hash)(Bytes);
    std::uint32_t partition;
    std::uint32_t count;                        // of the topic's partitions today
    std::vector<std::uint32_t> candidates = {}; // smaller counts that explain every key so far
    std::uint32_t earlierCount = 0;             // the largest of them at the last moved key
    std::size_t earlierKeys = 0;                // the distinct keys up to the last moved one

    // Keys are kept as their hashes.
    std::set<std::uint32_t> keys = {};
    std::set<std::uint32_t> moved = {};
    std::set<std::uint32_t> laterKeys = {}; // since the last moved key
    Offset lastMoved = {};
    bool refuted = false; // no count explains some key, so the producers use another partitioner

    void add(const Record& record)
    {
        if (refuted || keys.size() == kMaxComparedKeys) {
            return;
        }
        const std::uint32_t value = hash(*record.key);
        if (const bool isNew = keys.insert(value).second; isNew) {
            std::erase_if(candidates, [&](std::uint32_t each) { return value % each != partition; });
        }
        if (value % count == partition) {
            laterKeys.insert(value);
        } else if (candidates.empty()) {
            refuted = true;
        } else {
            earlierCount = candidates.back();
            earlierKeys = keys.size();
            moved.insert(value);
            lastMoved = record.offset;
            laterKeys.clear();
        }
    }

    bool wantsMoreKeys() const { return !refuted && keys.size() < kMaxComparedKeys; }
    bool isInPlace() const { return !refuted && moved.empty(); }

    bool showsMove(bool countKnown) const
    {
        if (refuted || moved.empty()) {
            return false;
        }

        // A key falls into this one of n partitions by a chance of 1/n, so each that fits is log2(n) bits of evidence.
        const double bitsBefore = static_cast<double>(earlierKeys) * std::log2(earlierCount);
        const double bitsAfter = static_cast<double>(laterKeys.size()) * std::log2(count);

        // Each candidate was another chance to fit. A count that is only guessed needs later keys to confirm it.
        return bitsBefore + bitsAfter >= kMinEvidenceBits + std::log2(count - 1) && (countKnown || bitsAfter > 0);
    }
};

} // namespace

void checkMovedKeys(const TopicContext& topic)
{
    const bool isCountKnown = topic.replicas.metadataOf(topic.key.topic) != nullptr;
    const std::size_t count = topic.partitionCount();
    const auto partition = static_cast<std::uint32_t>(topic.key.partition);
    // The last partition did not exist under any smaller count.
    if (count > kMaxPartitions || std::size_t{partition} + 1 >= count) {
        return;
    }

    KeyPlacement java{.hash = javaKeyHash, .partition = partition, .count = static_cast<std::uint32_t>(count)};
    for (std::uint32_t each = partition + 1; each < count; ++each) {
        java.candidates.push_back(each);
    }
    KeyPlacement librdkafka = java;
    librdkafka.hash = crc32;

    std::uint64_t records = 0;
    const auto allInPlace = [&] { return java.isInPlace() || librdkafka.isInPlace(); };
    topic.sample([&](const BatchHeader&, const Record& record) {
        if (record.key) {
            java.add(record);
            librdkafka.add(record);
        }
        return (java.wantsMoreKeys() || librdkafka.wantsMoreKeys()) &&
               (++records < kRecordsWithoutMove || !allInPlace());
    });

    const KeyPlacement& found = java.showsMove(isCountKnown) ? java : librdkafka;
    if (!allInPlace() && found.showsMove(isCountKnown)) {
        FindingDraft finding = topic.draft("keys-moved", topic.policy.compacts ? Severity::Degraded : Severity::Info);
        finding.fact("earlierPartitions", found.earlierCount).fact("partitions", count);
        finding.fact("movedKeys", found.moved.size()).fact("keys", found.earlierKeys).fact("offset", found.lastMoved);
        topic.check.report(std::move(finding));
    }
}

} // namespace core
