// The recover verb: the predicted start, taken at its word.

#include <algorithm>

#include "core/base/escape.h"
#include "core/change/preflight.h"
#include "core/format/file_name.h"
#include "core/remedy/repair/repair_markers.h"
#include "core/remedy/repair/repair_verbs.h"
#include "core/remedy/repair/repair_work.h"
#include "core/storage/segment/nested_data.h"

namespace core {

namespace {

Text whatOf(const StartAction& action)
{
    const TextArg file = arg::name(escapeName(action.file));
    const TextArg segment = arg::offset(action.segment.value_or(Offset{}).value);
    switch (action.op) {
    case StartOp::Unlink:
    case StartOp::SnapshotUnlink:
        return {{TR("Remove %1")}, {file}};
    case StartOp::Rename:
    case StartOp::MarkStray:
        return {{TR("Rename %1 to %2")}, {file, arg::name(escapeName(action.to))}};
    case StartOp::Create:
        return {{TR("Create %1")}, {file}};
    case StartOp::Resize:
        return {{TR("Preallocate %1 to its full size")}, {file}};
    case StartOp::Truncate:
        return {{TR("Truncate %1 to %2")}, {file, arg::size(static_cast<std::int64_t>(action.toBytes.value_or(0)))}};
    case StartOp::RebuildIndexes:
        return {{TR("Rebuild the indexes of segment %1")}, {segment}};
    case StartOp::Rewrite:
        return {{TR("Rewrite %1")}, {file}};
    case StartOp::RenameToDeleted:
        return {{TR("Rename the files of segment %1 to .deleted")}, {segment}};
    case StartOp::SnapshotWrite:
        return {{TR("Write the producer snapshot %1")}, {file}};
    case StartOp::EpochDrop:
        return {{TR("Remove leader epochs")}};
    case StartOp::EpochAdd:
        return {{TR("Add leader epochs")}};
    case StartOp::EpochClamp:
        return {{TR("Move the first leader epoch to the log start offset")}};
    case StartOp::EpochWrite:
    case StartOp::EpochRewrite:
        return {{TR("Write leader-epoch-checkpoint")}};
    case StartOp::Split:
        return {{TR("Split segment %1")}, {segment}};
    case StartOp::StartEmpty:
        return {{TR("Start an empty log at offset %1")}, {arg::offset(action.offset.value_or(Offset{}).value)}};
    case StartOp::DirOffline:
    case StartOp::AbortStart:
        break;
    }
    return {};
}

/// The files that an action is about; a dir that is renamed as a whole is itself.
std::vector<std::string> pathsOf(const StartAction& action, const std::string& dir)
{
    if (action.file == dir) {
        return {dir};
    }
    if (!action.file.empty()) {
        return {dir + "/" + action.file};
    }
    std::vector<Offset> segments = action.segments;
    if (action.segment || action.offset) {
        segments.push_back(action.segment ? *action.segment : *action.offset);
    }
    std::vector<std::string> paths;
    for (const Offset segment : segments) {
        for (const char* suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
            // A cut of the log is an action of its own, which tells why.
            if (action.op != StartOp::RebuildIndexes || std::string_view(suffix) != ".log") {
                paths.push_back(dir + "/" + segmentFileName(segment, suffix));
            }
        }
    }
    return paths.empty() ? std::vector{dir} : paths;
}

/// Most segments have none, before or after.
bool isAbsentTxnIndex(const Overlay& after, const PartitionStart& partition, const std::string& path)
{
    if (!path.ends_with(".txnindex")) {
        return false;
    }
    const std::string file = path.substr(partition.dir.size() + 1);
    const auto entry = after.find(joinPath(partition.dirAfter, file));
    return entry && !entry.value() && entryNamed(after.entriesBefore(partition.dirAfter), file) == nullptr;
}

/// Recovery removes batches, or rebuilds a transaction index to something else.
bool mayLoseMarkers(const Overlay& after, const PartitionStart& partition)
{
    const auto differs = [&](const DirEntry& entry) {
        if (!entry.name.ends_with(".txnindex")) {
            return false;
        }
        const Result<FileContent> before = after.base().open(joinPath(partition.dir, entry.name));
        const Result<FileContent> now = after.open(joinPath(partition.dir, entry.name));
        return before && (!now || !haveSameBytes(before.value(), now.value()));
    };
    return partition.dirAfter == partition.dir &&
           (!partition.lost.empty() || std::ranges::any_of(after.entriesBefore(partition.dir), differs));
}

// The next start has nothing to check: the marker is used up, and what changed was read whole.
Result<RepairOutcome> outcomeOf(StartPrediction prediction, const RunContext& context)
{
    RepairOutcome outcome;
    outcome.after = prediction.after;
    for (const StartAction& action : prediction.rootActions) {
        outcome.notes.push_back({action.file, {}, whatOf(action), action.reason});
    }
    Result<std::shared_ptr<const RootState>> root = std::shared_ptr<const RootState>(); // read on first use
    for (PartitionStart& partition : prediction.partitions) {
        std::set<std::string> noted; // only the first note on a file counts
        for (const StartAction& action : std::exchange(partition.actions, {})) {
            const Text what = whatOf(action);
            for (const std::string& path : pathsOf(action, partition.dir)) {
                if (noted.insert(path).second && !isAbsentTxnIndex(*outcome.after, partition, path)) {
                    outcome.notes.push_back({path, action.segment, what, action.reason});
                }
            }
        }
        for (const LostRange& lost : partition.lost) {
            outcome.lost.emplace_back(lost).dir = partition.dir;
        }
        if (mayLoseMarkers(*outcome.after, partition)) {
            root = root && root.value() == nullptr ? readRoot(*outcome.after) : root;
            const auto files = root ? glancePartition(outcome.after, partition.dir, root.value()) : root.error();
            ASSIGN_OR_RETURN(const auto changed,
                             files ? transactionsCutOff(*outcome.after, files.value(), partition.lost, context)
                                   : files.error());
            outcome.transactions.insert(outcome.transactions.end(), changed.begin(), changed.end());
        }
    }
    return outcome;
}

/// A broker would write segments into a log dir called kafka-logs-1 and rename it to -stray. A repair must not.
Status checkNestedData(const Directory& logDir, const StartPrediction& prediction)
{
    for (const PartitionStart& partition : prediction.partitions) {
        if (partition.dirAfter != partition.dir || isLogDirContainer(logDir, partition.dir)) {
            RETURN_IF_ERROR(requireNoNestedData(logDir, partition.dir));
        }
    }
    return Done{};
}

/// A clean start uses the marker up, so the one after it is unclean and may do more.
void tellOfTheNextStart(RepairOutcome& outcome, const RecoverRequest& request, const RunContext& context)
{
    StartOptions unclean = request.options;
    unclean.kind = StartOptions::Kind::Unclean;
    unclean.keepsFiles = false;
    const Result<StartPrediction> next = predictStart(outcome.after, unclean, context);
    if (!next || next.value().outcome != StartPrediction::Outcome::Started) {
        return;
    }
    for (const PartitionStart& partition : next.value().partitions) {
        for (const LostRange& lost : partition.lost) {
            outcome.omissions.push_back(
                {{},
                 {},
                 {{TR("This startup follows a clean shutdown and skips log recovery for %1. It deletes the clean "
                      "shutdown file, so the subsequent startup recovers the log and truncates it at offset %2.")},
                  {arg::name(escapeName(partition.dir)), lost.from}}});
        }
    }
}

} // namespace

Result<RepairOutcome> recoverLogDir(const std::shared_ptr<const Directory>& logDir, const RecoverRequest& request,
                                    const RunContext& context)
{
    Result<StartPrediction> first = predictStart(logDir, request.options, context);
    RETURN_IF_ERROR(first);
    RETURN_IF_ERROR(checkNestedData(*logDir, first.value()));
    if (first.value().outcome == StartPrediction::Outcome::Started) {
        const bool clean = first.value().clean;
        Result<RepairOutcome> outcome = outcomeOf(std::move(first).value(), context);
        if (clean && outcome) {
            tellOfTheNextStart(outcome.value(), request, context);
        }
        return outcome;
    }
    const Text why = first.value().failure->reason;
    const bool offline = first.value().outcome == StartPrediction::Outcome::DirOffline;
    if (first.value().clean) {
        StartOptions unclean = request.options;
        unclean.kind = StartOptions::Kind::Unclean;
        first = StartPrediction();
        ASSIGN_OR_RETURN(StartPrediction second, predictStart(logDir, unclean, context));
        RETURN_IF_ERROR(checkNestedData(*logDir, second));
        if (second.outcome == StartPrediction::Outcome::Started) {
            Result<RepairOutcome> outcome = outcomeOf(std::move(second), context);
            if (!outcome) {
                return outcome;
            }
            outcome.value().omissions.push_back(
                {{},
                 {},
                 {{TR("Startup after a clean shutdown would fail: %1 Startup with log recovery succeeds.")}, {why}}});
            return outcome;
        }
    }
    return refusalOf({offline ? Sentence{TR("Startup would take the log directory offline: %1")}
                              : Sentence{TR("Startup would fail: %1")},
                      {why}});
}

} // namespace core
