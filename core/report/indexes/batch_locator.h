#pragma once
// Finds batches by position or offset without the index, which may be wrong, and without walking the whole log: it
// looks for a valid checksum near the place, and follows the headers from there.

#include <optional>

#include "core/base/file_content.h"
#include "core/base/run_context.h"
#include "core/format/batch.h"

namespace core {

class BatchLocator {
public:
    BatchLocator(FileContent log, const RunContext& context);

    const FileContent& log() const { return log_; }
    /// Nothing past the end and in corrupt data.
    std::optional<BatchHeader> containing(std::int64_t position) const;
    /// The first batch that ends at or after the offset.
    std::optional<BatchHeader> reaching(Offset offset) const;
    std::optional<BatchHeader> after(const BatchHeader& batch) const;

private:
    /// Searches byte by byte for a batch with a valid checksum.
    std::optional<BatchHeader> firstValidFrom(std::uint64_t from) const;
    /// The batch at a position where one should start, even if corrupt. Without a header, the next valid one.
    std::optional<BatchHeader> startingAtBoundary(std::uint64_t position) const;
    bool isValid(const BatchHeader& batch) const;
    std::optional<BatchHeader> withoutSwallowedBatches(BatchHeader corrupt) const;

    FileContent log_;
    RunContext context_;
    // The positions from which the last search found no batch. They are not searched again.
    mutable std::uint64_t noBatchFrom_ = 0;
    mutable std::uint64_t noBatchTo_ = 0; // exclusive
};

} // namespace core
