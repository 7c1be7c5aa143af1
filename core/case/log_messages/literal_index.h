#pragma once
// Finds which of many literal strings a text contains, in one pass over the text.

#include <array>
#include <compare>
#include <cstdint>
#include <string_view>
#include <vector>

namespace core {

/// Add all literals, call finish(), and then find(). The literals are not copied.
class LiteralIndex {
public:
    /// One occurrence of a literal. find() does not sort them; a caller that does gets them by id, then by position.
    struct Hit {
        std::uint16_t id = 0;
        std::size_t at = 0; // where the literal starts in the text
        // NOLINTNEXTLINE(modernize-use-nullptr)
        friend auto operator<=>(const Hit&, const Hit&) = default;
    };

    /// The index recognises a literal by pieces of `pieceBytes`, from 4 to 8. Longer pieces give fewer false alarms.
    explicit LiteralIndex(std::size_t pieceBytes);

    /// Whether the literal is long enough for this index.
    bool takes(std::string_view literal) const { return literal.size() >= pieceBytes_ + kStride - 1; }
    /// The caller must have tested takes(). Pieces are numbered in 16 bits, so there is room for about 16,000 literals.
    void add(std::string_view literal, std::uint16_t id) { literals_.push_back({literal, id}); }
    void finish();

    /// Appends every occurrence of every literal to `hits`.
    void find(std::string_view text, std::vector<Hit>& hits) const;

private:
    static constexpr std::size_t kStride = 4; // find() looks at every fourth position
    static constexpr unsigned kHashBits = 18;
    static constexpr std::size_t kBuckets = std::size_t{1} << 15;

    struct Literal {
        std::string_view text = {};
        std::uint16_t id = 0;
    };

    /// Some bytes of a literal, as an entry of the hash table.
    struct Piece {
        Literal literal = {};
        std::uint16_t at = 0;   // where it starts in the literal
        std::uint16_t next = 0; // the next piece in its bucket, as an index into pieces_
        std::uint64_t bytes = 0;
    };

    static std::size_t hashOf(std::uint64_t bytes) { return (bytes * 0x9e3779b97f4a7c15ULL) >> (64 - kHashBits); }
    bool mayBePiece(std::uint64_t bytes) const
    {
        const std::size_t hash = hashOf(bytes);
        return ((usedHashes_[hash / 64] >> (hash % 64)) & 1U) != 0;
    }
    std::uint64_t pieceAt(std::string_view text, std::size_t at) const;
    void insertPiece(const Literal& literal, std::size_t at);
    void confirm(std::string_view text, std::size_t at, std::uint64_t bytes, std::vector<Hit>& hits) const;

    std::size_t pieceBytes_;
    std::uint64_t pieceMask_; // keeps the first pieceBytes_ of eight bytes
    std::vector<Literal> literals_;
    std::vector<Piece> pieces_ = std::vector<Piece>(1); // the first is unused, because index 0 ends a bucket
    std::array<std::uint64_t, (std::size_t{1} << kHashBits) / 64> usedHashes_ = {}; // one bit for each hash
    std::array<std::uint16_t, kBuckets> firstOfBucket_ = {};
};

} // namespace core
