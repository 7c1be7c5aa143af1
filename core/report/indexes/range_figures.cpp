#include "core/report/indexes/range_figures.h"

#include <algorithm>

#include "core/report/indexes/batch_locator.h"
#include "core/storage/segment/batch_row.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

class RangeMeter {
public:
    RangeMeter(const PartitionDir& partition, OffsetSpan offsets, const RunContext& context)
        : partition_(partition)
        , wanted_(offsets)
        , context_(context.withoutProgress())
        , figures_{.offsets = offsets}
    {
    }

    Result<RangeFigures> measure()
    {
        constexpr std::uint64_t kMostCountedBytes = std::uint64_t{128} << 20;
        std::vector<std::pair<const Segment*, ByteSpan>> parts;
        for (const Segment& segment : partition_.segments) {
            if (segment.base >= wanted_.to || segment.nextBase.value_or(wanted_.to) <= wanted_.from) {
                continue;
            }
            ASSIGN_OR_RETURN(const ByteSpan bytes, locate(segment));
            parts.emplace_back(&segment, bytes);
            figures_.bytes += bytes.size();
        }

        if (figures_.bytes <= kMostCountedBytes) {
            figures_.records = 0;
            for (const auto& [segment, bytes] : parts) {
                count(*segment, bytes);
            }
        }
        if (context_.stopRequested()) {
            return Error{Errc::Cancelled, "reading batches was cancelled"};
        }
        return figures_;
    }

private:
    Result<ByteSpan> locate(const Segment& segment)
    {
        ByteSpan bytes{0, segment.log.size};
        const bool hasStart = segment.base <= wanted_.from;
        const bool hasEnd = segment.nextBase.value_or(wanted_.to) >= wanted_.to;
        if (!hasStart && !hasEnd) {
            return bytes;
        }
        ASSIGN_OR_RETURN(const FileContent log, openFile(partition_, segment.log.name));

        // A range that begins in corrupt bytes includes them, so it starts where the batch before it ends.
        const BatchLocator locator(log, context_);
        if (hasStart) {
            const std::optional<BatchHeader> first = locator.reaching(wanted_.from);
            const std::optional<BatchHeader> before = locator.reaching(wanted_.from + -1);
            bytes.from = first ? static_cast<std::uint64_t>(first->pos.value) : bytes.to;
            bytes.from = before && before->nextOffset() == wanted_.from ? before->end() : bytes.from;
            widenTo(first, log);
        }
        if (const std::optional<BatchHeader> last = hasEnd ? locator.reaching(wanted_.to + -1) : std::nullopt) {
            bytes.to = last->baseOffset < wanted_.to ? last->end() : static_cast<std::uint64_t>(last->pos.value);
            widenTo(last, log);
        }
        return ByteSpan{bytes.from, std::max(bytes.from, bytes.to)};
    }

    void widenTo(const std::optional<BatchHeader>& batch, const FileContent& log)
    {
        if (batch && batch->baseOffset < wanted_.to && batch->end() <= log.size() &&
            checkedBatchRow(log.bytes(), *batch).crcValid) {
            figures_.offsets = {std::min(figures_.offsets.from, batch->baseOffset),
                                std::max(figures_.offsets.to, batch->nextOffset())};
            includeTimes(*batch);
        }
    }

    void includeTimes(const BatchHeader& batch)
    {
        const bool baseIsFirstRecord =
            !batch.isLegacy() && batch.timestampType() == TimestampType::CreateTime && !batch.hasDeleteHorizon();
        for (const TimestampMs time : {baseIsFirstRecord ? batch.baseTimestamp : TimestampMs{-1}, batch.maxTimestamp}) {
            if (time.value >= 0) {
                figures_.earliest = std::min(figures_.earliest.value_or(time), time);
                figures_.latest = std::max(figures_.latest.value_or(time), time);
            }
        }
    }

    void count(const BatchHeader& batch)
    {
        includeTimes(batch);
        if (batch.count < 0) { // a compressed message of magic 0 or 1 does not tell
            figures_.records.reset();
        } else if (figures_.records && !batch.isControl()) {
            *figures_.records += batch.count;
        }
    }

    void count(const Segment& segment, ByteSpan bytes)
    {
        const auto countValid = [this](const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                if (batch.crcValid()) {
                    count(batch.header);
                }
            }
            return true;
        };
        const Result<FileContent> log = openFile(partition_, segment.log.name);
        if (!log || !walkLog(log.value(), {.from = bytes.from, .to = bytes.to}, context_, countValid)) {
            figures_.records.reset();
        }
    }

    const PartitionDir& partition_;
    OffsetSpan wanted_;
    RunContext context_;
    RangeFigures figures_;
};

} // namespace

Result<RangeFigures> measureRange(const PartitionDir& partition, OffsetSpan offsets, const RunContext& context)
{
    return RangeMeter(partition, offsets, context).measure();
}

} // namespace core
