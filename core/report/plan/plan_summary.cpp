#include "core/report/plan/plan_summary.h"

#include <algorithm>
#include <map>

#include "core/change/change_describe.h"
#include "core/change/plan_after.h"
#include "core/health/catalogue/marks.h"
#include "core/health/replicas/replica_check.h"
#include "core/insight/record_range.h"
#include "core/offsets/account_text.h"
#include "core/repair/planner/replica_copies.h"
#include "core/repair/repair_findings.h"
#include "core/repair/restore/restore_pieces.h"

namespace core {

namespace {

constexpr std::size_t kMostTimedLosses = 20; // each reads two batches

std::string dirOfLoss(const RepairPlan& plan, const LostRange& lost)
{
    return lost.dir.empty() ? lastName(plan.partitionPath) : lost.dir;
}

std::set<std::string> dirsWithChangedRecords(const RepairPlan& plan)
{
    std::set<std::string> dirs;
    for (const PlanStep& step : plan.steps) {
        if (step.kind != StepKind::Attributes && (step.file.empty() || step.file.ends_with(".log"))) {
            dirs.insert({step.dir, step.kind == StepKind::RenameDir ? step.to : step.dir});
        }
    }
    std::ranges::transform(gapsOf(plan), std::inserter(dirs, dirs.end()), &LostRange::dir);
    dirs.erase("");
    return dirs;
}

Text lossWithoutOffsets(const LostRange& lost)
{
    const TextArg from = arg::offset(lost.from.value);
    const TextArg bytes = arg::count(static_cast<std::int64_t>(lost.bytes));
    const auto records = static_cast<std::int64_t>(lost.records);
    if (records == 0) {
        return sentence(CORE_TEXT("core", "lost: %2 bytes from offset %1 on, which hold no complete batch"),
                        {from, bytes});
    }
    return lost.bytes > 0
               ? Text{{CORE_TEXT_N("core", "lost: %n records in batches that repeat offsets before %1 (%2 bytes)"),
                       "lost: %n record in a batch that repeats offsets before %1 (%2 bytes)"},
                      {from, bytes},
                      records}
               : Text{{CORE_TEXT_N("core", "lost: %n records that only this replica has, from offset %1 on"),
                       "lost: %n record that only this replica has, at offset %1"},
                      {from},
                      records};
}

/// The account has no times for records that are readable now, or of an absent replica. Those of the records on both
/// sides then count.
void readTimes(DamagedRecords& range, const std::shared_ptr<const Directory>& logDir)
{
    if (range.writtenAfter || range.writtenBefore) {
        return;
    }
    const auto partition = glancePartition(logDir, range.partition, std::make_shared<const RootState>());
    if (!partition || range.offsets.from <= Offset{0}) {
        return;
    }
    const Offset previous = range.offsets.from + -1;
    std::optional<TimestampMs> after;
    readRecordRange(partition.value(), {.from = previous}, {}, [&](const BatchHeader&, const Record& record) {
        after = record.offset <= previous ? std::optional(record.timestamp) : after;
        return record.offset < previous;
    });
    const std::optional<TimestampMs> before = timestampAt(partition.value(), range.offsets.to, {});
    if (after > TimestampMs{0} && (!before || after <= before)) {
        range.writtenAfter = after;
        range.writtenBefore = before;
    }
}

Text correctionBy(const Finding& finding)
{
    const Mark mark = finding.places.empty() ? Mark() : markOf(finding, 0);
    if (mark.flippedBit) {
        return sentence(CORE_TEXT("core", "One flipped bit at position %1 is restored, and the CRC matches again."),
                        {arg::byte(static_cast<std::int64_t>(mark.pos))});
    }
    if (mark.field != nullptr && mark.stored && mark.right) {
        return sentence(
            CORE_TEXT("core", "%1 is %2 and becomes %3."),
            {arg::name(std::string(mark.field->name)), arg::offset(*mark.stored), arg::offset(*mark.right)});
    }
    return isCorrection(finding) ? finding.repair.how : Text();
}

/// What is only suspected may be in flight, unless a problem says that it is gone or the whole log is.
bool lacksRecords(const ReplicaAccount& replica, std::span<const Finding> problems)
{
    const OffsetSet suspected = suspectedOffsets(replica.account);
    if (!damagedOffsets(replica.account).empty() || hasVanished(replica.account)) {
        return true;
    }
    return !suspected.empty() && causeOf(problems, replica, suspected.spans().front()) != nullptr;
}

class Summarizer {
public:
    explicit Summarizer(std::span<const RepairPlan> plans)
        : plans_(plans)
    {
    }

    /// The replicas of a partition lose the same offsets, which are listed once.
    void addLosses(const RepairPlan& plan, std::size_t logDir)
    {
        std::map<std::string, std::vector<OffsetSpan>> byDir;
        for (const std::vector<LostRange>* const ranges : {&plan.lost, &plan.givenUp}) {
            for (const LostRange& lost : *ranges) {
                const std::string dir = dirOfLoss(plan, lost);
                if (lost.records == 0 && lost.from < lost.to) {
                    byDir[dir].push_back({lost.from, lost.to});
                } else if (joinPath(plan.rootPath, dir) == plan.partitionPath) {
                    addOnce(summary_.otherLosses, lossWithoutOffsets(lost));
                } else {
                    addOnce(summary_.otherLosses, sentence(CORE_TEXT("core", "%1 (in %2)"),
                                                           {arg::text(lossWithoutOffsets(lost)), arg::path(dir)}));
                }
            }
        }
        for (auto& [dir, spans] : byDir) {
            const OffsetSet own(std::move(spans));
            const OffsetSet unlisted = own - lost_[dir];
            lost_[dir] = lost_[dir] | own;
            lostBy_[{logDir, dir}] = own;
            const auto known = before_.find({logDir, dir});
            for (const OffsetSpan& span : unlisted.spans()) {
                addLoss(plan, dir, span, known != before_.end() ? known->second->account : Account());
            }
        }
        for (const ChangedTransaction& each : plan.transactions) {
            addOnce(summary_.transactions, each.consequence);
        }
    }

    void compare(const Case& subject, const PlanNotes& before, const PlanOutcome* after)
    {
        logDirs_ = subject.logDirs();
        summary_.hasSeveralBrokers = subject.brokers().size() > 1;
        summary_.copies = before.copies;
        std::ranges::stable_sort(summary_.copies, {},
                                 [](const CopiedBatches& each) { return std::tie(each.partition, each.logDir); });
        for (const ReplicaAccount& each : before.accounts) {
            before_[{each.logDir, lastName(each.name)}] = &each;
        }
        Replicas later;
        for (const ReplicaAccount& each : after != nullptr ? after->accounts : before.accounts) {
            later[{each.logDir, lastName(each.name)}] = &each;
        }
        std::map<std::size_t, const RepairPlan*> planOf;
        for (const RepairPlan& plan : plans_) {
            const std::size_t logDir = subject.indexOf(diskDirectory(plan.rootPath, false).get());
            planOf[logDir] = &plan;
            addLosses(plan, logDir);
        }
        std::vector<ReplicaAccount> left;
        for (const auto& [key, replica] : before_) {
            const auto& [logDir, dir] = key;
            const auto now = later.find({logDir, planOf.contains(logDir) ? dirAfter(*planOf[logDir], dir) : dir});
            left.push_back(now != later.end() ? *now->second : *replica);
            if (!lacksRecords(*replica, before.problems) && !lostBy_.contains(key) && copiedTo(*replica).empty()) {
                continue;
            }
            addReplica(*replica, withLostEnd(left.back().account, lostBy_[key]), before.problems,
                       joinPath(subject.logDirs()[logDir].directory->diskPath().value_or(""), dir));
        }
        std::ranges::stable_sort(summary_.replicas, {},
                                 [](const PlanSummary::Replica& each) { return each.recovered.empty(); });
        summary_.remaining = damagedRanges(left);
        std::erase_if(summary_.remaining,
                      [](const DamagedRecords& each) { return each.prospect == DamagedRecords::Prospect::GivenUp; });
        const std::span<DamagedRecords> remaining = summary_.remaining;
        for (DamagedRecords& range : remaining.first(std::min(remaining.size(), kMostTimedLosses))) {
            readTimesInCase(range);
        }
        explainRemaining(subject, before.problems);
        addOtherFixes();
    }

    PlanSummary take() && { return std::move(summary_); }

private:
    using Replicas = std::map<std::pair<std::size_t, std::string>, const ReplicaAccount*>;

    static void addOnce(std::vector<Text>& texts, const Text& text)
    {
        if (std::ranges::count(texts, text) == 0) {
            texts.push_back(text);
        }
    }

    /// A row for each state, so that intact records are not hidden among corrupt ones.
    void addLoss(const RepairPlan& plan, const std::string& dir, OffsetSpan span, const Account& account)
    {
        while (span.size() > 0) {
            const AccountRange* part = account.at(span.from);
            Offset end = part != nullptr ? part->offsets.to : span.to;
            for (const AccountRange* next = nullptr; part != nullptr && end < span.to; end = next->offsets.to) {
                if (next = account.at(end); next == nullptr || next->state != part->state) {
                    break;
                }
            }
            end = std::min(end, span.to);
            DamagedRecords range = rangeIn(account, dir, {span.from, end}, DamagedRecords::Prospect::GivenUp);
            if (summary_.lost.size() < kMostTimedLosses) {
                readTimes(range, diskDirectory(plan.rootPath, false));
                readTimesInCase(range);
            }
            summary_.lost.push_back(std::move(range));
            span.from = end;
        }
    }

    void readTimesInCase(DamagedRecords& range) const
    {
        for (const CaseLogDir& logDir : logDirs_) {
            readTimes(range, logDir.directory);
        }
    }

    OffsetSet copiedTo(const ReplicaAccount& replica) const
    {
        std::vector<OffsetSpan> spans;
        const std::string dir = lastName(replica.name);
        for (auto each = std::ranges::lower_bound(summary_.copies, dir, {}, &CopiedBatches::partition);
             each != summary_.copies.end() && each->partition == dir; ++each) {
            if (each->logDir == replica.logDir) {
                spans.push_back(each->offsets);
            }
        }
        return OffsetSet(std::move(spans));
    }

    void addReplica(const ReplicaAccount& replica, const Account& after, std::span<const Finding> findings,
                    std::string path)
    {
        const std::string dir = lastName(replica.name);
        const OffsetSet recovered = commonOffsets(offsetsIn(replica.account, OffsetState::Corrupt) |
                                                      offsetsIn(replica.account, OffsetState::Missing),
                                                  offsetsIn(after, OffsetState::Readable));
        const OffsetSet copied = commonOffsets(recovered, copiedTo(replica));
        OffsetSet corrected = recovered - copied;
        for (const DamagedRecords& lost : summary_.lost) { // a transaction marker may take the offset of a lost record
            corrected = lost.partition == dir ? corrected - OffsetSet({lost.offsets}) : corrected;
        }
        OffsetSet& listed = recovered_[dir];
        const auto rangeOf = [&](OffsetSpan span) {
            DamagedRecords range = rangeIn(replica.account, dir, span);
            range.onlyRecords = after.onlyRecords;
            return range;
        };
        for (const OffsetSet unlisted = corrected - listed; const OffsetSpan& span : unlisted.spans()) {
            const Finding* const cause = causeOf(findings, replica, span);
            summary_.corrections.push_back({rangeOf(span), cause != nullptr ? correctionBy(*cause) : Text()});
        }
        const OffsetSet unlisted = copied - listed;
        std::ranges::transform(unlisted.spans(), std::back_inserter(summary_.copied), rangeOf);
        listed = listed | recovered;

        ReplicaAccount timed = replica;
        for (DamagedRecords& lost : summary_.lost) {
            if (lost.partition == dir && lost.offsets.to <= timed.account.end()) {
                lost.onlyRecords = lost.onlyRecords || (after.onlyRecords && lost.state >= OffsetState::Corrupt &&
                                                        replica.account.count(OffsetState::Readable) == 0);
                for (AccountRange* const range : timed.account.cutOut(lost.offsets)) {
                    std::tie(range->writtenAfter, range->writtenBefore) =
                        std::tie(lost.writtenAfter, lost.writtenBefore);
                }
            }
        }
        summary_.replicas.push_back(
            {replica, after, recovered, std::move(path), formerLogOf(timed, findings, corrected, copied)});
    }

    void addOtherFixes()
    {
        std::set<std::string> told; // the files of these partitions change because their logs do
        for (const std::vector<DamagedRecords>& ranges : {summary_.recovered(), summary_.lost}) {
            std::ranges::transform(ranges, std::inserter(told, told.end()), &DamagedRecords::partition);
        }
        std::ranges::transform(summary_.copies, std::inserter(told, told.end()), &CopiedBatches::partition);
        std::map<std::string, std::pair<const PlanStep*, std::int64_t>> kinds;
        for (const RepairPlan& plan : plans_) {
            for (const PlanStep& step : plan.steps) {
                if (step.dir.empty() ? told.empty() : !told.contains(step.dir)) {
                    ++kinds.try_emplace(english(step.what), &step, 0).first->second.second;
                    ++summary_.otherFiles;
                }
            }
        }
        for (const auto& [what, kind] : kinds) {
            const auto& [first, files] = kind;
            const TextArg name = arg::path(first->path());
            const Text where = files == 1
                                   ? sentence("%1", {name})
                                   : sentence(CORE_TEXT("core", "%1 and %2 more"), {name, arg::count(files - 1)});
            summary_.otherFixes.push_back(sentence(CORE_TEXT("core", "%1: %2. %3"),
                                                   {arg::text(where), arg::text(first->what), arg::text(first->why)}));
        }
    }

    void explainRemaining(const Case& subject, std::span<const Finding> findings)
    {
        constexpr std::size_t kMostExplained = 100; // each searches the findings
        const std::span<const DamagedRecords> all = summary_.remaining.empty() ? summary_.lost : summary_.remaining;
        for (const DamagedRecords& range : all.first(std::min(all.size(), kMostExplained))) {
            for (const PlanSummary::Replica& replica : summary_.replicas) {
                const Finding* const cause =
                    replica.former.dir == range.partition ? causeOf(findings, replica.before, range.offsets) : nullptr;
                if (cause == nullptr) {
                    continue;
                }
                summary_.explainedFiles.insert(joinPath(range.partition, cause->file));
                if (range.partition == all.front().partition) {
                    summary_.unseenBrokers = unseenReplicasOf(subject, *cause);
                }
            }
        }
    }

    std::span<const RepairPlan> plans_;
    PlanSummary summary_;
    std::span<const CaseLogDir> logDirs_;
    Replicas before_;
    std::map<Replicas::key_type, OffsetSet> lostBy_;
    std::map<std::string, OffsetSet> lost_; // by partition, as far as they are listed
    std::map<std::string, OffsetSet> recovered_;
};

/// With only the partitions in view whose records the plans change.
Case concernedBy(std::span<const RepairPlan> plans, const Case& subject)
{
    std::set<std::string> dirs;
    for (const RepairPlan& plan : plans) {
        dirs.merge(dirsWithChangedRecords(plan));
    }
    std::map<std::size_t, std::optional<std::vector<std::string>>> view;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        std::vector<std::string> own;
        std::ranges::copy_if(dirs, std::back_inserter(own),
                             [&](const std::string& dir) { return subject.logDirs()[i].viewOf(dir) != nullptr; });
        if (!own.empty()) {
            view[i] = std::move(own);
        }
    }
    return subject.viewing(view);
}

void noteCopies(std::vector<CopiedBatches>& copies, const SurveyedPartition& surveyed, std::size_t target,
                const RunContext& context)
{
    RestoredLog log;
    try {
        log = restoredLogOf(surveyed, target, context);
    } catch (const Error&) {
        return; // it succeeded for the plan a moment ago, so the work was stopped or the preflight will object
    }
    const auto nameOf = [&surveyed](std::size_t replica) {
        const std::optional<std::int32_t> node = surveyed.partition.replicas[replica].node;
        return node ? sentence(CORE_TEXT("core", "Broker %1"), {arg::number(*node)})
                    : sentence("%1", {arg::path(surveyed.files[replica].shown)});
    };
    std::size_t previous = target;
    for (const auto& [donor, run] : log.pieces) {
        if (donor != target && donor == previous) {
            copies.back().offsets.to = run.offsets.to;
            copies.back().bytes += run.bytes;
        } else if (donor != target) {
            copies.push_back({surveyed.partition.name, surveyed.partition.replicas[target].place, run.offsets,
                              run.bytes, nameOf(donor), nameOf(target), log.proofs[donor]});
        }
        previous = donor;
    }
}

} // namespace

void PlanNotes::take(const Assessment& assessment, const std::set<std::string>& partitions)
{
    std::set<std::string> troubled;
    for (const Finding& finding : assessment.findings) {
        const std::string dir = lastName(finding.partition());
        if (!finding.harmless && (partitions.empty() || partitions.contains(dir))) {
            troubled.insert(dir);
        }
    }
    std::ranges::copy_if(assessment.findings, std::back_inserter(problems), isProblem);
    const auto isTroubled = [&](const ReplicaAccount& each) { return troubled.contains(lastName(each.name)); };
    std::ranges::copy_if(assessment.accounts, std::back_inserter(accounts), isTroubled);
    std::ranges::copy_if(accountsOfVanished(assessment), std::back_inserter(accounts), isTroubled);
    checked = true;
}

void PlanNotes::listenTo(RepairEvents& events, const RepairRequest& request, const RunContext& context)
{
    events.assessed = [this, &request](const Assessment& assessment) { take(assessment, request.partitions); };
    events.restored = [this, quiet = context.withoutProgress()](const SurveyedPartition& surveyed, std::size_t target) {
        noteCopies(copies, surveyed, target, quiet);
    };
}

std::vector<DamagedRecords> PlanSummary::recovered() const
{
    std::vector<DamagedRecords> ranges = copied;
    std::ranges::transform(corrections, std::back_inserter(ranges), &Correction::range);
    return ranges;
}

std::vector<FormerLog> PlanSummary::formerLogsOf(const RepairPlan& plan) const
{
    const std::set<std::string> changed = dirsWithChangedRecords(plan);
    std::vector<FormerLog> logs;
    for (const Replica& replica : replicas) {
        if (changed.contains(replica.former.dir) && replica.path == joinPath(plan.rootPath, replica.former.dir)) {
            logs.push_back(replica.former);
        }
    }
    return logs;
}

PlanSummary PlanSummary::givingUpTheRest() const
{
    PlanSummary other = *this;
    const auto hasNoCopy = [](const DamagedRecords& each) { return each.prospect == DamagedRecords::Prospect::NoCopy; };
    std::ranges::copy_if(remaining, std::back_inserter(other.lost), hasNoCopy);
    std::erase_if(other.remaining, hasNoCopy);
    for (Replica& replica : other.replicas) {
        const OffsetSet damaged = damagedOffsets(replica.after);
        for (AccountRange& range : replica.after.ranges) {
            const bool saved = range.correctable || range.hasCopy();
            if (!saved && range.state >= OffsetState::Corrupt && (OffsetSet({range.offsets}) - damaged).empty()) {
                range.state = OffsetState::GivenUp;
            }
        }
    }
    return other;
}

bool changesRecords(std::span<const RepairPlan> plans)
{
    return std::ranges::any_of(plans, [](const RepairPlan& plan) { return !dirsWithChangedRecords(plan).empty(); });
}

PlanSummary summarize(std::span<const RepairPlan> plans)
{
    Summarizer summarizer(plans);
    for (const RepairPlan& plan : plans) {
        summarizer.addLosses(plan, 0);
    }
    return std::move(summarizer).take();
}

PlanSummary summarize(std::span<const RepairPlan> plans, const Case& subject, const PlanNotes& notes,
                      const PlanOutcome* after)
{
    Summarizer summarizer(plans);
    summarizer.compare(subject, notes, after);
    return std::move(summarizer).take();
}

Result<PlanSummary> checkAndSummarize(std::span<const RepairPlan> plans, const Case& subject, PlanNotes notes,
                                      const RunContext& context)
{
    if (!changesRecords(plans)) {
        return summarize(plans, subject, notes, nullptr);
    }
    const Case concerned = concernedBy(plans, subject);
    const AssessOptions options = AssessOptions::atDepth(Depth::Walk);
    if (!notes.checked) {
        const Assessment before = assess(concerned, options, context);
        if (before.error) {
            return *before.error;
        }
        notes.take(before, {});
        notes.accounts = before.accounts;
    }
    const Result<PlanOutcome> after = planOutcome(plans, concerned, options, context);
    if (!after) {
        return after.error();
    }
    return summarize(plans, subject, notes, &after.value());
}

FormerLog formerLogOf(const ReplicaAccount& replica, std::span<const Finding> findings, const OffsetSet& corrected,
                      const OffsetSet& copied)
{
    constexpr std::size_t kMostCauses = 100; // each searches the findings
    Account account = replica.account;
    std::map<Offset, const char*> remedies; // by the first offset of a range
    for (const auto& [offsets, remedy] : {std::pair(&corrected, "corrected"), std::pair(&copied, "copied")}) {
        for (const OffsetSpan& span : offsets->spans()) {
            for (const AccountRange* const range : account.cutOut(span)) {
                remedies[range->offsets.from] = remedy;
            }
        }
    }
    FormerLog log{lastName(replica.name), account.byRetention};
    std::size_t causes = 0;
    for (const AccountRange& range : account.ranges) {
        const bool explained = range.state >= OffsetState::Corrupt && causes++ < kMostCauses;
        const Finding* const cause = explained ? causeOf(findings, replica, range.offsets) : nullptr;
        const auto remedy = remedies.find(range.offsets.from);
        log.ranges.push_back({range.offsets.from, range.offsets.to, std::string(offsetStateName(range.state)),
                              std::string(unlessName(range.unless)), range.holes,
                              std::string(range.holes > 0 ? offsetStateName(range.holeState) : ""), range.writtenAfter,
                              range.writtenBefore, cause != nullptr ? cause->id : "",
                              remedy != remedies.end() ? remedy->second : ""});
    }
    return log;
}

std::optional<Account> accountOf(const FormerLog& log)
{
    const auto parse = []<class Enum>(const std::string& name, Enum last, std::string_view (*nameOf)(Enum)) {
        std::optional<Enum> found;
        for (int i = 0; i <= static_cast<int>(last); ++i) {
            found = nameOf(static_cast<Enum>(i)) == name ? static_cast<Enum>(i) : found;
        }
        return found;
    };
    Account account{.byRetention = log.byRetention};
    for (const FormerRange& range : log.ranges) {
        const auto state = parse(range.state, OffsetState::Missing, offsetStateName);
        const auto unless = parse(range.unless, AccountRange::Unless::NotCopied, unlessName);
        const auto holes = parse(range.holeState, OffsetState::Missing, offsetStateName);
        const bool follows = range.from == account.end() && range.to >= range.from;
        if (!state || !unless || !follows || range.holes < 0 || range.holes > range.to - range.from) {
            return std::nullopt;
        }
        account.ranges.push_back({.offsets = {range.from, range.to},
                                  .state = *state,
                                  .unless = *unless,
                                  .holes = range.holes,
                                  .holeState = holes.value_or(OffsetState::Compacted),
                                  .writtenAfter = range.writtenAfter,
                                  .writtenBefore = range.writtenBefore});
    }
    return account;
}

} // namespace core
