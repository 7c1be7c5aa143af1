// Opens a single file such as "orders-0_00000000000000001700 (1).log.txt" in two steps. kafkaNameOf() works out what
// the broker called it. LoneFile then presents a made-up log dir with one partition dir that has the file under this
// name, so that the usual readers need no special case. A root file, such as meta.properties, belongs directly in a log
// dir, and gets no partition dir.

#include "core/storage/input/lone_file.h"

#include <algorithm>
#include <array>
#include <cerrno>

#include "core/base/kafka_names.h"
#include "core/format/content_kind.h"
#include "core/format/text_files.h"
#include "core/io/read_failures.h"
#include "core/io/syscalls.h"
#include "core/storage/input/web_page.h"

namespace core {

namespace {

constexpr std::size_t kBaseOffsetDigits = 20;
constexpr std::size_t kSnapshotIdLength = 31; // OFFSET-EPOCH
constexpr std::size_t kTextProbeBytes = 64;
constexpr std::array kLoneFileSuffixes{".log", ".index", ".timeindex", ".txnindex", ".snapshot"};

/// The position of the first run of exactly 20 digits, or npos.
std::size_t findBaseOffset(const std::string& name)
{
    for (std::size_t at = 0; at < name.size();) {
        const std::size_t end = std::min(name.find_first_not_of("0123456789", at), name.size());
        if (end - at == kBaseOffsetDigits) {
            return at;
        }
        at = end + 1;
    }
    return std::string::npos;
}

/// FAT, ISO 9660 and some upload forms turn names into upper case.
std::string nameInLowerCase(std::string name)
{
    for (char& c : name) {
        c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return name;
}

/// The partition in front of the base offset ("orders-0_0000..."), or in the folder's name. A folder such as Downloads
/// names none, so the answers then speak of the file.
std::string partitionNameOf(const Directory& folder, const std::string& name)
{
    const std::size_t at = findBaseOffset(name);
    if (at != std::string::npos && at > 0 && parsePartitionDirName(name.substr(0, at - 1))) {
        return name.substr(0, at - 1);
    }
    const std::string ofFolder = partitionInNameOf(folder);
    return ofFolder.empty() ? name : ofFolder;
}

RenamedFiles::Names namesOfLoneFile(const Directory& folder, const std::string& name, const std::string& kafkaName)
{
    const FileName parsed = parseFileName(kafkaName);
    std::map<std::string, std::string> saved{{kafkaName, name}};
    const auto entries = folder.names("");
    if (!parsed.base || !entries) {
        return {isRootFile(parsed.kind) ? "" : partitionNameOf(folder, name), saved};
    }

    // For the files of a segment, kindName() is the suffix, such as ".log".
    const std::string own = nameInLowerCase(name);
    const std::string_view ownSuffix = kindName(parsed.kind);
    const std::size_t at = own.rfind(ownSuffix);
    for (const DirEntry& entry : at == std::string::npos ? std::vector<DirEntry>() : entries.value()) {
        const std::string other = nameInLowerCase(entry.name);
        for (const char* const suffix : kLoneFileSuffixes) {
            if (other == std::string(own).replace(at, ownSuffix.size(), suffix)) {
                saved.emplace(segmentFileName(*parsed.base, suffix), entry.name);
            }
        }
    }

    const auto log = saved.find(segmentFileName(*parsed.base, ".log"));
    return {partitionNameOf(folder, log == saved.end() ? name : log->second), saved};
}

/// The Kafka name for a file whose own name says nothing, or contradicts its content.
/// Where a name needs an offset that is not read from the content, it gets 0.
std::string nameByContent(FileKind kind, Bytes content)
{
    switch (kind) {
    case FileKind::ProducerSnapshot:
        return segmentFileName({}, ".snapshot");
    case FileKind::KraftSnapshot:
        return segmentFileName({}, "-0000000000.checkpoint");
    case FileKind::RecoveryPointCheckpoint:
        // All four checkpoints of offsets look the same, and kindOfContent() reports each as this one.
        return kRecoveryPointFile;
    case FileKind::MetaProperties: // server.properties has a node.id too
        return readMetaProperties(content).find("version") != nullptr ? kMetaPropertiesFile : "";
    default:
        return nameForContent(kind, content);
    }
}

} // namespace

std::string embeddedKafkaName(const std::string& savedName)
{
    const std::string name = nameInLowerCase(savedName);
    for (const char* const fixed : std::initializer_list<const char*>{
             kLeaderEpochFile, kPartitionMetadataFile, kQuorumStateFile, kRecoveryPointFile, kLogStartFile,
             kHighWatermarkFile, kCleanerPointFile, kMetaPropertiesFile}) {
        if (name.find(fixed) != std::string::npos) {
            return fixed;
        }
    }

    // Other text can stand between the base offset and the suffix, as in "BASE (1).log".
    const std::size_t at = findBaseOffset(name);
    if (at == std::string::npos) {
        return {};
    }
    const auto candidate = [&](std::size_t length, const char* suffix) {
        const std::string whole = name.substr(at, length) + suffix;
        const bool fits = name.find(suffix, at) != std::string::npos && parseFileName(whole).kind != FileKind::Foreign;
        return fits ? whole : std::string();
    };
    for (const char* const suffix : kLoneFileSuffixes) {
        if (std::string found = candidate(kBaseOffsetDigits, suffix); !found.empty()) {
            return found;
        }
    }
    return candidate(kSnapshotIdLength, ".checkpoint");
}

std::string kafkaNameOf(const std::string& name, Bytes content)
{
    const std::string embedded = embeddedKafkaName(name);
    const FileName parsed = parseFileName(embedded);
    if (const std::optional<FileKind> kind = kindOfContent(content)) {
        return fitsContent(parsed.kind, *kind) ? embedded : nameByContent(*kind, content);
    }

    // BASE.log.txt is just as often the output of kafka-dump-log.sh. A name with "._" in front is metadata of macOS.
    // The content proves no kind, as for an index or a corrupt file, so the name decides.
    const Bytes head = content.first(std::min(content.size(), kTextProbeBytes));
    const bool text = !head.empty() && std::ranges::count(head, std::byte{0}) == 0 && !isWebPage(content);
    return (parsed.base && text) || name.starts_with("._") ? std::string() : embedded;
}

std::string withoutKafkaSuffix(const std::string& name)
{
    std::string rest = nameInLowerCase(name);
    for (const std::string_view suffix : kLoneFileSuffixes) {
        if (const std::size_t at = rest.rfind(suffix); at != std::string::npos) {
            return rest.erase(at, suffix.size());
        }
    }
    return rest;
}

std::string partitionInNameOf(const Directory& folder)
{
    const std::string last = lastName(folder.displayPath(""));
    if (std::string stem = last.substr(0, last.find('.', last.rfind('-'))); // an archive: orders-0.tar.gz
        !folder.diskPath() && parsePartitionDirName(stem)) {
        return stem;
    }
    return parsePartitionDirName(last) ? last : "";
}

LoneFile::LoneFile(const std::shared_ptr<const Directory>& folder, const std::string& name,
                   const std::string& kafkaName)
    : RenamedFiles(folder, namesOfLoneFile(*folder, name, kafkaName))
{
}

RenamedFiles::RenamedFiles(std::shared_ptr<const Directory> folder, const Names& names)
    : folder_(std::move(folder))
    , partitionDir_(names.partitionDir)
{
    for (const auto& [kafkaName, saved] : names.savedByKafkaName) {
        savedNames_[joinPath(partitionDir_, kafkaName)] = saved;
    }
}

std::string RenamedFiles::identity() const
{
    return folder_->displayPath(savedNames_.begin()->second);
}

Result<std::vector<DirEntry>> RenamedFiles::list(const std::string& dir) const
{
    std::vector<DirEntry> shown;
    if (dir != partitionDir_) { // then the root holds nothing but the partition
        if (!dir.empty()) {
            return ioError("list", dir, ENOENT);
        }
        shown.push_back({.name = partitionDir_, .kind = EntryKind::Directory, .mode = 0755});
        return shown;
    }

    ASSIGN_OR_RETURN(const auto entries, folder_->list(""));
    for (const auto& [path, saved] : savedNames_) {
        if (const DirEntry* const entry = entryNamed(entries, saved)) {
            shown.push_back(*entry);
            shown.back().name = path.substr(path.rfind('/') + 1);
        }
    }
    return shown;
}

Result<FileContent> RenamedFiles::open(const std::string& path) const
{
    const auto saved = savedNames_.find(path);
    if (saved == savedNames_.end()) {
        return ioError("open", displayPath(path), ENOENT);
    }
    return unlessOversizedText(folder_->open(saved->second), path, displayPath(path));
}

std::string RenamedFiles::displayPath(const std::string& path) const
{
    if (const auto saved = savedNames_.find(path); saved != savedNames_.end()) {
        return folder_->displayPath(saved->second);
    }
    return folder_->displayPath(path == partitionDir_ ? "" : path.substr(path.rfind('/') + 1));
}

} // namespace core
