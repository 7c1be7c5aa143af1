#pragma once
// A host that is set up anew often keeps its server.log. The runs that had another cluster ID and other log
// directories are then history, and say nothing about this cluster's data. Either change alone is no such sign: a new
// ID on the same directories is a lost volume, and new directories in the same cluster leave records behind.

#include "core/case/server_log/story_draft.h"

namespace core {

/// Records the cluster and the directories of a run that has just become ready.
void noteServedCluster(const LogMoment& ready, LogDigest& digest);

/// Sets `ofOtherCluster` of the runs.
void markRunsOfOtherClusters(StoryDraft& draft);

/// Makes notes of the losses in such runs, and adds one that says where that cluster had its files.
void explainOtherCluster(StoryDraft& draft);

/// Removes what such runs have logged about partitions and topics, since this cluster can use the same names.
void forgetTopicsOfOtherClusters(std::vector<LogDigest>& logs, const std::vector<LogStory>& stories);

} // namespace core
