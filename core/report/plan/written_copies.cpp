#include "core/report/plan/written_copies.h"

#include "core/format/file_name.h"

namespace core {

ChangedSegments segmentsChangedBy(const RepairPlan& plan)
{
    ChangedSegments segments;
    for (const PlanStep& step : plan.steps) {
        if (!step.file.ends_with(".log")) {
            continue;
        }
        if (const std::optional<Offset> base = parseFileName(step.file).base) {
            segments[step.dir].insert(*base);
        }
    }
    return segments;
}

std::vector<CopiedBatches> writtenPartsOf(const CopiedBatches& copy, const ChangedSegments& ofLogDir)
{
    const auto ofPartition = ofLogDir.find(copy.partition);
    if (ofPartition == ofLogDir.end()) {
        return {copy};
    }
    const std::set<Offset>& changed = ofPartition->second;

    CopiedBatches emptyPart = copy;
    emptyPart.bytes = 0;
    emptyPart.pieces = {};

    std::vector<CopiedBatches> parts;
    bool continuesLastPart = false;
    for (const CopiedPiece& piece : copy.pieces) {
        const bool isAlreadyThere = piece.formerSegment && !changed.contains(*piece.formerSegment);
        if (isAlreadyThere) {
            continuesLastPart = false;
            continue;
        }
        if (!continuesLastPart) {
            parts.push_back(emptyPart);
            parts.back().offsets.from = piece.offsets.from;
        }
        parts.back().offsets.to = piece.offsets.to;
        parts.back().bytes += piece.bytes;
        parts.back().pieces.push_back(piece);
        continuesLastPart = true;
    }

    if (parts.empty()) {
        return {copy};
    }
    return parts;
}

} // namespace core
