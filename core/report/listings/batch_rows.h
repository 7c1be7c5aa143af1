#pragma once
// Rows of the batch table: every header field of a batch, and the byte ranges that hold none (cli.md 2).

#include <string>

#include "core/base/text.h"
#include "core/report/text/row.h"
#include "core/storage/segment/batch_row.h"
#include "core/storage/segment/walk.h"
#include "core/storage/segment/walk_order.h"

namespace core {

/// Where a row comes from. Empty parts are left out: "dir" under a log dir, "path" with several paths.
struct RowOrigin {
    std::string path = {}; // escaped
    std::string dir = {};  // escaped
    std::int64_t segment = 0;
    std::string partitionDir = {}; // escaped; empty unless it is named TOPIC-PARTITION
};

/// Clears the row and fills the first three columns of many tables: path, dir, segment.
void fillOriginCells(Row& row, const RowOrigin& origin);

std::span<const Column> batchColumns();
/// A batch whose place is told elsewhere and whose checksum was not looked at.
void fillBatchHeaderRow(Row& row, const BatchHeader& header);
/// Without `outcome`, the row has no such column.
void fillBatchRow(Row& row, const RowOrigin& origin, const WalkedBatch& batch, std::optional<TxnOutcome> outcome = {});
void fillOutcomeCell(Row& row, TxnOutcome outcome);
void fillDamageRow(Row& row, const RowOrigin& origin, const DamagedRange& range);
/// Widths for people, from what is known before the walk.
void fitBatchRows(RowFormat& format, std::uint64_t logBytes, std::int64_t logEnd);

std::string_view damageName(DamageKind kind); // "torn-tail" ...
Text damageWords(const DamagedRange& range);  // "trailing zeros"

/// A stretch of offsets, ends included; an absent end is open.
struct OffsetRange {
    std::optional<std::int64_t> from = {};
    std::optional<std::int64_t> to = {};

    bool holds(std::int64_t offset) const { return (!from || offset >= *from) && (!to || offset <= *to); }
    /// A record without a proven offset is held if it may lie in the range, unless that is one particular offset.
    bool holds(const BatchHeader& batch, Offset record) const;
    bool meets(std::int64_t first, std::int64_t last) const
    {
        return (!from || last >= *from) && (!to || first <= *to);
    }
    /// Whether the segment can hold any of it, by the names of the files.
    bool meets(const Segment& segment) const;
    /// Whether the offsets that are missing there can be some of it.
    bool meets(const DamagedRange& range) const;
};

inline constexpr std::size_t kTimeWidth = 27; // 2023-11-14 22:13:20.000 UTC

} // namespace core
