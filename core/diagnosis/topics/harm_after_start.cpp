#include "core/diagnosis/topics/harm_after_start.h"

#include "core/base/kafka_names.h"
#include "core/broker/fetch/fetch_effect.h"
#include "core/diagnosis/catalogue/finding_sets.h"

namespace core {

namespace {

constexpr const char* kCleanedBelowFact = "cleanedBelow";

/// A coordinator checks no CRC. It takes a changed value as it is, and gives up at a record that it cannot parse.
void addHarmOfCoordinator(Finding& finding, const std::string& topic)
{
    const bool isInsideLog = finding.has(Trait::CorruptLog) && !finding.has(Trait::CorruptTail);
    const bool hasCoordinator = topic == kOffsetsTopic || topic == kTransactionTopic || topic == kShareStateTopic;
    if (!hasCoordinator || !(isInsideLog || isAmong(finding.id, kUndecodableBatches))) {
        return;
    }
    finding.effect = BrokerEffect::MakesWorse;
    finding.broker =
        sentence(topic == kTransactionTopic
                     ? TR("After a restart or a leader change, the coordinator reads this partition again. It "
                          "can then lose the state of transactions that work now.")
                     : TR("After a restart or a leader change, the coordinator reads this partition again. "
                          "Groups that have worked until then can fail or lose their offsets."));
}

/// The cleaner removes the records that the index lists as aborted, and lets all others replace older values.
void addHarmOfCleaner(Finding& finding, Offset cleanerPoint)
{
    const std::optional<FetchEffect> aborted = finding.consumers->total(FetchEffect::Kind::ShowsAborted);
    if (aborted && aborted->from < cleanerPoint) {
        TextArg fact = arg::offset(cleanerPoint.value);
        fact.key = kCleanedBelowFact;
        finding.facts.append({fact});
    }
    if ((aborted && aborted->to > cleanerPoint) || finding.consumers->first(FetchEffect::Kind::HidesCommitted)) {
        finding.effect = BrokerEffect::MakesWorse;
        finding.broker =
            sentence(TR("The log cleaner trusts this index too, and can remove committed records because of it."));
    }
}

} // namespace

void addHarmAfterStart(std::vector<Finding>& findings, const PartitionDir& files, const CleanupPolicy& policy)
{
    if (!files.name || files.name->state != PartitionDirState::Live) {
        return;
    }
    for (Finding& finding : findings) {
        const bool isLeft = finding.effect == BrokerEffect::DoesNotNotice || finding.effect == BrokerEffect::LeavesIt;
        if (!isLeft || finding.harmless || !isAtLeast(finding.severity, Severity::Wrong)) {
            continue;
        }
        addHarmOfCoordinator(finding, files.name->topic);
        if (policy.compacts && finding.has(Trait::TxnIndex) && finding.consumers != nullptr) {
            // The cleaner ignores a checkpoint beyond the log end.
            const bool isInLog = files.cleanerPoint && files.cleanerPoint <= glanceLogEnd(files);
            addHarmOfCleaner(finding, isInLog ? *files.cleanerPoint : Offset{0});
        }
    }
}

std::optional<Offset> abortedRecordsCleanedBelow(const Finding& finding)
{
    const std::optional<TextArg> fact = finding.facts.find(kCleanedBelowFact);
    return fact ? std::optional(Offset{fact->number}) : std::nullopt;
}

} // namespace core
