// Makes the scrubbed copy of a tree of files:
//
// 1. List the directories and files that belong to the input (TreeScrub::collect).
// 2. Write each file through the scrubber of its format (scrub_parts.h). In each directory the logs come first, because
//    they show which numbers are credible in the other files.
// 3. Check the original and the copy, and record which findings differ.
//
// After any failure, what was written is removed.

#include "core/remedy/scrub/scrub.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <tuple>

#include "core/base/kafka_names.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/io/atomic_file.h"
#include "core/io/copy_tree.h"
#include "core/io/file_writer.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/read_failures.h"
#include "core/io/system.h"
#include "core/remedy/scrub/scrub_parts.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/open/open_input.h"
#include "core/storage/segment/nested_data.h"
#include "core/storage/segment/partition.h"

namespace core {
namespace {

namespace fs = std::filesystem;

constexpr int kMaxNesting = 4; // links can form cycles

bool holdsBatches(const NamedFile& file)
{
    return file.name.kind == FileKind::Log || file.name.kind == FileKind::KraftSnapshot;
}

struct SourceDir {
    std::shared_ptr<const Directory> directory;
    std::string dir;
    std::string target; // relative to the copy
    std::vector<NamedFile> files = {};
};

class TreeScrub {
public:
    TreeScrub(const Opened& input, std::string output, const RunContext& context)
        : input_(input)
        , output_(std::move(output))
        , context_(context)
    {
    }

    Result<ScrubResult> run()
    {
        for (const LogDirSet::Member& member : logDirsIn(input_.directory)) {
            member_ = member;
            collect({member.directory, "", member.path}, 0);
        }
        for (const auto& [target, source] : dirs_) {
            RETURN_IF_ERROR(copyDir(source));
        }
        return std::move(state_.result);
    }

    /// Removes only what run() may have created.
    void discard() const
    {
        // Backwards, so that a directory is emptied before its parent is removed.
        for (auto each = dirs_.rbegin(); each != dirs_.rend(); ++each) {
            for (const NamedFile& file : each->second.files) {
                sys::unlink(fs::path(output_) / each->first / file.entry.name);
            }
            for (fs::path dir = each->first; dir.has_relative_path(); dir = dir.parent_path()) {
                sys::removeDirectory(output_ / dir);
            }
        }
    }

private:
    /// Whether an entry of `dir` is part of the input. A partition comes with the top-level files of its log dir.
    bool isSelected(const std::string& dir, const DirEntry& entry) const
    {
        // The input has several log dirs, and only some partitions of this one were asked for.
        if (member_.partial && dir.empty()) {
            return std::ranges::count(member_.partitions, entry.name) > 0 || isRootFile(parseFileName(entry.name).kind);
        }

        // A log dir is taken whole. For a partition or a file, the walk starts at the log dir too, and has to enter the
        // partition directory.
        const std::string path = joinPath(dir, entry.name);
        if (input_.what == Opened::What::LogDir || path == input_.partitionDir) {
            return true;
        }
        if (input_.what == Opened::What::File) {
            return path == joinPath(input_.partitionDir, input_.file);
        }
        // The input is one partition.
        return dir == input_.partitionDir || isRootFile(parseFileName(entry.name).kind);
    }

    /// Adds a directory and those below it to dirs_.
    void collect(SourceDir source, int depth)
    {
        const Result<std::vector<DirEntry>> entries = source.directory->list(source.dir);
        state_.file = source.target;
        if (!entries || context_.stopRequested()) {
            state_.lose(ScrubLoss::Unreadable);
            return;
        }

        const std::optional<PartitionDirName> name = parsePartitionDirName(source.dir);
        if (name) {
            // scrubSideFile() keeps these names even in a corrupt checkpoint file.
            state_.topicNames.insert(name->topic);
        }

        // A directory that is not Kafka's is copied by name only.
        const auto holdsKafkaData = [&] {
            return name || evidenceOf(entries.value()).segmentFiles || isLogDirContainer(*source.directory, source.dir);
        };
        if (depth == 0 || (depth <= kMaxNesting && holdsKafkaData())) {
            for (const DirEntry& entry : entries.value()) {
                if (isSelected(source.dir, entry)) {
                    add(source, entry, depth);
                }
            }
        } else {
            state_.lose(ScrubLoss::ForeignFiles);
        }

        // The logs are copied first, because their valid batches set state_.bounds: the numbers that are credible in
        // the other files.
        std::stable_partition(source.files.begin(), source.files.end(), holdsBatches);
        dirs_.insert_or_assign(source.target, source);
    }

    void add(SourceDir& source, const DirEntry& entry, int depth)
    {
        if (entry.kind == EntryKind::Directory) {
            collect({source.directory, joinPath(source.dir, entry.name), joinPath(source.target, entry.name)},
                    depth + 1);
        } else {
            source.files.push_back({entry, parseFileName(entry.name)});
            totalBytes_ += entry.size;
        }
    }

    Status copyDir(const SourceDir& source)
    {
        if (const std::string dir = joinPath(output_, source.target); !sys::makeDirectories(dir)) {
            return ioError("create", dir, errno);
        }
        // The mark keeps scrubbed records from being taken for real ones, as when `place` is given this copy.
        setMark(joinPath(output_, source.target), kScrubbedMark, "1");

        const std::optional<PartitionDirName> name = parsePartitionDirName(source.dir);
        const std::string topic = name ? name->topic : "";
        state_.bounds = {};
        for (const NamedFile& file : source.files) {
            state_.file = joinPath(source.target, file.entry.name);
            state_.topic =
                file.name.kind == FileKind::KraftSnapshot ? InternalTopic::ClusterMetadata : internalTopicOf(topic);

            // A file that is not Kafka's becomes an empty file of the same name.
            const bool foreign = file.name.kind == FileKind::Foreign;
            state_.lose(ScrubLoss::ForeignFiles, foreign ? 1 : 0);
            const Result<FileContent> content =
                foreign ? FileContent() : source.directory->open(joinPath(source.dir, file.entry.name));
            if (!content) {
                state_.lose(ScrubLoss::Unreadable);
            } else if (Status copied = copyFile(file, withoutOtherPartitions(file, content.value())); !copied) {
                return copied;
            }
        }
        return Done{};
    }

    /// Removes the other partitions from a checkpoint file, so that the copy of one partition does not name the
    /// broker's other topics. A corrupt checkpoint is left to the scrubber.
    FileContent withoutOtherPartitions(const NamedFile& file, const FileContent& content) const
    {
        if (input_.what != Opened::What::PartitionDir || !isRootFile(file.name.kind)) {
            return content;
        }
        OffsetCheckpoint checkpoint = readOffsetCheckpoint(content.bytes());
        const std::optional<PartitionDirName> name = parsePartitionDirName(input_.partitionDir);
        const std::size_t others = std::erase_if(checkpoint.entries, [&](const PartitionOffset& entry) {
            return !name || entry.topic != name->topic || entry.partition != name->partition;
        });
        // A root file of another kind, such as meta.properties, does not parse as a checkpoint and is left as well.
        return checkpoint.fault || others == 0 ? content
                                               : FileContent::ofMemory(writeOffsetCheckpoint(checkpoint.entries));
    }

    Status copyFile(const NamedFile& file, const FileContent& content)
    {
        const std::string path = joinPath(output_, state_.file);
        FileWriter out(path);
        const ScrubSink sink = [&](Bytes bytes) { return write(out, bytes); };
        if (!holdsBatches(file)) {
            scrubSideFile(content, file.name.kind, state_, sink);
        } else if (Status done = scrubLog(content, file.name.base.value_or(Offset{}), state_, context_, sink); !done) {
            return done;
        }
        RETURN_IF_ERROR(out.finish());

        ++state_.result.files;
        context_.report(state_.result.bytes, totalBytes_);
        return context_.stopRequested() ? Error{Errc::Cancelled, "cancelled"} : setModified(path, file.entry.mtimeMs);
    }

    bool write(FileWriter& out, Bytes bytes)
    {
        const bool written = out.append(bytes);
        state_.result.bytes += bytes.size();
        const bool hasPassedMebibyte = state_.result.bytes % (1 << 20) < bytes.size();
        if (hasPassedMebibyte) {
            context_.report(state_.result.bytes, totalBytes_);
        }
        return written && !context_.stopRequested();
    }

    static Status setModified(const std::string& path, std::int64_t ms)
    {
        ASSIGN_OR_RETURN(FileAttributes attributes, readAttributes(path));
        attributes.mtimeSeconds = ms / 1000;
        attributes.mtimeNanoseconds = std::max<std::int64_t>(ms % 1000, 0) * 1'000'000;
        return applyAttributes(path, attributes, /*keepTime=*/true);
    }

    const Opened& input_;
    std::string output_;
    const RunContext& context_;
    LogDirSet::Member member_;              // the one being collected
    std::map<std::string, SourceDir> dirs_; // by target, so a directory precedes those in it
    std::uint64_t totalBytes_ = 0;
    ScrubState state_;
};

using FindingKeys = std::multiset<std::tuple<Severity, std::string, std::string>>; // with id and file

/// What `check` reports without options.
FindingKeys findingsOf(const std::shared_ptr<const Directory>& directory, const Opened& scope,
                       const RunContext& context)
{
    Case subject = caseOf(directory, {}, context);
    if (scope.what != Opened::What::LogDir) {
        // The list has the one partition directory, or none if the input is a file in the root of the log dir.
        subject = subject.narrowedTo(std::vector(scope.partitionDir.empty() ? 0U : 1U, scope.partitionDir));
    }
    FindingKeys keys;
    for (const Finding& finding : assess(subject, {}, context).findings) {
        const std::string path = joinPath(finding.dir, finding.file);
        if (scope.what != Opened::What::File || finding.file == scope.file) {
            keys.emplace(finding.severity, finding.id, path.empty() ? "." : path);
        }
    }
    return keys;
}

/// Checks the original and the copy, and adds to the result how their findings compare.
Result<ScrubResult> withFindings(Result<ScrubResult> result, const Opened& input, const std::string& output,
                                 const RunContext& context)
{
    ASSIGN_OR_RETURN(const Opened copy, result ? openInput(output, context) : result.error());

    const FindingKeys before = findingsOf(input.directory, input, context);
    FindingKeys after = findingsOf(copy.directory, input, context);
    for (const auto& [severity, id, file] : before) {
        if (const auto same = after.find({severity, id, file}); same != after.end()) {
            after.erase(same);
            ++result.value().sameFindings;
        } else {
            result.value().changedFindings.push_back({.id = id, .severity = severity, .file = file, .inCopy = false});
        }
    }
    for (const auto& [severity, id, file] : after) {
        result.value().changedFindings.push_back({.id = id, .severity = severity, .file = file, .inCopy = true});
    }
    return context.stopRequested() ? Error{Errc::Cancelled, "cancelled"} : result;
}

Status mayWriteTo(const Opened& input, const std::string& output)
{
    for (const LogDirSet::Member& member : logDirsIn(input.directory)) {
        const std::optional<std::string> root = member.directory->diskPath();
        // The output must not lie inside the source. That cannot happen with an archive, for which /dev/null stands.
        std::string source = "/dev/null";
        if (root) {
            // Without root files, `root` is merely the folder around a lone partition, and the copy may go there.
            source = joinPath(*root, member.directory->hasRootFiles() ? "" : input.partitionDir);
        }
        RETURN_IF_ERROR(mayCopyTree(source, output));
    }
    return Done{};
}

} // namespace

void ScrubState::lose(ScrubLoss kind, std::uint64_t count)
{
    if (count > 0) {
        result.losses.try_emplace(kind, ScrubResult::Lost{0, file}).first->second.count += count;
    }
}

Result<ScrubResult> scrub(const Opened& input, const std::string& output, const RunContext& context)
{
    const std::string target = resolvedPath(output).value_or("");
    if (target.empty()) {
        return ioError("create", output, ENOENT);
    }
    RETURN_IF_ERROR(mayWriteTo(input, output));
    const bool created = sys::makeDirectory(target, 0777);
    if (!created && errno != EEXIST) {
        return ioError("create", output, errno);
    }

    // The error for a lack of memory is made beforehand, while there is memory for it.
    TreeScrub tree(input, target, context);
    Result<ScrubResult> result = ioError("write", output, ENOMEM);
    try {
        // An unreadable page of a file reads as zeros, which the copy would show as corruption. So a read error on disk
        // fails the scrub. A damaged archive counts as a read failure too, but is scrubbed as far as it was unpacked.
        const ReadFailures failures;
        result = withFindings(tree.run(), input, target, context);
        if (input.archive == nullptr) {
            failures.throwIfAffected(input.directory->displayPath(""));
        }
    } catch (const Error& unread) {
        result = unread;
    } catch (const std::bad_alloc&) {
        // The incomplete copy is removed below.
    }

    if (!result) {
        tree.discard();
        if (created) {
            sys::removeDirectory(target);
        }
    }
    return result;
}

} // namespace core
