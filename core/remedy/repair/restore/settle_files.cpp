#include "core/remedy/repair/restore/settle_files.h"

#include "core/storage/segment/file_roles.h"

namespace core {

std::set<Offset> settleFilesAsSurveyed(RepairWork& work, const PartitionDir& surveyed)
{
    std::set<std::string> surveyedFiles;
    for (const NamedFile& file : surveyed.files) {
        if (file.name.state == FileState::Live) {
            surveyedFiles.insert(file.entry.name);
        }
    }
    std::vector<const Segment*> toRename;
    for (const Segment& segment : surveyed.segments) {
        if (liveBase(parseFileName(segment.log.name), FileKind::Log) != segment.base) {
            toRename.push_back(&segment);
        }
    }

    const PartitionDir onDisk = work.partition();
    for (const NamedFile& file : onDisk.files) {
        const bool isUnfinished = file.name.state == FileState::Swap || file.name.state == FileState::Cleaned;
        const bool isLogOrIndex = file.name.kind == FileKind::Log || isIndexKind(file.name.kind);
        const bool mayBeSwappedOut = !toRename.empty() && isLogOrIndex && file.name.state == FileState::Live;
        if ((isUnfinished || mayBeSwappedOut) && !surveyedFiles.contains(file.entry.name)) {
            work.unlink(work.in(file.entry.name), sentence(TR("Remove the leftover file")),
                        sentence(TR("The file is left over from an interrupted log compaction or segment split.")));
        }
    }

    std::set<Offset> stale;
    for (const Segment* const segment : toRename) {
        const std::string name = segmentFileName(segment->base, ".log");
        work.rename(work.in(segment->log.name), work.in(name), sentence(TR("Rename it to %1"), {arg::name(name)}),
                    sentence(TR("The segment starts at offset %1."), {segment->base}));
        stale.insert(segment->base);
    }
    return stale;
}

} // namespace core
