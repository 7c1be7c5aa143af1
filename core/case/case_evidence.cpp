#include "core/case/case_evidence.h"

#include <algorithm>
#include <array>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/case/settings_files.h"
#include "core/format/file_name.h"
#include "core/format/java_text.h"
#include "core/input/foreign_layout.h"
#include "core/io/archive_reader.h"
#include "core/io/archive_signature.h"
#include "core/io/atomic_file.h"
#include "core/io/disk_file.h"
#include "core/io/path_status.h"
#include "core/io/system.h"
#include "core/io/text_blocks.h"
#include "core/segment/open.h"
#include "core/server_log/log_lines.h"
#include "core/settings/broker_settings.h"

namespace core {

namespace {

constexpr std::size_t kSampleBytes = 65'536;
constexpr std::size_t kMaxSettingsBytes = std::size_t{64} << 20; // of all files together
constexpr std::size_t kMaxSearchedDirs = 50'000;
constexpr int kMaxSearchDepth = 64;
// Files are sampled up to these bytes, each counting as at least a page. Those named like evidence have their own.
constexpr std::uint64_t kMaxSampledBytes = std::uint64_t{320} << 20;
constexpr std::uint64_t kLeastSampledBytes = 4'096;
constexpr std::size_t kMaxLikelyFiles = 20'000;
constexpr std::uint64_t kMaxInnerArchiveBytes = std::uint64_t{256} << 20;
constexpr std::size_t kMostNamedUnread = 20;

/// Asked: the user said that it is a log. Named: it was among the paths. Found: it lay in a folder.
enum class Origin : std::uint8_t { Asked, Named, Found };
/// MaybeLog: only its name says so, and the whole text decides.
enum class TextKind : std::uint8_t { Other, MaybeLog, Log, Properties, Deployment, Description, FileList };

/// Without the zeros and the byte order mark of UTF-16.
std::string narrowed(std::string_view text)
{
    std::string plain;
    std::ranges::copy_if(text, std::back_inserter(plain), [](char c) { return c != '\0'; });
    return plain.erase(0, std::min<std::size_t>(plain.find_first_not_of("\xef\xbb\xbf\xfe\xff"), 3));
}

bool isText(std::string_view sample)
{
    constexpr std::size_t kLookedAt = 512;
    const std::string_view start = sample.substr(0, kLookedAt);
    const auto controls = std::ranges::count_if(start, [](char c) {
        const auto byte = static_cast<unsigned char>(c);
        return byte > 0 && byte < ' ' && c != '\t' && c != '\n' && c != '\r' && c != '\x1b';
    });
    // A segment starts with the zeros of its base offset. A log that was rotated by truncation has only zeros there.
    const bool startsLikeSegment = start.starts_with(std::string_view("\0\0", 2)) &&
                                   start.substr(0, 32).find_first_not_of('\0') != std::string_view::npos;
    return controls < 4 && !startsLikeSegment && archiveKind(bytesOf(start)) == ArchiveKind::None;
}

TextKind kindOfText(std::string_view sample, Origin origin)
{
    if (!isText(sample)) {
        return TextKind::Other;
    }
    if (origin == Origin::Asked) {
        return TextKind::Log;
    }
    const std::string text = narrowed(sample);
    if (describesCluster(text)) {
        return TextKind::Description;
    }
    if (FileListReader::recognises(text)) {
        return TextKind::FileList;
    }
    const std::string plain = plainText(text);
    bool properties = false;
    for (const std::string_view line : piecesOf(plain, "\r\n")) {
        const std::string_view key = withoutBlanks(line.substr(0, line.find('=')));
        properties =
            properties || (line.starts_with(key) && (key == "log.dirs" || key == "log.dir" || key == "process.roles" ||
                                                     key == "log.retention.hours" || key == "zookeeper.connect"));
    }
    MessageScanner scanner;
    scanner.feed(text);
    const LogDigest log = scanner.finish();
    if (properties && log.end.time == 0 && !log.ofBroker) {
        return TextKind::Properties;
    }
    const bool hasEntries = log.hasLevels && (log.end.time != 0 || log.ofBroker);
    // A start script, or the formatting before it, fails before there is a logger.
    const bool uncaught = text.find("Exception in thread \"main\"") != std::string::npos;
    const bool neverStarted = std::ranges::any_of(log.matches, [uncaught](const LogMatch& match) {
        return match.message->course == Course::EndsStart || (uncaught && match.message->impact == Impact::Problem);
    });
    const bool isLog = origin == Origin::Found ? (hasEntries && log.ofBroker) || neverStarted
                                               : hasEntries || !log.matches.empty() || !log.errors.empty();
    const bool ofCollector =
        text.find("][gc") != std::string::npos || text.find("\nCommandLine flags: ") != std::string::npos;
    if (isLog || (ofCollector && origin == Origin::Named)) {
        return TextKind::Log;
    }
    // A renamed meta.properties has a node.id too, and so has a tar file with a corrupt header.
    const bool isData = ('\n' + text).find("\nversion=") != std::string::npos ||
                        sample.find(std::string_view("\0\0\0\0", 4)) != std::string_view::npos;
    return origin == Origin::Named && !isData && !propertiesInDeployment(plain).empty() ? TextKind::Deployment
                                                                                        : TextKind::Other;
}

bool containsAny(std::string_view text, std::initializer_list<std::string_view> parts)
{
    return std::ranges::any_of(parts, [text](std::string_view part) { return text.find(part) != std::string::npos; });
}

/// Brokers and their services call their logs and settings so, also when they are rotated or compressed.
bool isNamedLikeEvidence(std::string_view path)
{
    const std::string_view name = path.substr(path.rfind('/') + 1);
    return containsAny(name, {"server.log", "controller.log", "state-change.log", "log-cleaner.log", "kafkaServer.out",
                              "kafka.log", "kafka.out", "broker.log", "server.properties", "broker.properties",
                              "controller.properties", "kafka.properties"});
}

/// A log that was rotated by truncation starts with as many zeros as it had bytes. A segment starts with a few.
std::string_view withoutLeadingZeros(std::string_view block, bool afterZeros)
{
    constexpr std::size_t kMoreThanOfSegment = 32;
    const std::size_t zeros = std::min(block.find_first_not_of('\0'), block.size());
    const bool leads = afterZeros || zeros >= kMoreThanOfSegment || headOf(block.substr(zeros)).time != 0;
    return block.substr(leads ? zeros : 0);
}

Error notText(const std::string& name)
{
    return makeError(Errc::Unsupported, CORE_TEXT("core", "%1 is not a text file"), {arg::path(name)});
}

/// Takes the blocks of one text, and decides from the first of them what it is.
class TextTaker {
public:
    TextTaker(CaseEvidence& evidence, std::string source, Origin origin)
        : evidence_(evidence)
        , source_(std::move(source))
        , origin_(origin)
        , scanner_(source_)
    {
    }

    TextSink sink()
    {
        return [this](std::string_view block) { return take(block); };
    }

    /// False if it is no evidence.
    bool finish(const Status& read)
    {
        if (!kind_) {
            decide();
        }
        std::optional<LogDigest> log = isScanned() ? std::optional(scanner_.finish()) : std::nullopt;
        if (kind_ == TextKind::Other || (kind_ == TextKind::MaybeLog && !log->ofBroker)) {
            if (origin_ == Origin::Found && isNamedLikeEvidence(source_) && (!read || !isText_)) {
                evidence_.unread.push_back(read ? notText(source_) : read.error());
            }
            return false;
        }
        evidence_.bytes += bytes_;
        if (!read) {
            evidence_.unread.push_back(read.error());
        }
        if (log) {
            if (log->oldestLeftOut) {
                evidence_.unread.push_back(
                    makeError(Errc::Unsupported,
                              CORE_TEXT("core", "%1 has its newest line first, so only its first %2 were read"),
                              {arg::path(source_), arg::fileSize(kMostReversedBytes)}));
            }
            evidence_.logs.push_back(std::move(*log));
        } else if (kind_ == TextKind::FileList) {
            addFileList();
        } else if (text_.size() <= roomForSettings()) {
            const std::string text = narrowed(text_);
            addSettingsFile(evidence_,
                            {.source = source_,
                             .text = kind_ == TextKind::Deployment ? propertiesInDeployment(plainText(text)) : text,
                             .describesCluster = kind_ == TextKind::Description,
                             .named = origin_ != Origin::Found});
        } else {
            evidence_.unread.push_back(makeError(Errc::Unsupported,
                                                 CORE_TEXT("core", "%1 exceeds the limit of 64 MiB for settings"),
                                                 {arg::path(source_)}));
        }
        return true;
    }

private:
    bool isScanned() const { return kind_ == TextKind::Log || kind_ == TextKind::MaybeLog; }

    void addFileList()
    {
        if (std::optional<FileList> list = std::move(listReader_).finish()) {
            evidence_.fileLists.push_back(std::move(*list));
        } else {
            evidence_.unread.push_back(
                makeError(Errc::Unsupported, CORE_TEXT("core", "%1 lists too many segments"), {arg::path(source_)}));
        }
    }

    std::size_t roomForSettings() const
    {
        std::size_t room = kMaxSettingsBytes;
        std::ranges::for_each(evidence_.settings,
                              [&](const SettingsFile& file) { room -= std::min(room, file.text.size()); });
        return room;
    }

    void decide()
    {
        // A broker creates these whether or not it writes to them.
        const bool unused = text_.empty() && origin_ == Origin::Named &&
                            std::ranges::any_of(std::array{"kafka-request.log", "kafka-authorizer.log",
                                                           "log-cleaner.log", "state-change.log", "controller.log"},
                                                [this](const char* name) { return source_.ends_with(name); });
        kind_ = unused ? TextKind::Log : kindOfText(std::string_view(text_).substr(0, kSampleBytes), origin_);
        isText_ = isText(text_) && (bytes_ == 0 || !text_.empty());
        if (kind_ == TextKind::Other && isText_ && text_.size() > kSampleBytes &&
            (origin_ == Origin::Named || isNamedLikeEvidence(source_))) {
            kind_ = TextKind::MaybeLog;
        }
        if (isScanned()) {
            scanner_.feed(std::exchange(text_, {}));
        } else if (kind_ == TextKind::FileList) {
            listReader_.feed(std::exchange(text_, {}));
        }
    }

    bool take(std::string_view block)
    {
        const bool afterZeros = std::exchange(bytes_, bytes_ + block.size()) > 0;
        if (isScanned()) {
            scanner_.feed(block);
            return true;
        }
        if (kind_ == TextKind::FileList) {
            listReader_.feed(block);
            return true;
        }
        if (text_.empty()) {
            block = withoutLeadingZeros(block, afterZeros);
            if (block.empty()) { // disk images and preallocated files are not read to their end
                return origin_ != Origin::Found ||
                       containsAny(source_.substr(source_.rfind('/') + 1), {"log", ".out", ".txt"});
            }
        }
        text_ += block;
        if (!kind_ && text_.size() >= kSampleBytes) {
            decide();
        }
        return kind_ != TextKind::Other && text_.size() <= kMaxSettingsBytes;
    }

    CaseEvidence& evidence_;
    std::string source_;
    Origin origin_;
    MessageScanner scanner_;
    FileListReader listReader_;
    std::optional<TextKind> kind_;
    std::string text_;
    std::uint64_t bytes_ = 0;
    bool isText_ = true;
};

/// Reports name it, so it has no more of a local path than the user typed.
std::string sourceNameOf(const std::string& path)
{
    return path.starts_with('/') ? path.substr(path.rfind('/') + 1) : path;
}

/// Of several files with one name, the newest counts.
void keepTimeOf(CaseEvidence& evidence, const std::string& source, const std::string& path)
{
    if (const Result<FileAttributes> file = readAttributes(path)) {
        std::int64_t& time = evidence.modifiedMs[source];
        time = std::max(time, file.value().mtimeSeconds * 1000 + file.value().mtimeNanoseconds / 1'000'000);
    }
}

bool addContent(CaseEvidence& evidence, const FileContent& content, const std::string& source, Origin origin,
                const RunContext& context)
{
    TextTaker taker(evidence, source, origin);
    const Status read = readTextBlocks(content, source, context, taker.sink());
    return taker.finish(read);
}

class EvidenceSearch {
public:
    /// `prefix` names the archive that `top` is, if that was found in another search.
    EvidenceSearch(CaseEvidence& evidence, const Directory& top, const RunContext& context, std::string prefix = {})
        : evidence_(evidence)
        , top_(top)
        , context_(context.withoutProgress())
        , prefix_(std::move(prefix))
    {
    }

    void run()
    {
        const std::size_t before = evidence_.unread.size();
        search("", 0, false);
        if (const std::size_t named = before + kMostNamedUnread; evidence_.unread.size() > named) {
            const auto more = static_cast<std::int64_t>(evidence_.unread.size() - named + 1);
            evidence_.unread.resize(named - 1);
            evidence_.unread.push_back(
                makeError(Errc::Io, CORE_TEXT("core", "%1 more files or folders were not read"), {arg::count(more)}));
        }
        if (firstSkipped_) {
            evidence_.unread.push_back(makeError(
                Errc::Unsupported,
                CORE_TEXT("core",
                          "%1 has too many files or levels to search them all for logs; the first one left out is %2"),
                {arg::path(top_.displayPath("")), arg::path(*firstSkipped_)}));
        }
    }

private:
    /// Among Kafka's data, only files that are named like evidence are opened, and partitions are not entered.
    void search(const std::string& dir, int depth, bool amongData)
    {
        const Result<std::vector<DirEntry>> entries = top_.names(dir);
        if (!entries && !amongData) { // the check of a log dir tells what it cannot read there
            evidence_.unread.push_back(entries.error());
        }
        if (!entries || wasSearched(dir, entries.value())) {
            return;
        }
        const DirEvidence data = evidenceOf(entries.value());
        amongData = amongData || data.rootFiles || data.segmentFiles || data.partitionFiles;
        above_.push_back(&entries.value());
        for (auto entry = entries.value().begin(); entry != entries.value().end() && !context_.stopRequested();
             ++entry) {
            if (entry->kind == EntryKind::File) {
                take(joinPath(dir, entry->name), entry->name, amongData);
            } else if (entry->kind == EntryKind::DanglingLink && isNamedLikeEvidence(entry->name)) {
                evidence_.unread.push_back(ioError("open", top_.displayPath(joinPath(dir, entry->name)), ENOENT));
            } else if (entry->kind != EntryKind::Directory || isSystemDir(entry->name) ||
                       (amongData && parsePartitionDirName(entry->name))) {
                continue;
            } else if (depth < kMaxSearchDepth && ++dirs_ <= kMaxSearchedDirs) {
                search(joinPath(dir, entry->name), depth + 1, amongData);
            } else {
                firstSkipped_ = firstSkipped_.value_or(joinPath(dir, entry->name));
            }
        }
        above_.pop_back();
    }

    /// Links can form cycles. In an archive, one shows as a folder with the very entries of a folder above it.
    bool wasSearched(const std::string& dir, const std::vector<DirEntry>& entries)
    {
        if (top_.diskPath()) {
            return !visited_.insert(realPath(top_.displayPath(dir)).value_or(dir)).second;
        }
        return entries.size() > 1 && std::ranges::any_of(above_, [&](const auto* each) { return *each == entries; });
    }

    static bool isWorthReading(std::string_view name)
    {
        // Requests and authorisations are large, personal and say nothing about the broker. The rest is Seglens's own.
        return !isKafkaFileName(name) && !name.starts_with("._") && !name.ends_with(".swp") &&
               !containsAny(name, {"kafka-request", "kafka-authorizer", ".html", ".md", "log4j", ".jar"});
    }

    void take(const std::string& path, std::string_view name, bool amongData)
    {
        const bool likely = isNamedLikeEvidence(name);
        if (!isWorthReading(name) || (amongData && !likely)) {
            return;
        }
        if (likely ? ++likelyFiles_ > kMaxLikelyFiles : sampledBytes_ > kMaxSampledBytes) {
            firstSkipped_ = firstSkipped_.value_or(path);
            return;
        }
        const Result<FileContent> content = top_.open(path);
        if (!content) {
            if (likely) {
                evidence_.unread.push_back(content.error());
            }
            return;
        }
        sampledBytes_ +=
            likely ? 0 : std::clamp<std::uint64_t>(content.value().size(), kLeastSampledBytes, kSampleBytes);
        const std::size_t lists = evidence_.fileLists.size();
        if (isArchiveOfLogs(name, content.value())) {
            searchArchive(joinPath(prefix_, path), content.value());
        } else if (addContent(evidence_, content.value(), joinPath(prefix_, path), Origin::Found, context_) &&
                   top_.diskPath()) {
            keepTimeOf(evidence_, joinPath(prefix_, path), top_.displayPath(path));
        }
        for (FileList& list : std::span(evidence_.fileLists).subspan(lists)) {
            list.folder = parentPath(top_.displayPath(path));
        }
    }

    /// By its name, since unpacking every backup of a log dir would take too long.
    static bool isArchiveOfLogs(std::string_view name, const FileContent& content)
    {
        return containsAny(name, {"log", "Log"}) && !containsAny(name, {"kafka-logs", "kraft-", "backup", "data"}) &&
               (containsAny(name, {".tar", ".tgz", ".txz", ".tzst", ".zip"}) &&
                archiveKind(content.bytes(0, kArchiveHeadBytes)) != ArchiveKind::None);
    }

    void searchArchive(const std::string& source, const FileContent& content)
    {
        Result<ArchiveTree> read =
            prefix_.empty() && content.size() <= kMaxInnerArchiveBytes
                ? readArchive(content, source, context_)
                : makeError(Errc::Unsupported, CORE_TEXT("core", "%1 was not unpacked: add it to the paths"),
                            {arg::path(source)});
        if (!read) {
            evidence_.unread.push_back(read.error());
            return;
        }
        const auto tree = std::make_shared<const ArchiveTree>(std::move(read).value());
        EvidenceSearch(evidence_, *archiveDirectory(tree, "", false), context_, source).run();
        if (tree->damage()) {
            evidence_.unread.push_back(*tree->damage());
        }
    }

    CaseEvidence& evidence_;
    const Directory& top_;
    const RunContext context_;
    const std::string prefix_;
    std::set<std::string> visited_;
    std::vector<const std::vector<DirEntry>*> above_;
    std::size_t dirs_ = 0;
    std::size_t likelyFiles_ = 0;
    std::uint64_t sampledBytes_ = 0;
    std::optional<std::string> firstSkipped_;
};

Status addLogsOfContent(CaseEvidence& evidence, const FileContent& content, const std::string& name,
                        const RunContext& context)
{
    if (addContent(evidence, content, sourceNameOf(name), Origin::Asked, context)) {
        return Done{};
    }
    if (archiveKind(content.bytes(0, kArchiveHeadBytes)) == ArchiveKind::None) {
        return notText(name);
    }
    Result<ArchiveTree> read = readArchive(content, name, context);
    if (!read) {
        return read.error();
    }
    const auto tree = std::make_shared<const ArchiveTree>(std::move(read).value());
    const std::size_t before = evidence.logs.size();
    const std::vector<std::string> files = tree->files();
    if (const Result<FileContent> only = files.size() == 1 ? tree->open(files[0]) : Error{Errc::Io, {}}) {
        addContent(evidence, only.value(), files[0], Origin::Asked, context);
    } else {
        addEvidenceIn(evidence, *archiveDirectory(tree, "", false), context);
    }
    if (tree->damage()) {
        evidence.unread.push_back(*tree->damage());
    }
    if (evidence.logs.size() == before) {
        return makeError(Errc::Unsupported, CORE_TEXT("core", "%1 contains no log of a broker"), {arg::path(name)});
    }
    return Done{};
}

Status addPipe(CaseEvidence& evidence, int fd, const std::string& name, Origin origin, const RunContext& context)
{
    TextTaker taker(evidence, sourceNameOf(name), origin);
    const Result<FileContent> packed = readPipedText(fd, name, context, taker.sink());
    if (!packed) {
        return packed.error();
    }
    if (packed.value().size() > 0) {
        return addLogsOfContent(evidence, packed.value(), name, context);
    }
    if (!taker.finish(Done{})) {
        return notText(name);
    }
    return Done{};
}

/// Nothing if the path is no pipe. A named pipe without a writer reads as empty instead of blocking.
std::optional<Status> addPipeAt(CaseEvidence& evidence, const std::string& path, Origin origin,
                                const RunContext& context)
{
    if (!isOfKind(path, PathKind::Pipe)) {
        return std::nullopt;
    }
    const OpenFile pipe = sys::open(path, sys::Open::Read);
    return pipe ? addPipe(evidence, pipe.fd(), path, origin, context) : Status(ioError("open", path, errno));
}

/// The only one with this ID, or else the only one of a case with one broker.
template <class Item>
const Item* itemOfNode(const std::vector<const Item*>& items, std::optional<std::int32_t> nodeId, bool alone)
{
    if (nodeId && std::ranges::count(items, nodeId, &Item::nodeId) == 1) {
        return *std::ranges::find(items, nodeId, &Item::nodeId);
    }
    return alone && items.size() == 1 ? items.front() : nullptr;
}

} // namespace

const LogStory* CaseEvidence::storyOf(std::optional<std::int32_t> nodeId, bool alone) const
{
    std::vector<const LogStory*> all;
    for (const LogStory& story : stories) {
        // The log of a client does not keep that of the only broker from being its own.
        if (story.ofBroker || std::ranges::none_of(stories, &LogStory::ofBroker)) {
            all.push_back(&story);
        }
    }
    const LogStory* const story = itemOfNode(all, nodeId, alone);
    return story != nullptr && nodeId && story->nodeId && story->nodeId != nodeId ? nullptr : story;
}

const SettingsFile* CaseEvidence::propertiesOf(std::optional<std::int32_t> nodeId, bool alone) const
{
    std::vector<const SettingsFile*> all;
    for (const SettingsFile& file : settings) {
        if (!file.describesCluster) {
            all.push_back(&file);
        }
    }
    const bool ofAll = all.size() == 1 && all.front()->named && !all.front()->nodeId;
    const SettingsFile* const file = itemOfNode(all, nodeId, alone || ofAll);
    const LogStory* const story = storyOf(nodeId, alone);
    // Images contain a sample file that the broker does not use.
    const bool unused =
        file != nullptr && story != nullptr && file->nodeId && story->nodeId && file->nodeId != story->nodeId;
    return unused ? nullptr : file;
}

void CaseEvidence::addSettings(Settings& stated, std::optional<std::int32_t> nodeId, bool alone) const
{
    const SettingsFile* const properties = propertiesOf(nodeId, alone);
    // A file does not replace known values. What is invalid was told when they were read.
    for (const SettingsFile& file : settings) {
        if (file.describesCluster || &file == properties) {
            static_cast<void>(readConfigFile(stated, file.text));
        }
    }
    const LogStory* const story = storyOf(nodeId, alone);
    if (story == nullptr) {
        return;
    }
    // A printed default says nothing about a topic, whose own settings may be unknown.
    for (const auto& [name, value] : story->printed) {
        if (value != defaultOfSetting(name) && !name.ends_with(".id") && isSettingName(name) &&
            stated.sourceOf(name) == SettingSource::Default) {
            static_cast<void>(setSetting(stated, name, std::string(bareValue(value)), SettingSource::BrokerFile));
        }
    }
    if (story->usesZooKeeper && !story->topics.empty()) { // with KRaft, the metadata log knows better
        TopicSettings topics = stated.topics ? *stated.topics : TopicSettings();
        topics.insert(story->topics.begin(), story->topics.end());
        stated.topics = std::make_shared<const TopicSettings>(std::move(topics));
    }
    if (story->release && !stated.isReleaseGiven()) {
        stated.release = *story->release;
        stated.releaseSource = SettingSource::BrokerFile;
    }
}

bool addEvidenceFile(CaseEvidence& evidence, const std::string& path, const RunContext& context)
{
    if (isKafkaFileName(path.substr(path.rfind('/') + 1))) {
        return false;
    }
    const RunContext quiet = context.withoutProgress();
    const std::optional<Status> piped = addPipeAt(evidence, path, Origin::Named, quiet);
    const Result<FileContent> content = piped ? FileContent() : openDiskFile(path);
    const bool added = piped
                           ? bool(*piped)
                           : content && addContent(evidence, content.value(), sourceNameOf(path), Origin::Named, quiet);
    if (added && !piped) {
        keepTimeOf(evidence, sourceNameOf(path), path);
    }
    if (added) {
        evidence.paths.push_back(path);
    }
    return added;
}

Status addPipedEvidence(CaseEvidence& evidence, int fd, const RunContext& context)
{
    Status added = addPipe(evidence, fd, "stdin", Origin::Named, context.withoutProgress());
    if (added) {
        evidence.paths.emplace_back("-");
    } else if (added.error().code == Errc::Unsupported) {
        return makeError(Errc::Unsupported, CORE_TEXT("core", "- is not a supported archive, a log or settings"));
    }
    return added;
}

void addEvidenceIn(CaseEvidence& evidence, const Directory& top, const RunContext& context)
{
    EvidenceSearch(evidence, top, context).run();
}

Status addLogs(CaseEvidence& evidence, const std::string& path, const RunContext& context)
{
    if (const std::optional<Status> piped = addPipeAt(evidence, path, Origin::Asked, context)) {
        return *piped;
    }
    if (isOfKind(path, PathKind::Directory)) {
        const std::size_t before = evidence.logs.size();
        addEvidenceIn(evidence, *diskDirectory(path, false), context);
        if (evidence.logs.size() == before) {
            return makeError(Errc::Unsupported, CORE_TEXT("core", "%1 contains no log of a broker"), {arg::path(path)});
        }
        return Done{};
    }
    const Result<FileContent> content = openDiskFile(path);
    return content ? addLogsOfContent(evidence, content.value(), path, context) : Status(content.error());
}

Status addPipedLogs(CaseEvidence& evidence, int fd, const std::string& name, const RunContext& context)
{
    return addPipe(evidence, fd, name, Origin::Asked, context);
}

} // namespace core
