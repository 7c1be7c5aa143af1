// The survey is repeated every few seconds by `monitor --watch`, so it has to read little. Closed segments count by
// their file sizes. Of the active segment it reads the first batch header and those after the last index entry, which
// is enough to forecast its roll and its retention.

#include "core/remedy/capacity/storage.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

#include "core/base/clock.h"
#include "core/base/kafka_names.h"
#include "core/base/parallel.h"
#include "core/broker/cleanup/remote_uploads.h"
#include "core/io/disk_file.h"
#include "core/io/path_status.h"
#include "core/records/statistics/topic_size.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/nested_data.h"

namespace core {
namespace {

/// Returns the number of entries and the last one.
/// An active index is preallocated with 10 MiB of zeros. Searching from the front leaves them unread.
template <class Entry>
std::pair<std::size_t, Entry> lastIndexEntry(const PartitionDir& partition, const std::optional<DirEntry>& file)
{
    const Result<FileContent> content = file ? openFile(partition, file->name) : FileContent();
    const IndexView<Entry> index(content ? content.value().bytes() : Bytes(), Offset{});
    const auto hasAtLeast = [&](std::size_t count) { return count <= index.slots() && index.at(count - 1) != Entry{}; };

    // Double the step until it passes the end, then search by halves.
    std::size_t step = 1;
    while (hasAtLeast(step)) {
        step *= 2;
    }
    std::size_t count = 0;
    while ((step /= 2) > 0) {
        count += hasAtLeast(count + step) ? step : 0;
    }
    return {count, count > 0 ? index.at(count - 1) : Entry{}};
}

struct ActiveSegment {
    ActiveSegmentEnd end = {};
    TimestampMs first = {-1};    // the largest timestamp of the first batch, from which segment.ms counts
    std::uint64_t usedBytes = 0; // less than the file with preallocate=true
    double indexFill = 0;        // of the fuller index, as a fraction of segment.index.bytes
};

ActiveSegment readActiveSegment(const PartitionDir& partition, Bytes log, const Settings& settings)
{
    constexpr int kMaxHeaders = 4096;
    const Segment& segment = partition.segments.back();
    ActiveSegment active{.end = {.maxTimestamp = {-1}, .nextOffset = segment.base}};

    // Skip to the last indexed batch. A log below kSmallestMapped is in memory already, so it is read from its start
    // and its indexes stay unopened, unless segment.index.bytes is so small that they can fill up.
    const auto indexBytes = static_cast<std::size_t>(settings.segmentIndexBytes);
    std::uint64_t pos = 0;
    if (log.size() >= kSmallestMapped || indexBytes < kSmallestMapped) {
        const auto [offsets, lastOffset] = lastIndexEntry<OffsetEntry>(partition, segment.index);
        const auto [times, lastTime] = lastIndexEntry<TimeEntry>(partition, segment.timeIndex);
        active.indexFill = static_cast<double>(std::max(offsets * kOffsetEntryBytes, times * kTimeEntryBytes)) /
                           static_cast<double>(indexBytes);
        active.end.maxTimestamp = times > 0 ? lastTime.timestamp : TimestampMs{-1};
        const auto indexed = static_cast<std::uint64_t>(lastOffset.position);
        // If the entry does not point to a batch, as in a corrupt index, the log is read from its start.
        pos = indexed < log.size() && wholeEntryAt(log, indexed) ? indexed : 0;
    }
    active.first = wholeEntryAt(log, 0).value_or(BatchHeader{}).maxTimestamp;

    // The end stays unknown if too many batches follow, or if one is corrupt.
    for (int read = 0; const std::optional<BatchHeader> header = wholeEntryAt(log, pos); ++read) {
        if (read == kMaxHeaders || !plausibleHeader(*header)) {
            active.end = {};
            break;
        }
        active.end = {std::max(active.end.maxTimestamp, header->maxTimestamp), header->nextOffset()};
        pos = header->end();
    }

    const Frame rest = frameAt(log, pos);
    const bool restIsPreallocated = rest.state == Frame::State::BadSize && rest.sizeField == 0;
    active.usedBytes = restIsPreallocated ? pos : log.size();
    return active;
}

/// A segment rolls at segment.ms, or earlier when the log or an index is full. The time of the latter is extrapolated
/// from how fast they have filled so far.
void forecastRoll(PartitionStorage& out, const ActiveSegment& active, const Settings& settings)
{
    // No roll is forecast without a first timestamp to count from, for a directory that is being moved or deleted, or
    // for the metadata log, to which the topic settings do not apply.
    if (active.first.value < 0 || out.state() != PartitionDirState::Live || out.topic() == kMetadataTopic) {
        return;
    }

    // segment.ms can be Long.MAX_VALUE, and the sum below must not overflow.
    std::int64_t lifeMs =
        std::min(segmentMsOf(settings), std::numeric_limits<std::int64_t>::max() - active.first.value);
    out.nextRollReason = RollReason::Time;

    const double sizeFill = static_cast<double>(active.usedBytes) / settings.segmentBytes;
    const double fullAfterMs = static_cast<double>(std::max(out.now, active.end.maxTimestamp) - active.first) /
                               std::max(sizeFill, active.indexFill);
    if (fullAfterMs > 0 && fullAfterMs < static_cast<double>(lifeMs)) {
        lifeMs = static_cast<std::int64_t>(fullAfterMs);
        out.nextRollReason = sizeFill >= active.indexFill ? RollReason::Size : RollReason::IndexFull;
    }
    out.nextRoll = active.first + lifeMs;
}

void addRetention(PartitionStorage& out, const RetentionForecast& forecast)
{
    out.now = forecast.now;
    for (const SegmentFate& fate : forecast.segments) {
        const auto bytes = static_cast<std::int64_t>(fate.bytes);
        out.segments.push_back({fate.segment, bytes});
        out.use.segmentSizes.push_back(bytes);
        out.use.logBytes += bytes;
        out.use.expiredBytes += fate.goes ? bytes : 0;
        out.use.expiringBytes += fate.goes || (fate.goesAt && *fate.goesAt - forecast.now <= kMsPerDay) ? bytes : 0;
    }
    std::ranges::sort(out.use.segmentSizes);
}

Result<PartitionStorage> surveyPartition(const Storage& storage, PartitionStorage out, RemoteUploads& uploads,
                                         const RunContext& context)
{
    ASSIGN_OR_RETURN(const PartitionDir partition, storage.open(out));
    const Settings settings = storage.settingsOf(out);

    ActiveSegment active;
    if (!partition.segments.empty()) {
        ASSIGN_OR_RETURN(const FileContent log, openFile(partition, partition.segments.back().log.name));
        active = readActiveSegment(partition, log.bytes(), settings);
    }

    // Partitions are surveyed in parallel, so each one gets a single thread.
    const TimestampMs now = storage.logDirs[out.logDir].broker.timeOf(partition);
    ASSIGN_OR_RETURN(
        const RetentionForecast forecast,
        retentionForecast(partition, settings, now, {.stop = context.stop, .threads = 1}, &uploads, &active.end));
    addRetention(out, forecast);
    forecastRoll(out, active, settings);

    // The size of a preallocated file would hide what is appended to it.
    if (!out.segments.empty()) {
        out.segments.back().bytes = static_cast<std::int64_t>(active.usedBytes);
    }

    out.topicId = partition.metadata ? partition.metadata->topicId : "";
    out.end = active.end;
    out.segmentLimitBytes = settings.segmentBytes;
    out.use.partitions = 1;
    for (const NamedFile& file : partition.files) {
        out.use.diskBytes += static_cast<std::int64_t>(file.entry.allocated);
    }
    return out;
}

StorageDir storageDirOf(const std::shared_ptr<const Directory>& directory, const Broker& broker)
{
    StorageDir dir{directory, directory->displayPath(""), std::make_shared<RootState>(), broker};
    if (const auto root = readRoot(*directory)) {
        dir.root = root.value();
    }
    // The directory of a partition that was opened alone lists only that one. It is opened again in full, because other
    // partitions in the same folder share this StorageDir.
    if (const std::optional<std::string> path = directory->diskPath()) {
        dir.directory = diskDirectory(*path, directory->hasRootFiles()); // a lone partition hides its siblings
        if (const std::optional<DiskSpace> space = spaceAt(*path); space && space->tellsFreeSpace) {
            dir.freeBytes = static_cast<std::int64_t>(space->freeBytes);
            dir.capacityBytes = static_cast<std::int64_t>(space->capacityBytes);
            dir.device = statusOf(*path).value_or(PathStatus{}).device;
        }
    }
    return dir;
}

using PartitionPlace = std::pair<std::size_t, std::string>; // log dir and name

/// Partitions without root files are opened one by one, but count as one log dir if they share their folder.
void listPartitions(Storage& storage, const CaseLogDir& logDir, const Broker& broker, std::set<PartitionPlace>& places)
{
    const Directory& directory = *logDir.directory;
    const auto index = static_cast<std::size_t>(
        std::ranges::find(storage.logDirs, directory.displayPath(""), &StorageDir::path) - storage.logDirs.begin());
    if (index == storage.logDirs.size()) {
        storage.logDirs.push_back(storageDirOf(logDir.directory, broker));
    }

    // A directory with another name counts too if it holds segments.
    const auto isPartition = [&](const DirEntry& entry) {
        if (parsePartitionDirName(entry.name)) {
            return true;
        }
        const auto files = directory.list(entry.name);
        return files && evidenceOf(files.value()).segmentFiles;
    };
    if (const auto dirs = logDir.onlyDirs()) {
        for (const std::string& dir : *dirs) {
            places.emplace(index, dir);
        }
    } else if (const auto entries = directory.list(""); !entries) {
        storage.errors.push_back(entries.error());
    } else {
        for (const DirEntry& entry : entries.value()) {
            if (entry.kind == EntryKind::Directory && isPartition(entry)) {
                places.emplace(index, entry.name);
            }
        }
    }
}

/// Adds the log dirs in view to `storage`, and returns their partitions, not yet surveyed, by topic and number.
std::vector<PartitionStorage> findPartitionsToSurvey(Storage& storage, const Case& subject)
{
    std::set<PartitionPlace> places;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        // A log dir without views was opened only as context, and no input asks about it.
        if (!logDir.views.empty()) {
            listPartitions(storage, logDir, subject.brokers()[logDir.broker], places);
        }
    }

    std::vector<PartitionStorage> found;
    found.reserve(places.size());
    for (const auto& [logDir, dir] : places) {
        found.push_back({.logDir = logDir, .dir = dir, .name = parsePartitionDirName(dir)});
    }
    std::ranges::stable_sort(found, {}, [](const PartitionStorage& each) {
        return std::pair(each.topic(), each.name ? each.name->partition : 0);
    });
    return found;
}

void addUse(StorageUse& sum, const StorageUse& part)
{
    sum.partitions += part.partitions;
    sum.segmentSizes.insert(sum.segmentSizes.end(), part.segmentSizes.begin(), part.segmentSizes.end());
    sum.logBytes += part.logBytes;
    sum.diskBytes += part.diskBytes;
    sum.expiredBytes += part.expiredBytes;
    sum.expiringBytes += part.expiringBytes;
    if (part.growthPerSecond) {
        sum.growthPerSecond = sum.growthPerSecond.value_or(0) + *part.growthPerSecond;
        sum.appendedPerSecond = sum.appendedPerSecond.value_or(0) + *part.appendedPerSecond;
    }
}

} // namespace

std::optional<std::int64_t> StorageUse::segmentSize(std::size_t percentile) const
{
    const std::size_t rank = std::max<std::size_t>((segmentSizes.size() * percentile + 99) / 100, 1);
    return segmentSizes.empty() ? std::nullopt : std::optional(segmentSizes[rank - 1]);
}

Settings Storage::settingsOf(const PartitionStorage& partition) const
{
    return logDirs[partition.logDir].broker.settingsOf(partition.topic());
}

Result<PartitionDir> Storage::open(const PartitionStorage& partition) const
{
    const StorageDir& dir = logDirs[partition.logDir];
    return glancePartition(dir.directory, partition.dir, dir.root);
}

std::map<std::string, StorageUse> Storage::byTopic() const
{
    std::map<std::string, StorageUse> sums;
    for (const PartitionStorage& partition : partitions) {
        addUse(sums[partition.topic()], partition.use);
    }
    for (auto& [topic, sum] : sums) {
        std::ranges::sort(sum.segmentSizes);
    }
    return sums;
}

std::vector<StorageUse> Storage::byLogDir() const
{
    std::vector<StorageUse> sums(logDirs.size());
    for (const PartitionStorage& partition : partitions) {
        addUse(sums[partition.logDir], partition.use);
    }
    for (StorageUse& sum : sums) {
        std::ranges::sort(sum.segmentSizes);
    }
    return sums;
}

Text Storage::settingsNote() const
{
    const bool known = std::ranges::all_of(logDirs, [](const StorageDir& dir) {
        return dir.broker.cluster != nullptr && dir.broker.cluster->skippedCount == 0;
    });
    return sentence(known ? TR("Kafka's defaults are assumed for any settings that you did not provide "
                               "and that are not in the metadata log.")
                          : TR("The metadata log is missing or incomplete, so Kafka's defaults are "
                               "assumed for any topic settings that you did not provide."));
}

Result<Storage> surveyStorage(const Case& subject, const RunContext& context)
{
    Storage storage{.given = subject.contextOf(subject.indexOf()).settings};
    for (const Unread& unread : subject.unread()) {
        // Evidence is a server log, a settings file or tool output. No partition is missing if that is unreadable.
        if (unread.kind != Unread::Kind::Evidence) {
            storage.errors.push_back(unread.why);
        }
    }
    for (const Broker& broker : subject.brokers()) {
        if (broker.clusterError) {
            storage.errors.push_back(*broker.clusterError);
        }
    }

    const std::vector<PartitionStorage> found = findPartitionsToSurvey(storage, subject);
    std::vector<std::shared_ptr<const Directory>> directories(storage.logDirs.size());
    std::ranges::transform(storage.logDirs, directories.begin(), &StorageDir::directory);
    RemoteUploads uploads(directories);

    // A running broker can delete a partition during the survey, which is not an error.
    const Status done = parallelOrdered<Result<PartitionStorage>>(
        found.size(), context, [&](std::size_t i) { return surveyPartition(storage, found[i], uploads, context); },
        [&](std::size_t i, Result<PartitionStorage> partition) {
            if (partition) {
                storage.partitions.push_back(std::move(partition).value());
            } else if (!isRemovedByBroker(*storage.logDirs[found[i].logDir].directory, found[i].dir)) {
                storage.errors.push_back(partition.error());
            }
            return true;
        });
    return done ? Result<Storage>(std::move(storage)) : done.error();
}

Text largestTopicText(const Storage& storage)
{
    std::map<std::string, std::int64_t> topics;
    std::int64_t total = 0;
    const PartitionStorage* largest = nullptr;
    for (const PartitionStorage& partition : storage.partitions) {
        total += partition.use.diskBytes;
        if (partition.state() == PartitionDirState::Live && partition.topic() != kMetadataTopic) {
            const std::int64_t bytes = topics[partition.topic()] += partition.use.diskBytes;
            const std::int64_t mostBytes = largest != nullptr ? topics[largest->topic()] : 0;
            if (bytes > mostBytes) {
                largest = &partition;
            }
        }
    }
    if (largest == nullptr) {
        return {};
    }

    const Result<PartitionDir> files = storage.open(*largest);
    return files
               ? topicSizeText(files.value(), storage.settingsOf(*largest),
                               static_cast<std::uint64_t>(topics[largest->topic()]), static_cast<std::uint64_t>(total))
               : Text{};
}

void addGrowth(Storage& storage, const Storage& earlier, std::int64_t elapsedMs)
{
    std::map<PartitionPlace, const PartitionStorage*> before;
    for (const PartitionStorage& partition : earlier.partitions) {
        before[{partition.logDir, partition.dir}] = &partition;
    }

    const double seconds = static_cast<double>(std::max<std::int64_t>(elapsedMs, 1)) / 1000;
    for (PartitionStorage& partition : storage.partitions) {
        const PartitionStorage* const old = before[{partition.logDir, partition.dir}];
        if (old == nullptr || old->segments.empty()) {
            continue;
        }

        // New bytes are in the segment that was active then, and in those that have been rolled since.
        const PartitionStorage::SegmentSize& wasActive = old->segments.back();
        std::int64_t appended = 0;
        for (const auto& [base, bytes] : partition.segments) {
            if (base >= wasActive.base) {
                appended += std::max<std::int64_t>(bytes - (base == wasActive.base ? wasActive.bytes : 0), 0);
            }
        }
        partition.use.appendedPerSecond = std::llround(static_cast<double>(appended) / seconds);
        partition.use.growthPerSecond =
            std::llround(static_cast<double>(partition.use.logBytes - old->use.logBytes) / seconds);
    }
}

} // namespace core
