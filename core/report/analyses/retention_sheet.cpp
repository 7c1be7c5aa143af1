// The retention sheet of one partition: what the broker's next retention check deletes, and why each other segment
// stays. It words a RetentionForecast (core/broker/cleanup/retention.h).
//
// Retention deletes from the oldest segment on, and stops at the first one that must stay (`firstKept_`). So most of
// the answer is about that segment: when it expires, or which later segments it blocks. For the window, explore() adds
// the order of the rules, the rolls, and what other limits would delete.

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/release_rules.h"
#include "core/case/commands/kafka_commands.h"
#include "core/records/statistics/first_record.h"
#include "core/records/statistics/local_replicas.h"
#include "core/report/analyses/answers.h"
#include "core/report/analyses/info_sheet.h"
#include "core/report/analyses/retention_origin.h"
#include "core/report/command_output/retention_rows.h"

namespace core {

namespace {

Text rollTitle(RollReason reason)
{
    switch (reason) {
    case RollReason::Size:
        return sentence(TR("size"));
    case RollReason::Time:
        return sentence(TR("time"));
    case RollReason::IndexFull:
        return sentence(TR("full index"));
    case RollReason::Offsets:
        return sentence(TR("offset range"));
    case RollReason::Unknown:
        break;
    }
    return sentence(TR("unknown"));
}

Text rollTitle(const SegmentRoll& roll)
{
    return roll.reason == RollReason::Unknown && roll.likely != RollReason::Unknown
               ? sentence(TR("%1 (inferred)"), {rollTitle(roll.likely)})
               : rollTitle(roll.reason);
}

/// A broker takes the file's modification time for a segment whose records have no timestamp.
SheetCell largestTimestampCell(const SegmentFate& fate)
{
    if (!fate.byFileTime) {
        return cell::knownTime(fate.age);
    }
    if (fate.age && fate.bytes > 0) {
        return sentence(TR("none; modified %1"), {*fate.age});
    }
    return {};
}

class RetentionSheet {
public:
    RetentionSheet(const PartitionDir& partition, const Settings& settings, const RetentionForecast& forecast,
                   const std::vector<SegmentRoll>& rolls)
        : partition_(partition)
        , settings_(settings)
        , forecast_(forecast)
        , rolls_(rolls)
        , firstKept_(forecast.going < forecast.segments.size() ? &forecast.segments[forecast.going] : nullptr)
    {
    }

    /// With a `query`, also adds what only the window's page shows.
    Sheet build(const SheetQuery* query, const RunContext& context)
    {
        answer();
        explainExpiredRecords();
        explainFutureTimestamp(context);
        addFacts();
        sheet_.tables = {segments()};
        if (query != nullptr) {
            explore(*query);
        }
        if (!std::ranges::all_of(partition_.files, [](const NamedFile& file) { return file.entry.readable; })) {
            sheet_.markIncomplete();
        }
        return std::move(sheet_);
    }

private:
    std::uint64_t countOf(RetentionRule rule) const
    {
        return static_cast<std::uint64_t>(std::ranges::count(forecast_.segments, rule, &SegmentFate::rule));
    }

    /// Whether the segment stays because its largest timestamp is in the future.
    bool isFuture(const SegmentFate& fate) const
    {
        // `Young` means within the limits. `goesAt` is when time retention will delete the segment, if it applies.
        return fate.rule == RetentionRule::Young && fate.goesAt && fate.isAheadOf(forecast_.now);
    }

    void answer()
    {
        sheet_.answer = {forecast_.sentence};
        if (forecast_.isLimitAssumed && countOf(RetentionRule::Time) + countOf(RetentionRule::HeldBack) > 0) {
            sheet_.answer.push_back(assumedLimitSentence());
        }

        // A segment is `HeldBack` if it is due but an older one stays, so `firstKept_` is not null then.
        if (const std::uint64_t waiting = countOf(RetentionRule::HeldBack); waiting > 0) {
            sheet_.tone = SheetTone::Degraded;
            sheet_.answer.push_back(
                cell::counted({TR_N("Segment %1 blocks %n later segments that are due for deletion."),
                               "Segment %1 blocks %n later segment that is due for deletion."},
                              waiting, {cell::offset(firstKept_->segment)}));
        } else if (firstKept_ != nullptr && firstKept_->goesAt && forecast_.isLimitAssumed) {
            sheet_.answer.push_back(
                sentence(TR("Segment %1 expires next, %2, if the broker has the default retention.ms."),
                         {firstKept_->segment, assumedExpiryText(*firstKept_->goesAt - forecast_.now)}));
        } else if (firstKept_ != nullptr && firstKept_->goesAt) {
            sheet_.answer.push_back(
                sentence(TR("Segment %1 expires next, at %2."), {firstKept_->segment, *firstKept_->goesAt}));
        } else if (firstKept_ != nullptr) {
            sheet_.answer.push_back(firstKept_->sentence);
        }
    }

    /// Records outlive the limit until the newest one in their segment has expired too.
    void explainExpiredRecords()
    {
        if (firstKept_ == nullptr || firstKept_->rule != RetentionRule::Young || !firstKept_->goesAt ||
            isFuture(*firstKept_)) {
            return;
        }
        const Segment& segment = *partition_.segment(firstKept_->segment);
        const auto oldest = firstRecordTime(partition_, segment, glanceSegment(partition_, segment));
        if (!oldest || oldest->value < 0 || forecast_.now - *oldest <= forecast_.limitMs) {
            return;
        }

        partlyExpired_ = firstKept_;
        sheet_.answer.push_back(
            sentence(TR("Segment %1 still has expired records from %2, because a segment is deleted "
                        "only when its newest record has expired."),
                     {firstKept_->segment, *oldest}));
        sheet_.answer.push_back(
            sentence(TR("A segment can span segment.ms, here %1. Lower that to delete records sooner."),
                     {segmentMsText(settings_)}));
    }

    void addFacts()
    {
        const auto add = [&](const char* name, const Text& value, bool builtIn = false) {
            const SettingSource ofTopicOrBroker =
                std::max(settings_.sourceOf(name), settings_.sourceOf(std::string("log.") + name));
            const SettingSource source = builtIn ? SettingSource::Default : ofTopicOrBroker;
            sheet_.facts.push_back({sentence(name), withSource(value, source)});
        };
        const auto time = [](std::int64_t ms) {
            return sentence(ms < 0 ? "%1" : "%1 = %2", {arg::number(ms), arg::duration(ms)});
        };

        // A built-in value is one with which Kafka creates an internal topic, whatever the settings say.
        const CleanupPolicy& policy = forecast_.policy;
        const TextArg policyName = arg::name(std::string(policyOf(forecast_)));
        add("retention.ms", time(policy.retentionMs), policy.builtInRetention);
        add("retention.bytes", cell::asText(arg::number(forecast_.retentionBytes)));
        if (policy.known) {
            add("cleanup.policy", cell::asText(policyName), policy.builtInPolicy);
        } else {
            sheet_.facts.push_back(cell::fact("cleanup.policy", sentence(TR("%1 (assumed)"), {policyName})));
        }

        if (const std::optional<LocalRetention>& tiered = forecast_.tiered) {
            sheet_.facts.insert(sheet_.facts.end(),
                                {cell::fact("local.retention.ms", time(tiered->localRetentionMs)),
                                 cell::fact("local.retention.bytes", arg::number(tiered->localRetentionBytes)),
                                 cell::fact(TR("Highest uploaded offset"), cell::knownOffset(tiered->uploadedOffset))});
            sheet_.explanation.push_back(sentence(TR("Retention in tiered storage is not predicted.")));
        }

        sheet_.facts.push_back(cell::fact(TR("Log start offset"), cell::knownOffset(forecast_.logStart)));
        sheet_.facts.push_back(cell::fact(TR("High watermark"), cell::knownOffset(forecast_.highWatermark)));
        addRollFacts(sheet_, rolls_, settings_);
    }

    void explore(const SheetQuery& query)
    {
        sheet_.tables.push_back(rolls());
        // `OwnRules` marks the metadata log and stray partitions, to which topic retention does not apply.
        if (countOf(RetentionRule::OwnRules) == 0) {
            sheet_.facts.push_back(cell::fact(TR("Order of the rules"), orderOfRules()));
            addWhatIfs();
            sheet_.facts.push_back(cell::fact(TR("Next roll"), nextRollText(partition_, settings_)));
        }
        if (query.offset) {
            answerFor(*query.offset);
        }
        if (query.cluster == nullptr && settings_.given.empty() && !forecast_.policy.builtInPolicy) {
            sheet_.explanation.push_back(
                sentence(TR("The topic's settings are not known; Kafka's defaults are assumed.")));
        }
    }

    /// Replaces the answer with one about a single offset, and marks the row of its segment.
    void answerFor(Offset offset)
    {
        const Segment* const segment = partition_.segmentOf(offset);
        sheet_.tone = SheetTone::Info;
        sheet_.place.reset();
        for (SheetRow& row : sheet_.tables.front().rows) {
            row.marked = segment != nullptr && row.place->segment == segment->base;
        }

        if (offset < forecast_.logStart) {
            sheet_.answer = {sentence(TR("Offset %1 is below the log start offset %2, so consumers cannot read it."),
                                      {offset, *forecast_.logStart}),
                             segment != nullptr ? sentence(TR("Its segment is still on disk. A DeleteRecords request "
                                                              "or the leader moved the log start offset."))
                                                : sentence(TR("Its segment is gone. The files do not record which "
                                                              "rule deleted it; the broker's server.log does."))};
        } else if (segment == nullptr || offset >= forecast_.logEnd.value_or(partition_.segments.back().base)) {
            sheet_.answer = {sentence(TR("Offset %1 is outside the local log."), {offset})};
        } else {
            sheet_.answer = {
                sentence(TR("Offset %1 belongs to segment %2."), {offset, segment->base}),
                forecast_.segments[static_cast<std::size_t>(segment - partition_.segments.data())].sentence};
            sheet_.place = SheetPlace{offset};
        }
    }

    Text orderOfRules() const
    {
        return sentence(rulesOf(settings_.release).sizeRetentionFirst ? TR("log start offset, size, time")
                                                                      : TR("time, size, log start offset"));
    }

    const char* reasonOf(const SegmentFate& fate) const
    {
        switch (fate.rule) {
        case RetentionRule::LogStart:
            return TR("below the log start offset");
        case RetentionRule::Size:
            return TR("over the size limit");
        case RetentionRule::Time:
            return TR("over the time limit");
        case RetentionRule::EmptyActive:
            return TR("empty active segment");
        case RetentionRule::NotCommitted:
            return TR("extends beyond the high watermark");
        case RetentionRule::HeldBack:
            return TR("due, but an earlier segment is retained");
        case RetentionRule::Policy:
        case RetentionRule::OwnRules:
            return TR("no retention limit applies");
        case RetentionRule::NotUploaded:
            return TR("waiting to be uploaded");
        case RetentionRule::Young:
            break;
        }
        if (&fate == partlyExpired_) {
            return TR("only partly expired");
        }
        return isFuture(fate) ? TR("timestamp in the future") : TR("within the limits");
    }

    SheetTone toneOfFate(const SegmentFate& fate) const
    {
        const bool overdue =
            fate.rule == RetentionRule::HeldBack || fate.rule == RetentionRule::NotCommitted || isFuture(fate);
        if (overdue) {
            return SheetTone::Degraded;
        }
        return fate.goes ? SheetTone::Info : SheetTone::Plain;
    }

    SheetTable segments() const
    {
        SheetTable table{
            "segments",
            TR("Segments"),
            {TR("Segment"), TR("Size"), TR("Deletion"), TR("Reason"), TR("Largest timestamp"), TR("Rolled by")}};
        for (const SegmentFate& fate : forecast_.segments) {
            const SegmentRoll* const roll = rollOf(rolls_, fate.segment);
            const SheetCell rolledBy = roll != nullptr ? SheetCell(rollTitle(*roll)) : SheetCell();
            const SheetCell deletion = fate.goes ? SheetCell(sentence(TR("next check"))) : expiryCell(fate, forecast_);
            table.rows.push_back({.cells = {arg::number(fate.segment.value), arg::fileSize(fate.bytes), deletion,
                                            sentence(reasonOf(fate)), largestTimestampCell(fate), rolledBy},
                                  .place = cell::placeOf(*partition_.segment(fate.segment)),
                                  .tone = toneOfFate(fate),
                                  .details = {fate.sentence}});
        }
        return table;
    }

    SheetTable rolls() const
    {
        SheetTable table{"rolls", TR("Rolls"), {TR("Segment"), TR("Size"), TR("Reason")}};
        for (const SegmentRoll& roll : rolls_) {
            const Text reason = rollText(roll, settings_);
            table.add({.cells = {arg::number(roll.segment.value), arg::size(roll.bytes), reason},
                       .place = cell::placeOf(*partition_.segment(roll.segment)),
                       .details = {reason}});
        }
        return table;
    }

    void addWhatIfs()
    {
        if (!forecast_.policy.deletes) {
            return;
        }

        SheetTable table{
            "what-if",
            TR("What if"),
            {TR("Setting"), TR("Value"), TR("Segments deleted"), TR("Freed"), TR("Log start offset"), TR("Share")},
            sentence(TR("What the next retention check would do if one setting were changed."))};
        const auto add = [&](const std::string& name, std::int64_t RetentionForecast::*limit, const TextArg& value) {
            RetentionForecast changed = forecast_;
            changed.*limit = value.number;
            changed = forecastAgain(partition_, settings_, std::move(changed));
            table.add({{arg::name((forecast_.tiered ? "local." : "") + name), value, cell::count(changed.going),
                        arg::fileSize(changed.goingBytes), cell::knownOffset(changed.logStartAfter),
                        cell::share(changed.goingBytes, changed.bytes)}});
        };

        constexpr std::int64_t kHourMs = 3'600'000;
        for (const std::int64_t hours : {1, 24, 72, 168, 720}) {
            add("retention.ms", &RetentionForecast::limitMs, arg::duration(hours * kHourMs));
        }
        for (const std::uint64_t quarters : {1U, 2U, 3U}) {
            add("retention.bytes", &RetentionForecast::limitBytes, arg::fileSize(forecast_.bytes / 4 * quarters));
        }
        sheet_.tables.push_back(std::move(table));
    }

    /// One record with a timestamp in the future keeps its segment and all later ones. Names that record and the fix.
    void explainFutureTimestamp(const RunContext& context)
    {
        if (firstKept_ == nullptr || !isFuture(*firstKept_) || firstKept_->byFileTime) {
            return;
        }
        const std::optional<TriedDeletion> deletion = tryDeletingFutureSegments(partition_, settings_, forecast_);
        if (!deletion && countOf(RetentionRule::HeldBack) == 0) {
            return;
        }

        // Despite its name, `age` is the segment's largest timestamp. `false` skips the scan that verifies the lookup.
        const Result<LookupResult> found = findTimestamp(partition_, *firstKept_->age, context, {false});
        if (!found || !found.value().broker || found.value().broker->segment != firstKept_->segment) {
            return; // only the time index has that timestamp, and deleting records would be the wrong fix
        }

        const RecordPlace& record = *found.value().broker;
        sheet_.place = SheetPlace{record.offset};
        sheet_.answer.push_back(
            sentence(TR("Its record at offset %1 is dated %2."), {record.offset, record.timestamp}));

        if (const std::optional<PartitionKey> key = liveKeyOf(partition_.name); key && deletion) {
            const Text fix = sentence(
                TR("To free %1 on each replica, move the log start offset to %2 with the following "
                   "command. That permanently deletes up to %3 records that may not have expired."),
                {freedBytesText(*deletion, forecast_), deletion->logStart, arg::count(deletion->unexpiredRecords)});
            sheet_.notes.push_back(
                {TR("Fix"), {fix}, render(deleteRecordsCommand(key->topic, key->partition, deletion->logStart))});
        }
    }

    const PartitionDir& partition_;
    const Settings& settings_;
    const RetentionForecast& forecast_;
    const std::vector<SegmentRoll>& rolls_;
    const SegmentFate* firstKept_;
    const SegmentFate* partlyExpired_ = nullptr;
    Sheet sheet_;
};

} // namespace

void addRollFacts(Sheet& sheet, const std::vector<SegmentRoll>& rolls, const Settings& settings)
{
    std::vector<Text> counts;
    for (const RollReason reason :
         {RollReason::Size, RollReason::Time, RollReason::IndexFull, RollReason::Offsets, RollReason::Unknown}) {
        if (const auto count = std::ranges::count(rolls, reason, &SegmentRoll::reason); count > 0) {
            counts.push_back(sentence(TR("%1 (%2)"), {rollTitle(reason), arg::count(count)}));
        }
    }
    if (!counts.empty()) {
        sheet.facts.push_back(cell::fact(TR("Rolled by"), cell::list(counts)));
    }
    if (const auto odd = std::ranges::find(rolls, RollReason::Unknown, &SegmentRoll::reason); odd != rolls.end()) {
        sheet.facts.push_back({sentence(TR("Segment %1"), {odd->segment}), rollText(*odd, settings)});
    }
}

Sheet retentionAnswer(const PartitionDir& partition, const Settings& settings, const RetentionForecast& forecast,
                      const std::vector<SegmentRoll>& rolls, const RunContext& context)
{
    return RetentionSheet(partition, settings, forecast, rolls).build(nullptr, context);
}

Result<Sheet> retentionSheet(const SheetQuery& query, const RunContext& context)
{
    if (query.partition->segments.empty()) {
        return Sheet{.answer = {sentence(TR("There is no segment."))}};
    }
    ASSIGN_OR_RETURN(const RetentionForecast forecast,
                     retentionForecast(*query.partition, query.settings, query.now, context));
    const std::vector<SegmentRoll> rolls = segmentRolls(*query.partition, query.settings);
    return RetentionSheet(*query.partition, query.settings, forecast, rolls).build(&query, context);
}

} // namespace core
