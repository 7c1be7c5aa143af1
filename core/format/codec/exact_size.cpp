// The input is compressed as usual, and the bytes that are missing to the wanted size (the slack) are filled with
// something that a decoder ignores:
//   gzip    a comment in the header
//   zstd    a dictionary ID of 0, and empty blocks
//   lz4     zeros after the end mark
//   snappy  has nothing of that kind, so the first bytes are encoded more wastefully

#include "core/format/codec/exact_size.h"

#include <algorithm>
#include <snappy-c.h>

namespace core {
namespace {

/// A raw snappy block without its leading length.
std::vector<std::byte> snappyElements(Bytes input)
{
    std::size_t length = snappy_max_compressed_length(input.size());
    std::vector<std::byte> out(length);
    snappy_compress(reinterpret_cast<const char*>(input.data()), input.size(), reinterpret_cast<char*>(out.data()),
                    &length);
    out.resize(length);
    out.erase(out.begin(), out.begin() + static_cast<std::ptrdiff_t>(decodeUnsignedVarint(out)->length));
    return out;
}

// A snappy literal of one byte takes a tag and the byte. Up to four bytes of length may stand between the two.
constexpr std::size_t kShortestLiteralBytes = 2;
constexpr std::size_t kMostLengthBytes = 4;

/// Appends each byte as a literal of its own, with `slack` length bytes in all.
void appendPaddedLiterals(std::vector<std::byte>& out, Bytes literals, std::size_t slack)
{
    for (const std::byte literal : literals) {
        const std::size_t lengthBytes = std::min(slack, kMostLengthBytes);
        slack -= lengthBytes;
        // The upper six bits of the tag hold the length minus 1, or 60 to 63 if that follows in 1 to 4 bytes.
        out.push_back(static_cast<std::byte>(lengthBytes == 0 ? 0 : (59 + lengthBytes) << 2));
        out.resize(out.size() + lengthBytes);
        out.push_back(literal);
    }
}

/// Appends one raw block so that `out` has `size` bytes. A prefix of the input is written as padded literals, which
/// take up the slack, and the rest is compressed.
bool fillWithSnappyBlock(std::vector<std::byte>& out, Bytes input, std::size_t size)
{
    // A block starts with the uncompressed length as a varint.
    std::size_t length = input.size();
    for (; length >= 0x80; length >>= 7) {
        out.push_back(static_cast<std::byte>(length | 0x80));
    }
    out.push_back(static_cast<std::byte>(length));

    const std::size_t smallest = out.size() + snappyElements(input).size();
    if (smallest > size) {
        return false;
    }

    // How well the rest compresses depends on where it starts, so a few lengths of the prefix are tried.
    constexpr std::size_t kFurtherTries = 4;
    const std::size_t first = std::min((size - smallest) / kMostLengthBytes, input.size());
    for (std::size_t literals = first; literals <= std::min(first + kFurtherTries, input.size()); ++literals) {
        const std::vector<std::byte> rest = snappyElements(input.subspan(literals));
        const std::size_t used = out.size() + kShortestLiteralBytes * literals + rest.size();
        // The remaining slack must fit into the length bytes of these literals.
        if (used > size || size - used > kMostLengthBytes * literals) {
            continue;
        }
        appendPaddedLiterals(out, input.first(literals), size - used);
        out.insert(out.end(), rest.begin(), rest.end());
        return true;
    }
    return false;
}

std::optional<std::vector<std::byte>> snappyToSize(Bytes input, std::size_t size)
{
    std::vector<std::byte> out = compress(CodecId::Snappy, 2, {}); // Java's stream header
    // One chunk follows the header: its length, and a block that fills the rest.
    const std::size_t chunk = out.size();
    out.resize(chunk + sizeof(std::int32_t));
    storeBe(&out[chunk], static_cast<std::int32_t>(size - out.size()));
    if (fillWithSnappyBlock(out, input, size)) {
        return out;
    }

    // Other clients write a bare block, which needs no room for that header.
    out.clear();
    return fillWithSnappyBlock(out, input, size) ? std::optional(std::move(out)) : std::nullopt;
}

/// Inserts a zero-terminated comment of `slack` bytes after the header (RFC 1952).
void padGzipHeader(std::vector<std::byte>& stream, std::size_t slack)
{
    constexpr std::size_t kFlagsAt = 3;
    constexpr std::byte kHasComment{0x10};
    constexpr std::size_t kFixedHeaderBytes = 10;
    stream[kFlagsAt] |= kHasComment;
    stream.insert(stream.begin() + kFixedHeaderBytes, slack, std::byte{' '});
    stream[kFixedHeaderBytes + slack - 1] = std::byte{0};
}

/// Inserts `slack` zeros after the frame header. Up to two of them are a dictionary ID of 0, and each further three are
/// an empty block (RFC 8878).
void padZstdFrame(std::vector<std::byte>& frame, std::size_t slack)
{
    // The frame header has four bytes of magic number, the descriptor, and one byte for the window size.
    constexpr std::size_t kDescriptorAt = 4; // its lowest two bits give the size of the dictionary ID
    constexpr std::size_t kDictionaryIdAt = 6;
    constexpr std::size_t kEmptyBlockBytes = 3;
    frame[kDescriptorAt] |= static_cast<std::byte>(slack % kEmptyBlockBytes);
    frame.insert(frame.begin() + kDictionaryIdAt, slack, std::byte{0});
}

} // namespace

std::optional<std::vector<std::byte>> compressToSize(CodecId codec, std::int8_t magic, Bytes input, std::size_t size)
{
    if (codec == CodecId::Snappy) {
        return snappyToSize(input, size);
    }
    std::vector<std::byte> out = compress(codec, magic, input);
    if (out.size() > size) {
        return std::nullopt;
    }

    const std::size_t slack = size - out.size();
    if (codec == CodecId::Gzip && slack > 0) {
        padGzipHeader(out, slack);
    } else if (codec == CodecId::Zstd) {
        padZstdFrame(out, slack);
    }
    out.resize(size); // lz4 is not read beyond its end mark
    return out;
}

} // namespace core
