#pragma once
// A KRaft broker renames a partition dir to -stray if it has no topic ID, or if the metadata seems not to assign it to
// the broker. If the partition is wanted after all, it begins anew at offset 0, beside its old records.

#include "core/case/case.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

/// A directory that the broker has renamed to -stray or -delete.
struct SetAsideDir {
    std::size_t logDir = 0;
    PartitionDir files;
};

/// Returns those on any disk of this log dir's broker that have batches, and are of the same topic as `partition`.
std::vector<SetAsideDir> setAsideDirsOf(const Case& subject, std::size_t logDir, const std::string& partition);

/// A -stray directory with records of a partition of its broker, which no replica serves.
struct StrayRecords {
    std::string partition = {}; // the name that the directory had
    std::size_t logDir = 0;
    std::string dir = {};
    OffsetSpan offsets = {};
    bool hasTopicId = false;

    std::optional<std::size_t> successorLogDir = {}; // in which the broker has created the partition again
    bool successorHasTopicId = false;
    bool successorHasRecords = false;

    /// The directory takes the place of its successor. Otherwise that has more records, or other replicas follow it.
    bool isPutBack = false;
};

/// Returns at most one for each partition: the largest.
std::vector<StrayRecords> strayRecordsOf(const Case& subject, const Broker& broker);

} // namespace core
