#include "core/storage/damage/repeated_batches.h"

#include <algorithm>
#include <utility>

#include "core/storage/damage/corrupt_count.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

constexpr std::uint64_t kRepeatSearchBytes = std::uint64_t{16} << 10;

} // namespace

RepeatFinder RepeatFinder::ofWholeLog(const FileContent& log, const RunContext& context)
{
    RepeatFinder finder(log);
    const Result<WalkSummary> walked = walkLog(log, {}, context.withoutProgress(), [&finder](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (batch.crcValid() &&
                (finder.runs_.empty() || batch.header.lastOffset > finder.runs_.back().lastOffset)) {
                finder.keep(batch.header);
            }
        }
        return true;
    });
    return walked ? finder : RepeatFinder(log);
}

void RepeatFinder::keep(const BatchHeader& header)
{
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    if (runs_.empty() || runs_.back().bytes.to != pos || runs_.back().bytes.size() >= kRepeatSearchBytes) {
        runs_.push_back({.bytes = {pos, pos}});
    }
    runs_.back().lastOffset = header.lastOffset;
    runs_.back().bytes.to = header.end();
}

bool RepeatFinder::isCopyOfKept(const BatchHeader& header) const
{
    const auto run = std::ranges::lower_bound(runs_, header.lastOffset, {}, &Run::lastOffset);
    if (run == runs_.end()) {
        return false;
    }

    std::optional<BatchHeader> kept = wholeEntryAt(log_.bytes(), run->bytes.from);
    while (kept && kept->lastOffset < header.lastOffset && kept->end() < run->bytes.to) {
        kept = wholeEntryAt(log_.bytes(), kept->end());
    }
    const auto contentOf = [this](const BatchHeader& batch) {
        return textOf(log_.bytes(static_cast<std::uint64_t>(batch.pos.value), batch.size));
    };
    return kept && kept->pos < header.pos && contentOf(*kept) == contentOf(header);
}

std::vector<ByteSpan> removableRepeatsIn(const FileContent& log, Offset end, const RunContext& context)
{
    RepeatFinder finder(log);
    std::vector<ByteSpan> copies;
    Offset next{0};

    const auto isKeptOrCopy = [&](const WalkedBatch& batch) {
        const BatchHeader& header = batch.header;
        const auto pos = static_cast<std::uint64_t>(header.pos.value);
        const bool followsCopy = !copies.empty() && copies.back().to == pos;
        if (!batch.crcValid() || header.lastOffset < header.baseOffset) {
            return false;
        }
        if (header.baseOffset >= next) {
            finder.keep(header);
            const Offset expected = std::exchange(next, header.nextOffset());
            return !followsCopy || firstOffsetInBatch(log.bytes(), header) == expected;
        }
        if (!followsCopy) {
            copies.push_back({pos, pos});
        }
        copies.back().to = header.end();
        return finder.isCopyOfKept(header);
    };

    bool hasNoOtherFault = true;
    const Result<WalkSummary> walked = walkLog(log, {}, context.withoutProgress(), [&](const WalkBlock& block) {
        hasNoOtherFault = hasNoOtherFault && block.damage.empty() && std::ranges::all_of(block.batches, isKeptOrCopy);
        return hasNoOtherFault;
    });
    const bool mayHaveOverwrittenEnd = !copies.empty() && copies.back().to == log.size() && next < end;
    return walked && hasNoOtherFault && !mayHaveOverwrittenEnd ? copies : std::vector<ByteSpan>();
}

} // namespace core
