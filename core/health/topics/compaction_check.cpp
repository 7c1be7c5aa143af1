// Why a compacted topic still has several records for a key, by the rules of LogCleanerManager.

#include <algorithm>
#include <charconv>
#include <cmath>

#include "core/health/producers/open_transactions.h"
#include "core/health/topics/topic_context.h"
#include "core/insight/distinct.h"
#include "core/insight/given_setting.h"
#include "core/insight/segment_roll.h"

namespace core {

namespace {

constexpr std::uint64_t kMinSuperseded = 10;
constexpr std::int64_t kCleanerOverdueMs = 86'400'000;
constexpr std::int64_t kFirstCleaningOverdueMs = 3 * kCleanerOverdueMs;

double minDirtyRatio(const Settings& settings)
{
    double ratio = 0.5;
    for (const char* const name : {"log.cleaner.min.cleanable.ratio", "min.cleanable.dirty.ratio"}) {
        if (const auto given = settings.given.find(name); given != settings.given.end()) {
            std::from_chars(given->second.data(), given->second.data() + given->second.size(), ratio);
        }
    }
    return ratio >= 0 && ratio <= 1 ? ratio : 0.5;
}

class CompactionCheck {
public:
    explicit CompactionCheck(const TopicContext& topic)
        : topic_(topic)
        , settings_(topic.check.settings())
        , active_(topic.partition.segments.back())
        , firstDirty_(topic.partition.cleanerPoint.value_or(topic.start))
    {
        if (firstDirty_ < topic.start || (topic.end && firstDirty_ > *topic.end)) {
            firstDirty_ = topic.start; // the cleaner resets an invalid checkpoint
        }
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
        if ((waits && owned) || !hasDuplicates()) {
            return;
        }
        if (waits || explainBlocked()) {
            topic_.check.report(std::move(finding_));
        }
    }

private:
    bool hasDuplicates()
    {
        DistinctCounter keys;
        std::uint64_t records = 0;
        const bool fits = topic_.partition.logBytes() <= topic_.sampleBytes;
        topic_.sample(fits ? topic_.start : firstDirty_, [&](const BatchHeader&, const Record& record) {
            if (record.key) {
                keys.add(hashOf(*record.key));
                ++records;
            }
            return true;
        });
        finding_.fact("records", records).fact("keys", keys.count());
        // Some duplicates are normal between two runs of the cleaner.
        return records >= keys.count() + std::max(kMinSuperseded, records / (cleanBytes_ > 0 ? 3 : 10));
    }

    void measureSegments()
    {
        // File times change with a copy; the last record shows how long the broker certainly ran.
        ranUntil_ = std::min(topic_.lastRecordTime().value_or(TimestampMs{0}), {topic_.check.wallClockMs()});
        for (const Segment& segment : topic_.partition.segments) {
            if (segment.isActive()) {
                break;
            }
            if (*segment.nextBase <= firstDirty_) {
                cleanBytes_ += segment.log.size;
                continue;
            }
            if (minLagMs_ > 0) {
                const TimestampMs newest =
                    glanceSegment(topic_.partition, segment).lastTimestamp.value_or(TimestampMs{segment.log.mtimeMs});
                if (std::max(ranUntil_, topic_.check.brokerRanUntil()) - newest < minLagMs_) {
                    tooYoungUntil_ = newest + minLagMs_;
                    break;
                }
            }
            dirtyBytes_ += segment.log.size;
            if (!dueFrom_ && dirtyRatio() > minDirtyRatio(settings_)) {
                dueFrom_ = segment.nextBase;
            }
        }
    }

    double dirtyRatio() const
    {
        return static_cast<double>(dirtyBytes_) / std::max(1.0, static_cast<double>(cleanBytes_ + dirtyBytes_));
    }

    bool exceedsMaxLag() const
    {
        const auto maxLagMs = givenNumber(settings_, {"max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms"});
        return maxLagMs &&
               ranUntil_ - timestampAt(topic_.partition, firstDirty_, topic_.run).value_or(ranUntil_) > *maxLagMs;
    }

    bool isDisabled() const
    {
        return (settings_.isGiven("log.cleaner.enable") && settings_.given.at("log.cleaner.enable") == "false") ||
               givenNumber(settings_, {"log.cleaner.threads"}) == 0;
    }

    /// Returns whether the cleaner has no reason to pick this log yet.
    bool explainWaiting()
    {
        if (isDisabled() || dueFrom_ || (dirtyBytes_ > 0 && exceedsMaxLag())) {
            return false;
        }
        if (dirtyBytes_ > 0) {
            finding_.variant("ratio").fact("dirtyPercent", static_cast<int>(dirtyRatio() * 100));
            finding_.fact("minPercent", std::lround(minDirtyRatio(settings_) * 100));
        } else if (tooYoungUntil_) {
            finding_.variant("lag").fact("minLag", minLagMs_).fact("cleanableAt", *tooYoungUntil_);
        } else {
            const TimestampMs first = glanceSegment(topic_.partition, active_).firstTimestamp.value_or(TimestampMs{-1});
            const TimestampMs rollsAt = first + segmentMsOf(settings_);
            if (first.value >= 0 && rollsAt > first) {
                finding_.variant("rolls").fact("rollsAt", rollsAt).fact("segmentBytes", settings_.segmentBytes);
            }
        }
        return true;
    }

    /// Returns false if the cleaner may simply not have got to it yet.
    bool explainBlocked()
    {
        if (isDisabled()) {
            finding_.variant("disabled").severity = Severity::Degraded;
            return true;
        }
        const OpenTransactions open =
            findOpenTransactions(topic_.partition, {.stop = topic_.run.stop, .threads = topic_.run.threads});
        if (open.firstCorrupt && *open.firstCorrupt < active_.base) {
            finding_.variant("corrupt").fact("segment", *open.firstCorrupt);
            return true;
        }
        if (!open.list.empty() && open.list.front().producer.currentTxnFirstOffset < dueFrom_.value_or(active_.base)) {
            const ProducerEntry& producer = open.list.front().producer;
            finding_.variant("transaction").fact("producerId", producer.producerId);
            finding_.fact("offset", producer.currentTxnFirstOffset);
            return true;
        }
        const std::optional<TimestampMs> due =
            timestampAt(topic_.partition, dueFrom_.value_or(active_.base), topic_.run);
        // A log that was never cleaned may just have been loaded with old records.
        const std::int64_t overdueMs = cleanBytes_ > 0 ? kCleanerOverdueMs : kFirstCleaningOverdueMs;
        if (!due || !topic_.policy.known || ranUntil_ - (*due + overdueMs) < minLagMs_) {
            return false;
        }
        finding_.variant("stalled").fact("offset", firstDirty_).fact("cleanableAt", *due + minLagMs_);
        finding_.severity = cleanBytes_ > 0 ? Severity::Degraded : Severity::Info;
        return true;
    }

    const TopicContext& topic_;
    const Settings& settings_;
    const Segment& active_;
    Offset firstDirty_;
    FindingDraft finding_ = topic_.draft("compaction-pending", Severity::Info);
    std::int64_t minLagMs_ =
        givenNumber(settings_, {"min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms"}).value_or(0);
    TimestampMs ranUntil_;
    std::uint64_t cleanBytes_ = 0;
    std::uint64_t dirtyBytes_ = 0;
    std::optional<Offset> dueFrom_; // the roll that took the dirty ratio over its minimum
    std::optional<TimestampMs> tooYoungUntil_;
};

} // namespace

void checkCompaction(const TopicContext& topic, bool owned)
{
    if (topic.policy.compacts) {
        CompactionCheck(topic).run(owned);
    }
}

} // namespace core
