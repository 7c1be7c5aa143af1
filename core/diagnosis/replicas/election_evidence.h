#pragma once
// What a case shows about elections beyond a partition's entry in the metadata: the settings of all nodes, whether the
// quorum runs, and later output of kafka-topics.sh --describe.

#include "core/base/tri.h"
#include "core/case/case.h"
#include "core/diagnosis/replica_states/replica_model.h"
#include "core/diagnosis/replicas/node_evidence.h"

namespace core {

NodeEvidence evidenceOfNode(const Case& subject, std::optional<std::int32_t> node);

/// Whether the settings or the server log of any node enable unclean elections, even if its log dirs are not here. The
/// active controller goes by its own value, and no file tells which node that will be.
bool anyNodeElectsUncleanly(const Case& subject);

/// Compares the times of the files. Unknown if they are close, since the clocks of two hosts differ a little.
Tri isDescribedAfterStopOf(const Case& subject, const Broker& broker);

/// Completes the assignment of the partition `dir`. It comes from `cluster`, or from --describe if that is null.
Assignment withElectionEvidence(Assignment assignment, const Case& subject, const ClusterState* cluster,
                                const std::string& dir);

} // namespace core
