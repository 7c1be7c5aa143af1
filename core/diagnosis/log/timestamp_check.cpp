// Which segments time retention deletes, and which it cannot (health checks 5, retention 3). Judged at the end, when
// the reference time is known; one place a segment is kept until then.

#include <algorithm>
#include <limits>
#include <tuple>

#include "core/broker/cleanup/retention.h"
#include "core/case/commands/command_fact.h"
#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/check_support/batch_places.h"
#include "core/diagnosis/log/log_checks.h"
#include "core/diagnosis/log/segment_age.h"

namespace core {

namespace {

constexpr std::int64_t kFutureSlack = 86'400'000; // a day
constexpr std::int64_t kClockSlack = 60'000;      // by which the clocks of a producer and a broker may differ
constexpr std::int64_t kLastYear = 9999;          // later ones are told as a year, not as a date

class TimestampCheck : public BatchCheck<TimestampCheck> {
public:
    explicit TimestampCheck(CheckContext& context)
        : context_(context)
    {
    }

    void startSegment(const Segment& segment) override
    {
        at_ = {};
        at_.segment = &segment;
    }

    void plainRun(const PlainRun& plain) override
    {
        batch(*plain.newest, true);
        batch(*plain.oldest, true);
    }

    void batch(const WalkedBatch& batch, bool /*inSequence*/)
    {
        if (!batch.crcValid()) {
            return;
        }
        at_.empty = false;
        const TimestampMs largest = batch.header.maxTimestamp;
        if (largest >= TimestampMs{0} && (at_.oldest < TimestampMs{0} || largest < at_.oldest)) {
            at_.oldest = largest;
        }
        if (batch.header.maxTimestamp > at_.largest) {
            at_.largest = batch.header.maxTimestamp;
            at_.pos = batch.header.pos;
        }
    }

    void endSegment(const WalkSummary& /*summary*/) override { ages_.push_back(at_); }
    void endPartition() override;

private:
    struct Group { // segments of one finding
        const SegmentAge* first = nullptr;
        std::int64_t count = 0;
        void add(const SegmentAge& age)
        {
            first = count == 0 ? &age : first;
            ++count;
        }
    };

    bool isFuture(const SegmentAge& age) const;
    bool holdsBackExpired(const SegmentAge& age) const;
    bool isExpired(TimestampMs time) const;
    TimestampMs deletableFrom(TimestampMs time) const; // the end of time where it lies behind that
    FindingDraft draft(const char* id, Severity severity, const SegmentAge& age, std::int64_t count);
    void addDeciding(FindingDraft& finding, const SegmentAge& age);
    void markExpired(FindingDraft& finding) const;
    void addDeletion(FindingDraft& finding) const;
    void reportFuture(const SegmentAge& age);
    void reportPast(const Group& group, bool seconds);
    void reportWaiting(const Group& group, const SegmentAge& blocks);
    void reportKept(const SegmentAge& age);
    void reportMissing(const Group& group, bool expired);

    CheckContext& context_;
    SegmentAge at_;
    std::vector<SegmentAge> ages_;
    bool hasTriedDeletion_ = false; // one request covers the partition, and goes with its first finding
};

bool TimestampCheck::isFuture(const SegmentAge& age) const
{
    if (context_.now() < TimestampMs{0}) { // nothing tells the time: only what no clock can show
        return likelyUnit(age.largest) == TimeUnit::Micros || likelyUnit(age.largest) == TimeUnit::Nanos;
    }
    const std::int64_t aheadMs = age.largest.value - context_.now().value;
    return aheadMs > kFutureSlack || (aheadMs > kClockSlack && holdsBackExpired(age));
}

/// With a short retention time, even some minutes keep records that should be gone.
bool TimestampCheck::holdsBackExpired(const SegmentAge& age) const
{
    const auto hasExpiredRecords = [this](const SegmentAge& each) {
        return each.oldest >= TimestampMs{0} && isExpired(each.oldest);
    };
    const bool isFarAhead = age.largest.value - context_.now().value > context_.settings().retentionMs;
    return context_.timeRetentionApplies() && context_.isRetentionGiven() &&
           ((isFarAhead && hasExpiredRecords(age)) || (&age != &ages_.back() && hasExpiredRecords(*(&age + 1))));
}

TimestampMs TimestampCheck::deletableFrom(TimestampMs time) const
{
    const std::int64_t most = std::numeric_limits<std::int64_t>::max() - context_.settings().retentionMs;
    return {std::min(time.value, most) + context_.settings().retentionMs};
}

bool TimestampCheck::isExpired(TimestampMs time) const
{
    return context_.now().value - time.value > context_.settings().retentionMs;
}

FindingDraft TimestampCheck::draft(const char* id, Severity severity, const SegmentAge& age, std::int64_t count)
{
    FindingDraft finding = context_.draft(id, severity, *age.segment);
    finding.count = static_cast<std::uint64_t>(count);
    finding.fact("retention", context_.settings().retentionMs);
    return finding;
}

void TimestampCheck::addDeciding(FindingDraft& finding, const SegmentAge& age)
{
    const DecidingRecord deciding = decidingRecord(context_, age);
    const BatchHeader& header = deciding.header;
    finding.places = {{static_cast<std::uint64_t>(age.pos.value), header.size, header.baseOffset}};
    finding.fact("maxTimestamp", age.largest)
        .fact("maxTimestampValue", age.largest)
        .fact("offset", deciding.record)
        .fact("batchPosition", age.pos);
    if (header.producerId >= 0) {
        finding.fact("producerId", header.producerId);
    }
    if (context_.settings().retentionMs >= 0) {
        finding.fact("deletableFrom", deletableFrom(age.largest));
    }
    finding.fact("now", context_.now());
}

bool surelyDeletes(const CleanupPolicy& policy)
{
    return policy.deletes && (policy.known || policy.byOwner);
}

void TimestampCheck::markExpired(FindingDraft& finding) const
{
    if (finding.severity == Severity::Loss) {
        finding.variant("loss");
    }
    finding.variant(!context_.isRetentionGiven()                 ? "expired-by-default"
                    : surelyDeletes(context_.gapCauses().policy) ? "expired"
                                                                 : "expired-unless-compacted");
}

/// Adds the request that frees the space behind the future timestamps, if there is one that retention shows to work.
void TimestampCheck::addDeletion(FindingDraft& finding) const
{
    const PartitionDir& partition = context_.partition();
    if (context_.now() < TimestampMs{0} || isTiered(context_.settings())) {
        return;
    }
    // The forecast depends on the Kafka version, which a recorded walk must know.
    std::ignore = context_.release();
    const ActiveSegmentEnd active{.maxTimestamp = ages_.back().largest};
    const Result<RetentionForecast> forecast =
        retentionForecast(partition, context_.settings(), context_.now(), {}, nullptr, &active);
    const std::optional<TriedDeletion> tried =
        forecast ? tryDeletingFutureSegments(partition, context_.settings(), forecast.value()) : std::nullopt;
    if (!tried) {
        return;
    }

    const Command command = deleteRecordsCommand(partition.name->topic, partition.name->partition, tried->logStart);
    finding.fact("newLogStart", tried->logStart)
        .fact("freedBytes", tried->freedBytes)
        .fact("unexpiredRecords", tried->unexpiredRecords)
        .phrase("command", commandFact(command));
}

void TimestampCheck::reportFuture(const SegmentAge& age)
{
    const bool blocks = context_.timeRetentionApplies();
    FindingDraft finding = draft("ts-far-future", blocks ? Severity::Degraded : Severity::Info, age, 1);
    const TimeUnit unit = likelyUnit(age.largest);
    const std::int64_t year = yearOf(age.largest);
    addDeciding(finding, age);
    finding.fact("year", year);
    if (unit == TimeUnit::Micros || unit == TimeUnit::Nanos) {
        finding.variant(unit == TimeUnit::Micros ? "microseconds" : "nanoseconds")
            .fact("intended", inUnit(age.largest, unit));
    }
    if (blocks && year > kLastYear) {
        finding.variant("blocks-for-millennia");
    } else if (blocks) {
        finding.variant(context_.isRetentionGiven() ? "blocks" : "blocks-by-default");
    }
    if (blocks && !std::exchange(hasTriedDeletion_, true)) {
        addDeletion(finding);
    }
    context_.report(std::move(finding));
}

/// The oldest segments, all of them past their time. `seconds`: by timestamps that look like seconds.
void TimestampCheck::reportPast(const Group& group, bool seconds)
{
    if (group.count == 0) {
        return;
    }
    const SegmentAge& age = *group.first;
    FindingDraft finding = draft("ts-far-past", seconds ? Severity::Loss : Severity::Info, age, group.count);
    if (seconds) {
        finding.variant("seconds").fact("intended", inUnit(age.largest, TimeUnit::Seconds));
    }
    addDeciding(finding, age);
    markExpired(finding);
    context_.report(std::move(finding));
}

void TimestampCheck::reportWaiting(const Group& group, const SegmentAge& blocks)
{
    if (group.count == 0) {
        return;
    }
    const SegmentAge& age = *group.first;
    FindingDraft finding = draft("ts-far-past", Severity::Info, age, group.count);
    addDeciding(finding, age);
    finding.variant("blocked")
        .fact("blocker", blocks.segment->base)
        .fact("blockedByTimestamp", blocks.retentionTime().value_or(TimestampMs{-1}));
    context_.report(std::move(finding));
}

/// Records that stay beyond their time because a newer one lies in their segment.
void TimestampCheck::reportKept(const SegmentAge& age)
{
    FindingDraft finding = draft("ts-far-past", Severity::Info, age, 1);
    addDeciding(finding, age);
    constexpr std::int64_t kSlackMs = 30'000;
    const bool overdue = (context_.now() - age.oldest - kSlackMs) / 2 > context_.settings().retentionMs;
    finding.variant(overdue ? "overdue" : "retained").fact("oldestTimestamp", age.oldest);
    if (age.segment->isActive()) {
        finding.variant("active")
            .fact("size", age.segment->log.size)
            .fact("segmentBytes", context_.settings().segmentBytes);
    }
    context_.report(std::move(finding));
}

void TimestampCheck::reportMissing(const Group& group, bool expired)
{
    if (group.count == 0) {
        return;
    }
    const SegmentAge& age = *group.first;
    const bool loses = expired && context_.isRetentionGiven();
    FindingDraft finding = draft("ts-missing", loses ? Severity::Loss : Severity::Info, age, group.count);
    if (const std::optional<TimestampMs> modified = age.retentionTime()) {
        finding.fact("logModified", *modified).fact("deletableFrom", deletableFrom(*modified));
    }
    if (expired) {
        markExpired(finding);
    }
    context_.report(std::move(finding));
}

void TimestampCheck::endPartition()
{
    // Before 0.10.1 retention went by modification times alone; a directory that waits for its deletion goes anyway.
    if (!context_.rule(&ReleaseRules::timeIndexes) || context_.isMarkedDelete() || context_.isStray()) {
        return;
    }
    const bool timeRetention = context_.timeRetentionApplies();
    Group seconds;
    Group past;
    Group waiting;
    Group missing;
    Group missingExpired;
    const SegmentAge* blocks = nullptr;
    for (const SegmentAge& age : ages_) {
        const bool hasTimes = age.largest >= TimestampMs{0};
        const std::optional<TimestampMs> time = age.retentionTime();
        const bool expired = time && context_.now() >= TimestampMs{0} && isExpired(*time);
        if (hasTimes && isFuture(age)) {
            reportFuture(age);
        } else if (hasTimes && timeRetention && expired) {
            Group& due = likelyUnit(age.largest) == TimeUnit::Seconds ? seconds : past;
            (blocks == nullptr ? due : waiting).add(age);
        } else if (!hasTimes && !age.empty && timeRetention) {
            (expired && blocks == nullptr ? missingExpired : missing).add(age);
        }
        if (blocks == nullptr && time && !expired) {
            blocks = &age;
        }
    }
    reportPast(seconds, true);
    // A cleaner has worked here, and nothing says that the topic deletes too. Old records are then what it keeps.
    const bool keepsAll = context_.compacted() == Tri::Yes && !surelyDeletes(context_.gapCauses().policy);
    if (!keepsAll || context_.isRetentionGiven()) {
        reportPast(past, false);
    }
    if (blocks != nullptr && !keepsAll) {
        reportWaiting(waiting, *blocks);
        const bool keepsOld = blocks->oldest >= TimestampMs{0} && isExpired(blocks->oldest) && !isFuture(*blocks);
        if (timeRetention && context_.isRetentionGiven() && keepsOld) {
            reportKept(*blocks);
        }
    }
    reportMissing(missing, false);
    reportMissing(missingExpired, true);
}

} // namespace

std::unique_ptr<WalkCheck> makeTimestampCheck(CheckContext& context)
{
    return std::make_unique<TimestampCheck>(context);
}

} // namespace core
