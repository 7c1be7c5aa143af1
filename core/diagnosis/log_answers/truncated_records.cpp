#include "core/diagnosis/log_answers/truncated_records.h"

#include <algorithm>

#include "core/diagnosis/replicas/uncompared_sources.h"
#include "core/storage/segment/partition.h"

namespace core {

namespace {

enum class AtCut : std::uint8_t {
    NoReplica,
    EndsBefore,
    HasNoOldRecords, // its log ends there, or a later leader began to write there
    MayHaveRecords
};

AtCut replicaAtCut(const CaseLogDir& logDir, const std::string& dir, Offset cut)
{
    if (!entryOrNone(*logDir.directory, dir)) {
        return AtCut::NoReplica;
    }
    const Result<PartitionDir> glanced = glancePartition(logDir.directory, dir, std::make_shared<const RootState>());
    if (!glanced) {
        return AtCut::MayHaveRecords;
    }

    const PartitionDir& files = glanced.value();
    if (files.leaderEpochs && !files.leaderEpochs->fault &&
        std::ranges::count(files.leaderEpochs->entries, cut, &EpochEntry::startOffset) > 0) {
        // The first epoch of a log begins at its start, whoever wrote the records there.
        const bool isLaterEpoch = files.leaderEpochs->entries.front().startOffset < cut;
        return isLaterEpoch ? AtCut::HasNoOldRecords : AtCut::MayHaveRecords;
    }
    const std::optional<Offset> end =
        files.segments.empty() ? std::nullopt : glanceSegmentEnd(files, files.segments.back());
    if (!end || *end > cut) {
        return AtCut::MayHaveRecords;
    }
    return *end == cut ? AtCut::HasNoOldRecords : AtCut::EndsBefore;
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
    const auto is = [&](AtCut state) {
        return [&, state](std::size_t logDir) {
            return replicaAtCut(subject.logDirs()[logDir], dir, offsets.from) == state;
        };
    };
    const auto own = std::ranges::find_if(broker.logDirs, is(AtCut::HasNoOldRecords));
    if (own == broker.logDirs.end() || std::ranges::any_of(broker.peerLogDirs, is(AtCut::MayHaveRecords)) ||
        !uncomparedSourcesOf(subject, {*own, dir}, OffsetSet({offsets}), /*surveyed=*/nullptr).isNone()) {
        return std::nullopt;
    }
    return TruncatedRecords{*own, &quote, offsets};
}

} // namespace

std::vector<TruncatedRecords> recordsLostByTruncation(const LoggedLine& line, const Case& subject)
{
    std::vector<TruncatedRecords> all;
    for (const LogQuote& quote : line.broker != nullptr ? line.match.byPartition : std::span<const LogQuote>()) {
        if (const std::optional<TruncatedRecords> lost = lossOfQuote(quote, *line.broker, subject)) {
            all.push_back(*lost);
        }
    }
    return all;
}

} // namespace core
