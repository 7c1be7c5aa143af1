// No segment is scanned. It begins at the time of its first batch, and ends at the last entry of its time index. The
// time index of the active segment lags behind, so there the last record is looked up.

#include "ui/document/shown_topic.h"

#include <algorithm>

#include "core/base/clock.h"
#include "core/storage/segment/lookup.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/scope_records.h"

namespace ui {

namespace {

std::optional<core::TimestampMs> timeOfLastRecord(const core::PartitionDir& partition, const core::RunContext& context)
{
    const std::optional<core::Offset> end = core::glanceLogEnd(partition);
    if (!end || end->value <= 0) {
        return std::nullopt;
    }
    const auto found = core::findOffset(partition, core::Offset{end->value - 1}, context, {.withTruth = false});
    return found && found.value().broker ? std::optional(found.value().broker->batch.maxTimestamp) : std::nullopt;
}

/// Nothing if neither its first batch nor its time index has a timestamp.
std::optional<TimeSpan> timesOfSegment(const core::PartitionDir& partition, const core::Segment& segment,
                                       const core::RunContext& context)
{
    const core::SegmentGlance glance = core::glanceSegment(partition, segment);
    std::optional<TimeSpan> times;
    includeTime(times, glance.firstTimestamp);
    includeTime(times, glance.lastTimestamp);

    // In any other batch, the base timestamp is not that of its first record.
    const std::optional<core::BatchHeader>& batch = glance.firstBatch;
    if (batch && batch->timestampType() == core::TimestampType::CreateTime && !batch->hasDeleteHorizon()) {
        includeTime(times, batch->baseTimestamp);
    }
    if (segment.isActive() && segment.log.size > 0) {
        includeTime(times, timeOfLastRecord(partition, context));
    }
    return times;
}

std::vector<TopicSegment> segmentsInTime(const core::PartitionDir& partition, const core::RunContext& context)
{
    std::vector<std::optional<TimeSpan>> times;
    for (const core::Segment& segment : partition.segments) {
        if (context.stopRequested()) {
            return {};
        }
        times.push_back(timesOfSegment(partition, segment, context));
    }
    const auto firstKnown = std::ranges::find_if(times, &std::optional<TimeSpan>::has_value);
    if (firstKnown == times.end()) {
        return {};
    }

    std::vector<TopicSegment> placed;
    std::int64_t reached = firstKnown->value_or(TimeSpan()).first;
    for (std::size_t i = 0; i < times.size(); ++i) {
        const core::Segment& segment = partition.segments[i];
        TimeSpan own = times[i].value_or(TimeSpan{.first = reached, .last = reached});

        // Without a time index, the start of the next segment is all that tells how far this one reaches.
        const bool lacksTimeIndex = !segment.timeIndex || segment.timeIndex->size == 0;
        if (lacksTimeIndex && i + 1 < times.size()) {
            own.last = std::max(own.last, times[i + 1].value_or(own).first);
        }
        placed.push_back(
            {.base = segment.base.value, .bytes = segment.log.size, .times = own, .active = segment.isActive()});
        reached = own.last;
    }
    return placed;
}

core::Result<std::shared_ptr<const TopicLog>> readTopicLog(TopicLog log, const core::RecordList& list,
                                                           const core::RunContext& context)
{
    for (std::size_t number = 0; number < log.partitions.size(); ++number) {
        const core::Result<core::RecordList::Shared> opened = list.open(number, context);
        if (!opened) {
            continue;
        }
        const core::PartitionDir& files = opened.value()->dir;
        TopicPartition& partition = log.partitions[number];
        partition.dir = opened.value()->path;
        partition.bytes = files.logBytes();
        partition.segments = segmentsInTime(files, context);

        log.segments += files.segments.size();
        log.bytes += partition.bytes;
        for (const TopicSegment& segment : partition.segments) {
            log.times = log.times.value_or(segment.times);
            log.times->include(segment.times);
        }
    }
    if (context.stopRequested()) {
        return core::Error{core::Errc::Cancelled, {}};
    }
    return std::make_shared<const TopicLog>(std::move(log));
}

} // namespace

std::string topicInView(const Document& document)
{
    if (const core::PartitionDir* const partition = document.partition()) {
        return partition->name ? partition->name->topic : std::string();
    }
    if (!document.hasGlance()) {
        return {};
    }

    const Scope scope = document.scope();
    std::string only = scope.topic;
    for (const CaseReplica& replica : document.caseMap().replicas) {
        if (replica.foreign || !replica.isIn(scope)) {
            continue;
        }
        if (only.empty()) {
            only = replica.topic;
        } else if (replica.topic != only) {
            return {};
        }
    }
    return only;
}

bool isWholeTopicInView(const Document& document)
{
    return document.isLogDir() && !topicInView(document).empty();
}

QString partitionLabel(const std::string& partitionName, const std::string& topic)
{
    const std::string prefix = topic + '-';
    return escapedName(partitionName.starts_with(prefix) ? partitionName.substr(prefix.size()) : partitionName);
}

void TimeSpan::include(const TimeSpan& other)
{
    first = std::min(first, other.first);
    last = std::max(last, other.last);
}

void includeTime(std::optional<TimeSpan>& span, std::optional<core::TimestampMs> time)
{
    if (!time || time->value < 0 || time->value >= core::kYear10000) {
        return;
    }
    const TimeSpan moment{.first = time->value, .last = time->value};
    span = span.value_or(moment);
    span->include(moment);
}

ShownTopic& ShownTopic::of(Document& document)
{
    auto* const known = document.findChild<ShownTopic*>(QString(), Qt::FindDirectChildrenOnly);
    return known != nullptr ? *known : *new ShownTopic(document);
}

ShownTopic::ShownTopic(Document& document)
    : QObject(&document)
    , document_(document)
    , log_(std::make_shared<const TopicLog>())
{
    connect(&document, &Document::glanceReady, this, &ShownTopic::forget);
    connect(&document, &Document::topicLogsChanged, this, [this] {
        if (state_ != State::Outdated) {
            read();
        }
    });
    connect(&ScopeRecords::of(document), &ScopeRecords::replicasChanged, this, &ShownTopic::forget);
}

void ShownTopic::forget()
{
    state_ = State::Outdated;
    log_ = std::make_shared<const TopicLog>();
    emit changed();
}

void ShownTopic::request()
{
    if (state_ == State::Outdated && isWholeTopicInView(document_)) {
        read();
        emit changed();
    }
}

void ShownTopic::read()
{
    const std::shared_ptr<const core::RecordList> list = ScopeRecords::of(document_).list();
    TopicLog named{.topic = topicInView(document_)};
    for (const std::string& name : list->names()) {
        named.partitions.push_back({.name = name, .label = partitionLabel(name, named.topic)});
    }
    if (state_ == State::Outdated) { // the lanes of a followed topic stay until the new ones are there
        log_ = std::make_shared<const TopicLog>(named);
    }
    state_ = State::Reading;

    using Shared = std::shared_ptr<const TopicLog>;
    document_.run<Shared>(
        this, QStringLiteral("topic"), QString(),
        [list, named](const core::RunContext& context) { return readTopicLog(named, *list, context); },
        [this, asked = log_](const core::Result<Shared>& result) {
            if (log_ != asked) { // another place is in view by now
                return;
            }
            state_ = State::Read;
            if (result) {
                log_ = result.value();
            }
            emit changed();
        });
}

} // namespace ui
