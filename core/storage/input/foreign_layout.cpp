// Words the error for a path in which no Kafka data was found. The caller classifies the names of the files that are
// there with foreignLayoutOf(), and describeForeignLayout() then tells the user what they have opened instead, such as
// ZooKeeper's data or the server logs. A new layout needs patterns in kLayoutPatterns and a sentence in
// layoutSentence().

#include "core/storage/input/foreign_layout.h"

#include <algorithm>
#include <array>
#include <fnmatch.h>

#include "core/base/kafka_names.h"
#include "core/storage/input/lone_file.h"

namespace core {

namespace {

struct LayoutPattern {
    const char* glob;
    ForeignLayout layout;
};

/// The first pattern that matches decides.
constexpr auto kLayoutPatterns = std::to_array<LayoutPattern>({
    {".redpanda_data_dir", ForeignLayout::Redpanda},
    {"[0-9]*-[0-9]*-v1.log", ForeignLayout::Redpanda}, // OFFSET-TERM-v1.log
    {"[0-9]*-[0-9]*-v1.base_index", ForeignLayout::Redpanda},
    {"*.rsm-manifest", ForeignLayout::TieredStorage},
    {"[0-9]*-??????????????????????.log", ForeignLayout::TieredStorage}, // OFFSET-SEGMENTID.log
    {"acceptedEpoch", ForeignLayout::ZooKeeper},
    {"myid", ForeignLayout::ZooKeeper},
    {"state-change.log", ForeignLayout::ApplicationLogs},
    {"kafkaServer-gc.log", ForeignLayout::ApplicationLogs},
    {"server.log", ForeignLayout::ApplicationLogs},
    {"zookeeper*.log*", ForeignLayout::ApplicationLogs},
    {"zookeeper*.out", ForeignLayout::ApplicationLogs},
    {"*.tar", ForeignLayout::Archive},
    {"*.tar.*", ForeignLayout::Archive},
    {"*.tgz", ForeignLayout::Archive},
    {"*.zip", ForeignLayout::Archive},
    {"*.7z", ForeignLayout::Archive},
    {"*.rar", ForeignLayout::Archive},
});

const char* layoutSentence(ForeignLayout layout)
{
    switch (layout) {
    case ForeignLayout::Redpanda:
        return TR(
            "%1 contains Redpanda data, whose on-disk format is not Kafka's. Read its records with "
            "tools/offline_log_viewer from the Redpanda repository, or with rpk topic consume from a running cluster.");
    case ForeignLayout::TieredStorage:
        return TR("%1 contains tiered storage objects, not a log directory. Open a single .log object; "
                  "it is readable unless the storage plugin compressed or encrypted it.");
    case ForeignLayout::ZooKeeper:
        return TR("%1 contains ZooKeeper data, but no Kafka log directory. Open the directory named by "
                  "log.dirs in server.properties.");
    case ForeignLayout::ApplicationLogs:
        return TR("%1 contains server logs, not a broker's data. Open the directory named by "
                  "log.dirs in server.properties.");
    case ForeignLayout::RenamedFile:
        return TR("%1 contains no log directory or partition. %2 may be a renamed Kafka file: open it directly.");
    case ForeignLayout::Archive:
        return TR("No Kafka log directory, partition or segment was found in %1 or in the archives it contains.");
    case ForeignLayout::None:
        break;
    }
    return TR("%1 contains no Kafka log directory, partition or segment. Open the directory named by "
              "log.dirs, or pass the results of check --jsonl to seglens report --from.");
}

} // namespace

ForeignLayout foreignLayoutOf(const std::string& fileName)
{
    for (const LayoutPattern& pattern : kLayoutPatterns) {
        if (::fnmatch(pattern.glob, fileName.c_str(), 0) == 0) {
            return pattern.layout;
        }
    }
    // A Kafka file name inside a longer one is what a browser or a ticket system leaves.
    return embeddedKafkaName(fileName).empty() ? ForeignLayout::None : ForeignLayout::RenamedFile;
}

bool isNamedLikeArchive(std::string_view name)
{
    constexpr auto kEndings = std::to_array<std::string_view>({".tar", ".tar.gz", ".tar.zst", ".tar.xz", ".tar.bz2",
                                                               ".tar.lz4", ".tgz", ".tzst", ".txz", ".tbz2", ".zip",
                                                               ".ZIP", ".7z", ".rar", ".001", ".z01", ".tar.gz.aa"});
    // macOS stores the attributes of x.zip in a file ._x.zip, which is no archive.
    return !name.substr(name.rfind('/') + 1).starts_with("._") &&
           std::ranges::any_of(kEndings, [name](std::string_view ending) { return name.ends_with(ending); });
}

Text describeForeignLayout(ForeignLayout layout, const std::string& path, const std::string& example)
{
    return sentence(layoutSentence(layout), {arg::path(path), arg::path(example)});
}

bool isSystemDir(std::string_view name)
{
    constexpr auto kNames = std::to_array<std::string_view>(
        {"__MACOSX", kLostAndFoundDir, "System Volume Information", "$RECYCLE.BIN", ".snapshot", ".zfs", ".git"});
    // What a step has moved out of a log dir (moveOutCommand()) would be read as a further node.
    const bool wasMovedOut = name.find("-old.seglens.") != std::string_view::npos;
    return std::ranges::count(kNames, name) > 0 || name.starts_with(".Trash") || wasMovedOut;
}

} // namespace core
