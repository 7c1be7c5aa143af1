#pragma once
// A batch as tables show and filter it: its header, the verdict on its checksum, and what kind of control batch it is.

#include <cstdint>
#include <optional>

#include "core/format/batch.h"

namespace core {

/// How a transaction ended (txn_outcomes.h).
enum class TxnOutcome : std::uint8_t {
    None, // not in a transaction
    Committed,
    Aborted,
    Open,   // the log has no marker for it yet
    Unknown // its marker may be in data that is corrupt or missing
};

struct BatchRow {
    BatchHeader header;
    bool crcValid = true;
    std::optional<std::int16_t> control = {}; // type of the first record of a control batch (core/format/record.h)
    TxnOutcome transaction = TxnOutcome::None; // set by whoever needs it
    friend bool operator==(const BatchRow&, const BatchRow&) = default;
};

/// Reads what the header alone does not tell. `log` holds the whole batch.
BatchRow batchRow(Bytes log, const BatchHeader& header, bool crcValid);
/// The same, and verifies the checksum.
BatchRow checkedBatchRow(Bytes log, const BatchHeader& header);

} // namespace core
