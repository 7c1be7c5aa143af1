#include "core/diagnosis/headlines/note_total.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/io/path.h"

namespace core {

namespace {

struct SummedFact {
    std::int64_t partitions = 0;
    std::int64_t ofPartitions = 0; // each counts once, with its largest replica
    std::int64_t ofReplicas = 0;
};

SummedFact sumOfFact(std::string_view key, const CaseIncident& note, const Assessment& assessment)
{
    std::vector<std::size_t> causes = note.repeats;
    causes.push_back(note.first.cause);

    SummedFact sum;
    std::map<std::string, std::int64_t> byPartition;
    for (const std::size_t index : causes) {
        const Finding& cause = assessment.findings[index];
        const std::int64_t value = cause.evidence.find(key).value_or(TextArg()).number;
        std::int64_t& largest = byPartition[lastName(cause.partition())];
        largest = std::max(largest, value);
        sum.ofReplicas += value;
    }
    for (const auto& [partition, largest] : byPartition) {
        ++sum.partitions;
        sum.ofPartitions += largest;
    }
    return sum;
}

Text totalOfPartitions(const char* pattern, const SummedFact& sum)
{
    return sum.partitions > 1 ? sentence(pattern, {arg::count(sum.partitions), arg::count(sum.ofPartitions)}) : Text();
}

Text totalOfUnpurgedBytes(std::uint64_t bytes, const Assessment& assessment)
{
    // The sizes come from the listing, so they are a part of what was read only if everything was.
    if (!assessment.verdict.complete || bytes > assessment.scanned.bytes) {
        return sentence(TR("Processed records of repartition topics take %1."), {arg::fileSize(bytes)});
    }
    return sentence(TR("Processed records of repartition topics take %1 of the %2 in these logs."),
                    {arg::fileSize(bytes), arg::fileSize(assessment.scanned.bytes)});
}

} // namespace

Text totalOfNote(const CaseIncident& note, const Assessment& assessment)
{
    const Finding& cause = assessment.findings[note.first.cause];
    if (isAmong(cause.id, kShortLivedProducers)) {
        return totalOfPartitions(TR("%1 partitions keep the state of %2 short-lived producers."),
                                 sumOfFact("producers", note, assessment));
    }
    if (isAmong(cause.id, kLongAbortedRun)) {
        return totalOfPartitions(TR("%1 partitions have long runs of aborted records, at least %2 records in all."),
                                 sumOfFact("records", note, assessment));
    }
    if (isAmong(cause.id, kUnpurgedRepartition)) {
        return totalOfUnpurgedBytes(static_cast<std::uint64_t>(sumOfFact("bytes", note, assessment).ofReplicas),
                                    assessment);
    }
    return {};
}

} // namespace core
