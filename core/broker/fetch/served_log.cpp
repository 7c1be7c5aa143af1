#include "core/broker/fetch/served_log.h"

#include <algorithm>

#include "core/io/pages_behind.h"

namespace core {

namespace {

constexpr std::size_t kMostOpenSegments = 4;
// All searches together may read the headers of a log of the smallest batches once, and this many more.
constexpr std::uint64_t kSpareReads = std::uint64_t{1} << 24;
constexpr std::size_t kMostAbortedInResponse = std::size_t{1} << 18;

bool isUnknownTxnVersion(std::int16_t version, const FetchRules& rules)
{
    // Older versions read only the first of the two bytes, and accept a negative one.
    return rules.txnVersionIsTwoBytes ? version != 0 : version > UINT8_MAX;
}

} // namespace

ServedLog::ServedLog(PartitionDir partition, const LogBounds& bounds, const FetchRules& rules,
                     const RunContext& context)
    : partition_(std::move(partition))
    , bounds_(bounds)
    , rules_(rules)
    , context_(context.withoutProgress())
    , readsLeft_(partition_.logBytes() / kMinBatchBytesV2 + kSpareReads)
{
    for (const Segment& segment : partition_.segments) {
        if (segment.txnIndex) {
            txnIndexes_.emplace(segment.base, *segment.txnIndex);
        }
    }
}

FileContent ServedLog::contentOf(const std::optional<DirEntry>& file)
{
    if (!file) {
        return {};
    }
    Result<FileContent> content = openFile(partition_, file->name);
    isReliable_ = isReliable_ && content;
    return content ? std::move(content).value() : FileContent();
}

ServedSegment ServedLog::open(const Segment& segment)
{
    if (const auto known = opened_.find(segment.base); known != opened_.end()) {
        return known->second;
    }
    if (opened_.size() == kMostOpenSegments) {
        opened_.clear();
    }

    // Only a startup after a clean shutdown takes the zeros of a preallocated index for entries.
    FileContent index = contentOf(segment.index);
    if (segment.isActive() && !partition_.root->cleanMarker) {
        index = index.prefix(OffsetIndexView(index, segment.base).entries() * kOffsetEntryBytes);
    }
    return opened_[segment.base] = {contentOf(segment.log).prefix(segment.log.size), {index, segment.base}};
}

BatchSearch ServedLog::search(const FileContent& log, std::uint64_t position)
{
    const auto count = [this, pages = PagesBehind(log, position)](const BatchHeader& header) mutable {
        pages.reached(static_cast<std::uint64_t>(header.pos.value));
        isReliable_ = isReliable_ && --readsLeft_ > 0;
        return isReliable();
    };
    return {log.bytes(), position, rules_, count};
}

FetchResponse ServedLog::fetch(const FetchRequest& request)
{
    const Segment* const first = partition_.segmentOf(request.offset);
    if (first == nullptr || request.offset < bounds_.start || request.offset > bounds_.end) {
        return {.error = FetchError::OffsetOutOfRange};
    }
    const bool endsAtOpenTransaction = request.readCommitted && bounds_.lastStable;
    const Offset limit = endsAtOpenTransaction ? locateLastStable() : bounds_.end;
    if (request.offset == limit || request.offset == bounds_.end) {
        return {};
    }

    // Above the last stable offset nothing is sent, but the broker still searches.
    FetchResponse response = fetchFrom(first, request);
    if (request.offset > limit) {
        return {.error = response.error};
    }
    if (endsAtOpenTransaction && response.segment != nullptr) {
        endAtLastStable(response);
    }
    if (request.readCommitted && response.segment != nullptr) {
        addAborted(response, request.offset);
    }
    return response;
}

FetchResponse ServedLog::fetchBehind(const Segment& segment, Offset offset)
{
    return fetchFrom(partition_.segment(segment.base) + 1, {.offset = offset});
}

FetchResponse ServedLog::fetchFrom(const Segment* first, const FetchRequest& request)
{
    const Segment* const end = partition_.segments.data() + partition_.segments.size();
    for (const Segment& segment : std::span(first, end)) {
        const ServedSegment files = open(segment);
        const std::uint64_t start = searchStartOf(files.index, request.offset, rules_).position;
        const SearchedBatch found = search(files.log, start).find(request.offset);
        switch (found.end) {
        case SearchedBatch::End::Found:
            // The first batch is sent whole, however large it is.
            return {.segment = &segment,
                    .log = files.log.prefix(found.position + std::max(request.maxBytes, found.batch.size)),
                    .position = found.position};
        case SearchedBatch::End::Refused:
            return {.error = FetchError::CorruptMessage};
        case SearchedBatch::End::Unreadable:
        case SearchedBatch::End::Stopped:
            return {.error = FetchError::UnknownServerError};
        case SearchedBatch::End::EndOfData:
            break;
        }
    }
    return {};
}

/// The broker finds the position of the last stable offset by a search too, which a wrong index can mislead. One
/// that searches by base offset also takes over the offset that it finds there, which is higher if records are missing.
Offset ServedLog::locateLastStable()
{
    const Offset stable = *bounds_.lastStable;
    if (!atLastStable_) {
        const Segment* const segment = partition_.segmentOf(stable);
        atLastStable_ = segment != nullptr ? fetchFrom(segment, {.offset = stable}) : FetchResponse();
    }
    const std::optional<BatchHeader> found = readBatchHeader(atLastStable_->log.bytes(), atLastStable_->position);
    return found && rules_.searchByBaseOffset ? std::max(stable, found->baseOffset) : stable;
}

void ServedLog::endAtLastStable(FetchResponse& response) const
{
    const FetchResponse& stable = *atLastStable_;
    if (stable.error != FetchError::None) {
        response = {.error = stable.error};
    } else if (response.segment == stable.segment && response.position > stable.position) {
        response = {.error = FetchError::UnknownServerError};
    } else if (response.segment == stable.segment) {
        response.log = response.log.prefix(stable.position);
    } else if (stable.segment != nullptr && response.segment > stable.segment && !rules_.servesBeyondStableSegment) {
        response.log = response.log.prefix(response.position);
    }
}

/// The broker's estimate of the offset at which a response ends: that of the first index entry at or behind its end.
Offset ServedLog::upperBoundOf(const FetchResponse& response)
{
    const OffsetIndexView index = open(*response.segment).index;
    const auto end = static_cast<std::int64_t>(response.log.size());
    const std::optional<std::size_t> floor = floorSlot(
        index.slots(), kOffsetEntryBytes, end, [&index](std::size_t slot) { return index.at(slot).position; }, rules_);

    // The binary search never probes slot 0, and so overlooks an exact match there.
    std::size_t slot = 0;
    if (floor) {
        slot = *floor > 0 && index.at(*floor).position == end ? *floor : *floor + 1;
    }
    return slot < index.slots() ? index.at(slot).offset : response.segment->nextBase.value_or(bounds_.end);
}

void ServedLog::addAborted(FetchResponse& response, Offset from)
{
    const Offset upperBound = upperBoundOf(response);
    const Offset own = response.segment->base;

    // The broker reads an index from its start for every fetch. Here, a consumer passes each entry only once.
    const Offset lowest = std::min(from, upperBound);
    if (passed_.segment != own || passed_.highest >= lowest) {
        passed_ = {.segment = own};
    }

    for (auto file = txnIndexes_.lower_bound(own); file != txnIndexes_.end(); ++file) {
        const auto& [base, listed] = *file;
        const TxnIndexView index(contentOf(listed), base);
        for (std::size_t slot = base == own ? passed_.entries : 0; slot < index.slots(); ++slot) {
            const TxnEntry entry = index.at(slot);
            isReliable_ = isReliable_ && --readsLeft_ > 0 && response.aborted.size() < kMostAbortedInResponse;
            if (isUnknownTxnVersion(entry.version, rules_) || !isReliable_) {
                response = {.error = FetchError::UnknownServerError};
                return;
            }
            if (entry.lastOffset >= from && entry.firstOffset < upperBound) {
                response.aborted.push_back(entry);
            }
            // All transactions that began below the bound had ended when this entry was written.
            if (entry.lastStableOffset >= upperBound) {
                return;
            }

            const Offset highest = std::max({passed_.highest, entry.lastOffset, entry.lastStableOffset});
            if (base == own && slot == passed_.entries && highest < lowest) {
                passed_ = {own, slot + 1, highest};
            }
        }
    }
}

} // namespace core
