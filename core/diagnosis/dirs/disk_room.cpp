// Supplies the figures of the finding about a full disk: the free space, what a startup needs, and what takes up most
// of the disk.
//
// The case (`subject`) is everything that the user gave, and `logDir` an index into its log dirs. What the user asked
// about is in view. A story is what the server logs of one broker say together, and a match is all occurrences of one
// known message in them. An inventory has the size of each replica.

#include "core/diagnosis/dirs/disk_room.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/diagnosis/inventory/file_system.h"

namespace core {

const LogMatch* loggedFullDisk(const Case& subject, const Broker& broker)
{
    // The only broker of a case also takes a log that does not show its node ID.
    const LogStory* const story = subject.evidence().storyOf(broker.nodeId, subject.brokers().size() == 1);
    if (story == nullptr) {
        return nullptr;
    }
    for (const LogMatch& match : story->matches) {
        if (std::string_view(match.message->id) == "disk-full" && failedLastRun(match.role)) {
            return &match;
        }
    }
    return nullptr;
}

std::optional<DiskRoom> diskRoomOf(const Case& subject, std::size_t logDir)
{
    const std::optional<FileSystem> fileSystem = fileSystemForStartup(subject, logDir);
    if (!fileSystem) {
        return std::nullopt;
    }
    DiskRoom room{.fileSystem = *fileSystem, .neededBytes = bytesNeededToStart(*fileSystem)};

    // A broker that fails on a full disk leaves a little space behind, as when it removes a half-written segment. If
    // less than one percent is free, nobody has made room since. That holds only for the broker's own disk, which
    // fileSystemOf() returns, and not for the one that a copy lies on.
    if (loggedFullDisk(subject, subject.brokerOf(logDir)) != nullptr && fileSystemOf(subject, logDir)) {
        room.neededBytes = std::max(room.neededBytes, fileSystem->capacityBytes / 100);
    }
    return room;
}

std::optional<DiskContents> diskContentsOf(const Case& subject, std::size_t logDir, const RunContext& context)
{
    const std::optional<FileSystem> fileSystem = fileSystemForStartup(subject, logDir);
    if (!fileSystem) {
        return std::nullopt;
    }

    // The broker's log dirs on the same file system are measured together.
    std::vector<std::size_t> sharing;
    std::map<std::size_t, std::optional<std::vector<std::string>>> inView;
    for (const std::size_t each : subject.brokerOf(logDir).logDirs) {
        const std::optional<FileSystem> other = fileSystemForStartup(subject, each);
        const bool isWhollyInView = !subject.logDirs()[each].onlyDirs();
        if (other && other->id == fileSystem->id && isWhollyInView) {
            sharing.push_back(each);
            // No list of partitions stands for the whole log dir.
            inView[each] = std::nullopt;
        }
    }
    if (!inView.contains(logDir)) {
        return std::nullopt;
    }

    Result<Inventory> inventory =
        takeInventory(subject.viewing(inView), InventoryDepth::Sizes, context.withoutProgress());
    if (!inventory) {
        return std::nullopt;
    }
    DiskContents contents{.inventory = std::move(inventory.value())};
    for (const std::size_t each : sharing) {
        contents.inventory.logDirs[each].fileSystem = fileSystem;
    }
    contents.use = diskUseOf(contents.inventory, sharing);
    if (!contents.use.space) {
        return std::nullopt;
    }
    return contents;
}

Text largestDiskUseText(const Case& subject, std::size_t logDir, const DiskRoom& room, const RunContext& context)
{
    const TextArg capacity = arg::fileSize(room.fileSystem.capacityBytes);
    const std::optional<DiskContents> contents = diskContentsOf(subject, logDir, context);
    if (!contents) {
        return sentence(TR("The disk size is %1."), {capacity});
    }

    struct Part {
        std::uint64_t bytes;
        const char* words;
    };
    const DiskUse& use = contents->use;
    const Part parts[] = {
        {use.topicBytes, TR("Topics use %1 of the disk's %2.")},
        {use.internalBytes, TR("Internal topics use %1 of the disk's %2.")},
        {use.space->serverLogBytes.value_or(0), TR("Server logs use %1 of the disk's %2.")},
        {use.space->otherBytes, TR("Files other than the log segments use %1 of the disk's %2.")},
    };
    const Part& largest = *std::ranges::max_element(parts, {}, &Part::bytes);
    return sentence(largest.words, {arg::fileSize(largest.bytes), capacity});
}

} // namespace core
