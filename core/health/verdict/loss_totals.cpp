#include "core/health/verdict/loss_totals.h"

#include <algorithm>

#include "core/health/affected/finding_offsets.h"
#include "core/health/model/loss_words.h"
#include "core/health/verdict/unreadable_words.h"
#include "core/io/path.h"

namespace core {

namespace {

Sentence lostTotalPattern(bool hasCorrupt, bool hasMissing, bool isExact)
{
    if (hasCorrupt && !hasMissing) {
        return isExact ? Sentence{CORE_TEXT_N("core", "%n records of %1 are corrupt."), "%n record of %1 is corrupt."}
                       : Sentence{CORE_TEXT_N("core", "Up to %n records of %1 are corrupt."),
                                  "Up to %n record of %1 is corrupt."};
    }
    if (hasMissing && !hasCorrupt) {
        return isExact ? Sentence{CORE_TEXT_N("core", "%n records of %1 are missing."), "%n record of %1 is missing."}
                       : Sentence{CORE_TEXT_N("core", "Up to %n records of %1 are missing."),
                                  "Up to %n record of %1 is missing."};
    }
    return isExact ? Sentence{CORE_TEXT_N("core", "%n records of %1 are missing or corrupt."),
                              "%n record of %1 is missing or corrupt."}
                   : Sentence{CORE_TEXT_N("core", "Up to %n records of %1 are missing or corrupt."),
                              "Up to %n record of %1 is missing or corrupt."};
}

} // namespace

Text lostTotalSentence(const Loss& loss, std::span<const ReplicaAccount> accounts)
{
    Loss joined = loss;
    bool isExact = true;
    for (PartitionLoss& each : joined.partitions) {
        isExact = isExact && each.suspected.count == 0 && (each.missing.count == 0 || each.onlyRecords);
        each.missing.offsets = each.missing.offsets | each.suspected.offsets;
        each.missing.count += std::min(each.suspected.count, INT64_MAX - each.missing.count);
    }
    const std::int64_t total = joined.total(&PartitionLoss::missing);
    if (total == 0) {
        return {};
    }

    const auto someAre = [&](OffsetState state) {
        return std::ranges::any_of(accounts, [&](const ReplicaAccount& replica) {
            const PartitionLoss* const own = joined.find(lastName(replica.name));
            return own != nullptr && !commonOffsets(own->missing.offsets, offsetsIn(replica.account, state)).empty();
        });
    };
    return {lostTotalPattern(someAre(OffsetState::Corrupt), someAre(OffsetState::Missing), isExact),
            {arg::text(lossPlacePhrase(joined, &PartitionLoss::missing))},
            total};
}

Text misindexedTotalSentence(const Assessment& assessment, const Incident& incident)
{
    const Finding& cause = assessment.findings[incident.cause];
    const auto skips = isMisleadingIndex(cause) && cause.consumers != nullptr
                           ? cause.consumers->total(FetchEffect::Kind::Skips)
                           : std::nullopt;
    const Loss all = skips ? sumsOfState(assessment.verdict.affected(), RecordState::Misindexed) : Loss();
    if (!skips || all.total(&PartitionLoss::missing) <= skips->records) {
        return {};
    }
    return sentence(CORE_TEXT("core", "In total, wrong indexes put %1 of %2 at risk."),
                    {arg::text(lostRecordsPhrase(all, &PartitionLoss::missing)),
                     arg::text(lossPlacePhrase(all, &PartitionLoss::missing))});
}

Text lackedTotalSentence(const Loss& lacked)
{
    constexpr Sentence kExact{CORE_TEXT_N("core", "%n records of %1 are missing or corrupt on a replica."),
                              "%n record of %1 is missing or corrupt on a replica."};
    constexpr Sentence kAtMost{CORE_TEXT_N("core", "Up to %n records of %1 are missing or corrupt on a replica."),
                               "Up to %n record of %1 is missing or corrupt on a replica."};
    if (lacked.partitions.empty()) {
        return {};
    }
    return {std::ranges::all_of(lacked.partitions, &PartitionLoss::onlyRecords) ? kExact : kAtMost,
            {arg::text(lossPlacePhrase(lacked, &PartitionLoss::missing))},
            lacked.total(&PartitionLoss::missing)};
}

bool titleCountsDamage(const Assessment& assessment, const Incident& incident)
{
    if (incident.severity != Severity::Loss) {
        return false;
    }

    // A cause without a title of its own takes that of the finding with the fix.
    const Finding& cause = assessment.findings[incident.cause];
    const Finding& titled = cause.titleFrom != nullptr ? cause : assessment.findings[incident.fix];
    const bool hasCount = titled.titleFrom != nullptr && *titled.titleFrom->consequence.one != '\0';
    const bool isOfOffsets = titled.has(Trait::MissingRecords) || titled.evidence.find("missingOffsets") ||
                             titled.evidence.find("lostOffsets");
    return (hasCount && isOfOffsets) || acknowledgedInCorruptEnd(cause) > 0;
}

} // namespace core
