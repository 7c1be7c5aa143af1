// The rules that ask for these facts are in step_rules.cpp. A name in quotes below is that of a rule there.

#include "core/remedy/steps/rules/step_facts.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/diagnosis/adoption/zookeeper_data.h"
#include "core/diagnosis/brokers/node_roles.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/manual_fixes.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/offsets/affected_records.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replicas/listed_cluster.h"
#include "core/diagnosis/replicas/replica_check.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/vanished_partitions.h"
#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/rules/identity_steps.h"
#include "core/remedy/steps/rules/left_to_startup.h"
#include "core/remedy/steps/rules/only_copy.h"

namespace core {

namespace {

/// Whether the catalogue lists a step of this kind for the finding.
bool listsStep(const Finding& finding, StepSpec::Kind kind)
{
    return finding.stepsFrom != nullptr && std::ranges::count(finding.stepsFrom->steps, kind, &StepSpec::kind) > 0;
}

/// Whether the finding's steps have the user move or format a log directory, or otherwise change its files.
bool isFixedByManualChange(const Finding& finding)
{
    const bool replacesLogDir =
        finding.stepsFrom != nullptr && std::ranges::any_of(finding.stepsFrom->steps, &StepSpec::replacesLogDir);
    return replacesLogDir || isAmong(finding.id, kRecordsInStray) ||
           (!hasRepair(finding) && requiresChangeByHand(finding));
}

bool isCorruptLogProblem(const Finding& finding)
{
    return finding.has(Trait::CorruptLog) && isProblem(finding);
}

const CaseLogDir* firstLogDirThatIsNotOnDisk(const Case& subject)
{
    for (const CaseLogDir& logDir : subject.logDirs()) {
        const bool isAskedAbout = !logDir.views.empty();
        if (isAskedAbout && !logDir.directory->diskPath()) {
            return &logDir;
        }
    }
    return nullptr;
}

} // namespace

// One finding.

FindingFacts::FindingFacts(const Case& subject, const Assessment& assessment, UncomparedSourcesCache& sources,
                           const Finding& finding)
    : case_(subject)
    , assessment_(assessment)
    , sources_(sources)
    , finding_(finding)
{
}

bool FindingFacts::givesUpRecords() const
{
    // `cost.acknowledged` says that log recovery would remove records that were acknowledged to producers.
    return finding_.repair.verb == RepairVerb::Salvage || finding_.cost.acknowledged;
}

bool FindingFacts::isAssignmentKnown() const
{
    return unseenReplicasOf(case_, finding_).has_value();
}

bool FindingFacts::isOnlyReplica() const
{
    const Broker& own = case_.brokerOf(finding_.logDir);
    const std::optional<Assignment> assignment =
        assignmentIn(case_, own.cluster.get(), lastName(finding_.partition()), own.settings);
    return assignment && assignment->state.replicas.size() == 1;
}

std::vector<std::int32_t> FindingFacts::unseenReplicas() const
{
    return unseenReplicasOf(case_, finding_).value_or(std::vector<std::int32_t>());
}

std::optional<UncomparedFile> FindingFacts::uncomparedFile() const
{
    return sources_.of(finding_).file;
}

bool FindingFacts::hasUncomparedSource() const
{
    return !unseenReplicas().empty() || uncomparedFile();
}

bool FindingFacts::isLostForGood() const
{
    if (!assessment_.coverage.isComplete() || !sources_.of(finding_).isNone()) {
        return false;
    }

    // There are no needs if the replica was not compared with another. All replicas are in the case and were read, so
    // that is taken to mean that no other has anything to give.
    const ReplicaNeeds* const needs = needsAmongPeers(finding_, assessment_.replicas);
    return needs == nullptr || needs->fills.empty();
}

bool FindingFacts::isLossProven() const
{
    // The caller must know that the finding is about missing records, as lacksRecordsForGood() does. Only then is a
    // finding that the files prove a proven loss.
    if (!finding_.inferred) {
        return true;
    }

    // The comparison of the replicas passes over a gap that compaction can explain, so what it calls lost is proven.
    const ReplicaNeeds* const needs = needsAmongPeers(finding_, assessment_.replicas);
    return needs != nullptr && !needs->lost.empty();
}

/// The catalogue's general advice to look for a replica is then replaced, if the case shows which one to fetch ("on an
/// unseen replica") or shows none ("accept the loss").
bool FindingFacts::lacksRecordsWithoutRepair() const
{
    // These have better advice of their own. A finding of the comparison has already considered the other replicas,
    // the metadata log comes from the other voters, and compressed segments only need to be decompressed.
    if (finding_.has(Trait::Replicas | Trait::HealedByQuorum) || areRecordsInCompressedFiles(finding_)) {
        return false;
    }

    // A milder finding keeps the catalogue's advice. If it counted, the user could be told to accept a loss, or to stop
    // the broker and fetch a copy.
    return isAtLeast(finding_.severity, Severity::Loss) && finding_.has(Trait::MissingRecords) && !hasRepair(finding_);
}

bool FindingFacts::lacksWholePartition() const
{
    return reportsVanishedPartition(finding_, case_);
}

/// Without the assignments, the user must know of other replicas, as before a repair that removes corrupt batches. For
/// a lone partition, or an archive of a KRaft node, the rest of the broker's files would tell.
bool FindingFacts::mayAcceptLoss() const
{
    const Broker& broker = case_.brokerOf(finding_.logDir);
    const bool wasCollected = broker.manifest != nullptr || !case_.logDirs()[finding_.logDir].directory->diskPath();
    const bool isLeftToUser = broker.nodeId && wholeLogDirInView(case_, broker) && !(broker.kraft && wasCollected);
    const bool canBeConfirmed = (finding_.has(Trait::OffsetGap) || lacksWholePartition()) && !finding_.assumes.crash;
    return (isLossProven() || canBeConfirmed) && isEverySourceRuledOut() && (isLeftToUser || isAssignmentKnown());
}

bool FindingFacts::hasNoSourceInCase() const
{
    return isLossProven() && isEverySourceRuledOut();
}

bool FindingFacts::isEverySourceRuledOut() const
{
    const std::string dir = lastName(finding_.partition());
    if (!(lacksRecordsWithoutRepair() || lacksWholePartition()) || dir.empty() || dir == kClusterMetadataDir) {
        return false;
    }

    // A running broker may still have the deleted files open, and the check after their rescue decides.
    const AffectedPartition* const listed = assessment_.verdict.affected().find(dir);
    const bool needsRescue =
        listed != nullptr && std::ranges::count(listed->entries, StateAfter::NeedsRescue, &AffectedEntry::after) > 0;
    if (needsRescue || finding_.has(Trait::MayBeHeldOpen) || hasUncomparedSource()) {
        return false;
    }

    // Without peers, only this partition must have been read, as in an archive that has no other.
    const Coverage& coverage = assessment_.coverage;
    if (case_.brokerOf(finding_.logDir).peerLogDirs.empty()) {
        return coverage.depth != Depth::Glance && !coverage.singleFiles && !lacksSegments(case_, finding_.logDir, dir);
    }
    const ReplicaNeeds* const needs = needsAmongPeers(finding_, assessment_.replicas);
    return coverage.isComplete() && (needs == nullptr || needs->fills.empty());
}

/// A corrupt log can contain batches of another log, and a restore recognises those by leader epochs that do not fit
/// the checkpoint. Rebuilding the checkpoint from such a log would make them fit. So that repair waits for the other
/// replicas, like one that gives up records.
bool FindingFacts::repairHidesDamage() const
{
    const auto isCorruptionOfSameReplica = [this](const Finding& other) {
        return isCorruptLogProblem(other) && other.logDir == finding_.logDir && other.dir == finding_.dir;
    };
    return finding_.has(Trait::LeaderEpochs) && std::ranges::any_of(assessment_.findings, isCorruptionOfSameReplica);
}

/// If this is true, no repair that loses records is offered, and the user is asked for a full check or a copy of
/// another replica first.
bool FindingFacts::waitsForReplicas() const
{
    // A restore is proposed because the case has other replicas. What it would lose depends on all their batches.
    // Brokers outside the case need no test here. If one may have the lost offsets, askForUnreadReplicas()
    // (compared_partition.cpp) has replaced the restore with the advice to add that broker's log dir.
    const bool isEverythingRead = assessment_.verdict.complete;
    if (finding_.repair.verb == RepairVerb::Restore) {
        return !isEverythingRead || uncomparedFile();
    }
    if (!givesUpRecords() && !repairHidesDamage()) {
        return false;
    }

    // Another replica may have the records: in the case, if not all of it was read, or on a broker outside the case.
    const bool hasOtherBrokers = !case_.brokerOf(finding_.logDir).peerLogDirs.empty();
    return (hasOtherBrokers && !isEverythingRead) || hasUncomparedSource();
}

/// If nothing proves the outcome, a repair cannot write the marker again. It would only rebuild the snapshots and the
/// transaction index without it, so the transaction would hang, whereas the broker still serves its outcome now. That
/// price is only worth paying if corrupt bytes must go.
/// Corruption in any replica of the partition counts, because --accept-loss acts on a partition on all its brokers.
/// Partitions are matched by name alone, so a namesake in another cluster of the case counts too.
bool FindingFacts::isBetterLeft() const
{
    const auto isCorruptionOfSamePartition = [this](const Finding& other) {
        return isCorruptLogProblem(other) && lastName(other.dir) == lastName(finding_.dir);
    };
    return finding_.has(Trait::LostMarker) && !isTransactionOutcomeProven(finding_) &&
           std::ranges::none_of(assessment_.findings, isCorruptionOfSamePartition);
}

/// Say that a corrupt batch has destroyed offsets 100 to 109 on the only replica. The incident's fix asks for those
/// records, which nobody has. If this is true, the cause takes over as the fix, and the removal of the corrupt bytes is
/// rehearsed instead.
bool leavesOnlyCorruption(const Case& subject, const Assessment& assessment, UncomparedSourcesCache& sources,
                          const Incident& incident)
{
    const Finding& cause = assessment.findings[incident.cause];
    const bool isRemovableCorruption = cause.has(Trait::CorruptLog) && hasRepair(cause);
    if (incident.kind != Incident::Kind::Problem || !isRemovableCorruption) {
        return false;
    }

    // The fix is the finding that asks for the missing records. Those of the metadata log come back from the other
    // voters (Trait::HealedByQuorum).
    const Finding& fix = assessment.findings[incident.fix];
    const bool hasOtherCure = hasRepair(fix) || fix.has(Trait::HealedByQuorum);
    return !hasOtherCure && FindingFacts(subject, assessment, sources, fix).isLostForGood();
}

// The case.

CaseFacts::CaseFacts(const Case& subject, const AssessOptions& options, const Assessment& assessment,
                     std::vector<Repeats> incidents, const RunContext& context)
    : case_(subject)
    , assessment_(assessment)
    , context_(context)
    , commands_(subject, options, assessment.findings)
    , incidents_(std::move(incidents))
    , readOnlyLogDir_(commands_.isForOrigin() ? nullptr : firstLogDirThatIsNotOnDisk(subject))
    , hasUnreadFiles_(unreadReplicas(subject, assessment).has_value())
{
    for (std::size_t i = 0; i < incidents_.size(); ++i) {
        const Incident& first = *incidents_[i].front();
        const Finding& cause = finding(first.cause);
        if (isFullDiskProblem(cause) && !cause.has(Trait::Logged) && !lacksRoomOnlyToFetch(cause)) {
            std::ranges::copy(findingsOf(i, &Incident::cause), std::back_inserter(disksWithoutRoom_));
        }
        // Behind a problem that comes first, the others already wait for the next check.
        const Finding& fix = finding(first.fix);
        if (first.kind == Incident::Kind::Problem && isFixedByManualChange(fix) && !hasProblemThatComesFirst()) {
            manualChanges_.push_back(&fix);
            if (const std::optional<Command> check = checkOfNewLogDir(fix)) {
                commands_.assumeMoved(fix.logDir, check->words.back().text);
            }
        }
    }
}

std::vector<const Finding*> CaseFacts::findingsOf(std::size_t incident, std::size_t Incident::*which) const
{
    std::vector<const Finding*> all;
    for (const Incident* const occurrence : incidents_.at(incident)) {
        all.push_back(&finding(occurrence->*which));
    }
    return all;
}

std::set<std::size_t> CaseFacts::brokersOf(const std::vector<const Finding*>& findings) const
{
    std::set<std::size_t> brokers;
    for (const Finding* const each : findings) {
        if (each->logDir < case_.logDirs().size()) {
            brokers.insert(case_.logDirs()[each->logDir].broker);
        }
    }
    return brokers;
}

const Finding* CaseFacts::problemThatComesFirst() const
{
    const auto found = std::ranges::find_if(incidents_, [this](const Repeats& each) {
        return each.front()->kind == Incident::Kind::Problem && finding(each.front()->cause).has(Trait::ComesFirst);
    });
    return found != incidents_.end() ? &finding(found->front()->cause) : nullptr;
}

// One incident.

IncidentFacts::IncidentFacts(const CaseFacts& ofCase, std::size_t index, const ChosenRepairs& repairs)
    : ofCase_(ofCase)
    , index_(index)
    , ofAllIncidents_(repairs)
{
    for (const Action& repair : repairs.steps) {
        if (std::ranges::binary_search(repair.incidents, index)) {
            repairs_.push_back(&repair);
        }
    }
    for (const RepairCandidate& candidate : repairs.candidates) {
        if (candidate.incident == index) {
            candidates_.push_back(&candidate);
        }
    }
}

/// Damage to a log can leave a group or topic in need of steps of its own. Those follow the incident's steps, once the
/// cluster runs. "Client" stands for the group or the topic.
const Finding* IncidentFacts::affectedClient() const
{
    for (const Incident* const occurrence : occurrences()) {
        for (const std::size_t i : occurrence->related) {
            const Finding& related = ofCase_.finding(i);
            // A group is not reset while the records that it has read may come back.
            const bool waitsForRecords = isAmong(related.id, kGroupBeyondEnd) &&
                                         (holdsMissingSegment(fix()) || ofCase_.factsOf(related).uncomparedFile());
            if (namesWhoIsAffected(related) && related.stepsFrom != nullptr && !waitsForRecords) {
                return &related;
            }
        }
    }
    return nullptr;
}

bool IncidentFacts::isNote() const
{
    return occurrences().front()->kind != Incident::Kind::Problem;
}

bool IncidentFacts::endsByItself() const
{
    // Findings that follow from the cause can make the incident worse than the cause is.
    const bool isMild = occurrences().front()->severity == Severity::Degraded;
    return isMild && needsNoAction(fix()) && affectedClient() == nullptr && !startLosesWithoutRepair();
}

bool IncidentFacts::mustChangeFilesByHand() const
{
    return isFixedByManualChange(fix());
}

bool IncidentFacts::mayChangeFilesByHand() const
{
    // The step for a replica outside the case is a repair command, which Seglens plans when it is run.
    const bool getsOnlyAdvice = !hasRepair(fix()) && !isEndedByOtherRepairs() && !lacksRecordsOfUnseenReplica();
    return !isNote() && getsOnlyAdvice && suggestsChangeByHand(fix());
}

bool IncidentFacts::hasCatalogueSteps() const
{
    // Stop, Repair and Check are marks, which get their words later. Any other step is worded from the finding's facts,
    // and fromRow() gives nothing if one of those is missing.
    const auto givesStep = [this](const StepSpec& spec) {
        const bool needsNoFacts =
            spec.kind == StepSpec::Stop || spec.kind == StepSpec::Repair || spec.kind == StepSpec::Check;
        return needsNoFacts || ofCase_.commands().fromRow(spec, fix()).has_value();
    };
    return fix().stepsFrom != nullptr && std::ranges::any_of(fix().stepsFrom->steps, givesStep);
}

bool IncidentFacts::asksForRepair() const
{
    return hasRepair(fix()) && (fix().stepsFrom == nullptr || listsStep(fix(), StepSpec::Repair));
}

bool IncidentFacts::isFixedOnCluster() const
{
    // has() asks for any of the traits. Trait::Topic is also set for errors from a server log and for wrong settings.
    // Their fixes may be needed before a broker can start, so they must not be put off until the cluster runs.
    if (!fix().has(Trait::Topic | Trait::OpenTransaction) || fix().has(Trait::Logged)) {
        return false;
    }

    // But no tool can change a topic's settings while another problem holds the start.
    const auto connects = [this](const StepSpec& spec) {
        const std::optional<Action> step = ofCase_.commands().fromRow(spec, fix());
        return step && commandOfStep(*step).has(kBootstrapServerPlaceholder);
    };
    const bool isHeld = !isNote() && ofCase_.assessment().startPermission.state() == StartState::Unsafe;
    const bool needsBroker = fix().stepsFrom != nullptr ? std::ranges::any_of(fix().stepsFrom->steps, connects)
                                                        : kafkaCommandOf(fix()).has(kBootstrapServerPlaceholder);
    return !fix().has(Trait::DependsOnSettings) || (isHeld && needsBroker);
}

bool IncidentFacts::acceptsMissingRecords() const
{
    return std::ranges::any_of(repairs_, [](const Action* each) { return each->what.is<act::AcceptMissingRecords>(); });
}

bool IncidentFacts::isLossForUserToConfirm() const
{
    if (!lacksRecordsWithoutRepair() || !repairs_.empty() || isOnlyInLiveCopy() || waitsForFirstProblem()) {
        return false;
    }
    const bool mayBeHeldOpen = std::ranges::any_of(ofCase_.assessment().findings, [this](const Finding& each) {
        return each.has(Trait::MayBeHeldOpen) && each.partition() == fix().partition();
    });
    // Where the broker is known to run, the check after the rescue decides.
    if (mayBeHeldOpen) {
        return !lacksRecordsOnRunningBroker();
    }
    const FindingFacts ofFix = ofCase_.factsOf(fix());
    const bool isInferredGap = fix().inferred && fix().has(Trait::OffsetGap);
    return isInferredGap || ofFix.hasNoSourceInCase();
}

bool IncidentFacts::lacksRecordsForGood() const
{
    const FindingFacts ofFix = ofCase_.factsOf(fix());
    // A running broker that may have other replicas is stopped first ("missing while running").
    return (ofFix.hasNoSourceInCase() && !lacksRecordsOnRunningBroker()) ||
           (lacksRecordsWithoutRepair() && ofFix.isLossProven() && ofFix.isLostForGood());
}

const Finding* IncidentFacts::firstFixWithUncomparedSource() const
{
    for (const Incident* const occurrence : occurrences()) {
        if (const Finding& each = ofCase_.finding(occurrence->fix); ofCase_.factsOf(each).hasUncomparedSource()) {
            return &each;
        }
    }
    return nullptr;
}

bool IncidentFacts::lacksRecordsOfUnseenReplica() const
{
    // A copy of that replica only helps if there are files to restore it into.
    return lacksRecordsWithoutRepair() && !isCaseReadOnly() && firstFixWithUncomparedSource() != nullptr;
}

bool IncidentFacts::lacksRecordsOnRunningBroker() const
{
    const auto runs = [this](std::size_t broker) { return ofCase_.subject().brokers()[broker].wasRunning(); };
    return lacksRecordsWithoutRepair() && std::ranges::any_of(brokers(), runs);
}

bool IncidentFacts::hasRecordsInStray() const
{
    return isAmong(fix().id, kRecordsInStray);
}

bool IncidentFacts::isGroupBeyondLeftover() const
{
    const auto hasLeftover = [this](const Finding* each) {
        return ofCase_.factsOf(*each).uncomparedFile().has_value();
    };
    return !isNote() && isAmong(fix().id, kGroupBeyondEnd) && std::ranges::any_of(fixes(), hasLeftover);
}

bool IncidentFacts::overlapsBesideUnseenReplica() const
{
    const bool canBeChanged = !isCaseReadOnly() && !isOnlyInLiveCopy();
    return isAboutOverlappingSegments(fix()) && !ofCase_.factsOf(fix()).unseenReplicas().empty() && canBeChanged;
}

bool IncidentFacts::isOnlyInLiveCopy() const
{
    if (ofCase_.commands().isForOrigin()) {
        return false;
    }
    return std::ranges::all_of(causes(), [this](const Finding* each) {
        return ofCase_.subject().brokerOf(each->logDir).source == BrokerSource::LiveCopy;
    });
}

/// The broker can simply be started, and its log recovery fixes this incident. The user is then
/// told to start it, and gets no repair command.
bool IncidentFacts::isRepairedByStartup() const
{
    return fix().effect == BrokerEffect::Repairs && isAllLeftToStartup(ofCase_.assessment());
}

bool IncidentFacts::hasLostZooKeeperData() const
{
    // The first is logged by a broker that refuses to start, and the second concluded for one that had no cluster ID to
    // compare.
    const bool isLogged = quotesMessage(fix(), "zookeeper-cluster-changed") || quotesMessage(fix(), "metadata-lost");
    return isLogged && !isNote() && isStoppedZooKeeperCluster(ofCase_.subject());
}

bool IncidentFacts::isOfUnusedLogDir() const
{
    return !isNote() && isAmong(fix().id, kLogDirLeftBehind) && ofCase_.subject().logDirs()[fix().logDir].isUnused();
}

bool IncidentFacts::mayHaveLostTopicId() const
{
    // A mismatch has a repair if the metadata or another replica decides it.
    const bool isDescribed = fix().has(Trait::ForeignTopicId) && hasNoFixInFiles();
    const bool isLogged = quotesMessage(fix(), "topic-id-mismatch");
    if (isNote() || !(isDescribed || isLogged)) {
        return false;
    }
    const Case& subject = ofCase_.subject();
    const bool isModeKnown = subject.brokerOf(fix().logDir).nodeId.has_value();
    const std::vector<Action::Removal> replicas = partitionDirsOf(*this);
    UniqueRecordsFinder finder(subject);
    const auto hasPeerWithOtherId = [&finder](const Action::Removal& each) {
        return finder.in(each.logDir, each.dir).isOfOtherTopic;
    };
    return isModeKnown && !showsKraftOrMigration(subject) && !replicas.empty() &&
           std::ranges::none_of(replicas, hasPeerWithOtherId);
}

bool IncidentFacts::hasUnreadIdentity() const
{
    if (isNote() || !isAmong(fix().id, kLostMetaProperties)) {
        return false;
    }
    const Directory& logDir = *ofCase_.subject().logDirs()[fix().logDir].directory;
    const Result<std::optional<DirEntry>> entry = logDir.find(kMetaPropertiesFile);
    return entry && entry.value() && !logDir.open(kMetaPropertiesFile);
}

bool IncidentFacts::hasLostKraftIdentity() const
{
    const Case& subject = ofCase_.subject();
    return isMetaPropertiesLost(subject, fix()) && subject.brokerOf(fix().logDir).cluster != nullptr;
}

bool IncidentFacts::hasLostKnownIdentity() const
{
    return std::ranges::none_of(occurrences(), [this](const Incident* occurrence) {
        return linesOfLostMetaProperties(ofCase_.subject(), ofCase_.finding(occurrence->fix)).empty();
    });
}

bool IncidentFacts::lacksRecordsAtGlance() const
{
    return ofCase_.assessment().coverage.depth == Depth::Glance && lacksRecordsWithoutRepair() &&
           !lacksSegments(ofCase_.subject(), fix().logDir, lastName(fix().partition()));
}

bool IncidentFacts::isFullDisk() const
{
    return isFullDiskProblem(cause()) && ofCase_.subject().hasData();
}

std::vector<const RepairCandidate*> IncidentFacts::unresolved() const
{
    std::vector<const RepairCandidate*> left;
    for (const RepairCandidate* const candidate : candidates_) {
        if (!candidate->hasNoOwnRepair && !candidate->resolved) {
            left.push_back(candidate);
        }
    }
    return left;
}

bool IncidentFacts::isEndedByOtherRepairs() const
{
    // Every occurrence must have such a candidate. An incident for which a rule forbids repairs has no candidates at
    // all, so all_of() would wrongly be true for it.
    const auto isEndedByOthers = [](const RepairCandidate* each) { return each->hasNoOwnRepair && each->resolved; };
    const bool areAllEnded = std::ranges::count_if(candidates_, isEndedByOthers) == std::ssize(occurrences());

    // A problem from a server log is excepted. It keeps the steps for its message, such as checking the new log that
    // the broker writes once it has started again. And a rebuilt snapshot only hides that segments were put back, so
    // they still need their export.
    return areAllEnded && !fix().has(Trait::Logged) && !isAmong(fix().id, kPutBackSegments);
}

bool IncidentFacts::isEndedByCopy(const Finding& fix) const
{
    return std::ranges::any_of(ofAllIncidents_.candidates, [&](const RepairCandidate& each) {
        return each.gainsFromCopy && each.resolved && &ofCase_.finding(each.occurrence->fix) == &fix;
    });
}

/// A problem from a server log is verified in the log that the broker writes at its next start. If the case has
/// repairs, the broker must not start before them, so that verification is moved behind the start that follows them.
bool IncidentFacts::isLoggedBesideRepairs() const
{
    return fix().has(Trait::Logged) && !ofAllIncidents_.steps.empty();
}

/// The user then gets a hint before the repair: if there is a replica on another broker, restore from that instead.
bool IncidentFacts::losesWithoutKnowingReplicas() const
{
    const FindingFacts ofFix = ofCase_.factsOf(fix());
    const auto mayLose = [](const Action* step) { return step->repair != nullptr && !step->repair->lossless; };
    return ofFix.givesUpRecords() && std::ranges::any_of(repairs_, mayLose) && !ofFix.isAssignmentKnown();
}

/// The steps must then keep the user from starting the broker, which mere advice would not do.
bool IncidentFacts::startLosesWithoutRepair() const
{
    std::set<const Incident*> repaired;
    for (const RepairCandidate* const candidate : candidates_) {
        if (candidate->resolved) {
            repaired.insert(candidate->occurrence);
        }
    }

    const auto costsRecords = [this](std::size_t i) { return costsRecordsAtStartup(ofCase_.finding(i)); };
    return std::ranges::any_of(occurrences(), [&](const Incident* occurrence) {
        const bool loses = costsRecords(occurrence->cause) || std::ranges::any_of(occurrence->related, costsRecords);
        return loses && !repaired.contains(occurrence);
    });
}

} // namespace core
