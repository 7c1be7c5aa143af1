#pragma once
// What makeReport() adds after the check. Whatever cannot be read or exceeds the limit is noted in Report::omitted.
// After a stop request they return early.

#include <algorithm>
#include <limits>

#include "core/report/ticket/report.h"

namespace core {

struct ReportInput {
    const Case& subject;
    const ReportOptions& options;
    const RunContext& context;
    const Opened& opened = subject.inputs().front().opened;

    /// Whether whole log directories are in view, rather than some of their partitions.
    bool isWhole() const
    {
        return std::ranges::none_of(subject.logDirs(),
                                    [](const CaseLogDir& each) { return !each.views.empty() && each.onlyDirs(); });
    }
    /// How much each part may read.
    std::uint64_t limitBytes() const
    {
        return options.length == ReportLength::Full ? std::numeric_limits<std::uint64_t>::max()
                                                    : std::uint64_t{256} << 20U;
    }
};

/// Lists the partition's files. The result is named as in its own log dir, while readFiles() names it as in the input.
Result<PartitionDir> glancePartition(const Report& report, const ReportPartition& partition);
Result<std::shared_ptr<const ReportFiles>> readFiles(const Report& report, const ReportPartition& partition);
Settings settingsOf(const Report& report, const ReportPartition& partition);
/// The settings of the partition if the report has only one, and otherwise the common ones.
Settings settingsOf(const Report& report);

/// The index density of the first few segments with problems, or else of the largest segment.
std::vector<ReportDensity> densitiesOf(const ReportPartition& partition, const Settings& settings,
                                       const RunContext& context);

/// The bytes at the finding's first place.
std::optional<ReportExcerpt> excerptAt(Bytes file, const Finding& finding);

void addRepairHistory(Report& report, const ReportInput& input);
void addVersionOutcomes(Report& report, const ReportInput& input);
void addFileChecksums(Report& report, const ReportInput& input);

} // namespace core
