// predictStart() simulates a broker's startup in memory. This file calls it once for the root files (those directly in
// the log dir, such as meta.properties) and once for each partition, counts the records that each call loses, and lets
// CombinedStart keep the worst failure.
//
// In a StartPrediction, `after` is the log dir as startup leaves it, `next` the startup that follows an aborted one,
// and `rootActions` what the broker does to the root files. `incompatible` says why this Kafka version cannot run on
// the files. A failure's `effect` is ordered worst first.

#include "core/diagnosis/check_partition/start_predictor.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/check_partition/check_cache.h"
#include "core/diagnosis/check_support/partition_view.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/segment/absent_targets.h"

namespace core {

namespace {

const PartitionStart* firstPartition(const StartPrediction* prediction)
{
    return prediction == nullptr || prediction->partitions.empty() ? nullptr : &prediction->partitions.front();
}

bool hasFutureReplica(const std::shared_ptr<const Directory>& logDir)
{
    return std::ranges::any_of(namesOrNone(*logDir, ""), [](const DirEntry& entry) {
        return parsePartitionDirName(entry.name).value_or(PartitionDirName{}).state == PartitionDirState::Future;
    });
}

Result<StartLoss> countLoss(const Directory& before, const StartPrediction* prediction, const RunContext& context)
{
    const PartitionStart* const partition = firstPartition(prediction);
    return partition == nullptr ? Result<StartLoss>(StartLoss{})
                                : startLoss(before, *partition, context.withoutProgress());
}

StartPrediction withoutFiles(StartPrediction prediction)
{
    prediction.after.reset();
    if (prediction.next != nullptr) {
        auto next = std::make_shared<StartPrediction>(*prediction.next);
        next->after.reset();
        prediction.next = std::move(next);
    }
    return prediction;
}

Result<StartHandle> predictAlone(const PartitionDir& partition, const StartOptions& options, const RunContext& context)
{
    // What startup does depends on whether the volume is mounted by then.
    if (const std::vector<std::string> links = danglingLogsOf(partition); !links.empty()) {
        return recordAbsentTarget(*partition.directory, joinPath(partition.dir, links.front()));
    }

    const auto before = partitionView(partition);
    ASSIGN_OR_RETURN(StartPrediction made, predictStart(before, options, context));
    const Result<StartLoss> loss = countLoss(*before, &made, context);
    const Result<StartLoss> nextLoss = countLoss(*made.after, made.next.get(), context);
    if (!loss || !nextLoss) {
        return loss ? nextLoss.error() : loss.error();
    }
    return std::make_shared<const PredictedStart>(PredictedStart{
        std::make_shared<const StartPrediction>(withoutFiles(std::move(made))), loss.value(), nextLoss.value()});
}

} // namespace

CombinedStart::CombinedStart(StartPrediction root, bool whole)
    : all_(std::move(root))
    , loadsNothing_(all_.failure && (all_.failure->file == kMetaPropertiesFile || all_.failure->nodeUnfit))
    , loadsOnlyMetadataLog_(all_.outcome == StartPrediction::Outcome::StartAborted)
{
    // Such a broker changes nothing. A single partition is loaded all the same, to show what the version does with it.
    if (!all_.incompatible.empty()) {
        all_.rootActions.clear();
        loadsNothing_ = loadsOnlyMetadataLog_ = whole;
    }
}

bool CombinedStart::loads(const std::string& dir) const
{
    return !loadsNothing_ && (!loadsOnlyMetadataLog_ || dir == kClusterMetadataDir); // that one is loaded first
}

void CombinedStart::add(const StartPrediction& one)
{
    // The worst failure wins. Its actions on the root files replace the others, except those on meta.properties.
    if (one.failure && (!all_.failure || one.failure->effect < all_.failure->effect)) {
        all_.outcome = one.outcome;
        all_.failure = one.failure;
        all_.next = one.next;
        std::erase_if(all_.rootActions, [](const StartAction& action) { return action.file != kMetaPropertiesFile; });
        all_.rootActions.insert(all_.rootActions.end(), one.rootActions.begin(), one.rootActions.end());
    }
}

const PartitionStart* PredictedStart::partition() const
{
    return firstPartition(prediction.get());
}

const PartitionStart* PredictedStart::nextPartition() const
{
    return firstPartition(prediction->next.get());
}

StartPredictor::StartPredictor(std::shared_ptr<const Directory> logDir, StartOptions options,
                               std::shared_ptr<CheckCache> cache)
    : logDir_(std::move(logDir))
    , options_(std::move(options))
    , partitionOptions_(options_)
    , cache_(std::move(cache))
{
    partitionOptions_.checksIdentity = false; // part of ofRoot()
    partitionOptions_.checksFormats = true;
    // Each prediction lists the other disks, and only a move between disks concerns a single partition.
    if (std::ranges::none_of(options_.otherLogDirs, hasFutureReplica)) {
        partitionOptions_.otherLogDirs.clear();
    }
}

Result<StartPrediction> StartPredictor::ofRoot(const RunContext& context) const
{
    StartOptions start = options_;
    start.onlyDir = std::string(); // matches no directory
    start.checksNode = true;
    return predictStart(frozenIfRunning(logDir_), start, context);
}

Result<StartHandle> StartPredictor::ofPartition(const PartitionDir& partition, const RunContext& context) const
{
    StartOptions start = partitionOptions_;
    // Asking for the kind of startup that the files show anyway is the same as not asking.
    if (start.kind == (partition.root->cleanMarker ? StartOptions::Kind::Clean : StartOptions::Kind::Unclean)) {
        start.kind = StartOptions::Kind::Auto;
    }
    if (cache_ == nullptr) {
        return predictAlone(partition, start, context);
    }
    return cache_->start(partition, start, context,
                         [&](const StartOptions& options) { return predictAlone(partition, options, context); });
}

Result<CombinedStart> StartPredictor::combined(const RunContext& context) const
{
    ASSIGN_OR_RETURN(StartPrediction root, ofRoot(context));
    return CombinedStart(withoutFiles(std::move(root)), options_.checksIdentity);
}

Result<StartHandle> StartPredictor::ofLogDir(const PartitionDir& partition, const RunContext& context) const
{
    ASSIGN_OR_RETURN(CombinedStart logDir, combined(context));

    PredictedStart start;
    if (logDir.loads(partition.dir)) {
        ASSIGN_OR_RETURN(const StartHandle one, ofPartition(partition, context));
        start = *one;
        logDir.add(*start.prediction);
    }

    StartPrediction all = std::move(logDir).take();
    if (start.prediction != nullptr) {
        all.partitions = start.prediction->partitions;
    }
    start.prediction = std::make_shared<const StartPrediction>(std::move(all));
    return std::make_shared<const PredictedStart>(std::move(start));
}

} // namespace core
