// The clean verb: leftovers, each told what it is. A log is void only when what it holds stands in the live log too, or
// lies below the log start (lifecycle 6, health checks 11).

#include <algorithm>
#include <map>

#include "core/base/escape.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/format/file_name.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

constexpr Sentence kRemove{TR("Remove the leftover file")};

struct CoveredOffsets {
    Offset first;
    Offset next; // exclusive
};

void removeTemporary(RepairWork& work, const std::string& path, const std::string& name)
{
    if (!work.exists(path)) {
        return; // a step before has removed it
    }
    if (work.exists(path.substr(0, path.rfind('.')))) {
        work.unlink(path, {kRemove}, {{TR("Left over from an interrupted write; the target file exists.")}});
    } else {
        work.omit({}, name,
                  {{TR("%1 may be the only copy: the file it was meant to replace is missing.")},
                   {arg::name(escapeName(name))}});
    }
}

class Clean {
public:
    Clean(RepairWork& work, const CleanRequest& request)
        : work_(work)
        , request_(request)
        , partition_(work.partition())
    {
        for (const NamedFile& file : partition_.files) {
            if (file.name.state == FileState::Cleaned && file.name.base) {
                leastCleaned_ = std::min(leastCleaned_.value_or(*file.name.base), *file.name.base);
            }
        }
    }

    void run()
    {
        for (const NamedFile& file : partition_.files) {
            if (wants(file.entry.name)) {
                look(file);
            }
        }
        for (const NamedFile& file : partition_.root->files) {
            if (wants(file.entry.name) && file.name.state == FileState::Temporary) {
                removeTemporary(work_, file.entry.name, file.entry.name);
            }
        }
    }

private:
    bool wants(const std::string& name) const { return request_.files.empty() || request_.files.contains(name); }

    void look(const NamedFile& file)
    {
        const std::string& name = file.entry.name;
        switch (file.name.state) {
        case FileState::Deleted:
            lookAtDeleted(file);
            break;
        case FileState::Cleaned:
            lookAtUnfinished(file);
            break;
        case FileState::Swap:
            if (leastCleaned_ && file.name.base && *file.name.base >= *leastCleaned_) {
                lookAtUnfinished(file);
            } else {
                keep(file, {TR("%1 belongs to an interrupted segment swap that the next startup "
                               "completes. Run recover to complete it now.")});
            }
            break;
        case FileState::Temporary:
            removeTemporary(work_, work_.in(name), name);
            break;
        case FileState::Partial:
            remove(name, {TR("An incomplete metadata snapshot.")});
            break;
        case FileState::Live:
            lookAtOrphan(file);
            break;
        }
    }

    void remove(const std::string& name, Sentence why) { work_.unlink(work_.in(name), {kRemove}, {why}); }
    void keep(const NamedFile& file, Sentence why)
    {
        work_.omit(file.name.base, file.entry.name, {why, {arg::name(escapeName(file.entry.name))}});
    }

    void lookAtDeleted(const NamedFile& file)
    {
        if (file.name.kind == FileKind::KraftSnapshot) {
            const bool newer = std::ranges::any_of(partition_.files, [&](const NamedFile& other) {
                return file.name.base && liveBase(other.name, FileKind::KraftSnapshot) > file.name.base;
            });
            newer ? remove(file.entry.name, {TR("A deleted snapshot; a newer one exists.")})
                  : keep(file, {TR("%1 may be the only snapshot of the metadata log.")});
            return;
        }
        if (!isVoid(file, ".deleted")) {
            keep(file, {TR("%1 may be the only copy of its records: the live log does not contain all "
                           "of its offsets. Remove the .deleted suffix to make it readable again.")});
            return;
        }
        remove(file.entry.name, {TR("The file was already marked for deletion, and the live log does not need it.")});
    }

    void lookAtUnfinished(const NamedFile& file)
    {
        if (!isVoid(file, file.name.state == FileState::Swap ? ".swap" : ".cleaned")) {
            keep(file, {TR("%1 contains offsets that are missing from the live log.")});
            return;
        }
        remove(file.entry.name,
               {TR("Left over from an interrupted compaction or split; the original segments are intact.")});
    }

    void lookAtOrphan(const NamedFile& file)
    {
        const FileKind kind = file.name.kind;
        if (!isIndexKind(kind) || !file.name.base || partition_.segment(*file.name.base) != nullptr) {
            return;
        }
        const Offset base = *file.name.base;
        if (isCovered({base, base + 1}) && !isOfLostSegment(base)) {
            remove(file.entry.name, {TR("There is no matching .log file, but no records are missing.")});
        } else {
            keep(file,
                 {TR("%1 is all that remains of a missing segment. Find the segment's .log file before removing it.")});
        }
    }

    /// Gaps are normal in a compacted log, but the cleaner leaves no index with entries in one. Only while it deletes a
    /// segment does the index outlast the name of its .log file, which is then there under another suffix.
    bool isOfLostSegment(Offset base)
    {
        const Segment* const before = partition_.segmentOf(base);
        const bool hasLogUnderOtherName = std::ranges::any_of(partition_.files, [base](const NamedFile& file) {
            return file.name.kind == FileKind::Log && file.name.base == base;
        });
        if (before == nullptr || !before->nextBase || hasLogUnderOtherName) {
            return false;
        }
        const std::vector<CoveredOffsets>& live = liveRangesOf(*before);
        if (!live.empty() && live.back().next > base) {
            return false;
        }

        const OffsetSpan gap{std::max(base, partition_.logStart().value_or(base)), *before->nextBase};
        const auto endsInGap = [gap](std::optional<Offset> last) { return last && gap.contains(*last); };
        return endsInGap(lastOffsetIndexOffset(partition_, segmentFileName(base, ".index"), base)) ||
               endsInGap(lastTimeIndexOffset(partition_, segmentFileName(base, ".timeindex"), base));
    }

    /// A leftover log is void when the live log covers it; its other files go with it.
    bool isVoid(const NamedFile& file, const char* suffix)
    {
        if (!file.name.base) {
            return false;
        }
        if (file.name.kind == FileKind::ProducerSnapshot) {
            return true;
        }
        const std::string log = segmentFileName(*file.name.base, ".log") + suffix;
        if (!work_.exists(work_.in(log)) || !work_.overlay()->open(work_.in(log))) {
            return file.name.kind != FileKind::Log;
        }
        return std::ranges::all_of(rangesOf(log), [this](const CoveredOffsets& range) { return isCovered(range); });
    }

    /// What can be read of a log, without what is missing between; nothing when there are no batches, or no log.
    std::vector<CoveredOffsets> rangesOf(const std::string& log) const
    {
        std::vector<CoveredOffsets> ranges;
        const Result<FileContent> content = work_.overlay()->open(work_.in(log));
        if (!content) {
            return ranges;
        }
        orThrow(walkLog(content.value(), {}, work_.run(), [&](const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                const CoveredOffsets range{batch.header.baseOffset, batch.header.nextOffset()};
                if (!ranges.empty() && (ranges.back().next == range.first || compacted_)) {
                    ranges.back().next = std::max(ranges.back().next, range.next);
                } else {
                    ranges.push_back(range);
                }
            }
            return true;
        }));
        return ranges;
    }

    const std::vector<CoveredOffsets>& liveRangesOf(const Segment& segment)
    {
        const auto [at, isNew] = liveRanges_.try_emplace(segment.base);
        if (isNew) {
            at->second = rangesOf(segment.log.name);
        }
        return at->second;
    }

    /// Where the live log stops to hold the offsets from `from` on.
    Offset heldTo(Offset from)
    {
        const Segment* const segment = partition_.segmentOf(from);
        if (segment == nullptr) {
            return from;
        }
        for (const CoveredOffsets& range : liveRangesOf(*segment)) {
            if (range.first <= from && from < range.next) {
                return range.next;
            }
        }
        // Compaction leaves gaps inside of what a segment stands for.
        const bool gap = compacted_ && segment->nextBase && segment->log.size > 0;
        return gap ? *segment->nextBase : from;
    }

    bool isCovered(const CoveredOffsets& range)
    {
        const std::optional<Offset> start = partition_.logStart();
        if (partition_.segments.empty() || !start) {
            return false;
        }
        Offset from = std::max(range.first, *start);
        while (from < range.next) {
            const Offset to = heldTo(from);
            if (to <= from) {
                return false;
            }
            from = to;
        }
        return true;
    }

    RepairWork& work_;
    const CleanRequest& request_;
    const PartitionDir partition_;
    const bool compacted_ = cleanupPolicyOf(partition_, request_.settings).everCompacted;
    std::optional<Offset> leastCleaned_;
    std::map<Offset, std::vector<CoveredOffsets>> liveRanges_;
};

} // namespace

void cleanStep(RepairWork& work, const CleanRequest& request)
{
    Clean(work, request).run();
}

void cleanRootStep(RepairWork& work, const std::string& file)
{
    removeTemporary(work, file, file);
}

Result<RepairOutcome> cleanLeftovers(const RepairStage& logDir, const std::string& dir, const CleanRequest& request,
                                     const RunContext& context)
{
    return makeRepair(logDir, dir, request.settings, context, [&](RepairWork& work) { cleanStep(work, request); });
}

} // namespace core
