#pragma once
// What makeReport() adds after the check. Whatever cannot be read or exceeds the limit is noted in Report::omitted.
// After a stop request they return early.

#include <limits>
#include <span>

#include "core/input/brokers.h"
#include "core/report/ticket/report.h"

namespace core {

struct ReportInput {
    const Opened& opened;
    const ReportOptions& options;
    const CheckOptions& check;
    const RunContext& context;

    bool isWhole() const { return opened.what == Opened::What::LogDir && !options.onlyDirs; }
    /// How much each part may read.
    std::uint64_t limitBytes() const
    {
        return options.length == ReportLength::Full ? std::numeric_limits<std::uint64_t>::max()
                                                    : std::uint64_t{256} << 20U;
    }
};

std::vector<BrokerDirs> brokersOf(const Report& report);
/// Named as in its own log dir.
Result<PartitionDir> glancePartition(const Report& report, const ReportPartition& partition);
Result<std::shared_ptr<const ReportFiles>> readFiles(const Report& report, const ReportPartition& partition);
Settings settingsOf(const Report& report, const ReportPartition& partition);
/// Those of the partition if there is only one.
Settings settingsOf(const Report& report);

/// `findings` are those that the verdict was made from.
void addCommands(Report& report, std::span<const Finding> findings, const ReportInput& input);
void addRepairHistory(Report& report, const ReportInput& input);
void addVersionOutcomes(Report& report, const ReportInput& input);
void addFileChecksums(Report& report, const ReportInput& input);

} // namespace core
