#include "core/remedy/repair/segment_indexes.h"

#include <algorithm>
#include <limits>

#include "core/base/release_rules.h"
#include "core/format/batch.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

constexpr IndexKindInfo kIndexKindInfos[] = {
    {IndexKind::OffsetIndex, ".index", kOffsetEntryBytes, {TR("Rebuild the offset index from the log")}},
    {IndexKind::TimeIndex, ".timeindex", kTimeEntryBytes, {TR("Rebuild the time index from the log")}},
    {IndexKind::TxnIndex, ".txnindex", kTxnEntryBytes, {TR("Rebuild the transaction index from the log")}},
    {IndexKind::Snapshot, ".snapshot", 1, {TR("Rebuild the producer snapshot from the log")}},
};

constexpr Sentence kUnreadable{TR("The file cannot be read: %1.")};
constexpr Sentence kChanged{TR("The log changed while it was being read.")};
constexpr Sentence kTooLarge{TR("The log file size is %1, more than the broker can open.")};
constexpr Sentence kDamage{TR("The log is corrupt at position %1. Rebuilt indexes would not cover the data after it.")};
constexpr Sentence kOverflow{TR("The batch at position %1 has an offset outside the range of this segment.")};
constexpr Sentence kBackwards{TR("Offsets go backwards at position %1, which an index cannot represent.")};
constexpr Sentence kFull{
    TR("The index fills up at position %1: segment.index.bytes is %2, which is too small for this log.")};
constexpr Sentence kSurplus{TR("The file size is not a multiple of %1 bytes.")};
constexpr Sentence kZeroTail{TR_N("The file ends with %n empty entries."), "The file ends with %n empty entry."};
constexpr Sentence kOtherEntries{TR("The existing file has different entries.")};

/// Whether zeros alone stand from `pos` to the end of a log, which may be 2 GiB of them.
bool zerosFrom(const FileContent& log, std::uint64_t pos, const RunContext& context)
{
    return pos < log.size() && zeroRunAround(log, pos, pos, log.size(), context).to == log.size();
}

std::optional<Text> obstacleIn(const Segment& segment, const FileContent& log, const RebuiltIndexes& rebuilt,
                               const Settings& settings, const RunContext& context)
{
    const TextArg at = arg::byte(static_cast<std::int64_t>(rebuilt.validBytes));
    switch (rebuilt.stop) {
    case RebuiltIndexes::Stop::End:
        if (rebuilt.validBytes == log.size() ||
            (segment.isActive() && findNextBatch(log, rebuilt.validBytes + 1, context) >= log.size())) {
            return std::nullopt;
        }
        return Text{kDamage, {at}};
    case RebuiltIndexes::Stop::Damage:
        return segment.isActive() && zerosFrom(log, rebuilt.validBytes, context) ? std::nullopt
                                                                                 : std::optional(Text{kDamage, {at}});
    case RebuiltIndexes::Stop::Overflow:
        return Text{kOverflow, {at}};
    case RebuiltIndexes::Stop::InvalidOffset:
        return Text{kBackwards, {at}};
    case RebuiltIndexes::Stop::IndexFull:
        return Text{kFull, {at, arg::size(settings.segmentIndexBytes)}};
    }
    return std::nullopt;
}

} // namespace

const IndexKindInfo& infoOf(IndexKind kind)
{
    return kIndexKindInfos[static_cast<std::size_t>(kind)];
}

bool hasIndexKind(IndexKind kind, const Release& release)
{
    switch (kind) {
    case IndexKind::OffsetIndex:
        return true;
    case IndexKind::TimeIndex:
        return rulesOf(release).timeIndexes;
    case IndexKind::TxnIndex:
    case IndexKind::Snapshot:
        break;
    }
    return rulesOf(release).producerStates;
}

Result<SegmentIndexes> segmentIndexes(const PartitionDir& partition, const Segment& segment, const Settings& settings,
                                      const RunContext& context)
{
    const Result<FileContent> log = openFile(partition, segment.log.name);
    if (!log) {
        return SegmentIndexes{Text{kUnreadable, {arg::error(log.error())}}};
    }
    if (log.value().size() > kMostLogBytes) {
        return SegmentIndexes{Text{kTooLarge, {arg::size(static_cast<std::int64_t>(log.value().size()))}}};
    }
    ASSIGN_OR_RETURN(RebuiltIndexes rebuilt, rebuildIndexesOnce(log.value(), partition, segment, settings, context));
    std::optional<Text> obstacle = obstacleIn(segment, log.value(), rebuilt, settings, context);
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "stopped"};
    }
    if (log.value().changedWhileReading()) {
        obstacle = Text{kChanged};
    }
    return SegmentIndexes{std::move(obstacle), std::move(rebuilt)};
}

std::optional<Text> indexDifference(const IndexKindInfo& info, Bytes now, Bytes wanted, bool emptySlotsAreNormal)
{
    if (std::ranges::equal(now, wanted)) {
        return std::nullopt;
    }
    if (now.size() % info.entryBytes != 0) {
        return Text{kSurplus, {arg::number(static_cast<std::int64_t>(info.entryBytes))}};
    }
    if (now.size() > wanted.size() && std::ranges::equal(now.first(wanted.size()), wanted) &&
        isZero(now.subspan(wanted.size()))) {
        if (emptySlotsAreNormal) {
            return std::nullopt;
        }
        return Text{kZeroTail, {}, static_cast<std::int64_t>((now.size() - wanted.size()) / info.entryBytes)};
    }
    return Text{kOtherEntries};
}

} // namespace core
