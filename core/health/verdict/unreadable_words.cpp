#include "core/health/verdict/unreadable_words.h"

#include <algorithm>

#include "core/health/model/loss_words.h"

namespace core {

Loss sumsOfState(const AffectedRecords& list, RecordState state)
{
    Loss sums;
    for (const AffectedPartition& partition : list.partitions) {
        AffectedTotal total;
        for (const AffectedEntry& entry : partition.entries) {
            if (entry.state == state) {
                total.add(entry);
            }
        }
        if (total.count > 0) {
            sums.partitions.push_back({.partition = partition.name,
                                       .missing = {partition.offsetsIn(state), total.count},
                                       .onlyRecords = total.bound != CountBound::UpTo});
        }
    }
    return sums;
}

Text unreadableRecordsSentence(const AffectedRecords& list)
{
    const Loss unreadable = sumsOfState(list, RecordState::Unreadable);
    if (unreadable.partitions.empty()) {
        return {};
    }
    return sentence(CORE_TEXT("core", "The disk fails to read %1 of %2."),
                    {arg::text(lostRecordsPhrase(unreadable, &PartitionLoss::missing)),
                     arg::text(lossPlacePhrase(unreadable, &PartitionLoss::missing))});
}

Loss withoutUnreadable(Loss loss, const AffectedRecords& list)
{
    const Loss unreadable = sumsOfState(list, RecordState::Unreadable);
    for (PartitionLoss& each : loss.partitions) {
        if (const PartitionLoss* const own = unreadable.find(each.partition)) {
            each.missing = {each.missing.offsets - own->missing.offsets,
                            each.missing.count - std::min(each.missing.count, own->missing.count)};
        }
    }
    return loss;
}

std::vector<Text> affectedSentences(const Loss& loss, const AffectedRecords& list)
{
    std::vector<Text> sentences = lossSentences(withoutUnreadable(loss, list));
    if (Text unreadable = unreadableRecordsSentence(list); !unreadable.empty()) {
        sentences.insert(sentences.begin(), std::move(unreadable));
    }
    return sentences;
}

} // namespace core
