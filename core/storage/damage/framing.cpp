// While it is on track, the follower stands at the start of a batch or a record, and moves on by their lengths. Bytes
// that are neither make it lose the track. It then tries each position, until one has a batch header or two records.

#include "core/storage/damage/framing.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

/// The length of a record takes up to 5 bytes, and its attributes follow.
constexpr std::uint64_t kBytesUpToAttributes = 6;
/// Real records are parsed once or twice. Only crafted bytes need more.
constexpr std::uint64_t kMostFramingEffortPerByte = 4;

/// What the fields of a record say that is cut off at the end of `before`.
struct CutRecord {
    bool agreesWithLength = true;
    std::optional<ByteSpan> value = {};
};

CutRecord readCutRecord(Bytes before, const RecordOpening& opening)
{
    // Passes a key or a value. The result is nothing if its length is cut off.
    std::uint64_t pos = opening.keyPos;
    const auto readLength = [&]() -> std::optional<std::uint64_t> {
        ByteCursor cursor(before.subspan(std::min<std::uint64_t>(pos, before.size())));
        const std::optional<std::int32_t> length = cursor.readVarint();
        pos += length ? cursor.position() : 0;
        return length ? std::optional<std::uint64_t>(std::max(*length, 0)) : std::nullopt;
    };
    const auto passField = [&]() -> std::optional<ByteSpan> {
        const std::optional<std::uint64_t> length = readLength();
        pos += length.value_or(0);
        return length ? std::optional(ByteSpan{pos - *length, pos}) : std::nullopt;
    };

    const std::optional<ByteSpan> value = passField() ? passField() : std::nullopt;
    const std::optional<std::uint64_t> headers = value ? readLength() : std::nullopt;
    if (!headers) {
        return {.agreesWithLength = pos < opening.end, .value = value};
    }
    for (std::uint64_t fields = 2 * *headers; fields > 0; --fields) {
        if (!passField() || pos > before.size()) {
            return {.agreesWithLength = pos <= opening.end, .value = value};
        }
    }
    return {.agreesWithLength = false}; // its fields are complete, although its length says that it goes on
}

std::optional<BatchHeader> plausibleHeaderAt(Bytes log, std::uint64_t pos)
{
    std::optional<BatchHeader> header = pos < log.size() ? readTornHeader(log.subspan(pos)) : std::nullopt;
    if (!header || log[pos] != std::byte{0} || !plausibleHeader(*header)) {
        return std::nullopt;
    }
    header->pos = {static_cast<std::int64_t>(pos)};
    return header;
}

} // namespace

FramingFollower::FramingFollower(const FileContent& log, ByteSpan corrupt)
    : log_(log.bytes())
    , corrupt_(corrupt)
    , pos_(corrupt.from)
{
}

ExpectedBytes FramingFollower::expectedAt(std::uint64_t border)
{
    while (hasEffortLeft() && (isOnTrack_ || findTrack(border))) {
        if (pos_ >= border) {
            return openingAt(pos_, border);
        }
        // A base offset begins with a zero, and the length of a record never does.
        const bool isBatch = log_[pos_] == std::byte{0} || pos_ == corrupt_.from;
        if (const std::optional<ExpectedBytes> expected = isBatch ? enterBatch(border) : passRecords(border)) {
            return *expected;
        }
    }
    return {};
}

ExpectedBytes FramingFollower::openingAt(std::uint64_t pos, std::uint64_t border) const
{
    return {.opening = ByteSpan{std::max(pos, border), pos + kBytesUpToAttributes}, .isCertain = isCertain_};
}

std::optional<ExpectedBytes> FramingFollower::enterBatch(std::uint64_t border)
{
    // The magic byte is a control character, and so is the first byte of the count of records.
    const std::uint64_t magicPos = pos_ + kMagicAt;
    const std::uint64_t countPos = pos_ + at(kBatchV2, "recordsCount");
    if (magicPos >= border || (log_[magicPos] == std::byte{2} && countPos >= border)) {
        const ByteSpan opening{border, countPos + 1};
        loseTrack();
        return ExpectedBytes{.opening = opening};
    }

    const std::optional<BatchHeader> batch = plausibleHeaderAt(log_, pos_);
    if (!batch) {
        loseTrack();
        return std::nullopt;
    }

    isCertain_ = (isCertain_ || pos_ == corrupt_.from) && leadsToNextBatch(*batch);
    if (!batch->isLegacy() && batch->codec() == CodecId::None) {
        pos_ += kMinBatchBytesV2;
        lastDelta_ = -1;
    } else if (batch->end() > border) {
        return ExpectedBytes{.opening = ByteSpan{batch->end(), batch->end() + 1},
                             .isCompressed = batch->codec() != CodecId::None};
    } else {
        pos_ = batch->end();
    }
    return std::nullopt;
}

/// If bytes were inserted or removed, all later lengths lead into the middle of intact records, also that of the batch.
bool FramingFollower::leadsToNextBatch(const BatchHeader& batch) const
{
    return batch.end() == corrupt_.to || (batch.end() < corrupt_.to && plausibleHeaderAt(log_, batch.end()));
}

std::optional<ExpectedBytes> FramingFollower::passRecords(std::uint64_t border)
{
    const RecordBytes records{log_.first(corrupt_.to), border};
    const RecordRun run = runs_.measure(records, pos_, {.lowest = lastDelta_ + 1});
    if (run.count > 0) {
        pos_ = run.to;
        lastDelta_ = run.lastDelta;
        return std::nullopt;
    }

    const RecordOpening opening = recordOpeningAt(records, pos_);
    if (opening.state == RecordOpening::State::Cut) {
        ByteCursor cursor(log_.subspan(pos_, border - pos_));
        const std::optional<std::int32_t> length = cursor.readVarint();
        const bool hasItsAttributes = length > 0 && !cursor.atEnd();
        const ExpectedBytes expected =
            openingAt(hasItsAttributes ? pos_ + cursor.position() + static_cast<std::uint64_t>(*length) : pos_, border);
        loseTrack();
        return expected;
    }

    const bool isCut =
        opening.state == RecordOpening::State::Valid && opening.offsetDelta > lastDelta_ && opening.end > border;
    const CutRecord record = isCut ? readCutRecord(log_.first(border), opening) : CutRecord{.agreesWithLength = false};
    if (!record.agreesWithLength) {
        loseTrack();
        return std::nullopt;
    }
    ExpectedBytes expected = openingAt(opening.end, border);
    expected.value = record.value;
    return expected;
}

bool FramingFollower::hasEffortLeft() const
{
    return runs_.effort() <= kMostFramingEffortPerByte * corrupt_.size();
}

/// The search for the track begins one byte further on.
void FramingFollower::loseTrack()
{
    isOnTrack_ = false;
    isCertain_ = false;
    lastDelta_ = -1;
    ++pos_;
}

/// Moves on to the next batch header, or to two records in a row. Returns false if there are none before `border`.
bool FramingFollower::findTrack(std::uint64_t border)
{
    const RecordBytes records{log_.first(corrupt_.to), border};
    for (; pos_ < border && hasEffortLeft(); ++pos_) {
        const bool hasMagic2 = pos_ + kMagicAt < border && log_[pos_ + kMagicAt] == std::byte{2};
        if ((hasMagic2 && plausibleHeaderAt(log_, pos_)) || runs_.measure(records, pos_, {}).beginsWithoutGap) {
            isOnTrack_ = true;
            return true;
        }
    }
    return false;
}

} // namespace core
