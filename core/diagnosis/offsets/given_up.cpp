// Which gaps the journals of a case explain. An accepted loss explains only the loss of those very records, so its
// offsets are outdated once they can have held records again:
//   - The log ended there, and the broker has run since.
//   - A later repair has restored them.
//   - The topic was deleted and created again.

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/case.h"
#include "core/change/repair_memory.h"
#include "core/diagnosis/offsets/affected_json.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/io/path.h"

namespace core {

namespace {

bool mayHaveRunSince(const KnownChange& change, const Case& openedCase, std::size_t logDir)
{
    // A rehearsal enters its planned repair as a finished change without a journal. No broker has run on that result.
    if (change.journal.empty()) {
        return false;
    }
    // If the root files cannot be read, "yes" is the cautious answer: the journal then explains fewer gaps.
    const Result<std::shared_ptr<const RootState>> root = readRoot(*openedCase.logDirs()[logDir].directory);
    return !root || hasRunSince(change, openedCase, logDir, *root.value());
}

OffsetSet offsetsSavedBy(const KnownChange& change, const std::string& dir)
{
    std::vector<OffsetSpan> remedied; // only a journal without the list has these
    if (const auto former = std::ranges::find(change.formerLogs, dir, &FormerLog::dir);
        former != change.formerLogs.end()) {
        for (const FormerRange& range : former->ranges) {
            if (!range.remedy.empty()) {
                remedied.push_back({range.from, range.to});
            }
        }
    }
    OffsetSet saved(std::move(remedied));

    const RememberedReplica* const replica = change.memory != nullptr ? change.memory->find(dir) : nullptr;
    if (replica == nullptr) {
        return saved;
    }
    for (const AffectedPartition& partition : affectedFromJson(replica->records).partitions) {
        for (const AffectedEntry& entry : partition.entries) {
            if (entry.after == StateAfter::Saved && (isLost(entry.state) || entry.state == RecordState::Lacked)) {
                saved = saved | entry.offsets;
            }
        }
    }
    return saved;
}

bool wasTopicReplaced(const RememberedReplica& replica, const Directory& logDir)
{
    const std::string path = joinPath(replica.dir, kPartitionMetadataFile);
    const auto entry = logDir.find(path);
    const Result<FileContent> file = !replica.topicId.empty() && entry && entry.value() ? logDir.open(path) : Error{};
    const std::string topicId = file ? readPartitionMetadata(file.value().bytes()).topicId : std::string();
    return isTopicId(topicId) && topicId != replica.topicId;
}

/// By the journals of one log dir alone.
GivenUp givenUpByJournalsOf(const Case& openedCase, std::size_t logDir, const std::string& dir)
{
    GivenUp givenUp;
    for (const KnownChange& change : openedCase.logDirs()[logDir].changes) {
        const RememberedReplica* const remembered = change.memory != nullptr ? change.memory->find(dir) : nullptr;
        if (!givenUp.offsets.empty() && change.state == KnownChange::State::Finished) {
            givenUp.outdated = givenUp.outdated | commonOffsets(givenUp.offsets, offsetsSavedBy(change, dir));
        }

        for (const auto& [path, size] : change.splitLogs) {
            if (parentPath(path) == dir) {
                givenUp.splitLogs[lastName(path)] = size;
            }
        }

        const OffsetSet accepted = offsetsAcceptedBy(change, dir);
        if (accepted.empty()) {
            continue;
        }
        givenUp.offsets = givenUp.offsets | accepted;
        givenUp.outdated = givenUp.outdated - accepted;
        givenUp.fresh = !mayHaveRunSince(change, openedCase, logDir);
        if (givenUp.fresh) {
            continue;
        }
        if (remembered != nullptr && wasTopicReplaced(*remembered, *openedCase.logDirs()[logDir].directory)) {
            givenUp.outdated = givenUp.offsets;
        } else if (const std::optional<Offset> reused = firstOffsetReusedAfter(change, dir, accepted)) {
            givenUp.outdated = givenUp.outdated | givenUp.offsets.from(*reused);
        }
    }
    return givenUp;
}

} // namespace

bool GivenUp::covers(OffsetSpan gap) const
{
    const auto announced = std::ranges::lower_bound(offsets.spans(), gap.to, {}, &OffsetSpan::to);
    const bool isAnnounced =
        announced != offsets.spans().end() && announced->from <= gap.from && (fresh || gap.to == announced->to);
    return isAnnounced && outdated.from(gap.from).below(gap.to).empty();
}

bool hasRunSince(const KnownChange& change, const Case& openedCase, std::size_t logDir, const RootState& root)
{
    // A broker that gets as far as loading its logs writes the files at the root of the log dir. So does a later
    // change.
    const auto wasWrittenByBroker = [&](const NamedFile& file) {
        constexpr std::int64_t kTimeResolutionMs = 1000;
        const std::int64_t time = file.entry.mtimeMs;
        return time > change.endedMs &&
               std::ranges::none_of(openedCase.logDirs()[logDir].changes, [time](const KnownChange& later) {
                   return time <= later.endedMs && later.startedMs <= time + kTimeResolutionMs;
               });
    };
    return openedCase.brokerOf(logDir).running || std::ranges::any_of(root.files, wasWrittenByBroker);
}

bool hasRunSinceChanges(const Case& openedCase, std::size_t logDir)
{
    const KnownChange& last =
        *std::ranges::max_element(openedCase.logDirs()[logDir].changes, {}, &KnownChange::endedMs);
    return openedCase.brokerOf(logDir).running || mayHaveRunSince(last, openedCase, logDir);
}

GivenUp givenUpIn(const Case& openedCase, std::size_t logDir, const std::string& dir)
{
    GivenUp all = givenUpByJournalsOf(openedCase, logDir, dir);
    OffsetSet current = all.offsets - all.outdated;

    // Followers copy a gap from their leader, so the repairs on all brokers of the cluster count. Without a cluster ID,
    // nothing shows that another log dir is of this cluster.
    const std::string& clusterId = openedCase.brokerOf(logDir).clusterId;
    for (std::size_t i = 0; i < openedCase.logDirs().size() && !clusterId.empty(); ++i) {
        if (i != logDir && !openedCase.logDirs()[i].changes.empty() && openedCase.brokerOf(i).clusterId == clusterId) {
            const GivenUp ofPeer = givenUpByJournalsOf(openedCase, i, dir);
            all.offsets = all.offsets | ofPeer.offsets;
            all.splitLogs.insert(ofPeer.splitLogs.begin(), ofPeer.splitLogs.end());
            current = current | (ofPeer.offsets - ofPeer.outdated);
        }
    }
    all.outdated = all.offsets - current;
    return all;
}

} // namespace core
