#include "core/diagnosis/indexes/flipped_entry.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/catalogue/marks.h"
#include "core/format/index.h"
#include "core/storage/segment/entry_confirmation.h"

namespace core {

namespace {

/// An index with only one entry may as well be that of another log.
template <class IndexView>
bool hasFlippedEntry(const PartitionDir& partition, const Segment& segment, const IndexView& index, std::size_t slot)
{
    const std::size_t entries = index.entries();
    return entries > 1 && slot < entries && isOneBitOff(partition, segment, index, slot);
}

bool isExplainedByOneBit(const Finding& finding, const PartitionDir& partition, const Segment& segment)
{
    Mark mark = markOf(finding, 0);
    const Result<FileContent> file = mark.field != nullptr ? openFile(partition, finding.file) : Error{};
    if (!file || mark.end() > file.value().size()) {
        return false;
    }
    if (finding.has(Trait::OffsetIndex)) {
        return hasFlippedEntry(partition, segment, OffsetIndexView(file.value(), segment.base),
                               mark.pos / kOffsetEntryBytes);
    }
    if (finding.has(Trait::TimeIndex)) {
        return hasFlippedEntry(partition, segment, TimeIndexView(file.value(), segment.base),
                               mark.pos / kTimeEntryBytes);
    }

    // The check of a transaction index states the right value where it knows it.
    std::uint64_t stored = 0;
    for (const std::byte each : file.value().bytes().subspan(mark.pos, mark.length)) {
        stored = stored << 8U | std::to_integer<std::uint64_t>(each);
    }
    mark.stored = static_cast<std::int64_t>(stored);
    return mark.isOneBit();
}

/// Among many wrong entries, or beside a damaged log, one can be a single bit off by chance.
bool isOnlyFaultOfIndex(const Finding& finding, const std::vector<Finding*>& ofSegment)
{
    const auto isOtherFault = [&finding](const Finding* other) {
        if (other->file != finding.file) {
            return other->file.ends_with(".log");
        }
        return other->places.size() != 1 || other->places.front().filePos != finding.places.front().filePos;
    };
    return finding.has(Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex) && finding.places.size() == 1 &&
           std::ranges::none_of(ofSegment, isOtherFault);
}

} // namespace

void blameFlippedBits(std::span<Finding> findings, const PartitionDir& partition)
{
    std::map<Offset, std::vector<Finding*>> problems;
    for (Finding& finding : findings) {
        if (finding.segment && finding.severity != Severity::Info) {
            problems[*finding.segment].push_back(&finding);
        }
    }

    for (const auto& [base, ofSegment] : problems) {
        const Segment* const segment = partition.segment(base);
        for (Finding* const finding : ofSegment) {
            if (segment != nullptr && isOnlyFaultOfIndex(*finding, ofSegment) &&
                isExplainedByOneBit(*finding, partition, *segment)) {
                finding->cause = sentence(TR("One flipped bit in this index entry."));
            }
        }
    }
}

} // namespace core
