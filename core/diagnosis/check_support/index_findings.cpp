#include "core/diagnosis/check_support/index_findings.h"

#include "core/storage/damage/emptied_log.h"
#include "core/storage/segment/active_indexes.h"
#include "core/storage/segment/entry_confirmation.h"

namespace core {

namespace {

/// A follower that truncates only lowers the number of entries in its mapped indexes, so the old entries stay behind
/// the valid ones. The broker never reads them: a clean shutdown trims them, and log recovery rebuilds the file.
bool mayHaveStaleEntries(const CheckContext& context, const Segment& segment)
{
    const PartitionDir& partition = context.partition();
    if (!segment.isActive() || context.wasClosed() || !partition.root->known) {
        return false;
    }
    const SegmentGlance glance = glanceSegment(partition, segment);
    if (glance.offsetZeroTail == 0 && glance.timeZeroTail == 0) {
        return false;
    }
    if (const std::optional<bool> replicated = context.isReplicated()) {
        return *replicated;
    }
    return hasLeaderChangeIn(partition, segment);
}

/// Stale entries are the last ones. If the log confirms the last, the same batches were fetched again, and stale
/// entries are at worst out of order. So are the zeros that a slow copy has read ahead of the broker.
template <class Entry>
bool looksStale(const IndexView<Entry>& index, const Finding& finding,
                const std::function<bool(const Entry&)>& isConfirmed)
{
    constexpr FindingSet kOutOfOrder{.ids = "idx-offsets-not-increasing idx-positions-not-increasing "
                                            "tidx-ts-not-increasing tidx-offset-decreasing"};
    const std::size_t entries = index.entries();
    const auto slot = static_cast<std::size_t>(finding.evidence.find("entry")->number);
    if (slot >= entries || !isConfirmed(index.at(entries - 1))) {
        return true;
    }
    const Entry entry = index.at(slot);
    return isAmong(finding.id, kOutOfOrder) && (entry.relative == 0 || isConfirmed(entry));
}

bool looksStale(CheckContext& context, const Segment& segment, const Finding& finding)
{
    const PartitionDir& partition = context.partition();
    const FileContent file = context.open(finding.file).value_or(FileContent());
    if (finding.has(Trait::TimeIndex)) {
        return looksStale(TimeIndexView(file, segment.base), finding, timeEntryConfirmation(partition, segment));
    }
    return looksStale(OffsetIndexView(file, segment.base), finding, offsetEntryConfirmation(partition, segment));
}

} // namespace

void reportIndexFault(CheckContext& context, const Segment& segment, FindingDraft finding, OldStart oldStart)
{
    if (isEmptied(context.partition(), segment)) {
        return; // the index is right, and is the proof that the log is not
    }
    if (finding.evidence.find("entry") && !finding.has(Trait::TxnIndex)) {
        const bool mayBeStale = mayHaveStaleEntries(context, segment);
        context.relyOn([mayBeStale, base = segment.base](const CheckContext& other) {
            return mayHaveStaleEntries(other, *other.partition().segment(base)) == mayBeStale;
        });
        if (mayBeStale && looksStale(context, segment, finding)) {
            return;
        }
    }
    if ((oldStart == OldStart::Repairs && context.startChecksIndexes()) || context.recovers(segment) == Tri::Yes) {
        finding.effect = BrokerEffect::Repairs;
        finding.broker = {}; // the running broker never sees this index
    }
    context.report(std::move(finding));
}

void reportPreallocated(CheckContext& context, FindingDraft finding)
{
    finding.severity = Severity::Info;
    finding.variant("preallocated");
    if (context.isMarkedDelete() || context.isStray()) {
        finding.variant("deleted-dir");
    }
    context.report(std::move(finding));
}

void reportZerosOfEmptySegment(CheckContext& context, const Segment& segment, FindingDraft finding)
{
    // Retention never deletes an empty active segment. But the zeros fill the index, so the first write rolls the
    // segment at its own base offset.
    constexpr Release kRollReplacesEmptySegment{2, 1, 1, 0}; // KAFKA-6388
    if (oldestPossibleRelease(context) >= kRollReplacesEmptySegment || rejectsZeroTails(context, segment)) {
        finding.severity = Severity::Info;
        context.report(finding.variant("empty-segment"));
        return;
    }
    finding.severity = Severity::Degraded;
    reportIndexFault(context, segment, finding.variant("blocks-writes"));
}

Release oldestPossibleRelease(const CheckContext& context)
{
    // The ranges that core/case/writer_version.cpp tells apart in ZooKeeper mode.
    constexpr struct {
        Release newestLine;
        Release oldest;
    } kZooKeeperRanges[] = {{{0, 10}, {0, 8}}, {{2, 3}, {0, 11}}, {{2, 8}, {2, 4}}, {{3, 9}, {2, 8}}};

    const SettingSource source = context.settings().releaseSource;
    context.relyOn([source](const CheckContext& other) { return other.settings().releaseSource == source; });
    const Release& newest = context.release();
    if (source != SettingSource::ClusterMetadata) {
        return newest;
    }

    const Release line{newest.major, newest.minor};
    for (const auto& range : kZooKeeperRanges) {
        if (line == range.newestLine && context.usesKraft() != Tri::Yes) {
            return range.oldest;
        }
    }
    return line; // the metadata log shows no patch version
}

void addTrailingBytes(FindingDraft& finding, std::uint64_t fileBytes, std::uint64_t trailingBytes)
{
    finding.places = {{fileBytes - trailingBytes, trailingBytes, {}}};
    finding.fact("fileSize", fileBytes).fact("surplusBytes", trailingBytes);
}

bool rejectsZeroTails(const CheckContext& context, const Segment& segment)
{
    if (!context.startChecksIndexes()) {
        return false;
    }
    const SegmentGlance glance = glanceSegment(context.partition(), segment);
    return (glance.timeEntries > 0 && glance.timeZeroTail > 0) ||
           (glance.offsetZeroTail > 0 && !context.rule(&ReleaseRules::lastEntryMayEqualBase));
}

} // namespace core
