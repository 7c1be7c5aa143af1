// Why a compacted topic still has several records for a key, by the rules of LogCleanerManager.
//
// Either the cleaner is waiting: the dirty ratio is too low, the records are too young, or they are in the active
// segment. Or it is blocked: it is disabled, a segment is corrupt, a transaction is open, or its thread has stalled.
// Neither is reported unless a sample of the records has duplicate keys.

#include <algorithm>
#include <cmath>

#include "core/broker/cleanup/compaction.h"
#include "core/broker/cleanup/segment_roll.h"
#include "core/diagnosis/producers/open_transactions.h"
#include "core/diagnosis/topics/topic_context.h"
#include "core/records/statistics/distinct.h"
#include "core/storage/internal_topics/internal_topic.h"

namespace core {

namespace {

constexpr std::uint64_t kMinSuperseded = 10;
/// The cleaner counts as stalled if the broker has run this long after compaction became due.
constexpr std::int64_t kCleanerOverdueMs = 86'400'000;
constexpr std::int64_t kFirstCleaningOverdueMs = 3 * kCleanerOverdueMs;
// A working cleaner lets neither this many segments roll nor this many records pile up for each key.
constexpr std::int64_t kBacklogSegments = 20;
constexpr std::uint64_t kBacklogRecordsPerKey = 20;
/// Every compacted topic has a few old values that wait for the cleaner.
constexpr std::uint64_t kNoticeableRecordsPerKey = 5;
constexpr std::uint64_t kBacklogSampleBytes = std::uint64_t{4} << 20;

class CompactionCheck {
public:
    explicit CompactionCheck(const TopicContext& topic)
        : topic_(topic)
        , settings_(topic.check.settings())
        , active_(topic.partition.segments.back())
    {
    }

    void run(bool owned)
    {
        // Without the cleaner checkpoint, clean and dirty segments look alike.
        const RootState& root = *topic_.partition.root;
        if (root.cleanerPoints.fault || (!root.known && topic_.partition.segments.size() > 1)) {
            return;
        }

        measureSegments();
        const bool waits = explainWaiting();
        // `owned`: a known application keeps its state in the topic, and expects ordinary waiting for the cleaner.
        if ((waits && owned) || !hasDuplicates()) {
            return;
        }

        if (waits || explainBlocked()) {
            if (finding_.severity != Severity::Info) {
                finding_.variant(topic_.key.topic == kOffsetsTopic ? "offsets-grow" : "grows");
            }
            finding_.harmless = waits && recordsPerKey_ < kNoticeableRecordsPerKey && !deletesOften_;
            topic_.check.report(std::move(finding_));
        }
    }

private:
    /// Samples the whole log if it is small, or else its dirty part. Also adds the counts to the finding.
    bool hasDuplicates()
    {
        DistinctCounter keys;
        std::uint64_t records = 0;
        std::uint64_t tombstones = 0;
        const std::uint64_t bytes =
            std::max(topic_.sampleBytes, rolledSinceDue() >= kBacklogSegments ? kBacklogSampleBytes : 0);
        const Offset from = topic_.partition.logBytes() <= bytes ? topic_.start : range_.firstDirty;
        readRecordRange(topic_.partition, {from, bytes}, topic_.run,
                        [&](const BatchHeader& batch, const Record& record) {
                            if (record.key && !batch.isControl()) {
                                keys.add(hashOf(*record.key));
                                ++records;
                                tombstones += record.value ? 0U : 1U;
                            }
                            return true;
                        });

        recordsPerKey_ = records / std::max<std::uint64_t>(keys.count(), 1);
        deletesOften_ = 3 * tombstones > records && !internalTopicOf(topic_.key.topic);
        finding_.fact("records", records).fact("keys", keys.count());

        // Some duplicates are normal between two runs of the cleaner.
        const std::uint64_t normalDuplicates = wasCleaned() ? records / 3 : records / 10;
        return records >= keys.count() + std::max(kMinSuperseded, normalDuplicates);
    }

    void measureSegments()
    {
        // File times change with a copy; the last record shows how long the broker certainly ran.
        ranUntil_ = std::min(topic_.lastRecordTime().value_or(TimestampMs{0}), {topic_.check.wallClockMs()});
        range_ = cleanableRange(topic_.partition, cleaner_, topic_.end, {},
                                std::max(ranUntil_, topic_.check.brokerRanUntil()));
    }

    /// The number of segments that have rolled since the dirty ratio passed its minimum.
    std::int64_t rolledSinceDue() const
    {
        return std::ranges::count_if(topic_.partition.segments, [this](const Segment& segment) {
            return range_.dueFrom && segment.base > *range_.dueFrom && segment.base <= range_.firstUncleanable;
        });
    }

    bool wasCleaned() const { return range_.cleanBytes > 0 && range_.firstDirty > topic_.start; }

    bool exceedsMaxLag() const
    {
        return cleaner_.maxLagMs &&
               ranUntil_ - timestampAt(topic_.partition, range_.firstDirty, topic_.run).value_or(ranUntil_) >
                   *cleaner_.maxLagMs;
    }

    /// Returns whether the cleaner has no reason to pick this log yet.
    bool explainWaiting()
    {
        // `dueFrom` is the roll that took the dirty ratio over its minimum. max.compaction.lag.ms overrides the ratio.
        if (!cleaner_.enabled || range_.dueFrom || (range_.dirtyBytes > 0 && exceedsMaxLag())) {
            return false;
        }
        if (range_.dirtyBytes > 0) {
            finding_.variant("ratio").fact("dirtyPercent", static_cast<int>(range_.dirtyRatio() * 100));
            finding_.fact("minPercent", std::lround(cleaner_.minDirtyRatio * 100));
        } else if (range_.tooYoungUntil) {
            finding_.variant("lag").fact("minLag", cleaner_.minLagMs).fact("cleanableAt", *range_.tooYoungUntil);
        } else { // the uncompacted records are in the active segment
            const TimestampMs first = glanceSegment(topic_.partition, active_).firstTimestamp.value_or(TimestampMs{-1});
            const TimestampMs rollsAt = first + segmentMsOf(settings_);
            if (first.value >= 0 && rollsAt > first) {
                finding_.variant(isSegmentMsAssumed(settings_) ? "rolls-by-default" : "rolls");
                finding_.fact("rollsAt", rollsAt).fact("segmentBytes", settings_.segmentBytes);
            }
        }
        return true;
    }

    /// Returns false if the cleaner may simply not have got to it yet.
    bool explainBlocked()
    {
        if (!cleaner_.enabled) {
            finding_.variant("disabled").severity = Severity::Degraded;
            return true;
        }

        // The cleaner fails on a corrupt segment, and stops at the last stable offset.
        const OpenTransactions open = findOpenTransactions(topic_.partition, topic_.run.withoutProgress());
        if (open.firstCorrupt && *open.firstCorrupt < active_.base) {
            finding_.variant("corrupt").fact("segment", *open.firstCorrupt);
            return true;
        }
        // The oldest open transaction is the first. It blocks only if it keeps the log from becoming due.
        if (!open.list.empty() &&
            open.list.front().producer.currentTxnFirstOffset < range_.dueFrom.value_or(active_.base)) {
            const ProducerEntry& producer = open.list.front().producer;
            finding_.variant("transaction").fact("producerId", producer.producerId);
            finding_.fact("offset", producer.currentTxnFirstOffset);
            return true;
        }

        // Two signs show a stalled cleaner: a backlog of segments, or compaction that has been due for long.
        const bool offsets = topic_.key.topic == kOffsetsTopic;
        if (rolledSinceDue() >= kBacklogSegments && recordsPerKey_ >= kBacklogRecordsPerKey &&
            (offsets || wasCleaned())) {
            finding_.variant("stalled").variant("backlog").fact("offset", range_.firstDirty);
            finding_.fact("segments", rolledSinceDue()).severity = Severity::Degraded;
            return true;
        }

        const std::optional<TimestampMs> due =
            timestampAt(topic_.partition, range_.dueFrom.value_or(active_.base), topic_.run);
        // A log that was never cleaned may just have been loaded with old records.
        const std::int64_t overdueMs = wasCleaned() ? kCleanerOverdueMs : kFirstCleaningOverdueMs;
        // The wait starts after min.compaction.lag.ms. A policy that is not `known` is only inferred from the cleaner
        // checkpoint, which is too little to call the cleaner stalled.
        if (!due || !topic_.policy.known || ranUntil_ - (*due + overdueMs) < cleaner_.minLagMs) {
            return false;
        }
        finding_.variant("stalled").fact("offset", range_.firstDirty).fact("cleanableAt", *due + cleaner_.minLagMs);
        finding_.severity = wasCleaned() ? Severity::Degraded : Severity::Info;
        return true;
    }

    const TopicContext& topic_;
    const Settings& settings_;
    const Segment& active_;
    FindingDraft finding_ = topic_.draft("compaction-pending", Severity::Info);
    CleanerSettings cleaner_ = cleanerSettingsOf(settings_);
    CleanableRange range_;
    TimestampMs ranUntil_; // the broker certainly ran until then
    std::uint64_t recordsPerKey_ = 0;
    bool deletesOften_ = false; // more than a third of the records of a user's topic are tombstones
};

} // namespace

void checkCompaction(const TopicContext& topic, bool owned)
{
    if (topic.policy.compacts) {
        CompactionCheck(topic).run(owned);
    }
}

} // namespace core
