#pragma once
// The outcome of the transaction that a batch belongs to. The next marker of its producer decides; transaction indexes
// and snapshots are not consulted, since they may be corrupt.

#include <memory>
#include <string_view>

#include "core/base/text.h"
#include "core/storage/segment/batch_row.h"
#include "core/storage/segment/partition.h"

namespace core {

/// For JSON and filters. Empty for None.
std::string_view outcomeName(TxnOutcome outcome);
Text outcomeText(TxnOutcome outcome);

/// Reads forward from a batch to its marker and remembers the transactions that it passes, up to a fixed number.
/// Asking for all batches in log order therefore reads the log about once.
class TxnOutcomes {
public:
    static constexpr std::size_t kMostRemembered = 65'536;

    /// Reads nothing yet. Markers may be in later segments, so `partition` must have them all.
    explicit TxnOutcomes(PartitionDir partition, std::size_t mostRemembered = kMostRemembered);
    ~TxnOutcomes();
    TxnOutcomes(const TxnOutcomes&) = delete;
    TxnOutcomes& operator=(const TxnOutcomes&) = delete;

    /// Thread-safe. A marker has its own outcome. Unknown if stopped.
    TxnOutcome of(Offset segment, const BatchHeader& batch, const RunContext& context) const
    {
        return batch.isTransactional() ? find(segment, batch, context) : TxnOutcome::None;
    }
    /// Of a transaction that began before the first segment.
    TxnOutcome ofEarlier(std::int64_t producerId, const RunContext& context) const;

private:
    class Scan;
    TxnOutcome find(Offset segment, const BatchHeader& batch, const RunContext& context) const;

    std::unique_ptr<Scan> scan_;
};

} // namespace core
