// gzip gives every byte up to a cut by itself. lz4 and snappy give whole blocks only, and a batch of the usual size is
// a single block. So their framing is followed to the block that is cut, and that one is decoded as far as it goes.

#include "core/format/codec/cut_stream.h"

#include <lz4.h>
#include <snappy-sinksource.h>
#include <snappy.h>

namespace core {

namespace {

constexpr std::size_t kBlockLengthBytes = 4;
constexpr std::size_t kLargestCutBlock = std::size_t{4} << 20; // of lz4; Kafka's snappy blocks are far smaller

/// What is left of the compressed block in which an lz4 frame ends. Empty if that block is stored as it is, because
/// decompress() has copied it already.
Bytes cutLz4Block(Bytes frame)
{
    constexpr std::size_t kFlagsAt = 4;
    constexpr std::size_t kShortHeaderBytes = 7;
    constexpr std::size_t kLongHeaderBytes = 15; // with the content size
    constexpr unsigned kHasContentSize = 0x08;
    constexpr unsigned kHasBlockChecksums = 0x10;
    constexpr std::uint32_t kIsStored = 0x80000000U;

    if (frame.size() < kShortHeaderBytes) {
        return {};
    }
    const auto flags = static_cast<unsigned>(frame[kFlagsAt]);
    const std::size_t checksumBytes = (flags & kHasBlockChecksums) != 0 ? sizeof(std::uint32_t) : 0;

    std::size_t at = (flags & kHasContentSize) != 0 ? kLongHeaderBytes : kShortHeaderBytes;
    while (at + kBlockLengthBytes <= frame.size()) {
        const std::uint32_t word = __builtin_bswap32(loadBe<std::uint32_t>(frame.data() + at)); // little-endian
        const std::size_t length = word & ~kIsStored;
        at += kBlockLengthBytes;
        if (length > frame.size() - at) {
            return (word & kIsStored) != 0 ? Bytes() : frame.subspan(at);
        }
        at += length + checksumBytes;
    }
    return {};
}

/// What is left of the block in which a snappy stream ends. Without Java's framing, the stream is one block.
Bytes cutSnappyBlock(Bytes stream)
{
    constexpr std::string_view kJavaMagic = "\x82SNAPPY";
    constexpr std::size_t kJavaHeaderBytes = 16;

    if (!textOf(stream).starts_with(kJavaMagic)) {
        return stream;
    }
    for (std::size_t at = kJavaHeaderBytes; at + kBlockLengthBytes <= stream.size();) {
        const std::size_t length = loadBe<std::uint32_t>(stream.data() + at);
        at += kBlockLengthBytes;
        if (length > stream.size() - at) {
            return stream.subspan(at);
        }
        at += length;
    }
    return {};
}

void appendLz4Beginning(Bytes block, std::vector<std::byte>& out)
{
    constexpr std::size_t kMostExpansion = 255;
    if (block.empty() || block.size() > kLargestCutBlock) {
        return;
    }
    const std::size_t start = out.size();
    const auto room = static_cast<int>(std::min(block.size() * kMostExpansion, kLargestCutBlock));
    out.resize(start + static_cast<std::size_t>(room));

    // liblz4 accepts a cut within literals, but not within the few bytes that describe a match. Those are left out.
    constexpr std::size_t kMostAttempts = 32;
    int written = -1;
    for (std::size_t less = 0; written < 0 && less < std::min(block.size(), kMostAttempts); ++less) {
        written = LZ4_decompress_safe_partial(textOf(block).data(), reinterpret_cast<char*>(out.data() + start),
                                              static_cast<int>(block.size() - less), room, room);
    }
    out.resize(start + static_cast<std::size_t>(std::max(written, 0)));
}

void appendSnappyBeginning(Bytes block, std::vector<std::byte>& out)
{
    std::size_t wholeLength = 0;
    if (!snappy::GetUncompressedLength(textOf(block).data(), block.size(), &wholeLength) ||
        wholeLength > kLargestCutBlock) {
        return;
    }
    const std::size_t start = out.size();
    out.resize(start + wholeLength);
    snappy::ByteArraySource source(textOf(block).data(), block.size());
    snappy::UncheckedByteArraySink sink(reinterpret_cast<char*>(out.data() + start));
    out.resize(start + snappy::UncompressAsMuchAsPossible(&source, &sink));
}

} // namespace

void decompressCutStream(CodecId codec, Bytes input, std::uint64_t limit, std::vector<std::byte>& out)
{
    const Decompressed whole = decompress(codec, 2, input, limit, out);
    if (whole.state != Decompressed::State::Damaged) {
        return;
    }

    // The last block only continues the output if all blocks before it were decoded.
    if (codec == CodecId::Lz4 && whole.inputPos == input.size()) {
        appendLz4Beginning(cutLz4Block(input), out);
    } else if (codec == CodecId::Snappy) {
        const Bytes block = cutSnappyBlock(input);
        if (!block.empty() && whole.inputPos + kBlockLengthBytes >= input.size() - block.size()) {
            appendSnappyBeginning(block, out);
        }
    }
}

} // namespace core
