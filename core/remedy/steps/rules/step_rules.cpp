// Decides the steps of one incident.
//   1. The first rule of kCaseRules that applies gives the list. If none does, the first of kFixRules does.
//   2. Unless the rule is final, withAdditions() puts around that list what the catalogue has besides the fix.
//   3. A problem gets the holds that it needs (safeguards.h).
//   4. A step that takes away the only copy of records is made to say so (only_copy.h).
//
// Rules marked kBarsRepair also keep the rehearsal from trying a repair. So the reason for withholding a repair stands
// beside the steps that replace it. If an earlier rule wins, the repair is still withheld, and the user gets that
// rule's steps.
//
// give::stop, give::repair and give::check are marks without words. They tie the incident to the common stop, the
// repair commands of the whole case, and the closing check.
//
// A new rule is one row. Its condition is a fact from step_facts.h, and its steps come from step_parts.h.

#include "core/remedy/steps/rules/step_rules.h"

#include <algorithm>

#include "core/base/table_constant.h"
#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/rules/accepted_loss.h"
#include "core/remedy/steps/rules/future_segments.h"
#include "core/remedy/steps/rules/identity_steps.h"
#include "core/remedy/steps/rules/leftover_steps.h"
#include "core/remedy/steps/rules/only_copy.h"
#include "core/remedy/steps/rules/room_steps.h"
#include "core/remedy/steps/rules/safeguards.h"
#include "core/remedy/steps/rules/step_parts.h"
#include "core/remedy/steps/rules/stranded_steps.h"
#include "core/remedy/steps/rules/stray_steps.h"
#include "core/remedy/steps/rules/topic_id_steps.h"
#include "core/remedy/steps/rules/zookeeper_steps.h"

namespace core {

namespace {

// A short name for the conditions in the tables.
using If = IncidentFacts;

/// In the place of a condition: the row always applies.
constexpr std::nullptr_t kAlways = nullptr;

/// A row that gives the list of an incident. The name only labels the row for the reader.
struct StepRule {
    struct Effects {
        bool isFinal = false;    // its steps get no additions
        bool barsRepair = false; // while its condition holds no repair is tried, even if an earlier rule wins
    };
    using Part = Actions (*)(const IncidentFacts&);

    const char* name;
    bool (IncidentFacts::*condition)() const;
    std::initializer_list<Part> steps;
    Effects effects = {};
};
constexpr StepRule::Effects kFinal{.isFinal = true};
constexpr StepRule::Effects kBarsRepair{.barsRepair = true};

/// The catalogue's advice suits any deployment. The rules before it replace it where the case shows something better.
CORE_TABLE StepRule kCaseRules[] = {
    // What can go from the disk depends on its files and on the other replicas. The list has its own ending.
    {"full disk", &If::isFullDisk, {give::makeRoom}, kFinal},
    // Records are missing, and the case shows no place that has them. Without this, every check would repeat itself.
    {"accept the loss",
     &If::acceptsMissingRecords,
     {give::stop, give::roomForMovedLogs, give::lookForCopy, give::repair, give::check}},
    // The incident goes with the repair of another, so it only shares those steps. The rule is final, because the
    // additions would confirm a fix that nobody has to make.
    {"ended by other repairs", &If::isEndedByOtherRepairs, {give::stop, give::repair, give::check}, kFinal},
    // There is nothing to do, so there is no step. The incident's reasons say why.
    {"ends by itself", &If::endsByItself, {}, kFinal},
    // The log's advice has no commands, which take the files of all brokers. The list has its own ending.
    {"ZooKeeper lost its data", &If::hasLostZooKeeperData, {give::rebuildZooKeeperData}, kFinal},
    // The way back depends on what the broker has written in its new place.
    {"unused log directory", &If::isOfUnusedLogDir, {give::serveStrandedRecords}},
    // Their commands depend on which directory has more records, and on which disks they are.
    {"records in a -stray directory", &If::hasRecordsInStray, {give::serveStrayRecords}, kFinal},
    // The group has read records that may still be there. Its reset waits for the check after they were tried.
    {"group beyond a leftover",
     &If::isGroupBeyondLeftover,
     {give::stopOwnBrokers, give::useLeftoverFile, give::check},
     kFinal},
    // The general advice has no command, and must allow for KRaft.
    {"topic ID changed in ZooKeeper", &If::mayHaveLostTopicId, {give::adoptNewTopicId}, kFinal},
    // The catalogue's steps could name only one partition.
    {"future timestamps", &If::isKeptByFutureTimestamps, {give::deleteFutureSegments}, kFinal},
    // It must not be written again before anybody has seen it.
    {"unread meta.properties", &If::hasUnreadIdentity, {give::makeIdentityReadable, give::check}},
    // The catalogue cannot know the values, which come from the settings, the logs and the other nodes.
    {"lost meta.properties", &If::hasLostKnownIdentity, {give::stopOwnBrokers, give::writeMetaProperties, give::check}},
    {"the same, with unknown IDs", &If::hasLostKraftIdentity, {give::stopOwnBrokers, give::findIdentity, give::check}},
    // Only the batches show what can be restored, or must be given up.
    {"missing at a glance", &If::lacksRecordsAtGlance, {give::checkInFull}},
    // Records are missing, and no repair restores them. The catalogue says to look for another replica, but the case
    // shows which one to fetch, or that there is none. If that differs between the partitions, the restore comes first.
    {"on an unseen replica", &If::lacksRecordsOfUnseenReplica, {give::stopOwnBrokers, give::fetchCopy, give::check}},
    // The command that accepts the loss is withheld here, and a later check or a note gives it.
    {"lost for good", &If::lacksRecordsForGood, {give::lookForCopy, give::checkToAcceptLoss}},
    // The replica's own files do not tell which overlapping segment is right, but another replica replaces both.
    {"overlap", &If::overlapsBesideUnseenReplica, {give::stopOwnBrokers, give::fetchCopy, give::check}},
    // The catalogue has a whole procedure for this kind of finding, and not just one sentence of advice.
    {"listed in the catalogue", &If::hasCatalogueSteps, {give::catalogueSteps}},
};

/// These follow from the fix. Where a list of the catalogue has the placeholder kRepairStep, they also give what stands
/// in its place, through stepsOfFix().
///
/// The rows are in three groups: incidents that need no command, obstacles to a command, and the repair. A new obstacle
/// goes into the second group, before those that the user can only deal with after it.
CORE_TABLE StepRule kFixRules[] = {
    // These need no command, so no obstacle matters. A note is no problem, so the user is not asked to repair or check
    // it. Its finding may still have a repair, which the rehearsal would try without kBarsRepair. The others have no
    // repair to bar. Nobody may move the files of a running broker. A remedy that changes no file leaves the finding as
    // it is, so a check would only find the same again. A manual fix changes files, and is checked.
    {"note", &If::isNote, {give::advice}, kBarsRepair},
    {"files changed by hand", &If::mustChangeFilesByHand, {give::stopIfRunning, give::advice, give::check}},
    {"no fix in the files", &If::hasNoFixInFiles, {give::advice}},
    // The advice is to copy the partition before the broker starts, and the catalogue does not know that it runs.
    {"missing while running", &If::lacksRecordsOnRunningBroker, {give::stopOwnBrokers, give::advice, give::check}},
    {"manual fix", &If::hasOnlyManualFix, {give::advice, give::check}},
    // The obstacles. A running broker has moved on since it was copied, so a repaired copy is of no use to it.
    {"copy of a running broker", &If::isOnlyInLiveCopy, {give::checkOriginal, give::advice}, kBarsRepair},
    // A log directory in an archive cannot be changed until it is extracted.
    {"read-only copy", &If::isCaseReadOnly, {give::extractFirst, give::advice}, kBarsRepair},
    // A file that could not be read may have the only copy of records that a repair would give up.
    {"unread files", &If::hasUnreadFiles, {give::grantAccess, give::check}, kBarsRepair},
    // Such as an interrupted repair, which must be finished or undone before anything else is changed.
    {"another problem first", &If::waitsForFirstProblem, {give::fixFirstProblem}, kBarsRepair},
    // No repair can write to a full disk, and making room changes the files on which it would be rehearsed. The row is
    // there for kBarsRepair: withSafeguards() replaces its steps with a hold.
    {"room is made first", &If::isRoomMadeFirst, {give::stop, give::repair, give::check}, kBarsRepair},
    // The verdict says that the broker can simply be started, and its log recovery makes this very repair.
    {"left to startup", &If::isRepairedByStartup, {give::startToRepair, give::check}, kBarsRepair},
    // Some step will have the user change files by hand. No rehearsal covers that, so no repair command is worked out,
    // and the check after the change tells what the files need. The row is there for kBarsRepair. Its steps are the
    // usual frame of a repair, in which give::repair stays empty. An incident whose own fix makes the change keeps
    // them. For any other, withSafeguards() replaces them with a hold.
    {"manual change first", &If::hasCaseManualChange, {give::stop, give::repair, give::check}, kBarsRepair},
    // Nothing is in the way. The hint is only given before a repair that gives up records of a partition whose replicas
    // are unknown: the user should rather restore from one of those.
    {"repair", kAlways, {give::stop, give::hintAtOtherReplica, give::repair, give::adviceForUnrepaired, give::check}},
};

bool rowApplies(const StepRule& rule, const IncidentFacts& incident)
{
    return rule.condition == kAlways || (incident.*rule.condition)();
}

/// Returns null if no rule applies, which cannot happen in a table that ends with kAlways.
const StepRule* firstThatApplies(std::span<const StepRule> rules, const IncidentFacts& incident)
{
    const auto first = std::ranges::find_if(rules, [&](const StepRule& rule) { return rowApplies(rule, incident); });
    return first != rules.end() ? &*first : nullptr;
}

Actions stepsOfRule(const StepRule& rule, const IncidentFacts& incident)
{
    Actions steps;
    for (const StepRule::Part part : rule.steps) {
        std::ranges::move(part(incident), std::back_inserter(steps));
    }
    return steps;
}

Actions withAdditions(const IncidentFacts& incident, const Actions& ofRule)
{
    Actions steps = joinedActions({give::confirmation(incident), ofRule, give::formatOfNewNode(incident)});

    // No command is offered for such a loss, so a user who has confirmed it would get the same advice for ever.
    const auto asksForCopy = [](const Action& step) { return step.quotesFix || step.what.is<act::LookForCopy>(); };
    const auto advice = std::ranges::find_if(steps, asksForCopy);
    if (advice != steps.end()) {
        nameSetAsideDirs(*advice, incident);
    }
    if (advice != steps.end() && incident.isLossForUserToConfirm()) {
        noteWayToGiveUp(*advice, incident.ofCase(), incident.fix());
    }

    // A fix with Kafka's tools, such as aborting a transaction, waits until the brokers run.
    const bool needsCluster = incident.isFixedOnCluster() && !worksOnFiles(steps);
    steps = joinedActions({steps, give::stepsForClient(incident)});
    for (Action& step : steps) {
        step.needsCluster = step.needsCluster || needsCluster;
        const auto* const look = step.what.as<act::LookForCopy>();
        if (step.partition.empty() && (look == nullptr || look->partitions.size() == 1)) {
            step.partition = incident.fix().partition();
        }
    }
    return steps;
}

} // namespace

bool isRepairBarred(const IncidentFacts& incident)
{
    const auto bars = [&](const StepRule& rule) { return rule.effects.barsRepair && rowApplies(rule, incident); };
    return std::ranges::any_of(kCaseRules, bars) || std::ranges::any_of(kFixRules, bars);
}

Actions stepsOfIncident(const IncidentFacts& incident)
{
    const StepRule* rule = firstThatApplies(kCaseRules, incident);
    if (rule == nullptr) {
        rule = firstThatApplies(kFixRules, incident);
    }

    Actions steps = stepsOfRule(*rule, incident);
    if (!rule->effects.isFinal) {
        steps = withAdditions(incident, steps);
    }
    if (!incident.isNote()) {
        steps = withSafeguards(incident, std::move(steps));
    }
    warnOfOnlyCopies(incident, steps);
    return steps;
}

Actions stepsOfFix(const IncidentFacts& incident)
{
    return stepsOfRule(*firstThatApplies(kFixRules, incident), incident);
}

} // namespace core
