#pragma once
// Rows of the record table (cli.md 2): a row for each record of a batch. Batches that cannot be read to the end and
// byte ranges that hold none get rows of their own.

#include "core/report/listings/batch_rows.h"
#include "core/report/listings/record_json.h"
#include "core/report/text/ordered_text.h"
#include "core/report/text/payload_text.h"
#include "core/report/text/row.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {

struct RecordLook {
    PayloadForm payload = PayloadForm::Hidden;
    bool showsGuesses = false; // of serde_guess.h
    /// The key and the value follow the timestamp. Headers and an uncommitted state are noted behind them.
    bool isNarrow = false;
    bool marksTombstones = false; // a null value shows as "deleted"
    std::optional<Offset> logStart = {}; // the records below it are marked
};

/// PARTITION, which has RowOrigin::dir, is shown only if it is given a width.
std::span<const Column> recordColumns(const RecordLook& look);
void fillUndecodableRow(Row& row, const RowOrigin& origin, const BatchHeader& batch, const DecodeOutcome& outcome);
void fillMissingRecordsRow(Row& row, const RowOrigin& origin, const DamagedRange& range);
/// For offsets of which the files have no bytes. `to` is exclusive, and `why` is a phrase such as "1,566 missing".
void fillMissingOffsetsRow(Row& row, const RowOrigin& origin, Offset from, Offset to, const Text& why);
/// For standard error, once, if any record was marked.
Text unverifiedRecordsWarning();
/// Widths for people, from what is known before reading.
void fitRecordRows(RowFormat& format, std::uint64_t logBytes, std::int64_t logEnd, const InternalDecoder& decoder,
                   const RecordLook& look);

/// Writes the rows of the batches of one log. Keeps its buffers from batch to batch; one for each thread.
class RecordRowWriter {
public:
    RecordRowWriter(Bytes log, RowOrigin origin, const RowFormat& format, OffsetRange range,
                    const InternalDecoder& internal, RecordLook look);

    /// The records of an intact batch that lie in the range, until `out` stops. `left` counts rows down; at 0 `out` is
    /// stopped. Returns whether one was marked as unverified, because it fails a CRC of its own.
    bool append(TextOut& out, const BatchHeader& batch, TxnOutcome transaction, std::uint64_t& left);
    /// The same for a batch that fails its CRC, and for the readable records of a corrupt range. They are marked as
    /// unverified. Returns whether there was one.
    bool appendUnverified(TextOut& out, const BatchHeader& batch, TxnOutcome transaction,
                          const UnverifiedRecords& records, std::uint64_t& left);
    bool appendUnverified(TextOut& out, const DamagedRange& range, const TxnOutcomes& outcomes,
                          const UnverifiedRecords& records, std::optional<std::int64_t> producer, std::uint64_t& left);
    /// The row of a corrupt range.
    void append(TextOut& out, const DamagedRange& range, std::uint64_t& left);
    /// One record that a search has found.
    void append(std::string& out, const BatchHeader& batch, bool crcValid, TxnOutcome transaction, const Record& record);

private:
    bool appendInnerMessages(TextOut& out, const BatchHeader& wrapper, std::uint64_t& left);
    bool appendIfInRange(TextOut& out, const UnverifiedRecord& found, TxnOutcome transaction, std::uint64_t& left);
    void appendUnreadRest(TextOut& out, const BatchHeader& batch, const DecodeOutcome& outcome, std::uint64_t& left);
    bool meetsRange(const BatchHeader& batch) const;
    bool isBelowLogStart(Offset offset) const { return look_.logStart && offset < *look_.logStart; }
    void appendRow(TextOut& out, std::uint64_t& left);
    void appendLine(std::string& out, const BatchHeader& batch, bool crcValid, TxnOutcome transaction,
                    const Record& record);

    Bytes log_;
    RowOrigin origin_;
    const RowFormat& format_;
    OffsetRange range_;
    const InternalDecoder& internal_;
    RecordLook look_;
    Row row_;
    RecordJson json_;
    BatchDecoder decoder_;
};

} // namespace core
