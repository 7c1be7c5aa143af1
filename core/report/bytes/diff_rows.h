#pragma once
// A difference as the rows of Bytes in two columns. Like those, its items are read around any place.

#include "core/records/compare/difference.h"
#include "core/report/bytes/byte_rows.h"

namespace core {

inline constexpr ByteRowShape kDiffRowShape{.bytes = 12, .fields = 3};

/// Items at the same place are shown in this order.
enum class DiffItemKind : std::uint8_t {
    Fold,    // equal batches, records or entries
    Range,   // those that only one side has
    Heading, // names the record and the field that differ below it
    Blocks   // a batch header, a record or an entry
};

struct DiffItemId {
    std::uint64_t pair = 0;
    std::uint64_t part = 0; // of the batch, from 1; 0 stands for the stretch that begins with this pair
    DiffItemKind kind = DiffItemKind::Fold;

    friend auto operator<=>(const DiffItemId& a, const DiffItemId& b)
    {
        return std::tie(a.pair, a.part, a.kind) <=> std::tie(b.pair, b.part, b.kind);
    }
    friend bool operator==(const DiffItemId&, const DiffItemId&) = default;
};

/// Only `blocks` hold the contents of records. No text does.
struct DiffItem {
    DiffItemId id = {};
    PairState state = PairState::Equal;
    std::uint64_t differencesBefore = 0;
    std::optional<std::size_t> provenSide = {};
    std::optional<Offset> offset = {};
    std::array<std::optional<std::size_t>, 2> files = {}; // in DiffSide::files; nothing for a side without the item
    bool isInBatch = false;
    bool canOpen = false;
    bool isOpen = false;

    Text title = {};    // "Batch 3,000", "150 equal batches"
    Text subtitle = {}; // "20 records"; of a Range, "CRCs valid"
    Text headline = {}; // "Record 3,010, value: one bit differs in byte 3.", "Only on broker 2"
    Text note = {};     // "offsets 0 to 2,999 · 1.5 MiB"
    Text absence = {};  // on the empty side of a Range: "2,020 records missing"

    /// Rows with the same number belong side by side. ByteBlock::wrong has the shown bytes that differ.
    std::array<std::optional<ByteBlock>, 2> blocks = {};
    std::array<Text, 2> crcNotes = {}; // "computed FE018F12"

    std::size_t rows() const;
};

/// What the user has opened and folded. Otherwise only what differs is open.
struct DiffFolding {
    std::map<DiffItemId, bool> isOpen = {};
    std::map<DiffItemId, std::size_t> moreRows = {}; // of long fields; a batch header then shows all its fields
};

struct DiffRowsRequest {
    DiffItemId anchor = {};
    std::size_t itemsBefore = 0;
    std::size_t itemsAfter = 0; // from the anchor on
    DiffFolding folding = {};
};

struct DiffRows {
    std::vector<DiffItem> items = {};
    bool hasStart = true; // no item comes before these
    bool hasEnd = true;
};

/// The only error is Cancelled.
Result<DiffRows> readDiffRows(const Difference& difference, const InternalDecoder& decoder,
                              const DiffRowsRequest& request, const RunContext& context);

} // namespace core
