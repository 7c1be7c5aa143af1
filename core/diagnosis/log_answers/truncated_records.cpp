#include "core/diagnosis/log_answers/truncated_records.h"

#include <algorithm>

#include "core/diagnosis/replicas/uncompared_sources.h"
#include "core/storage/segment/partition.h"

namespace core {

namespace {

/// A replica at the offset to which a follower has truncated.
struct ReplicaAtCut {
    std::size_t logDir = 0;
    std::optional<Offset> start = {};       // nothing if its files cannot be read
    std::optional<Offset> end = {};         // likewise
    std::optional<std::int32_t> epoch = {}; // of a leader that began to write there, after another
};

std::vector<ReplicaAtCut> replicasAtCut(const Case& subject, std::span<const std::size_t> logDirs,
                                        const std::string& dir, Offset cut)
{
    std::vector<ReplicaAtCut> replicas;
    for (const std::size_t index : logDirs) {
        const CaseLogDir& logDir = subject.logDirs()[index];
        if (!entryOrNone(*logDir.directory, dir)) {
            continue;
        }
        ReplicaAtCut& replica = replicas.emplace_back(ReplicaAtCut{.logDir = index});
        const Result<PartitionDir> glanced = glancePartition(logDir.directory, dir);
        if (!glanced || glanced.value().segments.empty()) {
            continue;
        }

        const PartitionDir& files = glanced.value();
        replica.start = files.logStart();
        replica.end = glanceSegmentEnd(files, files.segments.back());
        if (files.leaderEpochs && !files.leaderEpochs->fault) {
            // The first epoch of a log begins at its start, whoever wrote the records there.
            const std::vector<EpochEntry>& epochs = files.leaderEpochs->entries;
            const auto found = std::ranges::find(epochs, cut, &EpochEntry::startOffset);
            if (found != epochs.end() && found != epochs.begin()) {
                replica.epoch = found->epoch;
            }
        }
    }
    return replicas;
}

/// The follower has truncated, so what it has from the cut on is the new leader's. Any other epoch there can be that of
/// the truncated records.
bool doAllLackRecords(const ReplicaAtCut& follower, std::span<const ReplicaAtCut> peers, Offset cut)
{
    const auto hasNewRecords = [&](const ReplicaAtCut& peer) { return follower.epoch && peer.epoch == follower.epoch; };
    const auto lacksRecords = [&](const ReplicaAtCut& peer) {
        return hasNewRecords(peer) || (peer.end && *peer.end <= cut);
    };
    const bool hasFollowed = follower.end == cut || std::ranges::any_of(peers, hasNewRecords);
    const bool wouldStillBeInLog = follower.start && *follower.start <= cut;
    return hasFollowed && wouldStillBeInLog && std::ranges::all_of(peers, lacksRecords);
}

/// A copy from --replica need not tell which broker it is from.
std::vector<std::size_t> logDirsOfOthers(const Case& subject, const Broker& broker)
{
    std::vector<std::size_t> others = broker.peerLogDirs;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        if (subject.logDirs()[i].isPeerCopy && std::ranges::count(others, i) == 0) {
            others.push_back(i);
        }
    }
    return others;
}

std::optional<TruncatedRecords> lossOfQuote(const LogQuote& quote, const Broker& broker, const Case& subject)
{
    const std::optional<std::int64_t> cut = quote.values.numbers.find(Quantity::TruncatedTo);
    const std::optional<std::int64_t> highWatermark = quote.values.numbers.find(Quantity::HighWatermark);
    const std::string& dir = quote.values.place.dir;
    if (!cut || !highWatermark || *cut < 0 || *cut >= *highWatermark || dir.empty()) {
        return std::nullopt;
    }

    const OffsetSpan offsets{Offset{*cut}, Offset{*highWatermark}};
    const std::vector<ReplicaAtCut> own = replicasAtCut(subject, broker.logDirs, dir, offsets.from);
    const std::vector<ReplicaAtCut> peers = replicasAtCut(subject, logDirsOfOthers(subject, broker), dir, offsets.from);
    if (own.size() != 1 || peers.empty() || !doAllLackRecords(own.front(), peers, offsets.from)) {
        return std::nullopt;
    }
    const std::size_t logDir = own.front().logDir;
    if (!uncomparedSourcesOf(subject, {logDir, dir}, OffsetSet({offsets}), /*surveyed=*/nullptr).isNone()) {
        return std::nullopt;
    }
    return TruncatedRecords{logDir, &quote, offsets};
}

} // namespace

std::vector<TruncatedRecords> recordsLostByTruncation(const LoggedLine& line, const Case& subject)
{
    // Only the last line of each partition is kept, and only for some partitions. A total must not be a part.
    const LogMatch& match = line.match;
    if (line.broker == nullptr || match.morePlaces || match.count != std::ssize(match.byPartition)) {
        return {};
    }

    std::vector<TruncatedRecords> all;
    for (const LogQuote& quote : match.byPartition) {
        const std::optional<TruncatedRecords> lost = lossOfQuote(quote, *line.broker, subject);
        if (!lost) {
            return {};
        }
        all.push_back(*lost);
    }
    return all;
}

} // namespace core
