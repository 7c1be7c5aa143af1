#include "core/remedy/repair/corrected_log.h"

#include <algorithm>
#include <map>

#include "core/io/overlay.h"
#include "core/storage/damage/bit_flip.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

/// A finding about wrong CRCs names the bit of its first place only, so each place is searched.
std::vector<HeaderPatch> correctionsOfFinding(const Finding& finding, Bytes log, const RunContext& context)
{
    std::vector<HeaderPatch> patches = finding.repair.patches;
    if (!patches.empty()) {
        return patches;
    }
    for (const FindingPlace& place : finding.places) {
        const auto header = place.filePos < log.size() ? wholeEntryAt(log, place.filePos) : std::nullopt;
        if (!header || context.stopRequested()) {
            continue;
        }
        const WalkedBatch batch{*header, computeBatchCrc(log.subspan(place.filePos, header->size), header->magic)};
        if (const std::optional<HeaderPatch> patch = batch.crcValid() ? std::nullopt : bitRestoration(log, batch)) {
            patches.push_back(*patch);
        }
    }
    return patches;
}

Result<FileContent> correctedLogFile(const Directory& logDir, const std::string& path,
                                     const std::vector<const Finding*>& findings, const RunContext& context)
{
    ASSIGN_OR_RETURN(const FileContent log, logDir.open(path));
    std::vector<HeaderPatch> patches;
    for (const Finding* const finding : findings) {
        std::ranges::copy(correctionsOfFinding(*finding, log.bytes(), context), std::back_inserter(patches));
    }

    if (context.stopRequested()) {
        return Error{Errc::Cancelled, {}};
    }
    if (!canPatch(log.bytes(), patches)) {
        return makeError(Errc::Refused, TR("%1 changed while it was being read"), {arg::path(path)});
    }
    const std::optional<std::string> root = logDir.diskPath();
    return patchedLog(log, patches, root ? joinPath(*root, path) : std::string());
}

} // namespace

std::optional<HeaderPatch> bitRestoration(Bytes log, const WalkedBatch& batch)
{
    const std::optional<BitFlip> flip = findBitFlip(batch);
    if (!flip) {
        return std::nullopt;
    }
    const auto pos = static_cast<std::uint64_t>(batch.header.pos.value);
    const Bytes stored = log.subspan(pos, batch.header.size);
    std::vector<std::byte> restored(stored.begin(), stored.end());
    std::byte& changed = restored[flip->byte - pos];
    changed ^= std::byte{1} << flip->bit;
    const std::optional<BatchHeader> header = readBatchHeader(restored, 0);
    if (!header || BatchDecoder().decode(restored, *header, [](const Record&) { return true; }).state !=
                       DecodeOutcome::State::Whole) {
        return std::nullopt;
    }
    return HeaderPatch{flip->byte, 1, std::to_integer<std::int64_t>(log[flip->byte]),
                       std::to_integer<std::int64_t>(changed)};
}

bool knowsCorrection(const Finding& finding)
{
    return !finding.repair.patches.empty() || (finding.has(Trait::WrongCrc) && finding.evidence.find("flippedByte"));
}

Result<PartitionDir> correctedPartition(PartitionDir partition, std::span<const Finding> findings,
                                        const RunContext& context)
{
    std::map<std::string, std::vector<const Finding*>> byLogFile;
    for (const Finding& finding : findings) {
        const Segment* const segment = finding.segment ? partition.segment(*finding.segment) : nullptr;
        if (segment != nullptr && knowsCorrection(finding)) {
            byLogFile[joinPath(partition.dir, segment->log.name)].push_back(&finding);
        }
    }

    const auto overlay = std::make_shared<Overlay>(partition.directory);
    for (const auto& [path, ofFile] : byLogFile) {
        const Result<FileContent> log = correctedLogFile(*partition.directory, path, ofFile, context);
        RETURN_IF_ERROR(log ? overlay->write(path, log.value()) : log.error());
    }
    partition.directory = overlay;
    partition.frozen = nullptr; // it would open the stored files
    return partition;
}

} // namespace core
