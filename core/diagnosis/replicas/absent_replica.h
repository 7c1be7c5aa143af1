#pragma once
// The finding about a replica that starts empty while another replica has records. Its directory is missing, or is
// that of an earlier topic with the same name. For a partition that no broker has, see absence_findings.h.

#include "core/diagnosis/replicas/compared_partition.h"

namespace core {

/// Describes a replica for which ComparedPartition::startsEmpty() holds, and for which others have batches.
FindingDraft absentReplicaFinding(const ComparedPartition& compared, std::size_t replica);

} // namespace core
