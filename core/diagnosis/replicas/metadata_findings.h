#pragma once
// What follows when the cluster metadata is corrupt, or only partly understood.

#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/diagnosis/replicas/listed_cluster.h"

namespace core {

/// Reports the topics that the cluster forgets at its next start, because no voter has a batch of the metadata log
/// intact. `metadataLog` is the comparison of its copies. It is null unless they differ or lack offsets.
void reportLostTopics(const Case& openedCase, const ListedCluster& cluster, const SurveyedPartition* metadataLog,
                      const RunContext& context, const RootSink& sink);

/// Asks the user to confirm the finding, which makes it inferred, if it rests on metadata of which Seglens had to skip
/// records.
void notePartialMetadata(Finding& finding, const Case& openedCase);

} // namespace core
