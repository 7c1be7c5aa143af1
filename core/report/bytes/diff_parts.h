#pragma once
// Divides a pair of batches into the parts that stand side by side: the headers, the compressed bytes and the records.

#include "core/records/compare/diff_pair.h"
#include "core/storage/segment/decode.h"

namespace core {

struct DiffPart {
    enum class Kind : std::uint8_t { Header, Compressed, Record, Entry, Opaque };
    Kind kind = Kind::Opaque;
    std::uint64_t number = 0; // from 1
    std::array<std::optional<ByteSpan>, 2> spans = {};
    std::optional<Offset> offset = {}; // of a record
    bool isInStream = false;           // the spans count in PairParts::streamOrigin(), not in the file
    bool isEqual = false;

    bool hasBoth() const { return spans[kLeftSide] && spans[kRightSide]; }
};

class PairParts {
public:
    using Sink = std::function<void(const DiffPart&)>;

    /// `pair` must outlive it.
    PairParts(const DiffInput& input, const DiffPair& pair);

    /// False if a file has become shorter or unreadable since the pair was found. Nothing else may be called then.
    bool isReadable() const { return isReadable_; }
    /// The sides are copies of one batch, so the layout of the leading side holds for both.
    bool isByPosition() const { return pair_.state == PairState::OtherBytes; }
    const FileContent& file(std::size_t side) const { return sides_[side].file; }
    /// By which the records are read. That of a corrupt batch is the other side's.
    const std::optional<BatchHeader>& header(std::size_t side) const { return sides_[side].header; }
    /// The decompressed records, or else the file.
    Bytes streamOrigin(std::size_t side) const { return sides_[side].origin; }

    /// The header alone, without decompressing anything. Nothing for a unit that has none.
    std::optional<DiffPart> headerPart() const;
    void forEach(const Sink& sink, const RunContext& context);

private:
    static constexpr std::uint64_t kMostDecompressedBytes = std::uint64_t{64} << 20;
    struct Side {
        FileContent file;
        std::optional<BatchHeader> header;
        std::uint64_t headerEnd = 0;
        BatchDecoder decoder{kMostDecompressedBytes};
        Bytes origin;
        ByteSpan records; // in `origin`
    };

    bool isCompressed(std::size_t side) const { return header(side) && header(side)->codec() != CodecId::None; }
    bool hasEqualBytes(const DiffPart& part) const;
    void openRecords(std::size_t side);
    RecordReader readerOf(std::size_t side) const;
    void addRecordsByPosition(const Sink& sink, const RunContext& context);
    void addRecordsByOffset(const Sink& sink, const RunContext& context);
    void addUndecodable(const Sink& sink, const std::array<std::uint64_t, 2>& decodedBytes);
    void add(const Sink& sink, DiffPart part);

    const DiffPair& pair_;
    bool holdsBatches_;
    bool isReadable_ = true;
    std::array<Side, 2> sides_;
    std::uint64_t parts_ = 0;
};

} // namespace core
