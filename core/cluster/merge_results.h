#pragma once
// Merges the results of `check --jsonl` on many hosts into one report, for `report --from`. This is the entry to the
// folder; merge_results.cpp lists the stages and their files.

#include <functional>

#include "core/cluster/cluster_report.h"
#include "core/remedy/steps/procedure/wording.h"

namespace core {

/// Returns the text of a result file. It may be called on several threads at once.
using ResultOpener = std::function<Result<FileContent>(const std::string& file)>;

/// Each file gives its host its name. A file that cannot be read is a host that was not checked, so the only error is
/// Cancelled.
Result<ClusterReport> mergeResults(const std::vector<std::string>& files, const ResultOpener& open,
                                   const RunContext& context, Addressee addressee = Addressee::User);

} // namespace core
