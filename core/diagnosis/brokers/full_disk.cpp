// Adds up the bytes that each log dir will receive when its damaged or absent replicas are filled from the others, and
// reports if they do not fit beside what a startup needs (DiskRoom::neededBytes).
//
// The case (`subject`) is everything that the user gave, and what the user asked about is in view. A survey has read
// all replicas of a partition, and its `files`, `replicas` and `needs` share one index. A fill is a range of offsets
// that a replica lacks and a source replica has, and a run is a sequence of intact batches. A LogMatch is all
// occurrences of one message in a server log. The texts of "fs-disk-full" and its variants are in
// core/diagnosis/catalogue.

#include "core/diagnosis/brokers/full_disk.h"

#include <algorithm>

#include "core/case/server_log/log_digest.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/dirs/disk_room.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/inventory/file_system.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

namespace {

/// A survey keeps no position for each batch, so a run that is copied in part counts by its share of the offsets.
std::uint64_t estimatedBytesOfFill(const ReplicaFill& fill, const SurveyedPartition& surveyed)
{
    double bytes = 0;
    for (const BatchRun& run : surveyed.files[fill.source].runs) {
        const OffsetSpan shared{std::max(run.offsets.from, fill.offsets.from),
                                std::min(run.offsets.to, fill.offsets.to)};
        if (!shared.empty()) {
            const double share = static_cast<double>(shared.size()) / static_cast<double>(run.offsets.size());
            bytes += share * static_cast<double>(run.bytes);
        }
    }
    return static_cast<std::uint64_t>(bytes);
}

std::optional<Finding> checkRoomOfLogDir(const Case& subject, std::size_t logDir,
                                         std::span<const GrowingReplica> growing, const RunContext& context)
{
    const std::optional<DiskRoom> room = diskRoomOf(subject, logDir);
    // The check of the root files has already reported a disk that is too full for a startup.
    if (!room || room->isFull()) {
        return std::nullopt;
    }

    // A restore writes to these files, wherever they lie. The broker fetches onto its own disk, which a copy is not on.
    const bool hasFailed = loggedFullDisk(subject, subject.brokerOf(logDir)) != nullptr;
    const bool mayBeBrokersDisk = hasFailed || fileSystemOf(subject, logDir).has_value();
    std::uint64_t restored = 0;
    std::uint64_t fetched = 0;
    for (const GrowingReplica& replica : growing) {
        (replica.isFetched ? fetched : restored) += replica.bytes;
    }
    const std::uint64_t spare = room->fileSystem.freeBytes - room->neededBytes;
    const bool restoresFit = restored <= spare;
    if (restoresFit && (restored + fetched <= spare || !mayBeBrokersDisk)) {
        return std::nullopt;
    }

    // With the broker's word that the disk was full, this is still the failure that it logged.
    FindingDraft finding("fs-disk-full", hasFailed ? Severity::Offline : Severity::Degraded);
    finding.logDir = static_cast<std::uint32_t>(logDir);
    finding.variant(restoresFit ? "no-room-to-fetch" : "no-room-to-restore");
    finding.fact("freeBytes", room->fileSystem.freeBytes);
    if (restoresFit) {
        finding.fact("neededBytes", room->neededBytes + restored + fetched).fact("fetchBytes", fetched);
    } else {
        finding.fact("neededBytes", room->neededBytes + restored).fact("restoreBytes", restored);
    }
    finding.phrase("use", largestDiskUseText(subject, logDir, *room, context));
    return std::move(finding).finish();
}

} // namespace

std::vector<GrowingReplica> growingReplicasOf(std::size_t logDir, std::span<const SurveyedPartition> partitions)
{
    std::vector<GrowingReplica> growing;
    for (const SurveyedPartition& surveyed : partitions) {
        for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
            const ReplicaState& state = surveyed.partition.replicas[i];
            const ReplicaNeeds& needs = surveyed.comparison.needs[i];
            // A replica that only lags does not count, because retention deletes about as much as it fetches.
            if (state.logDir != logDir || needs.fills.empty() ||
                !(state.absent || needsRestoring(surveyed.partition, surveyed.comparison, i))) {
                continue;
            }

            // `electable` is empty if the ISR is unknown. Only a replica that cannot become leader is left to fetch.
            GrowingReplica replica{.dir = surveyed.partition.name,
                                   .isFetched = state.absent && needs.electable == false};
            for (const ReplicaFill& fill : needs.fills) {
                replica.bytes += estimatedBytesOfFill(fill, surveyed);
            }
            growing.push_back(std::move(replica));
        }
    }
    return growing;
}

std::vector<std::string> absentReplicasWithoutRoom(const Case& subject, std::size_t logDir,
                                                   std::span<const SurveyedPartition> partitions)
{
    std::vector<std::string> absent;
    std::uint64_t bytes = 0;
    for (const GrowingReplica& replica : growingReplicasOf(logDir, partitions)) {
        bytes += replica.bytes;
        if (replica.isFetched) {
            absent.push_back(replica.dir);
        }
    }

    const std::optional<DiskRoom> room = absent.empty() ? std::nullopt : diskRoomOf(subject, logDir);
    if (!room || bytes + room->neededBytes <= room->fileSystem.freeBytes) {
        return {};
    }
    return absent;
}

std::vector<Finding> checkRoomForReplicas(const Case& subject, std::span<const SurveyedPartition> partitions,
                                          std::span<const Finding> findings, const RunContext& context)
{
    // Replicas that differ without a problem, as in a copy of running brokers, are not restored.
    const auto isProblemOfReplicas = [](const Finding& each) { return each.has(Trait::Replicas) && isProblem(each); };
    if (std::ranges::none_of(findings, isProblemOfReplicas)) {
        return {};
    }

    std::vector<Finding> found;
    for (std::size_t logDir = 0; logDir < subject.logDirs().size(); ++logDir) {
        const std::vector<GrowingReplica> growing = growingReplicasOf(logDir, partitions);
        if (growing.empty() || !subject.logDirs()[logDir].isInView()) {
            continue;
        }
        if (std::optional<Finding> finding = checkRoomOfLogDir(subject, logDir, growing, context)) {
            found.push_back(std::move(*finding));
        }
    }
    return found;
}

void blameFullDisk(Finding& finding, const Case& subject)
{
    const bool isIncompleteEnd = finding.has(Trait::CorruptTail | Trait::Refetched);
    const bool isIncompleteSnapshot = isAmong(finding.id, kCorruptProducerSnapshot);
    if (finding.harmless || !(isIncompleteEnd || isIncompleteSnapshot)) {
        return;
    }
    const LogMatch* const match = loggedFullDisk(subject, subject.brokerOf(finding.logDir));
    if (match == nullptr) {
        return;
    }

    // The broker names the partition of a failed append, but says nothing about the snapshots that it left empty.
    if (isIncompleteSnapshot || std::ranges::count(match->places, finding.partition(), &LogPlace::dir) > 0) {
        finding.cause =
            sentence(TR("A write failed because the disk was full, as %1 shows."), {arg::path(match->last.source)});
    }
}

} // namespace core
