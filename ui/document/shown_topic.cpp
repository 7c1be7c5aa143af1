#include "ui/document/shown_topic.h"

#include <algorithm>

#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/scope_records.h"

namespace ui {

namespace {

core::Result<std::shared_ptr<const TopicLog>> readTopicLog(TopicLog log, const core::RecordList& list,
                                                           const core::RunContext& context)
{
    ASSIGN_OR_RETURN(core::IndexedTraffic indexed, core::trafficByIndexes(list, context));
    for (std::size_t number = 0; number < log.partitions.size(); ++number) {
        core::PartitionInTime& read = indexed.partitions[number];
        TopicPartition& partition = log.partitions[number];
        partition.dir = read.path;
        partition.bytes = read.bytes;
        partition.segments = std::move(read.segments);

        log.segments += read.segmentCount;
        log.bytes += partition.bytes;
        for (const core::TimedSegment& segment : partition.segments) {
            log.times = log.times.value_or(segment.times);
            log.times->include(segment.times);
        }
    }
    log.traffic = std::make_shared<const core::Traffic>(std::move(indexed.traffic));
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
    connect(&Following::of(document), &Following::topicLogsChanged, this, [this] {
        if (state_ != State::Outdated) {
            read();
        }
    });
    connect(&Following::of(document), &Following::logGrew, this, [this] {
        if (state_ == State::Read) {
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
    if (state_ == State::Outdated && (isWholeTopicInView(document_) || document_.partition() != nullptr)) {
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
    Jobs::of(document_).run<Shared>(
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
