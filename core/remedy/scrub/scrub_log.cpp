// Scrubs a .log file or a KRaft snapshot. Every batch and every corrupt region keeps its position and size, so the
// indexes stay as right or wrong as they were. The walk of the log yields three cases:
//
// - An intact batch keeps its header and the framing of its records, and gets a new checksum (scrubBatch). Compressed
//   records are decompressed, scrubbed, and compressed to exactly their former size.
// - A corrupt batch whose checksum proves the original is restored, scrubbed, and damaged again (scrubRestorable).
// - Any other corrupt region becomes filler, except for its zeros and the credible numbers of a batch header at its
//   start (scrubCorruptHeader).

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

#include "core/format/batch_layout.h"
#include "core/format/codec/exact_size.h"
#include "core/format/values/value_format.h"
#include "core/io/pages_behind.h"
#include "core/remedy/scrub/scrub_parts.h"
#include "core/storage/damage/bit_flip.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/walk.h"

namespace core {
namespace {

constexpr std::uint64_t kMaxScrubbedBatch = std::uint64_t{128} << 20;
constexpr std::size_t kSizeAt = at(kBatchV2, "batchLength");
constexpr std::size_t kAttributesAt = at(kBatchV2, "attributes");

std::size_t crcAt(std::int8_t magic)
{
    return magic >= 2 ? at(kBatchV2, "crc") : at(kMessageV1, "crc");
}

std::int8_t magicOf(Bytes entry)
{
    return static_cast<std::int8_t>(entry[kMagicAt]);
}

std::size_t headerSize(std::int8_t magic)
{
    if (magic >= 2) {
        return kMinBatchBytesV2;
    }
    return magic == 0 ? at(kMessageV0, "keyLength") : at(kMessageV1, "keyLength");
}

bool hasValidCrc(Bytes entry)
{
    return wholeEntryAt(entry, 0) &&
           computeBatchCrc(entry, magicOf(entry)) == loadBe<std::uint32_t>(&entry[crcAt(magicOf(entry))]);
}

/// Stores a right or a wrong checksum of the entry. The original one is never kept, because it would confirm a guess
/// of the content.
void replaceCrc(MutableBytes entry, bool valid)
{
    const std::uint32_t crc = computeBatchCrc(entry, magicOf(entry));
    storeBe(&entry[crcAt(magicOf(entry))], valid ? crc : ~crc);
}

/// Sets attribute bits that Kafka ignores, by which Seglens refuses the batch as a source of real records. They are the
/// upper four bits in a legacy message, and the upper byte in format v2.
void markAsScrubbed(MutableBytes entry, const BatchHeader& batch)
{
    if (batch.isLegacy()) {
        std::byte& attributes = entry[at(kMessageV1, "attributes")];
        attributes = (attributes & std::byte{0x0f}) | static_cast<std::byte>(batch.scrubMark());
    } else if ((batch.attributes & 0xff00) == 0) { // other bits there are a finding, which the copy keeps
        storeBe(&entry[kAttributesAt], static_cast<std::int16_t>(batch.attributes | batch.scrubMark()));
    }
}

/// Makes the filler look like the format of the value: a Schema Registry header, or an empty JSON object. That keeps
/// the finding for a record that breaks a deserializer.
void imitateFormat(Bytes value, MutableBytes out)
{
    const ValueFormat format = formatOfValue(value);
    if (format == ValueFormat::Registry) {
        // The magic byte 0, and the schema ID 1 in place of the real one.
        out[0] = std::byte{0};
        storeBe<std::int32_t>(&out[1], 1);
    } else if (format == ValueFormat::Json) {
        std::ranges::fill(out, std::byte{' '});
        out.front() = std::byte{'{'};
        out.back() = std::byte{'}'};
    }
}

void scrubRecord(const Rewrite& rewrite, const BatchHeader& batch, const Record& record)
{
    const Bytes whole = rewrite.from.subspan(record.pos, record.length);
    const Bytes key = record.key.value_or(Bytes());
    const Bytes value = record.value.value_or(Bytes());

    // Copy the record for its framing, then blank its content. A legacy message can have slack after its value, which
    // is not copied.
    constexpr std::size_t kLengthFields = 8; // of the key and the value
    rewrite.keep(batch.isLegacy() ? whole.first(headerSize(magicOf(whole)) + kLengthFields + key.size() + value.size())
                                  : whole);
    rewrite.blank(key);
    rewrite.blank(value);
    for (const RecordHeader& header : record.headers) {
        rewrite.blank(header.key);
        rewrite.blank(header.value.value_or(Bytes()));
    }

    if (batch.isControl()) {
        scrubControlRecord(rewrite, record);
    } else if (rewrite.state.topic) {
        scrubInternalRecord(rewrite, record);
    } else {
        rewrite.pseudonym(key);
        imitateFormat(value, rewrite.target(value));
    }

    // In the legacy formats, each message has a checksum of its own.
    if (batch.isLegacy()) {
        replaceCrc(rewrite.target(whole), hasValidCrc(whole));
    }
    ++rewrite.state.result.records;
}

/// Whatever follows the last record that can be parsed stays filler.
void scrubRecords(const Rewrite& rewrite, const BatchHeader& batch)
{
    RecordReader reader(rewrite.from, batch);
    std::uint64_t end = 0;
    // A Record lists at most kMaxHeadersKept headers. scrubRecord() would copy any further ones without blanking them.
    for (const Record* record = reader.next(); record != nullptr && record->headersCount <= kMaxHeadersKept;
         record = reader.next()) {
        scrubRecord(rewrite, batch, *record);
        end = record->pos + record->length;
    }
    rewrite.state.lose(ScrubLoss::CorruptBytes, rewrite.from.size() - end);
}

/// Appends the record with an empty value and without headers. A null key or value stays null, so a tombstone remains
/// one. `whole` is the encoded record.
void appendShortened(std::vector<std::byte>& out, Bytes whole, const BatchHeader& batch, const Record& record,
                     bool keepKey)
{
    ByteCursor cursor(whole);
    std::size_t start = 0;
    if (batch.isLegacy()) {
        cursor.read(headerSize(magicOf(whole)));
    } else { // length, then attributes and the two deltas
        cursor.readVarint();
        start = cursor.position();
        cursor.read(1);
        cursor.readVarlong();
        cursor.readVarint();
    }
    std::vector<std::byte> body(whole.data() + start, whole.data() + cursor.position());

    const auto appendLength = [&](std::int32_t length) {
        if (batch.isLegacy()) {
            body.resize(body.size() + sizeof length);
            storeBe(&body[body.size() - sizeof length], length);
        } else {
            appendVarint(body, length);
        }
    };
    const Bytes key = keepKey ? record.key.value_or(Bytes()) : Bytes();
    appendLength(record.key ? static_cast<std::int32_t>(key.size()) : -1);
    body.insert(body.end(), key.begin(), key.end());
    appendLength(record.value ? 0 : -1);

    if (batch.isLegacy()) {
        storeBe(&body[kSizeAt], static_cast<std::int32_t>(body.size() - kLogOverhead));
        replaceCrc(body, /*valid=*/true);
    } else {
        appendLength(0); // headers
        appendVarint(out, static_cast<std::int32_t>(body.size()));
    }
    out.insert(out.end(), body.begin(), body.end());
}

/// Compresses the scrubbed records to exactly `size` bytes. They can compress worse than the original ones. Then values
/// and headers are emptied, and last the keys.
std::optional<std::vector<std::byte>> fitRecords(Bytes scrubbed, const BatchHeader& batch, std::size_t size,
                                                 ScrubState& state)
{
    if (auto packed = compressToSize(batch.codec(), batch.magic, scrubbed, size)) {
        return packed;
    }
    for (const bool keepKeys : {true, false}) {
        std::vector<std::byte> shorter;
        RecordReader reader(scrubbed, batch);
        while (const Record* const record = reader.next()) {
            appendShortened(shorter, scrubbed.subspan(record->pos, record->length), batch, *record, keepKeys);
        }
        if (auto packed = compressToSize(batch.codec(), batch.magic, shorter, size)) {
            state.lose(keepKeys ? ScrubLoss::ValueSizes : ScrubLoss::Keys);
            return packed;
        }
    }
    return std::nullopt;
}

void scrubCompressed(const Rewrite& entry, const BatchHeader& batch, Bytes payload)
{
    if (batch.isLegacy() && !payload.empty()) { // the lengths of the wrapper's key and value
        entry.keep(entry.from.subspan(headerSize(batch.magic), 4));
        entry.keep({payload.data() - 4, 4});
    }

    std::vector<std::byte> plain;
    if (decompress(batch.codec(), batch.magic, payload, kMaxScrubbedBatch, plain).state == Decompressed::State::Whole) {
        std::vector<std::byte> scrubbed(plain.size(), kFiller);
        scrubRecords({plain, scrubbed, entry.state}, batch);
        if (const auto packed = fitRecords(scrubbed, batch, payload.size(), entry.state)) {
            std::ranges::copy(*packed, entry.target(payload).begin());
            return;
        }
    }
    entry.state.lose(ScrubLoss::Records, payload.empty() ? 0 : 1);
}

/// Where the checksum proves what was written, scrubs that and applies the same damage again: a wrong size or magic, or
/// one flipped bit.
std::optional<std::vector<std::byte>> scrubRestorable(Bytes entry, ScrubState& state)
{
    if (entry.size() < kLogOverhead + std::size_t{kMinSizeField} || entry.size() > kMaxScrubbedBatch) {
        return std::nullopt;
    }

    // Try the corrections in turn until the checksum fits: the size, then also the magic, then a bit instead of that.
    const std::optional<BatchHeader> header = wholeEntryAt(entry, 0);
    const bool framed = header && header->size == entry.size();
    std::vector<std::byte> restored(entry.begin(), entry.end());
    storeBe(&restored[kSizeAt], static_cast<std::int32_t>(entry.size() - kLogOverhead));
    if (!hasValidCrc(restored)) {
        // The checksum of format v2 does not cover the magic, so findBitFlip() cannot find a fault there.
        restored[kMagicAt] = std::byte{2};
    }
    if (!hasValidCrc(restored) && framed) {
        restored[kMagicAt] = entry[kMagicAt];
        if (const std::optional<BitFlip> flip = findBitFlip({*header, computeBatchCrc(entry, header->magic)})) {
            restored[flip->byte] ^= static_cast<std::byte>(1 << flip->bit);
        }
    }
    if (!hasValidCrc(restored)) {
        return std::nullopt;
    }

    // Flip the same bits in the scrubbed batch. No checksum covers the offset and the size, so they must be credible.
    std::vector<std::byte> out = scrubBatch(restored, state);
    for (std::size_t i = 0; i < out.size(); ++i) {
        out[i] ^= restored[i] ^ entry[i];
    }
    copyBounded(entry, out, {{8, state.bounds.offset}, {4, state.bounds.position}});
    return out;
}

/// The start of a corrupt region, as far as it is a credible batch header. The checksum is never copied.
std::vector<std::byte> scrubCorruptHeader(Bytes region, const NumberBounds& bounds)
{
    std::vector<std::byte> from(kMinBatchBytesV2); // zeros complete a truncated header
    const std::size_t size = std::min(region.size(), from.size());
    std::ranges::copy(region.first(size), from.begin());
    std::vector<std::byte> out(from.size(), kFiller);
    const auto copy = [&](std::size_t pos, const std::vector<BoundedNumber>& numbers) {
        return copyBounded(Bytes(from).subspan(pos), MutableBytes(out).subspan(pos), numbers);
    };

    // The rest is taken for a header only if the base offset and the magic are credible.
    const std::int8_t magic = magicOf(from);
    copy(kSizeAt, {{4, bounds.position}});
    if (copy(0, {{8, bounds.offset}}) && magic >= 0 && magic <= 2) {
        out[kMagicAt] = from[kMagicAt];
        if (magic == 2) {
            copy(kLogOverhead, {{4}});                   // partitionLeaderEpoch
            copy(kAttributesAt, {{2},                    // attributes
                                 {4},                    // lastOffsetDelta
                                 {8, bounds.timestamp},  // baseTimestamp
                                 {8, bounds.timestamp},  // maxTimestamp
                                 {8, bounds.producerId}, // producerId
                                 {2},                    // producerEpoch
                                 {4, bounds.sequence},   // baseSequence
                                 {4}});                  // the number of records
        } else {
            // The attributes of a legacy message use only four bits.
            out[kMagicAt + 1] = from[kMagicAt + 1] & std::byte{0x0f};
        }
        if (magic == 1) {
            copy(at(kMessageV1, "timestamp"), {{8, bounds.timestamp}});
        }
    }
    out.resize(size);
    return out;
}

/// Writes what the walk of one log finds to the sink, in the order of the file. Each function returns false to stop.
struct LogScrub {
    const FileContent& log;
    Offset base;
    ScrubState& state;
    const ScrubSink& sink;

    bool region(const DamagedRange& range) const
    {
        const auto from = static_cast<std::uint64_t>(range.from.value);
        const Bytes bytes = log.bytes(from, range.bytes);
        if (const auto restored = range.zeroBytes < range.bytes ? scrubRestorable(bytes, state) : std::nullopt) {
            return sink(*restored);
        }

        // The region is written as: a header, filler, its run of zeros, and filler again.
        state.lose(ScrubLoss::CorruptBytes, range.bytes - range.zeroBytes);
        const std::uint64_t zeros = range.zeroBytes > 0 ? range.zeroFrom : range.end();
        std::vector<std::byte> header = scrubCorruptHeader(bytes.first(zeros - from), state.bounds);
        // Text in a log is a finding of its own. Filler only passes for text if it has a line end.
        if (range.isText && !header.empty()) {
            header.back() = std::byte{'\n'};
        }
        return sink(header) && writeFiller(log, from + header.size(), zeros, sink) && writeZeros(range.zeroBytes) &&
               writeFiller(log, zeros + range.zeroBytes, range.end(), sink);
    }

    bool writeZeros(std::uint64_t count) const
    {
        static constexpr std::array<std::byte, 16384> kZeros = {};
        for (; count > kZeros.size(); count -= kZeros.size()) {
            if (!sink(kZeros)) {
                return false;
            }
        }
        return sink(Bytes(kZeros).first(count));
    }

    /// The numbers of an intact batch are credible elsewhere too. Its offset counts only if it fits into the segment.
    void widenBounds(const BatchHeader& header) const
    {
        NumberBounds& bounds = state.bounds;
        if (const std::int64_t relative = header.lastOffset - base;
            relative >= 0 && relative <= std::numeric_limits<std::uint32_t>::max()) {
            bounds.relativeOffset = std::max(bounds.relativeOffset, relative);
            bounds.offset = std::max(bounds.offset, header.lastOffset.value);
        }
        bounds.timestamp = std::max(bounds.timestamp, header.maxTimestamp.value);
        bounds.producerId = std::max(bounds.producerId, header.producerId);
        bounds.sequence = std::max<std::int64_t>(bounds.sequence, header.baseSequence);
    }

    bool batch(const WalkedBatch& walked) const
    {
        const BatchHeader& header = walked.header;
        // A running broker can truncate and rewrite the mapped file between the walk and now, so the batch is copied
        // and verified again. One above kMaxScrubbedBatch is not read, fails that test, and becomes filler.
        const Bytes mapped =
            log.bytes(static_cast<std::uint64_t>(header.pos.value), header.size <= kMaxScrubbedBatch ? header.size : 0);
        const std::vector<std::byte> entry(mapped.begin(), mapped.end());
        if (!hasValidCrc(entry)) {
            DamagedRange range;
            range.from = header.pos;
            range.bytes = header.size;
            return region(range);
        }

        widenBounds(header);
        std::vector<std::byte> out = scrubBatch(entry, state);

        // No checksum covers the base offset. Its upper 32 bits are normally those of the segment's. A few different
        // bits are corruption that the copy should show, but more than four may be record data from a misdirected
        // write.
        if (__builtin_popcountll(static_cast<std::uint64_t>(header.baseOffset.value ^ base.value) >> 32) > 4) {
            copyBounded(entry, out, {{8, state.bounds.offset}});
        }
        return sink(out);
    }

    /// A block lists its batches and its corrupt regions apart, so they are merged by position.
    bool block(const WalkBlock& found) const
    {
        auto damage = found.damage.begin();
        for (const WalkedBatch& walked : found.batches) {
            for (; damage != found.damage.end() && damage->from < walked.header.pos; ++damage) {
                if (!region(*damage)) {
                    return false;
                }
            }
            if (!batch(walked)) {
                return false;
            }
        }
        return std::all_of(damage, found.damage.end(), [this](const DamagedRange& range) { return region(range); });
    }
};

} // namespace

std::vector<std::byte> scrubBatch(Bytes entry, ScrubState& state)
{
    const BatchHeader batch = *readBatchHeader(entry, 0);
    std::vector<std::byte> out(entry.size(), kFiller);
    const Rewrite rewrite{entry, out, state};
    rewrite.keep(entry.first(std::min(entry.size(), headerSize(batch.magic))));
    const Bytes payload = payloadOf(entry, batch);
    if (batch.codec() == CodecId::None) {
        scrubRecords({payload, rewrite.target(payload), state}, batch);
    } else {
        scrubCompressed(rewrite, batch, payload);
    }
    markAsScrubbed(out, batch);
    replaceCrc(out, /*valid=*/true);
    ++state.result.batches;
    return out;
}

bool writeFiller(const FileContent& file, std::uint64_t from, std::uint64_t to, const ScrubSink& sink)
{
    constexpr std::uint64_t kSector = 512;
    std::array<std::byte, kSector> sector = {};
    PagesBehind pages(file, from);
    while (from < to) {
        const Bytes part = file.bytes(from, std::min(to - from, kSector - from % kSector));
        sector.fill(std::byte{0});
        if (!std::ranges::equal(part, sector)) {
            sector.fill(kFiller);
        }
        if (!sink(Bytes(sector).first(part.size()))) {
            return false;
        }
        from += part.size();
        pages.reached(from);
    }
    return true;
}

Status scrubLog(const FileContent& log, Offset base, ScrubState& state, const RunContext& context,
                const ScrubSink& sink)
{
    state.bounds.position = std::max(state.bounds.position, static_cast<std::int64_t>(log.size()));
    state.bounds.offset = std::max(state.bounds.offset, base.value);
    const LogScrub scrub{log, base, state, sink};
    const Result<WalkSummary> walked = walkLog(log, {}, {.stop = context.stop, .threads = 1},
                                               [&](const WalkBlock& block) { return scrub.block(block); });
    return walked ? Status(Done{}) : walked.error();
}

} // namespace core
