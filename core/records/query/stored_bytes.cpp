#include "core/records/query/stored_bytes.h"

#include <algorithm>

#include "core/storage/segment/decode.h"

namespace core {

namespace {

bool beginsBetween(const Pattern& pattern, Bytes log, std::uint64_t from, std::uint64_t to)
{
    const std::uint64_t overhang = std::max<std::size_t>(pattern.text().size(), 1) - 1;
    const std::uint64_t end = std::min<std::uint64_t>(to + overhang, log.size());
    return from < end && pattern.matches(log.subspan(from, end - from));
}

} // namespace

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
