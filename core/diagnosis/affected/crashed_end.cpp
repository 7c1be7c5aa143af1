// A power failure loses pages that were written, and perhaps acknowledged, but not flushed. Three things show them:
//   - The offset index points behind the last valid batch. A broker adds an entry only after it has written the batch.
//   - The corrupt end begins with the header of the next batch, and is as long as that says.
//   - The log ends in zeros or foreign bytes. That alone gives no offsets, and is no proof.
// An incomplete last batch alone proves no loss, because its write may never have finished. But a log that has lost its
// last pages looks the same, so the end is open. So is an end that batches of another log have overwritten, and one
// that went with the directory of the last in-sync replica.

#include "core/diagnosis/affected/crashed_end.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/offsets/ascending_index.h"
#include "core/diagnosis/replica_states/elections.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

/// What the files of one active segment show.
class CrashedSegment {
public:
    CrashedSegment(const PartitionDir& files, const FileContent& log, std::span<const Finding* const> problems)
        : files_(files)
        , segment_(files.segments.back())
        , log_(log)
    {
        for (const Finding* const problem : problems) {
            for (const FindingPlace& place : problem->places) {
                if (problem->file == segment_.log.name && place.filePos + place.length >= segment_.log.size) {
                    corruptEnd_ = problem;
                    place_ = place;
                }
                if (problem->file == segment_.log.name && problem->has(Trait::Misdirected)) {
                    misdirectedEnd_ = place.filePos + place.length;
                }
            }
        }
    }

    bool hasCorruptEnd() const { return corruptEnd_ != nullptr; }
    bool hasUnreadableEnd() const { return hasCorruptEnd() && corruptEnd_->has(Trait::ReadError); }
    bool isCorrectable() const { return hasCorruptEnd() && !corruptEnd_->repair.patches.empty(); }

    /// Returns the offset after the furthest that was written, or `knownEnd` if that is further.
    Offset writtenEnd(Offset knownEnd) const
    {
        Offset end = knownEnd;
        const std::uint64_t validBytes = hasCorruptEnd() ? place_.filePos : segment_.log.size;
        const auto offsets = indexIfAscending<OffsetIndexView>(files_, segment_.index, segment_.base);
        if (offsets.entries() > 0) {
            const auto last = offsets.at(offsets.entries() - 1);
            end = std::cmp_greater_equal(last.position, validBytes) ? std::max(end, last.offset + 1) : end;
        }

        const std::optional<BatchHeader> next = hasLostPages() ? batchAt(log_.bytes(), place_.filePos) : std::nullopt;
        if (next && next->baseOffset == firstCorruptOffset()) {
            end = std::max(end, next->nextOffset());
        }

        // A time index has no positions, so by itself it could as well have a flipped bit.
        const auto times = indexIfAscending<TimeIndexView>(files_, segment_.timeIndex, segment_.base);
        if (times.entries() > 0 && (hasCorruptEnd() || end > knownEnd)) {
            end = std::max(end, times.at(times.entries() - 1).offset + 1);
        }
        return end;
    }

    /// Whether nothing explains the bytes that follow `knownEnd`. With log.preallocate, a segment has its full size.
    bool mayHaveHadRecordsAt(Offset knownEnd, const Settings& settings) const
    {
        return hasLostPages() && firstCorruptOffset() == knownEnd &&
               std::cmp_not_equal(segment_.log.size, settings.segmentBytes);
    }

    bool endsInIncompleteBatch() const
    {
        return hasCorruptEnd() && corruptEnd_->has(Trait::CorruptTail) &&
               !isAmong(corruptEnd_->id, kUnreadableLogEnd) && !corruptEnd_->evidence.find("plainTextBytes");
    }

    /// Corrupt bytes can follow them, since a page rarely ends with a batch.
    bool endsInMisdirectedBatches() const { return hasCorruptEnd() && misdirectedEnd_ >= place_.filePos; }

private:
    Offset firstCorruptOffset() const { return place_.offset.value_or(segment_.base); }

    /// Text was appended by another program.
    bool hasLostPages() const
    {
        return hasCorruptEnd() && isAmong(corruptEnd_->id, kUnreadableLogEnd) &&
               !corruptEnd_->evidence.find("plainTextBytes");
    }

    const PartitionDir& files_;
    const Segment& segment_;
    const FileContent& log_;
    const Finding* corruptEnd_ = nullptr;
    FindingPlace place_; // of `corruptEnd_`
    std::optional<std::uint64_t> misdirectedEnd_;
};

/// The offset below which the accounts and the comparison of replicas say what became of each record.
Offset accountedEndOf(const PartitionEvidence& evidence)
{
    Offset end;
    for (const ReplicaAccount* const replica : evidence.replicas) {
        end = std::max(end, replica->account.end());
    }
    if (evidence.compared != nullptr) {
        for (const ReplicaState& replica : evidence.compared->partition.replicas) {
            end = std::max(end, replica.end);
        }
    }
    return end;
}

bool wasReadToItsEnd(const Account& account)
{
    return account.ranges.empty() ||
           (account.ranges.back().state != OffsetState::Present && account.ranges.back().state != OffsetState::NotSent);
}

/// Whether the replica's own batches reach `end`, and not only its high watermark.
bool hasBatchesUpTo(const Account& account, Offset end)
{
    return account.end() == end &&
           (account.ranges.empty() || !isDamagedRange(account.ranges.back()) || account.ranges.back().correctable);
}

} // namespace

bool canShowDestroyedEnd(const Finding& finding)
{
    const bool pointsBeyondLog =
        finding.has(Trait::DanglingEntry) && finding.has(Trait::OffsetIndex | Trait::TimeIndex);
    return isProblem(finding) && (pointsBeyondLog || finding.has(Trait::CorruptLog | Trait::WrongCrc));
}

CrashedEndFinder::CrashedEndFinder(const Assessment& assessment, const Case& subject, const RunContext& context)
    : assessment_(assessment)
    , case_(subject)
    , context_(context)
    , roots_(subject)
{
}

CrashedEnd CrashedEndFinder::endOf(const PartitionEvidence& evidence, std::span<const AffectedEntry> lost)
{
    // Raft flushes a metadata record before it acknowledges it.
    if (evidence.name == kClusterMetadataDir) {
        return {};
    }
    const Offset knownEnd = accountedEndOf(evidence);
    const auto lostEnd = std::ranges::find_if(lost, [knownEnd](const AffectedEntry& each) {
        return each.state != RecordState::GivenUp && !each.offsets.from(knownEnd + -1).empty();
    });

    CrashedEnd end{.destroyed = {.bound = evidence.hasOnlyRecords() ? CountBound::AtLeast : CountBound::UpTo,
                                 .after = lostEnd != lost.end() ? lostEnd->after : StateAfter::NeedsReplicaOrBackup,
                                 .isAboveWatermark = true}};
    for (const ReplicaAccount* const replica : evidence.replicas) {
        const bool isBeingWritten =
            case_.brokerOf(replica->logDir).wasRunning() && !evidence.hasProblem(Trait::ReadError);
        if (isBeingWritten || !wasReadToItsEnd(replica->account) || context_.stopRequested()) {
            continue;
        }
        addEndOfReplica(end, *replica, evidence);

        // A log that has lost all up to a stale high watermark has lost what followed too.
        const BrokerSource source = assessment_.sources.at(case_.logDirs()[replica->logDir].broker);
        if (lostEnd != lost.end() && (source == BrokerSource::Crashed || source == BrokerSource::CrashedOrCopied)) {
            end.openFrom = end.openFrom.value_or(knownEnd);
        }
    }
    if (evidence.compared != nullptr && hasLostLastInSyncLog(evidence.compared->partition)) {
        end.openFrom = end.openFrom.value_or(knownEnd);
    }
    end.destroyed.count = std::max<std::int64_t>(end.destroyed.offsets.size(), 0);
    return end;
}

void CrashedEndFinder::addEndOfReplica(CrashedEnd& end, const ReplicaAccount& replica,
                                       const PartitionEvidence& evidence)
{
    std::vector<const Finding*> problems;
    std::ranges::copy_if(evidence.problems, std::back_inserter(problems), [&replica](const Finding* each) {
        return each->logDir == replica.logDir && (canShowDestroyedEnd(*each) || each->has(Trait::ReadError));
    });
    if (problems.empty()) {
        return;
    }

    const Result<PartitionDir> glanced = roots_.glance(replica.logDir, evidence.name);
    if (!glanced || glanced.value().root->cleanMarker || glanced.value().segments.empty()) {
        return;
    }
    const PartitionDir& files = glanced.value();
    const Result<FileContent> log = openFile(files, files.segments.back().log.name);
    if (!log || log.value().bytes().size() != files.segments.back().log.size) {
        return;
    }

    const CrashedSegment segment(files, log.value(), problems);
    const Offset knownEnd = accountedEndOf(evidence);
    const OffsetSet offsets({{knownEnd, segment.writtenEnd(knownEnd)}});
    // What a failing disk hides is not destroyed, and a read error elsewhere shows nothing about the end.
    if (segment.hasUnreadableEnd()) {
        end.openFrom = segment.writtenEnd(knownEnd);
        end.destroyed.offsets = end.destroyed.offsets | offsets;
        end.destroyed.replicas.push_back({replica.logDir, offsets});
        end.destroyed.state = RecordState::Unreadable;
        end.destroyed.isAboveWatermark = false;
    }
    if (evidence.hasProblem(Trait::ReadError) || segment.isCorrectable()) {
        return;
    }

    const bool isRefetched =
        std::ranges::any_of(problems, [](const Finding* each) { return each->has(Trait::Refetched); });
    if ((segment.endsInIncompleteBatch() || segment.endsInMisdirectedBatches()) && !isRefetched &&
        hasBatchesUpTo(replica.account, knownEnd)) {
        end.openFrom = knownEnd;
    }

    const Settings settings = case_.brokerOf(replica.logDir).settingsOf(files);
    if (offsets.empty() && !segment.mayHaveHadRecordsAt(knownEnd, settings)) {
        return;
    }

    end.openFrom = knownEnd;
    end.mayBeLiveCopy = end.mayBeLiveCopy || !files.root->known ||
                        std::ranges::all_of(problems, [](const Finding* each) { return each->assumes.crash; });
    if (!offsets.empty()) {
        end.destroyed.offsets = end.destroyed.offsets | offsets;
        end.destroyed.replicas.push_back({replica.logDir, offsets});
        end.destroyed.state = segment.hasCorruptEnd() ? RecordState::Corrupt : end.destroyed.state;
    }
}

} // namespace core
