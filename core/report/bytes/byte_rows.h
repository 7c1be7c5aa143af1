#pragma once
// A log as rows of bytes beside their decoded fields. A block is a batch header, a record or a piece of damage; it has
// one row while it is folded, and several when it is open. Blocks have no numbers and are read around any place, so
// neither the time nor the memory depends on the size of the log.

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "core/diagnosis/catalogue/marks.h"
#include "core/records/query/record_list.h"
#include "core/report/bytes/fault_summary.h"
#include "core/storage/damage/copied_sectors.h"

namespace core {

/// Ordered as the rows are.
struct BytePlace {
    Offset segment = {};
    std::uint64_t pos = 0;                   // in the file; with `inner`, that of the batch
    std::optional<std::uint64_t> inner = {}; // in the decompressed records of that batch

    friend auto operator<=>(const BytePlace& a, const BytePlace& b)
    {
        return std::tie(a.segment, a.pos, a.inner) <=> std::tie(b.segment, b.pos, b.inner);
    }
    friend bool operator==(const BytePlace&, const BytePlace&) = default;
};

enum class BlockKind : std::uint8_t {
    Segment,    // the heading of the next file
    Notice,     // in place of a file that cannot be read
    Batch,      // a batch header
    Compressed, // the stored bytes of compressed records
    Record,
    Run, // records next to a fault, folded into one row
    Overwritten,
    Unreadable, // the disk fails to read these bytes, so its row has none
    Invalid
};

/// A heading has the place of the block that follows it, so the place alone does not tell them apart.
struct BlockId {
    BytePlace place = {};
    BlockKind kind = BlockKind::Record;

    friend auto operator<=>(const BlockId& a, const BlockId& b)
    {
        return std::tie(a.place, a.kind) <=> std::tie(b.place, b.kind);
    }
    friend bool operator==(const BlockId&, const BlockId&) = default;
};

/// What vouches for the bytes of a block. The records of a valid batch have no state of their own. A record is
/// Doubtful if the damage may lie in it, so that it is neither blamed nor exported. Misplaced bytes are a copy of
/// others.
enum class BlockState : std::uint8_t { None, CrcValid, Corrupt, Unverified, Incomplete, Doubtful, Misplaced };

struct ByteField {
    Field field = {};         // a leaf
    bool isDecoded = false;   // the label is a path in the key or value, and the value is text to be shown as it is
    bool isInSummary = false; // the folded row shows it
    bool startsRow = false;
    Text summary = {};   // in place of the value
    bool isLong = false; // all its rows are text, and some can be folded
    bool isJson = false; // of a long field
};

enum class RowKind : std::uint8_t {
    Fields,
    Text,  // of a single field, whose bytes are spelled beside it
    Fold,  // stands for rows of a long field
    Unread // stands for rows of an open fold that are far from ByteRowsRequest::focus
};

/// The bytes from `pos` on belong to this member of a JSON text.
struct JsonMember {
    std::uint64_t pos = 0;
    std::string path = {}; // "lines[3229].amount"
};

struct ByteRow {
    std::uint64_t pos = 0;
    std::vector<std::byte> bytes = {};
    std::uint64_t hidden = 0;             // so many bytes follow that are not shown
    std::vector<std::byte> tail = {};     // after the hidden ones
    std::vector<std::size_t> fields = {}; // the numbers of those that are decoded beside this row
    RowKind kind = RowKind::Fields;
    std::vector<JsonMember> members = {}; // in a row of a long JSON text

    bool shows(std::uint64_t position) const { return position >= pos && position - pos < bytes.size(); }
    /// Empty outside the members of JSON.
    std::string pathAt(std::uint64_t position) const;
};

/// The only bit of a batch whose change makes its CRC match.
struct FlippedBit {
    std::uint64_t pos = 0; // in the file
    int bit = 0;           // 0: the least significant
    std::byte stored = {};
    bool isInCrc = false;
    std::uint32_t storedCrc = 0;
    std::uint32_t computedCrc = 0;
    /// The number or word that has the byte. Both are empty in binary data.
    std::string reading = {};
    std::string rightReading = {};

    std::byte right() const { return stored ^ (std::byte{1} << bit); }
};

/// What a block knows about its batch, whose header can be thousands of rows away.
struct BatchOfBlock {
    Text title = {}; // empty if it is unknown
    BlockState state = BlockState::None;
    bool failsCrc = false;
    bool isOtherwiseIntact = false; // a CRC vouches for all bytes of the block but the wrong ones
};

struct ByteBlock {
    BlockId id = {};
    std::uint64_t unit = 0; // position of the batch or corrupt range that it is a part of
    std::uint64_t pos = 0;  // in the file, or in the decompressed records
    std::uint64_t length = 0;
    BlockState state = BlockState::None;
    std::shared_ptr<const FaultSummary> fault = {}; // that its unit has
    bool canOpen = false;
    bool isOpen = false;
    bool isMatch = false; // a record that the filter matches

    std::optional<Offset> offset = {};
    std::optional<std::int64_t> record = {}; // its number in an intact batch
    std::optional<TimestampMs> time = {};    // of a record, if it is known

    Text title = {};    // "Record 14,235"
    Text headline = {}; // what is wrong
    Text loss = {};     // which records that costs
    Text note = {};     // follows the fields

    std::vector<ByteField> fields = {}; // in order, without gaps
    std::vector<ByteSpan> wrong = {};   // the very bytes that are known to be wrong
    std::vector<ByteRow> rows = {};     // at least one
    BatchOfBlock batch = {};
    std::optional<FlippedBit> flip = {}; // if it lies in this block
    std::optional<WrongBytes> overwritten = {};

    bool isInFault() const { return fault != nullptr; }
    bool isForeignText() const { return overwritten && overwritten->kind == WrongBytes::Kind::Text; }
    bool isDecompressed() const { return id.place.inner.has_value(); }
    /// Of a position that counts as `pos` does.
    BytePlace placeOf(std::uint64_t position) const;
    bool holds(const BytePlace& place) const;
    /// The number of the field with this byte.
    std::optional<std::size_t> fieldAt(std::uint64_t position) const;

    Text lengthText() const; // "1,779 bytes"
};

/// How much of a fault is shown unless the user opens more. Each takes fewer rows than the one before.
enum class FaultDetail : std::uint8_t {
    Fields, // of corrupt headers and records
    Blocks, // one row for each of those, and for the first readable record of a run
    Runs,   // one row for a whole run
    Edges   // one row for all that lies between the first part, the first overwritten one and the end
};

/// What the user has opened and folded. Otherwise faults are open, and everything else is folded.
struct ByteFolding {
    std::map<BlockId, bool> isOpen = {};
    std::set<BytePlace> openUnits = {};  // batches and corrupt ranges with all their blocks open
    std::set<BytePlace> openFolds = {};  // in long fields, each by any of its bytes
    std::set<BytePlace> shownBytes = {}; // that the user went to, so that no fold hides them
    FaultDetail faults = FaultDetail::Fields;
};

struct ByteRowShape {
    std::size_t bytes = 24; // at least 8
    std::size_t fields = 5;
    friend bool operator==(const ByteRowShape&, const ByteRowShape&) = default;
};

struct ByteRowsRequest {
    BytePlace anchor = {};
    std::size_t rowsBefore = 0; // at least so many, unless the log ends first
    std::size_t rowsAfter = 0;
    ByteRowShape shape = {};
    ByteFolding folding = {};
    BatchFilter filter = {};                     // marks its records
    bool showsAllBatches = false;                // also those without a match
    std::uint64_t maxBytes = UINT64_MAX;         // searched for matches in each direction
    std::multimap<Offset, Mark> marks = {};      // of the findings, by segment
    std::optional<BytePlace> consumersStop = {}; // at this corrupt batch
    BytePlace focus = {};                        // an open fold has rows only around it
    CopiesBySegment copies = {};

    bool hidesBatches() const { return !filter.empty() && !showsAllBatches; }
    std::span<const WrongBytes> copiesIn(Offset segment) const;
};

struct ByteRows {
    std::vector<ByteBlock> blocks = {};
    bool hasStart = false; // no block comes before these
    bool hasEnd = false;
};

/// Thread-safe. It remembers what it has found in large corrupt ranges, so use one reader for one state of the files.
class ByteRowReader {
public:
    /// `list` has one partition.
    explicit ByteRowReader(std::shared_ptr<const RecordList> list);

    const std::shared_ptr<const RecordList>& list() const { return list_; }
    Result<ByteRows> read(const ByteRowsRequest& request, const RunContext& context) const;

private:
    std::shared_ptr<const RecordList> list_;
    std::shared_ptr<CorruptPartsCache> cache_;
};

} // namespace core
