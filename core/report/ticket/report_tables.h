#pragma once
// The lines and tables of a report that are not about a single partition.

#include <algorithm>
#include <span>

#include "core/report/ticket/report_words.h"

namespace core {

/// Journals are read from disk, so their times may be anything.
inline std::int64_t mtimeMsOf(std::int64_t seconds)
{
    return std::clamp<std::int64_t>(seconds, 0, std::int64_t{1} << 40) * 1000;
}

/// Path, broker and cluster, as far as known.
std::vector<SheetFact> identityLines(const Report& report);
std::vector<Text> placeOf(const ReportBookmark& bookmark);

Text repairTitle(const Journal& repair);
std::pair<Text, Text> beforeAndAfter(const JournalStep& step);
SheetTable repairTable(std::span<const JournalStep> steps);
SheetTable versionTable(const ReportLogDir& logDir);
SheetTable logDirTable(const Report& report);
bool isEmptyAndHealthy(const ReportPartition& partition);
/// `segments` has a row a segment, and gets a column for its problem. The first `listed` rows are in order, and include
/// those with a problem.
SheetTable withWorstFindings(SheetTable segments, const ReportPartition& partition, std::size_t listed);
/// The replicas of a partition are adjacent. Those with details come first, and empty ones are left out.
SheetTable partitionTable(const Report& report);

/// Escaped; nothing if meta.properties does not have it.
std::optional<std::string> metaValue(const ReportLogDir& logDir, const std::string& key);

} // namespace core
