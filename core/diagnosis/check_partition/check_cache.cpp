// Results are kept by partition dir, each with a hash of its inputs. A walk is kept as a recording with its premises,
// such as the rules of the Kafka version that it asked for, and is replayed wherever those hold. When the cache is full
// it is emptied. The predictions of the partition in focus are kept apart, and each is made by only one thread.

#include "core/diagnosis/check_partition/check_cache.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

constexpr std::size_t kMostCachedItems = 60'000; // of roughly 1 KiB

/// Everything but the Kafka version and the kind of shutdown. `options` are CheckOptions or StartOptions.
std::size_t hashOfInputs(const PartitionDir& partition, const auto& options, std::string all)
{
    const Settings settings = withDescribedTopic(options.settings, partition.name ? partition.name->topic : "");
    all += fmt::format("/{}/{}/{}/{}/", partition.directory->displayPath(partition.dir),
                       static_cast<int>(partition.root->lock), options.now.value_or(TimestampMs{-1}).value,
                       options.brokerUid.value_or(UINT32_MAX));
    if (options.cluster != nullptr) {
        all += fmt::format("{}/{}/", options.cluster->asOf.value, options.cluster->skippedCount);
    }
    for (const auto& [name, value] : settings.given) {
        all += fmt::format("{}={}/{}/", name, value, static_cast<int>(settings.sourceOf(name)));
    }
    all += fmt::format("{}/{}", identityOfFiles(partition.files), identityOfFiles(partition.root->files));
    return std::hash<std::string>()(all);
}

} // namespace

struct CheckCache::Focus {
    struct Slot {
        std::timed_mutex predicting;
        StartHandle start;
    };
    std::string path;
    std::map<std::size_t, Slot> starts = {};
};

Result<CheckScanned> CheckCache::walk(CheckContext& context, const CheckOptions& options,
                                      const std::function<Result<CheckScanned>()>& read)
{
    const PartitionDir& partition = context.partition();
    const bool isSelective = !options.only.empty() || options.segments != nullptr || options.alsoDecodes;
    if (partition.logBytes() < leastBytes_ || isSelective) {
        return read();
    }

    Entry entry{hashOfInputs(partition, options,
                             fmt::format("walk/{}/{}", static_cast<int>(options.depth),
                                         options.cleanStart ? int{*options.cleanStart} : -1))};
    const Known known = lookUp(partition.dir);
    for (const auto& earlier : known.entries) {
        if (earlier->inputs == entry.inputs && context.replay(earlier->recording)) {
            return earlier->scanned;
        }
    }

    context.startRecording();
    Result<CheckScanned> scanned = read();
    entry.recording = context.takeRecording();

    const auto isTransient = [](const Finding& each) { return each.has(Trait::Transient); };
    if (scanned && !context.firstError() && std::ranges::none_of(entry.recording.findings, isTransient)) {
        entry.scanned = scanned.value();
        keep(partition.dir, known.generation, std::move(entry));
    }
    return scanned;
}

Result<StartHandle> CheckCache::start(const PartitionDir& partition, const StartOptions& options,
                                      const RunContext& context,
                                      const std::function<Result<StartHandle>(const StartOptions&)>& predict)
{
    const bool clean = options.kind == StartOptions::Kind::Auto ? partition.root->cleanMarker
                                                                : options.kind == StartOptions::Kind::Clean;
    const std::size_t inputs =
        hashOfInputs(partition, options, fmt::format("start/{}/{}", releaseText(options.settings.release), clean));
    const auto run = [&] {
        ++predictions_;
        return predict(options);
    };

    std::unique_lock lock(mutex_);
    if (const std::shared_ptr<Focus> focus = focus_;
        focus != nullptr && focus->path == partition.directory->displayPath(partition.dir)) {
        Focus::Slot& slot = focus->starts[inputs];
        lock.unlock();

        // Another thread may be making this very prediction. The wait for it must stay cancellable.
        std::unique_lock predicting(slot.predicting, std::defer_lock);
        while (!predicting.try_lock_for(std::chrono::milliseconds(20))) {
            if (context.stopRequested()) {
                return Error{Errc::Cancelled, "prediction stopped"};
            }
        }
        Result<StartHandle> predicted = slot.start != nullptr ? slot.start : run();
        slot.start = predicted ? predicted.value() : nullptr;
        return predicted;
    }
    lock.unlock();

    // After a clean shutdown, startup reads only the end of the log.
    if (partition.logBytes() < leastBytes_ || clean) {
        return run();
    }
    const Known known = lookUp(partition.dir);
    if (const auto earlier = std::ranges::find(known.entries, inputs, &Entry::inputs); earlier != known.entries.end()) {
        return (*earlier)->start;
    }
    Result<StartHandle> predicted = run();
    // A failure can depend on free space or on the directory's mode, which are not among the inputs.
    if (predicted && !predicted.value()->prediction->failure) {
        keep(partition.dir, known.generation, {.inputs = inputs, .start = predicted.value()});
    }
    return predicted;
}

void CheckCache::focusOn(const PartitionDir* partition)
{
    const std::scoped_lock lock(mutex_);
    focus_ = partition == nullptr ? nullptr
                                  : std::make_shared<Focus>(Focus{partition->directory->displayPath(partition->dir)});
}

CheckCache::Known CheckCache::lookUp(const std::string& dir)
{
    const std::scoped_lock lock(mutex_);
    return {entries_[dir], generation_};
}

void CheckCache::keep(const std::string& dir, std::uint64_t generation, Entry entry)
{
    // A rough size of the entry, in the unit of kMostCachedItems.
    const PartitionStart* const loaded = entry.start != nullptr ? entry.start->partition() : nullptr;
    const std::size_t items = 1 + 2 * entry.recording.findings.size() + entry.recording.tally.parts().size() / 4 +
                              (loaded != nullptr ? loaded->actions.size() : 0);
    const std::scoped_lock lock(mutex_);
    if (generation != generation_ || items > kMostCachedItems) {
        return;
    }
    if (items_ + items > kMostCachedItems) {
        entries_.clear();
        items_ = 0;
    }
    items_ += items;
    entries_[dir].push_back(std::make_shared<const Entry>(std::move(entry)));
}

void CheckCache::forget(const std::string& dir)
{
    if (dir == kClusterMetadataDir) { // every partition is judged against it
        forgetResults();
    }
    summaries_->unpinAll(); // the check after the change pins what still has a problem
    const std::scoped_lock lock(mutex_);
    entries_.erase(dir);
    ++generation_;
}

void CheckCache::clear()
{
    summaries_->clear();
    forgetResults();
}

void CheckCache::forgetResults()
{
    const std::scoped_lock lock(mutex_);
    entries_.clear();
    items_ = 0;
    focus_ = focus_ == nullptr ? nullptr : std::make_shared<Focus>(Focus{focus_->path});
    ++generation_;
}

} // namespace core
