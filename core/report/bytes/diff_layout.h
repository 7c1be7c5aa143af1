#pragma once
// Lays out two blocks side by side: a field stands in the same row on both sides, and the bytes that differ are marked.

#include "core/report/bytes/diff_rows.h"

namespace core {

using BlockPair = std::array<std::optional<ByteBlock>, 2>;
/// What the positions of each block count in.
using BlockOrigins = std::array<Bytes, 2>;

/// Gives a corrupt block the fields of its intact copy, because its own lengths cannot be believed.
void borrowFields(BlockPair& blocks, const BlockOrigins& origins, std::size_t intact);

struct FieldDifference {
    std::size_t fields = 0;                      // that differ; the rest is about the first of them
    std::string_view name = {};                  // Kafka's, never a path inside a key or value
    std::optional<std::uint64_t> firstByte = {}; // from 0; unknown in a field inside a key or value
    std::uint64_t bytes = 0;
    std::uint64_t bits = 0;
    bool hasOtherLength = false;
};

struct PairLayout {
    enum class Fields : std::uint8_t { All, OffsetAndCrc, OffsetAlone }; // and in any case those that differ
    Fields fields = Fields::All;
    std::size_t moreRows = 0;
    bool compares = true;
};

/// Replaces `rows` and `wrong` of the blocks. A long field is divided, so that each of its rows has its own text.
FieldDifference layOutSideBySide(BlockPair& blocks, const BlockOrigins& origins, const PairLayout& layout);

} // namespace core
