// Opening the segments of a partition dir and checking their indexes: section 3.3 of the spec (start-up), and 10 for
// older releases.

#include <algorithm>

#include "core/base/escape.h"
#include "core/broker/startup/start_load.h"
#include "core/format/batch.h"
#include "core/format/file_name.h"

namespace core {

namespace {

constexpr const char* kSegmentsSection = "3.3";

/// An index that fails its check.
struct RejectedIndex {
    std::string file;
};

} // namespace

void PartitionLoad::openSegments()
{
    segments_.clear();
    for (const DirEntry& entry : model_.files()) { // sorted by name
        const std::string& name = entry.name;
        if (isIndexName(name, rules_)) {
            const Offset base = numberOf(name, kSegmentsSection);
            if (!model_.exists(segmentFileName(base, ".log"))) {
                model_.unlink(name, {{{kOrphanedIndexReason}, {arg::name(segmentFileName(base, ".log"))}},
                                     kSegmentsSection,
                                     StartCause::OrphanedIndex});
            }
        } else if (name.ends_with(".log")) {
            openSegment(numberOf(name, kSegmentsSection));
        }
    }
}

void PartitionLoad::openSegment(Offset base)
{
    StartSegment segment(model_, base);
    const bool indexMissing = !model_.exists(segment.indexFile());
    const bool timeIndexMissing = rules_.timeIndexes && !model_.exists(segment.timeIndexFile());
    const std::optional<DirEntry> log = orThrow(model_.overlay().find(model_.dir() + "/" + segment.logFile()));
    if (!log) {
        model_.create(
            segment.logFile(), 0,
            {{{TR("The broker expects a 20-digit file name for segment %1, and creates a file with that name.")},
              {arg::number(base.value)}},
             kSegmentsSection});
    }
    model_.requireWritable(segment.logFile());
    if (log && log->size > kMostLogBytes) {
        abortStart({{TR("%1 has %2 bytes, more than the maximum segment size.")},
                    {arg::name(segment.logFile()), arg::count(static_cast<std::int64_t>(log->size))}},
                   kSegmentsSection, segment.logFile());
    }
    const Note opened{{{TR("Missing index files are created when the segment is opened.")}}, kSegmentsSection};
    if (!rules_.indexesOpenedLazily) {
        segment.openIndexes(opened);
        model_.requireWritable(segment.indexFile());
        if (rules_.timeIndexes) {
            model_.requireWritable(segment.timeIndexFile());
        }
    }
    if (rules_.producerStates && model_.exists(segment.txnIndexFile())) {
        model_.requireWritable(segment.txnIndexFile());
    }
    std::optional<Note> why;
    if (indexMissing && rules_.missingIndexRecovers) {
        why = Note{{{kMissingIndexReason}, {arg::offset(base.value)}}, kSegmentsSection, StartCause::MissingIndex};
    } else {
        try {
            checkIndexes(segment, timeIndexMissing);
        } catch (const RejectedIndex& rejected) {
            why =
                Note{{{kRejectedIndexReason}, {arg::name(rejected.file)}}, kSegmentsSection, StartCause::RejectedIndex};
            if (rules_.rejectedIndexesDeletedFirst) {
                unlinkIndexes(base, "", *why);
            }
        }
    }
    if (why) {
        recoverWhileOpening(segment, *why);
    }
    segments_.insert_or_assign(base, std::move(segment));
}

void PartitionLoad::recoverWhileOpening(StartSegment& segment, const Note& why)
{
    try {
        recoverSegment(segment, why, rules_.epochsInEveryRecovery ? Epochs::Learn : Epochs::LeaveAlone);
    } catch (const SegmentOverflow&) {
        overflowed_ = segment;
        throw;
    } catch (const InvalidOffset&) {
        abortStart({{TR("Offsets in segment %1 are out of order, so its index cannot be rebuilt.")}, {segment.base()}},
                   kSegmentsSection, segment.base());
    }
}

void PartitionLoad::checkIndexes(StartSegment& segment, bool timeIndexIsNew)
{
    const bool looks = rules_.indexCheck == ReleaseRules::IndexCheck::Rebuilds;
    if (looks) {
        const FileContent content = model_.open(segment.indexFile());
        const OffsetIndexView index(content.bytes(), segment.base());
        const std::size_t entries = segment.offsetEntries();
        if (entries > 0) {
            const Offset last = index.at(entries - 1).offset;
            if (last < segment.base() || (last == segment.base() && !rules_.lastEntryMayEqualBase)) {
                throw RejectedIndex{segment.indexFile()};
            }
        }
        if (index.surplusBytes() != 0) {
            throw RejectedIndex{segment.indexFile()};
        }
    }
    if (timeIndexIsNew) {
        const Note note{{{TR("The time index of segment %1 is missing; an empty one is created.")}, {segment.base()}},
                        kSegmentsSection};
        if (!model_.exists(segment.timeIndexFile())) {
            model_.create(segment.timeIndexFile(), 0, note);
        }
        model_.resize(segment.timeIndexFile(), 0, note);
    }
    if (looks && rules_.timeIndexes) {
        const FileContent content = model_.open(segment.timeIndexFile());
        const TimeIndexView index(content.bytes(), segment.base());
        if (index.slots() > 0) {
            const TimeEntry last = index.at(index.slots() - 1);
            if (last.timestamp < index.at(0).timestamp || last.offset < segment.base()) {
                throw RejectedIndex{segment.timeIndexFile()};
            }
        }
        if (index.surplusBytes() != 0) {
            throw RejectedIndex{segment.timeIndexFile()};
        }
    }
    checkTxnIndex(segment);
}

void PartitionLoad::checkTxnIndex(const StartSegment& segment) const
{
    const std::string file = segment.txnIndexFile();
    if (!rules_.producerStates || !model_.exists(file)) {
        return;
    }
    const FileContent content = model_.open(file);
    const TxnIndexView index(content.bytes(), segment.base());
    for (std::size_t slot = 0; slot < index.slots(); ++slot) {
        const TxnEntry entry = index.at(slot);
        const int firstByte = static_cast<std::int8_t>(static_cast<std::uint16_t>(entry.version) >> 8);
        if (rules_.txnVersionIsTwoBytes ? entry.version != 0 : firstByte > 0) {
            abortStart({{TR("Entry %1 of %2 has an unknown version, %3.")},
                        {arg::number(static_cast<std::int64_t>(slot)), arg::name(file),
                         arg::number(rules_.txnVersionIsTwoBytes ? entry.version : firstByte)}},
                       kSegmentsSection, file);
        }
        if (entry.lastOffset < segment.base()) {
            throw RejectedIndex{file};
        }
    }
}

void PartitionLoad::checkAllIndexes()
{
    for (auto& [base, segment] : segments_) {
        const std::string file = segment.indexFile();
        const FileContent content = model_.open(file);
        const OffsetIndexView index(content.bytes(), base);
        const std::size_t entries = segment.offsetEntries();
        if ((entries > 0 && index.at(entries - 1).offset <= base) || index.surplusBytes() != 0) {
            abortStart({{TR("%1 fails the sanity check after the log is loaded.")}, {arg::name(file)}}, "10", file);
        }
    }
}

} // namespace core
