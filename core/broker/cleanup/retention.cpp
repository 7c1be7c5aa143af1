#include "core/broker/cleanup/retention.h"

#include <algorithm>
#include <limits>

#include "core/base/clock.h"
#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/broker/cleanup/remote_uploads.h"
#include "core/storage/segment/walk.h"
#include "core/storage/segment/walk_once.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

std::int64_t signedAmount(std::uint64_t value)
{
    return static_cast<std::int64_t>(value);
}

bool isTopic(const PartitionDir& partition, std::string_view topic)
{
    return partition.name && partition.name->topic == topic;
}

bool hasExpired(const SegmentFate& fate, const RetentionForecast& forecast)
{
    // An age is never below 0, so the difference does not wrap.
    return forecast.limitMs >= 0 && fate.age && *fate.age < forecast.now && forecast.now - *fate.age > forecast.limitMs;
}

class Forecast {
public:
    Forecast(const PartitionDir& partition, const Settings& settings, const RunContext& context)
        : partition_(partition)
        , settings_(settings)
        , context_(context)
    {
    }

    Result<RetentionForecast> run(std::optional<TimestampMs> now, RemoteUploads& uploads,
                                  const ActiveSegmentEnd* active)
    {
        readSettings(uploads);
        for (const Segment& segment : partition_.segments) {
            RETURN_IF_ERROR(readAge(segment, active));
        }
        out_.now = now.value_or(latestFileTime(partition_));
        return conclude();
    }

    RetentionForecast rerun(RetentionForecast known)
    {
        out_ = std::move(known);
        out_.going = out_.goingBytes = 0;
        for (SegmentFate& fate : out_.segments) {
            fate.goes = false;
            fate.rule = RetentionRule::Young;
            fate.goesAt.reset();
        }
        return conclude();
    }

private:
    RetentionForecast conclude()
    {
        decide();
        for (std::size_t i = 0; i < out_.segments.size(); ++i) {
            SegmentFate& fate = out_.segments[i];
            fate.sentence = sentenceOf(fate);
            if (fate.rule == RetentionRule::Time && out_.isLimitAssumed) {
                fate.sentence = sentence(TR("%1 %2"), {fate.sentence, assumedLimitSentence()});
            }
        }
        sumUp();
        return std::move(out_);
    }

    void readSettings(RemoteUploads& uploads)
    {
        out_.policy = cleanupPolicyOf(partition_, settings_);
        out_.retentionBytes = givenNumber(settings_, {"retention.bytes", "log.retention.bytes"}).value_or(-1);
        out_.logStart = partition_.logStart();
        out_.highWatermark = partition_.highWatermark;
        if (isTiered(settings_) && partition_.logStartCheckpoint) {
            out_.logStart = partition_.logStartCheckpoint;
        }
        if (uploadsSegments(settings_) && !out_.policy.compacts) {
            out_.limitMs = localLimit({"local.retention.ms", "log.local.retention.ms"}, out_.policy.retentionMs);
            out_.limitBytes = localLimit({"local.retention.bytes", "log.local.retention.bytes"}, out_.retentionBytes);
            out_.tiered = LocalRetention{out_.limitMs, out_.limitBytes, uploads.uploadedOffset(partition_, context_)};
        } else if (out_.policy.deletes) {
            out_.limitMs = out_.policy.retentionMs;
            out_.limitBytes = out_.retentionBytes;
        }
        const bool hasLocalLimit = out_.tiered && localLimit({"local.retention.ms", "log.local.retention.ms"}, -1) >= 0;
        out_.isLimitAssumed = out_.limitMs == Settings().retentionMs && !hasLocalLimit &&
                              settings_.sourceOf("retention.ms") == SettingSource::Default;
    }

    std::int64_t localLimit(std::initializer_list<const char*> names, std::int64_t total) const
    {
        constexpr std::int64_t kSameAsTotal = -2;
        const std::int64_t local = givenNumber(settings_, names).value_or(kSameAsTotal);
        return local == kSameAsTotal ? total : local;
    }

    /// Not so for a file that a running broker has just deleted, or that a copy only lists.
    bool hasFailed(const Result<FileContent>& content, const DirEntry& file) const
    {
        if (content) {
            return content.value().hasUnreadable();
        }
        const auto now = partition_.directory->find(joinPath(partition_.dir, file.name));
        return partition_.directory->diskPath() && (!now || now.value());
    }

    Error unknownWithout(const DirEntry& file) const
    {
        return makeError(Errc::Io, TR("what retention deletes is unknown, because %1 cannot be read"),
                         {arg::path(joinPath(partition_.dir, file.name))});
    }

    Status readAge(const Segment& segment, const ActiveSegmentEnd* active)
    {
        SegmentFate fate;
        fate.segment = segment.base;
        fate.nextBase = segment.nextBase;
        fate.bytes = segment.log.size;
        TimestampMs largest{-1};
        if (segment.isActive() && active != nullptr) {
            largest = active->maxTimestamp;
            out_.logEnd = active->nextOffset;
        } else if (segment.isActive()) {
            const Result<FileContent> log = openFile(partition_, segment.log.name);
            if (log) {
                const Result<WalkSummary> walked =
                    walkLogOnce(log.value(), context_, [](const WalkBlock&) { return true; });
                RETURN_IF_ERROR(walked);
                largest = walked.value().maxTimestamp;
                out_.logEnd = walked.value().nextOffset;
            }
            if (hasFailed(log, segment.log)) {
                return unknownWithout(segment.log);
            }
        } else if (segment.timeIndex) {
            const Result<FileContent> file = openFile(partition_, segment.timeIndex->name);
            if (const TimeIndexView index(file ? file.value().bytes() : Bytes(), segment.base); index.slots() > 0) {
                largest = index.at(index.slots() - 1).timestamp; // the broker takes the last slot, whatever is in it
            }
            if (hasFailed(file, *segment.timeIndex)) {
                return unknownWithout(*segment.timeIndex);
            }
        }
        fate.byFileTime = largest.value < 0;
        if (!fate.byFileTime) {
            fate.age = largest;
        } else if (segment.log.mtimeMs > 0) {
            fate.age = TimestampMs{segment.log.mtimeMs};
        }
        out_.segments.push_back(fate);
        out_.bytes += fate.bytes;
        return Done{};
    }

    void decide()
    {
        if (isTopic(partition_, kMetadataTopic) || isStray()) {
            for (SegmentFate& fate : out_.segments) {
                fate.rule = RetentionRule::OwnRules;
            }
            return;
        }
        leftBytes_ = out_.bytes;
        const bool sizeFirst = rulesOf(settings_.release).sizeRetentionFirst;
        if (sizeFirst) {
            deleteWhile(RetentionRule::LogStart, [&](const SegmentFate& fate) { return isBelowStart(fate); });
            deleteBySize();
            deleteByTime();
        } else {
            deleteByTime();
            deleteBySize();
            deleteWhile(RetentionRule::LogStart, [&](const SegmentFate& fate) { return isBelowStart(fate); });
        }
        explainStaying();
    }

    bool isBelowStart(const SegmentFate& fate) const
    {
        return fate.nextBase && out_.logStart && *fate.nextBase <= *out_.logStart;
    }

    bool isStray() const { return partition_.name && partition_.name->state == PartitionDirState::Stray; }

    bool isCommitted(const SegmentFate& fate) const
    {
        const std::optional<Offset> end = fate.nextBase ? fate.nextBase : out_.logEnd;
        return !out_.highWatermark || !end || *out_.highWatermark >= *end;
    }

    bool awaitsUpload(const SegmentFate& fate) const
    {
        return out_.tiered && !isBelowStart(fate) &&
               (!fate.nextBase || out_.tiered->uploadedOffset < *fate.nextBase + -1);
    }

    bool mayGo(const SegmentFate& fate) const
    {
        return (fate.nextBase || fate.bytes > 0) && isCommitted(fate) && !awaitsUpload(fate);
    }

    bool exceedsSize(const SegmentFate& fate) const
    {
        return out_.limitBytes >= 0 && leftBytes_ - fate.bytes >= static_cast<std::uint64_t>(out_.limitBytes);
    }

    template <class Condition>
    void deleteWhile(RetentionRule rule, Condition condition)
    {
        for (; gone_ < out_.segments.size(); ++gone_) {
            SegmentFate& fate = out_.segments[gone_];
            if (!mayGo(fate) || !condition(fate)) {
                return;
            }
            fate.goes = true;
            fate.rule = rule;
            leftBytes_ -= fate.bytes;
        }
    }

    void deleteBySize()
    {
        deleteWhile(RetentionRule::Size, [&](const SegmentFate& fate) { return exceedsSize(fate); });
    }

    void deleteByTime()
    {
        deleteWhile(RetentionRule::Time, [&](const SegmentFate& fate) { return hasExpired(fate, out_); });
    }

    void explainStaying()
    {
        std::optional<TimestampMs> latest; // of this one and those before it that stay
        bool known = out_.limitMs >= 0;
        for (std::size_t i = gone_; i < out_.segments.size(); ++i) {
            SegmentFate& fate = out_.segments[i];
            const bool due = hasExpired(fate, out_) || isBelowStart(fate) || exceedsSize(fate);
            leftBytes_ -= fate.bytes;
            if (!fate.nextBase && fate.bytes == 0) {
                fate.rule = RetentionRule::EmptyActive;
                known = false;
            } else if (i > gone_ && due) {
                fate.rule = RetentionRule::HeldBack;
            } else if (due && !mayGo(fate)) {
                fate.rule = isCommitted(fate) ? RetentionRule::NotUploaded : RetentionRule::NotCommitted;
            } else if (out_.limitMs < 0 && out_.limitBytes < 0) {
                fate.rule = RetentionRule::Policy;
            }
            known = known && fate.age.has_value();
            if (known) {
                latest = std::max(latest.value_or(*fate.age), *fate.age);
                const std::int64_t most = std::numeric_limits<std::int64_t>::max() - out_.limitMs - 1;
                fate.goesAt = TimestampMs{std::min(latest->value, most) + out_.limitMs + 1};
            }
            if (due && !mayGo(out_.segments[gone_]) && out_.segments[gone_].rule != RetentionRule::Young) {
                fate.goesAt.reset(); // it waits for replication or an upload, not for a date
            }
        }
    }

    /// Empty where tiered storage makes no difference.
    Text tieredText(const SegmentFate& fate) const
    {
        if (fate.rule == RetentionRule::Size || fate.rule == RetentionRule::Time) {
            return sentence(
                TR("To be deleted locally: it is in tiered storage and exceeds %1."),
                {arg::name(fate.rule == RetentionRule::Size ? "local.retention.bytes" : "local.retention.ms")});
        }
        return fate.rule == RetentionRule::Young
                   ? sentence(
                         TR("Retained until it is uploaded and exceeds local.retention.ms or local.retention.bytes."))
                   : Text{};
    }

    Text sentenceOf(const SegmentFate& fate) const
    {
        if (Text tiered = out_.tiered ? tieredText(fate) : Text{}; !tiered.empty()) {
            return tiered;
        }
        const TextArg age = fate.age ? arg::time(fate.age->value) : arg::words("-");
        switch (fate.rule) {
        case RetentionRule::LogStart:
            return {{TR("To be deleted: it ends below the log start offset %1.")}, {*out_.logStart}, {}};
        case RetentionRule::Size:
            return {{TR("To be deleted: the log is still at least %1 (retention.bytes) without this segment.")},
                    {arg::count(out_.limitBytes)},
                    {}};
        case RetentionRule::Time:
            if (fate.byFileTime) {
                return {{TR("To be deleted: it has no timestamps, and its .log file was last modified "
                            "at %1, more than %2 ago (retention.ms).")},
                        {age, arg::duration(out_.limitMs)},
                        {}};
            }
            return {{TR("To be deleted: its largest timestamp is %1, more than %2 ago (retention.ms).")},
                    {age, arg::duration(out_.limitMs)},
                    {}};
        case RetentionRule::EmptyActive:
            return {{TR("Retained: an empty active segment is never deleted.")}, {}, {}};
        case RetentionRule::NotCommitted:
            return {{TR("Retained: it is due for deletion, but extends beyond the high watermark %1.")},
                    {arg::offset(out_.highWatermark.value_or(Offset{}).value)},
                    {}};
        case RetentionRule::HeldBack:
            return {
                {TR("Retained: the earlier segment %1 is retained, and deletion stops at the first retained segment.")},
                {out_.segments[gone_].segment},
                {}};
        case RetentionRule::NotUploaded:
            return sentence(out_.tiered->uploadedOffset || !fate.nextBase
                                ? TR("Retained until the next upload: it exceeds local retention, but is "
                                     "not completely in tiered storage.")
                                : TR("This segment exceeds local retention, so it is deleted once it has been "
                                     "uploaded. This log directory has no readable record of its uploads."));
        case RetentionRule::Policy:
            if (!out_.policy.deletes && !out_.policy.compacts) {
                return sentence(TR("Retained: cleanup.policy is empty, so nothing is deleted by time or size."));
            }
            return out_.policy.deletes ? Text{{TR("Retained: there is no time or size limit.")}, {}, {}}
                                       : Text{{TR("Retained: cleanup.policy is compact, so only "
                                                  "segments below the log start offset are deleted.")},
                                              {},
                                              {}};
        case RetentionRule::OwnRules:
            if (isStray()) {
                return sentence(TR("Retained: retention does not apply to a stray partition."));
            }
            return {{TR("Topic retention does not apply to the metadata log; its segments are deleted "
                        "based on snapshots.")},
                    {},
                    {}};
        case RetentionRule::Young:
            break;
        }
        return youngText(fate, age);
    }

    Text youngText(const SegmentFate& fate, const TextArg& age) const
    {
        if (fate.goesAt && out_.isLimitAssumed && !fate.isAheadOf(out_.now)) {
            return sentence(TR("Retained: it expires %1, counted from %2."),
                            {assumedExpiryText(*fate.goesAt - out_.now), age});
        }
        if (fate.goesAt && fate.byFileTime) {
            return {{TR("Retained until %1: it has no timestamps, and its .log file was last modified at %2.")},
                    {*fate.goesAt, age},
                    {}};
        }
        if (fate.goesAt && fate.isAheadOf(out_.now)) {
            return {{TR("Retained until %1: its largest timestamp, %2, is in the future and blocks the "
                        "deletion of all later segments.")},
                    {*fate.goesAt, age},
                    {}};
        }
        if (fate.goesAt) {
            return {{TR("Retained until %1: its largest timestamp is %2.")}, {*fate.goesAt, age}, {}};
        }
        if (out_.limitMs >= 0) {
            return {{TR("Retained for an unknown time: this segment or an earlier one has no timestamp.")}, {}, {}};
        }
        return {{TR("Retained: without it the log would be smaller than %1 (retention.bytes).")},
                {arg::count(out_.limitBytes)},
                {}};
    }

    void sumUp()
    {
        for (const SegmentFate& fate : out_.segments) {
            out_.going += fate.goes ? 1U : 0U;
            out_.goingBytes += fate.goes ? fate.bytes : 0U;
        }
        if (out_.tiered) {
            out_.logStartAfter = out_.logStart; // the records remain readable
        } else if (gone_ < out_.segments.size()) {
            out_.logStartAfter = std::max(out_.segments[gone_].segment, out_.logStart.value_or(Offset{}));
        } else if (!out_.segments.empty()) {
            out_.logStartAfter = out_.logEnd;
        }
        const auto segments = signedAmount(out_.segments.size());
        if (out_.going == 0) {
            out_.sentence = {{TR_N("As of %1, retention deletes nothing: all %n segments are retained."),
                              "As of %1, retention deletes nothing: the only segment is retained."},
                             {out_.now},
                             segments};
            return;
        }
        const std::int64_t percent = out_.bytes == 0 ? 100
                                                     : static_cast<std::int64_t>(static_cast<double>(out_.goingBytes) *
                                                                                 100 / static_cast<double>(out_.bytes));
        out_.sentence = {{TR_N("As of %1, retention deletes %2 of %n segments, %3 of %4 bytes (%5 %)."),
                          "As of %1, retention deletes the only segment, %3 of %4 bytes (%5 %)."},
                         {out_.now, arg::count(signedAmount(out_.going)), arg::count(signedAmount(out_.goingBytes)),
                          arg::count(signedAmount(out_.bytes)), arg::number(percent)},
                         segments};
    }

    const PartitionDir& partition_;
    const Settings& settings_;
    const RunContext& context_;
    RetentionForecast out_;
    std::size_t gone_ = 0;
    std::uint64_t leftBytes_ = 0;
};

} // namespace

Result<RetentionForecast> retentionForecast(const PartitionDir& partition, const Settings& settings,
                                            std::optional<TimestampMs> now, const RunContext& context,
                                            RemoteUploads* uploads, const ActiveSegmentEnd* active)
{
    RemoteUploads own(std::vector{partition.directory});
    return Forecast(partition, settings, context).run(now, uploads != nullptr ? *uploads : own, active);
}

RetentionForecast forecastAgain(const PartitionDir& partition, const Settings& settings, RetentionForecast changed)
{
    return Forecast(partition, settings, {}).rerun(std::move(changed));
}

Text assumedExpiryText(std::int64_t inMs)
{
    const std::int64_t unit = inMs >= kMsPerDay ? kMsPerDay : kMsPerHour;
    const std::int64_t units = std::max<std::int64_t>((inMs - unit / 2) / unit + 1, 1);
    return sentence(TR("in about %1 (assumed)"), {arg::duration(std::min(units, INT64_MAX / unit) * unit)});
}

Text assumedLimitSentence()
{
    return sentence(TR("That is with Kafka's default retention.ms of %1, which is assumed."),
                    {arg::duration(Settings().retentionMs)});
}

std::optional<TriedDeletion> tryDeletingFutureSegments(const PartitionDir& partition, const Settings& settings,
                                                       const RetentionForecast& forecast)
{
    // A request for a copy such as -future or -stray would hit the live partition.
    const bool isLive = partition.name && partition.name->state == PartitionDirState::Live;
    if (!isLive || forecast.limitMs < 0 || isTiered(settings)) {
        return std::nullopt;
    }

    // The files show that a segment is overdue if a later one has expired, or its .log was last written that long ago.
    std::optional<Offset> pastFuture;
    std::optional<Offset> cut;
    for (std::size_t i = forecast.going; i < forecast.segments.size(); ++i) {
        const SegmentFate& fate = forecast.segments[i];
        const bool isFuture = fate.isAheadOf(forecast.now) && !fate.byFileTime;
        const bool canBeDeleted = fate.nextBase && *fate.nextBase <= forecast.highWatermark.value_or(*fate.nextBase);
        if (hasExpired(fate, forecast)) {
            cut = pastFuture;
        } else if (isFuture && canBeDeleted) {
            pastFuture = fate.nextBase;
            const std::int64_t written = partition.segments[i].log.mtimeMs;
            cut = written > 0 && forecast.now.value - written > forecast.limitMs ? pastFuture : cut;
        } else {
            break;
        }
    }
    if (!cut) {
        return std::nullopt;
    }

    RetentionForecast changed = forecast;
    changed.logStart = cut;
    changed = forecastAgain(partition, settings, std::move(changed));
    if (changed.goingBytes <= forecast.goingBytes) {
        return std::nullopt;
    }
    return TriedDeletion{.logStart = *cut,
                         .freedBytes = changed.goingBytes - forecast.goingBytes,
                         .unexpiredRecords = unexpiredRecordsDeleted(forecast, changed)};
}

Text freedBytesText(const TriedDeletion& deletion, const RetentionForecast& forecast)
{
    return sentence(forecast.isLimitAssumed ? TR("%1 (assumed)") : "%1", {arg::fileSize(deletion.freedBytes)});
}

std::int64_t unexpiredRecordsDeleted(const RetentionForecast& forecast, const RetentionForecast& changed)
{
    std::int64_t records = 0;
    for (std::size_t i = forecast.going; i < changed.going; ++i) {
        const SegmentFate& fate = forecast.segments[i];
        const Offset from = std::max(fate.segment, forecast.logStart.value_or(fate.segment));
        const Offset to = fate.nextBase.value_or(forecast.logEnd.value_or(from));
        // The broker's own time limit may be longer than an assumed one.
        const bool isForced = changed.segments[i].rule != RetentionRule::Time;
        const bool surelyExpired = hasExpired(fate, forecast) && !forecast.isLimitAssumed;
        if (from < to && isForced && !surelyExpired) {
            records += to - from;
        }
    }
    return records;
}

TimestampMs latestFileTime(const PartitionDir& partition)
{
    TimestampMs newest{0};
    for (const NamedFile& file : partition.files) {
        newest = std::max(newest, TimestampMs{file.entry.mtimeMs});
    }
    for (const NamedFile& file : partition.root->files) {
        newest = std::max(newest, TimestampMs{file.entry.mtimeMs});
    }
    return newest;
}

std::string_view retentionRuleName(RetentionRule rule)
{
    switch (rule) {
    case RetentionRule::LogStart:
        return "log-start";
    case RetentionRule::Size:
        return "size";
    case RetentionRule::Time:
        return "time";
    case RetentionRule::EmptyActive:
        return "empty-active";
    case RetentionRule::NotCommitted:
        return "not-committed";
    case RetentionRule::HeldBack:
        return "held-back";
    case RetentionRule::Policy:
        return "policy";
    case RetentionRule::OwnRules:
        return "own-rules";
    case RetentionRule::NotUploaded:
        return "not-uploaded";
    case RetentionRule::Young:
        break;
    }
    return "young";
}

} // namespace core
