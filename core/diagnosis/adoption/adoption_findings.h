#pragma once
// How the checks of an adoption report. A problem usually affects many partitions alike, so each log dir gets one
// finding. It names one partition as the example, and gives the number of affected partitions in the whole cluster.

#include "core/diagnosis/adoption/adoption_commands.h"
#include "core/diagnosis/catalogue/finding_draft.h"

namespace core {

/// Returns the partitions that pass the test. Internal topics come last, because the first partition becomes the
/// example, and users know their cluster by their own topics.
AdoptedPartitions adoptedPartitionsWhere(const Adoption& adoption,
                                         const std::function<bool(const AdoptedPartition&)>& test);

/// Completes a finding with the variant and the facts of the partition that it names.
using DescribeAdopted = std::function<void(FindingDraft&, const AdoptedPartition&)>;

/// Adds a finding for each target of an `affected` partition, that is, each log dir of the new cluster that has a
/// replica of it or is to get one. The finding names the first such partition.
void addFindingPerLogDir(std::vector<FindingDraft>& findings, const char* id, Severity severity,
                         const AdoptedPartitions& affected, const DescribeAdopted& describe = {});

} // namespace core
