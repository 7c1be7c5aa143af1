#include "core/diagnosis/headlines/loss_totals.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/affected/finding_offsets.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/io/path.h"

namespace core {

namespace {

Sentence lostTotalPattern(bool hasCorrupt, bool hasMissing, bool isExact)
{
    if (hasCorrupt && !hasMissing) {
        return isExact ? Sentence{TR_N("%n records of %1 are corrupt."), "%n record of %1 is corrupt."}
                       : Sentence{TR_N("Up to %n records of %1 are corrupt."), "Up to %n record of %1 is corrupt."};
    }
    if (hasMissing && !hasCorrupt) {
        return isExact ? Sentence{TR_N("%n records of %1 are missing."), "%n record of %1 is missing."}
                       : Sentence{TR_N("Up to %n records of %1 are missing."), "Up to %n record of %1 is missing."};
    }
    return isExact
               ? Sentence{TR_N("%n records of %1 are missing or corrupt."), "%n record of %1 is missing or corrupt."}
               : Sentence{TR_N("Up to %n records of %1 are missing or corrupt."),
                          "Up to %n record of %1 is missing or corrupt."};
}

} // namespace

Text lostTotalSentence(const FigureSum& lost, std::span<const ReplicaAccount> accounts)
{
    if (lost.count() == 0) {
        return {};
    }

    std::map<std::string, OffsetSet> byPartition;
    for (const AffectedPartition* const each : lost.partitions) {
        byPartition[each->name] = recordsInFigure(*each, LossFigure::GoneOrCorrupt).offsets |
                                  recordsInFigure(*each, LossFigure::Suspected).offsets;
    }
    const auto someAre = [&](OffsetState state) {
        return std::ranges::any_of(accounts, [&](const ReplicaAccount& replica) {
            const auto own = byPartition.find(lastName(replica.name));
            return own != byPartition.end() && !commonOffsets(own->second, offsetsIn(replica.account, state)).empty();
        });
    };
    return {lostTotalPattern(someAre(OffsetState::Corrupt), someAre(OffsetState::Missing), !lost.isUpperBound()),
            {arg::text(lossPlacePhrase(lost))},
            lost.count()};
}

Text misindexedTotalSentence(const Assessment& assessment, const Incident& incident)
{
    const Finding& cause = assessment.findings[incident.cause];
    const auto skips = isMisleadingIndex(cause) && cause.consumers != nullptr
                           ? cause.consumers->total(FetchEffect::Kind::Skips)
                           : std::nullopt;
    const FigureSum all = sumOfFigure(assessment.verdict.affected(), LossFigure::Misindexed);
    if (!skips || all.count() <= skips->records) {
        return {};
    }
    return sentenceAboutFigure(TR("In total, wrong indexes put %1 of %2 at risk."), all);
}

Text lackedTotalSentence(const FigureSum& lacked)
{
    constexpr Sentence kExact{TR_N("%n records of %1 are missing or corrupt on a replica."),
                              "%n record of %1 is missing or corrupt on a replica."};
    constexpr Sentence kAtMost{TR_N("Up to %n records of %1 are missing or corrupt on a replica."),
                               "Up to %n record of %1 is missing or corrupt on a replica."};
    return {lacked.isUpperBound() ? kAtMost : kExact, {arg::text(lossPlacePhrase(lacked))}, lacked.count()};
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
