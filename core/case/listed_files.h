#pragma once
// Which of the file lists in a case describes which of its log dirs.

#include "core/case/case.h"
#include "core/case/sent_files/file_list.h"

namespace core {

/// Returns what the broker had in this partition dir. Returns null if no list shows it, if it is unclear whose list it
/// is, or if the list is outdated: the broker is running here, Seglens has changed the partition, or the directory is
/// the listed original, so that a file that it lacks is gone.
const PartitionOnBroker* listedPartition(const Case& subject, std::size_t logDir, const std::string& dir);

/// Adds the list of an archive that was extracted, when only a log dir or a partition of it is opened.
void addFileListAbove(CaseEvidence& evidence, const Directory& logDir, const RunContext& context);

} // namespace core
