#include "core/diagnosis/copies/copy_requests.h"

#include <algorithm>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/case/listed_files.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/offsets/copy_order.h"
#include "core/diagnosis/offsets/partial_copy.h"

namespace core {

namespace {

/// The active segment as the file list shows it, if its .log file was not sent.
std::optional<Segment> unsentActiveSegment(const PartitionChecked& checked, const Case& subject)
{
    const std::vector<Segment> unsent = unsentSegments(subject, checked.logDir, checked.files);
    const std::vector<Segment>& sent = checked.files.segments;
    if (unsent.empty() || (!sent.empty() && sent.back().base > unsent.back().base)) {
        return std::nullopt;
    }
    return unsent.back();
}

} // namespace

std::optional<Finding> requestForLogEnd(const PartitionChecked& checked, const Case& subject)
{
    const Broker& broker = subject.brokerOf(checked.logDir);
    const PartitionDir& partition = checked.files;
    const bool isLive = partition.name && partition.name->state == PartitionDirState::Live;
    const bool isKnownCopy = broker.manifest != nullptr || broker.source == BrokerSource::LiveCopy;
    if (!isKnownCopy || !isLive || partition.dir == kClusterMetadataDir) {
        return std::nullopt;
    }

    FindingDraft note = draftOfLogDir("segments-needed", Severity::Info, partition.dir, {});
    note.logDir = static_cast<std::uint32_t>(checked.logDir);
    const CopyOrder order(partition, broker);

    if (const std::optional<Segment> active = unsentActiveSegment(checked, subject)) {
        // If the file list already proves the loss, that finding asks for the whole partition.
        const bool isSettled = std::ranges::any_of(checked.account.ranges, [](const AccountRange& range) {
            return isDamage(range.state) && range.location == AccountRange::Location::End;
        });
        if (isSettled || !order.isListedTooShort(*active)) {
            return std::nullopt;
        }
        note.variant("end").fact("files", active->log.name).segment = active->base;
        note.places.push_back({.offset = active->base});
        return std::move(note).finish();
    }

    // For any other source, the findings about the end of the log are not dropped, and speak for themselves.
    const LogStory* const story = subject.evidence().storyOf(broker.nodeId, subject.brokers().size() == 1);
    if (broker.source != BrokerSource::LiveCopy || order.endByAllFiles(story) != CopiedEnd::Doubtful) {
        return std::nullopt;
    }
    note.variant("again");
    return std::move(note).finish();
}

std::optional<Finding> requestForUnindexedSegment(const PartitionChecked& checked, const Case& subject)
{
    // A running broker rolls, compacts and deletes segments between the listing and the copy.
    const Broker& broker = subject.brokerOf(checked.logDir);
    const PartitionDir& partition = checked.files;
    const bool isAtRest = broker.manifest != nullptr &&
                          broker.manifest->broker == CollectorManifest::BrokerState::Stopped && !broker.wasRunning();
    if (!isAtRest || !partition.name || partition.name->state != PartitionDirState::Live) {
        return std::nullopt;
    }

    // Of the small files, the list keeps only the number. If fewer are here, the index may just not have been sent.
    const PartitionOnBroker* const listed = listedPartition(subject, checked.logDir, partition.dir);
    const auto isSmall = [](const NamedFile& file) { return file.name.kind != FileKind::Log; };
    if (listed == nullptr || std::cmp_less(std::ranges::count_if(partition.files, isSmall), listed->otherFiles)) {
        return std::nullopt;
    }

    for (const Segment& segment : unsentSegments(subject, checked.logDir, partition)) {
        if (!segment.index && segment.log.size > 0) {
            FindingDraft note = draftOfLogDir("segments-needed", Severity::Info, partition.dir, {});
            note.logDir = static_cast<std::uint32_t>(checked.logDir);
            note.variant("no-index").fact("files", segment.log.name).segment = segment.base;
            return std::move(note).finish();
        }
    }
    return std::nullopt;
}

} // namespace core
