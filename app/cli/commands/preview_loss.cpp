// `preview` predicts a startup replica by replica. add() collects what each prediction discards, and how large the logs
// are. count() then runs the checks of `seglens check` as far as affordable, and combines both into the figures.
//
// The case (`subject`) is everything that the user gave, and a broker is in view if the user asked about it. An
// assessment is the result of the checks. Its incidents, worst first, group the findings that have one cause, and
// `first.cause` is the index of that finding. Depth::Walk reads every batch header and checks the CRCs.

#include "app/cli/commands/preview_loss.h"

#include <algorithm>
#include <set>

#include "core/case/case_evidence.h"
#include "core/health/affected/list_affected.h"
#include "core/health/assess/assess.h"
#include "core/health/permission/permission_of_case.h"
#include "core/io/path.h"
#include "core/offsets/loss_figures.h"

namespace app {

namespace {

/// After a clean shutdown a prediction reads hardly anything, and `preview` must stay quick on large log dirs. So the
/// logs are only checked up to a size. Beyond it, only those are read that the start can harm, which is enough for
/// the permission.
struct CheckedSize {
    std::uint64_t bytes = 0;
    std::size_t replicas = 0;
};

constexpr CheckedSize kMostOfBroker{.bytes = std::uint64_t{256} << 20, .replicas = 1000};
// A cluster is worth a longer wait, because only its logs show what an election discards.
constexpr CheckedSize kMostOfCluster{.bytes = std::uint64_t{2} << 30, .replicas = 10'000};

core::Text worstProblemIn(const core::Assessment& assessment)
{
    const auto worst = std::ranges::find_if(assessment.incidents, [](const core::CaseIncident& each) {
        return each.first.kind == core::Incident::Kind::Problem;
    });
    return worst != assessment.incidents.end() ? worst->title : core::Text{};
}

core::Text loggedFailureIn(const core::Assessment& assessment)
{
    for (const core::CaseIncident& incident : assessment.incidents) {
        const core::Finding& cause = assessment.findings[incident.first.cause];
        if (cause.has(core::Trait::Logged) && cause.severity == core::Severity::Fatal) {
            return incident.title;
        }
    }
    return {};
}

core::AffectedRecords partitionsWithLoss(const core::AffectedRecords& list)
{
    using core::LossFigure;
    std::set<std::string> names;
    for (const LossFigure figure : {LossFigure::Missing, LossFigure::Suspected, LossFigure::GivenUp,
                                    LossFigure::Destroyed, LossFigure::Discarded}) {
        for (const core::AffectedPartition* const partition : core::sumOfFigure(list, figure).partitions) {
            names.insert(partition->name);
        }
    }
    return list.ofPartitions(names);
}

/// Whether copying a running broker would explain all problems of the partitions that lack or lose records.
bool copyExplainsLoss(const core::Assessment& assessment, const core::AffectedRecords& loss)
{
    std::set<std::string> explained;
    for (const core::Finding& finding : assessment.findings) {
        if (const core::AffectedPartition* const lost = loss.find(core::lastName(finding.partition()));
            lost != nullptr && core::isProblem(finding)) {
            if (!finding.assumes.crash) {
                return false;
            }
            explained.insert(lost->name);
        }
    }
    // A partition can lose records without a finding of its own, for example if an empty broker is elected.
    return !explained.empty() && explained.size() == loss.partitions.size();
}

/// Returns null if none of the partitions has corrupt or missing records.
const core::Finding* damageLeftIn(const std::set<std::string>& partitions, const core::Assessment& assessment)
{
    using core::Trait;
    const auto found = std::ranges::find_if(assessment.findings, [&partitions](const core::Finding& each) {
        return core::isProblem(each) && partitions.contains(core::lastName(each.partition())) &&
               each.has(Trait::CorruptLog | Trait::CorruptHeader | Trait::OffsetGap | Trait::MissingRecords);
    });
    return found != assessment.findings.end() ? &*found : nullptr;
}

bool haveCommonOffsets(const core::OffsetSet& a, const core::OffsetSet& b)
{
    return a - b != a;
}

} // namespace

void PreviewLoss::add(const core::Directory& logDir, const core::PartitionStart& partition,
                      const core::RunContext& context)
{
    // Beyond the larger of the two limits, the exact size makes no difference to count().
    if (++replicas_ <= kMostOfCluster.replicas && logBytes_ <= kMostOfCluster.bytes) {
        logBytes_ += core::logBytesFrom(logDir, partition.dir, core::Offset{0});
    }
    if (partition.lost.empty()) {
        return;
    }
    // The only error is a cancellation, which count() reports.
    if (const core::Result<core::StartLoss> loss = core::startLoss(logDir, partition, context)) {
        const std::vector<core::StartupDiscard> own = core::discardsOf(partition, loss.value());
        discards_.insert(discards_.end(), own.begin(), own.end());
    }
}

core::Status PreviewLoss::count(const core::Case& subject, bool isAsOnDisk, const core::RunContext& context)
{
    isCluster_ = std::ranges::count_if(subject.brokers(), &core::Broker::inView) > 1;
    const CheckedSize most = isCluster_ ? kMostOfCluster : kMostOfBroker;
    const bool isSmall = logBytes_ <= most.bytes && replicas_ <= most.replicas;
    // What one broker of a cluster truncates is only a loss if the other replicas do not keep it.
    const bool needsComparison = isCluster_ && !discards_.empty();
    hasReadLogs_ = isSmall || needsComparison;

    core::AssessOptions options = core::AssessOptions::atDepth(core::Depth::Walk);
    if (!hasReadLogs_) {
        options.depth = core::Depth::Glance;
        options.loadsUnharmed = [this](std::size_t logDir, const std::string& dir) {
            return unharmed_.contains({logDir, dir}) && !repaired_.contains(dir);
        };
    }
    core::Assessment assessment = core::assess(subject, options, context);
    loggedFailure_ = loggedFailureIn(assessment);
    worstProblem_ = worstProblemIn(assessment);
    if (isAsOnDisk) {
        permission_ = core::judgeStartWithHold(assessment, damageLeftIn(repaired_, assessment));
    }
    if (context.stopRequested()) {
        return core::Error{core::Errc::Cancelled, "preview stopped"};
    }

    // In a cluster, the check knows which followers only fetch again what they truncate.
    if (!isCluster_ || !isAsOnDisk) {
        assessment.outlook.discards = std::move(discards_);
        core::listAffected(assessment, subject, context.withoutProgress());
    }
    affected_ = assessment.verdict.affected();
    assumesCrash_ = copyExplainsLoss(assessment, partitionsWithLoss(affected_));
    findConcernedReplicas(assessment);
    return core::Done{};
}

/// The figures are by partition name, which a separate copy of a log dir shares. So each replica's own offsets decide.
/// What log recovery discards is left out, because the prediction for that replica shows it.
void PreviewLoss::findConcernedReplicas(const core::Assessment& assessment)
{
    const core::AffectedRecords withLoss = partitionsWithLoss(affected_);
    for (const core::Finding& finding : assessment.findings) {
        const core::AffectedPartition* const loss = withLoss.find(core::lastName(finding.partition()));
        if (loss != nullptr && core::isProblem(finding)) {
            withProblem_.insert({finding.logDir, loss->name});
            if (loss->discard.isByElection() && finding.has(core::Trait::Replicas)) {
                concerned_.insert({finding.logDir, loss->name});
            }
        }
    }

    for (const core::ReplicaAccount& replica : assessment.accounts) {
        const core::AffectedPartition* const loss = withLoss.find(core::lastName(replica.name));
        if (loss == nullptr) {
            continue;
        }
        const core::OffsetSet damaged = core::offsetsWhere(
            replica.account, [](const core::AccountRange& range) { return core::isDamage(range.state); });
        const core::OffsetSet readable = core::offsetsWhere(replica.account, [](const core::AccountRange& range) {
            return range.state == core::OffsetState::Readable;
        });
        const bool lacksRecords =
            haveCommonOffsets(damaged, core::recordsInFigure(*loss, core::LossFigure::Missing).offsets |
                                           core::recordsInFigure(*loss, core::LossFigure::Suspected).offsets);
        if (lacksRecords || (loss->discard.isByElection() && haveCommonOffsets(readable, loss->discard.offsets))) {
            concerned_.insert({replica.logDir, loss->name});
        }
    }
}

} // namespace app
