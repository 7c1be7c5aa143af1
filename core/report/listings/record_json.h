#pragma once
// A record as the JSON object of `records` and of exports. Logs have millions of them, so it bypasses Row.

#include <array>
#include <string>

#include "core/format/record.h"
#include "core/report/listings/batch_rows.h"
#include "core/report/text/ordered_text.h"
#include "core/report/text/payload_text.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/segment/batch_row.h"
#include "core/storage/segment/decode.h"

namespace core {

/// Only the records that DeleteRecords has removed get this member. They stay on disk until their segment is deleted.
inline constexpr std::string_view kBelowLogStartMember = R"(,"belowLogStart":true)";

class RecordJson {
public:
    /// `decoder` must outlive it.
    RecordJson(const RowOrigin& origin, const InternalDecoder& decoder, PayloadForm payload);

    /// The records of a batch that fails its CRC get `"crcValid":false`.
    void beginBatch(const BatchHeader& batch, TxnOutcome outcome, bool crcValid = true);
    /// A record of that batch, followed by `ending`: the closing brace, and a few more bytes that the caller needs.
    void append(std::string& out, const Record& record, std::string_view ending);
    /// All its records that lie in `range`, as lines or as further elements of an array. `left` counts them down, and
    /// stops `out` at 0.
    DecodeOutcome appendAll(TextOut& out, BatchDecoder& decoder, Bytes log, const OffsetRange& range, bool asLines,
                            std::uint64_t& left);

private:
    class Lines;

    /// A column in which neighbours mostly differ in their last three digits only.
    struct RunningNumber {
        std::uint64_t thousands = 1000;
        std::array<char, 24> digits = {'1'}; // of the thousands
        std::size_t length = 1;
    };

    /// Nothing of the current batch is decoded.
    bool isPlain() const;
    /// False if there is nothing to decode.
    bool appendDecoded(std::string& out, const Record& record) const;

    const InternalDecoder& decoder_;
    PayloadForm payload_;
    BatchHeader batch_;
    TxnOutcome outcome_ = TxnOutcome::None;
    bool crcValid_ = true;
    bool hasOffset_ = true;
    std::string start_;                    // the members that all records of the batch share
    std::size_t originBytes_;              // of start_
    std::array<char, 96> shortStart_ = {}; // start_, if it fits here: a copy of a fixed size is no call
    RunningNumber offset_;
    RunningNumber timestamp_;
    RunningNumber sequence_;
};

} // namespace core
