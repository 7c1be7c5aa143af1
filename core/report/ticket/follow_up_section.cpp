#include "core/report/ticket/follow_up_section.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/paragraph.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/follow_up/follow_up_words.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/report/plan/damage_phrases.h"
#include "core/report/ticket/past_losses.h"

namespace core {

namespace {

constexpr std::size_t kMostFollowUpsOnFront = 4;
constexpr std::size_t kMostFollowUpRangesOnFront = 4;

/// Lost and intact records are told apart, since each have their own times, groups and advice.
std::vector<FollowUp> followUpsIn(const Assessment& assessment)
{
    if (assessment.followUps == nullptr) {
        return {};
    }
    std::vector<FollowUp> parts;
    for (FollowUp& lost : countedOnce(assessment.followUps->open)) {
        FollowUp intact = lost;
        intact.records.openEnd.reset();
        std::erase_if(intact.records.entries, [](const AffectedEntry& each) { return !endsIntact(each.after); });
        std::erase_if(lost.records.entries, [](const AffectedEntry& each) { return endsIntact(each.after); });
        parts.push_back(std::move(lost));
        parts.push_back(std::move(intact));
    }
    std::erase_if(parts, [](const FollowUp& each) { return each.records.entries.empty() && !each.records.openEnd; });
    return parts;
}

/// One span of time for all entries. A side stays open unless each entry has it.
Text timesOfFollowUp(const FollowUp& followUp)
{
    std::vector<DatedSpan> spans;
    for (const AffectedEntry& entry : followUp.records.entries) {
        if (entry.written.empty()) {
            return {};
        }
        std::ranges::copy(entry.written, std::back_inserter(spans));
    }
    if (spans.empty()) {
        return {};
    }

    DamagedRecords all{.writtenAfter = std::ranges::min(spans, {}, &DatedSpan::first).first};
    if (std::ranges::min(spans, {}, &DatedSpan::last).last && !followUp.records.openEnd) {
        all.writtenBefore = std::ranges::max(spans, {}, &DatedSpan::last).last;
    }
    const Text written = writtenPhrase(all);
    return written.empty() ? Text() : sentence(TR("They were %1."), {written});
}

/// Of lost records, the groups that will never get them. Of intact ones, those that will not come back for them.
Text groupsOfFollowUp(const FollowUp& followUp)
{
    constexpr std::size_t kMostNamed = 8;
    std::set<std::string> before;
    std::set<std::string> past;
    for (const AffectedEntry& entry : followUp.records.entries) {
        if (endsIntact(entry.after)) {
            past.insert(entry.groupsPast.begin(), entry.groupsPast.end());
        } else {
            before.insert(entry.groupsBefore.begin(), entry.groupsBefore.end());
        }
    }

    const auto told = [](const std::set<std::string>& groups, const char* ofOne, const char* ofMany) {
        std::vector<Text> names(groups.size());
        std::ranges::transform(groups, names.begin(),
                               [](const auto& each) { return sentence("%1", {arg::name(each)}); });
        return names.empty() ? Text() : sentence(names.size() == 1 ? ofOne : ofMany, {listPhrase(names, kMostNamed)});
    };
    return followedBy(told(before, TR("Group %1 had not read all of them."), TR("Groups %1 had not read all of them.")),
                      told(past, TR("Group %1 had passed them, and will not read them again by itself."),
                           TR("Groups %1 had passed them, and will not read them again by themselves.")));
}

Text detailsOfFollowUp(const FollowUp& followUp)
{
    return followedBy(followedBy(timesOfFollowUp(followUp), groupsOfFollowUp(followUp)), followUpEvent(followUp));
}

bool mayHaveLostRecords(const FollowUp& followUp)
{
    return followUp.records.openEnd ||
           !std::ranges::all_of(followUp.records.entries, endsIntact, &AffectedEntry::after);
}

/// No account reaches beyond the high watermark, so the damaged places of a story do not include these.
Text destroyedEndsSentence(std::span<const FollowUp> followUps)
{
    std::set<std::string> partitions;
    for (const FollowUp& followUp : followUps) {
        if (std::ranges::any_of(followUp.records.entries, &AffectedEntry::isAboveWatermark)) {
            partitions.insert(followUp.records.name);
        }
    }
    if (partitions.empty()) {
        return {};
    }
    return sentence(
        TR("A crash destroyed records of %1 above the checkpointed high watermark. They may have been acknowledged."),
        {partitionDirsPhrase(partitions)});
}

/// The story of a repair has a table for the losses that were accepted.
bool isInTableOfRecords(const FollowUp& followUp, const ReportAnswer& answer)
{
    const auto listed = std::ranges::find(answer.records, followUp.records.name, &PartitionRecords::name);
    return listed != answer.records.end() && !followUp.records.openEnd && answer.problems.empty() &&
           (followUp.records.offsets() - listed->offsetsIn(RecordState::GivenUp)).empty();
}

/// A crash or a startup can have cost more than any repair has accepted, and the headline has one figure for all.
void addLossesToTable(ReportAnswer& answer, std::span<const FollowUp> followUps)
{
    std::map<std::string, std::size_t> indexByName;
    for (std::size_t i = 0; i < answer.records.size(); ++i) {
        indexByName[answer.records[i].name] = i;
    }
    for (const FollowUp& followUp : followUps) {
        for (AffectedEntry entry : followUp.records.entries) {
            if (aftermathOf(entry) != Aftermath::Lost) {
                continue;
            }
            const auto [index, isNew] = indexByName.try_emplace(followUp.records.name, answer.records.size());
            if (isNew) {
                answer.records.push_back({{followUp.records.name}});
            }
            entry.state = entry.after == StateAfter::Removed ? RecordState::GivenUp : RecordState::Gone;
            entry.after = StateAfter::NeedsBackup;
            PartitionRecords& listed = answer.records[index->second];
            listed.add(entry.within(entry.offsets - listed.offsets()));
        }
    }

    answer.table = tableOfPastLosses(answer, followUps);
    const RecordCount& lost = answer.table.total.lost;
    answer.story.loss = lost.count() > 0 ? permanentLossSentence(lost) : followUpTotal(followUps);
}

std::vector<Text> titlesOfProblems(std::span<const PastRepair> repairs)
{
    std::vector<Text> titles;
    for (const PastRepair& repair : repairs) {
        for (const std::string& id : repair.problems) {
            const CheckInfo* const check = findCheck(id);
            if (check != nullptr && std::ranges::count(titles, sentence(check->title)) == 0) {
                titles.push_back(sentence(check->title));
            }
        }
    }
    return titles;
}

/// "The files of kafka-1 had this problem: corrupt batch header." Only merged results know the hosts.
Text formerProblemsSentence(std::span<const PastRepair> repairs, const std::vector<Text>& titles)
{
    constexpr std::size_t kMostNamed = 4;
    if (titles.empty()) {
        return {};
    }
    std::vector<Text> hosts;
    for (const PastRepair& repair : repairs) {
        const Text host = repair.host.empty() ? sentence(TR("the broker")) : sentence("%1", {arg::name(repair.host)});
        if (!repair.problems.empty() && std::ranges::count(hosts, host) == 0) {
            hosts.push_back(host);
        }
    }
    std::vector<Text> clauses(titles.size());
    std::ranges::transform(titles, clauses.begin(),
                           [](const Text& title) { return sentence("%1", {arg::afterComma(title)}); });
    return sentence(titles.size() == 1 ? TR("The files of %1 had this problem: %2.")
                                       : TR("The files of %1 had these problems: %2."),
                    {listPhrase(hosts, kMostNamed), listPhrase(clauses, kMostNamed)});
}

/// A stored result does not say which problem lay in which partition, unless there was only one.
void addFormerDamage(RepairStory& story, const std::vector<FollowUp>& followUps, const std::vector<Text>& problems)
{
    for (const FollowUp& followUp : countedOnce(followUps)) {
        RecordCount records;
        OffsetSet offsets;
        for (const AffectedEntry& entry : followUp.records.entries) {
            if (entry.state < RecordState::Unproven && !entry.isAboveWatermark) {
                records += entry.records();
                offsets = offsets | entry.offsets;
            }
        }
        if (followUp.source != FollowUp::Source::Repair || offsets.empty()) {
            continue;
        }

        const Text cause = problems.size() == 1 ? problems.front() : plainCauseOfLoss();
        story.causes.emplace(followUp.records.name, cause);
        if (story.happened.size() < kMostFollowUpsOnFront) {
            const Text place = sentence(TR("%1 of %2"), {offsetsPhrase(offsets), arg::path(followUp.records.name)});
            story.happened.push_back({OffsetState::Corrupt, sentence(TR("%1."), {cause}),
                                      sentence(TR("This made %1 unreadable at %2."), {recordsPhrase(records), place})});
        }
    }
}

} // namespace

bool hasFollowUpOfLoss(const Assessment& assessment)
{
    return assessment.followUps != nullptr && std::ranges::any_of(assessment.followUps->open, mayHaveLostRecords);
}

void addFollowUps(ReportAnswer& answer, const Assessment& assessment)
{
    const std::vector<FollowUp> all = followUpsIn(assessment);
    if (std::ranges::all_of(all, [&answer](const FollowUp& each) { return isInTableOfRecords(each, answer); })) {
        if (const Text exported = exportedRecords(all, kMostFollowUpRangesOnFront); !exported.empty()) {
            answer.remarks.push_back(exported);
        }
        if (answer.problems.empty()) {
            answer.table = tableOfPastLosses(answer, all);
        }
        return;
    }

    if (answer.problems.empty()) {
        addLossesToTable(answer, all);
        answer.story.loss = followedBy(answer.story.loss, beyondTotalSentence(all));
        if (answer.headline.colour != Severity::Loss) {
            answer.headline.colour = std::ranges::any_of(all, mayHaveLostRecords) ? Severity::Loss : Severity::Wrong;
        }
    }

    Text lastAdvice;
    for (const FollowUp& followUp : std::span(all).first(std::min(all.size(), kMostFollowUpsOnFront))) {
        const auto [first, then] = followUpAdvice(followUp);
        const Text advice = std::exchange(lastAdvice, first) == first ? Text() : followedBy(first, then);
        const bool isRowOfTable = answer.problems.empty() && answer.table.isShown() && !followUp.records.openEnd &&
                                  aftermathOf(followUp.records.entries.front()) == Aftermath::Lost;
        const Text details = isRowOfTable ? followUpEvent(followUp) : detailsOfFollowUp(followUp);
        answer.story.followUps.push_back({mayHaveLostRecords(followUp) ? OffsetState::GivenUp : OffsetState::Readable,
                                          followUpRecords(followUp, kMostFollowUpRangesOnFront),
                                          followedBy(details, advice)});
    }
    if (all.size() > kMostFollowUpsOnFront) {
        answer.story.followUps.push_back(
            {OffsetState::GivenUp, sentence(TR("There are %1 follow-ups in all."), {arg::count(std::ssize(all))}),
             sentence(TR("The full report lists them."))});
    }
}

void addPastRepairs(ReportAnswer& answer, const Assessment& assessment)
{
    constexpr std::size_t kMostRepairs = 6;
    if (assessment.followUps == nullptr) {
        return;
    }
    std::vector<PastRepair> repairs = assessment.followUps->repairs;
    std::ranges::stable_sort(repairs, std::greater(), &PastRepair::time);

    if (answer.story.found.empty() && answer.problems.empty()) {
        const std::vector<Text> problems = titlesOfProblems(repairs);
        answer.story.found = formerProblemsSentence(repairs, problems);
        addFormerDamage(answer.story, assessment.followUps->open, problems);
    }

    for (const PastRepair& repair : std::span(repairs).first(std::min(repairs.size(), kMostRepairs))) {
        answer.story.found = followedBy(answer.story.found, repair.outage);
    }
    answer.story.found = followedBy(destroyedEndsSentence(assessment.followUps->open), answer.story.found);

    if (!answer.story.done.empty()) {
        return;
    }
    for (const PastRepair& repair : std::span(repairs).first(std::min(repairs.size(), kMostRepairs))) {
        const Text saved = sentence(repair.savedRecords > 0 ? TR("This restored %1.") : "",
                                    {recordsOrOffsetsPhrase(RecordCount(repair.savedRecords, CountBound::UpTo))});
        answer.story.done.push_back({OffsetState::Readable,
                                     sentence(TR("%1: %2"), {arg::name(repair.host), repair.done}),
                                     followedBy(saved, followUpEvent({.time = repair.time}))});
    }
    if (repairs.size() > kMostRepairs) {
        answer.story.done.push_back(
            {OffsetState::Readable, sentence(TR("There were %1 repairs in all."), {arg::count(std::ssize(repairs))})});
    }
}

std::vector<ReportBlock> allFollowUpsBlocks(const Assessment& assessment, const ReportLanguage& language)
{
    constexpr std::size_t kMostRanges = 50;
    const std::vector<FollowUp> all = followUpsIn(assessment);
    const bool hasManyRanges = std::ranges::any_of(
        all, [](const FollowUp& each) { return each.records.offsets().spans().size() > kMostFollowUpRangesOnFront; });
    if (all.size() <= kMostFollowUpsOnFront && !hasManyRanges) {
        return {};
    }

    ReportBlock list{.kind = ReportBlock::Kind::List};
    for (const FollowUp& followUp : all) {
        list.rows.push_back(
            {language.text(followedBy(followUpRecords(followUp, kMostRanges), detailsOfFollowUp(followUp)))});
    }
    return {{.kind = ReportBlock::Kind::Heading,
             .text = language.text(sentence(TR("All follow-ups"))),
             .level = 2,
             .id = "follow-ups"},
            std::move(list)};
}

} // namespace core
