#pragma once
// Predicts the next startup of each log dir in a case, with notes on what the prediction assumes or leaves out.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/diagnosis/check_case/preview_assessment.h"
#include "core/io/path.h"

namespace core {

struct LogDirPreview {
    std::string path; // within a set of log dirs
    StartPrediction prediction;
    std::vector<Text> notes = {};
    std::vector<Text> routineNotes = {}; // those of `notes` that only --verbose prints
    Text doubt = {};                     // why the node may fail although its logs load
    Text question = {};                  // the failure rests on this assumption
    bool partial = false;
    bool failsByOtherDisk = false;
    bool straysAreDeleted = false;               // all are of topics that were deleted on purpose
    std::set<std::string> removedWithTopic = {}; // partition dirs whose records go because their topic was deleted
    std::size_t index = 0;                       // in Case::logDirs()

    /// How bad the startup is, in the words of findings. Nothing if it does no harm.
    std::optional<Severity> severity() const;

    ReplicaKey replicaOf(const PartitionStart& partition) const
    {
        return {.logDir = index, .partitionDir = lastName(partition.dir)};
    }

    /// `partition.dir` may have the path of the log dir before it.
    bool isRemovedWithTopic(const PartitionStart& partition) const
    {
        return removedWithTopic.contains(lastName(partition.dir));
    }

    void note(const Text& text)
    {
        if (!text.empty()) {
            notes.push_back(text);
        }
    }

    void noteRoutine(const Text& text)
    {
        note(text);
        routineNotes.push_back(text);
    }
};

struct PreviewRequest {
    std::optional<std::string> onlyDir = {}; // a single partition dir
    bool withoutIndexes = false;             // as if all .index and .timeindex files were deleted first
    TimestampMs today = {};                  // for the retention that follows the startup
};

struct StartupPreview {
    std::vector<LogDirPreview> logDirs = {}; // the worst first
    PredictedReplicas replicas = {};         // for assessForPreview()
};

Result<StartupPreview> previewStartup(const Case& subject, const PreviewRequest& request, const RunContext& context);

} // namespace core
