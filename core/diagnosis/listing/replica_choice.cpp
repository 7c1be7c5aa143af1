// The choice narrows the replicas down in three steps:
//   1. To those with the current topic ID. The others are left over from a deleted topic of the same name.
//   2. To those with the partition's history of leader epochs, as compareReplicas() finds it for the check. A diverged
//      replica can be the longest one, but it truncates its log as soon as it follows.
//   3. To the one that lacks the fewest offsets of that history, whether in holes or at its end.
//
// No replica need have everything, so the notes then count what each of the others has beyond the chosen one.

#include "core/diagnosis/listing/replica_choice.h"

#include <algorithm>
#include <tuple>
#include <unordered_map>

#include "core/case/case.h"
#include "core/case/server_log/quote_text.h"
#include "core/diagnosis/listing/left_out_offsets.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_survey/partition_assignment.h"
#include "core/diagnosis/replica_survey/replica_glance.h"
#include "core/records/query/record_list.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// For a replica that has lost its leader-epoch-checkpoint.
std::vector<EpochEntry> epochsByWalking(const PartitionDir& files, const RunContext& context)
{
    std::vector<EpochEntry> epochs;
    const auto takeBlock = [&epochs](const Segment&, const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            const std::int32_t epoch = batch.header.partitionLeaderEpoch;
            if (batch.crcValid() && !batch.header.isLegacy() && epoch > (epochs.empty() ? -1 : epochs.back().epoch)) {
                epochs.push_back({.epoch = epoch, .startOffset = batch.header.baseOffset});
            }
        }
        return true;
    };
    std::ignore =
        walkPartition(files, files.segments, context, takeBlock, [](const auto&, const auto&) { return true; });
    return epochs;
}

Offset deletedBelowIn(const PartitionDir& files)
{
    return provenLogStart(files).value_or(Offset{});
}

/// When the replica was last written, by its records or else by the creation of its directory.
std::optional<TimestampMs> lastSignOfLife(const PartitionDir& files)
{
    for (auto segment = files.segments.rbegin(); segment != files.segments.rend(); ++segment) {
        const SegmentGlance glance = glanceSegment(files, *segment);
        if (glance.firstTimestamp) {
            return std::max(glance.firstTimestamp, glance.lastTimestamp);
        }
    }
    const auto created = std::ranges::find(files.files, FileKind::PartitionMetadata,
                                           [](const NamedFile& file) { return file.name.kind; });
    return created != files.files.end() ? std::optional(TimestampMs{created->entry.mtimeMs}) : std::nullopt;
}

class ReplicaChooser {
public:
    ReplicaChooser(std::span<const OfferedReplica> offered, ChoiceDepth depth, const CaseSource& caseSource,
                   const RunContext& context)
        : offered_(offered)
        , readsBatches_(depth == ChoiceDepth::Batches)
        , caseSource_(caseSource)
        , context_(context.withoutProgress())
        , partition_{.name = offered.front().files->dir}
    {
        for (const OfferedReplica& replica : offered_) {
            addReplica(replica);
        }
        findHistory();
    }

    std::size_t choose()
    {
        // A closer look can reveal holes. The others need none once a replica stays the best after it.
        std::size_t best = bestReplica();
        while (!logs_[best].isExamined && !context_.stopRequested()) {
            examine(best);
            best = bestReplica();
        }
        return best;
    }

    std::vector<Text> notesOnOthers(std::size_t chosen)
    {
        examine(chosen);
        std::vector<Text> notes;
        for (std::size_t other = 0; other < offered_.size(); ++other) {
            if (other == chosen || unlistedOffsetsOf(other, chosen).empty()) {
                continue;
            }
            examine(other);
            if (Text note = noteOn(other, chosen); !note.empty()) {
                notes.push_back(std::move(note));
            }
        }
        return notes;
    }

private:
    struct Log {
        Offset start = {}; // the offsets before it were deleted
        OffsetSet intact = {};
        bool isExamined = false; // until then, it is taken to have no holes
    };

    void addReplica(const OfferedReplica& replica)
    {
        const PartitionDir& files = *replica.files;
        ReplicaState state = replica.surveyed != nullptr ? *replica.surveyed : glanceReplica(files);
        if (state.epochs.empty() && readsBatches_) {
            state.epochs = epochsByWalking(files, context_);
        }

        const Offset firstBase = files.segments.empty() ? state.end : files.segments.front().base;
        const Offset start = std::max(firstBase, deletedBelowIn(files));
        logs_.push_back({.start = start, .intact = OffsetSet({OffsetSpan{start, state.end}})});
        partition_.replicas.push_back(std::move(state));
    }

    void examine(std::size_t replica)
    {
        Log& log = logs_[replica];
        if (std::exchange(log.isExamined, true)) {
            return;
        }
        const PartitionDir& files = *offered_[replica].files;
        MissingOffsets missing(files, caseSource_, context_);

        std::vector<OffsetSpan> spans;
        std::ranges::transform(missing.in(kAllOffsets), std::back_inserter(spans), &MissingRange::offsets);
        std::ranges::transform(partition_.replicas[replica].holes, std::back_inserter(spans), &SurveyedHole::offsets);
        const OffsetSet holes = OffsetSet(std::move(spans)).from(deletedBelowIn(files));

        log.start = holes.empty() ? log.start : std::min(log.start, holes.first());
        log.intact = readsBatches_ ? missing.intactOffsets() : log.intact - holes;
    }

    /// Steps 1 and 2. The metadata only matters if the replicas contradict each other.
    void findHistory()
    {
        needs_ = compareReplicas(partition_).needs;
        if (std::ranges::all_of(needs_, sharesHistory)) {
            return;
        }

        addAssignment();
        const std::string topicId = currentTopicId();
        if (partition_.assignment && partition_.assignment->topicId != topicId) {
            partition_.assignment.reset();
        }
        // The leader epochs of another topic must have no say.
        for (ReplicaState& replica : partition_.replicas) {
            replica.absent = !replica.topicId.empty() && replica.topicId != topicId;
        }
        needs_ = compareReplicas(partition_).needs;
        for (std::size_t i = 0; i < needs_.size(); ++i) {
            needs_[i].otherTopic = partition_.replicas[i].absent;
        }
    }

    static bool sharesHistory(const ReplicaNeeds& needs) { return !needs.otherTopic && !needs.divergedAt; }

    void addAssignment()
    {
        const Case* const subject = caseSource_();
        if (subject == nullptr || subject->logDirs().empty()) {
            return;
        }
        const PartitionDir& files = *offered_.front().files;
        const Broker& broker = subject->brokerOf(files);
        if (const std::shared_ptr<const ClusterState> cluster = subject->newestMetadata(broker, context_)) {
            partition_.assignment = assignmentOf(*cluster, files.dir, broker.settingsOf(files));
            partition_.rules = std::make_shared<const ElectionRules>(electionRulesOf(*cluster));
        }
    }

    /// A topic that is created again starts with leader epoch 0, so without the metadata only the times can tell.
    std::string currentTopicId() const
    {
        std::string newest;
        std::optional<TimestampMs> newestTime;
        for (std::size_t i = 0; i < offered_.size(); ++i) {
            const std::string& topicId = partition_.replicas[i].topicId;
            if (topicId.empty()) {
                continue;
            }
            if (partition_.knowsTopicId() && topicId == partition_.assignment->topicId) {
                return topicId;
            }
            if (const auto time = lastSignOfLife(*offered_[i].files); newest.empty() || time > newestTime) {
                newest = topicId;
                newestTime = time;
            }
        }
        return newest.empty() && partition_.assignment ? partition_.assignment->topicId : newest;
    }

    /// Step 3.
    std::size_t bestReplica() const
    {
        OffsetSet history;
        for (std::size_t i = 0; i < logs_.size(); ++i) {
            if (!needs_[i].otherTopic) {
                history = history | logs_[i].intact.below(needs_[i].divergedAt.value_or(kAllOffsets.to));
            }
        }

        // What retention has deleted is no lack, and only breaks a tie. Before that comes the replica that has heard of
        // the last DeleteRecords.
        const auto faultsOf = [&](std::size_t i) {
            const OffsetSet lacking = history - logs_[i].intact;
            const Offset deletedTo = deletedBelowIn(*offered_[i].files);
            return std::tuple(needs_[i].otherTopic, needs_[i].divergedAt.has_value(),
                              lacking.from(logs_[i].start).size(), -deletedTo.value, lacking.size());
        };
        std::size_t best = 0;
        for (std::size_t i = 1; i < logs_.size(); ++i) {
            best = faultsOf(i) < faultsOf(best) ? i : best;
        }
        return best;
    }

    OffsetSet unlistedOffsetsOf(std::size_t other, std::size_t chosen) const
    {
        const OffsetSet& intact = logs_[other].intact;
        if (needs_[other].otherTopic) {
            return intact;
        }
        const OffsetSet lacking = (intact - logs_[chosen].intact).from(deletedBelowIn(*offered_[chosen].files));
        return lacking | intact.from(needs_[other].divergedAt.value_or(kAllOffsets.to));
    }

    /// Empty if the chosen replica has all records of the other.
    Text noteOn(std::size_t other, std::size_t chosen) const
    {
        const OffsetSet unlisted = unlistedOffsetsOf(other, chosen);
        if (unlisted.empty()) {
            return {};
        }
        const char* why = TR("%1 is read, and lacks them.");
        if (needs_[other].otherTopic) {
            why = TR("%1 is read, and has another topic ID.");
        } else if (needs_[other].divergedAt) {
            why = TR("It has diverged from %1, which is read.");
        }

        // Compaction may have removed the records of some offsets.
        const Text count{
            {TR_N("%1 has up to %n records that are left out (offsets %2 to %3)."),
             "%1 has up to %n record that is left out (offsets %2 to %3)."},
            {arg::name(offered_[other].name), unlisted.first(), arg::offset(unlisted.spans().back().to.value - 1)},
            unlisted.size()};
        return sentencesAsOneText({count, sentence(why, {arg::name(offered_[chosen].name)})});
    }

    const std::span<const OfferedReplica> offered_;
    const bool readsBatches_;
    const CaseSource& caseSource_;
    const RunContext context_;

    // The replicas in these are in the order of offered_.
    PartitionReplicas partition_;
    std::vector<Log> logs_;
    std::vector<ReplicaNeeds> needs_;
};

} // namespace

std::vector<std::vector<std::size_t>> groupByPartition(std::span<const ReplicaIdentity> dirs)
{
    std::vector<std::vector<std::size_t>> partitions;
    std::unordered_map<std::string_view, std::vector<std::size_t>> partitionsByName;
    for (std::size_t number = 0; number < dirs.size(); ++number) {
        const ReplicaIdentity& dir = dirs[number];
        const auto mayBeItsCluster = [&](std::size_t partition) {
            return std::ranges::all_of(partitions[partition], [&](std::size_t replica) {
                const std::string& other = dirs[replica].clusterId;
                return other.empty() || dir.clusterId.empty() || other == dir.clusterId;
            });
        };

        std::vector<std::size_t>& namesakes = partitionsByName[dir.dirName];
        const auto own = dir.dirName.empty() ? namesakes.end() : std::ranges::find_if(namesakes, mayBeItsCluster);
        if (own != namesakes.end()) {
            partitions[*own].push_back(number);
        } else {
            namesakes.push_back(partitions.size());
            partitions.push_back({number});
        }
    }
    return partitions;
}

ReplicaChoice chooseReplica(std::span<const OfferedReplica> replicas, ChoiceDepth depth, const CaseSource& caseSource,
                            const RunContext& context)
{
    if (replicas.size() == 1) {
        return {};
    }
    ReplicaChooser chooser(replicas, depth, caseSource, context);
    const std::size_t chosen = chooser.choose();
    return {chosen, chooser.notesOnOthers(chosen)};
}

std::vector<Text> notesOnOtherReplicas(std::span<const OfferedReplica> replicas, std::size_t chosen,
                                       const CaseSource& caseSource, const RunContext& context)
{
    return ReplicaChooser(replicas, ChoiceDepth::Batches, caseSource, context).notesOnOthers(chosen);
}

} // namespace core
