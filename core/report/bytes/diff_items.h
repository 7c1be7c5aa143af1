#pragma once
// The items of one pair of a difference.

#include "core/report/bytes/diff_rows.h"

namespace core {

/// What all items of this pair have in common.
DiffItem blankDiffItem(const DiffPair& pair, std::uint64_t part, DiffItemKind kind);
bool isDiffItemOpen(const DiffFolding& folding, const DiffItemId& id, bool byDefault);

/// In order: about as many as the request asks for on each side of its anchor, or all that the pair has there.
std::vector<DiffItem> itemsOfPair(const DiffInput& input, const DiffPair& pair, const InternalDecoder& decoder,
                                  const DiffRowsRequest& request, const RunContext& context);

} // namespace core
