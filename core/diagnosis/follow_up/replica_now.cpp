// A gap inside a log stays a gap, so records at its offsets are the old ones, which a copy has brought back.
//
// At a lost end that does not hold: a leader gives those offsets to new records, while a follower fetches the old ones
// again. The leader epochs tell the two apart, because only what lies below the next leader's first offset is old. The
// exception is a single broker in ZooKeeper mode, which can go on in its old epoch.
//
// If a volume comes back with the last segments, leader-epoch-checkpoint gives their offsets to a leader that ran
// without them. Only the epochs in the batches show that they are old.

#include "core/diagnosis/follow_up/replica_now.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/io/path.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

bool wasRemovedByRepair(const AffectedEntry& entry)
{
    return entry.after == StateAfter::Removed || entry.after == StateAfter::RemovedButExportable;
}

/// The leader epoch of the batch that has the offset before `next`.
std::optional<std::int32_t> epochBefore(const PartitionDir& files, Offset next)
{
    const Result<LookupResult> found = findOffset(files, Offset{next.value - 1}, {}, {.withTruth = false});
    if (!found || !found.value().broker) {
        return std::nullopt;
    }
    const BatchHeader& batch = found.value().broker->batch;
    const bool tellsEpoch = batch.baseOffset < next && batch.partitionLeaderEpoch >= 0;
    return tellsEpoch ? std::optional(batch.partitionLeaderEpoch) : std::nullopt;
}

/// Returns an offset up to which the batches go on in the leader epoch of the last one before the cut.
Offset endOfEpochAcross(const ReplicaNow& now, Offset cut)
{
    const std::optional<std::int32_t> epoch = cut > Offset{0} ? epochBefore(now.files, cut) : std::nullopt;
    const Offset end = now.startOfNextLeader({cut + 1}).value_or(now.endOfBatches());
    const bool goesOn = epoch && end > cut && epochBefore(now.files, end) == epoch;
    return goesOn ? end : cut;
}

/// Returns the offset up to which the replica has the records of its lost end again.
Offset endOfReturnedRecords(const ReplicaNow& now, const LogCut& cut)
{
    if (!cut.mayHaveNewRecords) {
        return now.endOfBatches();
    }
    if (!now.broker.kraft && now.isReplicated != Tri::Yes) {
        return cut.at;
    }
    const Offset nextLeader =
        now.startOfNextLeader(cut).value_or(now.isReplicated == Tri::No ? cut.at : now.endOfBatches());
    return nextLeader == cut.at ? endOfEpochAcross(now, cut.at) : nextLeader;
}

/// A lost beginning ends at the log start offset at once, so retention must have gone beyond it. Unlike a gap, it had
/// no record before it, whose time the entry would have.
OffsetSet expiredOffsets(const AffectedEntry& entry, Offset logStart)
{
    const auto isDatedByEarlierRecord = [](const DatedSpan& dated) { return dated.first && !dated.isOwn; };
    const bool mayBeLostBeginning =
        !endsIntact(entry.after) && (entry.written.empty() || !isDatedByEarlierRecord(entry.written.front()));

    std::vector<OffsetSpan> spans;
    std::ranges::copy_if(entry.offsets.spans(), std::back_inserter(spans), [&](const OffsetSpan& span) {
        return mayBeLostBeginning ? span.to < logStart : span.to <= logStart;
    });
    return OffsetSet(std::move(spans));
}

/// The answer already tells of these as a problem.
OffsetSet offsetsOfPresentProblems(const AffectedEntry& entry, const AffectedPartition* affected,
                                   const std::optional<LogCut>& cut)
{
    if (affected == nullptr) {
        return {};
    }
    if (endsIntact(entry.after)) {
        return affected->offsetsIn(entry.state);
    }
    const OffsetSet offsets =
        affected->offsets() - affected->offsetsIn(RecordState::GivenUp) - affected->offsetsIn(RecordState::Misindexed);
    const bool isOfNewRecords = cut && cut->mayHaveNewRecords && wasRemovedByRepair(entry);
    return isOfNewRecords ? offsets.below(cut->at) : offsets;
}

/// Says of a lost end whether another replica can still have it.
void settleLostEnd(AffectedEntry& entry, const ReplicaNow& now, const LogCut& cut)
{
    // The user has accepted the loss of what a repair removes below the high watermark.
    const bool wasAccepted = wasRemovedByRepair(entry) && !entry.isAboveWatermark;
    if (wasAccepted || endsIntact(entry.after) || !isLost(entry.state) || entry.offsets.from(cut.at).empty()) {
        return;
    }
    const std::optional<Offset> nextLeader = now.startOfNextLeader(cut);
    const bool wereReplaced = cut.mayHaveNewRecords && nextLeader && *nextLeader <= entry.offsets.first();
    entry.after =
        now.isReplicated == Tri::No || wereReplaced ? StateAfter::NeedsBackup : StateAfter::NeedsReplicaOrBackup;
}

} // namespace

OffsetSet returnedOffsets(const ReplicaNow& now, const std::optional<LogCut>& cut)
{
    // The holes of a compacted range can be the very records that were lost.
    OffsetSet present = offsetsWhere(now.account, [](const AccountRange& range) {
        return (range.state == OffsetState::Readable && range.holes == 0) || range.state == OffsetState::Tiered;
    });
    if (!cut) {
        return present;
    }
    return present.below(cut->at) | OffsetSet({{cut->at, endOfReturnedRecords(now, *cut)}});
}

bool ReplicaNow::isOfTopic(const std::string& topicId) const
{
    const bool bothHaveId = isTopicId(topicId) && files.metadata && isTopicId(files.metadata->topicId);
    return !bothHaveId || topicId == files.metadata->topicId;
}

Offset ReplicaNow::endOfBatches() const
{
    const OffsetSet readable = offsetsIn(account, OffsetState::Readable);
    return readable.empty() ? glanceLogEnd(files).value_or(Offset{}) : readable.spans().back().to;
}

std::optional<Offset> ReplicaNow::startOfNextLeader(const LogCut& cut) const
{
    if (!files.leaderEpochs || files.leaderEpochs->fault) {
        return std::nullopt;
    }
    const std::vector<EpochEntry>& epochs = files.leaderEpochs->entries;
    const auto next = std::ranges::find_if(epochs, [&cut](const EpochEntry& each) {
        return cut.lastEpoch ? each.epoch > *cut.lastEpoch : each.startOffset >= cut.at;
    });
    return next != epochs.end() && next->startOffset >= Offset{0} ? std::optional(next->startOffset) : std::nullopt;
}

AffectedEntry ReplicaNow::goneEntry(OffsetSpan offsets) const
{
    return {.state = RecordState::Gone,
            .offsets = OffsetSet({offsets}),
            .count = offsets.size(),
            .bound = account.onlyRecords ? CountBound::Exact : CountBound::UpTo,
            .after = StateAfter::NeedsBackup};
}

bool ReplicaNow::narrow(AffectedPartition& records, const std::optional<LogCut>& cut) const
{
    const OffsetSet returned = returnedOffsets(*this, cut);
    for (AffectedEntry& entry : records.entries) {
        if (entry.offsets.empty()) { // of an index whose effects could not be simulated
            const bool isStillWrong =
                affected != nullptr && std::ranges::count(affected->entries, entry.state, &AffectedEntry::state) > 0;
            entry.count = isStillWrong ? 0 : entry.count;
            continue;
        }

        // The offsets of a diverged end have the other replica's records now.
        const bool canReturn = !endsIntact(entry.after) && !entry.isOfDivergedLog;
        const OffsetSet over =
            expiredOffsets(entry, account.logStart()) | offsetsOfPresentProblems(entry, affected, cut);
        entry = entry.within(entry.offsets - over - (canReturn ? returned : OffsetSet()));
        if (cut) {
            settleLostEnd(entry, *this, *cut);
        }
    }
    std::erase_if(records.entries,
                  [](const AffectedEntry& each) { return each.count == 0 || aftermathOf(each) == Aftermath::None; });

    if (records.openEnd) {
        const bool isStillAProblem = affected != nullptr && (affected->openEnd || affected->at(*records.openEnd));
        const bool hasReturned = cut && records.entries.empty() && !returned.from(cut->at).empty();
        if ((isStillAProblem && records.entries.empty()) || hasReturned || account.logStart() > *records.openEnd) {
            records.openEnd.reset();
        }
    }
    records.intact.reset();
    return !records.entries.empty() || records.openEnd;
}

std::optional<TimestampMs> timeOfCheckpointIn(const RootState& root)
{
    const auto file =
        std::ranges::find_if(root.files, [](const NamedFile& each) { return each.entry.name == kHighWatermarkFile; });
    return file != root.files.end() ? std::optional(TimestampMs{file->entry.mtimeMs}) : std::nullopt;
}

ReplicasNow::ReplicasNow(const Case& subject, const Assessment& assessment)
    : case_(subject)
    , assessment_(assessment)
{
}

std::optional<ReplicaNow> ReplicasNow::find(std::size_t logDir, const std::string& dir)
{
    if (accounts_.empty()) {
        for (const ReplicaAccount& replica : assessment_.accounts) {
            accounts_[{replica.logDir, lastName(replica.name)}] = &replica.account;
        }
    }
    const auto account = accounts_.find({logDir, dir});
    if (account == accounts_.end() || dir == kClusterMetadataDir || rootOf(logDir) == nullptr) {
        return std::nullopt;
    }

    // An absent replica has an account too.
    const std::shared_ptr<const Directory>& directory = case_.logDirs()[logDir].directory;
    Result<PartitionDir> files =
        entryOrNone(*directory, dir) ? glancePartition(directory, dir, rootOf(logDir)) : Error{};
    if (!files) {
        return std::nullopt;
    }
    return ReplicaNow{.files = std::move(files).value(),
                      .account = *account->second,
                      .broker = case_.brokerOf(logDir),
                      .affected = assessment_.verdict.affected().find(dir),
                      .isReplicated = isReplicated(case_.brokerOf(logDir), dir)};
}

std::shared_ptr<const RootState> ReplicasNow::rootOf(std::size_t logDir)
{
    if (!roots_.contains(logDir)) {
        const auto root = readRoot(*case_.logDirs()[logDir].directory);
        roots_[logDir] = root ? root.value() : nullptr;
    }
    return roots_.at(logDir);
}

Tri ReplicasNow::isReplicated(const Broker& broker, const std::string& dir) const
{
    if (const std::optional<Assignment> assignment = assignmentIn(case_, broker.cluster.get(), dir, {})) {
        return assignment->state.replicas.size() > 1 ? Tri::Yes : Tri::No;
    }
    const bool isOnPeer = std::ranges::any_of(broker.peerLogDirs, [&](std::size_t peer) {
        return entryOrNone(*case_.logDirs()[peer].directory, dir).has_value();
    });
    return isOnPeer ? Tri::Yes : Tri::Unknown;
}

} // namespace core
