// No single fact identifies a copy: a partition's number is only in its name, old clusters have no topic ids, and marks
// are lost by copying. So every fact that is present must agree, from the cheapest to the batches themselves.

#include "core/repair/place_check.h"

#include <algorithm>
#include <filesystem>
#include <tuple>

#include "core/base/kafka_names.h"
#include "core/compare/compare.h"
#include "core/io/extended_attributes.h"
#include "core/payload/cluster_state.h"
#include "core/segment/scrubbed.h"
#include "core/segment/walk.h"

namespace core {

namespace {

bool isInService(const std::string& dir)
{
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    return name && (name->state == PartitionDirState::Live || name->state == PartitionDirState::Future);
}

bool isLossForOriginal(RangeState state)
{
    using enum RangeState;
    constexpr RangeState kLosses[] = {OnlyInA, FewerInB, FewerInBoth, Records, DamagedInB};
    return std::ranges::count(kLosses, state) > 0;
}

/// Replicas that diverge differ in the leader epoch, and unrelated logs in sizes and times.
bool differsOnlyInContent(const CompareDifference& difference)
{
    const auto& [a, b] = difference.at;
    const auto shape = [](const auto& side) {
        const BatchHeader* const batch = side && side->batch ? &*side->batch : nullptr;
        return batch != nullptr ? std::optional(std::tuple(batch->lastOffset, batch->size, batch->maxTimestamp,
                                                           batch->partitionLeaderEpoch))
                                : std::nullopt;
    };
    return difference.state == RangeState::Records && shape(a) && shape(a) == shape(b);
}

/// The offsets between the intact batches that have corrupt bytes between them.
std::vector<LostRange> corruptOffsetsOf(const PartitionDir& partition, const RunContext& context)
{
    constexpr std::size_t kMostRanges = 10'000;
    std::vector<LostRange> ranges;
    for (const Segment& segment : partition.segments) {
        const Result<FileContent> log = openFile(partition, segment.log.name);
        Offset next = segment.base;
        std::uint64_t pos = 0; // behind the last intact batch
        const auto reach = [&](std::uint64_t at, Offset offset) {
            if (at > pos && offset > next && ranges.size() < kMostRanges) {
                ranges.push_back({.from = next, .to = offset, .dir = partition.dir});
            }
        };
        const auto takeBlock = [&](const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                if (batch.crcValid()) {
                    reach(static_cast<std::uint64_t>(batch.header.pos.value), batch.header.baseOffset);
                    next = batch.header.nextOffset();
                    pos = batch.header.end();
                }
            }
            return true;
        };
        if (log && walkLog(log.value(), {}, context.withoutProgress(), takeBlock)) {
            const std::optional<Offset> end = std::max(partition.highWatermark, partition.recoveryPoint);
            reach(log.value().size(), segment.nextBase.value_or(end.value_or(next)));
        }
    }
    return ranges;
}

class CopyCheck {
public:
    CopyCheck(const PlacedDir& copy, const PlacedDir& original, const RunContext& context)
        : copy_(copy)
        , original_(original)
        , context_(context)
        , writtenFromOriginal_(copy.source() == original.path)
    {
    }

    Result<PlaceLoss> run()
    {
        const auto copyRoot = readRoot(*copy_.opened.directory);
        const auto originalRoot = copyRoot ? readRoot(*original_.opened.directory) : copyRoot;
        if (!originalRoot) {
            return originalRoot.error();
        }
        copyRoot_ = copyRoot.value();
        originalRoot_ = originalRoot.value();
        if (original_.source() == copy_.path) {
            return refusal(
                CORE_TEXT("core", "you swapped COPY and ORIGINAL: %2 is the copy of %1. Name the copy first"));
        }
        const Status fits = original_.opened.what == Opened::What::LogDir ? checkLogDir() : checkPartitionDir();
        return fits ? Result<PlaceLoss>(std::move(loss_)) : fits.error();
    }

private:
    Error refusal(const char* pattern) const
    {
        return makeError(Errc::Refused, pattern, {arg::path(copy_.path), arg::path(original_.path)});
    }

    Error notACopy(Text why) const
    {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 is not a copy of %2: %3"),
                         {arg::path(copy_.path), arg::path(original_.path), arg::text(std::move(why))});
    }

    Error otherId(const char* key, const std::string& ofCopy, const std::string& ofOriginal) const
    {
        return notACopy(sentence(CORE_TEXT("core", "its %1 is %2 instead of %3"),
                                 {arg::name(key), arg::path(ofCopy), arg::path(ofOriginal)}));
    }

    Status checkLogDir()
    {
        const std::optional<MetaProperties>& meta = originalRoot_->meta;
        if (meta && !copyRoot_->meta) {
            return notACopy(sentence(CORE_TEXT("core", "it has no %1"), {arg::name(kMetaPropertiesFile)}));
        }
        for (const char* const key : {"cluster.id", "node.id", "directory.id"}) {
            const std::string* const wanted = meta && !meta->fault ? identityOf(*meta, key) : nullptr;
            const std::string* const found = wanted != nullptr ? identityOf(*copyRoot_->meta, key) : nullptr;
            if (found != nullptr && *found != *wanted) {
                return otherId(key, *found, *wanted);
            }
        }
        const Result<LogDirListing> listing = listLogDir(*original_.opened.directory);
        if (!listing) {
            return listing.error();
        }
        std::vector<std::string> dirs = listing.value().partitionDirs;
        std::erase_if(dirs, [](const std::string& dir) { return !isInService(dir); });
        // Before Kafka 3.7, nothing else tells the log dirs of one broker apart.
        const auto isInCopy = [&](const std::string& dir) { return realPath(joinPath(copy_.path, dir)).has_value(); };
        if (!writtenFromOriginal_ && !dirs.empty() && std::ranges::none_of(dirs, isInCopy)) {
            return notACopy(sentence(CORE_TEXT("core", "it has no %1"), {arg::path(dirs.front())}));
        }
        for (const std::string& dir : dirs) {
            if (Status fits = compare(dir, dir); !fits) {
                return fits;
            }
        }
        const bool marked = markOf(copy_.path, kScrubbedMark) || isScrubbedLogDir(*copy_.opened.directory);
        return marked && !isScrubbedLogDir(*original_.opened.directory) ? Status(scrubbed()) : Done{};
    }

    /// The node's id has another key in ZooKeeper mode.
    static const std::string* identityOf(const MetaProperties& meta, const std::string& key)
    {
        const std::string* const value = meta.find(key);
        return value == nullptr && key == "node.id" ? meta.find("broker.id") : value;
    }

    Status checkPartitionDir()
    {
        if (copyRoot_->known && isInService(copy_.opened.partitionDir) && !writtenFromOriginal_ &&
            !markOf(copy_.path, kScrubbedMark)) {
            return refusal(CORE_TEXT("core", "%1 is inside a log dir, and place would remove it from there. To replace "
                                             "%2 with it, copy it out of its log dir first"));
        }
        // "fix-2" is a valid partition name too, so a name counts only if it is of this topic or this log dir.
        const std::optional<PartitionDirName> own = parsePartitionDirName(original_.opened.partitionDir);
        const std::string named = lastName(copy_.source().empty() ? copy_.path : copy_.source());
        const std::optional<PartitionDirName> name = parsePartitionDirName(named);
        if (own && name && std::tie(own->topic, own->partition) != std::tie(name->topic, name->partition)) {
            const auto sibling = original_.opened.directory->find(named);
            const bool inLogDir = sibling && sibling.value() && parentPath(copy_.path) != parentPath(original_.path);
            if (own->topic == name->topic || inLogDir) {
                return otherId("partition", named, original_.opened.partitionDir);
            }
        }
        return compare(copy_.opened.partitionDir, original_.opened.partitionDir);
    }

    Error scrubbed() const
    {
        return notACopy(sentence(CORE_TEXT("core", "it was scrubbed, so its records are filler")));
    }

    Status compare(const std::string& copyDir, const std::string& originalDir)
    {
        const Result<PartitionDir> original = glancePartition(original_.opened.directory, originalDir, originalRoot_);
        const auto present = original ? copy_.opened.directory->find(copyDir) : original.error();
        if (!present) {
            return present.error();
        }
        PartitionDir absent;
        absent.root = copyRoot_;
        const Result<PartitionDir> copy =
            present.value() ? glancePartition(copy_.opened.directory, copyDir, copyRoot_) : absent;
        if (!copy) {
            return copy.error();
        }
        if (present.value() && bringsFiller(copy.value(), original.value())) {
            return scrubbed();
        }
        if (Status same = checkTopicId(copy.value(), original.value()); !same) {
            return same;
        }
        // What cannot be read counts as corrupt: lost if it is the copy's, and no loss if it is the original's.
        const Result<Comparison> compared = compareLogs({CompareInput{&original.value(), original.value().segments},
                                                         CompareInput{&copy.value(), copy.value().segments}},
                                                        context_, [](const Error&) {});
        if (!compared) {
            return compared.error();
        }
        addLosses(compared.value(), originalDir);
        if (const ComparedCopy& old = compared.value().copy(CopySide::A); old.damagedBytes > 0 || old.unsound > 0) {
            std::ranges::move(corruptOffsetsOf(original.value(), context_), std::back_inserter(loss_.givenUp));
        }
        return checkRecords(compared.value(), originalDir);
    }

    /// The original's id may be what is wrong with it, so the cluster's is right too, or else that of another
    /// partition.
    Status checkTopicId(const PartitionDir& copy, const PartitionDir& original)
    {
        const auto idOf = [](const PartitionDir& partition) {
            return partition.metadata && !partition.metadata->fault ? partition.metadata->topicId : std::string();
        };
        const std::string found = idOf(copy);
        std::string wanted = idOf(original);
        if (found.empty() || found == wanted) {
            return Done{};
        }
        const auto cluster = readClusterState(*original.directory, {context_.stop});
        const ClusterTopic* const topic =
            cluster && cluster.value() && original.name ? cluster.value()->topicNamed(original.name->topic) : nullptr;
        wanted = topic != nullptr ? topic->id : wanted;
        const bool fits = wanted.empty() || wanted == found || (topic == nullptr && isIdOfSibling(found, original));
        return fits ? Status(Done{}) : otherId("topic_id", found, wanted);
    }

    static bool isIdOfSibling(const std::string& id, const PartitionDir& original)
    {
        const auto entries = original.directory->names("");
        return entries && original.name && std::ranges::any_of(entries.value(), [&](const DirEntry& entry) {
                   const std::optional<PartitionDirName> name = parsePartitionDirName(entry.name);
                   if (!name || name->topic != original.name->topic || !isInService(entry.name)) {
                       return false;
                   }
                   const Result<FileContent> file =
                       original.directory->open(joinPath(entry.name, kPartitionMetadataFile));
                   return file && readPartitionMetadata(file.value().bytes()).topicId == id;
               });
    }

    Status checkRecords(const Comparison& compared, const std::string& dir) const
    {
        const auto batches = [&](RangeState state) { return compared.batches[static_cast<std::size_t>(state)][0]; };
        if (batches(RangeState::Records) == 0 || !compared.divergence) {
            return Done{};
        }
        const TextArgs where = {arg::path(dir), arg::offset(compared.divergence->offset.value)};
        if (differsOnlyInContent(*compared.divergence)) {
            return notACopy(sentence(CORE_TEXT("core", "in %1 it has the same batch at offset %2 with other keys or "
                                                       "values, as a scrubbed copy does"),
                                     where));
        }
        // A repair that corrects a base offset moves records too.
        const bool related =
            writtenFromOriginal_ ||
            batches(RangeState::Equal) + batches(RangeState::SameRecords) + batches(RangeState::Epoch) > 0;
        return related
                   ? Status(Done{})
                   : notACopy(sentence(
                         CORE_TEXT("core", "in %1 it has other records at offset %2, and no batch in common"), where));
    }

    void addLosses(const Comparison& compared, const std::string& dir)
    {
        const ComparedCopy& original = compared.copy(CopySide::A);
        const std::size_t before = loss_.ranges.size();
        const auto add = [&](Offset from, Offset to, std::uint64_t bytes) {
            from = std::max(from, original.logStart.value_or(from));
            if (loss_.ranges.size() > before && loss_.ranges.back().to >= from) {
                loss_.ranges.back().to = std::max(loss_.ranges.back().to, to);
                loss_.ranges.back().bytes += bytes;
            } else if (from < to) {
                loss_.ranges.push_back({.from = from, .to = to, .bytes = bytes, .dir = dir});
            }
        };
        auto unlisted = compared.batches;
        std::uint64_t unlistedBytes = original.logBytes;
        for (const ComparedRange& range : compared.ranges) {
            unlisted[static_cast<std::size_t>(range.state)][0] -= range.batches[0];
            unlistedBytes -= std::min(unlistedBytes, range.bytes[0]);
            if (isLossForOriginal(range.state)) {
                add(range.from, range.to + 1, range.bytes[0]);
            }
        }
        // The list of ranges has a limit. A loss beyond it can be anywhere in the rest of the log.
        for (std::size_t state = 0; state < kRangeStates; ++state) {
            if (unlisted[state][0] > 0 && isLossForOriginal(static_cast<RangeState>(state)) && original.logEnd) {
                add(compared.ranges.back().to + 1, *original.logEnd, unlistedBytes);
                break;
            }
        }
        if (loss_.ranges.size() > before) {
            loss_.partitions.push_back(dir);
        }
    }

    const PlacedDir& copy_;
    const PlacedDir& original_;
    const RunContext& context_;
    bool writtenFromOriginal_;
    std::shared_ptr<const RootState> copyRoot_;
    std::shared_ptr<const RootState> originalRoot_;
    PlaceLoss loss_;
};

} // namespace

std::string PlacedDir::source() const
{
    std::optional<std::string> from = markOf(path, kCopyOfMark);
    if (const auto ofParent = markOf(parentPath(path), kCopyOfMark); ofParent && !from) {
        from = resolvedPath(joinPath(*ofParent, lastName(path)));
    }
    return from.value_or("");
}

Result<PlaceLoss> checkCopy(const PlacedDir& copy, const PlacedDir& original, const RunContext& context)
{
    return CopyCheck(copy, original, context).run();
}

} // namespace core
