#include "core/storage/damage/record_run.h"

namespace core {

namespace {

/// A quick test, because every position of a corrupt range is tried. The attributes of a record are zero, and follow
/// its length.
bool mayOpenRecord(const RecordBytes& stream, std::uint64_t pos)
{
    constexpr std::uint64_t kLongestLength = 5;
    if (pos + kLongestLength >= stream.intactEnd) {
        return true;
    }
    const auto isZero = [&](std::uint64_t distance) { return stream.bytes[pos + distance] == std::byte{0}; };
    return isZero(1) || isZero(2) || isZero(3) || isZero(4) || isZero(kLongestLength);
}

} // namespace

RecordOpening recordOpeningAt(const RecordBytes& stream, std::uint64_t pos)
{
    using OpeningState = RecordOpening::State;
    constexpr std::int32_t kShortestBody = 6;
    constexpr std::size_t kLongestVarint = 10;

    if (pos >= stream.intactEnd) {
        return {OpeningState::Cut};
    }
    ByteCursor cursor(stream.bytes.subspan(pos, stream.intactEnd - pos));
    const auto unreadable = [&] {
        return RecordOpening{cursor.left() < kLongestVarint ? OpeningState::Cut : OpeningState::Invalid};
    };

    const std::optional<std::int32_t> length = cursor.readVarint();
    if (!length) {
        return unreadable();
    }
    if (*length < kShortestBody) {
        return {OpeningState::Invalid};
    }
    const std::uint64_t end = pos + cursor.position() + static_cast<std::uint64_t>(*length);

    if (cursor.readBe<std::int8_t>().value_or(0) != 0) { // no bit of the attributes is in use
        return {OpeningState::Invalid};
    }
    const bool hasTimestampDelta = cursor.readVarlong().has_value();
    const std::optional<std::int32_t> offsetDelta = hasTimestampDelta ? cursor.readVarint() : std::nullopt;
    return offsetDelta ? RecordOpening{OpeningState::Valid, *offsetDelta, pos + cursor.position(), end} : unreadable();
}

bool DeltaRule::admits(const RecordRun& run, std::int32_t delta) const
{
    if (delta < lowest || delta > highest) {
        return false;
    }
    if (run.count == 0) {
        return true;
    }
    return allowsGaps ? delta > run.lastDelta : delta - 1 == run.lastDelta;
}

std::optional<std::uint64_t> RecordRunReader::wholeLength(const RecordBytes& stream, std::uint64_t pos,
                                                          const RecordOpening& opening)
{
    if (opening.end > stream.bytes.size() || opening.end < opening.keyPos) {
        return std::nullopt;
    }
    ByteCursor fields(stream.bytes.subspan(opening.keyPos, opening.end - opening.keyPos));
    const auto skipBlob = [&](bool mayBeNull) {
        ++effort_;
        const std::optional<std::int32_t> length = fields.readVarint();
        return length &&
               (*length < 0 ? mayBeNull && *length == -1 : fields.read(static_cast<std::size_t>(*length)).has_value());
    };

    const bool hasKey = skipBlob(true);
    const bool hasValue = hasKey && skipBlob(true);
    const std::optional<std::int32_t> headers = hasValue ? fields.readVarint() : std::nullopt;
    if (!headers || *headers < 0) {
        return std::nullopt;
    }
    for (std::int32_t read = 0; read < *headers; ++read) {
        if (!skipBlob(false) || !skipBlob(true)) {
            return std::nullopt;
        }
    }

    // A record without headers ends in a zero, which looks like the first of the zeros after it. That byte is right
    // either way, because the record's length leaves no room for a header.
    const std::uint64_t doubtfulEnd = *headers == 0 ? opening.end - 1 : opening.end;
    return fields.atEnd() && doubtfulEnd <= stream.intactEnd ? std::optional(opening.end - pos) : std::nullopt;
}

RecordRun RecordRunReader::measure(const RecordBytes& stream, std::uint64_t from, const DeltaRule& rule)
{
    RecordRun run{.from = from, .to = from};
    if (!mayOpenRecord(stream, from)) {
        return run;
    }

    for (;;) {
        const RecordOpening opening = recordOpeningAt(stream, run.to);
        if (opening.state != RecordOpening::State::Valid || !rule.admits(run, opening.offsetDelta)) {
            return run;
        }
        const std::optional<std::uint64_t> length = wholeLength(stream, run.to, opening);
        if (!length) {
            return run;
        }

        if (run.count == 0) {
            run.firstDelta = opening.offsetDelta;
            run.firstLength = *length;
        } else if (run.count == 1) {
            run.beginsWithoutGap = opening.offsetDelta - 1 == run.lastDelta;
        }
        run.lastDelta = opening.offsetDelta;
        run.lastLength = *length;
        run.to += *length;
        ++run.count;
    }
}

bool RecordRunReader::forEach(const RecordBytes& stream, const RecordRun& run, BatchHeader header,
                              const std::function<bool(const Record&)>& sink)
{
    header.count = static_cast<std::int32_t>(run.count);
    reader_.start(stream.bytes.subspan(run.from, run.to - run.from), header);
    while (const Record* const read = reader_.next()) {
        record_ = *read;
        record_.pos += run.from;
        if (!sink(record_)) {
            return false;
        }
    }
    return true;
}

} // namespace core
