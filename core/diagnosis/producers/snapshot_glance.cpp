#include "core/diagnosis/producers/snapshot_glance.h"

#include <algorithm>

#include "core/base/checksum.h"
#include "core/diagnosis/producers/producer_replay.h"
#include "core/diagnosis/producers/txn_index_glance.h"
#include "core/format/index_layout.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/finished_swaps.h"

namespace core {

namespace {

constexpr std::size_t kHeaderBytes = fixedBytes(kSnapshotHeader);
constexpr std::size_t kEntryBytes = fixedBytes(kSnapshotEntry);

/// Log recovery rebuilds the transaction index of the first local segment from this file, because the records before
/// it are only in tiered storage.
bool standsForTieredRecords(const CheckContext& context, Offset snapshot)
{
    const PartitionDir& partition = context.partition();
    const Segment* const first = partition.segments.empty() ? nullptr : &partition.segments.front();
    return first != nullptr && first->base == snapshot && first->txnIndex && context.startsInTieredStorage() &&
           context.recovers(*first) != Tri::No;
}

void checkContent(CheckContext& context, const SnapshotFile& file)
{
    const std::optional<FileContent> content = context.open(file.name);
    if (!content) {
        return;
    }
    const Bytes bytes = content->bytes();
    FindingDraft finding = snapshotFinding(context, "psnap-corrupt", Severity::Degraded, file);
    finding.places = {{0, bytes.size(), file.offset}};
    finding.fact("fileSize", bytes.size());
    constexpr auto kVersion = place<std::int16_t>(kSnapshotHeader, "version");
    constexpr auto kCrc = place<std::uint32_t>(kSnapshotHeader, "crc");
    constexpr auto kEntryCount = place<std::int32_t>(kSnapshotHeader, "entryCount");
    if (bytes.size() < kHeaderBytes) {
        finding.variant("too-short").fact("minimum", kHeaderBytes);
    } else if (const auto version = load(bytes.data(), kVersion); version != 1) {
        finding.variant("version").fact("version", version);
        finding.places = {{kVersion.at, sizeof(version), file.offset}};
    } else {
        const std::uint32_t stored = load(bytes.data(), kCrc);
        const std::uint32_t computed = crc32c(bytes.subspan(kEntryCount.at));
        const std::int64_t count = load(bytes.data(), kEntryCount);
        const bool fills =
            bytes.size() == kHeaderBytes + static_cast<std::size_t>(std::max<std::int64_t>(0, count)) * kEntryBytes;
        if (stored == computed) {
            if (count >= 0 && fills) {
                return;
            }
            finding.variant("entry-count").fact("declared", count);
        }
        finding.fact("storedCrc", stored).fact("computedCrc", computed);
    }
    if (standsForTieredRecords(context, file.offset)) {
        finding.variant("tiered").severity = Severity::Wrong;
    }
    context.report(std::move(finding));
}

/// The next start deletes the file, whatever it holds.
bool isNotNeeded(CheckContext& context, const SnapshotFile& file, bool newest, Offset logStart)
{
    if (file.offset <= logStart) {
        FindingDraft finding = snapshotFinding(context, "psnap-below-start", Severity::Info, file);
        finding.fact("startOffset", logStart);
        context.report(std::move(finding));
        return true;
    }
    if (!newest && context.rule(&ReleaseRules::straySnapshotsPruned) &&
        context.partition().segment(file.offset) == nullptr) {
        context.report(snapshotFinding(context, "psnap-stray", Severity::Info, file));
        return true;
    }
    return false;
}

void checkMissing(CheckContext& context, const std::vector<SnapshotFile>& files, Offset logStart)
{
    if (files.empty() || !context.rule(&ReleaseRules::straySnapshotsPruned) || context.isMarkedDelete()) {
        return;
    }
    std::set<Offset> present;
    std::ranges::transform(files, std::inserter(present, present.end()), &SnapshotFile::offset);
    const Segment* first = nullptr; // without one, behind a segment that has one
    std::int64_t removed = 0;
    const Segment* firstOld = nullptr; // without one, before all that have one
    std::int64_t old = 0;
    bool earlier = false;
    for (const Segment& segment : context.partition().segments) {
        if (segment.base <= logStart) {
            continue;
        }
        if (present.contains(segment.base)) {
            earlier = true;
            continue;
        }
        const Segment*& which = earlier ? first : firstOld;
        which = which == nullptr ? &segment : which;
        ++(earlier ? removed : old);
    }
    const Segment* const segment = first != nullptr ? first : firstOld;
    if (segment == nullptr || !earlier) {
        return;
    }
    FindingDraft finding = context.draft("psnap-missing-for-segment", Severity::Degraded, segment,
                                         segmentFileName(segment->base, ".snapshot"));
    finding.count = static_cast<std::uint64_t>(first != nullptr ? removed : old);
    if (first == nullptr) {
        finding.severity = Severity::Info;
        finding.variant("oldest-segments");
    }
    context.report(std::move(finding));
}

/// Returns whether the first local segment lacks the snapshot that its log recovery needs.
bool checkMissingOfTiered(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    const Segment* const first = partition.segments.empty() ? nullptr : &partition.segments.front();
    if (first == nullptr || first->snapshot || !standsForTieredRecords(context, first->base)) {
        return false;
    }
    FindingDraft finding =
        context.draft("psnap-missing-for-segment", Severity::Wrong, first, segmentFileName(first->base, ".snapshot"));
    finding.variant("tiered");
    context.report(std::move(finding));
    return true;
}

void checkNames(CheckContext& context)
{
    for (const NamedFile& file : context.partition().files) {
        if (!file.name.breaksStart || !file.entry.name.ends_with(".snapshot")) {
            continue;
        }
        context.report(context.draft("psnap-bad-name", Severity::Fatal, nullptr, file.entry.name));
    }
}

} // namespace

std::vector<SnapshotFile> snapshotsOf(const PartitionDir& partition)
{
    std::vector<SnapshotFile> files;
    for (const NamedFile& file : partition.files) {
        if (liveBase(file.name, FileKind::ProducerSnapshot)) {
            files.push_back({*file.name.base, file.entry.name, file.entry.mtimeMs, file.entry.size});
        }
    }
    std::ranges::stable_sort(files, {}, &SnapshotFile::offset);
    return files;
}

std::optional<ProducerSnapshot> readSnapshot(CheckContext& context, const SnapshotFile& file)
{
    if (file.size > kHeaderBytes + kMostFollowed * kEntryBytes) {
        return std::nullopt;
    }
    const std::optional<FileContent> content = context.open(file.name);
    if (!content) {
        return std::nullopt;
    }
    Result<ProducerSnapshot> snapshot = readProducerSnapshot(content->bytes());
    if (!snapshot || !snapshot.value().crcValid()) {
        return std::nullopt;
    }
    return std::move(snapshot).value();
}

FindingDraft snapshotFinding(const CheckContext& context, const char* id, Severity severity, const SnapshotFile& file)
{
    return context.draft(id, severity, context.partition().segmentOf(file.offset), file.name);
}

FindingPlace snapshotPlace(std::size_t entry, Offset offset)
{
    return {kHeaderBytes + entry * kEntryBytes, kEntryBytes, offset};
}

void glanceSnapshots(CheckContext& context)
{
    if (!knowsProducers(context)) {
        return;
    }
    checkNames(context);
    const std::vector<SnapshotFile> files = snapshotsOf(context.partition());
    const Offset logStart = logStartAfterSwaps(context.partition()).value_or(Offset{0});
    for (const SnapshotFile& file : files) {
        if (standsForTieredRecords(context, file.offset) ||
            !isNotNeeded(context, file, &file == &files.back(), logStart)) {
            checkContent(context, file);
        }
    }
    if (!checkMissingOfTiered(context)) {
        checkMissing(context, files, logStart);
    }
}

} // namespace core
