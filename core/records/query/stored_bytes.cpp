#include "core/records/query/stored_bytes.h"

#include <algorithm>

#include "core/records/query/ascii_search.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

bool beginsBetween(const Pattern& pattern, Bytes log, std::uint64_t from, std::uint64_t to)
{
    const std::uint64_t overhang = std::max<std::size_t>(pattern.text().size(), 1) - 1;
    const std::uint64_t end = std::min<std::uint64_t>(to + overhang, log.size());
    return from < end && findStored(pattern, log.subspan(from, end - from)).has_value();
}

} // namespace

std::optional<std::size_t> findStored(const Pattern& pattern, Bytes bytes)
{
    // Only RE2 knows the cases of other letters than those of ASCII.
    const std::string_view wanted = pattern.text();
    const bool ignoresCase = pattern.kind() != Pattern::Kind::ContainsBytes;
    const bool isAscii = std::ranges::all_of(wanted, [](char each) { return static_cast<unsigned char>(each) < 0x80; });
    if (ignoresCase && (!isAscii || pattern.kind() != Pattern::Kind::ContainsText)) {
        const std::optional<MatchedRange> match = pattern.find(bytes);
        return match ? std::optional(match->from) : std::nullopt;
    }

    const auto folded = [ignoresCase](char each) {
        return ignoresCase && each >= 'A' && each <= 'Z' ? each - 'A' + 'a' : each;
    };
    const std::string_view text = textOf(bytes);
    for (std::size_t pos = 0; pos <= text.size(); ++pos) {
        const std::size_t likely = findLikely(text.substr(pos), wanted);
        if (likely == std::string_view::npos) {
            break;
        }
        pos += likely;
        if (std::ranges::equal(text.substr(pos, wanted.size()), wanted, {}, folded, folded)) {
            return pos;
        }
    }
    return std::nullopt;
}

bool beginsInBatch(const Pattern& pattern, Bytes log, const BatchHeader& batch)
{
    return beginsBetween(pattern, log, static_cast<std::uint64_t>(batch.pos.value), batch.end());
}

bool beginsInRecord(const Pattern& pattern, Bytes log, const BatchHeader& batch, const Record& record)
{
    if (batch.end() > log.size()) {
        return false;
    }
    const bool isFirst = record.pos == 0;
    if (batch.codec() != CodecId::None) {
        return isFirst && beginsInBatch(pattern, log, batch);
    }
    if (batch.isLegacy()) { // it has one record
        return beginsInBatch(pattern, log, batch);
    }

    const std::uint64_t start = batch.end() - payloadOf(log, batch).size() + record.pos;
    return beginsBetween(pattern, log, isFirst ? static_cast<std::uint64_t>(batch.pos.value) : start,
                         start + record.length);
}

} // namespace core
