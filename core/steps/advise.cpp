#include "core/steps/advise.h"

#include <algorithm>
#include <array>
#include <tuple>

#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/health/catalogue/finding_sets.h"
#include "core/health/evidence_check.h"
#include "core/health/incident_text.h"
#include "core/health/replicas/replica_check.h"
#include "core/health/replicas/replica_findings.h"
#include "core/repair/planner/case_repair.h"
#include "core/steps/rehearsal.h"
#include "core/steps/step_order.h"
#include "core/steps/stop_warning.h"

namespace core {

namespace {

constexpr std::size_t kMostFetchedPartitions = 5; // the next check lists the others

Step marker(StepSpec::Kind kind)
{
    return {.kind = kind};
}

/// Removing or cutting it would make final a loss that another replica may undo.
bool givesUpRecords(const Finding& fix)
{
    return fix.repair.verb == RepairVerb::Salvage || fix.cost.acknowledged;
}

/// Only another replica or a backup has the records. With "files" they are still here, but the broker does not read
/// them.
bool lacksRecordsWithoutRepair(const Finding& fix)
{
    if (fix.has(Trait::Replicas | Trait::HealedByQuorum) || fix.evidence.find("files")) {
        return false;
    }
    return fix.severity <= Severity::Loss && fix.has(Trait::MissingRecords) && !hasRepair(fix);
}

/// Whether the finding's steps have the user move, set aside or format the contents of a log directory. No rehearsal
/// covers such a command, so only a new check can tell what the files need after it.
bool replacesLogDir(const Finding& fix)
{
    const auto movesOrFormats = [](const StepSpec& spec) {
        const std::string_view command = spec.command;
        return command == "{move}" || command.starts_with("kafka-storage.sh format ");
    };
    return fix.stepsFrom != nullptr && std::ranges::any_of(fix.stepsFrom->steps, movesOrFormats);
}

/// Who else may have the records of a finding's partition.
enum class OtherReplicas : std::uint8_t {
    Unknown, // no assignment is known
    Unseen,  // a broker that is not in the case
    Unread,  // one that is, but not everything was read
    AllRead
};

class Adviser {
public:
    Adviser(const Case& subject, const AssessOptions& options, Assessment& assessment, const RunContext& context)
        : case_(subject)
        , options_(options)
        , assessment_(assessment)
        , findings_(assessment.findings)
        , verdict_(assessment.verdict)
        , context_(context)
        , commands_(subject, options)
        , unread_(unreadReplicas(subject, assessment))
        , all_(repeatsOf(verdict_.incidents, findings_))
    {
    }

    void run()
    {
        for (Incident& incident : assessment_.verdict.incidents) {
            if (leavesOnlyCorruption(incident)) {
                incident.fix = incident.cause;
                unrecoverable_.insert(&incident);
            }
        }
        findReplacedLogDirs();
        for (std::size_t i = 0; i < all_.size(); ++i) {
            addCandidates(i);
        }
        std::ranges::stable_sort(candidates_, {}, &RepairCandidate::onlooker);
        std::vector<Step> repairs = rehearseRepairs(case_, assessment_, options_, candidates_, context_);
        std::vector<std::vector<Step>> ofProblems;
        for (std::size_t i = 0; i < all_.size(); ++i) {
            if (all_[i].front()->kind == Incident::Kind::Problem) {
                holdIfStartLoses(i, ofProblems.emplace_back(stepsOf(i, repairs)));
                postponeIfLogDirChanges(i, ofProblems.back());
            } else {
                assessment_.incidents[i].steps = stepsOf(i, repairs);
            }
        }
        const std::vector<StepBroker> brokers = stepBrokers(ofProblems);
        assessment_.steps = orderSteps(ofProblems, std::move(repairs), brokers, closingCheck());
        for (const Step& step : assessment_.steps) {
            for (const std::size_t i : step.incidents) {
                assessment_.incidents[i].steps.push_back(step);
            }
        }
        for (std::size_t i = ofProblems.size(); i < all_.size(); ++i) { // each note stands alone
            std::vector<Step>& steps = assessment_.incidents[i].steps;
            steps = orderSteps({&steps, 1}, {}, brokers, commands_.check());
        }
        if (!case_.hasData()) {
            assessment_.further = collectionStep(case_);
        } else if (verdict_.problem.rating == Rating::Healthy && case_.evidence().logs.empty()) {
            assessment_.further = {sentence(CORE_TEXT("core", "If something is still wrong, add the broker's log:")),
                                   commands_.check() + " server.log"};
        }
    }

private:
    const Finding& fixOf(std::size_t incident) const { return findings_[all_[incident].front()->fix]; }

    bool canBeChanged() const
    {
        return std::ranges::all_of(
            case_.logDirs(), [](const CaseLogDir& each) { return each.views.empty() || each.directory->diskPath(); });
    }

    bool startupRepairs(const Finding& fix) const
    {
        return verdict_.action.advice == Advice::LetTheBroker && fix.effect == BrokerEffect::Repairs;
    }

    /// Another incident's steps, such as finishing an interrupted change, decide what is still to be repaired.
    bool waitsForAnother() const { return findings_[all_.front().front()->cause].has(Trait::ComesFirst); }

    void findReplacedLogDirs()
    {
        // The other problems already wait for a finding that comes first.
        if (all_.empty() || waitsForAnother()) {
            return;
        }
        for (std::size_t i = 0; i < all_.size(); ++i) {
            if (all_[i].front()->kind == Incident::Kind::Problem && replacesLogDir(fixOf(i))) {
                replacingFixes_.push_back(&fixOf(i));
            }
        }
    }

    bool isOnBrokerWithReplacedLogDir(const Incident* incident) const
    {
        const std::size_t logDir = findings_[incident->fix].logDir;
        return logDir < case_.logDirs().size() && std::ranges::any_of(replacingFixes_, [&](const Finding* fix) {
                   return case_.logDirs()[fix->logDir].broker == case_.logDirs()[logDir].broker;
               });
    }

    /// Leaves a problem to the next check if its steps were worked out for files that are about to be moved or
    /// replaced. Work on the files of other brokers waits too, because one repair command covers all brokers.
    void postponeIfLogDirChanges(std::size_t incident, std::vector<Step>& steps) const
    {
        if (replacingFixes_.empty() || replacesLogDir(fixOf(incident)) ||
            std::ranges::all_of(steps, &Step::needsCluster)) {
            return;
        }

        const bool worksOnFiles = std::ranges::count(steps, StepSpec::Stop, &Step::kind) > 0;
        const auto isAffected = [this](const Incident* each) { return isOnBrokerWithReplacedLogDir(each); };
        if (worksOnFiles || std::ranges::any_of(all_[incident], isAffected)) {
            steps = {{.text = sentence(CORE_TEXT("core", "Do not start a broker yet. A log directory must be moved or "
                                                         "formatted first, and the check after that gives the steps "
                                                         "for the remaining problems.")),
                      .kind = StepSpec::Hold}};
        }
    }

    /// Whether this check can be repeated after a move into a subdirectory. The path of a partition in the log
    /// directory ceases to exist, and an archive does not change.
    bool inputsSurviveMove(const Finding& fix) const
    {
        const auto logDir = case_.logDirs()[fix.logDir].directory->diskPath();
        const auto isInsideLogDir = [&logDir](const CaseInput& input) {
            return !input.opened.partitionDir.empty() && input.opened.directory->diskPath() == logDir;
        };
        return logDir && std::ranges::none_of(case_.inputs(), isInsideLogDir);
    }

    /// The check before the start. It covers the whole case if it can, because only the broker's other log directories
    /// and the other replicas show what a moved log directory lacks.
    std::string closingCheck() const
    {
        constexpr std::string_view kCheckVerb = "seglens check ";
        std::set<std::string> newDirectories;
        for (const Finding* const fix : replacingFixes_) {
            const std::optional<TextArg> checkOfNewDirectory = fix->evidence.find("check");
            if (!fix->has(Trait::ForeignDirectory) || !checkOfNewDirectory) {
                continue;
            }
            if (!inputsSurviveMove(*fix)) {
                return checkOfNewDirectory->text;
            }
            newDirectories.insert(checkOfNewDirectory->text.substr(kCheckVerb.size()));
        }

        // A search below the inputs can miss a new directory that has no partitions yet, so the command names it.
        std::string command = commands_.check();
        for (const std::string& directory : newDirectories) {
            command += ' ' + directory;
        }
        return command;
    }

    static bool asksForRepairStep(const Finding& fix)
    {
        return hasRepair(fix) && (fix.stepsFrom == nullptr ||
                                  std::ranges::count(fix.stepsFrom->steps, StepSpec::Repair, &StepSpec::kind) > 0);
    }

    bool mayHaveUnreadReplica(const Finding& fix) const
    {
        return !case_.brokerOf(fix.logDir).peerLogDirs.empty() && !verdict_.complete;
    }

    OtherReplicas otherReplicasOf(const Finding& fix) const
    {
        const std::optional<std::vector<std::int32_t>> unseen = unseenReplicasOf(case_, fix);
        return !unseen             ? OtherReplicas::Unknown
               : !unseen->empty()  ? OtherReplicas::Unseen
               : verdict_.complete ? OtherReplicas::AllRead
                                   : OtherReplicas::Unread;
    }

    bool isLostForGood(const Finding& fix) const
    {
        return otherReplicasOf(fix) == OtherReplicas::AllRead && !hasDonor(fix);
    }

    /// No replica has the missing records, and the bytes in their place still stop the broker or its consumers.
    bool leavesOnlyCorruption(const Incident& incident) const
    {
        const Finding& cause = findings_[incident.cause];
        const Finding& fix = findings_[incident.fix];
        const bool isRemovable = cause.has(Trait::CorruptLog) && hasRepair(cause);
        const bool hasOtherCure = hasRepair(fix) || fix.has(Trait::HealedByQuorum);
        if (incident.kind != Incident::Kind::Problem || !isRemovable) {
            return false;
        }
        return !hasOtherCure && isLostForGood(fix);
    }

    /// Rebuilt from batches that may be foreign, the leader epochs would no longer expose them to a restore.
    bool hidesDamage(const Finding& fix) const
    {
        return fix.has(Trait::LeaderEpochs) && std::ranges::any_of(findings_, [&fix](const Finding& each) {
                   return each.has(Trait::CorruptLog) && isProblem(each) &&
                          std::tie(each.logDir, each.dir) == std::tie(fix.logDir, fix.dir);
               });
    }

    /// Nothing proves the outcome of a lost marker, and no corrupt bytes must go. A repair would only rebuild the
    /// snapshots and the transaction index without it, and so end the outcome that the broker still serves.
    bool isBetterLeft(const Finding& fix) const
    {
        const auto isCorruptReplica = [&fix](const Finding& each) {
            return each.has(Trait::CorruptLog) && isProblem(each) && lastName(each.dir) == lastName(fix.dir);
        };
        return fix.has(Trait::LostMarker) && !fix.evidence.find("outcome") &&
               std::ranges::none_of(findings_, isCorruptReplica);
    }

    /// Its repair may give up or hide what a replica has that was not read.
    bool waitsForReplicas(const Finding& fix) const
    {
        if (fix.repair.verb == RepairVerb::Restore) {
            return !verdict_.complete;
        }
        if (!givesUpRecords(fix) && !hidesDamage(fix)) {
            return false;
        }
        return mayHaveUnreadReplica(fix) || otherReplicasOf(fix) == OtherReplicas::Unseen;
    }

    /// Its problems that the repairs leave.
    std::vector<const RepairCandidate*> unresolvedOf(std::size_t incident) const
    {
        std::vector<const RepairCandidate*> left;
        for (const RepairCandidate& candidate : candidates_) {
            if (candidate.incident == incident && !candidate.resolved) {
                left.push_back(&candidate);
            }
        }
        return left;
    }

    /// The start is the last step of the rehearsal. It is held back if, after the repairs, it would still give up
    /// records that no step of the incident saves or names.
    void holdIfStartLoses(std::size_t incident, std::vector<Step>& steps) const
    {
        for (const RepairCandidate& candidate : candidates_) {
            if (candidate.incident == incident && !candidate.startLoses.empty()) {
                steps.insert(std::ranges::find(steps, StepSpec::Check, &Step::kind),
                             {.text = sentence(CORE_TEXT("core", "Do not start a broker yet. In a rehearsal, a start "
                                                                 "after these repairs still lost records: %1"),
                                               {arg::text(candidate.startLoses)}),
                              .kind = StepSpec::Hold,
                              .rehearsed = true});
                return;
            }
        }
        const auto costs = [this](const Incident* each) {
            const auto costly = [this](std::size_t i) { return costsRecordsAtStartup(findings_[i]); };
            const auto isEnded = [each](const RepairCandidate& one) { return one.findings == each && one.resolved; };
            return (costly(each->cause) || std::ranges::any_of(each->related, costly)) &&
                   std::ranges::none_of(candidates_, isEnded);
        };
        const auto answersIt = [](const Step& step) {
            constexpr std::array kAnswers{StepSpec::Export, StepSpec::Hold, StepSpec::Start};
            return std::ranges::count(kAnswers, step.kind) > 0 || (!step.loses.empty() && !step.command.empty());
        };
        if (std::ranges::any_of(steps, answersIt) || std::ranges::none_of(all_[incident], costs)) {
            return;
        }
        // The advice itself says what must happen before the start.
        const auto isAdvice = [](const Step& step) { return step.kind == StepSpec::Own && !step.needsCluster; };
        if (const auto last = std::find_if(steps.rbegin(), steps.rend(), isAdvice); last != steps.rend()) {
            last->kind = StepSpec::Hold;
        }
    }

    void addCandidates(std::size_t incident)
    {
        const Finding& first = fixOf(incident);
        const bool mayRepair = canBeChanged() && !unread_ && !waitsForAnother() && replacingFixes_.empty();
        if (all_[incident].front()->kind != Incident::Kind::Problem || !mayRepair || startupRepairs(first)) {
            return;
        }
        for (const Incident* const each : all_[incident]) {
            if (!asksForRepairStep(first)) {
                candidates_.push_back({.incident = incident, .findings = each, .onlooker = true});
                continue;
            }
            const Finding& fix = findings_[each->fix];
            const bool mayLose = !waitsForReplicas(fix) && !isBetterLeft(fix);
            candidates_.push_back({incident, each, mayLose, unrecoverable_.contains(each)});
        }
    }

    std::vector<std::int32_t> unseenNodes(const Finding& fix) const
    {
        return unseenReplicasOf(case_, fix).value_or(std::vector<std::int32_t>());
    }

    Step stopOf(std::size_t incident, std::span<const Step> repairs) const
    {
        std::set<std::size_t> brokers;
        for (const Incident* const each : all_[incident]) {
            brokers.insert(case_.logDirs()[findings_[each->fix].logDir].broker);
        }
        for (const Step& repair : repairs) {
            if (std::ranges::binary_search(repair.incidents, incident)) {
                brokers.insert(repair.brokers.begin(), repair.brokers.end());
            }
        }
        return {.kind = StepSpec::Stop, .brokers = {brokers.begin(), brokers.end()}};
    }

    Step fetchStep(const Finding& fix) const
    {
        return {.text = sentence(
                    CORE_TEXT("core", "Copy %1 from another replica (%2) to a folder outside the log dir, and pass "
                                      "that folder as COPY. If it cannot help, the plan says what to do next."),
                    {arg::path(lastName(fix.partition())), arg::text(nodesPhrase(unseenNodes(fix)))}),
                .command = commands_.restoreFromCopy(fix),
                .kind = StepSpec::Fetch,
                .takesCopy = true};
    }

    /// What stands in the place of the repair: the repair itself, and advice for what it does not resolve.
    void addRepair(std::vector<Step>& steps, std::size_t incident, std::span<const Step> repairs) const
    {
        const Finding& first = fixOf(incident);
        const auto mayLose = [incident](const Step& repair) {
            return !repair.repair->lossless && std::ranges::binary_search(repair.incidents, incident);
        };
        if (givesUpRecords(first) && std::ranges::any_of(repairs, mayLose) && !unseenReplicasOf(case_, first)) {
            steps.push_back(
                {.text = sentence(CORE_TEXT("core", "If the partition has a replica on another broker, copy that "
                                                    "here and run %1 instead."),
                                  {arg::name(escapeName(commands_.restoreFromCopy(first)))}),
                 .takesCopy = true});
        }
        steps.push_back(marker(StepSpec::Repair));
        std::size_t told = 0;
        for (const RepairCandidate* const candidate : unresolvedOf(incident)) {
            if (!candidate->onlooker && told++ < kMostFetchedPartitions) {
                steps.push_back(stepInsteadOfRepair(*candidate));
                steps.back().partition = findings_[candidate->findings->fix].partition();
            }
        }
    }

    Step stepInsteadOfRepair(const RepairCandidate& candidate) const
    {
        const Finding& fix = findings_[candidate.findings->fix];
        if (!candidate.mayLose && !unseenNodes(fix).empty()) {
            return fetchStep(fix);
        }
        if (isBetterLeft(fix)) {
            return {fix.repair.how};
        }
        if (!candidate.mayLose) {
            return {.text = sentence(CORE_TEXT(
                        "core",
                        "Run a full check before a repair that loses records, because another replica may be intact.")),
                    .kind = StepSpec::Hold};
        }
        if (candidate.refusal) {
            return {.text =
                        sentence(CORE_TEXT("core", "Seglens has no safe repair for this: %1. Back up the files, and "
                                                   "start no broker until you have decided what to keep."),
                                 {arg::error(*candidate.refusal)}),
                    .kind = StepSpec::Hold};
        }
        return {
            .text = sentence(
                CORE_TEXT("core", "In a rehearsal, this problem remained after all repairs: %1 To fix it by hand: %2"),
                {arg::text(fix.sentence), arg::text(fix.repair.how)}),
            .kind = fix.severity <= Severity::Loss ? StepSpec::Hold : StepSpec::Own};
    }

    bool hasDonor(const Finding& fix) const
    {
        const ReplicaNeeds* const needs = needsAmongPeers(fix, assessment_.replicas);
        return needs != nullptr && !needs->fills.empty();
    }

    /// The rows advise for any deployment. Empty unless the case shows where the other replicas are.
    std::vector<Step> stepsForMissingRecords(std::size_t incident) const
    {
        const Finding& fix = fixOf(incident);
        if (!lacksRecordsWithoutRepair(fix)) {
            return {};
        }
        // The comparison passes over a gap that compaction can explain.
        const ReplicaNeeds* const needs = needsAmongPeers(fix, assessment_.replicas);
        const bool proven = !fix.inferred || (needs != nullptr && !needs->lost.empty());
        if (proven && isLostForGood(fix)) {
            return {{sentence(CORE_TEXT("core", "%1 If there is no backup, repair with --accept-loss records the loss, "
                                                "and later checks no longer count it as a problem."),
                              {arg::text(sentence(kNoOtherReplica))})}};
        }
        if (unseenNodes(fix).empty() || !canBeChanged()) {
            return {};
        }
        return {stopOf(incident, {}), fetchStep(fix), marker(StepSpec::Check)};
    }

    std::vector<Step> stepsOfFix(std::size_t incident, std::span<const Step> repairs) const
    {
        const Finding& fix = fixOf(incident);
        Step advice{fix.repair.how, fix.evidence.find("command").value_or(TextArg()).text, fix.repair.loses};
        const Step check = marker(StepSpec::Check);
        if (all_[incident].front()->kind != Incident::Kind::Problem || fix.repair.verb == RepairVerb::None) {
            return {advice}; // without a fix in the files, a check would find the same again
        }
        if (!hasRepair(fix)) {
            return {advice, check};
        }
        if (!canBeChanged()) {
            return {advice,
                    {sentence(CORE_TEXT("core", "To get the repair commands, extract or copy the whole partition into "
                                                "a directory and check that."))}};
        }
        if (unread_) {
            return {{.text = sentence(CORE_TEXT("core", "Seglens repairs nothing until it can read all replicas. Give "
                                                        "this user access to the files that were not read.")),
                     .kind = StepSpec::Hold},
                    check};
        }
        if (waitsForAnother()) {
            return {
                {sentence(CORE_TEXT("core", "Fix the first problem and check again to get the repair for this one."))}};
        }
        if (startupRepairs(fix)) {
            return {{sentence(CORE_TEXT("core", "Start the broker, which repairs this.")),
                     {},
                     fix.repair.loses,
                     StepSpec::Start},
                    check};
        }
        std::vector steps{stopOf(incident, repairs)};
        addRepair(steps, incident, repairs);
        steps.push_back(check);
        return steps;
    }

    void addRowStep(std::vector<Step>& steps, const StepSpec& spec, const Finding& finding, std::size_t incident,
                    std::span<const Step> repairs) const
    {
        if (spec.kind == StepSpec::Stop || spec.kind == StepSpec::Check) {
            steps.push_back(spec.kind == StepSpec::Stop ? stopOf(incident, repairs) : marker(spec.kind));
        } else if (spec.kind == StepSpec::Repair) {
            std::ranges::copy_if(stepsOfFix(incident, repairs), std::back_inserter(steps), [](const Step& step) {
                return step.kind != StepSpec::Stop && step.kind != StepSpec::Check;
            });
        } else if (std::optional<Step> step = commands_.fromRow(spec, finding)) {
            steps.push_back(std::move(*step));
        }
    }

    /// Advice to start a broker would contradict a step that forbids it.
    bool waitsForHeldBroker(std::size_t incident) const
    {
        const auto holds = [this](const Repeats& other) {
            const FindingText* const row = findings_[other.front()->fix].stepsFrom;
            return row != nullptr && std::ranges::any_of(row->steps, [](const StepSpec& spec) {
                       return spec.kind == StepSpec::Hold || spec.kind == StepSpec::Start;
                   });
        };
        return kWaitsForBrokers.contains(fixOf(incident).id) && std::ranges::any_of(all_, holds);
    }

    /// It has no repair of its own, and is gone after those of the others.
    bool endsWithOthers(std::size_t incident) const
    {
        const auto ended = std::ranges::count_if(candidates_, [incident](const RepairCandidate& each) {
            return each.incident == incident && each.onlooker && each.resolved;
        });
        return ended == std::ssize(all_[incident]) && !fixOf(incident).has(Trait::Logged);
    }

    std::vector<Step> stepsOf(std::size_t incident, std::span<const Step> repairs) const
    {
        if (endsWithOthers(incident)) {
            return {stopOf(incident, repairs), marker(StepSpec::Repair), marker(StepSpec::Check)};
        }
        if (waitsForHeldBroker(incident)) {
            return {{.text = sentence(CORE_TEXT("core", "Once all brokers run again, check whether this remains.")),
                     .needsCluster = true}};
        }
        const Incident& first = *all_[incident].front();
        const Finding& cause = findings_[first.cause];
        const Finding& fix = findings_[first.fix];
        std::vector<Step> steps = stepsForMissingRecords(incident);
        if (steps.empty() && fix.stepsFrom != nullptr) {
            for (const StepSpec& spec : fix.stepsFrom->steps) {
                addRowStep(steps, spec, fix, incident, repairs);
            }
        }
        if (steps.empty()) {
            steps = stepsOfFix(incident, repairs);
        }
        const std::size_t advised = steps.size();
        if (isProblem(fix) && steps.back().kind != StepSpec::Check) {
            addRowStep(steps, checkRow(fix.id).verify, fix, incident, repairs);
        }
        if (fix.has(Trait::Logged) && !repairs.empty()) { // the procedure starts each broker once, after its repairs
            for (std::size_t i = 0; i < steps.size(); ++i) {
                if (steps[i].kind == StepSpec::Recheck) {
                    steps[i].text = sentence(CORE_TEXT("core", "Check again with the broker's new log."));
                }
                steps[i].needsCluster = steps[i].needsCluster || steps[i].kind == StepSpec::Recheck || i >= advised;
            }
        }
        if (cause.confirmFrom != nullptr) {
            std::vector<Step> confirming;
            addRowStep(confirming, cause.confirmFrom->confirm, cause, incident, repairs);
            steps.insert(steps.begin(), confirming.begin(), confirming.end());
        }
        const bool onCluster = fix.has(Trait::Topic | Trait::OpenTransaction) &&
                               !fix.has(Trait::Logged | Trait::DependsOnSettings) &&
                               std::ranges::count(steps, StepSpec::Stop, &Step::kind) == 0;
        const std::size_t own = steps.size();
        if (const auto affected = std::ranges::find_if(first.related,
                                                       [this](std::size_t i) {
                                                           return namesWhoIsAffected(findings_[i]) &&
                                                                  findings_[i].stepsFrom != nullptr;
                                                       });
            affected != first.related.end()) {
            for (const StepSpec& spec : findings_[*affected].stepsFrom->steps) {
                addRowStep(steps, spec, findings_[*affected], incident, repairs);
            }
        }
        for (std::size_t i = 0; i < steps.size(); ++i) {
            steps[i].needsCluster = steps[i].needsCluster || onCluster || i >= own;
            steps[i].partition = steps[i].partition.empty() ? fix.partition() : steps[i].partition;
        }
        return steps;
    }

    std::vector<StepBroker> stepBrokers(std::span<const std::vector<Step>> byIncident) const
    {
        std::set<std::optional<std::int32_t>> restarted; // before a running broker is stopped
        for (const std::vector<Step>& steps : byIncident) {
            const auto stop = std::ranges::find(steps, StepSpec::Stop, &Step::kind);
            for (const std::size_t i : stop != steps.end() ? stop->brokers : std::vector<std::size_t>()) {
                if (!case_.brokers()[i].running) {
                    restarted.insert(case_.brokers()[i].nodeId);
                }
            }
        }
        std::vector<StepBroker> brokers;
        for (const Broker& broker : case_.brokers()) {
            brokers.push_back({broker.nodeId, broker.running, !broker.peerLogDirs.empty()});
            if (!broker.running || broker.cluster == nullptr || !broker.nodeId) {
                continue;
            }
            std::set<std::int32_t> stopped;
            for (const auto& [node, registration] : broker.cluster->quorum.brokers) {
                if (registration.isDown() && !restarted.contains(node)) {
                    stopped.insert(node);
                }
            }
            brokers.back().warning =
                stopWarning(*broker.cluster, *broker.nodeId, stopped, [&](const std::string& topic) {
                    return assignmentOf({}, broker.settingsOf(topic)).minIsr;
                });
        }
        return brokers;
    }

    const Case& case_;
    const AssessOptions& options_;
    Assessment& assessment_;
    const std::vector<Finding>& findings_;
    const Verdict& verdict_;
    const RunContext& context_;
    const CaseCommands commands_;
    const std::optional<Error> unread_;
    const std::vector<Repeats> all_; // by index of Assessment::incidents
    std::set<const Incident*> unrecoverable_;
    std::vector<const Finding*> replacingFixes_; // of the problems whose steps move or format a log directory
    std::vector<RepairCandidate> candidates_;
};

} // namespace

void advise(const Case& subject, const AssessOptions& options, Assessment& assessment, const RunContext& context)
{
    Adviser(subject, options, assessment, context).run();
}

Assessment assessAndAdvise(const Case& subject, const AssessOptions& options, const RunContext& context,
                           const AssessEvents& events)
{
    Assessment assessment = assess(subject, options, context, events);
    advise(subject, options, assessment, context);
    return assessment;
}

} // namespace core
