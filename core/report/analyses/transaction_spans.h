#pragma once
// The offset ranges of a partition's transactions, reduced to what a timeline can draw.

#include <vector>

#include "core/base/run_context.h"
#include "core/base/text.h"
#include "core/storage/segment/partition.h"

namespace core {

struct TransactionSpan {
    enum class State : std::uint8_t { Committed, Aborted, Open };
    Offset first = {};
    Offset last = {}; // its marker; of an open one the last offset of the log
    State state = State::Committed;
    std::int64_t producerId = -1;
    std::uint64_t count = 1; // in a long log, neighbours in the same state are merged
};

/// By first offset. A large log is read only if its indexes, first batches or newest snapshot show a transaction.
Result<std::vector<TransactionSpan>> transactionSpans(const PartitionDir& partition, const RunContext& context);
Text spanText(const TransactionSpan& span);

} // namespace core
