#include "core/report/plan/written_copies.h"

#include <set>

#include "core/format/file_name.h"

namespace core {

namespace {

/// Returns the base offsets of the .log files that the plan writes, renames or deletes in this partition dir.
std::set<Offset> segmentsChangedBy(const RepairPlan& plan, const std::string& partition)
{
    std::set<Offset> segments;
    for (const PlanStep& step : plan.steps) {
        if (step.dir != partition || !step.file.ends_with(".log")) {
            continue;
        }
        if (const std::optional<Offset> base = parseFileName(step.file).base) {
            segments.insert(*base);
        }
    }
    return segments;
}

} // namespace

std::vector<CopiedBatches> writtenPartsOf(const CopiedBatches& copy, const RepairPlan& plan)
{
    const std::set<Offset> changed = segmentsChangedBy(plan, copy.partition);
    if (changed.empty()) {
        return {copy};
    }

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
