#pragma once
// Keeps a failing disk or a corrupt archive from being reported as a problem of the Kafka data.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/incidents/verdict.h"
#include "core/io/directory.h"
#include "core/io/read_failures.h"

namespace core {

/// Whether the finding may only result from data that could not be read.
bool restsOnUnreadData(const Finding& finding, const Directory& logDir, const ReadFailures& failures);

/// The failures that can hide a finding of the partition directory `dir`.
std::vector<ReadFailure> failuresOfPartition(const Directory& logDir, const std::string& dir,
                                             const ReadFailures& failures);

/// Why the entries of the inventory were not read. An empty folder is left out if a finding tells whose log dir it is.
std::vector<Error> unexplained(const std::vector<Unread>& inventory, std::span<const Finding> findings);

/// Lists each failure once among the gaps of `coverage`.
void addReadFailures(Coverage& coverage, const std::vector<ReadFailure>& failures);

/// A file of the partition was altered in transit or could not be opened, so nothing can be said about its offsets.
bool hasUnusableFile(const PartitionDir& partition, const ReadFailures& failures);

/// Returns the errors of the failed reads of any file of the case: data in view or not, evidence and journals.
std::vector<Error> readErrorsOf(const Case& subject, const ReadFailures& failures);

} // namespace core
