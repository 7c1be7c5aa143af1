#include "core/diagnosis/check_case/preview_assessment.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/offsets/loss_figures.h"
#include "core/diagnosis/permission/permission_of_case.h"
#include "core/io/path.h"

namespace core {

namespace {

/// After a clean shutdown a prediction reads hardly anything, and `preview` must stay quick on large log dirs. So the
/// logs are only checked up to a size. Beyond it, only those are read that the start can harm, which is enough for
/// the permission.
struct PreviewLimit {
    std::uint64_t bytes = 0;
    std::size_t replicas = 0;
};

constexpr PreviewLimit kPreviewOfBroker{.bytes = std::uint64_t{256} << 20, .replicas = 1000};
// A cluster is worth a longer wait, because only its logs show what an election discards.
constexpr PreviewLimit kPreviewOfCluster{.bytes = std::uint64_t{2} << 30, .replicas = 10'000};

bool fitsPreviewLimit(const PredictedReplicas& predicted, PreviewLimit limit)
{
    return predicted.logBytes <= limit.bytes && predicted.count <= limit.replicas;
}

/// Returns null if none of the partitions has corrupt or missing records.
const Finding* damageLeftIn(const std::set<std::string>& partitions, const Assessment& assessment)
{
    const auto found = std::ranges::find_if(assessment.findings, [&partitions](const Finding& each) {
        return isProblem(each) && partitions.contains(lastName(each.partition())) &&
               each.has(Trait::CorruptLog | Trait::CorruptHeader | Trait::OffsetGap | Trait::MissingRecords);
    });
    return found != assessment.findings.end() ? &*found : nullptr;
}

} // namespace

void PredictedReplicas::add(const Directory& logDir, const PartitionStart& partition, const RunContext& context)
{
    ++count;
    if (fitsPreviewLimit(*this, kPreviewOfCluster)) {
        logBytes += logBytesFrom(logDir, partition.dir, Offset{0});
    }
    if (partition.lost.empty()) {
        return;
    }
    // The only error is a cancellation, which the assessment reports.
    if (const Result<StartLoss> loss = startLoss(logDir, partition, context)) {
        std::ranges::move(discardsOf(partition, loss.value()), std::back_inserter(discards));
    }
}

Assessment assessForPreview(const Case& subject, const PredictedReplicas& predicted, const RunContext& context)
{
    const bool isCluster = std::ranges::count_if(subject.brokers(), &Broker::inView) > 1;
    const bool isSmall = fitsPreviewLimit(predicted, isCluster ? kPreviewOfCluster : kPreviewOfBroker);
    // What one broker of a cluster truncates is only a loss if the other replicas do not keep it.
    const bool needsComparison = isCluster && !predicted.discards.empty();

    AssessOptions options = AssessOptions::atDepth(Depth::Walk);
    if (!isSmall && !needsComparison) {
        options.depth = Depth::Glance;
        options.loadsUnharmed = [&predicted](std::size_t logDir, const std::string& dir) {
            return predicted.unharmed.contains({logDir, dir}) && !predicted.repaired.contains(dir);
        };
    }
    // In a cluster, the check knows which followers only fetch again what they truncate.
    if (!isCluster || !predicted.isAsOnDisk) {
        options.discards = predicted.discards;
    }

    Assessment assessment = assess(subject, options, context);
    const Finding* const damage = damageLeftIn(predicted.repaired, assessment);
    const Finding* const heldFor = damage != nullptr ? damage : lossThatStartMakesFinal(subject, assessment);
    assessment.startPermission = predicted.isAsOnDisk ? judgeStartWithHold(assessment, heldFor) : StartPermission();
    return assessment;
}

bool copyExplainsLoss(const Assessment& assessment)
{
    std::set<std::string> withLoss;
    for (const LossFigure figure : {LossFigure::Missing, LossFigure::Suspected, LossFigure::GivenUp,
                                    LossFigure::Destroyed, LossFigure::Discarded}) {
        for (const AffectedPartition* const each : sumOfFigure(assessment.verdict.affected(), figure).partitions) {
            withLoss.insert(each->name);
        }
    }

    std::set<std::string> explained;
    for (const Finding& finding : assessment.findings) {
        if (isProblem(finding) && withLoss.contains(lastName(finding.partition()))) {
            if (!assumesCrash(finding)) {
                return false;
            }
            explained.insert(lastName(finding.partition()));
        }
    }
    // A partition can lose records without a finding of its own, for example if an empty broker is elected.
    return !explained.empty() && explained == withLoss;
}

std::set<ReplicaKey> replicasInLoss(const Assessment& assessment)
{
    const AffectedRecords& list = assessment.verdict.affected();
    std::set<ReplicaKey> replicas;
    for (const AffectedPartition& partition : list.partitions) {
        for (const AffectedEntry& entry : partition.entries) {
            const bool isConcerned = isInFigure(entry, LossFigure::Missing) ||
                                     isInFigure(entry, LossFigure::Suspected) ||
                                     (entry.state == RecordState::Discardable && partition.discard.isByElection());
            for (const ReplicaOffsets& replica : isConcerned ? entry.replicas : std::span<const ReplicaOffsets>()) {
                replicas.insert({replica.logDir, partition.name});
            }
        }
    }

    // The replica whose election discards the records does not have them.
    for (const Finding& finding : assessment.findings) {
        const AffectedPartition* const own = list.find(lastName(finding.partition()));
        if (own != nullptr && own->discard.isByElection() && isProblem(finding) && finding.has(Trait::Replicas)) {
            replicas.insert({finding.logDir, own->name});
        }
    }
    return replicas;
}

} // namespace core
