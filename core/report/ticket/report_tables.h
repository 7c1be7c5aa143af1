#pragma once
// The lines and tables of a report that are not about a single partition.

#include <algorithm>
#include <span>

#include "core/report/ticket/report_words.h"

namespace core {

/// Converts to milliseconds without overflow. Journals are read from disk, so their times may be anything.
inline std::int64_t mtimeMsOf(std::int64_t seconds)
{
    return std::clamp<std::int64_t>(seconds, 0, std::int64_t{1} << 40) * 1000;
}

/// Path, broker and cluster, as far as known.
std::vector<SheetFact> identityLines(const Report& report);

Text repairTitle(const Journal& repair);
std::pair<Text, Text> beforeAndAfter(const JournalStep& step);
SheetTable repairTable(std::span<const JournalStep> steps);
SheetTable versionTable(const ReportLogDir& logDir);
SheetTable logDirTable(const Report& report);
bool isEmptyAndHealthy(const ReportPartition& partition);
/// Adds a column with the worst finding to a table that has one row for each segment.
SheetTable withWorstFindings(SheetTable segments, const ReportPartition& partition);
/// The replicas of a partition are adjacent, and empty ones are left out.
SheetTable partitionTable(const Report& report);

/// The escaped value of a key in meta.properties; nothing if the file does not have it.
std::optional<std::string> metaValue(const ReportLogDir& logDir, const std::string& key);

} // namespace core
