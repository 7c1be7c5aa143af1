// Leftovers of deletions, compactions and splits, and links to nowhere (health checks 11).

#include <algorithm>
#include <map>
#include <set>

#include "core/base/escape.h"
#include "core/diagnosis/dirs/dir_checks.h"
#include "core/diagnosis/dirs/dir_glance.h"
#include "core/diagnosis/dirs/short_swap.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/segment/absent_targets.h"
#include "core/storage/segment/nfs_files.h"

namespace core {

namespace {

constexpr std::size_t kManyLogs = 3;

struct Leftovers {
    std::vector<const NamedFile*> files;
    std::uint64_t bytes = 0;
};

Leftovers filesIn(const PartitionDir& partition, FileState state)
{
    Leftovers found;
    for (const NamedFile& file : partition.files) {
        // Snapshots of the metadata log are deleted by rules of their own.
        if (file.name.state == state && file.name.kind != FileKind::KraftSnapshot) {
            found.files.push_back(&file);
            found.bytes += file.entry.allocated;
        }
    }
    // The cleaner works on a set of files, of which only the log is written all the time.
    const auto isInUse = [&](const NamedFile* file) { return partition.frozen->isInUse(file->entry.name); };
    if (partition.frozen != nullptr && state != FileState::Swap &&
        (state == FileState::Cleaned ? std::ranges::any_of(found.files, isInUse)
                                     : std::ranges::all_of(found.files, isInUse))) {
        return {};
    }
    return found;
}

FindingDraft leftoverFinding(const CheckContext& context, const char* id, const Leftovers& found)
{
    FindingDraft finding = context.draft(id, Severity::Info, nullptr, found.files.front()->entry.name);
    finding.segment = found.files.front()->name.base;
    finding.count = found.files.size();
    finding.fact("files", found.files.size()).fact("allocated", found.bytes);
    return finding;
}

void reportDeleted(CheckContext& context)
{
    const Leftovers found = filesIn(context.partition(), FileState::Deleted);
    if (found.files.empty()) {
        return;
    }
    FindingDraft finding = leftoverFinding(context, "tmp-deleted", found);
    // A log from the end of the live ones on may be the only copy: recovery renames what it drops.
    const std::optional<Offset> end = glanceLogEnd(context.partition());
    const auto only = std::ranges::find_if(found.files, [&](const NamedFile* file) {
        return file->name.kind == FileKind::Log && file->entry.size > 0 && end && file->name.base &&
               *file->name.base >= *end;
    });
    if (only != found.files.end()) {
        finding.variant("only-copy").fact("behindLogEnd", escapeName((*only)->entry.name)).fact("logEnd", *end);
    }
    context.report(std::move(finding));
}

/// The broker renames the files of a segment one by one, and only an error or a crash keeps it from finishing.
void reportInterruptedDeletion(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    std::map<Offset, const NamedFile*> renamedLogs;
    for (const NamedFile& file : partition.files) {
        if (file.name.kind == FileKind::Log && file.name.state == FileState::Deleted && file.name.base &&
            partition.segment(*file.name.base) == nullptr) {
            renamedLogs.emplace(*file.name.base, &file);
        }
    }
    for (const NamedFile& file : partition.files) {
        const bool index = file.name.kind == FileKind::OffsetIndex || file.name.kind == FileKind::TimeIndex;
        if (index && file.name.state == FileState::Live && file.name.base && renamedLogs.contains(*file.name.base)) {
            FindingDraft finding =
                context.draft("seg-deletion-interrupted", Severity::Degraded, nullptr, file.entry.name);
            finding.segment = file.name.base;
            if (partition.root->lock == LockState::Held) {
                finding.variant("running");
            }
            context.report(finding.fact("renamed", escapeName(renamedLogs.at(*file.name.base)->entry.name)));
            return;
        }
    }
}

void reportLeftovers(CheckContext& context, const char* id, FileState state)
{
    const Leftovers found = filesIn(context.partition(), state);
    if (!found.files.empty()) {
        context.report(leftoverFinding(context, id, found));
    }
}

void reportNfsFiles(CheckContext& context)
{
    const auto isSillyRenamed = [](const NamedFile& file) { return isNfsName(file.entry.name); };
    const PartitionDir& partition = context.partition();
    const auto first = std::ranges::find_if(partition.files, isSillyRenamed);
    if (first == partition.files.end()) {
        return;
    }
    const bool blocksDeletion = partition.name && partition.name->state == PartitionDirState::Delete;
    FindingDraft finding = context.draft("fs-nfs-leftover", blocksDeletion ? Severity::Offline : Severity::Degraded,
                                         nullptr, first->entry.name);
    finding.count = static_cast<std::uint64_t>(std::ranges::count_if(partition.files, isSillyRenamed));
    if (const std::set<std::string> logs = nfsFilesWithMissingRecords(partition); !logs.empty() && !blocksDeletion) {
        finding.fact("withRecords", escapeName(*logs.begin()));
    }
    context.report(std::move(finding));
}

void reportLinks(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    if (const std::vector<std::string> logs = danglingLogsOf(partition); !logs.empty()) {
        // It names no file, because the findings about a file that could not be read are dropped.
        FindingDraft finding = context.draft("fs-symlink-dangling", Severity::Offline, nullptr, {});
        finding.count = logs.size();
        finding.variant("has-records").fact("link", escapeName(logs.front()));
        finding.phrase("target", targetOfLinkPhrase(*partition.directory, joinPath(partition.dir, logs.front())));
        context.report(std::move(finding));
        return;
    }
    for (const DirEntry& entry : partition.oddEntries) {
        if (entry.kind == EntryKind::DanglingLink) {
            context.report(context.draft("fs-symlink-dangling", Severity::Info, nullptr, entry.name));
        }
    }
}

void reportMissingIndexes(CheckContext& context)
{
    const std::vector<Segment>& segments = context.partition().segments;
    const auto missing = static_cast<std::size_t>(
        std::ranges::count_if(segments, [](const Segment& segment) { return segment.log.size > 0 && !segment.index; }));
    if (segments.size() < kManyLogs || missing * 2 <= segments.size()) {
        return;
    }
    FindingDraft finding = context.draft("copy-without-indexes", Severity::Degraded, nullptr, {});
    finding.fact("withoutIndex", missing)
        .fact("logs", segments.size())
        .fact("logBytes", context.partition().logBytes());
    if (!context.startRecoversMissingIndex()) {
        finding.variant("not-rebuilt");
    }
    context.report(std::move(finding));
}

/// .swap logs are walked after the partition: one that is damaged must not be swapped in.
class SwapCheck : public WalkCheck {
public:
    explicit SwapCheck(CheckContext& context)
        : context_(context)
    {
    }

    void endPartition() override
    {
        const Leftovers found = filesIn(context_.partition(), FileState::Swap);
        if (found.files.empty() || !context_.wants("tmp-swap")) {
            return;
        }
        FindingDraft finding = leftoverFinding(context_, "tmp-swap", found);
        for (const NamedFile* const file : found.files) {
            if (file->name.kind == FileKind::Log && damaged(*file, finding)) {
                break;
            }
        }
        context_.report(std::move(finding));
    }

private:
    bool damaged(const NamedFile& file, FindingDraft& finding)
    {
        const std::optional<FileContent> log = context_.open(file.entry.name);
        if (!log) {
            return false;
        }
        RunContext one;
        one.threads = 1;
        Offset end = file.name.base.value_or(Offset{});
        const Result<WalkSummary> walked = walkLog(*log, {}, one, [&end](const WalkBlock& block) {
            end = block.batches.empty() ? end : block.batches.back().header.nextOffset();
            return true;
        });
        if (!walked) {
            return false;
        }
        if (walked.value().goodPrefix == log->size()) {
            const std::optional<Offset> dropped = firstRecordDroppedBySwap(context_.partition(), file, end, one);
            if (dropped) {
                finding.severity = Severity::Loss;
                finding.file = file.entry.name;
                finding.segment = file.name.base;
                finding.variant("short").fact("firstDropped", *dropped);
            }
            return dropped.has_value();
        }
        const std::uint64_t good = walked.value().goodPrefix;
        finding.severity = Severity::Loss;
        finding.file = file.entry.name;
        finding.segment = file.name.base;
        finding.places = {{good, log->size() - good, {}}};
        finding.variant("corrupt").fact("position", good);
        return true;
    }

    CheckContext& context_;
};

/// Segments of which a modification time counts, and is of no use.
class ModifiedTimeCheck : public BatchCheck<ModifiedTimeCheck> {
public:
    explicit ModifiedTimeCheck(CheckContext& context)
        : context_(context)
    {
    }

    void startSegment(const Segment& segment) override
    {
        segment_ = &segment;
        legacy_ = false;
    }
    void plainRun(const PlainRun& /*plain*/) override {}

    void batch(const WalkedBatch& batch, bool) { legacy_ = legacy_ || batch.header.isLegacy(); }
    void endSegment(const WalkSummary& summary) override
    {
        if (summary.batches == 0) {
            return;
        }
        const bool noTimes = summary.maxTimestamp.value < 0 && context_.timeRetentionApplies();
        counting_.push_back({segment_, noTimes, legacy_});
    }
    void endPartition() override;

private:
    struct Counting {
        const Segment* segment;
        bool noTimes;
        bool legacy;
    };
    FindingDraft draft(const std::vector<Counting>& affected, Severity severity) const;

    CheckContext& context_;
    std::vector<Counting> counting_;
    const Segment* segment_ = nullptr;
    bool legacy_ = false;
};

void ModifiedTimeCheck::endPartition()
{
    std::erase_if(counting_, [&](const Counting& each) {
        return !each.noTimes && !(each.legacy && context_.compacted() == Tri::Yes);
    });
    std::vector<Counting> future;
    std::set<std::int64_t> times;
    for (const Counting& each : counting_) {
        times.insert(each.segment->log.mtimeMs);
        if (each.segment->log.mtimeMs > context_.wallClockMs()) {
            future.push_back(each);
        }
    }
    if (!future.empty()) {
        context_.report(draft(future, Severity::Degraded));
    } else if (counting_.size() > 1 && times.size() == 1 && *times.begin() != 0) {
        context_.report(draft(counting_, Severity::Info).variant("identical"));
    }
}

FindingDraft ModifiedTimeCheck::draft(const std::vector<Counting>& affected, Severity severity) const
{
    const Segment* const first = affected.front().segment;
    FindingDraft finding = context_.draft("fs-mtime-anomaly", severity, *first);
    finding.count = affected.size();
    finding.fact("modified", first->log.mtimeMs).fact("segments", affected.size());
    return finding;
}

} // namespace

void glanceLeftovers(CheckContext& context)
{
    reportDeleted(context);
    reportInterruptedDeletion(context);
    reportLeftovers(context, "tmp-cleaned", FileState::Cleaned);
    if (context.depth() == Depth::Glance) {
        reportLeftovers(context, "tmp-swap", FileState::Swap);
    }
    reportLinks(context);
    reportNfsFiles(context);
    reportMissingIndexes(context);
}

std::unique_ptr<WalkCheck> makeSwapCheck(CheckContext& context)
{
    return std::make_unique<SwapCheck>(context);
}

std::unique_ptr<WalkCheck> makeModifiedTimeCheck(CheckContext& context)
{
    return std::make_unique<ModifiedTimeCheck>(context);
}

} // namespace core
