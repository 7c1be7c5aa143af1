// The root files of each log dir (health checks 10), and its file system (11).

#include "core/diagnosis/dirs/root_check.h"

#include <algorithm>
#include <array>
#include <set>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/io/path_status.h"
#include "core/records/statistics/topic_size.h"
#include "core/storage/internal_topics/cluster_settings.h"
#include "core/storage/open/open.h"

namespace core {

namespace {

constexpr std::uint64_t kNotableTopicBytes = std::uint64_t{32} << 20; // on a disk that is not full
constexpr std::size_t kMany = 3;

struct CheckpointFile {
    FileKind kind;
    const char* name;
    OffsetCheckpoint RootState::*content;
    bool readAtStart;
    const char* fixVariant; // of the finding about a malformed file; null for the row's own fix
};
constexpr std::array<CheckpointFile, 4> kCheckpoints{
    {{FileKind::RecoveryPointCheckpoint, kRecoveryPointFile, &RootState::recoveryPoints, true, nullptr},
     {FileKind::LogStartCheckpoint, kLogStartFile, &RootState::logStarts, true, "log-start-offsets"},
     {FileKind::ReplicationCheckpoint, kHighWatermarkFile, &RootState::highWatermarks, false, "high-watermarks"},
     {FileKind::CleanerCheckpoint, kCleanerPointFile, &RootState::cleanerPoints, false, "cleaner-offsets"}}};

class RootCheck {
public:
    RootCheck(const LogDirFacts& facts, const CheckOptions& options, const std::function<void(FindingDraft)>& sink)
        : facts_(facts)
        , root_(*facts.root)
        , options_(options)
        , sink_(sink)
    {
    }

    void run()
    {
        if (root_.known) {
            checkpoints();
            leftovers();
            marker();
            lock();
            rootDir();
        }
        foreignDirs();
        if (facts_.whole) {
            diskRoom();
            liveCopy();
            missingIndexes();
        }
    }

private:
    const Release& release() const { return options_.settings.release; }

    void checkpoints()
    {
        for (const CheckpointFile& each : kCheckpoints) {
            const NamedFile* const found = liveRootFile(root_, each.kind);
            if (found == nullptr) {
                continue;
            }
            const OffsetCheckpoint& content = root_.*each.content;
            if (content.fault) {
                malformed(each, *found, *content.fault);
            } else if (facts_.whole) {
                staleLines(each, content);
            }
        }
    }

    void malformed(const CheckpointFile& each, const NamedFile& found, const TextFileFault& fault)
    {
        const bool swallowed = !rulesOf(release()).ioTakesDirOffline ||
                               (each.readAtStart && fault.numberFormat && rulesOf(release()).numberFormatLeaks);
        FindingDraft finding =
            draftOfLogDir("ck-malformed", swallowed ? Severity::Degraded : Severity::Offline, {}, each.name);
        finding.fact("line", fault.line).fact("fileSize", found.entry.size).phrase("reason", fault.what);
        finding.places = {{fault.pos, found.entry.size - std::min(fault.pos, found.entry.size), {}}};
        if (swallowed) {
            finding.variant("ignored");
        } else if (!each.readAtStart) {
            finding.variant("read-later");
        }
        if (each.fixVariant != nullptr) {
            finding.variant(each.fixVariant);
        }
        sink_(std::move(finding));
    }

    void staleLines(const CheckpointFile& each, const OffsetCheckpoint& content)
    {
        std::set<std::pair<std::string, std::int32_t>> here;
        for (const PartitionFacts& partition : facts_.partitions) {
            if (partition.name) {
                here.emplace(partition.name->topic, partition.name->partition);
            }
        }
        PlaceList places;
        const PartitionOffset* first = nullptr;
        for (const PartitionOffset& line : content.entries) {
            if (!here.contains({line.topic, line.partition})) {
                first = first != nullptr ? first : &line;
                places.add({line.pos, 0, line.offset});
            }
        }
        if (first == nullptr || root_.lock == LockState::Held) { // its next checkpoint drops the line
            return;
        }
        FindingDraft finding = draftOfLogDir("ck-stale-partition-line", Severity::Info, {}, each.name);
        finding.fact("topicPartition", shownTopicPartition(first->topic, first->partition));
        addPlaces(finding, std::move(places));
        sink_(std::move(finding));
    }

    void leftovers()
    {
        if (root_.lock == LockState::Held) {
            return; // each checkpoint is first written to a .tmp file
        }
        for (const NamedFile& each : root_.files) {
            if (each.name.state != FileState::Temporary || each.name.kind == FileKind::Foreign) {
                continue;
            }
            sink_(draftOfLogDir("ck-tmp-left", Severity::Info, {}, each.entry.name));
        }
    }

    void marker()
    {
        if (!root_.marker || root_.marker->brokerEpoch || !rulesOf(release()).markerHasBrokerEpoch ||
            usesKraftBy(root_, release()) != Tri::Yes) {
            return;
        }
        sink_(draftOfLogDir("marker-bad-json", Severity::Info, {}, kCleanShutdownFile));
    }

    void lock()
    {
        if (root_.lock == LockState::Held) {
            sink_(draftOfLogDir("lock-held", Severity::Info, {}, kLockFile));
        }
        const NamedFile* const found = liveRootFile(root_, FileKind::Lock);
        if (found == nullptr || !facts_.brokerUid ||
            permits(found->entry.uid, found->entry.mode, *facts_.brokerUid, Access::Write)) {
            return;
        }
        FindingDraft finding = draftOfLogDir("lock-not-writable", Severity::Offline, {}, kLockFile);
        finding.fact("user", *facts_.brokerUid).fact("owner", found->entry.uid);
        sink_(std::move(finding));
    }

    void rootDir()
    {
        const std::optional<std::string> path = facts_.directory->diskPath();
        const std::optional<PathStatus> status = path ? statusOf(*path) : std::nullopt;
        if (!status || !facts_.brokerUid ||
            permits(status->uid, status->mode, *facts_.brokerUid, Access::Write | Access::Search)) {
            return;
        }
        FindingDraft finding = draftOfLogDir("fs-dir-not-writable", Severity::Offline, {}, {});
        finding.variant("log-dir").fact("user", *facts_.brokerUid).fact("logDirOwner", status->uid);
        sink_(std::move(finding));
    }

    /// The partition that the checkpoints list, that has no directory, and after which only this folder is named.
    std::string formerNameOf(const std::string& dir) const
    {
        for (const PartitionOffset& entry : root_.highWatermarks.entries) {
            const std::string name = entry.topic + '-' + std::to_string(entry.partition);
            const auto isNamedAfter = [&name](const std::string& folder) {
                const char next = folder.size() > name.size() ? folder[name.size()] : '\0';
                return folder.starts_with(name) && (next < '0' || next > '9');
            };
            if (isNamedAfter(dir) && escapeName(name) == name &&
                std::ranges::count_if(facts_.partitions, isNamedAfter, &PartitionFacts::dir) == 1) {
                return name;
            }
        }
        return {};
    }

    void foreignDirs()
    {
        for (const std::string& dir : facts_.foreignDirs) {
            const auto nested = facts_.nestedLogDirs.find(dir);
            if (!root_.known && nested == facts_.nestedLogDirs.end()) {
                continue; // no broker loads this folder, so names in it do not matter
            }
            FindingDraft finding = draftOfLogDir("dir-foreign-name", Severity::Fatal, {}, dir);
            if (dir == "__MACOSX") {
                finding.variant("unpacked");
            } else if (dir == kLostAndFoundDir) {
                finding.variant("file-system");
            } else if (std::ranges::count(facts_.partitions, dir, &PartitionFacts::dir) > 0) {
                const std::string former = formerNameOf(dir);
                former.empty() ? finding.variant("holds-segments")
                               : finding.variant("renamed").fact("formerName", former);
            } else if (const auto entries = facts_.directory->names(dir); !entries || !entries.value().empty()) {
                finding.variant("other-program");
            }
            if (nested != facts_.nestedLogDirs.end()) {
                finding.variant("container").fact("logDir", nested->second);
                if (!root_.known || parsePartitionDirName(dir)) {
                    finding.severity = root_.known ? Severity::Loss : Severity::Degraded;
                    finding.variant(root_.known ? "loaded-as-partition" : "outside-log-dir");
                }
            }
            sink_(std::move(finding));
        }
    }

    void diskRoom()
    {
        const std::optional<FreeSpaceFacts>& space = facts_.space;
        std::uint64_t needed = 0;
        for (const PartitionFacts& partition : facts_.partitions) {
            needed += partition.indexRoom;
        }
        // The index files have holes: what lacks room for all of them can still start, what has no room at all cannot.
        const bool full = space && space->freeBytes < space->neededBytes;
        largestTopic(full || facts_.loggedFull ? 1 : kNotableTopicBytes);
        if (!root_.known || !space || space->freeBytes >= needed + space->neededBytes) {
            return;
        }
        const bool empties = full && rulesOf(release()).ioIsInvalidOffset && !root_.cleanMarker;
        const Severity severity = empties ? Severity::Loss : full ? Severity::Offline : Severity::Info;
        FindingDraft finding = draftOfLogDir("fs-disk-full", severity, {}, {});
        finding.fact("freeBytes", space->freeBytes).fact("indexBytes", needed);
        finding.fact("neededBytes", space->neededBytes).phrase("use", space->use);
        if (empties) {
            finding.variant("empties-segment");
        } else if (!full) {
            finding.variant("enough-to-start");
        }
        sink_(std::move(finding));
    }

    void largestTopic(std::uint64_t leastBytes)
    {
        std::map<std::string_view, std::pair<std::uint64_t, const PartitionFacts*>> topics;
        std::uint64_t total = 0;
        for (const PartitionFacts& partition : facts_.partitions) {
            total += partition.logBytes;
            if (partition.name && partition.name->state == PartitionDirState::Live &&
                partition.dir != kClusterMetadataDir) {
                topics.try_emplace(partition.name->topic, 0, &partition).first->second.first += partition.logBytes;
            }
        }
        const auto largest = std::ranges::max_element(topics, {}, [](const auto& each) { return each.second.first; });
        if (!root_.known || largest == topics.end() || largest->second.first < leastBytes) {
            return;
        }
        const auto& [bytes, first] = largest->second;
        if (const Result<PartitionDir> partition = glancePartition(facts_.directory, first->dir, facts_.root)) {
            const Settings settings = settingsOfTopic(options_.settings, options_.cluster.get(), first->name->topic,
                                                      root_.meta ? nodeIdOf(*root_.meta) : std::nullopt);
            FindingDraft finding = draftOfLogDir("disk-largest-topic", Severity::Info, {}, {});
            finding.fact("topic", escapeName(first->name->topic)).fact("bytes", bytes);
            finding.phrase("use", topicSizeText(partition.value(), settings, bytes, total));
            if (!cleanupPolicyOf(partition.value(), settings).deletes) {
                finding.variant("compacted");
            }
            sink_(std::move(finding));
        }
    }

    void liveCopy()
    {
        std::size_t zeroTailed = 0;
        std::size_t ahead = 0;
        std::size_t withData = 0;
        std::size_t live = 0;
        for (const PartitionFacts& partition : facts_.partitions) {
            if (!partition.name || partition.name->state != PartitionDirState::Live || partition.logs == 0) {
                continue;
            }
            ++live;
            zeroTailed += partition.zeroTailed ? 1 : 0;
            ahead += partition.aheadOfLog ? 1 : 0;
            withData += partition.activeHasData ? 1 : 0;
        }
        const bool widespread = live >= kMany && zeroTailed * 2 > withData;
        const bool inconsistent = zeroTailed > 0 && ahead > 0;
        if (!root_.known || root_.cleanMarker || root_.lock == LockState::Held || !(widespread || inconsistent)) {
            return;
        }
        FindingDraft finding = draftOfLogDir("fs-live-copy", ahead > 0 ? Severity::Wrong : Severity::Info, {}, {});
        finding.fact("partitions", live).fact("zeroTailed", zeroTailed).fact("aheadOfLog", ahead);
        if (ahead > 0) {
            finding.variant("checkpoints-ahead");
        }
        sink_(std::move(finding));
    }

    /// Where no partition has enough logs to tell by itself.
    void missingIndexes()
    {
        std::uint64_t logs = 0;
        std::uint64_t missing = 0;
        for (const PartitionFacts& partition : facts_.partitions) {
            if (partition.logs >= kMany && partition.logsWithoutIndex * 2 > partition.logs) {
                return;
            }
            logs += partition.logs;
            missing += partition.logsWithoutIndex;
        }
        if (logs < kMany || missing * 2 <= logs) {
            return;
        }
        FindingDraft finding = draftOfLogDir("copy-without-indexes", Severity::Degraded, {}, {});
        finding.variant("log-dir").fact("withoutIndex", missing).fact("logs", logs);
        if (!rulesOf(release()).missingIndexRecovers) {
            finding.variant("not-rebuilt");
        }
        sink_(std::move(finding));
    }

    const LogDirFacts& facts_;
    const RootState& root_;
    const CheckOptions& options_;
    const std::function<void(FindingDraft)>& sink_;
};

} // namespace

void checkRootFiles(const std::vector<LogDirFacts>& logDirs, const CheckOptions& options, const RootSink& sink)
{
    for (std::size_t i = 0; i < logDirs.size(); ++i) {
        const std::function<void(FindingDraft)> own = [&](FindingDraft finding) {
            sink(i, std::move(finding).finish());
        };
        RootCheck(logDirs[i], options, own).run();
    }
}

} // namespace core
