// Decides the steps of one incident.
//   1. The first rule of kCaseRules that applies gives the list. If none does, the first of kFixRules does.
//   2. Each of kAdditions that applies completes that list, unless the rule is final.
//   3. For a problem, each of kSafeguards that applies keeps the user from a start or a repair that loses records.
//   4. A step that takes away the only copy of records is made to say so (only_copy.h).
// kUnrepairedRules serves one of the steps: it says what the user is told about a problem that the repairs leave.
//
// Rules marked kBarsRepair or kBarsLoss also limit which repairs the rehearsal may try. So the reason for withholding a
// repair stands beside the steps that replace it. If an earlier rule wins, the repair is still withheld, and the user
// gets that rule's steps.
//
// The conditions are in step_facts.h. `If` asks about the whole incident, and `IfLeft` about one of its occurrences
// that the repairs leave. The functions in `give` and `instead` make steps, and those in `adjust` change a list.
//
// give::stop, give::repair and give::check are marks without words. They tie the incident to the common stop, the
// repair commands of the whole case, and the closing check.
//
// A new rule is one row. Its condition is a fact from step_facts.h, and its steps come from step_parts.h. The
// adjustments are in step_adjustments.h.

#include "core/steps/rules/step_rules.h"

#include <algorithm>

#include "core/base/table_constant.h"
#include "core/steps/rules/accepted_loss.h"
#include "core/steps/rules/groups_beyond_end.h"
#include "core/steps/rules/identity_steps.h"
#include "core/steps/rules/only_copy.h"
#include "core/steps/rules/room_steps.h"
#include "core/steps/rules/step_adjustments.h"
#include "core/steps/rules/step_parts.h"
#include "core/steps/rules/stranded_steps.h"
#include "core/steps/rules/topic_id_steps.h"
#include "core/steps/rules/zookeeper_steps.h"

namespace core {

namespace {

// Short names for the conditions in the tables.
using If = IncidentFacts;
using IfLeft = OccurrenceFacts;

/// In the place of a condition: the row always applies.
constexpr std::nullptr_t kAlways = nullptr;

/// A row that gives the list of an incident. In all tables, the name only labels the row for the reader.
struct StepRule {
    struct Effects {
        bool isFinal = false;    // kAdditions do not apply to its steps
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

/// A row that changes the list of an incident.
struct StepAdjustment {
    const char* name;
    bool (IncidentFacts::*condition)() const;
    void (*apply)(const IncidentFacts&, Actions&);
};

/// A row that gives the step for one occurrence that has a repair of its own, but remains.
struct UnrepairedRule {
    struct Effects {
        bool barsLoss = false; // while its condition holds, only lossless repairs are tried
    };

    const char* name;
    bool (OccurrenceFacts::*condition)() const;
    Action (*step)(const OccurrenceFacts&);
    Effects effects = {};
};
constexpr UnrepairedRule::Effects kBarsLoss{.barsLoss = true};

/// The catalogue's advice suits any deployment. The rules before it replace it where the case shows something better.
CORE_TABLE StepRule kCaseRules[] = {
    // What can go from the disk depends on its files and on the other replicas. The list has its own ending.
    {"full disk", &If::isFullDisk, {give::makeRoom}, kFinal},
    // Records are missing, and the case shows no place that has them. Without this, every check would repeat itself.
    {"accept the loss", &If::acceptsMissingRecords, {give::stop, give::lookForCopy, give::repair, give::check}},
    // The incident goes with the repair of another, so it only shares those steps. The rule is final, because the
    // additions would confirm and verify a fix that nobody has to make.
    {"ended by other repairs", &If::isEndedByOtherRepairs, {give::stop, give::repair, give::check}, kFinal},
    // There is nothing to do, so there is no step. The incident's reasons say why.
    {"ends by itself", &If::endsByItself, {}, kFinal},
    // The log's advice has no commands, which take the files of all brokers. The list has its own ending.
    {"ZooKeeper lost its data", &If::hasLostZooKeeperData, {give::rebuildZooKeeperData}, kFinal},
    // The way back depends on what the broker has written in its new place.
    {"unused log directory", &If::isOfUnusedLogDir, {give::serveStrandedRecords}},
    // The general advice has no command, and must allow for KRaft.
    {"topic ID changed in ZooKeeper", &If::mayHaveLostTopicId, {give::adoptNewTopicId}, kFinal},
    // It must not be written again before anybody has seen it.
    {"unread meta.properties", &If::hasUnreadIdentity, {give::makeIdentityReadable, give::check}},
    // The catalogue cannot know the values, which come from the settings, the logs and the other nodes.
    {"lost meta.properties", &If::hasLostKnownIdentity, {give::stopOwnBrokers, give::writeMetaProperties, give::check}},
    {"the same, with unknown IDs", &If::hasLostKraftIdentity, {give::stopOwnBrokers, give::findIdentity, give::check}},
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
    // there for kBarsRepair: postponeUntilThereIsRoom() in kSafeguards replaces its steps with a hold.
    {"room is made first", &If::isRoomMadeFirst, {give::stop, give::repair, give::check}, kBarsRepair},
    // The verdict says that the broker can simply be started, and its log recovery makes this very repair.
    {"left to startup", &If::isRepairedByStartup, {give::startToRepair, give::check}, kBarsRepair},
    // Some step will have the user change files by hand. No rehearsal covers that, so no repair command is worked out,
    // and the check after the change tells what the files need. The row is there for kBarsRepair. Its steps are the
    // usual frame of a repair, in which give::repair stays empty. An incident whose own fix makes the change keeps
    // them. For any other, postponeToNextCheck() in kSafeguards replaces them with a hold.
    {"manual change first", &If::hasCaseManualChange, {give::stop, give::repair, give::check}, kBarsRepair},
    // Nothing is in the way. The hint is only given before a repair that gives up records of a partition whose replicas
    // are unknown: the user should rather restore from one of those.
    {"repair", kAlways, {give::stop, give::hintAtOtherReplica, give::repair, give::adviceForUnrepaired, give::check}},
};

/// What give::adviceForUnrepaired says about an occurrence that the repairs leave. The first that applies wins.
const UnrepairedRule kUnrepairedRules[] = {
    // No loss was allowed, and a broker outside the case has a replica, from which the records may be restored.
    {"on an unseen replica", &IfLeft::needsCopyOfUnseenReplica, instead::fetchCopy},
    // A transaction marker is lost and nothing proves its outcome, so a repair would make the transaction hang.
    {"better left as it is", &IfLeft::isBetterLeft, instead::advice, kBarsLoss},
    // A replica that was not read, or not completely, may have what the repair would give up.
    {"replicas not read", &IfLeft::waitsForReplicas, instead::runFullCheck, kBarsLoss},
    // In the last two rows, nothing was withheld here. The planner refused the repair, or the problem outlasted it.
    {"refused by the planner", &IfLeft::wasRefused, instead::holdAfterRefusal},
    {"remained in the rehearsal", kAlways, instead::fixByHand},
};

/// All that apply are made, in this order.
const StepAdjustment kAdditions[] = {
    // The catalogue takes an empty log directory for a lost disk.
    {"format a new node", &If::mayBeNewNode, adjust::appendFormatOfNewNode},
    // A list that does not end with the closing check gets the catalogue's way to see that the fix has worked. Only the
    // steps for affected clients come after that.
    {"verification last", &If::fixesProblem, adjust::appendVerification},
    // A problem from a server log is normally verified by starting the broker and checking its new log. If the case
    // also has repairs, the broker must not start before them, so that check waits for the start that follows them.
    {"new server log after the start", &If::isLoggedBesideRepairs, adjust::recheckAfterStart},
    // The cause is inferred and not proven by the files, so the user confirms it before acting on it.
    {"confirmation first", &If::needsConfirmation, adjust::prependConfirmation},
    // No command is offered for such a loss, so a user who has confirmed it would get the same advice for ever.
    {"accept an unproven loss", &If::isLossForUserToConfirm, adjust::noteWayToAcceptLoss},
    // The fix is made with Kafka's tools, as when a transaction is aborted, so it waits until the brokers run.
    {"needs the running cluster", &If::isFixedOnCluster, adjust::moveToRunningCluster},
    // The cause has consequences for a consumer group or a topic, whose own steps need the running cluster.
    {"affected clients afterwards", &If::affectsClient, adjust::appendStepsForClient},
    {"name the partition", kAlways, adjust::namePartition},
};

/// All that apply are made, in this order.
const StepAdjustment kSafeguards[] = {
    // The advice for a problem that loses records at startup must be followed before any other advice starts a broker.
    {"hold before a start that loses without a repair", &If::startLosesWithoutRepair, adjust::turnAdviceIntoHold},
    // Without a backup, every later check would repeat that hold.
    {"start that gives up lost partitions", &If::lacksPartitionsForGood, adjust::appendStartDespiteLoss},
    // New records get the offsets of a lost end, and a group that stands beyond it would skip them.
    {"groups beyond a lost end", kAlways, adjust::appendResetsBeyondEnd},
    // Another incident has the user change files by hand, after which this one may look different.
    {"postpone behind a manual change", &If::waitsForManualChange, adjust::postponeToNextCheck},
    {"postpone behind a full disk", &If::waitsForRoom, adjust::postponeUntilThereIsRoom},
};

template <class Row, class Facts>
bool rowApplies(const Row& row, const Facts& facts)
{
    return row.condition == kAlways || (facts.*row.condition)();
}

/// Returns null if no rule applies, which cannot happen in a table that ends with kAlways.
template <class Rule, std::size_t size, class Facts>
const Rule* firstThatApplies(const Rule (&rules)[size], const Facts& facts)
{
    for (const Rule& rule : rules) {
        if (rowApplies(rule, facts)) {
            return &rule;
        }
    }
    return nullptr;
}

Actions stepsOfRule(const StepRule& rule, const IncidentFacts& incident)
{
    Actions steps;
    for (const StepRule::Part part : rule.steps) {
        std::ranges::move(part(incident), std::back_inserter(steps));
    }
    return steps;
}

void applyAdjustments(std::span<const StepAdjustment> adjustments, const IncidentFacts& incident, Actions& steps)
{
    for (const StepAdjustment& adjustment : adjustments) {
        if (rowApplies(adjustment, incident)) {
            adjustment.apply(incident, steps);
        }
    }
}

} // namespace

bool isRepairBarred(const IncidentFacts& incident)
{
    const auto bars = [&](const StepRule& rule) { return rule.effects.barsRepair && rowApplies(rule, incident); };
    return std::ranges::any_of(kCaseRules, bars) || std::ranges::any_of(kFixRules, bars);
}

bool isLossBarred(const OccurrenceFacts& occurrence)
{
    const auto bars = [&](const UnrepairedRule& rule) { return rule.effects.barsLoss && rowApplies(rule, occurrence); };
    return std::ranges::any_of(kUnrepairedRules, bars);
}

Actions stepsOfIncident(const IncidentFacts& incident)
{
    const StepRule* rule = firstThatApplies(kCaseRules, incident);
    if (rule == nullptr) {
        rule = firstThatApplies(kFixRules, incident);
    }

    Actions steps = stepsOfRule(*rule, incident);
    if (!rule->effects.isFinal) {
        applyAdjustments(kAdditions, incident, steps);
    }
    if (!incident.isNote()) {
        applyAdjustments(kSafeguards, incident, steps);
    }
    adjust::warnOfOnlyCopies(incident, steps);
    return steps;
}

Actions stepsOfFix(const IncidentFacts& incident)
{
    return stepsOfRule(*firstThatApplies(kFixRules, incident), incident);
}

Action stepInsteadOfRepair(const OccurrenceFacts& occurrence)
{
    return firstThatApplies(kUnrepairedRules, occurrence)->step(occurrence);
}

} // namespace core
