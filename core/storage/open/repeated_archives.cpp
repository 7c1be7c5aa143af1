// The small files, the logs and the file list all come from the later archive, so that they show one moment. Of the
// earlier archive, only these are added:
//   - A .log file that the later one lacks, if its indexes have not changed between the two. If the broker has appended
//     to it since, the file list shows a larger size, and it counts as sent in part.
//   - The metadata log, if the later one has none. The file list shows whether that has grown, too.
// Nothing is added to a disk that was replaced between the two, because its broker no longer has those files.
// Nor is anything added to a folder, which has all that its broker has. The earlier archive is only compared with it.

#include "core/storage/open/repeated_archives.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "core/base/byte_cursor.h"
#include "core/base/kafka_names.h"
#include "core/base/paragraph.h"
#include "core/base/pieces.h"
#include "core/format/file_name.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/open/open_input.h"

namespace core {

namespace {

constexpr const char* kListOfArchive = "files.txt";

bool isSameInBoth(const Directory& a, const Directory& b, const std::string& path)
{
    const Result<FileContent> ofA = a.open(path);
    const Result<FileContent> ofB = b.open(path);
    return ofA && ofB && haveSameBytes(ofA.value(), ofB.value());
}

/// Returns the first line of a small file that begins with `start`. It is empty if there is none, or no such file.
std::string lineOfFileStarting(const Directory& folder, const std::string& file, std::string_view start)
{
    constexpr std::size_t kMostBytes = 4096;
    const Result<FileContent> content = folder.open(file);
    if (!content) {
        return {};
    }
    for (const std::string_view line : piecesOf(textOf(content.value().bytes(0, kMostBytes)), "\r\n")) {
        if (line.starts_with(start)) {
            return std::string(line);
        }
    }
    return {};
}

/// Whether the disk was replaced, emptied or formatted between the two archives. A meta.properties that was only
/// corrected or written again does not show that.
bool wasDiskReplaced(const Directory& later, const Directory& earlier)
{
    const auto hasChanged = [&](std::string_view key) {
        const std::string before = lineOfFileStarting(earlier, kMetaPropertiesFile, key);
        const std::string after = lineOfFileStarting(later, kMetaPropertiesFile, key);
        return !before.empty() && !after.empty() && before != after;
    };
    if (hasChanged("directory.id=")) {
        return true;
    }

    bool hadPartitions = false;
    for (const DirEntry& entry : entriesOrNone(earlier, "")) {
        if (entry.kind != EntryKind::Directory || entry.name == kClusterMetadataDir) {
            continue;
        }
        if (later.names(entry.name)) {
            return false;
        }
        hadPartitions = true;
    }

    const bool hasDiskId = !lineOfFileStarting(earlier, kMetaPropertiesFile, "directory.id=").empty();
    return hadPartitions || (!hasDiskId && hasChanged("cluster.id="));
}

/// A log dir of the later archive, with what the earlier one adds.
class LogDirOfTwoArchives : public Directory {
public:
    LogDirOfTwoArchives(std::shared_ptr<const Directory> later, std::shared_ptr<const Directory> earlier)
        : later_(std::move(later))
        , earlier_(std::move(earlier))
        , wasReplaced_(wasDiskReplaced(*later_, *earlier_))
    {
        if (wasReplaced_ || later_->diskPath()) {
            return;
        }
        for (const DirEntry& entry : entriesOrNone(*earlier_, "")) {
            if (entry.name == kClusterMetadataDir && !later_->names(entry.name)) {
                addMetadataLog(entry);
            } else if (entry.kind == EntryKind::Directory) {
                addSegmentsOf(entry.name);
            }
        }
    }

    Result<std::vector<DirEntry>> list(const std::string& dir) const override
    {
        if (!added_.contains(dir)) {
            return later_->list(dir);
        }
        std::vector<DirEntry> entries = entriesOrNone(*later_, dir);
        entries.insert(entries.end(), added_.at(dir).begin(), added_.at(dir).end());
        std::ranges::sort(entries, {}, &DirEntry::name);
        return entries;
    }

    Result<std::optional<DirEntry>> find(const std::string& path) const override { return holderOf(path).find(path); }
    Result<FileContent> open(const std::string& path) const override { return holderOf(path).open(path); }
    std::string displayPath(const std::string& path) const override { return later_->displayPath(path); }
    std::optional<std::string> diskPath() const override { return later_->diskPath(); }
    Result<std::vector<DirEntry>> names(const std::string& dir) const override
    {
        return added_.contains(dir) ? list(dir) : later_->names(dir);
    }
    Result<FileContent> readPart(const std::string& path, std::uint64_t pos, std::size_t length) const override
    {
        return holderOf(path).readPart(path, pos, length);
    }
    bool hasRootFiles() const override { return later_->hasRootFiles(); }

    bool addsNothing() const { return added_.empty(); }
    bool wasReplaced() const { return wasReplaced_; }

    /// With three archives, `later_` already joins the newer two.
    std::vector<const Directory*> replacedDisks() const
    {
        std::vector<const Directory*> disks = replacedDisksOf(*later_);
        if (wasReplaced_) {
            disks.push_back(earlier_.get());
        }
        return disks;
    }

    std::vector<std::shared_ptr<const Directory>> earlierStates() const
    {
        std::vector<std::shared_ptr<const Directory>> states = earlierStatesOf(*later_);
        states.push_back(earlier_);
        return states;
    }

private:
    const Directory& holderOf(const std::string& path) const
    {
        return addedPaths_.contains(path) ? *earlier_ : *later_;
    }

    void add(const std::string& dir, const DirEntry& entry)
    {
        added_[dir].push_back(entry);
        addedPaths_.insert(joinPath(dir, entry.name));
    }

    void addMetadataLog(const DirEntry& dir)
    {
        add("", dir);
        for (const DirEntry& file : entriesOrNone(*earlier_, dir.name)) {
            add(dir.name, file);
        }
    }

    void addSegmentsOf(const std::string& dir)
    {
        const std::vector<DirEntry> ofLater = entriesOrNone(*later_, dir);
        for (const DirEntry& file : entriesOrNone(*earlier_, dir)) {
            const FileName name = parseFileName(file.name);
            const bool isSegment = name.kind == FileKind::Log && name.state == FileState::Live && name.base;
            if (!isSegment || entryNamed(ofLater, file.name) != nullptr) {
                continue;
            }
            const auto isUnchanged = [&](std::string_view suffix) {
                return isSameInBoth(*earlier_, *later_, joinPath(dir, segmentFileName(*name.base, suffix)));
            };
            // A missing index may be the very fault for which the segment was sent.
            const auto isInNeither = [&](std::string_view suffix) {
                const std::string path = joinPath(dir, segmentFileName(*name.base, suffix));
                return !earlier_->open(path) && !later_->open(path);
            };
            const bool hasSameIndex = isUnchanged(".index") || isInNeither(".index");
            if (hasSameIndex && isUnchanged(".timeindex")) {
                add(dir, file);
            }
        }
    }

    std::shared_ptr<const Directory> later_;
    std::shared_ptr<const Directory> earlier_;
    bool wasReplaced_;
    std::map<std::string, std::vector<DirEntry>> added_; // by directory; "" is the root
    std::set<std::string> addedPaths_;
};

/// When the archive's file list was made. Nothing if the input is no intact archive of whole log dirs with such a list.
std::optional<std::int64_t> timeOfFileList(const Opened& input)
{
    const bool hasWholeLogDirs = input.what == Opened::What::LogDir || input.match == Opened::Match::Nothing;
    if (input.archive == nullptr || input.archive->damage || input.surroundings == nullptr || !hasWholeLogDirs) {
        return std::nullopt;
    }
    const std::optional<DirEntry> list = entryOrNone(*input.surroundings, kListOfArchive);
    return list ? std::optional(list->mtimeMs) : std::nullopt;
}

/// A host can run several nodes, and hosts of two clusters can have one name, so the settings must agree too.
bool areOfSameHostAndPaths(const Opened& a, const Opened& b)
{
    const auto hostOf = [](const Opened& input) {
        return lineOfFileStarting(*input.surroundings, "manifest.txt", "host: ");
    };
    const auto isSetAlike = [&](const char* key) {
        return lineOfFileStarting(*a.surroundings, "server.properties", key) ==
               lineOfFileStarting(*b.surroundings, "server.properties", key);
    };
    constexpr std::array kIdentifyingSettings{
        "node.id=",           "broker.id=",        "log.dirs=", "log.dir=", "advertised.listeners=",
        "zookeeper.connect=", "controller.quorum."};
    return !hostOf(a).empty() && hostOf(a) == hostOf(b) && std::ranges::all_of(kIdentifyingSettings, isSetAlike);
}

/// The archive of a host with empty disks has none.
std::vector<LogDirSet::Member> packedLogDirsOf(const Opened& input)
{
    return input.match == Opened::Match::Nothing ? std::vector<LogDirSet::Member>() : logDirsIn(input.directory);
}

/// meta.properties names the cluster and the node, and since Kafka 3.7 the disk.
bool haveSameLogDirs(const Opened& later, const Opened& earlier)
{
    const auto isSameLogDir = [](const LogDirSet::Member& ofLater, const LogDirSet::Member& ofEarlier) {
        return ofLater.path == ofEarlier.path &&
               isSameInBoth(*ofLater.directory, *ofEarlier.directory, kMetaPropertiesFile);
    };
    const std::vector<LogDirSet::Member> ofLater = packedLogDirsOf(later);
    return !ofLater.empty() && std::ranges::equal(ofLater, packedLogDirsOf(earlier), isSameLogDir);
}

std::string pathWithinArchive(const Opened& input, const Directory& logDir)
{
    const std::string path = logDir.displayPath("");
    return path.substr(std::min(path.size(), input.surroundings->displayPath("").size()));
}

const char* noteOnEarlierArchive(bool wasReplaced, bool addsFiles)
{
    if (wasReplaced) {
        return TR("A disk was replaced or formatted between %2 and %1. Reading %1, which is newer. Keep "
                  "%2, which shows what the old disk held.");
    }
    return addsFiles ? TR("%1 and %2 are archives of the same broker. Reading %1, which is newer, "
                          "together with the segments that are only in %2.")
                     : TR("%1 is a later archive of the same broker, so %2 is only compared.");
}

void setLogDirsOf(Opened& input, const std::vector<LogDirSet::Member>& members)
{
    // An input with one log dir has no LogDirSet, and is that log dir itself.
    if (input.logDirs == nullptr && !members.empty()) {
        input.directory = members.front().directory;
    } else if (!members.empty()) {
        input.logDirs = openLogDirs(input.logDirs, members, input.logDirs->unsearched()).logDirs;
        input.directory = input.logDirs;
    }
}

/// Whether `onDisk` is the archive's log dir `packed`, as its broker has left it after the archive was made.
bool isLaterStateOf(const Directory& onDisk, const Directory& packed, std::int64_t packedAt,
                    std::span<const LogDirSet::Member> allPacked)
{
    const auto lineOf = [](const Directory& logDir, const char* key) {
        return lineOfFileStarting(logDir, kMetaPropertiesFile, key);
    };
    const auto sharesLine = [&](const char* key) {
        return !lineOf(packed, key).empty() && lineOf(packed, key) == lineOf(onDisk, key);
    };
    const bool isOfSameNode = lineOf(packed, "cluster.id=") == lineOf(onDisk, "cluster.id=") &&
                              (sharesLine("node.id=") || sharesLine("broker.id="));
    if (!onDisk.diskPath() || !isOfSameNode) {
        return false;
    }

    // A name does not tell /disk1/kafka from /disk2/kafka.
    const auto hasItsName = [name = lastName(*onDisk.diskPath())](const Directory& logDir) {
        return lastName(logDir.displayPath("")) == name;
    };
    const auto namesakes =
        std::ranges::count_if(allPacked, [&](const LogDirSet::Member& each) { return hasItsName(*each.directory); });
    const bool isSameDisk = sharesLine("directory.id=") || (hasItsName(packed) && namesakes == 1) ||
                            (allPacked.size() == 1 && lineOf(packed, "directory.id=").empty());
    const std::optional<DirEntry> watermarks = entryOrNone(onDisk, kHighWatermarkFile);
    return isSameDisk && watermarks && watermarks->mtimeMs > packedAt;
}

/// Changes nothing and returns false unless the folders among the inputs have a later state of each of its log dirs.
bool addArchiveToFolders(const Opened& archive, std::int64_t packedAt, const std::vector<Opened*>& inputs)
{
    const std::vector<LogDirSet::Member> packed = packedLogDirsOf(archive);
    std::vector<LogDirSet::Member> unmatched = packed;
    std::map<std::size_t, std::vector<LogDirSet::Member>> joined; // by input
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        const Opened& input = *inputs[i];
        const bool isWhole =
            input.what == Opened::What::LogDir && (input.logDirs == nullptr || input.logDirs == input.directory);
        if (input.archive != nullptr || !isWhole || input.match == Opened::Match::Renamed) {
            continue;
        }
        std::vector<LogDirSet::Member> members = packedLogDirsOf(input);
        for (LogDirSet::Member& member : members) {
            const auto old = std::ranges::find_if(unmatched, [&](const LogDirSet::Member& each) {
                return isLaterStateOf(*member.directory, *each.directory, packedAt, packed);
            });
            if (old != unmatched.end()) {
                member.directory = std::make_shared<const LogDirOfTwoArchives>(member.directory, old->directory);
                unmatched.erase(old);
                joined[i] = members;
            }
        }
    }
    if (joined.empty() || !unmatched.empty()) {
        return false;
    }

    for (const auto& [input, members] : joined) {
        setLogDirsOf(*inputs[input], members);
    }
    Text& takenAs = inputs[joined.begin()->first]->takenAs;
    takenAs = followedBy(takenAs, sentence(TR("%1 is an earlier archive of the same broker, so it is only compared."),
                                           {arg::path(archive.archive->name)}));
    return true;
}

void addEarlierArchive(Opened& later, const Opened& earlier)
{
    std::vector<LogDirSet::Member> members = packedLogDirsOf(later);
    const std::vector<LogDirSet::Member> ofEarlier = packedLogDirsOf(earlier);
    const bool haveOneEach = members.size() == 1 && haveSameLogDirs(later, earlier);

    bool addsFiles = false;
    bool wasReplaced = false;
    for (const LogDirSet::Member& old : ofEarlier) {
        const auto current = std::ranges::find_if(members, [&](const LogDirSet::Member& each) {
            return haveOneEach ||
                   pathWithinArchive(later, *each.directory) == pathWithinArchive(earlier, *old.directory);
        });
        if (current == members.end()) { // that disk is empty now
            wasReplaced = true;
            continue;
        }

        const auto both = std::make_shared<const LogDirOfTwoArchives>(current->directory, old.directory);
        addsFiles = addsFiles || !both->addsNothing();
        wasReplaced = wasReplaced || both->wasReplaced();
        current->directory = both;
    }

    setLogDirsOf(later, members);

    const Text note = sentence(noteOnEarlierArchive(wasReplaced, addsFiles),
                               {arg::path(later.archive->name), arg::path(earlier.archive->name)});
    later.takenAs = followedBy(later.takenAs, note);

    // Of an archive that was found in a folder, only the notes are shown.
    OpenedArchive facts = *later.archive;
    facts.notes.push_back(note);
    facts.isCollected = true;
    later.archive = std::make_shared<const OpenedArchive>(std::move(facts));
}

} // namespace

std::vector<const Directory*> replacedDisksOf(const Directory& logDir)
{
    const auto* const joined = dynamic_cast<const LogDirOfTwoArchives*>(&logDir);
    return joined != nullptr ? joined->replacedDisks() : std::vector<const Directory*>();
}

std::vector<std::shared_ptr<const Directory>> earlierStatesOf(const Directory& logDir)
{
    const auto* const joined = dynamic_cast<const LogDirOfTwoArchives*>(&logDir);
    return joined != nullptr ? joined->earlierStates() : std::vector<std::shared_ptr<const Directory>>();
}

bool isArchiveWithFileList(const Opened& input)
{
    return timeOfFileList(input).has_value();
}

std::vector<std::size_t> joinRepeatedArchives(const std::vector<Opened*>& inputs)
{
    // The time of the list and the index of the input. Of two archives of the same second, the one given last is later.
    std::set<std::pair<std::int64_t, std::size_t>, std::greater<>> newestFirst;
    for (std::size_t i = 0; i < inputs.size() && inputs.size() > 1; ++i) {
        if (const std::optional<std::int64_t> time = timeOfFileList(*inputs[i])) {
            newestFirst.emplace(*time, i);
        }
    }

    std::vector<Opened*> latest; // one for each broker
    std::vector<std::size_t> earlier;
    for (const auto& [time, index] : newestFirst) {
        Opened* const input = inputs[index];
        const auto later = std::ranges::find_if(latest, [input](const Opened* each) {
            return haveSameLogDirs(*each, *input) || areOfSameHostAndPaths(*each, *input);
        });
        if (later != latest.end()) {
            addEarlierArchive(**later, *input);
            earlier.push_back(index);
        } else if (addArchiveToFolders(*input, time, inputs)) {
            earlier.push_back(index);
        } else {
            latest.push_back(input);
        }
    }
    std::ranges::sort(earlier);
    return earlier;
}

} // namespace core
