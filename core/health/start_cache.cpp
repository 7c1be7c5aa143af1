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

} // namespace

CombinedStart::CombinedStart(StartPrediction root)
    : all_(std::move(root))
    , wrongIdentity_(all_.failure && (all_.failure->file == kMetaPropertiesFile || all_.failure->section == "2.8"))
    , aborted_(all_.outcome == StartPrediction::Outcome::StartAborted)
{
}

bool CombinedStart::loads(const std::string& dir) const
{
    return !wrongIdentity_ && (!aborted_ || dir == kClusterMetadataDir); // that one is loaded first
}

void CombinedStart::add(const StartPrediction& one)
{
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
        PredictedStart{std::make_shared<const StartPrediction>(withoutFiles(std::move(made).value())), loss.value(),
                       nextLoss.value()});
    return entry.start;
}

Result<CombinedStart> StartCache::combined(const CheckOptions& options, const RunContext& context) const
{
    Result<StartPrediction> root = ofRoot(options, context);
    if (!root) {
        return root.error();
    }
    StartPrediction all = withoutFiles(std::move(root).value());
    if (broker_.checksIdentity && !all.failure && !all.incompatible.empty()) {
        all.outcome = StartPrediction::Outcome::StartAborted;
        all.failure = StartFailure{StartFailure::Effect::AbortStart, all.incompatible, "2.8"};
        all.rootActions.clear();
    }
    return CombinedStart(std::move(all));
}

Result<StartHandle> StartCache::ofLogDir(const PartitionDir& partition, const CheckOptions& options,
                                         const RunContext& context)
{
    Result<CombinedStart> logDir = combined(options, context);
    if (!logDir) {
        return logDir.error();
    }
    PredictedStart start;
    if (logDir.value().loads(partition.dir)) {
        const Result<StartHandle> one = ofPartition(partition, options, context);
        if (!one) {
            return one.error();
        }
        start = *one.value();
        logDir.value().add(*start.prediction);
    }
    StartPrediction all = std::move(logDir).value().take();
    if (start.prediction != nullptr) {
        all.partitions = start.prediction->partitions;
    }
    start.prediction = std::make_shared<const StartPrediction>(std::move(all));
    return std::make_shared<const PredictedStart>(std::move(start));
}

} // namespace core
