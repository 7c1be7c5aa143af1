#include "core/remedy/steps/rules/accepted_loss.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/origin_commands.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/copies/checked_account.h"
#include "core/diagnosis/dirs/disk_room.h"
#include "core/diagnosis/permission/permission_of_case.h"
#include "core/diagnosis/replicas/listed_cluster.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/stray_records.h"
#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/rehearsal/host_repairs.h"
#include "core/remedy/steps/rehearsal/loss_text.h"
#include "core/remedy/steps/rehearsal/repair_bounds.h"
#include "core/remedy/steps/rules/step_parts.h"

namespace core {

namespace {

RepairRequest requestToAcceptLoss(const CaseFacts& ofCase, const std::vector<const Finding*>& problems)
{
    RepairRequest request = ofCase.commands().request();
    request.acceptLoss = true;
    for (const Finding* const problem : problems) {
        request.partitions.insert(lastName(problem->partition()));
    }
    return request;
}

using OpenLosses = std::vector<RepairCandidate*>;

OpenLosses lossesToAccept(const CaseFacts& ofCase, ChosenRepairs& repairs)
{
    // All offsets are one argument, which Linux limits to 128 KiB. The next check lists the other partitions.
    constexpr std::size_t kMostAcceptedProblems = 400;
    OpenLosses losses;
    for (RepairCandidate& candidate : repairs.candidates) {
        // Only the check after a restore shows what is still missing.
        const bool isOpen = candidate.hasNoOwnRepair && !candidate.resolved && !candidate.gainsFromCopy;
        if (isOpen && losses.size() < kMostAcceptedProblems &&
            ofCase.factsOf(ofCase.finding(candidate.occurrence->fix)).mayAcceptLoss()) {
            losses.push_back(&candidate);
        }
    }
    return losses;
}

class LossAcceptance {
public:
    LossAcceptance(const CaseFacts& ofCase, ChosenRepairs& repairs, OpenLosses candidates)
        : ofCase_(ofCase)
        , repairs_(repairs)
        , candidates_(std::move(candidates))
    {
        // If another partition of the incident can be restored, that comes first.
        for (const std::size_t incident : incidents()) {
            if (IncidentFacts(ofCase, incident, repairs).lacksRecordsOfUnseenReplica()) {
                std::erase_if(candidates_,
                              [incident](const RepairCandidate* each) { return each->incident == incident; });
            }
        }
    }

    void add()
    {
        if (candidates_.empty()) {
            return;
        }
        const auto runs = [this](const Finding* each) { return ofCase_.subject().brokerOf(each->logDir).running; };
        // A rehearsal takes several times as long as the check, and a crash can hit every partition.
        constexpr std::size_t kMostRehearsedProblems = 100;
        const bool isTooCostly = candidates_.size() > kMostRehearsedProblems && !areWholePartitions();
        if (isTooCostly || std::ranges::any_of(problems(), runs)) {
            // In a transactional log, the command can lose more. It then refuses, and names the other offsets.
            addCommand(lossByAccounts(ofCase_.assessment(), problems()).losses, /*before=*/nullptr, /*after=*/nullptr);
            return;
        }
        rehearseAcceptedLoss(requestToAcceptLoss(ofCase_, problems()), ofCase_.subject(), ofCase_.assessment(),
                             ofCase_.context(), [this](const CaseRepair& before, const CaseRepair& after) {
                                 addCommand(lossesBetween(before, after), &before, &after);
                             });
    }

private:
    const Finding& fixOf(const RepairCandidate& candidate) const { return ofCase_.finding(candidate.occurrence->fix); }

    std::vector<const Finding*> problems() const
    {
        std::vector<const Finding*> fixes;
        std::ranges::transform(candidates_, std::back_inserter(fixes),
                               [this](const RepairCandidate* each) { return &fixOf(*each); });
        return fixes;
    }

    bool areWholePartitions() const
    {
        return std::ranges::all_of(
            problems(), [this](const Finding* each) { return ofCase_.factsOf(*each).lacksWholePartition(); });
    }

    std::set<std::size_t> incidents() const
    {
        std::set<std::size_t> all;
        std::ranges::transform(candidates_, std::inserter(all, all.end()), &RepairCandidate::incident);
        return all;
    }

    /// `before` and `after` are the states around the rehearsal, or null.
    void addCommand(const RepairPlan& losses, const CaseRepair* before, const CaseRepair* after)
    {
        // The command would leave a transaction hanging that a mere start may not, so it is left to a note. A customer
        // gets no such note, and reads that price in the step.
        if (!losses.transactions.empty() && !ofCase_.commands().isForOrigin()) {
            const auto changesTransaction = [&](const RepairCandidate* each) {
                return std::ranges::count(losses.transactions, lastName(fixOf(*each).partition()),
                                          &ChangedTransaction::dir) > 0;
            };
            if (std::erase_if(candidates_, changesTransaction) > 0) {
                add();
            }
            return;
        }

        // The command names only partitions whose loss it can bound.
        std::set<std::string> bounded;
        std::ranges::transform(losses.lost, std::inserter(bounded, bounded.end()), &LostRange::dir);
        std::erase_if(candidates_, [&](const RepairCandidate* each) {
            return !bounded.contains(lastName(fixOf(*each).partition()));
        });
        if (candidates_.empty()) {
            return;
        }

        // This rehearsal has not seen the other repairs. Beside them, a preview decides on the start.
        const bool isRehearsed = after != nullptr && repairs_.steps.empty();
        if (isRehearsed && !ofCase_.subject().hasLiveCopy()) {
            repairs_.permission =
                permissionAfter(ofCase_.assessment(), {after->current(), refsTo(after->findings()), after->surveys()},
                                ofCase_.context().withoutProgress());
        }

        for (RepairCandidate* const candidate : candidates_) {
            candidate->resolved = true;
        }
        const std::set<std::size_t> brokers = ofCase_.brokersOf(problems());
        const std::set<std::size_t> served = incidents();
        RepairRequest request = requestToAcceptLoss(ofCase_, problems());
        Action step{.what = act::AcceptMissingRecords{areWholePartitions()},
                    .loses = lossText(losses.lost, losses.transactions),
                    .kind = StepSpec::Repair,
                    .rehearsed = isRehearsed,
                    .repair = std::make_shared<const RepairRequest>(request),
                    .brokers = {brokers.begin(), brokers.end()},
                    .incidents = {served.begin(), served.end()},
                    .lost = losses.lost};
        if (areWholePartitions() && ofCase_.subject().brokers()[*brokers.begin()].kraft) {
            step.caveats = {caveat::kLeaderMayNeedRestart};
        }
        if (!ofCase_.commands().isForOrigin()) {
            boundRequest(request, losses);
            repairs_.steps.push_back(withCommand(step, ofCase_.commands().repair(request)));
            return;
        }

        const Actions onHosts = repairOnHosts({.step = step, .problems = problems(), .before = before, .after = after},
                                              ofCase_.commands(), ofCase_.assessment());
        // A broker that has nothing to accept is not stopped for this.
        std::ranges::remove_copy_if(onHosts, std::back_inserter(repairs_.steps), [](const Action& each) {
            return each.repair != nullptr && each.repair->lossless && each.repair->replicas.empty();
        });
    }

    const CaseFacts& ofCase_;
    ChosenRepairs& repairs_;
    OpenLosses candidates_;
};

/// Returns the fixes of all incidents whose missing records the same command accepts. They share one look for a copy.
std::vector<const Finding*> fixesOfSameChoice(const IncidentFacts& incident)
{
    // The look for whole partitions says into which log dir they go, and another incident can be of another broker.
    if (incident.ofCase().factsOf(incident.fix()).lacksWholePartition()) {
        return incident.fixes();
    }

    std::set<std::size_t> incidents{incident.index()};
    for (const Action* const repair : incident.repairs()) {
        if (repair->what.is<act::AcceptMissingRecords>()) {
            incidents.insert(repair->incidents.begin(), repair->incidents.end());
        }
    }

    std::vector<const Finding*> fixes;
    for (const std::size_t each : incidents) {
        std::ranges::copy(incident.ofCase().findingsOf(each, &Incident::fix), std::back_inserter(fixes));
    }
    return fixes;
}

bool setAsideDirHasBatches(const std::shared_ptr<const Directory>& logDir, const std::string& dir)
{
    const Result<PartitionDir> files = glancePartition(logDir, dir, nullptr);
    return files && files.value().logBytes() > 0;
}

/// A -future directory is what is left of a move between disks.
std::vector<std::string> setAsidePathsOf(const CaseFacts& ofCase, std::size_t logDir, const std::string& partition)
{
    const Case& subject = ofCase.subject();
    std::vector<std::string> paths;
    for (const SetAsideDir& aside : setAsideDirsOf(subject, logDir, partition)) {
        paths.push_back(joinPath(ofCase.commands().pathOfLogDir(aside.logDir), aside.files.dir));
    }
    for (const std::size_t disk : subject.brokerOf(logDir).logDirs) {
        const std::shared_ptr<const Directory>& directory = subject.logDirs()[disk].directory;
        const Result<std::vector<DirEntry>> entries = directory->names("");
        for (const DirEntry& entry : entries ? entries.value() : std::span<const DirEntry>()) {
            const bool isOfMove = entry.name.starts_with(partition + '.') && entry.name.ends_with("-future");
            if (isOfMove && setAsideDirHasBatches(directory, entry.name)) {
                paths.push_back(joinPath(ofCase.commands().pathOfLogDir(disk), entry.name));
            }
        }
    }
    return paths;
}

/// Whoever makes room on a full disk takes the large files, and leaves the small ones.
bool mayHaveMovedLogs(const IncidentFacts& incident)
{
    const Finding& fix = incident.fix();
    return std::ranges::any_of(incident.ofCase().assessment().findings, [&fix](const Finding& each) {
        return isAmong(each.id, kOrphanedIndex) && each.logDir == fix.logDir && each.dir == fix.dir;
    });
}

/// A broker reads no remote segment beyond its log end, so those records come back only through a restore.
std::vector<Meaning> hintsAtUploadedRecords(const CaseFacts& ofCase, const std::vector<const Finding*>& fixes)
{
    constexpr std::size_t kMostPartitions = 3;
    const auto isOnlyUploaded = [](const AccountRange& range) { return isDamage(range.state) && range.uploaded; };
    std::map<std::string, OffsetSet> byPartition;
    std::set<ReplicaKey> seen; // a replica can have thousands of findings
    for (const Finding* const fix : fixes) {
        const std::string partition = lastName(fix->partition());
        if (!seen.insert({fix->logDir, partition}).second) {
            continue;
        }
        const Account* const account = checkedAccountOf(ofCase.assessment(), {fix->logDir, partition});
        const OffsetSet offsets = account != nullptr ? offsetsWhere(*account, isOnlyUploaded) : OffsetSet();
        if (!offsets.empty() && byPartition.size() < kMostPartitions) {
            byPartition[partition] = offsets;
        }
    }

    std::vector<Meaning> hints;
    hints.reserve(byPartition.size());
    for (const auto& [partition, offsets] : byPartition) {
        hints.emplace_back(
            caveat::Quoted{sentence(TR("Tiered storage has %2 of %1. Without a backup, download those remote segments "
                                       "and the one before them, and use them as the copy."),
                                    {arg::path(partition), offsetsPhrase(offsets)})});
    }
    return hints;
}

} // namespace

void addAcceptanceOfMissingRecords(const CaseFacts& ofCase, ChosenRepairs& repairs)
{
    // A directory that is gone is put back by hand and starts empty, so its steps have other words.
    OpenLosses whole;
    OpenLosses partial;
    for (RepairCandidate* const loss : lossesToAccept(ofCase, repairs)) {
        (ofCase.factsOf(ofCase.finding(loss->occurrence->fix)).lacksWholePartition() ? whole : partial).push_back(loss);
    }
    LossAcceptance(ofCase, repairs, std::move(whole)).add();
    LossAcceptance(ofCase, repairs, std::move(partial)).add();
}

void noteWayToGiveUp(Action& advice, const CaseFacts& ofCase, const Finding& finding)
{
    if (finding.assumes.crash || ofCase.commands().isForOrigin() || ofCase.isReadOnly()) {
        return;
    }
    RepairRequest request = requestToAcceptLoss(ofCase, {&finding});
    RepairPlan losses = lossByAccounts(ofCase.assessment(), {&finding}).losses;
    if (ofCase.factsOf(finding).mayAcceptLoss()) {
        rehearseAcceptedLoss(
            request, ofCase.subject(), ofCase.assessment(), ofCase.context(),
            [&](const CaseRepair& before, const CaseRepair& after) { losses = lossesBetween(before, after); });
    }
    boundRequest(request, losses);
    if (request.onlyOffsets.empty()) {
        return;
    }

    if (!losses.transactions.empty()) {
        advice.caveats.emplace_back(caveat::Quoted{losses.transactions.front().consequence});
    }
    advice.caveats.emplace_back(
        caveat::Quoted{sentence(TR("If no replica or backup has the records, this accepts the loss: %1"),
                                {arg::name(escapeName(render(ofCase.commands().repair(request))))})});
}

void nameSetAsideDirs(Action& advice, const IncidentFacts& incident)
{
    constexpr std::size_t kMostPartitions = 10; // each takes a listing of all disks. The next check has the others.
    const CaseFacts& ofCase = incident.ofCase();
    const std::vector<const Finding*> fixes = incident.fixes();
    for (const Finding* const fix : std::span(fixes).first(std::min(fixes.size(), kMostPartitions))) {
        if (!ofCase.factsOf(*fix).lacksWholePartition()) {
            continue;
        }
        const std::string partition = lastName(fix->partition());
        for (const std::string& path : setAsidePathsOf(ofCase, fix->logDir, partition)) {
            const std::string formerPath = path.substr(0, path.rfind('.'));
            advice.caveats.emplace_back(
                caveat::kRecordsAreSetAside.with({arg::path(path), arg::path(partition), arg::path(formerPath)}));
        }
    }
}

Actions give::lookForCopy(const IncidentFacts& incident)
{
    using Replicas = act::LookForCopy::Replicas;
    const CaseFacts& ofCase = incident.ofCase();
    std::vector<const Finding*> fixes = fixesOfSameChoice(incident);
    const auto isRestored = [&incident](const Finding* fix) { return incident.isEndedByCopy(*fix); };
    if (!std::ranges::all_of(fixes, isRestored)) {
        std::erase_if(fixes, isRestored);
    }
    act::LookForCopy look{.partitions = {}, .replicas = Replicas::OnlyThisOne};
    for (const Finding* const fix : fixes) {
        const FindingFacts facts = ofCase.factsOf(*fix);
        look.partitions.insert(lastName(fix->partition()));
        if (!facts.isOnlyReplica() && look.replicas != Replicas::Unknown) {
            look.replicas = facts.isLostForGood() ? Replicas::AllLackThem : Replicas::Unknown;
        }
    }

    if (ofCase.factsOf(incident.fix()).lacksWholePartition()) {
        const CaseCommands& commands = ofCase.commands();
        const std::size_t logDir = incident.fix().logDir;
        look.logDir = commands.isForOrigin()
                          ? logDirOnHost(commands.origins()[ofCase.subject().logDirs()[logDir].broker], logDir)
                          : commands.pathOfLogDir(logDir);

        // A start would create the partitions empty, whichever other problem asks for it.
        return {Action{.what = look, .kind = StepSpec::Hold, .role = StepRole::OffersLoss}};
    }

    Action restore{.what = look, .caveats = hintsAtUploadedRecords(ofCase, fixes), .role = StepRole::OffersLoss};

    const bool canRun = !ofCase.isReadOnly() && !incident.isOnlyInLiveCopy() && !incident.waitsForFirstProblem() &&
                        (!incident.repairs().empty() || !incident.lacksRecordsOnRunningBroker());
    const bool isOfOne = look.partitions.size() == 1;
    const bool isOfOneLogDir = ofCase.subject().logDirs().size() == 1 &&
                               wholeLogDirInView(ofCase.subject(), ofCase.subject().brokers().front());
    // A customer with several brokers or disks has the copy checked before it is used.
    const bool isForCustomerOfSeveral = ofCase.commands().isForOrigin() && !isOfOneLogDir;
    if (isForCustomerOfSeveral || !canRun || !(isOfOne || incident.acceptsMissingRecords())) {
        return {restore};
    }

    restore.takesCopy = true;
    if (mayHaveMovedLogs(incident)) {
        restore.caveats.emplace_back(caveat::kMovedFilesAreCopy);
    }
    if (std::ranges::any_of(fixes, [](const Finding* each) { return isAmong(each->id, kEmptiedPartition); })) {
        restore.caveats.emplace_back(
            caveat::Quoted{sentence(TR("If only your copy lacks the .log files, it just needs them too."))});
    }

    if (isOfOne && !isOfOneLogDir) {
        return {withCommand(restore, ofCase.commands().restoreFromCopy(*fixes.front()))};
    }
    Command command = ofCase.commands().isForOrigin()
                          ? hostOfCase(ofCase.commands(), 0).onAllFiles(Command("seglens repair")).add("--lossless")
                          : ofCase.commands().repair(ofCase.commands().request());
    command = withPartitionOptions(command, look.partitions).add("--replica %1", {word::path("COPY")});
    if (ofCase.commands().isForOrigin()) {
        restore.hostOfBroker = 0;
        command = hostOfCase(ofCase.commands(), 0).placed(command);
    }
    return {withCommand(restore, command)};
}

Actions give::roomForMovedLogs(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();
    const std::size_t logDir = incident.fix().logDir;
    if (!mayHaveMovedLogs(incident) || !loggedFullDisk(ofCase.subject(), ofCase.subject().brokerOf(logDir))) {
        return {};
    }
    return {{.advice = sentence(TR("Enlarge the volume of %1. It was full, and the missing segments need their room."),
                                {arg::path(ofCase.commands().pathOfLogDir(logDir))})}};
}

Actions give::checkToAcceptLoss(const IncidentFacts& incident)
{
    if (incident.waitsForFirstProblem() && !incident.fix().has(Trait::ComesFirst)) {
        return fixFirstProblem(incident);
    }
    if (incident.isCaseReadOnly()) {
        return extractFirst(incident);
    }
    return incident.isOnlyInLiveCopy() ? checkOriginal(incident) : check(incident);
}

} // namespace core
