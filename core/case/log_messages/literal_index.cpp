// Every line of a log is searched for about a thousand literals, so this is the hottest code of reading a log.
//
// The search looks only at every fourth position of the text, and reads a piece of a few bytes there as one number. A
// literal can start anywhere, so each has four pieces in the table: one that starts 0, 4, 8, ... bytes into it, one at
// 1, 5, 9, ..., and so on. Wherever the literal stands, exactly one of them falls on a position that is looked at.
//
// A bitmap of the hashes of all pieces rejects nearly every position with one load. Only if its bit is set does
// confirm() go through the hash table and compare whole literals.

#include "core/case/log_messages/literal_index.h"

#include <algorithm>
#include <cstring>
#include <string>

namespace core {

namespace {

/// The first eight bytes as one number, padded with zeros.
std::uint64_t firstEightBytes(std::string_view text)
{
    std::uint64_t word = 0;
    std::memcpy(&word, text.data(), std::min(text.size(), sizeof word));
    return word;
}

} // namespace

LiteralIndex::LiteralIndex(std::size_t pieceBytes)
    : pieceBytes_(pieceBytes)
    , pieceMask_(firstEightBytes(std::string(pieceBytes, '\xff')))
{
}

std::uint64_t LiteralIndex::pieceAt(std::string_view text, std::size_t at) const
{
    return firstEightBytes(text.substr(at)) & pieceMask_;
}

void LiteralIndex::finish()
{
    // Pieces that many literals have are probably common in logs too, and would often have to be confirmed. They are
    // counted by hash. A collision can only lead to a slower piece, never to a wrong result.
    std::vector<std::uint16_t> counts(kBuckets);
    const auto countAt = [&](const Literal& literal, std::size_t at) -> std::uint16_t& {
        return counts[hashOf(pieceAt(literal.text, at)) % kBuckets];
    };
    for (const Literal& literal : literals_) {
        for (std::size_t at = 0; at + pieceBytes_ <= literal.text.size(); ++at) {
            ++countAt(literal, at);
        }
    }

    // So each of the four alignments of a literal gets its rarest piece.
    for (const Literal& literal : literals_) {
        for (std::size_t alignment = 0; alignment < kStride; ++alignment) {
            std::size_t rarest = alignment;
            for (std::size_t at = alignment; at + pieceBytes_ <= literal.text.size(); at += kStride) {
                // Of equally rare pieces the last wins. Any of them would do.
                if (countAt(literal, at) <= countAt(literal, rarest)) {
                    rarest = at;
                }
            }
            insertPiece(literal, rarest);
        }
    }
}

void LiteralIndex::insertPiece(const Literal& literal, std::size_t at)
{
    const std::uint64_t bytes = pieceAt(literal.text, at);
    const std::size_t hash = hashOf(bytes);
    usedHashes_[hash / 64] |= std::uint64_t{1} << (hash % 64);

    std::uint16_t& first = firstOfBucket_[hash % kBuckets];
    pieces_.push_back({.literal = literal, .at = static_cast<std::uint16_t>(at), .next = first, .bytes = bytes});
    first = static_cast<std::uint16_t>(pieces_.size() - 1);
}

void LiteralIndex::find(std::string_view text, std::vector<Hit>& hits) const
{
    const auto look = [&](std::size_t at, std::uint64_t bytes) {
        if (mayBePiece(bytes)) [[unlikely]] {
            confirm(text, at, bytes, hits);
        }
    };

    const std::uint64_t mask = pieceMask_; // a local can stay in a register across the calls of confirm()
    std::size_t at = 0;
#pragma GCC unroll 4
    for (std::uint64_t word = 0; at + sizeof word <= text.size(); at += kStride) {
        std::memcpy(&word, text.data() + at, sizeof word);
        look(at, word & mask);
    }

    // Fewer than eight bytes are left, but a shorter piece may still fit.
    // A piece has at least kStride bytes, so a second one cannot.
    if (at + pieceBytes_ <= text.size()) {
        look(at, pieceAt(text, at));
    }
}

/// Adds the literals that really stand around the piece `bytes` at position `at`. It is rarely called, and is kept out
/// of the loop of find().
[[gnu::noinline]] void LiteralIndex::confirm(std::string_view text, std::size_t at, std::uint64_t bytes,
                                             std::vector<Hit>& hits) const
{
    for (std::size_t i = firstOfBucket_[hashOf(bytes) % kBuckets]; i != 0; i = pieces_[i].next) {
        const Piece& piece = pieces_[i];
        // Skip another piece in the same bucket, and one whose literal would have to start before the text.
        if (piece.bytes != bytes || piece.at > at) {
            continue;
        }
        const std::size_t start = at - piece.at;
        if (text.substr(start).starts_with(piece.literal.text)) {
            hits.push_back({.id = piece.literal.id, .at = start});
        }
    }
}

} // namespace core
