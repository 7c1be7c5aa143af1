#include "core/diagnosis/follow_up/accepted_records.h"

#include "core/diagnosis/affected/partition_evidence.h"

namespace core {

AffectedRecords acceptedRecordsOf(std::span<const AcceptedOnReplica> journaled, const Assessment& assessment)
{
    std::map<std::string, std::vector<AcceptedOnReplica>> byPartition;
    for (const AcceptedOnReplica& each : journaled) {
        byPartition[each.dir].push_back(each);
    }
    for (const AffectedPartition& listed : assessment.verdict.affected().partitions) {
        if (OffsetSet offsets = listed.offsetsIn(RecordState::GivenUp); !offsets.empty()) {
            byPartition[listed.name].push_back({listed.name, std::move(offsets)});
        }
    }
    if (byPartition.empty()) {
        return {};
    }

    AffectedRecords accepted;
    const auto hasLoss = [&byPartition](const std::string& name) { return byPartition.contains(name); };
    for (const auto& [name, evidence] : evidenceByPartition(/*findings=*/{}, assessment.accounts, hasLoss)) {
        // A segment with very many gaps has them inside a readable range.
        const OffsetSet readable = evidence.onAnyReplica([](const AccountRange& range) {
            return range.state == OffsetState::Readable &&
                   (range.holes == 0 || range.holeState == OffsetState::Compacted);
        });

        AffectedPartition records{.name = name};
        for (const AcceptedOnReplica& loss : byPartition.at(name)) {
            const OffsetSet offsets = loss.offsets - (readable - loss.reused) - records.offsets();
            const bool isCounted = loss.records && offsets == loss.offsets;
            records.add({.state = RecordState::GivenUp,
                         .offsets = offsets,
                         .count = isCounted ? *loss.records : offsets.size(),
                         .bound = isCounted || evidence.hasOnlyRecords() ? CountBound::Exact : CountBound::UpTo,
                         .after = StateAfter::NeedsBackup});
        }
        if (!records.entries.empty()) {
            accepted.partitions.push_back(std::move(records));
        }
    }
    return accepted;
}

} // namespace core
