// The findings of a partition are judged in two rounds. The first goes by where each finding is. The second takes the
// findings that follow from others, such as the gap in a producer's sequence numbers behind a segment that was cut off.

#include "core/diagnosis/copies/copy_judge.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/catalogue/copy_rows.h"
#include "core/diagnosis/check_log_dir/left_out_kinds.h"
#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/copies/short_reads.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/offsets/copy_window.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/diagnosis/replicas/copied_replica.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

/// Whether `holds` is true for the place of any row that has the finding.
bool anyCopyRowHolds(const Finding& finding, const std::function<bool(CopyPlace)>& holds)
{
    return std::ranges::any_of(copyRows(), [&](const CopyRow& row) {
        return !finding.harmless && isAmong(finding.id, row.findings) && holds(row.place);
    });
}

/// For a finding about a topic ID that the cluster metadata lacks. Whether the topic was created or deleted between the
/// copies of the partition and of the metadata, which can come from another node.
bool isOfTopicChangedBetweenCopies(const Finding& finding, const Case& subject)
{
    const Broker& broker = subject.brokerOf(finding.logDir);
    if (broker.source != BrokerSource::LiveCopy || broker.cluster == nullptr || !broker.cluster->lastTime) {
        return false;
    }
    // A running broker removes the replicas of a deleted topic at once.
    const std::optional<TextArg> topicId = finding.evidence.find("topicId");
    if (topicId && isProblem(finding) && broker.cluster->quorum.deletedTopicIds.contains(topicId->text)) {
        return true;
    }

    const Result<std::optional<DirEntry>> file =
        subject.logDirs()[finding.logDir].directory->find(joinPath(finding.dir, kPartitionMetadataFile));
    if (!file || !file.value()) {
        return false;
    }

    // Archives round file times down, and the clocks of two hosts differ a little.
    constexpr std::int64_t kSlackMs = 5000;
    // A plain cp gives every file the time of copying. Without a manifest, only the distance tells that.
    constexpr std::int64_t kLongestPauseMs = std::int64_t{6} * 60 * 60 * 1000;
    const TimestampMs created{file.value()->mtimeMs};
    const TimestampMs metadataTime = std::max(*broker.cluster->lastTime, TimestampMs{0});
    const bool isBrokersTime = broker.manifest != nullptr && broker.manifest->finished
                                   ? created.value - kSlackMs <= broker.manifest->finished->value
                                   : created.value - kLongestPauseMs <= metadataTime.value;
    return isBrokersTime && created.value + kSlackMs >= metadataTime.value;
}

class PartitionJudge {
public:
    PartitionJudge(const PartitionDir& partition, const Broker& broker, const LogStory* story)
        : partition_(partition)
        , broker_(broker)
        , story_(story)
        , window_(partition, broker)
        , hasLostEnd_(CopyOrder(partition, broker).endByAllFiles(story) == CopiedEnd::Lost)
        , lacksOffsetIndexes_(window_.showsDeletedIndexes(FileKind::OffsetIndex))
        , lacksTimeIndexes_(window_.showsDeletedIndexes(FileKind::TimeIndex))
    {
    }

    void judge(std::span<Finding> findings) const
    {
        if (!window_.isPossible()) {
            return;
        }
        for (Finding& finding : findings) {
            finding.assumes.crash = !showsLostEnd(finding) && !isOfDeletedIndex(finding) &&
                                    anyCopyRowHolds(finding, [&](CopyPlace place) { return isAt(place, finding); });
        }

        const auto isOwnCut = [](const Finding& each) {
            return isProblem(each) && !each.assumes.crash && isAmong(each.id, kCutsOfLog);
        };
        // A failed read that no other damage accounts for has met the end at which the copy only seems to break off.
        if (std::ranges::none_of(findings, isOwnCut)) {
            for (Finding& finding : findings) {
                finding.assumes.crash = finding.assumes.crash && !showsEndThatBrokerMet(finding);
            }
        }
        if (hasLostEnd_ || std::ranges::any_of(findings, isOwnCut)) {
            return;
        }
        const auto isCutByCopy = [](const Finding& each) { return each.assumes.crash && isAmong(each.id, kCutsOfLog); };
        const bool hasCut = std::ranges::any_of(findings, isCutByCopy);
        const bool hasAny = std::ranges::any_of(findings, assumesCrash);
        const auto follows = [&](CopyPlace place) {
            return (place == CopyPlace::AfterCutLog && hasCut) || (place == CopyPlace::AfterAny && hasAny);
        };
        for (Finding& finding : findings) {
            finding.assumes.crash = finding.assumes.crash || anyCopyRowHolds(finding, follows);
        }
    }

    bool showsCrash(const Finding& finding) const
    {
        return isProblem(finding) && !finding.assumes.crash && isAmong(finding.id, kSignsOfCrash) &&
               window_.isPossible() && isInWrittenSegment(finding);
    }

private:
    bool showsLostEnd(const Finding& finding) const
    {
        if (!hasLostEnd_ || !isAmong(finding.id, kSignsOfLostEnd)) {
            return false;
        }
        const std::optional<Offset> base = segmentOf(finding);
        return !base || partition_.segments.empty() || *base >= partition_.segments.back().base;
    }

    bool showsEndThatBrokerMet(const Finding& finding) const
    {
        if (partition_.segments.empty() || !(isAmong(finding.id, kSignsOfLostEnd) || isAmong(finding.id, kCutsOfLog))) {
            return false;
        }
        // A checkpoint beyond the end of the log names no segment.
        const std::optional<OffsetSpan> missing = missingOffsetsOf(finding);
        const Offset offset = missing ? missing->from : segmentOf(finding).value_or(partition_.segments.back().base);
        const Segment* const segment = partition_.segmentOf(offset);
        return segment != nullptr && hasBrokerMetEndOf(*segment, partition_, story_);
    }

    bool isOfDeletedIndex(const Finding& finding) const
    {
        return (lacksOffsetIndexes_ && isAmong(finding.id, findingsOfAbsent(FileKind::OffsetIndex))) ||
               (lacksTimeIndexes_ && isAmong(finding.id, findingsOfAbsent(FileKind::TimeIndex)));
    }

    bool isAt(CopyPlace place, const Finding& finding) const
    {
        switch (place) {
        case CopyPlace::Anywhere:
            return true;
        case CopyPlace::LogEnd:
            return window_.explainsShortLog();
        case CopyPlace::WrittenSegment:
            return isInWrittenSegment(finding);
        case CopyPlace::GrowingLog:
            return segmentOf(finding) && window_.mayEndEarly(*segmentOf(finding));
        case CopyPlace::EmptyFile:
            return isAboutEmptyFile(finding) && isInWrittenSegment(finding);
        case CopyPlace::ZeroedEntry:
            return isInWrittenSegment(finding) && isAtZeros(finding);
        case CopyPlace::ZeroedLog:
            return isInWrittenSegment(finding) && (broker_.source == BrokerSource::LiveCopy || isPreallocated());
        case CopyPlace::CleanedSegment:
            return window_.wasCleaned();
        case CopyPlace::CleanedStart:
            return window_.wasCleaned() && !finding.places.empty() && finding.places.front().filePos == 0;
        case CopyPlace::DueSegment:
            // A file that is absent beside its segment costs no record, so the file times need not prove the deletion.
            return (window_.hasShortRetention() && isAboutAbsentFile(finding)) ||
                   window_.wasDue(segmentOf(finding).value_or(partition_.logStart().value_or(Offset{})));
        case CopyPlace::NoSegmentLeft:
            return partition_.segments.empty() && window_.explainsShortLog();
        case CopyPlace::Gap:
            return missingOffsetsOf(finding) && window_.explainsGap(*missingOffsetsOf(finding));
        case CopyPlace::DeletedGap:
            return missingOffsetsOf(finding) && window_.wasDeleted(*missingOffsetsOf(finding));
        case CopyPlace::NewestEpoch:
            return isOfNewestEpoch(finding);
        case CopyPlace::GraylogJournal:
            return isGraylogJournal(partition_);
        default:
            return false;
        }
    }

    /// A file without a .log file belongs to no segment, so its name must tell.
    static std::optional<Offset> segmentOf(const Finding& finding)
    {
        return finding.segment ? finding.segment : parseFileName(finding.file).base;
    }

    bool isInWrittenSegment(const Finding& finding) const
    {
        const std::optional<Offset> base = segmentOf(finding);
        return base && window_.wasWritten(*base);
    }

    bool isAboutAbsentFile(const Finding& finding) const
    {
        return std::ranges::none_of(partition_.files,
                                    [&finding](const NamedFile& file) { return file.entry.name == finding.file; });
    }

    bool isAboutEmptyFile(const Finding& finding) const
    {
        return std::ranges::any_of(partition_.files, [&finding](const NamedFile& file) {
            return file.entry.name == finding.file && file.entry.size == 0;
        });
    }

    bool isAtZeros(const Finding& finding) const
    {
        const Result<FileContent> file = openFile(partition_, finding.file);
        const auto hasOnlyZeros = [&file](const FindingPlace& place) {
            const Bytes bytes = file.value().bytes(place.filePos, place.length);
            return !bytes.empty() && std::ranges::count(bytes, std::byte{0}) == std::ssize(bytes);
        };
        return file && !finding.places.empty() && std::ranges::all_of(finding.places, hasOnlyZeros);
    }

    bool isPreallocated() const
    {
        const Settings settings = broker_.settingsOf(partition_);
        const auto isOn = [&settings](const char* name) {
            return settings.isGiven(name) && settings.given.at(name) == "true";
        };
        return isOn("preallocate") || isOn("log.preallocate");
    }

    /// The leader changed after leader-epoch-checkpoint was read, and before the active segment was.
    bool isOfNewestEpoch(const Finding& finding) const
    {
        const std::optional<TextArg> epoch = finding.evidence.find("leaderEpoch");
        const std::optional<TextArg> segment = finding.evidence.find("segment");
        if (!epoch || !segment || !partition_.leaderEpochs || partition_.leaderEpochs->entries.empty()) {
            return false;
        }
        constexpr std::int64_t kMostElectionsInCopy = 4;
        const std::int64_t elections = epoch->number - partition_.leaderEpochs->entries.back().epoch;
        return elections > 0 && elections <= kMostElectionsInCopy && window_.wasWritten(Offset{segment->number});
    }

    const PartitionDir& partition_;
    const Broker& broker_;
    const LogStory* story_;
    const CopyWindow window_;
    const bool hasLostEnd_;
    const bool lacksOffsetIndexes_;
    const bool lacksTimeIndexes_;
};

} // namespace

bool mayBeLiveCopy(const Broker& broker)
{
    return broker.source == BrokerSource::LiveCopy || broker.source == BrokerSource::CrashedOrCopied;
}

void judgeRootFindings(std::span<Finding> findings, const Case& subject)
{
    for (Finding& finding : findings) {
        finding.assumes.crash = anyCopyRowHolds(finding, [&](CopyPlace place) {
            return place == CopyPlace::Anywhere ||
                   (place == CopyPlace::ChangedTopic && isOfTopicChangedBetweenCopies(finding, subject));
        });
    }
}

bool judgePartitionFindings(std::span<Finding> findings, const PartitionChecked& checked, const Case& subject)
{
    // Most partitions have only normal states, and a broker can have thousands.
    if (std::ranges::all_of(findings, &Finding::harmless)) {
        return false;
    }
    const Broker& broker = subject.brokerOf(checked.logDir);
    const PartitionJudge judge(checked.files, broker,
                               subject.evidence().storyOf(broker.nodeId, subject.brokers().size() == 1));
    judge.judge(findings);
    return std::ranges::any_of(findings, [&judge](const Finding& each) { return judge.showsCrash(each); });
}

void explainAccountByCopy(Account& account, std::span<const Finding> findings, const PartitionDir& partition,
                          const Broker& broker)
{
    if (std::ranges::none_of(account.ranges, &AccountRange::isUnexplained)) {
        return;
    }

    // The window goes by offsets alone. It does not know a wrong CRC from an incomplete batch, nor what a file list
    // shows.
    const CopyWindow window(partition, broker);
    for (AccountRange& range : account.ranges) {
        const Segment* const segment = partition.segmentOf(range.offsets.from);
        const auto isOwnProblemThere = [&](const Finding& each) {
            const bool isCorruptSegment = segment != nullptr && each.segment == segment->base &&
                                          each.has(Trait::CorruptLog | Trait::CorruptHeader);
            const bool lacksOffsets = missingOffsetsOf(each).value_or(OffsetSpan{}).contains(range.offsets.from);
            const bool lacksEnd = range.location == AccountRange::Location::End && isAmong(each.id, kSayEndIsLost);
            const bool isOpen = isProblem(each) || each.has(Trait::Unsettled);
            return isOpen && !each.assumes.crash && (isCorruptSegment || lacksOffsets || lacksEnd);
        };
        if (isDamage(range.state) && std::ranges::none_of(findings, isOwnProblemThere)) {
            window.explain(range);
        }
    }
}

void judgeReplicaFinding(Finding& finding, std::span<const SurveyedPartition> surveys, const Case& subject)
{
    const Broker& broker = subject.brokerOf(finding.logDir);
    if (!mayBeLiveCopy(broker)) {
        return;
    }
    const auto hasReplica = [&finding](const SurveyedPartition& each) {
        return each.partition.name == finding.dir &&
               std::ranges::count(each.partition.replicas, finding.logDir, &ReplicaState::logDir) > 0;
    };
    const auto surveyed = std::ranges::find_if(surveys, hasReplica);
    if (surveyed == surveys.end()) {
        return;
    }

    const std::vector<ReplicaState>& states = surveyed->partition.replicas;
    const auto own =
        static_cast<std::size_t>(std::ranges::find(states, finding.logDir, &ReplicaState::logDir) - states.begin());
    const auto windowOf = [&](std::size_t replica) {
        return CopyWindow(surveyed->files[replica].files, subject.brokerOf(states[replica].logDir));
    };
    const auto holds = [&](CopyPlace place) {
        const std::optional<ExtraKeys>& keys = states[own].extraKeys;
        if (place == CopyPlace::ReplicaKeys) {
            const bool isOnlyAboutKeys = keys && !surveyed->comparison.needs[own].divergedAt;
            return isOnlyAboutKeys && windowOf(keys->replicaWithout).isPossible() &&
                   windowOf(keys->replicaWithout).wasCleaned();
        }
        const PartitionDir& files = surveyed->files[own].files;
        const LogStory* const story = subject.evidence().storyOf(broker.nodeId, /*alone=*/false);
        if (!files.segments.empty() && hasBrokerMetEndOf(files.segments.back(), files, story)) {
            return false;
        }
        const CopyWindow window = windowOf(own);
        return place == CopyPlace::ReplicaGaps && window.isPossible() &&
               copyExplainsAllGaps(states[own], files, window);
    };
    finding.assumes.crash = anyCopyRowHolds(finding, holds);
}

bool mayResultFromCopy(const Finding& ofReplica)
{
    return anyCopyRowHolds(ofReplica, [](CopyPlace place) { return place == CopyPlace::ReplicaGaps; });
}

Finding liveCopyNote()
{
    FindingDraft note = draftOfLogDir("fs-live-copy", Severity::Info, {}, {});
    note.variant("known");
    return std::move(note).finish();
}

} // namespace core
