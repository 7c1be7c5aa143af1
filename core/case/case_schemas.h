#pragma once
// The schemas that apply to the partitions of a case: those of its cluster's registry, and those that the user gave.

#include "core/case/case.h"
#include "core/format/values/schema_decoder.h"

namespace core {

/// Makes the decoders for the keys and values of a case. It reads nothing by itself, and need not outlive its decoders.
/// The case need not outlive it.
class CaseSchemas {
public:
    explicit CaseSchemas(const Case& of, const std::shared_ptr<const SchemaFiles>& given = {});

    /// Returns a decoder that reads the registry's topic when a record first needs it. `stop` cancels that.
    SchemaDecoder decoderFor(const PartitionDir& partition, const std::stop_token& stop = {}) const;
    /// For a background job that prepares a decoder for later use. The job reads the registry's topic now, if the first
    /// or last records need it, and `context` can cancel that; there is no other error. If only a record in between
    /// needs a schema, the topic is read when that record is decoded, which cannot be cancelled.
    Result<SchemaDecoder> loadedDecoderFor(const PartitionDir& partition, const RunContext& context) const;

private:
    std::size_t logDirOf(const PartitionDir& partition) const;

    std::vector<std::shared_ptr<const Directory>> logDirs_;
    std::vector<std::shared_ptr<const SchemaSet>> sets_; // by log dir; those of one cluster share theirs
    std::size_t firstInView_ = 0;
};

} // namespace core
