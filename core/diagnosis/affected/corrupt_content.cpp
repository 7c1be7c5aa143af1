#include "core/diagnosis/affected/corrupt_content.h"

#include <algorithm>
#include <utility>

#include "core/storage/damage/corrupt_parts.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

DamagedRange rangeOfPlace(const FindingPlace& place)
{
    DamagedRange range;
    range.from = FilePos{static_cast<std::int64_t>(place.filePos)};
    range.bytes = place.length;
    range.expected = place.offset;
    return range;
}

/// The offsets of the records that can be read in one corrupt place, as far as they are proven.
std::vector<OffsetSpan> readableInPlace(const UnverifiedRecords& reader, const FileContent& log, const Finding& finding,
                                        const FindingPlace& place)
{
    std::vector<OffsetSpan> spans;
    const auto note = [&spans](const UnverifiedRecord& found) {
        const Offset offset = found.record.offset;
        if (found.batch.isControl() || lacksOffset(found.batch)) {
            return true;
        }
        if (!spans.empty() && spans.back().to == offset) {
            spans.back().to = offset + 1;
        } else {
            spans.push_back({offset, offset + 1});
        }
        return true;
    };

    const std::optional<BatchHeader> batch =
        finding.has(Trait::WrongCrc) ? batchAt(log.bytes(), place.filePos) : std::nullopt;
    BatchDecoder decoder;
    if (batch && batch->size == place.length && !reader.rangeInPlaceOf(*batch, decoder)) {
        reader.read(*batch, decoder, note);
    } else {
        reader.read(rangeOfPlace(place), note);
    }
    return spans;
}

} // namespace

CorruptContentReader::CorruptContentReader(const Case& subject, const RunContext& context)
    : context_(context)
    , roots_(subject)
{
}

void CorruptContentReader::divideCorruptEntries(AffectedPartition& partition, const PartitionEvidence& evidence)
{
    // A log can have more corrupt places than its account lists, and nothing is known about the bytes of the others.
    const auto canBeDivided = [](const AffectedEntry& entry) {
        return entry.state == RecordState::Corrupt && !entry.hasUnknownOffsets();
    };
    if (std::ranges::none_of(partition.entries, canBeDivided)) {
        return;
    }
    Content content;
    partition.decodable.clear();
    for (const ReplicaAccount* const replica : evidence.replicas) {
        const std::ptrdiff_t ofOthers = std::ssize(content.readable);
        examineReplica(content, replica->logDir, evidence);
        std::vector<OffsetSpan> own(content.readable.begin() + ofOthers, content.readable.end());
        partition.decodable.push_back({replica->logDir, OffsetSet(std::move(own))});
    }

    for (AffectedEntry& entry : std::exchange(partition.entries, {})) {
        if (canBeDivided(entry)) {
            AffectedEntry unverified = entry.take(OffsetSet(content.readable));
            unverified.state = RecordState::Unverified;
            unverified.bound = CountBound::Exact;
            // Every start truncates such an end, and so does every repair.
            unverified.after = entry.isAboveWatermark ? StateAfter::RemovedButExportable : StateAfter::Exportable;
            partition.add(std::move(unverified));

            AffectedEntry gone = entry.take(OffsetSet(content.examined));
            gone.state = RecordState::Gone;
            partition.add(std::move(gone));
        }
        partition.add(std::move(entry));
    }
}

/// A segment counts as examined only if all of its corrupt places were.
void CorruptContentReader::examineReplica(Content& content, std::size_t logDir, const PartitionEvidence& evidence)
{
    std::map<Offset, std::vector<const Finding*>> bySegment;
    for (const Finding* const finding : evidence.problems) {
        if (finding->logDir == logDir && finding->segment && finding->has(Trait::CorruptLog | Trait::WrongCrc)) {
            bySegment[*finding->segment].push_back(finding);
        }
    }
    if (bySegment.empty() || placesLeft_ == 0) {
        return;
    }

    // The cleaner's checkpoint tells whether the records behind the damage can be numbered.
    const Result<PartitionDir> files = roots_.glance(logDir, evidence.name);
    for (const auto& [base, findings] : bySegment) {
        const Segment* const segment = files && placesLeft_ > 0 ? files.value().segment(base) : nullptr;
        const auto examine = [&](const Finding* each) {
            return examinePlaces(content, files.value(), *segment, *each);
        };
        if (segment != nullptr && std::ranges::count_if(findings, examine) == std::ssize(findings)) {
            content.examined.push_back({base, segment->nextBase.value_or(Offset{INT64_MAX})});
        }
    }
}

/// Returns whether the records that it could not read are known to be gone.
bool CorruptContentReader::examinePlaces(Content& content, const PartitionDir& files, const Segment& segment,
                                         const Finding& finding)
{
    constexpr std::uint64_t kBeginningBytes = std::uint64_t{1} << 20U;
    const Result<FileContent> log = openFile(files, segment.log.name);
    if (!log || finding.count > finding.places.size()) {
        return false;
    }

    const UnverifiedRecords reader(files, segment, log.value(), context_);
    bool areOthersGone = true;
    for (FindingPlace place : finding.places) {
        // A corrupt end can be a whole preallocated segment, whose records are at its beginning.
        if (place.length > bytesLeft_) {
            place.length = std::min(bytesLeft_, kBeginningBytes);
            areOthersGone = false;
        }
        // A running broker may have truncated the file since the check.
        if (placesLeft_ == 0 || bytesLeft_ == 0 || place.filePos + place.length > log.value().size()) {
            return false;
        }
        --placesLeft_;
        bytesLeft_ -= place.length;
        std::ranges::copy(readableInPlace(reader, log.value(), finding, place), std::back_inserter(content.readable));

        const CorruptParts parts =
            divideCorruptRange(log.value(), reader.corruptRangeOf(rangeOfPlace(place)), {}, {}, context_);
        areOthersGone = areOthersGone && !parts.mayHideRecords && parts.withOffset == parts.readable;
    }
    return areOthersGone && !log.value().changedWhileReading() && !context_.stopRequested();
}

} // namespace core
