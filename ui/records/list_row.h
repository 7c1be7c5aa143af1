#pragma once
// One row of the record list. It keeps only the start of a key, a value and the headers.

#include <QString>

#include <vector>

#include "core/records/query/record_list.h"
#include "core/storage/damage/bit_flip.h"
#include "ui/document/selection.h"
#include "ui/document/shown_account.h"
#include "ui/records/value_summary.h"

namespace ui {

/// What a row shows of its record.
struct RowContent {
    PayloadForm form = PayloadForm::Json;
    core::MatchFinder finder = {};
    std::vector<core::RecordField> fields = {}; // that have a column
};

struct ListRow {
    using Kind = core::ListEntry::Kind;

    Kind kind = Kind::Record;
    core::ListPlace place = {};
    double share = 0; // of the list that lies before it
    core::BatchRow batch = {};
    QString partition = {};
    Selection selection = {};
    std::optional<core::Offset> lastOffset = {}; // of a row that stands for several offsets
    std::optional<MarkedText> key = {};          // nothing: null
    std::optional<MarkedText> value = {};
    std::int64_t valueBytes = -1;
    MarkedText headers = {};
    std::vector<MarkedText> fields = {}; // as RowContent::fields; empty without a record
    bool hasRecord = false;
    bool isBelowLogStart = false;
    bool hasFlip = false;      // the flipped bit that explains a CRC mismatch is in this record
    bool hasReadError = false; // the disk fails to read its bytes
    bool mismatch = false;     // the value does not fit its schema
    core::Text problem = {};
    core::Text meaning = {}; // of a record of an internal topic, or why a value is not decoded
    /// The row stands for offsets without bytes. Its place is that of the row after it.
    std::optional<AbsentRange> absent = {};
    std::int64_t mergeTime = INT64_MIN; // in a merged list, the time of its core::TimePlace

    bool isCorrupt() const
    {
        return kind == Kind::Undecodable || (kind != Kind::ConsumerStop && kind != Kind::Unreadable && !batch.crcValid);
    }
    bool isBatch() const { return kind == Kind::Record || kind == Kind::Batch || kind == Kind::Undecodable; }
};

/// For jobs: it may read schemas.
ListRow listRow(const core::RecordList& list, const core::ListEntry& entry, const RowContent& content,
                const std::optional<core::BitFlip>& flip = {});

} // namespace ui
