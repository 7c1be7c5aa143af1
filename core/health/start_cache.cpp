#include "core/health/start_cache.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/health/partition_view.h"
#include "core/payload/cluster_state.h"

namespace core {

namespace {

const PartitionStart* firstPartition(const StartPrediction* prediction)
{
    return prediction == nullptr || prediction->partitions.empty() ? nullptr : &prediction->partitions.front();
}

std::size_t fingerprint(const std::vector<NamedFile>& files)
{
    std::string all;
    for (const NamedFile& file : files) {
        const DirEntry& entry = file.entry;
        all += fmt::format("{}/{}/{}/{}/{}/", entry.name, entry.size, entry.mtimeMs, entry.uid, entry.mode);
    }
    return std::hash<std::string>()(all);
}

Result<StartLoss> countLoss(const Directory& before, const StartPrediction* prediction, RunContext context)
{
    context.progress = {};
    const PartitionStart* const partition = firstPartition(prediction);
    return partition == nullptr ? Result<StartLoss>(StartLoss{}) : startLoss(before, *partition, context);
}

std::shared_ptr<const StartPrediction> withoutFiles(StartPrediction prediction)
{
    prediction.after.reset();
    if (prediction.next != nullptr) {
        auto next = std::make_shared<StartPrediction>(*prediction.next);
        next->after.reset();
        prediction.next = std::move(next);
    }
    return std::make_shared<const StartPrediction>(std::move(prediction));
}

void combine(StartPrediction& all, const StartPrediction& one)
{
    all.partitions.insert(all.partitions.end(), one.partitions.begin(), one.partitions.end());
    if (one.failure && (!all.failure || one.failure->effect < all.failure->effect)) {
        all.outcome = one.outcome;
        all.failure = one.failure;
        all.next = one.next;
        std::erase_if(all.rootActions, [](const StartAction& action) { return action.file != kMetaPropertiesFile; });
        all.rootActions.insert(all.rootActions.end(), one.rootActions.begin(), one.rootActions.end());
    }
}

} // namespace

const PartitionStart* PredictedStart::partition() const
{
    return firstPartition(prediction.get());
}

const PartitionStart* PredictedStart::nextPartition() const
{
    return firstPartition(prediction->next.get());
}

StartCache::StartCache(std::shared_ptr<const Directory> logDir, StartOptions broker)
    : logDir_(std::move(logDir))
    , broker_(std::move(broker))
{
}

StartOptions StartCache::startOptions(const CheckOptions& options, const RunContext& context) const
{
    StartOptions start = broker_;
    start.settings = options.settings;
    start.cluster = options.cluster;
    start.brokerUid = options.brokerUid;
    start.now = options.now.value_or(broker_.now.value_or(context.clock()));
    if (options.cleanStart) {
        start.kind = *options.cleanStart ? StartOptions::Kind::Clean : StartOptions::Kind::Unclean;
    }
    return start;
}

StartCache::Entry& StartCache::entryFor(const std::string& key)
{
    const std::scoped_lock lock(mutex_);
    return entries_[key];
}

Result<StartPrediction> StartCache::ofRoot(const CheckOptions& options, const RunContext& context,
                                           std::vector<std::shared_ptr<const Directory>> otherLogDirs) const
{
    StartOptions start = startOptions(options, context);
    start.onlyDir = std::string(); // matches no directory
    start.checksNode = true;
    if (!otherLogDirs.empty()) {
        start.otherLogDirs = std::move(otherLogDirs);
    }
    return predictStart(frozenIfRunning(logDir_), start, context);
}

Result<StartHandle> StartCache::ofPartition(const PartitionDir& partition, const CheckOptions& options,
                                            const RunContext& context)
{
    const bool clean = options.cleanStart.value_or(partition.root->cleanMarker);
    Entry& entry = entryFor(fmt::format("{}/{}/{}/{}/{}/{}", partition.dir, releaseText(options.settings.release),
                                        clean, options.cluster != nullptr, fingerprint(partition.files),
                                        fingerprint(partition.root->files)));
    std::unique_lock lock(entry.predicting, std::defer_lock);
    while (!lock.try_lock_for(std::chrono::milliseconds(20))) {
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "prediction stopped"};
        }
    }
    if (entry.start != nullptr) {
        ++hits_;
        return entry.start;
    }
    ++misses_;
    StartOptions start = startOptions(options, context);
    start.checksIdentity = false; // part of ofRoot()
    if (clean == partition.root->cleanMarker) {
        start.kind = StartOptions::Kind::Auto;
    }
    const auto before = partitionView(partition);
    Result<StartPrediction> made = predictStart(before, start, context);
    if (!made) {
        return made.error();
    }
    const Result<StartLoss> loss = countLoss(*before, &made.value(), context);
    const Result<StartLoss> nextLoss = countLoss(*made.value().after, made.value().next.get(), context);
    if (!loss || !nextLoss) {
        return loss ? nextLoss.error() : loss.error();
    }
    entry.start = std::make_shared<const PredictedStart>(
        PredictedStart{withoutFiles(std::move(made).value()), loss.value(), nextLoss.value()});
    return entry.start;
}

Result<StartHandle> StartCache::ofLogDir(std::span<const std::shared_ptr<const PartitionDir>> partitions,
                                         const CheckOptions& options, const RunContext& context)
{
    Result<StartPrediction> root = ofRoot(options, context);
    if (!root) {
        return root.error();
    }
    StartPrediction all = std::move(root).value();
    if (broker_.checksIdentity && !all.failure && !all.incompatible.empty()) {
        all.outcome = StartPrediction::Outcome::StartAborted;
        all.failure = StartFailure{StartFailure::Effect::AbortStart, all.incompatible, "2.8"};
        all.rootActions.clear();
    }
    const bool wrongIdentity =
        all.failure && (all.failure->file == kMetaPropertiesFile || all.failure->section == "2.8");
    const bool aborted = all.outcome == StartPrediction::Outcome::StartAborted;
    PredictedStart combined;
    all.partitions.reserve(partitions.size());
    for (const auto& partition : partitions) {
        if (wrongIdentity || (aborted && partition->dir != kClusterMetadataDir)) { // that one is loaded first
            continue;
        }
        const Result<StartHandle> one = ofPartition(*partition, options, context);
        if (!one) {
            return one.error();
        }
        if (all.partitions.empty()) {
            combined = *one.value();
        }
        combine(all, *one.value()->prediction);
    }
    combined.prediction = withoutFiles(std::move(all));
    return std::make_shared<const PredictedStart>(std::move(combined));
}

} // namespace core
