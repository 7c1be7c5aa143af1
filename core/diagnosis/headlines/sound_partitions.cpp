#include "core/diagnosis/headlines/sound_partitions.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"

namespace core {

namespace {

bool onlyLacksUnsentSegments(const Assessment& assessment)
{
    const auto raisesDoubt = [](const Finding& each) {
        return isProblem(each) || (each.has(Trait::Unsettled) && !isAmong(each.id, kLeftOutSegments));
    };
    return assessment.verdict.problem.rating == Rating::Unknown && assessment.coverage.isComplete() &&
           assessment.requests.empty() && std::ranges::none_of(assessment.findings, raisesDoubt);
}

/// The partitions of topics that have records here, and of which no replica in the case has unsent ones.
std::vector<std::string> namesOfFullyReadPartitions(const Assessment& assessment)
{
    std::set<std::string> withRecords;
    std::set<std::string> withUnsentRecords;
    for (const ReplicaAccount& replica : assessment.accounts) {
        if (replica.account.count(OffsetState::NotSent) > 0) {
            withUnsentRecords.insert(lastName(replica.name));
        } else if (replica.account.count(OffsetState::Readable) > 0) {
            withRecords.insert(lastName(replica.name));
        }
    }

    std::vector<std::string> names;
    for (const std::string& name : withRecords) {
        if (name != kClusterMetadataDir && !withUnsentRecords.contains(name)) {
            names.push_back(name);
        }
    }
    return names;
}

} // namespace

void nameSoundPartitions(Assessment& assessment)
{
    if (!onlyLacksUnsentSegments(assessment)) {
        return;
    }

    const std::vector<std::string> names = namesOfFullyReadPartitions(assessment);
    if (names.empty()) {
        return;
    }

    constexpr std::size_t kMostNamed = 3;
    Verdict& verdict = assessment.verdict;
    verdict.problem.title =
        sentence(TR("No problems found in the partitions that were read (%1)"), {namesPhrase(names, kMostNamed)});

    // The scope, such as other replicas and tiered storage, is otherwise told only after a complete check.
    std::ranges::copy(verdict.scope, std::back_inserter(verdict.notChecked));
}

} // namespace core
