#pragma once
// The facts that the rules in step_rules.cpp read. There is one class for each thing that a rule can be about: a
// finding, the case and an incident. None of them makes a step.
//
// An incident has a `cause`, which is the finding that explains the others, and a `fix`, which is the finding whose fix
// comes first. Where it repeats in other partitions or brokers, the first occurrence speaks for all.
//
// Most facts are worked out only when a rule asks, because those about other replicas look at their directories.

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/copies/files_read.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/remedy/steps/rehearsal/repair_candidate.h"

namespace core {

/// What the rest of the case means for one finding, above all whether another replica may have its records.
class FindingFacts {
public:
    /// All must outlive this object.
    FindingFacts(const Case& subject, const Assessment& assessment, UncomparedSourcesCache& sources,
                 const Finding& finding);

    /// Whether the finding's repair removes corrupt bytes or acknowledged records. That makes final a loss which
    /// another replica, if there is one, could undo.
    bool givesUpRecords() const;
    /// Whether the case shows which brokers have the partition.
    bool isAssignmentKnown() const;
    /// Whether the case shows that only one broker has the partition.
    bool isOnlyReplica() const;
    /// Returns the brokers that have the partition but are not in the case. Empty if the assignment is unknown.
    std::vector<std::int32_t> unseenReplicas() const;
    /// Returns a file that is no part of a compared log, and has batches that the finding's replica lacks.
    std::optional<UncomparedFile> uncomparedFile() const;
    /// Whether there is such a broker or such a file.
    bool hasUncomparedSource() const;
    /// Whether all replicas were read completely, and none has what this one lacks.
    bool isLostForGood() const;
    /// Whether records are missing, rather than only offsets that compaction can have removed.
    bool isLossProven() const;
    /// Whether records are missing that only another replica or a backup has, and the finding has no repair.
    bool lacksRecordsWithoutRepair() const;
    /// Whether the partition's directory is gone on every broker of the case.
    bool lacksWholePartition() const;
    /// Whether one of these is so for certain, and the case shows no place that may have the records.
    bool hasNoSourceInCase() const;
    /// Whether a step may accept the loss. That includes an inferred one, which the user is asked to confirm first.
    bool mayAcceptLoss() const;
    /// Whether the finding's repair may give up or hide what a replica has that was not read.
    bool waitsForReplicas() const;
    /// Whether the finding is a lost transaction marker that a repair would only make worse.
    bool isBetterLeft() const;
    /// Whether only lossless repairs may be tried for the finding.
    bool isLossBarred() const { return isBetterLeft() || waitsForReplicas(); }

private:
    bool repairHidesDamage() const;
    bool isEverySourceRuledOut() const;

    const Case& case_;
    const Assessment& assessment_;
    UncomparedSourcesCache& sources_;
    const Finding& finding_;
};

/// Whether no replica has the incident's missing records, while the corrupt bytes in their place still stop the broker
/// or its consumers. Removing those bytes is then all that is left to do.
bool leavesOnlyCorruption(const Case& subject, const Assessment& assessment, UncomparedSourcesCache& sources,
                          const Incident& incident);

/// What holds for all incidents of a case. The comments of IncidentFacts explain the facts that it passes on.
class CaseFacts {
public:
    /// `incidents` has the occurrences of each of Assessment::incidents. The others must outlive this object.
    CaseFacts(const Case& subject, const AssessOptions& options, const Assessment& assessment,
              std::vector<Repeats> incidents, const RunContext& context);

    const Case& subject() const { return case_; }
    const Assessment& assessment() const { return assessment_; }
    const RunContext& context() const { return context_; }
    const CaseCommands& commands() const { return commands_; }
    const std::vector<Repeats>& incidents() const { return incidents_; }
    const Finding& finding(std::size_t index) const { return assessment_.findings[index]; }
    FindingFacts factsOf(const Finding& finding) const { return {case_, assessment_, sources_, finding}; }
    /// `which` is &Incident::cause or &Incident::fix. Returns that finding of each occurrence of the incident.
    std::vector<const Finding*> findingsOf(std::size_t incident, std::size_t Incident::*which) const;
    /// Returns indexes of Case::brokers(). Empty for a case without files, such as a server log alone.
    std::set<std::size_t> brokersOf(const std::vector<const Finding*>& findings) const;

    bool isReadOnly() const { return readOnlyLogDir_ != nullptr; }
    /// Returns the first log directory that was asked about and is not on disk, or null. Steps for the
    /// origin change no file at hand, so for them it is always null.
    const CaseLogDir* readOnlyLogDir() const { return readOnlyLogDir_; }
    bool hasUnreadFiles() const { return hasUnreadFiles_; }
    /// Returns the problem for which all others must wait, such as an interrupted repair or lost cluster metadata, or
    /// null.
    const Finding* problemThatComesFirst() const;
    bool hasProblemThatComesFirst() const { return problemThatComesFirst() != nullptr; }
    /// Returns the fixes for which the user must change files by hand, as by moving or formatting a log directory.
    /// Empty if a problem comes first, because the others then wait for the next check anyway.
    const std::vector<const Finding*>& manualChanges() const { return manualChanges_; }
    /// Returns the findings about disks that were measured, and on which the startup or a repair does not fit.
    const std::vector<const Finding*>& disksWithoutRoom() const { return disksWithoutRoom_; }

private:
    const Case& case_;
    const Assessment& assessment_;
    mutable UncomparedSourcesCache sources_{case_, assessment_};
    const RunContext& context_;
    CaseCommands commands_;
    std::vector<Repeats> incidents_;
    const CaseLogDir* readOnlyLogDir_;
    bool hasUnreadFiles_;
    std::vector<const Finding*> manualChanges_;
    std::vector<const Finding*> disksWithoutRoom_;
};

/// One incident of the case, with all its occurrences.
class IncidentFacts {
public:
    /// `index` is that in Assessment::incidents. Before the rehearsal, `repairs` is empty. `ofCase` and `repairs` must
    /// outlive this object.
    IncidentFacts(const CaseFacts& ofCase, std::size_t index, const ChosenRepairs& repairs);

    const CaseFacts& ofCase() const { return ofCase_; }
    std::size_t index() const { return index_; }
    const Repeats& occurrences() const { return ofCase_.incidents()[index_]; }
    const Finding& cause() const { return ofCase_.finding(occurrences().front()->cause); }
    const Finding& fix() const { return ofCase_.finding(occurrences().front()->fix); }
    /// Return the cause, or the fix, of each occurrence.
    std::vector<const Finding*> causes() const { return ofCase_.findingsOf(index_, &Incident::cause); }
    std::vector<const Finding*> fixes() const { return ofCase_.findingsOf(index_, &Incident::fix); }
    std::set<std::size_t> brokers() const { return ofCase_.brokersOf(fixes()); }
    /// Returns the first finding about a group or topic that follows from the cause and has steps, or null.
    const Finding* affectedClient() const;

    // What the incident is, and what the catalogue says about it.

    /// The incident is only informational.
    bool isNote() const;
    /// The catalogue lists steps for the fix, and the finding has the facts for at least one of them.
    bool hasCatalogueSteps() const;
    /// The problem ends by itself once the brokers run.
    bool endsByItself() const;
    /// The user must move, edit or delete files, and no repair is worked out before that.
    bool mustChangeFilesByHand() const;
    /// The user is advised to change files, as by restoring a backup, but may not be able to.
    bool mayChangeFilesByHand() const;
    /// The catalogue's remedy for fix() changes no file. The incident then gets only advice, and no check after it.
    bool hasNoFixInFiles() const { return fix().repair.verb == RepairVerb::None; }
    /// `seglens repair` cannot carry out the remedy, so the user gets advice. Also true if hasNoFixInFiles().
    bool hasOnlyManualFix() const { return !hasRepair(fix()); }
    /// `seglens repair` can carry out the remedy, and the catalogue's steps, if there are any, include that. Only then
    /// are commands tried for the incident.
    bool asksForRepair() const;
    /// The fix is about topics, groups or open transactions, and so is made with Kafka's tools on a running cluster.
    bool isFixedOnCluster() const;

    // Where missing records can come from, if no repair brings them back.

    /// A command accepts the loss of its missing records.
    bool acceptsMissingRecords() const;
    /// Records are missing for certain, and no replica that the case knows of has them.
    bool lacksRecordsForGood() const;
    /// Records are missing, and only the user can rule out compaction, other replicas, or files that are still open.
    bool isLossForUserToConfirm() const;
    /// Returns the fix of the first occurrence whose records an uncompared source may have, or null. The partitions of
    /// one incident can have different replicas, so the first occurrence does not speak for all here.
    const Finding* firstFixWithUncomparedSource() const;
    /// Records are missing, and such a source may have some of them.
    bool lacksRecordsOfUnseenReplica() const;
    /// Records are missing, no repair restores them, and a broker that lacks them runs, or ran during the copy.
    bool lacksRecordsOnRunningBroker() const;
    /// A -stray directory has records that no replica serves.
    bool hasRecordsInStray() const;
    /// A group stands beyond the log end, and a file that is no part of the log has records from there.
    bool isGroupBeyondLeftover() const;
    /// Segments overlap, and a replica outside the case may be able to replace them.
    bool overlapsBesideUnseenReplica() const;

    // What the rest of the case means for the incident.

    /// It occurs only on brokers that were copied while running, and the commands would change that copy.
    bool isOnlyInLiveCopy() const;
    /// A log directory that was asked about is not on disk, as in an archive, so no command can change it.
    bool isCaseReadOnly() const { return ofCase_.isReadOnly(); }
    /// Files that a repair depends on could not be read.
    bool hasUnreadFiles() const { return ofCase_.hasUnreadFiles(); }
    /// The steps of the first problem, such as finishing an interrupted change, decide what is still to be repaired.
    bool waitsForFirstProblem() const { return ofCase_.hasProblemThatComesFirst(); }
    /// The verdict leaves the repairs to the next startup, and this is one that it makes.
    bool isRepairedByStartup() const;
    /// For some problem, perhaps for this one, the user must change files by hand.
    bool hasCaseManualChange() const { return !ofCase_.manualChanges().empty(); }

    /// A server log says that ZooKeeper does not know these files, and the case has the stopped brokers.
    bool hasLostZooKeeperData() const;

    /// The problem is a log directory that is known not to be in use.
    bool isOfUnusedLogDir() const;
    /// In ZooKeeper mode, the cluster has another topic ID than these replicas, and none is known to have the new one.
    bool mayHaveLostTopicId() const;

    /// meta.properties is there, but this user cannot read it, so it may be intact.
    bool hasUnreadIdentity() const;
    /// A KRaft node has lost its meta.properties.
    bool hasLostKraftIdentity() const;
    /// Each occurrence is a lost meta.properties, and the case shows what was in it.
    bool hasLostKnownIdentity() const;

    // A full disk.

    /// The incident is a full disk, and the case has the broker's files.
    bool isFullDisk() const;
    /// The user has asked for a glance, although the segments are here.
    bool lacksRecordsAtGlance() const;
    bool isKeptByFutureTimestamps() const { return isAmong(fix().id, kFutureTimestamps); }
    /// Room must be made on some disk of the case, which changes files and which the next check can see.
    bool isRoomMadeFirst() const { return !ofCase_.disksWithoutRoom().empty(); }

    // What the rehearsal found. A rule that bars repairs cannot use these, because it is asked before the rehearsal.

    /// Returns the repair commands that end at least a part of the incident.
    const std::vector<const Action*>& repairs() const { return repairs_; }
    /// Returns the occurrences that have a repair of their own, and remain after all repairs.
    std::vector<const RepairCandidate*> unresolved() const;
    /// The incident has no repair of its own, and is gone after those of the others.
    bool isEndedByOtherRepairs() const;
    /// A copy that the user has added ends the occurrence with this fix, which may be of another incident.
    bool isEndedByCopy(const Finding& fix) const;
    /// The fix comes from a server log, and the case has repair commands.
    bool isLoggedBesideRepairs() const;
    /// A repair gives up records, and it is unknown whether the partition has another replica.
    bool losesWithoutKnowingReplicas() const;
    /// An occurrence that no repair ends loses records when the broker starts.
    bool startLosesWithoutRepair() const;

private:
    bool lacksRecordsWithoutRepair() const { return ofCase_.factsOf(fix()).lacksRecordsWithoutRepair(); }

    const CaseFacts& ofCase_;
    std::size_t index_;
    const ChosenRepairs& ofAllIncidents_;
    std::vector<const Action*> repairs_;
    std::vector<const RepairCandidate*> candidates_;
};

} // namespace core
