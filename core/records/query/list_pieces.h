#pragma once
// Cuts a record list into pieces for the threads. Each partition is one, and a few partitions are also cut at their
// segments and inside large ones.

#include "core/records/query/record_list.h"

namespace core {

inline constexpr std::uint64_t kLeastPieceBytes = std::uint64_t{4} << 20;

/// The start of each piece, and then the end of the list. A position may lie inside a batch.
std::vector<ListPlace> boundsOfPieces(const RecordList& list, std::uint64_t leastPieceBytes, const RunContext& context);

/// One of those bounds as a place from which to read. Finding it can take a walk, so each thread does that itself.
ListPlace startOfPiece(const RecordList& list, const ListPlace& bound, const RunContext& context);

} // namespace core
