// No single fact identifies a copy: a partition's number is only in its name, old clusters have no topic IDs, and the
// extended attributes that Seglens sets are lost by copying. So every fact that is present must agree, from the
// cheapest to the batches themselves:
//   1. The original must not have been written from the copy, which would mean swapped arguments.
//   2. Log dirs must agree in the IDs of meta.properties and share a partition. Partition dirs must agree in the name.
//   3. Each partition must have real records, the right topic ID, and batches that are related to the original's.
// A copy may lack records, since that is what a repair of a corrupt log leaves. place_loss.h adds those up.

#include "core/remedy/repair/place_check.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/io/extended_attributes.h"
#include "core/records/compare/compare.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/segment/scrubbed.h"

namespace core {

namespace {

/// Whether a broker uses a directory of this name as a replica, unlike one that ends with -delete or -stray.
bool isInService(const std::string& dir)
{
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    return name && (name->state == PartitionDirState::Live || name->state == PartitionDirState::Future);
}

/// Returns null if meta.properties lacks this ID. In ZooKeeper mode, the node's ID has another key.
const std::string* idInMetaProperties(const MetaProperties& meta, const std::string& key)
{
    const std::string* const value = meta.find(key);
    return value == nullptr && key == "node.id" ? meta.find("broker.id") : value;
}

/// Whether a partition of the original's topic in the original's log dir has this topic ID.
bool isTopicIdOfSibling(const std::string& topicId, const PartitionDir& original)
{
    const auto entries = original.directory->names("");
    if (!entries || !original.name) {
        return false;
    }
    return std::ranges::any_of(entries.value(), [&](const DirEntry& entry) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(entry.name);
        if (!name || name->topic != original.name->topic || !isInService(entry.name)) {
            return false;
        }
        const Result<FileContent> file = original.directory->open(joinPath(entry.name, kPartitionMetadataFile));
        return file && readPartitionMetadata(file.value().bytes()).topicId == topicId;
    });
}

/// Whether the two batches at this difference have the same header but other keys or values, which is what scrubbing
/// leaves. Replicas that diverge differ in the leader epoch, and unrelated logs in sizes and times.
bool differsOnlyInContent(const CompareDifference& difference)
{
    const std::optional<LogSpot>& inOriginal = difference.at[numberOf(kSideOfOriginal)];
    const std::optional<LogSpot>& inCopy = difference.at[numberOf(kSideOfCopy)];
    const auto hasBatch = [](const std::optional<LogSpot>& spot) { return spot && spot->batch; };
    // RangeState::Records means that the same offsets hold other records.
    if (difference.state != RangeState::Records || !hasBatch(inOriginal) || !hasBatch(inCopy)) {
        return false;
    }

    const BatchHeader& original = *inOriginal->batch;
    const BatchHeader& copy = *inCopy->batch;
    const bool sameExtent = original.lastOffset == copy.lastOffset && original.size == copy.size;
    return sameExtent && original.maxTimestamp == copy.maxTimestamp &&
           original.partitionLeaderEpoch == copy.partitionLeaderEpoch;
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
        RETURN_IF_ERROR(readRootFiles());
        if (original_.source() == copy_.path) {
            return refusal(TR("you swapped COPY and ORIGINAL: %2 is the copy of %1. Name the copy first"));
        }

        RETURN_IF_ERROR(original_.opened.what == Opened::What::LogDir ? checkLogDir() : checkPartitionDir());
        return std::move(loss_);
    }

private:
    Status readRootFiles()
    {
        ASSIGN_OR_RETURN(const auto ofCopy, readRoot(*copy_.opened.directory));
        ASSIGN_OR_RETURN(const auto ofOriginal, readRoot(*original_.opened.directory));
        copyRoot_ = ofCopy;
        originalRoot_ = ofOriginal;
        return Done{};
    }

    Status checkLogDir()
    {
        RETURN_IF_ERROR(checkMetaProperties());

        ASSIGN_OR_RETURN(const LogDirListing listing, listLogDir(*original_.opened.directory));
        std::vector<std::string> dirs = listing.partitionDirs;
        std::erase_if(dirs, [](const std::string& dir) { return !isInService(dir); });

        // Before Kafka 3.7 there is no directory.id, so only their partitions tell the log dirs of one broker apart.
        const auto isInCopy = [&](const std::string& dir) { return realPath(joinPath(copy_.path, dir)).has_value(); };
        if (!writtenFromOriginal_ && !dirs.empty() && std::ranges::none_of(dirs, isInCopy)) {
            return notACopy(sentence(TR("it has no %1"), {arg::path(dirs.front())}));
        }

        for (const std::string& dir : dirs) {
            RETURN_IF_ERROR(checkPartition(dir, dir));
        }

        // A scrubbed log dir has filler in place of its records, and may only replace another scrubbed one.
        // checkPartition() can miss that, as for a copy that has none of the original's partitions, so the log dir is
        // tested as a whole too.
        //
        // There are two signs: an extended attribute (markOf()), and filler in the comments of meta.properties
        // (isScrubbedLogDir()). Either is enough to refuse the copy. For the original only the second counts, which is
        // cautious, because taking it for scrubbed by mistake would replace real records.
        const bool copyIsScrubbed = markOf(copy_.path, kScrubbedMark) || isScrubbedLogDir(*copy_.opened.directory);
        if (copyIsScrubbed && !isScrubbedLogDir(*original_.opened.directory)) {
            return scrubbed();
        }
        return Done{};
    }

    Status checkMetaProperties() const
    {
        const std::optional<MetaProperties>& ofOriginal = originalRoot_->meta;
        const std::optional<MetaProperties>& ofCopy = copyRoot_->meta;
        if (!ofOriginal) {
            return Done{};
        }
        if (!ofCopy) {
            return notACopy(sentence(TR("it has no %1"), {arg::name(kMetaPropertiesFile)}));
        }
        if (ofOriginal->fault) {
            return Done{}; // the IDs in a corrupt file prove nothing
        }

        for (const char* const key : {"cluster.id", "node.id", "directory.id"}) {
            const std::string* const originalId = idInMetaProperties(*ofOriginal, key);
            const std::string* const copyId = idInMetaProperties(*ofCopy, key);
            if (originalId != nullptr && copyId != nullptr && *copyId != *originalId) {
                return otherId(key, *copyId, *originalId);
            }
        }
        return Done{};
    }

    Status checkPartitionDir()
    {
        // `place` moves the copy. If root files lie beside it (`known`), that would take a replica away from its
        // broker. There are two exceptions. A log dir that --output wrote from this original belongs to no broker. And
        // copying a scrubbed partition out would not help, so checkPartition() refuses it with the real reason.
        const bool liesInLogDir = copyRoot_->known && isInService(copy_.opened.partitionDir);
        if (liesInLogDir && !writtenFromOriginal_ && !markOf(copy_.path, kScrubbedMark)) {
            return refusal(TR("%1 is inside a log directory, and the place command would move it out. To use it as "
                              "a replacement for %2, first copy it out of that log directory"));
        }

        // The user chooses the name of an --output directory, so the name of its source counts if that is known.
        const std::string source = copy_.source();
        const std::string copyName = lastName(source.empty() ? copy_.path : source);
        if (namesOtherPartition(copyName)) {
            return otherId("partition", copyName, original_.opened.partitionDir);
        }

        return checkPartition(copy_.opened.partitionDir, original_.opened.partitionDir);
    }

    /// A name such as "fix-2" is a valid partition name too. So a name only speaks against the copy if it is of the
    /// original's topic, or of a partition in the original's log dir.
    bool namesOtherPartition(const std::string& copyName) const
    {
        const std::optional<PartitionDirName> original = parsePartitionDirName(original_.opened.partitionDir);
        const std::optional<PartitionDirName> copy = parsePartitionDirName(copyName);
        if (!original || !copy) {
            return false;
        }
        if (copy->topic == original->topic) {
            return copy->partition != original->partition;
        }

        // If the copy lies beside the original, the directory of that name can be the copy itself.
        const auto sibling = original_.opened.directory->find(copyName);
        const bool liesBesideOriginal = parentPath(copy_.path) == parentPath(original_.path);
        return sibling && sibling.value() && !liesBesideOriginal;
    }

    /// Checks one partition dir of the copy against the original's, and adds what it lacks to the loss.
    Status checkPartition(const std::string& copyDir, const std::string& originalDir)
    {
        ASSIGN_OR_RETURN(const PartitionDir original,
                         glancePartition(original_.opened.directory, originalDir, originalRoot_));
        ASSIGN_OR_RETURN(const auto copyEntry, copy_.opened.directory->find(copyDir));

        // A partition that the copy of a log dir lacks is compared as an empty one, so all its records count as lost.
        PartitionDir copy;
        copy.root = copyRoot_;
        if (copyEntry) {
            ASSIGN_OR_RETURN(copy, glancePartition(copy_.opened.directory, copyDir, copyRoot_));
            if (bringsFiller(copy, original)) {
                return scrubbed();
            }
        }

        RETURN_IF_ERROR(checkTopicId(copy, original));

        ASSIGN_OR_RETURN(const Comparison compared, compareBatches(copy, original));
        addPlaceLoss(loss_, original, compared, context_);
        return checkRecords(compared, originalDir);
    }

    Result<Comparison> compareBatches(const PartitionDir& copy, const PartitionDir& original) const
    {
        std::array<CompareInput, 2> sides;
        sides[numberOf(kSideOfOriginal)] = {.partition = &original, .segments = original.segments};
        sides[numberOf(kSideOfCopy)] = {.partition = &copy, .segments = copy.segments};

        // What cannot be read counts as corrupt: lost if it is the copy's, and no loss if it is the original's.
        // `place` moves the original aside and does not delete it, so a file that was merely unreadable is not
        // destroyed.
        const auto ignoreUnreadable = [](const Error&) {};
        return compareLogs(sides, context_, ignoreUnreadable);
    }

    Status checkTopicId(const PartitionDir& copy, const PartitionDir& original) const
    {
        const std::string copyId = topicIdOf(copy);
        const std::string originalId = topicIdOf(original);
        // A copy without a valid topic ID contradicts nothing. Its batches are still compared.
        if (copyId.empty() || copyId == originalId) {
            return Done{};
        }

        // The original's topic ID may be the very thing that was repaired. Then the copy has the ID that the cluster
        // metadata gives the topic, or without metadata that of the topic's other partitions.
        const auto metadata = readClusterState(*original.directory, {.stop = context_.stop});
        const bool canLookUp = metadata && metadata.value() && original.name;
        const ClusterTopic* const topic = canLookUp ? metadata.value()->topicNamed(original.name->topic) : nullptr;
        const std::string& expectedId = topic != nullptr ? topic->id : originalId;
        if (expectedId.empty() || expectedId == copyId) {
            return Done{};
        }
        if (topic == nullptr && isTopicIdOfSibling(copyId, original)) {
            return Done{};
        }
        return otherId("topic_id", copyId, expectedId);
    }

    /// Only other records at the same offsets can show that the logs are unrelated. Missing records cannot.
    Status checkRecords(const Comparison& compared, const std::string& dir) const
    {
        // RangeState::Records counts the batches whose records differ. With RangeState::Epoch, only the epoch differs,
        // and with SameRecords only the way in which the records are put into batches. Differing records always give a
        // `divergence`, so the second test only guards its use below.
        if (batchesOfOriginal(compared, RangeState::Records) == 0 || !compared.divergence) {
            return Done{};
        }

        const TextArgs where = {arg::path(dir), arg::offset(compared.divergence->offset.value)};
        if (differsOnlyInContent(*compared.divergence)) {
            return notACopy(sentence(
                TR("in %1, the batch at offset %2 is the same except for its keys or values, as in a scrubbed copy"),
                where));
        }

        // A true copy can have other records at some offsets, because a repair that corrects a base offset moves them.
        const std::uint64_t commonBatches = batchesOfOriginal(compared, RangeState::Equal) +
                                            batchesOfOriginal(compared, RangeState::SameRecords) +
                                            batchesOfOriginal(compared, RangeState::Epoch);
        if (writtenFromOriginal_ || commonBatches > 0) {
            return Done{};
        }
        return notACopy(
            sentence(TR("in %1, the records at offset %2 differ, and the two logs have no batch in common"), where));
    }

    /// In `pattern`, %1 is the copy and %2 the original.
    Error refusal(const char* pattern) const
    {
        return makeError(Errc::Refused, pattern, {arg::path(copy_.path), arg::path(original_.path)});
    }

    Error notACopy(Text why) const
    {
        return makeError(Errc::Refused, TR("%1 is not a copy of %2: %3"),
                         {arg::path(copy_.path), arg::path(original_.path), why});
    }

    Error otherId(const char* key, const std::string& ofCopy, const std::string& expected) const
    {
        return notACopy(
            sentence(TR("its %1 is %2 instead of %3"), {arg::name(key), arg::path(ofCopy), arg::path(expected)}));
    }

    Error scrubbed() const { return notACopy(sentence(TR("it was scrubbed, so its records are filler"))); }

    const PlacedDir& copy_;
    const PlacedDir& original_;
    const RunContext& context_;
    const bool writtenFromOriginal_; // proves that it is a copy, but false proves nothing
    std::shared_ptr<const RootState> copyRoot_;
    std::shared_ptr<const RootState> originalRoot_;
    PlaceLoss loss_;
};

} // namespace

std::string PlacedDir::source() const
{
    if (const std::optional<std::string> ownSource = markOf(path, kCopyOfMark)) {
        return *ownSource;
    }
    // If --output wrote a whole log dir, only that has the attribute, and its partition dirs have kept their names.
    if (const std::optional<std::string> sourceLogDir = markOf(parentPath(path), kCopyOfMark)) {
        return resolvedPath(joinPath(*sourceLogDir, lastName(path))).value_or("");
    }
    return {};
}

Result<PlaceLoss> checkCopy(const PlacedDir& copy, const PlacedDir& original, const RunContext& context)
{
    return CopyCheck(copy, original, context).run();
}

} // namespace core
