#include "core/health/lost_for_good.h"

#include <algorithm>

#include "core/health/catalogue/finding_draft.h"
#include "core/health/replicas/replica_check.h"

namespace core {

namespace {

struct LostOffsets {
    std::int64_t count = 0;
    bool exact = false; // each was a record: there are neither markers nor compaction
};

std::int64_t beyondRepair(const Account& account)
{
    std::int64_t count = 0;
    for (const AccountRange& range : account.ranges) {
        const bool proven = !range.inferred && range.unless == AccountRange::Unless::Nothing;
        const bool restorable = range.hasCopy() || range.correctable;
        count += isDamage(range.state) && proven && !restorable ? range.offsets.size() : 0;
    }
    return count;
}

/// Compared replicas have a common outcome. Otherwise the only replica's account decides.
class LossReader {
public:
    explicit LossReader(const Assessment& assessment)
    {
        const auto hasOnlyRecords = [](const ReplicaState& each) {
            return !each.transactional && !each.facts.wasCleaned();
        };
        for (const SurveyedPartition& each : assessment.replicas) {
            compared_[each.partition.name] = std::ranges::all_of(each.partition.replicas, hasOnlyRecords);
        }
        for (const ReplicaAccount& each : assessment.accounts) {
            if (const std::int64_t count = beyondRepair(each.account); count > 0) {
                alone_[{each.logDir, each.name}] = {count, each.account.onlyRecords};
            }
        }
    }

    LostOffsets of(const Finding& finding) const
    {
        if (const auto exact = compared_.find(lastName(finding.partition())); exact != compared_.end()) {
            const auto lost = finding.has(Trait::Replicas) ? finding.evidence.find("lostOffsets") : std::nullopt;
            return {lost ? lost->number : 0, exact->second};
        }
        const auto own = alone_.find({finding.logDir, finding.partition()});
        return own != alone_.end() ? own->second : LostOffsets();
    }

private:
    std::map<std::string, bool> compared_;
    std::map<std::pair<std::size_t, std::string>, LostOffsets> alone_;
};

} // namespace

void nameLostForGood(Assessment& assessment, const Case& subject)
{
    const LossReader reader(assessment);
    std::map<std::string, LostOffsets> byPartition;
    for (const Finding& finding : assessment.findings) {
        const std::string dir = lastName(finding.partition());
        const bool ofRecords = finding.has(Trait::CorruptLog | Trait::MissingRecords | Trait::Replicas);
        if (!isProblem(finding) || finding.inferred || !ofRecords || dir == kClusterMetadataDir ||
            byPartition[dir].count > 0) {
            continue;
        }
        if (const auto unseen = unseenReplicasOf(subject, finding); unseen && unseen->empty()) {
            byPartition[dir] = reader.of(finding);
        }
    }
    std::erase_if(byPartition, [](const auto& each) { return each.second.count <= 0; });
    if (byPartition.empty() || !assessment.coverage.isComplete()) {
        return;
    }
    LostOffsets total{.exact = true};
    for (const auto& [dir, lost] : byPartition) {
        total = {(Offset{total.count} + lost.count).value, total.exact && lost.exact};
    }
    CaseIncident& first = assessment.incidents.front();
    const Finding& cause = assessment.findings[first.first.cause];
    const bool isOwn = byPartition.size() == 1 && byPartition.contains(lastName(cause.partition()));
    const auto says = [&](const std::optional<TextArg>& count) { return count && count->number == total.count; };
    const bool keepsThem = cause.has(Trait::Replicas) && cause.evidence.find("metadataTime");
    if (isOwn && !keepsThem && (says(cause.facts.find(kPluralFact)) || says(cause.evidence.find("missingOffsets")))) {
        return;
    }
    const Text records = total.exact
                             ? Text{{CORE_TEXT_N("core", "%n records"), "%n record"}, {}, total.count}
                             : Text{{CORE_TEXT_N("core", "up to %n records"), "up to %n record"}, {}, total.count};
    const Text where = byPartition.size() == 1
                           ? sentence("%1", {arg::path(byPartition.begin()->first)})
                           : Text{{CORE_TEXT_N("core", "%n partitions"), "%n partition"}, {}, std::ssize(byPartition)};
    first.title =
        sentence(isOwn ? CORE_TEXT("core", "%1 Lost for good: %2.") : CORE_TEXT("core", "%1 Lost for good: %2 of %3."),
                 {arg::text(first.title), arg::text(records), arg::text(where)});
}

} // namespace core
