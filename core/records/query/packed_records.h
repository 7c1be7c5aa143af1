#pragma once
// The listed records of one batch, held in memory until their turn comes. A compressed batch can only be read from its
// start, whereas these are packed in small pieces, of which each is unpacked by itself.

#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "core/records/query/record_list.h"

namespace core {

class PackedRecords {
public:
    /// The entry has no `log`. `time` is the one that was added with it.
    using Sink = std::function<void(const ListEntry&, std::int64_t time)>;

    /// For the records that follow `before` in its batch.
    PackedRecords(ListEntry before, std::size_t pieceBytes);

    /// Whether add() can take this entry.
    bool fits(const ListEntry& entry) const
    {
        return entry.kind == ListEntry::Kind::Record && !entry.failsOwnCrc && entry.place.isInBatchOf(entry_.place);
    }
    void add(const ListEntry& entry, std::int64_t time);
    /// To be called after the last add().
    void close();

    std::size_t bytes() const { return packedBytes_; }
    bool empty() const { return pieces_.empty(); }
    /// Hands out the records of the first piece, and drops it.
    void takePiece(const Sink& sink);

private:
    /// The numbers of the last record, from which those of the next one differ little.
    struct Numbers {
        std::uint64_t offset = 0;
        std::uint64_t timestamp = 0;
        std::uint32_t index = 0;
        std::uint32_t sequence = 0;
        std::uint32_t end = 0; // in the stream of records
    };
    struct Piece {
        std::string packed;
        std::size_t bytes = 0; // when unpacked
    };

    void packPiece();

    ListEntry entry_; // what all the records share
    std::size_t pieceBytes_;
    std::vector<char> openPiece_;
    std::size_t openBytes_ = 0;
    std::deque<Piece> pieces_;
    std::size_t packedBytes_ = 0;
    Numbers added_;
    Numbers taken_;
};

} // namespace core
