// Takes the inventory in three steps:
//   1. List the partition dirs in view, and order them by topic and partition.
//   2. Measure each on a worker thread: its sizes from the listing, and its age and codec from log_ends.h.
//   3. As the results arrive in order, look up the retention once for each topic and broker (topic_retention.h).

#include "core/diagnosis/inventory/inventory.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "core/base/clock.h"
#include "core/base/kafka_names.h"
#include "core/base/parallel.h"
#include "core/case/listed_files.h"
#include "core/diagnosis/inventory/file_system.h"
#include "core/diagnosis/inventory/log_ends.h"
#include "core/diagnosis/inventory/topic_retention.h"
#include "core/storage/input/frozen_dir.h"

namespace core {

namespace {

/// A shorter span says too little about a day.
constexpr std::int64_t kLeastSpanMs = 3'600'000;

std::vector<std::string> partitionDirsInView(const CaseLogDir& logDir, std::vector<Error>& errors)
{
    if (std::optional<std::vector<std::string>> only = logDir.onlyDirs()) {
        return std::move(*only);
    }
    Result<LogDirListing> listing = listLogDir(*logDir.directory);
    if (!listing) {
        errors.push_back(listing.error());
        return {};
    }
    return std::move(listing.value().partitionDirs);
}

ReplicaInventory replicaNamed(const Case& subject, std::size_t logDir, const std::string& dir)
{
    const CaseView* const view = subject.logDirs()[logDir].viewOf(dir);
    ReplicaInventory replica{
        .place = view != nullptr ? joinPath(view->prefix, dir) : dir, .topic = dir, .logDir = logDir};
    if (const std::optional<PartitionDirName> name = parsePartitionDirName(dir)) {
        replica.topic = name->topic;
        replica.partition = name->partition;
        replica.state = name->state;
    }
    return replica;
}

/// Segments that await deletion or replace others still take their space, so .log files count in every state.
std::uint64_t bytesOfLogFiles(const PartitionDir& partition)
{
    std::uint64_t bytes = 0;
    for (const NamedFile& file : partition.files) {
        if (file.name.kind == FileKind::Log) {
            bytes += file.entry.size;
        }
    }
    return bytes;
}

/// A copy often comes without its segments, and then only the broker's file list has their sizes.
void addUnsentSegments(LogFigures& figures, const PartitionDir& partition, const PartitionOnBroker& listed)
{
    for (const auto& [base, bytes] : listed.logs) {
        if (partition.segment(base) == nullptr) {
            figures.bytes += bytes.value_or(0);
            ++figures.segments;
        }
    }
}

void addAge(LogFigures& figures, const LogEnds& ends, TimestampMs now)
{
    if (!ends.oldest) {
        return;
    }
    figures.oldest = ends.oldest;
    figures.ageMs = std::max<std::int64_t>(now - *ends.oldest, 0);

    const std::int64_t spanMs = ends.newest ? *ends.newest - *ends.oldest : 0;
    if (spanMs >= kLeastSpanMs) {
        figures.bytesPerDay = static_cast<double>(figures.bytes) * kMsPerDay / static_cast<double>(spanMs);
    }
}

LogFigures figuresOf(const Case& subject, std::size_t logDir, const PartitionDir& partition, InventoryDepth depth)
{
    LogFigures figures{.bytes = bytesOfLogFiles(partition), .segments = partition.segments.size()};
    // `listed` is what a file list from the broker shows in this partition dir. A segment that is listed but absent
    // here was "not sent" with the copy.
    const PartitionOnBroker* const listed = listedPartition(subject, logDir, partition.dir);
    if (listed != nullptr) {
        addUnsentSegments(figures, partition, *listed);
    }
    if (depth != InventoryDepth::Ends) {
        return figures;
    }

    const LogEnds ends = readLogEnds(partition);
    if (ends.lastCodec) {
        figures.codecs.add(*ends.lastCodec);
    }
    if (ends.firstCodec) {
        figures.firstCodecs.add(*ends.firstCodec);
    }

    // Without the broker's first segment, the oldest batch here would make the log look younger than it is.
    const bool lacksFirstSegment =
        listed != nullptr && !listed->logs.empty() && partition.segment(listed->logs.begin()->first) == nullptr;
    if (!lacksFirstSegment) {
        addAge(figures, ends, subject.brokerOf(logDir).timeOf(partition));
    }

    // The size includes the newest segments even if they were not sent, but the time that the log spans does not.
    const bool lacksLastSegment =
        listed != nullptr && !listed->logs.empty() && partition.segment(listed->logs.rbegin()->first) == nullptr;
    if (lacksLastSegment) {
        figures.bytesPerDay.reset();
    }
    return figures;
}

struct MeasuredReplica {
    Result<PartitionDir> files;
    LogFigures figures = {};
};

class InventoryRun {
public:
    InventoryRun(const Case& subject, InventoryDepth depth)
        : case_(subject)
        , inventory_{.depth = depth}
    {
    }

    Result<Inventory> run(const RunContext& context)
    {
        for (std::size_t logDir = 0; logDir < case_.logDirs().size(); ++logDir) {
            listLogDirAt(logDir);
        }
        std::ranges::stable_sort(listed_, {}, [](const ReplicaInventory& each) {
            return std::tuple(std::string_view(each.topic), each.partition);
        });

        const Status done = parallelOrdered<MeasuredReplica>(
            listed_.size(), context.withoutProgress(), [this](std::size_t i) { return measure(listed_[i]); },
            [this](std::size_t i, const MeasuredReplica& measured) {
                keep(std::move(listed_[i]), measured);
                return true;
            });
        return done ? Result<Inventory>(std::move(inventory_)) : done.error();
    }

private:
    void listLogDirAt(std::size_t index)
    {
        const CaseLogDir& logDir = case_.logDirs()[index];
        LogDirInventory& summary = inventory_.logDirs.emplace_back();
        std::shared_ptr<const RootState>& root = roots_.emplace_back();
        // A log dir that the user did not ask about keeps its empty entries, so that the indexes match the case's.
        if (!logDir.isInView()) {
            return;
        }

        const Broker& broker = case_.brokerOf(index);
        summary.nodeId = broker.nodeId;
        summary.fileSystem = fileSystemOf(case_, index);
        // `Stopped` means that there is a clean shutdown file. For a crashed broker or a copy, `running` stays unset.
        if (broker.running || broker.source == BrokerSource::Stopped) {
            summary.running = broker.running;
        }
        if (const Result<std::shared_ptr<const RootState>> read = readRoot(*logDir.directory)) {
            root = read.value();
        }
        for (const std::string& dir : partitionDirsInView(logDir, inventory_.errors)) {
            listed_.push_back(replicaNamed(case_, index, dir));
        }
    }

    MeasuredReplica measure(const ReplicaInventory& replica) const
    {
        MeasuredReplica measured{glancePartition(case_.logDirs()[replica.logDir].directory, lastName(replica.place),
                                                 roots_[replica.logDir])};
        if (measured.files) {
            measured.figures = figuresOf(case_, replica.logDir, measured.files.value(), inventory_.depth);
        }
        return measured;
    }

    void keep(ReplicaInventory replica, const MeasuredReplica& measured)
    {
        if (measured.files) {
            replica.figures = measured.figures;
            replica.retention = retentionOfReplica(replica, measured.files.value());
        } else if (isRemovedByBroker(*case_.logDirs()[replica.logDir].directory, lastName(replica.place))) {
            // A running broker has renamed or deleted the directory since it was listed, which is no error.
            return;
        } else {
            replica.figures.unreadable = 1;
            inventory_.errors.push_back(measured.files.error());
        }
        inventory_.replicas.push_back(std::move(replica));
    }

    std::shared_ptr<const Retention> retentionOfReplica(const ReplicaInventory& replica, const PartitionDir& partition)
    {
        // Snapshots limit the metadata log, and a directory that is no partition has no settings.
        if (replica.topic == kMetadataTopic || !partition.name) {
            return nullptr;
        }
        std::shared_ptr<const Retention>& known = retentions_[{replica.topic, case_.logDirs()[replica.logDir].broker}];
        if (known == nullptr) {
            known = std::make_shared<const Retention>(retentionOfTopic(case_, replica.logDir, partition));
        }
        return known;
    }

    const Case& case_;
    Inventory inventory_;
    std::vector<ReplicaInventory> listed_;                // only their names
    std::vector<std::shared_ptr<const RootState>> roots_; // by log dir; null: unknown
    std::map<std::pair<std::string, std::size_t>, std::shared_ptr<const Retention>> retentions_; // by topic and broker
};

} // namespace

std::vector<CodecId> CodecSet::list() const
{
    std::vector<CodecId> all;
    for (std::size_t id = 0; id < codecs_.size(); ++id) {
        if (codecs_.test(id)) {
            all.push_back(static_cast<CodecId>(id));
        }
    }
    return all;
}

CodecSet CodecSet::without(const CodecSet& other) const
{
    CodecSet rest;
    rest.codecs_ = codecs_ & ~other.codecs_;
    return rest;
}

void LogFigures::add(const LogFigures& other)
{
    bytes += other.bytes;
    segments += other.segments;
    unreadable += other.unreadable;
    codecs.add(other.codecs);
    firstCodecs.add(other.firstCodecs);
    ageMs = std::max(ageMs, other.ageMs);
    if (other.oldest) {
        oldest = std::min(oldest.value_or(*other.oldest), *other.oldest);
    }
    if (other.bytesPerDay) {
        bytesPerDay = bytesPerDay.value_or(0) + *other.bytesPerDay;
    }
}

Result<Inventory> takeInventory(const Case& subject, InventoryDepth depth, const RunContext& context)
{
    return InventoryRun(subject, depth).run(context);
}

bool isKafkasOwnTopic(std::string_view topic)
{
    return topic.starts_with("__");
}

} // namespace core
