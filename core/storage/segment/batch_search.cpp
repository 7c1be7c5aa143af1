#include "core/storage/segment/batch_search.h"

#include <algorithm>
#include <utility>

#include "core/base/release_rules.h"
#include "core/format/batch_layout.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

constexpr std::size_t kWarmBytes = 8192; // the broker looks into the last 8 KiB of an index first

SearchedBatch foundAt(const BatchHeader& batch, Offset sameThrough)
{
    return {SearchedBatch::End::Found, static_cast<std::uint64_t>(batch.pos.value), batch, sameThrough};
}

} // namespace

FetchRules fetchRulesOf(const Release& release)
{
    const ReleaseRules rules = rulesOf(release);
    return {.warmIndexSearch = rules.warmIndexSearch,
            .searchByBaseOffset = rules.searchByBaseOffset,
            .unwrapsOldMessages = rules.searchByBaseOffset,
            .txnVersionIsTwoBytes = rules.txnVersionIsTwoBytes,
            .servesBeyondStableSegment = release < Release{3, 8},
            .streamsTimeLookup = release >= Release{4, 4}};
}

std::optional<std::size_t> floorSlot(std::size_t entries, std::size_t entryBytes, std::int64_t target,
                                     const std::function<std::int64_t(std::size_t)>& key, const FetchRules& rules,
                                     std::vector<std::size_t>* compared)
{
    const auto keyAt = [&](std::size_t slot) {
        if (compared != nullptr) {
            compared->push_back(slot);
        }
        return key(slot);
    };
    const auto search = [&](std::size_t low, std::size_t high) {
        while (low < high) {
            const std::size_t middle = low + (high - low + 1) / 2;
            const std::int64_t found = keyAt(middle);
            if (found == target) {
                return middle;
            }
            if (found > target) {
                high = middle - 1;
            } else {
                low = middle;
            }
        }
        return low;
    };
    if (entries == 0) {
        return std::nullopt;
    }

    std::size_t high = entries - 1;
    if (rules.warmIndexSearch) {
        const std::size_t firstWarm = high - std::min(high, kWarmBytes / entryBytes);
        if (keyAt(firstWarm) < target) {
            return search(firstWarm, high);
        }
        high = firstWarm;
    }
    return keyAt(0) > target ? std::nullopt : std::optional(search(0, high));
}

SearchStart searchStartOf(const OffsetIndexView& index, Offset target, const FetchRules& rules)
{
    // A higher target takes the same way through the index until one of these comparisons turns out differently.
    SearchStart start;
    const auto keyOf = [&](std::size_t slot) {
        const Offset key = index.at(slot).offset;
        if (key >= target) {
            start.sameBelow = std::min(start.sameBelow, std::max(key, target + 1));
        }
        return key.value;
    };
    if (const auto slot = floorSlot(index.slots(), kOffsetEntryBytes, target.value, std::cref(keyOf), rules)) {
        start.position = static_cast<std::uint64_t>(std::max(index.at(*slot).position, 0));
    }
    return start;
}

bool isRefusedWrapper(Bytes log, const BatchHeader& header)
{
    if (header.codec() == CodecId::Unknown || header.magic < 0) {
        return false;
    }
    ByteCursor cursor(log.subspan(static_cast<std::size_t>(header.pos.value), header.size));
    cursor.read(header.magic == 0 ? at(kMessageV0, "keyLength") : at(kMessageV1, "keyLength"));
    const std::int32_t keyLength = cursor.readBe<std::int32_t>().value_or(0);
    const bool hasNullValue =
        cursor.read(static_cast<std::size_t>(std::max(keyLength, 0))) && cursor.readBe<std::int32_t>().value_or(0) < 0;
    return header.codec() == CodecId::Zstd || hasNullValue;
}

BatchSearch::BatchSearch(Bytes log, std::uint64_t position, const FetchRules& rules, Observer observer)
    : log_(log)
    , position_(position)
    , rules_(rules)
    , observer_(std::move(observer))
{
}

SearchedBatch::End BatchSearch::readHeader()
{
    const Frame::State frame = frameAt(log_, position_).state;
    if (frame != Frame::State::Whole) {
        return frame == Frame::State::BadSize ? SearchedBatch::End::Refused : SearchedBatch::End::EndOfData;
    }

    // The header is read whatever the length says, as long as the file has its bytes.
    current_ = readTornHeader(log_.subspan(position_));
    if (!current_) {
        return SearchedBatch::End::Unreadable;
    }
    current_->pos = {static_cast<std::int64_t>(position_)};
    currentKey_ = rules_.searchByBaseOffset ? current_->baseOffset : current_->lastOffset;
    if (rules_.unwrapsOldMessages && current_->isLegacy() && current_->codec() != CodecId::None) {
        if (const SearchedBatch::End end = unwrap(); end != SearchedBatch::End::Found) {
            return end;
        }
    }
    return !observer_ || observer_(*current_) ? SearchedBatch::End::Found : SearchedBatch::End::Stopped;
}

SearchedBatch::End BatchSearch::unwrap()
{
    if (isRefusedWrapper(log_, *current_)) {
        return SearchedBatch::End::Refused;
    }
    const DecodeOutcome outcome = BatchDecoder().decode(log_, *current_, [](const Record&) { return true; });
    currentKey_ = outcome.baseOffset;
    const bool isWhole = outcome.state == DecodeOutcome::State::Whole && outcome.records > 0;
    return isWhole ? SearchedBatch::End::Found : SearchedBatch::End::Unreadable;
}

SearchedBatch BatchSearch::find(Offset target)
{
    while (true) {
        const SearchedBatch::End end = read_ ? *read_ : read_.emplace(readHeader());
        const bool previousHasTarget = rules_.searchByBaseOffset && previous_ && previous_->lastOffset >= target;
        if (end == SearchedBatch::End::EndOfData && previousHasTarget) {
            return foundAt(*previous_, previous_->lastOffset);
        }
        if (end != SearchedBatch::End::Found) {
            return {.end = end, .position = position_};
        }

        const Offset key = currentKey_;
        if (key > target && previousHasTarget) {
            return foundAt(*previous_, std::min(previous_->lastOffset, key + -1));
        }
        if (key >= target) {
            return foundAt(*current_, key);
        }
        position_ = current_->end();
        previous_ = current_;
        read_.reset();
    }
}

} // namespace core
