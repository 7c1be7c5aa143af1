// A piece is one LZ4 block. In it, each record is a PackedNumbers, followed by its key, its value, and the name and
// value of each header. Each of those is its length, or -1 for null, and then its bytes.

#include "core/records/query/packed_records.h"

#include <algorithm>
#include <cstring>
#include <lz4.h>
#include <memory>
#include <utility>

namespace core {

namespace {

/// As differences, which are the same for most records and so take no room once packed. They may wrap around.
struct PackedNumbers {
    std::uint64_t offsetStep = 0;
    std::uint64_t timestampStep = 0;
    std::uint64_t timeLead = 0; // over the timestamp
    std::uint32_t indexStep = 0;
    std::uint32_t sequenceStep = 0;
    std::uint32_t skippedBytes = 0; // of the stream, since the last record
    std::uint32_t framingBytes = 0; // of its length, all but the content
    std::uint32_t headersKept = 0;
    std::int32_t headersCount = 0;
};

template <class T>
void putPacked(char*& at, const T& value)
{
    std::memcpy(at, &value, sizeof(T));
    at += sizeof(T);
}

template <class T>
T takePacked(const char*& at)
{
    T value;
    std::memcpy(&value, at, sizeof(T));
    at += sizeof(T);
    return value;
}

void putPackedBytes(char*& at, const std::optional<Bytes>& bytes)
{
    putPacked(at, bytes ? static_cast<std::int32_t>(bytes->size()) : -1);
    if (bytes && !bytes->empty()) {
        std::memcpy(at, bytes->data(), bytes->size());
        at += bytes->size();
    }
}

std::optional<Bytes> takePackedBytes(const char*& at)
{
    const auto length = takePacked<std::int32_t>(at);
    if (length < 0) {
        return std::nullopt;
    }
    return std::as_bytes(std::span(std::exchange(at, at + length), static_cast<std::size_t>(length)));
}

/// The difference from `last`, which becomes `value`.
template <class Unsigned, class T>
Unsigned stepTo(T value, Unsigned& last)
{
    const auto next = static_cast<Unsigned>(value);
    return next - std::exchange(last, next);
}

} // namespace

PackedRecords::PackedRecords(ListEntry before, std::size_t pieceBytes)
    : entry_(std::move(before))
    , pieceBytes_(pieceBytes)
{
    entry_.log = {};
    entry_.record = nullptr;
    entry_.failsOwnCrc = false;
}

void PackedRecords::add(const ListEntry& entry, std::int64_t time)
{
    const Record& record = *entry.record;
    const std::uint64_t content = contentBytesOf(record);
    const std::size_t lengths = 2 + 2 * record.headers.size();
    const std::size_t bytes = sizeof(PackedNumbers) + lengths * sizeof(std::int32_t) + content;
    if (openBytes_ + bytes > openPiece_.size()) {
        packPiece();
        openPiece_.resize(std::max(pieceBytes_, bytes));
    }

    const PackedNumbers numbers{.offsetStep = stepTo(record.offset.value, added_.offset),
                                .timestampStep = stepTo(record.timestamp.value, added_.timestamp),
                                .timeLead = static_cast<std::uint64_t>(time) -
                                            static_cast<std::uint64_t>(record.timestamp.value),
                                .indexStep = stepTo(entry.place.index, added_.index),
                                .sequenceStep = stepTo(record.sequence, added_.sequence),
                                .skippedBytes = stepTo(record.pos, added_.end),
                                .framingBytes = static_cast<std::uint32_t>(record.length - content),
                                .headersKept = static_cast<std::uint32_t>(record.headers.size()),
                                .headersCount = record.headersCount};
    added_.end += static_cast<std::uint32_t>(record.length);

    char* at = openPiece_.data() + openBytes_;
    putPacked(at, numbers);
    putPackedBytes(at, record.key);
    putPackedBytes(at, record.value);
    for (const RecordHeader& header : record.headers) {
        putPackedBytes(at, header.key);
        putPackedBytes(at, header.value);
    }
    openBytes_ += bytes;
}

void PackedRecords::close()
{
    packPiece();
    openPiece_ = std::vector<char>();
}

void PackedRecords::packPiece()
{
    if (openBytes_ == 0) {
        return;
    }
    constexpr int kAcceleration = 4;
    const int bytes = static_cast<int>(std::exchange(openBytes_, 0));
    const int room = LZ4_compressBound(bytes);
    const auto packed = std::make_unique_for_overwrite<char[]>(static_cast<std::size_t>(room));
    const int length = LZ4_compress_fast(openPiece_.data(), packed.get(), bytes, room, kAcceleration);

    pieces_.push_back({{packed.get(), static_cast<std::size_t>(length)}, static_cast<std::size_t>(bytes)});
    packedBytes_ += pieces_.back().packed.size();
}

void PackedRecords::takePiece(const Sink& sink)
{
    const Piece piece = std::move(pieces_.front());
    pieces_.pop_front();
    const auto unpacked = std::make_unique_for_overwrite<char[]>(piece.bytes);
    LZ4_decompress_safe(piece.packed.data(), unpacked.get(), static_cast<int>(piece.packed.size()),
                        static_cast<int>(piece.bytes));

    Record record;
    entry_.record = &record;
    for (const char* at = unpacked.get(); at != unpacked.get() + piece.bytes;) {
        const auto numbers = takePacked<PackedNumbers>(at);
        record.key = takePackedBytes(at);
        record.value = takePackedBytes(at);
        record.headers.resize(numbers.headersKept);
        for (RecordHeader& header : record.headers) {
            header.key = takePackedBytes(at).value_or(Bytes());
            header.value = takePackedBytes(at);
        }

        record.headersCount = numbers.headersCount;
        record.offset = {static_cast<std::int64_t>(taken_.offset += numbers.offsetStep)};
        record.timestamp = {static_cast<std::int64_t>(taken_.timestamp += numbers.timestampStep)};
        record.sequence = static_cast<std::int32_t>(taken_.sequence += numbers.sequenceStep);
        record.pos = taken_.end += numbers.skippedBytes;
        record.length = numbers.framingBytes + contentBytesOf(record);
        taken_.end += static_cast<std::uint32_t>(record.length);
        entry_.place.index = taken_.index += numbers.indexStep;
        sink(entry_, static_cast<std::int64_t>(taken_.timestamp + numbers.timeLead));
    }
    entry_.record = nullptr;
}

} // namespace core
