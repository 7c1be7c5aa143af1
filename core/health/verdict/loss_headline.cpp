// Adds up to two sentences to the titles of an assessment, which is the result of a check: how many records the next
// startup discards, and how many are lost for good. For each, it chooses the incident whose title gets the sentence,
// and then the wording. The headline also stands alone, as in the window's banner, so it names the losses of other
// incidents too. In a list of incidents that would say them twice, so there each loss stays with its own incident.
//
// An incident is the findings of one cause, and `first.cause` the index of that finding. The first incident's title is
// the headline. `copyExplains` marks a finding that is no problem if the files were copied from a running broker, and
// the question about the source asks the user whether they were. kPluralFact is the count in a finding's title.

#include "core/health/verdict/loss_headline.h"

#include <algorithm>
#include <set>

#include "core/base/whole_name.h"
#include "core/health/catalogue/finding_draft.h"
#include "core/health/catalogue/finding_sets.h"
#include "core/health/incident_text.h"
#include "core/health/model/loss_words.h"
#include "core/health/title_in_case.h"
#include "core/health/verdict/loss_totals.h"
#include "core/health/verdict/unreadable_words.h"
#include "core/offsets/affected_records.h"

namespace core {

namespace {

/// Keeps only the partitions of which every replica was read.
Loss finalPartOf(Loss loss)
{
    std::erase_if(loss.partitions, [](const PartitionLoss& each) { return !each.isFinal || each.missing.count <= 0; });
    return loss;
}

FindingAt findingsOf(const Assessment& assessment)
{
    return [&assessment](std::size_t i) -> const Finding& { return assessment.findings[i]; };
}

const Finding& causeIn(const Assessment& assessment, const CaseIncident& incident)
{
    return assessment.findings[incident.first.cause];
}

Text extendedTitle(const Text& title, const Text& rest)
{
    return sentence(CORE_TEXT("core", "%1 %2"), {arg::text(title), arg::text(rest)});
}

/// The first incident names the loss, unless a copy would explain that incident and not the loss. Its title then goes
/// on to say that it may be no problem.
std::size_t incidentToNameMissing(const Assessment& assessment, const Loss& lostForGood)
{
    if (causeIn(assessment, assessment.incidents.front()).copyExplains) {
        for (const CaseIncident& incident : assessment.incidents) {
            const Finding& cause = causeIn(assessment, incident);
            if (isProblem(cause) && !cause.copyExplains && lostForGood.find(lastName(cause.partition())) != nullptr) {
                return incident.index;
            }
        }
    }
    return 0;
}

/// The first incident names what a start discards, with two exceptions that leave it to the incident that causes the
/// discard. A broker that fails to start discards nothing yet. And if a copy explains only one of the two, the
/// question about the source must not cover the other. Returns nothing if no incident causes a discard, or if
/// whole topics vanish, which outweighs any count of records.
std::optional<std::size_t> incidentToNameDiscard(const Assessment& assessment)
{
    const auto discards = [&](std::size_t i) {
        return assessment.findings[i].cost.records > 0 || discardedByElection(assessment.findings[i]) > 0;
    };
    const auto carrier = std::ranges::find_if(
        assessment.incidents, [&](const CaseIncident& each) { return std::ranges::any_of(each.findings, discards); });
    if (carrier == assessment.incidents.end()) {
        return std::nullopt;
    }

    const Incident& first = assessment.incidents.front().first;
    if (kTopicsVanish.contains(assessment.findings[first.cause].id)) {
        return std::nullopt;
    }

    const bool isEquallyCertain =
        assessment.findings[first.cause].copyExplains == assessment.findings[carrier->first.cause].copyExplains;
    // This excludes a broker that fails and a log dir that goes offline.
    if (!isWorseThan(first.severity, Severity::Loss) && isEquallyCertain) {
        return 0;
    }
    return !isWorseThan(carrier->first.severity, Severity::Loss) ? std::optional(carrier->index) : std::nullopt;
}

/// The partitions of the incident's cause and its repeats.
std::set<std::string> partitionsOfIncident(const Assessment& assessment, const CaseIncident& incident)
{
    std::set<std::string> names{lastName(causeIn(assessment, incident).partition())};
    for (const std::size_t repeat : incident.repeats) {
        names.insert(lastName(assessment.findings[repeat].partition()));
    }
    return names;
}

/// The most records of the partition that an election discards according to the incident's cause and its repeats.
std::int64_t discardedByIncident(const Assessment& assessment, const CaseIncident& incident,
                                 const std::string& partition)
{
    const auto discardedBy = [&](std::size_t i) -> std::int64_t {
        const Finding& finding = assessment.findings[i];
        return lastName(finding.partition()) == partition ? discardedByElection(finding) : 0;
    };
    std::int64_t most = discardedBy(incident.first.cause);
    for (const std::size_t repeat : incident.repeats) {
        most = std::max(most, discardedBy(repeat));
    }
    return most;
}

/// A title, and the number of records that a start discards according to it.
struct CountedTitle {
    Text text;
    std::int64_t discarded = 0;
};

/// One sentence for an election that discards records of several partitions. Nothing for any other incident, or if the
/// partitions need different words, as for records that were acknowledged and records that only may have been.
std::optional<CountedTitle> jointElectionTitle(const Assessment& assessment, const CaseIncident& incident,
                                               const Loss& ofCase)
{
    constexpr LossKind kKind = &PartitionLoss::discarded;
    const Finding& cause = causeIn(assessment, incident);
    const auto hasSameWords = [&](std::size_t i) { return assessment.findings[i].titleFrom == cause.titleFrom; };
    if (!cause.has(Trait::DiscardsIfElected) || discardedByElection(cause) == 0 || cause.titleFrom == nullptr ||
        !std::ranges::all_of(incident.repeats, hasSameWords)) {
        return std::nullopt;
    }

    const std::set<std::string> names = partitionsOfIncident(assessment, incident);
    Loss loss = ofCase;
    std::erase_if(loss.partitions, [&](const PartitionLoss& each) {
        return !names.contains(each.partition) || each.discarded.count == 0;
    });
    if (names.size() == 1 || loss.partitions.size() != names.size()) {
        return std::nullopt;
    }

    // A partition's figure can come from another incident, or be all of its records. This incident's words, such as
    // "acknowledged", hold only for the records that its own findings count.
    const auto isOwnFigure = [&](const PartitionLoss& each) {
        return each.discarded.count == discardedByIncident(assessment, incident, each.partition);
    };
    if (!std::ranges::all_of(loss.partitions, isOwnFigure)) {
        return std::nullopt;
    }

    TextArg places = arg::text(namedLossPlacesPhrase(loss, kKind));
    places.key = "dir";
    return CountedTitle{.text = {cause.titleFrom->consequence, {places}, loss.total(kKind)},
                        .discarded = loss.total(kKind)};
}

/// `title` is the incident's title from incidentTitle().
CountedTitle countedTitle(Text title, const Assessment& assessment, const CaseIncident& incident, const Loss& loss)
{
    if (titleCountsDestroyed(assessment, incident.first)) {
        // The headline has the sum of all partitions, and a later title that of its own.
        const std::set<std::string> names = partitionsOfIncident(assessment, incident);
        Loss own;
        for (const PartitionLoss& each : assessment.verdict.loss.partitions) {
            if (incident.index == 0 || names.contains(each.partition)) {
                own.partitions.push_back(
                    {.partition = each.partition, .destroyed = each.destroyed, .onlyRecords = each.onlyRecords});
            }
        }
        return {destroyedSentence(own)};
    }
    return jointElectionTitle(assessment, incident, loss)
        .value_or(CountedTitle{.text = std::move(title),
                               .discarded = discardInTitle(findingsOf(assessment), incident.first)});
}

/// The reasons are about the cause's partition only, which a title about several does not single out.
void namePartitionInReasons(CaseIncident& incident, const Finding& cause)
{
    const TextArg partition = arg::path(lastName(cause.partition()));
    if (!incident.why.empty() && !hasWholeName(english(incident.why.front()), partition.text)) {
        incident.why.front() = sentence(CORE_TEXT("core", "%1: %2"), {partition, arg::text(incident.why.front())});
    }
}

/// Whether the title counts some of the records that a start discards, but not all.
bool countsPartOfDiscard(const CountedTitle& title, const Assessment& assessment, const Loss& loss)
{
    const std::int64_t truncated = loss.total(&PartitionLoss::discarded);
    const bool addsStrays = totalDiscardSentence(assessment, loss) != discardSentence(loss);
    return title.discarded > 0 && truncated > 0 && (title.discarded != truncated || addsStrays);
}

/// Two counts of one loss read as a contradiction, so the total takes the place of a part.
Text withDiscard(const CountedTitle& title, const Assessment& assessment, const Loss& loss)
{
    if (countsPartOfDiscard(title, assessment, loss)) {
        return totalDiscardSentence(assessment, loss);
    }
    const bool lacksCount = title.discarded == 0 && loss.total(&PartitionLoss::discarded) > 0;
    return lacksCount ? extendedTitle(title.text, totalDiscardSentence(assessment, loss)) : title.text;
}

/// The total that opens the headline, if the first title counts the records of only one of several partitions.
/// Otherwise empty.
Text leadingTotal(const Assessment& assessment, const Loss& loss)
{
    const CaseIncident& first = assessment.incidents.front();
    if (!titleCountsDamage(assessment, first.first) || causeIn(assessment, first).copyExplains) {
        return {};
    }

    const auto hasLost = [](const PartitionLoss& each) { return each.missing.count > 0 || each.suspected.count > 0; };
    const auto losing = std::ranges::count_if(loss.partitions, hasLost);
    if (losing == 0) {
        const Loss lacked = lackedByReplicas(assessment);
        // A partition that has vanished is in no sum, and is worse than what only some replicas lack.
        const bool hasAnyVanished =
            std::ranges::any_of(assessment.verdict.affected().partitions, [](const AffectedPartition& each) {
                return !each.offsetsIn(RecordState::Unproven).empty();
            });
        return lacked.partitions.size() > 1 && !hasAnyVanished ? lackedTotalSentence(lacked) : Text();
    }
    if (losing == 1) {
        return {};
    }

    const Loss lostForGood = finalPartOf(loss);
    const bool isAllFinal = std::ssize(lostForGood.partitions) == losing && loss.total(&PartitionLoss::suspected) == 0;
    return isAllFinal ? lostForGoodSentence(lostForGood, LostWording::WithPlace)
                      : lostTotalSentence(loss, assessment.accounts);
}

/// How a title may already tell what is lost for good, in which case the sentence about that is not added.
enum class ToldBy : std::uint8_t {
    CountOrOffsets, // it has the number of lost records, or its finding names that many missing offsets
    Count           // only the number will do, because this title stands in for the headline's figure in a list
};

Text withLostForGood(Text title, const Finding& cause, const Loss& lostForGood, ToldBy toldBy = ToldBy::CountOrOffsets)
{
    const std::int64_t total = lostForGood.total(&PartitionLoss::missing);
    const bool isOwn = lostForGood.partitions.size() == 1 && lostForGood.find(lastName(cause.partition())) != nullptr;

    // The number in a title about an election is that of records which still exist, even if it happens to be the same.
    const auto says = [total](const std::optional<TextArg>& count) { return count && count->number == total; };
    // Only a finding about a replica that can be elected has the time of the metadata as a fact.
    const bool isOfElection = cause.has(Trait::Replicas) && cause.evidence.find("metadataTime");
    const bool namesOffsets = toldBy == ToldBy::CountOrOffsets && says(cause.evidence.find("missingOffsets"));
    const bool isTold = !isOfElection && (says(cause.facts.find(kPluralFact)) || namesOffsets);
    if (total == 0 || (isOwn && isTold)) {
        return title;
    }

    if (discardedByElection(cause) > 0) {
        return extendedTitle(title, lostForGoodSentence(lostForGood, LostWording::BesidesDiscard));
    }
    return extendedTitle(title,
                         lostForGoodSentence(lostForGood, isOwn ? LostWording::SamePartition : LostWording::WithPlace));
}

/// Ends the headline with the sums that it does not have yet.
Text withFurtherTotals(Text title, const Assessment& assessment, const Loss& loss)
{
    const Incident& first = assessment.incidents.front().first;
    const bool namesDestroyed =
        !titleCountsDestroyed(assessment, first) && !assessment.findings[first.cause].copyExplains;
    for (const Text& total :
         {unreadableRecordsSentence(assessment.verdict.affected()), namesDestroyed ? destroyedSentence(loss) : Text(),
          misindexedTotalSentence(assessment, first)}) {
        title = total.empty() ? title : extendedTitle(title, total);
    }
    return title;
}

/// Which incidents name the two figures.
struct LossPlacement {
    std::optional<std::size_t> discard;
    std::size_t lostForGood = 0;
};

/// The incident that names this figure in a list, if the headline has it otherwise. That is the first one about all of
/// its partitions. It must always be on the first screen, and must not vanish in the question about the source.
std::size_t ownerOfFigure(const Assessment& assessment, const Loss& loss, LossKind kind)
{
    const std::size_t candidates = std::min(assessment.incidents.size(), kTitlesAlwaysListed);
    for (const CaseIncident& incident : std::span(assessment.incidents).first(candidates)) {
        const Finding& cause = causeIn(assessment, incident);
        const std::set<std::string> names = partitionsOfIncident(assessment, incident);
        const bool coversFigure = std::ranges::all_of(loss.partitions, [&](const PartitionLoss& each) {
            return (each.*kind).count == 0 || names.contains(each.partition);
        });
        const bool canOwn = incident.first.severity == Severity::Loss && isProblem(cause) && !cause.copyExplains;
        if (coversFigure && (incident.index == 0 || canOwn)) {
            return incident.index;
        }
    }
    return 0;
}

LossPlacement placementInList(LossPlacement placement, const Assessment& assessment, const Loss& lostForGood)
{
    // The question about the source must go on covering what its title has.
    if (causeIn(assessment, assessment.incidents.front()).copyExplains) {
        return placement;
    }
    if (placement.discard == std::size_t{0}) {
        placement.discard = ownerOfFigure(assessment, assessment.verdict.loss, &PartitionLoss::discarded);
    }
    placement.lostForGood = ownerOfFigure(assessment, lostForGood, &PartitionLoss::missing);
    return placement;
}

} // namespace

void nameLossInHeadline(Assessment& assessment)
{
    if (assessment.incidents.empty()) {
        return;
    }
    const Loss loss =
        withoutUnreadable(assessment.verdict.loss.withoutDiscardOfDestroyed(), assessment.verdict.affected());
    const Loss lostForGood = finalPartOf(loss);
    const LossPlacement alone{.discard = incidentToNameDiscard(assessment),
                              .lostForGood = incidentToNameMissing(assessment, lostForGood)};
    const LossPlacement inList = placementInList(alone, assessment, lostForGood);
    const Text total = leadingTotal(assessment, loss);

    for (CaseIncident& incident : assessment.incidents) {
        const Finding& cause = causeIn(assessment, incident);
        const CountedTitle own = countedTitle(incident.title, assessment, incident, loss);
        if (own.text != incident.title && loss.partitions.size() > 1) {
            namePartitionInReasons(incident, cause);
        }
        if (inList.discard == incident.index && countsPartOfDiscard(own, assessment, loss)) {
            incident.why.push_back(
                sentence(CORE_TEXT("core", "For this reason alone, %1"), {arg::afterComma(own.text)}));
        }

        // A figure that has left the headline must not get lost on the way.
        const ToldBy toldBy = incident.index == alone.lostForGood ? ToldBy::CountOrOffsets : ToldBy::Count;
        const auto titleWith = [&](const LossPlacement& placement) {
            const Text title = placement.discard == incident.index ? withDiscard(own, assessment, loss) : own.text;
            if (incident.index == 0 && !total.empty()) {
                return extendedTitle(total, title);
            }
            return placement.lostForGood == incident.index ? withLostForGood(title, cause, lostForGood, toldBy) : title;
        };
        incident.title = titleWith(alone);
        if (Text listed = titleWith(inList); listed != incident.title) {
            incident.titleInList = std::move(listed);
        }
    }

    CaseIncident& first = assessment.incidents.front();
    first.title = withFurtherTotals(first.title, assessment, loss);
    if (!first.titleInList.empty()) {
        first.titleInList = withFurtherTotals(first.titleInList, assessment, loss);
    }
}

Text headlineWithLoss(const Assessment& assessment, const Loss& loss)
{
    const CaseIncident& first = assessment.incidents.front();
    const std::vector<Repeats> repeats = repeatsOf(assessment.verdict.incidents, assessment.findings);
    if (repeats.empty() || first.asksForSource()) {
        return first.title;
    }

    const Text ofFindings = incidentTitleInCase(findingsOf(assessment), repeats.front(), loss);
    const CountedTitle own = countedTitle(ofFindings, assessment, first, loss);
    const Text title = incidentToNameDiscard(assessment) == std::size_t{0}
                           ? withDiscard(own, assessment, loss.withoutDiscardOfDestroyed())
                           : own.text;
    if (const Text total = leadingTotal(assessment, loss); !total.empty()) {
        return withFurtherTotals(extendedTitle(total, title), assessment, loss);
    }
    return withFurtherTotals(withLostForGood(title, causeIn(assessment, first), finalPartOf(loss)), assessment, loss);
}

bool headlineNamesDiscard(const Assessment& assessment)
{
    return incidentToNameDiscard(assessment).has_value();
}

} // namespace core
