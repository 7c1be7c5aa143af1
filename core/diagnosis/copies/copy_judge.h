#pragma once
// Decides which findings only result from copying a running broker. The table is in catalogue/copy_rows.h, and what
// the broker changed during the copy in core/diagnosis/offsets/copy_window.h and copy_order.h. No check knows about
// copies.
//
// Each function sets Assumptions::crash. The assessment then drops those findings if the copy is certain, and
// otherwise makes one question of them (source_question.h).

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Whether a copy can explain anything about the broker's files.
bool mayBeLiveCopy(const Broker& broker);

/// For the findings about the root files of a broker that mayBeLiveCopy().
void judgeRootFindings(std::span<Finding> findings, const Case& subject);

/// For all findings about one partition. Returns whether one of them shows that the broker has crashed.
bool judgePartitionFindings(std::span<Finding> findings, const PartitionChecked& checked, const Case& subject);
/// For a known live copy, after judgePartitionFindings(): no offset that the copy explains counts as damage.
void explainAccountByCopy(Account& account, std::span<const Finding> findings, const PartitionDir& partition,
                          const Broker& broker);

/// For a finding from the comparison of replicas. `surveys` are the partitions whose replicas differ.
void judgeReplicaFinding(Finding& finding, std::span<const SurveyedPartition> surveys, const Case& subject);

/// For a comparison without the files: whether this is a kind of finding about offsets that a live copy can lack.
bool mayResultFromCopy(const Finding& ofReplica);

/// The one note about a broker that is known to be copied while running.
Finding liveCopyNote();

} // namespace core
