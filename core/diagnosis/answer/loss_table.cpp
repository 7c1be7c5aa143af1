#include "core/diagnosis/answer/loss_table.h"

#include <algorithm>

#include "core/diagnosis/answer/cause_title.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/headlines/own_loss.h"
#include "core/diagnosis/offsets/loss_figures.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"

namespace core {

namespace {

/// What an earlier repair gave up belongs to no present problem.
bool isInLostColumn(const AffectedEntry& entry)
{
    const bool isMissing = isInFigure(entry, LossFigure::Missing) || isInFigure(entry, LossFigure::Suspected) ||
                           entry.state == RecordState::Undecodable;
    return isMissing && !endsIntact(entry.after);
}

bool isRestoredFromCopy(const AffectedEntry& entry)
{
    // The copy also proves that a suspected gap, or an end that a crash has destroyed, had records.
    const bool wereInDoubt = isInFigure(entry, LossFigure::Suspected) || isInFigure(entry, LossFigure::Destroyed);
    const bool wereLacking =
        isInFigure(entry, LossFigure::GoneOrCorrupt) || (wereInDoubt && entry.after != StateAfter::Refetched);
    return wereLacking && endsIntact(entry.after);
}

bool isInRiskColumn(const AffectedEntry& entry)
{
    switch (entry.state) {
    case RecordState::Discardable:
    case RecordState::Lacked:
    case RecordState::Correctable:
    case RecordState::Diverged:
    case RecordState::Skipped:
    case RecordState::Misindexed:
    case RecordState::Intact: // but the steps remove them
        return true;
    default:
        return isRestoredFromCopy(entry);
    }
}

RowOutcome outcomeOfEntry(const AffectedEntry& entry)
{
    if (isInLostColumn(entry)) {
        if (entry.after == StateAfter::NeedsRescue) {
            return RowOutcome::Rescued;
        }
        if (entry.state == RecordState::Unproven && entry.after != StateAfter::Removed) {
            return RowOutcome::ProbablyLost;
        }
        return entry.state == RecordState::Unreadable ? RowOutcome::Unreadable : RowOutcome::Lost;
    }
    if (entry.after == StateAfter::Unknown) {
        return RowOutcome::Unknown;
    }
    if (!endsIntact(entry.after)) {
        const bool goes = entry.after == StateAfter::Removed || entry.after == StateAfter::RemovedButExportable ||
                          entry.after == StateAfter::Discarded || entry.after == StateAfter::Exportable;
        return goes ? RowOutcome::Discarded : RowOutcome::StillAtRisk;
    }
    if (entry.state == RecordState::Misindexed) {
        return RowOutcome::Rebuilt;
    }
    const bool wereUnreadable =
        isLost(entry.state) || entry.state == RecordState::Lacked || entry.state == RecordState::Correctable;
    return wereUnreadable ? RowOutcome::Restored : RowOutcome::Saved;
}

void setTimesAndGroups(LossRow& row, const AffectedPartition& partition, bool (*counts)(const AffectedEntry&))
{
    std::vector<DatedSpan> written;
    std::set<std::string> groups;
    for (const AffectedEntry& entry : partition.entries) {
        if (counts(entry)) {
            std::ranges::copy(entry.written, std::back_inserter(written));
            groups.insert(entry.groupsBefore.begin(), entry.groupsBefore.end());
        }
    }
    row.setWriteTimes(written);
    row.unreadBy.assign(groups.begin(), groups.end());
}

/// The first finding of a problem in one partition.
struct ProblemInPartition {
    const CaseIncident* incident = nullptr;
    const Finding* finding = nullptr;
};

class LossTableMaker {
public:
    LossTableMaker(const Assessment& assessment, std::span<const CaseIncident* const> problems,
                   const AnswerScope& scope)
        : assessment_(assessment)
        , problems_(problems)
        , scope_(scope)
    {
    }

    LossTable make() &&
    {
        if (!assessment_.verdict.affected().partitions.empty()) {
            findProblemsOfPartitions();
            addRowsOfPartitions();
        }
        table_.partitions = table_.rows.size();
        table_.total.place = sentence(TR("Total"));
        if (table_.isShown()) {
            addRowsOfOtherProblems();
        }
        sortRows();
        return std::move(table_);
    }

private:
    void findProblemsOfPartitions()
    {
        for (const CaseIncident* const incident : problems_) {
            for (const std::size_t number : incident->findings) {
                const Finding& finding = assessment_.findings[number];
                const std::string name = lastName(finding.partition());
                if (!isProblem(finding) || assessment_.verdict.affected().find(name) == nullptr) {
                    continue;
                }
                std::vector<ProblemInPartition>& own = byPartition_[name];
                if ((!scope_ || scope_(number)) && (own.empty() || own.back().incident != incident)) {
                    own.push_back({incident, &finding});
                }
            }
        }
        for (const ReplicaAccount& replica : assessment_.accounts) {
            if (const std::string name = lastName(replica.name); byPartition_.contains(name)) {
                accounts_[replica.name] = &replica.account;
            }
        }
        for (const SurveyedPartition& surveyed : assessment_.replicas) {
            surveys_[surveyed.partition.name] = &surveyed;
        }
    }

    /// The problem that costs the records, or else the worst one. Without an incident if the partition is not in view.
    ProblemInPartition problemOf(const std::string& partition, const CaseIncident* costliest) const
    {
        const auto own = byPartition_.find(partition);
        if (own == byPartition_.end()) { // as when an empty broker erases it
            const CaseIncident* const incident = costliest != nullptr || scope_ ? costliest : problems_.front();
            return {incident, incident != nullptr ? &assessment_.findings[incident->first.cause] : nullptr};
        }
        const auto found = std::ranges::find(own->second, costliest, &ProblemInPartition::incident);
        if (found != own->second.end()) {
            return *found;
        }
        return own->second.empty() ? ProblemInPartition() : own->second.front();
    }

    void addRowsOfPartitions()
    {
        // A row stands for the worst problem that has lost records there, or else for one that can discard some.
        const std::vector<AffectedRecords> shares = lossOfEachIncident(assessment_);
        std::map<std::string, const CaseIncident*> costliest;
        for (const bool hasLost : {true, false}) {
            for (const CaseIncident* const incident : problems_) {
                for (const AffectedPartition& share : shares[incident->index].partitions) {
                    if (share.entries.empty() != hasLost) {
                        costliest.emplace(share.name, incident);
                    }
                }
            }
        }

        AffectedRecords discards;
        std::set<std::size_t> discardingProblems;
        bool hasOpenEnd = false;
        for (const AffectedPartition& partition : assessment_.verdict.affected().partitions) {
            const ProblemInPartition problem = problemOf(partition.name, costliest[partition.name]);
            if (problem.incident == nullptr) {
                continue;
            }
            LossRow row = recordsOfRow(partition);
            hasOpenEnd = hasOpenEnd || row.lost.isOpen();
            if (!row.hasRecords()) {
                continue;
            }

            describe(row, problem);
            row.place = placeOf(partition);
            table_.total.add(row);
            noteOwnersOfLoss(row, shares);
            if (partition.discard.count > 0) {
                discards.partitions.push_back(partition);
                discardingProblems.insert(row.incident);
            }
            table_.rows.push_back(std::move(row));
        }

        if (hasOpenEnd && table_.total.lost.count() > 0) {
            table_.total.lost += RecordCount(0, CountBound::AtLeast);
        }
        if (discardingProblems.size() > 1) {
            table_.discardOfSeveral = discardSentence(sumOfFigure(discards, LossFigure::DiscardedBesidesDestroyed));
        }
    }

    /// Several problems can have lost records in one partition.
    void noteOwnersOfLoss(const LossRow& row, std::span<const AffectedRecords> shares)
    {
        std::int64_t ofRow = row.lost.count();
        for (const ProblemInPartition& other : byPartition_[row.partition]) {
            const AffectedPartition* const share = shares[other.incident->index].find(row.partition);
            if (share != nullptr && other.incident->index != row.incident) {
                const std::int64_t own = std::min(ofRow, recordsOfRow(*share).lost.count());
                table_.lostByIncident[other.incident->index] += own;
                ofRow -= own;
            }
        }
        std::int64_t& sum = table_.lostByIncident[row.incident];
        sum += std::min(ofRow, INT64_MAX - sum);
    }

    void describe(LossRow& row, const ProblemInPartition& problem) const
    {
        const auto account = accounts_.find(problem.finding->partition());
        row.incident = problem.incident->index;
        row.label = row.hasDestroyedEnd && !costsRecords(problem.incident->first.harm.kind) &&
                            assessment_.coverage.uncompared != Tri::Yes && !problem.incident->first.isQuestion
                        ? labelOfLostRecords()
                        : labelOf(problem.incident->first);
        row.happened = row.hasDestroyedEnd
                           ? titleOfDestroyedEnd()
                           : titleOfCause(*problem.finding, account != accounts_.end() ? account->second : nullptr);
    }

    Text placeOf(const AffectedPartition& partition) const
    {
        Text name = sentence("%1", {arg::path(partition.name)});
        const auto survey = surveys_.find(partition.name);
        if (survey == surveys_.end()) {
            return name;
        }

        const std::vector<ReplicaState>& replicas = survey->second->partition.replicas;
        std::vector<std::int32_t> nodes;
        for (const ReplicaState& replica : replicas) {
            // What a start can discard lies on the sound replicas too, which "What happened" is not about.
            const auto concerns = [&replica](const AffectedEntry& each) {
                const bool showsFault = each.state != RecordState::Discardable || each.isOfDivergedLog;
                return showsFault && !each.offsetsOn(replica.logDir).empty();
            };
            if (replica.node && std::ranges::any_of(partition.entries, concerns)) {
                nodes.push_back(*replica.node);
            }
        }
        const bool areOnlySome = !nodes.empty() && nodes.size() < replicas.size();
        return areOnlySome ? sentence(TR("%1 (%2)"), {name, nodesPhrase(nodes)}) : name;
    }

    void addRowsOfOtherProblems()
    {
        std::set<std::size_t> withRow;
        for (const LossRow& row : table_.rows) {
            withRow.insert(row.incident);
        }
        for (const CaseIncident* const incident : problems_) {
            if (withRow.contains(incident->index)) {
                continue;
            }
            const Finding& cause = assessment_.findings[incident->first.cause];
            std::set<std::string> others;
            for (const std::size_t repeat : incident->repeats) {
                others.insert(lastName(assessment_.findings[repeat].partition()));
            }

            LossRow& row = table_.rows.emplace_back(LossRow{.partition = lastName(cause.partition())});
            describe(row, {incident, &cause});
            others.erase(row.partition);
            if (!row.partition.empty()) {
                row.place = sentence(others.empty() ? "%1" : "%1 +%2",
                                     {arg::path(row.partition), arg::count(std::ssize(others))});
            }
        }
    }

    /// Counts only decide among neighbours with one harm, so a problem that must come first stays there.
    void sortRows()
    {
        std::vector<LossRow>& rows = table_.rows;
        std::ranges::stable_sort(rows, {}, &LossRow::incident);
        for (auto first = rows.begin(); first != rows.end();) {
            const auto end = std::find_if(first + 1, rows.end(), [first](const LossRow& each) {
                return !first->hasRecords() || !each.hasRecords() || each.label.harm != first->label.harm ||
                       each.label.isQuestion != first->label.isQuestion;
            });
            std::stable_sort(first, end, [](const LossRow& one, const LossRow& other) {
                return std::pair(one.lost.count(), one.atRisk.count()) >
                       std::pair(other.lost.count(), other.atRisk.count());
            });
            first = end;
        }
    }

    const Assessment& assessment_;
    std::span<const CaseIncident* const> problems_;
    const AnswerScope& scope_;
    std::map<std::string, std::vector<ProblemInPartition>> byPartition_; // empty if none of its problems is in view
    std::map<std::string, const Account*> accounts_;                     // by the replica's name
    std::map<std::string, const SurveyedPartition*> surveys_;
    LossTable table_;
};

} // namespace

void LossRow::add(const LossRow& other)
{
    lost += other.lost;
    atRisk += other.atRisk;
    inCopies += other.inCopies;
    exportable += std::min(other.exportable, INT64_MAX - exportable);
}

void LossRow::setWriteTimes(std::span<const DatedSpan> spans)
{
    if (spans.empty()) {
        return;
    }
    firstWritten = std::ranges::min(spans, {}, &DatedSpan::first).first;
    if (std::ranges::min(spans, {}, &DatedSpan::last).last) {
        lastWritten = std::ranges::max(spans, {}, &DatedSpan::last).last;
    }
}

std::int64_t LossTable::lostBy(std::size_t incident) const
{
    const auto own = lostByIncident.find(incident);
    return own != lostByIncident.end() ? own->second : 0;
}

RecordCount LossTable::rescuable() const
{
    RecordCount records;
    for (const LossRow& row : rows) {
        records += row.outcome == RowOutcome::Rescued ? row.lost : RecordCount();
    }
    return records;
}

LossRow recordsOfRow(const AffectedPartition& partition)
{
    LossRow row{.partition = partition.name};
    bool savesAllAtRisk = true;
    bool leavesSomeAtRisk = false;
    bool mayBeWhole = partition.assumesCrash; // a copy of a running broker, or a follower, has such an end too
    for (const AffectedEntry& entry : partition.entries) {
        mayBeWhole = mayBeWhole || !entry.isInFigures;
        if (!isInLostColumn(entry) && !isInRiskColumn(entry)) {
            continue;
        }
        if (row.outcome == RowOutcome::Unknown && row.lost.count() == 0) { // the entries are worst first
            row.outcome = outcomeOfEntry(entry);
        }
        if (!isInLostColumn(entry)) {
            row.atRisk += entry.records();
            row.inCopies += isRestoredFromCopy(entry) ? entry.records() : RecordCount();
            savesAllAtRisk = savesAllAtRisk && endsIntact(entry.after);
            leavesSomeAtRisk = leavesSomeAtRisk || outcomeOfEntry(entry) == RowOutcome::StillAtRisk;
            continue;
        }

        // An image of the disk may still yield what it fails to read.
        row.lost +=
            entry.state == RecordState::Unreadable ? RecordCount(entry.count, CountBound::UpTo) : entry.records();
        row.exportable += entry.state == RecordState::Unverified ? entry.count : 0;
        row.hasDestroyedEnd = row.hasDestroyedEnd || entry.isAboveWatermark;
    }

    if (row.inCopies.count() > 0 && row.lost.count() > 0) { // the copy has only some
        row.outcome = RowOutcome::Lost;
    }
    if (row.outcome == RowOutcome::Lost && row.atRisk.count() > 0 && savesAllAtRisk) {
        row.outcome = RowOutcome::LostButRestSaved;
    } else if (row.outcome == RowOutcome::Lost && leavesSomeAtRisk) {
        row.outcome = RowOutcome::LostAndRestAtRisk;
    }
    if (partition.openEnd && !mayBeWhole) {
        row.lost += RecordCount(0, CountBound::AtLeast);
    }
    setTimesAndGroups(row, partition, row.lost.count() > 0 ? isInLostColumn : isRestoredFromCopy);
    return row;
}

LossTable lossTableOfRows(std::vector<LossRow> rows)
{
    std::ranges::stable_sort(rows, std::greater(), [](const LossRow& row) { return row.lost.count(); });

    LossTable table{.rows = std::move(rows), .total = {.place = sentence(TR("Total"))}};
    table.partitions = table.rows.size();
    for (LossRow& row : table.rows) {
        row.place = sentence("%1", {arg::path(row.partition)});
        table.total.add(row);
    }
    return table;
}

LossTable lossTableOfPlan(const AffectedRecords& planned, std::span<const Finding> problems)
{
    std::map<std::string, const Finding*> worst; // by partition
    for (const Finding& problem : problems) {
        const Finding*& known = worst[lastName(problem.partition())];
        if (known == nullptr || isWorseThan(problem.severity, known->severity)) {
            known = &problem;
        }
    }

    std::vector<LossRow> rows;
    for (const AffectedPartition* const partition : planned.worstFirst()) {
        LossRow row = recordsOfRow(*partition);
        if (!row.hasRecords()) {
            continue;
        }
        if (row.hasDestroyedEnd) {
            row.happened = titleOfDestroyedEnd();
        } else if (const Finding* const cause = worst[partition->name]) {
            row.happened = titleOfCause(*cause, /*account=*/nullptr);
        }
        rows.push_back(std::move(row));
    }
    return lossTableOfRows(std::move(rows));
}

LossTable lossTableOf(const Assessment& assessment, std::span<const CaseIncident* const> problems,
                      const AnswerScope& scope)
{
    return LossTableMaker(assessment, problems, scope).make();
}

} // namespace core
