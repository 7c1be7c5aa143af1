#pragma once
// The two sides of a difference: two replicas, two files, or one file before and after a repair.

#include <array>
#include <functional>

#include "core/storage/open/open.h"
#include "core/storage/segment/partition.h"

namespace core {

/// The indexes of every array of two in a difference.
inline constexpr std::size_t kLeftSide = 0;
inline constexpr std::size_t kRightSide = 1;
inline constexpr std::array<std::size_t, 2> kBothSides = {kLeftSide, kRightSide};

constexpr std::size_t oppositeOf(std::size_t side)
{
    return 1 - side;
}

struct DiffFile {
    std::string name = {};
    Offset base = {};
    std::uint64_t size = 0;
    std::function<Result<FileContent>()> open = {};
};

struct DiffSide {
    Text name = {};       // "Broker 2"
    Text onlyHere = {};   // "Only on broker 2"
    std::string dir = {}; // shown before a file's name; not escaped
    std::vector<DiffFile> files = {};
    std::shared_ptr<const PartitionDir> partition = {}; // null unless `files` are its whole log
};

struct DiffInput {
    FileKind kind = FileKind::Log;
    std::array<DiffSide, 2> sides = {};
    std::vector<PartitionDir> voters = {}; // the other replicas, which can form a majority with one side

    bool holdsBatches() const { return FileName{.kind = kind}.holdsBatches(); }
};

/// The partition that `other` names, or the one called `dir` if it is a log dir.
Result<PartitionDir> partitionToCompare(const Opened& other, const std::string& dir);

/// Compares the whole logs if no file is named. A file that only one side names is compared with its namesake.
Result<DiffInput> diffOfReplicas(const PartitionDir& left, const PartitionDir& right,
                                 std::array<std::string, 2> files = {});

DiffInput diffOfChange(const std::string& file, const FileContent& before, const FileContent& after);

/// Nothing unless both are known.
std::optional<bool> haveSameTopicId(const DiffInput& input);

/// "Broker 2"; empty if the node ID is unknown.
Text brokerNameOfReplica(const PartitionDir& replica);

} // namespace core
