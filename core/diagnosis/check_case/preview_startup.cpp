// Each log dir is predicted by itself. Its notes then say which partitions are cut, removed or left out, which files
// were not sent, and what happens in the first minutes. At last, a disk that stops its broker overrules the others.

#include "core/diagnosis/check_case/preview_startup.h"

#include <algorithm>
#include <iterator>
#include <span>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/broker/startup/start_identity.h"
#include "core/broker/startup/start_node.h"
#include "core/broker/startup/what_if.h"
#include "core/case/log_dir_use.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/check_log_dir/startup_reading.h"
#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/headlines/mark_assumptions.h"
#include "core/diagnosis/incidents/first_minutes.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/storage/input/frozen_dir.h"

namespace core {

namespace {

bool becomesStray(const PartitionStart& partition)
{
    return std::ranges::count(partition.actions, StartOp::MarkStray, &StartAction::op) > 0;
}

bool losesRecords(const PartitionStart& partition)
{
    return std::ranges::any_of(partition.lost, [](const LostRange& lost) { return lost.to > lost.from; });
}

/// Whether the startup renames the whole directory, as it does to remove a partition.
bool isRenamed(const PartitionStart& partition)
{
    return std::ranges::any_of(partition.actions, [&partition](const StartAction& action) {
        return action.op == StartOp::Rename && action.file == lastName(partition.dir);
    });
}

/// Names the affected partitions, whose details can be hundreds of lines further down. Empty if there are none.
Text sentenceNaming(const LogDirPreview& preview, const char* pattern,
                    const std::function<bool(const PartitionStart&)>& affected)
{
    constexpr std::size_t kNamed = 5;
    std::string names;
    std::size_t count = 0;
    for (const PartitionStart& partition : preview.prediction.partitions) {
        if (affected(partition) && ++count <= kNamed) {
            names += (count > 1 ? ", " : "") + escapeName(partition.dir);
        }
    }
    if (count == 0) {
        return {};
    }
    const Text list =
        sentence(count > kNamed ? TR("%1 and %2 more") : "%1",
                 {arg::name(names), arg::count(static_cast<std::int64_t>(count - std::min(count, kNamed)))});
    return sentence(pattern, {list});
}

/// Without its segments, a partition would be predicted as empty.
void leaveOutPartial(LogDirPreview& preview, const std::function<bool(const PartitionStart&)>& isPartial)
{
    if (const std::size_t count = std::erase_if(preview.prediction.partitions, isPartial); count > 0) {
        preview.partial = true;
        preview.notes.push_back({{TR_N("%n partitions are left out, because segments were not sent."),
                                  "%n partition is left out, because segments were not sent."},
                                 {},
                                 static_cast<std::int64_t>(count)});
    }
}

void noteVersions(LogDirPreview& preview, const std::shared_ptr<const Directory>& logDir, const StartOptions& options)
{
    const auto root = readRoot(*logDir);
    if (!preview.prediction.failure && options.cluster == nullptr && root &&
        usesKraftBy(*root.value(), preview.prediction.release) == Tri::Yes) {
        preview.notes.push_back(
            sentence(TR("The metadata log was not read: this assumes that the KRaft metadata is intact.")));
    }
    preview.noteRoutine(options.onlyDir ? Text{} : downgradeNote(options.cluster.get()));
    preview.doubt = preview.prediction.failure ? Text{} : unknownInMetadata(options.cluster.get());
    preview.note(preview.doubt);
}

class StartupPreviewer {
public:
    StartupPreviewer(const Case& subject, const PreviewRequest& request, const RunContext& context)
        : case_(subject)
        , request_(request)
        , context_(context)
    {
    }

    Result<StartupPreview> run()
    {
        const bool isCluster = std::ranges::count_if(case_.brokers(), &Broker::inView) > 1;
        for (const Broker& broker : case_.brokers()) {
            // No broker starts on a log dir that its settings no longer name, unless the user asks about it alone.
            if (isCluster && isUnusedLogDir(case_, broker)) {
                continue;
            }
            RETURN_IF_ERROR(predictBroker(broker));
        }

        std::ranges::stable_sort(result_.logDirs, {},
                                 [](const LogDirPreview& each) { return each.severity().value_or(Severity::Info); });
        result_.replicas.isAsOnDisk = !request_.withoutIndexes;
        return std::move(result_);
    }

private:
    Status predictBroker(const Broker& broker)
    {
        const std::size_t before = result_.logDirs.size();
        for (const std::size_t index : broker.logDirs) {
            if (case_.logDirs()[index].views.empty()) {
                continue;
            }
            RETURN_IF_ERROR(predictLogDir(index));
        }

        // A fatal error on one disk stops the whole broker.
        const std::span<LogDirPreview> disks = std::span(result_.logDirs).subspan(before);
        const auto aborts = [](const LogDirPreview& disk) { return disk.severity() == Severity::Fatal; };
        const auto fatal = std::ranges::find_if(disks, aborts);
        for (LogDirPreview& disk : disks) {
            if (fatal != disks.end() && !aborts(disk)) {
                disk.failsByOtherDisk = true;
                disk.prediction.outcome = fatal->prediction.outcome;
                disk.prediction.failure = fatal->prediction.failure;
                disk.notes = {sentence(
                    TR("The cause is in %1. The actions listed here apply if this log directory is loaded first."),
                    {arg::path(fatal->path)})};
            }
        }
        return Done{};
    }

    Status predictLogDir(std::size_t index)
    {
        StartOptions options = case_.startOptions(index);
        options.checksNode = options.checksFormats = true;
        options.keepsFiles = false;
        if (request_.onlyDir) {
            options.onlyDir = request_.onlyDir;
        }

        Result<std::shared_ptr<const Directory>> logDir = frozenIfRunning(case_.logDirs()[index].directory);
        if (logDir && request_.withoutIndexes) {
            logDir = withoutIndexFiles(logDir.value(), options.onlyDir);
        }
        ASSIGN_OR_RETURN(StartPrediction prediction,
                         logDir ? predictStart(logDir.value(), options, context_) : logDir.error());

        LogDirPreview preview{case_.logDirs()[index].path, std::move(prediction)};
        preview.index = index;
        leaveOutPartial(preview, [&](const PartitionStart& each) { return lacksSegments(case_, index, each.dir); });
        noteFilesNotSent(preview, index);
        askWhetherDisksBelongTogether(preview, options);

        for (const PartitionStart& partition : preview.prediction.partitions) {
            if (loadsUnharmed(partition)) {
                result_.replicas.unharmed.insert(preview.replicaOf(partition));
            }
            const bool isWanted = !losesRecords(partition) || !isOfDeletedTopic(index, partition.dir);
            if (isWanted) {
                result_.replicas.add(*logDir.value(), partition, context_);
            } else if (isRenamed(partition) || becomesStray(partition)) {
                preview.removedWithTopic.insert(partition.dir);
            }
        }

        preview.noteRoutine(
            sentenceNaming(preview, TR("Startup truncates the logs of %1."), [&preview](const auto& each) {
                return losesRecords(each) && !preview.isRemovedWithTopic(each);
            }));
        preview.note(sentenceNaming(
            preview, TR("Startup removes the directories of deleted topics: %1."),
            [&preview](const auto& each) { return preview.isRemovedWithTopic(each) && !becomesStray(each); }));
        preview.straysAreDeleted = std::ranges::all_of(preview.prediction.partitions, [&](const auto& each) {
            return !becomesStray(each) || isOfDeletedTopic(index, each.dir);
        });
        preview.note(sentenceNaming(preview,
                                    preview.straysAreDeleted
                                        ? TR("Startup sets aside the directories of deleted topics: %1.")
                                        : TR("Stray partitions, which the broker no longer serves: %1."),
                                    becomesStray));

        noteVersions(preview, logDir.value(), options);
        if (preview.prediction.failure && isOfUnfinishedChange(*preview.prediction.failure)) {
            preview.note(sentence(TR("Run seglens check for the steps that fix this.")));
        }

        const FirstMinutes soon =
            predictFirstMinutes(case_, index, logDir.value(), preview.prediction, request_.today, context_);
        std::ranges::copy(soon.notes, std::back_inserter(preview.notes));
        std::ranges::copy(soon.routine, std::back_inserter(preview.routineNotes));
        result_.logDirs.push_back(std::move(preview));
        return Done{};
    }

    bool isOfDeletedTopic(std::size_t index, const std::string& dir) const
    {
        const auto partition =
            glancePartition(case_.logDirs()[index].directory, dir, std::make_shared<const RootState>());
        return partition && case_.brokerOf(index).hasDeletedTopicOf(partition.value());
    }

    /// The prediction has taken the files that this copy leaves out for missing on the broker.
    void noteFilesNotSent(LogDirPreview& preview, std::size_t index) const
    {
        const auto noteKind = [&preview](FileKind kind) {
            preview.partial = true;
            preview.note(
                sentence(TR("No %1 file was provided, so the broker's actual startup may differ from this preview."),
                         {arg::name(std::string(kindName(kind)))}));
        };
        const auto isNotSent = [&](FileKind kind) { return isKindNotSent(case_, index, {}, kind); };

        // Old Kafka versions write neither of these two, so they only count if the prediction misses them.
        StartPrediction& prediction = preview.prediction;
        if (isNotSent(FileKind::PartitionMetadata) && std::erase_if(prediction.partitions, becomesStray) > 0) {
            noteKind(FileKind::PartitionMetadata);
        }
        if (prediction.failure && prediction.failure->file == kMetaPropertiesFile &&
            isNotSent(FileKind::MetaProperties)) {
            preview.question = sentence(TR("meta.properties was not sent. Is that file missing on the broker too?"));
            preview.partial = true;
        }

        if (!prediction.partitions.empty() && isNotSent(FileKind::OffsetIndex)) {
            noteKind(FileKind::OffsetIndex);
        }
        // Only a folder is predicted without any .log file, because it can be the broker's own.
        const auto isOfData = [](const PartitionStart& each) { return each.dir != kClusterMetadataDir; };
        if (std::ranges::any_of(prediction.partitions, isOfData) && segmentsWereNotSent(case_)) {
            preview.partial = true;
            preview.note(sentence(TR("No partition here has a .log file. This prediction holds "
                                     "only if the .log files are also missing on the broker.")));
        }
    }

    /// The failure is a question if this log dir starts alone, and nothing shows that the others are in log.dirs.
    void askWhetherDisksBelongTogether(LogDirPreview& preview, StartOptions options) const
    {
        const Text names = logDirsTakenForOneBroker(case_, case_.brokerOf(preview.index));
        if (names.empty() || !preview.prediction.failure) {
            return;
        }
        options.otherLogDirs.clear();
        const auto alone = predictStart(case_.logDirs()[preview.index].directory, options, context_);
        if (alone && !alone.value().failure) {
            preview.question = sentence(TR("Are %1 in the same broker's log.dirs?"), {names});
        }
    }

    const Case& case_;
    const PreviewRequest& request_;
    const RunContext& context_;
    StartupPreview result_;
};

} // namespace

std::optional<Severity> LogDirPreview::severity() const
{
    switch (prediction.outcome) {
    case StartPrediction::Outcome::StartAborted:
        return Severity::Fatal;
    case StartPrediction::Outcome::DirOffline:
        return Severity::Offline;
    case StartPrediction::Outcome::Started:
        break;
    }
    if (!straysAreDeleted && std::ranges::any_of(prediction.partitions, becomesStray)) {
        return Severity::Offline;
    }
    return std::ranges::any_of(prediction.partitions, losesRecords) ? std::optional(Severity::Loss) : std::nullopt;
}

Result<StartupPreview> previewStartup(const Case& subject, const PreviewRequest& request, const RunContext& context)
{
    return StartupPreviewer(subject, request, context).run();
}

} // namespace core
